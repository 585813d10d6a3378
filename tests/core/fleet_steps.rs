//! Limits the steps of a row in the table of clusters.

use headroom::analyze;
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::units::Memory;
use headroom_solver::packing::budget;
use headroom_text::report::fleet_line::FleetLine;

#[test]
fn a_row_of_a_half_empty_cluster_stops_counting_failures() {
    let mut plan = Plan::empty("", PlatformId::XcpNg);
    let host = |number: u64| format!("xen{number}");
    plan.hosts
        .extend((0..26).map(|number| HostGroup::new(&host(number), Memory::from_gib(768), 64)));
    for (count, gib) in [(100, 4), (150, 8), (170, 16), (80, 32), (35, 64)] {
        let vm = VmGroup::new(&format!("size{gib}-"), Memory::from_gib(gib), 2);
        let current_hosts =
            (0..u64::from(count)).map(|index| host((index * index / 7 + gib) % 26)).collect();
        plan.vms.push(VmGroup { count, current_hosts, ..vm });
    }
    let analysis = analyze(&plan);
    let row = || FleetLine::new("", &analysis, false).cells();
    let ((_, packing), other) = budget::count_tally(|| budget::count_steps(row));
    let failures = analysis.overview().unwrap().failures();
    assert!(failures.is_lower_bound() && failures.count() >= Some(5), "{:?}", failures.count());
    assert!(packing < 1_000 && other < 2_000_000, "{packing} and {other} steps");
}
