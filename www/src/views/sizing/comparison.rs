//! Lays out a comparison of options. Figures are side by side, and a sentence that
//! several share appears once.

use yew::prelude::*;

use crate::kit::answer::blocks;
use crate::report::grouped::{grouped, with_prefixes};
use crate::report::sizing::{Labeled, SizingAnswer};

/// The most columns that fit side by side on a screen or a printed page.
const MAX_COLUMNS: usize = 4;

/// An answer, with the name of its option.
pub type Named<'a> = (String, &'a SizingAnswer);

/// One column of a table.
pub struct Cells {
    pub header: Html,
    /// The label and the content of each cell.
    pub values: Vec<(String, Html)>,
    /// The cells below those. They stay in place while results change, so an input keeps the focus.
    pub footer: Vec<(String, Html)>,
    /// Whether the values are outdated.
    pub is_pending: bool,
}

/// As few tables as the columns need, with a row for each label.
pub fn tables(corner: &'static str, columns: &[Cells]) -> Html {
    let table_count = columns.len().div_ceil(MAX_COLUMNS).max(1);
    let width = columns.len().div_ceil(table_count).max(1);
    columns.chunks(width).map(|columns| table(corner, columns)).collect()
}

fn table(corner: &'static str, columns: &[Cells]) -> Html {
    let rows = |select: fn(&Cells) -> &Vec<(String, Html)>, has_placeholders: bool| {
        let cell = |column: &Cells, label: &String| {
            let value =
                select(column).iter().find(|(key, _)| key == label).map(|(_, value)| value.clone());
            let class = classes!(
                column.is_pending.then_some("is-pending"),
                value.is_none().then_some("is-empty")
            );
            // The key replaces a placeholder, which would otherwise count as moved.
            let key = (has_placeholders && column.is_pending).to_string();
            // On a phone, the columns are stacked and each cell shows its label.
            html! { <td {class} data-label={label.clone()}><div {key}>{ value.unwrap_or_else(|| html! { "–" }) }</div></td> }
        };
        let row = |label: &String| {
            // So does that of a row, whose height depends on all results.
            let pending =
                columns.iter().filter(|column| has_placeholders && column.is_pending).count();
            html! { <tr key={format!("{label} {pending}")}><th scope="row">{ label }</th>{ for columns.iter().map(|column| cell(column, label)) }</tr> }
        };
        Html::from_iter(labels(columns.iter().map(select)).into_iter().map(row))
    };
    let headers =
        columns.iter().map(|column| html! { <th scope="col">{ column.header.clone() }</th> });
    html! {
        <table class="sizing-table">
            <thead><tr><th scope="col"><span class="hidden">{ corner }</span></th>{ for headers }</tr></thead>
            <tbody>{ rows(|column| &column.values, true) }{ rows(|column| &column.footer, false) }</tbody>
        </table>
    }
}

/// Every label once. One that earlier lists lack follows its predecessor in its own list.
fn labels<'a, T: 'a>(lists: impl Iterator<Item = &'a Vec<(String, T)>>) -> Vec<&'a String> {
    let mut labels = Vec::new();
    for list in lists {
        let mut next = 0;
        for (label, _) in list {
            match labels.iter().position(|known| *known == label) {
                Some(position) => next = position,
                None => labels.insert(next, label),
            }
            next += 1;
        }
    }
    labels
}

/// The labeled sentences of all answers, and the placements that they need.
pub fn lines(answers: &[Named<'_>]) -> Html {
    let placements =
        Vec::from_iter(answers.iter().filter_map(|(_, answer)| answer.placement.clone()));
    html! {
        <>
            { labeled_list(answers, |answer| &answer.lines) }
            if answers.iter().any(|(_, answer)| !answer.details.is_empty()) {
                <details>
                    <summary>{ if placements.is_empty() { "Details" } else { "Details and proposed placement" } }</summary>
                    { labeled_list(answers, |answer| &answer.details) }{ blocks(&placements) }
                </details>
            }
        </>
    }
}

fn labeled_list(answers: &[Named<'_>], select: fn(&SizingAnswer) -> &Labeled) -> Html {
    let line = |label: &String| {
        let texts = answers.iter().flat_map(|(name, answer)| {
            select(answer).iter().filter(|(key, _)| key == label).map(move |(_, text)| (name, text))
        });
        let texts = with_prefixes(texts, answers.len())
            .into_iter()
            .map(|(names, text)| html! { <dd><b>{ names }</b>{ text }</dd> });
        html! { <div><dt>{ label }</dt>{ for texts }</div> }
    };
    let labels = labels(answers.iter().map(|(_, answer)| select(answer)));
    html! { <dl class="sizing-lines">{ for labels.into_iter().map(line) }</dl> }
}

/// The selected sentences of all answers.
pub fn sentences(answers: &[Named<'_>], select: fn(&SizingAnswer) -> &Vec<String>) -> Vec<String> {
    let texts = answers
        .iter()
        .flat_map(|(name, answer)| select(answer).iter().map(move |text| (name, text)));
    grouped(texts, answers.len())
}
