//! Identifies the columns of a table, and whether its rows are hosts or VMs.
//!
//! Columns are matched by header words, never by position. A unit in a header applies to its column.

use crate::decode::sheet::Row;
use crate::headers::columns::{
    Column, Columns, HOST_COLUMNS, HOST_NAMES, ONLY_HOSTS, ONLY_VMS, SERVER_NAMES, VM_COLUMNS,
    VM_NAMES, listed,
};
use crate::headers::titles::Title;

/// What the rows of a list are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowKind {
    Hosts,
    Vms,
    Clusters,
    /// More about hosts that another table lists.
    HostFacts,
    /// More about VMs that another table lists.
    VmFacts,
    /// Rules about VMs that another table lists.
    Rules,
    /// Sizes that VMs of another table name.
    Sizes,
    /// Storage that holds the disks of VMs.
    Storage,
    /// Disks, adapters, networks and load of hosts and VMs, which only vendor code reads.
    Devices,
}

/// What a header says about its list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Recognised {
    As(RowKind),
    /// A table with names and memory that could describe hosts or VMs.
    Ambiguous,
    /// Not the header of a list.
    No,
}

/// A header: each column's words and its unit.
#[derive(Debug, Clone)]
pub(crate) struct Header {
    titles: Vec<Title>,
    /// Whether “server” was taken for a host, for lack of a sign.
    is_unsure: bool,
}

impl Header {
    pub(crate) fn new(row: &Row) -> Header {
        Header::of(row.cells().map(Title::new).collect())
    }

    fn of(titles: Vec<Title>) -> Header {
        let mut header = Header {
            titles,
            is_unsure: false,
        };
        // vSphere's “Guest name” is that of the operating system.
        if header.has_key("name") {
            let titles = header.titles.iter_mut();
            let systems = titles.filter(|title| title.key == "guestname");
            systems.for_each(Title::forget);
        }
        // Whether its tools answer says nothing of whether a VM runs.
        let titles = header.titles.iter_mut();
        let tools = titles.filter(|title| title.is_one_of("gueststate gueststatus"));
        tools.for_each(Title::forget);
        header.settle_fields();
        header.settle_host_names();
        header.settle_halves();
        header.settle_servers();
        header
    }

    /// A field within others says what its own name says, unless another column does.
    fn settle_fields(&mut self) {
        const SAID: &str = "memory, vcpu, cpu, core, thread, power state, state, host, host name";
        for place in 0..self.titles.len() {
            let title = self
                .titles
                .get(place)
                .filter(|title| !title.says_anything());
            let Some(field) = title.and_then(Title::of_field) else {
                continue;
            };
            let is_new = listed(SAID).any(|words| field.says(words) && !self.has(words));
            if let Some(title) = self.titles.get_mut(place).filter(|_| is_new) {
                *title = field;
            }
        }
    }

    /// The titles where one says nothing of what it seems to.
    pub(crate) fn without(&self, place: usize) -> Header {
        let mut titles: Vec<Title> = self.raw().map(Title::new).collect();
        titles.get_mut(place).into_iter().for_each(Title::forget);
        Header::of(titles)
    }

    /// The titles with those of the row below, where people write two: “CPU” above “Sockets” and “Cores”.
    pub(crate) fn with_row_below(&self, row: &Row<'_>) -> Header {
        let is_column = |title: &Title| {
            let mut known = HOST_COLUMNS.iter().chain(VM_COLUMNS);
            known.any(|(_, titles)| title.says(titles))
        };
        let mut above = "";
        let number = self.titles.len().max(row.cells().count());
        let titles = (0..number).map(|place| {
            let own = self.titles.get(place).map_or("", |title| &title.raw);
            above = if own.is_empty() { above } else { own };
            let below = row.cell(place).trim();
            let both = Title::new(&format!("{above} {below}"));
            match () {
                () if below.is_empty() => Title::new(own),
                () if is_column(&both) || !is_column(&Title::new(below)) => both,
                () => Title::new(below),
            }
        });
        Header::of(titles.collect())
    }

