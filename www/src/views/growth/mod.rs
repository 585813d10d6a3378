//! The headroom, the capacity forecast and further advice, which the view “Add VMs” includes.

mod inputs;

use headroom::SummaryStatus;
use headroom::model::{HostGroup, HostState};
use yew::prelude::*;

use super::Page;
use super::headroom::{Form, Headroom};
use super::topic::{Part, Topic, applying};
use crate::kit::answer::blocks;
use crate::kit::{Card, Folded, How, note};
use crate::report::Answered;
use inputs::{Group, fields};

/// The forecast and the advice, each calculated when it is opened.
pub fn outlook(page: Page<'_>, answers: &Answered) -> Html {
    let plan = page.model.plan();
    let has_rate = plan.growth_per_month.is_some();
    let fields = |group| fields(group, plan, answers.size, page.dispatch);
    let advice = html! {
        <>
            <Folded id="forecast" title="When will it be full?" subtitle="A forecast from your growth rate." open={has_rate}>
                { fields(Group::Growth) }
                if has_rate {
                    <Topic topic="growth" title="Capacity forecast" subtitle="The chart shows the best case, in which VMs can move." part={Part::Lead} />
                }
            </Folded>
            <Topic topic="frontier" title="Headroom for two VM sizes" on_demand=true actions={fields(Group::SecondSize)}
                subtitle="How many VMs of both sizes fit together if VMs are rebalanced." />
            <Topic topic="worth" title="Value of a spare host" on_demand=true
                subtitle="The yearly downtime and cost with and without one." />
            <Topic topic="off" title="Hosts to power off" on_demand=true
                subtitle="Hosts that the cluster does not need to meet its target." />
        </>
    };
    applying(page, advice)
}

/// The hosts that a plan needs if it has VMs but no host in service.
pub fn without_hosts(page: Page<'_>) -> Html {
    let plan = page.model.plan();
    let is_in_service = |host: &HostGroup| host.count > 0 && host.state == HostState::InService;
    if plan.vms.is_empty() || plan.hosts.iter().any(is_in_service) {
        return page.without_answers();
    }
    let actions =
        html! { <span class="no-print">{ page.link("size", html! { "Size new hosts" }) }</span> };
    html! { <Topic topic="hosts" title="Hosts needed" {actions} /> }
}

/// The headroom. A cluster that misses its target has none, whatever another placement would allow.
pub fn headroom(page: Page<'_>, answers: &Answered) -> Html {
    let (summary, best) = (&answers.verdict.summary, &answers.headroom);
    let reason = html! { <><b>{ "Fix this first." }</b>{ " " }{ &summary.headline }</> };
    html! {
        <Card id="headroom" title="Headroom today" actions={html! { <How of="Headroom" asked="headroom" /> }}>
            if summary.status.recovers() {
                <Headroom form={Form::Full} />
            } else if summary.status != SummaryStatus::NotApplicable {
                <p class="hero">{ "None " }<span>{ "until every check passes" }</span></p>
                { note(reason, page.link("overview", html! { "See the fixes" })) }
            }
            <details>
                <summary>{ "Count another VM size" }</summary>
                { fields(Group::Size, page.model.plan(), answers.size, page.dispatch) }
            </details>
            <details class="best-headroom">
                <summary>{ "Best case, by capacity alone" }</summary>
                <p class="soft">{ &best.sentence }</p>
                { for best.limit.iter().map(|limit| html! { <p class="remark soft">{ limit }</p> }) }
                { blocks(&answers.limit) }
            </details>
        </Card>
    }
}
