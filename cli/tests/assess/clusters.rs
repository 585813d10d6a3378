//! `assess` on an inventory with several clusters.

use crate::support::{json, run_assess};
use test_support::wording;

/// The cluster "Full" needs both of its hosts. The cluster "Free" could run the VMs of both
/// clusters.
const TWO_CLUSTERS: &str = "Host,Memory (GiB),Cores,Cluster\n\
     f1,64,16,Full\nf2,64,16,Full\ne1,512,16,Free\ne2,512,16,Free\n\n\
     VM,Memory (GiB),vCPUs,Host,Cluster\n\
     a,25,2,f1,Full\nb,25,2,f1,Full\nc,25,2,f2,Full\nd,8,2,e1,Free\n";

/// Two clusters with the same name in different datacenters. Only the one in Kiel tolerates a host
/// failure.
const DATACENTERS: &str = "Host,Memory (GiB),Cores,Cluster,Datacenter\n\
     b1,64,16,Prod,Bonn\nb2,64,16,Prod,Bonn\nk1,64,16,Prod,Kiel\nk2,64,16,Prod,Kiel\n\n\
     VM,Memory (GiB),vCPUs,Host,Cluster,Datacenter\n\
     a,40,2,b1,Prod,Bonn\nb,40,2,b2,Prod,Bonn\nc,8,2,k1,Prod,Kiel\n";

#[test]
fn assesses_each_cluster_separately() {
    let _wording = wording::snapshot!();
    let output = run_assess(&["--details", "-"], TWO_CLUSTERS);
    assert_eq!(output.status, 0, "{}", output.stderr);
    let (free, full) = output.stdout.split_once("\n# Cluster Full: 2 hosts, 3 VMs\n").unwrap();
    assert!(free.starts_with("# Cluster Free: 2 hosts, 1 VM\n"), "{free}");
    wording::check(free, &["2"]);
    wording::check(full, &["1"]);
    assert!(!full.contains("e1") && !free.contains("f1"), "VMs stay in their cluster");

    let reports = json(&run_assess(&["--format=json", "-"], TWO_CLUSTERS));
    assert_eq!((&reports["format"], &reports["version"]), (&"headroom-clusters".into(), &1.into()));
    let names = reports["clusters"].as_array().unwrap().iter().map(|entry| &entry["cluster"]);
    assert_eq!(names.collect::<Vec<_>>(), ["Free", "Full"]);
    assert_eq!(reports["clusters"][1]["kind"], "cluster");
    assert_eq!(reports["clusters"][1]["hosts"], 2);
    let capacity =
        |index: usize| &reports["clusters"][index]["report"]["answers"]["failoverCapacity"];
    assert_eq!(capacity(0)["tolerated"], 1);
    assert_eq!(capacity(1)["tolerated"], 0);
}

/// Each cluster is a table row, unless an option needs a section.
#[test]
fn prints_one_row_per_cluster_by_default() {
    let _wording = wording::snapshot!();
    let overview = run_assess(&["-"], TWO_CLUSTERS).stdout;
    wording::check(&overview, &["2"]);
    let rows =
        overview.lines().filter(|line| line.starts_with("Full ") || line.starts_with("Free "));
    assert!(rows.count() == 2 && !overview.contains("# Cluster"), "{overview}");
    let moves = run_assess(&["--moves", "-"], TWO_CLUSTERS).stdout;
    assert_eq!(moves.matches("\nMoves\n").count(), 2, "{moves}");
}

#[test]
fn requirement_applies_to_every_cluster() {
    let _wording = wording::snapshot!();
    let output = run_assess(&["--require", "1", "-"], TWO_CLUSTERS);
    assert_eq!(output.status, 1);
    let errors = &output.stderr;
    wording::check(errors, &["Full", "1", "2"]);
    assert_eq!(run_assess(&["--require", "0", "-"], TWO_CLUSTERS).status, 0);
    assert_eq!(run_assess(&["--require", "1", "--cluster", "Free", "-"], TWO_CLUSTERS).status, 0);
    assert_eq!(run_assess(&["--require", "1", "--cluster", "full", "-"], TWO_CLUSTERS).status, 1);
    let as_json = run_assess(&["--format=json", "--require", "1", "-"], TWO_CLUSTERS);
    assert_eq!(
        (as_json.status, json(&as_json)["clusters"][1]["cluster"].clone()),
        (1, "Full".into())
    );
}

