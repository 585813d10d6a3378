//! Text that compares the admission rules of the plan's platform with the proved answer.
//!
//! A rule's answer has its verdict for the target (`says`), the most host failures that it accepts
//! (`largest`), and its intermediate results (`figures`). An `Agreement` names the rule's answer
//! first and the proved one second, so `NoThoughYes` is too strict and `YesThoughNo` is dangerous.
//!
//! `assessment.ground` models quorum (`Cause::Votes`) and storage (`Cause::Data`).

use headroom_analysis::rules::{
    Agreement, Discrepancy, Rule, RuleComparison, RuleVerdict, UNLIMITED, Value, ValueTable,
    target_host_failures,
};
use headroom_assess::assess::Assessment;
use headroom_assess::assess::CapacityOnly;
use headroom_assess::assess::checks::describe_effect;
use headroom_assess::assess::checks::words::failed_clause;
use headroom_model::base::Status;
use headroom_model::base::words::{are, counted, list};
use headroom_model::model::Plan;
use headroom_model::units::{Memory, count};
use headroom_solver::cluster::{Cluster, Dimension};
use headroom_solver::survival::{Cause, FailureOutcome, Verdict};

use super::blocks::{Block, Cell, Details, Row, Table, TextSection};
use super::levels::worst_set;
use super::reason::refutation_reason;
use super::storage::unavailability_reason;
use crate::chart::drawing::{self, Drawing, Tone, legend, scale_to_axis};
use crate::report::words::{exact_memory, vm_name};
use crate::report::{FailureModel, failure};

/// The column headers of the comparison.
pub const COLUMNS: [&str; 5] = ["Rule", "Answer", "Failures accepted", "Proved", "Assessment"];

/// How the rules are compared.
pub(crate) const METHOD: [&str; 3] = [
    "Each rule is computed for the plan's hosts, reserves and VMs, with its documented defaults.",
    "The rules check capacity and count single hosts. They ignore quorum, storage, anti-affinity and GPU partitions.",
    "They also ignore possible owners, except that Ganeti reads them to locate a VM's disks.",
];

/// The height of a bar, in pixels.
const BAR_HEIGHT: f64 = 20.0;
/// The width of a bar for no failures, so that its color is visible.
const MIN_BAR_WIDTH: f64 = 8.0;

/// The comparison, with each rule's calculation in its row details.
pub fn rules(plan: &Plan, by_capacity: CapacityOnly, compared: &[RuleComparison]) -> TextSection {
    let headline = headline(plan, by_capacity, compared);
    if compared.is_empty() {
        return TextSection::new(headline, []);
    }
    let assessment = by_capacity.assessment;
    let mut blocks = vec![Block::Picture(chart(plan, assessment, compared))];
    blocks.push(Block::Table(comparison(assessment, compared)));
    blocks.extend(domains(&assessment.cluster).map(Block::Note));
    blocks.push(Block::Details(Details {
        summary: "How the rules are compared".to_owned(),
        blocks: METHOD.map(|note| Block::Note(note.to_owned())).into(),
    }));
    TextSection { headline, blocks }
}

