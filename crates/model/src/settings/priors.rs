//! Uncertainty ranges for the inputs of time estimates.
//!
//! Each input has one range for an entered value and one for a default. A range gives factors around the effective
//! value, their source, and the field that narrows it. [`super::ranges`] samples these ranges.

use crate::model::WorkloadProfile;
use crate::units::Memory;

/// An uncertain input of time estimates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unsure {
    /// The memory that is rewritten continually.
    WorkingSet,
    /// The rate at which memory changes.
    DirtyRate,
    /// The share of the downtime limit that the last round uses.
    Rest,
    /// The memory in use.
    MemoryInUse,
    /// The time until a migrated VM runs on the target.
    Resume,
    /// What one connection, or one migration, gets of the links.
    Share,
    /// How long an empty host is patched.
    PatchTime,
    /// How long a VM takes to boot.
    BootTime,
    /// What the platform does before memory is copied.
    Orchestration,
    /// What a host reads from storage and writes to it.
    Storage,
    /// Hours between two failures of a host.
    Mtbf,
    /// Patches in a year.
    Patches,
    /// The failure detection time.
    Timers,
    /// From the order to restart a VM to its power-on, and what it reads then.
    StartUp,
    /// Hours until a failed host is back.
    Repair,
    /// The failover of an application in a guest cluster.
    Application,
    /// Until a load balancer notices a silent node.
    LoadBalancer,
    /// Until the network finds a VM that moved.
    ChangeOver,
    /// The timer at whose ticks guests work.
    Tick,
    /// Finding that a page is zero.
    ZeroPages,
    /// How many times smaller compression makes pages.
    Compression,
}

/// The evidence for a range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    /// Its ends were measured by others, or by this project.
    Measured,
    /// Its bounds are documented.
    Read,
    /// Its bounds are assumed, because none are published.
    Assumed,
}

/// The range of an input, relative to its likely value.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Prior {
    /// Which input.
    pub input: Unsure,
    /// Whether the plan specifies its value.
    pub is_entered: bool,
    /// Whether a higher value shortens the times.
    pub more_is_better: bool,
    /// The lower bound, as a factor of the likely value.
    pub least: f64,
    /// The upper bound, as a factor of the likely value.
    pub most: f64,
    /// The source of the two ends.
    pub source: &'static str,
    /// The evidence for the bounds.
    pub mark: Mark,
    /// The field that gives the value itself; empty: there is none.
    pub setting: &'static str,
}

/// The ranges of an input for a default and for an entered value.
const fn both(
    input: Unsure,
    setting: &'static str,
    [least, most]: [f64; 2],
    entered: [f64; 2],
) -> [Prior; 2] {
    let assumed = Prior {
        input,
        is_entered: false,
        more_is_better: matches!(
            input,
            Unsure::Share | Unsure::Storage | Unsure::Mtbf | Unsure::Compression
        ),
        least,
        most,
        source: "assumption",
        mark: Mark::Assumed,
        setting,
    };
    let entered = Prior {
        is_entered: true,
        least: entered[0],
        most: entered[1],
        source: "assumption: entered values vary from day to day",
        ..assumed
    };
    [assumed, entered]
}

/// Marks the default's range as measured, with its source.
const fn measured([assumed, entered]: [Prior; 2], source: &'static str) -> [Prior; 2] {
    let measured = Prior {
        source,
        mark: Mark::Measured,
        ..assumed
    };
    [measured, entered]
}

