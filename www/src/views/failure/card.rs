//! The overview's card that draws the worst failure to scale.
//!
//! A *scenario* is a set of hosts that fail together. The *picker* selects one, with a button (a
//! `Segment`) for each or with a menu. The selection is stored in the model's view state, and a
//! worker calculates its chart.

use std::rc::Rc;

use super::omitted_note;
use headroom::Status;
use headroom::base::sorting::sort_by;
use headroom::model::Plan;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::bars::{load_chart, load_legend};
use super::notes::{beyond_target_pill, failure_link, restore_button};
use super::request::{Revision, use_reply};
use crate::kit::names::is_ipv4_address;
use crate::kit::{Card, Segment, icon, note, segmented, sends};
use crate::page::Page;
use crate::report::second_plan::SecondPlan;
use crate::report::{ChartNote, FailureScenario, ReportAnswers, WorstFailure};
use crate::requests::failure::DrawFailure;
use crate::shared::{Shared, ShownPlan};
use crate::state::Action;
use crate::views::plan_choice::{Choice, offered, use_choice};

/// More failures than this are chosen from a menu.
const MAX_SEGMENTS: usize = 12;
/// The number of combinations to choose from if several hosts fail.
const MAX_COMBINATIONS: usize = 4;
/// If all names together are longer than this, the picker drops their common prefix.
const MAX_PICKER_CHARS: usize = 36;
/// The equivalent of [`MAX_PICKER_CHARS`] on a phone.
const MAX_PHONE_CHARS: usize = 18;

/// The card for the open plan.
pub fn worst_failure(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let has_proposal =
        answers.overview.as_ref().is_some_and(|overview| overview.placement.is_proposed);
    html! {
        <FailureCard revision={Revision::new(answers)} offered={offered(page.model)} {has_proposal}
            failed={page.model.view_state.failed.clone()} dispatch={page.dispatch.clone()} />
    }
}

#[derive(Properties, PartialEq)]
struct CardProps {
    revision: Revision,
    offered: Option<Shared<SecondPlan>>,
    /// Whether the placement card draws another placement than the current one.
    has_proposal: bool,
    /// The 1-based numbers of the hosts whose failure is simulated.
    failed: Vec<u32>,
    dispatch: Callback<Action>,
}

#[component]
fn FailureCard(props: &CardProps) -> Html {
    let request = DrawFailure { failed: props.failed.clone(), is_pooled: false };
    let Choice { second, plan, control } = use_choice(props.offered.clone(), false);
    let reply = use_reply(request, plan, Some(props.revision.clone()));
    let Some(failure) = &reply.value else {
        return html! { <Card key="awaited" id="worst-failure" title="What happens if a host fails">{ reply.status_line() }</Card> };
    };
    let dispatch = &props.dispatch;
    // The linked view describes only the current plan.
    let is_current = second.is_none();
    let message = |message: &ChartNote| {
        let link = (is_current && !message.failed.is_empty())
            .then(|| failure_link(dispatch, &message.failed, html! { "What to do" }));
        note(note_text(message), link.unwrap_or_default())
    };
    let has_link = is_current && !failure.failed.is_empty() && failure.notes.is_empty();
    // A simulated failure that the picker does not offer gets a button that restores the hosts.
    let is_listed = failure.failed.is_empty()
        || picker_scenarios(failure).iter().any(|scenario| scenario.hosts == failure.failed);
    html! {
        <Card key="drawn" id="worst-failure" class={classes!(reply.is_outdated.then_some("pending"))} title={failure.title.clone()} subtitle={failure.outcome.clone()} actions={picker(failure, dispatch)}>
            if props.offered.is_some() {
                <div class="plan-choice">{ control }</div>
            } else if props.has_proposal {
                <p class="plan-choice soft">{ "Shown without the proposed moves." }</p>
            }
            { load_chart(&failure.chart, &[]) }
            { load_legend(&failure.chart, &format!("{} {}", omitted_note(&failure.chart), failure.reserve_note)) }
            { for failure.notes.iter().map(message) }
            <div class="sim-actions">
                if failure.is_beyond_target { { beyond_target_pill() } }
                if !is_listed { { restore_button(dispatch) } }
                if has_link { <span class="no-print">{ failure_link(dispatch, &failure.failed, html! { "What to do if this happens" }) }</span> }
            </div>
            { reply.status_line() }
        </Card>
    }
}

fn note_text(message: &ChartNote) -> Html {
    html! { <><b>{ &message.lead }</b>{ " " }{ &message.text }</> }
}

/// The failures to choose from: the worst combinations, or else the single failures. Those are in
/// plan order if they fit on buttons.
fn picker_scenarios(failure: &WorstFailure) -> Vec<&FailureScenario> {
    let mut scenarios: Vec<&FailureScenario> = failure.scenarios.list.iter().collect();
    if scenarios.iter().any(|scenario| scenario.names.len() > 1) {
        scenarios.truncate(MAX_COMBINATIONS);
    } else if scenarios.len() <= MAX_SEGMENTS {
        sort_by(&mut scenarios, |a, b| a.hosts.cmp(&b.hosts));
    }
    scenarios
}

