//! Pairs the hosts and VMs of two plans, and decides whether they describe the same cluster.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use super::stated::Stated;
use crate::base::sorting::sort_by;
use crate::base::words::counted;
use crate::base::{Interner, Lookup};
use crate::edit::names::members;
use crate::model::bounds::{MAX_HOSTS, MAX_VMS};
use crate::model::{Plan, member_name, short_name};

/// Shorter IDs, such as `vm:101`, recur in unrelated clusters.
const MIN_UNIQUE_ID_LENGTH: usize = 32;

/// For each host and VM row of a later plan, the position of the same one in an earlier plan.
pub(super) struct Pairs {
    pub(super) hosts: Vec<Option<usize>>,
    pub(super) vms: Vec<Option<usize>>,
}

type Key<T> = fn(&T) -> Option<Cow<'_, str>>;

impl Pairs {
    /// Matches by ID, then by name, and then by name without regard to case and to a host's domain.
    pub(super) fn new(earlier: &Plan, later: &Plan) -> Pairs {
        Pairs {
            hosts: pair(
                &earlier.hosts,
                &later.hosts,
                &[|host| Some(Cow::from(&host.name)), |host| Some(short_name(&host.name).into())],
            ),
            vms: pair(
                &earlier.vms,
                &later.vms,
                &[
                    |vm| vm.id(0).map(Cow::from),
                    |vm| Some(Cow::from(&vm.name)),
                    |vm| Some(vm.name.to_lowercase().into()),
                ],
            ),
        }
    }
}

fn pair<T>(earlier: &[T], later: &[T], keys: &[Key<T>]) -> Vec<Option<usize>> {
    let mut pairs = vec![None; later.len()];
    for key in keys {
        // Each key has a stack, so that rows with the same key are paired in order.
        let mut free: Lookup<Cow<'_, str>, Vec<usize>> = Lookup::default();
        for position in unpaired(&pairs, earlier.len()).into_iter().rev() {
            if let Some(key) = key(&earlier[position]) {
                free.entry(key).or_default().push(position);
            }
        }
        for (pair, row) in pairs.iter_mut().zip(later).filter(|(pair, _)| pair.is_none()) {
            *pair = key(row).and_then(|key| free.get_mut(&key)?.pop());
        }
    }
    pairs
}

/// The positions among `count` earlier rows that no pair has, in ascending order.
pub(super) fn unpaired(pairs: &[Option<usize>], count: usize) -> Vec<usize> {
    let mut is_paired = vec![false; count];
    for position in pairs.iter().flatten() {
        is_paired[*position] = true;
    }
    (0..count).filter(|position| !is_paired[*position]).collect()
}

/// The hosts or the VMs that a plan and an input have in common.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Overlap {
    common: u64,
    in_plan: u64,
    in_input: u64,
}

impl Overlap {
    fn is_comparable(self) -> bool {
        self.in_plan > 0 && self.in_input > 0
    }

    fn phrase(self, singular: &str, plural: &str) -> String {
        let all = counted(self.in_plan, singular, plural);
        match self.common {
            0 => format!("none of the plan's {all}"),
            1 if self.in_plan == 1 => format!("the plan's {singular}"),
            common if common >= self.in_plan => format!("all {all}"),
            common => format!("{common} of the plan's {all}"),
        }
    }
}

/// The evidence that an input describes the cluster of a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Match {
    hosts: Overlap,
    vms: Overlap,
    /// `None` unless both name their cluster.
    has_same_name: Option<bool>,
    has_other_product: bool,
}

impl Match {
    /// Compares one plan with one input.
    pub fn new(plan: &Plan, input: &Plan, stated: &Stated) -> Match {
        Identity::new(plan).compare(&Identity::new(input), stated)
    }

    fn overlaps(self) -> impl Iterator<Item = Overlap> {
        [self.hosts, self.vms].into_iter().filter(|overlap| overlap.is_comparable())
    }

    /// Whether the input has at least half of the plan's hosts and half of its VMs.
    fn has_most(self) -> bool {
        self.overlaps().count() > 0
            && self.overlaps().all(|overlap| 2 * overlap.common >= overlap.in_plan)
    }

    /// Whether nothing suggests another cluster.
    pub fn is_certain(self) -> bool {
        self.has_most() && self.has_same_name != Some(false) && !self.has_other_product
    }

    /// Whether the match is good enough for a command that cannot prompt.
    pub fn is_likely(self) -> bool {
        let has_most_of_one = self.overlaps().any(|overlap| 2 * overlap.common >= overlap.in_plan);
        let is_contradicted = self.has_same_name == Some(false) || self.has_other_product;
        self.has_most() || has_most_of_one && !is_contradicted
    }

