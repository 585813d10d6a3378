//! The settings that the released structs have no field for, and the record of assumed values.
//!
//! [`Plan`] cannot gain a field, so both are kept in reserved import notes, which only this module
//! reads. All other code uses [`Plan::findings`], which omits them.
//!
//! Invariant: an assumption is recorded with its value, and holds only while the field has that value.

use super::{CheckKind, HostGroup, ImportNote, Plan, PlatformId};
use crate::units::{BitRate, Memory};

/// The code of a note whose `rules` are the path of a setting, and then its values.
const SETTING: u32 = 0x4000_0001;
/// The same for a path and its assumed value.
const ASSUMPTION: u32 = 0x4000_0002;
/// The code of a note that the hosts with the default clock really have it.
const ENTERED_CLOCK: u32 = 0x4000_0003;
/// The code of a note whose `hosts` have older software. Its `rules` are the number of newer versions.
const SOFTWARE_AGE: u32 = 0x4000_0004;
/// The code with which plan files before version 7 mark the link speed. They lack its value.
const ASSUMED_LINK: u32 = 3451;

/// The path of the setting for Proxmox VE's insecure mode.
pub const INSECURE_MIGRATION: &str = "network.insecure";
/// The path of the speed of Hyper-V's SMB adapters, if it differs from the link speed.
pub const SMB_LINK_SPEED: &str = "network.smbLinkGigabitsPerSecond";
/// The same for the link that its other transports use.
pub const TCP_LINK_SPEED: &str = "network.tcpLinkGigabitsPerSecond";
/// The path of the setting for a balancer that moves VMs by itself.
pub const AUTO_BALANCE: &str = "policy.autoBalance";
/// The path of the number of hosts that run Kubernetes' control plane.
pub const CONTROL_PLANE_NODES: &str = "policy.controlPlaneNodes";
/// The same for its nodes that are not hosts. [`ExtrasEditor::inherit`] copies both by that path.
pub const CONTROL_PLANE_NODES_ELSEWHERE: &str = "policy.controlPlaneNodesElsewhere";
/// The path of the share of their memory that KubeVirt's VMs request.
pub const MEMORY_REQUEST: &str = "policy.memoryRequestPercent";
/// The path of the meanings that the user gave to columns and sheets, each as `NAME=MEANING`.
pub const READ_AS: &str = "readAs";
/// The path of the options in the web app's sizing, each as `NAME=VALUE;NAME=VALUE`.
pub const SIZING_OPTIONS: &str = "sizingOptions";

/// The settings that are a note in plan files before version 7, if they are on.
const RELEASED_FLAGS: [(&str, u32, CheckKind); 2] =
    [(INSECURE_MIGRATION, 3450, CheckKind::Capacity), (AUTO_BALANCE, 3460, CheckKind::Restart)];

/// The assumed connection limit of insecure mode. Plan files before version 7 contain it.
pub(crate) const INSECURE_STREAM: BitRate = BitRate::from_gigabits(11);

/// A field that can contain an assumed value. Any other field is blank while its value is assumed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Assumable {
    /// The platform of a typed cluster.
    Platform,
    /// The reserves of hosts. Each assumed amount is recorded once, for all hosts that have it.
    HostReserve,
    /// The limit of vCPUs for each core.
    VcpusPerCore,
    /// The quorum rule.
    Quorum,
    /// The speed of the migration link.
    LinkSpeed,
    /// The type of the first storage pool.
    StorageKind,
    /// The data protection of that pool.
    Protection,
    /// The limit of VMs on a host.
    VmsPerHost,
}

impl Assumable {
    /// All such fields.
    pub const ALL: [Assumable; 8] = [
        Assumable::Platform,
        Assumable::HostReserve,
        Assumable::VcpusPerCore,
        Assumable::Quorum,
        Assumable::LinkSpeed,
        Assumable::StorageKind,
        Assumable::Protection,
        Assumable::VmsPerHost,
    ];

