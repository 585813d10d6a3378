//! Worker requests for the clusters of an export.
//!
//! The inventory module turns the tables into plans ([`TakeEach`], [`Earlier`]). Each plan is then a
//! separate request ([`Judge`], [`Advise`]), so that workers run in parallel.

use headroom::advice::next::step::Cost;
use headroom::base::problem::Problem;
use headroom::format::export::ordered_moves;
use headroom::format::import::{
    ClusterOpened, Each, Gathered, Options, each_of, gather, open_each, plans_in,
};
use headroom::format::report::fleet::row;
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::report::fleet::{Fleet, FleetCluster};
use headroom::report::utilization::Utilization;
use headroom::units::Memory;
use headroom::validate::check;
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::kit::Shared;
use crate::report::fixes::Fixes;
use crate::state::open::Refusal;

/// An imported cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Member {
    /// The name, which is also that of its plan.
    pub name: String,
    /// The plan, or why there is none.
    pub plan: Result<Shared<Plan>, String>,
    /// What the import assumed or skipped in this cluster.
    pub remarks: Vec<String>,
    /// Whether the plan was edited after its import.
    pub is_edited: bool,
}

impl Member {
    fn new(plan: Plan, problems: &[Problem]) -> Member {
        Member {
            name: plan.name.clone(),
            plan: Ok(Shared::new(plan)),
            remarks: sentences(problems),
            is_edited: false,
        }
    }

    fn unreadable(name: String, problem: Problem) -> Member {
        Member {
            name,
            plan: Err(problem.cause),
            remarks: Vec::new(),
            is_edited: false,
        }
    }
}

fn sentences(problems: &[Problem]) -> Vec<String> {
    problems.iter().map(Problem::to_string).collect()
}

/// The clusters of an export.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Export {
    pub members: Vec<Member>,
    /// What the import assumed or skipped in all clusters.
    pub remarks: Vec<String>,
    /// The inputs of the client report.
    pub report: Vec<(String, String)>,
}

impl From<Each> for Export {
    fn from(each: Each) -> Export {
        let member = |ClusterOpened { cluster, opened }: ClusterOpened| match opened {
            Ok(mut opened) => {
                opened.plan.name = cluster.words();
                Member::new(opened.plan, &opened.problems)
            }
            Err(problem) => Member::unreadable(cluster.words(), problem),
        };
        Export {
            members: each.clusters.into_iter().map(member).collect(),
            remarks: sentences(&each.problems),
            report: Vec::new(),
        }
    }
}

/// Imports each cluster separately.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct TakeEach {
    /// The import options, as URL-encoded form fields.
    pub form: String,
}

impl Ask for TakeEach {
    /// The clusters, and the column mappings to remember.
    type Answer = Result<(Export, String), Refusal>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let options = desk.tables.options(&self.form);
        let each = desk.tables.lists.open_each(&options).map_err(Refusal::of)?;
        let remembered = Options::remembered(&self.form, &desk.tables.remembered);
        Ok((each.into(), remembered))
    }
}

/// Imports the clusters of an earlier export. The files are sent with the request.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Earlier {
    /// The options of the current export, so that both are read the same way.
    pub form: String,
}

impl Ask for Earlier {
    type Answer = Result<Vec<Member>, Refusal>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let (files, _) = desk.tables.read_files(&mut |_| {});
        let each = match plans_in(&files) {
            Some((_, texts)) => each_of(&texts),
            None => match gather(files).map_err(Refusal::of)? {
                Gathered::Plan(opened) => return Ok(vec![Member::new(opened.plan, &[])]),
                Gathered::Sources(sources) => {
                    let options = desk.tables.options(&self.form);
                    open_each(&sources, &options).map_err(Refusal::of)?
                }
            },
        };
        Ok(Export::from(each).members)
    }
}

/// The status of a cluster, and its utilization.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Rating {
    pub row: FleetCluster,
    /// The percentage of memory in use after the target failures, if any capacity remains.
    pub utilization: Option<u64>,
    /// The number of failures to tolerate.
    pub target: u32,
    /// The assumption about VMs whose host is unknown, if there are any.
    pub assumed_placement: Option<String>,
}

impl Rating {
    /// The rating of a cluster that cannot be assessed.
    pub fn unanswered(name: &str, cause: &str) -> Rating {
        Rating {
            row: FleetCluster::unanswered(name, cause.to_owned()),
            utilization: None,
            target: 1,
            assumed_placement: None,
        }
    }
}

/// Assesses the plan of one cluster.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Judge;

impl Ask for Judge {
    type Answer = Rating;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Rating)) -> Rating {
        let plan = desk.plan();
        let cluster = check(&plan).cluster;
        let cluster = cluster.as_ref();
        Rating {
            row: row(&plan.name, &plan),
            utilization: cluster.and_then(|cluster| Utilization::new(cluster).percent()),
            target: cluster.map_or(1, |cluster| cluster.failures),
            assumed_placement: cluster
                .filter(|cluster| {
                    cluster
                        .vms
                        .iter()
                        .any(|vm| vm.unit.is_some() && vm.now().is_none())
                })
                .map(|_| {
                    "VMs without a known host are assumed to be spread over the hosts.".to_owned()
                }),
        }
    }
}

/// The fixes that a report names for each cluster.
const MAX_FIXES: usize = 3;

