//! Generates unusual random plans, and detects malformed sentences.
//!
//! The plans may have errors. Empty groups, unnamed VMs and counts of 0 and 1 exercise the wording
//! that ordinary plans rarely reach.
//!
//! `random.chance(n)` is true in `n` percent of the draws, and `random.below(n)` is in `0..n`.
//! Adding or reordering a draw changes the result for every seed.

use headroom_model::model::{
    AfterFailure, Disk, FailureOrder, FailureUnit, HostGroup, HostState, Plan, PlatformId, Pool,
    Power, Priority, QuorumRule, Shed, VmGroup, VmMemory, Witness,
};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{CpuRatio, DiskSpace, Memory};

use crate::oracle::Random;

/// Generates a plan with many edge cases. All names are capitalized, so a sentence that starts in
/// lowercase is always a wording defect.
pub fn edge_case_plan(seed: u64) -> Plan {
    let mut random = Random::new(seed + 1);
    let platforms: Vec<PlatformId> = crate::seeded_platforms().collect();
    let platform = platforms[random.below(platforms.len() as u64) as usize];
    let mut plan = Plan::empty("Plan", platform);
    for index in 0..1 + random.below(3) {
        plan.hosts.push(random_host(&mut random, index));
    }
    let hosts = host_names(&plan);
    for index in 0..random.below(5) {
        plan.vms.push(random_vm(&mut random, index, &hosts));
    }
    randomize_policy(&mut random, &mut plan);
    if random.chance(40) {
        randomize_storage(&mut random, &mut plan);
    }
    plan
}

fn random_host(random: &mut Random, index: u64) -> HostGroup {
    let memory = Memory::from_gib(16 + 8 * random.below(7));
    let mut host = HostGroup::new(&format!("H{index}x"), memory, 4 + random.below(13) as u32);
    host.count = match random.below(10) {
        0 => 0,
        1..=5 => 1,
        // 2 to 5 hosts.
        draw => draw as u32 - 4,
    };
    if random.chance(50) {
        host.reserve = Some(Memory::ZERO);
    }
    if random.chance(40) {
        host.fault_domain = Some(format!("R{}", random.below(3)));
    }
    if random.chance(8) {
        host.state = HostState::Maintenance;
    }
    host
}

/// The names of the plan's hosts.
fn host_names(plan: &Plan) -> Vec<String> {
    let member_names = |host: &HostGroup| {
        let (name, count) = (host.name.clone(), host.count);
        (0..count).map(move |member| headroom_model::model::member_name(&name, count, member))
    };
    plan.hosts.iter().flat_map(member_names).collect()
}

fn random_vm(random: &mut Random, index: u64, hosts: &[String]) -> VmGroup {
    let name = if random.chance(8) { String::new() } else { format!("V{index}n") };
    let memory = Memory::from_mib(512 + 512 * random.below(50));
    let mut vm = VmGroup::new(&name, memory, 1 + random.below(4) as u32);
    vm.count = match random.below(8) {
        0 => 0,
        1..=3 => 1,
        // 2 to 5 VMs.
        draw => draw as u32 - 2,
    };
    if random.chance(10) {
        vm.memory = VmMemory::Dynamic {
            startup: memory,
            minimum: Memory::from_mib(512),
            maximum: memory.times(2),
            assigned: random.chance(50).then_some(memory),
        };
    }
    let pick_host = |random: &mut Random| match hosts.len() {
        // The plan has no hosts, so refer to an unknown one.
        0 => "Hx".to_owned(),
        count => hosts[random.below(count as u64) as usize].clone(),
    };
    vm.current_hosts = match random.below(4) {
        0 => Vec::new(),
        1 => vec![pick_host(random)],
        _ => (0..vm.count).map(|_| pick_host(random)).collect(),
    };
    if random.chance(15) {
        vm.possible_owners = vec![pick_host(random), pick_host(random)];
    }
    if random.chance(15) {
        vm.preferred_owners = vec![pick_host(random)];
    }
    vm.anti_affinity = random.chance(25).then(|| format!("G{}", random.below(2)));
    if vm.anti_affinity.as_deref() == Some("G1") {
        vm.anti_affinity_by = FailureUnit::FaultDomain;
    }
    vm.affinity = random.chance(10).then(|| "T".to_owned());
    vm.host_bound = random.chance(6);
    vm.highly_available = random.chance(90);
    vm.power = if random.chance(6) { Power::Stopped } else { Power::Running };
    vm.priority = match random.below(6) {
        0 => Priority::High,
        1 => Priority::Low,
        2 => Priority::NoAutoStart,
        _ => Priority::Medium,
    };
    vm
}

