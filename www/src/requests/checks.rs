//! Worker requests for the Checks tab: storage capacity and readiness.

use headroom_analysis::readiness;
use headroom_analysis::readiness::{Finding, Severity, State};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Plan;
use headroom_model::units::DiskSpace;
use headroom_solver::survival::QuorumAndStorage;
use headroom_solver::survival::storage::Pool;
use headroom_solver::validate;
use headroom_text::report::blocks::Table;
use headroom_text::report::input::InputPlace;
use headroom_text::report::{FailureModel, services};
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::shared::Shared;

/// The utilization of each storage pool whose size is known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StorageUse;

/// The utilization of a pool.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PoolUse {
    /// The name, which may be empty.
    pub name: String,
    /// The utilization now and, for storage on the hosts, after the target failures.
    pub meters: Vec<SpaceUse>,
}

/// The used share of the usable space in one scenario.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SpaceUse {
    /// The label of the scenario, such as "Now".
    pub scenario: String,
    /// `None` if no space is usable.
    pub share: Option<f64>,
    /// The amounts, or why there are none.
    pub amounts: String,
}

impl WorkerRequest for StorageUse {
    type Response = Vec<PoolUse>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let Some(cluster) = validate::check(cache.analysis().plan()).cluster else {
            return Vec::new();
        };
        let pools = QuorumAndStorage::from_cluster(&cluster).data.into_iter();
        let pools = pools.flat_map(|storage| storage.pools);
        pools
            .filter_map(|pool| {
                pool_use(&pool, FailureModel::from_cluster(&cluster), cluster.failures)
            })
            .collect()
    }
}

/// Returns `None` if the usable size of the pool is unknown.
fn pool_use(pool: &Pool, failure_model: FailureModel, failures: u32) -> Option<PoolUse> {
    let used = pool.storage.used;
    let meter = |scenario: String, usable: Option<DiskSpace>| SpaceUse {
        scenario,
        share: (usable.filter(|usable| usable.bytes() > 0))
            .map(|usable| used.bytes() as f64 / usable.bytes() as f64),
        amounts: usable.map_or("Too few hosts remain to rebuild all copies".to_owned(), |usable| {
            let [used, usable] = DiskSpace::compared([used, usable]);
            format!("{used} of {usable}")
        }),
    };
    let mut meters = vec![meter("Now".to_owned(), Some(pool.usable(0)?))];
    if failures > 0 && !pool.is_external() {
        let scenario = format!("Rebuilt after {}", failure_model.events(failures));
        meters.push(meter(scenario, pool.usable(failures)));
    }
    Some(PoolUse { name: pool.storage.name.clone(), meters })
}

/// The readiness check whose result is the status, which every view already shows.
const REPEATS_VERDICT: &str = "N2";

/// The results of the readiness checks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckReadiness;

/// The result of [`CheckReadiness`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Checklist {
    /// The checks by area, and within it by severity.
    pub items: Vec<ChecklistItem>,
    /// The check codes in the plan's readiness answers that match no check.
    pub unknown_codes: Vec<String>,
    /// The downtime of each service, if the plan has any.
    pub services: Option<Shared<Table>>,
}

/// The result of a readiness check. Failures are ordered from the most severe.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum CheckOutcome {
    Error,
    Warning,
    Advice,
    Unanswered,
    Accepted,
    Passed,
}

/// A readiness check with its result.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ChecklistItem {
    pub code: String,
    pub area: String,
    pub requirement: String,
    pub outcome: CheckOutcome,
    /// The evidence from the plan, which may be empty.
    pub finding: String,
    pub risk: String,
    pub fix: String,
    pub source: String,
    /// The field that decides the check, if there is one.
    pub input: Option<InputPlace>,
}

impl WorkerRequest for CheckReadiness {
    type Response = Option<Checklist>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.analysis();
        let plan = analysis.overview()?.plan();
        let mut findings = analysis.readiness().to_vec();
        findings.retain(|finding| finding.check.code != REPEATS_VERDICT);
        sort_by_key(&mut findings, |finding| (finding.level as u8, finding.check.severity));
        let unknown = readiness::unknown_codes(plan).into_iter();
        Some(Checklist {
            items: findings.iter().map(|finding| checklist_item(plan, finding)).collect(),
            unknown_codes: unknown.map(|code| code.to_string()).collect(),
            services: services::describe_services(analysis).map(Shared::new),
        })
    }
}

fn checklist_item(plan: &Plan, finding: &Finding) -> ChecklistItem {
    let check = &finding.check;
    ChecklistItem {
        code: check.code.to_owned(),
        area: finding.level.name().to_owned(),
        requirement: check.title.to_owned(),
        outcome: match (&finding.state, check.severity) {
            (State::Missing, Severity::Error) => CheckOutcome::Error,
            (State::Missing, Severity::Warning) => CheckOutcome::Warning,
            (State::Missing, Severity::Advice) => CheckOutcome::Advice,
            (State::NotTold, _) => CheckOutcome::Unanswered,
            (State::Accepted(_), _) => CheckOutcome::Accepted,
            (State::Met, _) => CheckOutcome::Passed,
        },
        finding: match &finding.state {
            State::Accepted(reason) => reason.clone(),
            _ => finding.found.clone(),
        },
        risk: check.why.to_owned(),
        fix: check.remedy_on(plan.platform).to_owned(),
        source: check.source.to_owned(),
        input: finding.place.as_ref().and_then(InputPlace::from_place),
    }
}
