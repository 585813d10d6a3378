//! Groups the issues of single hosts and VMs into one warning for each issue.

use std::sync::Arc;

use headroom_model::base::problem::Problem;
use headroom_model::base::words::counted;
use headroom_model::model::{CheckKind, Plan, Power, VmGroup};
use headroom_model::units::excerpt;

use crate::assemble::selection::Selection;
use crate::devices::HOST_DEVICES;
use crate::facts::{Finding, Issue, Origin};
use crate::inventory::{RestartSetting, VmRecord};
use crate::problems::{PlanPart, Problems, unconfirmed_check};
use crate::report::{first_few, list_names};
use crate::vendors::rvtools::PLATFORM_ISSUES;

/// Reports each issue of the selected hosts and VMs once, with their names. `is_converted` is set if
/// the plan moves to another platform afterward.
pub(crate) fn report_findings(
    plan: &Plan,
    selection: &Selection<'_>,
    is_converted: bool,
    problems: &mut Problems,
) {
    let hosts = selection.hosts.iter();
    let hosts = hosts.map(|(record, _)| (&record.host.name, record.findings.clone(), false));
    report_by_issue(hosts, PlanPart::Hosts, problems);
    let vms = selection.vms.iter().zip(&plan.vms).map(|((record, _), vm)| {
        let mut findings = relevant_findings(record, vm);
        findings.retain(|finding| !(is_converted && PLATFORM_ISSUES.contains(finding.issue)));
        (&record.vm.name, findings, record.vm.power == Power::Stopped)
    });
    report_by_issue(vms, PlanPart::Vms, problems);
}

/// A VM whose restart is disabled needs no storage or device on other hosts.
fn relevant_findings(record: &VmRecord, vm: &VmGroup) -> Vec<Finding> {
    let mut findings = record.findings.clone();
    if record.restart == RestartSetting::Disabled && !vm.highly_available {
        findings.retain(|finding| {
            affected_check(finding.issue) != Some(CheckKind::Storage)
                && *finding.issue != HOST_DEVICES
        });
    }
    findings
}

fn affected_check(issue: &Issue) -> Option<CheckKind> {
    issue.note.map(|(check, _)| check).or(unconfirmed_check(issue.code))
}

/// An issue, with the warning of the question that it belongs to.
type Kind = (&'static Issue, Option<Arc<Problem>>);

fn kind(finding: &Finding) -> Kind {
    (finding.issue, finding.question.clone())
}

/// The hosts or VMs that have one issue.
struct IssueGroup {
    kind: Kind,
    /// For powered-off VMs, the check that the issue affects if the plan counts them.
    check_if_counted: Option<CheckKind>,
    names: Vec<String>,
    /// Each name with its values, such as "web1 (local1)".
    labels: Vec<String>,
}

/// Reports one warning per issue. Each record is a name, its findings and whether it is powered off.
fn report_by_issue<'a>(
    records: impl Iterator<Item = (&'a String, Vec<Finding>, bool)>,
    half: PlanPart,
    problems: &mut Problems,
) {
    let mut groups: Vec<IssueGroup> = Vec::new();
    for (name, findings, is_stopped) in records {
        for kind in distinct_kinds(&findings) {
            let (check, label) = (affected_check(kind.0), label(name, &findings, &kind));
            let group = find_or_add(&mut groups, kind, check.filter(|_| is_stopped));
            group.names.push(name.clone());
            group.labels.push(label);
        }
    }
    for IssueGroup { kind: (issue, question), check_if_counted, names, labels } in groups {
        let text = counted(names.len() as u64, issue.text.0, issue.text.1);
        let cause = format!("{text}: {}.", first_few(labels.into_iter()));
        let problem = match question.as_deref() {
            Some(warning) => {
                Problem { cause: format!("{cause} {}", warning.cause), ..warning.clone() }
            }
            None => Problem::warning(issue.code, issue.place(), cause, issue.action),
        };
        let mark = problems.mark();
        match check_if_counted {
            Some(check) => problems.push_about_stopped(problem, check),
            None => problems.push_for(Origin::default(), problem, issue.note),
        }
        problems.attribute_to_names(mark, half, &names);
    }
}

fn distinct_kinds(findings: &[Finding]) -> Vec<Kind> {
    let mut kinds = Vec::new();
    for kind in findings.iter().map(kind) {
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }
    kinds
}

fn find_or_add(
    groups: &mut Vec<IssueGroup>,
    kind: Kind,
    check_if_counted: Option<CheckKind>,
) -> &mut IssueGroup {
    let position = groups
        .iter()
        .position(|group| group.kind == kind && group.check_if_counted == check_if_counted)
        .unwrap_or(groups.len());
    if position == groups.len() {
        groups.push(IssueGroup { kind, check_if_counted, names: Vec::new(), labels: Vec::new() });
    }
    &mut groups[position]
}

fn label(name: &str, findings: &[Finding], wanted: &Kind) -> String {
    let with_values =
        findings.iter().filter(|finding| kind(finding) == *wanted && !finding.value.is_empty());
    let values: Vec<&str> = with_values.map(|finding| &*finding.value).collect();
    if values.is_empty() {
        excerpt(name)
    } else {
        format!("{} ({})", excerpt(name), list_names(&values))
    }
}
