//! Capacity planning: purchases, moves, growth and costs.
//!
//! Each analysis modifies the plan, validates it again so that every rule still applies, and passes
//! it to [`crate::placement`]. A positive result comes with a placement and a negative one with a
//! proof of infeasibility. Anything else is reported as an interval (see [`Enclosed`]).
//!
//! | Module | Result |
//! |---|---|
//! | [`hosts`] | The hosts to buy, for each class |
//! | `mix` | The cheapest mix of host classes |
//! | [`smallest`] | The least memory of a single additional host |
//! | [`frontier`] | The combinations of two VM sizes that fit |
//! | [`growth`] | The month in which the cluster is full |
//! | [`moves`] | The fewest moves that make the cluster safe |
//! | [`start`] | The best host for a new VM |
//! | [`balance`](mod@balance) | Moves that balance the load |
//! | [`off`](mod@off) | The hosts that can be powered off overnight |
//! | [`worth`](mod@worth) | The yearly cost of tolerating no, one or two failures |
//! | [`next`] | Recommended actions and their results |
//! | `domains` | The fault domains of new hosts |
//! | [`headroom`] | The VMs that can be added with no other change |
//! | [`recommendation`] | Changes, and the verdict after them |
//! | [`judge`] | The verdict for a proposed plan |
//! | [`change`] | Modified plans |
//! | [`enclose`] | The bisection that these analyses share |

pub mod balance;
pub mod change;
mod domains;
pub mod enclose;
pub mod frontier;
mod grown;
pub mod growth;
pub mod headroom;
pub mod hosts;
pub mod judge;
mod mix;
pub mod moves;
pub mod next;
pub mod off;
pub mod recommendation;
pub(crate) mod shared;
pub mod smallest;
pub mod start;
pub mod worth;

pub use change::is_new;
pub use enclose::{At, Enclosed};
pub use frontier::{Frontier, frontier};
pub use growth::{Growth, growth, growth_otherwise};
pub use hosts::{Purchases, hosts_to_buy, purchases};
pub use mix::Mix;
pub use next::{Next, next};
pub use smallest::SmallestHost;
pub use worth::{Worth, worth};

use crate::assess::tested_placement;
use crate::cluster::{Cluster, Planned};
use crate::model::Plan;
use crate::packing::budget;
use crate::placement::{self, Answer};
use crate::settings::{Effort, PolicyInForce};
use crate::survival::{self, ClusterHealth, Health, PlacementState, QuorumAndStorage, Verdict};
use crate::validate;
use enclose::Side;

/// The effort for one of the dozens of changed plans that advice tries. With a long search over all
/// placements, the first few would use up the shared budget.
fn per_trial(effort: Effort) -> Effort {
    Effort {
        joint_steps: effort.joint_steps.min(Effort::THOROUGH.joint_steps),
        ..effort
    }
}

/// A plan that was tried.
#[derive(Debug, Clone, PartialEq)]
pub struct Tried {
    /// The plan in integers.
    pub cluster: Cluster,
    /// Whether a placement survives the failures, with the proof.
    pub answer: Answer,
    /// How many further hosts stand in each fault domain; empty: each fails by itself.
    pub domains: Vec<(String, u32)>,
    /// How many of them stand in each site; empty: there are no two.
    pub sites: Vec<(String, u32)>,
}

impl Tried {
    /// Looks for a placement of a plan that survives any loss of `failures` hosts; nothing if the
    /// plan has errors.
    pub(crate) fn of(plan: &Plan, failures: u32, effort: Effort) -> Option<Tried> {
        Some(Tried::untried(plan, failures)?.searched(failures, effort))
    }

    /// The same, but where quorum or storage is lost in any case, capacity is checked only if that shows
    /// a shortfall immediately.
    pub(crate) fn on_its_ground(plan: &Plan, failures: u32, effort: Effort) -> Option<Tried> {
        const FEW: usize = 16;
        let mut tried = Tried::untried(plan, failures)?;
        if tried.standing().footing() != Health::Lost {
            return Some(tried.searched(failures, effort));
        }
        if tried.cluster.hosts.len() <= FEW {
            tried.answer = placement::plan(&tried.cluster, failures, glance(effort));
        }
        Some(tried)
    }

