//! Builds the content of the import dialog, and decides whether the dialog is needed.
//!
//! A *question* is a group of inputs whose values the files do not determine, so the dialog always
//! shows it.
//!
//! The importer supplies each group as `Controls`, which is `closed` if it starts collapsed. This
//! module recognizes the groups by the names of their inputs. `Choice::One` is a dropdown with its
//! `(value, label)` options and the selected value, and `Choice::Either` is a radio button.

use crate::requests::fleet::Export;
use headroom_import::{
    Choice, ClusterSelection, Controls, Draft, ImportedClusters, Input, Opened, Options, Progress,
    Question, READING_FIELD, ReportedSlots,
};
use headroom_model::base::code;
use headroom_model::base::form_text::MemoryOwner;
use headroom_model::base::problem::Problem;
use headroom_model::base::words::{counted, vms};
use headroom_model::edit::typed::parse;
use headroom_model::model::{ImportNote, NoteResult, Plan};
use headroom_model::settings::value::Kind;
use headroom_model::units::Memory;
use headroom_text::report::blocks::TextSection;
use serde::{Deserialize, Serialize};

use crate::requests::tables::{EACH_CLUSTER, ImportCache};

/// The legend of the group with the platform.
const PLATFORM: &str = "Platform";

/// The names of the inputs for missing host sizes.
const HOST_COUNT: &str = "host-count";
const HOST_MEMORY: &str = "host-memory";
const HOST_CORES: &str = "host-cores";

/// The result that an import with the current options would have.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ImportPreview {
    /// The result in one sentence, or why nothing can be imported.
    pub headline: String,
    /// Further sentences that must be read with the headline.
    pub notes: Vec<String>,
    /// The findings that affect a check of the verdict.
    pub findings: Vec<ImportNote>,
    /// The names of the inputs with an invalid value, each with its error.
    pub errors: Vec<(String, String)>,
    pub can_import: bool,
    /// The number of clusters, if each is imported separately.
    pub separate_clusters: Option<usize>,
    pub groups: Vec<InputGroup>,
    /// The number of warnings in the details.
    pub warnings: usize,
    /// The warnings, the tables found and the ignored columns.
    pub details: TextSection,
    /// vCenter's HA slots, which the main module adds to the details.
    pub slots: Option<Box<ReportedSlots>>,
}

/// A group of inputs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct InputGroup {
    pub controls: Controls,
    /// Whether the user should review this group. Other groups are shown on demand.
    pub is_question: bool,
    /// Why the import asks about a column or a table, while the question is open.
    pub reasons: Vec<String>,
}

