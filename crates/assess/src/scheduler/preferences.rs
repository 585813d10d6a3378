//! Restart preferences: a restart host for as few VMs as needed, so that the platform's scheduler
//! succeeds after any single host failure.
//!
//! A *pin* is a trial preference. For each unsuccessful recovery, VMs are greedily pinned to their
//! hosts in Headroom's own restart plan, the largest first, until the simulation succeeds. Pins
//! that are not needed are then removed.
//!
//! Invariant: every host whose recovery is not confirmed with the final pins is reported as
//! unresolved. The number of pins need not be minimal.

use std::collections::BTreeMap;

use headroom_model::base::sorting::{set_of, sort_by_key};
use headroom_model::edit::names::split_vm_group;
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Dimension, FailureOrder, HostIndex, Placement, VmIndex};
use headroom_solver::survival::{ClusterHealth, FailureOutcome};

use super::budget::Budget;
use super::engine::{Engine, Judgment};
use super::layout::Layout;
use super::restrictions::{self, Restriction};
use super::simulator::Simulator;

/// The search stops shortening the list after this many steps. The list is valid regardless.
const MAX_STEPS: u64 = 100_000_000;
/// The steps that a trial may search for an order that strands a VM. Pins that need more are no clear fix.
const TRIAL_SEARCH_STEPS: u64 = 30_000;

/// After this many steps, a search for [`PreferenceGoal::Target`] ends at the first failure that its pins do not resolve.
const PATIENT_STEPS: u64 = 2_000_000;

/// How many of a host's largest VMs are tried as the only pin, on every other host.
const MAX_SINGLE_PINS: usize = 4;

/// What restart preferences must achieve to be of use.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PreferenceGoal {
    /// Each host whose failure they resolve is a gain.
    AnyHost,
    /// The plan must meet its target with them. A long search gives up once that is out of reach.
    Target,
}

/// A restart host for one VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Preference {
    /// The VM.
    pub vm: VmIndex,
    /// The host that it runs on.
    pub home: HostIndex,
    /// The host that it restarts on when `home` fails.
    pub restart: HostIndex,
}

/// The restart preferences of a placement.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Preferences {
    /// The preferences, in the order of the plan's VMs.
    pub list: Vec<Preference>,
    /// The hosts for whose failure a successful recovery is still not confirmed.
    pub unresolved: Vec<HostIndex>,
    /// The rules that keep VMs on the hosts that have their disks. The preferences rely on them.
    pub restrictions: Vec<Restriction>,
}

impl Preferences {
    /// The number of VMs that get a preference or a restriction.
    pub fn vm_count(&self) -> usize {
        let restricted = self.restrictions.iter().map(|rule| rule.vm);
        set_of(self.list.iter().map(|pin| pin.vm).chain(restricted)).len()
    }

    /// Like [`with_preferences`], and with the restrictions as possible owners.
    pub fn applied_to(&self, plan: &Plan, cluster: &Cluster) -> Plan {
        with_owners(plan, cluster, &self.list, &self.restrictions)
    }
}

