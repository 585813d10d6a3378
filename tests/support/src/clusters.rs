//! Seeded clusters of ordinary sizes, for the tests that follow advice and compare answers.

use headroom_assess::assess::checks::Summary;
use headroom_document::document;
use headroom_model::model::{
    CheckKind, HostGroup, ImportNote, NoteResult, Plan, PlatformId, Priority, Scheduler, VmGroup,
};
use headroom_model::settings::Effort;
use headroom_model::units::{Memory, Percent};

use crate::full::assess_fully;
use crate::oracle::{Random, is_full};

const PLATFORMS: [&str; 6] =
    ["hyper-v-2022", "vsphere-8", "proxmox-ve", "xcp-ng", "kvm-pacemaker", "nutanix-ahv"];

/// The seeds that failed once, followed by `count` others that `PROPTEST_RNG_SEED` selects from the
/// first 1,000. Only a full run takes more than a quarter of `count`. `HEADROOM_SEEDS`, such as
/// `0..1000`, replaces them all.
pub fn seeds(failed: &[u64], count: u64) -> Vec<u64> {
    if let Ok(range) = std::env::var("HEADROOM_SEEDS") {
        let (first, end) = range.split_once("..").expect("a range such as 0..1000");
        return (first.parse().unwrap()..end.parse().unwrap()).collect();
    }
    let first =
        std::env::var("PROPTEST_RNG_SEED").map_or(0, |seed| seed.parse::<u64>().unwrap() % 1_000);
    let count = if is_full() { count } else { count.div_ceil(4) };
    failed.iter().copied().chain((first..first + count).map(|seed| seed % 1_000)).collect()
}

/// Equal hosts that are filled to between 40% and 105% of their N+1 memory, largest VM first onto the emptiest host.
pub fn typical_plan(seed: u64) -> Plan {
    let mut random = Random::new(seed + 1);
    let platform: PlatformId = document::platform(PLATFORMS[random.below(6) as usize]).unwrap();
    let mut plan = Plan::empty("", platform);
    let (hosts, gib) = (3 + random.below(4), 128 + 64 * random.below(2));
    for host in 0..hosts {
        plan.hosts.push(HostGroup::new(&format!("h{host}"), Memory::from_gib(gib), 16));
    }
    let (mut sizes, total) = (Vec::new(), (hosts - 1) * (gib - 16) * (40 + random.below(66)) / 100);
    while sizes.iter().sum::<u64>() < total {
        sizes.push([4, 8, 8, 8, 16, 16, 32, 48][random.below(8) as usize]);
    }
    sizes.sort_by(|left, right| right.cmp(left));
    let mut used = vec![0; hosts as usize];
    for (index, size) in sizes.into_iter().enumerate() {
        let host = (0..used.len()).min_by_key(|host| used[*host]).unwrap();
        used[host] += size;
        plan.vms.push(VmGroup {
            current_hosts: vec![format!("h{host}")],
            ..VmGroup::new(&format!("vm{index}"), Memory::from_gib(size), 2)
        });
    }
    let mut modes = plan.schedulers().iter().copied().filter(|mode| *mode != Scheduler::Any);
    plan.policy.scheduler = modes.nth(random.below(5) as usize);
    plan.policy.vm_overhead = Some(headroom_model::model::VmOverhead::Fixed(Memory::ZERO));
    plan.growth_per_month = random.chance(25).then_some(Percent::new(4));
    plan
}

pub fn without_placement(mut plan: Plan) -> Plan {
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    plan
}

/// Saves and reopens a plan, and assesses it from scratch.
pub fn reassess(plan: &Plan) -> Summary {
    let saved = document::decode(&document::encode(plan)).unwrap();
    assess_fully(&saved, Effort::thorough(&saved)).assessment.unwrap().summary()
}

/// A typical plan with some of these: a larger host, an uneven or unknown placement, IDs, priorities,
/// an anti-affinity rule, a memory target, and a target of two failures.
pub fn varied_plan(seed: u64) -> Plan {
    let (mut plan, mut random) = (typical_plan(seed), Random::new(seed + 1).fork());
    if random.chance(30) {
        plan.hosts[0].memory = Memory::from_gib(256);
    }
    if plan.hosts.len() > 4 && random.chance(20) {
        plan.policy.tolerate = Some(2);
        plan.vms.truncate(plan.vms.len() / 2);
    }
    let [is_uneven, has_ids, has_priorities] = [50, 60, 20].map(|percent| random.chance(percent));
    for (index, vm) in plan.vms.iter_mut().enumerate() {
        if is_uneven && random.chance(20) {
            vm.current_hosts = vec![format!("h{}", random.below(plan.hosts.len() as u64))];
        }
        if has_ids && plan.platform == PlatformId::Proxmox {
            vm.ids = vec![format!("vm:{}", 100 + index * 37 % 101)];
        }
        if has_priorities {
            vm.priority =
                [Priority::High, Priority::Medium, Priority::Low][random.below(3) as usize];
        }
    }
    if random.chance(25) {
        plan.policy.anti_affinity_is_hard = random.chance(70).then_some(true);
        for vm in plan.vms.iter_mut().step_by(3).take(2) {
            vm.anti_affinity = Some("pair".to_owned());
        }
    }
    plan.policy.target = random.chance(15).then_some(Percent::new(80));
    plan.growth_per_month = None;
    if random.chance(25) { without_placement(plan) } else { plan }
}

/// A varied plan with an open finding, or with many vCPUs per core. Every third has HA off.
pub fn doubtful_plan(seed: u64) -> Plan {
    let mut plan = varied_plan(seed);
    match [CheckKind::Inventory, CheckKind::Rules, CheckKind::Storage].get(seed as usize % 4) {
        Some(check) => {
            plan.import_notes.push(ImportNote::new(*check, NoteResult::Unread, "A row is unread."));
        }
        None => {
            plan.vms.iter_mut().for_each(|vm| vm.vcpus = 16);
            let idle = VmGroup::new("idle", Memory::from_mib(512), 16);
            let current_hosts = plan.vms[0].current_hosts.clone();
            plan.vms.push(VmGroup { count: 24, current_hosts, ..idle });
        }
    }
    plan.policy.ha_enabled = (seed % 3 == 2).then_some(false);
    plan
}
