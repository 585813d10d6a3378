//! A job passes only on what is true now. The inputs are model-written.

use super::support::{CliOutput, json, run, write_file};

const HOSTS: &str = "Host,Memory (GiB),Cores\nh1,128,32\nh2,128,32\nh3,128,32\n";

/// `big` finds no host after a failure until another VM moves.
const UNEVEN_VMS: &str =
    "VM,Memory (GiB),vCPUs,Host\nbig,80,4,h1\na,30,2,h2\nb,30,2,h2\nc,30,2,h3\nd,20,2,h3\n";

fn command(subcommand: &str, files: &[&str], options: &str) -> CliOutput {
    run(subcommand, &[files, &Vec::from_iter(options.split(' '))].concat(), "")
}

#[test]
fn a_yes_if_passes_only_with_accepted_steps() {
    let file = write_file("jobs-uneven.csv", &format!("{HOSTS}\n{UNEVEN_VMS}"));
    let what_if = |options: &str| {
        command("what-if", &[&file], &format!("--platform hyper-v --format json {options}"))
    };
    let refused = what_if("--add-vms 1,4GiB,2 --require 1");
    assert_eq!((refused.status, &json(&refused)["answer"]), (1, &"yes-if".into()));
    assert!(refused.stderr.contains("--accept steps"), "{}", refused.stderr);
    assert_eq!(what_if("--add-vms 1,4GiB,2 --require 1 --accept steps").status, 0);
    // The moves of a drain are the change itself, and the added host is the question.
    assert_eq!(what_if("--drain h3 --require 0").status, 0);
    assert_eq!(what_if("--add-hosts 1,128GiB,32 --require 1").status, 0);
    assert_eq!(command("assess", &[&file], "--require 1 --accept steps").status, 2);
}

#[test]
fn planned_hardware_passes_until_an_inventory_fails_to_confirm_it() {
    let (hosts, vms) =
        (write_file("jobs-hosts.csv", HOSTS), write_file("jobs-vms.csv", UNEVEN_VMS));
    let plan = write_file("jobs-planned.json", "");
    let purchase = format!("--platform hyper-v --resize-host h2,256GiB,32 --force --save {plan}");
    assert_eq!(command("what-if", &[&hosts, &vms], &purchase).status, 0);
    for format in ["text", "json", "junit", "prometheus"] {
        let alone = command("assess", &[&plan], &format!("--require 1 --format {format}"));
        assert!(alone.status == 0 && alone.stdout.contains("planned"), "{}", alone.stdout);
    }
    let updated = command("assess", &[&plan, &vms], "--require 1 --format prometheus");
    assert_eq!(updated.status, 1);
    assert!(updated.stdout.contains("status=\"unconfirmed\"} 1"), "{}", updated.stdout);
    assert_eq!(command("assess", &[&plan, &vms], "--require 1 --accept inventory").status, 1);
    assert_eq!(command("assess", &[&plan, &vms], "--require 1 --confirm-update").status, 0);
    let upgraded = write_file("jobs-upgraded.csv", &HOSTS.replace("h2,128", "h2,256"));
    let confirmed = command("assess", &[&plan, &upgraded, &vms], "--require 1");
    assert!(confirmed.status == 0 && !confirmed.stdout.contains("planned"), "{}", confirmed.stdout);
}

#[test]
fn a_drain_prefers_the_same_cpu_generation_and_otherwise_names_the_mode() {
    let inventory = |second: &str| {
        let hosts = format!(
            "Host,Memory (GiB),Cores,CPU model\nn1,128,32,AMD EPYC 9354\nn2,64,32,{second}\n\
             n3,512,32,AMD EPYC 7302\n"
        );
        write_file("jobs-cpus.csv", &format!("{hosts}\nVM,Memory (GiB),vCPUs,Host\nerp,16,4,n1\n"))
    };
    for (platform, mode) in
        [("hyper-v", "processor compatibility"), ("vsphere", "EVC"), ("proxmox", "CPU type")]
    {
        let options = format!("--platform {platform} --drain n1 --require 0");
        let same = command("what-if", &[&inventory("AMD EPYC 9124")], &options);
        assert!(same.status == 0 && same.stdout.contains("n1    n2"), "{}", same.stdout);
        let (file, script) = (inventory("AMD EPYC 7402"), write_file("jobs-drain.txt", ""));
        let older = command("what-if", &[&file], &format!("{options} --force --script {script}"));
        assert!(older.status == 1 && older.stdout.starts_with("Yes, if"), "{}", older.stdout);
        assert!(older.stdout.replace('\n', " ").contains(mode), "{}", older.stdout);
        assert!(std::fs::read_to_string(script).unwrap().contains("CPU"), "{platform}");
        assert_eq!(command("what-if", &[&file], &format!("{options} --accept steps")).status, 0);
    }
}

#[test]
fn files_with_one_name_are_told_apart_by_their_folders() {
    let files = [("north", "n"), ("south", "s")].map(|(folder, prefix)| {
        std::fs::create_dir_all(format!("{}/{folder}", env!("CARGO_TARGET_TMPDIR"))).unwrap();
        let text = format!("{HOSTS}\n{UNEVEN_VMS}").replace("\nh", &format!("\n{prefix}"));
        write_file(&format!("{folder}/list.csv"), &text.replace(",h", &format!(",{prefix}")))
    });
    let output = command("fleet", &[&files[0], &files[1]], "--format csv").stdout;
    assert!(output.contains("north/list.csv") && output.contains("south/list.csv"), "{output}");
}
