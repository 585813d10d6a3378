//! Tests the columns of an RVTools export that reduce capacity, and the warnings that need no action.

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::CheckState::{Fail, Pass, Unconfirmed};
use headroom_document::link;
use headroom_import::is_informational;
use headroom_model::base::code;
use headroom_model::model::CheckKind::{Capacity, Ha, Inventory};
use headroom_model::model::NoteResult;

use crate::helpers::assert_no_problem;
use crate::import_notes::summary;
use crate::rvtools_export::Export;

fn reserves_gib(export: &Export) -> Vec<Option<u64>> {
    export.import().plan.hosts.iter().map(|host| Some(host.reserve?.kib() >> 20)).collect()
}

#[test]
fn effective_memory_decides_whether_the_vms_fit() {
    let mut export = Export::new([&[16; 10]; 3]);
    assert_eq!(summary(&export.import().plan).state(Capacity), Pass);
    export.cluster.set("A", "Effective Memory", 3 * 236 * 1024);
    assert_eq!(reserves_gib(&export), [Some(20); 3]);
    assert_eq!(summary(&export.import().plan).state(Capacity), Fail);
}

#[test]
fn effective_memory_excludes_hosts_in_maintenance() {
    let mut export = Export::new([&[16], &[16], &[]]);
    export.cluster.set("A", "Effective Memory", 2 * 244 * 1024);
    export.cluster.set("A", "numEffectiveHosts", 2);
    assert_eq!(reserves_gib(&export), [None; 3]);
    assert_eq!(summary(&export.import().plan).state(Inventory), Unconfirmed);
    export.hosts.set("e3", "in Maintenance Mode", "True");
    assert_eq!(reserves_gib(&export), [Some(12), Some(12), None]);
    assert_eq!(summary(&export.import().plan).state(Inventory), Pass);
}

#[test]
fn the_measured_reserve_includes_vsan_but_no_controller_vm() {
    let mut export = Export::small();
    export.cluster.set("A", "Effective Memory", 3 * 216 * 1024);
    let mut vsan = export.clone();
    vsan.datastores.set("san", "Type", "vsan");
    assert_eq!(reserves_gib(&vsan), [Some(40); 3]);
    export.vms.set("v1", "VM", "NTNX-A1-CVM");
    assert_eq!(reserves_gib(&export)[0], Some(40 + 16));
}

#[test]
fn a_cluster_of_the_same_name_does_not_supply_the_reserve() {
    let mut export = Export::small();
    export.cluster.set("A", "TotalMemory", 3 * 256 * 1024);
    export.cluster.set("A", "Effective Memory", 3 * 244 * 1024);
    export.cluster.add("A|3|True|1|True|manual|393216|370000");
    assert_eq!(reserves_gib(&export), [Some(12); 3]);
}

#[test]
fn with_memory_tiering_the_vms_must_fit_in_dram() {
    for (sizes, tiering, expected) in [
        ([&[16; 6][..]; 3], "noTiering", Pass),
        ([&[16; 6]; 3], "softwareTiering", Unconfirmed),
        ([&[16; 4]; 3], "softwareTiering", Pass),
        ([&[150], &[8], &[8]], "softwareTiering", Unconfirmed),
        ([&[16; 4]; 3], "hardwareTiering", Unconfirmed),
    ] {
        let mut export = Export::new(sizes);
        export.hosts.set("*", "Memory Tiering Type", tiering);
        let mut plan = link::anonymized(&export.import().plan);
        assert_eq!(summary(&plan).state(Capacity), expected, "{sizes:?} {tiering}");
        plan.import_notes.iter_mut().for_each(|note| note.result = NoteResult::Read);
        assert_eq!(summary(&plan).state(Capacity), Pass);
    }
}

#[test]
fn dram_limits_the_headroom() {
    let mut export = Export::small();
    export.hosts.set("*", "Memory Tiering Type", "softwareTiering");
    let plan = export.import().plan;
    // Two hosts have 232 GiB of DRAM after their reserves, which is enough for 14 VMs.
    assert_eq!(Analysis::for_plan(&plan).overview().unwrap().headroom().unwrap().vms, 14 - 6);
}

#[test]
fn a_wide_vm_needs_hyper_threading_on_another_host() {
    let mut export = Export::small();
    export.vms.set("v1", "CPUs", 48);
    for (is_active, expected) in [("True", Pass), ("False", Fail)] {
        export.hosts.set("*", "HT Active", is_active);
        export.hosts.set("e1", "HT Active", "True");
        assert_eq!(summary(&export.import().plan).state(Capacity), expected);
    }
}

#[test]
fn ha_that_protects_nothing_fails_without_counting_as_off() {
    let mut export = Export::small();
    export.vms.set("*", "DAS protection", "False");
    let plan = export.import().plan;
    assert_eq!((plan.policy.ha_enabled, summary(&plan).state(Ha)), (Some(true), Fail));
}

#[test]
fn limits_templates_and_agents_only_inform() {
    let mut export = Export::small();
    export.vms.set("v1", "Limit", 4096);
    export.vms.set("v2", "Template", "True");
    export.vms.set("v3", "VM", "vCLS-1");
    let problems = export.import().problems;
    assert!(problems.len() >= 3 && problems.iter().all(is_informational), "{problems:#?}");
}

#[test]
fn a_skipped_vm_is_reported_once() {
    let vms = "VM,Powerstate,Template,CPUs,Memory\na,poweredOn,False,2,4096\nb,poweredOn,False,2,0";
    let memory = "VM,Size MiB,Overhead,Consumed\na,4096,0,1024\nb,0,0,0";
    let opened = test_support::inventories::open_with_form(&[("a", vms), ("b", memory)], "");
    assert_no_problem(&opened, code::LEFT_OUT_ROWS);
}

#[test]
fn hosts_without_a_cluster_name_get_their_reserve_beside_other_rows() {
    let mut export = Export::new([&[16], &[16], &[16]]);
    export.hosts.remove_column("Cluster");
    export.vms.remove_column("Cluster");
    export.cluster.set("A", "Effective Memory", 3 * 244 * 1024);
    assert_eq!(reserves_gib(&export), [Some(12); 3]);
    export.cluster.add("Total|3|True|1|True|manual|749568");
    assert_eq!(reserves_gib(&export), [Some(12); 3]);
}
