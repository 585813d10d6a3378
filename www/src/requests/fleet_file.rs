//! Encodes a fleet for a file, for browser storage and for a link.
//!
//! The file is version 1 of [`headroom::format::plans`] with optional fields, which the CLI and
//! earlier releases ignore. A link is `f1.HEAD.PLAN.PLAN…`, where `HEAD` is that file without its
//! plans in URL-safe Base64, and each `PLAN` is the link payload of one cluster.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use headroom::base::problem::Problem;
use headroom::format::{document, link};
use headroom::model::Plan;
use serde::{Deserialize, Serialize};

use super::fleet::{Export, Member};
use super::open::OpenError;
use super::{WorkerCache, WorkerRequest};
use crate::shared::Shared;

/// The start of a fleet link.
pub const LINK_PREFIX: &str = "f1.";
const FORMAT: &str = "headroom-fleet";

/// A stored fleet.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct FleetFile {
    format: String,
    version: u32,
    /// The name of the imported files.
    pub source: String,
    /// Import warnings that apply to all clusters.
    pub remarks: Vec<String>,
    /// The inputs of the client report, as `(name, value)` pairs.
    pub report: Vec<(String, String)>,
    /// Every cluster, including those that could not be imported.
    pub clusters: Vec<ClusterRecord>,
    /// The encoded plan of each cluster that has no error.
    pub plans: Vec<String>,
}

/// The facts about a cluster that its plan does not contain.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ClusterRecord {
    /// The name of a cluster that could not be imported, and the cause.
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<(String, String)>,
    /// The import warnings of this cluster.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub remarks: Vec<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub edited: bool,
}

impl FleetFile {
    fn new(export: Export, source: String, encode: fn(&Plan) -> String) -> FleetFile {
        let plans = export.members.iter().flat_map(|member| &member.plan);
        let record = |member: Member| ClusterRecord {
            error: member.plan.err().map(|cause| (member.name, cause)),
            remarks: member.warnings,
            edited: member.is_edited,
        };
        FleetFile {
            format: FORMAT.to_owned(),
            version: 1,
            source,
            plans: plans.map(|plan| encode(plan)).collect(),
            clusters: export.members.into_iter().map(record).collect(),
            remarks: export.warnings,
            report: export.report,
        }
    }

    /// Parses a fleet file, or returns `None` for any other format or version.
    pub fn parse(text: &str) -> Option<FleetFile> {
        let file: FleetFile = serde_json::from_str(text).ok()?;
        (file.format == FORMAT && file.version == 1).then_some(file)
    }

    /// The file as JSON.
    pub fn to_json(&self) -> String {
        // Strings and numbers can always be written.
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Replaces the plan of a cluster with its edited document.
    pub fn set_plan(&mut self, index: usize, document: String) {
        let plan_index = count_plans(self.clusters.get(..index).unwrap_or_default());
        if let Some((cluster, plan)) = self
            .clusters
            .get_mut(index)
            .zip(self.plans.get_mut(plan_index))
        {
            cluster.edited |= *plan != document;
            *plan = document;
        }
    }

    /// Gives every plan a record. Files from the CLI and earlier releases have none.
    pub fn add_missing_records(&mut self) {
        let missing = self.plans.len().saturating_sub(count_plans(&self.clusters));
        self.clusters
            .extend(vec![ClusterRecord::default(); missing]);
    }

    /// Decodes the plans. One that cannot be read becomes a cluster with an error.
    pub fn into_export(mut self, decode: fn(&str) -> Result<Plan, Problem>) -> Export {
        self.add_missing_records();
        let mut texts = self.plans.iter();
        let member = |cluster: ClusterRecord| {
            let (name, plan) = match cluster.error {
                Some((name, cause)) => (name, Err(cause)),
                None => match decode(texts.next().map_or("", String::as_str)) {
                    Ok(plan) if plan.name.trim().is_empty() => {
                        ("Untitled plan".to_owned(), Ok(Shared::new(plan)))
                    }
                    Ok(plan) => (plan.name.clone(), Ok(Shared::new(plan))),
                    Err(problem) => ("Damaged plan".to_owned(), Err(problem.cause)),
                },
            };
            Member {
                name,
                plan,
                warnings: cluster.remarks,
                is_edited: cluster.edited,
            }
        };
        Export {
            members: self.clusters.into_iter().map(member).collect(),
            warnings: self.remarks,
            report: self.report,
        }
    }
}

fn count_plans(clusters: &[ClusterRecord]) -> usize {
    clusters
        .iter()
        .filter(|cluster| cluster.error.is_none())
        .count()
}

/// Writes clusters and the name of their source as a fleet file.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ToFleetFile(pub Export, pub String);

impl WorkerRequest for ToFleetFile {
    type Response = String;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        FleetFile::new(self.0, self.1, document::encode_compact).to_json()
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
        let (mut export, mut edits) = (file.into_export(document::decode), Vec::new());
        for (index, text) in self.edits {
            match (document::decode(&text), export.members.get_mut(index)) {
                (Ok(plan), _) => edits.push((index, Shared::new(plan))),
                // Report the error instead of silently falling back to the unedited plan.
                (Err(problem), Some(member)) => member.plan = Err(problem.cause),
                (Err(_), None) => {}
            }
        }
        Ok(ResumedFleet {
            source,
            export,
            edits,
        })
    }
}

