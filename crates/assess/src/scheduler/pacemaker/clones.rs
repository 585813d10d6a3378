//! Assigns and promotes the instances of a clone, at most one on each node.
//!
//! Nodes are chosen greedily. Those that already run an instance come first, and promotion goes by
//! score.
//!
//! Invariant: only a node with a running instance is promoted, and a tie for the last instances is
//! an undetermined choice.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::pacemaker::add_scores;
use headroom_solver::cluster::HostIndex;

use super::cib::{Control, Instances};
use super::constraint::MergeOptions;
use super::transition::Transition;

impl Transition<'_> {
    pub(super) fn assign_clone(&mut self, clone: usize, depth: usize) -> Option<()> {
        let cib = self.cib;
        let (stored, previous) = (&cib.entry(clone)?.stored, &cib.instances[clone]);
        self.apply_primaries(clone, depth)?;
        let control = cib.resources[clone].control;
        let eligible: Vec<HostIndex> = match control {
            Control::Disabled => Vec::new(),
            Control::Unmanaged => self
                .host_state
                .open_hosts()
                .filter(|host| previous.running.contains(host))
                .collect(),
            Control::Managed => {
                let available = self.available(&self.scored[clone].scores);
                available.filter(|host| self.fits(self.demand(clone), *host)).collect()
            }
        };
        let running = self.select(eligible, stored.clone_max.unwrap_or(u32::MAX), |host| {
            previous.running.contains(&host)
        });
        for host in &running {
            self.consume(self.demand(clone), *host, stored.primitives.unwrap_or(1));
        }
        let promoted = if control == Control::Managed && stored.promoted_max > 0 {
            self.promote(clone, &running)?
        } else {
            running.iter().copied().filter(|host| previous.promoted.contains(host)).collect()
        };
        self.outcome.instances[clone] = Instances { running, promoted };
        Some(())
    }

    /// Selects the instances to promote, by their promotion scores and the scores of their
    /// dependents.
    fn promote(&mut self, clone: usize, running: &[HostIndex]) -> Option<Vec<HostIndex>> {
        let (entry, previous) = (self.cib.entry(clone)?, &self.cib.instances[clone]);
        self.apply_dependents(clone, MergeOptions::DEPENDENTS_OF_CLONE, |_| true)?;
        let mut eligible = Vec::new();
        for (host, score) in &entry.promotion_scores {
            if *score >= 0 && running.contains(host) {
                let node_score = &mut self.scored[clone].scores[*host];
                *node_score = add_scores(*node_score, *score);
                eligible.push(*host);
            }
        }
        self.apply_dependents(clone, MergeOptions::DEPENDENTS_OF_CLONE, |colocation| {
            colocation.is_with_promoted
        })?;
        let scores = self.scored[clone].scores.clone();
        let rank = |host: HostIndex| (scores[host], previous.promoted.contains(&host));
        Some(self.select(eligible, entry.stored.promoted_max, rank))
    }

    /// Selects up to `count` nodes of the highest rank. Ties are undetermined choices, because
    /// Pacemaker breaks them by instance numbers, which are not stored.
    fn select<R: Ord>(
        &mut self,
        mut nodes: Vec<HostIndex>,
        count: u32,
        rank: impl Fn(HostIndex) -> R,
    ) -> Vec<HostIndex> {
        let mut selected = Vec::new();
        while let Some(highest) = nodes.iter().map(|host| rank(*host)).max()
            && selected.len() < count as usize
        {
            let tied: Vec<HostIndex> =
                nodes.iter().copied().filter(|host| rank(*host) == highest).collect();
            if selected.len() + tied.len() <= count as usize {
                selected.extend(tied);
            } else {
                selected.extend(self.choices.pick(&tied));
            }
            nodes.retain(|host| !selected.contains(host));
        }
        sort_by_key(&mut selected, |host| *host);
        selected
    }
}
