//! Recognizes additional columns that users add to a tool's export or to their own table.

use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::{Column, ColumnPatterns, HOST_COLUMNS};
use crate::headers::header_row::{HeaderRow, RowKind};
use crate::headers::vocabulary::MAINTENANCE;

impl ColumnHeader {
    /// Whether the column has free-text notes.
    pub(crate) fn names_notes(&self) -> bool {
        self.is_one_of(NOTE_KEYS)
    }
}

impl HeaderRow {
    /// Maps the columns of a tool's export by their keys, along with any that the user added.
    /// Returns the (meaning, index) pairs and the ignored headers.
    pub(crate) fn map_by_keys(
        &self,
        kind: RowKind,
        columns: ColumnPatterns,
    ) -> (Vec<(Column, usize)>, Vec<&str>) {
        let (mut mapping, mut ignored) = self.map_columns(columns, ColumnHeader::has_key);
        let extra = match kind {
            RowKind::Hosts | RowKind::HostFacts => self.extra_state_columns(&mapping),
            RowKind::Vms => self.extra_vm_columns(&mapping),
            _ => Vec::new(),
        };
        ignored.retain(|raw| !extra.iter().any(|(_, index)| self.raw().nth(*index) == Some(raw)));
        mapping.extend(extra);
        (mapping, ignored)
    }

    /// The columns that the user added to a tool's VM table, for meanings that are not in
    /// `mapping`.
    fn extra_vm_columns(&self, mapping: &[(Column, usize)]) -> Vec<(Column, usize)> {
        let power_columns = [Column::Power, Column::PowerCli, Column::PowerScvmm, Column::NebulaVm];
        let is_same = |a: Column, b: Column| {
            a == b || power_columns.contains(&a) && power_columns.contains(&b)
        };
        let is_mapped = |column| mapping.iter().any(|(mapped, _)| is_same(*mapped, column));
        let is_read = |index| mapping.iter().any(|(_, mapped)| *mapped == index);
        let candidates = EXTRA_VM_COLUMNS.iter().filter(|(column, _)| !is_mapped(*column));
        let indexes = candidates.flat_map(|&(column, phrases)| {
            let indexes = self.indexes_matching(phrases).into_iter();
            indexes.map(move |index| (column, index))
        });
        indexes.filter(|(_, index)| !is_read(*index)).collect()
    }

    /// The columns outside `mapping` that may mark a host as out of service. Exports are often
    /// edited by hand, and tools use several names for the state.
    ///
    /// A date (“Retired since”) takes precedence over a known header (“Drained”), which takes
    /// precedence over one that only contains a word for a state (“vCenter status”).
    pub(crate) fn extra_state_columns(&self, mapping: &[(Column, usize)]) -> Vec<(Column, usize)> {
        // “Available (GB)” is memory.
        let headers = self.columns().enumerate();
        let headers = headers.filter(|(_, header)| header.unit.is_empty());
        let states = headers.filter_map(|(index, header)| {
            let matched = STATE_COLUMNS.iter().find(|(_, keys)| header.is_one_of(keys));
            matched.map(|(column, _)| (*column, index))
        });
        let by_words = HOST_COLUMNS.iter();
        let by_words = by_words.filter(|(column, _)| *column == Column::Maintenance);
        let by_words = self.match_columns(by_words, ColumnHeader::matches);
        let mut states: Vec<(Column, usize)> = states.chain(by_words).collect();
        let status_columns = self.indexes_where(|header| {
            header.unit.is_empty()
                && header.has_part(STATE_PARTS)
                && !header.has_part(UNRELATED_PARTS)
        });
        let is_matched = |index: &usize| states.iter().any(|(_, mapped)| mapped == index);
        let status_columns: Vec<usize> =
            status_columns.into_iter().filter(|index| !is_matched(index)).collect();
        // Under “vCenter maintenance state”, the value “active” means in maintenance.
        let column = |index| match self.columns().nth(index) {
            Some(header) if header.has_part(MAINTENANCE) => Column::Maintenance,
            _ => Column::Condition,
        };
        states.extend(status_columns.into_iter().map(|index| (column(index), index)));
        let date_columns = self.indexes_where(|header| {
            header.has_part(OUT_OF_SERVICE_PARTS) && header.has_part(SINCE_PARTS)
        });
        states.retain(|(_, index)| !date_columns.contains(index));
        states.extend(date_columns.into_iter().map(|index| (Column::OutOfServiceSince, index)));
        states.retain(|(_, index)| !mapping.iter().any(|(_, mapped)| mapped == index));
        states
    }

