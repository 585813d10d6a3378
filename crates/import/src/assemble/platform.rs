//! Chooses the platform of an imported cluster, and records when it is a guess.

use crate::assemble::selection::Selection;
use crate::base::problem::Place;
use crate::host_evidence::HostPlatform;
use crate::inventory::Inventory;
use crate::model::{CheckKind, ImportNote, Plan, PlatformId, PlatformVersion};
use crate::options::Options;
use crate::problems::Problems;
use headroom_document::code;

/// The evidence about a cluster's platform.
pub(super) struct Evidence {
    /// The platform that the user chose, or that the inventory names with its version.
    named: Option<PlatformId>,
    of_format: Option<PlatformId>,
    likely: Option<PlatformId>,
    /// The version that all hosts name.
    version: Option<PlatformVersion>,
}

impl Evidence {
    pub(super) fn new(
        inventory: &Inventory,
        selection: &Selection<'_>,
        options: &Options,
    ) -> Evidence {
        // During an upgrade, the oldest version applies.
        let of_hosts = |of: fn(&HostPlatform) -> Option<PlatformId>| {
            let mut all = selection
                .hosts
                .iter()
                .filter_map(|(host, _)| of(&host.platform));
            let oldest = all.clone().min_by_key(|id| id.facts().key)?;
            all.all(|id| are_related(id, oldest)).then_some(oldest)
        };
        let of_format = of_hosts(|host| host.of_format).or(inventory.platform);
        let likely = of_format
            .or(of_hosts(|host| host.likely))
            .or(inventory.likely_platform);
        let fits = |named: &PlatformId| likely.is_none_or(|id| are_related(id, *named));
        let named = of_hosts(|host| host.named).or(inventory.named_platform);
        let mut versions = selection
            .hosts
            .iter()
            .map(|(host, _)| host.platform.version);
        Evidence {
            version: versions.next().flatten().filter(|&first| {
                options.platform.is_none() && versions.all(|other| other == Some(first))
            }),
            named: options.platform.or(named.filter(fits)),
            of_format,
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
            (Some(plan), Some(platform)) if !are_related(plan.platform, platform) => {
                let mut new = Plan::empty("Imported cluster", platform);
                if keeps_hosts {
                    new.hosts = plan.hosts.clone();
                }
                if keeps_vms {
                    new.vms = plan.vms.clone();
                }
                new.rules = plan.rules.clone();
                new.import_notes = plan.import_notes.clone();
                new.import_notes.retain(|note| !note.is_platform_guess());
                new.policy.ha_enabled = plan.policy.ha_enabled;
                new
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
        // A tool's format identifies a platform that has only one entry.
        if self.of_format.is_none() || facts.key.ends_with(|c: char| c.is_ascii_digit()) {
            plan.import_notes.push(ImportNote {
                code: Some(code::ASSUMED_PLATFORM.into()),
                ..ImportNote::read(CheckKind::Inventory)
            });
        }
    }
}

/// Whether two platforms are versions of one, as their keys begin.
fn are_related(one: PlatformId, other: PlatformId) -> bool {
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
    family(one) == family(other)
}
