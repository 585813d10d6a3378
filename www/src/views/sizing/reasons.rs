//! The cards below the results: the comparison, each resource's minimum, and the assumptions.

use headroom::units::count;
use yew::prelude::*;

use super::comparison::{self, Named};
use super::jobs::PlatformColumn;
use crate::kit::Card;
use crate::kit::answer::{Details, shared_blocks};
use crate::report::grouped::grouped;
use crate::report::sizing::Minimum;
use crate::views::report_layout::bullets;

/// The maximum number of intervals on the axis.
const MAX_TICKS: u64 = 6;

/// The cards below the totals.
pub fn cards(columns: &[PlatformColumn<'_>]) -> Html {
    let is_pending = columns.iter().any(|column| column.is_pending);
    let answers: Vec<Named<'_>> = columns
        .iter()
        .filter_map(|column| Some((column.name.to_owned(), column.sizing()?)))
        .collect();
    let figures = answers.iter().map(|(name, answer)| (html! { name }, answer.figures.clone()));
    let assumptions = comparison::sentences(&answers, |answer| &answer.assumptions);
    html! {
        <div class={classes!("stack", "sizing-reasons", is_pending.then_some("is-pending"))}>
            { errors_card(columns) }
            if !answers.is_empty() {
                <section class="card" aria-label="Comparison">
                    { comparison::tables("Platform", &Vec::from_iter(figures)) }{ comparison::lines(&answers) }
                </section>
            }
            { for chart_card(columns) }
            if !assumptions.is_empty() {
                <Card title="Assumptions" class="sizing-assumptions">{ bullets(assumptions) }</Card>
            }
        </div>
    }
}

fn errors_card(columns: &[PlatformColumn<'_>]) -> Html {
    let mut errors = Vec::new();
    for column in columns {
        if let Some(Err(error)) = column.outcome {
            errors.push((column.name.to_owned(), format!("{} {}", error.cause, error.action)));
        }
    }
    let texts = grouped(errors.iter().map(|(name, text)| (name, text)), columns.len());
    html! {
        if !texts.is_empty() {
            <Card title="Why is there no result?">{ for texts.iter().map(|text| html! { <p class="error">{ text }</p> }) }</Card>
        }
    }
}

/// The hosts that each resource needs, if the hosts are new.
fn chart_card(columns: &[PlatformColumn<'_>]) -> Option<Html> {
    let totals = columns.iter().filter_map(|column| Some(column.purchase()?.hosts));
    let axis = Axis::up_to(totals.max()?);
    let legend = html! {
        <ul class="sizing-legend caption">
            <li class="is-limit">{ "Sets the count" }</li><li>{ "Needs fewer" }</li><li class="is-total">{ "Total" }</li>
        </ul>
    };
    Some(html! {
        <Card title="What sets the host count?" subtitle="Hosts per resource, including spares and margins." actions={legend}>
            { axis.labels() }
            { for columns.iter().filter_map(|column| platform_chart(column, axis)) }
        </Card>
    })
}

/// A scale of hosts from zero.
#[derive(Clone, Copy)]
struct Axis {
    step: u64,
    end: u64,
}

impl Axis {
    /// An axis that covers `hosts`, with a step of 1, 2 or 5 times a power of ten.
    fn up_to(hosts: u64) -> Axis {
        let steps = (0..6).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
        let step = { steps }.find(|step| step * MAX_TICKS >= hosts).unwrap_or(hosts);
        Axis { step, end: hosts.max(1).next_multiple_of(step) }
    }

    fn position(self, hosts: u64) -> String {
        format!("{:.1}%", hosts as f64 * 100.0 / self.end as f64)
    }

    fn labels(self) -> Html {
        let label = |tick: u64| {
            let hosts = tick * self.step;
            html! { <text x={self.position(hosts)} y="12">{ count(hosts) }</text> }
        };
        html! {
            <div class="sizing-bar sizing-axis caption" aria-hidden="true">
                <span>{ "Resource" }</span><svg>{ for (0..=self.end / self.step).map(label) }</svg><span>{ "Hosts" }</span>
            </div>
        }
    }
}

fn platform_chart(column: &PlatformColumn<'_>, axis: Axis) -> Option<Html> {
    let (answer, purchase) = (column.sizing()?, column.purchase()?);
    Some(html! {
        <div class="sizing-minimums">
            <h3>{ column.name }</h3>
            <ul>{ for purchase.minimums.iter().map(|minimum| bar(minimum, purchase.hosts, axis)) }</ul>
            <Details summary="Calculation, overheads and settings" content={shared_blocks(&answer.tables)} />
        </div>
    })
}

/// Draws the hosts that one resource needs, with a line at the total host count.
fn bar(minimum: &Minimum, total: u64, axis: Axis) -> Html {
    let total = axis.position(total);
    html! {
        <li class={classes!("sizing-bar", minimum.is_limit.then_some("is-limit"))}>
            <span>{ &minimum.resource }</span>
            <svg aria-hidden="true">
                <rect y="4" width={axis.position(minimum.hosts)} height="14" rx="4" />
                <line x1={total.clone()} x2={total} y2="100%" />
            </svg>
            <span>{ count(minimum.hosts) }<span class="hidden">{ " hosts" }</span></span>
        </li>
    }
}
