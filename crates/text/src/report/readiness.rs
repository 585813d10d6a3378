//! Text for the readiness checks: a summary, the failed checks and a table for each level.

use super::blocks::{Block, Cell, Details, Row, Table, TextSection};
use super::services::describe_services;
use crate::analysis::Analysis;
use crate::assess::Answers;
use crate::base::Status;
use crate::base::sorting::sort_by_key;
use crate::base::words::{counted, list};
use crate::model::Plan;
use crate::readiness::{Finding, Level, Severity, State, unknown_codes};
use crate::report::input::InputPlace;
use crate::settings::Effort;
use crate::units::count;

/// All findings.
pub fn readiness(plan: &Plan, answers: &Answers) -> TextSection {
    describe(&Analysis::from_answers(plan, answers, Effort::QUICK))
}

pub(super) fn describe(analysis: &Analysis) -> TextSection {
    let (plan, findings) = (analysis.plan(), by_severity(analysis));
    let number =
        |is: fn(&State) -> bool| findings.iter().filter(|one| is(&one.state)).count() as u64;
    let missing = number(|state| *state == State::Missing);
    let accepted = number(|state| matches!(state, State::Accepted(_)));
    let open = number(|state| *state == State::NotTold);
    let met = number(|state| *state == State::Met);
    let mut headline = format!(
        "Readiness checks: {} passed, {} failed, {} unanswered.",
        count(met),
        count(missing),
        count(open),
    );
    if accepted > 0 {
        headline += &format!(" {} accepted.", counted(accepted, "risk is", "risks are"));
    }
    let mut blocks: Vec<Block> = first(plan, &findings)
        .map(Block::Note)
        .into_iter()
        .collect();
    blocks.extend(unknown(plan).map(Block::Note));
    blocks.push(Block::Table(scorecard(&findings)));
    blocks.extend(most_severe(plan, &findings).map(Block::Table));
    blocks.extend(describe_services(analysis).map(Block::Table));
    blocks.extend(Level::ALL.map(|level| Block::Table(of_level(plan, &findings, level))));
    TextSection { headline, blocks }
}

/// The failed checks and accepted risks, for a report.
pub(super) fn risks(analysis: &Analysis) -> Vec<Block> {
    let (plan, findings) = (analysis.plan(), by_severity(analysis));
    let is_risk = |one: &&Finding| matches!(one.state, State::Missing | State::Accepted(_));
    let risks = findings.iter().filter(is_risk);
    let rows: Vec<Row> = risks.map(|one| risk_row(plan, one)).collect();
    let open = findings.iter().filter(|one| one.state == State::NotTold);
    let open: Vec<&str> = open.map(|one| one.check.code).collect();
    let mut blocks = vec![Block::Note(match open.len() as u64 {
        0 => "All readiness checks are answered.".to_owned(),
        number => format!(
            "{} unanswered: {}.",
            counted(number, "readiness check is", "readiness checks are"),
            list(&open, open.len())
        ),
    })];
    blocks.push(Block::Table(scorecard(&findings)));
    blocks.extend(unknown(plan).map(Block::Note));
    blocks.extend(describe_services(analysis).map(Block::Table));
    if !rows.is_empty() {
        let caption = "Failed checks and accepted risks";
        blocks.push(Block::Table(Table::new(caption, RISK_HEADS, rows)));
    }
    blocks
}

/// All findings, by severity and then by code.
fn by_severity(analysis: &Analysis) -> Vec<Finding> {
    let mut findings = analysis.readiness().to_vec();
    let number = |code: &str| code.get(1..).and_then(|number| number.parse::<u32>().ok());
    sort_by_key(&mut findings, |one| {
        let code = one.check.code;
        let severity = one.check.severity;
        (severity, code.chars().next(), number(code))
    });
    findings
}

/// The failed checks of all levels, with their fixes.
fn most_severe(plan: &Plan, findings: &[Finding]) -> Option<Table> {
    let missing = findings.iter().filter(|one| one.state == State::Missing);
    let rows = missing.map(|one| Row {
        input: one.place.as_ref().and_then(InputPlace::at),
        ..Row::from(vec![
            Cell::from(one.check.code),
            state(&one.state, one.check.severity),
            Cell::from(one.check.title),
            Cell::from(one.found.as_str()),
            Cell::from(one.check.remedy_on(plan.platform)),
        ])
    });
    let heads = ["Code", "Severity", "Requirement", "Finding", "Fix"];
    let table = Table::new("Failed checks, most severe first", heads, rows);
    (!table.rows.is_empty()).then_some(table)
}

