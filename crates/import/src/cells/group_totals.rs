//! Divides the sizes that a row states for all its machines together, as “Total RAM” beside “Qty” does.
//!
//! A remainder is rounded up for VMs and down for hosts.

use headroom_model::base::Interner;
use headroom_model::model::{HostGroup, VmGroup, VmMemory};
use headroom_model::units::{DiskSpace, Memory};

use crate::cells::mapped_table::MappedTable;
use crate::headers::columns::Column;

/// An assumption: the memory of a real machine is a multiple of this.
const MEMORY_STEP: Memory = Memory::from_mib(256);

/// Divides the totals of one table.
pub(crate) struct GroupTotals<'a> {
    table: &'a MappedTable<'a>,
    /// The indexes of the columns that were divided by more than one.
    pub(crate) divided: Interner<usize>,
    /// Those that left a remainder, so that the machines of a row must differ.
    pub(crate) uneven: Interner<usize>,
}

impl<'a> GroupTotals<'a> {
    pub(crate) fn new(table: &'a MappedTable<'a>) -> GroupTotals<'a> {
        GroupTotals { table, divided: Interner::default(), uneven: Interner::default() }
    }

    pub(crate) fn divide_host(&mut self, host: &mut HostGroup) {
        let count = u64::from(host.count);
        let has_sockets = self.table.has(Column::CoresPerSocket);
        let cores = [Column::Cores, Column::Sockets, Column::Cpus, Column::Threads];
        let cores = cores
            .into_iter()
            .find(|column| self.table.has(*column) && (has_sockets || *column != Column::Sockets));
        let cores = cores.unwrap_or(Column::Cores);
        if self.is_total(cores, count, host.cores.into(), 1) {
            host.cores = (host.cores / host.count).max(1);
        }
        let threads = if self.table.has(Column::Threads) { Column::Threads } else { cores };
        if let Some(total) = host.threads
            && self.is_total(threads, count, total.into(), 1)
        {
            host.threads = Some((total / host.count).max(1));
        }
        let share = |total: Memory| Memory::from_mib(total.kib() / 1024 / count);
        if self.is_total(Column::Memory, count, host.memory.kib(), MEMORY_STEP.kib()) {
            host.memory = share(host.memory);
        }
        if self.is_total(Column::Reserve, count, 0, 1) {
            host.reserve = host.reserve.map(share);
        }
    }

    pub(crate) fn divide_vm(&mut self, vm: &mut VmGroup) {
        let count = u64::from(vm.count);
        if self.is_total(Column::Vcpus, count, vm.vcpus.into(), 1) {
            vm.vcpus = vm.vcpus.div_ceil(vm.count);
        }
        let share = |total: Memory| Memory::from_mib(total.kib().div_ceil(1024 * count));
        let memory = if self.table.has(Column::Memory) { Column::Memory } else { Column::Assigned };
        if let VmMemory::Static(total) = vm.memory
            && self.is_total(memory, count, total.kib(), MEMORY_STEP.kib())
        {
            vm.memory = VmMemory::Static(share(total));
        }
        if self.is_total(Column::MemoryInUse, count, 0, 1) {
            vm.memory_in_use = vm.memory_in_use.map(share);
        }
        if self.is_total(Column::MemoryReservation, count, 0, 1) {
            vm.memory_reservation = share(vm.memory_reservation);
        }
        for (column, disk) in [(Column::Disk, &mut vm.disk), (Column::DiskUsed, &mut vm.disk_used)]
        {
            if self.is_total(column, count, 0, 1) {
                *disk = disk.map(|total| DiskSpace::from_bytes(total.bytes().div_ceil(count)));
            }
        }
    }

    /// Whether a column must be divided by `count`. Records whether each share of `total` is a
    /// multiple of `step`.
    fn is_total(&mut self, column: Column, count: u64, total: u64, step: u64) -> bool {
        let has_totals = |index: &usize| {
            self.table.header.columns().nth(*index).is_some_and(|header| header.is_total)
        };
        let Some(index) = self.table.index_of(column).filter(|_| count > 1).filter(has_totals)
        else {
            return false;
        };
        self.divided.insert(index);
        if !total.is_multiple_of(count * step) {
            self.uneven.insert(index);
        }
        true
    }
}
