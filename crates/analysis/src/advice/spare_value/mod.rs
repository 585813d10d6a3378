//! Compares the yearly cost of tolerating no, one and two host failures.
//!
//! All hosts are new and of one class: the cheapest if classes have prices, or else the most
//! common. Their number is proved as for [the hosts to buy](super::hosts).
//!
//! yearly cost = hosts · price / years + licenses + electricity + hours of downtime · outage cost
//! per hour
//!
//! Downtime is that of [`crate::outage::availability`] for this number of hosts. Without a spare,
//! most VMs are down while their host is patched or repaired. With k spares, they are also down
//! while more than k hosts are. Costs without a price are omitted and reported.
//!
//! Invariant: each level has a sufficient number of hosts, which is marked as minimal only if that
//! is proved.

pub mod licenses;
mod peak_vms;
mod protection;

use std::time::Duration;

use headroom_assess::assess::{Assessment, assess};
use headroom_model::model::{HostGroup, Plan, PlatformId, Power};
use headroom_model::settings::costs::{host_watts, outage_hour};
use headroom_model::settings::ranges::{Case, Range, UncertainInput};
use headroom_model::settings::{EffectiveCosts, EffectiveOperations, Effort};
use headroom_model::units::seconds;
use headroom_solver::packing::budget;
use headroom_solver::survival::VmOutcome;
use headroom_solver::validate::check;

use super::change::{tolerating, with_hosts, without_hosts};
use super::host_classes::{host_classes, most_common_host};
use super::hosts::hosts_needed_of_class;
use crate::outage::availability::{Method, MethodYear, YEAR, mean_excess_share, year};
use crate::outage::timelines;

pub use licenses::{Edition, hypervisor_cores, windows, windows_cores};
use peak_vms::peak_vm_counts;
pub use peak_vms::simulates_all_failures;
pub use protection::{cluster_cost, protection};

/// The comparison always goes up to at least this many failures.
const MIN_FAILURES: u32 = 2;
/// The comparison goes no higher than this, even if the plan's target does.
const MAX_FAILURES: u32 = 4;
/// The maximum number of host classes to compare.
const MAX_CLASSES: usize = 3;

/// The yearly cost of each level of failure tolerance.
#[derive(Debug, Clone, PartialEq)]
pub struct CostComparison {
    /// The number of failures that the plan must tolerate.
    pub asked: u32,
    /// The levels in ascending order. A level is omitted if no sufficient host count is known, or
    /// if a higher one needs the same hosts.
    pub levels: Vec<Level>,
}

/// The hosts, downtime and cost for tolerating one number of failures.
#[derive(Debug, Clone, PartialEq)]
pub struct Level {
    /// The number of hosts that may fail.
    pub failures: u32,
    /// The template for all hosts.
    pub like: HostGroup,
    /// A sufficient number of hosts.
    pub hosts: u32,
    /// Whether that number is proved minimal.
    pub is_least: bool,
    /// Whether the license count covers every failure. See [`simulates_all_failures`].
    pub plays_all: bool,
    /// The yearly downtime of the average VM.
    pub downtime: Range,
    /// The yearly costs.
    pub amounts: Amounts,
}

/// Yearly costs by category. A field is `None` if its price is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Amounts {
    /// The price of the hosts, divided by their years of use.
    pub hosts: Option<f64>,
    /// Hypervisor licenses.
    pub hypervisor: Option<f64>,
    /// Windows Server licenses.
    pub windows: Option<Windows>,
    /// Electricity.
    pub energy: Option<f64>,
    /// The cost of downtime.
    pub downtime: Option<Amount>,
}

/// The Windows Server licenses of all hosts.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Windows {
    /// The number of hosts for which the Standard edition is cheaper.
    pub standard: u32,
    /// The number of hosts for which the Datacenter edition is cheaper.
    pub datacenter: u32,
    /// The total yearly cost.
    pub price: f64,
}

/// A cost range that follows from a range of downtime.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Amount {
    /// The 10th percentile.
    pub low: f64,
    /// The cost with the likely downtime.
    pub likely: f64,
    /// The 90th percentile, or `None` if the downtime may be unbounded.
    pub high: Option<f64>,
}

impl Amount {
    /// The cost of `time` at `price` per hour.
    pub fn from_hourly_price(price: u32, time: &Range) -> Amount {
        let cost = |time: Duration| f64::from(price) * time.as_secs_f64() / 3600.0;
        Amount { low: cost(time.low), likely: cost(time.likely), high: time.high.map(cost) }
    }

    /// Adds a fixed cost to the whole range.
    pub fn plus(self, fixed_cost: f64) -> Amount {
        Amount {
            low: self.low + fixed_cost,
            likely: self.likely + fixed_cost,
            high: self.high.map(|high| high + fixed_cost),
        }
    }
}

