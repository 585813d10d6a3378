//! The JSON form of how much the placement matters.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::freedom::PlacementFreedom;
use serde::Serialize;

use super::number::Number;

/// The placements with which every check passes for the target.
#[derive(Debug, Clone, PartialEq, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Freedom {
    /// The placements that pass every check: all that fit and obey the hard rules, those that also follow `rule`,
    /// or only the shown one. Absent if no placement is enough by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(extend("enum" = PlacementFreedom::KEYS)))]
    holds_for: Option<&'static str>,
    /// Present if `holdsFor` is `rule`.
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<LargeVmRule>,
}

/// A rule for the largest VMs. The others can run on any host that has room for them.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct LargeVmRule {
    /// The VMs, which need a high restart priority.
    vms: Vec<String>,
    /// The most of them on one host.
    max_per_host: u32,
    /// The number of hosts that run none of them, and keep `freeMib` free.
    hosts: u32,
    /// The free memory of each such host, after its reserve.
    free_mib: Number,
}

impl Freedom {
    /// The freedom after the moves of this overview.
    pub(super) fn new(overview: Overview) -> Freedom {
        let (freedom, cluster) =
            (overview.freedom_after_moves(), &overview.passing().assessment().cluster);
        let rule = match freedom {
            Some(PlacementFreedom::Rule(rule)) => Some(LargeVmRule {
                vms: rule.vms.iter().map(|vm| cluster.vm_name(*vm)).collect(),
                max_per_host: rule.max_per_host,
                hosts: rule.hosts,
                free_mib: Number::mib(rule.free),
            }),
            _ => None,
        };
        Freedom { holds_for: freedom.map(PlacementFreedom::key), rule }
    }
}
