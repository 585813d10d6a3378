//! Text for the proposed placement and the moves that lead to it.

use headroom_assess::assess::CapacityOnly;
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_assess::assess::{Assessment, Basis};
use headroom_model::base::Status;
use headroom_model::base::words::{counted, list};
use headroom_model::model::CheckKind;
use headroom_model::settings::Effort;
use headroom_model::units::{count, excerpt};
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex, VmIndex};
use headroom_solver::placement::{Answer, joined};
use serde::{Deserialize, Serialize};

use super::FailureModel;
use super::caveats::with_caveat;
use super::reason::refutation;
use crate::report::words::{auto_placed_vms, memory};

/// The proposed placement in sentences.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacementText {
    /// Whether there is a placement.
    pub status: Status,
    /// The failures that the placement tolerates, or the reason why none exists.
    pub sentence: String,
    /// The hosts that stay empty as spares.
    pub spares: Option<String>,
    /// The moves from the current placement. `None` if there is no current or no proposed
    /// placement.
    pub moves: Option<String>,
}

/// One VM's row in the placement table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlacementRow {
    /// The VM.
    pub vm: String,
    /// The current host, or empty if it is unknown.
    pub host_now: String,
    /// The host on which the VM should run.
    pub host_planned: String,
    /// The host on which the VM restarts if its planned host fails, or empty if there is none.
    pub restarts_on: String,
}

/// A VM that has to move.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Move {
    /// The VM to move.
    pub vm: VmIndex,
    /// The host on which the VM runs now.
    pub from: HostIndex,
    /// The host on which the VM should run.
    pub to: HostIndex,
}

/// The target as a verb phrase, such as `tolerates 1 host failure`.
pub(super) fn goal(cluster: &Cluster, failures: u32) -> String {
    match failures {
        0 => "fits all VMs".to_owned(),
        failures => format!("tolerates {}", FailureModel::from_cluster(cluster).events(failures)),
    }
}

/// Describes the solver's placement, by capacity alone. See [`super::proposal`] for the checked one.
pub fn placement(by_capacity: CapacityOnly) -> PlacementText {
    let cluster = &by_capacity.assessment.cluster;
    let target = cluster.failures;
    let goal = if target > 0 && !cluster.must_restart_any() {
        "fits all VMs, none of which needs to restart after a failure".to_owned()
    } else {
        goal(cluster, target)
    };
    match &by_capacity.best_case.planned {
        Answer::Placed(planned) => {
            let names: Vec<String> =
                planned.spares.iter().map(|host| cluster.host_label(*host)).collect();
            let spares = (!names.is_empty()).then(|| spares_sentence(planned.by_theorem, &names));
            let shared_domain_note = reduced_spread_note(cluster, &planned.placement);
            let sentence = with_caveat(format!("The proposed placement {goal}."), cluster, target);
            PlacementText {
                status: status(
                    by_capacity.assessment,
                    &planned.placement,
                    shared_domain_note.is_some(),
                ),
                sentence: [sentence]
                    .into_iter()
                    .chain(shared_domain_note)
                    .collect::<Vec<_>>()
                    .join(" "),
                spares,
                moves: moves_sentence(by_capacity),
            }
        }
        Answer::Impossible(proof) => PlacementText {
            status: Status::Broken,
            sentence: refutation(cluster, proof, target),
            spares: None,
            moves: None,
        },
        Answer::Undecided => PlacementText {
            status: Status::Unknown,
            sentence: format!("The search found no placement that {goal}, but one may exist."),
            spares: None,
            moves: None,
        },
    }
}

/// The status of the proposed placement. Checks that no placement can change apply to it as they do to the verdict.
fn status(assessment: &Assessment, planned: &Placement, reduces_spread: bool) -> Status {
    let summary = assessment.uncounted_summary();
    if *planned == assessment.placement && summary.status != SummaryStatus::NotApplicable {
        return summary.status.tone();
    }
    let placement_checks = [CheckKind::Capacity, CheckKind::Restart, CheckKind::Rules];
    let concern = summary.concerns().find(|check| !placement_checks.contains(&check.kind));
    match concern.map(|check| check.state) {
        Some(CheckState::Fail) => Status::Broken,
        Some(_) => Status::Unknown,
        None if reduces_spread => Status::Tight,
        None => Status::Ok,
    }
}

/// Names the anti-affinity groups whose members a placement moves into fewer fault domains. `None`
/// if there are none.
pub(super) fn reduced_spread_note(cluster: &Cluster, placement: &Placement) -> Option<String> {
    let groups = joined(cluster, placement);
    let names = groups.iter().map(|group| excerpt(&cluster.exclusion_groups[*group as usize].name));
    let names: Vec<String> = names.collect();
    (!names.is_empty()).then(|| {
        format!(
            "Members of {} would share a fault domain or site, because no placement \
             was found that keeps them separate.",
            list(&names, 4)
        )
    })
}

