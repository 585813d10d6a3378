//! Tests of `model::names`.

use headroom_model::model::fresh_name;

#[track_caller]
fn check(taken: &[(&str, u32)], template: &str, count: u32, expected: &str) {
    assert_eq!(fresh_name(taken.iter().copied(), template, count), expected);
}

#[test]
fn fresh_name_skips_numbers_in_use() {
    check(&[("esx08", 1)], "esx08", 1, "esx09");
    check(&[("esx08", 4)], "esx08", 4, "esx12");
    check(&[("db", 1)], "db", 1, "db1");
    check(&[("db", 3)], "db", 1, "db4");
    check(&[], "vm1", 1, "vm1");
    check(&[("a", 2), ("a3", 1)], "a1", 2, "a4");
    check(&[("a1", 1), ("a4", 1)], "a1", 2, "a2");
    check(&[("a1", 1), ("a4", 1)], "a1", 3, "a5");
    check(&[("a1", 0)], "a1", 1, "a1");
}

#[test]
fn differently_padded_numbers_do_not_collide() {
    check(&[("esx1", 9)], "esx01", 1, "esx01");
    check(&[("esx1", 10)], "esx01", 10, "esx11");
    check(&[("esx8", 3)], "esx09", 2, "esx11");
    check(&[("esx8", 2)], "esx09", 2, "esx09");
}

#[test]
fn handles_huge_groups_without_enumerating_members() {
    check(&[("vm1", 1_000_000_000)], "vm1", 1, "vm1000000001");
    check(&[("vm", u32::MAX), ("vm2", 7)], "vm1", u32::MAX, "vm4294967296");
    check(&[("vm999999999999999999", u32::MAX)], "vm1", 2, "vm1");
}
