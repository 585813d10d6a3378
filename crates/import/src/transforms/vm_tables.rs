//! Merges the VMs that several tables list, independently of the order of the tables.
//!
//! Two rows with one name are one VM if they have the same id or host. Otherwise they are one only if their tables
//! overlap, because separate tables of hosts or departments can each have a VM called "web".
//!
//! Tables *overlap* if most names of the smaller one are also in the larger one. If two rows
//! disagree, the VM gets the larger size, counts as running or protected if either row specifies
//! that, and is flagged with [`CONFLICT`].

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{CheckKind, NoteResult, Power, VmGroup};

use super::duplicates::is_part_of;
use crate::cells::mapped_table::MappedTable;
use crate::facts::Issue;
use crate::headers::columns::Column;
use crate::inventory::{Inventory, VmRecord, VmRole, short_name};

/// The maximum number of same-named VMs that a row is compared with. Any others count as separate
/// VMs.
const MAX_NAMESAKES: usize = 256;

/// Memory sizes that differ by at most one part in this many are assumed to differ only by rounding.
const ROUNDING: u64 = 100;

const POWER_COLUMNS: &[Column] =
    &[Column::Power, Column::PowerCli, Column::PowerScvmm, Column::NebulaVm];

const CONFLICT: Issue = Issue {
    code: code::DUPLICATE_NAME,
    note: Some((CheckKind::Inventory, NoteResult::Unread)),
    text: (
        "VM has a different size, state, host or rule in two tables, and counts once with the larger size",
        "VMs have a different size, state, host or rule in two tables, and count once with the larger size",
    ),
    action: "Import only the newest table.",
};

/// Decides which rows describe the same VM.
#[derive(Default)]
struct VmMatcher {
    /// The short name of each host by its id.
    host_names: Lookup<String, String>,
    /// The lowercase VM names, by table number.
    names: Lookup<usize, Interner<String>>,
    /// The (table number, short name) of each host on which a table places a VM.
    hosts: Interner<(usize, String)>,
    /// Cached results of `overlap`, by pair of table numbers.
    overlaps: Lookup<(usize, usize), bool>,
}

impl VmMatcher {
    fn new(inventory: &Inventory) -> VmMatcher {
        let by_id = inventory.hosts.iter().map(|row| (row.id.clone(), short_name(&row.host.name)));
        let mut matcher = VmMatcher { host_names: by_id.collect(), ..VmMatcher::default() };
        for row in &inventory.vms {
            matcher.names.entry(row.table_number).or_default().insert(row.vm.name.to_lowercase());
            matcher.hosts.extend(matcher.host(row).map(|host| (row.table_number, host)));
        }
        matcher
    }

    /// The short name of a VM's current host, which the row may specify by id.
    fn host(&self, row: &VmRecord) -> Option<String> {
        let host = row.vm.current_host(0)?;
        Some(self.host_names.get(host).cloned().unwrap_or_else(|| short_name(host)))
    }

    /// Whether two rows of the same name in different tables are one VM.
    fn is_same(&mut self, left: &VmRecord, right: &VmRecord) -> bool {
        let is_same_cluster =
            is_part_of(&left.cluster, &right.cluster) || is_part_of(&right.cluster, &left.cluster);
        if !is_same_cluster
            || left.vm.count != right.vm.count
            || (left.role == VmRole::FtSecondary) != (right.role == VmRole::FtSecondary)
        {
            return false;
        }
        if !left.id.is_empty() && !right.id.is_empty() {
            return left.id == right.id || !left.vm.ids.is_empty() && left.vm.ids == right.vm.ids;
        }
        match self.host(left).zip(self.host(right)) {
            Some((first, second)) if first == second => true,
            Some((first, second)) => {
                // The VM may have migrated between two exports that cover the same hosts.
                (self.hosts.contains(&(right.table_number, first))
                    || self.hosts.contains(&(left.table_number, second)))
                    && self.overlap(left.table_number, right.table_number)
            }
            None => {
                // One common name is too little evidence if neither row has anything else.
                let has_other_evidence = |row: &VmRecord| {
                    !row.id.is_empty()
                        || !row.vm.current_hosts.is_empty()
                        || self.names.get(&row.table_number).is_some_and(|names| names.len() > 1)
                };
                (has_other_evidence(left) || has_other_evidence(right))
                    && self.overlap(left.table_number, right.table_number)
            }
        }
    }

