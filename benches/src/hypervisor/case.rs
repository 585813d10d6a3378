//! The migrations to measure, and the model's predictions for them.

use std::time::Duration;

use headroom_migration::dirtying::{Pattern, Writer};
use headroom_migration::precopy::{Migration, Outcome, outcome};
use headroom_model::model::platform::StopRule;
use headroom_model::model::{MigrationMethod, PlatformId};
use headroom_model::units::{ByteRate, Memory, Percent};

/// The throughput of the loopback interface without a rate limit.
const LOOPBACK: ByteRate = ByteRate::from_megabytes(2200);
/// The frequency of the guest's timer.
pub const TICKS_PER_SECOND: f64 = 200.0;

/// The mechanism that limits a migration's bandwidth.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bottleneck {
    /// A simulated link, using a token bucket on the loopback interface of a network namespace.
    Link,
    /// QEMU's `max-bandwidth` parameter.
    Cap,
}

/// The parameters of one migration.
#[derive(Debug, Clone, Copy)]
pub struct Case {
    pub bottleneck: Bottleneck,
    pub pattern: Pattern,
    /// The memory that the guest fills with random data at boot.
    pub fill_mib: u64,
    /// The part of that memory that the guest keeps dirtying.
    pub window_mib: u64,
    pub pages_per_tick: u64,
    /// The bandwidth in MB/s.
    pub bandwidth: u64,
    /// QEMU's downtime limit.
    pub downtime_ms: u64,
    pub auto_converge: bool,
}

/// The measurements of one migration.
#[derive(Debug, Clone, Copy)]
pub struct Measurement {
    /// The rate at which the guest dirtied memory during the migration, in MB/s.
    pub dirty_rate: f64,
    /// The total time, the downtime that QEMU reports, and the blackout from `STOP` on the source
    /// to `RESUME` on the target. `None` if the migration timed out.
    pub times_ms: Option<[f64; 3]>,
    /// The machine's load average.
    pub load: f64,
}

#[rustfmt::skip]
const fn case(
    bottleneck: Bottleneck, pattern: Pattern, [fill_mib, window_mib, pages_per_tick]: [u64; 3],
    bandwidth: u64, downtime_ms: u64,
) -> Case {
    Case {
        bottleneck, pattern, fill_mib, window_mib, pages_per_tick, bandwidth, downtime_ms,
        auto_converge: false,
    }
}

use self::Bottleneck::{Cap, Link};
use Pattern::{Random, Sequential};

/// Cases that cover a wide range of sizes, working sets, dirty rates, bandwidths and downtime
/// limits.
#[rustfmt::skip]
pub const GRID: [Case; 20] = [
    case(Link, Sequential, [32, 8, 5], 20, 300),
    case(Link, Sequential, [48, 48, 10], 20, 200),
    case(Link, Sequential, [64, 24, 12], 30, 100),
    case(Link, Sequential, [96, 48, 25], 40, 300),
    case(Link, Sequential, [128, 128, 30], 60, 150),
    case(Link, Sequential, [160, 24, 45], 80, 50),
    case(Link, Sequential, [192, 64, 50], 120, 300),
    case(Link, Sequential, [224, 48, 15], 150, 30),
    case(Link, Sequential, [256, 12, 90], 120, 400),
    case(Link, Random, [96, 64, 15], 40, 200),
    case(Link, Random, [128, 48, 50], 80, 300),
    case(Link, Random, [160, 96, 60], 120, 100),
    case(Link, Random, [224, 160, 80], 160, 300),
    case(Link, Sequential, [64, 64, 80], 30, 200),
    case(Cap, Sequential, [32, 32, 10], 20, 200),
    case(Cap, Sequential, [96, 32, 25], 40, 300),
    case(Cap, Random, [160, 64, 40], 80, 100),
    case(Cap, Sequential, [224, 96, 40], 120, 50),
    case(Cap, Random, [64, 64, 60], 30, 200),
    Case { auto_converge: true, ..case(Link, Sequential, [48, 48, 50], 30, 300) },
];

impl Case {
    /// The VM's memory, including 32 MiB that the guest never touches.
    pub fn memory_mib(&self) -> u64 {
        self.fill_mib + 32
    }

    /// The dirty rate that the guest is configured for, in MB/s.
    pub fn nominal_dirty_rate(&self) -> f64 {
        self.pages_per_tick as f64 * TICKS_PER_SECOND * 4096.0 / 1e6
    }

    /// The model's prediction for a dirty rate in MB/s.
    pub fn predicted(&self, dirty_rate: f64) -> Outcome {
        outcome(&self.migration(dirty_rate))
    }

    /// The model's input for a dirty rate in MB/s.
    pub fn migration(&self, dirty_rate: f64) -> Migration {
        let facts = PlatformId::KvmPacemaker.facts();
        let goodput = ByteRate::from_megabytes(self.bandwidth);
        Migration {
            in_use: Memory::from_mib(self.fill_mib),
            assigned: Memory::from_mib(self.memory_mib()),
            writer: Writer {
                pattern: self.pattern,
                rate: ByteRate::from_bytes_per_second((dirty_rate * 1e6) as u64),
                working_set: Memory::from_mib(self.window_mib),
            },
            goodput,
            final_goodput: match self.bottleneck {
                Bottleneck::Link => goodput,
                Bottleneck::Cap => LOOPBACK,
            },
            rule: StopRule {
                remaining_fits: Some(Duration::from_millis(self.downtime_ms)),
                slows_guest: self.auto_converge,
                ..facts.stop_rule.value
            },
            fixed: facts.live_fixed.value,
            passes: facts.migration_loop.value,
            method: MigrationMethod::PreCopy,
            compression: Percent::HUNDRED,
            delta_ratio: Percent::HUNDRED,
            zero_page: Duration::from_nanos(200),
            tick: Some(Duration::from_secs_f64(1.0 / TICKS_PER_SECOND)),
            rises: None,
            rest: None,
        }
    }
}
