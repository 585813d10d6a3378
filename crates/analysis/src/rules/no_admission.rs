//! Windows Failover Clustering, which has no admission control unless SCVMM manages it.

use crate::rules::{Guarantee, Rule, RuleAnswer, RuleVerdict, WINDOWS};

/// Windows Failover Clustering without SCVMM.
pub static FAILOVER_CLUSTERING: Rule = Rule {
    key: "wsfc",
    name: "Windows Failover Clustering without SCVMM",
    platforms: WINDOWS,
    assumptions: &[
        "After a failure, each VM goes to the node with the fewest VMs, whether or not it fits.",
    ],
    guarantee: Guarantee::Silent,
    source: "Microsoft, failover placement of VMs (2010)",
    needs_placement: false,
    answer: |_| RuleAnswer::new(RuleVerdict::Nothing("This platform has no admission control.")),
};