/// A bar for the host failures that are proved to be survived, and one for those that each rule
/// accepts. For a platform without a rule, it has only a caption.
pub fn chart(plan: &Plan, assessment: &Assessment, compared: &[RuleComparison]) -> Drawing {
    let title = "Vendor rules".to_owned();
    let Some(first) = compared.first() else {
        return Drawing { title, caption: no_rule(plan), rows: Vec::new(), legend: Vec::new() };
    };
    let hosts = assessment.cluster.hosts.len() as u32;
    let survived = first.proof.survived.map(|survived| survived.min(hosts));
    let longest = compared.iter().map(|result| result.accepted).chain([survived]).flatten().max();
    let bar = |name: &str, failures: Option<u32>, tone: Tone, label: &str| {
        let amount = failures.map(|failures| counted(failures.into(), "host", "hosts"));
        let value = format!("{}, {label}", amount.as_deref().unwrap_or("none"));
        let width = scale_to_axis(failures.unwrap_or(0).into(), longest.unwrap_or(0).max(1).into());
        let mut row = drawing::Row::new(name, &value, BAR_HEIGHT);
        row.bar(tone, 0.0, width.max(MIN_BAR_WIDTH), value);
        row
    };
    let rules = compared.iter().filter_map(|result| {
        let tone = match result.agreement {
            Agreement::Right => Tone::Good,
            Agreement::NoThoughYes => Tone::Strict,
            Agreement::YesThoughNo => Tone::Bad,
            Agreement::Undecided => Tone::Open,
            Agreement::Silent => return None,
        };
        Some(bar(result.rule.name, result.accepted, tone, judgement(result.agreement).0))
    });
    Drawing {
        title,
        caption:
            "The bars show how many hosts may fail. A rule is too strict if it rejects a target \
                  that the cluster survives, and dangerous if it accepts failures that the cluster \
                  does not. This compares capacity alone, with ideal restarts."
                .to_owned(),
        rows: [bar("Survived", survived, Tone::Free, "proved")].into_iter().chain(rules).collect(),
        legend: legend([
            (Tone::Good, "correct"),
            (Tone::Strict, "too strict"),
            (Tone::Bad, "dangerous"),
            (Tone::Open, "undecided"),
        ]),
    }
}

/// States that the plan's platform has no rule to compare.
fn no_rule(plan: &Plan) -> String {
    let name = plan.platform_facts().name;
    if plan.platform.is_managed_kvm() {
        format!("Headroom does not model the admission rules of {name}.")
    } else {
        format!("{name} has no admission control, so there is no rule to compare.")
    }
}

/// A note on how rules are evaluated if fault domains fail. `None` if each failure affects a single
/// host.
pub fn domains(cluster: &Cluster) -> Option<String> {
    let hosts = target_host_failures(cluster);
    (hosts != cluster.failures).then(|| {
        format!(
            "The rules ignore fault domains, so each is evaluated for the failure of any {}, the \
             most that {} can contain. A “no” may be too strict, because not all such hosts fail \
             together.",
            counted(hosts.into(), "host", "hosts"),
            counted(cluster.failures.into(), "fault domain", "fault domains"),
        )
    })
}

/// The proved result, and how many rules agree with it.
pub fn headline(plan: &Plan, by_capacity: CapacityOnly, compared: &[RuleComparison]) -> String {
    let Some(first) = compared.first() else {
        return no_rule(plan);
    };
    let names_with = |agreement: Agreement| -> Vec<String> {
        let matching = compared.iter().filter(|result| result.agreement == agreement);
        matching.map(|result| result.rule.name.to_owned()).collect()
    };
    let correct_count = names_with(Agreement::Right).len() as u64;
    let mut sentences = vec![proved_sentence(by_capacity.assessment, first.proved)];
    sentences.push(match (correct_count, first.proved) {
        (0, Verdict::Undecided) => "No rule can be confirmed.".to_owned(),
        (0, _) => "No rule is correct.".to_owned(),
        _ => format!("{} {} correct.", counted(correct_count, "rule", "rules"), are(correct_count)),
    });
    for agreement in [Agreement::NoThoughYes, Agreement::YesThoughNo] {
        let names = names_with(agreement);
        let rule_count = names.len() as u64;
        if rule_count > 0 {
            sentences.push(format!(
                "{} {} {}: {}.",
                counted(rule_count, "rule", "rules"),
                are(rule_count),
                judgement(agreement).0,
                list(names, 4)
            ));
        }
    }
    sentences.extend(uncovered_risk(by_capacity).map(str::to_owned));
    sentences.join(" ")
}

