//! Records facts and findings, and resolves the origin of each to its clusters.

use std::panic::{RefUnwindSafe, UnwindSafe};

use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{AccessKind, ImportNote, InventoryDate, NoteResult, Plan};
use headroom_model::update::Guess;

use crate::cells::mapped_table::MappedTable;
use crate::cluster::{ClusterKind, ClusterName};
use crate::devices::{Device, Restart};
use crate::facts::{Effect, Fact, Finding, Issue, Origin, Scope};
use crate::headers::header_row::RowKind;
use crate::inventory::{HostRecord, Inventory, VmRecord, short_name};

impl HostRecord {
    pub(crate) fn origin(&self) -> Origin {
        Origin { cluster: self.cluster.clone(), host: self.host.name.clone(), file: String::new() }
    }

    /// Reports an issue of this host. `value` is shown after its name, unless it is empty.
    pub(crate) fn flag(&mut self, issue: &'static Issue, value: &str) {
        add_finding(&mut self.findings, issue, value);
    }
}

impl VmRecord {
    pub(crate) fn origin(&self) -> Origin {
        Origin {
            cluster: self.cluster.clone(),
            host: self.vm.current_hosts.first().cloned().unwrap_or_default(),
            file: String::new(),
        }
    }

    /// Reports a datastore or network that only the VM's host has, and keeps the VM there.
    pub(crate) fn bind_to_host(&mut self, issue: &'static Issue, kind: AccessKind, resource: &str) {
        self.flag(issue, resource);
        self.vm.bind_by_access();
        if self.vm.is_bound_by_access() {
            self.vm.limited_by.add(kind, resource);
        }
    }

    /// Applies a row of the table of devices.
    pub(crate) fn add_device(&mut self, device: Device, name: &str) {
        match device.apply(&mut self.vm, name) {
            Restart::Unconfirmed(issue) if self.vm.highly_available => self.flag(issue, ""),
            Restart::Anywhere | Restart::Unconfirmed(_) => {}
            Restart::Unlikely(issue) => self.flag(issue, name),
            Restart::OwnHost => {
                self.vm.host_bound |= !self.vm.current_hosts.is_empty();
                self.vm.limited_by.add(AccessKind::Device, name);
            }
        }
    }

    /// Whether the VM belongs to its host, as a storage controller does.
    pub(crate) fn is_bound_by_design(&self) -> bool {
        self.vm.host_bound && !self.vm.is_bound_by_access()
    }

    /// Reports an issue of this VM. `value` is shown after its name, unless it is empty.
    pub(crate) fn flag(&mut self, issue: &'static Issue, value: &str) {
        add_finding(&mut self.findings, issue, value);
    }
}

fn add_finding(findings: &mut Vec<Finding>, issue: &'static Issue, value: &str) {
    Finding { issue, value: value.to_owned(), question: None }.add_to(findings);
}

impl Inventory {
    /// Records an edit that is applied to a cluster's plan after its hosts and VMs are added. It may
    /// enter only values that were read. Use [`Inventory::add_guesses`] for all others.
    pub(crate) fn add_fact(
        &mut self,
        origin: Origin,
        edit: impl Fn(&mut Plan) + Send + Sync + UnwindSafe + RefUnwindSafe + 'static,
    ) {
        let effect = Effect::Read(Box::new(edit));
        self.facts.push(Fact { origin, scope: Scope::All, is_gap: false, effect });
    }

    /// Records guesses, which fill the fields that are still blank after all facts.
    pub(crate) fn add_guesses(
        &mut self,
        origin: Origin,
        guess: impl Fn(&Plan) -> Vec<Guess> + Send + Sync + UnwindSafe + RefUnwindSafe + 'static,
    ) {
        let effect = Effect::Guess(Box::new(guess));
        self.facts.push(Fact { origin, scope: Scope::All, is_gap: false, effect });
    }

    /// Adds a note to the plan of a cluster, without a warning.
    pub(crate) fn note(&mut self, origin: Origin, note: ImportNote) {
        self.facts.push(Fact {
            origin,
            scope: Scope::All,
            is_gap: note.result == NoteResult::NotExported,
            effect: Effect::Read(Box::new(move |plan| plan.import_notes.push(note.clone()))),
        });
    }

    /// The distinct origins of a table's hosts or VMs.
    pub(crate) fn origins_of(&self, table: &MappedTable<'_>) -> Vec<Origin> {
        let vms = self.vms.iter().filter(|record| record.table_number == table.number);
        let mut seen = Interner::default();
        let distinct_vms = vms.filter(|record| {
            let key = (&record.cluster, record.vm.current_hosts.first());
            seen.insert_full(key).1
        });
        let mut origins: Vec<Origin> = distinct_vms.map(VmRecord::origin).collect();
        let hosts = self.hosts.iter().filter(|record| record.table_number == table.number);
        origins.extend(hosts.map(HostRecord::origin));
        // A stopped VM may name neither a cluster nor a host.
        if origins.iter().any(|origin| *origin != Origin::default()) {
            origins.retain(|origin| *origin != Origin::default());
        }
        origins
    }

