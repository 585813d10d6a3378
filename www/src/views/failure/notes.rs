//! Links to simulated failures, and the notes that the failure views share.

use headroom::Status;
use headroom::model::CheckKind;
use yew::prelude::*;

use crate::browser::page::focus_soon;
use crate::kit::{note, sends};
use crate::page::Page;
use crate::report::Answered;
use crate::state::{Action, Look};

/// The id of the line that names the simulated failure.
pub const SIMULATION: &str = "simulation";

/// A link that simulates the failure of these hosts in the full view.
pub fn failure_link(dispatch: &Callback<Action>, failed: &[u32], text: Html) -> Html {
    let numbers: Vec<String> = failed.iter().map(u32::to_string).collect();
    let href = match failed {
        [] => "#/hosts".to_owned(),
        _ => format!("#/hosts&failed={}", numbers.join(",")),
    };
    let look = Look {
        view: "hosts".to_owned(),
        failed: failed.to_vec(),
        ..Look::default()
    };
    let open = sends(dispatch, Action::Look(look));
    let onclick = Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            open.emit(());
            focus_soon(SIMULATION.to_owned());
        }
    });
    html! { <a {href} {onclick}>{ text }</a> }
}

/// Ends the simulation.
pub fn restore_button(dispatch: &Callback<Action>) -> Html {
    let onclick = sends(dispatch, Action::FailOnly(Vec::new()));
    html! { <button type="button" class="plain no-print" {onclick}>{ "Restore all hosts" }</button> }
}

/// The label of a result that the plan's status does not depend on.
pub fn beyond_target() -> Html {
    html! { <span class="pill">{ "Beyond the target" }</span> }
}

/// The simulated failure, for a card that does not draw it.
pub fn simulated_note(page: Page<'_>) -> Html {
    let simulated = page.model.simulated.as_ref();
    let Some(fallout) = simulated.and_then(|simulated| simulated.fallout.as_ref()) else {
        return Html::default();
    };
    let beyond = if fallout.is_beyond_target {
        ", which is beyond the target"
    } else {
        ""
    };
    let findings = [&fallout.fit.finding, &fallout.scheduler.finding];
    let finding = findings
        .into_iter()
        .find(|one| one.tone != Status::Ok)
        .unwrap_or(findings[1]);
    let text = html! { <><b>{ format!("Simulated: {}{beyond}.", fallout.clause) }</b>{ format!(" {}.", finding.text) }</> };
    let show = failure_link(
        page.dispatch,
        &page.model.look.failed,
        html! { "Show the hosts" },
    );
    let actions =
        html! { <span class="sim-actions">{ show }{ restore_button(page.dispatch) }</span> };
    html! { <div class="sim-note no-print" role="status">{ note(text, actions) }</div> }
}

/// Warns that a view's results leave out one of these checks, if that check is not acceptable.
pub fn caveat(page: Page<'_>, answers: &Answered, kinds: &[CheckKind], lead: &str) -> Html {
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
