//! Warns about placement rules that the input may contain, but that were not imported.
//!
//! Three independent checks look for them in:
//!
//! - Ignored columns that name hosts or other VMs, whatever the header (“Runs only on”).
//! - Free-text notes about VMs.
//! - Unread tables and sheets.
//!
//! A *generic* table matches no known export format. Keyword lists are separated by spaces, cover
//! several languages, and are in lowercase without accents.

use std::collections::BTreeSet;

use headroom_model::base::code;

use crate::checks::unread_columns;
use crate::decode::sheet::Row;
use crate::formats;
use crate::headers::column_header::folded;
use crate::headers::header_row::{Recognized, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::input::Sources;
use crate::inventory::{Inventory, short_name};
use crate::layout::source::Source;
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::report::list_names;
use crate::values;

impl Inventory {
    /// Warns about ignored columns of generic VM tables in which every value names hosts or other
    /// VMs.
    pub(crate) fn check_columns_with_names(&self, tables: &[Table<'_>], problems: &mut Problems) {
        let candidates = tables.iter().map(|table| (table, candidate_columns(table)));
        let candidates: Vec<(&Table, Vec<usize>)> =
            candidates.filter(|(_, indexes)| !indexes.is_empty()).collect();
        if candidates.is_empty() {
            return;
        }
        let hosts = self.hosts.iter().map(|host| short_name(&host.host.name));
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        let (hosts, vms): (BTreeSet<String>, BTreeSet<String>) = (hosts.collect(), vms.collect());
        let names_other_machines = |row: &Row<'_>, index: usize| {
            values::split_names(row.cell(index)).iter().all(|name| {
                // A name that occurs twice in the row is assumed to repeat the VM's own name.
                let is_own_name = row.cells().filter(|cell| cell == name).count() > 1;
                let short = short_name(name);
                hosts.contains(&short) || vms.contains(&short) && !is_own_name
            })
        };
        for (table, indexes) in candidates {
            let headers = indexes.into_iter().filter(|&index| {
                let rows = table.rows.iter();
                let mut rows = rows.filter(|row| !row.cell(index).trim().is_empty()).peekable();
                rows.peek().is_some() && rows.all(|row| names_other_machines(row, index))
            });
            let headers: Vec<&str> =
                headers.filter_map(|index| table.header.raw().nth(index)).collect();
            if !headers.is_empty() {
                let (table_name, headers) = (table.message_prefix(), list_names(&headers));
                problems.warn_input(
                    code::RULE_NOT_TAKEN,
                    format!(
                        "{table_name}These ignored columns name hosts or other VMs and may contain \
                     placement rules: {headers}."
                    ),
                    "If a column is a rule, rename it to “Anti-affinity”, “Affinity”, \
                     “Possible owners” or “Preferred owners”. Otherwise, remove it.",
                );
            }
        }
    }
}

impl Inventory {
    /// Warns about notes that restrict a VM's placement, such as “runs only on hv2” or “dongle in
    /// hv2”.
    pub(crate) fn check_placement_notes(&self, tables: &[Table<'_>], problems: &mut Problems) {
        const PINNING_WORDS: &str = "\
            only must pinned bound never same license licence dongle usb nur gebunden muss fest nie uniquement solo \
            siempre jamais toujours lokal local";
        const AFFINITY_WORDS: &str = "\
            apart separate separated separately together never beside getrennt zusammen trennen auseinander nie \
            separe separes ensemble jamais junto juntos separado separados nunca";
        let hosts = self.hosts.iter().map(|host| short_name(&host.host.name));
        let hosts: BTreeSet<String> = hosts.collect();
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        // Require a digit, because a name such as “mail” is also an ordinary word.
        let vms = vms.filter(|name| name.contains(|c: char| c.is_ascii_digit()));
        let vms: BTreeSet<String> = vms.collect();
        let restricts_placement = |cell: &str| {
            let text = folded(cell);
            let words = text.split(|c: char| !(c.is_alphanumeric() || "-_".contains(c)));
            let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
            // A note is a phrase with a host and a pinning word (“only on hv2”), a VM with an
            // affinity word (“never with db2”), or a mention of a local resource.
            cell.contains(' ')
                && words.iter().any(|word| hosts.contains(*word))
                && words.iter().any(|word| is_one_of(word, PINNING_WORDS))
                || words.iter().any(|word| vms.contains(*word))
                    && words.iter().any(|word| is_one_of(word, AFFINITY_WORDS))
                || mentions_local_resource(&words)
        };
        // Tool exports have known columns and no free-text notes.
        let vm_tables = tables.iter().filter(|table| {
            table.recognized() == Recognized::As(RowKind::Vms)
                && formats::matching_formats(&table.header).is_empty()
        });
        let notes = vm_tables.flat_map(|table| {
            let indexes = table.unread_columns(|header| !header.raw.is_empty());
            let cells = table
                .rows
                .iter()
                .flat_map(move |row| indexes.clone().into_iter().map(|index| row.cell(index)));
            cells.filter(|cell| restricts_placement(cell))
        });
        let notes: BTreeSet<&str> = notes.collect();
        if !notes.is_empty() {
            let notes: Vec<&str> = notes.into_iter().collect();
            problems.warn_input(
                code::RULE_NOT_TAKEN,
                format!(
                    "These notes may restrict where VMs run, but were not imported: {}.",
                    list_names(&notes)
                ),
                "Enter each restriction as possible owners or as an affinity or anti-affinity \
                 rule, or mark the VM as bound to its host.",
            );
        }
    }

    /// Warns about unread tables that mention rules and name VMs, as in “Separate virtual machines:
    /// a, b”.
    pub(crate) fn check_unread_rule_tables(
        &self,
        tables: &[Table<'_>],
        sources: &Sources,
        problems: &mut Problems,
    ) {
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        let vms: BTreeSet<String> = vms.collect();
        let is_unread = |table: &&Table<'_>| {
            let is_imported =
                matches!(table.recognized(), Recognized::As(_)) && table.header.has_memory();
            formats::matching_formats(&table.header).is_empty()
                && !is_imported
                && !table.source.is_rvtools_detail()
        };
        let names_vm = |row: &Row<'_>| {
            let mut names = row.cells().flat_map(values::split_names);
            names.any(|name| vms.contains(&short_name(&name)))
        };
        let mentions_rules = |table: &&Table<'_>| {
            let headers = table.header.raw().collect::<Vec<_>>().join(" ");
            let texts = [table.message_prefix(), table.caption.clone(), headers];
            let rows = table.rows.iter().take(SAMPLE_ROWS);
            texts.iter().any(|text| unread_columns::mentions_rules(text))
                || rows.flat_map(|row| row.cells()).any(unread_columns::mentions_rules)
        };
        let rule_tables = tables.iter().filter(is_unread);
        let rule_tables =
            rule_tables.filter(|table| table.rows.iter().any(names_vm) && mentions_rules(table));
        let rule_tables =
            rule_tables.map(|table| format!("{}row {}", table.message_prefix(), table.line));
        // Only the headers of unrecognized sheets are read.
        let sheets = sources
            .sheets
            .iter()
            .filter(|source| source.sheet.is_unread && !source.is_rvtools_detail());
        let sheets = sheets.filter(|source| {
            let headers = source.sheet.rows().next();
            let mut headers = headers.iter().flat_map(|row| row.cells());
            unread_columns::mentions_rules(&source.sheet.name)
                || headers.any(unread_columns::mentions_rules)
        });
        let locations: Vec<String> = rule_tables.chain(sheets.map(Source::location)).collect();
        if !locations.is_empty() && !vms.is_empty() {
            let locations: Vec<&str> = locations.iter().map(String::as_str).collect();
            problems.warn_input(
                code::RULE_NOT_TAKEN,
                format!(
                    "These tables seem to contain placement rules, but were not imported: {}.",
                    list_names(&locations)
                ),
                "Enter the affinity rules, anti-affinity rules and possible owners of the VMs.",
            );
        }
    }
}

