//! The oracle's model of a small cluster, and a random generator for it.
//!
//! A [`Case`] has two stages. A *raw* case comes from a generator and has the inputs as a user
//! would enter them. [`Case::plan`] converts it for the solver. An *effective* case comes from
//! [`Case::effective`], and is what the oracle searches. That conversion also rewrites some inputs,
//! so create the plan from the raw case, and convert only once.
//!
//! `random.chance(n)` is true in `n` percent of the draws, and `random.below(n)` is in `0..n`.
//! Adding or reordering a draw changes the result for every seed.

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_model::model::{
    AfterFailure, DynamicMemoryCount, FailureOrder, FailureUnit, HostState, PlacementRule,
    Priority, Shed,
};
use headroom_solver::cluster::{Cluster, Placement};

use super::quorum_and_storage::QuorumAndStorageConfig;
use super::random::Random;

/// The GiB and vCPUs of the probe VM if the case has no VM to derive them from.
const DEFAULT_PROBE: (u64, u64) = (8, 2);

/// A host of a [`Case`].
#[derive(Debug, Clone, PartialEq)]
pub struct OracleHost {
    /// The installed memory in GiB.
    pub memory: u64,
    pub cores: u64,
    /// The number of hardware threads, if specified.
    pub threads: Option<u64>,
    pub domain: Option<u64>,
    pub site: Option<u64>,
    pub reserve_mib: u64,
    pub clock_mhz: u64,
    /// The number of GPU partitions.
    pub gpus: u64,
    pub state: HostState,
    /// Whether the host contributes drives to hyperconverged storage.
    pub has_drives: bool,
}

impl OracleHost {
    /// The host's fault domain or site, depending on `scope`. `None` if it has none at that level.
    pub fn domain_at(&self, scope: FailureUnit) -> Option<u64> {
        match scope {
            FailureUnit::Host => None,
            FailureUnit::FaultDomain => self.domain,
            FailureUnit::Site => self.site,
        }
    }
}

/// A VM of a [`Case`]. Hosts are identified by their index.
#[derive(Debug, Clone, PartialEq)]
pub struct OracleVm {
    /// The static memory in GiB.
    pub memory: u64,
    pub dynamic: Option<DynamicMemory>,
    pub vcpus: u64,
    /// The memory reservation in GiB.
    pub reserved: u64,
    pub reserved_mhz: u64,
    pub gpus: u64,
    /// `None` if the VM is unplaced. In an effective case, the host is always in service.
    pub current_host: Option<usize>,
    pub highly_available: bool,
    pub stopped: bool,
    pub host_bound: bool,
    pub priority: Priority,
    /// The number of the VM's anti-affinity group, 0 or 1.
    pub anti_affinity: Option<u64>,
    /// `Some(0)` for a member of the only hard affinity group. In a raw case, members share a
    /// location at the level [`Case::affinity_by`]. In an effective case, they always share a host,
    /// and `affinity_domains` represents a shared fault domain or site.
    pub affinity: Option<u64>,
    /// Whether the VM must share a host with the other VMs that have this flag, within an affinity
    /// group that shares a fault domain or site.
    pub shares_host: bool,
    /// The indices of the VM's rules in [`Case::rules`].
    pub rules: Vec<usize>,
    /// Whether the plan declares the VM's membership twice, in `VmGroup::affinity` and in a named
    /// rule. This tests that the solver merges both into one group. The oracle's search ignores it.
    pub keeps_affinity_field: bool,
    /// The possible owners, or `None` if every host is allowed.
    pub allowed: Option<Vec<usize>>,
    pub preferred: Vec<usize>,
    /// The other hosts with a replica of the VM's disks, or `None` if every host can access them.
    pub replica_hosts: Option<Vec<usize>>,
    /// The hosts of each fault domain or site that the VM's affinity group may use, in failover
    /// order. The group runs in the first that has a surviving host. Empty without such a rule. Set
    /// by [`Case::effective`].
    pub affinity_domains: Vec<Vec<usize>>,
    /// Whether the VM takes part in placement. Set by [`Case::effective`].
    pub is_active: bool,
    /// The host in maintenance on which the VM still runs. Set by [`Case::effective`].
    pub evacuating_from: Option<usize>,
    /// Whether the VM is bound to a known host, which overrides other restrictions on its hosts.
    /// Set by [`Case::effective`].
    pub is_fixed: bool,
}

