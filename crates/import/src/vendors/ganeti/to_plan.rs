//! Converts the records of Ganeti's text format to a plan.

use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{Plan, PlatformId};
use headroom_model::units::{CpuRatio, excerpt};

use super::host::{NodeUsage, to_host};
use super::records::{ClusterDump, Instance, NodeIndices, Storage};
use super::vm::InstanceConverter;
use crate::problems::Problems;
use crate::report::{Kind, Opened, list_names, refusal};
use crate::values::names::{UniqueNames, checked_name};

/// Ganeti's default ratio in thousandths, for input without a policy.
const DEFAULT_VCPU_RATIO: u64 = 4000;

/// Rejects too many or duplicate nodes, and invalid references to groups and nodes.
pub(super) fn validate(dump: &ClusterDump<'_>) -> Result<(), Problem> {
    validate_instances(dump, &validate_nodes(dump)?)
}

/// Converts a validated cluster, or some of its node groups, to a plan.
pub(super) fn convert(dump: &ClusterDump<'_>) -> Result<Opened, Problem> {
    let mut problems = Problems::default();
    let indexed_nodes = (0..).zip(&dump.nodes);
    let nodes: NodeIndices =
        indexed_nodes.map(|(index, node)| (node.name.to_owned(), index)).collect();
    let name = match dump.groups.as_slice() {
        [only] => format!("Ganeti group {}", only.name),
        _ => "Ganeti cluster".to_owned(),
    };
    let mut plan = Plan::empty(&name, PlatformId::Ganeti);
    let usage = NodeUsage::new(dump, &nodes);
    for (index, node) in dump.nodes.iter().enumerate() {
        plan.hosts.push(to_host(node, index, &usage, &mut problems)?);
    }
    let mut names = UniqueNames::default();
    let converter = InstanceConverter::new(dump, &nodes);
    for instance in dump.instances.iter().filter(|vm| !vm.forthcoming) {
        let name = checked_name(instance.name, instance.line)?;
        let name = names.register_or_warn(name, instance.line, &mut problems);
        plan.vms.push(converter.to_vm(name, instance, &mut problems));
    }
    plan.policy.vcpus_per_core = vcpus_per_core(dump, &mut problems);
    warn_about_groups(dump, &mut problems);
    warn_about_instances(dump, &nodes, &mut problems);
    Ok(Opened { plan, problems: problems.into_list(), kind: Kind::Ganeti })
}

fn validate_nodes(dump: &ClusterDump<'_>) -> Result<NodeIndices, Problem> {
    if dump.nodes.len() > limits::HOSTS {
        return Err(refusal(
            code::TOO_MANY_ROWS,
            format!("The text has {} nodes, but the limit is {}.", dump.nodes.len(), limits::HOSTS),
            "Export one node group at a time.",
        ));
    }
    let mut nodes = NodeIndices::default();
    for (index, node) in (0..).zip(&dump.nodes) {
        if !dump.groups.iter().any(|group| group.uuid == node.group) {
            return Err(Problem::error(
                code::GANETI_UNKNOWN_GROUP,
                Place::Row(node.line),
                format!(
                    "Node {} is in group {}, which is not listed.",
                    excerpt(node.name),
                    excerpt(node.group)
                ),
                "Add the group to the first section, or correct the node's group.",
            ));
        }
        if nodes.insert(node.name.to_owned(), index).is_some() {
            return Err(Problem::error(
                code::DUPLICATE_NAME,
                Place::Row(node.line),
                format!("Two nodes are named {}.", excerpt(node.name)),
                "Give each node a unique name.",
            ));
        }
    }
    Ok(nodes)
}

fn validate_instances(dump: &ClusterDump<'_>, nodes: &NodeIndices) -> Result<(), Problem> {
    for instance in &dump.instances {
        let node_names = [Some(instance.primary), instance.secondary];
        for name in node_names.into_iter().flatten() {
            if !nodes.contains_key(name) {
                return Err(Problem::error(
                    code::GANETI_UNKNOWN_NODE,
                    Place::Row(instance.line),
                    format!(
                        "Instance {} is on node {}, which is not listed.",
                        excerpt(instance.name),
                        excerpt(name)
                    ),
                    "Add the node to the second section, or correct the instance's node.",
                ));
            }
        }
        if instance.secondary == Some(instance.primary) {
            return Err(Problem::error(
                code::GANETI_SAME_NODES,
                Place::Row(instance.line),
                format!(
                    "Instance {} has node {} as both its primary and its secondary.",
                    excerpt(instance.name),
                    excerpt(instance.primary)
                ),
                "Specify a different secondary node.",
            ));
        }
    }
    Ok(())
}

