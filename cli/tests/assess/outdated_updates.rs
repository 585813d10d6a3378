//! An update from an older or much shorter inventory needs confirmation, and names the entries that it replaces.

use std::fs;

use tempfile::TempDir;

use crate::support::{CliOutput, cli_command, json, run_command};

struct Site(TempDir);

impl Site {
    /// A directory in which `plan.json` has 30 VMs, as exported on this date.
    fn new(date: &str) -> Site {
        let site = Site(TempDir::new().unwrap());
        site.export(30, date);
        assert_eq!(site.run("assess *.csv --save plan.json").status, 0);
        site
    }

    /// Writes the CSV files of RVTools. An empty date leaves out vMetaData.
    fn export(&self, vm_count: u32, date: &str) {
        let path = |sheet: &str| self.0.path().join(format!("RVTools_tab{sheet}.csv"));
        let mut vms =
            "VM,Powerstate,Template,CPUs,Memory,Cluster,Host,Cluster rule(s),VI SDK Server\n"
                .to_owned();
        vms.extend(
            (0..vm_count)
                .map(|vm| format!("app{vm},poweredOn,False,2,4096,Prod,esx{},,vc1\n", vm % 3)),
        );
        let mut hosts =
            "Host,Cluster,# CPU,Cores per CPU,# Cores,# Memory,VI SDK Server\n".to_owned();
        hosts.extend((0..3).map(|host| format!("esx{host},Prod,2,16,32,524288,vc1\n")));
        fs::write(path("vInfo"), vms).unwrap();
        fs::write(path("vHost"), hosts).unwrap();
        let header = "RVTools major version,RVTools version,xlsx creation datetime,Server";
        let rows = format!("4.7,4.7.1.4,{date},vc1\n4.7,4.7.1.4,2020/01/01 00:00:00,vc2\n");
        fs::write(path("vMetaData"), format!("{header}\n{rows}")).unwrap();
        if date.is_empty() {
            fs::remove_file(path("vMetaData")).unwrap();
        }
    }

    fn run(&self, command: &str) -> CliOutput {
        let mut command = cli_command(&Vec::from_iter(command.split_whitespace()));
        command.current_dir(&self.0);
        let output = run_command(command, "");
        CliOutput { stderr: output.stderr.replace("\n  ", " "), ..output }
    }

    fn update(&self, options: &str) -> CliOutput {
        self.run(&format!("assess plan.json *.csv --require 1 --save plan.json {options}"))
    }

    fn saved(&self) -> String {
        fs::read_to_string(self.0.path().join("plan.json")).unwrap()
    }

    fn date(&self) -> Option<String> {
        let overview = json(&self.run("assess plan.json --format overview"));
        overview["inventoryDate"].as_str().map(str::to_owned)
    }
}

#[test]
fn the_overview_and_the_reports_have_the_date_of_the_export() {
    // A spreadsheet stores the second form.
    for date in ["2024/03/01 18:00:00", "45352.75"] {
        let site = Site::new(date);
        assert_eq!(site.date().as_deref(), Some("2024-03-01T18:00:00"));
        for command in ["assess", "assess --details", "export report", "fleet --format markdown"] {
            let text = site.run(&format!("{command} plan.json")).stdout;
            assert!(text.contains("2024-03-01"), "{command}: {text}");
        }
    }
    assert_eq!(Site::new("03/01/2024 18:00:00").date(), None);
}

#[test]
fn an_older_export_is_applied_only_if_it_is_confirmed() {
    for older in ["2026/06/30 23:00:00", "2026/12/03 08:00:00"] {
        let site = Site::new("2026/12/03 09:30:00");
        let saved = site.saved();
        site.export(29, older);
        let output = site.update("--accept inventory");
        assert!(
            output.status == 1 && output.stderr.contains("newer inventory from 2026-12-03"),
            "{output:?}"
        );
        assert_eq!(site.saved(), saved);
        assert_eq!(site.update("--confirm-update").status, 0);
        assert_eq!(site.date(), Some(older.replace('/', "-").replace(' ', "T")));
    }
}

#[test]
fn an_export_that_is_not_older_gives_the_plan_its_date() {
    let site = Site::new("2026/12/03 09:30:00");
    for date in ["2026/12/03 09:30:00", "2027/01/02 01:00:00", ""] {
        site.export(30, date);
        assert_eq!(site.update("").status, 0, "{date}");
        assert_eq!(site.date().unwrap_or_default(), date.replace('/', "-").replace(' ', "T"));
    }
}

#[test]
fn newer_hosts_alone_do_not_make_the_vms_look_newer() {
    let site = Site::new("2026/06/01 09:30:00");
    site.export(30, "2026/12/03 09:30:00");
    assert_eq!(site.run("assess plan.json *vHost.csv *Data.csv --save plan.json").status, 0);
    assert_eq!(site.date().as_deref(), Some("2026-06-01T09:30:00"));
}

#[test]
fn an_export_that_lacks_more_than_a_fifth_of_the_vms_is_doubtful() {
    let site = Site::new("");
    site.export(23, "");
    let output = site.update("");
    assert!(output.status == 1 && output.stderr.contains("7 of the plan's 30 VMs"), "{output:?}");
    // Each step lacks a fifth, or fewer than five.
    for count in [24, 20, 16, 12, 8] {
        site.export(count, "");
        assert_eq!(site.update("").status, 0, "{count}");
    }
}

#[test]
fn an_update_names_the_entries_that_it_replaces() {
    let site = Site::new("");
    for edit in [
        "assess plan.json --set hosts[esx1].memoryMib=768GiB",
        "what-if plan.json --resize-vm app7,20GiB,2 --add-vms 1,4GiB,1",
    ] {
        assert_eq!(site.run(&format!("{edit} --save plan.json")).status, 0);
    }
    assert_eq!(site.run("assess *.csv --save plan.json").status, 2);
    let link = site.run("link plan.json --hide-names").stdout;
    assert!(!site.run(&format!("export plan {link}")).stdout.contains("app7"));

    let output = site.update("");
    let warnings = String::from_iter(output.stderr.lines().filter(|line| line.contains("E3438")));
    for name in ["esx1", "app7", "new-vm"] {
        assert!(warnings.contains(name), "{name}: {output:?}");
    }
    assert!(!site.saved().contains("edited"));
}
