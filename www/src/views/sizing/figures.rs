//! The cells that compare the options, in the sizing and in the reports.

use headroom_model::base::words::capitalized;
use headroom_text::report::sizing::options::{
    COST, CPU, FAILURES, GPUS, HEADROOM, HOSTS, LABELS, MARGINS, MEMORY, OptionFigures, PRICES,
    STORAGE, SharedTerms, TARGET, WORKLOAD,
};
use yew::prelude::*;

use super::columns::Column;
use super::comparison::{self, Cells, Named};
use crate::kit::answer::blocks;
use crate::report::sizing::SizingAnswer;
use crate::requests::size::Hosts;
use crate::views::three_answers::memory_bar;

/// The answers of the options that have one.
pub fn answers(columns: &[Column]) -> Vec<Named<'_>> {
    let options = columns.iter().filter(|column| column.position.is_some());
    options.filter_map(|column| Some((column.name.clone(), column.sizing()?))).collect()
}

/// The rows that the sizing shows for every column.
const MAIN_ROWS: [&str; 5] = [FAILURES, MEMORY, CPU, HEADROOM, STORAGE];
/// The terms that it shows too, if the columns differ in them.
const MAIN_TERMS: [&str; 3] = [WORKLOAD, TARGET, MARGINS];

/// A selection of the rows.
#[derive(Clone, Copy, PartialEq)]
pub enum Rows {
    /// Those of a report.
    All,
    /// Those that decide between the options.
    Main,
    /// The rest, apart from the hosts.
    Other,
}

impl Rows {
    /// The label and the text of these rows in a column.
    fn select<'a>(
        self,
        shared: &SharedTerms<'a>,
        figures: &'a OptionFigures,
    ) -> Vec<&'a (String, String)> {
        let mut rows = Vec::from_iter(shared.rows(figures));
        let is_main = |label: &str| {
            label == GPUS || MAIN_ROWS.contains(&label) || MAIN_TERMS.contains(&label)
        };
        match self {
            Rows::All => {}
            Rows::Main => {
                rows.retain(|(label, _)| is_main(label) && label != STORAGE);
                rows.extend(figures.terms.iter().find(|(label, _)| label == STORAGE));
            }
            Rows::Other => rows.retain(|(label, _)| !is_main(label) && label != HOSTS),
        }
        rows
    }

    /// The labels of those that every result has.
    fn labels(self) -> &'static [&'static str] {
        match self {
            Rows::All => &LABELS,
            Rows::Main => &MAIN_ROWS,
            Rows::Other => &[],
        }
    }
}

/// What a view adds to the figures of a column.
#[derive(Default)]
pub struct Frame {
    pub header: Html,
    /// The input beside the cost.
    pub price: Option<Html>,
    /// A labeled cell at the end.
    pub last: Option<(String, Html)>,
}

/// The terms that belong above the table.
pub fn shared_terms(columns: &[Column]) -> SharedTerms<'_> {
    SharedTerms::new(columns.iter().filter_map(|column| Some(&column.settled()?.overview)))
}

/// The hosts of a column, as in `4 × 768 GiB, 48 cores`.
pub fn hosts(column: &Column) -> String {
    let mut rows = column.sizing().into_iter().flat_map(|answer| &answer.overview.rows);
    rows.find(|(label, _)| label == HOSTS).map(|(_, text)| text.clone()).unwrap_or_default()
}

/// The table.
pub fn table(columns: &[Column], rows: Rows, frame: &dyn Fn(&Column) -> Frame) -> Html {
    let figures = columns.iter().filter_map(|column| Some(&column.sizing()?.overview));
    let remaining = figures.filter_map(|figures| figures.load.as_ref());
    let scale =
        remaining.map(|load| load.sum.remaining().max(load.sum.needed()).kib()).fold(1, u64::max);
    let (cheapest, shared) = (cheapest(columns), shared_terms(columns));
    let names_subject = rows != Rows::Other && names_subject(columns);
    let cells = columns.iter().map(|column| {
        let Frame { header, price, last } = frame(column);
        let mut values = Vec::new();
        if let Some(answer) = column.sizing() {
            values.extend(names_subject.then(|| ("VMs".to_owned(), html! { subject(column, answer) })));
            let selected = rows.select(&shared, &answer.overview).into_iter();
            values.extend(selected.map(|(label, text)| (label.clone(), cell(answer, label, text, scale))));
        } else if column.is_pending() {
            // The rows keep their place while they are calculated.
            let labels = rows.labels().iter().filter(|label| ![GPUS, PRICES].contains(label));
            values.extend(labels.map(|label| ((*label).to_owned(), placeholder(column, label))));
        } else if let Some(refusal) = column.refusal().filter(|_| rows == Rows::Main) {
            values.push((FAILURES.to_owned(), html! { <><p class="sizing-status"><b>{ "No result" }</b></p><p class="sizing-reason">{ refusal }</p></> }));
        }
        let mark = cheapest.filter(|(position, _)| column.position == Some(*position));
        let cost = cost(column, price, mark.map(|(_, mark)| mark)).filter(|_| rows != Rows::Other);
        // The cost is more important than the storage, and must not be pushed off the screen.
        let storage = values.extract_if(.., |(label, _)| rows == Rows::Main && label == STORAGE);
        let footer = Vec::from_iter(cost.into_iter().chain(storage).chain(last));
        Cells { header, values, footer, is_pending: column.is_pending() }
    });
    comparison::tables("Result", &Vec::from_iter(cells))
}

