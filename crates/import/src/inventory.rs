//! The hosts, VMs and clusters of all tables, before the import options are applied.
//!
//! Every format produces an inventory, and only `assemble` converts it to a plan.

use std::collections::BTreeSet;

use crate::base::problem::Problem;
use crate::base::{Interner, Lookup};
use crate::cells::states::Held;
use crate::clusters::cluster::{ClusterName, Clusters};
use crate::facts::{Fact, Finding};
use crate::headers::columns::Column;
use crate::headers::header::RowKind;
use crate::host_evidence::{CpuLoad, HostPlatform, HostTotals};
use crate::model::{HostGroup, HostState, PlacementRule, PlatformId, VmGroup, Witness};
use crate::problems::Problems;

/// The index of each VM in an inventory, by each of its names and ids.
pub(crate) type Places = Lookup<String, u32>;

/// A host as one row has it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct HostRecord {
    pub(crate) host: HostGroup,
    pub(crate) cluster: ClusterName,
    /// Whether the host's list has a column for clusters.
    pub(crate) has_cluster_column: bool,
    /// Whether a tool has written its list.
    pub(crate) is_of_tool: bool,
    /// What VMs of other tables may call the host; empty: nothing else.
    pub(crate) id: String,
    pub(crate) line: usize,
    /// The number of the list that has the row.
    pub(crate) list: usize,
    /// The row has threads only, which were counted as cores.
    pub(crate) cores_assumed: bool,
    /// Whether no list describes the host: VMs or a cluster name it.
    pub(crate) is_only_named: bool,
    /// The notes on the host.
    pub(crate) noted: Noted,
    /// Whether VMs see a common generation of processors instead of the host's own; `None`: no list says it.
    pub(crate) hides_processor: Option<bool>,
    pub(crate) platform: HostPlatform,
    pub(crate) totals: HostTotals,
    pub(crate) cpu_load: Option<CpuLoad>,
    pub(crate) findings: Vec<Finding>,
}

/// The meaning of the notes on a host.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Noted {
    /// The state that the words mean, if they mean one.
    pub(crate) state: Option<HostState>,
    /// Whether they say nothing else.
    pub(crate) is_whole: bool,
    /// The remark itself; empty: there is none.
    pub(crate) text: String,
}

/// A column that says one thing of some hosts and another of the others, and may mean which are in service.
#[derive(Debug)]
pub(crate) struct Unclear {
    pub(crate) problem: Problem,
    /// The hosts with each answer.
    pub(crate) hosts: [Vec<String>; 2],
}

/// A VM as one row has it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct VmRecord {
    pub(crate) vm: VmGroup,
    /// The VM's cluster; empty: that of its host.
    pub(crate) cluster: ClusterName,
    pub(crate) id: String,
    pub(crate) line: usize,
    /// The number of the list that has the row.
    pub(crate) list: usize,
    pub(crate) standing: Standing,
    /// Whether a tool has written its list, or the list says how many each row stands for.
    pub(crate) is_of_tool: bool,
    /// Why the VM counts as running although it is not, or its state is unknown.
    pub(crate) held: Option<Held>,
    pub(crate) has_vcpus: bool,
    /// What its cloud calls its size; empty: the row says how large it is.
    pub(crate) size_names: Vec<String>,
    /// Whether the cluster looks after it, where a table says so.
    pub(crate) ha_state: Option<bool>,
    /// Whether vSphere HA protects the VM at this moment; unknown of VMs that are off.
    pub(crate) is_protected: Option<bool>,
    /// The storage that its files are on; empty: unknown.
    pub(crate) datastore: String,
    /// The affinity and anti-affinity rules that the VM is in.
    pub(crate) rules: Vec<PlacementRule>,
    pub(crate) findings: Vec<Finding>,
}

/// Whether a row is a VM that may run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Standing {
    Vm,
    /// A template, or the placeholder of another site's VM.
    Template,
    /// The second copy of a fault-tolerant VM.
    SecondCopy,
}

/// A cluster, in the words of its own management.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ClusterRecord {
    pub(crate) cluster: ClusterName,
    /// What hosts and VMs of other tables may call the cluster; empty: nothing else.
    pub(crate) id: String,
    /// What the management says of the cluster; empty: nothing.
    pub(crate) says: String,
    /// Whether the management says how many slots there are.
    pub(crate) has_slots: bool,
    /// The number of hosts that the management reports.
    pub(crate) host_count: Option<u32>,
    /// What votes beside the nodes, if it says that.
    pub(crate) witness: Option<Witness>,
}

/// A table that was found.
#[derive(Debug, Clone, Default)]
pub(crate) struct TableRecord {
    /// File and sheet.
    pub(crate) place: String,
    /// What the table is: the name of its format, or what its rows are; empty: unknown.
    pub(crate) what: String,
    /// Why the table was not read; empty if it was read or is unrecognized.
    pub(crate) why_not: &'static str,
    pub(crate) rows: usize,
    /// Titles of columns that are not read.
    pub(crate) ignored: Vec<String>,
    /// The header and the assumed mapping, if the user can map the columns.
    pub(crate) asked: Option<Asked>,
}

