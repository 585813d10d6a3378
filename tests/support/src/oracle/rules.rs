//! Named rules for the oracle's cases: overlapping, hard or soft, and of every scope.
//!
//! Hard affinity is defined by [`OracleVm::affinity`], and written to the plan as a chain of rules. The
//! oracle therefore knows the merged group without merging anything.
//!
//! A rule's *scope* (`by`) is the level at which its VMs share or avoid a location. Scopes are
//! ordered from host to fault domain to site. If a rule's `hard` is `None`, affinity is hard, and
//! anti-affinity follows [`Case::hard`].

use headroom_model::model::{FailureUnit, PlacementRule, RuleKind};

use super::case::{Case, OracleVm};
use super::random::Random;

/// The scopes to draw from. Repetition makes three in five rules apply to hosts.
const SCOPES: [FailureUnit; 5] = [
    FailureUnit::Host,
    FailureUnit::Host,
    FailureUnit::Host,
    FailureUnit::FaultDomain,
    FailureUnit::Site,
];

impl Case {
    /// Adds up to four anti-affinity rules, and sometimes affinity rules.
    pub fn add_rules(&mut self, random: &mut Random) {
        self.chain_affinity(random);
        for _ in 0..1 + random.below(4) {
            let hard = [None, Some(true), Some(false)][random.below(3) as usize];
            let scope = SCOPES[random.below(5) as usize];
            let mut members = self.random_vms(random);
            if hard.unwrap_or(self.hard) {
                // Two members of the hard affinity group could make the plan invalid, so keep only
                // the first that conflicts.
                let mut conflict_count = 0;
                members.retain(|vm| {
                    let vm = &self.vms[*vm];
                    let conflicts =
                        vm.affinity.is_some() && (scope >= self.affinity_by || vm.shares_host);
                    conflict_count += u32::from(conflicts);
                    !conflicts || conflict_count == 1
                });
            }
            self.add_rule(RuleKind::AntiAffinity, hard, scope, &members);
        }
        if random.chance(40) {
            let (scope, members) = (SCOPES[random.below(5) as usize], self.random_vms(random));
            self.add_rule(RuleKind::Affinity, Some(false), scope, &members);
        }
    }

    /// Writes the hard affinity group as a chain of pairs (A with B, B with C). If the group shares
    /// a fault domain or site, the last pair may also have to share a host.
    fn chain_affinity(&mut self, random: &mut Random) {
        let members = (0..self.vms.len()).filter(|vm| self.vms[*vm].affinity.is_some());
        let mut members: Vec<usize> = members.collect();
        if members.len() < 2 {
            return;
        }
        let scope = self.affinity_by;
        if scope != FailureUnit::Host && random.chance(50) {
            let pair = members[members.len() - 2..].to_vec();
            pair.iter().for_each(|vm| self.vms[*vm].shares_host = true);
            self.add_rule(RuleKind::Affinity, None, FailureUnit::Host, &pair);
            // The host rule already links the last member to the chain.
            members.pop();
        }
        // A single remaining member still gets a rule, which gives the group its scope.
        for pair in members.windows(members.len().min(2)) {
            let hard = random.chance(50).then_some(true);
            self.add_rule(RuleKind::Affinity, hard, scope, pair);
        }
        // The `affinity` field merges with named rules too.
        self.vms[members[0]].keeps_affinity_field = random.chance(30);
    }

    /// The sorted indices of one to three random VMs.
    fn random_vms(&self, random: &mut Random) -> Vec<usize> {
        let draws = 2 + random.below(2);
        let mut vms: Vec<usize> =
            (0..draws).map(|_| random.below(self.vms.len() as u64) as usize).collect();
        vms.sort_unstable();
        vms.dedup();
        vms
    }

    fn add_rule(
        &mut self,
        kind: RuleKind,
        hard: Option<bool>,
        scope: FailureUnit,
        members: &[usize],
    ) {
        let index = self.rules.len();
        let name = format!("rule{index}");
        self.rules.push(PlacementRule { name, kind, hard, by: scope });
        members.iter().for_each(|vm| self.vms[*vm].rules.push(index));
    }

    fn is_hard(&self, rule: &PlacementRule) -> bool {
        rule.hard.unwrap_or(rule.kind == RuleKind::Affinity || self.hard)
    }

    /// Whether a named rule defines the hard affinity of this VM.
    pub(super) fn has_named_affinity(&self, vm: &OracleVm) -> bool {
        let mut rules = vm.rules.iter().map(|rule| &self.rules[*rule]);
        rules.any(|rule| rule.kind == RuleKind::Affinity && self.is_hard(rule))
    }

