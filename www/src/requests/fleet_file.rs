//! Encodes a fleet for a file, for browser storage and for a link.

use headroom_document::plans::{self, ClusterRecord, FleetFile};
use headroom_document::{document, link};
use headroom_model::model::Plan;
use serde::{Deserialize, Serialize};

use super::fleet::Export;
use super::open::OpenError;
use super::{WorkerCache, WorkerRequest};
use crate::shared::Shared;

/// Encodes each plan of an export with `encode`.
fn to_file(export: Export, source: String, encode: fn(&Plan) -> String) -> FleetFile {
    let mut file = FleetFile::default();
    (file.source, file.remarks, file.report) = (source, export.warnings, export.report);
    for member in export.members {
        file.plans.extend(member.plan.iter().map(|plan| encode(plan)));
        file.clusters.push(ClusterRecord {
            error: member.plan.err().map(|cause| (member.name, cause)),
            remarks: member.warnings,
            edited: member.is_edited,
        });
    }
    file
}

/// Writes clusters and the name of their source as a fleet file.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ToFleetFile(pub Export, pub String);

impl WorkerRequest for ToFleetFile {
    type Response = String;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        to_file(self.0, self.1, document::encode_compact).to_json()
    }
}

/// Reads a fleet from browser storage, without the inventory module.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ResumeFleet {
    /// The fleet file.
    pub text: String,
    /// The index and the document of each cluster that was edited since.
    pub edits: Vec<(usize, String)>,
}

/// A fleet from browser storage.
#[derive(Debug, Serialize, Deserialize)]
pub struct ResumedFleet {
    pub source: String,
    pub export: Export,
    /// The index and the current plan of each edited cluster.
    pub edits: Vec<(usize, Shared<Plan>)>,
}

impl WorkerRequest for ResumeFleet {
    type Response = Result<ResumedFleet, OpenError>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let file = FleetFile::parse(&self.text).ok_or_else(|| OpenError {
            cause: "The saved fleet is damaged, or was saved by a newer release.".to_owned(),
            action: "Reload the page, or import the export again.".to_owned(),
        })?;
        let source = file.source.clone();
        let (mut export, mut edits) =
            (Export::from(file.into_collection(document::decode)), Vec::new());
        for (index, text) in self.edits {
            match (document::decode(&text), export.members.get_mut(index)) {
                (Ok(plan), _) => edits.push((index, Shared::new(plan))),
                // Report the error instead of silently falling back to the unedited plan.
                (Err(problem), Some(member)) => member.plan = Err(problem.cause),
                (Err(_), None) => {}
            }
        }
        Ok(ResumedFleet { source, export, edits })
    }
}

/// Encodes a fleet as the URL fragment of a link.
pub(super) fn to_link(mut export: Export) -> String {
    // As in the link of one plan, only the import notes that affect a check are included.
    export.warnings.clear();
    export.members.iter_mut().for_each(|member| member.warnings.clear());
    to_file(export, String::new(), link::encode).into_link()
}

/// Reads a fleet link. It opens whole or not at all, so that no cluster goes missing unnoticed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadFleetLink(pub String);

impl WorkerRequest for ReadFleetLink {
    type Response = Result<Export, OpenError>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        plans::read_link(&self.0).map(Export::from).map_err(OpenError::from_problem)
    }
}

#[cfg(test)]
mod tests {
    use headroom_document::plans;

    use super::*;
    use crate::requests::fleet::Member;
    use crate::requests::share::Disclosure;

    fn run<Q: WorkerRequest>(request: Q) -> Q::Response {
        request.handle(&mut WorkerCache::default(), &mut |_| {})
    }

    fn read_link(text: &str) -> Option<Export> {
        run(ReadFleetLink(text.to_owned())).ok()
    }

    /// A cluster that could not be imported, two that could, and a report title.
    fn fleet() -> Export {
        let mut export = crate::requests::fleet::two_cluster_export();
        export.stated.clear();
        let failed = Member {
            name: "Secret".to_owned(),
            plan: Err("Secret has no hosts.".to_owned()),
            warnings: Vec::new(),
            is_edited: false,
        };
        export.members.insert(0, failed);
        export.report.push(("title".to_owned(), "Secret & Söhne".to_owned()));
        export
    }

    fn link_to(export: Export, with_names: bool) -> String {
        run(crate::requests::share::WriteLink {
            fleet: Some(export),
            proposed: None,
            disclosure: if with_names { Disclosure::Names } else { Disclosure::Numbers },
            params: Vec::new(),
        })
        .unwrap()
        .0
    }

    #[test]
    fn a_file_restores_the_whole_fleet_and_has_the_released_format() {
        let text = run(ToFleetFile(fleet(), "the test".to_owned()));
        let (kind, documents) = plans::decode(&text).unwrap();
        assert_eq!((kind, documents.len()), (plans::Kind::Fleet, 2));
        let resume = |text: &str, edits| run(ResumeFleet { text: text.to_owned(), edits });
        assert_eq!(resume(&text, Vec::new()).unwrap().export, fleet());
        let damaged = resume(&text, vec![(1, "{".to_owned())]).unwrap();
        assert!(damaged.export.members[1].plan.is_err());
        assert!(resume("{", Vec::new()).is_err());
    }

    #[test]
    fn link_round_trips_and_any_truncation_is_rejected() {
        let (mut expected, link) = (fleet(), link_to(fleet(), true));
        expected.warnings.clear();
        expected.members.iter_mut().for_each(|member| member.warnings.clear());
        assert_eq!(read_link(&link), Some(expected));
        for end in 0..link.len() {
            assert_eq!(read_link(&link[..end]), None, "{end}");
        }
    }

    #[test]
    fn anonymized_link_contains_no_names() {
        let opened = read_link(&link_to(fleet(), false)).unwrap();
        assert_eq!(opened.members[2].name, "Cluster 3");
        let text = run(ToFleetFile(opened, String::new()));
        for name in ["Secret", "mail", "a1"] {
            assert!(!text.contains(name), "{name} in {text}");
        }
    }
}
