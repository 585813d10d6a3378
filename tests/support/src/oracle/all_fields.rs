//! Generates small random clusters that vary every field that affects placement.
//!
//! Each `vary_*` pass changes one group of fields in some of the cases. Later passes override
//! earlier ones. For example, `vary_processors` and `vary_reservations` replace the ratios from
//! `vary_capacity_policy`. With `placed`, VMs start with a current host.
//!
//! `random.chance(n)` is true in `n` percent of the draws, and `random.below(n)` is in `0..n`.
//! Adding or reordering a draw changes the result for every seed.

use headroom_model::model::{
    AfterFailure, DynamicMemoryCount, FailureOrder, FailureUnit, HostState, Priority,
};

use super::case::{Case, DynamicMemory, OracleVm, Overhead};
use super::random::Random;

impl Case {
    /// Extends [`Case::random`] with a random combination of the remaining fields.
    pub fn with_all_fields(random: &mut Random, placed: bool) -> Case {
        let mut case = Case::random(random, placed);
        case.vary_hosts(random);
        case.vary_domains(random);
        case.vary_capacity_policy(random);
        case.vary_dynamic_memory(random);
        case.vary_vms(random, placed);
        case.duplicate_vms(random);
        let is_small = placed && case.hosts.len() <= 3 && case.vms.len() <= 4;
        let moves_all =
            case.after_failure == AfterFailure::Rearrange && case.some_need_more_to_restart();
        if moves_all && !is_small {
            // Rearranging all VMs after each of several failures has too many combinations to
            // search.
            case.order = FailureOrder::AtOnce;
        }
        case.probe = random.chance(50).then(|| (1 + random.below(4), 1 + random.below(3)));
        case.vary_quorum_and_storage(random);
        case.vary_processors(random);
        case.vary_reservations(random);
        // Draws from the fork do not advance `random`, so they do not affect later cases.
        let mut forked = random.fork();
        if forked.chance(35) {
            case.add_rules(&mut forked);
        }
        case.counts_consumed = case.is_ganeti && forked.chance(30);
        case
    }

    /// Gives some hosts so few logical processors that large VMs cannot start there at any vCPU
    /// ratio.
    fn vary_processors(&mut self, random: &mut Random) {
        if !random.chance(15) {
            return;
        }
        // 8 vCPUs per core, in thousandths.
        self.vcpu_ratio = 8_000;
        for host in &mut self.hosts {
            if random.chance(50) {
                host.cores = 1 + random.below(3);
            }
            host.threads = random.chance(40).then(|| host.cores * (1 + random.below(2)));
        }
    }

    /// Adds memory reservations, together with the overcommitment that makes them matter.
    fn vary_reservations(&mut self, random: &mut Random) {
        if random.chance(20) {
            self.overcommit_percent = 110 + random.below(80);
            for vm in &mut self.vms {
                vm.reserved = random.below(6);
            }
        }
    }

    fn vary_hosts(&mut self, random: &mut Random) {
        if random.chance(25) {
            for host in &mut self.hosts {
                host.reserve_mib = 512 * random.below(3);
            }
        }
        if random.chance(25) {
            let unavailable = random.below(self.hosts.len() as u64) as usize;
            self.hosts[unavailable].state =
                if random.chance(50) { HostState::Maintenance } else { HostState::Offline };
        }
        if random.chance(15) {
            for host in &mut self.hosts {
                // Slow cores let CPU reservations of up to 2,500 MHz fill a host.
                host.clock_mhz = 500 + 100 * random.below(6);
            }
            for vm in &mut self.vms {
                vm.reserved_mhz = 500 * random.below(6);
            }
        }
    }

    /// Assigns hosts to fault domains and sites, and applies affinity and anti-affinity at those
    /// levels.
    pub fn vary_domains(&mut self, random: &mut Random) {
        if !random.chance(35) {
            return;
        }
        for scope in &mut self.anti_affinity_by {
            *scope = match random.below(4) {
                0 => FailureUnit::Host,
                1 => FailureUnit::FaultDomain,
                _ => FailureUnit::Site,
            };
        }
        if random.chance(50) {
            self.affinity_by = match random.below(2) {
                0 => FailureUnit::FaultDomain,
                _ => FailureUnit::Site,
            };
        }
        for host in &mut self.hosts {
            let (domain, site) = (random.below(3), random.below(2));
            host.domain = host.domain.or(random.chance(80).then_some(domain));
            host.site = host.site.or(random.chance(85).then_some(site));
        }
        for vm in self.vms.iter_mut().filter(|vm| vm.affinity.is_none()) {
            if random.chance(40) {
                vm.anti_affinity = vm.anti_affinity.or(Some(random.below(2)));
            }
        }
    }

    fn vary_capacity_policy(&mut self, random: &mut Random) {
        self.is_ganeti = random.chance(12);
        if random.chance(25) {
            // 0.5 to 2 vCPUs per core.
            self.vcpu_ratio = 500 * (1 + random.below(4));
        }
        if random.chance(20) {
            self.reserve_percent = 1 + random.below(25);
        }
        if random.chance(20) {
            self.overcommit_percent = 80 + random.below(70);
        }
        if random.chance(30) {
            self.overhead = if self.is_ganeti || random.chance(50) {
                Overhead::Mib(random.below(400))
            } else {
                Overhead::HyperV
            };
        }
    }

    fn vary_dynamic_memory(&mut self, random: &mut Random) {
        if !random.chance(45) {
            return;
        }
        self.dynamic = match random.below(5) {
            0 => DynamicMemoryCount::Startup,
            1 => DynamicMemoryCount::Maximum,
            _ => DynamicMemoryCount::Assigned,
        };
        for vm in &mut self.vms {
            if random.chance(60) {
                let startup = 1 + random.below(5);
                vm.dynamic = Some(DynamicMemory {
                    startup,
                    assigned: random.chance(80).then(|| 1 + random.below(5)),
                    maximum: startup + random.below(4),
                });
            }
        }
    }

    fn vary_vms(&mut self, random: &mut Random, placed: bool) {
        let hosts = self.hosts.len() as u64;
        let (has_stopped, has_preferences, has_manual_start) =
            (random.chance(20), random.chance(45), random.chance(20));
        let has_unplaced = placed && random.chance(20);
        let has_replicas = random.chance(15);
        self.count_stopped = has_stopped && random.chance(50);
        for vm in &mut self.vms {
            vm.stopped = has_stopped && random.chance(30);
            if has_preferences && random.chance(50) {
                vm.preferred = vec![random.below(hosts) as usize];
                let second = random.below(hosts) as usize;
                if random.chance(30) && second != vm.preferred[0] {
                    vm.preferred.push(second);
                }
            }
            if has_manual_start && random.chance(30) {
                vm.priority = Priority::NoAutoStart;
            }
            if has_unplaced && random.chance(30) {
                vm.current_host = None;
            }
            if has_replicas && random.chance(40) {
                vm.replica_hosts = Some(vec![random.below(hosts) as usize]);
            }
        }
    }

    /// Makes some VMs copies of their predecessors, so that the plan has VM groups.
    fn duplicate_vms(&mut self, random: &mut Random) {
        self.grouped = random.chance(40);
        if !self.grouped {
            return;
        }
        for index in 1..self.vms.len() {
            if random.chance(40) && self.vms[index].affinity.is_none() {
                let previous = self.vms[index - 1].clone();
                self.vms[index] = OracleVm {
                    current_host: self.vms[index].current_host,
                    affinity: None,
                    ..previous
                };
            }
        }
    }
}
