//! Identifies the columns of a table, and whether its rows are hosts or VMs.
//!
//! Columns are matched by header words, never by position. A unit in a header applies to its
//! column. See [`column_header`](crate::headers::column_header) for *keys*, *words* and *phrases*.
//!
//! Reading a table has three stages: [`HeaderRow::new`] resolves ambiguous headers,
//! [`HeaderRow::recognize`] determines the row kind, and [`HeaderRow::map_by_words`] assigns a
//! [`Column`] to each header. Resolving changes only words and units, never keys.
//!
//! # List arguments
//!
//! - `has`, `matches`, `find_phrase` and `indexes_matching` take comma-separated phrases. Word
//!   order is irrelevant, so `"id vm"` matches “VM ID”.
//! - `has_key` takes comma-separated keys.
//! - `is_one_of` takes space-separated keys.
//!
//! # Evidence of hosts
//!
//! `has(ONLY_HOSTS)` is weak evidence, because it includes “Cores”, which VM tables can have too.
//! It is enough to block a guess that the rows are VMs, or to classify a plain “Name” column.
//! `has_strong_host_evidence` excludes “Cores”. It is used where the name column is itself a guess,
//! as with “Server” or an unknown header.

use crate::decode::sheet::Row;
use crate::fingerprint::fingerprint;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::{
    Column, ColumnPatterns, HOST_COLUMNS, HOST_NAMES, ONLY_HOSTS, ONLY_VMS, SERVER_NAMES,
    VM_COLUMNS, VM_NAMES, split_commas,
};

/// The kind of object that a table's rows describe.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowKind {
    Hosts,
    Vms,
    Clusters,
    /// Additional data on hosts that another table lists.
    HostFacts,
    /// Additional data on VMs that another table lists.
    VmFacts,
    /// Rules about VMs that another table lists.
    Rules,
    /// Flavors or instance types that the VMs of another table refer to.
    Sizes,
    /// Datastores for VM disks.
    Storage,
    /// Disks, adapters, networks and load of hosts and VMs, which only vendor code reads.
    Devices,
}

/// The result of classifying a table by its header row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Recognized {
    As(RowKind),
    /// A table with names and memory that could describe hosts or VMs.
    Ambiguous,
    /// Not a recognized header row.
    No,
}

/// The parsed column headers of a table.
#[derive(Debug, Clone)]
pub(crate) struct HeaderRow {
    headers: Vec<ColumnHeader>,
    /// Whether “server” or “hostname” was assumed to mean a host, without other evidence.
    may_be_vms: bool,
}

impl HeaderRow {
    pub(crate) fn new(row: &Row) -> HeaderRow {
        HeaderRow::from_headers(row.cells().map(ColumnHeader::new).collect())
    }

    /// Builds the row, and resolves the headers whose meaning depends on the others.
    fn from_headers(headers: Vec<ColumnHeader>) -> HeaderRow {
        let mut row = HeaderRow { headers, may_be_vms: false };
        // vSphere's “Guest name” is the name of the operating system.
        if row.has_key("name") {
            let headers = row.headers.iter_mut();
            let guest_os_headers = headers.filter(|header| header.key == "guestname");
            guest_os_headers.for_each(ColumnHeader::clear_meaning);
        }
        // The state of the guest tools is not the VM's power state. vSphere's “Guest memory usage” is the active
        // memory, which is only what the guest has touched recently.
        let headers = row.headers.iter_mut();
        let guest_tools_headers = headers.filter(|header| {
            header.is_one_of("gueststate gueststatus guestmemoryusage guestmemusage")
        });
        guest_tools_headers.for_each(ColumnHeader::clear_meaning);
        // Each pass sees the words that the earlier ones assigned. Nested fields come first, so
        // that they count as evidence. `resolve_hostname` may supply the VM name that
        // `resolve_side_by_side` needs. `resolve_server` assigns a VM name only if none exists yet.
        row.resolve_nested_fields();
        row.resolve_hostname();
        row.resolve_side_by_side();
        row.resolve_server();
        row
    }

