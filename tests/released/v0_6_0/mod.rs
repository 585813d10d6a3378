//! The public items that release 0.6.0 added. This list is frozen, and `macros.rs` explains its syntax.

use headroom::overview::SmallestPurchase;
use headroom::*;

constants! {
    base::code::HOST_USAGE: u16;
    base::code::LEFTOVER_COLUMN: u16;
    base::code::LOCAL_SNAPSHOT: u16;
    base::code::OLDER_SOFTWARE: u16;
    base::code::UNKNOWN_REACH: u16;
}

functions! {
    overview::SmallestPurchase {
        needs_scheduler(purchase: &SmallestPurchase) -> Option<model::Scheduler>;
        needs_other_changes(purchase: &SmallestPurchase) -> bool;
        is_upper_bound(purchase: &SmallestPurchase) -> bool;
        memory_assumes_enough_cpu(purchase: &SmallestPurchase) -> bool;
        hosts_assume_enough_cpu(purchase: &SmallestPurchase) -> bool;
    }
}