    /// Its path in a plan file.
    pub fn path(self) -> &'static str {
        match self {
            Assumable::Platform => "platform",
            Assumable::HostReserve => "hosts[].reserveMib",
            Assumable::VcpusPerCore => "policy.vcpusPerCore",
            Assumable::Quorum => "policy.quorum",
            Assumable::LinkSpeed => "network.linkGigabitsPerSecond",
            Assumable::StorageKind => "storage.kind",
            Assumable::Protection => "storage.protection",
            Assumable::VmsPerHost => "policy.vmsPerHost",
        }
    }

    /// The field with this path.
    pub fn from_path(path: &str) -> Option<Assumable> {
        Assumable::ALL.into_iter().find(|field| field.path() == path)
    }

    /// Its value in a plan, as a number that is only compared. The reserves have no single value.
    pub fn value(self, plan: &Plan) -> Option<u64> {
        match self {
            Assumable::Platform => Some(plan.platform as u64),
            Assumable::HostReserve => None,
            Assumable::VcpusPerCore => plan.policy.vcpus_per_core.map(|ratio| ratio.thousandths()),
            Assumable::Quorum => plan.policy.quorum.map(|rule| rule as u64),
            Assumable::LinkSpeed => plan.network.link_speed.map(BitRate::bits_per_second),
            Assumable::StorageKind => plan.storage.kind.map(|kind| kind as u64),
            Assumable::Protection => plan.storage.protection.map(|protection| protection as u64),
            Assumable::VmsPerHost => plan.policy.vms_per_host.map(u64::from),
        }
    }
}

/// The meaning of a reserved note.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Entry<'a> {
    /// A path and its values. A released flag has none.
    Setting(&'a str, &'a [String]),
    Assumption(Assumable, u64),
    EnteredClock,
    SoftwareAge(u32, &'a [String]),
}

fn is_reserved(note: &ImportNote) -> bool {
    let is_flag = |code: u32| RELEASED_FLAGS.iter().any(|flag| flag.1 == code);
    note.code.is_some_and(|code| {
        matches!(code, SETTING | ASSUMPTION | ENTERED_CLOCK | SOFTWARE_AGE | ASSUMED_LINK)
            || is_flag(code)
    })
}

fn reserved_note(code: u32, rules: Vec<String>) -> ImportNote {
    ImportNote { code: Some(code), rules, ..ImportNote::read(CheckKind::Capacity) }
}

/// The additional settings and the assumptions of a plan.
#[derive(Debug, Clone, Copy)]
pub struct Extras<'a> {
    plan: &'a Plan,
}

impl<'a> Extras<'a> {
    /// The value of a setting that is an amount, an option or a flag.
    pub fn number(self, path: &str) -> Option<u64> {
        match self.values(path)? {
            [] => Some(1),
            [number, ..] => number.parse().ok(),
        }
    }

