//! Distributes additional hosts over fault domains, by enumeration with symmetry breaking.
//!
//! If fault domains fail, each new host belongs to one and fails with it. A number of hosts is
//! enough if some distribution of at most that many is. It is too small if every distribution is
//! infeasible, or if a relaxation is: each new host failing independently, or each domain getting
//! the full number. The first is a relaxation because its failed hosts are a subset of those of as
//! many failed domains, and a restart plan for more failed hosts contains one for fewer.
//!
//! More hosts are not always better. With two sites and a witness, either site can fail only while
//! both have the same number of votes.
//!
//! If there are few distributions, all are tried, treating identical domains as interchangeable.
//! Otherwise only those that keep the domains equally large are tried. New domains are considered
//! if no number of hosts is enough in the existing ones.
//!
//! Invariant: a number is reported as too small only with a proof that covers every distribution.
//!
//! `Side::Above` means that a number of hosts is enough, and `Side::Below` that it is too small.

use std::cmp::Reverse;
use std::iter::successors;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::bounds::MAX_HOSTS;
use headroom_model::model::{FailureUnit, HostGroup, Plan, RuleKind, VmGroup, WitnessPlace};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::placement::Answer;
use headroom_solver::survival::Health;
use headroom_solver::validate::max_hosts;

use super::bracket::Side;
use super::change::{class_of, is_in_service, with_hosts, with_hosts_in};
use super::{Trial, purchase_side};

/// The maximum number of distributions that are tried exhaustively.
const MAX_DISTRIBUTIONS: usize = 16;
/// The maximum number of new fault domains to consider.
pub(super) const MAX_NEW_DOMAINS: usize = 2;

/// The fault domains that hosts can be bought for.
#[derive(Debug, Clone)]
pub(super) struct Domains {
    /// Whether hosts, fault domains or sites fail as a unit.
    unit: FailureUnit,
    /// The domain names in plan order. Empty if hosts fail independently.
    names: Vec<String>,
    /// For each domain, the index of the first domain that is interchangeable with it.
    representatives: Vec<usize>,
    /// Whether some VMs must share a site or fault domain. Their location then depends on which
    /// domain is larger, so a host may be enough in one domain but not in another, and the
    /// relaxations prove nothing.
    has_domain_affinity: bool,
}

impl Domains {
    /// The domains with hosts in service, plus `new_count` empty ones. There are none if hosts fail
    /// independently.
    pub(super) fn with_new(plan: &Plan, new_count: usize) -> Domains {
        let mut names: Vec<String> = Vec::new();
        let unit = EffectivePolicy::from_plan(plan).failure_unit.value;
        if unit != FailureUnit::Host {
            let in_service = |group: &&HostGroup| is_in_service(group);
            for group in plan.hosts.iter().filter(in_service) {
                if let Some(name) = group.fails_with(unit)
                    && !names.contains(name)
                {
                    names.push(name.clone());
                }
            }
        }
        if !names.is_empty() {
            names.extend((0..new_count).map(|number| new_name(plan, unit, number)));
        }
        let classes: Vec<_> = names.iter().map(|name| classes_of(plan, unit, name)).collect();
        let mut rules = plan.rules.iter();
        let has_affinity_rule =
            rules.any(|rule| rule.kind == RuleKind::Affinity && rule.by != FailureUnit::Host);
        // Domains with identical hardware still differ if VMs are tied to hosts or locations, or if
        // one of them has the witness.
        let hosts_are_interchangeable = !has_affinity_rule
            && !plan.vms.iter().any(|vm| {
                vm.host_bound
                    || !vm.usable_hosts().is_empty()
                    || !vm.preferred_owners.is_empty()
                    || vm.affinity_by != FailureUnit::Host
            });
        let has_witness = |index: usize| {
            plan.policy.witness_place == Some(WitnessPlace::FaultDomain(names[index].clone()))
        };
        let first_equivalent = |index: usize| {
            let mut earlier = 0..index;
            let is_equivalent = |other: &usize| {
                hosts_are_interchangeable
                    && !has_witness(index)
                    && !has_witness(*other)
                    && have_same_classes(&classes[*other], &classes[index])
            };
            earlier.find(is_equivalent).unwrap_or(index)
        };
        let representatives = (0..names.len()).map(first_equivalent).collect();
        let needs_shared_domain =
            |vm: &VmGroup| vm.affinity.is_some() && vm.affinity_by != FailureUnit::Host;
        Domains {
            unit,
            names,
            representatives,
            has_domain_affinity: has_affinity_rule || plan.vms.iter().any(needs_shared_domain),
        }
    }

    /// Whether there are no domains, so that hosts fail independently.
    pub(super) fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    pub(super) fn has_more_than_two(&self) -> bool {
        self.names.len() > 2
    }

