//! `--output` and wildcards, which take the place of features of Unix shells.

use std::fs;

use tempfile::TempDir;

use crate::support::{CliOutput, cli_command, run_command};

const HOSTS: &str =
    "Cluster,Host,Memory (GiB),Cores\nKöln,a1,64,8\nKöln,a2,64,8\nB,b1,64,8\nB,b2,64,8\n";
const VMS: &str = "VM,Memory (GiB),vCPUs,Host\nbüro,8,2,a1\nvms-test,8,2,b1\n";
const PLAN: &str = include_str!("three.json");

/// A directory with `hosts.csv`, `vms.csv` and `plan.json`.
struct Folder(TempDir);

impl Folder {
    fn new() -> Folder {
        let folder = Folder(TempDir::new().unwrap());
        for (name, text) in [("hosts.csv", HOSTS), ("vms.csv", VMS), ("plan.json", PLAN)] {
            folder.write(name, text);
        }
        folder
    }

    fn write(&self, name: &str, text: &str) {
        let path = self.0.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.path().join(name)).unwrap()
    }

    /// Runs the CLI without a shell. A report that goes to a file must ignore the color setting.
    fn run(&self, line: &str) -> CliOutput {
        let mut command = cli_command(&Vec::from_iter(line.split(' ')));
        command.current_dir(&self.0);
        command.envs(line.contains("--output report").then_some(("CLICOLOR_FORCE", "1")));
        run_command(command, "")
    }
}

#[test]
fn a_report_has_the_printed_bytes_and_replaces_its_earlier_version() {
    for (command, change) in [
        ("assess plan.json", "--tolerate 2"),
        ("assess plan.json --format json", "--tolerate 2"),
        ("assess *.csv --format junit", "--require 2"),
        ("assess *.csv --format prometheus", "--tolerate 2"),
        ("fleet *.csv", "--tolerate 2"),
        ("fleet *.csv --format csv", "--before *.csv"),
        ("what-if plan.json --drain h2", "--remove-vm a"),
        ("what-if plan.json --drain h2 --format json", "--remove-vm a"),
        ("size plan.json --host 64GiB,16 --format json", "--tolerate 2"),
        ("estimate --memory 8GiB --format json", "--link-speed 25G"),
        ("compare plan.json plan.json", "--details"),
        ("link plan.json", "--hide-names --force"),
        ("export placement plan.json", "--tolerate 0"),
    ] {
        let folder = Folder::new();
        assert_eq!(folder.run(&format!("{command} --output report")).status, 0, "{command}");
        let printed = folder.run(&format!("{command} {change}"));
        let saved = folder.run(&format!("{command} {change} --output report"));
        assert_eq!((saved.status, saved.stdout.as_str()), (printed.status, ""), "{saved:?}");
        assert_eq!(folder.read("report"), printed.stdout, "{command}");
    }
}

#[test]
fn a_csv_file_replaces_its_version_with_further_columns() {
    let folder = Folder::new();
    for (command, after, column) in [
        ("fleet hosts.csv vms.csv --format csv", "Cluster", "Verdict"),
        ("export schedule plan.json", "Sent", "Away"),
    ] {
        let table = folder.run(command).stdout;
        folder.write("nightly.csv", &table.replacen(after, &format!("{after},{column}"), 1));
        let output = folder.run(&format!("{command} --output nightly.csv"));
        assert_eq!(output.status, 0, "{}", output.stderr);
        assert_eq!(folder.read("nightly.csv"), table);
        fs::remove_file(folder.0.path().join("nightly.csv")).unwrap();
    }
}

#[test]
fn a_report_replaces_other_data_only_by_force() {
    let folder = Folder::new();
    folder.write("unmapped.txt", "Gerät, Größe\na, 1\n");
    folder.write("noted.txt", "Sizes will follow.\n\nVM,Host\na,h1\n");
    for (command, file) in [
        ("assess *.csv --format json", "plan.json"),
        ("estimate --memory 8GiB --format json", "plan.json"),
        ("fleet plan.json --format csv", "vms.csv"),
        ("fleet plan.json --before *.csv", "hosts.csv"),
        ("assess plan.json", "unmapped.txt"),
        ("assess plan.json", "noted.txt"),
    ] {
        let old = folder.read(file);
        assert_eq!(folder.run(&format!("{command} --output {file}")).status, 2, "{command}");
        assert_eq!(folder.read(file), old);
        assert_eq!(folder.run(&format!("{command} --output {file} --force")).status, 0);
        assert_ne!(folder.read(file), old);
        folder.write(file, &old);
    }
    for earlier in [
        "Yes, 2,000 VMs fit, and\n  if h1 fails, they restart.\n",
        "Yes, you can add 1 VM.\n\nHosts for the new VMs\n  VM       Host\n  new-vm1  h3\n",
        "# Headroom: Mill\n\n| VM | Memory |\n| --- | --- |\n| a | 4 GiB |\n",
    ] {
        folder.write("earlier", earlier);
        let output = folder.run("assess plan.json --format markdown --output earlier");
        assert_eq!(output.status, 0, "{earlier}");
    }
}

#[test]
fn a_report_and_a_plan_are_saved_together_or_not_at_all() {
    let folder = Folder::new();
    folder.write("old", "old");
    for line in [
        "assess missing.json --output old",
        "assess plan.json --output old --save ./old --force",
        "assess plan.json --output old --save vms.csv",
        "assess plan.json --output missing/report --save old",
    ] {
        assert_eq!((folder.run(line).status, folder.read("old").as_str()), (2, "old"), "{line}");
    }
    assert_eq!(folder.run("assess plan.json --output old --save new.json").status, 0);
    assert_eq!(folder.read("old"), folder.run("assess new.json --output -").stdout);
    assert_eq!(
        folder.run("assess plan.json --output old --save -").stdout,
        folder.read("new.json")
    );
}

#[test]
fn wildcards_select_only_visible_input_files() {
    let folder = Folder::new();
    for (name, text) in [("hosts", HOSTS), ("vms", VMS), ("~$vms", "lock"), (".vms", VMS)] {
        folder.write(&format!("é[1]/{name}.csv"), text);
    }
    let named = folder.run("assess hosts.csv vms.csv");
    assert_eq!(named.status, 0);
    for pattern in ["*.csv", "h*.csv v??.csv", "é[1]/*.csv", "*/*.csv"] {
        assert_eq!(folder.run(&format!("assess {pattern}")), named, "{pattern}");
    }
    let unmatched = folder.run("assess *.csv *.xlsx");
    assert!(unmatched.status == 2 && unmatched.stderr.contains("“*.xlsx”"), "{unmatched:?}");
    let sized = folder.run("size *.csv --host 64GiB,16 --exclude vms* --save -");
    assert!(sized.stdout.contains("büro") && !sized.stdout.contains("vms-test"), "{sized:?}");
}

#[test]
fn a_size_that_powershell_turned_into_bytes_gets_the_advice_to_quote_it() {
    for option in [
        "size plan.json --host 549755813888,32",
        "size plan.json --host 512GiB,32 --drives 6,4222124650659.84",
        "what-if plan.json --add-vms 2,536870912,2",
    ] {
        let output = Folder::new().run(option);
        assert!(output.status == 2 && output.stderr.contains("quotes"), "{output:?}");
    }
}
