//! Converts resource amounts, and indices of hosts, groups and VMs, for the JSON report.

use headroom_solver::cluster::{Cluster, Dimension, HostIndex, KindIndex, UnitIndex};
use headroom_text::report::words::unit_of_kind;
use serde::Serialize;

use super::Number;

/// An amount of one resource. The name of its only field identifies the resource and the unit.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum Amount {
    /// Memory in MiB.
    MemoryMib(Number),
    /// Virtual CPUs.
    Vcpus(Number),
    /// Guaranteed CPU in MHz.
    CpuReservationMhz(Number),
    /// VM slots.
    Vms(Number),
    /// GPU partitions, or whole GPUs.
    GpuParts(Number),
}

impl Amount {
    /// Converts an amount from the solver's units, such as KiB or thousandths of a vCPU.
    pub(super) fn new(dimension: Dimension, amount: i64) -> Amount {
        match dimension {
            Dimension::Memory => Amount::MemoryMib(Number::mib_of_kib(amount)),
            Dimension::Vcpus => Amount::Vcpus(Number::from_thousandths(amount)),
            Dimension::Megahertz => Amount::CpuReservationMhz(Number::whole(amount)),
            Dimension::Vms => Amount::Vms(Number::whole(amount)),
            Dimension::GpuParts => Amount::GpuParts(Number::whole(amount)),
        }
    }
}

/// The names of hosts.
pub(super) fn host_names(
    cluster: &Cluster,
    hosts: impl IntoIterator<Item = HostIndex>,
) -> Vec<String> {
    hosts.into_iter().map(|host| cluster.host_name(host)).collect()
}

/// The name of an anti-affinity group.
pub(super) fn group_name(cluster: &Cluster, group: u32) -> String {
    let group = cluster.exclusion_groups.get(group as usize);
    group.map(|group| group.name.clone()).unwrap_or_default()
}

/// The name of a VM of this kind, taken from the `preferred` units if possible.
pub(super) fn example_vm(
    cluster: &Cluster,
    kind: KindIndex,
    preferred: &[UnitIndex],
) -> Option<String> {
    unit_of_kind(cluster, kind, preferred)
        .and_then(|unit| cluster.unit(unit).vms.first())
        .map(|vm| cluster.vm_name(*vm))
}
