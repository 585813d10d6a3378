//! Tests of the decisions and their shopping list.

use std::rc::Rc;

use headroom_analysis::analysis::Analysis;
use headroom_model::model::Plan;
use headroom_model::units::{Memory, Money};
use test_support::clusters::seeds;
use test_support::oracle::Random;
use test_support::ordinary::plan_with_short_sum;

use super::{Decision, all, lapse_sentence, recommended_fix, shopping_list};
use crate::report::decisions::{self, PRICE};
use crate::requests::fleet::{Export, FindNextStep, Member, RateCluster};
use crate::requests::run_sync;
use crate::shared::Shared;
use crate::state::FleetState;
use crate::state::fleet::FixSearch;

fn assessed(plans: Vec<Plan>) -> FleetState {
    let members = plans.into_iter().enumerate().map(|(index, plan)| {
        let name = format!("c{index}");
        let plan = Ok(Shared::new(Plan { name: name.clone(), ..plan }));
        Member { name, plan, warnings: Vec::new(), is_edited: false }
    });
    let mut fleet =
        FleetState::new(Export { members: members.collect(), ..Export::default() }, "", None);
    fleet.id = "f".into();
    for entry in fleet.entries.iter_mut().map(Rc::make_mut) {
        let plan = entry.plan.clone().unwrap();
        entry.rating = Some(Shared::new(run_sync(RateCluster, &plan)));
        entry.advice = run_sync(FindNextStep, &plan).map_or(FixSearch::NoFix, FixSearch::Fix);
    }
    fleet
}

/// The plan of a cluster after the user has chosen the offer at this position.
fn choosing(decision: &Decision, position: usize) -> Plan {
    let mut plan = Plan::clone(decision.entry.plan.as_ref().unwrap());
    decision.offered[position].saver()(&mut plan.decision);
    plan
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
        let mut fleet =
            assessed((0..3).map(|index| plan_with_short_sum(3 * seed + index)).collect());
        let (mut decided, mut expected) = (Vec::new(), (0, 0));
        for decision in all(&fleet, &[]) {
            let position = random.below(decision.offered.len() as u64) as usize;
            decided.push((decision.index, choosing(&decision, position)));
            if let super::Choice::Fix(rank, _) = decision.offered[position].choice {
                let (hosts, kib) = difference(decision.entry.plan.as_ref().unwrap(), rank);
                expected = (expected.0 + hosts, expected.1 + kib);
            }
        }
        for (index, plan) in decided {
            fleet.update(&format!("f-{index}"), &Rc::new(plan));
        }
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
fn a_purchase_applies_while_it_is_offered_and_nothing_replaces_it_afterward() {
    let fleet = assessed(vec![full_cluster(65)]);
    let first = all(&fleet, &[]).remove(0);
    let host = first.offered.iter().position(|offer| offer.title.starts_with("Buy 1 host"));
    let mut saved = choosing(&first, host.unwrap()).decision;
    let by_title = headroom_model::model::Decision { choice: String::new(), ..saved.clone() };
    saved.title += ", and move 3 VMs";
    for (vms, hosts) in [(65, 1), (70, 1), (40, 0), (120, 0)] {
        for decision in [&saved, &by_title] {
            let fleet = assessed(vec![Plan { decision: decision.clone(), ..full_cluster(vms) }]);
            let decisions = all(&fleet, &[]);
            let list = shopping_list(&fleet, &decisions);
            assert_eq!((list.hosts(), list.0.len() as u64), (hosts, hosts), "{vms}");
            assert_eq!(decisions[0].outdated.is_some(), hosts == 0, "{vms}");
            let lapse = lapse_sentence("c0", &saved, recommended_fix(&fleet.entries[0]));
            assert_eq!(lapse.is_some(), hosts == 0, "{vms}");
        }
    }
}
