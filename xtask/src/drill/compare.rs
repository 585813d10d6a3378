//! Compares what libvirt observed with Headroom's prediction.

use std::collections::BTreeMap;

use super::headroom::Report;
use super::lab::{Event, EventKind, Placement};
use super::scenarios::{FAILED_NODE, NODE_MIB, Scenario};

/// The VMs before and after a change, and the events in between.
pub struct Observation {
    pub before: Placement,
    pub after: Placement,
    pub events: Vec<Event>,
}

impl Observation {
    /// The time of the last event of this kind for a node or VM.
    pub fn last_event_time(&self, subject: &str, kind: EventKind) -> Option<f64> {
        let event =
            self.events.iter().rfind(|event| event.subject == subject && event.kind == kind);
        event.map(|event| event.time)
    }

    /// The VMs that stopped or rebooted. A live migration does neither.
    pub fn interrupted(&self) -> Vec<&str> {
        let vms = self.before.keys().map(String::as_str);
        vms.filter(|vm| {
            !self.after.contains_key(*vm)
                || self
                    .last_event_time(vm, EventKind::Stop)
                    .or(self.last_event_time(vm, EventKind::Boot))
                    .is_some()
        })
        .collect()
    }

    /// The lines of a table with each VM's predicted and actual host and restart time.
    pub fn table(&self, report: &Report) -> Vec<String> {
        let line = |[vm, before, predicted, actual, predicted_start, actual_start]: [&str; 6]| {
            format!(
                "{vm:<6}{before:<8}{predicted:<11}{actual:<8}{predicted_start:>15}{actual_start:>14}"
            )
        };
        let seconds =
            |time: Option<f64>| time.map_or("-".to_owned(), |time| format!("{time:.1} s"));
        let power_cut = self.last_event_time(FAILED_NODE, EventKind::PowerCut);
        let mut lines =
            vec![line(["VM", "Before", "Predicted", "Actual", "Predicted start", "Actual start"])];
        for (vm, host) in &self.before {
            lines.push(line([
                vm,
                host,
                report.predicted_host(FAILED_NODE, vm, host).unwrap_or("down"),
                self.after.get(vm).map_or("down", String::as_str),
                &seconds(report.restart_seconds(FAILED_NODE, vm)),
                &seconds(
                    self.last_event_time(vm, EventKind::Boot)
                        .zip(power_cut)
                        .map(|(boot, power_cut)| boot - power_cut),
                ),
            ]));
        }
        lines
    }

    /// Every difference in hosts and outcome. Times depend on the machine and are not checked.
    pub fn mismatches(&self, report: &Report, scenario: &Scenario) -> Vec<String> {
        let mut mismatches = Vec::new();
        let interrupted = self.interrupted();
        let describe =
            |host: Option<&str>| host.map_or("down".to_owned(), |host| format!("on {host}"));
        for (vm, host) in &self.before {
            let predicted = report.predicted_host(FAILED_NODE, vm, host);
            let actual = self.after.get(vm).map(String::as_str);
            if predicted != actual {
                mismatches.push(format!(
                    "{vm} is {}, but was predicted to be {}.",
                    describe(actual),
                    describe(predicted)
                ));
            } else if host != FAILED_NODE
                && interrupted.contains(&vm.as_str())
                && !report.is_affected(FAILED_NODE, vm)
            {
                mismatches.push(format!("{vm} rebooted on {host}, which was not predicted."));
            }
        }
        let recovery_problem = self.recovery_problem(scenario);
        let outcome = recovery_problem.as_deref().unwrap_or("the cluster recovered");
        if recovery_problem.is_none() != scenario.is_safe {
            mismatches.push(format!("The scenario expects another outcome, but {outcome}."));
        }
        if !matches!(
            (report.status(), &recovery_problem),
            ("safe" | "tight", None) | ("not-safe", Some(_))
        ) {
            mismatches.push(format!("The status is {}, but {outcome}.", report.status()));
        }
        mismatches
    }

    /// Describes a VM that is down or a node that is overcommitted. Returns `None` if the cluster
    /// recovered.
    pub fn recovery_problem(&self, scenario: &Scenario) -> Option<String> {
        let mut used: BTreeMap<&String, u32> = BTreeMap::new();
        for &(vm, mib, _) in scenario.vms {
            match self.after.get(vm) {
                Some(host) => *used.entry(host).or_default() += mib,
                None => return Some(format!("{vm} stayed down")),
            }
        }
        let (host, mib) = used.into_iter().find(|(_, mib)| *mib > NODE_MIB)?;
        Some(format!("{host} is overcommitted by {} MiB", mib - NODE_MIB))
    }
}

#[cfg(test)]
mod tests {
    use super::super::scenarios::DEFAULT;
    use super::*;

    /// An observation of the default scenario, in which `db` ends up on `db_host` or is down.
    fn observed(db_host: Option<&str>, log: &str) -> Observation {
        let before: Placement = DEFAULT.placement();
        let mut after = before.clone();
        after.remove("db");
        after.extend(db_host.map(|host| ("db".to_owned(), host.to_owned())));
        Observation { before, after, events: log.lines().filter_map(Event::parse).collect() }
    }

    #[test]
    fn a_reboot_interrupts_a_vm_and_a_migration_does_not() {
        let migration = "1.0 kvm3 db Started Migrated\n2.0 kvm1 db Stopped Migrated";
        assert!(observed(Some("kvm3"), migration).interrupted().is_empty());
        let reboot = "1.0 kvm1 db Stopped Destroyed\n2.0 kvm1 db Started Booted";
        assert_eq!(observed(Some("kvm1"), reboot).interrupted(), ["db"]);
        assert_eq!(observed(None, "").interrupted(), ["db"]);
    }

    #[test]
    fn reports_wrong_predictions() {
        let mismatches = |status: &str, db_host, log| {
            let report = Report(serde_json::json!({
                "summary": {"status": status},
                "failoverCapacity": {"restartPlans": [{"failedHost": "kvm1", "predicted": [{"vm": "db", "host": "kvm3"}]}]},
            }));
            observed(db_host, log).mismatches(&report, &DEFAULT).join(" ")
        };
        assert_eq!(mismatches("safe", Some("kvm3"), ""), "");
        for (status, db_host, log, expected) in [
            ("safe", Some("kvm2"), "", "predicted to be on kvm3"),
            ("safe", Some("kvm2"), "", "safe, but kvm2 is overcommitted"),
            ("tight", None, "", "tight, but db stayed down"),
            ("unconfirmed", Some("kvm3"), "", "the cluster recovered"),
            ("safe", Some("kvm3"), "1.0 kvm2 app Started Booted", "app rebooted"),
        ] {
            assert!(mismatches(status, db_host, log).contains(expected), "{expected}");
        }
    }
}