    /// Interprets a nested field such as `hardware.memory_gb` by its last segment, unless another
    /// column has that meaning.
    fn resolve_nested_fields(&mut self) {
        const PHRASES: &str =
            "memory, vcpu, cpu, core, thread, power state, state, host, host name";
        for index in 0..self.headers.len() {
            let header = self.headers.get(index).filter(|header| !header.has_meaning());
            let Some(field) = header.and_then(ColumnHeader::last_segment) else {
                continue;
            };
            let is_new =
                split_commas(PHRASES).any(|words| field.matches(words) && !self.has(words));
            if is_new && let Some(header) = self.headers.get_mut(index) {
                *header = field;
            }
        }
    }

    /// A copy in which the column at `index` has no meaning.
    pub(crate) fn ignoring_column(&self, index: usize) -> HeaderRow {
        // Parse the raw headers again, because the column may have affected the others.
        let mut headers: Vec<ColumnHeader> = self.raw().map(ColumnHeader::new).collect();
        if let Some(header) = headers.get_mut(index) {
            header.clear_meaning();
        }
        HeaderRow::from_headers(headers)
    }

    /// Merges a two-row header, such as “CPU” above “Sockets” and “Cores”.
    pub(crate) fn with_row_below(&self, row: &Row<'_>) -> HeaderRow {
        let is_recognized = |header: &ColumnHeader| {
            let mut columns = HOST_COLUMNS.iter().chain(VM_COLUMNS);
            columns.any(|(_, phrases)| header.matches(phrases))
        };
        let mut above = "";
        let column_count = self.headers.len().max(row.cells().count());
        let headers = (0..column_count).map(|index| {
            let upper = self.headers.get(index).map_or("", |header| &header.raw);
            // A merged cell has its text only in its first column.
            above = if upper.is_empty() { above } else { upper };
            let below = row.cell(index).trim();
            let combined = ColumnHeader::new(&format!("{above} {below}"));
            // A dash marks a column without a unit, and a unit may repeat that of the upper row.
            let (upper, is_dash) =
                (ColumnHeader::new(upper), !below.contains(char::is_alphanumeric));
            if is_dash && below != "%" || !upper.unit.is_empty() && upper.unit == compact(below) {
                return upper;
            }
            // “Memory” above “GB” needs both rows, but “Sizing” above “Cores” only the lower one.
            if is_recognized(&combined) || !is_recognized(&ColumnHeader::new(below)) {
                combined
            } else {
                ColumnHeader::new(below)
            }
        });
        HeaderRow::from_headers(headers.collect())
    }

    /// Treats “hostname” as the VM's name if a VM table has another column for the current host.
    fn resolve_hostname(&mut self) {
        let hostname = self.find_key("hostname");
        let host_columns = self.indexes_matching("host, current host, on, host on");
        let are_vms = self.has(ONLY_VMS) && !self.has(ONLY_HOSTS) && !self.has(VM_NAMES);
        if are_vms
            && let Some(index) = hostname
            && host_columns.iter().any(|&other| other != index)
        {
            self.set_meaning(index, "vm");
        }
    }

    /// Handles hosts and VMs side by side, as in “Host, RAM, Cores, VM, vCPU, RAM”. The columns
    /// after the host name, up to the VM name, describe the host.
    fn resolve_side_by_side(&mut self) {
        let (Some(host), Some(vm)) = (self.find_phrase(HOST_NAMES), self.find_phrase(VM_NAMES))
        else {
            return;
        };
        let memory = self.indexes_matching("memory");
        let (first, last) = (host.min(vm), host.max(vm));
        // Each of the two names must be followed by its own memory column.
        let [left, right] = memory[..] else {
            return;
        };
        if !(first < left && left < last && last < right) {
            return;
        }
        let host_columns = if host < vm { host + 1..vm } else { host + 1..self.headers.len() };
        for header in self.headers.get_mut(host_columns).unwrap_or_default() {
            header.add_word("host");
        }
    }

