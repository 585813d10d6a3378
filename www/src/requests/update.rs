//! Worker requests that match an input with the user's plans, and assess the update.

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::Summary;
use headroom_document::document;
use headroom_document::link::restore_names;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::typed::is_typed;
use headroom_model::model::Plan;
use headroom_model::units::{Memory, count};
use headroom_model::update::{Match, Pairing, Stated, Update, find_matches, update, update_fleet};
use headroom_output::import::requirements;
use headroom_output::report::fleet::UpdateLine;
use serde::{Deserialize, Serialize};

use super::fleet::{Export, Member, NextStep};
use super::{WorkerCache, WorkerRequest};
use crate::example;
use crate::report::fixes::Fixes;
use crate::report::warning::Warning;
use crate::shared::Shared;

/// Finds the fixes of updated plans, to check the decisions for them.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FindUpdatedFixes(pub Vec<Shared<Update>>);

impl WorkerRequest for FindUpdatedFixes {
    type Response = Vec<Option<NextStep>>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        self.0.iter().map(|update| NextStep::new(&Analysis::for_plan(&update.plan))).collect()
    }
}

/// Finds the plans that the clusters of an input update.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FindUpdates {
    pub input: Export,
    /// The ID and the plan of the user's open clusters, the shown one first.
    pub open: Vec<(String, Shared<Plan>)>,
    /// The IDs of those that belong to the open fleet.
    pub in_fleet: Vec<String>,
    /// The ID and the document of other saved plans.
    pub saved: Vec<(String, String)>,
    /// Whether the user has chosen to update, so that any possible match is offered.
    pub is_requested: bool,
    /// The positions of the input's clusters that the user has declared to be separate ones.
    pub separate: Vec<usize>,
}

/// The effect of an input on the user's clusters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Updates {
    pub clusters: Vec<ClusterUpdate>,
    /// The input's new clusters that take over hosts or VMs, by their positions.
    pub successors: Vec<(usize, Shared<Update>)>,
}

/// The update of one plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ClusterUpdate {
    pub id: String,
    /// The IDs of identical plans outside the fleet, which change with it.
    pub copies: Vec<String>,
    /// The position of the cluster in the input. `None` if it only loses hosts or VMs to others.
    pub member: Option<usize>,
    /// If the cluster ceases to exist, the position of the input's cluster that it joins.
    pub merged_into: Option<usize>,
    pub before: Shared<Plan>,
    pub result: Shared<Update>,
    pub evidence: Option<Match>,
    /// Explains that the input may be incomplete.
    pub omission: Option<String>,
    /// The warnings of the import, or `None` if the earlier ones stay.
    pub warnings: Option<Vec<String>>,
}

impl ClusterUpdate {
    /// Whether the input may be outdated or incomplete, or describe another cluster.
    pub fn is_doubtful(&self) -> bool {
        self.may_be_other_cluster()
            || self.omission.is_some()
            || self.result.doubtful_age().is_some()
    }

    /// Whether the input has too little in common with the plan.
    pub fn may_be_other_cluster(&self) -> bool {
        self.evidence.is_some_and(Match::is_doubtful)
    }

    /// The IDs of all plans that change.
    pub fn ids(&self) -> impl Iterator<Item = &String> {
        self.copies.iter().chain([&self.id])
    }
}

impl WorkerRequest for FindUpdates {
    type Response = Updates;

    fn handle(mut self, _: &mut WorkerCache, _: &mut dyn FnMut(Updates)) -> Updates {
        let has_open_plan = !self.open.is_empty();
        for (id, text) in &self.saved {
            self.open.extend(document::decode(text).map(|plan| (id.clone(), Shared::new(plan))));
        }
        if let [Member { plan: Ok(plan), .. }] = self.input.members.as_mut_slice() {
            let named = self.open.iter().find_map(|(_, own)| restore_names(plan, own));
            *plan = named.map_or(plan.clone(), Shared::new);
        } else {
            // The first plan wins a tie.
            sort_by_key(&mut self.open, |(id, _)| !self.in_fleet.contains(id));
        }
        let (whole_plan, unreadable) =
            (Stated::whole_plan(), Plan::empty("", headroom_model::model::PlatformId::HyperV2022));
        let input_plans =
            self.input.members.iter().map(|member| member.plan.as_deref().unwrap_or(&unreadable));
        let inputs: Vec<_> = input_plans
            .zip(self.input.stated.iter().chain(std::iter::repeat(&whole_plan)))
            .collect();
        let updates = self.update(&inputs, &self.match_plans(&inputs, has_open_plan));
        // A file with exactly the user's plans is opened as a copy.
        let is_copy = self.input.stated.is_empty()
            && updates.clusters.iter().all(|update| update.result.changes.is_empty());
        if is_copy && !self.is_requested { Updates::default() } else { updates }
    }
}

