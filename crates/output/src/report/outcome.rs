//! The JSON form of a live migration's outcome.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_migration::Outcome;
use headroom_migration::precopy::{Limit, Remedy, Stall, StallReason, Times};
use headroom_model::model::VmGroup;
use serde::Serialize;

use super::number::Number;

/// A live migration.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "outcome")]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Live {
    /// The remaining memory became small enough without throttling.
    Converged {
        total_seconds: Number,
        /// `None` if the VM has a GPU, whose memory adds an unknown time.
        downtime_seconds: Option<Number>,
        rounds: u32,
        sent_mib: Number,
        rest_mib: Number,
    },
    /// The remaining memory became small enough because the hypervisor throttled the guest.
    Slowed {
        total_seconds: Number,
        /// `None` if the VM has a GPU, whose memory adds an unknown time.
        downtime_seconds: Option<Number>,
        rounds: u32,
        sent_mib: Number,
        rest_mib: Number,
        /// Share of its dirty rate that the guest kept.
        guest_speed_percent: Number,
    },
    /// The platform ended the copy rounds with memory still to send.
    Forced {
        total_seconds: Number,
        /// `None` if the VM has a GPU, whose memory adds an unknown time.
        downtime_seconds: Option<Number>,
        rounds: u32,
        sent_mib: Number,
        rest_mib: Number,
        /// What ended the rounds.
        limit: RoundLimit,
    },
    /// Post-copy. The VM moved first, and its memory followed.
    PostCopy {
        total_seconds: Number,
        /// `None` if the VM has a GPU, whose memory adds an unknown time.
        downtime_seconds: Option<Number>,
        sent_mib: Number,
        /// How long the VM needs both hosts.
        at_risk_seconds: Number,
    },
    /// The migration never converges.
    DoesNotConverge {
        /// Why.
        stall: StallCause,
        /// The goodput from which it converges; `None`: none is enough.
        needed_megabytes_per_second: Option<Number>,
        /// The permitted downtime from which it converges; `None`: that would not help.
        needed_downtime_limit_seconds: Option<Number>,
    },
}

/// What ended the rounds of a migration that did not converge.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum RoundLimit {
    /// The number of rounds.
    Rounds(u32),
    /// How many times the VM's memory was sent.
    SentTimesMemory(u32),
    /// The permitted downtime in seconds, after it was raised.
    RaisedDowntimeSeconds(Number),
    /// The VM was stopped before any memory was sent.
    StoppedFirst,
}

/// Why a migration never ends.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind")]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum StallCause {
    /// Link speed, links, share or MTU leave no goodput.
    NoGoodput,
    /// The guest changes memory at least as fast as the last round could send it.
    ChangesFasterThanSent { changed_mib: Number, permitted_mib: Number },
    /// The number of rounds after which too much memory still remains.
    TooSlow { rounds: u32, rest_mib: Number },
}

impl Live {
    /// Converts the outcome for a VM. `remedy` is called only if the migration does not converge.
    pub(super) fn new(outcome: &Outcome, vm: &VmGroup, remedy: impl FnOnce() -> Remedy) -> Live {
        let downtime =
            |times: &Times| (!vm.has_virtual_gpu()).then(|| Number::seconds(times.downtime));
        // The total time, the downtime, the MiB sent, and the MiB that remain for the final copy.
        let common_fields = |times: &Times| {
            (
                Number::seconds(times.total),
                downtime(times),
                Number::mib(times.sent),
                Number::mib(times.rest),
            )
        };
        match *outcome {
            Outcome::Converged(times) => {
                let (total_seconds, downtime_seconds, sent_mib, rest_mib) = common_fields(&times);
                Live::Converged {
                    total_seconds,
                    downtime_seconds,
                    rounds: times.rounds,
                    sent_mib,
                    rest_mib,
                }
            }
            Outcome::Slowed { times, speed } => {
                let (total_seconds, downtime_seconds, sent_mib, rest_mib) = common_fields(&times);
                Live::Slowed {
                    total_seconds,
                    downtime_seconds,
                    rounds: times.rounds,
                    sent_mib,
                    rest_mib,
                    guest_speed_percent: Number::percent(speed),
                }
            }
            Outcome::Forced { times, limit } => {
                let (total_seconds, downtime_seconds, sent_mib, rest_mib) = common_fields(&times);
                Live::Forced {
                    total_seconds,
                    downtime_seconds,
                    rounds: times.rounds,
                    sent_mib,
                    rest_mib,
                    limit: RoundLimit::new(limit),
                }
            }
            Outcome::PostCopy { times, at_risk } => Live::PostCopy {
                total_seconds: Number::seconds(times.total),
                downtime_seconds: downtime(&times),
                sent_mib: Number::mib(times.sent),
                at_risk_seconds: Number::seconds(at_risk),
            },
            Outcome::DoesNotConverge(stall) => {
                let remedy = remedy();
                Live::DoesNotConverge {
                    stall: StallCause::new(&stall),
                    needed_megabytes_per_second: remedy.goodput.map(Number::megabytes),
                    needed_downtime_limit_seconds: remedy.downtime_limit.map(Number::seconds),
                }
            }
        }
    }
}

impl RoundLimit {
    fn new(limit: Limit) -> RoundLimit {
        match limit {
            Limit::Rounds(rounds) => RoundLimit::Rounds(rounds),
            Limit::SentTimesMemory(times) => RoundLimit::SentTimesMemory(times),
            Limit::Raised(limit) => RoundLimit::RaisedDowntimeSeconds(Number::seconds(limit)),
            Limit::StoppedFirst => RoundLimit::StoppedFirst,
        }
    }
}

impl StallCause {
    fn new(stall: &Stall) -> StallCause {
        match stall.reason {
            StallReason::NoGoodput => StallCause::NoGoodput,
            StallReason::ChangesFasterThanSent { changed, permitted } => {
                StallCause::ChangesFasterThanSent {
                    changed_mib: Number::mib(changed),
                    permitted_mib: Number::mib(permitted),
                }
            }
            StallReason::TooSlow { rounds, rest } => {
                StallCause::TooSlow { rounds, rest_mib: Number::mib(rest) }
            }
        }
    }
}
