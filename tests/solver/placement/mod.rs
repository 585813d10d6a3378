//! Tests of placement.

mod audit;
mod budget;
mod domains;
mod platform_limits;
pub mod published;
mod rules;
mod site_affinity;
mod site_anti_affinity;
mod tight_fit;

use headroom_analysis::proof::{Formula, derivation};
use headroom_model::model::{AfterFailure, PlatformId, VmGroup, VmMemory};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::placement::Answer;
use headroom_text::report;

use test_support::full::assess_fully;
use test_support::simple::simple_plan;
use test_support::wording;

/// Three hosts of 10 GiB hold one VM of 6 GiB each. The fourth is the first that does not fit.
#[test]
fn headroom_limit_describes_first_vm_that_does_not_fit() {
    let _wording = wording::snapshot!();
    for vm_count in [1, 3] {
        let vms: Vec<(u64, usize)> = (0..vm_count).map(|host| (6, host)).collect();
        let mut plan = simple_plan(&[10, 10, 10], &vms);
        plan.policy.tolerate = Some(0);
        let outcome = assess_fully(&plan, Effort::INTERACTIVE);
        let result = outcome.assessment.unwrap();
        let bound = &result.best_placement.bound;
        assert_eq!(bound.at_most, 3 - vm_count as u32);
        let text = report::refutation(&result.cluster, bound.limit.as_ref().unwrap(), 0);
        wording::check(&text, &["4", "3"]);
    }
}

/// The documented example of Kubernetes' cluster-capacity tool.
#[test]
fn fifty_two_pods_fit_although_the_totals_allow_one_more() {
    let text = include_str!("../../scenarios/kubernetes-cluster-capacity/plan.json");
    let plan = headroom_document::document::decode(text).unwrap();
    let planned = |count| {
        let (mut plan, pod) = (plan.clone(), plan.probe.unwrap());
        plan.vms.push(VmGroup { count, ..VmGroup::new("pod", pod.memory, pod.vcpus) });
        assess_fully(&plan, Effort::THOROUGH).assessment.unwrap().best_placement.planned
    };
    assert!(matches!(planned(52), Answer::Placed(_)));
    assert!(matches!(planned(53), Answer::Impossible(_)));
}

/// No two of the VMs (8, 8 and 5 GiB) fit on one 12 GiB host, and only two hosts survive. The
/// refutation must be a provable bound for that failure, not just an exhausted search.
#[test]
fn refutation_names_failed_host_in_both_restart_modes() {
    let mut plan = simple_plan(&[12, 12, 12], &[(8, 0), (8, 1), (5, 2)]);
    plan.policy.tolerate = Some(1);
    plan.platform = PlatformId::KvmPacemaker;
    for mode in [AfterFailure::RestartOnly, AfterFailure::Rearrange] {
        plan.policy.after_failure = Some(mode);
        let result = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
        let Answer::Impossible(refutation) = &result.best_placement.planned else {
            panic!("{:?}", result.best_placement.planned);
        };
        assert_eq!(refutation.failed.len(), 1, "{refutation:?}");
        let formula = Formula::new(&result.cluster, &refutation.failed);
        assert!(derivation(&formula, &refutation.reason).is_some());
    }
}

/// A running VM never has less than its minimum memory, even if an imported table reports less.
#[test]
fn assigned_memory_is_at_least_the_minimum() {
    let gib = Memory::from_gib;
    let memory = |assigned| VmMemory::Dynamic {
        startup: gib(2),
        minimum: gib(4),
        maximum: gib(8),
        assigned,
    };
    assert_eq!(memory(Some(Memory::ZERO)).assigned(), gib(4));
    assert_eq!(memory(Some(gib(6))).assigned(), gib(6));
    assert_eq!(memory(None).assigned(), gib(4));
}