/// Returns a vCPU ratio that never blocks a restart. The configured ratio is raised, with a
/// warning, unless it lets all vCPUs fit on the smallest node.
fn vcpus_per_core(dump: &ClusterDump<'_>, problems: &mut Problems) -> Option<CpuRatio> {
    let in_service = dump.nodes.iter().filter(|node| !node.offline);
    let min_cores = in_service
        .filter_map(|node| node.resources.as_ref())
        .map(|resources| u64::from(resources.cores))
        .filter(|&cores| cores > 0)
        .min()?;
    let vcpus: u64 = dump.instances.iter().map(|vm| u64::from(vm.vcpus)).sum();
    let nonbinding_ratio = vcpus.div_ceil(min_cores).saturating_mul(1000);
    let ratio = dump.vcpu_ratio.unwrap_or(DEFAULT_VCPU_RATIO);
    if ratio >= nonbinding_ratio {
        return dump.vcpu_ratio.map(CpuRatio::from_thousandths);
    }
    problems.warn(
        code::GANETI_SOFT_RATIO,
        Place::Field("policy.vcpusPerCore"),
        format!(
            "Ganeti restarts instances even above its limit of {} vCPUs per core, so the plan \
             uses a ratio that never blocks a restart ({}).",
            CpuRatio::from_thousandths(ratio),
            CpuRatio::from_thousandths(nonbinding_ratio)
        ),
        "Enter a vCPU-to-core ratio to enforce a limit.",
    );
    Some(CpuRatio::from_thousandths(nonbinding_ratio))
}

fn warn_about_groups(dump: &ClusterDump<'_>, problems: &mut Problems) {
    let used: Vec<&str> = dump
        .groups
        .iter()
        .filter(|group| dump.nodes.iter().any(|node| node.group == group.uuid))
        .map(|group| group.name)
        .collect();
    if used.len() > 1 {
        problems.warn(
            code::GANETI_SEVERAL_GROUPS,
            Place::Plan,
            format!("The cluster has {} node groups: {}.", used.len(), list_names(&used)),
            "Each instance stays within its group. Choose one group to assess it separately.",
        );
    }
}

fn warn_about_instances(dump: &ClusterDump<'_>, nodes: &NodeIndices, problems: &mut Problems) {
    let mut warn = |code: u16,
                    description: &str,
                    action: &str,
                    is_affected: &dyn Fn(&Instance<'_>) -> bool| {
        let affected = dump.instances.iter().filter(|vm| is_affected(vm));
        let names: Vec<&str> = affected.map(|vm| vm.name).collect();
        if !names.is_empty() {
            let cause = format!("{} instances {description}: {}.", names.len(), list_names(&names));
            problems.warn(code, Place::Text, cause, action);
        }
    };
    warn(
        code::GANETI_LOCAL_DISKS,
        "have their disks on only one node",
        "They restart elsewhere without their data. To keep it, shut them down and convert them to DRBD or shared storage.",
        &|vm| vm.storage == Storage::Local,
    );
    warn(
        code::GANETI_NO_SECONDARY,
        "use DRBD but have no secondary node",
        "They cannot restart. Give them a secondary node.",
        &|vm| vm.storage == Storage::Drbd && vm.secondary.is_none(),
    );
    warn(
        code::GANETI_OFFLINE,
        "have an offline primary node",
        "They are not running. Fail them over, or bring the node back online.",
        &|vm| {
            let index = nodes.get(vm.primary);
            index.is_some_and(|&index| dump.nodes[index as usize].offline)
        },
    );
    warn(
        code::GANETI_NOT_BALANCED,
        "are not balanced automatically",
        "They need failover capacity like other instances, as in Ganeti's evacuation check.",
        &|vm| !vm.balanced,
    );
    warn(
        code::GANETI_FORTHCOMING,
        "are planned but do not exist yet",
        "They are left out. Add them as VMs to include them.",
        &|vm| vm.forthcoming,
    );
}
