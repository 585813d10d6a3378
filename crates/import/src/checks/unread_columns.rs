//! Flags hosts and VMs by columns that affect the result although a plan cannot store their values.
//!
//! Each entry of `WARNINGS` is tested against the unread columns of each table. A matching cell is
//! reported in the most specific way possible:
//!
//! 1. As a finding on the record of its host or VM.
//! 2. As a warning about its row, if no record is found.
//! 3. In one warning for the table, if the row is in no mapped table.

use std::collections::BTreeMap;
use std::sync::Arc;

use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::base::words::counted;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{CheckKind, NoteResult, PlatformId};

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::devices::{Device, HOST_DEVICES};
use crate::facts::{Finding, IGNORED_LIMIT, Issue, Origin};
use crate::formats;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::Column;
use crate::headers::header_row::{Recognized, RowKind};
use crate::headers::hints::GPU;
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{Inventory, VmLookup};
use crate::layout::platform::is_vsphere;
use crate::layout::split::Table;
use crate::options::Options;
use crate::problems::Problems;
use crate::readings::{Inquiry, Subject};

/// A column that is not imported, and the warning for its significant values.
struct ColumnWarning {
    /// Space-separated header keys. For `RULES`, they are matched as substrings.
    keys: &'static str,
    /// Whether a cell's value triggers the warning.
    applies: fn(&str) -> bool,
    /// Whether the warning shows the cells.
    shows_values: bool,
    issue: Issue,
}

/// Header keys for the vSphere DRS rules that a VM is in.
const DRS_RULES: &str = "clusterrules clusterrulenames";

/// Header keys for host devices, which cannot move with a VM.
const DEVICES: &str = "\
    usbpassthrough usbdongle usb usbdevice usbdevices dongle passthrough pcipassthrough passthroughdevices pcidevices gpu \
    vgpu sriov gpulist gpusassigned attachedpcis vgpus spectemplatespecdomaindevicesgpus \
    spectemplatespecdomaindeviceshostdevices devicenode";
/// The name of the devices that Xen Orchestra lists by their address on a host.
const XAPI_PCI: &str = "PCI";
const USB_DEVICES: &str = "usbpassthrough usbdongle usb usbdevice usbdevices dongle devicenode";

/// Substrings of headers that indicate placement rules.
const RULES: &str = "\
    affinit afinidad drsgroup drsvmgroup drsgruppe groupedrs grupodrs gruppodrs keeptogether keepwith keepapart mustrun mustnot shouldrun notwith notonsame pinned \
    pinto drsrule harule hostrule placementrule vmrule constraint samehost differenthost fixedhost \
    getrennt trennen zusammen muss separ spread colocat exclu gescheiden onlyon licensedhost \
    locality";

/// The message about physical servers, as (singular, plural).
const PHYSICAL: (&str, &str) = (
    "row describes a physical server, which is counted as a VM",
    "rows describe physical servers, which are counted as VMs",
);

