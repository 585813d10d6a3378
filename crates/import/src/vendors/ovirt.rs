//! Applies oVirt's affinity groups, and protects its hosted engine.

use headroom_model::model::{self, PlatformId, RuleKind};

use super::Vendor;
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::formats::ovirt::{FORMATS, GROUPS};
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::transforms::rules::{self, RuleEffect};
use crate::values::{self, states};

pub(super) const VENDOR: Vendor = Vendor {
    on_vm: read_vm,
    finish,
    rules_source: "the output of /clusters/ID/affinitygroups",
    ..Vendor::new(FORMATS)
};

/// The hosted engine is not marked as highly available, because its own agents restart it. It then
/// restarts the other VMs.
fn read_vm(entry: &Entry<'_>, record: &mut VmRecord) {
    if matches!(entry.field("origin"), Some("hosted_engine" | "managed_hosted_engine")) {
        record.vm.highly_available = true;
        record.vm.priority = model::Priority::High;
    }
}

fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    super::set_platform(inventory, tables, FORMATS, PlatformId::Ovirt);
    let vm_indices = inventory.index_vms();
    let find_vm = |key: &String| vm_indices.get(key).copied();
    for entry in super::rows(tables, GROUPS) {
        let effects = [vm_rule(&entry), host_rule(&entry, &inventory.hosts)];
        if effects.iter().all(Option::is_none) {
            continue;
        }
        let members = entry.field("vmsvm").unwrap_or_default();
        for effect in effects.iter().flatten() {
            rules::apply(
                &entry,
                members,
                effect,
                &mut inventory.vms,
                &find_vm,
                &mut inventory.problems,
            );
        }
        let reason = if entry.field("vmlabelsaffinitylabel, hostlabelsaffinitylabel").is_some() {
            "it selects VMs or hosts by label"
        } else if !entry.table().header.has_key("vmsvm") {
            "the export does not list its VMs"
        } else {
            continue;
        };
        inventory.problems.push_for(entry.origin(), rules::not_imported(&entry, reason), None);
    }
}

fn flag(entry: &Entry<'_>, keys: &str) -> Option<bool> {
    states::parse_bool(entry.field(keys)?).ok()
}

/// The rule among the VMs of a group. Before oVirt 4.1, `positive` and `enforcing` describe it.
fn vm_rule(entry: &Entry<'_>) -> Option<RuleEffect> {
    if flag(entry, "vmsruleenabled") == Some(false) {
        return None;
    }
    let kind = if flag(entry, "vmsrulepositive, positive")? {
        RuleKind::Affinity
    } else {
        RuleKind::AntiAffinity
    };
    Some(RuleEffect::Rule(kind, flag(entry, "vmsruleenforcing, enforcing")))
}

/// The rule between the VMs of a group and its hosts.
fn host_rule(entry: &Entry<'_>, hosts: &[HostRecord]) -> Option<RuleEffect> {
    if !flag(entry, "hostsruleenabled")? {
        return None;
    }
    let mut host_ids = values::split_names(entry.field("hostshost").unwrap_or_default());
    let is_enforced = flag(entry, "hostsruleenforcing") != Some(false);
    if host_ids.is_empty() {
        // Without hosts the rule has no effect, unless labels select them.
        return entry.field("hostlabelsaffinitylabel").map(|_| RuleEffect::ShouldRunOn(host_ids));
    }
    if flag(entry, "hostsrulepositive") == Some(false) {
        let is_named = |host: &&HostRecord| host_ids.contains(&host.id);
        let cluster = hosts.iter().find(is_named).map(|host| &host.cluster);
        let others = hosts.iter().filter(|host| Some(&host.cluster) == cluster && !is_named(host));
        host_ids = others.map(|host| host.id.clone()).collect();
    }
    Some(if is_enforced {
        RuleEffect::MustRunOn(host_ids)
    } else {
        RuleEffect::ShouldRunOn(host_ids)
    })
}
