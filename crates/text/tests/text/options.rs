//! The columns of a comparison: equal hosts give equal cells, and a row names what differs.

use headroom::analyze;
use headroom_analysis::sizing::{
    ColumnHosts, Columns, HostModel, Request, Target, size, typed_hosts,
};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::PlatformId::*;
use headroom_model::model::{
    CheckKind, HostGroup, ImportNote, NoteResult, Plan, PlatformId, StorageKind, VmGroup,
};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Megahertz, Memory, Percent};
use headroom_text::report::headroom_answer;
use headroom_text::report::sizing::both_counts;
use headroom_text::report::sizing::options::{OptionFigures, SharedTerms};
use test_support::oracle::{Random, is_full, quarter, rotating};

const SETUPS: [(PlatformId, Option<StorageKind>); 14] = [
    (Vsphere8, None),
    (Vsphere8, Some(StorageKind::External)),
    (Vsphere8, Some(StorageKind::VsanOriginal)),
    (Vsphere8, Some(StorageKind::VsanExpress)),
    (HyperV2025, None),
    (HyperV2025, Some(StorageKind::StorageSpacesDirect)),
    (AzureLocal, None),
    (Proxmox, None),
    (Proxmox, Some(StorageKind::Ceph)),
    (Proxmox, Some(StorageKind::Replicated)),
    (NutanixAhv, None),
    (XcpNg, None),
    (KvmPacemaker, None),
    (KvmPacemaker, Some(StorageKind::Ceph)),
];

fn model(gib: u64, cores: u32) -> HostModel {
    HostModel::new(Memory::from_gib(gib), cores)
}

/// Hosts with 32 cores, and VMs of 8 and of 32 GiB.
fn cluster(platform: PlatformId, (count, gib): (u32, u64), [small, large]: [u32; 2]) -> Plan {
    let mut plan = Plan::empty("A", platform);
    plan.hosts.push(HostGroup { count, ..HostGroup::new("host01", Memory::from_gib(gib), 32) });
    plan.vms.push(VmGroup { count: small, ..VmGroup::new("web01", Memory::from_gib(8), 2) });
    plan.vms.push(VmGroup { count: large, ..VmGroup::new("db01", Memory::from_gib(32), 8) });
    plan
}

fn on(platform: PlatformId) -> Request {
    let mut request = Request::default();
    request.platforms.push(platform);
    request
}

fn column(plan: &Plan, hosts: ColumnHosts, request: &Request) -> (Plan, OptionFigures) {
    let columns = Columns::new(std::slice::from_ref(plan), hosts, request).unwrap();
    let fit = columns.first().unwrap();
    (fit.plan().clone(), OptionFigures::new(&columns, fit, analyze(fit.plan()).overview().unwrap()))
}

fn typed(plan: &Plan, count: u64, model: HostModel, request: &Request) -> OptionFigures {
    let hosts = typed_hosts(count as u32, model);
    column(plan, ColumnHosts::Given(Target::Cluster(&hosts)), request).1
}

fn cell<'a>(figures: &'a OptionFigures, label: &str) -> &'a str {
    &figures.rows.iter().chain(&figures.terms).find(|(own, _)| own == label).unwrap().1
}

fn random_case(seed: u64, random: &mut Random) -> (Plan, Request) {
    let (platform, storage) = SETUPS[seed as usize % SETUPS.len()];
    let hosts = (3 + random.below(4) as u32, 128 * (1 + random.below(3)));
    let mut plan =
        cluster(platform, hosts, [10 + random.below(30) as u32, 1 + random.below(6) as u32]);
    if platform == KvmPacemaker && random.chance(60) {
        plan.set_platform_key("kubevirt");
    }
    plan.storage.kind = storage;
    plan.policy.tolerate = random.chance(30).then_some(2);
    plan.hosts[0].reserve =
        random.chance(50).then(|| Memory::from_mib(6_000 + random.below(40_000)));
    plan.storage.drives = (plan.storage_kind().is_on_hosts() && random.chance(40)).then_some(6);
    plan.vms[0].disk = random.chance(30).then_some(DiskSpace::from_gigabytes(200));
    plan.vms[1].highly_available = !random.chance(10);
    if random.chance(15) {
        plan.vms[1].current_hosts = vec!["host01".to_owned()];
    }
    if random.chance(30) {
        plan.hosts[0].clock = Megahertz::new(2_000 + 100 * random.below(15));
        plan.set_cpu_load(Megahertz::new(20_000 + random.below(150_000)), random.chance(50));
    }
    let mut request = Request::default();
    (request.growth, request.years) = (Percent::new(5 * random.below(3)), 3);
    request.memory_target = random.chance(25).then_some(Percent::new(80));
    (plan, request)
}

