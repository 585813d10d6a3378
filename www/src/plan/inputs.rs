//! The data that all parts of the plan form share.

use std::rc::Rc;

use headroom_model::model::Plan;
use yew::prelude::*;

use super::field::FieldInput;
use super::layout::unavailable_options;
use crate::page::Page;
use crate::state::{Action, Field, Messages};

/// The plan being edited and the state of its form.
#[derive(Clone)]
pub struct FormInputs {
    /// The plan.
    pub plan: Rc<Plan>,
    /// The validation messages of its inputs.
    pub messages: Rc<Messages>,
    /// Counts plan changes other than typing, such as undo.
    pub epoch: u32,
    /// The field that a link last targeted, and a counter that distinguishes repeated clicks.
    pub focus_target: Option<(Field, u32)>,
    /// Dispatches edits of the plan.
    pub dispatch: Callback<Action>,
}

impl PartialEq for FormInputs {
    /// Compares plans by identity, because they may have thousands of rows.
    fn eq(&self, other: &FormInputs) -> bool {
        Rc::ptr_eq(&self.plan, &other.plan)
            && Rc::ptr_eq(&self.messages, &other.messages)
            && (self.epoch, self.focus_target) == (other.epoch, other.focus_target)
            && self.dispatch == other.dispatch
    }
}

impl FormInputs {
    /// The inputs for the open plan.
    pub fn from_page(page: Page<'_>) -> FormInputs {
        FormInputs {
            plan: page.model.plan().clone(),
            messages: page.model.messages.clone(),
            epoch: page.model.epoch,
            focus_target: page.model.focus_target,
            dispatch: page.dispatch.clone(),
        }
    }

    /// Whether a field has a value or a problem, or is the target of a link.
    pub fn must_show(&self, field: Field) -> bool {
        self.focus_target.is_some_and(|(target, _)| target == field)
            || self.messages.for_field(field).is_some()
            || field.has_value(&self.plan)
    }

    /// An input. With `hide_label`, only screen readers get its label.
    pub fn input(&self, field: Field, hide_label: bool) -> Html {
        html! {
            <FieldInput
                key={field.id()}
                {field}
                unavailable={unavailable_options(field, &self.plan)}
                {hide_label}
                value={field.display_value(&self.plan)}
                invalid_text={self.messages.invalid_text(field).map(str::to_owned)}
                message={self.messages.for_field(field).cloned()}
                epoch={self.epoch}
                dispatch={self.dispatch.clone()}
            />
        }
    }
}
