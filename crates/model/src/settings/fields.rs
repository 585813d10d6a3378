//! The table of settings.
//!
//! A row ([`Field`]) gives a setting's path in a plan file, its label, valid range, default and location in the
//! model. Plan files, forms, reports and range checks all iterate over the rows. Each module defines its rows next
//! to its effective values, in plan file order. `docs/development/extending.md` shows how to add one.

use super::value::{AsValue, Kind, NO_YES, Value};
use super::{Origin, Setting};
use crate::base::form_text::MemoryOwner;
use crate::model::Plan;

/// The source of a value that the plan contains, but marks as assumed.
const RECORDED_ASSUMPTION: &str = "assumption: inferred from the inventory or an earlier default";

/// The description of one setting. `Owner` is the model type that stores it, such as a plan, a host
/// group or a VM group.
#[derive(Debug, Clone, Copy)]
pub struct Field<Owner: 'static> {
    /// Its path in a plan document: `network.mtuBytes`, `vms[].workload.pattern`.
    pub path: &'static str,
    /// Its label in forms and problems.
    pub label: &'static str,
    /// Its help text, or empty.
    pub help: &'static str,
    /// The type and unit of its values.
    pub kind: Kind,
    /// The unit of a whole number in sentences. For memory, the unit of a bare number, if it is not GiB.
    pub unit: &'static str,
    /// Its label in the report's list of settings. Empty if it is not listed.
    pub report_label: &'static str,
    /// Its section in the settings dialog. Empty if it is not in the dialog.
    pub section: &'static str,
    /// Whether the web app's main form has an input for it.
    pub is_on_page: bool,
    /// The placeholder of an empty input. Empty if a default is shown or a value is required.
    pub placeholder: &'static str,
    /// The text for [`Value::None`], as `[in a form, in a sentence]`. Empty if the setting always
    /// has a value.
    pub none: [&'static str; 2],
    /// The meaning of `null` in a report. Empty means "not limited".
    pub null: &'static str,
    /// The phrases for `[false, true]` in a sentence.
    pub answers: [&'static str; 2],
    /// Whether a memory amount belongs to a host or a VM, for plausibility warnings.
    pub holder: MemoryOwner,
    /// Whether a plan file always contains it, even with its initial value.
    pub is_required: bool,
    /// Whether it describes one platform, so that a move to another clears it. Only for rows of a plan.
    pub is_platform_specific: bool,
    /// The plan file version that introduced it.
    pub since: u32,
    /// The minimum, and the problem code for a lower value.
    pub min: Option<(u64, u16)>,
    /// The maximum, and the problem code for a higher value.
    pub max: Option<(u64, u16)>,
    /// The value for an empty input, where the model has no `Option`.
    empty_value: Option<u64>,
    /// Checks form input, and returns a message for the user if it is invalid.
    pub(super) validator: fn(&Owner, &str) -> Option<String>,
    accessor: Accessor<Owner>,
    /// `None` if the setting has no default.
    effective_fn: Option<EffectiveValueFn<Owner>>,
}

/// The getter and setter of a setting in the model.
#[derive(Debug, Clone, Copy)]
pub(super) struct Accessor<Owner: 'static> {
    pub kind: Kind,
    /// Returns the entered value, or `None` if the default applies.
    pub get: for<'a> fn(&'a Owner) -> Option<Value<'a>>,
    /// Sets a value, or resets it to the default. Returns false for a value of the wrong type.
    pub set: fn(&mut Owner, Option<Value<'_>>) -> bool,
}

/// Computes the effective value of a setting, which is the entered value or its default.
type EffectiveValueFn<Owner> = for<'a> fn(&'a Owner, &Plan) -> Setting<Value<'a>>;

/// Builds the [`Field`] for an `Option` in the model, as in `optional!(VmGroup, affinity:
/// "vms[].affinity", "Affinity group")`.
macro_rules! optional {
    ($owner:ty, $($name:ident).+: $path:literal, $label:literal) => {{
        use $crate::settings::{fields, value::AsValue};
        fields::Field::new($path, $label, fields::Accessor::<$owner> {
            kind: fields::kind_of(|owner: &$owner| &owner.$($name).+),
            get: |owner| owner.$($name).+.as_ref().map(AsValue::value),
            set: |owner, value| fields::set_optional(&mut owner.$($name).+, value),
        })
    }};
}

