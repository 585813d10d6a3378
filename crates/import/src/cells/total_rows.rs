//! Detects rows that contain totals or averages of other rows.
//!
//! | Name of the row | The row is left out if |
//! |---|---|
//! | Only a word for a total (“Total”, “Summe”, “Average of hosts”) | its values are the sums or averages, or it lacks the descriptive cells that other rows have |
//! | Starts with such a word (“Max”, “sum-web”), or is empty | its values match, it has no descriptive cells, and no host or VM follows |
//!
//! Any other row is a host or a VM. Three cases are flagged: a row named like a total whose values
//! do not match, a last row that is exactly the sum of those above, and a VM without a host below
//! the grand total. A total that exceeds the listed VMs leaves the inventory unconfirmed.
//!
//! A row has an *identity* if it has a descriptive cell other than its name, such as a host or a
//! state. A row has a *label* if its name suggests a total. Rows without a label are *data rows*.
//! A label is *unambiguous* in the first case of the table. The label `UNNAMED` marks any other
//! candidate for a sum, even one with a name.
//!
//! Labels are assigned from the names first. In a host table, `mark_group_headings` and then
//! `check_last_row` add labels, which excludes those rows from later sums. Finally, the rows are
//! classified from top to bottom, because a grand total changes the rules for the rows below it.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::counted;
use headroom_model::base::{Interner, Lookup};
use headroom_model::units::{Memory, excerpt};

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::layout::captions;
use crate::layout::labels::{Statistic, SummaryLabel, UNNAMED, is_group, parse_label};
use crate::layout::source::Layout;
use crate::problems::Problems;
use crate::report::first_few;
use crate::values::names::name_stem;
use crate::values::without_pieces;

/// A longer table is an export.
const MAX_TYPED_ROWS: usize = 200;
/// Totals may be rounded.
const TOLERANCE: f64 = 0.02;

/// The numeric cells of a row, with memory in KiB. `None` means that a cell has no value.
#[derive(Debug, Clone, Copy)]
struct RowValues {
    memory: Option<f64>,
    cpus: Option<f64>,
    /// The number of identical machines in the row; 1 if it is not specified.
    count: f64,
}

/// The rows of a table, as parallel vectors.
struct LabeledRows<'a> {
    entries: Vec<Entry<'a>>,
    labels: Vec<Option<SummaryLabel>>,
    /// Empty for a long VM table in which no row has a label.
    values: Vec<RowValues>,
    /// Whether each row has a descriptive cell other than its name.
    has_identity: Vec<bool>,
}

/// Finds the total rows, and warns about them and about ambiguous rows. Maps the line number of
/// each total to the name of the cluster that it heads, or to an empty string. A total may include
/// `earlier_memory`, that of the VMs in earlier tables.
///
/// Also returns the name of a last host that may be a total, with the finding.
pub(crate) fn find_total_rows(
    table: &MappedTable<'_>,
    kind: RowKind,
    earlier_memory: Memory,
    problems: &mut Problems,
) -> (Lookup<usize, String>, Option<(String, String)>) {
    let mut totals = Lookup::default();
    if !matches!(kind, RowKind::Hosts | RowKind::Vms) {
        return (totals, None);
    }
    let mut rows = LabeledRows::new(table, kind);
    if !table.format.is_empty() && (table.layout == Layout::Records || !rows.may_have_added_rows())
    {
        return (totals, None);
    }
    let group_headings = match kind {
        RowKind::Hosts => rows.mark_group_headings(),
        _ => Interner::default(),
    };
    let (last_host, last_vm_warning) = match kind {
        RowKind::Hosts => (rows.check_last_row(table), None),
        _ => (None, rows.check_last_vm(table)),
    };
    let (mut skipped, mut ambiguous) = (Vec::new(), Vec::new());
    let mut is_below_total = false;
    for (index, entry) in rows.entries.iter().enumerate() {
        let name = entry.text(Column::Name).unwrap_or_default();
        let describe_row = || (entry.line(), format!("row {} ({})", entry.line(), excerpt(name)));
        let label = rows.labels.get(index).copied().flatten();
        // Rows that are kept `continue`. A total yields the cluster that it heads, if any.
        let cluster = match label {
            _ if group_headings.contains(&index) => {
                captions::parse_cluster_name(name).unwrap_or_default()
            }
            // Below the grand total of the hosts, rows without an identity are cluster statistics,
            // regardless of their names.
            _ if is_below_total && kind == RowKind::Hosts && !rows.has_identity(index) => {
                String::new()
            }
            // A VM without an identity below the grand total is left out only if its values match.
            None if is_below_total
                && !rows.has_identity(index)
                && rows.any_data_row_has_identity() =>
            {
                if !rows.matches_any_statistic(index) {
                    ambiguous.push(describe_row());
                    continue;
                }
                String::new()
            }
            Some(label) if rows.is_total_row(index, label, kind) => {
                is_below_total |= rows.is_grand_total(index, name);
                if kind == RowKind::Vms
                    && label.is_unambiguous
                    && label.statistic == Statistic::Sum
                    && let Some(warning) = rows.check_missing_rows(table, index, earlier_memory)
                {
                    problems.push(warning);
                }
                String::new()
            }
            Some(label) if label.is_unambiguous => {
                ambiguous.push(describe_row());
                continue;
            }
            _ => continue,
        };
        totals.insert(entry.line(), cluster);
        skipped.push(describe_row());
    }
    // Rows that are left out need no further warning.
    let is_last_kept = rows.entries.last().is_some_and(|last| !totals.contains_key(&last.line()));
    if let Some(warning) = last_vm_warning.filter(|_| is_last_kept) {
        problems.push(warning);
    }
    report(table, kind, &skipped, &ambiguous, problems);
    (totals, last_host.filter(|_| is_last_kept))
}

