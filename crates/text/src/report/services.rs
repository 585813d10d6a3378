//! Describes the downtime of each service, and how to reduce it.

use headroom_analysis::advice::spare_value::cluster_cost;
use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::service::{
    OPERATOR_RESPONSE, ServiceAnswer, SiteFailureOutcome, hang_detection, load_balancer_detection,
};
use headroom_assess::assess::Assessment;
use headroom_model::base::Status;
use headroom_model::model::{Plan, Service, SharedDisk, Takeover, VmGroup};
use headroom_model::settings::service::{groups, restarts_from_copy};
use headroom_model::units::count;
use headroom_solver::cluster::{Vm, VmIndex};

use super::FailureModel;
use super::blocks::{Block, Cell, Details, Row, Table};
use super::migration::{rounded, with_range};
use super::protection::{
    EVENTS, compare_protections, cost_header, downtime_cells, downtime_cost_cell, recommendation,
    site_failure_cell, site_failure_conditions,
};
use crate::report::words::hosts;

/// A row for each service. `None` if the plan has no services.
pub fn describe_services(analysis: &Analysis) -> Option<Table> {
    let (plan, assessment) = (analysis.plan(), analysis.overview()?.assessment());
    let has_price = |service: &Service| service.outage_hour.is_some();
    let is_priced = plan.services.iter().any(has_price);
    let total_host_cost = is_priced.then(|| cluster_cost(plan, assessment)).flatten();
    let rows: Vec<Row> = plan
        .services
        .iter()
        .zip(analysis.services())
        .map(|(service, result)| service_row(plan, service, result, assessment, total_host_cost))
        .collect();
    let [patched, crashes, host_patched, fails, site_fails] = EVENTS;
    let headers =
        ["Service", "Nodes", patched, crashes, host_patched, fails, site_fails, "Per year"];
    let mut table = Table::new("Service downtime", headers, rows);
    if is_priced {
        table.heads.push(cost_header(plan));
    }
    (!table.rows.is_empty()).then_some(table)
}

/// The downtime of one service, with notes and alternative protections in the row's details.
fn service_row(
    plan: &Plan,
    service: &Service,
    result: &ServiceAnswer,
    assessment: &Assessment,
    total_host_cost: Option<f64>,
) -> Row {
    let nodes = format!("{}, {} needed", count(result.nodes.into()), count(result.needed.into()));
    let name = service.name.as_str();
    let mut cells = vec![Cell::from(name), Cell::from(nodes)];
    match &result.times {
        Some(times) => {
            let [event_cells @ .., year] = downtime_cells(times);
            cells.extend(event_cells);
            let site_cell = site_failure_cell(
                &result.site,
                &site_failure_conditions(&result.site, result, assessment),
            );
            cells.extend([site_cell, year]);
            cells.extend(downtime_cost_cell(service, &times.year));
        }
        None => {
            cells.push(Cell::with_status("down now (too few nodes running)", Status::Broken));
            cells.resize(EVENTS.len() + 3, Cell::default());
        }
    }
    let mut blocks: Vec<Block> =
        notes(plan, service, result, assessment).into_iter().map(Block::Note).collect();
    if !result.others.is_empty() {
        blocks.extend(compare_protections(plan, service, result, assessment, total_host_cost));
    }
    Row {
        cells,
        details: Some(Details { summary: "Improvements".to_owned(), blocks }),
        ..Row::default()
    }
}

/// Names a failure within the target after which too few VMs of a service can restart.
fn stays_down_note(
    plan: &Plan,
    service: &Service,
    result: &ServiceAnswer,
    assessment: &Assessment,
) -> Option<String> {
    let cluster = &assessment.cluster;
    // For each VM group, the sorted indices of the members that belong to the service.
    let members = plan.vms.iter().map(|group| service.members(group));
    let members: Vec<Vec<u32>> = members.collect();
    let is_member = |vm: &VmIndex| {
        let Vm { group, member, .. } = &cluster.vms[*vm];
        members[*group].binary_search(member).is_ok()
    };
    let levels = assessment.capacity_only().levels.iter();
    let levels = levels.filter(|level| level.failures <= cluster.failures);
    let mut worst_sets = levels.filter_map(|level| level.worst.as_ref());
    let set = worst_sets.find(|set| {
        let vms = set.left_over.iter().flat_map(|unit| &cluster.unit(*unit).vms);
        let nodes_down = vms.filter(|vm| is_member(vm)).count() as u32;
        nodes_down > result.nodes.saturating_sub(result.needed)
    })?;
    let when = if set.hosts.is_empty() {
        "Even without a failure".to_owned()
    } else {
        format!("After the failure of {}", hosts(cluster, &set.hosts))
    };
    let outcome = match set.reason {
        Some(_) => "stays down",
        None => "may stay down",
    };
    Some(format!("{when}, the service {outcome}. See “Failures”."))
}

