//! Derivations of the headline numbers.
//!
//! The derivations of demand, capacity and times are next to the code that computes them.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::outage;
use headroom_assess::assess::{Assessment, Basis};
use headroom_model::base::explain::{DEFAULT, Explanation, Input};
use headroom_model::model::Plan;
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Memory;
use headroom_solver::cluster::sizing::explain_host_memory;
use headroom_solver::cluster::{Cluster, Dimension};
use headroom_solver::survival::FailingSet;

use super::FailureModel;
use super::headroom::{probe, vm_size};
use super::headroom_answer;
use super::words::{amount, exact_memory, hosts, unit_name};

/// The derivations for a key: `capacity`, `headroom`, `room` (host capacity), or `vm` with a group index.
pub fn for_key(analysis: &Analysis, key: &str) -> Vec<Explanation> {
    let (plan, policy) = (analysis.plan(), analysis.policy());
    match (key, analysis.overview()) {
        ("capacity", Some(overview)) => explain_capacity(overview),
        ("headroom", Some(overview)) => vec![more_vms(overview)],
        ("room", _) => {
            let explain_host = |host| explain_host_memory(plan, policy, host);
            plan.hosts.iter().map(explain_host).collect()
        }
        (_, overview) => match key.strip_prefix("vm ").and_then(|index| index.parse().ok()) {
            Some(group) => explain_downtimes(plan, overview.map(Overview::assessment), group),
            None => Vec::new(),
        },
    }
}

fn explain_capacity(overview: Overview) -> Vec<Explanation> {
    let levels = overview.capacity_levels().levels;
    let mut explanations = vec![failover_capacity(overview)];
    let worst = levels.iter().find_map(|level| level.worst.as_ref());
    let worst = worst.filter(|worst| !worst.hosts.is_empty());
    explanations.extend(worst.map(|worst| restart_shortage(overview.assessment(), worst)));
    explanations
}

/// Derives the downtimes of the VMs in a group.
fn explain_downtimes(
    plan: &Plan,
    assessment: Option<&Assessment>,
    group: usize,
) -> Vec<Explanation> {
    let mut explanations = Vec::new();
    explanations.extend(headroom_migration::explain::quick(plan, group));
    explanations.extend(headroom_migration::explain::live(plan, group));
    let group_times = assessment.and_then(|assessment| assessment.migration.get(group));
    if group_times.is_none_or(|times| times.unplanned.is_ok()) {
        explanations.extend(outage::explain::unplanned(plan, group));
    }
    explanations
}

/// Derives the number of failures that the cluster tolerates.
pub fn failover_capacity(overview: Overview) -> Explanation {
    let (assessment, policy) = (overview.assessment(), overview.analysis().policy());
    let model = FailureModel::from_cluster(&assessment.cluster);
    let mut inputs = vec![
        Input::new(
            "hosts in service",
            assessment.cluster.hosts_in_service().count(),
            "specified in the plan",
        ),
        Input::new("failure model", model.label(), policy.failure_order.origin),
        Input::new("VMs", assessment.cluster.vms.len(), "specified in the plan"),
        Input::new(
            "placement",
            match assessment.basis {
                Basis::Given => "current".to_owned(),
                Basis::Completed(n) => format!("current, with {n} placed by Headroom"),
                Basis::Planned => "proposed by Headroom".to_owned(),
            },
            match assessment.basis {
                Basis::Given => "specified in the plan",
                _ => "placement search",
            },
        ),
        policy.tolerate.input("failures to tolerate"),
    ];
    inputs.push(Input::new(
        "failures that quorum survives",
        if assessment.ground.quorum.counts_votes() {
            super::quorum::count_or_none(assessment.ground.quorum.tolerated_failures())
        } else {
            "no quorum needed".to_owned()
        },
        policy.witness.origin,
    ));
    inputs.extend(capacity_inputs(&assessment.cluster, policy));
    inputs.extend(overview.tolerance().rows().iter().map(|row| {
        let failures = format!("status with {}", model.events(row.to));
        Input::new(&failures, &row.summary.label, "all checks, with that number as the target")
    }));
    Explanation {
        title: "Tolerated failures".to_owned(),
        result: match overview.with_exact_count().failures().count() {
            Some(tolerated) => model.counted(tolerated.into()),
            None => "none".to_owned(),
        },
        formula: "the largest number of failures with which every check passes".to_owned(),
        inputs,
        source: "A restart plan for each failure proves success. A certificate or an exhaustive \
                 search proves failure."
            .to_owned(),
    }
}

