//! Failure analysis: finds how many host failures a placement survives.
//!
//! For k = 0, 1, 2, … every set of k hosts in service (or fault domains) fails simultaneously, and
//! the VMs that must restart are packed on the survivors. Only sets of exactly k need testing,
//! because a restart plan for a set contains one for each subset ([`sets::sizes`] has the
//! exception). If a set is not survived, neither is any superset.
//!
//! The plan specifies whether surviving VMs may be moved to free capacity ([`rearrange`]), and
//! whether failures are simultaneous or sequential ([`sequence`]).

mod at_once;
mod broken;
mod by_priority;
pub mod deeper;
mod health;
mod level;
mod outcome;
mod prefix_cache;
pub mod quorum;
mod quorum_and_storage;
mod vm_outcome;

pub(crate) mod rearrange;
pub mod restart;
mod rule_violators;
mod sequence;
mod sets;
pub mod situation;
mod slots;
mod stays_down;
pub mod storage;
mod sums;

use at_once::fail_at_once;
use broken::{already_broken, broken_level};
pub use health::{Cause, ClusterHealth, Health};
pub use level::{FailingSet, Level, Verdict};
pub use outcome::FailureOutcome;
#[doc(hidden)]
pub use prefix_cache::PrefixCache;
pub use quorum_and_storage::QuorumAndStorage;
pub use rearrange::test;
pub use restart::{LeftOver, Restart, Restarts};
pub use situation::PlacementState;
pub use vm_outcome::{ShedVms, VmOutcome};

use crate::cluster::HostIndex;
pub use crate::settings::Effort;
use level::is_sequence;
use sequence::End;
#[doc(hidden)]
pub use sets::{Sets, sizes};
use stays_down::{decisive, describe, note_worst};
use sums::Sums;

/// The levels for k = 0, 1, … until not everything survives, at least to `effort.failures`.
pub fn levels(situation: &PlacementState, effort: Effort) -> Vec<Level> {
    let units = situation.cluster.failure_units.len() as u32;
    let mut levels = vec![level(situation, 0, effort)];
    for failures in 1..=units {
        let all_survive = levels
            .last()
            .is_some_and(|level| level.verdict == Verdict::Survives);
        if failures > effort.failures && !all_survive {
            break;
        }
        levels.push(level(situation, failures, effort));
    }
    levels
}

/// The answer for one number of failures.
///
/// ```
/// use headroom::survival::{Verdict, level};
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom::assess::assess;
/// # use headroom::settings::Effort;
/// let answers = assess(&plan, Effort::THOROUGH).answers.ok_or("the plan has errors")?;
/// let any_one = level(&answers.situation(), 1, Effort::THOROUGH);
/// assert_eq!((any_one.sets, any_one.verdict), (3, Verdict::Survives));
/// # Ok::<(), &str>(())
/// ```
pub fn level(situation: &PlacementState, failures: u32, effort: Effort) -> Level {
    if let Some(overfull) = already_broken(situation) {
        return broken_level(situation, failures, overfull);
    }
    let mut level = Level::untested(situation, failures);
    if situation.restarting.iter().all(Vec::is_empty) {
        // Nothing restarts, so nothing can stay down, whichever hosts fail.
        (level.tested, level.survived) = (level.sets, level.sets);
        level.verdict = Verdict::Survives;
        return level;
    }
    if failures > 1 && slots::all_survive(situation, failures) {
        (level.tested, level.survived) = (level.sets, level.sets);
    } else if is_sequence(situation, failures) {
        fail_one_after_another(situation, &mut level, effort);
    } else {
        fail_at_once(situation, &mut level, effort);
    }
    level.worst = level.worst.map(|worst| decisive(situation, worst, effort));
    level.verdict = if level.failed > 0 {
        Verdict::Fails
    } else if level.survived == level.sets {
        Verdict::Survives
    } else {
        Verdict::Undecided
    };
    level
}

/// How many tests a level takes.
#[doc(hidden)]
pub fn tests(situation: &PlacementState, failures: u32) -> u64 {
    let units = &situation.cluster.failure_units;
    if is_sequence(situation, failures) {
        sequence::tests(units.len(), failures)
    } else {
        let totals =
            sizes(situation.cluster, failures).map(|size| Sets::of(units, size as usize).total());
        totals.fold(0, u64::saturating_add)
    }
}

/// Whether everything survives every loss of `failures` hosts, and no more than that: the first
/// loss that it does not survive ends the search.
#[doc(hidden)]
pub fn survives(situation: &PlacementState, failures: u32, effort: Effort) -> Verdict {
    let mut patience = TestBudget {
        tests: u64::MAX,
        failed: None,
    };
    survives_with(situation, failures, effort, &mut patience)
}

/// What similar questions share, asked one after another.
pub(crate) struct TestBudget {
    /// Losses that may still be tested.
    pub(crate) tests: u64,
    /// The last loss that was not survived: it is tested first.
    pub(crate) failed: Option<Vec<HostIndex>>,
}

