//! Moves a VM between hosts by dragging, or with M, the arrow keys and Enter. P pins it.
//!
//! During the move, a worker previews the resulting verdict.

use std::cell::Cell;
use std::rc::Rc;

use headroom::model::Plan;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, MouseEvent};
use yew::prelude::*;

use crate::ask::carry::{Carried, Carry, Which};
use crate::browser::page::follow_arrows;
use crate::browser::worker;
use crate::kit::chart::part_of;
use crate::state::open::Refusal;
use crate::state::{Action, Edit, Notice, Offer};

/// The distance in pixels at which a click becomes a drag.
const DRAG_THRESHOLD: i32 = 6;

/// The plan and the hosts that VMs are moved between.
#[derive(Clone)]
pub struct Places {
    /// `None`: no VM can be moved now.
    pub plan: Option<Rc<Plan>>,
    /// Whether the planned placement is shown.
    pub is_planned: bool,
    /// Whether each host can take VMs.
    pub is_open: Vec<bool>,
}

/// The state of a move.
#[derive(Clone)]
pub struct Carrying {
    places: Rc<Places>,
    dispatch: Callback<Action>,
    question: UseStateHandle<Option<Carry>>,
    found: UseStateHandle<Found>,
    pressed: Rc<Cell<Option<Pressed>>>,
    /// Whether the last key was G, which starts the shortcut of a view.
    has_g: Rc<Cell<bool>>,
    /// Whether the mouse was dragged since it was pressed, which suppresses the click.
    pub has_dragged: Rc<Cell<bool>>,
}

/// The worker's preview. `None`: it has not replied yet.
type Found = Option<Option<Rc<Carried>>>;

/// Where the mouse was pressed.
#[derive(Clone, Copy)]
struct Pressed {
    /// The VM there, still on its host.
    carry: Carry,
    /// The place in the window.
    at: (i32, i32),
}

/// Tracks a move, and requests its preview.
#[hook]
pub fn use_carrying(places: Places, dispatch: &Callback<Action>) -> Carrying {
    let question = use_state(|| None::<Carry>);
    let found = use_state(|| Found::None);
    let pressed = use_memo((), |()| Cell::new(None));
    let has_dragged = use_memo((), |()| Cell::new(false));
    let has_g = use_memo((), |()| Cell::new(false));
    {
        let (plan, found) = (places.plan.clone(), found.setter());
        use_effect_with(*question, move |question| match (question, plan) {
            (Some(question), Some(plan)) => {
                worker::ask(*question, Some(&plan), move |carried| {
                    found.set(Some(carried.flatten().map(Rc::new)));
                });
            }
            _ => found.set(None),
        });
    }
    Carrying {
        places: Rc::new(places),
        dispatch: dispatch.clone(),
        question,
        found,
        pressed,
        has_g,
        has_dragged,
    }
}

impl Carrying {
    /// The instructions and the preview, while a VM is being moved.
    pub fn prompt(&self, name_of: impl Fn(u32) -> String) -> Option<String> {
        let question = (*self.question)?;
        let found = match &*self.found {
            None => return Some(format!("Loading the VMs of {}…", name_of(question.from))),
            Some(None) => return Some("There is no VM to move here.".to_owned()),
            Some(Some(found)) => found,
        };
        let (name, number, of) = (&found.name, found.number + 1, found.of);
        let (from, to) = (name_of(question.from), name_of(question.to));
        Some(if question.from == question.to {
            format!(
                "{name}, VM {number} of {of} on {from}. Press ← or → for another VM, ↑ or ↓ to \
                 choose the destination, or P to pin it here."
            )
        } else {
            format!(
                "Move {name} from {from} to {to}. {} Press Enter to confirm.",
                found.effect
            )
        })
    }

