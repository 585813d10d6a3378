//! Finds the measurement that would narrow the range of a live migration's total time most.
//!
//! Each input that still has its default is pinned to its likely value, as if it had been measured,
//! and the range is sampled again.
//!
//! Invariant: an input is suggested only if pinning it narrows the range, or if the range has no
//! upper bound to compare with.

use headroom_model::model::VmGroup;
use headroom_model::settings::Origin;

use crate::ranges::{self, Range, UncertainInput};
use crate::{Environment, VmInputs};

/// The inputs that an administrator can measure. Those that decide convergence come first.
const MEASURABLE: [UncertainInput; 6] = [
    UncertainInput::DirtyRate,
    UncertainInput::Share,
    UncertainInput::WorkingSet,
    UncertainInput::MemoryInUse,
    UncertainInput::Orchestration,
    UncertainInput::Storage,
];
/// A measurement is worthwhile if it leaves at most this share of the range's width.
const MAX_REMAINING: f64 = 0.98;

/// The input to measure next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Narrowing {
    /// The input. [`UncertainInput::Share`] is the network throughput.
    pub input: UncertainInput,
    /// The total time if the measurement confirms the default. `None` if the migration then does not converge.
    pub total: Option<Range>,
}

/// The best input to measure. `None` if there is no live migration, or no measurement would help.
pub fn best(environment: &Environment, vm: &VmGroup) -> Option<Narrowing> {
    let inputs = VmInputs::from_group(vm, environment.platform.id);
    environment.live(&inputs)?;
    let candidates = MEASURABLE.into_iter().filter_map(|input| {
        let (mut environment, mut vm) = (*environment, vm.clone());
        pin_input(input, &inputs, &mut environment, &mut vm)?;
        let total = ranges::live(&environment, &vm).map(|live| live.total);
        Some(Narrowing { input, total })
    });
    let best = candidates.min_by(|a, b| width(a.total).total_cmp(&width(b.total)))?;
    let current_width = width(ranges::live(environment, vm).map(|live| live.total));
    let cannot_help = best.input == UncertainInput::Orchestration && current_width.is_infinite();
    (width(best.total) <= MAX_REMAINING * current_width && !cannot_help).then_some(best)
}

/// Pins an input to its likely value. Returns `None` if it is already specified or does not apply.
fn pin_input(
    input: UncertainInput,
    likely: &VmInputs,
    environment: &mut Environment,
    vm: &mut VmGroup,
) -> Option<()> {
    let has_disk_copy = environment.disk_copy(likely, 1).is_some();
    let storage = &mut environment.storage;
    let (network, workload) = (&mut environment.network, &mut vm.workload);
    match input {
        UncertainInput::DirtyRate if workload.dirty_rate.is_none() => {
            workload.dirty_rate = Some(likely.writer.rate)
        }
        UncertainInput::WorkingSet if workload.working_set.is_none() => {
            workload.working_set = Some(likely.writer.working_set)
        }
        UncertainInput::MemoryInUse if vm.memory_in_use.is_none() => {
            vm.memory_in_use = Some(likely.in_use)
        }
        UncertainInput::Share if network.stream_limit.is_default() => {
            network.stream_limit.origin = Origin::Pinned
        }
        UncertainInput::Orchestration if network.setup.is_default() => {
            network.setup.origin = Origin::Pinned
        }
        UncertainInput::Storage if has_disk_copy && storage.write.is_default() => {
            (storage.read.origin, storage.write.origin) = (Origin::Pinned, Origin::Pinned)
        }
        _ => return None,
    }
    Some(())
}

/// The ratio of a range's ends, which is infinite if the migration may not converge.
fn width(range: Option<Range>) -> f64 {
    range.and_then(|range| Some(range.high?.div_duration_f64(range.low))).unwrap_or(f64::INFINITY)
}
