//! Parses Ganeti's text format into records.
//!
//! Source: Ganeti `man/htools.rst` (text backend) and `src/Ganeti/HTools/Backend/Text.hs`.
//! Five sections separated by one blank line each: groups, nodes, instances, cluster tags,
//! policies. Fields are separated by `|`, amounts are in MiB. The last fields of a line may
//! be missing; a `?` among a node's numbers means that the node could not be reached.

use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::{Interner, Lookup};
use headroom_model::units::{Memory, excerpt};

use crate::report::refusal;

/// The parsed contents of a cluster file.
pub(super) struct ClusterDump<'a> {
    pub(super) groups: Vec<Group<'a>>,
    pub(super) nodes: Vec<Node<'a>>,
    pub(super) instances: Vec<Instance<'a>>,
    /// The tags of the cluster.
    pub(super) tags: Vec<&'a str>,
    /// Thousandths of a vCPU for each core, from the cluster's policy.
    pub(super) vcpu_ratio: Option<u64>,
}

pub(super) struct Group<'a> {
    pub(super) name: &'a str,
    pub(super) uuid: &'a str,
}

pub(super) struct Node<'a> {
    pub(super) line: usize,
    pub(super) name: &'a str,
    /// `None` if the node could not be reached.
    pub(super) resources: Option<Resources>,
    /// Marked as offline.
    pub(super) offline: bool,
    pub(super) group: &'a str,
    pub(super) tags: Vec<&'a str>,
}

/// A node's capacity. Disk space also uses [`Memory`], because both are given in MiB.
pub(super) struct Resources {
    pub(super) memory: Memory,
    /// Used by the node itself.
    pub(super) node_memory: Memory,
    pub(super) free: Memory,
    pub(super) disk: Memory,
    pub(super) free_disk: Memory,
    pub(super) cores: u32,
}

pub(super) struct Instance<'a> {
    pub(super) line: usize,
    pub(super) name: &'a str,
    pub(super) memory: Memory,
    pub(super) disk: Memory,
    pub(super) vcpus: u32,
    pub(super) uses_memory: bool,
    pub(super) balanced: bool,
    pub(super) primary: &'a str,
    pub(super) secondary: Option<&'a str>,
    pub(super) storage: Storage,
    pub(super) tags: Vec<&'a str>,
    /// Planned, not yet created.
    pub(super) forthcoming: bool,
}

/// Where an instance's disks are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Storage {
    /// Mirrored to the secondary node, which is the only failover target.
    Drbd,
    /// Only on the primary node. After a failure, the disks are recreated empty elsewhere.
    Local,
    /// Reachable from every node of the group, or no disk at all.
    Shared,
}

/// Parses a cluster file. Missing sections count as empty.
pub(super) fn parse(text: &str) -> Result<ClusterDump<'_>, Problem> {
    let mut sections = split_sections(text)?.into_iter();
    let mut next = || sections.next().unwrap_or_default();
    let (groups, nodes, instances, tags, policies) = (next(), next(), next(), next(), next());
    let tags = tags.iter().map(|line| line.text.trim()).collect();
    Ok(ClusterDump {
        groups: groups.iter().map(parse_group).collect::<Result<_, _>>()?,
        nodes: nodes.iter().map(parse_node).collect::<Result<_, _>>()?,
        instances: instances.iter().map(parse_instance).collect::<Result<_, _>>()?,
        tags,
        vcpu_ratio: policies.first().and_then(parse_vcpu_ratio),
    })
}

impl<'a> ClusterDump<'a> {
    /// The name of a node's group.
    pub(super) fn group_of(&self, node: &Node<'_>) -> &'a str {
        let group = self.groups.iter().find(|group| group.uuid == node.group);
        group.map_or("", |group| group.name)
    }

    /// Keeps only the selected groups, their nodes, and the instances of those nodes.
    pub(super) fn retain_groups(mut self, is_selected: &dyn Fn(&str) -> bool) -> ClusterDump<'a> {
        self.groups.retain(|group| is_selected(group.name));
        let groups: Interner<&str> = self.groups.iter().map(|group| group.uuid).collect();
        self.nodes.retain(|node| groups.contains(node.group));
        let nodes: Interner<&str> = self.nodes.iter().map(|node| node.name).collect();
        self.instances.retain(|vm| nodes.contains(vm.primary));
        self
    }
}

/// One line, numbered from 1.
struct Line<'a> {
    number: usize,
    text: &'a str,
    fields: Vec<&'a str>,
}

fn split_sections(text: &str) -> Result<Vec<Vec<Line<'_>>>, Problem> {
    let mut sections: Vec<Vec<Line>> = vec![Vec::new()];
    let mut rows = 0;
    for (index, text) in text.lines().enumerate() {
        if text.trim().is_empty() {
            sections.push(Vec::new());
            continue;
        }
        rows += 1;
        if let Some(section) = sections.last_mut() {
            section.push(Line {
                number: index + 1,
                text,
                fields: text.split('|').map(str::trim).collect(),
            });
        }
    }
    if rows > limits::ROWS {
        return Err(refusal(
            code::TOO_MANY_ROWS,
            format!("The text has {rows} lines, but the limit is {}.", limits::ROWS),
            "Export one cluster at a time.",
        ));
    }
    Ok(sections)
}

