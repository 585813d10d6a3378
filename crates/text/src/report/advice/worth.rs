//! Describes the yearly cost and downtime with no, one and two spare hosts.

use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::migration::{time_cell, with_range};
use super::super::money::{cell, currency, losses_left_out, rounded, with_currency};
use super::super::operations::derivation;
use super::hosts::size;
use crate::advice::Worth;
use crate::advice::worth::{Level, Windows, hypervisor_cores, windows_cores};
use crate::base::explain::{Explanation, Input};
use crate::base::words::{counted, list};
use crate::model::{FailureUnit, Plan, VmGroup};
use crate::report::advice::method_note;
use crate::settings::costs::{host_watts, outage_hour};
use crate::settings::{CostsInForce, PolicyInForce};
use crate::survival::QuorumAndStorage;
use crate::units::{count, fixed};
use crate::validate::check;

/// What each number of failures to survive costs in a year.
pub fn worth(plan: &Plan, worth: &Worth) -> TextSection {
    if worth.levels.is_empty() {
        let headline = match plan.vm_count() {
            0 => "The plan has no VMs, so a spare host has no value.",
            _ => {
                "The value of a spare host is unknown, because the number of hosts needed could not be \
                 determined."
            }
        };
        return TextSection {
            headline: headline.to_owned(),
            blocks: Vec::new(),
        };
    }
    let headline = match worth.cheapest() {
        Some(cheapest) => with_prices(plan, worth, cheapest),
        None => without_prices(worth),
    };
    let mut blocks = vec![Block::Table(table(plan, worth))];
    blocks.extend(missing(plan, worth).map(Block::Note));
    blocks.extend(of_services(plan).map(Block::Note));
    blocks.extend(left_out(plan).map(Block::Note));
    let are_played = worth.levels.iter().all(|level| level.plays_all);
    blocks.extend(losses_left_out(plan, are_played).map(Block::Note));
    blocks.push(method_note(
        "All hosts are priced as new. Downtime is that of the average VM, as in “Yearly downtime”, plus \
         the time during which more hosts are down than there are spares.",
    ));
    blocks.push(Block::Details(derivation(
        "Calculation of the yearly cost",
        &explain(plan, worth),
    )));
    TextSection { headline, blocks }
}

fn failures(level: &Level) -> String {
    match level.failures {
        0 => "none".to_owned(),
        failures => format!("any {}", counted(failures.into(), "host", "hosts")),
    }
}

fn hosts(level: &Level) -> String {
    let hosts = counted(level.hosts.into(), "host", "hosts");
    format!("{hosts} of {}", size(&level.like))
}

/// Explains the outage cost per hour, if it is derived from the services.
fn of_services(plan: &Plan) -> Option<String> {
    let price = outage_hour(plan).filter(|_| plan.costs.outage_hour.is_none())?;
    let currency = currency(plan).map_or(String::new(), |currency| format!(" {currency}"));
    Some(format!(
        "A cluster outage is assumed to cost {}{currency} per hour, the sum for all services that have an \
         outage cost.",
        count(price.into())
    ))
}

/// Lists the simplifications that can make other topics name other numbers of hosts.
fn left_out(plan: &Plan) -> Option<String> {
    let cluster = check(plan).cluster;
    let has_data = cluster.is_some_and(|cluster| QuorumAndStorage::of(&cluster).data.is_some());
    let names_hosts = |vm: &VmGroup| !vm.is_bound() && !vm.usable_hosts().is_empty();
    let by = PolicyInForce::of(plan).failure_unit.value;
    let all = [
        (
            plan.vms.iter().any(names_hosts),
            "every VM that is not host-bound can run on any host",
        ),
        (by != FailureUnit::Host, "hosts fail independently"),
        (has_data, "lost disk copies must be rebuilt"),
    ];
    let told: Vec<&str> = all
        .into_iter()
        .filter(|(is_so, _)| *is_so)
        .map(|(_, what)| what)
        .collect();
    (!told.is_empty()).then(|| {
        format!(
            "This comparison assumes that {}. See “Hosts to buy” for the needs of the actual plan.",
            list(told.iter(), told.len())
        )
    })
}

fn spares(level: &Level) -> String {
    match level.failures {
        0 => "no spare host".to_owned(),
        failures => counted(failures.into(), "spare host", "spare hosts"),
    }
}

fn without_prices(worth: &Worth) -> String {
    let downtime =
        |level: &Level| format!("{} with {}", with_range(&level.downtime), spares(level));
    let levels = worth.levels.iter().take(2).map(downtime);
    format!("The yearly downtime of a VM is {}.", list(levels, 2))
}

fn with_prices(plan: &Plan, worth: &Worth, cheapest: &Level) -> String {
    let sum = cheapest.amounts.sum().map(|sum| with_currency(plan, &sum));
    let asked = if cheapest.failures < worth.asked {
        format!(
            " The target requires more, because any {} must be able to fail.",
            counted(worth.asked.into(), "host", "hosts")
        )
    } else {
        String::new()
    };
    format!(
        "The cheapest option is {} ({}), at {} a year including downtime.{asked}",
        spares(cheapest),
        hosts(cheapest),
        sum.unwrap_or_default(),
    )
}

