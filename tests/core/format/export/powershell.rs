//! PowerShell scripts, run by the real PowerShell against `tests/exports/stand-ins.ps1`.

use headroom::format::export::commands::Mode;
use headroom::model::PlatformId::{HyperV2008, HyperV2008R2, HyperV2022, Vsphere8};
use serde_json::{Value, json};
use test_support::powershell;

use super::lab::{Lab, Outcome, VMS, one_move_plan, script, step, text_of, three_moves};

/// What a run must do: succeed with this log, or stop for this reason after this number of changes.
pub enum Expect {
    Done(Vec<String>),
    Stopped(&'static str, usize),
    /// Succeed without a change, and print this text.
    Prints(&'static str),
}
use Expect::Stopped;

pub fn done(log: &[&str]) -> Expect {
    Expect::Done(log.iter().map(|line| (*line).to_owned()).collect())
}

/// Clusters with the runs on each. One PowerShell process runs them all, because it starts slowly.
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
    pub fn cluster(&mut self) -> &mut Value {
        let vms = VMS.map(|(id, name, host)| vm(id, name, host));
        let hosts = json!({ "h1": true, "h2": true, "h3": true });
        self.cases
            .push(json!({ "Vms": vms, "Hosts": hosts, "Runs": [] }));
        self.cases.last_mut().unwrap()
    }

    pub fn run(&mut self, script: &str, fault: &str, expect: Expect) {
        self.run_with(script, fault, json!({}), expect);
    }

    pub fn run_with(&mut self, script: &str, fault: &str, arguments: Value, expect: Expect) {
        assert!(script.is_ascii());
        let runs = self.cases.last_mut().unwrap()["Runs"]
            .as_array_mut()
            .unwrap();
        runs.push(json!({ "Script": script, "Fault": fault, "Arguments": arguments }));
        self.expected.push(expect);
    }

    pub fn check(self) {
        let lab = Lab::new();
        lab.write("cases.json", &json!(self.cases).to_string());
        let file = lab.dir.join("cases.json");
        let stand_ins = include_str!("../../../exports/stand-ins.ps1");
        let Some(output) = powershell::run(stand_ins, &[("CASES", file.to_str().unwrap())]) else {
            return;
        };
        assert_eq!(output.lines().count(), self.expected.len(), "{output}");
        for (line, expect) in output.lines().zip(self.expected) {
            let outcome: Outcome = serde_json::from_str(line).unwrap();
            match expect {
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
fn powershell_scripts_check_wait_verify_and_continue() {
    let mut cases = Cases::default();
    for (platform, way, command) in [
        (HyperV2022, Mode::Live, "RoleLive"),
        (HyperV2008R2, Mode::Live, "Role"),
        (HyperV2008, Mode::Quick, "cluster.exe"),
        (Vsphere8, Mode::Live, "Move-VM"),
    ] {
        let text = script(platform, &three_moves(way));
        cases.cluster();
        cases.run_with(&text, "", json!({ "DryRun": true }), done(&[]));
        cases.run(&text, "fail", Stopped("failed", 1));
        let log = ["101 h3", "102 h3", "103 h1"].map(|rest| format!("{command} {rest}"));
        cases.run(&text, "lag", Expect::Done(log.to_vec()));
        cases.run(&text, "", done(&[]));
        cases.cluster()["Hosts"]["h1"] = json!(false);
        cases.run(&text, "", Stopped("Host h1", 0));
        cases.cluster()["Vms"][2]["Host"] = json!("h3");
        cases.run(&text, "", Stopped("is running on h3", 0));
        cases.cluster()["Vms"][1] = vm("104", "web", "h1");
        cases.run(&text, "", Stopped("Several VMs", 0));
    }
    add_surprises(&mut cases);
    add_methods(&mut cases);
    add_names(&mut cases);
    super::preferences::add_hyper_v(&mut cases);
    cases.check();
}

fn add_surprises(cases: &mut Cases) {
    let text = script(HyperV2022, &three_moves(Mode::Live));
    cases.cluster();
    cases.run(&text, "ignore", Stopped("is running on h1", 1));
    cases.run(&text, "back", Stopped("Step 1, web", 2));
    let steps = [("web", "h1", "h3"), ("db", "h2", "h1"), ("web", "h3", "h2")];
    let text = script(
        HyperV2022,
        &steps.map(|(vm, from, to)| step(vm, from, to, Mode::Live)),
    );
    cases.cluster();
    cases.run_with(
        &text,
        "hang",
        json!({ "Timeout": 10 }),
        Stopped("still busy", 1),
    );
    cases.run(&text, "", done(&["RoleLive 103 h1", "RoleLive 101 h2"]));
    cases.run(&text, "", done(&[]));
    let steps = ["a\nb", "web"].map(|vm| step(vm, "h1", "h2", Mode::Live));
    let text = script(HyperV2022, &steps);
    cases.cluster();
    cases.run(&text, "", Stopped("-Confirmed 1", 0));
    cases.run_with(
        &text,
        "",
        json!({ "Confirmed": 1 }),
        done(&["RoleLive 101 h2"]),
    );
}

fn add_methods(cases: &mut Cases) {
    for (platform, way, fault, expect) in [
        (HyperV2022, Mode::Quick, "", done(&["RoleQuick 101 h2"])),
        (
            HyperV2022,
            Mode::StartedAnew,
            "",
            done(&["RoleShutdown 101 h2"]),
        ),
        (HyperV2022, Mode::Stopped, "", done(&["Group 101 h2"])),
        (HyperV2008R2, Mode::Quick, "", done(&["Group 101 h2"])),
        (
            HyperV2008R2,
            Mode::Quick,
            "turn-off",
            Stopped("yourself", 0),
        ),
        (HyperV2008R2, Mode::StartedAnew, "", Stopped("yourself", 0)),
        (HyperV2008, Mode::Live, "", Stopped("yourself", 0)),
        (Vsphere8, Mode::Quick, "", Stopped("not to finish", 0)),
        (Vsphere8, Mode::StartedAnew, "", Stopped("yourself", 0)),
    ] {
        let state = if way == Mode::Stopped {
            "stopped"
        } else {
            "running"
        };
        cases.cluster()["Vms"][0]["State"] = json!(state);
        cases.run(
            &script(platform, &[step("web", "h1", "h2", way)]),
            fault,
            expect,
        );
    }
}

fn add_names(cases: &mut Cases) {
    for (platform, id, command) in [
        (HyperV2022, "104", "RoleLive"),
        (Vsphere8, "vm-104", "Move-VM"),
    ] {
        let moved = || Expect::Done(vec![format!("{command} 104 h2")]);
        cases.cluster()["Vms"][1] = vm("104", "web", "h1");
        cases.run(&text_of(&one_move_plan(platform, id), "moves"), "", moved());
        for name in [
            "we[ab]",
            "*",
            "a'; throw 1; '$(throw 2) \u{2019}; Größe \u{1f600}",
        ] {
            cases.cluster()["Vms"][1] = vm("104", name, "h1");
            cases.run(
                &script(platform, &[step(name, "h1", "h2", Mode::Live)]),
                "",
                moved(),
            );
        }
    }
}
