//! Text for the readiness checks: a summary, the failed checks and a table for each level.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::readiness::{Finding, Level, Severity, State, unknown_codes};
use headroom_model::base::Status;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::{counted, list};
use headroom_model::model::Plan;
use headroom_model::units::count;

use super::blocks::{Block, Cell, Details, Row, Table, TextSection};
use super::services::describe_services;
use crate::report::input::InputPlace;

/// Describes the results of all readiness checks.
pub fn describe(analysis: &Analysis) -> TextSection {
    let (plan, findings) = (analysis.plan(), by_severity(analysis));
    let count_where = |predicate: fn(&State) -> bool| {
        findings.iter().filter(|finding| predicate(&finding.state)).count() as u64
    };
    let failed = count_where(|state| *state == State::Missing);
    let accepted = count_where(|state| matches!(state, State::Accepted(_)));
    let unanswered = count_where(|state| *state == State::NotTold);
    let passed = count_where(|state| *state == State::Met);
    let mut headline = format!(
        "Readiness checks: {} passed, {} failed, {} unanswered.",
        count(passed),
        count(failed),
        count(unanswered),
    );
    if accepted > 0 {
        headline += &format!(" {} accepted.", counted(accepted, "risk is", "risks are"));
    }
    let mut blocks: Vec<Block> =
        top_priority_note(plan, &findings).map(Block::Note).into_iter().collect();
    blocks.extend(unknown_codes_note(plan).map(Block::Note));
    blocks.push(Block::Table(scorecard(&findings)));
    blocks.extend(failed_checks_table(plan, &findings).map(Block::Table));
    blocks.extend(describe_services(analysis).map(Block::Table));
    blocks.extend(Level::ALL.map(|level| Block::Table(level_table(plan, &findings, level))));
    TextSection { headline, blocks }
}

/// The failed checks and accepted risks, for a report.
pub(super) fn risks(analysis: &Analysis) -> Vec<Block> {
    let (plan, findings) = (analysis.plan(), by_severity(analysis));
    let is_risk = |finding: &&Finding| matches!(finding.state, State::Missing | State::Accepted(_));
    let risks = findings.iter().filter(is_risk);
    let rows: Vec<Row> = risks.map(|finding| risk_row(plan, finding)).collect();
    let unanswered = findings.iter().filter(|finding| finding.state == State::NotTold);
    let unanswered: Vec<&str> = unanswered.map(|finding| finding.check.code).collect();
    let mut blocks = vec![Block::Note(match unanswered.len() as u64 {
        0 => "All readiness checks are answered.".to_owned(),
        unanswered_count => format!(
            "{} unanswered: {}.",
            counted(unanswered_count, "readiness check is", "readiness checks are"),
            list(&unanswered, unanswered.len())
        ),
    })];
    blocks.push(Block::Table(scorecard(&findings)));
    blocks.extend(unknown_codes_note(plan).map(Block::Note));
    blocks.extend(describe_services(analysis).map(Block::Table));
    if !rows.is_empty() {
        let caption = "Failed checks and accepted risks";
        blocks.push(Block::Table(Table::new(caption, RISK_HEADERS, rows)));
    }
    blocks
}

/// All findings, by severity and then by code.
fn by_severity(analysis: &Analysis) -> Vec<Finding> {
    let mut findings = analysis.readiness().to_vec();
    let code_number =
        |code: &str| code.get(1..).and_then(|code_number| code_number.parse::<u32>().ok());
    sort_by_key(&mut findings, |finding| {
        let code = finding.check.code;
        let severity = finding.check.severity;
        (severity, code.chars().next(), code_number(code))
    });
    findings
}

/// The failed checks of all levels, with their fixes.
fn failed_checks_table(plan: &Plan, findings: &[Finding]) -> Option<Table> {
    let failed = findings.iter().filter(|finding| finding.state == State::Missing);
    let rows = failed.map(|finding| Row {
        input: finding.place.as_ref().and_then(InputPlace::from_place),
        ..Row::from(vec![
            Cell::from(finding.check.code),
            state(&finding.state, finding.check.severity),
            Cell::from(finding.check.title),
            Cell::from(finding.found.as_str()),
            Cell::from(finding.check.remedy_on(plan.platform)),
        ])
    });
    let headers = ["Code", "Severity", "Requirement", "Finding", "Fix"];
    let table = Table::new("Failed checks, most severe first", headers, rows);
    (!table.rows.is_empty()).then_some(table)
}

