//! Maps the columns of each table, and rejects the tables that lack required ones.
//!
//! A table that matches a tool's export format uses that format's columns. Any other table is
//! *generic*, and is mapped by its headers and cells, and then by the user's choices.
//!
//! Errors are deferred, because another table may supply the data. `refusal` applies only if no
//! hosts and no VMs are found, and `no_vms_error` only if no VMs are found.
//!
//! The variables `first_*` and `mark` record the end of a list before a step, to identify the
//! records and problems that the step adds.

use crate::headers::vocabulary::is_one_of;
use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::problem::{Code, Problem, Severity};
use headroom_model::units::excerpt;

use crate::cells::mapped_table::MappedTable;
use crate::cells::{cpu_load, records, row_evidence, totals};
use crate::clusters::files::find_file_clusters;
use crate::clusters::sections;
use crate::formats;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::Column;
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};
use crate::headers::meaning::Meaning;
use crate::inventory::{GenericMapping, Inventory, TableRecord};
use crate::layout::host_columns::ListedHosts;
use crate::layout::paging::has_entries;
use crate::layout::skipped_ha_state::note_skipped_ha_state;
use crate::layout::source::{Layout, Source};
use crate::layout::split::{Table, rows_for_format};
use crate::layout::{platform, transposed};
use crate::options::Options;
use crate::problems::PlanPart;
use crate::progress::RowProgress;
use crate::read::{choices, cluster_columns, host_doubts, inference};
use crate::readings::{self, Subject};
use crate::report::{into_warning, refusal, unknown_table_error};

