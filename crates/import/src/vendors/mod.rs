//! The code that is specific to a tool.
//!
//! Each [`Vendor`] completes the records that were read with its tables in [`crate::formats`].
//! Ganeti's text format and the collectors' output are not tabular, and have their own readers.

mod cloudstack;
pub(crate) mod collected;
pub mod ganeti;
pub(crate) mod ganeti_groups;
mod gaps;
mod govc;
mod hyperv;
pub(crate) mod kubernetes;
pub(crate) mod kubevirt;
mod misc_tools;
pub(crate) mod nutanix;
pub(crate) mod nutanix_collector;
mod opennebula;
mod openstack;
mod ovirt;
mod powercli;
mod proxmox;
mod proxmox_cluster;
pub(crate) mod proxmox_config;
pub(crate) mod rvtools;
mod vcenter;
mod xen;

use headroom_model::model::{CheckKind, ImportNote, NoteResult, PlatformId};
use headroom_model::update::Guess;

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::formats::Format;
use crate::headers::header_row::RowKind;
use crate::inventory::{HostRecord, Inventory, VmRecord};

/// The steps that complete the records of a tool or a family of tools.
pub(crate) struct Vendor {
    formats: &'static [Format],
    /// Completes the record of each VM, after the columns of its format are read.
    pub(crate) on_vm: fn(&Entry<'_>, &mut VmRecord),
    /// The same for each host.
    pub(crate) on_host: fn(&Entry<'_>, &mut HostRecord),
    /// Runs if the input has one of the formats, after all tables are joined and before the
    /// clusters are identified. It receives the tables of all vendors.
    finish: fn(&mut Inventory, &[MappedTable<'_>]),
    /// The additional export to recommend if the VM tables cannot contain placement rules. If set,
    /// the clusters get a note about rules, which is `Read` with a rule table and `NotExported`
    /// without one.
    rules_source: &'static str,
}

impl Vendor {
    const fn new(formats: &'static [Format]) -> Vendor {
        Vendor {
            formats,
            on_vm: |_, _| {},
            on_host: |_, _| {},
            finish: |_, _| {},
            rules_source: "",
        }
    }

    fn exported(&self, table: &MappedTable<'_>) -> bool {
        has_format(table, self.formats)
    }

    fn note_rules(&self, inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
        let tables_of_kind =
            |kind| tables.iter().filter(move |table| table.kind == kind && self.exported(table));
        for vms in tables_of_kind(RowKind::Vms) {
            let covers_cluster =
                |rules: &MappedTable<'_>| rules.cluster.is_empty() || rules.cluster == vms.cluster;
            let note = if tables_of_kind(RowKind::Rules).any(covers_cluster) {
                ImportNote::read(CheckKind::Rules)
            } else {
                let text = format!(
                    "This export cannot contain placement rules. To include them, import {}.",
                    self.rules_source
                );
                ImportNote::new(CheckKind::Rules, NoteResult::NotExported, text)
            };
            inventory.add_note_for_table(vms, &note);
        }
    }
}

/// The vendor that exported a table. `None` if the table is generic or its tool needs no code.
pub(crate) fn for_table(table: &MappedTable<'_>) -> Option<&'static Vendor> {
    VENDORS.iter().find(|vendor| vendor.exported(table))
}

/// Runs the post-processing of each vendor that has a table in the input.
pub(crate) fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for vendor in VENDORS {
        if tables.iter().any(|table| vendor.exported(table)) {
            (vendor.finish)(inventory, tables);
            if !vendor.rules_source.is_empty() {
                vendor.note_rules(inventory, tables);
            }
        }
    }
}

/// Adds a note that placement rules were not exported to each cluster with a table in one of
/// `formats`.
fn note_no_rules(inventory: &mut Inventory, tables: &[MappedTable<'_>], formats: &[Format]) {
    let text = "This export cannot contain all placement rules. Add those that the cluster has.";
    let note = ImportNote::new(CheckKind::Rules, NoteResult::NotExported, text);
    for table in tables.iter().filter(|table| has_format(table, formats)) {
        inventory.add_note_for_table(table, &note);
    }
}

/// Adds a note to the clusters of some formats, whose manager restarts VMs only with this add-on.
fn note_optional_ha(
    inventory: &mut Inventory,
    tables: &[MappedTable<'_>],
    formats: &[Format],
    add_on: &str,
) {
    let text = format!(
        "The VMs of a failed host restart only with {add_on}, which the export does not show."
    );
    let note = ImportNote::new(CheckKind::Ha, NoteResult::NotExported, text);
    for table in tables.iter().filter(|table| has_format(table, formats)) {
        inventory.add_note_for_table(table, &note);
    }
}

/// Records the platform of the KVM hosts that some formats describe. Except on KubeVirt, they need
/// no quorum.
fn set_platform(
    inventory: &mut Inventory,
    tables: &[MappedTable<'_>],
    formats: &[Format],
    platform: PlatformId,
) {
    for table in tables.iter().filter(|table| has_format(table, formats)) {
        for origin in inventory.origins_of(table) {
            inventory.add_fact(origin.clone(), move |plan| {
                if plan.platform.uses_libvirt() {
                    plan.platform = platform;
                }
            });
            if platform != PlatformId::KubeVirt {
                inventory.add_guesses(origin, |_| vec![Guess::NoQuorum]);
            }
        }
    }
}

/// Whether a format is that of a cluster manager other than Pacemaker, and so shows the platform.
pub(crate) fn shows_manager(format: &str) -> bool {
    let vendors = [
        &kubevirt::VENDOR,
        &ovirt::VENDOR,
        &openstack::VENDOR,
        &cloudstack::VENDOR,
        &opennebula::VENDOR,
    ];
    let mut formats = vendors.into_iter().flat_map(|vendor| vendor.formats);
    format == crate::formats::misc_tools::INCUS || formats.any(|own| own.name == format)
}

fn has_format(table: &MappedTable<'_>, formats: &[Format]) -> bool {
    formats.iter().any(|format| format.name == table.format)
}

/// The rows of all tables of one format.
fn rows<'l>(tables: &'l [MappedTable<'_>], format: &str) -> impl Iterator<Item = Entry<'l>> {
    let tables = tables.iter().filter(move |table| table.format == format);
    tables.flat_map(|table| table.entries())
}

/// Every vendor, in the order in which their `finish` steps run.
const VENDORS: &[Vendor] = &[
    rvtools::VENDOR,
    powercli::VENDOR,
    vcenter::VENDOR,
    govc::VENDOR,
    hyperv::VENDOR,
    nutanix::VENDOR,
    xen::VENDOR,
    openstack::VENDOR,
    ovirt::VENDOR,
    kubevirt::VENDOR,
    cloudstack::VENDOR,
    opennebula::VENDOR,
    proxmox::VENDOR,
    misc_tools::VENDOR,
];
