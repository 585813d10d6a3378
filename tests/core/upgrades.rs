//! An upgrade is the least for hosts of equal size, and the advice names what forces it.

use std::collections::BTreeSet;

use headroom::analyze;
use headroom_analysis::advice::fixes::grounds::{Cause, Remainder};
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::what_if::Change;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::{
    AfterFailure, CheckKind, HostGroup, Plan, PlatformId, Priority, Scheduler, StorageKind, VmGroup,
};
use headroom_model::units::Memory;
use headroom_text::report::advice::FixText;
use test_support::advice::fixes_of;
use test_support::clusters::{doubtful_plan, reassess, seeds};
use test_support::oracle::is_full;
use test_support::ordinary::{plan_lacking_memory, plan_with_large_vms};

const AMOUNTS_GIB: [u64; 9] = [16, 32, 64, 96, 128, 192, 256, 384, 512];

fn sample() -> Vec<u64> {
    seeds(&[171, 195, 331, 417], if is_full() { 200 } else { 24 })
}

/// The advice for a plan, whose titles must differ.
fn advice(plan: &Plan) -> Vec<Action> {
    let analysis = analyze(plan);
    let actions = &analysis.next_actions(&mut |_| {}).unwrap().actions;
    let titles = Vec::from_iter(actions.iter().map(|action| FixText::new(action).title));
    assert_eq!(BTreeSet::from_iter(&titles).len(), titles.len(), "{titles:#?}");
    assert_eq!(analysis.advice().problems(), []);
    actions.iter().map(|action| Action::clone(action)).collect()
}

fn added_memory(action: &Action) -> Option<(Memory, Option<&[String]>)> {
    action.fixes().find_map(Fix::added_memory)
}

fn upgraded(plan: &Plan, added: Memory) -> Plan {
    let mut plan = plan.clone();
    plan.hosts.iter_mut().for_each(|host| host.memory = host.memory.plus(added));
    plan
}

#[test]
fn no_smaller_upgrade_of_all_hosts_passes_with_a_setting() {
    let (mut upgrades, mut faults) = (0, Vec::new());
    for seed in sample() {
        let plan = plan_lacking_memory(seed);
        let mut check = |holds: bool, fault| faults.extend((!holds).then_some((seed, fault)));
        advice(&plan);
        let analysis = analyze(&plan);
        let Some(bought) = analysis.overview().unwrap().smallest_purchase() else { continue };
        if let Some(added) = bought.memory_per_host() {
            let passes =
                reassess(&upgraded(&plan, added)).state(CheckKind::Restart).is_acceptable();
            check(passes, "needs a fix");
        }
        let Some((fix, _)) = bought.upgrades().first() else { continue };
        upgrades += 1;
        let (added, _) = fix.added_memory().unwrap();
        let smaller = AMOUNTS_GIB.map(Memory::from_gib).into_iter().rfind(|less| *less < added);
        if let Some(less) = smaller.filter(|less| less.times(8) >= plan.hosts[0].memory) {
            let plans = with_settings(&upgraded(&plan, less));
            check(!plans.iter().any(|plan| reassess(plan).status.recovers()), "less memory");
        }
    }
    assert_eq!(faults, []);
    assert!(2 * upgrades >= sample().len());
}

/// The plan with each setting that an administrator could try.
fn with_settings(plan: &Plan) -> Vec<Plan> {
    let mut changed = plan.clone();
    match plan.platform {
        PlatformId::Proxmox => changed.policy.scheduler = Some(Scheduler::ProxmoxStatic),
        PlatformId::KvmPacemaker => changed.policy.scheduler = Some(Scheduler::PacemakerBalanced),
        PlatformId::Vsphere8 => changed.policy.after_failure = Some(AfterFailure::Rearrange),
        _ => {}
    }
    let mut plans = vec![changed.clone()];
    for group in (1..plan.vms.len()).rev() {
        changed.vms[group].priority = Priority::High;
        plans.push(changed.clone());
    }
    plans
}

#[test]
fn a_typed_cluster_gets_no_placement_where_a_setting_passes() {
    let (mut placements, mut faults) = (0, Vec::new());
    for seed in [0].into_iter().chain(sample()) {
        let plan = plan_with_large_vms(seed);
        let analysis = analyze(&plan);
        if analysis.overview().unwrap().second_plan().is_some_and(|second| second.fix().moves_vms())
        {
            placements += 1;
            let passing =
                with_settings(&plan).iter().position(|plan| reassess(plan).status.recovers());
            faults.extend(passing.map(|setting| (seed, setting)));
        }
    }
    println!("{placements} first fixes are placements");
    assert_eq!(faults, []);
    assert!(placements > 0);
}

