//! The report of one cluster: a one-page summary, and the parts that the address selects.

mod details;

use headroom::base::words::counted;
use headroom::model::CheckKind;
use headroom::report::levels::Survived;
use headroom::{Check, CheckState};
use yew::prelude::*;

use super::checks::{storage_results, vendor_rules};
use super::code::Code;
use super::fixes::{comparison, next_step};
use super::readiness::readiness;
use super::routes::ROUTES;
use super::sheets::{PrintButton, Sheets, include, letterhead, part};
use super::{Page, sizing};
use crate::kit::{Shared, sends};
use crate::page::Opened;
use crate::report::Answered;
use crate::state::{Action, Look};

/// The most findings that the summary lists. The details have them all.
const MAX_FINDINGS: usize = 4;
/// The key of the report with its details.
const WITH_DETAILS: &str = "report";
/// The parameter that selects an appendix by its key. It may repeat.
const APPENDIX: &str = "appendix";

/// The summary for a manager, followed by the selected parts.
pub fn report(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let (plan, look) = (page.model.answered_plan(), &page.model.look);
    let name = Some(plan.name.trim()).filter(|name| !name.is_empty());
    let line = format!("Failover capacity report · {}", plan.platform_facts().name);
    let appendices = appendices(page);
    let selected = appendices
        .iter()
        .filter(|one| look.params.contains(&one.param()));
    html! {
        <Sheets>
            { toolbar(page, &appendices) }
            <article class="card one-pager">
                { letterhead(name.unwrap_or("Unnamed cluster"), &line) }
                { comparison(page, answers) }
                <section><h2>{ "Risks" }</h2>{ risks(page, answers) }</section>
                <section><h2>{ "What to do" }</h2>{ next_step(page, answers) }</section>
                <section><h2>{ "Assumptions" }</h2>{ assumptions(page, answers) }</section>
            </article>
            <div class="whole-report">
                <>{ sizing::replacement(page) }</>
                if look.view == WITH_DETAILS {
                    { part("Details", details::details(page, answers)) }
                }
                <>{ for selected.map(|one| part(&format!("Appendix: {}", one.title), one.content.clone())) }</>
            </div>
        </Sheets>
    }
}

/// An optional part. Its content is calculated only once it is shown.
struct Appendix {
    key: &'static str,
    title: &'static str,
    content: Html,
}

impl Appendix {
    fn param(&self) -> (String, String) {
        (APPENDIX.to_owned(), self.key.to_owned())
    }
}

fn appendices(page: Page<'_>) -> Vec<Appendix> {
    let views = ROUTES
        .iter()
        .filter_map(|route| Some((route.key, route.appendix?, crate::views::draw(route, page))));
    views
        .chain(storage_results(page).map(|content| ("storage", "Storage", content)))
        .chain([
            ("readiness", "Readiness", readiness(page)),
            ("rules", "Vendor rules", vendor_rules(page)),
        ])
        .map(|(key, title, content)| Appendix {
            key,
            title,
            content,
        })
        .collect()
}

/// What the results rest on, and the link to the plan.
fn assumptions(page: Page<'_>, answers: &Answered) -> Html {
    let checks = answers.verdict.summary.checks.iter();
    let assumed = checks.filter(|check| check.state == CheckState::Assumed);
    let proposed = page.model.proposal().map(|one| Shared(one.plan.clone()));
    html! {
        <div class="report-assumptions">
            <ul class="report-list">
                <li>{ &answers.verdict.label }{ " " }{ &answers.basis }</li>
                { for assumed.map(|check| html! { <li>{ &check.finding }</li> }) }
                <li>
                    { "Capacity is calculated for each counted combination of failed hosts. Times are \
                       estimated from the plan's VM sizes, links and workloads." }
                </li>
            </ul>
            <Code {proposed} />
        </div>
    }
}

/// The failed and open checks, what lies beyond the target, and warnings about the input.
fn risks(page: Page<'_>, answers: &Answered) -> Html {
    let text = &answers.verdict;
    let fits_now = text
        .chips
        .first()
        .is_none_or(|chip| chip.survived == Survived::All);
    let extent = &answers.levels.caption;
    // The finding of a failed capacity check is the headline, so its extent takes its place.
    let reason = |check: &Check| match (check.kind, check.state) {
        (CheckKind::Capacity, CheckState::Fail) if fits_now => format!("{extent} {}", check.detail),
        (CheckKind::Capacity, CheckState::Fail) => {
            format!("Capacity is short even without a failure. {extent}")
        }
        _ => check.reason(),
    };
    let mut findings: Vec<String> = text.summary.concerns().map(reason).collect();
    if findings.is_empty() {
        let outage = answers
            .key_figures
            .longest_outage
            .iter()
            .filter(|_| text.summary.status.recovers());
        findings.extend(
            outage.map(|time| {
                format!("After a host failure, the slowest VM is down for about {time}.")
            }),
        );
        findings.extend(text.besides.first().cloned());
    }
    let warnings = page.model.problems().iter().filter(|one| !one.is_error);
    findings.extend(warnings.map(|warning| format!("Warning: {}", warning.cause)));
    if findings.is_empty() {
        findings.push(text.detail.clone());
    }
    let more = findings.len().saturating_sub(MAX_FINDINGS) as u64;
    html! {
        <ul class="report-list risks">
            { for findings.iter().take(MAX_FINDINGS).map(|finding| html! { <li>{ finding.to_owned() }</li> }) }
            if more > 0 {
                <li>{ "The report with details has " }{ counted(more, "more finding", "more findings") }{ "." }</li>
            }
        </ul>
    }
}

fn toolbar(page: Page<'_>, appendices: &[Appendix]) -> Html {
    let look = &page.model.look;
    let show = |look| sends(page.dispatch, Action::Look(look));
    let has_details = look.view == WITH_DETAILS;
    let view = if has_details { "short" } else { WITH_DETAILS }.to_owned();
    let appendix = |appendix: &Appendix| {
        let (mut toggled, param) = (look.clone(), appendix.param());
        let is_selected = look.params.contains(&param);
        toggled.params.retain(|other| *other != param);
        toggled.params.extend((!is_selected).then_some(param));
        include(appendix.title, is_selected, show(toggled))
    };
    html! {
        <div class="report-tools no-print">
            <div class="inline">
                <PrintButton />
                <button type="button" onclick={sends(page.open, Opened::Exports)}>{ "Export files…" }</button>
                { include("Include details", has_details, show(Look { view, ..look.clone() })) }
            </div>
            <div class="inline" role="group" aria-label="Appendices">
                <b>{ "Appendices" }</b>{ for appendices.iter().map(appendix) }
            </div>
        </div>
    }
}
