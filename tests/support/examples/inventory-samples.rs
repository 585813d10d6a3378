//! Prints the samples of every importer as JSON, for the tests in `tests/web`.
//!
//! `sets` has the files that are imported together, and `described` the tables with states, notes and types.

use test_support::samples::{collected, inventories, platforms, typed};

fn main() {
    let single = inventories::INVENTORIES.iter().flat_map(|(_, files)| files.iter().copied());
    let single = single.chain(collected::COLLECTED).chain(typed::tables());
    let mut sets = Vec::from_iter(single.map(|text| vec![text]));
    sets.push(collected::PROXMOX_FILES.to_vec());
    for (_, samples) in platforms::PLATFORMS {
        sets.extend(samples.iter().map(|files| files.to_vec()));
    }
    println!("{}", serde_json::json!({ "sets": sets, "described": typed::DESCRIBED }));
}