    /// Adds a note to each cluster that has VMs in `table`.
    pub(crate) fn add_note_for_table(&mut self, table: &MappedTable<'_>, note: &ImportNote) {
        if table.kind != RowKind::Vms {
            return;
        }
        for origin in self.origins_of(table) {
            self.note(origin, note.clone());
        }
    }

    /// Records when the inventory was taken. If sources disagree, the oldest date counts.
    pub(crate) fn set_date(&mut self, origin: Origin, date: InventoryDate) {
        self.add_fact(origin, move |plan| {
            plan.inventory_date =
                plan.inventory_date.filter(|other| other.is_before(date)).or(Some(date));
        });
    }

    /// Records whether HA is enabled. If sources disagree, it is disabled.
    pub(crate) fn set_ha(&mut self, origin: Origin, is_enabled: bool) {
        self.add_fact(origin, move |plan| {
            let enabled = &mut plan.policy.ha_enabled;
            *enabled = Some(is_enabled && *enabled != Some(false));
        });
    }

    /// Resolves the origin of every fact and problem. The clusters must be known.
    pub(crate) fn resolve_origins(&mut self) {
        let (mut facts, mut problems) =
            (std::mem::take(&mut self.facts), std::mem::take(&mut self.problems));
        let mut unlisted_vms = std::mem::take(&mut self.unlisted_vms);
        let mut resolver = OriginResolver::new(self);
        for fact in &mut facts {
            fact.scope = resolver.fact_scope(&fact.origin);
        }
        if self.clusters.has_multiple() {
            problems.resolve(|origin| resolver.clusters(origin));
            for vm in &mut unlisted_vms {
                vm.scope = Scope::from_clusters(resolver.clusters(&vm.origin));
            }
        }
        (self.facts, self.problems, self.unlisted_vms) = (facts, problems, unlisted_vms);
    }
}

/// Resolves origins to cluster indexes.
struct OriginResolver<'a> {
    inventory: &'a Inventory,
    /// The clusters of the hosts with each short name or id.
    by_host: Lookup<String, Vec<u32>>,
    /// Cached results of `clusters_named`.
    name_cache: Lookup<ClusterName, Vec<u32>>,
}

impl<'a> OriginResolver<'a> {
    fn new(inventory: &'a Inventory) -> OriginResolver<'a> {
        let mut by_host: Lookup<String, Vec<u32>> = Lookup::default();
        for (record, &cluster) in inventory.hosts.iter().zip(&inventory.clusters.host_clusters) {
            for name in [&record.host.name, &record.id] {
                by_host.entry(short_name(name)).or_default().push(cluster);
            }
        }
        by_host.swap_remove("");
        OriginResolver { inventory, by_host, name_cache: Lookup::default() }
    }

    /// The clusters that a row may belong to; empty if that is unknown.
    fn clusters(&mut self, origin: &Origin) -> Vec<u32> {
        let by_name = self.clusters_named(&origin.cluster);
        let by_file = self.clusters_named(&ClusterName::new(&origin.file));
        let by_host = self.by_host.get(&short_name(&origin.host)).cloned();
        // Names and host names can repeat across clusters, so each clue narrows the one before.
        let mut candidates: Vec<u32> = Vec::new();
        for clue in [by_name, by_file, by_host.unwrap_or_default()] {
            if candidates.is_empty() {
                candidates = clue;
            } else if candidates.iter().any(|index| clue.contains(index)) {
                candidates.retain(|index| clue.contains(index));
            }
        }
        candidates
    }

    /// The clusters that match a name or id.
    fn clusters_named(&mut self, name: &ClusterName) -> Vec<u32> {
        if name.name.is_empty() {
            return Vec::new();
        }
        let inventory = self.inventory;
        let find = || {
            let mut records = inventory.cluster_records.iter();
            let by_id = records.find(|record| record.id == name.name);
            let clusters = (0..).zip(&inventory.clusters.all);
            clusters
                .filter(|(_, cluster)| {
                    cluster.matches_reference(name)
                        || by_id.is_some_and(|record| cluster.matches_reference(&record.cluster))
                })
                .map(|(index, _)| index)
                .collect()
        };
        self.name_cache.entry(name.clone()).or_insert_with(find).clone()
    }

    /// The clusters that a fact applies to. A fact about a named cluster without rows never applies
    /// to another named cluster.
    fn fact_scope(&mut self, origin: &Origin) -> Scope {
        let candidates = self.clusters(origin);
        if !candidates.is_empty() {
            return Scope::Clusters(candidates);
        }
        if origin.cluster.name.is_empty() {
            return Scope::All;
        }
        let clusters = (0..).zip(&self.inventory.clusters.all);
        let unnamed = clusters.filter(|(_, cluster)| cluster.kind == ClusterKind::Unnamed);
        Scope::Clusters(unnamed.map(|(index, _)| index).collect())
    }
}
