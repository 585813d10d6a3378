//! Turns the rows of a mapped table into host, VM and cluster records.

use crate::cells::formulas;
use std::cell::OnceCell;

use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::model::Power;

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::cells::totals::TotalColumns;
use crate::cells::{cpu_load, host_notes, records, state_codes, total_rows};
use crate::facts::{HOST_MONITORING_OFF, after_failure_by_drs};
use crate::formats::Format;
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::host_evidence::{CpuLoad, HostPlatform};
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::layout::platform;
use crate::problems::{PlanPart, Problems, RowProblem};
use crate::progress::RowProgress;
use crate::readings::{Inquiry, Subject};
use crate::report::{into_warning, refusal};
use crate::transforms::{named_hosts, rules};
use crate::values::{states, vm_ids};
use crate::vendors::{self, Vendor};

/// Parses the hosts or VMs of one table, with the steps of its vendor.
struct RowParser<'a> {
    format: Option<&'a Format>,
    vendor: Option<&'static Vendor>,
    /// Found when the first host is read.
    host_columns: OnceCell<HostColumns<'a>>,
}

/// The columns of a host table that describe the cluster rather than the host's size.
struct HostColumns<'a> {
    cpu_load: Vec<usize>,
    totals: TotalColumns<'a>,
    product: Vec<usize>,
}

impl<'a> RowParser<'a> {
    fn new(table: &MappedTable<'_>, format: Option<&'a Format>) -> RowParser<'a> {
        RowParser { format, vendor: vendors::for_table(table), host_columns: OnceCell::new() }
    }

    /// Parses a host, which is in `default_cluster` unless its row names one.
    fn host(
        &self,
        entry: &Entry<'a>,
        default_cluster: &str,
        problems: &mut Problems,
    ) -> Result<HostRecord, RowProblem> {
        let mut record = records::parse_host(entry, problems)?;
        let table = entry.table();
        let columns = self.host_columns.get_or_init(|| HostColumns {
            cpu_load: table.header.indexes_where(cpu_load::is_load_column),
            totals: TotalColumns::new(table),
            product: table
                .header
                .indexes_where(|header| platform::is_platform_column(header, true)),
        });
        record.table_number = table.number;
        record.cpu_load =
            columns.cpu_load.iter().find_map(|&index| CpuLoad::read(entry, index, &record.host));
        record.totals = columns.totals.read(entry, record.host.memory);
        record.platform = HostPlatform::new(
            self.format.and_then(|format| format.platform),
            columns.product.iter().map(|&index| entry.cell(index)),
        );
        if record.cluster.name.is_empty() {
            default_cluster.clone_into(&mut record.cluster.name);
        }
        if let Some(vendor) = self.vendor {
            (vendor.on_host)(entry, &mut record);
        }
        Ok(record)
    }

    fn vm(&self, entry: &Entry<'_>, problems: &mut Problems) -> Result<VmRecord, RowProblem> {
        let mut record = records::parse_vm(entry, problems)?;
        record.table_number = entry.table().number;
        if self.format.is_some() {
            record.vm.ids = platform_id(&record);
        } else if record.vm.count == 1 {
            let id = entry
                .text(Column::VmId)
                .and_then(|cell| vm_ids::parse(cell, record.vm.restarts_to_move));
            record.vm.ids.extend(id);
        }
        if let Some(vendor) = self.vendor {
            (vendor.on_vm)(entry, &mut record);
        }
        rules::join_groups(&mut record, entry);
        Ok(record)
    }
}

