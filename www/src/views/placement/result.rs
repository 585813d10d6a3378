//! The status of the shown placement, and the buttons that act on it.

use headroom_analysis::analysis::PlacementGoal;
use headroom_assess::assess::checks::Summary;
use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use yew::prelude::*;

use super::own::OpenProposal;
use crate::dialogs::exports::{save, save_proposed};
use crate::kit::{sends, status_pill};
use crate::report::board::Layout;
use crate::report::placement::PlacementReport;
use crate::requests::fixes::ScriptKind;
use crate::shared::{Shared, ShownPlan};
use crate::state::{Action, Notice, NoticeButton, ProposalAction, ProposedChange};
use crate::views::fixes::{ScriptButton, ScriptSource, script_buttons};

/// The unchanged plan, with which a placement is compared.
#[derive(Clone, PartialEq)]
pub struct ResultContext {
    pub plan: ShownPlan,
    pub summary: Summary,
    /// Whether the plan specifies the host of every VM.
    pub is_known: bool,
    /// Whether the shown placement is today's.
    pub is_today: bool,
    pub dispatch: Callback<Action>,
}

impl ResultContext {
    /// The recommendation, or the optional even load.
    pub fn proposal(&self, report: &PlacementReport, fixes_link: &Html) -> Html {
        let (advice, proposal) = (&report.recommendation, report.proposal.as_ref());
        if self.is_today && proposal.is_some() {
            let title = if self.is_known {
                "Where the VMs run today"
            } else {
                "Enter where the VMs run today"
            };
            return self.render(
                title,
                html! { &self.summary.headline },
                proposal.map(|proposal| ("Proposed", &proposal.summary)),
                Html::default(),
            );
        }

        let is_optional =
            proposal.is_some_and(|proposal| proposal.method == PlacementGoal::Rebalance);
        let (title, explanation) = if is_optional {
            ("Even out the load", "This is optional.")
        } else {
            (advice.title.as_str(), advice.explanation.as_str())
        };
        let actions = html! {
            <>
                if let Some(moved) = proposal.and_then(|proposal| proposal.moved_plan.as_ref()) {
                    { self.accept_button(moved) }
                    if is_optional {
                        <button type="button" onclick={save(&self.plan.0, "moves", &self.dispatch)}>{ "Save its script" }</button>
                    } else if self.is_known {
                        { script_buttons(&advice.change, [&self.plan.0, &moved.0]) }
                    }
                    <button type="button" onclick={save(&self.plan.0, "placement", &self.dispatch)}>{ "Download as CSV" }</button>
                }
                if advice.needs_other_fix { { fixes_link.clone() } }
            </>
        };
        self.render(
            title,
            html! { <>{ for advice.freedom.iter() }{ " " }{ explanation.to_owned() }</> },
            proposal.map(|proposal| ("This placement", &proposal.summary)),
            actions,
        )
    }

    /// The verdict for the user's own placement. `proposal` is `None` until it has that placement.
    pub fn own(&self, layout: &Layout, proposal: Option<&OpenProposal>) -> Html {
        let unplaced = layout.0.iter().filter(|host| host.is_none()).count() as u64;
        let summary = proposal.and_then(|proposal| proposal.summary.as_ref());
        let checked = proposal.zip(summary).filter(|_| unplaced == 0);
        let explanation = match checked {
            Some((_, summary)) => html! { &summary.headline },
            None if unplaced > 0 => {
                html! { counted(unplaced, "VM has no host yet.", "VMs have no host yet.") }
            }
            None if proposal.is_none_or(|proposal| proposal.is_pending) => {
                html! { <span class="state">{ "Calculating…" }</span> }
            }
            None => html! { "The plan does not permit these hosts." },
        };
        let discard = sends(&self.dispatch, Action::Proposal(ProposalAction::Discard));
        let actions = html! {
            <>
                { for checked.map(|(proposal, _)| self.own_buttons(&proposal.plan)) }
                <button type="button" onclick={discard}>{ "Discard my changes" }</button>
            </>
        };
        let status = checked.map(|(_, summary)| ("This placement", summary));
        self.render("Your placement", explanation, status, actions)
    }

    /// The commands for the user's placement. They are the same wherever it was started.
    fn own_buttons(&self, changed: &Shared<Plan>) -> Html {
        let record = record_placement(self.change_to(changed));
        let plans = [self.plan.0.clone(), changed.0.clone()];
        let source = ScriptSource::Change(ScriptKind::Moves, plans.clone().map(Shared));
        html! {
            <>
                if self.is_known {
                    { self.accept_button(changed) }
                    <ScriptButton label="Show commands" {source} />
                }
                <button type="button" onclick={save_proposed(&plans[0], Some(&plans[1]), "placement", &self.dispatch)}>{ "Download as CSV" }</button>
                <button type="button" class={classes!((!self.is_known).then_some("primary"))} onclick={sends(&self.dispatch, record)}>
                    { "Save as today's placement" }
                </button>
            </>
        }
    }

    /// Real moves are previewed. Without today's placement, there is nothing to compare them with.
    fn accept_button(&self, changed: &Shared<Plan>) -> Html {
        let change = self.change_to(changed);
        let (label, action) = if self.is_known {
            ("Preview this change", Action::Preview(change))
        } else {
            ("Use this placement", record_placement(change))
        };
        html! { <button type="button" class="primary" onclick={sends(&self.dispatch, action)}>{ label }</button> }
    }

    fn change_to(&self, changed: &Shared<Plan>) -> ProposedChange {
        ProposedChange { before: self.plan.0.clone(), after: changed.0.clone() }
    }

    fn render(
        &self,
        title: &str,
        explanation: Html,
        other: Option<(&'static str, &Summary)>,
        actions: Html,
    ) -> Html {
        let baseline = (if self.is_known { "Today" } else { "Even spread" }, &self.summary);
        let status = |(label, summary): (&'static str, &Summary)| html! { <span>{ label }{ " " }{ status_pill(summary) }</span> };
        html! {
            <div class="result-line">
                <div aria-live="polite">
                    <h2 class="big">{ title.to_owned() }</h2>
                    <p class="soft">{ explanation }</p>
                    <p class="inline placement-status">{ status(baseline) }{ for other.map(status) }</p>
                </div>
                <div class="inline no-print">{ actions }</div>
            </div>
        }
    }
}

/// Saves a placement in the plan, and confirms that.
fn record_placement(change: ProposedChange) -> Action {
    let notice =
        Notice::note("Saved as today's placement. Headroom now assumes that the VMs run there.");
    Action::derive(move |model| {
        let is_current = change.before == *model.plan();
        let confirmation = Action::Notify(notice.clone().with_button(NoticeButton::Undo));
        let record = Action::Record(change.clone());
        [record].into_iter().chain(is_current.then_some(confirmation)).collect()
    })
}
