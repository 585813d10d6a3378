//! Tests the headlines and tables of the advice topics.

use headroom_model::model::{
    HostGroup, Plan, PlatformId, ProbeVm, Service, SharedDisk, Takeover, VmGroup, Witness,
};
use headroom_model::settings::Effort;
use headroom_model::units::{ByteRate, Memory, Percent};
use headroom_text::report::advice::{advice, topics};
use headroom_text::report::blocks::Block;

use test_support::advice::{EFFORT, set_two_probe_sizes};
use test_support::simple::simple_plan;
use test_support::tables::tables;

/// The headline for a topic, and the rows of its tables with cells joined by ` | `.
fn headline_and_rows(plan: &Plan, topic: &str) -> (String, Vec<String>) {
    let text = advice(plan, topic, Effort::THOROUGH).unwrap();
    let tables = tables(&text).into_iter();
    let rows = tables.flat_map(|table| &table.rows);
    let rows = rows.map(|row| row.texts().join(" | ")).collect();
    (text.headline, rows)
}

#[test]
fn purchase_advice_includes_proofs() {
    let plan = simple_plan(&[16; 3], &[(8, 0); 5]);
    let (headline, rows) = headline_and_rows(&plan, "hosts");
    assert_eq!(
        headline,
        "1 more host of 16 GiB and 16 cores is enough for all VMs to fit while tolerating 1 host \
         failure. After VMs are moved, the status is Safe. 2 more hosts of 16 GiB and 16 cores are \
         enough for all VMs to fit while tolerating 2 host failures. After VMs are moved, the status \
         is Safe."
    );
    assert_eq!(
        rows,
        [
            "16 GiB and 16 cores | 1 host | 0 hosts",
            "Single host with 16 cores | 16 GiB | –",
            "16 GiB and 16 cores | 2 hosts | 1 host",
            "Single host with 16 cores | none found | any memory"
        ]
    );
    let details = row_details(&plan, "hosts");
    for index in [0, 2, 3] {
        let reason = &details[index];
        assert!(["h0", "40 GiB", "32 GiB"].iter().all(|part| reason.contains(part)), "{reason}");
    }
    // Capacity allows a second failure, but quorum needs two of the three votes.
    let plan = simple_plan(&[16; 3], &[(8, 0)]);
    let (headline, _) = headline_and_rows(&plan, "hosts");
    for part in [
        "All VMs fit on the existing hosts while tolerating 1 host failure. 1 more host of 16 GiB",
        "2 host failures. The status is then Safe.",
        "A witness is assumed (disk)",
    ] {
        assert!(headline.contains(part), "{headline}");
    }
    assert!(row_details(&plan, "hosts")[0].contains("the cluster would lose quorum"));
}

/// A host that reports 2,047 GiB has 2 TiB installed.
#[test]
fn suggested_hosts_have_sizes_that_can_be_bought() {
    let (headline, rows) =
        headline_and_rows(&simple_plan(&[2047; 3], &[(1100, 0), (1100, 1), (1100, 2)]), "hosts");
    let installed = Memory::from_gib(2048);
    assert!(headline.starts_with(&format!("1 more host of {installed} ")), "{headline}");
    assert!(rows[1].contains(&format!("| {} |", Memory::from_gib(1536))), "{rows:?}");
}

/// The details of each row in the tables of a topic.
fn row_details(plan: &Plan, topic: &str) -> Vec<String> {
    let text = advice(plan, topic, Effort::THOROUGH).unwrap();
    let rows = tables(&text).into_iter().flat_map(|table| &table.rows);
    rows.map(|row| format!("{:?}", row.details)).collect()
}

#[test]
fn fixes_report_the_resulting_status() {
    // Either host can run both VMs, but one of two votes is not a majority.
    let mut plan = simple_plan(&[16; 2], &[(4, 0), (4, 1)]);
    plan.policy.witness = Some(Witness::None);
    let (headline, rows) = headline_and_rows(&plan, "next");
    assert_eq!(headline, "Add a disk witness. The status is then Safe.");
    assert_eq!(
        rows,
        [
            "No change | Not safe | The cluster can lose quorum if 1 host fails. | \
             Quorum check; the recommendation “A cluster with an even number of votes has a witness” (N3)",
            "1. Add a disk witness. | Safe | Any 1 of 2 hosts can fail. \
             There is then room for 2 more VMs of 4 GiB. | none",
            "2. Buy 1 host of 16 GiB and 16 cores. | Safe | Any 1 of 3 hosts can fail. \
             There is then room for 6 more VMs of 4 GiB. | none",
        ]
    );
    // Each fix has a plan to which it has been applied.
    let text = advice(&plan, "next", EFFORT).unwrap();
    let changed = tables(&text)[0].rows.iter().map(|row| row.changed.as_ref());
    let hosts = changed.map(|plan| plan.map(|plan| plan.host_count()));
    assert_eq!(hosts.collect::<Vec<_>>(), [None, Some(2), Some(3)]);
    // This cluster is already safe.
    let (headline, _) = headline_and_rows(&simple_plan(&[16; 3], &[(8, 0), (8, 1)]), "next");
    assert!(headline.starts_with("No action is needed."), "{headline}");
}