/// The most severe failed check, with its risk and fix.
fn top_priority_note(plan: &Plan, findings: &[Finding]) -> Option<String> {
    let mut findings = findings.iter();
    let most_severe = findings.find(|finding| finding.state == State::Missing)?;
    let check = &most_severe.check;
    Some(format!("Fix {} first. {} {}", check.code, check.why, check.remedy_on(plan.platform)))
}

/// A note about answers that match no check.
fn unknown_codes_note(plan: &Plan) -> Option<String> {
    let codes = unknown_codes(plan);
    (!codes.is_empty()).then(|| {
        format!(
            "The plan has answers for unknown checks ({}), which are ignored. Compare them with \
             the codes below.",
            list(codes, 6)
        )
    })
}

/// The number of checks in each state, by area.
pub(crate) fn scorecard(findings: &[Finding]) -> Table {
    const SCORECARD_HEADERS: [&str; 5] = ["Area", "Passed", "Failed", "Accepted", "Unanswered"];
    let rows = Level::ALL.into_iter().map(|level| {
        let count_where = |predicate: fn(&State) -> bool| {
            let in_level = findings.iter().filter(|finding| finding.level == level);
            in_level.filter(|finding| predicate(&finding.state)).count() as u64
        };
        let failed = count_where(|state| *state == State::Missing);
        Row::from(vec![
            Cell::from(level.name()),
            Cell::from(count(count_where(|state| *state == State::Met))),
            match failed {
                0 => Cell::from(count(0)),
                failed => Cell::with_status(count(failed), Status::Broken),
            },
            Cell::from(count(count_where(|state| matches!(state, State::Accepted(_))))),
            Cell::from(count(count_where(|state| *state == State::NotTold))),
        ])
    });
    Table::new("Results by area", SCORECARD_HEADERS, rows)
}

fn level_table(plan: &Plan, findings: &[Finding], level: Level) -> Table {
    let rows = findings.iter().filter(|finding| finding.level == level);
    let rows = rows.map(|finding| row(plan, finding));
    Table::new(level.name(), HEADERS, rows)
}

const HEADERS: [&str; 4] = ["Code", "Requirement", "Result", "Finding"];
const RISK_HEADERS: [&str; 5] = ["Code", "Requirement", "Result", "Finding", "Fix"];

/// A finding with a link to its input. The risk, the fix and the source are in the row's details.
fn row(plan: &Plan, finding: &Finding) -> Row {
    let check = &finding.check;
    let notes = [
        check.why.to_owned(),
        check.remedy_on(plan.platform).to_owned(),
        format!("Source: {}.", check.source),
    ];
    Row {
        input: finding.place.as_ref().and_then(InputPlace::from_place),
        details: Some(Details {
            summary: "Risk and fix".to_owned(),
            blocks: notes.map(Block::Note).into(),
        }),
        ..Row::from(cells(finding))
    }
}

/// A finding with its fix, for a printed report.
fn risk_row(plan: &Plan, finding: &Finding) -> Row {
    let mut cells = cells(finding);
    cells.push(Cell::from(finding.check.remedy_on(plan.platform)));
    Row { input: finding.place.as_ref().and_then(InputPlace::from_place), ..Row::from(cells) }
}

fn cells(finding: &Finding) -> Vec<Cell> {
    let check = &finding.check;
    let detail = match &finding.state {
        State::Accepted(reason) => format!("accepted: {reason}"),
        _ => finding.found.clone(),
    };
    vec![
        Cell::from(check.code),
        Cell::from(check.title),
        state(&finding.state, check.severity),
        Cell::from(detail),
    ]
}

fn state(state: &State, severity: Severity) -> Cell {
    match (state, severity) {
        (State::Met, _) => Cell::with_status("passed", Status::Ok),
        (State::Missing, Severity::Error) => Cell::with_status("error", Status::Broken),
        (State::Missing, Severity::Warning) => Cell::with_status("warning", Status::Tight),
        (State::Missing, Severity::Advice) => Cell::with_status("advice", Status::Tight),
        (State::Accepted(_), _) => Cell::with_status("accepted", Status::Tight),
        (State::NotTold, _) => Cell::with_status("unanswered", Status::Unknown),
    }
}
