//! Builds the bar chart of each host's memory load, before or after a failure.
//!
//! The *misfit* is a unit (VMs that must be placed together) that fits on no host. It is drawn on
//! the host where it comes closest to fitting, to show the shortfall.

use headroom::assess::Answers;
use headroom::assess::checks::words::{memory_rounded_up, shortfall, vm_names};
use headroom::base::sorting::sort_by_key;
use headroom::base::words::{counted, vms};
use headroom::cluster::{
    Cluster, Dimension, FreeCapacity, HostIndex, Placement, Size, UnitIndex, VmIndex,
};
use headroom::packing::bounds::{Shortage, nearest_shortage};
use headroom::report::hosts::load;
use headroom::units::{Memory, count};
use headroom_text::chart::{AXIS_LENGTH, labeled_memory_ticks};
use serde::{Deserialize, Serialize};

/// One GiB in KiB.
const GIB: i64 = 1 << 20;
/// The smallest distance between two VM dividers, as a fraction of the scale.
const MIN_DIVIDER_GAP: f32 = 0.01;

/// A bar for each host on a common scale. Positions and widths are fractions of that scale.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct LoadChart {
    /// The positions and labels of the scale.
    pub ticks: Vec<(f32, String)>,
    /// The position and label of the usable memory, if it is equal on all hosts.
    pub limit: Option<(f32, String)>,
    /// The header of the value column.
    pub value_header: String,
    /// The hosts, in the order of the plan.
    pub bars: Vec<LoadBar>,
    /// The VMs without a host, except for the misfit.
    pub unplaced: Option<Segment>,
    /// The number of hosts that a compact chart leaves out.
    pub omitted: usize,
    /// The meaning of each bar's highlighted segment.
    pub arrival: Arrival,
}

/// How VMs come to a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Arrival {
    #[default]
    Restarted,
    Moved,
    Added,
}

impl Arrival {
    /// The words that follow a number of VMs.
    pub fn phrase(self) -> &'static str {
        match self {
            Arrival::Restarted => "restarted here",
            Arrival::Moved => "moved or started here",
            Arrival::Added => "added here",
        }
    }
}

/// A part of a bar.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Segment {
    pub width: f32,
    pub label: String,
    /// The end of the label, which a narrow segment omits.
    pub suffix: String,
}

impl Segment {
    /// The whole label.
    pub fn text(&self) -> String {
        format!("{}{}", self.label, self.suffix)
    }
}

/// The bar of one host.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct LoadBar {
    /// The 1-based number of the host in the plan.
    pub host: u32,
    pub name: String,
    pub state: BarState,
    /// The usable memory.
    pub limit: f32,
    /// The VMs that ran here before the failure.
    pub running: Segment,
    /// The boundaries between those VMs.
    pub dividers: Vec<f32>,
    /// The VMs that restart here or move here.
    pub restarted: Option<Segment>,
    /// A VM that fits nowhere, if this host is the closest fit.
    pub misfit: Option<Segment>,
    /// The free memory, the shortfall or the state.
    pub value: String,
    /// Whether the host exceeds a limit, or would with the misfit.
    pub is_short: bool,
    /// The exact load in every dimension.
    pub description: String,
}

/// The state of a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum BarState {
    Serving,
    Failed,
    /// The host works, but the cluster has lost quorum or storage.
    Stopped,
    Maintenance,
}

impl LoadChart {
    /// The chart of a placement without any failure.
    pub fn new(answers: &Answers, placement: &Placement) -> LoadChart {
        let loads = Loads::without_failure(&answers.cluster, placement);
        let mut chart = loads.chart(loads.scale());
        let by_host = units_by_host(&answers.cluster, placement);
        for (bar, units) in chart.bars.iter_mut().zip(by_host) {
            bar.dividers = dividers(&units, loads.scale());
        }
        chart
    }

