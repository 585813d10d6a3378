//! The context of views and dialogs: the state and the available actions.

use web_sys::MouseEvent;
use yew::prelude::*;

use crate::browser::address::Address;
use crate::browser::dom::focus_soon;
use crate::kit::{Icon, empty_state, sends};
use crate::state::{Action, Field, Model, ViewState};

/// The model and the callbacks that every view receives.
#[derive(Clone, Copy)]
pub struct Page<'a> {
    /// The state.
    pub model: &'a Model,
    /// Dispatches an action to the model.
    pub dispatch: &'a Callback<Action>,
    /// Opens a dialog.
    pub open: &'a Callback<Opened>,
}

/// Identifies the open modal dialog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Opened {
    /// A link to the plan.
    Share,
    /// A link to all clusters.
    ShareFleet,
    /// The file exports.
    Exports,
    /// The plans, fleets and versions saved in this browser.
    Versions,
    /// The advanced migration and restart settings.
    Settings,
    /// The example plans.
    Examples,
    /// The statuses, terms, limits and keyboard shortcuts.
    Help,
}

/// The destination of a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    Field(Field),
    /// A view, by its key.
    View(&'static str),
}

impl Page<'_> {
    /// Returns a callback that opens a view.
    pub fn go_to<E: 'static>(self, view: &'static str) -> Callback<E> {
        sends(self.dispatch, Action::edit_view(move |current| *current = current.with_view(view)))
    }

    /// The placeholder of a view while the plan has no results.
    pub fn no_results(self) -> Html {
        if self.model.has_assessment_failed() {
            return Html::default();
        }
        if self.model.needs_assessment() {
            return html! { <p class="state soft" role="status">{ "Calculating…" }</p> };
        }
        let inventory_link = html! { <a class="button" href={self.href("plan")} onclick={self.on_link("plan")}>{ "Open the inventory" }</a> };
        let text = "Enter hosts and VMs, and fix any errors.";
        empty_state(Icon::Servers, "No results yet", text, inventory_link)
    }

    /// A link to a field or a view.
    pub fn link_to(self, target: Target, text: &'static str) -> Html {
        match target {
            Target::View(view) => self.link(view, html! { text }),
            Target::Field(field) => {
                html! { <button type="button" class="plain" onclick={self.focus_field(field)}>{ text }</button> }
            }
        }
    }

    /// Returns a click handler that reveals and focuses a field of the plan.
    pub fn focus_field(self, field: Field) -> Callback<MouseEvent> {
        focus_field(self.dispatch.clone(), field)
    }

    /// The URL fragment of a view. It identifies the plan, so it also works in a new tab.
    pub fn href(self, view: &str) -> String {
        let place = (!self.model.is_unknown_address()).then(|| self.model.place());
        let address = Address {
            payload: self.model.document().link_in_address(),
            place: place.unwrap_or_default(),
            proposal: None,
            view_state: ViewState::default().with_view(view),
        };
        format!("#{}", address.fragment())
    }

    /// A link to a view.
    pub fn link(self, view: &'static str, label: Html) -> Html {
        html! { <a href={self.href(view)} onclick={self.on_link(view)}>{ label }</a> }
    }

    /// Returns a click handler that opens a view. Clicks that open a new tab or window are left to
    /// the browser.
    pub fn on_link(self, view: &'static str) -> Callback<MouseEvent> {
        let open_view = self.go_to(view);
        Callback::from(move |event: MouseEvent| {
            if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                event.prevent_default();
                open_view.emit(());
            }
        })
    }
}

/// Returns a click handler that reveals and focuses a field of the plan.
pub fn focus_field(dispatch: Callback<Action>, field: Field) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        dispatch.emit(Action::FocusField(field));
        focus_soon(field.id());
    })
}
