//! An update that waits for the user's decision.

use std::rc::Rc;

use headroom_document::plans::renumber_report;
use headroom_model::model::Plan;

use super::FleetState;
use super::place::split_cluster_id;
use crate::requests::fleet::Member;
use crate::requests::open::OpenResult;
use crate::requests::update::{ClusterUpdate, FindUpdates, Updates};
use crate::shared::Shared;

/// The key of the view that shows it.
pub const UPDATE_ROUTE: &str = "update";

/// An input, and the plans that it would update.
#[derive(Debug, Clone, PartialEq)]
pub struct PendingUpdate {
    pub source_name: String,
    pub input: UpdateInput,
    /// The search that has found the updates.
    pub request: Shared<FindUpdates>,
    pub updates: Updates,
}

/// What opens if the user decides that the input is another cluster.
#[derive(Debug, Clone, PartialEq)]
pub enum UpdateInput {
    Plan(Box<OpenResult>),
    Fleet(Box<FleetState>),
    /// The open plan, which came from a link.
    SharedPlan,
}

impl PendingUpdate {
    /// The update that a cluster of the input makes, by its position.
    fn update_by(&self, member: usize) -> Option<&ClusterUpdate> {
        self.updates.clusters.iter().find(|cluster| cluster.member == Some(member))
    }

    /// The position in the open fleet of the cluster that this one of the input updates.
    fn fleet_index(&self, member: usize) -> Option<usize> {
        Some(split_cluster_id(&self.update_by(member)?.id)?.1)
    }

    /// Whether a cluster of the fleet ceases to exist.
    pub fn has_merger(&self) -> bool {
        self.updates.clusters.iter().any(|cluster| cluster.merged_into.is_some())
    }

    /// The names of the fleet's clusters that an inventory of other ones of them does not describe.
    pub fn missing_clusters<'a>(&self, fleet: Option<&'a FleetState>) -> Vec<&'a str> {
        let (Some(fleet), clusters) = (fleet, &self.updates.clusters) else { return Vec::new() };
        let described =
            clusters.iter().filter(|cluster| cluster.member.or(cluster.merged_into).is_some());
        let described = Vec::from_iter(described.filter_map(|cluster| fleet.index_of(&cluster.id)));
        if described.is_empty()
            || self.request.input.stated.iter().all(|stated| stated.is_whole_plan)
        {
            return Vec::new();
        }
        let missing =
            fleet.entries.iter().enumerate().filter(|(index, _)| !described.contains(index));
        missing.map(|(_, entry)| entry.name.as_str()).collect()
    }

    /// The clusters of the input that the open fleet lacks, if there are any. One that updates a
    /// single plan joins the fleet with that plan's settings.
    pub fn new_clusters(&self) -> Option<FleetState> {
        if !matches!(self.input, UpdateInput::Fleet(_)) && self.updates.successors.is_empty() {
            return None;
        }
        let mut export = self.request.input.clone();
        for (position, member) in export.members.iter_mut().enumerate() {
            if let Some(cluster) = self.update_by(position) {
                apply(cluster, member);
            }
        }
        for (position, result) in &self.updates.successors {
            let member = &mut export.members[*position];
            (member.plan, member.is_edited) = (Ok(Shared::new(result.plan.clone())), true);
        }
        let mut positions = 0..;
        export
            .members
            .retain(|_| positions.next().is_some_and(|member| self.fleet_index(member).is_none()));
        (!export.members.is_empty()).then(|| FleetState::new(export, &self.source_name, None))
    }

    /// Makes an inventory the source of the fleet that it has updated, so that its changes do not
    /// count as edits. `before` is the fleet without the update.
    pub fn record_source(&self, before: &FleetState, fleet: &mut FleetState) {
        let (stated, updates) = (&self.request.input.stated, &self.updates);
        let updated = Vec::from_iter(
            updates
                .clusters
                .iter()
                .filter_map(|cluster| Some((cluster, before.entry(&cluster.id)?))),
        );
        if updated.is_empty() || stated.iter().all(|stated| stated.is_whole_plan) {
            return;
        }
        for (cluster, entry) in &updated {
            record_import(
                fleet,
                &cluster.result.plan,
                entry.is_edited(),
                cluster.warnings.as_ref(),
            );
        }
        let has_edits = updated.iter().any(|(_, entry)| entry.is_edited());
        for (_, successor) in &updates.successors {
            record_import(fleet, &successor.plan, has_edits, None);
        }
        let replaced =
            updated.iter().filter(|(cluster, _)| cluster.member.or(cluster.merged_into).is_some());
        let is_whole = replaced.count() == before.plans_by_id().count()
            && stated.iter().all(|stated| stated.has_hosts && stated.has_vms);
        fleet.source_name = if is_whole || *before.source_name == self.source_name {
            self.source_name.as_str().into()
        } else {
            format!("{}, {}", before.source_name, self.source_name).into()
        };
        if is_whole {
            fleet.warnings = Shared::default();
        }
        // Importing the earlier files again would undo the update.
        fleet.source = None;
        fleet.update_count += 1;
    }

    /// The open fleet after a merger, without the [new clusters](Self::new_clusters). It is a new
    /// fleet, because a cluster is identified by its position.
    pub fn merged_fleet(&self, fleet: &FleetState) -> FleetState {
        let (mut export, mut mergers) = (fleet.export(), Vec::new());
        for cluster in &self.updates.clusters {
            let Some(index) = fleet.index_of(&cluster.id) else { continue };
            apply(cluster, &mut export.members[index]);
            if let Some(member) = cluster.merged_into {
                let earlier_additions =
                    (0..member).filter(|other| self.fleet_index(*other).is_none());
                let into = self
                    .fleet_index(member)
                    .unwrap_or(fleet.entries.len() + earlier_additions.count());
                mergers.push((index, into));
            }
        }
        let merger = |index: usize| mergers.iter().find(|(merged, _)| *merged == index);
        renumber_report(&mut export.report, &|old| {
            let index = merger(old).map_or(old, |(_, into)| *into);
            index - mergers.iter().filter(|(merged, _)| *merged < index).count()
        });
        let mut indices = 0..;
        export.members.retain(|_| indices.next().and_then(merger).is_none());
        FleetState::new(export, &fleet.source_name, None)
    }
}

/// Records that an update has given a cluster this plan. If it keeps earlier edits, the plan without
/// them is unknown.
fn record_import(
    fleet: &mut FleetState,
    plan: &Plan,
    has_edits: bool,
    warnings: Option<&Vec<String>>,
) {
    let entry = fleet.entries.iter_mut().find(|entry| entry.plan.as_deref() == Some(plan));
    if let Some(entry) = entry.map(Rc::make_mut) {
        entry.imported = entry.plan.clone().filter(|_| !has_edits);
        if let Some(warnings) = warnings {
            entry.warnings.clone_from(warnings);
        }
    }
}

fn apply(cluster: &ClusterUpdate, member: &mut Member) {
    let plan = &cluster.result.plan;
    if !plan.name.trim().is_empty() {
        member.name.clone_from(&plan.name);
    }
    (member.plan, member.is_edited) = (Ok(Shared::new(plan.clone())), true);
    if let Some(warnings) = &cluster.warnings {
        member.warnings.clone_from(warnings);
    }
}
