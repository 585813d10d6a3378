//! Quorum oracle that counts votes one by one. It reads only the plan and shares no code with the
//! solver, not even for the witness location. It supports individually listed hosts.
//!
//! A *failure unit* is a set of hosts that fail together, given as indices into `plan.hosts`.
//! *Drained* hosts are shut down before any failure, so dynamic quorum has already adjusted to
//! their absence. Hosts in maintenance still vote. Offline hosts do not, but count as members.

use headroom_model::model::{
    FailureOrder, FailureUnit, HostGroup, HostState, Plan, PlatformId, QuorumRule, Witness,
    WitnessPlace,
};

/// The location of a witness or of external storage, relative to the failure units.
#[derive(Debug, Clone, PartialEq)]
pub enum ResolvedLocation {
    /// Outside every failure unit, so it never fails.
    External,
    /// In the fault domain or site with this name, which fails as a whole.
    Domain(String),
    /// On this host.
    Host(usize),
    /// In a failure unit whose hosts are all offline.
    OfflineDomain,
}

/// The fault domain or site that a host fails with, or `None` if it fails alone.
fn domain<'a>(plan: &Plan, host: &'a HostGroup) -> Option<&'a String> {
    match plan.policy.failure_unit {
        Some(FailureUnit::Host) => None,
        Some(FailureUnit::Site) => host.site.as_ref(),
        _ => host.fault_domain.as_ref(),
    }
}

/// A one-line summary of the quorum and storage settings, for assertion messages.
pub fn describe_config(plan: &Plan) -> String {
    let hosts = plan.hosts.iter().map(|host| {
        let (rack, site) = (host.fault_domain.as_deref(), host.site.as_deref());
        let (rack, site) = (rack.unwrap_or("-"), site.unwrap_or("-"));
        format!("{} {rack} {site} {:?} {:?}", host.name, host.state, host.drives)
    });
    let policy = &plan.policy;
    format!(
        "{:?}: {:?}, {:?} at {:?}, {:?} fail {:?}, {:?}",
        hosts.collect::<Vec<String>>(),
        policy.quorum,
        policy.witness,
        policy.witness_place,
        policy.failure_unit,
        policy.failure_order,
        plan.storage
    )
}

/// The host indices of each failure unit, excluding offline hosts.
pub fn failure_units(plan: &Plan) -> Vec<Vec<usize>> {
    let mut units: Vec<(Option<&String>, Vec<usize>)> = Vec::new();
    for (index, host) in plan.hosts.iter().enumerate() {
        if host.state == HostState::Offline {
            continue;
        }
        let domain = domain(plan, host);
        match units.iter_mut().find(|(unit_domain, _)| domain.is_some() && *unit_domain == domain) {
            Some((_, hosts)) => hosts.push(index),
            None => units.push((domain, vec![index])),
        }
    }
    units.into_iter().map(|(_, hosts)| hosts).collect()
}

/// Whether quorum survives if the `failed` units fail while the `drained` hosts are down. Checks
/// every possible witness location, and every order if failures are sequential.
pub fn keeps_quorum(plan: &Plan, drained: &[usize], failed: &[Vec<usize>]) -> bool {
    let mut locations = witness_locations(plan).into_iter();
    locations.all(|location| keeps_quorum_with_witness(plan, location, drained, failed))
}

/// Like [`keeps_quorum`], for one witness location.
pub fn keeps_quorum_with_witness(
    plan: &Plan,
    location: ResolvedLocation,
    drained: &[usize],
    failed: &[Vec<usize>],
) -> bool {
    let mut votes = VoteCounter::new(plan, location);
    votes.remove_hosts(drained);
    // An empty failure only counts the current votes.
    let has_quorum_before = votes.clone().apply_failure(&[]);
    has_quorum_before
        && match plan.policy.failure_order {
            Some(FailureOrder::OneAfterAnother) => votes.survives_every_order(failed),
            _ => votes.apply_failure(failed),
        }
}

