//! Tests of `survival::storage::scheme`.

use headroom_model::model::{Protection, StorageKind};
use headroom_model::units::DiskSpace;
use headroom_solver::survival::storage::scheme::scheme;

/// Broadcom KB 394410: a disk of 20 GB with 10 GB written.
#[test]
fn vsan_esa_space_matches_documentation() {
    let raw_space = |protection, hosts, gigabytes| {
        let scheme = scheme(StorageKind::VsanExpress, protection, hosts, 4).unwrap();
        let raw_space = DiskSpace::from_gigabytes(gigabytes).mul_div(scheme.taken, scheme.written);
        // Round to 10 MB, as the article does.
        (raw_space.bytes() + 5_000_000) / 10_000_000
    };
    for (protection, hosts, thin, thick) in [
        (Protection::TwoCopies, 6, 2262, 4524),
        (Protection::SingleParity, 6, 1414, 2828),
        (Protection::SingleParity, 3, 1697, 3393),
        (Protection::DualParity, 6, 1697, 3393),
    ] {
        assert_eq!(raw_space(protection, hosts, 10), thin, "{protection:?}");
        assert_eq!(raw_space(protection, hosts, 20), thick, "{protection:?}");
    }
}

/// Microsoft, nested resiliency: 100 GB on two servers of six drives take 256 GB.
#[test]
fn nested_parity_space_matches_microsoft_table() {
    let raw_space = |drives| {
        let kind = StorageKind::StorageSpacesDirect;
        let scheme = scheme(kind, Protection::NestedParity, 2, drives).unwrap();
        DiskSpace::from_gigabytes(100_000).mul_div(scheme.taken, scheme.written).bytes()
            / 1_000_000_000_000
    };
    assert_eq!([4, 5, 6, 7, 12].map(raw_space), [280, 265, 256, 250, 250]);
}

/// Microsoft, fault tolerance: the efficiency of dual parity on hybrid servers, by number of
/// fault domains.
#[test]
fn dual_parity_efficiency_matches_microsoft_table() {
    for (servers, tenths_of_a_percent) in
        [(4, 500), (6, 500), (7, 667), (11, 667), (12, 727), (16, 727)]
    {
        let kind = StorageKind::StorageSpacesDirect;
        let scheme = scheme(kind, Protection::DualParity, servers, 4).unwrap();
        let efficiency = (scheme.written * 1000 + scheme.taken / 2) / scheme.taken;
        assert_eq!(efficiency, tenths_of_a_percent, "{servers} servers");
    }
}