#[test]
fn no_two_fixes_have_the_same_title() {
    let plans = seeds(&[], 24)
        .into_iter()
        .flat_map(|seed| [doubtful_plan(seed), plan_with_large_vms(seed)]);
    assert!(plans.filter(|plan| advice(plan).len() > 1).count() > 0);
}

/// Equal hosts, and VMs by their count and GiB.
fn typed(platform: PlatformId, (count, gib): (u32, u64), vms: &[(u32, u64)]) -> Plan {
    let mut plan = Plan::empty("", platform);
    plan.hosts.push(HostGroup { count, ..HostGroup::new("node1", Memory::from_gib(gib), 32) });
    for (name, (count, gib)) in ["web", "app", "db"].into_iter().zip(vms) {
        plan.vms.push(VmGroup { count: *count, ..VmGroup::new(name, Memory::from_gib(*gib), 2) });
    }
    plan
}

#[test]
fn memory_for_one_vm_goes_to_two_hosts() {
    let best = &advice(&typed(PlatformId::Vsphere8, (8, 256), &[(4, 4), (1, 260)]))[0];
    let (added, hosts) = added_memory(best).unwrap();
    assert_eq!((added, hosts.unwrap().len()), (Memory::from_gib(32), 2));
    assert_eq!(best.grounds().causes, [Cause::Vms("app".to_owned(), 1)]);
    assert_eq!(best.grounds().remainder, Some(Remainder::Nothing));
}

#[test]
fn hosts_for_a_rule_name_it_and_the_purchase_without_it() {
    for (vms, needs_memory) in [(10, false), (32, true)] {
        let mut plan = typed(PlatformId::Vsphere8, (3, 256), &[(5, 4), (vms, 16)]);
        plan.policy.anti_affinity_is_hard = Some(true);
        plan.vms[0].anti_affinity = Some("front".to_owned());
        let best = &advice(&plan)[0];
        assert_eq!(best.then.plan.host_count(), 6);
        assert!(matches!(best.grounds().causes[..], [.., Cause::Rules(_)]));
        let remainder = best.grounds().remainder.as_ref().unwrap();
        assert_eq!(matches!(remainder, Remainder::Memory(_)), needs_memory);
    }
}

#[test]
fn the_advice_also_lists_the_upgrade_that_needs_no_setting() {
    let actions = advice(&typed(PlatformId::Proxmox, (3, 256), &[(30, 8), (12, 16), (2, 64)]));
    let upgrades = actions.iter().filter(|action| added_memory(action).is_some());
    let add = |gib| Fix::AddMemory(Memory::from_gib(gib));
    assert_eq!(
        Vec::from_iter(upgrades.map(fixes_of)),
        [vec![add(128)], vec![add(64), Fix::SetScheduler(Scheduler::ProxmoxStatic)], vec![add(96)]]
    );
}

#[test]
fn optional_advice_for_ceph_tolerates_another_failure_with_five_monitors() {
    for hosts in [3, 5, 9] {
        let mut plan = typed(PlatformId::Proxmox, (hosts, 256), &[(12, 8)]);
        plan.storage.kind = Some(StorageKind::Ceph);
        let [action] = &advice(&plan)[..] else { panic!("{hosts} hosts") };
        let stored = action.stored_plan(&plan).unwrap();
        assert_eq!(analyze(&stored).overview().unwrap().failures().count(), Some(2));
        let monitors = stored.hosts.iter().filter(|host| host.ceph_monitor == Some(true));
        assert_eq!(monitors.map(|host| host.count).sum::<u32>(), 5);
    }
}

#[test]
fn drives_come_before_a_host_for_storage_that_is_too_full() {
    let mut plan = typed(PlatformId::Proxmox, (4, 256), &[(30, 8)]);
    let settings = [
        ("storage.kind", "ceph"),
        ("storage.drivesPerHost", "4"),
        ("storage.driveGigabytes", "1920"),
        ("vms[].diskMib", "250GiB"),
    ];
    let changes = settings.map(|(key, value)| Change::Set { key: key.into(), value: value.into() });
    plan = analyze(&plan).what_if(&changes, &[]).unwrap().plan;
    let actions = advice(&plan);
    assert!(
        matches!(fixes_of(&actions[0])[..], [Fix::AddDrives { .. }]),
        "{:?}",
        fixes_of(&actions[0])
    );
    assert!(actions[1..].iter().any(|action| action.then.plan.host_count() > 4));
}