impl<'a> LabeledRows<'a> {
    fn new(table: &'a MappedTable<'_>, kind: RowKind) -> LabeledRows<'a> {
        let cpu_columns: &[Column] = match kind {
            RowKind::Hosts => &[Column::Cores, Column::Threads],
            _ => &[Column::Vcpus],
        };
        let entries: Vec<Entry> = table.entries().collect();
        let identity_columns = table.attribute_columns();
        // In a VM table, a row named after a host may be the subtotal of that host's VMs.
        let hosts = entries.iter().filter_map(|entry| entry.text(Column::CurrentHost));
        let hosts: Interner<&str> = hosts.filter(|_| kind == RowKind::Vms).collect();
        let label_for = |entry: &Entry<'_>| {
            let name = entry.text(Column::Name);
            let is_host = name.is_some_and(|name| hosts.contains(name));
            row_label(entry).or(is_host.then_some(UNNAMED))
        };
        let labels: Vec<Option<SummaryLabel>> = entries.iter().map(label_for).collect();
        // Without any label, only the last row of a typed list can have totals.
        let needs_values = kind == RowKind::Hosts
            || labels.iter().any(Option::is_some)
            || entries.len() <= MAX_TYPED_ROWS;
        let values = entries.iter().filter(|_| needs_values).map(|entry| {
            let columns = [Column::Memory, Column::Assigned, Column::Startup];
            let mut memory = columns.into_iter();
            let memory = memory.find_map(|column| entry.nonzero_memory(column).ok().flatten());
            RowValues {
                memory: memory.map(|memory| memory.kib() as f64),
                cpus: cpu_columns.iter().find_map(|column| entry.decimal(*column)),
                count: entry
                    .text(Column::Count)
                    .and_then(|cell| entry.parse_decimal(without_pieces(cell)))
                    .unwrap_or(1.0),
            }
        });
        LabeledRows {
            labels,
            values: values.collect(),
            has_identity: entries.iter().map(|entry| entry.has_any(&identity_columns)).collect(),
            entries,
        }
    }

    /// Whether someone may have added totals to an export. Without a sign of that, its names mean nothing.
    fn may_have_added_rows(&self) -> bool {
        let width =
            self.entries.iter().take(self.values.len()).map(Entry::filled_cells).max().unwrap_or(0);
        let smallest = self.values.iter().filter_map(|row| row.memory).fold(f64::MAX, f64::min);
        self.entries.iter().zip(&self.values).enumerate().any(|(index, (entry, values))| {
            let is_large = values.memory > Some(smallest);
            if entry.text(Column::Name).is_some() && self.has_identity(index) {
                self.labels[index].is_some()
                    && is_large
                    && self.is_statistic(index, values, Statistic::Sum, 2)
            } else {
                is_large || entry.filled_cells() < width
            }
        })
    }

    /// Labels headings such as “Cluster North” that contain the sums of the hosts below them, up to
    /// the next heading. Returns their indices.
    fn mark_group_headings(&mut self) -> Interner<usize> {
        let is_group = |entry: &Entry<'_>| entry.text(Column::Name).is_some_and(is_group);
        let entries = self.entries.iter().enumerate();
        let candidates: Vec<usize> =
            entries.filter(|(_, entry)| is_group(entry)).map(|(index, _)| index).collect();
        let ends = candidates.iter().skip(1).copied().chain([self.entries.len()]);
        let mut headings = Interner::default();
        for (&index, end) in candidates.iter().zip(ends) {
            let rows_below = self.labels.iter().zip(&self.values);
            let rows_below = rows_below.take(end).skip(index + 1);
            let rows_below = rows_below.take_while(|(label, _)| label.is_none());
            let rows_below: Vec<&RowValues> = rows_below.map(|(_, values)| values).collect();
            let candidate = self.values.get(index).copied();
            let is_sum = candidate.is_some_and(|candidate| {
                let has_any = candidate.memory.is_some() || candidate.cpus.is_some();
                has_any
                    && matches_statistic(candidate.memory, Statistic::Sum, &rows_below, |row| {
                        row.memory
                    })
                    && matches_statistic(candidate.cpus, Statistic::Sum, &rows_below, |row| {
                        row.cpus
                    })
            });
            if is_sum {
                headings.insert(index);
            }
        }
        for &index in &headings {
            if let Some(label) = self.labels.get_mut(index) {
                *label = Some(UNNAMED);
            }
        }
        headings
    }

    /// Whether a row is the total of all rows above it, rather than a subtotal.
    fn is_grand_total(&self, index: usize, name: &str) -> bool {
        /// A total may be rounded down.
        const MIN_SHARE_OF_SUM: f64 = 0.98;
        let name = name.to_lowercase();
        // As in “Subtotal” and the German “Zwischensumme”.
        let is_subtotal = ["sub", "zwischen"].iter().any(|marker| name.contains(marker));
        let memory = |index: usize| self.values.get(index).and_then(|values| values.memory);
        let rows_above = self.labels.iter().take(index).enumerate();
        let data_rows = rows_above.filter(|(_, label)| label.is_none());
        let sum: f64 = data_rows.filter_map(|(index, _)| memory(index)).sum();
        let after = self.labels.iter().enumerate().skip(index + 1);
        let mut later_totals = after.filter(|(_, label)| label.is_some());
        // The sum is 0 if the total precedes its rows. A larger total below makes this a subtotal.
        let is_sum =
            sum > 0.0 && memory(index).is_some_and(|candidate| candidate >= sum * MIN_SHARE_OF_SUM);
        !is_subtotal && is_sum && !later_totals.any(|(later, _)| memory(later) > memory(index))
    }

    fn has_identity(&self, index: usize) -> bool {
        self.has_identity.get(index) == Some(&true)
    }

    fn any_data_row_has_identity(&self) -> bool {
        let mut rows = self.labels.iter().zip(&self.has_identity);
        rows.any(|(label, has_identity)| label.is_none() && *has_identity)
    }

    /// Whether an unlabeled row contains the sum, average, minimum or maximum of the data rows
    /// above it.
    fn matches_any_statistic(&self, index: usize) -> bool {
        let rows_above = self.labels.iter().zip(&self.values).take(index);
        let rows_above = rows_above.filter(|(label, _)| label.is_none());
        let rows_above: Vec<&RowValues> = rows_above.map(|(_, values)| values).collect();
        let statistics =
            [Statistic::Sum, Statistic::Average, Statistic::Minimum, Statistic::Maximum];
        self.values.get(index).is_some_and(|candidate| {
            statistics.into_iter().any(|statistic| {
                matches_statistic(candidate.memory, statistic, &rows_above, |row| row.memory)
                    && matches_statistic(candidate.cpus, statistic, &rows_above, |row| row.cpus)
            })
        })
    }

    /// Whether a labeled row really is a total, by the rules in the module documentation.
    fn is_total_row(&self, index: usize, label: SummaryLabel, kind: RowKind) -> bool {
        let has_identity = self.has_identity(index);
        let others_have_identity = self.any_data_row_has_identity();
        let Some(candidate) = self.values.get(index) else {
            return false;
        };
        if candidate.memory.is_none() && candidate.cpus.is_none() {
            return label.is_unambiguous;
        }
        if label.statistic == Statistic::Reserve {
            // Never skip a VM with such a name, because a mistake would understate demand.
            return kind == RowKind::Hosts && !has_identity;
        }
        let is_statistic =
            |min_rows| self.is_statistic(index, candidate, label.statistic, min_rows);
        if !label.is_unambiguous {
            // The name may be that of a machine. A subtotal such as “Total Prod” can appear between data
            // rows, but a statistic such as “Max” only at the end.
            let is_sum = label.statistic == Statistic::Sum;
            let is_plausible = is_sum && (kind == RowKind::Hosts || others_have_identity)
                || self.only_totals_follow(index);
            // If other VMs have a host and this row has none, matching a single row is enough.
            let one_row_suffices = kind == RowKind::Vms && others_have_identity;
            let min_rows = if one_row_suffices { 1 } else { 2 };
            return !has_identity && is_plausible && is_statistic(min_rows);
        }
        if has_identity {
            // “total-1” on a host is a VM.
            return !label.has_number && is_statistic(2);
        }
        // Equaling a single row is weak evidence, which is enough only at the end of the table.
        let min_rows = if self.only_totals_follow(index) { 1 } else { 2 };
        others_have_identity || is_statistic(min_rows)
    }

    /// Warns if a total exceeds the sum of all VMs in both memory and vCPUs, as below a filtered list.
    fn check_missing_rows(
        &self,
        table: &MappedTable<'_>,
        index: usize,
        earlier: Memory,
    ) -> Option<Problem> {
        /// A larger total is in another unit.
        const MAX_FACTOR: f64 = 100.0;
        let (entry, total) = (self.entries.get(index)?, self.values.get(index)?);
        let sum = |value_of: fn(&RowValues) -> Option<f64>| -> f64 {
            // A name such as “max-app” may be that of a VM.
            let rows = self.labels.iter().zip(&self.values);
            let rows = rows.filter(|(label, _)| label.is_none_or(|label| !label.is_unambiguous));
            rows.filter_map(|(_, row)| Some(value_of(row)? * row.count)).sum()
        };
        let exceeds =
            |total: f64, sum: f64| total > sum * (1.0 + TOLERANCE) && total < sum * MAX_FACTOR;
        let (memory, listed) = (total.memory?, sum(|row| row.memory) + earlier.kib() as f64);
        let lacks_cpus = total.cpus.is_none_or(|cpus| exceeds(cpus, sum(|row| row.cpus)));
        (exceeds(memory, listed) && lacks_cpus).then(|| {
            let [memory, listed] = [memory, listed].map(|kib| Memory::from_kib(kib as u64));
            let cause = format!(
                "{}The total in row {} is {memory}, but the listed VMs have {listed}.",
                table.message_prefix(),
                entry.line()
            );
            let action = "Add the missing VMs, or correct or remove the total.";
            Problem::warning(code::INCOMPLETE, Place::Row(entry.line()), cause, action)
        })
    }

    /// Checks whether the last host row is a total, regardless of its name.
    ///
    /// It is labeled as a total if it has no identity and its memory and cores are exactly the sums
    /// of at least three rows, which is implausible for a real host. Weaker evidence returns its
    /// name and a finding. A row whose name continues the series of the others is a host.
    fn check_last_row(&mut self, table: &MappedTable<'_>) -> Option<(String, String)> {
        let entry = self.entries.last()?;
        let (candidate, rows_above) = self.values.split_last()?;
        let is_sum = |value_of: fn(&RowValues) -> Option<f64>| {
            let values = || rows_above.iter().map(|row| (value_of(row).unwrap_or(0.0), row.count));
            let sum: f64 = values().map(|(value, _)| value).sum();
            let weighted: f64 = values().map(|(value, count)| value * count).sum();
            value_of(candidate).is_some_and(|candidate| {
                candidate > 0.0 && (candidate == sum || candidate == weighted)
            })
        };
        let name = entry.text(Column::Name).unwrap_or_default();
        // A row without a name is a total already.
        let is_nameless = entry.text(Column::Name).is_none();
        let has_explicit_total =
            is_nameless || self.labels.iter().flatten().any(|label| label.is_unambiguous);
        let is_total = is_sum(|row| row.memory) && is_sum(|row| row.cpus);
        let is_remainder = !is_total && self.is_capacity_after_failure();
        if has_explicit_total
            || self.continues_series(name)
            || rows_above.len() < 2
            || !(is_total || is_remainder)
        {
            return None;
        }
        if is_total && rows_above.len() > 2 && self.has_identity.last() == Some(&false) {
            self.labels.pop();
            self.labels.push(Some(UNNAMED));
            return None;
        }
        let summed_rows = if is_total { "all rows" } else { "all rows but one" };
        let cause = format!(
            "{}Row {} ({}) may be a total, because its memory and cores equal the sum of \
             {summed_rows} above it. It is counted as a host.",
            table.message_prefix(),
            entry.line(),
            excerpt(name)
        );
        Some((name.to_owned(), cause))
    }

    /// Whether the name of the last row differs from an earlier one only in its digits or its last letter, as
    /// `pve3` does from `pve2`, and `node-c` from `node-b`.
    fn continues_series(&self, name: &str) -> bool {
        let stem = |name: &str| {
            let stem = name_stem(name);
            let numbered =
                stem.rsplit_once(['-', '_', ' ']).filter(|(_, last)| last.chars().count() == 1);
            numbered.map_or(stem.as_str(), |(start, _)| start).to_owned()
        };
        let mut names =
            self.entries.iter().rev().skip(1).filter_map(|entry| entry.text(Column::Name));
        names.any(|other| stem(other) == stem(name))
    }

    /// Checks whether the last row of a VM list is a total under an unknown word.
    ///
    /// Its memory and vCPUs must be exactly the sums of at least three rows. A real VM can match by
    /// chance, so the row is labeled only if it has fewer cells than every other. Else this returns a warning.
    fn check_last_vm(&mut self, table: &MappedTable<'_>) -> Option<Problem> {
        let (entry, entries_above) = self.entries.split_last()?;
        let (candidate, rows_above) = self.values.split_last()?;
        let is_sum = |value_of: fn(&RowValues) -> Option<f64>| {
            let values = rows_above.iter().map(|row| Some(value_of(row)? * row.count));
            are_present_and_equal(value_of(candidate), values.sum())
        };
        let name = entry.text(Column::Name)?;
        let may_be_total = rows_above.len() > 2
            && self.labels.iter().all(Option::is_none)
            && !self.has_identity(rows_above.len())
            && !name.contains(|c: char| c.is_ascii_digit());
        if !(may_be_total && is_sum(|row| row.memory) && is_sum(|row| row.cpus)) {
            return None;
        }
        if entries_above.iter().all(|other| other.filled_cells() > entry.filled_cells()) {
            *self.labels.last_mut()? = Some(UNNAMED);
            return None;
        }
        let cause = format!(
            "{}Row {} ({}) may be a total, because its memory and vCPUs equal the sum of all rows \
             above it. It is counted as a VM.",
            table.message_prefix(),
            entry.line(),
            excerpt(name)
        );
        let (place, action) = (Place::Row(entry.line()), "Remove the row if it is a total.");
        Some(Problem::warning(code::DOUBTFUL_TOTAL, place, cause, action))
    }

    /// Whether the last row equals the capacity of at least three hosts above it after one fails.
    /// An example is “Left” with 512 GiB, below “h1” to “h3” with 256 GiB each.
    fn is_capacity_after_failure(&self) -> bool {
        const MIN_HOSTS: usize = 3;
        let Some((candidate, rows_above)) = self.values.split_last() else {
            return false;
        };
        let sum = |value_of: fn(&RowValues) -> Option<f64>| {
            rows_above.iter().filter_map(value_of).sum::<f64>()
        };
        let is_remainder = |value_of: fn(&RowValues) -> Option<f64>, failed: &RowValues| {
            are_present_and_equal(
                value_of(candidate),
                value_of(failed).map(|failed| sum(value_of) - failed),
            )
        };
        rows_above.len() >= MIN_HOSTS
            && rows_above.iter().any(|failed| {
                is_remainder(|row| row.memory, failed) && is_remainder(|row| row.cpus, failed)
            })
    }

    /// Whether this row and all later ones have labels.
    fn only_totals_follow(&self, index: usize) -> bool {
        self.labels.iter().skip(index).all(Option::is_some)
    }

    /// Whether `candidate` is this statistic of at least `min_rows` data rows. Tries the rows since
    /// the previous total, all rows above, and the whole table.
    fn is_statistic(
        &self,
        index: usize,
        candidate: &RowValues,
        statistic: Statistic,
        min_rows: usize,
    ) -> bool {
        let rows_above = self.labels.get(..index).unwrap_or_default();
        let previous_total = rows_above.iter().rposition(Option::is_some);
        let group_start = previous_total.map_or(0, |previous_total| previous_total + 1);
        let scopes = [group_start..index, 0..index, 0..self.labels.len()];
        scopes.into_iter().any(|scope| {
            let rows = self.labels.iter().zip(&self.values);
            let rows = rows.skip(scope.start).take(scope.len());
            let rows: Vec<&RowValues> =
                rows.filter(|(label, _)| label.is_none()).map(|(_, values)| values).collect();
            rows.len() >= min_rows
                && matches_statistic(candidate.memory, statistic, &rows, |row| row.memory)
                && matches_statistic(candidate.cpus, statistic, &rows, |row| row.cpus)
        })
    }
}

