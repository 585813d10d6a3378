//! Shared UI elements: functions if they are stateless, components otherwise.
//!
//! | Module | Element |
//! |---|---|
//! | [`answer`] | A result from the core, with text, tables, charts and details |
//! | [`card`] | Cards, notes, empty states and lists of facts |
//! | [`controls`] | The segmented control and the meter |
//! | [`state`], [`Icon`] | Statuses, check states and icons |
//! | [`chart`] | A chart |
//! | [`table`] | A paginated table |
//! | [`dialog`] | A modal dialog |
//! | [`Folded`] | A card that opens on demand |
//! | [`use_request`] | A worker request with its progress |
//! | [`how`] | The derivation of a value |
//! | [`printing`] | Expanding reports when printing starts |
//! | [`names`] | Shortened names |
//! | [`shared`] | A shared immutable value |
//! | [`window`] | A virtualized list |

pub mod answer;
mod card;
pub mod chart;
mod controls;
pub mod dialog;
mod file_button;
mod folded;
pub mod how;
mod icon;
pub mod names;
pub mod printing;
mod request;
pub mod shared;
mod state;
pub mod window;

use yew::prelude::*;

pub use answer::{Answer, answer, table};
pub use card::{Card, empty_state, facts, note};
pub use controls::{Segment, meter, segmented};
pub use dialog::Dialog;
pub use file_button::FileButton;
pub use folded::Folded;
pub use how::How;
pub use icon::Icon;
pub use request::{Requested, use_progressive_request, use_request};
pub use shared::Shared;
pub use state::{
    check_class, check_icon, check_state, check_style, icon, pill, status_pill, toned,
};

/// A callback that sends this message, whatever happened.
pub fn sends<E, T: Clone + 'static>(to: &Callback<T>, message: T) -> Callback<E> {
    let to = to.clone();
    Callback::from(move |_| to.emit(message.clone()))
}

/// What is said in the place of an answer where workers have failed.
pub const FAILURE: &str = "The calculation failed. Reload the page.";

/// Whether the Tab key stops at something that arrow keys lead to: at one of those around it, and no other.
pub fn stop(is_stop: bool) -> &'static str {
    if is_stop { "0" } else { "-1" }
}
