//! Compresses a plan file column by column, with adaptive arithmetic coding.
//!
//! The values of one field across a list of objects form a *column*. Each column codes its value
//! types first ([`mod@numbers`]), then its numbers, strings ([`mod@texts`]), lists and object
//! fields. Each column model predicts bit probabilities for the range coder ([`mod@range`]). It may
//! use an earlier column as a *context*, which means that it keeps separate statistics for each
//! value of that column.
//!
//! To *code* is to encode or decode, depending on the [`Coder`]. The `code_*` methods read their
//! buffer when encoding, and overwrite it when decoding.
//!
//! Only the list of field names ([`keys`]) is specific to plans, so new fields need no change here. The output is a
//! third to a half of the size that general-purpose compressors reach.
//!
//! Invariant: the encoder and the decoder update their models identically, so any change to a model
//! breaks existing links. [`unpack`] terminates for any input, and limits what it allocates.

mod decimal;
mod keys;
pub mod numbers;
mod pattern;
pub mod range;
mod texts;

use std::collections::BTreeSet;
use std::sync::LazyLock;

use headroom_model::base::sorting::{inserted, sort_by_key};
use serde_json::{Map, Value};

use decimal::{Decimal, MAX_DECIMALS, from_decimal, to_decimal};
use keys::KEYS;
use numbers::{Context, IntegerModel, NumberColumnModel};
use range::{BitModel, Coder, Decoder, Encoder, Trainer};
use texts::{TextColumnModel, select_rows};

/// A typical plan that primes the models. Every existing link depends on it, so it must never change.
const TRAINING_PLAN: &str = include_str!("typical.json");
/// Memory limit for decoded values, in bytes. It allows 20,000 VMs with eight fields each.
const MAX_BYTES: usize = 28 << 20;
/// Approximate memory of one value.
const VALUE_BYTES: usize = 40;
/// Approximate memory of an object, excluding its values.
const OBJECT_BYTES: usize = 640;
/// Approximate memory of a string while its column is decoded, excluding its characters.
const TEXT_BYTES: usize = 100;
/// Maximum number of values in a column. Decoding a column temporarily needs several times its
/// final memory.
const MAX_ROWS: usize = 150_000;
/// Maximum total size of the decoded strings.
const MAX_TEXT_BYTES: usize = 8 << 20;
/// Maximum nesting depth of lists and objects. A plan file has a depth of four.
const MAX_DEPTH: usize = 12;
/// Maximum number of fields in an object.
const MAX_KEYS: usize = 256;
/// The length up to which a field name counts as part of [`OBJECT_BYTES`]. The names of Pacemaker
/// nodes and attributes are field names too, and can be longer.
const SHORT_KEY_BYTES: usize = 64;

/// Compresses a JSON document.
pub fn pack(document: &Value) -> Vec<u8> {
    let mut encoder = Encoder::new();
    Codec::new(usize::MAX).write(&mut encoder, &[Some(document)], &[]);
    encoder.finish()
}

/// Decompresses a document. Returns `None` if it exceeds the size limits or contains no value.
pub fn unpack(bytes: &[u8]) -> Option<Value> {
    let mut codec = Codec::new(MAX_TEXT_BYTES);
    let (mut values, _) = codec.read(&mut Decoder::new(bytes), 1, &[], 0)?;
    if codec.texts.is_exhausted() {
        return None;
    }
    values.pop()?
}

/// The type of a JSON value. The discriminants are part of the link format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ValueKind {
    Absent,
    Null,
    False,
    True,
    Number,
    Text,
    List,
    Object,
    /// A number that is negative or has too many digits for a numeric column, and is coded as a
    /// string.
    NumberAsText,
}

const KINDS: [ValueKind; 9] = [
    ValueKind::Absent,
    ValueKind::Null,
    ValueKind::False,
    ValueKind::True,
    ValueKind::Number,
    ValueKind::Text,
    ValueKind::List,
    ValueKind::Object,
    ValueKind::NumberAsText,
];

/// The adaptive models, which all columns of a document share.
#[derive(Clone)]
struct Codec {
    texts: TextColumnModel,
    numbers: NumberColumnModel,
    decimal_places: IntegerModel,
    field_count: IntegerModel,
    /// The model for the kind of a column whose values all have the same kind.
    kinds: [BitModel; 16],
    /// The model for whether a column has values of different kinds.
    is_mixed: BitModel,
    /// The estimated memory of the values decoded so far.
    allocated_bytes: usize,
}

impl Codec {
    /// Returns the trained initial models, with a limit on the total size of strings.
    fn new(max_text_bytes: usize) -> Codec {
        // Train only once, because a program may open many links.
        static TRAINED: LazyLock<Codec> = LazyLock::new(Codec::train);
        let mut codec = TRAINED.clone();
        codec.texts.set_budget(max_text_bytes);
        codec
    }

