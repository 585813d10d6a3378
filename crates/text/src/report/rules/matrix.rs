//! A chart and a table of each vendor rule's answer by number of failed hosts. Rules without an answer are omitted.

use headroom_analysis::rules::{
    Agreement, Proof, RuleComparison, accepts_failures, judge_acceptance, target_host_failures,
};
use headroom_assess::assess::Assessment;
use headroom_model::base::sorting::sort_by;
use headroom_model::base::words::counted;

use super::judgement;
use crate::chart::cells::{Cell, cells, headers};
use crate::chart::drawing::{Drawing, Tone, legend};
use crate::report::blocks::{self, Row, Table};

/// The number of columns that are always shown, starting at zero failed hosts.
const FIXED_COLUMNS: u32 = 4;

/// Draws a row for the proved result and one for each rule. `None` if no rule gives an answer.
pub(super) fn chart(assessment: &Assessment, compared: &[RuleComparison]) -> Option<Drawing> {
    let has_answer = |result: &&RuleComparison| result.agreement != Agreement::Silent;
    let proof = compared.iter().find(has_answer)?.proof;
    let target = target_host_failures(&assessment.cluster);
    let failure_counts = column_counts(proof, target, assessment.cluster.hosts.len() as u32);
    let labels = failure_counts.iter().map(|failures| match failures {
        0 => "0 failed".to_owned(),
        failures => format!("{failures} failed"),
    });
    let mut rows = vec![headers(&labels.collect::<Vec<_>>())];
    let proved = failure_counts.iter().map(|failures| proved_cell(proof, *failures));
    rows.push(cells("Proved", "", &proved.collect::<Vec<_>>()));
    rows.extend(compared.iter().filter(has_answer).map(|result| {
        let cell = |failures: &u32| rule_cell(result, target, *failures);
        let rule_cells: Vec<Cell> = failure_counts.iter().map(cell).collect();
        cells(result.rule.name, judgement(result.agreement).0, &rule_cells)
    }));
    Some(Drawing {
        title: "Vendor rules".to_owned(),
        caption: "A rule is too strict if it rejects a number of failures that the cluster \
                  survives, and dangerous if it accepts one that the cluster does not. This \
                  compares capacity alone, with ideal restarts."
            .to_owned(),
        rows,
        legend: legend([
            (Tone::Good, "correct"),
            (Tone::Strict, "too strict"),
            (Tone::Bad, "dangerous"),
            (Tone::Open, "undecided"),
        ]),
    })
}

/// The numbers of failed hosts that get a column: the first few, the target, and those at which the
/// proved result changes.
fn column_counts(proof: Proof, target: u32, host_count: u32) -> Vec<u32> {
    let thresholds = [Some(target), proof.survived, proof.refuted];
    let thresholds = thresholds.into_iter().flatten();
    let mut failure_counts: Vec<u32> = (0..FIXED_COLUMNS).chain(thresholds).collect();
    failure_counts.retain(|failures| *failures <= host_count);
    sort_by(&mut failure_counts, Ord::cmp);
    failure_counts.dedup();
    failure_counts
}

fn proved_cell(proof: Proof, failures: u32) -> Cell {
    let word = match (proof.survives(failures), proof.refutes(failures)) {
        (true, _) => "yes",
        (_, true) => "no",
        _ => "–",
    };
    let failed_hosts = failed_hosts_phrase(failures);
    Cell {
        tone: Tone::Free,
        word,
        title: match word {
            "yes" => format!("always survives {failed_hosts}"),
            "no" => format!("does not always survive {failed_hosts}"),
            _ => format!("undecided for {failed_hosts}"),
        },
    }
}

fn failed_hosts_phrase(failures: u32) -> String {
    counted(failures.into(), "failed host", "failed hosts")
}

/// Returns whether a rule accepts this number of failed hosts (`None` if it gives no answer), and
/// whether that is correct.
fn judge(compared: &RuleComparison, target: u32, failures: u32) -> (Option<bool>, Agreement) {
    let accepts = accepts_failures(&compared.answer, target, failures);
    // A rejection is not too strict if some restart order leaves a VM down.
    let is_justified = compared.stranding_order.is_some() && failures >= target;
    match judge_acceptance(accepts, compared.proof, failures) {
        Agreement::NoThoughYes if is_justified => (accepts, Agreement::Right),
        agreement => (accepts, agreement),
    }
}

/// A cell whose word and color both state whether the rule is right.
fn rule_cell(compared: &RuleComparison, target: u32, failures: u32) -> Cell {
    let (accepts, agreement) = judge(compared, target, failures);
    let tone = match agreement {
        Agreement::Right => Tone::Good,
        Agreement::NoThoughYes => Tone::Strict,
        Agreement::YesThoughNo => Tone::Bad,
        Agreement::Undecided => Tone::Open,
        Agreement::Silent => Tone::Empty,
    };
    let (word, failed_hosts) = (judgement(agreement).0, failed_hosts_phrase(failures));
    Cell {
        tone,
        word,
        title: match accepts {
            None => format!("no answer for {failed_hosts}"),
            Some(accepts) => format!("{} {failed_hosts} ({word})", action(accepts)),
        },
    }
}

fn action(accepts: bool) -> &'static str {
    if accepts { "accepts" } else { "rejects" }
}

/// The assessment of each rule for several numbers of failed hosts. `None` if no rule gives an answer.
pub fn by_failures(assessment: &Assessment, compared: &[RuleComparison]) -> Option<Table> {
    let has_answer = |result: &&RuleComparison| result.agreement != Agreement::Silent;
    let proof = compared.iter().find(has_answer)?.proof;
    let target = target_host_failures(&assessment.cluster);
    let failure_counts = column_counts(proof, target, assessment.cluster.hosts.len() as u32);
    let row = |name: &str, cell: &dyn Fn(u32) -> blocks::Cell| {
        let cells = failure_counts.iter().map(|failures| cell(*failures));
        Row::from([name.into()].into_iter().chain(cells).collect::<Vec<_>>())
    };
    let mut rows = vec![row("Proved result", &|failures| match (
        proof.survives(failures),
        proof.refutes(failures),
    ) {
        (true, _) => "survived".into(),
        (_, true) => "not survived".into(),
        _ => "undecided".into(),
    })];
    rows.extend(compared.iter().filter(has_answer).map(|result| {
        row(result.rule.name, &|failures| {
            let (accepts, agreement) = judge(result, target, failures);
            let (word, tone) = judgement(agreement);
            blocks::Cell {
                text: word.to_owned(),
                between: accepts.map(action).unwrap_or_default().to_owned(),
                tone,
            }
        })
    }));
    let mut table = Table::new("Rules by number of failed hosts", ["Rule"], rows);
    table.heads.extend(failure_counts.iter().copied().map(failed_hosts_phrase));
    Some(table)
}