impl Inventory {
    /// Turns the rows of a host, VM or cluster table into records. `format` is `None` for a generic
    /// table.
    pub(super) fn read_rows(
        &mut self,
        mapped: &MappedTable<'_>,
        format: Option<&Format>,
        steps: &mut RowProgress<'_, '_>,
    ) {
        let kind = mapped.kind;
        let first_problem = self.problems.mark();
        let initial_count = self.hosts.len() + self.vms.len();
        report_first_disk_only(mapped, &mut self.problems);
        let sizes = self.vms.iter().map(|row| row.vm.memory.assigned().times(row.vm.count.into()));
        let earlier = sizes.reduce(|sum, size| sum.plus(size)).unwrap_or_default();
        let (summary_rows, possible_total) =
            total_rows::find_total_rows(mapped, kind, earlier, &mut self.problems);
        if let Some((name, cause)) = possible_total {
            self.possible_totals.push(Inquiry {
                name,
                subject: Subject::Host,
                code: code::DOUBTFUL_HOST,
                cause,
                correction: "Remove the row if it is a total.",
            });
        }
        let mut first_error: Option<Problem> = None;
        // A caption such as “Cluster North” precedes its hosts.
        let mut cluster = String::new();
        let (first_host, mut absent_hosts) = (self.hosts.len(), Vec::new());
        let mut struck_through = Vec::new();
        let parser = RowParser::new(mapped, format);
        for entry in mapped.entries() {
            if let Some(cluster_name) = summary_rows.get(&entry.line()) {
                cluster.clone_from(cluster_name);
                continue;
            }
            let mark = self.problems.mark();
            let result = match kind {
                RowKind::Hosts | RowKind::Vms
                    if let Some(problem) = formulas::unsaved_in_row(&entry) =>
                {
                    Err(problem)
                }
                RowKind::Hosts => parser.host(&entry, &cluster, &mut self.problems).map(|host| {
                    if host_notes::is_absent(&entry) {
                        absent_hosts.push(self.hosts.len());
                    }
                    self.hosts.push(host);
                }),
                RowKind::Vms if host_notes::is_struck_through(&entry) => {
                    struck_through.push(entry.text_or_empty(Column::Name));
                    Ok(())
                }
                RowKind::Vms => parser.vm(&entry, &mut self.problems).map(|vm| self.vms.push(vm)),
                RowKind::Clusters => {
                    self.read_ha(&entry);
                    records::parse_cluster(&entry, &mut self.problems)
                        .map(|record| self.cluster_records.push(record))
                }
                _ => break,
            };
            steps.advance();
            if let Err(problem) = result {
                first_error.get_or_insert_with(|| problem.clone().into());
                self.skip_row(&entry, &cluster, problem);
            }
            self.problems.attribute_to_row(mark, || {
                let mut origin = entry.origin();
                if origin.cluster.name.is_empty() {
                    origin.cluster.name.clone_from(&cluster);
                }
                (entry.text_or_empty(Column::Name), origin)
            });
        }
        self.remove_planned_hosts(first_host, &absent_hosts);
        let struck_through: Vec<&str> = struck_through.iter().map(String::as_str).collect();
        self.problems.warn_names(
            code::LEFT_OUT_ROWS,
            &struck_through,
            ("VM is", "VMs are"),
            "struck through and left out",
            "Remove the strikethrough to include a VM.",
        );
        let half = match kind {
            RowKind::Hosts => PlanPart::Hosts,
            RowKind::Vms => PlanPart::Vms,
            _ => return,
        };
        if self.hosts.len() + self.vms.len() == initial_count {
            self.refuse_rows(kind, first_error);
        }
        self.problems.attribute_to_part(first_problem, half);
    }

    /// Reports an unreadable row. `cluster` is from the caption above it.
    fn skip_row(&mut self, entry: &Entry<'_>, cluster: &str, problem: RowProblem) {
        let (kind, mark) = (entry.table().kind, self.problems.mark());
        if kind == RowKind::Hosts {
            self.unread_hosts.extend(named_hosts::skipped_host_placeholder(entry, cluster));
        } else if kind == RowKind::Vms {
            self.unread_vms.extend(entry.name());
        }
        if kind == RowKind::Vms && matches!(state_codes::read_power(entry), Ok((Power::Stopped, _)))
        {
            self.problems.push_stopped_row(problem);
        } else {
            self.problems.push_row(problem, None);
        }
        if kind == RowKind::Hosts {
            self.problems.leave_host_out(mark);
        }
    }

