//! Decides which parts of the current plan are kept when an inventory is imported.
//!
//! Nothing is kept from an example plan, because imported VMs do not run on its hosts.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::update::{Match, Stated, update};

use crate::assemble::host_names::HostNames;
use crate::assemble::host_sizes;
use crate::assemble::plan::assemble;
use crate::inventory::Inventory;
use crate::options::{HostsFrom, Options};
use crate::report::Opened;

/// Returns `plan` without its hosts or its VMs if they are those of an example. Returns `None` if
/// the whole plan is an unmodified example.
pub fn without_example_data(plan: &Plan, examples: &[Plan]) -> Option<Plan> {
    let mut user_plan = plan.clone();
    for example in examples {
        if plan == example {
            return None;
        }
        if user_plan.hosts == example.hosts {
            user_plan.hosts.clear();
        }
        if user_plan.vms == example.vms {
            user_plan.vms.clear();
        }
    }
    Some(user_plan)
}

/// Whether the current plan's hosts are kept, which requires that no table describes hosts.
///
/// The user's choice applies first. By default, they are kept if the inventory refers to no host,
/// or to at least one of them.
pub(crate) fn keeps_hosts(
    inventory: &Inventory,
    options: &Options,
    current: Option<&Plan>,
) -> bool {
    let Some(plan) = current.filter(|plan| !plan.hosts.is_empty()) else {
        return false;
    };
    if !inventory.hosts.iter().all(|host| host.is_name_only) {
        return false;
    }
    let current_names = HostNames::new(plan.hosts.iter().map(|host| (host, None)));
    let mut referenced_names = inventory.hosts.iter().map(|record| &record.host.name);
    match options.hosts {
        Some(source) => source == HostsFrom::Present,
        None => {
            inventory.hosts.is_empty()
                || referenced_names.any(|name| current_names.find(name, None).is_some())
        }
    }
}

/// Builds the inventory's own plan, for a later update of `current` or of another plan.
pub(crate) fn assemble_for(
    inventory: &Inventory,
    options: &Options,
    current: Option<&Plan>,
) -> Result<(Opened, Stated), Problem> {
    let kept_hosts = current.filter(|_| options.keeps_present).map_or(&[][..], |plan| &plan.hosts);
    let (mut opened, mut stated) = assemble(inventory, options, true, kept_hosts)?;
    let keeps_hosts = keeps_hosts(inventory, options, current);
    stated.has_hosts = !keeps_hosts && (stated.has_hosts || options.hosts.is_some());
    if !keeps_hosts
        && opened.plan.hosts.is_empty()
        && let Some(hosts) = host_sizes::entered(options)
    {
        (opened.plan.hosts, stated.has_hosts) = (hosts, true);
        stated.fields.extend(["hosts[].memoryMib", "hosts[].cores"].map(str::to_owned));
    }
    stated.extends_plan =
        current.is_some() && (keeps_hosts || options.keeps_present || !stated.has_vms);
    Ok((opened, stated))
}

/// Updates `current` from the inventory. An inventory of another cluster inherits nothing.
pub(crate) fn assemble_into(
    inventory: &Inventory,
    options: &Options,
    current: Option<&Plan>,
) -> Result<Opened, Problem> {
    let (mut opened, stated) = assemble_for(inventory, options, current)?;
    if let Some(current) = current {
        let found = Match::new(current, &opened.plan, &stated);
        if stated.extends_plan || found.is_likely() || found.is_complementary() {
            let result = update(current, &opened.plan, &stated);
            result.revise_warnings(&mut opened.problems);
            opened.plan = result.plan;
        }
    }
    Ok(opened)
}
