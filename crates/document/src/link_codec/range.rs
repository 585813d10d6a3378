//! A binary arithmetic coder with adaptive probabilities.
//!
//! Each bit narrows an interval within 0..2^32 in proportion to the bit's probability. Leading
//! bytes are written as soon as both ends of the interval agree on them. A well-predicted bit costs
//! almost nothing.
//!
//! Encoding, decoding and cost estimation share one code path. A [`Coder`] is given each bit and
//! returns the actual one. An encoder returns its input, and a decoder ignores it and returns the
//! bit that it read.
//!
//! Invariant: probabilities are integers that depend only on earlier bits, so the encoder and the
//! decoder compute the same intervals on every platform.
//!
//! Source: Witten, Neal and Cleary, Arithmetic Coding for Data Compression (CACM 1987), in the
//! carryless binary form; estimates of probabilities after Krichevsky and Trofimov.

/// An encoder, decoder or cost estimator. Each coding method returns the value that was written or
/// read.
pub trait Coder {
    /// Codes a bit that is 1 with probability `p_one / 65,536`.
    fn code_bit(&mut self, p_one: u32, bit: bool) -> bool;

    /// Whether this is a decoder, which ignores the values passed to it.
    fn is_decoder(&self) -> bool {
        false
    }

    /// Codes a bit with the model's probability, and updates the model.
    fn bit(&mut self, model: &mut BitModel, bit: bool) -> bool {
        let bit = self.code_bit(u32::from(model.p_one), bit);
        model.update(bit);
        bit
    }

    /// Codes the lowest `bits` bits of `value` without compression.
    fn raw(&mut self, value: u64, bits: u32) -> u64 {
        (0..bits).rev().fold(0, |result, position| {
            result << 1 | u64::from(self.code_bit(1 << 15, value >> position & 1 == 1))
        })
    }

    /// Codes a number that is uniformly distributed in `0..=max`.
    fn uniform(&mut self, value: u64, max: u64) -> u64 {
        let mut result = 0;
        for position in (0..u64::BITS - max.leading_zeros()).rev() {
            // Count the remaining candidates that have a 0 and a 1 at this position.
            let (zeros, remaining) = (1 << position, (max - result).saturating_add(1));
            let ones = remaining.saturating_sub(zeros).min(zeros);
            // Reduce the counts to 40 bits, so that scaling by 65,536 cannot overflow.
            let shift = (position + 1).saturating_sub(40);
            let p_one = ((ones >> shift) << 16) / ((zeros >> shift) + (ones >> shift));
            if ones > 0 && self.code_bit(p_one.max(1) as u32, (value >> position) & 1 == 1) {
                result += zeros;
            }
        }
        result
    }

    /// Codes a symbol of `bits` bits, highest first. `tree` is a binary tree of `2^bits` models in
    /// heap order, with one for each prefix.
    fn symbol(&mut self, tree: &mut [BitModel], value: usize, bits: u32) -> usize {
        let mut node = 1;
        for position in (0..bits).rev() {
            let bit = value >> position & 1 == 1;
            let bit = match tree.get_mut(node) {
                Some(model) => self.bit(model, bit),
                None => self.code_bit(1 << 15, bit),
            };
            node = node << 1 | usize::from(bit);
        }
        node - (1 << bits)
    }
}

/// An adaptive estimate of the probability that the next bit is 1.
#[derive(Debug, Clone, Copy)]
pub struct BitModel {
    /// The probability of a 1, in 65,536ths.
    p_one: u16,
    /// The number of bits observed, capped at [`MAX_HISTORY`].
    seen: u16,
}

/// The number of observations after which the estimate becomes an exponential moving average.
const MAX_HISTORY: u16 = 1000;
/// The lowest probability of either bit value, in 65,536ths.
const MIN_PROBABILITY: i32 = 24;

impl BitModel {
    /// The initial model, in which both bit values are equally likely.
    pub(crate) const UNTRAINED: BitModel = BitModel { p_one: 1 << 15, seen: 0 };

    /// Whether the model has observed any bit.
    pub(crate) fn is_trained(self) -> bool {
        self.seen > 0
    }

    fn update(&mut self, bit: bool) {
        let target = if bit { 65_536 - MIN_PROBABILITY } else { MIN_PROBABILITY };
        let p_one = i32::from(self.p_one);
        // Move toward the observed bit by 1 / (seen + 1.5), an incremental estimator in the style
        // of Krichevsky and Trofimov.
        let p_one = p_one + (target - p_one) * 2 / (2 * i32::from(self.seen) + 3);
        self.p_one = p_one as u16;
        self.seen = (self.seen + 1).min(MAX_HISTORY);
    }
}

