//! What each cluster of a client report will do, and the shopping list that follows from it.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::list;
use headroom_model::units::Money;
use headroom_text::report::shopping::{ItemKind, ShoppingList};

use crate::report::decisions::{self, CHOICE, NOTE, PRICE};
use crate::report::sizing::Part;
use crate::requests::fleet::{NextStep, Step};
use crate::requests::size::Hosts;
use crate::state::FleetState;
use crate::state::fleet::table::risk_key;
use crate::state::fleet::{ClusterEntry, FixSearch};
use crate::views::sizing::Column;

/// The label of the choice that changes and buys nothing.
pub const NO_CHANGE: &str = "No change";

/// Something that a cluster can do.
#[derive(Clone, Copy)]
pub enum Choice<'a> {
    /// The fix at this position.
    Fix(usize, &'a Step),
    /// A replacement option, with its result for the cluster.
    Option(&'a Column, &'a Part),
    NoChange,
}

impl Choice<'_> {
    /// The wording by which it is saved. It has no number, which would pass on to another option.
    pub fn key(self) -> String {
        match self {
            Choice::Fix(_, step) => step.title.clone(),
            Choice::Option(column, _) if column.is_named => column.name.clone(),
            Choice::Option(column, _) => description(column),
            Choice::NoChange => NO_CHANGE.to_owned(),
        }
    }

    /// Its name in a list.
    pub fn label(self) -> String {
        match self {
            Choice::Option(column, _) => format!("{}: {}", column.name, description(column)),
            _ => self.key(),
        }
    }

    /// The sentences for the table of clusters.
    pub fn sentences(self) -> String {
        let (column, Part { row, fix, items }) = match self {
            Choice::Option(column, part) => (column, part),
            Choice::Fix(_, step) if step.is_complete || step.choice.to_confirm.is_some() => {
                return format!("{}. {}", step.title, step.choice.outcome());
            }
            _ => return format!("{}.", self.key()),
        };
        let start = format!("{}. {} on {}.", column.name, platform(column), row.hardware);
        match fix {
            Some(fix) => {
                let has_witness = items.iter().any(|item| item.kind == ItemKind::Witness);
                let witness = if has_witness {
                    " It needs the witness or quorum device in the shopping list."
                } else {
                    ""
                };
                format!(
                    "{start} That includes this change: {}. {}{witness}",
                    fix.title,
                    fix.outcome()
                )
            }
            None if row.status.is_some_and(SummaryStatus::recovers) => {
                format!("{start} Result: {} can fail.", row.result)
            }
            None => format!("{start} {}: {}", row.result, row.reason),
        }
    }
}

fn platform(column: &Column) -> &str {
    column
        .sizing()
        .and_then(|answer| answer.clusters.first())
        .map_or("", |plan| plan.platform_facts().name)
}

/// For example, `Proxmox VE on the same hosts`.
fn description(column: &Column) -> String {
    let (Ok(request), Some(answer)) = (&column.request, column.sizing()) else {
        return String::new();
    };
    let hosts = match request.hosts {
        Hosts::New(_) => answer.title.clone(),
        Hosts::Same => format!("{} on the same hosts", answer.title),
        _ => format!(
            "{} on {}",
            answer.title,
            answer.parts.first().map_or("", |part| &part.row.hardware)
        ),
    };
    if request.clusters.len() > 1 && !request.keeps_separate() { hosts + ", merged" } else { hosts }
}

/// The decision for one cluster.
pub struct Decision<'a> {
    pub entry: &'a ClusterEntry,
    /// Its fixes, the options with its VMs, and no change. Each has the key by which it is saved.
    pub offered: Vec<(String, Choice<'a>)>,
    /// The user's choice, or else the recommended fix. `None` if there is neither.
    pub choice: Option<Choice<'a>>,
    /// Whether the user made that choice.
    pub is_explicit: bool,
    /// A saved choice that is no longer offered.
    pub outdated: Option<&'a str>,
    pub note: &'a str,
}

