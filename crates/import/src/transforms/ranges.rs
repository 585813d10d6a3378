//! Finds names that may stand for several hosts or VMs, such as "db[1-4]" or "10x Terminal server".
//!
//! Such a name is expanded only if the user confirms it. Otherwise its row is one machine, and the
//! inventory is unconfirmed.
//!
//! The first pattern that matches wins. Hosts and VMs share bracket ranges, full ranges and
//! counts. VMs then also try name lists, dotted ranges, short ranges and bare numbers.
//!
//! Several names in another column are never expanded. They raise a question if the row has a role.

use std::sync::Arc;

use headroom_model::base::code;
use headroom_model::base::form_text::MemoryOwner;
use headroom_model::base::name_count::count_in_name;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{HostGroup, member_name};

use crate::cells::mapped_table::MappedTable;
use crate::cells::row_evidence::has_power_state;
use crate::facts::{Finding, Issue};
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::options::Options;
use crate::readings::{ColumnPlace, Inquiry, Subject};
use crate::values::states::means_none;

/// The maximum number of machines that one name expands to. A larger number is assumed to be part
/// of the name.
const MAX_EXPANSION: u32 = 1_000;

/// The words for “and” in the languages of the headers. Czech's is “to” in others.
const CONJUNCTIONS: [&str; 9] =
    [" and ", " und ", " et ", " y ", " e ", " en ", " i ", " och ", " и "];

/// The machines that a name denotes, if there are several.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum NamePattern {
    /// The individual names.
    Names(Vec<String>),
    /// A number of identical machines.
    Count(u32),
}

const POSSIBLE_RANGE: Issue = Issue {
    code: code::SEVERAL_IN_NAME,
    note: None,
    text: (
        "name may stand for several machines, but its row counts as one",
        "names may stand for several machines, but each row counts as one",
    ),
    action: "Add a Count column, or choose to expand such names in the web app.",
};

