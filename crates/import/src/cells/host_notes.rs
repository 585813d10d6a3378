//! Interprets free-text notes on hosts.
//!
//! A note may mean that a host is out of order, or only that its support ends in 2028. A host that runs
//! VMs is in service, whatever a longer note mentions. An empty host next to hosts that run all VMs is
//! flagged if it has a note that the others lack.

use headroom_model::base::code;
use headroom_model::model::{HostState, Power};
use headroom_model::units::excerpt;

use crate::cells::mapped_table::Entry;
use crate::headers::columns::Column;
use crate::inventory::{HostNotes, HostRecord, Inventory, short_name};
use crate::report::list_names;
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
        let is_idle_with_note = |host: &&HostRecord| {
            host.host.state == HostState::InService
                && !host.notes.text.is_empty()
                && !runs_vms(&host.host.name)
        };
        let hosts_without_note =
            self.hosts.iter().filter(|host| host.notes.text.is_empty()).count();
        let idle_hosts: Vec<String> = self
            .hosts
            .iter()
            .filter(is_idle_with_note)
            .map(|host| format!("{} (“{}”)", excerpt(&host.host.name), excerpt(&host.notes.text)))
            .collect();
        let notes_are_unusual = 2 * hosts_without_note >= self.hosts.len();
        if !busy_hosts.is_empty() && !idle_hosts.is_empty() && notes_are_unusual {
            let idle_hosts: Vec<&str> = idle_hosts.iter().map(String::as_str).collect();
            self.problems.warn_input(
                code::DOUBTFUL_HOST,
                format!(
                    "These hosts run no VMs and have a note that the other hosts lack: {}. \
                     They are counted as in service.",
                    list_names(&idle_hosts)
                ),
                "Add a State column for the hosts, or remove those that are not in service.",
            );
        }
    }
}
