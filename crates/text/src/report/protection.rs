//! Compares the ways to protect a service, and recommends one.
//!
//! The recommendation depends on whether the service is stateful, whether its application is
//! cluster-aware, and which disk its nodes can share. Other settings of the plan can imply those
//! answers. An answer of `None` is unknown, and makes the recommendation conditional.
//!
//! `Takeover` is the kind of protection, and its variant `HostCluster` is a restart by HA. A
//! service's *nodes* are its VMs, of which `needed` must run.

use std::time::Duration;

use headroom_analysis::advice::spare_value::{Amount, protection, simulates_all_failures};
use headroom_analysis::outage::service::{
    Alternative, ServiceAnswer, ServiceDowntime, SiteFailureOutcome,
};
use headroom_analysis::outage::storm::NeverStarts;
use headroom_assess::assess::Assessment;
use headroom_model::base::Status;
use headroom_model::base::words::{alternatives, list};
use headroom_model::model::{Plan, Service, SharedDisk, Takeover};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::ranges::Range;
use headroom_model::settings::service::{
    can_replicate, groups, has_supported_disk, is_cluster_aware, is_stateful, replica,
    restarts_from_copy, supported_disks,
};
use headroom_model::units::duration;

use super::blocks::{Block, Cell, Row, Table};
use super::caveats::location_requirement;
use super::migration::{time_cell, with_range};
use super::money::{cell, currency, rounded, unsimulated_failures_note};

/// The events that interrupt a service.
pub(super) const EVENTS: [&str; 5] =
    ["Guest patched", "Guest crashes", "Host patched", "Host fails", "Site fails"];

/// The column header for the yearly cost of downtime.
pub(super) fn cost_header(plan: &Plan) -> String {
    let currency = currency(plan).map_or(String::new(), |currency| format!(", {currency}"));
    format!("Downtime cost per year{currency}")
}

/// The yearly cost of this downtime. `None` if the service has no hourly cost.
pub(super) fn downtime_cost_cell(service: &Service, year: &Range) -> Option<Cell> {
    let price = service.outage_hour?;
    Some(cell(&Amount::from_hourly_price(price, year)))
}

/// The downtime for each event except a site failure, and for a year.
pub(super) fn downtime_cells(times: &ServiceDowntime) -> [Cell; 5] {
    [
        downtime_cell(&times.guest_patch),
        downtime_cell(&times.guest_crash),
        if times.stops_for_patch {
            Cell::with_status(
                format!("{}: the cluster stops", duration(times.host_patch.likely)),
                Status::Broken,
            )
        } else {
            downtime_cell(&times.host_patch)
        },
        match &times.host_failure {
            Ok(time) => downtime_cell(time),
            Err(reason) => Cell::with_status(no_restart_reason(*reason), Status::Broken),
        },
        downtime_cell(&times.year),
    ]
}

fn downtime_cell(time: &Range) -> Cell {
    match time.high {
        Some(Duration::ZERO) => Cell::from("no downtime"),
        _ => time_cell(time),
    }
}

fn no_restart_reason(reason: NeverStarts) -> &'static str {
    match reason {
        NeverStarts::NoMajority => "the cluster loses quorum",
        NeverStarts::NoData => "storage is unavailable",
        NeverStarts::NoStarts | NeverStarts::NoStorage => "no VM can start",
    }
}

/// The conditions that the service needs to survive a site failure and that the plan does not
/// confirm. `None` if there are none.
pub(super) fn site_failure_conditions(
    outcome: &SiteFailureOutcome,
    result: &ServiceAnswer,
    assessment: &Assessment,
) -> Option<String> {
    let is_up = !matches!(outcome, SiteFailureOutcome::Down | SiteFailureOutcome::Replica { .. });
    let health = result.needs_third_place.filter(|_| is_up);
    let location_condition =
        health.map(|health| location_requirement(&assessment.ground, health, 1));
    let runs_in_cluster =
        matches!(outcome, SiteFailureOutcome::GoesOn(_) | SiteFailureOutcome::Restarts(_));
    // `ground.data` is the storage model, which is absent if the plan specifies no storage type.
    let assumes_storage = runs_in_cluster && assessment.ground.data.is_none();
    let storage_condition = assumes_storage.then(|| "storage survives".to_owned());
    let conditions: Vec<String> = location_condition.into_iter().chain(storage_condition).collect();
    (!conditions.is_empty()).then(|| conditions.join(" and "))
}

