//! The content of the quick form, and the plan that it describes.

use headroom::model::bounds::MAX_HOSTS;
use headroom::model::{HostGroup, Plan, PlatformId, PlatformVersion, StorageKind};
use headroom::settings::host::host_reserve;
use headroom::units::{DiskSpace, Memory, parse_disk_space};

use super::vm_rows::{self, Row};
use crate::kit::inputs::{self, FormErrors};

/// The ids of the inputs.
pub mod id {
    pub const PLATFORM: &str = "quick-platform";
    pub const HOSTS: &str = "quick-hosts";
    pub const MEMORY: &str = "quick-memory";
    pub const CORES: &str = "quick-cores";
    pub const DRIVES: &str = "quick-drives";
    pub const DRIVE_SIZE: &str = "quick-drive-size";
}

const MAX_DRIVES: u32 = 1_000;
const TERABYTE: DiskSpace = DiskSpace::from_gigabytes(1_000);
const MAX_DRIVE_SIZE: DiskSpace = TERABYTE.times(500);

/// A cluster as the user has typed it.
#[derive(Debug, Clone, PartialEq)]
pub struct ClusterDescription {
    /// `None` until the user selects one. There is no default, because the platform determines
    /// reserves, quorum and restart behavior.
    pub platform: Option<PlatformId>,
    pub version: Option<PlatformVersion>,
    pub hosts: String,
    pub memory: String,
    pub cores: String,
    /// The storage type that the user has chosen; see [`Self::storage`].
    pub chosen_storage: Option<StorageKind>,
    pub drives: String,
    pub drive_size: String,
    pub vms: Vec<Row>,
}

impl Default for ClusterDescription {
    fn default() -> ClusterDescription {
        ClusterDescription {
            platform: None,
            version: None,
            hosts: "3".to_owned(),
            memory: "256".to_owned(),
            cores: "32".to_owned(),
            chosen_storage: None,
            // The core assumes the same number of Ceph OSDs for a plan without drives.
            drives: "4".to_owned(),
            drive_size: "3.84".to_owned(),
            vms: vm_rows::presets([""; 3]),
        }
    }
}

impl ClusterDescription {
    /// The storage types that suit the platform. The first one is the default.
    pub fn storage_choices(&self) -> Vec<StorageKind> {
        let Some(platform) = self.platform else {
            return Vec::new();
        };
        let facts = platform.facts();
        if let Some(implied) = facts.implied_storage {
            return vec![implied.value];
        }
        let replicates = matches!(
            platform,
            PlatformId::Proxmox | PlatformId::KvmPacemaker | PlatformId::XcpNg | PlatformId::Ganeti
        );
        let replicated = replicates.then_some(StorageKind::Replicated);
        [
            &[StorageKind::External],
            facts.storages,
            replicated.as_slice(),
        ]
        .concat()
    }

    /// The chosen storage type if it suits the platform, and otherwise the default.
    pub fn storage(&self) -> Option<StorageKind> {
        let choices = self.storage_choices();
        let chosen = self.chosen_storage.filter(|kind| choices.contains(kind));
        chosen.or(choices.first().copied())
    }

    /// Whether the storage pools the drives of the hosts.
    pub fn has_drives(&self) -> bool {
        self.storage()
            .is_some_and(|kind| kind.is_on_hosts() && kind != StorageKind::Replicated)
    }

    /// The memory that the platform and its storage take from each host, if the hosts are valid.
    pub fn host_reserve(&self) -> Option<Memory> {
        let plan = self.plan_without_vms(&mut FormErrors::default())?;
        Some(host_reserve(&plan, plan.hosts.first()?).value)
    }

    /// The plan, or the errors of all inputs.
    pub fn plan(&self) -> Result<Plan, FormErrors> {
        let mut errors = FormErrors::default();
        let plan = self.plan_without_vms(&mut errors);
        let host_memory = inputs::host_memory(&self.memory).ok();
        let vms = vm_rows::parse(&self.vms, host_memory, &mut errors);
        match plan {
            Some(plan) if errors.first_id().is_none() => Ok(Plan { vms, ..plan }),
            _ => Err(errors),
        }
    }

    fn plan_without_vms(&self, errors: &mut FormErrors) -> Option<Plan> {
        let platform = self.platform.ok_or_else(|| "Select a platform.".to_owned());
        let platform = errors.check(id::PLATFORM, platform);
        let count = errors.check(
            id::HOSTS,
            inputs::integer(&self.hosts, 1..=MAX_HOSTS as u32),
        );
        let memory = errors.check(id::MEMORY, inputs::host_memory(&self.memory));
        let cores = errors.check(id::CORES, inputs::cpu_count(&self.cores));
        let mut plan = Plan::empty("My cluster", platform?);
        plan.platform_version = self.version;
        plan.storage.kind = self.storage();
        if self.has_drives() {
            let drives = errors.check(id::DRIVES, inputs::integer(&self.drives, 1..=MAX_DRIVES));
            let size = errors.check(id::DRIVE_SIZE, parse_drive_size(&self.drive_size));
            (plan.storage.drives, plan.storage.drive_size) = (Some(drives?), Some(size?));
        }
        plan.hosts.push(HostGroup {
            count: count?,
            ..HostGroup::new("host01", memory?, cores?)
        });
        Some(plan)
    }
}

fn parse_drive_size(text: &str) -> Result<DiskSpace, String> {
    let sizes = DiskSpace::from_gigabytes(1)..=MAX_DRIVE_SIZE;
    let size = parse_disk_space(text, TERABYTE)
        .ok()
        .filter(|size| sizes.contains(size));
    size.ok_or_else(|| format!("Enter a size up to {MAX_DRIVE_SIZE}, such as 3.84 TB or 960 GB."))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn description_for(platform: PlatformId) -> ClusterDescription {
        ClusterDescription {
            platform: Some(platform),
            vms: vm_rows::presets(["10", "", "1"]),
            ..ClusterDescription::default()
        }
    }

    #[test]
    fn every_offered_storage_gives_a_valid_plan() {
        for platform in PlatformId::all() {
            for kind in description_for(platform).storage_choices() {
                let mut description = description_for(platform);
                description.chosen_storage = Some(kind);
                let plan = description.plan().expect("valid inputs");
                assert_eq!(
                    (plan.storage_kind(), plan.unsupported_storage()),
                    (kind, None)
                );
                assert_eq!((plan.vms.len(), plan.vm_count()), (2, 11));
                let checked = headroom::validate::check(&plan);
                assert!(checked.cluster.is_some(), "{:?}", checked.problems);
            }
        }
    }

    #[test]
    fn a_platform_that_implies_its_storage_overrides_the_choice() {
        for (platform, implied) in [
            (PlatformId::NutanixAhv, StorageKind::Nutanix),
            (PlatformId::AzureLocal, StorageKind::StorageSpacesDirect),
        ] {
            let mut description = description_for(platform);
            description.chosen_storage = Some(StorageKind::External);
            assert_eq!(description.storage(), Some(implied));
            assert!(description.has_drives());
        }
    }

    #[test]
    fn rows_with_the_same_memory_get_distinct_names() {
        let mut description = description_for(PlatformId::Proxmox);
        description.vms.push(["3", "4", "8"].map(str::to_owned));
        let plan = description.plan().expect("valid inputs");
        let names: Vec<&str> = plan.vms.iter().map(|vm| vm.name.as_str()).collect();
        assert_eq!(names, ["vm-4g-01", "vm-64g-01", "vm-4g-11"]);
    }
}