impl Inventory {
    /// Reads every table. Returns the mapped tables, for the transforms that join them.
    pub(crate) fn read_all<'a>(
        &mut self,
        tables: &'a [Table<'a>],
        options: &Options,
        steps: &mut RowProgress<'_, '_>,
    ) -> Vec<MappedTable<'a>> {
        let file_clusters = find_file_clusters(tables);
        self.listed_hosts = ListedHosts::new(tables);
        let mut mapped_tables = Vec::new();
        let mut sections = Vec::new();
        for table in tables {
            let (first_host, first_vm) = (self.hosts.len(), self.vms.len());
            let (first_cluster, first_table) = (self.cluster_records.len(), mapped_tables.len());
            let (mark, first_fact) = (self.problems.mark(), self.facts.len());
            self.read_table(table, options, &mut mapped_tables, steps);
            // If the table's file is a separate cluster, assign everything just added to that
            // cluster.
            if let Some(name) = file_clusters.cluster_name(table) {
                self.assign_cluster(first_host, first_vm, &name);
                self.add_cluster_alias(first_cluster, &name);
                let new_tables = mapped_tables.iter_mut().skip(first_table);
                new_tables.for_each(|mapped| mapped.cluster.clone_from(&name));
                self.problems.attribute_to_file(mark, &name);
                let new_facts = self.facts.iter_mut().skip(first_fact);
                new_facts.for_each(|fact| fact.origin.file.clone_from(&name));
            }
            sections.push(sections::TableSpan {
                file: table.source.file.clone(),
                location: table.source.location(),
                cluster: table.cluster.clone(),
                caption: table.caption.clone(),
                subheadings: table.subheadings.clone(),
                host: table.host.clone(),
                hosts: first_host..self.hosts.len(),
                vms: first_vm..self.vms.len(),
            });
        }
        self.infer_clusters(&sections);
        self.infer_current_hosts(&sections);
        self.separate_files(&sections);
        mapped_tables
    }

    /// Reads a table once for each export format that it matches, or else as a generic table.
    fn read_table<'a>(
        &mut self,
        table: &'a Table<'a>,
        options: &Options,
        mapped_tables: &mut Vec<MappedTable<'a>>,
        steps: &mut RowProgress<'_, '_>,
    ) {
        table.warn_about_longer_rows(&mut self.problems);
        let formats = formats::matching_formats(&table.header);
        if formats.is_empty() {
            return self.read_generic_table(table, options, mapped_tables, steps);
        }
        let parts = formats.into_iter().map(|format| (format, rows_for_format(table, format)));
        let mut parts: Vec<_> = parts.collect();
        // Proxmox VE's `/nodes` has no guests, although its headers match the format for both nodes
        // and guests.
        if parts.iter().any(|(_, rows)| !rows.is_empty()) {
            parts.retain(|(_, rows)| !rows.is_empty());
        }
        let matched_rows: usize = parts.iter().map(|(_, rows)| rows.len()).sum();
        let unmatched_rows = table.rows.len().saturating_sub(matched_rows);
        self.record_ignored_rows(table.source.location(), unmatched_rows);
        for (format, rows) in parts {
            let (mapping, mut ignored) = table.header.map_by_keys(format.rows, format.reads);
            if format.rows == RowKind::Hosts {
                ignored.retain(|header| !is_host_evidence(header));
            }
            self.platform = self.platform.or(format.platform);
            self.tables.push(TableRecord {
                location: table.source.location(),
                description: format.name.to_owned(),
                rows: rows.len(),
                ignored: ignored.into_iter().map(str::to_owned).collect(),
                ..TableRecord::default()
            });
            let body = table.body(rows);
            let mut mapped = MappedTable::new(
                &table.header,
                format.rows,
                format.name,
                mapping,
                format.memory_unit,
                body,
                &mut self.problems,
            );
            mapped.number = self.tables.len();
            self.ask_about_numbers(table, &mut mapped, options);
            let first_host = self.hosts.len();
            self.read_rows(&mapped, Some(format), steps);
            mapped_tables.push(mapped);
            let hosts = self.hosts.iter_mut().skip(first_host);
            hosts.for_each(|host| host.is_from_tool = true);
        }
    }

    /// Reads a table of no known format by its headers or the user's column mapping.
    fn read_generic_table<'a>(
        &mut self,
        table: &'a Table<'a>,
        options: &Options,
        mapped_tables: &mut Vec<MappedTable<'a>>,
        steps: &mut RowProgress<'_, '_>,
    ) {
        let (kind, recognized) = (table.choice.kind, table.recognized());
        let source = table.source;
        let is_metadata = source.layout == Layout::Records && !has_entries(&source.sheet);
        if is_metadata && recognized == Recognized::No {
            return self.record_ignored_rows(source.location(), table.rows.len());
        }
        let (mapping, mut ignored) = self.map_generic_columns(table, options);
        self.tables.push(TableRecord {
            location: table.source.location(),
            description: kind.map_or(String::new(), |kind| describe_kind(kind).to_owned()),
            rows: table.rows.len(),
            ignored: ignored.iter().map(|header| (*header).to_owned()).collect(),
            mapping: Some(GenericMapping {
                id: table.choice.id.clone(),
                is_recognized: table.choice.is_detected || table.follows_table,
                is_skipped_by_choice: kind.is_none() && !table.is_unrecognized(),
                kind,
                columns: inference::preview_columns(table, &mapping),
            }),
            ..TableRecord::default()
        });
        // A table with an unknown row kind is skipped, with a warning unless the user chose that.
        let Some(kind) = kind else {
            if table.is_unrecognized() {
                self.reject_unrecognized_table(table, recognized);
            }
            return;
        };
        let mark = self.problems.mark();
        // A generic table has no format name and no default memory unit, so both are empty.
        let body = table.body(table.rows.clone());
        let mut mapped =
            MappedTable::new(&table.header, kind, "", mapping, "", body, &mut self.problems);
        mapped.number = self.tables.len();
        self.ask_about_numbers(table, &mut mapped, options);
        let is_lenient = |at: &usize| options.ignores(&table.place(*at).name, Subject::Values);
        let columns = (0..table.header.raw().count()).filter(|_| options.has_readings());
        mapped.lenient_columns = columns.filter(is_lenient).collect();
        let (first, position) = ((self.hosts.len(), self.vms.len()), mapped_tables.len());
        self.read_generic_rows((source, mapped), mapped_tables, steps);
        if let Some(mapped) = mapped_tables.get(position) {
            self.ask_about_values(table, mapped, mark, options);
            let rows_mark = self.problems.mark();
            self.divide_totals(table, mapped, first, options);
            self.read_host_limits(table, mapped, first.0, options);
            let are_single = row_evidence::shows_single_vms(mapped, &self.listed_hosts);
            if !are_single && mapped.entries().all(|entry| entry.text(Column::Count).is_none()) {
                self.tables_without_counts.insert(mapped.number);
            }
            let leftovers = self.check_leftover_columns(table, mapped, first, are_single, options);
            ignored.retain(|header| !leftovers.contains(header));
            let part = if kind == RowKind::Vms { PlanPart::Vms } else { PlanPart::Hosts };
            self.problems.attribute_to_part(rows_mark, part);
        }
        if !ignored.is_empty() {
            let last = self.problems.mark();
            let has_notes = ignored.iter().any(|header| ColumnHeader::new(header).names_notes());
            let ignored = ignored.into_iter().map(str::to_owned).collect();
            self.problems.warn_about_ignored(ignored, has_notes);
            self.problems.move_before(last, mark);
        }
    }

    /// Returns the meaning and index of each mapped column, and the headers of the ignored ones.
    fn map_generic_columns<'a>(
        &mut self,
        table: &'a Table<'a>,
        options: &Options,
    ) -> (Vec<(Column, usize)>, Vec<&'a str>) {
        let kind = table.choice.kind;
        let are_hosts = kind == Some(RowKind::Hosts);
        let mut mapping = inference::map_columns(table, kind);
        let mut rejected = if are_hosts {
            inference::map_extra_host_columns(table, &mut mapping)
        } else {
            Vec::new()
        };
        let cores_warning = (kind == Some(RowKind::Vms))
            .then(|| inference::remap_cores_of_vms(table, &mut mapping))
            .flatten();
        // A size that yields to another column is understood, and so is not called ignored.
        let mut understood = Vec::from_iter(mapping.iter().map(|(_, index)| *index));
        if let Some(kind) = kind {
            inference::prefer_single_sizes(table, kind, &mut mapping);
        }
        let chosen = choices::choose_columns(table, options, &mut mapping);
        understood.retain(|index| !chosen.contains(index));
        understood.extend(mapping.iter().map(|(_, index)| *index));
        if let Some(warning) = cores_warning
            && mapping.iter().any(|(column, _)| *column == Column::CoresPerSocket)
        {
            self.problems.push(warning);
        }
        if are_hosts {
            rejected.retain(|(_, index)| !chosen.contains(index));
            self.ambiguous_columns.extend([
                host_doubts::find_unrecognized_flags(table, &mapping, &rejected),
                host_doubts::find_ambiguous_flags(table, &mapping, &chosen),
                host_doubts::find_appliances(table, &mapping),
            ]);
            self.unread_states.extend(host_doubts::find_unread_states(table, &rejected));
            inference::warn_if_ha_off(table, &mut self.problems);
            let clusters = cluster_columns::possible_clusters(table, &mapping);
            for inquiry in clusters.into_iter().chain(host_doubts::non_hypervisors(table)) {
                self.ask(&inquiry, options);
            }
        }
        let usage = totals::bare_usage_column(&table.header).filter(|_| are_hosts);
        let ignored = table.header.raw().enumerate().filter(|(index, header)| {
            !(header.is_empty()
                || understood.contains(index)
                || usage == Some(*index)
                || table.is_read_elsewhere(header)
                || platform::column_names_platform(table, header)
                || are_hosts && is_host_evidence(header))
        });
        let ignored = ignored.map(|(_, header)| header).collect();
        (mapping, ignored)
    }

    /// Reports a table whose rows are not known to be hosts or VMs.
    fn reject_unrecognized_table(&mut self, table: &Table<'_>, recognized: Recognized) {
        self.no_vms_error = self.no_vms_error.take().or_else(|| table.unrecognized_vms_error());
        let warning = if table.may_list_more_vms() {
            // The skipped rows may be VMs, so the results may not cover the whole cluster.
            Problem { code: Code(code::INCOMPLETE), ..table.skipped_warning() }
        } else {
            table.skipped_warning()
        };
        note_skipped_ha_state(&table.header, &table.source.location(), &mut self.problems);
        self.reject_table(
            table.source.explain(unrecognized_table_error(recognized, table)),
            warning,
        );
    }

    /// Reads the rows of a generic table, if it has the required columns.
    fn read_generic_rows<'a>(
        &mut self,
        (source, mut mapped): (&Source, MappedTable<'a>),
        mapped_tables: &mut Vec<MappedTable<'a>>,
        steps: &mut RowProgress<'_, '_>,
    ) {
        let kind = mapped.kind;
        let mark = self.problems.mark();
        match check_required_columns(&mapped, kind) {
            Some(problem) if kind == RowKind::Hosts && has_only_host_states(&mapped) => {
                self.refusal.get_or_insert(problem);
                mapped.kind = RowKind::HostFacts;
                return mapped_tables.push(mapped);
            }
            Some(problem) if problem.severity == Severity::Error => {
                // Tables of disks or snapshots also name VMs, so this is an error only if no other
                // table has VMs. A list of addresses is not meant to have sizes.
                let error = source.explain(problem.clone());
                if !lists_addresses(mapped.header) {
                    self.no_vms_error.get_or_insert_with(|| error.clone());
                }
                self.reject_table(error, into_warning(problem));
                if kind == RowKind::Vms {
                    let names = mapped.entries().filter_map(|entry| entry.text(Column::Name));
                    self.vms_without_memory.extend(names.map(str::to_owned));
                    self.vcpu_rows.extend(
                        mapped.entries().filter_map(|entry| records::vm_without_memory(&entry)),
                    );
                    self.problems.attribute_to_part(mark, PlanPart::Vms);
                }
                return;
            }
            Some(problem) => {
                self.problems.push(problem);
                self.problems.attribute_to_part(mark, PlanPart::Hosts);
            }
            None => {}
        }
        let (first_host, first_vm) = (self.hosts.len(), self.vms.len());
        let (has_count, leads_with_host) = (mapped.has(Column::Count), mapped.leads_with_host());
        self.read_rows(&mapped, None, steps);
        mapped_tables.push(mapped);
        let vms = self.vms.iter_mut().skip(first_vm);
        // With a Count column, a repeated row is a duplicate, as in a tool's export.
        vms.for_each(|vm| vm.is_from_tool = has_count);
        self.fill_clusters_down(first_host, first_vm);
        self.fill_hosts_down(first_vm, leads_with_host);
    }
}

