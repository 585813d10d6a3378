//! The choices on a verdict are practical, keep their promise, and are the same by every route.

use std::collections::BTreeSet;

use headroom::analyze;
use headroom_analysis::advice::fixes::grounds::Cause;
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::analysis::Analysis;
use headroom_analysis::sizing::{Request, Target, size_onto};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_document::document;
use headroom_model::edit::names::single_hosts;
use headroom_model::model::{
    CheckKind, HostGroup, ImportNote, NoteResult, Plan, PlatformId, VmGroup,
};
use headroom_model::units::{Megahertz, Memory};
use headroom_output::export::for_fix;
use headroom_output::report;
use headroom_output::report::overview::OverviewReport;
use headroom_solver::packing::budget;
use headroom_text::report::advice::ChoicesText;
use headroom_text::report::brief::{AdviceName, Brief};
use headroom_text::report::fleet::FleetCluster;
use test_support::advice::fixes_of;
use test_support::clusters::seeds;
use test_support::oracle::is_full;
use test_support::ordinary::plan_with_short_sum;

fn sizes(plan: &Plan) -> Vec<Memory> {
    plan.hosts.iter().flat_map(single_hosts).map(|host| host.memory).collect()
}

/// Whether hosts within 5% of each other get the same amount.
fn keeps_hosts_equal(before: &Plan, after: &Plan) -> bool {
    let hosts = Vec::from_iter(sizes(before).into_iter().zip(sizes(after)));
    hosts.iter().all(|(old, new)| {
        let mut equal =
            hosts.iter().filter(|(other, _)| other.kib().abs_diff(old.kib()) * 20 <= old.kib());
        equal.all(|(other, upgraded)| upgraded.minus(*other) == new.minus(*old))
    })
}

fn saved(analysis: &Analysis, fix: &Action) -> Plan {
    let file = for_fix(analysis.plan(), fix, "plan", analysis.effort()).unwrap();
    document::decode(&file.text).unwrap()
}

#[test]
fn each_choice_for_a_short_memory_sum_is_practical_and_keeps_its_promise() {
    let (mut faults, mut rows, mut placements) = (Vec::new(), 0, Vec::new());
    let seeds = seeds(&[129, 303], if is_full() { 200 } else { 48 });
    for &seed in &seeds {
        let mut check = |holds: bool, fault| faults.extend((!holds).then_some((seed, fault)));
        let plan = plan_with_short_sum(seed);
        let analysis = analyze(&plan);
        let overview = analysis.overview().unwrap();
        assert!(overview.memory().shortfall().is_some(), "{seed}");
        let Some(text) = ChoicesText::new(overview) else {
            // The sum suffices if the VMs of a rule may stay down.
            check(overview.second_plan().is_some_and(|second| second.gives_up()), "no choices");
            continue;
        };
        let (choices, advice) = (overview.choices(), analysis.next_actions(&mut |_| {}).unwrap());
        check((1..=3).contains(&choices.len()), "count");
        for ((choice, row), listed) in choices.iter().zip(&text.rows).zip(&advice.actions) {
            rows += 1;
            check(choice.changes() == listed.changes(), "other advice");
            let stored = saved(&analysis, listed);
            let reopened = analyze(&stored);
            let mut after = reopened.overview().unwrap();
            if row.result.ends_with("if confirmed") {
                after = after.second_plan().unwrap().overview();
            }
            check(after.status() == row.status && row.status.recovers(), "status");
            check(after.headroom().map(|found| found.vms) == row.headroom, "headroom");
            check(keeps_hosts_equal(&plan, &stored), "unequal hosts");
            check(choice.upgrade_size().is_none() || row.headroom > Some(0), "no room");
            if choice.buys_hardware() && choice.needs_placement() {
                placements.push((seed, plan.platform, row.title.clone()));
                check(row.drawback.is_some(), "silent placement");
                // Real moves are the only cure for a host that is over capacity today.
                let is_real =
                    overview.assessment().is_placement_known() && choice.purchases().count() > 0;
                check(
                    is_real && !choices[0].needs_placement()
                        || choices
                            .iter()
                            .all(|other| other.needs_placement() || is_real && other.gives_up()),
                    "needless placement",
                );
            }
        }
        if overview.second_plan().is_some() {
            continue;
        }
        check(matches!(choices[0].grounds().causes[..], [Cause::Memory(_), ..]), "no cause");
        let onto =
            size_onto(std::slice::from_ref(&plan), Target::Same, &Request::default()).unwrap();
        let sized = analyze(onto.options[0].fit.as_ref().unwrap().plan());
        let bought = sized.overview().unwrap().smallest_purchase().unwrap();
        let upgrade = choices
            .iter()
            .flat_map(|choice| choice.fixes())
            .find(|fix| fix.added_memory().is_some());
        check(upgrade == bought.advised_upgrade().map(|(fix, _)| fix), "other memory");
        let hosts = advice.actions.iter().find_map(|action| action.purchases().next());
        check(hosts == bought.host_purchase(), "other hosts");
    }
    println!("{rows} choices for {} clusters, with a placement for {placements:?}", seeds.len());
    assert_eq!(faults, []);
    assert!(rows >= seeds.len());
}

