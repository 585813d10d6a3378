//! Extracts the VMs of existing clusters, without anything that refers to their hosts.

use std::collections::{BTreeMap, BTreeSet};

use super::errors::{invalid, named_vms, no_vms};
use super::request::{HostModel, Request};
use super::search::Found;
use crate::assess::checks::cpu::MAX_VCPUS_PER_CORE;
use crate::base::problem::Problem;
use crate::base::words::{counted, vms};
use crate::cluster::sizing::counts;
use crate::model::bounds::MAX_VMS;
use crate::model::{
    CheckKind, FailoverPolicy, FailureUnit, HostGroup, ImportNote, NoteResult, Plan, PlatformId,
    Power, Protection, RuleKind, StorageKind, VmGroup, VmMemory, fresh_name, member_name,
};
use crate::settings::PolicyInForce;
use crate::units::{Megahertz, Memory, Percent};

/// The VMs to size for.
pub(super) struct Workload {
    /// A plan without hosts, on the platform of the first source.
    pub plan: Plan,
    /// The import notes about VMs or rules that are missing from the sources.
    gaps: Vec<ImportNote>,
    pub assumptions: Vec<String>,
}

pub(super) fn extract(sources: &[Plan], request: &Request) -> Result<Workload, Problem> {
    let first = sources.first().ok_or_else(no_vms)?;
    let mut plan = Plan::empty("New cluster", first.platform);
    plan.policy = demand_policy(&first.policy, request);
    plan.platform_version = first.effective_version();
    plan.costs.processors = first.costs.processors;
    if let Some(kind) = first
        .storage
        .kind
        .filter(|kind| *kind != StorageKind::Replicated)
    {
        (plan.storage.kind, plan.storage.drives) = (Some(kind), first.storage.drives);
        plan.storage.protection = first.storage.protection;
    }
    for (number, source) in (1u32..).zip(sources) {
        add_vms(&mut plan, source, (sources.len() > 1).then_some(number));
    }
    if plan.vm_count() > MAX_VMS {
        return Err(too_many());
    }
    let policy = PolicyInForce::of(&plan);
    let skipped = plan.vms.iter().filter(|vm| !counts(&policy, vm));
    let skipped: u64 = skipped.map(|vm| u64::from(vm.count)).sum();
    plan.vms.retain(|vm| vm.count > 0 && counts(&policy, vm));
    if plan.vms.is_empty() {
        return Err(no_vms());
    }
    let mut assumptions = ignored(sources, skipped);
    if !plan.vms.iter().any(VmGroup::restarts) {
        for vm in &mut plan.vms {
            (vm.highly_available, vm.priority) = (true, Default::default());
        }
        assumptions.push(
            "No VM is protected by HA today. All are protected in the new cluster.".to_owned(),
        );
    }
    assumptions.extend(carry_cpu_load(&mut plan, sources));
    assumptions.extend(grow(&mut plan, request)?);
    assumptions.extend(policy_assumptions(&plan, request));
    let notes = sources.iter().flat_map(|source| &source.import_notes);
    let is_gap = |note: &&ImportNote| {
        matches!(note.check, CheckKind::Inventory | CheckKind::Rules)
            && note.result == NoteResult::Unread
    };
    let gaps: Vec<ImportNote> = notes.filter(is_gap).cloned().collect();
    if !gaps.is_empty() {
        assumptions.push(
            "Some rows or rules of the inventory could not be read. They may need more hosts, and a saved \
             plan stays unconfirmed until you resolve its import notes."
                .to_owned(),
        );
    }
    Ok(Workload {
        plan,
        gaps,
        assumptions,
    })
}

/// Adds up the measured CPU load of the sources. The VMs of a source without one get the average.
fn carry_cpu_load(plan: &mut Plan, sources: &[Plan]) -> Option<String> {
    let (mut load, mut vcpus) = (0_u64, 0_u64);
    for source in sources {
        let running = source.running_vcpus();
        if let Some(own) = source.cpu_load_of(running) {
            (load, vcpus) = (
                load.saturating_add(own.mhz()),
                vcpus.saturating_add(running),
            );
        }
    }
    let each = load.checked_div(vcpus)?;
    let is_peak = sources
        .iter()
        .all(|source| source.policy.cpu_load_is_peak == Some(true));
    plan.set_cpu_load(Megahertz::new(load), is_peak);
    plan.policy.cpu_load_vcpus = u32::try_from(vcpus).ok();
    let kind = if is_peak { "a peak" } else { "a snapshot" };
    let clock = HostGroup::new("", Memory::ZERO, 1).clock;
    Some(format!(
        "The measured CPU load of {each} MHz per vCPU ({kind}) fits after the failures, on cores of {clock}."
    ))
}

