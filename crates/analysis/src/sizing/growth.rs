//! Adds the VMs that a yearly growth rate predicts.
//!
//! The rate is compounded in fixed-point arithmetic, and applied to the count of each VM size.
//!
//! Invariant: existing VMs are unchanged, and the added count, memory and vCPUs are rounded up.

use std::collections::BTreeMap;

use headroom_model::base::problem::Problem;
use headroom_model::base::words::{counted, vms};
use headroom_model::model::bounds::MAX_VMS;
use headroom_model::model::{Plan, VmGroup};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{DiskSpace, Memory, Percent};
use headroom_solver::cluster::sizing::{is_counted, running_memory};

use super::errors::too_many_vms;
use super::exclude::is_platform_vm;
use super::request::Request;
use super::totals::{Totals, push_renamed, total_space};

/// The factor 1 in fixed-point form.
const ONE: u128 = 1_000_000_000;
const GROUP_NAME: &str = "growth1";

/// Grows the VMs, memory, vCPUs and disk space by one factor, and returns a sentence about it.
///
/// Each size gets its whole number of new VMs. The remaining fractions become VMs of their average size.
pub(super) fn grow(plan: &mut Plan, request: &Request) -> Result<Option<String>, Problem> {
    if request.growth == Percent::default() || request.years == 0 {
        return Ok(None);
    }
    let mut factor = ONE;
    for _ in 0..request.years {
        factor = factor * (10_000 + u128::from(request.growth.hundredths())) / 10_000;
        if factor > ONE * u128::from(MAX_VMS) {
            return Err(too_many_vms());
        }
    }
    let (rate, policy) = (factor - ONE, EffectivePolicy::from_plan(plan));
    let mut new_vms_by_size: BTreeMap<(Memory, u32), u128> = BTreeMap::new();
    for vm in plan.vms.iter().filter(|vm| is_counted(&policy, vm) && !is_platform_vm(vm)) {
        let memory = running_memory(&policy, vm).max(vm.memory.assigned());
        *new_vms_by_size.entry((memory, vm.vcpus)).or_default() += u128::from(vm.count) * rate;
    }
    let added = new_vms_by_size.values().sum::<u128>().div_ceil(ONE) as u64;
    if plan.vm_count() + added > MAX_VMS {
        return Err(too_many_vms());
    }
    let per_new_vm = |total: DiskSpace| total.mul_div(rate as u64, ONE as u64 * added.max(1));
    let disk = total_space(&plan.vms, |vm| vm.disk.or(vm.disk_used)).map(per_new_vm);
    let used = total_space(&plan.vms, |vm| vm.disk_used.or(vm.disk)).map(per_new_vm);
    let first_new = plan.vms.len();
    let (mut rest, mut rest_kib, mut rest_vcpus) = (0, 0, 0);
    for (&(memory, vcpus), &scaled_count) in new_vms_by_size.iter().rev() {
        let (count, fraction) = ((scaled_count / ONE) as u32, scaled_count % ONE);
        rest += fraction;
        rest_kib += fraction * u128::from(memory.kib());
        rest_vcpus += fraction * u128::from(vcpus);
        if count > 0 {
            push_renamed(plan, VmGroup { count, ..VmGroup::new(GROUP_NAME, memory, vcpus) });
        }
    }
    let [rest, kib, vcpus] = [rest, rest_kib, rest_vcpus].map(|sum| sum.div_ceil(ONE) as u64);
    Totals::new(rest as u32, vcpus as u32, Memory::from_kib(kib)).add_to(plan, GROUP_NAME);
    for vm in &mut plan.vms[first_new..] {
        (vm.disk, vm.disk_used) = (disk, used.filter(|_| used != disk));
    }
    Ok(Some(format!(
        "Growth of {} a year for {} adds {}, which have no placement rules. Memory, CPU and disk space grow at the same rate.",
        request.growth,
        counted(request.years.into(), "year", "years"),
        vms(added)
    )))
}