#[test]
fn selects_cluster_by_name() {
    let _wording = wording::snapshot!();
    let assess_cluster =
        |name: &str, text: &str| run_assess(&["--format=json", "--cluster", name, "-"], text);
    let kiel = assess_cluster("Kiel/Prod", DATACENTERS);
    assert_eq!(kiel.status, 0, "{}", kiel.stderr);
    let report = json(&kiel);
    assert_eq!(
        (&report["format"], &report["name"]),
        (&"headroom-report".into(), &"Kiel/Prod".into())
    );
    assert_eq!(report["answers"]["failoverCapacity"]["tolerated"], 1);
    let bonn = json(&assess_cluster("bonn/prod", DATACENTERS));
    assert_eq!(bonn["answers"]["failoverCapacity"]["tolerated"], 0);
    let assert_rejected = |name: &str, text: &str, values: &[&str]| {
        let output = assess_cluster(name, text);
        assert_eq!((output.status, output.stdout.as_str()), (2, ""), "{name}");
        wording::check(&output.stderr, values);
    };
    assert_rejected("Prod", DATACENTERS, &["Prod", "Bonn/Prod", "Kiel/Prod"]);
    assert_rejected("Test", DATACENTERS, &["Test", "Bonn/Prod", "Kiel/Prod"]);
    assert_rejected("Test", TWO_CLUSTERS, &["Free", "Full"]);
    assert_rejected(
        "Prod",
        "{\"format\":\"headroom-plan\",\"version\":1,\"platform\":\"ganeti\"}",
        &[],
    );
    let missing_name = run_assess(&["-", "--cluster"], TWO_CLUSTERS);
    assert!(missing_name.stderr.contains("'--cluster <NAME>'"), "{}", missing_name.stderr);
    assert_eq!(missing_name.status, 2);
}

#[test]
fn reports_invalid_cluster_and_assesses_the_others() {
    let _wording = wording::snapshot!();
    let inventory = format!("{TWO_CLUSTERS}x,4,2,,Elsewhere\n");
    let output = run_assess(&["--require", "0", "-"], &inventory);
    assert_eq!(output.status, 2, "{}", output.stderr);
    assert!(output.stderr.contains("Elsewhere: error E1001: "), "{}", output.stderr);
    wording::check_line(&output.stderr, &["3", "Elsewhere"]);
    assert!(output.stdout.contains("\nFree       Safe "), "{}", output.stdout);
    let reports = json(&run_assess(&["--format=json", "-"], &inventory));
    assert!(reports["clusters"][0]["report"]["answers"].is_null());
}

/// The VMs of a host outside any cluster cannot restart elsewhere.
#[test]
fn standalone_host_tolerates_no_failure() {
    let _wording = wording::snapshot!();
    let text = "Host,Cluster,Cores per CPU,# Cores,# Memory\n\
         c1,C,8,16,65536\nc2,C,8,16,65536\nlab,,8,16,65536\nspare,,8,16,65536\n\n\
         VM,Powerstate,Template,CPUs,Memory,Cluster,Host\n\
         a,poweredOn,False,2,4096,C,c1\nb,poweredOn,False,2,4096,,lab\n";
    let output = run_assess(&["--details", "--require", "1", "-"], text);
    assert_eq!(output.status, 1, "{}", output.stderr);
    assert!(output.stdout.contains("# Standalone host lab: 1 host, 1 VM\n"), "{}", output.stdout);
    wording::check_line(&output.stderr, &["3", "lab"]);
    let reports = json(&run_assess(&["--format=json", "-"], text));
    assert_eq!(reports["clusters"][1]["kind"], "standAloneHost");
    assert_eq!(run_assess(&["--require", "1", "--cluster", "lab", "-"], text).status, 1);
}

/// Truncating a large file could turn a failure into a pass.
#[test]
fn large_input_is_read_completely_or_rejected() {
    if !test_support::require_full() {
        return;
    }
    let padding = |bytes: usize| "x".repeat(999) + "\n" + &" ".repeat(bytes);
    let padded_inventory = |bytes: usize| {
        let notes = padding(bytes).replace(['\n'], " ");
        format!(
            "Host,Memory (GiB),Cores,Notes\nh1,64,16,{notes}\nh2,64,16,\n\n\
             VM,Memory (GiB),vCPUs,Host\na,8,2,h1\nb,60,2,h2\n"
        )
    };
    // Truncation at 16 MiB would drop the VM that cannot restart.
    let output = run_assess(&["--require", "1", "-"], &padded_inventory(17 << 20));
    assert_eq!(output.status, 1, "{}", output.stderr);
    let rejected = run_assess(&["--require", "1", "-"], &padded_inventory(33 << 20));
    assert_eq!((rejected.status, rejected.stdout.as_str()), (2, ""));
    assert!(rejected.stderr.contains("E3006"), "{}", rejected.stderr);
    let plan = format!(
        "{{\"format\":\"headroom-plan\",\"version\":1,{}\"platform\":\"ganeti\"}}",
        " ".repeat(17 << 20)
    );
    let rejected = run_assess(&["-"], &plan);
    assert_eq!(rejected.status, 2);
    assert!(rejected.stderr.contains("E3006"), "{}", rejected.stderr);
}

#[test]
fn warning_shared_by_clusters_is_printed_once() {
    let _wording = wording::snapshot!();
    let rows = |row: fn(u32) -> String| (1..=6).map(row).collect::<String>();
    let hosts = rows(|index| format!("a{index},64,16,C{index}\nb{index},64,16,C{index}\n"));
    let vms = rows(|index| format!("vm{index},8,2,a{index},C{index}\n"));
    let text = format!(
        "Host,Memory (GiB),Cores,Cluster\n{hosts}\nVM,Memory (GiB),vCPUs,Host,Cluster\n{vms}"
    );
    let errors = run_assess(&["-"], &text).stderr;
    assert_eq!(errors.matches("E3412").count(), 1, "{errors}");
    wording::check_line(&errors, &["C1", "C2", "4", "E3412"]);
}
