//! Failover of Hyper-V 2008 R2: each VM goes to its preferred owner, or else to the node with the
//! fewest cluster groups. If it does not fit there, the next node is tried.
//!
//! Invariant: this greedy simulation never overcommits a node. Its result applies only to the
//! simulated order, which is by priority and then in a start order.
//!
//! Source: Microsoft, "Understanding Hyper-V Virtual Machine (VM) Failover Policies". The order of
//! the VMs is not documented.

use headroom_solver::cluster::HostIndex;

use super::greedy::{HostRule, Recovery};
use super::layout::Layout;
use super::prediction::Prediction;

pub(super) fn simulate(layout: &Layout, failed: &[HostIndex], order: usize) -> Prediction {
    let queue = layout.batches_in_order(failed, order, |batch| batch.priority as i64);
    Recovery::new(layout, failed).finish(&queue, HostRule::FewestVms)
}
