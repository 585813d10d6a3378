//! Reports import progress as a fraction, in steps of 1%.
//!
//! No clock is used, so there are at most 100 reports on any machine.

/// Tracks the progress of a task that consists of consecutive steps.
pub struct Progress<'a> {
    callback: &'a mut dyn FnMut(f64),
    /// The percentage reported so far.
    reported_percent: u32,
    /// The fraction of the task at which the current step starts.
    step_start: f64,
    /// The fraction at which the current step ends. `None` if the task is a single step.
    step_end: Option<f64>,
}

impl<'a> Progress<'a> {
    /// Starts at zero. `callback` is called with increasing fractions.
    pub fn new(callback: &'a mut dyn FnMut(f64)) -> Progress<'a> {
        Progress { callback, reported_percent: 0, step_start: 0.0, step_end: None }
    }

    /// Finishes the current step and starts one that ends at the fraction `step_end` of the task.
    pub fn step_until(&mut self, step_end: f64) {
        self.step_start = self.step_end.unwrap_or(0.0);
        self.step_end = Some(step_end.max(self.step_start).min(1.0));
        self.report(0, 1);
    }

    /// Reports that `done` of the step's `total` items are finished. A step without items is
    /// complete.
    pub fn report(&mut self, done: u64, total: u64) {
        let fraction = match total {
            0 => 1.0,
            total => done.min(total) as f64 / total as f64,
        };
        let step_end = self.step_end.unwrap_or(1.0);
        let percent = ((self.step_start + (step_end - self.step_start) * fraction) * 100.0) as u32;
        if percent > self.reported_percent {
            self.reported_percent = percent;
            (self.callback)(f64::from(percent) / 100.0);
        }
    }
}

/// Reports progress by the number of rows read.
pub(crate) struct RowProgress<'p, 't> {
    pub(crate) progress: &'p mut Progress<'t>,
    pub(crate) done: u64,
    pub(crate) total: u64,
}

impl RowProgress<'_, '_> {
    pub(crate) fn advance(&mut self) {
        self.done += 1;
        self.progress.report(self.done, self.total);
    }
}

#[cfg(test)]
mod tests {
    use super::Progress;

    fn record_progress(work: impl FnOnce(&mut Progress<'_>)) -> Vec<f64> {
        let mut fractions = Vec::new();
        work(&mut Progress::new(&mut |fraction| fractions.push(fraction)));
        fractions
    }

    #[test]
    fn progress_is_monotonic_across_steps() {
        let fractions = record_progress(|progress| {
            progress.step_until(0.25);
            (0..=4).for_each(|done| progress.report(done, 4));
            progress.step_until(0.75);
            progress.report(1, 2);
            progress.report(0, 2);
            progress.step_until(1.0);
            progress.report(9, 0);
        });
        assert_eq!(fractions, [0.06, 0.12, 0.18, 0.25, 0.5, 0.75, 1.0]);
    }

    #[test]
    fn reports_at_most_a_hundred_times() {
        let fractions = record_progress(|progress| {
            (0..=1_000_000).for_each(|done| progress.report(done, 1_000_000))
        });
        assert_eq!((fractions.len(), fractions.last()), (100, Some(&1.0)));
        assert!(fractions.is_sorted());
    }
}
