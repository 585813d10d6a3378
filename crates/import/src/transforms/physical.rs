//! Sizes VMs for physical servers that are to be virtualized.
//!
//! This applies to a table of servers with peak usage and no VMs. Each server becomes a VM with its
//! peak CPU and memory usage plus 25%. Averages are not used, because they hide working hours. Servers
//! that seem to be redundant are reported, because their VMs could share a host.
//!
//! The servers have already been read as hosts. Those in a usage table are moved to the VMs, and
//! the others remain hosts. Sizes and usage may be in separate tables, which are matched by name.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::code;
use headroom_model::base::words::counted;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{HostGroup, Numbering, Plan, VmGroup};
use headroom_model::units::{Mark, Memory, TwoReadings, excerpt};
use headroom_model::update::Guess;

use crate::decode::sheet::Row;
use crate::formats;
use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::Column;
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};
use crate::inventory::{HostRecord, Inventory, VmRecord, short_name};
use crate::layout::samples::{CPU, FREE, MEMORY, parse_usage};
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::readings::Subject;
use crate::report::list_names;
use crate::values::amounts;
use crate::values::marks::round_reading;

/// The ratio of a VM's size to its server's peak usage.
const SIZING_FACTOR: f64 = 1.25;
/// The memory and cores assumed for hosts when none are specified.
const DEFAULT_HOST: (Memory, u32) = (Memory::from_gib(512), 32);

/// Header fragments for percentiles. These take precedence over peaks, which may last only a
/// minute.
const PERCENTILE: &str = "p95 p99 95th 99th percentil perzentil";
const PEAK: &str = "peak max spitze pointe pico picco hochst";
const PHYSICAL: &str = "physical physisch physique fisic";
const AVERAGE: &str = "avg average mean durchschnitt mittel moyenne promedio media gemiddeld";

/// The peak usage of a server. `None` means not measured.
#[derive(Debug, Clone, Copy, Default)]
struct PeakUsage {
    /// A share of its cores, from 0 to 1.
    cpu: Option<f64>,
    memory: Option<MemoryUsage>,
}

/// How much memory a server used.
#[derive(Debug, Clone, Copy)]
enum MemoryUsage {
    /// A share of the installed memory, from 0 to 1.
    Share(f64),
    Amount(Memory),
    /// The amount that remained free.
    Free(Memory),
}

impl MemoryUsage {
    /// The used share of the installed memory, from 0 to 1.
    fn share_of(self, installed: Memory) -> f64 {
        let share = |part: Memory| part.kib() as f64 / installed.kib().max(1) as f64;
        match self {
            MemoryUsage::Share(share) => share,
            MemoryUsage::Amount(used) => share(used).min(1.0),
            MemoryUsage::Free(free) => (1.0 - share(free)).max(0.0),
        }
    }
}

impl PeakUsage {
    fn is_below_capacity(&self, server: &HostGroup) -> bool {
        let memory = self.memory.map(|used| used.share_of(server.memory));
        let shares = [self.cpu, memory].into_iter().flatten();
        shares.into_iter().any(|share| share < 1.0)
    }
}

