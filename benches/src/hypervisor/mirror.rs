//! Measures QEMU migrations with disk mirroring, and compares them with the disk model.
//!
//! The steps are libvirt's. The disk is mirrored over NBD until the job is ready, memory is
//! migrated while the mirror continues, and the mirror ends when the VM has stopped.

use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use headroom_migration::dirtying::Pattern;
use headroom_migration::disks::DiskCopy;
use headroom_migration::precopy::outcome;
use headroom_model::units::{ByteRate, DiskSpace};
use serde_json::json;

use super::case::{Bottleneck, Case, TICKS_PER_SECOND};
use super::qemu;
use super::qmp::{QemuResult, Qmp};
use crate::table::Table;

const COLUMNS: &str = "disk_mib,pattern,written_mib,write_mb_s,replica_age_s,goodput_mb_s,\
                       memory_mib,fill_mib,window_mib,dirty_mb_s,load,mirror_ms,total_ms,blackout_ms";
const BLOCK_BYTES: f64 = 65_536.0;
/// The monitor command that reads the guest's count of written blocks.
const BLOCK_COUNTER: &str = "xp /1gx 0x6008";
const MIGRATION_ADDRESS: &str = "tcp:127.0.0.1:17171";
const TIMEOUT: Duration = Duration::from_secs(120);

/// The parameters of one migration with a local disk. Rates are in MB/s.
struct DiskCase {
    disk_mib: u64,
    /// The order of the guest's writes, and the part of the disk that they go to.
    pattern: Pattern,
    written_mib: u64,
    write_rate: f64,
    /// The age of the target's replica in seconds. Zero means that it has none.
    replica_age: u64,
    bandwidth: u64,
    fill_mib: u64,
}

#[rustfmt::skip]
const fn case(
    [disk_mib, written_mib]: [u64; 2], pattern: Pattern, write_rate: f64, replica_age: u64,
    bandwidth: u64, fill_mib: u64,
) -> DiskCase {
    DiskCase { disk_mib, pattern, written_mib, write_rate, replica_age, bandwidth, fill_mib }
}

use Pattern::{Random, Sequential};

/// Write rates range from zero to half of the bandwidth. Three guests deviate from the write
/// pattern that the model assumes.
#[rustfmt::skip]
const GRID: [DiskCase; 12] = [
    case([192, 192], Random, 0.0, 0, 16, 32),
    case([160, 160], Random, 0.5, 0, 10, 32),
    case([320, 320], Random, 1.0, 0, 24, 64),
    case([256, 256], Random, 2.0, 0, 16, 48),
    case([384, 384], Random, 4.0, 0, 24, 32),
    case([192, 192], Random, 3.0, 0, 10, 32),
    case([128, 128], Random, 4.0, 0, 8, 24),
    case([256, 256], Sequential, 3.0, 0, 16, 32),
    case([256, 32], Random, 3.0, 0, 16, 48),
    case([256, 256], Random, 2.0, 20, 8, 32),
    case([128, 128], Random, 4.0, 25, 12, 32),
    case([256, 256], Sequential, 3.0, 20, 12, 48),
];

/// The result of one migration, with times in milliseconds.
struct DiskMeasurement {
    write_rate: f64,
    mirror: f64,
    total: f64,
    blackout: f64,
}

impl DiskCase {
    /// The memory migration that accompanies the disk mirror.
    fn memory_case(&self) -> Case {
        Case {
            bottleneck: Bottleneck::Link,
            pattern: Random,
            fill_mib: self.fill_mib,
            window_mib: 8,
            pages_per_tick: 1,
            bandwidth: self.bandwidth,
            downtime_ms: 300,
            auto_converge: false,
        }
    }

    /// The predicted total time and downtime in milliseconds.
    fn predicted(&self, write_rate: f64) -> Option<[f64; 2]> {
        let copy = DiskCopy {
            data: Some(DiskSpace::from_bytes(self.disk_mib << 20)),
            write_rate: ByteRate::from_bytes_per_second((write_rate * 1e6) as u64),
            replica_age: (self.replica_age > 0).then(|| Duration::from_secs(self.replica_age)),
            network: ByteRate::from_megabytes(self.bandwidth),
            storage: ByteRate::from_megabytes(1_000),
        };
        let memory = self.memory_case();
        let times =
            outcome(&copy.prepend_to(memory.migration(memory.nominal_dirty_rate()))).times()?;
        Some([times.total, times.downtime].map(|time| time.as_secs_f64() * 1e3))
    }
}

/// Measures the grid, prints the model's errors and returns the rows as CSV.
pub fn run(folder: &Path) -> QemuResult<String> {
    let table = Table::new(
        "Migrations with disk mirroring (sizes in MiB, rates in MB/s, times in ms)",
        &[
            ("pattern", 11),
            ("disk", 6),
            ("writes", 8),
            ("replica age s", 15),
            ("link", 6),
            ("total", 8),
            ("error %", 9),
            ("blackout", 10),
            ("error ms", 10),
        ],
    );
    let (mut csv, mut errors) = (format!("{COLUMNS}\n"), Vec::new());
    for case in &GRID {
        let load = qemu::load();
        let measured = measure(case, folder)?;
        let predicted = case.predicted(measured.write_rate);
        let [total, downtime] = predicted.ok_or("The model predicts no convergence.")?;
        let error = (total / measured.total - 1.0) * 100.0;
        errors.push(error.abs());
        table.row(&[
            super::pattern(case.pattern).to_owned(),
            case.disk_mib.to_string(),
            format!("{:.1}", measured.write_rate),
            case.replica_age.to_string(),
            case.bandwidth.to_string(),
            format!("{:.0}", measured.total),
            format!("{error:+.1}"),
            format!("{:.0}", measured.blackout),
            format!("{:+.0}", downtime - measured.blackout),
        ]);
        let memory = case.memory_case();
        // Writing to a string does not fail.
        let _ = writeln!(
            csv,
            "{},{},{},{:.2},{},{},{},{},{},{:.2},{load:.2},{:.0},{:.0},{:.0}",
            case.disk_mib,
            super::pattern(case.pattern),
            case.written_mib,
            measured.write_rate,
            case.replica_age,
            case.bandwidth,
            memory.memory_mib(),
            memory.fill_mib,
            memory.window_mib,
            memory.nominal_dirty_rate(),
            measured.mirror,
            measured.total,
            measured.blackout,
        );
    }
    let (median, worst) = super::median_and_max(&mut errors);
    println!(
        "\nwith disk mirroring: total time error {median:.1} % (median), {worst:.1} % (worst)"
    );
    Ok(csv)
}