    /// Resolves the remaining ambiguous name columns, in three steps:
    ///
    /// 1. Sets `may_be_vms` if only “Hostname” suggests hosts.
    /// 2. Looks for the VM name in a table that names only hosts.
    /// 3. Treats “server” as the VM if there is no other name for it, and a host column or VM-only
    ///    columns exist. Otherwise, “server” is the host. If there is such a column, this step
    ///    overwrites `may_be_vms`.
    fn resolve_server(&mut self) {
        // “Hostname” alone is ambiguous, because VMs have hostnames too.
        let decisive_headers = [VM_NAMES, ONLY_HOSTS, "name, host"];
        self.may_be_vms =
            self.has_key("hostname") && !decisive_headers.iter().any(|words| self.has(words));
        if self.has(HOST_NAMES) && !self.has(VM_NAMES) && !self.has("name") {
            let is_workload =
                |header: &ColumnHeader| header.is_one_of(WORKLOAD_KEYS) && header.unit.is_empty();
            let are_vms = self.has(ONLY_VMS) && !self.has(ONLY_HOSTS);
            // In “Server, Host, Application”, the application only describes the server.
            let server = self.find_phrase(SERVER_NAMES).unwrap_or(usize::MAX);
            let workload = self.headers.iter().take(server).position(is_workload);
            if let Some(index) = workload {
                // “Application, Host, RAM”.
                self.set_meaning(index, "vm");
            } else if are_vms && let Some(index) = self.guess_name_column() {
                // An unknown first header, followed by “Host, vCPU, RAM”.
                self.set_meaning(index, "vm");
            }
        }
        if !self.has(SERVER_NAMES) {
            return;
        }
        // Test `VM_NAMES` again, because step 2 may have assigned that meaning.
        let is_vm = !self.has(VM_NAMES)
            && !self.has("name")
            && (self.has(HOST_NAMES) || self.has(ONLY_VMS) && !self.has(ONLY_HOSTS));
        self.may_be_vms = !is_vm && !self.has_strong_host_evidence();
        let servers = self.headers.iter_mut().filter(|header| header.matches(SERVER_NAMES));
        servers.for_each(|header| header.replace_word("server", if is_vm { "vm" } else { "host" }));
    }

    /// Whether the rows seem to be things on hosts rather than hosts, because an unrecognized name
    /// column precedes the host and there are no core counts, as in “Switch, Host, Memory”.
    pub(crate) fn lists_host_components(&self) -> bool {
        let (Some(name), Some(host)) = (self.guess_name_column(), self.find_phrase(HOST_NAMES))
        else {
            return false;
        };
        let has_cores = self.has_one_of(HOST_COLUMNS, &[CORES, &[Column::Sockets]].concat());
        name < host && !has_cores
    }

    /// Whether only an ambiguous word such as “server” suggests that the rows are hosts.
    pub(crate) fn may_be_vms(&self) -> bool {
        self.may_be_vms
    }

    /// Whether a table of hosts could as well list VMs, as “Name, Cores, Memory” could.
    pub(crate) fn may_list_either(&self) -> bool {
        self.may_be_vms
            || self.has("vcpu")
            || !self.has_strong_host_evidence() && !self.has_host_header()
    }

    /// Whether both the name column and another one are those of hosts, as in “Host, Cores”.
    pub(crate) fn clearly_lists_hosts(&self) -> bool {
        self.has_host_header() && self.has(ONLY_HOSTS) && !self.has("vcpu")
    }

    /// Whether a header is a word for a host as it was written.
    fn has_host_header(&self) -> bool {
        self.raw().any(|header| ColumnHeader::new(header).matches("host, server host, host count"))
    }

    /// Whether a header is a word for a machine or its name, and was not only taken for one.
    pub(crate) fn names_machines(&self, index: usize) -> bool {
        let header = ColumnHeader::new(self.raw().nth(index).unwrap_or_default());
        [HOST_NAMES, VM_NAMES, SERVER_NAMES, "name"].iter().any(|names| header.matches(names))
    }

    /// A copy whose name column is reinterpreted for rows that are known to be of this `kind`.
    pub(crate) fn with_row_kind(&self, kind: RowKind) -> HeaderRow {
        let mut row = self.clone();
        // In a table of both hosts and VMs, the host column applies only to the VM rows.
        if kind == RowKind::Hosts && self.has(VM_NAMES) {
            let host_headers = row.headers.iter_mut().filter(|header| header.matches(HOST_NAMES));
            host_headers.for_each(ColumnHeader::clear_meaning);
        }
        // The arm for hosts tests `row`, so that the host columns cleared above do not count. For
        // VMs, `row` still equals `self`.
        let (from, to) = match kind {
            RowKind::Vms if !self.has(VM_NAMES) && !self.has("name") => ("host", "vm"),
            RowKind::Hosts if !row.has(HOST_NAMES) => ("vm", "host"),
            _ => return row,
        };
        let is_name =
            |header: &&mut ColumnHeader| header.matches(HOST_NAMES) || header.matches(VM_NAMES);
        let name_headers = row.headers.iter_mut().filter(is_name);
        name_headers.for_each(|header| header.replace_word(from, to));
        row
    }

