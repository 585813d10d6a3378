//! The target plan of an import: its name, its platform, and whether the current rows are kept.

use std::collections::BTreeSet;

use crate::inventory::Inventory;
use crate::model::{HostGroup, Plan, PlatformId, VmGroup};
use crate::options::Options;
use crate::preview::form::{Choice, Input};

/// The preview's form inputs for the target plan. `opened` is the plan that the import would
/// produce.
pub(crate) fn target_inputs(
    inventory: &Inventory,
    options: &Options,
    current: Option<&Plan>,
    opened: Option<&Plan>,
) -> Vec<Input> {
    let mut inputs = Vec::new();
    if current.is_some_and(|plan| overlaps(inventory, plan)) {
        let values = [
            ("replaced", "replace them"),
            ("kept", "keep them, and update those with the same name"),
        ];
        let label = "Hosts and VMs in the current plan";
        inputs.push(Input::binary_select(
            "present",
            label,
            &values,
            options.keeps_present,
        ));
    }
    let unchanged_label = |value: Option<String>| match value {
        Some(value) if !value.is_empty() => format!("unchanged: {value}"),
        _ => "unchanged".to_owned(),
    };
    let platform = opened.map(|plan| plan.platform.facts().name.to_owned());
    let mut platforms = vec![(
        String::new(),
        unchanged_label(platform.filter(|_| options.platform.is_none())),
    )];
    platforms.extend(PlatformId::all().map(|id| {
        let facts = id.facts();
        (facts.key.to_owned(), facts.name.to_owned())
    }));
    let selected = options.platform.map_or("", |id| id.facts().key);
    inputs.push(Input {
        name: "platform".to_owned(),
        label: "Platform".to_owned(),
        choice: Choice::One(platforms, selected.to_owned()),
    });
    inputs.push(Input {
        name: "plan-name".to_owned(),
        label: match opened {
            Some(plan) if options.name.is_empty() => format!("Name (default “{}”)", plan.name),
            _ => "Name".to_owned(),
        },
        choice: Choice::Text(options.name.clone()),
    });
    inputs
}

/// Whether the inventory and the plan both have hosts, or both have VMs.
fn overlaps(inventory: &Inventory, plan: &Plan) -> bool {
    (!inventory.hosts.is_empty() && !plan.hosts.is_empty())
        || (!inventory.vms.is_empty() && !plan.vms.is_empty())
}

/// The rows of `current` that are not replaced by an imported row with the same name.
pub(crate) fn retained_rows<'a, T>(
    current: &'a [T],
    imported: &[T],
    name: impl Fn(&T) -> &str,
) -> Vec<&'a T> {
    let names: BTreeSet<&str> = imported.iter().map(&name).collect();
    let is_replaced = |row: &&T| !name(row).is_empty() && names.contains(name(row));
    current.iter().filter(|row| !is_replaced(row)).collect()
}

/// Inserts the retained rows of the current plan before the imported ones. If the inventory has no
/// hosts or no VMs, `plan` already has the current ones.
pub(crate) fn merge_current_rows(plan: &mut Plan, current: &Plan) {
    if plan.hosts != current.hosts {
        let hosts = retained_rows(&current.hosts, &plan.hosts, |host| &host.name);
        let hosts: Vec<HostGroup> = hosts.into_iter().cloned().collect();
        plan.hosts.splice(0..0, hosts);
    }
    if plan.vms != current.vms {
        let vms = retained_rows(&current.vms, &plan.vms, |vm| &vm.name);
        let vms: Vec<VmGroup> = vms.into_iter().cloned().collect();
        plan.vms.splice(0..0, vms);
    }
}
