//! The controls with which an administrator answers a readiness check, and how answers are stored.

use std::rc::Rc;

use headroom::model::{Plan, Readiness};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::requests::checks::{CheckOutcome, ChecklistItem};
use crate::state::{Action, Edit};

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
    let store = {
        let (plan, code) = (plan.clone(), code.clone());
        dispatch.reform(move |(answer, reason): (String, String)| {
            let mut changed = Plan::clone(&plan);
            set_answer(&mut changed.readiness, &code, &answer, &reason);
            Action::Edit(Edit::Replace(Rc::new(changed)))
        })
    };
    let current_reason = reason.to_owned();
    let on_answer = store.reform(move |event: Event| {
        let answer = event.target_unchecked_into::<HtmlSelectElement>().value();
        (answer, current_reason.clone())
    });
    let on_reason = store.reform(move |event: Event| {
        let reason = event.target_unchecked_into::<HtmlInputElement>().value();
        (answer.to_owned(), reason)
    });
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
                <input type="text" value={reason.to_owned()} onchange={on_reason} placeholder="Reason"
                    aria-label={format!("Why {code} is accepted")} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ChoiceProps {
    label: AttrValue,
    value: &'static str,
    onchange: Callback<Event>,
    children: Html,
}

/// A `<select>` that stays in sync with `value`, for example after an undo.
#[component]
fn Choice(props: &ChoiceProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.value), |(node, value)| {
        if let Some(select) = node.cast::<HtmlSelectElement>() {
            select.set_value(value);
        }
    });
    html! {
        <select ref={node} aria-label={props.label.clone()} onchange={props.onchange.clone()}>{ props.children.clone() }</select>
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
    use headroom::model::Readiness;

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