/// Builds the [`Field`] for a value that is not an `Option` in the model.
macro_rules! always {
    ($owner:ty, $($name:ident).+: $path:literal, $label:literal) => {{
        use $crate::settings::{fields, value::AsValue};
        fields::Field::new($path, $label, fields::Accessor::<$owner> {
            kind: fields::kind_of(|owner: &$owner| &owner.$($name).+),
            get: |owner| Some(owner.$($name).+.value()),
            set: |owner, value| fields::set_required(&mut owner.$($name).+, value),
        })
    }};
}

/// Builds the [`Field`] for a plan setting that has a default and is not listed in reports.
macro_rules! unlisted {
    ($effective:ident, $part:ident.$name:ident: $path:literal, $label:literal) => {
        $crate::settings::fields::optional!($crate::model::Plan, $part.$name: $path, $label)
            .default(|plan, _| $effective::from_plan(plan).$name.into_value())
    };
}

/// Builds the [`Field`] for a plan setting that has a default and is listed in reports. For
/// example, the effective value of `plan.policy.tolerate` is
/// `EffectivePolicy::from_plan(plan).tolerate`.
macro_rules! setting {
    (policy.$($row:tt)*) => { setting!(EffectivePolicy, policy.$($row)*) };
    (network.$($row:tt)*) => { setting!(EffectiveNetwork, network.$($row)*) };
    (storage.$($row:tt)*) => { setting!(EffectiveStorage, storage.$($row)*) };
    (operations.$($row:tt)*) => { setting!(EffectiveOperations, operations.$($row)*) };
    ($effective:ident, $part:ident.$name:ident: $path:literal, $label:literal) => {
        $crate::settings::fields::unlisted!($effective, $part.$name: $path, $label).report_label($label)
    };
}

pub(super) use {always, optional, setting, unlisted};

/// Infers the kind from an accessor, which is never called.
pub(super) const fn kind_of<Owner, T: AsValue>(_: fn(&Owner) -> &T) -> Kind {
    T::KIND
}

/// Sets or clears an optional value. Returns false for a value of the wrong type.
pub(super) fn set_optional<T: AsValue>(slot: &mut Option<T>, value: Option<Value<'_>>) -> bool {
    match value.map(T::read) {
        None => *slot = None,
        Some(Some(value)) => *slot = Some(value),
        Some(None) => return false,
    }
    true
}

/// Sets a required value. Returns false if it is missing or has the wrong type.
pub(super) fn set_required<T: AsValue>(slot: &mut T, value: Option<Value<'_>>) -> bool {
    match value.and_then(T::read) {
        Some(value) => *slot = value,
        None => return false,
    }
    true
}

