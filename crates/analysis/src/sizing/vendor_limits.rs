//! The limits that Microsoft sets for the drives of Storage Spaces Direct.
//!
//! Source: "Storage Spaces Direct hardware requirements", the minimum number of drives and the maximum capacity.

use headroom_model::base::problem::Problem;
use headroom_model::model::{HostGroup, Plan, PlatformId, StorageKind};
use headroom_model::units::DiskSpace;
use headroom_solver::cluster::MIN_DRIVES;

use super::errors::impossible;
use super::rooms;

/// The most raw capacity in one host, if the storage has such a limit.
pub(super) fn max_raw_per_host(plan: &Plan) -> Option<DiskSpace> {
    let terabytes = if plan.platform == PlatformId::HyperV2016 { 100 } else { 400 };
    (plan.storage_kind() == StorageKind::StorageSpacesDirect)
        .then(|| DiskSpace::from_gigabytes(terabytes * 1_000))
}

/// Fails if the plan has too few drives in a host, too much space, or too many hosts for two rooms.
pub(super) fn check(plan: &Plan) -> Result<(), Problem> {
    let Some(max_raw) = max_raw_per_host(plan) else { return Ok(()) };
    let refuse = |limit: String, action| {
        let name = plan.platform_facts().name;
        Err(impossible(format!("On {name}, Storage Spaces Direct {limit}."), action))
    };
    let min_drives = if plan.platform == PlatformId::AzureLocal { 2 } else { MIN_DRIVES };
    let drives = |host: &HostGroup| host.drives.or(plan.storage.drives);
    let raw = |host: &HostGroup| {
        let specified = drives(host).zip(host.drive_size.or(plan.storage.drive_size));
        specified.map(|(count, size)| size.times(count.into())).or(plan.storage.raw)
    };
    if let Some(few) =
        plan.hosts.iter().filter_map(drives).find(|count| (1..min_drives).contains(count))
    {
        let limit =
            format!("needs at least {min_drives} data drives in each host, and these have {few}");
        return refuse(limit, "Use more and smaller drives.");
    }
    if let Some(much) = plan.hosts.iter().filter_map(raw).find(|raw| *raw > max_raw) {
        let limit = format!("supports at most {max_raw} in a host, and these would have {much}");
        return refuse(limit, "Spread the space over more hosts.");
    }
    let totals = plan.hosts.iter().filter_map(|host| Some(raw(host)?.times(host.count.into())));
    let (total, max_pool) = (totals.fold(DiskSpace::default(), DiskSpace::plus), max_raw.times(10));
    if total > max_pool {
        let limit =
            format!("supports a pool of at most {max_pool}, and this one would have {total}");
        return refuse(limit, "Divide the VMs among several clusters.");
    }
    match rooms::max_hosts(plan).filter(|most| plan.host_count() > u64::from(*most)) {
        Some(most) => refuse(
            format!("takes at most {} hosts in each room", most / 2),
            "Use fewer and larger hosts.",
        ),
        None => Ok(()),
    }
}
