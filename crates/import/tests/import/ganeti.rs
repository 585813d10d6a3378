//! Tests of the importer for the text format of Ganeti's htools.
//!
//! The clusters are rebuilt from descriptions of the htools test cases. The expected interpretation
//! was verified with hcheck 3.0.2.
//!
//! A node line starts with `name|total memory|node memory|free memory|total disk|free
//! disk|CPUs|role|group`. An instance line starts with
//! `name|memory|disk|vCPUs|status|auto-balance|primary|secondary|disk template|tags`. Sizes are in
//! MiB.
//!
//! The role is `Y` (offline), `N` (online) or `M` (master). The disk template is `ext` (shared),
//! `drbd` (mirrored to the secondary node) or `plain` (local). A VM without `possible_owners` may
//! run on any host.
//!
//! The tests expect these problems:
//!
//! - E3205: duplicate name.
//! - E3301: missing or unreadable field.
//! - E3302, E3304: unknown node, unknown node group.
//! - E3303: the primary node is also the secondary.
//! - E3305, E3306: a node reports too little or too much free memory.
//! - E3307: offline node.
//! - E3308, E3309: local disks, DRBD without a secondary node.
//! - E3310: several exclusion tags, of which only one applies.
//! - E3311: an instance without auto-balance still counts.
//! - E3312: the vCPU ratio is not enforced.
//! - E3313: several node groups.
//! - E3314: a forthcoming (not yet created) instance is skipped.

mod hcheck;

use headroom_import::{Kind, Opened, ganeti};
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{HostState, Power, VmGroup};
use headroom_model::units::{CpuRatio, Memory};
use test_support::wording;

/// A cluster with one node group, these node and instance lines, and no cluster tags.
fn cluster_text(nodes: &[&str], instances: &[&str]) -> String {
    cluster_text_with_tags(nodes, instances, "")
}

fn cluster_text_with_tags(nodes: &[&str], instances: &[&str], tags: &str) -> String {
    // The instance policy. `4.0` is the ratio of vCPUs to cores.
    let policy =
        "|128,1,1024,1,1,1|128,1,1024,1,1,1;32768,8,1048576,16,8,12|plain,drbd,ext|4.0|32.0";
    format!(
        "group|uuid-1|preferred||\n\n{}\n\n{}\n\n{tags}\n\n{policy}\n",
        nodes.join("\n"),
        instances.join("\n")
    )
    // An empty section is one blank line, not two.
    .replace("\n\n\n\n", "\n\n\n")
}

fn open(text: &str) -> Opened {
    ganeti::open(text).unwrap()
}

fn codes(problems: &[Problem]) -> Vec<String> {
    problems.iter().map(|problem| problem.code.to_string()).collect()
}

fn vm<'a>(opened: &'a Opened, name: &str) -> &'a VmGroup {
    opened.plan.vms.iter().find(|vm| vm.name == name).unwrap()
}

/// Four nodes of 4096 MiB with 1096 MiB free each. Three run 3 instances of 1000 MiB, and one runs
/// a single instance of 3000 MiB.
fn shared_n1_failure() -> String {
    let nodes: Vec<String> = ["A", "B", "C", "D"]
        .map(|name| format!("node{name}|4096|0|1096|200|200|4|N|uuid-1|4"))
        .into();
    let mut instances = Vec::new();
    for node in ["A", "B", "D"] {
        for number in 1..=3 {
            instances.push(format!("vm{node}{number}|1000|0|1|running|Y|node{node}||ext||1"));
        }
    }
    instances.push("vmC|3000|0|3|running|Y|nodeC||ext||3".to_owned());
    cluster_text(
        &nodes.iter().map(String::as_str).collect::<Vec<_>>(),
        &instances.iter().map(String::as_str).collect::<Vec<_>>(),
    )
}

/// Ganeti's test empty-cluster: a group, no nodes, no instances.
#[test]
fn an_empty_cluster_opens() {
    let opened = open(&cluster_text(&[], &[]));
    assert_eq!((opened.plan.host_count(), opened.plan.vm_count()), (0, 0));
    assert_eq!(codes(&opened.problems), [""; 0]);
}

