//! Checks host reserves and VM overheads against the vendors' published values and formulas.

use headroom_model::model::platform::PlatformId;
use headroom_model::units::Memory;

fn reserve_mib(platform: PlatformId, gib: u64) -> u64 {
    let reserve = platform.facts().host_reserve.value;
    reserve.for_host(Memory::from_gib(gib), Memory::ZERO).kib() / 1024
}

fn overhead(platform: PlatformId, mib: u64, vcpus: u32) -> Memory {
    let formula = platform.facts().vm_overhead.value;
    formula.for_vm(Memory::from_mib(mib), vcpus)
}

/// Hyper-V, `MemoryReserve`: 384 MB + 64 MB for each GB of the host (hyper-v.nu, which
/// gives 1408 MB for 16 GB).
#[test]
fn hyper_v_hosts_reserve_384_mb_and_64_mb_for_each_gb() {
    let table = [(4, 640), (8, 896), (16, 1408), (32, 2432), (64, 4480)];
    for (gib, mib) in table {
        assert_eq!(reserve_mib(PlatformId::HyperV2022, gib), mib, "{gib} GB");
        assert_eq!(reserve_mib(PlatformId::HyperV2008, gib), mib, "{gib} GB");
    }
}

/// Hyper-V: 32 MB for the first GB of a VM and 8 MB for each further one (Microsoft,
/// BizTalk technical guide, System Resource Costs on Hyper-V).
#[test]
fn hyper_v_overhead_is_32_mb_plus_8_mb_per_additional_gb() {
    for (gib, mib) in [(1, 32), (4, 56), (16, 152), (64, 536)] {
        let actual = overhead(PlatformId::HyperV2022, gib * 1024, 2);
        assert_eq!(actual, Memory::from_mib(mib), "{gib} GB");
    }
}

/// Source: xen-api, ocaml/xapi-idl/memory/memory.ml. An HVM guest needs 2 MiB, shadow memory and 38
/// pages per vCPU. For 16384 MiB and 4 vCPUs, that is 2 MiB + 132 MiB (1024 + 32768 pages) + 1 MiB
/// (152 pages).
#[test]
fn xapi_overhead_matches_upstream_formula() {
    let table = [((1024, 1), 12), ((4096, 2), 37), ((16_384, 4), 135), ((65_536, 8), 524)];
    for ((mib, vcpus), expected) in table {
        for platform in [PlatformId::XenServer8, PlatformId::XcpNg] {
            let actual = overhead(platform, mib, vcpus);
            assert_eq!(actual, Memory::from_mib(expected), "{mib} MiB, {vcpus} vCPUs");
        }
    }
}

/// VMware vSphere 6.5 Resource Management, overhead memory on virtual machines, in MB for 1,
/// 2, 4 and 8 vCPUs. The formula rounds up to a KiB, so it may exceed the table by one.
#[test]
fn vsphere_overhead_matches_published_table() {
    let table: [(u64, [f64; 4]); 4] = [
        (256, [20.29, 24.28, 32.23, 48.16]),
        (1024, [25.90, 29.91, 37.86, 53.82]),
        (4096, [48.64, 52.72, 60.67, 76.78]),
        (16_384, [139.62, 143.98, 151.93, 168.60]),
    ];
    for (mib, row) in table {
        for (vcpus, expected) in [1, 2, 4, 8].into_iter().zip(row) {
            let actual = overhead(PlatformId::Vsphere8, mib, vcpus).mib();
            assert!(
                actual >= expected && actual <= expected + 1.0 / 1024.0 + 1e-9,
                "{mib} MB, {vcpus} vCPUs: {actual}, not {expected}"
            );
        }
    }
}

/// ODIN for Azure Local, without cache drives: max(32 GB, 8 % of memory, rounded up to a GB).
#[test]
fn azure_local_hosts_reserve_8_percent_at_least_32_gb() {
    for (gib, reserve) in [(128, 32), (400, 32), (512, 41), (1024, 82)] {
        let actual = reserve_mib(PlatformId::AzureLocal, gib);
        assert_eq!(actual, reserve * 1024, "{gib} GB");
    }
}

/// Ganeti, src/Ganeti/HTools/Node.hs: a placement that leaves nothing free is refused.
#[test]
fn ganeti_keeps_one_mib_free() {
    let min_free = PlatformId::Ganeti.facts().least_free.value;
    assert_eq!(min_free, Memory::from_mib(1));
}

/// Platform lists show one heading per family, so families must not be interleaved.
#[test]
fn platforms_of_a_family_are_adjacent() {
    let mut families: Vec<&str> = PlatformId::all().map(|id| id.facts().family).collect();
    families.dedup();
    let expected = ["Microsoft Hyper-V", "VMware vSphere", "Xen", "KVM", "Others"];
    assert_eq!(families, expected);
}
