//! A what-if, the advice and a sizing agree with the overview of the same cluster.

use crate::support::{json, run};

/// The unwrapped output of a command.
fn ask(command: &str, input: &str) -> String {
    let words = Vec::from_iter(command.split(' ').chain(["-"]));
    let output = run(words[0], &words[1..], input);
    assert_eq!(output.status, 0, "{}", output.stderr);
    Vec::from_iter(output.stdout.split_whitespace()).join(" ")
}

/// The plan of a typed cluster.
fn typed(options: &str) -> String {
    run("assess", &Vec::from_iter(options.split(' ').chain(["--save", "-"])), "").stdout
}

/// The tables for hosts as (GiB, cores), and VMs as (GiB, vCPUs, host number).
fn tables(hosts: &[(u32, u32)], vms: &[(u32, u32, u32)]) -> String {
    let mut text = "Host,Memory (GiB),Cores\n".to_owned();
    for (number, (gib, cores)) in (1..).zip(hosts) {
        text += &format!("h{number},{gib},{cores}\n");
    }
    text += "\nVM,Memory (GiB),vCPUs,Host\n";
    for (number, (gib, vcpus, host)) in (1..).zip(vms) {
        text += &format!("app{number},{gib},{vcpus},h{host}\n");
    }
    text
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{part}: {text}");
}

#[test]
fn a_what_if_counts_the_failures_before_and_after() {
    // Two hosts hold 29 of these VMs, and three hold 43.
    let plan = typed("--hosts 5,256GiB,32 --vms 25,16GiB,2 --platform vsphere");
    assert_contains(&ask("assess", &plan), "Any 3 of 5 hosts can fail");
    let text = ask("what-if --add-vms 12,16GiB,2", &plan);
    assert_contains(&text, "Before Safe Any 3 of 5 hosts");
    assert_contains(&text, "After Safe Any 2 of 5 hosts");
    let result = json(&run("what-if", &["--add-vms", "12,16GiB,2", "--format=json", "-"], &plan));
    assert_contains(result["after"]["headline"].as_str().unwrap(), "Any 2 of 5 hosts");
    let advice = ask("assess --advice --details", &plan);
    assert!(!advice.contains("Safe Any 1 of"), "{advice}");
}

#[test]
fn a_drain_names_the_risk_of_its_reboot_first() {
    let plan = typed("--hosts 3,512GiB,32 --vms 9,8GiB,2 --platform proxmox-ve");
    let text = ask("what-if --drain host02", &plan);
    let (answer, _) = text.split_once("Put host02").unwrap();
    assert_contains(
        answer,
        "While a drained host reboots, the status is Not safe. The cluster can lose quorum",
    );
}

#[test]
fn a_resize_gets_moves_also_if_the_cluster_did_not_pass() {
    // Only one of the other hosts can take the largest VM once a small one has moved.
    let vms = [(60, 2, 1), (25, 2, 2), (25, 2, 2), (25, 2, 3), (25, 2, 3)];
    let input = tables(&[(100, 16); 3], &vms);
    let options = "--platform xcp-ng --set hosts[].reserveMib=0";
    assert_contains(&ask(&format!("assess {options}"), &input), "Not safe");
    let text = ask(&format!("what-if {options} --resize-vm app2,26GiB,2"), &input);
    assert!(text.starts_with("Yes, if you move"), "{text}");
}

#[test]
fn lost_storage_precedes_missing_memory_and_any_start() {
    for hosts in [4, 5, 7] {
        for vms in [8, 9 * hosts] {
            let plan =
                typed(&format!("--hosts {hosts},256GiB,32 --vms {vms},16GiB,2 --platform nutanix"));
            let text = ask("what-if --fail host01 --fail host02", &plan);
            assert!(text.starts_with("Storage is unavailable. Bring a host back first."), "{text}");
            assert!(!text.contains("Stop") && !text.contains("Start"), "{text}");
        }
    }
}

#[test]
fn dynamic_quorum_survives_only_failures_one_after_another() {
    let plan = typed("--hosts 7,512GiB,32 --vms 14,8GiB,2 --platform hyper-v-2025");
    let command = "what-if --fail host01 --fail host02 --fail host03 --fail host04";
    assert!(ask(command, &plan).starts_with("Quorum is lost."));
    let text = ask(&format!("{command} --set policy.failureOrder=one-after-another"), &plan);
    assert!(text.starts_with("HA restarts every VM."), "{text}");
}