fn are_present_and_equal(candidate: Option<f64>, other: Option<f64>) -> bool {
    candidate.is_some() && candidate == other
}

/// Whether `total` is this statistic of a column, either unweighted or weighted by each row's
/// count. A missing value always matches.
fn matches_statistic(
    total: Option<f64>,
    statistic: Statistic,
    rows: &[&RowValues],
    value_of: impl Fn(&RowValues) -> Option<f64>,
) -> bool {
    let Some(total) = total else {
        return true;
    };
    let filled = || rows.iter().filter_map(|row| Some((value_of(row)?, row.count)));
    let row_count = filled().count() as f64;
    let sum: f64 = filled().map(|(value, _)| value).sum();
    let weighted: f64 = filled().map(|(value, count)| value * count).sum();
    let weight: f64 = filled().map(|(_, count)| count).sum();
    let values = filled().map(|(value, _)| value);
    // As `[unweighted, weighted]`.
    let expected = match statistic {
        Statistic::Sum | Statistic::Reserve => [sum, weighted],
        Statistic::Average => [sum / row_count, weighted / weight],
        Statistic::Minimum => [values.fold(f64::MAX, f64::min); 2],
        Statistic::Maximum => [values.fold(0.0, f64::max); 2],
    };
    let is_near = |value: &f64| (total - value).abs() <= TOLERANCE * value.abs();
    row_count > 0.0 && expected.iter().any(is_near)
}

