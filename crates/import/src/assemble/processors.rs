//! Determines whether the differences between the hosts' CPUs are visible to VMs.

use headroom_model::base::Interner;
use headroom_model::model::Plan;
use headroom_model::settings::processors::{is_in_service, processors};

use crate::inventory::HostRecord;

/// Sets the plan's CPU compatibility mode if the CPU models differ and all hosts in service report
/// the same setting.
pub(crate) fn apply_compatibility<'a>(
    plan: &mut Plan,
    records: impl Iterator<Item = &'a HostRecord>,
) {
    let records = records.filter(|record| is_in_service(&record.host));
    let settings: Interner<Option<bool>> = records.map(|record| record.evc_enabled).collect();
    let common_setting = settings.first().copied().flatten().filter(|_| settings.len() == 1);
    if processors(plan).len() > 1 && common_setting.is_some() {
        plan.policy.processor_compatibility = common_setting;
    }
}