/// Encodes a fleet as the URL fragment of a link.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ToFleetLink {
    pub export: Export,
    /// Whether the link contains names and the inputs of the client report.
    pub with_names: bool,
}

impl WorkerRequest for ToFleetLink {
    type Response = String;

    fn handle(mut self, _: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        // As in the link of one plan, only the import notes that affect a check are included.
        self.export.warnings.clear();
        self.export.report.retain(|_| self.with_names);
        for (index, member) in self.export.members.iter_mut().enumerate() {
            member.warnings.clear();
            if !self.with_names {
                member.name = format!("Cluster {}", index + 1);
                member.plan = match &member.plan {
                    Ok(plan) => Ok(Shared::new(Plan {
                        name: member.name.clone(),
                        ..link::anonymized(plan)
                    })),
                    Err(_) => Err("The cluster could not be imported.".to_owned()),
                };
            }
        }
        let mut file = FleetFile::new(self.export, String::new(), link::encode);
        let mut parts = std::mem::take(&mut file.plans);
        parts.insert(0, URL_SAFE_NO_PAD.encode(file.to_json()));
        format!("{LINK_PREFIX}{}", parts.join("."))
    }
}

/// Reads a fleet link. It opens whole or not at all, so that no cluster goes missing unnoticed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadFleetLink(pub String);

impl WorkerRequest for ReadFleetLink {
    type Response = Result<Export, OpenError>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        read_link(&self.0).ok_or_else(|| OpenError {
            cause: "The link to the clusters is incomplete, or needs a newer release.".to_owned(),
            action: "Ask the sender to save the clusters as a file.".to_owned(),
        })
    }
}

fn read_link(text: &str) -> Option<Export> {
    let mut parts = text.strip_prefix(LINK_PREFIX)?.split_terminator('.');
    let head = URL_SAFE_NO_PAD.decode(parts.next()?).ok()?;
    let mut file = FleetFile::parse(std::str::from_utf8(&head).ok()?)?;
    file.plans = parts.map(str::to_owned).collect();
    let expected = count_plans(&file.clusters);
    let export = file.into_export(link::decode);
    let decoded = export
        .members
        .iter()
        .flat_map(|member| &member.plan)
        .count();
    (decoded == expected && !export.members.is_empty()).then_some(export)
}

#[cfg(test)]
mod tests {
    use headroom::format::plans;

    use super::*;

    fn run<Q: WorkerRequest>(request: Q) -> Q::Response {
        request.handle(&mut WorkerCache::default(), &mut |_| {})
    }

    /// A cluster that could not be imported, two that could, and a report title.
    fn fleet() -> Export {
        let mut export = crate::requests::fleet::two_cluster_export();
        let failed = Member {
            name: "Secret".to_owned(),
            plan: Err("Secret has no hosts.".to_owned()),
            warnings: Vec::new(),
            is_edited: false,
        };
        export.members.insert(0, failed);
        export
            .report
            .push(("title".to_owned(), "Secret & Söhne".to_owned()));
        export
    }

    fn link_to(export: Export, with_names: bool) -> String {
        run(ToFleetLink { export, with_names })
    }

    #[test]
    fn a_file_restores_the_whole_fleet_and_has_the_released_format() {
        let text = run(ToFleetFile(fleet(), "the test".to_owned()));
        let (kind, documents) = plans::decode(&text).unwrap();
        assert_eq!((kind, documents.len()), (plans::Kind::Fleet, 2));
        let resume = |text: &str, edits| {
            run(ResumeFleet {
                text: text.to_owned(),
                edits,
            })
        };
        assert_eq!(resume(&text, Vec::new()).unwrap().export, fleet());
        let damaged = resume(&text, vec![(1, "{".to_owned())]).unwrap();
        assert!(damaged.export.members[1].plan.is_err());
        assert!(resume("{", Vec::new()).is_err());
    }

    #[test]
    fn link_round_trips_and_any_truncation_is_rejected() {
        let (mut expected, link) = (fleet(), link_to(fleet(), true));
        expected.warnings.clear();
        expected
            .members
            .iter_mut()
            .for_each(|member| member.warnings.clear());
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
