//! The IDs and default names of plans and fleets.

use std::rc::Rc;

/// Identifies a plan or a fleet within one browser. It contains hexadecimal digits, and that of a
/// cluster is its fleet's ID, a hyphen and its index.
pub type Id = Rc<str>;

/// The ID for a random number or a hash.
pub fn id_from(number: u64) -> Id {
    format!("{:010x}", number & 0xff_ffff_ffff).into()
}

/// The ID of a fleet's cluster.
pub fn cluster_id(fleet: &str, index: usize) -> Id {
    format!("{fleet}-{index}").into()
}

/// The fleet and the index of a cluster. Other plans have neither.
pub fn split_cluster_id(id: &str) -> Option<(&str, usize)> {
    let (fleet, index) = id.split_once('-')?;
    Some((fleet, index.parse().ok()?))
}

/// `name`, with a number appended if it is already in use.
pub fn unused_name(name: &str, used: &[String]) -> String {
    let (mut candidate, mut number) = (name.to_owned(), 1);
    while used.contains(&candidate) {
        number += 1;
        candidate = format!("{name} {number}");
    }
    candidate
}

/// The saved plan and the saved fleet that are open together.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Place {
    /// The plan, which may be a cluster.
    pub plan: Option<Id>,
    /// The fleet, unless the ID of the plan already contains it.
    pub fleet: Option<Id>,
}

impl Place {
    /// The fleet of the cluster, or else the one that is open beside the plan.
    pub fn fleet_id(&self) -> Option<Id> {
        let cluster = self.plan.as_deref().and_then(split_cluster_id);
        let fleet = cluster.map(|(fleet, _)| fleet.into());
        fleet.or_else(|| self.fleet.clone())
    }
}
