//! Ganeti's global N+1 check, a greedy evacuation of every node.
//!
//! For each node, DRBD instances fail over to their secondary. Instances on shared storage then
//! move one at a time to the node of their group with the most free memory (worst fit). The rest
//! are recreated, largest first. Invariant: every placed instance leaves some memory free on its
//! node.
//!
//! Source: ganeti, src/Ganeti/HTools/GlobalN1.hs, Node.hs.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::PlatformId;
use headroom_solver::cluster::{Dimension, HostSet, VmIndex};

use crate::rules::rule_view::RuleView;
use crate::rules::{Guarantee, Rule, RuleAnswer, RuleVerdict, Value, ValueTable};

/// The memory that must stay free on a node. It is 1 MiB, Ganeti's unit of memory.
pub(super) const MIN_FREE_KIB: i64 = 1024;

/// Global N+1 of hcheck.
pub static RULE: Rule = Rule {
    key: "ganeti-global",
    name: "Ganeti global N+1",
    platforms: &[PlatformId::Ganeti],
    assumptions: &[
        "One node fails. Only memory counts, and some must stay free on every node.",
        "A VM with two possible owners uses DRBD, a VM with one uses a plain disk, and all others use shared storage.",
        "Instances are placed one by one, each on the node with the most free memory.",
        "Exclusion tags are ignored, and plain instances are recreated on any node.",
    ],
    guarantee: Guarantee::NeverYesWrongly,
    source: "ganeti c35736d8, src/Ganeti/HTools/GlobalN1.hs",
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
    let unplaced: Vec<(usize, u64)> = (0..view.hosts.len())
        .map(|index| (index, nodes.count_unplaced(index)))
        .filter(|(_, unplaced)| *unplaced > 0)
        .collect();
    let passes = |failures: u32| failures == 0 || (failures == 1 && unplaced.is_empty());
    let failing_nodes: Vec<usize> = unplaced.iter().map(|(index, _)| *index).collect();
    let rows = unplaced.iter().map(|(index, unplaced)| {
        vec![
            Value::Hosts(view.hosts_at(&[*index])),
            Value::Count(view.running[*index].len() as u64),
            Value::Count(*unplaced),
        ]
    });
    RuleAnswer {
        loss: view.hosts_at(
            failing_nodes
                .get(..view.failures.min(failing_nodes.len() as u32) as usize)
                .unwrap_or_default(),
        ),
        figures: vec![ValueTable {
            caption: "Nodes that cannot be evacuated",
            heads: &["Node", "Instances", "Unplaced"],
            rows: rows.collect(),
        }],
        ..RuleAnswer::with_max_failures(passes(view.failures), view, passes)
    }
}

/// An instance's storage type, which determines the nodes that it can move to.
#[derive(Clone, Copy)]
pub(super) enum DiskTemplate<'a> {
    /// It fails over to its secondary node, given by position. `None` if that node is not in
    /// service.
    Drbd(Option<usize>),
    /// It can move to any of these nodes, or to any node if `None`.
    Shared(Option<&'a HostSet>),
    /// It is recreated on any node.
    Plain,
}

/// The free memory of each node, as Ganeti calculates it.
pub(super) struct Nodes<'a> {
    view: &'a RuleView<'a>,
    /// Free memory in KiB, including the amount that the platform keeps free.
    pub(super) free: Vec<i64>,
}

impl<'a> Nodes<'a> {
    pub(super) fn new(view: &'a RuleView<'a>) -> Nodes<'a> {
        let reserve = view.hosts.iter().map(|host| view.cluster.host(*host).kept_free_at_start);
        let free = view.free_memory().into_iter().zip(reserve);
        Nodes { view, free: free.map(|(free, reserve)| free + reserve).collect() }
    }

    /// Infers a VM's disk template from its possible owners.
    pub(super) fn disk_template(&self, vm: VmIndex, home: usize) -> DiskTemplate<'a> {
        let view = self.view;
        let claim = &view.cluster.vms[vm].claim;
        let set = claim.allowed.map(|set| &view.cluster.allowed_sets[set]);
        match set {
            Some(set) if set.len() == 1 => DiskTemplate::Plain,
            Some(set) if set.len() == 2 && set.contains(view.hosts[home]) => {
                let is_secondary =
                    |index: &usize| *index != home && set.contains(view.hosts[*index]);
                DiskTemplate::Drbd((0..view.hosts.len()).find(is_secondary))
            }
            set => DiskTemplate::Shared(set),
        }
    }

    /// Evacuates a node and counts the instances that fit on no other node.
    fn count_unplaced(&self, failed: usize) -> u64 {
        let view = self.view;
        let size = |vm: VmIndex| view.demand(vm, Dimension::Memory);
        let vms = view.running[failed].iter();
        let mut order = Vec::new();
        for vm in vms.copied().filter(|vm| view.restarts(*vm)) {
            let disk_template = self.disk_template(vm, failed);
            // DRBD first, then shared storage in plan order, then plain instances by decreasing
            // size.
            let rank = match disk_template {
                DiskTemplate::Drbd(_) => (0, 0),
                DiskTemplate::Shared(_) => (1, 0),
                DiskTemplate::Plain => (2, -size(vm)),
            };
            order.push((rank, size(vm), disk_template));
        }
        sort_by_key(&mut order, |(rank, ..)| *rank);
        let mut free = self.free.clone();
        // The failed node accepts nothing.
        free[failed] = i64::MIN;
        let mut unplaced = 0;
        for (_, size, disk_template) in order {
            let target = match disk_template {
                DiskTemplate::Drbd(secondary) => secondary,
                DiskTemplate::Shared(Some(set)) => self.emptiest_node_in(&free, set),
                DiskTemplate::Shared(None) | DiskTemplate::Plain => Some(emptiest_node(&free)),
            };
            match target.filter(|target| free[*target] >= size + MIN_FREE_KIB) {
                Some(target) => free[target] -= size,
                None => unplaced += 1,
            }
        }
        unplaced
    }

    /// The first node of the set with the most free memory.
    fn emptiest_node_in(&self, free: &[i64], set: &HostSet) -> Option<usize> {
        let nodes = (0..free.len()).filter(|index| set.contains(self.view.hosts[*index]));
        nodes.max_by_key(|index| (free[*index], std::cmp::Reverse(*index)))
    }
}

/// The first node with the most free memory. It runs for every instance, so it avoids iterators.
fn emptiest_node(free: &[i64]) -> usize {
    let (mut best, mut max_free) = (0, i64::MIN);
    for (index, free) in free.iter().enumerate() {
        if *free > max_free {
            (best, max_free) = (index, *free);
        }
    }
    best
}
