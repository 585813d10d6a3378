//! The minimum memory of a single additional host.

use headroom_analysis::advice::{Purchases, SmallestHost, purchases};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;

use crate::advice::{check_hosts, verified_bounds};
use test_support::simple::simple_plan;

/// The (largest insufficient, smallest sufficient) memory of the additional host, in steps of 16
/// GiB.
#[track_caller]
pub(super) fn smallest_host_bounds(advice: &Purchases) -> (Option<u32>, Option<u32>) {
    verified_bounds(&advice.smallest.as_ref().unwrap().steps, advice.failures)
}

#[test]
fn sizes_the_new_host_for_the_worst_failure() {
    // If an existing host fails, the other one runs 40 + 20 GiB, and so must the new one. That
    // rules out 48 GiB, and 64 GiB is enough.
    let plan = simple_plan(&[64; 2], &[(40, 0), (40, 1), (20, 0), (20, 1)]);
    let advice = purchases(&plan, 1, Effort::THOROUGH).unwrap();
    assert_eq!(smallest_host_bounds(&advice), (Some(3), Some(4)));
    assert_eq!(SmallestHost::memory(4), Memory::from_gib(64));
}

#[test]
fn no_size_suffices_if_the_new_host_is_a_single_point_of_failure() {
    // Each existing host fits one of the three VMs, so one VM stays down if the new host fails.
    let plan = simple_plan(&[64; 2], &[(40, 0), (40, 1), (40, 1)]);
    let advice = purchases(&plan, 1, Effort::THOROUGH).unwrap();
    assert!(advice.smallest.as_ref().unwrap().is_impossible());
    // Two additional hosts are needed instead.
    assert_eq!(verified_bounds(&advice.classes[0].hosts, 1), (Some(1), Some(2)));
}

#[test]
fn new_hosts_do_not_help_vms_restricted_to_existing_hosts() {
    // Both VMs are restricted to the two existing hosts, each of which fits only one of them.
    let mut plan = simple_plan(&[16; 2], &[(10, 0), (10, 1)]);
    for vm in &mut plan.vms {
        vm.possible_owners = vec!["h0".to_owned(), "h1".to_owned()];
    }
    // The platform supports 64 hosts, and there are two.
    let advice = check_hosts(&plan, 1, (Some(62), None));
    assert_eq!(advice.classes[0].most, 62);
    assert!(advice.smallest.unwrap().is_impossible());
}
