//! Names the VMs whose live migration needs a step first, or may interrupt something.

use headroom_migration::impact::{CONNECTION_TIMEOUT, HEARTBEAT_TIMEOUT, Impact, vms_at_risk};
use headroom_migration::mobility::{Preparation, vms_to_prepare};
use headroom_model::base::words::list;
use headroom_model::model::{Plan, VmGroup};
use headroom_model::settings::processors::{compatibility_mode, first_vendor_mismatch};

use super::rounded::time;
use crate::report::words::named;

const MAX_NAMES: usize = 3;

/// One sentence for each caution.
pub(super) fn cautions(plan: &Plan) -> Vec<String> {
    let (at_risk, mut sentences) = (vms_at_risk(plan), Vec::new());
    for (impact, timeout, consequence) in [
        (Impact::Connections, CONNECTION_TIMEOUT, "connections may drop"),
        (Impact::GuestClusters, HEARTBEAT_TIMEOUT, "a guest cluster may fail over"),
    ] {
        let groups = at_risk.iter().filter(|(_, other)| *other == impact);
        if let Some(vms) = names(groups.map(|(group, _)| *group).collect()) {
            sentences.push(format!(
                "The pause can exceed {} for {vms}, so {consequence}.",
                time(timeout)
            ));
        }
    }
    if let Some(vms) = names(vms_to_prepare(plan, Preparation::EjectImage)) {
        sentences.push(format!("Eject the ISO image of {vms} before a migration."));
    }
    if let Some(vms) = names(vms_to_prepare(plan, Preparation::DeleteSnapshots)) {
        sentences.push(format!("A snapshot on local storage keeps {vms} from migrating live."));
    }
    if let Some(vms) = names(vms_to_prepare(plan, Preparation::CopyCertificates)) {
        sentences.push(format!("Copy the TPM certificates of {vms} before a migration."));
    }
    if let Some(vms) = names(vms_to_prepare(plan, Preparation::DisconnectDevice)) {
        sentences.push(format!("Disconnect the drive or port of {vms} before a migration."));
    }
    if let Some(vms) = names(vms_to_prepare(plan, Preparation::ShareMount)) {
        sentences.push(format!("Add shared=1 to the bind mounts of {vms} before a migration."));
    }
    let mode = compatibility_mode(plan.platform);
    if first_vendor_mismatch(plan).is_some() {
        sentences.push("No VM migrates live between CPUs of different vendors.".to_owned());
    } else if let Some(vms) = names(vms_to_prepare(plan, Preparation::CheckCpu(mode))) {
        sentences.push(format!("Without {mode}, {vms} cannot migrate to an older CPU."));
    }
    sentences
}

fn names(groups: Vec<&VmGroup>) -> Option<String> {
    let members = groups.iter().flat_map(|group| group.member_names());
    (!groups.is_empty()).then(|| list(members.map(|name| named(&name).to_owned()), MAX_NAMES))
}
