//! Writes a cluster in Ganeti's text format.
//!
//! The format has five sections, separated by empty lines: groups, nodes, instances, cluster tags
//! and policies. See the text backend in Ganeti's `man/htools.rst`.

use headroom_assess::assess::Assessment;
use headroom_solver::cluster::{Dimension, HostIndex};

/// Disk space (in MiB), cores and spindles are set so high that they never limit a placement.
const PLENTY_OF_DISK: u64 = 1 << 28;
const PLENTY_OF_CORES: u64 = 4_096;
const PLENTY_OF_SPINDLES: u64 = 1 << 20;

/// The instance policy. It starts with the standard, minimum and maximum instance size, each as
/// memory, CPUs, disk size, disk count, NICs and spindles. The disk templates, the vCPU ratio and
/// the spindle ratio follow.
const POLICY: &str = "|128,1,1024,1,1,1|128,1,1,0,0,1;1048576,512,1048576,16,8,12|ext|4.0|32.0\n";

/// A cluster of identical nodes without instances.
pub fn empty(nodes: usize, mib: u64) -> String {
    let node = |number| Node { name: format!("node{number:03}"), memory: mib, free: mib };
    write(&(0..nodes).map(node).collect::<Vec<_>>(), &[])
}

/// Writes a cluster with its placement. Each node is shrunk to keep `free_percent` of its free
/// memory. Returns `None` if a VM is unplaced.
pub fn from_assessment(assessment: &Assessment, free_percent: u64) -> Option<String> {
    let cluster = &assessment.cluster;
    let mut used = vec![0; cluster.hosts.len()];
    let mut instances = Vec::new();
    for (number, vm) in cluster.vms.iter().enumerate() {
        let host = assessment.placement.host_of(vm.unit?)?;
        let mib = (vm.claim.demand[Dimension::Memory] as u64).div_ceil(1024);
        used[host] += mib;
        let node = node_name(host);
        instances.push(format!("vm{number:05}|{mib}|0|1|running|Y|{node}||ext||1"));
    }
    let nodes = cluster.host_indices().zip(&used).map(|(host, used)| {
        let mib = cluster.host(host).capacity[Dimension::Memory] as u64 / 1024;
        let free = mib.saturating_sub(*used) * free_percent / 100;
        Node { name: node_name(host), memory: used + free, free }
    });
    Some(write(&nodes.collect::<Vec<_>>(), &instances))
}

struct Node {
    name: String,
    /// The total memory in MiB.
    memory: u64,
    /// The free memory in MiB.
    free: u64,
}

fn node_name(host: HostIndex) -> String {
    format!("node{:03}", host.0)
}

fn write(nodes: &[Node], instances: &[String]) -> String {
    let mut text = "group|uuid|preferred||\n\n".to_owned();
    for Node { name, memory, free } in nodes {
        text += &format!(
            "{name}|{memory}|0|{free}|{PLENTY_OF_DISK}|{PLENTY_OF_DISK}|{PLENTY_OF_CORES}|N|uuid|{PLENTY_OF_SPINDLES}\n"
        );
    }
    text += "\n";
    for instance in instances {
        text += instance;
        text += "\n";
    }
    // No tags.
    text += "\n\n";
    // The cluster's policy, and the group's.
    for owner in ["", "group"] {
        text += owner;
        text += POLICY;
    }
    text
}

#[cfg(test)]
mod tests {
    use crate::clusters::plan_by_name;
    use crate::operations::AssessedPlan;
    use headroom_import::ganeti;
    use headroom_model::settings::Effort;
    use headroom_solver::survival::{self, Verdict};

    #[test]
    fn cluster_round_trips_through_the_importer() {
        let assessed =
            plan_by_name("8x100-generations").and_then(AssessedPlan::new).expect("a cluster");
        let text = super::from_assessment(&assessed.assessment, 100).expect("all VMs have hosts");
        let opened = ganeti::open(&text).expect("Ganeti's format");
        let imported = AssessedPlan::new(opened.plan).expect("no errors");
        assert_eq!(imported.assessment.cluster.hosts.len(), 8);
        assert_eq!(imported.assessment.placement, assessed.assessment.placement);
        let level = survival::level(&imported.assessment.placement_state(), 1, Effort::INTERACTIVE);
        assert_eq!(level.verdict, Verdict::Survives);
    }

    #[test]
    fn empty_cluster_imports_without_problems() {
        let opened = ganeti::open(&super::empty(3, 4096)).expect("Ganeti's format");
        assert_eq!(opened.problems, []);
        assert_eq!(opened.plan.host_count(), 3);
    }
}
