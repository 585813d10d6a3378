//! Runs the scripts and one-liners of `docs/collect` against mock tools, and assesses their output.
//!
//! Each platform has a fixture of a healthy cluster. A test case edits the fixture, and names the
//! check that must detect the fault.

mod devices;
mod govc;
mod kubevirt;
mod kubevirt_constraints;
mod kubevirt_nodes;
mod labs;
mod pacemaker;
mod powershell;
mod property_paths;
mod proxmox;
mod proxmox_ceph;
mod readers;
mod xapi;

use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use headroom_analysis::what_if::{Change, what_if};
use headroom_assess::assess::checks::{CheckState, Summary, SummaryStatus};
use headroom_import::detect_and_open_text;
use headroom_model::model::{CheckKind, NoteResult, Plan, VmGroup};
use headroom_model::settings::Effort;
use test_support::full::assess_fully;

const README: &str = include_str!("../../../../docs/collect/README.md");

/// A fault to inject: `(text in the fixture, replacement, affected check, expected state)`.
type Case = (&'static str, &'static str, CheckKind, CheckState);

fn script(name: &str) -> String {
    std::fs::read_to_string(Path::new(test_support::ROOT).join("docs/collect").join(name)).unwrap()
}

/// The README's one-line command that uses `tool` and prints an inventory link (`#i1…`).
fn one_liner(tool: &str) -> &'static str {
    README.lines().find(|line| line.contains(tool) && line.contains("#i1")).unwrap()
}

/// Replaces every occurrence of `from`. Panics if there is none.
#[track_caller]
fn replace_text(fixture: &str, from: &str, to: &str) -> String {
    assert!(fixture.contains(from), "the fixture lacks {from}");
    fixture.replace(from, to)
}

/// A directory with a shell script that mocks a platform's CLI, and the files that the mock reads.
struct MockTool {
    directory: PathBuf,
    /// The files, each after a line `@@ PATH`.
    fixture: String,
}

impl MockTool {
    /// Installs the shell `code` as the program `tool`. It runs in the directory, and fails if its
    /// arguments contain `$FAIL`.
    fn new(test: &str, tool: &str, code: &str, fixture: &str) -> MockTool {
        let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("collect-{test}"));
        let _ = std::fs::remove_dir_all(&directory);
        std::fs::create_dir_all(&directory).unwrap();
        let fail =
            r#"case "$*" in *"${FAIL:-never}"*) echo 'connection refused' >&2; exit 1 ;; esac"#;
        // A child process writes the program, because a file that this process has open for writing
        // cannot be run.
        let status = Command::new("sh")
            .args(["-c", r#"printf '#!/bin/sh\n%s\n%s\n' "$1" "$2" > "$3""#, "-", fail, code, tool])
            .current_dir(&directory)
            .status();
        assert!(status.unwrap().success());
        std::fs::set_permissions(directory.join(tool), PermissionsExt::from_mode(0o755)).unwrap();
        // It is Debian's default, and lacks the extensions of gawk.
        if let Some(mawk) = test_support::find_tool("mawk") {
            std::os::unix::fs::symlink(mawk, directory.join("awk")).unwrap();
        }
        MockTool { directory, fixture: fixture.to_owned() }
    }

    /// Writes the fixture's files and runs the commands. Returns whether they succeeded, and their
    /// stdout.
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
            .env("PATH", format!("{}:{}", self.directory.display(), std::env::var("PATH").unwrap()))
            .env("HEADROOM_PAGE", "https://example.org/")
            .env("HEADROOM_PVE_DIR", "files/etc")
            .env("HEADROOM_COROSYNC_CONF", "files/etc/corosync.conf")
            .env("HEADROOM_ARCSTATS", "files/arcstats")
            .env("GOVC_HOST", "esx1")
            .env("FAIL", failing_call)
            .output()
            .unwrap();
        (output.status.success(), String::from_utf8(output.stdout).unwrap())
    }

    /// Runs the commands on the fixture with these `(from, to)` edits, and imports the link that
    /// they print.
    #[track_caller]
    fn collect_plan(&self, commands: &str, edits: &[(&str, &str)]) -> Plan {
        let fixture = edits
            .iter()
            .fold(self.fixture.clone(), |fixture, (from, to)| replace_text(&fixture, from, to));
        let (is_success, link) = self.run(commands, &fixture, "");
        assert!(is_success, "{edits:?}");
        open_undated(&link)
    }

    /// Checks that the fixture is safe and no case is, and returns the fixture's plan.
    #[track_caller]
    fn check_cases(&self, commands: &str, cases: &[Case]) -> Plan {
        let healthy = self.collect_plan(commands, &[]);
        assert_safe(&healthy);
        if ["mawk", "gawk"].into_iter().all(test_support::require_tool) {
            let with_gawk = format!("awk() {{ gawk \"$@\"; }}\n{commands}");
            assert_eq!(self.collect_plan(&with_gawk, &[]), healthy);
        }
        for &(from, to, check, state) in cases {
            assert_unsafe(&self.collect_plan(commands, &[(from, to)]), check, state, to);
        }
        healthy
    }