/// Equal hosts with 32 cores, and VMs by their count and GiB.
fn typed(platform: PlatformId, (count, gib): (u32, u64), vms: &[(u32, u64)]) -> Plan {
    let mut plan = Plan::empty("", platform);
    plan.hosts.push(HostGroup { count, ..HostGroup::new("node1", Memory::from_gib(gib), 32) });
    for (name, (count, gib)) in ["web", "app", "db"].into_iter().zip(vms) {
        plan.vms.push(VmGroup { count: *count, ..VmGroup::new(name, Memory::from_gib(*gib), 2) });
    }
    plan
}

fn text(plan: &Plan) -> ChoicesText {
    ChoicesText::new(analyze(plan).overview().unwrap()).unwrap()
}

#[test]
fn a_purchase_includes_the_setting_that_it_needs_or_that_doubles_its_headroom() {
    let found = text(&typed(PlatformId::Proxmox, (3, 256), &[(30, 8), (12, 16), (2, 64)]));
    let rows =
        Vec::from_iter(found.rows.iter().map(|row| (&*row.title, &*row.purchase, row.headroom)));
    assert_eq!(
        rows,
        [
            ("Add 128 GiB of memory to each host", "384 GiB", Some(10)),
            (
                "Buy 1 host of 256 GiB and 32 cores, and set the HA scheduler to static",
                "1 host",
                Some(9)
            ),
            ("Add 64 GiB to each host and set the HA scheduler to static", "192 GiB", Some(1)),
        ]
    );
    assert_eq!(
        found.rows[2].drawback.as_deref(),
        Some(
            "Each host then has 320 GiB, an uneven size that can slow the memory (usual: 384 GiB). Up to 8 VMs must stop while a host is upgraded."
        )
    );
}

fn first_purchase(platform: PlatformId, hosts: (u32, u64), vms: &[(u32, u64)]) -> String {
    text(&typed(platform, hosts, vms)).rows.remove(0).purchase
}

#[test]
fn the_smallest_upgrade_comes_first_only_if_it_leaves_enough_room() {
    // With 32 GiB more on each host, there is room for 6 and for 3 more VMs.
    assert_eq!(first_purchase(PlatformId::Vsphere8, (3, 256), &[(62, 8)]), "96 GiB");
    assert_eq!(first_purchase(PlatformId::Vsphere8, (3, 256), &[(65, 8)]), "384 GiB");
}

#[test]
fn nutanix_nodes_get_a_usual_size_first() {
    let rows = text(&typed(PlatformId::NutanixAhv, (4, 512), &[(180, 8)])).rows;
    assert_eq!([&rows[0].purchase, &rows[2].purchase], ["1,024 GiB", "256 GiB"]);
    assert!(rows[2].headroom >= Some(12), "{rows:?}");
}