/// The effect of a site failure on a service, with its conditions.
pub(super) fn site_failure_cell(outcome: &SiteFailureOutcome, condition: &Option<String>) -> Cell {
    let cell = match outcome {
        SiteFailureOutcome::GoesOn(time) => delayed_cell("continues", time, Status::Ok),
        SiteFailureOutcome::Elsewhere(time) => {
            delayed_cell("continues elsewhere", time, Status::Ok)
        }
        SiteFailureOutcome::Restarts(time) => time_cell(time),
        // `lost` is the period whose data is lost, and `back` the time until the service is up.
        SiteFailureOutcome::Replica { lost, back } => {
            let text = format!("{} of data lost, manual failover", duration(*lost));
            delayed_cell(&text, back, Status::Tight)
        }
        SiteFailureOutcome::Down => {
            Cell::with_status("down until the site returns", Status::Broken)
        }
    };
    with_condition(cell, condition)
}

/// Appends the condition, if any, and changes the cell's status to unknown.
fn with_condition(cell: Cell, condition: &Option<String>) -> Cell {
    match condition {
        Some(condition) => Cell {
            text: format!("{}, if {condition}", cell.text),
            tone: cell.tone.map(|_| Status::Unknown),
            ..cell
        },
        None => cell,
    }
}

/// An outcome with its delay, if any.
fn delayed_cell(outcome: &str, time: &Range, tone: Status) -> Cell {
    match time.high {
        Some(Duration::ZERO) => Cell::with_status(outcome, tone),
        _ => Cell {
            text: format!("{outcome} after {}", duration(time.likely)),
            tone: Some(tone),
            ..time_cell(time)
        },
    }
}

/// The data that a service loses in a site failure.
fn data_loss_cell(
    plan: &Plan,
    service: &Service,
    outcome: &SiteFailureOutcome,
    condition: &Option<String>,
) -> Cell {
    match outcome {
        _ if is_stateful(service) == Some(false) => Cell::from("none"),
        SiteFailureOutcome::Restarts(_) if restarts_from_copy(plan, service) => {
            Cell::with_status("since the last replication", Status::Tight)
        }
        SiteFailureOutcome::GoesOn(_)
        | SiteFailureOutcome::Elsewhere(_)
        | SiteFailureOutcome::Restarts(_) => with_condition(Cell::from("none"), condition),
        SiteFailureOutcome::Replica { lost, .. } => {
            Cell::with_status(format!("the last {}", duration(*lost)), Status::Tight)
        }
        SiteFailureOutcome::Down => {
            Cell::with_status("since the last off-site backup", Status::Broken)
        }
    }
}

/// One way to protect a service, with the resulting downtime and costs.
struct ProtectionOption<'a> {
    name: String,
    times: &'a ServiceDowntime,
    /// The downtime and data loss of a site failure.
    site: [Cell; 2],
    costs: Option<YearlyCosts>,
}

/// The yearly costs of one protection option.
struct YearlyCosts {
    /// The cost of downtime.
    downtime: Amount,
    /// The service's share of the host cost. `None` if the hosts have no price.
    host_share: Option<f64>,
    total: Amount,
}

