//! Encodes the placement of all VMs as pseudo-Boolean inequalities.
//!
//! VMs with equal size and rules form a kind, and each kind must reach its count across all hosts. On each host,
//! demand must not exceed capacity in any dimension. Each anti-affinity group has at most one member per host,
//! fault domain or site. A VM has no variable on hosts that may not run it.
//!
//! Invariant: every valid placement satisfies the formula, so unsatisfiability proves that none
//! exists.

use std::fmt::Write;

use headroom_model::settings::choices::Choice;
use headroom_model::units::excerpt;
use headroom_solver::cluster::{Cluster, HostIndex, KindIndex, Size};
use headroom_solver::packing::prices::Row;

use super::bits::{Bit, HostEncoding, bit_weights};
use super::instance::PackingInstance;

/// The inequalities for placing all VMs after a failure.
pub struct Formula<'a> {
    pub(super) instance: PackingInstance<'a>,
    /// Every kind that must run. The kind at index `i` has inequality number `i + 1`.
    pub(super) kinds: Vec<KindDemand>,
    pub(super) hosts: Vec<HostEncoding>,
    /// The anti-affinity inequalities that span several hosts.
    shared: Vec<SharedExclusion>,
    variables: u32,
    inequalities: u32,
}

/// An inequality that allows at most one member of an anti-affinity group in a fault domain or
/// site.
struct SharedExclusion {
    group: u32,
    /// The first host of the fault domain or site in plan order, which identifies it.
    first_host: HostIndex,
    /// The number of the inequality.
    number: u32,
}

/// The VMs of one kind that must run.
pub(super) struct KindDemand {
    pub(super) kind: KindIndex,
    pub(super) count: i128,
    pub(super) size: Size,
    /// The kind's hard anti-affinity groups.
    pub(super) groups: Vec<u32>,
}

