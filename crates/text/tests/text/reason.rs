//! Tests the reported reason and the named VM on clusters with known results.

use headroom_model::model::Plan;
use headroom_solver::survival::Level;
use headroom_text::report::{levels, reason};

use test_support::simple::{assessment, simple_plan};

/// Returns the description of the worst scenario with `failures` failures, and the reason why it is
/// not survived.
fn worst_case(plan: &Plan, failures: u32) -> (String, String) {
    let assessment = assessment(plan);
    let level: &Level = &assessment.levels[failures as usize];
    let worst = level.worst.as_ref().unwrap();
    let down = levels::down(&assessment, worst);
    let explanation =
        reason(&assessment.cluster, worst.reason.as_ref().unwrap(), &worst.hosts, &down);
    (levels::worst_set(&assessment, worst), explanation)
}

/// Adds a hard anti-affinity rule for the first `members` VMs.
fn with_anti_affinity(mut plan: Plan, members: usize) -> Plan {
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms[..members] {
        vm.anti_affinity = Some("apart".to_owned());
    }
    plan
}

/// Three 20 GiB hosts run 12 GiB each, and a fourth host has 4 GiB. After two failures, 24 GiB must
/// restart in 8 + 4 GiB. That is 12 GiB short, with or without anti-affinity between the 4 GiB VMs.
#[test]
fn blames_memory_when_it_is_short_regardless_of_rules() {
    let vms = [(4, 0), (4, 1), (4, 2), (8, 0), (8, 1), (8, 2)];
    let plan = simple_plan(&[20, 20, 20, 4], &vms);
    let expected = "If h0 and h1 fail, the VMs to restart need 24 GiB of memory, with 12 \
     GiB available (12 GiB short).";
    assert_eq!(worst_case(&plan, 2).1, expected);
    let (scenario, explanation) = worst_case(&with_anti_affinity(plan, 3), 2);
    assert_eq!(explanation, expected);
    // The named VM is also short of memory, rather than blocked by the rule.
    assert!(scenario.contains("of memory short"), "{scenario}");
    assert!(!scenario.contains("No remaining host may run"), "{scenario}");
}

/// One host has capacity for all VMs, but may run only one member of the group.
#[test]
fn blames_the_rule_when_capacity_is_sufficient() {
    let plan = with_anti_affinity(simple_plan(&[20; 3], &[(1, 0), (1, 1), (1, 2)]), 3);
    assert!(worst_case(&plan, 1).1.contains("no remaining host may run"));
    let plan = with_anti_affinity(simple_plan(&[20; 4], &[(1, 0), (1, 0), (1, 1), (1, 2)]), 2);
    let mut plan = plan;
    plan.hosts.truncate(2);
    for vm in &mut plan.vms {
        vm.current_hosts = vec!["h0".to_owned()];
    }
    let (_, explanation) = worst_case(&plan, 1);
    assert!(explanation.contains("the group “apart” has 2 members"), "{explanation}");
}

/// h0 fails with three 6 GiB VMs, and h1 and h2 have 10 GiB each. The total capacity is enough, but
/// each host fits only one VM, with or without the rule.
#[test]
fn does_not_blame_the_rule_when_capacity_is_fragmented() {
    let plan = simple_plan(&[18, 10, 10], &[(6, 0), (6, 0), (6, 0)]);
    let (_, without_rule) = worst_case(&plan, 1);
    let (_, with_rule) = worst_case(&with_anti_affinity(plan, 3), 1);
    assert_eq!(without_rule, with_rule);
    assert!(!with_rule.contains("apart"), "{with_rule}");
}

/// Two identical VMs run on h2 and h0. The first keeps running when h0 and h1 fail, so the text
/// must name the second.
#[test]
fn names_a_vm_from_a_failed_host() {
    let mut plan = simple_plan(&[10; 3], &[(6, 2), (6, 0)]);
    plan.vms[0].name = "survivor".to_owned();
    plan.vms[1].name = "lost".to_owned();
    let assert_texts = |failed_hosts: &str,
                        clause: &str,
                        (scenario, explanation): (String, String)| {
        let unplaced = "after which lost (6 GiB) cannot be placed. The closest fit for lost, h2";
        assert_eq!(scenario, format!("{failed_hosts}, {unplaced}, is 2 GiB of memory short"));
        let expected = format!(
            "lost needs 6 GiB of memory. If {clause}, no permitted host has that \
             much free. The closest fit, h2, is 2 GiB of memory short."
        );
        assert_eq!(explanation, expected);
    };
    assert_texts("h0 + h1", "h0 and h1 fail", worst_case(&plan, 2));
    plan.hosts[1].memory = headroom_model::units::Memory::from_gib(1);
    assert_texts("h0", "h0 fails", worst_case(&plan, 1));
}

/// VMs of 9 and 3 GiB must restart on hosts with 5 and 4 GiB free. The larger VM is 4 GiB short on
/// its closest fit, wherever the smaller one restarts.
#[test]
fn shortfall_is_the_same_in_both_sentences() {
    let plan = simple_plan(&[12, 5, 4], &[(9, 0), (3, 0)]);
    let (scenario, explanation) = worst_case(&plan, 1);
    let shortfall = |text: &str| {
        let (_, amount) = text.rsplit_once(", is ").unwrap();
        amount.split(" GiB").next().unwrap().to_owned()
    };
    if explanation.contains("closest fit") {
        assert_eq!(shortfall(&scenario), shortfall(&explanation), "{scenario}; {explanation}")
    } else {
        assert!(explanation.contains("(3 GiB short)"), "{explanation}")
    }
}

/// Each host runs three 16 GiB VMs and one high-priority member of an anti-affinity group. The
/// reported reason is memory, so the text names a 16 GiB VM despite its lower priority.
#[test]
fn named_vm_matches_the_reported_reason() {
    let mut plan = test_support::simple::simple_plan(&[64; 3], &[(16, 0); 9]);
    plan.policy.anti_affinity_is_hard = Some(true);
    for (index, vm) in plan.vms.iter_mut().enumerate() {
        vm.current_hosts = vec![format!("h{}", index / 3)];
    }
    for index in 0..3 {
        let mut vm = plan.vms[0].clone();
        vm.name = format!("dc{index}");
        vm.memory =
            headroom_model::model::VmMemory::Static(headroom_model::units::Memory::from_gib(4));
        vm.anti_affinity = Some("dc".to_owned());
        vm.priority = headroom_model::model::Priority::High;
        vm.current_hosts = vec![format!("h{index}")];
        plan.vms.push(vm);
    }
    let assessment = test_support::simple::assessment(&plan);
    let text = headroom_text::report::verdict(assessment.capacity_only());
    let (scenario, _) = worst_case(&plan, 1);
    assert!(scenario.contains("The closest fit for v0, "), "{scenario}");
    assert!(scenario.ends_with("is 4 GiB of memory short"), "{scenario}");
    assert!(text.why.unwrap().contains("24 GiB available"));
}

/// Three VMs with an affinity rule are placed as one unit, but the text names each of them.
#[test]
fn affinity_group_takes_a_plural_verb() {
    let mut plan = test_support::simple::simple_plan(&[64; 3], &[(24, 0); 3]);
    for vm in &mut plan.vms {
        vm.affinity = Some("together".to_owned());
    }
    let assessment = test_support::simple::assessment(&plan);
    let text = headroom_text::report::verdict(assessment.capacity_only());
    let explanation = text.next.unwrap();
    assert!(explanation.contains("v0, v1 and v2 need 72 GiB of memory."), "{explanation}");
}
