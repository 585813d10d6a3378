//! Warnings about platform limits, and the limits in the platform table.

use headroom_migration::migration_times;
use headroom_model::model::{
    FailureUnit, MigrationMethod, Plan, PlatformId, QuorumRule, VmMemory, Witness,
};
use headroom_model::units::Memory;
use headroom_solver::cluster::HostIndex;
use headroom_solver::validate::check;

use test_support::simple::simple_plan;
use test_support::wording;

const NONE: [u16; 0] = [];

/// The codes of the plan's platform limit warnings.
fn limit_codes(plan: &Plan) -> Vec<u16> {
    let problems = check(plan).problems.into_iter();
    let codes = problems.map(|problem| problem.code.0);
    codes.filter(|code| (2000..3000).contains(code)).collect()
}

/// A cluster of large hosts and tiny VMs, so that only their counts matter.
fn cluster(platform: PlatformId, hosts: u32, vms: u32) -> Plan {
    let mut plan = simple_plan(&[512], &[(1, 0)]);
    plan.platform = platform;
    (plan.hosts[0].count, plan.hosts[0].cores) = (hosts, 64);
    plan.vms[0].count = vms;
    plan.vms[0].current_hosts.clear();
    plan
}

#[test]
fn warns_above_hyper_v_cluster_limits() {
    let at_limit = cluster(PlatformId::HyperV2008R2, 16, 1000);
    assert_eq!(limit_codes(&at_limit), NONE);
    assert_eq!(limit_codes(&cluster(PlatformId::HyperV2008R2, 17, 1000)), [2001]);
    assert_eq!(limit_codes(&cluster(PlatformId::HyperV2008R2, 16, 1001)), [2002]);
    assert_eq!(limit_codes(&cluster(PlatformId::HyperV2012, 64, 8000)), NONE);
    assert_eq!(limit_codes(&cluster(PlatformId::HyperV2012, 65, 8001)), [2001, 2002]);
}

/// The largest VM count that causes no limit warning, found by bisection.
fn max_vms(platform: PlatformId, hosts: u32) -> u32 {
    let (mut allowed, mut refused) = (0, 20_000);
    while refused - allowed > 1 {
        let vms = u32::midpoint(allowed, refused);
        match limit_codes(&cluster(platform, hosts, vms)).as_slice() {
            [] => allowed = vms,
            _ => refused = vms,
        }
    }
    allowed
}

#[test]
fn vm_limits_match_microsoft_tables() {
    // The total, and the average per surviving node after one failure.
    let limits_of_2008_r2 = |nodes| {
        let total = max_vms(PlatformId::HyperV2008R2, nodes);
        (total, total / (nodes - 1))
    };
    assert_eq!(
        [limits_of_2008_r2(2), limits_of_2008_r2(3), limits_of_2008_r2(4)],
        [(384, 384), (768, 384), (1000, 333)]
    );
    let average = [250, 200, 166, 142, 125, 111, 100, 90, 83, 76, 71, 66];
    for (nodes, average) in (5..).zip(average) {
        assert_eq!(limits_of_2008_r2(nodes), (1000, average), "{nodes} nodes");
    }
    for (nodes, average) in [(16, 500), (32, 250), (64, 125)] {
        assert_eq!(max_vms(PlatformId::HyperV2012, nodes) / nodes, average);
    }
    // A node runs at most 1,024 VMs, so 8,000 VMs need all eight nodes.
    let mut eight_nodes = cluster(PlatformId::HyperV2012, 8, 8000);
    assert_eq!(limit_codes(&eight_nodes), [2003]);
    eight_nodes.policy.tolerate = Some(0);
    assert_eq!(limit_codes(&eight_nodes), NONE);
    eight_nodes.vms[0].count = 8001;
    assert_eq!(limit_codes(&eight_nodes), [2002]);
}

#[test]
fn warns_when_survivors_exceed_vms_per_host() {
    let _wording = wording::snapshot!();
    let mut plan = cluster(PlatformId::HyperV2008R2, 4, 700);
    assert_eq!(limit_codes(&plan), NONE);
    plan.policy.tolerate = Some(3);
    // Each has a vCPU, and 512 may be in use on a host.
    assert_eq!(limit_codes(&plan), [2003, 2011]);
    let problems = check(&plan).problems;
    let warning = problems.iter().find(|problem| problem.code.0 == 2003);
    wording::check(&warning.unwrap().cause, &["700", "384"]);
}