    /// The class of the source or the destination host, by its number from 1.
    pub fn class_of(&self, host: u32) -> Option<&'static str> {
        let question = (*self.question)?;
        match host {
            host if host == question.to => Some("is-target"),
            host if host == question.from => Some("is-source"),
            _ => None,
        }
    }

    /// Handles a key. Without a move, the arrow keys select a host.
    pub fn on_key(&self, event: &KeyboardEvent) {
        let key = event.key();
        let follows_g = self.has_g.replace(matches!(key.as_str(), "g" | "G"));
        let is_with_others = follows_g || event.ctrl_key() || event.meta_key() || event.alt_key();
        let Some(question) = *self.question else {
            let host = host_of(event.target()).filter(|_| self.places.plan.is_some());
            return match (key.as_str(), host) {
                ("m" | "M", Some(host)) if !is_with_others => {
                    self.question.set(Some(self.from(host, Which::Number(0))));
                }
                ("f" | "F", _) if !is_with_others => {
                    let button = event.target().and_then(|host| host.dyn_into().ok());
                    button.iter().for_each(web_sys::HtmlElement::click);
                }
                _ => follow_arrows(event),
            };
        };
        let found = self.found.as_ref().and_then(Option::as_ref);
        let number = found.map_or(0, |found| found.number);
        let with = |which| Some(Carry { which, ..question });
        let next = match key.as_str() {
            "ArrowLeft" => with(Which::Number(number.saturating_sub(1))),
            "ArrowRight" => with(Which::Number(number + 1)),
            "ArrowUp" | "ArrowDown" => Some(Carry {
                to: self.next_host(question.to, key == "ArrowDown"),
                ..question
            }),
            "Enter" | " " => {
                self.put(question);
                None
            }
            "p" | "P" => {
                self.put(Carry {
                    pins: true,
                    ..question
                });
                None
            }
            "Escape" | "Tab" => None,
            _ => return,
        };
        if key != "Tab" {
            event.prevent_default();
        }
        self.question.set(next);
    }

    /// The mouse is pressed, moves, or is released.
    pub fn on_mouse(&self, event: &MouseEvent) {
        let at = (event.client_x(), event.client_y());
        match event.type_().as_str() {
            "mousedown" => {
                self.has_dragged.set(false);
                let host = host_of(event.target()).filter(|_| event.button() == 0);
                let host = host.filter(|_| self.places.plan.is_some());
                let pressed = host.zip(part_of_bar(event));
                let pressed = pressed.map(|(host, part)| Pressed {
                    carry: self.from(host, Which::At(part)),
                    at,
                });
                self.pressed.set(pressed);
            }
            "mousemove" => {
                let Some(pressed) = self.pressed.get() else {
                    return;
                };
                let (from, begin) = (pressed.carry, pressed.at);
                let distance = (at.0 - begin.0).abs().max((at.1 - begin.1).abs());
                if distance >= DRAG_THRESHOLD || self.has_dragged.get() {
                    self.has_dragged.set(true);
                    let to = host_of(event.target()).unwrap_or(from.from);
                    let question = Some(Carry { to, ..from });
                    if *self.question != question {
                        self.question.set(question);
                    }
                }
            }
            _ => {
                let dragged = self.pressed.take().filter(|_| self.has_dragged.get());
                if let Some(Pressed { carry: from, .. }) = dragged {
                    let to = host_of(event.target()).filter(|_| event.type_() == "mouseup");
                    if let Some(to) = to.filter(|to| *to != from.from) {
                        self.put(Carry { to, ..from });
                    }
                    self.question.set(None);
                }
            }
        }
    }

    fn from(&self, host: u32, which: Which) -> Carry {
        Carry {
            from: host,
            which,
            to: host,
            pins: false,
            is_planned: self.places.is_planned,
        }
    }

    /// The next host that can take VMs, or the same.
    fn next_host(&self, host: u32, is_down: bool) -> u32 {
        let is_open = |host: &u32| self.places.is_open.get(*host as usize - 1) == Some(&true);
        let last = self.places.is_open.len() as u32;
        let found = if is_down {
            (host + 1..=last).find(is_open)
        } else {
            (1..host).rev().find(is_open)
        };
        found.unwrap_or(host)
    }

    /// Applies the move as one undo step.
    fn put(&self, question: Carry) {
        if question.from == question.to && !question.pins {
            return;
        }
        let dispatch = self.dispatch.clone();
        worker::ask(question, self.places.plan.as_ref(), move |carried| {
            let Some(carried) = carried else {
                let refusal = Refusal::unanswered();
                return dispatch.emit(Action::Notify(Notice::refused(&refusal)));
            };
            if let Some(carried) = carried {
                dispatch.emit(Action::Edit(Edit::Replace(Rc::new(carried.plan))));
                let notice = Notice::note(format!("{} {}", carried.deed, carried.effect));
                dispatch.emit(Action::Notify(notice.offering(Offer::Undo)));
            }
        });
    }
}

/// The number of the host that contains an element, from 1.
pub fn host_of(target: Option<web_sys::EventTarget>) -> Option<u32> {
    let element: Element = target?.dyn_into().ok()?;
    let host = element.closest("[data-host]").ok()??;
    host.get_attribute("data-host")?.parse().ok()
}

/// The position of the pointer, as a share of its bar's width.
pub fn part_of_bar(event: &MouseEvent) -> Option<f64> {
    let element: Element = event.target()?.dyn_into().ok()?;
    let bar = element.closest("[data-host]").ok()??;
    let (part, _) = part_of(&bar.query_selector("svg").ok()??, event);
    (0.0..=1.0).contains(&part).then_some(part)
}