    /// Keeps the `max_bars` hosts that best explain the result. These are a few failed hosts, the
    /// hosts that are short of capacity, and the fullest hosts that restart VMs.
    pub fn keep_most_relevant(&mut self, max_bars: usize) {
        let mut ranked: Vec<&LoadBar> = self.bars.iter().collect();
        let failed = ranked.iter().filter(|bar| bar.state == BarState::Failed);
        let shown_failed: Vec<u32> = failed.take(max_bars / 3).map(|bar| bar.host).collect();
        sort_by_key(&mut ranked, |bar| {
            let rank = match bar.state {
                _ if shown_failed.contains(&bar.host) || bar.misfit.is_some() => 0,
                BarState::Failed | BarState::Maintenance => 4,
                _ if bar.is_short => 1,
                _ if bar.restarted.is_some() => 2,
                _ => 3,
            };
            (rank, ((bar.limit - bar.used()) * 1e6) as i32, bar.host)
        });
        let kept_hosts: Vec<u32> = ranked.iter().take(max_bars).map(|bar| bar.host).collect();
        self.omitted = self.bars.len() - kept_hosts.len();
        self.bars.retain(|bar| kept_hosts.contains(&bar.host));
    }
}

impl LoadBar {
    /// The combined width of the running and restarted VMs.
    pub fn used(&self) -> f32 {
        self.running.width + self.restarted.as_ref().map_or(0.0, |part| part.width)
    }
}

/// The changes that a failure or a set of moves makes to a placement.
#[derive(Debug, Default)]
pub struct PlacementChanges {
    pub failed: Vec<HostIndex>,
    /// Whether the whole cluster stops.
    pub cluster_stops: bool,
    /// VMs with their new host, or with `None` if they no longer run.
    pub moves: Vec<(VmIndex, Option<HostIndex>)>,
    /// VMs that must run and have no host.
    pub down: Vec<VmIndex>,
    /// The unit among the `down` VMs to draw as the misfit.
    pub misfit: Option<UnitIndex>,
    pub arrival: Arrival,
}

/// The demand on one host.
#[derive(Debug, Clone, Default)]
pub struct HostLoad {
    /// The demand of the VMs that already ran on this host.
    pub running: Size,
    /// The demand of the VMs that restart on this host or move to it.
    pub restarted: Size,
    pub vms: u64,
    pub restarted_vms: u64,
}

impl HostLoad {
    /// The total demand in one dimension.
    pub fn used(&self, dimension: Dimension) -> i64 {
        self.running[dimension].saturating_add(self.restarted[dimension])
    }
}

/// The demand on all hosts, in exact amounts.
pub struct Loads<'a> {
    cluster: &'a Cluster,
    changes: PlacementChanges,
    pub hosts: Vec<HostLoad>,
    /// The VMs of the misfit, and the shortage on the host that is the closest fit.
    misfit: Option<(Vec<VmIndex>, Shortage)>,
}

