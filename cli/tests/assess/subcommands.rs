//! The `fleet`, `compare`, `link` and `export` subcommands, and the machine-readable formats.

use headroom_document::{document, link};

use crate::support::{plan, run, run_assess, write_file};
use test_support::wording;

/// Two clusters, of which "Full" tolerates no host failure.
const TWO_CLUSTERS: &str = "Host,Memory (GiB),Cores,Cluster\n\
     f1,64,16,Full\nf2,64,16,Full\ne1,512,16,Free\ne2,512,16,Free\n\n\
     VM,Memory (GiB),vCPUs,Host,Cluster\n\
     a,25,2,f1,Full\nb,25,2,f1,Full\nc,25,2,f2,Full\nd,8,2,e1,Free\n";

/// Whether a table ends with columns that have these headers.
fn has_columns(text: &str, left: &str, right: &str) -> bool {
    let mut prefixes = text.lines().filter_map(|line| line.strip_suffix(right));
    prefixes.any(|prefix| prefix.ends_with("  ") && prefix.trim_end().ends_with(left))
}

#[test]
fn merges_host_and_vm_files() {
    let _wording = wording::snapshot!();
    let (hosts, vms) = TWO_CLUSTERS.split_once("\n\n").unwrap();
    let (hosts, vms) = (write_file("joined-hosts.csv", hosts), write_file("joined-vms.csv", vms));
    let output = run_assess(&["--require", "1", &hosts, &vms], "");
    assert_eq!(output.status, 1, "{}", output.stderr);
    wording::check_line(&output.stderr, &["2", "Full"]);
}

#[test]
fn fleet_sorts_clusters_by_risk_and_lists_changes() {
    let _wording = wording::snapshot!();
    let fleet = run("fleet", &["-"], TWO_CLUSTERS);
    assert_eq!(fleet.status, 0, "{}", fleet.stderr);
    let lines: Vec<&str> = fleet.stdout.lines().collect();
    wording::check(lines[0], &["2"]);
    let row_index = |name| lines.iter().position(|line| line.starts_with(name)).unwrap();
    assert!(row_index("Full ") < row_index("Free "), "{lines:?}");
    let csv = run("fleet", &["--format", "csv", "-"], TWO_CLUSTERS).stdout;
    wording::check_line(&csv, &["Full", "0"]);
    let before = write_file("fleet-before.csv", &TWO_CLUSTERS.replace("c,25,2,f2,Full\n", ""));
    let changed = run("fleet", &["--before", &before, "-"], TWO_CLUSTERS).stdout;
    wording::check(&changed, &["25 GiB"]);
    // The table has a row for each current cluster and each removed one.
    let earlier = format!(
        "{}\nHost,Memory (GiB),Cores,Cluster\nz,64,8,Old\n",
        TWO_CLUSTERS.replace("c,25,2,f2,Full\n", "")
    );
    let earlier = write_file("fleet-earlier.csv", &earlier);
    let csv = run("fleet", &["--before", &earlier, "--format", "csv", "-"], TWO_CLUSTERS).stdout;
    let rows: Vec<&str> = csv.lines().collect();
    assert!(rows[0].contains(",Why,Changed,"), "{csv}");
    wording::check(rows[1], &["25 GiB"]);
    assert!(rows[2].starts_with("Free,") && rows[2].contains(",,safe,"), "{csv}");
    wording::check(rows[3], &["Old,,,,,,,,"]);
    let current = write_file("fleet-now.csv", TWO_CLUSTERS);
    let compared = run("compare", &[&before, &current], "");
    wording::check_line(&compared.stdout, &["Full", "N+1"]);
}

#[test]
fn invalid_cluster_exits_with_status_2() {
    let incomplete = TWO_CLUSTERS.replace("e1,512,16,Free\ne2,512,16,Free\n", "");
    let fleet = run("fleet", &["-"], &incomplete);
    assert_eq!(fleet.status, 2, "{}", fleet.stdout);
    let (incomplete, complete) =
        (write_file("open.csv", &incomplete), write_file("whole.csv", TWO_CLUSTERS));
    assert_eq!(run("compare", &[&incomplete, &complete], "").status, 2);
    assert_eq!(run("compare", &[&complete, &complete], "").status, 0);
    let mut empty = plan();
    empty.hosts.clear();
    let (valid, invalid) = (
        write_file("with-hosts.json", &document::encode(&plan())),
        write_file("without-hosts.json", &document::encode(&empty)),
    );
    assert_eq!(run("compare", &[&valid, &invalid], "").status, 2);
    assert_eq!(run("compare", &[&valid, &valid], "").status, 0);
}

#[test]
fn links_are_labeled_by_position() {
    let inventory_link = |name: &str| {
        let row = format!(
            r#"[{{"type":"node","node":"{name}","maxmem":68719476736,"maxcpu":16,"status":"online"}}]"#
        );
        format!("https://example.org/#{}", link::inventory::encode(row.as_bytes()))
    };
    let fleet = run("fleet", &[&inventory_link("a"), &inventory_link("b")], "").stdout;
    assert!(fleet.contains("\nlink 1 ") && fleet.contains("\nlink 2 "), "{fleet}");
    let mut larger = plan();
    larger.hosts[0].memory = headroom_model::units::Memory::from_gib(64);
    let links = [plan(), larger].map(|plan| format!("#{}", link::encode(&plan)));
    let stdout = run("compare", &[&links[0], &links[1]], "").stdout;
    assert!(has_columns(&stdout, "link 1", "link 2"), "{stdout}");
}

