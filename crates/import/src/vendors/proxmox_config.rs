//! Reads `rules.cfg`, `groups.cfg` and `resources.cfg` from `/etc/pve/ha` into the table that `pvesh` would print.
//!
//! A section is a line such as `node-affinity: license`, followed by indented options. Source:
//! `PVE::SectionConfig` in pve-common.

use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};

use crate::decode::csv::too_many_rows;
use crate::decode::sheet::Sheet;

/// The maximum number of HA rules or groups in one cluster.
pub(crate) const MAX_RULES: usize = 10_000;

pub(crate) fn too_many_rules() -> Problem {
    Problem::error(
        code::TOO_LARGE,
        Place::Text,
        format!("The input has more than {MAX_RULES} HA rules or groups."),
        "Remove repeated rules, and import one cluster at a time.",
    )
}

/// The section types of each file, and its columns. The first two columns come from the section's header.
const FILES: [(&[&str], &[&str]); 3] = [
    (
        &["node-affinity", "resource-affinity"],
        &["rule", "type", "resources", "nodes", "strict", "affinity", "disable"],
    ),
    (&["group"], &["group", "type", "nodes", "restricted"]),
    (&["vm", "ct"], &["sid", "type", "state", "group"]),
];

fn content_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let ending = if text.contains('\n') { '\n' } else { '\r' };
    let lines = (1..).zip(text.split(ending).map(str::trim_end));
    lines.filter(|(_, line)| !line.is_empty() && !line.trim_start().starts_with('#'))
}

fn parse_section_header(line: &str) -> Option<(&str, &str)> {
    let (kind, id) = line.split_once(':')?;
    let id = id.trim();
    let is_valid = match kind {
        "vm" | "ct" => id.parse::<u32>().is_ok(),
        _ => !id.is_empty() && !id.contains(char::is_whitespace),
    };
    is_valid.then_some((kind, id))
}

/// An option's name and value. A flag may have no value.
fn parse_option(line: &str) -> Option<(&str, &str)> {
    let line = line.strip_prefix([' ', '\t'])?.trim_start();
    let (name, value) = line.split_once([' ', '\t']).unwrap_or((line, "1"));
    let is_name = name.chars().all(|letter| letter.is_ascii_lowercase() || "-_".contains(letter));
    is_name.then_some((name, value.trim()))
}

/// The columns of a text's table, or `None` if the text is not one of these files.
fn detect_columns(text: &str) -> Option<&'static [&'static str]> {
    let (first_kind, _) = parse_section_header(content_lines(text).next()?.1)?;
    let (kinds, columns) = FILES.iter().find(|(kinds, _)| kinds.contains(&first_kind))?;
    let is_valid = |line: &str| {
        parse_option(line).is_some()
            || parse_section_header(line).is_some_and(|(kind, _)| kinds.contains(&kind))
    };
    content_lines(text).all(|(_, line)| is_valid(line)).then_some(*columns)
}

pub(crate) fn detect(text: &str) -> bool {
    detect_columns(text).is_some()
}

/// The table of a `rules.cfg` or `groups.cfg` without sections, which only its name identifies.
pub(crate) fn read_empty(name: &str, text: &str) -> Option<Sheet> {
    let file = ["rules.cfg", "groups.cfg"].iter().position(|file| name.ends_with(file))?;
    content_lines(text).next().is_none().then(|| empty_table(FILES[file].1))
}

fn empty_table(columns: &[&str]) -> Sheet {
    let mut sheet = Sheet::new("");
    columns.iter().for_each(|header| sheet.push(header));
    sheet.end_row(0);
    sheet
}

/// Reads a text that [`detect`] accepts.
pub(crate) fn read(text: &str) -> Result<Sheet, Problem> {
    let columns = detect_columns(text).unwrap_or_default();
    let mut sheet = empty_table(columns);
    let mut lines = content_lines(text).peekable();
    while let Some((line_number, line)) = lines.next() {
        let (kind, id) = parse_section_header(line).unwrap_or_default();
        let mut values = vec![""; columns.len()];
        while let Some((name, value)) = lines.peek().and_then(|(_, line)| parse_option(line)) {
            if let Some(index) = columns.iter().position(|column| *column == name) {
                values[index] = value;
            }
            lines.next();
        }
        if matches!(kind, "vm" | "ct") {
            sheet.push(&format!("{kind}:{id}"));
        } else {
            sheet.push(id);
        }
        sheet.push(kind);
        values.iter().skip(2).for_each(|value| sheet.push(value));
        sheet.end_row(line_number);
        if !matches!(kind, "vm" | "ct") && sheet.row_count() > MAX_RULES + 1 {
            return Err(too_many_rules());
        }
        if sheet.row_count() > limits::ROWS {
            return Err(too_many_rows());
        }
    }
    Ok(sheet)
}
