//! What the selected clusters were made from, and whether they may be out of date.

use std::path::PathBuf;

use headroom_document::plans::Collection;
use headroom_import::{ClusterOrigin, Doubt, MergedCluster};
use headroom_model::base::code;
use headroom_model::model::{ImportNote, NoteResult, Plan, PlanPart};
use headroom_model::update::Update;

use crate::answer::Message;

/// The origins of the selected clusters.
#[derive(Default)]
pub struct History {
    /// All plans of the input, as they were read.
    pub stored: Collection,
    /// The fleet file of the input, with the name of the files that it was imported from.
    pub fleet: Option<(PathBuf, String)>,
    /// The positions of the stored plans that `--remove-cluster` names.
    pub removed: Vec<usize>,
    /// The origin of each selected cluster.
    pub origins: Vec<ClusterOrigin>,
    /// The stored plans that have joined a selected cluster.
    pub merged: Vec<MergedCluster>,
    /// The inputs of the client report, for the clusters after the update.
    pub report: Vec<(String, String)>,
    /// Whether every cluster of the input is selected or removed.
    pub is_whole: bool,
    /// The options that would confirm the declined updates of the selected clusters.
    pub missing_confirmations: Vec<String>,
}

impl History {
    /// The stored plan at this position, unless it is unreadable.
    pub fn stored_plan(&self, position: usize) -> Option<&Plan> {
        self.stored.clusters[position].plan.as_ref().ok()
    }

    /// The stored plans that the selected clusters continue, and the removed ones.
    pub fn predecessors(&self) -> Vec<Plan> {
        let own = self.origins.iter().filter_map(|origin| origin.stored);
        let positions = own.chain(self.merged.iter().map(|merged| merged.stored));
        let positions = positions.chain(self.removed.iter().copied());
        positions.filter_map(|position| self.stored_plan(position)).cloned().collect()
    }

    /// A plan as it is saved. It has the finding of [`mark_doubt`] only if its stored plan has it.
    pub fn saved_form(&self, plan: &Plan, origin: &ClusterOrigin) -> Plan {
        let stored = origin.stored.and_then(|position| self.stored_plan(position));
        if stored.is_some_and(has_doubt) { plan.clone() } else { without_doubt(plan) }
    }

    /// The error that prevents saving a plan while an update is not confirmed.
    pub fn unconfirmed_update(&self) -> Option<Message> {
        self.unconfirmed_update_for("plan")
    }

    /// The same error for the file that this noun names.
    pub fn unconfirmed_update_for(&self, noun: &str) -> Option<Message> {
        let options = self.missing_confirmations.join(" ");
        let text = format!(
            "The {noun} was not saved, because an update is not confirmed. Check the input. If it is \
             right, add {options}."
        );
        (!options.is_empty()).then(|| Message::error(text))
    }
}

/// The hosts or the VMs of an updated plan, if the input does not show them.
pub fn unrefreshed_part(plan: &Plan, origin: &ClusterOrigin) -> Option<PlanPart> {
    let stated = origin.stated.as_ref().filter(|_| origin.update.is_some())?;
    if !stated.has_vms && !plan.vms.is_empty() {
        return Some(PlanPart::Vms);
    }
    let has_sized_hosts = plan.hosts.iter().any(|host| host.memory.kib() > 0);
    let has_hosts = stated.has_hosts || origin.update.as_ref().is_some_and(Update::shows_hosts);
    (!has_hosts && has_sized_hosts).then_some(PlanPart::Hosts)
}

/// Adds a finding to a plan that may be out of date, so that it meets no requirement.
pub fn mark_doubt(plan: &mut Plan, origin: &ClusterOrigin) {
    match origin.doubt {
        Some(Doubt::Unconfirmed) => add_doubt(plan, "A doubtful update was not applied."),
        Some(Doubt::NotDescribed) => {
            add_doubt(plan, "The inventory does not describe this cluster.")
        }
        None => {}
    }
}

/// Adds the same finding if the update has left the hosts or the VMs as they were.
pub fn mark_unrefreshed(plan: &mut Plan, origin: &ClusterOrigin) {
    let noun = match unrefreshed_part(plan, origin) {
        Some(PlanPart::Hosts) => "hosts",
        Some(PlanPart::Vms) => "VMs",
        None => return,
    };
    add_doubt(plan, &format!("The {noun} were not refreshed, because the input lists none."));
}

fn add_doubt(plan: &mut Plan, text: &str) {
    if has_doubt(plan) {
        return;
    }
    plan.import_notes.push(ImportNote {
        result: NoteResult::Unread,
        code: Some(code::DOUBTFUL_UPDATE.into()),
        text: Some(text.to_owned()),
        ..ImportNote::default()
    });
}

/// Removes the finding of [`mark_doubt`], which concerns only one command.
pub fn without_doubt(plan: &Plan) -> Plan {
    let mut plan = plan.clone();
    plan.import_notes.retain(|note| !is_doubt(note));
    plan
}

fn has_doubt(plan: &Plan) -> bool {
    plan.import_notes.iter().any(is_doubt)
}

fn is_doubt(note: &ImportNote) -> bool {
    note.code == Some(code::DOUBTFUL_UPDATE.into()) && note.result == NoteResult::Unread
}
