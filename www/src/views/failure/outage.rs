//! The outage after the worst failure, and the yearly downtime.

use headroom::model::CheckKind;
use headroom::report::blocks::TextSection;
use yew::prelude::*;

use super::notes::caveat;
use super::request::use_reply;
use crate::kit::{Answer, Card, answer};
use crate::page::Page;
use crate::report::ReportAnswers;
use crate::report::migration::ResultCard;
use crate::requests::failure::EstimateOutage;
use crate::shared::ShownPlan;

/// Renders the outage estimates, with a caveat if some VMs may not restart.
pub fn outage(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let checks = [
        CheckKind::Ha,
        CheckKind::Capacity,
        CheckKind::Quorum,
        CheckKind::Storage,
        CheckKind::Restart,
    ];
    html! {
        <>
            { caveat(page, answers, &checks, "A VM that does not restart is down until its host is repaired.") }
            <OutageTimes />
        </>
    }
}

#[component]
fn OutageTimes() -> Html {
    let plan = use_context::<ShownPlan>();
    let reply = use_reply(EstimateOutage, plan, None);
    let sections = use_memo(reply.value.clone(), |outage| {
        let section =
            |(title, text): &(String, TextSection)| (title.clone(), Answer::from(text.clone()));
        outage
            .iter()
            .flat_map(|outage| &outage.sections)
            .map(section)
            .collect::<Vec<_>>()
    });
    let Some(outage) = &reply.value else {
        return reply.status_line();
    };
    let section = |(title, text): &(String, Answer)| html! { <Card title={title.clone()}>{ answer(text) }</Card> };
    html! {
        <div class={classes!("stack", "outage", reply.is_working.then_some("is-stale"))}>
            if !outage.estimates.is_empty() {
                <div class="cols3">{ for outage.estimates.iter().map(estimate) }</div>
            }
            { for sections.iter().map(section) }
            { reply.status_line() }
        </div>
    }
}

fn estimate(estimate: &ResultCard) -> Html {
    html! {
        <Card title={estimate.title.clone()} class="outage-estimate">
            <p class="hero">{ &estimate.value }{ " " }<span>{ &estimate.unit }</span></p>
            <p class="caption">{ &estimate.range }</p>
            <p>{ &estimate.text }</p>
        </Card>
    }
}
