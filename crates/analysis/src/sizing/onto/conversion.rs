//! Estimates whether hosts can change their platform one at a time while their VMs run.
//!
//! It counts the largest hosts that the VMs can do without, by total memory, on whichever platform
//! leaves fewer. It places no VM.

use std::cmp::Reverse;
use std::iter::repeat_n;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::conversion::has_known_product;
use headroom_model::model::{Plan, Power};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Memory;
use headroom_solver::cluster::Dimension;
use headroom_solver::cluster::sizing::{memory_breakdown, vm_demand};

use super::inputs::Inputs;
use crate::advice::change::is_in_service;
use crate::sizing::reserve::needs_reinstall;
use crate::sizing::sources::stores_on_hosts;

/// Whether memory suffices to reinstall one host at a time. Only the VMs that the hosts run today count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Conversion {
    /// The disks are on the hosts, before or afterward, so it was not checked.
    NeedsStorage,
    /// The largest host cannot be emptied.
    Short {
        /// The memory that the others lack.
        missing: Memory,
        /// Whether that is on the present platform, which leaves less than the new one.
        is_on_present_platform: bool,
    },
    /// The VMs can do without this many of the largest hosts, which is at least one.
    SpareHosts(u32),
    /// The hosts that are bought take the VMs that the others lack the memory for.
    OnNewHosts,
}

impl Conversion {
    /// `occupied` are the owners with VMs, without the excluded ones.
    pub(super) fn new(inputs: &Inputs, occupied: &[Plan], new: &Plan) -> Option<Conversion> {
        let changes = |old: &Plan| !has_known_product(old) || needs_reinstall(old, new);
        if !occupied.iter().any(changes) {
            return None;
        }
        if stores_on_hosts(new) || occupied.iter().any(stores_on_hosts) {
            return Some(Conversion::NeedsStorage);
        }
        let needed = occupied.iter().map(|old| demand_kib(old, new)).sum();
        let (mut spare, mut missing) = spare_hosts(needed, capacities_kib(new));
        let mut is_on_present_platform = false;
        if occupied.iter().all(has_known_product) {
            let needed = occupied.iter().map(|old| demand_kib(old, old)).sum();
            let capacities = inputs.owners.iter().flat_map(|owner| capacities_kib(owner));
            let (old_spare, old_missing) = spare_hosts(needed, capacities.collect());
            is_on_present_platform = old_missing > missing;
            (spare, missing) = (spare.min(old_spare), missing.max(old_missing));
        }
        Some(if spare == 0 {
            Conversion::Short { missing, is_on_present_platform }
        } else {
            Conversion::SpareHosts(spare)
        })
    }

    /// The conversion if hosts are bought first, which turns `before` into `after`.
    pub(super) fn with_new_hosts(self, before: &Plan, after: &Plan) -> Conversion {
        let Conversion::Short { missing, is_on_present_platform } = self else { return self };
        let [before, after] = [before, after].map(|plan| capacities_kib(plan).iter().sum::<u64>());
        match missing.minus(Memory::from_kib(after.saturating_sub(before))) {
            Memory::ZERO => Conversion::OnNewHosts,
            missing => Conversion::Short { missing, is_on_present_platform },
        }
    }

    /// Whether the old and the new cluster can each keep a spare beside the host that is reinstalled.
    pub fn keeps_spares(self) -> bool {
        matches!(self, Conversion::SpareHosts(3..))
    }
}

/// The memory of the running VMs of `source`, as `platform` counts it.
fn demand_kib(source: &Plan, platform: &Plan) -> u64 {
    let policy = EffectivePolicy::from_plan(platform);
    let running = source.vms.iter().filter(|vm| vm.power == Power::Running);
    let demands = running.map(|vm| {
        let each = vm_demand(platform, &policy, vm)[Dimension::Memory].unsigned_abs();
        each.saturating_mul(vm.count.into())
    });
    demands.fold(0, u64::saturating_add)
}

fn capacities_kib(plan: &Plan) -> Vec<u64> {
    let (policy, mut capacities) = (EffectivePolicy::from_plan(plan), Vec::new());
    for host in plan.hosts.iter().filter(|host| is_in_service(host)) {
        let usable = memory_breakdown(plan, &policy, host).usable;
        capacities.extend(repeat_n(usable.kib(), host.count as usize));
    }
    capacities
}

/// How many of the largest hosts are not needed, and what is missing without the first.
fn spare_hosts(needed: u64, mut capacities: Vec<u64>) -> (u32, Memory) {
    sort_by_key(&mut capacities, |capacity| Reverse(*capacity));
    let without =
        |hosts: usize| capacities.iter().skip(hosts).copied().fold(0, u64::saturating_add);
    let spare = (1..=capacities.len()).take_while(|hosts| without(*hosts) >= needed).count();
    (spare as u32, Memory::from_kib(needed.saturating_sub(without(1))))
}
