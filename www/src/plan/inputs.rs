//! The data that all parts of the plan form share.

use std::rc::Rc;

use headroom::model::Plan;
use yew::prelude::*;

use super::field::FieldInput;
use super::layout::unavailable;
use crate::page::Page;
use crate::state::{Action, Field, Messages};

/// What the form shows.
#[derive(Clone)]
pub struct Inputs {
    /// The plan.
    pub plan: Rc<Plan>,
    /// The validation messages of its inputs.
    pub messages: Rc<Messages>,
    /// Counts changes of the plan that are not typed.
    pub epoch: u32,
    /// The input that a link last led to.
    pub aim: Option<(Field, u32)>,
    /// Edits of the plan.
    pub dispatch: Callback<Action>,
}

impl PartialEq for Inputs {
    /// Compares plans by identity, because they may have thousands of rows.
    fn eq(&self, other: &Inputs) -> bool {
        Rc::ptr_eq(&self.plan, &other.plan)
            && Rc::ptr_eq(&self.messages, &other.messages)
            && (self.epoch, self.aim) == (other.epoch, other.aim)
            && self.dispatch == other.dispatch
    }
}

impl Inputs {
    /// The inputs of the plan that is shown.
    pub fn of(page: Page<'_>) -> Inputs {
        Inputs {
            plan: page.model.plan().clone(),
            messages: page.model.messages.clone(),
            epoch: page.model.epoch,
            aim: page.model.aim,
            dispatch: page.dispatch.clone(),
        }
    }

    /// Whether a field has a value or a problem, or a link has led to it.
    pub fn needs_showing(&self, field: Field) -> bool {
        self.aim.is_some_and(|(aimed, _)| aimed == field)
            || self.messages.beside(field).is_some()
            || field.has_value(&self.plan)
    }

    /// An input. With `hide_label`, only screen readers get its label.
    pub fn input(&self, field: Field, hide_label: bool) -> Html {
        html! {
            <FieldInput
                key={field.id()}
                {field}
                unavailable={unavailable(field, &self.plan)}
                {hide_label}
                shown={field.show(&self.plan)}
                typed={self.messages.typed(field).map(str::to_owned)}
                message={self.messages.beside(field).cloned()}
                epoch={self.epoch}
                dispatch={self.dispatch.clone()}
            />
        }
    }
}
