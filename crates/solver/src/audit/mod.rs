//! Independent checker for placements and restart plans.
//!
//! It shares no code with the solvers. It sums the demands of single VMs in wide integers and
//! checks each rule separately. Each check visits every VM once, so its cost is small.
//!
//! A *unit* is one VM, or several that must share a host. A VM's *claim* is its demand, its allowed
//! hosts and its anti-affinity groups (`exclusions`). A *location* is the host, fault domain or
//! site that members of such a group must not share. A *shed* VM stays down or is shut down to free
//! capacity.
//!
//! Placements and outcomes are checked in two stages. The first lists the running VMs, and finds
//! missing or wrongly moved units. The second, `check_state`, checks rules and capacity. Migrations
//! are checked after every step instead.
//!
//! Invariant: every placement from a solver is checked before it is shown. One that fails is
//! withheld, and the result is undecided.

mod spares;

use std::collections::BTreeMap;
use std::fmt;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};

use crate::cluster::Placement;
use crate::cluster::{AfterFailure, Cluster, Dimension, HostIndex, Planned, UnitIndex, VmIndex};

/// A fault that the checker found in a result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Violation {
    /// The unit has no host.
    NotPlaced(UnitIndex),
    /// The unit is on a host that has failed, is out of service, or is not one of its allowed
    /// hosts.
    Forbidden(UnitIndex, HostIndex),
    /// The demand on the host exceeds its capacity in this dimension.
    Overfull(HostIndex, Dimension),
    /// Two members of the named anti-affinity group share a host, fault domain or site. A domain or
    /// site is identified by its first host.
    Together(HostIndex, String),
    /// The result moves or restarts a unit that must stay as it is, or lists a unit twice.
    Moved(UnitIndex),
    /// The unit is separated from the rest of its affinity group.
    Apart(UnitIndex),
    /// Too few spares can take over the VMs of this host.
    NoStandIn(HostIndex),
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Violation::NotPlaced(unit) => write!(f, "unit {} has no host", unit.0),
            Violation::Forbidden(unit, host) => {
                write!(f, "unit {} must not run on host {}", unit.0, host.0)
            }
            Violation::Overfull(host, dimension) => {
                write!(f, "host {} is short of {}", host.0, dimension.noun())
            }
            Violation::Together(host, group) => {
                write!(f, "members of {group} share host {}", host.0)
            }
            Violation::Moved(unit) => write!(f, "unit {} is moved unnecessarily", unit.0),
            Violation::NoStandIn(host) => write!(f, "no spare host can replace host {}", host.0),
            Violation::Apart(unit) => {
                write!(f, "unit {} is separated from its affinity group", unit.0)
            }
        }
    }
}

/// The warning shown in place of a result that failed the check.
pub fn withheld(subject: &str, violation: &Violation) -> Problem {
    Problem::warning(
        code::RESULT_NOT_VERIFIED,
        Place::Plan,
        format!(
            "{subject} is not shown, because it failed Headroom's independent verification ({violation})."
        ),
        "Treat the result as undecided. Report this as a bug in Headroom, and attach the plan.",
    )
}

/// A running VM in the state being checked.
struct RunningVm {
    unit: UnitIndex,
    vm: VmIndex,
    host: HostIndex,
    /// Whether its restart demand applies instead of its running demand.
    is_restarted: bool,
    /// Whether it is newly placed, moved or restarted on this host.
    arrives: bool,
}

/// Selects the VMs and hosts to check.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    /// All VMs and all hosts.
    All,
    /// Only arriving VMs and their hosts, because the user's own placement may already break rules.
    Arriving,
}

/// Returns all violations in a placement of all units. A valid placement has none.
///
/// ```
/// use headroom_solver::audit;
/// use headroom_solver::cluster::{HostIndex, Placement};
/// use headroom_solver::validate::check;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// let cluster = check(&plan).cluster.ok_or("the plan has errors")?;
/// let all_on_one = Placement(vec![Some(HostIndex(0)); cluster.units.len()]);
/// assert!(!audit::placement(&cluster, &all_on_one).is_empty());
/// # Ok::<(), &str>(())
/// ```
pub fn placement(cluster: &Cluster, placement: &Placement) -> Vec<Violation> {
    let mut violations = Vec::new();
    let mut running = Vec::with_capacity(cluster.vms.len());
    for unit in cluster.unit_indices() {
        match placement.host_of(unit) {
            Some(host) => {
                let arrives = cluster.units[unit].home != Some(host);
                push_running(cluster, &mut running, unit, host, arrives);
            }
            None => violations.push(Violation::NotPlaced(unit)),
        }
    }
    check_state(cluster, &[], &running, Scope::All, &mut violations);
    violations
}