/// Compares the service's current protection with each alternative, and notes which costs are
/// included. `total_host_cost` is the yearly cost of all hosts, if they have a price.
pub(super) fn compare_protections(
    plan: &Plan,
    service: &Service,
    result: &ServiceAnswer,
    assessment: &Assessment,
    total_host_cost: Option<f64>,
) -> Vec<Block> {
    let costs = |takeover: Takeover, times: &ServiceDowntime| {
        let downtime = Amount::from_hourly_price(service.outage_hour?, &times.year);
        let host_share = total_host_cost.and_then(|host_cost| {
            protection(plan, assessment, host_cost, (service, result), takeover)
        });
        let total = downtime.plus(host_share.unwrap_or_default());
        Some(YearlyCosts { downtime, host_share, total })
    };
    let site_cells = |outcome: &SiteFailureOutcome| {
        let condition = site_failure_conditions(outcome, result, assessment);
        [site_failure_cell(outcome, &condition), data_loss_cell(plan, service, outcome, &condition)]
    };
    let current_takeover = result.settings.takeover.value;
    let current = result.times.iter().map(|times| ProtectionOption {
        name: format!("{} (current)", current_takeover.word().label),
        times,
        site: site_cells(&result.site),
        costs: costs(current_takeover, times),
    });
    let others = result.others.iter().map(|other| ProtectionOption {
        name: alternative_name(other),
        times: &other.times,
        site: site_cells(&other.site),
        costs: costs(other.takeover, &other.times),
    });
    let options: Vec<ProtectionOption> = current.chain(others).collect();
    let totals = options.iter().enumerate();
    let totals =
        totals.filter_map(|(index, option)| Some((index, option.costs.as_ref()?.total.likely)));
    let cheapest = totals.min_by(|a, b| a.1.total_cmp(&b.1)).map(|(index, _)| index);
    let has_host_costs =
        options.iter().flat_map(|option| &option.costs).any(|costs| costs.host_share.is_some());
    let rows = options
        .iter()
        .enumerate()
        .map(|(index, option)| row(option, Some(index) == cheapest, has_host_costs));
    let [guest_patched, guest_crashes, host_patched, host_fails, site_fails] = EVENTS;
    let headers = [
        "Protection",
        guest_patched,
        guest_crashes,
        host_patched,
        host_fails,
        site_fails,
        "Data loss",
        "Per year",
    ];
    let mut table = Table::new("Downtime with each protection", headers, rows);
    if service.outage_hour.is_none() {
        return vec![Block::Table(table)];
    }
    table.heads.push(cost_header(plan));
    let note = if has_host_costs {
        let cost_headers = ["Share of host cost", "Total"];
        table.heads.extend(cost_headers.map(str::to_owned));
        "Host costs, including any priced licenses and electricity, are divided \
         by VM memory. A guest cluster counts one spare VM, and a service without \
         failover needs no spare host. Off-site replica resources are not \
         counted."
    } else {
        "Only downtime is priced, because the plan has no host price. Spare VMs, \
         licenses, spare hosts and off-site replicas are not counted."
    };
    let all_simulated = simulates_all_failures(&assessment.cluster, assessment.cluster.failures);
    let license_note = unsimulated_failures_note(plan, all_simulated).filter(|_| has_host_costs);
    [Block::Table(table), Block::Note(note.to_owned())]
        .into_iter()
        .chain(license_note.map(Block::Note))
        .collect()
}

/// The cells must be in the order of the headers in `compare_protections`.
fn row(option: &ProtectionOption, is_cheapest: bool, has_host_costs: bool) -> Row {
    let suffix = match (is_cheapest, has_host_costs) {
        (false, _) => "",
        (true, true) => ": lowest cost",
        (true, false) => ": lowest downtime cost",
    };
    let [event_cells @ .., year] = downtime_cells(option.times);
    let mut cells = vec![Cell::from(format!("{}{suffix}", option.name))];
    cells.extend(event_cells);
    cells.extend(option.site.clone());
    cells.push(year);
    if let Some(costs) = &option.costs {
        cells.push(cell(&costs.downtime));
        let cost_cells = costs
            .host_share
            .map(|host_share| [Cell::from(rounded(host_share)), cell(&costs.total)]);
        cells.extend(cost_cells.into_iter().flatten());
    }
    if let Some(last) = cells.last_mut().filter(|_| is_cheapest) {
        last.tone = Some(Status::Ok);
    }
    Row::from(cells)
}

fn alternative_name(alternative: &Alternative) -> String {
    let label = alternative.takeover.word().label;
    match alternative.replica_seconds {
        Some(seconds) => format!(
            "{label}, with off-site replication every {}",
            duration(Duration::from_secs(seconds.into()))
        ),
        None => label.to_owned(),
    }
}

/// Describes the disk that the nodes of a guest cluster would share.
fn shared_disk_phrase(plan: &Plan, service: &Service) -> String {
    let specified = service.shared_disk.unwrap_or_default();
    let supported = supported_disks(plan, service);
    let supported: Vec<String> = supported.map(|disk| disk.word().phrase.to_owned()).collect();
    let supported = alternatives(&supported);
    match specified {
        SharedDisk::None => "each with its own data".to_owned(),
        SharedDisk::NotTold => {
            format!("with a shared disk ({supported}) or their own copies")
        }
        _ if has_supported_disk(plan, service) => format!("with {}", specified.word().phrase),
        _ => format!("with a supported disk ({supported}) instead of {}", specified.word().phrase),
    }
}