impl OracleVm {
    /// Creates a VM without a host or rules.
    pub(super) fn new(memory: u64, vcpus: u64) -> OracleVm {
        OracleVm {
            memory,
            dynamic: None,
            vcpus,
            reserved: 0,
            reserved_mhz: 0,
            gpus: 0,
            current_host: None,
            highly_available: true,
            stopped: false,
            host_bound: false,
            priority: Priority::Medium,
            anti_affinity: None,
            affinity: None,
            shares_host: false,
            rules: Vec::new(),
            keeps_affinity_field: false,
            allowed: None,
            preferred: Vec::new(),
            replica_hosts: None,
            affinity_domains: Vec::new(),
            is_active: true,
            evacuating_from: None,
            is_fixed: false,
        }
    }
}

/// Dynamic memory in GiB.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct DynamicMemory {
    pub startup: u64,
    pub assigned: Option<u64>,
    pub maximum: u64,
}

/// The hypervisor's memory overhead per VM.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Overhead {
    Mib(u64),
    /// Hyper-V's formula of 32 MiB for the first GiB, and 8 MiB for each additional GiB or part of
    /// one.
    HyperV,
}

/// A cluster and its failover policy, small enough for exhaustive search.
#[derive(Debug, Clone)]
pub struct Case {
    pub hosts: Vec<OracleHost>,
    pub vms: Vec<OracleVm>,
    /// The level at which each of the two anti-affinity groups is separated.
    pub anti_affinity_by: [FailureUnit; 2],
    /// The level that the members of the affinity group must share.
    pub affinity_by: FailureUnit,
    /// Whether anti-affinity is hard, for the two groups and for rules that do not specify it.
    pub hard: bool,
    pub rules: Vec<PlacementRule>,
    /// The target number of failures to tolerate.
    pub failures: u32,
    pub max_vms_per_host: Option<u64>,
    /// The priorities of the VMs that are shut down after a failure to free capacity.
    pub shed: Shed,
    pub failure_unit: FailureUnit,
    pub order: FailureOrder,
    pub after_failure: AfterFailure,
    /// vCPUs for each core, in thousandths.
    pub vcpu_ratio: u64,
    pub reserve_percent: u64,
    pub overcommit_percent: u64,
    pub overhead: Overhead,
    /// Which size counts for a VM with dynamic memory.
    pub dynamic: DynamicMemoryCount,
    pub count_stopped: bool,
    /// Whether the platform is Ganeti, which keeps 1 MiB free when it starts a VM, instead of
    /// Hyper-V. `counts_consumed` takes precedence, and selects KVM.
    pub is_ganeti: bool,
    /// Whether the plan uses KVM instead of Ganeti and counts consumed memory. Each VM's static
    /// memory then becomes the consumed memory of a larger VM.
    pub counts_consumed: bool,
    /// Whether identical adjacent entries become groups in the plan.
    pub grouped: bool,
    /// The GiB and vCPUs of the probe VM, in which headroom is counted.
    pub probe: Option<(u64, u64)>,
    pub quorum_and_storage: QuorumAndStorageConfig,
}

impl Case {
    /// Generates 2–5 hosts and 1–7 VMs, often with little free capacity. With `placed`, each VM has
    /// a current host, on which it usually fits.
    pub fn random(random: &mut Random, placed: bool) -> Case {
        let mut hosts = random_hosts(random, placed);
        let host_count = hosts.len();
        let has_domains = random.chance(25);
        for host in &mut hosts {
            host.domain = (has_domains && random.chance(80)).then(|| random.below(3));
        }
        let vms = random_vms(random, &hosts, placed);
        let mut case = Case {
            anti_affinity_by: [FailureUnit::Host; 2],
            affinity_by: FailureUnit::Host,
            failures: if host_count > 3 && random.chance(30) { 2 } else { 1 },
            hosts,
            vms,
            hard: random.chance(60),
            rules: Vec::new(),
            max_vms_per_host: random.chance(15).then(|| 1 + random.below(3)),
            shed: match random.below(6) {
                0 => Shed::Low,
                1 => Shed::LowAndMedium,
                _ => Shed::Nothing,
            },
            failure_unit: if has_domains && random.chance(30) {
                FailureUnit::Site
            } else if has_domains {
                FailureUnit::FaultDomain
            } else {
                FailureUnit::Host
            },
            order: if random.chance(40) {
                FailureOrder::OneAfterAnother
            } else {
                FailureOrder::AtOnce
            },
            after_failure: if random.chance(30) {
                AfterFailure::Rearrange
            } else {
                AfterFailure::RestartOnly
            },
            vcpu_ratio: 1_000,
            reserve_percent: 0,
            overcommit_percent: 100,
            overhead: Overhead::Mib(0),
            dynamic: DynamicMemoryCount::Assigned,
            count_stopped: false,
            is_ganeti: false,
            counts_consumed: false,
            grouped: false,
            probe: None,
            quorum_and_storage: QuorumAndStorageConfig::default(),
        };
        if case.failure_unit == FailureUnit::Site {
            for host in &mut case.hosts {
                host.site = host.domain.take();
            }
        }
        if random.chance(10) {
            case.add_gpus(random);
        }
        case
    }

