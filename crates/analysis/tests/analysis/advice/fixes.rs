//! Each failed or unconfirmed check gets its own first action.

use headroom_analysis::advice::fixes::{Fix, RecommendedActions};
use headroom_analysis::advice::growth::growth;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::{
    CheckKind, HostGroup, HostState, ImportNote, NoteResult, Plan, PlatformId, QuorumRule,
    Scheduler, Service, StorageKind, Takeover, VmGroup,
};
use headroom_model::settings::Effort;
use headroom_model::units::{CpuRatio, Memory, Percent};
use test_support::advice::{advice, fixes_of, hosts_off, next_actions};
use test_support::simple::simple_plan;
use test_support::wording;

/// Four hosts of 64 GiB with three VMs of 4 GiB.
fn lightly_loaded() -> Plan {
    simple_plan(&[64; 4], &[(4, 0), (4, 1), (4, 2)])
}

/// The actions for a plan with this status. The first must make it safe, and the headline must contain `names`.
#[track_caller]
fn assert_fixable(plan: &Plan, status: SummaryStatus, names: &[&str]) -> RecommendedActions {
    let next = next_actions(plan, Effort::QUICK).unwrap();
    assert_eq!(next.now.summary.status, status);
    assert!(next.actions[0].then.summary.status.recovers());
    wording::check(&advice(plan, "next", Effort::QUICK).unwrap().headline, names);
    next
}

#[test]
fn ha_is_enabled_before_anything_else() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded();
    plan.policy.ha_enabled = Some(false);
    let next = assert_fixable(&plan, SummaryStatus::NotSafe, &["HA"]);
    assert_eq!(fixes_of(&next.actions[0]), [Fix::EnableHa]);
    assert!(hosts_off(&plan, Effort::QUICK).hosts.is_empty());

    // A fix contains all steps that are needed.
    let mut plan = simple_plan(&[16; 3], &[(12, 0), (6, 1), (6, 2)]);
    plan.policy.ha_enabled = Some(false);
    for action in assert_fixable(&plan, SummaryStatus::NotSafe, &["HA"]).actions {
        assert!(action.parts[0].fix == Fix::EnableHa && action.parts.len() > 1);
    }
}

#[test]
fn the_host_of_a_vm_that_is_down_is_named() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded();
    plan.hosts[2].state = HostState::Offline;
    plan.hosts[3].state = HostState::Offline;
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan.vms[2].possible_owners = vec![plan.hosts[2].name.clone()];
    let (host, vm) = (plan.hosts[2].name.clone(), plan.vms[2].name.clone());
    let next = assert_fixable(&plan, SummaryStatus::NotSafe, &[&host, &vm]);
    let (hosts, vms) = (vec![host], vec![vm]);
    assert_eq!(fixes_of(&next.actions[0])[0], Fix::RestoreHosts { hosts, vms });
}

#[test]
fn advises_waiting_for_a_storage_rebuild() {
    let _wording = wording::snapshot!();
    let mut plan = Plan::empty("", PlatformId::NutanixAhv);
    for name in ["a", "b", "c", "lost"] {
        plan.hosts.push(HostGroup::new(name, Memory::from_gib(256), 16));
    }
    plan.hosts[3].state = HostState::Offline;
    plan.storage.kind = Some(StorageKind::Nutanix);
    plan.vms.push(VmGroup::new("vm", Memory::from_gib(8), 2));
    let next = assert_fixable(&plan, SummaryStatus::Unconfirmed, &["lost"]);
    let wait = [Fix::AwaitRebuild(vec!["lost".to_owned()])];
    assert!(next.actions.iter().any(|action| fixes_of(action) == wait));
}

#[test]
fn requests_input_that_the_import_could_not_read() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded();
    let note = ImportNote::new(CheckKind::Rules, NoteResult::Unread, "Two rules were not read.");
    plan.import_notes.push(note);
    let next = assert_fixable(&plan, SummaryStatus::Unconfirmed, &[]);
    assert_eq!(fixes_of(&next.actions[0]), [Fix::SupplyInput(CheckKind::Rules)]);
}

#[test]
fn a_high_cpu_ratio_is_lowered_or_accepted() {
    let _wording = wording::snapshot!();
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("h1", Memory::from_gib(256), 4) });
    plan.vms.push(VmGroup { count: 48, ..VmGroup::new("vm1", Memory::from_gib(2), 2) });
    let next = assert_fixable(&plan, SummaryStatus::Unconfirmed, &["peak CPU load"]);
    assert!(next.actions.iter().all(|action| action.then.plan.hosts == plan.hosts));
    let accept = [Fix::AcceptCpuRatio(CpuRatio::new(13))];
    assert!(next.actions.iter().any(|action| fixes_of(action) == accept));

    // At an entered 8:1, 96 vCPUs need three hosts of 32, and one may fail.
    let mut entered = plan.clone();
    entered.policy.vcpu_target = Some(CpuRatio::new(8));
    let analysis = headroom::analyze(&entered);
    assert_eq!(analysis.next_actions(&mut |_| {}).unwrap().actions[0].then.plan.host_count(), 4);

    // From 24 VMs, growth passes 8:1 with the 33rd, long before memory is full.
    (plan.vms[0].count, plan.growth_per_month) = (24, Some(Percent::new(10)));
    let growth = growth(&plan, Effort::QUICK).unwrap();
    assert_eq!(growth.verified.map(|(month, _)| month), Some(3));
    assert_eq!(growth.limiting_check.map(|check| check.kind), Some(CheckKind::Cpu));
}

