//! Readiness checks for high availability beyond capacity.
//!
//! A cluster with spare capacity still fails if its storage has only one path. Each check has a requirement,
//! a risk, a fix and a source. Some are evaluated from the plan. The others stay unanswered until an
//! administrator answers them, and are never assumed to pass.
//!
//! | Level | Subject |
//! |---|---|
//! | [`hardware`] | host hardware |
//! | [`node`] | cluster membership |
//! | [`paths`] | network and storage paths |
//! | [`service`] | applications in the VMs |
//! | [`site`] | site failures |

mod hardware;
mod node;
mod paths;
mod service;
mod site;

use headroom_assess::assess::Assessment;
use headroom_model::base::problem::Place;
use headroom_model::base::sorting::sort_by;
use headroom_model::model::{Plan, PlatformId};

pub use paths::required_storage_speed;

/// The part of the stack that a check is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Level {
    /// Host hardware.
    Hardware,
    /// Cluster membership.
    Node,
    /// Network and storage paths.
    Paths,
    /// Applications in the VMs.
    Service,
    /// Site failures.
    Site,
}

/// The severity of a failed check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// A single fault can stop VMs.
    Error,
    /// Work can be lost or delayed.
    Warning,
    /// Optional.
    Advice,
}

/// The result of a check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum State {
    /// The check passes.
    Met,
    /// The check fails.
    Missing,
    /// The check fails, and the risk is accepted for this reason.
    Accepted(String),
    /// The check is unanswered.
    NotTold,
}

/// The definition of a readiness check.
#[derive(Debug, Clone, Copy)]
pub struct Check {
    /// The stable code by which plans refer to the check, such as `H1`.
    pub code: &'static str,
    /// The severity of a failed check.
    pub severity: Severity,
    /// The requirement.
    pub title: &'static str,
    /// The risk if the requirement is not met.
    pub why: &'static str,
    /// The fix, with Windows tools where they differ.
    pub remedy: &'static str,
    /// The fix on platforms other than Windows. Empty if `remedy` applies to them too.
    pub remedy_elsewhere: &'static str,
    /// The source of the requirement.
    pub source: &'static str,
    /// Evaluates the check from the plan. `None` if only an administrator can answer it.
    pub look: Option<Evaluator>,
}

/// Evaluates a check. Returns `None` if it does not apply to the plan.
pub type Evaluator = fn(&Plan, &Assessment) -> Option<Evaluation>;

/// The result of evaluating a check from the plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Evaluation {
    /// The result.
    pub state: State,
    /// The evidence, or the missing information.
    pub found: String,
    /// The field that decides the check, or `None` if only an administrator can answer. A service
    /// that does not exist yet has the next free index.
    pub place: Option<Place>,
}

/// The result of a check, including the administrator's answer.
#[derive(Debug, Clone)]
pub struct Finding {
    /// The part of the stack.
    pub level: Level,
    /// The check.
    pub check: Check,
    /// The result.
    pub state: State,
    /// The evidence from the plan, or empty.
    pub found: String,
    /// The field that decides the check, or `None` if only an administrator can answer.
    pub place: Option<Place>,
}

impl Level {
    /// All levels, from the bottom of the stack to the top.
    pub const ALL: [Level; 5] =
        [Level::Hardware, Level::Node, Level::Paths, Level::Service, Level::Site];

    /// The display name.
    pub fn name(self) -> &'static str {
        match self {
            Level::Hardware => "Hardware",
            Level::Node => "Nodes",
            Level::Paths => "Network and storage paths",
            Level::Service => "Applications and services",
            Level::Site => "Sites",
        }
    }

    /// The checks of this level.
    pub fn checks(self) -> &'static [Check] {
        match self {
            Level::Hardware => hardware::CHECKS,
            Level::Node => node::CHECKS,
            Level::Paths => paths::CHECKS,
            Level::Service => service::CHECKS,
            Level::Site => site::CHECKS,
        }
    }
}

/// Runs every check that applies to the plan, level by level.
///
/// ```
/// use headroom_analysis::readiness::{State, readiness};
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom_assess::assess::assess;
/// # use headroom::settings::Effort;
/// let assessment = assess(&plan, Effort::THOROUGH).map_err(|_| "the plan has errors")?;
/// let findings = readiness(&plan, &assessment);
/// // The plan does not specify the network ports.
/// assert!(findings.iter().any(|finding| finding.state == State::NotTold));
/// # Ok::<(), &str>(())
/// ```
pub fn readiness(plan: &Plan, assessment: &Assessment) -> Vec<Finding> {
    findings(plan, assessment, Severity::Advice)
}