    /// Gives each host a few GPU partitions, and makes some VMs need one.
    fn add_gpus(&mut self, random: &mut Random) {
        for host in &mut self.hosts {
            host.gpus = 1 + random.below(3);
        }
        for vm in &mut self.vms {
            vm.gpus = random.below(2);
        }
    }

    /// A copy of an effective case whose current hosts come from the solver's placement.
    pub fn with_placement(&self, cluster: &Cluster, placement: &Placement) -> Case {
        let mut case = self.clone();
        for (index, vm) in case.vms.iter_mut().enumerate() {
            let unit = cluster.vms[index].unit;
            assert_eq!(unit.is_some(), vm.is_active, "{vm:?}");
            let host = unit.and_then(|unit| placement.host_of(unit));
            vm.current_host = host.map(|host| host.position());
        }
        case
    }

    /// A copy with `count` additional probe VMs. They are ordinary VMs, so overhead applies.
    pub fn with_probe_vms(&self, count: u32) -> Case {
        let (memory, vcpus) = self.probe.unwrap_or_else(|| self.median_size());
        let mut case = self.clone();
        // They have the GPUs and reservations of most VMs of their size, or else the least of each.
        let equal = || {
            self.vms.iter().filter(|vm| {
                (
                    vm.dynamic
                        .map_or(vm.memory, |dynamic| dynamic.assigned.unwrap_or(dynamic.startup))
                        + self.unused_gib(vm),
                    vm.vcpus,
                ) == (memory, vcpus)
            })
        };
        let demands = |vm: &OracleVm| (vm.gpus, vm.reserved_mhz, vm.reserved);
        let usual = equal()
            .map(demands)
            .max_by_key(|own| (equal().filter(|vm| demands(vm) == *own).count(), *own));
        let least = self.vms.iter().map(demands);
        let least = least.reduce(|a, b| (a.0.min(b.0), a.1.min(b.1), a.2.min(b.2)));
        let (gpus, reserved_mhz, reserved) = usual.or(least).unwrap_or_default();
        for _ in 0..count {
            let reserved = reserved.min(memory);
            case.vms.push(OracleVm {
                gpus,
                reserved_mhz,
                reserved,
                ..OracleVm::new(memory, vcpus)
            });
        }
        case
    }

    /// The configured GiB that a VM does not consume.
    pub(super) fn unused_gib(&self, vm: &OracleVm) -> u64 {
        if self.counts_consumed && vm.dynamic.is_none() && vm.reserved <= vm.memory { 2 } else { 0 }
    }

    /// The median full size, as GiB and vCPUs, of the running or counted VMs. Of two, it is the smaller.
    fn median_size(&self) -> (u64, u64) {
        let counted = |vm: &&OracleVm| !vm.stopped || self.count_stopped;
        let size = |vm: &OracleVm| (self.gib_to_restart(vm) + self.unused_gib(vm), vm.vcpus);
        let mut sizes: Vec<(u64, u64)> = self.vms.iter().filter(counted).map(size).collect();
        sizes.sort_unstable();
        sizes.get(sizes.len().saturating_sub(1) / 2).copied().unwrap_or(DEFAULT_PROBE)
    }