#[test]
fn warns_about_unsupported_witness_type() {
    let mut plan = cluster(PlatformId::HyperV2012R2, 4, 4);
    plan.policy.witness = Some(Witness::FileShare);
    assert_eq!(limit_codes(&plan), NONE);
    plan.policy.witness = Some(Witness::Cloud);
    assert_eq!(limit_codes(&plan), [2004]);
    plan.platform = PlatformId::HyperV2016;
    assert_eq!(limit_codes(&plan), NONE);
}

#[test]
fn twenty_two_vms_are_too_many_for_a_drive_letter_each() {
    let _wording = wording::snapshot!();
    let mut plan = cluster(PlatformId::HyperV2008, 4, 22);
    assert_eq!(limit_codes(&plan), NONE);
    plan.storage.drive_letter_per_vm = Some(true);
    assert_eq!(limit_codes(&plan), [2005]);
    // Shared volumes came with 2008 R2.
    let action = |plan: &Plan| {
        let mut problems = check(plan).problems.into_iter();
        problems.find(|problem| problem.code.0 == 2005).unwrap().action
    };
    let before = action(&plan);
    plan.platform = PlatformId::HyperV2008R2;
    assert_ne!(action(&plan), before);
    wording::record(&before);
    wording::record(&action(&plan));
    plan.vms[0].count = 21;
    assert_eq!(limit_codes(&plan), NONE);
}

/// The limit of four VMs per port applies both now and after the tolerated failures.
#[test]
fn one_network_port_serves_four_vms() {
    let _wording = wording::snapshot!();
    let mut plan = cluster(PlatformId::HyperV2008R2, 4, 24);
    assert_eq!(limit_codes(&plan), NONE);
    plan.network.vm_ports = Some(2);
    assert_eq!(limit_codes(&plan), NONE);
    // Three hosts are left, with two ports each.
    plan.vms[0].count = 25;
    assert_eq!(limit_codes(&plan), [2006]);
    let causes = |plan: &Plan| -> Vec<String> {
        let problems = check(plan).problems.into_iter();
        problems.map(|problem| problem.cause).collect()
    };
    wording::check(&causes(&plan).join("\n"), &["3", "25", "2", "8"]);
    plan.network.vm_ports = Some(3);
    assert_eq!(limit_codes(&plan), NONE);
    // Nine VMs run on one host.
    let mut plan = cluster(PlatformId::HyperV2008R2, 4, 9);
    plan.network.vm_ports = Some(2);
    plan.vms[0].current_hosts = vec![check(&plan).cluster.unwrap().host_name(HostIndex(1))];
    assert_eq!(limit_codes(&plan), [2006]);
    wording::check(&causes(&plan)[0], &["9", "2", "8"]);
}

/// Tests each size at and above its limit. The warning marks a limit that is not verified.
#[test]
fn warns_about_oversized_hosts_and_vms() {
    let _wording = wording::snapshot!();
    let sized = |platform, (cores, gib): (u32, u64), (vcpus, vm_gib): (u32, u64)| {
        let mut plan = cluster(platform, 3, 1);
        (plan.hosts[0].cores, plan.hosts[0].memory) = (cores, Memory::from_gib(gib));
        (plan.vms[0].vcpus, plan.vms[0].memory) =
            (vcpus, VmMemory::Static(Memory::from_gib(vm_gib)));
        plan
    };
    let r2 = PlatformId::HyperV2012R2;
    assert_eq!(limit_codes(&sized(r2, (320, 4096), (64, 1024))), NONE);
    assert_eq!(limit_codes(&sized(r2, (321, 4097), (65, 1025))), [2007, 2008, 2009, 2010]);
    // Windows Server 2016 supports these sizes, and no limits are known for vSphere 6.
    assert_eq!(limit_codes(&sized(PlatformId::HyperV2016, (321, 4097), (65, 1025))), NONE);
    assert_eq!(limit_codes(&sized(PlatformId::Vsphere6, (60_000, 4097), (60_000, 4000))), NONE);
    let old = sized(PlatformId::HyperV2008, (64, 512), (5, 64));
    wording::check(&check(&old).problems[0].cause, &["v0", "5", "2008", "4"]);
    let mut dynamic = sized(r2, (64, 4096), (4, 16));
    dynamic.vms[0].memory = VmMemory::Dynamic {
        startup: Memory::from_gib(1),
        minimum: Memory::from_gib(1),
        maximum: Memory::from_gib(1025),
        assigned: None,
    };
    assert_eq!(limit_codes(&dynamic), [2010]);
}

