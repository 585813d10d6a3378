//! Warnings about operations settings that are out of range.

use headroom_model::base::problem::Severity;
use headroom_model::model::{Operations, Plan};
use headroom_model::units::{ByteRate, Percent};
use headroom_solver::validate;

use test_support::simple::simple_plan;

/// Asserts that these settings cause exactly the expected warnings, given as `(code, field path)`.
#[track_caller]
fn assert_warnings(operations: Operations, expected: &[(&str, &str)]) {
    let plan = Plan { operations, ..simple_plan(&[16, 16], &[(4, 0)]) };
    let problems = validate::check(&plan).problems;
    let actual: Vec<String> = problems
        .iter()
        .map(|problem| {
            assert_eq!(problem.severity, Severity::Warning);
            format!("{} {:?}", problem.code, problem.place)
        })
        .collect();
    let expected: Vec<String> =
        expected.iter().map(|(code, field)| format!("{code} Field({field:?})")).collect();
    assert_eq!(actual, expected);
}

#[test]
fn warns_about_zero_and_excessive_values() {
    assert_warnings(Operations::default(), &[]);
    assert_warnings(
        Operations {
            hosts_at_once: Some(0),
            host_mtbf_hours: Some(0),
            starts_at_once: Some(0),
            storage_read: Some(ByteRate::from_bytes_per_second(0)),
            // Zero is valid for the remaining fields.
            patches_per_year: Some(0),
            patch_minutes: Some(0),
            repair_hours: Some(0),
            application_seconds: Some(0),
            ..Operations::default()
        },
        &[
            ("E1033", "operations.hostsAtOnce"),
            ("E1033", "operations.hostMtbfHours"),
            ("E1033", "operations.startsAtOnce"),
            ("E1033", "operations.storageReadMegabytesPerSecond"),
        ],
    );
    let excessive_share =
        Operations { boot_storage_share: Some(Percent::new(101)), ..Operations::default() };
    assert_warnings(excessive_share, &[("E1034", "operations.bootStoragePercent")]);
    let excessive_patching = Operations {
        patches_per_year: Some(366),
        patch_minutes: Some(1_440),
        ..Operations::default()
    };
    assert_warnings(excessive_patching, &[("E1035", "operations.patchesPerYear")]);
}