    /// The value of a setting that is a list of texts.
    pub fn values(self, path: &str) -> Option<&'a [String]> {
        self.entries().find_map(|entry| match entry {
            Entry::Setting(own, values) if own == path => Some(values),
            _ => None,
        })
    }

    /// Whether the value of this field is assumed.
    pub fn is_assumed(self, field: Assumable) -> bool {
        field.value(self.plan).is_some_and(|value| self.marks(field, value))
    }

    /// Whether a host's reserve is an estimate of an import.
    pub fn is_reserve_assumed(self, host: &HostGroup) -> bool {
        host.reserve.is_some_and(|reserve| self.marks(Assumable::HostReserve, reserve.kib()))
    }

    /// Whether the field with this path is assumed. `amount` is its value, which selects the hosts.
    pub fn is_path_assumed(self, path: &str, amount: u64) -> bool {
        match Assumable::from_path(path) {
            Some(field @ Assumable::HostReserve) => self.marks(field, amount),
            field => field.is_some_and(|field| self.is_assumed(field)),
        }
    }

    /// Whether a host has the default clock only because no other was given.
    pub fn is_clock_assumed(self, host: &HostGroup) -> bool {
        host.clock == HostGroup::DEFAULT_CLOCK
            && !self.entries().any(|entry| entry == Entry::EnteredClock)
    }

    /// The assumed reserves, each once and in the order of the hosts.
    pub fn assumed_reserves(self) -> Vec<Memory> {
        let mut reserves = Vec::new();
        for host in self.plan.hosts.iter().filter(|host| self.is_reserve_assumed(host)) {
            reserves.extend(host.reserve.filter(|reserve| !reserves.contains(reserve)));
        }
        reserves
    }

    /// The hosts with older software, after the number of newer versions in the cluster.
    pub fn software_ages(self) -> impl Iterator<Item = (u32, &'a [String])> {
        self.entries().filter_map(|entry| match entry {
            Entry::SoftwareAge(age, hosts @ [_, ..]) => Some((age, hosts)),
            _ => None,
        })
    }

    /// The import notes of a plan file before version 7, if those can hold all extras.
    pub fn released_notes(self) -> Option<Vec<ImportNote>> {
        let mut notes = Vec::new();
        for note in &self.plan.import_notes {
            match self.entry(note).filter(|entry| self.holds(*entry)) {
                _ if !is_reserved(note) => notes.push(note.clone()),
                None | Some(Entry::EnteredClock | Entry::SoftwareAge(..)) => {}
                Some(_) if matches!(note.code, Some(SETTING | ASSUMPTION)) => return None,
                Some(_) => notes.push(ImportNote { rules: Vec::new(), ..note.clone() }),
            }
        }
        // Those files could not tell this limit from the assumed one.
        let has_entered_limit = self.number(INSECURE_MIGRATION) == Some(1)
            && self.plan.network.stream_limit == Some(INSECURE_STREAM);
        (!has_entered_limit).then_some(notes)
    }

    /// Whether plan files before version 7 store the setting with this path as a note.
    pub fn has_released_note(path: &str) -> bool {
        RELEASED_FLAGS.iter().any(|flag| flag.0 == path)
    }

    fn marks(self, field: Assumable, value: u64) -> bool {
        self.entries().any(|entry| entry == Entry::Assumption(field, value))
    }

    fn entries(self) -> impl Iterator<Item = Entry<'a>> {
        self.plan.import_notes.iter().filter_map(move |note| self.entry(note))
    }

    fn entry(self, note: &'a ImportNote) -> Option<Entry<'a>> {
        match (note.code?, note.rules.as_slice()) {
            (SETTING, [path, values @ ..]) => Some(Entry::Setting(path, values)),
            (ASSUMPTION | ASSUMED_LINK, [path, value]) => {
                Some(Entry::Assumption(Assumable::from_path(path)?, value.parse().ok()?))
            }
            (ASSUMED_LINK, _) => {
                let speed = Assumable::LinkSpeed.value(self.plan)?;
                Some(Entry::Assumption(Assumable::LinkSpeed, speed))
            }
            (ENTERED_CLOCK, _) => Some(Entry::EnteredClock),
            (SOFTWARE_AGE, [age]) => Some(Entry::SoftwareAge(age.parse().ok()?, &note.hosts)),
            (code, _) => {
                let flag = RELEASED_FLAGS.iter().find(|flag| flag.1 == code)?;
                Some(Entry::Setting(flag.0, &[]))
            }
        }
    }

    /// Whether an entry still describes the plan.
    fn holds(self, entry: Entry) -> bool {
        let mut hosts = self.plan.hosts.iter();
        match entry {
            Entry::Setting(..) => true,
            Entry::SoftwareAge(_, names) => !names.is_empty(),
            Entry::Assumption(Assumable::HostReserve, kib) => {
                hosts.any(|host| host.reserve == Some(Memory::from_kib(kib)))
            }
            Entry::Assumption(field, value) => field.value(self.plan) == Some(value),
            Entry::EnteredClock => hosts.any(|host| host.clock == HostGroup::DEFAULT_CLOCK),
        }
    }

    fn is_subset_of(self, other: Extras) -> bool {
        let mut holding = self.entries().filter(|entry| self.holds(*entry));
        holding.all(|entry| other.entries().any(|own| own == entry))
    }
}

/// Neither the order of the entries nor an assumption that has ended makes a difference.
impl PartialEq for Extras<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.is_subset_of(*other) && other.is_subset_of(*self)
    }
}

/// Changes the [`Extras`] of a plan.
#[derive(Debug)]
pub struct ExtrasEditor<'a> {
    plan: &'a mut Plan,
}

