//! The headline and the summary cards of the fleet.

use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_model::base::words::{capitalized, counted, list, vms};
use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::choices::Choice;
use headroom_model::units::count;
use yew::prelude::*;

use super::{Page, update_table};
use crate::kit::{Icon, status_text};
use crate::state::FleetState;
use crate::state::fleet::ClusterEntry;

/// The label for the clusters with this status.
pub fn label(status: SummaryStatus) -> &'static str {
    match status {
        SummaryStatus::NotSafe => "Not safe",
        SummaryStatus::Unconfirmed => "Unconfirmed",
        SummaryStatus::Tight => "Tight",
        SummaryStatus::Safe => "Safe",
        SummaryStatus::NotApplicable => "Not rated",
    }
}

/// Renders the result for the whole fleet with its reasons, or the progress of the assessment.
pub fn headline(clusters: &FleetState) -> Html {
    let (total, pending) = (clusters.entries.len(), clusters.pending_count());
    let title = match pending {
        0 => title(clusters),
        _ => format!("Assessing {}", counted(total as u64, "cluster", "clusters")),
    };
    html! {
        <div aria-live="polite">
            <h1>{ title }</h1>
            if pending == 0 {
                <p class="soft">{ reasons(clusters) }</p>
            } else {
                <p class="state soft" aria-live="off">
                    { format!("Calculating… {} of {} done ", count((total - pending) as u64), count(total as u64)) }
                    <progress max={total.to_string()} value={(total - pending).to_string()} aria-label="Clusters assessed" />
                </p>
            }
        </div>
    }
}

/// The number of clusters with the worst status. Standalone hosts and empty clusters do not count.
pub fn title(clusters: &FleetState) -> String {
    let count_with = |status| clusters.with_status(status).count() as u64;
    let is_rated = |status| status != Some(SummaryStatus::NotApplicable);
    let entries = clusters.entries.iter();
    let total = entries.filter(|entry| is_rated(entry.status())).count() as u64;
    let mut statuses = SummaryStatus::ALL.into_iter();
    let Some(worst) = statuses.find(|status| is_rated(Some(*status)) && count_with(*status) > 0)
    else {
        return "No cluster could be rated".to_owned();
    };
    let status_text = label(worst).to_lowercase();
    match (count_with(worst), count(total)) {
        (_, _) if total == 1 => format!("The only rated cluster is {status_text}"),
        (1, total_text) => format!("1 of {total_text} clusters is {status_text}"),
        (2, _) if total == 2 => format!("Both clusters are {status_text}"),
        (affected, total_text) if affected == total => {
            format!("All {total_text} clusters are {status_text}")
        }
        (affected, total_text) => {
            format!("{} of {total_text} clusters are {status_text}", count(affected))
        }
    }
}

/// Sentences on the checks that cause the worst status, on fixes that cost nothing, and on unrated
/// entries.
pub fn reasons(clusters: &FleetState) -> String {
    let checks = causes(clusters, SummaryStatus::NotSafe, CheckState::Fail)
        .or_else(|| causes(clusters, SummaryStatus::Unconfirmed, CheckState::Unconfirmed));
    let sentences = [checks, no_cost_fixes(clusters), unrated(clusters)];
    let sentences: Vec<String> = sentences.into_iter().flatten().collect();
    if sentences.is_empty() {
        "No check fails or is unconfirmed in any cluster.".to_owned()
    } else {
        sentences.join(" ")
    }
}

/// Counts, for each check, the clusters with `status` in which it has `state`. For example, `The
/// capacity check fails in 6 clusters and the HA check in 5 clusters.`
fn causes(clusters: &FleetState, status: SummaryStatus, state: CheckState) -> Option<String> {
    let mut predicate = match state {
        CheckState::Fail => " fails",
        _ => " is unconfirmed",
    };
    let cause = |kind: &CheckKind| {
        let rows = clusters.with_status(status).filter_map(ClusterEntry::row);
        let summaries = rows.filter_map(|row| row.summary.as_ref());
        let number = summaries.filter(|summary| summary.state(*kind) == state).count() as u64;
        (number > 0).then(|| {
            // Only the first item of the list gets the predicate.
            let (check, predicate) = (kind.word().phrase, std::mem::take(&mut predicate));
            format!("the {check} check{predicate} in {}", counted(number, "cluster", "clusters"))
        })
    };
    let causes = list(CheckKind::ALL.iter().filter_map(cause), usize::MAX);
    (!causes.is_empty()).then(|| format!("{}.", capitalized(&causes)))
}

