//! A colocation constraint, and the weighting of the scores that pass through it.

use headroom_model::model::FailureUnit;
use headroom_model::model::pacemaker::INFINITY;

/// A constraint that places `dependent` with `primary`, or away from it if the score is negative.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Colocation {
    pub(super) dependent: usize,
    pub(super) primary: usize,
    pub(super) score: i32,
    /// Whether the constraint refers to hosts, fault domains or sites.
    pub(super) scope: FailureUnit,
    /// Whether the dependent's scores affect a primary that is already running.
    pub(super) has_influence: bool,
    /// Whether only promoted instances of the primary count.
    pub(super) is_with_promoted: bool,
}

impl Colocation {
    pub(super) fn new(dependent: usize, primary: usize, score: i32) -> Colocation {
        Colocation {
            dependent,
            primary,
            score,
            scope: FailureUnit::Host,
            has_influence: true,
            is_with_promoted: false,
        }
    }
}

/// How the scores of a colocated resource are added.
#[derive(Clone, Copy)]
pub(super) struct MergeOptions {
    /// The weight of the scores, where `INFINITY` stands for 1.
    pub(super) factor: i32,
    pub(super) scope: FailureUnit,
    /// Whether the merge recurses into primaries instead of dependents.
    pub(super) follows_primaries: bool,
    /// Whether scores that would leave no node are rolled back.
    pub(super) keeps_a_node: bool,
    /// Whether no node may lose its eligibility.
    pub(super) keeps_all_nodes: bool,
}

impl MergeOptions {
    pub(super) const DEPENDENTS: MergeOptions = MergeOptions {
        factor: INFINITY,
        scope: FailureUnit::Host,
        follows_primaries: false,
        keeps_a_node: true,
        keeps_all_nodes: false,
    };
    pub(super) const DEPENDENTS_OF_CLONE: MergeOptions =
        MergeOptions { keeps_all_nodes: true, ..MergeOptions::DEPENDENTS };
    pub(super) const PRIMARIES: MergeOptions =
        MergeOptions { follows_primaries: true, keeps_a_node: false, ..MergeOptions::DEPENDENTS };

    /// The settings for the resource at the other end of a colocation.
    pub(super) fn through(self, colocation: Colocation) -> MergeOptions {
        MergeOptions {
            factor: self.factor.signum() * colocation.score,
            scope: colocation.scope,
            keeps_a_node: true,
            ..self
        }
    }

    /// A weighted score, which is rounded but never to zero.
    pub(super) fn weigh(self, score: i32) -> i32 {
        let (product, unit) = (i64::from(self.factor) * i64::from(score), i64::from(INFINITY));
        match (product + product.signum() * unit / 2) / unit {
            0 if score != 0 => self.factor.signum(),
            weight => weight as i32,
        }
    }
}
