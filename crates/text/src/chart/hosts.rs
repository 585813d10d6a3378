//! Host load chart: one bar for each host, on a common memory scale.
//!
//! From the left, a bar shows running VMs (largest first), restarted VMs, free capacity and
//! reserved memory. VMs of similar size form one block, divided by thin lines where they are wide
//! enough to see. The number of elements therefore does not grow with the number of VMs.
//!
//! A *unit* is one VM, or several that are placed together. Units of one *kind* have the same
//! demand, and a *batch* is a number of units of one kind.

use headroom_assess::assess::Assessment;
use headroom_model::base::words::vms as counted_vms;
use headroom_model::model::Plan;
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{Memory, exact_memory, significant};
use headroom_solver::cluster::sizing::memory_breakdown;
use headroom_solver::cluster::{
    Cluster, Dimension, HostIndex, KindIndex, Placement, UnitIndex, VmIndex,
};
use headroom_solver::packing::{Batch, into_batches};
use headroom_solver::survival::FailureOutcome;

use super::drawing::{BAR_HEIGHT, Row, Shape, Tone, legend, scale_to_axis};
use super::{Drawing, Tick, memory_ticks};

/// The bars of all hosts.
#[derive(Debug, Clone, PartialEq)]
pub struct HostChart {
    /// The bars of the hosts, in the order of the plan.
    pub bars: Vec<HostBar>,
    /// The axis row, followed by one row per host.
    pub drawing: Drawing,
    /// The upper end of the common scale.
    pub end: Memory,
}

/// The bar of one host.
#[derive(Debug, Clone, PartialEq)]
pub struct HostBar {
    /// The host that the bar shows.
    pub host: HostIndex,
    /// Whether the host is in service, failed or in maintenance.
    pub state: BarState,
    /// Installed memory.
    pub installed: Memory,
    /// Memory capacity for VMs.
    pub room: Memory,
    /// Memory demand of the VMs, including those that restart here.
    pub used: Memory,
    /// The number of VMs that run here.
    pub vms: u64,
    /// The number of VMs that restart on or move to this host.
    pub arriving: u64,
    /// Demand and capacity in each limited dimension.
    pub load: Vec<(Dimension, i64, i64)>,
}

/// The state of a host in the chart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BarState {
    /// The host runs VMs.
    Serving,
    /// The host failed. Its bar shows the VMs that it ran.
    Failed,
    /// The host is not in service.
    Maintenance,
}

/// VM size classes, largest first, as (color, exclusive lower bound in GiB, legend text). Sizes
/// include overhead.
const SIZE_CLASSES: [(Tone, i64, &str); 4] = [
    (Tone::Huge, 96, "VMs above 96 GiB"),
    (Tone::Large, 24, "above 24 GiB"),
    (Tone::Medium, 6, "above 6 GiB"),
    (Tone::Small, 0, "VMs up to 6 GiB"),
];

/// Builds the chart for a placement. With an `outcome`, it shows the state after that failure.
pub fn hosts(
    plan: &Plan,
    policy: &EffectivePolicy,
    assessment: &Assessment,
    placement: &Placement,
    outcome: Option<&FailureOutcome>,
) -> HostChart {
    let cluster = &assessment.cluster;
    let running = batches_by_host(
        cluster,
        cluster
            .unit_indices()
            .filter(|unit| {
                outcome.is_none_or(|outcome| keeps_its_host(cluster, placement, outcome, *unit))
            })
            .filter_map(|unit| Some((cluster.unit(unit).kind, placement.host_of(unit)?))),
    );
    let arriving = batches_by_host(
        cluster,
        outcome
            .iter()
            .filter(|outcome| !outcome.stops())
            .flat_map(|outcome| outcome.restarts.iter().chain(&outcome.moves))
            .map(|(unit, host)| (cluster.unit(*unit).kind, *host)),
    );
    let mut bars: Vec<HostBar> = Vec::new();
    for host in cluster.host_indices() {
        let failed = outcome.is_some_and(|outcome| outcome.failed.contains(&host));
        let (running, arriving) = (&running[host], &arriving[host]);
        bars.push(measure_host(plan, policy, cluster, host, failed, running, arriving));
    }
    // With many hosts the bars are narrow, so dividers need more spacing.
    let min_spacing = if bars.len() > 24 { 24.0 } else { 8.0 };
    let end = bars
        .iter()
        .map(|bar| bar.installed.max(bar.room).max(bar.used))
        .max()
        .unwrap_or(Memory::ZERO);
    let ticks = memory_ticks(end);
    let mut rows = vec![Row::axis(&ticks)];
    for bar in &bars {
        let host = bar.host.position();
        let segments = [(&running[host], false), (&arriving[host], true)];
        rows.push(draw_bar(bar, cluster, segments, &ticks, end, min_spacing));
    }
    let is_used = |(tone, _): &(Tone, &str)| {
        let mut marks = rows.iter().flat_map(|row| &row.marks);
        marks.any(|mark| mark.tone == *tone)
    };
    let sizes = SIZE_CLASSES.iter().rev();
    let sizes = sizes.map(|(tone, _, meaning)| (*tone, *meaning));
    let others = [
        (Tone::Free, "free"),
        (Tone::Kept, "reserved"),
        (Tone::Restarted, "restarted here"),
        (Tone::Bad, "over capacity"),
    ];
    let legend = legend(sizes.chain(others).filter(is_used));
    let drawing = Drawing {
        title: "Hosts".to_owned(),
        caption: caption(cluster, &bars, outcome.is_some()),
        rows,
        legend,
    };
    HostChart { bars, drawing, end }
}

