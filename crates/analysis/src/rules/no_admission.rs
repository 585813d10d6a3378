//! Platforms that have no admission control.

use headroom_model::model::PlatformId;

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

/// Proxmox VE.
pub static PROXMOX: Rule = Rule {
    key: "proxmox",
    name: "Proxmox VE high availability",
    platforms: &[PlatformId::Proxmox],
    assumptions: &[
        "After a failure, each service goes to the node with the best score at that moment.",
    ],
    guarantee: Guarantee::Silent,
    source: "pve-ha-manager; Proxmox documentation, cluster resource scheduling",
    needs_placement: false,
    answer: |_| RuleAnswer::new(RuleVerdict::Nothing("This platform has no admission control.")),
};

/// KVM with Pacemaker.
pub static PACEMAKER: Rule = Rule {
    key: "pacemaker",
    name: "Pacemaker",
    platforms: &[PlatformId::KvmPacemaker],
    assumptions: &[
        "After a failure, each resource goes to the node with the best score at that moment.",
        "Capacity is checked only then, and only with utilization attributes and a placement strategy.",
    ],
    guarantee: Guarantee::Silent,
    source: "Red Hat, configuring high availability clusters: utilization and placement strategy",
    needs_placement: false,
    answer: |_| RuleAnswer::new(RuleVerdict::Nothing("This platform has no admission control.")),
};
