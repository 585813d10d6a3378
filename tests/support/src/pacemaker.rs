//! Generates random Pacemaker clusters and their CIBs (Pacemaker's XML configuration and status),
//! and runs `crm_simulate` on them if it is installed.
//!
//! Pacemaker places each VM by score. `INFINITY` makes a constraint mandatory, `-INFINITY` forbids
//! a placement, and *stickiness* is the score for staying on the current host.
//!
//! `random.chance(n)` is true in `n` percent of the draws, and `random.below(n)` is in `0..n`.
//! Adding or reordering a draw changes the result for every seed.

use std::collections::BTreeMap;
use std::fmt::Write;

use headroom_model::model::{
    HostGroup, Plan, PlatformId, Priority, Scheduler, VmGroup, VmOverhead,
};
use headroom_model::units::Memory;

use crate::oracle::Random;

/// The optional features that a random cluster uses.
#[derive(Debug, Clone, Copy, Default)]
pub struct Mix {
    pub priorities: bool,
    pub anti_affinity: bool,
    pub affinity: bool,
    /// Preferred owners and possible owners.
    pub preferences: bool,
}

/// 3 to 6 hosts without reserves, filled to between 70% and 100% of their N+1 capacity. Host names
/// sort differently as text and as numbers.
pub fn random_plan(seed: u64, mix: Mix) -> Plan {
    let mut random = Random::new(seed.wrapping_add(1) << 1);
    let mut plan = Plan::empty("Random cluster", PlatformId::KvmPacemaker);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.anti_affinity_is_hard = Some(true);
    let (host_count, is_uniform) = (3 + random.below(4) as usize, random.chance(60));
    let mut free_gib: Vec<u64> = Vec::new();
    for index in 0..host_count {
        let gib = if is_uniform { 256 } else { 192 + 64 * random.below(3) };
        // Starting at 8 gives h8, h9 and h10, of which h10 sorts first as text.
        let mut host = HostGroup::new(&format!("h{}", 8 + index), Memory::from_gib(gib), 64);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
        free_gib.push(gib);
    }
    let failover_gib = free_gib.iter().sum::<u64>() - free_gib.iter().max().unwrap();
    let mut remaining_gib = failover_gib * (70 + random.below(31)) / 100;
    let mut vm_hosts: Vec<usize> = Vec::new();
    // Place each VM on the emptier of two random hosts, until less than the smallest size is left.
    while remaining_gib >= 4 {
        let gib = [4, 8, 8, 16, 16, 24, 32, 32, 48, 64, 96][random.below(11) as usize];
        let [first, second] = [0; 2].map(|_| random.below(host_count as u64) as usize);
        let host_index = if free_gib[first] >= free_gib[second] { first } else { second };
        if gib > remaining_gib || gib > free_gib[host_index] {
            continue;
        }
        (remaining_gib, free_gib[host_index]) = (remaining_gib - gib, free_gib[host_index] - gib);
        let name = format!("vm{}", 100 + plan.vms.len());
        let mut vm = VmGroup::new(&name, Memory::from_gib(gib), 1 + random.below(4) as u32);
        vm.current_hosts = vec![plan.hosts[host_index].name.clone()];
        if mix.priorities {
            vm.priority =
                [Priority::High, Priority::Medium, Priority::Low][random.below(3) as usize];
        }
        let other_host =
            |step: u64| plan.hosts[(host_index + 1 + step as usize) % host_count].name.clone();
        if mix.preferences && random.chance(25) {
            vm.preferred_owners = vec![vm.current_hosts[0].clone(), other_host(random.below(2))];
        } else if mix.preferences && random.chance(10) {
            vm.possible_owners = vec![vm.current_hosts[0].clone(), other_host(0), other_host(1)];
        }
        plan.vms.push(vm);
        vm_hosts.push(host_index);
    }
    // Add rules that the current placement satisfies, with 20 attempts to find members for each.
    for rule in 0..1 + random.below(4) {
        for is_affinity in [false, true] {
            let is_enabled = if is_affinity { mix.affinity } else { mix.anti_affinity };
            let size = if random.chance(25) && host_count > 3 { 3 } else { 2 };
            let mut members: Vec<usize> = Vec::new();
            for _ in 0..if is_enabled { 20 } else { 0 } {
                let index = random.below(vm_hosts.len() as u64) as usize;
                let vm = &plan.vms[index];
                let has_no_rule = vm.affinity.is_none() && vm.anti_affinity.is_none();
                // Affinity needs members on the same host, and anti-affinity on different ones.
                let is_compatible = |other: &usize| {
                    *other != index && (vm_hosts[*other] == vm_hosts[index]) == is_affinity
                };
                if members.len() < size && has_no_rule && members.iter().all(is_compatible) {
                    members.push(index);
                }
            }
            for index in members.iter().filter(|_| members.len() > 1) {
                let vm = &mut plan.vms[*index];
                if is_affinity {
                    vm.affinity = Some(format!("together{rule}"));
                } else {
                    vm.anti_affinity = Some(format!("apart{rule}"));
                }
            }
        }
    }
    plan
}

