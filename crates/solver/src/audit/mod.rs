//! Independent checker for placements and restart plans.
//!
//! It shares no code with the solvers. It sums the demands of single VMs in wide integers and
//! checks each rule separately. Every placement from a solver is checked before it is shown. One
//! that fails is withheld, and the result is undecided. Each check visits every VM once, so its
//! cost is small.

mod spares;

use std::collections::BTreeMap;
use std::fmt;

use crate::base::code;
use crate::cluster::Placement;

use crate::base::problem::{Place, Problem};
use crate::cluster::{AfterFailure, Cluster, Dimension, HostIndex, Planned, UnitIndex, VmIndex};

/// A fault that the checker found in a result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Violation {
    /// The unit has no host.
    NotPlaced(UnitIndex),
    /// The unit is on a host that failed, is out of service, or is none of its owners.
    Forbidden(UnitIndex, HostIndex),
    /// The host carries more than it has room for.
    Overfull(HostIndex, Dimension),
    /// Two members of an anti-affinity group share the host, or the place that begins with it.
    Together(HostIndex, String),
    /// The plan moves a unit that did not have to move, or does not know.
    Moved(UnitIndex),
    /// The unit is apart from others that it must share a host with.
    Apart(UnitIndex),
    /// No host that is kept empty can stand in for this one.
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
pub fn withheld(what: &str, violation: &Violation) -> Problem {
    Problem::warning(
        code::RESULT_NOT_VERIFIED,
        Place::Plan,
        format!(
            "{what} is not shown, because it failed Headroom's independent verification ({violation})."
        ),
        "Treat the result as undecided. Report this as a bug in Headroom, and attach the plan.",
    )
}

/// A VM that runs somewhere.
struct Running {
    unit: UnitIndex,
    vm: VmIndex,
    host: HostIndex,
    /// Whether it needs its demand for a restart there.
    is_restarted: bool,
    /// Whether it comes there, rather than running there already.
    arrives: bool,
}

/// Which VMs and hosts of a placement are judged.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    /// All VMs and all hosts.
    All,
    /// Only what arrives, and where it does: the user's own placement may break rules.
    Arriving,
}

/// Everything wrong with a placement of all units; empty: nothing.
///
/// ```
/// use headroom::audit;
/// use headroom::cluster::{HostIndex, Placement};
/// use headroom::validate::check;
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
    for group in &cluster.apart {
        let mut units = group.units.iter();
        let together = units
            .next()
            .and_then(|unit| planned.placement.host_of(*unit));
        let apart = units.find(|unit| planned.placement.host_of(**unit) != together);
        violations.extend(apart.map(|unit| Violation::Apart(*unit)));
    }
    violations.extend(spares::spares(cluster, failures, planned));
    violations
}

/// Everything wrong with what a placement adds to another one in which some units have no host,
/// or with what it changes in it without need.
pub fn completed(cluster: &Cluster, before: &Placement, after: &Placement) -> Vec<Violation> {
    let mut violations = Vec::new();
    let mut running = Vec::with_capacity(cluster.vms.len());
    for unit in cluster.unit_indices() {
        let (had, has) = (before.host_of(unit), after.host_of(unit));
        if had.is_some() && had != has {
            violations.push(Violation::Moved(unit));
        }
        if let Some(host) = has {
            push_running(cluster, &mut running, unit, host, had.is_none());
        }
    }
    check_state(cluster, &[], &running, Scope::Arriving, &mut violations);
    violations
}

fn push_running(
    cluster: &Cluster,
    running: &mut Vec<Running>,
    unit: UnitIndex,
    host: HostIndex,
    arrives: bool,
) {
    for vm in &cluster.units[unit].vms {
        running.push(Running {
            unit,
            vm: *vm,
            host,
            is_restarted: false,
            arrives,
        });
    }
}

/// The claimed outcome of a simultaneous failure, to be checked.
#[derive(Debug, Clone, Copy)]
pub struct Claimed<'a> {
    /// The hosts that fail.
    pub failed: &'a [HostIndex],
    /// Where each lost unit restarts.
    pub restarts: &'a [(UnitIndex, HostIndex)],
    /// Where surviving units are moved to.
    pub moves: &'a [(UnitIndex, HostIndex)],
    /// VMs that may stay down, and do.
    pub shed: &'a [VmIndex],
    /// Whether everything that must restart is said to.
    pub all_restart: bool,
}

