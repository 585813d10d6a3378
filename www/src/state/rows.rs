//! Keeps per-field state with its row when rows are added or removed.

use headroom_model::model::Plan;

use super::{Field, Path};

/// How the rows of a table shift.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RowShift {
    /// A host group was inserted at this position.
    HostInserted(usize),
    /// The host group at this position was removed.
    HostRemoved(usize),
    /// A VM group was inserted at this position.
    VmInserted(usize),
    /// The VM group at this position was removed.
    VmRemoved(usize),
    /// The pool at this position was removed.
    PoolRemoved(usize),
    /// The service at this position was removed.
    ServiceRemoved(usize),
    /// The placement rule at this position was removed.
    RuleRemoved(usize),
}

impl RowShift {
    /// Returns the field with its new row index, or `None` if its row was removed.
    pub fn remap(self, field: Field) -> Option<Field> {
        let host = |index: usize, path: Path| Field::Host(index, path);
        let vm = |index: usize, path: Path| Field::Vm(index, path);
        match (self, field) {
            (RowShift::HostInserted(inserted), Field::Host(index, path)) if index >= inserted => {
                Some(host(index + 1, path))
            }
            (RowShift::HostRemoved(removed), Field::Host(index, _)) if index == removed => None,
            (RowShift::HostRemoved(removed), Field::Host(index, path)) if index > removed => {
                Some(host(index - 1, path))
            }
            (RowShift::VmInserted(inserted), Field::Vm(index, path)) if index >= inserted => {
                Some(vm(index + 1, path))
            }
            (RowShift::VmRemoved(removed), Field::Vm(index, _)) if index == removed => None,
            (RowShift::VmRemoved(removed), Field::Vm(index, path)) if index > removed => {
                Some(vm(index - 1, path))
            }
            (RowShift::PoolRemoved(removed), Field::Pool(index, _)) if index == removed => None,
            (RowShift::PoolRemoved(removed), Field::Pool(index, path)) if index > removed => {
                Some(Field::Pool(index - 1, path))
            }
            (RowShift::ServiceRemoved(removed), Field::Service(index, _)) if index == removed => {
                None
            }
            (RowShift::ServiceRemoved(removed), Field::Service(index, path)) if index > removed => {
                Some(Field::Service(index - 1, path))
            }
            (RowShift::RuleRemoved(removed), Field::Rule(index, _)) if index == removed => None,
            (RowShift::RuleRemoved(removed), Field::Rule(index, path)) if index > removed => {
                Some(Field::Rule(index - 1, path))
            }
            _ => Some(field),
        }
    }
}

/// Maps 1-based host numbers from `before` to `after` by host name.
///
/// A host whose name is missing keeps its number if the host count is unchanged, since it was
/// probably renamed. Otherwise it is dropped.
pub fn remap_host_numbers(hosts: &[u32], before: &Plan, after: &Plan) -> Vec<u32> {
    let is_same_count = before.host_count() == after.host_count();
    let number = |number: &u32| {
        let name = before.host_name(number.checked_sub(1)?)?;
        let by_name = after.host_index(&name).map(|index| index + 1);
        by_name.or_else(|| is_same_count.then_some(*number))
    };
    hosts.iter().filter_map(number).collect()
}

/// Maps a field from `before` to `after`, matching rows like [`remap_host_numbers`]. Returns `None`
/// if its row was removed.
pub fn remap_field(field: Field, before: &Plan, after: &Plan) -> Option<Field> {
    let (index, names): (usize, fn(&Plan) -> Vec<&String>) = match field {
        Field::Host(index, _) => (index, |plan| plan.hosts.iter().map(|row| &row.name).collect()),
        Field::Vm(index, _) => (index, |plan| plan.vms.iter().map(|row| &row.name).collect()),
        Field::Pool(index, _) => (index, |plan| plan.pools.iter().map(|row| &row.name).collect()),
        Field::Service(index, _) => {
            (index, |plan| plan.services.iter().map(|row| &row.name).collect())
        }
        Field::Rule(index, _) => (index, |plan| plan.rules.iter().map(|row| &row.name).collect()),
        Field::Name | Field::Platform | Field::Setting(_) => return Some(field),
    };
    let (before, after) = (names(before), names(after));
    let name = before.get(index)?;
    let is_same_count = before.len() == after.len();
    let index = match after.get(index) {
        Some(candidate) if candidate == name => index,
        _ => match after.iter().position(|other| other == name) {
            Some(index) => index,
            None => is_same_count.then_some(index)?,
        },
    };
    Some(match field {
        Field::Host(_, path) => Field::Host(index, path),
        Field::Vm(_, path) => Field::Vm(index, path),
        Field::Pool(_, path) => Field::Pool(index, path),
        Field::Service(_, path) => Field::Service(index, path),
        Field::Rule(_, path) => Field::Rule(index, path),
        other => other,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use headroom_model::model::{HostGroup, PlatformId};
    use headroom_model::units::Memory;

    #[test]
    fn fields_follow_their_rows() {
        let field = |index| Field::Vm(index, crate::state::VM_MEMORY);
        assert_eq!(RowShift::VmRemoved(1).remap(field(0)), Some(field(0)));
        assert_eq!(RowShift::VmRemoved(1).remap(field(1)), None);
        assert_eq!(RowShift::VmRemoved(1).remap(field(2)), Some(field(1)));
        assert_eq!(RowShift::VmInserted(1).remap(field(1)), Some(field(2)));
        assert_eq!(RowShift::HostRemoved(0).remap(field(1)), Some(field(1)));
        let pool = |index| Field::Pool(index, "pools[].name");
        assert_eq!(RowShift::PoolRemoved(0).remap(pool(1)), Some(pool(0)));
        assert_eq!(RowShift::PoolRemoved(0).remap(pool(0)), None);
    }

    #[test]
    fn hosts_are_matched_by_name_then_by_position() {
        let plan_with_hosts = |names: &[&str]| {
            let mut plan = Plan::empty("", PlatformId::Proxmox);
            let hosts = names.iter();
            plan.hosts = hosts.map(|name| HostGroup::new(name, Memory::from_gib(64), 8)).collect();
            plan
        };
        let before = plan_with_hosts(&["c", "a", "b"]);
        let remap = |names: &[&str]| remap_host_numbers(&[1, 2], &before, &plan_with_hosts(names));
        assert_eq!(remap(&["a", "b", "c"]), [3, 1]);
        assert_eq!(remap(&["a", "b"]), [1]);
        assert_eq!(remap(&["renamed", "a", "b"]), [1, 2]);
    }
}