impl<'a> Loads<'a> {
    /// The loads without a failure. VMs that the placement leaves out count as down.
    pub fn without_failure(cluster: &'a Cluster, placement: &Placement) -> Loads<'a> {
        let units = cluster.unit_indices();
        let unplaced = units.filter(|unit| placement.host_of(*unit).is_none());
        let unplaced: Vec<UnitIndex> = unplaced.collect();
        let down = unplaced.iter().flat_map(|unit| &cluster.unit(*unit).vms);
        let changes = PlacementChanges {
            down: down.copied().collect(),
            misfit: unplaced.first().copied(),
            ..PlacementChanges::default()
        };
        Loads::with_changes(cluster, placement, changes)
    }

    /// Like [`Loads::without_failure`], except when the misfit comes from an offline host. All VMs
    /// of offline hosts then count as down, so that the chart shows the same shortfall as the
    /// verdict.
    pub fn current(cluster: &'a Cluster, placement: &Placement) -> Loads<'a> {
        let is_on_offline_host = |unit: &UnitIndex| cluster.unit(*unit).off.is_some();
        let loads = Loads::without_failure(cluster, placement);
        let Some(misfit) = loads.changes.misfit.filter(is_on_offline_host) else {
            return loads;
        };
        let mut running = placement.clone();
        for unit in cluster.unit_indices().filter(is_on_offline_host) {
            running.0[unit] = None;
        }
        let changes = PlacementChanges {
            misfit: Some(misfit),
            ..Loads::without_failure(cluster, &running).changes
        };
        Loads::with_changes(cluster, &running, changes)
    }

    /// The loads after applying `changes` to `placement`.
    pub fn with_changes(
        cluster: &'a Cluster,
        placement: &Placement,
        changes: PlacementChanges,
    ) -> Loads<'a> {
        let current_host_of = |vm: VmIndex| placement.host_of(cluster.vms[vm].unit?);
        let has_failed = |host: &HostIndex| changes.failed.contains(host);
        // For each VM, `None` if it is unchanged, `Some(None)` if it stops, or else its new host.
        let mut targets = vec![None; cluster.vms.len()];
        for (vm, target) in &changes.moves {
            targets[*vm] = Some(*target);
        }
        let mut hosts = vec![HostLoad::default(); cluster.hosts.len()];
        let mut free = FreeCapacity::empty(cluster, cluster.exclusion_is_hard)
            .after_failure_of(&changes.failed);
        for ((index, vm), target) in (0..).map(VmIndex).zip(&cluster.vms).zip(targets) {
            let Some(current_host) = current_host_of(index) else {
                continue;
            };
            let host_failed = has_failed(&current_host);
            // The bar of a failed host still shows the VMs that it ran.
            if host_failed || target.is_none() {
                hosts[current_host].running += vm.claim.demand;
                hosts[current_host].vms += 1;
            }
            let mut claim = vm.claim.clone();
            if let Some(Some(target)) = target {
                if host_failed {
                    claim.demand = vm.to_restart;
                }
                hosts[target].restarted += claim.demand;
                hosts[target].restarted_vms += 1;
            }
            if let Some(host) = target
                .unwrap_or(Some(current_host))
                .filter(|host| !has_failed(host))
            {
                free.put(&claim, host, 1);
            }
        }
        let misfit = changes.misfit.and_then(|unit| {
            let members = cluster.unit(unit).vms.iter().copied();
            let members: Vec<VmIndex> = members.filter(|vm| changes.down.contains(vm)).collect();
            let claim = match placement.host_of(unit) {
                Some(_) => cluster.restarted_claim(cluster.unit(unit).kind),
                None => &cluster.kind_of(unit).running,
            };
            let shortage = nearest_shortage(&free, claim)?;
            (shortage.missing > 0 && !members.is_empty()).then_some((members, shortage))
        });
        Loads {
            cluster,
            changes,
            hosts,
            misfit,
        }
    }

    /// The misfit's shortage on the host that is the closest fit.
    pub fn shortage(&self) -> Option<Shortage> {
        self.misfit.as_ref().map(|(_, shortage)| *shortage)
    }

    /// The state of a host.
    pub fn state(&self, host: HostIndex) -> BarState {
        if !self.cluster.host(host).in_service {
            BarState::Maintenance
        } else if self.changes.failed.contains(&host) {
            BarState::Failed
        } else if self.changes.cluster_stops {
            BarState::Stopped
        } else {
            BarState::Serving
        }
    }

    /// The memory in KiB at which the scale ends.
    pub fn scale(&self) -> i64 {
        let bar_end = |host: HostIndex| {
            let misfit = self
                .misfit_on(host)
                .map_or(0, |vms| self.memory_demand(vms));
            let used = self.hosts[host].used(Dimension::Memory);
            self.usable_kib(host).max(used.saturating_add(misfit))
        };
        self.cluster.host_indices().map(bar_end).fold(1, i64::max)
    }

    /// The chart on a scale that ends at `scale` KiB.
    pub fn chart(&self, scale: i64) -> LoadChart {
        let cluster = self.cluster;
        let mut limits = cluster.hosts_in_service().map(|host| self.usable_kib(host));
        let limit = limits
            .next()
            .filter(|first| limits.all(|other| other == *first));
        let label = |gib| {
            if gib == 0 {
                "0 GiB".to_owned()
            } else {
                count(gib)
            }
        };
        let ticks = labeled_memory_ticks(Memory::from_kib(scale as u64), label).into_iter();
        let ticks = ticks.map(|tick| ((tick.at / AXIS_LENGTH) as f32, tick.label));
        let misfit_vms = self.misfit.as_ref().map_or(&[][..], |(vms, _)| vms);
        let down = self.changes.down.iter().copied();
        let unplaced_vms: Vec<VmIndex> = down.filter(|vm| !misfit_vms.contains(vm)).collect();
        let header = if self.changes.failed.is_empty() {
            "Free"
        } else {
            "Free after"
        };
        LoadChart {
            ticks: ticks.collect(),
            limit: limit.map(|kib| {
                (
                    fraction_of_scale(kib, scale),
                    format!("{} usable", count(gib(kib))),
                )
            }),
            value_header: header.to_owned(),
            bars: cluster
                .host_indices()
                .map(|host| self.bar(host, scale))
                .collect(),
            unplaced: (!unplaced_vms.is_empty())
                .then(|| self.down_vms_segment(&unplaced_vms, scale, format_rounded)),
            omitted: 0,
            arrival: self.changes.arrival,
        }
    }

    fn usable_kib(&self, host: HostIndex) -> i64 {
        self.cluster.host(host).capacity[Dimension::Memory]
    }

    fn misfit_on(&self, host: HostIndex) -> Option<&[VmIndex]> {
        let (vms, shortage) = self.misfit.as_ref()?;
        (shortage.host == host).then_some(vms)
    }

    /// The memory in KiB that these VMs need to run, or to restart if a host has failed.
    fn memory_demand(&self, down: &[VmIndex]) -> i64 {
        let demand = |vm: &VmIndex| {
            let vm = &self.cluster.vms[*vm];
            let size = if self.changes.failed.is_empty() {
                vm.claim.demand
            } else {
                vm.to_restart
            };
            size[Dimension::Memory]
        };
        down.iter().map(demand).fold(0, i64::saturating_add)
    }

    fn down_vms_segment(
        &self,
        down: &[VmIndex],
        scale: i64,
        format_memory: fn(i64) -> String,
    ) -> Segment {
        let memory = self.memory_demand(down);
        let name = match down {
            [_] => vm_names(self.cluster, down),
            _ => vms(down.len() as u64),
        };
        Segment {
            width: fraction_of_scale(memory, scale).min(1.0),
            label: name,
            suffix: format!(" · {}", format_memory(memory)),
        }
    }

    /// The first limit that a host exceeds, and by how much.
    fn excess(&self, host: HostIndex) -> Option<(Dimension, i64)> {
        let (load, host) = (&self.hosts[host], self.cluster.host(host));
        self.cluster.dimensions.iter().find_map(|dimension| {
            // VMs that already run may use the memory that a start must leave free.
            let tolerance = match dimension {
                Dimension::Memory if load.restarted_vms == 0 => host.kept_free_at_start,
                _ => 0,
            };
            let excess = load.used(*dimension) - host.capacity[*dimension] - tolerance;
            (excess > 0).then_some((*dimension, excess))
        })
    }

    fn bar(&self, host: HostIndex, scale: i64) -> LoadBar {
        let (load, state) = (&self.hosts[host], self.state(host));
        let (running, restarted) = (
            load.running[Dimension::Memory],
            load.restarted[Dimension::Memory],
        );
        let used = load.used(Dimension::Memory);
        let name = self.cluster.host_label(host);
        let shortage = self.shortage().filter(|shortage| shortage.host == host);
        let shortage_label = match (shortage, self.excess(host)) {
            _ if state != BarState::Serving => None,
            (Some(shortage), _) => Some(format!(
                "{} short",
                amount(shortage.dimension, shortage.missing)
            )),
            (_, excess) => {
                excess.map(|(dimension, excess)| format!("{} over", amount(dimension, excess)))
            }
        };
        let value = match state {
            BarState::Serving => {
                // Differences of rounded amounts keep the sum of a bar's labels equal to its limit.
                let free = gib(self.usable_kib(host)).saturating_sub(gib(used));
                shortage_label
                    .clone()
                    .unwrap_or_else(|| format!("{} GiB", count(free)))
            }
            BarState::Failed => "Failed".to_owned(),
            BarState::Stopped => "VMs stop".to_owned(),
            BarState::Maintenance => "Not in service".to_owned(),
        };
        let (label, suffix) = match state {
            BarState::Failed => (
                format!("Ran {}", vms(load.vms)),
                format!(" · {}", format_rounded(running)),
            ),
            _ => (format_rounded(running), String::new()),
        };
        LoadBar {
            host: host.0 + 1,
            name: name.to_owned(),
            state,
            limit: fraction_of_scale(self.usable_kib(host), scale),
            running: Segment {
                width: fraction_of_scale(running, scale),
                label,
                suffix,
            },
            dividers: Vec::new(),
            restarted: (load.restarted_vms > 0).then(|| Segment {
                width: fraction_of_scale(restarted, scale),
                suffix: String::new(),
                label: match gib(used) - gib(running) {
                    0 => String::new(),
                    added => format!("+{}", count(added)),
                },
            }),
            misfit: self
                .misfit_on(host)
                .map(|vms| self.down_vms_segment(vms, scale, memory_rounded_up)),
            value,
            is_short: shortage_label.is_some(),
            description: self.describe(host, &name),
        }
    }

    fn describe(&self, host: HostIndex, name: &str) -> String {
        let host_load = &self.hosts[host];
        let mut text = match self.state(host) {
            BarState::Maintenance => return format!("{name}: not in service"),
            BarState::Failed => return format!("{name}: failed with {}", vms(host_load.vms)),
            BarState::Stopped => {
                return format!("{name}: {}", counted(host_load.vms, "VM stops", "VMs stop"));
            }
            BarState::Serving => format!("{name}: {}", vms(host_load.vms)),
        };
        if host_load.restarted_vms > 0 {
            text += &format!(
                " and {} {}",
                count(host_load.restarted_vms),
                self.changes.arrival.phrase()
            );
        }
        for dimension in &self.cluster.dimensions {
            let capacity = self.cluster.host(host).capacity[*dimension];
            text += &format!(
                ", {}",
                load(*dimension, host_load.used(*dimension), capacity)
            );
        }
        text
    }
}

/// The units on each host with their memory in KiB, largest first as in the host's bar.
pub fn units_by_host(cluster: &Cluster, placement: &Placement) -> Vec<Vec<(UnitIndex, i64)>> {
    let mut hosts = vec![Vec::new(); cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        if let Some(host) = placement.host_of(unit) {
            hosts[host].push((
                unit,
                cluster.kind_of(unit).running.demand[Dimension::Memory],
            ));
        }
    }
    for units in &mut hosts {
        sort_by_key(units, |(unit, memory)| (-memory, *unit));
    }
    hosts
}

/// The end position of each unit in a bar, up to the first unit that is too narrow to draw.
fn dividers(units: &[(UnitIndex, i64)], scale: i64) -> Vec<f32> {
    let widths = units
        .iter()
        .map(|(_, memory)| fraction_of_scale(*memory, scale));
    let visible = widths.take_while(|width| *width >= MIN_DIVIDER_GAP);
    let mut end = 0.0;
    visible
        .map(|width| {
            end += width;
            end
        })
        .collect()
}

fn fraction_of_scale(kib: i64, scale: i64) -> f32 {
    (kib as f64 / scale.max(1) as f64) as f32
}

/// The nearest whole number of GiB.
pub fn gib(kib: i64) -> u64 {
    (kib.max(0).saturating_add(GIB / 2) / GIB) as u64
}

/// Formats a load in whole GiB, or in MiB below 1 GiB.
fn format_rounded(kib: i64) -> String {
    if kib < GIB {
        memory_rounded_up(kib)
    } else {
        format!("{} GiB", count(gib(kib)))
    }
}

/// Formats an amount, rounded up. The resource is named unless it is memory.
fn amount(dimension: Dimension, amount: i64) -> String {
    match dimension {
        Dimension::Memory => memory_rounded_up(amount),
        _ => shortfall(dimension, amount),
    }
}