fn randomize_policy(random: &mut Random, plan: &mut Plan) {
    let policy = &mut plan.policy;
    policy.tolerate = Some(random.below(4) as u32).filter(|_| random.chance(90));
    policy.anti_affinity_is_hard = random.chance(50).then(|| random.chance(70));
    policy.vms_per_host = random.chance(15).then(|| 1 + random.below(5) as u32);
    policy.vcpus_per_core = random.chance(20).then(|| CpuRatio::from_thousandths(1000));
    if random.chance(20) {
        policy.failure_order = Some(FailureOrder::OneAfterAnother);
    }
    if random.chance(20) {
        policy.after_failure = Some(AfterFailure::Rearrange);
    }
    if random.chance(30) {
        policy.failure_unit = Some(FailureUnit::FaultDomain);
    }
    if random.chance(20) {
        policy.shed = Some(Shed::LowAndMedium);
    }
    policy.quorum = match random.below(8) {
        0 => Some(QuorumRule::Majority),
        1 => Some(QuorumRule::Dynamic),
        2 => Some(QuorumRule::DynamicWithPool),
        _ => None,
    };
    policy.witness = random.chance(30).then_some(Witness::None);
}

/// Configures up to three pools of random kinds, and gives VMs disks in them.
fn randomize_storage(random: &mut Random, plan: &mut Plan) {
    fn maybe_pick<T: Choice>(random: &mut Random) -> Option<T> {
        let index = random.below(T::ALL.len() as u64) as usize;
        random.chance(70).then_some(T::ALL[index])
    }
    let drive = DiskSpace::from_gigabytes(960);
    plan.storage.kind = maybe_pick(random);
    plan.storage.protection = maybe_pick(random);
    plan.storage.drives = random.chance(60).then_some(4);
    plan.storage.drive_size = random.chance(60).then_some(drive);
    plan.storage.name = random.chance(30).then(|| "SSD".to_owned());
    for name in ["Archive", "SAN"].iter().take(random.below(3) as usize) {
        plan.pools.push(Pool {
            name: (*name).to_owned(),
            kind: maybe_pick(random),
            protection: maybe_pick(random),
            drives: random.chance(40).then_some(6),
            drive_size: random.chance(40).then_some(drive),
            usable: random.chance(40).then_some(drive),
            ..Pool::default()
        });
    }
    let pools: Vec<String> = plan.pools.iter().map(|pool| pool.name.clone()).collect();
    for vm in &mut plan.vms {
        let in_pools = pools.iter().filter(|_| random.chance(50));
        let disks = in_pools.map(|pool| Disk {
            pool: pool.clone(),
            size: DiskSpace::from_gigabytes(400),
            used: None,
        });
        vm.disks = disks.collect();
    }
}

/// Describes the first punctuation or grammar defect in a line of text or a table row.
pub fn find_defect(line: &str) -> Option<&'static str> {
    // Remove Markdown escapes, and check table rows cell by cell.
    let line = line.trim().replace('\\', "");
    let cells: Vec<&str> = line.split(" | ").collect();
    cells.iter().find_map(|cell| find_cell_defect(cell))
}

fn find_cell_defect(cell: &str) -> Option<&'static str> {
    let cell = cell.trim_matches(|character: char| character == '|' || character.is_whitespace());
    // Ignore matches inside a longer number, such as "1 VMs" in "21 VMs".
    let contains_phrase = |phrase: &str| {
        cell.match_indices(phrase).any(|(offset, _)| {
            let before = cell[..offset].chars().next_back();
            before.is_none_or(|character| !character.is_ascii_digit() && !",.-".contains(character))
        })
    };
    if cell.starts_with([',', ';', '.', ':'])
        || [". ,", ". .", ": ,", ", ,", " ,", " .", "..", ",."].iter().any(|bad| cell.contains(bad))
    {
        return Some("a sign without words before it");
    }
    if cell.contains("  ") {
        return Some("doubled spaces");
    }
    if has_lowercase_sentence(cell) {
        return Some("a sentence begins with a small letter");
    }
    // Phrases that appear if a template lacks a special case for 0 or 1.
    for (phrase, defect) in [
        ("0 VMs (", "nothing is left over"),
        ("any 0 ", "any of nothing"),
        ("Any 0 ", "any of nothing"),
        ("up to 0 ", "up to nothing"),
        ("0 host failures", "zero failures"),
        ("0 hosts one after", "nothing one after another"),
        ("0 fault domain failures", "zero failures"),
        ("1 failures", "one is no plural"),
        ("1 VMs", "one is no plural"),
        ("1 hosts", "one is no plural"),
        ("1 pairs", "one is no plural"),
        ("1 members", "one is no plural"),
        ("1 vCPUs", "one is no plural"),
        ("1 VM are", "one is no plural"),
        ("1 host are", "one is no plural"),
        ("1 other hosts", "one is no plural"),
    ] {
        if contains_phrase(phrase) {
            return Some(defect);
        }
    }
    None
}

/// Whether a lowercase letter follows a period that ends a sentence.
fn has_lowercase_sentence(text: &str) -> bool {
    text.match_indices(". ").any(|(offset, _)| {
        let next = text[offset + 2..].chars().next();
        let last_word = text[..offset].rsplit(' ').next().unwrap_or_default();
        // A period after a single character, such as an initial, does not count.
        let is_word = last_word.chars().count() > 1;
        let mut products = ["vSphere ", "vSAN "].into_iter();
        let is_product = products.any(|name| text[offset + 2..].starts_with(name));
        is_word && !is_product && next.is_some_and(char::is_lowercase)
    })
}
