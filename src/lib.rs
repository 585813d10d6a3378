//! Headroom: high-availability capacity planning for virtualization clusters.
//!
//! Three questions decide whether a cluster is highly available, and this crate answers them
//! for every single VM, with a reason that a person can check:
//!
//! 1. **Failover capacity**: how many hosts can fail before some VM cannot be restarted?
//! 2. **Migration downtime**: how long is a VM away when it moves, or when its host dies?
//! 3. **N+k placement**: where must each VM live so that any k hosts can fail?
//!
//! ```
//! use headroom::assess::assess;
//! use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
//! use headroom::settings::Effort;
//! use headroom::units::Memory;
//!
//! let mut plan = Plan::empty("Branch office", PlatformId::HyperV2022);
//! let mut hosts = HostGroup::new("node", Memory::from_gib(128), 16);
//! hosts.count = 3;
//! plan.hosts.push(hosts);
//! let mut vms = VmGroup::new("vm", Memory::from_gib(16), 4);
//! vms.count = 12;
//! plan.vms.push(vms);
//!
//! let assessment = assess(&plan, Effort::INTERACTIVE);
//! let answers = assessment.answers.ok_or("the plan has errors")?;
//! assert_eq!(answers.tolerated(), Some(1));
//! # Ok::<(), &str>(())
//! ```
//!
//! # The way through
//!
//! text → [`mod@format`] → [`model::Plan`] → [`validate`] → [`assess::Assessment`] → page, report
//! or JavaScript value. One direction; the way back is a new plan.
//!
//! Modules are rooms: each uses only those above it in this list, and `tests/core/rooms.rs` holds
//! them to it.
//!
//! | module | question |
//! |---|---|
//! | [`units`] | which quantities are there, how are they read and written? |
//! | [`model`] | what does the user describe, and what is known about each platform? |
//! | [`base`] | how are problems, explanations and counts put into words? |
//! | [`settings`] | which values are in force, why, and between which limits may they lie? |
//! | [`cluster`] | what is the checked plan in integers? |
//! | [`audit`] | is a placement right? |
//! | [`packing`] | do these VMs fit on these hosts, and if not, what proves it? |
//! | [`survival`] | what happens when these hosts fail: who restarts where, and who votes? |
//! | [`placement`] | where must each VM live, and how many more fit? |
//! | [`migration`] | how long is a VM away when it moves, and a host when it is drained? |
//! | [`validate`] | is the plan something that can be answered? |
//! | [`assess`] | one plan in, every answer out |
//! | [`proof`] | how can somebody check a “no” without Headroom? |
//! | [`outage`] | how long is a VM away when its host dies, and how long in a year? |
//! | [`rules`] | what would each vendor's own rule say, and is it right? |
//! | [`readiness`] | what does the whole stack need, from the hardware to the service? |
//! | [`advice`] | what has to be bought, what must move, and how long will it last? |
//! | [`chart`] | where do the marks of a chart go? |
//! | [`report`] | what is said about the answers? |
//! | [`mod@format`] | documents, links, imports, exports |
//!
//! # Invariants
//!
//! 1. The crate is total: every public function ends for every value of its input types, and
//!    none panics. It does no input or output, reads no clock and draws no random numbers.
//! 2. The same plan gives the same bytes out, native and as WebAssembly.
//! 3. Model types are not serialized; the types in [`mod@format`] are, and construct the model.
//! 4. Each number that a user sees is computed in one function, which can explain it.
//! 5. Quantities are newtypes. Integers decide feasibility, floating point only proposes.
//! 6. [`audit`] shares no code with what it checks.
//! 7. Yes comes with a placement, no with the failing hosts, the VM and a reason; everything
//!    else is "undecided", never a guess.
//!
//! # Words
//!
//! - **Failure set**: hosts that fail at once. **k**: how many.
//! - **Restart**: a VM of a failed host starts on another one; nothing else moves.
//! - **Placement**: a host for each VM. **Given**: the user's; **planned**: Headroom's.
//! - **Unit**: what is placed as a whole, a VM or VMs that must share a host. **Kind**: equal
//!   units. **Lot**: a number of equal units.
//! - **Room**: what a host has left. **Reserve**: what the host itself needs. **Overhead**:
//!   what the hypervisor needs for a VM. **Headroom**: how many more VMs fit.
//! - **Spare**: a host kept empty so that another one's VMs can restart there.
//! - **Downtime**: while the VM does not answer. **Dirty rate**: how fast it
//!   changes its memory. **Working set**: the memory that it changes again and again.

mod compat;
pub mod format;
#[cfg(feature = "js")]
pub mod js;

pub use headroom_analysis::{proof, readiness, rules};
pub use headroom_assess::assess;
pub use headroom_model::{base, model, settings, units};
#[doc(hidden)]
pub use headroom_solver::packing;
pub use headroom_solver::{cluster, survival};

// Internals and modules of earlier releases.
#[doc(hidden)]
#[allow(deprecated)]
pub use compat::{audit, blame, capacity, demand, entry, explain, problem, quorum, ranges};

// `compat` adds former names to these modules. Rustdoc gets the originals, with their documentation.
#[cfg(not(doc))]
pub use compat::{advice, chart, migration, outage, placement, report, validate};
#[cfg(doc)]
pub use {
    headroom_analysis::{advice, outage},
    headroom_assess::migration,
    headroom_solver::{placement, validate},
    headroom_text::{chart, report},
};
