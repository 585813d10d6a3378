//! Describes which hosts can be powered off overnight, and the savings.

use headroom_analysis::advice::power_off::{
    Obstacle, PowerOffAdvice, PoweredOff, needs_storage_type,
};
use headroom_analysis::rules::power_off::max_powered_off_for;
use headroom_assess::assess::checks::CheckState;
use headroom_model::base::words::{capitalized, counted, list};
use headroom_model::model::{Plan, PlatformId, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{count, excerpt, fixed};
use headroom_solver::cluster::HostIndex;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{Cause, Health, QuorumAndStorage};

use super::super::FailureModel;
use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::caveats::STORAGE_NOT_CHECKED;
use super::super::caveats::{limit_clause, location_clause};
use super::super::headroom::tolerance_condition;
use super::super::money::{currency, rounded};
use super::super::quorum::assumed_witness_note;
use super::hosts::why_too_few;
use super::outcome::verdict_line;
use crate::report::migration::effects;

const OFF_HOURS_PER_DAY: u64 = 10;
const DAYS_PER_YEAR: u64 = 365;
/// Longer host lists are abbreviated.
const MAX_NAMED_HOSTS: usize = 6;

/// Describes the hosts that can be powered off together, and the savings.
pub fn power_off(
    plan: &Plan,
    power_off: &PowerOffAdvice,
    obstacle: Option<&Obstacle>,
) -> TextSection {
    let condition = tolerance_condition(FailureModel::from_plan(plan), power_off.failures);
    let in_service = counted(power_off.serving.into(), "host", "hosts");
    let is_storage_unspecified = plan.storage_kinds().all(|kind| kind == StorageKind::NotTold);
    if needs_storage_type(plan) {
        let headline = format!(
            "The storage type is needed to decide how many hosts can be powered off {condition}. On {}, \
             the hosts store the VM disks, so powering one off takes its copies offline.",
            plan.platform_facts().name
        );
        let remedy = "Specify the storage type under “Shared storage”.".to_owned();
        return TextSection::new(headline, [remedy]);
    }
    let Some(PoweredOff { plan: changed_plan, assessment, summary }) = &power_off.then else {
        return TextSection::new(
            format!(
                "No host was found that can be powered off {condition}. {}",
                limiting_reason(power_off, obstacle)
            )
            .trim_end()
            .to_owned(),
            scvmm_note(plan, power_off),
        );
    };
    let off_count = power_off.hosts.len() as u64;
    let mut headline = format!(
        "{0} of {in_service} ({1}) can be powered off at night {condition}.",
        count(off_count),
        list(&power_off.hosts, MAX_NAMED_HOSTS)
    );
    if is_storage_unspecified {
        headline = format!("{headline} {STORAGE_NOT_CHECKED}");
    }
    let is_off = |host: &HostIndex| power_off.hosts.contains(&assessment.cluster.host_name(*host));
    let off_hosts: Vec<HostIndex> = assessment.cluster.host_indices().filter(is_off).collect();
    if let Some(assumption) =
        assumed_witness_note(&assessment.ground.quorum, &off_hosts, power_off.failures)
    {
        headline = format!("{headline} {assumption}");
    }
    let moves = power_off.moves.as_ref().filter(|(_, moves)| !moves.steps.is_empty());
    if let Some((_, moves)) = moves {
        headline = format!(
            "{headline} This needs the {} in the details.",
            counted(moves.steps.len() as u64, "move", "moves")
        );
    }
    let row = Row {
        details: moves.map(|(cluster, moves)| super::move_steps::move_details(cluster, moves)),
        changed: Some(Box::new(changed_plan.clone())),
        ..Row::from(vec![
            Cell::from(list(&power_off.hosts, MAX_NAMED_HOSTS)),
            verdict_line(summary).into(),
            yearly_savings(plan, power_off).into(),
        ])
    };
    let table = Table::new("Hosts to power off", ["Hosts", "Result", "Yearly savings"], [row]);
    let notes = [
        limiting_reason(power_off, obstacle),
        format!(
            "Savings are the idle power and cooling of these hosts for {OFF_HOURS_PER_DAY} hours each night. Their \
             VMs migrate to other hosts first, and return afterward. A VM that cannot migrate live is \
             interrupted both times."
        ),
    ];
    let notes = notes
        .into_iter()
        .chain(effects::moves_warning(changed_plan, &assessment.migration))
        .chain(scvmm_note(plan, power_off))
        .filter(|note| !note.is_empty());
    TextSection {
        headline,
        blocks: [Block::Table(table)].into_iter().chain(notes.map(Block::Note)).collect(),
    }
}

/// Explains why no more hosts can be powered off. Empty if no larger number was rejected.
fn limiting_reason(power_off: &PowerOffAdvice, obstacle: Option<&Obstacle>) -> String {
    let Some(rejected) = &power_off.found.above else {
        return String::new();
    };
    let quorum_and_storage = QuorumAndStorage::from_cluster(&rejected.tried.cluster);
    let reason = match (&rejected.tried.answer, power_off.too_many.cause()) {
        (Answer::Impossible(_), _) => why_too_few(&rejected.tried),
        (_, None) => obstacle.map_or_else(
            || why_too_few(&rejected.tried),
            |obstacle| capitalized(&describe_obstacle(obstacle)),
        ),
        // The target is also missed with all hosts on.
        _ if power_off.tried.is_empty() => limit_clause(&quorum_and_storage, power_off.failures)
            .map_or(String::new(), |reason| format!("With all hosts on, {reason}.")),
        _ if power_off.too_many.overall() == Health::IfElsewhere => {
            let reason =
                location_clause(&quorum_and_storage, power_off.too_many, power_off.failures);
            format!("{}.", capitalized(&reason))
        }
        (_, Some(Cause::Votes)) => "The remaining hosts could lose quorum.".to_owned(),
        (_, Some(Cause::Data)) => {
            "Storage could become unavailable, because the copies on those hosts are offline."
                .to_owned()
        }
    };
    match power_off.tried.as_slice() {
        [] => reason,
        hosts => {
            format!("Powering off {} is not recommended. {reason}", list(hosts, MAX_NAMED_HOSTS))
        }
    }
}

fn describe_obstacle(obstacle: &Obstacle) -> String {
    match obstacle {
        Obstacle::NoHost(vm) => format!("no remaining host may run {}.", excerpt(vm)),
        Obstacle::Processor(vm) => format!(
            "too few hosts with a compatible CPU would remain for {} and the other VMs on its CPU type. A running VM \
             cannot migrate to an incompatible CPU.",
            excerpt(vm)
        ),
        Obstacle::Service(service) => {
            format!("the nodes of service {} would be spread over fewer hosts.", excerpt(service))
        }
        Obstacle::Check(check) => {
            let state = match check.state {
                CheckState::Fail => "fail",
                _ => "be unconfirmed",
            };
            format!("the {} check would {state}. {}", check.kind.word().phrase, check.finding)
        }
        Obstacle::AntiAffinity(rule) => format!(
            "the VMs of anti-affinity rule “{}” would be less widely spread.",
            excerpt(rule)
        ),
    }
}

/// Formats the energy saved and, given a price, its cost, such as `1.4 MWh, 280 EUR`.
fn yearly_savings(plan: &Plan, power_off: &PowerOffAdvice) -> String {
    let megawatt_hours = (power_off.watts * OFF_HOURS_PER_DAY * DAYS_PER_YEAR) as f64 / 1e6;
    let energy = format!("{} MWh", fixed(megawatt_hours, 1));
    let Some(price) = plan.costs.megawatt_hour else {
        return energy;
    };
    let price = rounded(f64::from(price) * megawatt_hours);
    let currency = currency(plan).map_or(String::new(), |currency| format!(" {currency}"));
    format!("{energy}, {price}{currency}")
}

/// Describes the power optimization of Virtual Machine Manager, and core parking.
fn scvmm_note(plan: &Plan, power_off: &PowerOffAdvice) -> Option<String> {
    let [max_off, max_off_if_creator] = max_powered_off_for(plan.platform, power_off.serving)?;
    let creator_clause = if max_off_if_creator > max_off {
        format!(" ({} if it created the cluster)", count(max_off_if_creator.into()))
    } else {
        String::new()
    };
    // Core parking was introduced in Windows Server 2008 R2.
    let core_parking = match plan.platform {
        PlatformId::HyperV2008 => "",
        _ => " Hosts that stay on can park idle cores under the Balanced power plan.",
    };
    Some(format!(
        "Virtual Machine Manager would power off at most {}{creator_clause}.{core_parking}",
        counted(max_off.into(), "host", "hosts")
    ))
}
