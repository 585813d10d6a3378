//! Is the whole stack highly available, or only its capacity?
//!
//! A cluster with room to spare still fails when its disk sits behind one adapter. Each check is a row:
//! what is looked at, why it matters, what to do, and where that was read. Some follow from the plan;
//! others only an administrator can answer, and until then they are *not told*, never assumed fine.
//!
//! | level | rows |
//! |---|---|
//! | [`hardware`] | the machines themselves |
//! | [`node`] | hosts as members of the cluster |
//! | [`paths`] | ports, switches and ways to the disks |
//! | [`service`] | what runs in the VMs |
//! | [`site`] | when a building is lost |

mod hardware;
mod node;
mod paths;
mod service;
mod site;

use crate::assess::Answers;
use crate::base::problem::Place;
use crate::base::sorting::sort_by;
use crate::model::{Plan, PlatformId};

pub use paths::speed_for_disks;

/// The part of the stack that a check is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Level {
    /// The machines themselves.
    Hardware,
    /// Hosts as members of the cluster.
    Node,
    /// Ports, switches and ways to the disks.
    Paths,
    /// What runs in the VMs.
    Service,
    /// When a building is lost.
    Site,
}

/// How bad it is if a check does not hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// One fault stops VMs that should go on.
    Error,
    /// Work is lost, or takes longer than it must.
    Warning,
    /// Good to have.
    Advice,
}

/// What is known about a check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum State {
    /// The check holds.
    Met,
    /// The check does not hold.
    Missing,
    /// It does not, which is accepted for this reason.
    Accepted(String),
    /// The plan does not say whether the check holds.
    NotTold,
}

/// A check: a row of its level's table.
#[derive(Debug, Clone, Copy)]
pub struct Check {
    /// Its code, which plans name.
    pub code: &'static str,
    /// How bad it is if it does not hold.
    pub severity: Severity,
    /// What the check demands.
    pub title: &'static str,
    /// What happens otherwise.
    pub why: &'static str,
    /// What to do: with Windows, where that has tools of its own for it.
    pub remedy: &'static str,
    /// What to do on other platforms; empty: the same.
    pub remedy_elsewhere: &'static str,
    /// Where that was read.
    pub source: &'static str,
    /// What the plan says about it; `None`: only an administrator can know.
    pub look: Option<Look>,
}

/// Looks at a plan. Nothing: the check is about other plans.
pub type Look = fn(&Plan, &Answers) -> Option<Seen>;

/// What a look at a plan has found.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Seen {
    /// Whether the check holds, as far as the plan tells.
    pub state: State,
    /// The figures that say it, or what nobody has said.
    pub found: String,
    /// The field that says it, or would; `None`: only an administrator can answer. A service that is not
    /// there yet has the next position.
    pub place: Option<Place>,
}

/// What came of a check.
#[derive(Debug, Clone)]
pub struct Finding {
    /// The part of the stack.
    pub level: Level,
    /// The check.
    pub check: Check,
    /// Whether the check holds, as far as the plan tells.
    pub state: State,
    /// The figures that say it; empty: an administrator has answered, or nobody.
    pub found: String,
    /// The field that says it, or would; `None`: only an administrator can answer.
    pub place: Option<Place>,
}

impl Level {
    /// All levels, from the ground up.
    pub const ALL: [Level; 5] = [
        Level::Hardware,
        Level::Node,
        Level::Paths,
        Level::Service,
        Level::Site,
    ];

