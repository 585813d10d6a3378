//! Brute-force storage oracle, which tries every distribution of an object's components over the
//! hosts. It reads only the plan and shares no code with the solver. It supports individually
//! listed hosts and a single pool.
//!
//! A *component* is a replica or a vote-only tiebreaker. Each is on a separate host, or in a
//! separate fault domain if there are enough, and some may be missing. Between sequential failures,
//! the data is rebuilt if every component has a location. The *external device* is the storage
//! array, or the witness of a pool that spans two domains.
//!
//! Invariant: storage counts as available only if it is available under the worst distribution.
//!
//! Hosts are indices into `plan.hosts`, and a *failure unit* is a set of hosts that fail together.
//! `plan.storage.apart` is the level that separates replicas. A host with `drives == Some(0)`
//! stores no data, and one with `None` has the pool's default number of drives.

use std::collections::BTreeSet;

use headroom_model::model::{
    FailureOrder, FailureUnit, HostState, Plan, Protection, StorageKind, VmGroup, Witness,
};
use headroom_solver::survival::Health;

use super::quorum_oracle::{
    ResolvedLocation, fails_with_unit, failure_units, is_initially_up, possible_locations,
};

/// The redundancy of an object.
struct Redundancy {
    /// The number of voting components.
    components: u32,
    /// The number of components that may be missing.
    max_missing: u32,
    replicas: u32,
}

fn redundancy(plan: &Plan) -> Redundancy {
    let kind = plan.storage.kind.unwrap_or_default();
    let (components, max_missing, replicas) = match (kind, plan.storage.protection) {
        // vSAN and Nutanix add tiebreakers to their replicas.
        (StorageKind::VsanOriginal | StorageKind::VsanExpress, Some(Protection::ThreeCopies)) => {
            (5, 2, 3)
        }
        (StorageKind::VsanOriginal | StorageKind::VsanExpress, _) => (3, 1, 2),
        (StorageKind::Nutanix, Some(Protection::ThreeCopies)) => (5, 2, 3),
        (StorageKind::Nutanix, _) => (3, 1, 2),
        // Two racks contain two or four replicas, so each rack counts as one component.
        (StorageKind::StorageSpacesDirect, _) if spans_two_domains(plan) => (2, 1, 2),
        // Ceph blocks writes unless two of the three replicas are up.
        (StorageKind::Ceph, Some(Protection::ThreeCopies)) => (3, 1, 3),
        (_, Some(Protection::ThreeCopies)) => (3, 2, 3),
        _ => (2, 1, 2),
    };
    Redundancy { components, max_missing, replicas }
}

/// Whether replicas are spread across racks or sites, and exactly two of those contain drives.
fn spans_two_domains(plan: &Plan) -> bool {
    let state = StorageState::before_rebuild(plan, ResolvedLocation::External);
    !matches!(plan.storage.apart, None | Some(FailureUnit::Host))
        && state.domains(&state.data_hosts).len() == 2
}

/// The state of the storage during a sequence of failures.
#[derive(Clone)]
struct StorageState<'a> {
    plan: &'a Plan,
    /// The location of the external device.
    device_location: ResolvedLocation,
    has_witness: bool,
    is_external_up: bool,
    /// The hosts that stored the data when it was last fully redundant.
    data_hosts: Vec<usize>,
    down: BTreeSet<usize>,
    /// Whether rebuilds wait for drained hosts to return.
    defers_rebuild: bool,
}

/// Whether storage stays available if any `failures` failure units fail while the `drained` hosts
/// are down.
///
/// The result is `IfElsewhere` if the plan does not specify the location of the external device, and
/// survival depends on it being in a third site.
pub fn survives(plan: &Plan, drained: &[usize], failures: u32) -> Health {
    if is_unusable(plan) {
        return Health::Lost;
    }
    // If each VM lists its replica hosts, draining alone stops only the VMs that have no replica
    // elsewhere.
    let lists_replica_hosts = plan.storage.kind == Some(StorageKind::Replicated)
        && plan.vms.iter().all(|vm| !vm.copies_on.is_empty());
    let drained = if lists_replica_hosts && failures == 0 { &[] } else { drained };
    let survives_at = |device_location: ResolvedLocation| {
        let mut state = StorageState::new(plan, device_location);
        state.drain(drained);
        let mut units = failure_units(plan);
        units.iter_mut().for_each(|unit| unit.retain(|host| !drained.contains(host)));
        units.retain(|unit| !unit.is_empty());
        // According to Microsoft, Storage Spaces Direct survives at most two failures.
        let exceeds_limit = plan.storage.kind == Some(StorageKind::StorageSpacesDirect)
            && failures > 2
            && units.len() > 2
            && !spans_two_domains(plan);
        !exceeds_limit && state.is_available() && state.survives(&units, failures)
    };
    let setting = match plan.storage.kind {
        Some(StorageKind::External) => plan.storage.place.as_ref(),
        _ => plan.policy.witness_place.as_ref(),
    };
    let candidates = possible_locations(plan, setting);
    let assumed_location = match candidates.as_slice() {
        [only] => only.clone(),
        _ => ResolvedLocation::External,
    };
    if candidates.into_iter().all(survives_at) {
        Health::Kept
    } else if survives_at(assumed_location) {
        Health::IfElsewhere
    } else {
        Health::Lost
    }
}