    fn untried(plan: &Plan, failures: u32) -> Option<Tried> {
        let changed = (PolicyInForce::of(plan).tolerate.value != failures)
            .then(|| change::tolerating(plan, failures));
        Some(Tried {
            cluster: validate::cluster(changed.as_ref().unwrap_or(plan))?,
            answer: Answer::Undecided,
            domains: Vec::new(),
            sites: Vec::new(),
        })
    }

    fn searched(mut self, failures: u32, effort: Effort) -> Tried {
        self.answer = budget::trial(|| placement::plan(&self.cluster, failures, per_trial(effort)));
        if self.answer == Answer::Undecided
            && let Some(planned) = as_it_is(&self.cluster, effort)
        {
            self.answer = Answer::Placed(planned);
        }
        self
    }
}

impl Tried {
    /// Whether the cluster keeps its votes and the data on its hosts when as many fail as it has to survive.
    pub fn standing(&self) -> ClusterHealth {
        with_more_hosts(&self.cluster)
    }

    /// Whether there is space for the disks of all VMs as long as nothing fails.
    pub fn has_room_for_disks(&self) -> bool {
        let data = QuorumAndStorage::of(&self.cluster).data;
        data.is_none_or(|data| data.holds(0))
    }

    /// Whether there is space for the disks of all VMs, and for lost copies that are rebuilt.
    pub fn has_disk_space(&self) -> bool {
        let data = QuorumAndStorage::of(&self.cluster).data;
        data.is_none_or(|data| data.holds(self.cluster.failures))
    }

    /// Whether all VMs have their place, and only their disks do not.
    pub fn lacks_only_disk_space(&self) -> bool {
        matches!(self.answer, Answer::Placed(_))
            && self.standing().footing() != Health::Lost
            && !self.has_disk_space()
    }
}

/// What becomes of votes and data when as many fail as a cluster has to survive, as far as hosts can change it:
/// storage outside them stands where it does.
fn with_more_hosts(cluster: &Cluster) -> ClusterHealth {
    let mut ground = QuorumAndStorage::of(cluster);
    if let Some(data) = &mut ground.data {
        data.pools.retain(|pool| !pool.is_outside());
    }
    ground.after(cluster.failures)
}

/// Small numbers of hosts are too few, by capacity, quorum, storage or a platform limit, and large ones enough.
fn side(tried: &Tried) -> Side {
    match tried.answer {
        Answer::Impossible(_) => Side::Below,
        _ if tried.standing().footing() == Health::Lost => Side::Below,
        _ if !tried.has_disk_space() || tried.cluster.exceeded_limit().is_some() => Side::Below,
        Answer::Placed(_) => Side::Above,
        Answer::Undecided => Side::Open,
    }
}

/// The placement of today, completed where it is silent, if that is good enough.
fn as_it_is(cluster: &Cluster, effort: Effort) -> Option<Planned> {
    let placement = tested_placement(cluster, &Answer::Undecided).placement;
    let situation = PlacementState::new(cluster, &placement);
    let survives = survival::survives(&situation, cluster.failures, effort);
    let is_proved = survives == Verdict::Survives && situation.is_legal();
    is_proved.then(|| Planned {
        placement: placement.clone(),
        spares: Vec::new(),
        by_theorem: false,
    })
}

/// The least effort that gives a useful result.
fn glance(effort: Effort) -> Effort {
    Effort {
        joint_steps: 0,
        steps: effort.steps.min(500),
        ..quick(effort)
    }
}

/// Effort with fewer steps, for what is asked often.
fn quick(effort: Effort) -> Effort {
    Effort {
        rounds: 0,
        samples: false,
        steps: effort.steps.min(Effort::INTERACTIVE.steps),
        joint_steps: effort.joint_steps.min(Effort::INTERACTIVE.joint_steps),
        ..effort
    }
}