#[test]
fn restart_fixes_are_listed_cheapest_first() {
    let _wording = wording::snapshot!();
    // The first VM goes to the host with the fewest guests, which is nearly full.
    let mut plan = simple_plan(&[32; 3], &[(10, 0), (26, 1), (2, 2), (2, 2)]);
    plan.platform = PlatformId::Proxmox;
    plan.policy.scheduler = Some(Scheduler::ProxmoxBasic);
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan.policy.witness = None;
    let next = assert_fixable(&plan, SummaryStatus::NotSafe, &["static"]);
    let kinds = next.actions.iter().map(|action| match &fixes_of(action)[..] {
        [Fix::SetScheduler(_)] => "scheduler",
        [Fix::InstallPreferences(_)] => "preferences",
        [Fix::Move(_)] => "moves",
        [Fix::Buy(_)] => "hosts",
        [Fix::AddMemory(_)] => "memory",
        _ => "other",
    });
    // The moves leave a host empty, which is the last of the free fixes.
    assert_eq!(kinds.collect::<Vec<_>>(), ["scheduler", "preferences", "moves", "memory", "hosts"]);
    wording::record_advice(&advice(&plan, "next", Effort::QUICK).unwrap());
}

#[test]
fn hosts_stay_on_for_the_nodes_of_a_service_without_a_rule() {
    let mut plan = simple_plan(&[64; 6], &[(4, 0)]);
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    (plan.vms[0].name, plan.vms[0].count) = ("node1".to_owned(), 5);
    plan.vms[0].current_hosts = plan.hosts[..5].iter().map(|host| host.name.clone()).collect();
    let off_count = |plan: &Plan| hosts_off(plan, Effort::QUICK).hosts.len();
    assert_eq!(off_count(&plan), 4);
    plan.services.push(Service {
        name: "etcd".to_owned(),
        vms: ["node2", "node3", "node4"].map(str::to_owned).to_vec(),
        takeover: Some(Takeover::GuestCluster),
        ..Service::default()
    });
    assert_eq!(off_count(&plan), 3);
    let consolidated = hosts_off(&plan, Effort::QUICK).then.unwrap().plan;
    let hosts = (1..4).map(|member| consolidated.vms[0].current_host(member));
    assert_eq!(hosts.collect::<std::collections::BTreeSet<_>>().len(), 3);
    assert!(consolidated.rules.is_empty());
}

#[test]
fn a_large_vm_gets_a_priority_before_anything_moves() {
    // If the small VMs start first and on different hosts, neither has 20 GiB left.
    let mut plan =
        simple_plan(&[48; 3], &[(20, 0), (6, 0), (6, 0), (12, 1), (12, 1), (12, 2), (12, 2)]);
    plan.vms[1].name = plan.vms[0].name.clone();
    let result = next_actions(&plan, Effort::QUICK).unwrap();
    assert_eq!(result.now.summary.status, SummaryStatus::Unconfirmed);
    assert_eq!(fixes_of(&result.actions[0]), [Fix::RaisePriority(vec!["v0#1".to_owned()])]);
    assert!(result.actions[0].then.summary.status.recovers());
}

#[test]
fn a_placement_and_a_scheduler_mode_together_come_before_a_purchase() {
    let sizes =
        [12, 16, 48, 16, 8, 12, 8, 16, 4, 16, 4, 32, 24, 12, 4, 8, 4, 24, 24, 48, 6, 16, 6, 32];
    let mut plan = simple_plan(&[67, 67, 64, 66, 68, 67, 67, 66], &sizes.map(|gib| (gib, 0)));
    plan.platform = PlatformId::KvmPacemaker;
    (plan.policy.scheduler, plan.policy.anti_affinity_is_hard) = (None, Some(true));
    for (index, vm) in plan.vms.iter_mut().enumerate() {
        vm.current_hosts.clear();
        vm.anti_affinity = (index < 8).then(|| format!("pair{}", index / 2));
    }
    let first = &next_actions(&plan, Effort::THOROUGH).unwrap().actions[0];
    assert!(matches!(
        fixes_of(first)[..],
        [Fix::Move(_), Fix::SetScheduler(_)] | [Fix::SetScheduler(_), Fix::Move(_)]
    ));
    assert_eq!(first.then.summary.status, SummaryStatus::Safe);
}

#[test]
fn memory_is_not_added_to_a_size_of_host_that_needs_none() {
    // Only the failure of the large host leaves too little: 128 GiB for 144 GiB.
    let plan = simple_plan(&[256, 64, 64], &[(8, 0); 18]);
    let next = next_actions(&plan, Effort::QUICK).unwrap();
    let mut actions = next.actions.iter();
    let upgrade =
        actions.find(|action| matches!(fixes_of(action)[..], [Fix::AddMemoryTo { .. }])).unwrap();
    let sizes = Vec::from_iter(upgrade.then.plan.hosts.iter().map(|host| host.memory));
    assert_eq!(sizes, [256, 96, 96].map(Memory::from_gib));
    assert!(upgrade.then.summary.status.recovers());
}
