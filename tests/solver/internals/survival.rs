//! Tests of `survival`.

use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
use headroom_model::units::Memory;
use headroom_solver::cluster::{HostIndex, Placement};
use headroom_solver::survival::{Effort, PlacementState, TestBudget, Verdict, survives_within};
use headroom_solver::validate;

/// Three hosts of 10 GiB run 4, 4 and 7 GiB, so only the failure of the last host is fatal. The
/// first check uses three of the four tests, and the second needs only one.
#[test]
fn tests_last_failing_set_first() {
    let mut plan = Plan::empty("", PlatformId::KvmPacemaker);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    for (index, gib) in [4, 4, 7].into_iter().enumerate() {
        let mut host = HostGroup::new(&format!("h{index}"), Memory::from_gib(10), 16);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
        let mut vm = VmGroup::new(&format!("v{index}"), Memory::from_gib(gib), 1);
        vm.current_hosts = vec![format!("h{index}")];
        plan.vms.push(vm);
    }
    let Some(cluster) = validate::check(&plan).cluster else { unreachable!() };
    let placement = Placement::given(&cluster);
    let state = PlacementState::new(&cluster, &placement);
    let mut budget = TestBudget::new(4);
    let mut verdict = || survives_within(&state, 1, Effort::INTERACTIVE, &mut budget);
    assert_eq!([verdict(), verdict()], [Verdict::Fails; 2]);
    assert_eq!(verdict(), Verdict::Undecided);
    assert_eq!(budget.last_failing, Some(vec![HostIndex(2)]));
}