impl<'a> Decision<'a> {
    fn new(entry: &'a ClusterEntry, fleet: &'a FleetState, options: &'a [Column]) -> Decision<'a> {
        let setting =
            |prefix: &str| decisions::get(&fleet.report_settings, &[prefix, &entry.name].concat());
        let steps =
            recommended_fix(entry).into_iter().flat_map(|next| next.steps.iter().enumerate());
        let fixes = steps
            .filter(|(rank, step)| *rank == 0 || step.recovers)
            .map(|(rank, step)| Choice::Fix(rank, step));
        let mut offered: Vec<(String, Choice)> = Vec::new();
        let options = options
            .iter()
            .filter_map(|column| Some(Choice::Option(column, part(column, &entry.name)?)));
        for choice in fixes.chain(options).chain([Choice::NoChange]) {
            let equal = offered.iter().filter(|(_, other)| other.key() == choice.key()).count();
            let suffix = if equal > 0 { format!(" ({})", equal + 1) } else { String::new() };
            offered.push((choice.key() + &suffix, choice));
        }
        let saved = setting(CHOICE);
        let explicit = offered.iter().find(|(key, _)| key == saved).map(|(_, choice)| *choice);
        let recommended = Some(offered[0].1).filter(|choice| matches!(choice, Choice::Fix(..)));
        Decision {
            entry,
            offered,
            choice: explicit.or(recommended),
            is_explicit: explicit.is_some(),
            outdated: Some(saved).filter(|saved| !saved.is_empty() && explicit.is_none()),
            note: setting(NOTE),
        }
    }

    /// The chosen fix with its position, unless the choice is something else.
    pub fn fix(&self) -> Option<(usize, &'a Step)> {
        match self.choice? {
            Choice::Fix(rank, step) => Some((rank, step)),
            _ => None,
        }
    }

    /// The mark for a choice that is no longer offered.
    pub fn outdated_sentence(&self) -> Option<String> {
        self.outdated.map(|choice| format!("The earlier choice “{choice}” no longer applies."))
    }
}

/// The result of an option for the cluster with this name, if it has that cluster's VMs.
fn part<'a>(column: &'a Column, cluster: &str) -> Option<&'a Part> {
    let (request, answer) = (column.request.as_ref().ok()?, column.sizing()?);
    request.clusters.iter().find(|plan| request.vms.is_none() && plan.name == cluster)?;
    answer.parts.iter().find(|part| answer.separate.is_empty() || part.row.name == cluster)
}

/// Every cluster, highest risk first.
pub fn by_risk(clusters: &FleetState) -> Vec<&ClusterEntry> {
    let mut entries: Vec<&ClusterEntry> = clusters.entries.iter().map(|entry| &**entry).collect();
    sort_by_key(&mut entries, |entry| risk_key(entry));
    entries
}

/// The recommended fix, if the cluster needs one and one was found.
pub fn recommended_fix(entry: &ClusterEntry) -> Option<&NextStep> {
    match &entry.advice {
        FixSearch::Fix(step) if entry.needs_fix() => Some(step),
        _ => None,
    }
}

/// The decision for each cluster, highest risk first. The choice of a merge applies to all its clusters.
pub fn all<'a>(fleet: &'a FleetState, options: &'a [Column]) -> Vec<Decision<'a>> {
    let mut all = Vec::from_iter(
        by_risk(fleet).into_iter().map(|entry| Decision::new(entry, fleet, options)),
    );
    let chosen = Vec::from_iter(all.iter().filter_map(|decision| decision.choice));
    for decision in all.iter_mut().filter(|decision| !decision.is_explicit) {
        let mut offered = decision.offered.iter().map(|(_, choice)| *choice);
        if let Some(merge) =
            offered.find(|own| chosen.iter().any(|other| is_same_part(*own, *other)))
        {
            (decision.choice, decision.is_explicit) = (Some(merge), true);
        }
    }
    all
}

fn is_same_part(first: Choice, second: Choice) -> bool {
    matches!((first, second), (Choice::Option(_, first), Choice::Option(_, second)) if std::ptr::eq(first, second))
}

/// What the decisions buy, at the entered prices. A merge is listed once.
pub fn shopping_list(fleet: &FleetState, decisions: &[Decision]) -> ShoppingList {
    let mut rows = Vec::new();
    for (position, decision) in decisions.iter().enumerate() {
        let Some(choice) = decision.choice else { continue };
        let shares =
            |other: &&Decision| other.choice.is_some_and(|other| is_same_part(choice, other));
        let (name, items) = match choice {
            _ if decisions[..position].iter().any(|other| shares(&other)) => continue,
            Choice::Fix(_, step) => (decision.entry.name.clone(), &step.items),
            Choice::Option(_, part) => (
                list(decisions.iter().filter(shares).map(|other| &other.entry.name), usize::MAX),
                &part.items,
            ),
            Choice::NoChange => continue,
        };
        for mut item in items.iter().cloned() {
            let entered = decisions::get(&fleet.report_settings, &[PRICE, &item.name].concat());
            if !item.is_quoted {
                item.price = Money::parse(entered).ok();
            }
            rows.push((name.clone(), item));
        }
    }
    ShoppingList(rows)
}

#[cfg(test)]
mod tests;
