//! A plan survives a later export and a colleague's edit.

mod cases;
mod entered_values;
mod fleets;
mod lists;
mod properties;
mod sharing;

use headroom_document::document;
use headroom_import::{Content, File, ImportedClusters, Opened};
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_output::import::open_each_in_files;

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
