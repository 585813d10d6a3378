//! Controls the lab, a Pacemaker cluster that `lab.sh` builds in Linux namespaces.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use super::capture_output;
use crate::failure::{Failure, TaskResult};
use crate::process;

/// Debian's packages, each with a file that it installs.
const PACKAGES: [(&str, &str); 14] = [
    ("pacemaker", "/usr/sbin/pacemakerd"),
    ("pacemaker-cli-utils", "/usr/sbin/crm_resource"),
    ("pacemaker-resource-agents", "/usr/lib/ocf/resource.d/pacemaker"),
    ("corosync", "/usr/sbin/corosync"),
    ("resource-agents", "/usr/lib/ocf/resource.d/heartbeat/VirtualDomain"),
    ("pcs", "/usr/sbin/pcs"),
    ("qemu-system-x86", "/usr/bin/qemu-system-x86_64"),
    ("libvirt-daemon", "/usr/sbin/libvirtd"),
    ("libvirt-daemon-driver-qemu", "/usr/share/augeas/lenses/libvirtd_qemu.aug"),
    ("libvirt-clients", "/usr/bin/virsh"),
    ("libxml2-utils", "/usr/bin/xmllint"),
    ("psmisc", "/usr/bin/fuser"),
    ("kmod", "/usr/sbin/modprobe"),
    ("iproute2", "/usr/sbin/ip"),
];

/// The host of each running VM.
pub type Placement = BTreeMap<String, String>;

/// An entry of the lab's event log.
pub struct Event {
    /// Seconds since the Unix epoch.
    pub time: f64,
    /// A node or a VM.
    pub subject: String,
    pub kind: EventKind,
}

#[derive(Clone, Copy, PartialEq)]
pub enum EventKind {
    PowerCut,
    Boot,
    Stop,
    Migration,
}

impl Event {
    /// Parses a line of the event log. Other kinds of events give `None`.
    pub fn parse(line: &str) -> Option<Event> {
        let (time, rest) = line.split_once(' ')?;
        let (subject, kind) = match *rest.split(' ').collect::<Vec<_>>() {
            [node, "off"] => (node, EventKind::PowerCut),
            [_, vm, "Started", "Booted"] => (vm, EventKind::Boot),
            [_, vm, "Stopped", "Migrated"] => (vm, EventKind::Migration),
            [_, vm, "Stopped", ..] => (vm, EventKind::Stop),
            _ => return None,
        };
        Some(Event { time: time.parse().ok()?, subject: subject.to_owned(), kind })
    }
}

/// Checks for the required privileges and packages. The error lists all that are missing.
pub fn check_requirements() -> TaskResult {
    let mut instructions = Vec::new();
    if process::output(isolated("id").arg("-u")).as_deref() != Some("0") {
        instructions.push("Run it as root, because it creates namespaces and mounts.".to_owned());
    } else if process::output(unshare().arg("true")).is_none() {
        instructions.push(
            "Allow it to create mount, network and PID namespaces. A container must be privileged."
                .to_owned(),
        );
    }
    let missing = PACKAGES.iter().filter(|(_, file)| !Path::new(file).exists());
    let missing: Vec<&str> = missing.map(|(package, _)| *package).collect();
    if !missing.is_empty() {
        instructions
            .push(format!("Run `apt-get install --no-install-recommends {}`.", missing.join(" ")));
    }
    if instructions.is_empty() {
        return Ok(());
    }
    Err(Failure::new(format!(
        "The drill cannot run here. It needs a disposable Debian machine (docs/development/drill.md).\n  {}",
        instructions.join("\n  ")
    )))
}

/// A running lab. It ends when the pipe to its first process closes, so it cannot outlive this process.
pub struct Lab {
    unshare: Child,
}

impl Lab {
    /// Creates the namespaces, without any nodes.
    pub fn new() -> TaskResult<Lab> {
        let script = crate::root().join("xtask/src/drill/lab.sh");
        let mut command = unshare();
        command.arg("bash").arg(&script).arg("serve").stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut lab = Lab { unshare: command.spawn().map_err(Failure::for_path(&script))? };
        let output = lab.unshare.stdout.take();
        match output.and_then(|output| BufReader::new(output).lines().next()) {
            Some(Ok(line)) if line == "ready" => Ok(lab),
            _ => Err(Failure::new("The lab did not start. See the message above.")),
        }
    }

    /// Calls a function of `lab.sh`, and returns its output.
    pub fn call(&self, arguments: &[&str]) -> TaskResult<String> {
        capture_output(self.command().args(arguments), &format!("`lab {}`", arguments.join(" ")))
    }

    /// Runs a shell script on a node, and returns its output.
    pub fn shell(&self, name: &str, script: &str, arguments: &[&str]) -> TaskResult<String> {
        capture_output(
            self.command().args(["any", "sh", "-ec", script, name]).args(arguments),
            name,
        )
    }

    /// Where libvirt runs the VMs.
    pub fn placement(&self) -> TaskResult<Placement> {
        let mut placement = Placement::new();
        for (vm, host) in self.call(&["where"])?.lines().filter_map(|line| line.split_once(' ')) {
            if let Some(other) = placement.insert(vm.to_owned(), host.to_owned()) {
                return Err(Failure::new(format!("{vm} runs on both {other} and {host}.")));
            }
        }
        Ok(placement)
    }

    /// Runs an action, and returns its result with the events that it caused.
    pub fn observe<T>(
        &self,
        action: impl FnOnce() -> TaskResult<T>,
    ) -> TaskResult<(T, Vec<Event>)> {
        let before = self.call(&["events"])?.lines().count();
        let result = action()?;
        let log = self.call(&["events"])?;
        Ok((result, log.lines().skip(before).filter_map(Event::parse).collect()))
    }

    fn command(&self) -> Command {
        let mut command = isolated("nsenter");
        for (option, file) in [("mount", "mnt"), ("net", "net"), ("pid", "pid_for_children")] {
            command.arg(format!("--{option}=/proc/{}/ns/{file}", self.unshare.id()));
        }
        command.arg("/mnt/sbin/lab");
        command
    }
}

impl Drop for Lab {
    fn drop(&mut self) {
        // Waiting closes the pipe first.
        let _ = self.unshare.wait();
    }
}

fn unshare() -> Command {
    let mut command = isolated("unshare");
    command.args(["--mount", "--net", "--pid", "--mount-proc", "--kill-child"]);
    command
}

/// A command without the caller's environment, which could point Pacemaker's or libvirt's tools elsewhere.
fn isolated(program: &str) -> Command {
    let mut command = Command::new(program);
    command.env_clear().env("PATH", "/usr/sbin:/usr/bin").env("LC_ALL", "C.UTF-8").current_dir("/");
    command
}
