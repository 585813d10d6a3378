//! The migration times of a cluster: the longest downtimes, the slowest VMs and a table of all.

use headroom::base::Status;
use headroom::base::words::{counted, list};
use headroom::migration::band::{Away, Bands, Range};
use headroom::migration::{Outcome, StaysDown, VmInputs, VmTimes};
use headroom::model::{Plan, VmGroup};
use headroom::report::blocks::{Cell, Row, Table};
use headroom::report::migration::{outcome, slowest, takeaway, time_cell};
use headroom::report::words::named;
use headroom::settings::NetworkInForce;
use headroom::units::count;
use serde::{Deserialize, Serialize};

use super::bars::{TimeBar, TimeChart};
use super::{FAILURE, LIVE, ResultCard, ethernet, quick_name, quick_text, whole_memory};
use crate::kit::Shared;

const MAX_BARS: usize = 6;

/// The content of the All VMs tab.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ClusterTimes {
    /// The longest downtime of each method.
    pub cards: Vec<ResultCard>,
    /// The method and the links that the chart assumes.
    pub conditions: String,
    pub chart: TimeChart,
    pub takeaway: String,
    pub table: Shared<Table>,
}

/// VM groups whose displayed values are equal.
struct Batch<'a> {
    /// The position of the first group in the plan.
    position: usize,
    groups: Vec<&'a VmGroup>,
    times: &'a VmTimes,
    ranges: Away,
    cells: Vec<Cell>,
}

/// Describes the times of every VM group. `None` if the plan has no VMs.
pub fn describe(plan: &Plan, times: &[VmTimes]) -> Option<ClusterTimes> {
    let batches = batches(plan, times);
    batches.first()?;
    let network = NetworkInForce::of(plan);
    let links = counted(network.links.value.into(), "link", "links");
    let links = format!("{links} of {}", ethernet(network.link_speed.value));
    let is_live = times.iter().any(|times| times.live.is_some());
    let bars = batches.iter().filter_map(|batch| batch.bar(is_live));
    let heads = [
        "VMs",
        "Count",
        "Memory in use",
        "Live total",
        "Live downtime",
        quick_name(plan),
        FAILURE,
    ];
    let caption = "Each VM migrating or restarting alone, slowest first";
    Some(ClusterTimes {
        cards: cards(plan, &batches, &links),
        conditions: if is_live {
            format!("Live migration of one VM over {links}.")
        } else {
            format!("{} of one VM.", quick_name(plan))
        },
        chart: TimeChart::new(bars.take(MAX_BARS).collect()),
        takeaway: takeaway(plan, times),
        table: Shared::new(Table::new(caption, heads, batches.iter().map(Batch::row))),
    })
}

/// The VM groups, slowest first, with equal neighbors merged.
fn batches<'a>(plan: &'a Plan, times: &'a [VmTimes]) -> Vec<Batch<'a>> {
    let mut bands = Bands::of(plan);
    let mut batches: Vec<Batch> = Vec::new();
    for position in slowest(times) {
        let Some((group, times)) = plan.vms.get(position).zip(times.get(position)) else {
            continue;
        };
        let ranges = bands.away(group);
        let cells = cells(plan, group, times, &ranges);
        match batches.last_mut() {
            Some(last) if last.cells == cells => last.groups.push(group),
            _ => batches.push(Batch {
                position,
                groups: vec![group],
                times,
                ranges,
                cells,
            }),
        }
    }
    batches
}

fn cells(plan: &Plan, group: &VmGroup, times: &VmTimes, ranges: &Away) -> Vec<Cell> {
    let impossible = || Cell::from("not possible");
    let (total, downtime) = match (&times.live, ranges.live) {
        (None, _) => (impossible(), Cell::from("–")),
        (Some(end), None) => (Cell::toned(outcome(end), Status::Broken), Cell::from("–")),
        (Some(Outcome::Converged(_)), Some(band)) => {
            (time_cell(&band.total), time_cell(&band.downtime))
        }
        (Some(end), Some(band)) => {
            let mut total = time_cell(&band.total);
            total.text = format!("{}, {}", total.text, outcome(end));
            total.tone = Some(Status::Tight);
            (total, time_cell(&band.downtime))
        }
    };
    vec![
        Cell::from(whole_memory(VmInputs::of(group, plan.platform).in_use)),
        total,
        downtime,
        ranges.quick.as_ref().map_or_else(impossible, time_cell),
        match times.unplanned {
            Ok(_) => time_cell(&ranges.outage),
            Err(why) if is_shortfall(why) => Cell::toned(why.word(), Status::Broken),
            Err(why) => Cell::from(why.word()),
        },
    ]
}

