//! Writes spreadsheet cells into the rows that the host or VM table shows.

use headroom_model::base::Lookup;
use headroom_model::base::size_table::{Role, memory_unit, starts_with_digit};
use headroom_model::base::words::counted;
use headroom_model::edit::references::follow_renames;
use headroom_model::model::{Plan, member_name};

use super::TableKind;

/// The role of each of [`TableKind::columns`]. The first has the names.
const ROLES: [Option<Role>; 4] = [None, Some(Role::Count), Some(Role::Memory), Some(Role::Cpus)];
/// The headers of a column of names.
const NAME_HEADERS: [&str; 5] = ["name", "vm", "vm name", "host", "host name"];

fn headers(text: &str) -> impl Iterator<Item = &str> {
    let first = text.lines().next().unwrap_or_default();
    first.split(['\t', ',', ';']).map(|header| header.trim().trim_matches('"'))
}

/// Lets each row that was read from `text` keep the count of the row that it replaces in `plan`, unless
/// the text has counts or lists the members of that row.
pub fn keep_counts(text: &str, plan: &Plan, read: &mut Plan) {
    if headers(text).any(|header| Role::from_header(header) == Some(Role::Count)) {
        return;
    }
    for old in plan.hosts.iter().filter(|old| old.count > 1) {
        let is_listed =
            read.hosts.iter().any(|new| new.name == member_name(&old.name, old.count, 1));
        for new in read.hosts.iter_mut().filter(|new| !is_listed && new.name == old.name) {
            new.count = old.count;
        }
    }
    for old in plan.vms.iter().filter(|old| old.count > 1) {
        let is_listed = read.vms.iter().any(|new| new.name == member_name(&old.name, old.count, 1));
        for new in read.vms.iter_mut().filter(|new| !is_listed && new.name == old.name) {
            (new.count, new.current_hosts, new.ids) =
                (old.count, old.current_hosts.clone(), old.ids.clone());
        }
    }
}

/// Whether a text has several columns under headers, so that it is read as a file would be.
pub fn is_table_with_headers(text: &str) -> bool {
    let Some((first, rest)) = text.trim_end().split_once('\n') else { return false };
    let headers = || headers(first);
    let has_names = headers().any(|header| NAME_HEADERS.contains(&&*header.to_lowercase()));
    let is_above_numbers = |(column, header): (usize, &str)| {
        let mut cells = rest.lines().map(|line| line.split('\t').nth(column));
        !starts_with_digit(header) && cells.all(|cell| cell.is_some_and(starts_with_digit))
    };
    has_names && headers().count() > 1 && !headers().any(starts_with_digit)
        || text.contains('\t') && first.split('\t').enumerate().any(is_above_numbers)
}

/// Whether a line that starts with a name fits the table's columns, but also a list without counts.
fn may_lack_count(line: &[String]) -> bool {
    let numbers = || line.iter().skip(1).filter(|text| !text.is_empty());
    line.get(1).is_some_and(|count| starts_with_digit(count) && count != "1")
        && numbers().count() < ROLES.len() - 1
        && numbers().skip(1).all(|text| text.ends_with(|last: char| last.is_ascii_digit()))
}

/// Pasted cells, and where they go.
#[derive(Debug, Clone, PartialEq)]
pub struct Paste {
    /// The table with the cursor.
    pub table: TableKind,
    /// The indices of the rows that are shown, from the cursor on.
    pub rows: Vec<usize>,
    /// Whether a search hides rows. Further lines are then refused, and otherwise become new rows.
    pub is_filtered: bool,
    /// The column of the cursor.
    pub column: usize,
    /// The cells of each line.
    pub cells: Vec<Vec<String>>,
}

