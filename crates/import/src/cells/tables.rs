//! Reads each table by its format or its column titles, and turns its rows into records.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use crate::base::problem::{Code, Problem, Severity};
use crate::cells::cpu_load;
use crate::cells::list::{Entry, List};
use crate::cells::records;
use crate::cells::remarks;
use crate::cells::state_codes;
use crate::cells::states;
use crate::cells::totals::TotalColumns;
use crate::checks::row_states;
use crate::clusters::files::clusters_of_files;
use crate::decode::paging::has_entries;
use crate::decode::source::Layout;
use crate::headers::columns::Column;
use crate::headers::guessed;
use crate::headers::header::{Recognised, RowKind};
use crate::headers::platform;
use crate::headers::titles::Title;
use crate::host_evidence::{CpuLoad, HostPlatform};
use crate::inventory::{Asked, Inventory, TableRecord, VmRecord};
use crate::layout::sections;
use crate::layout::skipped_ha_state::note_skipped_ha_state;
use crate::layout::split::{Table, rows_of};
use crate::layout::totals;
use crate::model::{CheckKind, Power};
use crate::options::Options;
use crate::problems::Half;
use crate::progress::Steps;
use crate::report::{left_out, listed, refusal};
use crate::transforms::named_hosts;
use crate::transforms::rules;
use crate::vendors::{self, Format};
use headroom_document::code;