    /// The columns with notes on hosts.
    pub(crate) fn note_columns(&self) -> impl Iterator<Item = (Column, usize)> {
        let indexes = self.indexes_where(ColumnHeader::names_notes).into_iter();
        indexes.map(|index| (Column::Note, index))
    }
}

/// Columns that users commonly add to a tool's VM table.
const EXTRA_VM_COLUMNS: ColumnPatterns = &[
    (Column::CurrentHost, "host, current host, on, host on"),
    (Column::HighlyAvailable, "ha, enabled ha"),
    (Column::AntiAffinity, "apart"),
    (Column::Affinity, "together"),
    (Column::PossibleOwners, "possible"),
    (Column::PreferredOwners, "preferred"),
    (Column::HostBound, "bound"),
    (Column::Template, "template"),
    (Column::FaultToleranceRole, "copy"),
    (Column::Contact, "contact"),
    (Column::Power, "power state, power, power state vm, state, state vm, running"),
];

/// Space-separated header keys for host states. For a yes/no column, the [`Column`] determines what
/// “yes” means.
const STATE_COLUMNS: ColumnPatterns = &[
    (
        Column::OtherState,
        "state status hoststate hoststatus nodestate nodestatus clusternodestate clusternodestatus \
         communicationstate connection connectionstate connectionstatus hypervisorstate acropolisconnectionstate \
         overallstate operationalstate operationalstatus power powerstate powerstatus mode health \
         alimentation alimentazione alimentacion availability condition adminstate lifecycle lifecyclestate",
    ),
    (
        Column::Maintenance,
        "offline buitengebruik horsservice ausserbetrieb fueradeservicio \
         fuoriservizio foradeservico outofservice decommissioned failed drained \
         cordoned evacuated quarantined paused tainted isolated quarantine unschedulable drain \
         drainstatus standby disabled down evicted excluded broken defective donotuse notinuse",
    ),
    (
        Column::Enabled,
        "available availableforplacement inuse placement scheduling inservice inbetrieb enservice \
         active schedulable usable memberofcluster",
    ),
    (Column::Live, "online responding reachable up connected alive pingable powered poweredon"),
    (Column::Note, ROLE_KEYS),
    (Column::Note, "ping heartbeat corosync"),
    (Column::Condition, "monitoring agent"),
    (Column::HaState, HA_KEYS),
];

/// Header keys for what a machine is used for.
pub(crate) const ROLE_KEYS: &str = "\
    role roles rolle hostrole noderole environment umgebung purpose zweck function funktion usage verwendung";

/// Header keys for whether HA is enabled on a host, or for the host's state according to HA.
pub(crate) const HA_KEYS: &str = "\
    ha haenabled haactive haaktiv haaktiviert haactif haattivo haactivo hastate hastatus hazustand etatha \
    statoha estadoha vsphereha clusterha hostha haconfigured highavailability hochverfugbarkeit \
    hautedisponibilite altadisponibilidad altadisponibilita";

/// A header with one of these substrings and one of `SINCE_PARTS` is the date on which a host went
/// out of service.
const OUT_OF_SERVICE_PARTS: &str = "outofservice decommissioned retired ausserbetrieb stillgelegt horsservice fueradeservicio defekt";
const SINCE_PARTS: &str = "since on date seit am datum depuis desde";

/// Substrings that mean “state” in headers such as “vCenter status” and “État de connexion”.
const STATE_PARTS: &str = "status state etat estado stato zustand toestand tilstand";
/// Substrings for things whose state does not affect whether the host is in service.
const UNRELATED_PARTS: &str = "\
    warrant garant support backup disk platte licen lizenz storage tool patch update cert bios firmware raid \
    drs evc sync encrypt tpm snapshot guest vm contract vertrag replic monitor order bestell payment ntp ssh \
    statement static estate cstate spm powerstates sleepstate firewall alarm alert vsan antivir selinux";

/// Headers of note columns.
const NOTE_KEYS: &str = "\
    remark remarks note notes comment comments info bemerkung bemerkungen notiz notizen hinweis hinweise \
    kommentar anmerkung anmerkungen remarque remarques commentaire nota notas comentario comentarios \
    observaciones opmerking uwagi";