/// The findings of at least this severity.
pub(crate) fn findings(
    plan: &Plan,
    assessment: &Assessment,
    min_severity: Severity,
) -> Vec<Finding> {
    let all_checks = Level::ALL.into_iter().flat_map(|level| {
        let checks = level.checks().iter();
        checks.map(move |check| (level, *check))
    });
    let selected = all_checks.filter(|(_, check)| check.severity <= min_severity);
    let findings = selected.filter_map(|(level, check)| {
        let evaluation = match check.look {
            Some(evaluate) => Some(evaluate(plan, assessment)?),
            None => None,
        };
        let state =
            evaluation.as_ref().map_or(State::NotTold, |evaluation| evaluation.state.clone());
        let final_state = apply_answers(plan, check.code, state.clone());
        // The administrator's answer decides the check.
        let is_answered = state == State::NotTold && final_state != state;
        Some(Finding {
            level,
            check,
            place: evaluation.as_ref().and_then(|evaluation| evaluation.place.clone()),
            found: evaluation
                .filter(|_| !is_answered)
                .map(|evaluation| evaluation.found)
                .unwrap_or_default(),
            state: final_state,
        })
    });
    findings.collect()
}

/// The answered codes that match no check, because of a typo or a newer version.
pub fn unknown_codes(plan: &Plan) -> Vec<&str> {
    let readiness = &plan.readiness;
    let accepted = readiness.accepted.iter().filter_map(|entry| entry.split(':').next());
    let codes = readiness.met.iter().chain(&readiness.missing);
    let codes = codes.map(String::as_str).chain(accepted).map(str::trim);
    let checks = Level::ALL.into_iter().flat_map(Level::checks);
    let mut unknown: Vec<&str> =
        codes.filter(|code| !checks.clone().any(|check| check.code == *code)).collect();
    sort_by(&mut unknown, Ord::cmp);
    unknown.dedup();
    unknown
}

/// Applies the plan's answer to an unanswered check, and its accepted risks.
fn apply_answers(plan: &Plan, code: &str, state: State) -> State {
    let readiness = &plan.readiness;
    let contains_code = |codes: &[String]| codes.iter().any(|entry| entry == code);
    let state = match state {
        // If there are two answers, the worse one counts.
        State::NotTold if contains_code(&readiness.missing) => State::Missing,
        State::NotTold if contains_code(&readiness.met) => State::Met,
        state => state,
    };
    match (state, readiness.reason(code)) {
        // Accepting a risk implies that the check fails.
        (State::Missing | State::NotTold, Some(reason)) => State::Accepted(reason.to_owned()),
        (state, _) => state,
    }
}

/// Defines a check. Only an administrator can answer it, unless it gets an evaluator
/// ([`Check::evaluated_by`]).
const fn check(
    code: &'static str,
    severity: Severity,
    title: &'static str,
    why: &'static str,
    remedy: &'static str,
    source: &'static str,
) -> Check {
    Check { code, severity, title, why, remedy, remedy_elsewhere: "", source, look: None }
}

impl Check {
    /// Sets the function that evaluates this check from the plan.
    const fn evaluated_by(mut self, evaluator: Evaluator) -> Check {
        self.look = Some(evaluator);
        self
    }

    /// Sets the fix for platforms other than Windows.
    const fn non_windows_remedy(mut self, remedy: &'static str) -> Check {
        self.remedy_elsewhere = remedy;
        self
    }

    /// The fix for a platform.
    pub fn remedy_on(&self, platform: PlatformId) -> &'static str {
        let uses_alternative = !self.remedy_elsewhere.is_empty() && !platform.is_windows();
        if uses_alternative { self.remedy_elsewhere } else { self.remedy }
    }
}

/// A decided result, with its field and evidence.
fn decided(
    place: impl Into<Option<Place>>,
    passes: bool,
    evidence: impl Into<String>,
) -> Option<Evaluation> {
    Some(Evaluation {
        state: if passes { State::Met } else { State::Missing },
        found: evidence.into(),
        place: place.into(),
    })
}

/// An unanswered result, with the field that is missing.
fn unanswered(
    place: impl Into<Option<Place>>,
    missing_input: impl Into<String>,
) -> Option<Evaluation> {
    Some(Evaluation { state: State::NotTold, found: missing_input.into(), place: place.into() })
}
