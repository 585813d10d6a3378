//! The example plans. The main one is a typical consolidation of 120 VMs on 12 hosts.
//!
//! Its sizes give an instructive result: it survives any one host failure, and all but a few pairs.

use headroom_document::document;
use headroom_import::without_example_data;
use headroom_model::edit::typed::{Size, host_groups, vm_groups};
use headroom_model::model::{Plan, PlatformId};
use headroom_model::units::Memory;

const MAIN: &str = include_str!("../../examples/plans/120-servers-on-12-hosts.json");

/// The link of an example is this prefix and its name.
pub const LINK_PREFIX: &str = "example-";

/// The example that the start page links to.
pub fn plan() -> Plan {
    document::decode(MAIN).unwrap_or_else(|_| Plan::empty("", PlatformId::HyperV2022))
}

/// An entry of the Examples dialog.
pub struct Example {
    /// The name of its file, which identifies it in addresses.
    pub name: &'static str,
    /// The title in the dialog.
    pub title: &'static str,
    /// A description of what the example demonstrates.
    pub shows: &'static str,
    document: &'static str,
}

/// Builds an [`Example`] that embeds the plan file with the given name.
macro_rules! example {
    ($name:literal, $title:literal, $shows:literal) => {
        Example {
            name: $name,
            title: $title,
            shows: $shows,
            document: include_str!(concat!("../../examples/plans/", $name, ".json")),
        }
    };
}

/// The examples, with the most common setups first.
pub static EXAMPLES: [Example; 11] = [
    Example {
        name: "120-servers-on-12-hosts",
        title: "120 virtual servers on 12 hosts",
        shows: "A Hyper-V cluster that survives any one host failure, but not every pair",
        document: MAIN,
    },
    example!(
        "three-nodes-with-ceph",
        "Three nodes with Ceph",
        "Proxmox VE with the capacity, quorum and storage to survive one host failure"
    ),
    example!(
        "two-nodes-with-their-own-disks",
        "Two nodes with their own disks",
        "Storage Spaces Direct with a nested mirror and a cloud witness"
    ),
    example!(
        "stretched-over-two-buildings",
        "Stretched over two buildings",
        "Each building has a copy of all data, and the witness is in a third"
    ),
    example!(
        "nearly-full-pool",
        "A pool that is nearly full",
        "An XCP-ng rolling update that stalls if VMs return to their hosts only at the end"
    ),
    example!(
        "zero-one-or-two-failures",
        "Zero, one or two failures?",
        "Four hosts whose admission rule gives another answer on each platform"
    ),
    example!(
        "ten-workloads-on-one-server",
        "Ten workloads on one server",
        "Consolidation turns ten servers into a single point of failure"
    ),
    example!(
        "guests-in-two-clusters",
        "A cluster of guests over two clusters of hosts",
        "Finance survives the failure of a whole cluster, and the shop uses a load balancer"
    ),
    example!(
        "guests-beside-a-physical-server",
        "A guest that stands in for a physical server",
        "A VM and a server that form a guest cluster, with an unsupported shared disk"
    ),
    example!(
        "sixteen-nodes-2008",
        "Sixteen nodes of 2008, a LUN for each VM",
        "More VMs than drive letters, and no live migration"
    ),
    example!(
        "sixteen-nodes-2008-r2",
        "Sixteen nodes of 2008 R2, shared volumes",
        "The same cluster one version later"
    ),
];

/// The example with this name.
pub fn by_name(name: &str) -> Option<Plan> {
    let example = EXAMPLES.iter().find(|example| example.name == name)?;
    document::decode(example.document).ok()
}

/// The count, GiB and cores or vCPUs of the example in the form.
const STARTER_HOSTS: [(u32, u64, u32); 1] = [(4, 256, 32)];
const STARTER_VMS: [(u32, u64, u32); 3] = [(20, 4, 2), (16, 16, 4), (2, 64, 8)];

/// A plan without the hosts or VMs that it still has from an example. `None` if it is an example.
pub fn own_part(plan: &Plan) -> Option<Plan> {
    let size =
        |(count, gib, cpus)| Size { row: 0, count, memory: Memory::from_gib(gib), cpus, gpus: 0 };
    let starter = Plan {
        hosts: host_groups(&STARTER_HOSTS.map(size), &[]),
        vms: vm_groups(&STARTER_VMS.map(size), &[]),
        ..Plan::empty("", plan.platform)
    };
    // Many real clusters have these hosts, so they count as an example only beside its VMs.
    let starter = (plan.vms == starter.vms).then_some(starter);
    let examples = EXAMPLES.iter().filter_map(|example| by_name(example.name));
    without_example_data(plan, &Vec::from_iter(examples.chain(starter)))
}

#[cfg(test)]
mod tests {
    use headroom_analysis::analysis::Analysis;
    use headroom_model::settings::Effort;
    use headroom_solver::survival::Verdict;

    #[test]
    fn every_example_opens_without_errors() {
        for example in &super::EXAMPLES {
            let plan = super::by_name(example.name).expect(example.name);
            assert!(headroom_solver::validate::check(&plan).cluster.is_some(), "{}", example.name);
        }
        assert!(super::EXAMPLES.iter().all(|example| super::by_name(example.name).is_some()));
    }

    #[test]
    fn survives_any_one_host_and_most_pairs() {
        let plan = super::plan();
        assert_eq!((plan.host_count(), plan.vm_count()), (12, 120));
        let effort = Effort { failures: 2, ..Effort::INTERACTIVE };
        let analysis = Analysis::new(&plan, effort);
        assert_eq!(analysis.problems(), []);
        let by_capacity = analysis.overview().expect("no errors").capacity_levels();
        assert_eq!(by_capacity.tolerated(), Some(1));
        let pairs = &by_capacity.levels[2];
        assert_eq!(pairs.verdict, Verdict::Fails);
        assert!(pairs.survived > pairs.failed, "{pairs:?}");
    }
}
