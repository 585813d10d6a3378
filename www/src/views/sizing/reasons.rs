//! The reasons for the host counts: a chart of each resource's minimum, details and assumptions.

use headroom::units::count;
use yew::prelude::*;

use super::jobs::PlatformColumn;
use crate::kit::Card;
use crate::kit::answer::{Details, shared_blocks};
use crate::requests::size::{DETAILS, HostCount, Minimum};

/// The maximum number of intervals on the axis.
const MAX_TICKS: u64 = 6;

/// The cards below the totals.
pub fn cards(columns: &[PlatformColumn<'_>]) -> Html {
    let is_pending = columns.iter().any(|column| column.is_pending);
    let sizings: Vec<(&'static str, &HostCount)> =
        columns.iter().filter_map(|column| Some((column.name, column.sizing()?))).collect();
    let axis = Axis::up_to(sizings.iter().map(|(_, sizing)| sizing.hosts).max().unwrap_or(1));
    let legend = html! {
        <ul class="sizing-legend caption">
            <li class="is-limit">{ "Sets the count" }</li><li>{ "Needs fewer" }</li><li class="is-total">{ "Total" }</li>
        </ul>
    };
    html! {
        <div class={classes!("stack", "sizing-reasons", is_pending.then_some("is-pending"))}>
            if sizings.is_empty() {
                <Card title="Why is there no result?">{ for columns.iter().map(|column| platform_chart(column, axis)) }</Card>
            } else {
                <Card title="What sets the host count?" subtitle="Hosts per resource, including spares and margins." actions={legend}>
                    { axis.labels() }
                    { for columns.iter().map(|column| platform_chart(column, axis)) }
                </Card>
                { details_card(&sizings) }
            }
        </div>
    }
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

fn platform_chart(column: &PlatformColumn<'_>, axis: Axis) -> Html {
    let body = match column.outcome {
        None => return Html::default(),
        Some(Err(refusal)) => {
            html! { <p class="error">{ format!("{} {}", refusal.cause, refusal.action) }</p> }
        }
        Some(Ok(sizing)) => html! {
            <>
                <ul>{ for sizing.minimums.iter().map(|minimum| bar(minimum, sizing, axis)) }</ul>
                <p class="soft">{ sizing.explanation.join(" ") }</p>
                <Details summary="Calculation, overheads and settings" content={shared_blocks(&sizing.tables)} />
            </>
        },
    };
    html! { <div class="sizing-minimums"><h3>{ column.name }</h3>{ body }</div> }
}

/// Draws the hosts that one resource needs, with a line at the total host count.
fn bar(minimum: &Minimum, sizing: &HostCount, axis: Axis) -> Html {
    let total = axis.position(sizing.hosts);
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

fn details_card(sizings: &[(&'static str, &HostCount)]) -> Html {
    let row = |(name, sizing): &(&'static str, &HostCount)| {
        let cell = |(header, text): (&'static str, &String)| html! { <td data-head={header}>{ text }</td> };
        html! { <tr><th scope="row">{ *name }</th>{ for DETAILS.into_iter().zip(&sizing.details).map(cell) }</tr> }
    };
    let mut assumptions: Vec<&String> = Vec::new();
    for assumption in sizings.iter().flat_map(|(_, sizing)| &sizing.assumptions) {
        if !assumptions.contains(&assumption) {
            assumptions.push(assumption);
        }
    }
    html! {
        <Card title="Details and assumptions" subtitle="Memory and CPU after the failures." class="sizing-details data-table">
            <div class="table wide" role="region" aria-label="Details by platform" tabindex="0">
                <table>
                    <thead><tr><th scope="col">{ "Platform" }</th>{ for DETAILS.map(|header| html! { <th scope="col">{ header }</th> }) }</tr></thead>
                    <tbody>{ for sizings.iter().map(row) }</tbody>
                </table>
            </div>
            <ul class="soft">{ for assumptions.into_iter().map(|text| html! { <li>{ text }</li> }) }</ul>
        </Card>
    }
}
