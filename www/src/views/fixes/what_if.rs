//! What-if controls for hosts and link speed. They propose a change and open its preview.

use std::rc::Rc;

use headroom_analysis::advice::change::with_hosts;
use headroom_model::model::{HostGroup, HostState, Plan};
use headroom_model::units::BitRate;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::dom::focus_soon;
use crate::kit::{Segment, patches, segmented};
use crate::page::Page;
use crate::state::{Action, Edit, Field, Patch, ProposedChange};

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
        let (dispatch, open_preview) = (page.dispatch.clone(), page.go_to(WHAT_IF_ROUTE));
        Callback::from(move |patch: Patch<WhatIf>| {
            dispatch.emit(Action::EditChange(Patch::new(move |change: &mut ProposedChange| {
                let mut values = WhatIf::from_plans(&change.before, &change.after);
                patch.apply(&mut values);
                change.after = Rc::new(values.applied_to(&change.before));
            })));
            open_preview.emit(());
        })
    };
    let speed = |gigabits: u32| Segment {
        label: html! { gigabits },
        is_selected: values.gigabits == Some(gigabits),
        onclick: patches(&propose, move |values, _| values.gigabits = Some(gigabits)),
    };
    html! {
        <div class="what-if">
            if let Some(template) = last_host_in_service(current) {
                <Stepper id="what-if-hosts" label={format!("More hosts like {}", current.short_host_name(&template.name))}
                    value={values.hosts} max={MAX_ADDED_HOSTS} onchange={patches(&propose, |values, hosts: Patch<u32>| hosts.apply(&mut values.hosts))} />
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
    onchange: Callback<Patch<u32>>,
}

/// An integer input with decrement and increment buttons.
#[component]
fn Stepper(props: &StepperProps) -> Html {
    // The text being typed, and whether it was rejected. Without this state, each render would
    // reset the field.
    let draft = use_state(|| None::<(String, bool)>);
    let is_invalid = draft.as_ref().is_some_and(|(_, is_rejected)| *is_rejected);
    let (id, max) = (props.id, props.max);
    let button = |sign: &'static str, name: &str, step: i32| {
        let stepped = move |value: u32| value.saturating_add_signed(step).min(max);
        let button_id = format!("{id}-{name}");
        let onclick = {
            let (draft, button_id) = (draft.setter(), button_id.clone());
            props.onchange.reform(move |_: MouseEvent| {
                draft.set(None);
                // The first step opens the preview, which has its own copy of this button.
                focus_soon(button_id.clone());
                Patch::new(move |value: &mut u32| *value = stepped(*value))
            })
        };
        html! {
            <button type="button" id={button_id} aria-label={format!("{name}: {}", props.label)} disabled={stepped(props.value) == props.value} {onclick}>{ sign }</button>
        }
    };
    let onchange = {
        let (draft, onchange) = (draft.setter(), props.onchange.clone());
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let number = text.trim().parse().ok().filter(|number| *number <= max);
            draft.set(number.is_none().then_some((text, true)));
            if let Some(number) = number {
                onchange.emit(Patch::new(move |value| *value = number));
            }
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
            { button("−", "Fewer", -1) }
            <input {id} inputmode="numeric" value={text} aria-invalid={is_invalid.to_string()} {oninput} {onchange} />
            { button("+", "More", 1) }
            if is_invalid {
                <p class="error" role="alert">{ format!("Enter a whole number from 0 to {}.", headroom_model::units::count(max.into())) }</p>
            }
        </div>
    }
}
