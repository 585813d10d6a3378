//! The JSON form of the platform and the effective settings.

#![allow(missing_docs)] // docs/report.md explains each field.

use serde::{Serialize, Serializer};

use super::number::Number;
use crate::model::{ClusterManager, Plan, PlatformId, Pool};
use crate::scheduler;
use crate::settings::fields::Field;
use crate::settings::pool::POOL;
use crate::settings::value::{AsValue, Kind, Value};
use crate::settings::{NETWORK, OPERATIONS, POLICY, STORAGE};
use crate::settings::{Origin, Setting, ports};

/// Hypervisor and version.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Platform {
    /// The key used in plan files.
    pub key: &'static str,
    /// The display name.
    pub name: &'static str,
}

/// An effective value, with its origin.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "InForce_{T}"))]
#[serde(rename_all = "camelCase")]
pub struct InForce<T> {
    /// The value.
    pub value: T,
    /// The origin of the value.
    pub origin: Decided,
    /// The source of a default.
    pub source: Option<&'static str>,
    /// Whether that source was read; otherwise the default is recalled or assumed.
    pub verified: Option<bool>,
}

/// The origin of a value.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum Decided {
    /// The plan specifies the value.
    Plan,
    /// The value is a default.
    Default,
}

/// A value in the unit that its name ends with.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Amount {
    /// No amount.
    None,
    Whole(u64),
    YesNo(bool),
    Word(&'static str),
    Text(String),
    Names(Vec<String>),
    Number(Number),
}

/// Defines the report type for each section of a plan's effective settings.
macro_rules! parts {
    ($(#[doc = $about:literal] $part:ident: $fields:ident of $of:ty;)*) => {$(
        #[doc = $about]
        #[derive(Debug, Clone, PartialEq)]
        pub struct $part(Vec<(String, InForce<Amount>)>);

        impl $part {
            pub(super) fn new(of: &$of, plan: &Plan) -> $part {
                let fields = $fields.iter();
                $part(fields.map(|field| (name(field), in_force(field, of, plan))).collect())
            }
        }

        impl Serialize for $part {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_map(self.0.iter().map(|(name, value)| (name, value)))
            }
        }

        #[cfg(feature = "schema")]
        impl schemars::JsonSchema for $part {
            fn schema_name() -> std::borrow::Cow<'static, str> {
                stringify!($part).into()
            }

            fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
                schema($about.trim(), $fields, generator)
            }
        }
    )*};
}

parts! {
    /// What the cluster must survive, and how demand is counted.
    Policy: POLICY of Plan;
    /// The network that live migrations use.
    Network: NETWORK of Plan;
    /// The storage throughput and the first pool.
    Storage: STORAGE of Plan;
    /// How the cluster is run.
    Operations: OPERATIONS of Plan;
    /// A storage pool other than the first.
    PoolSettings: POOL of Pool;
}

impl Platform {
    pub(super) fn of(plan: &Plan) -> Platform {
        let facts = plan.platform_facts();
        Platform {
            key: facts.key,
            name: facts.name,
        }
    }
}

/// The name of a setting in its part of a report: that of the document, but times are in seconds.
fn name<Of>(field: &Field<Of>) -> String {
    let name = field.path.rsplit('.').next().unwrap_or_default();
    name.replace("Milliseconds", "Seconds")
}

fn in_force<Of>(field: &Field<Of>, of: &Of, plan: &Plan) -> InForce<Amount> {
    let mut setting = field.in_force(of, plan);
    if !field.has_default() {
        setting = implied(field.path, setting.value, plan).unwrap_or(setting);
    }
    let is_specified = !setting.is_default();
    InForce::of(setting, |value| match value {
        Value::Number(amount) => self::amount(field.kind, amount),
        Value::Text(text) if is_specified => Amount::Text(text.to_owned()),
        Value::Names(names) => Amount::Names(names.to_vec()),
        Value::Ports(all) => Amount::Names(all.iter().map(ports::text).collect()),
        Value::None if field.kind == Kind::Text && !field.none[0].is_empty() => {
            Amount::Text(field.none[0].to_owned())
        }
        _ => Amount::None,
    })
}

