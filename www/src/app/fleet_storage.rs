//! Keeps the fleet in session storage, and restores it after a reload.
//!
//! One entry holds the plans as a fleet file. A second one has a line for each fact that such a file
//! lacks: `open 3`, `edited 3`, `remark 3 TEXT`, or `remark all TEXT`.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::answering::Same;
use crate::ask::fleet::{Export, Member, ResumeFleet, ToFleetFile};
use crate::browser::storage::{InTab, in_tab, is_replaced_by_other_tab, keep_in_tab};
use crate::browser::worker;
use crate::kit::Shared;
use crate::state::fleet::Entry;
use crate::state::{Action, Clusters, FleetAction, Model};

/// The delay before saving, in milliseconds, which lets the view request its results first.
const DELAY: u32 = 100;

/// Restores the fleet once, and saves it after each change.
#[hook]
pub fn use_fleet_storage(model: &Model, dispatch: &Callback<Action>) {
    let dispatch = dispatch.reform(Action::Fleet);
    let own = model.own().0.clone();
    use_effect_with((), move |()| resume(dispatch, own.name.clone()));
    let clusters = model.clusters.clone();
    let clusters = clusters.filter(|clusters| !clusters.entries.is_empty());
    // The open cluster is autosaved as the user's plan, so its edits count only once it is left.
    let is_listed = model.look.view == "clusters";
    let state = clusters.as_ref().map(|clusters| {
        let entries = clusters.entries.iter().enumerate();
        let entries = entries.map(|(index, entry)| {
            let is_saved = is_listed || clusters.open != Some(index);
            let plan = entry.plan.clone().filter(|_| is_saved).map(Same);
            (plan, entry.name.clone(), entry.is_edited())
        });
        (clusters.open, entries.collect::<Vec<_>>())
    });
    use_effect_with(state, move |_| {
        // Dropped by the next change, which makes this text obsolete.
        let is_wanted = Rc::new(());
        let wanted = Rc::downgrade(&is_wanted);
        let save = move |clusters: Clusters| {
            let plans = clusters.entries.iter().filter_map(|one| one.plan.clone());
            let request = ToFleetFile(plans.map(Shared).collect());
            worker::ask(request, None, move |text| {
                if let Some((text, _)) = text.zip(wanted.upgrade()) {
                    let what = clusters.what.replace('\n', " ");
                    keep_in_tab(InTab::Clusters, &format!("{what}\n{text}"));
                    keep_in_tab(InTab::ClusterFacts, &write_facts(&clusters));
                }
            });
        };
        let timer = clusters.map(|clusters| Timeout::new(DELAY, move || save(clusters)));
        move || drop((timer, is_wanted))
    });
}

fn resume(dispatch: Callback<FleetAction>, own_name: String) {
    let stored = in_tab(InTab::Clusters).unwrap_or_default();
    let Some((what, text)) = stored.split_once('\n') else {
        return;
    };
    let what = what.to_owned();
    let facts = in_tab(InTab::ClusterFacts);
    dispatch.emit(FleetAction::Resuming(what.clone()));
    worker::ask(ResumeFleet(text.to_owned()), None, move |members| {
        let members = members.unwrap_or_default();
        // Earlier releases stored no facts, so only the name identifies the open cluster.
        let namesake = members.iter().position(|member| member.name == own_name);
        let facts = facts.or_else(|| namesake.map(|index| format!("open {index}")));
        let mut clusters = with_facts(members, &what, &facts.unwrap_or_default());
        if is_replaced_by_other_tab() {
            clusters.open = None;
        }
        dispatch.emit(FleetAction::Resumed(clusters));
    });
}

fn write_facts(clusters: &Clusters) -> String {
    let remark = |of: &str, text: &String| format!("remark {of} {}", text.replace('\n', " "));
    let common = clusters.remarks.iter().map(|text| remark("all", text));
    let mut lines: Vec<String> = common.collect();
    // Clusters without a plan are not stored, so the indices may differ.
    let entries = clusters.entries.iter().enumerate();
    let stored = entries.filter(|(_, entry)| entry.plan.is_some());
    for (at, (index, entry)) in stored.enumerate() {
        lines.extend((clusters.open == Some(index)).then(|| format!("open {at}")));
        lines.extend(entry.is_edited().then(|| format!("edited {at}")));
        let of = at.to_string();
        lines.extend(entry.remarks.iter().map(|text| remark(&of, text)));
    }
    lines.join("\n")
}

fn with_facts(members: Vec<Member>, what: &str, facts: &str) -> Clusters {
    let remarks = Vec::new();
    let mut clusters = Clusters::new(Export { members, remarks }, what, None);
    for line in facts.lines() {
        let mut parts = line.splitn(3, ' ');
        let (fact, index) = (parts.next(), parts.next().and_then(|at| at.parse().ok()));
        let text = parts.next().unwrap_or_default().to_owned();
        let entry = index.and_then(|at: usize| clusters.entries.get_mut(at));
        match (fact, entry.map(Rc::<Entry>::make_mut)) {
            (Some("open"), Some(_)) => clusters.open = index,
            (Some("edited"), Some(entry)) => entry.imported = None,
            (Some("remark"), Some(entry)) => entry.remarks.push(text),
            (Some("remark"), None) => Rc::make_mut(&mut clusters.remarks.0).push(text),
            _ => {}
        }
    }
    clusters
}

#[cfg(test)]
mod tests {
    use super::{with_facts, write_facts};
    use crate::ask::fleet::export;

    #[test]
    fn facts_survive_a_reload_and_unknown_lines_are_ignored() {
        let mut members = export().members;
        members.iter_mut().for_each(|one| one.remarks.clear());
        let facts = "remark all Two sheets are skipped.\nedited 0\nopen 1\nremark 1 HA is off.";
        let clusters = with_facts(members, "", &format!("{facts}\nopen 7\nother\n"));
        assert_eq!(clusters.open, Some(1));
        assert_eq!(write_facts(&clusters), facts);
    }
}