#[test]
fn vsphere_7_update_1_raises_cluster_limits() {
    let codes_for = |platform, hosts, vms| limit_codes(&cluster(platform, hosts, vms));
    assert_eq!(codes_for(PlatformId::Vsphere6, 64, 8_000), NONE);
    assert_eq!(codes_for(PlatformId::Vsphere6, 65, 8_001), [2001, 2002]);
    for platform in [PlatformId::Vsphere7, PlatformId::Vsphere8] {
        assert_eq!(codes_for(platform, 96, 10_000), NONE);
        assert_eq!(codes_for(platform, 97, 10_001), [2001, 2002]);
    }
}

/// The limit is 16 hyperconverged hosts, 8 across two zones, or 64 on a SAN. The quorum rule
/// indicates whether there is a storage pool.
#[test]
fn azure_local_host_limit_depends_on_cluster_type() {
    let _wording = wording::snapshot!();
    let codes_for = |hosts, quorum| {
        let mut plan = cluster(PlatformId::AzureLocal, hosts, 10);
        plan.policy.quorum = quorum;
        limit_codes(&plan)
    };
    assert_eq!(codes_for(16, None), NONE);
    assert_eq!(codes_for(17, None), [2001]);
    assert_eq!(codes_for(64, Some(QuorumRule::Dynamic)), NONE);
    assert_eq!(codes_for(65, Some(QuorumRule::Dynamic)), [2001]);
    let zones = |hosts: [u32; 2]| {
        let mut plan = cluster(PlatformId::AzureLocal, hosts[0], 10);
        let mut second = plan.hosts[0].clone();
        (second.name, second.count) = ("b".to_owned(), hosts[1]);
        plan.hosts.push(second);
        for (host, zone) in plan.hosts.iter_mut().zip(["z1", "z2"]) {
            host.fault_domain = Some(zone.to_owned());
        }
        plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
        plan
    };
    assert_eq!(limit_codes(&zones([4, 4])), NONE);
    assert_eq!(limit_codes(&zones([5, 5])), [2001]);
    let problems = check(&zones([5, 5])).problems;
    let warning = problems.iter().find(|problem| problem.code.0 == 2001).unwrap();
    wording::check(&warning.cause, &["10", "16", "8", "64"]);
}

#[test]
fn warns_about_disk_witness_with_storage_pool() {
    let codes_for = |platform, quorum, witness| {
        let mut plan = cluster(platform, 4, 4);
        (plan.policy.quorum, plan.policy.witness) = (quorum, witness);
        limit_codes(&plan)
    };
    let pool = Some(QuorumRule::DynamicWithPool);
    for platform in [PlatformId::HyperV2019, PlatformId::AzureLocal] {
        assert_eq!(codes_for(platform, pool, Some(Witness::Disk)), [2004]);
        assert_eq!(codes_for(platform, pool, Some(Witness::Cloud)), NONE);
        assert_eq!(codes_for(platform, pool, None), NONE);
    }
    assert_eq!(codes_for(PlatformId::AzureLocal, None, Some(Witness::Disk)), [2004]);
    assert_eq!(codes_for(PlatformId::HyperV2019, None, Some(Witness::Disk)), NONE);
}

