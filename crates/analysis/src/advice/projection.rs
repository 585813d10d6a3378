//! Adds the VMs of some months of growth to a plan.
//!
//! New VMs are assumed to be copies of existing ones, chosen by a low-discrepancy sequence. The
//! j-th copies the VM whose relative position is the fractional part of j times the golden ratio.
//!
//! Invariant: each month contains the VMs of the previous one, and approximates the plan's mix of
//! VMs.

use crate::model::bounds::MAX_VMS;
use crate::model::{Plan, VmGroup};
use crate::units::Percent;

/// The length of a forecast: ten years.
pub const MAX_MONTHS: u32 = 120;

/// The number of VMs that compound growth adds to `vms` in this time, rounded down.
pub fn added_vms(vms: u64, per_month: Percent, months: u32) -> u64 {
    // Fixed-point arithmetic with 64 fractional bits.
    const ONE: u128 = 1 << 64;
    const HUNDRED_PERCENT: u128 = 10_000;
    let factor = HUNDRED_PERCENT + u128::from(per_month.hundredths().min(1 << 20));
    let mut compounded = ONE;
    for _ in 0..months {
        // Round up, so that a rounding error cannot turn an exact VM count into one less.
        compounded = (compounded * factor).div_ceil(HUNDRED_PERCENT);
        // Saturate beyond the size of any valid plan.
        compounded = compounded.min(ONE << 18);
    }
    let added = u128::from(vms.min(MAX_VMS)) * (compounded - ONE);
    (added >> 64) as u64
}

/// The plan after some months of growth.
pub fn grown(plan: &Plan, per_month: Percent, months: u32) -> Plan {
    let added = added_vms(plan.vm_count(), per_month, months);
    let mut grown = plan.clone();
    grown.pin_cpu_load();
    for (group, count) in plan.vms.iter().zip(copies_per_group(plan, added)) {
        if count > 0 {
            grown.vms.push(copy_group(group, count));
        }
    }
    grown
}

/// For each VM group, how many of the first `added` new VMs are copies of its members.
fn copies_per_group(plan: &Plan, added: u64) -> Vec<u32> {
    // The fractional part of the golden ratio, in parts of 2^64.
    const GOLDEN: u64 = 0x9E37_79B9_7F4A_7C15;
    let vms = plan.vm_count();
    let mut group_ends = Vec::with_capacity(plan.vms.len());
    let mut end = 0;
    for group in &plan.vms {
        end += u64::from(group.count);
        group_ends.push(end);
    }
    let mut copies = vec![0; plan.vms.len()];
    for number in 1..=added {
        let fraction = GOLDEN.wrapping_mul(number);
        let vm = ((u128::from(fraction) * u128::from(vms)) >> 64) as u64;
        let group = group_ends.partition_point(|end| *end <= vm);
        if let Some(count) = copies.get_mut(group) {
            *count += 1;
        }
    }
    copies
}

/// Copies of a group's VMs with the same size, permitted hosts and restart behavior, but without
/// placement rules or a binding to a host.
fn copy_group(group: &VmGroup, count: u32) -> VmGroup {
    VmGroup {
        name: format!("further {}", group.name),
        count,
        highly_available: group.highly_available && !group.host_bound,
        current_hosts: Vec::new(),
        anti_affinity: None,
        affinity: None,
        rules: Vec::new(),
        ids: Vec::new(),
        host_bound: false,
        ..group.clone()
    }
}
