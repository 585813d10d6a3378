//! Interprets free-text notes on hosts.
//!
//! A note may mean that a host is out of order, or only that its support ends in 2028. A host that runs
//! VMs is in service, whatever a longer note mentions. An empty host is flagged if it has a note that
//! the others lack, and either they run VMs or it differs from them.
//!
//! Invariant: a note that is not understood removes no doubt.

use headroom_model::base::code;
use headroom_model::base::words::counted;
use headroom_model::model::{HostState, PlanPart, Power};
use headroom_model::units::excerpt;

use crate::cells::mapped_table::Entry;
use crate::headers::columns::Column;
use crate::inventory::{HostNotes, HostRecord, Inventory, short_name};
use crate::layout::captions::is_planned_or_retired;
use crate::layout::row_kinds::means_hypervisor;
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
    let mut notes = HostNotes::default();
    for (cell, state) in note_cells.chain(conditions) {
        let state = state.ok().filter(|state| *state != HostState::InService);
        notes.is_explicit |= state.is_some() && states::starts_with_state(cell);
        notes.state = states::worse_known(notes.state, state);
        // A value such as “OK” does not count as a note.
        if notes.text.is_empty() && !states::is_benign(cell) {
            cell.clone_into(&mut notes.text);
        }
    }
    let table = entry.table();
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
    pub(crate) fn apply_host_notes(&mut self) {
        let running_vms = self.vms.iter().filter(|vm| vm.vm.power == Power::Running);
        let busy_hosts = self.current_hosts_of(running_vms);
        let runs_vms = |name: &str| busy_hosts.contains(&short_name(name));
        // If hosts with both values of a column run VMs, it cannot mean “out of service”.
        for column in std::mem::take(&mut self.ambiguous_columns) {
            let are_idle = |hosts: &Vec<String>| !hosts.iter().any(|host| runs_vms(host));
            if busy_hosts.is_empty() || column.hosts.iter().any(are_idle) {
                self.problems.push(column.problem);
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
        let (mut noted, mut trailing) = (Vec::new(), Vec::new());
        for table in self.hosts.chunk_by(|a, b| a.table_number == b.table_number) {
            let first_trailing = first_trailing_row(table).unwrap_or(table.len());
            for (position, host) in table.iter().enumerate().filter(|(_, host)| is_idle(host)) {
                let stands_out = notes_are_rare && !busy_hosts.is_empty();
                let note = Some(&host.notes.text).filter(|text| stands_out && !text.is_empty());
                if let Some(text) = note.or_else(|| remark_of_odd_host(host, table)) {
                    noted.push(format!("{} (“{}”)", excerpt(&host.host.name), excerpt(text)));
                } else if position >= first_trailing && !host.notes.is_described {
                    trailing.push(host.host.name.as_str());
                }
            }
        }
        let noted = Vec::from_iter(noted.iter().map(String::as_str));
        let causes = [
            (!noted.is_empty()).then(|| {
                format!(
                    "These hosts run no listed VM and have a note that the other hosts lack: {}. \
                     They are counted as in service.",
                    list_names(&noted)
                )
            }),
            (!trailing.is_empty()).then(|| {
                format!(
                    "{} the numbered hosts without matching their names: {}. Each such row is counted as a host.",
                    counted(trailing.len() as u64, "row follows", "rows follow"),
                    list_names(&trailing)
                )
            }),
        ];
        let mark = self.problems.mark();
        let actions = [
            "Remove a row that is no host of the cluster. Otherwise, remove its note.",
            "Remove rows that are not hosts, or add a State column for the hosts.",
        ];
        for (cause, action) in
            causes.into_iter().zip(actions).filter_map(|(cause, action)| Some((cause?, action)))
        {
            self.problems.warn_input(code::DOUBTFUL_HOST, cause, action);
        }
        self.problems.attribute_to_part(mark, PlanPart::Hosts);
    }
}

/// Whether at most half of the hosts have something.
fn is_rare(hosts: &[HostRecord], has: impl Fn(&HostRecord) -> bool) -> bool {
    let count = |wanted| -> u64 {
        hosts.iter().filter(|host| has(host) == wanted).map(|host| u64::from(host.host.count)).sum()
    };
    count(true) <= count(false)
}

/// A remark that is rare in its column, if no host without one has this host's size and naming.
fn remark_of_odd_host<'a>(host: &'a HostRecord, table: &[HostRecord]) -> Option<&'a String> {
    /// A longer table is an export.
    const MAX_ROWS: usize = 200;
    let naming = |name: &str| is_numbered(name).then(|| name_stem(name));
    let traits = |row: &HostRecord| (row.host.cores, row.host.memory, naming(&row.host.name));
    let remarks = host.notes.remarks.iter().filter(|_| table.len() <= MAX_ROWS);
    let mut odd = remarks.filter(|(column, _)| {
        let has_remark = |row: &HostRecord| row.notes.remarks.iter().any(|(own, _)| own == column);
        is_rare(table, has_remark)
            && table.iter().all(|row| has_remark(row) || traits(row) != traits(host))
    });
    odd.next().map(|(_, text)| text)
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
