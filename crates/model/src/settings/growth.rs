//! Which VMs may be added, and how many?

use super::fields::{Field, Slot, optional, replace};
use super::value::AsValue;
use crate::model::{Plan, ProbeVm};
use crate::units::Memory;

/// A part of the size of a VM that may be added; without any, there is no such size.
macro_rules! size {
    ($probe:ident.$part:ident: $type:ty) => {
        Slot {
            kind: <$type>::KIND,
            get: |plan| plan.$probe.as_ref().map(|size| size.$part.value()),
            set: |plan, value| {
                if value.is_none() {
                    plan.$probe = None;
                    return true;
                }
                let nothing = ProbeVm {
                    memory: Memory::ZERO,
                    vcpus: 0,
                };
                replace(&mut plan.$probe.get_or_insert(nothing).$part, value)
            },
        }
    };
}

/// The settings of what is added to a plan.
pub static GROWTH: &[Field<Plan>] = &[
    Field::new(
        "probe.memoryMib",
        "Memory of the VM to add",
        size!(probe.memory: Memory),
    ),
    Field::new(
        "probe.vcpus",
        "vCPUs of the VM to add",
        size!(probe.vcpus: u32),
    ),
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
    optional!(Plan, growth_per_month: "growthPercentPerMonth", "Growth in a month")
        .most(10_000, 1027),
];
