//! Limits the VMs on a host to the pods that its kubelet allows, less its other pods.
//!
//! A plan has one limit for all hosts, so the lowest applies. `kubevirt.sh` adds the field `otherPods`
//! to nodes.

use headroom_model::base::Lookup;
use headroom_model::model::{
    ASSUMED_OTHER_PODS, CheckKind, HostState, ImportNote, NoteResult, Power,
};
use headroom_model::update::Guess;

use crate::cells::mapped_table::Entry;
use crate::facts::Origin;
use crate::headers::columns::Column;
use crate::inventory::Inventory;
use crate::values::kubernetes;

/// Applies the pod limits of one cluster's nodes.
pub(super) fn apply(inventory: &mut Inventory, origin: &Origin, rows: &[Entry<'_>]) {
    let is_in_cluster = |name: &str| origin.file.is_empty() || name == origin.file;
    let hosts = inventory.hosts.iter().filter(|record| is_in_cluster(&record.cluster.name));
    let hosts = hosts.filter(|record| record.host.state == HostState::InService);
    let mut vms_by_host = Lookup::from_iter(hosts.map(|record| (&*record.host.name, 0_u32)));
    let vms = inventory.vms.iter().filter(|record| is_in_cluster(&record.cluster.name));
    for vm in vms.map(|record| &record.vm).filter(|vm| vm.power == Power::Running) {
        if let Some(vms) = vm.current_host(0).and_then(|host| vms_by_host.get_mut(host)) {
            *vms += 1;
        }
    }
    let number = |row: &Entry<'_>, key| u32::try_from(kubernetes::whole(row.field(key)?)?).ok();
    let hosts =
        rows.iter().filter(|row| vms_by_host.contains_key(&*row.text_or_empty(Column::Name)));
    let limits = hosts
        .filter_map(|row| Some((number(row, "statusallocatablepods")?, number(row, "otherpods"))));
    let limits = Vec::from_iter(limits);
    let free = limits
        .iter()
        .map(|(pods, others)| pods.saturating_sub(others.unwrap_or(ASSUMED_OTHER_PODS.value)));
    let Some(lowest) = free.min() else { return };
    // What a host runs now is within its own limit.
    let most_vms = vms_by_host.into_values().max().unwrap_or(0);
    let limit = lowest.max(most_vms).max(1);
    if limits.iter().any(|(_, others)| others.is_none()) {
        return inventory.add_guesses(origin.clone(), move |_| vec![Guess::VmsPerHost(limit)]);
    }
    inventory.add_fact(origin.clone(), move |plan| plan.policy.vms_per_host = Some(limit));
    if lowest < most_vms {
        let text = format!(
            "One node runs {most_vms} VMs, but the pod limit of another leaves room for only \
             {lowest}. All nodes are counted with {most_vms}. Raise maxPods on the smaller nodes."
        );
        inventory
            .note(origin.clone(), ImportNote::new(CheckKind::Capacity, NoteResult::Unread, text));
    }
}
