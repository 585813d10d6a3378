//! Moves a VM between hosts by dragging, or with M, the arrow keys and Enter. P pins it.
//!
//! During the move, a worker previews the resulting verdict.

use std::cell::Cell;
use std::rc::Rc;

use headroom::model::Plan;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, MouseEvent};
use yew::prelude::*;

use crate::browser::dom::on_arrow_key;
use crate::browser::worker;
use crate::kit::chart::relative_position;
use crate::requests::move_vm::{MovePreview, MoveVm, VmSelector};
use crate::requests::open::OpenError;
use crate::state::{Action, Edit, Notice, NoticeButton};

/// The distance in pixels at which a click becomes a drag.
const DRAG_THRESHOLD: i32 = 6;

/// The plan and the hosts that VMs are moved between.
#[derive(Clone)]
pub struct MoveContext {
    /// `None` if VMs cannot be moved now.
    pub plan: Option<Rc<Plan>>,
    /// Whether the planned placement is shown.
    pub is_planned: bool,
    /// Whether each host can take VMs.
    pub accepts_vms: Vec<bool>,
}

/// The state and the event handlers of an interactive VM move. Host numbers are 1-based.
#[derive(Clone)]
pub struct VmMover {
    context: Rc<MoveContext>,
    dispatch: Callback<Action>,
    /// The move in progress, if any.
    request: UseStateHandle<Option<MoveVm>>,
    preview: UseStateHandle<PreviewState>,
    drag_start: Rc<Cell<Option<DragStart>>>,
    /// Whether the last key was G, which starts the shortcut of a view.
    last_key_was_g: Rc<Cell<bool>>,
    /// Whether the mouse was dragged since it was pressed, which suppresses the click.
    pub has_dragged: Rc<Cell<bool>>,
}

/// The worker's preview: `None` before it responds, and `Some(None)` if it found no VM or failed.
type PreviewState = Option<Option<Rc<MovePreview>>>;

/// A mouse press that may become a drag.
#[derive(Clone, Copy)]
struct DragStart {
    /// Selects the VM under the pointer. The destination is still the VM's current host.
    request: MoveVm,
    /// The pointer's viewport coordinates, in pixels.
    position: (i32, i32),
}

/// Tracks a move, and requests its preview.
#[hook]
pub fn use_vm_mover(context: MoveContext, dispatch: &Callback<Action>) -> VmMover {
    let request = use_state(|| None::<MoveVm>);
    let preview = use_state(|| PreviewState::None);
    let drag_start = use_memo((), |()| Cell::new(None));
    let has_dragged = use_memo((), |()| Cell::new(false));
    let last_key_was_g = use_memo((), |()| Cell::new(false));
    {
        let (plan, preview) = (context.plan.clone(), preview.setter());
        use_effect_with(*request, move |request| match (request, plan) {
            (Some(request), Some(plan)) => {
                worker::send(*request, Some(&plan), move |response| {
                    preview.set(Some(response.flatten().map(Rc::new)));
                });
            }
            _ => preview.set(None),
        });
    }
    VmMover {
        context: Rc::new(context),
        dispatch: dispatch.clone(),
        request,
        preview,
        drag_start,
        last_key_was_g,
        has_dragged,
    }
}

impl VmMover {
    /// The instructions and the preview, while a VM is being moved.
    pub fn prompt(&self, host_name: impl Fn(u32) -> String) -> Option<String> {
        let request = (*self.request)?;
        let preview = match &*self.preview {
            None => return Some(format!("Loading the VMs of {}…", host_name(request.from))),
            Some(None) => return Some("There is no VM to move here.".to_owned()),
            Some(Some(preview)) => preview,
        };
        let (name, number, vm_count) = (&preview.name, preview.index + 1, preview.unit_count);
        let (from, to) = (host_name(request.from), host_name(request.to));
        Some(if request.from == request.to {
            format!(
                "{name}, VM {number} of {vm_count} on {from}. Press ← or → for another VM, ↑ or ↓ to \
                 choose the destination, or P to pin it here."
            )
        } else {
            format!(
                "Move {name} from {from} to {to}. {} Press Enter to confirm.",
                preview.effect
            )
        })
    }

