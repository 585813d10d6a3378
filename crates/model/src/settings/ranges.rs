//! Ranges of time estimates, by quasi-Monte Carlo sampling of the uncertain inputs.
//!
//! Each input has a range ([`super::priors`]) whose median is its likely value. A time is calculated once with the
//! likely values, which every schedule and table shows, and again for [`DRAWS`] samples of all inputs. The range
//! runs from the 10th to the 90th percentile.
//!
//! The samples are points of the Sobol sequence with the direction numbers of Joe and Kuo (2008). They cover each
//! range evenly, are uncorrelated and are deterministic.
//!
//! Event simulations, such as a maintenance window or a mass restart, are too slow for 32 samples. They run one
//! good and one bad case instead. In these, all inputs deviate together, by an amount that approximates the sampled
//! percentiles.
//!
//! Invariant: a range contains its likely time, and the same plan always gives the same range.

use std::sync::LazyLock;
use std::time::Duration;

pub use super::priors::UncertainInput;
use super::priors::{FRESH_BOOT_MEMORY, INPUT_COUNT, PRIORS, memory_in_use_prior};
use crate::model::WorkloadProfile;
use crate::settings::Setting;
use crate::units::{BitRate, ByteRate, Memory, Percent, seconds};

/// The number of samples.
pub const DRAWS: usize = 32;
/// The number of samples below the 10th percentile, and above the 90th.
const TAIL_SAMPLES: usize = DRAWS / 10;
/// The quantile of each input in the good case of an event simulation.
const GOOD_QUANTILE: f64 = 0.2;

/// The Sobol direction numbers, with a row for each variant of [`UncertainInput`].
const DIRECTIONS: [[u8; 5]; INPUT_COUNT] = [
    [16, 8, 4, 2, 1],
    [16, 24, 20, 30, 17],
    [16, 24, 12, 18, 29],
    [16, 24, 4, 10, 31],
    [16, 8, 4, 22, 31],
    [16, 8, 12, 6, 25],
    [16, 24, 20, 26, 11],
    [16, 8, 20, 10, 17],
    [16, 8, 20, 10, 5],
    [16, 8, 28, 22, 19],
    [16, 8, 20, 2, 1],
    [16, 8, 4, 6, 11],
    [16, 24, 20, 10, 31],
    [16, 24, 12, 18, 7],
    [16, 8, 4, 30, 21],
    [16, 24, 4, 26, 27],
    [16, 8, 4, 30, 7],
    [16, 24, 4, 30, 13],
    [16, 8, 20, 10, 19],
    [16, 24, 28, 22, 23],
    [16, 24, 28, 26, 13],
];

/// A time estimate with its range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Range {
    /// The 10th percentile.
    pub low: Duration,
    /// The time with every input at its likely value.
    pub likely: Duration,
    /// The 90th percentile. `None` if more than 10% of the samples never finish.
    pub high: Option<Duration>,
}

/// One sample of all inputs, as a quantile of each range.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Case {
    quantiles: [f64; INPUT_COUNT],
    /// The factor of each input, for a default and for an entered value.
    factors: [[f64; 2]; INPUT_COUNT],
}

/// The samples, shared by all estimates.
static SAMPLES: LazyLock<Vec<Case>> = LazyLock::new(|| (0..DRAWS).map(Case::draw).collect());

impl Case {
    /// The case in which every input has its likely value.
    pub const LIKELY: Case =
        Case { quantiles: [0.5; INPUT_COUNT], factors: [[1.0; 2]; INPUT_COUNT] };

    /// Creates a case from the quantile of each input, and precomputes the factors.
    fn from_quantiles(quantiles: [f64; INPUT_COUNT]) -> Case {
        let mut case = Case::LIKELY;
        case.quantiles = quantiles;
        for ((factors, priors), quantile) in case.factors.iter_mut().zip(&PRIORS).zip(quantiles) {
            if quantile != 0.5 {
                *factors = priors.each_ref().map(|prior| prior.factor(quantile));
            }
        }
        case
    }

    /// The optimistic case, in which every input deviates toward shorter times.
    pub fn good() -> Case {
        Case::from_quantiles(PRIORS.each_ref().map(|[prior, _]| {
            if prior.more_is_better { 1.0 - GOOD_QUANTILE } else { GOOD_QUANTILE }
        }))
    }

