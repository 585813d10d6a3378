//! Reads and writes plan files.

#[cfg(feature = "schema")]
pub use headroom_document::document::schema;
pub use headroom_document::document::{
    FORMAT, VERSION, decode, encode, encode_compact, from_value, names_its_format, platform,
    serializable, to_value,
};

/// Finds a duplicate key in a JSON object.
#[doc(hidden)]
pub mod doubled {
    pub use headroom_document::document::doubled::doubled_key;
}
