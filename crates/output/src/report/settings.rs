//! The JSON form of the platform and the effective settings.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_assess::scheduler;
use headroom_document::document::{manager_key, platform_key};
use headroom_model::model::{Plan, PlatformId, Pool};
use headroom_model::settings::choices::ClusterManager;
use headroom_model::settings::fields::Field;
use headroom_model::settings::pool::POOL;
use headroom_model::settings::value::{AsValue, Kind, Value};
use headroom_model::settings::{NETWORK, OPERATIONS, POLICY, STORAGE};
use headroom_model::settings::{Origin, Setting, ports};
use serde::{Serialize, Serializer};

use super::number::Number;

/// Hypervisor and version.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Platform {
    /// The key used in plan files.
    pub key: &'static str,
    /// The display name.
    pub name: &'static str,
    /// The `policy.manager` of KVM without Pacemaker, such as `kubevirt`. Its key is `kvm-pacemaker`. Other platforms omit it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manager: Option<&'static str>,
}

/// An effective value, with its origin.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "InForce_{T}"))]
#[serde(rename_all = "camelCase")]
pub struct EffectiveValue<T> {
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

/// The value of a setting. A number is in the unit that ends the setting's key.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Amount {
    /// No value, serialized as `null`.
    None,
    /// An integer.
    Whole(u64),
    YesNo(bool),
    /// The keyword of a choice.
    Word(&'static str),
    Text(String),
    Names(Vec<String>),
    Number(Number),
}

/// Defines the report type for each section of a plan's effective settings.
macro_rules! parts {
    ($(#[doc = $description:literal] $part:ident: $fields:ident of $owner:ty;)*) => {$(
        #[doc = $description]
        #[derive(Debug, Clone, PartialEq)]
        pub struct $part(Vec<(String, EffectiveValue<Amount>)>);

        impl $part {
            pub(super) fn new(owner: &$owner, plan: &Plan) -> $part {
                let fields = $fields.iter();
                $part(fields.map(|field| (json_key(field), effective_value(field, owner, plan))).collect())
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
                schema($description.trim(), $fields, generator)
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
    pub(crate) fn new(facts: &headroom_model::model::Platform) -> Platform {
        Platform { key: platform_key(facts.id), name: facts.name, manager: manager_key(facts.id) }
    }
}

/// The key of a setting within its report section. It matches the plan file's key, except that
/// times are in seconds.
fn json_key<Owner>(field: &Field<Owner>) -> String {
    let name = field.path.rsplit('.').next().unwrap_or_default();
    name.replace("Milliseconds", "Seconds")
}

/// The effective value and origin of a setting. `owner` is the plan or pool that has the field.
fn effective_value<Owner>(
    field: &Field<Owner>,
    owner: &Owner,
    plan: &Plan,
) -> EffectiveValue<Amount> {
    let mut setting = field.effective(owner, plan);
    if !field.has_default() {
        setting = implied_default(field.path, setting.value, plan).unwrap_or(setting);
    }
    let is_specified = !setting.is_default();
    EffectiveValue::from_setting(setting, |value| match value {
        Value::Number(amount) => self::amount(field.kind, amount),
        Value::Text(text) if is_specified => Amount::Text(text.to_owned()),
        Value::Names(names) => Amount::Names(names.to_vec()),
        Value::Ports(entries) => Amount::Names(entries.iter().map(ports::text).collect()),
        Value::None if field.kind == Kind::Names => Amount::Names(Vec::new()),
        // `none[0]` is the label that forms show for an absent value.
        Value::None if field.kind == Kind::Text && !field.none[0].is_empty() => {
            Amount::Text(field.none[0].to_owned())
        }
        _ => Amount::None,
    })
}

/// The assumed value of a setting whose [`Field`] defines no default. Returns `None` if the entered
/// value applies.
fn implied_default<'a>(path: &str, entered: Value<'a>, plan: &Plan) -> Option<Setting<Value<'a>>> {
    let (value, source) = match (path, entered) {
        ("policy.scheduler", _) => {
            let effective = scheduler::effective(plan);
            match effective.scheduler.value() {
                Value::Number(position) if !effective.is_stated => {
                    (Value::Number(position), "assumption: the platform's default scheduler")
                }
                _ => return None,
            }
        }
        ("policy.manager", Value::None) if plan.platform == PlatformId::KvmPacemaker => {
            (ClusterManager::Pacemaker.value(), "assumption: Pacemaker manages the cluster")
        }
        ("policy.twoNode", Value::None) if plan.assumes_two_node() => {
            (true.value(), "assumption: pcs sets two_node for two nodes")
        }
        ("policy.twoNode", Value::None) => (false.value(), "assumption: two_node is not set"),
        (_, Value::None | Value::Names([]) | Value::Ports([])) => (entered, "not specified"),
        _ => return None,
    };
    let origin = Origin::Default { source, verified: false };
    Some(Setting { value, origin })
}

impl<T> EffectiveValue<T> {
    /// Converts a setting, and maps its value to JSON with `convert`.
    pub(super) fn from_setting<V>(
        setting: Setting<V>,
        convert: impl Fn(V) -> T,
    ) -> EffectiveValue<T> {
        let (origin, source, verified) = match setting.origin {
            Origin::Pinned => (Decided::Plan, None, None),
            Origin::Default { source, verified } => {
                (Decided::Default, Some(source), Some(verified))
            }
        };
        EffectiveValue { value: convert(setting.value), origin, source, verified }
    }
}

/// Converts a setting's raw integer to the JSON value for its kind. Times are stored in
/// milliseconds.
fn amount(kind: Kind, amount: u64) -> Amount {
    match kind {
        Kind::Whole => Amount::Whole(amount),
        Kind::YesNo => Amount::YesNo(amount == 1),
        Kind::Choice(_) => Amount::Word(kind.option(amount).key),
        Kind::Time => Amount::Number(Number::from_fraction(amount, 1000)),
        kind => Amount::Number(Number::from_fraction(amount, kind.scale())),
    }
}

/// The JSON Schema of a report section with these fields.
#[cfg(feature = "schema")]
fn schema<Owner: headroom_model::settings::HasSettings>(
    description: &str,
    fields: &[Field<Owner>],
    generator: &mut schemars::SchemaGenerator,
) -> schemars::Schema {
    let mut properties = serde_json::Map::new();
    let mut names = Vec::new();
    let (owner, plan) = (Owner::plain(), headroom_model::settings::HasSettings::plain());
    for field in fields {
        let may_be_none = !field.none[0].is_empty()
            || effective_value(field, &owner, &plan).value == Amount::None;
        let mut value = match (field.kind, may_be_none) {
            (Kind::Whole, false) => generator.subschema_for::<EffectiveValue<u32>>(),
            (Kind::Whole, true) => generator.subschema_for::<EffectiveValue<Option<u32>>>(),
            (Kind::YesNo, true) => generator.subschema_for::<EffectiveValue<Option<bool>>>(),
            (Kind::YesNo, false) => generator.subschema_for::<EffectiveValue<bool>>(),
            (Kind::Choice(_), false) => generator.subschema_for::<EffectiveValue<String>>(),
            (Kind::Names | Kind::Ports, _) => {
                generator.subschema_for::<EffectiveValue<Vec<String>>>()
            }
            (Kind::Text | Kind::Choice(_), _) => {
                generator.subschema_for::<EffectiveValue<Option<String>>>()
            }
            (_, false) => generator.subschema_for::<EffectiveValue<Number>>(),
            (_, true) => generator.subschema_for::<EffectiveValue<Option<Number>>>(),
        };
        if !field.null.is_empty() {
            value.insert("description".to_owned(), format!("`None`: {}.", field.null).into());
        }
        names.push(json_key(field));
        properties.insert(json_key(field), value.to_value());
    }
    schemars::json_schema!({
        "type": "object", "description": description, "required": names, "properties": properties,
    })
}
