//! Tests the text for small clusters with known results.
//!
//! Most plans are built from two lists: the memory of each host in GiB, and a `(GiB, host index)`
//! pair for each VM. Hosts are named `h0`, `h1`, … and VMs `v0`, `v1`, ….

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod advice;
mod compare;
mod consistency;
mod fix_text;
mod fleet;
mod operations;
mod option_space;
mod options;
mod platform;
mod predicted;
mod reason;
mod services;
mod verdict;

use headroom_model::base::Status;
use headroom_model::base::words::list;
use headroom_model::model::{
    FailureOrder, FailureUnit, Plan, PlatformId, ProbeVm, Witness, WitnessPlace,
};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::cluster::HostIndex;
use headroom_solver::placement::Answer;
use headroom_text::chart::drawing::{Mark, Shape, Tone};
use headroom_text::chart::hosts::hosts;
use headroom_text::report::explain::more_vms;
use headroom_text::report::failure::failure;
use headroom_text::report::{headroom_answer, quorum, verdict, words};

use test_support::full::{FullAssessment, assess_fully};
use test_support::simple::simple_plan;

fn assessment(plan: &Plan) -> FullAssessment {
    assess_fully(plan, Effort::THOROUGH).assessment.unwrap()
}

/// Asserts the verdict's status and its `[headline, detail, why, next]` texts. An empty string
/// means that the text is absent.
#[track_caller]
fn check_verdict(plan: &Plan, status: Status, expected: [&str; 4]) {
    let assessment = assessment(plan);
    let text = verdict(assessment.capacity_only());
    let [headline, detail, why, next] = expected;
    assert_eq!(text.headline, headline);
    // The reasons of other checks follow, and have their own tests.
    assert!(text.detail.starts_with(detail), "{}", text.detail);
    assert_eq!(text.why.as_deref().unwrap_or_default(), why);
    assert_eq!(text.next.as_deref().unwrap_or_default(), next);
    assert_eq!(text.status, status);
}

#[test]
fn safe_cluster_reports_tolerated_failures() {
    check_verdict(
        &simple_plan(&[16, 16, 16], &[(6, 0), (6, 1), (6, 2)]),
        Status::Ok,
        ["Any 1 of 3 hosts can fail.", "All protected VMs fit if any 1 of 3 hosts fails.", "", ""],
    );
}

#[test]
fn cluster_without_headroom_is_tight() {
    check_verdict(
        &simple_plan(&[16, 16, 16], &[(8, 0), (8, 0), (8, 1), (8, 1)]),
        Status::Tight,
        [
            "Any 1 of 3 hosts can fail, but no further VM of typical size fits.",
            "All protected VMs fit if any 1 of 3 hosts fails.",
            "",
            "",
        ],
    );
}

#[test]
fn unsafe_placement_names_the_vm_and_its_shortfall() {
    let vms = [(10, 0), (2, 0), (2, 1), (2, 1), (4, 1), (4, 2), (4, 2)];
    check_verdict(
        &simple_plan(&[16, 16, 16], &vms),
        Status::Broken,
        [
            "If h0 fails, v0 cannot restart.",
            "v0 needs 10 GiB, and the closest fit, h2, is 2 GiB short.",
            "v0 needs 10 GiB of memory. If h0 fails, no permitted host has that much \
             free. The closest fit, h1, is 2 GiB of memory short.",
            "",
        ],
    );
}

/// Four hosts, any of which can run all VMs, so that only quorum limits the tolerance.
fn lightly_loaded(platform: PlatformId, witness: Option<Witness>, tolerate: u32) -> Plan {
    let mut plan = simple_plan(&[64; 4], &[(8, 0), (8, 1), (8, 2), (8, 3)]);
    plan.platform = platform;
    plan.policy.witness = witness;
    plan.policy.tolerate = Some(tolerate);
    plan
}

