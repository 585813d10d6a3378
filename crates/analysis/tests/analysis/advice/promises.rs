//! Following any advice gives the promised status, and breaks no check that passed before.

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::{CheckState, Summary, SummaryStatus};
use headroom_model::model::Plan;
use headroom_solver::survival::Health;
use headroom_text::report::advice::describe;
use test_support::advice::EFFORT;
use test_support::full::assess_fully;
use test_support::oracle::cases;
use test_support::valid_plans::valid_plan;

fn verdict(plan: &Plan) -> Summary {
    assess_fully(plan, EFFORT).assessment.unwrap().summary()
}

/// One proposed plan, and the verdict that was promised for it.
struct Promise {
    topic: &'static str,
    plan: Plan,
    summary: Summary,
}

/// Collects every plan that any advice topic proposes.
fn collect_promises(analysis: &Analysis) -> Vec<Promise> {
    let mut promises = Vec::new();
    let mut add = |topic, plan: &Plan, summary: &Summary| {
        let (plan, summary) = (plan.clone(), summary.clone());
        promises.push(Promise { topic, plan, summary });
    };
    for action in &analysis.next_actions(&mut |_| {}).unwrap().actions {
        add("next", &action.then.plan, &action.then.summary);
    }
    if let Some((_, outcome)) =
        analysis.advice().growth().and_then(|growth| growth.verified.as_ref())
    {
        add("growth", &outcome.plan, &outcome.summary);
    }
    let overview = analysis.overview().unwrap();
    if let Ok(change) = overview.placement() {
        add("moves", change.plan(), change.after());
    }
    for level in analysis.advice().balance().iter().flat_map(|balance| &balance.levels) {
        add("balance", level.plan.as_ref().unwrap_or(analysis.plan()), &level.summary);
    }
    if let Some(off) = &analysis.advice().hosts_off().unwrap().0.then {
        add("off", &off.plan, &off.summary);
    }
    let starts = analysis.advice().starts().into_iter().flat_map(|starts| &starts.hosts);
    for start in starts.filter(|start| start.stars > 0) {
        add("start", &start.plan, &start.then.summary());
    }
    promises
}

#[test]
fn advice_gives_the_promised_status_and_breaks_no_check() {
    let mut count_by_topic = std::collections::BTreeMap::<&str, u32>::new();
    let seeds = cases(64);
    for seed in seeds.clone() {
        let plan = valid_plan(seed);
        let (analysis, before) = (Analysis::new(&plan, EFFORT), verdict(&plan));
        let fixes = analysis.next_actions(&mut |_| {}).unwrap();
        assert_eq!(fixes.now.summary.status, before.status, "seed {seed}");
        let headline = describe(&analysis, "next").unwrap().headline;
        assert!(
            before.status.recovers() || !headline.contains("No action is needed"),
            "seed {seed}"
        );
        for promise in collect_promises(&analysis) {
            let (topic, after) = (promise.topic, verdict(&promise.plan));
            *count_by_topic.entry(topic).or_default() += 1;
            assert_eq!(after.status, promise.summary.status, "seed {seed}, {topic}");
            if ["next", "growth", "off"].contains(&topic) {
                assert_ne!(after.status, SummaryStatus::NotSafe, "seed {seed}, {topic}");
            }
            for check in after.concerns() {
                assert_ne!(
                    before.state(check.kind),
                    CheckState::Pass,
                    "seed {seed}, {topic}: {check:?}"
                );
            }
        }
    }
    // A full run must cover all six topics.
    assert!(seeds.count() < 64 || count_by_topic.len() == 6, "{count_by_topic:?}");
}

/// If a rolling update claims that a wave tolerates failures, quorum and storage survive them while
/// the wave's hosts are down.
#[test]
fn a_proved_wave_keeps_quorum_and_storage() {
    let mut proved_waves = 0;
    for seed in cases(96) {
        let plan = valid_plan(seed);
        let analysis = Analysis::new(&plan, EFFORT);
        let quorum_and_storage = &analysis.overview().unwrap().assessment().ground;
        for wave in &analysis.rolling_update().unwrap().waves {
            if let Some(failures) = wave.tolerates {
                proved_waves += 1;
                let health = quorum_and_storage.survives_capped(&wave.hosts, failures).overall();
                assert_eq!(health, Health::Kept, "seed {seed}");
            }
        }
    }
    assert!(proved_waves > 0);
}
