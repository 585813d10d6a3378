//! The JSON form of the advice: recommended actions, purchases and growth.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_analysis::advice::{self, BracketEnd, SmallestHost as Smallest};
use headroom_analysis::analysis::Analysis;
use headroom_model::model::{Plan, ProbeVm};
use headroom_model::settings::Effort;
use headroom_solver::placement::Answer;
use headroom_solver::survival::Cause;
use headroom_text::report::advice::{action_sentences, describe, describe_all};
use headroom_text::report::blocks::{Block, Row, TextSection};
use serde::Serialize;

use super::change::ClusterChange;
use super::number::Number;
use super::placement::VmSize;
use super::reason::Impossible;

/// Recommended actions, purchases and the capacity forecast.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Advice {
    /// For the failures to tolerate, and for one more.
    pub hosts_to_buy: Vec<HostsToBuy>,
    pub frontier: Option<Frontier>,
    /// `None` if the plan specifies no growth.
    pub growth: Option<Growth>,
    /// Every result as text and tables, starting with the next step.
    pub answers: Vec<Answered>,
    /// The recommended actions, the best one first. They are alternatives, and none leaves the cluster `not-safe`.
    pub actions: Vec<RecommendedAction>,
    /// `None` if no host can be powered off.
    pub power_off: Option<RecommendedAction>,
}

/// A recommended action, and the verdict that it leads to.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RecommendedAction {
    /// One sentence for each step, in their order.
    pub steps: Vec<String>,
    /// The value of `answers.summary.status` after all steps.
    pub status: &'static str,
    /// The headline after all steps, for the plan's target.
    pub headline: String,
    /// The steps in the form that a what-if reads.
    pub changes: Vec<ClusterChange>,
    /// Whether it is an improvement that the status does not need.
    pub optional: bool,
}

/// A result as text and tables.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Answered {
    /// `next`, `moves`, `start`, `balance`, `hosts`, `worth`, `off`, `frontier`, `storage`, `readiness`, `migration`
    /// or `growth`.
    pub topic: &'static str,
    /// The heading of the section.
    pub title: &'static str,
    /// The result in one sentence.
    pub headline: String,
    /// The paragraphs below the headline.
    pub notes: Vec<String>,
    pub tables: Vec<Figures>,
}

/// A table, with its column headers and rows.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Figures {
    /// The title of the table.
    pub caption: String,
    /// The column headers.
    pub heads: Vec<String>,
    /// The cells of each row, as text.
    pub rows: Vec<Vec<String>>,
}

/// What must be bought so that a number of hosts can fail.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostsToBuy {
    /// The number of failures to tolerate.
    pub failures: u32,
    /// `possible`, `impossible` or `undecided` with the present hosts.
    pub verdict: &'static str,
    /// Unless `possible`, the results for up to six of the largest host classes.
    pub classes: Vec<HostsOfClass>,
    /// The cheapest mix of two classes. It needs two priced classes, and hosts as the failure unit.
    pub cheapest: Option<CheapestHosts>,
    /// The number of classes that were left out.
    pub other_classes: Number,
    /// One additional host with the cores of the largest class, in steps of 16 GiB.
    pub smallest_host: Option<SmallestHost>,
    /// The status with the advised hosts, and with VMs moved if that helps. `None` if no hosts are advised, or they
    /// would break a check that passes now.
    pub status: Option<&'static str>,
}

/// Hosts of several classes that cost least.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct CheapestHosts {
    /// The price of all these hosts.
    pub price: Number,
    /// Whether every cheaper combination is proved insufficient.
    pub is_proved: bool,
    pub hosts: Vec<HostsAtPrice>,
}

/// Hosts of one class among them.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostsAtPrice {
    /// The memory of each host.
    pub memory_mib: Number,
    /// The physical cores of each host.
    pub cores: u32,
    /// The number to buy.
    pub hosts: u32,
    /// The price of one host.
    pub price_each: u32,
}

/// How many hosts of one class are enough.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostsOfClass {
    /// The memory of each host.
    pub memory_mib: Number,
    /// The physical cores of each host.
    pub cores: u32,
    /// A sufficient number of additional hosts. `None` if none was found.
    pub enough: Option<u32>,
    /// The fault domains for these hosts. Empty if hosts fail individually.
    pub for_fault_domains: Vec<HostsForDomain>,
    /// A number that is proved insufficient by `reason` or `lacksVotes`.
    pub too_few: Option<u32>,
    pub reason: Option<Impossible>,
    /// Whether fewer hosts have enough capacity, but would lose quorum.
    pub lacks_votes: bool,
}

/// Further hosts of one fault domain.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostsForDomain {
    /// The name of the fault domain.
    pub fault_domain: String,
    /// The number to add there.
    pub hosts: u32,
}

/// The memory that a single further host needs.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SmallestHost {
    /// The physical cores of the host.
    pub cores: u32,
    /// A sufficient size. `None` if none was found.
    pub enough_mib: Option<Number>,
    /// A size that is proved insufficient.
    pub too_little_mib: Option<Number>,
    /// Whether it is proved that no size is sufficient.
    pub no_memory_is_enough: bool,
    pub reason: Option<Impossible>,
}

