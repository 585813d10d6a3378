//! States what the users of a VM notice when it migrates, for both the CLI and the web app.

use headroom_migration::estimate::Scenario;
use headroom_migration::impact::Impact;
use headroom_model::model::Plan;

use super::rounded::time;

const CLIENT_GAP: &str =
    "Clients may see a gap that is a second or more longer, until the network finds the VM.";

/// The total time and the pause, and then what survives.
pub fn effect(plan: &Plan, scenario: &Scenario) -> [String; 2] {
    describe(plan, scenario, false)
}

/// The same, where the second part has only warnings, and may be empty.
pub(super) fn brief_effect(plan: &Plan, scenario: &Scenario) -> [String; 2] {
    describe(plan, scenario, true)
}

fn describe(plan: &Plan, scenario: &Scenario, is_brief: bool) -> [String; 2] {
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
    let mut sentences = Vec::new();
    match Impact::new(&live) {
        Impact::Nothing if is_brief => {}
        Impact::Nothing => sentences.push(format!(
            "Connections and guest clusters are likely to survive, even if the pause reaches \
             {longest}."
        )),
        Impact::GuestClusters => sentences.push(format!(
            "Connections are likely to survive, but a guest cluster may fail over, because the \
             pause can reach {longest}."
        )),
        _ => sentences.push(format!(
            "Connections may drop and a guest cluster may fail over, because the pause can reach \
             {longest}."
        )),
    }
    if !is_brief {
        sentences.push(CLIENT_GAP.to_owned());
    }
    if scenario.ranges.live.is_some_and(|live| live.total.high.is_none()) {
        sentences
            .push("If the VM is busier than assumed, the migration may not finish.".to_owned());
    }
    let (total, pause) = (time(live.total.likely), time(live.downtime.likely));
    [
        format!("Live migration takes about {total}, and pauses the VM for {pause}."),
        sentences.join(" "),
    ]
}

/// The name of a move by saved state. Only Microsoft's platforms have a quick migration.
pub fn saved_move_name(plan: &Plan) -> &'static str {
    if plan.platform.is_windows() {
        "Quick migration"
    } else if plan.is_kubevirt() {
        "Cold migration"
    } else {
        "Suspend and resume"
    }
}