    /// The index of the first column other than a count or a row number, if its header is unrecognized or generic.
    /// Name columns have too many possible headers to list.
    fn guess_name_column(&self) -> Option<usize> {
        const NON_NAME_KEYS: &str =
            "id ip ipaddress ipadresse os date datum serial serialnumber uuid vmid";
        const NUMBER_KEYS: &str = "nr no n nº num lfdnr pos lp 序号 番号";
        let is_number = |header: &ColumnHeader| {
            header.key.is_empty() || header.is_one_of(NUMBER_KEYS) || header.matches("count")
        };
        let mut headers = self.headers.iter().enumerate().filter(|(_, header)| !is_number(header));
        let (index, first) = headers.next()?;
        let is_generic =
            first.is_unknown() || first.matches("model, type, type vm, host type, server type");
        let is_name = is_generic && !first.is_one_of(NON_NAME_KEYS);
        is_name.then_some(index)
    }

    /// Extracts the host columns of a VM table, such as “Host RAM”, “Host cores” and “Cluster”.
    ///
    /// Returns a row with all other headers blanked, and the index of the host name. Returns `None`
    /// if the table has no host sizes.
    pub(crate) fn embedded_host_headers(&self) -> Option<(HeaderRow, usize)> {
        let name = self.find_phrase(HOST_NAMES)?;
        let mut row = self.clone();
        for header in &mut row.headers {
            let is_shared = header.matches("cluster, cluster name, datacenter");
            if !header.remove_word("host") && !is_shared {
                *header = ColumnHeader::new("");
            }
        }
        let has_size = row.has("memory") && row.has("core, cpu, thread");
        row.set_meaning(name, "host");
        has_size.then_some((row, name))
    }

    /// Makes a column the clock speed in this unit.
    pub(crate) fn set_clock(&mut self, index: usize, unit: &str) {
        if let Some(header) = self.headers.get_mut(index) {
            header.set_meaning("clock");
            unit.clone_into(&mut header.unit);
        }
    }

    /// Gives a column the meaning of `word`, regardless of its header.
    pub(crate) fn set_meaning(&mut self, index: usize, word: &'static str) {
        if let Some(header) = self.headers.get_mut(index) {
            header.set_meaning(word);
        }
    }

    /// For a table without a name column, returns a copy that uses the first column as the name.
    /// Returns `None` if the other headers do not determine the row kind.
    pub(crate) fn with_first_column_as_name(&self) -> Option<(HeaderRow, RowKind)> {
        if !self.has_memory() {
            return None;
        }
        // A count column determines the kind, as in “Group, Number of VMs, RAM per VM”.
        // Next to cores, a VM count may be the number of VMs on a host.
        let has_cores = || self.has("core, thread, clock, socket");
        let kind_from_count = if self.has("host count") {
            Some((RowKind::Hosts, "host"))
        } else if self.has("vm count") && !has_cores() {
            Some((RowKind::Vms, "vm"))
        } else {
            None
        };
        if let Some((kind, word)) = kind_from_count {
            let is_name = |header: &ColumnHeader| {
                header.unit.is_empty()
                    && !header.matches(SIZES)
                    && !header.matches("count, host count, vm count")
            };
            let mut row = self.clone();
            row.set_meaning(self.headers.iter().position(is_name)?, word);
            return Some((row, kind));
        }
        let index = self.guess_name_column()?;
        // “Cores” is enough only together with a model, as in “Model, Cores, RAM”.
        let are_hosts =
            self.has_strong_host_evidence() || self.has("model") && self.has(ONLY_HOSTS);
        let (kind, word) = match (are_hosts, self.has(ONLY_VMS)) {
            (true, false) => (RowKind::Hosts, "host"),
            (false, true) => (RowKind::Vms, "vm"),
            _ => return None,
        };
        let mut row = self.clone();
        row.set_meaning(index, word);
        Some((row, kind))
    }

