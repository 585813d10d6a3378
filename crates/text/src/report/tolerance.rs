//! Describes how many failures a cluster tolerates by all checks.

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::tolerance::ToleranceRow;
use headroom_model::base::Status;
use serde::{Deserialize, Serialize};

use super::FailureModel;
use super::blocks::{Cell, Row, Table};
use crate::chart::drawing::{self, BAR_HEIGHT, Tone};
use crate::chart::{AXIS_LENGTH, Drawing};

/// The count of tolerated failures, and the verdict for each number.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ToleranceText {
    /// The count with its unit, such as "2 hosts".
    pub count: String,
    /// The count as a sentence.
    pub sentence: String,
    /// The status for one failure more, with its reason unless the verdict's headline gives it.
    pub next: Option<String>,
    /// The status and the reason for each number of failures.
    pub table: Table,
}

impl ToleranceText {
    /// The exact count, with the status for each number. `None` if the plan has errors.
    pub fn new(analysis: &Analysis) -> Option<ToleranceText> {
        let (assessment, tolerance) =
            (analysis.overview()?.assessment(), analysis.overview()?.tolerance());
        let (model, count) =
            (FailureModel::from_cluster(&assessment.cluster), tolerance.count().unwrap_or(0));
        let is_unconfirmed =
            tolerance.next().is_some_and(|next| next.summary.status == SummaryStatus::Unconfirmed);
        let is_lower_bound = tolerance.next().is_some_and(|next| next.is_over_budget);
        let sentence = sentence(model, count, is_unconfirmed, is_lower_bound);
        let next = tolerance.next().filter(|next| next.to != assessment.target());
        Some(ToleranceText {
            count: model.counted(count.into()),
            sentence,
            next: next.map(|next| {
                format!("For {}, the status is {}. {}", next.to, next.summary.label, reason(next))
            }),
            table: table(model, tolerance.rows()),
        })
    }

    /// The count, followed by the status for one failure more.
    pub fn text(&self) -> String {
        match &self.next {
            Some(next) => format!("{} {next}", self.sentence),
            None => self.sentence.clone(),
        }
    }

    /// The table as a chart, with a bar for each row.
    pub fn drawing(&self) -> Drawing {
        let bar = |row: &Row| {
            let [failed, status, reason] = row.cells.as_slice() else { return None };
            let tone = match status.tone? {
                Status::Ok => Tone::Good,
                Status::Tight => Tone::Strict,
                Status::Broken => Tone::Bad,
                Status::Unknown => Tone::Open,
            };
            let mut bar = drawing::Row::new(&failed.text, &status.text, BAR_HEIGHT);
            bar.bar(tone, 0.0, AXIS_LENGTH, reason.text.clone());
            Some(bar)
        };
        Drawing {
            title: self.table.caption.clone(),
            caption: self.text(),
            rows: self.table.rows.iter().filter_map(bar).collect(),
            legend: Vec::new(),
        }
    }
}

/// States the count. The flags describe one failure more.
fn sentence(model: FailureModel, count: u32, is_unconfirmed: bool, is_lower_bound: bool) -> String {
    match count {
        0 if is_unconfirmed || is_lower_bound => {
            format!("No {} failure is confirmed to be tolerated.", model.noun(1))
        }
        0 => format!("The cluster tolerates no {} failure.", model.noun(1)),
        _ if is_lower_bound => format!("The cluster tolerates at least {}.", model.events(count)),
        _ => format!("The cluster tolerates {}.", model.events(count)),
    }
}

fn table(model: FailureModel, rows: &[ToleranceRow]) -> Table {
    let rows = rows.iter().map(|row| table_row(model, row));
    Table::new("Status by number of failures", ["Failed", "Status", "Reason"], rows)
}

fn reason(row: &ToleranceRow) -> &str {
    let summary = &row.summary;
    match summary.concerns().next() {
        Some(check) if summary.status == SummaryStatus::Unconfirmed => &check.finding,
        _ => summary.short_headline.as_ref().unwrap_or(&summary.headline),
    }
}

fn table_row(model: FailureModel, row: &ToleranceRow) -> Row {
    let highest = model.counted(row.to.into());
    let failed = if row.from < row.to { format!("{}–{highest}", row.from) } else { highest };
    Row::from(vec![
        Cell::from(failed),
        Cell::with_status(row.summary.label.clone(), row.summary.status.tone()),
        Cell::from(reason(row)),
    ])
}
