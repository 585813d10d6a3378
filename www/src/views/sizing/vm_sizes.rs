//! Summarizes VMs as the rows or the totals from which an entry starts.

use std::collections::BTreeMap;

use headroom_model::model::{Power, VmGroup};
use headroom_model::units::Memory;

use crate::views::start::vm_rows::{MAX_ROWS, Row, VMS};

/// A memory size with its vCPUs and GPUs, and the number of such VMs.
type Size = ((Memory, u32, u32), u64);

/// A row for each size. If there are too many, similar ones share their average, except the largest.
pub fn rows(vms: &[VmGroup]) -> Vec<Row> {
    let sizes = sizes(vms);
    let (others, largest) = sizes.split_at(sizes.len().saturating_sub(1));
    let per_row = others.len().div_ceil(MAX_ROWS - 1).max(1);
    let row = |sizes: &[Size]| {
        let [count, vcpus, mib] = sums(sizes);
        let gpus = sizes.iter().map(|((_, _, gpus), _)| *gpus).max().unwrap_or(0);
        VMS.row(
            count as u32,
            Memory::from_mib(mib.div_ceil(count)),
            vcpus.div_ceil(count) as u32,
            gpus,
        )
    };
    others.chunks(per_row).chain(largest.chunks(1)).map(row).collect()
}

/// The number of VMs, their vCPUs and their memory in GiB.
pub fn totals(vms: &[VmGroup]) -> [u64; 3] {
    let [count, vcpus, mib] = sums(&sizes(vms));
    [count, vcpus, mib.div_ceil(1024)]
}

/// The sizes of the running VMs, smallest first.
fn sizes(vms: &[VmGroup]) -> Vec<Size> {
    let mut counts = BTreeMap::new();
    for vm in vms.iter().filter(|vm| vm.power == Power::Running && vm.count > 0) {
        *counts.entry((vm.memory.assigned(), vm.vcpus, vm.gpu_parts)).or_default() +=
            u64::from(vm.count);
    }
    counts.into_iter().collect()
}

fn sums(sizes: &[Size]) -> [u64; 3] {
    sizes.iter().fold([0; 3], |[all, vcpus, mib], &((memory, cpus, _), count)| {
        let added_mib = memory.times(count).kib().div_ceil(1024);
        [all + count, vcpus.saturating_add(count.saturating_mul(cpus.into())), mib + added_mib]
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::views::start::vm_rows::parse;

    #[test]
    fn many_sizes_keep_their_totals_and_the_largest_vm() {
        let vms = Vec::from_iter((1..=40).map(|gib| VmGroup::new("vm", Memory::from_gib(gib), 2)));
        let rows = rows(&vms);
        assert!(rows.len() <= MAX_ROWS);
        assert_eq!(rows.last().unwrap(), &["1", "40", "2", ""]);
        assert_eq!(totals(&parse(&rows, &[], &mut Default::default())), [40, 80, 820]);
    }
}
