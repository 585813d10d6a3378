//! The length and width of piped text.
//!
//! `HEADROOM_ALL_OPTIONS=1` runs every option on every example, instead of on one small plan.

use std::{env, fs};

use headroom_document::document;
use test_support::simple::simple_plan;

use crate::support::{cli_command, plan, run_assess, run_command, write_file};

const MAX_WIDTH: usize = 120;
const MAX_LINES: usize = 30;
const SECTIONS: [&str; 8] = [
    "--advice",
    "--rules",
    "--platforms",
    "--restarts",
    "--moves",
    "--schedule",
    "--outage",
    "--year",
];

fn examples() -> Vec<String> {
    let entries = fs::read_dir(format!("{}/examples/plans", test_support::ROOT)).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path().display().to_string());
    let paths: Vec<String> = paths.collect();
    assert!(!paths.is_empty());
    paths
}

/// Runs the CLI and returns both streams. Asserts the exit status, and that every line without a
/// URL fits in `MAX_WIDTH`.
fn run_within_width(arguments: &[&str], status: i32) -> String {
    let output = run_command(cli_command(arguments), "");
    assert_eq!(output.status, status, "{arguments:?}: {}", output.stderr);
    let text = output.stdout + &output.stderr;
    for line in text.lines().filter(|line| !line.contains("://")) {
        assert!(line.chars().count() <= MAX_WIDTH, "{arguments:?}: {line}");
    }
    text
}

#[test]
fn the_overview_of_each_example_fits_one_screen() {
    for example in examples() {
        let text = run_within_width(&["assess", &example], 0);
        assert!(text.lines().count() <= MAX_LINES, "{text}");
        assert!(
            ["\nMemory ", "\nMigration "].iter().all(|line| text.contains(line))
                && (text.contains("\nPlacement ") || text.contains("\nNot safe: ")),
            "{text}"
        );
    }
}

#[test]
fn every_option_fits_the_width() {
    let mut long_names = plan();
    long_names.name = "cluster ".repeat(12);
    long_names.vms[0].name = "a".repeat(130);
    let mut plans = vec![write_file("long-names.json", &document::encode(&long_names))];
    plans.extend(env::var_os("HEADROOM_ALL_OPTIONS").map(|_| examples()).unwrap_or_default());
    for path in &plans {
        let arguments = [&["assess", path.as_str()][..], &SECTIONS].concat();
        let concise = run_within_width(&arguments, 0);
        let full = run_within_width(&[&arguments[..], &["--details"]].concat(), 0);
        assert!(2 * concise.lines().count() < full.lines().count(), "{concise}");
    }
}

#[test]
fn every_subcommand_fits_the_width() {
    let name = "Production cluster in the second building ".repeat(3);
    let inventory = |memory| {
        format!(
            "Cluster,Host,Memory (GiB),Cores\n{name},a1,64,8\n{name},a2,64,8\nB,b1,64,8\n\n\
             Cluster,VM,Memory (GiB),vCPUs,Host\n{name},web,{memory},2,a1\n{name},db,30,2,a2\n"
        )
    };
    let (old, new) =
        (write_file("wide-old.csv", &inventory(8)), write_file("wide-new.csv", &inventory(50)));
    let small = write_file("wide-small.json", &document::encode(&plan()));
    let large = write_file(
        "wide-large.json",
        &document::encode(&simple_plan(&[64, 64], &[(40, 0), (40, 1)])),
    );
    let log = write_file(
        "wide-migration.log",
        "2026-01-05 10:00:00 The Virtual Machine Management service initiated the live migration of \
         virtual machine 'a' to destination host 'h2'.\n2026-01-05 10:00:30 The Virtual Machine Management \
         service successfully completed the live migration of virtual machine 'a' with a blackout time of 0.4 seconds.\n",
    );
    run_within_width(&["assess", "--require", "1", &new], 1);
    run_within_width(&["assess", "--cluster", "other", &new], 2);
    run_within_width(&["fleet", "--before", &old, &new], 0);
    run_within_width(&["compare", &old, &new], 0);
    run_within_width(&["compare", "--details", &small, &large], 0);
    run_within_width(&["size", "--host", "128GiB,32", "--host", "1TiB,64", &large], 0);
    run_within_width(&["learn", "--details", &small, &log], 0);
    run_within_width(&["export", "unknown", &small], 2);
    run_within_width(&["estimate", "--memory", "8GiB", "--platform", "unknown"], 2);
    run_within_width(&["explain", "E3412"], 0);
    for (index, platform) in headroom_model::model::PlatformId::all().enumerate() {
        let (key, memory) = (platform.facts().key, 1 << (index % 15));
        let link = ["100Mbit/s", "1G", "25G"][index % 3];
        let extra_flags =
            ["", " --disk 2TB --max-duration 1h", " --dirty-rate 110MB/s", " --disk 2TB"]
                [index % 4];
        let command = format!(
            "estimate --details --platform {key} --memory {memory}GiB --link-speed {link}{extra_flags}"
        );
        run_within_width(&command.split(' ').collect::<Vec<_>>(), 0);
    }
    let names = "assess estimate size compare fleet export learn link serve explain completions";
    for command in names.split(' ') {
        assert!(run_within_width(&[command, "--help"], 0).contains("\nExamples:\n"), "{command}");
    }
}

#[test]
fn the_chart_shows_the_load_after_the_worst_failure() {
    // Only the VMs of the first host do not fit elsewhere.
    let plan = simple_plan(&[64, 64, 64], &[(8, 0), (48, 0), (32, 1), (24, 2)]);
    let text = run_assess(&["--details", "-"], &document::encode(&plan)).stdout;
    let bars = text.lines().filter(|line| line.contains('█'));
    let mut hosts: Vec<&str> = bars.filter_map(|line| line.split_whitespace().next()).collect();
    hosts.sort_unstable();
    assert_eq!(hosts, [&plan.hosts[1].name, &plan.hosts[2].name], "{text}");
    let summary = headroom::analyze(&plan).overview().unwrap().assessment().summary();
    let text = run_assess(&["-"], &document::encode(&plan)).stdout;
    assert_eq!(text.matches(&summary.headline).count(), 1, "{text}");
}

#[test]
fn a_plan_without_vms_has_no_list_of_checks() {
    let text = run_assess(&["-"], &document::encode(&simple_plan(&[64, 64], &[]))).stdout;
    assert!(text.contains("\nNo VMs: ") && text.lines().count() <= 5, "{text}");
}
