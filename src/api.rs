//! The entry points of the library: read a plan, analyze it, and render the result.

use headroom_analysis::analysis::Analysis;
use headroom_import::{ImportedClusters, Opened};
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_output::{report, text};

/// Reads a plan file, a share link, or an inventory of one cluster.
///
/// The format is detected from the content. [`Opened::problems`] lists what an import assumed or
/// left out; show these to the user, because they can change the verdict. For Excel workbooks, use
/// the `headroom-workbook` crate with [`open_each_in_files`](crate::format::import::open_each_in_files).
///
/// ```
/// let inventory = "\
/// Host,Memory (GiB),Cores
/// node1,128,32
/// node2,128,32
///
/// VM,Memory (GiB),vCPUs,Host
/// db1,48,8,node1
/// ";
/// let plan = headroom::read_plan(inventory)?.plan;
/// assert_eq!((plan.host_count(), plan.vm_count()), (2, 1));
///
/// let link = headroom::format::link::encode(&plan);
/// assert_eq!(headroom::read_plan(format!("#{link}"))?.plan, plan);
/// # Ok::<(), headroom::Problem>(())
/// ```
///
/// # Errors
///
/// Fails if the content cannot be read, or if it has several clusters. [`read_clusters`] reads those.
pub fn read_plan(content: impl AsRef<[u8]>) -> Result<Opened, Problem> {
    headroom_import::detect_and_open(content.as_ref(), None)
}

/// Reads each cluster of an inventory as its own plan. A plan file or a link is one cluster.
///
/// ```
/// let inventory = "\
/// Cluster,Host,Memory (GiB),Cores
/// Prod,node1,128,32
/// Prod,node2,128,32
/// Test,node3,64,16
/// ";
/// let mut hosts = Vec::new();
/// for cluster in headroom::read_clusters(inventory)?.clusters {
///     hosts.push(cluster.opened?.plan.host_count());
/// }
/// assert_eq!(hosts, [2, 1]);
/// # Ok::<(), headroom::Problem>(())
/// ```
///
/// # Errors
///
/// Fails if the content cannot be read. A single cluster that cannot be read has its own error.
pub fn read_clusters(content: impl AsRef<[u8]>) -> Result<ImportedClusters, Problem> {
    headroom_import::detect_and_open_each(content.as_ref())
}

/// Prepares the analysis of a plan, with the search budget that the CLI uses.
///
/// Each result is computed on first use. [`Analysis::new`] takes another budget.
///
/// ```
/// use headroom::{HostGroup, Memory, Plan, PlatformId, VmGroup};
///
/// let mut plan = Plan::empty("Branch office", PlatformId::HyperV2022);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(128), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(16), 4) });
///
/// let analysis = headroom::analyze(&plan);
/// let overview = analysis.overview().expect("the plan has no errors");
/// assert_eq!(overview.failures().count(), Some(1));
/// ```
pub fn analyze(plan: &Plan) -> Analysis<'_> {
    Analysis::for_plan(plan)
}

/// An optional part of the output. Failover capacity, placement, headroom and migration times are
/// always included.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Section {
    /// Every failure level, proof and VM. JSON always has these.
    Details,
    /// Where each VM restarts after each failure.
    Restarts,
    /// The fewest moves that make the cluster safe.
    Moves,
    /// Recommended actions, purchases, growth and readiness checks.
    Advice,
    /// The admission rules of the plan's platform, compared with the proved result.
    VendorRules,
    /// The drain of each host, and the schedule that patches all hosts.
    Schedule,
    /// The outage after a host failure.
    Outage,
    /// The downtime of a year.
    Year,
}

fn options(sections: &[Section]) -> report::Options {
    let has = |section| sections.contains(&section);
    report::Options {
        restart_plans: has(Section::Restarts),
        moves: has(Section::Moves),
        advice: has(Section::Advice),
        rules: has(Section::VendorRules),
        schedule: has(Section::Schedule),
        outage: has(Section::Outage),
        year: has(Section::Year),
        ..report::Options::default()
    }
}

/// Renders an analysis as the text of `headroom assess` without wrapping, after a line for each problem of the plan.
///
/// ```
/// use headroom::Section;
///
/// let plan = headroom::read_plan(
///     r#"{"format": "headroom-plan", "version": 1, "name": "Lab", "platform": "proxmox-ve",
///         "hosts": [{"name": "node1", "count": 3, "memoryMib": 65536, "cores": 16}],
///         "vms": [{"name": "web1", "count": 8, "memoryMib": 8192, "vcpus": 2}]}"#,
/// )?.plan;
/// let text = headroom::to_text(&headroom::analyze(&plan), &[Section::Restarts]);
/// assert!(text.contains("Lab") && text.contains("web8"));
/// # Ok::<(), headroom::Problem>(())
/// ```
pub fn to_text(analysis: &Analysis, sections: &[Section]) -> String {
    let problems: String = analysis.problems().iter().map(text::problem).collect();
    let details = sections.contains(&Section::Details);
    problems + &text::from_analysis(analysis, &options(sections), details)
}

/// Renders an analysis as the JSON report of `headroom assess --format json`.
///
/// ```
/// use headroom::{HostGroup, Memory, Plan, PlatformId, Section, VmGroup};
///
/// let mut plan = Plan::empty("Lab", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 8, ..VmGroup::new("web", Memory::from_gib(8), 2) });
///
/// let json = headroom::to_json(&headroom::analyze(&plan), &[Section::Schedule]);
/// let report: serde_json::Value = serde_json::from_str(&json)?;
/// assert_eq!(report["answers"]["summary"]["failuresTolerated"], 1);
/// assert_eq!(report["answers"]["patchNight"]["hostsAtOnce"], 1);
/// # Ok::<(), serde_json::Error>(())
/// ```
pub fn to_json(analysis: &Analysis, sections: &[Section]) -> String {
    report::to_json(&report::from_analysis(analysis, &options(sections)))
}
