//! Explains why the link speed hardly changes the downtime of a migration.

use std::time::Duration;

use headroom_model::model::Plan;
use headroom_model::settings::EffectiveNetwork;

use super::impact::saved_move_name;
use super::rounded::time;

/// Explains the pause of a live migration. `times` has the total time and the pause at each link
/// speed at which it finishes, from slow to fast.
pub(super) fn live(plan: &Plan, times: &[(Duration, Duration)]) -> Option<String> {
    let ((fastest_total, fastest_pause), slower) = times.split_last()?;
    let is_steady = slower.iter().any(|(total, pause)| {
        let total_gain = total.div_duration_f64(*fastest_total) - 1.0;
        let pause_gain = pause.div_duration_f64(*fastest_pause) - 1.0;
        total_gain > 0.1 && pause_gain < total_gain.min(1.0) / 2.0
    });
    let method = "The VM keeps running while its memory is copied, and is paused only";
    if !is_steady {
        return Some(format!(
            "{method} to send what changed last and to resume on the other host."
        ));
    }
    let limit = EffectiveNetwork::from_plan(plan).downtime_limit;
    let end = match limit.value {
        Some(value) => {
            let origin = if limit.is_default() { "assumed" } else { "configured" };
            format!("the rest can be sent within the {origin} downtime limit of {}", time(value))
        }
        None => "little is left to send".to_owned(),
    };
    let falls_behind = slower.iter().any(|(_, pause)| *pause > fastest_pause.mul_f64(3.0));
    let condition = if falls_behind { ", once it keeps up with the VM's writes" } else { "" };
    Some(format!(
        "A faster link shortens the copy, but hardly the pause{condition}. {method} when {end}."
    ))
}

/// Explains the downtime of a move by saved state. KubeVirt restarts the VM instead.
pub(super) fn saved_state(plan: &Plan, has_local_disks: bool) -> Option<String> {
    let speed = if has_local_disks {
        "Its local disks must also cross the link."
    } else {
        "Faster storage shortens that time, but a faster migration link does not."
    };
    (!plan.is_kubevirt()).then(|| {
        format!(
            "{} stops the VM first, so the VM is down while its memory is written to storage and \
             read back. {speed}",
            saved_move_name(plan)
        )
    })
}