/// Whether quorum survives the failure of one host while the rest of its fault domain stays up.
pub fn keeps_quorum_without_host(plan: &Plan, host: usize) -> bool {
    let mut per_host_plan = plan.clone();
    per_host_plan.policy.failure_unit = Some(FailureUnit::Host);
    // A witness with an unspecified location is assumed not to run on a host.
    let location = match possible_locations(plan, plan.policy.witness_place.as_ref()).as_slice() {
        [location] => location.clone(),
        _ => ResolvedLocation::External,
    };
    keeps_quorum_with_witness(&per_host_plan, location, &[], &[vec![host]])
}

/// The possible locations of the witness. A cloud witness is external by default.
fn witness_locations(plan: &Plan) -> Vec<ResolvedLocation> {
    let setting = plan.policy.witness_place.as_ref();
    let is_cloud = plan.policy.witness == Some(Witness::Cloud)
        && plan.policy.quorum != Some(QuorumRule::DiskOnly);
    if is_cloud && !is_specified(plan, setting) {
        vec![ResolvedLocation::External]
    } else {
        possible_locations(plan, setting)
    }
}

/// Whether the setting is `Elsewhere`, or names an existing fault domain, site or host.
fn is_specified(plan: &Plan, setting: Option<&WitnessPlace>) -> bool {
    match setting {
        None => false,
        Some(WitnessPlace::Elsewhere) => true,
        Some(WitnessPlace::FaultDomain(name)) => {
            plan.hosts.iter().any(|host| is_in_domain(host, name) || host.name == *name)
        }
    }
}

fn is_in_domain(host: &HostGroup, domain_name: &String) -> bool {
    host.fault_domain.as_ref() == Some(domain_name) || host.site.as_ref() == Some(domain_name)
}

/// Every location that is consistent with a location setting of the plan.
pub fn possible_locations(plan: &Plan, setting: Option<&WitnessPlace>) -> Vec<ResolvedLocation> {
    let online_hosts = || plan.hosts.iter().filter(|host| host.state != HostState::Offline);
    let online_domains = |predicate: &dyn Fn(&HostGroup) -> bool| {
        let hosts = online_hosts().filter(|host| predicate(host));
        let mut names: Vec<String> = hosts.filter_map(|host| domain(plan, host).cloned()).collect();
        names.sort();
        names.dedup();
        names.into_iter().map(ResolvedLocation::Domain).collect::<Vec<ResolvedLocation>>()
    };
    match setting {
        Some(WitnessPlace::Elsewhere) => vec![ResolvedLocation::External],
        Some(WitnessPlace::FaultDomain(name)) if is_specified(plan, setting) => {
            // If no fault domain or site has the name, it is a host name.
            if !plan.hosts.iter().any(|host| is_in_domain(host, name)) {
                let host = plan.hosts.iter().position(|host| host.name == *name);
                return host.map(ResolvedLocation::Host).into_iter().collect();
            }
            // The name can have another scope than the failure units, such as a site when racks
            // fail. Find the units that overlap it.
            let hosts_in_domain = plan.hosts.iter().filter(|host| is_in_domain(host, name));
            let overlapping: Vec<&String> =
                hosts_in_domain.filter_map(|host| domain(plan, host)).collect();
            let candidates = online_domains(&|host| match domain(plan, host) {
                Some(host_domain) if overlapping.contains(&name) => host_domain == name,
                Some(host_domain) => overlapping.contains(&host_domain),
                None => false,
            });
            // If no domain overlaps the location, its hosts fail singly and the device stays up.
            if overlapping.is_empty() {
                vec![ResolvedLocation::External]
            } else if candidates.is_empty() {
                vec![ResolvedLocation::OfflineDomain]
            } else if candidates.len() == 1 {
                candidates
            } else {
                // The name spans several failure units, so treat the location as unspecified.
                let all = online_domains(&|_| true).into_iter();
                all.chain([ResolvedLocation::External]).collect()
            }
        }
        // An unspecified location may be in any online domain, or outside all of them.
        _ => online_domains(&|_| true).into_iter().chain([ResolvedLocation::External]).collect(),
    }
}

/// Whether a device at `location` is up before any failure.
pub fn is_initially_up(plan: &Plan, location: &ResolvedLocation) -> bool {
    match location {
        ResolvedLocation::External | ResolvedLocation::Domain(_) => true,
        ResolvedLocation::Host(index) => plan.hosts[*index].state != HostState::Offline,
        ResolvedLocation::OfflineDomain => false,
    }
}

