//! Small random clusters, and an exhaustive oracle for them.
//!
//! The oracle enumerates all sets of *failure units* (hosts that fail together), and backtracks
//! over every host for every displaced VM. Sequential failures are searched as a game tree, in
//! which some restart placement must survive every possible next failure.
//!
//! Invariant: the search has no budget or heuristic, so every result is exact.
//!
//! The search expects a case from [`Case::effective`], and identifies hosts and VMs by their
//! indices in it. Each failure has two steps. `displace` removes the affected VMs, and
//! `restart_all` searches for their new hosts. A *shed* VM is shut down to free capacity, and needs
//! no host.

mod affinity_domains;
mod all_fields;
mod capacity;
mod case;
pub mod fields;
mod quorum_and_storage;
mod random;
mod rules;
mod to_plan;
mod uniform;

pub use case::{Case, OracleHost, OracleVm};
use headroom_model::model::{AfterFailure, FailureOrder, HostState};
pub use quorum_and_storage::failure_combinations;
pub use random::{Random, case_count, cases, is_full, quarter, rotating, sample};

/// Decides by exhaustive search whether a [`Case`] survives failures.
pub struct Oracle<'a> {
    case: &'a Case,
}

/// The location of each VM, or `None` if it is not running.
type VmLocations = Vec<Option<VmLocation>>;

/// A VM's host, and whether it has restarted since the first failure, which may increase its
/// demand.
#[derive(Clone, Copy, PartialEq)]
struct VmLocation {
    host: usize,
    has_restarted: bool,
}

/// A VM that needs a host, because it restarts or may be moved.
#[derive(Clone, Copy)]
struct PendingVm {
    vm: usize,
    has_restarted: bool,
    /// The previous host, where the VM may stay even if that violates a rule. `None` if it has no
    /// surviving host.
    from: Option<usize>,
}

