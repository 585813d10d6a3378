//! Where in the inventory a field is, and which field settles a check.

use headroom::Check;
use headroom::model::{CheckKind, Plan};

use crate::state::Field;

/// A place in the inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    Field(Field),
    /// A view, by its key.
    View(&'static str),
}

/// The key of the view that contains a field.
pub fn route_of(field: Field) -> &'static str {
    match field {
        Field::Name | Field::Platform | Field::Host(..) => "plan",
        Field::Vm(..) => "plan/vms",
        _ => "plan/policy",
    }
}

/// The text and the target of the link that settles an assumed or unconfirmed check.
pub fn settles(_: &Plan, check: &Check) -> Option<(&'static str, Target)> {
    let setting = |path| Target::Field(Field::Setting(path));
    Some(match check.kind {
        CheckKind::Storage => ("Set the storage type", setting("storage.kind")),
        CheckKind::Ha => ("Confirm HA", setting("policy.haEnabled")),
        CheckKind::Rules => ("Add rules", Target::View("affinity")),
        CheckKind::Inventory => ("Review the inventory", Target::View("plan/notes")),
        _ => return None,
    })
}
