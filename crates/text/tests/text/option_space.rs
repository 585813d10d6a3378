//! Disk space in options and fixes: every figure holds with the space that is measured or advised.

use headroom::analyze;
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::sizing::{
    ColumnHosts, Columns, Fit, HostDetails, HostModel, Request, SpacePurchase, Target, size,
    typed_hosts,
};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::PlatformId::*;
use headroom_model::model::{HostGroup, Plan, PlatformId, Protection, StorageKind, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Megahertz, Memory, Percent};
use headroom_text::report::sizing::options::OptionFigures;
use headroom_text::report::sizing::{status_label, today_heading};
use test_support::advice::fixes_of;
use test_support::oracle::{Random, rotating};

const SETUPS: [(PlatformId, StorageKind); 10] = [
    (Vsphere8, StorageKind::External),
    (Proxmox, StorageKind::External),
    (XcpNg, StorageKind::External),
    (Vsphere8, StorageKind::VsanOriginal),
    (Vsphere8, StorageKind::VsanExpress),
    (HyperV2025, StorageKind::StorageSpacesDirect),
    (AzureLocal, StorageKind::StorageSpacesDirect),
    (Proxmox, StorageKind::Ceph),
    (KvmPacemaker, StorageKind::Ceph),
    (NutanixAhv, StorageKind::Nutanix),
];

/// Four vSphere hosts of 768 GiB, with VMs of 12 GiB and this many GB each.
fn cluster(vms: u32, disk_gb: u64, kind: StorageKind, space_gb: u64) -> Plan {
    let mut plan = Plan::empty("A", Vsphere8);
    plan.hosts.push(HostGroup { count: 4, ..HostGroup::new("host01", Memory::from_gib(768), 48) });
    let vm = VmGroup::new("app01", Memory::from_gib(12), 2);
    plan.vms.push(VmGroup { count: vms, disk: Some(DiskSpace::from_gigabytes(disk_gb)), ..vm });
    plan.storage.kind = Some(kind);
    plan.storage.space = Some(DiskSpace::from_gigabytes(space_gb));
    plan.storage.space_hosts = kind.is_on_hosts().then_some(4);
    plan
}

fn columns(plans: &[Plan], hosts: Option<(u32, u64)>, request: &Request) -> Columns {
    try_columns(plans, hosts, request).unwrap()
}

fn try_columns(
    plans: &[Plan],
    hosts: Option<(u32, u64)>,
    request: &Request,
) -> Result<Columns, String> {
    let typed =
        hosts.map(|(count, gib)| typed_hosts(count, HostModel::new(Memory::from_gib(gib), 48)));
    let hosts = typed.as_ref().map(|plan| ColumnHosts::Given(Target::Cluster(plan)));
    Columns::new(plans, hosts.unwrap_or(ColumnHosts::Today), request)
        .map_err(|problem| problem.cause)
}

fn result(fit: &Fit) -> (SummaryStatus, Option<u32>) {
    let analysis = analyze(fit.plan());
    let overview = analysis.overview().unwrap();
    (overview.status(), overview.headroom().map(|headroom| headroom.vms))
}

fn figures(columns: &Columns) -> OptionFigures {
    let fit = columns.first().unwrap();
    OptionFigures::new(columns, fit, analyze(fit.plan()).overview().unwrap())
}

/// An amount as a reader would copy it from the text.
fn as_printed(space: DiskSpace) -> DiskSpace {
    let text = space.to_string().replace(',', "");
    let (number, unit) = text.split_once(' ').unwrap();
    let exponent = ["GB", "TB", "PB"].iter().position(|name| *name == unit).unwrap();
    let gigabytes = number.parse::<f64>().unwrap() * 1000_f64.powi(exponent as i32);
    DiskSpace::from_gigabytes(gigabytes.round() as u64)
}

/// The inputs of a user who has made the purchase.
fn after_purchase(plan: &Plan, request: &Request, purchase: SpacePurchase) -> (Plan, Request) {
    let (mut plan, mut request) = (plan.clone(), request.clone());
    match purchase {
        SpacePurchase::Drives(raw) => {
            let mut details = HostDetails::default();
            (details.drives, details.drive_size) = (Some(4), Some(as_printed(raw).mul_div(1, 4)));
            request.hosts.iter_mut().for_each(|host| host.details = details);
            request.given_hosts = details;
        }
        SpacePurchase::NewSan(usable) => {
            plan.storage = Default::default();
            plan.storage.kind = Some(StorageKind::External);
            plan.storage.usable = Some(as_printed(usable));
        }
        SpacePurchase::Addition { added, .. } => {
            plan.storage.space = plan.storage.space.map(|space| space.plus(as_printed(added)));
        }
    }
    (plan, request)
}

