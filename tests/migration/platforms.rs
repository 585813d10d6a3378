//! Platform differences in streams, free memory, settings and the downtime of large VMs.

use std::time::Duration;

use headroom_migration::VmInputs;
use headroom_migration::convergence::Change;
use headroom_migration::estimate::{EstimateRequest, estimate};
use headroom_migration::ranges::{MigrationRanges, Range, UncertainInput};
use headroom_model::model::PlatformId::{
    HyperV2022, KvmPacemaker, NutanixAhv, Proxmox, Vsphere6, Vsphere7, Vsphere8, Vsphere9, XcpNg,
};
use headroom_model::model::{PlatformId, VmGroup, WorkloadProfile};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::{BitRate, ByteRate, Memory};

fn request(platform: PlatformId, gib: u64, gigabits: u64) -> EstimateRequest {
    let mut request = EstimateRequest::new(Memory::from_gib(gib));
    request.platform = Some(platform);
    request.link_speed = Some(BitRate::from_gigabits(gigabits));
    request.workload = Some(WorkloadProfile::General);
    request
}

fn live_ranges(request: &EstimateRequest) -> MigrationRanges {
    estimate(request).unwrap().main.ranges.live.unwrap()
}

#[test]
fn vmotion_fills_fast_links_from_version_7() {
    let seconds =
        |platform, link| live_ranges(&request(platform, 512, link)).total.likely.as_secs_f64();
    for platform in [Vsphere7, Vsphere8, Vsphere9] {
        for link in [25, 40, 100] {
            let at_line_rate = 0.7 * Memory::from_gib(512).bytes() * 8e-9 / link as f64;
            assert!((1.0..1.2).contains(&(seconds(platform, link) / at_line_rate)));
        }
    }
    assert!(seconds(Vsphere6, 100) > 200.0);
    let concurrent =
        |link| EffectiveNetwork::from_plan(&request(Vsphere8, 8, link).plan()).concurrent.value;
    assert_eq!([1, 10].map(concurrent), [4, 8]);
}

#[test]
fn xen_and_hyper_v_send_the_free_memory_of_idle_guests() {
    let mut vm = VmGroup::new("vm", Memory::from_gib(100), 2);
    vm.workload.profile = WorkloadProfile::Idle;
    let sent = |vm: &VmGroup| {
        [XcpNg, HyperV2022, Proxmox]
            .map(|platform| VmInputs::from_group(vm, platform).in_use.kib() >> 20)
    };
    assert_eq!(sent(&vm), [75, 92, 4]);
    vm.memory_in_use = Some(Memory::from_gib(10));
    assert_eq!(sent(&vm), [75, 10, 10]);
}

#[test]
fn advice_names_only_settings_that_the_platform_has() {
    for platform in [KvmPacemaker, Proxmox, XcpNg, NutanixAhv, Vsphere8] {
        let mut large = request(platform, 512, 25);
        large.max_duration = Some(Duration::from_secs(120));
        let required = estimate(&large).unwrap().main.required_link.unwrap();
        assert_eq!(required.with_streams.is_some(), matches!(platform, KvmPacemaker | NutanixAhv));
        let mut busy = request(platform, 64, 1);
        busy.workload = Some(WorkloadProfile::Cache);
        let remedies = estimate(&busy).unwrap().main.helps;
        let raises_limit =
            remedies.iter().any(|remedy| matches!(remedy, Change::LongerDowntime(_)));
        assert_eq!(raises_limit, matches!(platform, KvmPacemaker | Proxmox));
    }
}

#[test]
fn downtime_grows_with_memory_as_measured() {
    let [small, large] =
        [8, 12 << 10].map(|gib| live_ranges(&request(KvmPacemaker, gib, 25)).downtime);
    assert!(large.likely > small.high.unwrap() && large.low > small.likely);
    let median = |gib: &str| {
        let rows = include_str!("by-memory.csv").lines();
        let rows = rows.filter_map(|row| row.strip_prefix(gib)?.rsplit(',').next()?.parse().ok());
        let mut times: Vec<u64> = rows.collect();
        times.sort_unstable();
        Duration::from_millis(times[times.len() / 2])
    };
    let vm = VmGroup::new("vm", Memory::from_gib(256), 1);
    let scan = Range::for_input(
        UncertainInput::Resume,
        VmInputs::from_group(&vm, KvmPacemaker).dirty_scan,
        false,
    );
    assert!((scan.low..=scan.likely).contains(&(median("256,") - median("1,"))));
}

#[test]
fn a_measured_throughput_caps_faster_links_unless_it_saturated_its_link() {
    for (megabytes, is_faster) in [(115, true), (60, false)] {
        let mut slow = request(Proxmox, 32, 1);
        slow.throughput = Some(ByteRate::from_megabytes(megabytes));
        let fast = slow.with_link_speed(BitRate::from_gigabits(10));
        assert_eq!(live_ranges(&fast).total.likely < live_ranges(&slow).total.likely, is_faster);
    }
}

#[test]
fn a_gpu_partition_migrates_with_compression_whichever_transport_is_selected() {
    use headroom_model::model::{HostGroup, Plan, Transport};

    let mut plan = Plan::empty("", PlatformId::HyperV2025);
    plan.hosts.push(HostGroup {
        count: 2,
        gpu_parts: Some(4),
        ..HostGroup::new("hv", Memory::from_gib(512), 32)
    });
    plan.vms.push(VmGroup { gpu_parts: 1, ..VmGroup::new("cad", Memory::from_gib(64), 4) });
    plan.vms.push(VmGroup::new("sql", Memory::from_gib(64), 4));
    plan.network.link_speed = Some(BitRate::from_gigabits(100));
    let totals = |plan: &Plan| {
        let times = headroom_migration::migration_times(plan);
        Vec::from_iter(times.iter().map(|times| times.live.unwrap().times().unwrap().total))
    };
    let compressed = totals(&plan);
    assert_eq!(compressed[0], compressed[1]);

    plan.network.transport = Some(Transport::Rdma);
    let direct = totals(&plan);
    assert_eq!(direct[0], compressed[0]);
    assert!(direct[1] < compressed[1], "{direct:?}");
    let analysis = headroom::analyze(&plan);
    let slowest = analysis.overview().unwrap().migration().slowest().unwrap().clone();
    assert_eq!((slowest.vm().name(), slowest.total()), ("cad", compressed[0]));
}
