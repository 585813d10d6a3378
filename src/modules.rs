//! The types that plans and results are made of.

/// The parts of a plan.
pub mod model {
    pub use headroom_model::model::{
        AccessKind, AccessLimits, AfterFailure, Assumable, Assumed, CheckKind, Costs, Disk,
        DynamicMemoryCount, FailoverPolicy, FailureOrder, FailureUnit, HostGroup, HostState,
        ImportNote, InventoryDate, MemoryBasis, MigrationMethod, MigrationNetwork, NoteResult,
        Operations, PlacementRule, Plan, PlanPart, PlatformId, PlatformVersion, Pool, PortRole,
        Ports, Power, Priority, ProbeVm, Protection, QuorumRule, Readiness, Resiliency, RuleKind,
        Scheduler, SearchBudget, Service, SharedDisk, SharedStorage, Shed, SizingInput,
        SizingOption, SoftwareAge, StorageKind, Takeover, Team, Transport, VmGroup, VmMemory,
        VmOverhead, Witness, WitnessPlace, Workload, WorkloadProfile, WritePattern,
    };
}

/// The answers of an [`Overview`](crate::Overview).
pub mod overview {
    pub use headroom_analysis::advice::fixes::{Assumption, Condition};
    pub use headroom_analysis::advice::headroom::VerifiedHeadroom;
    pub use headroom_analysis::analysis::migration_answer::{
        MigrationAnswer, MigrationLimit, MigrationRemedy, MoveOutage, MovedVm, OutageMethod,
        SlowestMigration,
    };
    pub use headroom_analysis::analysis::overview::{
        DomainFailure, LargerHeadroom, Overview, ProposedMove, SecondPlan, SmallestPurchase,
        ToleratedFailures,
    };
    pub use headroom_analysis::capacity::memory_sum::MemorySum;
}

/// Errors and warnings about an input, each with a code, a place, a cause and a fix.
pub mod problem {
    pub use headroom_model::base::problem::{Code, Place, Problem, Severity};
}

/// The budget of the searches, and the ranges of estimates.
pub mod settings {
    pub use headroom_model::settings::Effort;
    pub use headroom_model::settings::ranges::Range;
}

/// Sizes a new cluster: the fewest identical hosts on which a set of VMs passes every check, with a
/// margin. [`size_onto`](sizing::size_onto) puts the VMs onto given hosts instead.
pub mod sizing {
    pub use headroom_analysis::sizing::{
        Constraint, Conversion, Design, Fit, Grouping, HostDetails, HostModel, Item, Limit, Line,
        Minimum, Need, Onto, OntoOption, Parameter, Request, Resource, Sizing, SizingOption,
        SourceCluster, StorageDesign, Target, Totals, size, size_onto,
    };
}

/// The quantities of a plan.
pub mod units {
    pub use headroom_model::units::{
        BitRate, ByteRate, CpuRatio, DiskSpace, Megahertz, Memory, Money, Percent,
    };
}

/// Checks changes to a cluster before they are made.
pub mod what_if {
    pub use headroom_analysis::what_if::{Change, Obstacle, Steps, WhatIf, what_if};
    pub use headroom_model::edit::Assignment;
}
