//! Per-VM memory overhead, from the vendors' tables and formulas.

use super::Fact;
use crate::units::Memory;

/// The overhead table of vSphere 6.5. Each row has a VM's memory in MiB, and its overhead in
/// hundredths of a MiB for 1, 2, 4 and 8 vCPUs.
const VSPHERE_65: [(u64, [u64; 4]); 4] = [
    (256, [2029, 2428, 3223, 4816]),
    (1024, [2590, 2991, 3786, 5382]),
    (4096, [4864, 5272, 6067, 7678]),
    (16384, [13962, 14398, 15193, 16860]),
];

/// Interpolates [`VSPHERE_65`] bilinearly, and rounds up to a KiB.
///
/// More vCPUs or memory than the table covers are extrapolated with the slope of its last segment.
pub(super) fn vsphere_65(memory: Memory, vcpus: u32) -> Memory {
    let mib = memory.kib().div_ceil(1 << 10);
    let row =
        VSPHERE_65.windows(2).position(|pair| mib <= pair[1].0).unwrap_or(VSPHERE_65.len() - 2);
    let (low, high) = (VSPHERE_65[row], VSPHERE_65[row + 1]);
    let overhead_in_row = |overheads: &[u64; 4]| interpolate_vcpus(overheads, vcpus.max(1));
    let (low_value, high_value) = (overhead_in_row(&low.1), overhead_in_row(&high.1));
    // A VM smaller than the first row has the overhead of that row.
    let offset = u128::from(mib.max(low.0) - low.0);
    let row_distance = u128::from(high.0 - low.0);
    let rise = u128::from(high_value - low_value.min(high_value));
    let hundredths = u128::from(low_value) + (offset * rise).div_ceil(row_distance);
    Memory::from_kib((hundredths * 1024).div_ceil(100).min(u128::from(u64::MAX)) as u64)
}

/// Interpolates linearly within one row of [`VSPHERE_65`].
fn interpolate_vcpus(overheads: &[u64; 4], vcpus: u32) -> u64 {
    const VCPU_COLUMNS: [u32; 4] = [1, 2, 4, 8];
    let column =
        VCPU_COLUMNS.windows(2).position(|pair| vcpus <= pair[1]).unwrap_or(VCPU_COLUMNS.len() - 2);
    let (from, to) = (u64::from(VCPU_COLUMNS[column]), u64::from(VCPU_COLUMNS[column + 1]));
    let offset = u64::from(vcpus) - from.min(u64::from(vcpus));
    overheads[column] + (offset * (overheads[column + 1] - overheads[column])).div_ceil(to - from)
}

/// The overhead of an HVM guest by xapi's formula: 2 MiB + shadow memory + 38 pages per vCPU.
///
/// Shadow memory is 256 pages per vCPU plus 2 pages per MiB of VM memory, and at least 1 MiB. A
/// page is 4 KiB, and each term is rounded up to a MiB.
pub(super) fn xapi_hvm(memory: Memory, vcpus: u32) -> Memory {
    let vcpus = u64::from(vcpus);
    let mib = memory.kib().div_ceil(1 << 10);
    let pages_to_mib = |pages: u64| pages.saturating_mul(4).div_ceil(1 << 10);
    let shadow = pages_to_mib((256 * vcpus).saturating_add(mib.saturating_mul(2))).max(1);
    Memory::from_mib(2 + shadow + pages_to_mib(38 * vcpus))
}

/// The pods other than VMs on a node of KubeVirt, if an inventory has not counted them.
pub const ASSUMED_OTHER_PODS: Fact<u32> = Fact::unverified(
    50,
    "assumption: Harvester's manual shows 36 and 70 pods on two management nodes",
);

/// The memory that KubeVirt's `GetMemoryOverhead` adds to the pod of a default x86 VM: 220 MiB for
/// processes, 32 MiB for video, 8 MiB for the I/O thread and for each vCPU, and the page tables.
/// The container for the console log requests another 35 MB.
pub fn kubevirt(memory: Memory, vcpus: u32) -> Memory {
    const CONSOLE_LOG: Memory = Memory::from_kib(35_000_000_u64.div_ceil(1024));
    let page_tables = Memory::from_kib(memory.kib().div_ceil(512));
    Memory::from_mib(260 + 8 * u64::from(vcpus)).plus(page_tables).plus(CONSOLE_LOG)
}
