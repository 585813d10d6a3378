//! Codes a column of strings as templates and numbers.
//!
//! Names such as `web-01` and `web-02` split into a template (`web-` and a two-digit number) and
//! columns of numbers. Each template is coded once per plan by a hashed context model, which
//! predicts a byte from up to three preceding ones and is primed with typical names. A column with
//! repeated strings is coded as a dictionary and indices.
//!
//! Invariant: the total size of the decoded strings never exceeds the budget, even for damaged
//! input.

use std::collections::BTreeMap;

use headroom_model::base::sorting::sort_by;

use super::numbers::{Context, IntegerModel, NumberColumnModel};
use super::pattern::{self, Pattern};
use super::range::{BitModel, Coder, Trainer};

/// The hash table of byte models has `2^HASH_BITS` slots. Colliding contexts share a slot.
const HASH_BITS: u32 = 16;
/// The number of context orders. A byte is predicted from 0, 1, 2 or 3 preceding bytes.
const ORDERS: usize = 4;

/// The budget charged for decoding one template byte, which takes about as long as copying this
/// many bytes.
const TEMPLATE_BYTE_COST: usize = 32;
/// Templates of this length are rejected. Names have at most 200 characters.
const MAX_TEMPLATE_BYTES: usize = 1 << 12;

/// The adaptive models and the templates that all string columns of a plan share.
#[derive(Clone)]
pub struct TextColumnModel {
    templates: Vec<String>,
    /// The index of each template in `templates`. Only meaningful when encoding.
    template_indices: BTreeMap<String, u64>,
    /// A hash table of bit models, indexed by [`slot_index`].
    byte_models: Vec<BitModel>,
    uses_dictionary: BitModel,
    dictionary_len: IntegerModel,
    new_template_count: IntegerModel,
    numbers: NumberColumnModel,
    /// The number of bytes that decoded strings may still use.
    budget: usize,
}

impl TextColumnModel {
    /// Creates an untrained model with an unlimited budget.
    pub fn new() -> TextColumnModel {
        TextColumnModel {
            templates: Vec::new(),
            template_indices: BTreeMap::new(),
            byte_models: vec![BitModel::UNTRAINED; 1 << HASH_BITS],
            uses_dictionary: BitModel::UNTRAINED,
            dictionary_len: IntegerModel::new(),
            new_template_count: IntegerModel::new(),
            numbers: NumberColumnModel::new(),
            budget: usize::MAX,
        }
    }

    /// Limits the total size of the strings that are coded from now on, in bytes.
    pub(crate) fn set_budget(&mut self, budget: usize) {
        self.budget = budget;
    }

    /// Whether the budget has run out, in which case the decoded strings are incomplete.
    pub(crate) fn is_exhausted(&self) -> bool {
        self.budget == 0
    }

    /// Codes a column in place. Returns each row's dictionary or template index, as a context for
    /// later columns.
    pub(crate) fn code_column<C: Coder>(
        &mut self,
        coder: &mut C,
        texts: &mut [String],
        contexts: &[Context],
    ) -> Context {
        let mut dictionary = if coder.is_decoder() { Vec::new() } else { build_dictionary(texts) };
        // Use a dictionary if at most three quarters of the strings are distinct.
        let uses_dictionary = texts.len() > 1 && {
            let uses_dictionary = dictionary.len() * 4 <= texts.len() * 3;
            coder.bit(&mut self.uses_dictionary, uses_dictionary)
        };
        if !uses_dictionary {
            return self.code_patterns(coder, texts, contexts);
        }
        let length = self.dictionary_len.count(coder, dictionary.len(), texts.len());
        let mut indices: Vec<u64> =
            texts.iter().map(|text| dictionary_index(&dictionary, text)).collect();
        dictionary.resize(length, String::new());
        self.code_patterns(coder, &mut dictionary, &[]);
        self.numbers.code_column(coder, &mut indices, contexts);
        for (text, &index) in texts.iter_mut().zip(&indices) {
            *text = self.copy_within_budget(dictionary.get(index as usize));
        }
        to_context(&indices)
    }

    /// Copies a string and charges it to the budget. Returns an empty string if the budget runs
    /// out.
    fn copy_within_budget(&mut self, text: Option<&String>) -> String {
        let text = text.map_or("", String::as_str);
        self.budget = self.budget.saturating_sub(text.len());
        if self.budget == 0 { String::new() } else { text.to_owned() }
    }