#[test]
fn a_cluster_with_shared_storage_opens_without_problems() {
    let opened = open(&shared_n1_failure());
    assert_eq!(opened.kind, Kind::Ganeti);
    assert_eq!(codes(&opened.problems), [""; 0]);
    let plan = &opened.plan;
    assert_eq!((plan.host_count(), plan.vm_count()), (4, 10));
    assert_eq!(plan.hosts[0].memory, Memory::from_mib(4096));
    assert_eq!(plan.hosts[0].reserve, Some(Memory::ZERO));
    assert_eq!(plan.hosts[0].cores, 4);
    let vm = vm(&opened, "vmC");
    assert_eq!(vm.current_hosts, ["nodeC"]);
    assert!(vm.possible_owners.is_empty());
    assert_eq!(plan.policy.vcpus_per_core, Some(CpuRatio::new(4)));
}

/// The disk template limits where an instance may restart. With shared storage, the node group is
/// the limit.
#[test]
fn possible_owners_follow_the_storage() {
    let node = |name: &str, group: &str| format!("{name}|8192|0|8192|9000|9000|4|N|{group}");
    let text = format!(
        "one|u1|preferred||\ntwo|u2|last_resort||\nempty|u3|unallocable||\n\n{}\n{}\n{}\n\n\
         d|0|9|1|running|Y|a|b|drbd|\n\
         e|0|0|1|running|Y|a||ext|\n\
         p|0|9|1|running|Y|c||plain|\n\
         n|0|9|1|running|Y|c||drbd|\n\n",
        node("a", "u1"),
        node("b", "u1"),
        node("c", "u2"),
    );
    let opened = open(&text);
    assert_eq!(vm(&opened, "d").possible_owners, ["a", "b"]);
    assert_eq!(vm(&opened, "e").possible_owners, ["a", "b"]);
    assert_eq!(vm(&opened, "p").possible_owners, ["c"]);
    assert_eq!(vm(&opened, "n").possible_owners, ["c"]);
    assert_eq!(codes(&opened.problems), ["E3313", "E3308", "E3309"]);
}

#[test]
fn a_group_without_nodes_restricts_nothing() {
    let text = shared_n1_failure().replacen("\n\n", "\nspare|uuid-2|unallocable||\n\n", 1);
    let opened = open(&text);
    assert!(vm(&opened, "vmC").possible_owners.is_empty());
    assert!(opened.problems.is_empty());
}

/// Only running instances use memory. Any other memory that is not free counts as the node's
/// reserve.
#[test]
fn unaccounted_memory_becomes_node_reserve() {
    let reserve = |node: &str, status: &str| {
        let instance = format!("i|3000|0|1|{status}|Y|a||ext||1");
        let opened = open(&cluster_text(&[node], &[&instance]));
        (opened.plan.hosts[0].reserve.unwrap(), codes(&opened.problems).join(" "))
    };
    let mib = Memory::from_mib;
    let fully_accounted = "a|4096|0|1096|200|200|4|N|uuid-1|1";
    assert_eq!(reserve(fully_accounted, "running"), (mib(0), String::new()));
    assert_eq!(reserve(fully_accounted, "ADMIN_down"), (mib(3000), "E3305".to_owned()));
    // hcheck does not warn about up to 512 MiB, but that memory is still unavailable.
    let at_threshold = "a|4096|84|500|200|200|4|N|uuid-1|1";
    assert_eq!(reserve(at_threshold, "running"), (mib(84 + 512), String::new()));
    let above_threshold = "a|4097|84|500|200|200|4|N|uuid-1|1";
    assert_eq!(reserve(above_threshold, "running"), (mib(84 + 513), "E3305".to_owned()));
    // If the reported free memory is impossibly large, the instance sizes take precedence.
    let excess_free = "a|4096|96|4000|200|200|4|N|uuid-1|1";
    assert_eq!(reserve(excess_free, "running"), (mib(96), "E3306".to_owned()));
}

/// node2 has 1024 MiB of memory and 95367 MiB of disk. None of it is free, although it has no
/// instances.
#[test]
fn missing_resources_are_a_warning_that_names_the_node() {
    let _wording = wording::snapshot!();
    let opened = open(&cluster_text(
        &["node1|1024|0|1024|95367|95367|4|N|uuid-1|1", "node2|1024|0|0|95367|0|4|N|uuid-1|1"],
        &[],
    ));
    assert_eq!(codes(&opened.problems), ["E3305"]);
    let cause = &opened.problems[0].cause;
    assert!(cause.contains("node2"), "{cause}");
    wording::check(cause, &["1 GiB", "93.1 GiB"]);
    assert_eq!(opened.plan.hosts[1].reserve, Some(Memory::from_gib(1)));
}

