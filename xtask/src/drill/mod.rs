//! Tests Headroom's advice and predictions on a real Pacemaker cluster. See `docs/development/drill.md`.

mod compare;
mod departures;
mod fix;
mod headroom;
mod lab;
mod scenarios;

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use clap::builder::{PossibleValue, PossibleValuesParser};

use crate::failure::{Failure, TaskResult};
use compare::Observation;
use headroom::{Headroom, Report};
use lab::{EventKind, Lab};
use scenarios::{FAILED_NODE, Scenario, Script};

#[derive(Debug, PartialEq, clap::Args)]
pub struct Options {
    /// The scenarios to run
    #[arg(value_parser = scenario_parser(), default_value = scenarios::DEFAULT.name)]
    scenarios: Vec<String>,
    /// Run every scenario
    #[arg(long, conflicts_with = "scenarios")]
    all: bool,
    /// The number of scenarios to run concurrently
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..))]
    jobs: u8,
}

fn scenario_parser() -> PossibleValuesParser {
    scenarios::ALL
        .iter()
        .map(|scenario| PossibleValue::new(scenario.name).help(scenario.description))
        .into()
}

/// Runs the selected scenarios on `options.jobs` threads.
pub fn run(options: &Options) -> TaskResult {
    lab::check_requirements()?;
    let headroom = Headroom::locate()?;
    let is_selected = |scenario: &&Scenario| {
        options.all || options.scenarios.iter().any(|name| name == scenario.name)
    };
    let selected: Vec<&Scenario> = scenarios::ALL.iter().filter(is_selected).collect();
    let next = AtomicUsize::new(0);
    let (sender, receiver) = std::sync::mpsc::channel();
    std::thread::scope(|scope| {
        for _ in 0..options.jobs {
            scope.spawn(|| {
                while let Some(scenario) = selected.get(next.fetch_add(1, Ordering::Relaxed)) {
                    if let Err(failure) = Drill::new(scenario, &headroom).and_then(Drill::run) {
                        let _ = sender.send(format!("{}: {failure}", scenario.name));
                    }
                }
            });
        }
    });
    let failed: Vec<String> = receiver.try_iter().collect();
    println!("\nDrills: {} passed, {} failed", selected.len() - failed.len(), failed.len());
    if failed.is_empty() { Ok(()) } else { Err(Failure::new(failed.join("\n"))) }
}

/// One run of a scenario.
struct Drill<'a> {
    scenario: &'a Scenario,
    headroom: &'a Headroom,
    lab: Lab,
    /// Where inventories, reports, scripts and logs are saved.
    directory: PathBuf,
    start: Instant,
}

