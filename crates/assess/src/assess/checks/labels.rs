//! Tests whether the [labels](headroom_model::model::labels) of hosts and VMs change the result.
//!
//! The solver keeps a VM off the hosts that lack a required label. This module tests the rest on a copy of the plan:
//! the open labels, and the amounts, which take the place of the GPU partitions there.

use headroom_model::base::words::list;
use headroom_model::model::labels::{self, SITE};
use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::Effort;
use headroom_model::units::excerpt;
use headroom_solver::cluster::{Cluster, Placement};
use headroom_solver::placement::{self, Answer};
use headroom_solver::survival::{self, PlacementState, Verdict};
use headroom_solver::validate;

use super::words::{failed_clause, failures_clause, vm_name};
use super::{Check, CheckState};
use crate::assess::{Assessment, Basis, tested_placement};
use crate::scheduler::{RestartState, Simulator};

/// The labels with which a cluster would not pass.
#[derive(Debug, Clone, PartialEq, Default)]
pub(super) struct LabelResult {
    /// The open ones among them.
    pub(super) open: Vec<String>,
    pub(super) check: Option<Check>,
}

impl Assessment {
    /// The names of the open labels that would change the result if they limited where VMs run.
    pub fn deciding_labels(&self) -> &[String] {
        &self.findings.labels.open
    }
}

pub(super) fn check(plan: &Plan, assessment: &Assessment, effort: Effort) -> LabelResult {
    let failure = |names: &[&str]| first_failure(&limited_by(plan, names), assessment, effort);
    for name in plan.required_labels().filter(|name| is_amount(plan, name)) {
        if let Some(failure) = failure(&[name]) {
            let finding = format!("The hosts have too few “{}”, so {failure}.", excerpt(name));
            let check = Check::new(CheckKind::Rules, CheckState::Fail, finding);
            return LabelResult { open: Vec::new(), check: Some(check) };
        }
    }
    let open = plan.open_labels();
    let mut sets = Vec::from_iter(open.iter().map(|name| vec![*name]));
    // Labels that are harmless alone can together leave a VM without a host.
    let texts = Vec::from_iter(open.iter().copied().filter(|name| !is_amount(plan, name)));
    sets.extend((texts.len() > 1).then_some(texts));
    let deciding = sets.into_iter().find_map(|names| Some((failure(&names)?, names)));
    deciding.map_or_else(LabelResult::default, |(failure, names)| LabelResult {
        check: Some(question(plan, &names, &failure)),
        open: names.into_iter().map(str::to_owned).collect(),
    })
}

/// The sentence that names the required labels.
pub(super) fn requirement(plan: &Plan) -> Option<String> {
    let names = Vec::from_iter(plan.required_labels());
    (!names.is_empty()).then(|| format!("The plan specifies that {}.", limit(plan, &names)))
}

/// Names the required labels in the rules check, and in a capacity check that fails with them.
pub(super) fn explain(assessment: &Assessment, check: Check) -> Check {
    let applies = check.kind == CheckKind::Rules
        || (check.kind, check.state) == (CheckKind::Capacity, CheckState::Fail);
    assessment.findings.required_labels.iter().filter(|_| applies).fold(check, Check::and)
}

fn question(plan: &Plan, names: &[&str], failure: &str) -> Check {
    let finding = format!("It is unknown whether {}. If so, {failure}.", limit(plan, names));
    Check::new(CheckKind::Rules, CheckState::Unconfirmed, finding)
}

/// What these labels would mean as a limit.
fn limit(plan: &Plan, names: &[&str]) -> String {
    let quoted = list(names.iter().map(|name| format!("“{}”", excerpt(name))), 3);
    match names {
        [name] if name.eq_ignore_ascii_case(SITE) => "each VM must stay in its site".to_owned(),
        [name] if is_amount(plan, name) => format!("the VMs need the {quoted} of their host"),
        _ => format!("each VM needs a host with the same {quoted}"),
    }
}

fn is_amount(plan: &Plan, name: &str) -> bool {
    plan.vms.iter().any(|vm| labels::amount(&vm.labels, name).is_some())
}

/// The plan that requires these labels, and counts the amount among them.
fn limited_by(plan: &Plan, names: &[&str]) -> Plan {
    let mut limited = plan.clone();
    for name in names {
        limited.answer_label(name, true);
        if is_amount(plan, name) {
            for host in &mut limited.hosts {
                host.gpu_parts = labels::amount(&host.labels, name);
            }
            for vm in &mut limited.vms {
                vm.gpu_parts = labels::amount(&vm.labels, name).unwrap_or(0);
            }
        }
    }
    limited
}

/// What goes wrong in the `limited` plan but not in that of `assessment`, as a clause.
fn first_failure(limited: &Plan, assessment: &Assessment, effort: Effort) -> Option<String> {
    let cluster = validate::cluster(limited)?;
    if let Some(misplaced) = misplaced_vm(&cluster).filter(|_| !assessment.cluster.breaks_rules()) {
        return Some(misplaced);
    }
    let passes = assessment.capacity().0 == Verdict::Survives;
    let is_unplaced = Placement::given(&cluster).0.iter().all(Option::is_none);
    let planned = match assessment.basis {
        Basis::Given => Answer::Undecided,
        _ => placement::plan(&cluster, cluster.failures, effort.at_most(Effort::QUICK)),
    };
    let somewhere =
        || format!("a VM may stay down if {}", failures_clause(&cluster, cluster.failures));
    if is_unplaced && !matches!(planned, Answer::Placed(_)) {
        return passes.then(somewhere);
    }
    let placement = tested_placement(&cluster, &planned).placement;
    let is_unplaced_now = |placement: &Placement| placement.0.contains(&None);
    if is_unplaced_now(&placement) && !is_unplaced_now(&assessment.placement) {
        return Some("a VM has no host to run on".to_owned());
    }
    if !passes {
        return None;
    }
    let state = PlacementState::new(&cluster, &placement);
    let level = survival::level(&state, assessment.target(), Effort { counts: false, ..effort });
    if let Some(worst) = level.worst.as_ref().filter(|_| level.verdict == Verdict::Fails) {
        let clause =
            |hosts| format!("not all VMs can restart if {}", failed_clause(&cluster, hosts));
        return Some(if worst.hosts.is_empty() { somewhere() } else { clause(&worst.hosts) });
    }
    let restarts = || Simulator::new(limited, &cluster).check(&cluster, &placement).state;
    let is_simulated =
        assessment.basis == Basis::Given && assessment.restart.state == RestartState::Pass;
    (level.verdict != Verdict::Survives || is_simulated && restarts() != RestartState::Pass)
        .then(somewhere)
}

/// Names a VM whose current host lacks its label.
fn misplaced_vm(cluster: &Cluster) -> Option<String> {
    let (unit, host) = cluster.unit_indices().find_map(|unit| {
        let host = cluster.unit(unit).home?;
        (!cluster.is_allowed(&cluster.kind_of(unit).running, host)).then_some((unit, host))
    })?;
    let vm = vm_name(cluster, *cluster.unit(unit).vms.first()?);
    Some(format!("{} cannot run on {}", excerpt(&vm), excerpt(&cluster.host_label(host))))
}