/// The most severe failed check, with its risk and fix.
fn first(plan: &Plan, findings: &[Finding]) -> Option<String> {
    let mut findings = findings.iter();
    let most_severe = findings.find(|one| one.state == State::Missing)?;
    let check = &most_severe.check;
    Some(format!(
        "Fix {} first. {} {}",
        check.code,
        check.why,
        check.remedy_on(plan.platform)
    ))
}

/// A note about answers that match no check.
fn unknown(plan: &Plan) -> Option<String> {
    let codes = unknown_codes(plan);
    (!codes.is_empty()).then(|| {
        format!(
            "The plan has answers for unknown checks ({}), which are ignored. Compare them with the codes below.",
            list(codes, 6)
        )
    })
}

/// The number of checks in each state, by area.
pub fn scorecard(findings: &[Finding]) -> Table {
    const STATES: [&str; 5] = ["Area", "Passed", "Failed", "Accepted", "Unanswered"];
    let rows = Level::ALL.into_iter().map(|level| {
        let number = |is: fn(&State) -> bool| {
            let of_level = findings.iter().filter(|one| one.level == level);
            of_level.filter(|one| is(&one.state)).count() as u64
        };
        let missing = number(|state| *state == State::Missing);
        Row::from(vec![
            Cell::from(level.name()),
            Cell::from(count(number(|state| *state == State::Met))),
            match missing {
                0 => Cell::from(count(0)),
                some => Cell::toned(count(some), Status::Broken),
            },
            Cell::from(count(number(|state| matches!(state, State::Accepted(_))))),
            Cell::from(count(number(|state| *state == State::NotTold))),
        ])
    });
    Table::new("Results by area", STATES, rows)
}

fn of_level(plan: &Plan, findings: &[Finding], level: Level) -> Table {
    let rows = findings.iter().filter(|one| one.level == level);
    let rows = rows.map(|one| row(plan, one));
    Table::new(level.name(), HEADS, rows)
}

const HEADS: [&str; 4] = ["Code", "Requirement", "Result", "Finding"];
const RISK_HEADS: [&str; 5] = ["Code", "Requirement", "Result", "Finding", "Fix"];

/// A finding with a link to its input. The risk, the fix and the source are in the row's details.
fn row(plan: &Plan, one: &Finding) -> Row {
    let check = &one.check;
    let notes = [
        check.why.to_owned(),
        check.remedy_on(plan.platform).to_owned(),
        format!("Source: {}.", check.source),
    ];
    Row {
        input: one.place.as_ref().and_then(InputPlace::at),
        details: Some(Details {
            summary: "Risk and fix".to_owned(),
            blocks: notes.map(Block::Note).into(),
        }),
        ..Row::from(cells(one))
    }
}

/// A finding with its fix, for a printed report.
fn risk_row(plan: &Plan, one: &Finding) -> Row {
    let mut cells = cells(one);
    cells.push(Cell::from(one.check.remedy_on(plan.platform)));
    Row {
        input: one.place.as_ref().and_then(InputPlace::at),
        ..Row::from(cells)
    }
}

fn cells(one: &Finding) -> Vec<Cell> {
    let check = &one.check;
    let finding = match &one.state {
        State::Accepted(reason) => format!("accepted: {reason}"),
        _ => one.found.clone(),
    };
    vec![
        Cell::from(check.code),
        Cell::from(check.title),
        state(&one.state, check.severity),
        Cell::from(finding),
    ]
}

fn state(state: &State, severity: Severity) -> Cell {
    match (state, severity) {
        (State::Met, _) => Cell::toned("passed", Status::Ok),
        (State::Missing, Severity::Error) => Cell::toned("error", Status::Broken),
        (State::Missing, Severity::Warning) => Cell::toned("warning", Status::Tight),
        (State::Missing, Severity::Advice) => Cell::toned("advice", Status::Tight),
        (State::Accepted(_), _) => Cell::toned("accepted", Status::Tight),
        (State::NotTold, _) => Cell::toned("unanswered", Status::Unknown),
    }
}
