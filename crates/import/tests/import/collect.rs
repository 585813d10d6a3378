//! Runs the scripts and one-liners of `docs/collect` against stand-ins, and assesses what they print.
//!
//! Each platform has a healthy cluster. A case edits its fixture, and names the check that must notice.

#![cfg(all(unix, not(target_family = "wasm")))] // They run a shell.

mod govc;
mod kubevirt;
mod labs;
mod pacemaker;
mod powershell;
mod proxmox;
mod readers;
mod xapi;

use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use headroom::assess::assess;
use headroom::assess::checks::{CheckState, Summary, SummaryStatus};
use headroom::format::import::detect_and_open_text;
use headroom::model::{CheckKind, Plan, VmGroup};
use headroom::settings::Effort;

const README: &str = include_str!("../../../../docs/collect/README.md");

/// A text to replace in a fixture, its replacement, and the check with the state that it must then have.
type Case = (&'static str, &'static str, CheckKind, CheckState);

fn script(name: &str) -> String {
    std::fs::read_to_string(
        Path::new(test_support::ROOT)
            .join("docs/collect")
            .join(name),
    )
    .unwrap()
}

fn one_liner(tool: &str) -> &'static str {
    README
        .lines()
        .find(|line| line.contains(tool) && line.contains("#i1"))
        .unwrap()
}

#[track_caller]
fn edited(fixture: &str, from: &str, to: &str) -> String {
    assert!(fixture.contains(from), "the fixture lacks {from}");
    fixture.replace(from, to)
}

/// A directory with a stand-in for a tool, and the files that it reads.
struct StandIn {
    directory: PathBuf,
    /// The files, each after a line `@@ PATH`.
    fixture: String,
}

impl StandIn {
    /// The stand-in runs in the directory, and fails if its arguments contain `$FAIL`.
    fn new(test: &str, tool: &str, code: &str, fixture: &str) -> StandIn {
        let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("collect-{test}"));
        let _ = std::fs::remove_dir_all(&directory);
        std::fs::create_dir_all(&directory).unwrap();
        let fail =
            r#"case "$*" in *"${FAIL:-never}"*) echo 'connection refused' >&2; exit 1 ;; esac"#;
        // A child writes the program, because a file that this process has open for writing cannot be run.
        let written = Command::new("sh")
            .args([
                "-c",
                r#"printf '#!/bin/sh\n%s\n%s\n' "$1" "$2" > "$3""#,
                "-",
                fail,
                code,
                tool,
            ])
            .current_dir(&directory)
            .status();
        assert!(written.unwrap().success());
        std::fs::set_permissions(directory.join(tool), PermissionsExt::from_mode(0o755)).unwrap();
        StandIn {
            directory,
            fixture: fixture.to_owned(),
        }
    }

    /// Whether the commands succeed, and what they print.
    fn run(&self, commands: &str, fixture: &str, failing_call: &str) -> (bool, String) {
        let _ = std::fs::remove_dir_all(self.directory.join("files"));
        for file in fixture.split("\n@@ ").skip(1) {
            let (path, content) = file.split_once('\n').unwrap_or((file, ""));
            let path = self.directory.join("files").join(path);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, format!("{content}\n")).unwrap();
        }
        let output = Command::new("sh")
            .args(["-c", commands])
            .current_dir(&self.directory)
            .env(
                "PATH",
                format!(
                    "{}:{}",
                    self.directory.display(),
                    std::env::var("PATH").unwrap()
                ),
            )
            .env("HEADROOM_PAGE", "https://example.org/")
            .env("HEADROOM_PVE_DIR", "files/etc")
            .env("HEADROOM_COROSYNC_CONF", "files/etc/corosync.conf")
            .env("GOVC_HOST", "esx1")
            .env("FAIL", failing_call)
            .output()
            .unwrap();
        (
            output.status.success(),
            String::from_utf8(output.stdout).unwrap(),
        )
    }

    #[track_caller]
    fn plan(&self, commands: &str, edits: &[(&str, &str)]) -> Plan {
        let fixture = edits
            .iter()
            .fold(self.fixture.clone(), |fixture, (from, to)| {
                edited(&fixture, from, to)
            });
        let (is_success, link) = self.run(commands, &fixture, "");
        assert!(is_success, "{edits:?}");
        open(&link)
    }

    /// Checks that the fixture is safe and no case is, and returns the fixture's plan.
    #[track_caller]
    fn check(&self, commands: &str, cases: &[Case]) -> Plan {
        let healthy = self.plan(commands, &[]);
        expect_safe(&healthy);
        for &(from, to, check, state) in cases {
            expect(&self.plan(commands, &[(from, to)]), check, state, to);
        }
        healthy
    }

    /// Checks that the link omits the secrets that these edits plant, and still gives the same plan.
    #[track_caller]
    fn check_secrets(&self, commands: &str, edits: &[(&str, &str)]) {
        let fixture = edits
            .iter()
            .fold(self.fixture.clone(), |fixture, (before, secret)| {
                edited(&fixture, before, &format!("{secret}{before}"))
            });
        let (is_success, link) = self.run(commands, &fixture, "");
        assert!(is_success && fixture.contains(MARKER));
        expect_no_secret(&link);
        assert_eq!(open(&link), self.plan(commands, &[]));
    }

    /// Checks that the commands print no link if one of these calls fails.
    #[track_caller]
    fn check_failures(&self, commands: &str, calls: &[&str]) {
        for call in calls {
            assert_eq!(
                self.run(commands, &self.fixture, call),
                (false, String::new()),
                "{call}"
            );
        }
    }
}

/// Stands for a password in a fixture.
const MARKER: &str = "S3CRET";

#[track_caller]
fn expect_no_secret(link: &str) {
    let data = link
        .split_once("#i1")
        .unwrap()
        .1
        .trim()
        .replace('-', "+")
        .replace('_', "/");
    let padded = format!("{data:=<0$}", data.len().next_multiple_of(4));
    let output = Command::new("sh")
        .args([
            "-c",
            r#"printf %s "$1" | base64 -d | gzip -d"#,
            "-",
            &padded,
        ])
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && !text.contains(MARKER), "{text}");
}

#[track_caller]
fn open(text: &str) -> Plan {
    detect_and_open_text(text, None).unwrap().plan
}

#[track_caller]
fn summary(plan: &Plan) -> Summary {
    let assessment = assess(plan, Effort::INTERACTIVE);
    let answers = assessment.answers.as_ref();
    answers
        .unwrap_or_else(|| panic!("{:#?}", assessment.problems))
        .summary()
}

#[track_caller]
fn expect_safe(plan: &Plan) {
    let summary = summary(plan);
    assert_eq!(summary.status, SummaryStatus::Safe, "{summary:#?}");
}

#[track_caller]
fn expect(plan: &Plan, check: CheckKind, state: CheckState, case: &str) {
    let summary = summary(plan);
    assert_eq!(summary.state(check), state, "{case}: {summary:#?}");
    assert!(!summary.status.recovers(), "{case}: {summary:#?}");
}

/// Checks that exactly these checks are unconfirmed, and none fails.
#[track_caller]
fn expect_unconfirmed(plan: &Plan, checks: &[CheckKind]) {
    let summary = summary(plan);
    let concerns: Vec<CheckKind> = summary.concerns().map(|check| check.kind).collect();
    assert_eq!(
        (summary.status, &*concerns),
        (SummaryStatus::Unconfirmed, checks),
        "{summary:#?}"
    );
}

fn vm<'a>(plan: &'a Plan, name: &str) -> &'a VmGroup {
    plan.vms.iter().find(|vm| vm.name == name).unwrap()
}
