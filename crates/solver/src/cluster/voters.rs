//! The voters of a cluster, and the votes that each failure unit has.
//!
//! [`crate::survival::quorum`] does the counting. A host in maintenance runs no VMs but still
//! votes, except on platforms that count only hosts in service.

use std::collections::BTreeMap;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{self, HostState, Plan, PlatformId, QuorumRule, Witness, WitnessPlace};
use headroom_model::settings::EffectivePolicy;

use super::failure_units::failure_units_where;
use super::{FailureUnit, HostIndex};

/// The quorum configuration of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Voters {
    /// The rule that decides whether the cluster has quorum.
    pub rule: QuorumRule,
    /// The type of witness that votes in addition to the hosts.
    pub witness: Witness,
    /// Whether the witness keeps its vote when dynamic quorum leaves an odd number of voting hosts.
    pub witness_always_votes: bool,
    /// Whether the witness is the platform's default, because the plan specifies none.
    pub witness_is_assumed: bool,
    /// The location of the witness.
    pub place: Location,
    /// The witness that the vendor recommends, or `Witness::None` if no type is suitable.
    pub advised: Witness,
    /// The number of sites that have hosts. A cluster with several needs a witness outside them.
    pub sites: usize,
    /// The vote of each host, in the order of the plan.
    pub ballots: Vec<Ballot>,
    /// The votes of each host, such as Corosync's `quorum_votes`. Empty if every host has one vote.
    pub weights: Vec<u32>,
    /// Whether Corosync's `two_node` option is set on a cluster of two hosts. A witness disables it.
    pub two_node: bool,
    /// Whether `two_node` is a safe option for this cluster: it has two hosts that can fence each other.
    pub allows_two_node: bool,
    /// The failure units of the voting hosts. Hosts in maintenance fail with their fault domain.
    pub units: Vec<VotingUnit>,
}

/// The vote of one host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ballot {
    /// The host is up and votes.
    Cast,
    /// The host is offline. With static quorum, its vote still counts toward the total.
    Missing,
    /// The host has no vote.
    None,
}

/// Hosts whose votes are lost together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VotingUnit {
    /// The name of the fault domain or site, or `None` for a single host.
    pub name: Option<String>,
    /// The hosts that are up and vote, ascending.
    pub hosts: Vec<HostIndex>,
}

/// The location of a witness or of storage, as it affects failures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Location {
    /// Outside every failure unit, so no failure affects it.
    Elsewhere,
    /// In the fault domain or site with this failure unit index.
    In(usize),
    /// On a host, given as the failure unit index and the host. It is unavailable whenever that
    /// host is down.
    On(usize, HostIndex),
    /// Not specified. It may be in one of the fault domains or sites that can fail.
    NotTold,
    /// Already unavailable, because all hosts at its location are offline.
    Down,
}

impl Location {
    /// The index of the failure unit that contains this location.
    pub fn unit(self) -> Option<usize> {
        match self {
            Location::In(unit) | Location::On(unit, _) => Some(unit),
            Location::Elsewhere | Location::NotTold | Location::Down => None,
        }
    }

    /// Whether the location is unavailable while `down_hosts` are out of service, before any
    /// failure. A fault domain whose hosts are all drained still has power.
    pub fn is_unavailable(self, down_hosts: &[HostIndex]) -> bool {
        match self {
            Location::On(_, host) => down_hosts.contains(&host),
            Location::Down => true,
            Location::Elsewhere | Location::In(_) | Location::NotTold => false,
        }
    }
}

impl Voters {
    /// Whether a witness votes in addition to the hosts.
    pub fn has_witness(&self) -> bool {
        self.rule == QuorumRule::DiskOnly
            || (self.rule != QuorumRule::NotNeeded && self.witness != Witness::None)
    }

    /// The number of voting hosts. An offline host counts only if votes are static.
    pub fn voting_hosts(&self) -> u64 {
        let ballots = self.ballots.iter();
        let votes = ballots.filter(|ballot| match ballot {
            Ballot::Cast => true,
            Ballot::Missing => self.rule == QuorumRule::Majority,
            Ballot::None => false,
        });
        votes.count() as u64
    }

    /// The votes of a host while it is up.
    pub fn votes_of(&self, host: HostIndex) -> u32 {
        self.weights.get(host.position()).copied().unwrap_or(1)
    }

    /// The votes of all hosts that [`Voters::voting_hosts`] counts.
    pub(crate) fn host_votes(&self) -> u64 {
        if self.weights.is_empty() {
            self.voting_hosts()
        } else {
            self.weights.iter().map(|votes| u64::from(*votes)).sum()
        }
    }

    /// Whether one vote is a quorum.
    pub fn is_two_node(&self) -> bool {
        self.two_node && self.witness == Witness::None
    }

    /// Whether the hosts' votes can split into two halves of which neither has quorum without a witness.
    pub fn can_tie(&self) -> bool {
        self.host_votes().is_multiple_of(2) && !self.is_two_node()
    }

