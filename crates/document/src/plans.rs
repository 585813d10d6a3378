//! Files with several plans: a backup of the browser's storage, or the clusters of an inventory for later
//! comparison.
//!
//! Each plan is kept as its exact stored text, even if it is unreadable, because a later release may be able to read
//! it.
//!
//! A fleet link is `f1.HEAD.PLAN.PLAN…`, where `HEAD` is a fleet file without its plans in URL-safe Base64, and each
//! `PLAN` is the link payload of one cluster.

use std::collections::BTreeSet;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::sorting::inserted;
use headroom_model::model::{Decision, Plan};
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use crate::link::{self, FLEET_PREFIX, framing};
use crate::{document, limits};

/// Where the plans in a file come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// A browser's storage.
    #[serde(rename = "headroom-plans")]
    Stored,
    /// The clusters of one inventory.
    #[serde(rename = "headroom-fleet")]
    Fleet,
}

#[derive(Serialize, Deserialize)]
struct Plans {
    format: Kind,
    version: u32,
    plans: Vec<String>,
}

/// Writes a file that contains the given plan texts.
pub fn encode(kind: Kind, texts: Vec<String>) -> String {
    let plans = Plans { format: kind, version: 1, plans: texts };
    // Serializing strings and a number cannot fail.
    serde_json::to_string_pretty(&plans).unwrap_or_default()
}

/// The kind of file and its plans, or `None` for any other format.
pub fn decode(text: &str) -> Option<(Kind, Vec<String>)> {
    let file = FleetFile::read(text)?.ok()?;
    Some((file.format, file.plans))
}

/// The clusters of a fleet file or a backup, or `None` for any other format.
pub fn read(text: &str) -> Option<Result<Collection, Problem>> {
    Some(FleetFile::read(text)?.and_then(read_clusters))
}

fn read_clusters(file: FleetFile) -> Result<Collection, Problem> {
    let mut collection = Collection::default();
    if file.format == Kind::Fleet {
        collection = file.into_collection(document::decode);
    } else {
        for text in &file.plans {
            match FleetFile::read(text) {
                Some(Ok(fleet)) => collection.append(fleet.into_collection(document::decode)),
                Some(Err(problem)) => collection.clusters.push(StoredCluster::new(Err(problem))),
                None => collection.clusters.push(StoredCluster::new(document::decode(text))),
            }
            check_count(collection.clusters.len())?;
        }
    }
    if collection.clusters.is_empty() {
        return Err(error(
            code::EMPTY,
            "The file contains no clusters.",
            "Save it again while clusters are open.",
        ));
    }
    Ok(collection)
}

/// Reads the fragment of a fleet link. It opens whole or not at all.
pub fn read_link(fragment: &str) -> Result<Collection, Problem> {
    let incomplete = || {
        error(
            code::TRUNCATED_LINK,
            "The link to the clusters is incomplete.",
            "Copy the whole link, or ask the sender to save the clusters as a file.",
        )
    };
    let mut parts = fragment.strip_prefix(FLEET_PREFIX).ok_or_else(incomplete)?.split(['.', '&']);
    let head = parts.next().and_then(framing::decode_base64_text).ok_or_else(incomplete)?;
    let mut file = FleetFile::read(&head).ok_or_else(incomplete)??;
    let is_expected: Vec<bool> =
        file.clusters.iter().map(|cluster| cluster.error.is_none()).collect();
    // Any further parts are text that was copied along with the link.
    file.plans = parts.take(count_plans(&file.clusters)).map(str::to_owned).collect();
    let collection = file.into_collection(link::decode);
    let mut plans =
        collection.clusters.iter().zip(is_expected).filter(|(_, is_expected)| *is_expected);
    match plans.find_map(|(cluster, _)| cluster.plan.as_ref().err()) {
        Some(problem) if problem.code.0 == code::NEWER_LINK => Err(problem.clone()),
        None if !collection.clusters.is_empty() => Ok(collection),
        _ => Err(incomplete()),
    }
}

/// Fails if there are more clusters than [`limits::CLUSTERS`].
pub fn check_count(clusters: usize) -> Result<(), Problem> {
    if clusters <= limits::CLUSTERS {
        return Ok(());
    }
    Err(error(
        code::TOO_LARGE,
        &format!(
            "The input has more than {} clusters.",
            headroom_model::units::count(limits::CLUSTERS as u64)
        ),
        "Split it into several files, and open one at a time.",
    ))
}

fn error(code: u16, cause: &str, action: &str) -> Problem {
    Problem::error(code, Place::Text, cause.to_owned(), action)
}

