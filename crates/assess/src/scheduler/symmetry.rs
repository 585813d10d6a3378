//! Failures from which a scheduler recovers in the same way.
//!
//! If no restarting VM has a rule or a preference, the guarantee depends only on their sizes and priorities, and on the
//! free capacities of the surviving hosts. Hosts that agree in these are interchangeable. That also holds for XCP-ng's
//! scheduler if memory alone decides (`xapi::ignores_names`).
//!
//! Proxmox VE and Pacemaker start VMs in an order, and break ties by host name. For them, a class is a run of
//! equal hosts that are adjacent by name. Whichever of them fail, the survivors form the same sequence, so every tie ends
//! the same way. Equal hosts also have equally many VMs in each *block*, a run of equal VMs in the start order, so the
//! sizes start in the same sequence.
//!
//! Invariant: only successes are reused, and only for failures with equally many hosts of each
//! class.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_solver::cluster::{HostIndex, VmIndex};

use super::layout::{Layout, RestartBatch};

/// The classes of interchangeable hosts, and the failures whose recovery is known to succeed.
pub struct Symmetry {
    /// The class of each host. `None` if one of its VMs has a rule or a preference.
    classes: Vec<Option<usize>>,
    /// The sorted classes of the failed hosts, for each successful recovery.
    successes: BTreeSet<Vec<usize>>,
}

/// The VMs in the first start order, each with its block. One with a rule has none.
pub(super) struct Blocks(Vec<(VmIndex, Option<u32>)>);

impl Blocks {
    /// The other start orders sort the first one by size, so they keep its blocks.
    pub(super) fn new(layout: &Layout) -> Blocks {
        let (cluster, simulator) = (layout.cluster, layout.simulator);
        let describe = |index: VmIndex| {
            let (vm, guest) = (&cluster.vms[index], simulator.guest(&cluster.vms[index]));
            let is_unconstrained = vm.claim.allowed.is_none()
                && vm.claim.exclusions.is_empty()
                && vm.unit.is_none_or(|unit| cluster.unit(unit).vms.len() == 1)
                && guest.rule_hosts.is_none()
                && guest.affinity_group.is_none();
            let flags = [vm.restarts, vm.restarts_if_room, vm.sheddable, vm.is_stopped];
            let sizes =
                (vm.claim.demand, vm.to_restart, guest.vcpus, guest.configured, guest.in_use);
            is_unconstrained.then_some((sizes, flags, vm.priority, simulator.has_known_turn(index)))
        };
        let (mut block, mut previous) = (0, None);
        let entries = simulator.orders[0].vms.iter().map(|&vm| {
            let description = describe(vm);
            block += u32::from(description != previous);
            previous = description;
            (vm, description.map(|_| block))
        });
        Blocks(entries.collect())
    }
}

impl Symmetry {
    /// Returns `None` if no two hosts are interchangeable.
    pub fn new(layout: &Layout) -> Option<Symmetry> {
        let mut signatures = Interner::default();
        let describe = |batch: &RestartBatch| {
            let claim = &batch.claim;
            let is_unconstrained = claim.allowed.is_none()
                && claim.exclusions.is_empty()
                && batch.preferred.is_empty();
            is_unconstrained.then_some((claim.demand, batch.priority as u8, batch.is_required))
        };
        let class = |host: HostIndex| {
            let mut vms: Vec<_> =
                layout.batches[host].iter().map(describe).collect::<Option<_>>()?;
            sort_by(&mut vms, Ord::cmp);
            Some(
                signatures
                    .insert_full((layout.hard.is_open(host), *layout.hard.on_host(host), vms))
                    .0,
            )
        };
        let classes: Vec<_> = layout.cluster.host_indices().map(class).collect();
        (signatures.len() < classes.iter().flatten().count())
            .then_some(Symmetry { classes, successes: BTreeSet::new() })
    }

    /// The classes for a scheduler that depends on names. Returns `None` if no two hosts are interchangeable.
    pub(super) fn by_name(layout: &Layout, blocks: &OnceCell<Blocks>) -> Option<Symmetry> {
        let (cluster, nodes) = (layout.cluster, &layout.simulator.nodes);
        let mut hosts = Vec::from_iter(cluster.host_indices());
        sort_by_key(&mut hosts, |host| nodes[*host].name_rank);
        let size = |host: HostIndex| {
            let (node, free) = (&nodes[host], &layout.hard);
            (free.is_open(host), *free.on_host(host), node.cpus, node.installed)
        };
        hosts.windows(2).any(|pair| size(pair[0]) == size(pair[1])).then_some(())?;

        // The blocks on each host, with their numbers of VMs. `None` if a VM has a rule or a preference.
        let mut contents: Vec<Option<Vec<(u32, u32)>>> = vec![Some(Vec::new()); hosts.len()];
        for &(index, block) in &blocks.get_or_init(|| Blocks::new(layout)).0 {
            let vm = &cluster.vms[index];
            let Some(host) = layout.host_of(index).or(vm.home.filter(|_| vm.unit.is_none())) else {
                continue;
            };
            match (block.filter(|_| layout.preferred(index).is_empty()), &mut contents[host]) {
                (Some(block), Some(counts)) => match counts.last_mut() {
                    Some((last, count)) if *last == block => *count += 1,
                    _ => counts.push((block, 1)),
                },
                (_, content) => *content = None,
            }
        }
        let (mut classes, mut has_equal_hosts) = (vec![None; hosts.len()], false);
        for (position, &host) in
            hosts.iter().enumerate().filter(|(_, host)| contents[**host].is_some())
        {
            let previous = position.checked_sub(1).map(|position| hosts[position]);
            let equal = previous
                .filter(|other| size(*other) == size(host) && contents[*other] == contents[host]);
            classes[host] = equal.map_or(Some(position), |other| classes[other]);
            has_equal_hosts |= equal.is_some();
        }
        has_equal_hosts.then_some(Symmetry { classes, successes: BTreeSet::new() })
    }

    fn key(&self, failed: &[HostIndex]) -> Option<Vec<usize>> {
        let mut key: Vec<usize> =
            failed.iter().map(|host| self.classes[*host]).collect::<Option<_>>()?;
        key.sort_unstable();
        Some(key)
    }

    /// Whether the recovery from an equivalent failure has succeeded.
    pub fn clears(&self, failed: &[HostIndex]) -> bool {
        self.key(failed).is_some_and(|key| self.successes.contains(&key))
    }

    /// Records a failure from which the cluster recovers.
    pub fn add_success(&mut self, failed: &[HostIndex]) {
        self.successes.extend(self.key(failed));
    }
}
