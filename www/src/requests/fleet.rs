//! Worker requests for the clusters of an export.
//!
//! The inventory module turns the tables into plans ([`ImportEachCluster`],
//! [`ImportEarlierExport`]). Each plan is then a separate request ([`RateCluster`],
//! [`FindNextStep`], [`DescribeCluster`]), so that workers run in parallel.

use headroom_analysis::advice::transition::plan_moves;
use headroom_analysis::analysis::Analysis;
use headroom_analysis::capacity::cores::CPU_LOAD_TARGET;
use headroom_assess::assess::checks::cpu::load_and_capacity;
use headroom_document::plans::{Collection, StoredCluster};
use headroom_import::{
    ClusterOpened, DecodedInput, ImportedClusters, Options, decode_files, open_each,
};
use headroom_model::base::problem::Problem;
use headroom_model::model::{FailureUnit, Plan};
use headroom_model::update::Stated;
use headroom_output::report::fleet::row;
use headroom_text::report::FailureModel;
use headroom_text::report::advice::{ChoiceText, meanwhile_titles, step_titles};
use headroom_text::report::blocks::Table;
use headroom_text::report::brief::Headline;
use headroom_text::report::brief::{AdviceName, PlacementBrief};
use headroom_text::report::change::ordered_moves;
use headroom_text::report::fleet::{Fleet, FleetCluster};
use headroom_text::report::fleet_line::FleetLine;
use headroom_text::report::shopping::identity::fix_identity;
use headroom_text::report::shopping::{Item, fix_items};
use serde::{Deserialize, Serialize};

use super::open::OpenError;
use super::{WorkerCache, WorkerRequest};
use crate::report::fixes::Fixes;
use crate::report::second_plan::Recovery;
use crate::report::warning::Warning;
use crate::report::{Report, ReportAnswers};
use crate::shared::Shared;

/// An imported cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Member {
    /// The name, which is also that of its plan.
    pub name: String,
    /// The plan, or why there is none.
    pub plan: Result<Shared<Plan>, String>,
    /// Messages about data that the import assumed or skipped in this cluster.
    pub warnings: Vec<String>,
    /// Whether the plan was edited after its import.
    pub is_edited: bool,
}

impl Member {
    /// A cluster with its import warnings.
    pub fn new(plan: Plan, problems: &[Problem]) -> Member {
        Member {
            name: plan.name.clone(),
            plan: Ok(Shared::new(plan)),
            warnings: messages(problems),
            is_edited: false,
        }
    }

    fn unreadable(name: String, problem: Problem) -> Member {
        Member { name, plan: Err(problem.cause), warnings: Vec::new(), is_edited: false }
    }
}

fn messages(problems: &[Problem]) -> Vec<String> {
    problems.iter().map(Warning::encode).collect()
}

/// The clusters imported from an inventory export.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Export {
    pub members: Vec<Member>,
    /// Import warnings that apply to all clusters.
    pub warnings: Vec<String>,
    /// The inputs of the client report, as `(name, value)` pairs.
    pub report: Vec<(String, String)>,
    /// What the inventory states about each cluster. Empty if the clusters are whole plans.
    pub stated: Vec<Stated>,
}

impl From<Collection> for Export {
    fn from(collection: Collection) -> Export {
        let member = |cluster: StoredCluster| Member {
            name: cluster.name,
            plan: cluster.plan.map(Shared::new).map_err(|problem| problem.cause),
            warnings: cluster.remarks,
            is_edited: cluster.is_edited,
        };
        Export {
            members: collection.clusters.into_iter().map(member).collect(),
            warnings: collection.remarks,
            report: collection.report,
            stated: Vec::new(),
        }
    }
}

impl From<(ImportedClusters, Vec<Stated>)> for Export {
    fn from((imported, stated): (ImportedClusters, Vec<Stated>)) -> Export {
        Export { stated, ..imported.into() }
    }
}

impl From<ImportedClusters> for Export {
    fn from(imported: ImportedClusters) -> Export {
        let member = |ClusterOpened { cluster, opened }: ClusterOpened| match opened {
            Ok(mut opened) => {
                opened.plan.name = cluster.display_label();
                Member::new(opened.plan, &opened.problems)
            }
            Err(problem) => Member::unreadable(cluster.display_label(), problem),
        };
        Export {
            members: imported.clusters.into_iter().map(member).collect(),
            warnings: messages(&imported.problems),
            ..Export::default()
        }
    }
}

