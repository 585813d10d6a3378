//! The HA planner of XenServer and XCP-ng, which looks for a restart plan for every failure.
//!
//! In a small pool, it tests each failure by placing the largest VM first, on the host with the
//! most free memory. In a large one, it counts slots of the largest VM's size. `xapi_plan`
//! implements both.
//!
//! Invariant: under the rule's assumptions, a “yes” is reliable in both modes, but a “no” does not
//! prove that no plan exists.
//!
//! Source: xen-api, ocaml/xapi/binpack.ml, xapi_ha_vm_failover.ml and xapi_clustering.ml.

use headroom_model::model::{HostState, Plan, PlatformId};
use headroom_solver::cluster::Dimension;

use crate::rules::rule_view::{RuleView, largest_positions};
use crate::rules::xapi_plan::{Planner, is_exact};
use crate::rules::{Guarantee, Rule, RuleAnswer, Value, ValueTable};

/// The HA planner.
pub static RULE: Rule = Rule {
    key: "xapi",
    name: "XenServer and XCP-ng HA planner",
    platforms: &[PlatformId::XenServer8, PlatformId::XcpNg],
    assumptions: &[
        "Only memory counts, and dynamic memory counts at its maximum.",
        "VMs are placed largest first, each on the host with the most free memory. A VM that does not fit there stays down.",
        "With more than 32 hosts or 3,499 failure orders, every VM counts as large as the largest.",
        "VMs without HA stay on their hosts and use memory.",
        "There are no placement rules.",
    ],
    guarantee: Guarantee::NeverYesWrongly,
    source: "xen-api e2ee48d6, ocaml/xapi/binpack.ml",
    needs_placement: true,
    answer,
};

fn answer(view: &RuleView) -> RuleAnswer {
    let planner = Planner::new(view);
    let failures = view.failures;
    let pool = PoolPlanner {
        planner,
        hosts_in_service: view.hosts.len() as u64,
        pool_size: view.cluster.hosts.len() as u64,
        offline_hosts: count_offline(view.plan),
    };
    let passes = |failures| {
        if is_exact(pool.pool_size, failures) {
            pool.exact(failures).is_ok()
        } else {
            pool.approximate(failures)
        }
    };
    let failing_set =
        if is_exact(pool.pool_size, failures) { pool.exact(failures).err() } else { None };
    let fullest = || largest_positions(&pool.planner.vm_counts(), failures);
    RuleAnswer {
        loss: view.hosts_at(&failing_set.clone().unwrap_or_else(fullest)),
        figures: vec![pool.modes_table(view, failing_set), pool.corosync_limit_table()],
        ..RuleAnswer::with_max_failures(passes(failures), view, passes)
    }
}

/// Runs the planner for a pool, in exact or approximate mode.
struct PoolPlanner {
    planner: Planner,
    /// Hosts in service.
    hosts_in_service: u64,
    /// The number of hosts in the pool, which determines the mode.
    pool_size: u64,
    /// The number of offline hosts, excluding those in maintenance.
    offline_hosts: u64,
}

impl PoolPlanner {
    fn exact(&self, failures: u32) -> Result<(), Vec<usize>> {
        if self.planner.has_too_few_hosts(failures) {
            Err((0..self.hosts_in_service as usize).collect())
        } else {
            self.planner.exact(failures)
        }
    }

    fn approximate(&self, failures: u32) -> bool {
        let approximation = self.planner.approximate(failures);
        !self.planner.has_too_few_hosts(failures) && approximation.needed <= approximation.available
    }

    fn modes_table(&self, view: &RuleView, failing_set: Option<Vec<usize>>) -> ValueTable {
        let failures = view.failures;
        let exact = if is_exact(self.pool_size, failures) {
            vec![
                Value::Text("exact"),
                Value::Hosts(view.hosts_at(failing_set.as_deref().unwrap_or_default())),
                Value::Text(""),
                Value::Text(""),
                Value::Text(""),
                Value::Holds(failing_set.is_none()),
            ]
        } else {
            vec![Value::Text("exact"), Value::Text("skipped (too many failure orders)")]
        };
        let approximation = self.planner.approximate(failures);
        let free_slots = match approximation.largest {
            // The count is unlimited if no VM must restart.
            ..=0 => Value::Text(""),
            _ => Value::Count(approximation.available.max(0) as u64),
        };
        let approximate = vec![
            Value::Text("approximate"),
            Value::Text(""),
            Value::Amount(Dimension::Memory, approximation.largest),
            Value::Count(approximation.needed.max(0) as u64),
            free_slots,
            Value::Holds(self.approximate(failures)),
        ];
        ValueTable {
            caption: "Modes (exact mode decides if it runs)",
            heads: &[
                "Mode",
                "Failure without a plan",
                "Largest VM",
                "VMs to restart",
                "Free slots",
                "Plan found",
            ],
            rows: vec![exact, approximate],
        }
    }

    /// The maximum number of failures that xapi plans for with Corosync, the cluster stack of GFS2.
    fn corosync_limit_table(&self) -> ValueTable {
        let votes = self.pool_size.saturating_sub(self.offline_hosts);
        ValueTable {
            caption: "Failure limit with Corosync",
            heads: &["Hosts", "Off", "(hosts − off − 1) / 2 + off"],
            rows: vec![vec![
                Value::Count(self.pool_size),
                Value::Count(self.offline_hosts),
                Value::Count(votes.saturating_sub(1) / 2 + self.offline_hosts),
            ]],
        }
    }
}

fn count_offline(plan: &Plan) -> u64 {
    let groups = plan.hosts.iter();
    let offline = groups.filter(|group| group.state == HostState::Offline);
    offline.map(|group| u64::from(group.count)).sum()
}