    /// Whether most names of the smaller table are also in the larger one.
    fn overlap(&mut self, left: usize, right: usize) -> bool {
        *self.overlaps.entry((left, right)).or_insert_with(|| {
            let both = self.names.get(&left).zip(self.names.get(&right));
            both.is_some_and(|(left, right)| {
                2 * left.intersection(right).count() > left.len().min(right.len())
            })
        })
    }
}

impl Inventory {
    /// Merges each row into a matching VM from other tables, or else keeps it as a new VM.
    pub(super) fn merge_vm_tables(&mut self, mapped_tables: &[MappedTable<'_>]) {
        if self.vms.windows(2).all(|pair| pair[0].table_number == pair[1].table_number) {
            return;
        }
        let mapped_tables: Lookup<usize, &MappedTable<'_>> =
            mapped_tables.iter().map(|table| (table.number, table)).collect();
        let have_column = |tables: &[usize], columns: &[Column]| {
            let mut tables = tables.iter().filter_map(|number| mapped_tables.get(number));
            tables.any(|table| columns.iter().any(|&column| table.has(column)))
        };
        let has_generated_name = |row: &VmRecord| {
            mapped_tables.get(&row.table_number).is_some_and(|table| table.lists_groups())
        };
        let mut matcher = VmMatcher::new(self);
        let mut rows = std::mem::take(&mut self.vms);
        // A tool's row has the id and the details that other tables refer to, so it is the one that stays.
        headroom_model::base::sorting::sort_by_key(&mut rows, |row| {
            (row.id.is_empty(), !row.is_from_tool)
        });
        // For each name, the index of each VM and the tables that list it.
        let mut namesakes: Lookup<String, Vec<(usize, Vec<usize>)>> = Lookup::default();
        for mut row in rows {
            let candidates = namesakes.entry(row.vm.name.to_lowercase()).or_default();
            // Each match has both rows' hosts (if both are known), the VM's index and its tables.
            let matching =
                candidates.iter_mut().take(MAX_NAMESAKES).filter_map(|(index, tables)| {
                    let existing = &self.vms[*index];
                    let is_same = !tables.contains(&row.table_number)
                        && !has_generated_name(&row)
                        && matcher.is_same(existing, &row);
                    is_same
                        .then(|| (matcher.host(existing).zip(matcher.host(&row)), *index, tables))
                });
            let hosts_differ = |hosts: &Option<(String, String)>| {
                hosts.as_ref().is_some_and(|(left, right)| left != right)
            };
            // Prefer a match whose host does not differ.
            let Some((hosts, index, tables)) =
                matching.min_by_key(|(hosts, ..)| hosts_differ(hosts))
            else {
                candidates.push((self.vms.len(), vec![row.table_number]));
                self.vms.push(row);
                continue;
            };
            let existing = &mut self.vms[index];
            // Each row's table and memory before the merge, for the warning.
            let sources =
                [&*existing, &row].map(|record| (record.table_number, record.vm.memory.assigned()));
            // A table without a power column has only the default state, so the other table wins.
            match (
                have_column(tables, POWER_COLUMNS),
                have_column(&[row.table_number], POWER_COLUMNS),
            ) {
                (_, false) => row.vm.power = existing.vm.power,
                (false, true) => existing.vm.power = row.vm.power,
                (true, true) => {}
            }
            let ha_columns = &[Column::HighlyAvailable, Column::HaState, Column::Protected];
            let is_ha_disputed = have_column(tables, ha_columns)
                && have_column(&[row.table_number], ha_columns)
                && is_protected(existing) != is_protected(&row);
            tables.push(row.table_number);
            let is_disputed =
                merge_rules(&mut existing.vm, &row.vm) || is_ha_disputed || hosts_differ(&hosts);
            // Neither host is more credible, so the choice only has to be repeatable.
            if existing.vm.current_hosts.is_empty()
                || hosts.is_some_and(|(left, right)| right < left)
            {
                existing.vm.current_hosts = std::mem::take(&mut row.vm.current_hosts);
            }
            let demand_differs = merge_sizes(existing, &row);
            merge_details(existing, row, is_ha_disputed);
            for (table, memory) in sources.into_iter().filter(|_| is_disputed || demand_differs) {
                let mut source = self.table_location(table);
                if sources[0].1 != sources[1].1 {
                    source = format!("{memory} in {source}");
                }
                self.vms[index].flag(&CONFLICT, &source);
            }
        }
    }
}

fn is_protected(row: &VmRecord) -> bool {
    row.vm.highly_available && row.ha_state != Some(false) && row.is_protected != Some(false)
}

/// Keeps the larger demand, and returns whether the rows disagree.
fn merge_sizes(existing: &mut VmRecord, row: &VmRecord) -> bool {
    let (vm, other) = (&mut existing.vm, &row.vm);
    let [existing_kib, other_kib] = [vm.memory, other.memory].map(|memory| memory.assigned().kib());
    let differs = existing_kib.abs_diff(other_kib) > existing_kib.max(other_kib) / ROUNDING
        || vm.power != other.power
        || existing.has_vcpus && row.has_vcpus && vm.vcpus != other.vcpus;
    if other.memory.assigned() > vm.memory.assigned() {
        vm.memory = other.memory;
    }
    if other.power == Power::Running {
        vm.power = Power::Running;
    }
    existing.has_vcpus |= row.has_vcpus;
    vm.vcpus = vm.vcpus.max(other.vcpus);
    vm.memory_in_use = vm.memory_in_use.max(other.memory_in_use);
    vm.memory_reservation = vm.memory_reservation.max(other.memory_reservation);
    vm.cpu_reservation = vm.cpu_reservation.max(other.cpu_reservation);
    vm.cpu_load = vm.cpu_load.max(other.cpu_load);
    vm.disk = vm.disk.max(other.disk);
    vm.disk_used = vm.disk_used.max(other.disk_used);
    vm.workload.dirty_rate = vm.workload.dirty_rate.max(other.workload.dirty_rate);
    differs
}

/// Keeps the rules of both rows, and returns whether they disagree.
fn merge_rules(vm: &mut VmGroup, other: &VmGroup) -> bool {
    vm.host_bound |= other.host_bound;
    vm.restarts_to_move |= other.restarts_to_move;
    // `|` does not short-circuit, so every field is filled.
    fill(&mut vm.priority, &other.priority)
        | fill(&mut vm.affinity, &other.affinity)
        | fill(&mut vm.anti_affinity, &other.anti_affinity)
        | fill(&mut vm.possible_owners, &other.possible_owners)
        | fill(&mut vm.preferred_owners, &other.preferred_owners)
}

fn merge_details(existing: &mut VmRecord, row: VmRecord, is_ha_disputed: bool) {
    // A VM that may be protected needs capacity.
    existing.vm.highly_available =
        is_ha_disputed || existing.vm.highly_available && row.vm.highly_available;
    // `Some(true)` wins over `Some(false)`, which wins over `None`.
    existing.ha_state = existing.ha_state.max(row.ha_state);
    existing.is_protected = existing.is_protected.max(row.is_protected);
    fill(&mut existing.vm.contact, &row.vm.contact);
    if existing.id.is_empty() {
        fill(&mut existing.vm.ids, &row.vm.ids);
    }
    fill(&mut existing.datastore, &row.datastore);
    if !is_part_of(&row.cluster, &existing.cluster) {
        existing.cluster = row.cluster;
    }
    for rule in row.rules {
        existing.join_rule(rule);
    }
    for finding in row.findings {
        finding.add_to(&mut existing.findings);
    }
}

/// Replaces a default value. Of two different specified values, it keeps the lesser and returns true.
fn fill<T: Clone + Default + Ord>(value: &mut T, other: &T) -> bool {
    let unspecified = T::default();
    let conflicts = *value != unspecified && *other != unspecified && value != other;
    if *value == unspecified || conflicts && other < value {
        value.clone_from(other);
    }
    conflicts
}