/// The label in a row's name or else in its first cell, since “Total:” may be in the cluster
/// column.
fn row_label(entry: &Entry<'_>) -> Option<SummaryLabel> {
    let name = entry.text(Column::Name);
    let first =
        || entry.first_non_empty().and_then(parse_label).filter(|label| label.is_unambiguous);
    let unnamed = name.is_none().then_some(UNNAMED);
    name.and_then(parse_label).or_else(first).or(unnamed)
}

/// The line number and description of each row in a warning.
type RowDescriptions = [(usize, String)];

fn report(
    table: &MappedTable<'_>,
    kind: RowKind,
    skipped: &RowDescriptions,
    ambiguous: &RowDescriptions,
    problems: &mut Problems,
) {
    let summarize =
        |rows: &RowDescriptions| first_few(rows.iter().map(|(_, description)| description.clone()));
    let prefix = table.message_prefix();
    if let Some((line, _)) = skipped.first() {
        problems.warn(
            code::LEFT_OUT_ROWS,
            Place::Row(*line),
            format!(
                "{prefix}{} left out: {}.",
                counted(skipped.len() as u64, "row of totals is", "rows of totals are"),
                summarize(skipped)
            ),
            "If such a row is really a host or a VM, give it a name that does not mean “total”.",
        );
    }
    if let Some((line, _)) = ambiguous.first() {
        problems.warn(
            // Counting a total as a VM errs on the safe side, but counting it as a host overstates
            // capacity.
            match kind {
                RowKind::Hosts => code::DOUBTFUL_HOST,
                _ => code::DOUBTFUL_TOTAL,
            },
            Place::Row(*line),
            format!(
                "{prefix}{} like a total, but the values do not match the other rows: {}. Each \
                 such row is counted.",
                counted(
                    ambiguous.len() as u64,
                    "row is named or placed",
                    "rows are named or placed"
                ),
                summarize(ambiguous)
            ),
            "Remove the row if it is a total.",
        );
    }
}
