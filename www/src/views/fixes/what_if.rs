//! What-if controls for hosts and link speed. They propose a change and open its preview.

use std::rc::Rc;

use headroom::advice::change::with_hosts;
use headroom::model::{HostGroup, HostState, Plan};
use headroom::units::BitRate;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::page::focus_soon;
use crate::kit::table::Applied;
use crate::kit::{Segment, segmented};
use crate::page::Page;
use crate::state::{Action, Edit, Field, ProposalAction};

/// The address of the preview with these controls.
pub const WHAT_IF_ROUTE: &str = "preview/what-if";
/// The link speeds on offer, in Gbit/s.
const SPEEDS: [u32; 4] = [1, 10, 25, 100];
const LINK_SPEED: Field = Field::Setting("network.linkGigabitsPerSecond");
const MAX_HOSTS: u32 = 100;

/// The values of the controls.
#[derive(Clone, Copy)]
struct Trial {
    hosts: u32,
    /// `None`: today's link speed.
    gigabits: Option<u32>,
}

impl Trial {
    /// What a proposed plan adds to today's.
    fn between(today: &Plan, proposed: &Plan) -> Trial {
        let added = proposed.host_count().saturating_sub(today.host_count());
        Trial {
            hosts: added.min(MAX_HOSTS.into()) as u32,
            gigabits: speed_of(proposed),
        }
    }

    fn applied_to(self, today: &Plan) -> Plan {
        let mut plan = today.clone();
        if let Some(like) = last_host(today) {
            plan = with_hosts(&plan, like, self.hosts);
        }
        if let Some(gigabits) = self
            .gigabits
            .filter(|speed| Some(*speed) != speed_of(today))
        {
            // Every speed on offer is a valid value.
            let _ = Edit::Text(LINK_SPEED, gigabits.to_string()).apply(&mut plan);
        }
        plan
    }
}

fn speed_of(plan: &Plan) -> Option<u32> {
    let speed = plan.network.link_speed?;
    SPEEDS.into_iter().find(|gigabits| {
        speed == BitRate::from_bits_per_second(u64::from(*gigabits) * 1_000_000_000)
    })
}

fn last_host(plan: &Plan) -> Option<&HostGroup> {
    let mut hosts = plan.hosts.iter();
    hosts.rfind(|host| host.state == HostState::InService)
}

/// The controls.
pub fn what_if(page: Page<'_>) -> Html {
    let today = page.model.answered_plan();
    let proposed = page.model.proposal().map_or(today, |one| &one.plan);
    let trial = Trial::between(today, proposed);
    let propose = {
        let (before, dispatch) = (today.clone(), page.dispatch.clone());
        let look = page.model.look.with_view(WHAT_IF_ROUTE);
        Callback::from(move |trial: Trial| {
            let (before, after) = (before.clone(), Rc::new(trial.applied_to(&before)));
            let change = Applied { before, after };
            dispatch.emit(Action::Proposal(ProposalAction::Try(change)));
            dispatch.emit(Action::Look(look.clone()));
        })
    };
    let speed = |gigabits: u32| Segment {
        label: html! { gigabits },
        is_selected: trial.gigabits == Some(gigabits),
        onclick: propose.reform(move |_| Trial {
            gigabits: Some(gigabits),
            ..trial
        }),
    };
    html! {
        <div class="what-if">
            if let Some(like) = last_host(today) {
                <Stepper id="what-if-hosts" label={format!("More hosts like {}", today.short_host_name(&like.name))}
                    value={trial.hosts} most={MAX_HOSTS} onchange={propose.reform(move |hosts| Trial { hosts, ..trial })} />
            }
            <div>
                <span aria-hidden="true">{ "Link speed (Gbit/s)" }</span>
                { segmented("Link speed (Gbit/s)", SPEEDS.map(speed)) }
            </div>
            <p class="sim-actions">{ page.link("add", html! { "Add VMs" }) }{ page.link("size", html! { "Size new hosts" }) }</p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct StepperProps {
    id: &'static str,
    label: AttrValue,
    value: u32,
    most: u32,
    onchange: Callback<u32>,
}

/// A whole number that can be typed or stepped.
#[component]
fn Stepper(props: &StepperProps) -> Html {
    // The text that is being typed, and whether it was refused. Without it, any rendering would reset the field.
    let draft = use_state(|| None::<(String, bool)>);
    let is_invalid = draft.as_ref().is_some_and(|(_, is_refused)| *is_refused);
    let (id, most) = (props.id, props.most);
    let button = |sign: &'static str, name: &str, value: Option<u32>| {
        let own = format!("{id}-{name}");
        let onclick = value.map(|value| {
            let (draft, own) = (draft.setter(), own.clone());
            props.onchange.reform(move |_: MouseEvent| {
                draft.set(None);
                // The first step opens the preview, which has its own copy of this button.
                focus_soon(own.clone());
                value
            })
        });
        html! {
            <button type="button" id={own} aria-label={format!("{name}: {}", props.label)} disabled={value.is_none()} {onclick}>{ sign }</button>
        }
    };
    let onchange = {
        let (draft, onchange) = (draft.setter(), props.onchange.clone());
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let number = text.trim().parse().ok().filter(|number| *number <= most);
            draft.set(number.is_none().then_some((text, true)));
            number.into_iter().for_each(|number| onchange.emit(number));
        })
    };
    let oninput = {
        let draft = draft.setter();
        Callback::from(move |event: InputEvent| {
            draft.set(Some((
                event.target_unchecked_into::<HtmlInputElement>().value(),
                false,
            )));
        })
    };
    let text = draft
        .as_ref()
        .map_or_else(|| props.value.to_string(), |(text, _)| text.clone());
    html! {
        <div>
            <label for={id}>{ &props.label }</label>
            { button("−", "Fewer", props.value.checked_sub(1)) }
            <input {id} inputmode="numeric" value={text} aria-invalid={is_invalid.to_string()} {oninput} {onchange} />
            { button("+", "More", (props.value < most).then(|| props.value + 1)) }
            if is_invalid {
                <p class="error" role="alert">{ format!("Enter a whole number from 0 to {}.", headroom::units::count(most.into())) }</p>
            }
        </div>
    }
}