/// A 16-core host without a thread count may have 32 logical processors. 2008 R2 allows 8 vCPUs for
/// each, or 256 in total. From 2012 on, the limit is a fixed 2,048.
#[test]
fn vcpus_in_use_on_a_host_are_limited() {
    let codes_for = |platform, vms: u32, is_placed: bool| {
        let mut plan = simple_plan(&[512, 512], &[(1, 0)]);
        plan.platform = platform;
        (plan.vms[0].count, plan.vms[0].vcpus) = (vms, 4);
        if !is_placed {
            plan.vms[0].current_hosts.clear();
        }
        limit_codes(&plan)
    };
    let r2 = PlatformId::HyperV2008R2;
    assert_eq!(codes_for(r2, 64, false), NONE);
    assert_eq!(codes_for(r2, 65, false), [2011]);
    assert_eq!(codes_for(r2, 65, true), [2011, 2011]);
    assert_eq!(codes_for(PlatformId::HyperV2012, 512, true), NONE);
    assert_eq!(codes_for(PlatformId::HyperV2022, 513, false), [2011]);
    assert_eq!(codes_for(PlatformId::AzureLocal, 513, false), [2011]);
    assert_eq!(codes_for(PlatformId::Proxmox, 513, false), NONE);
    // A specified thread count is used as is.
    let mut plan = simple_plan(&[512], &[(1, 0)]);
    plan.platform = r2;
    plan.policy.tolerate = Some(0);
    plan.hosts[0].threads = Some(16);
    (plan.vms[0].count, plan.vms[0].vcpus) = (33, 4);
    plan.vms[0].current_hosts.clear();
    assert_eq!(limit_codes(&plan), [2011]);
}

#[test]
fn xapi_evacuates_ten_at_a_time() {
    for platform in [PlatformId::XenServer8, PlatformId::XcpNg] {
        let fact = platform.facts().concurrent_migrations;
        assert_eq!((fact.value, fact.verified), (10, true));
    }
}

/// Pins the size limits of hosts and VMs. `None` means that no limit is known.
#[test]
fn hosts_and_vms_of_other_platforms_have_limits() {
    let sizes = |platform: PlatformId| {
        let sizes = platform.sizes();
        let gib = |memory: Option<Memory>| memory.map(|memory| memory.gib() as u64);
        (
            sizes.logical_processors.value,
            gib(sizes.host_memory.value),
            sizes.vcpus_per_vm.value,
            gib(sizes.memory_per_vm.value),
        )
    };
    let tib = |number: u64| Some(number << 10);
    assert_eq!(sizes(PlatformId::AzureLocal), (Some(512), tib(24), Some(1024), tib(240)));
    assert_eq!(sizes(PlatformId::Vsphere7), (Some(768), tib(24), Some(768), tib(24)));
    assert_eq!(sizes(PlatformId::Vsphere8), (Some(896), tib(24), Some(768), tib(24)));
    assert_eq!(sizes(PlatformId::XenServer8), (Some(960), None, Some(64), Some(1536)));
    assert_eq!(sizes(PlatformId::XcpNg), (Some(960), tib(6), Some(128), tib(8)));
    assert_eq!(sizes(PlatformId::NutanixAhv), (None, None, None, Some(4608)));
    assert_eq!(sizes(PlatformId::Proxmox), (None, None, None, None));
    let hosts = |platform: PlatformId| platform.facts().hosts_per_cluster.value;
    assert_eq!(hosts(PlatformId::KvmPacemaker), Some(32));
    assert_eq!(hosts(PlatformId::NutanixAhv), Some(32));
    assert_eq!(hosts(PlatformId::Proxmox), None);
    let r2 = PlatformId::HyperV2008R2.sizes();
    assert!(r2.logical_processors.verified && r2.memory_per_vm.verified);
}

#[test]
fn mtu_must_be_576_to_65535_bytes() {
    let mut plan = simple_plan(&[16, 16], &[]);
    let warns = |mtu| {
        plan.network.mtu = Some(mtu);
        let problems = check(&plan).problems;
        problems.iter().any(|problem| problem.code.0 == 1031)
    };
    assert_eq!([575, 576, 65_535, 65_536].map(warns), [true, false, false, true]);
}

#[test]
fn post_copy_is_ignored_without_qemu() {
    let mut plan = cluster(PlatformId::Vsphere8, 3, 4);
    let before = migration_times(&plan);
    plan.network.method = Some(MigrationMethod::PostCopy);
    assert_eq!(limit_codes(&plan), [2012]);
    assert_eq!(migration_times(&plan), before);
    plan.platform = PlatformId::KvmPacemaker;
    assert_eq!(limit_codes(&plan), NONE);
}