    /// VMs have host names as well: beside the host on which each runs, a “hostname” is that of a VM.
    fn settle_host_names(&mut self) {
        let name = self.place("hostname");
        let runs_on = self.places_saying("host, current host, on, host on");
        let are_vms = self.has(ONLY_VMS) && !self.has(ONLY_HOSTS) && !self.has(VM_NAMES);
        if let Some(place) = name.filter(|place| are_vms && runs_on.iter().any(|at| at != place)) {
            self.name_by(place, "vm");
        }
    }

    /// Hosts beside their VMs, with the same titles: “Host, RAM, Cores, VM, vCPU, RAM”. What stands behind the name
    /// of a host and before that of a VM is the host's.
    fn settle_halves(&mut self) {
        let (Some(host), Some(vm)) = (self.place_of(HOST_NAMES), self.place_of(VM_NAMES)) else {
            return;
        };
        let memory = self.places_saying("memory");
        let (first, last) = (host.min(vm), host.max(vm));
        let is_half = matches!(memory.as_slice(), [one, other] if first < *one && *one < last && last < *other);
        let of_host = if host < vm {
            host + 1..vm
        } else {
            host + 1..self.titles.len()
        };
        for title in self
            .titles
            .get_mut(of_host)
            .into_iter()
            .flatten()
            .filter(|_| is_half)
        {
            title.add_word("host");
        }
    }

    /// A “server” is a VM beside a host, or beside what only VMs have; otherwise it is a host.
    fn settle_servers(&mut self) {
        // VMs have host names as well.
        let others = [VM_NAMES, ONLY_HOSTS, "name, host"];
        self.is_unsure = self.has_key("hostname") && !others.iter().any(|words| self.has(words));
        if self.has(HOST_NAMES) && !self.has(VM_NAMES) && !self.has("name") {
            let is_system = |title: &Title| title.is_one_of(SYSTEMS) && title.unit.is_empty();
            let are_vms = self.has(ONLY_VMS) && !self.has(ONLY_HOSTS);
            let system = self.titles.iter().position(is_system);
            let first = || self.first_unknown().filter(|_| are_vms);
            if let Some(place) = system.or_else(first) {
                self.name_by(place, "vm");
            }
        }
        if !self.has(SERVER_NAMES) {
            return;
        }
        let is_vm = !self.has(VM_NAMES)
            && !self.has("name")
            && (self.has(HOST_NAMES) || self.has(ONLY_VMS) && !self.has(ONLY_HOSTS));
        self.is_unsure = !is_vm && !self.has_more_than_cores();
        let servers = self
            .titles
            .iter_mut()
            .filter(|title| title.says(SERVER_NAMES));
        servers.for_each(|title| title.mean("server", if is_vm { "vm" } else { "host" }));
    }

    /// Whether the first column names something else than hosts, which have no cores here either.
    pub(crate) fn lists_things_of_hosts(&self) -> bool {
        let host = self.place_of(HOST_NAMES);
        let has_cores = self.has_one_of(HOST_COLUMNS, &[CORES, &[Column::Sockets]].concat());
        self.first_unknown() < host && self.first_unknown().is_some() && !has_cores
    }

    /// Whether nothing but the word “server” says that the rows are hosts.
    pub(crate) fn may_be_vms(&self) -> bool {
        self.is_unsure
    }

    /// The same titles where it is known what the rows are: a server's name is that of a host or a VM.
    pub(crate) fn meaning(&self, kind: RowKind) -> Header {
        let mut header = self.clone();
        // In a list of all machines a column may say of VMs on which host they run.
        if kind == RowKind::Hosts && self.has(VM_NAMES) {
            let runs_on = header
                .titles
                .iter_mut()
                .filter(|title| title.says(HOST_NAMES));
            runs_on.for_each(Title::forget);
        }
        let (from, to) = match kind {
            RowKind::Vms if !self.has(VM_NAMES) && !self.has("name") => ("host", "vm"),
            RowKind::Hosts if !header.has(HOST_NAMES) => ("vm", "host"),
            _ => return header,
        };
        let names = |title: &&mut Title| title.says(HOST_NAMES) || title.says(VM_NAMES);
        let named = header.titles.iter_mut().filter(names);
        named.for_each(|title| title.mean(from, to));
        header
    }