    /// The pessimistic case, in which every input deviates toward longer times.
    pub fn bad() -> Case {
        Case::good().opposite()
    }

    /// The case with every quantile mirrored around the median.
    pub fn opposite(&self) -> Case {
        Case::from_quantiles(self.quantiles.map(|quantile| 1.0 - quantile))
    }

    /// Returns the Sobol point at `index`, which must be less than [`DRAWS`].
    pub fn draw(index: usize) -> Case {
        Case::from_quantiles(DIRECTIONS.map(|directions| {
            // Each coordinate is the XOR of the direction numbers that the bits of `index` select.
            let bits = directions.iter().enumerate();
            let set_bits = bits.filter(|(bit, _)| index >> bit & 1 == 1);
            let point = set_bits.fold(0, |point, (_, direction)| point ^ direction);
            (f64::from(point) + 0.5) / DRAWS as f64
        }))
    }

    /// All samples.
    pub fn draws() -> impl Iterator<Item = &'static Case> {
        SAMPLES.iter()
    }

    /// The case with `input` at this quantile and all other inputs at their likely values.
    pub fn only(input: UncertainInput, quantile: f64) -> Case {
        let mut quantiles = Case::LIKELY.quantiles;
        quantiles[input as usize] = quantile;
        Case::from_quantiles(quantiles)
    }

    /// The quantile of an input.
    pub fn quantile(&self, input: UncertainInput) -> f64 {
        self.quantiles[input as usize]
    }

    /// The factor of an input, relative to its likely value.
    pub fn factor(&self, input: UncertainInput, is_entered: bool) -> f64 {
        self.factors[input as usize][usize::from(is_entered)]
    }

    /// Scales a duration by this case's factor for `input`.
    pub fn time(&self, input: UncertainInput, likely: Duration, is_entered: bool) -> Duration {
        match self.factor(input, is_entered) {
            1.0 => likely,
            factor => seconds(likely.as_secs_f64() * factor),
        }
    }

    /// The memory in use of a VM with a general workload.
    pub fn memory_in_use(&self, likely: Memory, is_entered: bool) -> Memory {
        if is_entered {
            self.memory(UncertainInput::MemoryInUse, likely, true)
        } else {
            self.default_memory_in_use(likely, WorkloadProfile::General)
        }
    }

    /// The memory in use where it is not entered. It is never less than that of a freshly booted guest.
    pub fn default_memory_in_use(&self, likely: Memory, workload: WorkloadProfile) -> Memory {
        let factor =
            memory_in_use_prior(workload).factor(self.quantile(UncertainInput::MemoryInUse));
        Memory::from_kib((likely.kib() as f64 * factor) as u64).max(FRESH_BOOT_MEMORY.min(likely))
    }

    /// Scales an amount of memory by this case's factor for `input`.
    pub fn memory(&self, input: UncertainInput, likely: Memory, is_entered: bool) -> Memory {
        match self.factor(input, is_entered) {
            1.0 => likely,
            factor => Memory::from_kib((likely.kib() as f64 * factor) as u64),
        }
    }

    /// Scales a throughput by this case's factor for `input`. Rounding up keeps a positive rate
    /// positive.
    pub fn rate(&self, input: UncertainInput, likely: ByteRate, is_entered: bool) -> ByteRate {
        match self.factor(input, is_entered) {
            1.0 => likely,
            factor => {
                let bytes = likely.bytes_per_second() as f64 * factor;
                ByteRate::from_bytes_per_second(bytes.ceil() as u64)
            }
        }
    }

    /// Scales an entered connection speed by this case's factor for `input`.
    pub fn speed(&self, input: UncertainInput, likely: BitRate) -> BitRate {
        let bits = likely.bits_per_second() as f64 * self.factor(input, true);
        BitRate::from_bits_per_second(bits as u64)
    }

    /// Samples an unspecified connection speed by geometric interpolation between `likely` and the
    /// `[lowest, highest]` observed speed.
    pub fn speed_between(
        &self,
        input: UncertainInput,
        likely: BitRate,
        bounds: [BitRate; 2],
    ) -> BitRate {
        let deviation = 2.0 * self.quantile(input) - 1.0;
        let bound = if deviation < 0.0 { bounds[0].min(likely) } else { bounds[1].max(likely) };
        let [likely, bound] = [likely, bound].map(|speed| speed.bits_per_second() as f64);
        let bits = likely * libm::pow(bound / likely.max(1.0), deviation.abs());
        BitRate::from_bits_per_second(bits as u64)
    }

    /// Scales a compression ratio, but not below 100%. Disabled compression stays disabled.
    pub fn ratio(&self, setting: Setting<Percent>) -> Percent {
        let factor = self.factor(UncertainInput::Compression, !setting.is_default());
        if setting.value > Percent::HUNDRED {
            let ratio = (setting.value.hundredths() as f64 * factor) as u64;
            Percent::from_hundredths(ratio).max(Percent::HUNDRED)
        } else {
            setting.value
        }
    }

    /// Scales a storage throughput.
    pub fn storage(&self, setting: Setting<ByteRate>) -> ByteRate {
        self.rate(UncertainInput::Storage, setting.value, !setting.is_default())
    }

    /// Scales a numeric setting by this case's factor for `input`.
    pub fn number(&self, input: UncertainInput, setting: Setting<u32>) -> f64 {
        f64::from(setting.value) * self.factor(input, !setting.is_default())
    }
}