/// Encodes bits into bytes. The current interval is `low..=high`.
pub struct Encoder {
    low: u32,
    high: u32,
    bytes: Vec<u8>,
}

impl Encoder {
    /// Creates an encoder with empty output.
    pub fn new() -> Encoder {
        Encoder { low: 0, high: u32::MAX, bytes: Vec::new() }
    }

    /// The shortest byte string that encodes the bits.
    pub fn finish(mut self) -> Vec<u8> {
        // Find the value in the final interval that needs the fewest bytes.
        for byte_count in 0..=4u32 {
            let step = 1u64 << (32 - 8 * byte_count);
            let code = u64::from(self.low).next_multiple_of(step);
            if code <= u64::from(self.high) {
                let last = (code as u32).to_be_bytes();
                self.bytes.extend_from_slice(&last[..byte_count as usize]);
                break;
            }
        }
        // The decoder pads its input with zeros, so trailing zeros are redundant.
        while self.bytes.last() == Some(&0) {
            self.bytes.pop();
        }
        self.bytes
    }
}

impl Coder for Encoder {
    fn code_bit(&mut self, p_one: u32, bit: bool) -> bool {
        narrow(&mut self.low, &mut self.high, p_one, |_| bit);
        while (self.low ^ self.high) >> 24 == 0 {
            self.bytes.push((self.high >> 24) as u8);
            self.low <<= 8;
            self.high = self.high << 8 | 255;
        }
        bit
    }
}

/// Decodes bits. The input is treated as if it were followed by zero bytes.
pub struct Decoder<'a> {
    low: u32,
    high: u32,
    /// The current four bytes of input, which lie within `low..=high`.
    code: u32,
    rest: &'a [u8],
}

impl<'a> Decoder<'a> {
    /// Creates a decoder for the output of [`Encoder::finish`].
    pub fn new(bytes: &'a [u8]) -> Decoder<'a> {
        let mut decoder = Decoder { low: 0, high: u32::MAX, code: 0, rest: bytes };
        for _ in 0..4 {
            decoder.take_byte();
        }
        decoder
    }

    fn take_byte(&mut self) {
        let byte = match self.rest.split_first() {
            Some((&byte, rest)) => {
                self.rest = rest;
                byte
            }
            None => 0,
        };
        self.code = self.code << 8 | u32::from(byte);
    }
}

impl Coder for Decoder<'_> {
    fn is_decoder(&self) -> bool {
        true
    }

    fn code_bit(&mut self, p_one: u32, _: bool) -> bool {
        let code = self.code;
        let bit = narrow(&mut self.low, &mut self.high, p_one, |split| code <= split);
        while (self.low ^ self.high) >> 24 == 0 {
            self.low <<= 8;
            self.high = self.high << 8 | 255;
            self.take_byte();
        }
        bit
    }
}

/// A coder that discards its bits, for training the models.
pub struct Trainer;

impl Coder for Trainer {
    fn code_bit(&mut self, _: u32, bit: bool) -> bool {
        bit
    }
}

/// A coder that estimates the encoded size without producing output.
#[derive(Default)]
pub struct CostEstimator {
    /// The estimated size, in 256ths of a bit.
    pub cost: u64,
}

impl Coder for CostEstimator {
    fn code_bit(&mut self, p_one: u32, bit: bool) -> bool {
        self.cost += bit_cost(if bit { p_one } else { 65_536 - p_one });
        bit
    }
}

/// Computes −log₂(`probability` / 65,536) in 256ths of a bit, approximating log₂(1 + x) as x +
/// 0.34·x·(1 − x).
fn bit_cost(probability: u32) -> u64 {
    let exponent = probability.max(1).ilog2();
    let fraction = (u64::from(probability) << 8 >> exponent) - 256;
    let correction = (88 * fraction * (256 - fraction)) >> 16;
    u64::from(16 - exponent) * 256 - fraction - correction
}

/// Splits the interval according to `p_one`, and keeps the lower part for a 1 or the upper part for
/// a 0. `choose_bit` receives the split point and supplies the bit, which is returned.
fn narrow(low: &mut u32, high: &mut u32, p_one: u32, choose_bit: impl FnOnce(u32) -> bool) -> bool {
    let range = u64::from(*high - *low);
    let split = *low + ((range * u64::from(p_one)) >> 16) as u32;
    let bit = choose_bit(split);
    if bit {
        *high = split;
    } else {
        *low = split + 1;
    }
    bit
}