/// Everything wrong with what is said to happen after a failure; empty: nothing.
///
/// Every VM that must restart has a host, nothing else moves that need not or may not, and
/// what stays down may do so.
pub fn outcome(cluster: &Cluster, placement: &Placement, outcome: Claimed) -> Vec<Violation> {
    let mut violations = Vec::new();
    let running = running_after(cluster, placement, outcome, &mut violations);
    check_state(
        cluster,
        outcome.failed,
        &running,
        Scope::All,
        &mut violations,
    );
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
    check_state(
        cluster,
        outcome.failed,
        &running,
        Scope::Arriving,
        &mut violations,
    );
    violations
}

fn running_after(
    cluster: &Cluster,
    placement: &Placement,
    outcome: Claimed,
    violations: &mut Vec<Violation>,
) -> Vec<Running> {
    let mut places: Vec<Option<HostIndex>> = vec![None; cluster.units.len()];
    for (unit, host) in outcome.restarts.iter().chain(outcome.moves) {
        if places[*unit].replace(*host).is_some() {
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
        let lost = outcome.failed.contains(&home);
        let place = places[unit];
        if place.is_some() {
            check_change(cluster, unit, lost, violations);
        }
        for vm in &cluster.units[unit].vms {
            let after = if is_shed[*vm] {
                None
            } else {
                after_failure(cluster, *vm, home, lost, place)
            };
            let entry = &cluster.vms[*vm];
            let (host, arrives) = match after {
                Some(known) => known,
                None => {
                    let may_stay_down = if is_shed[*vm] {
                        entry.sheddable
                    } else {
                        !entry.restarts
                    };
                    if !may_stay_down {
                        violations.push(Violation::NotPlaced(unit));
                    }
                    continue;
                }
            };
            running.push(Running {
                unit,
                vm: *vm,
                host,
                is_restarted: lost,
                arrives,
            });
        }
    }
    running
}

/// Where a VM runs after a failure, and whether it comes there; `None`: it stays
/// down.
fn after_failure(
    cluster: &Cluster,
    vm: VmIndex,
    home: HostIndex,
    lost: bool,
    place: Option<HostIndex>,
) -> Option<(HostIndex, bool)> {
    let vm = &cluster.vms[vm];
    match (lost, place) {
        (true, place) => place
            .filter(|_| vm.restarts || vm.restarts_if_room)
            .map(|host| (host, true)),
        (false, Some(host)) => Some((host, true)),
        (false, None) => Some((home, false)),
    }
}

/// Whether a unit is moved that may not be, or restarted although nothing of it restarts.
fn check_change(cluster: &Cluster, unit: UnitIndex, lost: bool, violations: &mut Vec<Violation>) {
    let vms = &cluster.units[unit].vms;
    let restarts = vms.iter().any(|vm| {
        let vm = &cluster.vms[*vm];
        vm.restarts || vm.restarts_if_room
    });
    let wrong = if lost {
        !restarts
    } else {
        !may_move(cluster, vms)
    };
    if wrong {
        violations.push(Violation::Moved(unit));
    }
}

/// Whether survivors that must share a host may be moved: that is permitted, and each of them
/// that must keep running would also restart.
fn may_move(cluster: &Cluster, vms: &[VmIndex]) -> bool {
    let stays = |vm: &VmIndex| {
        let vm = &cluster.vms[*vm];
        !vm.sheddable && !vm.restarts
    };
    cluster.after_failure == AfterFailure::Rearrange && !vms.iter().any(stays)
}

/// All violations in a sequence of live migrations from the current placement. Each target must be
/// allowed for the unit, have capacity at that point, and run no VM that a hard rule separates from
/// it.
pub fn moves(
    cluster: &Cluster,
    from: &[HostIndex],
    steps: impl IntoIterator<Item = (UnitIndex, HostIndex)>,
) -> Vec<Violation> {
    let mut at = from.to_vec();
    let mut used = vec![[0i128; Dimension::COUNT]; cluster.hosts.len()];
    let mut members: BTreeMap<(HostIndex, u32), u32> = BTreeMap::new();
    for (unit, host) in cluster.unit_indices().zip(from) {
        count_unit(cluster, unit, *host, 1, &mut used, &mut members);
    }
    let mut violations = Vec::new();
    for (unit, to) in steps {
        let from = std::mem::replace(&mut at[unit], to);
        count_unit(cluster, unit, from, -1, &mut used, &mut members);
        count_unit(cluster, unit, to, 1, &mut used, &mut members);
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
                let place = cluster.place_of(*group, to);
                let alone = members.get(&(place, *group)).is_none_or(|count| *count < 2);
                if cluster.is_hard(*group) && !alone {
                    let name = cluster.exclusion_groups[*group as usize].name.clone();
                    violations.push(Violation::Together(place, name));
                }
            }
        }
    }
    violations
}

