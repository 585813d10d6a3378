//! The setting `policy.manager`, which is another way to choose among the platforms that use libvirt.
//!
//! Plan files, JSON results and `--set` name those platforms as `kvm-pacemaker` with a manager.

use super::choices::ClusterManager;
use super::fields::{Accessor, set_optional};
use super::value::{AsValue, Value};
use crate::model::{Plan, PlatformId};

/// The platform of each manager other than the default, which is Pacemaker.
const PLATFORMS: [(ClusterManager, PlatformId); 5] = [
    (ClusterManager::KubeVirt, PlatformId::KubeVirt),
    (ClusterManager::Ovirt, PlatformId::Ovirt),
    (ClusterManager::OpenStack, PlatformId::OpenStack),
    (ClusterManager::CloudStack, PlatformId::CloudStack),
    (ClusterManager::Other, PlatformId::KvmOther),
];

impl ClusterManager {
    /// The value of the setting for a platform. `None` unless [`PlatformId::is_managed_kvm`].
    pub fn from_platform(platform: PlatformId) -> Option<ClusterManager> {
        PLATFORMS.iter().find(|(_, own)| *own == platform).map(|(manager, _)| *manager)
    }
}

pub(super) const ACCESSOR: Accessor<Plan> = Accessor { kind: ClusterManager::KIND, get, set };

fn get(plan: &Plan) -> Option<Value<'_>> {
    let named = plan.policy.names_pacemaker.then_some(ClusterManager::Pacemaker);
    match ClusterManager::from_platform(plan.platform).or(named)?.value() {
        Value::Number(index) => Some(Value::Number(index)),
        _ => None,
    }
}

/// A platform without libvirt ignores the value.
fn set(plan: &mut Plan, value: Option<Value<'_>>) -> bool {
    let mut manager: Option<ClusterManager> = None;
    let is_valid = set_optional(&mut manager, value);
    if is_valid && plan.platform.uses_libvirt() {
        plan.policy.names_pacemaker = manager == Some(ClusterManager::Pacemaker);
        let selected = PLATFORMS.iter().find(|(own, _)| Some(*own) == manager);
        plan.platform = selected.map_or(PlatformId::KvmPacemaker, |(_, platform)| *platform);
        plan.platform_version = plan.effective_version();
    }
    is_valid
}