/// Imports each cluster separately.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ImportEachCluster {
    /// The import options, as URL-encoded form fields.
    pub form: String,
}

impl WorkerRequest for ImportEachCluster {
    /// The clusters, and the column mappings to remember.
    type Response = Result<(Export, String), OpenError>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let options = cache.tables.options(&self.form);
        let imported =
            cache.tables.parsed.open_each_for_update(&options).map_err(OpenError::from_problem)?;
        let mappings = Options::merge_mappings(&self.form, &cache.tables.saved_mappings);
        Ok((imported.into(), mappings))
    }
}

/// Imports the clusters of an earlier export. The files are sent with the request.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ImportEarlierExport {
    /// The options of the current export, so that both are read the same way.
    pub form: String,
}

impl WorkerRequest for ImportEarlierExport {
    type Response = Result<Vec<Member>, OpenError>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let (files, _) = cache.tables.take_files(&mut |_| {});
        let imported = match decode_files(files).map_err(OpenError::from_problem)? {
            DecodedInput::Plan(opened) => return Ok(vec![Member::new(opened.plan, &[])]),
            DecodedInput::Sources(sources) => {
                open_each(&sources, &cache.tables.options(&self.form))
                    .map_err(OpenError::from_problem)?
            }
        };
        Ok(Export::from(imported).members)
    }
}

/// The row of a cluster in the fleet table.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Rating {
    pub row: FleetCluster,
    /// The headline of its overview, or why it has none.
    pub headline: String,
    /// The hosts that can fail and the headroom, as `headroom fleet` prints them.
    pub figures: [String; 2],
    /// What leads to its second plan.
    pub recovery: Option<Recovery>,
    /// The percentage of memory in use after the target failures, if any capacity remains.
    pub utilization: Option<u64>,
    /// The percentage of the CPU that the measured load then uses, if there is one.
    pub cpu_load: Option<u64>,
    /// Whether that is above the plan's target, or else above that of a sizing.
    pub is_busy: bool,
    /// The number of failures to tolerate.
    pub target: u32,
    /// The assumption about VMs whose host is unknown, if there are any.
    pub assumed_placement: Option<String>,
}

impl Rating {
    /// The rating of a cluster that cannot be assessed.
    pub fn unassessed(name: &str, cause: &str) -> Rating {
        Rating {
            row: FleetCluster::unanswered(name, cause.to_owned()),
            headline: cause.to_owned(),
            figures: ["–"; 2].map(str::to_owned),
            recovery: None,
            utilization: None,
            cpu_load: None,
            is_busy: false,
            target: 1,
            assumed_placement: None,
        }
    }
}

/// Assesses the plan of one cluster.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct RateCluster;

impl WorkerRequest for RateCluster {
    type Response = Rating;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Rating)) -> Rating {
        let plan = cache.plan();
        let analysis = Analysis::for_plan(&plan).with_brief_extras();
        let overview = analysis.overview();
        let cluster = overview.map(|overview| &overview.assessment().cluster);
        let cells = FleetLine::new(&plan.name, &analysis, false).cells();
        let [mut failures, more_vms] = [2, 3].map(|column| cells[column].text.clone());
        let counts_hosts = plan.policy.failure_unit.is_none_or(|unit| unit == FailureUnit::Host);
        if let Some(cluster) = cluster.filter(|_| !counts_hosts) {
            failures += &format!(" ({})", FailureModel::from_cluster(cluster).noun(2));
        }
        let row = FleetCluster::new(&plan.name, &analysis);
        let cpu_load = cluster
            .and_then(|cluster| load_and_capacity(&plan, cluster))
            .filter(|(_, capacity)| capacity.mhz() > 0 && row.memory_percent.is_some())
            .map(|(load, capacity)| load.times(100).mhz().div_ceil(capacity.mhz()));
        let cpu_target = plan.policy.cpu_target.unwrap_or(CPU_LOAD_TARGET).hundredths() / 100;
        Rating {
            headline: match overview {
                // A table has no placement for the headline to refer to.
                Some(overview) if overview.leading_plan().is_none() => {
                    Headline::new(overview).text()
                }
                _ => row.verdict.clone(),
            },
            figures: [failures, more_vms],
            recovery: overview.and_then(|overview| overview.second_plan()).map(Recovery::new),
            utilization: row.memory_percent,
            cpu_load,
            is_busy: cpu_load > Some(cpu_target),
            row,
            target: cluster.map_or(1, |cluster| cluster.failures),
            assumed_placement: cluster
                .filter(|cluster| {
                    cluster.vms.iter().any(|vm| vm.unit.is_some() && vm.current_host().is_none())
                })
                .map(|_| {
                    "VMs without a known host are assumed to be spread over the hosts.".to_owned()
                }),
        }
    }
}