impl<'a> Oracle<'a> {
    pub fn new(case: &'a Case) -> Oracle<'a> {
        Oracle { case }
    }

    /// Groups the hosts in service into failure units.
    fn failure_units(&self) -> Vec<Vec<usize>> {
        let mut units: Vec<(Option<u64>, Vec<usize>)> = Vec::new();
        for (index, host) in self.case.hosts.iter().enumerate() {
            if host.state != HostState::InService {
                continue;
            }
            let domain = host.domain_at(self.case.failure_unit);
            match units
                .iter_mut()
                .find(|(unit_domain, _)| domain.is_some() && *unit_domain == domain)
            {
                Some((_, hosts)) => hosts.push(index),
                None => units.push((domain, vec![index])),
            }
        }
        units.into_iter().map(|(_, hosts)| hosts).collect()
    }

    /// Whether the cluster survives, with one result per set of `failures` units. For sequential
    /// failures, there is one result per unit that can fail first.
    pub fn survived(&self, failures: u32) -> Vec<bool> {
        if self.is_sequential(failures) {
            self.first_failures_survived(failures)
        } else {
            self.set_results(failures).collect()
        }
    }

    /// Whether each restart placement is final before the next failure is known.
    fn is_sequential(&self, failures: u32) -> bool {
        self.case.order == FailureOrder::OneAfterAnother
            && self.case.after_failure == AfterFailure::RestartOnly
            && failures > 1
    }

    /// Whether the cluster survives any `failures` failures. If surviving VMs may be moved, the
    /// order matters only if a VM needs more memory to restart than to run, because it may be moved
    /// to a host that fails next.
    pub fn all_survive(&self, failures: u32) -> bool {
        let order_matters = self.case.order == FailureOrder::OneAfterAnother
            && failures > 1
            && self.case.some_need_more_to_restart();
        if order_matters || self.is_sequential(failures) {
            self.first_failure_results(failures).all(|survived| survived)
        } else {
            self.set_results(failures).all(|survived| survived)
        }
    }

    /// Whether the cluster survives each set of `failures` simultaneous failures.
    fn set_results(&self, failures: u32) -> impl Iterator<Item = bool> {
        let units = self.failure_units();
        // A set is a bit mask over the failure units.
        let sets = (0u32..1 << units.len()).filter(move |set| set.count_ones() == failures);
        let is_overloaded = !fits(self.case, &current_locations(self.case), CapacityCheck::Current);
        let survives = move |set: u32| {
            let failing = (0..units.len()).filter(|unit| set >> unit & 1 == 1);
            let failed: Vec<usize> = failing.flat_map(|unit| units[unit].clone()).collect();
            failed.is_empty() || self.survives(&failed)
        };
        // Every subset of the failures must also be survivable. That is implied unless a placement
        // rule applies to fault domains or sites.
        let has_domain_affinity = self.case.vms.iter().any(|vm| vm.affinity_domains.len() > 1);
        let checks_subsets = self.case.has_domain_anti_affinity() || has_domain_affinity;
        let subsets =
            move |set: u32| (1..set).filter(move |subset| checks_subsets && subset & !set == 0);
        sets.map(move |set| !is_overloaded && survives(set) && subsets(set).all(&survives))
    }

    /// For each failure unit, whether the cluster survives every sequence of `failures` failures
    /// that starts with it. Searches the game tree even if surviving VMs may be moved.
    pub fn first_failures_survived(&self, failures: u32) -> Vec<bool> {
        self.first_failure_results(failures).collect()
    }

    fn first_failure_results(&self, failures: u32) -> impl Iterator<Item = bool> {
        let is_overloaded = !fits(self.case, &current_locations(self.case), CapacityCheck::Current);
        let units = self.failure_units().into_iter();
        units.map(move |first| {
            !is_overloaded
                && self.survives_sequence(&current_locations(self.case), &[], &first, failures)
        })
    }

    /// Whether some restart placement after the failure of `failing` survives all later failures.
    /// `failures_left` includes this failure.
    fn survives_sequence(
        &self,
        state: &VmLocations,
        already_failed: &[usize],
        failing: &[usize],
        failures_left: u32,
    ) -> bool {
        let mut failed = already_failed.to_vec();
        failed.extend(failing);
        self.move_options().iter().any(|moves_survivors| {
            let (mut state, pending) = self.displace(state, failing, *moves_survivors);
            restart_all(self.case, &failed, &mut state, (&pending, &pending), &mut |state| {
                let survives_next = |unit: &Vec<usize>| {
                    unit.iter().any(|host| failed.contains(host))
                        || self.survives_sequence(state, &failed, unit, failures_left - 1)
                };
                failures_left <= 1 || self.failure_units().iter().all(survives_next)
            })
        })
    }

    /// Whether the cluster survives the simultaneous failure of these hosts.
    pub fn survives(&self, failed: &[usize]) -> bool {
        self.move_options().iter().any(|moves_survivors| {
            let (mut state, pending) =
                self.displace(&current_locations(self.case), failed, *moves_survivors);
            restart_all(self.case, failed, &mut state, (&pending, &pending), &mut |_| true)
        })
    }

    /// The values of `moves_survivors` that the policy allows. A VM that violates a rule on its
    /// current host may stay there in either case.
    fn move_options(&self) -> &'static [bool] {
        match self.case.after_failure {
            AfterFailure::RestartOnly => &[false],
            AfterFailure::Rearrange => &[false, true],
        }
    }

    /// Removes the VMs that are shed or on a failed host, and with `moves_survivors` also all
    /// movable VMs. Returns the remaining locations and the VMs that need a host.
    fn displace(
        &self,
        state: &VmLocations,
        failed: &[usize],
        moves_survivors: bool,
    ) -> (VmLocations, Vec<PendingVm>) {
        let mut state = state.clone();
        let mut pending: Vec<PendingVm> = Vec::new();
        let before = state.clone();
        for (index, location) in before.into_iter().enumerate() {
            let Some(location) = location else { continue };
            let host_failed = failed.contains(&location.host);
            let vm = &self.case.vms[index];
            if self.case.is_shed(vm) {
                state[index] = None;
            } else if host_failed || (moves_survivors && self.is_movable(index)) {
                state[index] = None;
                if self.case.restarts(vm) {
                    let has_restarted = host_failed || location.has_restarted;
                    pending.push(PendingVm {
                        vm: index,
                        has_restarted,
                        from: (!host_failed).then_some(location.host),
                    });
                }
            }
        }
        (state, pending)
    }

    /// Whether a VM may be moved, which requires that HA restarts or sheds every VM of its affinity
    /// group.
    fn is_movable(&self, index: usize) -> bool {
        let vm = &self.case.vms[index];
        let is_in_group = |other: &&OracleVm| {
            other.is_active && vm.affinity.is_some() && other.affinity == vm.affinity
        };
        let is_pinned = |other: &OracleVm| !self.case.is_shed(other) && !self.case.restarts(other);
        !is_pinned(vm) && !self.case.vms.iter().filter(is_in_group).any(is_pinned)
    }

