//! The default host reserves against their sources.

use headroom_model::model::StorageKind::{self, External, VsanExpress, VsanOriginal};
use headroom_model::model::{HostGroup, Plan, PlatformId};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::Memory;

fn reserve_gib(platform: &str, storage: StorageKind, host_gib: u64) -> f64 {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    assert!(plan.set_platform_key(platform));
    plan.storage.kind = Some(storage);
    let host = HostGroup::new("h", Memory::from_gib(host_gib), 8);
    host_reserve(&plan, &host).value.kib() as f64 / f64::from(1 << 20)
}

#[test]
fn defaults_are_within_a_gib_of_their_sources() {
    let vsphere =
        [(32, 5, 5), (128, 7, 8), (256, 11, 13), (512, 14, 19), (1024, 24, 24), (1536, 30, 31)];
    let vsan = [(256, 27, 27), (768, 73, 73), (1536, 73, 91), (2048, 87, 129)];
    let openshift = [(32, 2, 2), (64, 4, 4), (128, 8, 8), (256, 10, 10), (1024, 26, 26)];
    for (platform, storage, ranges) in [
        ("vsphere-8", External, &vsphere[..]),
        ("vsphere-8", VsanOriginal, &vsan),
        ("kubevirt", External, &openshift),
    ] {
        for &(host, low, high) in ranges {
            let reserve = reserve_gib(platform, storage, host);
            let range = f64::from(low - 1)..=f64::from(high + 1);
            assert!(range.contains(&reserve), "{platform}, {storage:?}, {host}: {reserve}");
        }
    }
}

#[test]
fn a_reserve_rises_without_a_jump() {
    for (platform, storage) in [
        ("vsphere-8", External),
        ("vsphere-8", VsanOriginal),
        ("vsphere-8", VsanExpress),
        ("kubevirt", External),
    ] {
        for host in 1..1024 {
            let rise =
                reserve_gib(platform, storage, host + 1) - reserve_gib(platform, storage, host);
            assert!((0.0..0.4).contains(&rise), "{platform}, {storage:?}, {host}: {rise}");
        }
    }
}