impl Inventory {
    /// Reads every table. Returns the lists, for the transforms that join them.
    pub(crate) fn read_all<'a>(
        &mut self,
        tables: &'a [Table<'a>],
        options: &Options,
        steps: &mut Steps<'_, '_>,
    ) -> Vec<List<'a>> {
        let unnamed = clusters_of_files(tables);
        let mut lists = Vec::new();
        let mut sections = Vec::new();
        for table in tables {
            let first = (self.hosts.len(), self.vms.len());
            let told = (self.cluster_records.len(), lists.len());
            let (mark, first_fact) = (self.problems.mark(), self.facts.len());
            self.read(table, options, &mut lists, steps);
            if let Some(name) = unnamed.name_of(table) {
                self.put_into_cluster(first, &name);
                self.call_clusters(told.0, &name);
                let new = lists.iter_mut().skip(told.1);
                new.for_each(|list| list.cluster.clone_from(&name));
                self.problems.attribute_to_file(mark, &name);
                let new = self.facts.iter_mut().skip(first_fact);
                new.for_each(|fact| fact.origin.file.clone_from(&name));
            }
            sections.push(sections::Read {
                file: table.source.file.clone(),
                place: table.source.place(),
                cluster: table.cluster.clone(),
                caption: table.caption.clone(),
                within: table.within.clone(),
                host: table.host.clone(),
                hosts: first.0..self.hosts.len(),
                vms: first.1..self.vms.len(),
            });
        }
        self.separate_sections(&sections);
        self.put_on_own_hosts(&sections);
        self.separate_files(&sections);
        lists
    }

    fn read<'a>(
        &mut self,
        table: &'a Table<'a>,
        options: &Options,
        lists: &mut Vec<List<'a>>,
        steps: &mut Steps<'_, '_>,
    ) {
        table.warn_about_longer_rows(&mut self.problems);
        let formats = vendors::recognised(&table.header);
        if formats.is_empty() {
            return self.read_unknown(table, options, lists, steps);
        }
        let parts = formats
            .into_iter()
            .map(|format| (format, rows_of(table, format)));
        let mut parts: Vec<_> = parts.collect();
        // `/nodes` of Proxmox VE is no list of guests, though its titles are those of one with both.
        if parts.iter().any(|(_, rows)| !rows.is_empty()) {
            parts.retain(|(_, rows)| !rows.is_empty());
        }
        let read: usize = parts.iter().map(|(_, rows)| rows.len()).sum();
        let others = table.rows.len().saturating_sub(read);
        self.note_others(table.source.place(), others);
        for (format, rows) in parts {
            let (found, ignored) = table.header.keyed(format.rows, format.reads);
            self.platform = self.platform.or(format.platform);
            self.tables.push(TableRecord {
                place: table.source.place(),
                what: format.name.to_owned(),
                rows: rows.len(),
                ignored: ignored.into_iter().map(str::to_owned).collect(),
                ..TableRecord::default()
            });
            let body = table.body(rows);
            let mut list = List::new(
                &table.header,
                (format.rows, format.name),
                found,
                format.memory,
                body,
                &mut self.problems,
            );
            list.number = self.tables.len();
            let first = self.hosts.len();
            self.take(&list, Some(format), steps);
            lists.push(list);
            let hosts = self.hosts.iter_mut().skip(first);
            hosts.for_each(|host| host.is_of_tool = true);
        }
    }

    /// Reads a table of no known format by its headers or the user's column mapping.
    fn read_unknown<'a>(
        &mut self,
        table: &'a Table<'a>,
        options: &Options,
        lists: &mut Vec<List<'a>>,
        steps: &mut Steps<'_, '_>,
    ) {
        let fingerprint = table.header.fingerprint();
        let choice = options.table(&fingerprint);
        let recognised = table.recognised();
        let source = table.source;
        let is_metadata = source.layout == Layout::Records && !has_entries(&source.sheet);
        if is_metadata && recognised == Recognised::No {
            return self.note_others(source.place(), table.rows.len());
        }
        let kind = match (choice, recognised) {
            (Some(choice), _) => choice.kind,
            (None, Recognised::As(kind)) => Some(kind),
            (None, _) => None,
        };
        let (mut found, mut ignored) = guessed::columns(table, kind, choice);
        let names_platform = |title: &str| platform::is_named_below(table, title);
        ignored.retain(|title| !(table.is_read_elsewhere(title) || names_platform(title)));
        if kind == Some(RowKind::Hosts) {
            ignored.retain(|title| !cpu_load::is_column(&Title::new(title)));
        }
        for (column, _) in found
            .iter_mut()
            .filter(|(column, _)| *column == Column::HostState)
        {
            *column = Column::SaidState;
        }
        if kind == Some(RowKind::Hosts) && choice.is_none() {
            let unclear = guessed::take_more_of_hosts(table, &mut found, &mut ignored);
            self.unclear.extend(unclear);
            self.unclear
                .extend(guessed::question_answers(table, &found));
            guessed::question_ha(table, &mut self.problems);
            guessed::question_parts(table, &found, &mut self.problems);
            guessed::question_totals(table, &found, &mut self.problems);
            guessed::question_systems(table, &mut self.problems);
        }
        self.tables.push(TableRecord {
            place: table.source.place(),
            what: kind.map_or(String::new(), |kind| list_of(kind).to_owned()),
            rows: table.rows.len(),
            ignored: ignored.iter().map(|title| (*title).to_owned()).collect(),
            asked: Some(Asked {
                fingerprint,
                is_clear: matches!(recognised, Recognised::As(_)) || table.is_further,
                kind,
                columns: guessed::asked(table, &found),
            }),
            ..TableRecord::default()
        });
        let Some(kind) = kind else {
            if choice.is_none() {
                self.undescribed = self.undescribed.take().or_else(|| table.may_be_vms());
                let left_out = if table.may_hold_more_vms() {
                    // What is proved without them is not proved of all.
                    Problem {
                        code: Code(code::INCOMPLETE),
                        ..table.left_out()
                    }
                } else {
                    table.left_out()
                };
                note_skipped_ha_state(&table.header, &table.source.place(), &mut self.problems);
                self.refuse(not_recognised(recognised, table), left_out);
            }
            return;
        };
        if !ignored.is_empty() {
            self.problems.warn_input(
                code::IGNORED_COLUMNS,
                format!("These columns are ignored: {}.", listed(&ignored)),
                "If a column contains data that the plan needs, rename it.",
            );
        }
        let body = table.body(table.rows.clone());
        let mut list = List::new(
            &table.header,
            (kind, ""),
            found,
            "",
            body,
            &mut self.problems,
        );
        list.number = self.tables.len();
        let mark = self.problems.mark();
        match lacks(&list, kind) {
            Some(problem) if kind == RowKind::Hosts && says_states(&list) => {
                self.refusal.get_or_insert(problem);
                list.kind = RowKind::HostFacts;
                return lists.push(list);
            }
            Some(problem) if problem.severity == Severity::Error => {
                // Lists of disks or snapshots name VMs, too: that matters if no other list has them.
                self.undescribed.get_or_insert_with(|| problem.clone());
                self.refuse(problem.clone(), left_out(problem));
                if kind == RowKind::Vms {
                    let names = list.entries().filter_map(|entry| entry.text(Column::Name));
                    self.without_memory.extend(names.map(str::to_owned));
                    self.vcpu_rows.extend(
                        list.entries()
                            .filter_map(|entry| records::vm_without_memory(&entry)),
                    );
                    self.problems.attribute_to_half(mark, Half::Vms);
                }
                return;
            }
            Some(problem) => {
                self.problems.push(problem);
                self.problems.attribute_to_half(mark, Half::Hosts);
            }
            None => {}
        }
        let (first, first_vm) = (self.hosts.len(), self.vms.len());
        let has_count = list.has(Column::Count);
        self.take(&list, None, steps);
        lists.push(list);
        let vms = self.vms.iter_mut().skip(first_vm);
        vms.for_each(|vm| vm.is_of_tool = has_count);
        self.fill_clusters_down((first, first_vm));
        self.fill_hosts_down(first_vm);
    }

    /// Turns the rows of a list of hosts, VMs or clusters into records.
    fn take(&mut self, list: &List<'_>, format: Option<&Format>, steps: &mut Steps<'_, '_>) {
        let rows = list.kind;
        let first_problem = self.problems.mark();
        let before = self.hosts.len() + self.vms.len();
        row_states::first_disks(list, &mut self.problems);
        let totals = totals::rows(list, rows, &mut self.problems);
        let mut unread: Option<Problem> = None;
        let number = list.number;
        // A caption such as “Cluster North” precedes its hosts.
        let mut cluster = String::new();
        let (first, mut absent) = (self.hosts.len(), Vec::new());
        let mut struck_out = Vec::new();
        let loads = list.header.places_where(cpu_load::is_column);
        let total_columns = LazyCell::new(|| TotalColumns::new(list));
        let products = LazyCell::new(|| {
            list.header
                .places_where(|title| platform::names_one(title, true))
        });
        for entry in list.entries() {
            if let Some(named) = totals.get(&entry.line()) {
                cluster.clone_from(named);
                continue;
            }
            let mark = self.problems.mark();
            let taken = match rows {
                RowKind::Hosts => records::host(&entry, &mut self.problems).map(|mut host| {
                    host.list = number;
                    host.cpu_load = loads
                        .iter()
                        .find_map(|&place| CpuLoad::read(&entry, place, &host.host));
                    host.totals = total_columns.read(&entry, host.host.memory);
                    let of_format = format.and_then(|format| format.platform);
                    host.platform = HostPlatform::new(
                        of_format,
                        products.iter().map(|&place| entry.cell(place)),
                    );
                    if host.cluster.name.is_empty() {
                        host.cluster.name.clone_from(&cluster);
                    }
                    if remarks::is_absent(&entry) {
                        absent.push(self.hosts.len());
                    }
                    if let Some(format) = format {
                        (format.on_host)(&entry, &mut host);
                    }
                    self.hosts.push(host);
                }),
                RowKind::Vms if remarks::is_crossed_out(&entry) => {
                    struck_out.push(entry.owned(Column::Name));
                    Ok(())
                }
                RowKind::Vms => records::vm(&entry, &mut self.problems).map(|mut vm| {
                    vm.list = number;
                    if let Some(format) = format {
                        vm.vm.ids = platform_id(&vm);
                        (format.on_vm)(&entry, &mut vm);
                    }
                    rules::join_groups(&mut vm, &entry);
                    self.vms.push(vm);
                }),
                RowKind::Clusters => {
                    self.read_ha(&entry);
                    records::cluster(&entry).map(|one| self.cluster_records.push(one))
                }
                _ => break,
            };
            steps.row();
            if let Err(problem) = taken {
                if rows == RowKind::Hosts {
                    self.unread_hosts
                        .extend(named_hosts::unread(&entry, &cluster));
                }
                unread.get_or_insert_with(|| problem.clone());
                if rows == RowKind::Vms
                    && matches!(state_codes::power(&entry), Ok((Power::Stopped, _)))
                {
                    self.problems
                        .push_about_stopped(left_out(problem), CheckKind::Inventory);
                } else {
                    self.problems.push(left_out(problem));
                }
            }
            self.problems.attribute_to_row(mark, || {
                let mut origin = entry.origin();
                if origin.cluster.name.is_empty() {
                    origin.cluster.name.clone_from(&cluster);
                }
                (entry.owned(Column::Name), origin)
            });
        }
        self.leave_out_absent(first, &absent);
        let struck_out: Vec<&str> = struck_out.iter().map(String::as_str).collect();
        self.problems.warn_names(
            code::LEFT_OUT_ROWS,
            &struck_out,
            ("VM is", "VMs are"),
            "struck through and left out",
            "Remove the strikethrough to include a VM.",
        );
        let half = match rows {
            RowKind::Hosts => Half::Hosts,
            RowKind::Vms => Half::Vms,
            _ => return,
        };
        if self.hosts.len() + self.vms.len() == before {
            self.refuse_rows(rows, unread);
        }
        self.problems.attribute_to_half(first_problem, half);
    }

    /// Records whether the row of a cluster says that HA is enabled.
    fn read_ha(&mut self, entry: &Entry<'_>) {
        if let Some(is_enabled) =
            entry.optional(Column::HaEnabled, states::truth, &mut self.problems)
        {
            // Without host monitoring, vSphere HA does not react to a host failure.
            let is_unmonitored = entry
                .field("hostmonitoring")
                .is_some_and(|cell| cell.eq_ignore_ascii_case("disabled"));
            self.set_ha(entry.origin(), is_enabled && !is_unmonitored);
            if is_enabled && is_unmonitored {
                self.problems.warn_input(
                    code::HA_IS_OFF,
                    "Host monitoring is disabled, so no VM restarts after a host failure."
                        .to_owned(),
                    "Enable host monitoring. Capacity is calculated as if it were on.",
                );
            }
        }
    }

    /// Records an unreadable table. `alone` is the error if nothing else is imported, and `beside` the
    /// warning otherwise.
    pub(crate) fn refuse(&mut self, alone: Problem, beside: Problem) {
        self.refusal.get_or_insert(alone);
        self.problems.push(beside);
    }
}