/// Requests all answers of a cluster's overview, for the client report.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct DescribeCluster;

impl WorkerRequest for DescribeCluster {
    /// `None` if the plan has errors.
    type Response = Option<ReportAnswers>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.analysis();
        Report::with_overview(analysis, None, true).answers
    }
}

/// The maximum number of fixes that a report lists for each cluster.
const MAX_FIXES: usize = 3;

/// The fixes that a cluster's overview recommends.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct NextStep {
    /// The best fix and its main alternatives, without their plans.
    pub fixes: Shared<Fixes>,
    /// What each of them takes. There is at least one.
    pub steps: Vec<Step>,
    /// What to do without new hardware: the steps of the free fix, or what helps until the purchase.
    pub now: Vec<String>,
}

/// What one fix takes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Step {
    pub title: String,
    /// What it buys or changes, by which a decision refers to it.
    pub identity: String,
    /// Whether every check passes afterward, without an assumption.
    pub is_complete: bool,
    /// Whether it is expected to suffice.
    pub recovers: bool,
    /// Its words as a choice, with its result.
    pub choice: ChoiceText,
    /// What it buys.
    pub items: Vec<Item>,
    /// Every move in order, if the fix only summarizes them.
    pub moves: Option<Shared<Table>>,
}

/// Finds the next step for the plan of one cluster.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct FindNextStep;

impl WorkerRequest for FindNextStep {
    const IS_OPTIONAL: bool = true;

    /// `None` if no fix was found.
    type Response = Option<NextStep>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        NextStep::new(cache.analysis())
    }
}

impl NextStep {
    /// `None` if the plan needs no fix, or none was found.
    pub fn new(analysis: &Analysis) -> Option<NextStep> {
        let advice = analysis.next_actions(&mut |_| {})?;
        let (current, overview) = (analysis.plan(), analysis.overview()?);
        let mut fixes = Fixes::new(current, advice, MAX_FIXES).with_choices(analysis);
        fixes.options.first().filter(|best| !best.is_optional)?;
        let has_free_fix =
            overview.second_plan().is_some_and(|second| second.condition().is_none());
        let steps = fixes.options.iter_mut().zip(&advice.actions).map(|(fix, action)| {
            let proposed = fix.plan.take();
            let moves = proposed.as_deref().filter(|_| fix.change.is_unordered);
            let items = fix_items(action, overview);
            Step {
                title: fix.change.title.clone(),
                identity: fix_identity(action, &items),
                is_complete: fix.status.recovers() && (proposed.is_some() || has_free_fix),
                recovers: fix.status.recovers(),
                choice: ChoiceText::new(action, overview),
                items,
                moves: moves.and_then(|proposed| move_table(current, proposed)).map(Shared::new),
            }
        });
        let steps = Vec::from_iter(steps);
        if let Some(table) = &mut fixes.choices {
            // The table has every fix that the user can decide on.
            let offered = steps.iter().rposition(|step| step.recovers).map_or(0, |last| last + 1);
            let further = steps[..offered].iter().skip(table.rows.len());
            table.rows.extend(further.map(|step| step.choice.clone()));
        }
        let now = if fixes.options[0].is_free {
            step_titles(&advice.actions[0])
        } else {
            // Moves that relieve a host or repair a rule help even if they are no fix.
            let has_moves = !overview.moves().is_empty() && overview.second_plan().is_none();
            let moves =
                has_moves.then(|| PlacementBrief::new(overview, AdviceName::Section).figure.line);
            let moves = moves.map(|sentence| sentence.trim_end_matches('.').to_owned());
            moves.into_iter().chain(meanwhile_titles(overview)).collect()
        };
        Some(NextStep { steps, now, fixes: Shared::new(fixes) })
    }
}

