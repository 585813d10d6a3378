//! The headline and the summary cards of the fleet.

use headroom::base::words::{capitalised, counted, list, verb, vms};
use headroom::model::{CheckKind, Plan};
use headroom::settings::choices::Choice;
use headroom::units::count;
use headroom::{CheckState, SummaryStatus};
use yew::prelude::*;

use super::{Page, change};
use crate::kit::{Icon, toned};
use crate::state::Clusters;
use crate::state::fleet::{Advice, Entry};

/// The name of a group of clusters.
pub fn label(status: SummaryStatus) -> &'static str {
    match status {
        SummaryStatus::NotSafe => "Not safe",
        SummaryStatus::Unconfirmed => "Unconfirmed",
        SummaryStatus::Tight => "Tight",
        SummaryStatus::Safe => "Safe",
        SummaryStatus::NotApplicable => "Not rated",
    }
}

/// The answer for the whole fleet with its reasons, or the progress.
pub fn headline(clusters: &Clusters) -> Html {
    let (all, pending) = (clusters.entries.len(), clusters.pending());
    let title = match pending {
        0 => title(clusters),
        _ => format!("Assessing {}", counted(all as u64, "cluster", "clusters")),
    };
    html! {
        <div aria-live="polite">
            <h1>{ title }</h1>
            if pending == 0 {
                <p class="soft">{ reasons(clusters) }</p>
            } else {
                <p class="state soft" aria-live="off">
                    { format!("Calculating… {} of {} done ", count((all - pending) as u64), count(all as u64)) }
                    <progress max={all.to_string()} value={(all - pending).to_string()} aria-label="Clusters assessed" />
                </p>
            }
        </div>
    }
}

/// The number of clusters with the worst status. Standalone hosts and empty clusters do not count.
pub fn title(clusters: &Clusters) -> String {
    let number = |status| clusters.with_status(status).count() as u64;
    let is_rated = |status| status != Some(SummaryStatus::NotApplicable);
    let entries = clusters.entries.iter();
    let total = entries.filter(|entry| is_rated(entry.status())).count() as u64;
    let mut statuses = SummaryStatus::ALL.into_iter();
    let Some(worst) = statuses.find(|status| is_rated(Some(*status)) && number(*status) > 0) else {
        return "No cluster could be rated".to_owned();
    };
    let word = label(worst).to_lowercase();
    match (number(worst), count(total)) {
        (_, _) if total == 1 => format!("The only rated cluster is {word}"),
        (1, total) => format!("1 of {total} clusters is {word}"),
        (2, _) if total == 2 => format!("Both clusters are {word}"),
        (some, all) if some == total => format!("All {all} clusters are {word}"),
        (some, all) => format!("{} of {all} clusters are {word}", count(some)),
    }
}

/// The checks behind the worst status, and the entries that have none.
pub fn reasons(clusters: &Clusters) -> String {
    let checks = causes(clusters, SummaryStatus::NotSafe, CheckState::Fail).or_else(|| {
        causes(
            clusters,
            SummaryStatus::Unconfirmed,
            CheckState::Unconfirmed,
        )
    });
    let sentences = [checks, free_fixes(clusters), unrated(clusters)];
    let sentences: Vec<String> = sentences.into_iter().flatten().collect();
    if sentences.is_empty() {
        "No check fails or is unconfirmed in any cluster.".to_owned()
    } else {
        sentences.join(" ")
    }
}

/// For example, `The capacity check fails in 6 and the HA check in 5.`
fn causes(clusters: &Clusters, status: SummaryStatus, state: CheckState) -> Option<String> {
    let mut result = match state {
        CheckState::Fail => " fails",
        _ => " is unconfirmed",
    };
    let cause = |kind: &CheckKind| {
        let rows = clusters.with_status(status).filter_map(Entry::row);
        let summaries = rows.filter_map(|row| row.summary.as_ref());
        let number = summaries.filter(|one| one.state(*kind) == state).count() as u64;
        (number > 0).then(|| {
            let (check, result) = (kind.word().phrase, std::mem::take(&mut result));
            format!("the {check} check{result} in {}", count(number))
        })
    };
    let causes = list(CheckKind::ALL.iter().filter_map(cause), usize::MAX);
    (!causes.is_empty()).then(|| format!("{}.", capitalised(&causes)))
}

