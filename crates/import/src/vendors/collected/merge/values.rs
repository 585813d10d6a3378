//! Combines the values of a collected host or VM with those of its table rows.
//!
//! If sizes conflict, the smallest is used for a host and the largest for a VM. If that is not the
//! collected size, the inventory check is unconfirmed, because a scheduler can also do better with
//! less capacity.
//!
//! *Collected* values come from the platform's own output. They take precedence for states, current
//! hosts and rules, so rows that differ are only reported. Optional details, such as a fault
//! domain, are taken from rows only if they are missing.

use std::cmp::Ordering;
use std::fmt::Display;

use headroom_model::base::code;
use headroom_model::model::{CheckKind, HostGroup, HostState, Power, VmGroup, VmMemory};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::{Memory, excerpt};

use super::MergedCluster;
use super::identity::is_same_host;
use super::rows::ClusterRows;
use crate::cells::cpu_load;
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::report::first_few;

/// Memory sizes that differ by less than one part in this many are assumed to differ only by rounding.
const ROUNDING: u64 = 100;

pub(super) fn apply(merged: &mut MergedCluster, rows: &ClusterRows, inventory: &Inventory) {
    let mut conflicts = Conflicts {
        inventory,
        file: merged.source(),
        overruled: Vec::new(),
        unresolved: Vec::new(),
        rules: Vec::new(),
        between_tables: Vec::new(),
    };
    let cluster = &mut merged.cluster;
    for (&index, rows) in &rows.hosts {
        let host = &mut cluster.plan.hosts[index];
        let was_sized = host.memory > Memory::ZERO;
        let has_physical_cores = conflicts.merge_host(host, rows, cluster.has_only_threads);
        merged.cores_assumed[index] = !has_physical_cores && host.cores > 0;
        let current_reserve = host_reserve(&cluster.plan, &cluster.plan.hosts[index]).value;
        let host = &mut cluster.plan.hosts[index];
        // A row's reserve is part of the row's memory, which may exceed the collected capacity.
        let reserve = |row: &HostRecord| {
            let excess = row.host.memory.kib().saturating_sub(host.memory.kib());
            Some(Memory::from_kib(row.host.reserve?.kib().saturating_sub(excess)))
        };
        let largest = rows.iter().filter_map(reserve).max();
        // If the host's memory was collected, a row can only raise the reserve.
        host.reserve =
            largest.filter(|&reserve| !was_sized || reserve > current_reserve).or(host.reserve);
    }
    for (&index, rows) in &rows.vms {
        let vm = &mut cluster.plan.vms[index];
        conflicts.merge_vm(vm, rows);
        conflicts.compare_placement(vm, rows, &cluster.plan.hosts);
    }
    if cluster.plan.policy.cpu_load.is_none() {
        let loads = rows.hosts.iter().filter_map(|(&index, rows)| {
            let host = &cluster.plan.hosts[index];
            Some((host, rows.iter().filter_map(|row| row.cpu_load).max()?))
        });
        if let Some((load, is_peak)) = cpu_load::total_load(loads) {
            cluster.plan.set_cpu_load(load, is_peak);
        }
    }
    conflicts.report(merged);
}

/// Merges values, and collects a description of each conflict for the warnings.
struct Conflicts<'a> {
    inventory: &'a Inventory,
    /// The source of the collected cluster, as shown in messages.
    file: String,
    /// Conflicts in which the collected value is used.
    overruled: Vec<String>,
    /// Conflicts that leave the inventory unconfirmed.
    unresolved: Vec<String>,
    /// VMs with a rule that only a table has.
    rules: Vec<String>,
    /// VMs about which two tables disagree.
    between_tables: Vec<String>,
}

