//! The JSON form of the readiness checks and service downtime.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::service::{Alternative, ServiceAnswer, SiteFailureOutcome};
use headroom_analysis::readiness::{Finding, Level, Severity, State};
use headroom_model::model::{Plan, Service};
use headroom_model::settings::choices::Choice;
use serde::Serialize;

use super::ProblemPlace;
use super::number::Number;
use super::outage::never_starts_key;
use super::problems::place;
use super::ranges::Band;

/// The readiness checks, and the downtime of services.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Readiness {
    /// Every check that applies to this plan, starting with hardware.
    pub checks: Vec<CheckResult>,
    /// Every service, in the order of the plan.
    pub services: Vec<ServiceTimes>,
}

/// The result of a check.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct CheckResult {
    /// The code under which the reference lists the check.
    pub code: &'static str,
    /// `hardware`, `nodes`, `paths`, `services` or `sites`.
    pub level: &'static str,
    /// `error`, `warning` or `advice`.
    pub severity: &'static str,
    /// `met`, `missing`, `accepted` or `notTold`.
    pub state: &'static str,
    /// The requirement.
    pub should_be: &'static str,
    /// The evidence. Empty if only an administrator can answer.
    pub found: String,
    /// Why the risk is accepted; `None`: it is not.
    pub accepted_because: Option<String>,
    /// The reason for the requirement.
    pub why: &'static str,
    /// How to meet the requirement.
    pub remedy: &'static str,
    /// The origin of the requirement.
    pub source: &'static str,
    /// The plan field that determines the result. `None` if only an administrator can answer.
    pub place: Option<ProblemPlace>,
}

/// The downtime of a service.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ServiceTimes {
    /// The name of the service.
    pub name: String,
    /// Its running nodes, including external ones.
    pub nodes: u32,
    /// The nodes that must run.
    pub needed: u32,
    /// The failures that it survives without a restart.
    pub goes_on_after: u32,
    /// The location whose failure takes down too many of its nodes.
    pub stops_with: Option<String>,
    /// The results for its own failover method, then for each other one. Empty if none of its VMs runs.
    pub times: Vec<TimesAway>,
    /// The worst site failure: `goesOn`, `elsewhere` (external nodes continue), `restarts`, `replica` (a manual
    /// failover) or `down`.
    pub site_loss: &'static str,
    /// The time until it responds again, after a failover or a restart at another site.
    pub site_loss_band: Option<Band>,
    /// The data loss window after a site failure.
    pub lost_seconds: Option<Number>,
}

/// The downtime of a service with one failover method.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct TimesAway {
    /// The failover method.
    pub takeover: &'static str,
    /// Whether this is the current method. That entry is absent if the service is down.
    pub is_in_force: bool,
    /// The downtime when a guest is patched.
    pub guest_patch: Band,
    /// The downtime when a guest crashes.
    pub guest_crash: Band,
    /// The downtime when a host is patched.
    pub host_patch: Band,
    /// Whether the cluster stops while a host is patched.
    pub stops_for_patch: bool,
    /// `None`: the cluster stops with the host.
    pub host_failure: Option<Band>,
    /// Why `hostFailure` is `None`, as in `outages`.
    pub never_starts: Option<&'static str>,
    /// The total downtime in a year.
    pub in_a_year: Band,
    /// The interval of a proposed replica, in seconds. `None` for the current setup.
    pub with_replica_seconds: Option<u32>,
    /// The effect of a site failure in that case, with the same values as for the service.
    pub site_loss: &'static str,
    /// The time until it responds after a site failure.
    pub site_loss_band: Option<Band>,
    /// The data loss window after a site failure.
    pub lost_seconds: Option<Number>,
}

impl Readiness {
    pub(super) fn new(analysis: &Analysis) -> Readiness {
        let (plan, findings) = (analysis.plan(), analysis.readiness().iter().cloned());
        Readiness {
            checks: findings.map(|finding| CheckResult::new(plan, finding)).collect(),
            services: plan
                .services
                .iter()
                .zip(analysis.services())
                .map(|(service, answer)| ServiceTimes::new(service, answer))
                .collect(),
        }
    }
}

