//! [`Overview`], which has the answers for a plan, and the types of those answers.

pub use headroom_analysis::advice::fixes::{Assumption, Condition};
pub use headroom_analysis::analysis::migration_answer::{
    MigrationAnswer, MigrationLimit, MigrationRemedy, MoveOutage, MovedVm, OutageMethod,
    SlowestMigration,
};
pub use headroom_analysis::analysis::overview::{
    DomainFailure, LargerHeadroom, Overview, ProposedMove, SecondPlan, SmallestPurchase,
    ToleratedFailures,
};
pub use headroom_analysis::capacity::memory_sum::MemorySum;
