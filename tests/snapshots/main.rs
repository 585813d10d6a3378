//! Snapshots of the text output for the example plans.
//!
//! After a change of wording, update them with
//! `INSTA_UPDATE=always cargo test -p headroom --test snapshots` and read the diff.

#![cfg(not(target_family = "wasm"))] // insta runs Cargo to find its files.
#![allow(clippy::unwrap_used)] // In tests it is an assertion.

use std::collections::BTreeSet;
use std::fs;

use headroom::Section::{Advice, Details, Moves, Outage, Schedule, VendorRules, Year};

const EXAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/plans");

fn check(example: &str) {
    let file = fs::read(format!("{EXAMPLES}/{example}.json")).unwrap();
    let plan = headroom::read_plan(file).unwrap().plan;
    let analysis = headroom::analyze(&plan);
    let standard = headroom::to_text(&analysis, &[]);
    let sections = [Details, Moves, Advice, VendorRules, Schedule, Outage, Year];
    let full = headroom::to_text(&analysis, &sections);
    insta::with_settings!({ snapshot_path => ".", prepend_module_to_snapshot => false, omit_expression => true }, {
        insta::assert_snapshot!(example, standard);
        insta::assert_snapshot!(format!("{example}-full"), full);
    });
}

macro_rules! examples {
    ($($test:ident: $file:literal,)*) => {
        $(#[test]
        fn $test() {
            check($file);
        })*

        #[test]
        fn every_example_has_a_snapshot() {
            let files = fs::read_dir(EXAMPLES).unwrap();
            let files = files.map(|file| file.unwrap().file_name().into_string().unwrap());
            let tested = BTreeSet::from([$(format!("{}.json", $file)),*]);
            assert_eq!(files.collect::<BTreeSet<_>>(), tested);
        }
    };
}

examples! {
    servers_on_12_hosts: "120-servers-on-12-hosts",
    guests_with_a_physical_server: "guests-beside-a-physical-server",
    guests_in_two_clusters: "guests-in-two-clusters",
    nearly_full_pool: "nearly-full-pool",
    sixteen_nodes_2008: "sixteen-nodes-2008",
    sixteen_nodes_2008_r2: "sixteen-nodes-2008-r2",
    stretched_over_two_buildings: "stretched-over-two-buildings",
    ten_workloads_on_one_server: "ten-workloads-on-one-server",
    three_nodes_with_ceph: "three-nodes-with-ceph",
    two_nodes_with_their_own_disks: "two-nodes-with-their-own-disks",
    zero_one_or_two_failures: "zero-one-or-two-failures",
}

test_support::use_fast_allocator!();
