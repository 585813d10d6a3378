//! Derives the reserve of a host that is resized, added or bought from that of a present host.
//!
//! An entered or measured reserve changes by as much as the default does between the two hosts.
//!
//! Invariant: a new host of today's size never reserves less than any of today's.

use std::cmp::Reverse;

use crate::model::{HostGroup, Plan};
use crate::settings::host::host_reserve;
use crate::units::Memory;

/// A reserve under this fraction of the default is taken to be fixed. No measurement is that low.
const FIXED_RESERVE_DIVISOR: u64 = 3;

/// The reserve of `host` in `plan`, if it follows that of `old` in `source`. `None` selects the default.
pub fn derived_reserve(
    (source, old): (&Plan, &HostGroup),
    plan: &Plan,
    host: &HostGroup,
) -> Option<Memory> {
    let reserve = old.reserve?;
    let default = |plan: &Plan, host: &HostGroup, memory: Memory| {
        host_reserve(plan, &HostGroup { memory, reserve: None, ..host.clone() }).value
    };
    let old_memory = if gib_apart(old, host) == 0 { host.memory } else { old.memory };
    let (old_default, new_default) =
        (default(source, old, old_memory), default(plan, host, host.memory));
    let hypervisor = source.platform_facts().reserve_of(old.memory, Memory::ZERO);
    let derived = if new_default == old_default || reserve.times(FIXED_RESERVE_DIVISOR) < hypervisor
    {
        reserve
    } else {
        let changed = reserve.plus(new_default).minus(old_default).max(reserve.min(new_default));
        Memory::from_mib(changed.kib().div_ceil(1024))
    };
    Some(derived).filter(|reserve| *reserve < host.memory)
}

/// The reserve of a new host in `plan`. It follows the highest reserve among the hosts of the nearest
/// size in `sources`, which must run the same software.
pub fn new_host_reserve<'a>(
    sources: impl IntoIterator<Item = &'a Plan>,
    plan: &Plan,
    host: &HostGroup,
) -> Option<Memory> {
    let present =
        sources.into_iter().flat_map(|source| source.hosts.iter().map(move |old| (source, old)));
    let present =
        Vec::from_iter(present.filter(|(_, old)| old.count > 0 && old.memory > Memory::ZERO));
    if present.iter().all(|(_, old)| old.reserve.is_none()) {
        return None;
    }
    let nearest = present.into_iter().min_by_key(|(source, old)| {
        let reserve = old.reserve.unwrap_or_else(|| host_reserve(source, old).value);
        (gib_apart(old, host), Reverse(reserve))
    });
    derived_reserve(nearest?, plan, host)
}

/// The difference in whole GiB, because equal hosts report slightly different amounts.
fn gib_apart(one: &HostGroup, other: &HostGroup) -> u64 {
    (one.memory.gib() - other.memory.gib()).abs().round() as u64
}