    /// Converts a raw case to an effective one.
    ///
    /// Sets `affinity_domains`, `is_active`, `evacuating_from` and `is_fixed`, and rewrites
    /// `replica_hosts`, `affinity` and `current_host`. A VM is inactive if it is stopped and not
    /// counted, or if it stays down because its hosts are out of service. A VM that is inactive or
    /// on a host that is out of service becomes unplaced.
    pub fn effective(&self) -> Case {
        let mut case = self.clone();
        let domains = self.ranked_affinity_domains();
        let is_up = |host: &usize| self.hosts[*host].state == HostState::InService;
        for vm in &mut case.vms {
            // The current host has the original disks.
            if let Some(replicas) = &mut vm.replica_hosts {
                replicas.extend(vm.current_host);
            }
            // Affinity to a fault domain or site becomes a restriction on the VM's hosts.
            if vm.affinity.is_some() && self.affinity_by != FailureUnit::Host {
                vm.affinity = vm.shares_host.then_some(0);
                vm.affinity_domains = domains.clone();
            }
            let initial_domain = vm.affinity_domains.first().cloned();
            let restrictions = [&vm.allowed, &vm.replica_hosts, &initial_domain];
            let may_run = |host: &usize| match vm.current_host.filter(|_| vm.host_bound) {
                Some(current) => current == *host,
                None => {
                    let mut restrictions = restrictions.iter();
                    self.has_processors(vm.vcpus, *host)
                        && restrictions.all(|set| set.as_ref().is_none_or(|set| set.contains(host)))
                }
            };
            let eligible_hosts: Vec<usize> = (0..self.hosts.len()).filter(may_run).collect();
            // Only an outage excuses a VM from placement. One without any eligible host remains
            // active, and so does one that runs on a host in service against its rules.
            let stays_down = !eligible_hosts.is_empty()
                && !eligible_hosts.iter().any(is_up)
                && !vm.current_host.iter().any(is_up);
            vm.is_active = (!vm.stopped || self.count_stopped) && !stays_down;
            // The order matters. `evacuating_from` needs the raw current host, and `is_fixed` the
            // effective one.
            let is_in_maintenance =
                |current: &usize| self.hosts[*current].state == HostState::Maintenance;
            vm.evacuating_from = vm.current_host.filter(is_in_maintenance).filter(|_| vm.is_active);
            vm.current_host = vm.current_host.filter(|current| vm.is_active && is_up(current));
            vm.is_fixed = vm.host_bound && vm.current_host.is_some();
        }
        case
    }

    /// Whether HA restarts the VM after a failure.
    pub fn restarts(&self, vm: &OracleVm) -> bool {
        vm.highly_available && !vm.host_bound && vm.priority != Priority::NoAutoStart
    }
}

/// Generates 2–4 hosts, or up to 5 with `placed`.
fn random_hosts(random: &mut Random, placed: bool) -> Vec<OracleHost> {
    let identical_hosts = random.chance(40);
    let host_count = 2 + random.below(3) as usize + usize::from(placed && random.chance(20));
    let mut random_host = || OracleHost {
        memory: 6 + random.below(7),
        cores: 6 + random.below(7),
        threads: None,
        domain: None,
        site: None,
        reserve_mib: 0,
        clock_mhz: 2_500,
        gpus: 0,
        state: HostState::InService,
        has_drives: true,
    };
    let first = random_host();
    (0..host_count).map(|_| if identical_hosts { first.clone() } else { random_host() }).collect()
}

/// Generates VMs and their rules. With `placed`, each VM has a current host.
fn random_vms(random: &mut Random, hosts: &[OracleHost], placed: bool) -> Vec<OracleVm> {
    let host_count = hosts.len();
    let has_rules = random.chance(60);
    let some_are_bound = random.chance(20);
    let vm_count = 1 + random.below(if placed { 7 } else { 6 }) as usize;
    let mut vms: Vec<OracleVm> = Vec::new();
    // The free GiB and cores of each host, which are negative if it is overloaded.
    let mut free: Vec<(i64, i64)> =
        hosts.iter().map(|host| (host.memory as i64, host.cores as i64)).collect();
    for _ in 0..vm_count {
        let memory = 1 + random.below(6);
        let vcpus = 1 + random.below(5);
        let mut current_host = None;
        if placed {
            let start = random.below(host_count as u64) as usize;
            let first_fit = (0..host_count)
                .map(|step| (start + step) % host_count)
                .find(|h| free[*h].0 >= memory as i64 && free[*h].1 >= vcpus as i64);
            let chosen = first_fit.unwrap_or(start);
            free[chosen].0 -= memory as i64;
            free[chosen].1 -= vcpus as i64;
            current_host = Some(chosen);
        }
        let allowed = (has_rules && random.chance(20)).then(|| {
            let mut set: Vec<usize> = (0..host_count).filter(|_| random.chance(60)).collect();
            // The set is never empty, and includes the current host of a placed VM.
            set.extend(current_host.or(Some(0)));
            set.sort_unstable();
            set.dedup();
            set
        });
        let host_bound = some_are_bound && random.chance(25);
        if host_bound && !placed {
            current_host = Some(random.below(host_count as u64) as usize);
        }
        vms.push(OracleVm {
            current_host,
            highly_available: !random.chance(15),
            host_bound,
            priority: match random.below(4) {
                0 => Priority::High,
                1 => Priority::Low,
                _ => Priority::Medium,
            },
            anti_affinity: (has_rules && random.chance(30)).then(|| random.below(2)),
            allowed,
            ..OracleVm::new(memory, vcpus)
        });
    }
    if has_rules && random.chance(30) {
        let may_be_split = random.chance(25);
        add_affinity_group(random, &mut vms, may_be_split);
    }
    vms
}

