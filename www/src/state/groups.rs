//! Bulk operations on the rows of the host and VM tables.

use headroom_model::base::sorting::{inserted, sort_by_key};
use std::collections::BTreeSet;

use headroom_model::model::Plan;
use headroom_model::settings::HasSettings;
use headroom_model::settings::value::Value;

use super::{Field, Path};

/// Selects the host table or the VM table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TableKind {
    /// Each row is a host or a group of identical hosts.
    Hosts,
    /// Each row is a VM or a group of identical VMs.
    Vms,
}

impl TableKind {
    /// The paths of the editable columns.
    pub fn columns(self) -> [Path; 4] {
        match self {
            TableKind::Hosts => {
                ["hosts[].name", "hosts[].count", "hosts[].memoryMib", "hosts[].cores"]
            }
            TableKind::Vms => ["vms[].name", "vms[].count", super::VM_MEMORY, "vms[].vcpus"],
        }
    }

    /// The other table.
    pub fn other(self) -> TableKind {
        match self {
            TableKind::Hosts => TableKind::Vms,
            TableKind::Vms => TableKind::Hosts,
        }
    }

    /// The number of rows.
    pub fn len(self, plan: &Plan) -> usize {
        match self {
            TableKind::Hosts => plan.hosts.len(),
            TableKind::Vms => plan.vms.len(),
        }
    }

    /// An input of a row.
    pub fn field(self, index: usize, path: Path) -> Field {
        match self {
            TableKind::Hosts => Field::Host(index, path),
            TableKind::Vms => Field::Vm(index, path),
        }
    }

    /// Sorts the indices of rows by a column, in ascending order.
    pub fn sort(self, plan: &Plan, rows: &mut [usize], path: Path) {
        match self {
            TableKind::Hosts => sort_rows(plan, &plan.hosts, rows, path),
            TableKind::Vms => sort_rows(plan, &plan.vms, rows, path),
        }
    }

    /// Inserts the rows of `other` below row `index`, or at the end if it is out of range. Existing
    /// rows with the same names are removed.
    pub fn insert(self, plan: &mut Plan, index: usize, other: &Plan) {
        match self {
            TableKind::Hosts => {
                insert_rows(&mut plan.hosts, index, &other.hosts, |host| &host.name)
            }
            TableKind::Vms => {
                insert_rows(&mut plan.vms, index, &other.vms, |vm| &vm.name);
                // The new VMs refer to their rules by name.
                for rule in &other.rules {
                    if plan.rules.iter().all(|existing| existing.name != rule.name) {
                        plan.rules.push(rule.clone());
                    }
                }
            }
        }
    }
}

fn insert_rows<T: Clone>(
    rows: &mut Vec<T>,
    index: usize,
    new_rows: &[T],
    name: impl Fn(&T) -> &str,
) {
    let names: BTreeSet<&str> = inserted(new_rows.iter().map(&name));
    let is_replaced = |row: &T| names.contains(name(row));
    let position =
        rows.iter().take(index.saturating_add(1)).filter(|row| !is_replaced(row)).count();
    rows.retain(|row| !is_replaced(row));
    rows.splice(position..position, new_rows.iter().cloned());
}

fn sort_rows<T: HasSettings>(plan: &Plan, groups: &[T], rows: &mut [usize], path: Path) {
    let Some(setting) = T::fields().find(|setting| setting.path == path) else {
        return;
    };
    let key = |group: &T| match setting.effective(group, plan).value {
        Value::Number(number) => (number, String::new()),
        Value::Text(text) => (0, text.to_lowercase()),
        Value::None | Value::Names(_) | Value::Disks(_) | Value::Ports(_) => (0, String::new()),
    };
    let keys = Vec::from_iter(groups.iter().map(key));
    sort_by_key(rows, |row| &keys[*row]);
}

/// Splits tab-separated text from a spreadsheet into rows of cells. Returns `None` unless there are
/// multiple cells.
pub fn parse_cells(text: &str) -> Option<Vec<Vec<String>>> {
    let lines = text.trim_end_matches(['\r', '\n']).lines();
    let cells: Vec<Vec<String>> =
        lines.map(|line| line.split('\t').map(|cell| cell.trim().to_owned()).collect()).collect();
    let is_range = cells.len() > 1 || cells.first().is_some_and(|line| line.len() > 1);
    is_range.then_some(cells)
}

#[cfg(test)]
mod tests {
    use super::{TableKind, parse_cells};
    use crate::state::Paste;
    use headroom_model::model::{Plan, PlatformId};

    fn paste_vms(text: &str) -> Result<Plan, String> {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        let cells = parse_cells(text).expect("a range");
        let paste =
            Paste { table: TableKind::Vms, rows: Vec::new(), is_filtered: false, column: 0, cells };
        crate::state::Edit::Paste(paste).apply(&mut plan).map(|()| plan)
    }

    fn displayed_rows(plan: &Plan) -> Vec<[String; 4]> {
        let row = |index| {
            TableKind::Vms
                .columns()
                .map(|path| TableKind::Vms.field(index, path).display_value(plan).text)
        };
        (0..plan.vms.len()).map(row).collect()
    }

    #[test]
    fn pastes_cell_range() {
        let plan = paste_vms("web\t3\t4\t2\r\ndb\t1\t16 GiB\t8\r\n").expect("VMs");
        assert_eq!(
            displayed_rows(&plan),
            [["web", "3", "4 GiB", "2"], ["db", "1", "16 GiB", "8"]]
                .map(|row| row.map(str::to_owned))
        );
        let invalid = paste_vms("web\t1\nweb\tlots\n");
        assert!(
            invalid.is_err_and(|cause| test_support::wording::mentions(&cause, &["2", "lots"]))
        );
        let surplus = paste_vms("web\t3\t4\t2\t\ndb\t1\t16\t8\tnode7\n");
        assert!(
            surplus.is_err_and(|cause| test_support::wording::mentions(&cause, &["2", "node7"]))
        );
        assert_eq!(parse_cells("web"), None);
    }

    #[test]
    fn inserted_rows_replace_rows_with_the_same_name() {
        let mut plan = paste_vms("a\t1\t4\t2\nb\t1\t4\t2\nc\t1\t4\t2").expect("VMs");
        let other = paste_vms("d\t1\t64\t8\na\t1\t8\t2").expect("VMs");
        TableKind::Vms.insert(&mut plan, 1, &other);
        let names: Vec<&str> = plan.vms.iter().map(|vm| vm.name.as_str()).collect();
        assert_eq!(names, ["b", "d", "a", "c"]);
        assert_eq!(displayed_rows(&plan)[2][2], "8 GiB");
    }

    #[test]
    fn rows_are_sorted_by_name_or_by_size() {
        let plan = paste_vms("b\t1\t8\t2\na\t1\t16\t2\nc\t1\t4\t2").expect("VMs");
        for (path, expected) in [("vms[].name", [1, 0, 2]), (crate::state::VM_MEMORY, [2, 0, 1])] {
            let mut rows = [0, 1, 2];
            TableKind::Vms.sort(&plan, &mut rows, path);
            assert_eq!(rows, expected);
        }
    }
}