/// Whether a table has a column of IP addresses, and none of sizes.
fn lists_addresses(header: &HeaderRow) -> bool {
    let is_address = |header: &ColumnHeader| {
        let mut words = header.raw.split(|c: char| !c.is_alphabetic());
        header.has_part("address adress")
            || words.any(|word| is_one_of(&compact(word), "ip ips ipv"))
    };
    header.size_columns().is_empty() && header.columns().any(is_address)
}

pub(crate) fn describe_kind(kind: RowKind) -> &'static str {
    match kind {
        RowKind::Hosts | RowKind::HostFacts => "a list of hosts",
        _ => "a list of VMs",
    }
}

/// Whether a host table has states or clusters but no sizes, and so supplements another table.
fn has_only_host_states(mapped: &MappedTable<'_>) -> bool {
    const STATES: [Column; 6] = [
        Column::Cluster,
        Column::ReportedState,
        Column::OtherState,
        Column::Maintenance,
        Column::Enabled,
        Column::Live,
    ];
    const SIZES: [Column; 4] = [Column::Memory, Column::Cores, Column::Cpus, Column::Threads];
    let has = |columns: &[Column]| columns.iter().any(|&column| mapped.has(column));
    let names = || mapped.entries().filter_map(|entry| entry.text(Column::Name));
    // Repeated names suggest components such as adapters, whose states are not those of the host.
    let names_are_unique = names().collect::<Interner<_>>().len() == names().count();
    has(&STATES) && !has(&SIZES) && names_are_unique
}

