//! The figures by which options are compared. Each comes from the overview of the option's plan.

use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::sizing::Price;
use headroom_assess::assess::checks::{SummaryStatus, words};
use headroom_model::base::words::{counted, vms};
use headroom_model::model::Plan;
use headroom_model::units::{Memory, count};
use serde::{Deserialize, Serialize};

use super::onto::{failure_figure, headroom_figure, now_and_then, second_plan_clause};
use crate::report::brief::{FailureLoad, drawn_loads, memory_amounts};
use crate::report::migration::rounded_time;
use crate::report::operations::update::shutdown_sentence;

/// The label of the row with the hosts.
pub const HOSTS: &str = "Hosts";
/// The label of the row with the status and the failures.
pub const FAILURES: &str = "Hosts that can fail";
/// The label of the row with the memory sum.
pub const MEMORY: &str = "Memory";
/// The label of the row with the cost.
pub const COST: &str = "Cost";

/// The labels of all rows, in their order.
pub const LABELS: [&str; 8] = [
    HOSTS,
    FAILURES,
    MEMORY,
    "Headroom",
    "Slowest migration",
    "Patching all hosts",
    "Licensed cores",
    COST,
];

/// One column of the comparison.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OptionFigures {
    /// The result of all checks.
    pub status: SummaryStatus,
    /// Its name, such as "Safe".
    pub label: String,
    /// The memory use after the target failures.
    pub load: Option<FailureLoad>,
    /// The label and the text of each row. That of [`FAILURES`] follows the status.
    pub rows: Vec<(String, String)>,
    /// The cost, and what it omits. Only costs that omit the same can be compared.
    pub cost: Option<(u64, [bool; 2])>,
}

impl OptionFigures {
    /// Words the overview of an option's plan.
    pub fn new(overview: Overview, price: Option<Price>) -> OptionFigures {
        let (plan, load) = (overview.plan(), drawn_loads(overview).into_iter().next());
        let texts = [
            Some(hosts(plan)),
            Some(failures(overview)),
            load.as_ref().map(memory),
            Some(now_and_then(overview, headroom_figure)),
            overview.migration().slowest().map(|vm| rounded_time(vm.total())),
            patch_time(overview),
            price.map(|price| licensed_cores(plan, price)),
            price.and_then(|price| cost(plan, price)),
        ];
        let rows = LABELS.into_iter().zip(texts);
        let rows = rows.filter_map(|(label, text)| Some((label.to_owned(), text?)));
        OptionFigures {
            status: overview.status(),
            label: overview.answers().uncounted_summary().label,
            load,
            rows: rows.collect(),
            cost: price
                .and_then(|price| Some((price.cost?, [price.omits_hosts, price.omits_licenses]))),
        }
    }
}

/// The VMs of a plan, such as `104 VMs with 1,376 GiB and 312 vCPUs`.
pub fn workload(plan: &Plan) -> String {
    let memory = plan.vms.iter().map(|vm| vm.memory.assigned().times(vm.count.into()));
    let vcpus = plan.vms.iter().map(|vm| u64::from(vm.vcpus) * u64::from(vm.count)).sum();
    let memory = words::memory_rounded_up(memory.fold(Memory::ZERO, Memory::plus).kib() as i64);
    format!("{} with {memory} and {}", vms(plan.vm_count()), counted(vcpus, "vCPU", "vCPUs"))
}

/// For example, `4 × 768 GiB, 48 cores`. Unequal hosts are only counted.
fn hosts(plan: &Plan) -> String {
    let mut groups = plan.hosts.iter().filter(|host| host.count > 0);
    match groups.next() {
        Some(first)
            if groups.all(|host| (host.memory, host.cores) == (first.memory, first.cores)) =>
        {
            let cores = counted(first.cores.into(), "core", "cores");
            format!("{} × {}, {cores}", count(plan.host_count()), first.memory)
        }
        _ => counted(plan.host_count(), "host", "hosts"),
    }
}

/// For example, `0 of 3 (1 after the fix)`.
fn failures(overview: Overview) -> String {
    let cluster = &overview.answers().cluster;
    let model = crate::report::FailureModel::from_cluster(cluster);
    let total = if model.has_domain_failures() {
        model.counted(cluster.failure_units.len() as u64)
    } else {
        count(cluster.hosts_in_service().count() as u64)
    };
    let later = overview.second_plan().zip(second_plan_clause(overview));
    let later =
        later.map(|(second, clause)| format!(" ({} {clause})", failure_figure(second.overview())));
    format!("{} of {total}{}", failure_figure(overview), later.unwrap_or_default())
}

fn memory(load: &FailureLoad) -> String {
    let [_, remaining] = memory_amounts(&load.sum);
    let shortfall = load.sum.shortfall().map(|_| format!(", {}", load.margin)).unwrap_or_default();
    format!("{}% of {remaining} if {}{shortfall}", load.percent, load.failed)
}

/// A schedule means nothing for VMs that do not all run.
fn patch_time(overview: Overview) -> Option<String> {
    overview.memory_after(0).shortfall().is_none().then_some(())?;
    let schedule = &overview.analysis().rolling_update()?.schedule;
    let time = rounded_time(schedule.total);
    Some(shutdown_sentence(schedule).map_or_else(|| time.clone(), |down| format!("{time}. {down}")))
}

/// Names the license's minimum if it exceeds the hosts' cores.
fn licensed_cores(plan: &Plan, price: Price) -> String {
    let cores = plan.hosts.iter().map(|host| u64::from(host.cores) * u64::from(host.count));
    let licensed = count(price.licensed_cores);
    if price.licensed_cores <= cores.sum() {
        return licensed;
    }
    let sockets = headroom_model::settings::EffectiveCosts::from_plan(plan).processors.value;
    format!(
        "{licensed} (the minimum with {} assumed per host)",
        counted(sockets.into(), "socket", "sockets")
    )
}

/// The cost, with the items that it omits.
fn cost(plan: &Plan, price: Price) -> Option<String> {
    let omitted = [
        (price.omits_hosts, " + hosts"),
        (price.omits_licenses, " + licenses"),
        (!plan.storage_kind().is_on_hosts(), " + SAN"),
    ];
    let omitted = omitted.into_iter().filter_map(|(applies, text)| applies.then_some(text));
    Some(count(price.cost?) + &String::from_iter(omitted))
}
