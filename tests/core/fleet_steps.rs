//! Limits the steps of a row in the table of clusters.

use headroom::{HostGroup, Memory, Plan, PlatformId, VmGroup, analyze};
use headroom_solver::packing::budget;
use headroom_text::report::fleet_line::FleetLine;

#[test]
fn a_row_of_a_half_empty_cluster_stops_counting_failures() {
    let mut plan = Plan::empty("", PlatformId::XcpNg);
    plan.hosts.push(HostGroup { count: 18, ..HostGroup::new("xen", Memory::from_gib(768), 64) });
    for (count, gib) in [(70, 4), (90, 8), (120, 16), (50, 32), (25, 64)] {
        let vm = VmGroup::new(&format!("size{gib}-"), Memory::from_gib(gib), 2);
        plan.vms.push(VmGroup { count, ..vm });
    }
    let analysis = analyze(&plan);
    let row = || FleetLine::new("", &analysis, false).cells();
    let ((_, packing), other) = budget::count_tally(|| budget::count_steps(row));
    let failures = analysis.overview().unwrap().failures();
    assert!(failures.is_lower_bound() && failures.count() >= Some(5));
    assert!(packing < 1 && other < 1, "{packing} and {other} steps");
}
