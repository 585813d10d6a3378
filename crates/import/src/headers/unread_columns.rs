//! Flags hosts and VMs by columns that affect the result although a plan cannot hold their values.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::problem::{Place, Problem};
use crate::base::words::counted;
use crate::cells::list::{Entry, List};
use crate::facts::{Issue, Origin};
use crate::headers::columns::Column;
use crate::headers::header::{Recognised, RowKind};
use crate::headers::titles::{Title, compact};
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{Inventory, Places};
use crate::layout::split::Table;
use crate::model::{CheckKind, NoteResult};
use crate::problems::Problems;
use crate::vendors;
use headroom_document::code;

/// A column that matters.
struct Meaning {
    /// Its titles, as formats compare them: several that say parts of one thing.
    titles: &'static str,
    matters: fn(&str) -> bool,
    /// Whether the warning shows the cells.
    has_names: bool,
    issue: Issue,
}

const DRS_RULES: &str = "clusterrules clusterrulenames";

/// Devices that a VM takes with it nowhere.
const DEVICES: &str = "\
    usbpassthrough usbdongle usb usbdevice usbdevices dongle passthrough pcipassthrough passthroughdevices pcidevices gpu \
    vgpu sriov gpulist gpusassigned attachedpcis vgpus spectemplatespecdomaindevicesgpus \
    spectemplatespecdomaindeviceshostdevices devicenode";

/// Parts of titles that speak of rules, in whatever words.
const RULES: &str = "\
    affinit afinidad drsgroup drsvmgroup drsgruppe groupedrs grupodrs gruppodrs keeptogether keepwith keepapart mustrun mustnot shouldrun notwith notonsame pinned \
    pinto drsrule harule hostrule placementrule vmrule constraint samehost differenthost fixedhost \
    getrennt trennen zusammen muss separ spread colocat exclu gescheiden onlyon licensedhost \
    locality";

const PHYSICAL: (&str, &str) = (
    "row describes a physical server, which is counted as a VM",
    "rows describe physical servers, which are counted as VMs",
);

