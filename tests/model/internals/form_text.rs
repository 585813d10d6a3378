//! Tests of `base::form_text`.

use headroom_model::base::form_text::*;

#[track_caller]
fn check(text: &str, owner: MemoryOwner, expected: Option<&str>) {
    assert_eq!(ambiguous_memory_warning(text, owner).as_deref(), expected, "{text}");
}

#[test]
fn warns_about_bare_number_that_looks_like_mib() {
    let warning = "“131072” is read as 131,072 GiB. If you mean 128 GiB, enter 131072 MiB. Otherwise, enter 131072 GiB.";
    check("131072", MemoryOwner::Host, Some(warning));
    check("131072", MemoryOwner::Vm, Some(warning));
    let warning = "“4096” is read as 4,096 GiB. If you mean 4 GiB, enter 4096 MiB. Otherwise, enter 4096 GiB.";
    check("4096", MemoryOwner::Vm, Some(warning));
    for text in ["4096", "131072 GiB", "128 TiB", "131072 MiB"] {
        check(text, MemoryOwner::Host, None);
    }
    for text in ["512", "4096 GiB", "lots", ""] {
        check(text, MemoryOwner::Vm, None);
    }
}

#[test]
fn disks_round_trip_through_text() {
    let round_trip =
        |text: &str| disks(text).map(|parsed| parsed.iter().map(disk_text).collect::<Vec<_>>());
    let expected = ["40 GB", "Archive: disks: 500 GB of 1.5 TB"].map(str::to_owned);
    let parsed = round_trip("40; Archive: disks : 500 of 1,5 TB;");
    assert_eq!(parsed, Ok(expected.to_vec()));
    assert_eq!(round_trip(&expected.join("; ")), Ok(expected.to_vec()));
    assert_eq!(round_trip(" "), Ok(Vec::new()));
    assert!(round_trip("SSD").is_err_and(|cause| cause.contains("“SSD”")));
}
