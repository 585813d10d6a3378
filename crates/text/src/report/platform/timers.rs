//! The failover timers and drain limits of a platform, as text.

use headroom_model::model::platform::{Failover, Heartbeats, Isolation};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{count, duration};

use super::{FactText, fact_text};

/// The platform's failover timers and drain limits.
pub(super) fn timers(failover: &Failover) -> Vec<FactText> {
    let yes_no = |value: bool| if value { "yes" } else { "no" }.to_owned();
    vec![
        fact_text("Heartbeats", failover.heartbeats, heartbeats),
        fact_text("Heartbeats between subnets", failover.across_subnets, |cross_subnet| {
            cross_subnet.map_or_else(|| "same".to_owned(), heartbeats)
        }),
        fact_text("Time to declare a host failed", failover.decision, duration),
        fact_text("Fencing time", failover.fencing, duration),
        fact_text("When a host stops responding", failover.resiliency, |level| {
            level.word().phrase.to_owned()
        }),
        fact_text("Resiliency period", failover.resiliency_seconds, |seconds| {
            duration(std::time::Duration::from_secs(seconds.into()))
        }),
        fact_text(
            "VM restart after host isolation",
            failover.isolation,
            |isolation| match isolation {
                Isolation::AsIfDead => "same as for a failure".to_owned(),
                Isolation::After(time) => duration(time),
                Isolation::Waits => "after the resiliency period".to_owned(),
                Isolation::KeepRunning => "none (VMs keep running)".to_owned(),
            },
        ),
        fact_text("Concurrent VM starts per host", failover.starts_at_once, |vms| {
            count(vms.into())
        }),
        fact_text("Failure detection in a guest cluster", failover.guest_detection, duration),
        fact_text("VM monitoring timeout", failover.guest_silence, duration),
        fact_text(
            "Low-priority VMs drain by quick migration",
            failover.drains_low_by_quick,
            yes_no,
        ),
        fact_text(
            "Separate limits for incoming and outgoing migrations",
            failover.limits_each_way,
            yes_no,
        ),
        fact_text("Migration setup overlaps other copies", failover.prepares_ahead, yes_no),
        fact_text("Concurrent migrations on slow links", failover.slow_links, |slow| {
            slow.map_or_else(
                || "same".to_owned(),
                |(speed, limit)| format!("{limit} below {speed}"),
            )
        }),
    ]
}

fn heartbeats(heartbeats: Heartbeats) -> String {
    let timeout = format!("timeout {}", duration(heartbeats.silence));
    match heartbeats.interval {
        Some(interval) => format!("every {}, {timeout}", duration(interval)),
        None => timeout,
    }
}
