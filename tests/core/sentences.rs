//! Checks that the text about many random plans is well formed and consistent.
//!
//! The plans include empty names, a target of no failures, empty groups, fault domains, owners and host-bound VMs. The
//! test reads the CLI's text, the Markdown report and the text for single failures. `HEADROOM_SENTENCES` sets the
//! number of plans.

use headroom_analysis::analysis::Analysis;
use headroom_model::base::Status;
use headroom_model::model::{Plan, QuorumRule};
use headroom_model::settings::Effort;
use headroom_output::export::exported;
use headroom_output::report::{FailoverCapacity, Options};
use headroom_output::text;
use headroom_solver::cluster::HostIndex;
use headroom_solver::packing::bounds::{Reason, Shortage};
use headroom_solver::placement::Answer;
use headroom_solver::survival::{FailingSet, Verdict};
use headroom_text::report::{failure, levels, reason, verdict};

use test_support::full::{FullAssessment, assess_fully};
use test_support::oracle::sample;
use test_support::sentences::{edge_case_plan, find_defect};

const EFFORT: Effort = Effort::INTERACTIVE;

fn plan_count() -> u64 {
    let setting = std::env::var("HEADROOM_SENTENCES").ok();
    setting.and_then(|text| text.parse().ok()).unwrap_or(1_500)
}

/// Appends a message to `errors` for each malformed line of `text`.
fn check_text(errors: &mut Vec<String>, seed: u64, text: &str) {
    let messages = text.lines().filter_map(|line| {
        let defect = find_defect(line)?;
        Some(format!("plan {seed}: {defect}: {line:?}"))
    });
    errors.extend(messages);
}

#[test]
fn all_sentences_are_well_formed() {
    let mut errors = Vec::new();
    let (seeds, mut assessed) = (sample(plan_count()), 0);
    // The last plan has an unnamed VM that cannot be live migrated.
    for seed in seeds.iter().copied().chain([3_271_285_461]) {
        let plan = edge_case_plan(seed);
        let outcome = assess_fully(&plan, EFFORT);
        for problem in &outcome.problems {
            check_text(&mut errors, seed, &problem.cause);
            check_text(&mut errors, seed, &problem.action);
        }
        let Some(assessment) = &outcome.assessment else {
            continue;
        };
        assessed += 1;
        let options = Options {
            restart_plans: true,
            rules: true,
            // These sections are slow and depend little on the edge cases, so only some plans
            // include them.
            moves: seed % 8 == 0,
            schedule: seed % 8 == 1,
            outage: seed % 8 == 2,
            year: seed % 8 == 3,
            advice: seed % 64 == 4,
            ..Options::default()
        };
        let analysis = Analysis::new(&plan, EFFORT);
        let cli_text = text::outline(&analysis, &options, None, true).texts().join("\n");
        check_text(&mut errors, seed, &cli_text);
        check_text(&mut errors, seed, &describe_failures(assessment));
        if seed % 16 == 5 {
            let report = exported(&plan, "report", EFFORT).unwrap();
            check_text(&mut errors, seed, &report.text);
        }
    }
    assert!(assessed > seeds.len() / 2, "{assessed} of {} plans are valid", seeds.len());
    let examples: Vec<&String> = errors.iter().take(60).collect();
    assert!(errors.is_empty(), "{} lines, such as {examples:#?}", errors.len());
}

/// The text for every failure of one or two hosts.
fn describe_failures(assessment: &FullAssessment) -> String {
    let cluster = &assessment.cluster;
    let hosts: Vec<HostIndex> = cluster.hosts_in_service().collect();
    let mut text = String::new();
    for (index, first) in hosts.iter().enumerate() {
        for second in &hosts[index..] {
            let mut failed = vec![*first, *second];
            failed.dedup();
            let outcome = assessment.fail(&failed, EFFORT);
            let description = failure::failure(cluster, &assessment.placement, &outcome);
            let details = [description.why, description.room_made, description.not_restarted];
            for sentence in
                std::iter::once(description.sentence).chain(details.into_iter().flatten())
            {
                text += &format!("{sentence}\n");
            }
        }
    }
    text
}

