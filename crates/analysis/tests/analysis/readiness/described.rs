//! Generates `docs/reference/readiness.md` from the checks and verifies that the page is current.

use headroom_analysis::readiness::{Level, Severity};

const INTRODUCTION: &str = "\
# Readiness checks

<!-- Generated from the checks: HEADROOM_BLESS=1 cargo test -p headroom-analysis readiness::described -->

These checks cover high availability beyond capacity. They appear under **Failover › Checks** in the web app and in
`headroom assess --advice --details`, each with its risk and its fix. Headroom evaluates some from the plan. The others stay unanswered until you answer them
in the web app or in the plan's [`readiness`](plan-file.md#readiness) object, where you can also accept a risk.

An **error** means that a single fault can stop VMs. A **warning** means lost work or delays, and **advice** is optional.
";

fn render_page() -> String {
    let mut text = INTRODUCTION.to_owned();
    for level in Level::ALL {
        text += &format!(
            "\n## {}\n\n| Code | Severity | Requirement | Source |\n|---|---|---|---|\n",
            level.name()
        );
        for check in level.checks() {
            let severity = match check.severity {
                Severity::Error => "error",
                Severity::Warning => "warning",
                Severity::Advice => "advice",
            };
            text +=
                &format!("| {} | {severity} | {} | {} |\n", check.code, check.title, check.source);
        }
    }
    text
}

#[test]
fn readiness_page_is_up_to_date() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/readiness.md");
    if std::env::var_os("HEADROOM_BLESS").is_some() {
        std::fs::write(path, render_page()).unwrap();
    }
    let on_disk = std::fs::read_to_string(path).unwrap_or_default();
    assert!(
        on_disk == render_page(),
        "docs/reference/readiness.md is out of date; regenerate it with HEADROOM_BLESS=1"
    );
}

#[test]
fn check_codes_are_unique() {
    let checks = Level::ALL.into_iter().flat_map(|level| level.checks());
    let mut codes: Vec<&str> = checks.map(|check| check.code).collect();
    let check_count = codes.len();
    codes.sort_unstable();
    codes.dedup();
    assert_eq!((codes.len(), check_count > 20), (check_count, true));
}