/// The plan that a typed cluster most likely started from. Generated names of hosts and VMs are no
/// evidence, so it is the first with the same name, or else the one that was shown last.
fn typed_match(plans: &[&Plan], input: &Plan, stated: &Stated) -> Option<(usize, Match)> {
    let matches = plans.iter().map(|plan| Match::new(plan, input, stated)).enumerate();
    let likely =
        matches.filter(|(position, found)| found.is_likely() && is_typed(plans[*position]));
    likely.min_by_key(|(position, _)| plans[*position].name != input.name)
}

impl FindUpdates {
    /// For each cluster of the input, the position of its plan and the plan to update.
    fn match_plans(
        &self,
        inputs: &[(&Plan, &Stated)],
        has_open_plan: bool,
    ) -> Vec<Option<(usize, Shared<Plan>)>> {
        let plans: Vec<&Plan> = self.open.iter().map(|(_, plan)| &**plan).collect();
        let mut found = find_matches(&plans, inputs, has_open_plan);
        if let [(input, stated)] = inputs
            && stated.is_whole_plan
            && is_typed(input)
        {
            found[0] = typed_match(&plans, input, stated).or(found[0]);
        }
        let mut matched = Vec::new();
        for (found, (input, stated)) in found.into_iter().zip(inputs) {
            matched.push(found.and_then(|(position, evidence)| {
                let own = &self.open[position].1;
                let is_offered = if stated.is_whole_plan {
                    // Unrelated typed clusters have the same generated names.
                    let is_named = has_chosen_name(own) || !is_typed(own);
                    evidence.is_certain() && input.name == own.name && is_named
                } else {
                    stated.extends_plan || !evidence.is_other_cluster()
                };
                // Imported hosts or VMs are not joined with those of an example.
                let is_half = !stated.is_whole_plan && stated.has_hosts != stated.has_vms;
                let own = if stated.extends_plan || is_half && !evidence.is_certain() {
                    Shared::new(example::own_part(own)?)
                } else {
                    own.clone()
                };
                (is_offered || self.is_requested).then_some((position, own))
            }));
        }
        matched
    }

    /// Updates the matched plans. The open fleet takes part, unless the input is one plan outside it.
    fn update(
        &self,
        inputs: &[(&Plan, &Stated)],
        matched: &[Option<(usize, Shared<Plan>)>],
    ) -> Updates {
        let concerns_fleet = inputs.len() > 1
            || matched
                .iter()
                .flatten()
                .all(|(position, _)| self.in_fleet.contains(&self.open[*position].0));
        let (mut positions, mut plans) = (Vec::new(), Vec::new());
        let mut pairings = vec![Pairing::New; inputs.len()];
        for (position, (id, plan)) in self.open.iter().enumerate() {
            let is_match = |found: &Option<(usize, _)>| {
                found.as_ref().is_some_and(|found| found.0 == position)
            };
            let member = matched.iter().position(is_match);
            if let Some(member) = member {
                let is_separate = self.separate.contains(&member);
                pairings[member] = if is_separate {
                    Pairing::Declined(plans.len())
                } else {
                    Pairing::Updates(plans.len())
                };
            } else if !(concerns_fleet && self.in_fleet.contains(id)) {
                continue;
            }
            let own = member.and_then(|member| matched[member].as_ref());
            plans.push(own.map_or(&**plan, |(_, own)| own));
            positions.push(position);
        }
        let mut updates = Updates::default();
        for update in update_fleet(&plans, inputs, &pairings) {
            let result = Shared::new(update.result);
            let Some(position) = update.plan.map(|plan| positions[plan]) else {
                updates.successors.extend(update.input.map(|member| (member, result)));
                continue;
            };
            let (id, before) = self.open[position].clone();
            let member = update.input.filter(|member| !inputs[*member].1.is_whole_plan);
            updates.clusters.push(ClusterUpdate {
                copies: if self.in_fleet.contains(&id) && update.merged_into.is_none() {
                    self.copies(&before, &positions)
                } else {
                    Vec::new()
                },
                member: update.input,
                merged_into: update.merged_into,
                evidence: update.evidence,
                omission: result.doubtful_omission(&before, &|plan| requirements(plan, None, None)),
                warnings: member.map(|member| self.warnings(member, &result)),
                id,
                before,
                result,
            });
        }
        updates
    }

    /// The IDs of the plans outside the fleet that equal this one, and have no update of their own.
    fn copies(&self, plan: &Plan, updated: &[usize]) -> Vec<String> {
        let mut ids = Vec::new();
        for (position, (id, other)) in self.open.iter().enumerate() {
            if !self.in_fleet.contains(id) && !updated.contains(&position) && **other == *plan {
                ids.push(id.clone());
            }
        }
        ids
    }

