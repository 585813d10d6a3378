//! A column that hosts and VMs share is asked about once it changes the result. The inputs are model-written.

use headroom_assess::assess::checks::SummaryStatus::{NotSafe, Safe, Unconfirmed};
use headroom_import::detect_and_open_text;

use crate::helpers::{open, open_reading, status};

/// Two hosts with the value `east`, whose VMs have `gib` each, and a nearly empty one with `west`.
fn cluster(host_header: &str, vm_header: &str, gib: u32, is_placed: bool) -> String {
    let [column, n1, n2, n3] = if is_placed { [",Host", ",n1", ",n2", ",n3"] } else { [""; 4] };
    format!(
        "Host,RAM (GB),Cores,{host_header}\nn1,192,32,east\nn2,192,32,east\nn3,384,32,west\nn4,384,32,west\n\n\
         VM,RAM (GB),vCPU,{vm_header}{column}\ncrm,{gib},4,east{n1}\nerp,{gib},4,east{n2}\n\
         dns1,4,2,west{n3}\ndns2,4,2,west{n3}\n"
    )
}

#[test]
fn a_shared_text_is_asked_about_only_if_it_changes_the_result() {
    let headers = ["Site", "Standort", "Location", "Network", "VLAN", "Architecture", "Segment"];
    let pairs = headers.map(|header| (header, header)).into_iter().chain([("Fabric", "Needs")]);
    for ((host_header, vm_header), is_placed) in
        pairs.flat_map(|pair| [(pair, true), (pair, false)])
    {
        let text = cluster(host_header, vm_header, 120, is_placed);
        assert_eq!(status(&open(&text).plan), Unconfirmed, "{text}");
        assert_eq!(status(&open_reading(&text, vm_header, "rule").plan), NotSafe, "{text}");
        assert_eq!(status(&open_reading(&text, vm_header, "ignore").plan), Safe, "{text}");
        assert_eq!(
            status(&open(&cluster(host_header, vm_header, 24, is_placed)).plan),
            Safe,
            "{text}"
        );
    }
}

#[test]
fn a_higher_target_raises_the_question_later() {
    let mut plan = open(&cluster("Network", "Network", 24, true)).plan;
    plan.policy.tolerate = Some(2);
    assert_eq!(status(&plan), Unconfirmed);
}

#[test]
fn a_column_that_the_placement_does_not_obey_is_no_candidate() {
    let text =
        cluster("Network", "Network", 120, true).replace("dns1,4,2,west,n3", "dns1,4,2,west,n1");
    let plan = open(&text).plan;
    assert!(plan.label_names().is_empty());
    assert_eq!(status(&plan), Safe);
}

#[test]
fn a_shared_number_may_be_a_resource() {
    let with = |spare: u32| {
        format!(
            "Host,RAM (GB),Cores,Licenses\nn1,192,32,2\nn2,192,32,{spare}\nn3,192,32,0\n\n\
             VM,RAM (GB),vCPU,Host,Licenses\ncrm,8,2,n1,1\nerp,8,2,n1,1\ndns,8,2,n3,0\n"
        )
    };
    assert_eq!(status(&open(&with(1)).plan), Unconfirmed);
    assert_eq!(status(&open_reading(&with(1), "Licenses", "rule").plan), NotSafe);
    // Like most VMs, a further one would need a license.
    assert_eq!(status(&open(&with(2)).plan).key(), "tight");
    assert_eq!(status(&open(&with(4).replace("n1,192,32,2", "n1,192,32,4")).plan), Safe);
}

#[test]
fn an_update_keeps_the_answer() {
    let text = cluster("Site", "Site", 120, true);
    for (meaning, expected) in [("rule", NotSafe), ("ignore", Safe)] {
        let saved = open_reading(&text, "Site", meaning).plan;
        let updated =
            detect_and_open_text(&text.replace("dns1,4", "dns1,6"), Some(&saved)).unwrap();
        assert_eq!(status(&updated.plan), expected, "{meaning}");
    }
}

#[test]
fn a_recovery_host_with_a_small_vm_is_asked_about() {
    let text = "Host,RAM (GB),Cores,Role\nn1,192,32,prod\nn2,192,32,prod\nn3,192,32,DR\n\n\
                VM,RAM (GB),vCPU,Host\ncrm,120,4,n1\nerp,120,4,n2\ndns1,4,2,n3\ndns2,4,2,n3\n";
    assert_eq!(status(&open(text).plan), Unconfirmed);
}
