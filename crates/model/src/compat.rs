//! Deprecated method names of earlier releases. Each forwards to its replacement.

use std::time::Duration;

use crate::base::Status;
use crate::base::problem::Place;
use crate::model::platform::{Fact, HostReserve, OverheadFormula, RunningVcpus, TransferCommand};
use crate::model::{
    FailureUnit, MigrationNetwork, Numbering, Plan, PlatformId, Pool, PortRole, Ports, Service,
    StorageKind, VmGroup,
};
use crate::presentation::blocks::Cell;
use crate::presentation::drawing::{Drawing, Mark, Row, Shape, Tone};
use crate::presentation::input::InputPlace;
use crate::presentation::navigation::MarkPosition;
use crate::settings::fields::Field;
use crate::settings::pool::EffectivePool;
use crate::settings::ports::GuestPorts;
use crate::settings::priors::UncertainInput;
use crate::settings::ranges::{Case, Range};
use crate::settings::service::EffectiveService;
use crate::settings::value::{AsValue, ChoiceOption, Kind, Value};
use crate::settings::workload::EffectiveWorkload;
use crate::settings::{
    EffectiveCosts, EffectiveNetwork, EffectiveOperations, EffectivePolicy, EffectiveStorage,
    Setting,
};
use crate::units::{BitRate, DiskSpace, Memory, Percent};

#[doc(hidden)]
impl Case {
    #[deprecated = "use `quantile`"]
    pub fn share(&self, input: UncertainInput) -> f64 {
        self.quantile(input)
    }
}

#[doc(hidden)]
impl Cell {
    #[deprecated = "use `with_status`"]
    pub fn toned(text: impl Into<String>, tone: Status) -> Cell {
        Self::with_status(text, tone)
    }

    #[deprecated = "use `full_text`"]
    pub fn whole(&self) -> String {
        self.full_text()
    }
}

#[doc(hidden)]
impl DiskSpace {
    #[deprecated = "use `mul_div`"]
    pub const fn part(self, numerator: u64, denominator: u64) -> DiskSpace {
        self.mul_div(numerator, denominator)
    }
}

#[doc(hidden)]
impl Drawing {
    #[deprecated = "use `tooltip`"]
    pub fn says(&self, row_and_mark: MarkPosition) -> Option<String> {
        self.tooltip(row_and_mark)
    }
}

#[doc(hidden)]
impl EffectiveCosts {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> EffectiveCosts {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl EffectiveNetwork {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> EffectiveNetwork {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl EffectiveOperations {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> EffectiveOperations {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl EffectivePolicy {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> EffectivePolicy {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl EffectivePool {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan, pool: &Pool) -> EffectivePool {
        Self::from_plan(plan, pool)
    }
}

#[doc(hidden)]
impl EffectiveService {
    #[deprecated = "use `from_service`"]
    pub fn of(service: &Service) -> EffectiveService {
        Self::from_service(service)
    }
}

#[doc(hidden)]
impl EffectiveStorage {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> EffectiveStorage {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl EffectiveWorkload {
    #[deprecated = "use `from_group`"]
    pub fn of(group: &VmGroup, platform: PlatformId) -> EffectiveWorkload {
        Self::from_group(group, platform)
    }
}

#[doc(hidden)]
impl<T> Fact<T> {
    #[deprecated = "use `verified`"]
    pub const fn read(value: T, source: &'static str) -> Self {
        Self::verified(value, source)
    }
}

#[doc(hidden)]
impl<Owner> Field<Owner> {
    #[deprecated = "use `effective`"]
    pub fn in_force<'a>(&self, owner: &'a Owner, plan: &Plan) -> Setting<Value<'a>> {
        self.effective(owner, plan)
    }

    #[deprecated = "use `input_warning`"]
    pub fn doubt(&self, text: &str) -> Option<String> {
        self.input_warning(text)
    }
}

#[doc(hidden)]
impl GuestPorts {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> Option<GuestPorts> {
        Self::from_plan(plan)
    }

    #[deprecated = "use `capacity_text`"]
    pub fn serve(&self) -> String {
        self.capacity_text()
    }
}

#[doc(hidden)]
impl HostReserve {
    #[deprecated = "use `for_host`"]
    pub fn of(self, installed: Memory, storage: Memory) -> Memory {
        self.for_host(installed, storage)
    }
}

#[doc(hidden)]
impl InputPlace {
    #[deprecated = "use `from_place`"]
    pub fn at(place: &Place) -> Option<InputPlace> {
        Self::from_place(place)
    }
}

#[doc(hidden)]
impl Kind {
    #[deprecated = "use `options`"]
    pub fn words(self) -> &'static [ChoiceOption] {
        self.options()
    }

