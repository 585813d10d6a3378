//! The cells that compare the options, in the sizing and in the reports.

use headroom::base::words::capitalized;
use headroom_text::report::sizing::options::{COST, FAILURES, HOSTS, LABELS, MEMORY, SharedTerms};
use yew::prelude::*;

use super::columns::Column;
use super::comparison::{self, Cells, Named};
use crate::report::sizing::SizingAnswer;
use crate::requests::size::Hosts;
use crate::views::three_answers::memory_bar;

/// The answers of the options that have one.
pub fn answers(columns: &[Column]) -> Vec<Named<'_>> {
    let options = columns.iter().filter(|column| column.position.is_some());
    options.filter_map(|column| Some((column.name.clone(), column.sizing()?))).collect()
}

/// What a view adds to the figures of a column.
#[derive(Default)]
pub struct Frame {
    pub header: Html,
    /// The labeled inputs above the cost.
    pub prices: Vec<(String, Html)>,
    /// A labeled cell at the end.
    pub last: Option<(String, Html)>,
}

/// The terms that belong above the table.
pub fn shared_terms(columns: &[Column]) -> SharedTerms<'_> {
    SharedTerms::new(columns.iter().filter_map(|column| Some(&column.settled()?.overview)))
}

/// Those terms as sentences.
pub fn conditions(columns: &[Column]) -> String {
    let mut counts = columns.iter().filter_map(|column| column.settled()?.purchase.as_ref());
    let has_margin = counts.any(|count| count.bare_minimum < count.hosts);
    shared_terms(columns).conditions()
        + if has_margin { " Calculated counts use default margins." } else { "" }
}

/// The table.
pub fn table(columns: &[Column], frame: &dyn Fn(&Column) -> Frame) -> Html {
    let figures = columns.iter().filter_map(|column| Some(&column.sizing()?.overview));
    let remaining = figures.filter_map(|figures| figures.load.as_ref());
    let scale =
        remaining.map(|load| load.sum.remaining().max(load.sum.needed()).kib()).fold(1, u64::max);
    let (cheapest, names_subject) = (cheapest(columns), names_subject(columns));
    let shared = shared_terms(columns);
    let cells = columns.iter().map(|column| {
        let Frame { header, prices: mut footer, last } = frame(column);
        let mut values = Vec::new();
        if let Some(answer) = column.sizing() {
            values.extend(names_subject.then(|| ("VMs".to_owned(), html! { subject(column, answer) })));
            let rows = shared.rows(&answer.overview);
            values.extend(rows.map(|(label, text)| (label.clone(), cell(answer, label, text, scale))));
            let is_cheapest = cheapest.is_some() && column.position == cheapest;
            footer.extend(answer.overview.cost_text.iter().map(|text| {
                (COST.to_owned(), html! { <>{ text }if is_cheapest { { " " }<span class="pill info">{ "Cheapest that passes" }</span> }</> })
            }));
        } else if column.is_pending() {
            // The rows keep their place while they are calculated.
            values.extend(LABELS.map(|label| (label.to_owned(), placeholder(column, label))));
        }
        footer.extend(last);
        Cells { header, values, footer, is_pending: column.is_pending() }
    });
    comparison::tables("Result", &Vec::from_iter(cells))
}

/// The settings with which hosts were counted, with a column for each such option.
pub fn settings_table(columns: &[Column]) -> Html {
    let answers = answers(columns).into_iter().filter(|(_, answer)| !answer.settings.is_empty());
    let cells = answers.map(|(name, answer)| Cells {
        header: html! { format!("{name} was counted with") },
        values: answer
            .settings
            .iter()
            .map(|(label, text)| (label.clone(), html! { text }))
            .collect(),
        footer: Vec::new(),
        is_pending: false,
    });
    comparison::tables("Setting", &Vec::from_iter(cells))
}

fn cell(answer: &SizingAnswer, label: &str, text: &str, scale: u64) -> Html {
    let (text, figures) = (text.to_owned(), &answer.overview);
    match (label, &figures.load) {
        (HOSTS, _) => {
            let reasons = answer.purchase.as_ref().map(|count| {
                html! { <small>{ &answer.reason }<br />{ format!("Without margins: {}", count.bare_minimum) }</small> }
            });
            html! { <><b>{ text }</b>{ for reasons }</> }
        }
        (FAILURES, _) => html! {
            <p class="sizing-status"><b class={figures.status.tone().key()}>{ &figures.label }{ ":" }</b>{ " " }{ text }</p>
        },
        (MEMORY, Some(load)) => html! { <>{ memory_bar(load, scale) }{ text }</> },
        _ => html! { text },
    }
}

/// A cell that is still being calculated. It has the height of its result.
fn placeholder(column: &Column, label: &str) -> Html {
    let is_sized =
        column.request.as_ref().is_ok_and(|request| matches!(request.hosts, Hosts::New { .. }));
    match label {
        HOSTS => html! { <><b>{ "…" }</b>if is_sized { <small><br />{ "\u{a0}" }</small> }</> },
        FAILURES => html! { <p class="sizing-status">{ "…" }</p> },
        _ => html! { "…" },
    }
}

/// Whether the options differ in their VMs, or some merge clusters or use the hosts of another cluster or a file.
pub fn names_subject(columns: &[Column]) -> bool {
    let options = columns.iter().filter(|column| column.position.is_some());
    let mut requests = options.filter_map(|column| column.request.as_ref().ok()).peekable();
    let Some(first) = requests.peek().copied() else { return false };
    requests.any(|request| {
        !matches!(request.hosts, Hosts::New { .. } | Hosts::Typed { .. } | Hosts::Same)
            || request.clusters.len() > 1
            || (&request.clusters, &request.vms, &request.exclude)
                != (&first.clusters, &first.vms, &first.exclude)
    })
}

fn subject(column: &Column, answer: &SizingAnswer) -> String {
    match column.request.as_ref().map(|request| &request.hosts) {
        Ok(Hosts::New { .. } | Hosts::Typed { .. }) => capitalized(&column.scope(usize::MAX)),
        _ => answer.subject.clone(),
    }
}

/// The position of the option that passes and costs least, if all have comparable costs.
fn cheapest(columns: &[Column]) -> Option<usize> {
    let mut costs = Vec::new();
    for column in columns.iter().filter(|column| column.position.is_some()) {
        let figures = &column.sizing().filter(|_| !column.is_pending())?.overview;
        costs.push((figures.cost?, figures.status.recovers(), column.position));
    }
    let ((cost, omitted), _, position) = *costs.iter().filter(|(_, passes, _)| *passes).min()?;
    let mut others = costs.iter().filter(|(_, _, other)| *other != position);
    let omits_as_much =
        |other: [bool; 3]| omitted.into_iter().zip(other).all(|(own, other)| other || !own);
    let is_sole =
        others.all(|(other, passes, _)| omits_as_much(other.1) && (other.0 > cost || !passes));
    position.filter(|_| is_sole && costs.len() > 1)
}
