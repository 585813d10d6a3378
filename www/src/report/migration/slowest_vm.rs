//! The overview's answer on downtime, which is for the cluster's slowest VM.

use headroom::migration::ranges::{LiveSampler, MigrationRanges};
use headroom::migration::{Environment, VmTimes};
use headroom::model::{Plan, Power, VmGroup};
use headroom::report::migration::rounded_time;
use headroom::units::BitRate;
use headroom_analysis::analysis::migration_answer::MigrationAnswer;
use headroom_text::report::migration::answer::{notes, notes_beside_speed, title};
use headroom_text::report::migration::limit::links;
use headroom_text::report::migration::range_ends;
use serde::{Deserialize, Serialize};

use super::QUICK;

/// The link speeds to compare with, in Gbit/s.
const SPEEDS: [u64; 4] = [1, 10, 25, 100];
/// A time that is the same at this speed holds for all faster links.
const MAX_SPEED: BitRate = BitRate::from_gigabits(800);

/// How long the slowest VM takes to move, and is down.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DowntimeAnswer {
    /// The position of its group in the plan.
    pub position: usize,
    pub title: String,
    /// The total time on the plan's link and on a neighboring speed, as labels and values.
    pub links: Vec<[String; 2]>,
    /// The other times, as labels and values.
    pub figures: Vec<[String; 2]>,
    /// What limits the time, and any cautions.
    pub notes: String,
    /// The same without a time that `links` has.
    pub notes_beside_links: String,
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
        if let Some(MigrationRanges { downtime, .. }) = live_ranges(plan, vm) {
            let pause = range_ends(&downtime).unwrap_or_else(|| rounded_time(downtime.likely));
            figures.push(["Likely pause".to_owned(), pause]);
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
            title: title(plan, answer),
            links: times.live.map(|_| link_figures(plan, vm)).unwrap_or_default(),
            figures,
            notes: notes(plan, answer),
            notes_beside_links: notes_beside_speed(
                plan,
                answer,
                faster_speed(plan).unwrap_or_default(),
            ),
        })
    }
}

fn faster_speed(plan: &Plan) -> Option<BitRate> {
    let own_speed = Environment::from_plan(plan).network.link_speed.value;
    SPEEDS.map(BitRate::from_gigabits).into_iter().find(|speed| *speed > own_speed)
}

fn live_ranges(plan: &Plan, vm: &VmGroup) -> Option<MigrationRanges> {
    LiveSampler::new(&Environment::from_plan(plan).for_vm(plan, vm)).finishing_ranges(vm)
}

/// Compares the plan's link with the next faster one or, if that gains nothing, the next slower one.
fn link_figures(plan: &Plan, vm: &VmGroup) -> Vec<[String; 2]> {
    let own_speed = Environment::from_plan(plan).network.link_speed.value;
    let mut trial = Plan { vms: Vec::new(), ..plan.clone() };
    let mut figure = |speed: BitRate| {
        trial.network.link_speed = Some(speed);
        let total = live_ranges(&trial, vm).map(|ranges| rounded_time(ranges.total.likely));
        [format!("At {}", links(plan, speed)), total.unwrap_or_else(|| "Never ends".to_owned())]
    };
    let speeds = SPEEDS.map(BitRate::from_gigabits);
    let mut own = figure(own_speed);
    let faster = faster_speed(plan).map(&mut figure);
    if let Some(faster) = faster.filter(|faster| faster[1] != own[1]) {
        return vec![own, faster];
    }
    let slower = speeds.into_iter().rfind(|speed| *speed < own_speed).map(&mut figure);
    let slower = slower.filter(|slower| slower[1] != own[1]);
    if figure(MAX_SPEED.max(own_speed))[1] == own[1] {
        own[0] += " or more";
    }
    slower.into_iter().chain([own]).collect()
}
