//! Reduces an infeasibility reason to a weight (points) for each VM and a bound for each host.
//!
//! Invariant: the VMs have more points in total than the sum of the host bounds, so no placement
//! exists. Sums and counts are special cases, in which a VM's points are its demand, or 1 for each
//! member of a group.

use headroom_solver::cluster::{HostIndex, KindIndex};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::prices::{BoundReason, PriceProof, Row};

use super::formula::Formula;

/// The points of the VMs that must run, and the bounds on the hosts.
pub(super) struct Certificate {
    /// The points of a VM of each kind of the formula.
    pub(super) points: Vec<i128>,
    /// The value of one point in the weighted sums of [`BoundReason::Rows`].
    pub(super) point_scale: i128,
    /// The bound of each host, in the formula's order.
    pub(super) bounds: Vec<HostBound>,
}

/// An upper bound on the points that fit on a host, with its justification.
pub(super) struct HostBound {
    pub(super) max_points: i128,
    pub(super) reason: BoundReason,
}

impl HostBound {
    /// The bound of a host on which no VM with points fits.
    fn zero() -> HostBound {
        HostBound { max_points: 0, reason: BoundReason::Rows(Vec::new()) }
    }

    /// A bound that follows directly from one inequality.
    fn from_row(row: Row, max_points: i128) -> HostBound {
        HostBound { max_points, reason: BoundReason::Rows(vec![(row, 1)]) }
    }
}

/// The certificate for a reason. `None` if the reason comes from a search that yields no points.
pub(super) fn certificate(formula: &Formula, reason: &Reason) -> Option<Certificate> {
    let instance = &formula.instance;
    let points = |points_of: &dyn Fn(KindIndex) -> i128| -> Vec<i128> {
        formula.kinds.iter().map(|demand| points_of(demand.kind)).collect()
    };
    let per_host = |bound: &dyn Fn(usize) -> HostBound| -> Vec<HostBound> {
        (0..formula.hosts.len()).map(bound).collect()
    };
    Some(match reason {
        Reason::FitsNowhere { kind, .. } => Certificate {
            points: points(&|other| i128::from(other == *kind)),
            point_scale: 1,
            bounds: per_host(&|_| HostBound::zero()),
        },
        Reason::Sum { dimension, hosts, .. } => {
            let is_in_set = |host: HostIndex| {
                hosts.is_none_or(|set| instance.cluster.allowed_sets[set].contains(host))
            };
            let outside: Vec<HostIndex> = instance.cluster.host_indices().collect();
            let outside: Vec<HostIndex> =
                outside.into_iter().filter(|host| !is_in_set(*host)).collect();
            // Only kinds that cannot run outside the host set count against its capacity.
            let is_confined =
                |kind: KindIndex| outside.iter().all(|host| !instance.may_run(kind, *host));
            let needed = |kind: KindIndex| {
                if is_confined(kind) { i128::from(instance.size(kind)[*dimension]) } else { 0 }
            };
            Certificate {
                points: points(&needed),
                point_scale: 1,
                bounds: per_host(&|index| {
                    let encoding = &formula.hosts[index];
                    if is_in_set(encoding.host) {
                        HostBound::from_row(
                            Row::Room(*dimension),
                            i128::from(encoding.capacity[*dimension]),
                        )
                    } else {
                        HostBound::zero()
                    }
                }),
            }
        }
        Reason::Exclusion { group, .. } => Certificate {
            points: points(&|kind| i128::from(instance.groups(kind).contains(group))),
            point_scale: 1,
            bounds: per_host(&|index| {
                let member_fits = formula.hosts[index]
                    .bits
                    .iter()
                    .any(|bit| bit.fits && formula.kinds[bit.kind].groups.contains(group));
                if member_fits {
                    HostBound::from_row(Row::Exclusion(*group), 1)
                } else {
                    HostBound::zero()
                }
            }),
        },
        Reason::Prices(proof) => from_prices(formula, proof)?,
        Reason::Exhausted { .. } | Reason::NoRestart { .. } | Reason::NoPlacement { .. } => {
            return None;
        }
    })
}

/// Converts the solver's price proof. `None` if it does not cover every host.
fn from_prices(formula: &Formula, proof: &PriceProof) -> Option<Certificate> {
    let points = formula.kinds.iter().map(|demand| {
        let priced = proof.kinds.iter().find(|priced| priced.kind == demand.kind);
        priced.map_or(0, |priced| priced.points)
    });
    let bounds = formula.hosts.iter().map(|encoding| {
        let class = proof.classes.iter().find(|class| class.hosts.contains(&encoding.host))?;
        Some(HostBound { max_points: class.most, reason: class.ground.clone() })
    });
    Some(Certificate {
        points: points.collect(),
        point_scale: proof.unit,
        bounds: bounds.collect::<Option<_>>()?,
    })
}