const MEANINGS: &[Meaning] = &[
    Meaning {
        titles: DRS_RULES,
        matters: says_something,
        has_names: true,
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
    Meaning {
        titles: RULES,
        matters: |cell| says_something(cell) && !is_no(cell),
        has_names: true,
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
    Meaning {
        titles: "sharedstorage sharedstorages gemeinsamerspeicher stockagepartage",
        matters: is_no,
        has_names: false,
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
    Meaning {
        titles: "latencysensitivity latencysensitivitylevel",
        matters: |cell| cell.eq_ignore_ascii_case("high"),
        has_names: false,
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
    Meaning {
        titles: "connectionstate",
        matters: |cell| is_one(cell, "orphaned inaccessible invalid disconnected"),
        has_names: true,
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
    Meaning {
        titles: "limit memorylimit memlimit cpulimit",
        matters: |cell| {
            let is_number = cell.starts_with(|c: char| c.is_ascii_digit());
            is_number && cell.contains(|c| matches!(c, '1'..='9'))
        },
        has_names: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: (
                "VM has a CPU or memory limit, which is ignored",
                "VMs have a CPU or memory limit, which is ignored",
            ),
            action: "To apply a memory limit, enter it as the VM's memory.",
        },
    },
    Meaning {
        titles: "inquarantinemode vhostinquarantinemode",
        matters: is_yes,
        has_names: false,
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
    Meaning {
        titles: "isvirtual",
        matters: is_no,
        has_names: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: PHYSICAL,
            action: "Remove servers that will not become VMs from the table.",
        },
    },
    Meaning {
        titles: "isphysical",
        matters: is_yes,
        has_names: false,
        issue: Issue {
            code: code::LOST_MEANING,
            note: None,
            text: PHYSICAL,
            action: "Remove servers that will not become VMs from the table.",
        },
    },
    Meaning {
        titles: "nodeweight",
        matters: |cell| cell == "0",
        has_names: false,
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
    Meaning {
        titles: "replicationmode",
        matters: |cell| is_one(cell, "replica testreplica extendedreplica 2 3 4"),
        has_names: false,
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
    Meaning {
        titles: DEVICES,
        matters: |cell| says_something(cell) && !is_no(cell),
        has_names: false,
        issue: Issue {
            code: code::RULE_NOT_TAKEN,
            note: None,
            text: (
                "VM uses host devices and can run only on hosts that have them",
                "VMs use host devices and can run only on hosts that have them",
            ),
            action: "Enter the possible owners of each VM, or mark it as bound to its host.",
        },
    },
    Meaning {
        titles: "dynamicmemory dynamicmemoryenabled balloon ballooning",
        matters: is_yes,
        has_names: false,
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

/// Flags each host or VM that has such a value. DRS rules that another table describes are skipped.
pub(crate) fn flag(inventory: &mut Inventory, tables: &[Table<'_>], lists: &[List<'_>]) {
    let rule_lists = lists.iter().filter(|list| list.kind == RowKind::Rules);
    let described = rule_lists.flat_map(List::entries);
    let described: BTreeSet<String> = described.map(|rule| rule.owned(Column::Name)).collect();
    let mut vms = None;
    let lists_devices = |table: &Table<'_>| {
        lists
            .iter()
            .any(|list| list.kind == RowKind::Devices && std::ptr::eq(list.header, &table.header))
    };
    for (table, meaning) in tables
        .iter()
        .filter(|table| !lists_devices(table))
        .flat_map(|table| MEANINGS.iter().map(move |one| (table, one)))
    {
        let is_drs = meaning.titles == DRS_RULES;
        let has_names = is_drs && table.header.has_key("clusterrulenames");
        let places = table.unread_places(|title| {
            if has_names {
                title.key == "clusterrulenames"
            } else {
                meaning.is_of(title)
            }
        });
        let is_rule = meaning.issue.code == code::RULE_NOT_TAKEN;
        if places.is_empty()
            || is_rule && lists_hosts(table)
            || is_drs && !has_names && !described.is_empty()
        {
            continue;
        }
        let is_described = |cell: &str| {
            described.contains(cell) || cell.split(',').all(|name| described.contains(name.trim()))
        };
        let mut found: BTreeMap<usize, Vec<&str>> = BTreeMap::new();
        for row in &table.rows {
            let cells = places.iter().map(|&place| row.cell(place).trim());
            for cell in
                cells.filter(|cell| (meaning.matters)(cell) && !(is_drs && is_described(cell)))
            {
                found
                    .entry(row.line())
                    .or_default()
                    .push(if meaning.has_names { cell } else { "" });
            }
        }
        let own = lists
            .iter()
            .filter(|list| std::ptr::eq(list.header, &table.header));
        for entry in own.flat_map(List::entries) {
            let Some(values) = found.remove(&entry.line()) else {
                continue;
            };
            // A stopped VM whose row was left out has been reported already.
            let is_off = entry
                .text(Column::Power)
                .is_some_and(|cell| is_one(cell, "poweredoff off stopped"));
            if !flag_row(inventory, &mut vms, &entry, &meaning.issue, &values) && !is_off {
                let cause = format!("{}: 1 {}.", entry.place(), meaning.issue.text.0);
                let problems = &mut inventory.problems;
                let mark = problems.mark();
                meaning.warn(Place::Row(entry.line()), cause, problems);
                problems.attribute_to_row(mark, || (entry.owned(Column::Name), entry.origin()));
            }
        }
        // The cluster of the remaining rows is unknown.
        if let Some(line) = found.keys().next() {
            let (one, many) = meaning.issue.text;
            let text = counted(found.len() as u64, one, many);
            let cause = format!("{}{text}, first in row {line}.", table.name());
            meaning.warn(Place::Text, cause, &mut inventory.problems);
        }
    }
}

/// Flags the host or VM of a row. Returns whether it was found.
fn flag_row(
    inventory: &mut Inventory,
    vms: &mut Option<Places>,
    entry: &Entry<'_>,
    issue: &'static Issue,
    values: &[&str],
) -> bool {
    if matches!(entry.list().kind, RowKind::Hosts | RowKind::HostFacts) {
        let (name, list) = (entry.owned(Column::Name), entry.list());
        let mut hosts = inventory.hosts.iter_mut();
        let host = hosts.find(|one| match list.kind {
            RowKind::Hosts => (one.list, one.line) == (list.number, entry.line()),
            _ => one.host.name.eq_ignore_ascii_case(&name),
        });
        return host
            .map(|host| values.iter().for_each(|value| host.flag(issue, value)))
            .is_some();
    }
    let place = entry.find_vm(vms.get_or_insert_with(|| inventory.places_of_vms()));
    let vm = place.and_then(|place| inventory.vms.get_mut(place as usize));
    vm.map(|vm| values.iter().for_each(|value| vm.flag(issue, value)))
        .is_some()
}

/// Whether the rows are hosts. Their devices do not restrict placement.
fn lists_hosts(table: &Table<'_>) -> bool {
    let formats = vendors::recognised(&table.header);
    if formats.is_empty() {
        table.recognised() == Recognised::As(RowKind::Hosts)
    } else {
        formats.iter().all(|format| format.rows == RowKind::Hosts)
    }
}

/// Whether a text speaks of rules about where VMs run.
pub(crate) fn speaks_of_rules(text: &str) -> bool {
    const OTHERS: &str = "rule regel regla regle regola apart together";
    let text = compact(text);
    let mut parts = RULES.split_whitespace().chain(OTHERS.split(' '));
    parts.any(|part| text.contains(part))
}

/// Whether a column matters, whether it is read or not.
pub(crate) fn has(title: &Title) -> bool {
    MEANINGS.iter().any(|meaning| meaning.is_of(title))
}

impl Meaning {
    fn warn(&self, place: Place, cause: String, problems: &mut Problems) {
        let problem = Problem::warning(self.issue.code, place, cause, self.issue.action);
        problems.push_for(Origin::default(), problem, self.issue.note);
    }

    fn is_of(&self, title: &Title) -> bool {
        if self.titles == RULES {
            // Fields within others are those of tools, whose rules are read.
            !title.raw.contains('.') && title.has_part(RULES)
        } else {
            title.is_one_of(self.titles)
        }
    }
}

fn says_something(cell: &str) -> bool {
    !(crate::cells::states::says_none(cell) || is_one(cell, "- [] {}"))
}

fn is_yes(cell: &str) -> bool {
    crate::cells::states::truth(cell) == Ok(true)
}

fn is_no(cell: &str) -> bool {
    crate::cells::states::truth(cell) == Ok(false)
}

fn is_one(cell: &str, words: &str) -> bool {
    is_one_of(&cell.to_lowercase(), words)
}
