//! The text for maintenance windows, outages and yearly downtime.

use headroom_model::model::{
    FailureUnit, Plan, PlatformId, Priority, QuorumRule, StorageKind, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::ByteRate;
use headroom_output::export::exported;
use headroom_text::report::advice::topics;
use headroom_text::report::blocks::{Block, TextSection};
use headroom_text::report::operations::TOPICS;
use proptest::prelude::*;
use test_support::advice::advice;

use test_support::extreme_plans::extreme_plans;
use test_support::simple::simple_plan;
use test_support::sites::sites;
use test_support::tables::tables;

fn topic_text(plan: &Plan, topic: &str) -> TextSection {
    advice(plan, topic, Effort::INTERACTIVE).unwrap()
}

/// Three hosts, each with one VM that dirties no memory.
fn three_hosts() -> Plan {
    let mut plan = simple_plan(&[16, 16, 16], &[(4, 0), (4, 1), (4, 2)]);
    plan.platform = PlatformId::HyperV2019;
    for vm in &mut plan.vms {
        vm.workload.dirty_rate = Some(ByteRate::from_bytes_per_second(0));
    }
    plan.operations.patch_minutes = Some(10);
    plan
}

#[track_caller]
fn assert_contains_all(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "“{part}” is not in: {text}");
    }
}

/// How many named rows each chart has.
fn lane_counts(text: &TextSection) -> Vec<usize> {
    let charts = text.blocks.iter().filter_map(|block| match block {
        Block::Picture(chart) => Some(chart),
        _ => None,
    });
    charts.map(|chart| chart.rows.iter().filter(|row| !row.name.is_empty()).count()).collect()
}

/// While one of four hosts is in maintenance, another failure leaves two of four votes.
///
/// The second case has two sites of two hosts and an external witness. While one host of each site
/// is down, either site can fail. While only one host is down, three votes count, and two of them
/// are in the other site.
#[test]
fn reports_votes_at_the_weakest_moment_of_a_wave() {
    let mut plan = simple_plan(&[64; 4], &[(4, 0), (4, 1)]);
    plan.platform = PlatformId::Proxmox;
    let text = format!("{:?}", topic_text(&plan, "night"));
    assert_contains_all(
        &text,
        &[
            "After 1 more failure, the cluster loses quorum (2 of 4 votes would remain, and 3 are needed).",
        ],
    );
    plan.platform = PlatformId::HyperV2022;
    plan.policy.failure_unit = Some(FailureUnit::Site);
    plan.policy.witness = Some(Witness::Cloud);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.site = Some(site.to_owned());
    }
    plan.operations.hosts_at_once = Some(2);
    let text = format!("{:?}", topic_text(&plan, "night"));
    assert_contains_all(&text, &["while only ", ", 1 of 3 votes would remain, and 2 are needed)."]);
}

/// Without a witness, two of four hosts are not a majority for the storage pool, although dynamic
/// quorum would keep the cluster running.
#[test]
fn reports_pool_votes_when_pool_quorum_is_lost() {
    let mut plan = simple_plan(&[64; 4], &[(4, 0), (4, 1)]);
    plan.platform = PlatformId::HyperV2022;
    plan.policy.quorum = Some(QuorumRule::DynamicWithPool);
    plan.policy.witness = Some(Witness::None);
    let text = format!("{:?}", topic_text(&plan, "night"));
    assert_contains_all(
        &text,
        &["2 of 4 votes in the storage pool would remain, and 3 are needed)."],
    );
    plan.hosts.truncate(2);
    let text = format!("{:?}", topic_text(&plan, "night"));
    assert_contains_all(&text, &["1 of 2 votes in the storage pool remains, and 2 are needed)."]);
}

/// vSphere needs no quorum, so the result depends only on whether the storage fails with a site.
#[test]
fn location_condition_names_the_storage() {
    let mut plan = sites(PlatformId::Vsphere8, &[2, 2]);
    plan.storage.kind = Some(StorageKind::External);
    let condition = "only if the storage is in a third location.";
    let update = format!("After 1 more failure, the cluster keeps running {condition}");
    assert_contains_all(&format!("{:?}", topic_text(&plan, "night")), &[&update]);
    let outage = format!("If one of site0 and site1 fails, VMs restart {condition}");
    assert_contains_all(&format!("{:?}", topic_text(&plan, "outage")), &[&outage]);
}

/// If the cluster loses quorum without the isolated host, that host's VMs cannot restart.
#[test]
fn vms_of_an_isolated_host_restart_only_with_quorum() {
    let mut plan = simple_plan(&[64; 3], &[(4, 0), (4, 1)]);
    plan.platform = PlatformId::Proxmox;
    const RESTART: &str = "isolated from the network, its VMs restart on other hosts";
    assert_contains_all(&format!("{:?}", topic_text(&plan, "outage")), &[RESTART]);
    plan.hosts.truncate(2);
    assert!(!format!("{:?}", topic_text(&plan, "outage")).contains(RESTART));
}

