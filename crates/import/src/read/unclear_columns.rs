//! Asks about the columns that are recognized or nearly so, but whose effect on the result is unclear.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::units::{Mark, Memory, excerpt};

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::headers::meaning::Meaning;
use crate::inventory::Inventory;
use crate::layout::split::Table;
use crate::options::Options;
use crate::read::column_inquiry::inquiry;
use crate::readings::{Inquiry, Subject};
use crate::values::cores::open_cores;
use crate::values::{self, states};

/// What to ask about, the rest of a sentence that starts with the column, and an example.
type Finding<'a> = (Subject, String, &'a str);

/// The reason to ask about a column of a generic table. `entries` are the rows that became records.
pub(super) fn find<'a>(
    table: &Table<'_>,
    mapped: &MappedTable<'_>,
    entries: &[Entry<'a>],
    index: usize,
) -> Option<Finding<'a>> {
    let header = mapped.header.columns().nth(index).filter(|header| header.chosen.is_none())?;
    let example = |applies: &dyn Fn(&Entry<'a>) -> bool| {
        entries.iter().find(|entry| applies(entry)).map(|entry| entry.cell(index))
    };
    let finding =
        |subject, cause: &str, cell: Option<&'a str>| Some((subject, cause.to_owned(), cell?));
    match mapped.meanings(index).next() {
        Some(Column::FaultToleranceRole) => {
            let has_copy = |cell: &str| {
                states::parse_bool(cell) == Ok(true) || cell.eq_ignore_ascii_case("primary")
            };
            let cause = "marks VMs with Fault Tolerance, whose second copy is not counted";
            finding(Subject::Unusable, cause, example(&|entry| has_copy(entry.cell(index))))
        }
        Some(column) => rival(mapped, entries, index, column).or_else(|| {
            let is_read = matches!(column, Column::Cores | Column::Cpus)
                && mapped.index_of(column) == Some(index);
            let is_open = |entry: &Entry<'_>| {
                is_read && open_cores(entry.cell(index)).is_some_and(|open| !open.is_bracketed)
            };
            let cause =
                "may have the cores of each CPU, but they are read as those of the whole host";
            finding(Subject::Cores, cause, example(&is_open))
        }),
        None if may_be_garbled(table, mapped, header) => {
            let cause = "is not recognized, perhaps because the file's encoding was guessed";
            finding(Subject::Unusable, cause, example(&|entry| !entry.cell(index).is_empty()))
        }
        None if mapped.kind == RowKind::Hosts
            && (header.suggests_memory() || names_reserve(header)) =>
        {
            let has_unit =
                |entry: &Entry<'_>| !header.unit.is_empty() || values::has_unit(entry.cell(index));
            let is_part = |entry: &Entry<'_>| {
                let installed = entry.memory(Column::Memory).ok().flatten();
                entry
                    .size_at(index)
                    .is_some_and(|size| size > Memory::ZERO && Some(size) < installed)
            };
            let cause = "may show memory that VMs cannot use, but is not read";
            finding(Subject::Reserve, cause, example(&|entry| has_unit(entry) && is_part(entry)))
        }
        None => None,
    }
}

fn names_reserve(header: &ColumnHeader) -> bool {
    header.has_part("reserv overhead") && !header.has_part("disk storage space cpu core")
}

/// Compares a column with the one that is read for the same size, if their headers are equally exact.
fn rival<'a>(
    mapped: &MappedTable<'_>,
    entries: &[Entry<'a>],
    index: usize,
    column: Column,
) -> Option<Finding<'a>> {
    /// One size in MB and in GB may be rounded, or converted with 1000.
    const TOLERANCE: u64 = 20;
    let used = mapped.index_of(column).filter(|used| *used != index)?;
    let [header, other] = [index, used].map(|index| mapped.header.columns().nth(index));
    let is_size =
        column.is_numeric() && !column.is_disk() && !matches!(column, Column::Count | Column::Gpus);
    let other = other
        .filter(|other| is_size && header.is_some_and(|header| header.is_as_exact_as(other)))?;
    let value = |entry: &Entry<'_>, index| match column {
        _ if column.is_memory() => entry.size_at(index).map(Memory::kib),
        Column::Clock | Column::CpuReservation | Column::DirtyRate => None,
        _ => values::parse_count_cell(entry.cell(index)).ok().map(u64::from),
    };
    let entry = entries.iter().find(|entry| {
        value(entry, index)
            .zip(value(entry, used))
            .is_some_and(|(a, b)| a.abs_diff(b) > a.max(b) / TOLERANCE)
    })?;
    let cause = format!("differs from the column “{}”, which is read instead", excerpt(&other.raw));
    Some((Subject::Rival, cause, entry.cell(index)))
}