/// Counts a unit on a host, or once less.
fn count_unit(
    cluster: &Cluster,
    unit: UnitIndex,
    host: HostIndex,
    sign: i128,
    used: &mut [[i128; Dimension::COUNT]],
    members: &mut BTreeMap<(HostIndex, u32), u32>,
) {
    for vm in &cluster.units[unit].vms {
        let claim = &cluster.vms[*vm].claim;
        for (sum, need) in used[host].iter_mut().zip(claim.demand.0) {
            *sum += sign * i128::from(need);
        }
        for group in &claim.exclusions {
            let place = cluster.place_of(*group, host);
            let count = members.entry((place, *group)).or_default();
            *count = count.saturating_add_signed(sign as i32);
        }
    }
}

/// Whether a host may run a VM when others have failed.
fn may_run(cluster: &Cluster, vm: VmIndex, host: HostIndex, failed: &[HostIndex]) -> bool {
    let allowed = cluster.vms[vm].claim.allowed;
    let allowed = allowed.map(|set| cluster.allowed_after(set, failed));
    cluster.hosts[host].in_service
        && allowed.is_none_or(|set| cluster.allowed_sets[set].contains(host))
}

/// Looks at what runs where.
fn check_state(
    cluster: &Cluster,
    failed: &[HostIndex],
    running: &[Running],
    scope: Scope,
    violations: &mut Vec<Violation>,
) {
    let mut used = vec![[0i128; Dimension::COUNT]; cluster.hosts.len()];
    // Hosts that something comes to, and those on which something starts or has been moved to:
    // there the platform keeps some memory free.
    let mut arrived = vec![false; cluster.hosts.len()];
    let mut started = vec![false; cluster.hosts.len()];
    let mut members: Vec<(HostIndex, u32, bool)> = Vec::new();
    for one in running {
        let at = one.host.position();
        let is_checked = one.arrives || scope == Scope::All;
        arrived[at] |= one.arrives;
        started[at] |= one.arrives || cluster.units[one.unit].home != Some(one.host);
        if is_checked && (failed.contains(&one.host) || !may_run(cluster, one.vm, one.host, failed))
        {
            violations.push(Violation::Forbidden(one.unit, one.host));
        }
        let vm = &cluster.vms[one.vm];
        let demand = if one.is_restarted {
            &vm.to_restart
        } else {
            &vm.claim.demand
        };
        for (sum, need) in used[at].iter_mut().zip(demand.0) {
            *sum += i128::from(need);
        }
        let groups = &cluster.vms[one.vm].claim.exclusions;
        let place = |group: &u32| cluster.place_of(*group, one.host);
        members.extend(
            groups
                .iter()
                .filter(|group| cluster.is_hard(**group))
                .map(|group| (place(group), *group, one.arrives)),
        );
    }
    check_groups(cluster, members, scope, violations);
    for (at, sums) in used.iter().enumerate() {
        if scope == Scope::Arriving && !arrived[at] {
            continue;
        }
        let entry = &cluster.hosts[at];
        for dimension in Dimension::ALL {
            let d = dimension as usize;
            let mut room = i128::from(entry.capacity.0[d]);
            if dimension == Dimension::Memory && !started[at] {
                room += i128::from(entry.kept_free_at_start);
            }
            if sums[d] > room {
                violations.push(Violation::Overfull(HostIndex(at as u32), dimension));
            }
        }
    }
}

/// Looks at the members of anti-affinity groups in each place that they must not share.
fn check_groups(
    cluster: &Cluster,
    mut members: Vec<(HostIndex, u32, bool)>,
    scope: Scope,
    violations: &mut Vec<Violation>,
) {
    members.sort_unstable();
    for same in members.chunk_by(|one, other| (one.0, one.1) == (other.0, other.1)) {
        let counts = scope == Scope::All || same.iter().any(|(_, _, arrives)| *arrives);
        if same.len() > 1 && counts {
            let name = cluster.exclusion_groups[same[0].1 as usize].name.clone();
            violations.push(Violation::Together(same[0].0, name));
        }
    }
}
