//! Words the disk space that an option must buy, and the headroom that more space would give.

use headroom_analysis::advice::headroom::VerifiedHeadroom;
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::sizing::{Fit, SpacePurchase};
use headroom_model::base::words::counted;
use headroom_model::model::{Plan, StorageKind};
use headroom_model::units::DiskSpace;

use crate::report::brief::at_least;
use crate::report::headroom::verified_headroom;

/// The number of drives that the storage model assumes for each host.
const ASSUMED_DRIVES: u32 = 4;

/// The amount by which the disks exceed their measured space, or the capacity of their pools.
pub(super) fn shortfall(overview: Overview) -> Option<DiskSpace> {
    let assessment = overview.assessment();
    let pools = assessment.ground.data.iter().flat_map(|storage| &storage.pools);
    // A pool without a host for each copy has no capacity to compare with.
    let pools = pools.filter(|pool| pool.usable(0).is_some_and(|space| space.bytes() > 0));
    let excess = pools.filter_map(|pool| Some(pool.storage.used.minus(pool.max_capacity()?)));
    let excess = excess.reduce(DiskSpace::plus).filter(|space| space.bytes() > 0);
    assessment.cluster.disk_shortfall().max(excess)
}

/// What to buy, as a sentence.
pub(super) fn instruction(purchase: SpacePurchase, plan: &Plan) -> String {
    match purchase {
        SpacePurchase::Drives(raw) => {
            format!("Buy {raw} of raw disk space for each host{}.", drive_count(plan))
        }
        SpacePurchase::NewSan(usable) => format!("Buy a SAN or NAS with {usable} of usable space."),
        SpacePurchase::Addition { added, .. } => format!("Add {added} to the SAN or NAS."),
    }
}

/// What to buy, as the condition of a status.
pub(super) fn condition(purchase: SpacePurchase, plan: &Plan) -> String {
    match purchase {
        SpacePurchase::Drives(raw) => {
            format!("If you buy {raw} of raw disk space for each host{}.", drive_count(plan))
        }
        SpacePurchase::NewSan(usable) => {
            format!("If you buy a SAN or NAS with {usable} of usable space.")
        }
        SpacePurchase::Addition { added, .. } => {
            format!("If you add {added} to the SAN or NAS, for these VMs and one more.")
        }
    }
}

/// Ceph needs memory for each drive, and Storage Spaces Direct keeps one drive per host free.
fn drive_count(plan: &Plan) -> String {
    if !matches!(plan.storage_kind(), StorageKind::Ceph | StorageKind::StorageSpacesDirect) {
        return String::new();
    }
    let drives = plan.storage.drives.unwrap_or(ASSUMED_DRIVES);
    format!(", on {}", counted(drives.into(), "drive", "drives"))
}

/// The purchase with its purpose. For storage of unknown size, the space that the headroom needs.
pub(super) fn line(fit: &Fit, passing: Overview) -> Option<String> {
    let Some(purchase) = fit.space_purchase() else { return unchecked_space(fit, passing) };
    let purpose = match purchase {
        SpacePurchase::Addition { missing, .. } => {
            format!("It is {missing} too small for these VMs, and the rest is for one more VM.")
        }
        _ => "That is enough for these VMs and one more.".to_owned(),
    };
    Some(format!("{} {purpose}", instruction(purchase, fit.plan())))
}

fn unchecked_space(fit: &Fit, passing: Overview) -> Option<String> {
    let headroom = passing.headroom().filter(|headroom| !headroom.checks_disk_space)?;
    let needed = match fit.space_for(headroom.vms)? {
        _ if headroom.vms == 0 || fit.keeps_running() => return None,
        SpacePurchase::NewSan(usable) => format!("the SAN or NAS needs {usable} of usable space"),
        SpacePurchase::Drives(raw) => format!("each host needs {raw} of raw disk space"),
        SpacePurchase::Addition { .. } => return None,
    };
    Some(format!("With {}, {needed}.", counted(headroom.vms.into(), "more VM", "more VMs")))
}

/// The headroom that an option has if disk space does not limit it, and the space that it needs.
pub(super) struct LargerSpace<'a> {
    headroom: &'a VerifiedHeadroom,
    /// For example, `if you add 18.5 TB`.
    clause: String,
}

impl<'a> LargerSpace<'a> {
    /// `None` unless disk space limits the headroom. Storage on running hosts is only measured, so
    /// its drives are unknown.
    pub fn new(fit: &Fit, passing: Overview<'a>) -> Option<LargerSpace<'a>> {
        let plan = fit.plan();
        let is_on_hosts = plan.storage_kind().is_on_hosts() || plan.storage.space_hosts.is_some();
        if fit.keeps_running() && (is_on_hosts || !plan.pools.is_empty()) {
            return None;
        }
        let headroom = passing.headroom_with_more_space()?;
        let clause = match fit.space_for(headroom.vms)? {
            SpacePurchase::Drives(raw) => format!("with {raw} of raw space for each host"),
            SpacePurchase::NewSan(usable) => format!("with a SAN or NAS of {usable}"),
            SpacePurchase::Addition { added, .. } => {
                format!("with {added} added to the SAN or NAS")
            }
        };
        let instead = if fit.space_purchase().is_some() { " instead" } else { "" };
        Some(LargerSpace { headroom, clause: clause + instead })
    }

    fn vms(&self) -> String {
        let noun = if self.headroom.vms == 1 { "VM" } else { "VMs" };
        format!("{} {noun}", at_least(self.headroom.vms, self.headroom.is_over_budget))
    }

    /// For a table cell, below the present headroom.
    pub fn note(&self) -> String {
        format!("Or {} {}.", self.vms(), self.clause)
    }

    /// For a line of text, with what limits the headroom then.
    pub fn sentences(&self) -> String {
        let limit = verified_headroom(Some(self.headroom)).limit;
        let sentence = format!("You could add {} {}.", self.vms(), self.clause);
        Vec::from_iter([sentence].into_iter().chain(limit)).join(" ")
    }
}
