//! Reports the ties of a collected VM to its host.

use headroom_model::model::{CheckKind, VmGroup};

use super::CollectedCluster;
use super::cluster::Finding;
use crate::host_ties::{HostTie, TiedVm};

const DEVICE: Finding = Finding::blocking(
    CheckKind::Rules,
    "These VMs need a passthrough device that other hosts may lack: {}. Enter their possible owners.",
);
const UNEXPLAINED: Finding = Finding::blocking(
    CheckKind::Rules,
    "These VMs cannot migrate live, and may have a device that other hosts lack: {}. Check their devices, and enter their possible owners.",
);

struct CollectedVm<'a> {
    cluster: &'a mut CollectedCluster,
    index: usize,
}

impl TiedVm for CollectedVm<'_> {
    fn vm(&mut self) -> &mut VmGroup {
        &mut self.cluster.plan.vms[self.index]
    }

    fn question_restart(&mut self, tie: HostTie<'_>) {
        let finding = if tie == HostTie::Unexplained { UNEXPLAINED } else { DEVICE };
        self.cluster.flag_vm(finding, self.index);
    }
}

impl CollectedCluster {
    pub(super) fn tie_to_host(&mut self, index: usize, tie: HostTie<'_>) {
        CollectedVm { cluster: self, index }.tie_to_host(tie);
    }
}
