//! A cluster that a reader builds, with hosts and VMs addressed by the platform's ids.
//!
//! A reader adds hosts first, because VMs and restrictions refer to them. It then adds VMs, and
//! restricts them before it sets preferences, because `prefer` drops hosts that are not allowed.
//! Last, `finish` turns the findings into import notes.
//!
//! An `index` is a position in `plan.hosts` or `plan.vms`. Lists of `hosts` contain plan names, not
//! ids. A *protected* VM is one that HA is meant to restart.

use std::collections::{BTreeMap, BTreeSet};

use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::counted;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{
    AccessKind, CheckKind, HostGroup, HostState, ImportNote, NoteResult, PlacementRule, Plan,
    PlatformId, Power, VmGroup,
};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::Memory;
use headroom_model::update::Guess;

use crate::cluster::ClusterName;
use crate::devices::{Device, Restart};
use crate::facts::{FreeSpace, Issue};
use crate::problems::{PlanPart, unconfirmed_check};
use crate::report::list_names;
use crate::values::names::UniqueNames;

/// The template of a note about several hosts, VMs or rules. Notes are sorted by these fields.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Finding {
    check: CheckKind,
    result: NoteResult,
    /// The affected names replace `{}`.
    text: &'static str,
    /// Whether those names are hosts or VMs, without which the finding ends.
    subject: Option<PlanPart>,
}

impl Finding {
    pub(crate) const fn about_vms(self) -> Finding {
        Finding { subject: Some(PlanPart::Vms), ..self }
    }

    pub(crate) const fn about_hosts(self) -> Finding {
        Finding { subject: Some(PlanPart::Hosts), ..self }
    }

    /// The check, and the words before the names, by which an update recognizes the note.
    pub(crate) fn phrase(self) -> (CheckKind, String) {
        (self.check, self.text.split("{}").next().unwrap_or(self.text).to_owned())
    }

    /// A finding that does not affect the result of the check.
    pub(crate) const fn informational(check: CheckKind, text: &'static str) -> Finding {
        Finding { check, result: NoteResult::Read, text, subject: None }
    }

    /// The export lacks something that the check needs, so the check is unconfirmed.
    pub(crate) const fn unconfirmed(check: CheckKind, text: &'static str) -> Finding {
        Finding { check, result: NoteResult::NotExported, text, subject: None }
    }

    /// Relevant input could not be used, so the check is unconfirmed and no requirement is met.
    pub(crate) const fn blocking(check: CheckKind, text: &'static str) -> Finding {
        Finding { check, result: NoteResult::Unread, text, subject: None }
    }

    /// The input shows that the check fails.
    pub(crate) const fn failed(check: CheckKind, text: &'static str) -> Finding {
        Finding { check, result: NoteResult::Failed, text, subject: None }
    }
}

pub(crate) const UNREAD_RULE: Finding = Finding::blocking(
    CheckKind::Rules,
    "These rules could not be imported: {}. Enter them in the plan.",
);
pub(crate) const UNKNOWN_DISKS: Finding = Finding::unconfirmed(
    CheckKind::Storage,
    "The inventory does not show which hosts can reach the disks of these VMs: {}.",
);
pub(crate) const VM_IS_DOWN: Finding = Finding::failed(
    CheckKind::Ha,
    "HA cannot start these VMs: {}. Repair them, then collect the inventory again.",
)
.about_vms();
pub(crate) const AWAITS_RESTART: Finding = Finding::blocking(
    CheckKind::Ha,
    "These VMs are down, and wait for a restart after a host failure: {}.",
)
.about_vms();
const TOO_MANY_VMS: Finding = Finding::blocking(
    CheckKind::Inventory,
    "These VMs exceed the import limit and are left out: {}.",
);
const NO_HOST: Finding =
    Finding::failed(CheckKind::Rules, "Rules or storage leave no host for these VMs: {}.");