const RATE: &str = "vms[].workload.dirtyRateMegabytesPerSecond";
const SET: &str = "vms[].workload.workingSetMib";
const IN_USE: &str = "vms[].memoryInUseMib";
const STREAM: &str = "network.streamLimitGigabitsPerSecond";
const BOOT: &str = "vms[].workload.bootSeconds";
const SETUP: &str = "network.setupMilliseconds";
const RESUME: &str = "network.resumeMilliseconds";
const STORAGE: &str = "storage.writeMegabytesPerSecond";
const APPLICATION: &str = "operations.applicationSeconds";
const LOAD_BALANCER: &str = "operations.loadBalancerSeconds";
const CHANGE_OVER: &str = "network.changeoverMilliseconds";
const TICK: &str = "network.guestTickMilliseconds";
const EMPTY_PAGE: &str = "network.emptyPageNanoseconds";
const COMPRESSION: &str = "network.compressionRatioPercent";
const DETECTION: &str = "operations.detectionSeconds";
const REPAIR: &str = "operations.repairHours";
const BOOT_READ: &str = "operations.bootReadMib";
const PATCHES: &str = "operations.patchesPerYear";
const MTBF: &str = "operations.hostMtbfHours";
const PATCH: &str = "operations.patchMinutes";

/// The lowest default for memory in use. A freshly booted guest of any size has touched this much.
pub const JUST_STARTED: Memory = Memory::from_mib(300);

/// How many inputs there are.
pub const INPUTS: usize = 21;

/// Every range, in the order of [`Unsure`]: first of a default, then of a value that is entered.
pub static PRIORS: [[Prior; 2]; INPUTS] = [
    measured(
        both(Unsure::WorkingSet, SET, [0.25, 6.0], [0.8, 1.25]),
        "up to a quarter of the memory in a Kubernetes worker (KubeVirt VEP 291)",
    ),
    measured(
        both(Unsure::DirtyRate, RATE, [0.05, 6.0], [0.8, 1.25]),
        "near zero in idle guests, 13 to 93 MB/s in benchmarks (Jo, Cho, Egger, SoCC 2017), 81 MB/s in a Kubernetes worker (KubeVirt VEP 291)",
    ),
    measured(
        both(Unsure::Rest, "", [0.1, 3.15], [1.0, 1.0]),
        "fitted to published QEMU and Proxmox VE downtimes; 6 to 167% for guests that use less than half of their memory",
    ),
    // The default is that of a general workload; see `memory_in_use_prior`. An entered value that
    // comes from a log includes pages that were sent twice.
    measured(
        both(Unsure::MemoryInUse, IN_USE, [0.5, 1.5], [0.8, 1.1]),
        "4 to 27% of memory in idle guests, and up to 100% in busy ones (Proxmox task logs, QEMU documentation)",
    ),
    both(Unsure::Resume, RESUME, [0.25, 2.5], [0.8, 1.25]),
    // The platform's facts bound a default.
    measured(
        both(Unsure::Share, STREAM, [0.5, 2.0], [0.9, 1.1]),
        "one connection on 10 GbE: 190 to 846 MB/s (OpenStack through libvirt, aidanfinn.com, Proxmox task logs)",
    ),
    both(Unsure::PatchTime, PATCH, [0.5, 2.0], [0.8, 1.25]),
    both(Unsure::BootTime, BOOT, [0.5, 2.0], [0.8, 1.25]),
    // The platform's facts give the upper bound.
    measured(
        both(Unsure::Orchestration, SETUP, [0.5, 2.0], [0.8, 1.25]),
        "4 to 13 s in Proxmox task logs, 7 s in OpenStack, 2.4 s in Hyper-V",
    ),
    both(Unsure::Storage, STORAGE, [0.5, 1.5], [0.9, 1.0]),
    both(Unsure::Mtbf, MTBF, [0.5, 2.0], [0.8, 1.25]),
    both(Unsure::Patches, PATCHES, [0.5, 2.0], [1.0, 1.0]),
    both(Unsure::Timers, DETECTION, [0.8, 1.25], [0.8, 1.25]),
    both(Unsure::StartUp, BOOT_READ, [0.5, 2.0], [0.8, 1.25]),
    both(Unsure::Repair, REPAIR, [0.5, 2.0], [0.8, 1.25]),
    both(Unsure::Application, APPLICATION, [0.5, 2.0], [0.8, 1.25]),
    both(Unsure::LoadBalancer, LOAD_BALANCER, [0.5, 3.0], [0.8, 1.25]),
    // The default is zero, although OpenStack guests lost 1 to 7.5 s.
    both(Unsure::ChangeOver, CHANGE_OVER, [1.0, 1.0], [0.8, 1.25]),
    both(Unsure::Tick, TICK, [0.25, 2.5], [1.0, 1.0]),
    measured(
        both(Unsure::ZeroPages, EMPTY_PAGE, [1.0, 5.0], [0.8, 1.25]),
        "0.2 µs per page with AVX2, up to 1 µs without",
    ),
    measured(
        both(Unsure::Compression, COMPRESSION, [0.72, 2.85], [0.9, 1.1]),
        "from no gain to 4:1 (60 s fell to 15 s in Microsoft's chart for Windows Server 2012 R2)",
    ),
];