/// The first fix that a cluster's overview recommends.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct NextStep {
    pub title: String,
    /// Whether it takes only settings and moves.
    pub is_free: bool,
    /// Whether it takes a purchase.
    pub is_purchase: bool,
    /// Whether every check passes afterward, without another import.
    pub is_complete: bool,
    /// The hosts and the installed memory that it adds.
    pub added: (u64, Memory),
    /// The fix and its main alternatives, without their plans.
    pub fixes: Shared<Fixes>,
    /// Every move in order, if the fix only summarizes them.
    pub moves: Option<Shared<Table>>,
}

/// Finds the next step for the plan of one cluster.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Advise;

impl Ask for Advise {
    const IS_OPTIONAL: bool = true;

    /// `None` if no fix was found.
    type Answer = Option<NextStep>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let analysis = desk.analysis();
        let next = analysis.next_actions(&mut |_| {})?;
        let (today, action) = (analysis.plan(), next.actions.first()?);
        let mut fixes = Fixes::new(today, next, MAX_FIXES);
        let best = fixes.options.first()?.clone();
        fixes.options.iter_mut().for_each(|fix| fix.plan = None);
        let installed = |plan: &Plan| {
            let groups = plan
                .hosts
                .iter()
                .map(|host| host.memory.times(host.count.into()));
            groups.fold(Memory::ZERO, Memory::plus)
        };
        let moves = best
            .change
            .is_unordered
            .then(|| ordered_moves(today, &action.plan));
        let moves = moves.flatten().map(|steps| {
            let rows = steps
                .into_iter()
                .map(|row| vec![row.step, row.vm, row.from, row.to, row.downtime]);
            let caption = format!("Moves in {}, in order", today.name);
            Shared::new(Table::new(
                caption,
                ["Step", "VM", "From", "To", "Downtime"],
                rows,
            ))
        });
        (!best.is_optional).then(|| NextStep {
            title: best.change.title,
            is_free: best.is_free,
            is_purchase: action.cost() == Some(Cost::Purchase),
            is_complete: best.status.recovers() && best.plan.is_some(),
            added: (
                action.plan.host_count().saturating_sub(today.host_count()),
                installed(&action.plan).minus(installed(today)),
            ),
            fixes: Shared::new(fixes),
            moves,
        })
    }
}

/// Assesses the clusters of an earlier export.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct JudgeAll(pub Vec<Member>);

impl Ask for JudgeAll {
    type Answer = Fleet;

    fn answer(self, _: &mut WorkerCache, _: &mut dyn FnMut(Fleet)) -> Fleet {
        let rows = self.0.into_iter().map(|member| match member.plan {
            Ok(plan) => row(&member.name, &plan),
            Err(cause) => FleetCluster::unanswered(&member.name, cause),
        });
        Fleet::new(rows.collect())
    }
}

#[cfg(test)]
pub(crate) use tests::{TWO_CLUSTERS, export, look};

#[cfg(test)]
mod tests {
    use headroom::base::Status;
    use headroom::report::fleet::Fleet;
    use test_support::wording;

    use super::{Advise, Earlier, Export, Judge, JudgeAll};
    use crate::ask::fixes::FindFixes;
    use crate::ask::inventory::{Look, Seen};
    use crate::ask::{Ask, WorkerCache, at_once};

    pub const TWO_CLUSTERS: &str = "Cluster,Host,Memory (GiB),Cores\nA,a1,64,16\nA,a2,64,16\nB,b1,64,16\nB,b2,64,16\n\n\
                                    Cluster,VM,Memory (GiB),vCPUs,Host\nA,mail,40,2,a1\nB,web,40,2,b1\nB,files,40,2,b2\n";

    fn with(text: &str) -> WorkerCache {
        let mut desk = WorkerCache::default();
        desk.tables.add(String::new(), text.into());
        desk
    }

    /// The result of dropping a file.
    pub fn look(text: &str) -> Seen {
        let look = Look {
            remembered: String::new(),
            has_own: false,
            form: None,
        };
        look.answer(&mut with(text), &mut |_| {})
    }

    /// Cluster A is tight, and B is not safe.
    pub fn export() -> Export {
        match look(TWO_CLUSTERS) {
            Seen::Fleet(export) | Seen::Clusters(export) => export,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn clusters_are_rated_and_compared_with_an_earlier_export() {
        let _wording = wording::snapshot!();
        let members = export().members;
        let plans = members.iter().map(|member| member.plan.as_ref().unwrap());
        let ratings: Vec<_> = plans.map(|plan| at_once(Judge, plan)).collect();
        let is_over = ratings.iter().map(|one| one.utilization.unwrap() > 100);
        assert_eq!(is_over.collect::<Vec<_>>(), [false, true]);
        let fleet = Fleet::new(ratings.into_iter().map(|one| one.row).collect());
        let found: Vec<_> = fleet
            .clusters
            .iter()
            .map(|one| (one.name.as_str(), one.survives, one.status))
            .collect();
        assert_eq!(
            found,
            [
                ("B", Some(0), Status::Broken),
                ("A", Some(1), Status::Tight)
            ]
        );
        let before = TWO_CLUSTERS.replace("B,files,40,2,b2\n", "");
        let form = String::new();
        let before = Earlier { form }.answer(&mut with(&before), &mut |_| {});
        let before = JudgeAll(before.unwrap()).answer(&mut WorkerCache::default(), &mut |_| {});
        let changes = fleet.changes(&before);
        wording::check(&changes.join("\n"), &["B", "files", "40 GiB"]);
    }

    #[test]
    fn a_cluster_without_enough_memory_needs_a_purchase() {
        let plan = export().members[1].plan.clone().unwrap();
        let step = at_once(Advise, &plan).unwrap();
        assert!(!step.is_free);
        assert_eq!(
            step.title,
            at_once(FindFixes, &plan).options[0].change.title
        );
    }
}
