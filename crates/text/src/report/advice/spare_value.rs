//! Describes the yearly cost and downtime with zero, one and two spare hosts. Each of these options
//! is a *level*.
//!
//! A level's `like` is its template host, `is_least` is whether its host count is proved minimal,
//! and `plays_all` is whether all failures were simulated. `asked` is the plan's failure target. An
//! amount of `None` means that its price is not specified.

use headroom_analysis::advice::CostComparison;
use headroom_analysis::advice::spare_value::{Level, Windows, hypervisor_cores, windows_cores};
use headroom_model::base::explain::{Explanation, Input};
use headroom_model::base::words::{counted, list};
use headroom_model::model::{FailureUnit, Plan, VmGroup};
use headroom_model::settings::costs::{host_watts, outage_hour};
use headroom_model::settings::{EffectiveCosts, EffectivePolicy};
use headroom_model::units::{count, fixed};
use headroom_solver::survival::QuorumAndStorage;
use headroom_solver::validate::check;

use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::migration::{time_cell, with_range};
use super::super::money::{cell, currency, rounded, unsimulated_failures_note, with_currency};
use super::super::operations::derivation;
use super::hosts::host_size;
use crate::report::advice::method_note;

/// Compares the yearly cost of tolerating each number of failures.
pub fn spare_value(plan: &Plan, spare_value: &CostComparison) -> TextSection {
    if spare_value.levels.is_empty() {
        let headline = match plan.vm_count() {
            0 => "The plan has no VMs, so a spare host has no value.",
            _ => {
                "The value of a spare host is unknown, because the number of hosts needed could not be \
                 determined."
            }
        };
        return TextSection { headline: headline.to_owned(), blocks: Vec::new() };
    }
    let headline = match spare_value.cheapest() {
        Some(cheapest) => cost_headline(plan, spare_value, cheapest),
        None => downtime_headline(spare_value),
    };
    let mut blocks = vec![Block::Table(table(plan, spare_value))];
    blocks.extend(missing_price_notes(plan, spare_value).map(Block::Note));
    blocks.extend(outage_cost_note(plan).map(Block::Note));
    blocks.extend(simplifications_note(plan).map(Block::Note));
    let simulated_all = spare_value.levels.iter().all(|level| level.plays_all);
    blocks.extend(unsimulated_failures_note(plan, simulated_all).map(Block::Note));
    blocks.push(method_note(
        "All hosts are priced as new. Downtime is that of the average VM, as in “Yearly \
         downtime”, plus the time during which more hosts are down than there are spares.",
    ));
    blocks.push(Block::Details(derivation(
        "Calculation of the yearly cost",
        &explain(plan, spare_value),
    )));
    TextSection { headline, blocks }
}

fn tolerance_label(level: &Level) -> String {
    match level.failures {
        0 => "none".to_owned(),
        failures => format!("any {}", counted(failures.into(), "host", "hosts")),
    }
}

fn hosts_label(level: &Level) -> String {
    let hosts = counted(level.hosts.into(), "host", "hosts");
    format!("{hosts} of {}", host_size(&level.like))
}

/// Explains the outage cost per hour, if it is derived from the services.
fn outage_cost_note(plan: &Plan) -> Option<String> {
    let price = outage_hour(plan).filter(|_| plan.costs.outage_hour.is_none())?;
    let currency = currency(plan).map_or(String::new(), |currency| format!(" {currency}"));
    Some(format!(
        "A cluster outage is assumed to cost {}{currency} per hour, the sum for all services that have an \
         outage cost.",
        count(price.into())
    ))
}

/// Lists the simplifications that can make these host counts differ from those of other topics.
fn simplifications_note(plan: &Plan) -> Option<String> {
    let cluster = check(plan).cluster;
    let has_storage =
        cluster.is_some_and(|cluster| QuorumAndStorage::from_cluster(&cluster).data.is_some());
    let is_restricted = |vm: &VmGroup| !vm.is_bound() && !vm.usable_hosts().is_empty();
    let failure_unit = EffectivePolicy::from_plan(plan).failure_unit.value;
    let assumptions = [
        (plan.vms.iter().any(is_restricted), "every VM that is not host-bound can run on any host"),
        (failure_unit != FailureUnit::Host, "hosts fail independently"),
        (has_storage, "lost disk copies must be rebuilt"),
    ];
    let applicable: Vec<&str> =
        assumptions.into_iter().filter(|(applies, _)| *applies).map(|(_, text)| text).collect();
    (!applicable.is_empty()).then(|| {
        format!(
            "This comparison assumes that {}. See “Next steps” for the needs of the actual plan.",
            list(applicable.iter(), applicable.len())
        )
    })
}