/// How many unsafe clusters need only settings and moves, once all have their next step.
fn free_fixes(clusters: &Clusters) -> Option<String> {
    let mut free = 0;
    for entry in clusters.with_status(SummaryStatus::NotSafe) {
        match &entry.advice {
            Advice::Pending => return None,
            Advice::Fix(step) if step.is_free => free += 1,
            Advice::Fix(_) | Advice::NoFix => {}
        }
    }
    let (number, need) = (count(free), verb(free, "need"));
    (free > 0).then(|| format!("Of these, {number} {need} only settings or VM moves."))
}

fn unrated(clusters: &Clusters) -> Option<String> {
    let (mut standalone, mut empty, mut unanswered) = (0, 0, 0);
    let entries = clusters.with_status(SummaryStatus::NotApplicable);
    for row in entries.filter_map(Entry::row) {
        match (&row.summary, row.host_count) {
            (None, _) => unanswered += 1,
            (_, 1) => standalone += 1,
            _ => empty += 1,
        }
    }
    let kinds = [
        (unanswered, "incomplete cluster", "incomplete clusters"),
        (standalone, "standalone host", "standalone hosts"),
        (empty, "cluster without VMs", "clusters without VMs"),
    ];
    let kinds = kinds.into_iter().filter(|(number, ..)| *number > 0);
    let kinds = kinds.map(|(number, one, many)| counted(number, one, many));
    let kinds = list(kinds, usize::MAX);
    (!kinds.is_empty()).then(|| format!("Not rated: {kinds}."))
}

/// The sum of a value over the plans of some clusters.
pub fn total<'a>(entries: impl Iterator<Item = &'a Entry>, of: fn(&Plan) -> u64) -> u64 {
    let plans = entries.filter_map(|entry| entry.plan.as_deref());
    plans.map(of).sum()
}

/// A card for each status, and one for the import notes.
pub fn cards(page: Page<'_>, clusters: &Clusters) -> Html {
    let card = |status: SummaryStatus| {
        let number = clusters.with_status(status).count() as u64;
        let noun = if number == 1 { "cluster" } else { "clusters" };
        let size = total(clusters.with_status(status), Plan::vm_count);
        let unit = match number {
            0 => noun.to_owned(),
            _ => format!("{noun}, {}", vms(size)),
        };
        (number > 0 || status != SummaryStatus::Tight).then(|| {
            html! {
                <li class={classes!("card", (number == 0).then_some("is-zero"))}>
                    <p>{ toned(status.tone(), label(status)) }</p>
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
                        onclick={change(page, clusters, |table| table.shows_notes = true)}>{ "Review" }</button>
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
    use crate::ask::at_once;
    use crate::ask::fleet::Judge;
    use crate::ask::fleet::{TWO_CLUSTERS, look};
    use crate::ask::inventory::Seen;
    use crate::kit::Shared;
    use crate::state::Clusters;

    #[test]
    fn a_standalone_host_is_named_but_not_counted() {
        let text = TWO_CLUSTERS.replace("\n\n", "\nC,c1,64,16\n\n") + "C,solo,8,2,c1\n";
        let Seen::Clusters(export) = look(&text) else {
            panic!("the export raises no question");
        };
        let mut clusters = Clusters::new(export, "", None);
        for entry in clusters.entries.iter_mut().map(Rc::make_mut) {
            entry.rating = Some(Shared::new(at_once(Judge, entry.plan.as_ref().unwrap())));
        }
        assert_eq!(title(&clusters), "1 of 2 clusters is not safe");
        assert_eq!(
            reasons(&clusters),
            "The capacity check fails in 1 and the restart check in 1. Not rated: 1 standalone host."
        );
    }
}
