//! What the selected clusters were made from, and whether they may be out of date.

use headroom::Plan;
use headroom::base::code;
use headroom::model::{ImportNote, NoteResult};
use headroom_document::plans::Collection;
use headroom_import::{ClusterOrigin, Doubt, MergedCluster};

use crate::answer::Message;

/// The origins of the selected clusters.
#[derive(Default)]
pub struct History {
    /// All plans of the input, as they were read.
    pub stored: Collection,
    /// If the input has a fleet file, the name of the files that it was imported from.
    pub fleet_source: Option<String>,
    /// The origin of each selected cluster.
    pub origins: Vec<ClusterOrigin>,
    /// The stored plans that have joined a selected cluster.
    pub merged: Vec<MergedCluster>,
    /// The inputs of the client report, for the clusters after the update.
    pub report: Vec<(String, String)>,
    /// Whether every cluster of the input is selected.
    pub is_whole: bool,
}

impl History {
    /// The stored plan at this position, unless it is unreadable.
    pub fn stored_plan(&self, position: usize) -> Option<&Plan> {
        self.stored.clusters[position].plan.as_ref().ok()
    }

    /// The stored plans that the selected clusters continue.
    pub fn predecessors(&self) -> Vec<Plan> {
        let own = self.origins.iter().filter_map(|origin| origin.stored);
        let positions = own.chain(self.merged.iter().map(|merged| merged.stored));
        positions.filter_map(|position| self.stored_plan(position)).cloned().collect()
    }

    /// The error that prevents saving while an update is not confirmed.
    pub fn unconfirmed_update(&self) -> Option<Message> {
        let text = "Nothing was saved, because an update is not confirmed. Check the input. If it \
                    is right, add --confirm-update.";
        let has_doubt = self.origins.iter().any(|origin| origin.doubt == Some(Doubt::Unconfirmed));
        has_doubt.then(|| Message::error(text))
    }
}

/// Adds a finding to a plan that may be out of date, so that it meets no requirement. A plan that
/// the inventory does not describe gets it only with `needs_description`.
pub fn mark_doubt(plan: &mut Plan, origin: &ClusterOrigin, needs_description: bool) {
    let text = match origin.doubt {
        Some(Doubt::Unconfirmed) => {
            "A doubtful update was not applied. If the input is right, add --confirm-update."
        }
        Some(Doubt::NotDescribed) if needs_description => {
            "The inventory does not describe this cluster. If that is right, add --confirm-update."
        }
        _ => return,
    };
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
    plan.import_notes.retain(|note| note.code != Some(code::DOUBTFUL_UPDATE.into()));
    plan
}
