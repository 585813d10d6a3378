//! The arguments and output of `headroom estimate`.

use test_support::wording;

use crate::support::{CliOutput, json, run};

fn estimate(arguments: &[&str]) -> CliOutput {
    run("estimate", arguments, "")
}

#[test]
fn accepts_common_unit_spellings() {
    let estimate_with = |memory, link, max_duration| {
        let values = ["--memory", memory, "--link-speed", link, "--max-duration", max_duration];
        json(&estimate(&[&values[..], &["--workload", "busy", "--format=json"]].concat()))
    };
    let expected = estimate_with("64GiB", "25G", "90s");
    assert_eq!(expected["memoryMib"], 65_536);
    assert_eq!(expected["linkGigabitsPerSecond"], 25);
    assert_eq!(estimate_with("64G", "25GbE", "1.5 min"), expected);
    assert_eq!(estimate_with("64 GB", "25 Gbit/s", "1m30s"), expected);
    assert_eq!(estimate_with("65536mb", "25gbps", "90000ms"), expected);
    for (part, time) in [
        ("live", "downtime"),
        ("live", "total"),
        ("quick", "downtime"),
        ("quick", "total"),
        ("hostFailure", "downtime"),
    ] {
        let range_fields = ["lowSeconds", "likelySeconds", "highSeconds"];
        assert!(
            range_fields.map(|field| expected[part][time][field].as_f64().unwrap()).is_sorted()
        );
    }
}

#[test]
fn zero_negative_and_ambiguous_values_are_rejected() {
    for (option, value, reason) in [
        ("--memory", "0", "greater than zero"),
        ("--memory", "0 GiB", "greater than zero"),
        ("--memory", "-4G", "greater than zero"),
        ("--memory", "64", "64GiB or 64MiB"),
        ("--link-speed", "1000", "1000 Mbit/s or 1000 Gbit/s"),
        ("--link-speed", "10GB", "Gbit/s or GB/s"),
        ("--links", "0", "from 1 to 255"),
        ("--dirty-rate", "100 mbps", "Mbit/s or MB/s"),
        ("--disk", "-1TB", "greater than zero"),
        ("--max-downtime", "500", "500s or 500ms"),
        ("--max-duration", "soon", "such as"),
        ("--in-use", "9G", "E1090"),
        ("--in-use", "0%", "greater than zero"),
        ("--in-use", "-5%", "greater than zero"),
        ("--in-use", "101%", "exceeds the VM's memory"),
        ("--working-set", "9G", "E1090"),
        ("--throughput", "2GB/s", "exceeds the link speed"),
        ("--setup", "2h", "E1090"),
        ("--transport", "tunnel", "compression, tcp, smb, rdma"),
        ("--workload", "heavy", "database-write"),
        ("--platform", "esx", "vsphere-8"),
    ] {
        let memory: &[&str] = match option {
            "--memory" => &[],
            _ => &["--memory", "8G"],
        };
        let output = estimate(&[memory, &[option, value]].concat());
        assert_eq!((output.status, &*output.stdout), (2, ""), "{value}");
        assert!(output.stderr.contains(reason), "{}", output.stderr);
    }
}

#[test]
fn the_text_starts_with_the_answer() {
    let _wording = wording::snapshot!();
    let comparison = estimate(&["--memory", "64GiB", "--platform", "kvm", "--link-speed", "10G"]);
    let respelled = estimate(&["--memory", "64GiB", "--platform", "kvm", "--link-speed", "10"]);
    assert_eq!(respelled.stdout, comparison.stdout);
    let first = comparison.stdout.lines().next().unwrap();
    assert!(first.contains("pauses the VM"));
    assert!(comparison.stdout.lines().count() <= 24 && !comparison.stdout.contains("Quick"));
    wording::check(&comparison.stdout, &["64 GiB", "Host failure"]);
    let arguments = "--memory 32G --platform kvm --link-speed 1G --workload busy --disk 500GB --max-duration 30min --details";
    let with_limit = estimate(&arguments.split(' ').collect::<Vec<_>>());
    assert!(with_limit.stdout.lines().next().unwrap().contains("10 Gbit/s"));
    wording::check(&with_limit.stdout, &["500 GB"]);
}

#[test]
fn entering_the_suggested_measurement_gives_the_predicted_range() {
    let estimate_with = |extra_flags: &str| {
        let line = format!(
            "--memory 64G --link-speed 25G --workload database-read --format=json {extra_flags}"
        );
        json(&estimate(&line.split_whitespace().collect::<Vec<_>>()))
    };
    let (before, after) =
        (estimate_with("--platform kvm"), estimate_with("--platform kvm --throughput 11Gbit/s"));
    let suggestion = &before["live"]["measureNext"];
    assert_eq!(suggestion["input"], "throughputMegabytesPerSecond");
    assert!(suggestion["how"].as_str().unwrap().contains("virsh domjobinfo"));
    assert_eq!(suggestion["total"], after["live"]["total"]);
    assert_ne!(after["live"]["measureNext"]["input"], suggestion["input"]);
    assert_eq!([&before["basis"], &after["basis"]], ["measurements", "ownValues"]);
    let suggestion = &estimate_with("--platform vsphere-8 --disk 1TB")["live"]["measureNext"];
    let measured = estimate_with("--platform vsphere-8 --disk 1TB --storage-throughput 1000MB/s");
    assert_eq!(suggestion["input"], "storageMegabytesPerSecond");
    assert_eq!(suggestion["total"], measured["live"]["total"]);
    assert_eq!(estimate_with("--platform vsphere-8")["basis"], "documentation");
    assert_eq!(estimate_with("--platform xenserver-9")["platformVersion"], "xenserver-9");
}

#[test]
fn the_effect_follows_the_upper_end_of_the_pause() {
    for (link, effect) in [("1G", "may drop"), ("25G", "likely to survive, even")] {
        let output = estimate(&[
            "--memory",
            "96G",
            "--link-speed",
            link,
            "--platform",
            "hyper-v-2022",
            "--workload",
            "busy",
            "--details",
        ]);
        assert!(output.stdout.replace('\n', " ").contains(effect), "{}", output.stdout);
    }
}

#[test]
fn each_transport_has_its_own_time() {
    let total = |transport| {
        json(&estimate(&[
            "--memory",
            "64G",
            "--link-speed",
            "100G",
            "--platform",
            "hyper-v-2022",
            "--format=json",
            "--transport",
            transport,
        ]))["live"]["total"]["likelySeconds"]
            .as_f64()
            .unwrap()
    };
    assert!(total("rdma") < total("smb"));
    assert_ne!(total("tcp"), total("compression"));
}

#[test]
fn a_capped_migration_converges_on_faster_links_too() {
    for memory in ["2G", "8G", "16G", "24G", "64G"] {
        let result = json(&estimate(&[
            "--memory",
            memory,
            "--platform",
            "ganeti",
            "--workload",
            "database-read",
            "--format=json",
        ]));
        assert!(
            result["linkSpeeds"]
                .as_array()
                .unwrap()
                .iter()
                .map(|link| !link["total"].is_null())
                .is_sorted(),
            "{memory}"
        );
    }
}
