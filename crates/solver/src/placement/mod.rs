//! Finds a placement that survives the failure of any k hosts.
//!
//! The result is a placement, or a failure that no placement survives with the reason, or
//! undecided.
//!
//! Spare-host theorem: let S be k hosts that are at least as large as every other host in each
//! dimension, and may run whatever the others may. Then it is enough to pack all VMs on the other
//! hosts. If a set F fails with |F| ≤ k, then |F \ S| ≤ |S \ F|, so each failed host outside S has
//! its own surviving empty spare, which takes all its VMs. Host-level rules stay satisfied, because
//! the VMs move together to an empty host. The same applies to sequential failures, since each
//! costs at most one empty spare. VMs that do not restart only make this easier. Conversely, if all
//! VMs restart, a placement that survives the failure of S shows that they all fit on the other
//! hosts, even if survivors may be moved. A VM that needs more to restart than to run is packed
//! with its restart demand, so that a spare can take all VMs of a failed host. The converse
//! therefore holds only without such VMs.
//!
//! Variants: if fault domains fail, a spare domain needs a separate host for each host of any other
//! domain. VMs bound to a spare stay there and reduce its capacity, and they must not be in an
//! anti-affinity rule. The theorem does not apply if a rule separates VMs by more than a host, such
//! as by site. If no k hosts dominate all others, several groups of k spares can do so together.
//! Each host is dominated by the spares of one group, and a failure costs at most one spare of one
//! group. This condition is sufficient but not necessary.

use serde::{Deserialize, Serialize};

mod collect;
mod decide;
mod domains;
mod eject;
mod gap;
pub mod headroom;
mod joint;
mod loads;
mod most;
mod preferred;
mod refutation;
#[cfg(test)]
mod sample;
mod spares;

pub use domains::joined;
#[doc(hidden)]
pub use domains::with_groups_in_place;
pub use headroom::{Headroom, headroom};
pub use refutation::{Refutation, first_refuted, refute_all_placements};

use crate::audit::{self, Violation};
use crate::cluster::Planned;
use crate::cluster::{Cluster, HostIndex, KindIndex, Rooms};
use crate::packing::into_lots;
use crate::packing::portfolio::Portfolio;
use crate::packing::{Assignment, Batch, Need, Packing};
use crate::packing::{assign, pack_divided};
use crate::settings::Effort;
use crate::survival::{self, PlacementState, Verdict};
use refutation::{refute_by_prices, refute_by_sums, typical_losses};
#[doc(hidden)]
pub use spares::spare_choices;
use spares::{covering_spares, dominating_spares};

/// Whether a placement exists that survives every loss of k hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Answer {
    /// Yes: this one.
    Placed(Planned),
    /// No, whatever one does.
    Impossible(Refutation),
    /// Neither found nor refuted.
    Undecided,
}

/// Looks for a placement of all units that survives every loss of `failures` hosts. A
/// placement spread over all hosts is preferred to one that keeps hosts empty, and one that
/// leaves the members of a group in their fault domains to one that joins them.
///
/// What is placed has passed the independent checker.
///
/// ```
/// use headroom::placement::{self, Answer};
/// use headroom::settings::Effort;
/// use headroom::validate::check;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// let cluster = check(&plan).cluster.ok_or("the plan has errors")?;
/// assert!(matches!(placement::plan(&cluster, 1, Effort::THOROUGH), Answer::Placed(_)));
/// // A single host cannot hold twelve VMs of 8 GiB beside its own memory.
/// assert!(matches!(placement::plan(&cluster, 2, Effort::THOROUGH), Answer::Impossible(_)));
/// # Ok::<(), &str>(())
/// ```
pub fn plan(cluster: &Cluster, failures: u32, effort: Effort) -> Answer {
    plan_checked(cluster, failures, effort).0
}

/// Like [`plan`], but also returns the checker's finding if a placement was withheld.
#[doc(hidden)]
pub fn plan_checked(
    cluster: &Cluster,
    failures: u32,
    effort: Effort,
) -> (Answer, Option<Violation>) {
    let (answer, wrong) = plan_anywhere(cluster, failures, effort);
    let answer = domains::keep_apart(cluster, failures, effort, answer);
    (answer, wrong)
}

fn plan_anywhere(cluster: &Cluster, failures: u32, effort: Effort) -> (Answer, Option<Violation>) {
    // What cannot be apart altogether is spread as far as that goes.
    let divided = cluster.with_divided_groups();
    if let Some((Answer::Placed(planned), None)) =
        divided.map(|divided| plan_by_units(&divided, failures, effort))
    {
        return pass(cluster, failures, Answer::Placed(planned));
    }
    plan_by_units(cluster, failures, effort)
}

