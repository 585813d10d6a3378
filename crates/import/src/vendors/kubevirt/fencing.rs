//! Reads whether a failed node is fenced, without which its VMs stay down.
//!
//! `kubevirt.sh` gives each node the field `fences`. It is `any`, `none`, or the number of further
//! failures after which the node's health check still acts. Older scripts wrote only a flag, `fencing`.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{CheckKind, HostState, ImportNote, NoteResult};

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::formats::kubevirt::NODES;
use crate::headers::columns::Column;
use crate::inventory::Inventory;
use crate::report::list_names;

const SET_UP: &str = "Set up a node health check with remediation. If the cluster has other fencing, mark the import note as resolved.";
const COLLECT: &str =
    "Collect the cluster with the current kubevirt.sh, or mark the import note as resolved.";

/// Sets the limits of the health checks, or leaves HA unconfirmed if a host may not be fenced at all.
pub(super) fn check(inventory: &mut Inventory, tables: &[MappedTable<'_>], vms: &MappedTable<'_>) {
    let is_host = |node: &Entry<'_>| {
        let name = node.text_or_empty(Column::Name);
        let mut hosts = inventory.hosts.iter().map(|record| &record.host);
        hosts.any(|host| host.name == name && host.state != HostState::Offline)
    };
    let nodes =
        crate::vendors::rows(tables, NODES).filter(|node| node.table().cluster == vms.cluster);
    let nodes = Vec::from_iter(nodes.filter(is_host));
    let limits = Vec::from_iter(nodes.iter().filter_map(|node| node.field("fences")));
    let unwatched = nodes.iter().filter(|node| node.field("fences") == Some("none"));
    let unwatched = Vec::from_iter(unwatched.map(|node| node.text_or_empty(Column::Name)));
    let (finding, action) = match nodes.iter().find_map(|node| node.field("fencing")) {
        Some("true") => (
            "An older script wrote this inventory, so it does not show which failures are fenced"
                .to_owned(),
            COLLECT,
        ),
        None if limits.is_empty() => {
            ("The input does not show automatic fencing".to_owned(), COLLECT)
        }
        None if unwatched.is_empty() => {
            let spare = limits.iter().filter_map(|limit| limit.parse().ok()).min();
            return set_limits(inventory, vms, spare);
        }
        None if unwatched.len() < nodes.len() => {
            let names = list_names(&Vec::from_iter(unwatched.iter().map(String::as_str)));
            (format!("No automatic fencing was found for {names}"), SET_UP)
        }
        _ => ("No automatic fencing was found".to_owned(), SET_UP),
    };
    let cause = format!(
        "{finding}. Without fencing, the VMs of a failed node stay down until you delete the node."
    );
    let problem = Problem::warning(code::NO_FENCING, Place::Text, cause, action);
    inventory.problems.push_for(vms.origin(), problem, Some((CheckKind::Ha, NoteResult::Unread)));
}

/// Stores both forms of the limit, so that neither adding nor removing hosts relaxes it.
fn set_limits(inventory: &mut Inventory, vms: &MappedTable<'_>, spare: Option<u32>) {
    inventory.add_note_for_table(vms, &ImportNote::read(CheckKind::Ha));
    let Some(spare) = spare else { return };
    inventory.add_fact(vms.origin(), move |plan| {
        let offline = plan.hosts.iter().filter(|host| host.state == HostState::Offline).count();
        let up = (plan.hosts.len() - offline) as u32;
        plan.policy.fencing_min_healthy = Some(up.saturating_sub(spare));
        plan.policy.fencing_max_unhealthy = Some(spare.saturating_add(offline as u32));
    });
}
