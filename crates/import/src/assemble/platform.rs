//! Chooses the platform of an imported cluster, and records when it is a guess.
//!
//! The user's choice comes first. [`crate::layout::platform`] describes the order of the other evidence.

use crate::assemble::selection::Selection;
use crate::base::problem::Place;
use crate::host_evidence::HostPlatform;
use crate::inventory::Inventory;
use crate::model::{CheckKind, ImportNote, Plan, PlatformId, PlatformVersion};
use crate::options::Options;
use crate::problems::Problems;
use crate::values::platforms::is_version_specific;
use headroom_document::code;

/// The evidence about a cluster's platform.
pub(super) struct PlatformEvidence {
    /// The platform that the user chose, or that the inventory names with its version.
    named: Option<PlatformId>,
    /// The platform whose tools write the export format.
    from_format: Option<PlatformId>,
    /// The best guess, from the export format or from a product name without a version.
    likely: Option<PlatformId>,
    /// The version that all hosts name.
    version: Option<PlatformVersion>,
}

impl PlatformEvidence {
    pub(super) fn new(
        inventory: &Inventory,
        selection: &Selection<'_>,
        options: &Options,
    ) -> PlatformEvidence {
        // During an upgrade, the oldest version applies.
        let common_platform = |field: fn(&HostPlatform) -> Option<PlatformId>| {
            let mut platforms = selection
                .hosts
                .iter()
                .filter_map(|(host, _)| field(&host.platform));
            let oldest = platforms.clone().min_by_key(|id| id.facts().key)?;
            platforms
                .all(|id| is_same_family(id, oldest))
                .then_some(oldest)
        };
        let from_format = common_platform(|host| host.from_format).or(inventory.platform);
        let likely = from_format
            .or(common_platform(|host| host.likely))
            .or(inventory.likely_platform);
        let is_consistent = |named: &PlatformId| likely.is_none_or(|id| is_same_family(id, *named));
        let named = common_platform(|host| host.named).or(inventory.named_platform);
        let mut versions = selection
            .hosts
            .iter()
            .map(|(host, _)| host.platform.version);
        PlatformEvidence {
            version: versions.next().flatten().filter(|&first| {
                options.platform.is_none() && versions.all(|other| other == Some(first))
            }),
            named: options.platform.or(named.filter(is_consistent)),
            from_format,
            likely,
        }
    }

    /// The plan that receives the hosts and VMs. It is the current one, unless that is for another vendor.
    pub(super) fn base_plan(
        &self,
        current: Option<&Plan>,
        keeps_hosts: bool,
        keeps_vms: bool,
        problems: &mut Problems,
    ) -> Plan {
        let mut plan = match (current, self.named.or(self.likely)) {
            (Some(plan), Some(platform)) if !is_same_family(plan.platform, platform) => {
                let mut new_plan = Plan::empty("Imported cluster", platform);
                if keeps_hosts {
                    new_plan.hosts = plan.hosts.clone();
                }
                if keeps_vms {
                    new_plan.vms = plan.vms.clone();
                }
                new_plan.rules = plan.rules.clone();
                new_plan.import_notes = plan.import_notes.clone();
                new_plan
                    .import_notes
                    .retain(|note| !note.is_platform_guess());
                new_plan.policy.ha_enabled = plan.policy.ha_enabled;
                new_plan
            }
            (Some(plan), _) => {
                let mut plan = plan.clone();
                if let Some(named) = self.named
                    && plan.import_notes.iter().any(ImportNote::is_platform_guess)
                {
                    plan.set_platform(named);
                }
                return plan;
            }
            (None, platform) => {
                Plan::empty("Imported list", platform.unwrap_or(PlatformId::HyperV2022))
            }
        };
        plan.platform_version = self.version;
        if self.named.is_none() {
            self.report_guess(&mut plan, problems);
        }
        plan
    }

    fn report_guess(&self, plan: &mut Plan, problems: &mut Problems) {
        let facts = plan.platform.facts();
        problems.warn(
            code::ASSUMED_PLATFORM,
            Place::Field("platform"),
            format!(
                "The inventory does not specify the hypervisor and its version, so {} is assumed.",
                facts.name
            ),
            "Choose your platform.",
        );
        // A tool's format identifies an unversioned platform exactly. Any other choice is recorded
        // as a guess.
        if self.from_format.is_none() || is_version_specific(plan.platform) {
            plan.import_notes.push(ImportNote {
                code: Some(code::ASSUMED_PLATFORM.into()),
                ..ImportNote::read(CheckKind::Inventory)
            });
        }
    }
}

/// Whether two platforms are versions of the same product, judged by the prefix of their keys.
fn is_same_family(a: PlatformId, b: PlatformId) -> bool {
    let family = |id: PlatformId| {
        let key = id.facts().key;
        let key = if id == PlatformId::AzureLocal {
            "hyper-v"
        } else {
            key
        };
        key.trim_end_matches(|c: char| !c.is_ascii_alphabetic())
            .get(..4)
            .unwrap_or(key)
    };
    family(a) == family(b)
}