    /// Whether the witness is a disk, which shares the location of its storage.
    pub fn witness_is_a_disk(&self) -> bool {
        self.rule == QuorumRule::DiskOnly || self.witness == Witness::Disk
    }
}

/// Builds the quorum configuration of a plan.
pub(super) fn voters(plan: &Plan, policy: &EffectivePolicy) -> Voters {
    let only_in_service = plan.platform_facts().only_hosts_in_service_vote.value;
    let ballot = |state: HostState| match state {
        HostState::InService => Ballot::Cast,
        _ if only_in_service => Ballot::None,
        HostState::Maintenance => Ballot::Cast,
        HostState::Offline => Ballot::Missing,
    };
    let units = failure_units_where(plan, policy, |state| ballot(state) == Ballot::Cast);
    let group_ballots =
        |group: &model::HostGroup| std::iter::repeat_n(ballot(group.state), group.count as usize);
    let ballots: Vec<Ballot> = plan.hosts.iter().flat_map(group_ballots).collect();
    let weights = vote_weights(plan, policy);
    let is_pair = uses_votequorum(plan, policy) && ballots.len() == 2;
    Voters {
        rule: policy.quorum.value,
        witness: match (policy.witness.value, policy.quorum.value) {
            // A cluster with pool quorum does not support a disk witness.
            (Witness::Disk, QuorumRule::DynamicWithPool) => Witness::None,
            (witness, _) => witness,
        },
        witness_always_votes: plan.platform_facts().witness_always_votes.value,
        witness_is_assumed: policy.witness.is_default(),
        place: match policy.witness.value {
            // By default, a cloud witness is outside all fault domains. With disk-only quorum, the
            // witness is always a disk.
            Witness::Cloud
                if policy.quorum.value != QuorumRule::DiskOnly
                    && !is_specified(plan, plan.policy.witness_place.as_ref()) =>
            {
                Location::Elsewhere
            }
            _ => resolve_location(
                plan,
                plan.policy.witness_place.as_ref(),
                policy.failure_unit.value,
                &units,
            ),
        },
        advised: recommended_witness(plan, policy, &ballots, &weights),
        weights,
        two_node: is_pair && plan.policy.two_node.unwrap_or_else(|| plan.assumes_two_node()),
        allows_two_node: is_pair && plan.platform == PlatformId::KvmPacemaker,
        sites: plan.sites().len(),
        ballots,
        units: units
            .into_iter()
            .map(|unit| VotingUnit { name: unit.name, hosts: unit.hosts })
            .collect(),
    }
}

/// Whether Corosync's votequorum decides, so that `two_node` and per-node votes apply.
pub(crate) fn uses_votequorum(plan: &Plan, policy: &EffectivePolicy) -> bool {
    plan.platform_facts().uses_corosync && policy.quorum.value == QuorumRule::Majority
}

/// The votes of each host; empty if every host has one.
fn vote_weights(plan: &Plan, policy: &EffectivePolicy) -> Vec<u32> {
    if let Some(control_plane) = plan.control_plane() {
        return Some(control_plane_votes(plan, control_plane.nodes))
            .filter(|votes| votes.contains(&0))
            .unwrap_or_default();
    }
    let groups = plan.hosts.iter();
    let host_votes = groups
        .flat_map(|group| std::iter::repeat_n(group.votes.unwrap_or(1), group.count as usize));
    if uses_votequorum(plan, policy) && host_votes.clone().any(|votes| votes != 1) {
        host_votes.collect()
    } else {
        Vec::new()
    }
}

/// The vote of each host of a KubeVirt cluster. Its control-plane nodes are the first hosts that may
/// vote, spread over the sites and fault domains.
fn control_plane_votes(plan: &Plan, nodes: u32) -> Vec<u32> {
    let hosts =
        plan.hosts.iter().flat_map(|group| std::iter::repeat_n(group, group.count as usize));
    let mut candidates: Vec<_> = hosts.enumerate().map(|(index, host)| (0, index, host)).collect();
    let mut votes = vec![0; candidates.len()];
    candidates.retain(|(.., host)| host.votes != Some(0));
    // Each pass takes turns among the locations, and keeps the order within one.
    for by_site in [false, true] {
        let mut turns = BTreeMap::new();
        for (turn, _, host) in &mut candidates {
            let location = if by_site { &host.site } else { &host.fault_domain };
            *turn = *turns.entry(location).and_modify(|turn| *turn += 1).or_insert(0u32);
        }
        sort_by_key(&mut candidates, |(turn, ..)| *turn);
    }
    for (_, index, _) in candidates.into_iter().take(nodes as usize) {
        votes[index] = 1;
    }
    votes
}

