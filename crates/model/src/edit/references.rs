//! Lists the fields that refer to a host, rule or location by name.

use crate::model::{Plan, VmGroup, WitnessPlace};

/// The host names in a VM group.
pub fn hosts(vm: &mut VmGroup) -> impl Iterator<Item = &mut String> {
    [
        &mut vm.current_hosts,
        &mut vm.possible_owners,
        &mut vm.preferred_owners,
        &mut vm.copies_on,
        &mut vm.storage_hosts,
    ]
    .into_iter()
    .flatten()
}

/// The rule names in a VM group.
pub fn rules(vm: &mut VmGroup) -> impl Iterator<Item = &mut String> {
    vm.anti_affinity
        .iter_mut()
        .chain(&mut vm.affinity)
        .chain(&mut vm.rules)
}

/// The locations of the witness and the storage. Each names either a fault domain or a single host.
pub fn locations(plan: &mut Plan) -> impl Iterator<Item = &mut String> {
    [&mut plan.policy.witness_place, &mut plan.storage.place]
        .into_iter()
        .chain(plan.pools.iter_mut().map(|pool| &mut pool.place))
        .filter_map(|location| match location {
            Some(WitnessPlace::FaultDomain(name)) => Some(name),
            Some(WitnessPlace::Elsewhere) | None => None,
        })
}
