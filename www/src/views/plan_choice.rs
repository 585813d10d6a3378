//! Lets a view show the current plan or the overview's second plan, and names the one shown.

use yew::prelude::*;

use crate::kit::{Segment, placeholder, segmented};
use crate::report::second_plan::SecondPlan;
use crate::shared::{Shared, ShownPlan};
use crate::state::Model;

/// The plan to offer. While a large plan is recalculated, that of its earlier overview stays.
pub fn offered(model: &Model) -> Option<Shared<SecondPlan>> {
    model.overview_answers()?.0.second_plan().cloned()
}

/// The user's choice.
pub struct Choice {
    /// The second plan, if it is chosen.
    pub second: Option<Shared<SecondPlan>>,
    /// The plan to calculate with.
    pub plan: Option<ShownPlan>,
    /// The buttons, or on paper the name of the plan. Empty if there is only one plan.
    pub control: Html,
}

/// Starts with the plan that the overview leads with, unless `prefers_second` is set.
#[hook]
pub fn use_choice(offered: Option<Shared<SecondPlan>>, prefers_second: bool) -> Choice {
    let (current, selection) = (use_context::<ShownPlan>(), use_state(|| None));
    // Each report has its own copy of the plan, and a new pointer would repeat every request.
    let offered = use_memo(offered, Clone::clone);
    let Some(offered) = offered.as_ref() else {
        return Choice { second: None, plan: current, control: Html::default() };
    };
    let is_second = selection.unwrap_or(offered.leads || prefers_second);
    let segment = |value: bool| {
        let setter = selection.setter();
        Segment {
            label: offered.labels[usize::from(value)].clone().into(),
            is_selected: value == is_second,
            onclick: Callback::from(move |_| setter.set(Some(value))),
        }
    };
    Choice {
        second: is_second.then(|| offered.clone()),
        plan: if is_second { Some(ShownPlan(offered.plan.0.clone())) } else { current },
        control: html! {
            <>
                <div class="no-print">{ segmented("Plan to show", [false, true].map(segment)) }</div>
                <b class="print-only">{ "Shown: " }{ &offered.labels[usize::from(is_second)] }</b>
            </>
        },
    }
}

/// A context with the second plan, while that is shown.
#[derive(Clone, Default, PartialEq)]
pub struct ChosenPlan(pub Option<Shared<SecondPlan>>);

#[derive(Properties, PartialEq)]
pub struct PlanChoiceProps {
    pub offered: Option<Shared<SecondPlan>>,
    #[prop_or_default]
    pub prefers_second: bool,
    pub children: Html,
}

/// The choice with what leads to the second plan. The children's requests use the chosen plan.
#[component]
pub fn PlanChoice(props: &PlanChoiceProps) -> Html {
    let Choice { second, plan, control } = use_choice(props.offered.clone(), props.prefers_second);
    html! {
        <>
            if let Some(recovery) = props.offered.as_ref().map(|offered| &offered.recovery) {
                <div class="plan-choice">
                    { control }
                    <p>
                        if let Some(fix) = &recovery.fix { <b>{ &recovery.label }{ ": " }</b>{ fix }{ ". " } }
                        { for recovery.condition_sentence() }
                    </p>
                </div>
            }
            if let Some(context) = plan {
                <ContextProvider<ShownPlan> {context}>
                    <ContextProvider<ChosenPlan> context={ChosenPlan(second)}>{ props.children.clone() }{ placeholder() }</ContextProvider<ChosenPlan>>
                </ContextProvider<ShownPlan>>
            } else {
                { placeholder() }
            }
        </>
    }
}
