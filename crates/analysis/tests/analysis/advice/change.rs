//! Plans with more hosts and VMs.

use headroom_analysis::advice::change;
use headroom_model::model::{FailureUnit, Plan};
use headroom_solver::validate;

use test_support::simple::simple_plan;

#[test]
fn new_hosts_get_unique_names() {
    let mut plan = simple_plan(&[16; 2], &[(10, 0)]);
    plan.hosts[0].name = "new-host1".to_owned();
    plan.vms[0].current_hosts.clear();
    let expanded = change::with_hosts(&plan, &plan.hosts[1], 3);
    assert_eq!(validate::check(&expanded).problems, []);
    assert_eq!(expanded.host_count(), 5);
}

/// New hosts join existing sites even though the failure unit is the host. A site of one new host
/// could not take over the VMs of another site.
#[test]
fn new_hosts_join_the_site_with_least_memory() {
    let mut plan = simple_plan(&[16, 16, 16], &[(10, 0)]);
    for (host, site) in plan.hosts.iter_mut().zip(["north", "north", "south"]) {
        host.site = Some(site.to_owned());
    }
    let expanded = change::with_hosts(&plan, &plan.hosts[0], 3);
    let new_hosts = expanded.hosts[3..].iter();
    let new_hosts: Vec<(Option<&str>, u32)> =
        new_hosts.map(|host| (host.site.as_deref(), host.count)).collect();
    assert_eq!(new_hosts, [(Some("north"), 1), (Some("south"), 2)]);
}

/// With two racks and one VM of the rule in each, a restart needs a third rack.
#[test]
fn new_hosts_get_new_racks_under_rack_anti_affinity() {
    let mut plan = simple_plan(&[16, 16], &[(4, 0), (4, 1)]);
    for (host, rack) in plan.hosts.iter_mut().zip(["r1", "r2"]) {
        host.fault_domain = Some(rack.to_owned());
    }
    let rack =
        |plan: &Plan| change::with_hosts(plan, &plan.hosts[0], 1).hosts[2].fault_domain.clone();
    assert_eq!(rack(&plan).as_deref(), Some("r1"));
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("pair".to_owned());
        vm.anti_affinity_by = FailureUnit::FaultDomain;
    }
    assert_eq!(rack(&plan), None);
}
