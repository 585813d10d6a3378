//! The `what-if` subcommand.

use serde_json::{Value, json};

use super::support::{self, run, write_file};

/// Four hosts of 64 GiB, each with three VMs of 12 GiB. Three hosts hold fifteen such VMs.
fn plan() -> Value {
    let hosts: Vec<String> = (0..12).map(|vm| format!("h{}", 1 + vm / 3)).collect();
    json!({
        "format": "headroom-plan", "version": 3, "platform": "proxmox-ve", "policy": {"vmOverheadMib": 0},
        "hosts": [{"name": "h1", "count": 4, "memoryMib": 65536, "cores": 32, "reserveMib": 0}],
        "vms": [{"name": "vm1", "count": 12, "memoryMib": 12288, "vcpus": 2, "currentHosts": hosts}],
    })
}

fn run_what_if(plan: &Value, options: &str) -> support::CliOutput {
    run(
        "what-if",
        &Vec::from_iter(options.split(' ').chain(["--format=json", "-"])),
        &plan.to_string(),
    )
}

#[test]
fn each_change_has_an_answer_steps_and_a_status() {
    // Each case has the flags, then the expected answer, step count, new status and part of the
    // headline.
    for (options, answer, steps, status, expected_text) in [
        ("--add-vms 3,12GiB,2", "yes", 0, "tight", "Tight"),
        ("--add-vms 4,12GiB,2", "no", 0, "not-safe", "No, not safely."),
        ("--add-vms 1,40GiB,2", "yes-if", 2, "unconfirmed", "You must also move"),
        ("--add-vms 9,12GiB,2", "no", 0, "not-safe", "8 GiB short"),
        ("--drain h4", "yes", 3, "not-safe", "the cluster cannot safely lose another host"),
        ("--drain h3 --drain h4", "no", 0, "not-safe", "16 GiB"),
        (
            "--fail h4",
            "yes",
            0,
            "not-safe",
            "HA restarts every VM. No step is needed. The cluster cannot safely lose another host.",
        ),
        ("--fail h4 --set policy.haEnabled=false", "yes-if", 3, "not-safe", "You must start"),
        ("--fail h3 --fail h4", "no", 0, "not-safe", "quorum"),
        ("--retire h4 --remove-vm vm10 --remove-vm vm11", "yes", 1, "tight", "Tight"),
        ("--retire h4 --add-hosts 1,64GiB,32", "yes", 3, "safe", "stays Safe"),
        (
            "--resize-host h1,128GiB,32 --drain h3 --drain h4",
            "yes-if",
            6,
            "not-safe",
            "keep the drained hosts running",
        ),
        ("--resize-vm vm2,1GiB,1", "yes", 0, "safe", "stays Safe"),
    ] {
        let result = support::json(&run_what_if(&plan(), options));
        let actual = json!([
            result["answer"],
            result["possible"],
            result["steps"].as_array().unwrap().len(),
            result["after"]["status"]
        ]);
        assert_eq!(
            actual,
            json!([answer, answer != "no" || expected_text == "No, not safely.", steps, status]),
            "{options}"
        );
        assert!(
            result["headline"].as_str().unwrap().contains(expected_text),
            "{options}: {}",
            result["headline"]
        );
        assert_eq!(result["script"].is_string(), steps > 0, "{options}");
    }
}

#[test]
fn a_bound_vm_is_shut_down_by_a_drain_and_prevents_retirement() {
    let mut plan = plan();
    let bound = json!({"name": "tape", "memoryMib": 1024, "vcpus": 1, "currentHosts": ["h4"], "hostBound": true, "highlyAvailable": false});
    plan["vms"].as_array_mut().unwrap().push(bound);
    assert_eq!(support::json(&run_what_if(&plan, "--drain h4"))["shutDown"], json!(["tape"]));
    assert_eq!(
        support::json(&run_what_if(&plan, "--retire h4"))["headline"],
        "No, you cannot retire h4. No remaining host can run tape."
    );
}

