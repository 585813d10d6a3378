//! Codes a column of integers, choosing the cheapest of several predictors.
//!
//! Values are offset by their minimum and divided by their greatest common divisor. These choices are then tried on
//! the first rows:
//!
//! - coding indices into the sorted distinct values, the values themselves, or differences
//!   from the row before, or from the last row with the same context;
//! - predicting from earlier rows with the same context. A context is another column of
//!   the same rows, coded before this one, or the row before.
//!
//! Counters, a few distinct sizes, sizes that follow from a role, and runs of equal values thus
//! cost almost nothing.
//!
//! Invariant: every coding is lossless, and the choice is stored in the stream. The cost estimate
//! affects only the size.

use headroom_model::base::sorting::{sort_by, sort_by_key};

use super::range::{BitModel, Coder, CostEstimator};

/// One small symbol for each row of an already coded column. The symbol selects the model for the
/// same row of a later column.
pub type Context = Vec<u32>;

/// Maximum number of models per column. Larger context symbols share the last model.
const MAX_CONTEXTS: usize = 64;
/// Maximum number of distinct values in a dictionary.
const MAX_DICTIONARY_LEN: usize = 1 << 10;
/// The number of leading rows on which the codings are compared.
const SAMPLE_ROWS: usize = 256;
/// How many bits after the leading one are modeled. The rest are written raw.
const MODELED_BITS: u32 = 3;

/// An adaptive model for integers, which predicts their bit length and leading bits.
#[derive(Clone)]
pub struct IntegerModel {
    /// A bit tree for the bit length.
    length: [BitModel; 128],
    /// For each bit length, a bit tree for the bits after the leading one.
    leading: [BitModel; 64 << MODELED_BITS],
}

impl IntegerModel {
    /// Creates an untrained model.
    pub fn new() -> IntegerModel {
        IntegerModel {
            length: [BitModel::UNTRAINED; 128],
            leading: [BitModel::UNTRAINED; 64 << MODELED_BITS],
        }
    }

    /// Codes an integer and returns it. A decoder ignores `value`.
    pub fn code(&mut self, coder: &mut impl Coder, value: u64) -> u64 {
        let length = (u64::BITS - value.leading_zeros()) as usize;
        let length = coder.symbol(&mut self.length, length, 7);
        // Valid lengths are at most 64, but damaged input can yield up to 127.
        let Some(tail_bits) = length.checked_sub(1).map(|tail_bits| tail_bits.min(63)) else {
            return 0;
        };
        let (modeled_bits, raw_bits) = split_bits(tail_bits as u32);
        let tree = self.leading.get_mut(tail_bits << MODELED_BITS..).unwrap_or_default();
        let prefix = (value >> raw_bits) & ((1 << modeled_bits) - 1);
        let prefix = coder.symbol(tree, prefix as usize, modeled_bits) as u64;
        (1 << modeled_bits | prefix) << raw_bits | coder.raw(value, raw_bits)
    }

    /// Codes a count, and clamps the result to `max` to guard against damaged input.
    pub fn count(&mut self, coder: &mut impl Coder, count: usize, max: usize) -> usize {
        let count = self.code(coder, count as u64);
        usize::try_from(count).unwrap_or(max).min(max)
    }
}

/// Splits a number of bits into `(modeled, raw)`.
fn split_bits(bits: u32) -> (u32, u32) {
    let modeled = bits.min(MODELED_BITS);
    (modeled, bits - modeled)
}

/// The adaptive models for the parameters of integer columns. The models for the values themselves
/// are reset for each column.
#[derive(Clone)]
pub struct NumberColumnModel {
    min: IntegerModel,
    divisor: IntegerModel,
    max: IntegerModel,
    dictionary_len: IntegerModel,
    dictionary_gaps: IntegerModel,
    transform: [BitModel; 8],
    context: IntegerModel,
}

/// How the values of a column are coded.
#[derive(Debug, Clone, Copy)]
struct Coding {
    transform: Transform,
    /// The context to predict from: 0 for none, 1 for the previous row, and `2 + i` for context
    /// column `i`.
    context: usize,
}

/// The representation in which each value is coded.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Transform {
    /// The index into the sorted distinct values.
    Dictionary,
    /// The value itself.
    Identity,
    /// The difference from the previous row.
    Delta,
    /// The difference from the last row with the same context.
    ContextDelta,
    /// The value itself, with a uniform distribution from 0 to the column's maximum.
    Uniform,
}

/// All transforms. Their indices are part of the link format.
const TRANSFORMS: [Transform; 5] = [
    Transform::Dictionary,
    Transform::Identity,
    Transform::Delta,
    Transform::ContextDelta,
    Transform::Uniform,
];

impl NumberColumnModel {
    /// Creates untrained models.
    pub fn new() -> NumberColumnModel {
        NumberColumnModel {
            min: IntegerModel::new(),
            divisor: IntegerModel::new(),
            max: IntegerModel::new(),
            dictionary_len: IntegerModel::new(),
            dictionary_gaps: IntegerModel::new(),
            transform: [BitModel::UNTRAINED; 8],
            context: IntegerModel::new(),
        }
    }