    /// Whether all unplaced VMs can be placed without moving the others.
    pub fn can_be_completed(&self) -> bool {
        let state = current_locations(self.case);
        let unplaced =
            (0..state.len()).filter(|vm| self.case.vms[*vm].is_active && state[*vm].is_none());
        let pending: Vec<PendingVm> =
            unplaced.map(|vm| PendingVm { vm, has_restarted: false, from: None }).collect();
        let mut state = state;
        restart_all(self.case, &[], &mut state, (&pending, &pending), &mut |_| true)
    }

    /// Whether these VMs satisfy all rules on their hosts, and the hosts have the capacity to start
    /// them.
    pub fn are_validly_placed(&self, vms: &[usize]) -> bool {
        let state = current_locations(self.case);
        let is_legal = |vm: &usize| {
            let host = self.case.vms[*vm].current_host;
            host.is_some_and(|host| satisfies_rules(self.case, &state, *vm, host, &[]))
        };
        vms.iter().all(is_legal) && fits(self.case, &state, CapacityCheck::Arrivals(vms))
    }

    /// Whether some placement survives any `failures` failures.
    pub fn placement_exists(case: &Case, failures: u32) -> bool {
        let mut case = case.clone();
        for vm in case.vms.iter_mut().filter(|vm| !vm.host_bound) {
            vm.current_host = None;
        }
        // If there are fewer failure units than failures, all of them fail.
        let units = Oracle::new(&case).failure_units().len() as u32;
        place_all(&mut case, 0, failures.min(units))
    }
}

fn current_locations(case: &Case) -> VmLocations {
    let location = |host| VmLocation { host, has_restarted: false };
    case.vms.iter().map(|vm| vm.current_host.map(location)).collect()
}

/// Tries every host for every VM from `index` on, and returns whether some placement survives.
fn place_all(case: &mut Case, index: usize, failures: u32) -> bool {
    if index == case.vms.len() {
        return Oracle::new(case).all_survive(failures);
    }
    if !case.vms[index].is_active {
        return place_all(case, index + 1, failures);
    }
    let original_host = case.vms[index].current_host;
    for host in 0..case.hosts.len() {
        if !is_in_service(case, host) {
            continue;
        }
        if case.vms[index].host_bound && original_host.is_some_and(|current| current != host) {
            continue;
        }
        case.vms[index].current_host = Some(host);
        // Ignore the VMs that the search has yet to place.
        let mut state = current_locations(case);
        for (other, location) in state.iter_mut().enumerate() {
            if other > index && !case.vms[other].host_bound {
                *location = None;
            }
        }
        let found = satisfies_rules(case, &state, index, host, &[])
            && fits(case, &state, CapacityCheck::FromScratch)
            && place_all(case, index + 1, failures);
        case.vms[index].current_host = original_host;
        if found {
            return true;
        }
    }
    false
}

fn is_in_service(case: &Case, host: usize) -> bool {
    case.hosts[host].state == HostState::InService
}

/// Tries every surviving host for each `remaining` VM, until `accept` returns true for a complete
/// placement. `all_pending` also includes the VMs that outer calls have placed.
fn restart_all(
    case: &Case,
    failed: &[usize],
    state: &mut VmLocations,
    (remaining, all_pending): (&[PendingVm], &[PendingVm]),
    accept: &mut dyn FnMut(&VmLocations) -> bool,
) -> bool {
    let Some((first, rest)) = remaining.split_first() else {
        // Check the rules again, because a VM that later stayed on its host was not checked against
        // earlier arrivals.
        let is_valid = |pending: &PendingVm| {
            let host = state[pending.vm].map(|location| location.host);
            host == pending.from
                || host.is_some_and(|host| satisfies_rules(case, state, pending.vm, host, failed))
        };
        return all_pending.iter().all(is_valid) && accept(state);
    };
    let hosts = (0..case.hosts.len()).filter(|host| is_in_service(case, *host));
    for host in hosts.filter(|host| !failed.contains(host)) {
        state[first.vm] = Some(VmLocation { host, has_restarted: first.has_restarted });
        let arrives = |pending: &&PendingVm| {
            let host = state[pending.vm].map(|location| location.host);
            host.is_some() && host != pending.from
        };
        let arrived = all_pending.iter().filter(arrives).map(|pending| pending.vm);
        if (first.from == Some(host) || satisfies_rules(case, state, first.vm, host, failed))
            && fits(case, state, CapacityCheck::Arrivals(&arrived.collect::<Vec<_>>()))
            && restart_all(case, failed, state, (rest, all_pending), accept)
        {
            state[first.vm] = None;
            return true;
        }
        state[first.vm] = None;
    }
    false
}

