//! Derivations of a VM's outage after a host failure, with formulas and inputs.

use headroom_migration::{Detection, START_UP, boot, restart};
use headroom_model::base::explain::{Explanation, Input};
use headroom_model::model::Plan;
use headroom_model::settings::ranges::Case;
use headroom_model::settings::workload::EffectiveWorkload;
use headroom_model::settings::{EffectiveOperations, Setting};
use headroom_model::units::{count, duration};
use headroom_solver::cluster::Cluster;

use crate::outage::Timeline;

/// Explains the outage of the VMs in a group. `None` if the group does not exist or HA does not
/// restart it.
pub fn unplanned(plan: &Plan, group: usize) -> Option<Explanation> {
    let group = plan.vms.get(group).filter(|group| group.restarts())?;
    let detection = Detection::from_plan(plan);
    let boot = EffectiveWorkload::from_group(group, plan.platform).boot;
    let outage = restart(detection.total(), boot.value);
    let mut inputs = detection.explain().inputs;
    inputs.extend([
        Setting::from(START_UP).map(duration).input("start-up"),
        Input::new("boot", duration(outage.boot), boot.origin),
    ]);
    Some(Explanation {
        title: "Outage after a host failure".to_owned(),
        result: duration(outage.total()),
        formula: "heartbeat timeout + resiliency period + decision + fencing + start-up + boot"
            .to_owned(),
        inputs,
        source: "sum of the steps of a restart; the restart queue and simultaneous boots are not \
                 counted"
            .to_owned(),
    })
}

/// Explains the outage of the last VM to recover from a failure. `None` if no VM restarts.
pub fn last_recovery(plan: &Plan, cluster: &Cluster, timeline: &Timeline) -> Option<Explanation> {
    let last = timeline.restarted().last()?;
    let group = plan.vms.get(cluster.vms.get(last.vm.position())?.group)?;
    let solo_boot = boot(plan.platform, group, &Case::LIKELY);
    let powered_on = last.begins.saturating_add(START_UP.value);
    let contention_delay = last.answers.saturating_sub(powered_on).saturating_sub(solo_boot);
    let operations = EffectiveOperations::from_plan(plan);
    let workload = EffectiveWorkload::from_group(group, plan.platform);
    let detection = timeline.detection.total();
    let queue = last.begins.saturating_sub(detection);
    let start_limit =
        format!("{} at a time per host", count(operations.starts_at_once.value.into()));
    Some(Explanation {
        title: format!("Outage of {}, the last VM to recover", cluster.vm_name(last.vm)),
        result: duration(last.answers),
        formula: "detection + queue + start-up + boot + delay from concurrent boots".to_owned(),
        inputs: vec![
            Input::new(
                "detection",
                duration(detection),
                "heartbeat timeout + resiliency period + decision + fencing",
            ),
            Input::new("queue", duration(queue), format!("by priority, {start_limit}")),
            Setting::from(START_UP).map(duration).input("start-up"),
            Input::new("boot", duration(solo_boot), workload.boot.origin),
            Input::new(
                "delay from concurrent boots",
                duration(contention_delay),
                "event simulation of boots that share storage and cores",
            ),
            operations.boot_storage_share.input("share of a boot that waits for storage"),
            operations.boot_read.input("data read per boot"),
            operations.storage_read.input("storage read rate"),
        ],
        source: "sum of the steps of a restart; a boot advances at 1 / (f·X + (1 − f)·Y) of its \
                 speed, where X is the load of the storage and Y that of the cores"
            .to_owned(),
    })
}