impl<'a> Drill<'a> {
    fn new(scenario: &'a Scenario, headroom: &'a Headroom) -> TaskResult<Drill<'a>> {
        let directory =
            crate::root().join(format!("target/drill/{}-{}", scenario.name, std::process::id()));
        std::fs::create_dir_all(&directory).map_err(Failure::for_path(&directory))?;
        Ok(Drill { scenario, headroom, lab: Lab::new()?, directory, start: Instant::now() })
    }

    fn run(self) -> TaskResult {
        let result = self.build().and_then(|()| self.exercise());
        let saved = self.lab.call(&["logs"]).and_then(|logs| self.save("cluster.log", &logs));
        match &result {
            Ok(()) => self.log("Passed."),
            Err(failure) => {
                self.log(&format!("FAILED. {failure}\nSee {}.", self.directory.display()))
            }
        }
        result.and(saved.map(drop))
    }

    fn exercise(&self) -> TaskResult {
        if let Some(Script::Drain) = self.scenario.script {
            return self.drain_and_return();
        }
        self.fail_node(&self.follow_advice()?)?;
        match self.scenario.script {
            Some(Script::PreparedRecovery) => self.recover(&self.directory.join("before.txt")),
            Some(Script::Recovery) => self.recover(&self.collect("outage")?),
            Some(Script::Drain) | None => Ok(()),
        }
    }

    /// Starts the nodes, configures the cluster and starts the VMs.
    fn build(&self) -> TaskResult {
        let scenario = self.scenario;
        self.log(&format!("{}.\nStarting {} nodes.", scenario.description, scenario.nodes));
        self.lab.call(&[
            "up",
            &scenario.nodes.to_string(),
            &scenario.token_milliseconds.to_string(),
        ])?;
        for node in scenario.without_modprobe {
            self.lab.call(&["on", node, "mount", "--bind", "/dev/null", "/usr/sbin/modprobe"])?;
        }
        self.log(&format!("Configuring the cluster and starting {} VMs.", scenario.vms.len()));
        self.configure(scenario.fencing)?;
        self.configure("pcs resource defaults update resource-stickiness=100")?;
        for (vm, mib, host) in scenario.vms {
            self.lab.call(&["any", "lab", "vm", vm, &mib.to_string(), host])?;
        }
        self.configure(&scenario.setup.join("\n"))?;
        let vms: Vec<&str> = scenario.vms.iter().map(|vm| vm.0).collect();
        let ((), startup) =
            self.observe(|| self.configure(&format!("pcs resource enable {}", vms.join(" "))))?;
        // This also proves that boots are recorded, which the later checks rely on.
        if startup.after != scenario.placement()
            || vms.iter().any(|vm| startup.last_event_time(vm, EventKind::Boot).is_none())
        {
            return Err(Failure::new(format!(
                "libvirt did not report every VM's boot on its host. It runs {:?}.",
                startup.after
            )));
        }
        self.configure(&format!(
            "for vm in {}; do crm_resource --resource $vm --clear; done",
            vms.join(" ")
        ))?;
        self.configure(&scenario.changes.join("\n"))
    }

    fn configure(&self, commands: &str) -> TaskResult {
        self.lab.shell("Configuring the cluster", commands, &[])?;
        self.lab.call(&["settle"]).map(drop)
    }

    /// Applies the scenario's fix, if it has one. Returns the report for the resulting cluster.
    fn follow_advice(&self) -> TaskResult<Report> {
        let (inventory, report) = self.assess("before")?;
        let Some(fix) = self.scenario.fix else {
            return Ok(report);
        };
        let (promised_status, observation) = self.observe(|| {
            // A failed script may still have interrupted VMs, so report its error only after the
            // check below.
            let promised_status = self.apply(fix, &report, &inventory);
            self.lab.call(&["settle"])?;
            Ok(promised_status)
        })?;
        let interrupted = observation.interrupted();
        if !interrupted.is_empty() {
            return Err(Failure::new(format!(
                "The fix stopped or rebooted {}.",
                interrupted.join(", ")
            )));
        }
        let promised_status = promised_status?;
        let migrations =
            observation.events.iter().filter(|event| event.kind == EventKind::Migration);
        self.log(&format!("No VM stopped or rebooted. Live migrations: {}.", migrations.count()));
        let (_, report) = self.assess("after")?;
        if report.status() != promised_status {
            return Err(Failure::new(format!(
                "The fix promised the status {promised_status}, but it is {}.",
                report.status()
            )));
        }
        Ok(report)
    }

    /// Powers off a node, and compares the recovery with the report's prediction.
    fn fail_node(&self, report: &Report) -> TaskResult {
        self.log(&format!("Powering off {FAILED_NODE}."));
        let (_, observation) = self.observe(|| self.lab.call(&["fail", FAILED_NODE]))?;
        self.log(&observation.table(report).join("\n"));
        self.log(&format!(
            "Outcome: {}.",
            observation.recovery_problem(self.scenario).as_deref().unwrap_or("recovered")
        ));
        let mismatches = observation.mismatches(report, self.scenario);
        if mismatches.is_empty() { Ok(()) } else { Err(Failure::new(mismatches.join(" "))) }
    }

    /// Runs an action, and records its effect on the VMs.
    fn observe<T>(&self, action: impl FnOnce() -> TaskResult<T>) -> TaskResult<(T, Observation)> {
        let before = self.lab.placement()?;
        let ((result, after), events) =
            self.lab.observe(|| Ok((action()?, self.lab.placement()?)))?;
        Ok((result, Observation { before, after, events }))
    }

    /// Collects and assesses an inventory. Returns its path and the report.
    fn assess(&self, name: &str) -> TaskResult<(PathBuf, Report)> {
        let inventory = self.collect(name)?;
        let report = self.headroom.assess(&inventory)?;
        self.log(&format!("Status {}: {}", report.status(), report.headline()));
        Ok((inventory, report))
    }

    /// Saves the collector's output, and the full CIB for `crm_simulate`.
    fn collect(&self, name: &str) -> TaskResult<PathBuf> {
        self.save(&format!("{name}.xml"), &self.lab.call(&["any", "cibadmin", "--query"])?)?;
        let path = crate::root().join("docs/collect/pacemaker.sh");
        let collector = std::fs::read_to_string(&path).map_err(Failure::for_path(&path))?;
        self.save(&format!("{name}.txt"), &self.lab.shell("The collector", &collector, &[])?)
    }

    fn save(&self, name: &str, content: &str) -> TaskResult<PathBuf> {
        let path = self.directory.join(name);
        std::fs::write(&path, content).map_err(Failure::for_path(&path))?;
        Ok(path)
    }

    fn log(&self, text: &str) {
        let prefix = format!("[{} {:>3} s] ", self.scenario.name, self.start.elapsed().as_secs());
        println!("{prefix}{}", text.replace('\n', &format!("\n{prefix}")));
    }
}

/// Returns a command's output. If it fails, the error contains its error stream.
fn capture_output(command: &mut Command, name: &str) -> TaskResult<String> {
    let output = command.stdin(Stdio::null()).output();
    let output =
        output.map_err(|error| Failure::new(format!("{name} could not be started: {error}.")))?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let errors = String::from_utf8_lossy(&output.stderr);
    Err(Failure::new(format!("{name} failed ({}). {}", output.status, errors.trim())))
}