/// The id by which the platform's own tools address a VM. PowerCLI prefixes it with its type.
fn platform_id(record: &VmRecord) -> Vec<String> {
    let id = record.id.trim_start_matches("VirtualMachine-");
    let is_known = !id.is_empty() && record.vm.count == 1;
    is_known.then(|| id.to_owned()).into_iter().collect()
}

pub(crate) fn list_of(kind: RowKind) -> &'static str {
    match kind {
        RowKind::Hosts | RowKind::HostFacts => "a list of hosts",
        _ => "a list of VMs",
    }
}

/// Whether a list without sizes says of each host how it is: another one says how large it is.
fn says_states(list: &List<'_>) -> bool {
    const STATES: [Column; 6] = [
        Column::Cluster,
        Column::SaidState,
        Column::OtherState,
        Column::Maintenance,
        Column::Enabled,
        Column::Live,
    ];
    const SIZES: [Column; 4] = [Column::Memory, Column::Cores, Column::Cpus, Column::Threads];
    let has = |columns: &[Column]| columns.iter().any(|&column| list.has(column));
    let names = || list.entries().filter_map(|entry| entry.text(Column::Name));
    // What hosts have many of, such as adapters, has states of its own.
    let are_hosts = names().collect::<BTreeSet<_>>().len() == names().count();
    has(&STATES) && !has(&SIZES) && are_hosts
}

