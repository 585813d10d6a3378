//! What is there to know about a setting? One row for each, and everything else from the rows.
//!
//! A row ([`Field`]) says where a setting stands in a plan document, what people call it, what
//! may be entered, what holds where nothing is, and where the model keeps it. Documents, forms,
//! reports and checks of ranges go through the rows: none of them names a setting of its own. The
//! rows stand beside the values in force, in the order of the document; `docs/extending.md` shows how
//! to add one.

use super::value::{AsValue, Kind, NO_YES, Value};
use super::{Origin, Setting};
use crate::base::form_text::Holder;
use crate::model::Plan;

/// A setting of a plan, of a host group or of a VM group.
#[derive(Debug, Clone, Copy)]
pub struct Field<Of: 'static> {
    /// Its path in a plan document: `network.mtuBytes`, `vms[].workload.pattern`.
    pub path: &'static str,
    /// What forms and problems call it.
    pub label: &'static str,
    /// What there is to know before it is changed; empty: the label says it.
    pub help: &'static str,
    /// What its values mean.
    pub kind: Kind,
    /// What a whole number counts, as sentences say it; for memory, what a number without a
    /// unit is in if not in GiB.
    pub unit: &'static str,
    /// What a report calls it in the list of all settings; empty: the list leaves it out.
    pub subject: &'static str,
    /// The title under which the dialog of settings has it; empty: the dialog does not.
    pub part: &'static str,
    /// Whether the page itself has an input for it.
    pub is_on_page: bool,
    /// What an empty input means; nothing: a default is shown, or there always is a value.
    pub empty: &'static str,
    /// What [`Value::None`] is called, in a form and in a sentence; empty: there is always an
    /// amount.
    pub none: [&'static str; 2],
    /// What `null` means in a report; empty: not limited.
    pub null: &'static str,
    /// What no and yes are called in a sentence.
    pub answers: [&'static str; 2],
    /// Whose memory it is.
    pub holder: Holder,
    /// Whether a document always says it, even if it is what a new group has.
    pub is_required: bool,
    /// The version of documents that it came with.
    pub since: u32,
    /// The least amount that makes sense, and the code of the problem with less.
    pub least: Option<(u64, u16)>,
    /// The largest amount that makes sense, and the code of the problem with more.
    pub most: Option<(u64, u16)>,
    /// The amount that holds where nothing is entered and the model always has one.
    or: Option<u64>,
    /// Refuses texts with a sentence that says what to enter.
    pub(super) refusal: fn(&Of, &str) -> Option<String>,
    slot: Slot<Of>,
    in_force: Option<InForce<Of>>,
}

/// Where the model keeps the values of a setting.
#[derive(Debug, Clone, Copy)]
pub(super) struct Slot<Of: 'static> {
    pub kind: Kind,
    /// What is entered; `None`: nothing, so that the default holds.
    pub get: for<'a> fn(&'a Of) -> Option<Value<'a>>,
    /// Takes over a value, or goes back to the default; false: there is none like this.
    pub set: fn(&mut Of, Option<Value<'_>>) -> bool,
}

type InForce<Of> = for<'a> fn(&'a Of, &Plan) -> Setting<Value<'a>>;

/// The row of a value that may be missing, by its place in the model:
/// `optional!(VmGroup, affinity: "vms[].affinity", "Keep together (group)")`.
macro_rules! optional {
    ($of:ty, $($name:ident).+: $path:literal, $label:literal) => {{
        use $crate::settings::{fields, value::AsValue};
        fields::Field::new($path, $label, fields::Slot::<$of> {
            kind: fields::kind_of(|of: &$of| &of.$($name).+),
            get: |of| of.$($name).+.as_ref().map(AsValue::value),
            set: |of, value| fields::put(&mut of.$($name).+, value),
        })
    }};
}

/// The row of a value that is always there.
macro_rules! always {
    ($of:ty, $($name:ident).+: $path:literal, $label:literal) => {{
        use $crate::settings::{fields, value::AsValue};
        fields::Field::new($path, $label, fields::Slot::<$of> {
            kind: fields::kind_of(|of: &$of| &of.$($name).+),
            get: |of| Some(of.$($name).+.value()),
            set: |of, value| fields::replace(&mut of.$($name).+, value),
        })
    }};
}

/// The row of a setting of the plan that has a default, and that reports do not list.
macro_rules! unlisted {
    ($in_force:ident, $part:ident.$name:ident: $path:literal, $label:literal) => {
        $crate::settings::fields::optional!($crate::model::Plan, $part.$name: $path, $label)
            .default(|plan, _| $in_force::of(plan).$name.shown())
    };
}

/// The row of a setting of the plan that has a default, so that reports list it: what is entered
/// in `plan.policy.tolerate` is in force in `PolicyInForce::of(plan).tolerate`.
macro_rules! setting {
    (policy.$($row:tt)*) => { setting!(PolicyInForce, policy.$($row)*) };
    (network.$($row:tt)*) => { setting!(NetworkInForce, network.$($row)*) };
    (storage.$($row:tt)*) => { setting!(StorageInForce, storage.$($row)*) };
    (operations.$($row:tt)*) => { setting!(OperationsInForce, operations.$($row)*) };
    ($in_force:ident, $part:ident.$name:ident: $path:literal, $label:literal) => {
        $crate::settings::fields::unlisted!($in_force, $part.$name: $path, $label).subject($label)
    };
}

