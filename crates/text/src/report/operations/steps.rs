//! Labels and chart bars for the steps of a schedule.

use std::time::Duration;

use headroom_assess::migration::schedule::{MoveKind, QuickReason, ShutdownReason, Step};
use headroom_solver::cluster::Cluster;

use crate::chart::bars::Span;
use crate::chart::drawing::Tone;

/// A chart bar whose tooltip shows its start and end.
pub(super) fn span(from: Duration, to: Duration, tone: Tone, label: &str) -> Span {
    Span::new((from, to), tone, label, format!("{label}, {} to {}", clock(from), clock(to)))
}

pub(super) fn is_shutdown(step: &Step) -> bool {
    matches!(step.way, MoveKind::ShutDown(_))
}

/// Time since the start of the schedule, such as `1:05:09`.
pub(super) fn clock(time: Duration) -> String {
    let seconds = time.as_millis().saturating_add(500) / 1000;
    let (minutes, seconds) = (seconds / 60, seconds % 60);
    format!("{}:{:02}:{seconds:02}", minutes / 60, minutes % 60)
}

/// Names a step's migration method, with the reason if it is not live.
pub(super) fn method_label(cluster: &Cluster, step: &Step) -> &'static str {
    match step.way {
        MoveKind::Live => "live",
        MoveKind::Stopped => "stopped: only its owner changes",
        MoveKind::Quick(QuickReason::Platform) => "saved: the platform has no live migration",
        MoveKind::Quick(QuickReason::LowPriority) => "saved: low priority",
        MoveKind::Quick(QuickReason::NeverEnds) => "saved: live migration does not converge",
        MoveKind::Quick(QuickReason::Restart) => "restarted: cannot migrate live",
        MoveKind::ShutDown(ShutdownReason::Bound) if has_only_anti_affinity(cluster, step) => {
            "shut down: an anti-affinity rule leaves no other host"
        }
        MoveKind::ShutDown(ShutdownReason::Bound) => "shut down: no other host may run it",
        MoveKind::ShutDown(ShutdownReason::Unlike) => {
            "shut down: no other host has a compatible CPU"
        }
        MoveKind::ShutDown(ShutdownReason::NoRoom) => "shut down: no other host has capacity",
        MoveKind::ShutDown(ShutdownReason::CannotMove) => {
            "shut down: cannot migrate live or be saved"
        }
    }
}

/// Whether hard anti-affinity is all that can keep a step's VM off the other hosts.
fn has_only_anti_affinity(cluster: &Cluster, step: &Step) -> bool {
    let claim = &cluster.kind_of(step.unit).running;
    claim.allowed.is_none()
        && claim.exclusions.iter().any(|group| cluster.is_hard(*group))
        && cluster.hosts_in_service().any(|host| host != step.from)
}

/// Maximum number of moves that are drawn individually.
pub(super) const MAX_DRAWN_MOVES: usize = 150;