/// All violations in a proposed placement. In addition to the placement check, units with affinity
/// must be together, and spare hosts must be able to replace the others.
pub fn planned(cluster: &Cluster, failures: u32, planned: &Planned) -> Vec<Violation> {
    let mut violations = placement(cluster, &planned.placement);
    // Only affinity groups that are currently split consist of several units.
    for group in &cluster.apart {
        let mut units = group.units.iter();
        let first_host = units.next().and_then(|unit| planned.placement.host_of(*unit));
        let separated = units.find(|unit| planned.placement.host_of(**unit) != first_host);
        violations.extend(separated.map(|unit| Violation::Apart(*unit)));
    }
    violations.extend(spares::check_spares(cluster, failures, planned));
    violations
}

/// Checks that `after` validly completes the partial placement `before`. Newly placed units must
/// satisfy capacities and rules, and units that already had a host must not move.
pub fn completed(cluster: &Cluster, before: &Placement, after: &Placement) -> Vec<Violation> {
    let mut violations = Vec::new();
    let mut running = Vec::with_capacity(cluster.vms.len());
    for unit in cluster.unit_indices() {
        let (old_host, new_host) = (before.host_of(unit), after.host_of(unit));
        if old_host.is_some() && old_host != new_host {
            violations.push(Violation::Moved(unit));
        }
        if let Some(host) = new_host {
            push_running(cluster, &mut running, unit, host, old_host.is_none());
        }
    }
    check_state(cluster, &[], &running, Scope::Arriving, &mut violations);
    violations
}

/// Appends the VMs of `unit` to `running`.
fn push_running(
    cluster: &Cluster,
    running: &mut Vec<RunningVm>,
    unit: UnitIndex,
    host: HostIndex,
    arrives: bool,
) {
    for vm in &cluster.units[unit].vms {
        running.push(RunningVm { unit, vm: *vm, host, is_restarted: false, arrives });
    }
}

/// The claimed outcome of a simultaneous failure, to be checked.
#[derive(Debug, Clone, Copy)]
pub struct Claimed<'a> {
    /// The hosts that fail.
    pub failed: &'a [HostIndex],
    /// The new host of each restarted unit.
    pub restarts: &'a [(UnitIndex, HostIndex)],
    /// The new host of each surviving unit that is moved.
    pub moves: &'a [(UnitIndex, HostIndex)],
    /// VMs that stay down or are shut down, as the policy permits.
    pub shed: &'a [VmIndex],
    /// Whether the outcome claims that every required restart succeeds.
    pub all_restart: bool,
}

/// Returns all violations in the claimed outcome of a failure.
///
/// In a valid outcome, every VM that must restart has a host, only movable units move, and VMs stay
/// down only if that is permitted.
pub fn outcome(cluster: &Cluster, placement: &Placement, outcome: Claimed) -> Vec<Violation> {
    let mut violations = Vec::new();
    let running = running_after(cluster, placement, outcome, &mut violations);
    check_state(cluster, outcome.failed, &running, Scope::All, &mut violations);
    violations
}

/// All violations caused by restarts and moves. Existing violations are ignored. A VM that stays
/// down is a violation only if the claim is that all restart.
pub fn restarts(cluster: &Cluster, placement: &Placement, outcome: Claimed) -> Vec<Violation> {
    let mut violations = Vec::new();
    let running = running_after(cluster, placement, outcome, &mut violations);
    if !outcome.all_restart {
        violations.retain(|violation| !matches!(violation, Violation::NotPlaced(_)));
    }
    check_state(cluster, outcome.failed, &running, Scope::Arriving, &mut violations);
    violations
}

/// Returns the VMs that run after the claimed outcome. Forbidden moves and missing restarts are
/// added to `violations`.
fn running_after(
    cluster: &Cluster,
    placement: &Placement,
    outcome: Claimed,
    violations: &mut Vec<Violation>,
) -> Vec<RunningVm> {
    let mut targets: Vec<Option<HostIndex>> = vec![None; cluster.units.len()];
    for (unit, host) in outcome.restarts.iter().chain(outcome.moves) {
        if targets[*unit].replace(*host).is_some() {
            violations.push(Violation::Moved(*unit));
        }
    }
    let mut is_shed = vec![false; cluster.vms.len()];
    for vm in outcome.shed {
        is_shed[*vm] = true;
    }
    let mut running = Vec::with_capacity(cluster.vms.len());
    for unit in cluster.unit_indices() {
        let Some(home) = placement.host_of(unit) else {
            continue;
        };
        let host_failed = outcome.failed.contains(&home);
        let target = targets[unit];
        if target.is_some() {
            check_change(cluster, unit, host_failed, violations);
        }
        for vm in &cluster.units[unit].vms {
            let destination = if is_shed[*vm] {
                None
            } else {
                host_after_failure(cluster, *vm, home, host_failed, target)
            };
            let entry = &cluster.vms[*vm];
            let (host, arrives) = match destination {
                Some(destination) => destination,
                None => {
                    let may_stay_down =
                        if is_shed[*vm] { entry.sheddable } else { !entry.restarts };
                    if !may_stay_down {
                        violations.push(Violation::NotPlaced(unit));
                    }
                    continue;
                }
            };
            running.push(RunningVm { unit, vm: *vm, host, is_restarted: host_failed, arrives });
        }
    }
    running
}