/// One cluster of an inventory.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct CollectedCluster {
    /// An empty name means a standalone host.
    pub(crate) name: ClusterName,
    pub(crate) plan: Plan,
    /// The warning about protected VMs that cannot leave their hosts.
    pub(crate) local_disks_warning: Option<Problem>,
    /// The warning about protected VMs whose storage only some hosts reach.
    pub(crate) limited_disks_warning: Option<Problem>,
    pub(crate) restart_warning: Option<Problem>,
    /// The warnings that affect no check.
    pub(crate) warnings: Vec<Problem>,
    /// The free space of the shared datastores.
    pub(crate) free_space: Option<FreeSpace>,
    /// Whether the input names the platform's version.
    pub(crate) is_version_known: bool,
    /// Whether logical processors count as cores.
    pub(crate) has_only_threads: bool,
    /// Whether VMs see a common CPU generation, if the input specifies it.
    pub(crate) hides_processor: Option<bool>,
    /// The values that the inventory suggests, but does not contain.
    pub(crate) guesses: Vec<Guess>,
    /// The paths of the fields that this output states even if they are blank, and that the output
    /// of an earlier collector may not.
    pub(crate) stated_fields: Vec<&'static str>,
    host_indices: Lookup<String, usize>,
    vm_indices: Lookup<String, usize>,
    rule_names: Interner<String>,
    findings: BTreeMap<Finding, Vec<String>>,
    /// The names of the hosts with each issue.
    host_issues: BTreeMap<&'static Issue, Vec<String>>,
    /// The protected VMs with each issue of a device.
    device_users: BTreeMap<&'static Issue, BTreeSet<usize>>,
    /// Protected VMs whose disks or devices are on one host.
    single_host_vms: BTreeSet<usize>,
    /// Protected VMs whose disks are on storage that only some hosts reach.
    limited_access_vms: BTreeSet<usize>,
}

impl CollectedCluster {
    pub(crate) fn new(name: &str, platform: PlatformId) -> CollectedCluster {
        CollectedCluster {
            name: ClusterName::new(name),
            plan: Plan::empty(name, platform),
            local_disks_warning: None,
            limited_disks_warning: None,
            restart_warning: None,
            warnings: Vec::new(),
            free_space: None,
            is_version_known: true,
            has_only_threads: false,
            hides_processor: None,
            guesses: Vec::new(),
            stated_fields: Vec::new(),
            host_indices: Lookup::default(),
            vm_indices: Lookup::default(),
            rule_names: Interner::default(),
            findings: BTreeMap::new(),
            host_issues: BTreeMap::new(),
            device_users: BTreeMap::new(),
            single_host_vms: BTreeSet::new(),
            limited_access_vms: BTreeSet::new(),
        }
    }

    /// Whether the name is one that readers use if the input has none.
    pub(super) fn has_default_name(&self) -> bool {
        ["Pacemaker", "Pool", "Proxmox VE"].contains(&self.name.name.as_str())
    }

    /// Adds a host. A name that is taken gets a number.
    ///
    /// A repeated id is ignored.
    pub(crate) fn add_host(&mut self, id: &str, mut host: HostGroup) -> Result<(), Problem> {
        if self.plan.hosts.len() >= limits::HOSTS {
            return Err(super::too_many_hosts(&self.name.name));
        }
        if self.host_index(id).is_some() {
            return Ok(());
        }
        let mut names = UniqueNames::default();
        for existing in &self.plan.hosts {
            names.register(existing.name.clone());
        }
        host.name = names.register(name_or(&host.name, id));
        self.host_indices.insert(id.to_owned(), self.plan.hosts.len());
        self.plan.hosts.push(host);
        Ok(())
    }

    /// Adds a VM that runs on the host with this id, and returns its index. Unknown sizes are zero.
    ///
    /// Returns `None` if the id is repeated or the import limit is reached.
    pub(crate) fn add_vm(&mut self, id: &str, host: &str, mut vm: VmGroup) -> Option<usize> {
        vm.name = name_or(&vm.name, id);
        if self.plan.vms.len() >= limits::ROWS {
            self.flag(TOO_MANY_VMS, &vm.name);
            return None;
        }
        if self.vm_indices.contains_key(id) {
            return None;
        }
        if vm.ids.is_empty() && !id.is_empty() {
            vm.ids = vec![id.to_owned()];
        }
        vm.current_hosts = self.host_names([host]);
        let index = self.plan.vms.len();
        self.vm_indices.insert(id.to_owned(), index);
        self.plan.vms.push(vm);
        Some(index)
    }

    pub(crate) fn host_index(&self, id: &str) -> Option<usize> {
        self.host_indices.get(id).copied()
    }

    pub(crate) fn vm_index(&self, id: &str) -> Option<usize> {
        self.vm_indices.get(id).copied()
    }