    /// A copy for rows that the user has declared to be of this `kind`. Unless the headers have a name
    /// column, the first one without a meaning becomes that.
    pub(crate) fn with_chosen_kind(&self, kind: RowKind) -> HeaderRow {
        let mut row = HeaderRow::from_headers(self.raw().map(ColumnHeader::new).collect());
        let word = if kind == RowKind::Vms { "vm" } else { "host" };
        match row.find_phrase("name").or_else(|| row.guess_name_column()) {
            Some(index) => row.set_meaning(index, word),
            None => row = row.with_row_kind(kind),
        }
        row
    }

    /// The index of the first column that matches one of these phrases.
    pub(crate) fn find_phrase(&self, phrases: &str) -> Option<usize> {
        self.headers.iter().position(|header| header.matches(phrases))
    }

    /// Classifies the table's rows as hosts or VMs. The first matching rule applies:
    ///
    /// 1. A VM name (“VM”), or a name next to a host (“Name, Host”), means VMs.
    /// 2. A host name means hosts, unless the other columns describe VMs (“Host, Template”).
    /// 3. A plain “Name” depends on the other columns. “VMID” or “vCPU” means VMs, and “Cores” hosts.
    ///    With both or neither, a table with memory is ambiguous.
    /// 4. Without any name, VM sizes (“VM memory, vCPU”) mean VMs.
    pub(crate) fn recognize(&self) -> Recognized {
        let has_name = self.has("name");
        let names_hosts = self.has(HOST_NAMES);
        if self.has(VM_NAMES) || has_name && names_hosts {
            return Recognized::As(RowKind::Vms);
        }
        let has_host_columns = self.has(ONLY_HOSTS);
        if names_hosts {
            // A VM table whose name column was removed.
            let are_vms =
                !has_host_columns && (self.has("template, id vm") || self.lists_unnamed_vms());
            return Recognized::As(if are_vms { RowKind::Vms } else { RowKind::Hosts });
        }
        if has_name && self.has_key("vmid, ctid") {
            return Recognized::As(RowKind::Vms);
        }
        if has_name {
            let has_vm_columns = self.has(ONLY_VMS);
            if has_vm_columns && !has_host_columns {
                return Recognized::As(RowKind::Vms);
            }
            if has_host_columns && !has_vm_columns {
                return Recognized::As(RowKind::Hosts);
            }
            if self.has_memory() {
                return Recognized::Ambiguous;
            }
        }
        if self.lists_unnamed_vms() { Recognized::As(RowKind::Vms) } else { Recognized::No }
    }

    /// Whether the size columns are those of single VMs, and no column can be their name.
    pub(crate) fn lists_unnamed_vms(&self) -> bool {
        self.has("vm memory")
            && self.has("cpu vm, vcpu vm, vcpu")
            && !self.has("vm count, count")
            && !self.has(VM_NAMES)
            && !self.has(ONLY_HOSTS)
    }

    /// The host column, if the rows could be either hosts or VMs without names.
    pub(crate) fn host_of_unnamed_vms(&self) -> Option<usize> {
        let is_ambiguous = self.recognize() == Recognized::As(RowKind::Hosts)
            && self.has("vcpu")
            && !self.has("count")
            && !self.has(ONLY_HOSTS)
            && !self.may_be_vms;
        self.find_phrase(HOST_NAMES).filter(|_| is_ambiguous)
    }

    /// Reads “Memory” as “VM memory”.
    pub(crate) fn attribute_memory_to_vms(&mut self) {
        if let Some(index) = self.find_phrase("memory") {
            self.headers[index].add_word("vm");
        }
    }

    /// Whether the table has a vCPU column and no count column.
    pub(crate) fn lists_single_vms(&self) -> bool {
        self.has("vcpu, vcpu vm, configured vcpu, assigned vcpu") && !self.has("vm count, count")
    }

    /// Whether this is a VM table with a power state column.
    pub(crate) fn has_power_state(&self) -> bool {
        self.recognize() == Recognized::As(RowKind::Vms)
            && self.has_one_of(VM_COLUMNS, &[Column::Power])
    }

    /// Whether a column specifies the current host of each VM.
    pub(crate) fn has_current_host(&self) -> bool {
        self.has_one_of(VM_COLUMNS, &[Column::CurrentHost])
    }

