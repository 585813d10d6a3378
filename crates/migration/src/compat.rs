//! Deprecated method names of earlier releases. Each forwards to its replacement.

use std::time::Duration;

use headroom_model::model::{Plan, PlatformId, VmGroup};
use headroom_model::settings::EffectiveStorage;
use headroom_model::settings::workload::EffectiveWorkload;
use headroom_model::units::Memory;

use crate::calibration::Calibration;
use crate::dirtying::Writer;
use crate::disks::DiskCopy;
use crate::precopy::Migration;
use crate::ranges::{Downtime, LiveSampler, MigrationRanges, RangeSampler};
use crate::stop_rules::{KnownRule, RuleOutcome};
use crate::{Detection, Environment, GuestFailover, Obstacle, Quick, StaysDown, VmInputs};

#[doc(hidden)]
impl Calibration {
    #[deprecated = "use `apply_to`"]
    pub fn taken_over(&self, plan: &Plan) -> (Plan, usize) {
        self.apply_to(plan)
    }
}

#[doc(hidden)]
impl Detection {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> Detection {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl DiskCopy {
    #[deprecated = "use `prepend_to`"]
    pub fn before(&self, migration: Migration) -> Migration {
        self.prepend_to(migration)
    }
}

#[doc(hidden)]
impl Environment {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> Environment {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl GuestFailover {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> GuestFailover {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl KnownRule {
    #[deprecated = "use `evaluate`"]
    pub fn of(&self, migration: &Migration) -> RuleOutcome {
        self.evaluate(migration)
    }
}

#[doc(hidden)]
impl LiveSampler {
    #[deprecated = "use `new`"]
    pub fn of(environment: &Environment) -> LiveSampler {
        Self::new(environment)
    }

    #[deprecated = "use `ranges`"]
    pub fn band(&self, group: &VmGroup) -> Option<MigrationRanges> {
        self.ranges(group)
    }
}

#[doc(hidden)]
impl Quick {
    #[deprecated = "use `new`"]
    pub fn of(
        state: Memory,
        storage: &EffectiveStorage,
        fixed: Duration,
    ) -> Result<Quick, Obstacle> {
        Self::new(state, storage, fixed)
    }

    #[deprecated = "use `with_concurrency`"]
    pub fn among(self, concurrency: u32) -> Quick {
        self.with_concurrency(concurrency)
    }
}

#[doc(hidden)]
impl<'a> RangeSampler<'a> {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &'a Plan) -> RangeSampler<'a> {
        Self::from_plan(plan)
    }

    #[deprecated = "use `downtime`"]
    pub fn away(&mut self, group: &VmGroup) -> Downtime {
        self.downtime(group)
    }
}

#[doc(hidden)]
impl StaysDown {
    #[deprecated = "use `label`"]
    pub fn word(self) -> &'static str {
        self.label()
    }
}

#[doc(hidden)]
impl VmInputs {
    #[deprecated = "use `from_group`"]
    pub fn of(group: &VmGroup, platform: PlatformId) -> VmInputs {
        Self::from_group(group, platform)
    }
}

#[doc(hidden)]
impl Writer {
    #[deprecated = "use `from_workload`"]
    pub fn of(workload: &EffectiveWorkload, assigned: Memory) -> Writer {
        Self::from_workload(workload, assigned)
    }
}