#[test]
fn two_plans_are_compared() {
    let mut larger = plan();
    larger.hosts[0].memory = headroom_model::units::Memory::from_gib(64);
    let (original, resized) = (
        write_file("one.json", &document::encode(&plan())),
        write_file("other.json", &document::encode(&larger)),
    );
    let stdout = run("compare", &[&original, &resized], "").stdout;
    assert!(has_columns(&stdout, "one.json", "other.json"), "{stdout}");
}

#[test]
fn links_and_files_are_written() {
    let text = document::encode(&plan());
    let stdout = run("link", &["-"], &text).stdout;
    assert_eq!(link::decode(&stdout), Ok(plan()));
    let from_link = run_assess(&["--format=json", stdout.trim()], "");
    assert_eq!(from_link.stdout, run_assess(&["--format=json", "-"], &text).stdout);
    let placement = run("export", &["placement", "-"], &text).stdout;
    assert!(placement.contains("VM,Host now,Host planned"), "{placement}");
    assert_eq!(run("export", &["placement", "-"], TWO_CLUSTERS).status, 2);
}

#[test]
fn prints_junit_prometheus_and_markdown() {
    let _wording = wording::snapshot!();
    let junit = run_assess(&["--format", "junit", "--require", "1", "-"], TWO_CLUSTERS);
    assert_eq!(junit.status, 1);
    for expected in [
        "tests=\"2\" failures=\"1\" errors=\"0\"",
        "name=\"Full\"><failure message=\"",
        "name=\"Free\"><system-out>",
    ] {
        assert!(junit.stdout.contains(expected), "{expected}: {}", junit.stdout);
    }
    let metrics = run_assess(&["--format", "prometheus", "-"], TWO_CLUSTERS).stdout;
    wording::check_line(&metrics, &["HELP", "headroom_failures_survived"]);
    for expected in [
        "# TYPE headroom_failures_survived gauge\n",
        "headroom_failures_survived{cluster=\"Full\"} 0\n",
        "headroom_failures_survived{cluster=\"Free\"} 1\n",
    ] {
        assert!(metrics.contains(expected), "{expected}: {metrics}");
    }
    let overloaded = TWO_CLUSTERS.replace("b,25,2,f1,Full", "b,200,2,f1,Full");
    let metrics = run_assess(&["--format", "prometheus", "-"], &overloaded).stdout;
    let sample = "headroom_failures_survived{cluster=\"Full\"} -1\n";
    assert!(metrics.contains(sample), "{metrics}");
    let markdown = run_assess(&["--format", "markdown", "-"], &document::encode(&plan())).stdout;
    assert!(markdown.starts_with("# Headroom: "), "{markdown}");
}

/// Either host can run all VMs, but one of two votes is not a quorum.
#[test]
fn quorum_loss_appears_in_junit_and_prometheus() {
    const TWO_VOTES: &str = r#"{"format":"headroom-plan","version":1,"platform":"proxmox-ve","name":"two",
        "hosts":[{"name":"h","count":2,"memoryMib":65536,"cores":16}],
        "vms":[{"name":"v","count":2,"memoryMib":4096,"vcpus":2}]}"#;
    let junit = run_assess(&["--format", "junit", "--require", "1", "-"], TWO_VOTES);
    assert_eq!(junit.status, 1);
    assert!(junit.stdout.contains("<failure message="), "{}", junit.stdout);
    let metrics = run_assess(&["--format", "prometheus", "-"], TWO_VOTES).stdout;
    for expected in [
        "headroom_failures_survived{cluster=\"two\"} 0\n",
        "headroom_failures_votes_survive{cluster=\"two\"} 0\n",
    ] {
        assert!(metrics.contains(expected), "{expected}: {metrics}");
    }
}

/// A host group with a count of 0 is a model that can be purchased. The CLI reports how many hosts
/// are needed, but such a plan cannot meet a requirement.
#[test]
fn plan_with_only_host_models_reports_hosts_needed() {
    let _wording = wording::snapshot!();
    const HOST_MODELS_ONLY: &str = r#"{"format":"headroom-plan","version":1,"platform":"proxmox-ve",
        "hosts":[{"name":"s","count":0,"memoryMib":65536,"cores":16},
            {"name":"l","count":0,"memoryMib":131072,"cores":16}],
        "vms":[{"name":"v","count":20,"memoryMib":8192,"vcpus":2}]}"#;
    let output = run_assess(&["-"], HOST_MODELS_ONLY);
    assert_eq!(output.status, 0, "{}", output.stderr);
    wording::check(&output.stdout, &["64 GiB", "128 GiB", "16"]);
    assert_eq!(run_assess(&["--require", "1", "-"], HOST_MODELS_ONLY).status, 2);
    assert_eq!(run_assess(&["--format", "junit", "-"], HOST_MODELS_ONLY).status, 2);
}

/// The overview fits a screen, and `--details` lists every VM.
#[test]
fn a_large_cluster_has_a_short_summary() {
    let _wording = wording::snapshot!();
    let hosts: String = (0..12).map(|host| format!("h{host},256,32\n")).collect();
    let vms: String = (0..200).map(|vm| format!("v{vm},4,8,h{}\n", vm % 12)).collect();
    let text = format!("Host,Memory (GB),Cores\n{hosts}\nVM,vCPU,Memory (GB),Host\n{vms}");
    let overview = run_assess(&["-"], &text).stdout;
    assert!(overview.lines().count() <= 30, "{overview}");
    wording::check(&overview, &["12", "--details"]);
    let details = run_assess(&["--details", "-"], &text).stdout;
    assert!((0..200).all(|vm| details.contains(&format!(" v{vm} "))), "{details}");
}
