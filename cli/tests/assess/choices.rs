//! The choices on the verdict in the terminal.

use crate::support::{run, run_assess};

const SHORT: [&str; 10] = [
    "--platform",
    "proxmox-ve",
    "--hosts",
    "3,256GiB,32",
    "--vms",
    "30,8GiB,2",
    "--vms",
    "12,16GiB,4",
    "--vms",
    "2,64GiB,8",
];

fn words(line: &str) -> String {
    Vec::from_iter(line.split_whitespace()).join(" ")
}

#[test]
fn each_choice_has_the_status_and_the_headroom_of_its_exported_plan() {
    let screen = run_assess(&SHORT, "").stdout;
    for (number, status, vms) in [("1", "safe", 10), ("2", "safe", 7), ("3", "safe", 8)] {
        let row = screen.lines().find(|line| line.starts_with(&format!("{number}. "))).unwrap();
        assert!(
            words(row).ends_with(&format!("Safe {vms}, limited by the HA scheduler")),
            "{screen}"
        );
        let plan = run("export", &[&["plan", "--fix", number], &SHORT[..]].concat(), "").stdout;
        let after = crate::support::json(&run_assess(&["-", "--format", "overview"], &plan));
        assert_eq!(
            (&after["now"]["status"], &after["now"]["headroom"]["vms"]),
            (&status.into(), &vms.into())
        );
    }
}

/// On standard output, the verdict is written before the search for its choices.
#[test]
fn the_screen_is_the_same_whether_or_not_the_verdict_is_printed_first() {
    let path = format!("{}/choices.txt", env!("CARGO_TARGET_TMPDIR"));
    run_assess(&[&SHORT[..], &["--output", &path]].concat(), "");
    assert_eq!(run_assess(&SHORT, "").stdout, std::fs::read_to_string(&path).unwrap());
}

#[test]
fn the_markdown_report_has_the_choices() {
    let report = run_assess(&[&SHORT[..], &["--format", "markdown"]].concat(), "").stdout;
    assert!(
        report.contains("3. Add 96 GiB to each host and set the HA scheduler to static."),
        "{report}"
    );
    assert!(!report.contains("Next step"), "{report}");
}

#[test]
fn the_verdict_and_the_advice_both_say_that_fewer_hosts_may_be_enough() {
    let options = "--platform proxmox --hosts 3,128GiB,16 --vms 30,8GiB,2 --vms 1,64GiB,8";
    for options in [options, &format!("{options} --advice")] {
        let screen = run_assess(&Vec::from_iter(options.split(' ')), "").stdout;
        assert!(screen.contains("Buy 2 hosts") && screen.contains("Fewer new hosts"), "{screen}");
    }
}

#[test]
fn ceph_in_two_rooms_gets_a_tie_breaker_instead_of_a_third_room() {
    for hosts in ["4,256GiB,32", "6,192GiB,24"] {
        let cluster =
            ["--platform", "proxmox-ve", "--hosts", hosts, "--vms", "16,16GiB,2", "--two-rooms"];
        let arguments =
            [&["plan", "--fix", "1", "--set", "storage.kind=ceph"], &cluster[..]].concat();
        let output = run("export", &arguments, "");
        let plan = crate::support::json(&output);
        let counts = plan["hosts"]
            .as_array()
            .unwrap()
            .iter()
            .map(|host| host["count"].as_u64().unwrap_or(1));
        assert_eq!(counts.sum::<u64>().to_string(), hosts[..1]);
        assert_eq!(plan["storage"]["tieBreaker"], true);
        assert_eq!(plan["storage"]["protection"], "four-copies");
        assert_eq!(run_assess(&["-", "--require", "1"], &output.stdout).status, 0);
    }
}

#[test]
fn a_missing_gpu_does_not_suggest_a_smaller_vm() {
    let cluster = ["--hosts", "3,384GiB,32,2", "--vms", "5,48GiB,8,1", "--vms", "12,4GiB,2"];
    let screen =
        words(&run_assess(&[&cluster[..], &["--platform", "vsphere"]].concat(), "").stdout);
    assert!(screen.contains("too few GPUs are free") && !screen.contains("smaller"), "{screen}");
}

#[test]
fn shared_storage_is_free_only_if_the_cluster_has_some() {
    let screen = |local: &str| {
        let cluster = ["--platform", "vsphere-8", "--hosts", "3,128GiB,16", "--vms", "6,8GiB,2"];
        let more = ["--vms", "2,4GiB,2", "--set", &format!("vms[{local}].localDisks=true")];
        run_assess(&[&cluster[..], &more].concat(), "").stdout
    };
    let all_local = screen("");
    assert!(all_local.contains("Not safe") && !all_local.contains("Free fix"), "{all_local}");
    assert!(!screen("vm-4g-01").contains("Other hardware"));
}

#[test]
fn the_advice_keeps_the_steps_until_the_hardware_arrives() {
    let cluster = ["--hosts", "4,256GiB,32", "--vms", "52,16GiB,2", "--advice"];
    assert!(run_assess(&cluster, "").stdout.contains("high restart priority"));
}

#[test]
fn a_cluster_that_lacks_gpus_is_told_to_get_some() {
    for (hosts, vms, advice) in [
        ("3,256GiB,32", "2,16GiB,4,1", "Add 1 GPU partition to each host"),
        ("4,256GiB,32,1", "1,16GiB,4,2", "Add 1 GPU partition to each host"),
        ("3,256GiB,32", "1,16GiB,4,9", "Add GPUs to the hosts"),
        ("2,256GiB,32,2", "4,16GiB,4,1", "with 2 GPU partitions"),
    ] {
        let arguments = ["--platform", "vsphere", "--hosts", hosts, "--vms", vms];
        let screen = words(&run_assess(&arguments, "").stdout);
        assert!(screen.contains(advice), "{screen}");
    }
}