    /// The warnings of one cluster of the input after its update.
    fn warnings(&self, member: usize, result: &Update) -> Vec<String> {
        let imported = self.input.members[member].warnings.iter().chain(&self.input.warnings);
        let mut warnings: Vec<_> =
            imported.filter(|text| !result.resolves(text)).cloned().collect();
        warnings.extend(result.warnings().iter().map(Warning::encode));
        warnings
    }
}

/// Whether the plan has another name than the default, which may end in a number.
fn has_chosen_name(plan: &Plan) -> bool {
    let name = plan.name.trim_end_matches(|last: char| last.is_ascii_digit());
    Plan::empty(name, plan.platform).has_own_name()
}

/// Describes each update in one line, with any change of its status.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DescribeUpdates(pub Vec<ClusterUpdate>);

impl WorkerRequest for DescribeUpdates {
    type Response = Vec<UpdateLine>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let line = |cluster: &ClusterUpdate| {
            let after = cluster.merged_into.is_none().then_some(&cluster.result.plan);
            UpdateLine::new(&cluster.before, after, &cluster.result)
        };
        self.0.iter().map(line).collect()
    }
}

/// Assesses an earlier and a later version of a plan. The partial response lacks the fix.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct AssessUpdate(pub Shared<Plan>, pub Shared<Plan>);

/// The effect of an update. Each array is `[before, after]`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct UpdateEffect {
    /// The status, or the first error of the plan.
    pub summaries: [Result<Summary, String>; 2],
    pub totals: Vec<(String, [String; 2])>,
    pub differences: Shared<Update>,
    /// The first fix for the later version.
    pub fix: Option<String>,
}

impl WorkerRequest for AssessUpdate {
    type Response = UpdateEffect;

    fn handle(self, _: &mut WorkerCache, emit: &mut dyn FnMut(UpdateEffect)) -> UpdateEffect {
        let plans = [&*self.0, &*self.1];
        let analyses = plans.map(Analysis::for_plan);
        let [before, after] = plans.map(totals);
        let mut effect = UpdateEffect {
            summaries: analyses.each_ref().map(summary),
            totals: before
                .into_iter()
                .zip(after)
                .map(|((label, old), (_, new))| (label.to_owned(), [old, new]))
                .collect(),
            differences: Shared::new(update(&self.0, &self.1, &Stated::whole_plan())),
            fix: None,
        };
        if effect.summaries[1].as_ref().is_ok_and(|summary| !summary.status.recovers()) {
            emit(effect.clone());
            let fixes =
                analyses[1].next_actions(&mut |_| {}).map(|advice| Fixes::new(&self.1, advice, 1));
            effect.fix = fixes.and_then(|fixes| Some(fixes.options.first()?.change.title.clone()));
        }
        effect
    }
}

fn summary(analysis: &Analysis) -> Result<Summary, String> {
    let worst = analysis.problems().iter().max_by_key(|problem| problem.severity);
    let summary = analysis.overview().map(|overview| overview.summary());
    summary.ok_or_else(|| worst.map(|problem| problem.cause.clone()).unwrap_or_default())
}

fn totals(plan: &Plan) -> [(&'static str, String); 4] {
    let (mut memory, mut vcpus) = (Memory::ZERO, 0_u64);
    for vm in &plan.vms {
        memory = memory.plus(vm.memory.assigned().times(vm.count.into()));
        vcpus = vcpus.saturating_add(u64::from(vm.vcpus) * u64::from(vm.count));
    }
    [
        ("Hosts", count(plan.host_count())),
        ("VMs", count(plan.vm_count())),
        ("VM memory", memory.to_string()),
        ("vCPUs", count(vcpus)),
    ]
}

#[cfg(test)]
mod tests {
    use headroom_model::model::{HostGroup, PlatformId, VmGroup};

    use super::*;

    fn typed(name: &str, hosts: u32) -> Plan {
        let mut plan = Plan::empty(name, PlatformId::HyperV2022);
        plan.hosts.push(HostGroup {
            count: hosts,
            ..HostGroup::new("host01", Memory::from_gib(256), 32)
        });
        plan.vms.push(VmGroup { count: 20, ..VmGroup::new("vm-8g-01", Memory::from_gib(8), 2) });
        plan
    }

    #[test]
    fn a_typed_link_updates_the_plan_of_its_name_and_not_the_one_with_most_hosts() {
        let (input, stated) = (typed("My cluster", 6), Stated::whole_plan());
        let position = |plans: &[&Plan]| typed_match(plans, &input, &stated).map(|found| found.0);
        let (own, larger) = (typed("My cluster", 5), typed("Paris", 8));
        assert_eq!([position(&[&own, &larger]), position(&[&larger, &own])], [Some(0), Some(1)]);
        assert_eq!(position(&[&typed("Lyon", 5), &larger]), Some(0));
    }
}
