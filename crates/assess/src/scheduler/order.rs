//! Orders of VMs and hosts that do not depend on the order of a plan's rows.
//!
//! A scheduler takes VMs by ID, or in the order of its configuration. Where the plan has neither,
//! three start orders are the sample: by name, smallest first and largest first. VMs without a known
//! turn follow the others, as added VMs do. `counting` covers all orders of a scheduler that counts VMs.
//!
//! Invariant: the order of rows only breaks ties between entries that have the same name.
//! A link without names keeps both orders of names, so no result may depend on another one.

use std::cmp::Reverse;

use headroom_model::base::random::Xorshift;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{NameKey, Plan, PlatformId, Scheduler, host_key};
use headroom_solver::cluster::{Cluster, HostIndex, UnitIndex, VmIndex};

/// Sorts by a key that is computed once for each item.
fn sorted<T: Copy, K: Ord>(items: &[T], key: impl Fn(T) -> K) -> Vec<T> {
    let keys: Vec<K> = items.iter().copied().map(key).collect();
    let mut positions: Vec<usize> = (0..items.len()).collect();
    sort_by_key(&mut positions, |position| &keys[*position]);
    positions.into_iter().map(|position| items[position]).collect()
}

/// The hosts in service, by name.
pub(super) fn hosts_by_name(cluster: &Cluster) -> Vec<HostIndex> {
    let hosts: Vec<HostIndex> = cluster.hosts_in_service().collect();
    sorted_hosts(cluster, &hosts)
}

/// These hosts, by name.
pub(super) fn sorted_hosts(cluster: &Cluster, hosts: &[HostIndex]) -> Vec<HostIndex> {
    sorted(hosts, |host| host_key(cluster.host_name(host)))
}

/// These units from the largest to the smallest. Of one size, the protected ones come first, and then those
/// with rules. Names only order units that are otherwise equal.
pub(super) fn largest_first(cluster: &Cluster, units: &[UnitIndex]) -> Vec<UnitIndex> {
    sorted(units, |unit| {
        let names = cluster.unit(unit).vms.iter().map(|vm| NameKey::new(cluster.vm_name(*vm)));
        let kind = cluster.kind_of(unit);
        let size = (Reverse(kind.running.demand), !kind.restarts, Reverse(kind.restart.demand));
        let rules = (kind.running.allowed.is_none(), Reverse(kind.running.exclusions.len()));
        (size, rules, names.min())
    })
}

/// One order in which a scheduler may take the VMs.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct StartOrder {
    pub(super) vms: Vec<VmIndex>,
    /// Each VM's position in `vms`.
    pub(super) ranks: Vec<u32>,
}

impl StartOrder {
    pub(super) fn new(cluster: &Cluster, vms: Vec<VmIndex>) -> StartOrder {
        let mut ranks = vec![0; cluster.vms.len()];
        for (vm, rank) in vms.iter().zip(0..) {
            ranks[*vm] = rank;
        }
        StartOrder { vms, ranks }
    }

    /// The position of a unit's first VM.
    pub(super) fn unit_rank(&self, cluster: &Cluster, unit: UnitIndex) -> Option<u32> {
        cluster.unit(unit).vms.iter().map(|vm| self.ranks[*vm]).min()
    }
}

/// Pseudorandom orders of some VMs, which are the same in every run.
pub(super) struct Shuffler {
    vms: Vec<VmIndex>,
    random: Xorshift,
}

impl Shuffler {
    pub(super) fn new(vms: Vec<VmIndex>) -> Shuffler {
        Shuffler { vms, random: Xorshift::new(0x9e37_79b9_7f4a_7c15) }
    }

    /// The next order.
    pub(super) fn shuffle(&mut self) -> &[VmIndex] {
        for end in 1..self.vms.len() {
            self.vms.swap(end, self.random.below(end + 1));
        }
        &self.vms
    }
}

/// The distinct start orders to simulate, and the number of VMs with a known turn, which lead each.
/// The first order is shown in predictions.
pub(super) fn start_orders(
    plan: &Plan,
    cluster: &Cluster,
    is_configured: impl Fn(VmIndex) -> bool,
) -> (Vec<StartOrder>, usize) {
    let all: Vec<VmIndex> = (0..cluster.vms.len() as u32).map(VmIndex).collect();
    // The guarantee for an unknown scheduler covers every order.
    if plan.schedulers() == [Scheduler::Any] {
        return (vec![StartOrder::new(cluster, all)], 0);
    }
    let id = |vm: VmIndex| service_id(plan, cluster, vm);
    let (known, others): (Vec<_>, Vec<_>) =
        all.into_iter().partition(|vm| id(*vm).is_some() || is_configured(*vm));
    let known = sorted(&known, id);
    let by_name = sorted(&others, |vm| NameKey::new(cluster.vm_name(vm)));
    let smallest = sorted(&by_name, |vm| cluster.vms[vm].to_restart);
    let largest = sorted(&by_name, |vm| Reverse(cluster.vms[vm].to_restart));
    let mut orders = Vec::new();
    for others in [by_name, smallest, largest] {
        let order = StartOrder::new(cluster, [&known[..], &others].concat());
        if !orders.contains(&order) {
            orders.push(order);
        }
    }
    (orders, known.len())
}

/// Proxmox VE sorts service IDs as text: `ct:` before `vm:`, and `vm:1000` before `vm:101`.
fn service_id<'a>(plan: &'a Plan, cluster: &Cluster, vm: VmIndex) -> Option<(&'a str, &'a str)> {
    let vm = &cluster.vms[vm];
    let id = plan.vms[vm.group].id(vm.member).filter(|_| plan.platform == PlatformId::Proxmox)?;
    let (kind, number) = id.split_once(':').unwrap_or(("vm", id));
    // The ID of another platform does not become the VMID.
    number.bytes().all(|byte| byte.is_ascii_digit()).then_some((kind, number))
}