impl<Owner> Field<Owner> {
    /// Replaces the setter, for a value that has dependent facts.
    pub(super) const fn set_by(mut self, set: fn(&mut Owner, Option<Value<'_>>) -> bool) -> Self {
        self.accessor.set = set;
        self
    }

    pub(super) const fn new(
        path: &'static str,
        label: &'static str,
        accessor: Accessor<Owner>,
    ) -> Field<Owner> {
        Field {
            path,
            label,
            help: "",
            kind: accessor.kind,
            unit: "",
            report_label: "",
            section: "",
            is_on_page: true,
            placeholder: "",
            none: [""; 2],
            null: "",
            answers: [NO_YES[0].phrase, NO_YES[1].phrase],
            holder: MemoryOwner::Vm,
            is_required: false,
            is_platform_specific: false,
            since: 1,
            min: None,
            max: None,
            empty_value: None,
            validator: |_, _| None,
            accessor,
            effective_fn: None,
        }
    }

    /// Sets the function that computes the effective value.
    pub(super) const fn default(mut self, effective_fn: EffectiveValueFn<Owner>) -> Self {
        self.effective_fn = Some(effective_fn);
        self
    }

    pub(super) const fn help(mut self, help: &'static str) -> Self {
        self.help = help;
        self
    }

    pub(super) const fn kind(mut self, kind: Kind) -> Self {
        self.kind = kind;
        self
    }

    pub(super) const fn unit(mut self, unit: &'static str) -> Self {
        self.unit = unit;
        self
    }

    pub(super) const fn report_label(mut self, report_label: &'static str) -> Self {
        self.report_label = report_label;
        self
    }

    /// Moves the input from the main form to this section of the dialog.
    pub(super) const fn section(mut self, section: &'static str) -> Self {
        self.section = section;
        self.is_on_page = false;
        self
    }

    /// Shows the input in the main form as well as in the dialog.
    pub(super) const fn in_main_form(mut self) -> Self {
        self.is_on_page = true;
        self
    }

    pub(super) const fn placeholder(mut self, placeholder: &'static str) -> Self {
        self.placeholder = placeholder;
        self
    }

    pub(super) const fn none_labels(mut self, form: &'static str, sentence: &'static str) -> Self {
        self.none = [form, sentence];
        self
    }

    pub(super) const fn null_meaning(mut self, null_meaning: &'static str) -> Self {
        self.null = null_meaning;
        self
    }

    pub(super) const fn bool_phrases(mut self, no: &'static str, yes: &'static str) -> Self {
        self.answers = [no, yes];
        self
    }

    pub(super) const fn holder(mut self, holder: MemoryOwner) -> Self {
        self.holder = holder;
        self
    }

    pub(super) const fn required(mut self) -> Self {
        self.is_required = true;
        self
    }

    pub(super) const fn platform_specific(mut self) -> Self {
        self.is_platform_specific = true;
        self
    }

    pub(super) const fn since(mut self, version: u32) -> Self {
        self.since = version;
        self
    }

    pub(super) const fn min(mut self, amount: u64, code: u16) -> Self {
        self.min = Some((amount, code));
        self
    }

    pub(super) const fn max(mut self, amount: u64, code: u16) -> Self {
        self.max = Some((amount, code));
        self
    }

    pub(super) const fn empty_value(mut self, amount: u64) -> Self {
        self.empty_value = Some(amount);
        self
    }

    pub(super) const fn validator(mut self, validator: fn(&Owner, &str) -> Option<String>) -> Self {
        self.validator = validator;
        self
    }
}

impl<Owner> Field<Owner> {
    /// Returns the entered value, or `None` if the default applies.
    pub fn entered<'a>(&self, owner: &'a Owner) -> Option<Value<'a>> {
        (self.accessor.get)(owner)
    }

    /// Sets a value, or resets it to the default. Returns false for a value of the wrong type.
    pub fn enter(&self, owner: &mut Owner, value: Option<Value<'_>>) -> bool {
        (self.accessor.set)(owner, value.or(self.empty_value.map(Value::Number)))
    }

    /// The effective value in a plan.
    pub fn effective<'a>(&self, owner: &'a Owner, plan: &Plan) -> Setting<Value<'a>> {
        let mut setting = self.effective_fn.map_or_else(
            || Setting {
                value: self.entered(owner).unwrap_or(Value::None),
                origin: Origin::Pinned,
            },
            |effective_fn| effective_fn(owner, plan),
        );
        if let (Origin::Pinned, Value::Number(amount)) = (setting.origin, setting.value)
            && plan.is_path_assumed(self.path, amount)
        {
            setting.origin = Origin::Default { source: RECORDED_ASSUMPTION, verified: false };
        }
        setting
    }

    /// Whether an empty input selects a default.
    pub fn has_default(&self) -> bool {
        self.effective_fn.is_some()
    }

    /// Returns the problem code if the entered amount is out of range.
    pub fn problem(&self, owner: &Owner) -> Option<u16> {
        let Some(Value::Number(amount)) = self.entered(owner) else {
            return None;
        };
        let too_low = self.min.filter(|(min, _)| amount < *min);
        let too_high = self.max.filter(|(max, _)| amount > *max);
        too_low.or(too_high).map(|(_, code)| code)
    }
}