#[test]
fn a_host_comes_before_an_upgrade_of_many_hosts_but_not_of_a_few() {
    assert_eq!(first_purchase(PlatformId::Vsphere8, (12, 512), &[(342, 16)]), "1 host");
    // One host of 384 GiB would leave as much room as these 512 GiB.
    assert_eq!(first_purchase(PlatformId::Vsphere8, (4, 384), &[(80, 16)]), "512 GiB");
}

#[test]
fn the_usual_size_comes_first_if_it_costs_little_more_and_json_keeps_the_smallest() {
    // 96 GiB for each host would leave room, and 128 GiB bring it to 512.
    let plan = typed(PlatformId::HyperV2022, (8, 384), &[(175, 16)]);
    let purchases = Vec::from_iter(text(&plan).rows.into_iter().map(|row| row.purchase));
    assert_eq!(purchases, ["1,024 GiB", "1 host", "768 GiB"]);
    let analysis = analyze(&plan);
    let bought = analysis.overview().unwrap().smallest_purchase().unwrap();
    // With 64 GiB, the cluster only just passes.
    assert_eq!(bought.memory_per_host(), Some(Memory::from_gib(64)));
}

#[test]
fn a_host_comes_first_if_it_leaves_as_much_room_with_less_memory() {
    let rows = text(&typed(PlatformId::Vsphere8, (6, 512), &[(85, 32)])).rows;
    assert_eq!([&rows[0].purchase, &rows[2].purchase], ["1 host", "576 GiB"]);
    assert!(rows[0].headroom >= rows[2].headroom);
}

#[test]
fn a_vm_that_fits_on_one_host_gets_one_more_such_host_also_in_a_full_cluster() {
    let mut plan = typed(PlatformId::HyperV2022, (5, 256), &[(46, 16), (1, 384)]);
    plan.hosts.push(HostGroup::new("big1", Memory::from_gib(1024), 64));
    let analysis = analyze(&plan);
    let overview = analysis.overview().unwrap();
    assert!(overview.memory().shortfall().is_none() && overview.memory().percent() > Some(90));
    let choices = overview.choices();
    let upgrade = choices.iter().find(|choice| choice.upgrade_size().is_some()).unwrap();
    let upgraded = sizes(&upgrade.stored_plan(&plan).unwrap());
    assert_eq!(upgraded.iter().filter(|size| **size == Memory::from_gib(256)).count(), 4);
}

#[test]
fn only_the_smaller_hosts_are_upgraded_if_that_is_enough() {
    let mut plan = typed(PlatformId::HyperV2022, (2, 128), &[(50, 16)]);
    plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("big1", Memory::from_gib(512), 32) });
    let analysis = analyze(&plan);
    let upgraded = analysis.overview().unwrap().choices()[0].stored_plan(&plan).unwrap();
    assert_eq!(sizes(&upgraded), [192, 192, 512, 512].map(Memory::from_gib));
}

#[test]
fn a_free_fix_that_leaves_no_room_is_followed_by_purchases_and_names_its_drawback() {
    let mut plan = typed(PlatformId::HyperV2022, (3, 256), &[]);
    let vms = [
        (4, 1),
        (4, 2),
        (128, 1),
        (128, 2),
        (64, 3),
        (16, 3),
        (32, 1),
        (32, 2),
        (32, 3),
        (16, 3),
        (4, 3),
    ];
    for (number, (gib, host)) in vms.into_iter().enumerate() {
        let vm = VmGroup::new(&format!("vm{number}"), Memory::from_gib(gib), 2);
        plan.vms.push(VmGroup { current_hosts: vec![format!("node{host}")], ..vm });
    }
    let found = text(&plan);
    let [free, upgrade, host] = &found.rows[..] else { panic!("{found:?}") };
    assert_eq!(
        (&*free.purchase, free.status, free.headroom),
        ("Nothing", SummaryStatus::Tight, Some(0))
    );
    assert!(free.drawback.as_ref().unwrap().contains("% full"), "{free:?}");
    assert!(upgrade.title.contains("each host") && upgrade.headroom > Some(0), "{upgrade:?}");
    assert!(host.purchase == "1 host" && host.headroom > Some(0), "{host:?}");
}