    /// The place of the first column, beside a number, if its title is no word known here: people call
    /// what they list in many ways.
    fn first_unknown(&self) -> Option<usize> {
        const NO_NAMES: &str =
            "id nr no pos ip ipaddress ipadresse os date datum serial serialnumber uuid vmid";
        let titles = self.titles.iter().enumerate();
        let mut titles = titles.filter(|(_, title)| !(title.raw.is_empty() || title.says("count")));
        let (place, first) = titles.next()?;
        let says_little = first.is_unknown() || first.says("model, type, type vm, host type");
        let is_name = says_little && !first.is_one_of(NO_NAMES);
        is_name.then_some(place)
    }

    /// The titles of the hosts in a list of VMs (“Host RAM”, “Host cores”, “Cluster”), without all others,
    /// and the place of their names; `None`: it does not say how large they are.
    pub(crate) fn of_hosts_beside(&self) -> Option<(Header, usize)> {
        let name = self.place_of(HOST_NAMES)?;
        let mut header = self.clone();
        for title in &mut header.titles {
            let is_shared = title.says("cluster, cluster name, datacenter");
            if !title.drop_word("host") && !is_shared {
                *title = Title::new("");
            }
        }
        let has_size = header.has("memory") && header.has("core, cpu, thread");
        header.name_by(name, "host");
        has_size.then_some((header, name))
    }

    /// Gives a column the meaning of a word, whatever its title says.
    pub(crate) fn name_by(&mut self, place: usize, word: &'static str) {
        if let Some(title) = self.titles.get_mut(place) {
            title.become_word(word);
        }
    }

    /// The same titles where nothing is called a name, and the first column is taken for it; `None`: the
    /// others do not say what the rows are.
    pub(crate) fn named_by_first(&self) -> Option<(Header, RowKind)> {
        // “Group, Number of VMs, RAM per VM”.
        let has_cores = || self.has("core, thread, clock, socket");
        let counted = match () {
            () if self.has("host count") => Some((RowKind::Hosts, "host")),
            () if self.has("vm count") && !has_cores() => Some((RowKind::Vms, "vm")),
            () => None,
        };
        if let Some((kind, word)) = counted.filter(|_| self.has_memory()) {
            let is_name =
                |title: &Title| title.unit.is_empty() && !title.says("host count, vm count");
            let mut header = self.clone();
            header.name_by(self.titles.iter().position(is_name)?, word);
            return Some((header, kind));
        }
        let place = self.first_unknown().filter(|_| self.has_memory())?;
        let are_hosts = self.has_more_than_cores() || self.has("model") && self.has(ONLY_HOSTS);
        let (kind, word) = match (are_hosts, self.has(ONLY_VMS)) {
            (true, false) => (RowKind::Hosts, "host"),
            (false, true) => (RowKind::Vms, "vm"),
            _ => return None,
        };
        let mut header = self.clone();
        header.name_by(place, word);
        Some((header, kind))
    }

    /// The place of the first column whose title says one of these phrases.
    pub(crate) fn place_of(&self, phrases: &str) -> Option<usize> {
        self.titles.iter().position(|title| title.says(phrases))
    }

    /// Whether the rows below are hosts, VMs, or nothing known.
    pub(crate) fn recognised(&self) -> Recognised {
        let is_named = self.has("name");
        let names_hosts = self.has(HOST_NAMES);
        if self.has(VM_NAMES) || is_named && names_hosts {
            return Recognised::As(RowKind::Vms);
        }
        let only_vms = is_named && self.has(ONLY_VMS);
        let only_hosts = self.has(ONLY_HOSTS);
        match () {
            // A list of VMs whose names were taken out.
            () if names_hosts
                && !only_hosts
                && (self.has("template, id vm") || self.lists_unnamed_vms()) =>
            {
                Recognised::As(RowKind::Vms)
            }
            () if names_hosts => Recognised::As(RowKind::Hosts),
            () if only_vms && !only_hosts => Recognised::As(RowKind::Vms),
            () if is_named && only_hosts && !only_vms => Recognised::As(RowKind::Hosts),
            () if is_named && self.has_memory() => Recognised::Ambiguous,
            () if self.lists_unnamed_vms() => Recognised::As(RowKind::Vms),
            () => Recognised::No,
        }
    }

