//! States what the users of a VM notice when it migrates, for both the CLI and the web app.

use headroom_migration::Environment;
use headroom_migration::estimate::Scenario;
use headroom_migration::impact::Impact;
use headroom_migration::ranges::MigrationRanges;
use headroom_model::model::Plan;

use super::rounded::time;

const CLIENT_GAP: &str =
    "Clients may wait at least a second longer, until the switches learn the new host.";

/// What takes the place of the downtime of a VM with a GPU.
pub(super) const GPU_DOWNTIME: &str = "a time that depends on the memory of its GPU";

/// The same in a table.
pub const GPU_DOWNTIME_LABEL: &str = "depends on the GPU";

/// The same as a sentence.
pub const GPU_DOWNTIME_SENTENCE: &str =
    "A VM with a GPU is down for a time that depends on the memory of its GPU.";

/// The downtime and the total time, and then what survives.
pub fn effect(plan: &Plan, scenario: &Scenario) -> [String; 2] {
    describe(plan, scenario, "Live migration", false)
}

/// The same for a named migration. If `is_brief`, the second part has only warnings, and may be empty.
pub(super) fn describe(
    plan: &Plan,
    scenario: &Scenario,
    migration: &str,
    is_brief: bool,
) -> [String; 2] {
    let Some(live) = scenario.finishing else {
        let lead = if scenario.times.live.is_some() {
            format!("{migration} does not converge.")
        } else {
            "Live migration is not supported.".to_owned()
        };
        let alternative = scenario.ranges.quick.map(|quick| {
            format!(
                "{} stops the VM for about {}, so expect connections to drop.",
                saved_move_name(plan),
                time(quick.likely)
            )
        });
        return [lead, alternative.unwrap_or_default()];
    };
    if scenario.vm.has_virtual_gpu() {
        let rest = format!("The rest takes about {}.", time(live.total.likely));
        return [format!("{migration} pauses the VM for {GPU_DOWNTIME}. {rest}"), String::new()];
    }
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
    [format!("{migration} {}.", live_times(&live)), sentences.join(" ")]
}

/// The downtime and the total time as the predicate of a sentence.
pub(super) fn live_times(live: &MigrationRanges) -> String {
    let (pause, total) = (time(live.downtime.likely), time(live.total.likely));
    format!("pauses the VM for about {pause}, and takes about {total} in total")
}

/// The storage speed behind the time of a move by saved state, as its condition.
pub fn storage_condition(plan: &Plan) -> String {
    format!("if the storage writes {}", Environment::from_plan(plan).storage.write.value)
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