    /// Trains the models on [`TRAINING_PLAN`].
    fn train() -> Codec {
        let mut codec = Codec {
            texts: TextColumnModel::new(),
            numbers: NumberColumnModel::new(),
            decimal_places: IntegerModel::new(),
            field_count: IntegerModel::new(),
            kinds: [BitModel::UNTRAINED; 16],
            is_mixed: BitModel::UNTRAINED,
            allocated_bytes: 0,
        };
        let plan: Value = serde_json::from_str(TRAINING_PLAN).unwrap_or_default();
        codec.write(&mut Trainer, &[Some(&plan)], &[]);
        codec
    }

    /// Writes a column, and returns it as a context for later columns.
    fn write<C: Coder>(
        &mut self,
        coder: &mut C,
        rows: &[Option<&Value>],
        contexts: &[Context],
    ) -> Context {
        let mut kinds: Vec<u64> =
            rows.iter().map(|value| ValueKind::from_value(*value) as u64).collect();
        self.code_kinds(coder, &mut kinds, contexts);
        let mut context: Context = kinds.iter().map(|&kind| kind as u32).collect();
        for partition in partition_by_kind(&kinds) {
            let values: Vec<&Value> = partition.rows.iter().filter_map(|&row| rows[row]).collect();
            let contexts = select_rows(contexts, &partition.rows);
            let symbols = match partition.kind {
                ValueKind::Number => {
                    let mut numbers: Vec<Decimal> = values
                        .iter()
                        .map(|value| to_decimal(Some(value)).unwrap_or_default())
                        .collect();
                    self.code_numbers(coder, &mut numbers, &contexts)
                }
                ValueKind::Text | ValueKind::NumberAsText => {
                    let mut texts: Vec<String> =
                        values.iter().map(|value| to_text(value)).collect();
                    self.texts.code_column(coder, &mut texts, &contexts)
                }
                ValueKind::List => self.write_lists(coder, &values, &contexts),
                ValueKind::Object => self.write_objects(coder, &values, &contexts),
                _ => continue,
            };
            refine_context(&mut context, &partition.rows, &symbols);
        }
        context
    }

    /// Reads a column of `count` rows. Returns its values and its context for later columns, or
    /// `None` if a limit is exceeded.
    fn read(
        &mut self,
        coder: &mut Decoder<'_>,
        count: usize,
        contexts: &[Context],
        depth: usize,
    ) -> Option<(Vec<Option<Value>>, Context)> {
        self.charge(count, VALUE_BYTES)?;
        if depth > MAX_DEPTH {
            return None;
        }
        let mut kinds = vec![0; count];
        self.code_kinds(coder, &mut kinds, contexts);
        let mut context: Context = kinds.iter().map(|&kind| kind as u32).collect();
        let mut column = vec![None; count];
        for partition in partition_by_kind(&kinds) {
            let contexts = select_rows(contexts, &partition.rows);
            let count = partition.rows.len();
            let (values, symbols) = match partition.kind {
                ValueKind::Absent => continue,
                ValueKind::Null => (vec![Value::Null; count], Context::new()),
                ValueKind::False => (vec![Value::Bool(false); count], Context::new()),
                ValueKind::True => (vec![Value::Bool(true); count], Context::new()),
                ValueKind::Number => {
                    let mut numbers = vec![Decimal::default(); count];
                    let symbols = self.code_numbers(coder, &mut numbers, &contexts);
                    (numbers.into_iter().map(from_decimal).collect(), symbols)
                }
                ValueKind::Text | ValueKind::NumberAsText => {
                    self.charge(count, TEXT_BYTES)?;
                    let mut texts = vec![String::new(); count];
                    let symbols = self.texts.code_column(coder, &mut texts, &contexts);
                    (
                        texts.into_iter().map(|text| partition.kind.parse_text(text)).collect(),
                        symbols,
                    )
                }
                ValueKind::List => self.read_lists(coder, count, &contexts, depth)?,
                ValueKind::Object => self.read_objects(coder, count, &contexts, depth)?,
            };
            refine_context(&mut context, &partition.rows, &symbols);
            for (&row, value) in partition.rows.iter().zip(values) {
                column[row] = Some(value);
            }
        }
        Some((column, context))
    }

    /// Charges `count` values against the memory limit. Returns `None` if the limit is exceeded.
    fn charge(&mut self, count: usize, bytes_each: usize) -> Option<()> {
        self.allocated_bytes =
            self.allocated_bytes.saturating_add(count.saturating_mul(bytes_each));
        (self.allocated_bytes <= MAX_BYTES).then_some(())
    }

