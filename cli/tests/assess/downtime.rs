//! The answer on migration downtime, and the figures that no cluster could deliver.

use serde_json::Value;

use crate::support::{json, run};

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

/// The output of a command line, without line breaks.
fn text(command: &str, line: &str, input: &str) -> String {
    let output = run(command, &words(line), input);
    assert!(!output.stdout.is_empty(), "{}", output.stderr);
    Vec::from_iter(output.stdout.split_whitespace()).join(" ")
}

fn estimate(line: &str) -> Value {
    json(&run("estimate", &words(&format!("{line} --format json")), ""))
}

fn overview(line: &str, input: &str) -> Value {
    json(&run("assess", &words(&format!("{line} --format overview")), input))["now"].clone()
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{text}");
}

#[test]
fn assess_and_estimate_give_the_same_downtime_and_then_the_same_total() {
    let assessed = text("assess", "--hosts 3,384GiB,32 --vms 6,96GiB,8 --link-speed 40", "");
    let estimated = text("estimate", "--memory 96GiB --link-speed 40", "");
    let between = |start, end| {
        let (_, rest) = assessed.split_once(start).expect(&assessed);
        rest.split_once(end).expect(&assessed).0
    };
    let downtime = between("A 96 GiB VM is down for about ", " during");
    let total = between("which takes about ", " if");
    let times = format!("pauses the VM for about {downtime}, and takes about {total} in total.");
    assert!(estimated.starts_with(&format!("Live migration {times}")), "{estimated}");
}

#[test]
fn a_platform_that_sends_free_memory_is_not_said_to_use_it() {
    for (options, clause) in [
        ("--platform hyper-v-2019", "the platform sends 92% of the VM's memory"),
        ("--platform xcp-ng", "the platform sends all of the VM's memory"),
        ("--platform vsphere", "the VM uses 70% of its memory"),
    ] {
        assert_contains(&text("estimate", &format!("--memory 24GiB {options}"), ""), clause);
        let cluster = format!("--hosts 3,256GiB,16 --vms 4,24GiB,2 {options}");
        assert_contains(&text("assess", &cluster, ""), clause);
    }
}

#[test]
fn the_memory_in_use_may_be_a_percentage() {
    assert_eq!(estimate("--memory 80GiB --in-use 25%"), estimate("--memory 80GiB --in-use 20GiB"));
    assert_eq!(estimate("--memory 80GiB --in-use 100%")["memoryInUseMib"], 80 * 1024);
}

#[test]
fn a_question_about_the_link_is_answered_for_the_required_one() {
    let vm = "--platform vsphere --memory 384GiB";
    let asked = estimate(&format!("{vm} --max-duration 3min"));
    assert_eq!(asked["requiredLink"]["gigabitsPerSecond"], 25);
    assert_eq!(asked["linkGigabitsPerSecond"], 25);
    assert_eq!(asked["live"], estimate(&format!("{vm} --link-speed 25"))["live"]);
    assert_eq!(asked["assumptions"][1]["origin"], "calculated");

    let times = |link: u32| {
        let screen = text("estimate", &format!("{vm} --link-speed {link}"), "");
        screen.split_once(" in total").unwrap().0.replace("Live migration ", "")
    };
    let screen = text("estimate", &format!("{vm} --max-duration 3min"), "");
    assert_contains(&screen, &format!("At that speed, live migration {}", times(25)));
    assert!(!screen.contains(&times(10)) && !screen.contains("--link-speed"), "{screen}");
    let screen = text("estimate", &format!("{vm} --max-duration 3min --link-speed 10"), "");
    assert_contains(&screen, &format!("At that speed, live migration {}", times(25)));
    assert_contains(&screen, &format!("Live migration at 10 Gbit/s {}", times(10)));
}

#[test]
fn a_quick_migration_names_the_speed_of_the_storage() {
    let screen = text("estimate", "--memory 12GiB --platform hyper-v-2012", "");
    assert_contains(&screen, "storage that writes 1 GB/s (--storage-throughput)");
    let cluster = "--platform hyper-v-2008 --hosts 2,64GiB,8 --vms 2,12GiB,2 \
                   --set storage.writeMegabytesPerSecond=90";
    assert_contains(&text("assess", cluster, ""), "if the storage writes 90 MB/s");
}

#[test]
fn a_vm_with_a_gpu_has_no_downtime_figure() {
    let inventory = |gib: u32| {
        format!(
            "Host,RAM (GB),Cores\na,384,24\nb,384,24\n\n\
             VM,RAM (GB),vCPU,Host,vGPU\nrender,{gib},4,a,A40-24Q\nmail,16,2,b,\n"
        )
    };
    let line = "- --platform vsphere-8";
    let (slowest, other) = (inventory(48), inventory(4));
    assert!(overview(line, &slowest)["migration"]["slowest"]["pauseSeconds"].is_null());
    assert!(overview(line, &other)["migration"]["slowest"]["pauseSeconds"].is_number());
    let unknown = "is down for a time that depends on the memory of its GPU.";
    assert_contains(&text("assess", line, &slowest), &format!("render (48 GiB) {unknown}"));
    assert_contains(&text("assess", line, &other), &format!("A VM with a GPU {unknown}"));
    let details = text("assess", &format!("{line} --details"), &other);
    assert_contains(&details, "depends on the GPU");
    let schedule = run("export", &words(&format!("schedule {line}")), &slowest).stdout;
    for row in schedule.lines().skip(1) {
        assert_eq!(row.contains("depends on the GPU"), row.contains("render"), "{row}");
    }
    assert_contains(&schedule, "render");
    let hidden = run("link", &words(&format!("{line} --hide-names")), &slowest).stdout;
    assert_contains(&text("assess", "-", &hidden), unknown);
}

#[test]
fn a_drain_that_moves_no_vm_has_no_time() {
    let screen = text("assess", "--hosts 3,128GiB,16 --vms 6,48GiB,2 --schedule --details", "");
    assert_contains(&screen, "no VM can move");
    assert!(!screen.contains(" 0 ms"), "{screen}");
}

#[test]
fn a_single_host_has_no_guest_cluster_and_no_target_for_a_migration() {
    let cluster = "--hosts 1,192GiB,16 --vms 5,12GiB,2";
    assert_contains(&text("assess", cluster, ""), "This needs a second host.");
    let year = text("assess", &format!("{cluster} --year"), "");
    assert_contains(&year, "its VMs need at least two hosts");
}

#[test]
fn lost_quorum_is_named_even_if_memory_is_short_too() {
    let screen = |platform| {
        text("assess", &format!("--platform {platform} --hosts 3,128GiB,16 --vms 40,4GiB,1"), "")
    };
    assert_contains(&screen("proxmox"), "% full, and quorum is lost");
    assert!(!screen("vsphere").contains("quorum"));
}

#[test]
fn the_typical_vm_has_the_median_memory() {
    for (sizes, typical) in [
        (&[(1, 2), (1, 96), (1, 12), (1, 6), (1, 20)][..], 12),
        (&[(2, 96), (2, 4), (2, 10)], 10),
        (&[(2, 96), (2, 4), (1, 10), (1, 6)], 6),
        (&[(3, 96), (2, 4), (2, 10)], 10),
        (&[(2, 4), (2, 10)], 4),
    ] {
        let vms = sizes.iter().map(|(count, gib)| format!(" --vms {count},{gib}GiB,2"));
        let line = format!("--hosts 4,768GiB,64{}", vms.collect::<String>());
        assert_eq!(overview(&line, "")["headroom"]["memoryMib"], typical * 1024, "{line}");
    }
}
