//! Finds the VM under the pointer in a host's bar.
//!
//! A worker lists the host's VMs on first hover. Hit testing then runs here.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::MouseEvent;
use yew::prelude::*;

use super::vm_move::{MoveContext, host_number, pointer_fraction};
use crate::browser::worker;
use crate::requests::move_vm::{BarSegment, ListHostVms};

/// The VM under the mouse.
#[derive(Clone)]
pub struct HoveredVm {
    context: MoveContext,
    /// The number of the last hovered host, and its VMs. The list is empty until the worker
    /// responds.
    cache: Rc<RefCell<(u32, Vec<BarSegment>)>>,
    label: UseStateHandle<Option<String>>,
}

/// Tracks the VM under the pointer.
#[hook]
pub fn use_hovered_vm(context: MoveContext) -> HoveredVm {
    let plan = context.plan.as_ref().map(Rc::as_ptr);
    // The cache is valid for one plan and one placement.
    let cache = use_memo((plan, context.is_planned), |_| RefCell::default());
    HoveredVm {
        context,
        cache,
        label: use_state_eq(|| None),
    }
}

impl HoveredVm {
    /// The name and memory of the VM. `None` during a simulated failure.
    pub fn label(&self) -> Option<&str> {
        self.context.plan.as_ref()?;
        self.label.as_deref()
    }

    /// Updates the label when the mouse moves or leaves.
    pub fn on_mouse(&self, event: &MouseEvent) {
        let host = host_number(event.target()).zip(pointer_fraction(event));
        let Some((host, fraction)) = host.filter(|_| event.type_() != "mouseleave") else {
            return self.label.set(None);
        };
        if self.cache.borrow().0 == host {
            return self.label.set(label_at(&self.cache.borrow().1, fraction));
        }
        *self.cache.borrow_mut() = (host, Vec::new());
        self.label.set(None);
        let Some(plan) = &self.context.plan else {
            return;
        };
        let (cache, label) = (self.cache.clone(), self.label.setter());
        let is_planned = self.context.is_planned;
        worker::send(ListHostVms { host, is_planned }, Some(plan), move |vms| {
            let vms = vms.unwrap_or_default();
            // The mouse may be elsewhere by now.
            if cache.borrow().0 == host {
                label.set(label_at(&vms, fraction));
                cache.borrow_mut().1 = vms;
            }
        });
    }
}

/// The label of the VM at a fraction of the bar's width.
fn label_at(vms: &[BarSegment], fraction: f64) -> Option<String> {
    let vm = vms.iter().find(|vm| fraction < vm.end)?;
    Some(vm.label.clone())
}