/// Whether a unit is neither moved away nor shut down after a failure.
fn keeps_its_host(
    cluster: &Cluster,
    placement: &Placement,
    outcome: &FailureOutcome,
    unit: UnitIndex,
) -> bool {
    let is_shed = |vm: &VmIndex| outcome.shed.binary_search(vm).is_ok();
    let is_moved = outcome.moves.iter().any(|(moved, _)| *moved == unit);
    let host_survives = placement.host_of(unit).is_some_and(|host| !outcome.failed.contains(&host));
    // `left_over` lists the units that found no host. Those of a failed host stay in its bar.
    let is_stopped = host_survives && outcome.left_over.contains(&unit);
    !is_moved && !is_stopped && !cluster.unit(unit).vms.iter().all(is_shed)
}

/// The VMs on each host, as one batch for each kind.
fn batches_by_host(
    cluster: &Cluster,
    units: impl Iterator<Item = (KindIndex, HostIndex)>,
) -> Vec<Vec<Batch>> {
    let mut kinds: Vec<Vec<KindIndex>> = vec![Vec::new(); cluster.hosts.len()];
    for (kind, host) in units {
        kinds[host].push(kind);
    }
    kinds.into_iter().map(into_batches).collect()
}

/// Computes the capacity and load of a host.
fn measure_host(
    plan: &Plan,
    policy: &EffectivePolicy,
    cluster: &Cluster,
    host: HostIndex,
    failed: bool,
    running: &[Batch],
    arriving: &[Batch],
) -> HostBar {
    let capacity = &cluster.host(host).capacity;
    let group = &plan.hosts[cluster.host(host).group];
    let memory = memory_breakdown(plan, policy, group);
    let state = match (cluster.host(host).in_service, failed) {
        (false, _) => BarState::Maintenance,
        (true, true) => BarState::Failed,
        (true, false) => BarState::Serving,
    };
    let demand = |dimension: Dimension| {
        let running = running
            .iter()
            .map(|batch| cluster.kind(batch.kind).running.demand.times(batch.count)[dimension]);
        let arriving = arriving
            .iter()
            .map(|batch| cluster.restarted_claim(batch.kind).demand.times(batch.count)[dimension]);
        running.chain(arriving).fold(0, i64::saturating_add)
    };
    HostBar {
        host,
        state,
        installed: memory.installed,
        room: memory.usable,
        used: memory_from_kib(demand(Dimension::Memory)),
        vms: vm_count(cluster, running),
        arriving: vm_count(cluster, arriving),
        load: cluster
            .dimensions
            .iter()
            .map(|dimension| (*dimension, demand(*dimension), capacity[*dimension]))
            .collect(),
    }
}