/// Warns about a risk other than capacity, which the rules do not check.
fn uncovered_risk(by_capacity: CapacityOnly) -> Option<&'static str> {
    let assessment = by_capacity.assessment;
    match assessment.ground.after(assessment.cluster.failures).cause() {
        Some(Cause::Votes) => Some("The rules check only capacity, but quorum is at risk here."),
        Some(Cause::Data) => Some("The rules check only capacity, but storage is at risk here."),
        None => (by_capacity.tolerated_given(&assessment.uncounted_summary())
            < by_capacity.tolerated())
        .then_some("That covers capacity, quorum and storage, but another check fails."),
    }
}

/// The proved result for the target.
fn proved_sentence(assessment: &Assessment, proved: Verdict) -> String {
    let failures = assessment.cluster.failures;
    let failed_units = FailureModel::from_cluster(&assessment.cluster).failures(failures);
    match (proved, failures) {
        (Verdict::Survives, 0) => "Proved for capacity only: every VM has a host.".to_owned(),
        (Verdict::Fails, 0) => "Proved for capacity only: at least one VM has no host.".to_owned(),
        (Verdict::Undecided, 0) => "It is undecided whether every VM has a host.".to_owned(),
        (Verdict::Survives, _) => {
            format!(
                "Proved for capacity only: the cluster survives the failure of any {failed_units}."
            )
        }
        (Verdict::Fails, _) => {
            format!(
                "Proved for capacity only: the cluster does not always survive the failure of {failed_units}."
            )
        }
        (Verdict::Undecided, _) => {
            format!(
                "It is undecided whether the cluster survives the failure of any {failed_units}."
            )
        }
    }
}

/// A row for each rule. Rules that give no answer come last.
pub fn comparison(assessment: &Assessment, compared: &[RuleComparison]) -> Table {
    let failure_model = FailureModel::from_cluster(&assessment.cluster);
    let caption = match assessment.cluster.failures {
        0 => "Vendor rules, without a failure".to_owned(),
        failures => {
            format!("Vendor rules for the failure of any {}", failure_model.failures(failures))
        }
    };
    let (without_answer, with_answer): (Vec<&RuleComparison>, Vec<&RuleComparison>) =
        compared.iter().partition(|result| result.agreement == Agreement::Silent);
    let ordered = with_answer.into_iter().chain(without_answer);
    Table::new(caption, COLUMNS, ordered.map(|result| row(assessment, result)))
}

fn row(assessment: &Assessment, compared: &RuleComparison) -> Row {
    let max_accepted = match (compared.answer.says, compared.answer.largest) {
        (RuleVerdict::Yes | RuleVerdict::No, Some(max_accepted)) => count(max_accepted.into()),
        _ => "–".to_owned(),
    };
    let (label, tone) = judgement(compared.agreement);
    // The rule is correct for the target, but wrong for more failures.
    let is_wrong_beyond_target =
        compared.agreement == Agreement::YesThoughNo && compared.proved == Verdict::Survives;
    let label = if is_wrong_beyond_target {
        format!("{label} for more failures")
    } else {
        label.to_owned()
    };
    Row {
        cells: vec![
            compared.rule.name.into(),
            answer_text(compared.answer.says).into(),
            max_accepted.into(),
            verdict_label(compared.proved).into(),
            Cell { tone, ..Cell::from(label) },
        ],
        details: Some(details(assessment, compared)),
        ..Row::default()
    }
}