#[test]
fn stopped_instances_are_stopped_vms() {
    for (status, power) in [
        ("running", Power::Running),
        ("ERROR_up", Power::Running),
        ("ERROR_nodedown", Power::Running),
        ("ADMIN_down", Power::Stopped),
        ("ADMIN_offline", Power::Stopped),
        ("USER_down", Power::Stopped),
        ("ERROR_down", Power::Stopped),
    ] {
        let instance = format!("i|100|0|1|{status}|Y|a||ext||1");
        let opened = open(&cluster_text(&["a|4096|0|3996|200|200|4|N|uuid-1"], &[&instance]));
        assert_eq!(vm(&opened, "i").power, power, "{status}");
    }
}

#[test]
fn a_node_that_cannot_be_reached_is_offline() {
    let opened = open(&cluster_text(
        &[
            "a|?|?|?|?|?|?|N|uuid-1|1",
            "b|4096|0|4096|200|200|4|Y|uuid-1|1",
            "c|4096|0|4096|200|200|4|M|uuid-1|1",
        ],
        &["i|100|0|1|ERROR_nodedown|Y|a||ext||1"],
    ));
    let states: Vec<HostState> = opened.plan.hosts.iter().map(|host| host.state).collect();
    assert_eq!(states, [HostState::Offline, HostState::Offline, HostState::InService]);
    assert_eq!(codes(&opened.problems), ["E3307", "E3307", "E3307"]);
}

/// The cluster tag `htools:iextags:service` makes each `service:*` tag an exclusion tag.
#[test]
fn exclusion_tags_are_anti_affinity() {
    let opened = open(&cluster_text_with_tags(
        &["a|4096|0|3596|200|200|4|N|uuid-1|1"],
        &[
            "dns1|100|0|1|running|Y|a||ext|service:dns,foo|1",
            "dns2|100|0|1|running|Y|a||ext|services:dns|1",
            "both|100|0|1|running|Y|a||ext|x,rack:1,service:web|1",
            "web|100|0|1|running|Y|a||ext|rack:2,service:web|1",
            "three|100|0|1|running|Y|a||ext|service:dns,rack:2|1",
        ],
        "htools:iextags:service\nhtools:iextags:rack\nother",
    ));
    let tag = |name: &str| vm(&opened, name).anti_affinity.clone();
    assert_eq!(tag("dns1").as_deref(), Some("service:dns"));
    assert_eq!(tag("dns2"), None);
    // No other instance has the tag `rack:1`, so the shared tag `service:web` is used.
    assert_eq!(tag("both").as_deref(), Some("service:web"));
    assert_eq!(tag("web").as_deref(), Some("rack:2"));
    assert_eq!(tag("three").as_deref(), Some("service:dns"));
    assert_eq!(codes(&opened.problems), ["E3310", "E3310"]);
}

/// During a rolling hypervisor upgrade, instances can move from old nodes to new ones, but not
/// back.
#[test]
fn migration_tags_restrict_possible_owners() {
    let node = |name: &str, tags: &str| format!("{name}|8192|0|8192|900|900|4|N|uuid-1|1|{tags}");
    let nodes = [
        node("old1", "hv:old,other:1"),
        node("old2", "hv:old"),
        node("new", "hv:new,other:2"),
        node("bare", ""),
    ];
    let nodes = nodes.each_ref().map(String::as_str);
    let instances = [
        "o|0|0|1|running|Y|old1||ext||1",
        "n|0|0|1|running|Y|new||ext||1",
        "b|0|0|1|running|Y|bare||ext||1",
        "d|0|9|1|running|Y|new|old1|drbd||1",
        "e|0|9|1|running|Y|old1|new|drbd||1",
    ];
    let upgrade = "htools:migration:hv\nhtools:allowmigration:hv:old::hv:new";
    let opened = open(&cluster_text_with_tags(&nodes, &instances, upgrade));
    let owners = |name: &str| vm(&opened, name).possible_owners.clone();
    assert_eq!(owners("o"), ["old1", "old2", "new"]);
    assert_eq!(owners("n"), ["new"]);
    assert!(owners("b").is_empty());
    assert_eq!(owners("d"), ["new"]);
    assert_eq!(owners("e"), ["old1", "new"]);
    // Node tags have no effect without the `htools:migration` cluster tag.
    let unrestricted = open(&cluster_text_with_tags(&nodes, &instances, "other"));
    assert!(vm(&unrestricted, "n").possible_owners.is_empty());
}

