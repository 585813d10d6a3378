//! Every count of additional VMs that an output offers gives Safe or Tight, with its stated steps.
//! The clusters are model-written.

use std::collections::BTreeSet;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::what_if::{Change, what_if};
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, member_name};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_model::units::{Memory, Percent};
use headroom_output::report::overview::OverviewReport;
use headroom_output::report::{self, Options};
use headroom_output::{export, text};
use headroom_solver::cluster::probe_vm;
use headroom_text::report::explain;
use serde_json::Value;
use test_support::clusters::{
    doubtful_plan, reassess, typical_plan, varied_plan, without_placement,
};
use test_support::oracle::{case_count, is_full};
use test_support::ordinary::plan_with_large_vms;

const ADVICE: Options = Options {
    effort: report::Effort::Thorough,
    failures: None,
    restart_plans: false,
    moves: true,
    advice: true,
    rules: false,
    schedule: false,
    outage: false,
    year: false,
};

/// The plan after these changes, which must not need any other VM to move.
fn changed(plan: &Plan, changes: &[Change]) -> Plan {
    if changes.is_empty() {
        return plan.clone();
    }
    let result = what_if(plan, changes, Effort::thorough(plan)).unwrap();
    assert!(!result.steps.as_ref().is_some_and(|steps| steps.moves_others), "{changes:?}");
    result.plan
}

fn with_typical_vms(plan: &Plan, count: u32) -> Plan {
    let size = probe_vm(plan, &EffectivePolicy::from_plan(plan));
    let memory_mib = (size.memory.kib() / 1024) as u32;
    changed(plan, &[Change::AddVms { count, memory_mib, vcpus: size.vcpus, gpus: None }])
}

/// The plan with typical VMs on these hosts. Its own VMs run on their proposed hosts if it specifies none.
fn with_vms_on(plan: &Plan, hosts: &[(String, u32)]) -> Plan {
    let (size, analysis) =
        (probe_vm(plan, &EffectivePolicy::from_plan(plan)), Analysis::for_plan(plan));
    let assessment = analysis.overview().unwrap().assessment();
    let mut plan =
        headroom_analysis::advice::change::placed(plan, &assessment.cluster, &assessment.placement);
    for host in hosts.iter().flat_map(|(host, vms)| std::iter::repeat_n(host, *vms as usize)) {
        let name = member_name("znew", 9999, plan.vms.len() as u32);
        let vm = VmGroup::new(&name, size.memory, size.vcpus);
        plan.vms.push(VmGroup { current_hosts: vec![host.clone()], ..vm });
    }
    plan
}

/// Each count that the overview of one plan has, with the plan that its steps lead to.
fn offers(overview: Overview) -> Vec<(&'static str, u32, Plan)> {
    let (plan, cluster) = (overview.plan(), &overview.assessment().cluster);
    let mut counts = Vec::from_iter(overview.headroom().map(|now| ("headroom", now.vms, plan)));
    let gain = overview.headroom_gain();
    counts.extend(gain.map(|gain| ("free change", gain.vms, &gain.action.then.plan)));
    let larger = overview.larger_headroom();
    let change = larger.and_then(|larger| larger.change());
    let fixes = &overview.analysis().next_actions(&mut |_| {}).unwrap().actions;
    for action in fixes.iter().map(|action| &**action).chain(overview.choices()).chain(change) {
        counts.extend(action.headroom().map(|vms| ("fix", vms, &action.then.plan)));
    }
    counts.retain(|(_, vms, _)| *vms > 0);
    let filled = |(kind, vms, plan)| (kind, vms, with_typical_vms(plan, vms));
    let mut offers = Vec::from_iter(counts.into_iter().map(filled));
    if let Some(chosen) = overview.chosen_hosts() {
        let hosts = chosen.hosts().iter().map(|(host, vms)| (cluster.host_name(*host), *vms));
        offers.push(("chosen hosts", chosen.vms(), with_vms_on(plan, &Vec::from_iter(hosts))));
    }
    if let Some((larger, change)) = larger.zip(change).filter(|(all, _)| !all.hosts().is_empty()) {
        offers.push(("both", larger.vms(), with_vms_on(&change.then.plan, &larger.hosts())));
    }
    offers
}

