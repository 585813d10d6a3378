//! The overview's answer on downtime, which is for the cluster's largest VM.

use headroom::base::words::counted;
use headroom::migration::ranges::{LiveSampler, MigrationRanges};
use headroom::migration::{Environment, VmTimes};
use headroom::model::{Plan, Power, VmGroup};
use headroom::report::migration::{rounded_time, time_cell};
use headroom::units::BitRate;
use serde::{Deserialize, Serialize};

use super::rounded_memory;

/// The link speeds to upgrade to, in Gbit/s.
const UPGRADES: [u64; 3] = [10, 25, 100];

/// How long the largest VM is down.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DowntimeAnswer {
    pub title: String,
    pub caption: String,
    /// The speed, downtime, its range and the total time, for the plan's link and the next faster one.
    pub links: Vec<[String; 4]>,
}

/// The position of the running VM group with the most memory. One that is bound to its host comes last.
pub fn position(plan: &Plan) -> Option<usize> {
    let groups = plan.vms.iter().enumerate().rev().filter(|(_, vm)| is_running(vm));
    Some(groups.max_by_key(|(_, vm)| (!vm.host_bound, vm.memory.assigned()))?.0)
}

fn is_running(vm: &VmGroup) -> bool {
    vm.count > 0 && vm.power != Power::Stopped
}

impl DowntimeAnswer {
    /// `all_times` has an entry for each VM group. Returns `None` if no VM runs.
    pub fn new(plan: &Plan, all_times: &[VmTimes]) -> Option<DowntimeAnswer> {
        let position = position(plan)?;
        let (vm, times) = (&plan.vms[position], all_times.get(position)?);
        let (result, method) = match (times.live.map(|live| live.times()), &times.quick) {
            (Some(Some(live)), _) => (
                format!("is down for about {} when it moves", rounded_time(live.downtime)),
                format!("Its live migration takes about {}.", rounded_time(live.total)),
            ),
            (Some(None), _) => (
                "does not finish a live migration".to_owned(),
                "It writes faster than it is copied.".to_owned(),
            ),
            (None, Ok(quick)) => (
                format!("is down for about {} when it moves", rounded_time(quick.downtime())),
                "It cannot migrate live.".to_owned(),
            ),
            (None, Err(_)) => {
                ("cannot migrate".to_owned(), "It is shut down for host maintenance.".to_owned())
            }
        };
        let failure = match &times.unplanned {
            Ok(outage) => format!(
                "After a host failure, it is down for about {}.",
                rounded_time(outage.total())
            ),
            Err(_) => "After a host failure, it may stay down.".to_owned(),
        };

        let mut sentences = vec![method, failure];
        sentences.extend(slower_vms(plan, all_times, times));
        Some(DowntimeAnswer {
            title: format!("Your {} VM {result}", rounded_memory(vm.memory.assigned())),
            caption: sentences.join(" "),
            links: times.live.map(|_| link_rows(plan, vm)).unwrap_or_default(),
        })
    }
}

/// A sentence on the VMs that are down much longer than the largest, or that cannot migrate live.
fn slower_vms(plan: &Plan, all_times: &[VmTimes], largest: &VmTimes) -> Option<String> {
    let downtime = |times: &VmTimes| Some(times.live?.times()?.downtime);
    let limit = downtime(largest)?.saturating_mul(2);
    let slower =
        plan.vms.iter().zip(all_times).filter(|(vm, times)| {
            is_running(vm) && downtime(times).is_none_or(|time| time > limit)
        });
    let number: u64 = slower.map(|(vm, _)| u64::from(vm.count)).sum();
    (number > 0).then(|| {
        format!("{} down longer in a move.", counted(number, "other VM is", "other VMs are"))
    })
}

fn link_rows(plan: &Plan, vm: &VmGroup) -> Vec<[String; 4]> {
    let environment = Environment::from_plan(plan);
    let mut rows = vec![link_row(&environment, vm)];
    let mut upgrades = UPGRADES.into_iter().map(BitRate::from_gigabits);
    if let Some(speed) = upgrades.find(|speed| *speed > environment.network.link_speed.value) {
        let mut faster = plan.clone();
        faster.network.link_speed = Some(speed);
        rows.push(link_row(&Environment::from_plan(&faster), vm));
    }
    rows
}

fn link_row(environment: &Environment, vm: &VmGroup) -> [String; 4] {
    let speed = environment.network.link_speed.value.to_string();
    let Some(MigrationRanges { total, downtime, .. }) =
        LiveSampler::new(environment).finishing_ranges(vm)
    else {
        return [&speed, "–", "–", "Does not finish"].map(str::to_owned);
    };
    let downtime = time_cell(&downtime);
    [
        speed,
        downtime.text,
        downtime.between.trim_start_matches("range ").to_owned(),
        rounded_time(total.likely),
    ]
}
