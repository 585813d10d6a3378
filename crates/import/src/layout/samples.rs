//! Reduces a time series of server usage to one row per server, with the 95th percentile and the peak.
//!
//! A performance counter log (PDH-CSV, as written by Windows, `typeperf` and `relog`) has one column
//! per counter and server. Other tables name the server in each row.
//!
//! The summary has the columns “p95 …” and “peak …”, from which `transforms::physical` sizes VMs.

use headroom_model::base::{Interner, Lookup};
use headroom_model::units::read_decimal;

use crate::decode::sheet::{Row, Sheet};
use crate::headers::column_header::{compact, folded};
use crate::headers::columns::Column;
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};

/// The start of the first header in a performance counter log.
const COUNTER_LOG_PREFIX: &str = "(PDH-CSV";
/// Headers of timestamp columns.
const TIMESTAMP_HEADERS: [&str; 12] = [
    "time",
    "timestamp",
    "date",
    "datetime",
    "datum",
    "zeit",
    "zeitstempel",
    "uhrzeit",
    "heure",
    "hora",
    "fecha",
    "ora",
];
/// Header fragments that denote CPU usage.
pub(crate) const CPU: &str = "cpu proc";
/// Header fragments that denote memory.
pub(crate) const MEMORY: &str = "mem ram speicher geheugen";
/// Header fragments that denote a free amount.
pub(crate) const FREE: &str = "free avail frei verfugbar libre disponib";
/// Header fragments that denote a used amount.
const USED: &str = "used usage util load last benutz belegt genutzt";

/// Reduces a time series to one row per server. Any other sheet is returned unchanged.
pub(crate) fn summarize_by_server(sheet: Sheet) -> Sheet {
    let summary = summarize_counter_log(&sheet).or_else(|| summarize_timestamped_rows(&sheet));
    summary.unwrap_or(sheet)
}

/// The samples of one metric for one server.
#[derive(Debug, Default)]
struct Series<'a> {
    column_header: String,
    /// Whether the samples are free amounts, so that the lowest value marks peak usage.
    is_free: bool,
    /// A suffix for the summary values, such as “%”, if the cells lack it.
    unit: &'static str,
    /// Each sample's value and original text.
    samples: Vec<(f64, &'a str)>,
}

impl<'a> Series<'a> {
    fn add_sample(&mut self, cell: &'a str) {
        if let Some(number) = parse_usage(cell) {
            self.samples.push((number, cell.trim()));
        }
    }

    /// Returns the original text of the samples at the 95th percentile (nearest rank) and at peak
    /// usage.
    fn p95_and_peak(&mut self) -> [&'a str; 2] {
        // Sort from the lowest usage to the highest.
        self.samples.sort_by(
            |a, b| {
                if self.is_free { b.0.total_cmp(&a.0) } else { a.0.total_cmp(&b.0) }
            },
        );
        let p95_index = (self.samples.len() * 95).div_ceil(100).saturating_sub(1);
        let cell = |sample: Option<&(f64, &'a str)>| sample.map_or("", |(_, cell)| *cell);
        [cell(self.samples.get(p95_index)), cell(self.samples.last())]
    }
}

/// A server's metrics, and the cells that do not change over time.
#[derive(Debug, Default)]
struct Server<'a> {
    name: &'a str,
    constant_cells: Vec<&'a str>,
    series: Vec<Series<'a>>,
}

/// Builds a sheet with one row per server. All servers must have the same metrics.
fn summary_sheet(
    name: &str,
    constant_headers: &[&str],
    mut servers: Vec<Server<'_>>,
) -> Option<Sheet> {
    let mut sheet = Sheet::new(name);
    constant_headers.iter().for_each(|column_header| sheet.push(column_header));
    for series in &servers.first()?.series {
        sheet.push(&format!("p95 {}", series.column_header));
        sheet.push(&format!("peak {}", series.column_header));
    }
    sheet.end_row(1);
    for (server, line) in servers.iter_mut().zip(2..) {
        server.constant_cells.iter().for_each(|cell| sheet.push(cell));
        for series in &mut server.series {
            let unit = if series.is_free && series.samples.is_empty() { "" } else { series.unit };
            let statistics = series.p95_and_peak().map(|cell| format!("{cell}{unit}"));
            statistics.iter().for_each(|cell| sheet.push(cell));
        }
        sheet.end_row(line);
    }
    Some(sheet)
}

/// The indexes of a server's two series in a counter log.
const CPU_SERIES: usize = 0;
const FREE_MEMORY_SERIES: usize = 1;

/// A counter path in a column header, such as `\\SERVER\Memory\Available MBytes`.
struct Counter<'a> {
    server: &'a str,
    /// [`CPU_SERIES`] or [`FREE_MEMORY_SERIES`].
    series_index: usize,
    unit: &'static str,
}

impl<'a> Counter<'a> {
    fn parse(column_header: &'a str) -> Option<Counter<'a>> {
        let (server, path) = column_header.trim().strip_prefix("\\\\")?.split_once('\\')?;
        let (object, counter) = path.rsplit_once('\\')?;
        let (object, counter) = (folded(object), folded(counter));
        let cpu_keywords = ["processor time", "prozessorzeit"];
        let free_keywords = ["available", "verfugbar"];
        let has = |words: &[&str]| words.iter().any(|word| counter.contains(word));
        let (series_index, unit) = if object.contains("(_total)") && has(&cpu_keywords) {
            // `Processor(_Total)\% Processor Time`, and not a single core.
            (CPU_SERIES, "%")
        } else if !object.contains('(') && has(&free_keywords) {
            // `Memory\Available MBytes`, and not an instance such as `NUMA Node Memory(0)`.
            (FREE_MEMORY_SERIES, counter_unit(&counter)?)
        } else {
            return None;
        };
        Some(Counter { server, series_index, unit })
    }
}

/// The unit with which the name of a counter ends.
fn counter_unit(counter: &str) -> Option<&'static str> {
    // The first match wins, so “bytes” must follow “mbytes” and “kbytes”.
    const UNITS: [(&str, &str); 5] =
        [("mbytes", "MiB"), ("mb", "MiB"), ("kbytes", "KiB"), ("kb", "KiB"), ("bytes", "bytes")];
    let entry = UNITS.iter().find(|(suffix, _)| counter.ends_with(suffix));
    entry.map(|(_, unit)| *unit)
}

