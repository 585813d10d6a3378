//! The solver's input: a validated plan, converted to integers.
//!
//! Only [`crate::validate`] creates a [`Cluster`], which guarantees that every demand and capacity
//! is a nonnegative integer, that cluster-wide sums fit an `i64`, and that every index is valid.
//! Groups are expanded to single hosts and VMs. VMs that must share a host are merged into one
//! [`Unit`]. Equal units form a [`Kind`], because capacity depends only on kinds and counts.

use std::borrow::Cow;
use std::hash::{Hash, Hasher};

mod anchors;
pub(crate) mod build;
mod divided;
mod exclusion;
mod failure_units;
mod group_names;
mod host_set;
mod index;
mod kinds;
mod limits;
mod placement;
mod probe;
mod rooms;
mod rules;
mod size;
pub mod sizing;
mod soft_affinity;
mod staying;
mod storage;
mod today;
mod voters;

#[doc(hidden)]
pub use exclusion::Clash;
pub use exclusion::ExclusionGroup;
pub(crate) use failure_units::failure_units;
pub use host_set::HostSet;
pub use index::{HostIndex, KindIndex, UnitIndex, VmIndex};
pub use limits::PlatformLimit;
pub use placement::{Placement, Planned};
#[doc(hidden)]
pub use probe::{probe_vm, second_probe_vm};
pub use rooms::Rooms;
#[doc(hidden)]
pub use rules::{PlanRules, Rule};
pub use size::{Dimension, Size};
pub use soft_affinity::SoftAffinity;
pub use storage::{Holder, Storage};
pub(crate) use voters::uses_votequorum;
pub use voters::{Ballot, Stands, Voters, VotingUnit};

pub use crate::model::{AfterFailure, FailureOrder, Priority};

/// A checked plan in integers.
#[derive(Debug, Clone, PartialEq)]
pub struct Cluster {
    /// Every host, in the order of the plan.
    pub hosts: Vec<Host>,
    /// Every VM, in the order of the plan.
    pub vms: Vec<Vm>,
    /// What is placed as a whole: a VM, or VMs that must share a host.
    pub units: Vec<Unit>,
    /// Equal units.
    pub kinds: Vec<Kind>,
    /// The distinct sets of hosts that some unit is restricted to.
    pub allowed_sets: Vec<HostSet>,
    /// The anti-affinity groups, the hard ones first.
    pub exclusion_groups: Vec<ExclusionGroup>,
    /// Whether every anti-affinity group applies even if a VM must stay down for it. If not, some still
    /// may: see [`Cluster::is_hard`].
    pub exclusion_is_hard: bool,
    /// The number of hard anti-affinity groups if there are soft ones too, otherwise 0.
    hard_among_soft: u32,
    /// The soft affinity rules. Hard ones are part of the units and their allowed hosts.
    pub soft_affinity: Vec<SoftAffinity>,
    /// Which dimensions are limited, most telling first.
    pub dimensions: Vec<Dimension>,
    /// Failures to tolerate: k.
    pub failures: u32,
    /// What fails as one: single hosts, or the hosts of a fault domain. Only hosts in service.
    pub failure_units: Vec<FailureUnit>,
    /// What fails as one, as the policy says.
    pub failure_unit: crate::model::FailureUnit,
    /// Who votes.
    pub voters: Voters,
    /// What holds the disks of the VMs; `None`: the plan does not say it.
    pub storage: Vec<Storage>,
    /// How failures follow one another.
    pub failure_order: FailureOrder,
    /// What may move after a failure.
    pub after_failure: AfterFailure,
    /// The kind of VM that headroom is counted in.
    pub probe: KindIndex,
    /// Units that must share a host and do not: they count one by one as they run now, and as
    /// a whole of this kind where they are placed anew.
    pub apart: Vec<Apart>,
    /// The kind of a unit that needs nothing.
    pub nothing: KindIndex,
    /// For each kind, the one that its units count as while they are moved as they run: another
    /// one where they need more to restart.
    pub(crate) moved_as: Vec<KindIndex>,
    limits: limits::Limits,
    host_groups: group_names::GroupNames,
    /// The suffix that host labels omit.
    hidden_domain: String,
    vm_groups: group_names::GroupNames,
}

/// Units that must share a host and do not.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Apart {
    /// The kind that they are as a whole.
    pub kind: KindIndex,
    /// The units.
    pub units: Vec<UnitIndex>,
}