fn too_many() -> Problem {
    invalid(
        format!(
            "There would be more than {}, the most that Headroom calculates.",
            vms(MAX_VMS)
        ),
        "Size fewer clusters together, or lower the growth.",
    )
}

/// The settings that say how demand counts. Those that describe the present cluster are dropped.
fn demand_policy(source: &FailoverPolicy, request: &Request) -> FailoverPolicy {
    let kept_free = |share: Percent| Percent::from_hundredths(10_000 - share.hundredths());
    let counts_hosts = source
        .failure_unit
        .is_none_or(|unit| unit == FailureUnit::Host);
    FailoverPolicy {
        tolerate: request
            .tolerate
            .or(source.tolerate.filter(|_| counts_hosts)),
        memory_reserve: request
            .max_utilization
            .map(kept_free)
            .or(source.memory_reserve),
        memory_overcommit: source
            .memory_overcommit
            .filter(|_| request.max_utilization.is_none()),
        vcpus_per_core: source.vcpus_per_core,
        dynamic_memory: source.dynamic_memory,
        memory_basis: source.memory_basis,
        vm_overhead: source.vm_overhead,
        count_stopped: source.count_stopped,
        anti_affinity_is_hard: source.anti_affinity_is_hard,
        vms_per_host: source.vms_per_host,
        shed: source.shed,
        search_budget: source.search_budget,
        scheduler: source.scheduler,
        ..FailoverPolicy::default()
    }
}

/// Adds the VMs and rules of a source. `number` keeps the rules of several sources distinct.
fn add_vms(plan: &mut Plan, source: &Plan, number: Option<u32>) {
    let own = |name: &String| number.map_or(name.clone(), |number| format!("{name} ({number})"));
    // The new hosts have no sites or fault domains, so affinity to such a place is always met.
    let rules = source.rules.iter();
    let rules =
        rules.filter(|rule| rule.kind == RuleKind::AntiAffinity || rule.by == FailureUnit::Host);
    let rules: Vec<_> = rules.collect();
    for rule in &rules {
        let mut rule = (*rule).clone();
        (rule.name, rule.by) = (own(&rule.name), FailureUnit::Host);
        plan.rules.push(rule);
    }
    let known: BTreeSet<&String> = rules.iter().map(|rule| &rule.name).collect();
    let taken: BTreeSet<String> = plan.vms.iter().map(|vm| vm.name.clone()).collect();
    for vm in &source.vms {
        let mut new = VmGroup::new(&vm.name, Memory::ZERO, vm.vcpus);
        if taken.contains(&vm.name) {
            new.name = format!("{}/{}", number.unwrap_or_default(), vm.name);
        }
        (new.count, new.memory, new.memory_in_use) = (vm.count, vm.memory, vm.memory_in_use);
        (new.cpu_reservation, new.memory_reservation) = (vm.cpu_reservation, vm.memory_reservation);
        (new.highly_available, new.power, new.priority) =
            (vm.highly_available, vm.power, vm.priority);
        (new.restarts_to_move, new.workload) = (vm.restarts_to_move, vm.workload);
        (new.disk, new.disk_used) = (vm.disk, vm.disk_used);
        new.anti_affinity = vm.anti_affinity.as_ref().map(own);
        new.affinity = vm
            .affinity
            .as_ref()
            .filter(|_| vm.affinity_by == FailureUnit::Host)
            .map(own);
        new.rules = vm
            .rules
            .iter()
            .filter(|name| known.contains(name))
            .map(own)
            .collect();
        plan.vms.push(new);
    }
}

/// Sentences about what the sources specify and the sizing does not use.
fn ignored(sources: &[Plan], stopped: u64) -> Vec<String> {
    let affected = |include: &dyn Fn(&VmGroup) -> bool| {
        let all = sources.iter().flat_map(|source| &source.vms);
        let all: Vec<&VmGroup> = all
            .filter(|vm| vm.power == Power::Running && include(vm))
            .collect();
        let number: u64 = all.iter().map(|vm| u64::from(vm.count)).sum();
        (number > 0).then(|| named_vms(all.iter().map(|vm| vm.name.as_str()).collect(), number))
    };
    let stopped = (stopped > 0).then(|| {
        format!(
            "The sizing omits {}.",
            counted(stopped, "stopped VM", "stopped VMs")
        )
    });
    let tied = affected(&|vm| {
        vm.host_bound || vm.local_disks || !vm.usable_hosts().is_empty() || !vm.copies_on.is_empty()
    });
    let tied = tied.map(|vms| format!("Restrictions to present hosts are ignored for {vms}."));
    let gpus = affected(&|vm| vm.gpu_parts > 0)
        .map(|vms| format!("GPUs are not sized, but are needed by {vms}."));
    stopped.into_iter().chain(tied).chain(gpus).collect()
}

