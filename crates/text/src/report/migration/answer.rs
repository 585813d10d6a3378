//! States what the users of a VM notice when it migrates, for both the CLI and the web app.

use super::rounded::time;
use crate::base::words::list;
use crate::migration::estimate::Scenario;
use crate::migration::impact::{CONNECTION_TIMEOUT, HEARTBEAT_TIMEOUT, Impact, vms_at_risk};
use crate::model::{Plan, member_name};
use crate::report::words::named;

/// The pause and the total time, and then what survives.
pub fn effect(plan: &Plan, scenario: &Scenario) -> [String; 2] {
    let Some(live) = scenario.finishing else {
        let lead = if scenario.times.live.is_some() {
            "Live migration does not converge."
        } else {
            "Live migration is not supported."
        };
        let alternative = scenario.ranges.quick.map(|quick| {
            format!(
                "{} stops the VM for about {}, so expect connections to drop.",
                saved_move_name(plan),
                time(quick.likely)
            )
        });
        return [lead.to_owned(), alternative.unwrap_or_default()];
    };
    let longest = time(live.downtime.high.unwrap_or(live.downtime.likely));
    let mut text = match Impact::new(&live) {
        Impact::Nothing => format!(
            "Connections and guest clusters are likely to survive, even if the pause reaches {longest}."
        ),
        Impact::GuestClusters => format!(
            "Connections are likely to survive, but a guest cluster may fail over, because the pause can reach {longest}."
        ),
        _ => format!(
            "Connections may drop and a guest cluster may fail over, because the pause can reach {longest}."
        ),
    };
    text +=
        " Clients may see a gap that is a second or more longer, until the network finds the VM.";
    if scenario.ranges.live.is_some_and(|live| live.total.high.is_none()) {
        text += " If the VM is busier than assumed, the migration may not finish.";
    }
    [
        format!(
            "Live migration pauses the VM for about {}, and takes about {} in total.",
            time(live.downtime.likely),
            time(live.total.likely)
        ),
        text,
    ]
}

/// The name of a move by saved state. Only Microsoft's platforms have a quick migration.
pub fn saved_move_name(plan: &Plan) -> &'static str {
    if plan.platform.is_windows() { "Quick migration" } else { "Suspend and resume" }
}

/// Names the VMs whose pause may interrupt something. Each sentence starts with a space.
pub(super) fn risk_note(plan: &Plan) -> String {
    let (at_risk, mut text) = (vms_at_risk(plan), String::new());
    for (impact, timeout, consequence) in [
        (Impact::Connections, CONNECTION_TIMEOUT, "connections may drop"),
        (Impact::GuestClusters, HEARTBEAT_TIMEOUT, "a guest cluster may fail over"),
    ] {
        let groups = at_risk.iter().filter(|(_, other)| *other == impact);
        let names = list(
            groups.flat_map(|(group, _)| {
                (0..group.count).map(|member| member_name(named(&group.name), group.count, member))
            }),
            4,
        );
        if !names.is_empty() {
            text +=
                &format!(" The pause can exceed {} for {names}, so {consequence}.", time(timeout));
        }
    }
    text
}
