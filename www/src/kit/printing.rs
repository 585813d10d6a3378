//! Expands every table of a report in one rendering pass when printing starts.
//!
//! Yew may yield to the browser before it passes a changed context on, and the browser would print
//! in that pause. Components therefore subscribe here too, and are all updated at once.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use yew::prelude::*;

/// The state of a printable view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PrintMode {
    /// On screen, with the first rows of each table.
    Preview,
    /// Being printed, with every row.
    Printing,
}

thread_local! {
    static SUBSCRIBERS: RefCell<Vec<Weak<UseStateSetter<bool>>>> = RefCell::default();
}

/// Notifies every component of the open report that printing has started.
pub fn start_printing() {
    for subscriber in SUBSCRIBERS.take().iter().filter_map(Weak::upgrade) {
        subscriber.set(true);
    }
}

/// The print mode of the surrounding report, or `None` outside reports.
#[hook]
pub fn use_print_mode() -> Option<PrintMode> {
    let mode = use_context::<PrintMode>();
    let is_printing = use_state(|| false);
    let setter = is_printing.setter();
    use_effect_with(mode, move |mode| {
        let subscriber = Rc::new(setter);
        if *mode == Some(PrintMode::Preview) {
            SUBSCRIBERS.with_borrow_mut(|subscribers| {
                subscribers.retain(|weak| weak.strong_count() > 0);
                subscribers.push(Rc::downgrade(&subscriber));
            });
        }
        move || drop(subscriber)
    });
    if *is_printing { Some(PrintMode::Printing) } else { mode }
}