/// A rule's calculation, assumptions and source.
fn details(assessment: &Assessment, compared: &RuleComparison) -> Details {
    let rule = compared.rule;
    let summary = match compared.agreement {
        Agreement::Silent => "Why it gives no answer",
        Agreement::NoThoughYes => "Why it is too strict",
        Agreement::YesThoughNo => "What it overlooks",
        Agreement::Right | Agreement::Undecided => "Calculation",
    };
    let tables = calculation_tables(&assessment.cluster, compared);
    let guarantee = rule.guarantee.description();
    let sentences = [
        format!("Assumptions: {}", numbered_assumptions(rule)),
        match domains(&assessment.cluster) {
            Some(_) => {
                format!("Under these assumptions, and if hosts fail individually, {guarantee}.")
            }
            None => format!("Under these assumptions, {guarantee}."),
        },
        format!("Source: {}.", rule.source),
    ];
    let why = Some(why(assessment, compared)).filter(|why| !why.is_empty());
    let blocks = why.into_iter().map(Block::Note);
    Details {
        summary: summary.to_owned(),
        blocks: blocks
            .chain(tables.into_iter().map(Block::Table))
            .chain(sentences.map(Block::Note))
            .collect(),
    }
}

/// The label for the proved result.
fn verdict_label(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Survives => "yes",
        Verdict::Fails => "no",
        Verdict::Undecided => "undecided",
    }
}

/// The label for a rule's answer.
pub(crate) fn answer_text(rule_verdict: RuleVerdict) -> &'static str {
    match rule_verdict {
        RuleVerdict::Yes => "yes",
        RuleVerdict::No => "no",
        RuleVerdict::NotApplicable(_) => "not applicable",
        RuleVerdict::Nothing(_) => "none",
    }
}

/// The label and status for how a rule's answer compares with the proved result.
pub fn judgement(agreement: Agreement) -> (&'static str, Option<Status>) {
    match agreement {
        Agreement::Right => ("correct", Some(Status::Ok)),
        Agreement::NoThoughYes => ("too strict", Some(Status::Tight)),
        Agreement::YesThoughNo => ("dangerous", Some(Status::Broken)),
        Agreement::Undecided => ("undecided", Some(Status::Unknown)),
        Agreement::Silent => ("no answer", None),
    }
}

/// Why a rule is wrong or gives no answer, or an empty string.
pub fn why(assessment: &Assessment, compared: &RuleComparison) -> String {
    if let RuleVerdict::NotApplicable(reason) | RuleVerdict::Nothing(reason) = compared.answer.says
    {
        return reason.to_owned();
    }
    // A restart order that leaves a VM down takes precedence over any other discrepancy.
    if let Some(order) = &compared.stranding_order {
        let problem = describe_effect(&assessment.cluster, order, &str::to_owned);
        let clause = failed_clause(&assessment.cluster, &order.failed);
        return format!("A restart plan exists, but if {clause}, some restart orders {problem}.");
    }
    match &compared.why {
        None => String::new(),
        Some(Discrepancy::Overlooks(set)) if set.hosts.is_empty() => {
            "The rule overlooks that a VM has no host even without a failure.".to_owned()
        }
        Some(Discrepancy::Overlooks(set)) => {
            let explanation =
                format!("The rule overlooks the failure of {}.", worst_set(assessment, set));
            with_accepted_failures(assessment, compared, &explanation)
        }
        Some(Discrepancy::OverlooksAny(failures, refutation)) => {
            let explanation = format!(
                "The rule overlooks that no placement survives every failure of {}: {}",
                FailureModel::from_cluster(&assessment.cluster).failures(*failures),
                refutation_reason(&assessment.cluster, refutation)
            );
            with_accepted_failures(assessment, compared, &explanation)
        }
        Some(Discrepancy::Stops(failures, cause)) => {
            let consequence = match cause {
                Cause::Votes => "the cluster may lose quorum".to_owned(),
                Cause::Data => unavailability_reason(assessment.ground.data.as_ref(), true),
            };
            let explanation = match failures {
                0 => {
                    format!("The rule checks only capacity. Even without a failure, {consequence}.")
                }
                failures => format!(
                    "The rule checks only capacity. After the failure of {}, {consequence}.",
                    FailureModel::from_cluster(&assessment.cluster).failures(*failures)
                ),
            };
            with_accepted_failures(assessment, compared, &explanation)
        }
        Some(Discrepancy::Restarts(outcome)) => describe_restarts(assessment, outcome),
        Some(Discrepancy::DoNotFailTogether(hosts)) => {
            let names = hosts.iter().map(|host| assessment.cluster.host_label(*host));
            format!(
                "The rule rejects the failure of {}, but these hosts do not fail together.",
                list(names, 6)
            )
        }
        Some(Discrepancy::AllTested) => "Every failure was tested, and all VMs restart.".to_owned(),
    }
}