    /// Codes the new templates, each row's template index, and then the numbers. Returns the
    /// template indices as a context.
    fn code_patterns<C: Coder>(
        &mut self,
        coder: &mut C,
        texts: &mut [String],
        contexts: &[Context],
    ) -> Context {
        let patterns =
            pattern::split_all(texts, |template| self.template_indices.contains_key(template));
        self.code_new_templates(coder, &patterns);
        let template_index =
            |pattern: &Pattern| self.template_indices.get(&pattern.template).copied().unwrap_or(0);
        let mut indices: Vec<u64> = patterns.iter().map(template_index).collect();
        self.numbers.code_column(coder, &mut indices, contexts);
        let indices = to_context(&indices);
        if self.min_rendered_bytes(&indices) > self.budget {
            self.budget = 0;
            return indices;
        }
        let template_at =
            |&index: &u32| self.templates.get(index as usize).cloned().unwrap_or_default();
        let templates: Vec<String> = indices.iter().map(template_at).collect();
        let all_contexts: Vec<Context> =
            std::iter::once(&indices).chain(contexts).cloned().collect();
        let numbers_by_row = self.code_numbers(coder, &templates, &patterns, &all_contexts);
        for ((text, template), numbers) in texts.iter_mut().zip(templates).zip(numbers_by_row) {
            let rendered = Pattern { template, numbers }.render();
            *text = self.copy_within_budget(Some(&rendered));
        }
        indices
    }

    /// A lower bound on the total size of strings with these template indices, which is known
    /// before any template is copied. A placeholder or escape has two bytes, and yields at least one.
    fn min_rendered_bytes(&self, indices: &[u32]) -> usize {
        indices
            .iter()
            .filter_map(|&index| self.templates.get(index as usize))
            .map(|template| template.len() / 2)
            .fold(0, usize::saturating_add)
    }

    /// Codes the templates that have not occurred before, and registers them.
    fn code_new_templates<C: Coder>(&mut self, coder: &mut C, patterns: &[Pattern]) {
        let mut new_templates: Vec<String> = Vec::new();
        for pattern in patterns {
            let next = (self.templates.len() + new_templates.len()) as u64;
            if !self.template_indices.contains_key(&pattern.template) {
                self.template_indices.insert(pattern.template.clone(), next);
                new_templates.push(pattern.template.clone());
            }
        }
        let count = self.new_template_count.count(coder, new_templates.len(), patterns.len());
        new_templates.resize(count, String::new());
        for template in new_templates {
            let template = self.code_template(coder, &template);
            self.templates.push(template);
        }
    }

    /// Codes the last number of every string as one column, then the second to last, and so on.
    /// Returns the numbers of each row.
    fn code_numbers<C: Coder>(
        &mut self,
        coder: &mut C,
        templates: &[String],
        patterns: &[Pattern],
        contexts: &[Context],
    ) -> Vec<Vec<u64>> {
        let counts: Vec<usize> =
            templates.iter().map(|template| pattern::placeholder_count(template)).collect();
        let mut numbers_by_row: Vec<Vec<u64>> =
            counts.iter().map(|&count| vec![0; count]).collect();
        for from_end in 1..=counts.iter().copied().max().unwrap_or(0) {
            let rows: Vec<usize> =
                (0..counts.len()).filter(|&row| counts[row] >= from_end).collect();
            let value = |&row: &usize| patterns[row].numbers.iter().nth_back(from_end - 1).copied();
            let mut values: Vec<u64> = rows.iter().map(|row| value(row).unwrap_or(0)).collect();
            self.numbers.code_column(coder, &mut values, &select_rows(contexts, &rows));
            self.budget = self.budget.saturating_sub(rows.len());
            for (&row, value) in rows.iter().zip(values) {
                numbers_by_row[row][counts[row] - from_end] = value;
            }
        }
        numbers_by_row
    }

