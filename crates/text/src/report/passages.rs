//! Words the way in which a VM gets to another host, and the steps that come first.

use headroom_analysis::advice::moves::passages::Passages;
use headroom_analysis::advice::moves::{Move, MoveMethod, prepared_vms};
use headroom_assess::migration::passage::subject;
use headroom_assess::migration::schedule::{MoveKind, QuickReason};
use headroom_migration::mobility::Preparation;
use headroom_model::base::words::{capitalized, list};
use headroom_solver::cluster::Cluster;

use super::words::vm_name;

/// The method of a move, as an imperative. That of the unit's most disturbed VM counts.
pub(crate) fn method(passages: &Passages, step: &Move) -> &'static str {
    const METHODS: [&str; 5] = [
        "Move while off",
        "Migrate live",
        "Migrate live with disks",
        "Suspend and resume",
        "Shut down and start",
    ];
    if step.time.way == MoveMethod::Start {
        return "Start";
    }
    let ranks = passages.vms(step).iter().map(|(_, passage)| match passage.kind {
        MoveKind::Stopped => 0,
        MoveKind::Quick(QuickReason::Restart) | MoveKind::ShutDown(_) => 4,
        MoveKind::Quick(_) => 3,
        MoveKind::Live => 1 + usize::from(passage.copies_disks),
    });
    METHODS[ranks.max().unwrap_or(0)]
}

/// The instruction to move a VM that the platform cannot shut down.
///
/// Source for the restart: `ha_reboot_vm_on_internal_shutdown` in xen-api.
pub fn manual_restart(vm: &str, to: &str) -> String {
    format!(
        "Shut {vm} down from inside the guest, and start it on {to}. It accepts no clean shutdown. \
         Clear its HA restart priority first, or HA restarts it, and restore that afterward."
    )
}

/// A preparation of some VMs, as a clause that follows "if you".
pub(crate) fn preparation_clause(preparation: Preparation, vms: &str) -> String {
    match preparation {
        Preparation::EjectImage => format!("eject the ISO image of {vms}"),
        Preparation::CheckCpu(mode) => format!("use {mode} or check the target's CPU for {vms}"),
        Preparation::CheckCpuMode(mode) => format!("use {mode} for {vms}"),
        Preparation::DeleteSnapshots => format!("delete the local snapshots of {vms}"),
        Preparation::UpdateTarget => format!("update the target host of {vms}"),
        Preparation::CopyCertificates => format!("copy the certificates of {vms}"),
        Preparation::DisconnectDevice => format!("disconnect {vms}"),
        Preparation::ShareMount => format!("mark the bind mounts of {vms} as shared"),
    }
}

/// Why a preparation is needed.
pub(crate) fn preparation_reason(preparation: Preparation) -> &'static str {
    match preparation {
        Preparation::EjectImage => "A VM does not migrate with an image from local storage.",
        Preparation::DeleteSnapshots => {
            "A VM does not migrate live while a snapshot has a disk or an ISO image on local storage. \
             To keep the snapshots, shut the VM down instead."
        }
        Preparation::UpdateTarget => "A VM does not migrate to a host with older software.",
        Preparation::CopyCertificates => {
            "A VM with a virtual TPM runs only on nodes with its certificates. Copy the “Shielded VM \
             Local Certificates” of each node to all others, with their private keys."
        }
        Preparation::DisconnectDevice => {
            "A VM does not migrate while it is connected to a device of its host or of a client."
        }
        Preparation::ShareMount => {
            "Proxmox VE does not migrate a container with a bind mount. Check that every node has \
             the directory, and add shared=1 to the mount point."
        }
        Preparation::CheckCpuMode(_) => {
            "The target has another CPU generation, and a running VM may depend on features that it \
             lacks. A change of this setting takes effect only when the VM starts."
        }
        Preparation::CheckCpu(_) => {
            "Without compatibility mode, a VM migrates to a newer CPU, but not to an older one. If the \
             target's is older, move the VM while it is off."
        }
    }
}

/// An instruction with its reason for each preparation of these moves, naming at most `max_names` VMs.
pub fn preparation_steps(cluster: &Cluster, moves: &[Move], max_names: usize) -> Vec<String> {
    let steps = prepared_vms(cluster, moves).into_iter().map(|(preparation, vms)| {
        let names = list(
            vms.iter().map(|vm| subject(cluster, preparation, *vm, vm_name(cluster, *vm))),
            max_names,
        );
        let clause = preparation_clause(preparation, &names);
        format!("{} first. {}", capitalized(&clause), preparation_reason(preparation))
    });
    steps.collect()
}
