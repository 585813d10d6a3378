//! Splits anti-affinity groups that have more members than there are hosts, domains or sites.
//!
//! A soft rule lets such members share a location. To spread them as far as possible, the group is
//! dealt round-robin into subgroups.
//!
//! Invariant: no subgroup has more members than there are locations in service, and hard groups are
//! never split.

use std::collections::BTreeSet;

use headroom_model::base::sorting::{inserted, sort_by};

use super::{Cluster, HostIndex, Kind, KindIndex, UnitIndex, find_or_push};

impl Cluster {
    /// Returns a copy in which each oversized soft group is split into several, or `None` if there
    /// is no such group.
    pub(crate) fn with_divided_groups(&self) -> Option<Cluster> {
        if self.exclusion_is_hard || self.exclusion_groups.is_empty() {
            return None;
        }
        let mut members: Vec<Vec<UnitIndex>> = vec![Vec::new(); self.exclusion_groups.len()];
        for unit in self.unit_indices() {
            for group in &self.kind_of(unit).running.exclusions {
                members[*group as usize].push(unit);
            }
        }
        let mut divided = None;
        for (group, units) in (0..).zip(members).filter(|(group, _)| !self.is_hard(*group)) {
            let locations = self.hosts_in_service().map(|host| self.group_location(group, host));
            let locations: BTreeSet<HostIndex> = inserted(locations);
            if units.len() > locations.len() && !locations.is_empty() {
                let parts = units.len().div_ceil(locations.len());
                divided.get_or_insert_with(|| self.clone()).split_group(group, &units, parts);
            }
        }
        divided
    }

    /// Deals the `units` of a group round-robin into `parts` subgroups. The first subgroup keeps
    /// the original group index.
    fn split_group(&mut self, group: u32, units: &[UnitIndex], parts: usize) {
        let first_new_group = self.exclusion_groups.len() as u32;
        let template = self.exclusion_groups[group as usize].clone();
        self.exclusion_groups.extend(vec![template; parts - 1]);
        for (index, unit) in units.iter().enumerate().filter(|(index, _)| index % parts > 0) {
            let subgroup = first_new_group + (index % parts) as u32 - 1;
            let kind = with_group_replaced(self.kind_of(*unit).clone(), group, subgroup);
            self.units[*unit].kind = KindIndex(find_or_push(&mut self.kinds, kind) as u32);
        }
    }
}

/// Replaces `group` with `subgroup` in every claim of `kind`.
fn with_group_replaced(mut kind: Kind, group: u32, subgroup: u32) -> Kind {
    let claims =
        [&mut kind.running, &mut kind.restart, &mut kind.kept, &mut kind.least, &mut kind.most];
    for claim in claims {
        for entry in claim.exclusions.iter_mut().filter(|entry| **entry == group) {
            *entry = subgroup;
        }
        sort_by(&mut claim.exclusions, Ord::cmp);
    }
    kind
}