/// Whether storage stays available if `host` fails, but the rest of its fault domain does not.
pub fn survives_host_failure(plan: &Plan, host: usize) -> bool {
    let setting = match plan.storage.kind {
        Some(StorageKind::External) => plan.storage.place.as_ref(),
        _ => plan.policy.witness_place.as_ref(),
    };
    let device_location = match possible_locations(plan, setting).as_slice() {
        [only] => only.clone(),
        _ => ResolvedLocation::External,
    };
    let mut state = StorageState::new(plan, device_location.clone());
    state.down.insert(host);
    state.is_external_up &= device_location != ResolvedLocation::Host(host);
    !is_unusable(plan) && state.is_available()
}

/// Whether the data exceeds the capacity even without redundancy, or the platform does not support
/// the storage type.
fn is_unusable(plan: &Plan) -> bool {
    let storage = &plan.storage;
    if plan.unsupported_storage().is_some() {
        return true;
    }
    let used_bytes = |vm: &VmGroup| vm.disk_used.unwrap_or_default().bytes() * u64::from(vm.count);
    let raw_bytes = || {
        let storage_hosts = plan.hosts.iter().filter(|host| host.drives != Some(0)).count() as u64;
        Some(storage.drive_size?.bytes() * u64::from(storage.drives?) * storage_hosts)
    };
    let capacity = match storage.kind {
        Some(StorageKind::External) => storage.usable.map(|usable| usable.bytes()),
        _ => raw_bytes().filter(|capacity| *capacity > 0),
    };
    capacity.is_some_and(|capacity| plan.vms.iter().map(used_bytes).sum::<u64>() > capacity)
}