fn plan_by_units(cluster: &Cluster, failures: u32, effort: Effort) -> (Answer, Option<Violation>) {
    let mut answer = plan_together(&cluster.together(), failures, effort);
    if let Answer::Placed(planned) = &mut answer {
        for group in &cluster.apart {
            let host = group
                .units
                .first()
                .and_then(|unit| planned.placement.host_of(*unit));
            for unit in &group.units {
                planned.placement.0[*unit] = host;
            }
        }
    }
    pass(cluster, failures, answer)
}

/// Lets a placement pass that the independent checker finds nothing wrong with.
fn pass(cluster: &Cluster, failures: u32, answer: Answer) -> (Answer, Option<Violation>) {
    let violation = match &answer {
        Answer::Placed(planned) => audit::planned(cluster, failures, planned)
            .into_iter()
            .next(),
        Answer::Impossible(_) | Answer::Undecided => None,
    };
    match violation {
        Some(violation) => (Answer::Undecided, Some(violation)),
        None => (answer, None),
    }
}

fn plan_together(cluster: &Cluster, failures: u32, effort: Effort) -> Answer {
    let lots = all_lots(cluster);
    if let Some(refutation) = refute_by_sums(cluster, &lots, failures) {
        return Answer::Impossible(refutation);
    }
    let planner = Planner::of(cluster, failures, effort);
    let placed = |arrangement: Arrangement| {
        let planned = arrangement.planned(cluster);
        Answer::Placed(preferred::improve(cluster, planned, failures, effort))
    };
    if let Some(planned) = preferred::plan(cluster, failures, effort) {
        return Answer::Placed(planned);
    }
    // Most plans have room, which spreading shows sooner than linear programs fail to refute it.
    if let Some(arrangement) = planner.spread(&lots) {
        return placed(arrangement);
    }
    if let Some(refutation) = refute_by_prices(cluster, &lots, failures) {
        return Answer::Impossible(refutation);
    }
    if let Some(arrangement) = planner.exists(&lots) {
        return placed(arrangement);
    }
    match planner.decide(&lots) {
        Decided::Yes(arrangement) => placed(arrangement),
        Decided::No(refutation) => Answer::Impossible(refutation),
        Decided::Open => Answer::Undecided,
    }
}

/// Every unit, a lot a kind.
pub fn all_lots(cluster: &Cluster) -> Vec<Batch> {
    let kinds: Vec<KindIndex> = cluster.units.iter().map(|unit| unit.kind).collect();
    into_lots(kinds)
}

/// An arrangement of kinds and counts that survives.
pub(crate) struct Arrangement {
    packing: Packing,
    spares: Vec<HostIndex>,
    /// Whether it survives by the spare-host theorem, whatever else goes beside it.
    by_theorem: bool,
}

impl Arrangement {
    /// Its units by name.
    fn planned(self, cluster: &Cluster) -> Planned {
        Planned {
            placement: assign(cluster, &self.packing.puts),
            spares: self.spares,
            by_theorem: self.by_theorem,
        }
    }
}

/// What patterns have decided.
pub(crate) enum Decided {
    Yes(Arrangement),
    No(Refutation),
    Open,
}

impl Decided {
    /// This, or where it is open what is found next.
    fn or_else(self, next: impl FnOnce() -> Decided) -> Decided {
        match self {
            Decided::Open => next(),
            decided => decided,
        }
    }
}

/// Most sets of hosts of which each is kept empty by turns.
const MAX_KEPT_EMPTY: usize = 8;

/// Looks for arrangements of lots: prepared once, asked often.
pub(crate) struct Planner<'a> {
    cluster: &'a Cluster,
    failures: u32,
    effort: Effort,
    portfolio: Portfolio,
    /// The portfolio for hosts that a spare can stand in for; `None`: nothing needs more to restart
    /// than to run, so it is no other.
    to_stand_in: Option<Portfolio>,
    /// Spares that dominate all others: keeping them empty costs nothing.
    spares: Option<Vec<HostIndex>>,
    /// Spares that suffice, where none dominate all others.
    cover: Option<Vec<HostIndex>>,
}

