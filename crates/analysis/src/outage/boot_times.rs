//! Shares calculations among VMs that take equally long to boot.

use crate::base::Lookup;
use crate::model::{Plan, VmGroup};

/// For each VM group, a value that depends only on its boot time.
pub(super) fn by_boot_time<T: Copy>(plan: &Plan, value: impl Fn(&VmGroup) -> T) -> Vec<T> {
    let mut known = Lookup::default();
    let each = plan.vms.iter().map(|group| {
        let key = (group.workload.profile as u8, group.workload.boot_seconds);
        *known.entry(key).or_insert_with(|| value(group))
    });
    each.collect()
}
