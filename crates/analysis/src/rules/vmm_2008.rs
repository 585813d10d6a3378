//! The cluster reserve of VMM 2008, which compares free slots with the slots of the largest hosts.
//!
//! A slot is as large as the largest highly available VM. A host's used slots result from packing
//! its VMs into slots, smallest first. The cluster is not overcommitted if its free slots exceed
//! the total (free + used) slots of the R largest hosts, where R is the number of failures. Source:
//! Microsoft KB 2463008; sanjars.com.
//!
//! Invariant: under the rule's assumptions, a “yes” is reliable, because each used slot of the
//! failed hosts has a free one on a survivor. A “no” may be too strict.

use headroom_model::base::sorting::sort_by;
use headroom_model::model::PlatformId;
use headroom_solver::cluster::{Dimension, VmIndex};

use crate::rules::rule_view::{RuleView, largest_positions, largest_sum, slot_count, total};
use crate::rules::{Guarantee, Rule, RuleAnswer, Value, ValueTable};

/// Cluster reserve of VMM 2008 and 2008 R2.
pub static RULE: Rule = Rule {
    key: "vmm-2008",
    name: "VMM 2008 cluster reserve",
    platforms: &[PlatformId::HyperV2008, PlatformId::HyperV2008R2],
    assumptions: &[
        "Only memory counts.",
        "Each slot is as large as the largest VM. Small VMs on one host may share a slot.",
        "Stopped and saved VMs keep their memory.",
        "There are no placement rules.",
        "One slot more than needed must be free.",
    ],
    guarantee: Guarantee::NeverYesWrongly,
    source: "Microsoft KB 2463008; sanjars.com",
    needs_placement: true,
    answer,
};

fn answer(view: &RuleView) -> RuleAnswer {
    let demand = |vm: VmIndex| view.demand(vm, Dimension::Memory);
    let protected_sizes = |index: usize| -> Vec<i64> {
        let vms = view.running[index].iter().filter(|vm| view.restarts(**vm));
        vms.map(|vm| demand(*vm)).collect()
    };
    let hosts = 0..view.hosts.len();
    let sizes: Vec<Vec<i64>> = hosts.clone().map(protected_sizes).collect();
    let slot_size = sizes.iter().flatten().copied().max().unwrap_or(0);
    let stopped_memory = |index: usize| {
        view.stopped[index].iter().map(|vm| demand(*vm)).fold(0, i64::saturating_add)
    };
    let free_memory: Vec<i64> = view
        .free_memory()
        .iter()
        .zip(hosts)
        .map(|(free, index)| free - stopped_memory(index))
        .collect();
    let free_slots: Vec<i64> =
        free_memory.iter().map(|free_memory| slot_count(*free_memory, slot_size)).collect();
    let used_slots: Vec<i64> =
        sizes.into_iter().map(|sizes| shared_slots(sizes, slot_size)).collect();
    let slots_per_host: Vec<i64> =
        free_slots.iter().zip(&used_slots).map(|(free, used)| free + used).collect();
    let needed = |failures| largest_sum(&slots_per_host, failures);
    let passes = |failures: u32| failures == 0 || total(&free_slots) > needed(failures);
    let count = |amount: i64| Value::Count(amount.max(0) as u64);
    RuleAnswer {
        // The failed hosts that the rule examined.
        loss: view.hosts_at(&largest_positions(&slots_per_host, view.failures)),
        figures: vec![
            ValueTable {
                caption: "Slots per host",
                heads: &["Hosts", "Free", "Used"],
                rows: view
                    .host_rows(|index| vec![count(free_slots[index]), count(used_slots[index])]),
            },
            ValueTable {
                caption: "Slots",
                heads: &["Slot", "Free on all hosts", "Total on the largest hosts", "Enough"],
                rows: vec![vec![
                    Value::Amount(Dimension::Memory, slot_size),
                    count(total(&free_slots)),
                    count(needed(view.failures)),
                    Value::Holds(passes(view.failures)),
                ]],
            },
        ],
        // The verdict for the target, and the predicate that finds the most failures accepted.
        ..RuleAnswer::with_max_failures(passes(view.failures), view, passes)
    }
}

/// The number of slots that these VMs need under next-fit increasing. Once a VM does not fit in a
/// slot, no later one does, because they are at least as large.
pub(super) fn shared_slots(mut sizes: Vec<i64>, slot_size: i64) -> i64 {
    sort_by(&mut sizes, Ord::cmp);
    let (mut slots, mut slot_free) = (0, 0);
    for size in sizes {
        if size > slot_free {
            slots += 1;
            slot_free = slot_size;
        }
        slot_free -= size;
    }
    slots
}