    /// Codes a column in place. For decoding, `values` must have the column's length, and its
    /// content is ignored.
    pub(crate) fn code_column<C: Coder>(
        &mut self,
        coder: &mut C,
        values: &mut [u64],
        contexts: &[Context],
    ) {
        let min = values.iter().copied().min().unwrap_or(0);
        let min = self.min.code(coder, min);
        let offset = |value: u64| value.saturating_sub(min);
        // A divisor of 0 means that all values equal the minimum.
        let divisor = match values.len() {
            0 | 1 => 0,
            _ => {
                let differences = values.iter().map(|&value| offset(value));
                self.divisor.code(coder, differences.fold(0, gcd))
            }
        };
        for value in values.iter_mut() {
            *value = offset(*value).checked_div(divisor).unwrap_or(0);
        }
        if divisor > 0 {
            self.code_normalized(coder, values, contexts);
        }
        for value in values {
            *value = value.saturating_mul(divisor).saturating_add(min);
        }
    }

    /// Chooses and stores a coding, then codes values whose minimum is 0 and whose greatest common
    /// divisor is 1.
    fn code_normalized<C: Coder>(
        &mut self,
        coder: &mut C,
        values: &mut [u64],
        contexts: &[Context],
    ) {
        let (mut dictionary, mut coding) = (Vec::new(), Coding::PLAIN);
        if !coder.is_decoder() {
            dictionary = build_dictionary(values);
            coding = cheapest_coding(values, &dictionary, contexts);
        }
        let transform_index =
            TRANSFORMS.iter().position(|&transform| transform == coding.transform);
        let transform_index = coder.symbol(&mut self.transform, transform_index.unwrap_or(0), 3);
        let coding = Coding {
            transform: TRANSFORMS.get(transform_index).copied().unwrap_or(Transform::Identity),
            context: self.context.count(coder, coding.context, contexts.len() + 1),
        };
        self.code(coder, coding, &mut dictionary, values, contexts);
    }

    fn code<C: Coder>(
        &mut self,
        coder: &mut C,
        coding: Coding,
        dictionary: &mut Vec<u64>,
        values: &mut [u64],
        contexts: &[Context],
    ) {
        match coding.transform {
            Transform::Dictionary => {
                self.code_dictionary(coder, dictionary);
                code_indices(coder, coding, dictionary, values, contexts);
            }
            Transform::Uniform => code_uniform(coder, &mut self.max, values),
            _ => code_integers(coder, coding, values, contexts),
        }
    }

    /// Codes a sorted dictionary that starts with 0 as the gaps between its entries.
    fn code_dictionary<C: Coder>(&mut self, coder: &mut C, dictionary: &mut Vec<u64>) {
        let length = self.dictionary_len.count(coder, dictionary.len(), MAX_DICTIONARY_LEN);
        dictionary.resize(length, 0);
        let mut previous = 0u64;
        for value in dictionary.iter_mut().skip(1) {
            let gap = self.dictionary_gaps.code(coder, value.wrapping_sub(previous));
            previous = previous.saturating_add(gap);
            *value = previous;
        }
    }
}

/// The sorted distinct values. Empty if there are more than [`MAX_DICTIONARY_LEN`].
pub(crate) fn build_dictionary(values: &[u64]) -> Vec<u64> {
    let mut dictionary = values.to_vec();
    sort_by(&mut dictionary, Ord::cmp);
    dictionary.dedup();
    if dictionary.len() > MAX_DICTIONARY_LEN { Vec::new() } else { dictionary }
}

/// Finds a cheap coding for the first rows. All transforms are tried with the first three contexts,
/// and the two best are then tried with the remaining contexts.
fn cheapest_coding(values: &[u64], dictionary: &[u64], contexts: &[Context]) -> Coding {
    let sample = &values[..values.len().min(SAMPLE_ROWS)];
    let with_cost = |coding: Coding| (cost(coding, sample, dictionary, contexts), coding);
    let mut candidates: Vec<(u64, Coding)> = (0..=2)
        .flat_map(|context| TRANSFORMS.map(|transform| Coding { transform, context }))
        .filter(|coding| is_applicable(*coding, dictionary, contexts))
        .map(with_cost)
        .collect();
    sort_by_key(&mut candidates, |(cost, _)| *cost);
    let best_transforms: Vec<Transform> =
        candidates.iter().take(2).map(|(_, coding)| coding.transform).collect();
    let other_contexts = (3..contexts.len() + 2)
        .flat_map(|context| {
            best_transforms.iter().map(move |&transform| Coding { transform, context })
        })
        .filter(|coding| is_applicable(*coding, dictionary, contexts))
        .map(with_cost);
    let best =
        candidates.first().copied().into_iter().chain(other_contexts).min_by_key(|(cost, _)| *cost);
    best.map_or(Coding::PLAIN, |(_, coding)| coding)
}