impl Amounts {
    /// The sum of the known costs, excluding downtime. Returns `None` without a host price, because
    /// levels cannot be compared then.
    pub fn fixed_cost(&self) -> Option<f64> {
        let windows = self.windows.map(|windows| windows.price);
        let others = [self.hypervisor, windows, self.energy];
        Some(self.hosts? + others.into_iter().flatten().sum::<f64>())
    }

    /// The total including downtime, or `None` if the price of a host or an outage is unknown.
    pub fn sum(&self) -> Option<Amount> {
        Some(self.downtime?.plus(self.fixed_cost()?))
    }
}

impl Level {
    /// The likely yearly total as a sort key. It is infinite if unknown.
    fn price(&self) -> f64 {
        self.amounts.sum().map_or(f64::INFINITY, |sum| sum.likely)
    }
}

impl CostComparison {
    /// The cheapest level, or `None` if prices are unknown.
    pub fn cheapest(&self) -> Option<&Level> {
        let priced = self.levels.iter().filter(|level| level.price().is_finite());
        priced.min_by(|first, second| first.price().total_cmp(&second.price()))
    }
}

/// Computes the yearly cost for each number of tolerated failures. Returns `None` if the plan has
/// errors.
pub fn compare_costs(plan: &Plan, effort: Effort) -> Option<CostComparison> {
    budget::shared(effort, || compare(plan, effort))
}

fn compare(plan: &Plan, effort: Effort) -> Option<CostComparison> {
    let target = check(plan).cluster?.failures;
    let hostless = without_hosts(plan);
    let (compared, fallback) = candidate_classes(plan)?;
    let cheapest = |failures: u32| -> Option<Level> {
        let level_for =
            |template: &HostGroup| price_level(plan, &hostless, template, failures, effort);
        let priced = compared.iter().filter_map(level_for);
        let priced = priced.min_by(|first, second| first.price().total_cmp(&second.price()));
        // The compared classes may be too small for the largest VM.
        priced.or_else(|| fallback.iter().find_map(level_for))
    };
    let max_failures = target.clamp(MIN_FAILURES, MAX_FAILURES);
    let mut levels: Vec<Level> = (0..=max_failures).filter_map(cheapest).collect();
    // Among levels that need the same hosts, keep the one that tolerates the most failures.
    levels.reverse();
    levels.dedup_by(|first, second| (first.hosts, &first.like) == (second.hosts, &second.like));
    levels.reverse();
    Some(CostComparison { asked: target, levels })
}

/// The host classes to compare, and the largest class as a fallback. Priced classes are compared if
/// downtime has a price too. Otherwise only the most common class is used.
fn candidate_classes(plan: &Plan) -> Option<(Vec<HostGroup>, Vec<HostGroup>)> {
    let (most_common, all_classes) = (most_common_host(plan)?, host_classes(plan));
    let priced = all_classes.iter().filter(|class| class.price.is_some());
    let priced: Vec<HostGroup> = priced.take(MAX_CLASSES).cloned().collect();
    let compared = match outage_hour(plan) {
        Some(_) if !priced.is_empty() => priced,
        _ => vec![most_common],
    };
    Some((compared, all_classes.into_iter().take(1).collect()))
}

/// Sizes and prices a cluster of hosts like `template` for this number of failures. Returns `None`
/// if no sufficient host count is found.
fn price_level(
    plan: &Plan,
    hostless: &Plan,
    template: &HostGroup,
    failures: u32,
    effort: Effort,
) -> Option<Level> {
    let purchase = hosts_needed_of_class(hostless, template, failures, effort)?;
    let hosts = purchase.hosts.above.as_ref()?.number;
    let sized = tolerating(&with_hosts(hostless, template, hosts), failures);
    let effort = effort.at_most(Effort::INTERACTIVE);
    let assessment = assess(&sized, effort).ok()?;
    let downtime = yearly_downtime(&sized, &assessment, (hosts, failures), effort)?;
    // Only Windows licenses depend on the VMs of each host.
    let peak_vms = match plan.costs.standard.or(plan.costs.datacenter) {
        Some(_) => peak_vm_counts(&assessment, failures),
        None => vec![0; assessment.cluster.hosts.len()],
    };
    Some(Level {
        failures,
        hosts,
        is_least: purchase.hosts.is_exact(),
        plays_all: simulates_all_failures(&assessment.cluster, failures),
        downtime,
        amounts: Amounts {
            downtime: outage_hour(plan).map(|price| Amount::from_hourly_price(price, &downtime)),
            ..fixed_amounts(plan, template, &peak_vms)
        },
        like: template.clone(),
    })
}

