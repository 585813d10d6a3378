//! Extracts tables from JSON in one streaming pass, without building a tree of the rows.
//!
//! Every array of objects is a table, at any depth: `[{…}, …]`, `{"virtualMachines": […],
//! "hostSystems": […]}`, `{"data": {"entities": […]}}`. A single object is a table with one row, as
//! PowerShell writes it. A map of similar objects is a table whose row names are the keys: `{"web":
//! {…}, "db": {…}}`. Within a row, nested objects become columns named by their path
//! (`summary.config.name`), and an array of strings becomes one cell.
//!
//! Two sinks receive the values. `MemberSink` handles everything outside arrays and builds a tree
//! of `Object`s, which becomes tables after parsing. `RowSink` flattens one array element, which is
//! added to its table immediately.

use std::cell::Cell;

use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::units::Mark;
use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};

use crate::decode::csv;
use crate::decode::record_table::{ExceededLimit, RecordTable};
use crate::decode::sheet::Sheet;
use crate::layout::{captions, json_cells, kubernetes_cells, nested};
use crate::report::{refusal, too_large_error};

/// Objects nested deeper than this are skipped. Kubernetes objects need six levels.
const MAX_DEPTH: usize = 7;

/// The tables in a JSON text.
#[derive(Debug, Default)]
pub(crate) struct JsonTables {
    /// One sheet for each array or map of objects.
    pub(crate) arrays: Vec<Sheet>,
    /// One sheet for each standalone object, such as a single VM or the metadata of a response.
    pub(crate) objects: Vec<Sheet>,
}

/// Extracts all tables. Fails if the text is not JSON or exceeds a size limit.
///
/// If rows contain arrays of hosts or VMs, these are hoisted out and the text is parsed again.
pub(crate) fn extract_tables(text: &str) -> Result<JsonTables, Problem> {
    let tables = read(text)?;
    let mut headers = tables.arrays.iter().filter_map(|sheet| sheet.rows().next());
    let are_nested =
        headers.any(|row| row.cells().any(|header| header.ends_with(nested::ARRAY_MARKER)));
    if are_nested && let Some(hoisted) = nested::hoist_arrays(text) {
        return read(&hoisted);
    }
    Ok(tables)
}

fn read(text: &str) -> Result<JsonTables, Problem> {
    let abort = AbortReason::default();
    parse(text, &abort).map_err(|error| match abort.0.get() {
        Some(ExceededLimit::Rows) => csv::too_many_rows(),
        Some(ExceededLimit::Columns) => csv::too_many_columns(),
        Some(ExceededLimit::Bytes) => too_large_error(limits::SHEETS_BYTES),
        // serde_json has no error category for this limit.
        None if error.to_string().starts_with("recursion limit") => refusal(
            code::UNKNOWN_KIND,
            "The JSON is nested more than 127 levels deep.".to_owned(),
            "Export only the hosts and the VMs, with less depth.",
        ),
        None => refusal(
            code::UNKNOWN_KIND,
            format!("This looks like damaged or incomplete JSON: {error}."),
            "Export it again, because the copy or download may have been cut off.",
        ),
    })
}

fn parse(text: &str, abort: &AbortReason) -> serde_json::Result<JsonTables> {
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let mut state = ParseState::default();
    let mut root = Object::default();
    Seed(MemberSink { state: &mut state, parent: &mut root, name: "", depth: 0, abort })
        .deserialize(&mut deserializer)?;
    root.collect_tables(&mut state.tables)
        .map_err(|limit| abort.error::<serde_json::Error>(limit))?;
    deserializer.end()?;
    Ok(state.tables)
}

/// Records which limit stopped the parser, because a serde error can carry only text.
#[derive(Default)]
struct AbortReason(Cell<Option<ExceededLimit>>);

impl AbortReason {
    fn error<E: Error>(&self, limit: ExceededLimit) -> E {
        self.0.set(Some(limit));
        E::custom("limit exceeded")
    }
}

/// The tables extracted so far.
#[derive(Default)]
struct ParseState {
    tables: JsonTables,
    /// The number of items outside table rows.
    standalone_count: usize,
}

impl ParseState {
    /// Counts an item outside table rows. Fails past a limit that no real export reaches.
    fn count_item<E: Error>(&mut self, abort: &AbortReason) -> Result<(), E> {
        self.standalone_count += 1;
        if self.tables.arrays.len() + self.standalone_count <= limits::COLUMNS {
            Ok(())
        } else {
            Err(abort.error(ExceededLimit::Columns))
        }
    }
}

/// An object that is not an element of an array.
#[derive(Default)]
struct Object {
    name: String,
    /// Its scalar fields, as (key, text).
    cells: Vec<(String, String)>,
    /// The fields that are objects themselves.
    objects: Vec<Object>,
}

