//! A save never overwrites a change that it has not read.

use std::fs;
use std::io::{Read, Write};
use std::path::Path;
use std::process::{Child, Output};

use headroom_document::{document, plans};
use tempfile::TempDir;

use crate::support::cli_command;

/// An inventory with three hosts and `count` VMs in each of these clusters.
fn inventory(clusters: &[&str], count: u32) -> String {
    let (mut hosts, mut vms) = (String::new(), String::new());
    for cluster in clusters {
        hosts.extend((1..=3).map(|host| format!("{cluster}{host},4096,256,{cluster}\n")));
        vms.extend((0..count).map(|vm| format!("{cluster}-vm{vm},4,1,{cluster}{}\n", vm % 3 + 1)));
    }
    format!("Host,Memory (GiB),Cores,Cluster\n{hosts}\nVM,Memory (GiB),vCPUs,Host\n{vms}")
}

fn start(directory: &Path, command: &str) -> Child {
    cli_command(&Vec::from_iter(command.split(' '))).current_dir(directory).spawn().unwrap()
}

/// A directory that contains only `saved.json`, with these clusters.
fn saved(clusters: &[&str], vm_count: u32) -> TempDir {
    let directory = TempDir::new().unwrap();
    let mut child = start(directory.path(), "assess - --platform vsphere --save saved.json");
    child.stdin.take().unwrap().write_all(inventory(clusters, vm_count).as_bytes()).unwrap();
    assert!(child.wait_with_output().unwrap().status.success());
    directory
}

fn read(directory: &TempDir) -> String {
    assert_eq!(fs::read_dir(directory).unwrap().count(), 1, "a stray file remains");
    fs::read_to_string(directory.path().join("saved.json")).unwrap()
}

/// Whether the command has saved. Otherwise it must report the conflict.
fn has_saved(output: &Output) -> bool {
    let messages = String::from_utf8_lossy(&output.stderr);
    let is_conflict = output.status.code() == Some(2) && messages.contains("has changed");
    assert!(output.status.success() || is_conflict, "{output:?}");
    output.status.success()
}

/// Runs 50 pairs of commands. `command` sets one of two values, and `value` reads it from the file.
fn check_pairs(
    directory: &TempDir,
    command: fn(usize, u32) -> String,
    value: fn(&str, usize) -> u32,
) {
    for number in 2..52 {
        let children = [0, 1].map(|side| start(directory.path(), &command(side, number)));
        let saves = children.map(|child| has_saved(&child.wait_with_output().unwrap()));
        let text = read(directory);
        assert_eq!([0, 1].map(|side| value(&text, side) == number), saves, "pair {number}");
        assert!(saves.contains(&true), "pair {number}");
    }
}

#[test]
fn overlapping_saves_of_a_plan_lose_no_change() {
    check_pairs(
        &saved(&["a"], 6),
        |side, vcpus| {
            format!("what-if saved.json --resize-vm a-vm{side},4GiB,{vcpus} --save saved.json")
        },
        |text, side| {
            let plan = document::decode(text).unwrap();
            let name = format!("a-vm{side}");
            plan.vms.iter().find(|vm| vm.member_names().any(|member| member == name)).unwrap().vcpus
        },
    );
}

#[test]
fn overlapping_saves_of_a_fleet_lose_no_change() {
    check_pairs(
        &saved(&["a", "b"], 6),
        |side, vcpus| {
            let cluster = ["a", "b"][side];
            format!(
                "assess saved.json --cluster {cluster} --set vms[].vcpus={vcpus} --save saved.json"
            )
        },
        |text, side| document::decode(&plans::decode(text).unwrap().1[side]).unwrap().vms[0].vcpus,
    );
}

/// Starts a save whose output is too long for a pipe, and returns once it waits for its reader.
fn blocked_save(directory: &TempDir, options: &str) -> Child {
    let command = format!(
        "assess saved.json --format=json --restarts --tolerate 2 --save saved.json{options}"
    );
    let mut child = start(directory.path(), &command);
    child.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
    child
}

#[test]
fn a_save_that_waits_for_its_reader_keeps_a_later_change() {
    for options in ["", " --force"] {
        let directory = saved(&["a"], 900);
        let waiting = blocked_save(&directory, options);
        let other = "assess saved.json --set policy.targetPercent=70 --save saved.json";
        assert!(has_saved(&start(directory.path(), other).wait_with_output().unwrap()));
        let changed = read(&directory);
        assert!(!has_saved(&waiting.wait_with_output().unwrap()));
        assert_eq!(read(&directory), changed);
    }
}

#[test]
fn a_save_that_is_stopped_while_it_prints_leaves_no_file() {
    let directory = saved(&["a"], 900);
    let before = read(&directory);
    let mut waiting = blocked_save(&directory, "");
    waiting.kill().unwrap();
    waiting.wait().unwrap();
    assert_eq!(read(&directory), before);
}

#[test]
fn hosts_that_are_added_again_are_numbered() {
    let directory = saved(&["a"], 6);
    for count in [1, 1, 2, 1] {
        let command = format!("what-if saved.json --add-hosts {count},256GiB,32 --save saved.json");
        assert!(has_saved(&start(directory.path(), &command).wait_with_output().unwrap()));
    }
    let plan = document::decode(&read(&directory)).unwrap();
    let names = Vec::from_iter((3..8).filter_map(|host| plan.host_name(host)));
    assert_eq!(names, ["new-host", "new-host2", "new-host3", "new-host4", "new-host5"]);
}

#[cfg(target_os = "linux")]
#[test]
fn a_save_succeeds_on_a_file_system_without_locks() {
    let tools = TempDir::new().unwrap();
    let source = "#include <errno.h>\nint flock(int file, int how) { errno = ENOLCK; return -1; }";
    fs::write(tools.path().join("no-locks.c"), source).unwrap();
    // Rust links with the same compiler.
    let mut compiler = std::process::Command::new("cc");
    compiler.args(["-shared", "-fPIC", "no-locks.c", "-o", "no-locks.so"]).current_dir(&tools);
    assert!(compiler.status().unwrap().success());

    let directory = saved(&["a"], 3);
    let arguments = ["assess", "saved.json", "--tolerate", "2", "--save", "saved.json"];
    let mut command = cli_command(&arguments);
    command.current_dir(&directory).env("LD_PRELOAD", tools.path().join("no-locks.so"));
    assert!(has_saved(&command.output().unwrap()));
    assert_eq!(document::decode(&read(&directory)).unwrap().policy.tolerate, Some(2));
}

#[test]
fn an_update_keeps_the_decision_the_prices_and_the_name_that_the_user_gave() {
    let directory = saved(&["a"], 3);
    let imported = document::decode(&read(&directory)).unwrap();
    let mut own = headroom_model::model::Plan { name: "Harbor".to_owned(), ..imported.clone() };
    headroom_model::edit::record_entries(&imported, &mut own);
    (own.decision.choice, own.decision.note) = ("nothing".to_owned(), "In May".to_owned());
    own.report.push(("price:Host with 64 GiB and 8 cores".to_owned(), "=9,000".to_owned()));
    fs::write(directory.path().join("saved.json"), document::encode(&own)).unwrap();

    let mut child = start(directory.path(), "assess saved.json - --save saved.json");
    child.stdin.take().unwrap().write_all(inventory(&["a"], 4).as_bytes()).unwrap();
    assert!(has_saved(&child.wait_with_output().unwrap()));
    let updated = document::decode(&read(&directory)).unwrap();
    assert_eq!(updated.vm_count(), 4);
    assert_eq!(
        (updated.name, updated.decision, updated.report),
        (own.name, own.decision, own.report)
    );
}
