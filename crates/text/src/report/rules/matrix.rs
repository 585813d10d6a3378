//! A chart and a table of each vendor rule's answer by number of failed hosts. Rules without an answer are omitted.

use super::judgement;
use crate::assess::Answers;
use crate::base::sorting::sort_by;
use crate::base::words::counted;
use crate::chart::cells::{Cell, cells, heads};
use crate::chart::drawing::{Drawing, Tone, legend};
use crate::report::blocks::{self, Row, Table};
use crate::rules::{Agreement, Compared, Proof, hosts_to_lose, judge_about, says_about};

/// Numbers that are always shown, from none on.
const FIRST: u32 = 4;

/// A row for what is proved, and one for each rule; `None`: none says anything.
pub(super) fn picture(answers: &Answers, compared: &[Compared]) -> Option<Drawing> {
    let speaks = |one: &&Compared| one.agreement != Agreement::Silent;
    let proof = compared.iter().find(speaks)?.proof;
    let target = hosts_to_lose(&answers.cluster);
    let numbers = numbers(proof, target, answers.cluster.hosts.len() as u32);
    let labels = numbers.iter().map(|number| match number {
        0 => "0 failed".to_owned(),
        more => format!("{more} failed"),
    });
    let mut rows = vec![heads(&labels.collect::<Vec<_>>())];
    let proved = numbers.iter().map(|number| proved(proof, *number));
    rows.push(cells("Proved", "", &proved.collect::<Vec<_>>()));
    rows.extend(compared.iter().filter(speaks).map(|one| {
        let cell = |number: &u32| said(one, target, *number);
        let all: Vec<Cell> = numbers.iter().map(cell).collect();
        cells(one.rule.name, judgement(one.agreement).0, &all)
    }));
    Some(Drawing {
        title: "Vendor rules".to_owned(),
        caption: "A rule is too strict if it rejects a number of failures that the cluster survives, and dangerous if it accepts one that the cluster does not."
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

/// The numbers of hosts that are shown: the first, and those at which something changes.
fn numbers(proof: Proof, target: u32, hosts: u32) -> Vec<u32> {
    let changes = [Some(target), proof.survived, proof.refuted];
    let changes = changes.into_iter().flatten();
    let mut numbers: Vec<u32> = (0..FIRST).chain(changes).collect();
    numbers.retain(|number| *number <= hosts);
    sort_by(&mut numbers, Ord::cmp);
    numbers.dedup();
    numbers
}

fn proved(proof: Proof, number: u32) -> Cell {
    let word = match (proof.survives(number), proof.refutes(number)) {
        (true, _) => "yes",
        (_, true) => "no",
        _ => "–",
    };
    let lost = lost(number);
    Cell {
        tone: Tone::Free,
        word,
        title: match word {
            "yes" => format!("always survives {lost}"),
            "no" => format!("does not always survive {lost}"),
            _ => format!("undecided for {lost}"),
        },
    }
}

fn lost(number: u32) -> String {
    counted(number.into(), "failed host", "failed hosts")
}

/// Whether a rule accepts this number of failed hosts, and whether that is right.
fn judged(compared: &Compared, target: u32, number: u32) -> (Option<bool>, Agreement) {
    let accepts = says_about(&compared.answer, target, number);
    let is_justified = compared.stranding_order.is_some() && number >= target;
    match judge_about(accepts, compared.proof, number) {
        Agreement::NoThoughYes if is_justified => (accepts, Agreement::Right),
        agreement => (accepts, agreement),
    }
}

/// A cell whose word and color both state whether the rule is right.
fn said(compared: &Compared, target: u32, number: u32) -> Cell {
    let (accepts, agreement) = judged(compared, target, number);
    let tone = match agreement {
        Agreement::Right => Tone::Good,
        Agreement::NoThoughYes => Tone::Strict,
        Agreement::YesThoughNo => Tone::Bad,
        Agreement::Undecided => Tone::Open,
        Agreement::Silent => Tone::Empty,
    };
    let (word, lost) = (judgement(agreement).0, lost(number));
    Cell {
        tone,
        word,
        title: match accepts {
            None => format!("no answer for {lost}"),
            Some(accepts) => format!("{} {lost} ({word})", action(accepts)),
        },
    }
}

fn action(accepts: bool) -> &'static str {
    if accepts { "accepts" } else { "rejects" }
}

/// The assessment of each rule for several numbers of failed hosts. `None` if no rule gives an answer.
pub fn by_failures(answers: &Answers, compared: &[Compared]) -> Option<Table> {
    let speaks = |one: &&Compared| one.agreement != Agreement::Silent;
    let proof = compared.iter().find(speaks)?.proof;
    let target = hosts_to_lose(&answers.cluster);
    let numbers = numbers(proof, target, answers.cluster.hosts.len() as u32);
    let row = |name: &str, cell: &dyn Fn(u32) -> blocks::Cell| {
        let cells = numbers.iter().map(|number| cell(*number));
        Row::from([name.into()].into_iter().chain(cells).collect::<Vec<_>>())
    };
    let mut rows = vec![row("Proved result", &|number| match (
        proof.survives(number),
        proof.refutes(number),
    ) {
        (true, _) => "survived".into(),
        (_, true) => "not survived".into(),
        _ => "undecided".into(),
    })];
    rows.extend(compared.iter().filter(speaks).map(|one| {
        row(one.rule.name, &|number| {
            let (accepts, agreement) = judged(one, target, number);
            let (word, tone) = judgement(agreement);
            blocks::Cell {
                text: word.to_owned(),
                between: accepts.map(action).unwrap_or_default().to_owned(),
                tone,
            }
        })
    }));
    let mut table = Table::new("Rules by number of failed hosts", ["Rule"], rows);
    table.heads.extend(numbers.iter().copied().map(lost));
    Some(table)
}