/// The numbers that follow "can add", or precede "more VM" or "can be added".
fn printed_counts(text: &str) -> Vec<u32> {
    let text = text.replace("at least ", "");
    let words = Vec::from_iter(text.split_whitespace());
    let count = |words: &[&str]| match *words {
        ["can" | "could", "add", number, _]
        | ["the", "headroom", "to", number]
        | [number, "can", "be", "added" | "added." | "added:"]
        | [number, "more", "VM" | "VMs", "of" | "fit" | "fits"] => {
            number.trim_end_matches(['.', ':']).replace(',', "").parse().ok()
        }
        _ => None,
    };
    words.windows(4).filter_map(count).collect()
}

/// All whole numbers in the objects that describe a headroom, with their paths. Sizes, shares and proofs are left out.
fn json_counts(value: &Value, path: &str, counts: &mut Vec<(String, u32)>) {
    const OTHER: [&str; 8] =
        ["atMost", "vm", "reason", "changes", "hosts", "memoryMib", "vcpus", "memoryFullPercent"];
    match value {
        Value::Object(fields) => {
            for (key, field) in fields.iter().filter(|(key, _)| !OTHER.contains(&key.as_str())) {
                json_counts(field, &format!("{path}.{key}"), counts);
            }
        }
        Value::Number(number)
            if path.contains(".headroom")
                || path.contains(".largerHeadroom")
                || path.ends_with("afterFix.vms") =>
        {
            counts.push((path.to_owned(), number.as_u64().unwrap() as u32));
        }
        _ => {}
    }
}

/// Applies every offer, and checks that no output has another count. Returns the kinds of the offers.
fn check_offers(plan: &Plan, name: &str) -> Vec<&'static str> {
    let analysis = Analysis::for_plan(plan);
    let overview = analysis.overview().unwrap();
    let mut all = offers(overview);
    all.extend(overview.second_plan().into_iter().flat_map(|second| offers(second.overview())));
    let report = serde_json::to_value(report::from_analysis(&analysis, &ADVICE)).unwrap();
    if let Some(months) = report["answers"]["advice"]["growth"]["verifiedUntil"]["month"].as_u64() {
        all.push(("growth", 0, changed(plan, &[Change::Grow { months: months as u32 }])));
    }
    for (kind, vms, filled) in &all {
        let summary = reassess(filled);
        assert!(summary.status.recovers(), "{name}, {kind}, {vms} VMs: {}", summary.headline);
    }
    let verified = BTreeSet::from_iter(all.iter().map(|(_, vms, _)| *vms).chain([0]));

    let mut counts = Vec::new();
    json_counts(&report, "report", &mut counts);
    let short: Value = serde_json::from_str(&OverviewReport::new("", &analysis).to_json()).unwrap();
    json_counts(&short, "overview", &mut counts);
    for (output, text) in [
        ("the screen", text::from_analysis(&analysis, &Options::default(), false)),
        ("the advice", text::from_analysis(&analysis, &ADVICE, false)),
        ("the details", text::from_analysis(&analysis, &ADVICE, true)),
        ("Markdown", export::from_analysis(&analysis, "report").unwrap().text),
        ("the derivation", explain::more_vms(overview).result),
    ] {
        counts.extend(printed_counts(&text).into_iter().map(|vms| (output.to_owned(), vms)));
    }
    for (output, vms) in counts {
        assert!(verified.contains(&vms), "{name}: {output} offers {vms}, not one of {verified:?}");
    }
    all.into_iter().map(|(kind, ..)| kind).collect()
}

