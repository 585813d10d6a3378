//! Quick migration: save, move, restore.

use headroom_migration::Obstacle;
use headroom_model::model::{PlatformId, VmGroup, VmMemory};
use headroom_model::units::{ByteRate, Memory};

use super::{assert_near, plan};

/// Downtime of one VM, in seconds, with the same throughput both ways.
fn downtime(platform: PlatformId, vm: &VmGroup, megabytes: u64) -> f64 {
    let mut plan = plan(platform, std::slice::from_ref(vm));
    plan.storage.write = Some(ByteRate::from_megabytes(megabytes));
    plan.storage.read = Some(ByteRate::from_megabytes(megabytes));
    let quick = headroom_migration::migration_times(&plan)[0].quick;
    quick.map_or(f64::NAN, |quick| quick.downtime().as_secs_f64())
}

/// Gigabit storage: 8 s to 2 min (Microsoft deck, blogs.vmware.com/vmtn 2008-04), that is
/// 512 MB to 8 GB at 128 MB/s each way; "a couple of gigabytes, about 30 s" (Windows IT
/// Pro, R2 questions); "15 seconds to a few minutes" (Dell, Solutions for Hyper-V).
#[test]
fn agrees_with_the_published_range_for_gigabit_storage() {
    for (mib, seconds) in [(512, 8.0), (1024, 16.0), (2048, 32.0), (4096, 64.0), (8192, 128.0)] {
        let vm = VmGroup::new("vm", Memory::from_mib(mib), 1);
        assert_near(downtime(PlatformId::HyperV2008, &vm, 128), seconds, 0.06);
    }
    let eight_gib = VmGroup::new("vm", Memory::from_gib(8), 1);
    let actual = downtime(PlatformId::HyperV2008, &eight_gib, 128);
    assert_near(actual, 120.0, 0.15);
    let two_gib = VmGroup::new("vm", Memory::from_gib(2), 1);
    assert_near(downtime(PlatformId::HyperV2008, &two_gib, 128), 30.0, 0.15);
}

/// Hyper-V saves all assigned memory, and QEMU only the touched pages.
#[test]
fn the_state_file_depends_on_the_platform() {
    let mut vm = VmGroup::new("vm", Memory::from_gib(8), 1);
    vm.memory_in_use = Some(Memory::from_gib(2));
    let (hyper_v, qemu) =
        (downtime(PlatformId::HyperV2022, &vm, 1000), downtime(PlatformId::Proxmox, &vm, 1000));
    assert_near(hyper_v, 2.0 * Memory::from_gib(8).bytes() / 1e9 + 0.06, 1e-6);
    assert_near(qemu, 2.0 * Memory::from_gib(2).bytes() / 1e9 + 0.06, 1e-6);
}

/// The saved state is the currently assigned memory, or the startup memory if that is unknown.
#[test]
fn dynamic_memory_counts_as_assigned() {
    let mut vm = VmGroup::new("vm", Memory::ZERO, 1);
    let dynamic = |assigned| VmMemory::Dynamic {
        startup: Memory::from_gib(2),
        minimum: Memory::from_gib(1),
        maximum: Memory::from_gib(16),
        assigned,
    };
    vm.memory = dynamic(Some(Memory::from_gib(4)));
    let with_assigned = downtime(PlatformId::HyperV2022, &vm, 1000);
    assert_near(with_assigned, 2.0 * Memory::from_gib(4).bytes() / 1e9 + 0.06, 1e-6);
    vm.memory = dynamic(None);
    let with_startup = downtime(PlatformId::HyperV2022, &vm, 1000);
    assert_near(with_startup, 2.0 * Memory::from_gib(2).bytes() / 1e9 + 0.06, 1e-6);
}

/// 256 MiB at 100 and 50 MB/s took 8.149 s, 64 MiB at 50 and 50 MB/s 2.748 s, 128 MiB at 50 and
/// 100 MB/s 4.084 s (QEMU 7.2, measured); the state files were a little larger than that.
#[test]
fn agrees_with_measured_saved_states() {
    let mut mean_error = 0.0;
    for (megabytes, write, read, measured) in
        [(67.89, 50, 50, 2.748), (135.13, 50, 100, 4.084), (269.61, 100, 50, 8.149)]
    {
        let state = Memory::from_bytes_up((megabytes * 1e6) as u64);
        let mut vm = VmGroup::new("vm", state, 1);
        vm.memory_in_use = Some(state);
        let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
        plan.storage.write = Some(ByteRate::from_megabytes(write));
        plan.storage.read = Some(ByteRate::from_megabytes(read));
        let quick = headroom_migration::migration_times(&plan)[0].quick;
        let actual = quick.map_or(f64::NAN, |quick| quick.downtime().as_secs_f64());
        mean_error += (actual / measured - 1.0).abs() / 3.0;
    }
    assert!(mean_error <= 0.02, "{mean_error}");
}

#[test]
fn reports_storage_without_throughput() {
    let mut plan = plan(PlatformId::HyperV2008, &[VmGroup::new("vm", Memory::from_gib(1), 1)]);
    plan.storage.read = Some(ByteRate::default());
    let times = headroom_migration::migration_times(&plan);
    assert_eq!(times[0].quick, Err(Obstacle::Read));
    assert_eq!(times[0].live, None, "Windows Server 2008 has quick migration only");
}
