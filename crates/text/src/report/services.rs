//! What people use: how long is each service away, and what would help?

use super::Loss;
use super::blocks::{Block, Cell, Details, Row, Table};
use super::migration::with_range;
use super::protection::{EVENTS, advised, compared, figures, if_a_site_fails, lost, lost_in, site};
use crate::advice::worth::of_all_hosts;
use crate::analysis::Analysis;
use crate::assess::Answers;
use crate::base::Status;
use crate::cluster::{Vm, VmIndex};
use crate::model::{Plan, Service, SharedDisk, Takeover, VmGroup};
use crate::outage::service::{CALLED, ServiceAnswer, SiteLoss, until_noticed, until_restarted};
use crate::report::words::hosts;
use crate::settings::Effort;
use crate::settings::service::{groups, restarts_from_copy};
use crate::units::{count, duration, shown};

/// A row for each service; nothing where the plan names none.
pub fn services(plan: &Plan, answers: &Answers) -> Option<Table> {
    describe_services(&Analysis::from_answers(plan, answers, Effort::QUICK))
}

pub(super) fn describe_services(analysis: &Analysis) -> Option<Table> {
    let (plan, answers) = (analysis.plan(), analysis.answers()?);
    let has_price = |service: &Service| service.outage_hour.is_some();
    let is_priced = plan.services.iter().any(has_price);
    let of_all_hosts = is_priced.then(|| of_all_hosts(plan, answers)).flatten();
    let rows: Vec<Row> = plan
        .services
        .iter()
        .zip(analysis.services())
        .map(|(service, one)| of_service(plan, service, one, answers, of_all_hosts))
        .collect();
    let [patched, crashes, host_patched, fails, site] = EVENTS;
    let heads = [
        "Service",
        "Nodes",
        patched,
        crashes,
        host_patched,
        fails,
        site,
        "In a year",
    ];
    let mut table = Table::new("Downtime of services", heads, rows);
    if is_priced {
        table.heads.push(lost(plan));
    }
    (!table.rows.is_empty()).then_some(table)
}

fn of_service(
    plan: &Plan,
    service: &Service,
    one: &ServiceAnswer,
    answers: &Answers,
    of_all_hosts: Option<f64>,
) -> Row {
    let nodes = format!(
        "{}, {} needed",
        count(one.nodes.into()),
        count(one.needed.into())
    );
    let name = service.name.as_str();
    let mut cells = vec![Cell::from(name), Cell::from(nodes)];
    match &one.times {
        Some(times) => {
            let [of_events @ .., year] = figures(times);
            cells.extend(of_events);
            let of_site = site(&one.site, &if_a_site_fails(&one.site, one, answers));
            cells.extend([of_site, year]);
            cells.extend(lost_in(service, &times.year));
        }
        None => {
            cells.push(Cell::toned("down now: too few nodes run", Status::Broken));
            cells.resize(EVENTS.len() + 3, Cell::default());
        }
    }
    let mut blocks: Vec<Block> = notes(plan, service, one, answers)
        .into_iter()
        .map(Block::Note)
        .collect();
    if !one.others.is_empty() {
        blocks.extend(compared(plan, service, one, answers, of_all_hosts));
    }
    Row {
        cells,
        details: Some(Details {
            summary: format!("What would help {}", shown(name)),
            blocks,
        }),
        ..Row::default()
    }
}

/// After which failures that are to be tolerated too few VMs of a service find room.
fn stays_down(
    plan: &Plan,
    service: &Service,
    one: &ServiceAnswer,
    answers: &Answers,
) -> Option<String> {
    let cluster = &answers.cluster;
    let members = plan.vms.iter().map(|group| service.members(group));
    let members: Vec<Vec<u32>> = members.collect();
    let is_own = |vm: &VmIndex| {
        let Vm { group, member, .. } = &cluster.vms[*vm];
        members[*group].binary_search(member).is_ok()
    };
    let levels = answers.levels.iter();
    let levels = levels.filter(|level| level.failures <= cluster.failures);
    let mut worst = levels.filter_map(|level| level.worst.as_ref());
    let set = worst.find(|set| {
        let vms = set
            .left_over
            .iter()
            .flat_map(|unit| &cluster.unit(*unit).vms);
        let lost = vms.filter(|vm| is_own(vm)).count() as u32;
        lost > one.nodes.saturating_sub(one.needed)
    })?;
    let when = if set.hosts.is_empty() {
        "Before any host fails".to_owned()
    } else {
        format!("After the loss of {}", hosts(cluster, &set.hosts))
    };
    let stays = match set.reason {
        Some(_) => "stays down",
        None => "may stay down",
    };
    Some(format!("{when} it {stays}: see “Failures”."))
}

