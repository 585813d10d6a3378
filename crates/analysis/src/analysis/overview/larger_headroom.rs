//! The headroom after a free change, for a cluster whose own is far below its spare memory.

use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;

use super::Overview;
use crate::advice::fixes::{Action, HeadroomGain, is_much_larger, more_vms};
use crate::advice::headroom::{ChosenHosts, VerifiedHeadroom};
use crate::advice::recommendation::Baseline;

/// In a larger cluster whose headroom ran out of steps, the searches for more would do so too.
const MAX_VMS_OVER_BUDGET: u64 = 1_000;

/// Above this number of failure sets times VMs, each candidate takes seconds to check.
const MAX_SEARCH_SIZE: u64 = 500_000;

/// A higher number of VMs that can be added after a free change, on certain hosts, or both.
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

    /// The change that comes first. `None` if the VMs only need certain [hosts](Self::hosts).
    pub fn change(self) -> Option<&'a Action> {
        self.change
    }

    /// The name of each host that gets VMs, with their number. Empty if the change is enough.
    pub fn hosts(self) -> Vec<(String, u32)> {
        let cluster = &self.overview.assessment.cluster;
        self.hosts.iter().map(|(host, vms)| (cluster.host_name(*host), *vms)).collect()
    }
}

impl<'a> Overview<'a> {
    /// A way to add many more VMs. It is sought only if the headroom is under half of what the spare
    /// memory holds. A setting or priority takes precedence over chosen hosts, unless it gives under
    /// half as many VMs. If neither fills half of the spare memory, they are combined.
    pub fn larger_headroom(self) -> Option<LargerHeadroom<'a>> {
        let (headroom, max_vms) = self.larger_headroom_limit()?;
        let gain = self.headroom_gain().filter(|gain| is_worth_showing(gain.vms, headroom));
        let to_beat = gain.map_or(0, |gain| 2 * gain.vms);
        let chosen = (max_vms > to_beat).then(|| self.chosen_hosts()).flatten();
        let best = chosen.map_or(headroom.vms, ChosenHosts::vms).max(to_beat);
        let combined = (2 * best < max_vms).then(|| self.setting_with_hosts(best)).flatten();
        let on_hosts = combined.map(|(change, chosen)| (Some(change), chosen));
        let (vms, change, hosts) = match on_hosts.or(chosen.map(|chosen| (None, chosen))) {
            Some((change, chosen))
                if chosen.vms() > to_beat && is_worth_showing(chosen.vms(), headroom) =>
            {
                (chosen.vms(), change, chosen.hosts())
            }
            _ => (gain?.vms, Some(&gain?.action), &[][..]),
        };
        Some(LargerHeadroom { overview: self, vms, change, hosts })
    }

    fn setting_with_hosts(self, to_beat: u32) -> Option<&'a (Action, ChosenHosts)> {
        let baseline = Baseline::new(self.plan(), self.assessment, self.analysis.effort);
        let find = || more_vms::with_chosen_hosts(baseline, to_beat);
        self.analysis.results.setting_with_hosts.get_or_init(find).as_ref()
    }

    /// Whether [`Overview::larger_headroom`] has to search, which can take longer than all other answers.
    pub fn seeks_larger_headroom(self) -> bool {
        self.larger_headroom_limit().is_some()
    }

    /// The headroom and the most that a larger one can be, if that is worth a search.
    fn larger_headroom_limit(self) -> Option<(&'a VerifiedHeadroom, u32)> {
        let headroom = self.headroom().filter(|headroom| headroom.is_far_below_spare())?;
        let max_vms = self.assessment.max_additions(self.plan()).min(headroom.spare_vms());
        (!self.is_too_large_to_search(headroom) && is_worth_showing(max_vms, headroom))
            .then_some((headroom, max_vms))
    }

    /// Whether the searches would delay the other answers. The advice still runs them.
    fn is_too_large_to_search(self, headroom: &VerifiedHeadroom) -> bool {
        let (vms, (_, level)) = (self.plan().vm_count(), self.assessment.capacity());
        level.is_some_and(|level| level.sets.saturating_mul(vms) > MAX_SEARCH_SIZE)
            || headroom.is_over_budget && vms > MAX_VMS_OVER_BUDGET
    }

    /// A free change that raises the headroom by any amount, for the advice.
    pub fn headroom_gain(self) -> Option<&'a HeadroomGain> {
        let baseline = Baseline::new(self.plan(), self.assessment, Effort::thorough(self.plan()));
        let headroom = self.headroom()?;
        let find = || more_vms::find(baseline, headroom, &|| self.chosen_hosts().is_none());
        self.analysis.results.headroom_gain.get_or_init(find).as_ref()
    }

    /// The hosts on which any higher number of VMs can be added, for the advice.
    pub fn chosen_hosts(self) -> Option<&'a ChosenHosts> {
        let vms = self.headroom()?.vms;
        let find = || ChosenHosts::new(self.plan(), self.assessment, vms);
        self.analysis.results.chosen_hosts.get_or_init(find).as_ref()
    }
}

/// Whether a count is at least twice the headroom, and three more. A headroom just under half of the
/// spare memory can hardly double, so one and a half times suffices for a count that reaches that half.
fn is_worth_showing(vms: u32, headroom: &VerifiedHeadroom) -> bool {
    let gain = vms.saturating_sub(headroom.vms);
    is_much_larger(vms, headroom.vms)
        || 2 * vms >= headroom.spare_vms() && gain >= headroom.vms.div_ceil(2).max(3)
}
