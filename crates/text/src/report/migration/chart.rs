//! Charts the downtime of VMs in live migration, quick migration and host failure on one axis.

use headroom_migration::VmTimes;
use headroom_migration::ranges::{Downtime, RangeSampler};
use headroom_model::base::words::vms;
use headroom_model::model::{Plan, VmGroup};

use super::rounded;
use super::times::{groups_slowest_first, longest_time};
use super::with_range;
use crate::chart::Drawing;
use crate::chart::drawing::{Tone, legend};
use crate::chart::ranges::{Bar, ranges};

/// Maximum number of rows in the chart.
const MAX_ROWS: usize = 16;

/// VMs with identical downtimes, which share a row.
struct ChartRow<'a> {
    /// The first of the merged groups, which names the row.
    first: &'a VmGroup,
    times: &'a VmTimes,
    vm_count: u64,
}

impl ChartRow<'_> {
    /// Whether a group has the same times and the same uncertain inputs.
    fn matches(&self, vm: &VmGroup, times: &VmTimes) -> bool {
        let entered = |vm: &VmGroup| (vm.workload.dirty_rate.is_some(), vm.memory_in_use.is_some());
        self.times == times && entered(self.first) == entered(vm)
    }
}

/// Charts the slowest VMs, merging identical ones. `None` if there are no VMs.
pub fn downtime_chart(plan: &Plan, times: &[VmTimes]) -> Option<Drawing> {
    let mut rows: Vec<ChartRow> = Vec::new();
    let mut omitted = 0;
    for (_, vm, times) in groups_slowest_first(plan, times) {
        let vm_count = u64::from(vm.count);
        match rows.iter().position(|row| row.matches(vm, times)) {
            Some(index) => rows[index].vm_count += vm_count,
            None if rows.len() == MAX_ROWS => omitted += vm_count,
            None => rows.push(ChartRow { first: vm, times, vm_count }),
        }
    }
    let mut sampler = RangeSampler::from_plan(plan);
    let lanes = rows.iter().map(|row| {
        let name = row.first.name.clone();
        let bars = bars(row, &sampler.downtime(row.first));
        (name, vms(row.vm_count), bars.to_vec())
    });
    let mut rows = ranges(&lanes.collect::<Vec<_>>());
    if let Some(last) = rows.last_mut().filter(|_| omitted > 0) {
        last.note = format!("{} with less downtime are in the table.", vms(omitted));
    }
    (rows.len() > 1).then(|| Drawing {
        title: "Downtime".to_owned(),
        caption: caption(times),
        rows,
        legend: legend([
            (Tone::Work, "top: live migration"),
            (Tone::Move, "middle: quick migration"),
            (Tone::Bad, "bottom: host failure"),
            (Tone::Limit, "dot: likely value; bar: range"),
        ]),
    })
}

/// The bars for live migration, quick migration and host failure.
fn bars(row: &ChartRow, downtime: &Downtime) -> [Option<Bar>; 3] {
    let bar = |tone, label: &str, range| Bar {
        tone,
        range,
        title: format!("{label} {}", with_range(&range)),
    };
    [
        downtime.live.map(|live| bar(Tone::Work, "downtime in a live migration:", live.downtime)),
        downtime.quick.map(|quick| bar(Tone::Move, "downtime in a quick migration:", quick)),
        (row.times.unplanned.is_ok())
            .then(|| bar(Tone::Bad, "downtime after a host failure:", downtime.outage)),
    ]
}

/// States the longest downtime of each kind.
fn caption(times: &[VmTimes]) -> String {
    let kinds = [
        ("in a live migration", longest_time(times, |times| Some(times.live?.times()?.downtime))),
        ("in a quick migration", longest_time(times, |times| Some(times.quick.ok()?.downtime()))),
        ("after a host failure", longest_time(times, |times| Some(times.unplanned.ok()?.total()))),
    ];
    let phrases = kinds
        .into_iter()
        .filter_map(|(context, time)| Some(format!("{} {context}", rounded::time(time?))));
    let phrases: Vec<String> = phrases.collect();
    match phrases.split_last() {
        None => "No VM can migrate or restart.".to_owned(),
        Some((last, [])) => format!("The longest downtime of a VM is {last}."),
        Some((last, others)) => {
            let others = others.join(", ");
            format!("The longest downtime of a VM is {others} and {last}.")
        }
    }
}
