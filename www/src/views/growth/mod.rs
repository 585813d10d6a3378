//! The headroom and the capacity forecast, which the view “Add VMs” includes.

mod inputs;

use headroom::SummaryStatus;
use headroom::model::{HostGroup, HostState};
use yew::prelude::*;

use super::Page;
use super::headroom::{Headroom, HeadroomFormat};
use super::topic::{Topic, TopicLayout, with_preview_buttons};
use crate::kit::answer::blocks;
use crate::kit::use_request;
use crate::kit::{Card, CollapsibleCard, ExplainButton, note};
use crate::report::ReportAnswers;
use crate::requests::growth::FindMoreHeadroom;
use inputs::{InputGroup, fields};

/// The growth rate and its forecast.
pub fn forecast(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let plan = page.model.plan();
    let has_rate = plan.growth_per_month.is_some();
    let fields = |group| fields(group, plan, answers.probe_vm, page.dispatch);
    let advice = html! {
        <CollapsibleCard id="forecast" title="When will it be full?" subtitle="A forecast from your growth rate." open={has_rate}>
            { fields(InputGroup::Growth) }
            if has_rate {
                <Topic topic="growth" title="Capacity forecast" subtitle="The chart shows the best case, in which VMs can move." layout={TopicLayout::Compact} />
            }
        </CollapsibleCard>
    };
    with_preview_buttons(page, advice)
}

/// The hosts that a plan needs if it has VMs but no host in service.
pub fn without_hosts(page: Page<'_>) -> Html {
    let plan = page.model.plan();
    let is_in_service = |host: &HostGroup| host.count > 0 && host.state == HostState::InService;
    if plan.vms.is_empty() || plan.hosts.iter().any(is_in_service) {
        return page.no_results();
    }
    let actions =
        html! { <span class="no-print">{ page.link("size", html! { "Size new hosts" }) }</span> };
    html! { <Topic topic="hosts" title="Hosts needed" {actions} /> }
}

/// Renders how many more VMs fit. A cluster that misses its target has no headroom, whatever
/// another placement would allow.
pub fn headroom_card(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let summary = &answers.verdict.summary;
    let reason = html! { <><b>{ "Fix this first." }</b>{ " " }{ &summary.headline }</> };
    html! {
        <Card id="headroom" title="Headroom today" actions={html! { <ExplainButton subject="Headroom" derivation_key="headroom" /> }}>
            if summary.status.recovers() {
                <Headroom format={HeadroomFormat::Full} />
            } else if summary.status != SummaryStatus::NotApplicable {
                <p class="hero">{ "None " }<span>{ "until every check passes" }</span></p>
                { note(reason, page.link("overview", html! { "See the fixes" })) }
            }
            <details>
                <summary>{ "Count another VM size" }</summary>
                { fields(InputGroup::Size, page.model.plan(), answers.probe_vm, page.dispatch) }
            </details>
            <BeyondHeadroom />
        </Card>
    }
}

/// The ways to raise the headroom, and the best case by capacity.
#[component]
fn BeyondHeadroom() -> Html {
    let request = use_request(FindMoreHeadroom);
    let Some(Some(more)) = request.value.as_deref() else {
        return html! { <div class={request.classes()}>{ request.status_line() }</div> };
    };
    html! {
        <div class={classes!("with-progress", request.classes())}>
            if !more.ways.is_empty() {
                <details class="more-headroom">
                    <summary>{ "Ways to add more" }</summary>
                    { blocks(&more.ways) }
                </details>
            }
            <details class="best-headroom">
                <summary>{ "Best case, by capacity alone" }</summary>
                <p class="soft">{ &more.best_case.sentence }</p>
                { for more.best_case.limit.iter().map(|limit| html! { <p class="remark soft">{ limit }</p> }) }
                { blocks(&more.proof) }
            </details>
            { request.status_line() }
        </div>
    }
}

/// The inputs of the report's appendix on two VM sizes.
pub fn second_size(page: Page<'_>, answers: &ReportAnswers) -> Html {
    fields(InputGroup::SecondSize, page.model.plan(), answers.probe_vm, page.dispatch)
}