#[test]
fn reports_quorum_when_it_tolerates_fewer_failures_than_capacity() {
    let text = |plan: &Plan| {
        let assessment = assessment(plan);
        verdict(assessment.capacity_only())
    };
    let proxmox = text(&lightly_loaded(PlatformId::Proxmox, None, 1));
    assert_eq!(proxmox.headline, "Any 1 of 4 hosts can fail.");
    assert_eq!(proxmox.status, Status::Ok);
    let quorum_lost = text(&lightly_loaded(PlatformId::Proxmox, None, 2));
    assert_eq!(quorum_lost.headline, "The cluster can lose quorum if 2 hosts fail.");
    assert_eq!(quorum_lost.status, Status::Broken);
    assert_eq!(
        quorum_lost.next.as_deref(),
        Some("With a quorum device, quorum tolerates 2 failures.")
    );
    let with_device = text(&lightly_loaded(PlatformId::Proxmox, Some(Witness::QuorumDevice), 2));
    assert_eq!(with_device.status, Status::Ok);
    let vsphere = text(&lightly_loaded(PlatformId::Vsphere8, None, 3));
    assert_eq!(vsphere.status, Status::Ok);
    assert!(!vsphere.detail.contains("quorum"));
}

#[test]
fn dynamic_quorum_reassigns_votes_between_consecutive_failures() {
    let mut plan = lightly_loaded(PlatformId::HyperV2022, Some(Witness::None), 2);
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(1));
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    let assessment = assessment(&plan);
    assert_eq!(assessment.ground.quorum.tolerated_failures(), Some(2));
    assert_eq!(verdict(assessment.capacity_only()).status, Status::Ok);
    assert_eq!(
        quorum::sentence(&assessment),
        "The cluster has 3 votes (4 hosts) and needs 2. Votes are reassigned \
         after each failure. Quorum tolerates 1 simultaneous or 2 consecutive \
         host failures."
    );
}

#[test]
fn failed_fault_domain_removes_the_votes_of_all_its_hosts() {
    let mut plan = lightly_loaded(PlatformId::HyperV2022, None, 1);
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    // The tolerated numbers of (simultaneous, consecutive) failures.
    let survived = |plan: &Plan| {
        let quorum = assessment(plan).assessment.ground.quorum;
        let tolerated = quorum.tolerated_simultaneous().zip(quorum.tolerated_sequential());
        tolerated.expect("there is a majority before any failure")
    };
    for (domains, expected) in [
        (["a", "a", "b", "b"], (1, 1)),
        (["a", "a", "a", "b"], (0, 0)),
        (["a", "a", "b", "c"], (1, 1)),
    ] {
        for (host, domain) in plan.hosts.iter_mut().zip(domains) {
            host.fault_domain = Some(domain.to_owned());
        }
        assert_eq!(survived(&plan), expected, "{domains:?}");
    }
}

#[test]
fn inconclusive_search_is_reported_as_undecided() {
    let mut assessment = assessment(&simple_plan(&[10; 4], &[(6, 0), (6, 1), (6, 2), (6, 3)]));
    assessment.best_placement.planned = Answer::Undecided;
    assert_eq!(
        verdict(assessment.capacity_only()).next.unwrap(),
        "The search could not decide whether any placement tolerates 1 host \
         failure."
    );
}

#[test]
fn vms_larger_than_half_a_host_are_counted() {
    check_verdict(
        &simple_plan(&[10; 4], &[(6, 0), (6, 1), (6, 2), (6, 3)]),
        Status::Broken,
        [
            "If h0 fails, v0 cannot restart.",
            "v0 needs 6 GiB, and the closest fit, h1, is 2 GiB short.",
            "v0 needs 6 GiB of memory. If h0 fails, no permitted host has that much \
             free. The closest fit, h1, is 2 GiB of memory short.",
            "No placement tolerates 1 host failure. If h0 fails, 4 VMs are too large \
             to share a host, and only 3 hosts remain.",
        ],
    );
}

#[test]
fn an_overfull_host_is_named_and_no_placement_helps() {
    check_verdict(
        &simple_plan(&[10, 10], &[(6, 0), (6, 0)]),
        Status::Broken,
        [
            "h0 is over capacity before any host fails.",
            "It is 2 GiB of memory short.",
            "",
            "No placement tolerates 1 host failure. If h0 fails, the VMs need 12 GiB \
             of memory, with 10 GiB available (2 GiB short).",
        ],
    );
}

#[test]
fn headline_mentions_the_assumed_even_spread() {
    // No proof covers every placement for this scheduler, which does not check the free memory.
    let mut plan = simple_plan(&[16, 16, 16], &[(6, 0), (6, 1), (6, 2)]);
    plan.platform = headroom_model::model::PlatformId::Proxmox;
    plan.policy.scheduler = Some(headroom_model::model::Scheduler::ProxmoxDynamic);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    let assessment = assessment(&plan);
    let text = verdict(assessment.capacity_only());
    assert_eq!(text.headline, "Any 1 of 3 hosts can fail if the VMs are spread evenly.");
    assert_eq!(text.short_headline.as_deref(), Some("Any 1 of 3 hosts can fail."));
}