/// Returns a problem if a size column is missing. It is only a warning if hosts have either memory
/// or cores, because the user can enter the other value.
fn check_required_columns(mapped: &MappedTable<'_>, kind: RowKind) -> Option<Problem> {
    let has = |column| mapped.has(column);
    let has_any = |columns: &[Column]| columns.iter().any(|&column| has(column));
    let has_memory = has_any(&[Column::Memory, Column::Assigned, Column::Startup]);
    let has_cores = has_any(&[Column::Cores, Column::Cpus, Column::Threads])
        || has(Column::Sockets) && has(Column::CoresPerSocket);
    let (subject, missing) = match kind {
        RowKind::Hosts if has_memory && has_cores => return None,
        RowKind::Hosts if has_memory => ("hosts", "cores, such as “Cores” or “# Cores”"),
        RowKind::Hosts if has_cores => ("hosts", "memory, such as “Memory (GiB)” or “# Memory”"),
        RowKind::Hosts => ("hosts", "memory or cores, such as “Memory (GiB)” and “Cores”"),
        _ if has_memory => return None,
        _ if has(Column::MemoryInUse) => ("VMs", "configured memory, such as “Memory (GiB)”"),
        _ => ("VMs", "memory, such as “Memory (GiB)”"),
    };
    let problem = refusal(
        code::MISSING_COLUMN,
        format!("{}The table of {subject} has no column for {missing}.", mapped.message_prefix()),
        "Add the column, or rename the one that contains these values.",
    );
    match kind {
        RowKind::Hosts if has_memory || has_cores => Some(into_warning(problem)),
        _ => Some(problem),
    }
}

