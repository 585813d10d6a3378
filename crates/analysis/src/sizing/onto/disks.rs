//! Decides which arriving disks need space on a cluster that keeps running.
//!
//! A plan's space is what its VMs use plus what is free. Disks that are already on a datastore that
//! the target mounts therefore add to it, and leave the free space as it is.
//!
//! Invariant: an unknown reach never passes. It counts as new space, or else leaves the storage
//! check unconfirmed.

use headroom_model::base::code;
use headroom_model::edit::conversion::has_known_product;
use headroom_model::model::{CheckKind, DiskBudget, ImportNote, NoteResult, Plan, PlatformId};
use headroom_model::units::DiskSpace;

use super::inputs::is_same_cluster;
use crate::sizing::reserve::needs_reinstall;
use crate::sizing::sources::stores_on_hosts;

/// The disk space of arriving VMs that the target reaches, and that it may reach.
#[derive(Default)]
pub(super) struct Reach {
    known: DiskSpace,
    unknown: DiskSpace,
}

impl Reach {
    /// `target` is the cluster before any VM arrives.
    pub(super) fn new(target: &Plan, sources: &[Plan]) -> Reach {
        let mut reach = Reach::default();
        for source in sources.iter().filter(|source| may_share(source, target)) {
            let movable = source.vms.iter().filter(|vm| !vm.has_only_local_disks());
            let spaces =
                movable.filter_map(|vm| Some(vm.used_disk_space()?.times(vm.count.into())));
            let arriving = spaces.fold(DiskSpace::default(), DiskSpace::plus);
            match source.shared_datastores().zip(target.shared_datastores()) {
                Some((used, mounted)) => {
                    let reached = used.iter().filter(|store| {
                        mounted.iter().any(|other| other.id == store.id && other.is_on_all_hosts)
                    });
                    let space =
                        reached.fold(DiskSpace::default(), |sum, store| sum.plus(store.used));
                    reach.known = reach.known.plus(space.min(arriving));
                }
                None if stores_on_hosts(source) => {}
                None => reach.unknown = reach.unknown.plus(arriving),
            }
        }
        reach
    }

    /// Adds the reached space to the plan with all VMs, and returns sentences about what it counts.
    pub(super) fn apply(self, plan: &mut Plan) -> Vec<String> {
        let Some(shortfall) = DiskBudget::new(plan).map(DiskBudget::shortfall) else {
            return Vec::new();
        };
        let mut sentences = Vec::new();
        if self.known.bytes() > 0 {
            add_space(plan, self.known);
            sentences.push(format!(
                "{} of the arriving disks are on datastores that these hosts mount, and need no new space.",
                self.known
            ));
        }
        let missing = shortfall.unwrap_or_default().minus(self.known);
        if self.unknown.bytes() == 0 {
            return sentences;
        }
        if missing.bytes() == 0 || missing > self.unknown {
            sentences.push(format!(
                "The input does not show whether these hosts reach {} of the arriving disks, so those count as new.",
                self.unknown
            ));
            return sentences;
        }
        add_space(plan, self.unknown);
        let text = format!(
            "The input does not show whether these hosts mount the datastores of the arriving VMs. \
             If they do not, {missing} of disk space are missing."
        );
        let note = ImportNote::new(CheckKind::Storage, NoteResult::Unread, text);
        let note = ImportNote { code: Some(code::UNKNOWN_REACH.into()), ..note };
        plan.import_notes.push(note);
        sentences
    }
}

/// Rounds up to the whole gigabytes of a plan file.
fn add_space(plan: &mut Plan, added: DiskSpace) {
    let added = DiskSpace::from_gigabytes(added.bytes().div_ceil(1_000_000_000));
    plan.storage.space = plan.storage.space.map(|space| space.plus(added));
}

/// Whether the source is another cluster whose disks the target could use where they are.
fn may_share(source: &Plan, target: &Plan) -> bool {
    source.host_count() > 0
        && !is_same_cluster(source, target)
        && has_known_product(source)
        && !needs_reinstall(source, target)
        && !shares_nothing(source)
        && !shares_nothing(target)
}

/// Whether an import has listed the hosts of each datastore, and found no other cluster among them.
fn shares_nothing(plan: &Plan) -> bool {
    plan.platform.is_same_product(PlatformId::Vsphere8)
        && plan.is_imported()
        && plan.storage.space.is_some()
        && plan.shared_datastores().is_none()
        && !plan.import_notes.iter().any(|note| note.code == Some(code::SHARED_DATASTORE.into()))
}
