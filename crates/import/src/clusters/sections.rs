//! Assigns tables to clusters when their rows name no cluster.
//!
//! A *section* is a run of host and VM tables in its own file or sheet, or below a caption with a
//! cluster name. Each section may be a cluster. Hosts that are exported one at a time, each with
//! its own VMs, still form one cluster.
//!
//! Sections are formed by caption first, and by table order if that gives no valid clusters. If
//! both fail, the records remain unchanged and only warnings are added.

use std::ops::Range;

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::HostState;

use crate::headers::column_header::folded;
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{HostRecord, Inventory, short_name};
use crate::layout::captions;
use crate::report::list_names;

/// The context of one table, and the ranges of inventory records that were read from it.
#[derive(Clone)]
pub(crate) struct TableSpan {
    pub(crate) file: String,
    /// File and sheet.
    pub(crate) location: String,
    /// The cluster named in a caption above the table, or empty.
    pub(crate) cluster: String,
    /// The line above the table, or empty.
    pub(crate) caption: String,
    /// The line number and text of each subheading between the rows.
    pub(crate) subheadings: Vec<(usize, String)>,
    /// The host named in the caption, or empty.
    pub(crate) host: String,
    pub(crate) hosts: Range<usize>,
    pub(crate) vms: Range<usize>,
}

/// A candidate cluster, with the inventory indices of its hosts and VMs.
#[derive(Default)]
struct Section {
    name: String,
    hosts: Vec<usize>,
    vms: Vec<usize>,
}

impl Inventory {
    /// Assigns VMs without a host to the host named in their table's caption. Failing that, if
    /// there are several files, assigns them to the only host in their file.
    pub(crate) fn infer_current_hosts(&mut self, tables: &[TableSpan]) {
        for table in tables.iter().filter(|table| !table.host.is_empty()) {
            let is_caption_host =
                |host: &HostRecord| short_name(&host.host.name) == short_name(&table.host);
            if self.hosts.iter().any(is_caption_host) {
                self.set_missing_host(&table.host, table.vms.clone());
            }
        }
        let mut hosts_by_file: Lookup<&str, Vec<usize>> = Lookup::default();
        for table in tables {
            hosts_by_file.entry(&table.file).or_default().extend(table.hosts.clone());
        }
        if hosts_by_file.len() < 2 {
            return;
        }
        for table in tables {
            let file_hosts = hosts_by_file.get(table.file.as_str()).map(Vec::as_slice);
            if let Some(&[only]) = file_hosts
                && let Some(record) = self.hosts.get(only)
                && record.host.count == 1
            {
                let name = record.host.name.clone();
                self.set_missing_host(&name, table.vms.clone());
            }
        }
    }

    fn set_missing_host(&mut self, host: &str, vms: Range<usize>) {
        let vms = self.vms.get_mut(vms).unwrap_or_default().iter_mut();
        for vm in vms.filter(|vm| vm.vm.current_hosts.is_empty()) {
            vm.vm.current_hosts = vec![host.to_owned()];
        }
    }

    /// Assigns records to clusters if the captions or the order of the tables indicate several.
    /// Otherwise warns about ambiguous host tables.
    pub(crate) fn infer_clusters(&mut self, tables: &[TableSpan]) {
        let tables = tables.iter().flat_map(|table| self.split_at_subheadings(table));
        let tables: Vec<TableSpan> =
            tables.filter(|table| !table.hosts.is_empty() || !table.vms.is_empty()).collect();
        let Some(sections) = self.cluster_sections(&tables) else {
            self.warn_about_possible_clusters(&tables);
            self.warn_about_idle_host_tables(&tables);
            return;
        };
        for section in sections {
            for &index in &section.hosts {
                if let Some(host) = self.hosts.get_mut(index) {
                    host.cluster.name.clone_from(&section.name);
                }
            }
            // A VM is in the cluster of its host, wherever it is listed.
            for &index in &section.vms {
                if let Some(vm) =
                    self.vms.get_mut(index).filter(|vm| vm.vm.current_hosts.is_empty())
                {
                    vm.cluster.name.clone_from(&section.name);
                }
            }
        }
    }

    /// The sections, if they are separate clusters. Captions such as “Cluster North” take precedence
    /// over the order of the tables, such as hosts, VMs, hosts, VMs.
    fn cluster_sections(&self, tables: &[TableSpan]) -> Option<Vec<Section>> {
        /// Without a caption, one host with its VMs may be a partial export of a larger cluster.
        const MIN_HOSTS_WITHOUT_CAPTION: u64 = 2;
        const MIN_HOSTS_WITH_CAPTION: u64 = 1;
        if let Some(sections) = sections_by_caption(tables)
            && self.are_clusters(&sections, MIN_HOSTS_WITH_CAPTION)
        {
            return Some(sections);
        }
        let sections = sections_by_order(tables);
        let is_unambiguous = self.are_clusters(&sections, MIN_HOSTS_WITHOUT_CAPTION)
            && !self.has_cross_section_vms(&sections);
        is_unambiguous.then_some(sections)
    }

