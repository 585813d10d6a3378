//! Greedy load balancing: moves VMs from the fullest host to the emptiest permitted one, using as
//! few moves as bring it below a threshold.
//!
//! The thresholds of 80%, 70% and 60% are those of Windows Server, and apply here to every
//! platform. Load is memory, and also vCPUs if the plan has a vCPU-to-core limit. Moves are
//! recommended only if the cluster tolerates as many failures afterward and no check gets worse.

use std::cmp::Reverse;

use super::change::placed;
use super::judge::{current, proposed, worsened};
use super::moves::{Moves, moves_towards};
use crate::assess::checks::Summary;
use crate::assess::{Answers, Basis};
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, Rooms, UnitIndex};
use crate::model::Plan;
use crate::packing::budget;
use crate::settings::Effort;

/// Shares of a host's memory above which VMs leave it, in percent: the levels of Windows Server, the default first.
pub const LEVELS: [u32; 3] = [80, 70, 60];

/// How full the hosts are, and what would make them even.
#[derive(Debug, Clone)]
pub struct Balance {
    /// The plan in integers.
    pub cluster: Cluster,
    /// The fullest host and how much of its memory or vCPUs is in use, in percent.
    pub fullest: (HostIndex, u32),
    /// Whether that is memory or vCPUs.
    pub fullest_in: Dimension,
    /// The host with most vCPUs for each core, in hundredths, if they are more than its cores and no limit counts
    /// them.
    pub uncounted: Option<(HostIndex, u64)>,
    /// The emptiest one.
    pub emptiest: (HostIndex, u32),
    /// Each of [`LEVELS`].
    pub levels: Vec<Level>,
}

/// What brings the hosts below a level.
#[derive(Debug, Clone)]
pub struct Level {
    /// Hosts are to use no more of their memory and vCPUs than this, in percent.
    pub percent: u32,
    /// Hosts that use more now.
    pub above: u32,
    /// Hosts that use more after the moves.
    pub left: u32,
    /// The moves in their order; `None`: none helps, or the cluster would survive less.
    pub moves: Option<Moves>,
    /// How many failures are survived then.
    pub survives: Option<u32>,
    /// The plan in which the VMs have moved.
    pub plan: Option<Plan>,
    /// The verdict for that plan, or the present one if nothing moves.
    pub summary: Summary,
}

/// How full the hosts are, and which moves would make them even; nothing if the plan has errors or does not specify where
/// VMs run.
///
/// ```
/// use headroom::advice::balance::balance;
/// use headroom::settings::Effort;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Two hosts of 100 GiB, and ten VMs of 9 GiB on the first.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("node1", Memory::from_gib(100), 16) });
/// plan.vms.push(VmGroup {
///     count: 10,
///     current_hosts: vec!["node1".to_owned()],
///     ..VmGroup::new("vm", Memory::from_gib(9), 2)
/// });
/// let balance = balance(&plan, Effort::THOROUGH).ok_or("the plan has errors")?;
/// let moves = balance.levels[0].moves.as_ref().map(|moves| moves.steps.len());
/// assert_eq!((balance.levels[0].above, moves), (1, Some(2)));
/// # Ok::<(), &str>(())
/// ```
pub fn balance(plan: &Plan, effort: Effort) -> Option<Balance> {
    budget::shared(effort, || {
        search(plan, &current(plan, effort).answers?, effort)
    })
}

