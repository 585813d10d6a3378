//! What a platform does when a host dies, and how it drains one, in words.

use super::{FactText, text};
use crate::model::PlatformId;
use crate::model::platform::{Heartbeats, Isolation};
use crate::settings::choices::Choice;
use crate::units::{count, duration};

/// The timers and limits of its failover and its drains.
pub(super) fn timers(platform: PlatformId) -> Vec<FactText> {
    let failover = platform.failover();
    let yes_no = |yes: bool| if yes { "yes" } else { "no" }.to_owned();
    vec![
        text("Heartbeats", failover.heartbeats, heartbeats),
        text(
            "Heartbeats between subnets",
            failover.across_subnets,
            |other| other.map_or_else(|| "the same".to_owned(), heartbeats),
        ),
        text("Decision that a host is gone", failover.decision, duration),
        text("Fencing, on top of it", failover.fencing, duration),
        text("Waiting for a silent host", failover.resiliency, |level| {
            level.word().phrase.to_owned()
        }),
        text("For how long", failover.resiliency_seconds, |seconds| {
            duration(std::time::Duration::from_secs(seconds.into()))
        }),
        text(
            "Restart of the VMs of an isolated host",
            failover.isolation,
            |isolation| match isolation {
                Isolation::AsIfDead => "as if it were dead".to_owned(),
                Isolation::After(time) => duration(time),
                Isolation::Waits => "after the period for which the cluster waits".to_owned(),
                Isolation::KeepRunning => "none: they go on running there".to_owned(),
            },
        ),
        text(
            "VMs that start at once on a host",
            failover.starts_at_once,
            |vms| count(vms.into()),
        ),
        text(
            "Detection in a cluster of guests",
            failover.guest_detection,
            duration,
        ),
        text(
            "Restart of a silent guest that is monitored",
            failover.guest_silence,
            duration,
        ),
        text(
            "Drain saves VMs of low priority",
            failover.drains_low_by_quick,
            yes_no,
        ),
        text(
            "Migrations into and out of a host are limited by themselves",
            failover.limits_each_way,
            yes_no,
        ),
        text(
            "Migrations are prepared while others are copied",
            failover.prepares_ahead,
            yes_no,
        ),
        text(
            "Fewer migrations on slow links",
            failover.slow_links,
            |slow| {
                slow.map_or_else(
                    || "no".to_owned(),
                    |(speed, most)| format!("{most} below {speed}"),
                )
            },
        ),
    ]
}

fn heartbeats(heartbeats: Heartbeats) -> String {
    let silence = format!("lost after {}", duration(heartbeats.silence));
    match heartbeats.interval {
        Some(interval) => format!("every {}, {silence}", duration(interval)),
        None => silence,
    }
}
