//! Converts an oracle case to the equivalent plan.
//!
//! The case must be raw, which means that [`Case::effective`] has not rewritten it. Hosts and VMs
//! keep their order, so the oracle and the solver use the same indices.
//!
//! Some plan fields have no counterpart in the oracle, such as `reserved_cores`, `storage_hosts`
//! and `local_disks`. They are tested by using them, in some cases, to express an equivalent
//! constraint.

use headroom_model::model::{
    FailureUnit, HostGroup, MemoryBasis, Plan, PlatformId, Power, Priority, ProbeVm, VmGroup,
    VmMemory, VmOverhead, member_name,
};
use headroom_model::units::{CpuRatio, Megahertz, Memory, Percent};

use super::case::{Case, OracleHost, OracleVm, Overhead};

impl Case {
    /// The plan that describes the same cluster.
    pub fn plan(&self) -> Plan {
        let platform = if self.counts_consumed {
            PlatformId::KvmPacemaker
        } else if self.is_ganeti {
            PlatformId::Ganeti
        } else {
            PlatformId::HyperV2022
        };
        let mut plan = Plan::empty("oracle", platform);
        plan.rules.clone_from(&self.rules);
        let policy = &mut plan.policy;
        policy.memory_basis = self.counts_consumed.then_some(MemoryBasis::Consumed);
        policy.vm_overhead = Some(match self.overhead {
            Overhead::Mib(mib) => VmOverhead::Fixed(Memory::from_mib(mib)),
            Overhead::HyperV => VmOverhead::Formula,
        });
        policy.vcpus_per_core = Some(CpuRatio::from_thousandths(self.vcpu_ratio));
        policy.memory_reserve = percent_unless_default(self.reserve_percent, 0);
        policy.memory_overcommit = percent_unless_default(self.overcommit_percent, 100);
        policy.dynamic_memory = Some(self.dynamic);
        policy.count_stopped = Some(self.count_stopped);
        policy.anti_affinity_is_hard = Some(self.hard);
        policy.tolerate = Some(self.failures);
        policy.vms_per_host = self.max_vms_per_host.map(|limit| limit as u32);
        policy.shed = Some(self.shed);
        policy.failure_unit = Some(self.failure_unit);
        policy.failure_order = Some(self.order);
        policy.after_failure = Some(self.after_failure);
        plan.probe = self.probe.map(|(memory, vcpus)| ProbeVm {
            memory: Memory::from_gib(memory),
            vcpus: vcpus as u32,
        });
        for (first, count) in self.runs(&self.hosts, |host| host.clone()) {
            plan.hosts.push(host_group(&self.hosts[first], first, count));
        }
        let names = self.host_names();
        let without_current_host = |vm: &OracleVm| OracleVm { current_host: None, ..vm.clone() };
        for (first, count) in self.runs(&self.vms, without_current_host) {
            plan.vms.push(self.vm_group(&names, first, count));
        }
        // Where threads allow it, exercise `reserved_cores`. The oracle counts only the cores
        // available to VMs, so each host gets an extra core.
        if plan.hosts.iter().all(|host| host.threads.is_some_and(|threads| threads > host.cores)) {
            plan.policy.reserved_cores = Some(1);
            plan.hosts.iter_mut().for_each(|host| host.cores += 1);
        }
        self.write_quorum_and_storage(&mut plan);
        plan
    }

    /// The `(start, length)` of each run of consecutive items with equal keys. Unless the case is
    /// `grouped`, every run has length 1.
    fn runs<T, K: PartialEq>(&self, items: &[T], key: impl Fn(&T) -> K) -> Vec<(usize, usize)> {
        let mut runs: Vec<(usize, usize)> = Vec::new();
        for index in 0..items.len() {
            match runs.last_mut() {
                Some((first, count))
                    if self.grouped && key(&items[*first]) == key(&items[index]) =>
                {
                    *count += 1;
                }
                _ => runs.push((index, 1)),
            }
        }
        runs
    }

    /// The name of each host in the plan, by index.
    pub fn host_names(&self) -> Vec<String> {
        let runs = self.runs(&self.hosts, |host| host.clone());
        let names = runs.into_iter().flat_map(|(first, count)| {
            let name = format!("h{first}x");
            (0..count).map(move |member| member_name(&name, count as u32, member as u32))
        });
        names.collect()
    }