/// Adds up to three VMs to an affinity group. They have the same current host unless `may_be_split`
/// is set.
fn add_affinity_group(random: &mut Random, vms: &mut [OracleVm], may_be_split: bool) {
    let first_host = vms[0].current_host;
    let mut anti_affinity_groups: Vec<u64> = Vec::new();
    let mut member_count = 0;
    for vm in vms.iter_mut().filter(|vm| may_be_split || vm.current_host == first_host) {
        // Two members of one anti-affinity group would contradict the affinity rule.
        let clashes = vm.anti_affinity.is_some_and(|group| anti_affinity_groups.contains(&group));
        if member_count < 3 && !clashes && (member_count == 0 || random.chance(70)) {
            vm.affinity = Some(0);
            anti_affinity_groups.extend(vm.anti_affinity);
            member_count += 1;
        }
    }
}

impl Case {
    /// A copy of an effective case in which affinity groups reflect the current placement. An
    /// unplaced member joins its group's host, and a group that is split across hosts is dissolved.
    pub fn with_current_affinity(&self) -> Case {
        let mut case = self.clone();
        for vm in &mut case.vms {
            if vm.affinity.is_none() || !vm.is_active {
                continue;
            }
            let members = self.vms.iter();
            let members = members.filter(|other| other.is_active && other.affinity == vm.affinity);
            let mut member_hosts: Vec<Option<usize>> =
                members.map(|other| other.current_host.or(other.evacuating_from)).collect();
            member_hosts.retain(Option::is_some);
            member_hosts.dedup();
            let is_out_of_service = |current: &Option<usize>| {
                current.is_some_and(|index| self.hosts[index].state != HostState::InService)
            };
            if member_hosts.iter().all(is_out_of_service) {
                // All members must evacuate their hosts, so they move as a group.
                member_hosts.truncate(1);
            }
            match member_hosts.as_slice() {
                [] => {}
                [common] => {
                    vm.current_host =
                        common.filter(|index| self.hosts[*index].state == HostState::InService);
                }
                _ => vm.affinity = None,
            }
        }
        case
    }

    /// A copy of an effective case without a rule, which is identified by its names in the plan. Of
    /// the derived fields, only `affinity_domains` is recalculated.
    pub fn without_rule(&self, rule: &VmRule) -> Case {
        let mut case = self.clone();
        let names = self.host_names();
        if *rule == VmRule::VmsPerHost {
            case.max_vms_per_host = None;
        }
        for vm in &mut case.vms {
            let owners = |set: &Vec<usize>| -> Vec<String> {
                set.iter().map(|host| names[*host].clone()).collect()
            };
            match rule {
                VmRule::AntiAffinity(name) => {
                    // The group's name must match the one in `to_plan.rs`.
                    vm.anti_affinity =
                        vm.anti_affinity.filter(|group| format!("apart{group}") != *name);
                    vm.rules.retain(|rule| self.rules[*rule].name != *name);
                }
                VmRule::Affinity(_) => {
                    vm.affinity = None;
                    vm.affinity_domains.clear();
                }
                VmRule::PossibleOwners(hosts) => {
                    vm.allowed = vm.allowed.take().filter(|set| owners(set) != *hosts);
                }
                VmRule::HostBound => vm.host_bound = false,
                VmRule::CopiesOn => vm.replica_hosts = None,
                VmRule::VmsPerHost => {}
            }
        }
        case.reorder_affinity_domains();
        case
    }

    /// Recalculates the failover order of the affinity domains, because removing a rule may allow
    /// other domains.
    fn reorder_affinity_domains(&mut self) {
        // The ranking needs the raw meaning of `affinity`, so restore that in a copy.
        let mut with_affinity = self.clone();
        for vm in &mut with_affinity.vms {
            vm.affinity = (!vm.affinity_domains.is_empty()).then_some(0);
        }
        let domains = with_affinity.ranked_affinity_domains();
        let members = self.vms.iter_mut().filter(|vm| !vm.affinity_domains.is_empty());
        members.for_each(|vm| vm.affinity_domains.clone_from(&domains));
    }

    /// Whether the policy shuts the VM down to free capacity. This applies only to VMs that HA
    /// manages.
    pub fn is_shed(&self, vm: &OracleVm) -> bool {
        match self.shed {
            _ if !vm.highly_available => false,
            Shed::Nothing => false,
            Shed::Low => vm.priority == Priority::Low,
            Shed::LowAndMedium => matches!(vm.priority, Priority::Medium | Priority::Low),
        }
    }
}
