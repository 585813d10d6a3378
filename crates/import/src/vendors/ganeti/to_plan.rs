//! Converts the records of Ganeti's text format to a plan.

use super::host::{Usage, host};
use super::records::{Instance, Nodes, Storage, Text};
use super::vm::Around;
use crate::base::problem::{Place, Problem};
use crate::cells::names::{Names, checked_name};
use crate::model::{Plan, PlatformId};
use crate::problems::Problems;
use crate::report::refusal;
use crate::report::{Kind, Opened, listed};
use crate::units::{CpuRatio, shown};
use headroom_document::{code, limits};

/// Ganeti's own default, where the text has no policy.
const USUAL_VCPU_RATIO: u64 = 4000;

/// What a text must not say.
pub(super) fn check(text: &Text<'_>) -> Result<(), Problem> {
    check_instances(text, &checked_nodes(text)?)
}

/// The plan of a text that has been checked, or of a part of it.
pub(super) fn opened(text: &Text<'_>) -> Result<Opened, Problem> {
    let mut problems = Problems::default();
    let places = (0..).zip(&text.nodes);
    let nodes: Nodes = places
        .map(|(place, node)| (node.name.to_owned(), place))
        .collect();
    let name = match text.groups.as_slice() {
        [only] => format!("Ganeti group {}", only.name),
        _ => "Ganeti cluster".to_owned(),
    };
    let mut plan = Plan::empty(&name, PlatformId::Ganeti);
    let usage = Usage::of(text, &nodes);
    for (index, node) in text.nodes.iter().enumerate() {
        plan.hosts.push(host(node, index, &usage, &mut problems)?);
    }
    let mut names = Names::default();
    let around = Around::of(text, &nodes);
    for instance in text.instances.iter().filter(|vm| !vm.forthcoming) {
        let name = checked_name(instance.name, instance.line)?;
        let name = names.unique(name, instance.line, &mut problems);
        plan.vms.push(around.vm(name, instance, &mut problems));
    }
    plan.policy.vcpus_per_core = vcpus_per_core(text, &mut problems);
    warn_about_groups(text, &mut problems);
    warn_about_instances(text, &nodes, &mut problems);
    Ok(Opened {
        plan,
        problems: problems.into_list(),
        kind: Kind::Ganeti,
    })
}

fn checked_nodes(text: &Text<'_>) -> Result<Nodes, Problem> {
    if text.nodes.len() > limits::HOSTS {
        return Err(refusal(
            code::TOO_MANY_ROWS,
            format!(
                "The text has {} nodes, but the limit is {}.",
                text.nodes.len(),
                limits::HOSTS
            ),
            "Export one node group at a time.",
        ));
    }
    let mut nodes = Nodes::new();
    for (index, node) in (0..).zip(&text.nodes) {
        if !text.groups.iter().any(|group| group.uuid == node.group) {
            return Err(Problem::error(
                code::GANETI_UNKNOWN_GROUP,
                Place::Row(node.line),
                format!(
                    "Node {} is in group {}, which is not listed.",
                    shown(node.name),
                    shown(node.group)
                ),
                "Add the group to the first section, or correct the node's group.",
            ));
        }
        if nodes.insert(node.name.to_owned(), index).is_some() {
            return Err(Problem::error(
                code::DUPLICATE_NAME,
                Place::Row(node.line),
                format!("Two nodes are named {}.", shown(node.name)),
                "Give each node a unique name.",
            ));
        }
    }
    Ok(nodes)
}

fn check_instances(text: &Text<'_>, nodes: &Nodes) -> Result<(), Problem> {
    for instance in &text.instances {
        let places = [Some(instance.primary), instance.secondary];
        for name in places.into_iter().flatten() {
            if !nodes.contains_key(name) {
                return Err(Problem::error(
                    code::GANETI_UNKNOWN_NODE,
                    Place::Row(instance.line),
                    format!(
                        "Instance {} is on node {}, which is not listed.",
                        shown(instance.name),
                        shown(name)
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
                    shown(instance.name),
                    shown(instance.primary)
                ),
                "Specify a different secondary node.",
            ));
        }
    }
    Ok(())
}

/// The text's ratio where it cannot bind; otherwise one that does not.
fn vcpus_per_core(text: &Text<'_>, problems: &mut Problems) -> Option<CpuRatio> {
    let in_service = text.nodes.iter().filter(|node| !node.offline);
    let fewest = in_service
        .filter_map(|node| node.resources.as_ref())
        .map(|has| u64::from(has.cores))
        .filter(|&cores| cores > 0)
        .min()?;
    let vcpus: u64 = text.instances.iter().map(|vm| u64::from(vm.vcpus)).sum();
    let never_binds = vcpus.div_ceil(fewest).saturating_mul(1000);
    let ratio = text.vcpu_ratio.unwrap_or(USUAL_VCPU_RATIO);
    if ratio >= never_binds {
        return text.vcpu_ratio.map(CpuRatio::from_thousandths);
    }
    problems.warn(
        code::GANETI_SOFT_RATIO,
        Place::Field("policy.vcpusPerCore"),
        format!(
            "Ganeti restarts instances even above its limit of {} vCPUs per core, so the plan \
             uses a ratio that never blocks a restart ({}).",
            CpuRatio::from_thousandths(ratio),
            CpuRatio::from_thousandths(never_binds)
        ),
        "Enter a vCPU-to-core ratio to enforce a limit.",
    );
    Some(CpuRatio::from_thousandths(never_binds))
}

fn warn_about_groups(text: &Text<'_>, problems: &mut Problems) {
    let used: Vec<&str> = text
        .groups
        .iter()
        .filter(|group| text.nodes.iter().any(|node| node.group == group.uuid))
        .map(|group| group.name)
        .collect();
    if used.len() > 1 {
        problems.warn(
            code::GANETI_SEVERAL_GROUPS,
            Place::Plan,
            format!(
                "The cluster has {} node groups: {}.",
                used.len(),
                listed(&used)
            ),
            "Each instance stays within its group. Choose one group to assess it separately.",
        );
    }
}

fn warn_about_instances(text: &Text<'_>, nodes: &Nodes, problems: &mut Problems) {
    let mut warn =
        |code: u16, what: &str, action: &str, is_meant: &dyn Fn(&Instance<'_>) -> bool| {
            let meant = text.instances.iter().filter(|vm| is_meant(vm));
            let names: Vec<&str> = meant.map(|vm| vm.name).collect();
            if !names.is_empty() {
                let cause = format!("{} instances {what}: {}.", names.len(), listed(&names));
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
            let place = nodes.get(vm.primary);
            place.is_some_and(|&place| text.nodes[place as usize].offline)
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
