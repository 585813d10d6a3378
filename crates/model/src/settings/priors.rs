//! Uncertainty ranges for the inputs of time estimates.
//!
//! Each input has one range for an entered value and one for a default. A range gives factors around the effective
//! value, their source, and the field that narrows it. [`super::ranges`] samples these ranges.

use crate::model::WorkloadProfile;
use crate::units::Memory;

/// An uncertain input of time estimates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UncertainInput {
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
    /// The throughput that one connection or migration achieves on the links.
    Share,
    /// The time to patch a drained host.
    PatchTime,
    /// The boot time of a VM.
    BootTime,
    /// The migration setup time, before the memory copy starts.
    Orchestration,
    /// The storage throughput of one host.
    Storage,
    /// The mean time between failures of a host.
    Mtbf,
    /// The number of patches per year.
    Patches,
    /// The failure detection time.
    Timers,
    /// The delay from a restart request to power-on, and the data read during the boot.
    StartUp,
    /// The time to repair a host.
    Repair,
    /// The failover time of an application in a guest cluster.
    Application,
    /// The time until a load balancer detects an unresponsive node.
    LoadBalancer,
    /// The time until switches forward traffic to a migrated VM.
    ChangeOver,
    /// The guest's timer tick.
    Tick,
    /// The time to scan one zero page.
    ZeroPages,
    /// The compression ratio of pages.
    Compression,
}

/// The evidence for a range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PriorEvidence {
    /// Its bounds were measured, by others or by this project.
    Measured,
    /// Its bounds are documented.
    Read,
    /// Its bounds are assumed, because none are published.
    Assumed,
}

/// The range of an input, relative to its likely value.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Prior {
    /// The input that this range describes.
    pub input: UncertainInput,
    /// Whether the plan specifies its value.
    pub is_entered: bool,
    /// Whether a higher value shortens the times.
    pub more_is_better: bool,
    /// The lower bound, as a factor of the likely value.
    pub least: f64,
    /// The upper bound, as a factor of the likely value.
    pub most: f64,
    /// The source of the bounds.
    pub source: &'static str,
    /// The evidence for the bounds.
    pub mark: PriorEvidence,
    /// The path of the field that specifies the input. Empty if there is none.
    pub setting: &'static str,
}

