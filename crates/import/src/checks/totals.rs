//! Reconciles each cluster's hosts and VMs with the totals that the export itself reports.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::are;
use headroom_model::model::PlatformId;
use headroom_model::units::Memory;
use headroom_model::update::{VmSource, VmTotals};

use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::problems::{PlanPart, Problems};
use crate::values::names::is_agent_name;

/// The maximum number of vCLS agents in a vSphere cluster. Hosts count them even if the exporting
/// user cannot see them.
const MAX_HIDDEN_AGENTS: u64 = 3;

/// The rows of one cluster.
#[derive(Default, Clone)]
pub(crate) struct ClusterMembers<'a> {
    pub(crate) hosts: Vec<&'a HostRecord>,
    pub(crate) vms: Vec<&'a VmRecord>,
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
            // A host table can be imported by itself. An update then compares the plan's VMs.
            if !self.vms.is_empty() {
                let vms = Vec::from_iter(members.vms.iter().map(|row| &row.vm));
                report(PlanPart::Vms, members.vm_totals().shortfall(&vms, VmSource::Input));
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

    /// The sums of what the hosts report about their VMs.
    pub(crate) fn vm_totals(&self) -> VmTotals {
        let sum = |field: fn(&HostRecord) -> Memory| {
            self.hosts.iter().map(|row| field(row)).fold(Memory::ZERO, Memory::plus)
        };
        // A vSAN witness is a small standalone host that reports no VMs, and uses its memory itself.
        let may_be_witness =
            self.vms.is_empty() && matches!(self.hosts[..], [host] if host.totals.running_only);
        VmTotals {
            vms: self.hosts.iter().map(|row| u64::from(row.totals.vms)).sum(),
            is_running_only: self.hosts.iter().all(|row| row.totals.running_only),
            hidden_agents: self.max_hidden_agents(),
            vm_memory: sum(|row| row.totals.vm_memory),
            allocated_memory: sum(|row| row.totals.allocated_memory),
            used_memory: if may_be_witness {
                Memory::ZERO
            } else {
                sum(|row| row.totals.used_memory)
            },
            host_memory: sum(|row| row.host.memory),
        }
    }
}