#[test]
fn a_safe_fix_never_says_that_no_vm_fits() {
    let plan = typed(PlatformId::HyperV2022, (4, 256), &[(40, 8), (1, 192)]);
    let free = text(&plan).rows.remove(0);
    assert_eq!((free.status, free.headroom), (SummaryStatus::Safe, Some(0)));
    assert_eq!(free.headroom_cell(), "Some, on hosts you choose");

    let brief = Brief::new(analyze(&plan).overview().unwrap(), AdviceName::Option);
    assert!(brief.concerns[0].1.starts_with("Without the proposed placement: If"), "{brief:?}");
    let screen = headroom::to_text(&analyze(&plan), &[]);
    assert!(screen.contains("After the first fix, if you put 11 on node2"), "{screen}");
}

#[test]
fn more_hosts_than_the_memory_sum_needs_are_explained() {
    let names_fewer_hosts = |vms: &[(u32, u64)]| {
        let found = text(&typed(PlatformId::HyperV2022, (2, 256), vms));
        let hosts = found.rows.iter().find(|row| row.title.starts_with("Buy")).unwrap();
        (hosts.purchase.clone(), found.notes.iter().any(|note| note.starts_with("Fewer new hosts")))
    };
    assert_eq!(names_fewer_hosts(&[(20, 4), (16, 16), (2, 64)]), ("2 hosts".to_owned(), true));
    assert_eq!(names_fewer_hosts(&[(40, 8)]), ("1 host".to_owned(), false));
}

#[test]
fn a_free_fix_that_leaves_room_gets_no_choices() {
    let mut plan = typed(PlatformId::Vsphere8, (3, 256), &[(20, 8)]);
    plan.policy.ha_enabled = Some(false);
    let analysis = analyze(&plan);
    let overview = analysis.overview().unwrap();
    assert!(overview.status() == SummaryStatus::NotSafe && !overview.has_choices());
}

#[test]
fn nothing_is_bought_while_the_inventory_may_be_incomplete() {
    let mut plan = typed(PlatformId::Vsphere8, (3, 256), &[(40, 16)]);
    assert!(analyze(&plan).overview().unwrap().has_choices());
    plan.import_notes
        .push(ImportNote { result: NoteResult::Unread, ..ImportNote::read(CheckKind::Inventory) });
    let analysis = analyze(&plan);
    let advice = analysis.next_actions(&mut |_| {}).unwrap();
    assert!(!analysis.overview().unwrap().has_choices());
    assert!(!advice.actions.iter().chain(&advice.partial).any(|action| action.buys_hardware()));
    let headline = headroom_text::report::advice::recommendations(advice).headline;
    assert!(headline.contains("Complete or correct the inventory"), "{headline}");
}

#[test]
fn a_cluster_that_lacks_cpu_buys_its_usual_model() {
    let mut plan = typed(PlatformId::Vsphere8, (3, 512), &[(40, 8)]);
    plan.hosts = single_hosts(&plan.hosts[0]).collect();
    for (mib, host) in (1..).zip(&mut plan.hosts) {
        host.memory = host.memory.minus(Memory::from_kib(mib * 1024));
    }
    plan.hosts.push(HostGroup::new("old", Memory::from_gib(512), 16));
    // After a failure, 80 cores have 200 GHz.
    plan.set_cpu_load(Megahertz::new(205_000), false);
    let analysis = analyze(&plan);
    let bought = analysis.overview().unwrap().choices()[0].purchases().next().unwrap();
    assert_eq!((bought.hosts(), bought.like.cores), (1, 32));
    assert_eq!(
        analysis.overview().unwrap().smallest_purchase().unwrap().host_purchase(),
        Some(bought)
    );
}