    /// The scope and hardness of each anti-affinity rule that two VMs have in common.
    fn shared_anti_affinity(
        &self,
        first: usize,
        second: usize,
    ) -> impl Iterator<Item = (FailureUnit, bool)> {
        let (first, second) = (&self.vms[first], &self.vms[second]);
        let group = first.anti_affinity.filter(|_| first.anti_affinity == second.anti_affinity);
        let common = first.rules.iter().filter(|rule| second.rules.contains(rule));
        common
            .map(|rule| &self.rules[*rule])
            .filter(|rule| rule.kind == RuleKind::AntiAffinity)
            .map(|rule| (rule.by, self.is_hard(rule)))
            .chain(group.map(|group| (self.anti_affinity_by[group as usize], self.hard)))
    }

    /// Whether two VMs, each given as `(vm, host)`, violate a hard anti-affinity rule.
    pub fn violates_anti_affinity(&self, first: (usize, usize), second: (usize, usize)) -> bool {
        let ((first_vm, first_host), (second_vm, second_host)) = (first, second);
        let mut rules = self.shared_anti_affinity(first_vm, second_vm);
        first_vm != second_vm
            && rules.any(|(scope, is_hard)| {
                is_hard && self.share_domain(scope, first_host, second_host)
            })
    }

    /// Whether two hosts are the same, or in the same domain at this scope.
    fn share_domain(&self, scope: FailureUnit, host: usize, other_host: usize) -> bool {
        let domain = |host: usize| self.hosts[host].domain_at(scope);
        host == other_host || (domain(host).is_some() && domain(host) == domain(other_host))
    }

    /// Whether any hard anti-affinity rule applies to fault domains or sites.
    pub(super) fn has_domain_anti_affinity(&self) -> bool {
        let separates_domains = |rule: &PlacementRule| {
            rule.kind == RuleKind::AntiAffinity
                && rule.by != FailureUnit::Host
                && self.is_hard(rule)
        };
        self.hard && self.anti_affinity_by != [FailureUnit::Host; 2]
            || self.rules.iter().any(separates_domains)
    }

    /// The index and definition of the soft affinity rule. A case has at most one.
    fn soft_affinity(&self) -> Option<(usize, &PlacementRule)> {
        let mut rules = self.rules.iter().enumerate();
        rules.find(|(_, rule)| rule.kind == RuleKind::Affinity && !self.is_hard(rule))
    }

    /// Whether the current placement violates a soft rule.
    pub fn breaks_soft_rule(&self) -> bool {
        let running = self.vms.iter().enumerate();
        let running: Vec<(usize, usize)> =
            running.filter_map(|(index, vm)| Some((index, vm.current_host?))).collect();
        let violates_rule = |(first, first_host): (usize, usize),
                             (second, second_host): (usize, usize)| {
            let violates_affinity = self.soft_affinity().is_some_and(|(index, rule)| {
                let is_member = |vm: usize| self.vms[vm].rules.contains(&index);
                is_member(first)
                    && is_member(second)
                    && !self.share_domain(rule.by, first_host, second_host)
            });
            let mut rules = self.shared_anti_affinity(first, second);
            violates_affinity
                || rules.any(|(scope, is_hard)| {
                    !is_hard && self.share_domain(scope, first_host, second_host)
                })
        };
        let mut vms = running.iter().enumerate();
        vms.any(|(index, first)| {
            running[..index].iter().any(|second| violates_rule(*first, *second))
        })
    }

    /// The case with every rule made hard. Returns `None` if that needs a second affinity group,
    /// which the oracle does not support.
    pub fn with_hard_rules(&self) -> Option<Case> {
        let mut case = self.clone();
        if let Some((index, rule)) = self.soft_affinity() {
            if self.vms.iter().any(|vm| vm.affinity.is_some()) {
                return None;
            }
            let is_active_member =
                |vm: &&OracleVm| vm.rules.contains(&index) && (!vm.stopped || self.count_stopped);
            if self.vms.iter().filter(is_active_member).count() > 1 {
                case.affinity_by = rule.by;
                for vm in &mut case.vms {
                    vm.affinity = vm.rules.contains(&index).then_some(0);
                }
            }
        }
        case.hard = true;
        case.rules.iter_mut().for_each(|rule| rule.hard = Some(true));
        Some(case)
    }
}