impl Apart {
    /// Whether its units share a host in this placement.
    pub fn is_joined_in(&self, placement: &Placement) -> bool {
        let mut hosts = self.units.iter().map(|unit| placement.host_of(*unit));
        let first = hosts.next();
        hosts.all(|host| Some(host) == first)
    }
}

/// Hosts that fail as one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailureUnit {
    /// The fault domain's name; `None`: a host that fails alone.
    pub name: Option<String>,
    /// The hosts, ascending.
    pub hosts: Vec<HostIndex>,
}

impl FailureUnit {
    /// A host that fails alone.
    pub fn host(host: HostIndex) -> FailureUnit {
        FailureUnit {
            name: None,
            hosts: vec![host],
        }
    }
}

/// One host.
#[derive(Debug, Clone, PartialEq)]
pub struct Host {
    /// The plan's host group.
    pub group: usize,
    /// Position in that group.
    pub member: u32,
    /// Room for VMs, after all reserves; zero when the host is not in service.
    pub capacity: Size,
    /// Memory in KiB that only VMs may use which run there already: what the platform keeps free at a start.
    pub kept_free_at_start: i64,
    /// How many vCPUs a VM has at most that starts there.
    pub most_vcpus: u32,
    /// Whether VMs may run there.
    pub in_service: bool,
    /// The first host of its fault domain: itself, if it is in none.
    pub fault_domain: HostIndex,
    /// The first host of its site: itself, if it is in none.
    pub site: HostIndex,
    /// The number of its kind of processor: VMs that run move to hosts of the same kind, and to those without one.
    pub processor: Option<u32>,
}

/// One VM.
#[derive(Debug, Clone, PartialEq)]
pub struct Vm {
    /// The plan's VM group.
    pub group: usize,
    /// Position in that group.
    pub member: u32,
    /// What it claims of its host while it runs, overhead included.
    pub claim: Claim,
    /// What it needs to restart: never less than while it runs.
    pub to_restart: Size,
    /// Where it runs now, if known and in service.
    pub home: Option<HostIndex>,
    /// The host in maintenance that it runs on still, and has to leave.
    pub leaves: Option<HostIndex>,
    /// The host that it was on and that is off: it has to start on another one.
    pub off: Option<HostIndex>,
    /// Whether it must be restarted when its host fails.
    pub restarts: bool,
    /// Whether it may stay down after a failure, or be shut down to make room.
    pub sheddable: bool,
    /// Whether it restarts when its host fails and there is room, although it may stay down.
    pub restarts_if_room: bool,
    /// Whether it is stopped, and only has to find room to be started.
    pub is_stopped: bool,
    /// Whether it moves while it runs, or saved: then it needs such a processor as it has.
    pub moves_running: bool,
    /// Whether only some hosts have a copy of its disks, which changes places with them when it moves.
    pub has_copies: bool,
    /// Which are restarted first.
    pub priority: Priority,
    /// The unit that it belongs to; `None`: stopped and not counted, or every host that may run it is
    /// out of service and it stays down.
    pub unit: Option<UnitIndex>,
}

/// One or more VMs that are placed together.
#[derive(Debug, Clone, PartialEq)]
pub struct Unit {
    /// Its kind.
    pub kind: KindIndex,
    /// Its VMs.
    pub vms: Vec<VmIndex>,
    /// Where it runs now, if known and in service.
    pub home: Option<HostIndex>,
    /// The host in maintenance that it runs on still, and has to leave.
    pub leaves: Option<HostIndex>,
    /// The host that it was on and that is off: it has to start on another one.
    pub off: Option<HostIndex>,
    /// Hosts to be preferred, best first.
    pub preferred: Vec<HostIndex>,
}

/// What equal units have in common.
///
/// While they run, VMs may need less than to restart (dynamic memory), never more. So for what
/// restarts of a unit: `least` ≤ `restart` ≤ `most`, and `running` ≤ `most`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Kind {
    /// What the unit claims of a host while all of it runs.
    pub running: Claim,
    /// What the part of it claims that must be restarted when its host fails.
    pub restart: Claim,
    /// What the part of it claims that keeps running when another host fails: less than all
    /// of it where VMs of low priority may be shut down.
    pub kept: Claim,
    /// What the part of it that restarts claims after a failure at least, whether it was lost
    /// or not: as much as while it runs.
    pub least: Claim,
    /// What is enough both to run and to restart all of it at once: an empty host can stand in for
    /// one whose units have that room.
    pub most: Claim,
    /// Whether any of it must be restarted after a failure.
    pub restarts: bool,
}

