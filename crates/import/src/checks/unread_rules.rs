//! Asks about placement rules that the input may contain, but that were not imported.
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

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::units::excerpt;

use crate::checks::unread_columns;
use crate::decode::sheet::Row;
use crate::formats;
use crate::headers::column_header::folded;
use crate::headers::header_row::{Recognized, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::input::Sources;
use crate::inventory::{Inventory, short_name};
use crate::layout::split::Table;
use crate::readings::{ColumnPlace, Inquiry, Subject, see_row};
use crate::report::list_names;
use crate::values;

/// The words that tie a VM to a host that the same note names.
const PINNING_WORDS: &str = "\
    only must pinned bound never same license licence dongle usb nur gebunden muss fest nie uniquement solo \
    siempre jamais toujours lokal local";

/// Precedes the name of a column whose cells name hosts or VMs.
pub(super) const MAY_HAVE_RULES: &str = "may contain placement rules:";

impl Inventory {
    /// Asks about ignored columns of generic VM tables in which every value names hosts or other
    /// VMs.
    pub(crate) fn columns_with_names(&self, tables: &[Table<'_>]) -> Vec<Inquiry> {
        let candidates = tables.iter().map(|table| (table, candidate_columns(table)));
        let candidates: Vec<(&Table, Vec<usize>)> =
            candidates.filter(|(_, indexes)| !indexes.is_empty()).collect();
        if candidates.is_empty() {
            return Vec::new();
        }
        let hosts = self.hosts.iter().map(|host| short_name(&host.host.name));
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        let (hosts, vms): (Interner<String>, Interner<String>) = (hosts.collect(), vms.collect());
        let names_other_machines = |row: &Row<'_>, index: usize| {
            values::split_names(row.cell(index)).iter().all(|name| {
                // A name that occurs twice in the row is assumed to repeat the VM's own name.
                let is_own_name = row.cells().filter(|cell| cell == name).count() > 1;
                let short = short_name(name);
                hosts.contains(&short) || vms.contains(&short) && !is_own_name
            })
        };
        let mut inquiries = Vec::new();
        for (table, indexes) in candidates {
            let indexes = indexes.into_iter().filter(|&index| {
                let rows = table.rows.iter();
                let mut rows = rows.filter(|row| !row.cell(index).trim().is_empty()).peekable();
                rows.peek().is_some() && rows.all(|row| names_other_machines(row, index))
            });
            inquiries.extend(indexes.map(|index| {
                let place = ColumnPlace::new(String::new(), &table.header, index);
                let cause = format!(
                    "{}These ignored columns name hosts or other VMs and {MAY_HAVE_RULES} {}. {}",
                    table.message_prefix(),
                    excerpt(&place.name),
                    place.see_cell(table.first_value(index))
                );
                let correction = "If the column is a rule, rename it to “Anti-affinity”, \
                                  “Affinity”, “Possible owners” or “Preferred owners”.";
                about_rules(place.name, Subject::Rules, cause, correction)
            }));
        }
        inquiries
    }

    /// Asks about notes that restrict a VM's placement, such as “runs only on hv2” or “dongle in
    /// hv2”.
    pub(crate) fn placement_notes(&self, tables: &[Table<'_>]) -> Vec<Inquiry> {
        const AFFINITY_WORDS: &str = "\
            apart separate separated separately together never beside getrennt zusammen trennen auseinander nie \
            separe separes ensemble jamais junto juntos separado separados nunca";
        let hosts = self.hosts.iter().map(|host| short_name(&host.host.name));
        let hosts: Interner<String> = hosts.collect();
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        // Require a digit, because a name such as “mail” is also an ordinary word.
        let vms = vms.filter(|name| name.contains(|c: char| c.is_ascii_digit()));
        let vms: Interner<String> = vms.collect();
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
        let columns = vm_tables.flat_map(|table| {
            let indexes = table.unread_columns(|header| !header.raw.is_empty());
            indexes.into_iter().map(move |index| (table, index))
        });
        let describe = |(table, index): (&Table<'_>, usize)| {
            let cells = table.rows.iter().map(|row| row.cell(index));
            let notes = BTreeSet::from_iter(cells.filter(|cell| restricts_placement(cell)));
            notes.first()?;
            let place = table.place(index);
            let cause = format!(
                "These notes may restrict where VMs run, but were not imported: {}. {}",
                list_names(&Vec::from_iter(notes)),
                place.see_column()
            );
            let correction = "If they do, enter each restriction as possible owners or as an \
                              affinity or anti-affinity rule, or mark the VM as bound to its host.";
            Some(about_rules(place.name, Subject::Rules, cause, correction))
        };
        columns.filter_map(describe).collect()
    }

    /// Asks about unread tables that mention rules and name VMs, as in “Separate virtual machines:
    /// a, b”.
    pub(crate) fn unread_rule_tables(
        &self,
        tables: &[Table<'_>],
        sources: &Sources,
    ) -> Vec<Inquiry> {
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        let vms: Interner<String> = vms.collect();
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
        let rule_tables = rule_tables.filter_map(|table| {
            let row =
                table.rows.iter().copied().find(names_vm).filter(|_| mentions_rules(&table))?;
            let location = format!("{}row {}", table.message_prefix(), table.line);
            Some((table.reading_name(table.is_alone_in(tables)), location, row))
        });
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
        let sheets = sheets.filter_map(|source| {
            Some((source.sheet.name.clone(), source.location(), source.sheet.rows().next()?))
        });
        let describe = |(name, location, row): (String, String, Row<'_>)| {
            let cause = format!(
                "These tables seem to contain placement rules, but were not imported: {}. {}",
                excerpt(&location),
                see_row(&row)
            );
            let correction = "If they do, enter the affinity rules, anti-affinity rules and possible \
                              owners of the VMs.";
            about_rules(name, Subject::RuleTable, cause, correction)
        };
        rule_tables.chain(sheets).filter(|_| !vms.is_empty()).map(describe).collect()
    }
}

/// Whether a note restricts a VM if it also names a host.
pub(super) fn has_pinning_word(cell: &str) -> bool {
    cell.contains(' ')
        && folded(cell)
            .split(|c: char| !c.is_alphanumeric())
            .any(|word| is_one_of(word, PINNING_WORDS))
}

fn about_rules(name: String, subject: Subject, cause: String, correction: &'static str) -> Inquiry {
    Inquiry { name, subject, code: code::RULE_NOT_TAKEN, cause, correction }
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
