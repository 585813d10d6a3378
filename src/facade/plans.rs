//! Files with several plans: a backup of the browser's storage, or the clusters of an inventory for
//! later comparison.

pub use headroom_document::plans::{Kind, decode, encode};