/// How many VMs of two sizes fit together.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Frontier {
    /// The number of failures to tolerate.
    pub failures: u32,
    /// The size that `first` counts.
    pub first_size: VmSize,
    /// The size that `atLeast` and `atMost` count.
    pub second_size: VmSize,
    /// Empty unless the existing VMs fit.
    pub points: Vec<Point>,
}

/// How many of the first size, and how many of the second in addition.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Point {
    /// The number of VMs of the first size.
    pub first: u32,
    /// A number of the second size that fits.
    pub at_least: u32,
    /// The proved upper bound for the second size.
    pub at_most: u32,
    /// Why one more than `at_most` does not fit. `None` if it already does not fit with fewer VMs of the first size.
    pub reason: Option<Impossible>,
}

/// How long the capacity lasts.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Growth {
    /// The number of failures to tolerate.
    pub failures: u32,
    /// The growth in the number of VMs.
    pub percent_per_month: Number,
    /// Up to 120 months or 100,000 VMs.
    pub months_looked_at: u32,
    /// The last month that is proved to fit. `None`: not even now.
    pub holds_until: Option<Month>,
    /// The first month that is proved not to fit, to exceed a platform limit, or to lose quorum or storage.
    pub ends_in: Option<Month>,
    /// `None` unless the VMs are proved not to fit.
    pub reason: Option<Impossible>,
    /// The last month found in which no check fails or is worse than now, and the plan's margins hold.
    pub verified_until: Option<Month>,
    /// The status in the month `verifiedUntil`.
    pub status: Option<&'static str>,
}

/// A month from now.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Month {
    /// The number of months from now.
    pub month: u32,
    /// The number of VMs in that month.
    pub vms: Number,
}

impl Advice {
    /// The advice for a plan. It is empty if the plan has errors.
    pub fn from_plan(plan: &Plan, effort: Effort) -> Advice {
        Advice::new(&Analysis::new(plan, effort))
    }

    pub(super) fn new(analysis: &Analysis) -> Advice {
        let fixes = analysis.next_actions(&mut |_| {});
        let actions = fixes.iter().flat_map(|fixes| &fixes.actions);
        let actions = actions.map(|action| RecommendedAction {
            steps: action_sentences(action),
            status: action.then.summary.status.key(),
            headline: action.then.summary.headline.clone(),
            changes: ClusterChange::list(&action.changes()),
            optional: fixes.is_some_and(|fixes| action.is_optional(&fixes.now)),
        });
        let power_off = analysis.advice().hosts_off().and_then(|(power_off, _)| {
            let summary = power_off.then.as_ref()?.summary.clone();
            Some(RecommendedAction {
                steps: vec![describe(analysis, "off")?.headline],
                status: summary.status.key(),
                headline: summary.headline,
                changes: ClusterChange::list(&power_off.changes),
                optional: true,
            })
        });
        Advice {
            power_off,
            actions: actions.collect(),
            hosts_to_buy: analysis.advice().hosts_to_buy().iter().map(HostsToBuy::new).collect(),
            frontier: analysis.advice().frontier().map(Frontier::new),
            growth: analysis.advice().growth().map(Growth::new),
            answers: describe_all(analysis).into_iter().map(Answered::new).collect(),
        }
    }
}

impl Answered {
    fn new((topic, title, text): (&'static str, &'static str, TextSection)) -> Answered {
        let mut section = Answered {
            topic,
            title,
            headline: text.headline,
            notes: Vec::new(),
            tables: Vec::new(),
        };
        section.add_blocks(text.blocks);
        section
    }

    /// Collects the notes and tables, including nested ones. Charts are omitted, because tables
    /// have the same data.
    fn add_blocks(&mut self, blocks: Vec<Block>) {
        for block in blocks {
            match block {
                Block::Note(note) => self.notes.push(note),
                Block::Table(table) => self.tables.push(Figures {
                    rows: table.rows.iter().map(Row::texts).collect(),
                    caption: table.caption,
                    heads: table.heads,
                }),
                Block::Details(details) => self.add_blocks(details.blocks),
                Block::Picture(_) => {}
            }
        }
    }
}

/// The value at one end of a bisection's bracket, such as a host count or a month.
fn bound_value(bound: &Option<BracketEnd>) -> Option<u32> {
    bound.as_ref().map(|bound| bound.number)
}

/// The proof that the VMs do not fit at this bound, if there is one.
fn infeasibility_proof(bound: &Option<BracketEnd>) -> Option<Impossible> {
    let trial = &bound.as_ref()?.tried;
    match &trial.answer {
        Answer::Impossible(refutation) => Some(Impossible::new(&trial.cluster, refutation)),
        Answer::Placed(_) | Answer::Undecided => None,
    }
}

