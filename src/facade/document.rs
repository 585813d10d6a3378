//! Reads and writes plan files.

#[cfg(feature = "schema")]
pub use headroom_document::document::schema;
pub use headroom_document::document::{
    FORMAT, VERSION, decode, encode, encode_compact, from_value, has_format_field, platform,
    serializable, to_value,
};

#[doc(hidden)]
pub use self::duplicate_keys as doubled;
#[doc(hidden)]
pub use headroom_document::document::has_format_field as names_its_format;

/// Finds a duplicate key in a JSON object.
#[doc(hidden)]
pub mod duplicate_keys {
    pub use headroom_document::document::duplicate_keys::find_duplicate_key;

    #[doc(hidden)]
    pub use headroom_document::document::duplicate_keys::find_duplicate_key as doubled_key;
}