/// Decoded clusters.
#[derive(Debug, Clone, Default)]
pub struct Collection {
    /// Every cluster, including those that cannot be read.
    pub clusters: Vec<StoredCluster>,
    /// Import warnings that apply to all clusters.
    pub remarks: Vec<String>,
    /// The inputs of the client report, as `(name, value)` pairs.
    pub report: Vec<(String, String)>,
}

impl Collection {
    /// Adds clusters. A report refers to clusters by position, so only that of the first ones is kept.
    pub fn append(&mut self, other: Collection) {
        if self.clusters.is_empty() {
            self.report = other.report;
        }
        self.clusters.extend(other.clusters);
        self.remarks.extend(other.remarks);
    }
}

/// The cluster that an input of a report is a choice or a note for. Release 0.9.0 kept them there.
pub fn decided_cluster(input: &str) -> Option<&str> {
    input.strip_prefix("choice:").or(input.strip_prefix("note:"))
}

/// Takes those inputs for one cluster out of a report.
pub fn take_decision(report: &mut Vec<(String, String)>, cluster: &str) -> Option<Decision> {
    let mut decision = Decision::default();
    for (name, text) in report.extract_if(.., |(name, _)| decided_cluster(name) == Some(cluster)) {
        *if name.starts_with("note:") { &mut decision.note } else { &mut decision.title } = text;
    }
    (!decision.is_empty()).then_some(decision)
}

/// Updates the clusters that the sizings of a client report refer to. `new_position` maps positions,
/// which start at 0.
pub fn renumber_report(report: &mut [(String, String)], new_position: &dyn Fn(usize) -> usize) {
    for (_, option) in report.iter_mut().filter(|(name, _)| name == "option") {
        renumber_sizing(option, &|old| Some(new_position(old)));
    }
}

/// Takes a cluster out of the sizings of a client report, and drops those that have no other.
pub fn remove_from_report(report: &mut Vec<(String, String)>, position: usize) {
    let new_position = |old: usize| (old != position).then(|| old - usize::from(old > position));
    report.retain_mut(|(name, option)| name != "option" || renumber_sizing(option, &new_position));
}

/// Returns false if the sizing has lost all its clusters, or the one whose hosts it uses.
fn renumber_sizing(option: &mut String, new_position: &dyn Fn(usize) -> Option<usize>) -> bool {
    let mut inputs: Vec<String> = option.split(';').map(str::to_owned).collect();
    for input in &mut inputs {
        let Some((name, list)) = input.split_once('=') else { continue };
        let has_positions = name == "clusters" || name == "onto" && list.parse::<usize>().is_ok();
        if !has_positions {
            continue;
        }
        let positions =
            list.split(',').filter_map(|number| number.parse::<usize>().ok()?.checked_sub(1));
        let positions: BTreeSet<usize> = inserted(positions.filter_map(new_position));
        if positions.is_empty() {
            return false;
        }
        let numbers: Vec<String> =
            positions.iter().map(|position| (position + 1).to_string()).collect();
        *input = format!("{name}={}", numbers.join(","));
    }
    *option = inputs.join(";");
    true
}

/// One cluster of a [`Collection`].
#[derive(Debug, Clone)]
pub struct StoredCluster {
    /// A name that is never empty.
    pub name: String,
    /// The plan, or why there is none.
    pub plan: Result<Plan, Problem>,
    /// The import warnings of this cluster.
    pub remarks: Vec<String>,
    /// Whether the plan was edited after its import.
    pub is_edited: bool,
}

impl StoredCluster {
    /// A cluster with the name of its plan.
    pub fn new(plan: Result<Plan, Problem>) -> StoredCluster {
        let name = match &plan {
            Ok(plan) if plan.name.trim().is_empty() => "Untitled plan",
            Ok(plan) => &plan.name,
            Err(_) => "Damaged plan",
        };
        StoredCluster { name: name.to_owned(), plan, remarks: Vec::new(), is_edited: false }
    }
}

/// The fields that are checked before a file is decoded. Its lists take no memory.
#[derive(Deserialize)]
struct Header {
    #[serde(rename = "format")]
    _format: Kind,
    version: u32,
    #[serde(default)]
    plans: Vec<IgnoredAny>,
    #[serde(default)]
    clusters: Vec<IgnoredAny>,
}

/// A fleet file whose plans are still encoded.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct FleetFile {
    format: Kind,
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

impl Default for FleetFile {
    fn default() -> FleetFile {
        FleetFile {
            format: Kind::Fleet,
            version: 1,
            source: String::new(),
            remarks: Vec::new(),
            report: Vec::new(),
            clusters: Vec::new(),
            plans: Vec::new(),
        }
    }
}

