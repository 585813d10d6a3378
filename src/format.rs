//! Plan files, links, inventories and exports.

/// Reads and writes plan files.
pub mod document {
    pub use headroom_document::document::{decode, encode};
}

/// Encodes a whole plan in the fragment of a link.
pub mod link {
    pub use headroom_document::link::{decode, encode};
}

/// Reads an inventory that has several files, or a workbook from the crate `headroom-workbook`.
pub mod import {
    pub use headroom_import::{
        Cluster, ClusterOpened, Content, File, ImportedClusters, Opened, Progress, Sheet,
    };
    pub use headroom_output::import::open_each_in_files;
}

/// Writes CSV files, scripts and reports.
pub mod export {
    pub use headroom_output::export::{Exported, exported, moves_between, preferences_between};
}

/// Renders a migration estimate.
pub mod estimate {
    pub use headroom_output::estimate::to_text;
}