/// The yearly downtime of the average VM, with the best available migration method.
fn yearly_downtime(
    plan: &Plan,
    assessment: &Assessment,
    (hosts, failures): (u32, u32),
    effort: Effort,
) -> Option<Range> {
    let mut timelines = timelines(plan, assessment, effort);
    // Overcommitment is no substitute for a spare host, so VMs without capacity count as down.
    for timeline in timelines
        .iter_mut()
        .filter(|timeline| timeline.result.is_overcommitted && timeline.left_over.is_empty())
    {
        timeline.left_over.extend(timeline.result.best_case.vms(VmOutcome::FindsNoRoom));
    }
    let year = year(plan, assessment, &timelines);
    let year_for = |wanted: Method| -> Option<&MethodYear> {
        let mut methods = year.methods.iter();
        let entry = methods.find(|(method, _)| *method == wanted)?;
        entry.1.as_ref().ok()
    };
    let best_method =
        year_for(Method::Live).or(year_for(Method::Quick)).or(year_for(Method::Alone))?;
    Some(match failures {
        // This already includes the VMs that cannot restart.
        0 => best_method.downtime(),
        _ => best_method.downtime().plus(downtime_beyond_tolerance(plan, hosts, failures)),
    })
}

/// The average VM's yearly downtime from periods in which more hosts are down than the cluster
/// tolerates.
fn downtime_beyond_tolerance(plan: &Plan, hosts: u32, failures: u32) -> Range {
    let operations = EffectiveOperations::from_plan(plan);
    let time = |case: &Case| {
        let mtbf = case.number(UncertainInput::Mtbf, operations.host_mtbf_hours);
        let repair = case.number(UncertainInput::Repair, operations.repair_hours);
        seconds(mean_excess_share(hosts, failures, mtbf, repair) * YEAR.as_secs_f64())
    };
    Range::around(time(&Case::LIKELY), time(&Case::good()), Some(time(&Case::bad())))
}

/// The yearly costs of hosts like `template`, excluding downtime. `peak_vms` has the highest VM
/// count of each host.
fn fixed_amounts(plan: &Plan, template: &HostGroup, peak_vms: &[u64]) -> Amounts {
    let (costs, effective) = (&plan.costs, EffectiveCosts::from_plan(plan));
    let hosts = peak_vms.len() as u32;
    // Zero years or processors are invalid, so the costs that depend on them are omitted.
    let years = Some(f64::from(effective.years_of_use.value)).filter(|years| *years > 0.0);
    let processors = Some(effective.processors.value).filter(|number| *number > 0);
    let rule = plan.platform_facts().licensed_cores.value;
    let hypervisor = |price: u32| {
        let cores = hypervisor_cores(rule, template.cores, processors?, hosts);
        Some(f64::from(price) * cores as f64)
    };
    let megawatt_hours =
        f64::from(host_watts(plan, template.cores.into()).value) * HOURS_PER_YEAR / 1e6;
    Amounts {
        hosts: template.price.and_then(|price| Some(f64::from(price) * f64::from(hosts) / years?)),
        hypervisor: costs.core_year.and_then(hypervisor),
        windows: processors.and_then(|processors| {
            let per_host = peak_vms.iter().map(|vms| windows_vms(plan, *vms));
            windows_licenses(plan, (template.cores, processors), per_host, years?)
        }),
        energy: costs
            .megawatt_hour
            .map(|price| f64::from(price) * megawatt_hours * f64::from(hosts)),
        downtime: None,
    }
}

/// Licenses each host with the cheaper Windows Server edition for its VM count. Returns `None` if
/// neither has a price.
fn windows_licenses(
    plan: &Plan,
    (cores, processors): (u32, u32),
    vms_per_host: impl Iterator<Item = u64>,
    years: f64,
) -> Option<Windows> {
    let prices = [plan.costs.standard, plan.costs.datacenter];
    if prices == [None; 2] {
        return None;
    }
    // The last free Hyper-V Server was 2019, so later hosts need a license even without Windows
    // VMs.
    let host_needs_license =
        matches!(plan.platform, PlatformId::HyperV2022 | PlatformId::HyperV2025);
    let mut total = Windows::default();
    for vms in vms_per_host {
        let (edition, price) =
            windows(cores, processors, vms.max(host_needs_license.into()), prices)?;
        match edition {
            Edition::Standard => total.standard += 1,
            Edition::Datacenter => total.datacenter += 1,
        }
        total.price += price as f64 / years;
    }
    Some(total)
}

const HOURS_PER_YEAR: f64 = 8_760.0;

/// Estimates how many of a host's `vms` run Windows Server, assuming the same share on every host.
/// By default, all do.
fn windows_vms(plan: &Plan, vms: u64) -> u64 {
    let running = plan.vms.iter().filter(|vm| vm.power == Power::Running);
    let running: u64 = running.map(|vm| u64::from(vm.count)).sum();
    let windows = plan.costs.windows_vms.map_or(running, u64::from);
    (vms * windows.min(running)).div_ceil(running.max(1))
}
