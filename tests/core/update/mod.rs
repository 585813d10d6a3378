//! A plan survives a later export and a colleague's edit.

mod cases;
mod entered_values;
mod fleets;
mod lists;
mod properties;
mod sharing;

use headroom::format::document;
use headroom::format::import::{Content, File, ImportedClusters, open_each_in_files};
use headroom::{Opened, Plan, Problem};

fn open_all(texts: &[&str]) -> Result<ImportedClusters, Problem> {
    let file = |(number, text): (usize, &&str)| File {
        name: format!("file{number}"),
        content: Content::Bytes(text.as_bytes().to_vec()),
    };
    open_each_in_files(texts.iter().enumerate().map(file).collect())
}

/// Opens a plan together with an inventory of its cluster.
fn updated(plan: &Plan, inventory: &str) -> Opened {
    let mut imported = open_all(&[&document::encode(plan), inventory]).unwrap();
    assert_eq!(imported.clusters.len(), 1, "{inventory}");
    imported.clusters.remove(0).opened.unwrap()
}
