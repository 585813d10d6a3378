//! Applies the GPU columns of generic tables.
//!
//! A host's GPUs are usually cards, but a VM's may be slices of one. So they are counted only if both headers name
//! the same unit, and the current placement obeys the counts. Otherwise the VM is limited to the hosts that have any
//! GPU, and the rules stay unconfirmed. In both cases, a VM needs the model that it has now.

use std::sync::Arc;

use headroom_model::base::Lookup;
use headroom_model::base::code;
use headroom_model::model::bounds::MAX_HOSTS;
use headroom_model::model::{AccessKind, AccessLimits, Power, member_name};
use headroom_model::units::excerpt;

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::devices::{Device, HOST_DEVICES};
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::headers::meaning::Meaning;
use crate::inventory::{Inventory, short_name};
use crate::options::Options;
use crate::readings::{Inquiry, Subject, column_name};
use crate::values::{self, states};

/// The name of the device, by which a later table removes it.
const DEVICE: &str = AccessLimits::GPU_PASSTHROUGH;

/// What the cells of one row contain.
#[derive(Default)]
struct Gpus {
    /// It is 1 if a cell has only a model or a size.
    count: u32,
    /// The model, as by [`compact`]; empty if no cell has one.
    model: String,
}

impl Gpus {
    fn read(entry: &Entry<'_>) -> Gpus {
        let (table, mut gpus, mut counted) = (entry.table(), Gpus::default(), None);
        for (index, header) in table.header.columns().enumerate() {
            let cell = entry.cell(index);
            if !table.meanings(index).any(|column| column == Column::Gpus)
                || states::means_none(cell)
            {
                continue;
            }
            let (factor, model) = cell.split_once(['x', '×', '*']).unwrap_or_default();
            match (
                values::without_pieces(cell).parse::<f64>(),
                factor.trim().parse(),
                states::parse_bool(cell),
            ) {
                (Ok(size), ..) if is_size(header) => gpus.count |= u32::from(size > 0.0),
                (Ok(count), ..) => counted = counted.or(Some(libm::ceil(count) as u32)),
                (_, Ok(count), _) => {
                    (counted, gpus.model) = (counted.or(Some(count)), compact(model))
                }
                (.., Ok(has_gpu)) => gpus.count |= u32::from(has_gpu),
                _ if is_size(header) => gpus.count = 1,
                _ => (gpus.count, gpus.model) = (1, compact(cell)),
            }
        }
        Gpus { count: counted.unwrap_or(gpus.count), ..gpus }
    }
}

fn is_size(header: &ColumnHeader) -> bool {
    !header.unit.is_empty() || header.has_part("mem ram speicher")
}

/// What the GPU columns of a table count.
#[derive(Clone, Copy, PartialEq)]
enum Unit {
    Cards,
    Slices,
    Memory,
}

fn unit(table: &MappedTable<'_>) -> Option<Unit> {
    let headers = Vec::from_iter(
        table.indexes_of(Column::Gpus).filter_map(|index| table.header.columns().nth(index)),
    );
    headers.first()?;
    Some(if headers.iter().any(|header| header.has_part("vgpu profil partition slice")) {
        Unit::Slices
    } else if headers.iter().all(|header| is_size(header)) {
        Unit::Memory
    } else {
        Unit::Cards
    })
}

/// The GPUs in the rows of some tables, by the number of the table and the line.
fn read_rows<'a>(
    tables: impl Iterator<Item = &'a MappedTable<'a>>,
) -> Lookup<(usize, usize), Gpus> {
    let entries = tables.flat_map(MappedTable::entries);
    entries.map(|entry| ((entry.table().number, entry.line()), Gpus::read(&entry))).collect()
}

impl Inventory {
    /// Counts the GPUs of hosts and VMs, or limits and flags the VMs that have one.
    pub(crate) fn read_gpus<'a>(&mut self, tables: &'a [MappedTable<'a>], options: &Options) {
        let of_kind =
            |kind| tables.iter().filter(move |table| table.kind == kind && table.has(Column::Gpus));
        let host_rows = read_rows(of_kind(RowKind::Hosts));
        let host_unit = of_kind(RowKind::Hosts).find_map(unit);
        let none = Gpus::default();
        let hosts = Vec::from_iter(
            self.hosts
                .iter()
                .map(|host| host_rows.get(&(host.table_number, host.line)).unwrap_or(&none)),
        );
        for table in of_kind(RowKind::Vms) {
            let rows = read_rows([table].into_iter());
            let vms = self.vms.iter().enumerate();
            let vms = vms.filter_map(|(at, vm)| Some((at, rows.get(&(vm.table_number, vm.line))?)));
            let vms = Vec::from_iter(vms.filter(|(_, gpus)| gpus.count > 0));
            let are_alike = unit(table) == host_unit
                && host_unit != Some(Unit::Memory)
                && self.obeys(&hosts, &vms);
            self.apply_gpus(table, &hosts, &vms, host_unit.map(|_| are_alike), options);
        }
    }

