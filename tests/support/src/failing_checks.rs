//! For each check of the verdict, a plan that fails only that check.

use headroom_model::model::{
    CheckKind, ImportNote, NoteResult, Plan, PlatformId, Priority, Scheduler, StorageKind, Witness,
    WitnessPlace,
};

use crate::simple::simple_plan;

/// A plan with a target of one failure, and what happens in its worst failure.
pub struct FailingCheck {
    pub kind: CheckKind,
    pub plan: Plan,
    /// The host whose failure is the worst.
    pub worst: &'static str,
    /// The VMs that then restart.
    pub restarted: &'static [&'static str],
    /// How the outputs describe the problem, or `None` if the cluster recovers from the failure.
    pub problem: Option<&'static str>,
}

/// One case for each of the eight checks.
pub fn failing_checks() -> [FailingCheck; 8] {
    use CheckKind::*;
    [Capacity, Restart, Quorum, Storage, Ha, Rules, Cpu, Inventory].map(failing_check)
}

fn failing_check(kind: CheckKind) -> FailingCheck {
    let mut plan = simple_plan(&[256; 4], &[(16, 0), (16, 0), (8, 1), (8, 2)]);
    let (mut worst, mut restarted, mut problem) = ("h0", &["v0", "v1"][..], None);
    match kind {
        // On a platform that does not overcommit, the restart check would fail too.
        CheckKind::Capacity => {
            plan = simple_plan(&[64; 3], &[(12, 0), (12, 0), (48, 1), (12, 2), (12, 2)]);
            plan.platform = PlatformId::Vsphere8;
            (worst, restarted, problem) = ("h1", &["v2"], Some("memory is overcommitted"));
        }
        CheckKind::Restart => {
            plan = simple_plan(&[64; 3], &[(8, 0), (16, 1), (48, 1), (24, 2)]);
            plan.platform = PlatformId::KvmPacemaker;
            plan.policy.scheduler = Some(Scheduler::PacemakerBalanced);
            // The priority decides the order, so the failure is certain.
            plan.vms[1].priority = Priority::High;
            (worst, restarted, problem) = ("h1", &["v1"], Some("v2 stays down"));
        }
        CheckKind::Quorum => {
            plan = simple_plan(&[256; 2], &[(16, 0), (8, 1)]);
            plan.policy.witness = Some(Witness::None);
            (restarted, problem) = (&[], Some("may lose quorum"));
        }
        CheckKind::Storage => {
            plan.platform = PlatformId::Vsphere8;
            plan.storage.kind = Some(StorageKind::External);
            plan.storage.place = Some(WitnessPlace::FaultDomain("h0".to_owned()));
            (restarted, problem) = (&[], Some("storage"));
        }
        CheckKind::Ha => {
            plan.policy.ha_enabled = Some(false);
            (restarted, problem) = (&[], Some("no VM restarts, because HA is off"));
        }
        CheckKind::Rules => plan.vms[0].possible_owners = vec!["h1".to_owned(), "h2".to_owned()],
        // A CPU limit also constrains capacity, so only an import can fail these two alone.
        CheckKind::Cpu | CheckKind::Inventory => {
            plan.import_notes.push(ImportNote::new(
                kind,
                NoteResult::Failed,
                "The export shows a fault.",
            ));
        }
    }
    FailingCheck { kind, plan, worst, restarted, problem }
}