    /// The most hosts that can be added to every domain without exceeding the platform's limit.
    pub(super) fn max_added_hosts(&self, plan: &Plan) -> u32 {
        let supported = max_hosts(plan).map_or(MAX_HOSTS, u64::from);
        let remaining = supported.min(MAX_HOSTS).saturating_sub(plan.host_count());
        (remaining / self.names.len().max(1) as u64) as u32
    }

    /// Tests whether `count` additional hosts like `template` are enough (`Side::Above`) in some
    /// distribution. Returns `None` if a modified plan has errors.
    pub(super) fn try_adding(
        &self,
        plan: &Plan,
        template: &HostGroup,
        count: u32,
        failures: u32,
        effort: Effort,
    ) -> Option<(Side, Trial)> {
        // First try the relaxation in which each new host fails independently.
        let extended = with_hosts(plan, template, count);
        let mut independent = if self.names.is_empty() {
            Trial::run_unless_stopped(&extended, failures, effort)?
        } else {
            Trial::run(&extended, failures, effort)?
        };
        independent.sites = super::change::sites_of_last(&extended, count.into());
        let is_refuted =
            matches!(independent.answer, Answer::Impossible(_)) && !self.has_domain_affinity;
        if self.names.is_empty() || is_refuted {
            // With domain affinity, the hosts might suffice in another location. The result then
            // counts as a proof only if quorum or storage is lost.
            let side = match purchase_side(&independent) {
                Side::Below
                    if self.has_domain_affinity
                        && independent.health().overall() != Health::Lost =>
                {
                    Side::Undecided
                }
                side => side,
            };
            return Some((side, independent));
        }
        let (distributions, is_exhaustive) = self.distributions(plan, template, count);
        let mut is_undecided = !is_exhaustive;
        let mut refuted = None;
        for domains in distributions {
            let extended = with_hosts_in(plan, template, self.unit, &domains);
            let mut trial = Trial::run_unless_stopped(&extended, failures, effort)?;
            trial.domains = domains;
            match purchase_side(&trial) {
                Side::Above => return Some((Side::Above, trial)),
                Side::Below => refuted = Some(trial),
                Side::Undecided => is_undecided = true,
            }
        }
        match refuted {
            Some(refuted) if !is_undecided => Some((Side::Below, refuted)),
            _ => self.try_adding_everywhere(plan, template, count, failures, effort),
        }
    }

    /// Whether some number of additional hosts may preserve quorum. None does for two sites without
    /// a witness, for example. VMs do not affect quorum, so they are removed to keep trials with
    /// thousands of hosts fast.
    pub(super) fn may_keep_quorum(&self, plan: &Plan, template: &HostGroup, failures: u32) -> bool {
        let without_vms = Plan { vms: Vec::new(), services: Vec::new(), ..plan.clone() };
        let max_count = self.max_added_hosts(plan);
        // Sample the powers of two and the maximum, instead of every count.
        let doubled = successors(Some(1), |count| Some(2 * count));
        let counts = doubled.take_while(|count| *count < max_count).chain([max_count]);
        let mut distributions =
            counts.flat_map(|count| self.distributions(plan, template, count).0);
        distributions.any(|domains| {
            let extended = with_hosts_in(&without_vms, template, self.unit, &domains);
            let trial = Trial::prepare(&extended, failures);
            trial.is_none_or(|trial| trial.health().votes != Health::Lost)
        })
    }

    /// Tests the relaxation with `count` hosts in every domain. If that is infeasible, so is every
    /// distribution.
    fn try_adding_everywhere(
        &self,
        plan: &Plan,
        template: &HostGroup,
        count: u32,
        failures: u32,
        effort: Effort,
    ) -> Option<(Side, Trial)> {
        let everywhere = self.names.iter().map(|name| (name.clone(), count));
        let everywhere: Vec<(String, u32)> = everywhere.collect();
        let trial =
            Trial::run(&with_hosts_in(plan, template, self.unit, &everywhere), failures, effort)?;
        match trial.answer {
            Answer::Impossible(_) if !self.has_domain_affinity => Some((Side::Below, trial)),
            _ => Some((Side::Undecided, trial)),
        }
    }

    /// Distributions of at most `count` hosts as `(domain, hosts)` pairs, and whether the list is
    /// exhaustive.
    fn distributions(
        &self,
        plan: &Plan,
        template: &HostGroup,
        count: u32,
    ) -> (Vec<Vec<(String, u32)>>, bool) {
        let mut distributions = Vec::new();
        let is_exhaustive = self.enumerate(count, &mut Vec::new(), &mut distributions);
        if !is_exhaustive {
            distributions = vec![
                self.equalize_memory(plan, template, count),
                self.split_evenly(count),
                self.equalize_host_counts(plan, count),
            ];
        }
        // Adding no host would only repeat the current plan.
        distributions.retain(|distribution| distribution.iter().any(|hosts| *hosts > 0));
        // Try the most promising first, which are the largest and then the most even.
        sort_by_key(&mut distributions, |distribution| {
            let total: u32 = distribution.iter().sum();
            (Reverse(total), distribution.iter().copied().max())
        });
        distributions.dedup();
        let named = |distribution: Vec<u32>| self.names.iter().cloned().zip(distribution).collect();
        (distributions.into_iter().map(named).collect(), is_exhaustive)
    }

