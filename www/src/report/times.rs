//! The summary table of median and longest VM downtimes.

use std::time::Duration;

use headroom::base::sorting::sort_by;
use headroom::migration::VmTimes;
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::report::migration::rounded_time;

/// The median and the slowest VM for each method. It is part of the verdict, so it samples no ranges.
pub(super) fn in_short(plan: &Plan, times: &[VmTimes]) -> Table {
    let of = |name: &str, time: fn(&VmTimes) -> Option<Duration>| {
        let groups = plan.vms.iter().zip(times);
        let known =
            groups.filter_map(|(group, times)| Some((time(times)?, u64::from(group.count))));
        let mut known: Vec<(Duration, u64)> = known.collect();
        sort_by(&mut known, Ord::cmp);
        let all: u64 = known.iter().map(|(_, number)| number).sum();
        let mut before = 0;
        let half = known.iter().find(|(_, number)| {
            before += number;
            2 * before >= all
        });
        let shown = |of: Option<&(Duration, u64)>| {
            of.map_or_else(|| "–".to_owned(), |(time, _)| rounded_time(*time))
        };
        vec![name.to_owned(), shown(half), shown(known.last())]
    };
    let in_all = |times: &VmTimes| Some(times.live?.times()?.total);
    let live = |times: &VmTimes| Some(times.live?.times()?.downtime);
    let quick = |times: &VmTimes| Some(times.quick.as_ref().ok()?.downtime());
    let outage = |times: &VmTimes| Some(times.unplanned.as_ref().ok()?.total());
    let rows = [
        of("Live migration time", in_all),
        of("Live downtime", live),
        of("Quick migration", quick),
        of("Host failure", outage),
    ];
    let heads = ["Time", "Median VM", "Slowest VM"];
    Table::new("Estimated times", heads, rows)
}
