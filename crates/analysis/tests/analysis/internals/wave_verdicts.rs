//! Tests of `advice::recommendation::wave_verdicts`.

use headroom_analysis::analysis::Analysis;
use test_support::full::assess_fully;
use test_support::valid_plans::valid_plan;

use headroom_analysis::advice::recommendation::wave_verdicts::WaveVerdicts;
use headroom_model::settings::Effort;

#[test]
fn incremental_update_matches_full_assessment() {
    let (effort, mut updates) = (Effort::INTERACTIVE, 0);
    for seed in test_support::oracle::rotating(400) {
        let plan = valid_plan(seed);
        let Some(assessment) = assess_fully(&plan, effort).assessment else {
            continue;
        };
        let verdicts = WaveVerdicts::new(&plan, &assessment, effort);
        let analysis = Analysis::new(&plan, effort);
        let waves = &analysis.rolling_update().unwrap().waves;
        for (wave, failures) in waves.iter().zip([1, 1, 2].into_iter().cycle()) {
            let Ok(expected) = verdicts.assess(&wave.hosts, &wave.placement, failures) else {
                continue;
            };
            assert_eq!(
                verdicts.summary(&wave.hosts, &wave.placement, failures),
                Ok(expected.summary),
                "seed {seed}"
            );
            // An incremental update retains the name of the earlier wave's plan, which is how it
            // is detected here.
            let mut cached = verdicts.previous.take();
            if let Some(cached) =
                cached.as_mut().filter(|cached| cached.assessment.placement == wave.placement)
            {
                updates += usize::from(cached.plan.name != expected.plan.name);
                cached.plan.name.push('+');
                assert_eq!(
                    cached.assessment.capacity_only().levels,
                    expected.assessment.capacity_only().levels,
                    "seed {seed}"
                );
                assert_eq!(cached.assessment.restart, expected.assessment.restart, "seed {seed}");
            }
            verdicts.previous.set(cached);
        }
    }
    assert!(updates >= 100, "{updates}");
}
