//! The free fix lasts, can be followed as printed, and has the moves of every other output.

use headroom::analyze;
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::advice::moves::Moves;
use headroom_analysis::analysis::{Analysis, PlacementGoal};
use headroom_analysis::what_if::Change;
use headroom_model::model::{Plan, PlatformId, Priority, Scheduler, VmGroup};
use headroom_model::units::Memory;
use headroom_output::what_if::serializable;
use headroom_text::report::advice::{FixText, action_title};
use headroom_text::report::proposal::ProposalText;
use test_support::advice::{after_fix, fixes_of, free_fix};
use test_support::clusters::seeds;
use test_support::oracle::Random;
use test_support::ordinary::{Shape, ordinary_plan};
use test_support::simple::simple_plan;

/// Six vSphere hosts of 256 GiB with one VM of 128 GiB and some of 8 GiB, without current hosts.
fn with_database(small_vms: u32) -> Plan {
    let mut plan = Plan { platform: PlatformId::Vsphere8, ..simple_plan(&[256; 6], &[]) };
    plan.vms.push(VmGroup::new("db", Memory::from_gib(128), 4));
    plan.vms.push(VmGroup { count: small_vms, ..VmGroup::new("web", Memory::from_gib(8), 1) });
    plan
}

#[test]
fn moves_yield_to_a_setting_and_remain_the_placement_answer() {
    let plan = with_database(100);
    let analysis = analyze(&plan);
    let fix = free_fix(&analysis).unwrap();
    assert_eq!(fixes_of(fix), [Fix::AutomateDrs]);
    assert_eq!(fix.headroom(), Some((5 * 256 - 128) / 8 - 100));
    let moved = analysis.overview().unwrap().placement().unwrap();
    assert!(moved.after().status.recovers());
    let actions = &analysis.next_actions(&mut |_| {}).unwrap().actions;
    assert!(actions[0].changes() == fix.changes() && actions[1].moves_vms());
}

#[test]
fn a_passing_cluster_is_offered_drs() {
    let plan = with_database(76);
    let analysis = analyze(&plan);
    let gain = analysis.overview().unwrap().headroom_gain().unwrap();
    assert_eq!(fixes_of(&gain.action), [Fix::AutomateDrs]);
    assert_eq!(gain.vms, (5 * 256 - 128) / 8 - 76);
}

#[test]
fn a_what_if_is_a_plain_yes_only_up_to_the_headroom() {
    let plan = with_database(76);
    let analysis = analyze(&plan);
    let headroom = analysis.overview().unwrap().headroom().unwrap().vms;
    for (count, answer) in [(headroom, "yes"), (30, "yes-if"), (80, "no")] {
        let change = Change::AddVms { count, memory_mib: 8192, vcpus: 1, gpus: None };
        let result = analysis.what_if(&[change], &[]).unwrap();
        let json = serializable(&result);
        assert_eq!((json.answer, json.possible), (answer, true), "{}", json.headline);
    }
}

#[test]
fn moves_name_the_setting_of_an_active_balancer() {
    let mut plan = simple_plan(&[64; 3], &[(44, 0), (24, 1), (24, 2)]);
    assert!(action_title(free_fix(&analyze(&plan)).unwrap()).starts_with("Move"));
    plan.policy.auto_balance = Some(true);
    let analysis = analyze(&plan);
    let proposal = ProposalText::new(&analysis, PlacementGoal::Fewest).unwrap().text();
    for text in [FixText::new(free_fix(&analysis).unwrap()).paragraph(), proposal] {
        assert!(text.contains("AutoBalancerMode 0"), "{text}");
    }
}

#[test]
fn many_priorities_are_described_completely() {
    let mut plan =
        simple_plan(&[512; 2], &[&[(4, 0), (8, 0), (64, 0)][..], &[(32, 1); 10]].concat());
    plan.policy.ha_enabled = Some(false);
    let mut action = free_fix(&analyze(&plan)).unwrap().clone();
    action.then.assessed.plan.vms[2].priority = Priority::Low;
    let mut names = Vec::new();
    for position in [0].into_iter().chain(3..13) {
        action.then.assessed.plan.vms[position].priority = Priority::High;
        names.push(format!("v{position}"));
    }
    action.parts.truncate(1);
    action.parts[0].fix = Fix::RaisePriority(names);
    assert_eq!(
        FixText::new(&action).paragraph(),
        "Give v0 and the 10 VMs of 32 GiB or more with HA and the default priority a high restart priority."
    );
}

