//! Reuses restart placements across failure sets that share a prefix.
//!
//! The state after a prefix has its VMs restarted on the other hosts. If the VMs of one more host
//! then fit without moving anything else, the whole set is survived. Sets are enumerated so that
//! most share a prefix with the previous one, and so need the restarts of only one host.
//!
//! A *chain* has the state after each host of the prefix, and two chains are kept. The tight one
//! (best fit) concentrates free capacity on a few hosts, which large VMs need. The spread one
//! (emptiest host) distributes it, which suits VMs that may run on few hosts.
//!
//! Invariant: the cache can prove survival, but never failure.

use std::borrow::Cow;
use std::cell::OnceCell;

use crate::cluster::{FreeCapacity, HostIndex};
use crate::packing::{Assignment, Batch, Fit, Need, Order, Weights, fit_round_robin, pack_all};
use crate::survival::PlacementState;
use crate::survival::rearrange::order_matters;

/// The index of the tight chain.
const TIGHT: usize = 0;
/// The index of the spread chain.
const SPREAD: usize = 1;

/// The strategies for restarting the VMs of a failure set, cheapest first.
const STRATEGIES: [(StartState, Heuristic); 9] = [
    (StartState::Chain(TIGHT), Heuristic::RoundRobin(1)),
    (StartState::Initial, Heuristic::RoundRobin(1)),
    (StartState::Chain(TIGHT), Heuristic::RoundRobin(3)),
    (StartState::Chain(TIGHT), Heuristic::Greedy(Fit::Best)),
    (StartState::Initial, Heuristic::RoundRobin(2)),
    (StartState::Chain(TIGHT), Heuristic::Greedy(Fit::DotProduct)),
    (StartState::Chain(SPREAD), Heuristic::Greedy(Fit::Emptiest)),
    (StartState::Chain(SPREAD), Heuristic::Greedy(Fit::Best)),
    (StartState::Initial, Heuristic::Greedy(Fit::Emptiest)),
];

/// After this many consecutive misses, a strategy runs after the others, because similar sets tend
/// to need the same strategy.
const MAX_MISSES: u32 = 3;
/// A demoted strategy regains its position once per this many misses.
const RETRY_INTERVAL: u32 = 32;

/// The state from which a strategy restarts VMs.
#[derive(Clone, Copy)]
enum StartState {
    /// Restarts only the VMs of the last host, from the end of the chain with this index.
    Chain(usize),
    /// Restarts the VMs of all failed hosts together, so that small VMs of one host do not take
    /// capacity that a large VM of another needs.
    Initial,
}

/// The heuristic that chooses a host for each restarting unit.
#[derive(Clone, Copy)]
enum Heuristic {
    /// The emptiest of the next n accepting hosts.
    RoundRobin(usize),
    Greedy(Fit),
}

/// The restart states for the prefix of the most recently tested failure set.
pub struct PrefixCache<'a> {
    initial: InitialState<'a>,
    /// Whether a complete restart plan proves survival. It does not if the order of failures
    /// matters.
    is_applicable: bool,
    chains: [Chain<'a>; 2],
    prefix_batches: PrefixBatches,
    /// For each strategy, the number of sets that a later strategy solved since its own last
    /// success.
    misses: [u32; STRATEGIES.len()],
}

/// The placement before any failure.
struct InitialState<'a> {
    state: &'a PlacementState<'a>,
    /// The restartable batches of each host, largest first, sorted on first use.
    sorted: Vec<OnceCell<Vec<Batch>>>,
}

/// The merged restartable batches of the hosts in a prefix, largest first.
#[derive(Default)]
struct PrefixBatches {
    hosts: Vec<HostIndex>,
    batches: Vec<Batch>,
}

/// The states after each successive failure of a prefix.
struct Chain<'a> {
    /// The rules to try in order, until one restarts all VMs of a host.
    rules: [Fit; 2],
    /// Each failed host with the resulting state, or `None` once a restart has not succeeded.
    steps: Vec<(HostIndex, Option<ChainState<'a>>)>,
}

/// The free capacity after some failures, and the restarts for the last failed host.
struct ChainState<'a> {
    free: FreeCapacity<'a>,
    restarts: Vec<Assignment>,
}

