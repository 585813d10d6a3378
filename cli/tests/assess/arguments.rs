//! Invalid arguments, the help, `explain` and shell completions.

use crate::support::{json, run, run_assess, write_file};
use test_support::wording;

#[test]
fn rejects_invalid_input_with_a_reason() {
    let _wording = wording::snapshot!();
    let assert_rejected = |arguments: &[&str], input: &str, values: &[&str]| {
        let output = run_assess(arguments, input);
        assert_eq!((output.status, output.stdout.as_str()), (2, ""), "{arguments:?}");
        wording::check(&output.stderr, values);
    };
    assert_rejected(&[], "", &[]);
    assert_rejected(&["-"], "", &["E3007"]);
    assert_rejected(&["-"], "{\"format\": \"headroom-plan\"}", &["E3002"]);
    assert_rejected(&["-", "other"], "", &["other"]);
    assert_rejected(&["no/such/file.json"], "", &["no/such/file.json"]);
    assert_rejected(&["--wrong", "-"], "", &["--wrong"]);
    assert_rejected(&["--tolerate", "many", "-"], "", &["--tolerate <K>", "many"]);
    assert_rejected(&["--tolerate"], "", &["--tolerate <K>"]);
}

#[test]
fn help_names_every_option_and_the_exit_statuses() {
    let help = run_assess(&["--help"], "");
    assert_eq!(help.status, 0);
    for option in
        ["--format", "--tolerate", "--require", "--restarts", "--moves", "--help", "Exit status"]
    {
        assert!(help.stdout.contains(option), "{option}");
    }
}

#[test]
fn completions_include_subcommands_and_options() {
    for shell in ["bash", "zsh", "fish", "powershell"] {
        let output = run("completions", &[shell], "");
        assert_eq!((output.status, output.stderr.as_str()), (0, ""));
        assert!(
            output.stdout.contains("assess") && output.stdout.contains("hide-names"),
            "{shell}"
        );
    }
    assert_eq!(run("completions", &["abacus"], "").status, 2);
}

#[test]
fn a_problem_code_is_explained() {
    let entry = headroom_model::base::catalog::find("E1001").unwrap();
    let output = run("explain", &["e1001"], "");
    let text = output.stdout.replace("\n  ", " ");
    assert!(
        text.starts_with("E1001 ") && text.contains(entry.cause) && text.contains(entry.fix),
        "{text}"
    );
    let unknown = run("explain", &["E9999"], "");
    assert_eq!((unknown.status, unknown.stdout.as_str()), (2, ""));
    assert!(unknown.stderr.contains("E9999"), "{}", unknown.stderr);
}

const THREE_HOSTS: &str = include_str!("three.json");

#[test]
fn the_tables_in_the_help_can_be_assessed() {
    let help = run_assess(&["--help"], "").stdout;
    let rows = help.lines().skip_while(|line| !line.contains("Host,Memory")).take(3);
    let (mut hosts, mut vms) = (String::new(), String::new());
    for row in rows {
        let (host, vm) = row.trim().split_once("    ").unwrap();
        hosts += &format!("{host}\n");
        vms += &format!("{}\n", vm.trim());
    }
    let (hosts, vms) = (write_file("help-hosts.csv", &hosts), write_file("help-vms.csv", &vms));
    let output = run_assess(&[&hosts, &vms, "--platform", "hyperv", "--require", "1"], "");
    assert_eq!(output.status, 0, "{output:?}");

    let without_hosts = run_assess(&[&vms, "--platform", "hyper-v-2022"], "");
    assert_eq!((without_hosts.status, without_hosts.stderr.lines().count()), (2, 1));
    assert!(without_hosts.stderr.starts_with("error E3423"), "{}", without_hosts.stderr);
    let sizes = ["--set", "hosts[].memoryMib=256GiB", "--set", "hosts[].cores=32"];
    let completed = run_assess(&[&[vms.as_str(), "--require", "1"], &sizes[..]].concat(), "");
    assert_eq!(completed.status, 0, "{completed:?}");
    assert!(!completed.stderr.contains("E3423"), "{}", completed.stderr);
}

#[test]
fn the_help_explains_every_export() {
    let help = run("export", &["--help"], "").stdout;
    for (kind, _) in headroom_output::export::KINDS {
        assert!(help.contains(&format!("\n  {kind}  ")), "{kind}");
    }
}

