//! The number of VMs that can be added with no other change, while every check still passes.
//!
//! Each goes to the eligible host with the most free memory. The count does not depend on the effort of the assessment, so every output has the same number.
//!
//! Invariant: every check passes with the reported number of VMs added, and with each smaller one.

use std::collections::BTreeMap;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::addition::HeadroomLimit;
use headroom_assess::assess::checks::cpu::{vcpus_and_cores, vcpus_by_load};
use headroom_assess::assess::checks::{Check, OneMore};
use headroom_model::base::code;
use headroom_model::edit::copies::{CopiedDemands, like_present_vms};
use headroom_model::model::{CheckKind, DiskBudget, FailureUnit, Plan, ProbeVm, Scheduler};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{CpuRatio, Percent};
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, probe_vm};
use headroom_solver::survival::slack::{max_failed_hosts, sum_of_largest};

use super::recommendation::Change;
use crate::capacity::memory_sum::MemorySum;

/// The VMs that can be added with no other change.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct VerifiedHeadroom {
    /// The size of each VM.
    pub size: ProbeVm,
    /// The GPUs of each VM. `None` if no VM of the plan needs one.
    pub gpus: Option<u32>,
    /// The reservations and labels of each VM.
    pub demands: CopiedDemands,
    /// The number of VMs.
    pub vms: u32,
    /// The check that does not pass with one more VM, if one was found.
    pub limit: Option<Check>,
    /// Whether that check only ran out of steps, so that more VMs may fit.
    pub is_over_budget: bool,
    /// The share of memory in use after the target failures, with these VMs added.
    pub memory_percent: Option<u64>,
    /// Whether the space for their disks was checked.
    pub checks_disk_space: bool,
    cause: Option<HeadroomLimit>,
    disk_budget: Option<DiskBudget>,
    first_host: Option<String>,
    one_more: Option<OneMore>,
    spare_vms: u32,
    has_one_size: bool,
    fills_every_host: bool,
    target: u32,
    failure_unit: FailureUnit,
    shares_disk_space: bool,
    cpu_targets: (Option<CpuRatio>, Option<Percent>),
    scheduler: Scheduler,
    is_default_scheduler: bool,
}

impl VerifiedHeadroom {
    /// Computes the headroom of a cluster. Returns `None` unless every check currently passes.
    pub fn new(plan: &Plan, assessment: &Assessment) -> Option<VerifiedHeadroom> {
        let count = || assessment.additions_up_to(plan, u32::MAX);
        let recovers = assessment.summary().status.recovers();
        recovers.then(|| VerifiedHeadroom::from_count(plan, assessment, count()))
    }

    /// Explains a headroom that has been counted.
    pub(crate) fn from_count(plan: &Plan, assessment: &Assessment, vms: u32) -> VerifiedHeadroom {
        let cause = assessment.limit_beyond(plan, vms);
        let cluster = &assessment.cluster;
        let (sum, each_kib) = (
            MemorySum::new(assessment),
            cluster.kind(cluster.probe).running.demand[Dimension::Memory].max(1),
        );
        // The plan's own margins hold on any host.
        let is_by_host = matches!(&cause, Some(HeadroomLimit::Check(check) | HeadroomLimit::OverBudget(check))
            if matches!(check.kind, CheckKind::Capacity | CheckKind::Restart));
        let one_more = (vms == 0 && is_by_host && assessment.max_additions(plan) > 0)
            .then(|| assessment.one_more());
        let size = probe_vm(plan, &EffectivePolicy::from_plan(plan));
        let (vcpus, cores) = vcpus_and_cores(plan, cluster);
        let vcpus = vcpus + (u64::from(vms) + 1) * u64::from(size.vcpus);
        let exceeds_ratio =
            |ratio: &CpuRatio| vcpus * 1000 > cores.saturating_mul(ratio.thousandths());
        let exceeds_load =
            |_: &Percent| vcpus_by_load(plan, cluster).is_some_and(|max| vcpus > max);
        let has_one_size =
            cluster.vms.iter().all(|vm| vm.claim.demand[Dimension::Memory] == each_kib);
        let added = like_present_vms(plan, size);
        VerifiedHeadroom {
            gpus: plan.needs_gpus().then_some(added.gpu_parts),
            demands: CopiedDemands::new(plan, &added),
            cpu_targets: (
                plan.policy.vcpu_target.filter(exceeds_ratio),
                plan.policy.cpu_target.filter(exceeds_load),
            ),
            scheduler: assessment.simulator.effective.scheduler,
            is_default_scheduler: !assessment.simulator.effective.is_stated,
            target: assessment.target(),
            failure_unit: cluster.failure_unit,
            first_host: match one_more {
                Some(OneMore::OnHost(host)) => Some(cluster.host_label(host)),
                _ => None,
            },
            one_more,
            size,
            vms,
            limit: match &cause {
                Some(HeadroomLimit::Check(check) | HeadroomLimit::OverBudget(check)) => {
                    Some(check.clone())
                }
                _ => None,
            },
            is_over_budget: matches!(cause, None | Some(HeadroomLimit::OverBudget(_))),
            memory_percent: sum.percent_with(each_kib * i64::from(vms)),
            spare_vms: u32::try_from(sum.spare().kib() / each_kib as u64).unwrap_or(u32::MAX),
            has_one_size,
            fills_every_host: has_one_size
                && max_equal_vms(cluster, each_kib) <= cluster.vms.len() as i64 + i64::from(vms),
            checks_disk_space: assessment.checks_disk_space(),
            disk_budget: cluster.disk_budget,
            shares_disk_space: plan
                .import_notes
                .iter()
                .any(|note| note.code == Some(code::SHARED_DATASTORE.into())),
            cause,
        }
    }