#[test]
fn hosts_that_share_the_copies_must_not_reboot_together() {
    let plan =
        typed("--hosts 7,256GiB,32 --vms 14,8GiB,2 --platform vsphere --set storage.kind=vsan");
    let condition = "keep the drained hosts running";
    assert_contains(&ask("what-if --drain host01 --drain host02", &plan), condition);
    assert!(!ask("what-if --drain host01", &plan).contains(condition));
}

#[test]
fn an_assumed_storage_witness_is_listed_once() {
    for platform in ["nutanix", "azure-local", "vsphere --set storage.kind=vsan"] {
        let plan = typed(&format!("--hosts 2,512GiB,32 --vms 10,8GiB,2 --platform {platform}"));
        let text = ask("assess", &plan);
        let (_, assumptions) = text.split_once("Assumes").unwrap();
        assert_eq!(assumptions.matches("a witness").count(), 1, "{platform}: {text}");
    }
}

#[test]
fn a_vm_that_needs_its_host_is_not_said_to_restart() {
    let vms = [(40, 2, 1), (40, 2, 1), (10, 2, 1), (40, 2, 2), (40, 2, 2), (10, 2, 2)];
    let input = tables(&[(100, 16); 2], &vms);
    let options = "--platform vsphere --set hosts[].reserveMib=0 --set policy.vmOverheadMib=0 \
                   --set vms[app3].hostBound=true --set vms[app6].hostBound=true";
    let overview = ask(&format!("assess {options}"), &input);
    assert!(!overview.contains("restarts every"), "{overview}");
    assert_contains(&overview, "That is 70 GiB short.");
    let text = ask(&format!("what-if {options} --fail h1"), &input);
    assert_contains(&text, "No remaining host can run app3.");
    assert_contains(&text, "70 GiB short");
}

#[test]
fn the_assumed_ratio_does_not_choose_the_purchase() {
    // After a failure, 240 vCPUs need 30 cores at 8:1. Only a second host of 16 would give them.
    let vms = Vec::from_iter((0..30).map(|vm| (12, 8, 1 + vm % 2)));
    let input = tables(&[(256, 16), (256, 14)], &vms);
    let text = ask("assess --advice --platform vsphere", &input);
    let position = |part| text.find(part).unwrap_or_else(|| panic!("{part}: {text}"));
    assert!(position("1. Add 256 GiB") < position("Buy 1 host of 256 GiB"), "{text}");
    assert_contains(&text, "Measure the peak CPU load");
}

#[test]
fn a_vm_with_too_many_vcpus_gets_that_reason() {
    let plan = typed("--hosts 3,256GiB,8 --vms 1,32GiB,24 --platform hyper-v-2025");
    assert_contains(&ask("assess", &plan), "more than the 16 logical processors of a host");
}

#[test]
fn a_sizing_gives_a_large_vm_the_rule_of_an_assessment() {
    let plan =
        typed("--hosts 4,256GiB,32 --vms 18,16GiB,2 --vms 1,128GiB,8 --platform hyper-v-2025");
    let text = ask("size --host 256GiB,32", &plan);
    assert_contains(&text, "3 3 Memory Safe");
    assert_contains(&text, "Give 1 VM of 128 GiB a high restart priority");
}

#[test]
fn the_title_of_a_long_fix_names_its_purchase() {
    let vms = [(60, 2, 1), (60, 2, 2), (4, 2, 1)];
    let options = "--platform proxmox-ve --set policy.haEnabled=false \
                   --set vms[app3].localDisks=true --save -";
    let words = Vec::from_iter(options.split(' ').chain(["-"]));
    let saved = run("assess", &words, &tables(&[(100, 16); 2], &vms)).stdout;
    let plan = headroom_document::document::decode(&saved).unwrap();
    let advice =
        test_support::advice::next_actions(&plan, headroom_model::settings::Effort::THOROUGH)
            .unwrap();
    let mut long = advice.actions.iter().filter(|fix| fix.parts.len() > 3);
    let title = headroom_text::report::advice::action_title(long.next().unwrap());
    assert!(title.contains("GiB") && !title.contains("more changes"), "{title}");
}