impl Conflicts<'_> {
    /// Returns whether the host's cores are physical cores, and not logical processors.
    fn merge_host(
        &mut self,
        host: &mut HostGroup,
        rows: &[HostRecord],
        has_only_threads: bool,
    ) -> bool {
        let memory =
            rows.iter().map(|row| (unrounded(row.host.memory, host.memory), row.table_number));
        host.memory = self.resolve_size(&host.name, "", host.memory, memory, Ordering::Less);

        let rows_with_physical_cores =
            || rows.iter().filter(|row| row.host.cores > 0 && !row.cores_assumed);
        let has_physical_cores =
            host.cores > 0 && !has_only_threads || rows_with_physical_cores().next().is_some();
        // `cores_assumed` marks a thread count, which is ignored if physical cores are known.
        let comparable = rows.iter().filter(|row| !(has_physical_cores && row.cores_assumed));
        let cores = comparable.map(|row| (row.host.cores, row.table_number));
        // A core count below the number of logical processors is not a conflict.
        let replaces_thread_count =
            has_only_threads && rows_with_physical_cores().any(|row| row.host.cores < host.cores);
        if replaces_thread_count {
            host.threads = host.threads.or(Some(host.cores));
        } else if host.cores == 0 {
            host.threads = rows.iter().filter_map(|row| row.host.threads).min();
            host.clock = rows.iter().map(|row| row.host.clock).min().unwrap_or(host.clock);
        }
        // Zero means unknown, so that the rows alone decide.
        let collected = if replaces_thread_count { 0 } else { host.cores };
        host.cores = self.resolve_size(&host.name, " cores", collected, cores, Ordering::Less);

        fill(&mut host.site, rows.iter().map(|row| &row.host.site));
        fill(&mut host.fault_domain, rows.iter().map(|row| &row.host.fault_domain));
        fill(&mut host.processor, rows.iter().map(|row| &row.host.processor));
        let out_of_service = rows.iter().find(|row| row.host.state != HostState::InService);
        if let Some(row) = out_of_service.filter(|_| host.state == HostState::InService) {
            let table = self.inventory.table_location(row.table_number);
            self.unresolved.push(format!(
                "{} (in service in {}, out of service in {table})",
                excerpt(&host.name),
                self.file
            ));
        }
        has_physical_cores
    }

    fn merge_vm(&mut self, vm: &mut VmGroup, rows: &[VmRecord]) {
        // The tables were merged with each other first.
        let findings = rows.iter().flat_map(|row| &row.findings);
        let mut sources: Vec<&str> = findings
            .filter(|finding| finding.issue.code == code::DUPLICATE_NAME)
            .map(|finding| &*finding.value)
            .collect();
        sources.sort_unstable();
        if !sources.is_empty() {
            self.between_tables.push(format!("{} ({})", excerpt(&vm.name), sources.join(", ")));
        }
        let collected = vm.memory.assigned();
        let memory = rows
            .iter()
            .map(|row| (unrounded(row.vm.memory.assigned(), collected), row.table_number));
        let size = self.resolve_size(&vm.name, "", collected, memory, Ordering::Greater);
        if size != collected {
            match &mut vm.memory {
                VmMemory::Static(memory) => *memory = size,
                VmMemory::Dynamic { maximum, assigned, .. } => {
                    (*maximum, *assigned) = (size.max(*maximum), Some(size))
                }
            }
        }
        let vcpus =
            rows.iter().filter(|row| row.has_vcpus).map(|row| (row.vm.vcpus, row.table_number));
        vm.vcpus = self.resolve_size(&vm.name, " vCPUs", vm.vcpus, vcpus, Ordering::Greater);
        if vm.disk.is_none() && vm.disks.is_empty() {
            fill(&mut vm.disk, rows.iter().map(|row| &row.vm.disk));
            fill(&mut vm.disk_used, rows.iter().map(|row| &row.vm.disk_used));
        }
        fill(&mut vm.contact, rows.iter().map(|row| &row.vm.contact));
        fill(&mut vm.workload.dirty_rate, rows.iter().map(|row| &row.vm.workload.dirty_rate));
    }

    /// Records rows that have a different host or stricter rules. Adopts the rows' host if a
    /// running VM has none and all rows agree.
    fn compare_placement(&mut self, vm: &mut VmGroup, rows: &[VmRecord], hosts: &[HostGroup]) {
        let has_rule = |vm: &VmGroup| {
            vm.affinity.is_some() || vm.anti_affinity.is_some() || !vm.rules.is_empty()
        };
        let allows = |vm: &VmGroup, host: &HostGroup| {
            let owners = if vm.host_bound { &vm.current_hosts } else { &vm.possible_owners };
            owners.is_empty() || owners.iter().any(|owner| is_same_host(owner, &host.name))
        };
        for row in rows {
            let (name, table) =
                (excerpt(&vm.name), self.inventory.table_location(row.table_number));
            if let Some((collected, other)) = vm.current_host(0).zip(row.vm.current_host(0))
                && !is_same_host(collected, other)
            {
                self.overruled.push(format!(
                    "{name} (on {} in {}, on {} in {table})",
                    excerpt(collected),
                    self.file,
                    excerpt(other)
                ));
            }
            let is_stricter = hosts.iter().any(|host| allows(vm, host) && !allows(&row.vm, host));
            if is_stricter || !has_rule(vm) && (has_rule(&row.vm) || !row.rules.is_empty()) {
                self.rules.push(format!("{name} ({table})"));
            }
        }
        if vm.current_hosts.is_empty() && vm.power == Power::Running {
            let mut row_hosts = rows.iter().filter_map(|row| row.vm.current_host(0));
            let agreed =
                row_hosts.next().filter(|first| row_hosts.all(|other| is_same_host(first, other)));
            vm.current_hosts.extend(agreed.map(str::to_owned));
        }
    }

    /// Returns the least favorable size, and records any conflict. `rows` yields (size, table
    /// number), and `worse` is the unfavorable direction. Zero means unknown.
    fn resolve_size<T: Copy + Default + Display + Ord>(
        &mut self,
        name: &str,
        unit: &str,
        collected: T,
        rows: impl Iterator<Item = (T, usize)>,
        worse: Ordering,
    ) -> T {
        let mut sizes: Vec<(T, String)> = rows
            .map(|(size, table_number)| (size, self.inventory.table_location(table_number)))
            .collect();
        // Sorting makes the message independent of the row order. The collected size wins ties.
        sizes.sort();
        sizes.insert(0, (collected, self.file.clone()));
        sizes.retain(|(size, _)| *size != T::default());
        let worst =
            sizes.iter().reduce(
                |worst, candidate| {
                    if candidate.0.cmp(&worst.0) == worse { candidate } else { worst }
                },
            );
        let Some((used, source)) = worst else {
            return collected;
        };
        if let Some((other, other_source)) = sizes.iter().find(|(size, _)| size != used) {
            let conflicts =
                if *used == collected { &mut self.overruled } else { &mut self.unresolved };
            conflicts.push(format!(
                "{} ({used}{unit} in {source}, {other}{unit} in {other_source})",
                excerpt(name)
            ));
        }
        *used
    }

    fn report(self, merged: &mut MergedCluster) {
        for (conflicts, check) in
            [(&self.overruled, None), (&self.unresolved, Some(CheckKind::Inventory))]
        {
            if !conflicts.is_empty() {
                merged.warn(
                    code::DUPLICATE_NAME,
                    format!(
                        "The files have conflicting values, and the first of each pair is used: \
                         {}.",
                        first_few(conflicts.iter().cloned())
                    ),
                    "Correct the table, or collect the cluster again.",
                    check,
                );
            }
        }
        if !self.between_tables.is_empty() {
            let cause = format!(
                "The tables have conflicting values for {}.",
                first_few(self.between_tables.iter().cloned())
            );
            merged.warn(
                code::DUPLICATE_NAME,
                cause,
                "Import only the newest table.",
                Some(CheckKind::Inventory),
            );
        }
        if !self.rules.is_empty() {
            merged.warn(
                code::RULE_NOT_TAKEN,
                format!(
                    "These VMs have placement rules that are not in {} and are not imported: {}.",
                    self.file,
                    first_few(self.rules.iter().cloned())
                ),
                "Add the rules to the cluster or to the plan, or remove them from the table.",
                Some(CheckKind::Rules),
            );
        }
    }
}

/// The exact size, if the listed one is a rounding of it.
fn unrounded(listed: Memory, exact: Memory) -> Memory {
    if listed.kib().abs_diff(exact.kib()) < exact.kib() / ROUNDING { exact } else { listed }
}

/// Sets a missing value, independently of the order of the rows.
fn fill<'a, T: Clone + Ord + 'a>(value: &mut Option<T>, rows: impl Iterator<Item = &'a Option<T>>) {
    if value.is_none() {
        *value = rows.flatten().max().cloned();
    }
}
