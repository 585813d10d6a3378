//! Rates each host as the location of a new VM, by assessing the plan with the VM on it.
//!
//! Like intelligent placement in Virtual Machine Manager, it gives up to five stars for free
//! capacity.
//!
//! Invariant: a host gets stars only if the cluster tolerates as many failures as before and no
//! check gets worse.

use std::cmp::Reverse;

use headroom_assess::assess::addition::with_probes;
use headroom_assess::assess::{Assessment, Basis};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::move_to;
use headroom_model::model::{Plan, ProbeVm};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_model::units::Memory;
use headroom_solver::cluster::{Dimension, HostIndex, probe_vm};

use super::recommendation::Baseline;

/// The highest rating.
pub const MAX_STARS: u32 = 5;

/// The maximum number of hosts in the result.
const MAX_SHOWN: usize = 8;

/// The maximum number of hosts to assess, alternating between the emptiest and the fullest.
const MAX_TRIALS: usize = 24;

/// The ratings of the candidate hosts for a new VM.
#[derive(Debug, Clone)]
pub struct HostRatings {
    /// The size of the new VM, which is the plan's probe VM.
    pub size: ProbeVm,
    /// The rated hosts, the best first.
    pub hosts: Vec<HostRating>,
    /// The number of hosts that currently have no capacity for the VM.
    pub full: usize,
}

/// The rating of one host for a new VM.
#[derive(Debug, Clone)]
pub struct HostRating {
    /// The name of the host.
    pub host: String,
    /// The rating for load balancing, from 5 for the largest share of free memory down to 1. It is
    /// 0 if the cluster is not proved as safe as before with the VM there, or if the disks do not
    /// fit.
    pub stars: u32,
    /// The rating for consolidation, which keeps other hosts empty or off. The smallest share of
    /// free memory gets 5.
    pub stars_to_fill: u32,
    /// The host's free memory after the VM has started.
    pub left: Memory,
    /// The plan with the VM there.
    pub plan: Plan,
    /// The assessment of that plan.
    pub then: Assessment,
}

/// Rates the hosts on which a new VM can start. Returns `None` if the plan has no current placement.
pub(crate) fn search(plan: &Plan, current: &Assessment, effort: Effort) -> Option<HostRatings> {
    let baseline = Baseline::new(plan, current, effort);
    if current.basis == Basis::Planned {
        return None;
    }
    let size = probe_vm(plan, &EffectivePolicy::from_plan(plan));
    let cluster = &current.cluster;
    let free = current.placement_state().before.obeyed;
    let claim = &cluster.kind(cluster.probe).running;
    let needed = claim.demand[Dimension::Memory];
    let memory_left =
        |host: HostIndex| free.on_host(host)[Dimension::Memory].saturating_sub(needed);
    // The share of a host's memory that stays free, in thousandths.
    let free_share = |host: HostIndex| {
        let capacity = cluster.hosts[host].capacity[Dimension::Memory].max(1);
        memory_left(host).saturating_mul(1_000) / capacity
    };
    let mut candidates: Vec<HostIndex> = free.open_hosts().collect();
    let in_service = candidates.len();
    candidates.retain(|host| free.accepts(claim, *host));
    let full = in_service - candidates.len();
    sort_by_key(&mut candidates, |host| Reverse(free_share(*host)));
    let max_share = candidates.first().map_or(1, |host| free_share(*host).max(1));
    let min_share = candidates.last().map_or(0, |host| free_share(*host));
    let mut hosts: Vec<(usize, HostRating)> = Vec::new();
    for index in from_both_ends(candidates.len()).take(MAX_TRIALS) {
        let host = candidates[index];
        let Ok(checked) = baseline.check_plan(&with_vm_on(plan, cluster.host_name(host))) else {
            continue;
        };
        let host_share = free_share(host);
        let is_as_safe = checked.rejection().is_none();
        let to_stars = |share, scale| if is_as_safe { stars(share, scale) } else { 0 };
        let rating = HostRating {
            host: cluster.host_name(host),
            stars: to_stars(host_share, max_share),
            // Where all hosts are identical, they get the same rating.
            stars_to_fill: to_stars(max_share - host_share + 1, max_share - min_share + 1),
            left: Memory::from_kib(u64::try_from(memory_left(host)).unwrap_or(0)),
            plan: checked.plan().clone(),
            then: checked.assessment().clone(),
        };
        hosts.push((index, rating));
        if hosts.iter().filter(|(_, rating)| rating.stars > 0).count() == MAX_SHOWN {
            break;
        }
    }
    sort_by_key(&mut hosts, |(index, rating)| (Reverse(rating.stars), *index));
    let hosts = hosts.into_iter().map(|(_, rating)| rating);
    let hosts = hosts.take(MAX_SHOWN).collect();
    Some(HostRatings { size, hosts, full })
}

/// Converts `share / scale` to a rating of at least one star.
fn stars(share: i64, scale: i64) -> u32 {
    let stars = share.saturating_mul(MAX_STARS.into()) / scale.max(1);
    u32::try_from(stars).unwrap_or(0).clamp(1, MAX_STARS)
}

/// The indices `0, len - 1, 1, len - 2, …`.
fn from_both_ends(len: usize) -> impl Iterator<Item = usize> {
    (0..len).map(move |index| match index % 2 {
        0 => index / 2,
        _ => len - 1 - index / 2,
    })
}

/// The plan with one more VM, which runs on this host.
fn with_vm_on(plan: &Plan, host: String) -> Plan {
    let mut plan = with_probes(plan, 1);
    if let Some(vm) = plan.vms.last_mut() {
        move_to(vm, &[host]);
    }
    plan
}