#[test]
fn a_headline_names_the_host_that_it_assumes() {
    let input = tables(&[(128, 16); 3], &[(32, 2, 1), (32, 2, 2), (8, 2, 1), (8, 2, 9)]);
    let with_one = input.replace(",h9", ",");
    assert_contains(&ask("assess --platform xcp-ng", &with_one), "Any 2 of 3 hosts can fail.");
    let fuller = tables(&[(128, 16); 3], &[(70, 2, 1), (60, 2, 2), (32, 2, 1), (24, 2, 9)]);
    let text = ask("assess --platform xcp-ng", &fuller.replace(",h9", ","));
    assert_contains(&text, "hosts can fail with app4 assumed on h3");
    assert!(!ask("what-if --platform xcp-ng --drain h1", &with_one).contains("spread evenly"));
}

#[test]
fn a_patch_window_names_a_proposed_placement_and_counts_each_vm_once() {
    const NOTE: &str = "starts from the proposed placement";
    let plan =
        typed("--hosts 3,256GiB,32 --vms 1,190GiB,8 --vms 22,8GiB,2 --platform hyper-v-2025");
    let text = ask("assess --window 8h", &plan);
    assert_contains(&text, NOTE);
    assert_contains(&text, "The update moves 23 VMs");
    let plan = typed("--hosts 3,256GiB,32 --vms 12,8GiB,2 --platform hyper-v-2025");
    assert!(!ask("assess --window 8h", &plan).contains(NOTE));
}

#[test]
fn a_resize_to_too_many_vcpus_gets_that_reason() {
    let input = tables(&[(128, 8); 3], &[(16, 2, 1), (16, 2, 2)]);
    let text = ask("what-if --platform vsphere --resize-vm app1,16GiB,20", &input);
    assert_contains(&text, "the 16 logical processors");
}

#[test]
fn given_hosts_get_the_purchase_of_the_advice() {
    // Another small host would do, but most hosts have 256 GiB.
    let vms = Vec::from_iter((0..88).map(|vm| (8, 1, 1 + vm % 3)));
    let input = tables(&[(256, 32), (256, 32), (256, 32), (128, 16)], &vms);
    let command = "size - --onto same --platform xcp-ng";
    assert_contains(&ask("size --onto same --platform xcp-ng", &input), "buy 1 host of 256 GiB");
    let words = Vec::from_iter(command.split(' ').skip(1).chain(["--save", "-"]));
    let plan = run("size", &words, &input).stdout;
    assert_contains(&ask("assess --advice", &plan), "Buy 1 host of 256 GiB");
}

#[test]
fn a_sizing_that_quorum_sets_names_the_count_with_a_witness() {
    let input = tables(&[(128, 16); 2], &[(16, 2, 1), (16, 2, 2)]);
    let text = ask("size --host 128GiB,16 --platform proxmox-ve", &input);
    assert_contains(&text, "With a witness, 2 hosts would keep it.");
    let mirrored =
        "size --host 128GiB,16 --platform hyper-v-2025 --storage hyperconverged --tolerate 2";
    assert_contains(&ask(mirrored, &input), "With a witness, 4 hosts would keep it.");
    assert!(!ask("size --host 128GiB,16 --platform hyper-v-2025", &input).contains("would keep"));
}

#[test]
fn empty_host_cells_are_unknown_unless_they_look_merged() {
    let ask_with = |vms: &[(u32, u32, u32)]| {
        ask("assess --platform hyper-v-2025", &tables(&[(128, 16); 3], vms).replace(",h0", ","))
    };
    let text = ask_with(&[(70, 2, 1), (8, 2, 0), (8, 2, 0), (56, 2, 2), (30, 2, 3)]);
    assert_contains(&text, "with assumed hosts for 2 VMs");
    assert!(!ask_with(&[(8, 2, 1), (8, 2, 0), (8, 2, 2), (8, 2, 0)]).contains("assumed hosts"));
    let text = ask_with(&[(100, 2, 1), (90, 2, 2), (90, 2, 3), (8, 2, 0)]);
    assert!(
        text.contains("Not safe") && text.contains("calculated with app4 assumed on"),
        "{text}"
    );
}

