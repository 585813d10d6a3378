//! Effective settings that depend on other settings.

use headroom_model::model::{HostGroup, Plan, PlatformId, StorageKind};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::host::host_reserve;
use headroom_model::units::{DiskSpace, Memory};

/// Two cache drives of 1.6 TB total 3.2 TB, which adds 12.8 GiB to the host reserve.
#[test]
fn storage_cache_increases_host_reserve() {
    let host = HostGroup::new("hv01", Memory::from_gib(512), 32);
    let mut plan = Plan::empty("cache", PlatformId::HyperV2022);
    let base_reserve = host_reserve(&plan, &host).value;
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    plan.storage.cache = Some(DiskSpace::from_gigabytes(3_200));
    let cache_memory = Memory::from_kib(128 * (1 << 20) / 10);
    assert_eq!(host_reserve(&plan, &host).value, base_reserve.plus(cache_memory));
    plan.storage.kind = Some(StorageKind::External);
    assert_eq!(host_reserve(&plan, &host).value, base_reserve);
}

/// ODIN for Azure Local: max(32 GB + 4 GB for each TB of cache, 8 % of memory, rounded up).
#[test]
fn azure_local_reserves_larger_of_share_and_cache_formula() {
    for (installed, cache, expected_gib) in
        [(512, 0, 41), (512, 1, 41), (512, 4, 48), (1_024, 4, 82)]
    {
        let host = HostGroup::new("node", Memory::from_gib(installed), 32);
        let mut plan = Plan::empty("cache", PlatformId::AzureLocal);
        plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
        plan.storage.cache = Some(DiskSpace::from_gigabytes(cache * 1_000));
        let actual = host_reserve(&plan, &host).value;
        assert_eq!(actual, Memory::from_gib(expected_gib), "{installed} GiB, {cache} TB");
    }
}

#[test]
fn ganeti_limits_the_bandwidth_and_downtime_of_a_migration() {
    let network = EffectiveNetwork::from_plan(&Plan::empty("defaults", PlatformId::Ganeti));
    let cap = network.bandwidth_cap.value.unwrap();
    assert_eq!(cap.bytes_per_second(), 32 << 20);
    assert_eq!(network.downtime_limit.value.unwrap().as_millis(), 30);
    let pacemaker = EffectiveNetwork::from_plan(&Plan::empty("defaults", PlatformId::KvmPacemaker));
    assert_eq!(pacemaker.bandwidth_cap.value, None);
}