    /// Codes the [`ValueKind`] of each row, or just one if all are equal.
    fn code_kinds<C: Coder>(&mut self, coder: &mut C, kinds: &mut [u64], contexts: &[Context]) {
        let first = kinds.first().copied().unwrap_or(0);
        let is_mixed = kinds.iter().any(|&kind| kind != first);
        if kinds.len() > 1 && coder.bit(&mut self.is_mixed, is_mixed) {
            self.numbers.code_column(coder, kinds, contexts);
        } else {
            let kind = coder.symbol(&mut self.kinds, first as usize, 4);
            kinds.fill(kind as u64);
        }
    }

    /// Codes numbers as integers, scaled to the largest number of decimal places. The returned
    /// context has each value's rank among the distinct values.
    fn code_numbers<C: Coder>(
        &mut self,
        coder: &mut C,
        decimals: &mut [Decimal],
        contexts: &[Context],
    ) -> Context {
        let places = decimals.iter().map(|number| number.places).max().unwrap_or(0);
        let places =
            self.decimal_places.count(coder, places as usize, MAX_DECIMALS as usize) as u32;
        let scaled = |number: &Decimal| {
            number.digits.saturating_mul(10u64.pow(places.saturating_sub(number.places)))
        };
        let mut values: Vec<u64> = decimals.iter().map(scaled).collect();
        self.numbers.code_column(coder, &mut values, contexts);
        for (number, &value) in decimals.iter_mut().zip(&values) {
            *number = Decimal { digits: value, places };
        }
        let dictionary = numbers::build_dictionary(&values);
        let index_of = |value| dictionary.binary_search(value).unwrap_or(0) as u32;
        values.iter().map(index_of).collect()
    }

    /// Writes the lengths of the lists, and then all their items as one column.
    fn write_lists<C: Coder>(
        &mut self,
        coder: &mut C,
        lists: &[&Value],
        contexts: &[Context],
    ) -> Context {
        let lists: Vec<&Vec<Value>> = lists.iter().filter_map(|list| list.as_array()).collect();
        let mut lengths: Vec<u64> = lists.iter().map(|list| list.len() as u64).collect();
        self.numbers.code_column(coder, &mut lengths, contexts);
        let items: Vec<Option<&Value>> =
            lists.iter().flat_map(|list| list.iter().map(Some)).collect();
        if !items.is_empty() {
            self.write(coder, &items, &select_rows(contexts, &parent_rows(&lengths)));
        }
        Context::new()
    }

    fn read_lists(
        &mut self,
        coder: &mut Decoder<'_>,
        count: usize,
        contexts: &[Context],
        depth: usize,
    ) -> Option<(Vec<Value>, Context)> {
        let mut lengths = vec![0; count];
        self.numbers.code_column(coder, &mut lengths, contexts);
        let total = lengths.iter().fold(0, |sum: u64, &length| sum.saturating_add(length));
        if total > MAX_ROWS as u64 {
            return None;
        }
        let mut items = Vec::new();
        if total > 0 {
            let contexts = select_rows(contexts, &parent_rows(&lengths));
            items = self.read(coder, total as usize, &contexts, depth + 1)?.0;
        }
        // Only damaged input has absent items. They become `null`.
        let mut items = items.into_iter().map(Option::unwrap_or_default);
        let list = |&length: &u64| Value::Array(items.by_ref().take(length as usize).collect());
        Some((lengths.iter().map(list).collect(), Context::new()))
    }

    /// Writes the field names, and then a column for each field. Each column is a context for the
    /// later ones.
    fn write_objects<C: Coder>(
        &mut self,
        coder: &mut C,
        objects: &[&Value],
        contexts: &[Context],
    ) -> Context {
        let objects: Vec<&Map<String, Value>> =
            objects.iter().filter_map(|object| object.as_object()).collect();
        let mut keys = sorted_keys(&objects);
        self.code_keys(coder, &mut keys);
        let mut contexts = contexts.to_vec();
        for key in &keys {
            let column: Vec<Option<&Value>> =
                objects.iter().map(|object| object.get(key)).collect();
            let context = self.write(coder, &column, &contexts);
            push_context(&mut contexts, context);
        }
        Context::new()
    }

    fn read_objects(
        &mut self,
        coder: &mut Decoder<'_>,
        count: usize,
        contexts: &[Context],
        depth: usize,
    ) -> Option<(Vec<Value>, Context)> {
        let mut keys = Vec::new();
        self.code_keys(coder, &mut keys);
        self.charge(count, OBJECT_BYTES)?;
        let mut objects = vec![Map::new(); count];
        let mut contexts = contexts.to_vec();
        for key in keys {
            let (column, context) = self.read(coder, count, &contexts, depth + 1)?;
            push_context(&mut contexts, context);
            for (object, value) in objects.iter_mut().zip(column) {
                if let Some(value) = value {
                    self.charge(1, key.len().saturating_sub(SHORT_KEY_BYTES))?;
                    object.insert(key.clone(), value);
                }
            }
        }
        Some((objects.into_iter().map(Value::Object).collect(), Context::new()))
    }

