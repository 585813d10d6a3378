//! Reads quorum settings and timers from `corosync.conf`, as described in corosync.conf(5),
//! votequorum(5) and corosync-qdevice(8).

use headroom_model::base::Lookup;
use headroom_model::model::{CheckKind, NoteResult, Witness};

use super::CollectedCluster;
use super::cluster::Finding;

#[derive(Default)]
pub(super) struct Corosync<'a> {
    /// The options outside of `node` sections, whose names are unique among those that are collected.
    options: Lookup<&'a str, &'a str>,
    nodes: Vec<Node<'a>>,
    has_quorum_device: bool,
}

#[derive(Default)]
struct Node<'a> {
    name: &'a str,
    id: &'a str,
    votes: Option<u32>,
}

impl<'a> Corosync<'a> {
    pub(super) fn parse(text: &'a str) -> Corosync<'a> {
        let mut config = Corosync::default();
        let mut is_in_node = false;
        for line in text.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
            if let Some(section) = line.strip_suffix('{').map(str::trim) {
                is_in_node = section == "node";
                config.has_quorum_device |= section == "device";
                config.nodes.extend(is_in_node.then(Node::default));
            } else if line == "}" {
                is_in_node = false;
            } else if let Some((key, value)) = line.split_once(':') {
                let (key, value) = (key.trim(), value.trim());
                match (config.nodes.last_mut().filter(|_| is_in_node), key) {
                    (Some(node), "name") => node.name = value,
                    (Some(node), "nodeid") => node.id = value,
                    (Some(node), "quorum_votes") => node.votes = value.parse().ok(),
                    (Some(_), _) => {}
                    (None, _) => config.options.extend([(key, value)]),
                }
            }
        }
        config
    }

    pub(super) fn cluster_name(&self) -> Option<&'a str> {
        self.options.get("cluster_name").copied()
    }

    /// The effective `[token, consensus]` timeouts in milliseconds. Both are `None` if no timer is
    /// configured.
    pub(super) fn timeouts(&self) -> [Option<u32>; 2] {
        let number = |key| self.options.get(key).and_then(|value| value.parse::<u32>().ok());
        let [token, coefficient, consensus] =
            ["token", "token_coefficient", "consensus"].map(number);
        if token.or(coefficient).or(consensus).is_none() {
            return [None; 2];
        }
        let per_node_extension =
            coefficient.unwrap_or(650).saturating_mul(self.nodes.len().saturating_sub(2) as u32);
        let token = token.unwrap_or(3_000).saturating_add(per_node_extension);
        [token, consensus.unwrap_or(token.saturating_add(token / 5))].map(Some)
    }

    /// Sets the votes, `two_node` and the witness. `name_of` finds a host that is listed only by its node id.
    pub(super) fn apply(
        &self,
        cluster: &mut CollectedCluster,
        is_device_connected: bool,
        name_of: impl Fn(&str) -> Option<String>,
    ) {
        let mut total_votes = 0_u64;
        for node in &self.nodes {
            total_votes += u64::from(node.votes.unwrap_or(1));
            match cluster.host_index(node.name).or_else(|| cluster.host_index(&name_of(node.id)?)) {
                Some(index) => {
                    cluster.plan.hosts[index].votes = node.votes.filter(|&votes| votes != 1)
                }
                None => cluster.flag(
                    Finding::blocking(
                        CheckKind::Quorum,
                        "These Corosync nodes have votes, but are not among the cluster's hosts: \
                         {}.",
                    ),
                    if node.name.is_empty() { node.id } else { node.name },
                ),
            }
        }
        let number = |key: &str| self.options.get(key).and_then(|value| value.parse::<u64>().ok());
        if number("expected_votes").is_some_and(|expected| expected > total_votes)
            && !self.has_quorum_device
        {
            cluster.note(
                CheckKind::Quorum,
                NoteResult::Unread,
                "Corosync's expected_votes exceeds the votes of the nodes, so quorum needs more \
                 votes than shown.",
            );
        }
        // Corosync ignores `two_node` with a quorum device or a tie breaker.
        let is_two_node = number("two_node") == Some(1) && number("auto_tie_breaker") != Some(1);
        let policy = &mut cluster.plan.policy;
        policy.two_node =
            (is_two_node && !self.has_quorum_device && self.nodes.len() == 2).then_some(true);
        policy.witness =
            Some(if self.has_quorum_device { Witness::QuorumDevice } else { Witness::None });
        if self.has_quorum_device && !is_device_connected {
            // Its votes still count toward the total, so this is worse than having no device.
            let result =
                if self.nodes.len() <= 3 { NoteResult::Failed } else { NoteResult::Unread };
            cluster.note(
                CheckKind::Quorum,
                result,
                "The quorum device is not connected, so its votes are missing. Repair it, then \
                 collect the inventory again.",
            );
        }
    }
}