#[test]
fn frontier_and_growth_include_proofs() {
    let mut plan = simple_plan(&[16; 3], &[(8, 0)]);
    set_two_probe_sizes(&mut plan);
    plan.growth_per_month = Some(Percent::new(50));
    let (headline, rows) = headline_and_rows(&plan, "frontier");
    assert_eq!(
        headline,
        "In the best case, the cluster has capacity for 3 more VMs of 8 GiB and 1 vCPU, or 6 of 4 GiB and 1 vCPU, \
         while tolerating 1 host failure."
    );
    assert_eq!([&*rows[0], &*rows[3]], ["0 | 6", "3 | 0"]);
    assert!(row_details(&plan, "frontier")[0].contains("36 GiB"));
    // One VM grows to 1.5^4 = 5.06 VMs in 4 months.
    let (headline, rows) = headline_and_rows(&plan, "growth");
    assert_eq!(
        headline,
        "At 50% growth a month, capacity lasts 3 months (3 VMs) while tolerating 1 host failure. \
         The cluster is full in month 4 (5 VMs)."
    );
    assert_eq!(rows[0], "3 | 3 | All VMs fit.");
    // Months 0 to 5 have 1, 1, 2, 3, 5 and 7 VMs. Six fit without a failure, and four after one
    // failure, or six with an extra host. Three hosts lose quorum after two failures.
    assert_eq!(
        rows[2..],
        [
            "While tolerating no host failures | 4 months | 5",
            "While tolerating 1 host failure | 3 months | 4",
            "While tolerating 2 host failures | already unsafe: quorum tolerates 1 failure | now",
            "With 1 more host of 16 GiB, while tolerating 1 host failure | 4 months | 5"
        ]
    );
}

#[test]
fn inapplicable_advice_is_explained_or_omitted() {
    let plan = simple_plan(&[16; 2], &[(10, 0), (10, 1)]);
    let (headline, _) = headline_and_rows(&plan, "frontier");
    assert!(headline.starts_with("No VMs can be added"), "{headline}");
    assert_eq!(advice(&plan, "growth", EFFORT), None);
    assert!(!topics(&plan).iter().any(|(topic, _)| *topic == "growth"));
    assert_eq!(advice(&plan, "weather", EFFORT), None);
    assert_eq!(advice(&simple_plan(&[], &[]), "hosts", EFFORT), None);
}

#[test]
fn platform_comparison_applies_each_platforms_defaults() {
    // After a failure, 128 GiB must fit on two hosts of 66 GiB, so the platform's host reserve
    // decides the verdict.
    let mut plan = simple_plan(&[66; 3], &[(8, 0); 16]);
    for host in &mut plan.hosts {
        host.reserve = None;
    }
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
    }
    plan.platform = PlatformId::Proxmox;
    let text = advice(&plan, "platforms", Effort::THOROUGH).unwrap();
    assert!(text.headline.contains("platforms other than Proxmox VE, "), "{}", text.headline);
    let table = tables(&text)[0];
    assert_eq!(table.rows.len(), PlatformId::compared().count());
    assert_eq!(table.rows[0].texts()[0], "Proxmox VE (current)");
    assert!(table.rows[0].details.is_none());
    let row = |name: &str| table.rows.iter().find(|row| row.texts()[0] == name).unwrap();
    let (current, hyper_v_2008) = (&table.rows[0], row(PlatformId::HyperV2008.facts().name));
    assert_ne!(current.texts()[1..4], hyper_v_2008.texts()[1..4], "the answers");
    assert!(hyper_v_2008.texts()[4].starts_with("none (quick migration "), "{hyper_v_2008:?}");
    // The details list the facts that differ, and flag unverified ones.
    let details = format!("{:?}", hyper_v_2008.details);
    for part in ["Differences (", "VMM 2008 cluster reserve (", "Host reserve", "(not verified)"] {
        assert!(details.contains(part), "{part}: {details}");
    }
}

