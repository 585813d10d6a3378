//! The JSON form of each host's memory breakdown.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_model::model::Plan;
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::host::host_reserve;
use headroom_solver::cluster::sizing::memory_breakdown;
use serde::Serialize;

use super::number::Number;
use super::settings::EffectiveValue;

/// The memory of each host of a group.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostMemory {
    /// The name of the group, as in the plan.
    pub host: String,
    /// The number of hosts in the group.
    pub count: u32,
    /// The memory before any reserve.
    pub installed_mib: Number,
    /// The host reserve.
    pub reserve_mib: EffectiveValue<Number>,
    /// The memory available to VMs, after what the policy keeps free.
    pub usable_mib: Number,
}

impl HostMemory {
    /// Builds an entry for each host group, in plan order.
    pub(super) fn from_plan(plan: &Plan) -> Vec<HostMemory> {
        let policy = EffectivePolicy::from_plan(plan);
        let groups = plan.hosts.iter().map(|host| HostMemory {
            host: host.name.clone(),
            count: host.count,
            installed_mib: Number::mib(host.memory),
            reserve_mib: EffectiveValue::from_setting(host_reserve(plan, host), Number::mib),
            usable_mib: Number::mib(memory_breakdown(plan, &policy, host).usable),
        });
        groups.collect()
    }
}