fn notes(plan: &Plan, service: &Service, one: &ServiceAnswer, answers: &Answers) -> Vec<String> {
    let takeover = one.settings.takeover.value;
    let mut notes = vec![advised(plan, service, one)];
    if one.has_wrong_disk {
        notes.push(format!(
            "Its nodes share a disk that {} does not support for that: none takes over, and the VMs restart instead.",
            plan.platform_facts().name
        ));
    }
    notes.extend(stays_down(plan, service, one, answers));
    if let Some(place) = &one.stops_with {
        notes.push(format!(
            "Too many of its VMs run in one place: without {place} it stops until they restart. Move \
             one of them elsewhere, and keep them apart."
        ));
    } else if one.goes_on_after > 0 {
        let placed = if one.is_placed {
            ""
        } else {
            ", where Headroom has placed its VMs: a rule that keeps them apart makes that sure"
        };
        notes.push(format!(
            "It goes on without a restart while any {} fail{}{}{placed}.",
            Loss::of(&answers.cluster).counted(one.goes_on_after.into()),
            if one.goes_on_after == 1 { "s" } else { "" },
            conditions(service, one, answers)
        ));
    }
    if takeover == Takeover::LoadBalancer {
        notes.push(format!(
            "The load balancer notices a silent node after {}: see “Operations”.",
            with_range(&until_noticed(plan))
        ));
    }
    if let Some(only) = if_a_site_fails(&one.site, one, answers) {
        notes.push(format!("It outlives the loss of a site only if {only}."));
    }
    match one.site {
        SiteLoss::Elsewhere(_) => notes.push(
            "When a site fails, its nodes outside of the cluster go on, if they stand elsewhere.".to_owned(),
        ),
        SiteLoss::Replica { lost, back } => notes.push(format!(
            "When a site fails, somebody starts the replica by hand, and it answers after {}: {} until somebody is \
             called and has decided are assumed, then one VM after another starts. The changes of the last {} may \
             be lost.",
            with_range(&back),
            duration(CALLED[0]),
            duration(lost)
        )),
        _ => {}
    }
    if takeover == Takeover::HostCluster && restarts_from_copy(plan, service) {
        notes.push(
            "A VM that restarts on another host finds a copy of its disks there: changes that are not copied yet \
             are lost."
                .to_owned(),
        );
    }
    if takeover != Takeover::HostCluster && groups(plan, service).any(VmGroup::could_restart) {
        notes.push(
            "No room is kept for its VMs on other hosts, as they do not restart now: the times with a restart hold \
             where there is some."
                .to_owned(),
        );
    }
    if matches!(takeover, Takeover::HostCluster | Takeover::Nothing) {
        notes.push(until_it_restarts(plan, service, takeover));
    }
    notes
        .push("A year is made of patches, crashes and failures of hosts, not of sites.".to_owned());
    notes
}

/// On what it depends that another guest takes over, as far as nobody has told.
fn conditions(service: &Service, one: &ServiceAnswer, answers: &Answers) -> String {
    let without = answers.ground.quorum.without_assumed_witness();
    let is_assumed = without.is_some_and(|votes| votes.survived() < Some(one.goes_on_after));
    let of_cluster = is_assumed.then_some("the cluster has a witness");
    let is_clustered = one.settings.takeover.value == Takeover::GuestCluster;
    let is_open = service.shared_disk.unwrap_or_default() == SharedDisk::NotTold;
    let witness = (one.needs_witness && service.has_witness.is_none())
        .then_some("a witness votes beside its guests");
    let disk =
        (is_clustered && is_open).then_some("a disk that its guests share is of a kind for that");
    let conditions = [of_cluster, witness, disk].into_iter().flatten();
    let conditions: Vec<&str> = conditions.collect();
    if conditions.is_empty() {
        String::new()
    } else {
        format!(", if {}", conditions.join(" and "))
    }
}

/// What is counted until a guest that hangs restarts, and where that was read.
fn until_it_restarts(plan: &Plan, service: &Service, takeover: Takeover) -> String {
    let silence = plan.platform.failover().guest_silence;
    let time = with_range(&until_restarted(plan, service, takeover));
    match service.is_monitored {
        _ if takeover == Takeover::Nothing => format!(
            "No cluster restarts a guest that hangs: until somebody calls and it is restarted, {time} are assumed."
        ),
        Some(true) => format!(
            "A guest that hangs is restarted after {time} ({}).",
            silence.source
        ),
        Some(false) => format!(
            "Nobody looks at its application: until somebody calls and it is restarted, {time} are assumed."
        ),
        None => format!(
            "Whether its application is monitored is not told: one that hangs is counted as restarted after {}, \
             and may be away until somebody calls, some {} later.",
            duration(silence.value),
            duration(CALLED[0])
        ),
    }
}