impl Inventory {
    /// Expands or flags name patterns in generic (non-vendor) tables, except in rows with a
    /// count. A host that VMs reference by its exact name is a single host, regardless of
    /// its name pattern or count.
    pub(crate) fn handle_ranges(&mut self, tables: &[MappedTable<'_>], options: &Options) {
        let expand = options.expand_ranges;
        // The (table number, line) of each generic row without a count, and of those with a power state and a host.
        let (mut rows_without_count, mut rows_with_power) =
            (Interner::default(), Interner::default());
        for table in tables.iter().filter(|table| table.format.is_empty()) {
            let hosts = table.entries().filter_map(|row| row.text(Column::CurrentHost));
            let has_hosts = self.listed_hosts.are_named_in(&hosts.collect());
            for row in table.entries().filter(|row| row.text(Column::Count).is_none()) {
                let key = (table.number, row.line());
                rows_without_count.insert(key);
                rows_with_power.extend((has_hosts && has_power_state(&row)).then_some(key));
            }
        }
        let referenced_hosts = self.vms.iter().flat_map(|vm| &vm.vm.current_hosts);
        let referenced_hosts = referenced_hosts.collect::<Interner<_>>().into_iter();
        let referenced_hosts: Interner<String> =
            referenced_hosts.map(|host| host.trim().to_lowercase()).collect();
        let is_referenced =
            |host: &HostGroup| referenced_hosts.contains(&host.name.trim().to_lowercase());
        // If one row looks like several hosts but is referenced as one, every row of its table is a
        // single host.
        let proves_single_hosts = |record: &&HostRecord| {
            let host = &record.host;
            let is_referenced_generic = !record.is_from_tool && is_referenced(host);
            // False if the row's count would give its hosts numbered names.
            let keeps_name = member_name(&host.name, host.count, 0) == host.name;
            is_referenced_generic && (!keeps_name || parse_pattern(&host.name).is_some())
        };
        let single_host_tables =
            self.hosts.iter().filter(proves_single_hosts).map(|record| record.table_number);
        let single_host_tables: Interner<usize> = single_host_tables.collect();
        let hosts = self
            .hosts
            .iter_mut()
            .filter(|record| single_host_tables.contains(&record.table_number));
        hosts.for_each(|record| record.host.count = 1);
        let host_pattern = |record: &HostRecord| {
            let is_exact = single_host_tables.contains(&record.table_number)
                || !rows_without_count.contains(&(record.table_number, record.line));
            (!record.is_from_tool && !is_exact).then(|| parse_pattern(&record.host.name))?
        };
        let mut stems: Lookup<String, usize> = Lookup::default();
        for record in self.vms.iter().filter(|_| !rows_without_count.is_empty()) {
            *stems.entry(without_number(&record.vm.name).to_owned()).or_default() += 1;
        }
        // A row with its own host and power state is one machine, unless its name is an explicit count.
        let is_single_vm = |record: &VmRecord| {
            let (name, key) = (record.vm.name.trim(), (record.table_number, record.line));
            !rows_without_count.contains(&key)
                || record.vm.current_hosts.len() == 1
                    && rows_with_power.contains(&key)
                    && parse_bracket_range(name).is_none()
                    && count_in_name(name, MemoryOwner::Vm).is_none()
        };
        let vm_pattern = |record: &VmRecord| {
            let name = record.vm.name.trim();
            if is_single_vm(record) {
                return None;
            }
            // Next to “web”, “web (2)” is the second VM of that name.
            let is_unique = stems.get(without_number(name)) == Some(&1);
            parse_vm_pattern(name)
                .or_else(|| parse_bare_count(name).filter(|_| is_unique).map(NamePattern::Count))
        };
        for table in tables.iter().filter(|table| lists_roles(table)) {
            let is_open = |record: &VmRecord| !is_single_vm(record) && vm_pattern(record).is_none();
            self.ask_about_members(table, is_open, options);
        }
        let (host_matches, vm_matches) = (
            expand_or_flag(
                &mut self.hosts,
                host_name_and_count,
                host_pattern,
                HostRecord::flag,
                expand,
            ),
            expand_or_flag(&mut self.vms, vm_name_and_count, vm_pattern, VmRecord::flag, expand),
        );
        self.possible_ranges = host_matches + vm_matches;
    }

    /// Asks about the columns in which a row for a role lists several machines. `is_open` tells
    /// whether a VM's row could stand for several, and has no warning about its own name.
    fn ask_about_members(
        &mut self,
        table: &MappedTable<'_>,
        is_open: impl Fn(&VmRecord) -> bool,
        options: &Options,
    ) {
        let hosts = self.hosts.iter().map(|record| &record.host.name);
        let machines = hosts.chain(self.vms.iter().map(|record| &record.vm.name));
        let machines = Interner::from_iter(machines.map(|name| name.to_lowercase()));
        for (index, _) in table.header.columns().enumerate() {
            let cells = member_cells(table, index, &machines);
            let has_members = |record: &VmRecord| {
                record.table_number == table.number
                    && cells.contains_key(&record.line)
                    && is_open(record)
            };
            let mut vms = self.vms.iter().filter(|_| !cells.is_empty());
            let Some(first) = vms.find(|record| has_members(record)) else { continue };
            let location = self.table(table.number).map(|table| table.location.clone());
            let place = ColumnPlace::new(location.unwrap_or_default(), table.header, index);
            let inquiry = Inquiry {
                cause: place.see_both(cells.get(&first.line).unwrap_or(&"")),
                name: place.name,
                subject: Subject::Members,
                code: code::SEVERAL_IN_NAME,
                correction: "If the cell lists VMs, add a Count column.",
            };
            let Some(warning) = self.open_question(&inquiry, options) else { continue };
            let question = Some(Arc::new(warning));
            let finding = Finding { issue: &POSSIBLE_RANGE, value: String::new(), question };
            for record in self.vms.iter_mut().filter(|record| has_members(record)) {
                record.findings.push(finding.clone());
            }
        }
    }
}

/// Whether the name column has roles, because its header is no word for a machine.
fn lists_roles(table: &MappedTable<'_>) -> bool {
    table.kind == RowKind::Vms
        && table.format.is_empty()
        && table.index_of(Column::Name).is_none_or(|index| !table.header.names_machines(index))
}

/// The cells of a column that list several machines beside a role, by their line.
///
/// No such name recurs or is one of `machines`, unlike those of datastores, networks or dependencies.
fn member_cells<'a>(
    table: &'a MappedTable<'_>,
    index: usize,
    machines: &Interner<String>,
) -> Lookup<usize, &'a str> {
    /// A longer column is judged by its start.
    const MAX_NAMES: usize = 10_000;
    let is_other = table.meanings(index).all(|column| column == Column::Name)
        && table.index_of(Column::Name) != Some(index);
    let is_about_names = table.header.columns().nth(index).is_some_and(|header| {
        header.has_part("name") || header.matches("name, vm count, host count")
    });
    let (mut cells, mut members, mut others) = (Lookup::default(), Vec::new(), Vec::new());
    for row in table.entries().filter(|row| is_other && !means_none(row.cell(index))) {
        let (own, cell) = (row.text(Column::Name).unwrap_or_default(), row.cell(index));
        let is_role = own.contains(' ') || !own.ends_with(|c: char| c.is_ascii_digit());
        match parse_members(cell, is_about_names) {
            Some(names) if is_role => {
                cells.insert(row.line(), cell);
                members.extend(names);
            }
            Some(names) => others.extend(names),
            None => {}
        }
        if members.len() + others.len() > MAX_NAMES {
            break;
        }
    }
    if cells.is_empty() {
        return cells;
    }
    let single_cells = table.entries().map(|row| row.cell(index));
    let others = others.iter().map(String::as_str).chain(single_cells);
    let mut seen = Interner::from_iter(others.map(str::to_lowercase));
    let mut members = members.iter().map(|name| name.to_lowercase());
    if !members.all(|name| !machines.contains(&name) && seen.insert(name)) {
        cells.clear();
    }
    cells
}

