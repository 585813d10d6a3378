//! The board of a failure in a preview or in the details of a report.

use std::rc::Rc;

use headroom_model::model::Plan;
use yew::prelude::*;

use super::notes::outcome;
use super::request::use_reply;
use crate::requests::failure::DrawFailure;
use crate::shared::ShownPlan;
use crate::views::board::HostBoard;

/// The most hosts that are drawn.
const MAX_HOSTS: u32 = 12;

/// The plan and the failure to draw.
#[derive(Properties, PartialEq)]
pub struct FailureBoardProps {
    pub plan: Rc<Plan>,
    /// The 1-based numbers of the failed hosts. If empty, the worst failure is shown.
    #[prop_or_default]
    pub failed: Vec<u32>,
    /// The names of the hosts that do not exist yet.
    #[prop_or_default]
    pub proposed: Vec<String>,
}

/// The board of a failure without controls, for a plan that need not be the open one.
#[component]
pub fn FailureBoard(props: &FailureBoardProps) -> Html {
    let request = DrawFailure { failed: props.failed.clone(), layout: None, max_hosts: MAX_HOSTS };
    let reply = use_reply(Some(request), Some(ShownPlan(props.plan.clone())), None);
    html! {
        <div class="failure-picture">
            if let Some(failure) = &reply.value {
                { outcome(failure) }
                <HostBoard view={failure.board.clone()} is_compact=true proposed={props.proposed.clone()} />
            }
            { reply.status_line() }
        </div>
    }
}