/// Whether a note ties a VM to a device or disk of its host, as in “on local SSD” or “needs the
/// dongle”. Negated notes and notes about backups or replicas do not count.
fn mentions_local_resource(words: &[&str]) -> bool {
    const DEVICES: &str = "dongle usb-dongle passthrough pass-through pci-passthrough vgpu durchgereicht \
                           durchgereichte hardlock";
    const LOCAL: &str = "local lokal lokale lokaler lokalem lokalen locale locaux locales";
    const STORAGE: &str = "disk disks storage ssd ssds hdd hdds nvme datastore drive drives raid platte platten \
                           festplatte festplatten speicher disque disques disco discos stockage almacenamiento";
    const EXCLUSIONS: &str = "no not none without removed former ex kein keine keinen ohne entfernt sans aucun sin \
                        backup backups sicherung copy replicated";
    let contains_any = |keywords: &str| words.iter().any(|word| is_one_of(word, keywords));
    // Both word orders occur, as in “local disk” and “disque local”.
    let on_local_storage = |pair: &[&str]| {
        let (first, second) = (pair[0], pair[1]);
        is_one_of(first, LOCAL) && is_one_of(second, STORAGE)
            || is_one_of(first, STORAGE) && is_one_of(second, LOCAL)
    };
    !contains_any(EXCLUSIONS) && (contains_any(DEVICES) || words.windows(2).any(on_local_storage))
}

/// The number of rows that are searched for rule keywords.
const SAMPLE_ROWS: usize = 20;

/// The indexes of the ignored columns of a generic VM table that may contain rules. Excludes
/// columns about history or other systems, such as “Last host” and “Backup server”.
fn candidate_columns(table: &Table<'_>) -> Vec<usize> {
    const UNRELATED: &str = "last previous former old alt backup replica source template parent origin dns \
                             guest hostname depend created auth database usesdb uses requires connect";
    // Without a column for the current host, a column of host names may be that column.
    let may_have_rules = table.recognized() == Recognized::As(RowKind::Vms)
        && formats::matching_formats(&table.header).is_empty()
        && table.header.has_current_host();
    if !may_have_rules {
        return Vec::new();
    }
    table.unread_columns(|header| {
        !header.has_part(UNRELATED)
            && !unread_columns::is_flagged_column(header)
            && !header.raw.is_empty()
    })
}