/// Derives the headroom.
pub fn more_vms(overview: Overview) -> Explanation {
    let (plan, policy) = (overview.plan(), overview.analysis().policy());
    let (assessment, probe) = (overview.assessment(), probe(plan, policy));
    let kind = assessment.cluster.kind(assessment.cluster.probe);
    let mut inputs = vec![
        Input::new(
            "VM to add",
            vm_size(probe),
            match plan.probe {
                Some(_) => "specified in the plan".to_owned(),
                None => {
                    format!("{DEFAULT} (the size of the VM with the median memory)")
                }
            },
        ),
        Input::new(
            "its memory, with overhead",
            format_kib(kind.running.demand[Dimension::Memory]),
            policy.vm_overhead.origin,
        ),
        policy.tolerate.input("failures to tolerate"),
    ];
    inputs.extend(capacity_inputs(&assessment.cluster, policy));
    inputs.push(Input::new(
        "spare memory after the failures",
        exact_memory(overview.memory().spare()),
        "capacity of the remaining hosts − demand of the VMs",
    ));
    Explanation {
        title: "Headroom".to_owned(),
        result: headroom_answer(overview.analysis()).text(),
        formula:
            "the most VMs that can be added one at a time, each to the host with the most free \
                  memory, while every check passes"
                .to_owned(),
        inputs,
        source: "The cluster is assessed with the new VMs. No existing VM moves.".to_owned(),
    }
}

/// Derives the shortfall after the worst failure.
pub(crate) fn restart_shortage(assessment: &Assessment, worst: &FailingSet) -> Explanation {
    let cluster = &assessment.cluster;
    let mut inputs = vec![
        Input::new(
            "failed hosts",
            hosts(cluster, &worst.hosts),
            "the failure that leaves the most memory unplaced",
        ),
        Input::new(
            "unplaced memory",
            format_kib(worst.left_over_memory),
            "sum over the VMs that stay down",
        ),
    ];
    let first_unplaced = worst.left_over.first();
    if let (Some(unit), Some(shortage)) = (first_unplaced, worst.shortage) {
        let dimension = shortage.dimension;
        let demand = cluster.kind_of(*unit).restart.demand[dimension];
        let free = demand.saturating_sub(shortage.missing);
        inputs.push(Input::new(
            &format!("demand of {}", unit_name(cluster, *unit)),
            amount(dimension, demand),
            "VM memory plus overhead",
        ));
        inputs.push(Input::new(
            &format!("free on {}", cluster.host_label(shortage.host)),
            amount(dimension, free),
            "host capacity minus its running and restarted VMs",
        ));
    }
    Explanation {
        title: "Shortfall after the worst failure".to_owned(),
        result: match worst.shortage {
            Some(shortage) => amount(shortage.dimension, shortage.missing),
            None => "no host may run the VM".to_owned(),
        },
        formula: "VM demand − free capacity on the closest-fitting host, after all other restarts"
            .to_owned(),
        inputs,
        source: match worst.reason {
            Some(_) => {
                "It is proved that a VM stays down. The VM shown is the one in the best restart \
                 plan found."
            }
            None => "This is the best restart plan found, and is not proved optimal.",
        }
        .to_owned(),
    }
}

fn capacity_inputs(cluster: &Cluster, policy: &EffectivePolicy) -> Vec<Input> {
    let sum = |amounts: &mut dyn Iterator<Item = i64>| amounts.fold(0, i64::saturating_add);
    let total_capacity =
        sum(&mut cluster.hosts.iter().map(|host| host.capacity[Dimension::Memory]));
    let demand = sum(&mut cluster
        .unit_indices()
        .map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory]));
    let mut inputs = vec![
        Input::new(
            "total host capacity",
            format_kib(total_capacity),
            "sum of (installed − host reserve) × overcommit − memory kept free",
        ),
        Input::new(
            "total VM demand",
            format_kib(demand),
            format!("VM memory plus overhead; overhead is {}", policy.vm_overhead.origin),
        ),
    ];
    if let Some(ratio) = policy.vcpus_per_core.value {
        inputs.push(Input::new("vCPUs per core", ratio, policy.vcpus_per_core.origin));
    }
    inputs
}

fn format_kib(kib: i64) -> String {
    exact_memory(Memory::from_kib(kib.max(0) as u64))
}