/// Finds restart preferences for every single host failure. VMs that already have preferred owners
/// keep them, and so do VMs whose Proxmox VE rules cannot be combined with a preference.
pub fn restart_preferences(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    goal: PreferenceGoal,
    effort: Effort,
) -> Preferences {
    let mut simulator = Simulator::new(plan, cluster);
    let restrictions = restrictions::find(plan, &simulator, cluster, placement);
    if !restrictions.is_empty() {
        simulator.separate_groups(cluster);
    }
    for rule in &restrictions {
        simulator.guests[rule.vm].rule_hosts = Some(rule.hosts.clone());
    }
    let pairs_from = |home| cluster.host_indices().map(|restart| [home, restart]).collect();
    let pairs: Vec<_> = cluster.host_indices().map(pairs_from).collect();
    let mut search = PinSearch {
        engine: Engine::new(Layout::new(&simulator, cluster, placement)),
        cluster,
        pairs: &pairs,
        steps: 0,
    };
    let mut unresolved = search.failing_hosts();
    if !simulator.honors_preferences {
        let list = Vec::new();
        return Preferences { list, unresolved, restrictions };
    }
    let mut list: Vec<Preference> = Vec::new();
    // A Pacemaker preference changes the order of resources, and so may affect another failure.
    for _ in 0..3 {
        let previous_count = list.len();
        for host in &unresolved {
            if list.iter().any(|pin| pin.home == *host) || search.succeeds(&[*host]) {
                continue;
            }
            let outcome = FailureOutcome::simulate(
                cluster,
                placement,
                &[*host],
                ClusterHealth::HEALTHY,
                effort,
            );
            let pins =
                outcome.restarted().map(|(vm, restart)| Preference { vm, home: *host, restart });
            let pins = pins.filter(|pin| can_pin(plan, cluster, pin.vm)).collect();
            let (pins, previous) = (search.resolve(*host, pins), list.last().map(|pin| pin.home));
            if goal == PreferenceGoal::Target
                && search.steps > PATIENT_STEPS
                && (pins.is_empty()
                    || previous.is_some_and(|other| search.fails_with(other, *host)))
            {
                return Preferences { list: Vec::new(), unresolved, restrictions };
            }
            list.extend(pins);
        }
        if list.len() == previous_count {
            break;
        }
        unresolved = search.failing_hosts();
    }
    sort_by_key(&mut list, |pin| pin.vm);
    Preferences { list, unresolved, restrictions }
}

fn can_pin(plan: &Plan, cluster: &Cluster, index: VmIndex) -> bool {
    let vm = &cluster.vms[index];
    let group = &plan.vms[vm.group];
    // Proxmox VE permits one node affinity rule for each VM, and none with several priorities for
    // a VM in a resource affinity rule.
    let has_rule = !group.possible_owners.is_empty()
        || !group.rules.is_empty()
        || group.affinity.is_some()
        || group.anti_affinity.is_some();
    vm.restarts
        && group.preferred_owners.is_empty()
        && !(has_rule && plan.platform == PlatformId::Proxmox)
}

/// The engine with the pins that are being tried.
struct PinSearch<'a> {
    engine: Engine<'a>,
    cluster: &'a Cluster,
    /// `pairs[home][restart]` is `[home, restart]`. The engine borrows these as lists of preferred
    /// hosts.
    pairs: &'a [Vec<[HostIndex; 2]>],
    steps: u64,
}

