//! The largest number of failures that a vendor rule accepts is compared with the proof, even if it
//! exceeds the target.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::rules::{Agreement, RuleVerdict, compare};
use headroom_model::model::{Plan, PlatformId, QuorumRule, Witness};
use headroom_model::settings::Effort;
use headroom_text::report::advice::describe;

use test_support::full::assess_fully;
use test_support::rules::{all_reserved, evaluate_rule, rule, tolerating};
use test_support::simple::simple_plan;
use test_support::wording;

fn vsphere_headline(plan: &Plan) -> String {
    let plan = Plan { platform: PlatformId::Vsphere8, ..plan.clone() };
    describe(&Analysis::new(&plan, Effort::THOROUGH), "rules").unwrap().headline
}

/// Four 10 GiB hosts with two 6 GiB VMs survive two failures, but not three. Without reservations,
/// slots are practically unlimited and vSphere accepts three. That counts as wrong even if the
/// target is lower.
#[test]
fn flags_a_wrong_acceptance_beyond_the_target() {
    let _wording = wording::snapshot!();
    let plan = simple_plan(&[10; 4], &[(6, 0), (6, 1)]);
    for failures in [0, 1, 2] {
        let result = evaluate_rule(&tolerating(&plan, failures), "vsphere-slots");
        assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(3)));
        assert_eq!(result.agreement, Agreement::YesThoughNo, "{failures}");
        wording::check(&result.explanation, &["3"]);
    }
    let reserved = evaluate_rule(&all_reserved(&plan), "vsphere-slots");
    assert_eq!(reserved.max_failures, Some(2));
    assert_eq!(reserved.agreement, Agreement::Right);
    wording::record(&vsphere_headline(&plan));
}

/// There are too many failure sets to enumerate, so a bound that applies to every placement refutes
/// the rule.
#[test]
fn bounds_refute_failure_counts_too_large_to_enumerate() {
    let plan = simple_plan(&[10; 40], &[(6, 0), (6, 1), (6, 2), (6, 3)]);
    let assessment = assess_fully(&plan, Effort::INTERACTIVE).assessment.unwrap();
    let slots = &compare(&plan, assessment.capacity_only(), [rule("vsphere-slots")])[0];
    assert_eq!(slots.answer.largest, Some(39));
    assert_eq!(slots.agreement, Agreement::YesThoughNo);
}

/// Either host has capacity for the VM, but one of two votes is not a majority.
#[test]
fn comparison_accounts_for_quorum() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[10; 2], &[(2, 0)]);
    plan.policy.quorum = Some(QuorumRule::Majority);
    plan.policy.witness = Some(Witness::None);
    let result = evaluate_rule(&all_reserved(&plan), "vsphere-slots");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(1)));
    assert_eq!(result.agreement, Agreement::YesThoughNo);
    wording::record(&result.explanation);
    wording::record(&vsphere_headline(&plan));
    // With a disk witness, two of three votes remain.
    plan.policy.witness = Some(Witness::Disk);
    let result = evaluate_rule(&all_reserved(&plan), "vsphere-slots");
    assert_eq!(result.agreement, Agreement::Right);
}
