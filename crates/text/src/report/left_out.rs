//! What is a yes not about? The disks, where the plan does not tell of them, and VMs that no failure restarts.

use super::Loss;
use super::words::vm_name;
use crate::assess::Answers;
use crate::base::words::{are, list, vms};
use crate::cluster::{Vm, VmIndex};

pub(super) const DISKS: &str =
    "That is room and votes alone: the plan does not say what holds the disks of the VMs.";

/// Where places fail, a storage may fail with one of them: that is said beside the answer itself.
pub(super) fn disks_in_places(answers: &Answers, tolerated: Option<u32>) -> Option<String> {
    let is_worst = Loss::of(&answers.cluster).is_of_places();
    disks(answers, tolerated).filter(|_| is_worst)
}

/// What is said further below.
pub(super) fn besides(answers: &Answers, tolerated: Option<u32>) -> impl Iterator<Item = String> {
    let is_said = disks_in_places(answers, tolerated).is_some();
    let disks = disks(answers, tolerated).filter(|_| !is_said);
    disks.into_iter().chain(not_restarted(answers, tolerated))
}

fn disks(answers: &Answers, tolerated: Option<u32>) -> Option<String> {
    let is_untold = answers.ground.data.is_none();
    (is_untold && is_yes(answers, tolerated)).then(|| DISKS.to_owned())
}

/// Which VMs are down after a failure although it is survived. Who may make room is told elsewhere.
fn not_restarted(answers: &Answers, tolerated: Option<u32>) -> Option<String> {
    let cluster = &answers.cluster;
    let stays = |vm: &Vm| !vm.restarts && !vm.sheddable && !vm.is_stopped && vm.unit.is_some();
    let all = (0..).map(VmIndex).zip(&cluster.vms);
    let names = all.filter(|(_, vm)| stays(vm));
    let names: Vec<String> = names.map(|(index, _)| vm_name(cluster, index)).collect();
    let number = names.len() as u64;
    (number > 0 && is_yes(answers, tolerated)).then(|| {
        format!(
            "{} {} not restarted when the host fails: {}.",
            vms(number),
            are(number),
            list(names, 4)
        )
    })
}

/// Whether some failure is survived that VMs have to restart after.
fn is_yes(answers: &Answers, tolerated: Option<u32>) -> bool {
    tolerated > Some(0) && answers.cluster.must_restart_any()
}
