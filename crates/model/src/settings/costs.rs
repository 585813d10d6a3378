//! The cost fields, and a linear model of host power.

use super::fields::{Field, optional, unlisted};
use crate::base::code;
use crate::model::platform::Fact;
use crate::model::{HostGroup, HostState, Plan};
use crate::settings::Setting;

const DEFAULT_LIFETIME_YEARS: Fact<u32> =
    Fact::unverified(5, "assumption: a host is replaced after five years");
const DEFAULT_SOCKETS: Fact<u32> = Fact::unverified(2, "assumption: a host has two CPU sockets");

/// The effective cost settings. Prices have no default.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct EffectiveCosts {
    /// Years until a host is replaced.
    pub years_of_use: Setting<u32>,
    /// CPU sockets per host.
    pub processors: Setting<u32>,
    /// The average power of a host in watts, including cooling.
    pub host_watts: Setting<u32>,
}

impl EffectiveCosts {
    /// Resolves the plan's cost settings against their defaults.
    pub fn from_plan(plan: &Plan) -> EffectiveCosts {
        let costs = &plan.costs;
        EffectiveCosts {
            years_of_use: Setting::new(costs.years_of_use, DEFAULT_LIFETIME_YEARS),
            processors: Setting::new(costs.processors, DEFAULT_SOCKETS),
            host_watts: host_watts(plan, mean_cores(plan)),
        }
    }
}

/// The cost of a one-hour cluster outage. It is the plan's value, or else the sum over the services that have one.
pub fn outage_hour(plan: &Plan) -> Option<u32> {
    let services = plan.services.iter().filter_map(|service| service.outage_hour);
    plan.costs.outage_hour.or_else(|| services.reduce(u32::saturating_add))
}

/// The average power of a host with this many cores in watts, including cooling.
pub fn host_watts(plan: &Plan, cores: u64) -> Setting<u32> {
    Setting::new(plan.costs.host_watts, default_watts(cores))
}

/// The mean number of cores of a host in service.
fn mean_cores(plan: &Plan) -> u64 {
    let is_in_service = |group: &&HostGroup| group.state == HostState::InService;
    let groups = || plan.hosts.iter().filter(is_in_service);
    let hosts: u64 = groups().map(|group| u64::from(group.count)).sum();
    let cores = groups().map(|group| u64::from(group.count) * u64::from(group.cores));
    cores.sum::<u64>() / hosts.max(1)
}

/// The idle power of a host in watts, including cooling. Its ratio to the average power follows the measurements.
pub fn idle_watts(plan: &Plan, cores: u64) -> u32 {
    let average = u64::from(host_watts(plan, cores).value);
    let (idle, typical) = power_in_deciwatts(cores);
    u32::try_from(average * idle / typical).unwrap_or(u32::MAX)
}

/// The power at idle and at 30% load in tenths of a watt, without cooling. A core draws 1 W at idle and 4.7 W at
/// full load, and a host at least 100 W.
fn power_in_deciwatts(cores: u64) -> (u64, u64) {
    let idle = (10 * cores).max(1_000);
    let full = (47 * cores).max(idle);
    (idle, idle + (full - idle) * 3 / 10)
}

/// The power at 30% load, plus 40% for cooling.
fn default_watts(cores: u64) -> Fact<u32> {
    let (_, typical) = power_in_deciwatts(cores);
    Fact::unverified(
        u32::try_from(typical * 14 / 100).unwrap_or(u32::MAX),
        "SPECpower results of 2024 and 2025 at 30% load, with 40% for cooling",
    )
}

/// The cost fields.
pub static COSTS: &[Field<Plan>] = &[
    optional!(Plan, costs.currency: "costs.currency", "Currency")
        .placeholder("not specified")
        .help("All prices use this currency.")
        .since(2),
    optional!(Plan, costs.outage_hour: "costs.outageHour", "Cluster outage cost per hour")
        .placeholder("not specified")
        .help("The cost of an hour in which no VM runs.")
        .since(2),
    unlisted!(EffectiveCosts, costs.years_of_use: "costs.yearsOfUse", "Host lifetime in years")
        .min(1, code::ZERO_OPERATIONS_VALUE)
        .since(2),
    unlisted!(EffectiveCosts, costs.processors: "costs.processors", "CPU sockets per host")
        .min(1, code::ZERO_OPERATIONS_VALUE)
        .since(2),
    optional!(Plan, costs.core_year: "costs.coreYear", "Hypervisor per core and year")
        .platform_specific()
        .placeholder("not specified")
        .help("License and support.")
        .since(2),
    optional!(Plan, costs.standard: "costs.standard16Cores", "Windows Standard, 16 cores")
        .placeholder("not specified")
        .since(2),
    optional!(Plan, costs.datacenter: "costs.datacenter16Cores", "Windows Datacenter, 16 cores")
        .placeholder("not specified")
        .since(2),
    optional!(Plan, costs.windows_vms: "costs.windowsVms", "VMs that run Windows Server")
        .placeholder("all")
        .since(2),
    unlisted!(EffectiveCosts, costs.host_watts: "costs.hostWatts", "Host power in watts")
        .unit("W")
        .help("The average draw, including cooling.")
        .since(2),
    optional!(Plan, costs.megawatt_hour: "costs.megawattHour", "Electricity, 1,000 kWh")
        .placeholder("not specified")
        .since(2),
];
