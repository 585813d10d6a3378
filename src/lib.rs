//! High-availability capacity planning for virtualization clusters.
//!
//! Headroom answers three questions, each with evidence:
//!
//! 1. **Failover capacity.** How many hosts can fail before a VM cannot restart?
//! 2. **Migration downtime.** How long is a VM down when it migrates, or when its host fails?
//! 3. **N+k placement.** Where must each VM run so that any k hosts can fail?
//!
//! ```
//! let inventory = "\
//! Host,Memory (GiB),Cores
//! node1,128,32
//! node2,128,32
//! node3,128,32
//!
//! VM,Memory (GiB),vCPUs,Host
//! db1,96,8,node1
//! db2,96,8,node2
//! ";
//! let plan = headroom::read_plan(inventory)?.plan;
//! let analysis = headroom::analyze(&plan);
//! let overview = analysis.overview().expect("the plan has no errors");
//! assert!(overview.status().recovers());
//! assert_eq!(overview.failures().count(), Some(1));
//! assert!(overview.migration().slowest().is_some_and(|vm| vm.pause() < vm.total()));
//! assert!(overview.moves().is_empty());
//! println!("{}", headroom::to_text(&analysis, &[headroom::Section::Restarts]));
//! # Ok::<(), headroom::Problem>(())
//! ```
//!
//! # Entry points
//!
//! | Task | Use |
//! |---|---|
//! | Read a plan file, a link or an inventory | [`read_plan`], [`read_clusters`] |
//! | Describe a cluster in code | [`Plan`], [`HostGroup`], [`VmGroup`] |
//! | Get the three answers, now and after a free fix | [`analyze`], [`Overview`] |
//! | Get schedules, outages and advice | [`Analysis`] |
//! | Check a change before making it | [`what_if::what_if`] |
//! | Size a new cluster | [`sizing::size`] |
//! | Render the result | [`to_text`], [`to_json`], [`format::export`] |
//! | Estimate one VM's migration, without a cluster | [`estimate`], [`format::estimate`] |
//! | Save or share a plan | [`format::document`], [`format::link`] |
//!
//! Most programs need nothing else. The modules contain the types that plans and results are made of.
//!
//! # Guarantees
//!
//! - The library does no I/O, reads no clock and does not panic. Bad input gives a [`Problem`] with a
//!   code, a place, a cause and a fix.
//! - The same plan gives the same bytes, natively and in WebAssembly.
//! - A "yes" comes with a placement that an independent checker has verified. A "no" comes with the
//!   failed hosts, the VM and the shortfall. Anything else is [`Verdict::Undecided`].

mod api;
pub mod format;
#[cfg(feature = "js")]
pub mod js;
mod modules;

pub use api::{Section, analyze, read_clusters, read_plan, to_json, to_text};
pub use modules::{model, overview, problem, settings, sizing, units, what_if};
#[doc(inline)]
pub use {
    headroom_analysis::analysis::{Analysis, overview::Overview},
    headroom_assess::assess::checks::{Check, CheckState, Summary, SummaryStatus},
    headroom_import::Opened,
    headroom_migration::estimate::{Estimate, EstimateRequest, estimate},
    headroom_model::base::{Status, problem::Problem},
    headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup},
    headroom_model::settings::Effort,
    headroom_model::units::Memory,
    headroom_solver::survival::Verdict,
};
