//! Renders each topic of advice as a [`TextSection`]: a headline that states the result, and
//! [`blocks`](super::blocks) with the evidence.

mod balance;
mod choices;
pub mod condition;
mod drawback;
mod effect;
pub mod fix_summary;
mod fix_text;
mod fixes;
mod frontier;
mod grounds;
mod growth;
mod hosts;
mod meanwhile;
mod migrations;
mod move_steps;
mod outcome;

mod platforms;
mod power_off;
mod side_effects;
mod start;
mod steps;
mod titles;

mod spare_value;

use headroom_analysis::advice::RecommendedActions;
use headroom_analysis::analysis::Analysis;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::validate::check;

use super::FailureModel;
use super::blocks::{Block, Cell, Details, Row, TextSection};
use super::caveats::with_caveat;
use super::operations;
use super::rules::rules as describe_rules;
use super::{readiness, storage};

pub use super::proposal::{balancer_instruction, moves_with_status};
pub use choices::{ChoiceText, ChoicesText};
pub use effect::effect;
pub(super) use fix_text::ordered_steps;
pub use fix_text::{
    FixStep, FixText, free_steps_title, sentences as action_sentences, step_titles,
    title as action_title,
};
pub(super) use fixes::{ADD_A_HOST, COMPLETE_INVENTORY};
pub use fixes::{confirmations, numbered_fixes, recommendations};
pub(super) use fixes::{status_after, with_status as action_with_status};
pub use frontier::frontier;
pub use growth::growth;
pub use hosts::{describe_needed, hosts, needed};
pub use meanwhile::{MEANWHILE, meanwhile, meanwhile_titles};
pub use platforms::platforms;
pub(super) use steps::Source;
pub(super) use steps::describe_purchase;
pub(super) use steps::raised_vms;
pub(super) use steps::staying_down;

/// Topics that have their own options, and that [`all`] therefore omits.
pub const STANDALONE_TOPICS: [&str; 5] = ["rules", "platforms", "night", "outage", "year"];

/// Like [`describe_all`], but analyzes the plan first.
pub fn all(plan: &Plan, effort: Effort) -> Vec<(&'static str, &'static str, TextSection)> {
    describe_all(&Analysis::new(plan, effort))
}

/// Returns the (key, title, text) of each applicable topic, except the [`STANDALONE_TOPICS`].
pub fn describe_all(analysis: &Analysis) -> Vec<(&'static str, &'static str, TextSection)> {
    let topics = topics(analysis.plan()).into_iter();
    let topics = topics.filter(|(topic, _)| !STANDALONE_TOPICS.contains(topic));
    let sections =
        topics.filter_map(|(topic, title)| Some((topic, title, describe(analysis, topic)?)));
    sections.collect()
}

/// The key and the title of each topic that applies to a plan.
pub fn topics(plan: &Plan) -> Vec<(&'static str, &'static str)> {
    let mut topics = vec![("next", "Next steps")];
    if plan.vms.iter().any(|vm| !vm.current_hosts.is_empty()) {
        topics.push(("moves", "Fewest moves"));
        topics.push(("start", "Best host for a new VM"));
        topics.push(("balance", "Load balancing"));
    }
    topics.extend([
        ("hosts", "Hosts to buy"),
        ("worth", "Value of a spare host"),
        ("off", "Hosts to power off"),
        ("frontier", "Headroom for two VM sizes"),
        ("rules", "Vendor admission rules"),
        ("platforms", "Other platforms"),
        ("storage", "Storage"),
        ("readiness", "HA readiness checks"),
        ("migration", "Migration details"),
    ]);
    topics.extend(operations::TOPICS);
    if plan.growth_per_month.is_some() {
        topics.push(("growth", "Capacity forecast"));
    }
    topics
}

/// Describes a topic, given by its key. `None` if the plan has errors, if there is no such topic, or if the topic needs
/// the current hosts of VMs and the plan lacks them.
///
/// ```
/// use headroom_text::report::advice::advice;
/// use headroom::settings::Effort;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// let section = advice(&plan, "night", Effort::THOROUGH).ok_or("no such topic")?;
/// println!("{}", section.headline);
/// # Ok::<(), &str>(())
/// ```
pub fn advice(plan: &Plan, topic: &str, effort: Effort) -> Option<TextSection> {
    describe(&Analysis::new(plan, effort), topic)
}