impl Object {
    /// Converts the object to tables. One with scalar fields is a single row, a map of similar
    /// objects has one row per entry, and any other is only a container.
    fn collect_tables(mut self, tables: &mut JsonTables) -> Result<(), ExceededLimit> {
        // Split off maps of machines, as in `{"version": 1, "vms": {…}}`, which would otherwise be
        // flattened into the single row.
        if !self.cells.is_empty() {
            let is_table = |object: &mut Object| object.is_machine_map();
            let maps: Vec<Object> = self.objects.extract_if(.., is_table).collect();
            maps.into_iter().try_for_each(|map| map.collect_tables(tables))?;
        }
        if self.cells.is_empty() && !(self.has_uniform_children() || self.is_machine_map()) {
            let mut objects = self.objects.into_iter();
            return objects.try_for_each(|object| object.collect_tables(tables));
        }
        let mut table = RecordTable::default();
        if self.cells.is_empty() {
            for object in self.objects {
                let mut row = vec![("name".to_owned(), object.name.clone())];
                object.flatten("", &mut row);
                table.add(row.into_iter())?;
            }
            tables.arrays.push(table.finish(&self.name));
            return Ok(());
        }
        let (name, mut row) = (self.name.clone(), Vec::new());
        self.flatten("", &mut row);
        // If the object's key is its own id, the key is not a table name.
        let is_id = row.iter().any(|(key, text)| key == "id" && *text == name);
        table.add(row.into_iter())?;
        let sheet = table.finish(if is_id { "" } else { &name });
        tables.objects.push(sheet);
        Ok(())
    }

    /// Whether the object has a name such as “hosts” or “vms”, and contains only objects with a
    /// memory field.
    fn is_machine_map(&self) -> bool {
        let has_size =
            |object: &Object| object.cells.iter().any(|(key, _)| nested::is_memory_field(key));
        captions::parse_row_kind(&self.name).is_some()
            && self.cells.is_empty()
            && !self.objects.is_empty()
            && self.objects.iter().all(has_size)
    }

    /// Whether there are several child objects that share at least two thirds of their fields with
    /// the first, and so are rows keyed by name.
    fn has_uniform_children(&self) -> bool {
        /// The minimum for both the number of children and the number of shared fields.
        const MIN_SIMILAR: usize = 2;
        let field_names = |object: &Object| -> Vec<String> {
            let cells = object.cells.iter().map(|(key, _)| key.clone());
            cells.chain(object.objects.iter().map(|child| child.name.clone())).collect()
        };
        let Some(first_keys) = self.objects.first().map(field_names) else {
            return false;
        };
        let is_similar = |object: &Object| {
            let keys = field_names(object);
            let shared = keys.iter().filter(|key| first_keys.contains(key)).count();
            shared >= MIN_SIMILAR && 3 * shared >= 2 * first_keys.len().max(keys.len())
        };
        self.objects.len() >= MIN_SIMILAR && self.objects.iter().all(is_similar)
    }

    /// Appends all nested scalar fields to `cells`, as (dotted path, text).
    fn flatten(self, path: &str, cells: &mut Vec<(String, String)>) {
        let join_path = |name: &str| match (path, name) {
            (path, "") => path.to_owned(),
            ("", name) => name.to_owned(),
            (path, name) => format!("{path}.{name}"),
        };
        for (name, text) in self.cells {
            let path = join_path(&name);
            let text = kubernetes_cells::scalar(&path, &text).into_owned();
            cells.push((path, text));
        }
        for object in self.objects {
            let path = join_path(&object.name);
            object.flatten(&path, cells);
        }
    }
}

/// Receives one JSON value: an array, an object, or a scalar as text.
trait ValueSink<'de>: Sized {
    fn array<A: SeqAccess<'de>>(self, array: A) -> Result<(), A::Error>;
    fn object<A: MapAccess<'de>>(self, object: A) -> Result<(), A::Error>;
    fn text<E: Error>(self, text: &str) -> Result<(), E>;
    /// The name of the field that contains the value.
    fn name(&self) -> &str;
}

/// Adapts a [`ValueSink`] to serde's `DeserializeSeed` and `Visitor`.
struct Seed<T>(T);

