//! Every step of a fix is needed, and a smaller cluster keeps its answers.

use headroom::analyze;
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_document::document;
use headroom_model::edit::move_to;
use headroom_model::model::{
    AccessKind, AfterFailure, HostGroup, Plan, PlatformId, Priority, VmGroup,
};
use headroom_model::units::Memory;
use headroom_text::report::advice::FixText;
use test_support::clusters::seeds;
use test_support::oracle::{Random, sample};

/// A sample of 200 clusters, unless `HEADROOM_SEEDS` selects others.
fn cluster_seeds() -> Vec<u64> {
    if std::env::var_os("HEADROOM_SEEDS").is_some() {
        return seeds(&[], 0);
    }
    sample(200).into_iter().filter(|seed| *seed < 200).collect()
}

/// A cluster with single VMs. Even seeds have two or three hosts, and under 20 VMs.
fn cluster(seed: u64) -> Plan {
    const PLATFORMS: [&str; 5] =
        ["vsphere-8", "proxmox-ve", "hyper-v-2022", "kvm-pacemaker", "xcp-ng"];
    let random = &mut Random::new(seed + 1).fork();
    let platform = document::platform(PLATFORMS[random.below(5) as usize]).unwrap();
    let (hosts, vms) = match seed % 2 {
        0 => (2 + random.below(2), 3 + random.below(17)),
        _ => (4 + random.below(3), 20 + random.below(20)),
    };
    let mut plan = Plan::empty("", platform);
    for vm in 0..vms {
        let gib = [4, 4, 8, 8, 8, 16, 16, 32, 48][random.below(9) as usize];
        let host = if vm < 8 || random.chance(70) { vm % hosts } else { random.below(hosts) };
        plan.vms.push(VmGroup {
            current_hosts: vec![format!("h{host}")],
            ..VmGroup::new(&format!("v{vm}"), Memory::from_gib(gib), 2)
        });
    }
    let used: u64 = plan.vms.iter().map(|vm| vm.memory.assigned().kib() >> 20).sum();
    let gib = (used * 100 / (55 + random.below(48)) / (hosts - 1)).max(56).next_multiple_of(8) + 8;
    for host in 0..hosts {
        plan.hosts.push(HostGroup::new(&format!("h{host}"), Memory::from_gib(gib), 32));
    }
    add_ties(&mut plan, random);
    plan.policy.ha_enabled = random.chance(15).then_some(false);
    plan
}

/// Adds rules for the first VMs, and local disks, devices or a list of hosts for any.
fn add_ties(plan: &mut Plan, random: &mut Random) {
    let members = if random.chance(50) { plan.hosts.len().min(3) } else { 2 };
    plan.policy.anti_affinity_is_hard = Some(true);
    for (rule, vms) in plan.vms.chunks_exact_mut(members).take(random.below(3) as usize).enumerate()
    {
        let is_local = random.chance(30);
        for vm in vms {
            vm.anti_affinity = Some(format!("rule{rule}"));
            if is_local {
                vm.limit_access(AccessKind::Datastore, "local", vm.current_hosts.clone());
                vm.bind_by_access();
            }
        }
    }
    for _ in 0..random.below(4) {
        let position = random.below(plan.vms.len() as u64) as usize;
        let vm = &mut plan.vms[position];
        match random.below(5) {
            _ if vm.is_bound() || !vm.storage_hosts.is_empty() => {}
            0 => vm.possible_owners.clone_from(&vm.current_hosts),
            1 => vm.highly_available = false,
            2 => {
                let mut hosts = vec![vm.current_hosts[0].clone(), "h0".to_owned()];
                hosts.dedup();
                vm.limit_access(AccessKind::Network, &format!("net{position}"), hosts);
            }
            kind => {
                let kind = if kind == 3 { AccessKind::Datastore } else { AccessKind::Device };
                vm.limit_access(kind, &format!("own{position}"), vm.current_hosts.clone());
                vm.bind_by_access();
            }
        }
    }
}

/// Makes the change that a fix describes. `fixed` supplies the values that it does not contain.
fn follow(plan: &mut Plan, fix: &Fix, fixed: &Plan) {
    let mut edit = |names: &[String], change: fn(&mut VmGroup)| {
        plan.vms.iter_mut().filter(|vm| names.contains(&vm.name)).for_each(change);
    };
    match fix {
        Fix::RaisePriority(names) => edit(names, |vm| vm.priority = Priority::High),
        Fix::ProvideAccess(gap) => edit(gap.vms(), VmGroup::remove_access_limits),
        Fix::LeaveDown { vms, .. } | Fix::LeaveBoundDown { vms, .. } => {
            edit(vms, |vm| vm.highly_available = false);
        }
        Fix::EnableHa => plan.policy.ha_enabled = Some(true),
        Fix::SetScheduler(mode) => plan.policy.scheduler = Some(*mode),
        Fix::AutomateDrs => plan.policy.after_failure = Some(AfterFailure::Rearrange),
        Fix::ReplaceTwoNode => {
            (plan.policy.two_node, plan.policy.witness) = (Some(false), fixed.policy.witness);
        }
        Fix::AddMemory(_) | Fix::AddMemoryTo { .. } => {
            plan.hosts
                .iter_mut()
                .zip(&fixed.hosts)
                .for_each(|(host, new)| host.memory = new.memory);
        }
        Fix::ProtectVms | Fix::InstallPreferences(_) | Fix::RestrictToDisks(_) => {
            for (vm, new) in plan.vms.iter_mut().zip(&fixed.vms) {
                match fix {
                    Fix::ProtectVms => vm.highly_available |= new.highly_available,
                    Fix::RestrictToDisks(_) if vm.possible_owners.is_empty() => {
                        vm.possible_owners.clone_from(&new.possible_owners);
                    }
                    Fix::RestrictToDisks(_) => {}
                    _ => vm.preferred_owners.clone_from(&new.preferred_owners),
                }
            }
        }
        Fix::Witness { kind, .. } => plan.policy.witness = Some(*kind),
        Fix::Move(moved) => {
            plan.vms.iter_mut().zip(&moved.places).for_each(|(vm, hosts)| move_to(vm, hosts));
        }
        Fix::Buy(purchases) => purchases.iter().for_each(|bought| *plan = bought.added_to(plan)),
        Fix::Lift(rule) => rule.remove_from(plan),
        Fix::ConfirmVersion(_) => {}
        other => panic!("{other:?} cannot be followed"),
    }
}

