//! Describes what an input can state, beyond the values that differ from a blank plan.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::guess::Guess;
use super::totals::VmTotals;
use crate::model::{CheckKind, Plan};

/// The extent of an input. A value that is not blank is always stated, unless it is a guess or is
/// listed as assumed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Stated {
    /// Whether the input is a plan file or a link, which states every field.
    pub is_whole_plan: bool,
    /// Whether a collector wrote it, so that its names and its configuration are the cluster's own.
    pub is_collected: bool,
    /// Whether it describes hosts, instead of only naming them in its VMs.
    pub has_hosts: bool,
    /// Whether it has a table of VMs.
    pub has_vms: bool,
    /// Whether one of its tables or JSON files has no readable rows for this cluster.
    pub has_empty_table: bool,
    /// What its hosts report about the VMs, if it has no table of them.
    pub vm_totals: VmTotals,
    /// The VMs that its other tables show as running, if it has no table of VMs.
    pub running_vms: BTreeSet<String>,
    /// Whether it names its cluster.
    pub has_name: bool,
    /// Whether that name depends on the name of a file, which the next export may not keep.
    pub is_named_after_file: bool,
    /// Whether it shows the vendor's product, if not the version.
    pub has_product: bool,
    /// Whether hosts and VMs that it does not list may still exist.
    pub is_incomplete: bool,
    /// Whether it has only hosts or only VMs, and was read as an addition to a particular plan.
    pub extends_plan: bool,
    /// The paths of the fields that it states even where they are blank.
    pub fields: BTreeSet<String>,
    /// The checks for which it has all the data that earlier findings could be about.
    pub checks: BTreeSet<CheckKind>,
    /// The findings that it would report again if they still applied, each as its check and a phrase of
    /// its text. A stored note has no other trace of the column or the test that it came from.
    pub rechecked: BTreeSet<(CheckKind, String)>,
    /// The VMs whose disks every host in service reaches.
    pub shared_vms: BTreeSet<String>,
    /// The names of the passthrough devices for which its tables have a column.
    pub devices: BTreeSet<String>,
    /// The hosts whose cores are assumed.
    pub assumed_cores: BTreeSet<String>,
    /// The VMs whose vCPUs are assumed.
    pub assumed_vcpus: BTreeSet<String>,
    /// The values of its plan that were not read.
    pub(super) guesses: Vec<Guess>,
}

impl Stated {
    /// The extent of a plan file or a link.
    pub fn whole_plan() -> Stated {
        Stated {
            is_whole_plan: true,
            has_hosts: true,
            has_vms: true,
            has_name: true,
            has_product: true,
            ..Stated::default()
        }
    }

    /// Fills a blank field of the input's own plan, and records that the input does not state it.
    pub fn guess(&mut self, plan: &mut Plan, guess: Guess) {
        // A later guess of a reserve builds on the earlier one.
        if let Guess::Reserve { host, .. } = &guess
            && let Some(position) = self.reserve_guess(host)
        {
            self.guesses.remove(position).withdraw(plan);
        }
        if guess.fill(plan) {
            self.guesses.push(guess);
        }
    }

    /// Withdraws the guesses about the former platform of a converted plan.
    pub fn follow_conversion(&mut self, before: &Plan, plan: &Plan) {
        // A guess can fill its field again only if the conversion has cleared it.
        let mut refilled = plan.clone();
        self.guesses.retain(|guess| !guess.fill(&mut refilled));
        if plan.storage.kind != before.storage.kind {
            self.guesses.retain(|guess| !matches!(guess, Guess::Storage(_)));
            self.guesses.extend(plan.storage.kind.map(Guess::Storage));
        }
    }

    /// Whether the value of this host's reserve is a guess.
    pub fn guesses_reserve(&self, name: &str) -> bool {
        self.reserve_guess(name).is_some()
    }

    fn reserve_guess(&self, name: &str) -> Option<usize> {
        let mut guesses = self.guesses.iter();
        guesses.position(|guess| matches!(guess, Guess::Reserve { host, .. } if host == name))
    }

    pub(super) fn has_field(&self, path: &str) -> bool {
        self.fields.contains(path)
    }
}