/// An ordinary cluster in which two VMs have a quarter of a host's memory each.
fn with_large_vms(seed: u64) -> Plan {
    const PLATFORMS: [&str; 6] =
        ["hyper-v-2022", "vsphere-8", "proxmox-ve", "xcp-ng", "kvm-pacemaker", "nutanix-ahv"];
    let random = &mut Random::new(seed + 1).fork();
    let (platform, hosts) =
        (PLATFORMS[seed as usize % PLATFORMS.len()], 3 + random.below(5) as u32);
    let (is_typed, percent) = (random.chance(50), 60 + random.below(20));
    let mut plan =
        ordinary_plan(Shape { platform, hosts, vms: hosts * 12, is_typed, percent }, random);
    let memory = Memory::from_gib((plan.hosts[0].memory.kib() >> 20) / 4);
    for host in ["node01", "node02"] {
        let current_hosts = Vec::from_iter((!is_typed).then(|| host.to_owned()));
        plan.vms.push(VmGroup { current_hosts, ..VmGroup::new(&format!("{host}-sql"), memory, 4) });
    }
    plan
}

fn assert_same_moves(analysis: &Analysis, fix: &Action, seed: u64) {
    let change = analysis.overview().unwrap().placement();
    let change = change.unwrap_or_else(|cause| panic!("seed {seed}: {cause:?}"));
    assert_eq!(change.assessment().placement, fix.then.assessment.placement, "seed {seed}");
    let targets =
        |moves: &Moves| Vec::from_iter(moves.steps.iter().map(|step| (step.unit, step.to)));
    let layout = Vec::from_iter(fix.fixes().filter(|fix| fix.changes_layout()));
    let [Fix::Move(moved)] = layout[..] else {
        panic!("seed {seed}: {}", action_title(fix));
    };
    assert_eq!(
        change.route().map(|route| targets(&route.moves)),
        moved.moves.as_ref().map(targets),
        "seed {seed}"
    );
}

#[test]
fn no_listed_setting_outlasts_the_free_fix_and_its_moves_are_the_only_ones() {
    let (mut fixed, mut by_moves) = (0, 0);
    for seed in seeds(&[319, 610], 200) {
        let plan = with_large_vms(seed);
        let analysis = analyze(&plan);
        assert_eq!(analysis.overview().unwrap().fix_problems(), [], "seed {seed}");
        let Some((fix, after)) = after_fix(&analysis) else {
            continue;
        };
        fixed += 1;
        let headroom = after.overview().unwrap().headroom().unwrap().vms;
        assert_eq!(fix.headroom(), Some(headroom), "seed {seed}");
        if !fix.moves_vms() {
            continue;
        }
        by_moves += 1;
        assert_same_moves(&analysis, fix, seed);
        for action in &analysis.next_actions(&mut |_| {}).unwrap().actions {
            if let [Fix::AutomateDrs | Fix::SetScheduler(_) | Fix::RaisePriority(_)] =
                fixes_of(action)[..]
            {
                let vms = action.headroom().unwrap_or(0);
                // DRS needs a license, so it never precedes one or two moves.
                let may_follow = action.needs_license() && fix.move_count() <= 2;
                assert!(
                    may_follow || vms < 2 * headroom || vms < headroom + 3,
                    "seed {seed}: {vms} against {headroom}"
                );
            }
        }
    }
    println!("{by_moves} of {fixed} free fixes move VMs");
    assert!(by_moves > 0 && fixed > by_moves);
}

#[test]
fn many_moves_yield_to_a_scheduler_that_needs_few() {
    // The basic scheduler ignores the large VM's size, and needs three moves.
    let vms = [vec![(192, 0)], vec![(8, 1); 9], vec![(8, 2); 9]].concat();
    let plan = Plan { platform: PlatformId::Proxmox, ..simple_plan(&[256; 3], &vms) };
    let analysis = analyze(&plan);
    let fix = free_fix(&analysis).unwrap();
    // One of the other hosts must go from 184 GiB free to 192 GiB.
    assert!(fix.includes(&Fix::SetScheduler(Scheduler::ProxmoxStatic)), "{:?}", fixes_of(fix));
    assert_eq!(fix.move_count(), 1);
}