/// The status, the count of failures and the headroom.
fn figures(overview: Overview) -> (SummaryStatus, Option<u32>, Option<u32>) {
    let headroom = overview.headroom().map(|headroom| headroom.vms);
    (overview.status(), overview.failures().count(), headroom)
}

/// The figures after all parts of an action, except the one at `omitted`. The layout changes last.
fn result_without(
    plan: &Plan,
    action: &Action,
    omitted: Option<usize>,
) -> (SummaryStatus, Option<u32>, Option<u32>) {
    let mut plan = plan.clone();
    let mut fixes = Vec::from_iter(action.fixes().enumerate());
    fixes.sort_by_key(|(_, fix)| fix.changes_layout());
    for (_, fix) in fixes.into_iter().filter(|(part, _)| Some(*part) != omitted) {
        follow(&mut plan, fix, &action.then.plan);
    }
    figures(analyze(&plan).overview().unwrap())
}

/// Whether the part lets a VM move, gives restart preferences their placement, or is a version.
fn keeps_another_in_effect(plan: &Plan, action: &Action, part: usize) -> bool {
    let moves = |name: &String| {
        let mut vms = plan.vms.iter().zip(&action.then.plan.vms);
        vms.any(|(old, new)| old.name == *name && old.current_hosts != new.current_hosts)
    };
    match &action.parts[part].fix {
        Fix::ProvideAccess(gap) => gap.vms().iter().any(moves),
        Fix::Move(_) => action.fixes().any(|fix| matches!(fix, Fix::InstallPreferences(_))),
        fix => matches!(fix, Fix::ConfirmVersion(_)),
    }
}

#[test]
fn leaving_out_any_step_gives_a_worse_result() {
    let (mut fixes, mut parts, mut unneeded) = (0, 0, Vec::new());
    for seed in cluster_seeds() {
        let plan = cluster(seed);
        let analysis = analyze(&plan);
        if analysis.overview().unwrap().status().recovers() {
            continue;
        }
        let actions = &analysis.next_actions(&mut |_| {}).unwrap().actions;
        for action in actions.iter().filter(|action| action.then.summary.status.recovers()) {
            let (full, text) = (result_without(&plan, action, None), FixText::new(action));
            let stated = figures(analyze(&action.then.plan).overview().unwrap());
            assert_eq!(full, stated, "seed {seed}: {}", text.paragraph());
            fixes += 1;
            for part in 0..action.parts.len() {
                if keeps_another_in_effect(&plan, action, part) {
                    continue;
                }
                let rest = result_without(&plan, action, Some(part));
                parts += 1;
                if rest.0 >= full.0 && rest.1 >= full.1 && rest.2 >= full.2 {
                    unneeded.push(format!("seed {seed}, part {part}: {}", text.paragraph()));
                }
            }
        }
    }
    println!("{parts} parts of {fixes} fixes were left out");
    assert!(unneeded.is_empty(), "{unneeded:#?}");
    assert!(parts > fixes);
}

/// Whether the cluster has a count and a headroom, now or in its second plan.
fn is_answered(plan: &Plan) -> bool {
    let analysis = analyze(plan);
    let now = analysis.overview().unwrap();
    let (_, count, headroom) = figures(now.second_plan().map_or(now, |second| second.overview()));
    count >= Some(1) && headroom.is_some()
}

#[test]
fn removing_a_vm_never_takes_away_the_count_or_the_headroom() {
    let (mut removals, mut lost) = (0, Vec::new());
    for seed in [308, 446, 745].into_iter().chain(cluster_seeds()) {
        let (mut plan, mut random) = (cluster(seed), Random::new(seed + 1));
        let mut was_answered = is_answered(&plan);
        // A small cluster shrinks until HA has no VM that could run on another host.
        for _ in 0..if seed % 2 == 0 { plan.vms.len() } else { 4 } {
            let removed = plan.vms.remove(random.below(plan.vms.len() as u64) as usize);
            let fills_hosts = |vm: &VmGroup| {
                let rule = plan.vms.iter().filter(|other| other.anti_affinity == vm.anti_affinity);
                vm.anti_affinity.is_some() && rule.count() >= plan.hosts.len()
            };
            if !plan.vms.iter().any(|vm| vm.restarts() && !vm.is_bound() && !fills_hosts(vm)) {
                break;
            }
            let has_answers = is_answered(&plan);
            removals += u32::from(was_answered);
            // Pacemaker may stop a bound VM for another one of its rule, so that stays Unconfirmed.
            let is_unpredictable = plan.platform == PlatformId::KvmPacemaker
                && plan.vms.iter().any(|vm| vm.is_bound() && vm.anti_affinity.is_some());
            if was_answered && !has_answers && !is_unpredictable {
                lost.push(format!("seed {seed}: {} leaves {} VMs", removed.name, plan.vms.len()));
            }
            was_answered = has_answers;
        }
    }
    println!("{removals} VMs were removed from clusters with answers");
    assert!(lost.is_empty(), "{lost:#?}");
    assert!(removals > 0);
}
