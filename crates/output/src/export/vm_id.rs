//! The ID by which a script addresses a VM.

use headroom_model::model::{Plan, PlatformId};
use headroom_solver::cluster::Vm;

/// The VM's ID, unless it belongs to another platform. A table's numbers become IDs of Proxmox VE
/// while that platform is only a guess.
pub(super) fn script_id<'a>(plan: &'a Plan, vm: &Vm) -> Option<&'a str> {
    let id = plan.vms.get(vm.group)?.id(vm.member)?;
    (plan.platform == PlatformId::Proxmox || !id.starts_with("vm:")).then_some(id)
}
