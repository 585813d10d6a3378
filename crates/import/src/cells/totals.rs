//! Reads the totals that a host table reports about each host's VMs.

use crate::cells::amounts::read_memory;
use crate::cells::list::{Entry, List};
use crate::cells::values;
use crate::headers::titles::Title;
use crate::host_evidence::HostTotals;
use crate::units::Memory;

const VM_COUNTS: &str = "vms vmcount numvms numberofvms anzahlvms vmsonhost nbvms guestvmcount";
/// RVTools counts all VMs here, and then only the running ones in `# VMs`.
const ALL_VMS: &str = "vmstotal";
/// RVTools' sum of the running VMs' memory, in MiB.
const VM_MEMORY: &str = "vram";

/// Whether a column of a host table has one of the totals.
pub(crate) fn is_total(title: &Title) -> bool {
    [VM_COUNTS, ALL_VMS, VM_MEMORY]
        .iter()
        .any(|keys| title.is_one_of(keys))
        || is_usage(title)
}

fn is_usage(title: &Title) -> bool {
    title.has_part("usage used inuse belegt consum utili occup")
        && title.has_part("memory ram speicher mem")
}

/// The positions of the totals in a host table.
pub(crate) struct TotalColumns<'a> {
    vms: Option<usize>,
    all_vms: Option<usize>,
    vm_memory: Option<usize>,
    usage: Option<(usize, &'a Title)>,
}

impl<'a> TotalColumns<'a> {
    pub(crate) fn new(list: &List<'a>) -> TotalColumns<'a> {
        let header = list.header;
        TotalColumns {
            vms: header.titles().position(|title| title.is_one_of(VM_COUNTS)),
            all_vms: header.place(ALL_VMS),
            vm_memory: header
                .place(VM_MEMORY)
                .filter(|_| list.format.starts_with("RVTools")),
            usage: header
                .titles()
                .enumerate()
                .find(|(_, title)| is_usage(title)),
        }
    }

    pub(crate) fn read(&self, entry: &Entry<'_>, installed: Memory) -> HostTotals {
        let number = |place: Option<usize>| {
            place
                .and_then(|place| entry.whole_number_in(entry.cell(place)))
                .unwrap_or(0)
        };
        let used = self
            .usage
            .and_then(|(place, title)| used_memory(entry.cell(place), title, installed));
        HostTotals {
            vms: number(self.vms.or(self.all_vms)),
            are_running: self.vms.is_some() && self.all_vms.is_some(),
            vm_memory: Memory::from_mib(number(self.vm_memory).into()),
            used_memory: used.unwrap_or_default(),
        }
    }
}

/// Reads a percentage, or an amount whose unit is known.
fn used_memory(cell: &str, title: &Title, installed: Memory) -> Option<Memory> {
    let cell = cell.replace(',', ".");
    if title.raw.contains('%') || cell.ends_with('%') {
        let percent: f64 = cell.trim_end_matches(['%', ' ']).parse().ok()?;
        (percent <= 100.0)
            .then(|| Memory::from_kib((installed.kib() as f64 * percent / 100.0) as u64))
    } else if values::has_unit(&cell) {
        read_memory(&cell).ok()
    } else {
        read_memory(&format!("{cell} {}", title.unit))
            .ok()
            .filter(|_| !title.unit.is_empty())
    }
}