/// Names the spare hosts and explains why they are enough. `by_theorem` means that their size
/// proves it, without testing each failure.
fn spares_sentence(by_theorem: bool, names: &[String]) -> String {
    let name_list = list(names, 6);
    match (by_theorem, names) {
        (true, [name]) => format!(
            "Keep {name} empty as a spare. It is large enough for all VMs of any \
             other host."
        ),
        (true, _) => format!(
            "Keep {name_list} empty as spares. Each is large enough for all VMs of a \
             failed host."
        ),
        (false, _) => format!("It keeps {name_list} empty, and was tested against every failure."),
    }
}

/// Whether the current placement is incomplete, violates a rule or misses the target.
fn needs_moves(by_capacity: CapacityOnly) -> bool {
    let assessment = by_capacity.assessment;
    let is_legal = assessment.placement_state().is_legal() && assessment.cluster.apart.is_empty();
    let survives = by_capacity.tolerated() >= Some(assessment.cluster.failures);
    !(is_legal && survives && assessment.basis == Basis::Given)
}

/// States how many VMs the proposal moves, and whether that is necessary. `None` if the plan has no
/// current placement.
fn moves_sentence(by_capacity: CapacityOnly) -> Option<String> {
    let assessment = by_capacity.assessment;
    if assessment.basis == Basis::Planned {
        return None;
    }
    let moves = moves(by_capacity);
    if moves.is_empty() {
        return Some("Every VM with a known host stays where it runs.".to_owned());
    }
    let moved_kib = moves
        .iter()
        .map(|step| assessment.cluster.vms[step.vm].claim.demand[Dimension::Memory])
        .fold(0, i64::saturating_add);
    let move_count = moves.len() as u64;
    let share = format!(
        "{} of {}",
        count(move_count),
        counted(assessment.cluster.vms.len() as u64, "VM", "VMs"),
    );
    let keeps_spares = matches!(&by_capacity.best_case.planned, Answer::Placed(planned) if !planned.spares.is_empty());
    Some(if needs_moves(by_capacity) {
        format!("It moves {share} ({}). Fewer moves may be enough.", memory(moved_kib))
    } else {
        format!(
            "No moves are needed, because the current placement tolerates the same \
             failures. The proposed one {} and would move {share} ({}).",
            if keeps_spares { "keeps a whole host free" } else { "is better balanced" },
            memory(moved_kib)
        )
    })
}

/// The VMs that have to move from where they run now to the proposed placement.
pub fn moves(by_capacity: CapacityOnly) -> Vec<Move> {
    match &by_capacity.best_case.planned {
        Answer::Placed(planned) => moves_to(&by_capacity.assessment.cluster, &planned.placement),
        Answer::Impossible(_) | Answer::Undecided => Vec::new(),
    }
}

/// The VMs that have to move from where they run now to a placement.
pub(super) fn moves_to(cluster: &Cluster, placement: &Placement) -> Vec<Move> {
    let move_for = |(position, vm): (usize, &headroom_solver::cluster::Vm)| {
        let (from, to) = (vm.current_host()?, placement.host_of(vm.unit?)?);
        (from != to).then_some(Move { vm: VmIndex(position as u32), from, to })
    };
    cluster.vms.iter().enumerate().filter_map(move_for).collect()
}

/// The proposed placement as a table, every VM with the host that it restarts on.
///
/// Restarts are computed for the failure of that host alone.
pub fn table(assessment: &Assessment, placement: &Placement, effort: Effort) -> Vec<PlacementRow> {
    let cluster = &assessment.cluster;
    let mut restarts: Vec<Option<HostIndex>> = vec![None; cluster.vms.len()];
    let evaluate = assessment.failures_of(placement).evaluator(effort);
    for host in cluster.hosts_in_service() {
        let result = evaluate(&headroom_solver::cluster::FailureUnit::host(host));
        for (vm, target) in result.expected.restarted() {
            restarts[vm] = Some(target);
        }
    }
    let name =
        |host: Option<HostIndex>| host.map_or_else(String::new, |host| cluster.host_label(host));
    let row = |(position, vm): (usize, &headroom_solver::cluster::Vm)| {
        let unit: UnitIndex = vm.unit?;
        Some(PlacementRow {
            vm: cluster.vm_name(VmIndex(position as u32)),
            host_now: name(vm.current_host()),
            host_planned: name(placement.host_of(unit)),
            restarts_on: name(restarts[position]),
        })
    };
    cluster.vms.iter().enumerate().filter_map(row).collect()
}

/// States which placement was tested.
pub fn basis(cluster: &Cluster, basis: Basis) -> String {
    match basis {
        Basis::Given if cluster.breaks_rules() => {
            "Based on the current placement, which breaks placement rules. See the \
             warnings."
                .to_owned()
        }
        Basis::Given => "Based on the current placement.".to_owned(),
        Basis::Completed(placed_count) => {
            let placed = auto_placed_vms(cluster, placed_count);
            format!("Based on the current placement. Headroom placed {placed}.")
        }
        Basis::Planned => {
            "The plan has no current placement. The status assumes that the VMs are spread evenly."
                .to_owned()
        }
    }
}
