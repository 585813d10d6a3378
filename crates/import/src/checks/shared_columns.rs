//! Keeps the unused columns that hosts and VMs share as [labels](headroom_model::model::labels).
//!
//! Two columns are shared if each value of the VMs occurs on a host. Numbers and yes/no values match by chance, so
//! they also need a similar header. The plan later drops the labels that its placement does not obey, and only its
//! assessment knows whether the others matter. So nothing here warns.

use std::collections::BTreeSet;

use headroom_model::base::{Interner, Lookup};
use headroom_model::model::labels::SITE;

use crate::cells::mapped_table::MappedTable;
use crate::checks::unread_columns::is_flagged_column;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::headers::hints::{IDENTIFIER, PRICE, SYSTEM};
use crate::headers::meaning::Meaning;
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{Inventory, LabelColumn, short_name};
use crate::options::Options;
use crate::readings::Subject;
use crate::values::states;

/// The number of a row's table, and its line.
type RowId = (usize, usize);

/// The cells under one header, in all tables of hosts or of VMs.
struct Cells<'a> {
    header: &'a ColumnHeader,
    is_site: bool,
    by_row: Lookup<RowId, &'a str>,
    distinct: BTreeSet<&'a str>,
    is_boolean: bool,
}

impl<'a> Cells<'a> {
    /// The values in a cell. A site is one value, whatever it contains.
    fn values(&self, cell: &'a str) -> Vec<&'a str> {
        if self.is_boolean {
            return Vec::from_iter((states::parse_bool(cell) == Ok(true)).then_some("yes"));
        }
        // `NO` is also the code of a country.
        let is_value = |text: &&str| {
            *text == "NO" || !states::means_none(text) && !is_one_of(&compact(text), "0 any")
        };
        cell.split(|c| !self.is_site && matches!(c, ',' | ';' | '|'))
            .map(str::trim)
            .filter(is_value)
            .collect()
    }

    /// The sum of the cells, if they are all whole numbers.
    fn total(&self) -> Option<u64> {
        let cells = self.by_row.values().filter(|cell| !states::means_none(cell));
        cells.map(|cell| cell.parse::<u32>().ok().map(u64::from)).sum()
    }

    fn has_similar_header(&self, other: &Cells<'_>) -> bool {
        let [a, b] = [self, other].map(|cells| cells.header.key.trim_end_matches('s'));
        let (short, long) = if a.len() <= b.len() { (a, b) } else { (b, a) };
        short == long || short.len() > 1 && (long.starts_with(short) || long.ends_with(short))
    }
}

/// The columns of one kind of tables that have only meanings from `allowed`.
fn columns<'a>(tables: &'a [MappedTable<'a>], kind: RowKind, allowed: &[Column]) -> Vec<Cells<'a>> {
    let mut columns: Vec<Cells<'a>> = Vec::new();
    for table in tables.iter().filter(|table| table.kind == kind && table.format.is_empty()) {
        for (index, header) in table.header.columns().enumerate() {
            let is_other = [IDENTIFIER, PRICE, SYSTEM].iter().any(|topic| topic.is_in(&header.raw));
            let is_asked =
                kind == RowKind::Vms && (is_flagged_column(header) || header.names_device());
            if header.key.is_empty()
                || is_other
                || is_asked
                || !table.meanings(index).all(|column| allowed.contains(&column))
            {
                continue;
            }
            let position = columns
                .iter()
                .position(|cells| cells.header.key == header.key)
                .unwrap_or(columns.len());
            if position == columns.len() {
                let (by_row, distinct) = Default::default();
                columns.push(Cells {
                    header,
                    is_site: header.matches(SITE),
                    by_row,
                    distinct,
                    is_boolean: false,
                });
            }
            let cells =
                table.entries().map(|entry| ((table.number, entry.line()), entry.cell(index)));
            columns[position].by_row.extend(cells.filter(|(_, cell)| !cell.is_empty()));
        }
    }
    for cells in &mut columns {
        cells.distinct = cells.by_row.values().copied().collect();
        let is_boolean =
            |cell: &&str| states::parse_bool(cell).is_ok() && cell.parse::<u32>().is_err();
        cells.is_boolean = !cells.is_site && cells.distinct.iter().all(is_boolean);
    }
    columns
}

/// How a column of the VMs relates to one of the hosts.
enum Link<'a> {
    Amounts,
    /// The hosts' spelling of each value, by its lowercase form.
    Texts(Lookup<String, &'a str>),
}

fn link<'a>(vms: &Cells<'a>, hosts: &Cells<'a>) -> Option<Link<'a>> {
    let (is_similar, needed) = (vms.has_similar_header(hosts), vms.total());
    if (needed.is_some() || vms.is_boolean) && !is_similar && !(vms.is_site && hosts.is_site) {
        return None;
    }
    if !hosts.is_site && needed.is_some_and(|needed| Some(needed) <= hosts.total()) {
        return Some(Link::Amounts);
    }
    let offered = hosts.distinct.iter().flat_map(|cell| hosts.values(cell));
    let offered = Lookup::from_iter(offered.map(|value| (value.to_lowercase(), value)));
    let mut values = vms.distinct.iter().flat_map(|cell| vms.values(cell)).peekable();
    let is_shared =
        values.peek().is_some() && values.all(|value| offered.contains_key(&value.to_lowercase()));
    is_shared.then_some(Link::Texts(offered))
}

/// The name of a column's label, without the characters that separate labels and their parts.
fn label_name(header: &ColumnHeader) -> String {
    let words = header.raw.split(|c: char| c.is_whitespace() || "=:,;".contains(c));
    Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ")
}

impl Inventory {
    /// Gives the hosts and VMs their labels, and records the answers about those.
    pub(crate) fn add_labels<'a>(&mut self, tables: &'a [MappedTable<'a>], options: &Options) {
        let descriptive =
            [Column::Site, Column::FaultDomain, Column::Note, Column::Condition, Column::Processor];
        let hosts = columns(tables, RowKind::Hosts, &descriptive);
        let has_hosts = self.hosts.iter().any(|host| !host.is_name_only);
        let mut vms = if has_hosts && hosts.is_empty() {
            Vec::new()
        } else {
            columns(tables, RowKind::Vms, &[])
        };
        for vms in &mut vms {
            let mut candidates = Vec::from_iter(&hosts);
            candidates.sort_by_key(|hosts| !vms.has_similar_header(hosts));
            match candidates.into_iter().find_map(|hosts| Some((hosts, link(vms, hosts)?))) {
                Some((hosts, link)) => self.add_label(vms, Some(hosts), &link, options),
                // The hosts and their sites may come from the plan, or from a later import.
                None if vms.is_site && !has_hosts => {
                    self.add_label(vms, None, &Link::Texts(Lookup::default()), options)
                }
                None => {}
            }
        }
        for hosts in &hosts {
            self.separate_recovery_hosts(hosts, options);
        }
    }

    fn add_label(
        &mut self,
        vms: &Cells<'_>,
        hosts: Option<&Cells<'_>>,
        link: &Link<'_>,
        options: &Options,
    ) {
        let is_site = hosts.is_none_or(|hosts| hosts.is_site);
        let name = if is_site { SITE.to_owned() } else { label_name(vms.header) };
        let labels = |cells: &Cells<'_>, row: RowId| {
            let values = cells.by_row.get(&row).map_or_else(Vec::new, |cell| cells.values(cell));
            Vec::from_iter(values.into_iter().map(|value| match link {
                Link::Amounts => format!("{name}:{value}"),
                Link::Texts(offered) => {
                    format!("{name}={}", offered.get(&value.to_lowercase()).unwrap_or(&value))
                }
            }))
        };
        for record in &mut self.vms {
            record.vm.labels.extend(labels(vms, (record.table_number, record.line)));
        }
        for (record, hosts) in
            self.hosts.iter_mut().filter(|_| !is_site).zip(hosts.into_iter().cycle())
        {
            record.host.labels.extend(labels(hosts, (record.table_number, record.line)));
        }
        self.offer_label(name, vms.header, hosts.map(|hosts| hosts.header), options);
    }

    /// Labels the other hosts and their VMs, if a column marks a host that runs VMs as one for recovery or backups.
    fn separate_recovery_hosts(&mut self, column: &Cells<'_>, options: &Options) {
        const ROLES: &str =
            "dr drhost drsite disasterrecovery recovery backup backuphost backupserver";
        let is_recovery = |cell: &&str| is_one_of(&compact(cell), ROLES);
        let (name, mut others) =
            (label_name(column.header), column.distinct.iter().filter(|cell| !is_recovery(cell)));
        let is_labeled = self
            .hosts
            .iter()
            .flat_map(|host| &host.host.labels)
            .any(|label| label.starts_with(&name));
        if column.is_site || is_labeled || !column.distinct.iter().any(is_recovery) {
            return;
        }
        let label = format!("{name}={}", others.next().unwrap_or(&"other"));
        let mut ordinary = Interner::default();
        for record in &mut self.hosts {
            if !column.by_row.get(&(record.table_number, record.line)).is_some_and(is_recovery) {
                record.host.labels.push(label.clone());
                ordinary.insert(short_name(&record.host.name));
            }
        }
        for record in &mut self.vms {
            if record.vm.current_host(0).is_some_and(|host| ordinary.contains(&short_name(host))) {
                record.vm.labels.push(label.clone());
            }
        }
        self.offer_label(name, column.header, None, options);
    }

    /// Records the question about a label, which can be answered by its name or by the header of its column.
    fn offer_label(
        &mut self,
        name: String,
        header: &ColumnHeader,
        other: Option<&ColumnHeader>,
        options: &Options,
    ) {
        let headers =
            Vec::from_iter([header].into_iter().chain(other).map(|header| header.raw.clone()));
        let header = header.raw.as_str();
        // Earlier releases asked whether such a column divides the hosts into clusters.
        let earlier = options.answer(header, Subject::Clusters);
        let answer = [header, &name]
            .iter()
            .find_map(|name| options.answer(name, Subject::Label))
            .or(earlier);
        for name in [header, &name] {
            match answer {
                Some(answer) => self.questions.settle(name, Subject::Label, answer),
                None => self.questions.offer(name, Subject::Label),
            }
        }
        self.labels.push(LabelColumn {
            name,
            headers,
            is_required: answer.map(|answer| answer == Meaning::Rule),
        });
    }
}