#[test]
fn an_option_that_is_entered_with_its_advised_space_gets_the_same_answers() {
    let mut larger_headrooms = 0;
    for seed in rotating(100) {
        let random = &mut Random::new(seed);
        let (platform, storage) = SETUPS[seed as usize % SETUPS.len()];
        let (vms, disk_gb) = (20 + random.below(50), 40 + random.below(3_000));
        let today = [StorageKind::External, StorageKind::VsanOriginal][random.below(2) as usize];
        // The present storage is too small for the growth.
        let mut plan = cluster(vms as u32, disk_gb, today, vms * disk_gb + random.below(disk_gb));
        plan.vms[0].disk_used = plan.vms[0].disk.filter(|_| random.chance(30));
        let mut request = Request::default();
        request.platforms.push(platform);
        request.storage = Some(storage);
        (request.growth, request.years) = (Percent::new(5 + random.below(10)), 3);
        request.storage_target = random.chance(25).then_some(Percent::new(75));
        request.tolerate = random.chance(20).then_some(2);
        let hosts = Some((3 + random.below(5) as u32, 256 * (1 + random.below(3))));

        let advised = match try_columns(std::slice::from_ref(&plan), hosts, &request) {
            Err(cause) if cause.contains("Storage Spaces Direct supports at most") => continue,
            other => other.unwrap(),
        };
        let fit = advised.first().unwrap();
        let Some(purchase) = fit.space_purchase() else {
            // These hosts are too few for any amount of space.
            assert!(!result(fit).0.recovers(), "seed {seed}");
            continue;
        };
        let entered = |purchase| {
            let (plan, request) = after_purchase(&plan, &request, purchase);
            let columns = columns(&[plan], hosts, &request);
            assert_eq!(columns.first().unwrap().space_purchase(), None, "seed {seed}");
            result(columns.first().unwrap())
        };
        assert_eq!(entered(purchase), result(fit), "seed {seed}: {purchase:?}");
        let analysis = analyze(fit.plan());
        let overview = analysis.overview().unwrap();
        assert!(!overview.lacks_disk_space(), "seed {seed}");
        if let Some(larger) = overview.headroom_with_more_space() {
            assert!(result(fit).1 >= Some(1), "seed {seed}");
            let Some(purchase) = fit.space_for(larger.vms) else {
                assert_eq!(
                    storage,
                    StorageKind::StorageSpacesDirect,
                    "only its hosts have a limit"
                );
                continue;
            };
            assert_eq!(entered(purchase).1, Some(larger.vms), "seed {seed}: {purchase:?}");
            larger_headrooms += 1;
        }
    }
    assert!(larger_headrooms >= 25, "{larger_headrooms}");
}

#[test]
fn a_san_that_growth_fills_is_the_reason_for_today_and_a_condition_of_each_option() {
    // 20 TB of disks grow to 30 TB, on a SAN of 25 TB.
    let plans = [cluster(80, 250, StorageKind::External, 25_000)];
    let mut request = Request::default();
    (request.growth, request.years) = (Percent::new(50), 1);
    let today = columns(&plans, None, &request);
    let fit = today.first().unwrap();
    assert_eq!(
        today_heading(fit, analyze(fit.plan()).overview().unwrap()),
        "In 1 year, today's cluster lacks 5 TB of disk space"
    );
    let reason = figures(&today).reason;
    assert!(reason.contains("5 TB too small") && reason.contains("hosts themselves"), "{reason}");
    let option = columns(&plans, Some((4, 768)), &request);
    assert_eq!(result(option.first().unwrap()), (SummaryStatus::Safe, Some(1)));
    let option = figures(&option);
    assert!(option.reason.starts_with("If you add 5.25 TB"), "{}", option.reason);
    assert!(option.headroom_note.is_some_and(|note| note.contains("TB added")));
}

#[test]
fn counted_hosts_are_safe_only_with_the_space_that_given_hosts_need() {
    // The disks take 20 TB, and one more VM takes 250 GB.
    for (space_gb, given, counted) in [
        (20_100, SummaryStatus::Tight, "Safe with 150 GB more on the SAN or NAS"),
        (20_250, SummaryStatus::Safe, "Safe"),
    ] {
        let plans = [cluster(80, 250, StorageKind::External, space_gb)];
        let mut request = Request::default();
        assert_eq!(result(columns(&plans, Some((4, 768)), &request).first().unwrap()).0, given);
        request.hosts.push(HostModel::new(Memory::from_gib(768), 48));
        let sizing = size(&plans, &request, Effort::THOROUGH).unwrap();
        assert_eq!(status_label(sizing.options[0].design.as_ref().unwrap()), counted);
    }
}

