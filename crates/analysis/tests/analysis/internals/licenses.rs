//! Tests of `advice::spare_value::licenses`.

use headroom_analysis::advice::spare_value::licenses::{
    Edition, hypervisor_cores, windows, windows_cores,
};
use headroom_model::model::platform::LicensedCores;

/// The expected values follow from the vendors' licensing rules.
#[test]
fn small_hosts_are_licensed_for_more_cores_than_they_have() {
    assert_eq!(windows_cores(6, 1), 16);
    assert_eq!(windows_cores(24, 2), 24);
    assert_eq!(windows_cores(24, 4), 32);
    assert_eq!(windows_cores(33, 1), 34);
    let vmware = LicensedCores { each_processor: 16, in_all: 72 };
    assert_eq!(hypervisor_cores(vmware, 16, 2, 2), 72);
    assert_eq!(hypervisor_cores(vmware, 16, 2, 3), 96);
    assert_eq!(hypervisor_cores(vmware, 64, 2, 3), 192);
}

#[test]
fn a_price_for_one_edition_is_enough() {
    assert_eq!(windows(32, 2, 3, [Some(100), None]), Some((Edition::Standard, 400)));
    assert_eq!(windows(32, 2, 3, [None, Some(600)]), Some((Edition::Datacenter, 1_200)));
    assert_eq!(windows(32, 2, 3, [None, None]), None);
}