    /// Codes a template as NUL-terminated bytes.
    fn code_template<C: Coder>(&mut self, coder: &mut C, template: &str) -> String {
        let mut bytes: Vec<u8> = Vec::new();
        let mut input = template.bytes();
        while self.budget > 0 {
            match self.code_byte(coder, &bytes, input.next().unwrap_or(0)) {
                0 => break,
                byte => bytes.push(byte),
            }
            // Damaged input may never yield the terminator.
            self.budget = match bytes.len() {
                MAX_TEMPLATE_BYTES => 0,
                _ => self.budget.saturating_sub(TEMPLATE_BYTE_COST),
            };
        }
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Codes a byte. Each bit is predicted by the longest context that has occurred before, and
    /// updates the models of all orders.
    fn code_byte<C: Coder>(&mut self, coder: &mut C, history: &[u8], byte: u8) -> u8 {
        let hashes = context_hashes(history);
        let mut node = 1;
        for position in (0..8).rev() {
            let slots = hashes.map(|hash| slot_index(hash, node));
            let highest_order =
                slots.iter().rev().find(|&&slot| self.byte_models[slot].is_trained());
            let mut model = self.byte_models[*highest_order.unwrap_or(&slots[0])];
            let bit = coder.bit(&mut model, (byte >> position) & 1 == 1);
            for slot in slots {
                // Update twice to adapt faster, because a sequence that occurs in one name usually
                // recurs.
                Trainer.bit(&mut self.byte_models[slot], bit);
                Trainer.bit(&mut self.byte_models[slot], bit);
            }
            node = node << 1 | u32::from(bit);
        }
        node as u8
    }
}

/// Restricts each context to the given rows.
pub(crate) fn select_rows(contexts: &[Context], rows: &[usize]) -> Vec<Context> {
    let select = |context: &Context| {
        let symbol = |&row: &usize| context.get(row).copied().unwrap_or(0);
        rows.iter().map(symbol).collect()
    };
    contexts.iter().map(select).collect()
}

/// The distinct strings, sorted by length first so that `vm9` precedes `vm10`.
fn build_dictionary(texts: &[String]) -> Vec<String> {
    let mut dictionary = texts.to_vec();
    sort_by(&mut dictionary, |a, b| sort_key(a).cmp(&sort_key(b)));
    dictionary.dedup();
    dictionary
}

fn dictionary_index(dictionary: &[String], text: &str) -> u64 {
    dictionary.binary_search_by(|entry| sort_key(entry).cmp(&sort_key(text))).unwrap_or(0) as u64
}

fn sort_key(text: &str) -> (usize, &str) {
    (text.len(), text)
}

fn to_context(numbers: &[u64]) -> Context {
    let symbol = |&number: &u64| u32::try_from(number).unwrap_or(u32::MAX);
    numbers.iter().map(symbol).collect()
}

/// Hashes the last 0, 1, 2 and 3 bytes of `history`.
fn context_hashes(history: &[u8]) -> [u32; ORDERS] {
    let mut hash = 0u32;
    let mut recent = history.iter().rev();
    std::array::from_fn(|order| {
        let order_hash = hash.wrapping_add(order as u32);
        let byte = recent.next().copied().unwrap_or(0);
        hash = hash.wrapping_add(u32::from(byte) + 1).wrapping_mul(0x2f0b_4c47);
        order_hash.wrapping_mul(0x85eb_ca6b)
    })
}

/// The hash table index for a context. `node` is a leading 1 followed by the bits of the current
/// byte that are already coded.
fn slot_index(hash: u32, node: u32) -> usize {
    let mixed = (hash ^ node.wrapping_mul(0xc2b2_ae35)).wrapping_mul(0x9e37_79b1);
    (mixed >> (u32::BITS - HASH_BITS)) as usize
}

#[cfg(test)]
mod tests {
    use super::super::range::{Decoder, Encoder};
    use super::TextColumnModel;

    #[test]
    fn a_column_far_over_the_budget_is_not_expanded() {
        let prefix = "x".repeat(1_000);
        let mut texts: Vec<String> = (0..200).map(|row| format!("{prefix}{row}")).collect();
        let mut encoder = Encoder::new();
        TextColumnModel::new().code_column(&mut encoder, &mut texts, &[]);
        let bytes = encoder.finish();
        let decode = |budget| {
            let mut model = TextColumnModel::new();
            model.set_budget(budget);
            let mut decoded = vec![String::new(); 200];
            model.code_column(&mut Decoder::new(&bytes), &mut decoded, &[]);
            (decoded, model.is_exhausted())
        };
        assert_eq!(decode(250_000), (texts, false));
        assert_eq!(decode(50_000), (vec![String::new(); 200], true));
    }
}
