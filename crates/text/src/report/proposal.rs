//! Describes the proposed placement, and the status before and after a checked change.

use headroom_analysis::advice::change::emptied_hosts;
use headroom_analysis::advice::recommendation::{Checked, Rejection};
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::analysis::{Analysis, PlacementGoal, Unchanged};
use headroom_assess::assess::checks::{Success, Summary};
use headroom_assess::assess::freedom::PlacementFreedom;
use headroom_assess::assess::{Assessment, Basis};
use headroom_model::base::words::{list, vms};
use headroom_model::model::{AfterFailure, CheckKind, Plan, PlatformId};
use headroom_model::settings::choices::Choice;
use headroom_solver::placement::Answer;

use super::FailureModel;
use super::moves::{MovesText, moves as describe_moves};
use super::placement::{moves_to, reduced_spread_note};
use super::words::vm_name;

/// The answer to where the VMs should run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProposalText {
    /// The result in a few words, without a period.
    pub title: String,
    /// The status before and after, with any conditions.
    pub explanation: String,
}

impl ProposalText {
    /// Describes the placement for a goal. `None` if the plan has errors.
    pub fn new(analysis: &Analysis, goal: PlacementGoal) -> Option<ProposalText> {
        Some(ProposalText::for_goal(analysis.overview()?, goal))
    }

    /// Describes the fewest moves.
    pub(crate) fn from_overview(overview: Overview) -> ProposalText {
        ProposalText::for_goal(overview, PlacementGoal::Fewest)
    }

    fn for_goal(overview: Overview, goal: PlacementGoal) -> ProposalText {
        match overview.placement_for(goal) {
            Ok(change) => ProposalText::changed(overview, change),
            Err(cause) => ProposalText::unchanged(overview.assessment(), cause),
        }
    }

    /// The title and the explanation as one paragraph.
    pub fn text(&self) -> String {
        format!("{}. {}", self.title, self.explanation)
    }

    fn changed(overview: Overview, change: &Checked) -> ProposalText {
        let (assessment, is_optional) = (overview.assessment(), overview.placement().is_err());
        let is_free = overview.placement_freedom() == Some(&PlacementFreedom::Any);
        let rules =
            change.before().check(CheckKind::Rules).filter(|_| assessment.breaks_soft_rule_now());
        let (cluster, proposed) = (&assessment.cluster, change.placement_in(&assessment.cluster));
        // An even spread is already assumed, so only its exact hosts can change the status.
        let is_as_assumed = assessment.basis == Basis::Planned
            && change.is_even_spread()
            && change.before().status == change.after().status;
        let title = match moves_to(cluster, &proposed).as_slice() {
            [] if is_as_assumed && is_free => "Place the VMs as you like".to_owned(),
            [] if is_as_assumed => spread_title(assessment).to_owned(),
            [] => "Run the VMs on their proposed hosts".to_owned(),
            [only] => {
                format!("Move {} to {}", vm_name(cluster, only.vm), cluster.host_label(only.to))
            }
            moves => format!("Move {}", vms(moves.len() as u64)),
        };
        let balancer =
            balancer_instruction(change.plan()).filter(|_| !is_optional && !is_as_assumed);
        let sentences = [
            is_optional.then(|| "This is optional, and only evens out the load.".to_owned()),
            rules.map(|check| check.finding.clone()),
            Some(status_change(change.before(), change.after())),
            balancer.map(str::to_owned),
            empty_hosts_note(assessment, change.assessment()),
            reduced_spread_note(cluster, &proposed),
        ];
        ProposalText {
            title,
            explanation: Vec::from_iter(sentences.into_iter().flatten()).join(" "),
        }
    }

    fn unchanged(assessment: &Assessment, cause: &Unchanged) -> ProposalText {
        let summary = assessment.uncounted_summary();
        let status = format!("The status stays {}.", summary.label);
        let is_refuted = matches!(assessment.best_placement.planned, Answer::Impossible(_));
        let (title, explanation) = match cause {
            Unchanged::NotNeeded if assessment.breaks_soft_rule_now() => {
                let finding = summary.check(CheckKind::Rules).map_or("", |check| &check.finding);
                (
                    "No safe move was found that repairs the soft rules",
                    format!("{finding} {status}"),
                )
            }
            Unchanged::NotNeeded if summary.concerns().next().is_none() => {
                ("No VM needs to move", status)
            }
            Unchanged::NotNeeded => ("Moving VMs does not help", status_change(&summary, &summary)),
            // Moves may still help with fewer failures.
            Unchanged::Impossible if is_refuted && assessment.target() > 1 => {
                let events =
                    FailureModel::from_cluster(&assessment.cluster).events(assessment.target());
                return ProposalText {
                    title: format!("No placement tolerates {events}"),
                    explanation: format!("The hosts have too little capacity. {status}"),
                };
            }
            Unchanged::Impossible if is_refuted => (
                "Moving VMs does not help",
                format!("No placement has enough capacity for the failure target. {status}"),
            ),
            Unchanged::NeedsFix => (
                "Move VMs only as part of the fix",
                "The moves depend on its other steps. The advice lists them in order.".to_owned(),
            ),
            Unchanged::Invalid(problem) => {
                ("The moves could not be checked", format!("{} {}", problem.cause, problem.action))
            }
            Unchanged::Rejected(reason) => {
                ("No safe placement was found", format!("{} {status}", rejection(reason)))
            }
            _ => ("No safe placement was found", status),
        };
        ProposalText { title: title.to_owned(), explanation }
    }
}