impl CheckResult {
    fn new(plan: &Plan, finding: Finding) -> CheckResult {
        let check = finding.check;
        CheckResult {
            code: check.code,
            level: match finding.level {
                Level::Hardware => "hardware",
                Level::Node => "nodes",
                Level::Paths => "paths",
                Level::Service => "services",
                Level::Site => "sites",
            },
            severity: match check.severity {
                Severity::Error => "error",
                Severity::Warning => "warning",
                Severity::Advice => "advice",
            },
            state: match finding.state {
                State::Met => "met",
                State::Missing => "missing",
                State::Accepted(_) => "accepted",
                State::NotTold => "notTold",
            },
            should_be: check.title,
            found: finding.found,
            accepted_because: match finding.state {
                State::Accepted(reason) => Some(reason),
                _ => None,
            },
            why: check.why,
            remedy: check.remedy_on(plan.platform),
            source: check.source,
            place: finding.place.map(|location| place(&location, Some(plan))),
        }
    }
}

impl ServiceTimes {
    fn new(service: &Service, answer: &ServiceAnswer) -> ServiceTimes {
        let configured = answer.times.as_ref();
        let configured = configured.map(|times| Alternative {
            takeover: answer.settings.takeover.value,
            replica_seconds: None,
            times: times.clone(),
            site: answer.site,
        });
        let configured = configured.map(|configured| TimesAway::new(&configured, true));
        let others = answer.others.iter();
        let others = others.map(|other| TimesAway::new(other, false));
        let (site_effect, recovery_time, lost_seconds) = site_failure_fields(answer.site);
        ServiceTimes {
            name: service.name.clone(),
            nodes: answer.nodes,
            needed: answer.needed,
            goes_on_after: answer.goes_on_after,
            stops_with: answer.stops_with.clone(),
            times: configured.into_iter().chain(others).collect(),
            site_loss: site_effect,
            site_loss_band: recovery_time,
            lost_seconds,
        }
    }
}

/// The outcome of a site failure as `(JSON keyword, recovery time, data loss window in seconds)`.
fn site_failure_fields(
    outcome: SiteFailureOutcome,
) -> (&'static str, Option<Band>, Option<Number>) {
    match outcome {
        SiteFailureOutcome::GoesOn(time) => ("goesOn", Some(Band::from_range(time)), None),
        SiteFailureOutcome::Elsewhere(time) => ("elsewhere", Some(Band::from_range(time)), None),
        SiteFailureOutcome::Restarts(time) => ("restarts", Some(Band::from_range(time)), None),
        SiteFailureOutcome::Replica { lost: lost_time, back: recovery_time } => {
            let lost_seconds = Some(Number::seconds(lost_time));
            ("replica", Some(Band::from_range(recovery_time)), lost_seconds)
        }
        SiteFailureOutcome::Down => ("down", None, None),
    }
}

impl TimesAway {
    /// Converts the downtimes with one failover method. `is_configured` marks the method that the
    /// service uses now.
    fn new(alternative: &Alternative, is_configured: bool) -> TimesAway {
        let times = &alternative.times;
        let (site_effect, recovery_time, lost_seconds) = site_failure_fields(alternative.site);
        TimesAway {
            with_replica_seconds: alternative.replica_seconds,
            site_loss: site_effect,
            site_loss_band: recovery_time,
            lost_seconds,
            takeover: alternative.takeover.word().key,
            is_in_force: is_configured,
            guest_patch: Band::from_range(times.guest_patch),
            guest_crash: Band::from_range(times.guest_crash),
            host_patch: Band::from_range(times.host_patch),
            stops_for_patch: times.stops_for_patch,
            host_failure: times.host_failure.ok().map(Band::from_range),
            never_starts: times.host_failure.err().map(never_starts_key),
            in_a_year: Band::from_range(times.year),
        }
    }
}
