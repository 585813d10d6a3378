//! Ganeti's DRBD N+1 check. Each node must have memory for the instances that any one peer fails over to it.
//!
//! Reserved memory of a node = max over its peers of Σ memory of the instances whose primary
//! is the peer and whose secondary is the node. A node fails the check iff its free memory
//! does not exceed it. Source: ganeti, src/Ganeti/HTools/Node.hs.
//!
//! Invariant: after a “yes” for one failure, every secondary has the memory for its DRBD instances,
//! whichever node fails. The rule makes no claim about other VMs.

use headroom_model::model::PlatformId;
use headroom_solver::cluster::Dimension;

use crate::rules::ganeti_global::{DiskTemplate, Nodes};
use crate::rules::rule_view::RuleView;
use crate::rules::{Guarantee, Rule, RuleAnswer, RuleVerdict, Value, ValueTable};

/// DRBD N+1.
pub static RULE: Rule = Rule {
    key: "ganeti-drbd",
    name: "Ganeti N+1 for DRBD pairs",
    platforms: &[PlatformId::Ganeti],
    assumptions: &[
        "One node fails. Only memory counts, and some must stay free on every node.",
        "A VM with exactly two possible owners uses DRBD on those nodes. Other VMs are ignored.",
    ],
    guarantee: Guarantee::NeverYesWrongly,
    source: "ganeti c35736d8, src/Ganeti/HTools/Node.hs",
    needs_placement: true,
    answer,
};

fn answer(view: &RuleView) -> RuleAnswer {
    if view.failures > 1 {
        return RuleAnswer::new(RuleVerdict::NotApplicable(
            "The rule covers only one node failure.",
        ));
    }
    let nodes = Nodes::new(view);
    let hosts = view.hosts.len();
    let mut reserved = vec![0i64; hosts];
    let mut has_drbd = false;
    for peer in 0..hosts {
        let mut failover_memory = vec![0i64; hosts];
        for vm in view.running[peer].iter().filter(|vm| view.restarts(**vm)) {
            if let DiskTemplate::Drbd(Some(secondary)) = nodes.disk_template(*vm, peer) {
                has_drbd = true;
                failover_memory[secondary] =
                    failover_memory[secondary].saturating_add(view.demand(*vm, Dimension::Memory));
            }
        }
        for (reserve, failover_memory) in reserved.iter_mut().zip(failover_memory) {
            *reserve = failover_memory.max(*reserve);
        }
    }
    if !has_drbd {
        return RuleAnswer::new(RuleVerdict::NotApplicable(
            "No VM has exactly two possible owners.",
        ));
    }
    let fails = |index: &usize| nodes.free[*index] <= reserved[*index];
    let failing_nodes: Vec<usize> = (0..hosts).filter(fails).collect();
    let passes = |failures: u32| failures == 0 || (failures == 1 && failing_nodes.is_empty());
    let amount = |amount| Value::Amount(Dimension::Memory, amount);
    RuleAnswer {
        loss: Vec::new(),
        figures: vec![ValueTable {
            caption: "Nodes",
            heads: &["Nodes", "Free", "Largest failover from a peer", "Enough"],
            rows: view.host_rows(|index| {
                vec![
                    amount(nodes.free[index]),
                    amount(reserved[index]),
                    Value::Holds(!fails(&index)),
                ]
            }),
        }],
        ..RuleAnswer::with_max_failures(passes(view.failures), view, passes)
    }
}