    /// Appends every completion of the partial `distribution` to `distributions`. No domain gets
    /// more hosts than an earlier interchangeable one. Returns `false` once there are too many.
    fn enumerate(
        &self,
        remaining: u32,
        distribution: &mut Vec<u32>,
        distributions: &mut Vec<Vec<u32>>,
    ) -> bool {
        let index = distribution.len();
        if index == self.names.len() {
            distributions.push(distribution.clone());
            return distributions.len() <= MAX_DISTRIBUTIONS;
        }
        let previous_equivalent = (0..index)
            .rev()
            .find(|other| self.representatives[*other] == self.representatives[index]);
        let max_count =
            previous_equivalent.map_or(remaining, |other| distribution[other].min(remaining));
        for added in (0..=max_count).rev() {
            distribution.push(added);
            let is_within_limit = self.enumerate(remaining - added, distribution, distributions);
            distribution.pop();
            if !is_within_limit {
                return false;
            }
        }
        true
    }

    /// Gives each domain the same number of hosts, and the remainder to the first ones.
    fn split_evenly(&self, count: u32) -> Vec<u32> {
        let domains = self.names.len() as u32;
        let added = |index: u32| count / domains + u32::from(index < count % domains);
        (0..domains).map(added).collect()
    }

    /// Fills all domains up to the largest common host count that `count` additional hosts can
    /// reach. Domains that are already larger get none.
    fn equalize_host_counts(&self, plan: &Plan, count: u32) -> Vec<u32> {
        let host_count = |name: &String| {
            let groups = plan.hosts.iter().filter(|group| is_in_service(group));
            let in_domain = groups.filter(|group| group.fails_with(self.unit) == Some(name));
            in_domain.map(|group| group.count).sum()
        };
        let current_counts: Vec<u32> = self.names.iter().map(host_count).collect();
        let additions_for =
            |size: u32| current_counts.iter().map(move |hosts| size.saturating_sub(*hosts));
        let largest = current_counts.iter().copied().max().unwrap_or(0);
        let mut sizes = (0..=largest.saturating_add(count)).rev();
        let size = sizes.find(|size| additions_for(*size).sum::<u32>() <= count);
        additions_for(size.unwrap_or(0)).collect()
    }

    /// Assigns each host in turn to the domain with the least memory.
    fn equalize_memory(&self, plan: &Plan, template: &HostGroup, count: u32) -> Vec<u32> {
        let mut distribution = vec![0; self.names.len()];
        let memory = |name: &String| {
            let groups = plan.hosts.iter().filter(|group| is_in_service(group));
            let in_domain = groups.filter(|group| group.fails_with(self.unit) == Some(name));
            let memory = in_domain.map(|group| group.memory.times(group.count.into()).kib());
            memory.fold(0, u64::saturating_add)
        };
        let mut sizes: Vec<u64> = self.names.iter().map(memory).collect();
        for _ in 0..count {
            let smallest = (0..sizes.len()).min_by_key(|index| (sizes[*index], *index));
            if let Some(index) = smallest {
                distribution[index] += 1;
                sizes[index] = sizes[index].saturating_add(template.memory.kib().max(1));
            }
        }
        distribution
    }
}

/// An unused name for a new fault domain or site, which appears in plans and messages.
fn new_name(plan: &Plan, unit: FailureUnit, number: usize) -> String {
    let noun = match unit {
        FailureUnit::Site => "site",
        FailureUnit::Host | FailureUnit::FaultDomain => "fault domain",
    };
    let mut name = match number {
        0 => format!("a new {noun}"),
        _ => format!("another new {noun}"),
    };
    while plan.has_place(&name) {
        name.push('-');
    }
    name
}

/// The host classes of a domain, each with its host count.
fn classes_of(plan: &Plan, unit: FailureUnit, name: &String) -> Vec<(HostGroup, u32)> {
    let mut classes: Vec<(HostGroup, u32)> = Vec::new();
    let in_domain = |group: &&HostGroup| group.fails_with(unit) == Some(name);
    for group in plan.hosts.iter().filter(in_domain) {
        // `class_of` drops the price, but here hosts with different prices stay distinct.
        let class = HostGroup { price: group.price, ..class_of(group) };
        match classes.iter_mut().find(|(existing, _)| *existing == class) {
            Some((_, count)) => *count += group.count,
            None => classes.push((class, group.count)),
        }
    }
    classes
}

fn have_same_classes(first: &[(HostGroup, u32)], second: &[(HostGroup, u32)]) -> bool {
    first.len() == second.len() && first.iter().all(|class| second.contains(class))
}