#[test]
fn a_headline_does_not_count_only_the_vm_that_overcommits() {
    let plan = typed("--hosts 3,128GiB,32 --vms 15,16GiB,2 --platform proxmox-ve");
    assert_contains(&ask("assess", &plan), "HA restarts every VM, but");
}

#[test]
fn the_advice_repeats_no_doubt_that_its_best_fix_removes() {
    let vms = Vec::from_iter((0..30).map(|vm| (12, 8, 1 + vm % 2)));
    let text = ask("assess --advice --platform vsphere", &tables(&[(256, 16); 2], &vms));
    assert_contains(&text, "Buy 1 host");
    assert!(!text.contains("Some checks are unconfirmed"), "{text}");
}

#[test]
fn the_advice_predicts_nothing_for_missing_vms() {
    let input = tables(&[(128, 16); 3], &[(8, 2, 1), (8, 2, 2)]) + "lost,lots,2,h3\n";
    for command in ["assess --advice", "assess --advice --details"] {
        let text = ask(&format!("{command} --platform vsphere"), &input);
        assert_contains(&text, "Not known until the inventory is complete");
        assert!(!text.contains("Result: Safe") && !text.contains("is then Safe"), "{text}");
    }
}

#[test]
fn a_sizing_counts_the_vms_of_a_cluster_without_ha_as_unprotected() {
    let plan =
        typed("--hosts 3,256GiB,32 --vms 9,8GiB,2 --platform vsphere --set policy.haEnabled=false");
    assert_contains(&ask("size --host 256GiB,32", &plan), "including 9 VMs");
}

#[test]
fn every_section_has_the_answers_of_the_overview() {
    let help = run("assess", &["--help"], "").stdout;
    let (_, sections) = help.split_once("Further answers:").unwrap();
    let sections = sections.split("Examples:").next().unwrap().lines();
    let flags = sections.filter_map(|line| line.strip_prefix("      --")?.split(' ').next());
    let flags = Vec::from_iter(flags.map(|flag| flag.replace("window", "window 8h")));
    assert!(flags.len() >= 9 && flags.contains(&"platforms".to_owned()), "{flags:?}");

    let plan = typed("--hosts 4,256GiB,32 --vms 20,8GiB,2 --vms 2,64GiB,8 --platform vsphere");
    let now = &json(&run("assess", &["--format", "overview", "-"], &plan))["now"];
    let (failures, vms) = (&now["failuresTolerated"], &now["headroom"]["vms"]);
    assert_eq!(failures, 2, "more than the target");
    for flag in flags {
        for details in ["", " --details"] {
            let text = ask(&format!("assess --{flag}{details}"), &plan);
            assert_contains(&text, "Safe: Any 2 of 4 hosts can fail");
            let about_this_platform = text.split("Other platforms").next().unwrap();
            assert!(!about_this_platform.contains("Any 1 of 4"), "{flag}: {text}");
            if flag == "platforms" {
                assert_contains(&text, &format!("Safe {failures} {vms} × 8 GiB"));
            }
        }
    }
}

#[test]
fn a_sizing_and_a_what_if_count_consumed_memory_on_request() {
    let vms = Vec::from_iter((0..12).map(|vm| (16, 2, 1 + vm % 3)));
    let input = tables(&[(96, 16); 3], &vms);
    let options = "--platform vsphere --set vms[].memoryInUseMib=4GiB --save -";
    let plan = run("assess", &Vec::from_iter(options.split(' ').chain(["-"])), &input).stdout;
    for command in ["size --onto same", "what-if --add-vms 1,1GiB,1"] {
        let status = |basis| {
            let words = command.split(' ').chain(["--require", "1", "--memory", basis, "-"]);
            let words = Vec::from_iter(words);
            run(words[0], &words[1..], &plan).status
        };
        assert_eq!([status("configured"), status("consumed")], [1, 0], "{command}");
    }
    let hosts = |basis| {
        let result = json(&run(
            "size",
            &["--host", "96GiB,16", "--format=json", "--memory", basis, "-"],
            &plan,
        ));
        result["results"][0]["hosts"].as_u64().unwrap()
    };
    assert!(hosts("consumed") < hosts("configured"));
}
