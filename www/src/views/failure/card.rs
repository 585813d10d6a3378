//! The overview's card that draws the worst failure to scale.

use std::rc::Rc;

use headroom::Status;
use headroom::base::sorting::sort_by;
use headroom::base::words::counted;
use headroom::model::Plan;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::bars::{load_chart, load_legend};
use super::notes::{beyond_target, failure_link, restore_button};
use super::request::{Revision, use_reply};
use crate::ask::failure::DrawFailure;
use crate::kit::how::About;
use crate::kit::names::is_address;
use crate::kit::{Card, Segment, icon, note, segmented, sends};
use crate::page::Page;
use crate::report::{Answered, Remark, Scenario, WorstFailure};
use crate::state::Action;

/// More failures than this are chosen from a menu.
const MAX_SEGMENTS: usize = 12;
/// The number of combinations to choose from if several hosts fail.
const MAX_COMBINATIONS: usize = 4;
/// If all names together are longer than this, the picker drops their common prefix.
const MAX_PICKER_CHARS: usize = 36;
/// The same on a phone.
const MAX_PHONE_CHARS: usize = 18;

/// The card for the open plan.
pub fn worst_failure(page: Page<'_>, answers: &Answered) -> Html {
    html! { <FailureCard revision={Revision::new(answers)} failed={page.model.look.failed.clone()} dispatch={page.dispatch.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct CardProps {
    revision: Revision,
    failed: Vec<u32>,
    dispatch: Callback<Action>,
}

#[component]
fn FailureCard(props: &CardProps) -> Html {
    let request = DrawFailure {
        failed: props.failed.clone(),
        is_pooled: false,
    };
    let plan = use_context::<About>();
    let reply = use_reply(request, plan, Some(props.revision.clone()));
    let Some(picture) = &reply.value else {
        return html! { <Card key="awaited" id="worst-failure" title="What happens if a host fails">{ reply.state() }</Card> };
    };
    let dispatch = &props.dispatch;
    let remark = |remark: &Remark| {
        let why = (!remark.failed.is_empty())
            .then(|| failure_link(dispatch, &remark.failed, html! { "Show why" }));
        note(remark_text(remark), why.unwrap_or_default())
    };
    let more = match picture.chart.omitted {
        0 => "Compare with the best case".to_owned(),
        omitted => format!(
            "Show {}",
            counted(omitted as u64, "more host", "more hosts")
        ),
    };
    let has_link =
        picture.chart.omitted > 0 || (!picture.failed.is_empty() && picture.remarks.is_empty());
    let is_listed = picture.failed.is_empty()
        || offered(picture)
            .iter()
            .any(|one| one.hosts == picture.failed);
    html! {
        <Card key="drawn" id="worst-failure" title={picture.title.clone()} subtitle={picture.outcome.clone()} actions={picker(picture, dispatch)}>
            { load_chart(&picture.chart, &[]) }
            { load_legend(&picture.chart, &picture.reserve) }
            { for picture.remarks.iter().map(remark) }
            <div class="sim-actions">
                if picture.is_beyond_target { { beyond_target() } }
                if !is_listed { { restore_button(dispatch) } }
                if has_link { <span class="no-print">{ failure_link(dispatch, &picture.failed, html! { more }) }</span> }
            </div>
            { reply.state() }
        </Card>
    }
}

fn remark_text(remark: &Remark) -> Html {
    html! { <><b>{ &remark.lead }</b>{ " " }{ &remark.text }</> }
}

/// The failures of the picker: all single ones in the order of the plan, or the worst combinations.
fn offered(picture: &WorstFailure) -> Vec<&Scenario> {
    let mut offered: Vec<&Scenario> = picture.scenarios.list.iter().collect();
    if offered.iter().any(|scenario| scenario.names.len() > 1) {
        offered.truncate(MAX_COMBINATIONS);
    } else if offered.len() <= MAX_SEGMENTS {
        sort_by(&mut offered, |one, other| one.hosts.cmp(&other.hosts));
    }
    offered
}

/// The length in bytes of the prefix that all names share, without any digits at its end.
fn common_prefix(names: &[&String]) -> usize {
    let Some(first) = names.first().filter(|name| !is_address(name)) else {
        return 0;
    };
    let is_shared = |end: &usize| {
        let prefix = first.get(..*end).unwrap_or_default();
        names
            .iter()
            .all(|name| name.len() > *end && name.starts_with(prefix))
    };
    let ends = first.char_indices().map(|(at, _)| at);
    let prefix = first.get(..ends.take_while(is_shared).last().unwrap_or(0));
    let prefix = prefix
        .unwrap_or_default()
        .trim_end_matches(|one: char| one.is_ascii_digit());
    let is_number = |name: &&String| {
        name.get(prefix.len()..)
            .is_some_and(|rest| rest.starts_with(|one: char| one.is_ascii_digit()))
    };
    if names.iter().all(is_number) {
        prefix.len()
    } else {
        prefix.rfind(['-', '_', ' ']).map_or(0, |at| at + 1)
    }
}

fn picker(picture: &WorstFailure, dispatch: &Callback<Action>) -> Html {
    let offered = offered(picture);
    if offered.is_empty() {
        return Html::default();
    }
    if offered.len() > MAX_SEGMENTS {
        return menu(picture, &offered, dispatch);
    }
    let names: Vec<&String> = offered
        .iter()
        .flat_map(|scenario| &scenario.names)
        .collect();
    let chars: usize = names.iter().map(|name| name.len()).sum();
    let prefix = if chars > MAX_PHONE_CHARS {
        common_prefix(&names)
    } else {
        0
    };
    let name = |(at, name): (usize, &String)| {
        let (start, rest) = name.split_at_checked(prefix).unwrap_or(("", name));
        html! {
            <>
                if at > 0 { { " + " } }
                if chars <= MAX_PICKER_CHARS { <span class="desktop-only">{ start.to_owned() }</span> }
                { rest.to_owned() }
            </>
        }
    };
    let segment = |scenario: &&Scenario| {
        let description = describe(scenario);
        Segment {
            label: html! {
                <>
                    { icon(scenario.finding().tone) }
                    <span aria-hidden="true" title={description.clone()}>{ for scenario.names.iter().enumerate().map(name) }</span>
                    <span class="hidden">{ description }</span>
                </>
            },
            is_selected: scenario.hosts == picture.failed,
            onclick: sends(dispatch, Action::FailOnly(scenario.hosts.clone())),
        }
    };
    let now = picture.starts_without_failure.then(|| Segment {
        label: html! { "Now" },
        is_selected: picture.failed.is_empty(),
        onclick: sends(dispatch, Action::FailOnly(Vec::new())),
    });
    let segments = now.into_iter().chain(offered.iter().map(segment));
    html! { <div class="failure-picker no-print">{ segmented("Failure to show", segments) }</div> }
}

fn describe(scenario: &Scenario) -> String {
    format!(
        "{}: {}",
        scenario.names.join(" + "),
        scenario.finding().text
    )
}

/// The picker of a large cluster, with the worst failures first.
fn menu(picture: &WorstFailure, offered: &[&Scenario], dispatch: &Callback<Action>) -> Html {
    let choices: Vec<Vec<u32>> = offered
        .iter()
        .map(|scenario| scenario.hosts.clone())
        .collect();
    let is_listed = choices.contains(&picture.failed);
    let onchange = dispatch.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        let chosen = value.parse().ok().and_then(|at: usize| choices.get(at));
        Action::FailOnly(chosen.cloned().unwrap_or_default())
    });
    let option = |(at, scenario): (usize, &&Scenario)| {
        let mark = match scenario.finding().tone {
            Status::Ok | Status::Tight => '✓',
            Status::Unknown => '?',
            Status::Broken => '✕',
        };
        let text = format!("{mark} {}", describe(scenario));
        html! { <option key={text.clone()} value={at.to_string()} selected={scenario.hosts == picture.failed}>{ text }</option> }
    };
    html! {
        <select class="no-print" aria-label="Failure to show" {onchange}>
            if picture.starts_without_failure || !is_listed {
                <option value="" selected={!is_listed}>{ if picture.failed.is_empty() || is_listed { "No failure" } else { "Choose a failure" } }</option>
            }
            { for offered.iter().enumerate().map(option) }
        </select>
    }
}

/// A failure in any plan.
#[derive(Properties, PartialEq)]
pub struct PictureProps {
    pub plan: Rc<Plan>,
    /// The numbers of the failed hosts, from 1. Empty: the worst failure.
    #[prop_or_default]
    pub failed: Vec<u32>,
    /// The names of the hosts that do not exist yet.
    #[prop_or_default]
    pub proposed: Vec<String>,
}

/// The picture of a failure without controls, for a plan that need not be the open one.
#[component]
pub fn FailurePicture(props: &PictureProps) -> Html {
    let request = DrawFailure {
        failed: props.failed.clone(),
        is_pooled: true,
    };
    let reply = use_reply(request, Some(About(props.plan.clone())), None);
    html! {
        <div class="failure-picture">
            if let Some(picture) = &reply.value {
                <p><b>{ &picture.title }</b><small>{ &picture.outcome }</small></p>
                { load_chart(&picture.chart, &props.proposed) }
                { load_legend(&picture.chart, &match picture.chart.omitted {
                    0 => String::new(),
                    omitted => format!("{} not shown.", counted(omitted as u64, "more host is", "more hosts are")),
                }) }
                { for picture.remarks.iter().map(|remark| note(remark_text(remark), Html::default())) }
            }
            { reply.state() }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::common_prefix;

    #[test]
    fn the_picker_drops_only_whole_words_or_the_text_before_a_number() {
        for (names, prefix) in [
            (["pve-01", "pve-02"], "pve-"),
            (["hv10", "hv11"], "hv"),
            (["node-alpha", "node-atlas"], "node-"),
            (["10.17.135.71", "10.18.135.72"], ""),
            (["north", "nordic"], ""),
            (["ü1", "ü12"], "ü"),
        ] {
            let names = names.map(str::to_owned);
            assert_eq!(
                common_prefix(&[&names[0], &names[1]]),
                prefix.len(),
                "{names:?}"
            );
        }
    }
}