    /// Splits a host table at each subheading.
    fn split_at_subheadings(&self, table: &TableSpan) -> Vec<TableSpan> {
        let hosts = self.hosts.get(table.hosts.clone()).unwrap_or_default();
        if hosts.is_empty() || table.subheadings.is_empty() {
            return vec![table.clone()];
        }
        let hosts_before = |line: usize| hosts.iter().take_while(|host| host.line < line).count();
        // `starts` and `ends` are relative to the table's first host. The first part keeps the
        // table's caption, and each later part has its subheading.
        let starts = table.subheadings.iter().map(|(line, _)| hosts_before(*line));
        let starts: Vec<usize> = std::iter::once(0).chain(starts).collect();
        let ends = starts.iter().skip(1).copied().chain([hosts.len()]);
        let later_parts = table.subheadings.iter().map(|(_, subheading)| TableSpan {
            cluster: captions::parse_cluster_name(subheading).unwrap_or_default(),
            caption: subheading.clone(),
            ..table.clone()
        });
        let parts = std::iter::once(table.clone()).chain(later_parts);
        let parts = parts.zip(starts.iter().zip(ends)).map(|(part, (start, end))| TableSpan {
            hosts: table.hosts.start + start..table.hosts.start + end,
            ..part
        });
        parts.collect()
    }

    /// Warns if several host tables may be separate clusters, which would tolerate fewer failures
    /// than one combined cluster.
    fn warn_about_possible_clusters(&mut self, tables: &[TableSpan]) {
        let sections = tables.iter().filter(|table| !table.hosts.is_empty());
        let sections = sections.map(|table| Section {
            name: match table.caption.as_str() {
                "" => table.location.clone(),
                caption => caption.to_owned(),
            },
            hosts: table.hosts.clone().collect(),
            vms: Vec::new(),
        });
        let sections: Vec<Section> = sections.collect();
        let vms_have_no_cluster = self.vms.iter().all(|vm| vm.cluster.name.is_empty());
        // Hosts that are exported one per table form one cluster.
        let has_multi_host_table = sections.iter().any(|section| section.hosts.len() > 1);
        if has_multi_host_table && vms_have_no_cluster && self.are_clusters(&sections, 1) {
            let names: Vec<&str> = sections.iter().map(|section| section.name.as_str()).collect();
            self.problems.warn_input(
                code::UNCLEAR_CLUSTERS,
                format!(
                    "There are {} host tables, which may be separate clusters: {}. They are \
                     counted as one cluster.",
                    names.len(),
                    list_names(&names)
                ),
                "Add a “Cluster” column to the hosts, because VMs restart only within their \
                 own cluster.",
            );
        }
    }

    /// Warns about a host table on whose hosts no VM runs. These hosts may be planned or retired,
    /// regardless of the caption.
    fn warn_about_idle_host_tables(&mut self, tables: &[TableSpan]) {
        let busy_hosts = self.current_hosts_of(self.vms.iter());
        let host_tables = || tables.iter().filter(|table| !table.hosts.is_empty());
        // A separate file is not suspicious, because it may be the export of a single host.
        let is_separate_sheet = |table: &TableSpan| {
            host_tables().any(|other| other.file == table.file && other.location != table.location)
        };
        let name = |table: &TableSpan| match table.caption.as_str() {
            "" if is_separate_sheet(table) => table.location.clone(),
            caption => caption.to_owned(),
        };
        let named_tables = host_tables().filter(|table| !name(table).is_empty());
        let hosts =
            |table: &TableSpan| self.hosts.get(table.hosts.clone()).unwrap_or_default().iter();
        let is_idle = |table: &&TableSpan| {
            hosts(table).all(|host| {
                let is_single_in_service =
                    host.host.count == 1 && host.host.state == HostState::InService;
                is_single_in_service && !busy_hosts.contains(&short_name(&host.host.name))
            })
        };
        let idle: Vec<String> = named_tables.filter(is_idle).map(name).collect();
        // Idle tables are suspicious only if VMs name their hosts and another host table exists.
        if !idle.is_empty() && !busy_hosts.is_empty() && host_tables().count() > idle.len() {
            let table_names = list_names(&idle.iter().map(String::as_str).collect::<Vec<&str>>());
            self.problems.warn_input(
                code::DOUBTFUL_HOST,
                format!(
                    "The hosts under {table_names} run no VMs and may not be in service, but are \
                     counted."
                ),
                "Remove them if they are not installed yet, or add a State column for the hosts.",
            );
        }
    }