/// Recommends a protection for the service, and states its effect.
pub(super) fn recommendation(plan: &Plan, service: &Service, result: &ServiceAnswer) -> String {
    let guest_cluster =
        format!("a guest cluster on separate hosts, {}", shared_disk_phrase(plan, service));
    const LOAD_BALANCER: &str = "several VMs behind a load balancer";
    let off_site_copy =
        if can_replicate(plan, service) { "a replica" } else { "an off-site backup" };
    let ha_restart =
        format!("HA restart with application monitoring, and {off_site_copy} for site failures");
    let (text, recommended) = match (is_stateful(service), is_cluster_aware(service)) {
        (Some(false), _) => (
            format!("The service is stateless. Use {LOAD_BALANCER}."),
            Some(Takeover::LoadBalancer),
        ),
        (Some(true), Some(true)) => (
            format!("The service is stateful and cluster-aware. Use {guest_cluster}."),
            Some(Takeover::GuestCluster),
        ),
        (Some(true), Some(false)) => (
            format!("The service is stateful and not cluster-aware. Use {ha_restart}."),
            Some(Takeover::HostCluster),
        ),
        (Some(true), None) => (
            format!(
                "The service is stateful. If its application is cluster-aware, use \
                 {guest_cluster}. Otherwise use {ha_restart}."
            ),
            None,
        ),
        (None, is_cluster_aware) => {
            let stateful = match is_cluster_aware {
                Some(true) => format!("Otherwise use {guest_cluster}."),
                Some(false) => format!("Otherwise use {ha_restart}."),
                None => format!(
                    "If it is stateful and cluster-aware, use {guest_cluster}. Otherwise use \
                     {ha_restart}."
                ),
            };
            let text = format!("If the service is stateless, use {LOAD_BALANCER}. {stateful}");
            (text, None)
        }
    };
    let effect = recommended
        .and_then(|recommended| recommendation_effect(plan, service, result, recommended));
    text + &effect.unwrap_or_default()
}

/// The features that a service still lacks although it has the recommended kind of protection.
fn missing_features(plan: &Plan, service: &Service, result: &ServiceAnswer) -> Vec<&'static str> {
    let uses_ha_restart = result.settings.takeover.value == Takeover::HostCluster;
    let monitoring = match service.is_monitored {
        Some(true) => None,
        Some(false) => Some("monitoring"),
        None => Some("monitoring (not specified)"),
    };
    let has_replica = matches!(replica(plan, service), Ok(Some(_)));
    // A witness is not reported as missing if the plan does not specify whether there is one.
    let lacks_witness = result.needs_witness && service.has_witness.is_some();
    let stays_down = groups(plan, service).any(|group| !group.restarts());
    let missing = [
        (uses_ha_restart && stays_down).then_some("HA for all its VMs"),
        monitoring.filter(|_| uses_ha_restart),
        (uses_ha_restart && !has_replica && can_replicate(plan, service)).then_some("a replica"),
        (!uses_ha_restart && result.nodes <= result.needed).then_some("a spare VM"),
        result.stops_with.is_some().then_some("separate hosts"),
        lacks_witness.then_some("a witness for its guests"),
    ];
    missing.into_iter().flatten().collect()
}

/// States how the recommended protection would change the yearly downtime or, if it is already in
/// use, which features are missing. The text starts with a space.
fn recommendation_effect(
    plan: &Plan,
    service: &Service,
    result: &ServiceAnswer,
    recommended: Takeover,
) -> Option<String> {
    if result.settings.takeover.value == recommended {
        let missing = missing_features(plan, service, result);
        return Some(if missing.is_empty() {
            " It already has that protection.".to_owned()
        } else {
            format!(" It has that protection, but lacks {}.", list(missing, 4))
        });
    }
    let mut others = result.others.iter();
    let new_downtime = others.find(|other| other.takeover == recommended)?.times.year;
    let current_downtime = result.times.as_ref()?.year;
    Some(format!(
        " Its yearly downtime would then be {} instead of {}.",
        with_range(&new_downtime),
        with_range(&current_downtime)
    ))
}