/// How many clusters at risk have a free fix without a condition.
fn no_cost_fixes(clusters: &FleetState) -> Option<String> {
    let recoveries =
        clusters.entries.iter().filter_map(|entry| entry.rating.as_ref()?.recovery.as_ref());
    let no_cost = recoveries.filter(|recovery| recovery.condition.is_none()).count() as u64;
    let clusters = counted(no_cost, "cluster", "clusters");
    (no_cost > 0).then(|| format!("In all, {clusters} can be fixed without new hardware."))
}

/// A sentence that counts the unrated entries by reason, if there are any.
fn unrated(clusters: &FleetState) -> Option<String> {
    let (mut standalone, mut empty, mut incomplete) = (0, 0, 0);
    let entries = clusters.with_status(SummaryStatus::NotApplicable);
    for row in entries.filter_map(ClusterEntry::row) {
        match (&row.summary, row.host_count) {
            (None, _) => incomplete += 1,
            (_, 1) => standalone += 1,
            _ => empty += 1,
        }
    }
    let kinds = [
        (incomplete, "incomplete cluster", "incomplete clusters"),
        (standalone, "standalone host", "standalone hosts"),
        (empty, "cluster without VMs", "clusters without VMs"),
    ];
    let kinds = kinds.into_iter().filter(|(number, ..)| *number > 0);
    let kinds = kinds.map(|(number, singular, plural)| counted(number, singular, plural));
    let kinds = list(kinds, usize::MAX);
    (!kinds.is_empty()).then(|| format!("Not rated: {kinds}."))
}

/// The sum of a value over the plans of some clusters.
pub fn total<'a>(entries: impl Iterator<Item = &'a ClusterEntry>, metric: fn(&Plan) -> u64) -> u64 {
    let plans = entries.filter_map(|entry| entry.plan.as_deref());
    plans.map(metric).sum()
}

/// A card for each status, and one for the import notes.
pub fn cards(page: Page<'_>, clusters: &FleetState) -> Html {
    let card = |status: SummaryStatus| {
        let number = clusters.with_status(status).count() as u64;
        let noun = if number == 1 { "cluster" } else { "clusters" };
        let vm_count = total(clusters.with_status(status), Plan::vm_count);
        let unit = match number {
            0 => noun.to_owned(),
            _ => format!("{noun}, {}", vms(vm_count)),
        };
        (number > 0 || status != SummaryStatus::Tight).then(|| {
            html! {
                <li class={classes!("card", (number == 0).then_some("is-zero"))}>
                    <p>{ status_text(status.tone(), label(status)) }</p>
                    <p class="big">{ count(number) }{ " " }<span>{ unit }</span></p>
                </li>
            }
        })
    };
    let statuses = SummaryStatus::ALL.into_iter();
    let statuses = statuses.filter(|status| *status != SummaryStatus::NotApplicable);
    let notes = clusters.entries.iter().flat_map(|entry| entry.findings());
    let notes = notes.count() as u64;
    html! {
        <ul class="fleet-cards" aria-label="Summary">
            { for statuses.filter_map(card) }
            <li class="card">
                <p class="inline">
                    { Icon::Report.html() }<b>{ "Import notes" }</b>
                    <button type="button" class="plain end no-print" aria-label="Review the import notes"
                        onclick={update_table(page, move |table| table.shows_notes = true)}>{ "Review" }</button>
                </p>
                <p class="big">{ count(notes) }{ " " }<span>{ if notes == 1 { "affects" } else { "affect" } }{ " a verdict" }</span></p>
            </li>
        </ul>
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::{reasons, title};
    use crate::requests::fleet::RateCluster;
    use crate::requests::fleet::{TWO_CLUSTERS, read_file};
    use crate::requests::inventory::ImportProgress;
    use crate::requests::run_sync;
    use crate::shared::Shared;
    use crate::state::FleetState;

    #[test]
    fn a_standalone_host_is_named_but_not_counted() {
        let text = TWO_CLUSTERS.replace("\n\n", "\nC,c1,64,16\n\n") + "C,solo,8,2,c1\n";
        let ImportProgress::Clusters(export) = read_file(&text) else {
            panic!("the export should import without a preview");
        };
        let mut clusters = FleetState::new(export, "", None);
        for entry in clusters.entries.iter_mut().map(Rc::make_mut) {
            entry.rating = Some(Shared::new(run_sync(RateCluster, entry.plan.as_ref().unwrap())));
        }
        assert_eq!(clusters.entries[2].rating.as_ref().unwrap().figures, ["–", "–"]);
        assert_eq!(title(&clusters), "1 of 2 clusters is not safe");
        assert_eq!(
            reasons(&clusters),
            "The capacity check fails in 1 cluster and the restart check in 1 cluster. Not rated: 1 standalone host."
        );
    }
}
