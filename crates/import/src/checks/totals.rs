//! Reconciles each cluster's hosts and VMs with the totals that the export itself reports.

use crate::base::problem::{Place, Problem};
use crate::base::words::{are, vms};
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::model::{PlatformId, Power};
use crate::problems::{PlanPart, Problems};
use crate::units::Memory;
use crate::values::names::is_agent_name;
use headroom_document::code;

/// An assumption: one VM in this many may start or stop while an export runs.
const DRIFT_DIVISOR: u64 = 100;
/// The maximum number of vCLS agents in a vSphere cluster. Hosts count them even if the exporting
/// user cannot see them.
const MAX_HIDDEN_AGENTS: u64 = 3;

/// The rows of one cluster.
#[derive(Default, Clone)]
struct ClusterMembers<'a> {
    hosts: Vec<&'a HostRecord>,
    vms: Vec<&'a VmRecord>,
}

impl Inventory {
    /// Reports each cluster that lists fewer hosts or VMs than its totals show.
    pub(crate) fn check_totals(&self, problems: &mut Problems) {
        let mut members = vec![ClusterMembers::default(); self.clusters.all.len()];
        for (host, &index) in self.hosts.iter().zip(&self.clusters.host_clusters) {
            if let Some(members) = members.get_mut(index as usize) {
                members.hosts.push(host);
            }
        }
        for (vm, &index) in self.vms.iter().zip(&self.clusters.vm_clusters) {
            if let Some(members) = members.get_mut(index as usize) {
                members.vms.push(vm);
            }
        }
        for (cluster, members) in self.clusters.all.iter().zip(&members) {
            let Some(first_host) = members.hosts.first() else {
                continue;
            };
            let mut report = |half, cause: Option<String>| {
                let Some(cause) = cause else { return };
                let mark = problems.mark();
                let action =
                    "Export again without filters, as a user who can see the whole cluster.";
                problems.push_for(
                    first_host.origin(),
                    Problem::warning(code::INCOMPLETE, Place::Text, cause, action),
                    None,
                );
                problems.attribute_to_part(mark, half);
            };
            // Clusters of different datacenters can match the same records.
            let records = self.cluster_records.iter().filter(|record| {
                record.host_count.is_some() && cluster.matches_reference(&record.cluster)
            });
            report(
                PlanPart::Hosts,
                records
                    .filter_map(|record| record.host_count)
                    .min()
                    .and_then(|count| members.missing_hosts(count)),
            );
            // A host table can be imported by itself.
            if !self.vms.is_empty() {
                report(PlanPart::Vms, members.missing_vms().or_else(|| members.missing_memory()));
            }
        }
    }
}

impl ClusterMembers<'_> {
    /// Returns a message if fewer than `reported` hosts are listed.
    fn missing_hosts(&self, reported: u32) -> Option<String> {
        let listed: u64 = self.hosts.iter().map(|row| u64::from(row.host.count)).sum();
        (listed < reported.into()).then(|| {
            format!(
                "The cluster table reports {reported} hosts, but only {listed} {} listed.",
                are(listed)
            )
        })
    }

    /// How many platform agents the hosts may count although the export omits them.
    fn max_hidden_agents(&self) -> u64 {
        let is_from =
            |platform| self.hosts.iter().all(|row| row.platform.from_format == Some(platform));
        if self.vms.iter().any(|row| is_agent_name(&row.vm.name)) {
            0
        } else if is_from(PlatformId::Vsphere8) {
            MAX_HIDDEN_AGENTS.min(self.hosts.len() as u64)
        } else if is_from(PlatformId::NutanixAhv) {
            // Each host has one controller VM.
            self.hosts.len() as u64
        } else {
            0
        }
    }

    /// Returns a message if the hosts report more VMs than are listed, allowing for drift and
    /// hidden agents.
    fn missing_vms(&self) -> Option<String> {
        let reported: u64 = self.hosts.iter().map(|row| u64::from(row.totals.vms)).sum();
        let running_only = self.hosts.iter().all(|row| row.totals.running_only);
        let counted = self.vms.iter().filter(|row| !running_only || row.vm.power == Power::Running);
        let listed: u64 = counted.map(|row| u64::from(row.vm.count)).sum();
        let agents = if listed > 0 { self.max_hidden_agents() } else { 0 };
        (reported > listed + agents + listed / DRIFT_DIVISOR).then(|| {
            format!(
                "The host table reports {}, but {listed} {} listed.",
                vms(reported),
                are(listed)
            )
        })
    }

    /// Returns a message if the hosts report more assigned or used memory than the listed VMs can
    /// explain.
    fn missing_memory(&self) -> Option<String> {
        let sum = |field: fn(&HostRecord) -> Memory| {
            self.hosts.iter().map(|row| field(row)).fold(Memory::ZERO, Memory::plus)
        };
        let sizes = self.vms.iter().map(|row| row.vm.memory.assigned().times(row.vm.count.into()));
        let listed = sizes.fold(Memory::ZERO, Memory::plus);
        let (assigned, used) = (sum(|row| row.totals.vm_memory), sum(|row| row.totals.used_memory));
        // The gibibyte covers hidden agents.
        let allowance = Memory::from_kib(listed.kib() / DRIFT_DIVISOR).plus(Memory::from_gib(1));
        // Allow a quarter of the hosts' memory for the hypervisor and its storage services.
        let host_overhead = Memory::from_kib(sum(|row| row.host.memory).kib() / 4);
        // A vSAN witness is a small standalone host that reports no VMs, and uses its memory itself.
        let may_be_witness =
            self.vms.is_empty() && matches!(self.hosts[..], [host] if host.totals.running_only);
        let reported = if assigned > listed.plus(allowance) {
            format!("{assigned} of VM memory")
        } else if used > listed.times(2).plus(host_overhead) && !may_be_witness {
            format!("{used} of memory in use")
        } else {
            return None;
        };
        Some(format!("The host table reports {reported}, but the listed VMs have only {listed}."))
    }
}
