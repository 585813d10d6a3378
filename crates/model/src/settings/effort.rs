//! Deterministic step budgets for the searches.

use crate::model::{Plan, SearchBudget};
use crate::settings::EffectivePolicy;

/// A limit on failure sets that covers all 2,016 pairs of 64 hosts, but not their 41,664 triples.
const SETS_FOR_PAIRS: u64 = 4_000;

/// The work limits of the searches. They count steps, not time, so results are the same on every
/// machine.
///
/// `samples`, `counts` and `explains` are switches, and `failures` is a minimum. Every other field
/// is a maximum.
///
/// | Preset | Use |
/// |---|---|
/// | [`Effort::INTERACTIVE`] | A provisional result while the user types |
/// | [`Effort::BRIEF`] | The trial plans of a what-if, with more failure sets than `INTERACTIVE` |
/// | [`Effort::QUICK`] | Secondary searches, such as for a blocking rule, with a longer placement search than `INTERACTIVE` |
/// | [`Effort::THOROUGH`] | The final result, with the highest limits |
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Effort {
    /// Failure sets tested for each number of failures.
    pub sets: u64,
    /// Whether to sample failure sets when there are too many. Sampling can only find a failure.
    pub samples: bool,
    /// Steps of the exhaustive search for each failure set.
    pub steps: u64,
    /// Heuristics tried to pack a nearly full cluster, after the quick ones have failed.
    pub tries: u32,
    /// Swaps tried to free capacity for one more VM.
    pub exchanges: u64,
    /// Rounds of pattern generation when bounds and heuristics leave a case undecided. A pattern is
    /// a combination of VMs that fits on one host.
    pub rounds: u32,
    /// States that each pattern search may enumerate after its first attempt reaches its limit.
    pub states: u64,
    /// Steps of the exhaustive search over all placements, in small clusters.
    pub joint_steps: u64,
    /// The number of failures to examine even if a smaller number already fails.
    pub failures: u32,
    /// Whether to count the failing scenarios beyond the target, instead of stopping at the first.
    pub counts: bool,
    /// Whether to spend extra time on a readable proof instead of an exhaustive one.
    pub explains: bool,
}

impl Effort {
    /// A budget that fits into one display frame for ordinary plans.
    pub const INTERACTIVE: Effort = Effort {
        sets: 300,
        samples: false,
        steps: 2_000,
        tries: 3,
        exchanges: 200_000,
        rounds: 0,
        states: 0,
        joint_steps: 2_000,
        failures: 1,
        counts: true,
        explains: true,
    };

    /// The budget for the trial plans of a what-if. It covers all 2,016 pairs of 64 hosts.
    pub const BRIEF: Effort = Effort { sets: SETS_FOR_PAIRS, counts: false, ..Effort::INTERACTIVE };

    /// The budget for secondary searches, which decides the cases that patterns solve quickly.
    pub const QUICK: Effort = Effort {
        sets: 300,
        samples: false,
        steps: 2_000,
        tries: 12,
        exchanges: 1_000_000,
        rounds: 30,
        states: 200_000,
        joint_steps: 2_000,
        failures: 1,
        counts: true,
        explains: true,
    };

    /// The budget for final results. It covers all 41,664 triples of 64 hosts.
    pub const THOROUGH: Effort = Effort {
        sets: 50_000,
        samples: true,
        steps: 20_000,
        tries: 40,
        exchanges: 4_000_000,
        rounds: 60,
        states: 6_000_000,
        joint_steps: 50_000,
        failures: 3,
        counts: true,
        explains: true,
    };

    /// [`Effort::THOROUGH`], scaled by the plan's search budget.
    pub fn thorough(plan: &Plan) -> Effort {
        let budget = EffectivePolicy::from_plan(plan).search_budget.value;
        Effort::THOROUGH.for_budget(budget)
    }

    /// Reduces this budget to what decides the plan's failure target.
    ///
    /// For a target of up to two failures, it allows at most enough failure sets for all pairs of 64
    /// hosts, and no sampling. For a higher target, it keeps this budget's sets and sampling.
    pub fn to_decide(self, plan: &Plan) -> Effort {
        let beyond_pairs = EffectivePolicy::from_plan(plan).tolerate.value > 2;
        let max_sets = if beyond_pairs { u64::MAX } else { SETS_FOR_PAIRS };
        Effort {
            sets: self.sets.min(max_sets),
            samples: self.samples && beyond_pairs,
            steps: self.steps,
            tries: 0,
            ..self.at_most(Effort::INTERACTIVE)
        }
    }

    /// The factor on the numbers of VM kinds, host classes and units that the expensive searches accept.
    ///
    /// `rounds` measures how far this budget is scaled beyond [`Effort::THOROUGH`]. Cost is taken to be
    /// quadratic in size, so 16 times the rounds give a factor of 4. The factor is at least 1.
    pub fn breadth(self) -> usize {
        (self.rounds / Effort::THOROUGH.rounds).max(1).isqrt() as usize
    }

    /// Returns the field-by-field minimum of two budgets.
    pub fn at_most(self, other: Effort) -> Effort {
        Effort {
            sets: self.sets.min(other.sets),
            samples: self.samples && other.samples,
            steps: self.steps.min(other.steps),
            tries: self.tries.min(other.tries),
            exchanges: self.exchanges.min(other.exchanges),
            rounds: self.rounds.min(other.rounds),
            states: self.states.min(other.states),
            joint_steps: self.joint_steps.min(other.joint_steps),
            failures: self.failures.min(other.failures),
            counts: self.counts && other.counts,
            explains: self.explains && other.explains,
        }
    }

    /// Scales every count by the search budget.
    pub fn for_budget(self, budget: SearchBudget) -> Effort {
        let scaled = |count: u64| match budget {
            SearchBudget::Short => count / 4,
            SearchBudget::Usual => count,
            SearchBudget::Long => count.saturating_mul(16),
        };
        let scaled_u32 = |count: u32| u32::try_from(scaled(u64::from(count))).unwrap_or(u32::MAX);
        Effort {
            sets: scaled(self.sets),
            steps: scaled(self.steps),
            tries: scaled_u32(self.tries),
            exchanges: scaled(self.exchanges),
            rounds: scaled_u32(self.rounds),
            states: scaled(self.states),
            joint_steps: scaled(self.joint_steps),
            ..self
        }
    }
}