    #[deprecated = "use `option`"]
    pub fn word(self, index: u64) -> ChoiceOption {
        self.option(index)
    }
}

#[doc(hidden)]
impl MigrationNetwork {
    #[deprecated = "use `count_and_speed_for`"]
    pub fn number_for(&self, role: PortRole) -> Option<(u32, Option<BitRate>)> {
        self.count_and_speed_for(role)
    }
}

#[doc(hidden)]
impl<'a> Numbering<'a> {
    #[deprecated = "use `from_name`"]
    pub fn of(name: &'a str) -> Numbering<'a> {
        Self::from_name(name)
    }
}

#[doc(hidden)]
impl OverheadFormula {
    #[deprecated = "use `for_vm`"]
    pub fn of(self, memory: Memory, vcpus: u32) -> Memory {
        self.for_vm(memory, vcpus)
    }
}

#[doc(hidden)]
impl Percent {
    #[deprecated = "use `from_ratio`"]
    pub const fn of(part: u64, total: u64) -> Self {
        Self::from_ratio(part, total)
    }
}

#[doc(hidden)]
impl Plan {
    #[deprecated = "use `unsupported_storage`"]
    pub fn foreign_storage(&self) -> Option<StorageKind> {
        self.unsupported_storage()
    }

    #[deprecated = "use `pool_index`"]
    pub fn pool_of(&self, name: &str) -> Option<usize> {
        self.pool_index(name)
    }

    #[deprecated = "use `host_index`"]
    pub fn host_called(&self, name: &str) -> Option<u32> {
        self.host_index(name)
    }
}

#[doc(hidden)]
impl PlatformId {
    #[deprecated = "use `transfer_command`"]
    pub fn arrival(self, target: PlatformId) -> Option<TransferCommand> {
        self.transfer_command(target)
    }

    #[deprecated = "use `has_affinity_rules`"]
    pub fn keeps_together(self) -> bool {
        self.has_affinity_rules()
    }

    #[deprecated = "use `is_windows`"]
    pub fn is_of_windows(self) -> bool {
        self.is_windows()
    }
}

#[doc(hidden)]
impl Ports {
    #[deprecated = "use `has_role`"]
    pub fn carry(&self, role: PortRole) -> bool {
        self.has_role(role)
    }
}

#[doc(hidden)]
impl Range {
    #[deprecated = "use `from_fn`"]
    pub fn of(time: impl Fn(&Case) -> Duration) -> Range {
        Self::from_fn(time)
    }

    #[deprecated = "use `for_input`"]
    pub fn of_input(input: UncertainInput, likely: Duration, is_entered: bool) -> Range {
        Self::for_input(input, likely, is_entered)
    }
}

#[doc(hidden)]
impl Row {
    #[deprecated = "use `draw_with_tooltip`"]
    pub fn tell(&mut self, tone: Tone, shape: Shape, tooltip: String) {
        self.draw_with_tooltip(tone, shape, tooltip)
    }

    #[deprecated = "use `tooltip`"]
    pub fn says(&self, mark: &Mark) -> Option<String> {
        self.tooltip(mark)
    }
}

#[doc(hidden)]
impl RunningVcpus {
    #[deprecated = "use `limit_for`"]
    pub fn on(self, processors: u32) -> u32 {
        self.limit_for(processors)
    }
}

#[doc(hidden)]
impl<T: AsValue> Setting<T> {
    #[deprecated = "use `into_value`"]
    pub fn shown(self) -> Setting<Value<'static>> {
        self.into_value()
    }
}

#[doc(hidden)]
impl<T: Copy> Setting<T> {
    #[deprecated = "use `new`"]
    pub fn of(specified: Option<T>, default: Fact<T>) -> Setting<T> {
        Self::new(specified, default)
    }
}

#[doc(hidden)]
impl VmGroup {
    #[deprecated = "use `affinity_group_by`"]
    pub fn together_by(&self, scope: FailureUnit) -> Option<&str> {
        self.affinity_group_by(scope)
    }
}
