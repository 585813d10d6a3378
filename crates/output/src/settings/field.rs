//! Builds a form input from a setting's entered value and its default.

use headroom_model::model::Plan;
use headroom_model::settings::Origin;
use headroom_model::settings::fields::Field;

use super::{Input, KEEP_VALUES};

/// A setting's entered value and its default.
#[derive(Debug, Clone, PartialEq)]
struct FieldText {
    /// The entered value, or empty if there is none.
    entered: String,
    /// The default, or empty if there is none.
    default: String,
    /// Where the default comes from.
    origin: Option<Origin>,
}

impl FieldText {
    fn new<Owner: Clone>(field: &Field<Owner>, owner: &Owner, plan: &Plan) -> FieldText {
        let entered = field.entered(owner).map(|value| field.text(value));
        // The default is the effective value of a copy in which the field is cleared.
        let mut cleared = owner.clone();
        let default = (field.has_default() && field.enter(&mut cleared, None))
            .then(|| field.effective(&cleared, plan));
        FieldText {
            entered: entered.unwrap_or_default(),
            default: default.map_or_else(String::new, |default| field.default_text(default.value)),
            origin: default.map(|default| default.origin),
        }
    }
}

/// Builds the input for a setting of one or more owners, such as VM groups. It shows a value only
/// if all owners have the same one.
pub(super) fn input<'a, Owner: Clone + 'a>(
    field: &Field<Owner>,
    owners: impl Iterator<Item = &'a Owner>,
    plan: &Plan,
) -> Input {
    let values: Vec<FieldText> = owners.map(|owner| FieldText::new(field, owner, plan)).collect();
    let common_text = |select: fn(&FieldText) -> &str| {
        let first = values.first().map(select)?;
        let is_same = |value| select(value) == first;
        values.iter().all(is_same).then_some(first)
    };
    let options = field.kind.options().iter();
    let choices: Vec<_> = options.map(|option| (option.key, option.label)).collect();
    let entered = common_text(|value| &value.entered);
    let mixed_value = if choices.is_empty() { "" } else { KEEP_VALUES };
    let default = common_text(|value| &value.default).unwrap_or("varies");
    Input {
        name: field.path,
        label: field.label,
        hint: field.help,
        value: entered.unwrap_or(mixed_value).to_owned(),
        default: default.to_owned(),
        origin: values.first().and_then(|value| value.origin),
        differs: entered.is_none(),
        choices,
        problem: None,
    }
}
