//! The vSphere HA policy of dedicated failover hosts.
//!
//! As many hosts must be empty as may fail. After a failure, they are tried before the others. Their size is not
//! checked. Source: vSphere Availability, failover hosts.
//!
//! Invariant: the answer depends only on the number of empty hosts, so neither “yes” nor “no” is a
//! proof.

use headroom_solver::cluster::Dimension;

use crate::rules::{
    Guarantee, Rule, RuleAnswer, RuleVerdict, RuleView, VSPHERE, Value, ValueTable,
};

/// Dedicated failover hosts.
pub static RULE: Rule = Rule {
    key: "vsphere-failover-hosts",
    name: "vSphere HA dedicated failover hosts",
    platforms: VSPHERE,
    assumptions: &[
        "The hosts without VMs are the failover hosts, unless the plan names them.",
        "A failover host is large enough for any other.",
    ],
    guarantee: Guarantee::Neither,
    source: "VMware vSphere Availability, specify failover hosts",
    needs_placement: true,
    answer,
};

fn answer(view: &RuleView) -> RuleAnswer {
    let names_hosts = view.plan.hosts.iter().any(|host| host.failover_only);
    let is_empty = |index: &usize| {
        let host = &view.plan.hosts[view.cluster.host(view.hosts[*index]).group];
        view.running[*index].is_empty() && (host.failover_only || !names_hosts)
    };
    let empty: Vec<usize> = (0..view.hosts.len()).filter(is_empty).collect();
    if empty.is_empty() {
        return RuleAnswer::new(RuleVerdict::NotApplicable("No host is kept empty."));
    }
    let capacity = view.capacities(Dimension::Memory);
    let rows = empty.iter().map(|index| {
        vec![
            Value::Hosts(view.hosts_at(&[*index])),
            Value::Amount(Dimension::Memory, capacity[*index]),
        ]
    });
    let passes = |failures: u32| failures as usize <= empty.len();
    let used = view.sum_per_host(|vm| view.demand(vm, Dimension::Memory));
    RuleAnswer {
        loss: view.hosts_at(&crate::rules::rule_view::largest_positions(&used, view.failures)),
        figures: vec![ValueTable {
            caption: "Failover hosts",
            heads: &["Host", "Capacity for VMs"],
            rows: rows.collect(),
        }],
        ..RuleAnswer::with_max_failures(passes(view.failures), view, passes)
    }
}
