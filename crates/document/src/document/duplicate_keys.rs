//! Finds a duplicate key in a JSON object.
//!
//! This runs after a plan file fails to parse, because some deserializers reject a duplicate without naming it.

use std::collections::BTreeSet;
use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};

/// The first key that occurs twice in one object.
pub fn find_duplicate_key(text: &str) -> Option<String> {
    let mut duplicate = None;
    let mut deserializer = serde_json::Deserializer::from_str(text);
    // The visitor aborts with an error at the first duplicate, so the result is irrelevant.
    let _ = DuplicateFinder(&mut duplicate).deserialize(&mut deserializer);
    duplicate
}

/// A visitor that walks a JSON value and stores the first duplicate key.
struct DuplicateFinder<'a>(&'a mut Option<String>);

impl<'de> DeserializeSeed<'de> for DuplicateFinder<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for DuplicateFinder<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
        let mut seen = BTreeSet::new();
        while let Some(key) = fields.next_key::<String>()? {
            if seen.contains(&key) {
                self.0.get_or_insert(key);
                return Err(A::Error::custom("found"));
            }
            seen.insert(key);
            fields.next_value_seed(DuplicateFinder(&mut *self.0))?;
        }
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        while items.next_element_seed(DuplicateFinder(&mut *self.0))?.is_some() {}
        Ok(())
    }

    fn visit_str<E: Error>(self, _: &str) -> Result<(), E> {
        Ok(())
    }

    fn visit_u64<E: Error>(self, _: u64) -> Result<(), E> {
        Ok(())
    }

    fn visit_i64<E: Error>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_f64<E: Error>(self, _: f64) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E: Error>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_unit<E: Error>(self) -> Result<(), E> {
        Ok(())
    }
}