#[test]
fn failure_text_reports_which_vms_restart() {
    let assessment = assessment(&simple_plan(&[16, 16, 16], &[(6, 0), (4, 0), (6, 1), (6, 2)]));
    let check = |failed: &[u32], sentence: &str, why: &str| {
        let failed: Vec<HostIndex> = failed.iter().copied().map(HostIndex).collect();
        let outcome = assessment.fail(&failed, Effort::THOROUGH);
        let text = failure(&assessment.cluster, &assessment.placement, &outcome);
        assert_eq!(text.sentence, sentence);
        assert_eq!(text.why.unwrap_or_default(), why);
    };
    check(&[0], "Both VMs from h0 restart on 2 other hosts.", "");
    check(
        &[0, 1],
        "1 of 3 VMs from h0 + h1 cannot restart (6 GiB). The cluster may also \
         lose quorum and stop.",
        "If h0 and h1 fail, the VMs to restart need 16 GiB of memory, with 10 \
         GiB available (6 GiB short).",
    );
}

#[test]
fn headroom_reports_vm_count_and_limiting_resource() {
    let mut plan = simple_plan(&[16, 16, 16], &[(6, 0), (6, 1), (6, 2)]);
    plan.probe = Some(ProbeVm { memory: Memory::from_gib(4), vcpus: 2 });
    let analysis = ::headroom::analyze(&plan);
    let text = headroom_answer(&analysis);
    // 18 GiB and three times 4 GiB fit the 32 GiB that remain.
    assert_eq!(
        text.text(),
        "You can add 3 VMs of 4 GiB and still survive one host failure. Beyond that, the hosts \
         could run out of memory after a failure."
    );
    assert_eq!(more_vms(analysis.overview().unwrap()).result, text.text());
}

#[test]
fn bars_add_up_before_and_after_a_failure() {
    let plan = simple_plan(&[16, 16, 16], &[(6, 0), (4, 0), (6, 1), (6, 2)]);
    let outcome = assess_fully(&plan, Effort::THOROUGH);
    let assessment = outcome.assessment.unwrap();
    let outcome = assessment.fail(&[HostIndex(0)], Effort::THOROUGH);
    for (outcome, expected) in [(None, [10, 6, 6]), (Some(&outcome), [10, 12, 10])] {
        let chart = hosts(
            &plan,
            &EffectivePolicy::from_plan(&plan),
            &assessment,
            &assessment.placement,
            outcome,
        );
        // The first row has the axis labels. One row for each host follows.
        let rows = chart.drawing.rows.iter().skip(1);
        for ((bar, row), expected) in chart.bars.iter().zip(rows).zip(expected) {
            assert_eq!(bar.used, Memory::from_gib(expected));
            let drawn: f64 = row.marks.iter().map(width_of_vms).sum();
            assert!((drawn / 1000.0 * 16.0 - expected as f64).abs() < 1e-9);
        }
    }
}

/// The width of a mark that represents VMs, or 0 for any other mark.
fn width_of_vms(mark: &Mark) -> f64 {
    match mark.shape {
        Shape::Area { width, .. } if ![Tone::Free, Tone::Kept].contains(&mark.tone) => width,
        _ => 0.0,
    }
}

#[test]
fn formats_lists_and_amounts() {
    let names = |number: usize| -> Vec<String> { (1..=number).map(|n| format!("h{n}")).collect() };
    for (number, expected) in
        [(0, ""), (1, "h1"), (2, "h1 and h2"), (3, "h1, h2 and h3"), (4, "h1, h2 and 2 more")]
    {
        assert_eq!(list(names(number), 3), expected);
    }
    for (memory, expected) in [
        (Memory::from_gib(5120), "5,120 GiB"),
        (Memory::from_mib(1536), "1.5 GiB"),
        (Memory::from_mib(8480), "8.281 GiB"),
    ] {
        assert_eq!(words::exact_memory(memory), expected);
    }
    assert_eq!(words::sets(2, 66), "66 pairs");
    assert_eq!(words::sets(4, 495), "495 sets of 4");
}

test_support::use_fast_allocator!();