/// The approximate cost of a coding, in 256ths of a bit. A dictionary is assumed to cost 4 bits per
/// entry.
fn cost(coding: Coding, sample: &[u64], dictionary: &[u64], contexts: &[Context]) -> u64 {
    let mut estimate = CostEstimator::default();
    let mut sample = sample.to_vec();
    match coding.transform {
        Transform::Dictionary => {
            estimate.cost += dictionary.len() as u64 * (4 << 8);
            code_indices(&mut estimate, coding, dictionary, &mut sample, contexts);
        }
        Transform::Uniform => code_uniform(&mut estimate, &mut IntegerModel::new(), &mut sample),
        _ => code_integers(&mut estimate, coding, &mut sample, contexts),
    }
    estimate.cost
}

/// Whether the coding's context exists and is useful with its transform.
fn is_applicable(coding: Coding, dictionary: &[u64], contexts: &[Context]) -> bool {
    let context_exists = coding.context < contexts.len() + 2;
    context_exists
        && match coding.transform {
            Transform::Dictionary => !dictionary.is_empty(),
            Transform::Identity => coding.context != 1,
            Transform::Delta => true,
            Transform::ContextDelta => coding.context > 1,
            Transform::Uniform => coding.context == 0,
        }
}

/// Codes each value as a dictionary index, with a separate bit tree for each context symbol.
fn code_indices<C: Coder>(
    coder: &mut C,
    coding: Coding,
    dictionary: &[u64],
    values: &mut [u64],
    contexts: &[Context],
) {
    let bits = index_bits(dictionary.len());
    let mut trees = vec![Vec::new(); MAX_CONTEXTS];
    let mut previous = 0;
    for (row, value) in values.iter_mut().enumerate() {
        let Some(tree) = trees.get_mut(coding.context_of(row, previous, contexts)) else {
            continue;
        };
        if tree.is_empty() {
            tree.resize(1 << bits, BitModel::UNTRAINED);
        }
        let index = dictionary.binary_search(value).unwrap_or(0);
        let index = coder.symbol(tree, index, bits);
        previous = index as u64;
        *value = dictionary.get(index).copied().unwrap_or(0);
    }
}

/// Codes the values or their differences, with a separate model for each context symbol.
fn code_integers<C: Coder>(
    coder: &mut C,
    coding: Coding,
    values: &mut [u64],
    contexts: &[Context],
) {
    // The model and the last value for each context symbol, allocated on first use.
    let mut models: Vec<Option<(Box<IntegerModel>, u64)>> = vec![None; MAX_CONTEXTS];
    let mut previous = 0;
    for (row, value) in values.iter_mut().enumerate() {
        let Some(slot) = models.get_mut(coding.context_of(row, previous, contexts)) else {
            continue;
        };
        let (model, last) = slot.get_or_insert_with(|| (Box::new(IntegerModel::new()), 0));
        let base = match coding.transform {
            Transform::Delta => previous,
            Transform::ContextDelta => *last,
            Transform::Identity | Transform::Dictionary | Transform::Uniform => {
                *value = model.code(coder, *value);
                continue;
            }
        };
        let difference = model.code(coder, zigzag(value.wrapping_sub(base).cast_signed()));
        *value = base.wrapping_add(unzigzag(difference).cast_unsigned());
        (previous, *last) = (*value, *value);
    }
}

/// Codes the maximum, and then each value with a uniform distribution up to it.
fn code_uniform<C: Coder>(coder: &mut C, max_model: &mut IntegerModel, values: &mut [u64]) {
    let max = max_model.code(coder, values.iter().copied().max().unwrap_or(0));
    for value in values {
        *value = coder.uniform(*value, max);
    }
}

impl Coding {
    const PLAIN: Coding = Coding { transform: Transform::Identity, context: 0 };

    /// The index of the model for `row`. `previous` is the previous row's value or dictionary
    /// index.
    fn context_of(self, row: usize, previous: u64, contexts: &[Context]) -> usize {
        let symbol = match self.context {
            0 => 0,
            1 => usize::try_from(previous).unwrap_or(MAX_CONTEXTS),
            column => {
                let context = contexts.get(column - 2);
                context.and_then(|context| context.get(row)).copied().unwrap_or(0) as usize
            }
        };
        symbol.min(MAX_CONTEXTS - 1)
    }
}

/// The number of bits needed for an index below `count`.
fn index_bits(count: usize) -> u32 {
    usize::BITS - count.saturating_sub(1).leading_zeros()
}

/// Zigzag encoding: 0, −1, 1, −2, …
fn zigzag(difference: i64) -> u64 {
    (difference << 1 ^ difference >> 63).cast_unsigned()
}

fn unzigzag(number: u64) -> i64 {
    (number >> 1).cast_signed() ^ -(number & 1).cast_signed()
}

/// The greatest common divisor.
fn gcd(mut a: u64, mut b: u64) -> u64 {
    while b > 0 {
        (a, b) = (b, a % b);
    }
    a
}
