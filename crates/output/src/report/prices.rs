//! The JSON form of a weighted-sum proof that VMs do not fit.
//!
//! [`crate::packing::prices`] describes how another program can check it. Multipliers are strings, because they
//! exceed JavaScript's exact integers.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_solver::cluster::{Cluster, UnitIndex};
use headroom_solver::packing::prices::{BoundReason, PriceProof, PricedClass, PricedKind, Row};
use serde::Serialize;

use super::amount::{Amount, example_vm, group_name, host_names};
use super::number::Number;

/// VMs of equal size and rules.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PricedSize {
    /// One of them. `None` stands for the VM size in which headroom is counted.
    pub vm: Option<String>,
    /// How many.
    pub count: u32,
    /// Points of each.
    pub points: Number,
}

/// Hosts with equal capacity and permissions.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PricedHosts {
    /// The hosts.
    pub hosts: Vec<String>,
    /// The most points that each can hold.
    pub most_points: Number,
    /// The proof of that limit. `None` if every packing of such a host was searched.
    pub rows: Option<Vec<PriceRow>>,
}

/// A sum of weights that no host of the class can exceed.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind")]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum PriceRow {
    /// The capacity in a dimension.
    Room { room: Amount, multiplier: String },
    /// How many large units fit.
    Count { room: Amount, q: i64, multiplier: String },
    /// Members of an anti-affinity group.
    Exclusion { anti_affinity: String, multiplier: String },
}

/// The weight, in points, of each kind of VM. Example VMs are taken from the `preferred` units if
/// possible.
pub(super) fn sizes(
    cluster: &Cluster,
    proof: &PriceProof,
    preferred: &[UnitIndex],
) -> Vec<PricedSize> {
    let convert = |kind: &PricedKind| PricedSize {
        vm: example_vm(cluster, kind.kind, preferred),
        count: kind.count,
        points: Number::points(kind.points),
    };
    proof.kinds.iter().map(convert).collect()
}

/// The maximum points that fit on a host of each class, with the constraints that prove it.
pub(super) fn host_classes(cluster: &Cluster, proof: &PriceProof) -> Vec<PricedHosts> {
    let rows = |class: &PricedClass| match &class.ground {
        BoundReason::Search => None,
        BoundReason::Rows(rows) => Some(
            rows.iter()
                .map(|(row, multiplier)| price_row(cluster, class, *row, multiplier.to_string()))
                .collect(),
        ),
    };
    let convert = |class: &PricedClass| PricedHosts {
        hosts: host_names(cluster, class.hosts.iter().copied()),
        most_points: Number::points(class.most),
        rows: rows(class),
    };
    proof.classes.iter().map(convert).collect()
}

fn price_row(cluster: &Cluster, class: &PricedClass, row: Row, multiplier: String) -> PriceRow {
    match row {
        Row::Room(dimension) => {
            PriceRow::Room { room: Amount::new(dimension, class.room[dimension]), multiplier }
        }
        Row::Count(dimension, q) => {
            PriceRow::Count { room: Amount::new(dimension, class.room[dimension]), q, multiplier }
        }
        Row::Exclusion(group) => {
            PriceRow::Exclusion { anti_affinity: group_name(cluster, group), multiplier }
        }
    }
}
