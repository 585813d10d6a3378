//! An answer names its CPU snapshot, and `--cpu-peak` replaces it.

use crate::support::{json, run, write_file};

/// Three hosts of 40 GHz with a load of 36 GHz, so that two hosts hold 2.22 times that load.
fn export(clusters: &[&str]) -> String {
    let mut hosts = "Host,Memory (GiB),Cores,Clock (MHz),CPU usage %,Cluster\n".to_owned();
    let mut vms = "\nVM,Memory (GiB),vCPUs,Host,Cluster\n".to_owned();
    for cluster in clusters {
        for number in 1..=3 {
            hosts += &format!("{cluster}{number},256,20,2000,30,{cluster}\n");
            vms += &format!("{cluster}-vm{number},16,8,{cluster}{number},{cluster}\n");
        }
    }
    hosts + &vms
}

/// The exit status and the unwrapped output of a command.
fn ask(command: &str, clusters: &[&str]) -> (i32, String) {
    let words = Vec::from_iter(command.split(' ').chain(["-", "--platform", "hyper-v-2025"]));
    let output = run(words[0], &words[1..], &export(clusters));
    let text = output.stdout + &output.stderr;
    (output.status, Vec::from_iter(text.split_whitespace()).join(" "))
}

#[test]
fn every_route_gives_the_multiple_of_a_snapshot() {
    for (command, expected) in [
        ("assess", "not a peak. The cluster keeps N+1 up to 2.2 times that load."),
        ("assess --format overview", "keeps N+1 up to 2.2 times"),
        ("assess --format json", "2.2 times that load"),
        ("assess --format markdown", "2.2 times that load"),
        ("assess --set policy.haEnabled=false", "At N+1, the cores suffice for 2.2 times"),
        ("what-if --add-vms 1,16GiB,8", "keeps N+1 up to 1.6 times"),
        ("size --host 256GiB,20", "1.7 times that load, at the CPU target of 80%"),
    ] {
        let (_, text) = ask(command, &["a"]);
        assert!(text.contains(expected), "{command}: {text}");
        let (status, text) = ask(&format!("{command} --cpu-peak 40GHz"), &["a"]);
        assert!(status == 0 && !text.contains("one reading"), "{command}: {text}");
    }
    assert!(ask("assess", &["a", "b"]).1.contains("2.2 times that load"));
}

#[test]
fn the_peak_decides_the_status_and_the_hosts() {
    assert_eq!(ask("assess --require 1 --strict --cpu-peak 80GHz", &["a"]).0, 0);
    assert_eq!(ask("assess --require 1 --strict --cpu-peak 81GHz", &["a"]).0, 1);
    // A new host offers 32 GHz at 80%.
    for (options, hosts) in [("", 5), (" --exclude b-*", 5)] {
        let command =
            format!("size --host 256GiB,20 --cluster a --cluster b --cpu-peak 120GHz{options}");
        let (_, text) = ask(&command, &["a", "b"]);
        assert!(text.contains(&format!("need {hosts} hosts")), "{text}");
    }
}

#[test]
fn a_peak_outlasts_the_next_snapshot() {
    let saved = run("assess", &["-", "--cpu-peak", "90GHz", "--save", "-"], &export(&["a"]));
    let path = write_file("cpu-peak.json", &saved.stdout);
    let updated = run("assess", &[&path, "-", "--format", "overview"], &export(&["a"]));
    assert_eq!(json(&updated)["now"]["status"], "unconfirmed");
}

#[test]
fn a_peak_below_the_snapshot_or_for_several_clusters_is_refused() {
    for command in ["assess", "size --host 256GiB,20"] {
        let (status, text) = ask(&format!("{command} --cpu-peak 90MHz"), &["a"]);
        assert!(status == 2 && text.contains("below the measured load of 36 GHz"), "{text}");
    }
    assert_eq!(ask("assess --cpu-peak 90GHz", &["a", "b"]).0, 2);
}
