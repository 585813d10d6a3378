//! Decides which labels a cluster keeps.

use headroom_model::model::Plan;
use headroom_model::model::labels::named;

use crate::inventory::Inventory;
use crate::problems::Problems;

/// Enters the user's answers, and drops the other labels that cannot be limits. The hosts of the VMs must be known.
pub(super) fn settle(plan: &mut Plan, inventory: &Inventory, problems: &mut Problems) {
    for column in &inventory.labels {
        let is_used = plan.vms.iter().any(|vm| named(&vm.labels, &column.name).next().is_some());
        if let Some(is_required) = column.is_required.filter(|_| is_used) {
            plan.answer_label(&column.name, is_required);
        }
    }
    plan.remove_unlikely_labels();
    withdraw_ignored(plan, inventory, problems);
}

/// Removes the columns that the plan keeps as labels from the warning about ignored columns.
pub(super) fn withdraw_ignored(plan: &Plan, inventory: &Inventory, problems: &mut Problems) {
    let names = plan.label_names();
    for column in inventory.labels.iter().filter(|column| names.contains(&column.name.as_str())) {
        column.headers.iter().for_each(|header| problems.withdraw_ignored(header));
    }
}