/// The recommended protection, followed by the service's risks and the assumptions behind its
/// times.
fn notes(
    plan: &Plan,
    service: &Service,
    result: &ServiceAnswer,
    assessment: &Assessment,
) -> Vec<String> {
    let takeover = result.settings.takeover.value;
    let mut notes = vec![recommendation(plan, service, result)];
    if result.has_wrong_disk {
        notes.push(format!(
            "{} does not support this type of shared disk for guest clusters. The VMs restart \
             instead of failing over.",
            plan.platform_facts().name
        ));
    }
    notes.extend(stays_down_note(plan, service, result, assessment));
    if let Some(location) = &result.stops_with {
        notes.push(format!(
            "If {location} fails, the service stops until its VMs restart, because too many of \
             them run there. Move one of them, and add an anti-affinity rule."
        ));
    } else if result.goes_on_after > 0 {
        let placement_caveat = if result.is_placed {
            ""
        } else {
            " This applies to the proposed placement. Add an anti-affinity rule to guarantee it."
        };
        notes.push(format!(
            "The service keeps running if any {} fail{}{}.{placement_caveat}",
            FailureModel::from_cluster(&assessment.cluster).counted(result.goes_on_after.into()),
            if result.goes_on_after == 1 { "s" } else { "" },
            conditions(service, result, assessment)
        ));
    }
    if takeover == Takeover::LoadBalancer {
        notes.push(format!(
            "The load balancer detects an unresponsive node after {}. See “Operations”.",
            with_range(&load_balancer_detection(plan))
        ));
    }
    if let Some(condition) = site_failure_conditions(&result.site, result, assessment) {
        notes.push(format!("The service survives a site failure only if {condition}."));
    }
    match result.site {
        SiteFailureOutcome::Elsewhere(_) => notes.push(
            "If a site fails, the nodes outside the cluster keep running, provided that they are \
             at another site."
                .to_owned(),
        ),
        SiteFailureOutcome::Replica { lost, back } => notes.push(format!(
            "If a site fails, the replica is started manually and is up after {}. This assumes \
             {} for an operator to respond, and that the VMs start one at a time. Up to {} of \
             changes may be lost.",
            with_range(&back),
            rounded::time(OPERATOR_RESPONSE[0]),
            rounded::time(lost)
        )),
        _ => {}
    }
    if takeover == Takeover::HostCluster && restarts_from_copy(plan, service) {
        notes.push(
            "A VM that restarts on another host uses a replica of its disks, and loses any \
             changes that were not yet replicated."
                .to_owned(),
        );
    }
    if takeover != Takeover::HostCluster && groups(plan, service).any(VmGroup::could_restart) {
        notes.push(
            "No failover capacity is reserved for the service's VMs, because HA does not restart \
             them. Times that involve a restart assume that capacity is available."
                .to_owned(),
        );
    }
    if matches!(takeover, Takeover::HostCluster | Takeover::Nothing) {
        notes.push(hung_guest_note(plan, service, takeover));
    }
    notes.push(
        "The yearly total includes patches, crashes and host failures, but not site failures."
            .to_owned(),
    );
    notes
}

/// A ", provided that …" clause with the conditions that failover to another guest needs and that
/// the plan does not confirm. Empty if there are none.
fn conditions(service: &Service, result: &ServiceAnswer, assessment: &Assessment) -> String {
    let without_witness = assessment.ground.quorum.without_assumed_witness();
    let needs_assumed_witness = without_witness
        .is_some_and(|quorum| quorum.tolerated_failures() < Some(result.goes_on_after));
    let cluster_witness = needs_assumed_witness.then_some("the cluster has a witness");
    let is_clustered = result.settings.takeover.value == Takeover::GuestCluster;
    let is_disk_unspecified = service.shared_disk.unwrap_or_default() == SharedDisk::NotTold;
    let guest_witness = (result.needs_witness && service.has_witness.is_none())
        .then_some("the guest cluster has a witness");
    let disk =
        (is_clustered && is_disk_unspecified).then_some("any shared disk is of a supported type");
    let conditions = [cluster_witness, guest_witness, disk].into_iter().flatten();
    let conditions: Vec<&str> = conditions.collect();
    if conditions.is_empty() {
        String::new()
    } else {
        format!(", provided that {}", conditions.join(" and "))
    }
}

/// States the assumed time until a hung guest restarts, with its source.
fn hung_guest_note(plan: &Plan, service: &Service, takeover: Takeover) -> String {
    let monitoring_timeout = plan.platform.failover().guest_silence;
    let time = with_range(&hang_detection(plan, service, takeover));
    match service.is_monitored {
        _ if takeover == Takeover::Nothing => {
            format!("No cluster restarts a hung guest. A manual restart is assumed to take {time}.")
        }
        Some(true) => {
            format!("A hung guest is restarted after {time} ({}).", monitoring_timeout.source)
        }
        Some(false) => {
            format!("The application is not monitored. A manual restart is assumed to take {time}.")
        }
        None => format!(
            "Application monitoring is not specified. A hung guest is assumed to restart after {}. \
             Without monitoring, an operator may need about {} more.",
            rounded::time(monitoring_timeout.value),
            rounded::time(OPERATOR_RESPONSE[0])
        ),
    }
}
