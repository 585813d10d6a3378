//! The fields for the size of added VMs and the growth rate.

use super::fields::{Accessor, Field, optional, set_required};
use super::value::AsValue;
use crate::base::code;
use crate::model::{Plan, ProbeVm};
use crate::units::Memory;

/// Builds the accessor for one dimension of a probe VM. Clearing it removes the probe.
macro_rules! size {
    ($probe:ident.$part:ident: $type:ty) => {
        Accessor {
            kind: <$type>::KIND,
            get: |plan| plan.$probe.as_ref().map(|size| size.$part.value()),
            set: |plan, value| {
                if value.is_none() {
                    plan.$probe = None;
                    return true;
                }
                let empty_probe = ProbeVm { memory: Memory::ZERO, vcpus: 0 };
                set_required(&mut plan.$probe.get_or_insert(empty_probe).$part, value)
            },
        }
    };
}

/// The fields for the probe VMs and the growth rate.
pub static GROWTH: &[Field<Plan>] = &[
    Field::new("probe.memoryMib", "Memory of the VM to add", size!(probe.memory: Memory)),
    Field::new("probe.vcpus", "vCPUs of the VM to add", size!(probe.vcpus: u32)),
    Field::new(
        "secondProbe.memoryMib",
        "Memory of the second VM to add",
        size!(second_probe.memory: Memory),
    ),
    Field::new(
        "secondProbe.vcpus",
        "vCPUs of the second VM to add",
        size!(second_probe.vcpus: u32),
    ),
    optional!(Plan, growth_per_month: "growthPercentPerMonth", "Growth per month")
        .max(10_000, code::INVALID_GROWTH),
];
