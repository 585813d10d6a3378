//! Describes the formats for the manual.

use super::TOOLS;
use crate::headers::columns::{Column, split_commas};

/// The tables of `docs/reference/import-formats.md`: each format with its identifying headers and the
/// columns that are read.
pub fn formats_markdown() -> String {
    let mut text = String::new();
    for &(tool, formats) in TOOLS {
        text += &format!("## {tool}\n\n");
        text += "| Format | Identified by | Columns read | Memory unit |\n|---|---|---|---|\n";
        for format in formats {
            let required = format.required_headers().map(|headers| code_spans(headers, " or "));
            let required: Vec<String> = required.collect();
            let columns = format.reads.iter();
            let columns = columns.map(|&(column, headers)| {
                format!("{} ({})", column_label(column), code_spans(headers, ", "))
            });
            let columns: Vec<String> = columns.collect();
            let unit = match format.memory_unit {
                "b" => "bytes",
                "kib" => "KiB",
                "mib" => "MiB",
                "gib" => "GiB",
                _ => "–",
            };
            let row_filter = format.row_filter().map_or(String::new(), |(key, values)| {
                format!("; only rows whose `{key}` is {}", code_spans(values, " or "))
            });
            let never = match format.forbidden {
                "" => String::new(),
                forbidden => format!("; without {}", code_spans(forbidden, ", ")),
            };
            let (required, columns) = (required.join("; "), columns.join("; "));
            text += &format!(
                "| {} | {required}{never}{row_filter} | {columns} | {unit} |\n",
                format.name
            );
        }
        text += "\n";
    }
    text
}

fn code_spans(headers: &str, separator: &str) -> String {
    let headers: Vec<String> = split_commas(headers).map(|header| format!("`{header}`")).collect();
    headers.join(separator)
}

/// Converts a variant name such as `MemoryInUse` to “memory in use”.
fn column_label(column: Column) -> String {
    let mut words = String::new();
    for letter in format!("{column:?}").chars() {
        if letter.is_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.extend(letter.to_lowercase());
    }
    words
}