/// Summarizes a performance counter log. Returns `None` for any other sheet.
fn summarize_counter_log(sheet: &Sheet) -> Option<Sheet> {
    let mut rows = sheet.rows().filter(|row| !row.is_blank());
    // Another header row may precede the log's own.
    let header =
        rows.by_ref().take(2).find(|row| row.cell(0).trim().starts_with(COUNTER_LOG_PREFIX))?;
    let mut servers: Vec<Server<'_>> = Vec::new();
    // (column index, server index, series index)
    let mut counter_columns = Vec::new();
    for (index, column_header) in header.cells().enumerate().skip(1) {
        let Some(counter) = Counter::parse(column_header) else {
            continue;
        };
        let is_same_server = |server: &Server<'_>| server.name.eq_ignore_ascii_case(counter.server);
        let server_index = servers.iter().position(is_same_server).unwrap_or_else(|| {
            let cpu = Series { column_header: "CPU %".to_owned(), unit: "%", ..Series::default() };
            let free_memory = Series {
                column_header: "memory free (MiB)".to_owned(),
                is_free: true,
                ..Series::default()
            };
            servers.push(Server {
                name: counter.server,
                constant_cells: vec![counter.server],
                series: vec![cpu, free_memory],
            });
            servers.len() - 1
        });
        if counter.series_index == FREE_MEMORY_SERIES {
            let series = &mut servers[server_index].series[FREE_MEMORY_SERIES];
            // A log of all memory counters has the same amount in several units.
            if !series.unit.is_empty() {
                continue;
            }
            // Servers can differ in the unit, so each value states its own.
            series.unit = counter.unit;
            series.column_header = format!("memory free ({})", counter.unit);
        }
        counter_columns.push((index, server_index, counter.series_index));
    }
    for row in rows {
        for (index, server_index, series_index) in &counter_columns {
            servers[*server_index].series[*series_index].add_sample(row.cell(*index));
        }
    }
    summary_sheet(&sheet.name, &["Server"], servers)
}

/// Summarizes a table with one row per server and timestamp. Returns `None` for any other sheet.
fn summarize_timestamped_rows(sheet: &Sheet) -> Option<Sheet> {
    let mut rows = sheet.rows().filter(|row| !row.is_blank());
    let header_row = rows.next()?;
    let time_columns = header_row.cells().enumerate();
    let time_columns = time_columns
        .filter(|(_, column_header)| TIMESTAMP_HEADERS.contains(&compact(column_header).as_str()));
    let time_columns: Vec<usize> = time_columns.map(|(index, _)| index).collect();
    if time_columns.is_empty() {
        return None;
    }
    let header = HeaderRow::new(&header_row);
    if header.recognize() != Recognized::As(RowKind::Hosts) {
        return None;
    }
    let (columns, _) = header.map_by_words(RowKind::Hosts);
    let mut names = columns.iter().filter(|(column, _)| *column == Column::Name);
    let &(_, name_column) = names.next()?;
    let usage_columns = header.indexes_where(|column_header| {
        let is_usage = column_header.raw.contains('%')
            || column_header.has_part(USED)
            || column_header.has_part(FREE);
        is_usage && (column_header.has_part(CPU) || column_header.has_part(MEMORY))
    });
    let headers: Vec<&str> = header.raw().collect();
    let constant_columns = (0..headers.len())
        .filter(|index| !time_columns.contains(index) && !usage_columns.contains(index));
    let constant_columns: Vec<usize> = constant_columns.collect();
    let rows: Vec<Row<'_>> = rows.collect();
    let distinct_names: Interner<&str> =
        rows.iter().map(|row| row.cell(name_column).trim()).collect();
    // If no name repeats, this is an ordinary host table with a date column.
    if usage_columns.is_empty() || distinct_names.len() >= rows.len() {
        return None;
    }
    let mut servers: Vec<Server<'_>> = Vec::new();
    let mut server_indices = Lookup::default();
    for row in &rows {
        let server_name = row.cell(name_column).trim();
        let server_index = *server_indices.entry(server_name).or_insert_with(|| {
            servers.push(Server {
                name: server_name,
                constant_cells: constant_columns.iter().map(|index| row.cell(*index)).collect(),
                series: usage_columns
                    .iter()
                    .map(|index| Series {
                        column_header: headers[*index].to_owned(),
                        is_free: header
                            .indexes_where(|column_header| column_header.has_part(FREE))
                            .contains(index),
                        unit: "",
                        samples: Vec::new(),
                    })
                    .collect(),
            });
            servers.len() - 1
        });
        for (series, index) in servers[server_index].series.iter_mut().zip(&usage_columns) {
            series.add_sample(row.cell(*index));
        }
    }
    let constant_headers: Vec<&str> =
        constant_columns.iter().map(|index| headers[*index]).collect();
    summary_sheet(&sheet.name, &constant_headers, servers)
}

/// Parses a usage value, which may have a decimal comma and a percent sign.
pub(crate) fn parse_usage(cell: &str) -> Option<f64> {
    let number = cell.trim().trim_end_matches('%').trim().replace(',', ".");
    Some(read_decimal(&number)?.to_f64())
}
