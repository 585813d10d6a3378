//! Counting bounds for a configuration that is derived from a plan, and whose rules are all simple
//! sets (see `simple_sets.rs`).
//!
//! Invariant: the bounds hold for every start order, every direction of the rules and every way to break ties. They
//! can prove only that a recovery succeeds.
//!
//! # Strategies that check capacity
//!
//! Priorities, owners and rules let a restarting VM displace a running one, so the argument allows any order. It
//! needs one resource, usually memory, that runs out first on every node whichever VMs it takes.
//!
//! At any moment, let a node's gain be what is assigned to it, plus its VMs that still wait, minus what it ran before.
//! The gains of the surviving nodes add up to at most the demand of the failed nodes' VMs. Now let a VM find no node.
//!
//! - Each node that it may use is too full, and so has gained more than its free capacity minus the VM's demand.
//! - Any node that was too full for one of its own VMs has gained more than its free capacity minus its largest VM.
//!   Otherwise it has lost only VMs whose partner took the node, which takes a set of three or more.
//! - A set closes at most one node to the VM for each other member.
//!
//! If these least gains exceed the failed nodes' demand for every VM, running or not, each VM finds a node.
//! A gain is a multiple of the common divisor of all demands, so each least gain is rounded up to one.
//! VMs of a lower priority are assigned later, so the argument for each priority leaves them out.
//!
//! # The default strategy
//!
//! With sets of two, running VMs stay, and `balance_bound` applies. A node's count includes only the resources that are
//! assigned so far, so its lead over another node is at most its number of VMs.

use std::collections::BTreeMap;
use std::ops::Range;

use headroom_solver::cluster::{Dimension, HostIndex};

use super::cib::Cib;
use super::settings::Strategy;
use crate::scheduler::balance_bound::BalanceBound;
use crate::scheduler::bound::{Condition, sum_of_largest};
use crate::scheduler::layout::Layout;
use crate::scheduler::sum_test::common_divisor;

/// The conditions that prove the recovery from a failure of up to `max_failed` hosts. `None` if no
/// bound applies.
pub(in crate::scheduler) fn conditions(
    layout: &Layout,
    cib: &Cib,
    strategy: Strategy,
    max_failed: usize,
) -> Option<Vec<Condition>> {
    let free = &layout.hard;
    let survivors = free.open_hosts().count().checked_sub(max_failed)?;
    let applies = cib.imported.is_none()
        && !cib.is_approximate
        && cib.may_all_stay(layout)
        && cib.sets.iter().all(|set| set.has_closed_form(survivors));
    applies.then_some(())?;
    if strategy == Strategy::Default {
        return Some(vec![by_count(layout, cib, max_failed)?]);
    }
    let scarce = (0..Dimension::COUNT).find(|attribute| runs_out_first(layout, cib, *attribute))?;
    let (mut conditions, mut highest) = (Vec::new(), i64::MAX);
    for lowest in cib.tier_priorities() {
        conditions.extend(by_capacity(layout, cib, scarce, lowest..highest)?);
        highest = lowest;
    }
    Some(conditions)
}

fn permits(layout: &Layout, allowed: Option<usize>, host: HostIndex) -> bool {
    allowed.is_none_or(|set| layout.cluster.allowed_sets[set].contains(host))
}

/// The number of other members in the set of a profile's resource.
fn partners(cib: &Cib, profile: usize) -> usize {
    cib.shortcuts.memberships[profile].map_or(0, |(set, _)| cib.sets[set].members.len() - 1)
}

/// Whether VMs that fit a node in this attribute also fit it in all others.
fn runs_out_first(layout: &Layout, cib: &Cib, scarce: usize) -> bool {
    let resources = || 0..cib.resources.len();
    (0..Dimension::COUNT).filter(|attribute| *attribute != scarce).all(|attribute| {
        let total: i64 = resources().map(|resource| cib.demand(resource, true)[attribute]).sum();
        let nodes = layout.hard.open_hosts().map(|host| cib.capacity(host));
        let mut limited_nodes = nodes.filter(|capacity| capacity[attribute] < total).peekable();
        if limited_nodes.peek().is_none() {
            return true;
        }
        // The highest ratio of this attribute to the scarce one, as a fraction.
        let (mut max_numerator, mut max_denominator) = (0_i128, 1_i128);
        for resource in resources() {
            let numerator = i128::from(cib.demand(resource, true)[attribute]);
            let denominator = i128::from(cib.demand(resource, false)[scarce]);
            if numerator * max_denominator > max_numerator * denominator {
                (max_numerator, max_denominator) = (numerator, denominator);
            }
        }
        max_denominator > 0
            && limited_nodes.all(|capacity| {
                max_numerator * i128::from(capacity[scarce])
                    <= max_denominator * i128::from(capacity[attribute])
            })
    })
}

