//! What-if controls for hosts and link speed. They propose a change and open its preview.

use std::rc::Rc;

use headroom::advice::change::with_hosts;
use headroom::model::{HostGroup, HostState, Plan};
use headroom::units::BitRate;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::dom::focus_soon;
use crate::kit::{Segment, segmented};
use crate::page::Page;
use crate::state::{Action, Edit, Field, ProposalAction, ProposedChange};

/// The route of the preview that includes these controls.
pub const WHAT_IF_ROUTE: &str = "preview/what-if";
/// The preset link speeds, in Gbit/s.
const SPEEDS: [u32; 4] = [1, 10, 25, 100];
const LINK_SPEED: Field = Field::Setting("network.linkGigabitsPerSecond");
const MAX_ADDED_HOSTS: u32 = 100;

/// The values of the controls.
#[derive(Clone, Copy)]
struct WhatIf {
    /// The number of hosts to add.
    hosts: u32,
    /// The link speed in Gbit/s. `None` keeps the current speed.
    gigabits: Option<u32>,
}

impl WhatIf {
    /// Derives the values of the controls from a proposed plan.
    fn from_plans(current: &Plan, proposed: &Plan) -> WhatIf {
        let added = proposed.host_count().saturating_sub(current.host_count());
        WhatIf { hosts: added.min(MAX_ADDED_HOSTS.into()) as u32, gigabits: preset_speed(proposed) }
    }

    fn applied_to(self, current: &Plan) -> Plan {
        let mut plan = current.clone();
        if let Some(template) = last_host_in_service(current) {
            plan = with_hosts(&plan, template, self.hosts);
        }
        if let Some(gigabits) = self.gigabits.filter(|speed| Some(*speed) != preset_speed(current))
        {
            // Every preset is a valid value, so the edit cannot fail.
            let _ = Edit::Text(LINK_SPEED, gigabits.to_string()).apply(&mut plan);
        }
        plan
    }
}

/// The plan's link speed in Gbit/s, if it is one of [`SPEEDS`].
fn preset_speed(plan: &Plan) -> Option<u32> {
    let speed = plan.network.link_speed?;
    SPEEDS.into_iter().find(|gigabits| {
        speed == BitRate::from_bits_per_second(u64::from(*gigabits) * 1_000_000_000)
    })
}

fn last_host_in_service(plan: &Plan) -> Option<&HostGroup> {
    let mut hosts = plan.hosts.iter();
    hosts.rfind(|host| host.state == HostState::InService)
}

/// Renders the controls. Each edit proposes a change and opens its preview.
pub fn what_if(page: Page<'_>) -> Html {
    let current = page.model.assessed_plan();
    let proposed = page.model.proposal().map_or(current, |proposal| &proposal.plan);
    let values = WhatIf::from_plans(current, proposed);
    let propose = {
        let (before, dispatch) = (current.clone(), page.dispatch.clone());
        let view_state = page.model.view_state.with_view(WHAT_IF_ROUTE);
        Callback::from(move |values: WhatIf| {
            let (before, after) = (before.clone(), Rc::new(values.applied_to(&before)));
            let change = ProposedChange { before, after };
            dispatch.emit(Action::Proposal(ProposalAction::Propose(change)));
            dispatch.emit(Action::Navigate(view_state.clone()));
        })
    };
    let speed = |gigabits: u32| Segment {
        label: html! { gigabits },
        is_selected: values.gigabits == Some(gigabits),
        onclick: propose.reform(move |_| WhatIf { gigabits: Some(gigabits), ..values }),
    };
    html! {
        <div class="what-if">
            if let Some(template) = last_host_in_service(current) {
                <Stepper id="what-if-hosts" label={format!("More hosts like {}", current.short_host_name(&template.name))}
                    value={values.hosts} max={MAX_ADDED_HOSTS} onchange={propose.reform(move |hosts| WhatIf { hosts, ..values })} />
            }
            if !page.model.route().is_first_screen() {
                <div>
                    <span aria-hidden="true">{ "Link speed (Gbit/s)" }</span>
                    { segmented("Link speed (Gbit/s)", SPEEDS.map(speed)) }
                </div>
            }
            <p class="sim-actions">{ page.link("add", html! { "Add VMs" }) }{ page.link("size", html! { "Size new hosts" }) }</p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct StepperProps {
    id: &'static str,
    label: AttrValue,
    value: u32,
    max: u32,
    onchange: Callback<u32>,
}

/// An integer input with decrement and increment buttons.
#[component]
fn Stepper(props: &StepperProps) -> Html {
    // The text being typed, and whether it was rejected. Without this state, each render would
    // reset the field.
    let draft = use_state(|| None::<(String, bool)>);
    let is_invalid = draft.as_ref().is_some_and(|(_, is_rejected)| *is_rejected);
    let (id, max) = (props.id, props.max);
    let button = |sign: &'static str, name: &str, value: Option<u32>| {
        let button_id = format!("{id}-{name}");
        let onclick = value.map(|value| {
            let (draft, button_id) = (draft.setter(), button_id.clone());
            props.onchange.reform(move |_: MouseEvent| {
                draft.set(None);
                // The first step opens the preview, which has its own copy of this button.
                focus_soon(button_id.clone());
                value
            })
        });
        html! {
            <button type="button" id={button_id} aria-label={format!("{name}: {}", props.label)} disabled={value.is_none()} {onclick}>{ sign }</button>
        }
    };
    let onchange = {
        let (draft, onchange) = (draft.setter(), props.onchange.clone());
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let number = text.trim().parse().ok().filter(|number| *number <= max);
            draft.set(number.is_none().then_some((text, true)));
            number.into_iter().for_each(|number| onchange.emit(number));
        })
    };
    let oninput = {
        let draft = draft.setter();
        Callback::from(move |event: InputEvent| {
            draft.set(Some((event.target_unchecked_into::<HtmlInputElement>().value(), false)));
        })
    };
    let text = draft.as_ref().map_or_else(|| props.value.to_string(), |(text, _)| text.clone());
    html! {
        <div>
            <label for={id}>{ &props.label }</label>
            { button("−", "Fewer", props.value.checked_sub(1)) }
            <input {id} inputmode="numeric" value={text} aria-invalid={is_invalid.to_string()} {oninput} {onchange} />
            { button("+", "More", (props.value < max).then(|| props.value + 1)) }
            if is_invalid {
                <p class="error" role="alert">{ format!("Enter a whole number from 0 to {}.", headroom::units::count(max.into())) }</p>
            }
        </div>
    }
}
