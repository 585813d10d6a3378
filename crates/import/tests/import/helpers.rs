//! Import functions and assertions that several test files share.

use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_import::{ImportedClusters, Opened, Options, detect_and_open_text, leaves_rows_out};
use headroom_model::model::{CheckKind, Plan};
use headroom_output::import::open_each;
use test_support::inventories::{plan_lines, sources};
use test_support::simple::assessment;
use test_support::wording;

#[track_caller]
pub(crate) fn open(text: &str) -> Opened {
    detect_and_open_text(text, None).unwrap()
}

pub(crate) fn import_clusters(files: &[(&str, &str)]) -> ImportedClusters {
    open_each(&sources(files).unwrap(), &Options::default()).unwrap()
}

/// Imports the text and compares the plan's text summary with `expected`.
#[track_caller]
pub(crate) fn assert_import(text: &str, expected: &str) -> Opened {
    let opened = detect_and_open_text(text, None).unwrap();
    let problems = &opened.problems;
    assert_eq!(plan_lines(&opened.plan), expected, "{text}\n{problems:#?}");
    opened
}

/// Asserts that a problem with this code mentions all `values`.
#[track_caller]
pub(crate) fn assert_problem(opened: &Opened, code: u16, values: &[&str]) {
    wording::check_problem(&opened.problems, code, values);
}

#[track_caller]
pub(crate) fn assert_no_problem(opened: &Opened, code: u16) {
    assert!(!has_problem(opened, code), "{:#?}", opened.problems);
}

/// Whether the import reports missing data, so that a verdict would cover only part of the cluster.
pub(crate) fn is_incomplete(opened: &Opened) -> bool {
    opened.problems.iter().any(leaves_rows_out)
}

/// Imports a text with the answer to one question.
pub(crate) fn open_reading(text: &str, name: &str, meaning: &str) -> Opened {
    let reading = headroom_import::Reading::parse(&format!("{name}={meaning}")).unwrap();
    let (sources, options) = (sources(&[("", text)]), headroom_import::Options::default());
    headroom_import::open(&sources.unwrap(), &options.with_readings([reading]), None).unwrap()
}

pub(crate) fn has_problem(opened: &Opened, code: u16) -> bool {
    opened.problems.iter().any(|problem| problem.code.0 == code)
}

pub(crate) fn status(plan: &Plan) -> SummaryStatus {
    assessment(plan).summary().status
}

pub(crate) fn is_unconfirmed(plan: &Plan, check: CheckKind) -> bool {
    assessment(plan).summary().state(check) == CheckState::Unconfirmed
}
