//! Applies CloudStack's host tags and service offerings.

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{AccessKind, CheckKind, ImportNote, PlatformId};

use super::Vendor;
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::facts::{Issue, LOCAL_DISKS};
use crate::formats::cloudstack::{FORMATS, HOSTS, OFFERINGS, VMS};
use crate::headers::columns::Column::*;
use crate::inventory::Inventory;
use crate::transforms::rules::{self, RuleEffect};

pub(super) const VENDOR: Vendor = Vendor {
    on_host: |entry, record| {
        if entry.field("istagarule") == Some("true") {
            record.flag(&TAG_RULE, entry.field("hosttags").unwrap_or_default());
        }
    },
    finish,
    ..Vendor::new(FORMATS)
};

const UNKNOWN_OFFERING: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: None,
    text: (
        "VM may be restricted by host tags, and its service offering is not listed",
        "VMs may be restricted by host tags, and their service offerings are not listed",
    ),
    action: "Import the output of listServiceOfferings too.",
};

const TAG_RULE: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: None,
    text: (
        "host has a rule as its tag, which is not evaluated",
        "hosts have rules as their tags, which are not evaluated",
    ),
    action: "Enter the possible owners of the VMs that the rule affects.",
};

fn host_tags(entry: &Entry<'_>) -> Interner<String> {
    let tags = entry.field("hosttags").unwrap_or_default().split(',');
    let tags = tags.map(|tag| tag.trim().to_lowercase());
    tags.filter(|tag| !tag.is_empty()).collect()
}

/// Restricts each VM to the hosts that have all tags of its service offering.
fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    super::set_platform(inventory, tables, FORMATS, PlatformId::CloudStack);
    let offerings = super::rows(tables, OFFERINGS);
    let offerings: Lookup<String, Entry<'_>> =
        offerings.map(|offering| (offering.text_or_empty(Id), offering)).collect();
    // The name and tags of each host, by cluster.
    let mut clusters: Lookup<String, Vec<(String, Interner<String>)>> = Lookup::default();
    let mut cluster_of = Lookup::default();
    for host in super::rows(tables, HOSTS) {
        let cluster = host.field("clusterid, clustername").unwrap_or_default().to_owned();
        cluster_of.extend([Id, Name].map(|column| (host.text_or_empty(column), cluster.clone())));
        clusters.entry(cluster).or_default().push((host.text_or_empty(Name), host_tags(&host)));
    }
    inventory.edit_vms(super::rows(tables, VMS), |entry, record| {
        let offering = entry.field("serviceofferingid").and_then(|id| offerings.get(id));
        if offering.and_then(|offering| offering.field("storagetype")) == Some("local") {
            record.bind_to_host(&LOCAL_DISKS, AccessKind::Datastore, "");
        }
        let cluster = record.vm.current_hosts.first().and_then(|host| cluster_of.get(host));
        let Some(hosts) = cluster.and_then(|cluster| clusters.get(cluster)) else {
            return;
        };
        let name = entry.field("serviceofferingname").unwrap_or_default();
        match offering.map(host_tags) {
            Some(required_tags) if required_tags.is_empty() => {}
            Some(required_tags) => {
                let tagged = hosts.iter().filter(|(_, tags)| required_tags.is_subset(tags));
                let tagged = tagged.map(|(host, _)| host.clone()).collect();
                rules::apply_to_vm(record, &RuleEffect::MustRunOn(tagged), name);
            }
            // An unknown offering matters only if the hosts have different tags.
            None if hosts.windows(2).any(|pair| matches!(pair, [a, b] if a.1 != b.1)) => {
                record.flag(&UNKNOWN_OFFERING, name);
            }
            None => {}
        }
    });
    for table in tables.iter().filter(|table| table.format == VMS) {
        inventory.add_note_for_table(table, &ImportNote::read(CheckKind::Rules));
    }
}
