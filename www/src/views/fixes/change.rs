//! The parts of a proposed change, and the buttons that show its scripts.

use std::rc::Rc;

use headroom_model::model::Plan;
use headroom_text::report::advice::{FixStep, FixText};
use headroom_text::report::change::{ChangeLine, ChangeSummary};
use yew::prelude::*;

use super::script::{ScriptButton, ScriptSource};
use crate::requests::fixes::ScriptKind;
use crate::shared::Shared;

/// Renders the parts of a change as a list.
pub fn lines(lines: &[ChangeLine]) -> Html {
    let line = |line: &ChangeLine| {
        html! { <li><span>{ &line.subject }</span>{ " " }<span class="soft">{ &line.detail }</span></li> }
    };
    html! {
        if !lines.is_empty() {
            <ul class="change-lines">{ for lines.iter().map(line) }</ul>
        }
    }
}

/// Renders what follows the title of a fix: its numbered steps, each with its side effect, and its
/// conditions.
pub fn fix_steps(text: &FixText) -> Html {
    let aside = |text: &String| html! { <span class="soft">{ text.clone() }</span> };
    let step = |step: &FixStep| {
        html! {
            <li>
                { for step.precaution.iter().map(aside) }{ " " }
                { &step.instruction }{ " " }
                { for step.effect.iter().map(aside) }
            </li>
        }
    };
    html! {
        <>
            if !text.numbered().is_empty() {
                <ol class="fix-steps">{ for text.numbered().iter().map(step) }</ol>
            }
            { for text.remarks().into_iter().map(|text| html! { <p class="fix-remark">{ text }</p> }) }
        </>
    }
}

/// Renders a button for each script that implements the change. `plans` are the current and the
/// proposed plan.
pub fn script_buttons(change: &ChangeSummary, plans: [&Rc<Plan>; 2]) -> Html {
    let scripts: &[(ScriptKind, &str)] = match (change.has_moves, change.has_preferences) {
        (true, true) => &[
            (ScriptKind::Moves, "Show move commands"),
            (ScriptKind::Preferences, "Show restart preferences"),
        ],
        (true, false) => &[(ScriptKind::Moves, "Show commands")],
        (false, true) => &[(ScriptKind::Preferences, "Show commands")],
        (false, false) => &[],
    };
    let button = |&(kind, label): &(ScriptKind, &'static str)| {
        let source = ScriptSource::Change(kind, plans.map(|plan| Shared(plan.clone())));
        html! { <ScriptButton {label} {source} /> }
    };
    scripts.iter().map(button).collect()
}