/// Returns the host of a VM after a failure and whether the VM is new there, or `None` if it stays
/// down. `target` is the host to which the outcome assigns its unit.
fn host_after_failure(
    cluster: &Cluster,
    vm: VmIndex,
    home: HostIndex,
    host_failed: bool,
    target: Option<HostIndex>,
) -> Option<(HostIndex, bool)> {
    let vm = &cluster.vms[vm];
    match (host_failed, target) {
        (true, target) => {
            target.filter(|_| vm.restarts || vm.restarts_if_room).map(|host| (host, true))
        }
        (false, Some(host)) => Some((host, true)),
        (false, None) => Some((home, false)),
    }
}

/// Reports a unit that is moved although it is immovable, or restarted although none of its VMs
/// restarts.
fn check_change(
    cluster: &Cluster,
    unit: UnitIndex,
    host_failed: bool,
    violations: &mut Vec<Violation>,
) {
    let vms = &cluster.units[unit].vms;
    let restarts = vms.iter().any(|vm| {
        let vm = &cluster.vms[*vm];
        vm.restarts || vm.restarts_if_room
    });
    let is_forbidden = if host_failed { !restarts } else { !may_move(cluster, vms) };
    if is_forbidden {
        violations.push(Violation::Moved(unit));
    }
}

/// Whether the VMs of a surviving unit may be moved. The policy must allow rearranging, and each VM
/// must be restartable or sheddable.
fn may_move(cluster: &Cluster, vms: &[VmIndex]) -> bool {
    let is_immovable = |vm: &VmIndex| {
        let vm = &cluster.vms[*vm];
        !vm.sheddable && !vm.restarts
    };
    cluster.after_failure == AfterFailure::Rearrange && !vms.iter().any(is_immovable)
}

/// All violations in a sequence of live migrations from the current placement. Each target must be
/// allowed for the unit, have capacity at that point, and run no VM that a hard rule separates from
/// it.
pub fn moves(
    cluster: &Cluster,
    from: &[HostIndex],
    steps: impl IntoIterator<Item = (UnitIndex, HostIndex)>,
) -> Vec<Violation> {
    let mut current_hosts = from.to_vec();
    let mut used = vec![[0i128; Dimension::COUNT]; cluster.hosts.len()];
    let mut members: BTreeMap<(HostIndex, u32), u32> = BTreeMap::new();
    for (unit, host) in cluster.unit_indices().zip(from) {
        tally_unit(cluster, unit, *host, 1, &mut used, &mut members);
    }
    let mut violations = Vec::new();
    for (unit, to) in steps {
        let source = std::mem::replace(&mut current_hosts[unit], to);
        tally_unit(cluster, unit, source, -1, &mut used, &mut members);
        tally_unit(cluster, unit, to, 1, &mut used, &mut members);
        let capacity = &cluster.hosts[to].capacity;
        for dimension in Dimension::ALL {
            let d = dimension as usize;
            if used[to][d] > i128::from(capacity.0[d]) {
                violations.push(Violation::Overfull(to, dimension));
            }
        }
        for vm in &cluster.units[unit].vms {
            let claim = &cluster.vms[*vm].claim;
            if !may_run(cluster, *vm, to, &[]) {
                violations.push(Violation::Forbidden(unit, to));
            }
            for group in &claim.exclusions {
                let location = cluster.group_location(*group, to);
                let is_alone = members.get(&(location, *group)).is_none_or(|count| *count < 2);
                if cluster.is_hard(*group) && !is_alone {
                    let name = cluster.exclusion_groups[*group as usize].name.clone();
                    violations.push(Violation::Together(location, name));
                }
            }
        }
    }
    violations
}