impl<'a> PrefixCache<'a> {
    /// An empty cache for one placement.
    pub fn new(state: &'a PlacementState<'a>) -> PrefixCache<'a> {
        let new_chain = |rules| Chain { rules, steps: Vec::new() };
        PrefixCache {
            initial: InitialState { state, sorted: vec![OnceCell::new(); state.restarting.len()] },
            is_applicable: !order_matters(state.cluster),
            chains: [
                new_chain([Fit::Best, Fit::DotProduct]),
                new_chain([Fit::Emptiest, Fit::Best]),
            ],
            prefix_batches: PrefixBatches::default(),
            misses: [0; STRATEGIES.len()],
        }
    }

    /// Whether some strategy restarts all VMs of the `failed` hosts under all rules, including soft
    /// ones. `false` proves nothing.
    pub fn proves_survival(&mut self, failed: &[HostIndex]) -> bool {
        let Some((last, prefix)) = failed.split_last().filter(|_| self.is_applicable) else {
            return false;
        };
        crate::packing::budget::tally(self.initial.state.cluster.units.len() as u64);
        let is_preferred =
            |misses: u32| misses < MAX_MISSES || misses.is_multiple_of(RETRY_INTERVAL);
        let preferred_flags = self.misses.map(is_preferred);
        let strategies = |preferred: bool| {
            (0..STRATEGIES.len()).filter(move |strategy| preferred_flags[*strategy] == preferred)
        };
        let initial = &self.initial;
        let all_batches = OnceCell::new();
        let successful = strategies(true).chain(strategies(false)).find(|strategy| {
            let (start, heuristic) = STRATEGIES[*strategy];
            let (free, batches) = match start {
                StartState::Chain(chain) => {
                    let chain = &mut self.chains[chain];
                    chain.advance_to(initial, prefix);
                    let free = chain.free_after(initial, *last);
                    (free, chain.restarting(initial, *last))
                }
                // With an empty prefix, the chains already start from the initial state.
                StartState::Initial if prefix.is_empty() => return false,
                StartState::Initial => {
                    let free = initial.state.after.obeyed.after_failure_of(failed);
                    let batches = all_batches
                        .get_or_init(|| self.prefix_batches.with_last(initial, prefix, *last));
                    (Some(free), Cow::Borrowed(batches.as_slice()))
                }
            };
            free.is_some_and(|free| heuristic.packs_all(free, &initial.state.weights, &batches))
        });
        if let Some(successful) = successful {
            for misses in &mut self.misses[..successful] {
                *misses = misses.wrapping_add(1);
            }
            self.misses[successful] = 0;
        }
        successful.is_some()
    }
}

impl Heuristic {
    fn packs_all(self, mut free: FreeCapacity, weights: &Weights, batches: &[Batch]) -> bool {
        let need = Need::Restart;
        match self {
            Heuristic::RoundRobin(choices) => {
                fit_round_robin(&mut free, weights, batches, need, choices)
            }
            Heuristic::Greedy(fit) => pack_all(&mut free, weights, batches, need, fit).is_some(),
        }
    }
}

impl InitialState<'_> {
    fn restarting(&self, host: HostIndex) -> &[Batch] {
        self.sorted[host].get_or_init(|| {
            let mut batches = self.state.restarting[host].clone();
            self.state.ranks.sort(Order::Largest, &mut batches);
            batches
        })
    }

    /// Merges the restartable batches of `host` into the sorted `batches`, largest first.
    fn merge_restarting(&self, batches: &[Batch], host: HostIndex) -> Vec<Batch> {
        let ranks = &self.state.ranks;
        ranks.merged(Order::Largest, batches, self.restarting(host))
    }
}

impl PrefixBatches {
    /// The restartable batches of `prefix` and `last`, largest first. The part for the prefix is
    /// cached.
    fn with_last(
        &mut self,
        initial: &InitialState,
        prefix: &[HostIndex],
        last: HostIndex,
    ) -> Vec<Batch> {
        if self.hosts != prefix {
            self.hosts = prefix.to_vec();
            self.batches.clear();
            for host in prefix {
                self.batches = initial.merge_restarting(&self.batches, *host);
            }
        }
        initial.merge_restarting(&self.batches, last)
    }
}

impl<'a> Chain<'a> {
    /// Updates the chain to `prefix`, reusing the steps that it shares with the previous prefix.
    fn advance_to(&mut self, initial: &InitialState<'a>, prefix: &[HostIndex]) {
        let pairs = self.steps.iter().zip(prefix);
        let common_len = pairs.take_while(|(step, host)| step.0 == **host).count();
        self.steps.truncate(common_len);
        for host in &prefix[common_len..] {
            let mut rules = self.rules.iter();
            let state = rules.find_map(|rule| self.fail_host(initial, *host, *rule));
            self.steps.push((*host, state));
        }
    }

    /// The restartable batches on `host`, including those that earlier steps restarted there,
    /// largest first.
    fn restarting<'t>(&self, initial: &'t InitialState<'a>, host: HostIndex) -> Cow<'t, [Batch]> {
        let mut batches = Cow::Borrowed(initial.restarting(host));
        let states = self.steps.iter().flat_map(|(_, state)| state);
        for assignment in states.flat_map(|state| &state.restarts) {
            if assignment.host == host {
                let (kind, count) = (assignment.kind, assignment.count);
                batches.to_mut().push(Batch { kind, count });
            }
        }
        if let Cow::Owned(batches) = &mut batches {
            initial.state.ranks.sort(Order::Largest, batches);
        }
        batches
    }

    /// The free capacity after `host` also fails, or `None` if an earlier step did not succeed.
    fn free_after(&self, initial: &InitialState<'a>, host: HostIndex) -> Option<FreeCapacity<'a>> {
        let before = match self.steps.last() {
            Some((_, state)) => &state.as_ref()?.free,
            None => &initial.state.after.obeyed,
        };
        Some(before.after_failure_of(&[host]))
    }

    /// The state after `host` also fails, or `None` if `rule` cannot restart all its VMs.
    fn fail_host(
        &self,
        initial: &InitialState<'a>,
        host: HostIndex,
        rule: Fit,
    ) -> Option<ChainState<'a>> {
        let mut free = self.free_after(initial, host)?;
        let (weights, batches) = (&initial.state.weights, self.restarting(initial, host));
        let restarts = pack_all(&mut free, weights, &batches, Need::Restart, rule)?.puts;
        Some(ChainState { free, restarts })
    }
}
