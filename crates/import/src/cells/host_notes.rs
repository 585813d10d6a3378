//! Interprets free-text notes on hosts.
//!
//! A note may mean that a host is out of order, or only that its support ends in 2028. A host that runs
//! VMs is in service, whatever a longer note mentions. An empty host is flagged if it has a note that
//! the others lack, and either they run VMs or it differs from them.
//!
//! Invariant: a note that is not understood removes no doubt.

use crate::cells::differing_hosts::{self, UsualCells};
use std::collections::BTreeMap;

use headroom_model::base::Lookup;
use headroom_model::base::code;
use headroom_model::base::words::counted;
use headroom_model::model::{HostState, PlanPart, Power, member_name};
use headroom_model::units::excerpt;

use crate::cells::mapped_table::Entry;
use crate::facts::Origin;
use crate::headers::columns::Column;
use crate::inventory::{AmbiguousColumn, HostNotes, HostRecord, Inventory, short_name};
use crate::layout::captions::is_planned_or_retired;
use crate::layout::row_kinds::means_hypervisor;
use crate::options::Options;
use crate::readings::{ColumnPlace, Inquiry, Subject, column_name};
use crate::report::list_names;
use crate::values::is_amount;
use crate::values::names::name_stem;
use crate::values::states;

/// Reads a host's notes, keeping the worst state and the first significant text.
pub(crate) fn read(entry: &Entry<'_>) -> HostNotes {
    let note_cells = entry.texts(Column::Note);
    let note_cells = note_cells.map(|cell| (cell, states::parse_state_from_note(cell)));
    let conditions = entry.texts(Column::Condition);
    let conditions = conditions.map(|cell| (cell, states::condition_state(cell)));
    let table = entry.table();
    let mut notes = HostNotes { table_number: table.number, ..HostNotes::default() };
    for (cell, state) in note_cells.chain(conditions) {
        let state = state.ok().filter(|state| *state != HostState::InService);
        notes.is_explicit |= state.is_some() && states::starts_with_state(cell);
        notes.state = states::worse_known(notes.state, state);
        // A value such as “OK” does not count as a note.
        if notes.text.is_empty() && !states::is_benign(cell) {
            cell.clone_into(&mut notes.text);
            let is_source = |index: usize| {
                entry.cell(index).trim() == cell.trim() && table.meanings(index).next().is_some()
            };
            let column = table.header.raw().enumerate().find(|(index, _)| is_source(*index));
            notes.column = column.map_or_else(String::new, |(at, header)| column_name(header, at));
        }
    }
    let attributes = table.attribute_columns();
    for (index, header) in table.header.columns().enumerate().filter(|_| table.format.is_empty()) {
        let (cell, meaning) = (entry.cell(index), table.meanings(index).next());
        let is_text = matches!(meaning, None | Some(Column::Note | Column::Condition));
        let is_understood = means_hypervisor(cell) || states::is_benign(cell);
        let has_value = cell.contains(char::is_alphanumeric);
        notes.is_described |=
            has_value && attributes.contains(&index) && (!is_text || is_understood);
        if is_text
            && (meaning.is_some() || header.unit.is_empty())
            && !is_understood
            && !is_amount(cell)
        {
            notes.remarks.push((index, cell.to_owned()));
            notes.telling.extend(differing_hosts::telling(header, index));
        }
    }
    notes
}

/// Whether a name is struck out in Markdown.
pub(crate) fn is_struck_through(entry: &Entry<'_>) -> bool {
    let name = entry.text(Column::Name).unwrap_or_default();
    name.starts_with("~~") && name.ends_with("~~")
}

/// Whether a host is planned or retired, according to a note or a suffix of its name, as in “h4
/// (planned)”. A name that is commented out, such as “#h4” or “(h4)”, counts too.
pub(crate) fn is_absent(entry: &Entry<'_>) -> bool {
    let name = entry.text(Column::Name).unwrap_or_default();
    let name_parts = name.split_once([' ', '(', '[', ',']);
    let columns = [Column::ReportedState, Column::OtherState, Column::Note];
    let mut cells = columns.into_iter().flat_map(|column| entry.texts(column));
    is_struck_through(entry)
        || name.starts_with('#')
        || name.starts_with("//")
        || name.starts_with('(') && name.ends_with(')')
        || name_parts.is_some_and(|(_, text)| states::is_absent(text))
        || cells.any(states::is_absent)
        || entry.texts(Column::ReportedState).any(is_retired)
}

/// Whether a state means that a host has left service for good, and is not merely off.
fn is_retired(state: &str) -> bool {
    states::is_out_of_service(state) && is_planned_or_retired(state)
}