    /// Whether the size columns are those of single VMs, and no column can be their name.
    pub(crate) fn lists_unnamed_vms(&self) -> bool {
        self.has("vm memory")
            && self.has("cpu vm, vcpu vm, vcpu")
            && !self.has("vm count, count")
            && !self.has(VM_NAMES)
            && !self.has(ONLY_HOSTS)
    }

    /// Whether the rows have vCPUs, and do not say how many VMs each stands for.
    pub(crate) fn lists_single_vms(&self) -> bool {
        self.has("vcpu, vcpu vm, configured vcpu, assigned vcpu") && !self.has("vm count, count")
    }

    /// Whether one of the columns says of VMs whether they run.
    pub(crate) fn says_what_runs(&self) -> bool {
        self.recognised() == Recognised::As(RowKind::Vms)
            && self.has_one_of(VM_COLUMNS, &[Column::Power])
    }

    /// Whether one of the columns says of VMs on which host they run.
    pub(crate) fn says_where_vms_run(&self) -> bool {
        self.has_one_of(VM_COLUMNS, &[Column::CurrentHost])
    }

    /// Whether one of the columns holds memory.
    pub(crate) fn has_memory(&self) -> bool {
        let of_vm = [Column::Memory, Column::Assigned, Column::Startup];
        self.has_one_of(HOST_COLUMNS, &[Column::Memory]) || self.has_one_of(VM_COLUMNS, &of_vm)
    }

    /// Whether one of the columns says how large a row's thing is: memory, or a host's cores.
    pub(crate) fn has_size(&self) -> bool {
        let are_hosts = self.recognised() == Recognised::As(RowKind::Hosts);
        self.has_memory() || are_hosts && self.has_one_of(HOST_COLUMNS, CORES)
    }

    /// The columns of a kind of list, in the order of preference, and those not read.
    pub(crate) fn columns(&self, kind: RowKind) -> (Vec<(Column, usize)>, Vec<&str>) {
        let are_hosts = matches!(kind, RowKind::Hosts | RowKind::HostFacts);
        let synonyms = if are_hosts { HOST_COLUMNS } else { VM_COLUMNS };
        let (mut found, mut ignored) = self.found(synonyms, Title::says);
        // A cluster id distinguishes clusters with the same name.
        let numbers = self.places_saying("cluster id");
        let has = |found: &[(Column, usize)], column| {
            let mut found = found.iter();
            found.any(|(known, place)| *known == column && !numbers.contains(place))
        };
        let free = [Column::Source, Column::Datacenter];
        let free = free.into_iter().find(|&column| !has(&found, column));
        if let Some(free) = free.filter(|_| has(&found, Column::Cluster)) {
            let numbers = found
                .iter_mut()
                .filter(|(_, place)| numbers.contains(place));
            numbers.for_each(|(column, _)| *column = free);
        }
        // What a VM may grow to is not its size where it is known what it starts with.
        if found.iter().any(|(column, _)| *column == Column::Startup) {
            let most = self.places_saying("maximum memory");
            found.retain(|(column, place)| *column != Column::Memory || !most.contains(place));
        }
        if self.has_key(USAGE_SIGNS) {
            let used = self.places_where(|title| title.key == "mem");
            for (column, place) in &mut found {
                if *column == Column::Memory && used.contains(place) {
                    *column = Column::MemoryInUse;
                }
            }
            if are_hosts {
                let is_used = |(column, _): &(Column, usize)| *column == Column::MemoryInUse;
                let unread = found.iter().filter(|one| is_used(one));
                ignored.extend(unread.filter_map(|&(_, place)| self.raw().nth(place)));
                found.retain(|one| !is_used(one));
            }
        }
        (found, ignored)
    }