impl Paste {
    /// Applies the cells to `plan`. The error explains which of them is invalid. `add_row` appends a row to the table.
    pub fn apply(&self, plan: &mut Plan, add_row: fn(&mut Plan)) -> Result<(), String> {
        let (table, columns) = (self.table, self.table.columns());
        let (lines, first_line) = self.lines()?;
        for (number, line) in (first_line..).zip(&lines) {
            if let Some(text) =
                line.iter().skip(columns.len() - self.column).find(|text| !text.is_empty())
            {
                return Err(format!(
                    "The table has no column for “{text}” in line {number}. Copy the rows with their headers."
                ));
            }
        }
        if let Some((number, line)) =
            (first_line..).zip(&lines).find(|(_, line)| self.column == 0 && may_lack_count(line))
        {
            return Err(format!(
                "“{}” in line {number} may be a count or the memory. Paste all four columns, or copy the rows with their headers.",
                line[1]
            ));
        }
        let named = self.named_rows(plan, &lines);
        let hidden =
            named.iter().flatten().find(|row| self.is_filtered && !self.rows.contains(row));
        if let Some(row) = hidden {
            let name = self.name(plan, *row);
            return Err(format!("Another row is named “{name}”. Clear the search to replace it."));
        }
        // Beside rows that are matched by name, another name is a new row and not a rename.
        let is_by_name = named.iter().any(Option::is_some);
        let positions = if is_by_name { &[][..] } else { &self.rows };
        if self.is_filtered && named.iter().filter(|row| row.is_none()).count() > positions.len() {
            return Err(format!(
                "You pasted {}, but the search shows {} for them. Clear the search to add rows.",
                counted(lines.len() as u64, "line", "lines"),
                counted((positions.len() + named.iter().flatten().count()) as u64, "row", "rows"),
            ));
        }
        let mut others = positions.iter().copied();
        let rows = Vec::from_iter(named.iter().map(|named| {
            named.or_else(|| others.next()).unwrap_or_else(|| {
                add_row(plan);
                table.len(plan) - 1
            })
        }));
        // A column is written at once, so that the references follow even if two rows swap names.
        for (offset, path) in columns.into_iter().skip(self.column).enumerate() {
            follow_renames(plan, path, |plan| {
                for ((number, line), row) in (first_line..).zip(&lines).zip(&rows) {
                    let Some(text) = line.get(offset) else { continue };
                    let result = table.field(*row, path).write(plan, text);
                    result.map_err(|cause| format!("Line {number}: {cause}"))?;
                }
                Ok(())
            })?;
        }
        Ok(())
    }

    /// The names in `before` that whole pasted rows have overwritten, so that `after` lacks them.
    pub fn replaced_names(&self, before: &Plan, after: &Plan) -> Vec<String> {
        let has_whole_rows = self.column == 0 && self.cells.iter().any(|line| line.len() > 1);
        let rows = self.rows.iter().take(if has_whole_rows { self.cells.len() } else { 0 });
        let replaced = rows.filter(|row| self.name(before, **row) != self.name(after, **row));
        replaced.map(|row| self.name(before, *row).to_owned()).collect()
    }

