//! The verdict: the overview's header with a tile for each check that needs attention, and the status in the top bar.

use std::rc::Rc;

use headroom::base::Status;
use headroom::base::words::{are, counted, list, verb};
use headroom::model::{FailureUnit, Plan};
use headroom::settings::choices::Choice;
use headroom::{Check, CheckState, Summary, SummaryStatus};
use yew::prelude::*;

use super::Page;
use crate::kit::{Icon, Segment, check_state, check_style, pill, segmented, status_pill};
use crate::plan::settles;
use crate::report::Answered;
use crate::state::{Action, Age, Edit, Model};

/// A longer text is clamped in its tile. The Checks tab has all of it.
const MAX_TILE_TEXT: usize = 160;

/// The class that dims a verdict which is not about the current plan.
fn age_class(model: &Model) -> Option<&'static str> {
    match model.age() {
        Age::Current => None,
        Age::Pending => Some("pending"),
        Age::Outdated | Age::GivenUp => Some("stale"),
    }
}

/// Which plan an outdated verdict is about.
fn staleness(model: &Model) -> Option<&'static str> {
    match model.age() {
        Age::Current | Age::Pending => None,
        Age::Outdated => Some("From the last valid plan."),
        Age::GivenUp => Some("From before the last change."),
    }
}

/// Why a plan has no verdict, and what to do about it.
fn missing(model: &Model) -> (&'static str, &'static str) {
    let plan = model.plan();
    if model.is_given_up() {
        (
            "This plan could not be calculated.",
            "Undo the last change, or reload the page.",
        )
    } else if model.is_unanswered() {
        ("Calculating…", "")
    } else if plan.hosts.is_empty() && plan.vms.is_empty() {
        (
            "The plan is empty.",
            "Add hosts and VMs, or import an inventory.",
        )
    } else if plan.host_count() == 0 && !plan.hosts.is_empty() {
        (
            "No host is in service yet.",
            "To see how many hosts the VMs need, open Failover › Add VMs.",
        )
    } else {
        (
            "No verdict yet: the plan has errors.",
            "Each error is listed below with its fix.",
        )
    }
}

/// The status as a link to the overview. Screen readers also get the headline.
pub fn in_top_bar(page: Page<'_>) -> Html {
    let model = page.model;
    let (status, headline) = match model.answers() {
        Some(answers) => (
            status_pill(&answers.verdict.summary),
            answers.verdict.headline.as_str(),
        ),
        None => (pill(Status::Unknown, "No verdict"), missing(model).0),
    };
    let stale = staleness(model).filter(|_| model.answers().is_some());
    html! {
        <section aria-label="Verdict" class={classes!("top-status", age_class(model))}>
            <a href={page.href("overview")} onclick={page.on_link("overview")} title={headline.to_owned()}>
                <output class="verdict" aria-live="polite">
                    { status }<span class="hidden">{ " " }{ headline.to_owned() }</span>
                    { for stale.map(|text| html! { <em>{ text }</em> }) }
                </output>
            </a>
        </section>
    }
}

/// The status, the headline, the target and the checks.
pub fn header(page: Page<'_>) -> Html {
    let model = page.model;
    let Some(answers) = model.answers() else {
        let (headline, advice) = missing(model);
        return html! {
            <section aria-label="Verdict" class="card verdict-card">
                <div class="verdict-line">
                    { emblem(Status::Unknown) }
                    <div>
                        <h1 aria-label={headline}><output class="verdict" aria-live="polite">{ headline }</output></h1>
                        <p class="detail soft">{ advice }</p>
                    </div>
                </div>
            </section>
        };
    };
    let text = &answers.verdict;
    let tone = text.status;
    let headline = text.headline.clone();
    html! {
        <section aria-label="Verdict" class={classes!("card", "verdict-card", age_class(model))}>
            <div class="verdict-line">
                { emblem(tone) }
                <div>
                    // A live region does not name the heading around it.
                    <h1 aria-label={format!("{}: {headline}", text.summary.label)}>
                        <output class="verdict" aria-live="polite">
                            <span class={classes!("word", tone.key())}>{ &text.summary.label }</span>
                            <span class={tone.key()}>{ ": " }</span>{ &headline }
                            { for staleness(model).map(|text| html! { <em>{ " " }{ text }</em> }) }
                        </output>
                    </h1>
                    <p class="detail soft">{ detail(&text.summary, answers.is_spread_assumed) }{ " " }{ page.link("checks", html! { "Why?" }) }</p>
                </div>
                { target(page, answers) }
            </div>
            { checks(page, &text.summary) }
        </section>
    }
}