/// Whether VM `index` may run on `host`, given the other VMs' locations and the failed hosts.
/// Ignores free capacity.
fn satisfies_rules(
    case: &Case,
    state: &VmLocations,
    index: usize,
    host: usize,
    failed: &[usize],
) -> bool {
    let vm = &case.vms[index];
    let host_of = |other: usize| state[other].map(|location| location.host);
    let meets_anti_affinity = (0..state.len()).all(|other| {
        host_of(other).is_none_or(|other_host| {
            !case.violates_anti_affinity((index, host), (other, other_host))
        })
    });
    let meets_affinity = vm.affinity.is_none()
        || (0..state.len()).all(|other| {
            case.vms[other].affinity != vm.affinity
                || host_of(other).is_none_or(|other_host| other_host == host)
        });
    let permits = |set: &Option<Vec<usize>>| set.as_ref().is_none_or(|set| set.contains(&host));
    let is_surviving = |host: &usize| is_in_service(case, *host) && !failed.contains(host);
    // An affinity group runs in the first of its domains that has a surviving host.
    let mut domains = vm.affinity_domains.iter();
    let domain = domains.find(|hosts| hosts.iter().any(is_surviving));
    let is_in_domain = domain.is_none_or(|hosts| hosts.contains(&host));
    let has_processors = case.has_processors(vm.vcpus, host);
    let allowed = vm.is_fixed
        || (has_processors && permits(&vm.allowed) && permits(&vm.replica_hosts) && is_in_domain);
    meets_anti_affinity && meets_affinity && allowed
}

/// Selects the hosts whose capacity is checked, and the limit that applies.
#[derive(Clone, Copy)]
enum CapacityCheck<'a> {
    /// All hosts in the current placement. Running VMs may use the margin that must be free when a
    /// VM starts.
    Current,
    /// All hosts, with every VM newly started.
    FromScratch,
    /// Only the hosts on which these VMs start. Other hosts may already have been overloaded.
    Arrivals(&'a [usize]),
}

/// Whether all selected hosts are within their capacity.
fn fits(case: &Case, state: &VmLocations, check: CapacityCheck) -> bool {
    let mut vms: Vec<usize> = Vec::with_capacity(state.len());
    case.hosts.iter().enumerate().all(|(host, spec)| {
        let on_host = |vm: &usize| state[*vm].is_some_and(|location| location.host == host);
        let is_checked = match check {
            CapacityCheck::Current | CapacityCheck::FromScratch => true,
            CapacityCheck::Arrivals(vms) => vms.iter().any(on_host),
        };
        !is_checked || {
            vms.clear();
            vms.extend((0..state.len()).filter(on_host));
            let extra_kib = match check {
                CapacityCheck::Current if !vms.is_empty() => case.start_margin(),
                _ => 0,
            };
            fits_on_host(case, state, &vms, spec, extra_kib)
        }
    })
}

/// Whether these VMs fit on a host, with `extra_kib` added to the memory available for starting
/// VMs.
fn fits_on_host(
    case: &Case,
    state: &VmLocations,
    vms: &[usize],
    spec: &OracleHost,
    extra_kib: u64,
) -> bool {
    let sum = |demand: &dyn Fn(usize) -> u64| vms.iter().map(|vm| demand(*vm)).sum::<u64>();
    let memory = |vm: usize| {
        let has_restarted = state[vm].is_some_and(|location| location.has_restarted);
        let vm = &case.vms[vm];
        case.memory_demand(vm, has_restarted) + case.reservation_cost(vm, has_restarted)
    };
    // Memory is in KiB, and vCPUs are in thousandths.
    sum(&memory) <= case.memory_capacity(spec) + extra_kib
        && sum(&|vm| case.vms[vm].vcpus * 1_000) <= case.vcpu_capacity(spec)
        && sum(&|vm| case.vms[vm].reserved_mhz) <= spec.cores * spec.clock_mhz
        && sum(&|vm| case.vms[vm].gpus) <= spec.gpus
        && case.max_vms_per_host.is_none_or(|max| vms.len() as u64 <= max)
}
