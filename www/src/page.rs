//! The context of views and dialogs: the state and the available actions.

use web_sys::MouseEvent;
use yew::prelude::*;

use crate::browser::address::Address;
use crate::browser::page::focus_soon;
use crate::kit::{Icon, empty_state, sends};
use crate::plan::Target;
use crate::state::{Action, Field, Look, Model};

/// What views show, and what they can do.
#[derive(Clone, Copy)]
pub struct Page<'a> {
    /// The state.
    pub model: &'a Model,
    /// What a user does.
    pub dispatch: &'a Callback<Action>,
    /// Opens a dialog.
    pub open: &'a Callback<Opened>,
}

/// A dialog that opens above the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Opened {
    /// A link to the plan.
    Share,
    /// A link to all clusters.
    ShareFleet,
    /// Everything that leaves as a file.
    Exports,
    /// What else this browser has stored.
    Versions,
    /// The settings that the view of the plan leaves out.
    Settings,
    /// Other clusters to look at.
    Examples,
    /// Which keys do what.
    Keys,
}

impl Page<'_> {
    /// Opens a view.
    pub fn go<E: 'static>(self, view: &'static str) -> Callback<E> {
        sends(self.dispatch, Action::Look(self.model.look.with_view(view)))
    }

    /// What a view shows when the plan has no results.
    pub fn without_answers(self) -> Html {
        if self.model.is_unanswered() {
            return html! { <p class="state soft" role="status">{ "Calculating…" }</p> };
        }
        let open = html! { <a class="button" href={self.href("plan")} onclick={self.on_link("plan")}>{ "Open the inventory" }</a> };
        let text = "Enter hosts and VMs, and fix any errors.";
        empty_state(Icon::Servers, "No results yet", text, open)
    }

    /// A link to a field or a view.
    pub fn link_to(self, target: Target, text: &'static str) -> Html {
        match target {
            Target::View(view) => self.link(view, html! { text }),
            Target::Field(field) => {
                html! { <button type="button" class="plain" onclick={self.to_input(field)}>{ text }</button> }
            }
        }
    }

    /// Leads to an input of the plan.
    pub fn to_input(self, field: Field) -> Callback<MouseEvent> {
        to_input(self.dispatch.clone(), field)
    }

    /// The address of a view, which opens the same plan in a new tab.
    pub fn href(self, view: &str) -> String {
        let place = (!self.model.is_unknown_address()).then(|| self.model.place());
        let address = Address {
            plan: self.model.document().link.as_deref().map(str::to_owned),
            place: place.unwrap_or_default(),
            proposal: None,
            look: Look::default().with_view(view),
        };
        format!("#{}", address.fragment())
    }

    /// A link to a view.
    pub fn link(self, view: &'static str, words: Html) -> Html {
        html! { <a href={self.href(view)} onclick={self.on_link(view)}>{ words }</a> }
    }

    /// Opens a view, unless the browser is to open it in a tab or window of its own.
    pub fn on_link(self, view: &'static str) -> Callback<MouseEvent> {
        let go = self.go(view);
        Callback::from(move |event: MouseEvent| {
            if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                event.prevent_default();
                go.emit(());
            }
        })
    }
}

/// Leads to an input of the plan.
pub fn to_input(dispatch: Callback<Action>, field: Field) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        dispatch.emit(Action::Aim(field));
        focus_soon(field.id());
    })
}