/// What a list has no column for: without it there is nothing to be read, or the sizes of hosts
/// are to be entered.
fn lacks(list: &List<'_>, kind: RowKind) -> Option<Problem> {
    let has = |column| list.has(column);
    let has_any = |columns: &[Column]| columns.iter().any(|&column| has(column));
    let memory = has_any(&[Column::Memory, Column::Assigned, Column::Startup]);
    let cores = has_any(&[Column::Cores, Column::Cpus, Column::Threads])
        || has(Column::Sockets) && has(Column::CoresPerSocket);
    let (of, titles) = match kind {
        RowKind::Hosts if memory && cores => return None,
        RowKind::Hosts if memory => ("hosts", "cores, such as “Cores” or “# Cores”"),
        RowKind::Hosts if cores => ("hosts", "memory, such as “Memory (GiB)” or “# Memory”"),
        RowKind::Hosts => (
            "hosts",
            "memory or cores, such as “Memory (GiB)” and “Cores”",
        ),
        _ if memory => return None,
        _ if has(Column::MemoryInUse) => ("VMs", "configured memory, such as “Memory (GiB)”"),
        _ => ("VMs", "memory, such as “Memory (GiB)”"),
    };
    let problem = refusal(
        code::MISSING_COLUMN,
        format!(
            "{}The table of {of} has no column for {titles}.",
            list.place()
        ),
        "Add the column, or rename the one that contains these values.",
    );
    match kind {
        RowKind::Hosts if memory || cores => Some(left_out(problem)),
        _ => Some(problem),
    }
}

fn not_recognised(recognised: Recognised, table: &Table<'_>) -> Problem {
    if let Some((format, missing)) = vendors::nearly(&table.header) {
        return refusal(
            code::MISSING_COLUMN,
            format!(
                "This looks like {}, but the column “{missing}” is missing.",
                format.name
            ),
            "Add the column to the view or command, and export again.",
        );
    }
    if recognised == Recognised::Ambiguous {
        return refusal(
            code::AMBIGUOUS_TABLE,
            "The header does not show whether the rows are hosts or VMs.".to_owned(),
            "Name the first column “Host” or “VM”.",
        );
    }
    crate::unknown_table(&table.source.place())
}