impl Inventory {
    /// Converts servers with peak usage into VMs, if the inventory has no VMs.
    pub(crate) fn virtualize_physical_servers(&mut self, tables: &[Table<'_>]) {
        if !self.vms.is_empty() || self.hosts.is_empty() {
            return;
        }
        let peaks: Lookup<String, PeakUsage> = server_tables(tables).flat_map(read_peaks).collect();
        let measured_peak =
            |server: &HostRecord| peaks.get(&short_name(&server.host.name)).copied();
        // “Max. memory” may be the installed maximum, because real usage is not 100% everywhere.
        let is_partly_used = |server: &HostRecord| {
            measured_peak(server).is_some_and(|peak| peak.is_below_capacity(&server.host))
        };
        if !self.hosts.iter().any(is_partly_used) {
            return self.warn_about_missing_peaks(tables);
        }
        self.withdraw_host_warnings(tables, &peaks);
        let (servers, others): (Vec<HostRecord>, Vec<HostRecord>) = std::mem::take(&mut self.hosts)
            .into_iter()
            .partition(|host| peaks.contains_key(&short_name(&host.host.name)));
        let peak = |server: &HostRecord| {
            let name = short_name(&server.host.name);
            peaks.get(&name).copied().unwrap_or_default()
        };
        let vms = servers.iter();
        let vms = vms.map(|server| VmRecord::from(as_vm(&server.host, peak(server))));
        self.vms = vms.collect();
        self.hosts = others;
        self.has_peaks = servers.iter().any(|server| peak(server).cpu.is_some());
        let usage_header = |resource: &str| {
            let mut headers = server_tables(tables).filter_map(|table| {
                let index = peak_column(&table.header, resource)?;
                table.header.raw().nth(index).map(str::to_owned)
            });
            headers.next()
        };
        let servers_without = |is_specified: fn(&PeakUsage) -> bool| -> Vec<&str> {
            let unmeasured = servers.iter().filter(|server| !is_specified(&peak(server)));
            unmeasured.map(|server| server.host.name.as_str()).collect()
        };
        let without_cpu_peak = servers_without(|peak| peak.cpu.is_some());
        let without_memory_peak = servers_without(|peak| peak.memory.is_some());
        self.finish_conversion(tables, servers.len());
        self.warn_about_missing_usage("cores", "CPU peak %", usage_header(CPU), &without_cpu_peak);
        self.warn_about_missing_usage(
            "memory",
            "Memory peak %",
            usage_header(MEMORY),
            &without_memory_peak,
        );
        self.warn_about_redundant_servers();
    }

    /// Warns if the tables seem to list physical servers, but have no peak usage.
    fn warn_about_missing_peaks(&mut self, tables: &[Table<'_>]) {
        let is_average = |header: &ColumnHeader| {
            header.has_part(AVERAGE) && (header.has_part(CPU) || header.has_part(MEMORY))
        };
        let is_physical = |header: &ColumnHeader| header.has_part(PHYSICAL);
        let has_header = |matches_header: &dyn Fn(&ColumnHeader) -> bool| {
            server_tables(tables)
                .any(|table| !table.header.indexes_where(matches_header).is_empty())
        };
        if has_header(&is_average) {
            self.problems.warn_input(
                code::PHYSICAL_SERVERS,
                "The table has only the average usage of the servers. VMs sized by \
                 averages would be too small at peak load."
                    .to_owned(),
                "To size these servers as VMs, add their peak or 95th percentile usage in \
                 the columns “CPU peak %” and “Memory peak %”.",
            );
        } else if has_header(&is_physical) {
            self.problems.warn_input(
                code::PHYSICAL_SERVERS,
                "The table lists physical servers without usage data, so they are imported \
                 as hosts."
                    .to_owned(),
                "To size these servers as VMs, add their peak or 95th percentile usage in \
                 the columns “CPU peak %” and “Memory peak %”.",
            );
        }
    }

    /// Withdraws the warnings that assumed that the rows are hosts and their usage is ignored.
    fn withdraw_host_warnings(&mut self, tables: &[Table<'_>], peaks: &Lookup<String, PeakUsage>) {
        self.problems.withdraw(&[code::DOUBTFUL_HOST, code::IGNORED_COLUMNS]);
        self.questions.withdraw(Subject::Hosts);
        self.possible_totals.clear();
        let is_sized = |host: &HostGroup| host.memory > Memory::ZERO && host.cores > 0;
        let sized = self.hosts.iter().filter(|server| is_sized(&server.host));
        let sized: Interner<String> = sized.map(|server| short_name(&server.host.name)).collect();
        let are_servers = |table: &Table<'_>| table.recognized() == Recognized::As(RowKind::Hosts);
        if tables.iter().all(are_servers) && peaks.keys().all(|name| sized.contains(name)) {
            // The usage table needs no size columns, because another table has them.
            self.problems.withdraw(&[code::MISSING_COLUMN]);
        }
    }

    /// Adds a default host if none remains, and reports how the servers were sized.
    fn finish_conversion(&mut self, tables: &[Table<'_>], server_count: usize) {
        let usage_headers: BTreeSet<String> =
            server_tables(tables).flat_map(peak_headers).collect();
        let usage_headers: Vec<&str> = usage_headers.iter().map(String::as_str).collect();
        let assumption = if self.hosts.is_empty() {
            let host =
                HostGroup { count: 0, ..HostGroup::new("host", DEFAULT_HOST.0, DEFAULT_HOST.1) };
            self.hosts.push(HostRecord::from(host));
            format!(" Hosts with {} and {} cores are assumed.", DEFAULT_HOST.0, DEFAULT_HOST.1)
        } else {
            String::new()
        };
        self.problems.warn_input(
            code::PHYSICAL_SERVERS,
            format!(
                "{}, sized at peak CPU and memory usage ({}) plus 25%.{assumption}",
                counted(
                    server_count as u64,
                    "physical server becomes a VM",
                    "physical servers become VMs"
                ),
                list_names(&usage_headers)
            ),
            "Enter the size of your hosts to see how many are needed.",
        );
    }

    /// Warns that servers without usage data keep their full size, which overstates their demand.
    ///
    /// `header` is that of the usage column. If there is none, `default_header` is suggested.
    fn warn_about_missing_usage(
        &mut self,
        resource: &str,
        default_header: &str,
        header: Option<String>,
        servers: &[&str],
    ) {
        let reason = match &header {
            Some(header) => format!("“{}” has no usable number", excerpt(header)),
            None => "no column specifies the usage".to_owned(),
        };
        self.problems.warn_names(
            code::PHYSICAL_SERVERS,
            servers,
            ("server keeps", "servers keep"),
            &format!("all {resource}, because {reason}"),
            &format!(
                "Enter the peak or 95th percentile usage in the column “{}”.",
                excerpt(header.as_deref().unwrap_or(default_header))
            ),
        );
    }

    /// Warns about servers whose names differ only by a number. They may be redundant and rely on
    /// separate hardware.
    fn warn_about_redundant_servers(&mut self) {
        let mut by_stem: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for vm in &self.vms {
            let name = vm.vm.name.as_str();
            let stem = Numbering::from_name(name).stem;
            if stem.len() < name.len() {
                by_stem.entry(stem).or_default().push(name);
            }
        }
        let groups = by_stem.into_values().filter(|names| names.len() > 1);
        let names: Vec<&str> = groups.flatten().collect();
        if !names.is_empty() {
            self.problems.warn_input(
                code::PHYSICAL_SERVERS,
                format!(
                    "These servers may be redundant pairs or groups, and could share a host as \
                     VMs: {}.",
                    list_names(&names)
                ),
                "Add an anti-affinity rule for those that must not fail together.",
            );
        }
    }
}

/// Disables CPU overcommit unless the plan specifies a ratio, because each vCPU represents a core
/// that is needed at peak load.
pub(crate) fn limit_vcpus(plan: &Plan, problems: &mut Problems) -> Option<Guess> {
    if plan.policy.vcpus_per_core.is_some() {
        return None;
    }
    problems.warn_input(
        code::PHYSICAL_SERVERS,
        "The limit is set to 1 vCPU per core, because the VMs are sized for peak usage.".to_owned(),
        "Allow more vCPUs per core if the servers peak at different times.",
    );
    Some(Guess::NoCpuOvercommit)
}

/// The headers of all columns with a peak usage.
pub(crate) fn usage_headers(tables: &[Table<'_>]) -> Vec<String> {
    server_tables(tables).flat_map(peak_headers).collect()
}

/// The generic tables of hosts, which may list physical servers.
fn server_tables<'t, 'a>(tables: &'t [Table<'a>]) -> impl Iterator<Item = &'t Table<'a>> {
    tables
        .iter()
        .filter(|table| table.recognized() == Recognized::As(RowKind::Hosts))
        .filter(|table| formats::matching_formats(&table.header).is_empty())
}

/// The VM that a server becomes.
///
/// Sizes are rounded up to whole GiB and vCPUs, and capped at the installed size. For example, 16
/// cores at 30% give 16 × 0.3 × 1.25 = 6 vCPUs. An unmeasured resource keeps its full size.
fn as_vm(server: &HostGroup, peak: PeakUsage) -> VmGroup {
    let needed = |installed: f64, share: Option<f64>| match share {
        Some(share) => libm::ceil(installed * share * SIZING_FACTOR).min(installed).max(1.0),
        None => installed,
    };
    let gib = Memory::from_gib(1).kib() as f64;
    let used = peak.memory.map(|used| used.share_of(server.memory));
    let memory = needed(libm::ceil(server.memory.kib() as f64 / gib), used);
    VmGroup {
        count: server.count,
        ..VmGroup::new(
            &server.name,
            Memory::from_gib(memory as u64).min(server.memory),
            needed(server.cores.into(), peak.cpu) as u32,
        )
    }
}

/// The indices of the `[CPU, memory]` usage columns.
fn peak_columns(header: &HeaderRow) -> [Option<usize>; 2] {
    [CPU, MEMORY].map(|resource| peak_column(header, resource))
}

/// The usage column for [`CPU`] or [`MEMORY`]. Percentiles take precedence over peaks.
fn peak_column(header: &HeaderRow, resource: &str) -> Option<usize> {
    let mut kinds = [PERCENTILE, PEAK].into_iter();
    kinds.find_map(|kind| {
        let indices =
            header.indexes_where(|column| column.has_part(resource) && column.has_part(kind));
        indices.first().copied()
    })
}

/// The headers of the [`peak_columns`].
fn peak_headers(table: &Table<'_>) -> Vec<String> {
    let indices = peak_columns(&table.header).into_iter().flatten();
    let headers = indices.filter_map(|index| table.header.raw().nth(index));
    headers.map(str::to_owned).collect()
}

/// The short name and peak usage of each server. Empty if the table has no name or usage column.
fn read_peaks(table: &Table<'_>) -> Vec<(String, PeakUsage)> {
    // Each is the column's index and whether it contains percentages.
    let [cpu, memory] = peak_columns(&table.header)
        .map(|index| index.map(|index| (index, has_percents(table, index))));
    let (columns, _) = table.header.map_by_words(RowKind::Hosts);
    let column_index =
        |wanted| columns.iter().find(|(column, _)| *column == wanted).map(|(_, index)| *index);
    let (Some(name_column), true) = (column_index(Column::Name), cpu.or(memory).is_some()) else {
        return Vec::new();
    };
    let free_columns = table.header.indexes_where(|header| header.has_part(FREE));
    let rows = table.rows.iter().map(|row| {
        let peak = PeakUsage {
            cpu: cpu.and_then(|(index, is_percent)| parse_share(row.cell(index), is_percent)),
            memory: memory.and_then(|(index, is_percent)| {
                let share = || parse_share(row.cell(index), is_percent);
                match (parse_amount(&table.header, row, index), free_columns.contains(&index)) {
                    (Some(amount), true) => Some(MemoryUsage::Free(amount)),
                    (Some(amount), false) => Some(MemoryUsage::Amount(amount)),
                    (None, true) => Some(MemoryUsage::Share(1.0 - share()?)),
                    (None, false) => share().map(MemoryUsage::Share),
                }
            }),
        };
        (short_name(row.cell(name_column).trim()), peak)
    });
    rows.collect()
}

/// Whether a column contains percentages (`85 %`, `85`) rather than fractions (`0.85`, as workbooks
/// store them). An idle server may use less than 1%, so the other rows and other columns with “%” in
/// their headers are considered too.
fn has_percents(table: &Table<'_>, index: usize) -> bool {
    let percent_columns = table.header.indexes_where(|header| {
        header.raw.contains('%') && (header.has_part(CPU) || header.has_part(MEMORY))
    });
    let related_columns =
        if percent_columns.contains(&index) { percent_columns } else { vec![index] };
    let cells = table.rows.iter();
    let mut cells = cells.flat_map(|row| related_columns.iter().map(|index| row.cell(*index)));
    cells.any(|cell| cell.contains('%') || parse_usage(cell).is_some_and(|number| number > 1.0))
}

/// Parses a percentage or a fraction into a share above 0 and at most 1.
fn parse_share(cell: &str, is_percent: bool) -> Option<f64> {
    let share = parse_usage(cell)? / if is_percent { 100.0 } else { 1.0 };
    (share > 0.0 && share <= 1.0).then_some(share)
}

/// Parses an amount of memory. Returns `None` if it is invalid or has no unit, as in a column of
/// shares.
fn parse_amount(header: &HeaderRow, row: &Row<'_>, index: usize) -> Option<Memory> {
    let (cell, unit) = (row.cell(index).trim(), header.unit(index));
    let has_unit = cell.ends_with(char::is_alphabetic);
    let text = if has_unit { cell.to_owned() } else { format!("{cell} {unit}") };
    let is_amount = has_unit || !unit.is_empty();
    let reading = TwoReadings::of(&text).and_then(round_reading).unwrap_or(Mark::Decimal);
    is_amount.then(|| {
        amounts::read_memory(&text).or_else(|_| amounts::read_memory(&reading.apply(&text))).ok()
    })?
}
