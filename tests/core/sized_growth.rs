//! Sizing agrees with itself as the workload grows, and with the verdict on today's cluster.
//! The workloads are model-written.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::sizing::{Design, HostModel, Request, default_effort, size};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::random::Xorshift;
use headroom_model::model::{HostGroup, Plan, PlatformId, Scheduler, VmGroup};
use headroom_model::units::{CpuRatio, Megahertz, Memory, Percent};
use test_support::oracle::is_full;

const PLATFORMS: [PlatformId; 5] = [
    PlatformId::Vsphere8,
    PlatformId::HyperV2025,
    PlatformId::Proxmox,
    PlatformId::XcpNg,
    PlatformId::NutanixAhv,
];

fn seeds() -> std::ops::Range<u64> {
    0..if is_full() { 300 } else { 30 }
}

/// A cluster of equal hosts. Every third one has a VM that takes at least half a host.
fn cluster(seed: u64) -> Plan {
    let mut random = Xorshift::new(seed + 1);
    let mut plan = Plan::empty("Today", PLATFORMS[seed as usize % PLATFORMS.len()]);
    let (hosts, gib) = (3 + random.below(4) as u32, random.pick(&[256, 512]).unwrap());
    plan.hosts
        .push(HostGroup { count: hosts, ..HostGroup::new("host1", Memory::from_gib(gib), 48) });
    let total = gib * u64::from(hosts - 1) * (30 + random.below(45) as u64) / 100;
    for (name, size, percent) in [("app1", 8, 45), ("web1", 16, 35), ("db1", 48, 20)] {
        let count = (total * percent / 100 / size) as u32;
        plan.vms.push(VmGroup { count, ..VmGroup::new(name, Memory::from_gib(size), 2) });
    }
    if seed.is_multiple_of(3) {
        let size = gib * random.pick(&[4, 5, 6]).unwrap() / 8;
        plan.vms.push(VmGroup::new("erp", Memory::from_gib(size), 16));
    }
    plan.policy.scheduler =
        (plan.platform == PlatformId::Proxmox).then_some(Scheduler::ProxmoxStatic);
    plan
}

fn describe(seed: u64, counts: &[u64]) -> String {
    format!(
        "seed {seed}: {counts:?} for {}",
        headroom_document::document::encode_compact(&cluster(seed))
    )
}

fn design(plan: &Plan, edit: impl FnOnce(&mut Request)) -> Design {
    let (mut request, plans) = (Request::default(), std::slice::from_ref(plan));
    request.hosts.push(HostModel::new(plan.hosts[0].memory, plan.hosts[0].cores));
    edit(&mut request);
    size(plans, &request, default_effort(plans)).unwrap().options.remove(0).design.unwrap()
}

#[test]
fn more_growth_never_needs_fewer_hosts() {
    let mut faults = Vec::new();
    for seed in seeds() {
        let plan = cluster(seed);
        let counts = [0, 10, 25, 30, 60].map(|percent| {
            design(&plan, |request| (request.growth, request.years) = (Percent::new(percent), 1))
                .hosts()
        });
        faults.extend((!counts.is_sorted()).then(|| describe(seed, &counts)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_safe_cluster_needs_no_more_of_its_hosts_without_margins() {
    let (mut faults, mut safe) = (Vec::new(), 0);
    for seed in seeds() {
        let plan = cluster(seed);
        if Analysis::for_plan(&plan).overview().unwrap().status() != SummaryStatus::Safe {
            continue;
        }
        safe += 1;
        let design = design(&plan, |request| {
            request.memory_target = Some(Percent::HUNDRED);
            (request.vcpus_per_core, request.reserved_cores) = (Some(CpuRatio::new(8)), Some(0));
        });
        faults.extend(
            (design.hosts() > plan.host_count()).then(|| describe(seed, &[design.hosts()])),
        );
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(safe > seeds().end / 3, "{safe}");
}

#[test]
fn one_large_vm_gets_a_rule_instead_of_more_hosts() {
    let mut plan = Plan::empty("Today", PlatformId::HyperV2025);
    plan.hosts.push(HostGroup::new("host", Memory::from_gib(768), 64));
    plan.vms.push(VmGroup { count: 150, ..VmGroup::new("app1", Memory::from_gib(12), 2) });
    plan.vms.push(VmGroup::new("erp", Memory::from_gib(560), 32));
    // The VMs need about 2,380 GiB, and 90% of a host leaves about 670 GiB for them.
    let design = design(&plan, |_| {});
    assert_eq!((design.hosts(), design.verdict().status), (5, SummaryStatus::Safe));
    assert!(design.has_large_vm_rule() && design.notes[0].contains("erp"), "{:?}", design.notes);
}

#[test]
fn growth_rounds_the_vms_with_gpus_up() {
    let mut plan = Plan::empty("Today", PlatformId::Vsphere8);
    plan.hosts.push(HostGroup::new("host", Memory::from_gib(512), 32));
    plan.vms.push(VmGroup {
        count: 7,
        gpu_parts: 2,
        ..VmGroup::new("cad1", Memory::from_gib(24), 4)
    });
    let design = design(&plan, |request| {
        request.hosts[0].details.gpus = Some(4);
        (request.growth, request.years) = (Percent::new(20), 2);
    });
    // 7 × 1.44 is 10.08 VMs. Each host runs two of those 11, and one more host may fail.
    assert_eq!((design.vms, design.hosts()), (11, 7));
}

#[test]
fn growth_by_parts_of_vms_raises_the_reservations_at_its_rate() {
    let mut plan = Plan::empty("Today", PlatformId::Vsphere8);
    plan.hosts.push(HostGroup::new("host", Memory::from_gib(512), 32));
    for (name, gib, mhz) in [("web1", 10, 1_000), ("sql1", 30, 4_000)] {
        plan.vms.push(VmGroup {
            count: 2,
            cpu_reservation: Megahertz::new(mhz),
            memory_reservation: Memory::from_gib(gib / 2),
            ..VmGroup::new(name, Memory::from_gib(gib), 2)
        });
    }
    let design = design(&plan, |request| (request.growth, request.years) = (Percent::new(25), 1));
    let sum = |each: fn(&VmGroup) -> u64| {
        design.clusters[0].vms.iter().map(|vm| u64::from(vm.count) * each(vm)).sum::<u64>()
    };
    // Today's VMs reserve 10 GHz and 40 GiB.
    assert_eq!(sum(|vm| vm.cpu_reservation.mhz()), 12_500);
    assert_eq!(sum(|vm| vm.memory_reservation.kib()), Memory::from_gib(50).kib());
}