/// Whether the VMs fit at this bound, but the cluster lacks quorum.
fn loses_quorum(bound: &Option<BracketEnd>) -> bool {
    let trial = bound.as_ref().map(|bound| &bound.tried);
    trial.is_some_and(|trial| {
        matches!(trial.answer, Answer::Placed(_)) && trial.health().cause() == Some(Cause::Votes)
    })
}

/// The number of hosts that each fault domain gains at this bound.
fn hosts_by_domain(bound: &Option<BracketEnd>) -> Vec<HostsForDomain> {
    let domains = bound.as_ref().map_or(&[][..], |bound| &bound.tried.domains);
    let nonempty = domains.iter().filter(|(_, hosts)| *hosts > 0);
    let entries =
        nonempty.map(|(name, hosts)| HostsForDomain { fault_domain: name.clone(), hosts: *hosts });
    entries.collect()
}

fn vm_size(size: ProbeVm) -> VmSize {
    VmSize { memory_mib: Number::mib(size.memory), vcpus: size.vcpus }
}

impl HostsToBuy {
    /// The hosts to buy for a plan that has no host in service.
    pub(super) fn needed(analysis: &Analysis) -> Vec<HostsToBuy> {
        analysis.advice().hosts_needed().iter().map(HostsToBuy::new).collect()
    }

    fn new(purchases: &advice::Purchases) -> HostsToBuy {
        // `above` is the smallest host count found sufficient, and `below` the largest found
        // insufficient.
        let classes = purchases.classes.iter().map(|class| HostsOfClass {
            memory_mib: Number::mib(class.like.memory),
            cores: class.like.cores,
            enough: bound_value(&class.hosts.above),
            for_fault_domains: hosts_by_domain(&class.hosts.above),
            too_few: bound_value(&class.hosts.below),
            reason: infeasibility_proof(&class.hosts.below),
            lacks_votes: loses_quorum(&class.hosts.below),
        });
        HostsToBuy {
            failures: purchases.failures,
            verdict: match purchases.now.answer {
                // Capacity is sufficient, but storage or another check is not.
                Answer::Placed(_) if !purchases.needs_no_purchase() => "impossible",
                Answer::Placed(_) => "possible",
                Answer::Impossible(_) => "impossible",
                Answer::Undecided => "undecided",
            },
            classes: classes.collect(),
            cheapest: purchases.cheapest.as_ref().map(CheapestHosts::new),
            other_classes: Number::count(purchases.other_classes as u64),
            smallest_host: purchases.smallest.as_ref().map(SmallestHost::new),
            status: purchases.outcome.as_ref().map(|(outcome, _)| outcome.summary.status.key()),
        }
    }
}

impl CheapestHosts {
    fn new(mix: &advice::Mix) -> CheapestHosts {
        let hosts = mix.hosts.iter().map(|(model, hosts)| HostsAtPrice {
            memory_mib: Number::mib(model.memory),
            cores: model.cores,
            hosts: *hosts,
            price_each: model.price.unwrap_or_default(),
        });
        CheapestHosts {
            price: Number::count(mix.price),
            is_proved: mix.is_cheapest,
            hosts: hosts.collect(),
        }
    }
}

impl SmallestHost {
    fn new(host: &Smallest) -> SmallestHost {
        let mib =
            |bound: &Option<BracketEnd>| Some(Number::mib(Smallest::memory(bound_value(bound)?)));
        SmallestHost {
            cores: host.like.cores,
            enough_mib: mib(&host.steps.above),
            too_little_mib: mib(&host.steps.below),
            no_memory_is_enough: host.is_impossible(),
            reason: infeasibility_proof(&host.steps.below),
        }
    }
}

impl Frontier {
    fn new(frontier: &advice::Frontier) -> Frontier {
        let points = frontier.points.iter().map(|point| {
            let limit = point.found.limit.as_ref();
            // The proof applies only if this point's own search produced the upper bound.
            let binding_limit = limit.filter(|_| point.found.at_most == point.at_most);
            Point {
                first: point.first,
                at_least: point.at_least,
                at_most: point.at_most,
                reason: binding_limit.map(|limit| Impossible::new(&point.base.cluster, limit)),
            }
        });
        Frontier {
            failures: frontier.failures,
            first_size: vm_size(frontier.first),
            second_size: vm_size(frontier.second),
            points: points.collect(),
        }
    }
}

impl Growth {
    fn new(growth: &advice::Growth) -> Growth {
        let month = |bound: &Option<BracketEnd>| {
            let month = bound_value(bound)?;
            Some(Month { month, vms: Number::count(growth.vms_in(month)) })
        };
        Growth {
            failures: growth.failures,
            percent_per_month: Number::percent(growth.per_month),
            months_looked_at: growth.most,
            holds_until: month(&growth.months.below),
            ends_in: month(&growth.months.above),
            reason: infeasibility_proof(&growth.months.above),
            verified_until: growth.verified.as_ref().map(|(month, _)| Month {
                month: *month,
                vms: Number::count(growth.vms_in(*month)),
            }),
            status: growth.verified.as_ref().map(|(_, outcome)| outcome.summary.status.key()),
        }
    }
}