/// The VM that a reason names must stay down, and have the same shortfall in every sentence.
#[test]
fn all_sentences_agree_on_the_unplaced_vm_and_its_shortfall() {
    let mut reasons_with_vm = 0;
    // In plan 4027, the proof names a VM that has a host.
    for seed in test_support::oracle::rotating(plan_count()).chain([4027]) {
        let plan = edge_case_plan(seed);
        let Some(assessment) = assess_fully(&plan, EFFORT).assessment else {
            continue;
        };
        for level in &assessment.levels {
            let Some(worst) = &level.worst else { continue };
            reasons_with_vm += u32::from(check_reason(seed, &plan, &assessment, worst));
        }
    }
    assert!(reasons_with_vm > 20, "{reasons_with_vm} reasons name a VM");
}

/// If no placement can tolerate the target number of failures, every output must report a failure.
#[test]
fn infeasible_target_fails_in_every_output() {
    let mut undecided_levels = 0;
    for seed in test_support::oracle::rotating(2 * plan_count()) {
        let mut plan = edge_case_plan(seed);
        // Disable quorum, because a quorum failure would be reported instead.
        plan.policy.quorum = Some(QuorumRule::NotNeeded);
        // With no budget for failure sets, a level stays undecided although no placement survives
        // it.
        let effort = match seed % 2 {
            0 => EFFORT,
            _ => Effort { sets: 0, ..EFFORT },
        };
        let Some(assessment) = assess_fully(&plan, effort).assessment else {
            continue;
        };
        let target = assessment.cluster.failures;
        let is_refuted = matches!(assessment.best_placement.planned, Answer::Impossible(_));
        if !is_refuted || assessment.tolerated() >= Some(target) {
            continue;
        }
        // The current placement may survive precisely because it has VMs on hosts where they could
        // not start.
        if assessment.cluster.violates_start_conditions() {
            continue;
        }
        let text = verdict(assessment.capacity_only());
        let context = format!("plan {seed}: {text:#?}");
        // A standalone host gets no status.
        if assessment.cluster.hosts.len() == 1 {
            assert_eq!(text.summary.label, "Standalone", "{context}");
            continue;
        }
        assert_eq!(text.status, Status::Broken, "{context}");
        assert!(!text.headline.starts_with("Undecided"), "{context}");
        let Some(level) = assessment.levels.iter().find(|level| level.failures == target) else {
            continue;
        };
        undecided_levels += u32::from(level.verdict == Verdict::Undecided);
        assert_eq!(assessment.capacity_only().verdict(level), Verdict::Fails, "{context}");
        let report = FailoverCapacity::by_capacity(assessment.capacity_only());
        let reported = report.levels.iter().find(|level| level.failures == target);
        assert_eq!(reported.unwrap().verdict, "fails", "{context}");
    }
    assert!(undecided_levels > 0, "no level was undecided");
}

/// Asserts that the reason for a failing set matches its first unplaced VM and shortfall. Returns
/// whether the reason names a VM, since there is otherwise nothing to check.
fn check_reason(seed: u64, plan: &Plan, assessment: &FullAssessment, worst: &FailingSet) -> bool {
    let cluster = &assessment.cluster;
    let Some(Reason::FitsNowhere { kind, shortage }) = &worst.reason else {
        return false;
    };
    // An affinity group that is split across hosts forms a unit only when all VMs are placed from
    // scratch.
    if cluster.unit_indices().all(|unit| cluster.unit(unit).kind != *kind) {
        return false;
    }
    let down = levels::down(assessment, worst);
    let reason_text = reason(cluster, worst.reason.as_ref().unwrap(), &worst.hosts, &down);
    let context = format!("plan {seed}: {reason_text} {}", levels::worst_set(assessment, worst));
    let first_unplaced = worst.left_over.first();
    assert!(first_unplaced.is_some(), "{context} of {plan:?}");
    let first_unplaced = first_unplaced.unwrap();
    assert_eq!(cluster.unit(*first_unplaced).kind, *kind, "{context}");
    assert!(Shortage::agree(worst.shortage, *shortage), "{context}");
    // Combined and blank names cannot be matched reliably in the text.
    let name = cluster.unit_name(*first_unplaced);
    if name.contains('+') || name.trim().is_empty() {
        return true;
    }
    assert!(reason_text.contains(&name), "{context}");
    let shortfall = |text: &str| -> Option<String> {
        let (_, amount) =
            text.trim_end_matches('.').strip_suffix(" short")?.rsplit_once(", is ")?;
        Some(amount.to_owned())
    };
    let worst_set = levels::worst_set(assessment, worst);
    if let (Some(in_reason), Some(in_set)) = (shortfall(&reason_text), shortfall(&worst_set)) {
        assert_eq!(in_reason, in_set, "{context}");
    }
    true
}