#[test]
fn equal_hosts_give_equal_cells() {
    let mut with_equal_terms = 0;
    for seed in quarter(rotating(200)) {
        let random = &mut Random::new(seed);
        let (plan, mut request) = random_case(seed, random);
        let (unchanged, today) = column(&plan, ColumnHosts::Today, &request);
        if request.growth == Percent::default() && request.memory_target.is_none() {
            assert_eq!(unchanged, plan, "seed {seed}");
        }
        let present = HostModel::new(plan.hosts[0].memory, 32);
        let same = typed(&plan, plan.host_count(), present, &request);
        let is_equal = |label| cell(&today, label) == cell(&same, label);
        assert!(["Workload", "Target", "Margins"].into_iter().all(is_equal), "seed {seed}");
        // Replicated disks become Ceph.
        let keeps_storage = plan.storage_kind() != StorageKind::Replicated;
        assert!(!keeps_storage || is_equal("Reserve per host"), "seed {seed}");
        if cell(&same, "Storage") == cell(&today, "Storage")
            && ["Scheduler", "Witness", "Other changes"].into_iter().all(is_equal)
        {
            assert_eq!((today.status, &today.rows), (same.status, &same.rows), "seed {seed}");
            with_equal_terms += 1;
        }

        if random.chance(50) {
            request.platforms.push(SETUPS[random.below(SETUPS.len() as u64) as usize].0);
        } else if random.chance(20) {
            request.add_platform("kubevirt");
        }
        let model = model(256 * (1 + random.below(2)), 32);
        let (found, counted) = column(&plan, ColumnHosts::Counted(model), &request);
        assert_eq!(counted, typed(&plan, found.host_count(), model, &request), "seed {seed}");
        // More hosts do not enlarge KubeVirt's control plane.
        let lacks_votes = found.is_kubevirt() && counted.reason.contains("control-plane nodes");
        assert!(counted.status.recovers() || lacks_votes, "seed {seed}: {counted:?}");
    }
    assert!(with_equal_terms >= if is_full() { 60 } else { 5 }, "{with_equal_terms}");
}

#[test]
fn storage_on_the_hosts_becomes_each_platforms_own_unless_one_is_chosen() {
    let mut plan = cluster(Vsphere8, (4, 512), [60, 12]);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    for (platform, storage) in [
        (Vsphere8, "vSAN OSA, two copies"),
        (Proxmox, "Ceph, three copies"),
        (HyperV2025, "Storage Spaces Direct, three copies"),
        (XcpNg, "SAN or NAS, which must be bought"),
    ] {
        let option = typed(&plan, 3, model(768, 48), &on(platform));
        assert_eq!((cell(&option, "Storage"), option.status), (storage, SummaryStatus::Safe));
    }
    // Each of three hosts has a copy of 6 TB and of one more VM, which fills three of its four drives to 90%.
    plan.vms[0].disk = Some(DiskSpace::from_gigabytes(100));
    let mut request = on(Proxmox);
    let ceph = typed(&plan, 3, model(768, 48), &request);
    assert_eq!(cell(&ceph, "Storage"), "Ceph, three copies, 9.1 TB raw per host to buy");
    let (_, existing) = column(&plan, ColumnHosts::Given(Target::Same), &request);
    assert_eq!((ceph.status, existing.status), (SummaryStatus::Safe, SummaryStatus::Unconfirmed));

    request.storage = Some(StorageKind::External);
    let external = typed(&plan, 3, model(768, 48), &request);
    let shared = SharedTerms::new([&ceph, &external].into_iter());
    let differing = shared.rows(&ceph).skip(ceph.rows.len()).map(|(label, _)| label);
    assert_eq!(Vec::from_iter(differing), ["Storage", "Reserve per host"]);
    assert!(shared.conditions().starts_with("Target: 1 host failure."));
}

