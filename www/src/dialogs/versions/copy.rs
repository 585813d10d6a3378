//! Opens a saved version as a plan of its own.

use headroom_document::document;
use headroom_model::model::Plan;

use crate::browser::storage::unused_name;
use crate::requests::open::OpenError;
use crate::state::{Action, Notice, ViewState};

/// The action that shows the overview.
pub fn to_overview() -> Action {
    Action::Navigate(ViewState::default().with_view("overview"))
}

/// The action that opens the document of a version as a new plan.
pub fn open_copy(text: &str) -> Action {
    match document::decode(text) {
        Ok(plan) => {
            let open = Action::open(
                Plan { name: unused_name(&plan.name), ..plan },
                "a copy of the version",
            );
            Action::derive(move |_| vec![open.clone(), to_overview()])
        }
        Err(problem) => Action::Notify(Notice::open_failed(&OpenError::from_problem(problem))),
    }
}