/// Proxmox VE does not support VHD sets and is licensed per processor. No command is documented for
/// moving a VM from it to another platform.
#[test]
fn reports_service_features_lost_on_another_platform() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 1)]);
    plan.services.push(Service {
        name: "Finance".to_owned(),
        vms: vec!["v0".to_owned(), "v1".to_owned()],
        takeover: Some(Takeover::GuestCluster),
        shared_disk: Some(SharedDisk::VhdSet),
        ..Service::default()
    });
    let text = advice(&plan, "platforms", Effort::INTERACTIVE).unwrap();
    let table = tables(&text)[0];
    let mut rows = table.rows.iter();
    let proxmox = rows.find(|row| row.texts()[0] == "Proxmox VE").unwrap();
    assert_eq!(
        (proxmox.texts()[1].as_str(), proxmox.texts()[5].as_str()),
        ("Safe, but loses features", "6 processors")
    );
    let details = format!("{:?}", proxmox.details);
    assert!(details.contains("Service Finance cannot fail over with a VHD set"), "{details}");
    plan.platform = PlatformId::Proxmox;
    let text = format!("{:?}", advice(&plan, "platforms", Effort::INTERACTIVE));
    assert!(text.contains("no documented command that moves a VM from Proxmox VE"));
}

/// Hyper-V 2008 R2 supports 4 vCPUs per VM, and affinity rules require Hyper-V 2022.
#[test]
fn platform_whose_limits_are_exceeded_is_not_safe() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 0)]);
    plan.platform = PlatformId::Vsphere8;
    plan.vms[0].vcpus = 8;
    for vm in &mut plan.vms {
        vm.affinity = Some("shop".to_owned());
    }
    let text = advice(&plan, "platforms", Effort::INTERACTIVE).unwrap();
    let rows = &tables(&text)[0].rows;
    let result_on = |platform: PlatformId| {
        let mut rows = rows.iter();
        let row = rows.find(|row| row.texts()[0] == platform.facts().name);
        let row = row.unwrap();
        let loses_affinity = format!("{:?}", row.details).contains("has no affinity rules");
        (row.texts()[1].clone(), row.texts()[6].clone(), loses_affinity)
    };
    let (status, verdict, loses_affinity) = result_on(PlatformId::HyperV2008R2);
    assert_eq!((status.as_str(), loses_affinity), ("Not safe", true));
    assert!(verdict.contains("“v0” (8)") && verdict.contains("at most 4 vCPUs"), "{verdict}");
    let (status, verdict, loses_affinity) = result_on(PlatformId::HyperV2019);
    assert_eq!((status.as_str(), loses_affinity), ("Safe, but loses features", true), "{verdict}");
    let (status, verdict, loses_affinity) = result_on(PlatformId::HyperV2022);
    assert_eq!((status.as_str(), loses_affinity), ("Safe", false), "{verdict}");
}

/// The advice lists each fix with its threshold, and compares the platforms' stop rules for the
/// affected VM.
#[test]
fn suggests_fixes_for_a_non_converging_migration() {
    let mut vm = VmGroup::new("busy", Memory::from_gib(64), 8);
    vm.workload.dirty_rate = Some(ByteRate::from_megabytes(2000));
    vm.workload.working_set = Some(Memory::from_gib(32));
    let mut plan = Plan::empty("test", PlatformId::KvmPacemaker);
    plan.hosts = vec![HostGroup::new("host", Memory::from_gib(256), 32)];
    plan.vms = vec![vm];
    // A single stream cannot compress fast enough to saturate the link.
    plan.network.streams = Some(8);
    let text = advice(&plan, "migration", Effort::INTERACTIVE).unwrap();
    assert!(text.headline.contains("not converge for 1 of"), "{}", text.headline);
    let tables = tables(&text);
    let row = &tables[0].rows[0];
    let details = format!("{:?}", row.details);
    for fix in [
        "links of",
        "a downtime limit of",
        "a compression ratio of",
        "a dirty rate reduced to",
        "post-copy (",
    ] {
        assert!(details.contains(fix), "{fix}: {details}");
    }
    let rules = tables.iter().find(|table| table.heads[0] == "Rule").unwrap();
    let outcome_under = |name: &str| {
        let row = rules.rows.iter().find(|row| row.cells[0].text == name);
        row.map(|row| row.cells[1].text.clone()).unwrap()
    };
    assert_eq!(outcome_under("QEMU"), "does not converge");
    assert_eq!(outcome_under("QEMU with auto-converge"), "guest throttled");
    assert_eq!(outcome_under("Hyper-V 2012 R2 and later"), "forced stop");
}

/// If no VM of the second size fits, the chart's vertical axis would be empty.
#[test]
fn frontier_chart_is_omitted_if_the_second_size_never_fits() {
    let mut plan = simple_plan(&[16; 3], &[(8, 0)]);
    set_two_probe_sizes(&mut plan);
    let is_drawn = |plan: &Plan| {
        let text = advice(plan, "frontier", EFFORT).unwrap();
        let mut blocks = text.blocks.iter();
        blocks.any(|block| matches!(block, Block::Picture(_)))
    };
    assert!(is_drawn(&plan));
    plan.second_probe = Some(ProbeVm { memory: Memory::from_gib(17), vcpus: 1 });
    assert!(!is_drawn(&plan));
}