/// Whether a device at `location` fails together with this unit of hosts.
pub fn fails_with_unit(plan: &Plan, location: &ResolvedLocation, unit: &[usize]) -> bool {
    let name = domain(plan, &plan.hosts[unit[0]]).cloned();
    match location {
        ResolvedLocation::External | ResolvedLocation::OfflineDomain => false,
        ResolvedLocation::Domain(_) => {
            name.map(ResolvedLocation::Domain).as_ref() == Some(location)
        }
        ResolvedLocation::Host(index) => unit.contains(index),
    }
}

/// Tracks which voters are up as hosts fail.
#[derive(Clone)]
struct VoteCounter<'a> {
    plan: &'a Plan,
    /// The location of the witness.
    location: ResolvedLocation,
    up: Vec<bool>,
    witness_is_up: bool,
}

impl VoteCounter<'_> {
    fn new(plan: &Plan, location: ResolvedLocation) -> VoteCounter<'_> {
        let hosts = plan.hosts.iter();
        let up = hosts.map(|host| host.state != HostState::Offline);
        let has_witness = plan.policy.witness != Some(Witness::None)
            || plan.policy.quorum == Some(QuorumRule::DiskOnly);
        VoteCounter {
            plan,
            up: up.collect(),
            witness_is_up: has_witness && is_initially_up(plan, &location),
            location,
        }
    }

    fn remove_hosts(&mut self, hosts: &[usize]) {
        for host in hosts {
            self.up[*host] = false;
            self.witness_is_up &= self.location != ResolvedLocation::Host(*host);
        }
    }

    fn hosts_up(&self) -> u32 {
        self.up.iter().filter(|up| **up).count() as u32
    }

    fn survives_every_order(&self, failed: &[Vec<usize>]) -> bool {
        (0..failed.len()).all(|next| {
            let mut votes = self.clone();
            let mut rest = failed.to_vec();
            let unit = rest.remove(next);
            votes.apply_failure(&[unit]) && votes.survives_every_order(&rest)
        })
    }

    /// Fails these units simultaneously, and returns whether quorum survives.
    fn apply_failure(&mut self, failed: &[Vec<usize>]) -> bool {
        let (up_before, witness_before) = (self.hosts_up(), self.witness_is_up);
        for unit in failed {
            self.remove_hosts(unit);
            self.witness_is_up &= !fails_with_unit(self.plan, &self.location, unit);
        }
        let members = self.plan.hosts.len() as u32;
        let witness_weight = match self.plan.policy.witness {
            None | Some(Witness::None) => 0,
            // With an odd number of members, the device and any one host form a majority.
            Some(Witness::QuorumDevice) if members % 2 == 1 => members - 1,
            Some(_) => 1,
        };
        let witness_votes = if self.witness_is_up { witness_weight } else { 0 };
        let has_static_majority = 2 * (self.hosts_up() + witness_votes) > members + witness_weight;
        // Dynamic quorum adjusts the votes to an odd total before the failure. With an even number
        // of hosts, the witness votes. If there is none, one host loses its vote, and in the worst
        // case that host is a survivor. Windows Server 2012 never removes the witness's vote.
        let witness_keeps_vote = witness_before && self.plan.platform == PlatformId::HyperV2012;
        let has_dynamic_majority = match (up_before % 2, witness_before) {
            (1, _) if !witness_keeps_vote => 2 * self.hosts_up() > up_before,
            (_, true) => 2 * (self.hosts_up() + u32::from(self.witness_is_up)) > up_before + 1,
            (_, false) => 2 * self.hosts_up().saturating_sub(1) > up_before.saturating_sub(1),
        };
        // Microsoft's pool quorum table: more than half of the servers, or exactly half with a witness.
        let has_pool_quorum =
            2 * self.hosts_up() > members || 2 * self.hosts_up() == members && witness_votes > 0;
        match self.plan.policy.quorum {
            Some(QuorumRule::NotNeeded) => true,
            Some(QuorumRule::DiskOnly) => self.witness_is_up,
            Some(QuorumRule::Majority) => has_static_majority,
            Some(QuorumRule::DynamicWithPool) => has_dynamic_majority && has_pool_quorum,
            _ => has_dynamic_majority,
        }
    }
}