#[test]
fn fewer_vcpus_come_before_a_host_that_only_one_vm_needs() {
    let mut plan = typed(PlatformId::Vsphere8, (2, 512), &[(20, 8), (1, 64)]);
    plan.hosts.push(HostGroup::new("wide", Memory::from_gib(512), 48));
    plan.vms[1].vcpus = 80;
    let rows = text(&plan).rows;
    assert_eq!((&*rows[0].title, &*rows[0].purchase), ("Reduce app to 64 vCPUs", "Nothing"));
    assert!(rows[0].drawback.as_ref().unwrap().contains("must be shut down"));
    assert_eq!(rows[1].purchase, "1 host");

    let analysis = analyze(&plan);
    let reduced = analysis.overview().unwrap().choices()[0].stored_plan(&plan).unwrap();
    assert_eq!(Vec::from_iter(reduced.vms.iter().map(|vm| vm.vcpus)), [plan.vms[0].vcpus, 64]);
    assert_eq!(analyze(&reduced).overview().unwrap().status(), rows[0].status);
}

#[test]
fn an_upgrade_says_that_vms_must_stop_while_memory_is_short() {
    let found = text(&typed(PlatformId::Proxmox, (5, 256), &[(144, 8)]));
    let drawback = found.rows[0].drawback.as_ref().unwrap();
    assert!(drawback.ends_with("Up to 20 VMs must stop while a host is upgraded."), "{found:?}");
}

#[test]
fn a_large_vm_beside_a_rule_is_named_by_every_route() {
    let mut plan = typed(PlatformId::Vsphere8, (4, 256), &[(4, 4), (10, 8), (1, 260)]);
    plan.policy.anti_affinity_is_hard = Some(true);
    plan.vms[0].anti_affinity = Some("front".to_owned());
    let analysis = analyze(&plan);
    let overview = analysis.overview().unwrap();
    let cause = [Cause::Vms("db".to_owned(), 1)];
    assert_eq!(overview.choices()[0].grounds().causes, cause);
    assert!(
        matches!(&fixes_of(overview.choices()[0])[..], [Fix::LeaveDown { .. }, Fix::AddMemoryTo { hosts, .. }, ..] if hosts.len() == 2)
    );
    let bought = overview.smallest_purchase().unwrap();
    assert_eq!((&bought.grounds().causes[..], bought.memory_per_host()), (&cause[..], None));
}

#[test]
fn a_purchase_is_an_upper_bound_unless_the_sum_rules_out_less() {
    let bounds = |plan: &Plan| {
        let analysis = analyze(plan);
        let bought = analysis.overview().unwrap().smallest_purchase().unwrap();
        (bought.upgrades()[0].1.is_upper_bound, bought.is_upper_bound())
    };
    // Three of the seven hosts would cover the sum, and each of two hosts needs the memory.
    assert_eq!(bounds(&typed(PlatformId::Vsphere8, (7, 256), &[(190, 8)])), (true, false));
    assert_eq!(bounds(&typed(PlatformId::Vsphere8, (2, 256), &[(32, 8)])), (false, false));
}

#[test]
fn json_and_the_fleet_table_do_not_search_for_choices() {
    let plan = typed(PlatformId::Proxmox, (3, 256), &[(30, 8), (12, 16), (2, 64)]);
    let work_for_choices = |earlier: &dyn Fn(&Analysis)| {
        let analysis = analyze(&plan);
        let overview = analysis.overview().unwrap();
        assert!(overview.has_choices());
        earlier(&analysis);
        budget::count_tally(|| overview.choices().len()).1
    };
    let outputs: [&dyn Fn(&Analysis); 4] = [
        &|_| {},
        &|analysis| drop(OverviewReport::new("", analysis)),
        &|analysis| drop(report::from_analysis(analysis, &report::Options::default())),
        &|analysis| drop(FleetCluster::new("", analysis)),
    ];
    let work = BTreeSet::from_iter(outputs.map(work_for_choices));
    assert!(work.len() == 1 && !work.contains(&0), "{work:?}");
}
