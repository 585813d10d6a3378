//! A plan keeps no fact of its former platform or storage, and an update keeps an entered CPU peak.

use headroom_document::document;
use headroom_model::edit::conversion::{move_to_platform, warnings};
use headroom_model::model::{
    AccessKind, CheckKind, ImportNote, NoteResult, Plan, PlatformId, StorageKind,
};

use crate::support::{run, run_assess, write_file};

/// An RVTools export with DRS, and 8 TiB of disks in two copies on a vSAN of this size.
pub fn export(name: &str, raw_tib: u64, cpu_percent: u32) -> Vec<String> {
    let cluster = "Name,NumHosts,numEffectiveHosts,Failover Level,AdmissionControlEnabled,HA enabled,\
                   DRS enabled,DRS default VM behavior\nMill,4,4,1,True,True,True,fullyAutomated\n";
    let mut hosts =
        "Host,Cluster,Speed,# CPU,Cores per CPU,# Cores,CPU usage %,# Memory,ESX Version\n"
            .to_owned();
    let mut vms =
        "VM,Powerstate,Template,CPUs,Memory,Cluster rule(s),Cluster rule name(s),Cluster,Host,\
                   Total disk capacity MiB,Provisioned MiB,In Use MiB,Path\n"
            .to_owned();
    for n in 1..=4 {
        hosts += &format!("m{n},Mill,2500,1,20,20,{cpu_percent},262144,VMware ESXi 8.0.3\n");
        vms += &format!(
            "app{n},poweredOn,False,4,8192,,,Mill,m{n},2097152,4194304,4194304,[pool] {n}.vmx\n"
        );
    }
    let datastore = format!(
        "Name,Accessible,Type,Capacity MiB,Provisioned MiB,In Use MiB,Free MiB,# Hosts,Hosts\n\
         pool,True,vsan,{},16777216,16777216,{},4,\"m1, m2, m3, m4\"\n",
        raw_tib << 20,
        (raw_tib - 16) << 20
    );
    let sheets =
        [("vCluster", cluster), ("vHost", &hosts), ("vInfo", &vms), ("vDatastore", &datastore)];
    sheets.map(|(sheet, text)| write_file(&format!("{name}-{sheet}.csv"), text)).into()
}

/// The plan that the CLI makes from a stored one, some files and these options.
fn open(stored: Option<&Plan>, files: &[String], options: &str) -> Plan {
    let mut arguments = vec!["plan"];
    arguments.extend(stored.map(|_| "-"));
    arguments.extend(files.iter().map(String::as_str).chain(options.split_whitespace()));
    let output = run("export", &arguments, &stored.map(document::encode).unwrap_or_default());
    assert_eq!(output.status, 0, "{output:?}");
    document::decode(&output.stdout).unwrap()
}

/// Why a plan fails a strict requirement.
fn unmet(plan: &Plan) -> Option<String> {
    let output = run_assess(&["-", "--require", "1", "--strict"], &document::encode(plan));
    (output.status != 0).then_some(output.stderr)
}

#[test]
fn every_route_to_another_platform_gives_the_same_plan() {
    let files = export("routes", 22, 10);
    let before = open(None, &files, "");
    assert!(before.policy.after_failure.is_some() && before.storage.space.is_some());
    for platform in PlatformId::all() {
        let (key, mut plan) = (platform.facts().key, before.clone());
        let option = format!("--platform {key}");
        assert!(move_to_platform(&mut plan, key));
        assert_eq!(open(None, &files, &option), plan);
        assert_eq!(open(Some(&before), &[], &option), plan);
        if platform.is_same_product(before.platform) {
            assert_eq!(plan, Plan { platform, ..before.clone() });
            continue;
        }
        assert!(!warnings(&before, &plan).is_empty());
        for plan in [open(Some(&plan), &files, &option), plan] {
            assert_eq!((plan.policy.after_failure, plan.storage.space), (None, None));
            assert!(unmet(&plan).unwrap().contains("[storage: unconfirmed]"), "{key}");
        }
    }
}

