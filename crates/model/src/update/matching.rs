//! Pairs the hosts and VMs of two plans, and decides whether they describe the same cluster.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use super::stated::Stated;
use crate::base::sorting::sort_by;
use crate::base::words::counted;
use crate::base::{Interner, Lookup};
use crate::edit::names::members;
use crate::model::bounds::{MAX_HOSTS, MAX_VMS};
use crate::model::{Plan, VmGroup, member_name, normalized, short_name};

/// Shorter IDs, such as `vm:101`, recur in unrelated clusters.
pub(super) const MIN_UNIQUE_ID_LENGTH: usize = 32;

/// For each host and VM row of a later plan, the position of the same one in an earlier plan.
pub(super) struct Pairs {
    pub(super) hosts: Vec<Option<usize>>,
    pub(super) vms: Vec<Option<usize>>,
}

type Key<T> = fn(&T) -> Option<Cow<'_, str>>;

impl Pairs {
    /// Matches by ID, then by name, and then by name without regard to case, to the encoding of accents and
    /// spaces, and to a host's domain.
    pub(super) fn new(earlier: &Plan, later: &Plan) -> Pairs {
        let mut hosts = vec![None; later.hosts.len()];
        pair(&mut hosts, &earlier.hosts, &later.hosts, |host| Some(Cow::from(&host.name)));
        pair(&mut hosts, &earlier.hosts, &later.hosts, |host| Some(short_name(&host.name).into()));

        let mut vms = vec![None; later.vms.len()];
        pair(&mut vms, &earlier.vms, &later.vms, |vm| vm.id(0).map(Cow::from));
        for (pair, vm) in vms.iter_mut().zip(&later.vms) {
            pair.take_if(|position| has_reused_id(&earlier.vms[*position], vm));
        }
        pair(&mut vms, &earlier.vms, &later.vms, |vm| Some(Cow::from(&vm.name)));
        pair(&mut vms, &earlier.vms, &later.vms, |vm| {
            Some(normalized(&vm.name).to_lowercase().into())
        });
        Pairs { hosts, vms }
    }
}

/// Whether two VMs with one ID are different. Proxmox VE gives a new VM the lowest free number.
fn has_reused_id(old: &VmGroup, new: &VmGroup) -> bool {
    let number = old.id(0).and_then(|id| id.rsplit(':').next());
    let is_reusable = number.is_some_and(|number| number.parse::<u32>().is_ok());
    let has_other_size = old.memory != new.memory || old.vcpus != new.vcpus;
    is_reusable && has_other_size && !old.name.eq_ignore_ascii_case(&new.name)
}

/// Adds the pairs of rows that have the same key, among those without a pair.
fn pair<T>(pairs: &mut [Option<usize>], earlier: &[T], later: &[T], key: Key<T>) {
    // Each key has a stack, so that rows with the same key are paired in order.
    let mut free: Lookup<Cow<'_, str>, Vec<usize>> = Lookup::default();
    for position in unpaired(pairs, earlier.len()).into_iter().rev() {
        if let Some(key) = key(&earlier[position]) {
            free.entry(key).or_default().push(position);
        }
    }
    for (pair, row) in pairs.iter_mut().zip(later).filter(|(pair, _)| pair.is_none()) {
        *pair = key(row).and_then(|key| free.get_mut(&key)?.pop());
    }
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
    /// Whether the input names only those that it needs, as a table of VMs does with its hosts.
    is_sample: bool,
    /// Whether the update removes those that the input lacks.
    removes_others: bool,
}

impl Overlap {
    /// Whether the input has at least half of those that it should have.
    fn has_most(self) -> bool {
        let expected = if self.is_sample { self.in_plan.min(self.in_input) } else { self.in_plan };
        2 * self.common >= expected
    }

    fn is_comparable(self) -> bool {
        self.in_plan > 0 && (self.in_input > 0 || self.removes_others)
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
    /// `None` unless both name their cluster. A file name can only agree.
    has_same_name: Option<bool>,
    has_other_product: bool,
    completes_plan: bool,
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
        self.overlaps().count() > 0 && self.overlaps().all(Overlap::has_most)
    }

    fn is_contradicted(self) -> bool {
        self.has_same_name == Some(false) || self.has_other_product
    }

    /// Whether nothing suggests another cluster.
    pub fn is_certain(self) -> bool {
        self.has_most() && !self.is_contradicted()
    }

    /// Whether the input only supplies the hosts or the VMs that the plan lacks.
    pub fn completes_plan(self) -> bool {
        self.completes_plan
    }

    /// Whether the user must confirm the update.
    pub fn is_doubtful(self) -> bool {
        !self.is_certain() && !self.completes_plan
    }