pub(crate) fn search(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Balance> {
    if answers.basis != Basis::Given {
        return None;
    }
    let cluster = &answers.cluster;
    let rooms = answers.situation().before.obeyed;
    let load = |host: &HostIndex| (*host, percent(&rooms, *host));
    let hosts = || rooms.open_hosts().collect::<Vec<HostIndex>>().into_iter();
    let fullest = hosts()
        .map(|host| load(&host))
        .max_by_key(|(host, load)| (*load, Reverse(*host)))?;
    let is_counted = counted(cluster).any(|one| one == Dimension::Vcpus);
    // In hundredths: a vCPU has a thousand parts.
    let each_core = |host: HostIndex| {
        let used = used(&rooms, host, Dimension::Vcpus).max(0) as u64;
        let cores = plan.hosts[cluster.host(host).group].cores;
        (host, used / 10 / u64::from(cores.max(1)))
    };
    let busiest = hosts().map(each_core).max_by_key(|(_, ratio)| *ratio);
    Some(Balance {
        fullest,
        fullest_in: fullest_in(&rooms, fullest.0),
        uncounted: busiest.filter(|(_, ratio)| !is_counted && *ratio > 100),
        emptiest: hosts()
            .map(|host| load(&host))
            .min_by_key(|(host, load)| (*load, *host))?,
        levels: LEVELS
            .iter()
            .map(|percent| level(plan, answers, &rooms, *percent, effort))
            .collect(),
        cluster: cluster.clone(),
    })
}

/// What is balanced: memory, and vCPUs if hosts have a limit of them.
fn counted(cluster: &Cluster) -> impl Iterator<Item = Dimension> {
    let is_limited = cluster.dimensions.contains(&Dimension::Vcpus);
    let vcpus = is_limited.then_some(Dimension::Vcpus);
    [Dimension::Memory].into_iter().chain(vcpus)
}

/// How much of a host is in use.
fn used(rooms: &Rooms, host: HostIndex, dimension: Dimension) -> i64 {
    let whole = rooms.cluster().host(host).capacity[dimension];
    whole.saturating_sub(rooms.free(host)[dimension])
}

/// How much of a host's memory or vCPUs is in use, whichever is more, rounded up.
fn percent(rooms: &Rooms, host: HostIndex) -> u32 {
    let shares = counted(rooms.cluster()).map(|dimension| share(rooms, host, dimension));
    shares.max().unwrap_or(0)
}

fn share(rooms: &Rooms, host: HostIndex, dimension: Dimension) -> u32 {
    let whole = i128::from(rooms.cluster().host(host).capacity[dimension].max(1));
    let used = i128::from(used(rooms, host, dimension).max(0));
    u32::try_from((100 * used + whole - 1) / whole).unwrap_or(u32::MAX)
}

/// Of what most of a host is in use.
fn fullest_in(rooms: &Rooms, host: HostIndex) -> Dimension {
    let most = counted(rooms.cluster())
        .max_by_key(|dimension| (share(rooms, host, *dimension), Reverse(*dimension)));
    most.unwrap_or(Dimension::Memory)
}

fn level(plan: &Plan, answers: &Answers, rooms: &Rooms, most: u32, effort: Effort) -> Level {
    let cluster = &answers.cluster;
    let above = |rooms: &Rooms| {
        let hosts = rooms.open_hosts();
        hosts.filter(|host| percent(rooms, *host) > most).count() as u32
    };
    let nothing = Level {
        percent: most,
        above: above(rooms),
        left: above(rooms),
        moves: None,
        survives: answers.tolerated(),
        plan: None,
        summary: answers.summary(),
    };
    if nothing.above == 0 {
        return nothing;
    }
    // Whichever leaves fewer hosts above the level: to begin with the fullest one, or with the one that needs least.
    let ways = [false, true].map(|least_first| {
        let mut then = rooms.clone();
        let target = even(&mut then, &answers.placement, most, least_first);
        (above(&then), then, target)
    });
    let Some((left, _, target)) = ways.into_iter().min_by_key(|(left, ..)| *left) else {
        return nothing;
    };
    if left == nothing.above {
        return nothing;
    }
    let changed = placed(plan, cluster, &target);
    let Some(then) = proposed(&changed, effort) else {
        return nothing;
    };
    let (survives, summary) = (then.tolerated(), then.summary());
    let asked = |survived: Option<u32>| survived.map(|most| most.min(cluster.failures));
    let is_as_safe = asked(survives) >= asked(answers.tolerated())
        && worsened(&nothing.summary, &summary).is_none();
    let moves = moves_towards(cluster, &target, &answers.migration);
    let moves =
        moves.filter(|moves| is_as_safe && moves.stuck.is_empty() && !moves.steps.is_empty());
    let Some(moves) = moves else {
        return nothing;
    };
    Level {
        left,
        moves: Some(moves),
        survives,
        plan: Some(changed),
        summary,
        ..nothing
    }
}

/// Moves units away from hosts that use more than this share of their memory or vCPUs, each to the host that is
/// emptiest then, as long as that does not bring the other one above it.
fn even(rooms: &mut Rooms, placement: &Placement, most: u32, least_first: bool) -> Placement {
    let cluster = rooms.cluster();
    let mut placement = placement.clone();
    let mut on_host: Vec<Vec<UnitIndex>> = vec![Vec::new(); cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        let (kind, home) = (cluster.unit(unit).kind, placement.host_of(unit));
        if let Some(home) = home.filter(|_| cluster.is_movable(kind) && cluster.kind(kind).restarts)
        {
            on_host[home].push(unit);
        }
    }
    let mut waiting: Vec<HostIndex> = rooms.open_hosts().collect();
    loop {
        waiting.retain(|host| percent(rooms, *host) > most);
        let load = |host: &HostIndex| percent(rooms, *host);
        let hosts = waiting.iter().copied();
        let next = if least_first {
            hosts.min_by_key(|host| (load(host), *host))
        } else {
            hosts.max_by_key(|host| (load(host), Reverse(*host)))
        };
        let Some(from) = next else {
            return placement;
        };
        match next_move(rooms, &on_host[from], from, most) {
            Some((unit, to)) => {
                let claim = &cluster.kind_of(unit).running;
                rooms.take_back(claim, from, 1);
                rooms.put(claim, to, 1);
                placement.0[unit] = Some(to);
                on_host[from].retain(|other| *other != unit);
            }
            None => waiting.retain(|host| *host != from),
        }
    }
}

/// The unit that leaves a host, and where to: the smallest that is enough, or the largest that finds a place.
fn next_move(
    rooms: &Rooms,
    units: &[UnitIndex],
    from: HostIndex,
    most: u32,
) -> Option<(UnitIndex, HostIndex)> {
    let cluster = rooms.cluster();
    let needs = |unit: UnitIndex, of: Dimension| cluster.kind_of(unit).running.demand[of];
    let limit =
        |host: HostIndex, of: Dimension| cluster.host(host).capacity[of] / 100 * i64::from(most);
    let fullest = fullest_in(rooms, from);
    let excess = used(rooms, from, fullest) - limit(from, fullest);
    let mut units = units.to_vec();
    sort_by_key(&mut units, |unit| match needs(*unit, fullest) {
        enough if enough >= excess => (false, enough, *unit),
        less => (true, -less, *unit),
    });
    // Units of one kind fit on the same hosts, unless CPU types matter.
    if cluster.host(from).processor.is_none() {
        let mut kinds = crate::base::Interner::default();
        units.retain(|unit| kinds.insert(cluster.unit(*unit).kind));
    }
    units.into_iter().find_map(|unit| {
        let claim = &cluster.kind_of(unit).running;
        let takes = |host: &HostIndex| {
            let stays_below = |of| used(rooms, *host, of) + needs(unit, of) <= limit(*host, of);
            let classes = cluster
                .host(from)
                .processor
                .zip(cluster.host(*host).processor);
            let runs_on = cluster
                .unit(unit)
                .vms
                .iter()
                .any(|vm| cluster.vms[*vm].moves_running);
            let is_compatible = !runs_on || classes.is_none_or(|(from, to)| from == to);
            *host != from
                && is_compatible
                && counted(cluster).all(stays_below)
                && rooms.accepts(claim, *host)
        };
        let hosts = rooms.open_hosts().filter(takes);
        let to = hosts.min_by_key(|host| (percent(rooms, *host), *host))?;
        Some((unit, to))
    })
}
