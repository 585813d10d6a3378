//! Greedy load balancing, which moves VMs from hosts above a load threshold to the emptiest
//! permitted host, with as few moves as it can.
//!
//! The thresholds of 80%, 70% and 60% are those of Windows Server, and apply here to every
//! platform. Load is memory, and also vCPUs if the plan has a vCPU-to-core limit.
//!
//! Invariant: moves are recommended only if the cluster tolerates as many failures afterward and no
//! check gets worse.

use std::cmp::Reverse;

use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::{Assessment, Basis};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, Placement, UnitIndex};

use super::moves::{Moves, moves_towards};
use super::recommendation::record::moves_to;
use super::recommendation::{Baseline, Checked};

/// The load thresholds of Windows Server in percent, the default first. VMs leave a host that
/// exceeds the threshold.
pub const LEVELS: [u32; 3] = [80, 70, 60];

/// The load of the hosts, and the moves that would balance it.
#[derive(Debug, Clone)]
pub struct Balance {
    /// The solver's model of the plan.
    pub cluster: Cluster,
    /// The fullest host and how much of its memory or vCPUs is in use, in percent.
    pub fullest: (HostIndex, u32),
    /// Whether that is memory or vCPUs.
    pub fullest_in: Dimension,
    /// The host with the highest vCPU-to-core ratio, and that ratio in hundredths. `None` if it is
    /// at most 1:1, or if the plan limits vCPUs so that they count as load.
    pub uncounted: Option<(HostIndex, u64)>,
    /// The emptiest host and its load in percent.
    pub emptiest: (HostIndex, u32),
    /// The result for each threshold in [`LEVELS`].
    pub levels: Vec<Level>,
}

/// The result of balancing to one load threshold.
#[derive(Debug, Clone)]
pub struct Level {
    /// The threshold for memory and vCPU load, in percent.
    pub percent: u32,
    /// The number of hosts that are currently above the threshold.
    pub above: u32,
    /// The number of hosts that remain above it after the moves.
    pub left: u32,
    /// The moves in order. `None` if no move helps, or if the moves would make the cluster less
    /// safe.
    pub moves: Option<Moves>,
    /// The number of failures that the cluster tolerates after the moves.
    pub survives: Option<u32>,
    /// The plan in which the VMs have moved.
    pub plan: Option<Plan>,
    /// The verdict for that plan, or the present one if nothing moves.
    pub summary: Summary,
}

/// Measures the load of the hosts, and finds moves that balance it. Returns `None` if the plan has
/// no current placement.
pub(crate) fn search(plan: &Plan, assessment: &Assessment, effort: Effort) -> Option<Balance> {
    if assessment.basis != Basis::Given {
        return None;
    }
    let cluster = &assessment.cluster;
    let free = assessment.placement_state().before.obeyed;
    let load = |host: &HostIndex| (*host, load_percent(&free, *host));
    let hosts = || free.open_hosts().collect::<Vec<HostIndex>>().into_iter();
    let fullest =
        hosts().map(|host| load(&host)).max_by_key(|(host, load)| (*load, Reverse(*host)))?;
    let limits_vcpus = balanced_dimensions(cluster).any(|dimension| dimension == Dimension::Vcpus);
    // vCPUs are stored in thousandths, and the ratio is in hundredths.
    let vcpus_per_core = |host: HostIndex| {
        let used = used(&free, host, Dimension::Vcpus).max(0) as u64;
        let cores = plan.hosts[cluster.host(host).group].cores;
        (host, used / 10 / u64::from(cores.max(1)))
    };
    let busiest = hosts().map(vcpus_per_core).max_by_key(|(_, ratio)| *ratio);
    Some(Balance {
        fullest,
        fullest_in: fullest_dimension(&free, fullest.0),
        uncounted: busiest.filter(|(_, ratio)| !limits_vcpus && *ratio > 100),
        emptiest: hosts().map(|host| load(&host)).min_by_key(|(host, load)| (*load, *host))?,
        levels: LEVELS
            .iter()
            .map(|percent| balance_to(plan, assessment, &free, *percent, effort))
            .collect(),
        cluster: cluster.clone(),
    })
}

