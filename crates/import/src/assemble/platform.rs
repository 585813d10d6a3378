//! Chooses the platform of an imported cluster, and records when it is a guess.
//!
//! The user's choice comes first, but an inventory of another product is read as that product and then
//! converted. [`crate::layout::platform`] describes the order of the other evidence.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::edit::conversion::{self, is_other_product};
use headroom_model::model::{CheckKind, ImportNote, Plan, PlatformId, PlatformVersion};
use headroom_model::update::Stated;

use crate::assemble::selection::Selection;
use crate::host_evidence::HostPlatform;
use crate::inventory::Inventory;
use crate::options::Options;
use crate::problems::Problems;
use crate::report::Opened;
use crate::values::platforms::is_version_specific;
use crate::values::vm_ids::is_proxmox_id;
use crate::vendors::shows_manager;

/// The evidence about a cluster's platform.
pub(super) struct PlatformEvidence {
    /// The platform that the user chose, or that the inventory names with its version.
    named: Option<PlatformId>,
    /// The platform whose tools write the export format.
    from_format: Option<PlatformId>,
    /// The best guess, from the export format or from a product name without a version.
    likely: Option<PlatformId>,
    /// The platform to assume without any of these.
    fallback: PlatformId,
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
            let mut platforms =
                selection.hosts.iter().filter_map(|(host, _)| field(&host.platform));
            let oldest = platforms.clone().min_by_key(|id| id.facts().key)?;
            platforms.all(|id| id.is_same_product(oldest)).then_some(oldest)
        };
        let from_format = common_platform(|host| host.from_format).or(inventory.platform);
        let likely =
            from_format.or(common_platform(|host| host.likely)).or(inventory.likely_platform);
        let is_consistent = |named: &PlatformId| likely.is_none_or(|id| id.is_same_product(*named));
        let named = common_platform(|host| host.named).or(inventory.named_platform);
        let named = named.filter(is_consistent);
        let chosen = options.platform.map(|chosen| {
            let own = match from_format {
                Some(from_format) => named.or(Some(from_format)),
                // A list that only names KVM fits any cluster manager.
                None => named.map(|named| named.meant_for(chosen)),
            };
            own.filter(|own| is_other_product(*own, chosen)).unwrap_or(chosen)
        });
        let mut versions = selection.hosts.iter().map(|(host, _)| host.platform.version);
        let version = versions.next().flatten().filter(|&first| {
            options.platform.is_none() && versions.all(|other| other == Some(first))
        });
        let shows_manager = from_format == Some(PlatformId::KvmPacemaker)
            && inventory.mappings.iter().any(|table| shows_manager(table.format));
        PlatformEvidence {
            version,
            named: chosen.or(named).or(from_format.filter(|_| shows_manager)),
            from_format,
            likely,
            fallback: fallback(selection),
        }
    }

    /// Whether the inventory or the user names the vendor's product.
    pub(super) fn has_product(&self) -> bool {
        self.named.or(self.likely).is_some()
    }

    /// The plan that receives the hosts and VMs.
    pub(super) fn base_plan(&self, problems: &mut Problems) -> Plan {
        let mut plan =
            Plan::empty("Imported list", self.named.or(self.likely).unwrap_or(self.fallback));
        plan.platform_version = self.version;
        if self.named.is_none() {
            self.report_guess(&mut plan, problems);
        }
        plan
    }

    fn report_guess(&self, plan: &mut Plan, problems: &mut Problems) {
        let facts = plan.platform.facts();
        let missing = match self.likely {
            Some(platform) if is_version_specific(platform) => "a supported version",
            _ => "the hypervisor and its version",
        };
        problems.warn(
            code::ASSUMED_PLATFORM,
            Place::Field("platform"),
            format!("The inventory does not specify {missing}, so {} is assumed.", facts.name),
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

/// Proxmox VE if the VM IDs or the host names suggest it, and otherwise Hyper-V.
fn fallback(selection: &Selection<'_>) -> PlatformId {
    let mut ids = selection.vms.iter().flat_map(|(record, _)| &record.vm.ids);
    let mut names = selection.hosts.iter().map(|(record, _)| record.host.name.to_lowercase());
    let has_proxmox_names = !selection.hosts.is_empty()
        && names.all(|name| name.starts_with("pve") || name.starts_with("proxmox"));
    if has_proxmox_names || ids.any(|id| is_proxmox_id(id)) {
        PlatformId::Proxmox
    } else {
        PlatformId::ASSUMED
    }
}

/// Moves an imported plan to the platform that the user chose, without the warnings that end there.
pub(super) fn move_to_chosen(opened: &mut Opened, stated: &mut Stated, options: &Options) {
    let Opened { plan, problems, .. } = opened;
    let Some((chosen, key)) = options.platform.zip(options.platform_key()) else { return };
    let is_other_distribution = chosen == PlatformId::KubeVirt && key != plan.platform_key();
    if chosen.meant_for(plan.platform) == plan.platform && !is_other_distribution {
        return;
    }
    let before = plan.clone();
    plan.set_platform_key(key);
    conversion::convert(&before, plan);
    stated.follow_conversion(&before, plan);
    problems.retain(|problem| {
        let has_note = |plan: &Plan| {
            plan.import_notes.iter().any(|note| note.code == Some(problem.code.0.into()))
        };
        !is_about_platform(problem) && (has_note(plan) || !has_note(&before))
    });
    problems.extend(conversion::warnings(&before, plan));
    if let Some(review) = &options.review {
        problems.extend(review.0.conversion_warning(&before, plan));
    }
}

/// Whether a warning concerns the HA settings or the storage type of the inventory's own platform.
pub(super) fn is_about_platform(problem: &Problem) -> bool {
    [code::CLUSTER_SAYS, code::HA_IS_OFF, code::HOST_MONITORING_OFF, code::RESTART_DISABLED]
        .contains(&problem.code.0)
        || problem.place == Place::Field("storage.kind")
}