/// The facts about a cluster that its plan does not contain.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ClusterRecord {
    /// The name of a cluster that could not be imported, and the cause.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<(String, String)>,
    /// The import warnings of this cluster.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub remarks: Vec<String>,
    /// Whether the plan was edited after its import.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub edited: bool,
}

impl FleetFile {
    /// Reads a fleet file or a backup, or returns `None` for any other format.
    fn read(text: &str) -> Option<Result<FleetFile, Problem>> {
        // This runs on every file, so reject most without parsing.
        if !text.trim_start().starts_with('{')
            || !(text.contains("headroom-plans") || text.contains("headroom-fleet"))
        {
            return None;
        }
        let header: Header = serde_json::from_str(text).ok()?;
        if header.version != 1 {
            let cause = format!(
                "The file has version {}, but this release of Headroom reads only version 1.",
                header.version
            );
            return Some(Err(error(
                code::NEWER_DOCUMENT,
                &cause,
                "Reload the web app or update the CLI, then open it again.",
            )));
        }
        let damaged = |cause| {
            error(
                code::UNREADABLE_DOCUMENT,
                &format!("The file with the clusters is damaged: {cause}."),
                "Save it again.",
            )
        };
        Some(
            check_count(header.plans.len().max(header.clusters.len()))
                .and_then(|()| serde_json::from_str(text).map_err(damaged)),
        )
    }

    /// Parses a fleet file, or returns `None` for any other format or version.
    pub fn parse(text: &str) -> Option<FleetFile> {
        FleetFile::read(text)?.ok().filter(|file| file.format == Kind::Fleet)
    }

    /// The fragment of a link. The plans must be link payloads.
    pub fn into_link(mut self) -> String {
        let mut parts = std::mem::take(&mut self.plans);
        parts.insert(0, framing::encode_base64(self.to_json().as_bytes()));
        format!("{FLEET_PREFIX}{}", parts.join("."))
    }

    /// The file as JSON.
    pub fn to_json(&self) -> String {
        // Strings and numbers can always be written.
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Replaces the plan of a cluster with its edited document.
    pub fn set_plan(&mut self, index: usize, document: String) {
        let plan_index = count_plans(self.clusters.get(..index).unwrap_or_default());
        if let Some((cluster, plan)) =
            self.clusters.get_mut(index).zip(self.plans.get_mut(plan_index))
        {
            let is_only_decided = || match (document::decode(plan), document::decode(&document)) {
                (Ok(old), Ok(new)) => old.equals_without_decisions(&new),
                _ => false,
            };
            cluster.edited = cluster.edited || *plan != document && !is_only_decided();
            *plan = document;
        }
    }

    /// Gives every plan a record. Files from the CLI and earlier releases have none.
    pub fn add_missing_records(&mut self) {
        let missing = self.plans.len().saturating_sub(count_plans(&self.clusters));
        self.clusters.extend(vec![ClusterRecord::default(); missing]);
    }

    /// Decodes the plans. One that cannot be read becomes a cluster with an error.
    pub fn into_collection(mut self, decode: fn(&str) -> Result<Plan, Problem>) -> Collection {
        self.add_missing_records();
        let (mut texts, mut clusters) = (self.plans.iter(), Vec::new());
        for record in self.clusters {
            let cluster = match record.error {
                Some((name, cause)) => StoredCluster {
                    name,
                    ..StoredCluster::new(Err(error(
                        code::UNREADABLE_DOCUMENT,
                        &cause,
                        "Correct the export of this cluster, and import it again.",
                    )))
                },
                None => StoredCluster::new(decode(texts.next().map_or("", String::as_str))),
            };
            clusters.push(StoredCluster {
                remarks: record.remarks,
                is_edited: record.edited,
                ..cluster
            });
        }
        Collection { clusters, remarks: self.remarks, report: self.report }
    }
}

fn count_plans(clusters: &[ClusterRecord]) -> usize {
    clusters.iter().filter(|cluster| cluster.error.is_none()).count()
}

#[cfg(test)]
mod tests {
    use super::{Kind, decode, encode};

    #[test]
    fn round_trips_exactly_and_rejects_other_formats() {
        let texts = vec!["{\"name\":\"Größe\"}".to_owned(), "damaged \u{1}".to_owned()];
        for kind in [Kind::Stored, Kind::Fleet] {
            for texts in [texts.clone(), Vec::new()] {
                assert_eq!(decode(&encode(kind, texts.clone())), Some((kind, texts)));
            }
        }
        for other in ["", "{}", "{\"format\":\"headroom-plan\",\"version\":1}", "headroom-plans"] {
            assert_eq!(decode(other), None, "{other}");
        }
    }
}