/// Adds a unit to the tallies of a host (`sign` = 1) or removes it (`sign` = -1). `members` counts
/// VMs by location and anti-affinity group.
fn tally_unit(
    cluster: &Cluster,
    unit: UnitIndex,
    host: HostIndex,
    sign: i128,
    used: &mut [[i128; Dimension::COUNT]],
    members: &mut BTreeMap<(HostIndex, u32), u32>,
) {
    for vm in &cluster.units[unit].vms {
        let claim = &cluster.vms[*vm].claim;
        for (sum, amount) in used[host].iter_mut().zip(claim.demand.0) {
            *sum += sign * i128::from(amount);
        }
        for group in &claim.exclusions {
            let location = cluster.group_location(*group, host);
            let count = members.entry((location, *group)).or_default();
            *count = count.saturating_add_signed(sign as i32);
        }
    }
}

/// Whether `host` is allowed to run `vm` after the `failed` hosts have failed.
fn may_run(cluster: &Cluster, vm: VmIndex, host: HostIndex, failed: &[HostIndex]) -> bool {
    let allowed = cluster.vms[vm].claim.allowed;
    let allowed = allowed.map(|set| cluster.allowed_after(set, failed));
    cluster.hosts[host].in_service
        && allowed.is_none_or(|set| cluster.allowed_sets[set].contains(host))
}

/// Checks the running VMs against allowed hosts, hard anti-affinity and capacity.
fn check_state(
    cluster: &Cluster,
    failed: &[HostIndex],
    running: &[RunningVm],
    scope: Scope,
    violations: &mut Vec<Violation>,
) {
    let mut used = vec![[0i128; Dimension::COUNT]; cluster.hosts.len()];
    let mut has_arrival = vec![false; cluster.hosts.len()];
    // A host has a start if it runs any VM that was not originally on it. Only such hosts must keep
    // the platform's minimum of free memory.
    let mut has_start = vec![false; cluster.hosts.len()];
    let mut members: Vec<GroupMember> = Vec::new();
    for instance in running {
        let host_index = instance.host.position();
        let is_checked = instance.arrives || scope == Scope::All;
        has_arrival[host_index] |= instance.arrives;
        has_start[host_index] |=
            instance.arrives || cluster.units[instance.unit].home != Some(instance.host);
        if is_checked
            && (failed.contains(&instance.host)
                || !may_run(cluster, instance.vm, instance.host, failed))
        {
            violations.push(Violation::Forbidden(instance.unit, instance.host));
        }
        let vm = &cluster.vms[instance.vm];
        let demand = if instance.is_restarted { &vm.to_restart } else { &vm.claim.demand };
        for (sum, amount) in used[host_index].iter_mut().zip(demand.0) {
            *sum += i128::from(amount);
        }
        let groups = &cluster.vms[instance.vm].claim.exclusions;
        let location_of = |group: &u32| cluster.group_location(*group, instance.host);
        members.extend(groups.iter().filter(|group| cluster.is_hard(**group)).map(|group| {
            GroupMember { location: location_of(group), group: *group, arrives: instance.arrives }
        }));
    }
    check_anti_affinity(cluster, members, scope, violations);
    for (host_index, sums) in used.iter().enumerate() {
        if scope == Scope::Arriving && !has_arrival[host_index] {
            continue;
        }
        let host = &cluster.hosts[host_index];
        for dimension in Dimension::ALL {
            let d = dimension as usize;
            let mut capacity = i128::from(host.capacity.0[d]);
            if dimension == Dimension::Memory && !has_start[host_index] {
                // `host.capacity` excludes this memory, but VMs that already run may use it.
                capacity += i128::from(host.kept_free_at_start);
            }
            if sums[d] > capacity {
                violations.push(Violation::Overfull(HostIndex(host_index as u32), dimension));
            }
        }
    }
}

/// A running VM's membership in a hard anti-affinity group.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct GroupMember {
    location: HostIndex,
    group: u32,
    arrives: bool,
}

/// Reports each location that has several members of one anti-affinity group.
fn check_anti_affinity(
    cluster: &Cluster,
    mut members: Vec<GroupMember>,
    scope: Scope,
    violations: &mut Vec<Violation>,
) {
    // The field order of `GroupMember` makes members with the same location and group adjacent.
    members.sort_unstable();
    for colocated in members.chunk_by(|a, b| (a.location, a.group) == (b.location, b.group)) {
        let is_checked = scope == Scope::All || colocated.iter().any(|member| member.arrives);
        if colocated.len() > 1 && is_checked {
            let name = cluster.exclusion_groups[colocated[0].group as usize].name.clone();
            violations.push(Violation::Together(colocated[0].location, name));
        }
    }
}