#[test]
fn missing_disk_space_does_not_hide_a_cpu_overload() {
    let mut plan = cluster(80, 250, StorageKind::External, 18_000);
    // After a failure, 144 cores have 360 GHz.
    plan.set_cpu_load(Megahertz::new(500_000), false);
    let today = columns(&[plan], None, &Request::default());
    let fit = today.first().unwrap();
    assert_eq!(
        today_heading(fit, analyze(fit.plan()).overview().unwrap()),
        "Today's cluster lacks CPU capacity and 2 TB of disk space"
    );
    let reason = figures(&today).reason;
    assert!(reason.contains("too little CPU") && !reason.contains("hosts themselves"), "{reason}");
}

#[test]
fn an_option_that_the_failures_leave_without_hosts_says_so() {
    let mut plan = cluster(10, 250, StorageKind::External, 18_000);
    plan.policy.tolerate = Some(2);
    let option = columns(&[plan], Some((2, 768)), &Request::default());
    assert_eq!(figures(&option).reason, "If 2 hosts fail, no host remains.");
}

#[test]
fn an_entered_capacity_counts_like_a_measured_one() {
    let mut plan = cluster(80, 250, StorageKind::External, 0);
    (plan.storage.space, plan.storage.usable) = (None, Some(DiskSpace::from_gigabytes(18_000)));
    let plans = [plan];
    assert!(figures(&columns(&plans, None, &Request::default())).reason.contains("2 TB too small"));
    let option = columns(&plans, Some((4, 768)), &Request::default());
    assert_eq!(result(option.first().unwrap()), (SummaryStatus::Safe, Some(1)));
    assert!(figures(&option).reason.starts_with("If you add 2.25 TB"));
}

#[test]
fn an_option_keeps_the_free_space_of_each_san() {
    let plans = ["A", "B"].map(|name| Plan {
        name: name.to_owned(),
        ..cluster(20, 250, StorageKind::External, 6_100)
    });
    for (plans, more_vms) in [(&plans[..1], 4), (&plans[..], 8)] {
        let option = columns(plans, Some((4, 768)), &Request::default());
        assert_eq!(option.first().unwrap().space_purchase(), None);
        assert_eq!(result(option.first().unwrap()), (SummaryStatus::Safe, Some(more_vms)));
    }
}

#[test]
fn a_third_copy_is_free_only_if_it_fits_in_the_measured_space() {
    for (platform, kind) in
        [(Vsphere8, StorageKind::VsanOriginal), (NutanixAhv, StorageKind::Nutanix)]
    {
        // A third copy leaves 60 of 90 TB.
        for (disk_gb, is_free) in [(500, true), (700, false)] {
            let mut plan = Plan { platform, ..cluster(100, disk_gb, kind, 90_000) };
            (plan.hosts[0].count, plan.storage.space_hosts) = (5, Some(5));
            plan.policy.tolerate = Some(2);
            let analysis = analyze(&plan);
            let second = analysis.overview().unwrap().second_plan();
            let space = second.and_then(|second| second.overview().plan().storage.space);
            let expected = is_free.then_some(DiskSpace::from_gigabytes(60_000));
            assert_eq!((second.is_some(), space), (is_free, expected), "{kind:?}");
            let choices = analysis.overview().unwrap().choices();
            let adds_space = |action: &&Action| {
                matches!(fixes_of(action)[..], [Fix::Protect(_), Fix::AddDiskSpace(_)])
            };
            assert_eq!(choices.iter().any(adds_space), !is_free, "{kind:?}");

            let mut request = Request::default();
            request.protection = Some(Protection::ThreeCopies);
            let same = Columns::new(&[plan.clone()], ColumnHosts::Given(Target::Same), &request);
            assert_eq!(result(same.unwrap().first().unwrap()).0.recovers(), is_free, "{kind:?}");
        }
    }
}

#[test]
fn a_cluster_that_replaces_a_standalone_host_buys_its_shared_storage() {
    use headroom_model::model::{CheckKind, ImportNote};
    let mut plan = cluster(10, 100, StorageKind::NotTold, 0);
    (plan.hosts[0].count, plan.storage) = (1, Default::default());
    plan.import_notes.push(ImportNote::read(CheckKind::Inventory));
    let columns = columns(&[plan], Some((3, 256)), &Request::default());
    let fit = columns.first().unwrap();
    let items = headroom_text::report::shopping::option_items(
        &columns,
        fit,
        analyze(fit.plan()).overview().unwrap(),
        None,
    );
    // Ten disks of 100 GB, and one more.
    let names = Vec::from_iter(items.iter().map(|item| (&*item.name, item.quantity)));
    assert_eq!(
        names,
        [("Host with 256 GiB and 48 cores", 3), ("SAN or NAS with 1.1 TB of usable space", 1)]
    );
}