const WARNINGS: &[ColumnWarning] = &[
    ColumnWarning {
        keys: DRS_RULES,
        applies: has_value,
        shows_values: true,
        issue: Issue {
            code: code::RULE_NOT_TAKEN,
            note: None,
            text: (
                "VM is in DRS rules that the export names but does not describe",
                "VMs are in DRS rules that the export names but does not describe",
            ),
            action: "Import the output of Get-DrsRule and Get-DrsVMHostRule too, or enter the rules.",
        },
    },
    ColumnWarning {
        keys: RULES,
        applies: |cell| has_value(cell) && !is_no(cell),
        shows_values: true,
        issue: Issue {
            code: code::RULE_NOT_TAKEN,
            note: None,
            text: (
                "VM has a placement rule that was not imported",
                "VMs have placement rules that were not imported",
            ),
            action: "Enter each rule as affinity, anti-affinity, possible owners or preferred owners.",
        },
    },
    ColumnWarning {
        keys: "sharedstorage sharedstorages gemeinsamerspeicher stockagepartage",
        applies: is_no,
        shows_values: false,
        issue: Issue {
            code: code::RULE_NOT_TAKEN,
            note: Some((CheckKind::Storage, NoteResult::Unread)),
            text: (
                "VM has disks that other hosts cannot reach, but is counted as able to restart \
                 on them",
                "VMs have disks that other hosts cannot reach, but are counted as able to \
                 restart on them",
            ),
            action: "Mark these VMs as bound to their hosts.",
        },
    },
    ColumnWarning {
        keys: "latencysensitivity latencysensitivitylevel",
        applies: |cell| cell.eq_ignore_ascii_case("high"),
        shows_values: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: (
                "VM has dedicated cores and memory (latency sensitivity high), which are not \
                 counted",
                "VMs have dedicated cores and memory (latency sensitivity high), which are not \
                 counted",
            ),
            action: "Enter the CPU and memory reservations.",
        },
    },
    ColumnWarning {
        keys: "connectionstate",
        applies: |cell| is_keyword(cell, "orphaned inaccessible invalid disconnected"),
        shows_values: true,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: (
                "VM is inaccessible to vCenter, but is counted",
                "VMs are inaccessible to vCenter, but are counted",
            ),
            action: "Remove VMs that no longer exist from the table.",
        },
    },
    ColumnWarning {
        keys: "limit memorylimit memlimit cpulimit",
        // Only a positive number is a limit, so 0 and -1 do not match.
        applies: |cell| {
            let is_number = cell.starts_with(|c: char| c.is_ascii_digit());
            is_number && cell.contains(|c| matches!(c, '1'..='9'))
        },
        shows_values: false,
        issue: IGNORED_LIMIT,
    },
    ColumnWarning {
        keys: "inquarantinemode vhostinquarantinemode",
        applies: is_yes,
        shows_values: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: (
                "host is in quarantine and avoided by DRS, but is counted as in service",
                "hosts are in quarantine and avoided by DRS, but are counted as in service",
            ),
            action: "To exclude a host, set its state to maintenance in the plan.",
        },
    },
    ColumnWarning {
        keys: "isvirtual",
        applies: is_no,
        shows_values: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: PHYSICAL,
            action: "Remove servers that will not become VMs from the table.",
        },
    },
    ColumnWarning {
        keys: "isphysical",
        applies: is_yes,
        shows_values: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: PHYSICAL,
            action: "Remove servers that will not become VMs from the table.",
        },
    },
    ColumnWarning {
        keys: "nodeweight",
        applies: |cell| cell == "0",
        shows_values: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: (
                "node has no vote (NodeWeight 0), but is counted with one",
                "nodes have no vote (NodeWeight 0), but are counted with one each",
            ),
            action: "Check quorum by hand without these votes.",
        },
    },
    ColumnWarning {
        keys: "replicationmode",
        // 2, 3 and 4 are Hyper-V's numeric values for these three modes.
        applies: |cell| is_keyword(cell, "replica testreplica extendedreplica 2 3 4"),
        shows_values: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: (
                "VM is a replica of a VM at another site, but is counted as an ordinary VM",
                "VMs are replicas of VMs at another site, but are counted as ordinary VMs",
            ),
            action: "Leave out stopped VMs if the replicas will not be started here.",
        },
    },
    ColumnWarning {
        keys: DEVICES,
        applies: |cell| has_value(cell) && !is_no(cell),
        shows_values: false,
        issue: HOST_DEVICES,
    },
    ColumnWarning {
        keys: "dynamicmemory dynamicmemoryenabled balloon ballooning",
        applies: is_yes,
        shows_values: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: (
                "VM has dynamic memory, which is counted as static",
                "VMs have dynamic memory, which is counted as static",
            ),
            action: "Import the output of Hyper-V's Get-VM, or enter the startup, minimum and maximum \
             memory.",
        },
    },
];

