//! Model-written inventories with rows and columns that are easy to misread.

use super::support::{json, run, run_assess, write_file};

const HOSTS: &str = "Host,Memory (GiB),Cores\ne1,128,16\ne2,128,16\n\n";

fn vm_names(table: &str) -> Vec<String> {
    let plan = json(&run("export", &["plan", "-"], &format!("{HOSTS}{table}")));
    plan["vms"]
        .as_array()
        .unwrap()
        .iter()
        .map(|vm| vm["name"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn cluster_service_agents_are_not_workload() {
    let table = "VM,Memory (MiB),vCPUs,Host\nvCLS (4),128,1,e1\nmail,8192,2,e1\nvCLS-7f,160,1,e2\n";
    assert_eq!(vm_names(table), ["mail"]);
}

#[test]
fn names_come_from_the_column_with_unique_values() {
    let table = "Guest,Name,Memory (GiB),vCPUs\nDebian,mail,8,2\nDebian,wiki,4,2\n";
    assert_eq!(vm_names(table), ["mail", "wiki"]);
}

#[test]
fn changes_may_be_in_utf_16() {
    let path = write_file("utf-16-changes.json", "");
    let text = "\u{feff}[{\"type\": \"drain\", \"host\": \"e1\"}, {\"type\": \"add-hosts\", \"count\": 1.0, \"memoryMib\": 65536.0, \"cores\": 8}]";
    std::fs::write(&path, Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes))).unwrap();
    let output = run(
        "what-if",
        &["--changes", &path, "-"],
        &format!("{HOSTS}VM,Memory (GiB),vCPUs,Host\nmail,8,2,e1\n"),
    );
    assert!(output.stdout.starts_with("Yes"), "{}", output.stderr);
}

#[test]
fn the_only_table_of_a_sizing_lists_vms() {
    for header in ["Hostname,vCPU,RAM (GB)", "Server,CPU,RAM (GB)", "Name,Cores,Memory (GiB)"] {
        let output =
            run("size", &["--host", "256GiB,16", "-"], &format!("{header}\nerp,8,64\nmail,4,32\n"));
        assert!(
            output.stdout.contains("2 VMs with 96 GiB and 12 vCPUs"),
            "{header}: {}",
            output.stderr
        );
    }
}

#[test]
fn each_kind_of_warning_appears_once_unless_details_are_requested() {
    let table = format!(
        "{HOSTS}VM,Memory (MiB),vCPUs,Host\nvCLS (4),128,1,e1\na,1024,1,e1\na,2048,1,e2\nb,1024,1,e1\nb,4096,1,e2\n"
    );
    for (arguments, expected) in [(&["-"][..], (1, 0)), (&["--details", "-"], (2, 1))] {
        let warnings = run("assess", arguments, &table).stderr;
        assert_eq!(
            (
                warnings.matches("The duplicate name").count(),
                warnings.matches("platform agent").count()
            ),
            expected,
            "{warnings}"
        );
    }
}

#[test]
fn a_standalone_host_has_warnings_about_failover_only_in_the_details() {
    let inventory = "Host,Memory (GiB),Cores\nh1,64,8\n\nVM,Memory (GiB),vCPUs,HA\na,8,2,no";
    assert_eq!(run_assess(&["-", "--platform", "vsphere-8"], inventory).stderr, "");
    assert!(run_assess(&["-", "--details"], inventory).stderr.contains("E3431"));
}