    /// The CSS class of a host that is the source or the destination of the move.
    pub fn host_class(&self, host: u32) -> Option<&'static str> {
        let request = (*self.request)?;
        match host {
            host if host == request.to => Some("is-target"),
            host if host == request.from => Some("is-source"),
            _ => None,
        }
    }

    /// Handles a key press. If no move is in progress, the arrow keys select a host, M starts a
    /// move, and F simulates the host's failure.
    pub fn on_key(&self, event: &KeyboardEvent) {
        let key = event.key();
        let follows_g = self
            .last_key_was_g
            .replace(matches!(key.as_str(), "g" | "G"));
        let is_other_shortcut =
            follows_g || event.ctrl_key() || event.meta_key() || event.alt_key();
        let Some(request) = *self.request else {
            let host = host_number(event.target()).filter(|_| self.context.plan.is_some());
            return match (key.as_str(), host) {
                ("m" | "M", Some(host)) if !is_other_shortcut => {
                    self.request
                        .set(Some(self.start_request(host, VmSelector::Index(0))));
                }
                ("f" | "F", _) if !is_other_shortcut => {
                    let button = event.target().and_then(|host| host.dyn_into().ok());
                    button.iter().for_each(web_sys::HtmlElement::click);
                }
                _ => on_arrow_key(event),
            };
        };
        let preview = self.preview.as_ref().and_then(Option::as_ref);
        let vm_index = preview.map_or(0, |preview| preview.index);
        let select_vm = |selector| {
            Some(MoveVm {
                vm: selector,
                ..request
            })
        };
        let next = match key.as_str() {
            "ArrowLeft" => select_vm(VmSelector::Index(vm_index.saturating_sub(1))),
            "ArrowRight" => select_vm(VmSelector::Index(vm_index + 1)),
            "ArrowUp" | "ArrowDown" => Some(MoveVm {
                to: self.next_host(request.to, key == "ArrowDown"),
                ..request
            }),
            "Enter" | " " => {
                self.apply_move(request);
                None
            }
            "p" | "P" => {
                self.apply_move(MoveVm {
                    toggle_pin: true,
                    ..request
                });
                None
            }
            "Escape" | "Tab" => None,
            _ => return,
        };
        if key != "Tab" {
            event.prevent_default();
        }
        self.request.set(next);
    }

    /// Handles the mouse events of a drag. Releasing the button over another host applies the move,
    /// and leaving the chart cancels it.
    pub fn on_mouse(&self, event: &MouseEvent) {
        let position = (event.client_x(), event.client_y());
        match event.type_().as_str() {
            "mousedown" => {
                self.has_dragged.set(false);
                let host = host_number(event.target()).filter(|_| event.button() == 0);
                let host = host.filter(|_| self.context.plan.is_some());
                let drag_start = host.zip(pointer_fraction(event));
                let drag_start = drag_start.map(|(host, fraction)| DragStart {
                    request: self.start_request(host, VmSelector::BarPosition(fraction)),
                    position,
                });
                self.drag_start.set(drag_start);
            }
            "mousemove" => {
                let Some(drag_start) = self.drag_start.get() else {
                    return;
                };
                let (initial, start) = (drag_start.request, drag_start.position);
                let distance = (position.0 - start.0)
                    .abs()
                    .max((position.1 - start.1).abs());
                if distance >= DRAG_THRESHOLD || self.has_dragged.get() {
                    self.has_dragged.set(true);
                    let to = host_number(event.target()).unwrap_or(initial.from);
                    let request = Some(MoveVm { to, ..initial });
                    if *self.request != request {
                        self.request.set(request);
                    }
                }
            }
            _ => {
                let dragged = self.drag_start.take().filter(|_| self.has_dragged.get());
                if let Some(DragStart {
                    request: initial, ..
                }) = dragged
                {
                    let to = host_number(event.target()).filter(|_| event.type_() == "mouseup");
                    if let Some(to) = to.filter(|to| *to != initial.from) {
                        self.apply_move(MoveVm { to, ..initial });
                    }
                    self.request.set(None);
                }
            }
        }
    }

    /// The request that starts a move, with `host` as both source and destination.
    fn start_request(&self, host: u32, selector: VmSelector) -> MoveVm {
        MoveVm {
            from: host,
            vm: selector,
            to: host,
            toggle_pin: false,
            is_planned: self.context.is_planned,
        }
    }

    /// The nearest host below or above `host` that accepts VMs, or `host` if there is none.
    fn next_host(&self, host: u32, is_downward: bool) -> u32 {
        let accepts_vms =
            |host: &u32| self.context.accepts_vms.get(*host as usize - 1) == Some(&true);
        let last = self.context.accepts_vms.len() as u32;
        let next = if is_downward {
            (host + 1..=last).find(accepts_vms)
        } else {
            (1..host).rev().find(accepts_vms)
        };
        next.unwrap_or(host)
    }

    /// Applies the move as one undo step.
    fn apply_move(&self, request: MoveVm) {
        if request.from == request.to && !request.toggle_pin {
            return;
        }
        let dispatch = self.dispatch.clone();
        worker::send(request, self.context.plan.as_ref(), move |response| {
            let Some(response) = response else {
                let refusal = OpenError::worker_failed();
                return dispatch.emit(Action::Notify(Notice::open_failed(&refusal)));
            };
            if let Some(moved) = response {
                dispatch.emit(Action::Edit(Edit::Replace(Rc::new(moved.plan))));
                let notice = Notice::note(format!("{} {}", moved.description, moved.effect));
                dispatch.emit(Action::Notify(notice.with_button(NoticeButton::Undo)));
            }
        });
    }
}

/// The 1-based number of the host whose row contains an event target.
pub fn host_number(target: Option<web_sys::EventTarget>) -> Option<u32> {
    let element: Element = target?.dyn_into().ok()?;
    let host = element.closest("[data-host]").ok()??;
    host.get_attribute("data-host")?.parse().ok()
}

/// The position of the pointer as a fraction of the bar's width. `None` outside the bar.
pub fn pointer_fraction(event: &MouseEvent) -> Option<f64> {
    let element: Element = event.target()?.dyn_into().ok()?;
    let bar = element.closest("[data-host]").ok()??;
    let (fraction, _) = relative_position(&bar.query_selector("svg").ok()??, event);
    (0.0..=1.0).contains(&fraction).then_some(fraction)
}