/// The other claims follow from these two for nearly all units, and each VM of a plan is looked up.
impl Hash for Kind {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.running.hash(state);
        self.restart.demand.hash(state);
    }
}

/// The resources that a VM or a unit uses on its host.
#[derive(Debug, Clone, Eq, Default)]
pub struct Claim {
    /// Room.
    pub demand: Size,
    /// To be one of these hosts, a position in [`Cluster::allowed_sets`]; `None`: any host.
    pub allowed: Option<usize>,
    /// That no other member of these groups is there, or in the place around it that they must
    /// not share: positions in [`Cluster::exclusion_groups`], ascending.
    pub exclusions: Vec<u32>,
}

/// Each VM of a plan is compared with others, and hardly any has groups. The comparison of two empty lists
/// is left to no `memcmp`: where that loads with a mask, an address of nothing costs 80 ns.
impl PartialEq for Claim {
    fn eq(&self, other: &Claim) -> bool {
        self.demand == other.demand
            && self.allowed == other.allowed
            && self.exclusions.iter().eq(&other.exclusions)
    }
}

impl Hash for Claim {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.demand, self.allowed, &self.exclusions).hash(state);
    }
}

impl Vm {
    /// The host that it is on now, in service or not, if that is known.
    pub fn now(&self) -> Option<HostIndex> {
        self.home.or(self.leaves).or(self.off)
    }
}

impl Unit {
    /// The host that it is on now, in service or not, if that is known.
    pub fn now(&self) -> Option<HostIndex> {
        self.home.or(self.leaves).or(self.off)
    }
}

impl Cluster {
    /// The host's name.
    pub fn host_name(&self, host: HostIndex) -> String {
        let host = &self.hosts[host];
        self.host_groups.member(host.group, host.member)
    }

    /// The host's name for sentences, tables and charts. See [`crate::model::HostLabels`].
    pub fn host_label(&self, host: HostIndex) -> String {
        let name = self.host_name(host);
        name.strip_suffix(&self.hidden_domain)
            .unwrap_or(&name)
            .to_owned()
    }

    /// The VM's name.
    pub fn vm_name(&self, vm: VmIndex) -> String {
        let vm = &self.vms[vm];
        self.vm_groups.member(vm.group, vm.member)
    }

    /// The names of a unit's VMs, joined by `+`.
    pub fn unit_name(&self, unit: UnitIndex) -> String {
        let names: Vec<String> = self.units[unit]
            .vms
            .iter()
            .map(|vm| self.vm_name(*vm))
            .collect();
        names.join(" + ")
    }

    /// Every host's position.
    pub fn host_indices(&self) -> impl Iterator<Item = HostIndex> + use<> {
        (0..self.hosts.len() as u32).map(HostIndex)
    }

