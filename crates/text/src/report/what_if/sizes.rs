//! Describes the VMs of a typed cluster by size, because their names exist only in the plan.

use headroom_assess::assess::checks::words::generated_size;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::{list, vms};
use headroom_model::model::Plan;
use headroom_model::units::Memory;

/// For example, `5 VMs of 8 GiB and 1 VM of 32 GiB`. `None` unless each name is generated, and
/// no other group of VMs has its size.
pub(super) fn by_size(plan: &Plan, names: &[String]) -> Option<String> {
    let size = |name: &String| {
        let gib = generated_size(name)?;
        let memory = Memory::from_gib(gib);
        let mut groups = plan.vms.iter().filter(|vm| vm.memory.assigned() == memory);
        (generated_size(&groups.next()?.name) == Some(gib) && groups.next().is_none())
            .then_some(memory)
    };
    let mut sizes: Vec<Memory> = names.iter().map(size).collect::<Option<_>>()?;
    sort_by_key(&mut sizes, |size| *size);
    let runs = sizes.chunk_by(PartialEq::eq);
    Some(list(runs.map(|run| format!("{} of {}", vms(run.len() as u64), run[0])), usize::MAX))
}
