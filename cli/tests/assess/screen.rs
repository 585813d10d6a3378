//! What the overview states, and what it leaves to `--details`. The clusters are model-written.

use serde_json::json;

use super::support::run_assess;

/// The output on one line.
fn screen(options: &str, input: &str) -> String {
    let output = run_assess(&Vec::from_iter(options.split_whitespace()), input);
    assert_eq!(output.status, 0, "{}", output.stderr);
    Vec::from_iter(output.stdout.split_whitespace()).join(" ")
}

#[test]
fn ties_and_the_faster_link_are_details() {
    let cluster = "--platform vsphere --hosts 4,256GiB,32 --vms 21,8GiB,2 --vms 7,16GiB,4";
    let (brief, details) = (screen(cluster, ""), screen(&format!("{cluster} --details"), ""));
    for phrase in ["least full host", "the first by name", "At 25 Gbit/s"] {
        assert!(!brief.contains(phrase) && details.contains(phrase), "{phrase}: {brief}");
    }
    assert_eq!(brief.matches("evenly").count(), 1, "{brief}");
    assert!(brief.contains("any host that has room") && !brief.contains("Import your"), "{brief}");
}

#[test]
fn a_witness_is_named_if_the_count_above_the_target_depends_on_it() {
    for (vms, witness, count, is_named) in
        [(40, "", 2, true), (40, "none", 1, false), (40, "cloud", 2, false), (70, "", 1, false)]
    {
        let cluster = format!("--platform hyper-v --hosts 4,256GiB,32 --vms {vms},8GiB,2");
        let brief = screen(&format!("{cluster} --set policy.witness={witness}"), "");
        assert!(brief.contains(&format!("Any {count} of 4")), "{brief}");
        assert_eq!(brief.contains("a witness"), is_named, "{brief}");
    }
}

#[test]
fn a_proposed_placement_is_listed() {
    let cluster = "--platform xcp-ng --hosts 4,256GiB,32 --vms 40,8GiB,2 --vms 1,192GiB,8";
    let (brief, details) = (screen(cluster, ""), screen(&format!("{cluster} --details"), ""));
    assert!(brief.contains("placed as proposed") && !brief.contains("export"), "{brief}");
    assert!(brief.contains("1 × 192 GiB") && details.contains("× 8 GiB"), "{details}");
}

#[test]
fn memory_is_the_limit_only_if_the_headroom_uses_it() {
    let cluster = "--platform hyper-v --hosts 4,1024GiB,64 --vms 240,8GiB,2";
    for (other, limit) in [
        ("", "the hosts could run out of memory"),
        ("--vms 4,96GiB,8", "small VMs could restart first"),
    ] {
        let text = screen(&format!("{cluster} {other}"), "");
        assert!(text.contains(&format!("Beyond that, {limit}")), "{text}");
    }
}

#[test]
fn a_soft_rule_is_called_broken_only_if_it_is_broken_now() {
    for (count, hosts, clause) in [
        (2, &["h1", "h2"][..], "but ad1 and ad2 then share a host."),
        (3, &["h1", "h2", "h3"], "but some of ad1, ad2 and ad3 then share a host."),
        (3, &["h1", "h1"], "but the soft rule “ad” is broken. Rules ad1 and ad2 run on h1"),
    ] {
        let plan = json!({
            "format": "headroom-plan", "version": 1, "platform": "hyper-v-2022",
            "hosts": [{"name": "h1", "count": count, "memoryMib": 65536, "cores": 16}],
            "vms": [{
                "name": "ad1", "count": hosts.len(), "memoryMib": 4096, "vcpus": 2,
                "antiAffinity": "ad", "currentHosts": hosts,
            }],
        });
        let text = screen("-", &plan.to_string());
        assert!(text.contains(clause) && !text.contains("may break"), "{text}");
    }
}
