//! A mock cluster in a temporary directory, on which exported shell scripts run.
//!
//! `tests/exports/stand-ins.sh` mocks the platforms' tools, and documents the state files and the
//! faults that `FAULT` injects.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};

use headroom_model::model::{Plan, PlatformId, WorkloadProfile};
use headroom_model::settings::Effort;
use headroom_model::units::BitRate;
use headroom_output::export::commands::{Mode, Script, VmMove, commands};
use headroom_output::export::exported;
use serde::Deserialize;
use test_support::find_tool;
use test_support::small_cluster::three_hosts;

/// The id, name and host of the VMs in a new lab.
pub const VMS: [(&str, &str, &str); 3] =
    [("101", "web", "h1"), ("102", "app", "h2"), ("103", "db", "h2")];

pub fn step(vm: &str, from: &str, to: &str, mode: Mode) -> VmMove {
    let [vm, from, to, time] = [vm, from, to, "14 s"].map(str::to_owned);
    VmMove { vm, from, to, way: mode, time }
}

pub fn script(platform: PlatformId, steps: &[VmMove]) -> String {
    let script = Script { steps: steps.to_vec(), ..Script::default() };
    commands(platform, &script)
}

/// Moves of all of [`VMS`]. The third relies on the capacity that the first frees.
pub fn three_moves(mode: Mode) -> [VmMove; 3] {
    [step("web", "h1", "h3", mode), step("app", "h2", "h3", mode), step("db", "h2", "h1", mode)]
}

/// A plan that needs exactly one move, of the VM `web (2)` from `h1` to `h2`. The VM has this `id`.
pub fn one_move_plan(platform: PlatformId, id: &str) -> Plan {
    let mut plan = three_hosts("One move", platform, "h3");
    plan.policy.tolerate = Some(0);
    plan.vms.truncate(1);
    plan.vms[0].name = "web (2)".to_owned();
    plan.vms[0].ids = vec![id.to_owned()];
    plan.vms[0].possible_owners = vec!["h2".to_owned()];
    plan.vms[0].highly_available = false;
    plan
}

/// [`one_move_plan`] with a network on which a live migration converges only if it is forced.
pub fn slow_plan(platform: PlatformId, id: &str) -> Plan {
    let mut plan = one_move_plan(platform, id);
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    plan.vms[0].workload.profile = WorkloadProfile::DatabaseWrite;
    plan
}

pub fn export_text(plan: &Plan, kind: &str) -> String {
    exported(plan, kind, Effort::QUICK).unwrap().text
}

/// The result of running a script.
#[derive(Debug, Deserialize)]
pub struct ScriptRun {
    pub succeeded: bool,
    /// Standard output and standard error.
    pub output: String,
    /// The changes that the script requested from the mock tools.
    pub log: Vec<String>,
}

impl ScriptRun {
    /// Asserts that the script succeeded and requested exactly these changes.
    #[track_caller]
    pub fn assert_done(&self, log: &[&str]) {
        assert!(self.succeeded, "{self:#?}");
        assert_eq!(self.log, log, "{}", self.output);
    }

    /// Asserts that the script stopped for this reason, after this number of changes.
    #[track_caller]
    pub fn assert_stopped(&self, reason: &str, changes: usize) {
        let (_, message) = self.output.split_once("Stopped. ").unwrap_or_default();
        assert!(!self.succeeded && message.contains(reason), "{self:#?}");
        assert_eq!(self.log.len(), changes, "{self:#?}");
    }
}

/// A mock cluster. Its directory is deleted on drop.
pub struct Lab {
    pub dir: PathBuf,
    /// The directories of the real tools.
    path: String,
}

impl Lab {
    /// A lab with the hosts `h1` to `h3` and [`VMS`], in which Pacemaker is not installed.
    pub fn new() -> Lab {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        let dir = std::env::temp_dir().join(format!("headroom-{}-{number}", std::process::id()));
        let path = dir.join("real").display().to_string();
        let lab = Lab { dir, path };
        for folder in ["bin", "real", "vms"] {
            fs::create_dir_all(lab.dir.join(folder)).unwrap();
        }
        let tools =
            "sleep ssh pvesh ha-manager xe acli ncli gnt-cluster gnt-instance gnt-node virsh";
        for tool in tools.split(' ') {
            lab.mock_tool(tool);
        }
        for tool in "awk sed grep cut tr sort paste head cat mv rm mktemp perl".split(' ') {
            symlink(find_tool(tool).unwrap(), lab.dir.join("real").join(tool)).unwrap();
        }
        lab.write("hosts", "h1 up\nh2 up\nh3 up\n");
        lab.write("rules", "");
        for (id, name, host) in VMS {
            lab.set_vm(id, name, &format!("{host} running qemu"));
        }
        lab
    }

    /// A lab in which the real Pacemaker tools work on this CIB (cluster information base). Returns
    /// `None`, and prints a note, if they are not installed.
    pub fn with_pacemaker(cib: impl FnOnce(&Lab) -> String) -> Option<Lab> {
        if !test_support::require_tool("crm_simulate") {
            return None;
        }
        let tool = find_tool("crm_simulate")?;
        let mut lab = Lab::new();
        lab.path = format!("{}:{}", lab.path, tool.parent()?.display());
        lab.mock_tool("crm_resource");
        lab.write("cib.xml", &cib(&lab));
        Some(lab)
    }

    fn mock_tool(&self, tool: &str) {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/exports/stand-ins.sh");
        symlink(file, self.dir.join("bin").join(tool)).unwrap();
    }

    pub fn write(&self, file: &str, text: &str) {
        fs::write(self.dir.join(file), text).unwrap();
    }

    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.dir.join(file)).unwrap()
    }

    /// Adds or replaces a VM. `status` is its host, state and type, such as `h1 running qemu`.
    pub fn set_vm(&self, id: &str, name: &str, status: &str) {
        self.write(&format!("vms/{id}"), &format!("{status}\n{name}\n"));
    }

    /// Runs a script. Each word of `settings` is an option or an environment variable.
    pub fn run(&self, script: &str, settings: &str) -> ScriptRun {
        self.write("script.sh", script);
        self.write("log", "");
        let words = settings.split_whitespace();
        let process = Command::new("/bin/sh")
            .arg("script.sh")
            .args(words.clone().filter(|word| !word.contains('=')))
            .current_dir(&self.dir)
            .env_clear()
            .env("PATH", format!("{}/bin:{}", self.dir.display(), self.path))
            .env("LAB", &self.dir)
            .env("CIB_file", self.dir.join("cib.xml"))
            .envs([("HEADROOM_INTERVAL", "60"), ("HEADROOM_TIMEOUT", "240")])
            .envs(words.filter_map(|word| word.split_once('=')))
            .output()
            .unwrap();
        ScriptRun {
            succeeded: process.status.success(),
            output: String::from_utf8([process.stdout, process.stderr].concat()).unwrap(),
            log: self.read("log").lines().map(str::to_owned).collect(),
        }
    }
}

impl Drop for Lab {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.dir);
    }
}