/// Builds the preview. Also returns the imported clusters if there are several and they need no
/// input from the user.
pub fn preview(
    tables: &mut ImportCache,
    form: &str,
    user_plan: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> (ImportPreview, Option<Export>) {
    let options = tables.options(form);
    let Draft { preview, note, slots } = tables.parsed.preview(&options, user_plan, progress);
    let questions = tables.parsed.questions().to_vec();
    let mut inputs = preview.controls.iter().flat_map(|controls| &controls.inputs);
    let asks_for_hosts = inputs.any(|input| input.name == HOST_COUNT);
    let mut result = ImportPreview {
        headline: preview.outcome.headline,
        notes: Vec::new(),
        findings: Vec::new(),
        errors: input_errors(&options, asks_for_hosts),
        can_import: false,
        separate_clusters: None,
        groups: input_groups(preview.controls, preview.clusters),
        warnings: 0,
        details: TextSection { headline: String::new(), blocks: preview.outcome.blocks },
        slots: slots.map(Box::new),
    };
    let is_single_plan = preview.clusters < 2 || options.cluster != ClusterSelection::Undecided;
    if is_single_plan {
        let ignore_progress = &mut |_| {};
        let opened = tables.parsed.open(&options, user_plan, &mut Progress::new(ignore_progress));
        result.notes.extend(note);
        result.describe_plan(&opened, &options);
        result.explain(&questions, opened.iter().flat_map(|opened| &opened.problems));
        return (result, None);
    }
    let (imported, stated) = match tables.parsed.open_each_for_update(&options) {
        Ok((imported, stated)) => (Ok(imported), stated),
        Err(problem) => (Err(problem), Vec::new()),
    };
    result.describe_clusters(&imported, &options);
    for imported in imported.iter() {
        let own = opened_plans(imported).flat_map(|opened| &opened.problems);
        result.explain(&questions, imported.problems.iter().chain(own));
    }
    let has_hosts = |imported: &ImportedClusters| {
        opened_plans(imported).any(|opened| !opened.plan.hosts.is_empty())
    };
    let needs_input = result.groups.iter().any(|group| requires_input(&group.controls));
    let imported = imported.ok().filter(|imported| !needs_input && has_hosts(imported));
    (result, imported.map(|imported| (imported, stated).into()))
}

/// Validates the entered host sizes, and returns `(input name, error)` pairs.
fn input_errors(options: &Options, asks_for_hosts: bool) -> Vec<(String, String)> {
    if asks_for_hosts {
        return new_host_errors(options);
    }
    let sizes = [
        (HOST_MEMORY, Kind::Memory, &options.host_memory),
        (HOST_CORES, Kind::Whole, &options.host_cores),
    ];
    let entered = sizes.into_iter().filter(|(.., text)| !text.is_empty());
    let errors = entered.filter_map(|(name, kind, text)| {
        let error = kind.parse(text, Memory::from_gib(1)).err()?;
        Some((name.to_owned(), error))
    });
    errors.collect()
}

/// Validates the hosts for a list of only VMs, as the form of a cluster does.
fn new_host_errors(options: &Options) -> Vec<(String, String)> {
    let (count, memory, cores) =
        (options.host_count(), &*options.host_memory, &*options.host_cores);
    let fields = [
        (HOST_COUNT, count, parse::integer(count, 1..=parse::max_count(MemoryOwner::Host)).err()),
        (HOST_MEMORY, memory, parse::row_memory(memory, MemoryOwner::Host).err()),
        (HOST_CORES, cores, parse::cpu_count(cores).err()),
    ];
    let entered = fields.into_iter().filter(|(_, text, _)| !text.is_empty());
    entered.filter_map(|(name, _, error)| Some((name.to_owned(), error?))).collect()
}

fn opened_plans(imported: &ImportedClusters) -> impl Iterator<Item = &Opened> {
    imported.clusters.iter().flat_map(|cluster| &cluster.opened)
}

impl ImportPreview {
    /// Whether the user should check which column has which value.
    pub(super) fn has_guessed_mapping(&self) -> bool {
        self.groups.iter().any(|InputGroup { controls, is_question, .. }| {
            *is_question && mapped_kind(controls).is_some()
                || is_reading(controls) && !controls.closed
        })
    }

    /// Shows the warnings about each open question beside its answers, instead of among the findings.
    fn explain<'a>(&mut self, questions: &[Question], problems: impl Iterator<Item = &'a Problem>) {
        for problem in problems {
            let asked = questions
                .iter()
                .find_map(|question| Some((question.field(), question.correction_for(problem)?)));
            let Some((field, correction)) = asked else { continue };
            let mut groups = self.groups.iter_mut();
            let has_field = |group: &&mut InputGroup| {
                group.controls.inputs.iter().any(|input| input.name == field)
            };
            let Some(group) = groups.find(has_field) else { continue };
            let reason = format!("{} {correction}", problem.cause).trim_end().to_owned();
            if !group.reasons.contains(&reason) {
                group.reasons.push(reason);
            }
            self.findings.retain(|note| note.text.as_deref() != Some(&problem.cause));
        }
    }

    /// Completes the preview of a single plan. After an error, `can_import` stays false.
    fn describe_plan(&mut self, opened: &Result<Opened, Problem>, options: &Options) {
        let Ok(opened @ Opened { plan, problems, .. }) = opened else {
            return;
        };
        let findings = plan.import_notes.iter();
        let findings = findings.filter(|note| note.result != NoteResult::Read);
        self.findings = findings.cloned().collect();
        self.can_import = self.errors.is_empty();
        self.warnings = problems.len();
        self.prompt_for_platform(std::iter::once(opened), options);
    }

    /// Completes the preview of clusters that are imported separately.
    fn describe_clusters(
        &mut self,
        imported: &Result<ImportedClusters, Problem>,
        options: &Options,
    ) {
        let imported = match imported {
            Ok(imported) => imported,
            Err(problem) => return self.notes.push(problem.action.clone()),
        };
        let total = |count_in: fn(&Plan) -> u64| {
            opened_plans(imported).map(|opened| count_in(&opened.plan)).sum()
        };
        self.headline = format!(
            "The export has {} with {} and {}.",
            counted(imported.clusters.len() as u64, "cluster", "clusters"),
            counted(total(Plan::host_count), "host", "hosts"),
            vms(total(Plan::vm_count)),
        );
        self.can_import = self.errors.is_empty();
        self.warnings = imported.problems.len();
        self.separate_clusters = Some(imported.clusters.len());
        self.prompt_for_platform(opened_plans(imported), options);
        // A name for the plan does not apply to separate clusters.
        for group in &mut self.groups {
            let inputs = &mut group.controls.inputs;
            inputs.retain(|input| input.name != "plan-name");
        }
        self.groups.retain(|group| !group.controls.inputs.is_empty());
    }

    /// Makes the platform a question if one of the plans only assumes it.
    fn prompt_for_platform<'a>(
        &mut self,
        mut plans: impl Iterator<Item = &'a Opened>,
        options: &Options,
    ) {
        let is_assumption = |problem: &Problem| problem.code.0 == code::ASSUMED_PLATFORM;
        let assumed = plans.find(|opened| opened.problems.iter().any(is_assumption));
        let mut groups = self.groups.iter_mut();
        let Some(group) = groups.find(|group| group.controls.legend == PLATFORM) else {
            return;
        };
        // The group remains a question after the user has selected a platform.
        group.is_question = assumed.is_some() || options.platform.is_some();
        // Name the assumed platform in the label of the dropdown's first option.
        if let Some((assumed, input)) = assumed.zip(group.controls.inputs.first_mut())
            && let Choice::One(values, _) = &mut input.choice
            && let Some((_, default)) = values.first_mut()
        {
            *default = format!("{} (assumed)", assumed.plan.platform_facts().name);
        }
    }
}

