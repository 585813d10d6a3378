//! Modal dialogs.

mod examples;
pub mod exports;
pub mod import;
mod keys;
mod settings;
pub mod share;
pub mod unsaved;
pub mod versions;

use yew::prelude::*;

use crate::page::{Opened, Page};

/// The dialog that is open.
pub fn dialog(opened: Opened, page: Page<'_>, on_close: Callback<()>) -> Html {
    let (plan, dispatch) = (page.model.plan().clone(), page.dispatch.clone());
    match opened {
        Opened::Share => {
            let proposed = page
                .model
                .proposal()
                .map(|one| crate::kit::Shared(one.plan.clone()));
            let content = share::Content::Plan(plan.into(), proposed);
            html! { <share::Share {content} {dispatch} {on_close} /> }
        }
        Opened::ShareFleet => {
            let Some(fleet) = page.model.clusters.clone() else {
                return Html::default();
            };
            html! { <share::Share content={share::Content::Fleet(Box::new(fleet))} {dispatch} {on_close} /> }
        }
        Opened::Exports => html! { <exports::Exports {plan} {dispatch} {on_close} /> },
        Opened::Versions => {
            let id = page.model.document().id.clone();
            let open = page.model.has_cluster().then(|| (id, plan.into()));
            html! { <versions::Versions {open} {dispatch} {on_close} /> }
        }
        Opened::Settings => html! { <settings::Settings {plan} {dispatch} {on_close} /> },
        Opened::Examples => html! { <examples::Examples {plan} {dispatch} {on_close} /> },
        Opened::Keys => keys::keys(on_close),
    }
}

/// What dialogs about the plan are given. It is the plan of the moment when they are opened: below a
/// dialog nothing changes.
#[derive(Properties, Clone)]
pub struct AboutPlan {
    /// The plan.
    pub plan: std::rc::Rc<headroom::model::Plan>,
    /// What a user does.
    pub dispatch: Callback<crate::state::Action>,
    /// Called when the dialog was closed.
    pub on_close: Callback<()>,
}

impl PartialEq for AboutPlan {
    fn eq(&self, other: &AboutPlan) -> bool {
        std::rc::Rc::ptr_eq(&self.plan, &other.plan) && self.dispatch == other.dispatch
    }
}
