//! Do all units find room if each goes to one of the next hosts that take it, round and round?
//!
//! Few hosts are compared, or none, so a unit takes some steps where best fit keeps all hosts in order. The
//! emptiest of three is nearly as good as the emptiest of all (Azar et al. 1994, "Balanced Allocations").

use super::{Fit, Lot, Need, Weights};
use crate::cluster::{Claim, HostIndex, Rooms};

/// Whether all of the sorted lots find room, each unit on the emptiest of `choices` hosts. The rooms keep what
/// was put.
pub(crate) fn fit_in_turn(
    rooms: &mut Rooms,
    weights: &Weights,
    lots: &[Lot],
    (need, choices): (Need, usize),
) -> bool {
    let cluster = rooms.cluster();
    let hosts = cluster.hosts.len();
    let mut circle = (0..hosts as u32).cycle().map(HostIndex);
    lots.iter().all(|lot| {
        let claim = need.of(cluster.kind(lot.kind));
        let mut left = lot.count;
        while left > 0 {
            let round = circle.by_ref().take(hosts);
            let mut taking = round.filter(|host| rooms.accepts(claim, *host));
            let chosen = match choices {
                1 => taking.next().map(|at| (at, rooms.takes(claim, at, left))),
                _ => emptiest(rooms, weights, claim, taking.take(choices)).map(|at| (at, 1)),
            };
            let Some((host, count)) = chosen else {
                return false;
            };
            rooms.put(claim, host, count);
            left -= count;
        }
        true
    })
}

fn emptiest(
    rooms: &Rooms,
    weights: &Weights,
    claim: &Claim,
    hosts: impl Iterator<Item = HostIndex>,
) -> Option<HostIndex> {
    let scored = hosts.map(|host| {
        let capacity = &rooms.cluster().host(host).capacity;
        let score = weights.score(Fit::Worst, &claim.demand, rooms.free(host), capacity);
        (score, host)
    });
    let best = scored.max_by(|one, other| one.0.total_cmp(&other.0));
    best.map(|(_, host)| host)
}