    /// The hosts that are in service.
    pub fn hosts_in_service(&self) -> impl Iterator<Item = HostIndex> + '_ {
        self.host_indices()
            .filter(|host| self.hosts[*host].in_service)
    }

    /// Every unit's position.
    pub fn unit_indices(&self) -> impl Iterator<Item = UnitIndex> + use<> {
        (0..self.units.len() as u32).map(UnitIndex)
    }

    /// The host at this position.
    #[inline(always)]
    pub fn host(&self, host: HostIndex) -> &Host {
        &self.hosts[host]
    }

    /// The unit at this position.
    #[inline(always)]
    pub fn unit(&self, unit: UnitIndex) -> &Unit {
        &self.units[unit]
    }

    /// The kind at this position.
    #[inline(always)]
    pub fn kind(&self, kind: KindIndex) -> &Kind {
        &self.kinds[kind]
    }

    /// The kind of a unit.
    #[inline]
    pub fn kind_of(&self, unit: UnitIndex) -> &Kind {
        self.kind(self.unit(unit).kind)
    }

    /// The host that units of a kind cannot leave, where that is so: they have no other, and
    /// no part of them restarts.
    pub fn bound_to(&self, kind: KindIndex) -> Option<HostIndex> {
        let kind = self.kind(kind);
        let set = kind.running.allowed.filter(|_| !kind.restarts)?;
        let mut hosts = self.allowed_sets[set].iter();
        hosts.next().filter(|_| hosts.next().is_none())
    }

    /// The cluster with each set of units that must share a host merged into its first unit. The
    /// others have zero demand.
    pub fn together(&self) -> Cow<'_, Cluster> {
        if self.apart.is_empty() {
            return Cow::Borrowed(self);
        }
        let mut cluster = self.clone();
        for group in &self.apart {
            let mut vms = Vec::new();
            for unit in &group.units {
                let unit = &mut cluster.units[*unit];
                unit.kind = self.nothing;
                vms.append(&mut unit.vms);
            }
            if let Some(first) = group.units.first() {
                let first = &mut cluster.units[*first];
                first.kind = group.kind;
                first.vms = vms;
            }
        }
        Cow::Owned(cluster)
    }

    /// The cluster in which those units are one that must share a host and do in this placement;
    /// `None`: none come together there.
    pub fn together_in(&self, placement: &Placement) -> Option<Cluster> {
        let mut cluster = self.clone();
        cluster.apart.retain(|group| group.is_joined_in(placement));
        (!cluster.apart.is_empty()).then(|| cluster.together().into_owned())
    }

    /// The cluster in which preferred owners are the only ones, as long as nothing fails.
    pub fn with_preferences(&self) -> Option<Cluster> {
        if self.units.iter().all(|unit| unit.preferred.is_empty()) {
            return None;
        }
        let mut cluster = self.clone();
        for unit in &mut cluster.units {
            let mut kind = self.kind(unit.kind).clone();
            let allowed = |host: &HostIndex| self.is_allowed(&kind.running, *host);
            let preferred = unit.preferred.iter().copied().filter(allowed);
            let set = HostSet::of(self.hosts.len(), preferred);
            if !set.is_empty() {
                let before = unit.kind;
                kind.running.allowed = Some(position_of(&mut cluster.allowed_sets, set));
                kind.most.allowed = kind.running.allowed;
                unit.kind = KindIndex(position_of(&mut cluster.kinds, kind) as u32);
                if unit.kind.position() == cluster.moved_as.len() {
                    let moved_as = Some(self.moved_as(before)).filter(|kind| *kind != before);
                    cluster.moved_as.push(moved_as.unwrap_or(unit.kind));
                }
            }
        }
        Some(cluster)
    }

    /// The resources that a unit uses on the host where it restarts.
    pub fn restarted_claim(&self, kind: KindIndex) -> &Claim {
        let kind = self.kind(kind);
        if kind.restarts {
            &kind.restart
        } else {
            &kind.running
        }
    }

    /// Whether units of a kind may be moved to free capacity after a failure. All their running VMs
    /// must be restartable.
    pub fn is_movable(&self, kind: KindIndex) -> bool {
        let kind = self.kind(kind);
        kind.restarts && kind.kept == kind.least
    }

    /// The kind that units of this kind count as while they are moved as they run.
    #[doc(hidden)]
    pub fn moved_as(&self, kind: KindIndex) -> KindIndex {
        self.moved_as.get(kind.position()).copied().unwrap_or(kind)
    }

    /// Whether some units need more to restart than to go on running.
    pub(crate) fn some_need_more_to_restart(&self) -> bool {
        let kinds = (0..self.moved_as.len() as u32).map(KindIndex);
        kinds.into_iter().any(|kind| self.moved_as(kind) != kind)
    }

    /// Whether any VM must be restarted after a failure: without one there is nothing to be survived.
    pub fn must_restart_any(&self) -> bool {
        self.vms.iter().any(|vm| vm.restarts)
    }

    /// Whether VMs may be shut down after a failure.
    pub fn sheds(&self) -> bool {
        self.vms.iter().any(|vm| vm.sheddable)
    }

    /// Whether a claim permits a host, by possible owners and the host's state.
    pub fn is_allowed(&self, claim: &Claim, host: HostIndex) -> bool {
        self.host(host).in_service
            && claim
                .allowed
                .is_none_or(|set| self.allowed_sets[set].contains(host))
    }
}

/// Where a thing is in a list, at the end if it is new.
fn position_of<T: PartialEq>(list: &mut Vec<T>, thing: T) -> usize {
    match list.iter().position(|known| *known == thing) {
        Some(position) => position,
        None => {
            list.push(thing);
            list.len() - 1
        }
    }
}