impl<'de, T: ValueSink<'de>> DeserializeSeed<'de> for Seed<T> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de, T: ValueSink<'de>> Visitor<'de> for Seed<T> {
    type Value = ();

    fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("a value")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<(), A::Error> {
        self.0.array(items)
    }

    fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<(), A::Error> {
        self.0.object(fields)
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<(), E> {
        self.0.text(text)
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<(), E> {
        self.0.text(&value.to_string())
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<(), E> {
        self.0.text(&value.to_string())
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<(), E> {
        self.0.text(&value.to_string())
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<(), E> {
        self.0.text(&Mark::Decimal.apply(&value.to_string()))
    }

    /// Skips a JSON `null`, except in fields where it explicitly means “none”.
    fn visit_unit<E: Error>(self) -> Result<(), E> {
        if json_cells::null_means_none(self.0.name()) {
            self.0.text(json_cells::NONE)
        } else {
            Ok(())
        }
    }
}

/// Receives the root value, or a field of an object outside any array.
struct MemberSink<'a> {
    state: &'a mut ParseState,
    parent: &'a mut Object,
    /// The field's key. It is empty for the root and for the value of a PowerShell wrapper.
    name: &'a str,
    depth: usize,
    abort: &'a AbortReason,
}

impl<'de> ValueSink<'de> for MemberSink<'_> {
    /// An array of objects becomes a table, and an array of scalars becomes one cell.
    fn array<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        let mut table = RecordTable::default();
        let mut cells = Vec::new();
        let mut texts = Vec::new();
        while items
            .next_element_seed(Seed(RowSink {
                path: String::new(),
                depth: 0,
                cells: &mut cells,
                abort: self.abort,
            }))?
            .is_some()
        {
            if table.row_count() >= limits::ROWS {
                return Err(self.abort.error(ExceededLimit::Rows));
            }
            // A scalar element yields a cell with an empty path.
            let is_object = cells.iter().all(|(path, _): &(String, String)| !path.is_empty());
            if is_object && !cells.is_empty() {
                let added = table.add(cells.drain(..));
                added.map_err(|limit| self.abort.error::<A::Error>(limit))?;
            }
            let scalars = cells.drain(..).take(limits::COLUMNS - texts.len());
            texts.extend(scalars.map(|(_, text)| text));
        }
        if table.row_count() == 0 && self.depth > 0 && !texts.is_empty() {
            return self.text(&texts.join(", "));
        }
        if table.row_count() > 0 {
            self.state.count_item(self.abort)?;
            let name = match self.name {
                "" => &self.parent.name,
                name => name,
            };
            self.state.tables.arrays.push(table.finish(name));
        }
        Ok(())
    }

    fn object<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
        if self.depth > MAX_DEPTH {
            while fields.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
            return Ok(());
        }
        let mut object = Object { name: self.name.to_owned(), ..Object::default() };
        while let Some(name) = fields.next_key::<String>()? {
            // Windows PowerShell may wrap an array or an enum in an object with this field.
            let is_wrapper_value = self.depth > 0 && name.eq_ignore_ascii_case("value");
            fields.next_value_seed(Seed(MemberSink {
                state: &mut *self.state,
                parent: &mut object,
                name: if is_wrapper_value { "" } else { &name },
                depth: self.depth + 1,
                abort: self.abort,
            }))?;
        }
        if self.depth == 0 {
            *self.parent = object;
        } else if !object.cells.is_empty() || !object.objects.is_empty() {
            self.state.count_item(self.abort)?;
            self.parent.objects.push(object);
        }
        Ok(())
    }

    fn text<E: Error>(self, text: &str) -> Result<(), E> {
        self.state.count_item(self.abort)?;
        let cell = (self.name.to_owned(), text.to_owned());
        self.parent.cells.push(cell);
        Ok(())
    }

    fn name(&self) -> &str {
        self.name
    }
}

/// Flattens an array element into the cells of one row, as (dotted path, text).
struct RowSink<'a> {
    /// The dotted path within the row; empty for an array element itself.
    path: String,
    depth: usize,
    cells: &'a mut Vec<(String, String)>,
    abort: &'a AbortReason,
}

impl<'de> ValueSink<'de> for RowSink<'_> {
    fn object<A: MapAccess<'de>>(self, fields: A) -> Result<(), A::Error> {
        // An empty path at the maximum depth marks an element of an array within the row.
        if self.path.is_empty() && self.depth == MAX_DEPTH {
            json_cells::summarize(fields, self.cells)
        } else {
            flatten(fields, &self.path, self.depth, self.cells, self.abort)
        }
    }

    /// Joins the elements into one cell. Objects are reduced to a short summary.
    fn array<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        let mut joined = Vec::new();
        let mut texts: Vec<(String, String)> = Vec::new();
        // If the elements are hosts or VMs, the header gets a marker that `extract_tables` detects.
        let mut suffix = "";
        while items
            .next_element_seed(Seed(RowSink {
                path: String::new(),
                depth: MAX_DEPTH,
                cells: &mut texts,
                abort: self.abort,
            }))?
            .is_some()
        {
            for (path, text) in texts.drain(..) {
                if path == nested::ARRAY_MARKER {
                    suffix = nested::ARRAY_MARKER
                } else {
                    joined.push(text)
                }
            }
        }
        if !(joined.is_empty() && suffix.is_empty()) {
            self.cells.push((self.path + suffix, joined.join(", ")));
        }
        Ok(())
    }

    fn text<E: Error>(self, text: &str) -> Result<(), E> {
        let text = kubernetes_cells::scalar(&self.path, text).into_owned();
        self.cells.push((self.path, text));
        Ok(())
    }

    fn name(&self) -> &str {
        &self.path
    }
}