/// hcheck evacuates two nodes of 4 CPUs onto each other at a ratio of 1.
#[test]
fn vcpu_ratio_never_blocks_a_restart() {
    let text = cluster_text(
        &["a|8192|0|7168|200|200|4|N|uuid-1|1", "b|8192|0|7168|200|200|4|N|uuid-1|1"],
        &["i1|1024|0|4|running|Y|a||ext||1", "i2|1024|0|4|running|Y|b||ext||1"],
    );
    // After a failure, 8 vCPUs run on 4 cores, so the importer raises the ratio to 2.
    let tight = open(&text.replace("|4.0|", "|1.0|"));
    assert_eq!(tight.plan.policy.vcpus_per_core, Some(CpuRatio::new(2)));
    assert_eq!(codes(&tight.problems), ["E3312"]);
    let ample = open(&text);
    assert_eq!(ample.plan.policy.vcpus_per_core, Some(CpuRatio::new(4)));
    // The policy line starts with `|128`.
    let without_policy = open(text.split("|128").next().unwrap());
    assert_eq!(without_policy.plan.policy.vcpus_per_core, None);
}

#[test]
fn duplicate_names_get_a_number_and_a_warning() {
    let line = "new|128|0|1|running|Y|a||ext||1";
    let numbered_line = "new (2)|128|0|1|running|Y|a||ext||1";
    let node = "a|4096|0|3584|200|200|4|N|uuid-1|1";
    let opened = open(&cluster_text(&[node], &[line, numbered_line, line, line]));
    let names: Vec<&str> = opened.plan.vms.iter().map(|vm| vm.name.as_str()).collect();
    assert_eq!(names, ["new", "new (2)", "new (3)", "new (4)"]);
    assert_eq!(codes(&opened.problems), ["E3205", "E3205"]);
}

#[test]
fn skips_forthcoming_instances_and_warns_without_auto_balance() {
    let opened = open(&cluster_text(
        &["a|4096|0|3996|200|200|4|N|uuid-1|1"],
        &["i|100|0|1|running|N|a||ext||1", "f|1000|0|1|running|Y|a||ext||1|-|Y"],
    ));
    assert_eq!(opened.plan.vm_count(), 1);
    assert!(vm(&opened, "i").highly_available);
    assert_eq!(codes(&opened.problems), ["E3311", "E3314"]);
}

/// Asserts that the import fails with this code at this row, and that the message contains
/// `values`.
#[track_caller]
fn assert_rejected(nodes: &[&str], instances: &[&str], code: &str, row: usize, values: &[&str]) {
    let problem = ganeti::open(&cluster_text(nodes, instances)).unwrap_err();
    assert_eq!(problem.code.to_string(), code, "{problem}");
    assert_eq!(problem.place, Place::Row(row), "{problem}");
    wording::check(&problem.cause, values);
}

/// Nodes start in row 3. With one node, instances start in row 5.
#[test]
fn each_inconsistency_has_a_specific_error() {
    let _wording = wording::snapshot!();
    let node = "a|4096|0|4096|200|200|4|N|uuid-1|1";
    let unknown_primary = "new-0|128|1024|1|running|Y|no-such-node||plain|";
    assert_rejected(&[node], &[unknown_primary], "E3302", 5, &["new-0", "no-such-node"]);
    let unknown_secondary = "i|128|1024|1|running|Y|a|z|drbd|";
    assert_rejected(&[node], &[unknown_secondary], "E3302", 5, &["z"]);
    let same_node_twice = "i|128|1024|1|running|Y|a|a|drbd|";
    assert_rejected(&[node], &[same_node_twice], "E3303", 5, &["i"]);
    assert_rejected(&["a|1|0|1|1|1|4|N|u9"], &[], "E3304", 3, &["u9"]);
    assert_rejected(&[node, node], &[], "E3205", 4, &["a"]);
    assert_rejected(&["a|1|0|1|1|1|4|N"], &[], "E3301", 3, &["8"]);
    assert_rejected(&["a|x|0|1|1|1|4|N|u"], &[], "E3301", 3, &["x"]);
    assert_rejected(&["a|1|0|-5|1|1|4|N|u"], &[], "E3301", 3, &["-5"]);
    assert_rejected(&[node], &["i|1|1|1|RUNNING|Y|a||ext|"], "E3301", 5, &["RUNNING"]);
    assert_rejected(&[node], &["i|1|1|1|running|Y|a||zfs|"], "E3301", 5, &["zfs"]);
}

#[test]
fn detects_format_by_node_group_line() {
    assert!(ganeti::detect(&shared_n1_failure()));
    assert!(ganeti::detect("g|u|last_resort|"));
    assert!(!ganeti::detect(""));
    assert!(!ganeti::detect("name|memory|preferred host"));
}