    /// For people.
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

/// Every check that is about this plan, level by level.
///
/// ```
/// use headroom::readiness::{State, readiness};
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom::assess::assess;
/// # use headroom::settings::Effort;
/// let answers = assess(&plan, Effort::THOROUGH).answers.ok_or("the plan has errors")?;
/// let findings = readiness(&plan, &answers);
/// // Nobody has said yet how the hosts are connected.
/// assert!(findings.iter().any(|finding| finding.state == State::NotTold));
/// # Ok::<(), &str>(())
/// ```
pub fn readiness(plan: &Plan, answers: &Answers) -> Vec<Finding> {
    findings(plan, answers, Severity::Advice)
}

/// The same of the checks that are at least so severe.
pub(crate) fn findings(plan: &Plan, answers: &Answers, least: Severity) -> Vec<Finding> {
    let all = Level::ALL.into_iter().flat_map(|level| {
        let checks = level.checks().iter();
        checks.map(move |check| (level, *check))
    });
    let asked = all.filter(|(_, check)| check.severity <= least);
    let findings = asked.filter_map(|(level, check)| {
        let seen = match check.look {
            Some(look) => Some(look(plan, answers)?),
            None => None,
        };
        let state = seen
            .as_ref()
            .map_or(State::NotTold, |seen| seen.state.clone());
        let told = told(plan, check.code, state.clone());
        // Somebody knows what the plan does not say.
        let is_answered = state == State::NotTold && told != state;
        Some(Finding {
            level,
            check,
            place: seen.as_ref().and_then(|seen| seen.place.clone()),
            found: seen
                .filter(|_| !is_answered)
                .map(|seen| seen.found)
                .unwrap_or_default(),
            state: told,
        })
    });
    findings.collect()
}

/// Answers in the plan about checks that there are not: typing errors, or of a newer version.
pub fn unknown_codes(plan: &Plan) -> Vec<&str> {
    let readiness = &plan.readiness;
    let accepted = readiness
        .accepted
        .iter()
        .filter_map(|one| one.split(':').next());
    let codes = readiness.met.iter().chain(&readiness.missing);
    let codes = codes.map(String::as_str).chain(accepted).map(str::trim);
    let checks = Level::ALL.into_iter().flat_map(Level::checks);
    let mut unknown: Vec<&str> = codes
        .filter(|code| !checks.clone().any(|check| check.code == *code))
        .collect();
    sort_by(&mut unknown, Ord::cmp);
    unknown.dedup();
    unknown
}

/// What the plan adds: an answer where nothing is known, and a risk that is accepted.
fn told(plan: &Plan, code: &str, state: State) -> State {
    let readiness = &plan.readiness;
    let has = |codes: &[String]| codes.iter().any(|one| one == code);
    let state = match state {
        // Of two answers the worse one counts.
        State::NotTold if has(&readiness.missing) => State::Missing,
        State::NotTold if has(&readiness.met) => State::Met,
        state => state,
    };
    match (state, readiness.reason(code)) {
        // Whoever accepts a risk says that there is one.
        (State::Missing | State::NotTold, Some(reason)) => State::Accepted(reason.to_owned()),
        (state, _) => state,
    }
}

/// A check that only an administrator can answer, unless the plan does ([`Check::by`]).
const fn check(
    code: &'static str,
    severity: Severity,
    title: &'static str,
    why: &'static str,
    remedy: &'static str,
    source: &'static str,
) -> Check {
    Check {
        code,
        severity,
        title,
        why,
        remedy,
        remedy_elsewhere: "",
        source,
        look: None,
    }
}

impl Check {
    /// This check, answered by a look at the plan.
    const fn by(mut self, look: Look) -> Check {
        self.look = Some(look);
        self
    }

    /// This check, with what to do on platforms that are not Microsoft's.
    const fn elsewhere(mut self, remedy: &'static str) -> Check {
        self.remedy_elsewhere = remedy;
        self
    }

    /// What to do on a platform.
    pub fn remedy_on(&self, platform: PlatformId) -> &'static str {
        let has_own = !self.remedy_elsewhere.is_empty() && !platform.is_of_windows();
        if has_own {
            self.remedy_elsewhere
        } else {
            self.remedy
        }
    }
}

/// Whether it holds, with the field and the figures that say so.
fn known(place: impl Into<Option<Place>>, holds: bool, found: impl Into<String>) -> Option<Seen> {
    Some(Seen {
        state: if holds { State::Met } else { State::Missing },
        found: found.into(),
        place: place.into(),
    })
}

/// Nobody has said in this field what it depends on.
fn unknown(place: impl Into<Option<Place>>, needed: impl Into<String>) -> Option<Seen> {
    Some(Seen {
        state: State::NotTold,
        found: needed.into(),
        place: place.into(),
    })
}
