//! Follows the headroom as an administrator would, one VM at a time.

use headroom::analyze;
use headroom_analysis::advice::change::placed;
use headroom_analysis::advice::fixes::Fix;
use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::Basis;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::memory_target::exceeded_target;
use headroom_model::model::{HostGroup, Plan, PlatformId, Priority, Scheduler, VmGroup};
use headroom_model::units::Memory;
use headroom_solver::cluster::{Dimension, HostIndex};
use headroom_text::report::advice::action_sentences;
use test_support::clusters::{seeds, varied_plan};
use test_support::oracle::Random;
use test_support::ordinary::{Shape, ordinary_plan};

/// The plan with one more VM on a host.
fn with_vm_on(plan: &Plan, analysis: &Analysis, host: HostIndex) -> Plan {
    let (size, mut plan) = (analysis.overview().unwrap().headroom().unwrap().size, plan.clone());
    let number = 1 + plan.vms.iter().filter(|vm| vm.name.starts_with("new-vm")).count();
    plan.vms.push(VmGroup {
        current_hosts: vec![analysis.overview().unwrap().assessment().cluster.host_name(host)],
        ..VmGroup::new(&format!("new-vm{number}"), size.memory, size.vcpus)
    });
    plan
}

/// The host with the most free memory, by name among equals.
fn emptiest_host(plan: &Plan) -> HostIndex {
    let analysis = analyze(plan);
    let assessment = analysis.overview().unwrap().assessment();
    let free = assessment.placement_state().before.obeyed;
    let key = |host: &HostIndex| {
        (-free.on_host(*host)[Dimension::Memory], assessment.cluster.host_name(*host))
    };
    free.open_hosts().min_by_key(key).unwrap()
}

fn passes(plan: &Plan) -> bool {
    let analysis = analyze(plan);
    let assessment = analysis.overview().unwrap().assessment();
    assessment.summary().status.recovers() && exceeded_target(plan, &assessment.cluster).is_none()
}

/// Returns whether the plan has a headroom.
fn follow_headroom(plan: &Plan, label: &str) -> bool {
    let analysis = analyze(plan);
    let Some(headroom) = analysis.overview().unwrap().headroom() else {
        return false;
    };
    let assessment = analysis.overview().unwrap().assessment();
    let start = placed(plan, &assessment.cluster, assessment.assumed_placement());
    let mut current = start.clone();
    for step in 1..=headroom.vms + 1 {
        current = with_vm_on(&current, &analysis, emptiest_host(&current));
        if step <= headroom.vms || !headroom.is_over_budget {
            // In a plan without hosts for its VMs, the headroom must also pass when it is typed in.
            let passes_typed_in = || {
                let (size, mut typed) = (headroom.size, plan.clone());
                let vm = VmGroup::new("new-vm1", size.memory, size.vcpus);
                typed.vms.push(VmGroup { count: step, ..vm });
                passes(&typed)
            };
            let is_typed_in = step >= headroom.vms && assessment.basis == Basis::Planned;
            assert_eq!(
                passes(&current) && (!is_typed_in || passes_typed_in()),
                step <= headroom.vms,
                "{label}: VM {step} of {}",
                headroom.vms
            );
        }
    }
    if let Some(name) = headroom.first_host() {
        let host = HostIndex(plan.host_index(name).unwrap());
        assert!(passes(&with_vm_on(&start, &analysis, host)), "{label}: on {name}");
    }
    if headroom.needs_same_spread() {
        assert!(passes(&with_vm_on(&start, &analysis, emptiest_host(&start))), "{label}");
    }
    if let Some(chosen) = analysis.overview().unwrap().chosen_hosts() {
        assert!(chosen.vms() > headroom.vms, "{label}");
        let hosts = chosen.hosts().iter().flat_map(|(host, vms)| vec![*host; *vms as usize]);
        let filled = hosts.fold(start, |plan, host| with_vm_on(&plan, &analysis, host));
        assert!(passes(&filled), "{label}: on the chosen hosts");
    }
    true
}