/// What a table of no known format is taken for.
#[derive(Debug, Clone)]
pub(crate) struct Asked {
    pub(crate) fingerprint: String,
    /// Whether the titles alone say what the rows are.
    pub(crate) is_clear: bool,
    pub(crate) kind: Option<RowKind>,
    /// Each column's title, what is read from it, and the first text in it.
    pub(crate) columns: Vec<(String, Option<Column>, String)>,
}

/// Everything that the tables say.
#[derive(Debug, Default)]
pub(crate) struct Inventory {
    pub(crate) hosts: Vec<HostRecord>,
    /// Hosts whose rows were left out, for the sake of their clusters.
    pub(crate) unread_hosts: Vec<HostRecord>,
    /// Names of further hosts, which VMs or a cluster name and no list describes.
    pub(crate) unlisted_hosts: Vec<String>,
    pub(crate) vms: Vec<VmRecord>,
    /// What the management of clusters says about them.
    pub(crate) cluster_records: Vec<ClusterRecord>,
    /// Which clusters there are, and what is in each.
    pub(crate) clusters: Clusters,
    pub(crate) tables: Vec<TableRecord>,
    /// What the formats of its tables are written by.
    pub(crate) platform: Option<PlatformId>,
    /// What a column or a line names.
    pub(crate) named_platform: Option<PlatformId>,
    /// The usual version of what a column or a line names without one.
    pub(crate) likely_platform: Option<PlatformId>,
    /// How many rows have a name that may stand for several machines.
    pub(crate) possible_ranges: usize,
    /// Whether VMs have as many vCPUs as physical servers used cores at most.
    pub(crate) has_peaks: bool,
    /// The text of the Ganeti cluster that the records come from, if they come from one.
    pub(crate) ganeti: Option<String>,
    pub(crate) problems: Problems,
    /// Settings and notes for the plans of single clusters.
    pub(crate) facts: Vec<Fact>,
    /// The error for an unrecognized table, which applies if no VMs are found.
    pub(crate) undescribed: Option<Problem>,
    /// VMs that a list without memory names.
    pub(crate) without_memory: Vec<String>,
    /// Those of them with a vCPU count, which can complete a collected VM.
    pub(crate) vcpu_rows: Vec<VmRecord>,
    /// Columns that may say which hosts are in service.
    pub(crate) unclear: Vec<Unclear>,
    /// Why the inventory cannot be opened; `None`: it can.
    pub(crate) refusal: Option<Problem>,
}

impl Inventory {
    /// The file and sheet of the list with this number, for messages.
    pub(crate) fn source_of(&self, list: usize) -> String {
        let table = list.checked_sub(1).and_then(|index| self.tables.get(index));
        let table = table.filter(|table| !table.place.is_empty());
        table.map_or_else(
            || format!("table {}", list.max(1)),
            |table| table.place.clone(),
        )
    }

    /// The short names of the hosts that some VMs name: by their names, or by what their tool calls them.
    pub(crate) fn hosts_of<'v>(&self, vms: impl Iterator<Item = &'v VmRecord>) -> BTreeSet<String> {
        let called = vms.flat_map(|vm| &vm.vm.current_hosts);
        let called = called.collect::<Interner<_>>().into_iter();
        let mut called: BTreeSet<String> = called.map(|host| short_name(host)).collect();
        let by_id = self.hosts.iter().filter(|host| !host.id.is_empty());
        let by_id = by_id.filter(|host| called.contains(&short_name(&host.id)));
        let names: Vec<String> = by_id.map(|host| short_name(&host.host.name)).collect();
        called.extend(names);
        called
    }
}

impl From<HostGroup> for HostRecord {
    fn from(host: HostGroup) -> HostRecord {
        HostRecord {
            host,
            cluster: ClusterName::default(),
            has_cluster_column: false,
            is_of_tool: true,
            id: String::new(),
            line: 0,
            list: 0,
            cores_assumed: false,
            is_only_named: false,
            noted: Noted::default(),
            hides_processor: None,
            platform: HostPlatform::default(),
            totals: HostTotals::default(),
            cpu_load: None,
            findings: Vec::new(),
        }
    }
}

impl From<VmGroup> for VmRecord {
    fn from(vm: VmGroup) -> VmRecord {
        VmRecord {
            vm,
            cluster: ClusterName::default(),
            id: String::new(),
            line: 0,
            list: 0,
            is_of_tool: true,
            standing: Standing::Vm,
            held: None,
            has_vcpus: true,
            size_names: Vec::new(),
            ha_state: None,
            is_protected: None,
            datastore: String::new(),
            rules: Vec::new(),
            findings: Vec::new(),
        }
    }
}

impl VmRecord {
    /// Puts the VM into a rule. Equal rules of VMs in one cluster are one rule.
    pub(crate) fn join_rule(&mut self, rule: PlacementRule) {
        // Other repetitions are dropped when the plan is assembled, which keeps this linear.
        if self.rules.last() != Some(&rule) {
            self.rules.push(rule);
        }
    }
}

/// A host's name as tools shorten it: without its domain, in lower case.
pub(crate) fn short_name(name: &str) -> String {
    let is_address = name.chars().all(|c| c.is_ascii_digit() || c == '.');
    let short = match name.split_once('.') {
        Some((short, _)) if !is_address => short,
        _ => name,
    };
    short.trim().to_lowercase()
}