#[test]
fn requirements_and_errors_set_the_exit_status() {
    let changes = write_file("what-if.json", r#"[{"type": "move-vm", "vm": "vm1", "host": "h2"}]"#);
    let misspelled = write_file("what-if-damaged.json", r#"[{"type": "drain", "hots": "h2"}]"#);
    for (options, status, expected_text) in [
        ("--add-vms 3,12GiB,2 --require 1 --strict", 0, ""),
        ("--add-vms 4,12GiB,2 --require 1", 1, "overcommitted by 8 GiB"),
        ("--add-vms 4,12GiB,2 --require 0", 0, ""),
        ("--add-vms 9,12GiB,2 --require 0", 1, "not met"),
        (&format!("--changes {changes} --require 1"), 0, ""),
        (&format!("--changes {misspelled}"), 2, "hots"),
        ("--drain H33", 2, "Did you mean “h3”?"),
        ("--drain h1 --fail h1", 2, "two different ways"),
        ("--add-vms 1,12,2", 2, "unit is missing"),
        ("--strict", 2, "No change"),
    ] {
        let output = run_what_if(&plan(), options);
        assert_eq!(output.status, status, "{options}: {}", output.stderr);
        assert!(output.stderr.contains(expected_text), "{options}: {}", output.stderr);
    }
}

#[test]
fn draining_every_host_is_not_possible() {
    let output = run_what_if(&plan(), "--drain h1 --drain h2 --drain h3 --drain h4");
    let result: Value = serde_json::from_str(&output.stdout).unwrap();
    assert_eq!(result["possible"], false);
}

#[test]
fn rolling_update_is_checked_against_maintenance_window() {
    // Each of the four hosts takes a little more than 30 minutes.
    for (window, fits, needed) in
        [("4h", true, json!(1)), ("90min", false, json!(2)), ("10min", false, Value::Null)]
    {
        let output =
            run("assess", &["--window", window, "--format=json", "-"], &plan().to_string());
        let report: Value = serde_json::from_str(&output.stdout).unwrap();
        let actual = &report["answers"]["patchNight"]["window"];
        assert_eq!(
            (&actual["fits"], &actual["windowsNeeded"]),
            (&json!(fits), &needed),
            "{window}"
        );
    }
}

#[test]
fn a_drain_that_overloads_the_cpus_meets_no_requirement() {
    // Three of the hosts have 240 GHz.
    for (peak, status) in [("200GHz", 0), ("250GHz", 1)] {
        let output = run_what_if(&plan(), &format!("--drain h4 --cpu-peak {peak} --require 0"));
        let is_approved = support::json(&output)["answer"].as_str().unwrap().starts_with("yes");
        assert_eq!((output.status, is_approved), (status, status == 0), "{}", output.stderr);
        let failure = support::json(&run_what_if(&plan(), &format!("--fail h4 --cpu-peak {peak}")));
        assert_eq!(failure["headline"].as_str().unwrap().contains("have 240 GHz"), status == 1);
    }
}

#[test]
fn script_for_a_fix_contains_its_moves() {
    let vm = |name: &str, gib: u32, host: &str| json!({"name": name, "memoryMib": gib * 1024, "vcpus": 2, "currentHosts": [host]});
    let mut plan = plan();
    plan["platform"] = json!("nutanix-ahv");
    plan["vms"] =
        json!([vm("large", 44, "h1"), vm("a", 24, "h2"), vm("b", 24, "h3"), vm("c", 24, "h4")]);
    let script = run("export", &["--fix", "1", "moves", "-"], &plan.to_string());
    assert!(script.stdout.contains("# 1 of 1: live migration"), "{}", script.stderr);
    let unknown = run("export", &["--fix", "9", "moves", "-"], &plan.to_string());
    assert_eq!(unknown.status, 2);
    assert!(unknown.stderr.contains("no fix 9"), "{}", unknown.stderr);
}

#[test]
fn hyper_v_moves_vms_of_low_priority_before_the_drain() {
    for (priority, answer) in [("low", "Yes, if you move"), ("high", "Yes, you can")] {
        let mut plan = plan();
        plan["platform"] = json!("hyper-v-2022");
        plan["vms"][0]["priority"] = json!(priority);
        let output = run("what-if", &["--drain", "h4", "-"], &plan.to_string()).stdout;
        assert!(output.contains(answer) && !output.contains("Suspend and resume"), "{output}");
    }
}

#[test]
fn larger_waves_are_suggested_only_if_the_platforms_targets_pass() {
    for (gib, platform_passes) in [(4, true), (24, false)] {
        let plan = json!({
            "format": "headroom-plan", "version": 1, "platform": "proxmox-ve",
            "hosts": [{"name": "h1", "count": 7, "memoryMib": 65_536, "cores": 32}],
            "vms": [
                {"name": "a1", "count": 5, "memoryMib": gib * 1024, "vcpus": 1},
                {"name": "b1", "count": 7, "memoryMib": 4096, "vcpus": 1}
            ]
        });
        let text = |setting| {
            let output =
                run("assess", &["--schedule", "--set", setting, "-"], &plan.to_string()).stdout;
            Vec::from_iter(output.split_whitespace()).join(" ")
        };
        let [serial, parallel] = ["operations.hostsAtOnce=1", "operations.hostsAtOnce=2"].map(text);
        assert_eq!(serial.contains("hosts per wave"), platform_passes, "{serial}");
        assert_eq!(parallel.contains("this holds only if"), !platform_passes, "{parallel}");
    }
}

#[test]
fn a_recovery_that_alternates_moves_and_starts_promises_no_number_of_moves() {
    let plan = r#"{"format": "headroom-plan", "version": 1, "platform": "hyper-v-2022",
        "hosts": [{"name": "h", "count": 4, "memoryMib": 68608, "cores": 32, "reserveMib": 2048}],
        "vms": [{"name": "db", "count": 2, "memoryMib": 16384, "vcpus": 1, "currentHosts": ["h1", "h1"]},
            {"name": "app", "count": 2, "memoryMib": 49152, "vcpus": 1, "currentHosts": ["h2", "h3"]},
            {"name": "web", "count": 2, "memoryMib": 4096, "vcpus": 1, "currentHosts": ["h2", "h3"]},
            {"name": "erp", "memoryMib": 57344, "vcpus": 1, "currentHosts": ["h4"]}]}"#;
    let text = run("what-if", &["-", "--fail", "h1"], plan).stdout;
    assert!(text.find("  Start ").unwrap() < text.rfind("  Migrate live ").unwrap(), "{text}");
    assert!(text.starts_with("2 VMs are down. Follow these steps to start them."), "{text}");
}

/// The plan file of a typed cluster on Proxmox VE.
fn typed(options: &str) -> String {
    let options = format!("{options} --platform proxmox-ve --save -");
    run("assess", &Vec::from_iter(options.split(' ')), "").stdout
}

#[test]
fn a_saved_change_keeps_the_placement_assumed() {
    let plan = typed("--hosts 4,256GiB,32 --vms 12,8GiB,2");
    for change in ["--retire", "--drain", "--fail"] {
        let saved = support::json(&run("what-if", &["-", change, "host04", "--save", "-"], &plan));
        let vms = saved["vms"].as_array().unwrap();
        assert!(vms.iter().all(|vm| vm["currentHosts"].is_null()), "{change}: {saved}");
        let text = run("what-if", &["-", change, "host04", "--link"], &plan).stdout;
        let link = text.lines().find(|line| line.starts_with('#')).unwrap();
        assert_eq!(support::json(&run("export", &["plan", link], "")), saved, "{change}");
    }
    let known = run("what-if", &["-", "--retire", "h4", "--save", "-"], &self::plan().to_string());
    assert!(support::json(&known)["vms"][0]["currentHosts"].is_array());
}

#[test]
fn a_quorum_device_is_set_up_again_for_other_hosts() {
    let plan = typed("--hosts 2,128GiB,16 --vms 4,8GiB,2 --set policy.witness=quorum-device");
    for (hosts, is_odd) in [("1,128GiB,16", true), ("2,128GiB,16", false)] {
        let text = run("what-if", &["-", "--add-hosts", hosts], &plan).stdout;
        assert!(text.contains("Remove the quorum device"), "{text}");
        assert_eq!(text.contains("“lms”"), is_odd, "{text}");
        let saved = run("what-if", &["-", "--add-hosts", hosts, "--save", "-"], &plan).stdout;
        assert_eq!(run("assess", &["-"], &saved).stdout.contains("“lms”"), is_odd);
    }
}

#[test]
fn a_purchase_has_the_step_for_an_existing_quorum_device() {
    for (witness, has_step) in [("quorum-device", true), ("none", false)] {
        let plan =
            typed(&format!("--hosts 2,128GiB,16 --vms 20,8GiB,2 --set policy.witness={witness}"));
        let text = run("assess", &["-", "--advice"], &plan).stdout;
        assert!(text.contains("Buy 1 host"), "{text}");
        assert_eq!(text.contains("Remove the quorum device"), has_step, "{text}");
    }
}

#[test]
fn an_unsupported_witness_is_replaced_by_the_free_fix() {
    let plan = typed("--hosts 2,128GiB,16 --vms 4,8GiB,2 --set policy.witness=disk");
    let text = run("assess", &["-"], &plan).stdout;
    assert!(text.contains("Free fix: Add a quorum device."), "{text}");
}

#[test]
fn an_unsupported_witness_meets_no_requirement_that_needs_its_vote() {
    for (hosts, status) in [(2, 1), (3, 0)] {
        let plan =
            typed(&format!("--hosts {hosts},128GiB,16 --vms 4,8GiB,2 --set policy.witness=disk"));
        assert_eq!(run("assess", &["-", "--require", "1"], &plan).status, status, "{hosts} hosts");
    }
}

#[test]
fn vms_follow_a_renamed_host() {
    let rename = |name: &str| {
        let setting = format!("hosts[h4].name={name}");
        run("export", &["plan", "-", "--set", &setting], &plan().to_string())
    };
    assert_eq!(support::json(&rename("spare"))["vms"][0]["currentHosts"][11], "spare");
    assert_eq!(rename("h1").status, 2);
}

#[test]
fn a_priority_is_given_to_all_vms_that_an_even_spread_cannot_tell_apart() {
    let sizes = "--hosts 2,512GiB,32 --hosts 3,256GiB,24 --vms 60,8GiB,2 --vms 4,128GiB,16";
    let text = run("assess", &Vec::from_iter(sizes.split(' ')), "").stdout;
    assert!(text.contains("Give the 4 VMs of 128 GiB or more a high restart priority"), "{text}");
}

#[test]
fn the_plan_of_a_fix_does_not_invent_a_cpu_limit() {
    let plan = typed("--hosts 3,256GiB,4 --vms 30,4GiB,4");
    assert!(run("assess", &["-", "--advice"], &plan).stdout.contains("if the peak CPU load fits"));
    assert_eq!(run("export", &["plan", "-", "--fix", "1"], &plan).status, 2);
    let without_ha = ["plan", "-", "--fix", "1", "--set", "policy.haEnabled=false"];
    let fixed = run("export", &without_ha, &plan).stdout;
    assert_eq!(run("assess", &["-", "--require", "1", "--strict"], &fixed).status, 1, "{fixed}");
}

#[test]
fn a_measured_reserve_grows_with_added_memory() {
    let export = "Host,Memory (GiB),Cores\nesx1,128,64\nesx2,128,64\n\n\
                  VM,Memory (GiB),vCPUs,Host\napp,80,2,esx1\ndb,80,2,esx2\n";
    let options = ["plan", "-", "--platform", "vsphere-8", "--set", "hosts[].reserveMib=10GiB"];
    let plan = run("export", &options, export).stdout;
    let fixed = support::json(&run("export", &["plan", "-", "--fix", "1"], &plan));
    let [memory, reserve] =
        ["memoryMib", "reserveMib"].map(|key| fixed["hosts"][0][key].as_f64().unwrap());
    assert_eq!(memory, 256.0 * 1024.0);
    // The default rises from 8 GiB to 8 GiB and 15 MiB per GiB.
    assert_eq!(reserve, 10_240.0 + 15.0 * 256.0);
}

#[test]
fn an_export_names_its_fix_and_warns_of_a_purchase() {
    let plan = typed("--hosts 3,256GiB,32 --vms 40,8GiB,2");
    let free =
        run("export", &["plan", "-", "--fix", "1", "--set", "policy.haEnabled=false"], &plan);
    assert!(free.stderr.contains("fix: ") && !free.stderr.contains("purchase"), "{}", free.stderr);
    let optional = run("export", &["plan", "-", "--fix", "1"], &plan).stderr;
    assert!(
        optional.contains("purchase as installed") && optional.contains("Buy 2 hosts"),
        "{optional}"
    );
}

#[test]
fn lost_quorum_leads_a_shortage_of_memory() {
    let sizes = "--platform proxmox-ve --hosts 2,192GiB,16 --vms 14,16GiB,2";
    let text = run("assess", &Vec::from_iter(sizes.split(' ')), "").stdout;
    assert!(
        text.contains("Not safe: The cluster can lose quorum") && text.contains("GiB short"),
        "{text}"
    );
}

#[test]
fn a_bought_host_gets_the_ceph_monitors_that_the_target_needs() {
    let sizes = "--platform proxmox-ve --hosts 4,384GiB,32 --vms 20,16GiB,2 --set storage.kind=ceph --tolerate 2";
    let plan = run("assess", &Vec::from_iter(sizes.split(' ').chain(["--save", "-"])), "").stdout;
    let fixed = run("export", &["plan", "-", "--fix", "1"], &plan).stdout;
    assert_eq!(run("assess", &["-", "--require", "2", "--strict"], &fixed).status, 0, "{fixed}");
}

#[test]
fn a_purchase_names_the_assumption_that_enlarges_it() {
    let advice = |sizes: &str| {
        let text = run("assess", &Vec::from_iter(sizes.split(' ').chain(["--advice"])), "").stdout;
        Vec::from_iter(text.split_whitespace()).join(" ")
    };
    let ceph = "--platform proxmox-ve --hosts 3,80GiB,16 --vms 20,8GiB,2 --set storage.kind=ceph";
    assert!(advice(ceph).contains("instead of 20 GiB, so enter the drives"), "{}", advice(ceph));
    assert!(!advice(&format!("{ceph} --set storage.drivesPerHost=2")).contains("enter the drives"));
    let spread = advice("--hosts 3,192GiB,24 --vms 18,8GiB,2 --vms 1,144GiB,8");
    assert!(spread.contains("Fix 1 needs no purchase"), "{spread}");
}

#[test]
fn new_vms_on_chosen_hosts_are_not_called_evenly_spread() {
    let options = "--hosts 4,512GiB,32 --vms 40,16GiB,4 --vms 1,256GiB,16 --add-vms 5,16GiB,4";
    let screen = run("what-if", &Vec::from_iter(options.split(' ')), "").stdout;
    assert!(screen.starts_with("Yes, if you put the new VMs on certain hosts"), "{screen}");
    assert!(screen.contains("This assumes that the present VMs are spread evenly."), "{screen}");
}

#[test]
fn a_refused_script_has_the_reason_of_the_answer() {
    let script = crate::support::write_file("refused-drain.ps1", "");
    let drain = |vms: &str| {
        let input = format!("Host,Cores,RAM (GB)\nn1,16,64\nn2,16,64\n\n{vms}");
        run("what-if", &["-", "--drain", "n1", "--script", &script], &input)
    };
    let full = drain("VM,vCPU,RAM (GB),Host\na,2,40,n1\nb,2,40,n2\n");
    let answer = full.stdout.split("\n\n").next().unwrap();
    let answer = Vec::from_iter(answer.split_whitespace()).join(" ");
    assert!(answer.starts_with("No, you cannot drain n1.") && answer.contains("short"), "{answer}");
    assert!(full.stderr.contains(&format!("Nothing was saved. {answer}")), "{full:?}");
    let unplaced = drain("VM,vCPU,RAM (GB)\na,2,8\nb,2,8\n");
    assert!(unplaced.stderr.contains("needs the current host of each VM"), "{unplaced:?}");
    assert_eq!([full.status, unplaced.status], [2, 2]);
}

#[test]
fn the_script_of_a_drain_stops_if_the_host_must_not_reboot() {
    for (third_host, must_keep_running) in [("offline", true), ("in-service", false)] {
        let host =
            |name, state| json!({"name": name, "memoryMib": 65_536, "cores": 16, "state": state});
        let plan = json!({
            "format": "headroom-plan", "version": 3, "platform": "proxmox-ve",
            "hosts": [host("a", "in-service"), host("b", "in-service"), host("c", third_host)],
            "vms": [{"name": "web", "memoryMib": 4096, "vcpus": 2, "currentHosts": ["b"]}]
        });
        let result = support::json(&run_what_if(&plan, "--drain b"));
        let script = result["script"].as_str().unwrap();
        assert_eq!(script.contains("Do not reboot or power off b."), must_keep_running, "{script}");
    }
}

#[test]
fn a_saved_fix_is_known_to_be_only_planned() {
    let list = |gib: u32| {
        let hosts = "Host,Cores,RAM (GB)\nhv1,24,128\nhv2,24,128\n\nVM,vCPU,RAM (GB),Host\n";
        let vms = (0..10).map(|vm| format!("vm{vm},2,{gib},hv{}\n", 1 + vm % 2));
        write_file(&format!("planned-{gib}.csv"), &(hosts.to_owned() + &String::from_iter(vms)))
    };
    let save = |name: &str, options: &[&str]| {
        let file = write_file(name, "");
        let output =
            run("export", &[&["plan", "--fix", "1", "--save", &file], options].concat(), "");
        (file, output.stderr)
    };
    let (bought, _) = save("planned-purchase.json", &[&list(16)]);
    let update = run("assess", &[&bought, &list(16)], "").stderr;
    assert!(update.contains("E3438"), "{update}");

    let (_, warnings) = save("planned-ha.json", &[&list(8), "--set", "policy.haEnabled=false"]);
    assert!(warnings.contains("settings of this fix"), "{warnings}");
}

#[test]
fn a_further_failure_names_the_gpus_that_it_lacks() {
    let options = "--hosts 4,512GiB,32,2 --vms 5,16GiB,4,1 --platform vsphere-8";
    let output = run("assess", &Vec::from_iter(options.split(' ')), "").stdout;
    assert!(output.contains("full, but there are too few GPUs"), "{output}");
}