/// Gives the platform its own group, and turns the cluster radio buttons into a dropdown.
fn input_groups(all_controls: Vec<Controls>, cluster_count: usize) -> Vec<InputGroup> {
    let mut groups = Vec::new();
    let mut legends = Vec::new();
    for mut controls in all_controls {
        // The dialog identifies a group by its legend, which the tables of one text would share.
        legends.push(controls.legend.clone());
        let occurrences = legends.iter().filter(|legend| **legend == controls.legend).count();
        if occurrences > 1 {
            controls.legend = format!("{} ({occurrences})", controls.legend);
        }
        let is_named = |input: &Input, name: &str| input.name == name;
        let is_cluster = controls.inputs.iter().any(|input| is_named(input, "cluster"));
        let has_host_choice = controls.inputs.iter().any(|input| is_named(input, "hosts"));
        if is_cluster {
            controls.inputs = vec![cluster_dropdown(&controls.inputs, cluster_count)];
        }
        let mut inputs = controls.inputs.iter();
        if let Some(index) = inputs.position(|input| is_named(input, "platform")) {
            let controls = Controls {
                legend: PLATFORM.to_owned(),
                inputs: vec![controls.inputs.remove(index)],
                closed: false,
            };
            groups.push(InputGroup { controls, is_question: false, reasons: Vec::new() });
        }
        let is_unmapped = mapped_kind(&controls).is_some() && !controls.closed;
        groups.push(InputGroup {
            is_question: is_cluster
                || has_host_choice
                || is_unmapped
                || is_reading(&controls)
                || requires_input(&controls),
            controls,
            reasons: Vec::new(),
        });
    }
    groups
}

