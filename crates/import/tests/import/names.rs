//! Names are kept whole, match if they look the same, and raise no false doubt. The inputs are model-written.

use headroom_import::detect_and_open_text;
use headroom_model::base::code;
use headroom_model::model::Priority;

use crate::helpers::{assert_no_problem, has_problem, import_clusters, open, open_reading};

fn cluster(host: &str, host_of_vm: &str, vm: &str) -> String {
    format!(
        "Host,RAM (GB),Cores\n{host},256,32\nn2,256,32\n\nVM,RAM (GB),vCPU,Host\n{vm},8,2,{host_of_vm}\n"
    )
}

const LOOK_ALIKE: [(&str, &str); 3] =
    [("caf\u{e9}", "cafe\u{301}"), ("salle a", "salle\u{a0}a"), ("salle a", "salle\u{202f}a")];

#[test]
fn a_vm_finds_a_host_whose_name_looks_the_same() {
    for (name, other) in LOOK_ALIKE {
        let opened = open(&cluster(name, other, "app"));
        assert_eq!(
            opened.plan.vms[0].current_hosts,
            [opened.plan.hosts[0].name.as_str()],
            "{other:?}"
        );
        assert_no_problem(&opened, code::UNLISTED_HOST);
    }
}

#[test]
fn an_update_keeps_the_settings_of_a_name_that_looks_the_same() {
    for (name, other) in LOOK_ALIKE {
        // Earlier releases stored either form.
        for (stored, listed) in [(name, other), (other, name)] {
            let mut plan = open(&cluster("n1", "n1", "app")).plan;
            (plan.vms[0].name, plan.vms[0].priority) = (stored.to_owned(), Priority::High);
            let updated =
                detect_and_open_text(&cluster("n1", "n1", listed), Some(&plan)).unwrap().plan;
            assert_eq!(
                (updated.vms.len(), updated.vms[0].priority),
                (1, Priority::High),
                "{listed:?}"
            );
        }
    }
}

#[test]
fn a_cluster_keeps_its_name() {
    let long = "Northern Logistics Rotterdam Terminal Production";
    for names in [["FI".to_owned(), "NO".to_owned()], [format!("{long} A"), format!("{long} B")]] {
        let [first, second] = &names;
        let text = format!(
            "Host,Cluster,RAM (GB),Cores\na1,{first},256,32\na2,{first},256,32\nb1,{second},256,32\n\
             b2,{second},256,32\n\nVM,RAM (GB),vCPU,Host\nweb,8,2,a1\ndb,8,2,b1\n"
        );
        let clusters = import_clusters(&[("", &text)]).clusters;
        let plans = clusters.iter().map(|cluster| &cluster.opened.as_ref().unwrap().plan);
        assert_eq!(Vec::from_iter(plans.map(|plan| plan.name.clone())), names);
    }
}

#[test]
fn a_host_as_large_as_two_others_is_no_total() {
    let with = |[first, second, third]: [&str; 3], host_of_vm: &str| {
        format!(
            "Host,RAM (GB),Cores\n{first},192,16\n{second},192,16\n{third},384,32\n\n\
             VM,RAM (GB),vCPU,Host\napp,8,2,{host_of_vm}\n"
        )
    };
    assert_no_problem(&open(&with(["kvm1", "kvm2", "kvm3"], "kvm1")), code::DOUBTFUL_HOST);
    assert_no_problem(&open(&with(["node-a", "node-b", "node-c"], "node-a")), code::DOUBTFUL_HOST);
    assert_no_problem(&open(&with(["ash", "elm", "oak"], "oak")), code::DOUBTFUL_HOST);
    let idle = with(["ash", "elm", "oak"], "ash");
    assert!(has_problem(&open(&idle), code::DOUBTFUL_HOST));
    assert_no_problem(&open_reading(&idle, "oak", "hosts"), code::DOUBTFUL_HOST);
}