    /// The group for `count` identical VMs, starting at index `first`.
    fn vm_group(&self, host_names: &[String], first: usize, count: usize) -> VmGroup {
        let vm = &self.vms[first];
        let memory = Memory::from_gib(vm.memory);
        let mut group = VmGroup::new(&format!("v{first}x"), memory, vm.vcpus as u32);
        if let Some(dynamic) = vm.dynamic {
            group.memory = VmMemory::Dynamic {
                startup: Memory::from_gib(dynamic.startup),
                minimum: Memory::from_mib(512),
                maximum: Memory::from_gib(dynamic.maximum),
                assigned: dynamic.assigned.map(Memory::from_gib),
            };
        } else if self.unused_gib(vm) > 0 {
            // Only consumed memory counts, so the unused part changes only the typical VM.
            group.memory = VmMemory::Static(Memory::from_gib(vm.memory + self.unused_gib(vm)));
            group.memory_in_use = Some(memory);
        }
        let to_names =
            |hosts: &[usize]| hosts.iter().map(|host| host_names[*host].clone()).collect();
        let current_hosts = self.vms[first..first + count].iter().map(|vm| vm.current_host);
        // An empty name marks an unplaced member.
        let current_hosts: Vec<String> = current_hosts
            .map(|host| host.map_or_else(String::new, |host| host_names[host].clone()))
            .collect();
        group.count = count as u32;
        group.cpu_reservation = Megahertz::new(vm.reserved_mhz);
        group.memory_reservation = Memory::from_gib(vm.reserved);
        group.gpu_parts = vm.gpus as u32;
        group.highly_available = vm.highly_available;
        group.host_bound = vm.host_bound;
        group.power = if vm.stopped { Power::Stopped } else { Power::Running };
        group.priority = vm.priority;
        if current_hosts.iter().any(|host| !host.is_empty()) {
            group.current_hosts = current_hosts;
        }
        // `Case::without_rule` matches this name.
        group.anti_affinity = vm.anti_affinity.map(|group| format!("apart{group}"));
        group.anti_affinity_by = vm
            .anti_affinity
            .map_or(FailureUnit::Host, |group| self.anti_affinity_by[group as usize]);
        let rules = vm.rules.iter().map(|rule| self.rules[*rule].name.clone());
        group.rules = rules.collect();
        let uses_affinity_field = vm.keeps_affinity_field || !self.has_named_affinity(vm);
        group.affinity =
            vm.affinity.filter(|_| uses_affinity_field).map(|group| format!("together{group}"));
        group.affinity_by = self.affinity_by;
        group.possible_owners = vm.allowed.as_deref().map(to_names).unwrap_or_default();
        // Storage limits a VM to some hosts just as a rule does. The priority only selects a
        // sample of the VMs.
        if vm.priority == Priority::Low && group.possible_owners.len() > 1 {
            group.storage_hosts = std::mem::take(&mut group.possible_owners);
        }
        group.preferred_owners = to_names(&vm.preferred);
        group.copies_on = vm.replica_hosts.as_deref().map(to_names).unwrap_or_default();
        // Local disks without a replica are another reason not to restart. Such a VM could be
        // shed unless its priority is high.
        if !vm.highly_available && group.copies_on.is_empty() && vm.priority == Priority::High {
            (group.highly_available, group.local_disks) = (true, true);
        }
        group
    }
}

fn percent_unless_default(value: u64, default: u64) -> Option<Percent> {
    (value != default).then(|| Percent::from_hundredths(value * 100))
}

fn host_group(host: &OracleHost, index: usize, count: usize) -> HostGroup {
    let memory = Memory::from_gib(host.memory);
    let mut group = HostGroup::new(&format!("h{index}x"), memory, host.cores as u32);
    group.threads = host.threads.map(|threads| threads as u32);
    group.gpu_parts = Some(host.gpus as u32).filter(|parts| *parts > 0);
    group.count = count as u32;
    group.reserve = Some(Memory::from_mib(host.reserve_mib));
    group.clock = Megahertz::new(host.clock_mhz);
    group.fault_domain = host.domain.map(|domain| format!("rack{domain}"));
    group.site = host.site.map(|site| format!("site{site}"));
    group.state = host.state;
    group.drives = (!host.has_drives).then_some(0);
    group
}