fn measure(case: &DiskCase, folder: &Path) -> QemuResult<DiskMeasurement> {
    let memory = case.memory_case();
    let per_tick = (case.write_rate * 1e6 / TICKS_PER_SECOND) as u64;
    let defines = [
        ("DISK_BYTES_PER_TICK", per_tick),
        ("DISK_BLOCKS", case.written_mib * 16),
        ("DISK_RANDOM", u64::from(case.pattern == Random)),
    ];
    let guest = qemu::assemble(&memory, folder, &defines)?;
    qemu::limit_link(&memory)?;
    // The bytes are not zero, so that QEMU sends all of them.
    let content = vec![0xa5_u8; (case.disk_mib as usize) << 20];
    let start = |name: &str, is_incoming: bool| {
        let (disk, serial) = (folder.join(format!("{name}.raw")), folder.join(name));
        fs::write(&disk, &content).map_err(|error| error.to_string())?;
        let _ = fs::remove_file(&serial);
        qemu::start(&memory, folder, name, [&guest, &serial], Some(&disk), is_incoming)
    };
    let (mut target, mut source) = (start("target", true)?, start("source", false)?);
    qemu::wait_until_filled(&folder.join("source"))?;
    migrate(case, folder, &mut source.qmp, &mut target.qmp)
}

fn migrate(
    case: &DiskCase,
    folder: &Path,
    source: &mut Qmp,
    target: &mut Qmp,
) -> QemuResult<DiskMeasurement> {
    prepare(source, target)?;
    let has_replica = case.replica_age > 0;
    if has_replica {
        // An overlay collects the changes since the replica was made.
        let overlay = folder.join("changes.qcow2");
        let snapshot = json!({"device": "data", "snapshot-file": overlay, "format": "qcow2"});
        source.execute("blockdev-snapshot-sync", snapshot)?;
        sleep(Duration::from_secs(case.replica_age));
    }
    let (blocks, begin) = (qemu::read_counter(source, BLOCK_COUNTER)?, now());
    let mirror = json!({
        "device": "data", "target": "nbd://127.0.0.1:17172/data", "format": "raw",
        "mode": "existing", "sync": if has_replica { "top" } else { "full" },
    });
    source.execute("drive-mirror", mirror)?;
    let ready = wait_for_event(source, "BLOCK_JOB_READY")?;
    source.execute("migrate", json!({"uri": MIGRATION_ADDRESS}))?;
    let stop = wait_for_event(source, "STOP")?;
    let wait_start = Instant::now();
    while source.execute("query-migrate", json!({}))?["status"] != "pre-switchover" {
        if wait_start.elapsed() > TIMEOUT {
            return Err("The migration did not reach its switchover.".to_owned());
        }
        sleep(Duration::from_millis(2));
    }
    source.execute("block-job-cancel", json!({"device": "data"}))?;
    wait_for_event(source, "BLOCK_JOB_COMPLETED")?;
    target.execute("nbd-server-stop", json!({}))?;
    source.execute("migrate-continue", json!({"state": "pre-switchover"}))?;
    let resume = wait_for_event(target, "RESUME")?;
    let written = (qemu::read_counter(source, BLOCK_COUNTER)? - blocks) * BLOCK_BYTES;
    Ok(DiskMeasurement {
        write_rate: written / 1e6 / (stop - begin),
        mirror: (ready - begin) * 1e3,
        total: (resume - begin) * 1e3,
        blackout: (resume - stop) * 1e3,
    })
}

/// Exports the target's disk over NBD, and makes the source pause before the switchover.
fn prepare(source: &mut Qmp, target: &mut Qmp) -> QemuResult<()> {
    let address = json!({"type": "inet", "data": {"host": "127.0.0.1", "port": "17172"}});
    target.execute("nbd-server-start", json!({"addr": address}))?;
    let export = json!({"device": "data", "writable": true});
    target.execute("nbd-server-add", export)?;
    target.execute("migrate-incoming", json!({"uri": MIGRATION_ADDRESS}))?;
    let pause = json!({"capability": "pause-before-switchover", "state": true});
    source.execute("migrate-set-capabilities", json!({"capabilities": [pause]}))?;
    let limits = json!({"downtime-limit": 300, "max-bandwidth": 100_000_000_000_u64});
    source.execute("migrate-set-parameters", limits)?;
    Ok(())
}

fn wait_for_event(qmp: &mut Qmp, name: &str) -> QemuResult<f64> {
    let time = qmp.event_time(name, TIMEOUT)?;
    time.ok_or_else(|| format!("QEMU did not report {name}."))
}

/// The time in seconds, on the clock of QEMU's events.
fn now() -> f64 {
    let elapsed = SystemTime::UNIX_EPOCH.elapsed();
    elapsed.unwrap_or_default().as_secs_f64()
}
