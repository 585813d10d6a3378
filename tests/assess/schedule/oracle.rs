//! Checks capacity, quorum and storage at every moment of a schedule by brute force, on small mixed
//! clusters. `HEADROOM_ORACLE_CASES` sets the number of clusters.

use headroom_assess::assess::{Assessment, Basis};
use headroom_model::model::{HostState, Plan};
use headroom_model::settings::Effort;
use headroom_solver::survival::Health;

use crate::schedule::quorum::wave_claims;
use crate::schedule::schedule_update;
use test_support::full::assess_fully;
use test_support::oracle::sample;
use test_support::oracle::{Case, Oracle, Random, failure_combinations};
use test_support::replay::rolling_update::{Moment, WaveClaim, moments};
use test_support::{quorum_oracle, storage_oracle};

/// The oracle's case at one moment. Hosts that are being patched accept no VMs, and VMs that are
/// shut down are ignored.
fn case_at(current: &Case, moment: &Moment) -> Case {
    let mut case = current.clone();
    for host in &moment.down {
        case.hosts[host.position()].state = HostState::Maintenance;
    }
    for (vm, host) in case.vms.iter_mut().zip(&moment.vm_hosts) {
        vm.current_host = host.map(|host| host.position()).filter(|_| vm.is_active);
        vm.is_active = vm.current_host.is_some();
        vm.evacuating_from = None;
    }
    // Members of an affinity group move one at a time, so they may be on different hosts now.
    case.with_current_affinity()
}

/// Describes why a wave's claim is false at this moment, or returns `None` if it is true.
fn find_flaw(
    plan: &Plan,
    current: &Case,
    assessment: &Assessment,
    claim: &WaveClaim,
    moment: &Moment,
) -> Option<String> {
    let offline: Vec<usize> = moment.down.iter().map(|host| host.position()).collect();
    let has_vms = !assessment.cluster.units.is_empty();
    let checks_storage = assessment.ground.data.is_some();
    let checks_quorum = has_vms && current.quorum_and_storage.quorum.is_some();
    if claim.keeps_quorum && checks_quorum && !quorum_oracle::keeps_quorum(plan, &offline, &[]) {
        return Some("no majority".to_owned());
    }
    let failures = claim.tolerated_failures?;
    let mut units = quorum_oracle::failure_units(plan);
    units.iter_mut().for_each(|unit| unit.retain(|host| !offline.contains(host)));
    units.retain(|unit| !unit.is_empty());
    // A claim does not cover the failure of all remaining hosts.
    if failures as usize >= units.len() {
        return None;
    }
    let failure_sets = failure_combinations(&units, failures);
    let without_quorum = failure_sets
        .iter()
        .find(|failed| checks_quorum && !quorum_oracle::keeps_quorum(plan, &offline, failed));
    if let Some(failed) = without_quorum {
        return Some(format!("quorum does not survive {failed:?}"));
    }
    if checks_storage && storage_oracle::survives(plan, &offline, failures) != Health::Kept {
        return Some(format!("storage does not survive {failures}"));
    }
    let case = case_at(current, moment);
    let scenario_count = Oracle::new(&case).survived(failures).len();
    (scenario_count > 0 && !Oracle::new(&case).all_survive(failures))
        .then(|| format!("no capacity after {failures}: {case:?}"))
}

#[test]
fn an_update_is_as_safe_as_claimed_at_every_moment() {
    let (mut updates, mut tested, mut with_failure_claim) = (0u64, 0u64, 0u64);
    for seed in sample(1_500) {
        let mut random = Random::new(seed ^ 0x0009_1647);
        let generated = Case::with_all_fields(&mut random, true).ungrouped();
        let plan = generated.plan();
        let Some(assessment) = assess_fully(&plan, Effort::INTERACTIVE).assessment else {
            continue;
        };
        if assessment.basis == Basis::Planned || assessment.placement.0.contains(&None) {
            continue;
        }
        let current = generated.effective().with_current_affinity();
        let update = schedule_update(&plan, &assessment);
        updates += 1;
        for claim in wave_claims(&update) {
            let (cluster, placement) = (&assessment.cluster, &assessment.placement);
            let moments = moments(cluster, placement, &update.schedule, claim.wave);
            for moment in moments.iter().filter(|moment| !moment.down.is_empty()) {
                tested += 1;
                with_failure_claim += u64::from(claim.tolerated_failures > Some(0));
                let flaw = find_flaw(&plan, &current, &assessment, &claim, moment);
                assert!(
                    flaw.is_none(),
                    "seed {seed}: while {:?} are out, {claim:?}: {flaw:?}\n{}\n{:?}",
                    moment.down,
                    quorum_oracle::describe_config(&plan),
                    update.schedule.lanes
                );
            }
        }
    }
    println!(
        "{updates} updates, {tested} moments, {with_failure_claim} with a claim about failures"
    );
    assert!(with_failure_claim * 20 > tested, "{with_failure_claim} of {tested}");
}