fn host_name_and_count(record: &mut HostRecord) -> (&mut String, &mut u32) {
    (&mut record.host.name, &mut record.host.count)
}

fn vm_name_and_count(record: &mut VmRecord) -> (&mut String, &mut u32) {
    (&mut record.vm.name, &mut record.vm.count)
}

/// Expands or flags each record that may stand for several. Returns how many such records there were.
fn expand_or_flag<T: Clone>(
    records: &mut Vec<T>,
    name_and_count: fn(&mut T) -> (&mut String, &mut u32),
    pattern_of: impl Fn(&T) -> Option<NamePattern>,
    flag: fn(&mut T, &'static Issue, &str),
    expand: bool,
) -> usize {
    // Records before the first match stay in place. The rest are removed and appended again.
    let first_match = records.iter().position(|record| pattern_of(record).is_some());
    let mut match_count = 0;
    for mut record in records.split_off(first_match.unwrap_or(records.len())) {
        let pattern = pattern_of(&record);
        match_count += usize::from(pattern.is_some());
        match pattern {
            None => {}
            Some(_) if !expand => flag(&mut record, &POSSIBLE_RANGE, ""),
            Some(NamePattern::Count(count)) => *name_and_count(&mut record).1 = count,
            Some(NamePattern::Names(names)) => {
                for name in names {
                    *name_and_count(&mut record).0 = name;
                    records.push(record.clone());
                }
                continue;
            }
        }
        records.push(record);
    }
    match_count
}

/// Parses a range or a multiplier in a name. Returns `None` for the name of a single machine.
pub(crate) fn parse_pattern(name: &str) -> Option<NamePattern> {
    let name = name.trim();
    let names = parse_bracket_range(name).or_else(|| parse_full_range(name));
    let count = || count_in_name(name, MemoryOwner::Host).map(NamePattern::Count);
    names.map(NamePattern::Names).or_else(count)
}

/// Like [`parse_pattern`], with additional patterns for VMs: "web1, web2", "web1-5", "web x5".
fn parse_vm_pattern(name: &str) -> Option<NamePattern> {
    let pattern = parse_pattern(name).or_else(|| parse_name_list(name).map(NamePattern::Names));
    pattern
        .or_else(|| {
            parse_dotted_range(name).or_else(|| parse_short_range(name)).map(NamePattern::Names)
        })
        .or_else(|| count_in_name(name, MemoryOwner::Vm).map(NamePattern::Count))
}

/// Parses several hostnames. Unless the header is about names, each must end with a number.
fn parse_members(cell: &str, is_about_names: bool) -> Option<Vec<String>> {
    let expand = |text: &str| match parse_vm_pattern(text.trim()) {
        Some(NamePattern::Names(names)) => Some(names),
        _ => None,
    };
    let is_numbered = |name: &str| name.ends_with(|c: char| c.is_ascii_digit());
    let is_spaced = cell.split(' ').all(is_numbered);
    let names = expand(cell).unwrap_or_else(|| {
        let parts = cell
            .split(|c| matches!(c, ',' | ';' | '\n' | '、') || c == ' ' && is_spaced)
            .map(str::trim);
        let parts = parts.filter(|part| !part.is_empty());
        let names = parts.flat_map(|part| expand(part).unwrap_or_else(|| vec![part.to_owned()]));
        names.take(MAX_EXPANSION as usize).collect()
    });
    let is_hostname = |name: &String| {
        name.starts_with(char::is_alphabetic)
            && name.chars().all(|c| c.is_alphanumeric() || matches!(c, '-' | '_' | '.'))
            && (is_about_names || is_numbered(name.split('.').next().unwrap_or_default()))
    };
    (names.len() > 1 && names.iter().all(is_hostname)).then_some(names)
}

/// Parses names with a common stem: `web1, web2, web3`, `web1 + web2` or `web1/2/3`.
fn parse_name_list(name: &str) -> Option<Vec<String>> {
    let separators = [',', '+', '&', '/', '\\'];
    if !name.contains(separators) && !name.contains(' ') {
        return None;
    }
    let name = CONJUNCTIONS.iter().fold(name.to_owned(), |name, word| name.replace(word, "+"));
    let separator = separators.into_iter().find(|separator| name.contains(*separator))?;
    let names = name.split(separator).map(str::trim);
    let (stem, _) = split_trailing_number(names.clone().next()?);
    let is_digits = |part: &str| !part.is_empty() && part.chars().all(|c| c.is_ascii_digit());
    let expanded = names.map(|part| match split_trailing_number(part) {
        (part_stem, number) if part_stem == stem && !number.is_empty() => Some(part.to_owned()),
        _ if is_digits(part) => Some(format!("{stem}{part}")),
        _ => None,
    });
    let expanded: Vec<String> = expanded.collect::<Option<_>>()?;
    (expanded.len() > 1 && stem.len() > 1).then_some(expanded)
}

/// Parses `web01-05` and `web1-5`, but not `app-1-2`, `srv2019-01`, `centos7-64` or `win11-204`.
fn parse_short_range(name: &str) -> Option<Vec<String>> {
    let (first, last) = name.rsplit_once('-')?;
    let (stem, first) = split_trailing_number(first);
    let ends_with_number = !last.is_empty() && last.chars().all(|c| c.is_ascii_digit());
    let is_series = stem.ends_with(char::is_alphabetic) && stem.len() > 1 && first.len() <= 2;
    // A range starts at 1 or is zero-padded. Other numbers may be versions, as in `centos7-64`.
    let is_plausible_start =
        first == "1" && last.len() <= 2 || first.starts_with('0') && first.len() == last.len();
    (ends_with_number && is_series && is_plausible_start)
        .then(|| expand_range(first, last, |number| format!("{stem}{number}")))?
}

/// Parses `VDI 1..40`.
fn parse_dotted_range(name: &str) -> Option<Vec<String>> {
    let (first, last) = name.split_once("..")?;
    let (stem, first) = split_trailing_number(first);
    let stem =
        if name.starts_with(&format!("{stem} ")) { format!("{stem} ") } else { stem.to_owned() };
    expand_range(first, last, |number| format!("{stem}{number}"))
}

/// A name without a leading number or a suffix in parentheses.
fn without_number(name: &str) -> &str {
    let stem = name.split('(').next().unwrap_or(name);
    stem.trim_start_matches(|c: char| c.is_ascii_digit()).trim()
}

/// Parses `RDS (8)`, `8 terminal servers` and `8 Terminalserver`. A number from 100 may be the VM's ID,
/// unless an English plural follows.
fn parse_bare_count(name: &str) -> Option<u32> {
    const UNITS: &str = "gb gib tb tib mb go gbit gbe bit ghz vcpu cpu core";
    let starts_name = |word: &&str| {
        word.starts_with(char::is_alphabetic)
            && !word.contains(|c: char| c.is_ascii_digit())
            && !is_one_of(&word.to_ascii_lowercase(), UNITS)
    };
    let (number, max) = match name.strip_suffix(')') {
        Some(rest) => (rest.rsplit_once('(')?.1.trim_end_matches(" VM"), 99),
        None if name.ends_with(['s', 'S']) => (name.split_once(' ')?.0, MAX_EXPANSION),
        None => (name.split(' ').nth(1).filter(starts_name).and(name.split(' ').next())?, 99),
    };
    number.parse().ok().filter(|count| (2..=max).contains(count) && !number.starts_with('0'))
}

/// Parses `db[1-4]`.
fn parse_bracket_range(name: &str) -> Option<Vec<String>> {
    let (prefix, rest) = name.split_once('[')?;
    let (numbers, suffix) = rest.split_once(']')?;
    // `db[1..4]` is accepted too.
    let (first, last) = numbers.split_once(['-', '.'])?;
    let last = last.trim_start_matches('.');
    expand_range(first, last, |number| format!("{prefix}{number}{suffix}"))
}

/// Parses `web01 - web10` and `web01..web10`. Any short word but “and” is taken for “to”.
fn parse_full_range(name: &str) -> Option<Vec<String>> {
    const SEPARATORS: [&str; 10] = [" - ", "–", "—", "..", "-", "~", "〜", "～", "至", "到"];
    const MAX_WORD_CHARS: usize = 7;
    let is_word = |word: &str| {
        word.chars().count() <= MAX_WORD_CHARS && word.starts_with(char::is_alphabetic)
    };
    let word = match Vec::from_iter(name.splitn(4, ' '))[..] {
        [_, word, _] if is_word(word) => Some(format!(" {word} ")),
        _ => None,
    };
    let word = word.as_deref().filter(|word| !CONJUNCTIONS.contains(word));
    let separators = SEPARATORS.into_iter().chain([" to ", " bis ", " à "]).chain(word);
    separators.filter(|separator| name.contains(*separator)).find_map(|separator| {
        let (first, last) = name.split_once(separator)?;
        let ((stem, first), (last_stem, last)) =
            (split_trailing_number(first), split_trailing_number(last));
        // A hyphen or a word may also precede a version, so only other signs allow `web01~10`.
        let is_short = last_stem.is_empty() && !separator.contains(['-', ' ', '.']);
        let is_series =
            stem.len() > 1 && (stem == last_stem || is_short && stem.contains(char::is_alphabetic));
        is_series.then(|| expand_range(first, last, |number| format!("{stem}{number}")))?
    })
}

/// Splits a name into its stem and its trailing digits.
fn split_trailing_number(name: &str) -> (&str, &str) {
    let name = name.trim();
    name.split_at(name.trim_end_matches(|c: char| c.is_ascii_digit()).len())
}

/// Builds a name for each number in `first..=last`, zero-padded to the width of `first`.
fn expand_range(
    first: &str,
    last: &str,
    make_name: impl Fn(String) -> String,
) -> Option<Vec<String>> {
    let width = first.trim().len();
    let (first, last): (u32, u32) = (first.trim().parse().ok()?, last.trim().parse().ok()?);
    let is_valid = first < last && last - first < MAX_EXPANSION;
    is_valid.then(|| {
        let numbers = first..=last;
        numbers.map(|number| make_name(format!("{number:0width$}"))).collect()
    })
}

#[cfg(test)]
mod tests {
    use super::{NamePattern, parse_pattern, parse_vm_pattern};

    #[test]
    fn parses_ranges_and_counts_in_names() {
        let names = |names: &[&str]| {
            let names = names.iter().map(|name| (*name).to_owned());
            Some(NamePattern::Names(names.collect()))
        };
        for (name, expected) in [
            ("web09 - web11", names(&["web09", "web10", "web11"])),
            ("esx1-esx2", names(&["esx1", "esx2"])),
            ("db[1-2].lab", names(&["db1.lab", "db2.lab"])),
            ("Web server (12x)", Some(NamePattern::Count(12))),
            ("10x Terminal server", Some(NamePattern::Count(10))),
            ("web-01", None),
            ("app-1-2", None),
            ("2024-2025", None),
            ("x1", None),
            ("1x", None),
            ("ubuntu (x64)", None),
            ("db2-db1", None),
        ] {
            assert_eq!(parse_pattern(name), expected, "{name}");
        }
        for (name, expected) in [
            ("web1, web2, web3", names(&["web1", "web2", "web3"])),
            ("web1 + web2", names(&["web1", "web2"])),
            ("web1/2/3", names(&["web1", "web2", "web3"])),
            ("web01-03", names(&["web01", "web02", "web03"])),
            ("VDI 1..3", names(&["VDI 1", "VDI 2", "VDI 3"])),
            ("web x5", Some(NamePattern::Count(5))),
            ("web (5 Stück)", Some(NamePattern::Count(5))),
            ("srv2019-01", None),
            ("centos7-64", None),
            ("win11-204", None),
            ("app-1-2", None),
            ("mail, old", None),
            ("win x64", None),
        ] {
            assert_eq!(parse_vm_pattern(name), expected, "{name}");
        }
    }
}
