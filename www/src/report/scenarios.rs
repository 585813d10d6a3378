//! Lists the failures within a plan's target, the worst first.

use std::cmp::Reverse;

use headroom::base::Status;
use headroom::base::sorting::sort_by_key;
use headroom::cluster::{Dimension, FailureUnit, HostIndex};
use headroom::report::Loss;
use headroom::report::words::vms_of;
use headroom::scheduler::RestartState;
use headroom::settings::Effort;
use headroom::survival::{FailingSet, PlacementState, Sets, Verdict, failing_set};
use serde::{Deserialize, Serialize};

use super::failure::{Finding, Simulation, is_same, numbers};

/// The most failures that are evaluated, in addition to those that the verdict names.
const MAX_SCENARIOS: usize = 64;

/// One failure with its results.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scenario {
    /// The numbers of the failed hosts, from 1.
    pub hosts: Vec<u32>,
    /// The names of the failed hosts, fault domains or sites.
    pub names: Vec<String>,
    pub fit: Finding,
    pub scheduler: Finding,
}

impl Scenario {
    /// The result that decides whether the cluster recovers.
    pub fn finding(&self) -> &Finding {
        if severity(self.fit.tone) >= severity(self.scheduler.tone).max(1) {
            &self.fit
        } else {
            &self.scheduler
        }
    }
}

/// Failures of one size.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Scenarios {
    /// What fails, such as "2 hosts".
    pub size: String,
    /// Whether the plan has to survive no failure at all.
    pub is_beyond_target: bool,
    /// The number of possible failures, which may exceed the number of listed ones.
    pub total: u64,
    /// The worst first.
    pub list: Vec<Scenario>,
}

fn severity(tone: Status) -> u8 {
    match tone {
        Status::Ok | Status::Tight => 0,
        Status::Unknown => 1,
        Status::Broken => 2,
    }
}

impl Scenarios {
    /// Evaluates the failures of the target's size, or of a smaller size if that already fails.
    pub fn new(simulation: &Simulation) -> Scenarios {
        let (answers, cluster) = (simulation.answers, simulation.cluster());
        let (verdict, level) = answers.capacity_in(simulation.levels);
        let size = level
            .map_or(answers.target(), |level| level.failures)
            .max(1);
        let is_covered = !simulation.levels.is_empty() && size <= answers.target();
        let all_fit = is_covered && verdict == Verdict::Survives;
        let all_restart = is_covered && answers.restart.state == RestartState::Pass;
        let named = simulation.named_failure();
        let finding = answers.restart.finding.as_ref().filter(|_| is_covered);
        let mut sets = Vec::from_iter(named.map(|named| named.hosts.clone()));
        sets.extend(finding.map(|finding| finding.failed.clone()));
        sets.extend(demanding_sets(simulation, size as usize));
        let state = PlacementState::new(cluster, simulation.placement);
        let mut ranked: Vec<(_, Scenario)> = Vec::new();
        for mut hosts in sets {
            sort_by_key(&mut hosts, |host| *host);
            if ranked
                .iter()
                .any(|(_, known)| known.hosts == numbers(&hosts))
            {
                continue;
            }
            let named = named.filter(|named| is_same(&named.hosts, &hosts));
            let failing = match named {
                Some(named) => Some(named.clone()),
                None if all_fit || simulation.existing_problem().is_some() => None,
                None => failing_set(&state, hosts.clone(), Effort::INTERACTIVE),
            };
            let scenario = evaluate(simulation, &hosts, failing.as_ref(), all_restart);
            let rank = Reverse((
                severity(scenario.finding().tone),
                named.is_some(),
                finding.is_some_and(|finding| is_same(&finding.failed, &hosts)),
                failing.map_or(0, |failing| failing.left_over_memory),
                Reverse(ranked.len()),
            ));
            ranked.push((rank, scenario));
        }
        sort_by_key(&mut ranked, |(rank, _)| *rank);
        Scenarios {
            size: Loss::of(cluster).counted(size.into()),
            is_beyond_target: size > answers.target(),
            total: Sets::of(&cluster.failure_units, size as usize).total(),
            list: ranked.into_iter().map(|(_, scenario)| scenario).collect(),
        }
    }
}

/// Each failure unit together with the most demanding others, the most demanding set first. A unit is
/// the more demanding the less free memory its failure leaves, and among equals the fuller it is.
fn demanding_sets(simulation: &Simulation, size: usize) -> Vec<Vec<HostIndex>> {
    let cluster = simulation.cluster();
    let mut loads = vec![(0_i64, 0_i64); cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        if let Some(host) = simulation.placement.host_of(unit) {
            let kind = cluster.kind_of(unit);
            loads[host].0 += kind.running.demand[Dimension::Memory];
            loads[host].1 += kind.restart.demand[Dimension::Memory];
        }
    }
    let mut units: Vec<&FailureUnit> = cluster.failure_units.iter().collect();
    sort_by_key(&mut units, |unit| {
        let (mut lost, mut restarting) = (0_i64, 0_i64);
        for host in &unit.hosts {
            let (running, restart) = loads[*host];
            lost += cluster.host(*host).capacity[Dimension::Memory] - running + restart;
            restarting += restart;
        }
        (-lost, -restarting, unit.hosts.first().copied())
    });
    let set = |unit: &&FailureUnit| {
        let others = units.iter().filter(|other| *other != unit).take(size - 1);
        others
            .chain([unit])
            .flat_map(|unit| unit.hosts.clone())
            .collect()
    };
    units.iter().take(MAX_SCENARIOS).map(set).collect()
}

fn evaluate(
    simulation: &Simulation,
    hosts: &[HostIndex],
    failing: Option<&FailingSet>,
    all_restart: bool,
) -> Scenario {
    let cluster = simulation.cluster();
    let verdict = match failing {
        None => Verdict::Survives,
        Some(failing) if failing.reason.is_some() => Verdict::Fails,
        Some(_) => Verdict::Undecided,
    };
    let down = failing.map_or(0, |failing| vms_of(cluster, &failing.left_over, false));
    let health = simulation.health(hosts);
    let prediction =
        (!all_restart && !simulation.is_ha_off()).then(|| simulation.prediction(hosts));
    let name = |unit: &FailureUnit| {
        let host = || Some(simulation.shorten(&cluster.host_name(*unit.hosts.first()?)));
        unit.name.clone().or_else(host)
    };
    Scenario {
        hosts: numbers(hosts),
        names: simulation
            .units(hosts)
            .into_iter()
            .filter_map(name)
            .collect(),
        fit: simulation.fit(health, verdict, down),
        scheduler: simulation.scheduled(health, verdict, prediction.as_ref()),
    }
}
