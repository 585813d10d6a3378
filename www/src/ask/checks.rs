//! Worker requests for the Checks tab: storage capacity, readiness and vendor rules.

use headroom::analysis::Scope;
use headroom::base::sorting::sort_by_key;
use headroom::base::words::{are, list, verb};
use headroom::model::Plan;
use headroom::readiness::{self, Finding, Severity, State};
use headroom::report::blocks::Table;
use headroom::report::input::InputPlace;
use headroom::report::readiness::scorecard;
use headroom::rules::{Agreement, Compared, Says};
use headroom::survival::storage::Pool;
use headroom::survival::{QuorumAndStorage, Verdict};
use headroom::units::DiskSpace;
use headroom::validate;
use headroom_text::report::{Loss, rules, services};
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::kit::Shared;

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

/// The used share of the usable space in one situation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SpaceUse {
    pub situation: String,
    /// `None` if no space is usable.
    pub share: Option<f64>,
    /// The amounts, or why there are none.
    pub amounts: String,
}

impl Ask for StorageUse {
    type Answer = Vec<PoolUse>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let Some(cluster) = validate::check(desk.analysis().plan()).cluster else {
            return Vec::new();
        };
        let pools = QuorumAndStorage::of(&cluster).data.into_iter();
        let pools = pools.flat_map(|data| data.pools);
        pools
            .filter_map(|pool| pool_use(&pool, Loss::of(&cluster), cluster.failures))
            .collect()
    }
}

fn pool_use(pool: &Pool, loss: Loss, failures: u32) -> Option<PoolUse> {
    let used = pool.storage.used;
    let meter = |situation: String, usable: Option<DiskSpace>| SpaceUse {
        situation,
        share: (usable.filter(|usable| usable.bytes() > 0))
            .map(|usable| used.bytes() as f64 / usable.bytes() as f64),
        amounts: usable.map_or(
            "Too few hosts remain to rebuild all copies".to_owned(),
            |usable| {
                let [used, usable] = DiskSpace::compared([used, usable]);
                format!("{used} of {usable}")
            },
        ),
    };
    let mut meters = vec![meter("Now".to_owned(), Some(pool.usable(0)?))];
    if failures > 0 && !pool.is_outside() {
        let situation = format!("Rebuilt after {}", loss.events(failures));
        meters.push(meter(situation, pool.usable(failures)));
    }
    Some(PoolUse {
        name: pool.storage.name.clone(),
        meters,
    })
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
    /// The number of checks in each state, for each area.
    pub areas: Shared<Table>,
    /// Codes that the plan answers but that no check has.
    pub unknown_codes: Vec<String>,
    /// The downtime of each service, if the plan has any.
    pub services: Option<Shared<Table>>,
}

/// The result of a readiness check. Failures are ordered from the most severe.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Outcome {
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
    pub outcome: Outcome,
    /// The evidence from the plan, which may be empty.
    pub finding: String,
    pub risk: String,
    pub fix: String,
    pub source: String,
    /// The field that decides the check, if there is one.
    pub input: Option<InputPlace>,
}

impl Ask for CheckReadiness {
    type Answer = Option<Checklist>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let analysis = desk.analysis().scoped(Scope::Readiness);
        let (plan, answers) = (analysis.plan(), analysis.answers()?);
        let mut findings = analysis.readiness().to_vec();
        findings.retain(|one| one.check.code != REPEATS_VERDICT);
        sort_by_key(&mut findings, |one| (one.level as u8, one.check.severity));
        let unknown = readiness::unknown_codes(plan).into_iter();
        Some(Checklist {
            items: findings.iter().map(|one| item(plan, one)).collect(),
            areas: Shared::new(scorecard(&findings)),
            unknown_codes: unknown.map(|code| code.to_string()).collect(),
            services: services::services(plan, answers).map(Shared::new),
        })
    }
}

