//! The migration times of every VM in a cluster.

use headroom_migration::ranges::{Downtime, RangeSampler};
use headroom_migration::{Outcome, StaysDown, VmTimes};
use headroom_model::base::Status;
use headroom_model::base::words::{counted, list};
use headroom_model::model::{Plan, Power, VmGroup};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::count;
use headroom_text::report::blocks::{Cell, Row, Table};
use headroom_text::report::migration::impact::GPU_DOWNTIME_LABEL;
use headroom_text::report::migration::link_speeds::ethernet_label;
use headroom_text::report::migration::{outcome, slowest, takeaway, time_cell};
use headroom_text::report::words::named;
use serde::{Deserialize, Serialize};

use super::{FAILURE, rounded_memory, saved_move_name};
use crate::shared::Shared;

/// The content of the All VMs tab.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ClusterTimes {
    pub takeaway: String,
    pub table: Shared<Table>,
}

/// The running VM groups with the same size and outcomes. The row has the times of the slowest.
struct MergedRow<'a> {
    /// The position of the first group in the plan.
    position: usize,
    groups: Vec<&'a VmGroup>,
    cells: Vec<Cell>,
}

/// Describes the times of every VM group. `None` if no VM runs.
pub fn describe(plan: &Plan, times: &[VmTimes]) -> Option<ClusterTimes> {
    let rows = merged_rows(plan, times);
    rows.first()?;
    let network = EffectiveNetwork::from_plan(plan);
    let links = counted(network.links.value.into(), "link", "links");
    let links = format!("{links} of {}", ethernet_label(network.link_speed.value));

    let headers =
        ["VMs", "Count", "Memory", "Live downtime", "Live total", saved_move_name(plan), FAILURE];
    let caption = format!("The slowest VM of each size, alone over {links}");
    Some(ClusterTimes {
        takeaway: takeaway(plan, times),
        table: Shared::new(Table::new(caption, headers, rows.iter().map(MergedRow::table_row))),
    })
}

/// The running VM groups by size, slowest first.
fn merged_rows<'a>(plan: &'a Plan, times: &'a [VmTimes]) -> Vec<MergedRow<'a>> {
    let mut sampler = RangeSampler::from_plan(plan);
    let class = |position: usize| {
        let times = &times[position];
        let live = times.live.as_ref().map(std::mem::discriminant);
        let vm = &plan.vms[position];
        (
            vm.memory.assigned(),
            vm.has_virtual_gpu(),
            live,
            times.quick.is_ok(),
            times.unplanned.err(),
        )
    };
    let mut rows: Vec<MergedRow> = Vec::new();
    for position in slowest(times) {
        let group = &plan.vms[position];
        if group.power == Power::Stopped || group.count == 0 {
            continue;
        }
        match rows.iter_mut().find(|row| class(row.position) == class(position)) {
            Some(row) => row.groups.push(group),
            None => {
                let cells = cells(group, &times[position], &sampler.downtime(group));
                rows.push(MergedRow { position, groups: vec![group], cells });
            }
        }
    }
    rows
}

/// The cells for memory, live downtime, live total, quick migration and host failure.
fn cells(group: &VmGroup, times: &VmTimes, ranges: &Downtime) -> Vec<Cell> {
    let impossible = || Cell::from("not possible");
    let (total, downtime) = match (&times.live, ranges.live) {
        (None, _) => (impossible(), Cell::from("–")),
        (Some(live_outcome), None) => {
            (Cell::with_status(outcome(live_outcome), Status::Broken), Cell::from("–"))
        }
        (Some(Outcome::Converged(_)), Some(live_ranges)) => {
            (time_cell(&live_ranges.total), time_cell(&live_ranges.downtime))
        }
        (Some(live_outcome), Some(live_ranges)) => {
            let mut total = time_cell(&live_ranges.total);
            total.text = format!("{}, {}", total.text, outcome(live_outcome));
            total.tone = Some(Status::Tight);
            (total, time_cell(&live_ranges.downtime))
        }
    };
    vec![
        Cell::from(rounded_memory(group.memory.assigned())),
        if group.has_virtual_gpu() && ranges.live.is_some() {
            Cell::from(GPU_DOWNTIME_LABEL)
        } else {
            downtime
        },
        total,
        ranges.quick.as_ref().map_or_else(impossible, time_cell),
        match times.unplanned {
            Ok(_) => time_cell(&ranges.outage),
            Err(reason) if is_restart_failure(reason) => {
                Cell::with_status(reason.label(), Status::Broken)
            }
            Err(reason) => Cell::from(reason.label()),
        },
    ]
}

/// Whether a VM stays down although it should restart.
fn is_restart_failure(reason: StaysDown) -> bool {
    !matches!(reason, StaysDown::NotRestarted | StaysDown::DoesNotRun)
}

impl MergedRow<'_> {
    fn names(&self) -> impl Iterator<Item = &str> {
        self.groups.iter().map(|group| named(&group.name))
    }

    fn count(&self) -> u64 {
        self.groups.iter().map(|group| u64::from(group.count)).sum()
    }

    fn table_row(&self) -> Row {
        let leading_cells = [list(self.names(), 3), count(self.count())].map(Cell::from);
        Row {
            explained: format!("vm {}", self.position),
            ..Row::from([&leading_cells[..], &self.cells].concat())
        }
    }
}

#[cfg(test)]
mod tests {
    use headroom_migration::migration_times;
    use headroom_model::model::{Plan, PlatformId, VmGroup};
    use headroom_model::units::Memory;

    #[test]
    fn equal_vms_share_a_row_and_the_links_are_stated() {
        let mut plan = Plan::empty("", PlatformId::HyperV2022);
        plan.network.links = Some(2);
        let vm = |index: u64| VmGroup::new(&format!("web{index}"), Memory::from_gib(2), 2);
        plan.vms.extend((0..12).map(vm));
        plan.vms.push(VmGroup::new("db", Memory::from_gib(64), 8));
        let result = super::describe(&plan, &migration_times(&plan)).expect("VMs");
        let rows = result.table.rows.iter().map(|row| row.texts()[..2].join(": "));
        assert_eq!(rows.collect::<Vec<_>>(), ["db: 1", "web0, web1 and 10 more: 12"]);
        assert_eq!(
            result.table.caption,
            "The slowest VM of each size, alone over 2 links of 10 GbE"
        );
    }
}