#[test]
fn a_measured_reserve_grows_as_the_default_does_and_stays_with_its_software() {
    let typical = cluster(Vsphere8, (4, 256), [30, 4]);
    let reserve = |plan: &Plan, gib, platform| {
        let (plan, _) = column(plan, ColumnHosts::Counted(model(gib, 32)), &on(platform));
        headroom_model::settings::host::host_reserve(&plan, &plan.hosts[0]).value
    };
    let mut measured = typical.clone();
    measured.hosts[0].reserve = Some(reserve(&typical, 256, Vsphere8).plus(Memory::from_gib(9)));
    for (gib, platform, excess) in
        [(128, Vsphere8, 9.0), (1024, Vsphere7, 9.0), (256, Proxmox, 0.0)]
    {
        let [default, derived] =
            [&typical, &measured].map(|plan| reserve(plan, gib, platform).gib());
        assert!((derived - default - excess).abs() < 0.001, "{gib}: {derived} and {default}");
    }
}

#[test]
fn hosts_for_several_clusters_keep_the_whole_workload_and_get_no_default_margin() {
    let plan = cluster(HyperV2025, (8, 512), [240, 4]);
    let (first, figures) = column(&plan, ColumnHosts::Counted(model(128, 32)), &on(AzureLocal));
    let hosts = cell(&figures, "Hosts");
    assert!(hosts.contains(" in 2 clusters") && first.vm_count() < 130, "{hosts}");
    assert_eq!(cell(&figures, "Workload"), "244 VMs with 2,048 GiB and 512 vCPUs");
    assert_eq!((cell(&figures, "Margins"), figures.status), ("None entered", SummaryStatus::Safe));
}

#[test]
fn a_count_for_the_cpu_names_the_cores_that_it_leaves_out() {
    let (plans, mut request) = ([cluster(Proxmox, (4, 512), [150, 0])], Request::default());
    (request.hosts, request.reserved_cores) = (vec![model(1024, 20)], Some(6));
    let design =
        size(&plans, &request, Effort::THOROUGH).unwrap().options.remove(0).design.unwrap();
    let text = both_counts(&design).unwrap();
    assert!(text.contains("per core, without the 6 cores that each host keeps"), "{text}");
}

#[test]
fn a_default_margin_is_named_below_its_count_and_where_it_lowers_a_saved_headroom() {
    let (plans, mut request) = ([cluster(Proxmox, (4, 512), [150, 0])], Request::default());
    for (host, reason, limit) in [
        (model(308, 64), "to keep 30.8 GiB (10%) of each host's memory free", "target of 90%"),
        (model(1024, 20), "to stay within 4 vCPUs per core", "vCPU-to-core target of 4:1"),
    ] {
        request.hosts = vec![host];
        let design =
            size(&plans, &request, Effort::THOROUGH).unwrap().options.remove(0).design.unwrap();
        let counts = both_counts(&design).unwrap();
        assert!(counts.contains(reason), "{counts}");
        assert!(
            counts.ends_with(&format!(", {} would do.", design.bare_minimum.unwrap())),
            "{counts}"
        );
        let headroom = headroom_answer(&analyze(&design.clusters[0])).text();
        assert!(headroom.contains(limit), "{headroom}");
    }
}

#[test]
fn a_network_of_one_present_host_raises_no_doubt_about_counted_hosts() {
    let mut plan = cluster(Vsphere8, (3, 256), [20, 1]);
    (plan.vms[1].host_bound, plan.vms[1].storage_hosts) = (true, vec!["host01".to_owned()]);
    let mut request = on(Proxmox);
    request.hosts.push(model(512, 32));
    for (vm, status) in [("db01", SummaryStatus::Safe), ("web01", SummaryStatus::Unconfirmed)] {
        let note = ImportNote::new(CheckKind::Rules, NoteResult::Unread, "Unread.".to_owned());
        plan.import_notes = vec![ImportNote { vms: vec![vm.to_owned()], ..note }];
        let sizing = size(std::slice::from_ref(&plan), &request, Effort::THOROUGH).unwrap();
        assert_eq!(sizing.options[0].design.as_ref().unwrap().summary.status, status);
        assert_eq!(sizing.warnings.is_empty(), status == SummaryStatus::Safe);
    }
}