/// Draws a host's bar on a scale that ends at `end`.
///
/// Each of `segments` is (batches, whether they restarted here). Dividers between VMs are omitted
/// where they would be closer than `min_spacing`.
fn draw_bar(
    bar: &HostBar,
    cluster: &Cluster,
    segments: [(&Vec<Batch>, bool); 2],
    ticks: &[Tick],
    end: Memory,
    min_spacing: f64,
) -> Row {
    let to_x = |memory: Memory| scale_to_axis(memory.kib() as f64, end.kib() as f64);
    let capacity_x = to_x(bar.room);
    let format_gib = |memory: Memory| significant(memory.gib().max(0.0));
    let value_label = match bar.state {
        BarState::Serving => format!("{} of {} GiB", format_gib(bar.used), format_gib(bar.room)),
        BarState::Failed => "failed".to_owned(),
        BarState::Maintenance => "not in service".to_owned(),
    };
    let mut row = Row::new(cluster.host_label(bar.host), value_label, BAR_HEIGHT);
    row.bar(Tone::Free, 0.0, capacity_x, String::new());
    row.bar(Tone::Kept, capacity_x, to_x(bar.installed) - capacity_x, String::new());
    row.grid(ticks);
    let mut x = 0.0;
    let mut dividers = Vec::new();
    // Draw one block per segment and size class, from left to right.
    for (batches, is_restarted) in segments {
        for (size_tone, _, _) in SIZE_CLASSES {
            let (mut count, mut memory, mut width) = (0, Memory::ZERO, 0.0);
            for batch in batches {
                let claim = if is_restarted {
                    cluster.restarted_claim(batch.kind)
                } else {
                    &cluster.kind(batch.kind).running
                };
                let unit_kib = claim.demand[Dimension::Memory];
                if tone_of(unit_kib) == size_tone {
                    let batch_memory =
                        memory_from_kib(unit_kib.saturating_mul(i64::from(batch.count)));
                    dividers.extend(divider_positions(
                        x + width,
                        to_x(batch_memory),
                        batch.count,
                        min_spacing,
                    ));
                    width += to_x(batch_memory);
                    count += vm_count(cluster, &[*batch]);
                    memory = memory.plus(batch_memory);
                }
            }
            let (tone, suffix) =
                if is_restarted { (Tone::Restarted, " restarted here,") } else { (size_tone, ",") };
            let (count, memory) = (counted_vms(count), exact_memory(memory));
            row.bar(tone, x, width, format!("{count}{suffix} {memory} in total"));
            x += width;
        }
    }
    if bar.used > bar.room {
        let excess = bar.used.minus(bar.room);
        row.bar(Tone::Bad, capacity_x, to_x(excess), format!("{excess} over capacity"));
    }
    let vertical_line =
        |line_x: f64, overhang: f64| vec![(line_x, -overhang), (line_x, BAR_HEIGHT + overhang)];
    let dividers = dividers.into_iter().map(|divider_x| vertical_line(divider_x, 0.0)).collect();
    row.draw(Tone::Divider, Shape::Lines(dividers));
    row.draw(Tone::Limit, Shape::Lines(vec![vertical_line(capacity_x, 2.0)]));
    row
}

/// The tone of a VM that needs this much memory, in KiB.
fn tone_of(memory: i64) -> Tone {
    let mut sizes = SIZE_CLASSES.iter();
    let size = sizes.find(|(_, threshold_gib, _)| memory > threshold_gib.saturating_mul(1 << 20));
    size.map_or(Tone::Small, |(tone, ..)| *tone)
}

/// The right edges of `count` equal parts, or none if the parts are narrower than `min_spacing`.
fn divider_positions(
    x: f64,
    width: f64,
    count: u32,
    min_spacing: f64,
) -> impl Iterator<Item = f64> {
    let part_width = width / f64::from(count.max(1));
    let divider_count = if part_width < min_spacing { 0 } else { count };
    (1..=divider_count).map(move |index| x + part_width * f64::from(index))
}

fn vm_count(cluster: &Cluster, batches: &[Batch]) -> u64 {
    batches
        .iter()
        .map(|batch| cluster.kind(batch.kind).running.demand.times(batch.count)[Dimension::Vms])
        .fold(0, i64::saturating_add)
        .max(0) as u64
}

fn memory_from_kib(amount: i64) -> Memory {
    Memory::from_kib(amount.max(0) as u64)
}

/// The caption, which names the fullest host.
fn caption(cluster: &Cluster, bars: &[HostBar], is_after_failure: bool) -> String {
    let fullest = bars.iter().filter(|bar| bar.state == BarState::Serving).max_by_key(|bar| {
        let share = bar.used.kib() as f64 / bar.room.kib().max(1) as f64;
        // Floats are not `Ord`, so compare millionths. The first host wins a tie.
        ((share * 1e6) as u64, std::cmp::Reverse(bar.host))
    });
    let Some(bar) = fullest else {
        return "No host is in service.".to_owned();
    };
    let share = bar.used.kib() as f64 / bar.room.kib().max(1) as f64 * 100.0;
    let prefix = if is_after_failure {
        "After the restarts, the fullest host is"
    } else {
        "The fullest host is"
    };
    let balance = if bar.room < bar.used {
        format!("{} over", bar.used.minus(bar.room))
    } else {
        format!("{} free", bar.room.minus(bar.used))
    };
    format!(
        "{prefix} {}, at {}% of its capacity ({balance}).",
        cluster.host_label(bar.host),
        significant(share),
    )
}