impl Range {
    /// A time that is known exactly.
    pub fn exact(time: Duration) -> Range {
        Range { low: time, likely: time, high: Some(time) }
    }

    /// Evaluates `time` for every sample, and returns the resulting range.
    pub fn from_fn(time: impl Fn(&Case) -> Duration) -> Range {
        let draws = Case::draws().map(|case| Some(time(case)));
        Range::from_draws(time(&Case::LIKELY), draws)
    }

    /// The range of a duration that is itself an uncertain input.
    pub fn for_input(input: UncertainInput, likely: Duration, is_entered: bool) -> Range {
        Range::from_fn(|case| case.time(input, likely, is_entered))
    }

    /// A range from the likely time and the samples. A sample of `None` never finishes.
    pub fn from_draws(
        likely: Duration,
        draws: impl IntoIterator<Item = Option<Duration>>,
    ) -> Range {
        let draws = draws.into_iter();
        let draws = draws.map(|time| time.unwrap_or(Duration::MAX));
        let mut times: Vec<Duration> = draws.chain([likely]).collect();
        // This runs for every VM, so it uses the faster standard sort.
        crate::base::sorting::sort_by(&mut times, Ord::cmp);
        let last = times.len() - 1;
        let finite_at =
            |index: usize| times.get(index).copied().filter(|time| *time < Duration::MAX);
        let low = finite_at(TAIL_SAMPLES.min(last)).unwrap_or(likely);
        Range::around(likely, low, finite_at(last.saturating_sub(TAIL_SAMPLES)))
    }

    /// A range from a good and a bad case, widened to include the likely time. With shared resources, less work can
    /// still finish later.
    pub fn around(likely: Duration, good: Duration, bad: Option<Duration>) -> Range {
        Range { low: good.min(likely), likely, high: bad.map(|bad| bad.max(likely)) }
    }

    /// The range of two consecutive durations, added bound by bound.
    pub fn plus(self, other: Range) -> Range {
        Range {
            low: self.low.saturating_add(other.low),
            likely: self.likely.saturating_add(other.likely),
            high: self.high.zip(other.high).map(|(a, b)| a.saturating_add(b)),
        }
    }

    /// The weighted mean of two ranges. `weight`, from 0 to 1, applies to `other`.
    pub fn mixed(self, other: Range, weight: f64) -> Range {
        let mean = |a: Duration, b: Duration| a.mul_f64(1.0 - weight) + b.mul_f64(weight);
        Range {
            low: mean(self.low, other.low),
            likely: mean(self.likely, other.likely),
            high: self.high.zip(other.high).map(|(a, b)| mean(a, b)),
        }
    }

    /// Maps the low, likely and high times, each with its own case.
    pub fn map(self, transform: impl Fn(&Case, Duration) -> Duration) -> Range {
        Range {
            low: transform(&Case::good(), self.low),
            likely: transform(&Case::LIKELY, self.likely),
            high: self.high.map(|high| transform(&Case::bad(), high)),
        }
    }
}