/// Describes one of the [`topics`]. `None` if the plan has errors, or there is no such topic.
pub fn describe(analysis: &Analysis, topic: &str) -> Option<TextSection> {
    let plan = analysis.plan();
    match topic {
        "next" => describe_next(analysis, &mut |_| {}),
        "hosts" => {
            let purchases = analysis.advice().hosts_to_buy();
            (!purchases.is_empty()).then(|| hosts(FailureModel::from_plan(plan), purchases))
        }
        "runway" => describe_runway(analysis),
        "rules" => Some(describe_rules(
            plan,
            analysis.overview()?.capacity_levels(),
            analysis.vendor_rules(),
        )),
        "platforms" => platforms(analysis, true),
        "frontier" => {
            let combinations = analysis.advice().frontier()?;
            let mut points = combinations.points.iter();
            let promises_capacity = points.any(|point| point.first.max(point.at_most) > 0);
            add_capacity_caveat(
                plan,
                frontier(FailureModel::from_plan(plan), combinations),
                promises_capacity,
            )
        }
        "balance" => Some(balance::balance(analysis.advice().balance()?)),
        "off" => {
            let (power_off, obstacle) = analysis.advice().hosts_off()?;
            Some(power_off::power_off(plan, power_off, obstacle.as_ref()))
        }
        "worth" => Some(spare_value::spare_value(plan, analysis.advice().spare_cost_benefit()?)),
        "growth" => {
            let forecast = analysis.advice().growth()?;
            let text = growth(
                FailureModel::from_plan(plan),
                forecast,
                analysis.advice().growth_alternatives(),
            );
            add_capacity_caveat(plan, text, forecast.months.below.is_some())
        }
        "moves" => moves_section(analysis),
        "start" => Some(start::start(analysis.advice().starts()?)),
        "readiness" => analysis.overview().map(|_| readiness::describe(analysis)),
        "storage" => Some(storage::storage(&check(plan).cluster?)),
        "migration" => migrations::migrations(plan),
        other => operations::describe(analysis, other),
    }
}

/// The topic `runway` alone, for callers that must not link the code of the other topics.
pub fn describe_runway(analysis: &Analysis) -> Option<TextSection> {
    let (plan, forecast) = (analysis.plan(), analysis.advice().growth()?);
    let text = TextSection::new(growth::headline(FailureModel::from_plan(plan), forecast), []);
    add_capacity_caveat(plan, text, forecast.months.below.is_some())
}

/// Describes the recommended actions. During the search, `progress` receives the partial list.
pub fn describe_next(
    analysis: &Analysis,
    progress: &mut dyn FnMut(TextSection),
) -> Option<TextSection> {
    let mut progress = |partial: &RecommendedActions| {
        fixes::describe_partial(partial).into_iter().for_each(&mut *progress)
    };
    Some(recommendations(analysis.next_actions(&mut progress)?))
}

/// Adds the quorum and storage caveat to a headline that promises capacity.
fn add_capacity_caveat(
    plan: &Plan,
    text: TextSection,
    promises_capacity: bool,
) -> Option<TextSection> {
    if !promises_capacity {
        return Some(text);
    }
    let cluster = check(plan).cluster?;
    Some(TextSection { headline: with_caveat(text.headline, &cluster, cluster.failures), ..text })
}

/// Describes the fewest moves.
fn moves_section(analysis: &Analysis) -> Option<TextSection> {
    let text = moves_with_status(analysis)?;
    let table = text.table();
    let notes = text.why.into_iter().chain(text.times).chain(text.notes);
    let mut section = TextSection::new(text.headline, notes);
    section.blocks.splice(0..0, table);

    Some(section)
}

/// A table row with `reason` as expandable details, unless that is empty.
fn row_with_reason(cells: Vec<String>, summary: &str, reason: String) -> Row {
    Row {
        details: (!reason.is_empty())
            .then(|| Details { summary: summary.to_owned(), blocks: vec![Block::Note(reason)] }),
        ..Row::from(cells.into_iter().map(Cell::from).collect::<Vec<Cell>>())
    }
}

/// A note on method or assumptions, which is shown only on request.
pub(super) fn method_note(text: impl Into<String>) -> Block {
    Block::details("Method and assumptions", vec![Block::Note(text.into())])
}
