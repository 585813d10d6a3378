//! Turns what kube-scheduler requires of the pods of KubeVirt's VMs into placement rules.
//!
//! A running VM has up to three objects. Its `VirtualMachine` has the template from which it
//! restarts. Its `VirtualMachineInstance` has the cluster's defaults too. Only its *launcher pod*
//! has the cluster-wide node selector and the resources of its networks. All three apply.
//!
//! Invariant: a constraint that a plan cannot express, or that the input does not show, leaves the
//! rules unconfirmed.

mod nodes;
mod objects;
mod pod_terms;
mod selectors;
pub(super) mod taints;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::Power;

use crate::facts::Origin;
use crate::inventory::Inventory;
use crate::layout::split::Table;
use crate::transforms::rules::UNSUPPORTED;
use objects::{Guest, Objects};

/// Applies the constraints in all tables. A selector may match the objects of another table.
pub(crate) fn apply_constraints(inventory: &mut Inventory, tables: &[Table<'_>]) {
    if !tables.iter().any(objects::lists_objects) {
        return;
    }
    let objects = Objects::read(inventory, tables);
    nodes::apply(inventory, &objects);
    pod_terms::apply(&mut inventory.vms, &objects.guests);
    for guest in &objects.guests {
        for constraint in unmodeled(guest) {
            inventory.vms[guest.vm_index].flag(&UNSUPPORTED, constraint);
        }
    }
    report_missing_pods(inventory, &objects);
}

/// Names the constraints of a VM that a plan cannot express.
fn unmodeled(guest: &Guest) -> impl Iterator<Item = &'static str> {
    // The failed node keeps counting, so the restart may exceed the skew on every other node.
    let is_spread = guest.specs().any(|spec| {
        let mut constraints = selectors::items(&spec.spread);
        constraints.any(|constraint| constraint["whenUnsatisfiable"] != "ScheduleAnyway")
    });
    [
        (is_spread, "topology spread"),
        (guest.specs().any(|spec| spec.has_other_scheduler), "another scheduler"),
        (guest.specs().any(|spec| spec.has_claims), "resource claims"),
        (taints::outlasts_fencing(&guest.tolerations()), "tolerates the taint of a fenced node"),
    ]
    .into_iter()
    .filter_map(|(applies, name)| applies.then_some(name))
}

/// Leaves the rules unconfirmed in each cluster that has a running VM without its launcher pod.
fn report_missing_pods(inventory: &mut Inventory, objects: &Objects) {
    let mut clusters: Vec<&str> = Vec::new();
    for guest in &objects.guests {
        let is_collected = || objects.nodes_of(guest).any(|node| node.lists_launchers);
        let is_running = inventory.vms[guest.vm_index].vm.power == Power::Running;
        if is_running
            && guest.pod.is_none()
            && !clusters.contains(&&*guest.cluster)
            && !is_collected()
        {
            clusters.push(&guest.cluster);
        }
    }
    for cluster in clusters {
        let problem = Problem::warning(
            code::RULE_NOT_TAKEN,
            Place::Text,
            "The input lacks the pods of the VMs, which show on which nodes each VM can restart."
                .to_owned(),
            "Collect the cluster with the current kubevirt.sh.",
        );
        let origin = Origin { file: cluster.to_owned(), ..Origin::default() };
        inventory.problems.push_for(origin, problem, None);
    }
}
