//! The cells that compare the options, in the sizing and in the reports.

use headroom_text::report::sizing::options::{
    COST, FAILURES, HOSTS, LABELS, MEMORY, OptionFigures,
};
use yew::prelude::*;

use super::columns::Column;
use super::comparison::{self, Cells, Named};
use crate::report::sizing::{Labeled, SizingAnswer};
use crate::requests::size::Hosts;
use crate::views::three_answers::memory_bar;

/// The answers of the options that have one.
pub fn answers(columns: &[Column]) -> Vec<Named<'_>> {
    let options = columns.iter().filter(|column| column.position.is_some());
    options.filter_map(|column| Some((column.name.clone(), column.sizing()?))).collect()
}

/// The header of a column, and any labeled cell below its figures.
type Frame = (Html, Option<(String, Html)>);

/// The table.
pub fn table(columns: &[Column], frame: &dyn Fn(&Column) -> Frame) -> Html {
    let figures = || columns.iter().filter_map(|column| column.sizing()?.overview.as_ref());
    let remaining = figures().filter_map(|figures| figures.load.as_ref());
    let scale =
        remaining.map(|load| load.sum.remaining().max(load.sum.needed()).kib()).fold(1, u64::max);
    let (cheapest, names_subject) = (cheapest(columns), names_subject(columns));
    let cells = columns.iter().map(|column| {
        let (header, footer) = frame(column);
        let mut values = Vec::new();
        if let Some(answer) = column.sizing() {
            values
                .extend(names_subject.then(|| ("Workload".to_owned(), html! { subject(column) })));
            if let Some(figures) = &answer.overview {
                let is_cheapest = cheapest.is_some() && column.position == cheapest;
                values.extend(figures.rows.iter().map(|(label, text)| {
                    (label.clone(), cell(answer, figures, (label, text), scale, is_cheapest))
                }));
            }
        } else if column.is_pending() {
            // The rows keep their place while they are calculated.
            let labels = LABELS.into_iter().filter(|label| *label != COST);
            values.extend(labels.map(|label| (label.to_owned(), placeholder(column, label))));
        }
        values.extend(footer);
        Cells { header, values, is_pending: column.is_pending() }
    });
    comparison::tables("Result", &Vec::from_iter(cells))
}

/// A table of further texts, with a column for each option that has some.
pub fn text_table(
    columns: &[Column],
    corner: &'static str,
    select: fn(&SizingAnswer) -> &Labeled,
) -> Html {
    let answers = answers(columns).into_iter().filter(|(_, answer)| !select(answer).is_empty());
    let cells = answers.map(|(name, answer)| Cells {
        header: html! { name },
        values: select(answer)
            .iter()
            .map(|(label, text)| (label.clone(), html! { text }))
            .collect(),
        is_pending: false,
    });
    comparison::tables(corner, &Vec::from_iter(cells))
}

fn cell(
    answer: &SizingAnswer,
    figures: &OptionFigures,
    (label, text): (&str, &str),
    scale: u64,
    is_cheapest: bool,
) -> Html {
    let text = text.to_owned();
    match (label, &figures.load) {
        (HOSTS, _) => {
            html! { <><b>{ text }</b>if answer.purchase.is_some() { <small>{ &answer.reason }</small> }</> }
        }
        (FAILURES, _) => html! {
            <p class="sizing-status"><b class={figures.status.tone().key()}>{ &figures.label }{ ":" }</b>{ " " }{ text }</p>
        },
        (MEMORY, Some(load)) => html! { <>{ memory_bar(load, scale) }{ text }</> },
        (COST, _) if is_cheapest => {
            html! { <>{ text }{ " " }<span class="pill info">{ "Cheapest" }</span></> }
        }
        _ => html! { text },
    }
}

/// A cell that is still being calculated. It has the height of its result.
fn placeholder(column: &Column, label: &str) -> Html {
    let is_sized =
        column.request.as_ref().is_ok_and(|request| matches!(request.hosts, Hosts::New { .. }));
    match label {
        HOSTS => html! { <><b>{ "…" }</b>if is_sized { <small>{ "\u{a0}" }</small> }</> },
        FAILURES => html! { <p class="sizing-status">{ "…" }</p> },
        _ => html! { "…" },
    }
}

/// Whether the options differ in their VMs, or some merge clusters or use existing hosts.
fn names_subject(columns: &[Column]) -> bool {
    let options = columns.iter().filter(|column| column.position.is_some());
    let mut requests = options.filter_map(|column| column.request.as_ref().ok()).peekable();
    let Some(first) = requests.peek().copied() else { return false };
    requests.any(|request| {
        !matches!(request.hosts, Hosts::New { .. } | Hosts::Typed { .. })
            || request.clusters.len() > 1
            || (&request.clusters, &request.vms, &request.exclude)
                != (&first.clusters, &first.vms, &first.exclude)
            || (request.growth, request.years) != (first.growth, first.years)
    })
}

fn subject(column: &Column) -> String {
    match column.sizing() {
        Some(answer) if answer.purchase.is_some() => {
            format!(
                "{}: {}",
                headroom::base::words::capitalized(&column.scope(usize::MAX)),
                answer.subject
            )
        }
        answer => answer.map(|answer| answer.subject.clone()).unwrap_or_default(),
    }
}

/// The position of the option that passes and costs least, if all have comparable costs.
fn cheapest(columns: &[Column]) -> Option<usize> {
    let mut costs = Vec::new();
    for column in columns.iter().filter(|column| column.position.is_some()) {
        let figures = column.sizing().filter(|_| !column.is_pending())?.overview.as_ref()?;
        costs.push((figures.cost?, figures.status.recovers(), column.position));
    }
    let ((cost, omitted), _, position) = *costs.iter().filter(|(_, passes, _)| *passes).min()?;
    let mut others = costs.iter().filter(|(_, _, other)| *other != position);
    let is_sole =
        others.all(|(other, passes, _)| other.1 == omitted && (other.0 > cost || !passes));
    position.filter(|_| is_sole && costs.len() > 1)
}
