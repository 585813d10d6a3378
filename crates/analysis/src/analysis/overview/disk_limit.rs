//! The headroom that more disk space would give.

use headroom_assess::assess::addition::HeadroomLimit;

use super::Overview;
use crate::advice::headroom::VerifiedHeadroom;
use crate::analysis::Analysis;

impl<'a> Overview<'a> {
    /// The headroom with enough space for any disks. `None` unless it is larger than the present one.
    pub fn headroom_with_more_space(self) -> Option<&'a VerifiedHeadroom> {
        let present =
            self.headroom().filter(|now| now.cause() == Some(&HeadroomLimit::DiskSpace))?;
        let compute = || {
            let mut plan = self.plan().clone();
            let storage = &mut plan.storage;
            (storage.space, storage.space_hosts, storage.usable) = (None, None, None);
            (storage.raw, storage.drive_size) = (None, None);
            plan.hosts.iter_mut().for_each(|host| host.drive_size = None);
            let larger = Analysis::for_plan(&plan).overview()?.headroom()?.clone();
            (larger.vms > present.vms).then_some(larger)
        };
        self.analysis.results.headroom_with_more_space.get_or_init(compute).as_ref()
    }
}