/// Whether a header is mostly outside ASCII, and no other header shows that the guessed encoding is right.
fn may_be_garbled(table: &Table<'_>, mapped: &MappedTable<'_>, header: &ColumnHeader) -> bool {
    let is_foreign = |header: &ColumnHeader| {
        let foreign = header.raw.chars().filter(|c| !c.is_ascii()).count();
        foreign > header.raw.chars().filter(char::is_ascii_alphabetic).count().max(1)
    };
    let mut headers = mapped.header.columns().enumerate();
    table.source.guessed_encoding.is_some()
        && is_foreign(header)
        && !headers
            .any(|(index, other)| is_foreign(other) && mapped.meanings(index).next().is_some())
}

impl Inventory {
    /// Applies the answers about numbers such as `1.024` that the table does not settle, or asks for them.
    pub(super) fn ask_about_numbers(
        &mut self,
        table: &Table<'_>,
        mapped: &mut MappedTable<'_>,
        options: &Options,
    ) {
        for (index, cell) in mapped.open_numbers() {
            let place = table.place(index);
            let cause = format!(
                "{}“{}” in the column “{}” could mean {} or about {}. It is read as the smaller one.",
                table.message_prefix(),
                excerpt(cell),
                excerpt(&place.name),
                excerpt(&Mark::Thousands.apply(cell)),
                cell.split(['.', ',']).next().unwrap_or_default()
            );
            let correction =
                "Write the numbers without thousands separators, and with fewer decimals.";
            let inquiry = Inquiry {
                name: place.name,
                subject: Subject::Numbers,
                code: code::AMBIGUOUS_NUMBER,
                cause,
                correction,
            };
            let is_thousands = self.answer(&inquiry, options) == Some(Meaning::Thousands);
            mapped
                .read_numbers_as(index, if is_thousands { Mark::Thousands } else { Mark::Decimal });
        }
    }

    /// Enters the limits of the hosts that the policy holds for a whole cluster, or asks if the hosts differ. Also
    /// names what is assumed about their cores. `first_host` is the position of the table's first host.
    pub(super) fn read_host_limits(
        &mut self,
        table: &Table<'_>,
        mapped: &MappedTable<'_>,
        first_host: usize,
        options: &Options,
    ) {
        let lines =
            Interner::from_iter(self.hosts.iter().skip(first_host).map(|record| record.line));
        let entries =
            Vec::from_iter(mapped.entries().filter(|entry| lines.contains(&entry.line())));
        for column in [Column::MaxVms, Column::ReservedCores] {
            let Some(index) = mapped.index_of(column) else { continue };
            let read = |entry: &Entry<'_>| {
                entry.optional(column, values::parse_count_cell, &mut self.problems)
            };
            let limits = Interner::from_iter(
                entries.iter().map(read).map(|limit| limit.filter(|limit| *limit > 0)),
            );
            match Vec::from_iter(limits)[..] {
                [] | [None] => {}
                [Some(limit)] => entries.iter().for_each(|entry| {
                    self.add_fact(entry.origin(), move |plan| match column {
                        Column::MaxVms => plan.policy.vms_per_host = Some(limit),
                        _ => plan.policy.reserved_cores = Some(limit),
                    })
                }),
                _ => {
                    let cause =
                        "is not applied, because a plan has only one such value for all hosts";
                    self.ask(
                        &inquiry(table, table.place(index).name, Subject::Unusable, cause, None),
                        options,
                    );
                }
            }
        }
        let cpus =
            [Column::Cores, Column::Cpus].into_iter().find_map(|column| mapped.index_of(column));
        let is_assumed = |cell: &&str| open_cores(cell).is_some_and(|open| open.is_bracketed);
        if let Some(index) = cpus.filter(|index| !mapped.is_chosen(*index))
            && let Some(cell) = entries.iter().map(|entry| entry.cell(index)).find(is_assumed)
        {
            let cause = format!(
                "{}The cores in “{}” are read as those of each CPU.",
                table.message_prefix(),
                excerpt(cell)
            );
            self.problems.warn_input(
                code::LOST_MEANING,
                cause,
                "If they are those of the whole host, add “total” to the cell.",
            );
        }
    }
}