    /// Whether there is a memory column.
    pub(crate) fn has_memory(&self) -> bool {
        let vm_memory_columns = [Column::Memory, Column::Assigned, Column::Startup];
        self.has_one_of(HOST_COLUMNS, &[Column::Memory])
            || self.has_one_of(VM_COLUMNS, &vm_memory_columns)
    }

    /// Whether there is a column for memory or, in a host table, for cores.
    pub(crate) fn has_size(&self) -> bool {
        let are_hosts = self.recognize() == Recognized::As(RowKind::Hosts);
        self.has_memory() || are_hosts && self.has_one_of(HOST_COLUMNS, CORES)
    }

    /// Maps the columns of a generic table. Returns the (meaning, index) pairs in order of
    /// preference, and the ignored headers.
    ///
    /// This is [`Self::map_columns`] with phrases, followed by three corrections: cluster ids,
    /// maximum memory, and Proxmox VE's `mem`.
    pub(crate) fn map_by_words(&self, kind: RowKind) -> (Vec<(Column, usize)>, Vec<&str>) {
        let are_hosts = matches!(kind, RowKind::Hosts | RowKind::HostFacts);
        let synonyms = if are_hosts { HOST_COLUMNS } else { VM_COLUMNS };
        let (mut mapping, mut ignored) = self.map_columns(synonyms, ColumnHeader::matches);
        // A cluster id distinguishes clusters with the same name. If the table has both, the id is
        // read as the source or the datacenter, whichever has no column.
        let id_columns = self.indexes_matching("cluster id");
        let has_non_id = |mapping: &[(Column, usize)], column| {
            let mut mapping = mapping.iter();
            mapping.any(|(mapped, index)| *mapped == column && !id_columns.contains(index))
        };
        let qualifiers = [Column::Source, Column::Datacenter];
        let free_qualifier = qualifiers.into_iter().find(|&column| !has_non_id(&mapping, column));
        if has_non_id(&mapping, Column::Cluster)
            && let Some(free_qualifier) = free_qualifier
        {
            let id_mappings = mapping.iter_mut().filter(|(_, index)| id_columns.contains(index));
            id_mappings.for_each(|(column, _)| *column = free_qualifier);
        }
        // Beside the size of the host, “Host memory usage” is not that of the VM.
        if !are_hosts && self.has("host memory") {
            let of_hosts = self.indexes_matching("host memory used");
            mapping.retain(|(_, index)| !of_hosts.contains(index));
        }
        // The maximum memory is not used as a VM's size if its startup memory is known.
        if mapping.iter().any(|(column, _)| *column == Column::Startup) {
            let max_columns = self.indexes_matching("maximum memory");
            mapping.retain(|(column, index)| {
                *column != Column::Memory || !max_columns.contains(index)
            });
        }
        // Proxmox VE's `mem` is the memory in use, which is imported only for VMs.
        if self.has_key(PROXMOX_KEYS) {
            // `qm list` has the configured memory as “MEM(MB)”.
            let sizes = self.indexes_where(|header| header.matches("memory, maximum memory")).len();
            let mem_columns = self.indexes_where(|header| {
                header.key == "mem" && (header.unit.is_empty() || sizes > 1)
            });
            for (column, index) in &mut mapping {
                if *column == Column::Memory && mem_columns.contains(index) {
                    *column = Column::MemoryInUse;
                }
            }
            if are_hosts {
                let is_memory_in_use =
                    |(column, _): &(Column, usize)| *column == Column::MemoryInUse;
                let unread = mapping.iter().filter(|pair| is_memory_in_use(pair));
                ignored.extend(unread.filter_map(|&(_, index)| self.raw().nth(index)));
                mapping.retain(|pair| !is_memory_in_use(pair));
            }
        }
        (mapping, ignored)
    }