/// Flags each host or VM with a value that `WARNINGS` covers. DRS rules that another table
/// describes are skipped.
pub(crate) fn flag(
    inventory: &mut Inventory,
    tables: &[Table<'_>],
    mapped_tables: &[MappedTable<'_>],
    options: &Options,
) {
    let platform = options.platform.or(inventory.named_platform).or(inventory.platform);
    let rule_tables = mapped_tables.iter().filter(|mapped| mapped.kind == RowKind::Rules);
    let described_rules = rule_tables.flat_map(MappedTable::entries);
    let described_rules: Interner<String> =
        described_rules.map(|rule| rule.text_or_empty(Column::Name)).collect();
    let mut vm_index = None;
    // A mapped table borrows the header of its source table, so the address identifies that table.
    let lists_devices = |table: &Table<'_>| {
        mapped_tables.iter().any(|mapped| {
            mapped.kind == RowKind::Devices && std::ptr::eq(mapped.header, &table.header)
        })
    };
    for (table, warning) in tables
        .iter()
        .filter(|table| !lists_devices(table))
        .flat_map(|table| WARNINGS.iter().map(move |warning| (table, warning)))
    {
        let is_drs = warning.keys == DRS_RULES;
        let has_rule_names = is_drs && table.header.has_key("clusterrulenames");
        let indexes = match warning.keys {
            DEVICES => device_columns(table),
            _ if has_rule_names => table.unread_columns(|header| header.key == "clusterrulenames"),
            _ => table.unread_columns(|header| warning.matches(header)),
        };
        let is_rule = warning.issue.code == code::RULE_NOT_TAKEN;
        // Without rule names, DRS cells cannot be compared with a rule table. If there is such a
        // table, it is assumed to describe them.
        if indexes.is_empty()
            || is_rule && lists_hosts(table)
            || is_drs && !has_rule_names && !described_rules.is_empty()
        {
            continue;
        }
        // Its note names no column, so an update recognizes it by its text.
        let has_cells =
            |index: &usize| table.rows.iter().any(|row| !row.cell(*index).trim().is_empty());
        if let Some((check, _)) = warning.issue.note.filter(|_| indexes.iter().any(has_cells)) {
            let (singular, plural) = warning.issue.text;
            inventory.rechecked.extend([singular, plural].map(|text| (check, text.to_owned())));
        }
        let is_described = |cell: &str| {
            described_rules.contains(cell)
                || cell.split(',').all(|name| described_rules.contains(name.trim()))
        };
        let mapped = mapped_tables.iter().find(|mapped| std::ptr::eq(mapped.header, &table.header));
        let is_typed =
            |mapped: &&MappedTable<'_>| mapped.format.is_empty() && mapped.kind == RowKind::Vms;
        if let Some(mapped) = mapped.filter(is_typed).filter(|_| warning.keys == RULES) {
            for index in indexes {
                ask_about_rules(inventory, &mut vm_index, (table, mapped), index, warning, options);
            }
            continue;
        }
        // Rows are removed as they are handled. A value is empty if the warning does not show it.
        let mut values_by_line: Lookup<usize, Vec<&str>> = Lookup::default();
        // In a list of devices, one that is not connected limits nothing.
        let state = table.header.find_key("devicenode").and(table.header.find_key("connected"));
        for row in table.rows.iter().filter(|row| !state.is_some_and(|at| is_no(row.cell(at)))) {
            let cells = indexes.iter().map(|&index| row.cell(index).trim());
            for cell in
                cells.filter(|cell| (warning.applies)(cell) && !(is_drs && is_described(cell)))
            {
                values_by_line.entry(row.line()).or_default().push(if warning.shows_values {
                    cell
                } else {
                    ""
                });
            }
        }
        let passthrough = passthrough_lines(table, warning, platform);
        inventory.device_columns.extend(passthrough.keys());
        let matching_tables =
            mapped_tables.iter().filter(|mapped| std::ptr::eq(mapped.header, &table.header));
        for entry in matching_tables.flat_map(MappedTable::entries) {
            let Some(values) = values_by_line.swap_remove(&entry.line()) else {
                continue;
            };
            for (device, lines) in &passthrough {
                if lines.contains(&entry.line()) {
                    add_device(inventory, &mut vm_index, &entry, device);
                }
            }
            // A stopped VM whose row was left out has been reported already.
            let is_off = entry
                .text(Column::Power)
                .is_some_and(|cell| is_keyword(cell, "poweredoff off stopped"));
            if !flag_row(inventory, &mut vm_index, &entry, &warning.issue, &values) && !is_off {
                let Issue { code, note, text, action } = warning.issue;
                let problems = &mut inventory.problems;
                let mark = problems.mark();
                problems.push_row(entry.problem(code, format!("1 {}.", text.0), action), note);
                problems
                    .attribute_to_row(mark, || (entry.text_or_empty(Column::Name), entry.origin()));
            }
        }
        // The cluster of the remaining rows is unknown.
        if let Some(line) = values_by_line.keys().min() {
            let (singular, plural) = warning.issue.text;
            let text = counted(values_by_line.len() as u64, singular, plural);
            let cause = format!("{}{text}, first in row {line}.", table.message_prefix());
            warning.warn(cause, &mut inventory.problems);
        }
    }
}

/// Asks about a column of a generic VM table, whose header only suggests that it has rules.
fn ask_about_rules(
    inventory: &mut Inventory,
    vm_index: &mut Option<VmLookup>,
    (table, mapped): (&Table<'_>, &MappedTable<'_>),
    index: usize,
    warning: &'static ColumnWarning,
    options: &Options,
) {
    let lookup = vm_index.get_or_insert_with(|| inventory.index_vms());
    // An expanded name is found by its line.
    let own = (0..).zip(&inventory.vms).filter(|(_, record)| record.table_number == mapped.number);
    let by_line = Lookup::from_iter(own.map(|(vm, record)| (record.line, vm)));
    let find =
        |entry: &Entry<'_>| by_line.get(&entry.line()).copied().or_else(|| entry.find_vm(lookup));
    let entries = mapped.entries().filter(|entry| (warning.applies)(entry.cell(index).trim()));
    // A row without a VM has its own warning, or is a total.
    let cells =
        Vec::from_iter(entries.filter_map(|entry| Some((find(&entry)?, entry.cell(index)))));
    if cells.is_empty() {
        return;
    }
    let place = table.place(index);
    let inquiry = Inquiry {
        cause: place.see_column(),
        name: place.name,
        subject: Subject::Rules,
        code: warning.issue.code,
        correction: "If the column has rules, enter them as affinity, anti-affinity, possible \
                     owners or preferred owners.",
    };
    let Some(question) = inventory.open_question(&inquiry, options).map(Arc::new) else { return };
    for (vm, cell) in cells {
        if let Some(record) = inventory.vms.get_mut(vm as usize) {
            let (value, question) = (cell.trim().to_owned(), Some(question.clone()));
            Finding { issue: &warning.issue, value, question }.add_to(&mut record.findings);
        }
    }
}

/// Warns about the columns of generic tables that were recognized, but lost to another column.
pub(crate) fn report_unused(
    mapped_tables: &[MappedTable<'_>],
    read_elsewhere: &[String],
    problems: &mut Problems,
) {
    for table in mapped_tables.iter().filter(|table| table.format.is_empty()) {
        let mut headers = table.unused_headers();
        headers.retain(|header| !read_elsewhere.iter().any(|other| other == header));
        if !headers.is_empty() {
            problems.warn_input(
                code::IGNORED_COLUMNS,
                format!(
                    "{}These columns are not used, because others take precedence: {}.",
                    table.message_prefix(),
                    crate::report::list_names(&headers)
                ),
                "To use one of them, remove the other column for that value.",
            );
        }
    }
}

/// Flags the host or VM of a row. Returns whether it was found. `vm_index` is built on first use.
fn flag_row(
    inventory: &mut Inventory,
    vm_index: &mut Option<VmLookup>,
    entry: &Entry<'_>,
    issue: &'static Issue,
    values: &[&str],
) -> bool {
    if matches!(entry.table().kind, RowKind::Hosts | RowKind::HostFacts) {
        let (name, mapped) = (entry.text_or_empty(Column::Name), entry.table());
        let mut hosts = inventory.hosts.iter_mut();
        let host = hosts.find(|record| match mapped.kind {
            RowKind::Hosts => (record.table_number, record.line) == (mapped.number, entry.line()),
            _ => record.host.name.eq_ignore_ascii_case(&name),
        });
        return host.map(|host| values.iter().for_each(|value| host.flag(issue, value))).is_some();
    }
    let index = entry.find_vm(vm_index.get_or_insert_with(|| inventory.index_vms()));
    let vm = index.and_then(|index| inventory.vms.get_mut(index as usize));
    vm.map(|vm| values.iter().for_each(|value| vm.flag(issue, value))).is_some()
}

/// The lines with each kind of passthrough device, if this is the warning about devices.
fn passthrough_lines(
    table: &Table<'_>,
    warning: &ColumnWarning,
    platform: Option<PlatformId>,
) -> BTreeMap<&'static str, Interner<usize>> {
    let mut lines = BTreeMap::<_, Interner<usize>>::new();
    if warning.keys != DEVICES {
        return lines;
    }
    let usb =
        table.unread_columns(|header| header.is_one_of(USB_DEVICES) || header.has_part("dongle"));
    let gpus = table.unread_columns(|header| header.key.contains("gpu"));
    let prevents_moves = |index: &usize| {
        table
            .header
            .columns()
            .nth(*index)
            .is_some_and(|header| prevents_live_migration(table, header, platform))
    };
    for index in device_columns(table).into_iter().filter(prevents_moves) {
        let rows = table.rows.iter().filter(|row| (warning.applies)(row.cell(index).trim()));
        let device = match (usb.contains(&index), gpus.contains(&index)) {
            _ if table.header.find_key("attachedpcis") == Some(index) => XAPI_PCI,
            (true, _) => "USB passthrough",
            (_, true) => headroom_model::model::AccessLimits::GPU_PASSTHROUGH,
            _ => "passthrough",
        };
        lines.entry(device).or_default().extend(rows.map(|row| row.line()));
    }
    lines
}

/// Some GPUs and USB devices can be set up for live migration, but a table does not show that.
fn prevents_live_migration(
    table: &Table<'_>,
    header: &ColumnHeader,
    platform: Option<PlatformId>,
) -> bool {
    if header.is_one_of("vgpu vgpus") {
        !platform.is_some_and(is_vsphere)
    } else if header.is_one_of("devicenode") {
        // RVTools has this column for drives too, but only USB devices have a family.
        table.header.has_key("family")
    } else {
        true
    }
}

/// The columns with devices. A generic table may name them in any way, and its GPUs are read elsewhere.
fn device_columns(table: &Table<'_>) -> Vec<usize> {
    let is_generic = table.choice.kind.is_some();
    table.unread_columns(|header| {
        if is_generic {
            (header.is_one_of(DEVICES) || header.names_device()) && !GPU.is_in(&header.raw)
        } else {
            header.is_one_of(DEVICES)
        }
    })
}

fn add_device(
    inventory: &mut Inventory,
    vm_index: &mut Option<VmLookup>,
    entry: &Entry<'_>,
    device: &str,
) {
    let index = entry.find_vm(vm_index.get_or_insert_with(|| inventory.index_vms()));
    if let Some(record) = index.and_then(|index| inventory.vms.get_mut(index as usize)) {
        let kind = if device == XAPI_PCI { Device::Fixed } else { Device::Passthrough };
        record.add_device(kind, device);
    }
}

/// Whether the rows are hosts. Their devices do not restrict placement.
fn lists_hosts(table: &Table<'_>) -> bool {
    let formats = formats::matching_formats(&table.header);
    if formats.is_empty() {
        table.recognized() == Recognized::As(RowKind::Hosts)
    } else {
        formats.iter().all(|format| format.rows == RowKind::Hosts)
    }
}

/// Whether a text mentions placement rules.
pub(crate) fn mentions_rules(text: &str) -> bool {
    const GENERIC_PARTS: &str = "rule regel regla regle regola apart together";
    let text = compact(text);
    let mut parts = RULES.split_whitespace().chain(GENERIC_PARTS.split(' '));
    parts.any(|part| text.contains(part))
}

/// Whether a header matches any entry of `WARNINGS`.
pub(crate) fn is_flagged_column(header: &ColumnHeader) -> bool {
    WARNINGS.iter().any(|warning| warning.matches(header))
}

impl ColumnWarning {
    fn warn(&self, cause: String, problems: &mut Problems) {
        let problem =
            Problem::warning(self.issue.code, self.issue.place(), cause, self.issue.action);
        problems.push_for(Origin::default(), problem, self.issue.note);
    }

    fn matches(&self, header: &ColumnHeader) -> bool {
        if self.keys == RULES {
            // Nested fields come from tool exports, whose rules are imported.
            !header.raw.contains('.') && header.has_part(RULES)
        } else {
            header.is_one_of(self.keys)
        }
    }
}

fn has_value(cell: &str) -> bool {
    !(crate::values::states::means_none(cell) || is_keyword(cell, "- [] {}"))
}

fn is_yes(cell: &str) -> bool {
    crate::values::states::parse_bool(cell) == Ok(true)
}

fn is_no(cell: &str) -> bool {
    crate::values::states::parse_bool(cell) == Ok(false)
}

fn is_keyword(cell: &str, keywords: &str) -> bool {
    is_one_of(&cell.to_lowercase(), keywords)
}
