//! Renders a proof by points as tables.
//!
//! Such a proof assigns each VM a weight (its *points*) according to its size, and bounds the
//! points that fit on each host. The VMs cannot fit if their total exceeds the sum of these bounds.

use headroom_model::base::words::list;
use headroom_model::units::{Memory, count};
use headroom_solver::cluster::{Cluster, Dimension};
use headroom_solver::packing::Need;
use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::prices::{BoundReason, PriceProof};
use headroom_solver::placement::Refutation;

use super::blocks::{Block, Table};
use super::reason::format_points;
use crate::report::truncation::truncation_note;
use crate::report::words::exact_memory;

/// A proof by points as two tables of text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PointTable {
    /// A row for each VM size: memory, vCPUs, count, points each, total points.
    pub vms: Vec<[String; 5]>,
    /// A row for each host class: names, count, maximum points each, total points.
    pub hosts: Vec<[String; 4]>,
    /// Compares the two totals.
    pub totals: String,
    /// Why no host can exceed its maximum.
    pub ground: String,
}

/// Maximum number of rows in a table of points within a larger report.
pub const MAX_PROOF_ROWS: usize = 20;

/// The proof that VMs cannot restart, as tables of at most `max_rows` rows. Empty unless it is a
/// proof by points.
pub fn restart_proof(cluster: &Cluster, reason: &Reason, max_rows: usize) -> Vec<Block> {
    proof_blocks(cluster, reason, Need::Restart, max_rows)
}

/// Like [`restart_proof`], for the proof that no placement survives a failure.
pub fn refutation_proof(cluster: &Cluster, refutation: &Refutation, max_rows: usize) -> Vec<Block> {
    proof_blocks(cluster, &refutation.reason, refutation.need(), max_rows)
}

fn proof_blocks(cluster: &Cluster, reason: &Reason, need: Need, max_rows: usize) -> Vec<Block> {
    let Some(points) = point_table(cluster, reason, need) else {
        return Vec::new();
    };
    let vm_headers = ["Memory", "vCPUs", "Count", "Points each", "Total points"];
    let host_headers = ["Hosts", "Count", "Points each", "Total points"];

    let more_vms = truncation_note(points.vms.len(), max_rows, "more size", "more sizes");
    let more_hosts =
        truncation_note(points.hosts.len(), max_rows, "more host type", "more host types");
    let vms = points.vms.into_iter().take(max_rows).map(Vec::from);
    let hosts = points.hosts.into_iter().take(max_rows).map(Vec::from);
    let host_caption = "Maximum points per host";
    let mut blocks =
        vec![Block::Table(Table::new("Points per VM, weighted by size", vm_headers, vms))];
    blocks.extend(more_vms);
    blocks.push(Block::Table(Table::new(host_caption, host_headers, hosts)));
    blocks.extend(more_hosts);
    blocks.push(Block::Note(format!("{} {}", points.totals, points.ground)));
    vec![Block::details("Proof", blocks)]
}

/// The tables of a proof by points. `need` selects the running or the restart demand.
pub fn point_table(cluster: &Cluster, reason: &Reason, need: Need) -> Option<PointTable> {
    match reason {
        Reason::Prices(proof) => Some(table(cluster, proof, need)),
        _ => None,
    }
}

fn table(cluster: &Cluster, proof: &PriceProof, need: Need) -> PointTable {
    let vms = proof.kinds.iter().map(|priced| {
        let demand = &need.claim(cluster.kind(priced.kind)).demand;
        [
            exact_memory(Memory::from_kib(demand[Dimension::Memory].max(0) as u64)),
            Dimension::Vcpus.show(demand[Dimension::Vcpus]),
            count(priced.count.into()),
            format_points(priced.points),
            format_points(priced.points * i128::from(priced.count)),
        ]
    });
    let hosts = proof.classes.iter().map(|class| {
        let names = class.hosts.iter().map(|host| cluster.host_label(*host));
        [
            list(names, 3),
            count(class.hosts.len() as u64),
            format_points(class.most),
            format_points(class.most * class.hosts.len() as i128),
        ]
    });
    let used_search = proof.classes.iter().any(|class| class.ground == BoundReason::Search);
    PointTable {
        vms: vms.collect(),
        hosts: hosts.collect(),
        totals: format!(
            "The VMs total {} points, but at most {} fit on the hosts.",
            format_points(proof.needed),
            format_points(proof.possible)
        ),
        ground: if used_search {
            "An exhaustive search found each host's maximum."
        } else {
            "A VM's points are the sum of its shares of a host's capacity, so no \
             host can exceed its maximum."
        }
        .to_owned(),
    }
}
