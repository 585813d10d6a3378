//! Another start order for a configuration that is derived from a plan. It is far cheaper than
//! [`Cib::reordered`], and gives the same predictions.
//!
//! Invariant: each colocation has the direction that the order gives it.

use headroom_solver::cluster::VmIndex;

use super::cib::{Cib, in_rank_order};
use super::settings::{Settings, Strategy};

/// When each resource has its turn.
pub(super) enum Turns {
    /// As in the configuration.
    Configured,
    /// The resources by descending priority, which is all that the default strategy needs.
    Listed(Vec<usize>),
    /// The position of each resource, which breaks the ties of the other strategies.
    Ranked(Vec<u32>),
}

impl Turns {
    /// The turns for an order of all VMs that have a host, and the settings that go with them while
    /// this many nodes are up. `None` if the configuration must be reordered.
    pub(super) fn new(
        cib: &Cib,
        vms: &[VmIndex],
        settings: Settings,
        nodes: usize,
    ) -> Option<(Turns, Settings)> {
        let ranks = cib.ranks_in_order(vms)?;
        let settings = Settings { reversed: directions(cib, &ranks, settings, nodes)?, ..settings };
        if settings.strategy != Strategy::Default {
            return Some((Turns::Ranked(ranks), settings));
        }
        Some((Turns::Listed(cib.by_priority(in_rank_order(&ranks))), settings))
    }

    /// The same for the configured order with these VMs last, which takes far less time to describe.
    pub(super) fn with_last(
        cib: &Cib,
        last: &[VmIndex],
        settings: Settings,
        nodes: usize,
    ) -> Option<(Turns, Settings)> {
        let ranks = cib.ranks_with_last(last).filter(|_| settings.strategy != Strategy::Default)?;
        let settings = Settings { reversed: directions(cib, &ranks, settings, nodes)?, ..settings };
        Some((Turns::Ranked(ranks), settings))
    }
}

/// [`Settings::reversed`] for these ranks. Only a simple set can change its direction.
fn directions(cib: &Cib, ranks: &[u32], settings: Settings, nodes: usize) -> Option<u64> {
    let rank = |resource: &usize| ranks[*resource];
    let mut members = Vec::from_iter(cib.sets.iter().flat_map(|set| &set.members).copied());
    members.sort_unstable();
    if members.iter().is_sorted_by_key(rank) {
        return Some(settings.reversed);
    }
    (settings.reversed == 0).then_some(())?;
    cib.sets.iter().zip(0..).try_fold(0, |reversed, (set, index)| {
        let bit = 1_u64.checked_shl(index).filter(|_| set.has_closed_form(nodes))?;
        if set.members.iter().is_sorted_by_key(rank) {
            return Some(reversed);
        }
        set.members.iter().rev().is_sorted_by_key(rank).then_some(reversed | bit)
    })
}