impl ExtrasEditor<'_> {
    /// Sets or clears a setting that is an amount, an option or a flag.
    pub fn set_number(&mut self, path: &str, number: Option<u64>) {
        if self.plan.extras().number(path) == number {
            return;
        }
        let flag = RELEASED_FLAGS.iter().find(|flag| flag.0 == path && number == Some(1));
        match flag {
            Some(&(_, code, check)) => {
                self.set_values(path, &[]);
                self.plan
                    .import_notes
                    .push(ImportNote { check, ..reserved_note(code, Vec::new()) });
            }
            None => self.set_values(path, number.map(|number| number.to_string()).as_slice()),
        }
    }

    /// Sets a setting that is a list of texts. An empty list clears it.
    pub fn set_values(&mut self, path: &str, values: &[String]) {
        self.remove(|entry| matches!(entry, Entry::Setting(own, _) if own == path));
        if !values.is_empty() {
            let rules = [&[path.to_owned()], values].concat();
            self.plan.import_notes.push(reserved_note(SETTING, rules));
        }
    }

    /// Replaces the [`Extras::software_ages`].
    pub fn set_software_ages<'a>(&mut self, ages: impl IntoIterator<Item = (u32, &'a [String])>) {
        self.remove(|entry| matches!(entry, Entry::SoftwareAge(..)));
        self.plan.import_notes.extend(ages.into_iter().map(|(age, hosts)| ImportNote {
            hosts: hosts.to_vec(),
            ..reserved_note(SOFTWARE_AGE, vec![age.to_string()])
        }));
    }

    /// Records that the present value of a field is assumed.
    pub fn assume(&mut self, field: Assumable) {
        self.confirm(field);
        if let Some(value) = field.value(self.plan) {
            self.mark(field, value);
        }
    }

    /// Records that the hosts with this reserve have it as an estimate.
    pub fn assume_reserve(&mut self, reserve: Memory) {
        self.mark(Assumable::HostReserve, reserve.kib());
    }

    /// Ends the assumption about a field, because its value was entered or read.
    pub fn confirm(&mut self, field: Assumable) {
        self.remove(|entry| matches!(entry, Entry::Assumption(own, _) if own == field));
    }

    /// The same for the hosts with this reserve.
    pub fn confirm_reserve(&mut self, reserve: Memory) {
        self.remove(|entry| entry == Entry::Assumption(Assumable::HostReserve, reserve.kib()));
    }

    /// Records that the hosts with the default clock really have it.
    pub fn confirm_clock(&mut self) {
        if self.plan.hosts.iter().any(|host| self.plan.extras().is_clock_assumed(host)) {
            self.plan.import_notes.push(reserved_note(ENTERED_CLOCK, Vec::new()));
        }
    }

    /// Copies the assumptions of a plan whose values this one has copied, and its settings with this prefix.
    pub fn inherit(&mut self, source: Extras, prefix: &str) {
        for note in &source.plan.import_notes {
            let is_inherited = source.entry(note).is_some_and(|entry| match entry {
                Entry::Setting(path, _) => path.starts_with(prefix),
                Entry::SoftwareAge(..) => false,
                entry => source.holds(entry),
            });
            if is_inherited && !self.plan.import_notes.contains(note) {
                self.plan.import_notes.push(note.clone());
            }
        }
    }

    /// Clears the settings whose path is not kept.
    pub(crate) fn retain_settings(&mut self, is_kept: impl Fn(&str) -> bool) {
        self.remove(|entry| matches!(entry, Entry::Setting(path, _) if !is_kept(path)));
    }

    /// Removes the assumptions that have ended, so that they cannot apply to a later value.
    pub(crate) fn drop_ended(&mut self) {
        let extras = self.plan.extras();
        let has_ended = |note| extras.entry(note).is_some_and(|entry| !extras.holds(entry));
        let ended = Vec::from_iter(self.plan.import_notes.iter().map(has_ended));
        self.remove_notes(ended);
    }

    /// Converts the notes in which plan files before version 7 store settings.
    pub fn convert_released_notes(&mut self) {
        if self.plan.extras().number(INSECURE_MIGRATION) == Some(1) {
            match self.plan.network.stream_limit {
                None => self.set_number(INSECURE_MIGRATION, None),
                Some(INSECURE_STREAM) => self.plan.network.stream_limit = None,
                Some(_) => {}
            }
        }
        let field = Assumable::LinkSpeed;
        let speed = field.value(self.plan);
        self.plan.import_notes.retain_mut(|note| match (note.code, speed) {
            (Some(ASSUMED_LINK), Some(speed)) => {
                note.rules = vec![field.path().to_owned(), speed.to_string()];
                true
            }
            (code, _) => !matches!(
                code,
                Some(ASSUMED_LINK | SETTING | ASSUMPTION | ENTERED_CLOCK | SOFTWARE_AGE)
            ),
        });
    }

    fn mark(&mut self, field: Assumable, value: u64) {
        if !self.plan.extras().marks(field, value) {
            let rules = vec![field.path().to_owned(), value.to_string()];
            self.plan.import_notes.push(reserved_note(ASSUMPTION, rules));
        }
    }

    fn remove(&mut self, is_removed: impl Fn(Entry) -> bool) {
        let extras = self.plan.extras();
        let notes = self.plan.import_notes.iter();
        let removed = Vec::from_iter(notes.map(|note| extras.entry(note).is_some_and(&is_removed)));
        self.remove_notes(removed);
    }

    fn remove_notes(&mut self, removed: Vec<bool>) {
        let mut removed = removed.into_iter();
        self.plan.import_notes.retain(|_| removed.next() != Some(true));
    }
}

