//! A what-if answers for its own change. The plans are model-written.

use serde_json::{Value, json};

use super::support::{self, run};

const FINDING: &str = "The import has a finding.";

/// Five hosts of 64 GiB, each with two VMs of 12 GiB. `tape` runs on `h5` too.
fn plan() -> Value {
    let hosts = Vec::from_iter((0..10).map(|vm| format!("h{}", 1 + vm / 2)));
    json!({
        "format": "headroom-plan", "version": 7, "platform": "hyper-v-2022",
        "hosts": [{"name": "h1", "count": 5, "memoryMib": 65536, "cores": 32, "reserveMib": 0}],
        "vms": [
            {"name": "vm1", "count": 10, "memoryMib": 12288, "vcpus": 2, "currentHosts": hosts},
            {"name": "tape", "memoryMib": 1024, "vcpus": 1, "currentHosts": ["h5"]},
        ],
    })
}

fn with_note(check: &str, result: &str, vms: &[&str]) -> Value {
    let mut plan = plan();
    plan["importNotes"] = json!([{"check": check, "result": result, "text": FINDING, "vms": vms}]);
    plan
}

/// Checks the answer in JSON, and that the text starts with the same headline, which it returns.
fn expect(plan: &Value, change: &str, answer: &str) -> String {
    let output = |format| {
        let options = Vec::from_iter(change.split(' ').chain(["--format", format, "-"]));
        run("what-if", &options, &plan.to_string())
    };
    let result = support::json(&output("json"));
    let headline = result["headline"].as_str().unwrap();
    assert_eq!(result["answer"], answer, "{change}: {headline}");
    assert_eq!(headline.starts_with("Unconfirmed."), answer == "unconfirmed", "{headline}");
    let text = Vec::from_iter(output("text").stdout.split_whitespace()).join(" ");
    assert!(text.starts_with(headline), "{text}");
    headline.to_owned()
}

#[test]
fn an_incomplete_inventory_confirms_only_changes_that_need_no_capacity() {
    let incomplete = with_note("inventory", "unread", &[]);
    for (change, answer) in [
        ("--drain h1", "unconfirmed"),
        ("--fail h1", "unconfirmed"),
        ("--retire h1", "unconfirmed"),
        ("--add-vms 1,4GiB,2", "unconfirmed"),
        ("--resize-vm vm1,16GiB,2", "unconfirmed"),
        ("--resize-host h1,48GiB,32", "unconfirmed"),
        ("--remove-vm vm1", "yes"),
        ("--add-hosts 1,64GiB,32", "yes"),
    ] {
        expect(&plan(), change, "yes");
        let headline = expect(&incomplete, change, answer);
        assert_eq!(headline.matches(FINDING).count(), 1, "{headline}");
    }
    assert!(expect(&incomplete, "--add-vms 40,12GiB,2", "no").ends_with(FINDING));
}

#[test]
fn a_doubt_about_one_vm_counts_only_if_that_vm_moves() {
    for (check, change) in [("rules", "--drain"), ("storage", "--drain"), ("ha", "--fail")] {
        let plan = with_note(check, "unread", &["tape"]);
        expect(&plan, &format!("{change} h1"), "yes");
        let headline = expect(&plan, &format!("{change} h5"), "yes-if");
        assert!(headline.contains("unless") && headline.contains(FINDING), "{headline}");
    }
    expect(&with_note("ha", "unread", &["tape"]), "--drain h5", "yes");
}

#[test]
fn a_vm_that_is_tied_to_another_host_is_no_obstacle() {
    for mut plan in [plan(), with_note("storage", "failed", &["tape"])] {
        plan["vms"][1]["hostBound"] = json!(true);
        for change in ["--drain h1", "--fail h1", "--retire h1", "--resize-vm vm1,16GiB,2"] {
            expect(&plan, change, "yes");
        }
        assert!(expect(&plan, "--drain h5", "yes-if").starts_with("Yes, if you shut down tape."));
        expect(&plan, "--retire h5", "no");
        expect(&plan, "--add-vms 1,4GiB,2", "yes-if");
        assert!(expect(&plan, "--add-vms 12,12GiB,2", "no").starts_with("No, not safely."));
    }
}

#[test]
fn storage_that_may_not_survive_concerns_every_host() {
    let failed = with_note("storage", "failed", &[]);
    assert!(expect(&failed, "--drain h1", "yes-if").contains("keep the drained hosts running"));
    expect(&failed, "--fail h1", "unconfirmed");
    let mut degraded = plan();
    degraded["storage"] = json!({"kind": "storage-spaces-direct", "degradedVolumes": ["csv1"]});
    for change in ["--drain h1", "--fail h1", "--retire h1"] {
        assert!(expect(&degraded, change, "unconfirmed").contains("csv1"));
    }
}

#[test]
fn an_earlier_finding_hides_no_loss_of_storage() {
    let mut plan = with_note("storage", "failed", &["tape"]);
    plan["storage"] = json!({"kind": "storage-spaces-direct", "protection": "two-copies"});
    let headline = expect(&plan, "--drain h1 --drain h2", "no");
    assert!(headline.contains("unavailable") && !headline.contains(FINDING), "{headline}");
}

#[test]
fn an_overload_is_an_obstacle_only_if_the_change_adds_to_it() {
    let mut plan = plan();
    plan["platform"] = json!("vsphere-8");
    plan["vms"][1]["memoryMib"] = json!(70_000);
    assert!(expect(&plan, "--drain h1", "yes").contains("tape"));
    expect(&plan, "--fail h1", "yes");
    for change in ["--drain h5", "--resize-vm tape,80GiB,1", "--drain h1 --drain h2 --drain h3"] {
        assert!(expect(&plan, change, "no").starts_with("No, you cannot"));
    }
}
