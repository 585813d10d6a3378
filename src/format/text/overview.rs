//! The one-screen overview: the status, the checks, the main answers and a chart of host load.

use super::outline::Outline;
use crate::analysis::Analysis;
use crate::assess::Answers;
use crate::assess::checks::{Summary, words};
use crate::base::Status;
use crate::base::sorting::sort_by_key;
use crate::base::words::counted;
use crate::chart::hosts::{BarState, HostBar, hosts};
use crate::report::blocks::Cell;
use crate::report::{self, levels, migration, placement};
use crate::survival::Verdict;
use crate::units::{count, significant};

/// The hosts in the chart, without details.
const MAX_BARS: usize = 3;
/// The characters of a full bar.
const BAR_WIDTH: u64 = 24;
/// The load, in percent, from which a bar has a warning color.
const HIGH_LOAD: u64 = 90;

/// Adds the status and the headline.
pub(super) fn status(page: &mut Outline, summary: &Summary) {
    let label = Cell::toned(format!("{}:", summary.label), summary.status.tone());
    page.blank();
    page.labeled(label, &summary.headline);
}

/// Adds a row for each check. A plan without VMs shows only the checks that need attention.
pub(super) fn checks(page: &mut Outline, answers: &Answers, summary: &Summary) {
    let table = report::checks_table(summary);
    let (mut rows, mut previous) = (Vec::new(), "");
    for (check, row) in summary.checks.iter().zip(table.rows) {
        let is_acceptable = check.state.is_acceptable();
        if is_acceptable && answers.cluster.vms.is_empty() {
            continue;
        }
        let reason = if check.finding == summary.headline {
            check.detail.clone()
        } else if is_acceptable && check.finding == previous {
            String::new()
        } else if is_acceptable && !page.has_details() {
            check.finding.clone()
        } else {
            check.reason()
        };
        previous = &check.finding;
        let name_and_state = row.cells.into_iter().take(2);
        rows.push(name_and_state.chain([reason.into()]).collect());
    }
    if !rows.is_empty() {
        page.columns(1, &[], &rows);
    }
}

/// Adds the main sentence of each answer.
pub(super) fn answers(page: &mut Outline, analysis: &Analysis, answers: &Answers) {
    let plan = analysis.plan();
    let failover = match answers.levels.as_slice() {
        [only] => levels::sentence(answers, only),
        all => {
            let sentences = reduced_tolerance(answers)
                .into_iter()
                .chain([levels::takeaway(answers, all)]);
            sentences.collect::<Vec<_>>().join(" ")
        }
    };
    let rows = [
        ("Failover capacity", failover),
        ("Headroom", headroom(analysis, answers).0.join(" ")),
        ("Placement", placement::placement(answers).sentence),
        ("Migration", migration::takeaway(plan, &answers.migration)),
    ];
    page.blank();
    let rows = rows.map(|(name, text)| vec![Cell::from(name), Cell::from(text)]);
    page.columns(0, &[], &rows);
}

/// The tolerated failures, if a failed check makes them fewer than capacity, quorum and storage allow.
fn reduced_tolerance(answers: &Answers) -> Option<String> {
    let tolerated = report::fleet::failures_tolerated(answers, &answers.summary())?;
    (Some(tolerated) < answers.tolerated()).then(|| {
        let failures = counted(tolerated.into(), "failure", "failures");
        format!("The cluster tolerates {failures}, because a check fails.")
    })
}

/// The sentences on how many more VMs fit, and the one on what limits that number.
pub(super) fn headroom(analysis: &Analysis, answers: &Answers) -> (Vec<String>, Option<String>) {
    let probe = report::probe(analysis.plan(), &analysis.assessment().policy);
    let text = report::headroom(answers, probe);
    let with_checks = analysis.restart_headroom();
    let with_checks = with_checks.and_then(|found| report::predicted::headroom(answers, found));
    let sentences = [text.sentence].into_iter().chain(with_checks);
    (sentences.collect(), text.limit)
}

/// Adds a bar for each of the fullest hosts after the worst failure, unless the cluster stops.
pub(super) fn host_load(page: &mut Outline, analysis: &Analysis, answers: &Answers) {
    let outcome = analysis.worst_failure();
    let Some(outcome) = outcome.filter(|one| !one.stops() && one.verdict != Verdict::Undecided)
    else {
        return;
    };
    let (plan, policy) = (analysis.plan(), &analysis.assessment().policy);
    let mut bars = hosts(plan, policy, answers, &answers.placement, Some(outcome)).bars;
    bars.retain(|bar| bar.state == BarState::Serving);
    if bars.is_empty() {
        return;
    }
    sort_by_key(&mut bars, |bar| (u64::MAX - percent(bar), bar.host));
    let all = bars.len();
    if !page.has_details() {
        bars.truncate(MAX_BARS);
    }
    let cluster = &answers.cluster;
    let mut caption = match outcome.failed.as_slice() {
        [] => "Memory load with all hosts up".to_owned(),
        failed => format!("Memory load if {}", words::failed_clause(cluster, failed)),
    };
    if !outcome.left_over.is_empty() {
        caption += ", without the VMs that do not fit";
    } else if !outcome.failed.is_empty() {
        caption += ", with the restart plan that Headroom found";
    }
    if bars.len() < all {
        caption += &format!(" (fullest {} of {} hosts)", bars.len(), count(all as u64));
    }
    let row = |bar: &HostBar| {
        let (used, capacity) = (significant(bar.used.gib()), significant(bar.room.gib()));
        vec![
            cluster.host_name(bar.host).into(),
            drawn(bar),
            format!("{:>3}%", percent(bar)).into(),
            format!("{used} of {capacity} GiB").into(),
        ]
    };
    page.heading(&caption);
    page.columns(1, &[], &bars.iter().map(row).collect::<Vec<_>>());
}

/// The share of a host's usable memory that VMs need. It is rounded up, so that an overload shows.
fn percent(bar: &HostBar) -> u64 {
    let used = bar.used.kib().saturating_mul(100);
    used.div_ceil(bar.room.kib().max(1))
}

fn drawn(bar: &HostBar) -> Cell {
    let percent = percent(bar);
    let full = percent.min(100) * BAR_WIDTH / 100;
    let tone = match percent {
        ..HIGH_LOAD => Status::Ok,
        HIGH_LOAD..=100 => Status::Tight,
        _ => Status::Broken,
    };
    let rest = "░".repeat((BAR_WIDTH - full) as usize);
    Cell::toned("█".repeat(full as usize) + &rest, tone)
}
