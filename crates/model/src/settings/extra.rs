//! Rows of the settings table for the settings in a plan's [`Extras`](crate::model::Extras).

use super::value::{AsValue, Kind, Value};
use crate::model::Plan;

/// Builds the [`Field`](super::fields::Field) for a setting of this type, as in
/// `extra!(bool: AUTO_BALANCE, "Automatic balancing")`.
macro_rules! extra {
    ($type:ty: $path:expr, $label:literal) => {{
        use $crate::settings::{fields, value::AsValue};
        let accessor = fields::Accessor::<$crate::model::Plan> {
            kind: <$type>::KIND,
            get: |plan| $crate::settings::extra::value(plan, $path, <$type>::KIND),
            set: |plan, value| $crate::settings::extra::enter::<$type>(plan, $path, value),
        };
        fields::Field::new($path, $label, accessor).since(7)
    }};
}

pub(super) use extra;

/// The entered value of the setting with this path.
pub fn get<T: AsValue>(plan: &Plan, path: &str) -> Option<T> {
    T::read(value(plan, path, T::KIND)?)
}

/// Sets or clears the setting with this path.
pub fn set<T: AsValue>(plan: &mut Plan, path: &str, entered: Option<T>) {
    enter::<T>(plan, path, entered.as_ref().map(AsValue::value));
}

pub(super) fn value<'a>(plan: &'a Plan, path: &str, kind: Kind) -> Option<Value<'a>> {
    let extras = plan.extras();
    match kind {
        Kind::Names => extras.values(path).map(Value::Names),
        Kind::Text => extras.values(path)?.first().map(|text| Value::Text(text)),
        _ => extras.number(path).map(Value::Number),
    }
}

/// Returns false for a value of the wrong type.
pub(super) fn enter<T: AsValue>(plan: &mut Plan, path: &str, value: Option<Value<'_>>) -> bool {
    let mut extras = plan.edit_extras();
    match value {
        None => extras.set_values(path, &[]),
        Some(value) if T::read(value).is_none() => return false,
        Some(Value::Number(number)) => extras.set_number(path, Some(number)),
        Some(Value::Text(text)) => extras.set_values(path, &[text.to_owned()]),
        Some(Value::Names(names)) => extras.set_values(path, names),
        Some(_) => return false,
    }
    true
}