fn move_table(current: &Plan, proposed: &Plan) -> Option<Table> {
    let steps = ordered_moves(plan_moves(current, proposed)?)?;
    let rows = steps.into_iter().map(|row| vec![row.step, row.vm, row.from, row.to, row.downtime]);
    let caption = format!("Moves in {}, in order", current.name);
    Some(Table::new(caption, ["Step", "VM", "From", "To", "Downtime"], rows))
}

/// Assesses the clusters of an earlier export.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct RateFleet(pub Vec<Member>);

impl WorkerRequest for RateFleet {
    type Response = Fleet;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Fleet)) -> Fleet {
        let rows = self.0.into_iter().map(|member| match member.plan {
            Ok(plan) => row(&member.name, &plan),
            Err(cause) => FleetCluster::unanswered(&member.name, cause),
        });
        Fleet::new(rows.collect())
    }
}

#[cfg(test)]
pub(crate) use tests::{TWO_CLUSTERS, read_file, two_cluster_export};

#[cfg(test)]
mod tests {
    use headroom_model::base::Status;
    use headroom_text::report::fleet::Fleet;
    use test_support::wording;

    use super::{Export, FindNextStep, ImportEarlierExport, RateCluster, RateFleet};
    use crate::requests::fixes::FindFixes;
    use crate::requests::inventory::{ImportProgress, ReadFiles};
    use crate::requests::{WorkerCache, WorkerRequest, run_sync};

    pub const TWO_CLUSTERS: &str = "Cluster,Host,Memory (GiB),Cores\nA,a1,64,16\nA,a2,64,16\nB,b1,64,16\nB,b2,64,16\n\n\
                                    Cluster,VM,Memory (GiB),vCPUs,Host\nA,mail,40,2,a1\nB,web,40,2,b1\nB,files,40,2,b2\n";

    fn cache_with_file(text: &str) -> WorkerCache {
        let mut cache = WorkerCache::default();
        cache.tables.add(String::new(), text.into());
        cache
    }

    /// Reads `text` as if the user had dropped it as a file.
    pub fn read_file(text: &str) -> ImportProgress {
        let request = ReadFiles { saved_mappings: String::new(), has_user_plan: false, form: None };
        request.handle(&mut cache_with_file(text), &mut |_| {})
    }

    /// Cluster A is tight, and B is not safe.
    pub fn two_cluster_export() -> Export {
        match read_file(TWO_CLUSTERS) {
            ImportProgress::Fleet(export) | ImportProgress::Clusters(export) => export,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn clusters_are_rated_and_compared_with_an_earlier_export() {
        let _wording = wording::snapshot!();
        let members = two_cluster_export().members;
        let plans = members.iter().map(|member| member.plan.as_ref().unwrap());
        let ratings: Vec<_> = plans.map(|plan| run_sync(RateCluster, plan)).collect();
        let is_overcommitted = ratings.iter().map(|rating| rating.utilization.unwrap() > 100);
        assert_eq!(is_overcommitted.collect::<Vec<_>>(), [false, true]);
        let fleet = Fleet::new(ratings.into_iter().map(|rating| rating.row).collect());
        let actual: Vec<_> = fleet
            .clusters
            .iter()
            .map(|cluster| (cluster.name.as_str(), cluster.survives, cluster.status))
            .collect();
        assert_eq!(actual, [("B", Some(0), Status::Broken), ("A", Some(1), Status::Tight)]);
        let before = TWO_CLUSTERS.replace("B,files,40,2,b2\n", "");
        let form = String::new();
        let before =
            ImportEarlierExport { form }.handle(&mut cache_with_file(&before), &mut |_| {});
        let before = RateFleet(before.unwrap()).handle(&mut WorkerCache::default(), &mut |_| {});
        let changes = fleet.changes(&before);
        wording::check(&changes.join("\n"), &["B", "files", "40 GiB"]);
    }

    #[test]
    fn a_cluster_without_enough_memory_needs_a_purchase() {
        let plan = two_cluster_export().members[1].plan.clone().unwrap();
        let step = run_sync(FindNextStep, &plan).unwrap().steps.remove(0);
        assert!(!step.items.is_empty());
        assert_eq!(step.title, run_sync(FindFixes, &plan).options[0].change.title);
    }
}
