//! The table of a proof by points: what each VM is worth, and what each host can hold.

use super::blocks::{Block, Table};
use super::reason::whole;
use crate::base::words::{counted, list};
use crate::cluster::{Cluster, Dimension};
use crate::packing::Need;
use crate::packing::bounds::Reason;
use crate::packing::prices::{Ground, PriceProof};
use crate::placement::Refutation;
use crate::report::words::exact_memory;
use crate::units::{Memory, count};

/// A proof by points as two tables of text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PointTable {
    /// A row a size of VM: memory, vCPUs, number, points each, points in all.
    pub vms: Vec<[String; 5]>,
    /// A row a class of hosts: names, number, most points one can hold, points in all.
    pub hosts: Vec<[String; 4]>,
    /// What the two totals are.
    pub totals: String,
    /// Why no host can hold more.
    pub ground: String,
}

/// Most rows of a table of points beside other answers.
pub const FEW_ROWS: usize = 20;

/// Why VMs find no room to restart, as tables with a greatest number of rows; empty: it is no proof by points.
pub fn restart_proof(cluster: &Cluster, reason: &Reason, most_rows: usize) -> Vec<Block> {
    tables(cluster, reason, Need::Restart, most_rows)
}

/// Why no placement survives a loss, likewise.
pub fn refutation_proof(cluster: &Cluster, why: &Refutation, most_rows: usize) -> Vec<Block> {
    tables(cluster, &why.reason, why.need(), most_rows)
}

fn tables(cluster: &Cluster, reason: &Reason, need: Need, most_rows: usize) -> Vec<Block> {
    let Some(points) = point_table(cluster, reason, need) else {
        return Vec::new();
    };
    let of_vms = ["Memory", "vCPUs", "Number", "Points each", "Points in all"];
    let of_hosts = ["Hosts", "Number", "Points each", "Points in all"];
    let more = |all: usize, one: &str, many: &str| {
        let rest = all.checked_sub(most_rows).filter(|rest| *rest > 0)?;
        let rest = counted(rest as u64, one, many);
        Some(Block::Note(format!("And {rest}.")))
    };
    let more_vms = more(points.vms.len(), "more size", "more sizes");
    let more_hosts = more(
        points.hosts.len(),
        "more kind of host",
        "more kinds of host",
    );
    let vms = points.vms.into_iter().take(most_rows).map(Vec::from);
    let hosts = points.hosts.into_iter().take(most_rows).map(Vec::from);
    let most = "Most points that the hosts can hold";
    let mut blocks = vec![Block::Table(Table::new("Points of the VMs", of_vms, vms))];
    blocks.extend(more_vms);
    blocks.push(Block::Table(Table::new(most, of_hosts, hosts)));
    blocks.extend(more_hosts);
    blocks.push(Block::Note(format!("{} {}", points.totals, points.ground)));
    vec![Block::details("The proof as a table", blocks)]
}

/// The table of a reason, if it is a proof by points; `need` says which claim counts.
pub fn point_table(cluster: &Cluster, reason: &Reason, need: Need) -> Option<PointTable> {
    match reason {
        Reason::Prices(proof) => Some(table(cluster, proof, need)),
        _ => None,
    }
}

fn table(cluster: &Cluster, proof: &PriceProof, need: Need) -> PointTable {
    let vms = proof.kinds.iter().map(|priced| {
        let demand = &need.of(cluster.kind(priced.kind)).demand;
        [
            exact_memory(Memory::from_kib(demand[Dimension::Memory].max(0) as u64)),
            Dimension::Vcpus.show(demand[Dimension::Vcpus]),
            count(priced.count.into()),
            whole(priced.points),
            whole(priced.points * i128::from(priced.count)),
        ]
    });
    let hosts = proof.classes.iter().map(|class| {
        let names = class.hosts.iter().map(|host| cluster.host_name(*host));
        [
            list(names, 3),
            count(class.hosts.len() as u64),
            whole(class.most),
            whole(class.most * class.hosts.len() as i128),
        ]
    });
    let searched = proof
        .classes
        .iter()
        .any(|class| class.ground == Ground::Search);
    PointTable {
        vms: vms.collect(),
        hosts: hosts.collect(),
        totals: format!(
            "Needed {}, possible {}.",
            whole(proof.needed),
            whole(proof.possible)
        ),
        ground: if searched {
            "Every filling of such a host was searched: none is worth more."
        } else {
            "The points of a VM are sums of its shares of the host's room, so a full host holds no more."
        }
        .to_owned(),
    }
}
