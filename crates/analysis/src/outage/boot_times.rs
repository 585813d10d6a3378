//! Shares calculations among VMs that take equally long to boot.

use headroom_model::base::Lookup;
use headroom_model::model::{Plan, VmGroup};

/// Evaluates `value` for each VM group, with memoization. `value` must depend only on the group's
/// boot time.
pub(super) fn by_boot_time<T: Copy>(plan: &Plan, value: impl Fn(&VmGroup) -> T) -> Vec<T> {
    let mut cache = Lookup::default();
    let values = plan.vms.iter().map(|group| {
        let key = (group.workload.profile as u8, group.workload.boot_seconds);
        *cache.entry(key).or_insert_with(|| value(group))
    });
    values.collect()
}
