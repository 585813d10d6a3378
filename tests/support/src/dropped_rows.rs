//! Checks that every row of an inventory is either used or reported.
//!
//! A row was dropped silently if removing it changes nothing: it contributes to no host or VM, and
//! no message names or counts it.

use headroom_import::Opened;
use headroom_model::base::problem::Problem;
use serde_json::Value;

/// The number of rows checked per file. Longer samples are not designed to test for dropped rows.
const MAX_ROWS: usize = 40;

/// The imported plan and a description of the ignored input.
type ImportResult = Result<(Opened, String), Problem>;

/// Imports files, given as `(name, content)` pairs.
type ImportFn<'a> = dyn Fn(&[(&str, &str)]) -> ImportResult + 'a;

/// Asserts that no row is dropped silently, by importing the files again with each row removed.
#[track_caller]
pub fn check(files: &[(&str, &str)], open: &ImportFn) {
    let Ok(baseline) = open(files) else {
        return;
    };
    let opened = &baseline.0;
    let plan = &opened.plan;
    let names = plan.hosts.iter().map(|host| &host.name);
    let names: Vec<&String> = names.chain(plan.vms.iter().map(|vm| &vm.name)).collect();
    let baseline = fingerprint(Ok(&baseline));
    for (index, (name, text)) in files.iter().enumerate() {
        let rows = Rows::parse(text);
        let changes_result = |changed: String| {
            let mut files = files.to_vec();
            files[index] = (name, &changed);
            fingerprint(open(&files).as_ref()) != baseline
        };
        for row in 0..rows.count().min(MAX_ROWS) {
            // A row that only repeats a VM's defaults can be removed with no effect. It counts as
            // read if replacing the name with an unknown one changes the result.
            let is_read = || {
                let mut variants =
                    names.iter().filter_map(|name| rows.with_unknown_name(row, name));
                variants.any(changes_result)
            };
            assert!(
                changes_result(rows.without(row)) || is_read(),
                "{name}: row {row} of\n{text}\nis neither used nor named: {:#?}",
                opened.problems
            );
        }
    }
}

/// The plan and all messages as comparable text. Omits row numbers, which shift when a row is
/// removed.
fn fingerprint(opened: Result<&(Opened, String), &Problem>) -> String {
    let texts = match opened {
        Ok((opened, ignored)) => {
            let causes = opened.problems.iter().map(|problem| problem.cause.clone());
            let others = [format!("{:?}", opened.plan), ignored.clone()];
            causes.chain(others).collect()
        }
        Err(problem) => vec![problem.cause.clone()],
    };
    let text = texts.join("\n");
    // Matches both "Row 3" and "row 3".
    let parts = text.split("ow ");
    let parts = parts.map(|part| part.trim_start_matches(|c: char| c.is_ascii_digit()));
    parts.collect::<Vec<_>>().join("ow ")
}

/// A file split into rows, which are lines, records between blank lines, or objects in JSON arrays.
enum Rows {
    /// The rows and their separator.
    Text(Vec<String>, &'static str),
    /// The document, and the JSON pointer and length of each array of objects.
    Json(Value, Vec<(String, usize)>),
}

impl Rows {
    fn parse(text: &str) -> Rows {
        if let Ok(value) = serde_json::from_str::<Value>(text) {
            let mut arrays = Vec::new();
            collect_arrays(&value, String::new(), &mut arrays);
            return Rows::Json(value, arrays);
        }
        let first = text.lines().next().unwrap_or_default();
        let is_table = first.contains([',', ';', '\t', '|']);
        let separator = if is_table { "\n" } else { "\n\n" };
        Rows::Text(text.split(separator).map(str::to_owned).collect(), separator)
    }

    fn count(&self) -> usize {
        match self {
            Rows::Text(rows, _) => rows.len(),
            Rows::Json(_, arrays) => arrays.iter().map(|(_, length)| length).sum(),
        }
    }

    /// The file without this row. For a blank row, returns an empty file, so that the row passes
    /// the check.
    fn without(&self, row: usize) -> String {
        self.edit_row(row, None).unwrap_or_default()
    }

    /// The file with `name` replaced by an unknown name in this row. `None` if the row does not
    /// contain it.
    fn with_unknown_name(&self, row: usize, name: &str) -> Option<String> {
        self.edit_row(row, Some(name))
    }

    /// Replaces `name` in a row, or removes the row if `name` is `None`.
    fn edit_row(&self, row: usize, name: Option<&str>) -> Option<String> {
        const UNKNOWN_NAME: &str = "zz9";
        match self {
            Rows::Text(rows, separator) => {
                let mut rows = rows.clone();
                let is_blank = !rows[row].contains(char::is_alphanumeric);
                match name {
                    _ if is_blank => return None,
                    None => drop(rows.remove(row)),
                    Some(name) if rows[row].contains(name) => {
                        rows[row] = rows[row].replace(name, UNKNOWN_NAME);
                    }
                    Some(_) => return None,
                }
                Some(rows.join(separator))
            }
            Rows::Json(value, arrays) => {
                let (mut value, mut row) = (value.clone(), row);
                let mut arrays = arrays.iter();
                let (path, _) = arrays.find(|(_, length)| {
                    let is_here = row < *length;
                    row -= if is_here { 0 } else { *length };
                    is_here
                })?;
                let array = value.pointer_mut(path)?.as_array_mut()?;
                match name {
                    None => drop(array.remove(row)),
                    Some(name) => {
                        let text = array[row].to_string();
                        let changed = text.replace(name, UNKNOWN_NAME);
                        array[row] =
                            serde_json::from_str(&changed).ok().filter(|_| text != changed)?;
                    }
                }
                Some(value.to_string())
            }
        }
    }
}

/// Collects the JSON pointer and length of each array of objects that is not inside another array.
fn collect_arrays(value: &Value, path: String, arrays: &mut Vec<(String, usize)>) {
    match value {
        Value::Array(items) if items.iter().all(Value::is_object) => {
            arrays.push((path, items.len()))
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                let name = name.replace('~', "~0").replace('/', "~1");
                collect_arrays(field, format!("{path}/{name}"), arrays);
            }
        }
        _ => {}
    }
}
