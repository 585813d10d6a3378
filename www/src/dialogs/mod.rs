//! Modal dialogs.

mod examples;
pub mod exports;
mod help;
mod hosted_address;
pub mod import;
mod settings;
pub mod share;
pub mod unsaved;
pub mod versions;

use yew::prelude::*;

use crate::page::{Opened, Page};

/// Renders the open dialog.
pub fn dialog(opened: Opened, page: Page<'_>, on_close: Callback<()>) -> Html {
    let (plan, dispatch) = (page.model.plan().clone(), page.dispatch.clone());
    match opened {
        Opened::Share => {
            let proposed =
                page.model.proposal().map(|proposal| crate::shared::Shared(proposal.plan.clone()));
            let content = share::Content::Plan(plan.into(), proposed);
            let has_form_errors = page.model.has_form_errors();
            html! { <share::Share view_state={page.model.view_state.clone()} {content} {has_form_errors} {dispatch} {on_close} /> }
        }
        Opened::ShareFleet => {
            let Some(fleet) = page.model.clusters.clone() else {
                return Html::default();
            };
            html! { <share::Share view_state={page.model.view_state.clone()}  content={share::Content::Fleet(Box::new(fleet))} {dispatch} {on_close} /> }
        }
        Opened::Exports => {
            let proposed =
                page.model.proposal().map(|proposal| crate::shared::Shared(proposal.plan.clone()));
            html! { <exports::Exports plan={crate::shared::Shared(plan)} {proposed} {on_close} /> }
        }
        Opened::Versions => {
            let document = page.model.document();
            let (id, origin) = (document.id.clone(), document.origin);
            let open = page.model.has_cluster().then(|| versions::OpenPlan {
                id,
                origin,
                plan: plan.into(),
                proposed: page.model.proposal().map(|proposal| proposal.plan.clone().into()),
            });
            html! { <versions::Versions {open} place={page.model.place()} {dispatch} {on_close} /> }
        }
        Opened::Settings => html! { <settings::Settings {plan} {dispatch} {on_close} /> },
        Opened::Examples => html! { <examples::Examples {plan} {dispatch} {on_close} /> },
        Opened::Help => help::help(on_close),
    }
}

/// Properties of the dialogs that work on the open plan.
#[derive(Properties, Clone)]
pub struct PlanDialogProps {
    /// The plan, which the user cannot edit while the dialog is open.
    pub plan: std::rc::Rc<headroom_model::model::Plan>,
    /// Dispatches an action to the model.
    pub dispatch: Callback<crate::state::Action>,
    /// Called when the dialog was closed.
    pub on_close: Callback<()>,
}

impl PartialEq for PlanDialogProps {
    fn eq(&self, other: &PlanDialogProps) -> bool {
        std::rc::Rc::ptr_eq(&self.plan, &other.plan) && self.dispatch == other.dispatch
    }
}