    /// Whether the sections can be separate clusters. No row may name a cluster, each section needs
    /// at least `min_hosts` hosts, and no host may be in two sections.
    /// There must be at least two sections, and none may be named like a part of a cluster.
    fn are_clusters(&self, sections: &[Section], min_hosts: u64) -> bool {
        let are_large_enough_and_unnamed = sections.iter().all(|section| {
            let hosts = section.hosts.iter().filter_map(|&index| self.hosts.get(index));
            let hosts: Vec<&HostRecord> = hosts.collect();
            let host_count: u64 = hosts.iter().map(|host| u64::from(host.host.count)).sum();
            let is_unnamed =
                |host: &&HostRecord| host.cluster.name.is_empty() && !host.has_cluster_column;
            let mut vms = section.vms.iter().filter_map(|&index| self.vms.get(index));
            host_count >= min_hosts
                && hosts.iter().all(is_unnamed)
                && vms.all(|vm| vm.cluster.name.is_empty())
        });
        let names = self.names_of_hosts(sections);
        let total: usize = names.iter().map(Interner::len).sum();
        let distinct: Interner<&String> = names.iter().flatten().collect();
        sections.len() > 1
            && !sections.iter().any(Section::is_cluster_subdivision)
            && are_large_enough_and_unnamed
            && distinct.len() == total
    }

    /// Whether a VM runs on a host of another section than its own.
    fn has_cross_section_vms(&self, sections: &[Section]) -> bool {
        let names = self.names_of_hosts(sections);
        let is_elsewhere = |section: &Section, section_hosts: &Interner<String>| {
            let vms = section.vms.iter().filter_map(|&index| self.vms.get(index));
            let mut current_hosts =
                vms.flat_map(|vm| &vm.vm.current_hosts).map(|host| short_name(host));
            current_hosts.any(|host| {
                !section_hosts.contains(&host) && names.iter().any(|names| names.contains(&host))
            })
        };
        let mut sections = sections.iter().zip(&names);
        sections.any(|(section, section_hosts)| is_elsewhere(section, section_hosts))
    }

    /// The short host names of each section.
    fn names_of_hosts(&self, sections: &[Section]) -> Vec<Interner<String>> {
        let names = |section: &Section| {
            let hosts = section.hosts.iter().filter_map(|&index| self.hosts.get(index));
            hosts.map(|host| short_name(&host.host.name)).collect()
        };
        sections.iter().map(names).collect()
    }
}

/// Groups tables by the cluster in their caption. Returns `None` if a host table has no such
/// caption.
fn sections_by_caption(tables: &[TableSpan]) -> Option<Vec<Section>> {
    let mut sections: Vec<Section> = Vec::new();
    for table in tables {
        if table.cluster.is_empty() {
            if !table.hosts.is_empty() {
                return None;
            }
            continue;
        }
        let existing = sections.iter().position(|section| section.name == table.cluster);
        let index = existing.unwrap_or_else(|| {
            sections.push(Section { name: table.cluster.clone(), ..Section::default() });
            sections.len() - 1
        });
        sections.get_mut(index)?.add_table(table);
    }
    Some(sections)
}

/// Groups tables by their order. Once a section has both hosts and VMs, the next table with the
/// same row kind as the very first table starts a new section.
fn sections_by_order(tables: &[TableSpan]) -> Vec<Section> {
    let hosts_first = tables.first().is_some_and(|table| !table.hosts.is_empty());
    let mut sections: Vec<Section> = Vec::new();
    for table in tables {
        let may_start_section =
            if hosts_first { !table.hosts.is_empty() } else { !table.vms.is_empty() };
        let is_complete = |section: &Section| !section.hosts.is_empty() && !section.vms.is_empty();
        if sections.last().is_none_or(|last| may_start_section && is_complete(last)) {
            let same_name_count =
                sections.iter().filter(|section| section.name == table.location).count();
            let needs_generated_name = same_name_count > 0 || table.location.is_empty();
            sections.push(Section {
                name: if needs_generated_name {
                    format!("List {}", sections.len() + 1)
                } else {
                    table.location.clone()
                },
                ..Section::default()
            });
        }
        if let Some(last) = sections.last_mut() {
            last.add_table(table);
        }
    }
    // If any section has no VMs, all hosts are assumed to be one cluster.
    if sections.iter().all(|section| !section.vms.is_empty()) { sections } else { Vec::new() }
}

impl Section {
    /// Whether the section's name denotes a part of a cluster, such as a rack.
    fn is_cluster_subdivision(&self) -> bool {
        let name = folded(&self.name);
        let mut words = name.split(|c: char| !c.is_alphabetic());
        words.any(|word| is_one_of(word, "rack part schrank teil baie chassis enclosure row"))
    }

    fn add_table(&mut self, table: &TableSpan) {
        self.hosts.extend(table.hosts.clone());
        self.vms.extend(table.vms.clone());
    }
}
