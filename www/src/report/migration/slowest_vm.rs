//! The overview's answer on downtime, which is for the cluster's slowest VM.

use headroom_analysis::analysis::migration_answer::MigrationAnswer;
use headroom_migration::ranges::{LiveSampler, MigrationRanges};
use headroom_migration::{Environment, VmTimes};
use headroom_model::model::{Plan, Power, VmGroup};
use headroom_text::report::brief::Figure;
use headroom_text::report::migration::answer::{disk_phrase, exceptions, limit, sized_name, title};
use headroom_text::report::migration::memory_share::MemoryShare;
use headroom_text::report::migration::{range_ends, rounded_time};
use serde::{Deserialize, Serialize};

use super::{QUICK, UNKNOWN, total_figure};

/// How long the slowest VM takes to move, and is down.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DowntimeAnswer {
    /// The position of its group in the plan.
    pub position: usize,
    pub figure: Figure,
    /// How much of its memory a live migration copies.
    pub memory_share: Option<String>,
    /// The other times, as labels and values.
    pub figures: Vec<[String; 2]>,
    /// The total time, and what limits it.
    pub limit: Option<String>,
    /// The guests that fare worse than the figure.
    pub cautions: Vec<String>,
}

/// The position of the VM group that the answer leads with. `None` if no VM runs.
pub fn position(plan: &Plan, answer: &MigrationAnswer) -> Option<usize> {
    match (answer.slowest(), answer.longest_outage()) {
        (Some(live), _) => Some(live.vm().position()),
        (None, Some(outage)) => Some(outage.vm().position()),
        (None, None) => plan.vms.iter().position(|vm| vm.count > 0 && vm.power != Power::Stopped),
    }
}

impl DowntimeAnswer {
    /// `all_times` has an entry for each VM group. Returns `None` if no VM runs.
    pub fn new(
        plan: &Plan,
        answer: &MigrationAnswer,
        all_times: &[VmTimes],
    ) -> Option<DowntimeAnswer> {
        let position = position(plan, answer)?;
        let (vm, times) = (&plan.vms[position], &all_times[position]);
        let mut figures = Vec::new();
        if let Some(MigrationRanges { downtime, .. }) = live_ranges(plan, vm)
            && !vm.has_virtual_gpu()
        {
            let pause = range_ends(&downtime).unwrap_or_else(|| rounded_time(downtime.likely));
            figures.push(["Likely downtime".to_owned(), pause]);
        }
        let quick = times.quick.ok().map(|quick| rounded_time(quick.downtime()));
        if let Some(quick) = quick.filter(|_| plan.platform.is_windows() && times.live.is_some()) {
            figures.push([format!("Down in a {}", QUICK.to_lowercase()), quick]);
        }
        let outage = times.unplanned.ok().map(|outage| rounded_time(outage.total()));
        figures.push([
            "Down after a host failure".to_owned(),
            outage.unwrap_or_else(|| "May stay down".to_owned()),
        ]);

        Some(DowntimeAnswer {
            position,
            figure: figure(plan, answer),
            memory_share: answer.slowest().map(|_| MemoryShare::new(vm, plan.platform).sentence()),
            figures,
            limit: answer.slowest().zip(limit(plan, answer)).map(|(live, limit)| {
                format!("The slowest live migration takes {}. {limit}", rounded_time(live.total()))
            }),
            cautions: exceptions(plan, answer),
        })
    }
}

fn figure(plan: &Plan, answer: &MigrationAnswer) -> Figure {
    if let Some(live) = answer.slowest() {
        let vm = &plan.vms[live.vm().position()];
        let (name, disks) = (sized_name(plan, live.vm()), disk_phrase(vm));
        let mut line = format!("For a live migration of {name}{disks}.");
        let figure = match live.downtime() {
            Some(downtime) => Figure::new(&rounded_time(downtime), "down", line),
            None => {
                line += " The memory of its GPU decides the downtime, and adds to the total.";
                Figure::new(UNKNOWN, "downtime", line)
            }
        };
        return Figure { second: total_figure(live.total()), ..figure };
    }
    let line = format!("{}.", title(plan, answer));
    match answer.longest_outage() {
        Some(outage) => Figure::new(&rounded_time(outage.downtime()), "down", line),
        None => Figure::new("None", "", line),
    }
}

fn live_ranges(plan: &Plan, vm: &VmGroup) -> Option<MigrationRanges> {
    LiveSampler::new(&Environment::from_plan(plan).for_vm(plan, vm)).finishing_ranges(vm)
}
