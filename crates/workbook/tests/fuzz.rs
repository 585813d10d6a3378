//! Checks that reading any workbook terminates, without a panic and in little memory.
//!
//! Mutates both the archive itself and each XML part inside a valid archive. See `driver` for the
//! number of iterations.

#![allow(clippy::unwrap_used)] // A test may fail loudly.

#[path = "../../../tests/fuzz/driver.rs"]
mod driver;
mod support;

use driver::check;
use headroom_workbook::read;
use support::{shared_strings, workbook_parts, zip_parts};

const V_INFO: &[&[&str]] = &[
    &["VM", "Powerstate", "Template", "CPUs", "Memory", "Host"],
    &["web", "poweredOn", "False", "2", "4096", "esx1"],
    &["<c t=\"s\"><v>0</v></c>", "poweredOff", "False", "4", "8192", "esx1"],
];
const V_HOST: &[&[&str]] = &[
    &["Host", "Cluster", "Speed", "# CPU", "# Cores", "# Memory"],
    &["esx1", "C", "2600", "2", "32", "524288"],
];

/// All cases share one test, because memory use is measured for the whole process.
#[test]
fn mutated_workbooks_never_panic() {
    let mut parts = workbook_parts(&[("vInfo", V_INFO), ("vHost", V_HOST)]);
    parts.push(shared_strings("1", "<si><t>db</t></si>"));
    let valid_workbook = zip_parts(&parts);
    assert_eq!(read(&valid_workbook).unwrap().len(), 2);
    check("workbooks", &[valid_workbook], |_, bytes| drop(read(&bytes)));
    for (index, (name, text)) in parts.iter().enumerate() {
        check(name, std::slice::from_ref(text), |_, mutated| {
            let mut parts = parts.clone();
            parts[index].1 = mutated;
            let _ = read(&zip_parts(&parts));
        });
    }
}
