//! The controls with which an administrator answers a readiness check, and how answers are stored.

use std::rc::Rc;

use headroom::model::{Plan, Readiness};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::ask::checks::{ChecklistItem, Outcome};
use crate::state::{Action, Edit};

/// The key and the label of each answer.
const ANSWERS: [(&str, &str); 4] = [
    ("", "Unanswered"),
    ("met", "In place"),
    ("missing", "Missing"),
    ("accepted", "Accept the risk"),
];

/// The controls for a check. A result that follows from the plan can only be accepted.
pub fn controls(item: &ChecklistItem, plan: &Rc<Plan>, dispatch: &Callback<Action>) -> Html {
    let code = &item.code;
    let (answer, reason) = answer_in(&plan.readiness, code);
    if answer.is_empty() && item.outcome == Outcome::Passed {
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
    let kept_reason = reason.to_owned();
    let choose = store.reform(move |event: Event| {
        let answer = event.target_unchecked_into::<HtmlSelectElement>().value();
        (answer, kept_reason.clone())
    });
    let explain = store.reform(move |event: Event| {
        let reason = event.target_unchecked_into::<HtmlInputElement>().value();
        (answer.to_owned(), reason)
    });
    let is_open = !answer.is_empty() || item.outcome == Outcome::Unanswered;
    let options = (ANSWERS.iter()).filter(|(key, _)| is_open || matches!(*key, "" | "accepted"));
    let option = |(key, label): &(&'static str, &'static str)| {
        let label = if key.is_empty() && !is_open {
            "Not accepted"
        } else {
            label
        };
        html! { <option value={*key} selected={*key == answer}>{ label }</option> }
    };
    html! {
        <>
            <Choice label={format!("{code}: {}", item.requirement)} value={answer} onchange={choose}>
                { for options.map(option) }
            </Choice>
            if answer == "accepted" {
                <input type="text" value={reason.to_owned()} onchange={explain} placeholder="Reason"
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

/// A menu that follows its value, for example after an undo.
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
fn answer_in<'a>(readiness: &'a Readiness, code: &str) -> (&'static str, &'a str) {
    let accepted = readiness.accepted.iter().find_map(|one| {
        let (accepted, reason) = one.split_once(':')?;
        (accepted == code).then(|| reason.trim())
    });
    let has = |codes: &[String]| codes.iter().any(|one| one == code);
    match accepted {
        Some(reason) => ("accepted", reason),
        None if has(&readiness.met) => ("met", ""),
        None if has(&readiness.missing) => ("missing", ""),
        None => ("", ""),
    }
}

/// Replaces the answer to a check.
pub fn set_answer(readiness: &mut Readiness, code: &str, answer: &str, reason: &str) {
    readiness.met.retain(|one| one != code);
    readiness.missing.retain(|one| one != code);
    readiness
        .accepted
        .retain(|one| one.split(':').next() != Some(code));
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

    use super::{answer_in, set_answer};

    #[test]
    fn an_answer_replaces_the_previous_one() {
        let mut readiness = Readiness::default();
        for (answer, reason) in [
            ("met", ""),
            ("accepted", "two racks: enough"),
            ("missing", ""),
            ("", ""),
        ] {
            set_answer(&mut readiness, "H2", answer, reason);
            assert_eq!(answer_in(&readiness, "H2"), (answer, reason));
        }
        assert_eq!(readiness, Readiness::default());
    }
}