/// The length in bytes of the common prefix that can be dropped from all names. It ends before a
/// number or after a separator. IP addresses are not shortened.
fn common_prefix_len(names: &[&String]) -> usize {
    let Some(first) = names.first().filter(|name| !is_ipv4_address(name)) else {
        return 0;
    };
    let is_shared = |end: &usize| {
        let prefix = first.get(..*end).unwrap_or_default();
        names.iter().all(|name| name.len() > *end && name.starts_with(prefix))
    };
    let ends = first.char_indices().map(|(offset, _)| offset);
    let prefix = first.get(..ends.take_while(is_shared).last().unwrap_or(0));
    // Do not split a number: "hv10" and "hv11" share "hv1", but only "hv" is dropped.
    let prefix = prefix.unwrap_or_default().trim_end_matches(|c: char| c.is_ascii_digit());
    let continues_with_digit = |name: &&String| {
        name.get(prefix.len()..).is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    if names.iter().all(continues_with_digit) {
        prefix.len()
    } else {
        prefix.rfind(['-', '_', ' ']).map_or(0, |offset| offset + 1)
    }
}

/// Renders the control that selects a failure, as buttons or as a menu.
fn picker(failure: &WorstFailure, dispatch: &Callback<Action>) -> Html {
    let scenarios = picker_scenarios(failure);
    if scenarios.is_empty() {
        return Html::default();
    }
    if scenarios.len() > MAX_SEGMENTS {
        return menu(failure, &scenarios, dispatch);
    }
    let names: Vec<&String> = scenarios.iter().flat_map(|scenario| &scenario.names).collect();
    let chars: usize = names.iter().map(|name| name.len()).sum();
    let prefix_len = if chars > MAX_PHONE_CHARS { common_prefix_len(&names) } else { 0 };
    let name = |(index, name): (usize, &String)| {
        let (prefix, rest) = name.split_at_checked(prefix_len).unwrap_or(("", name));
        html! {
            <>
                if index > 0 { { " + " } }
                if chars <= MAX_PICKER_CHARS { <span class="desktop-only">{ prefix.to_owned() }</span> }
                { rest.to_owned() }
            </>
        }
    };
    let segment = |scenario: &&FailureScenario| {
        let description = describe(scenario);
        Segment {
            label: html! {
                <>
                    { icon(scenario.finding().tone) }
                    <span aria-hidden="true" title={description.clone()}>{ for scenario.names.iter().enumerate().map(name) }</span>
                    <span class="hidden">{ description }</span>
                </>
            },
            is_selected: scenario.hosts == failure.failed,
            onclick: sends(dispatch, Action::SetFailedHosts(scenario.hosts.clone())),
        }
    };
    let no_failure = failure.starts_without_failure.then(|| Segment {
        label: html! { "Now" },
        is_selected: failure.failed.is_empty(),
        onclick: sends(dispatch, Action::SetFailedHosts(Vec::new())),
    });
    let segments = no_failure.into_iter().chain(scenarios.iter().map(segment));
    html! { <div class="failure-picker no-print">{ segmented("Failure to show", segments) }</div> }
}

fn describe(scenario: &FailureScenario) -> String {
    format!("{}: {}", scenario.names.join(" + "), scenario.finding().text)
}

/// The picker of a large cluster, with the worst failures first.
fn menu(
    failure: &WorstFailure,
    scenarios: &[&FailureScenario],
    dispatch: &Callback<Action>,
) -> Html {
    let choices: Vec<Vec<u32>> = scenarios.iter().map(|scenario| scenario.hosts.clone()).collect();
    let is_listed = choices.contains(&failure.failed);
    let onchange = dispatch.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        let chosen = value.parse().ok().and_then(|index: usize| choices.get(index));
        Action::SetFailedHosts(chosen.cloned().unwrap_or_default())
    });
    let option = |(index, scenario): (usize, &&FailureScenario)| {
        let mark = match scenario.finding().tone {
            Status::Ok | Status::Tight => '✓',
            Status::Unknown => '?',
            Status::Broken => '✕',
        };
        let text = format!("{mark} {}", describe(scenario));
        html! { <option key={text.clone()} value={index.to_string()} selected={scenario.hosts == failure.failed}>{ text }</option> }
    };
    html! {
        <select class="no-print" aria-label="Failure to show" {onchange}>
            if failure.starts_without_failure || !is_listed {
                <option value="" selected={!is_listed}>{ if failure.failed.is_empty() || is_listed { "No failure" } else { "Choose a failure" } }</option>
            }
            { for scenarios.iter().enumerate().map(option) }
        </select>
    }
}

/// The plan and the failure to draw.
#[derive(Properties, PartialEq)]
pub struct FailureChartProps {
    pub plan: Rc<Plan>,
    /// The 1-based numbers of the failed hosts. If empty, the worst failure is shown.
    #[prop_or_default]
    pub failed: Vec<u32>,
    /// The names of the hosts that do not exist yet.
    #[prop_or_default]
    pub proposed: Vec<String>,
}

/// The chart of a failure without controls, for a plan that need not be the open one.
#[component]
pub fn FailureChart(props: &FailureChartProps) -> Html {
    let request = DrawFailure { failed: props.failed.clone(), is_pooled: true };
    let reply = use_reply(request, Some(ShownPlan(props.plan.clone())), None);
    html! {
        <div class="failure-picture">
            if let Some(failure) = &reply.value {
                <p><b>{ &failure.title }</b><small>{ &failure.outcome }</small></p>
                { load_chart(&failure.chart, &props.proposed) }
                { load_legend(&failure.chart, &omitted_note(&failure.chart)) }
                { for failure.notes.iter().map(|message| note(note_text(message), Html::default())) }
            }
            { reply.status_line() }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::common_prefix_len;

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
            assert_eq!(common_prefix_len(&[&names[0], &names[1]]), prefix.len(), "{names:?}");
        }
    }
}