/// The even spread as an instruction, without a period.
fn spread_title(assessment: &Assessment) -> &'static str {
    match assessment.spread() {
        Some(headroom_assess::scheduler::Spread::EachSize) => "Spread each size of VM evenly",
        _ => "Spread the VMs evenly",
    }
}

/// The setting that keeps moved VMs on their hosts, if the cluster's balancer is on. The inventory
/// lacks its threshold and the CPU load that also triggers it, so it may undo any move.
pub fn balancer_instruction(plan: &Plan) -> Option<&'static str> {
    if has_automated_drs(plan) {
        Some(
            "Add a “should run on” VM-Host rule for each VM that moves, because DRS could undo the moves.",
        )
    } else if !plan.balances_automatically() {
        None
    } else if plan.platform == PlatformId::Proxmox {
        Some(
            "Turn off automatic rebalancing (crs: ha-auto-rebalance=0), which could undo the moves.",
        )
    } else {
        let setting =
            "Turn off VM load balancing (AutoBalancerMode 0), which could undo the moves.";
        plan.platform.is_windows().then_some(setting)
    }
}

/// Whether DRS moves the plan's VMs by itself.
pub(super) fn has_automated_drs(plan: &Plan) -> bool {
    plan.platform.is_same_product(PlatformId::Vsphere8)
        && plan.policy.after_failure == Some(AfterFailure::Rearrange)
}

/// States the status before and after a change, and the first concern that remains.
pub(crate) fn status_change(before: &Summary, after: &Summary) -> String {
    let status = if before.status == after.status {
        format!("The status stays {}.", after.label)
    } else {
        format!("The status changes from {} to {}.", before.label, after.label)
    };
    match after.concerns().next() {
        Some(check) => format!("{status} {}", check.finding),
        None => status,
    }
}

/// The two lines of a script's header that state the status.
pub fn status_lines(before: &Summary, after: &Summary) -> [String; 2] {
    [status_line("before", before), status_line("after", after)]
}

/// One such line. The tolerated failures are not counted here, so a cluster that recovers gets only its caveats.
pub fn status_line(when: &str, summary: &Summary) -> String {
    let reason = summary.success().map_or_else(|| summary.headline.clone(), Success::caveats);
    format!("Status {when}: {}. {reason}", summary.label).trim_end().to_owned()
}

/// Why a change is not recommended.
pub fn rejection(reason: &Rejection) -> String {
    match reason {
        Rejection::Worsens(check) => {
            format!("The change would make the {} check worse.", check.kind.word().phrase)
        }
        Rejection::ToleratesLess => "The cluster would tolerate fewer failures.".to_owned(),
        Rejection::TooFull => "The storage or the memory would be too full.".to_owned(),
        Rejection::DisturbsVms => {
            "The cluster manager might interrupt VMs or undo the change.".to_owned()
        }
        Rejection::BlockedMoves => "No order was found in which each move fits.".to_owned(),
    }
}

/// Names the hosts that a change empties, and on whose capacity its status relies.
pub fn empty_hosts_note(before: &Assessment, after: &Assessment) -> Option<String> {
    let hosts = emptied_hosts(before, after);
    let names = list(hosts.iter().map(|host| after.cluster.host_label(*host)), 6);
    (!hosts.is_empty()).then(|| format!("Keep {names} empty."))
}

/// The status that the proposed placement leads to, as a headline, and the moves that reach it.
pub fn moves_with_status(analysis: &Analysis) -> Option<(String, MovesText)> {
    let overview = analysis.overview()?;
    let text = match overview.placement().map(|change| change.route()) {
        Ok(Some(route)) => describe_moves(&route.assessment.cluster, &route.moves),
        Ok(None) => MovesText { notes: vec![UNKNOWN_HOSTS.to_owned()], ..MovesText::default() },
        Err(_) => MovesText::default(),
    };
    Some((ProposalText::from_overview(overview).text(), text))
}

/// The note for a proposal that includes VMs without a current host.
pub const UNKNOWN_HOSTS: &str = "The plan does not specify the current host of every VM, so no moves are listed for those. The placement export lists their proposed hosts.";
