//! The cards below the options: their sentences, each resource's minimum, and the assumptions.

use headroom::units::count;
use yew::prelude::*;

use super::columns::Column;
use super::{comparison, figures};
use crate::kit::Card;
use crate::kit::answer::{Details, shared_blocks};
use crate::report::grouped::grouped;
use crate::report::sizing::Minimum;
use crate::views::report_layout::bullets;

/// The maximum number of intervals on the axis.
const MAX_TICKS: u64 = 6;

/// The cards below the options.
pub fn cards(columns: &[Column]) -> Html {
    let (is_pending, answers) = (columns.iter().any(Column::is_pending), figures::answers(columns));
    let assumptions = comparison::sentences(&answers, |answer| &answer.assumptions);
    html! {
        <div class={classes!("stack", "sizing-reasons", is_pending.then_some("is-pending"))}>
            { errors_card(columns) }
            if answers.iter().any(|(_, answer)| !answer.lines.is_empty() || !answer.details.is_empty()) {
                <Card title="What each option needs">
                    { comparison::lines(&answers) }
                </Card>
            }
            { for chart_card(columns) }
            if !assumptions.is_empty() {
                <Card title="Assumptions" class="sizing-assumptions">{ bullets(assumptions) }</Card>
            }
        </div>
    }
}

fn errors_card(columns: &[Column]) -> Html {
    let errors = Vec::from_iter(
        columns.iter().filter_map(|column| Some((column.name.clone(), column.refusal()?))),
    );
    let texts = grouped(
        errors.iter().map(|(name, text)| (name, text)),
        columns.iter().filter_map(|column| column.position).count(),
    );
    html! {
        if !texts.is_empty() {
            <Card title="Why is there no result?">{ for texts.iter().map(|text| html! { <p class="error">{ text }</p> }) }</Card>
        }
    }
}

/// The hosts that each resource needs, if the hosts are new.
fn chart_card(columns: &[Column]) -> Option<Html> {
    let totals =
        columns.iter().filter_map(|column| Some(column.sizing()?.purchase.as_ref()?.hosts));
    let axis = Axis::up_to(totals.max()?);
    let legend = html! {
        <ul class="sizing-legend caption">
            <li class="is-limit">{ "Sets the count" }</li><li>{ "Needs fewer" }</li><li class="is-total">{ "Total" }</li>
        </ul>
    };
    Some(html! {
        <Card title="What sets the host count?" subtitle="Hosts per resource, including spares and margins." actions={legend}>
            { axis.labels() }
            { for columns.iter().filter_map(|column| option_chart(column, axis)) }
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

fn option_chart(column: &Column, axis: Axis) -> Option<Html> {
    let answer = column.sizing()?;
    let purchase = answer.purchase.as_ref()?;
    Some(html! {
        <div class="sizing-minimums">
            <h3>{ &column.name }{ ": " }{ &answer.title }</h3>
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
