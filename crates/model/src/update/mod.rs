//! Updates a plan from a later input of the same cluster.
//!
//! Invariants:
//! - A field that the input does not state keeps its value.
//! - Updating twice equals updating once.
//! - A finding stays unless the input has the data to decide it.
//!
//! Groups are split into single hosts and VMs for the update, and formed again afterward.

mod changes;
mod cluster;
mod fields;
pub mod groups;
mod hosts;
mod matching;
mod notes;
mod rules;
mod stated;
mod vms;

use serde::{Deserialize, Serialize};

pub use changes::{Change, ChangeKind, KeptSettings, Subject};
pub use matching::{Match, best_matches};
pub use stated::Stated;

use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::model::Plan;
use matching::Pairs;

/// A plan after an update, and what the update did.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Update {
    /// The updated plan.
    pub plan: Plan,
    /// The differences from the earlier plan.
    pub changes: Vec<Change>,
    /// The settings of the earlier plan that the input does not state.
    pub kept: Vec<KeptSettings>,
    /// The hosts that the input's VMs run on, but that neither the input nor the plan describes.
    unlisted_hosts: Vec<String>,
}

/// Takes what `input` states, and keeps everything else of `current`.
pub fn update(current: &Plan, input: &Plan, stated: &Stated) -> Update {
    let (before, mut singles) = (groups::split(current), groups::split(input));
    let pairs = Pairs::new(&before, &singles);
    if stated.is_whole_plan {
        let changes = changes::between(&before, &singles, stated);
        return Update {
            plan: input.clone(),
            changes,
            kept: Vec::new(),
            unlisted_hosts: Vec::new(),
        };
    }
    let mut plan = before.clone();
    hosts::align_names(&mut plan, &mut singles, &pairs, stated);
    let replaced_rules = rules::prepare(&mut plan, &singles, &pairs, stated);
    cluster::update(&mut plan, &singles, stated);
    vms::update(&mut plan, &singles, &pairs, stated);
    let unlisted_hosts = hosts::update(&mut plan, &singles, &pairs, stated);
    cluster::remove_outdated_pools(&mut plan, &singles, stated);
    notes::update(&mut plan, &singles, stated, pairs.vms.contains(&None));
    rules::record_imported(&mut plan, &before, &singles, &replaced_rules);

    let changes = changes::between(&before, &plan, stated);
    let kept = changes::kept(&plan, &singles, stated);
    groups::rejoin(&mut plan, input, current);
    Update { plan, changes, kept, unlisted_hosts }
}

impl Update {
    /// Replaces the warnings of the import that the plan resolves with those about the update.
    pub fn revise_warnings(&self, problems: &mut Vec<Problem>) {
        problems.retain(|problem| self.resolved_codes().all(|code| code != problem.code.0));
        problems.extend(self.warnings());
    }

    /// The codes of import warnings about values that the plan has supplied.
    pub fn resolved_codes(&self) -> impl Iterator<Item = u16> {
        let is_guess = self.plan.import_notes.iter().any(|note| note.is_platform_guess());
        let has_sizes = self.plan.hosts.iter().all(|host| host.memory.kib() > 0 && host.cores > 0);
        (!is_guess)
            .then_some(code::ASSUMED_PLATFORM)
            .into_iter()
            .chain(has_sizes.then_some(code::UNKNOWN_SIZE))
    }

    /// The warnings about unknown hosts and overwritten settings.
    pub fn warnings(&self) -> Vec<Problem> {
        let mut problems = Vec::new();
        if !self.unlisted_hosts.is_empty() {
            let cause = format!(
                "VMs run on hosts that the plan does not have: {}.",
                changes::name_list(&self.unlisted_hosts)
            );
            problems.push(Problem::warning(
                code::UNLISTED_HOST,
                Place::Text,
                cause,
                "These VMs have no current host. Add the hosts, and update again.",
            ));
        }
        let overwritten: Vec<String> = self
            .changes
            .iter()
            .filter(|change| change.kind == ChangeKind::Overwritten)
            .map(Change::sentence)
            .collect();
        for sentences in overwritten.chunks(10).take(20) {
            let cause =
                format!("The input overwrites settings of the plan. {}", sentences.join(" "));
            problems.push(Problem::warning(
                code::OVERWRITTEN,
                Place::Text,
                cause,
                "If the earlier values are right, correct the cluster or its inventory.",
            ));
        }
        problems
    }

    /// The changed hosts and VMs in one sentence.
    pub fn summary(&self) -> String {
        changes::summary(&self.changes)
    }
}
