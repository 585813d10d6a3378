//! Tests the headlines and tables of the advice topics.

use headroom_model::model::{
    HostGroup, Plan, PlatformId, Service, SharedDisk, Takeover, VmGroup, Witness,
};
use headroom_model::settings::Effort;
use headroom_model::units::{ByteRate, Memory, Percent};
use headroom_text::report::advice::topics;

use test_support::advice::{EFFORT, advice};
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

/// A host that reports 2,047 GiB has 2 TiB installed.
#[test]
fn suggested_hosts_have_sizes_that_can_be_bought() {
    let (_, rows) =
        headline_and_rows(&simple_plan(&[2047; 3], &[(1100, 0), (1100, 1), (1100, 2)]), "next");
    let purchase = format!("Buy 1 host of {} ", Memory::from_gib(2048));
    assert!(rows.iter().any(|row| row.contains(&purchase)), "{rows:?}");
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
fn growth_includes_its_proof() {
    let mut plan = simple_plan(&[16; 3], &[(8, 0)]);
    plan.growth_per_month = Some(Percent::new(50));
    // One VM grows to 1.5^4 = 5.06 VMs in 4 months.
    let (headline, rows) = headline_and_rows(&plan, "growth");
    assert_eq!(
        headline,
        "At 50% growth a month, capacity lasts 3 months (3 VMs) while tolerating 1 host failure. \
         With no other change, the cluster is full in month 4 (5 VMs)."
    );
    assert_eq!(rows[0], "3 | 3 | The status is then Safe.");
    assert!(
        rows[1].starts_with("4 | 5 | Not all VMs fit.") && rows[1].contains("40 GiB"),
        "{rows:?}"
    );
}

#[test]
fn inapplicable_advice_is_explained_or_omitted() {
    let plan = simple_plan(&[16; 2], &[(10, 0), (10, 1)]);
    assert_eq!(advice(&plan, "growth", EFFORT), None);
    assert!(!topics(&plan).iter().any(|(topic, _)| *topic == "growth"));
    assert_eq!(advice(&plan, "weather", EFFORT), None);
    assert_eq!(advice(&simple_plan(&[], &[]), "next", EFFORT), None);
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
