//! The HA guarantee of Nutanix AHV, which reserves segments for the VMs of the largest hosts.
//!
//! The one (RF2) or two (RF3) hosts with the most memory may fail. Each segment is as large as the
//! largest VM, and small VMs share segments. Only memory counts. Source: Nutanix, VM high
//! availability guarantee.
//!
//! Invariant: both “yes” and “no” may be wrong. Only the largest hosts fail in the test, and free
//! memory below a whole segment is ignored.

use headroom_model::model::{PlatformId, Protection, StorageKind};
use headroom_solver::cluster::Dimension;

use crate::rules::rule_view::{RuleView, kib, largest_positions, slot_count, total};
use crate::rules::vmm_2008::shared_slots;
use crate::rules::{Guarantee, Rule, RuleAnswer, RuleVerdict, Value, ValueTable};

/// The failures that the highest redundancy factor, RF3, covers.
const MAX_FAILURES: u32 = 2;

/// Reserved segments.
pub static RULE: Rule = Rule {
    key: "nutanix",
    name: "Nutanix AHV guarantee",
    platforms: &[PlatformId::NutanixAhv],
    assumptions: &[
        "Only memory counts.",
        "The hosts with the most memory fail. With three copies of the data, two do.",
        "Each segment is as large as the largest VM. Small VMs on one host share segments.",
        "There are no placement rules.",
    ],
    guarantee: Guarantee::Neither,
    source: "Nutanix AHV administration, VM high availability, guarantee",
    needs_placement: true,
    answer,
};

fn answer(view: &RuleView) -> RuleAnswer {
    if view.failures > MAX_FAILURES {
        return RuleAnswer::new(RuleVerdict::NotApplicable(
            "The rule covers only one or two failures.",
        ));
    }
    let protected_sizes = |index: &usize| -> Vec<i64> {
        let vms = view.running[*index].iter().filter(|vm| view.restarts(**vm));
        vms.map(|vm| view.demand(*vm, Dimension::Memory)).collect()
    };
    let sizes = (0..view.hosts.len()).flat_map(|index| protected_sizes(&index));
    let segment = sizes.max().unwrap_or(0);
    let memory: Vec<i64> = view
        .hosts
        .iter()
        .map(|host| kib(view.plan.hosts[view.cluster.host(*host).group].memory))
        .collect();
    let free_segments: Vec<i64> =
        view.free_memory().iter().map(|free_memory| slot_count(*free_memory, segment)).collect();
    // Any container with three copies makes AHV reserve for two failures.
    let has_three_copies = view.cluster.storage.iter().any(|pool| {
        pool.kind == StorageKind::Nutanix && pool.protection == Protection::ThreeCopies
    });
    let failed_hosts = |failures: u32| {
        largest_positions(
            &memory,
            if has_three_copies && failures > 0 { MAX_FAILURES } else { failures },
        )
    };
    let needed = |failures: u32| -> i64 {
        let hosts = failed_hosts(failures);
        hosts.iter().map(|index| shared_slots(protected_sizes(index), segment)).sum()
    };
    let available = |failures: u32| -> i64 {
        let on_failed_hosts: i64 =
            failed_hosts(failures).iter().map(|index| free_segments[*index]).sum();
        total(&free_segments) - on_failed_hosts
    };
    let passes =
        |failures: u32| failures <= MAX_FAILURES && needed(failures) <= available(failures);
    RuleAnswer {
        // The failed hosts that the rule examined.
        loss: view.hosts_at(&failed_hosts(view.failures)),
        figures: vec![ValueTable {
            caption: "Segments",
            heads: &["Failed hosts", "Segment", "Needed", "Free on other hosts", "Enough"],
            rows: vec![vec![
                Value::Hosts(view.hosts_at(&failed_hosts(view.failures))),
                Value::Amount(Dimension::Memory, segment),
                Value::Count(needed(view.failures) as u64),
                Value::Count(available(view.failures) as u64),
                Value::Holds(passes(view.failures)),
            ]],
        }],
        // The verdict for the target, and the predicate that finds the most failures accepted.
        ..RuleAnswer::with_max_failures(passes(view.failures), view, passes)
    }
}