fn unrecognized_table_error(recognized: Recognized, table: &Table<'_>) -> Problem {
    const MIXED: &str =
        "A table with both needs the columns “Name” and “Type”, with the types “Host” and “VM”.";
    // A table of flavors has the columns of any typed list.
    let near_match =
        formats::near_match(&table.header).filter(|(format, _)| format.rows != RowKind::Sizes);
    if let Some((format, missing)) = near_match {
        return refusal(
            code::MISSING_COLUMN,
            format!("This looks like {}, but the column “{missing}” is missing.", format.name),
            "Add the column to the view or command, and export again.",
        );
    }
    let is_sideways = transposed::memory_row(&table.rows).is_some();
    if table.header.has_memory() || is_sideways {
        let cause = format!(
            "{}The header of the table “{}” does not show whether the rows are hosts or VMs.",
            table.message_prefix(),
            excerpt(table.first_header())
        );
        let has_names = table.header.with_chosen_kind(RowKind::Vms).recognize() != Recognized::No;
        let [hosts, vms] = [Meaning::Hosts, Meaning::Vms]
            .map(|meaning| readings::option(&table.reading_name(false), meaning));
        let action = match (is_sideways, has_names) {
            (true, _) => format!(
                "Enter “Host” or “VM” in its top left cell, or add {hosts} or {vms} in the CLI."
            ),
            (_, true) => format!(
                "Call the column of names “Host” or “VM”, or add {hosts} or {vms} in the CLI. {MIXED}"
            ),
            _ => format!("Call the column of names “Host” or “VM”. {MIXED}"),
        };
        return match recognized {
            Recognized::Ambiguous => refusal(code::AMBIGUOUS_TABLE, cause, &action),
            _ => refusal(code::UNKNOWN_KIND, cause, &action),
        };
    }
    unknown_table_error(&table.source.location())
}

/// Whether a column of a host table is read without a mapping, as a load or as a total of its VMs.
fn is_host_evidence(header: &str) -> bool {
    let header = ColumnHeader::new(header);
    cpu_load::is_load_column(&header) || totals::is_always_read(&header)
}
