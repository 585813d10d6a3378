//! How can somebody who does not trust Headroom check a “no”?
//!
//! [`Formula`] says in pseudo-Boolean inequalities, made from the plan alone, that everything finds room
//! after a loss. [`derivation`] derives a contradiction from them, line by line, in the format of VeriPB,
//! a published checker that knows nothing of clusters. `docs/proof.md` describes both files.

mod bits;
mod claim;
mod derivation;
mod formula;
mod question;
mod tree;

pub use derivation::derivation;
pub use formula::Formula;
pub use question::Question;

use crate::assess::Answers;
use crate::placement::{Answer, Refutation, all_lots, first_refuted};

/// The loss that shows that no placement survives as many failures as it should; where one does, the
/// first number of failures that is refuted.
///
/// ```
/// use headroom::proof::refutation;
/// // What is left of two hosts of 64 GiB has no room for 96 GiB.
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom::assess::assess;
/// # use headroom::settings::Effort;
/// let answers = assess(&plan, Effort::THOROUGH).answers.ok_or("the plan has errors")?;
/// let refuted = refutation(&answers).ok_or("a placement survives")?;
/// assert_eq!(refuted.failed.len(), 1);
/// # Ok::<(), &str>(())
/// ```
pub fn refutation(answers: &Answers) -> Option<Refutation> {
    match &answers.planned {
        Answer::Impossible(refutation) => Some(refutation.clone()),
        _ => {
            let together = answers.cluster.together();
            let lots = all_lots(&together);
            let refuted = first_refuted(&together, &lots, together.failures + 1);
            refuted.map(|(_, refutation)| refutation)
        }
    }
}
