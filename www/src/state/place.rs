//! The IDs and default names of plans and fleets.

use std::rc::Rc;

/// Identifies a plan or a fleet within one browser, in hexadecimal digits. A cluster of a fleet has
/// the ID `<fleet ID>-<index>`.
pub type Id = Rc<str>;

/// Builds an ID from the low 40 bits of a random number or a hash.
pub fn id_from(number: u64) -> Id {
    format!("{:010x}", number & 0xff_ffff_ffff).into()
}

/// The ID of a fleet's cluster.
pub fn cluster_id(fleet: &str, index: usize) -> Id {
    format!("{fleet}-{index}").into()
}

/// Splits a cluster ID into its fleet ID and index. Returns `None` for any other ID.
pub fn split_cluster_id(id: &str) -> Option<(&str, usize)> {
    let (fleet, index) = id.split_once('-')?;
    Some((fleet, index.parse().ok()?))
}

/// Whether a text from a file has the form of an ID, so that it can be part of a key and a URL.
pub fn is_id(text: &str) -> bool {
    let owner = split_cluster_id(text).map_or(text, |(fleet, _)| fleet);
    (1..=16).contains(&owner.len()) && owner.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Whether `id` is `owner`, or a cluster of that fleet.
pub fn is_part_of(id: &str, owner: &str) -> bool {
    id == owner || split_cluster_id(id).is_some_and(|(fleet, _)| fleet == owner)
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

/// The IDs of the saved plan and the saved fleet that are open, as they appear in the URL.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Place {
    /// The plan, which may be a cluster.
    pub plan: Option<Id>,
    /// The fleet, unless the ID of the plan already contains it.
    pub fleet: Option<Id>,
}

impl Place {
    /// The ID of the fleet that contains the plan, or else of the fleet that is open separately.
    pub fn fleet_id(&self) -> Option<Id> {
        let cluster = self.plan.as_deref().and_then(split_cluster_id);
        let fleet = cluster.map(|(fleet, _)| fleet.into());
        fleet.or_else(|| self.fleet.clone())
    }
}