    /// The position of the host that a VM runs on.
    fn host_of(&self, vm: usize) -> Option<usize> {
        let name = short_name(self.vms[vm].vm.current_host(0)?);
        self.hosts.iter().position(|host| short_name(&host.host.name) == name)
    }

    /// Whether no host runs VMs with more GPUs than it has.
    fn obeys(&self, hosts: &[&Gpus], vms: &[(usize, &Gpus)]) -> bool {
        let mut free = Vec::from_iter(hosts.iter().map(|gpus| i64::from(gpus.count)));
        for (at, gpus) in vms.iter().filter(|(at, _)| self.vms[*at].vm.power == Power::Running) {
            if let Some(host) = self.host_of(*at) {
                free[host] -= i64::from(gpus.count) * i64::from(self.vms[*at].vm.count);
            }
        }
        free.iter().all(|free| *free >= 0)
    }

    /// `are_alike` is whether hosts and VMs count in one unit, or `None` if the hosts have no such column.
    fn apply_gpus(
        &mut self,
        table: &MappedTable<'_>,
        hosts: &[&Gpus],
        vms: &[(usize, &Gpus)],
        are_alike: Option<bool>,
        options: &Options,
    ) {
        let platform = options.platform.or(self.named_platform).or(self.platform);
        let migrates_live = unit(table) == Some(Unit::Slices)
            && platform.is_some_and(|platform| platform.gpu_support().live_migration.value);
        let device = if migrates_live { AccessLimits::VGPU } else { DEVICE };
        self.device_columns.extend([device]);
        let index = table.index_of(Column::Gpus).unwrap_or_default();
        let name = column_name(table.header.raw().nth(index).unwrap_or_default(), index);
        let answer = options
            .answer(&name, Subject::Gpus)
            .filter(|answer| are_alike.is_some() || *answer == Meaning::Ignore);
        answer.into_iter().for_each(|answer| self.questions.settle(&name, Subject::Gpus, answer));
        if vms.is_empty() || answer == Some(Meaning::Ignore) {
            return;
        }
        let is_counted = answer.is_some() || are_alike == Some(true);
        let question = (are_alike.is_some() && !is_counted).then(|| {
            let cause = format!("The column “{}” may not count GPUs in the same way as the table of hosts.", excerpt(&name));
            let correction = "If the VMs share GPUs, give the hosts and the VMs a column “GPU partitions” with numbers.";
            Arc::new(self.questions.open(&Inquiry { name, subject: Subject::Gpus, code: code::RULE_NOT_TAKEN, cause, correction }))
        });
        for (record, gpus) in self.hosts.iter_mut().zip(hosts).filter(|_| is_counted) {
            record.host.gpu_parts = Some(gpus.count).filter(|count| *count > 0);
        }
        self.counts_gpus |= is_counted;
        for &(at, gpus) in vms {
            let is_known = |model: &&String| {
                !model.is_empty() && hosts.iter().any(|host| host.model == **model)
            };
            let model = Some(&gpus.model)
                .filter(is_known)
                .or(self.host_of(at).map(|host| &hosts[host].model).filter(is_known));
            let fits =
                |host: &Gpus| host.count > 0 && model.is_none_or(|model| host.model == *model);
            let fitting = self.hosts.iter().zip(hosts).filter(|(_, host)| fits(host));
            let fitting = Vec::from_iter(fitting.flat_map(|(record, _)| {
                (0..record.host.count.min(MAX_HOSTS as u32))
                    .map(|member| member_name(&record.host.name, record.host.count, member))
            }));
            // The counts already keep a VM off the hosts without any GPU.
            let is_limited =
                hosts.iter().any(|host| !fits(host) && (host.count > 0 || !is_counted));
            let record = &mut self.vms[at];
            if is_limited && !fitting.is_empty() {
                record.vm.limit_access(AccessKind::Device, device, fitting);
            }
            if !is_counted {
                record.add_device(Device::gpu(migrates_live), device);
                let findings =
                    record.findings.iter_mut().filter(|finding| *finding.issue == HOST_DEVICES);
                findings.for_each(|finding| finding.question.clone_from(&question));
                continue;
            }
            record.vm.gpu_parts = gpus.count;
            if !migrates_live {
                record.add_device(Device::CountedPartition, DEVICE);
            }
        }
    }
}