fn cluster_dropdown(radios: &[Input], cluster_count: usize) -> Input {
    let all_label = format!("All {cluster_count} clusters, assessed separately");
    let mut values = vec![(EACH_CLUSTER.to_owned(), all_label)];
    let mut chosen = EACH_CLUSTER;
    for input in radios {
        if let Choice::Either(value, is_chosen) = &input.choice {
            values.push((value.clone(), input.label.clone()));
            if *is_chosen {
                chosen = value;
            }
        }
    }
    Input {
        name: "cluster".to_owned(),
        label: "Clusters to import".to_owned(),
        choice: Choice::One(values, chosen.to_owned()),
    }
}

/// The kind of rows that a column mapping reads, or `None` for any other group.
fn mapped_kind(controls: &Controls) -> Option<&str> {
    let first = controls.inputs.first()?;
    match &first.choice {
        Choice::One(_, kind) if first.name.starts_with("table-") => Some(kind),
        _ => None,
    }
}

/// Whether a group chooses the meaning of a column or a table that would be left over.
fn is_reading(controls: &Controls) -> bool {
    controls.inputs.iter().any(|input| input.name.starts_with(READING_FIELD))
}

/// Whether the results would be meaningless without input from the user, because host sizes are
/// missing, a column mapping was guessed, or something is left over.
fn requires_input(controls: &Controls) -> bool {
    let mut inputs = controls.inputs.iter();
    inputs.any(|input| [HOST_MEMORY, HOST_CORES].contains(&input.name.as_str()))
        || (!controls.closed && is_reading(controls))
        || (!controls.closed && mapped_kind(controls).is_some_and(|kind| kind != "none"))
}

#[cfg(test)]
mod tests {
    use super::ImportPreview;
    use crate::requests::fleet::{TWO_CLUSTERS, read_file};
    use crate::requests::inventory::ImportProgress;

    fn preview(text: &str) -> ImportPreview {
        match read_file(text) {
            ImportProgress::Preview(preview) => *preview,
            other => panic!("{other:?}"),
        }
    }

    fn questions(preview: &ImportPreview) -> Vec<&str> {
        let groups = preview.groups.iter().filter(|group| group.is_question);
        groups.map(|group| group.controls.legend.as_str()).collect()
    }

    #[test]
    fn multi_cluster_import_needs_a_dialog_only_if_input_is_missing() {
        assert!(matches!(read_file(TWO_CLUSTERS), ImportProgress::Clusters(_)));
        let result = preview("Cluster,VM,Memory (GiB),vCPUs,Host\nA,mail,4,2,a1\nB,web,4,2,b1\n");
        assert_eq!(result.separate_clusters, Some(2));
        assert_eq!(questions(&result), ["Cluster", "Hosts", "Platform"]);
    }

    #[test]
    fn a_column_that_may_have_counts_is_a_question() {
        let result = preview("VM,Amount,Memory (GiB),vCPUs\nweb,10,4,2\ndb,2,16,4\n");
        assert_eq!(questions(&result), ["The column “Amount”", "Hosts", "Platform"]);
        assert!(result.has_guessed_mapping() && result.findings.is_empty(), "{result:?}");
        assert!(result.groups[0].reasons[0].contains("“10”"), "{result:?}");
    }

    #[test]
    fn a_table_that_may_list_hosts_or_vms_is_a_question() {
        let result = preview("Hostname,vCPU,RAM (GB)\ndc01,2,8\nsql01,8,64\n");
        assert_eq!(questions(&result)[0], "The table “Hostname”");
        assert_eq!(questions(&preview("Host,Cores,RAM (GB)\nhv1,32,256\n")), ["Platform"]);
    }

    #[test]
    fn missing_hosts_and_skipped_rows_are_reported_outside_the_details() {
        let result = preview("VM,Memory (GiB),vCPUs\na,1,1\nb,lots,1\n");
        assert!(result.can_import);
        assert!(result.notes[0].contains("no hosts"), "{result:?}");
        assert_eq!(result.findings.len(), 1, "{result:?}");
    }
}