fn spares_label(level: &Level) -> String {
    match level.failures {
        0 => "no spare host".to_owned(),
        failures => counted(failures.into(), "spare host", "spare hosts"),
    }
}

/// The headline if missing prices leave no cheapest level. It compares the first two levels.
fn downtime_headline(comparison: &CostComparison) -> String {
    let downtime =
        |level: &Level| format!("{} with {}", with_range(&level.downtime), spares_label(level));
    let levels = comparison.levels.iter().take(2).map(downtime);
    format!("By capacity only, the yearly downtime of a VM is {}.", list(levels, 2))
}

fn cost_headline(plan: &Plan, comparison: &CostComparison, cheapest: &Level) -> String {
    let sum = cheapest.amounts.sum().map(|sum| with_currency(plan, &sum));
    let target_note = if cheapest.failures < comparison.asked {
        format!(
            " The target requires more, because any {} must be able to fail.",
            counted(comparison.asked.into(), "host", "hosts")
        )
    } else {
        String::new()
    };
    format!(
        "By capacity only, the cheapest option is {} ({}), at {} a year including downtime.{target_note}",
        spares_label(cheapest),
        hosts_label(cheapest),
        sum.unwrap_or_default(),
    )
}

/// A row for each number of failures, and a column for each cost that has a price.
fn table(plan: &Plan, comparison: &CostComparison) -> Table {
    type CostColumn = fn(&Level) -> Option<Cell>;
    const COSTS: [(&str, CostColumn); 5] = [
        ("Hardware", |level| level.amounts.hosts.map(amount_cell)),
        ("Licenses", |level| {
            let windows = level.amounts.windows.map(|windows| windows.price);
            let licenses = level.amounts.hypervisor.into_iter().chain(windows);
            licenses.reduce(|sum, price| sum + price).map(amount_cell)
        }),
        ("Electricity", |level| level.amounts.energy.map(amount_cell)),
        ("Downtime cost", |level| level.amounts.downtime.as_ref().map(cell)),
        ("Total", |level| level.amounts.sum().as_ref().map(cell)),
    ];
    let has_values = |(_, column): &&(&str, CostColumn)| {
        comparison.levels.iter().any(|level| column(level).is_some())
    };
    let costs: Vec<&(&str, CostColumn)> = COSTS.iter().filter(has_values).collect();
    let cheapest = comparison.cheapest().map(|level| level.failures);
    let row = |level: &Level| {
        let suffix = if cheapest == Some(level.failures) { " (cheapest)" } else { "" };
        let mut cells = vec![
            Cell::from(tolerance_label(level) + suffix),
            Cell::from(if level.is_least {
                hosts_label(level)
            } else {
                format!("at most {}", hosts_label(level))
            }),
            time_cell(&level.downtime),
        ];
        cells.extend(costs.iter().map(|(_, column)| column(level).unwrap_or_default()));
        Row::from(cells)
    };
    let caption = "Yearly comparison";
    let currency = currency(plan).filter(|_| !costs.is_empty());
    let mut table = Table::new(
        currency.map_or(caption.to_owned(), |currency| format!("{caption}, in {currency}")),
        ["Failures tolerated", "Hosts", "Downtime per VM"],
        comparison.levels.iter().map(row),
    );
    table.heads.extend(costs.iter().map(|(header, _)| (*header).to_owned()));
    table
}

fn amount_cell(amount: f64) -> Cell {
    Cell::from(rounded(amount))
}