impl Unsure {
    /// Its key in reports.
    pub fn key(self) -> &'static str {
        self.words().0
    }

    /// In a sentence.
    pub fn phrase(self) -> &'static str {
        self.words().1
    }

    fn words(self) -> (&'static str, &'static str) {
        match self {
            Unsure::WorkingSet => ("workingSet", "working set"),
            Unsure::DirtyRate => ("dirtyRate", "dirty rate"),
            Unsure::Rest => ("rest", "dirty memory at switchover"),
            Unsure::MemoryInUse => ("memoryInUse", "memory in use"),
            Unsure::Resume => ("resume", "resume time"),
            Unsure::Share => ("share", "throughput per connection"),
            Unsure::PatchTime => ("patchTime", "host patch time"),
            Unsure::BootTime => ("bootTime", "boot time"),
            Unsure::Orchestration => ("orchestration", "migration setup time"),
            Unsure::Storage => ("storage", "storage throughput"),
            Unsure::Mtbf => ("mtbf", "host MTBF"),
            Unsure::Patches => ("patches", "number of patches per year"),
            Unsure::Timers => ("timers", "failure detection time"),
            Unsure::StartUp => ("startUp", "VM startup time and boot reads"),
            Unsure::Repair => ("repair", "host repair time"),
            Unsure::Application => ("application", "application failover time"),
            Unsure::LoadBalancer => ("loadBalancer", "load balancer detection time"),
            Unsure::ChangeOver => ("changeOver", "network switchover time"),
            Unsure::Tick => ("guestTick", "guest timer tick"),
            Unsure::ZeroPages => ("zeroPages", "zero page scan time"),
            Unsure::Compression => ("compression", "compression ratio"),
        }
    }
}

/// The range of an input.
pub fn prior(input: Unsure, is_entered: bool) -> &'static Prior {
    // A row for each variant, in the order of declaration: see the test.
    &PRIORS[input as usize][usize::from(is_entered)]
}

/// The range of a workload's default memory in use. An idle guest fills its caches over time, and
/// databases and caches keep most of their memory filled.
pub fn memory_in_use_prior(workload: WorkloadProfile) -> Prior {
    use WorkloadProfile::{Cache, DatabaseRead, DatabaseWrite, FileServer, General, Idle};
    let general = *prior(Unsure::MemoryInUse, false);
    match workload {
        General | FileServer => general,
        Idle => Prior {
            most: 4.0,
            ..general
        },
        DatabaseRead | DatabaseWrite | Cache => Prior {
            least: 0.8,
            ..general
        },
    }
}

impl Prior {
    /// The factor at this quantile of the range. The median is 1, and each half is log-uniform.
    pub fn factor(&self, share: f64) -> f64 {
        let (end, way) = if share < 0.5 {
            (self.least, 1.0 - 2.0 * share)
        } else {
            (self.most, 2.0 * share - 1.0)
        };
        match end {
            1.0 => 1.0,
            end => libm::pow(end, way),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Mark, PRIORS};

    #[test]
    fn each_input_has_its_rows() {
        for (at, rows) in PRIORS.iter().enumerate() {
            for (row, is_entered) in rows.iter().zip([false, true]) {
                assert_eq!((row.input as usize, row.is_entered), (at, is_entered));
                assert!(
                    row.least <= 1.0 && row.most >= 1.0 && row.least > 0.0,
                    "{row:?}"
                );
                assert!(row.mark == Mark::Assumed || !row.source.contains("assumption"));
            }
        }
    }
}