impl Plan {
    /// Whether the changes of a fix have assumed the data protection.
    pub fn accepts_assumed_protection(&self) -> bool {
        self.extras().is_assumed(Assumable::Protection)
            && self
                .findings()
                .any(|note| note.check == CheckKind::Storage && note.is_assumed_harmless())
    }

    /// The additional settings and the assumptions.
    pub fn extras(&self) -> Extras<'_> {
        Extras { plan: self }
    }

    /// Changes the additional settings and the assumptions.
    pub fn edit_extras(&mut self) -> ExtrasEditor<'_> {
        ExtrasEditor { plan: self }
    }

    /// The findings of the import. Unlike `import_notes`, they contain no settings.
    pub fn findings(&self) -> impl Iterator<Item = &ImportNote> + Clone {
        self.import_notes.iter().filter(|note| !is_reserved(note))
    }

    /// The findings, to change them in place.
    pub fn findings_mut(&mut self) -> impl Iterator<Item = &mut ImportNote> {
        self.import_notes.iter_mut().filter(|note| !is_reserved(note))
    }

    /// Adds, removes or replaces findings. The extras stay.
    pub fn edit_findings<T>(&mut self, edit: impl FnOnce(&mut Vec<ImportNote>) -> T) -> T {
        let (mut findings, mut reserved) = (Vec::new(), Vec::new());
        for (position, note) in std::mem::take(&mut self.import_notes).into_iter().enumerate() {
            if is_reserved(&note) {
                reserved.push((position, note));
            } else {
                findings.push(note);
            }
        }
        let result = edit(&mut findings);
        for (position, note) in reserved {
            findings.insert(position.min(findings.len()), note);
        }
        self.import_notes = findings;
        result
    }

    /// Gives this plan the findings and extras of `edited`, with the changes from `before` to `after`.
    pub fn merge_notes(&mut self, plans: [&Plan; 3]) {
        let [old, new, edited] = plans.map(|plan| &plan.import_notes);
        let kept = edited.iter().filter(|note| new.contains(note) || !old.contains(note));
        let added = new.iter().filter(|note| !old.contains(note) && !edited.contains(note));
        self.import_notes = kept.chain(added).cloned().collect();
    }

    /// The saved options of the web app's sizing. No answer for this plan depends on them.
    pub fn sizing_options(&self) -> &[String] {
        self.extras().values(SIZING_OPTIONS).unwrap_or_default()
    }

    /// Replaces those options.
    pub fn set_sizing_options(&mut self, options: &[String]) {
        if self.sizing_options() != options {
            self.edit_extras().set_values(SIZING_OPTIONS, options);
        }
    }

    /// Whether the plan has the findings of an import.
    pub fn is_imported(&self) -> bool {
        self.findings().next().is_some()
    }

    /// Whether Proxmox VE sends memory without its SSH tunnel.
    pub fn has_insecure_migration(&self) -> bool {
        self.platform == PlatformId::Proxmox && self.extras().number(INSECURE_MIGRATION) == Some(1)
    }

    /// Selects Proxmox VE's migration type. A change of type ends a measured connection limit.
    pub fn set_insecure_migration(&mut self, is_insecure: bool) {
        if is_insecure != (self.extras().number(INSECURE_MIGRATION) == Some(1)) {
            self.network.stream_limit = None;
        }
        self.edit_extras().set_number(INSECURE_MIGRATION, is_insecure.then_some(1));
    }

    /// Whether the cluster moves VMs by itself to balance their load.
    pub fn balances_automatically(&self) -> bool {
        self.extras().number(AUTO_BALANCE) == Some(1)
    }

    /// Whether an import has guessed the plan's link speed.
    pub fn has_guessed_link(&self) -> bool {
        self.extras().is_assumed(Assumable::LinkSpeed)
    }

    /// Enters or clears the link speed, which ends any guess. An entered speed is that of every transport.
    pub fn set_link_speed(&mut self, speed: Option<BitRate>) {
        self.edit_extras().confirm(Assumable::LinkSpeed);
        self.network.link_speed = speed;
        if speed.is_some() {
            self.edit_extras()
                .retain_settings(|path| ![SMB_LINK_SPEED, TCP_LINK_SPEED].contains(&path));
        }
    }
}
