//! Plans with more hosts and VMs.

use headroom::advice::change;
use headroom::model::{FailureUnit, Plan};
use headroom::validate;

use test_support::plain::plain;

#[test]
fn a_new_host_takes_a_name_that_is_free() {
    let mut plan = plain(&[16; 2], &[(10, 0)]);
    plan.hosts[0].name = "new-host1".to_owned();
    plan.vms[0].current_hosts.clear();
    let with = change::with_hosts(&plan, &plan.hosts[1], 3);
    assert_eq!(validate::check(&with).problems, []);
    assert_eq!(with.host_count(), 5);
}

/// Hosts do not fail with their sites here, but they stand in some: a site that a new host would be by itself is
/// none that could carry what another one loses.
#[test]
fn new_hosts_stand_where_least_memory_is() {
    let mut plan = plain(&[16, 16, 16], &[(10, 0)]);
    for (host, site) in plan.hosts.iter_mut().zip(["north", "north", "south"]) {
        host.site = Some(site.to_owned());
    }
    let with = change::with_hosts(&plan, &plan.hosts[0], 3);
    let new = with.hosts[3..].iter();
    let new: Vec<(Option<&str>, u32)> =
        new.map(|host| (host.site.as_deref(), host.count)).collect();
    assert_eq!(new, [(Some("north"), 1), (Some("south"), 2)]);
}

/// Two VMs in a rack each find no third place in the two racks that there are.
#[test]
fn new_hosts_stand_in_racks_of_their_own_where_vms_are_kept_apart_by_racks() {
    let mut plan = plain(&[16, 16], &[(4, 0), (4, 1)]);
    for (host, rack) in plan.hosts.iter_mut().zip(["r1", "r2"]) {
        host.fault_domain = Some(rack.to_owned());
    }
    let rack = |plan: &Plan| {
        change::with_hosts(plan, &plan.hosts[0], 1).hosts[2]
            .fault_domain
            .clone()
    };
    assert_eq!(rack(&plan).as_deref(), Some("r1"));
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("pair".to_owned());
        vm.anti_affinity_by = FailureUnit::FaultDomain;
    }
    assert_eq!(rack(&plan), None);
}