/// What [`survives`] says, as long as there is patience.
pub(crate) fn survives_with(
    situation: &PlacementState,
    failures: u32,
    effort: Effort,
    patience: &mut TestBudget,
) -> Verdict {
    if failures > 1 && slots::all_survive(situation, failures) {
        return Verdict::Survives;
    }
    if is_sequence(situation, failures) || failures == 0 {
        return level(situation, failures, effort).verdict;
    }
    let restarts_decide = situation.fixed.is_none();
    let sums = Sums::of(situation);
    let mut alike = rearrange::Alike::of(situation.cluster);
    let mut beginnings = PrefixCache::of(situation);
    for size in sizes(situation.cluster, failures) {
        let sets = Sets::of(&situation.cluster.failure_units, size as usize);
        if !alike.compares() && size > 1 && sets.total() > effort.sets {
            return Verdict::Undecided;
        }
        for failed in patience.failed.clone().into_iter().chain(sets) {
            if failed
                .iter()
                .all(|host| situation.restarting[*host].is_empty())
            {
                continue;
            }
            if restarts_decide && sums.missing(&failed).is_some() {
                patience.failed = Some(failed);
                return Verdict::Fails;
            }
            if alike.tested() > effort.sets || patience.tests == 0 {
                return Verdict::Undecided;
            }
            patience.tests -= 1;
            if alike.is_known_to_fit(situation, &failed) || beginnings.survive(&failed) {
                continue;
            }
            match alike.test(situation, &failed, effort) {
                Restart::Complete(_) => {}
                Restart::Impossible(..) => {
                    patience.failed = Some(failed);
                    return Verdict::Fails;
                }
                Restart::Undecided(_) => {
                    patience.failed = Some(failed);
                    return Verdict::Undecided;
                }
            }
        }
    }
    Verdict::Survives
}

/// Plays the failures that begin with each host, under the rules first and then without those
/// that may be ignored.
fn fail_one_after_another(situation: &PlacementState, level: &mut Level, effort: Effort) {
    let units = &situation.cluster.failure_units;
    let affordable = sequence::tests(units.len(), level.failures) <= effort.sets;
    let mut at_once = Level::untested(situation, level.failures);
    if !affordable {
        // What cannot be survived at once cannot be survived one after another.
        fail_at_once(situation, &mut at_once, effort);
        if at_once.failed > 0 {
            level.worst = at_once.worst;
            level.failed = 1;
            level.tested = 1;
        }
        return;
    }
    for obeyed in [true, false] {
        let Some(situation) = situation.under_rules(obeyed) else {
            return;
        };
        (level.tested, level.survived, level.failed) = (0, 0, 0);
        level.worst = None;
        level.breaks_soft_exclusion = !obeyed;
        for first in units {
            level.tested += 1;
            match sequence::play(&situation, first, level.failures, effort) {
                End::Survives => level.survived += 1,
                End::Fails(set) => {
                    level.failed += 1;
                    note_worst(level, set);
                }
                End::Open(set) => note_worst(level, set),
            }
        }
        if level.survived == level.sets {
            return;
        }
    }
}

/// The VMs that stay down when these hosts fail, or `None` if every VM restarts.
pub fn failing_set(
    situation: &PlacementState,
    hosts: Vec<HostIndex>,
    effort: Effort,
) -> Option<FailingSet> {
    if let Some(overfull) = already_broken(situation) {
        return Some(overfull);
    }
    match test(situation, &hosts, effort) {
        Restart::Complete(_) => None,
        Restart::Impossible(left, reason) => Some(describe(situation, hosts, left, Some(reason))),
        Restart::Undecided(left) => Some(describe(situation, hosts, left, None)),
    }
}

#[cfg(test)]
mod tests {
    use super::{Effort, PlacementState, TestBudget, Verdict, survives_with};
    use crate::cluster::{HostIndex, Placement};
    use crate::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
    use crate::units::Memory;
    use crate::validate;

    /// 7 GiB have no room on two hosts of 10 GiB that carry 4 each: only the last of three losses is not survived.
    #[test]
    fn the_loss_that_decided_last_is_tested_first() {
        let mut plan = Plan::empty("", PlatformId::KvmPacemaker);
        plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
        for (at, gib) in [4, 4, 7].into_iter().enumerate() {
            let mut host = HostGroup::new(&format!("h{at}"), Memory::from_gib(10), 16);
            host.reserve = Some(Memory::ZERO);
            plan.hosts.push(host);
            let mut vm = VmGroup::new(&format!("v{at}"), Memory::from_gib(gib), 1);
            vm.current_hosts = vec![format!("h{at}")];
            plan.vms.push(vm);
        }
        let Some(cluster) = validate::check(&plan).cluster else {
            unreachable!()
        };
        let placement = Placement::given(&cluster);
        let situation = PlacementState::new(&cluster, &placement);
        let mut patience = TestBudget {
            tests: 4,
            failed: None,
        };
        let mut ask = || survives_with(&situation, 1, Effort::INTERACTIVE, &mut patience);
        assert_eq!([ask(), ask()], [Verdict::Fails; 2]);
        assert_eq!(ask(), Verdict::Undecided);
        assert_eq!(patience.failed, Some(vec![HostIndex(2)]));
    }
}