/// Whether a VM stays down although it should restart.
fn is_shortfall(why: StaysDown) -> bool {
    !matches!(why, StaysDown::NotRestarted | StaysDown::DoesNotRun)
}

impl Batch<'_> {
    fn names(&self) -> impl Iterator<Item = &str> {
        self.groups.iter().map(|group| named(&group.name))
    }

    fn count(&self) -> u64 {
        self.groups.iter().map(|group| u64::from(group.count)).sum()
    }

    /// The first name, and the number of other VMs.
    fn label(&self) -> String {
        let first = self.names().next().unwrap_or_default();
        match self.count() {
            0 | 1 => first.to_owned(),
            all => format!("{first} and {} more", count(all - 1)),
        }
    }

    fn row(&self) -> Row {
        let first = [list(self.names(), 3), count(self.count())].map(Cell::from);
        Row {
            explained: format!("vm {}", self.position),
            ..Row::from([&first[..], &self.cells].concat())
        }
    }

    fn bar(&self, is_live: bool) -> Option<TimeBar> {
        if is_live {
            return Some(TimeBar::live(self.label(), self.times.live.as_ref()?));
        }
        Some(TimeBar::down(self.label(), "", self.ranges.quick?.likely))
    }
}

fn cards(plan: &Plan, batches: &[Batch], links: &str) -> Vec<ResultCard> {
    let longest = |title: &str, range: fn(&Batch) -> Option<Range>, text: String, none: &str| {
        // Reversed, so that the slowest migration wins among equal downtimes.
        let ranges = batches.iter().rev().filter_map(range);
        match ranges.max_by_key(|range| range.likely) {
            Some(range) => ResultCard::timed(title, &range, "down (longest)", text),
            None => ResultCard::untimed(title, "Not possible", none),
        }
    };
    let mut live = longest(
        LIVE,
        |batch| Some(batch.ranges.live?.downtime),
        format!("The VM keeps running while it is copied over {links}."),
        "No VM completes a live migration.",
    );
    let vms_that = |ends: fn(&Outcome) -> bool| -> u64 {
        let matching = batches
            .iter()
            .filter(|batch| batch.times.live.as_ref().is_some_and(ends));
        matching.map(Batch::count).sum()
    };
    let stuck = vms_that(|end| matches!(end, Outcome::DoesNotConverge(_)));
    let forced = vms_that(|end| matches!(end, Outcome::Forced { .. } | Outcome::Slowed { .. }));
    live.warning = match (stuck, forced) {
        (0, 0) => None,
        (0, _) => Some((
            Status::Tight,
            format!("{} forced or throttled", count(forced)),
        )),
        _ => Some((
            Status::Broken,
            counted(stuck, "does not converge", "do not converge"),
        )),
    };
    let quick = longest(
        quick_name(plan),
        |batch| batch.ranges.quick,
        quick_text(plan),
        "No VM can move to another host.",
    );
    let mut failure = longest(
        FAILURE,
        |batch| batch.times.unplanned.is_ok().then_some(batch.ranges.outage),
        "The time for one VM to restart alone. Many at once take longer.".to_owned(),
        "No VM restarts on another host.",
    );
    let stays_down = |batch: &Batch| batch.times.unplanned.is_err_and(is_shortfall);
    let warning = (Status::Broken, "Not all VMs restart".to_owned());
    failure.warning = batches.iter().any(stays_down).then_some(warning);
    vec![live, quick, failure]
}

#[cfg(test)]
mod tests {
    use headroom::migration::migration_times;
    use headroom::{Memory, Plan, PlatformId, VmGroup};

    #[test]
    fn equal_vms_share_a_row_and_the_links_are_stated() {
        let mut plan = Plan::empty("", PlatformId::HyperV2022);
        plan.network.links = Some(2);
        let vm = |at: u64| VmGroup::new(&format!("web{at}"), Memory::from_gib(2), 2);
        plan.vms.extend((0..12).map(vm));
        plan.vms.push(VmGroup::new("db", Memory::from_gib(64), 8));
        let found = super::describe(&plan, &migration_times(&plan)).expect("VMs");
        let rows = found
            .table
            .rows
            .iter()
            .map(|row| row.texts()[..2].join(": "));
        assert_eq!(
            rows.collect::<Vec<_>>(),
            ["db: 1", "web0, web1 and 10 more: 12"]
        );
        assert_eq!(
            found.conditions,
            "Live migration of one VM over 2 links of 10 GbE."
        );
    }
}