    pub(crate) fn host_name(&self, id: &str) -> Option<&str> {
        Some(&self.plan.hosts[self.host_index(id)?].name)
    }

    /// The names of the hosts with these ids. Unknown ids are skipped.
    pub(crate) fn host_names<S: AsRef<str>>(
        &self,
        ids: impl IntoIterator<Item = S>,
    ) -> Vec<String> {
        let indices = ids.into_iter().filter_map(|id| self.host_index(id.as_ref()));
        indices.map(|index| self.plan.hosts[index].name.clone()).collect()
    }

    /// The names of all hosts except these.
    pub(crate) fn other_hosts(&self, names: &[String]) -> Vec<String> {
        let all_hosts = self.plan.hosts.iter().map(|host| &host.name);
        all_hosts.filter(|name| !names.contains(name)).cloned().collect()
    }

    /// Sets a host's reserve to the measured value, if that exceeds the platform's default.
    pub(crate) fn raise_reserve(&mut self, index: usize, measured: Memory) {
        let host = &self.plan.hosts[index];
        if measured > host_reserve(&self.plan, host).value && measured < host.memory {
            self.plan.hosts[index].reserve = Some(measured);
        }
    }

    /// Limits a VM to these hosts, in addition to earlier limits.
    pub(crate) fn restrict(&mut self, index: usize, hosts: &[String]) {
        let vm = &self.plan.vms[index];
        let all_hosts = self.plan.hosts.iter().map(|host| &host.name);
        let current_owners = all_hosts
            .filter(|name| vm.possible_owners.is_empty() || vm.possible_owners.contains(name));
        let remaining_owners: Vec<String> =
            current_owners.filter(|name| hosts.contains(name)).cloned().collect();
        if remaining_owners.is_empty() {
            // An empty list of possible owners would mean all hosts.
            self.flag_vm(NO_HOST, index);
        } else if remaining_owners.len() < self.plan.hosts.len() {
            self.plan.vms[index].possible_owners = remaining_owners;
        }
    }

    /// Limits a VM to the hosts that can reach one of its disks or devices. An empty `hosts` means
    /// only its current host.
    ///
    /// A protected VM keeps its protection, so that the verdict shows that it cannot restart.
    pub(crate) fn require_access(
        &mut self,
        index: usize,
        kind: AccessKind,
        name: &str,
        hosts: &[String],
    ) {
        let mut in_service =
            self.plan.hosts.iter().filter(|host| host.state == HostState::InService);
        if in_service.all(|host| hosts.contains(&host.name)) {
            return;
        }
        let vm = &mut self.plan.vms[index];
        // A running VM reaches its disks, whatever the tool reports.
        let mut hosts = hosts.to_vec();
        hosts.extend(vm.current_hosts.iter().cloned());
        hosts.sort();
        hosts.dedup();
        if hosts.len() == 1 && !vm.current_hosts.is_empty() && !is_protected(vm) {
            // An image can be ejected, so it does not bind the VM.
            match kind {
                AccessKind::Image if !name.is_empty() => vm.limited_by.add(kind, name),
                AccessKind::Device => {
                    vm.host_bound = true;
                    vm.limited_by.add(kind, name);
                }
                _ => vm.host_bound = true,
            }
            return;
        }
        if hosts.len() == 1 && vm.power == Power::Running {
            self.single_host_vms.insert(index);
        } else if vm.restarts() && vm.power == Power::Running {
            self.limited_access_vms.insert(index);
        }
        let vm = &mut self.plan.vms[index];
        let is_bound = hosts == vm.current_hosts && vm.power == Power::Running;
        if !vm.limit_access(kind, name, hosts) {
            return self.flag_vm(NO_HOST, index);
        }
        // Proxmox VE's HA manager ignores storage, so it still sends such a guest to another node.
        if is_bound && self.plan.platform != PlatformId::Proxmox {
            vm.bind_by_access();
        }
    }

    /// Records a local disk that a migration can copy to these hosts. It keeps a protected VM on its
    /// host, because a restart cannot.
    pub(super) fn add_local_disk(&mut self, index: usize, storage: &str, hosts: &[String]) {
        let vm = &mut self.plan.vms[index];
        if vm.highly_available {
            return self.require_access(index, AccessKind::Datastore, storage, &[]);
        }
        vm.local_disks = true;
        self.require_access(index, AccessKind::Datastore, storage, hosts);
    }