/// Names the missing prices. The required ones are needed to find the cheapest level, and the
/// optional ones are only left out of the total.
fn missing_price_notes(plan: &Plan, comparison: &CostComparison) -> impl Iterator<Item = String> {
    let costs = &plan.costs;
    let required = [
        (comparison.levels.iter().any(|level| level.like.price.is_none()), "the host price"),
        (outage_hour(plan).is_none(), "the cluster outage cost per hour"),
    ];
    let optional = [
        (costs.core_year.is_none(), "the hypervisor"),
        (costs.standard.or(costs.datacenter).is_none(), "Windows Server"),
        (costs.megawatt_hour.is_none(), "electricity"),
    ];
    let missing_names = |prices: &[(bool, &'static str)]| {
        let missing = prices.iter().filter(|(is_missing, _)| *is_missing);
        missing.map(|(_, text)| *text).collect::<Vec<_>>()
    };
    let (required, optional) = (missing_names(&required), missing_names(&optional));
    let required_note = (!required.is_empty()).then(|| {
        format!("Enter {} to find the cheapest option.", list(required.iter(), required.len()))
    });
    let optional_note = (!optional.is_empty()).then(|| {
        format!(
            "The costs exclude {}, for which no price is specified.",
            list(optional.iter(), optional.len())
        )
    });
    required_note.into_iter().chain(optional_note)
}

/// States on how many hosts each Windows Server edition is the cheaper one.
fn editions(windows: &Windows) -> String {
    let hosts_by_edition =
        [(windows.standard, "Standard (per 2 VMs)"), (windows.datacenter, "Datacenter")];
    let used = hosts_by_edition.iter().filter(|(hosts, _)| *hosts > 0);
    let phrases: Vec<String> = used
        .map(|(hosts, edition)| {
            format!("{edition} on {}", counted((*hosts).into(), "host", "hosts"))
        })
        .collect();
    format!("{}, based on the VMs that each host runs after a failure", phrases.join(", "))
}

/// The number of Windows Server VMs, if it is specified and affects the licenses.
fn windows_vms_input(plan: &Plan) -> Option<Input> {
    let vms = plan.costs.windows_vms?;
    // Only the Standard edition is licensed by the number of VMs.
    plan.costs.standard.map(|_| {
        Input::new(
            "VMs with Windows Server",
            count(vms.into()),
            "assumption: every host runs the same share of them",
        )
    })
}

/// Derives the yearly cost of the cheapest level, or shows the inputs of the last level if prices
/// are missing.
fn explain(plan: &Plan, comparison: &CostComparison) -> Explanation {
    let costs = EffectiveCosts::from_plan(plan);
    let rule = plan.platform_facts().licensed_cores;
    let example_level = comparison.cheapest().or(comparison.levels.last());
    let hosts = example_level.map_or(1, |level| level.hosts);
    let (cores, processors) =
        (example_level.map_or(0, |level| level.like.cores), costs.processors.value);
    let watts = host_watts(plan, cores.into());
    let edition = example_level.and_then(|level| level.amounts.windows);
    let edition = edition.map_or("no price specified".to_owned(), |windows| editions(&windows));
    let inputs = vec![
        costs.years_of_use.input("years"),
        costs.processors.input("CPU sockets per host"),
        Input::new(
            "Windows Server cores per host",
            count(windows_cores(cores, processors)),
            format!("at least 8 per socket and 16 per host; {edition}"),
        ),
        Input::new(
            "hypervisor cores, all hosts",
            count(hypervisor_cores(rule.value, cores, processors, hosts)),
            rule.source,
        ),
        watts.input("watts per host"),
        Input::new(
            "electricity per host and year",
            // One watt for 8,760 hours is 0.00876 MWh.
            format!("{} MWh", fixed(f64::from(watts.value) * 8.76e-3, 2)),
            "365 days",
        ),
    ];
    Explanation {
        title: "Yearly cost".to_owned(),
        result: comparison
            .cheapest()
            .and_then(|level| level.amounts.sum())
            .map_or("unknown".to_owned(), |sum| with_currency(plan, &sum)),
        formula: "hosts · price / years + licenses + electricity + hours of downtime · outage \
                  cost per hour"
            .to_owned(),
        inputs: inputs.into_iter().chain(windows_vms_input(plan)).collect(),
        source: "Headroom's definition, with “Yearly downtime” simulated for each number of hosts"
            .to_owned(),
    }
}
