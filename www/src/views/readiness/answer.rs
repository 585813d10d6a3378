//! The controls with which an administrator answers a readiness check, and how answers are stored.

use std::rc::Rc;

use headroom_model::model::{Plan, Readiness};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::kit::form::use_selected_option;
use crate::kit::patches;
use crate::requests::checks::{CheckOutcome, ChecklistItem};
use crate::state::{Action, Edit, Patch};

/// The key and the label of each answer.
const ANSWERS: [(&str, &str); 4] = [
    ("", "Unanswered"),
    ("met", "In place"),
    ("missing", "Missing"),
    ("accepted", "Accept the risk"),
];

/// Renders the controls for a check. If the plan determines the result, the user can only accept
/// the risk.
pub fn controls(item: &ChecklistItem, plan: &Rc<Plan>, dispatch: &Callback<Action>) -> Html {
    let code = &item.code;
    let (answer, reason) = stored_answer(&plan.readiness, code);
    if answer.is_empty() && item.outcome == CheckOutcome::Passed {
        return Html::default();
    }
    let edit = dispatch.reform(|patch: Patch<Plan>| Action::Edit(Edit::Patch(patch)));
    let on_answer = {
        let code = code.clone();
        patches(&edit, move |plan, answer: String| {
            set_answer(&mut plan.readiness, &code, &answer, "")
        })
    };
    let on_reason = {
        let code = code.clone();
        patches(&edit, move |plan, reason: String| {
            let (answer, _) = stored_answer(&plan.readiness, &code);
            set_answer(&mut plan.readiness, &code, answer, &reason);
        })
    };
    let is_answerable = !answer.is_empty() || item.outcome == CheckOutcome::Unanswered;
    let options =
        (ANSWERS.iter()).filter(|(key, _)| is_answerable || matches!(*key, "" | "accepted"));
    let option = |(key, label): &(&'static str, &'static str)| {
        let label = if key.is_empty() && !is_answerable { "Not accepted" } else { label };
        html! { <option value={*key} selected={*key == answer}>{ label }</option> }
    };
    html! {
        <>
            <Choice label={format!("{code}: {}", item.requirement)} value={answer} onchange={on_answer}>
                { for options.map(option) }
            </Choice>
            if answer == "accepted" {
                <Reason label={format!("Why {code} is accepted")} value={reason.to_owned()} onchange={on_reason} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ChoiceProps {
    label: AttrValue,
    value: &'static str,
    onchange: Callback<String>,
    children: Html,
}

/// A `<select>` that stays in sync with `value`, for example after an undo.
#[component]
fn Choice(props: &ChoiceProps) -> Html {
    let node = use_node_ref();
    use_selected_option(&node, props.value);
    let onchange = props
        .onchange
        .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    html! {
        <select ref={node} aria-label={props.label.clone()} {onchange}>{ props.children.clone() }</select>
    }
}

#[derive(Properties, PartialEq)]
struct ReasonProps {
    label: AttrValue,
    value: String,
    onchange: Callback<String>,
}

/// The input for a reason. It keeps the text being typed, which a render would otherwise reset.
#[component]
fn Reason(props: &ReasonProps) -> Html {
    let draft = use_state(|| None::<String>);
    let value = draft.as_ref().unwrap_or(&props.value).clone();
    let text_of = |event: Event| event.target_unchecked_into::<HtmlInputElement>().value();
    let oninput = {
        let draft = draft.setter();
        move |event: InputEvent| draft.set(Some(text_of(event.into())))
    };
    html! {
        <input type="text" {value} placeholder="Reason" aria-label={props.label.clone()}
            {oninput} onchange={props.onchange.reform(text_of)} onblur={move |_| draft.set(None)} />
    }
}

/// The key of a check's answer, and the reason if its risk is accepted.
fn stored_answer<'a>(readiness: &'a Readiness, code: &str) -> (&'static str, &'a str) {
    let accepted = readiness.accepted.iter().find_map(|entry| {
        let (entry_code, reason) = entry.split_once(':')?;
        (entry_code == code).then(|| reason.trim())
    });
    let contains_code = |codes: &[String]| codes.iter().any(|entry| entry == code);
    match accepted {
        Some(reason) => ("accepted", reason),
        None if contains_code(&readiness.met) => ("met", ""),
        None if contains_code(&readiness.missing) => ("missing", ""),
        None => ("", ""),
    }
}

/// Replaces the answer to a check. An accepted risk is stored as `CODE: reason`, and also counts as
/// missing.
pub fn set_answer(readiness: &mut Readiness, code: &str, answer: &str, reason: &str) {
    readiness.met.retain(|entry| entry != code);
    readiness.missing.retain(|entry| entry != code);
    readiness.accepted.retain(|entry| entry.split(':').next() != Some(code));
    match answer {
        "met" => readiness.met.push(code.to_owned()),
        "missing" => readiness.missing.push(code.to_owned()),
        "accepted" => {
            readiness.missing.push(code.to_owned());
            readiness.accepted.push(format!("{code}: {reason}"));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::model::Readiness;

    use super::{set_answer, stored_answer};

    #[test]
    fn an_answer_replaces_the_previous_one() {
        let mut readiness = Readiness::default();
        for (answer, reason) in
            [("met", ""), ("accepted", "two racks: enough"), ("missing", ""), ("", "")]
        {
            set_answer(&mut readiness, "H2", answer, reason);
            assert_eq!(stored_answer(&readiness, "H2"), (answer, reason));
        }
        assert_eq!(readiness, Readiness::default());
    }
}