/// Adds the number of failures that a rule accepts, if it exceeds the target.
fn with_accepted_failures(
    assessment: &Assessment,
    compared: &RuleComparison,
    explanation: &str,
) -> String {
    let target = target_host_failures(&assessment.cluster);
    match compared.answer.largest.filter(|max_accepted| *max_accepted > target) {
        Some(max_accepted) => format!(
            "{explanation} It accepts the failure of up to {}.",
            counted(max_accepted.into(), "host", "hosts")
        ),
        None => explanation.to_owned(),
    }
}

/// The restarts after a failure that a rule rejects.
fn describe_restarts(assessment: &Assessment, outcome: &FailureOutcome) -> String {
    const MAX_LISTED: usize = 4;
    let cluster = &assessment.cluster;
    let text = failure::failure(cluster, &assessment.placement, outcome).sentence;
    let restart = |(vm, host)| format!("{} on {}", vm_name(cluster, vm), cluster.host_label(host));
    let pairs: Vec<String> = outcome.restarted().map(restart).collect();
    if pairs.is_empty() {
        text
    } else {
        format!("{} Restarts: {}.", text, list(&pairs, MAX_LISTED))
    }
}

/// A rule's intermediate results as tables.
pub fn calculation_tables(cluster: &Cluster, compared: &RuleComparison) -> Vec<Table> {
    let row = |columns: usize, values: &Vec<Value>| {
        let mut cells: Vec<String> =
            values.iter().map(|value| format_value(cluster, value)).collect();
        cells.resize(columns, String::new());
        Row::from(cells)
    };
    let table = |table: &ValueTable| Table {
        caption: format!("{}: {}", compared.rule.name, table.caption),
        heads: table.heads.iter().map(|header| (*header).to_owned()).collect(),
        rows: table.rows.iter().map(|cells| row(table.heads.len(), cells)).collect(),
    };
    let non_empty = compared.answer.figures.iter().filter(|table| !table.rows.is_empty());
    non_empty.map(table).collect()
}

/// Formats an intermediate value of a rule's calculation.
pub fn format_value(cluster: &Cluster, value: &Value) -> String {
    match value {
        Value::Text(text) => (*text).to_owned(),
        Value::Hosts(hosts) => {
            let names: Vec<String> = hosts.iter().map(|host| cluster.host_label(*host)).collect();
            if names.is_empty() { "–".to_owned() } else { list(&names, 6) }
        }
        Value::Amount(dimension, amount) if *amount < 0 => {
            format!("−{}", exact_amount(*dimension, amount.saturating_neg()))
        }
        Value::Amount(dimension, amount) => exact_amount(*dimension, *amount),
        // A host has an unlimited number of slots of size zero.
        Value::Count(number) if *number >= UNLIMITED as u64 => "no limit".to_owned(),
        Value::Count(number) => count(*number),
        Value::Percent(percent) => percent.to_string(),
        Value::Holds(true) => "yes".to_owned(),
        Value::Holds(false) => "no".to_owned(),
    }
}

fn exact_amount(dimension: Dimension, amount: i64) -> String {
    match dimension {
        Dimension::Memory => exact_memory(Memory::from_kib(amount.max(0) as u64)),
        other => other.show(amount),
    }
}

/// The rule's assumptions as an inline numbered list.
fn numbered_assumptions(rule: &Rule) -> String {
    let numbered = rule.assumptions.iter().zip(1..);
    let texts: Vec<String> = numbered.map(|(text, number)| format!("{number}. {text}")).collect();
    texts.join(" ")
}