/// The CIB of a plan that has no reserves and lists hosts and VMs individually. In each rule, a
/// later VM is colocated with an earlier one.
pub fn cib(plan: &Plan) -> String {
    cib_with_directions(plan, 0)
}

/// Like [`cib`], but reverses the member order of rule `n` if bit `n` of `reversed` is set.
pub fn cib_with_directions(plan: &Plan, reversed: u64) -> String {
    let strategy = match plan.policy.scheduler {
        Some(Scheduler::PacemakerBalanced) => "balanced",
        Some(Scheduler::PacemakerUtilization) => "utilization",
        Some(Scheduler::PacemakerMinimal) => "minimal",
        _ => "default",
    };
    let nvpair = |id: &str, name: &str, value: &dyn std::fmt::Display| {
        format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#)
    };
    // In thousandths of a vCPU per core. Without a ratio, the CIB limits only memory.
    let ratio = plan.policy.vcpus_per_core.map(|ratio| ratio.thousandths());
    let utilization = |id: &str, memory: Memory, thousandths: Option<u64>| {
        let cpu = thousandths.map(|cpus| nvpair(id, "cpu", &(cpus / 1000)));
        let memory = nvpair(id, "memory", &(memory.kib() / 1024));
        format!(r#"<utilization id="{id}-u">{memory}{}</utilization>"#, cpu.unwrap_or_default())
    };
    let agent = r#"class="ocf" provider="heartbeat" type="VirtualDomain""#;
    let (mut nodes, mut status, mut resources) = (String::new(), String::new(), String::new());
    for (host, id) in plan.hosts.iter().zip(1..) {
        let name = &host.name;
        let capacity =
            utilization(name, host.memory, ratio.map(|ratio| ratio * u64::from(host.cores)));
        write!(nodes, r#"<node id="{id}" uname="{name}">{capacity}</node>"#).unwrap();
        write!(status, r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{id}"><lrm_resources>"#).unwrap();
        for vm in plan.vms.iter().filter(|vm| vm.current_host(0) == Some(name)) {
            // A successful start in the node's operation history marks the VM as running there.
            let (vm, key) = (&vm.name, "1:1:0:00000000-0000-0000-0000-000000000000");
            write!(status, r#"<lrm_resource id="{vm}" {agent}><lrm_rsc_op id="{vm}_last_0" operation_key="{vm}_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" crm_feature_set="3.16.1" transition-key="{key}" transition-magic="0:0;{key}" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>"#).unwrap();
        }
        status += "</lrm_resources></lrm></node_state>\n";
    }
    let mut constraints = String::new();
    // The members of each colocation constraint, by rule name and score.
    let mut rules: BTreeMap<(&str, &str), Vec<&str>> = BTreeMap::new();
    for vm in &plan.vms {
        let name = vm.name.as_str();
        let priority = match vm.priority {
            Priority::High => nvpair(name, "priority", &10),
            Priority::Low => nvpair(name, "priority", &-10),
            _ => String::new(),
        };
        let demand =
            utilization(name, vm.memory.assigned(), ratio.map(|_| u64::from(vm.vcpus) * 1000));
        writeln!(resources, r#"<primitive id="{name}" {agent}><meta_attributes id="{name}-m">{priority}</meta_attributes>{demand}</primitive>"#).unwrap();
        let mut add_location = |host: &str, score: &str| {
            writeln!(constraints, r#"<rsc_location id="{name}-on-{host}" rsc="{name}" node="{host}" score="{score}"/>"#).unwrap();
        };
        for host in &plan.hosts {
            let host = &host.name;
            if !vm.possible_owners.is_empty() && !vm.possible_owners.contains(host) {
                add_location(host, "-INFINITY");
            } else if vm.preferred_owners.contains(host) && vm.current_host(0) != Some(host) {
                // Less than the stickiness of 100, so the preference moves no running VM.
                add_location(host, "50");
            }
        }
        for (rule, score) in [(&vm.anti_affinity, "-INFINITY"), (&vm.affinity, "INFINITY")] {
            if let Some(rule) = rule {
                rules.entry((rule.as_str(), score)).or_default().push(name);
            }
        }
    }
    for (index, ((rule, score), mut members)) in rules.into_iter().enumerate() {
        if (reversed >> (index % 64)) & 1 == 1 {
            members.reverse();
        }
        let members: Vec<String> =
            members.iter().map(|vm| format!(r#"<resource_ref id="{vm}"/>"#)).collect();
        writeln!(constraints, r#"<rsc_colocation id="{rule}" score="{score}"><resource_set id="{rule}-set">{}</resource_set></rsc_colocation>"#, members.concat()).unwrap();
    }
    let options = [
        nvpair("options", "placement-strategy", &strategy),
        nvpair("options", "stonith-enabled", &true),
        nvpair("options", "have-watchdog", &true),
        nvpair("options", "no-quorum-policy", &"ignore"),
        nvpair("options", "enable-startup-probes", &false),
    ]
    .concat();
    let stickiness = nvpair("defaults", "resource-stickiness", &100);
    format!(
        r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
<configuration>
<crm_config><cluster_property_set id="options">{options}</cluster_property_set></crm_config>
<nodes>{nodes}</nodes>
<resources>{resources}</resources>
<constraints>{constraints}</constraints>
<rsc_defaults><meta_attributes id="defaults">{stickiness}</meta_attributes></rsc_defaults>
</configuration>
<status>{status}</status>
</cib>
"#
    )
}

/// Runs `crm_simulate` and returns its output, or `None` if it is not installed.
#[cfg(not(target_family = "wasm"))]
pub fn run(arguments: &[&str], input: &str) -> Option<String> {
    use std::io::Write;
    use std::process::{Command, Stdio};

    crate::require_tool("crm_simulate").then_some(())?;
    let mut command = Command::new(crate::find_tool("crm_simulate")?);
    command.args(arguments).stdin(Stdio::piped());
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Some(String::from_utf8(output.stdout).unwrap())
}

/// Maps each VM to its host after the given hosts fail, or to `None` if it stays down. Returns
/// `None` if `crm_simulate` is not installed.
#[cfg(not(target_family = "wasm"))]
pub fn crm_simulate(cib: &str, failed: &[&str]) -> Option<BTreeMap<String, Option<String>>> {
    let mut arguments = vec!["--xml-pipe", "--simulate"];
    arguments.extend(failed.iter().flat_map(|host| ["--node-fail", *host]));
    let mut hosts = BTreeMap::new();
    // The status after the transition comes last, and replaces the one before it.
    for line in run(&arguments, cib)?.lines() {
        let words: Vec<&str> = line.split_whitespace().filter(|word| *word != "*").collect();
        match words[..] {
            [vm, agent, "Started", host, ..] if agent.starts_with("(ocf") => {
                hosts.insert(vm.to_owned(), Some(host.to_owned()))
            }
            [vm, agent, ..] if agent.starts_with("(ocf") => hosts.insert(vm.to_owned(), None),
            _ => None,
        };
    }
    Some(hosts)
}