    /// Inserts each `(anchor, secret)` before its anchor in the fixture. Checks that the link omits
    /// the secrets and still yields the same plan.
    #[track_caller]
    fn check_secrets(&self, commands: &str, edits: &[(&str, &str)]) {
        let fixture = edits.iter().fold(self.fixture.clone(), |fixture, (anchor, secret)| {
            replace_text(&fixture, anchor, &format!("{secret}{anchor}"))
        });
        let (is_success, link) = self.run(commands, &fixture, "");
        assert!(is_success && fixture.contains(SECRET));
        assert_no_secret(&link);
        assert_eq!(open_undated(&link), self.collect_plan(commands, &[]));
    }

    /// Checks that the commands print no link if one of these calls fails.
    #[track_caller]
    fn check_failures(&self, commands: &str, calls: &[&str]) {
        for call in calls {
            assert_eq!(self.run(commands, &self.fixture, call), (false, String::new()), "{call}");
        }
    }
}

/// The placeholder for passwords in fixtures.
const SECRET: &str = "S3CRET";

/// Decodes a link's payload (gzip in base64url) and asserts that it does not contain `SECRET`.
#[track_caller]
fn assert_no_secret(link: &str) {
    let data = link.split_once("#i1").unwrap().1.trim().replace('-', "+").replace('_', "/");
    let padded = format!("{data:=<0$}", data.len().next_multiple_of(4));
    let output = Command::new("sh")
        .args(["-c", r#"printf %s "$1" | base64 -d | gzip -d"#, "-", &padded])
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && !text.contains(SECRET), "{text}");
}

/// The plan without its date, which differs between two runs.
#[track_caller]
fn open_undated(text: &str) -> Plan {
    Plan { inventory_date: None, ..open(text) }
}

#[track_caller]
fn open(text: &str) -> Plan {
    detect_and_open_text(text, None).unwrap().plan
}

#[track_caller]
fn summary(plan: &Plan) -> Summary {
    let outcome = assess_fully(plan, Effort::INTERACTIVE);
    let assessment = outcome.assessment.as_ref();
    assessment.unwrap_or_else(|| panic!("{:#?}", outcome.problems)).summary()
}

#[track_caller]
fn assert_safe(plan: &Plan) {
    let summary = summary(plan);
    assert_eq!(summary.status, SummaryStatus::Safe, "{summary:#?}");
}

/// Asserts that `check` has this state, and that the summary does not claim that the cluster
/// recovers.
#[track_caller]
fn assert_unsafe(plan: &Plan, check: CheckKind, state: CheckState, case: &str) {
    let summary = summary(plan);
    assert_eq!(summary.state(check), state, "{case}: {summary:#?}");
    assert!(!summary.status.recovers(), "{case}: {summary:#?}");
}

/// Checks that exactly these checks are unconfirmed, and none fails.
#[track_caller]
fn assert_unconfirmed(plan: &Plan, checks: &[CheckKind]) {
    let summary = summary(plan);
    let concerns: Vec<CheckKind> = summary.concerns().map(|check| check.kind).collect();
    assert_eq!((summary.status, &*concerns), (SummaryStatus::Unconfirmed, checks), "{summary:#?}");
}

/// Checks that a VM's restart is unconfirmed, and that exactly these devices block its live migration.
#[track_caller]
fn assert_tied(plan: &Plan, name: &str, blockers: &[&str]) {
    assert_unconfirmed(plan, &[CheckKind::Rules]);
    assert_eq!(vm(plan, name).limited_by.devices, blockers);
    assert_eq!(vm(plan, name).restarts_to_move, !blockers.is_empty());
}

/// The answer to a drain of this host.
fn drain(plan: &Plan, host: &str) -> String {
    let result = what_if(plan, &[Change::Drain { host: host.into() }], Effort::QUICK).unwrap();
    headroom_output::what_if::serializable(&result).headline
}

/// The findings that still affect a check after a drain of this host, as their texts.
fn findings_after_drain(plan: &Plan, host: &str) -> Vec<String> {
    let result = what_if(plan, &[Change::Drain { host: host.into() }], Effort::QUICK).unwrap();
    let open = result.plan.import_notes.iter().filter(|note| note.result != NoteResult::Read);
    open.filter_map(|note| note.text.clone()).collect()
}

/// The plan after an update from a later inventory.
fn updated(plan: &Plan, text: &str) -> Plan {
    test_support::fleet_steps::updated(std::slice::from_ref(plan), text).unwrap().remove(0)
}

fn vm<'a>(plan: &'a Plan, name: &str) -> &'a VmGroup {
    plan.vms.iter().find(|vm| vm.name == name).unwrap()
}
