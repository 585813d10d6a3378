//! The platform keys of plan files and JSON results.
//!
//! Every platform that uses libvirt is written as `kvm-pacemaker`. The setting `policy.manager` then
//! tells them apart.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{Platform, PlatformId, PlatformVersion};
use headroom_model::settings::choices::{Choice, ClusterManager};
use headroom_model::units::excerpt;

/// The key that is written for a platform.
pub fn platform_key(platform: PlatformId) -> &'static str {
    if platform.uses_libvirt() { PlatformId::KvmPacemaker } else { platform }.facts().key
}

/// The `policy.manager` that accompanies that key.
pub fn manager_key(platform: PlatformId) -> Option<&'static str> {
    ClusterManager::from_platform(platform).map(|manager| manager.word().key)
}

/// The platforms whose own key is written.
pub(super) fn written_platforms() -> impl Iterator<Item = &'static Platform> {
    PlatformId::all().filter(|id| !id.is_managed_kvm()).map(PlatformId::facts)
}

/// The platform with this key in a plan file.
pub fn platform(key: &str) -> Result<PlatformId, Problem> {
    written_platforms().find(|facts| facts.key == key).map(|facts| facts.id).ok_or_else(|| {
        let action = match Platform::from_key(key).and_then(|facts| manager_key(facts.id)) {
            Some(manager) => {
                format!(
                    "In a plan file, use “kvm-pacemaker”, and set policy.manager to “{manager}”."
                )
            }
            None => {
                let valid_keys = Vec::from_iter(written_platforms().map(|facts| facts.key));
                format!("Use one of: {}.", valid_keys.join(", "))
            }
        };
        let cause = format!("The platform “{}” is unknown.", excerpt(key));
        Problem::error(code::UNKNOWN_PLATFORM, Place::Field("platform"), cause, &action)
    })
}

/// The version with this key, of the platform that a file has as `platform`.
pub(super) fn version(platform: &str, key: &str) -> Result<PlatformVersion, Problem> {
    let versions =
        || PlatformVersion::all().filter(|version| platform_key(version.base()) == platform);
    versions().find(|version| version.key() == key).ok_or_else(|| {
        let valid_keys: Vec<&str> = versions().map(PlatformVersion::key).collect();
        let action = match valid_keys.as_slice() {
            [] => "Remove “platformVersion”.".to_owned(),
            _ => format!("Remove it, or use one of: {}.", valid_keys.join(", ")),
        };
        let cause = format!("The platform “{platform}” has no version “{}”.", excerpt(key));
        Problem::error(code::UNKNOWN_PLATFORM, Place::Field("platformVersion"), cause, &action)
    })
}
