//! What do all the tables say together? Hosts, VMs and clusters, before anything is chosen.
//!
//! Every format ends here: `super::assemble` alone makes a plan of it.

use std::collections::BTreeSet;

use super::cluster::{ClusterName, Clusters};
use super::columns::Column;
use super::report::Problems;
use super::states::Held;
use super::table::RowKind;
use crate::base::problem::Problem;
use crate::base::{Interner, Lookup};
use crate::model::{HostGroup, HostState, PlatformId, VmGroup, Witness};

/// Where each VM stands in an inventory, by everything that it may be called.
pub(super) type Places = Lookup<String, u32>;

/// A host as one row has it.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct HostRecord {
    pub(super) host: HostGroup,
    pub(super) cluster: ClusterName,
    /// Whether the host's list has a column for clusters.
    pub(super) has_cluster_column: bool,
    /// Whether a tool has written its list.
    pub(super) is_of_tool: bool,
    /// What VMs of other tables may call the host; empty: nothing else.
    pub(super) id: String,
    pub(super) line: usize,
    /// The number of the list that has the row.
    pub(super) list: usize,
    /// The row has threads only, which were counted as cores.
    pub(super) cores_assumed: bool,
    /// Whether no list describes the host: VMs or a cluster name it.
    pub(super) is_only_named: bool,
    /// What somebody has noted of it.
    pub(super) noted: Noted,
    /// Whether VMs see a common generation of processors instead of the host's own; `None`: no list says it.
    pub(super) hides_processor: Option<bool>,
}

/// What somebody has noted of a host.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Noted {
    /// The state that the words mean, if they mean one.
    pub(super) state: Option<HostState>,
    /// Whether they say nothing else.
    pub(super) is_whole: bool,
    /// The remark itself; empty: there is none.
    pub(super) text: String,
}

/// A column that says one thing of some hosts and another of the others, and may mean which are in service.
#[derive(Debug)]
pub(super) struct Unclear {
    pub(super) problem: Problem,
    /// The hosts with each answer.
    pub(super) hosts: [Vec<String>; 2],
}

/// A VM as one row has it.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct VmRecord {
    pub(super) vm: VmGroup,
    /// The VM's cluster; empty: that of its host.
    pub(super) cluster: ClusterName,
    pub(super) id: String,
    pub(super) line: usize,
    /// The number of the list that has the row.
    pub(super) list: usize,
    pub(super) standing: Standing,
    /// Whether a tool has written its list, or the list says how many each row stands for.
    pub(super) is_of_tool: bool,
    /// Why the VM counts as running though it does not run, or nobody knows whether it does.
    pub(super) held: Option<Held>,
    pub(super) has_vcpus: bool,
    /// What its cloud calls its size; empty: the row says how large it is.
    pub(super) size_names: Vec<String>,
    /// Whether the cluster looks after it, where a table says so.
    pub(super) ha_state: Option<bool>,
    /// Whether vSphere HA protects the VM at this moment; unknown of VMs that are off.
    pub(super) is_protected: Option<bool>,
    /// The storage that its files are on; empty: unknown.
    pub(super) datastore: String,
}

/// Whether a row is a VM that may run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Standing {
    Vm,
    /// A template, or the placeholder of another site's VM.
    Template,
    /// The second copy of a fault-tolerant VM.
    SecondCopy,
}

/// A cluster, in the words of its own management.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct ClusterRecord {
    pub(super) cluster: ClusterName,
    /// What hosts and VMs of other tables may call the cluster; empty: nothing else.
    pub(super) id: String,
    /// What the management says of the cluster; empty: nothing.
    pub(super) says: String,
    /// Whether the management says how many slots there are.
    pub(super) has_slots: bool,
    /// Whether it restarts nothing.
    pub(super) is_ha_off: bool,
    /// What votes beside the nodes, if it says that.
    pub(super) witness: Option<Witness>,
}

/// A table that was found.
#[derive(Debug, Clone, Default)]
pub(super) struct TableRecord {
    /// File and sheet.
    pub(super) place: String,
    /// What the table is: the name of its format, or what its rows are; empty: unknown.
    pub(super) what: String,
    /// Why the table was not read; empty: it was, or nobody knows what it is.
    pub(super) why_not: &'static str,
    pub(super) rows: usize,
    /// Titles of columns that are not read.
    pub(super) ignored: Vec<String>,
    /// Where a person may say what the columns are: the header, and what is assumed.
    pub(super) asked: Option<Asked>,
}

/// What a table of no known format is taken for.
#[derive(Debug, Clone)]
pub(super) struct Asked {
    pub(super) fingerprint: String,
    /// Whether the titles alone say what the rows are.
    pub(super) is_clear: bool,
    pub(super) kind: Option<RowKind>,
    /// Each column's title, what is read from it, and the first text in it.
    pub(super) columns: Vec<(String, Option<Column>, String)>,
}

/// Everything that the tables say.
#[derive(Debug, Default)]
pub(super) struct Inventory {
    pub(super) hosts: Vec<HostRecord>,
    /// Hosts whose rows were left out, for the sake of their clusters.
    pub(super) unread_hosts: Vec<HostRecord>,
    /// Names of further hosts, which VMs or a cluster name and no list describes.
    pub(super) unlisted_hosts: Vec<String>,
    pub(super) vms: Vec<VmRecord>,
    /// What the management of clusters says about them.
    pub(super) told_of_clusters: Vec<ClusterRecord>,
    /// Which clusters there are, and what is in each.
    pub(super) clusters: Clusters,
    pub(super) tables: Vec<TableRecord>,
    /// What the formats of its tables are written by.
    pub(super) platform: Option<PlatformId>,
    /// What a column or a line names.
    pub(super) named_platform: Option<PlatformId>,
    /// The usual version of what a column or a line names without one.
    pub(super) likely_platform: Option<PlatformId>,
    /// Whether its hosts have no votes, whatever other hosts of their platform have.
    pub(super) has_no_votes: bool,
    /// Whether VMs have as many vCPUs as physical servers used cores at most.
    pub(super) has_peaks: bool,
    /// The text of the Ganeti cluster that the records come from, if they come from one.
    pub(super) ganeti: Option<String>,
    pub(super) problems: Problems,
    /// A list of which nobody knows what it holds: why there is nothing where no VM is known.
    pub(super) undescribed: Option<Problem>,
    /// VMs that a list without memory names.
    pub(super) without_memory: Vec<String>,
    /// Columns that may say which hosts are in service.
    pub(super) unclear: Vec<Unclear>,
    /// Why the inventory cannot be opened; `None`: it can.
    pub(super) refusal: Option<Problem>,
}

impl Inventory {
    /// The short names of the hosts that some VMs name: by their names, or by what their tool calls them.
    pub(super) fn hosts_of<'v>(&self, vms: impl Iterator<Item = &'v VmRecord>) -> BTreeSet<String> {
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

/// A host's name as tools shorten it: without its domain, in lower case.
pub(super) fn short_name(name: &str) -> String {
    let is_address = name.chars().all(|c| c.is_ascii_digit() || c == '.');
    let short = match name.split_once('.') {
        Some((short, _)) if !is_address => short,
        _ => name,
    };
    short.trim().to_lowercase()
}
