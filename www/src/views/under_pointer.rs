//! Finds the VM under the pointer in a host's bar.
//!
//! A worker lists the host's VMs on first hover. Hit testing then runs here.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::MouseEvent;
use yew::prelude::*;

use super::carry::{Places, host_of, part_of_bar};
use crate::ask::carry::{Beside, Shown};
use crate::browser::worker;

/// The VM under the mouse.
#[derive(Clone)]
pub struct UnderPointer {
    places: Places,
    /// The host whose VMs are known or asked for, with the VMs.
    known: Rc<RefCell<(u32, Vec<Shown>)>>,
    label: UseStateHandle<Option<String>>,
}

/// Tracks the VM under the pointer.
#[hook]
pub fn use_under_pointer(places: Places) -> UnderPointer {
    let plan = places.plan.as_ref().map(Rc::as_ptr);
    // The cache is valid for one plan and one placement.
    let known = use_memo((plan, places.is_planned), |_| RefCell::default());
    UnderPointer {
        places,
        known,
        label: use_state_eq(|| None),
    }
}

impl UnderPointer {
    /// The name and memory of the VM. `None` during a simulated failure.
    pub fn label(&self) -> Option<&str> {
        self.places.plan.as_ref()?;
        self.label.as_deref()
    }

    /// The mouse moves, or leaves.
    pub fn on_mouse(&self, event: &MouseEvent) {
        let host = host_of(event.target()).zip(part_of_bar(event));
        let Some((host, part)) = host.filter(|_| event.type_() != "mouseleave") else {
            return self.label.set(None);
        };
        if self.known.borrow().0 == host {
            return self.label.set(label_at(&self.known.borrow().1, part));
        }
        *self.known.borrow_mut() = (host, Vec::new());
        self.label.set(None);
        let Some(plan) = &self.places.plan else {
            return;
        };
        let (known, label) = (self.known.clone(), self.label.setter());
        let is_planned = self.places.is_planned;
        worker::ask(Beside { host, is_planned }, Some(plan), move |shown| {
            let shown = shown.unwrap_or_default();
            // The mouse may be elsewhere by now.
            if known.borrow().0 == host {
                label.set(label_at(&shown, part));
                known.borrow_mut().1 = shown;
            }
        });
    }
}

fn label_at(shown: &[Shown], part: f64) -> Option<String> {
    let vm = shown.iter().find(|vm| part < vm.end)?;
    Some(vm.label.clone())
}
