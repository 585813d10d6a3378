//! The public items that release 0.5.0 added. This list is frozen, and `macros.rs` explains its syntax.

use std::time::Duration;

use headroom::base::problem::Problem;
use headroom::overview::*;
use headroom::units::{DiskSpace, Memory};
use headroom::*;

constants! {
    base::code::ASSUMED_LINK: u16;
    base::code::ASSUMED_VCPUS: u16;
    base::code::BALANCER_IS_ON: u16;
    base::code::CONVERTED: u16;
    base::code::FIX_NOT_APPLIED: u16;
    base::code::HOST_MONITORING_OFF: u16;
    base::code::INSECURE_MIGRATION: u16;
    base::code::MEMORY_TIERING: u16;
    base::code::NEW_STORAGE: u16;
    base::code::RESERVE_BELOW_CEPH: u16;
    base::code::RESTART_DISABLED: u16;
    base::code::SHARED_DATASTORE: u16;
}

paths! {
    headroom { Overview }
    headroom::format::report { CheckedFailoverCapacity }
    headroom::overview { Assumption }
}

functions! {
    Analysis {
        ['a] overview(analysis: &'a Analysis<'a>) -> Option<Overview<'a>>;
    }
    overview::Overview {
        ['a] with_exact_count(overview: Overview<'a>) -> Overview<'a>;
        ['a] plan(overview: Overview<'a>) -> &'a Plan;
        status(overview: Overview<'_>) -> SummaryStatus;
        target(overview: Overview<'_>) -> u32;
        ['a] failures(overview: Overview<'a>) -> ToleratedFailures<'a>;
        memory(overview: Overview<'_>) -> MemorySum;
        memory_after(overview: Overview<'_>, failures: u32) -> MemorySum;
        ['a] larger_headroom(overview: Overview<'a>) -> Option<LargerHeadroom<'a>>;
        ['a] migration(overview: Overview<'a>) -> &'a MigrationAnswer;
        ['a] moves(overview: Overview<'a>) -> Vec<ProposedMove<'a>>;
        proposed_hosts(overview: Overview<'_>) -> Vec<(String, String)>;
        status_after_moves(overview: Overview<'_>) -> SummaryStatus;
        ['a] domain_failures(overview: Overview<'a>) -> Vec<DomainFailure<'a>>;
        ['a] second_plan(overview: Overview<'a>) -> Option<SecondPlan<'a>>;
        ['a] smallest_purchase(overview: Overview<'a>) -> Option<&'a SmallestPurchase>;
        ['a] fix_problems(overview: Overview<'a>) -> &'a [Problem];
        may_lack_inventory(overview: Overview<'_>) -> bool;
    }
    overview::ToleratedFailures {
        count(failures: ToleratedFailures<'_>) -> Option<u32>;
        is_lower_bound(failures: ToleratedFailures<'_>) -> bool;
    }
    overview::MemorySum {
        needed(sum: &MemorySum) -> Memory;
        remaining(sum: &MemorySum) -> Memory;
        not_restarted(sum: &MemorySum) -> Memory;
        spare(sum: &MemorySum) -> Memory;
        shortfall(sum: &MemorySum) -> Option<Memory>;
        percent(sum: &MemorySum) -> Option<u64>;
    }
    overview::LargerHeadroom {
        vms(larger: LargerHeadroom<'_>) -> u32;
        hosts(larger: LargerHeadroom<'_>) -> Vec<(String, u32)>;
    }
    overview::MigrationAnswer {
        slowest(answer: &MigrationAnswer) -> Option<&SlowestMigration>;
        longest_outage(answer: &MigrationAnswer) -> Option<&MoveOutage>;
        offline_vms(answer: &MigrationAnswer) -> u64;
        immovable_vms(answer: &MigrationAnswer) -> u64;
        first_immovable(answer: &MigrationAnswer) -> Option<&MovedVm>;
        diverging_vms(answer: &MigrationAnswer) -> u64;
        throttled_vms(answer: &MigrationAnswer) -> u64;
    }
    overview::MovedVm {
        position(vm: &MovedVm) -> usize;
        name(vm: &MovedVm) -> &str;
        memory(vm: &MovedVm) -> Memory;
    }
    overview::SlowestMigration {
        vm(slowest: &SlowestMigration) -> &MovedVm;
        total(slowest: &SlowestMigration) -> Duration;
        pause(slowest: &SlowestMigration) -> Duration;
        limit(slowest: &SlowestMigration) -> MigrationLimit;
        is_limit_assumed(slowest: &SlowestMigration) -> bool;
        remedy(slowest: &SlowestMigration) -> Option<MigrationRemedy>;
    }
    overview::MoveOutage {
        vm(outage: &MoveOutage) -> &MovedVm;
        method(outage: &MoveOutage) -> OutageMethod;
        downtime(outage: &MoveOutage) -> Duration;
    }
    overview::ProposedMove {
        vms(step: ProposedMove<'_>) -> Vec<String>;
        source(step: ProposedMove<'_>) -> String;
        target(step: ProposedMove<'_>) -> String;
    }
    overview::SmallestPurchase {
        memory_per_host(purchase: &SmallestPurchase) -> Option<Memory>;
        upgraded_hosts(purchase: &SmallestPurchase) -> Option<&[String]>;
        hosts(purchase: &SmallestPurchase) -> Option<(u32, &model::HostGroup)>;
        needs_moves(purchase: &SmallestPurchase) -> bool;
        needs_witness(purchase: &SmallestPurchase) -> bool;
    }
    sizing {
        size_onto(plans: &[Plan], target: sizing::Target<'_>, request: &sizing::Request)
            -> Result<sizing::Onto, Problem>;
    }
    sizing::Fit {
        plan(fit: &sizing::Fit) -> &Plan;
        keeps_running(fit: &sizing::Fit) -> bool;
        adds_vms(fit: &sizing::Fit) -> bool;
        conversion(fit: &sizing::Fit) -> Option<sizing::Conversion>;
        raw_per_host(fit: &sizing::Fit) -> Option<DiskSpace>;
        disk_space(fit: &sizing::Fit) -> Option<DiskSpace>;
        notes(fit: &sizing::Fit) -> &[String];
    }
    format::sizing {
        onto_request(json: &str) -> Result<sizing::Request, Problem>;
    }
}

members! {
    overview::Overview { [] [] [headroom free_steps] }
    overview::ToleratedFailures { [] [] [limit] }
    overview::LargerHeadroom { [] [] [change] }
    overview::ProposedMove { [] [] [time] }
    overview::DomainFailure { [] [] [unit overview] }
    overview::SecondPlan { [] [] [overview fix condition gives_up] }
    overview::Condition { [] [] [gives_up assumptions ties hosts tied_vms] }
    overview::OutageMethod { [] [] [key] }
    sizing::Target { [] [Same Cluster] [] }
    sizing::Onto { [title options warnings] [] [] }
    sizing::OntoOption { [platform key fit] [] [] }
    sizing::Conversion { [] [] [keeps_spares] }
    format::report::overview::OverviewReport { [] [] [new unanswered to_json] }
    format::report::overview::OverviewReports { [] [] [new to_json] }
}
