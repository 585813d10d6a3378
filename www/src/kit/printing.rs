//! Expands every table of a report in one rendering pass when printing starts.
//!
//! Yew may yield to the browser before it passes a changed context on, and the browser would print
//! in that pause. Components therefore subscribe here too, and are all updated at once.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use yew::prelude::*;

/// The state of a printable view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Paper {
    /// On screen, with the first rows of each table.
    Preview,
    /// Being printed, with every row.
    Printed,
}

thread_local! {
    static SUBSCRIBERS: RefCell<Vec<Weak<UseStateSetter<bool>>>> = RefCell::default();
}

/// Tells every component of the open report that it is being printed.
pub fn start_printing() {
    for subscriber in SUBSCRIBERS.take().iter().filter_map(Weak::upgrade) {
        subscriber.set(true);
    }
}

/// How much a report shows; `None` outside of reports.
#[hook]
pub fn use_paper() -> Option<Paper> {
    let paper = use_context::<Paper>();
    let is_printed = use_state(|| false);
    let setter = is_printed.setter();
    use_effect_with(paper, move |paper| {
        let subscriber = Rc::new(setter);
        if *paper == Some(Paper::Preview) {
            SUBSCRIBERS.with_borrow_mut(|all| {
                all.retain(|known| known.strong_count() > 0);
                all.push(Rc::downgrade(&subscriber));
            });
        }
        move || drop(subscriber)
    });
    if *is_printed {
        Some(Paper::Printed)
    } else {
        paper
    }
}