    fn name<'a>(&self, plan: &'a Plan, row: usize) -> &'a str {
        match self.table {
            TableKind::Hosts => &plan.hosts[row].name,
            TableKind::Vms => &plan.vms[row].name,
        }
    }

    /// For each line with a name and further cells, the row that already has this name. Writing it into
    /// another row would rename that one, and so move its VMs.
    fn named_rows(&self, plan: &Plan, lines: &[Vec<String>]) -> Vec<Option<usize>> {
        let mut by_name: Lookup<&str, usize> =
            (0..self.table.len(plan)).map(|row| (self.name(plan, row), row)).collect();
        let whole_rows =
            lines.iter().map(|line| line.first().filter(|_| self.column == 0 && line.len() > 1));
        whole_rows.map(|name| by_name.swap_remove(name?.trim())).collect()
    }

    /// The lines without the header of a single column, and the number of the first.
    fn lines(&self) -> Result<(Vec<Vec<String>>, usize), String> {
        let Some(([header], values)) =
            self.cells.split_first().map(|(first, rest)| (&first[..], rest))
        else {
            return Ok((self.cells.clone(), 1));
        };
        let is_header = match self.column {
            0 if NAME_HEADERS.contains(&&*header.to_lowercase()) => true,
            // A host may be named “node”, but not above a number.
            0 if !values.iter().flatten().all(|text| starts_with_digit(text)) => false,
            _ => match Role::from_header(header).filter(|_| !starts_with_digit(header)) {
                Some(role) if Some(role) != ROLES[self.column] => {
                    return Err(format!("The header “{header}” belongs to another column."));
                }
                role => role.is_some(),
            },
        };
        if !is_header {
            return Ok((self.cells.clone(), 1));
        }
        let with_unit = |text: &String| match memory_unit(header) {
            Some(unit) if text.ends_with(|last: char| last.is_ascii_digit()) => {
                format!("{text} {unit}")
            }
            _ => text.clone(),
        };
        Ok((values.iter().map(|line| line.iter().map(with_unit).collect()).collect(), 2))
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::model::{HostGroup, PlatformId, VmGroup};
    use headroom_model::units::Memory;

    use super::*;
    use crate::state::{Edit, parse_cells};

    /// Hosts `a` and `b`, and four VMs of 8 GiB that alternate between them.
    fn cluster() -> Plan {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        plan.hosts = ["a", "b"].map(|name| HostGroup::new(name, Memory::from_gib(64), 8)).into();
        for (name, host) in [("w", "a"), ("x", "b"), ("y", "a"), ("z", "b")] {
            let vm = VmGroup::new(name, Memory::from_gib(8), 2);
            plan.vms.push(VmGroup { current_hosts: vec![host.to_owned()], ..vm });
        }
        plan
    }

    fn paste(table: TableKind, rows: &[usize], column: usize, text: &str) -> Result<Plan, String> {
        let (mut plan, cells) = (cluster(), parse_cells(text).expect("a range"));
        let is_filtered = rows.len() < table.len(&plan);
        Edit::Paste(Paste { table, rows: rows.to_vec(), is_filtered, column, cells })
            .apply(&mut plan)
            .map(|()| plan)
    }

    fn sizes(plan: Result<Plan, String>) -> Vec<f64> {
        plan.expect("a plan").vms.iter().map(|vm| vm.memory.assigned().gib()).collect()
    }

    #[test]
    fn only_whole_rows_with_new_names_replace_others() {
        let replaced = |text: &str| {
            let (table, rows) = (TableKind::Vms, vec![0, 1, 2, 3]);
            let after = paste(table, &rows, 0, text).expect("a plan");
            let cells = parse_cells(text).expect("a range");
            Paste { table, rows, is_filtered: false, column: 0, cells }
                .replaced_names(&cluster(), &after)
        };
        assert_eq!(replaced("p\t1\t4\t2\nq\t1\t4\t2"), ["w", "x"]);
        assert!(replaced("p\t1\t4\t2\nx\t1\t4\t2").is_empty());
        assert!(replaced("p\nq").is_empty());
    }

    #[test]
    fn headers_are_recognized_with_any_separator_and_above_blank_cells() {
        for text in [
            "Machine\tRAM (GB)\nweb\t4\ndb\t16 GB",
            "Name\tMemory\r\nweb\t4\r\ndb\t\r\n",
            "Name,Memory\nweb,4",
            "\"VM\";\"RAM\"\n\"web\";\"1,5\"",
        ] {
            assert!(is_table_with_headers(text), "{text}");
        }
        for text in
            ["web\t3\t4\ndb\t1\t16 GiB", "host\t1\nweb\t2", "web\t4", "Name\nweb", "RAM, GiB\n1,5"]
        {
            assert!(!is_table_with_headers(text), "{text}");
        }
    }

    #[test]
    fn a_row_that_is_pasted_under_headers_keeps_its_count_unless_the_text_has_one() {
        let mut plan = cluster();
        (plan.hosts[0].name, plan.hosts[0].count) = ("node1".to_owned(), 7);
        (plan.vms[0].name, plan.vms[0].count) = ("web1".to_owned(), 16);
        let counts = |text: &str, numbers: &[u32]| {
            let mut read = Plan::empty("", PlatformId::Proxmox);
            for number in numbers {
                read.hosts.push(HostGroup::new(&format!("node{number}"), Memory::from_gib(512), 8));
                read.vms.push(VmGroup::new(&format!("web{number}"), Memory::from_gib(64), 2));
            }
            keep_counts(text, &plan, &mut read);
            [read.hosts[0].count, read.vms[0].count]
        };
        assert_eq!(counts("Name\tMemory", &[1]), [7, 16]);
        assert_eq!(counts("Name\tMemory", &[1, 2]), [1, 1]);
        assert_eq!(counts("Name\tCount\tMemory", &[1]), [1, 1]);
    }

    #[test]
    fn only_the_shown_rows_change() {
        assert_eq!(sizes(paste(TableKind::Vms, &[1, 3], 2, "16\n32")), [8.0, 16.0, 8.0, 32.0]);
        let surplus = paste(TableKind::Vms, &[1, 3], 2, "16\n32\n64");
        assert!(surplus.is_err_and(|cause| test_support::wording::mentions(&cause, &["3", "2"])));
    }

    #[test]
    fn vms_follow_pasted_host_names() {
        for (text, [first, second]) in
            [("p\nq", ["p", "q"]), ("b\na", ["b", "a"]), ("Host\nb\nc\nd", ["b", "c"])]
        {
            let plan = paste(TableKind::Hosts, &[0, 1], 0, text).expect("a plan");
            let hosts = Vec::from_iter(plan.vms.iter().map(|vm| vm.current_hosts[0].as_str()));
            assert_eq!(hosts, [first, second, first, second], "{text}");
        }
        assert!(paste(TableKind::Hosts, &[0, 1], 0, "p\np").is_err());
    }

    #[test]
    fn whole_rows_go_to_the_rows_with_their_names() {
        let plan = paste(TableKind::Hosts, &[0, 1], 0, "b\t1\t128\t8\nc\t1\t32\t8\na\t1\t64\t8");
        let plan = plan.expect("a plan");
        let hosts = Vec::from_iter(plan.hosts.iter().map(|host| (&*host.name, host.memory.gib())));
        assert_eq!(hosts, [("a", 64.0), ("b", 128.0), ("c", 32.0)]);
        assert_eq!(plan.vms, cluster().vms);
        let vms = paste(TableKind::Vms, &[0, 1, 2, 3], 0, "x\t1\t16\t2\nw\t1\t4\t2");
        assert_eq!(sizes(vms), [4.0, 16.0, 8.0, 8.0]);
        let mixed = paste(TableKind::Vms, &[0, 1, 2, 3], 0, "x\t1\t16\t2\nnew\t1\t4\t2");
        assert_eq!(sizes(mixed), [8.0, 16.0, 8.0, 8.0, 4.0]);
    }

    #[test]
    fn a_number_after_a_name_is_a_count_only_if_it_cannot_be_the_memory() {
        for text in ["c\t64\t32", "a\t1\t64\t8\nc\t64\t32\t", "c\t64"] {
            let refused = paste(TableKind::Hosts, &[0, 1], 0, text);
            assert!(refused.is_err_and(|cause| cause.contains("“64”")), "{text}");
        }
        for text in ["a\t2\t64\t8", "a\t2\t64 GiB"] {
            assert_eq!(paste(TableKind::Hosts, &[0, 1], 0, text).expect(text).hosts[0].count, 2);
        }
    }

    #[test]
    fn the_header_of_one_column_gives_its_unit_and_must_match() {
        let all = [0, 1, 2, 3];
        assert_eq!(
            sizes(paste(TableKind::Vms, &all, 2, "RAM (MiB)\n2048\n1 GiB")),
            [2.0, 1.0, 8.0, 8.0]
        );
        for (column, text) in [(2, "vCPUs\n4\n8"), (0, "Memory\n4\n8"), (2, "Disk (GB)\n40\n80")] {
            assert!(paste(TableKind::Vms, &all, column, text).is_err(), "{text}");
        }
    }
}
