//! The message that an input sends when one field changes.
//!
//! Yew yields to the browser during a long render, so several events can arrive before the next
//! one. A callback that sent a changed copy of what it was rendered with would undo the edits since.

use std::fmt;
use std::rc::Rc;

/// A change of one field of a `T`, which the receiver applies to its current state.
pub struct Patch<T>(Rc<dyn Fn(&mut T)>);

impl<T> Patch<T> {
    /// Wraps a change. It should capture the new value, and no other part of the state.
    pub fn new(change: impl Fn(&mut T) + 'static) -> Patch<T> {
        Patch(Rc::new(change))
    }

    /// Applies the change.
    pub fn apply(&self, state: &mut T) {
        (self.0)(state);
    }
}

impl<T> Clone for Patch<T> {
    fn clone(&self) -> Patch<T> {
        Patch(self.0.clone())
    }
}

impl<T> PartialEq for Patch<T> {
    fn eq(&self, other: &Patch<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> fmt::Debug for Patch<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Patch")
    }
}
