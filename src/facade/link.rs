//! Encodes a whole plan in a link.

pub use headroom_document::link::{anonymized, decode, encode, looks_like_link, without_names};

/// Links that contain an inventory, created directly on a cluster's console.
pub mod inventory {
    pub use headroom_document::link::inventory::{decode, encode, is_inventory};

    #[doc(hidden)]
    pub use headroom_document::link::inventory::is_inventory as is_one;
}