    /// The places of columns, in the order of preference; `is` says whether a title is one of some.
    pub(crate) fn places_of(
        &self,
        columns: impl Iterator<Item = &'static (Column, &'static str)>,
        is: fn(&Title, &str) -> bool,
    ) -> Vec<(Column, usize)> {
        let mut found = Vec::new();
        for &(column, titles) in columns {
            let places = self.places_where(|title| is(title, titles));
            for word in listed(titles).take_while(|_| !places.is_empty()) {
                let matching = places.iter().filter(|&&at| is(&self.titles[at], word));
                found.extend(matching.map(|&place| (column, place)));
            }
        }
        found
    }

    /// The places of columns, and the titles of others.
    pub(crate) fn found(
        &self,
        columns: Columns,
        is: fn(&Title, &str) -> bool,
    ) -> (Vec<(Column, usize)>, Vec<&str>) {
        let found = self.places_of(columns.iter(), is);
        let is_read = |place: usize| found.iter().any(|&(_, read)| read == place);
        let titles = self.titles.iter().enumerate();
        let ignored = titles
            .filter(|(place, title)| !is_read(*place) && !title.raw.is_empty())
            .map(|(_, title)| title.raw.as_str())
            .collect();
        (found, ignored)
    }

    /// The unit in the header of a column; empty: none.
    pub(crate) fn unit(&self, place: usize) -> &str {
        self.titles
            .get(place)
            .map_or("", |title| title.unit.as_str())
    }

    /// Whether one of the columns has one of these keys.
    pub(crate) fn has_key(&self, keys: &str) -> bool {
        listed(keys).any(|key| self.place(key).is_some())
    }

    /// The place of the column with this key.
    pub(crate) fn place(&self, key: &str) -> Option<usize> {
        self.titles.iter().position(|title| title.key == key)
    }

    /// The places of all columns whose title is such.
    pub(crate) fn places_where(&self, is: impl Fn(&Title) -> bool) -> Vec<usize> {
        let titles = self.titles.iter().enumerate();
        let known = titles.filter(|(_, title)| is(title));
        known.map(|(place, _)| place).collect()
    }

    pub(crate) fn places_saying(&self, phrases: &str) -> Vec<usize> {
        self.places_where(|title| title.says(phrases))
    }

    pub(crate) fn titles(&self) -> impl Iterator<Item = &Title> {
        self.titles.iter()
    }

    /// The headers as written in the input.
    pub(crate) fn raw(&self) -> impl Iterator<Item = &str> {
        self.titles.iter().map(|title| title.raw.as_str())
    }

    /// How many columns have a title.
    pub(crate) fn title_count(&self) -> usize {
        self.raw().filter(|title| !title.is_empty()).count()
    }

    /// A number that stays the same for as long as the titles do: 64-bit FNV-1a.
    pub(crate) fn fingerprint(&self) -> String {
        let mut hash = 0xcbf2_9ce4_8422_2325_u64;
        for title in &self.titles {
            for byte in title.raw.bytes().chain([b'|']) {
                hash = (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
            }
        }
        format!("{hash:016x}")
    }

    fn has(&self, phrases: &str) -> bool {
        self.titles.iter().any(|title| title.says(phrases))
    }

    /// Whether it has one of these columns, by the titles that a table of words gives them.
    fn has_one_of(&self, columns: Columns, wanted: &[Column]) -> bool {
        let mut columns = columns.iter();
        columns.any(|(column, titles)| wanted.contains(column) && self.has(titles))
    }

    /// Whether it has what only hosts have: VMs have cores as well.
    fn has_more_than_cores(&self) -> bool {
        listed(ONLY_HOSTS).any(|sign| sign != "core" && self.has(sign))
    }
}

const CORES: &[Column] = &[Column::Cores, Column::Cpus, Column::Threads];

/// What runs on a host, where a list says on which.
const SYSTEMS: &str = "\
    system systemname asset assetname device devicename resource resourcename workload application \
    appliance object objectname entity";

/// Titles of Proxmox VE, beside which `mem` is the memory in use and `maxmem` all of it.
const USAGE_SIGNS: &str = "maxmem, maxcpu, maxdisk, vmid, netin, diskread";
