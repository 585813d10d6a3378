//! PowerShell scripts, run by the real PowerShell against `tests/exports/stand-ins.ps1`.

use headroom_model::model::PlatformId::{HyperV2008, HyperV2008R2, HyperV2022, Vsphere8};
use headroom_output::export::commands::Mode;
use serde_json::{Value, json};
use test_support::powershell;

use super::lab::{Lab, ScriptRun, VMS, export_text, one_move_plan, script, step, three_moves};

/// The expected result of running a script.
pub enum Expect {
    /// Succeed with this log of changes.
    Done(Vec<String>),
    /// Stop for this reason, after this number of changes.
    Stopped(&'static str, usize),
    /// Succeed without a change, and print this text.
    Prints(&'static str),
}
use Expect::Stopped;

pub fn done(log: &[&str]) -> Expect {
    Expect::Done(log.iter().map(|line| (*line).to_owned()).collect())
}

/// Mock clusters and the script runs queued for each. One PowerShell process runs them all, because
/// it starts slowly.
#[derive(Default)]
pub struct Cases {
    cases: Vec<Value>,
    expected: Vec<Expect>,
}

pub fn vm(id: &str, name: &str, host: &str) -> Value {
    json!({ "Id": id, "Name": name, "Host": host, "State": "running" })
}

impl Cases {
    /// Starts a new cluster with [`VMS`], and returns its state for editing.
    pub fn add_cluster(&mut self) -> &mut Value {
        let vms = VMS.map(|(id, name, host)| vm(id, name, host));
        let hosts = json!({ "h1": true, "h2": true, "h3": true });
        self.cases.push(json!({ "Vms": vms, "Hosts": hosts, "Runs": [] }));
        self.cases.last_mut().unwrap()
    }

    /// Queues a run on the newest cluster. `fault` is the fault to inject, or empty for none.
    pub fn run(&mut self, script: &str, fault: &str, expected: Expect) {
        self.run_with(script, fault, json!({}), expected);
    }

    /// Like [`Self::run`], with named arguments for the script.
    pub fn run_with(&mut self, script: &str, fault: &str, arguments: Value, expected: Expect) {
        assert!(script.is_ascii());
        let runs = self.cases.last_mut().unwrap()["Runs"].as_array_mut().unwrap();
        runs.push(json!({ "Script": script, "Fault": fault, "Arguments": arguments }));
        self.expected.push(expected);
    }

    /// Executes all queued runs and asserts their results. Skips them if PowerShell is not
    /// installed.
    pub fn check(self) {
        let lab = Lab::new();
        lab.write("cases.json", &json!(self.cases).to_string());
        let file = lab.dir.join("cases.json");
        let mocks = include_str!("../../../exports/stand-ins.ps1");
        let Some(output) = powershell::run(mocks, &[("CASES", file.to_str().unwrap())]) else {
            return;
        };
        assert_eq!(output.lines().count(), self.expected.len(), "{output}");
        for (line, expected) in output.lines().zip(self.expected) {
            let outcome: ScriptRun = serde_json::from_str(line).unwrap();
            match expected {
                Expect::Done(log) => {
                    outcome.assert_done(&log.iter().map(String::as_str).collect::<Vec<_>>());
                }
                Expect::Prints(text) => {
                    outcome.assert_done(&[]);
                    assert!(outcome.output.contains(text), "{outcome:#?}");
                }
                Stopped(reason, changes) => outcome.assert_stopped(reason, changes),
            }
        }
    }
}

#[test]
fn powershell_scripts_check_wait_verify_and_resume() {
    let mut cases = Cases::default();
    for (platform, mode, command) in [
        (HyperV2022, Mode::Live, "RoleLive"),
        (HyperV2008R2, Mode::Live, "Role"),
        (HyperV2008, Mode::Quick, "cluster.exe"),
        (Vsphere8, Mode::Live, "Move-VM"),
    ] {
        let text = script(platform, &three_moves(mode));
        cases.add_cluster();
        cases.run_with(&text, "", json!({ "DryRun": true }), done(&[]));
        cases.run(&text, "fail", Stopped("failed", 1));
        let log = ["101 h3", "102 h3", "103 h1"].map(|rest| format!("{command} {rest}"));
        cases.run(&text, "lag", Expect::Done(log.to_vec()));
        cases.run(&text, "", done(&[]));
        cases.add_cluster()["Hosts"]["h1"] = json!(false);
        cases.run(&text, "", Stopped("Host h1", 0));
        cases.add_cluster()["Vms"][2]["Host"] = json!("h3");
        cases.run(&text, "", Stopped("is running on h3", 0));
        cases.add_cluster()["Vms"][1] = vm("104", "web", "h1");
        cases.run(&text, "", Stopped("Several VMs", 0));
    }
    add_fault_cases(&mut cases);
    add_mode_cases(&mut cases);
    add_name_cases(&mut cases);
    super::preferences::add_hyper_v_cases(&mut cases);
    cases.check();
}

/// Adds cases in which a move has no effect, is reverted, hangs or needs manual confirmation.
fn add_fault_cases(cases: &mut Cases) {
    let text = script(HyperV2022, &three_moves(Mode::Live));
    cases.add_cluster();
    cases.run(&text, "ignore", Stopped("is running on h1", 1));
    cases.run(&text, "back", Stopped("Step 1, web", 2));
    let steps = [("web", "h1", "h3"), ("db", "h2", "h1"), ("web", "h3", "h2")];
    let text = script(HyperV2022, &steps.map(|(vm, from, to)| step(vm, from, to, Mode::Live)));
    cases.add_cluster();
    cases.run_with(&text, "hang", json!({ "Timeout": 10 }), Stopped("still busy", 1));
    cases.run(&text, "", done(&["RoleLive 103 h1", "RoleLive 101 h2"]));
    cases.run(&text, "", done(&[]));
    let steps = ["a\nb", "web"].map(|vm| step(vm, "h1", "h2", Mode::Live));
    let text = script(HyperV2022, &steps);
    cases.add_cluster();
    cases.run(&text, "", Stopped("-Confirmed 1", 0));
    cases.run_with(&text, "", json!({ "Confirmed": 1 }), done(&["RoleLive 101 h2"]));
}

/// Adds cases for the migration modes, including those that a platform does not support.
fn add_mode_cases(cases: &mut Cases) {
    for (platform, mode, fault, expected) in [
        (HyperV2022, Mode::Quick, "", done(&["RoleQuick 101 h2"])),
        (HyperV2022, Mode::StartedAnew, "", done(&["RoleShutdown 101 h2"])),
        (HyperV2022, Mode::Stopped, "", done(&["Group 101 h2"])),
        (HyperV2008R2, Mode::Quick, "", done(&["Group 101 h2"])),
        (HyperV2008R2, Mode::Quick, "turn-off", Stopped("yourself", 0)),
        (HyperV2008R2, Mode::StartedAnew, "", Stopped("yourself", 0)),
        (HyperV2008, Mode::Live, "", Stopped("yourself", 0)),
        (Vsphere8, Mode::Quick, "", Stopped("not to finish", 0)),
        (Vsphere8, Mode::StartedAnew, "", Stopped("yourself", 0)),
    ] {
        let state = if mode == Mode::Stopped { "stopped" } else { "running" };
        cases.add_cluster()["Vms"][0]["State"] = json!(state);
        cases.run(&script(platform, &[step("web", "h1", "h2", mode)]), fault, expected);
    }
}

/// Adds cases for duplicate VM names and names with special characters.
fn add_name_cases(cases: &mut Cases) {
    for (platform, id, command) in
        [(HyperV2022, "104", "RoleLive"), (Vsphere8, "vm-104", "Move-VM")]
    {
        let moved = || Expect::Done(vec![format!("{command} 104 h2")]);
        cases.add_cluster()["Vms"][1] = vm("104", "web", "h1");
        cases.run(&export_text(&protected(one_move_plan(platform, id)), "moves"), "", moved());
        for name in ["we[ab]", "*", "a'; throw 1; '$(throw 2) \u{2019}; Größe \u{1f600}"] {
            cases.add_cluster()["Vms"][1] = vm("104", name, "h1");
            cases.run(&script(platform, &[step(name, "h1", "h2", Mode::Live)]), "", moved());
        }
    }
}

/// Hyper-V scripts move only VMs that have a cluster role.
fn protected(mut plan: headroom_model::model::Plan) -> headroom_model::model::Plan {
    plan.vms[0].highly_available = true;
    plan
}