impl Inventory {
    /// Applies the states in host notes and warns about suspicious hosts. The current hosts of the
    /// VMs must be known.
    pub(crate) fn apply_host_notes(&mut self, options: &Options) {
        let running_vms = self.vms.iter().filter(|vm| vm.vm.power == Power::Running);
        let busy_hosts = self.current_hosts_of(running_vms);
        let runs_vms = |name: &str| busy_hosts.contains(&short_name(name));
        // If hosts with both values of a column run VMs, it cannot mean “out of service”.
        let are_idle = |hosts: &Vec<String>| !hosts.iter().any(|host| runs_vms(host));
        let may_mark_hosts = |column: &&AmbiguousColumn| column.hosts.iter().any(are_idle);
        for columns in std::mem::take(&mut self.ambiguous_columns) {
            if columns.first().filter(may_mark_hosts).is_some() {
                for column in columns.iter().filter(may_mark_hosts) {
                    self.ask(&column.inquiry, options);
                }
            }
        }
        for inquiry in std::mem::take(&mut self.unread_states) {
            if busy_hosts.is_empty() {
                self.ask(&inquiry, options);
            }
        }
        for inquiry in std::mem::take(&mut self.possible_totals) {
            if !runs_vms(&inquiry.name) {
                self.answer(&inquiry, options);
            }
        }
        for host in &mut self.hosts {
            let note_applies = host.notes.is_explicit || !runs_vms(&host.host.name);
            if note_applies && let Some(state) = host.notes.state {
                host.host.state = states::worse(host.host.state, state);
            }
        }
        let is_idle = |host: &&HostRecord| {
            host.host.state == HostState::InService && !runs_vms(&host.host.name)
        };
        let notes_are_rare = is_rare(&self.hosts, |host| !host.notes.text.is_empty());
        let (mut noted, mut differing, mut trailing) = (Vec::new(), Vec::new(), Vec::new());
        for table in self.hosts.chunk_by(|a, b| a.table_number == b.table_number) {
            let first_trailing = first_trailing_row(table).unwrap_or(table.len());
            let mut remarks = remarks_of_odd_hosts(table);
            let has_vms = |host: &&HostRecord| runs_vms(&host.host.name);
            let usual = UsualCells::new(table.iter().filter(has_vms));
            for (position, host) in table.iter().enumerate().filter(|(_, host)| is_idle(host)) {
                let stands_out = notes_are_rare && !busy_hosts.is_empty();
                let remarks = remarks.swap_remove(&position).unwrap_or_default();
                let notes = self.doubtful_notes(host, stands_out, &remarks);
                if notes.is_empty() && position >= first_trailing && !host.notes.is_described {
                    trailing.push(host.host.name.clone());
                }
                if notes.is_empty() {
                    differing.extend(self.doubtful_notes(host, false, &usual.differences(host)));
                }
                noted.extend(notes);
            }
        }
        self.ask_about_notes(noted, options, unusual_notes);
        self.ask_about_notes(differing, options, differing_hosts::inquiry);
        if !trailing.is_empty() {
            let cause = format!(
                "{} the numbered hosts without matching their names: {}. Each such row is counted as a host.",
                counted(trailing.len() as u64, "row follows", "rows follow"),
                list_names(&Vec::from_iter(trailing.iter().map(String::as_str)))
            );
            let action = "Remove rows that are not hosts, or add a State column for the hosts.";
            let mark = self.problems.mark();
            self.problems.warn_input(code::DOUBTFUL_HOST, cause, action);
            self.problems.attribute_to_part(mark, PlanPart::Hosts);
        }
    }

    /// The note of an idle host if that `stands_out`, and these of its remarks.
    fn doubtful_notes(
        &self,
        host: &HostRecord,
        stands_out: bool,
        remarks: &[&(usize, String)],
    ) -> Vec<DoubtfulNote> {
        let (notes, table) = (&host.notes, self.table(host.notes.table_number));
        let mapping = table.and_then(|table| table.mapping.as_ref());
        let remarks = remarks.iter().filter_map(|(index, text)| {
            Some((column_name(&mapping?.columns.get(*index)?.0, *index), text))
        });
        let note =
            (stands_out && !notes.text.is_empty()).then(|| (notes.column.clone(), &notes.text));
        let is_other = |(column, _): &(String, _)| !stands_out || *column != notes.column;
        let describe = |(name, text): (String, &String)| DoubtfulNote {
            place: ColumnPlace {
                name,
                location: table.map(|table| table.location.clone()).unwrap_or_default(),
            },
            label: format!("{} (“{}”)", excerpt(&host.host.name), excerpt(text)),
            count: host.host.count,
            origin: Origin {
                cluster: host.cluster.clone(),
                host: host.host.name.clone(),
                file: String::new(),
            },
        };
        note.into_iter().chain(remarks.filter(is_other)).map(describe).collect()
    }

