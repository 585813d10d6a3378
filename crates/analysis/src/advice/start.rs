//! Rates each host as the location of a new VM, by assessing the plan with the VM on it.
//!
//! Like intelligent placement in Virtual Machine Manager, it gives up to five stars for free
//! capacity. A host is rated only if the cluster tolerates as many failures as before and no check
//! gets worse.

use std::cmp::Reverse;

use super::change::with_vms;
use super::judge::{current, proposed, worsened};
use crate::assess::{Answers, Basis};
use crate::base::sorting::sort_by_key;
use crate::cluster::{Dimension, HostIndex, probe_vm};
use crate::model::{Plan, ProbeVm, fresh_name};
use crate::packing::budget;
use crate::settings::{Effort, PolicyInForce};
use crate::units::Memory;

/// The most stars of a host.
pub const MAX_STARS: u32 = 5;

/// Hosts that are worth a line.
const SHOWN: usize = 8;

/// Hosts that are tried at most, those with most free capacity first.
const TRIED: usize = 24;

/// Hosts for a new VM.
#[derive(Debug, Clone)]
pub struct Starts {
    /// The size of the VM: that in which headroom is counted.
    pub size: ProbeVm,
    /// Those that were tried, the best first.
    pub hosts: Vec<Start>,
    /// How many hosts have no capacity for it as they are.
    pub full: usize,
}

/// A host for a new VM.
#[derive(Debug, Clone)]
pub struct Start {
    /// The name of the host.
    pub host: String,
    /// 5 where the largest share of its memory is left, 1 where little is; 0: with the VM there it is not proved that
    /// as many of the failures to tolerate are survived as now, and as many losses of those that are not all, or the
    /// disks have no capacity.
    pub stars: u32,
    /// The same where hosts are to be filled one after another, so that others stay empty or off: 5 where the least is
    /// left.
    pub stars_to_fill: u32,
    /// What is left of its memory then.
    pub left: Memory,
    /// The plan with the VM there.
    pub plan: Plan,
    /// What is known about that plan.
    pub then: Answers,
}

/// The hosts on which a new VM may start; nothing if the plan has errors, or does not specify where VMs run.
///
/// ```
/// use headroom::advice::start::starts;
/// use headroom::settings::Effort;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, two of which run a VM of 24 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node1", Memory::from_gib(64), 16) });
/// for (name, host) in [("a", "node1"), ("b", "node2")] {
///     let mut vm = VmGroup::new(name, Memory::from_gib(24), 2);
///     vm.current_hosts = vec![host.to_owned()];
///     plan.vms.push(vm);
/// }
/// let starts = starts(&plan, Effort::THOROUGH).ok_or("the plan has errors")?;
/// assert_eq!((starts.hosts[0].host.as_str(), starts.hosts[0].stars), ("node3", 5));
/// # Ok::<(), &str>(())
/// ```
pub fn starts(plan: &Plan, effort: Effort) -> Option<Starts> {
    budget::shared(effort, || {
        search(plan, &current(plan, effort).answers?, effort)
    })
}

pub(crate) fn search(plan: &Plan, now: &Answers, effort: Effort) -> Option<Starts> {
    let summary = now.summary();
    if now.basis == Basis::Planned {
        return None;
    }
    let size = probe_vm(plan, &PolicyInForce::of(plan));
    let cluster = &now.cluster;
    let rooms = now.situation().before.obeyed;
    let share = |host: HostIndex, left: i64| {
        let whole = cluster.hosts[host].capacity[Dimension::Memory].max(1);
        left.saturating_mul(1_000) / whole
    };
    let claim = &cluster.kind(cluster.probe).running;
    let needed = claim.demand[Dimension::Memory];
    let left = |host: HostIndex| rooms.free(host)[Dimension::Memory].saturating_sub(needed);
    let mut open: Vec<HostIndex> = rooms.open_hosts().collect();
    let serving = open.len();
    open.retain(|host| rooms.accepts(claim, *host));
    let full = serving - open.len();
    sort_by_key(&mut open, |host| Reverse(share(*host, left(*host))));
    let best = open
        .first()
        .map_or(1, |host| share(*host, left(*host)).max(1));
    // As many failures, and where that is fewer than are to be tolerated, no more ways to lose a VM.
    let safety = |answers: &Answers| {
        let survived = answers.tolerated().map(|most| most.min(cluster.failures));
        let next = survived.map_or(0, |survived| survived + 1);
        let mut levels = answers.levels.iter();
        let next = levels.find(|level| level.failures == next && next <= cluster.failures);
        (survived, Reverse(next.map_or(0, |level| level.failed)))
    };
    let has_disks = |answers: &Answers| {
        let data = answers.ground.data.as_ref();
        data.is_none_or(|data| data.holds(cluster.failures))
    };
    let least = open.last().map_or(0, |host| share(*host, left(*host)));
    let mut hosts: Vec<(usize, Start)> = Vec::new();
    for at in from_both_ends(open.len()).take(TRIED) {
        let host = open[at];
        let plan = with_vm_on(plan, size, &cluster.host_name(host));
        let Some(then) = proposed(&plan, effort) else {
            continue;
        };
        let own = share(host, left(host));
        let is_as_safe = safety(&then) >= safety(now)
            && has_disks(&then)
            && worsened(&summary, &then.summary()).is_none();
        let rated = |share: i64, of: i64| {
            if is_as_safe {
                let stars = share.saturating_mul(MAX_STARS.into()) / of.max(1);
                u32::try_from(stars).unwrap_or(0).clamp(1, MAX_STARS)
            } else {
                0
            }
        };
        let start = Start {
            host: cluster.host_name(host),
            stars: rated(own, best),
            // Where all hosts are identical, they get the same rating.
            stars_to_fill: rated(best - own + 1, best - least + 1),
            left: Memory::from_kib(u64::try_from(left(host)).unwrap_or(0)),
            plan,
            then,
        };
        hosts.push((at, start));
        if hosts.iter().filter(|(_, start)| start.stars > 0).count() == SHOWN {
            break;
        }
    }
    sort_by_key(&mut hosts, |(at, start)| (Reverse(start.stars), *at));
    let hosts = hosts.into_iter().map(|(_, start)| start);
    let hosts = hosts.take(SHOWN).collect();
    Some(Starts { size, hosts, full })
}

/// 0, the last, 1, the last but one, …: those with most free capacity and those with least.
fn from_both_ends(number: usize) -> impl Iterator<Item = usize> {
    (0..number).map(move |at| match at % 2 {
        0 => at / 2,
        _ => number - 1 - at / 2,
    })
}

/// The plan with one more VM, which runs on this host.
fn with_vm_on(plan: &Plan, size: ProbeVm, host: &str) -> Plan {
    let taken = plan.vms.iter().map(|vm| (vm.name.as_str(), vm.count));
    let name = fresh_name(taken, "new", 1);
    let mut plan = with_vms(plan, size, 1);
    if let Some(vm) = plan.vms.last_mut() {
        vm.name = name;
        vm.current_hosts = vec![host.to_owned()];
    }
    plan
}