/// Memory, and also vCPUs if the plan limits them.
fn balanced_dimensions(cluster: &Cluster) -> impl Iterator<Item = Dimension> {
    let is_limited = cluster.dimensions.contains(&Dimension::Vcpus);
    let vcpus = is_limited.then_some(Dimension::Vcpus);
    [Dimension::Memory].into_iter().chain(vcpus)
}

/// How much of a host is in use.
fn used(free: &FreeCapacity, host: HostIndex, dimension: Dimension) -> i64 {
    let capacity = free.cluster().host(host).capacity[dimension];
    capacity.saturating_sub(free.on_host(host)[dimension])
}

/// How much of a host's memory or vCPUs is in use, whichever is more, rounded up.
fn load_percent(free: &FreeCapacity, host: HostIndex) -> u32 {
    let shares =
        balanced_dimensions(free.cluster()).map(|dimension| used_percent(free, host, dimension));
    shares.max().unwrap_or(0)
}

fn used_percent(free: &FreeCapacity, host: HostIndex, dimension: Dimension) -> u32 {
    let capacity = i128::from(free.cluster().host(host).capacity[dimension].max(1));
    let used = i128::from(used(free, host, dimension).max(0));
    u32::try_from((100 * used + capacity - 1) / capacity).unwrap_or(u32::MAX)
}

/// The dimension in which a host has its highest load.
fn fullest_dimension(free: &FreeCapacity, host: HostIndex) -> Dimension {
    let fullest = balanced_dimensions(free.cluster())
        .max_by_key(|dimension| (used_percent(free, host, *dimension), Reverse(*dimension)));
    fullest.unwrap_or(Dimension::Memory)
}

/// Balances the hosts to one threshold, and verifies that the result is no less safe.
fn balance_to(
    plan: &Plan,
    assessment: &Assessment,
    free: &FreeCapacity,
    max_percent: u32,
    effort: Effort,
) -> Level {
    let cluster = &assessment.cluster;
    let count_above = |free: &FreeCapacity| {
        let hosts = free.open_hosts();
        hosts.filter(|host| load_percent(free, *host) > max_percent).count() as u32
    };
    let unchanged = Level {
        percent: max_percent,
        above: count_above(free),
        left: count_above(free),
        moves: None,
        survives: assessment
            .capacity_only()
            .tolerated_by(&assessment.placement, effort.to_decide(plan)),
        plan: None,
        summary: assessment.summary(),
    };
    if unchanged.above == 0 {
        return unchanged;
    }
    // Start with the most or the least overloaded host, and keep the order that leaves fewer hosts
    // above the threshold.
    let attempts = [false, true].map(|lightest_first| {
        let mut free_after = free.clone();
        let target = rebalance(&mut free_after, &assessment.placement, max_percent, lightest_first);
        (count_above(&free_after), free_after, target)
    });
    let Some((still_above, _, target)) =
        attempts.into_iter().min_by_key(|(still_above, ..)| *still_above)
    else {
        return unchanged;
    };
    if still_above == unchanged.above {
        return unchanged;
    }
    let checked = Baseline::new(plan, assessment, effort).check(moves_to(plan, cluster, &target));
    let Ok(Ok(change)) = checked.map(Checked::advise) else {
        return unchanged;
    };
    let moves = moves_towards(cluster, &target, &assessment.migration);
    let moves = moves.filter(|moves| moves.stuck.is_empty() && !moves.steps.is_empty());
    let Some(moves) = moves else {
        return unchanged;
    };
    Level {
        left: still_above,
        moves: Some(moves),
        survives: assessment.capacity_only().tolerated_by(&target, effort.to_decide(plan)),
        plan: Some(change.plan().clone()),
        summary: change.after().clone(),
        ..unchanged
    }
}

