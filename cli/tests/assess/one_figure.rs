//! A shortfall, a host's reserve and a drain have one answer by every route. The clusters are model-written.

use std::collections::BTreeSet;

use crate::support::{json, run};

/// The output of a command on one line.
fn ask(command: &str, input: &str) -> String {
    let words = Vec::from_iter(command.split_whitespace());
    let output = run(words[0], &words[1..], input);
    assert_eq!(output.status, 0, "{}", output.stderr);
    Vec::from_iter(output.stdout.split_whitespace()).join(" ")
}

/// The amounts that a text calls short or overcommitted.
fn shortfalls(text: &str) -> BTreeSet<&str> {
    let words = Vec::from_iter(text.split([' ', '(']));
    let amounts = words.windows(5).filter(|words| {
        words[2].starts_with("GiB")
            && (words[0] == "by" || words[3..].iter().any(|word| word.starts_with("short")))
    });
    amounts.map(|words| words[1]).collect()
}

#[test]
fn the_overview_has_one_shortfall() {
    let vms = "--vms 12,16GiB,4 --vms 2,64GiB,8";
    for (small_vms, missing) in [(30, "52"), (70, "372")] {
        let cluster = format!("--hosts 3,256GiB,32 --vms {small_vms},8GiB,2 {vms}");
        let text = ask(&format!("assess {cluster} --platform proxmox"), "");
        assert_eq!(shortfalls(&text), [missing].into(), "{text}");
        assert_eq!(text.contains("VMs may slow down or be killed"), small_vms == 30, "{text}");
        for platform in ["hyper-v", "vsphere", "kvm", "xcp-ng --tolerate 2"] {
            for other_host in ["", "--hosts 1,64GiB,32"] {
                let text = ask(&format!("assess {cluster} {other_host} --platform {platform}"), "");
                assert!(shortfalls(&text).len() <= 1, "{text}");
            }
        }
    }
}

#[test]
fn a_default_reserve_decides_only_if_the_vms_fit_without_it() {
    // Five hosts have 2,560 GiB, of which they keep 78. With 124, only the sum would fit without that.
    for (vms, decides) in [(150, false), (129, false), (124, false), (122, true)] {
        let cluster = format!("--hosts 6,512GiB,48 --vms {vms},16GiB,4 --vms 4,128GiB,16");
        let text = ask(&format!("assess {cluster} --platform vsphere --details"), "");
        assert!(text.contains("Not safe"), "{text}");
        assert_eq!(text.contains("depends on the default host reserve"), decides, "{text}");
    }
}

#[test]
fn a_host_has_one_reserve_whether_it_is_resized_added_or_sized() {
    let cluster =
        "--hosts 2,512GiB,48 --vms 20,16GiB,2 --platform vsphere --set hosts[].reserveMib=17GiB";
    let plan = ask(&format!("export plan {cluster}"), "");
    let reserves = |command: &str| {
        let arguments = Vec::from_iter(command.split(' ').chain(["-", "--save", "-"]));
        let saved = json(&run(arguments[0], &arguments[1..], &plan));
        let hosts = saved["hosts"].as_array().unwrap().iter();
        let large = hosts.filter(|host| host["memoryMib"] == 1 << 20);
        Vec::from_iter(large.map(|host| host["reserveMib"].as_u64().unwrap()))
    };
    // The default rises from 15.5 to 23 GiB.
    for command in [
        "what-if --resize-host host01,1TiB,48",
        "what-if --add-hosts 1,1TiB,48",
        "size --onto 2,1TiB,48",
    ] {
        assert_eq!(reserves(command), [17 * 1024 + 7680], "{command}");
    }
}

#[test]
fn a_typed_cluster_gets_no_counts_for_its_hosts() {
    let cluster = "--platform proxmox --hosts 3,256GiB,32 --vms 16,4GiB,2 --vms 14,8GiB,2 \
                   --vms 6,16GiB,4 --vms 1,48GiB,8 --set storage.kind=ceph";
    let [brief, advice] =
        ["", "--advice"].map(|option| ask(&format!("assess {cluster} {option}"), ""));
    assert!(brief.contains("8 VMs, or 13 if you plan"), "{brief}");
    assert!(!brief.contains("13 on host") && !advice.contains("13 on host"), "{advice}");
}

#[test]
fn a_roomy_proxmox_cluster_is_counted_to_the_end() {
    let cluster = "--hosts 18,768GiB,96 --vms 420,4GiB,1 --vms 120,16GiB,2 --vms 40,96GiB,8";
    let options = "--platform proxmox-ve --set policy.scheduler=proxmox-static";
    let text = ask(&format!("assess {cluster} {options}"), "");
    assert!(
        text.contains("add 987 VMs") && !text.to_lowercase().contains("at least 987"),
        "{text}"
    );
}

#[test]
fn a_drain_that_fits_by_consumed_memory_says_so() {
    for (consumed, fits) in [(20, true), (58, false)] {
        let inventory = format!(
            "Host,Memory (GiB),Cores\nh1,100,16\nh2,100,16\n\n\
             VM,Memory (GiB),Consumed memory (GiB),vCPUs,Host\na,60,{consumed},2,h1\nb,60,{consumed},2,h2\n"
        );
        let command = "what-if - --platform vsphere --drain h1";
        let text = ask(command, &inventory);
        assert!(text.starts_with("No,"), "{text}");
        assert_eq!(text.contains("By consumed memory, all VMs fit"), fits, "{text}");
        let by_consumed = ask(&format!("{command} --memory consumed"), &inventory);
        assert_eq!(by_consumed.starts_with("Yes"), fits, "{by_consumed}");
    }
}

#[test]
fn a_window_does_not_fit_if_its_drains_overload_the_cpus() {
    // Two hosts have 100 GHz.
    for (peak, is_refused) in [("99GHz", false), ("101GHz", true)] {
        let cluster = format!("--hosts 3,256GiB,20 --vms 12,8GiB,4 --cpu-peak {peak}");
        let drain = ask(&format!("what-if {cluster} --drain host01"), "");
        assert_eq!(drain.contains("o not drain"), is_refused, "{drain}");
        let window = ask(&format!("assess {cluster} --window 8h"), "");
        assert_eq!(window.contains("Fits in"), !is_refused, "{window}");
        assert_eq!(window.contains("would run slowly"), is_refused, "{window}");
    }
}
