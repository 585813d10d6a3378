//! Deprecated method names of earlier releases. Each forwards to its replacement.

use headroom_analysis::advice::Growth;
use headroom_assess::assess::{Answers, Assessment};
use headroom_model::model::Plan;
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::Level;

use crate::chart::Logarithmic;
use crate::chart::levels::Survived;
use crate::chart::runway::MonthCapacity;
use crate::report::FailureModel;
use crate::report::fleet::FleetCluster;
use crate::report::pairs::{Matrix, PairOutcome};

#[doc(hidden)]
impl FailureModel {
    #[deprecated = "use `from_cluster`"]
    pub fn of(cluster: &Cluster) -> FailureModel {
        Self::from_cluster(cluster)
    }

    #[deprecated = "use `from_plan`"]
    pub fn of_plan(plan: &Plan) -> FailureModel {
        Self::from_plan(plan)
    }

    #[deprecated = "use `has_domain_failures`"]
    pub fn is_of_places(self) -> bool {
        self.has_domain_failures()
    }

    #[deprecated = "use `counts_first_failures`"]
    pub fn counts_first(self, failures: u32) -> bool {
        self.counts_first_failures(failures)
    }
}

#[doc(hidden)]
impl FleetCluster {
    #[deprecated = "use `from_assessment`"]
    pub fn of(name: &str, plan: &Plan, assessment: &Assessment) -> FleetCluster {
        Self::from_assessment(name, plan, assessment)
    }
}

#[doc(hidden)]
impl Logarithmic {
    #[deprecated = "use `position`"]
    pub fn at(&self, value: f64) -> f64 {
        self.position(value)
    }
}

#[doc(hidden)]
impl Matrix {
    #[deprecated = "use `from_answers`"]
    pub fn of(answers: &Answers, includes_row: &dyn Fn(usize) -> bool) -> Matrix {
        Self::from_answers(answers, includes_row)
    }

    #[deprecated = "use `outcome`"]
    pub fn loss(&self, row_a: usize, row_b: usize) -> Option<&PairOutcome> {
        self.outcome(row_a, row_b)
    }

    #[deprecated = "use `failed_hosts`"]
    pub fn lost(&self, row_a: usize, row_b: usize) -> Vec<&(String, u32)> {
        self.failed_hosts(row_a, row_b)
    }
}

#[doc(hidden)]
impl MonthCapacity {
    #[deprecated = "use `for_month`"]
    pub fn of(growth: &Growth, month: u32) -> MonthCapacity {
        Self::for_month(growth, month)
    }
}

#[doc(hidden)]
impl Survived {
    #[deprecated = "use `from_level`"]
    pub fn of(answers: &Answers, level: &Level) -> Survived {
        Self::from_level(answers, level)
    }

    #[deprecated = "use `label`"]
    pub fn word(self) -> &'static str {
        self.label()
    }
}
