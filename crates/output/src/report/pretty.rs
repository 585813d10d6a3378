//! Writes indented JSON with the same spelling of numbers as JavaScript's `JSON.stringify`.

use std::io::{Result, Write};

use serde::Serialize;
use serde_json::ser::{Formatter, PrettyFormatter, Serializer};

/// The JSON text of a value, with a final newline.
pub(super) fn to_string(value: &impl Serialize) -> String {
    let mut serializer =
        Serializer::with_formatter(Vec::new(), JavaScriptFormatter(PrettyFormatter::new()));
    let bytes = value.serialize(&mut serializer).map(|()| serializer.into_inner());
    String::from_utf8(bytes.unwrap_or_default()).unwrap_or_default() + "\n"
}

/// A [`PrettyFormatter`] that overrides only the format of floating-point numbers.
struct JavaScriptFormatter(PrettyFormatter<'static>);

macro_rules! delegate {
    ($($method:ident($($first:ident)?)),*) => {
        $(fn $method<W: ?Sized + Write>(&mut self, writer: &mut W $(, $first: bool)?) -> Result<()> {
            self.0.$method(writer $(, $first)?)
        })*
    };
}

impl Formatter for JavaScriptFormatter {
    delegate!(
        begin_array(),
        end_array(),
        begin_array_value(first),
        end_array_value(),
        begin_object(),
        end_object(),
        begin_object_key(first),
        begin_object_value(),
        end_object_value()
    );

    fn write_f64<W: ?Sized + Write>(&mut self, writer: &mut W, value: f64) -> Result<()> {
        // JavaScript writes -0 as 0, and uses an exponent only outside this range.
        match value.abs() {
            0.0 => writer.write_all(b"0"),
            1e-6..1e21 => write!(writer, "{value}"),
            _ => self.0.write_f64(writer, value),
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn formats_numbers_like_javascript() {
        let text = super::to_string(&[1.0, -0.0, 99.5, 1.5e-6, 2e-7]);
        assert_eq!(text, "[\n  1,\n  0,\n  99.5,\n  0.0000015,\n  2e-7\n]\n");
    }
}