/// The one sentence below the headline, which names the checks that decide the status.
fn detail(summary: &Summary, is_spread_assumed: bool) -> String {
    let named = |state| {
        let checks = summary.checks.iter().filter(|check| check.state == state);
        let names: Vec<&str> = checks.map(|check| check.kind.word().phrase).collect();
        let noun = if names.len() == 1 { "check" } else { "checks" };
        (
            names.len() as u64,
            format!("{} {noun}", list(names, usize::MAX)),
        )
    };
    // The headline of a cluster that recovers already states this.
    let basis = if is_spread_assumed {
        ", assuming that VMs are spread evenly"
    } else {
        ""
    };
    match summary.status {
        SummaryStatus::NotSafe => {
            let (number, checks) = named(CheckState::Fail);
            format!("The {checks} {}{basis}.", verb(number, "fail"))
        }
        SummaryStatus::Unconfirmed => {
            let (number, checks) = named(CheckState::Unconfirmed);
            format!(
                "No check fails, but the {checks} {} attention{basis}.",
                verb(number, "need")
            )
        }
        SummaryStatus::NotApplicable => "There is no failover to check.".to_owned(),
        SummaryStatus::Safe | SummaryStatus::Tight => match named(CheckState::Assumed).0 {
            0 => "Every check that applies passes.".to_owned(),
            number => format!(
                "No check fails, but {number} {} assumed, not confirmed.",
                are(number)
            ),
        },
    }
}

/// A tile for each check that needs attention. The others are folded into their counts.
fn checks(page: Page<'_>, summary: &Summary) -> Html {
    let (others, urgent): (Vec<&Check>, Vec<&Check>) = summary
        .checks
        .iter()
        .partition(|check| check.state.is_acceptable() && !check.is_overcommitted());
    let states = [
        (CheckState::Pass, "passed"),
        (CheckState::Assumed, "assumed"),
        (CheckState::NotApplicable, "not applicable"),
    ];
    let counts = states.into_iter().filter_map(|(state, word)| {
        let number = others.iter().filter(|check| check.state == state).count();
        (number > 0).then(|| format!("{number} {word}"))
    });
    let counts = Vec::from_iter(counts).join(", ");
    let tiles = |label: &'static str, checks: &[&Check]| {
        html! { <ul class="tiles" aria-label={label}>{ for checks.iter().map(|check| tile(page, check, &summary.headline)) }</ul> }
    };
    html! {
        <>
            if !urgent.is_empty() { { tiles("Checks that need attention", &urgent) } }
            if !others.is_empty() {
                <details class="other-checks"><summary>{ counts }</summary>{ tiles("Other checks", &others) }</details>
            }
        </>
    }
}

fn emblem(tone: Status) -> Html {
    let icon = match tone {
        Status::Ok => Icon::ShieldCheck,
        Status::Tight | Status::Broken => Icon::ShieldAlert,
        Status::Unknown => Icon::ShieldQuestion,
    };
    html! { <span class={classes!("emblem", tone.key())}>{ icon.html() }</span> }
}

fn tile(page: Page<'_>, check: &Check, headline: &str) -> Html {
    let is_repeated = check.finding == headline && !check.detail.is_empty();
    let text = if is_repeated {
        &check.detail
    } else {
        &check.finding
    };
    let is_open = matches!(check.state, CheckState::Assumed | CheckState::Unconfirmed);
    let link = is_open.then(|| settles(page.model.plan(), check)).flatten();
    html! {
        <li class={format!("is-{}", check_style(check).0)} data-check={check.key()}>
            <div><h2>{ check.label() }</h2>{ check_state(check) }</div>
            <p class="caption">
                <span class={(text.len() > MAX_TILE_TEXT).then_some("clamped")}>{ text }</span>
                { for link.map(|(text, target)| html! { <>{ " " }{ page.link_to(target, text) }</> }) }
            </p>
        </li>
    }
}

/// The control that sets what the cluster must survive. It always includes the plan's own target.
fn target(page: Page<'_>, answers: &Answered) -> Html {
    let plan = page.model.plan();
    let current = (
        plan.policy.tolerate.unwrap_or(answers.wanted.0),
        plan.policy.failure_unit.unwrap_or(FailureUnit::Host),
    );
    let mut options = vec![(1, FailureUnit::Host)];
    if plan.host_count() > 2 {
        options.push((2, FailureUnit::Host));
    }
    if plan.hosts.iter().any(|host| host.fault_domain.is_some()) {
        options.push((1, FailureUnit::FaultDomain));
    }
    if plan.hosts.iter().any(|host| host.site.is_some()) {
        options.push((1, FailureUnit::Site));
    }
    if !options.contains(&current) {
        options.push(current);
    }
    let segment = |(number, unit): (u32, FailureUnit)| {
        let (one, many) = match unit {
            FailureUnit::Host => ("host", "hosts"),
            FailureUnit::FaultDomain => ("fault domain", "fault domains"),
            FailureUnit::Site => ("site", "sites"),
        };
        let plan = plan.clone();
        Segment {
            label: html! { counted(u64::from(number), one, many) },
            is_selected: (number, unit) == current,
            onclick: page.dispatch.reform(move |_| {
                let mut plan = Plan::clone(&plan);
                plan.policy.tolerate = Some(number);
                plan.policy.failure_unit = (unit != FailureUnit::Host).then_some(unit);
                Action::Edit(Edit::Replace(Rc::new(plan)))
            }),
        }
    };
    const LABEL: &str = "Must survive the failure of";
    html! {
        <div class="target no-print">
            <small aria-hidden="true">{ LABEL }</small>
            { segmented(LABEL, options.into_iter().map(segment)) }
        </div>
    }
}