#[test]
fn every_step_of_the_headroom_passes_and_one_more_does_not() {
    let seeds = seeds(&[427], 240);
    let followed =
        seeds.iter().filter(|seed| follow_headroom(&varied_plan(**seed), &format!("seed {seed}")));
    assert!(followed.count() > seeds.len() / 4);
}

#[test]
fn the_same_holds_in_ordinary_clusters() {
    const PLATFORMS: [&str; 6] =
        ["hyper-v-2022", "vsphere-8", "proxmox-ve", "xcp-ng", "kvm-pacemaker", "nutanix-ahv"];
    let (seeds, mut followed) = (seeds(&[], 96), 0);
    for &seed in &seeds {
        let random = &mut Random::new(seed + 1).fork();
        let hosts = 4 + random.below(7) as u32;
        let platform = PLATFORMS[seed as usize % PLATFORMS.len()];
        let shape =
            Shape { platform, hosts, vms: 12 * hosts, is_typed: random.chance(40), percent: 70 };
        followed +=
            usize::from(follow_headroom(&ordinary_plan(shape, random), &format!("seed {seed}")));
    }
    assert!(followed > seeds.len() / 4);
}

/// Eight hosts that are 60% full, five of them with a VM of 64 GiB.
fn cluster_with_large_vms(platform: PlatformId) -> Plan {
    let mut plan = Plan::empty("", platform);
    for host in 0..8 {
        let name = format!("h{host}");
        plan.hosts.push(HostGroup::new(&name, Memory::from_gib(256), 48));
        let on_host = |vm: VmGroup, count| VmGroup {
            count,
            current_hosts: vec![name.clone(); count as usize],
            ..vm
        };
        let small = VmGroup::new(&format!("web{host}-1"), Memory::from_gib(8), 2);
        plan.vms.push(on_host(small, if host < 5 { 11 } else { 19 }));
        plan.vms.extend(
            (host < 5)
                .then(|| on_host(VmGroup::new(&format!("db{host}"), Memory::from_gib(64), 8), 1)),
        );
    }
    plan
}

#[test]
fn a_free_change_raises_all_vms_of_the_largest_size() {
    let plan = cluster_with_large_vms(PlatformId::HyperV2022);
    let analysis = analyze(&plan);
    let (before, gain) = (
        analysis.overview().unwrap().headroom().unwrap().vms,
        analysis.overview().unwrap().headroom_gain().unwrap(),
    );
    assert!(
        gain.vms >= before + 8,
        "{before} to {}: {:?}",
        gain.vms,
        action_sentences(&gain.action)
    );
    let raised = gain.action.then.plan.vms.iter().filter(|vm| vm.priority == Priority::High);
    assert_eq!(Vec::from_iter(raised.map(|vm| &vm.name[..2])), ["db"; 5]);
    assert!(follow_headroom(&gain.action.then.plan, "after the change"));
}

#[test]
fn no_advice_switches_to_a_mode_that_ignores_memory() {
    let ignores_memory = |fix: &Fix| {
        matches!(fix, Fix::SetScheduler(Scheduler::PacemakerDefault | Scheduler::ProxmoxBasic))
    };
    for seed in seeds(&[], 80) {
        let mut plan = varied_plan(seed);
        (plan.platform, plan.policy.scheduler) = match seed % 2 {
            0 => (PlatformId::KvmPacemaker, Some(Scheduler::PacemakerBalanced)),
            _ => (PlatformId::Proxmox, Some(Scheduler::ProxmoxStatic)),
        };
        let analysis = analyze(&plan);
        let gain = analysis.overview().unwrap().headroom_gain().map(|gain| &gain.action);
        assert!(gain.is_none_or(|action| action.only_moves_vms()), "seed {seed}");
        if analysis.overview().unwrap().assessment().summary().status < SummaryStatus::Safe {
            let fixes = &analysis.next_actions(&mut |_| {}).unwrap().actions;
            assert!(
                !fixes.iter().flat_map(|action| action.fixes()).any(ignores_memory),
                "seed {seed}"
            );
        }
    }
}