#[test]
fn every_offered_count_is_safe_or_tight() {
    let mut offers = 0;
    for seed in 0..case_count(if is_full() { 60 } else { 15 }) {
        let mut plan = match seed % 5 {
            0 => typical_plan(seed),
            1 => without_placement(typical_plan(seed)),
            2 => varied_plan(seed),
            3 => doubtful_plan(seed),
            _ => plan_with_large_vms(seed),
        };
        plan.growth_per_month = (seed % 2 == 0).then_some(Percent::new(5));
        offers += check_offers(&plan, &format!("seed {seed}")).len();
    }
    assert!(offers >= 10, "{offers} offers");
}

/// Five hosts with many small VMs and three large ones, which the small ones can strand.
fn mixed_sizes() -> Plan {
    let mut plan = Plan::empty("", PlatformId::HyperV2022);
    plan.hosts.push(HostGroup { count: 5, ..HostGroup::new("hv", Memory::from_gib(384), 48) });
    plan.vms.push(VmGroup { count: 30, ..VmGroup::new("app", Memory::from_gib(8), 2) });
    plan.vms.push(VmGroup { count: 3, ..VmGroup::new("db", Memory::from_gib(128), 8) });
    plan
}

#[test]
fn the_bound_by_capacity_is_not_offered() {
    let plan = Plan { growth_per_month: Some(Percent::new(3)), ..mixed_sizes() };
    let kinds = check_offers(&plan, "mixed sizes");
    assert!(kinds.contains(&"headroom") && kinds.contains(&"growth"), "{kinds:?}");

    let answers = report::assess(&plan, &Options::default()).answers.unwrap();
    let (headroom, placement) = (answers.summary.headroom.unwrap(), answers.placement.headroom);
    assert_eq!(placement.vms, headroom.vms);
    assert!(placement.at_most > headroom.vms);
    let mut full = plan.clone();
    full.vms[0].count += placement.at_most;
    assert!(!reassess(&full).status.recovers());
    let screen = text::from_analysis(&Analysis::for_plan(&plan), &Options::default(), false);
    assert_eq!(printed_counts(&screen).first(), Some(&headroom.vms));
}

#[test]
fn a_plan_without_a_status_is_offered_no_count() {
    let (mut standalone, mut empty) = (mixed_sizes(), mixed_sizes());
    standalone.hosts[0].count = 1;
    standalone.vms.truncate(1);
    empty.vms.clear();
    for plan in [standalone, empty] {
        let analysis = Analysis::for_plan(&plan);
        let markdown = export::from_analysis(&analysis, "report").unwrap().text;
        for text in [text::from_analysis(&analysis, &Options::default(), true), markdown] {
            assert_eq!(printed_counts(&text), [0; 0], "{text}");
        }
    }
}

/// The unprotected VMs of the remaining host keep running, so they count.
#[test]
fn json_has_the_memory_sum_of_the_text() {
    let mut plan = Plan::empty("", PlatformId::Vsphere8);
    plan.policy.vm_overhead = Some(headroom_model::model::VmOverhead::Fixed(Memory::ZERO));
    for host in ["a", "b"] {
        let reserve = Some(Memory::from_gib(28));
        plan.hosts.push(HostGroup { reserve, ..HostGroup::new(host, Memory::from_gib(128), 32) });
    }
    for (name, gib, host, highly_available) in
        [("dns", 10, "a", true), ("lab", 30, "a", false), ("test", 60, "b", false)]
    {
        let (vm, current_hosts) = (VmGroup::new(name, Memory::from_gib(gib), 2), vec![host.into()]);
        plan.vms.push(VmGroup { highly_available, current_hosts, ..vm });
    }
    // If a fails, b runs test and dns: 70 of its 100 GiB.
    let analysis = Analysis::for_plan(&plan);
    let report =
        serde_json::to_value(report::from_analysis(&analysis, &Options::default())).unwrap();
    let expected =
        serde_json::json!({"neededMib": 71_680, "remainingMib": 102_400, "fullPercent": 70});
    assert_eq!(report["answers"]["summary"]["memoryUse"], expected);
    assert!(text::from_analysis(&analysis, &Options::default(), false).contains("70% full"));
}
