//! Small clusters whose answers can be checked by arithmetic.

use serde_json::{Value, json};

use super::support::{self, CliOutput, run};

/// Three hosts without overhead. Each VM is its size in GiB and the number of its host.
fn cluster(platform: &str, host_gib: u64, vms: &[(u64, u32)]) -> Value {
    let mut rows = Vec::new();
    for (index, (gib, host)) in vms.iter().enumerate() {
        rows.push(json!({
            "name": format!("v{index}"), "memoryMib": gib * 1024, "vcpus": 1, "currentHosts": [format!("n{host}")],
        }));
    }
    json!({
        "format": "headroom-plan", "version": 4, "platform": platform, "policy": {"vmOverheadMib": 0},
        "hosts": [{"name": "n1", "count": 3, "memoryMib": host_gib * 1024, "cores": 32, "reserveMib": 0}],
        "vms": rows,
    })
}

fn output(plan: &Value, command: &str) -> CliOutput {
    let words = Vec::from_iter(command.split(' ').chain(["-"]));
    run(words[0], &words[1..], &plan.to_string())
}

#[track_caller]
fn assert_prints(plan: &Value, command: &str, expected: &str) {
    let output = output(plan, command);
    let text = Vec::from_iter(output.stdout.split_whitespace()).join(" ");
    assert!(text.contains(expected), "{text}{}", output.stderr);
}

fn summary(plan: &Value) -> Value {
    support::json(&output(plan, "assess --format=json"))["answers"]["summary"].take()
}

#[test]
fn shrinking_a_vm_keeps_its_memory_in_use() {
    let mut plan = cluster("vsphere-8", 100, &[(90, 1), (90, 2), (90, 3)]);
    plan["policy"]["memoryBasis"] = json!("consumed");
    for vm in plan["vms"].as_array_mut().unwrap() {
        vm["memoryInUseMib"] = json!(25 * 1024);
    }
    assert_prints(&plan, "what-if --resize-vm v0,80GiB,1", "status stays");
}

#[test]
fn override_changes_one_member_of_a_group() {
    let plan = cluster("hyper-v-2022", 100, &[(10, 1), (10, 2)]);
    assert_prints(&plan, "assess --set hosts[n3].state=maintenance", "of 2 hosts");
    assert_prints(&plan, "assess --set hosts[n1].state=maintenance", "of 2 hosts");
}

#[test]
fn low_priority_vms_compete_unless_the_platform_starts_by_priority() {
    // Both survivors have 60 GiB free. A small VM on each leaves 45 GiB for the one of 50 GiB.
    for (platform, recovers) in [("nutanix-ahv", false), ("hyper-v-2022", true)] {
        let mut plan = cluster(platform, 100, &[(15, 1), (15, 1), (50, 1), (40, 2), (40, 3)]);
        plan["policy"]["shed"] = json!("low");
        for (index, priority) in ["low", "low", "high"].into_iter().enumerate() {
            plan["vms"][index]["priority"] = json!(priority);
        }
        assert_eq!(summary(&plan)["failuresTolerated"] == 1, recovers, "{platform}");
    }
}

#[test]
fn headroom_names_a_free_change_that_raises_it() {
    let mut plan = cluster("hyper-v-2022", 200, &[]);
    plan["vms"] = json!([
        {"name": "small1", "count": 40, "memoryMib": 4096, "vcpus": 1},
        {"name": "large", "memoryMib": 71680, "vcpus": 1},
    ]);
    let headroom = summary(&plan)["headroom"].take();
    assert_eq!(headroom["limitedBy"], "restart");
    plan["vms"][1]["priority"] = json!("high");
    let raised = summary(&plan)["headroom"]["vms"].take();
    assert!(raised.as_u64() > headroom["vms"].as_u64());
    assert_eq!(headroom["raised"]["vms"], raised);
}

#[test]
fn one_move_frees_a_host_for_a_new_vm() {
    let plan = cluster("hyper-v-2022", 100, &[(35, 1), (40, 1), (45, 2), (45, 2), (65, 3)]);
    assert_prints(&plan, "what-if --add-vms 1,60GiB,1", "move v0");
}

#[test]
fn headline_answers_the_question_about_a_removal_or_a_failure() {
    let overloaded = cluster("vsphere-8", 100, &[(60, 1), (60, 1), (10, 2)]);
    assert_prints(&overloaded, "what-if --remove-vm v2", "Yes, you can");
    let full = cluster("vsphere-8", 100, &[(60, 1), (60, 2), (60, 3)]);
    assert_prints(&full, "what-if --fail n1", "overcommit");
}

#[test]
fn memory_target_limits_headroom_and_what_if() {
    // Half of the two surviving hosts is 100 GiB, of which 30 GiB are in use.
    let mut plan = cluster("hyper-v-2022", 100, &[(10, 1), (10, 2), (10, 3)]);
    plan["policy"]["targetPercent"] = json!(50);
    let headroom = summary(&plan)["headroom"].take();
    assert_eq!((&headroom["vms"], &headroom["limitedBy"]), (&json!(7), &json!("memory-target")));
    assert_prints(&plan, "what-if --add-vms 7,10GiB,1", "Yes, you can add");
    assert_prints(&plan, "what-if --add-vms 8,10GiB,1", "50%");
}

#[test]
fn bare_minimum_never_falls_when_a_vm_is_added() {
    let minimum = |large: u32| {
        let mut plan = cluster("hyper-v-2022", 256, &[]);
        plan["vms"] = json!([
            {"name": "small1", "count": 80, "memoryMib": 4096, "vcpus": 1},
            {"name": "large1", "count": large, "memoryMib": 102_400, "vcpus": 1},
        ]);
        support::json(&output(&plan, "size --format=json --host 256GiB,48"))["results"][0]["bareMinimumHosts"].as_u64().unwrap()
    };
    let counts = [1, 2, 3, 4, 5].map(minimum);
    assert!(counts.is_sorted(), "{counts:?}");
}
