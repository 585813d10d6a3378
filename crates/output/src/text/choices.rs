//! The fixes that the verdict offers, as a table.

use headroom_text::report::advice::ChoicesText;
use headroom_text::report::blocks::Cell;

use super::outline::Outline;

/// Adds a row for each choice, with its drawback below it.
pub(super) fn add(outline: &mut Outline, choices: &ChoicesText) {
    let mut rows: Vec<Vec<Cell>> = Vec::new();
    for (number, row) in (1..).zip(&choices.rows) {
        rows.push(vec![
            format!("{number}.").into(),
            format!("{}.", row.title).into(),
            row.purchase.clone().into(),
            Cell::with_status(row.result.clone(), row.status.tone()),
            row.headroom_cell().into(),
        ]);
        let drawback = row.drawback.as_deref();
        rows.extend(drawback.map(|text| ["", text, "", "", ""].map(Cell::from).to_vec()));
    }
    outline.blank();
    if !rows.is_empty() {
        let heads = [String::new(), choices.heading().to_owned()];
        outline.columns(0, &[&heads[..], &choices.headers()].concat(), &rows);
    }
    outline.paragraphs(0, &choices.notes);
}