fn parse_group<'a>(line: &Line<'a>) -> Result<Group<'a>, Problem> {
    line.require_fields(3, "a group")?;
    Ok(Group { name: line.fields[0], uuid: line.fields[1] })
}

fn parse_node<'a>(line: &Line<'a>) -> Result<Node<'a>, Problem> {
    line.require_fields(9, "a node")?;
    let unreachable = line.fields[1..7].contains(&"?");
    Ok(Node {
        line: line.number,
        name: line.fields[0],
        resources: if unreachable { None } else { Some(parse_resources(line)?) },
        offline: unreachable || line.fields[7] == "Y",
        group: line.fields[8],
        tags: parse_tags(line, 10),
    })
}

fn parse_resources(line: &Line<'_>) -> Result<Resources, Problem> {
    Ok(Resources {
        memory: line.memory(1, "total memory")?,
        node_memory: line.memory(2, "memory of the node itself")?,
        free: line.memory(3, "free memory")?,
        disk: line.memory(4, "total disk")?,
        free_disk: line.memory(5, "free disk")?,
        cores: line.count(6, "number of CPUs")?,
    })
}

fn parse_instance<'a>(line: &Line<'a>) -> Result<Instance<'a>, Problem> {
    line.require_fields(9, "an instance")?;
    let field = |index: usize| line.fields.get(index).copied().unwrap_or("");
    Ok(Instance {
        line: line.number,
        name: line.fields[0],
        memory: line.memory(1, "memory")?,
        disk: line.memory(2, "disk")?,
        vcpus: line.count(3, "number of vCPUs")?,
        uses_memory: uses_memory(line)?,
        balanced: line.fields[5] != "N",
        primary: line.fields[6],
        secondary: Some(line.fields[7]).filter(|name| !name.is_empty()),
        storage: parse_storage(line)?,
        tags: parse_tags(line, 9),
        forthcoming: field(12) == "Y",
    })
}

/// The tags in a field, which may be missing.
fn parse_tags<'a>(line: &Line<'a>, field: usize) -> Vec<&'a str> {
    let field = line.fields.get(field).copied().unwrap_or_default();
    field.split(',').filter(|tag| !tag.is_empty()).collect()
}

/// Ganeti counts the memory of instances that run or should run on an unreachable node.
fn uses_memory(line: &Line<'_>) -> Result<bool, Problem> {
    match line.fields[4] {
        "running" | "ERROR_up" | "ERROR_nodedown" | "ERROR_nodeoffline" | "ERROR_wrongnode" => {
            Ok(true)
        }
        "ADMIN_down" | "ADMIN_offline" | "USER_down" | "ERROR_down" => Ok(false),
        other => Err(line.unreadable("status", other)),
    }
}

fn parse_storage(line: &Line<'_>) -> Result<Storage, Problem> {
    match line.fields[8] {
        "drbd" => Ok(Storage::Drbd),
        "plain" | "file" => Ok(Storage::Local),
        "diskless" | "sharedfile" | "blockdev" | "rbd" | "ext" | "gluster" => Ok(Storage::Shared),
        other => Err(line.unreadable("disk template", other)),
    }
}

/// Parses the fifth field of a policy line, in thousandths. The cluster-wide policy is the first
/// line.
fn parse_vcpu_ratio(line: &Line<'_>) -> Option<u64> {
    let ratio: f64 = line.fields.get(4)?.parse().ok()?;
    (ratio > 0.0 && ratio < 1e6).then(|| (ratio * 1000.0 + 0.5).floor() as u64)
}

impl Line<'_> {
    fn require_fields(&self, fields: usize, record_kind: &str) -> Result<(), Problem> {
        if self.fields.len() >= fields {
            return Ok(());
        }
        Err(self.problem(format!(
            "Line {} has {} fields, but {record_kind} needs at least {fields}.",
            self.number,
            self.fields.len()
        )))
    }

    /// An amount in MiB; Ganeti may write decimals.
    fn memory(&self, index: usize, field_name: &str) -> Result<Memory, Problem> {
        let text = self.fields[index];
        let kib = text.parse::<f64>().unwrap_or(-1.0) * 1024.0;
        if (0.0..1e15).contains(&kib) {
            Ok(Memory::from_kib((kib + 0.5).floor() as u64))
        } else {
            Err(self.unreadable(field_name, text))
        }
    }

    fn count(&self, index: usize, field_name: &str) -> Result<u32, Problem> {
        let text = self.fields[index];
        // Node CPUs may be written as decimals, too.
        let count = text.parse::<f64>().unwrap_or(-1.0);
        if count >= 0.0 && count <= f64::from(u32::MAX) {
            Ok(count as u32)
        } else {
            Err(self.unreadable(field_name, text))
        }
    }

    fn unreadable(&self, field_name: &str, value: &str) -> Problem {
        self.problem(format!(
            "Line {}, “{}”: “{}” is not a {field_name}.",
            self.number,
            excerpt(self.fields[0]),
            excerpt(value)
        ))
    }

    fn problem(&self, cause: String) -> Problem {
        Problem::error(
            code::GANETI_FIELD,
            Place::Row(self.number),
            cause,
            "Fix that line, or export the cluster again with “gnt-cluster” or “hscan”.",
        )
    }
}

/// The index of each node, by name.
pub(super) type NodeIndices = Lookup<String, u32>;
