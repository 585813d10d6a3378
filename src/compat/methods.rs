//! Deprecated method names of earlier releases. Each forwards to its replacement.

use headroom_assess::assess::Answers;
use headroom_import::{Cluster, Sources};
use headroom_migration::VmTimes;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::placement::{Answer, Headroom};

use crate::format::import::InventoryCache;
use crate::format::report::advice::Advice;
use crate::format::report::clusters::{ClusterOfInventory, ClusterReport, Clusters};
use crate::format::report::migration::Migration;
use crate::format::report::moves::Moves;
use crate::format::report::placement::Placement;
use crate::format::report::rules::Rules;
use crate::format::report::{FailoverCapacity, Number, Options, Report};

#[doc(hidden)]
impl Advice {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan, effort: Effort) -> Advice {
        Self::from_plan(plan, effort)
    }
}

#[doc(hidden)]
impl ClusterOfInventory {
    #[deprecated = "use `new`"]
    pub fn of(cluster: &Cluster) -> ClusterOfInventory {
        Self::new(cluster)
    }
}

#[doc(hidden)]
impl ClusterReport {
    #[deprecated = "use `new`"]
    pub fn of(cluster: &Cluster, report: Result<Report, &Problem>) -> ClusterReport {
        Self::new(cluster, report)
    }
}

#[doc(hidden)]
impl Clusters {
    #[deprecated = "use `new`"]
    pub fn of(inventory_problems: &[Problem], clusters: Vec<ClusterReport>) -> Clusters {
        Self::new(inventory_problems, clusters)
    }
}

#[doc(hidden)]
impl FailoverCapacity {
    #[deprecated = "use `from_answers`"]
    pub fn of(answers: &Answers, options: &Options, effort: Effort) -> FailoverCapacity {
        Self::from_answers(answers, options, effort)
    }
}

#[doc(hidden)]
impl InventoryCache {
    #[deprecated = "use `new`"]
    pub fn of(sources: Sources) -> InventoryCache {
        Self::new(sources)
    }
}

#[doc(hidden)]
impl Migration {
    #[deprecated = "use `from_times`"]
    pub fn of(plan: &Plan, times: &[VmTimes]) -> Migration {
        Self::from_times(plan, times)
    }
}

#[doc(hidden)]
impl Moves {
    #[deprecated = "use `from_answers`"]
    pub fn of(answers: &Answers, effort: Effort) -> Moves {
        Self::from_answers(answers, effort)
    }
}

#[doc(hidden)]
impl Number {
    #[deprecated = "use `from_thousandths`"]
    pub fn of_thousandths(thousandths: i64) -> Number {
        Self::from_thousandths(thousandths)
    }
}

#[doc(hidden)]
impl Options {
    #[deprecated = "use `apply_to`"]
    pub fn asked(&self, plan: &Plan) -> Plan {
        self.apply_to(plan)
    }
}

#[doc(hidden)]
impl Placement {
    #[deprecated = "use `new`"]
    pub fn of(
        plan: &Plan,
        policy: &EffectivePolicy,
        cluster: &headroom_solver::cluster::Cluster,
        planned: &Answer,
        headroom: &Headroom,
    ) -> Placement {
        Self::new(plan, policy, cluster, planned, headroom)
    }
}

#[doc(hidden)]
impl Rules {
    #[deprecated = "use `from_answers`"]
    pub fn of(plan: &Plan, answers: &Answers) -> Rules {
        Self::from_answers(plan, answers)
    }
}
