//! Reads the `format` and `version` fields of a JSON text, even if the rest is damaged.
//!
//! A text that claims to be a plan file is therefore read or rejected as one, and never mistaken for another format.

use std::fmt;

use headroom_model::units::excerpt;
use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};

/// Every occurrence of the top-level `format` and `version` fields.
#[derive(Debug, Default)]
pub(super) struct Header {
    pub(super) formats: Vec<HeaderValue>,
    pub(super) versions: Vec<HeaderValue>,
}

/// The JSON value of a header field.
#[derive(Debug, PartialEq)]
pub(super) enum HeaderValue {
    Text(String),
    Unsigned(u64),
    Decimal(f64),
    Negative(i64),
    /// A description of any other value, such as "a list".
    Other(&'static str),
}

impl HeaderValue {
    /// The value as a non-negative integer. Accepts `1.0` as 1.
    pub(super) fn as_u64(&self) -> Option<u64> {
        // Just below 2^53, up to which `f64` represents every integer.
        const MAX_EXACT: f64 = 9.0e15;
        match *self {
            HeaderValue::Unsigned(number) => Some(number),
            HeaderValue::Decimal(number)
                if number.fract() == 0.0 && (0.0..MAX_EXACT).contains(&number) =>
            {
                Some(number as u64)
            }
            _ => None,
        }
    }
}

impl fmt::Display for HeaderValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            HeaderValue::Text(text) => write!(f, "the text “{}”", excerpt(text)),
            HeaderValue::Unsigned(number) => write!(f, "{number}"),
            // Uses an exponent for large numbers, such as 1e300.
            HeaderValue::Decimal(number) => write!(f, "{number:?}"),
            HeaderValue::Negative(number) => write!(f, "{number}"),
            HeaderValue::Other(description) => f.write_str(description),
        }
    }
}

/// Reads both fields up to the first error, which is also returned.
pub(super) fn read_header(text: &str) -> (Header, Option<serde_json::Error>) {
    let mut header = Header::default();
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let result = deserializer.deserialize_any(HeaderVisitor(&mut header));
    let result = result.and_then(|()| deserializer.end());
    (header, result.err())
}

struct HeaderVisitor<'a>(&'a mut Header);

impl<'de> Visitor<'de> for HeaderVisitor<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
        while let Some(name) = fields.next_key::<String>()? {
            match name.as_str() {
                "format" => self.0.formats.push(fields.next_value_seed(ValueVisitor)?),
                "version" => self.0.versions.push(fields.next_value_seed(ValueVisitor)?),
                _ => {
                    fields.next_value::<IgnoredAny>()?;
                }
            }
        }
        Ok(())
    }
}

struct ValueVisitor;

impl<'de> DeserializeSeed<'de> for ValueVisitor {
    type Value = HeaderValue;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<HeaderValue, D::Error> {
        deserializer.deserialize_any(ValueVisitor)
    }
}

impl<'de> Visitor<'de> for ValueVisitor {
    type Value = HeaderValue;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<HeaderValue, E> {
        Ok(HeaderValue::Text(text.to_owned()))
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<HeaderValue, E> {
        Ok(HeaderValue::Unsigned(number))
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<HeaderValue, E> {
        Ok(HeaderValue::Negative(number))
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<HeaderValue, E> {
        Ok(HeaderValue::Decimal(number))
    }

    fn visit_bool<E: Error>(self, is_true: bool) -> Result<HeaderValue, E> {
        Ok(HeaderValue::Other(if is_true { "true" } else { "false" }))
    }

    fn visit_unit<E: Error>(self) -> Result<HeaderValue, E> {
        Ok(HeaderValue::Other("null"))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<HeaderValue, A::Error> {
        while items.next_element::<IgnoredAny>()?.is_some() {}
        Ok(HeaderValue::Other("a list"))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<HeaderValue, A::Error> {
        while fields.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
        Ok(HeaderValue::Other("an object"))
    }
}