#[test]
fn storage_with_only_a_raw_capacity_gets_the_space_of_equal_drives() {
    let first_fix = |kind: &str, space: &[(&str, &str)]| {
        let settings = [&[("storage.kind", kind), ("vms[].diskMib", "300GiB")], space].concat();
        let set = |(key, value): &(&str, &str)| Change::Set {
            key: (*key).into(),
            value: (*value).into(),
        };
        let platform = if kind == "ceph" { PlatformId::Proxmox } else { PlatformId::Vsphere8 };
        let plan = typed(platform, (4, 512), &[(60, 16)]);
        let changes = Vec::from_iter(settings.iter().map(set));
        advice(&analyze(&plan).what_if(&changes, &[]).unwrap().plan).remove(0)
    };
    for kind in ["ceph", "vsan"] {
        let raw = first_fix(kind, &[("storage.rawGigabytes", "10000")]);
        let drives =
            first_fix(kind, &[("storage.drivesPerHost", "4"), ("storage.driveGigabytes", "2500")]);
        assert!(matches!(fixes_of(&raw)[..], [Fix::AddDrives { .. }]), "{:?}", fixes_of(&raw));
        assert_eq!(raw.then.summary.status, SummaryStatus::Safe);
        let bytes = u64::from(drives.then.plan.storage.drives.unwrap()) * 2_500_000_000_000;
        assert_eq!(raw.then.plan.storage.raw.unwrap().bytes(), bytes);
        assert_eq!(raw.then.plan.storage.drives, None);
    }
}

#[test]
fn drives_come_before_hosts_for_a_third_copy() {
    let storages = [
        (PlatformId::NutanixAhv, "nutanix"),
        (PlatformId::Vsphere8, "vsan"),
        (PlatformId::Proxmox, "ceph"),
    ];
    // The third copy fits without space for a rebuild, or not at all.
    for ((platform, kind), disk) in storages.into_iter().flat_map(|case| [(case, 300), (case, 450)])
    {
        let mut plan = typed(platform, (6, 512), &[(70, 16)]);
        plan.policy.tolerate = Some(2);
        let settings = [
            ("storage.kind", kind),
            ("storage.protection", "two-copies"),
            ("storage.drivesPerHost", "4"),
            ("storage.driveGigabytes", "3840"),
            ("vms[].diskMib", &format!("{disk}GiB")),
        ];
        let changes =
            settings.map(|(key, value)| Change::Set { key: key.into(), value: value.into() });
        let first = advice(&analyze(&plan).what_if(&changes, &[]).unwrap().plan).remove(0);
        assert_eq!(first.then.plan.host_count(), 6, "{kind} {disk}: {:?}", fixes_of(&first));
        assert_eq!(first.then.summary.status, SummaryStatus::Safe, "{kind} {disk}");
    }
}

#[test]
fn an_upgrade_far_above_the_shortfall_names_the_smallest_amount() {
    for (vms, is_rounded_up) in [(45, true), (52, false)] {
        let best = &advice(&typed(PlatformId::HyperV2022, (2, 768), &[(vms, 16)]))[0];
        assert_eq!(best.grounds().is_rounded_up, is_rounded_up, "{:?}", fixes_of(best));
    }
}

#[test]
fn optional_advice_raises_a_figure() {
    let figures = |plan: &Plan| {
        let analysis = analyze(plan);
        let overview = analysis.overview().unwrap();
        (overview.status(), overview.failures().count(), overview.headroom().map(|found| found.vms))
    };
    for platform in [PlatformId::Proxmox, PlatformId::KvmPacemaker, PlatformId::HyperV2022] {
        for (hosts, vms) in [(4, 20), (4, 70), (5, 100), (6, 130)] {
            let plan = typed(platform, (hosts, 256), &[(vms, 8)]);
            for action in advice(&plan) {
                let changed = action.stored_plan(&plan).unwrap();
                assert!(figures(&changed) > figures(&plan), "{platform:?} {hosts} {vms}");
            }
        }
    }
}

#[test]
fn the_larger_headroom_adds_a_setting_to_its_chosen_hosts() {
    let plan = typed(PlatformId::Proxmox, (5, 384), &[(70, 8), (20, 16), (1, 192)]);
    let analysis = analyze(&plan);
    let placed = analysis.overview().unwrap().second_plan().unwrap().overview();
    let larger = placed.larger_headroom().unwrap();
    let mut followed = larger.change().unwrap().stored_plan(placed.plan()).unwrap();
    for (host, count) in larger.hosts() {
        let vm = VmGroup::new(&format!("on-{host}-"), placed.headroom().unwrap().size.memory, 2);
        followed.vms.push(VmGroup { count, current_hosts: vec![host], ..vm });
    }
    assert_eq!(followed.vm_count(), plan.vm_count() + u64::from(larger.vms()));
    assert!(larger.vms() > 30 && reassess(&followed).status.recovers());
}