pub(super) use {always, optional, setting, unlisted};

/// The kind of the values that a function gives: it is never called.
pub(super) const fn kind_of<Of, T: AsValue>(_: fn(&Of) -> &T) -> Kind {
    T::KIND
}

/// Takes over what is entered, or that nothing is; false: the type has no value like this.
pub(super) fn put<T: AsValue>(slot: &mut Option<T>, value: Option<Value<'_>>) -> bool {
    match value.map(T::read) {
        None => *slot = None,
        Some(Some(value)) => *slot = Some(value),
        Some(None) => return false,
    }
    true
}

/// Takes over what is entered; false: nothing is, or the type has no value like this.
pub(super) fn replace<T: AsValue>(slot: &mut T, value: Option<Value<'_>>) -> bool {
    match value.and_then(T::read) {
        Some(value) => *slot = value,
        None => return false,
    }
    true
}

impl<Of> Field<Of> {
    pub(super) const fn new(path: &'static str, label: &'static str, slot: Slot<Of>) -> Field<Of> {
        Field {
            path,
            label,
            help: "",
            kind: slot.kind,
            unit: "",
            subject: "",
            part: "",
            is_on_page: true,
            empty: "",
            none: [""; 2],
            null: "",
            answers: [NO_YES[0].phrase, NO_YES[1].phrase],
            holder: Holder::Vm,
            is_required: false,
            since: 1,
            least: None,
            most: None,
            or: None,
            refusal: |_, _| None,
            slot,
            in_force: None,
        }
    }

    /// What holds in a plan, entered or not.
    pub(super) const fn default(mut self, in_force: InForce<Of>) -> Self {
        self.in_force = Some(in_force);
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

    pub(super) const fn subject(mut self, subject: &'static str) -> Self {
        self.subject = subject;
        self
    }

    /// Has its input in the dialog instead of on the page.
    pub(super) const fn part(mut self, part: &'static str) -> Self {
        self.part = part;
        self.is_on_page = false;
        self
    }

    /// Has an input on the page as well as in the dialog.
    pub(super) const fn on_page(mut self) -> Self {
        self.is_on_page = true;
        self
    }

    pub(super) const fn empty(mut self, empty: &'static str) -> Self {
        self.empty = empty;
        self
    }

    pub(super) const fn none(mut self, form: &'static str, sentence: &'static str) -> Self {
        self.none = [form, sentence];
        self
    }

    pub(super) const fn null(mut self, null: &'static str) -> Self {
        self.null = null;
        self
    }

    pub(super) const fn answers(mut self, no: &'static str, yes: &'static str) -> Self {
        self.answers = [no, yes];
        self
    }

    pub(super) const fn holder(mut self, holder: Holder) -> Self {
        self.holder = holder;
        self
    }

    pub(super) const fn required(mut self) -> Self {
        self.is_required = true;
        self
    }

    pub(super) const fn since(mut self, version: u32) -> Self {
        self.since = version;
        self
    }

    pub(super) const fn least(mut self, amount: u64, code: u16) -> Self {
        self.least = Some((amount, code));
        self
    }

    pub(super) const fn most(mut self, amount: u64, code: u16) -> Self {
        self.most = Some((amount, code));
        self
    }

    pub(super) const fn or(mut self, amount: u64) -> Self {
        self.or = Some(amount);
        self
    }

    pub(super) const fn refusal(mut self, refusal: fn(&Of, &str) -> Option<String>) -> Self {
        self.refusal = refusal;
        self
    }
}

impl<Of> Field<Of> {
    /// What is entered; `None`: nothing, so that the default holds.
    pub fn entered<'a>(&self, of: &'a Of) -> Option<Value<'a>> {
        (self.slot.get)(of)
    }

    /// Takes over a value, or goes back to the default; false: there is no value like this.
    pub fn enter(&self, of: &mut Of, value: Option<Value<'_>>) -> bool {
        (self.slot.set)(of, value.or(self.or.map(Value::Number)))
    }

    /// The value in force in a plan.
    pub fn in_force<'a>(&self, of: &'a Of, plan: &Plan) -> Setting<Value<'a>> {
        self.in_force.map_or_else(
            || Setting {
                value: self.entered(of).unwrap_or(Value::None),
                origin: Origin::Pinned,
            },
            |in_force| in_force(of, plan),
        )
    }

    /// Whether an empty input stands for a default.
    pub fn has_default(&self) -> bool {
        self.in_force.is_some()
    }

    /// The code of the problem with the amount that is entered.
    pub fn problem(&self, of: &Of) -> Option<u16> {
        let Some(Value::Number(amount)) = self.entered(of) else {
            return None;
        };
        let less = self.least.filter(|(least, _)| amount < *least);
        let more = self.most.filter(|(most, _)| amount > *most);
        less.or(more).map(|(_, code)| code)
    }
}