/// The default of a setting whose row has none. `None` if the entered value applies.
fn implied<'a>(path: &str, entered: Value<'a>, plan: &Plan) -> Option<Setting<Value<'a>>> {
    let (value, source) = match (path, entered) {
        ("policy.scheduler", _) => {
            let effective = scheduler::effective(plan);
            match effective.scheduler.value() {
                Value::Number(position) if !effective.is_stated => (
                    Value::Number(position),
                    "assumption: the platform's default scheduler",
                ),
                _ => return None,
            }
        }
        ("policy.manager", Value::None) if plan.platform == PlatformId::KvmPacemaker => (
            ClusterManager::Pacemaker.value(),
            "assumption: Pacemaker manages the cluster",
        ),
        ("policy.twoNode", Value::None) => (false.value(), "assumption: two_node is not set"),
        (_, Value::None | Value::Names([]) | Value::Ports([])) => (entered, "not specified"),
        _ => return None,
    };
    let origin = Origin::Default {
        source,
        verified: false,
    };
    Some(Setting { value, origin })
}

impl<T> InForce<T> {
    /// A setting with its value as reports have it.
    pub(super) fn of<V>(setting: Setting<V>, show: impl Fn(V) -> T) -> InForce<T> {
        let (origin, source, verified) = match setting.origin {
            Origin::Pinned => (Decided::Plan, None, None),
            Origin::Default { source, verified } => {
                (Decided::Default, Some(source), Some(verified))
            }
        };
        InForce {
            value: show(setting.value),
            origin,
            source,
            verified,
        }
    }
}

fn amount(kind: Kind, amount: u64) -> Amount {
    match kind {
        Kind::Whole => Amount::Whole(amount),
        Kind::YesNo => Amount::YesNo(amount == 1),
        Kind::Choice(_) => Amount::Word(kind.word(amount).key),
        Kind::Time => Amount::Number(Number::of(amount, 1000)),
        kind => Amount::Number(Number::of(amount, kind.scale())),
    }
}

/// A part of a report with the settings of these rows.
#[cfg(feature = "schema")]
fn schema<Of: crate::settings::HasSettings>(
    about: &str,
    fields: &[Field<Of>],
    generator: &mut schemars::SchemaGenerator,
) -> schemars::Schema {
    let mut properties = serde_json::Map::new();
    let mut names = Vec::new();
    let (of, plan) = (Of::plain(), crate::settings::HasSettings::plain());
    for field in fields {
        let may_be_none =
            !field.none[0].is_empty() || in_force(field, &of, &plan).value == Amount::None;
        let mut value = match (field.kind, may_be_none) {
            (Kind::Whole, false) => generator.subschema_for::<InForce<u32>>(),
            (Kind::Whole, true) => generator.subschema_for::<InForce<Option<u32>>>(),
            (Kind::YesNo, true) => generator.subschema_for::<InForce<Option<bool>>>(),
            (Kind::YesNo, false) => generator.subschema_for::<InForce<bool>>(),
            (Kind::Choice(_), false) => generator.subschema_for::<InForce<String>>(),
            (Kind::Names | Kind::Ports, _) => generator.subschema_for::<InForce<Vec<String>>>(),
            (Kind::Text | Kind::Choice(_), _) => {
                generator.subschema_for::<InForce<Option<String>>>()
            }
            (_, false) => generator.subschema_for::<InForce<Number>>(),
            (_, true) => generator.subschema_for::<InForce<Option<Number>>>(),
        };
        if !field.null.is_empty() {
            value.insert(
                "description".to_owned(),
                format!("`None`: {}.", field.null).into(),
            );
        }
        names.push(name(field));
        properties.insert(name(field), value.to_value());
    }
    schemars::json_schema!({
        "type": "object", "description": about, "required": names, "properties": properties,
    })
}