    /// Codes field names, which must be in the order of [`sorted_keys`], as differences between
    /// their indices in [`KEYS`].
    fn code_keys<C: Coder>(&mut self, coder: &mut C, keys: &mut Vec<String>) {
        let count = self.field_count.count(coder, keys.len(), MAX_KEYS);
        keys.resize(count, String::new());
        let mut distances = IntegerModel::new();
        let mut next = 0;
        for key in keys {
            let index = KEYS.iter().position(|listed| listed == key);
            // A distance of 0 marks an unlisted field, whose name follows as a string.
            let distance = index.map_or(0, |index| (index + 1).saturating_sub(next));
            match distances.count(coder, distance, KEYS.len()) {
                0 => {
                    let mut literal = [std::mem::take(key)];
                    self.texts.code_column(coder, &mut literal, &[]);
                    let [text] = literal;
                    *key = text;
                }
                distance => {
                    next += distance;
                    *key = KEYS.get(next - 1).copied().unwrap_or_default().to_owned();
                }
            }
        }
    }
}

impl ValueKind {
    fn from_value(value: Option<&Value>) -> ValueKind {
        match value {
            None => ValueKind::Absent,
            Some(Value::Null) => ValueKind::Null,
            Some(Value::Bool(false)) => ValueKind::False,
            Some(Value::Bool(true)) => ValueKind::True,
            Some(Value::Number(_)) if to_decimal(value).is_some() => ValueKind::Number,
            Some(Value::Number(_)) => ValueKind::NumberAsText,
            Some(Value::String(_)) => ValueKind::Text,
            Some(Value::Array(_)) => ValueKind::List,
            Some(Value::Object(_)) => ValueKind::Object,
        }
    }

    /// The inverse of [`to_text`] for a value of this kind.
    fn parse_text(self, text: String) -> Value {
        match self {
            ValueKind::NumberAsText => text.parse().map_or(Value::Null, Value::Number),
            _ => Value::String(text),
        }
    }
}

/// The content of a string, or the JSON notation of a number.
fn to_text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// The indices of the rows of a column that have the same kind.
struct Partition {
    kind: ValueKind,
    rows: Vec<usize>,
}

/// Groups the rows of a column by kind, omitting empty groups.
fn partition_by_kind(kinds: &[u64]) -> Vec<Partition> {
    let rows_of = |kind: ValueKind| {
        let rows = kinds.iter().enumerate().filter(|(_, row_kind)| **row_kind == kind as u64);
        Partition { kind, rows: rows.map(|(row, _)| row).collect() }
    };
    let mut partitions: Vec<Partition> = KINDS.into_iter().map(rows_of).collect();
    partitions.retain(|partition| !partition.rows.is_empty());
    partitions
}

/// Replaces the context symbols of `rows`, which are initially their kinds, with `symbols`. An
/// offset keeps the two sets distinct.
fn refine_context(context: &mut Context, rows: &[usize], symbols: &Context) {
    for (&row, symbol) in rows.iter().zip(symbols) {
        if let Some(slot) = context.get_mut(row) {
            *slot = symbol.saturating_add(KINDS.len() as u32);
        }
    }
}

/// Appends a context unless it is constant, in which case it would predict nothing.
fn push_context(contexts: &mut Vec<Context>, context: Context) {
    if context.iter().any(|symbol| Some(symbol) != context.first()) {
        contexts.push(context);
    }
}

/// For each item of the concatenated lists, the row of the list that contains it.
fn parent_rows(lengths: &[u64]) -> Vec<usize> {
    let lists = lengths.iter().enumerate();
    lists.flat_map(|(row, &length)| std::iter::repeat_n(row, length as usize)).collect()
}

/// The distinct field names of these objects, in the order of [`KEYS`], with unlisted names last.
fn sorted_keys(objects: &[&Map<String, Value>]) -> Vec<String> {
    let distinct: BTreeSet<&String> = inserted(objects.iter().flat_map(|object| object.keys()));
    let mut keys: Vec<String> = distinct.into_iter().cloned().collect();
    // The sort is stable, so unlisted names stay in alphabetical order.
    sort_by_key(&mut keys, |key| {
        KEYS.iter().position(|listed| listed == key).unwrap_or(KEYS.len())
    });
    keys
}
