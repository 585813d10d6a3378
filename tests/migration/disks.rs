//! Tests the copy time of local and replicated disks against a simulation, QEMU measurements and
//! whole plans.
//!
//! `cargo xtask validate-migration --only-disks --write-disks tests/migration/mirrored.csv`
//! recorded the measurements with QEMU 7.2.

use std::time::Duration;

use headroom_migration::dirtying::Pattern;
use headroom_migration::disks::DiskCopy;
use headroom_migration::precopy::outcome;
use headroom_migration::{StaysDown, migration_times};
use headroom_model::model::{Plan, PlatformId, StorageKind, VmGroup};
use headroom_model::units::{BitRate, ByteRate, DiskSpace, Memory};
use test_support::simple::{assessment, simple_plan};

use super::{QEMU, assert_near, migration, plan};

const MEASUREMENTS: &str = include_str!("mirrored.csv");

/// The goodput of 1 GbE in bytes per second.
const GOODPUT: f64 = 117_685_305.0;

/// A copy of 10 GB at 100 MB/s. The guest's writes are in MB/s, and `replica_age` is in seconds, or
/// `None` without a replica.
fn disk_copy(write_megabytes: u64, replica_age: Option<u64>) -> DiskCopy {
    DiskCopy {
        data: Some(DiskSpace::from_gigabytes(10)),
        write_rate: ByteRate::from_megabytes(write_megabytes),
        replica_age: replica_age.map(Duration::from_secs),
        network: ByteRate::from_megabytes(100),
        storage: ByteRate::from_megabytes(400),
    }
}

/// Steps through the copy in milliseconds, without the closed form.
fn simulated_seconds(write_rate: f64, replica_age: Option<u64>) -> f64 {
    let (size, step) = (1e10, 1e-3);
    let mut pending = if replica_age.is_some() { 0.0 } else { size };
    for _ in 0..replica_age.unwrap_or(0) * 1_000 {
        pending += write_rate * (1.0 - pending / size) * step;
    }
    let mut time = 0.0;
    while pending > 0.0 {
        pending += (write_rate * (1.0 - pending / size) - 1e8) * step;
        time += step;
    }
    time
}

#[test]
fn the_formula_agrees_with_a_simulation() {
    for (megabytes, age) in [(0, None), (10, None), (90, None), (5, Some(60)), (80, Some(300))] {
        let time = disk_copy(megabytes, age).while_running().unwrap();
        let expected = simulated_seconds(megabytes as f64 * 1e6, age);
        assert_near(time.as_secs_f64(), expected, 1e-3);
    }
    assert_eq!(disk_copy(100, None).while_running(), None);
    let stopped = disk_copy(100, None).while_stopped();
    assert_eq!(stopped, Some(Duration::from_secs(100)));
}

/// The model's errors on one CSV row: that of the total time in percent, and that of the downtime
/// in milliseconds.
fn errors(line: &str) -> (f64, f64) {
    let cells: Vec<&str> = line.split(',').collect();
    let number = |column: usize| cells[column].parse::<f64>().unwrap();
    let memory = |column| Memory::from_mib(number(column) as u64);
    let rate = |column| ByteRate::from_bytes_per_second((number(column) * 1e6) as u64);
    let copy = DiskCopy {
        data: Some(DiskSpace::from_bytes((number(0) as u64) << 20)),
        write_rate: rate(3),
        replica_age: (number(4) > 0.0).then(|| Duration::from_secs_f64(number(4))),
        network: rate(5),
        storage: ByteRate::from_megabytes(1_000),
    };
    let facts = PlatformId::KvmPacemaker.facts();
    let mut live = migration(memory(7), 0, QEMU).with_goodput(rate(5));
    live.assigned = memory(6);
    live.writer.pattern = Pattern::Random;
    live.writer.working_set = memory(8);
    live.writer.rate = rate(9);
    live.passes = facts.migration_loop.value;
    live.fixed = facts.live_fixed.value;
    let times = outcome(&copy.prepend_to(live)).times().unwrap();
    let percent = (times.total.as_secs_f64() * 1e3 / number(12) - 1.0) * 100.0;
    let milliseconds = times.downtime.as_secs_f64() * 1e3 - number(13);
    (percent.abs(), milliseconds.abs())
}

#[test]
fn the_model_agrees_with_recorded_qemu_migrations() {
    let (mut totals, mut downtimes): (Vec<f64>, Vec<f64>) =
        MEASUREMENTS.lines().skip(1).map(errors).unzip();
    totals.sort_by(f64::total_cmp);
    downtimes.sort_by(f64::total_cmp);
    println!("total time: {totals:.1?} %; downtime: {downtimes:.0?} ms");
    assert_eq!(totals.len(), 12);
    assert!(totals[6] <= 3.0 && totals[11] <= 10.0, "{totals:?}");
    assert!(downtimes[6] <= 300.0, "{downtimes:?}");
}

fn add_disks(vm: &mut VmGroup) {
    vm.disk = Some(DiskSpace::from_gigabytes(500));
    vm.disk_used = Some(DiskSpace::from_gigabytes(100));
    vm.disk_write_rate = Some(ByteRate::from_megabytes(2));
}

/// The seconds by which a change lengthens the live and the quick migration of a Proxmox VE guest.
fn added_seconds(change: impl Fn(&mut Plan)) -> [f64; 2] {
    let vm = VmGroup::new("vm", Memory::from_gib(1), 2);
    let mut plan = plan(PlatformId::Proxmox, &[vm]);
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    add_disks(&mut plan.vms[0]);
    let seconds = |plan: &Plan| {
        let times = migration_times(plan)[0];
        let live = times.live.unwrap().times().unwrap().total;
        [live, times.quick.unwrap().downtime()].map(|time| time.as_secs_f64())
    };
    let before = seconds(&plan);
    change(&mut plan);
    let after = seconds(&plan);
    [after[0] - before[0], after[1] - before[1]]
}

#[test]
fn local_disks_are_copied_and_replicated_ones_only_catch_up() {
    for added in added_seconds(|plan| plan.vms[0].local_disks = true) {
        assert_near(added, 1e11 / GOODPUT, 0.015);
    }
    // On average, 7.5 minutes of writes are pending.
    let catch_up_seconds = 450.0 * 2e6 / (GOODPUT - 2e6);
    let by_replica_host = added_seconds(|plan| plan.vms[0].copies_on = vec!["other".to_owned()]);
    assert_near(by_replica_host[0], catch_up_seconds, 0.03);
    let by_kind = added_seconds(|plan| plan.storage.kind = Some(StorageKind::Replicated));
    assert_near(by_kind[0], catch_up_seconds, 0.03);
    let synchronous = added_seconds(|plan| {
        plan.storage.kind = Some(StorageKind::Replicated);
        plan.storage.replication_seconds = Some(0);
    });
    assert_eq!(synchronous, [0.0; 2]);
}

#[test]
fn local_disks_restart_elsewhere_only_with_a_replica() {
    let mut plan = simple_plan(&[64, 64, 64], &[(4, 0), (4, 0)]);
    plan.vms[1].copies_on = vec![plan.hosts[1].name.clone()];
    for vm in &mut plan.vms {
        vm.local_disks = true;
    }
    let assessment = assessment(&plan);
    let restarts = assessment.cluster.vms.iter().map(|vm| vm.restarts);
    assert_eq!(restarts.collect::<Vec<_>>(), [false, true]);
    assert_eq!(assessment.migration[0].unplanned, Err(StaysDown::NotRestarted));
    assert!(assessment.migration[1].unplanned.is_ok());
}
