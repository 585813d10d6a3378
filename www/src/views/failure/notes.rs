//! Links to simulated failures, and the notes that the failure views share.

use headroom::Status;
use headroom::model::CheckKind;
use yew::prelude::*;

use crate::browser::dom::focus_soon;
use crate::kit::{note, sends};
use crate::page::Page;
use crate::report::ReportAnswers;
use crate::state::{Action, ViewState};

/// The id of the line that names the simulated failure.
pub const SIMULATION_ID: &str = "simulation";

/// A link that simulates the failure of these hosts in the full view.
pub fn failure_link(dispatch: &Callback<Action>, failed: &[u32], text: Html) -> Html {
    let numbers: Vec<String> = failed.iter().map(u32::to_string).collect();
    let href = match failed {
        [] => "#/hosts".to_owned(),
        _ => format!("#/hosts&failed={}", numbers.join(",")),
    };
    let view_state = ViewState {
        view: "hosts".to_owned(),
        failed: failed.to_vec(),
        ..ViewState::default()
    };
    let open = sends(dispatch, Action::Navigate(view_state));
    let onclick = Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            open.emit(());
            focus_soon(SIMULATION_ID.to_owned());
        }
    });
    html! { <a {href} {onclick}>{ text }</a> }
}

/// The button that ends the simulation.
pub fn restore_button(dispatch: &Callback<Action>) -> Html {
    let onclick = sends(dispatch, Action::SetFailedHosts(Vec::new()));
    html! { <button type="button" class="plain no-print" {onclick}>{ "Restore all hosts" }</button> }
}

/// Marks a failure that exceeds the target, and therefore does not affect the plan's status.
pub fn beyond_target_pill() -> Html {
    html! { <span class="pill">{ "Beyond the target" }</span> }
}

/// A note with the result of the simulated failure, for a card that does not draw it.
pub fn simulated_note(page: Page<'_>) -> Html {
    let simulated = page.model.simulated.as_ref();
    let Some(impact) = simulated.and_then(|simulated| simulated.impact.as_ref()) else {
        return Html::default();
    };
    let suffix = if impact.is_beyond_target {
        ", which is beyond the target"
    } else {
        ""
    };
    let findings = [&impact.best_case.finding, &impact.scheduler.finding];
    let finding = findings
        .into_iter()
        .find(|finding| finding.tone != Status::Ok)
        .unwrap_or(findings[1]);
    let text = html! { <><b>{ format!("Simulated: {}{suffix}.", impact.clause) }</b>{ format!(" {}.", finding.text) }</> };
    let show = failure_link(
        page.dispatch,
        &page.model.view_state.failed,
        html! { "Show the hosts" },
    );
    let actions =
        html! { <span class="sim-actions">{ show }{ restore_button(page.dispatch) }</span> };
    html! { <div class="sim-note no-print" role="status">{ note(text, actions) }</div> }
}

/// Warns that a view's results leave out one of these checks, if that check is not acceptable.
pub fn caveat(page: Page<'_>, answers: &ReportAnswers, kinds: &[CheckKind], lead: &str) -> Html {
    let mut checks = answers.verdict.summary.checks.iter();
    let Some(check) =
        checks.find(|check| kinds.contains(&check.kind) && !check.state.is_acceptable())
    else {
        return Html::default();
    };
    let finding = check.finding.clone();
    let text = html! { <><b>{ lead.to_owned() }</b>{ " " }{ finding }</> };
    html! { <div class="sim-caveat">{ note(text, page.link("checks", html! { "See the checks" })) }</div> }
}