/// Adds VMs with the same mix of sizes. Fractions carry over from larger to smaller VMs, so that the added
/// memory is at least the growth.
fn grow(plan: &mut Plan, request: &Request) -> Result<Option<String>, Problem> {
    const ONE: u128 = 1_000_000_000;
    if request.growth == Percent::default() || request.years == 0 {
        return Ok(None);
    }
    let mut factor = ONE;
    for _ in 0..request.years {
        factor = factor * (10_000 + u128::from(request.growth.hundredths())) / 10_000;
        if factor * u128::from(plan.vm_count()) > ONE * u128::from(MAX_VMS) {
            return Err(too_many());
        }
    }
    let mut sizes: BTreeMap<(Memory, u32), u32> = BTreeMap::new();
    for vm in &plan.vms {
        *sizes.entry((vm.memory.assigned(), vm.vcpus)).or_default() += vm.count;
    }
    let (mut missing, mut added) = (0u128, 0u64);
    let smallest = sizes.keys().next().copied();
    for (&(memory, vcpus), &count) in sizes.iter().rev() {
        let each = u128::from(memory.kib().max(1)) * ONE;
        missing += u128::from(memory.kib()) * u128::from(count) * (factor - ONE);
        let is_last = smallest == Some((memory, vcpus));
        let number = if is_last {
            missing.div_ceil(each)
        } else {
            missing / each
        };
        missing = missing.saturating_sub(number * each);
        let number = u32::try_from(number).map_err(|_| too_many())?;
        if number > 0 {
            let taken = plan.vms.iter().map(|vm| (vm.name.as_str(), vm.count));
            let mut vm = VmGroup::new(&fresh_name(taken, "growth1", number), memory, vcpus);
            (vm.count, vm.memory) = (number, VmMemory::Static(memory));
            plan.vms.push(vm);
            added += u64::from(number);
        }
    }
    if plan.vm_count() > MAX_VMS {
        return Err(too_many());
    }
    Ok(Some(format!(
        "Growth of {} a year for {} adds {} of the present sizes, without placement rules.",
        request.growth,
        counted(request.years.into(), "year", "years"),
        vms(added)
    )))
}

fn policy_assumptions(plan: &Plan, request: &Request) -> Vec<String> {
    let utilization = request.max_utilization.map(|share| {
        format!("No host uses more than {share} of its memory, even after the failures.")
    });
    let ratio = (plan.policy.vcpus_per_core.is_none() && plan.policy.cpu_load_is_peak.is_none()).then(|| {
        format!("There are at most {MAX_VCPUS_PER_CORE} vCPUs per core after the failures, unless the platform has a limit.")
    });
    let general = [
        "Host reserves, VM overhead, quorum and storage redundancy follow each platform's defaults.",
        "Disk space and network bandwidth are not sized.",
    ];
    utilization
        .into_iter()
        .chain(ratio)
        .chain(general.map(str::to_owned))
        .collect()
}

impl Workload {
    /// The VMs on a platform, with one host of a model.
    pub fn on(&self, platform: PlatformId, host: HostModel) -> Plan {
        let mut plan = self.plan.clone();
        if platform != plan.platform {
            (plan.platform, plan.policy.scheduler) = (platform, None);
            plan.storage = Default::default();
        }
        if !platform.overcommits_memory() {
            plan.policy.memory_overcommit = None;
        }
        plan.hosts = vec![HostGroup::new("host01", host.memory, host.cores)];
        let needs_three_copies = PolicyInForce::of(&plan).tolerate.value > 1;
        if plan.storage_kinds().any(StorageKind::is_on_hosts) && needs_three_copies {
            plan.storage.protection = plan
                .storage
                .protection
                .filter(|kept| *kept != Protection::TwoCopies);
            plan.storage
                .protection
                .get_or_insert(Protection::ThreeCopies);
        }
        plan
    }

    /// The plan of a sized cluster, with the placement that passed the checks.
    pub fn finished(&self, found: &Found) -> Plan {
        let (mut plan, cluster) = (found.plan.clone(), &found.answers.cluster);
        let Some(hosts) = plan.hosts.first().cloned() else {
            return plan;
        };
        for vm in &cluster.vms {
            let host = vm
                .unit
                .and_then(|unit| found.answers.placement.host_of(unit));
            let name = host.map(|host| member_name(&hosts.name, hosts.count, host.0));
            plan.vms[vm.group]
                .current_hosts
                .push(name.unwrap_or_default());
        }
        plan.import_notes.clone_from(&self.gaps);
        plan
    }
}
