//! Tests the fleet table and its comparison with an earlier export.

use headroom_analysis::analysis::Analysis;
use headroom_model::model::{HostState, Plan};
use headroom_model::settings::Effort;
use headroom_output::report::fleet::row;
use headroom_text::report::fleet::{Fleet, FleetCluster};

use test_support::simple::simple_plan;

fn cluster(name: &str, plan: &Plan) -> FleetCluster {
    FleetCluster::new(name, &Analysis::new(plan, Effort::THOROUGH))
}

#[test]
fn unsafe_clusters_are_listed_first() {
    let safe = simple_plan(&[16, 16, 16], &[(2, 0), (2, 1)]);
    let full = simple_plan(&[16, 16], &[(10, 0), (10, 1)]);
    let fleet = Fleet::new(vec![
        cluster("Safe", &safe),
        FleetCluster::unanswered("Empty", "No host is in service.".to_owned()),
        cluster("Full", &full),
    ]);
    let names: Vec<String> = fleet.rows().map(|row| row[0].clone()).collect();
    assert_eq!(names, ["Full", "Empty", "Safe"]);
    assert_eq!(fleet.text().headline, "3 clusters: 1 not safe, 1 without an answer, 1 safe.");
    let full = fleet.rows().next().unwrap();
    assert_eq!((full[1].as_str(), full[2].as_str()), ("Not safe", "0"));
}

#[test]
fn changes_name_the_cause_of_a_different_tolerance() {
    let before = simple_plan(&[16, 16], &[(6, 0), (6, 1)]);
    let mut now = before.clone();
    let mut new_vm = now.vms[0].clone();
    new_vm.name = "new".to_owned();
    now.vms.push(new_vm);
    let fleet = |plan: &Plan| Fleet::new(vec![cluster("Prod", plan)]);
    assert_eq!(
        fleet(&now).changes(&fleet(&before)),
        ["Prod is no longer N+1: VM new (6 GiB) is new."]
    );
    assert_eq!(fleet(&before).changes(&fleet(&now)), ["Prod is now N+1: 1 VM was removed."]);
    assert!(fleet(&now).changes(&fleet(&now)).is_empty());
    let mut unrelated = before.clone();
    for host in &mut unrelated.hosts {
        host.name += "-test";
    }
    let other = Fleet::new(vec![cluster("Test", &unrelated)]);
    let changes = other.changes(&fleet(&before));
    assert!(changes[0].starts_with("Test is new."), "{changes:?}");
    assert_eq!(changes[1], "Prod was removed.");
}

#[test]
fn changes_name_drained_and_shrunk_hosts() {
    let before = simple_plan(&[16, 16, 16], &[(6, 0), (6, 1)]);
    let fleet = |name: &str, plan: &Plan| Fleet::new(vec![cluster(name, plan)]);
    let mut drained = simple_plan(&[16, 16, 16], &[(6, 0), (6, 1), (1, 1)]);
    drained.vms[2].contact = Some("Anna".to_owned());
    drained.hosts[2].state = HostState::Maintenance;
    let changes = fleet("Prod", &drained).changes(&fleet("Prod", &before));
    let part = "host h2 (16 GiB) is out of service, VM v2 (1 GiB) is new \
     (contact Anna)";
    assert!(changes[0].contains(part), "{changes:?}");
    let retired = simple_plan(&[16, 16], &[(6, 0), (6, 1)]);
    let changes = fleet("Prod", &retired).changes(&fleet("Prod", &before));
    assert!(changes[0].ends_with("host h2 (16 GiB) was removed."), "{changes:?}");
    let smaller = simple_plan(&[16, 16, 4], &[(6, 0), (6, 1)]);
    let changes = fleet("Prod", &smaller).changes(&fleet("Prod", &before));
    assert!(changes[0].contains("host h2 has 4 GiB instead of 16 GiB"), "{changes:?}");
    // A cluster gets its datacenter as a prefix when another datacenter has a cluster of the same
    // name.
    let changes = fleet("Bonn/Prod", &before).changes(&fleet("Prod", &before));
    assert_eq!(changes, ["Prod was renamed to Bonn/Prod."]);
}

/// The 14 hosts are half full of VMs of mixed sizes, so the cluster tolerates more failures than
/// its target.
#[test]
fn fleet_row_reports_the_same_tolerance_as_the_cluster_report() {
    let vms = (0..28).map(|index| (11 + index as u64 % 8, index % 14));
    let mut plan = simple_plan(&[64; 14], &vms.collect::<Vec<_>>());
    plan.policy.tolerate = Some(2);
    let row = row("Prod", &plan);
    assert_eq!(row.survives, cluster("Prod", &plan).survives);
    assert!(row.survives > Some(2), "{:?}", row.survives);
}
