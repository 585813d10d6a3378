//! Identifies a fix by what it buys or changes, so that a decision for it outlasts small changes of the cluster.
//!
//! Plan files store these texts, so their wording must stay.

use headroom_analysis::advice::fixes::Action;
use headroom_analysis::advice::recommendation::Change;
use headroom_model::base::sorting::inserted;
use std::collections::BTreeSet;

use super::Item;

/// The start of the identity of a fix that buys something.
pub const PURCHASE: &str = "buy ";
/// The same for any other fix.
pub const CHANGE: &str = "change ";

/// The identity of a fix, which buys these items. The steps that come with a purchase do not count,
/// and neither do the VMs that move.
pub fn fix_identity(action: &Action, items: &[Item]) -> String {
    let (start, parts): (_, BTreeSet<String>) = if items.is_empty() {
        (CHANGE, inserted(action.changes().iter().map(subject)))
    } else {
        (PURCHASE, inserted(items.iter().map(|item| format!("{} × {}", item.quantity, item.name))))
    };
    format!("{start}{}", Vec::from_iter(parts).join("; "))
}

fn subject(change: &Change) -> String {
    match change {
        Change::Set { key, .. } => key.rsplit(['.', ']']).next().unwrap_or(key).to_owned(),
        Change::MoveVm { .. } => "placement".to_owned(),
        Change::SetPriority { .. } => "priority".to_owned(),
        Change::PreferHosts { .. } => "preferred hosts".to_owned(),
        Change::RestrictHosts { .. } => "possible hosts".to_owned(),
        Change::RemoveRule { rule } => format!("rule {rule}"),
        _ => "inventory".to_owned(),
    }
}
