//! Properties that advice must have for every cluster.

use headroom_analysis::advice::growth::{grown, growth};
use headroom_analysis::advice::hosts::purchases;
use headroom_assess::assess::Basis;
use headroom_model::units::Percent;
use headroom_text::report::advice::topics;
use proptest::prelude::*;
use test_support::advice::advice;

use crate::advice::{EFFORT, is_proved, verified_bounds};
use test_support::extreme_plans::extreme_plans;
use test_support::strategies::{clusters, config, config_with_cases};

proptest! {
    #![proptest_config(config_with_cases(config().cases.max(48)))]

    #[test]
    fn both_purchase_bounds_are_proved(plan in clusters()) {
        let options = [1, 2].map(|failures| purchases(&plan, failures, EFFORT).unwrap());
        for purchase in &options {
            prop_assert!(is_proved(&purchase.now, purchase.failures));
            for bracket in purchase.classes.iter().map(|class| &class.hosts) {
                let (below, above) = verified_bounds(bracket, purchase.failures);
                prop_assert!(above.is_none_or(|above| below.is_none_or(|below| below < above)));
            }
        }
    }

    #[test]
    fn every_valid_plan_gets_advice_on_every_topic(plan in extreme_plans()) {
        let assessment = test_support::full::assess_fully(&plan, EFFORT).assessment.unwrap();
        for (topic, _) in topics(&plan) {
            let applies = match topic {
                "balance" => assessment.basis == Basis::Given,
                "start" => assessment.basis != Basis::Planned,
                _ => true,
            };
            prop_assert_eq!(advice(&plan, topic, EFFORT).is_some(), applies, "{:?}", topic);
        }
    }

    #[test]
    fn one_more_failure_needs_no_fewer_hosts(plan in clusters()) {
        let options = [1, 2].map(|failures| purchases(&plan, failures, EFFORT).unwrap());
        let classes = options[0].classes.iter().zip(&options[1].classes);
        let bounds = classes.filter_map(|(one, two)| one.hosts.below.as_ref().zip(two.hosts.above.as_ref()));
        let bounds: Vec<_> = bounds.collect();
        prop_assume!(!bounds.is_empty());
        for (below, above) in bounds {
            prop_assert!(below.number < above.number);
        }
    }

    #[test]
    fn each_month_includes_the_vms_of_the_previous_month(plan in clusters(), percent in 0u64..40) {
        let mut plan = plan;
        plan.growth_per_month = Some(Percent::new(percent));
        let growth = growth(&plan, EFFORT).unwrap();
        let (below, above) = verified_bounds(&growth.months, growth.failures);
        prop_assert!(above.is_none_or(|above| below.is_none_or(|below| below < above)));
        let copies = |month| {
            let changed = grown(&plan, growth.per_month, month);
            let added = changed.vms[plan.vms.len()..].to_vec();
            move |name: &str| {
                let copies = added.iter().filter(|vm| vm.name == name);
                copies.map(|vm| vm.count).sum::<u32>()
            }
        };
        for month in 0..6 {
            let (this_month, next_month) = (copies(month), copies(month + 1));
            for vm in &plan.vms {
                let name = format!("further {}", vm.name);
                prop_assert!(this_month(&name) <= next_month(&name));
            }
        }
    }
}
