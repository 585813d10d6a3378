//! The step budget of a restart check. A step is about one comparison of a VM with a host.
//!
//! Every check gets a base amount, so that its result does not depend on the searches before it. It gets more only if
//! that lets it finish. Inside a search, the steps count against the request's budget, which also limits the extension.

use headroom_solver::packing::budget as request;

/// The base amount for all simulations of one check.
const BASE_STEPS: u64 = 30_000_000;
/// A check that can finish may take this multiple of the base amount.
const MAX_EXTENSION: u64 = 5;
/// The steps that one check may spend searching for an order that strands a VM.
const MAX_SEARCH_STEPS: u64 = 300_000;
/// The same for each count of the headroom. An order search that takes more rarely decides.
const HEADROOM_SEARCH_STEPS: u64 = 25_000;
/// A `long` search budget multiplies all limits by this, as it does the request's budget.
pub(super) const LONG_FACTOR: u64 = 4;
/// This many steps count as one of the request's budget.
pub(super) const STEPS_PER_REQUEST_STEP: u64 = 32;

/// The steps used so far, and their limits.
#[derive(Debug, Clone)]
pub struct Budget {
    pub(super) used: u64,
    search_steps: u64,
    factor: u64,
    limit: u64,
    extended_limit: u64,
}

impl Default for Budget {
    fn default() -> Budget {
        Budget::new(false)
    }
}

impl Budget {
    pub(super) fn new(is_long: bool) -> Budget {
        let factor = if is_long { LONG_FACTOR } else { 1 };
        Budget {
            used: 0,
            search_steps: 0,
            factor,
            limit: factor * BASE_STEPS,
            extended_limit: factor * BASE_STEPS * MAX_EXTENSION,
        }
    }

    /// A budget that allows only this many steps of searching for an order that strands a VM.
    pub(super) fn with_search_steps(steps: u64) -> Budget {
        Budget { search_steps: MAX_SEARCH_STEPS.saturating_sub(steps), ..Budget::default() }
    }

    /// The budget for a placement with this many new VMs. The first one decides a status, so it gets the full search.
    pub(super) fn for_additions(count: usize, is_long: bool) -> Budget {
        if is_long || count <= 1 {
            Budget::new(is_long)
        } else {
            Budget::with_search_steps(HEADROOM_SEARCH_STEPS)
        }
    }

    /// Runs one trial of a search on the request's budget.
    pub(super) fn for_trial<T>(is_long: bool, work: impl FnOnce(&mut Budget) -> T) -> T {
        let mut budget = Budget::new(is_long);
        let available = request::remaining().saturating_mul(STEPS_PER_REQUEST_STEP);
        budget.extended_limit = available.clamp(budget.limit, budget.extended_limit);
        let result = work(&mut budget);
        request::spend(budget.used / STEPS_PER_REQUEST_STEP);
        result
    }

    /// The rest of the base amount, for the next number of failures. With `max_steps`, it is at most
    /// that and has no extension.
    pub(super) fn continued(&self, max_steps: Option<u64>) -> Budget {
        let base = self.factor * BASE_STEPS;
        let (limit, extended_limit) = match max_steps {
            Some(steps) => (base.min(self.used + steps), base.min(self.used + steps)),
            None => (base, base * MAX_EXTENSION),
        };
        Budget { limit, extended_limit, ..*self }
    }

    /// Whether enough steps were used to estimate the remaining ones.
    pub(super) fn has_estimate(&self, used_before: u64) -> bool {
        self.used - used_before >= self.limit.saturating_sub(used_before) / 8
    }

    /// Grants the extension if it covers the steps that are still expected. Early estimates are ignored.
    pub(super) fn extend_for(&mut self, steps: u64) {
        if (self.limit / 2..=self.limit).contains(&self.used) && self.can_cover(steps) {
            self.limit = self.extended_limit;
        }
    }

    /// Whether this many more steps fit, with the extension.
    pub(super) fn can_cover(&self, steps: u64) -> bool {
        self.used.saturating_add(steps) <= self.extended_limit
    }

    /// Counts steps. Returns `None` if the budget is exhausted.
    pub(super) fn spend(&mut self, steps: usize) -> Option<()> {
        self.used = self.used.saturating_add(steps as u64);
        request::tally(steps as u64);
        (!self.is_spent()).then_some(())
    }

    /// Counts steps of a search. Returns `None` if the total budget or the search budget is
    /// exhausted.
    pub(super) fn spend_on_search(&mut self, steps: usize) -> Option<()> {
        self.search_steps = self.search_steps.saturating_add(steps as u64);
        self.spend(steps).filter(|()| self.search_steps <= self.factor * MAX_SEARCH_STEPS)
    }

    pub(super) fn is_spent(&self) -> bool {
        self.used > self.limit
    }
}