impl<'a> Planner<'a> {
    pub(crate) fn of(cluster: &'a Cluster, failures: u32, effort: Effort) -> Planner<'a> {
        let failures_at_once = failures as usize;
        // Who must not share a site may find none in the site of the spare; who shares one leaves it when all of
        // it fails, which may be the spares.
        let are_apart = cluster.has_hard_place_exclusion();
        let has_theorem = !are_apart && !cluster.has_refuges();
        let spares = has_theorem
            .then(|| dominating_spares(cluster, failures_at_once))
            .flatten();
        let cover = match spares {
            None if has_theorem => covering_spares(cluster, failures_at_once),
            _ => None,
        };
        Planner {
            cluster,
            failures,
            effort,
            portfolio: Portfolio::of(cluster, Need::Running),
            to_stand_in: cluster
                .some_need_more_to_restart()
                .then(|| Portfolio::of(cluster, Need::Most)),
            spares,
            cover,
        }
    }

    /// What packs units such that an empty spare can stand in for each of their hosts.
    fn for_spares(&self) -> &Portfolio {
        self.to_stand_in.as_ref().unwrap_or(&self.portfolio)
    }

    /// Spreads the lots over all hosts, or over all but the spares; only if that survives.
    fn spread(&self, lots: &[Batch]) -> Option<Arrangement> {
        let (rooms, bound, lots) = self.bound_first(lots, true)?;
        let with_bound = |mut packing: Packing| {
            packing.puts.extend(&bound);
            packing
        };
        let everywhere = self.portfolio.spread(&rooms, &lots).map(with_bound);
        if let Some(packing) = everywhere.filter(|packing| self.survives(packing)) {
            return Some(Arrangement {
                packing,
                spares: Vec::new(),
                by_theorem: false,
            });
        }
        let spares = self.spares.clone()?;
        Some(Arrangement {
            packing: self
                .for_spares()
                .spread(&rooms.without(&spares), &lots)
                .map(with_bound)?,
            spares,
            by_theorem: true,
        })
    }

    /// Any arrangement that survives.
    pub(crate) fn exists(&self, lots: &[Batch]) -> Option<Arrangement> {
        let with_rules = self.exists_under(lots, true);
        let found = match with_rules {
            None if !self.cluster.exclusion_is_hard => self.exists_under(lots, false),
            found => found,
        };
        found.or_else(|| {
            // Nearly everything fits: the rest may find room once that is collected.
            let size = |lot: &Batch| self.cluster.kind(lot.kind).most.demand;
            let most_frequent = lots.iter().max_by_key(|lot| (lot.count, size(lot)))?;
            let most = self.most(lots, most_frequent.kind)?;
            (most.missing == 0).then_some(most.arrangement)
        })
    }

    /// The rooms beside the units that are bound to their hosts, where these are, and the
    /// other lots; `None`: their hosts have no room for them, or they must not meet there.
    fn bound_first(
        &self,
        lots: &[Batch],
        obey_exclusions: bool,
    ) -> Option<(Rooms<'a>, Vec<Assignment>, Vec<Batch>)> {
        let mut rooms = Rooms::empty(self.cluster, obey_exclusions);
        let mut bound = Vec::new();
        let mut others = Vec::new();
        for lot in lots {
            let Batch { kind, count } = *lot;
            let Some(host) = self.cluster.bound_to(kind) else {
                others.push(*lot);
                continue;
            };
            let claim = &self.cluster.kind(kind).running;
            if rooms.takes(claim, host, count) < count {
                return None;
            }
            rooms.put(claim, host, count);
            bound.push(Assignment { kind, host, count });
        }
        Some((rooms, bound, others))
    }

    /// How many more units of a kind an arrangement has room for, where that follows from
    /// the spare-host theorem without a test.
    pub(crate) fn room_left(&self, arrangement: &Arrangement, kind: KindIndex) -> u32 {
        if !arrangement.by_theorem {
            return 0;
        }
        let mut rooms = Rooms::empty(self.cluster, false);
        for put in &arrangement.packing.puts {
            rooms.put(&self.cluster.kind(put.kind).most, put.host, put.count);
        }
        let claim = &self.cluster.kind(kind).most;
        rooms
            .without(&arrangement.spares)
            .open_hosts()
            .map(|host| rooms.takes(claim, host, 1_000_000))
            .sum()
    }

    fn exists_under(&self, lots: &[Batch], obey_exclusions: bool) -> Option<Arrangement> {
        let (rooms, bound, lots) = self.bound_first(lots, obey_exclusions)?;
        let lots = &lots[..];
        let with_bound = |mut packing: Packing| {
            packing.puts.extend(&bound);
            packing
        };
        if let Some(spares) = &self.spares {
            // The theorem: what fits on the other hosts survives. No test is needed.
            let rooms = rooms.without(spares);
            let portfolio = self.for_spares();
            let packing = portfolio
                .pack(&rooms, lots)
                .or_else(|| pack_divided(portfolio, &rooms, lots, false))
                .or_else(|| pack_divided(portfolio, &rooms, lots, true));
            if let Some(packing) = packing {
                return Some(Arrangement {
                    packing: with_bound(packing),
                    spares: spares.clone(),
                    by_theorem: true,
                });
            }
            // If everything restarts, the theorem says that nothing else can survive either.
            let bound_stay = bound.iter().all(|put| {
                let kind = self.cluster.kind(put.kind);
                kind.running.demand == kind.kept.demand
            });
            if bound_stay && self.all_restart(lots) {
                return None;
            }
        }
        if let Some(cover) = &self.cover {
            let rooms = rooms.without(cover);
            let packing = pack_divided(self.for_spares(), &rooms, lots, true)
                .or_else(|| self.for_spares().pack(&rooms, lots));
            if let Some(packing) = packing {
                return Some(Arrangement {
                    packing: with_bound(packing),
                    spares: cover.clone(),
                    by_theorem: true,
                });
            }
        }
        let keep_empty = self.promising_spares();
        let divided = pack_divided(&self.portfolio, &rooms, lots, true)
            .map(with_bound)
            .filter(|packing| self.survives(packing))
            .map(|packing| Arrangement {
                packing,
                spares: Vec::new(),
                by_theorem: false,
            });
        if divided.is_some() {
            return divided;
        }
        let kept = keep_empty.into_iter().find_map(|spares| {
            let rooms = rooms.without(&spares);
            let packing = pack_divided(&self.portfolio, &rooms, lots, true)
                .or_else(|| self.portfolio.pack(&rooms, lots))
                .map(with_bound)?;
            self.survives(&packing).then_some(Arrangement {
                packing,
                spares,
                by_theorem: false,
            })
        });
        kept.or_else(|| {
            let spread = self.portfolio.spread(&rooms, lots).map(with_bound);
            let packing = match spread {
                Some(packing) if self.survives(&packing) => packing,
                failed => self
                    .portfolio
                    .pack(&rooms, lots)
                    .map(with_bound)
                    .filter(|tight| failed.as_ref() != Some(tight) && self.survives(tight))?,
            };
            Some(Arrangement {
                packing,
                spares: Vec::new(),
                by_theorem: false,
            })
        })
    }

    fn all_restart(&self, lots: &[Batch]) -> bool {
        let running = |lot: &Batch| self.cluster.kind(lot.kind).running.demand;
        let least = |lot: &Batch| self.cluster.kind(lot.kind).least.demand;
        let most = |lot: &Batch| self.cluster.kind(lot.kind).most.demand;
        lots.iter()
            .all(|lot| running(lot) == least(lot) && least(lot) == most(lot))
    }

    fn survives(&self, packing: &Packing) -> bool {
        let situation = PlacementState::of_puts(self.cluster, packing.puts.iter().copied());
        survival::survives(&situation, self.failures, self.effort) == Verdict::Survives
    }

    /// Sets of k failures worth keeping empty.
    fn promising_spares(&self) -> Vec<Vec<HostIndex>> {
        let mut sets = typical_losses(self.cluster, self.failures as usize);
        sets.truncate(MAX_KEPT_EMPTY);
        sets
    }
}

#[cfg(test)]
mod tests {
    use super::sample::cluster;
    use super::{Answer, pass};
    use crate::cluster::{HostIndex, Placement, Planned};

    /// Two VMs of 6 GiB on one host of 10: no such placement is shown as one that survives.
    #[test]
    fn what_does_not_pass_the_check_is_withheld() {
        let cluster = cluster(&[(2, 10, 8)], &[(2, 6, 1)], (1, 1));
        let placed = |hosts: [u32; 2]| {
            Answer::Placed(Planned {
                placement: Placement(hosts.map(|host| Some(HostIndex(host))).to_vec()),
                spares: Vec::new(),
                by_theorem: false,
            })
        };
        let (apart, nothing) = pass(&cluster, 1, placed([0, 1]));
        assert_eq!((apart, nothing), (placed([0, 1]), None));
        let (withheld, violation) = pass(&cluster, 1, placed([1, 1]));
        assert_eq!(withheld, Answer::Undecided);
        assert!(violation.is_some());
    }
}
