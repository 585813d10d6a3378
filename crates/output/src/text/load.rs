//! Bars for the memory load of hosts.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::checks::words;
use headroom_model::base::Status;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::units::significant;
use headroom_solver::survival::Verdict;
use headroom_text::chart::hosts::{BarState, HostBar, hosts};
use headroom_text::report::blocks::Cell;

use super::outline::Outline;

/// The width of a bar, in characters.
const BAR_WIDTH: u64 = 24;
/// The load, in percent, from which a bar has a warning color.
const HIGH_LOAD: u64 = 90;

/// Adds a bar for each host after the worst failure, unless the cluster stops.
pub(super) fn host_load(outline: &mut Outline, overview: Overview) {
    let (analysis, assessment) = (overview.analysis(), overview.assessment());
    let result = overview.worst_failure();
    let outcome = &result.expected;
    if outcome.stops() || outcome.verdict == Verdict::Undecided {
        return;
    }
    let (plan, policy) = (analysis.plan(), analysis.policy());
    let mut bars =
        hosts(plan, policy, assessment, assessment.assumed_placement(), Some(outcome)).bars;
    bars.retain(|bar| bar.state == BarState::Serving);
    if bars.is_empty() {
        return;
    }
    sort_by_key(&mut bars, |bar| (u64::MAX - load_percent(bar), bar.host));
    let cluster = &assessment.cluster;
    let mut caption = match outcome.failed.as_slice() {
        [] => "Memory load with all hosts up".to_owned(),
        failed => format!("Memory load if {}", words::failed_clause(cluster, failed)),
    };
    caption += match result.blocker {
        _ if outcome.failed.is_empty() => "",
        Some(_) => " and no VM restarts",
        None if !result.down.is_empty() => ", without the VMs that stay down",
        None if result.follows_scheduler => ", with the predicted restarts",
        None => ", with one possible choice of hosts",
    };
    let row = |bar: &HostBar| {
        let (used, capacity) = (significant(bar.used.gib()), significant(bar.room.gib()));
        vec![
            cluster.host_name(bar.host).into(),
            load_bar(load_percent(bar), true),
            format!("{:>3}%", load_percent(bar)).into(),
            format!("{used} of {capacity} GiB").into(),
        ]
    };
    outline.heading(&caption);
    outline.columns(1, &[], &bars.iter().map(row).collect::<Vec<_>>());
}

/// The share of a host's usable memory that VMs need. It is rounded up, so that an overload shows.
fn load_percent(bar: &HostBar) -> u64 {
    let used = bar.used.kib().saturating_mul(100);
    used.div_ceil(bar.room.kib().max(1))
}

/// Draws a memory load as a colored bar of block characters.
pub(super) fn load_bar(percent: u64, is_tolerated: bool) -> Cell {
    let filled = percent.min(100) * BAR_WIDTH / 100;
    let tone = match percent {
        ..HIGH_LOAD if is_tolerated => Status::Ok,
        ..=100 if is_tolerated => Status::Tight,
        _ => Status::Broken,
    };
    let empty = "░".repeat((BAR_WIDTH - filled) as usize);
    Cell::with_status("█".repeat(filled as usize) + &empty, tone)
}
