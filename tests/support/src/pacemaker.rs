//! Random Pacemaker clusters, their CIBs, and `crm_simulate` where it is installed.

use std::collections::BTreeMap;
use std::fmt::Write;

use headroom::model::{HostGroup, Plan, PlatformId, Priority, Scheduler, VmGroup, VmOverhead};
use headroom::units::Memory;

use crate::oracle::Random;

/// What a random cluster contains in addition to sizes.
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
    let (hosts, is_uniform) = (3 + random.below(4) as usize, random.chance(60));
    let mut free: Vec<u64> = Vec::new();
    for at in 0..hosts {
        let gib = if is_uniform {
            256
        } else {
            192 + 64 * random.below(3)
        };
        let mut host = HostGroup::new(&format!("h{}", 8 + at), Memory::from_gib(gib), 64);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
        free.push(gib);
    }
    let after_failure = free.iter().sum::<u64>() - free.iter().max().unwrap();
    let mut left = after_failure * (70 + random.below(31)) / 100;
    let mut homes: Vec<usize> = Vec::new();
    while left >= 4 {
        let gib = [4, 8, 8, 16, 16, 24, 32, 32, 48, 64, 96][random.below(11) as usize];
        let [one, other] = [0; 2].map(|_| random.below(hosts as u64) as usize);
        let home = if free[one] >= free[other] { one } else { other };
        if gib > left || gib > free[home] {
            continue;
        }
        (left, free[home]) = (left - gib, free[home] - gib);
        let name = format!("vm{}", 100 + plan.vms.len());
        let mut vm = VmGroup::new(&name, Memory::from_gib(gib), 1 + random.below(4) as u32);
        vm.current_hosts = vec![plan.hosts[home].name.clone()];
        if mix.priorities {
            vm.priority =
                [Priority::High, Priority::Medium, Priority::Low][random.below(3) as usize];
        }
        let other = |step: u64| plan.hosts[(home + 1 + step as usize) % hosts].name.clone();
        if mix.preferences && random.chance(25) {
            vm.preferred_owners = vec![vm.current_hosts[0].clone(), other(random.below(2))];
        } else if mix.preferences && random.chance(10) {
            vm.possible_owners = vec![vm.current_hosts[0].clone(), other(0), other(1)];
        }
        plan.vms.push(vm);
        homes.push(home);
    }
    for rule in 0..1 + random.below(4) {
        for is_affinity in [false, true] {
            let is_wanted = if is_affinity {
                mix.affinity
            } else {
                mix.anti_affinity
            };
            let size = if random.chance(25) && hosts > 3 { 3 } else { 2 };
            let mut members: Vec<usize> = Vec::new();
            for _ in 0..if is_wanted { 20 } else { 0 } {
                let at = random.below(homes.len() as u64) as usize;
                let vm = &plan.vms[at];
                let is_free = vm.affinity.is_none() && vm.anti_affinity.is_none();
                let suits =
                    |other: &usize| *other != at && (homes[*other] == homes[at]) == is_affinity;
                if members.len() < size && is_free && members.iter().all(suits) {
                    members.push(at);
                }
            }
            for at in members.iter().filter(|_| members.len() > 1) {
                let vm = &mut plan.vms[*at];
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

/// The CIB of a plan with single hosts and VMs and no reserves. In each rule, a later VM is
/// colocated with an earlier one.
pub fn cib(plan: &Plan) -> String {
    cib_with_directions(plan, 0)
}

/// The same, with the rules reversed whose bit is set.
pub fn cib_with_directions(plan: &Plan, reversed: u64) -> String {
    let strategy = match plan.policy.scheduler {
        Some(Scheduler::PacemakerBalanced) => "balanced",
        Some(Scheduler::PacemakerUtilization) => "utilization",
        Some(Scheduler::PacemakerMinimal) => "minimal",
        _ => "default",
    };
    let pair = |id: &str, name: &str, value: &dyn std::fmt::Display| {
        format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#)
    };
    let ratio = plan.policy.vcpus_per_core.map(|ratio| ratio.thousandths());
    let utilization = |id: &str, memory: Memory, thousandths: Option<u64>| {
        let cpu = thousandths.map(|cpus| pair(id, "cpu", &(cpus / 1000)));
        let memory = pair(id, "memory", &(memory.kib() / 1024));
        format!(
            r#"<utilization id="{id}-u">{memory}{}</utilization>"#,
            cpu.unwrap_or_default()
        )
    };
    let agent = r#"class="ocf" provider="heartbeat" type="VirtualDomain""#;
    let (mut nodes, mut status, mut resources) = (String::new(), String::new(), String::new());
    for (host, id) in plan.hosts.iter().zip(1..) {
        let name = &host.name;
        let capacity = utilization(
            name,
            host.memory,
            ratio.map(|ratio| ratio * u64::from(host.cores)),
        );
        write!(nodes, r#"<node id="{id}" uname="{name}">{capacity}</node>"#).unwrap();
        write!(status, r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{id}"><lrm_resources>"#).unwrap();
        for vm in plan
            .vms
            .iter()
            .filter(|vm| vm.current_host(0) == Some(name))
        {
            let (vm, key) = (&vm.name, "1:1:0:00000000-0000-0000-0000-000000000000");
            write!(status, r#"<lrm_resource id="{vm}" {agent}><lrm_rsc_op id="{vm}_last_0" operation_key="{vm}_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" crm_feature_set="3.16.1" transition-key="{key}" transition-magic="0:0;{key}" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>"#).unwrap();
        }
        status += "</lrm_resources></lrm></node_state>\n";
    }
    let mut constraints = String::new();
    let mut rules: BTreeMap<(&str, &str), Vec<&str>> = BTreeMap::new();
    for vm in &plan.vms {
        let name = vm.name.as_str();
        let priority = match vm.priority {
            Priority::High => pair(name, "priority", &10),
            Priority::Low => pair(name, "priority", &-10),
            _ => String::new(),
        };
        let demand = utilization(
            name,
            vm.memory.assigned(),
            ratio.map(|_| u64::from(vm.vcpus) * 1000),
        );
        writeln!(resources, r#"<primitive id="{name}" {agent}><meta_attributes id="{name}-m">{priority}</meta_attributes>{demand}</primitive>"#).unwrap();
        let mut locate = |host: &str, score: &str| {
            writeln!(constraints, r#"<rsc_location id="{name}-on-{host}" rsc="{name}" node="{host}" score="{score}"/>"#).unwrap();
        };
        for host in &plan.hosts {
            let host = &host.name;
            if !vm.possible_owners.is_empty() && !vm.possible_owners.contains(host) {
                locate(host, "-INFINITY");
            } else if vm.preferred_owners.contains(host) && vm.current_host(0) != Some(host) {
                locate(host, "50");
            }
        }
        for (rule, score) in [(&vm.anti_affinity, "-INFINITY"), (&vm.affinity, "INFINITY")] {
            if let Some(rule) = rule {
                rules.entry((rule.as_str(), score)).or_default().push(name);
            }
        }
    }
    for (number, ((rule, score), mut members)) in rules.into_iter().enumerate() {
        if (reversed >> (number % 64)) & 1 == 1 {
            members.reverse();
        }
        let members: Vec<String> = members
            .iter()
            .map(|vm| format!(r#"<resource_ref id="{vm}"/>"#))
            .collect();
        writeln!(constraints, r#"<rsc_colocation id="{rule}" score="{score}"><resource_set id="{rule}-set">{}</resource_set></rsc_colocation>"#, members.concat()).unwrap();
    }
    let options = [
        pair("options", "placement-strategy", &strategy),
        pair("options", "stonith-enabled", &true),
        pair("options", "have-watchdog", &true),
        pair("options", "no-quorum-policy", &"ignore"),
        pair("options", "enable-startup-probes", &false),
    ]
    .concat();
    let stickiness = pair("defaults", "resource-stickiness", &100);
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

/// What `crm_simulate` prints for these arguments and this input. `None`: it is not installed.
#[cfg(not(target_family = "wasm"))]
pub fn run(arguments: &[&str], input: &str) -> Option<String> {
    use std::io::Write;
    use std::process::{Command, Stdio};

    crate::require_tool("crm_simulate").then_some(())?;
    let mut command = Command::new(crate::find_tool("crm_simulate")?);
    command.args(arguments).stdin(Stdio::piped());
    let mut child = command
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    child
        .stdin
        .take()
        .unwrap()
        .write_all(input.as_bytes())
        .unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    Some(String::from_utf8(output.stdout).unwrap())
}

/// The host of each VM after these hosts fail. `None`: `crm_simulate` is not installed.
#[cfg(not(target_family = "wasm"))]
pub fn crm_simulate(cib: &str, failed: &[&str]) -> Option<BTreeMap<String, Option<String>>> {
    let mut arguments = vec!["--xml-pipe", "--simulate"];
    arguments.extend(failed.iter().flat_map(|host| ["--node-fail", *host]));
    let mut hosts = BTreeMap::new();
    // The status after the transition comes last, and replaces the one before it.
    for line in run(&arguments, cib)?.lines() {
        let words: Vec<&str> = line
            .split_whitespace()
            .filter(|word| *word != "*")
            .collect();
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