impl<'a> Formula<'a> {
    /// Encodes the placement problem after the failure of these hosts. Units that must share a host
    /// must already be merged ([`Cluster::with_merged_affinity`]).
    pub fn new(cluster: &'a Cluster, failed: &'a [HostIndex]) -> Formula<'a> {
        let instance = PackingInstance { cluster, more: 0, failed };
        let counts = instance.counts().into_iter();
        let kinds: Vec<KindDemand> = counts
            .map(|(kind, count)| KindDemand {
                kind,
                count,
                size: instance.size(kind),
                groups: instance.groups(kind).to_vec(),
            })
            .collect();
        let mut formula = Formula {
            variables: 0,
            inequalities: kinds.len() as u32,
            hosts: Vec::new(),
            shared: Vec::new(),
            kinds,
            instance,
        };
        for host in formula.instance.hosts() {
            let encoding = formula.encode_host(host);
            formula.hosts.push(encoding);
        }
        formula.add_shared_exclusions();
        formula
    }

    /// Adds an inequality for each anti-affinity group and each location with at least two eligible
    /// hosts.
    fn add_shared_exclusions(&mut self) {
        let cluster = self.instance.cluster;
        let mut locations: Vec<(u32, HostIndex)> = Vec::new();
        for encoding in &self.hosts {
            let groups = encoding.rows.iter().filter_map(|(row, _)| match row {
                Row::Exclusion(group) => Some(*group),
                _ => None,
            });
            locations
                .extend(groups.map(|group| (group, cluster.group_location(group, encoding.host))));
        }
        locations.sort_unstable();
        for run in locations.chunk_by(|a, b| a == b) {
            if let [(group, first_host), _, ..] = run {
                self.inequalities += 1;
                self.shared.push(SharedExclusion {
                    group: *group,
                    first_host: *first_host,
                    number: self.inequalities,
                });
            }
        }
    }

    /// The inequality that limits this host's fault domain or site to one member of a group. `None`
    /// if the host is the only one there, or no member fits.
    pub(super) fn shared_inequality(&self, group: u32, host: HostIndex) -> Option<u32> {
        let first_host = self.instance.cluster.group_location(group, host);
        let mut exclusions = self.shared.iter();
        let shared =
            exclusions.find(|shared| (shared.group, shared.first_host) == (group, first_host))?;
        let mut bits = self.bits_of(shared);
        bits.any(|bit| bit.fits).then_some(shared.number)
    }

    /// The variables of an inequality that spans several hosts.
    fn bits_of<'b>(&'b self, shared: &'b SharedExclusion) -> impl Iterator<Item = &'b Bit> {
        let cluster = self.instance.cluster;
        let is_in_location = |encoding: &&HostEncoding| {
            cluster.group_location(shared.group, encoding.host) == shared.first_host
        };
        let bits = self.hosts.iter().filter(is_in_location).flat_map(|encoding| &encoding.bits);
        bits.filter(|bit| self.kinds[bit.kind].groups.contains(&shared.group))
    }

    /// Allocates the variables and inequality numbers of a host.
    fn encode_host(&mut self, host: HostIndex) -> HostEncoding {
        let instance = &self.instance;
        let capacity = Size(instance.capacity(host).0.map(|free| free.max(0)));
        let blocked = instance.blocked_groups(host);
        let mut bits = Vec::new();
        let mut groups: Vec<u32> = Vec::new();
        for (kind, demand) in self.kinds.iter().enumerate() {
            if demand.groups.iter().any(|group| blocked.contains(group))
                || !instance.may_run(demand.kind, host)
            {
                continue;
            }
            groups.extend(&demand.groups);
            let max_fitting = match demand.groups.as_slice() {
                [] => demand.size.times_in(&capacity, u32::MAX),
                _ => 1.min(demand.size.times_in(&capacity, 1)),
            };
            // A kind that does not fit still gets one variable, so that the checker verifies that
            // too.
            let max_count = demand.count.min(i128::from(max_fitting)).max(1);
            for vm_count in bit_weights(max_count) {
                self.variables += 1;
                bits.push(Bit { number: self.variables, kind, vm_count, fits: max_fitting > 0 });
            }
        }
        groups.sort_unstable();
        groups.dedup();
        let dimensions = instance.cluster.dimensions.iter().copied().map(Row::Room);
        let has_terms = |row: &Row| bits.iter().any(|bit| self.weight(*row, bit.kind) > 0);
        let rows = dimensions.filter(has_terms).chain(groups.into_iter().map(Row::Exclusion));
        let rows: Vec<(Row, u32)> = rows.zip(self.inequalities + 1..).collect();
        self.inequalities += rows.len() as u32;
        HostEncoding { host, capacity, bits, rows }
    }

    /// The coefficient of one VM of the kind in a row.
    pub(super) fn weight(&self, row: Row, kind: usize) -> i128 {
        let demand = &self.kinds[kind];
        match row {
            Row::Exclusion(group) => i128::from(demand.groups.contains(&group)),
            Row::Room(dimension) | Row::Count(dimension, _) => i128::from(demand.size[dimension]),
        }
    }

    /// The number of inequalities.
    pub(super) fn inequalities(&self) -> u32 {
        self.inequalities
    }

    /// The inequalities in the OPB format, which solvers and checkers read.
    pub fn text(&self) -> String {
        let (variables, inequalities) = (self.variables, self.inequalities);
        let mut text = format!("* #variable= {variables} #constraint= {inequalities}\n");
        self.write_header(&mut text);
        let mut sums = vec![String::new(); self.kinds.len()];
        for bit in self.hosts.iter().flat_map(|encoding| &encoding.bits) {
            let _ = write!(sums[bit.kind], "+{} x{} ", bit.vm_count, bit.number);
        }
        for (demand, sum) in self.kinds.iter().zip(sums) {
            let _ = writeln!(text, "* {}", self.describe(demand));
            let _ = writeln!(text, "{sum}>= {} ;", demand.count);
        }
        for encoding in &self.hosts {
            for (row, _) in &encoding.rows {
                self.write_row(&mut text, encoding, *row);
            }
        }
        for shared in &self.shared {
            self.write_shared(&mut text, shared);
        }
        text
    }

    fn write_shared(&self, text: &mut String, shared: &SharedExclusion) {
        let cluster = self.instance.cluster;
        let group = &cluster.exclusion_groups[shared.group as usize];
        let (scope, name) = (group.by.word().phrase, comment_text(&group.name));
        let first_host = self::host_comment_name(cluster, shared.first_host);
        let _ = writeln!(text, "* {scope} with {first_host}: at most one of {name}");
        for bit in self.bits_of(shared) {
            let _ = write!(text, "-1 x{} ", bit.number);
        }
        let _ = writeln!(text, ">= -1 ;");
    }

    fn write_header(&self, text: &mut String) {
        let cluster = self.instance.cluster;
        let failed: Vec<String> =
            self.instance.failed.iter().map(|host| host_comment_name(cluster, *host)).collect();
        let _ = match failed.as_slice() {
            [] => writeln!(text, "* All VMs must run simultaneously."),
            _ => writeln!(text, "* All protected VMs must run without {}.", failed.join(", ")),
        };
        text.push_str("* Each variable represents VMs of one kind on one host. Its coefficient gives their number.\n");
    }

    /// Describes a kind of VM in a comment.
    fn describe(&self, demand: &KindDemand) -> String {
        let cluster = self.instance.cluster;
        let needs = cluster.dimensions.iter();
        let needs: Vec<String> = needs.map(|d| d.show(demand.size[*d])).collect();
        let example = cluster.unit_indices().find(|unit| cluster.unit(*unit).kind == demand.kind);
        let example = example.map_or(String::new(), |unit| {
            format!(", such as {}", comment_text(&cluster.unit_name(unit)))
        });
        format!("{} with {}{example}", demand.count, needs.join(", "))
    }

    fn write_row(&self, text: &mut String, encoding: &HostEncoding, row: Row) {
        let cluster = self.instance.cluster;
        let host = host_comment_name(cluster, encoding.host);
        let (limit, description) = match row {
            Row::Exclusion(group) => {
                let group = comment_text(&cluster.exclusion_groups[group as usize].name);
                (1, format!("at most one of {group}"))
            }
            Row::Room(dimension) | Row::Count(dimension, _) => {
                let capacity = encoding.capacity[dimension];
                (i128::from(capacity), format!("capacity of {}", dimension.show(capacity)))
            }
        };
        let _ = writeln!(text, "* {host}: {description}");
        for bit in &encoding.bits {
            let weight = self.weight(row, bit.kind) * bit.vm_count;
            if weight > 0 {
                let _ = write!(text, "-{weight} x{} ", bit.number);
            }
        }
        let _ = writeln!(text, ">= -{limit} ;");
    }
}

fn host_comment_name(cluster: &Cluster, host: HostIndex) -> String {
    comment_text(&cluster.host_name(host))
}

/// Sanitizes a name for a one-line comment, because plans are untrusted input.
fn comment_text(name: &str) -> String {
    let replace_line_break = |c: char| match c {
        '\u{2028}' | '\u{2029}' => ' ',
        c if c.is_control() => ' ',
        c => c,
    };
    excerpt(name).chars().map(replace_line_break).collect()
}