    /// The (meaning, index) pairs of the matching columns, in order of preference. `matches` tests
    /// a header against comma-separated alternatives.
    pub(crate) fn match_columns(
        &self,
        columns: impl Iterator<Item = &'static (Column, &'static str)>,
        matches: fn(&ColumnHeader, &str) -> bool,
    ) -> Vec<(Column, usize)> {
        let mut mapping = Vec::new();
        for &(column, phrases) in columns {
            let indexes = self.indexes_where(|header| matches(header, phrases));
            if indexes.is_empty() {
                continue;
            }
            // Order the matches by phrase, not by position, so that earlier phrases are preferred.
            for phrase in split_commas(phrases) {
                let matching =
                    indexes.iter().filter(|&&index| matches(&self.headers[index], phrase));
                mapping.extend(matching.map(|&index| (column, index)));
            }
        }
        mapping
    }

    /// Like [`Self::match_columns`], but also returns the headers that did not match.
    pub(crate) fn map_columns(
        &self,
        columns: ColumnPatterns,
        matches: fn(&ColumnHeader, &str) -> bool,
    ) -> (Vec<(Column, usize)>, Vec<&str>) {
        let mapping = self.match_columns(columns.iter(), matches);
        let is_read = |index: usize| mapping.iter().any(|&(_, mapped)| mapped == index);
        let headers = self.headers.iter().enumerate();
        let ignored = headers
            .filter(|(index, header)| !is_read(*index) && !header.raw.is_empty())
            .map(|(_, header)| header.raw.as_str())
            .collect();
        (mapping, ignored)
    }

    /// The unit in a column's header; empty if there is none.
    pub(crate) fn unit(&self, index: usize) -> &str {
        self.headers.get(index).map_or("", |header| header.unit.as_str())
    }

    /// Whether one of the columns has one of these keys.
    pub(crate) fn has_key(&self, keys: &str) -> bool {
        split_commas(keys).any(|key| self.find_key(key).is_some())
    }

    /// The index of the first column with this key.
    pub(crate) fn find_key(&self, key: &str) -> Option<usize> {
        self.headers.iter().position(|header| header.key == key)
    }

    /// The indexes of all columns whose header satisfies `matches`.
    pub(crate) fn indexes_where(&self, matches: impl Fn(&ColumnHeader) -> bool) -> Vec<usize> {
        let headers = self.headers.iter().enumerate();
        let matching = headers.filter(|(_, header)| matches(header));
        matching.map(|(index, _)| index).collect()
    }

    pub(crate) fn indexes_matching(&self, phrases: &str) -> Vec<usize> {
        self.indexes_where(|header| header.matches(phrases))
    }

    pub(crate) fn columns(&self) -> impl Iterator<Item = &ColumnHeader> {
        self.headers.iter()
    }

    /// The headers as written in the input.
    pub(crate) fn raw(&self) -> impl Iterator<Item = &str> {
        self.headers.iter().map(|header| header.raw.as_str())
    }

    /// The number of non-empty headers.
    pub(crate) fn non_empty_count(&self) -> usize {
        self.raw().filter(|header| !header.is_empty()).count()
    }

    /// A stable hash of the headers.
    pub(crate) fn fingerprint(&self) -> String {
        fingerprint(self.headers.iter().map(|header| &*header.raw), b'|')
    }

    /// Whether any column matches one of these comma-separated phrases.
    fn has(&self, phrases: &str) -> bool {
        self.headers.iter().any(|header| header.matches(phrases))
    }

    /// Whether any header has one of the `wanted` meanings, according to `columns`.
    fn has_one_of(&self, columns: ColumnPatterns, wanted: &[Column]) -> bool {
        let mut columns = columns.iter();
        columns.any(|(column, phrases)| wanted.contains(column) && self.has(phrases))
    }

    /// Whether there is a column that only hosts have. Cores do not count, because VMs have them
    /// too.
    fn has_strong_host_evidence(&self) -> bool {
        split_commas(ONLY_HOSTS).any(|phrase| phrase != "core" && self.has(phrase))
    }
}

/// The headers of the sizes of one machine.
const SIZES: &str = "\
    memory, core, cpu, vcpu, thread, socket, host memory per, memory per vm, core host per, \
    memory per server, \
    per vcpu vm, cpu per vm";

/// The columns that can supply a host's core count.
const CORES: &[Column] = &[Column::Cores, Column::Cpus, Column::Threads];

/// Header keys that mean the VM's name if the table also has a host column.
const WORKLOAD_KEYS: &str = "\
    system systemname asset assetname device devicename resource resourcename workload application \
    appliance object objectname entity";

/// Header keys of Proxmox VE, in whose tables `mem` is the memory in use and `maxmem` the total.
const PROXMOX_KEYS: &str = "maxmem, maxcpu, maxdisk, vmid, netin, diskread";