fn item(plan: &Plan, finding: &Finding) -> ChecklistItem {
    let check = &finding.check;
    ChecklistItem {
        code: check.code.to_owned(),
        area: finding.level.name().to_owned(),
        requirement: check.title.to_owned(),
        outcome: match (&finding.state, check.severity) {
            (State::Missing, Severity::Error) => Outcome::Error,
            (State::Missing, Severity::Warning) => Outcome::Warning,
            (State::Missing, Severity::Advice) => Outcome::Advice,
            (State::NotTold, _) => Outcome::Unanswered,
            (State::Accepted(_), _) => Outcome::Accepted,
            (State::Met, _) => Outcome::Passed,
        },
        finding: match &finding.state {
            State::Accepted(reason) => reason.clone(),
            _ => finding.found.clone(),
        },
        risk: check.why.to_owned(),
        fix: check.remedy_on(plan.platform).to_owned(),
        source: check.source.to_owned(),
        input: finding.place.as_ref().and_then(InputPlace::at),
    }
}

/// The vendors' admission rules, compared with the proved result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompareRules;

/// The result of [`CompareRules`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RuleComparison {
    /// The result for the rules of the plan's platform, in a few words.
    pub title: String,
    /// The proved result.
    pub headline: String,
    /// The rules of the plan's platform.
    pub own: Shared<Table>,
    /// The rules of other platforms.
    pub others: Shared<Table>,
    pub by_failures: Option<Shared<Table>>,
    /// How rules are evaluated if the target is fault domains.
    pub domains: Option<String>,
}

/// The headers of [`rules::COLUMNS`], worded for a table that stands alone.
const RULE_COLUMNS: [&str; rules::COLUMNS.len()] = [
    "Rule",
    "Accepts the target",
    "Most failures accepted",
    "Target is survived",
    "Assessment",
];

fn rules_title(own: &[Compared]) -> String {
    let number = |agreement| own.iter().filter(|one| one.agreement == agreement).count() as u64;
    let worst_first = [
        Agreement::YesThoughNo,
        Agreement::NoThoughYes,
        Agreement::Undecided,
        Agreement::Right,
    ];
    let Some(worst) = worst_first
        .into_iter()
        .find(|agreement| number(*agreement) > 0)
    else {
        return "No rule of this platform gives an answer".to_owned();
    };
    let alike: Vec<&Compared> = own.iter().filter(|one| one.agreement == worst).collect();
    let names = list(alike.iter().map(|one| one.rule.name), 2);
    if worst == Agreement::Right {
        let result = match alike
            .iter()
            .filter(|one| matches!(one.answer.says, Says::Yes))
            .count()
        {
            0 => ": the cluster is overcommitted",
            accepting if accepting == alike.len() => ": capacity is sufficient",
            _ => " with the proved result",
        };
        return format!("{names} {}{result}", verb(number(worst), "agree"));
    }
    let word = rules::judgement(worst).0;
    let is_target_met =
        |one: &Compared| one.proved == Verdict::Survives && one.stranding_order.is_none();
    let scope = if worst == Agreement::YesThoughNo && own.iter().all(is_target_met) {
        "beyond the target"
    } else {
        "here"
    };
    format!("{names} {} {word} {scope}", are(number(worst)))
}

impl Ask for CompareRules {
    type Answer = Option<RuleComparison>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let analysis = desk.analysis().scoped(Scope::Rules);
        let (plan, answers, all) = (
            analysis.plan(),
            analysis.answers()?,
            analysis.vendor_rules(),
        );
        let (own, others): (Vec<Compared>, Vec<Compared>) = all
            .iter()
            .cloned()
            .partition(|one| one.rule.applies_to(plan));
        let table = |compared: &[Compared]| {
            let mut table = rules::comparison(answers, compared);
            table.heads = RULE_COLUMNS.map(str::to_owned).to_vec();
            Shared::new(table)
        };
        Some(RuleComparison {
            title: rules_title(&own),
            headline: match own.first() {
                Some(rule) => rules::proved_result(answers, rule.proved),
                None => rules::headline(answers, all),
            },
            own: table(&own),
            others: table(&others),
            by_failures: rules::by_failures(answers, all).map(Shared::new),
            domains: rules::domains(&answers.cluster),
        })
    }
}