/// Moves units off the hosts above `max_percent`, each to the emptiest host that stays within the
/// threshold. Updates `free` and returns the new placement.
fn rebalance(
    free: &mut FreeCapacity,
    placement: &Placement,
    max_percent: u32,
    lightest_first: bool,
) -> Placement {
    let cluster = free.cluster();
    let mut placement = placement.clone();
    let mut on_host: Vec<Vec<UnitIndex>> = vec![Vec::new(); cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        let (kind, home) = (cluster.unit(unit).kind, placement.host_of(unit));
        if let Some(home) = home.filter(|_| cluster.is_movable(kind) && cluster.kind(kind).restarts)
        {
            on_host[home].push(unit);
        }
    }
    let mut overloaded: Vec<HostIndex> = free.open_hosts().collect();
    loop {
        overloaded.retain(|host| load_percent(free, *host) > max_percent);
        let load = |host: &HostIndex| load_percent(free, *host);
        let hosts = overloaded.iter().copied();
        let next = if lightest_first {
            hosts.min_by_key(|host| (load(host), *host))
        } else {
            hosts.max_by_key(|host| (load(host), Reverse(*host)))
        };
        let Some(from) = next else {
            return placement;
        };
        match next_move(free, &on_host[from], from, max_percent) {
            Some((unit, to)) => {
                let claim = &cluster.kind_of(unit).running;
                free.take_back(claim, from, 1);
                free.put(claim, to, 1);
                placement.0[unit] = Some(to);
                on_host[from].retain(|other| *other != unit);
            }
            None => overloaded.retain(|host| *host != from),
        }
    }
}

/// The next unit to leave `from`, and its destination. Prefers the smallest unit that removes the
/// excess, and otherwise the largest that fits elsewhere.
fn next_move(
    free: &FreeCapacity,
    units: &[UnitIndex],
    from: HostIndex,
    max_percent: u32,
) -> Option<(UnitIndex, HostIndex)> {
    let cluster = free.cluster();
    let demand =
        |unit: UnitIndex, dimension: Dimension| cluster.kind_of(unit).running.demand[dimension];
    let limit = |host: HostIndex, dimension: Dimension| {
        cluster.host(host).capacity[dimension] / 100 * i64::from(max_percent)
    };
    let fullest = fullest_dimension(free, from);
    let excess = used(free, from, fullest) - limit(from, fullest);
    let mut units = units.to_vec();
    sort_by_key(&mut units, |unit| match demand(*unit, fullest) {
        enough if enough >= excess => (false, enough, *unit),
        too_small => (true, -too_small, *unit),
    });
    // Units of one kind fit on the same hosts, unless CPU types matter.
    if cluster.host(from).processor.is_none() {
        let mut kinds = headroom_model::base::Interner::default();
        units.retain(|unit| kinds.insert(cluster.unit(*unit).kind));
    }
    units.into_iter().find_map(|unit| {
        let claim = &cluster.kind_of(unit).running;
        let accepts = |host: &HostIndex| {
            let stays_below = |dimension| {
                used(free, *host, dimension) + demand(unit, dimension) <= limit(*host, dimension)
            };
            let cpu_classes = cluster.host(from).processor.zip(cluster.host(*host).processor);
            let moves_live = cluster.unit(unit).vms.iter().any(|vm| cluster.vms[*vm].moves_running);
            let is_compatible = !moves_live || cpu_classes.is_none_or(|(from, to)| from == to);
            *host != from
                && is_compatible
                && balanced_dimensions(cluster).all(stays_below)
                && free.accepts(claim, *host)
        };
        let hosts = free.open_hosts().filter(accepts);
        let to = hosts.min_by_key(|host| (load_percent(free, *host), *host))?;
        Some((unit, to))
    })
}