/// Appends an object's fields to `cells`, with `path` as the prefix of their names.
fn flatten<'de, A: MapAccess<'de>>(
    mut fields: A,
    path: &str,
    depth: usize,
    cells: &mut Vec<(String, String)>,
    abort: &AbortReason,
) -> Result<(), A::Error> {
    if depth >= MAX_DEPTH {
        while fields.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
        // Add an empty cell, so that the field appears among the ignored columns.
        if !path.is_empty() {
            cells.push((path.to_owned(), String::new()));
        }
        return Ok(());
    }
    while let Some(name) = fields.next_key::<String>()? {
        if cells.len() >= limits::COLUMNS {
            return Err(abort.error(ExceededLimit::Columns));
        }
        let path = match path {
            "" => name,
            path => format!("{path}.{name}"),
        };
        if kubernetes_cells::is_json(&path) {
            let cell = kubernetes_cells::json(&path, fields.next_value()?);
            cells.extend(cell.map(|cell| (path, cell)));
        } else {
            fields.next_value_seed(Seed(RowSink { path, depth: depth + 1, cells, abort }))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::extract_tables;

    /// Asserts the tables of `text`, as (name, rows with `|` between the cells).
    #[track_caller]
    fn check(text: &str, expected: &[(&str, &[&str])]) {
        let tables = extract_tables(text).unwrap_or_default();
        let actual: Vec<(String, Vec<String>)> = tables
            .arrays
            .iter()
            .chain(&tables.objects)
            .map(|sheet| {
                let rows = sheet.rows().map(|row| row.cells().collect::<Vec<_>>().join("|"));
                (sheet.name.clone(), rows.collect())
            })
            .collect();
        let expected: Vec<(String, Vec<String>)> = expected
            .iter()
            .map(|(name, rows)| {
                let rows = rows.iter().map(|row| (*row).to_owned());
                ((*name).to_owned(), rows.collect())
            })
            .collect();
        assert_eq!(actual, expected, "{text}");
    }

    #[test]
    fn arrays_and_single_objects_become_tables() {
        check(r#"[{"a":1,"b":"x"},{"b":"y","c":true}]"#, &[("", &["a|b|c", "1|x", "|y|true"])]);
        check(r#"{"a":1.5,"b":{"c":"x"}}"#, &[("", &["a|b.c", "1.5|x"])]);
        check(
            r#"{"Get-VM":[{"n":1}],"Get-VMHost":{"n":2,"o":{"p":3}},"Get-ClusterNode":null}"#,
            &[("Get-VM", &["n", "1"]), ("Get-VMHost", &["n|o.p", "2|3"])],
        );
        check(r#"[{"n":["a","b"],"d":[{"x":1}],"e":[]}]"#, &[("", &["n", "a, b"])]);
        check(
            r#"[{"n":1,"c":[{"status":"True","type":"Ready","at":{"x":1}},{"id":"h1","href":"/h1"}]}]"#,
            &[("", &["n|c", "1|Ready:True, h1"])],
        );
        check(
            r#"{"a":{"value":[{"n":1},{"n":2}],"Count":2}}"#,
            &[("a", &["n", "1", "2"]), ("a", &["Count", "2"])],
        );
        check(r#"{"n":"x","State":{"value":2,"Value":"On"}}"#, &[("", &["n|State", "x|On"])]);
        // Beyond the maximum depth, the column appears without its content.
        check(
            r#"[{"n":1,"a":{"b":{"c":{"d":{"e":{"f":{"g":{"h":1}}}}}}}}]"#,
            &[("", &["n|a.b.c.d.e.f.g", "1|"])],
        );
        check(
            r#"{"data":{"entities":[{"n":1},{"n":2}]},"count":2}"#,
            &[("entities", &["n", "1", "2"]), ("", &["count", "2"])],
        );
        check(
            r#"{"vms":{"web":{"cpus":2,"ram":{"gb":4}},"db":{"cpus":4,"ram":{"gb":8}}}}"#,
            &[("vms", &["name|cpus|ram.gb", "web|2|4", "db|4|8"])],
        );
        check("[1,2]", &[]);
        check("{", &[]);
    }
}