#[test]
fn new_storage_is_unconfirmed_until_its_capacity_is_entered() {
    let files = export("capacity", 22, 10);
    let ceph = open(None, &files, "--platform proxmox-ve");
    assert_eq!(ceph.storage.kind, Some(StorageKind::Ceph));
    // Three copies of 8 TiB.
    assert!(unmet(&ceph).unwrap().contains("26.4 TB"));
    let small = open(Some(&ceph), &[], "--set storage.rawGigabytes=6000");
    assert!(unmet(&small).unwrap().contains("[storage: fail]"));
    for option in ["--set storage.rawGigabytes=20000", "--set storage.kind=external"] {
        let plan = open(Some(&ceph), &[], option);
        assert_eq!(unmet(&open(Some(&plan), &files, "--platform proxmox-ve")), None);
    }
}

#[test]
fn more_copies_leave_less_space_even_after_an_update() {
    // Two thirds of 30 TiB, and of 11 TiB, which the disks exceed.
    for (raw_tib, space_tib) in [(60, Some(20)), (22, None)] {
        let files = export("copies", raw_tib, 10);
        let plan = open(None, &files, "--set storage.protection=three-copies");
        for plan in [open(Some(&plan), &files, ""), plan] {
            assert_eq!(
                plan.storage.space.map(|space| (space.bytes() + (1 << 30)) >> 40),
                space_tib
            );
            assert_eq!(
                plan.import_notes.iter().any(ImportNote::is_about_new_storage),
                space_tib.is_none()
            );
        }
    }
}

#[test]
fn the_order_of_settings_is_irrelevant() {
    let plan = open(
        None,
        &export("order", 22, 10),
        "--set storage.fillPercent=70 --set storage.kind=external",
    );
    assert!(plan.storage.fill.is_some() && plan.storage.space.is_none());
}

#[test]
fn naming_an_unknown_platform_drops_nothing() {
    let files = [write_file("unknown-platform.csv", "Host,Memory (GiB),Cores\nn1,64,8\nn2,64,8\n")];
    let before =
        open(None, &files, "--set hosts[].reserveMib=9GiB --set policy.afterFailure=rearrange");
    let plan = open(Some(&before), &[], "--platform vsphere-8");
    assert_eq!((plan.hosts, plan.policy), (before.hosts, before.policy));
}

#[test]
fn a_port_group_ends_with_its_finding_or_its_platform_but_a_device_stays() {
    let mut plan = open(None, &export("access", 40, 10), "");
    plan.vms[0].bind_by_access();
    plan.vms[0].limited_by.add(AccessKind::Network, "Lab");
    let note = ImportNote::new(CheckKind::Rules, NoteResult::Unread, "Only m1 has Lab.");
    plan.import_notes.push(ImportNote { vms: vec!["app1".to_owned()], ..note });
    let hyper_v = "--platform hyper-v-2025 --set storage.kind=external";
    for options in ["--set importNotes[rules].result=read", hyper_v] {
        assert_eq!(unmet(&open(Some(&plan), &[], options)), None);
    }
    plan.vms[0].limited_by.add(AccessKind::Device, "Dongle");
    assert!(unmet(&open(Some(&plan), &[], hyper_v)).is_some());
}

#[test]
fn a_snapshot_can_only_raise_a_peak() {
    let options = "--set policy.cpuLoadMhz=120000 --set policy.cpuLoadIsPeak=true";
    let mut plan = open(None, &export("peak", 40, 10), options);
    // The hosts have 200 GHz.
    for (percent, expected) in [(10, 120_000), (80, 160_000), (5, 160_000)] {
        plan = open(Some(&plan), &export("peak", 40, percent), "");
        assert_eq!(plan.running_cpu_load().unwrap().mhz(), expected);
        assert_eq!(plan.policy.cpu_load_is_peak, Some(true));
    }
}
