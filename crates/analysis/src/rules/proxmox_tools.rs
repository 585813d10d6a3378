//! The greedy failure simulations of ProxCenter and PegaProx, two tools for Proxmox VE.
//!
//! Both use worst fit, placing VMs one by one on the host with the most free memory, and count
//! current memory use. Invariant: neither answer is treated as a proof. A “no” may be wrong because
//! another order may fit, and a “yes” because VMs may grow. Source: the code of both tools in 2026.

use std::collections::BinaryHeap;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{PlatformId, StorageKind};
use headroom_model::settings::workload::memory_in_use;
use headroom_solver::cluster::sizing::restart_memory;
use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};
use headroom_solver::survival::Health;
use headroom_solver::survival::storage::StorageModel;

use crate::rules::rule_view::{RuleView, kib};
use crate::rules::{Guarantee, Rule, RuleAnswer, RuleVerdict, Value, ValueTable};

/// ProxCenter's failure simulation.
pub static PROXCENTER: Rule = Rule {
    key: "proxcenter",
    name: "ProxCenter failure simulation",
    platforms: &[PlatformId::Proxmox],
    assumptions: &[
        "Running VMs count with their memory in use, and restarting VMs with their maximum.",
        "With Ceph, the minimum number of copies must remain.",
        "VMs are placed largest first, each on the host with the most free memory.",
        "There are no placement rules and no host reserve.",
    ],
    guarantee: Guarantee::Neither,
    source: "ProxCenter 98d5c54",
    needs_placement: true,
    answer: proxcenter_answer,
};

/// PegaProx's drain preview.
pub static PEGAPROX: Rule = Rule {
    key: "pegaprox",
    name: "PegaProx drain preview",
    platforms: &[PlatformId::Proxmox],
    assumptions: &[
        "Only the memory in use counts.",
        "VMs are placed smallest first, each on the host with the most free memory, up to 90% of its memory.",
        "There are no placement rules and no host reserve.",
    ],
    guarantee: Guarantee::Neither,
    source: "PegaProx a05e2e6",
    needs_placement: true,
    answer: pegaprox_answer,
};

/// The maximum number of simulated failures.
const MAX_SCENARIOS: usize = 5_000;

/// The parameters of a tool's simulation.
struct Simulation {
    /// For each VM group, the memory of a VM on its new host, in KiB.
    restart_sizes: Vec<i64>,
    /// For each VM group, the memory of a VM on its current host, in KiB.
    running_sizes: Vec<i64>,
    /// The share of its memory up to which a host is filled, in percent.
    max_fill_percent: i64,
    is_largest_first: bool,
}

fn proxcenter_answer(view: &RuleView) -> RuleAnswer {
    if let Some(failed_hosts) = first_ceph_outage(view) {
        return RuleAnswer {
            figures: vec![ValueTable {
                caption: "First failure that leaves too few data copies",
                heads: &["Failed hosts"],
                rows: vec![vec![Value::Hosts(failed_hosts.clone())]],
            }],
            loss: failed_hosts,
            ..RuleAnswer::new(RuleVerdict::No)
        };
    }
    let policy = view.max_memory_policy();
    let simulation = Simulation {
        restart_sizes: view.by_group(|group| kib(restart_memory(&policy, group))),
        running_sizes: in_use(view),
        max_fill_percent: 100,
        is_largest_first: true,
    };
    simulate(view, &simulation, view.failures)
}

/// The first failure that leaves a Ceph pool with too few copies, by its `size`, `min_size` and failure domain.
fn first_ceph_outage(view: &RuleView) -> Option<Vec<HostIndex>> {
    let mut storage = StorageModel::from_cluster(view.cluster)?;
    storage.pools.retain(|pool| pool.storage.kind == StorageKind::Ceph);
    let scenarios = view.failure_sets(view.failures).take(MAX_SCENARIOS).map(|set| {
        let failed: Vec<usize> = set.iter().map(|host| host.position()).collect();
        view.hosts_at(&failed)
    });
    let mut scenarios = scenarios
        .filter(|failed_hosts| storage.after_failure_of(&[], failed_hosts) == Health::Lost);
    scenarios.next()
}

fn pegaprox_answer(view: &RuleView) -> RuleAnswer {
    if view.failures > 1 {
        return RuleAnswer::new(RuleVerdict::NotApplicable(
            "The rule covers draining only one host.",
        ));
    }
    let simulation = Simulation {
        restart_sizes: in_use(view),
        running_sizes: in_use(view),
        max_fill_percent: 90,
        is_largest_first: false,
    };
    simulate(view, &simulation, 1)
}

/// For each VM group, the memory that a VM uses, in KiB.
fn in_use(view: &RuleView) -> Vec<i64> {
    view.by_group(|group| {
        let used = memory_in_use(group, view.plan.platform).value;
        kib(used.min(group.memory.assigned()))
    })
}

/// Simulates the failure of every set of `failures` hosts, until one leaves a VM unplaced.
fn simulate(view: &RuleView, simulation: &Simulation, failures: u32) -> RuleAnswer {
    if view.failure_sets(failures).take(MAX_SCENARIOS + 1).count() > MAX_SCENARIOS {
        return RuleAnswer::new(RuleVerdict::NotApplicable(
            "There are too many failure scenarios to simulate.",
        ));
    }
    let used = view.sum_per_host(|vm| view.vm_amount(&simulation.running_sizes, vm));
    let unplaced = view.failure_sets(failures).find_map(|set| {
        let failed: Vec<usize> = set.iter().map(|host| host.position()).collect();
        simulation.first_unplaced(view, &used, &failed).map(|vm| (failed, vm))
    });
    let verdict = if unplaced.is_none() { RuleVerdict::Yes } else { RuleVerdict::No };
    let rows = unplaced.iter().map(|(failed, vm)| {
        vec![
            Value::Hosts(view.hosts_at(failed)),
            Value::Amount(Dimension::Memory, view.vm_amount(&simulation.restart_sizes, *vm)),
        ]
    });
    RuleAnswer {
        loss: unplaced.as_ref().map_or(Vec::new(), |(failed, _)| view.hosts_at(failed)),
        figures: vec![ValueTable {
            caption: "First failure that leaves a VM unplaced",
            heads: &["Failed hosts", "Memory of the unplaced VM"],
            rows: rows.collect(),
        }],
        ..RuleAnswer::new(verdict)
    }
}

impl Simulation {
    /// The first VM of the failed hosts that fits on no surviving host.
    fn first_unplaced(&self, view: &RuleView, used: &[i64], failed: &[usize]) -> Option<VmIndex> {
        let free = view.hosts.iter().zip(used).map(|(host, used)| {
            let memory = view.plan.hosts[view.cluster.host(*host).group].memory;
            kib(memory) / 100 * self.max_fill_percent - used
        });
        let survivors = free.enumerate().filter(|(index, _)| !failed.contains(index));
        let mut free: BinaryHeap<i64> = survivors.map(|(_, free)| free).collect();
        let displaced = failed.iter().flat_map(|index| view.running[*index].iter().copied());
        let mut displaced: Vec<VmIndex> = displaced.filter(|vm| view.restarts(*vm)).collect();
        let size = |vm: &VmIndex| view.vm_amount(&self.restart_sizes, *vm);
        sort_by_key(&mut displaced, |vm| if self.is_largest_first { -size(vm) } else { size(vm) });
        displaced.into_iter().find(|vm| {
            free.peek_mut().is_none_or(|mut max_free| {
                *max_free -= size(vm);
                *max_free < 0
            })
        })
    }
}