/// The witness type that the vendor recommends.
///
/// A disk is preferred if all hosts share one. If the hosts store the data or span several
/// locations, the witness should be remote, preferably in the cloud. A quorum device is recommended
/// only for an even number of votes. With an odd number, its own failure can stop the cluster.
///
/// Sources: Microsoft, manage cluster quorum; Proxmox VE administration guide, corosync external vote support.
fn recommended_witness(
    plan: &Plan,
    policy: &EffectivePolicy,
    ballots: &[Ballot],
    weights: &[u32],
) -> Witness {
    let supported = plan.platform_facts().witnesses;
    let needs_remote_witness = policy.failure_unit.value != model::FailureUnit::Host
        || plan.sites().len() > 1
        || policy.quorum.value == QuorumRule::DynamicWithPool;
    let preferences: &[Witness] = if needs_remote_witness {
        &[Witness::Cloud, Witness::FileShare, Witness::QuorumDevice]
    } else {
        supported
    };
    let voters = ballots.iter().filter(|ballot| **ballot != Ballot::None);
    let is_even = match weights {
        [] => voters.count().is_multiple_of(2),
        weights => weights.iter().sum::<u32>().is_multiple_of(2),
    };
    let mut suitable = preferences
        .iter()
        .filter(|kind| supported.contains(kind) && (is_even || **kind != Witness::QuorumDevice));
    suitable.next().copied().unwrap_or(Witness::None)
}

/// Whether a location is specified and, if it is a name, exists in the plan.
fn is_specified(plan: &Plan, location: Option<&WitnessPlace>) -> bool {
    match location {
        None => false,
        Some(WitnessPlace::Elsewhere) => true,
        Some(WitnessPlace::FaultDomain(name)) => plan.has_place(name),
    }
}

/// Resolves the specified location of a witness or of external storage to one of the failure
/// `units`.
pub(super) fn resolve_location(
    plan: &Plan,
    location: Option<&WitnessPlace>,
    failure_unit: model::FailureUnit,
    units: &[FailureUnit],
) -> Location {
    let fault_domains_fail = units.iter().any(|unit| unit.name.is_some());
    match location {
        Some(WitnessPlace::FaultDomain(name)) if is_domain_or_site(plan, name) => {
            resolve_in_domain(plan, name, failure_unit, units)
        }
        Some(WitnessPlace::FaultDomain(name)) if plan.has_place(name) => {
            resolve_on_host(plan, name, units)
        }
        Some(WitnessPlace::Elsewhere) => Location::Elsewhere,
        _ if fault_domains_fail => Location::NotTold,
        _ => Location::Elsewhere,
    }
}

/// Whether this is the name of a fault domain or a site.
fn is_domain_or_site(plan: &Plan, name: &str) -> bool {
    plan.hosts.iter().any(|group| group.is_in(name))
}

/// Resolves the name of a fault domain or site.
///
/// If sites fail, a device in a rack fails with the rack's site. If racks fail and a site with
/// several racks is named, the location counts as not specified.
///
/// Offline hosts have the same effect as failed ones. The device is down if its whole failure unit
/// is offline, and unaffected if hosts fail individually.
fn resolve_in_domain(
    plan: &Plan,
    name: &str,
    failure_unit: model::FailureUnit,
    units: &[FailureUnit],
) -> Location {
    let groups = plan.hosts.iter().filter(|group| group.is_in(name));
    // The failure units that share a host with the named domain or site.
    let overlapping: Vec<&String> =
        groups.filter_map(|group| group.fails_with(failure_unit)).collect();
    let is_failure_domain = overlapping.iter().any(|domain| *domain == name);
    let may_contain = |domain: &String| {
        if is_failure_domain { domain == name } else { overlapping.contains(&domain) }
    };
    let mut candidates =
        units.iter().enumerate().filter(|(_, unit)| unit.name.as_ref().is_some_and(may_contain));
    match (candidates.next(), candidates.next()) {
        (Some((index, _)), None) => return Location::In(index),
        (Some(_), Some(_)) => return Location::NotTold,
        (None, _) => {}
    }
    let mut hosts = plan.hosts.iter().filter(|group| {
        let domain = group.fails_with(failure_unit);
        domain.is_some_and(may_contain)
    });
    if !overlapping.is_empty() && hosts.all(|group| group.state == HostState::Offline) {
        Location::Down
    } else {
        Location::Elsewhere
    }
}

/// Resolves the name of a host.
fn resolve_on_host(plan: &Plan, name: &str, units: &[FailureUnit]) -> Location {
    let Some(host) = plan.host_index(name).map(HostIndex) else {
        return Location::Elsewhere;
    };
    let is_offline = host_group(plan, host).is_some_and(|group| group.state == HostState::Offline);
    match units.iter().position(|unit| unit.hosts.contains(&host)) {
        _ if is_offline => Location::Down,
        Some(unit) => Location::On(unit, host),
        None => Location::Elsewhere,
    }
}

/// The group of a host.
fn host_group(plan: &Plan, host: HostIndex) -> Option<&model::HostGroup> {
    let mut end = 0u64;
    plan.hosts.iter().find(|group| {
        end += u64::from(group.count);
        host.position() < end as usize
    })
}
