//! Worker requests that match an input with the user's plans, and assess the update.

use headroom::format::document;
use headroom::format::import::without_example_data;
use headroom::model::Plan;
use headroom::units::{Memory, count};
use headroom::{Analysis, Effort, Summary};
use headroom_document::link::restore_names;
use headroom_model::update::{Match, Stated, Update, best_matches, update};
use serde::{Deserialize, Serialize};

use super::fleet::{Export, Member};
use super::{WorkerCache, WorkerRequest};
use crate::example;
use crate::report::fixes::Fixes;
use crate::shared::Shared;

/// Finds the plans that the clusters of an input update.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct FindUpdates {
    pub input: Export,
    /// The ID and the plan of the user's open clusters, the shown one first.
    pub open: Vec<(String, Shared<Plan>)>,
    /// The ID and the document of other saved plans.
    pub saved: Vec<(String, String)>,
    /// Whether the user has chosen to update, so that any possible match is offered.
    pub is_requested: bool,
}

/// The update of one plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ClusterUpdate {
    pub id: String,
    /// The position of the cluster in the input.
    pub member: usize,
    pub before: Shared<Plan>,
    pub result: Shared<Update>,
    pub evidence: Match,
    /// The warnings of the import, or `None` if the input is a whole plan.
    pub warnings: Option<Vec<String>>,
    /// Whether the input only supplies the hosts or the VMs that the plan lacks.
    pub completes_plan: bool,
}

impl WorkerRequest for FindUpdates {
    type Response = Vec<ClusterUpdate>;

    fn handle(mut self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let has_open_plan = !self.open.is_empty();
        for (id, text) in &self.saved {
            self.open.extend(document::decode(text).map(|plan| (id.clone(), Shared::new(plan))));
        }
        let plans: Vec<&Plan> = self.open.iter().map(|(_, plan)| &**plan).collect();
        if let [Member { plan: Ok(plan), .. }] = self.input.members.as_mut_slice()
            && let Some(named) = plans.iter().find_map(|own| restore_names(plan, own))
        {
            *plan = Shared::new(named);
        }

        let (whole_plan, unreadable) =
            (Stated::whole_plan(), Plan::empty("", headroom::PlatformId::HyperV2022));
        let input_plans =
            self.input.members.iter().map(|member| member.plan.as_deref().unwrap_or(&unreadable));
        let inputs: Vec<_> = input_plans
            .zip(self.input.stated.iter().chain(std::iter::repeat(&whole_plan)))
            .collect();
        let mut matches = best_matches(&plans, &inputs);
        if let ([(input, stated)], true) = (inputs.as_slice(), has_open_plan) {
            let evidence = Match::new(plans[0], input, stated);
            let has_other_match = matches[0]
                .is_some_and(|(_, found)| found.is_certain() && !evidence.is_complementary());
            if !has_other_match
                && (stated.extends_plan || !stated.is_whole_plan && evidence.is_complementary())
            {
                matches[0] = Some((0, evidence));
            }
        }
        let mut updates = Vec::new();
        for (member, (found, (input, stated))) in matches.into_iter().zip(inputs).enumerate() {
            updates.extend(
                found.and_then(|(position, _)| self.update_plan(position, member, input, stated)),
            );
        }
        // A file with exactly the user's plans is opened as a copy.
        let is_copy = self.input.stated.is_empty()
            && updates.iter().all(|update| update.result.changes.is_empty());
        updates.retain(|_| self.is_requested || !is_copy);
        updates
    }
}

impl FindUpdates {
    fn update_plan(
        &self,
        position: usize,
        member: usize,
        input: &Plan,
        stated: &Stated,
    ) -> Option<ClusterUpdate> {
        let (id, before) = self.open[position].clone();
        // Imported VMs do not run on the hosts of an example.
        let own = if stated.extends_plan {
            Shared::new(without_example_data(&before, &example::all())?)
        } else {
            before.clone()
        };
        let evidence = Match::new(&own, input, stated);
        if stated.is_whole_plan
            && !self.is_requested
            && !(evidence.is_certain() && input.name == own.name)
        {
            return None;
        }
        let result = update(&own, input, stated);
        let warnings = self.input.members[member].warnings.iter().chain(&self.input.warnings);
        let is_resolved = |text: &&String| {
            result.resolved_codes().any(|code| text.starts_with(&format!("E{code}")))
        };
        let warnings = warnings
            .filter(|text| !is_resolved(text))
            .cloned()
            .chain(result.warnings().iter().map(ToString::to_string))
            .collect();
        let has_sized_hosts = own.hosts.iter().any(|host| host.memory > Memory::ZERO);
        Some(ClusterUpdate {
            completes_plan: position == 0
                && (own.vms.is_empty() || !stated.has_vms)
                && !(has_sized_hosts && stated.has_hosts),
            warnings: (!stated.is_whole_plan).then_some(warnings),
            result: Shared::new(result),
            id,
            member,
            before,
            evidence,
        })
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
        let analyses = plans.map(|plan| Analysis::new(plan, Effort::thorough(plan)));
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
    let worst = analysis.assessment().problems.iter().max_by_key(|problem| problem.severity);
    analysis
        .answers()
        .map(|answers| answers.summary())
        .ok_or_else(|| worst.map(|problem| problem.cause.clone()).unwrap_or_default())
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
