//! Shared UI elements: functions if they are stateless, components otherwise.
//!
//! | Module | Element |
//! |---|---|
//! | [`answer`] | A result from the core, with text, tables, charts and details |
//! | [`card`] | Cards, notes, empty states and lists of facts |
//! | [`controls`] | The segmented control and the meter |
//! | [`form`] | Default labels, validation styles and dropdowns |
//! | [`inputs`] | Text inputs for forms that do not edit the plan |
//! | [`link_field`] | The input for the migration links |
//! | [`state`], [`Icon`] | Statuses, check states and icons |
//! | [`chart`] | A chart |
//! | [`table`] | A paginated table |
//! | [`dialog`] | A modal dialog |
//! | [`CollapsibleCard`] | A card that opens on demand |
//! | [`use_request`] | A worker request with its progress |
//! | [`explain`] | The derivation of a value |
//! | [`printing`] | Expanding reports when printing starts |
//! | [`names`] | Shortened names |
//! | [`virtual_list`] | A virtualized list |

pub mod answer;
mod card;
pub mod chart;
mod collapsible;
mod controls;
pub mod dialog;
pub mod explain;
mod file_button;
pub mod form;
mod icon;
pub mod inputs;
pub mod link_field;
pub mod names;
pub mod printing;
mod request;
mod retry;
mod state;
mod storage_changes;
pub mod stream;
pub mod virtual_list;

use std::rc::Rc;

use yew::prelude::*;

use crate::state::Patch;

pub use answer::{Answer, answer, table};
pub use card::{Card, empty_state, facts, note};
pub use collapsible::CollapsibleCard;
pub use controls::{Segment, meter, segmented};
pub use dialog::Dialog;
pub use explain::ExplainButton;
pub use file_button::FileButton;
pub use icon::Icon;
pub use request::{RequestState, use_progressive_request, use_request};
pub use retry::{Retry, WorkerError};
pub use state::{
    check_class, check_icon, check_state, check_style, hero, icon, pill, status_pill, status_text,
};
pub use storage_changes::use_storage_changes;

/// Returns a callback that ignores its event and sends `message` to `target`.
pub fn sends<E, T: Clone + 'static>(target: &Callback<T>, message: T) -> Callback<E> {
    let target = target.clone();
    Callback::from(move |_| target.emit(message.clone()))
}

/// Returns the callback of one field. It sends `target` a patch that applies `change` with the
/// field's new value.
pub fn patches<T: 'static, V: Clone + 'static>(
    target: &Callback<Patch<T>>,
    change: impl Fn(&mut T, V) + 'static,
) -> Callback<V> {
    // Erasing the type keeps one copy of the closures below for all fields of a form.
    type Change<T, V> = Rc<dyn Fn(&mut T, V)>;
    fn callback<T: 'static, V: Clone + 'static>(
        target: &Callback<Patch<T>>,
        change: Change<T, V>,
    ) -> Callback<V> {
        target.reform(move |value: V| {
            let change = change.clone();
            Patch::new(move |state| change(state, value.clone()))
        })
    }
    callback(target, Rc::new(change))
}

/// What a component renders if it has nothing to show.
///
/// Yew 0.23 panics if a component without a node stands between a node that appears and one that
/// disappears (<https://github.com/yewstack/yew/issues/4092>), so this is an empty text node.
pub fn placeholder() -> Html {
    Html::from("")
}

/// The message in a dialog whose worker has failed.
pub const WORKER_FAILED: &str = "The calculation failed. Close this dialog and try again.";

/// The `tabindex` of an item in a group with arrow key navigation, where only one item is a tab
/// stop.
pub fn roving_tabindex(is_tab_stop: bool) -> &'static str {
    if is_tab_stop { "0" } else { "-1" }
}