impl StorageState<'_> {
    /// The initial state, with the data of unavailable hosts rebuilt where possible.
    fn new(plan: &Plan, device_location: ResolvedLocation) -> StorageState<'_> {
        let mut state = StorageState::before_rebuild(plan, device_location);
        state.rebuild();
        state
    }

    /// The initial state, before the data of unavailable hosts is rebuilt.
    fn before_rebuild(plan: &Plan, device_location: ResolvedLocation) -> StorageState<'_> {
        let hosts = || plan.hosts.iter().enumerate();
        let has_drives = |index: &usize| plan.hosts[*index].drives != Some(0);
        let offline = hosts().filter(|(_, host)| host.state == HostState::Offline);
        let mut state = StorageState {
            plan,
            is_external_up: is_initially_up(plan, &device_location),
            device_location,
            has_witness: false,
            data_hosts: (0..plan.hosts.len()).filter(has_drives).collect(),
            down: offline.map(|(index, _)| index).collect(),
            defers_rebuild: false,
        };
        let supports_witness = matches!(
            plan.storage.kind,
            Some(StorageKind::VsanOriginal | StorageKind::VsanExpress | StorageKind::Nutanix)
        );
        state.has_witness = supports_witness
            && state.domains(&state.data_hosts).len() == 2
            && plan.policy.witness != Some(Witness::None);
        state
    }

    /// The name of a host's rack or site, whichever separates replicas. Without one, the host is
    /// its own domain.
    fn domain(&self, index: usize) -> String {
        let host = &self.plan.hosts[index];
        let domain = match self.plan.storage.apart {
            Some(FailureUnit::FaultDomain) => host.fault_domain.clone(),
            Some(FailureUnit::Site) => host.site.clone(),
            _ => None,
        };
        domain.unwrap_or_else(|| format!("host {index}"))
    }

    fn domains(&self, hosts: &[usize]) -> BTreeSet<String> {
        hosts.iter().map(|index| self.domain(*index)).collect()
    }

    /// The number of components on hosts, which excludes the witness.
    fn components(&self) -> u32 {
        redundancy(self.plan).components - u32::from(self.has_witness)
    }

    /// The maximum number of an object's components per domain and per host, if they are spread
    /// evenly.
    fn component_limits(&self, components: u32) -> (usize, usize) {
        let storage_hosts =
            (0..self.plan.hosts.len()).filter(|index| self.plan.hosts[*index].drives != Some(0));
        let storage_hosts: Vec<usize> = storage_hosts.collect();
        let components = components as usize;
        (
            components.div_ceil(self.domains(&storage_hosts).len().max(1)),
            components.div_ceil(storage_hosts.len().max(1)),
        )
    }

    /// The maximum number of an object's components on the `failed` hosts, over all distributions.
    fn max_components_on(&self, failed: &BTreeSet<usize>) -> u32 {
        /// Distributes `remaining` components over the data hosts from `index` on. `counts` has the
        /// number on each earlier host.
        fn distribute(
            state: &StorageState,
            index: usize,
            remaining: usize,
            counts: &mut Vec<usize>,
            failed: &BTreeSet<usize>,
        ) -> u32 {
            if remaining == 0 || index == state.data_hosts.len() {
                let missing =
                    (0..index).filter(|earlier| failed.contains(&state.data_hosts[*earlier]));
                // An incomplete distribution does not count.
                return if remaining == 0 {
                    missing.map(|earlier| counts[earlier]).sum::<usize>() as u32
                } else {
                    0
                };
            }
            let (max_per_domain, max_per_host) = state.component_limits(state.components());
            let domain = state.domain(state.data_hosts[index]);
            let same_domain =
                (0..index).filter(|earlier| state.domain(state.data_hosts[*earlier]) == domain);
            let in_domain: usize = same_domain.map(|earlier| counts[earlier]).sum();
            let limit = max_per_host.min(max_per_domain.saturating_sub(in_domain)).min(remaining);
            let results = (0..=limit).map(|components| {
                counts.push(components);
                let missing = distribute(state, index + 1, remaining - components, counts, failed);
                counts.pop();
                missing
            });
            results.max().unwrap_or(0)
        }
        distribute(self, 0, self.components() as usize, &mut Vec::new(), failed)
    }

    /// Whether a host serves storage I/O. According to the vendors, a vSAN host in maintenance
    /// contributes no storage, no I/O flows to the drives of a paused Storage Spaces Direct server,
    /// and a Nutanix controller VM in maintenance is part of no storage connection.
    fn serves_io(&self, host: usize) -> bool {
        let stops_in_maintenance = matches!(
            self.plan.storage.kind,
            Some(
                StorageKind::VsanOriginal
                    | StorageKind::VsanExpress
                    | StorageKind::StorageSpacesDirect
                    | StorageKind::Nutanix
            )
        );
        let is_stopped =
            stops_in_maintenance && self.plan.hosts[host].state == HostState::Maintenance;
        !is_stopped && !self.down.contains(&host)
    }

    /// Whether a Storage Spaces Direct server is paused. According to Microsoft, volumes stay
    /// incomplete until it resumes.
    fn has_paused_server(&self) -> bool {
        let mut hosts = self.plan.hosts.iter();
        self.plan.storage.kind == Some(StorageKind::StorageSpacesDirect)
            && hosts.any(|host| host.state == HostState::Maintenance && host.drives != Some(0))
    }

    /// Whether the data is accessible in this state. Trivially true if all hosts are down.
    fn is_available(&self) -> bool {
        let any_host_up = (0..self.plan.hosts.len()).any(|host| !self.down.contains(&host));
        if !any_host_up {
            return true;
        }
        if self.plan.storage.kind == Some(StorageKind::External) {
            return self.is_external_up;
        }
        let hosts = self.plan.hosts.len();
        // Every host counts as a Ceph monitor.
        let has_monitor_quorum = 2 * (hosts - self.down.len()) > hosts;
        let missing_witness = u32::from(self.has_witness && !self.is_external_up);
        let unavailable: BTreeSet<usize> =
            (0..hosts).filter(|host| !self.serves_io(*host)).collect();
        self.data_hosts.iter().any(|host| self.serves_io(*host))
            && (self.plan.storage.kind != Some(StorageKind::Ceph) || has_monitor_quorum)
            && self.max_components_on(&unavailable) + missing_witness
                <= redundancy(self.plan).max_missing
            && self.has_pool_quorum()
            && self.meets_ceph_min_size()
    }

    /// Ceph blocks writes if fewer than `min_size` replicas are up, even if none was lost.
    fn meets_ceph_min_size(&self) -> bool {
        let Redundancy { components, max_missing, .. } = redundancy(self.plan);
        let is_storage_up =
            |host: &usize| self.plan.hosts[*host].drives != Some(0) && !self.down.contains(host);
        let up = (0..self.plan.hosts.len()).filter(is_storage_up).count() as u32;
        self.plan.storage.kind != Some(StorageKind::Ceph) || up >= components - max_missing
    }

    /// Whether Storage Spaces Direct has pool quorum. According to Microsoft, each drive has a
    /// vote, and a witness breaks a tie. This adds a condition only if drive counts differ or a
    /// server is paused.
    fn has_pool_quorum(&self) -> bool {
        let plan = self.plan;
        let drives = |host: usize| match plan.hosts[host].drives {
            Some(0) => 0,
            specified => specified.or(plan.storage.drives).unwrap_or(0).max(1),
        };
        let drive_counts: Vec<u32> = (0..plan.hosts.len()).map(drives).collect();
        let is_down = |host: &usize| !self.serves_io(*host);
        let drives_down: u32 =
            (0..drive_counts.len()).filter(is_down).map(|host| drive_counts[host]).sum();
        let drives_up = drive_counts.iter().sum::<u32>() - drives_down;
        let witness = plan.policy.witness;
        let witness = witness.unwrap_or(plan.platform_facts().witness.value);
        plan.storage.kind != Some(StorageKind::StorageSpacesDirect)
            || drive_counts.iter().all(|drives| *drives == drive_counts[0])
                && !self.has_paused_server()
            || self.down.iter().all(|host| drive_counts[*host] == 0)
            || drives_up > drives_down
            || drives_up == drives_down && !matches!(witness, Witness::None | Witness::Disk)
    }

    /// Restores full redundancy on the remaining hosts, if every component has a location.
    fn rebuild(&mut self) {
        let up = (0..self.plan.hosts.len()).filter(|host| self.serves_io(*host));
        let up: Vec<usize> = up.filter(|host| self.plan.hosts[*host].drives != Some(0)).collect();
        // The limit counts only replicas, so a tiebreaker needs an additional domain.
        let (max_per_domain, _) = self.component_limits(redundancy(self.plan).replicas);
        let slots_per_domain = self.domains(&up).into_iter().map(|domain| {
            let hosts = up.iter().filter(|host| self.domain(**host) == domain);
            hosts.count().min(max_per_domain)
        });
        let is_possible = slots_per_domain.sum::<usize>() >= self.components() as usize
            && (!self.has_witness || self.is_external_up);
        if is_possible && !self.defers_rebuild && !self.has_paused_server() {
            self.data_hosts = up;
        }
    }

    /// Takes hosts down temporarily, along with an external device that runs on one of them.
    fn drain(&mut self, drained: &[usize]) {
        self.down.extend(drained);
        self.is_external_up &=
            !drained.iter().any(|host| self.device_location == ResolvedLocation::Host(*host));
        self.defers_rebuild = !drained.is_empty();
    }

    fn fail(&mut self, unit: &[usize]) {
        self.down.extend(unit);
        self.is_external_up &= !fails_with_unit(self.plan, &self.device_location, unit);
    }

    /// Whether storage stays available under every choice of `failures` more failures among
    /// `units`.
    fn survives(&self, units: &[Vec<usize>], failures: u32) -> bool {
        let is_sequential = self.plan.policy.failure_order == Some(FailureOrder::OneAfterAnother);
        failures == 0
            || (0..units.len()).all(|next| {
                let mut after = self.clone();
                after.fail(&units[next]);
                // Simultaneous failures are enumerated in one order, and checked only after the
                // last one.
                let rest = if is_sequential {
                    [&units[..next], &units[next + 1..]].concat()
                } else {
                    units[next + 1..].to_vec()
                };
                // Too few units remain to complete this set of failures.
                if rest.len() < failures as usize - 1 {
                    return true;
                }
                if is_sequential || failures == 1 {
                    if !after.is_available() {
                        return false;
                    }
                    // Replication targets are configured manually, so replicated disks are not
                    // rebuilt.
                    if self.plan.storage.kind != Some(StorageKind::Replicated) {
                        after.rebuild();
                    }
                }
                after.survives(&rest, failures - 1)
            })
    }
}