/// h0 has 16 GiB and runs 20 GiB of VMs. If it fails, both VMs fit on the other hosts.
#[test]
fn outage_reports_an_existing_overload() {
    let text = format!("{:?}", topic_text(&simple_plan(&[16; 3], &[(10, 0), (10, 0)]), "outage"));
    assert_contains_all(&text, &["h0 is ", "4 GiB", "This problem exists before any failure"]);
}

#[test]
fn rolling_update_reports_duration_and_tolerance() {
    let text = topic_text(&three_hosts(), "night");
    assert_contains_all(
        &text.headline,
        &["Patching 3 hosts one at a time takes 31 min", "Any other host can fail at any time"],
    );
    // The timeline has a tolerance lane and a lane for each host. The drain chart has one lane, for
    // the destination of its only VM.
    assert_eq!(lane_counts(&text), [4, 1]);
    let tables = tables(&text);
    let captions: Vec<&str> = tables.iter().map(|table| &*table.caption).collect();
    assert_contains_all(
        &captions.join("; "),
        &["Schedule", "Concurrent migrations", "Draining", "longest", "Moves"],
    );
    let full = simple_plan(&[10, 10, 10], &[(5, 0), (5, 1), (5, 2)]);
    assert_contains_all(
        &topic_text(&full, "night").headline,
        &["During the update, the failure of 1 other host can leave VMs down."],
    );
}

#[test]
fn outage_reports_recovery_by_priority() {
    let mut plan = simple_plan(&[16, 16], &[(2, 0), (2, 0), (2, 0)]);
    plan.vms[0].priority = Priority::High;
    let text = topic_text(&plan, "outage");
    assert_contains_all(&text.headline, &["that of h0, 3 VMs recover within 5.3 min"]);
    // One lane for each of the two priorities, and one for the guest cluster comparison.
    assert_eq!(lane_counts(&text), [3]);
    let tight = simple_plan(&[8, 8], &[(7, 0), (2, 1)]);
    assert_contains_all(&topic_text(&tight, "outage").headline, &["If h0 fails, v0 stays down"]);
    plan.operations.starts_at_once = Some(0);
    assert_contains_all(
        &topic_text(&plan, "outage").headline,
        &["none of its VMs restarts", "Enter at least 1"],
    );
}

#[test]
fn yearly_downtime_lists_guest_patching_separately() {
    let mut plan = three_hosts();
    plan.operations.host_mtbf_hours = Some(8_736);
    let text = topic_text(&plan, "year");
    assert_contains_all(
        &text.headline,
        &[
            "With live migration, host patches and failures take a VM down for",
            // 66 minutes are more than the 53 that 99.99% allows.
            "about 99.987% availability",
        ],
    );
    assert_contains_all(
        &format!("{:?}", text.blocks),
        &["Assumed restarts for the guest's own patches add 60 min", "No cluster"],
    );
    assert_eq!(lane_counts(&text), [3]);
    plan.operations.guest_patches_per_year = Some(0);
    plan.operations.guest_patch_minutes = Some(5);
    let text = topic_text(&plan, "year");
    assert_contains_all(&format!("{:?}", text.blocks), &["Restarts for the guest's"]);
    let headline = text.headline;
    assert_contains_all(&headline, &["about 99.99"]);
    assert!(!headline.contains("100%"), "{headline}");
    plan.operations.host_mtbf_hours = Some(0);
    assert_contains_all(&topic_text(&plan, "year").headline, &["cannot be calculated"]);
}

/// The titles of the collapsible sections.
fn summaries(text: &TextSection) -> Vec<&str> {
    let details = text.blocks.iter().filter_map(|block| match block {
        Block::Details(details) => Some(&*details.summary),
        _ => None,
    });
    details.collect()
}

