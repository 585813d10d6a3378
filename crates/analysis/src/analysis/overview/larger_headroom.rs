//! The headroom after a free change, for a cluster whose own is far below its spare memory.

use headroom_solver::cluster::HostIndex;

use super::Overview;
use crate::advice::fixes::{Action, HeadroomGain, is_much_larger};
use crate::advice::headroom::{ChosenHosts, VerifiedHeadroom};

/// In a larger cluster whose headroom ran out of steps, the searches for more would do so too.
const MAX_VMS_OVER_BUDGET: u64 = 1_000;

/// Above this number of failure sets times VMs, each candidate takes seconds to check.
const MAX_SEARCH_SIZE: u64 = 500_000;

/// A higher number of VMs that can be added after a free change, or on certain hosts.
#[derive(Clone, Copy)]
pub struct LargerHeadroom<'a> {
    overview: Overview<'a>,
    vms: u32,
    change: Option<&'a Action>,
    hosts: &'a [(HostIndex, u32)],
}

impl<'a> LargerHeadroom<'a> {
    /// The number of VMs, which have the size of [`Overview::headroom`].
    pub fn vms(self) -> u32 {
        self.vms
    }

    /// The change that comes first. `None` if the VMs need certain [hosts](Self::hosts) instead.
    pub fn change(self) -> Option<&'a Action> {
        self.change
    }

    /// The name of each host that gets VMs, with their number. Empty if there is a change.
    pub fn hosts(self) -> Vec<(String, u32)> {
        let cluster = &self.overview.answers.cluster;
        self.hosts.iter().map(|(host, vms)| (cluster.host_name(*host), *vms)).collect()
    }
}

impl<'a> Overview<'a> {
    /// A way to add many more VMs. It is sought only if the headroom is under half of what the spare
    /// memory holds. A setting or priority takes precedence over chosen hosts, unless it gives under
    /// half as many VMs.
    pub fn larger_headroom(self) -> Option<LargerHeadroom<'a>> {
        let (headroom, max_vms) = self.larger_headroom_limit()?;
        let gain = self.headroom_gain().filter(|gain| is_worth_showing(gain.vms, headroom));
        let to_beat = gain.map_or(0, |gain| 2 * gain.vms);
        if max_vms > to_beat
            && let Some(chosen) = self.chosen_hosts()
            && chosen.vms() > to_beat
            && is_worth_showing(chosen.vms(), headroom)
        {
            return Some(LargerHeadroom {
                overview: self,
                vms: chosen.vms(),
                change: None,
                hosts: chosen.hosts(),
            });
        }
        gain.map(|gain| LargerHeadroom {
            overview: self,
            vms: gain.vms,
            change: Some(&gain.action),
            hosts: &[],
        })
    }

    /// Whether [`Overview::larger_headroom`] has to search, which can take longer than all other answers.
    #[doc(hidden)]
    pub fn seeks_larger_headroom(self) -> bool {
        self.larger_headroom_limit().is_some()
    }

    /// The headroom and the most that a larger one can be, if that is worth a search.
    fn larger_headroom_limit(self) -> Option<(&'a VerifiedHeadroom, u32)> {
        let headroom = self.headroom().filter(|headroom| headroom.is_far_below_spare())?;
        let max_vms = self.answers.max_additions(self.plan()).min(headroom.spare_vms());
        (!self.is_too_large_to_search(headroom) && is_worth_showing(max_vms, headroom))
            .then_some((headroom, max_vms))
    }

    /// Whether the searches would delay the other answers. The advice still runs them.
    fn is_too_large_to_search(self, headroom: &VerifiedHeadroom) -> bool {
        let (vms, (_, level)) =
            (self.plan().vm_count(), self.answers.capacity_in(&self.answers.levels));
        level.is_some_and(|level| level.sets.saturating_mul(vms) > MAX_SEARCH_SIZE)
            || headroom.is_over_budget && vms > MAX_VMS_OVER_BUDGET
    }

    /// A free change that raises the headroom by any amount, for the advice.
    #[doc(hidden)]
    pub fn headroom_gain(self) -> Option<&'a HeadroomGain> {
        self.analysis.headroom_gain()
    }

    /// The hosts on which any higher number of VMs can be added, for the advice.
    #[doc(hidden)]
    pub fn chosen_hosts(self) -> Option<&'a ChosenHosts> {
        self.analysis.chosen_hosts()
    }
}

/// Whether a count is at least twice the headroom, and three more. A headroom just under half of the
/// spare memory can hardly double, so one and a half times suffices for a count that reaches that half.
fn is_worth_showing(vms: u32, headroom: &VerifiedHeadroom) -> bool {
    let gain = vms.saturating_sub(headroom.vms);
    is_much_larger(vms, headroom.vms)
        || 2 * vms >= headroom.spare_vms() && gain >= headroom.vms.div_ceil(2).max(3)
}