#[test]
fn everyday_platform_names_select_a_version_and_name_it() {
    let estimate = |name| run("estimate", &["--memory", "8GiB", "--platform", name], "");
    for (name, key) in [
        ("hyperv", "hyper-v-2022"),
        ("Hyper-V-2022", "hyper-v-2022"),
        ("Hyper-V 2012 R2", "hyper-v-2012-r2"),
        ("VMware", "vsphere-8"),
        ("ESXi 7", "vsphere-7"),
        ("proxmox", "proxmox-ve"),
        ("pve8", "proxmox-ve-8"),
        ("xenserver", "xenserver-8"),
        ("xcpng", "xcp-ng"),
        ("kvm", "kvm-pacemaker"),
        ("nutanix", "nutanix-ahv"),
    ] {
        let output = estimate(name);
        assert_eq!((output.status, &output.stdout), (0, &estimate(key).stdout), "{name}");
        assert_eq!(output.stderr, "", "{name}");
    }
    let unknown = estimate("vmware-5");
    assert!(unknown.status == 2 && unknown.stderr.contains("vsphere-6"), "{unknown:?}");
    let completions = run("completions", &["fish"], "").stdout;
    for value in ["proxmox", "hyper-v-2025", "database-write", "rdma"] {
        assert!(completions.contains(value), "{value}");
    }
}

#[test]
fn every_command_spells_the_format_alike() {
    let commands: [(&str, &[&str]); 5] = [
        ("assess", &["-"]),
        ("fleet", &["-"]),
        ("what-if", &["-", "--drain", "h2"]),
        ("size", &["-", "--host", "64GiB,16"]),
        ("estimate", &["--memory", "8GiB"]),
    ];
    for (command, arguments) in commands {
        let with = |options: &[&str]| run(command, &[arguments, options].concat(), THREE_HOSTS);
        let output = with(&["--format", "json"]);
        assert!(output.status == 0 && json(&output).is_object(), "{command}: {output:?}");
    }
}

#[test]
fn every_command_spells_the_target_and_saving_alike() {
    let commands: [(&str, &[&str]); 4] = [
        ("assess", &["-"]),
        ("export", &["plan", "-"]),
        ("what-if", &["-", "--remove-vm", "a"]),
        ("size", &["-", "--host", "64GiB,16"]),
    ];
    for (command, arguments) in commands {
        let save = |path: &str| {
            run(command, &[arguments, &["--tolerate", "2", "--save", path]].concat(), THREE_HOSTS)
        };
        let printed = save("-");
        assert_eq!(json(&printed)["policy"]["tolerate"], 2, "{command}");
        let path = write_file(&format!("spelling-{command}.json"), "");
        assert_eq!(save(&path).status, 0, "{command}");
        assert_eq!(std::fs::read_to_string(&path).unwrap(), printed.stdout, "{command}");
    }
    assert!(!std::path::Path::new("-").exists());
}

#[test]
fn an_export_replaces_only_its_earlier_version() {
    let plan = write_file("export-input.json", THREE_HOSTS);
    let table = write_file("export-placement.csv", "");
    for _ in 0..2 {
        assert_eq!(run("export", &["placement", &plan, "--save", &table], "").status, 0);
    }
    assert_eq!(run("export", &["placement", &plan, "--save", &plan], "").status, 2);
    assert_eq!(std::fs::read_to_string(&plan).unwrap(), THREE_HOSTS);
}

#[test]
fn only_details_warn_of_templates() {
    let hosts = write_file("off-hosts.csv", "Host,Memory (GiB),Cores\nh1,64,16\nh2,64,16\n");
    let vms = "VM,Memory (GiB),vCPUs,Host,Template\na,8,2,h1,False\nb,8,2,h2,True\n";
    let arguments = [&hosts, "-", "--platform", "vsphere-8"];
    let code = headroom_model::base::code::LEFT_OUT_ROWS.to_string();
    assert!(!run_assess(&arguments, vms).stderr.contains(&code));
    assert!(run_assess(&[&arguments[..], &["--details"]].concat(), vms).stderr.contains(&code));
}

#[test]
fn an_ambiguous_argument_gets_a_warning() {
    let report = crate::support::write_file("ambiguous-report.pdf", "");
    for (option, value, warning) in [
        ("--cpu-peak", "150.000MHz", None),
        ("--cpu-peak", "150.5GHz", None),
        ("--link-speed", "10x2", Some("enter 2x10")),
        ("--link-speed", "4x1", None),
        ("--output", &*report, Some("plain text")),
    ] {
        let typed = ["--hosts", "3,256GiB,32", "--vms", "4,8GiB,2", "--platform", "hyper-v-2025"];
        let output = crate::support::run_assess(&[&typed[..], &[option, value]].concat(), "");
        assert_eq!(
            (output.status, output.stderr.contains("warning:")),
            (0, warning.is_some()),
            "{output:?}"
        );
        assert!(output.stderr.contains(warning.unwrap_or_default()), "{output:?}");
    }
}
