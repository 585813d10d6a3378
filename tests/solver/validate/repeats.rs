//! A warning that applies to many VMs appears once.

use headroom_model::model::{HostState, Plan, VmMemory};
use headroom_model::units::Memory;
use headroom_solver::validate::check;

use test_support::simple::simple_plan;
use test_support::wording;

#[test]
fn repeats_are_one_warning_that_names_three_and_counts_the_rest() {
    let _wording = wording::snapshot!();
    // Applies `change` to each of 20 VMs. The warning must name three, mention `value` and count
    // the other 17.
    let assert_one_warning = |code: u16, change: &dyn Fn(&mut Plan, usize), value: &str| {
        let mut plan = simple_plan(&[64; 3], &[(1, 0); 20]);
        (0..20).for_each(|vm| change(&mut plan, vm));
        let mut problems = check(&plan).problems;
        problems.retain(|problem| problem.code.0 == code);
        assert_eq!(problems.len(), 1, "{problems:?}");
        wording::check(&problems[0].cause, &["v0", "v1", "v2", value, "17"]);
        assert!(!problems[0].cause.contains("v3"), "{problems:?}");
    };
    let host = |name: &str| vec![name.to_owned()];
    let huge = VmMemory::Static(Memory::from_gib(100));
    assert_one_warning(1005, &|plan, vm| plan.vms[vm].count = 0, "0");
    assert_one_warning(1013, &|plan, vm| plan.vms[vm].current_hosts = host("gone"), "gone");
    assert_one_warning(1015, &|plan, vm| plan.vms[vm].preferred_owners = host("gone"), "gone");
    assert_one_warning(1017, &|plan, vm| plan.vms[vm].memory = huge, "100");
    assert_one_warning(1022, &|plan, _| plan.hosts[0].state = HostState::Maintenance, "h0");
    assert_one_warning(1023, &|plan, vm| plan.vms[vm].possible_owners = host("h1"), "h0");
    let bound_to_offline = |plan: &mut Plan, vm: usize| {
        plan.hosts[0].state = HostState::Offline;
        plan.vms[vm].host_bound = true;
    };
    assert_one_warning(1041, &bound_to_offline, "h0");
    assert_one_warning(2013, &|plan, vm| plan.vms[vm].vcpus = 24, "24");
}
