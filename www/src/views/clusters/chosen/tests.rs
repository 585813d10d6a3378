//! Tests of the decisions and their shopping list.

use std::rc::Rc;

use headroom_analysis::analysis::Analysis;
use headroom_model::model::Plan;
use headroom_model::units::{Memory, Money};
use test_support::clusters::seeds;
use test_support::oracle::Random;
use test_support::ordinary::plan_with_short_sum;

use super::{NO_CHANGE, all, shopping_list};
use crate::report::decisions::{self, CHOICE, NOTE, PRICE};
use crate::requests::fleet::{Export, FindNextStep, Member, RateCluster};
use crate::requests::run_sync;
use crate::shared::Shared;
use crate::state::FleetState;
use crate::state::fleet::FixSearch;

fn assessed(plans: Vec<Plan>, report: decisions::Settings) -> FleetState {
    let members = plans.into_iter().enumerate().map(|(index, plan)| {
        let name = format!("c{index}");
        let plan = Ok(Shared::new(Plan { name: name.clone(), ..plan }));
        Member { name, plan, warnings: Vec::new(), is_edited: false }
    });
    let mut fleet = FleetState::new(
        Export { members: members.collect(), report, ..Export::default() },
        "",
        None,
    );
    fleet.id = "f".into();
    for entry in fleet.entries.iter_mut().map(Rc::make_mut) {
        let plan = entry.plan.clone().unwrap();
        entry.rating = Some(Shared::new(run_sync(RateCluster, &plan)));
        entry.advice = run_sync(FindNextStep, &plan).map_or(FixSearch::NoFix, FixSearch::Fix);
    }
    fleet
}

/// The memory of each host, in the order of the plan.
fn sizes(plan: &Plan) -> Vec<Memory> {
    plan.hosts.iter().flat_map(|host| vec![host.memory; host.count as usize]).collect()
}

/// The new hosts and the added memory of the old ones, from the plan after the fix at this position.
fn difference(plan: &Plan, rank: usize) -> (u64, u64) {
    let analysis = Analysis::for_plan(plan);
    let action = &analysis.next_actions(&mut |_| {}).unwrap().actions[rank];
    let (before, after) = (sizes(plan), sizes(&action.then.plan));
    let added = before.iter().zip(&after).map(|(old, new)| new.minus(*old).kib()).sum();
    ((after.len() - before.len()) as u64, added)
}

#[test]
fn the_totals_equal_the_sum_of_the_chosen_fixes() {
    let mut bought = (0, 0);
    for seed in seeds(&[], 40) {
        let random = &mut Random::new(seed);
        let mut fleet = assessed(
            (0..3).map(|index| plan_with_short_sum(3 * seed + index)).collect(),
            Vec::new(),
        );
        let (mut settings, mut expected) = (Vec::new(), (0, 0));
        for decision in all(&fleet, &[]) {
            let (key, choice) =
                &decision.offered[random.below(decision.offered.len() as u64) as usize];
            decisions::set(&mut settings, &[CHOICE, &decision.entry.name].concat(), key.clone());
            if let super::Choice::Fix(rank, _) = choice {
                let (hosts, kib) = difference(decision.entry.plan.as_ref().unwrap(), *rank);
                expected = (expected.0 + hosts, expected.1 + kib);
            }
        }
        fleet.report_settings = settings;
        let list = shopping_list(&fleet, &all(&fleet, &[]));
        assert_eq!((list.hosts(), list.upgrades().kib()), expected, "seed {seed}: {list:?}");
        assert_eq!(list.total(), None);

        // Each item costs as many times 1,000.01 as its name has letters.
        let cents = |name: &str| 100_001 * name.len() as u64;
        for (_, item) in &list.0 {
            let typed = format!("${}", Money::from_cents(cents(&item.name)));
            decisions::set(&mut fleet.report_settings, &[PRICE, &item.name].concat(), typed);
        }
        let sum: u64 = list.0.iter().map(|(_, item)| cents(&item.name) * item.quantity).sum();
        let total = shopping_list(&fleet, &all(&fleet, &[])).total();
        assert_eq!(total.map_or(0, Money::cents), sum, "seed {seed}");
        bought = (bought.0 + expected.0, bought.1 + expected.1);
    }
    assert!(bought.0 > 0 && bought.1 > 0, "{bought:?}");
}

fn full_cluster(vms: u32) -> Plan {
    use headroom_model::model::{HostGroup, PlatformId, VmGroup};
    let mut plan = Plan::empty("", PlatformId::Vsphere8);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("esx1", Memory::from_gib(256), 32) });
    plan.vms.push(VmGroup { count: vms, ..VmGroup::new("vm1", Memory::from_gib(8), 2) });
    plan
}

#[test]
fn a_choice_survives_an_update_while_it_is_offered_and_is_marked_afterward() {
    let host = "Buy 1 host of 256 GiB and 32 cores";
    let settings = vec![
        ("choice:c0".to_owned(), host.to_owned()),
        ("note:c0".to_owned(), "In May".to_owned()),
    ];
    for (vms, hosts, outdated) in [(65, 1, None), (70, 1, None), (40, 0, Some(host))] {
        let fleet = assessed(vec![full_cluster(vms)], settings.clone());
        let decisions = all(&fleet, &[]);
        assert_eq!((decisions[0].outdated, decisions[0].note), (outdated, "In May"), "{vms}");
        assert_eq!(shopping_list(&fleet, &decisions).hosts(), hosts, "{vms}");
    }
}

#[test]
fn decisions_follow_a_renamed_cluster() {
    let settings = vec![
        ([CHOICE, "c0"].concat(), NO_CHANGE.to_owned()),
        ([NOTE, "c1"].concat(), "Other".to_owned()),
    ];
    let mut fleet = assessed(vec![full_cluster(65); 2], settings);
    let (id, plan) = fleet.plans_by_id().next().unwrap();
    fleet.update(&id, &Rc::new(Plan { name: "North".to_owned(), ..Plan::clone(&plan) }));
    assert_eq!(
        Vec::from_iter(fleet.report_settings.iter().map(|(key, _)| key)),
        ["choice:North", "note:c1"]
    );
}