/// Each topic shows its range, its calculation and its uncertain inputs.
#[test]
fn every_estimate_has_a_range_and_a_derivation() {
    let mut plan = three_hosts();
    let update = topic_text(&plan, "night");
    // Each of six migrations copies 92% of 4 GiB at 962.5 MB/s (4.1 s) and has 2.4 s of overhead.
    // Each of three patches takes 10 min.
    assert_contains_all(&update.headline, &["31 min (range "]);
    assert_contains_all(&format!("{update:?}"), &["uncertainty is the host patch time"]);
    let ranges = "Input ranges";
    for (topic, derivation) in [
        ("night", "Calculation of the maintenance window"),
        ("outage", "Calculation of the last VM's outage"),
        ("year", "Calculation of the probability"),
    ] {
        let text = topic_text(&plan, topic);
        let titles = summaries(&text);
        assert!(titles.contains(&derivation) && titles.contains(&ranges), "{titles:?}");
    }
    assert_contains_all(&topic_text(&plan, "outage").headline, &["recovers within 5.3 min ("]);
    assert_contains_all(&topic_text(&plan, "year").headline, &[" (range "]);

    // The notes name a VM whose live migration may not converge.
    plan.platform = PlatformId::KvmPacemaker;
    plan.network.concurrent = Some(1);
    plan.network.link_speed = Some(headroom_model::units::BitRate::from_gigabits(1));
    plan.vms[1].workload.dirty_rate = Some(ByteRate::from_megabytes(100));
    plan.vms[1].workload.working_set = Some(headroom_model::units::Memory::from_gib(4));
    let text = topic_text(&plan, "night");
    let notes = text.blocks.iter().filter_map(|block| match block {
        Block::Note(note) => Some(&**note),
        _ => None,
    });
    let notes: Vec<&str> = notes.collect();
    assert_contains_all(&notes.join(" "), &["does not converge for 1 VM (v1)"]);
}

#[test]
fn each_topic_is_offered() {
    let offered = topics(&three_hosts());
    assert!(TOPICS.iter().all(|topic| offered.contains(topic)));
}

proptest! {
    #![proptest_config(test_support::strategies::config())]

    /// All formatted numbers are finite, for any plan.
    #[test]
    fn text_never_contains_nan_or_infinity(plan in extreme_plans()) {
        for (topic, _) in TOPICS {
            let text = advice(&plan, topic, Effort::INTERACTIVE).unwrap();
            let mut cells = vec![text.headline.clone()];
            for table in tables(&text) {
                cells.extend(table.rows.iter().flat_map(|row| row.texts()));
            }
            for cell in &cells {
                let mut words = cell.split(|letter: char| !letter.is_alphabetic());
                prop_assert!(!words.any(|word| ["NaN", "inf"].contains(&word)), "{cell}");
            }
        }
    }
}

/// Two hosts without a witness lose quorum while either is patched, so every VM is down.
#[test]
fn patch_that_stops_the_cluster_causes_downtime_for_every_vm() {
    let mut plan = three_hosts();
    plan.platform = PlatformId::Proxmox;
    plan.hosts.truncate(2);
    plan.vms.truncate(2);
    plan.policy.witness = Some(Witness::None);
    let text = topic_text(&plan, "night");
    let downtime_tables = tables(&text).into_iter();
    let mut downtime_tables =
        downtime_tables.filter(|table| table.caption.starts_with("VMs with the longest downtime"));
    let rows: Vec<String> =
        downtime_tables.next().unwrap().rows.iter().map(|row| row.texts().join(" | ")).collect();
    assert!(
        rows.len() == 2
            && rows.iter().all(|row| row.contains("20 min") && row.ends_with("the cluster stops")),
        "{rows:?}"
    );
    let file = exported(&plan, "schedule", Effort::INTERACTIVE).unwrap().text;
    assert_eq!(file.matches("every VM").count(), 2, "{file}");
}

#[test]
fn the_comparison_of_methods_has_the_totals_of_the_yearly_downtime() {
    use headroom_analysis::analysis::Analysis;
    use headroom_text::report::operations::compare_methods;

    let first_table = |text: &TextSection| {
        let mut blocks = text.blocks.iter();
        blocks.find_map(
            |block| if let Block::Table(table) = block { Some(table.clone()) } else { None },
        )
    };
    let mut plan = three_hosts();
    let text = compare_methods(&Analysis::new(&plan, Effort::THOROUGH), true).unwrap();
    let (short, full) =
        (first_table(&text).unwrap(), first_table(&topic_text(&plan, "year")).unwrap());
    assert_eq!(short.rows.len(), 4);
    for (short, full) in short.rows.iter().zip(&full.rows) {
        assert_eq!([&short.cells[0], &short.cells[1]], [&full.cells[0], &full.cells[4]]);
        assert_eq!(short.cells[2].text, full.cells[1].text);
    }
    let [alone, _, live, guests] = [0, 1, 2, 3].map(|row| &short.rows[row].cells[1].text);
    assert_eq!(
        text.headline,
        format!(
            "An application is down for about {live} a year in a host cluster with live migration, \
             compared with {guests} in a guest cluster and {alone} without a cluster."
        )
    );

    plan.operations.host_mtbf_hours = Some(0);
    let text = compare_methods(&Analysis::new(&plan, Effort::THOROUGH), true).unwrap();
    assert_contains_all(&text.headline, &["cannot be calculated"]);
}