/// The labeled cell with the input for the price, and the cost. `mark` sets the cheapest option apart.
fn cost(
    column: &Column,
    price: Option<Html>,
    mark: Option<&'static str>,
) -> Option<(String, Html)> {
    let figures = column.sizing().map(|answer| &answer.overview);
    let total = figures.and_then(|figures| Some((figures.cost?.0.to_string(), &figures.cost_note)));
    (price.is_some() || total.is_some()).then(|| {
        let pill = mark.map(|mark| html! { <>{ " " }<span class="pill info">{ mark }</span></> });
        let total = total
            .map(|(cost, note)| html! { <><b>{ cost }</b><small>{ note }{ for pill }</small></> });
        (
            COST.to_owned(),
            html! { <div class="sizing-cost">{ for price }<p>{ for total }</p></div> },
        )
    })
}

/// A table for each option whose clusters stay separate.
pub fn cluster_tables(columns: &[Column]) -> Html {
    let separate = answers(columns).into_iter().filter(|(_, answer)| !answer.separate.is_empty());
    separate.map(|(name, answer)| html! { <section class="sizing-separate"><h2>{ name }</h2>{ blocks(&answer.separate) }</section> }).collect()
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
        (FAILURES, _) => {
            let counts =
                answer.purchase.as_ref().and_then(|purchase| purchase.both_counts.as_ref());
            html! {
                <>
                    <p class="sizing-status"><b class={figures.status.tone().key()}>{ &figures.label }{ ":" }</b>{ " " }{ text }</p>
                    <p class={classes!("sizing-reason", counts.map(|_| "is-counted"))}>
                        { &figures.reason }if let Some(text) = counts { { " " }<span>{ text }</span> }
                    </p>
                </>
            }
        }
        (HEADROOM, _) => {
            html! { <>{ text }if let Some(note) = &figures.headroom_note { <small>{ note }</small> }</> }
        }
        (MEMORY, Some(load)) => html! { <>{ memory_bar(load, scale) }{ text }</> },
        _ => html! { text },
    }
}

/// A cell that is still being calculated. It has the height of its result.
fn placeholder(column: &Column, label: &str) -> Html {
    let is_sized =
        column.request.as_ref().is_ok_and(|request| matches!(request.hosts, Hosts::New(_)));
    match label {
        FAILURES => {
            html! { <><p class="sizing-status">{ "…" }</p><p class={classes!("sizing-reason", is_sized.then_some("is-counted"))} /></> }
        }
        _ => html! { "…" },
    }
}

/// Whether the options differ in their VMs, or some merge clusters or use the hosts of another cluster or a file.
pub fn names_subject(columns: &[Column]) -> bool {
    let options = columns.iter().filter(|column| column.position.is_some());
    let mut requests = options.filter_map(|column| column.request.as_ref().ok()).peekable();
    let Some(first) = requests.peek().copied() else { return false };
    requests.any(|request| {
        !matches!(request.hosts, Hosts::New(_) | Hosts::Typed(..) | Hosts::Same)
            || request.clusters.len() > 1
            || (&request.clusters, &request.vms, &request.terms.exclude)
                != (&first.clusters, &first.vms, &first.terms.exclude)
    })
}

fn subject(column: &Column, answer: &SizingAnswer) -> String {
    match column.request.as_ref().map(|request| &request.hosts) {
        Ok(Hosts::New(_) | Hosts::Typed(..)) if !answer.separate.is_empty() => {
            format!("Each of the {} clusters on new hosts", answer.parts.len())
        }
        Ok(Hosts::New(_) | Hosts::Typed(..)) => capitalized(&column.scope(usize::MAX)),
        _ => answer.subject.clone(),
    }
}

/// The position of the option that passes and costs least, if all have comparable costs. Also its mark.
fn cheapest(columns: &[Column]) -> Option<(usize, &'static str)> {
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
    let is_lowest = costs.iter().all(|((other, _), ..)| *other >= cost);
    let mark = if is_lowest { "Cheapest" } else { "Cheapest that passes" };
    Some((position.filter(|_| is_sole && costs.len() > 1)?, mark))
}
