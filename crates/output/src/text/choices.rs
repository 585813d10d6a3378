//! The fixes that the verdict offers, as a table.

use headroom_text::report::advice::{ChoicesText, MEANWHILE};
use headroom_text::report::blocks::Cell;

use super::outline::Outline;

/// Adds a row for each choice. The remarks follow the table, where they can use the whole width.
pub(super) fn add(outline: &mut Outline, choices: &ChoicesText) {
    let numbered = || (1..).map(|number| Cell::from(format!("{number}."))).zip(&choices.rows);
    let rows = Vec::from_iter(numbered().map(|(number, row)| {
        vec![
            number,
            format!("{}.", row.title).into(),
            row.purchase.clone().into(),
            Cell::with_status(row.result.clone(), row.status.tone()),
            row.headroom_cell().into(),
        ]
    }));
    outline.blank();
    if !rows.is_empty() {
        let heads = [String::new(), choices.heading().to_owned()];
        outline.columns(0, &[&heads[..], &choices.headers()].concat(), &rows);
    }
    let remarks = (1..).zip(&choices.rows).map(|(number, row)| (number, row.remarks()));
    let remarks = remarks.filter(|(_, text)| !text.is_empty());
    add_list(outline, remarks.map(|(number, text)| (format!("Fix {number}:"), text)));
    outline.paragraphs(0, &choices.notes);
    if !choices.meanwhile.is_empty() {
        outline.heading(MEANWHILE);
        add_list(outline, choices.meanwhile.iter().map(|step| ("-".to_owned(), step.clone())));
    }
}

/// Adds paragraphs that hang behind their labels.
fn add_list(outline: &mut Outline, items: impl Iterator<Item = (String, String)>) {
    let rows = Vec::from_iter(items.map(|(label, text)| vec![label.into(), text.into()]));
    if !rows.is_empty() {
        outline.columns(0, &[], &rows);
    }
}
