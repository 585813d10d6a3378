//! Worked examples, with the counts of other sizers or of hand calculations.

use headroom_analysis::sizing::{Constraint, Request};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::PlatformId::*;
use headroom_model::model::{Plan, PlatformId, Protection, StorageKind};
use headroom_model::units::{CpuRatio, DiskSpace, Megahertz};

use super::{assert_passes, first_design, host_request, workload};

/// Gives each host `drives` data drives of 3.84 TB.
pub fn with_drives(mut request: Request, drives: u32) -> Request {
    let details = &mut request.hosts[0].details;
    (details.drives, details.drive_size) = (Some(drives), Some(DiskSpace::from_gigabytes(3840)));
    request
}

/// A plan with one VM group, given as (count, GiB, vCPUs), and a disk of `gigabytes` per VM.
pub fn with_disks(platform: PlatformId, group: (u32, u64, u32), gigabytes: u64) -> Plan {
    let mut plan = workload(platform, &[group]);
    plan.policy.vm_overhead = None;
    plan.vms[0].disk = Some(DiskSpace::from_gigabytes(gigabytes));
    plan
}

#[test]
fn azure_local_matches_the_odin_sizer() {
    for (group, gigabytes, (gib, cores, drives), hosts) in [
        ((120, 8, 4), 100, (1024, 32, 8), 6),
        ((60, 8, 2), 900, (512, 32, 6), 9),
        ((80, 24, 2), 100, (512, 48, 6), 6),
        ((250, 8, 4), 10, (1024, 32, 6), 10),
        // ODIN adds up the memory and gets 4, but each host takes only one of these VMs.
        ((5, 250, 8), 100, (512, 32, 6), 6),
    ] {
        let mut plan = with_disks(AzureLocal, group, gigabytes);
        // ODIN keeps the space to rebuild a host.
        plan.storage.host_rebuild_space = Some(true);
        let sized = first_design(&plan, &with_drives(host_request(gib, cores), drives));
        assert_eq!(sized.hosts(), hosts, "{group:?}: {:#?}", sized.needs);
        assert_eq!(sized.clusters[0].vm_count(), u64::from(group.0) + 1, "the resource bridge");
        assert_passes(&sized);
    }
}

/// 7 hosts have 42 drives of 3.84 TB. Without 4 reserve drives, three copies leave 48.6 TB.
#[test]
fn storage_spaces_direct_keeps_only_its_reserve_drives() {
    let plan = with_disks(AzureLocal, (60, 8, 2), 900);
    let sized = first_design(&plan, &with_drives(host_request(512, 32), 6));
    let need = sized.needs.iter().find(|need| need.constraint == Constraint::DiskSpace).unwrap();
    assert_eq!(sized.hosts(), 8);
    assert!(need.reason.contains("7 hosts can store only 48.6 TB"), "{}", need.reason);
}

#[test]
fn matches_the_presizion_sizer_under_its_assumptions() {
    let mut request = host_request(1024, 32);
    request.reserved_cores = Some(0);
    assert_eq!(first_design(&with_disks(AzureLocal, (120, 8, 4), 100), &request).hosts(), 5);

    // 216 GHz on hosts that offer 80% of 80 GHz.
    let mut plan = workload(Vsphere8, &[(100, 8, 4)]);
    plan.set_cpu_load(Megahertz::new(216_000), false);
    request.vcpus_per_core = Some(CpuRatio::new(8));
    let sized = first_design(&plan, &request);
    let needs: Vec<_> = sized.needs.iter().map(|need| (need.constraint, need.hosts)).collect();
    assert_eq!(
        needs,
        [(Constraint::Memory, 2), (Constraint::CpuRatio, 3), (Constraint::CpuLoad, 5)]
    );
    assert_eq!((sized.hosts(), sized.bare_minimum), (5, Some(4)));
    request.hosts[0].details.clock = Some(Megahertz::new(3000));
    assert_eq!(first_design(&plan, &request).hosts(), 4);
}

#[test]
fn storage_has_space_to_rebuild_a_failed_host() {
    for (platform, kind, protection, hosts) in [
        // 1 spare + ceil(54 TB × 3 copies / 0.85 maximum fill / 23.04 TB per host)
        (Proxmox, StorageKind::Ceph, Protection::ThreeCopies, 10),
        (NutanixAhv, StorageKind::Nutanix, Protection::TwoCopies, 7),
        (Vsphere8, StorageKind::VsanOriginal, Protection::TwoCopies, 7),
        (Vsphere8, StorageKind::VsanExpress, Protection::SingleParity, 7),
    ] {
        let mut request = with_drives(host_request(512, 32), 6);
        (request.storage, request.protection) = (Some(kind), Some(protection));
        let sized = first_design(&with_disks(platform, (60, 8, 2), 900), &request);
        assert_eq!((sized.hosts(), sized.summary.status), (hosts, SummaryStatus::Safe), "{kind:?}");
    }
}

#[test]
fn without_drives_the_raw_space_is_reported() {
    let mut plan = with_disks(Vsphere8, (99, 16, 4), 800);
    let external = first_design(&plan, &host_request(2048, 64)).storage.external;
    assert_eq!(external, Some(DiskSpace::from_gigabytes(79_200)));
    (plan.storage.kind, plan.storage.protection) =
        (Some(StorageKind::VsanOriginal), Some(Protection::DualParity));
    let sized = first_design(&plan, &host_request(2048, 64));
    // With one more VM, 80 TB × 1.5 / 0.8 on the six hosts of RAID-6.
    assert_eq!(
        (sized.hosts(), sized.storage.raw_per_host),
        (6, Some(DiskSpace::from_gigabytes(25_000)))
    );
    assert_eq!(sized.clusters[0].storage.raw, sized.storage.raw_per_host);
}

#[test]
fn two_failures_raise_the_protection_of_the_plan() {
    for (platform, kind, specified, required) in [
        (Proxmox, StorageKind::Ceph, None, Protection::FourCopies),
        (
            Vsphere8,
            StorageKind::VsanOriginal,
            Some(Protection::SingleParity),
            Protection::DualParity,
        ),
    ] {
        let mut plan = workload(platform, &[(10, 8, 2)]);
        (plan.storage.kind, plan.storage.protection, plan.policy.tolerate) =
            (Some(kind), specified, Some(2));
        assert_eq!(first_design(&plan, &host_request(512, 32)).storage.protection, Some(required));
    }
}

#[test]
fn vendor_minimums_apply_unless_they_are_replaced() {
    for platform in [XcpNg, NutanixAhv] {
        let (plan, mut request) = (workload(platform, &[(4, 2, 1)]), host_request(512, 32));
        let sized = first_design(&plan, &request);
        assert_eq!((sized.hosts(), sized.bare_minimum), (3, Some(2)));
        request.min_hosts = Some(2);
        assert_eq!(first_design(&plan, &request).hosts(), 2);
    }
}

#[test]
fn splits_storage_that_exceeds_one_cluster() {
    let sized = first_design(
        &with_disks(AzureLocal, (200, 4, 1), 900),
        &with_drives(host_request(512, 32), 6),
    );
    assert_eq!((sized.clusters.len(), sized.hosts()), (2, 26));
    assert_passes(&sized);
}