impl PinSearch<'_> {
    fn set_pinned(&mut self, pins: &[Preference], is_pinned: bool) {
        let pairs = self.pairs;
        self.engine.pin(pins.iter().map(|pin| {
            let hosts: &[HostIndex] = &pairs[pin.home.position()][pin.restart];
            (pin.vm, if is_pinned { hosts } else { &[] })
        }));
    }

    /// Whether two hosts must be able to fail together, and their recovery does not succeed.
    fn fails_with(&mut self, first: HostIndex, second: HostIndex) -> bool {
        self.cluster.target() > 1
            && self.cluster.failure_order != FailureOrder::OneAfterAnother
            && !self.succeeds(&[first, second])
    }

    fn succeeds(&mut self, failed: &[HostIndex]) -> bool {
        let mut budget = Budget::with_search_steps(TRIAL_SEARCH_STEPS);
        let succeeds = self.engine.succeeds(failed, &mut budget);
        self.steps += budget.used + 10 * self.cluster.vms.len() as u64;
        succeeds
    }

    /// The hosts for whose failure a successful recovery is not confirmed with the current pins.
    fn failing_hosts(&self) -> Vec<HostIndex> {
        let (engine, bounds) = (&self.engine, self.engine.bounds(1));
        let mut budget = Budget::new(engine.layout.simulator.has_long_budget);
        let mut hosts: Vec<HostIndex> = self.cluster.hosts_in_service().collect();
        hosts.retain(|host| {
            let judgment = engine.judge_with(&bounds, &[*host], false, &mut budget);
            !matches!(judgment, Judgment::Succeeds)
        });
        hosts
    }

    /// Whether the recovery from the failure of `host` succeeds with these pins. They stay set if
    /// it does.
    fn try_pins(&mut self, host: HostIndex, pins: &[Preference]) -> bool {
        self.set_pinned(pins, true);
        let succeeds = self.succeeds(&[host]);
        if !succeeds {
            self.set_pinned(pins, false);
        }
        succeeds
    }

    /// Sets and returns the pins that resolve one failure. The result is empty if none were found.
    fn resolve(&mut self, host: HostIndex, mut pins: Vec<Preference>) -> Vec<Preference> {
        let vms = &self.cluster.vms;
        sort_by_key(&mut pins, |pin| -vms[pin.vm].to_restart[Dimension::Memory]);
        let targets: Vec<HostIndex> = self.cluster.hosts_in_service().collect();
        // Small clusters only: one pin outside Headroom's plan is often enough there.
        let single_pin_count = if targets.len() <= 16 { MAX_SINGLE_PINS } else { 0 };
        for pin in pins.iter().take(single_pin_count) {
            for restart in targets.iter().copied().filter(|to| *to != host) {
                let single = [Preference { restart, ..*pin }];
                if self.steps < MAX_STEPS && self.try_pins(host, &single) {
                    return single.to_vec();
                }
            }
        }
        // Double the number of pins until the recovery succeeds.
        let mut length = 1;
        while !self.try_pins(host, &pins[..length.min(pins.len())]) {
            if length >= pins.len() {
                return Vec::new();
            }
            length *= 2;
        }
        pins.truncate(length);
        // Remove pins one at a time until all the remaining ones are needed.
        loop {
            let previous_count = pins.len();
            for index in (0..previous_count).rev() {
                if self.steps >= MAX_STEPS {
                    return pins;
                }
                self.set_pinned(&pins[index..=index], false);
                if self.succeeds(&[host]) {
                    pins.remove(index);
                } else {
                    self.set_pinned(&pins[index..=index], true);
                }
            }
            if pins.len() == previous_count {
                return pins;
            }
        }
    }
}

/// The plan with these preferences as preferred owners: the present host, then the restart host.
/// Groups are split into single VMs where needed. VMs and hosts keep their indices.
pub fn with_preferences(plan: &Plan, cluster: &Cluster, preferences: &[Preference]) -> Plan {
    with_owners(plan, cluster, preferences, &[])
}

/// The new owners of one VM. A field of `None` leaves them unchanged.
#[derive(Default)]
struct Owners {
    preferred: Option<Vec<String>>,
    possible: Option<Vec<String>>,
}

fn with_owners(
    plan: &Plan,
    cluster: &Cluster,
    preferences: &[Preference],
    restrictions: &[Restriction],
) -> Plan {
    let mut owners: BTreeMap<(usize, u32), Owners> = BTreeMap::new();
    let key = |vm: VmIndex| (cluster.vms[vm].group, cluster.vms[vm].member);
    let names = |hosts: &[HostIndex]| hosts.iter().map(|host| cluster.host_name(*host)).collect();
    for pin in preferences {
        owners.entry(key(pin.vm)).or_default().preferred = Some(names(&[pin.home, pin.restart]));
    }
    for rule in restrictions {
        owners.entry(key(rule.vm)).or_default().possible = Some(names(&rule.hosts));
    }
    let mut changed = plan.clone();
    // Go in descending order, because splitting a group shifts the indices after it.
    for ((group, member), new_owners) in owners.into_iter().rev() {
        if changed.vms[group].count > 1 {
            split_vm_group(&mut changed, group);
        }
        let vm = &mut changed.vms[group + member as usize];
        if let Some(preferred) = new_owners.preferred {
            vm.preferred_owners = preferred;
        }
        if let Some(possible) = new_owners.possible {
            vm.possible_owners = possible;
        }
    }
    changed
}
