//! Reconciles each cluster's hosts and VMs with the totals that the export itself reports.

use crate::base::problem::{Place, Problem};
use crate::base::words::{are, vms};
use crate::cells::states::Held;
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::model::{PlatformId, Power};
use crate::problems::{Half, Problems};
use crate::units::Memory;
use headroom_document::code;

/// An assumption: one VM in this many may start or stop while an export runs.
const DRIFT: u64 = 100;
/// The most vCLS agents of a vSphere cluster. Hosts count them even if the exporting user cannot see them.
const MAX_HIDDEN_AGENTS: u64 = 3;

/// The rows of one cluster.
#[derive(Default, Clone)]
struct Members<'a> {
    hosts: Vec<&'a HostRecord>,
    vms: Vec<&'a VmRecord>,
}

impl Inventory {
    /// Reports each cluster that lists fewer hosts or VMs than its totals show.
    pub(crate) fn check_totals(&self, problems: &mut Problems) {
        let mut members = vec![Members::default(); self.clusters.all.len()];
        for (host, &index) in self.hosts.iter().zip(&self.clusters.of_hosts) {
            if let Some(members) = members.get_mut(index as usize) {
                members.hosts.push(host);
            }
        }
        for (vm, &index) in self.vms.iter().zip(&self.clusters.of_vms) {
            if let Some(members) = members.get_mut(index as usize) {
                members.vms.push(vm);
            }
        }
        for (cluster, members) in self.clusters.all.iter().zip(&members) {
            let Some(first) = members.hosts.first() else {
                continue;
            };
            let mut report = |half, cause: Option<String>| {
                let Some(cause) = cause else { return };
                let mark = problems.mark();
                let action =
                    "Export again without filters, as a user who can see the whole cluster.";
                problems.push_for(
                    first.origin(),
                    Problem::warning(code::INCOMPLETE, Place::Text, cause, action),
                    None,
                );
                problems.attribute_to_half(mark, half);
            };
            // Clusters of different datacenters can match the same records.
            let records = self
                .cluster_records
                .iter()
                .filter(|one| one.host_count.is_some() && cluster.is_meant_by(&one.cluster));
            report(
                Half::Hosts,
                records
                    .filter_map(|one| one.host_count)
                    .min()
                    .and_then(|count| members.missing_hosts(count)),
            );
            // A host table can be imported by itself.
            if !self.vms.is_empty() {
                report(
                    Half::Vms,
                    members.missing_vms().or_else(|| members.missing_memory()),
                );
            }
        }
    }
}

impl Members<'_> {
    fn missing_hosts(&self, reported: u32) -> Option<String> {
        let listed: u64 = self.hosts.iter().map(|row| u64::from(row.host.count)).sum();
        (listed < reported.into()).then(|| {
            format!(
                "The cluster table reports {reported} hosts, but only {listed} {} listed.",
                are(listed)
            )
        })
    }

    fn missing_vms(&self) -> Option<String> {
        let reported: u64 = self.hosts.iter().map(|row| u64::from(row.totals.vms)).sum();
        let are_running = self.hosts.iter().all(|row| row.totals.are_running);
        let counted = self
            .vms
            .iter()
            .filter(|row| !are_running || row.vm.power == Power::Running);
        let listed: u64 = counted.map(|row| u64::from(row.vm.count)).sum();
        let may_hide_agents = listed > 0
            && self
                .hosts
                .iter()
                .all(|row| row.platform.of_format == Some(PlatformId::Vsphere8))
            && self.vms.iter().all(|row| row.held != Some(Held::Agent));
        let agents = if may_hide_agents {
            MAX_HIDDEN_AGENTS.min(self.hosts.len() as u64)
        } else {
            0
        };
        (reported > listed + agents + listed / DRIFT).then(|| {
            format!(
                "The host table reports {}, but {listed} {} listed.",
                vms(reported),
                are(listed)
            )
        })
    }

    fn missing_memory(&self) -> Option<String> {
        let sum = |of: fn(&HostRecord) -> Memory| {
            self.hosts
                .iter()
                .map(|row| of(row))
                .fold(Memory::ZERO, Memory::plus)
        };
        let sizes = self
            .vms
            .iter()
            .map(|row| row.vm.memory.assigned().times(row.vm.count.into()));
        let listed = sizes.fold(Memory::ZERO, Memory::plus);
        let (assigned, used) = (
            sum(|row| row.totals.vm_memory),
            sum(|row| row.totals.used_memory),
        );
        // The gibibyte covers hidden agents.
        let allowance = Memory::from_kib(listed.kib() / DRIFT).plus(Memory::from_gib(1));
        // Hypervisors use some memory, and keep more for their storage.
        let of_hosts = Memory::from_kib(sum(|row| row.host.memory).kib() / 4);
        let reported = if assigned > listed.plus(allowance) {
            format!("{assigned} of VM memory")
        } else if used > listed.times(2).plus(of_hosts) {
            format!("{used} of memory in use")
        } else {
            return None;
        };
        Some(format!(
            "The host table reports {reported}, but the listed VMs have only {listed}."
        ))
    }
}