    /// Whether the input has the plan's name, and nothing that the plan lacks. An export that was cut short does.
    pub fn is_part(self) -> bool {
        self.has_same_name == Some(true)
            && !self.has_other_product
            && self.overlaps().all(|overlap| overlap.common == overlap.in_input)
    }

    /// Whether a confirmation of the update also confirms another name for the cluster.
    pub(super) fn is_rename(self) -> bool {
        self.is_doubtful() && self.has_same_name == Some(false)
    }

    /// Whether the input is more likely to be this cluster than another.
    pub fn is_likely(self) -> bool {
        self.has_most() || self.overlaps().any(Overlap::has_most) && !self.is_contradicted()
    }

    /// Whether the input is evidently another cluster, which only shares some names.
    pub fn is_other_cluster(self) -> bool {
        self.is_contradicted() && !self.is_likely() && !self.completes_plan
    }

    /// Whether the user should be offered an update.
    pub fn is_possible(self) -> bool {
        let shares_some = |overlap: Overlap| {
            overlap.common > 0 && 4 * overlap.common >= overlap.in_plan.min(overlap.in_input)
        };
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
        let has_only_vms = self.hosts.common == 0 && self.vms.common > 0;
        let separator = if has_only_vms { ", but it has " } else { " and " };
        format!("The input has {}{caveat}.", parts.join(separator))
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
            is_sample: false,
            removes_others: false,
        };
        let vms = input.vms.iter().filter(|(name, id)| {
            self.vms.contains_key(*name) || id.is_some_and(|id| self.ids.contains(id))
        });
        // A row with one VM has no number in its name. That VM is still there if the row grows.
        let grown_rows = input.plan.vms.iter().filter(|row| {
            let is_known = |name: &str| self.vms.contains_key(&name.to_lowercase());
            row.count > 1
                && is_known(&row.name)
                && !input.vms.contains_key(&row.name.to_lowercase())
                && !is_known(&member_name(&row.name, row.count, 0))
        });
        let common_vms = (vms.count() + grown_rows.count()).min(self.vms.len());
        let has_names = stated.has_name && self.plan.has_own_name() && input.plan.has_own_name();
        let mut names = self.plan.imported_name.iter().chain([&self.plan.name]);
        let is_guess = self.plan.import_notes.iter().any(|note| note.is_platform_guess());
        let common_hosts = input.hosts.intersection(&self.hosts).count();
        let has_sized_hosts = self.plan.hosts.iter().any(|host| host.memory.kib() > 0);
        let replaces_vms = stated.has_vms && !self.plan.vms.is_empty();
        let replaces_hosts = stated.has_hosts && has_sized_hosts;
        Match {
            completes_plan: !replaces_vms && !replaces_hosts,
            hosts: Overlap {
                is_sample: !stated.has_hosts,
                ..overlap(common_hosts, self.hosts.len(), input.hosts.len())
            },
            vms: Overlap {
                removes_others: stated.has_vms && !stated.is_incomplete && !stated.is_whole_plan,
                ..overlap(common_vms, self.vms.len(), input.vms.len())
            },
            has_same_name: has_names
                .then(|| names.any(|name| name.eq_ignore_ascii_case(&input.plan.name)))
                .filter(|is_same| *is_same || !stated.is_named_after_file),
            has_other_product: stated.has_product
                && !is_guess
                && !(self.plan.platform.is_same_product(input.plan.platform)
                    || self.plan.platform.uses_libvirt() && input.plan.platform.uses_libvirt()),
        }
    }
}

/// For each input, the plan that it may update. No plan is chosen twice, and the first wins a tie.
///
/// With `has_default`, the first plan also takes a single table of hosts or of VMs that matches no
/// other plan.
pub fn find_matches(
    plans: &[&Plan],
    inputs: &[(&Plan, &Stated)],
    has_default: bool,
) -> Vec<Option<(usize, Match)>> {
    let mut matches = best_matches(plans, inputs);
    if let ([(input, stated)], [default, ..], true) = (inputs, plans, has_default) {
        let evidence = Match::new(default, input, stated);
        let has_other_match =
            !evidence.is_complementary() && matches[0].is_some_and(|(_, found)| found.is_certain());
        let is_half = input.hosts.is_empty() != input.vms.is_empty();
        let is_readable = !input.hosts.is_empty() || !input.vms.is_empty();
        let is_addition = is_readable && evidence.is_complementary()
            || is_half && !evidence.is_contradicted() && matches[0].is_none();
        if !has_other_match && (stated.extends_plan || is_addition && !stated.is_whole_plan) {
            matches[0] = Some((0, evidence));
        }
    }
    matches
}

fn best_matches(plans: &[&Plan], inputs: &[(&Plan, &Stated)]) -> Vec<Option<(usize, Match)>> {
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
