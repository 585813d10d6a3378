//! The hosts that a search picks for new VMs do not decide whether the cluster is Tight.

use headroom::what_if::{Change, what_if};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::{HostGroup, Plan, PlatformId, ProbeVm, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use test_support::oracle::{Random, sample};

/// Three to five unevenly loaded hosts, about 80% full after a failure.
fn cluster(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1).fork();
    let platforms = [PlatformId::HyperV2022, PlatformId::Vsphere8, PlatformId::XcpNg];
    let mut plan = Plan::empty("", platforms[random.below(3) as usize]);
    plan.probe = Some(ProbeVm { memory: Memory::from_gib(16), vcpus: 2 });
    let mut loads = vec![0; 3 + random.below(3) as usize];
    let total = (loads.len() as u64 - 1) * (175 + random.below(25));
    while loads.iter().sum::<u64>() < total {
        let gib = [4, 8, 8, 16, 16, 32][random.below(6) as usize];
        let host = (0..loads.len()).min_by_key(|host| loads[*host] + random.below(40)).unwrap();
        loads[host] += gib;
        plan.vms.push(VmGroup {
            current_hosts: vec![format!("h{host}")],
            ..VmGroup::new(&format!("v{}x", plan.vms.len()), Memory::from_gib(gib), 2)
        });
    }
    let host = |index| HostGroup::new(&format!("h{index}"), Memory::from_gib(256), 48);
    plan.hosts.extend((0..loads.len()).map(host));
    plan
}

#[test]
fn one_more_vm_makes_a_tight_cluster_safe_only_with_its_first_moves() {
    let mut tight_results = 0;
    for seed in sample(60) {
        let plan = cluster(seed);
        let results = (1..20).map_while(|count| {
            let added = Change::AddVms { count, memory_mib: 16_384, vcpus: 2, gpus: None };
            let result = what_if(&plan, &[added], Effort::INTERACTIVE).unwrap();
            let status = result.after.summary().status;
            let has_moves = result.steps.is_some_and(|steps| !steps.moves.steps.is_empty());
            status.recovers().then_some((status, has_moves))
        });
        let results = Vec::from_iter(results);
        for pair in results.windows(2).filter(|pair| pair[0].0 == SummaryStatus::Tight) {
            let [(_, had_moves), (status, has_moves)] = [pair[0], pair[1]];
            let is_explained = status == SummaryStatus::Tight || has_moves && !had_moves;
            assert!(is_explained, "seed {seed}: {results:?}");
        }
        tight_results +=
            results.iter().filter(|(status, _)| *status == SummaryStatus::Tight).count();
    }
    assert!(tight_results > 0);
}
