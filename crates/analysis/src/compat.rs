//! Deprecated method names of earlier releases. Each forwards to its replacement.

use headroom_assess::migration::schedule::RollingUpdate;
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::ranges::Range;
use headroom_solver::cluster::{Cluster, HostIndex, KindIndex, Placement, Size};
use headroom_solver::survival::ClusterHealth;

use crate::advice::growth::GrowthAlternatives;
use crate::advice::spare_value::{Amount, Amounts};
use crate::advice::{CostComparison, Purchases, Trial};
use crate::analysis::Analysis;
use crate::outage::Timeline;
use crate::proof::{Formula, PackingInstance};
use crate::rules::{Guarantee, Rule, RuleOptions, RuleView};

#[doc(hidden)]
impl Amount {
    #[deprecated = "use `from_hourly_price`"]
    pub fn of(price: u32, time: &Range) -> Amount {
        Self::from_hourly_price(price, time)
    }
}

#[doc(hidden)]
impl Amounts {
    #[deprecated = "use `fixed_cost`"]
    pub fn paid(&self) -> Option<f64> {
        self.fixed_cost()
    }
}

#[doc(hidden)]
impl<'a> Analysis<'a> {
    #[deprecated = "use `rolling_update`"]
    pub fn patch_night(&self) -> Option<&RollingUpdate> {
        self.rolling_update()
    }

    #[deprecated = "use `growth_alternatives`"]
    pub fn growth_otherwise(&self) -> Option<&GrowthAlternatives> {
        self.growth_alternatives()
    }

    #[deprecated = "use `spare_cost_benefit`"]
    pub fn spare_worth(&self) -> Option<&CostComparison> {
        self.spare_cost_benefit()
    }
}

#[doc(hidden)]
impl<'a> Formula<'a> {
    #[deprecated = "use `new`"]
    pub fn of(cluster: &'a Cluster, failed: &'a [HostIndex]) -> Formula<'a> {
        Self::new(cluster, failed)
    }
}

#[doc(hidden)]
impl Guarantee {
    #[deprecated = "use `description`"]
    pub fn words(self) -> &'static str {
        self.description()
    }
}

#[doc(hidden)]
impl PackingInstance<'_> {
    #[deprecated = "use `capacity`"]
    pub fn room(&self, host: HostIndex) -> Size {
        self.capacity(host)
    }

    #[deprecated = "use `conflicts_with_bound_vm`"]
    pub fn meets(&self, kind: KindIndex, host: HostIndex) -> bool {
        self.conflicts_with_bound_vm(kind, host)
    }
}

#[doc(hidden)]
impl Purchases {
    #[deprecated = "use `needs_no_purchase`"]
    pub fn holds_now(&self) -> bool {
        self.needs_no_purchase()
    }
}

#[doc(hidden)]
impl Rule {
    #[deprecated = "use `from_key`"]
    pub fn of_key(key: &str) -> Option<&'static Rule> {
        Self::from_key(key)
    }

    #[deprecated = "use `is_for_platform`"]
    pub fn is_of(&self, platform: PlatformId) -> bool {
        self.is_for_platform(platform)
    }
}

#[doc(hidden)]
impl<'a> RuleView<'a> {
    #[deprecated = "use `new`"]
    pub fn of(
        plan: &'a Plan,
        cluster: &'a Cluster,
        placement: &Placement,
        options: RuleOptions,
    ) -> RuleView<'a> {
        Self::new(plan, cluster, placement, options)
    }
}

#[doc(hidden)]
impl Timeline {
    #[deprecated = "use `is_host_failure`"]
    pub fn is_of_host(&self) -> bool {
        self.is_host_failure()
    }

    #[deprecated = "use `recovery_milestones`"]
    pub fn answered(&self) -> Option<[Range; 3]> {
        self.recovery_milestones()
    }
}

#[doc(hidden)]
impl Trial {
    #[deprecated = "use `health`"]
    pub fn standing(&self) -> ClusterHealth {
        self.health()
    }

    #[deprecated = "use `disks_fit_without_failures`"]
    pub fn has_room_for_disks(&self) -> bool {
        self.disks_fit_without_failures()
    }
}

#[doc(hidden)]
impl crate::advice::fixes::PlanEvaluation {
    #[deprecated = "use `improves_on`"]
    pub fn mends(&self, other: &Self) -> bool {
        self.improves_on(other)
    }
}
