//! Finds the cheapest mix of two host classes by a staircase walk.
//!
//! More hosts of one class never require more of the other. Each step adds one host of the first
//! class and removes as many of the second as possible. The cheapest mix lies on this boundary.
//!
//! Invariant: the result passed a trial.
//!
//! This applies only if hosts fail independently. With fault domains, the hosts of each class are
//! already distributed.

use headroom_model::model::{HostGroup, Plan};
use headroom_model::settings::Effort;

use super::bracket::Side;
use super::change::with_hosts;
use super::{Trial, purchase_side, quick_effort};

/// The maximum number of trials for each pair of classes.
const MAX_TRIALS: u32 = 64;

/// Hosts of one or two classes that are enough together.
#[derive(Debug, Clone, PartialEq)]
pub struct Mix {
    /// A host of each class, and how many of them.
    pub hosts: Vec<(HostGroup, u32)>,
    /// The total price.
    pub price: u64,
}

impl Mix {
    fn new(hosts: [(&HostGroup, u32); 2]) -> Mix {
        let used = hosts.into_iter().filter(|(_, count)| *count > 0);
        Mix {
            price: total_price(&hosts),
            hosts: used.map(|(template, count)| (template.clone(), count)).collect(),
        }
    }
}

fn total_price(hosts: &[(&HostGroup, u32)]) -> u64 {
    let subtotals = hosts
        .iter()
        .map(|(template, count)| u64::from(template.price.unwrap_or_default()) * u64::from(*count));
    subtotals.sum()
}

/// The cheapest mix that survives any `failures` failures. `single_class_counts` has each class
/// with a host count that is enough by itself. Returns `None` if fewer than two classes have a
/// price.
pub(super) fn cheapest_mix(
    plan: &Plan,
    single_class_counts: &[(&HostGroup, u32)],
    failures: u32,
    effort: Effort,
) -> Option<Mix> {
    let priced = single_class_counts.iter().filter(|(template, _)| template.price.is_some());
    let priced: Vec<(&HostGroup, u32)> = priced.copied().collect();
    let mut best: Option<Mix> = None;
    for (index, first) in priced.iter().enumerate() {
        for second in priced.iter().skip(index + 1) {
            let mut staircase = Staircase {
                plan,
                classes: [first.0, second.0],
                failures,
                effort: quick_effort(effort),
                trials_left: MAX_TRIALS,
            };
            let cheaper = staircase.walk([first.1, second.1], best.as_ref().map(|best| best.price));
            best = cheaper.or(best);
        }
    }
    best
}

/// A walk along the boundary between sufficient and insufficient mixes of two classes.
struct Staircase<'a> {
    plan: &'a Plan,
    classes: [&'a HostGroup; 2],
    failures: u32,
    effort: Effort,
    trials_left: u32,
}

impl Staircase<'_> {
    /// The cheapest mix on the boundary, if it costs less than `price_to_beat`. `enough` has the
    /// count at which each class suffices alone.
    fn walk(&mut self, enough: [u32; 2], price_to_beat: Option<u64>) -> Option<Mix> {
        let mut best: Option<Mix> = None;
        let mut second_count = enough[1];
        for first_count in 0..=enough[0] {
            while second_count > 0
                && (first_count == enough[0] || self.is_enough([first_count, second_count - 1]))
            {
                second_count -= 1;
            }
            let mix = Mix::new([(self.classes[0], first_count), (self.classes[1], second_count)]);
            // A step that removed no host has had no trial, but is never cheaper than the last one.
            let best_price = best.as_ref().map(|best| best.price).or(price_to_beat);
            if best_price.is_none_or(|best_price| mix.price < best_price) {
                best = Some(mix);
            }
        }
        best
    }

    fn is_enough(&mut self, counts: [u32; 2]) -> bool {
        let extended = with_hosts(self.plan, self.classes[0], counts[0]);
        let extended = with_hosts(&extended, self.classes[1], counts[1]);
        let trial = match self.trials_left {
            0 => None,
            _ => Trial::run(&extended, self.failures, self.effort),
        };
        self.trials_left = self.trials_left.saturating_sub(1);
        trial.is_some_and(|trial| purchase_side(&trial) == Side::Above)
    }
}
