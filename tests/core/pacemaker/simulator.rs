//! Simulates a cluster by running the real Pacemaker tools on a CIB file.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

#[derive(Clone)]
pub struct SimulatedCluster<'a> {
    directory: &'a Path,
    pub xml: String,
    /// The node of each VM that runs.
    pub hosts: BTreeMap<String, String>,
    /// The VMs that were stopped or restarted.
    pub interrupted: BTreeSet<String>,
    /// The VMs that were live-migrated.
    pub migrated: BTreeSet<String>,
}

impl<'a> SimulatedCluster<'a> {
    /// Starts all resources, and then removes the constraints that set the initial placement.
    pub fn start(directory: &'a Path, xml: &str) -> SimulatedCluster<'a> {
        let mut cluster = SimulatedCluster {
            directory,
            xml: xml.to_owned(),
            hosts: BTreeMap::new(),
            interrupted: BTreeSet::new(),
            migrated: BTreeSet::new(),
        };
        cluster.transition(&[]);
        // The first run validated the CIB. Skip validation from now on, because it dominates the
        // run time.
        cluster.xml = cluster.xml.replace("pacemaker-3.7", "none");
        cluster.settle();
        cluster.remove_temporary_constraints();
        cluster.interrupted.clear();
        cluster.migrated.clear();
        cluster
    }

    /// Runs a program on the CIB, and returns its output.
    pub fn run(&mut self, program: &str, arguments: &[&str]) -> String {
        let file = self.directory.join("cib.xml");
        fs::write(&file, &self.xml).unwrap();
        let output = Command::new(program)
            .args(arguments)
            .current_dir(self.directory)
            .env("PATH", std::env::var("PATH").unwrap() + ":/usr/sbin")
            .env("CIB_file", &file)
            .env("CIB_shadow_dir", self.directory)
            .env("HEADROOM_COROSYNC_CONF", "corosync.conf")
            .output()
            .unwrap();
        // Pacemaker sometimes orders its actions in a loop, and then carries out only some of them.
        let is_stuck = String::from_utf8_lossy(&output.stderr).contains("An invalid transition");
        assert!(
            output.status.success() || is_stuck,
            "{program} {arguments:?}: {}",
            String::from_utf8_lossy(&output.stderr)
        );
        self.xml = fs::read_to_string(file).unwrap();
        String::from_utf8(output.stdout).unwrap()
    }

    /// Runs the scheduler once after these events, and returns whether it acted.
    pub fn transition(&mut self, events: &[&str]) -> bool {
        let output =
            self.run("crm_simulate", &[&["--xml-file", "cib.xml", "--in-place"], events].concat());
        // The status after the transition comes last, and replaces the one before it.
        for line in output.lines() {
            let words: Vec<&str> = line.split_whitespace().skip(1).collect();
            match words[..] {
                [vm, _, "Started", host, ..] if vm.starts_with("vm") => {
                    drop(self.hosts.insert(vm.to_owned(), host.to_owned()))
                }
                [vm, ..] if vm.starts_with("vm") => drop(self.hosts.remove(vm)),
                ["Stop" | "Move" | "Restart", vm, ..] if vm.starts_with("vm") => {
                    self.interrupted.extend([vm.to_owned()])
                }
                ["Migrate", vm, ..] => self.migrated.extend([vm.to_owned()]),
                _ => {}
            }
        }
        output.contains("Resource action:")
    }

    /// Runs up to five transitions, and returns whether the cluster becomes idle.
    pub fn settle(&mut self) -> bool {
        (0..5).any(|_| !self.transition(&[]))
    }

    /// Appends an element to a section of the CIB.
    pub fn append_xml(&mut self, section: &str, xml: &str) {
        let end = format!("</{section}>");
        self.xml = self.xml.replace(&format!("<{section}/>"), &format!("<{section}>{end}"));
        self.xml = self.xml.replace(&end, &format!("{xml}\n{end}"));
    }

    pub fn remove_temporary_constraints(&mut self) {
        let lines = self.xml.split_inclusive('\n');
        self.xml = lines.filter(|line| !line.contains(r#"id="temporary"#)).collect();
        self.settle();
    }

    /// Runs the collector script on a cluster with this number of nodes, and returns the link that
    /// it prints.
    pub fn collect(&mut self, nodes: usize) -> String {
        let node_list: String =
            (1..=nodes).map(|id| format!("node {{\nnodeid: {id}\n}}\n")).collect();
        let text = format!(
            "nodelist {{\n{node_list}}}\nquorum {{\ntwo_node: {}\n}}\n",
            u8::from(nodes == 2)
        );
        fs::write(self.directory.join("corosync.conf"), text).unwrap();
        self.run("sh", &[&format!("{}/docs/collect/pacemaker.sh", test_support::ROOT)])
    }
}