/// A row for each number of failures, and a column for each cost that has a price.
fn table(plan: &Plan, worth: &Worth) -> Table {
    type Told = fn(&Level) -> Option<Cell>;
    const COSTS: [(&str, Told); 5] = [
        ("Hardware", |level| level.amounts.hosts.map(paid)),
        ("Licenses", |level| {
            let windows = level.amounts.windows.map(|windows| windows.price);
            let licences = level.amounts.hypervisor.into_iter().chain(windows);
            licences.reduce(|one, other| one + other).map(paid)
        }),
        ("Electricity", |level| level.amounts.energy.map(paid)),
        ("Downtime cost", |level| {
            level.amounts.downtime.as_ref().map(cell)
        }),
        ("Total", |level| level.amounts.sum().as_ref().map(cell)),
    ];
    let is_told =
        |(_, told): &&(&str, Told)| worth.levels.iter().any(|level| told(level).is_some());
    let costs: Vec<&(&str, Told)> = COSTS.iter().filter(is_told).collect();
    let cheapest = worth.cheapest().map(|level| level.failures);
    let row = |level: &Level| {
        let mark = if cheapest == Some(level.failures) {
            " (cheapest)"
        } else {
            ""
        };
        let mut cells = vec![
            Cell::from(failures(level) + mark),
            Cell::from(if level.is_least {
                hosts(level)
            } else {
                format!("at most {}", hosts(level))
            }),
            time_cell(&level.downtime),
        ];
        cells.extend(
            costs
                .iter()
                .map(|(_, told)| told(level).unwrap_or_default()),
        );
        Row::from(cells)
    };
    let caption = "Yearly comparison";
    let currency = currency(plan).filter(|_| !costs.is_empty());
    let mut table = Table::new(
        currency.map_or(caption.to_owned(), |currency| {
            format!("{caption}, in {currency}")
        }),
        ["Failures tolerated", "Hosts", "Downtime per VM"],
        worth.levels.iter().map(row),
    );
    table
        .heads
        .extend(costs.iter().map(|(head, _)| (*head).to_owned()));
    table
}

fn paid(amount: f64) -> Cell {
    Cell::from(rounded(amount))
}

/// Names the missing prices.
fn missing(plan: &Plan, worth: &Worth) -> impl Iterator<Item = String> {
    let costs = &plan.costs;
    let needed = [
        (
            worth.levels.iter().any(|level| level.like.price.is_none()),
            "the host price",
        ),
        (
            outage_hour(plan).is_none(),
            "the cluster outage cost per hour",
        ),
    ];
    let others = [
        (costs.core_year.is_none(), "the hypervisor"),
        (
            costs.standard.or(costs.datacenter).is_none(),
            "Windows Server",
        ),
        (costs.megawatt_hour.is_none(), "electricity"),
    ];
    let open = |all: &[(bool, &'static str)]| {
        let open = all.iter().filter(|(is_open, _)| *is_open);
        open.map(|(_, what)| *what).collect::<Vec<_>>()
    };
    let (needed, others) = (open(&needed), open(&others));
    let to_compare = (!needed.is_empty()).then(|| {
        format!(
            "Enter {} to find the cheapest option.",
            list(needed.iter(), needed.len())
        )
    });
    let not_counted = (!others.is_empty()).then(|| {
        format!(
            "The costs exclude {}, for which no price is specified.",
            list(others.iter(), others.len())
        )
    });
    to_compare.into_iter().chain(not_counted)
}

/// Which edition of Windows Server costs less on how many hosts.
fn editions(windows: &Windows) -> String {
    let each = [
        (windows.standard, "Standard (per 2 VMs)"),
        (windows.datacenter, "Datacenter"),
    ];
    let told = each.iter().filter(|(hosts, _)| *hosts > 0);
    let told: Vec<String> = told
        .map(|(hosts, edition)| {
            format!("{edition} on {}", counted((*hosts).into(), "host", "hosts"))
        })
        .collect();
    format!(
        "{}, based on the VMs that each host runs after a failure",
        told.join(", ")
    )
}

/// The number of Windows Server VMs, if it is specified and affects the licenses.
fn with_windows(plan: &Plan) -> Option<Input> {
    let vms = plan.costs.windows_vms?;
    plan.costs.standard.map(|_| {
        Input::new(
            "VMs with Windows Server",
            count(vms.into()),
            "assumption: every host runs the same share of them",
        )
    })
}

fn explain(plan: &Plan, worth: &Worth) -> Explanation {
    let costs = CostsInForce::of(plan);
    let rule = plan.platform_facts().licensed_cores;
    let shown = worth.cheapest().or(worth.levels.last());
    let hosts = shown.map_or(1, |level| level.hosts);
    let (cores, processors) = (
        shown.map_or(0, |level| level.like.cores),
        costs.processors.value,
    );
    let watts = host_watts(plan, cores.into());
    let edition = shown.and_then(|level| level.amounts.windows);
    let edition = edition.map_or("no price specified".to_owned(), |windows| {
        editions(&windows)
    });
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
            format!("{} MWh", fixed(f64::from(watts.value) * 8.76e-3, 2)),
            "365 days",
        ),
    ];
    Explanation {
        title: "Yearly cost".to_owned(),
        result: worth
            .cheapest()
            .and_then(|level| level.amounts.sum())
            .map_or("unknown".to_owned(), |sum| with_currency(plan, &sum)),
        formula: "hosts · price / years + licenses + electricity + hours of downtime · outage cost per hour"
            .to_owned(),
        inputs: inputs.into_iter().chain(with_windows(plan)).collect(),
        source: "Headroom's definition, with “Yearly downtime” simulated for each number of hosts".to_owned(),
    }
}