    /// The plan's targets for the vCPUs per core and for the CPU load, if one more VM exceeds them.
    pub fn limiting_cpu_targets(&self) -> (Option<CpuRatio>, Option<Percent>) {
        self.cpu_targets
    }

    /// What one more VM would exceed. `None` if the count ended early.
    pub fn cause(&self) -> Option<&HeadroomLimit> {
        self.cause.as_ref()
    }

    /// The number and the unit of the failures that the cluster still tolerates.
    pub fn target(&self) -> (u32, FailureUnit) {
        (self.target, self.failure_unit)
    }

    /// The scheduler that restarts the VMs, and whether it is only the platform's default.
    pub fn scheduler(&self) -> (Scheduler, bool) {
        (self.scheduler, self.is_default_scheduler)
    }

    /// The VMs that the spare memory holds, as one sum.
    pub fn spare_vms(&self) -> u32 {
        self.spare_vms
    }

    /// Whether all VMs have the memory of the new ones, so that their order makes no difference.
    pub fn has_one_size(&self) -> bool {
        self.has_one_size
    }

    /// Whether VMs of one size then fill every host after a failure, so that no scheduler would do better.
    pub fn fills_every_host(&self) -> bool {
        self.fills_every_host
    }

    /// Whether the spare memory holds over twice as many VMs, and at least three more.
    pub fn is_far_below_spare(&self) -> bool {
        self.spare_vms > (2 * self.vms).max(self.vms + 2)
    }

    /// The large VM that would find no host with one more.
    pub fn limiting_vm(&self) -> Option<&str> {
        let vm = self.limit.as_ref()?.vm.as_ref()?;
        vm.is_large.then_some(&vm.name)
    }

    /// The host that can take one VM, if the one with the most free memory cannot.
    pub fn first_host(&self) -> Option<&str> {
        self.first_host.as_deref()
    }

    /// Whether one VM can be added only if all VMs are spread evenly again.
    pub fn needs_spreading(&self) -> bool {
        self.one_more == Some(OneMore::AfterSpreading)
    }

    /// Whether one VM can be added to the emptiest host, although a new even spread fails with it.
    pub fn needs_same_spread(&self) -> bool {
        self.one_more == Some(OneMore::OnEmptiestHost)
    }

    /// The measured disk space, if it allows no more than these VMs.
    pub fn limiting_space(&self) -> Option<DiskBudget> {
        self.disk_budget.filter(|budget| budget.more_vms() <= self.vms)
    }

    /// Whether another cluster counts some of that space too.
    pub fn shares_disk_space(&self) -> bool {
        self.shares_disk_space
    }

    /// The changes that add these VMs.
    pub fn changes(&self) -> Vec<Change> {
        additions(self.size, self.vms)
    }
}

/// More VMs than the headroom, on hosts that were chosen for them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChosenHosts {
    hosts: Vec<(HostIndex, u32)>,
}

impl ChosenHosts {
    pub(crate) fn new(plan: &Plan, assessment: &Assessment, headroom: u32) -> Option<ChosenHosts> {
        let mut counts = BTreeMap::new();
        for host in assessment.choose_hosts(plan, headroom)? {
            *counts.entry(host).or_default() += 1;
        }
        Some(ChosenHosts { hosts: counts.into_iter().collect() })
    }

    /// The number of new VMs.
    pub fn vms(&self) -> u32 {
        self.hosts.iter().map(|(_, vms)| vms).sum()
    }

    /// Each host that gets VMs, with their number.
    pub fn hosts(&self) -> &[(HostIndex, u32)] {
        &self.hosts
    }
}

fn additions(size: ProbeVm, count: u32) -> Vec<Change> {
    let memory_mib = u32::try_from(size.memory.kib().div_ceil(1024)).unwrap_or(u32::MAX);
    Vec::from_iter((count > 0).then_some(Change::AddVms {
        count,
        memory_mib,
        vcpus: size.vcpus,
        gpus: None,
    }))
}

/// How many VMs of this size the hosts can run after the largest failure.
fn max_equal_vms(cluster: &Cluster, each_kib: i64) -> i64 {
    let count = |host| cluster.host(host).capacity[Dimension::Memory] / each_kib;
    let counts = Vec::from_iter(cluster.hosts_in_service().map(count));
    let failed_hosts = max_failed_hosts(cluster, cluster.failures as usize);
    counts.iter().sum::<i64>() - sum_of_largest(counts, failed_hosts)
}