    /// Sets a VM's preferred hosts from their ranks, highest first. Its current host wins ties.
    pub(crate) fn prefer(&mut self, index: usize, mut ranks: Vec<(String, i64)>) {
        let vm = &mut self.plan.vms[index];
        let owners = &vm.possible_owners;
        ranks.retain(|(host, _)| owners.is_empty() || owners.contains(host));
        ranks.sort_by_key(|(host, rank)| {
            (std::cmp::Reverse(*rank), !vm.current_hosts.contains(host))
        });

        let allowed_count = if owners.is_empty() { self.plan.hosts.len() } else { owners.len() };
        let are_equal = ranks.first().map(|ranked| ranked.1) == ranks.last().map(|ranked| ranked.1);
        // The same rank for every allowed host is no preference.
        if are_equal && ranks.len() == allowed_count {
            return;
        }
        (vm.preferred_owners, vm.owner_priorities) =
            ranks.into_iter().map(|(host, rank)| (host, rank.to_string())).unzip();
    }

    /// Adds a rule between VMs. A rule with fewer than two VMs has no effect.
    pub(crate) fn add_rule(
        &mut self,
        mut rule: PlacementRule,
        members: impl IntoIterator<Item = usize>,
    ) {
        let members: Interner<usize> = members.into_iter().collect();
        if members.len() < 2 {
            return;
        }
        rule.name = name_or(&rule.name, "rule");
        if self.rule_names.contains(&rule.name) {
            rule.name = format!("{} ({})", rule.name, self.rule_names.len() + 1);
        }
        self.rule_names.insert(rule.name.clone());
        for index in members {
            self.plan.vms[index].rules.push(rule.name.clone());
        }
        self.plan.rules.push(rule);
    }

    pub(crate) fn note(&mut self, check: CheckKind, result: NoteResult, text: &str) {
        self.plan.import_notes.push(ImportNote::new(check, result, text));
    }

    /// Records a finding for a host, VM or rule. All names with the same finding share one note.
    pub(crate) fn flag(&mut self, finding: Finding, name: &str) {
        let names = self.findings.entry(finding).or_default();
        if names.last().is_none_or(|last| last != name) {
            names.push(name.to_owned());
        }
    }

    /// Records a finding about a VM, if the VM is running and protected.
    pub(crate) fn flag_vm(&mut self, finding: Finding, index: usize) {
        let vm = &self.plan.vms[index];
        if is_protected(vm) && vm.power == Power::Running {
            self.flag(finding.about_vms(), &vm.name.clone());
        }
    }

    /// Whether any finding concerns this check.
    pub(crate) fn has_finding(&self, check: CheckKind) -> bool {
        self.findings.keys().any(|finding| finding.check == check)
            || self.plan.import_notes.iter().any(|note| note.check == check)
    }

    /// Turns the findings into notes.
    pub(super) fn note_findings(&mut self) {
        for (finding, names) in std::mem::take(&mut self.findings) {
            let listed = list_names(&Vec::from_iter(names.iter().map(String::as_str)));
            let mut note =
                ImportNote::new(finding.check, finding.result, finding.text.replace("{}", &listed));
            if finding == AWAITS_RESTART {
                note.code = Some(code::AWAITS_RESTART.into());
            }
            if let Some(part) = finding.subject {
                part.set_subjects(&mut note, names);
            }
            self.plan.import_notes.push(note);
        }
        for (issue, names) in std::mem::take(&mut self.host_issues) {
            let cause = counted(names.len() as u64, issue.text.0, issue.text.1);
            let listed = list_names(&Vec::from_iter(names.iter().map(String::as_str)));
            let (check, result) = issue.note.unwrap_or((CheckKind::Capacity, NoteResult::Unread));
            let mut note =
                ImportNote::new(check, result, format!("{cause}: {listed}. {}", issue.action));
            note.code = Some(issue.code.into());
            PlanPart::Hosts.set_subjects(&mut note, names);
            self.plan.import_notes.push(note);
        }
        for (issue, users) in std::mem::take(&mut self.device_users) {
            let names = Vec::from_iter(users.iter().map(|index| &*self.plan.vms[*index].name));
            let cause = counted(names.len() as u64, issue.text.0, issue.text.1);
            let mut text = format!("{cause}: {}.", list_names(&names));
            // The advice has a fix for local storage. `finish` marks the rest for an inspection.
            let is_kept = [code::LOCAL_STORAGE, code::REMOVABLE_DEVICE].contains(&issue.code);
            let code = is_kept.then_some(issue.code.into());
            text.extend((issue.code != code::LOCAL_STORAGE).then(|| format!(" {}", issue.action)));
            let check = unconfirmed_check(issue.code).unwrap_or_default();
            let (check, result) = issue.note.unwrap_or((check, NoteResult::Unread));
            let mut note = ImportNote { code, ..ImportNote::new(check, result, text) };
            PlanPart::Vms.set_subjects(&mut note, names.into_iter().map(str::to_owned).collect());
            self.plan.import_notes.push(note);
        }
    }

