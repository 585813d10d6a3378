//! Tests that the board's first state agrees with the words of the headline.

use std::collections::BTreeSet;

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::words::{failed_clause, host_names, vm_name};
use headroom_model::model::{FailureUnit, Plan, PlatformId, StorageKind, Witness};
use headroom_solver::cluster::{HostIndex, VmIndex};
use test_support::clusters::{seeds, varied_plan};

use crate::report::board_view::{BoardRow, RowState};
use crate::report::overview::Overview;

/// A model-written cluster. Most get another target, or a fault that is not about memory.
fn plan(seed: u64) -> Plan {
    let mut plan = varied_plan(seed);
    let hosts = plan.hosts.len() as u32;
    match seed % 10 {
        0 => {
            plan.vms.truncate(2);
            plan.policy.tolerate = Some(hosts.div_ceil(2));
            plan.policy.witness = Some(Witness::None);
        }
        1 => {
            plan.vms.truncate(2);
            (plan.platform, plan.policy.scheduler) = (PlatformId::Vsphere8, None);
            plan.storage.kind = Some(StorageKind::VsanOriginal);
            plan.policy.tolerate = Some(2.min(hosts - 1));
        }
        2 => plan.policy.tolerate = Some(2.min(hosts - 1)),
        3 => {
            plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
            for (index, host) in plan.hosts.iter_mut().enumerate() {
                host.fault_domain = Some(format!("rack{}", index % 3));
            }
        }
        4 => plan.policy.ha_enabled = Some(false),
        5 => plan.vms[0].possible_owners = plan.vms[0].current_hosts.clone(),
        _ => {}
    }
    plan
}

/// Compares the board with the headline, and returns the kinds of statement that it has checked.
fn check(seed: u64) -> Vec<&'static str> {
    let plan = plan(seed);
    let analysis = Analysis::for_plan(&plan);
    let web = Overview::new(&analysis, false).expect("a valid plan");
    let (headline, rows) = (web.brief.headline.text(), &web.failure.board.rows);
    let context =
        format!("seed {seed}: {headline} / {}: {}", web.failure.title, web.failure.outcome);
    let now = analysis.overview().unwrap();
    let passes = headline.starts_with("Any ") || headline.starts_with("At least ");
    let second = now.second_plan().filter(|_| passes && !now.status().recovers());
    let assessment = second.map_or(now, |second| second.overview()).assessment();
    let cluster = &assessment.cluster;
    let in_state = |state| rows.iter().filter(move |row| row.state == state);
    let host = |row: &BoardRow| row.host.map(|host| HostIndex(host as u32));
    let failed = Vec::from_iter(in_state(RowState::Failed).filter_map(host));
    let down = Vec::from_iter(in_state(RowState::Down).flat_map(|row| &row.blocks));

    assert_eq!(rows.iter().filter_map(host).count(), cluster.hosts.len(), "{context}");
    for row in rows.iter().filter(|row| row.host.is_some()) {
        for vm in row.blocks.iter().filter(|vm| !row.arrivals.contains(vm)) {
            let unit = cluster.vms[*vm].unit.unwrap();
            assert_eq!(assessment.assumed_placement().host_of(unit), host(row), "{context}");
        }
    }

    let mut kinds = Vec::from_iter(second.map(|_| "second plan"));
    let mut expect = |kind, is_stated: bool, is_drawn: bool| {
        assert!(!is_stated || is_drawn, "{kind}, {context}");
        kinds.extend(is_stated.then_some(kind));
    };
    let has = |words: &str| headline.contains(words);
    let is_short = rows.iter().any(|row| row.is_short);
    let units = assessment.failures().units(&failed).len() as u32;
    let has_value = |value: &str| rows.iter().any(|row| row.value == value);
    let claims_nothing = failed.is_empty() && rows.iter().all(|row| row.arrivals.is_empty());
    let names_hosts =
        headline.to_lowercase().contains(&format!("if {},", failed_clause(cluster, &failed)));
    let words = BTreeSet::from_iter(headline.split([' ', ',', '.']));
    let named = (0..cluster.vms.len())
        .filter(|vm| words.contains(vm_name(cluster, VmIndex(*vm as u32)).as_str()));
    let are_down = !down.is_empty() && named.into_iter().all(|vm| down.contains(&&vm));
    let over = Vec::from_iter(rows.iter().filter(|row| row.is_short).filter_map(host));
    let names_over =
        over.iter().any(|host| has("memory is") || has(&host_names(cluster, &[*host])));

    expect("passes", passes, units == now.target() && !is_short);
    // With equal hosts, a headline about the total names none of them.
    let is_any = has("the others are");
    assert!(!is_any || units == now.target() && is_short, "total, {context}");
    expect("host", has(" fails, ") && !is_any, names_hosts);
    expect("N+2", !passes && has(" fail, ") && !is_any, names_hosts);
    expect("rack", has("If rack"), names_hosts);
    expect("rack", has("If a fault domain"), failed_clause(cluster, &failed).starts_with("rack"));
    expect("down", has("cannot restart") || has(" down"), are_down);
    expect("start order", has(" order"), is_short);
    expect("overcommitted", has("overcommit"), names_over);
    expect("quorum", has("lose quorum"), has_value("No quorum") && units == now.target());
    expect("storage", has("become unavailable"), has_value("No storage") && units == now.target());
    let stops = has_value("No quorum") || has_value("No storage");
    expect("stops", stops, !has("cannot restart") && !has("overcommit"));
    expect("over capacity", has("before any"), claims_nothing && names_over);
    expect("HA off", plan.policy.ha_enabled == Some(false), claims_nothing);
    kinds
}

#[test]
fn the_board_opens_on_the_failure_and_the_plan_of_the_headline() {
    for seed in seeds(&[], 100) {
        check(seed);
    }
}

#[test]
fn the_board_agrees_with_each_kind_of_headline() {
    let seeds = [0, 1, 4, 5, 10, 13, 15, 17, 18, 22, 43, 56];
    let kinds = BTreeSet::from_iter(seeds.into_iter().flat_map(check));
    for kind in ["quorum", "storage", "N+2", "rack", "start order", "second plan", "HA off"] {
        assert!(kinds.contains(kind), "{kind}");
    }
}