/// The demand of one node's VMs in the scarce attribute.
#[derive(Clone, Copy, Default)]
struct Residents {
    running: i64,
    restarting: i64,
    largest: i64,
    /// The demand of the VMs that an anti-affinity partner can displace.
    displaceable: i64,
}

/// The bound for strategies that check capacity, with one condition for each class of VM that has
/// one of these priorities. The module documentation defines the gains.
fn by_capacity(
    layout: &Layout,
    cib: &Cib,
    scarce: usize,
    priorities: Range<i64>,
) -> Option<Vec<Condition>> {
    let (mut nodes, mut divisor) = (vec![Residents::default(); cib.node_count()], 0);
    // The largest demand for each combination of possible owners and number of partners.
    let mut victims: BTreeMap<(Option<usize>, usize), i64> = BTreeMap::new();
    for (index, profile) in cib.profiles.iter().enumerate() {
        if i64::from(profile.priority) < priorities.start {
            continue;
        }
        let (node, partners) = (&mut nodes[profile.home?], partners(cib, index));
        let mut largest_restart = 0;
        for resource in &cib.by_profile[index] {
            let (running, restarting) =
                (cib.demand(*resource, false)[scarce], cib.demand(*resource, true)[scarce]);
            divisor = common_divisor(common_divisor(divisor, running), restarting);
            node.running += running;
            node.restarting += restarting;
            node.largest = node.largest.max(running);
            node.displaceable += if partners > 1 { running } else { 0 };
            largest_restart = restarting.max(largest_restart);
        }
        if priorities.contains(&profile.priority.into()) {
            let victim = victims.entry((profile.allowed, partners)).or_default();
            *victim = largest_restart.max(*victim);
        }
    }
    let is_overdrawn = |host: HostIndex| cib.capacity(host).iter().any(|amount| *amount < 0);
    (!layout.hard.open_hosts().any(is_overdrawn)).then_some(())?;
    // An unlimited capacity must not overflow the sums. A lower one only makes the conditions stricter.
    let capacity_limit = 4 * nodes.iter().map(|node| node.restarting).sum::<i64>();
    let above = |amount: i64| (amount.div_euclid(divisor.max(1)) + 1) * divisor.max(1);
    let condition = |((allowed, partners), demand): ((Option<usize>, usize), i64)| {
        let (mut costs, mut savings, mut margin) = (vec![0; nodes.len()], Vec::new(), 0_i64);
        for host in layout.hard.open_hosts() {
            let node = nodes[host];
            let free = cib.capacity(host)[scarce].min(capacity_limit) - node.running;
            let min_gain = above(free - node.largest).min(-node.displaceable);
            let gain = if permits(layout, allowed, host) {
                min_gain.max(above(free - demand))
            } else {
                min_gain
            };
            margin = margin.checked_add(gain)?;
            savings.push(gain - min_gain);
            costs[host] = gain + node.restarting;
        }
        margin -= sum_of_largest(savings, partners);
        Some(Condition { costs, margin })
    };
    victims.into_iter().map(condition).collect()
}

/// The bound for the default strategy, which balances the number of resources.
fn by_count(layout: &Layout, cib: &Cib, max_failed: usize) -> Option<Condition> {
    cib.sets.iter().all(|set| set.members.len() == 2).then_some(())?;
    let hosts = cib.node_count();
    let (mut by_host, mut blocked) =
        (vec![Vec::new(); hosts], vec![None; layout.cluster.vms.len()]);
    for resource in &cib.top_level {
        let (vm, profile) = (cib.resources[*resource].vm?, cib.profile(*resource));
        let (home, is_member) = (profile.home?, profile.sole_resource.is_some());
        by_host[home].push(vm);
        blocked[vm] = (!profile.has_owners()).then_some(usize::from(is_member));
    }
    BalanceBound::new(layout, max_failed, &by_host, &|vm| blocked[vm])
        .by_count(&|_, other| by_host[other].len() as i64)
}