    /// The names of the VMs that `local_disks_warning` concerns.
    pub(super) fn single_host_names(&self) -> Vec<String> {
        let vms = self.single_host_vms.iter().filter_map(|index| self.plan.vms.get(*index));
        vms.map(|vm| vm.name.clone()).collect()
    }

    /// Records an issue of a host, which becomes a note with the issue's code.
    pub(super) fn flag_host(&mut self, issue: &'static Issue, name: &str) {
        self.host_issues.entry(issue).or_default().push(name.to_owned());
    }

    /// Applies a row of the table of devices.
    pub(super) fn add_device(&mut self, index: usize, device: Device, name: &str) {
        let vm = &mut self.plan.vms[index];
        match device.apply(vm, name) {
            Restart::OwnHost => self.require_access(index, AccessKind::Device, name, &[]),
            Restart::Unconfirmed(issue) | Restart::Unlikely(issue)
                if is_protected(vm) && vm.power == Power::Running =>
            {
                self.device_users.entry(issue).or_default().insert(index);
            }
            _ => {}
        }
    }

    /// Turns the findings into notes and warnings.
    pub(crate) fn report(&mut self) {
        self.restart_warning = self.findings.iter().any(|(finding, _)| *finding == AWAITS_RESTART).then(|| Problem::warning(code::AWAITS_RESTART, Place::Text, "A host is off, and VMs wait for a restart.".to_owned(), "Check the failure of that host as a what-if, which gives the steps that start them."));
        self.note_findings();
        let warning = |vms: &BTreeSet<usize>, code: u16, description: &str, action: &str| {
            let names: Vec<&str> =
                vms.iter().map(|&index| self.plan.vms[index].name.as_str()).collect();
            let cause = format!("{description}: {}.", list_names(&names));
            (!names.is_empty()).then(|| Problem::warning(code, Place::Text, cause, action))
        };
        self.local_disks_warning = warning(
            &self.single_host_vms,
            code::LOCAL_STORAGE,
            "These protected VMs use a disk or device that only one host can reach",
            "Move the disks to shared storage or replicate them, or accept that the VMs stay down with their host.",
        );
        self.limited_disks_warning = warning(
            &self.limited_access_vms,
            code::LOST_MEANING,
            "Only some hosts can reach the disks of these VMs, so they can run only there",
            "Attach the storage to all hosts if the VMs should restart on any of them.",
        );
    }

    /// Completes a cluster whose hosts, VMs and rules were all read.
    pub(super) fn finish(&mut self) {
        self.report();
        for note in &mut self.plan.import_notes {
            // The other notes describe a part of the input that was not collected.
            let is_repeatable = note.result == NoteResult::Unread
                || note.result == NoteResult::NotExported && note.check != CheckKind::Quorum;
            if is_repeatable && note.check != CheckKind::Inventory {
                note.code.get_or_insert(code::NEEDS_INSPECTION.into());
            }
        }
        if !self.has_finding(CheckKind::Rules) {
            self.plan.import_notes.push(ImportNote::read(CheckKind::Rules));
        }
    }
}

/// Whether HA is meant to restart a VM, even if no other host has its storage or networks.
fn is_protected(vm: &VmGroup) -> bool {
    vm.restarts() || vm.highly_available && vm.is_bound_by_access()
}

/// Returns `name`, or `fallback` if it is blank, truncated to the length that a plan allows.
fn name_or(name: &str, fallback: &str) -> String {
    let name = [name.trim(), fallback, "unnamed"].into_iter().find(|name| !name.is_empty());
    name.unwrap_or_default().chars().take(limits::NAME_CHARACTERS).collect()
}