    /// Whether the user should be offered an update.
    pub fn is_possible(self) -> bool {
        let shares_some =
            |overlap: Overlap| 4 * overlap.common >= overlap.in_plan.min(overlap.in_input);
        self.overlaps().any(shares_some)
            || self.has_same_name == Some(true) && self.hosts.common + self.vms.common > 0
    }

    /// Whether one has only what the other lacks, such as the VMs for a plan of hosts.
    pub fn is_complementary(self) -> bool {
        self.overlaps().count() == 0
    }

    /// For example, "The input has all 4 hosts and 29 of the plan's 30 VMs."
    pub fn sentence(self) -> String {
        let hosts = self.hosts.is_comparable().then(|| self.hosts.phrase("host", "hosts"));
        let vms = self.vms.is_comparable().then(|| self.vms.phrase("VM", "VMs"));
        let parts: Vec<String> = hosts.into_iter().chain(vms).collect();
        let caveat = match (self.has_other_product, self.has_same_name) {
            (true, _) => ", but another platform",
            (_, Some(false)) => ", but another cluster name",
            _ => "",
        };
        if parts.is_empty() {
            return "The input adds to the plan.".to_owned();
        }
        format!("The input has {}{caveat}.", parts.join(" and "))
    }

    fn rank(self) -> impl Ord {
        (
            self.is_certain(),
            self.is_likely(),
            self.has_same_name,
            self.hosts.common,
            self.vms.common,
        )
    }
}

/// The names and IDs by which a cluster is recognized.
struct Identity<'a> {
    plan: &'a Plan,
    hosts: Interner<String>,
    /// Each VM's name, with its ID if that is unique across clusters.
    vms: Lookup<String, Option<&'a str>>,
    ids: Interner<&'a str>,
}

impl<'a> Identity<'a> {
    fn new(plan: &'a Plan) -> Identity<'a> {
        let hosts = plan.hosts.iter().flat_map(|group| {
            (0..group.count)
                .map(|member| short_name(&member_name(&group.name, group.count, member)))
        });
        let mut vms = Lookup::default();
        for (group, member) in members(plan).take(MAX_VMS as usize) {
            let id = group.id(member).filter(|id| id.len() >= MIN_UNIQUE_ID_LENGTH);
            vms.insert(member_name(&group.name, group.count, member).to_lowercase(), id);
        }
        Identity {
            plan,
            hosts: hosts.take(MAX_HOSTS as usize).collect(),
            ids: vms.values().flatten().copied().collect(),
            vms,
        }
    }

    fn compare(&self, input: &Identity<'_>, stated: &Stated) -> Match {
        let overlap = |common: usize, in_plan: usize, in_input: usize| Overlap {
            common: common as u64,
            in_plan: in_plan as u64,
            in_input: in_input as u64,
        };
        let vms = input.vms.iter().filter(|(name, id)| {
            self.vms.contains_key(*name) || id.is_some_and(|id| self.ids.contains(id))
        });
        let has_names = stated.has_name && self.plan.has_own_name() && input.plan.has_own_name();
        let is_guess = self.plan.import_notes.iter().any(|note| note.is_platform_guess());
        Match {
            hosts: overlap(
                input.hosts.intersection(&self.hosts).count(),
                self.hosts.len(),
                input.hosts.len(),
            ),
            vms: overlap(vms.count(), self.vms.len(), input.vms.len()),
            has_same_name: has_names.then(|| self.plan.name.eq_ignore_ascii_case(&input.plan.name)),
            has_other_product: stated.has_product
                && !is_guess
                && !self.plan.platform.is_same_product(input.plan.platform),
        }
    }
}

/// For each input, the plan that it may update. No plan is chosen twice, and the first wins a tie.
pub fn best_matches(plans: &[&Plan], inputs: &[(&Plan, &Stated)]) -> Vec<Option<(usize, Match)>> {
    let identities: Vec<Identity> = plans.iter().map(|plan| Identity::new(plan)).collect();
    let mut candidates = Vec::new();
    for (input, (plan, stated)) in inputs.iter().enumerate() {
        let identity = Identity::new(plan);
        let matches = identities.iter().map(|known| known.compare(&identity, stated)).enumerate();
        candidates.extend(
            matches
                .filter(|(_, found)| found.is_possible())
                .map(|(plan, found)| (found, plan, input)),
        );
    }
    sort_by(&mut candidates, |a, b| b.0.rank().cmp(&a.0.rank()));
    let (mut chosen, mut is_taken) = (vec![None; inputs.len()], vec![false; plans.len()]);
    for (found, plan, input) in candidates {
        if chosen[input].is_none() && !is_taken[plan] {
            (chosen[input], is_taken[plan]) = (Some((plan, found)), true);
        }
    }
    chosen
}
