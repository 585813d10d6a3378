//! Prints the sample files of every importer as a JSON array, for `tests/web/parity.test.mjs`.

use test_support::samples::{collected, inventories, platforms};

fn main() {
    let mut files = collected::COLLECTED.to_vec();
    for (_, samples) in inventories::INVENTORIES {
        files.extend(samples);
    }
    for (_, samples) in platforms::PLATFORMS {
        files.extend(samples.concat());
    }
    println!("{}", serde_json::json!(files));
}