    /// Asks one question for each column and cluster. Its import note names the hosts, so that the
    /// cluster can be tested without them.
    fn ask_about_notes(
        &mut self,
        notes: Vec<DoubtfulNote>,
        options: &Options,
        inquiry: fn(&ColumnPlace, &str) -> Inquiry,
    ) {
        const MAX_NAMED_HOSTS: u32 = 100;
        let mut groups: BTreeMap<_, Vec<&DoubtfulNote>> = BTreeMap::new();
        for note in &notes {
            let key = (&note.place.location, &note.place.name, &note.origin.cluster);
            groups.entry(key).or_default().push(note);
        }
        for group in groups.values() {
            let Some(DoubtfulNote { place, .. }) = group.first() else { continue };
            let hosts = list_names(&Vec::from_iter(group.iter().map(|note| note.label.as_str())));
            let inquiry = inquiry(place, &hosts);
            let Some(warning) = self.open_question(&inquiry, options) else { continue };
            let (mark, mut names) = (self.problems.mark(), Vec::new());
            for DoubtfulNote { origin, count, .. } in group {
                let members = 0..MAX_NAMED_HOSTS.min(*count);
                names.extend(members.map(|member| member_name(&origin.host, *count, member)));
                self.problems.push_for(origin.clone(), warning.clone(), None);
            }
            self.problems.attribute_to_names(mark, PlanPart::Hosts, &names);
        }
    }
}

/// The question about these hosts, which have a note that the others lack.
fn unusual_notes(place: &ColumnPlace, hosts: &str) -> Inquiry {
    Inquiry {
        name: place.name.clone(),
        subject: Subject::Hosts,
        code: code::DOUBTFUL_HOST,
        cause: format!(
            "These hosts are counted as in service, but may not be, because they have an unusual \
             note and no VMs: {hosts}. {}",
            place.see_column()
        ),
        correction: "If such a row is not a host of the cluster, remove it.",
    }
}

/// A cell that may explain why a host runs no VMs.
struct DoubtfulNote {
    place: ColumnPlace,
    /// The host with the cell.
    label: String,
    /// The number of hosts in the row.
    count: u32,
    origin: Origin,
}

/// Whether at most half of the hosts have something.
fn is_rare(hosts: &[HostRecord], has: impl Fn(&HostRecord) -> bool) -> bool {
    let count = |wanted| -> u64 {
        hosts.iter().filter(|host| has(host) == wanted).map(|host| u64::from(host.host.count)).sum()
    };
    count(true) <= count(false)
}

/// The remarks that are rare in their column, if no host without one has the same size and naming.
/// They are listed by the position of their row.
fn remarks_of_odd_hosts(table: &[HostRecord]) -> Lookup<usize, Vec<&(usize, String)>> {
    /// A longer table is an export.
    const MAX_ROWS: usize = 200;
    /// A host with more such remarks is asked about for the first.
    const MAX_PER_HOST: usize = 5;
    if table.len() > MAX_ROWS {
        return Lookup::default();
    }
    let mut columns: BTreeMap<usize, Vec<_>> = BTreeMap::new();
    for (position, row) in table.iter().enumerate() {
        for remark in &row.notes.remarks {
            columns.entry(remark.0).or_default().push((position, remark));
        }
    }
    let naming = |name: &str| is_numbered(name).then(|| name_stem(name));
    let traits = |row: &HostRecord| (row.host.cores, row.host.memory, naming(&row.host.name));
    let traits = Vec::from_iter(table.iter().map(traits));
    // The kind of a row is the position of the first one with its traits.
    let kind = |own| traits.iter().position(|other| other == own).unwrap_or_default();
    let kinds = Vec::from_iter(traits.iter().map(kind));
    let mut rows_of_kind = vec![0; table.len()];
    kinds.iter().for_each(|kind| rows_of_kind[*kind] += 1);
    let hosts = |position: usize| u64::from(table[position].host.count);
    let all_hosts: u64 = (0..table.len()).map(hosts).sum();
    let mut odd: Lookup<usize, Vec<_>> = Lookup::default();
    for remarks in columns.values() {
        if 2 * remarks.iter().map(|(position, _)| hosts(*position)).sum::<u64>() > all_hosts {
            continue;
        }
        let mut without_remark = rows_of_kind.clone();
        remarks.iter().for_each(|(position, _)| without_remark[kinds[*position]] -= 1);
        for (position, remark) in remarks.iter().filter(|(at, _)| without_remark[kinds[*at]] == 0) {
            let own = odd.entry(*position).or_default();
            own.extend((own.len() < MAX_PER_HOST).then_some(*remark));
        }
    }
    odd
}

/// The position of the unnumbered rows that end a generic table of numbered hosts, such as “Threshold”.
fn first_trailing_row(table: &[HostRecord]) -> Option<usize> {
    let first = table.iter().position(|row| !is_numbered(&row.host.name))?;
    let is_trailing =
        |row: &HostRecord| !row.is_from_tool && !row.is_name_only && !is_numbered(&row.host.name);
    (first > 1 && table[first..].iter().all(is_trailing)).then_some(first)
}

/// Whether the first word has letters and digits, such as “esx01”. “Spare” is a common name for an idle host.
fn is_numbered(name: &str) -> bool {
    let first = name.split(' ').next().unwrap_or_default();
    first.eq_ignore_ascii_case("spare")
        || first.contains(char::is_alphabetic) && first.contains(|c: char| c.is_ascii_digit())
}