/// Builds the assumed priors of an input, as `[for a default, for an entered value]`, from the
/// `[min, max]` factors of each.
const fn prior_pair(
    input: UncertainInput,
    setting: &'static str,
    [min_factor, max_factor]: [f64; 2],
    entered: [f64; 2],
) -> [Prior; 2] {
    let assumed = Prior {
        input,
        is_entered: false,
        more_is_better: matches!(
            input,
            UncertainInput::Share
                | UncertainInput::Storage
                | UncertainInput::Mtbf
                | UncertainInput::Compression
        ),
        least: min_factor,
        most: max_factor,
        source: "assumption",
        mark: PriorEvidence::Assumed,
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
    let measured = Prior { source, mark: PriorEvidence::Measured, ..assumed };
    [measured, entered]
}

// Paths of the fields that specify each input.
const DIRTY_RATE: &str = "vms[].workload.dirtyRateMegabytesPerSecond";
const WORKING_SET: &str = "vms[].workload.workingSetMib";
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
pub const FRESH_BOOT_MEMORY: Memory = Memory::from_mib(300);

/// The number of [`UncertainInput`] variants.
pub(crate) const INPUT_COUNT: usize = 21;

/// The priors in the order of [`UncertainInput`], each as `[for a default, for an entered value]`.
pub static PRIORS: [[Prior; 2]; INPUT_COUNT] = [
    measured(
        prior_pair(UncertainInput::WorkingSet, WORKING_SET, [0.25, 6.0], [0.8, 1.25]),
        "up to a quarter of the memory in a Kubernetes worker (KubeVirt VEP 291)",
    ),
    measured(
        prior_pair(UncertainInput::DirtyRate, DIRTY_RATE, [0.05, 6.0], [0.8, 1.25]),
        "near zero in idle guests, 13 to 93 MB/s in benchmarks (Jo, Cho, Egger, SoCC 2017), 81 MB/s in a Kubernetes worker (KubeVirt VEP 291)",
    ),
    measured(
        prior_pair(UncertainInput::Rest, "", [0.1, 3.15], [1.0, 1.0]),
        "fitted to published QEMU and Proxmox VE downtimes; 6 to 167% for guests that use less than half of their memory",
    ),
    // The default is that of a general workload; see `memory_in_use_prior`. An entered value that
    // comes from a log includes pages that were sent twice.
    measured(
        prior_pair(UncertainInput::MemoryInUse, IN_USE, [0.5, 1.5], [0.8, 1.1]),
        "4 to 27% of memory in idle guests, and up to 100% in busy ones (Proxmox task logs, QEMU documentation)",
    ),
    prior_pair(UncertainInput::Resume, RESUME, [0.25, 2.5], [0.8, 1.25]),
    // The platform's facts bound a default.
    measured(
        prior_pair(UncertainInput::Share, STREAM, [0.5, 2.0], [0.9, 1.1]),
        "one connection on 10 GbE: 190 to 846 MB/s (OpenStack through libvirt, aidanfinn.com, Proxmox task logs)",
    ),
    prior_pair(UncertainInput::PatchTime, PATCH, [0.5, 2.0], [0.8, 1.25]),
    prior_pair(UncertainInput::BootTime, BOOT, [0.5, 2.0], [0.8, 1.25]),
    // The platform's facts give the upper bound.
    measured(
        prior_pair(UncertainInput::Orchestration, SETUP, [0.5, 2.0], [0.8, 1.25]),
        "4 to 13 s in Proxmox task logs, 7 s in OpenStack, 2.4 s in Hyper-V",
    ),
    prior_pair(UncertainInput::Storage, STORAGE, [0.5, 1.5], [0.9, 1.0]),
    prior_pair(UncertainInput::Mtbf, MTBF, [0.5, 2.0], [0.8, 1.25]),
    prior_pair(UncertainInput::Patches, PATCHES, [0.5, 2.0], [1.0, 1.0]),
    prior_pair(UncertainInput::Timers, DETECTION, [0.8, 1.25], [0.8, 1.25]),
    prior_pair(UncertainInput::StartUp, BOOT_READ, [0.5, 2.0], [0.8, 1.25]),
    prior_pair(UncertainInput::Repair, REPAIR, [0.5, 2.0], [0.8, 1.25]),
    prior_pair(UncertainInput::Application, APPLICATION, [0.5, 2.0], [0.8, 1.25]),
    prior_pair(UncertainInput::LoadBalancer, LOAD_BALANCER, [0.5, 3.0], [0.8, 1.25]),
    // The default is zero, although OpenStack guests lost 1 to 7.5 s.
    prior_pair(UncertainInput::ChangeOver, CHANGE_OVER, [1.0, 1.0], [0.8, 1.25]),
    prior_pair(UncertainInput::Tick, TICK, [0.25, 2.5], [1.0, 1.0]),
    measured(
        prior_pair(UncertainInput::ZeroPages, EMPTY_PAGE, [1.0, 5.0], [0.8, 1.25]),
        "0.2 µs per page with AVX2, up to 1 µs without",
    ),
    measured(
        prior_pair(UncertainInput::Compression, COMPRESSION, [0.72, 2.85], [0.9, 1.1]),
        "from no gain to 4:1 (60 s fell to 15 s in Microsoft's chart for Windows Server 2012 R2)",
    ),
];

impl UncertainInput {
    /// Its key in reports.
    pub fn key(self) -> &'static str {
        self.key_and_phrase().0
    }

    /// Its name in a sentence.
    pub fn phrase(self) -> &'static str {
        self.key_and_phrase().1
    }

    fn key_and_phrase(self) -> (&'static str, &'static str) {
        match self {
            UncertainInput::WorkingSet => ("workingSet", "working set"),
            UncertainInput::DirtyRate => ("dirtyRate", "dirty rate"),
            UncertainInput::Rest => ("rest", "dirty memory at switchover"),
            UncertainInput::MemoryInUse => ("memoryInUse", "memory in use"),
            UncertainInput::Resume => ("resume", "resume time"),
            UncertainInput::Share => ("share", "throughput per connection"),
            UncertainInput::PatchTime => ("patchTime", "host patch time"),
            UncertainInput::BootTime => ("bootTime", "boot time"),
            UncertainInput::Orchestration => ("orchestration", "migration setup time"),
            UncertainInput::Storage => ("storage", "storage throughput"),
            UncertainInput::Mtbf => ("mtbf", "host MTBF"),
            UncertainInput::Patches => ("patches", "number of patches per year"),
            UncertainInput::Timers => ("timers", "failure detection time"),
            UncertainInput::StartUp => ("startUp", "VM startup time and boot reads"),
            UncertainInput::Repair => ("repair", "host repair time"),
            UncertainInput::Application => ("application", "application failover time"),
            UncertainInput::LoadBalancer => ("loadBalancer", "load balancer detection time"),
            UncertainInput::ChangeOver => ("changeOver", "network switchover time"),
            UncertainInput::Tick => ("guestTick", "guest timer tick"),
            UncertainInput::ZeroPages => ("zeroPages", "zero page scan time"),
            UncertainInput::Compression => ("compression", "compression ratio"),
        }
    }
}

/// The range of an input.
pub fn prior(input: UncertainInput, is_entered: bool) -> &'static Prior {
    // A row for each variant, in the order of declaration: see the test.
    &PRIORS[input as usize][usize::from(is_entered)]
}

/// The range of a workload's default memory in use. An idle guest fills its caches over time, and
/// databases and caches keep most of their memory filled.
pub fn memory_in_use_prior(workload: WorkloadProfile) -> Prior {
    use WorkloadProfile::{Cache, DatabaseRead, DatabaseWrite, FileServer, General, Idle};
    let general = *prior(UncertainInput::MemoryInUse, false);
    match workload {
        General | FileServer => general,
        Idle => Prior { most: 4.0, ..general },
        DatabaseRead | DatabaseWrite | Cache => Prior { least: 0.8, ..general },
    }
}

impl Prior {
    /// The factor at this quantile of the range. The median is 1, and each half is log-uniform.
    pub fn factor(&self, quantile: f64) -> f64 {
        let (bound, exponent) = if quantile < 0.5 {
            (self.least, 1.0 - 2.0 * quantile)
        } else {
            (self.most, 2.0 * quantile - 1.0)
        };
        match bound {
            1.0 => 1.0,
            bound => libm::pow(bound, exponent),
        }
    }
}
