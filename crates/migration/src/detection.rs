//! Calculates the time from a host failure until the cluster may restart its VMs.
//!
//! detection = heartbeat timeout + resiliency period + decision + fencing
//!
//! Windows clusters wait for an unresponsive host to return (`ResiliencyLevel`). Sources disagree
//! on whether they also wait for a failed host, so the default range covers both. An isolated host
//! that still runs is a separate case: platforms wait for it, stop its VMs first, or leave them
//! running. The sources are in the failover table of the platforms.
//!
//! Invariant: a measured detection time replaces the whole sum, so no timer is added to it.

use std::time::Duration;

use headroom_model::base::explain::Explanation;
use headroom_model::model::platform::{Fact, Heartbeats, Isolation};
use headroom_model::model::{Plan, Resiliency};
use headroom_model::settings::ranges::{Case, Range, UncertainInput};
use headroom_model::settings::{EffectiveOperations, Origin, Setting};
use headroom_model::units::duration;

/// The distance from the median, from 0 to 1, at which a sample gets the full spread. About a tenth
/// of all samples lie beyond it on each side.
const FULL_SPREAD_DEVIATION: f64 = 0.75;

/// The time from a host failure to the order to restart its VMs.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Detection {
    /// The heartbeat timeout, or the whole detection time if the plan specifies that.
    pub silence: Setting<Duration>,
    /// The resiliency period, during which the cluster waits for the host to return.
    pub wait: Setting<Duration>,
    /// The time that the cluster then takes to decide on a restart.
    pub decision: Fact<Duration>,
    /// The time to fence the host, which ensures that it is off.
    pub fencing: Fact<Duration>,
    /// How much sooner and how much later than the total the restart may be ordered.
    pub spread: Fact<[Duration; 2]>,
    /// The response to a host that still runs but has lost contact with the others.
    pub isolation: Fact<Isolation>,
    /// The detection time for an isolated host, if the cluster waits for it.
    pub waited: Duration,
    /// The heartbeat interval, if it is known.
    pub interval: Option<Duration>,
}

impl Detection {
    /// Uses the platform's timers, or its cross-subnet timers if the cluster spans subnets. A
    /// measured time in the plan overrides them.
    pub fn from_plan(plan: &Plan) -> Detection {
        let failover = plan.failover();
        let operations = EffectiveOperations::from_plan(plan);
        let (heartbeats, timeout): (Fact<Heartbeats>, _) = match failover.across_subnets.value {
            Some(value) if operations.cross_subnet.value => {
                (failover.across_subnets.with(value), None)
            }
            _ => (failover.heartbeats, plan.operations.heartbeat_seconds),
        };
        let timeout = timeout.map(|seconds| Duration::from_secs(seconds.into()));
        let silence = Setting::new(timeout, heartbeats.with(heartbeats.value.silence));
        let period = Duration::from_secs(operations.resiliency_seconds.value.into());
        let waits = operations.resiliency.value == Resiliency::AlwaysIsolate;
        let by_timers = Detection {
            silence,
            wait: Setting {
                value: if waits { period } else { Duration::ZERO },
                origin: operations.resiliency.origin,
            },
            interval: heartbeats.value.interval,
            decision: failover.decision,
            fencing: failover.fencing,
            spread: failover.spread,
            isolation: failover.isolation,
            waited: silence.value.saturating_add(period),
        };
        match operations.detection_seconds.value {
            Some(seconds) => by_timers.with_measured_total(Duration::from_secs(seconds.into())),
            None => by_timers,
        }
    }

    /// Replaces all timers with one measured detection time.
    fn with_measured_total(self, time: Duration) -> Detection {
        const SOURCE: &str = "included in the measured detection time";
        let zero = Fact::verified(Duration::ZERO, SOURCE);
        Detection {
            silence: Setting { value: time, origin: Origin::Pinned },
            wait: zero.into(),
            decision: zero,
            fencing: zero,
            spread: Fact::verified([Duration::ZERO; 2], SOURCE),
            interval: None,
            ..self
        }
    }

    /// The time from the host failure to the restart order.
    pub fn total(&self) -> Duration {
        [self.wait.value, self.decision.value, self.fencing.value]
            .into_iter()
            .fold(self.silence.value, Duration::saturating_add)
    }

    /// The total with its range.
    pub fn range(&self) -> Range {
        Range::from_fn(|case| self.in_case(case))
    }

    /// The total in this case. It varies with the timing of the failure between heartbeats, whether
    /// the failed host was the coordinator, and whether Windows waits for a failed host.
    pub fn in_case(&self, case: &Case) -> Duration {
        let (quantile, total) = (case.quantile(UncertainInput::Timers), self.total());
        if !self.silence.is_default() {
            return case.time(UncertainInput::Timers, total, true);
        }
        let [sooner, later] = self.spread.value;
        // The 10th and 90th percentiles get exactly the full spread.
        let spread_fraction = ((2.0 * quantile - 1.0).abs() / FULL_SPREAD_DEVIATION).min(1.0);
        if quantile >= 0.5 {
            return total.saturating_add(later.mul_f64(spread_fraction));
        }
        // In the lowest quarter of the samples, the cluster skips a default resiliency period.
        let base_time = if self.wait.is_default() && quantile < 0.25 {
            total.saturating_sub(self.wait.value)
        } else {
            total
        };
        let sooner = sooner.max(self.interval.unwrap_or_default());
        base_time.saturating_sub(sooner.mul_f64(spread_fraction))
    }

    /// The time from the isolation of a running host to the restart order. `None` if its VMs keep
    /// running there.
    pub fn when_isolated(&self) -> Option<Duration> {
        match self.isolation.value {
            Isolation::AsIfDead => Some(self.total()),
            Isolation::After(time) => Some(time),
            Isolation::Waits => Some(self.waited),
            Isolation::KeepRunning => None,
        }
    }

    /// The derivation of the total.
    pub fn explain(&self) -> Explanation {
        let input =
            |name: &str, fact: Fact<Duration>| Setting::from(fact).map(duration).input(name);
        Explanation {
            title: "Failure detection time".to_owned(),
            result: duration(self.total()),
            formula: "heartbeat timeout + resiliency period + decision + fencing".to_owned(),
            inputs: vec![
                self.silence.map(duration).input("heartbeat timeout"),
                self.wait.map(duration).input("resiliency period"),
                input("decision", self.decision),
                input("fencing", self.fencing),
            ],
            source: "sum of the platform's timeouts".to_owned(),
        }
    }
}

/// An application that fails over inside a cluster of guests.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct GuestFailover {
    /// The time from the host failure until another guest decides to take over.
    pub detection: Range,
    /// The time from that decision until the application responds.
    pub application: Range,
}

impl GuestFailover {
    /// Uses the platform's guest cluster timers and the plan's application failover time.
    pub fn from_plan(plan: &Plan) -> GuestFailover {
        let application = EffectiveOperations::from_plan(plan).application_seconds;
        let likely = Duration::from_secs(u64::from(application.value));
        GuestFailover {
            detection: Range::exact(plan.platform.failover().guest_detection.value),
            application: Range::for_input(
                UncertainInput::Application,
                likely,
                !application.is_default(),
            ),
        }
    }

    /// The time from the host failure until the application responds.
    pub fn total(&self) -> Range {
        self.detection.plus(self.application)
    }
}