    /// Records the HA setting in a cluster's row.
    fn read_ha(&mut self, entry: &Entry<'_>) {
        self.read_drs(entry);
        if let Some(is_enabled) =
            entry.optional(Column::HaEnabled, states::parse_bool, &mut self.problems)
        {
            self.set_ha(entry.origin(), is_enabled);
        }
        if entry.field("hostmonitoring").is_some_and(|cell| cell.eq_ignore_ascii_case("disabled")) {
            self.problems.warn_ha_fault(
                code::HOST_MONITORING_OFF,
                HOST_MONITORING_OFF,
                "Enable host monitoring. Capacity is calculated as if it were on.",
            );
        }
    }

    /// Records whether DRS moves VMs by itself, if a cluster's row shows that.
    fn read_drs(&mut self, entry: &Entry<'_>) {
        let level = entry.field("drsdefaultvmbehavior").or(entry.field("drsautomationlevel"));
        let is_enabled = entry.field("drsenabled").and_then(|cell| states::parse_bool(cell).ok());
        if let Some(after_failure) = after_failure_by_drs(is_enabled, level.unwrap_or_default()) {
            self.add_fact(entry.origin(), move |plan| {
                plan.policy.after_failure = Some(after_failure)
            });
        }
    }

    /// Reports a table without readable rows. `first_problem` is the error in its first row, if it
    /// has rows.
    fn refuse_rows(&mut self, kind: RowKind, first_problem: Option<Problem>) {
        let mut error = no_rows_error(kind);
        if let Some(first) = first_problem {
            (error.cause, error.place) = (format!("{} {}", error.cause, first.cause), first.place);
            // Importing only the hosts would make the cluster look safe.
            if kind == RowKind::Vms {
                self.problems.refuse(error.clone());
            }
        }
        self.reject_table(error, into_warning(no_rows_error(kind)));
    }

    /// Removes the planned or retired hosts at the ascending indices `planned`, unless their table
    /// has no others. `table_start` is the index of that table's first host.
    fn remove_planned_hosts(&mut self, table_start: usize, planned: &[usize]) {
        if planned.is_empty() || planned.len() == self.hosts.len() - table_start {
            return;
        }
        let names = planned.iter().filter_map(|&index| self.hosts.get(index));
        let names: Vec<&str> = names.map(|host| host.host.name.as_str()).collect();
        self.problems.warn_names(
            code::LEFT_OUT_ROWS,
            &names,
            ("host is", "hosts are"),
            "marked as planned or retired and left out",
            "Remove the note if the host is in service.",
        );
        for &index in planned.iter().rev() {
            self.hosts.remove(index);
        }
    }
}

/// The id by which the platform's own tools address a VM. PowerCLI prefixes it with its type.
fn platform_id(record: &VmRecord) -> Vec<String> {
    let id = record.id.trim_start_matches("VirtualMachine-");
    let is_known = !id.is_empty() && record.vm.count == 1;
    is_known.then(|| id.to_owned()).into_iter().collect()
}

fn no_rows_error(kind: RowKind) -> Problem {
    let noun = match kind {
        RowKind::Hosts => "hosts",
        _ => "VMs",
    };
    refusal(
        code::NO_ROWS,
        format!("The table of {noun} has no readable rows."),
        "Give each row a name and a memory size, such as 16 GiB.",
    )
}

/// Warns if a table lists only the first disk of each guest.
fn report_first_disk_only(table: &MappedTable<'_>, problems: &mut Problems) {
    let has_first_disk = |entry: Entry<'_>| entry.decimal(Column::FirstDisk) > Some(0.0);
    if table.entries().any(has_first_disk) {
        problems.warn_input(
            code::LOST_MEANING,
            format!(
                "{}Only the first disk of each guest is listed, so other disks are not counted.",
                table.message_prefix()
            ),
            "Enter the total disk sizes before you rely on the storage results.",
        );
    }
}
