//! SCVMM's cluster reserve. The cluster is overcommitted unless one of four checks passes.
//!
//! There are N hosts, of which R may fail. A *slot* is as large as the largest highly available VM.
//! A host's *additional memory* is max(available − largest VM, 0). VMs on failed hosts are
//! *orphaned*.
//!
//! - slot-simple: the N − R hosts with the fewest slots have at least as many as are in use.
//! - slot-full: the same for the survivors of every set of R hosts, with the slot sized by the
//!   largest orphaned VM.
//! - proof-simple: the VM memory of the R fullest hosts, less the largest VM, fits in the N − R
//!   smallest amounts of additional memory.
//! - proof-full: the same for every set of R hosts, with the largest orphaned VM.
//!
//! A proof check does not pass if only one VM is orphaned and no host has additional memory. The
//! full checks run only if N^R < 5000. Source: Microsoft KB 3023928.
//!
//! Invariant: under the rule's assumptions, each check is a sufficient condition. A “yes” is
//! reliable, but a “no” may be too strict.

use headroom_solver::cluster::Dimension;

use crate::rules::rule_view::{largest_positions, largest_sum, sum_without_largest, total};
use crate::rules::scvmm_tables::{AmountsByVmSize, HostMemory};
use crate::rules::{Guarantee, Rule, RuleAnswer, RuleView, Value, ValueTable, WINDOWS};

/// Cluster reserve of SCVMM 2012 R2 and later.
pub static RULE: Rule = Rule {
    key: "scvmm",
    name: "SCVMM cluster reserve",
    // From Windows Server 2012 on.
    platforms: WINDOWS.split_at(2).1,
    assumptions: &[
        "Only memory counts.",
        "Each VM has an overhead of 64 MB, unless the plan specifies a fixed overhead.",
        "Stopped and saved VMs count like running ones.",
        "There are no placement rules.",
        "The cluster is overcommitted unless one of the four checks passes.",
    ],
    guarantee: Guarantee::NeverYesWrongly,
    source: "Microsoft KB 3023928",
    needs_placement: true,
    answer,
};

/// The full checks run below this number of cases, N^R.
const MAX_CASES: u64 = 5000;
/// The maximum number of host sets listed per check. Above it, only the first failing set is shown.
const MAX_ROWS: u64 = 12;

fn answer(view: &RuleView) -> RuleAnswer {
    let reserve = ClusterReserve::new(view);
    let failures = view.failures;
    let passes = |failures| CHECKS.iter().any(|check| reserve.proves(*check, failures).is_ok());
    let unproved = CHECKS.iter().rev().find_map(|check| reserve.proves(*check, failures).err());
    let failed = match unproved {
        Some(Unproved::FailingHosts(hosts)) => hosts,
        Some(Unproved::NoExample) | None => largest_positions(&reserve.hosts.ha_memory, failures),
    };
    RuleAnswer {
        loss: view.hosts_at(&failed),
        figures: vec![reserve.hosts_table(), reserve.checks_table(failures)],
        ..RuleAnswer::with_max_failures(passes(failures), view, passes)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ReserveCheck {
    SlotSimple,
    SlotFull,
    ProofSimple,
    ProofFull,
}

const CHECKS: [ReserveCheck; 4] = [
    ReserveCheck::SlotSimple,
    ReserveCheck::ProofSimple,
    ReserveCheck::SlotFull,
    ReserveCheck::ProofFull,
];

impl ReserveCheck {
    fn name(self) -> &'static str {
        match self {
            ReserveCheck::SlotSimple => "slot-simple",
            ReserveCheck::SlotFull => "slot-full",
            ReserveCheck::ProofSimple => "proof-simple",
            ReserveCheck::ProofFull => "proof-full",
        }
    }

    fn is_full(self) -> bool {
        matches!(self, ReserveCheck::SlotFull | ReserveCheck::ProofFull)
    }

    fn counts_slots(self) -> bool {
        matches!(self, ReserveCheck::SlotSimple | ReserveCheck::SlotFull)
    }
}

/// The result of one check. `needed` and `available` are in slots or KiB, depending on the check.
struct CheckResult {
    largest_vm: i64,
    needed: i64,
    available: i64,
    proved: bool,
}

impl CheckResult {
    fn slots(largest_vm: i64, needed: i64, available: i64) -> CheckResult {
        CheckResult { largest_vm, needed, available, proved: available >= needed }
    }

    /// The result of a proof check. `orphaned` excludes the largest VM. If that VM is the only
    /// orphan and there is no additional memory, nothing shows that it fits.
    fn memory(largest_vm: i64, orphaned: i64, available: i64) -> CheckResult {
        let is_lone_vm_unproved = orphaned == 0 && largest_vm > 0 && available == 0;
        CheckResult {
            largest_vm,
            needed: orphaned,
            available,
            proved: orphaned <= available && !is_lone_vm_unproved,
        }
    }
}

/// The evidence from a check that does not prove sufficient capacity.
enum Unproved {
    /// The check rejects the failure of the hosts at these positions.
    FailingHosts(Vec<usize>),
    /// The check compares only totals, or has no host set to examine.
    NoExample,
}

/// The precomputed inputs of the four checks.
struct ClusterReserve<'a> {
    view: &'a RuleView<'a>,
    hosts: HostMemory,
    slots: AmountsByVmSize,
    additional: AmountsByVmSize,
}

impl<'a> ClusterReserve<'a> {
    fn new(view: &'a RuleView<'a>) -> ClusterReserve<'a> {
        let hosts = HostMemory::new(view);
        ClusterReserve {
            view,
            slots: AmountsByVmSize::new(&hosts, |slot| hosts.slots(slot)),
            additional: AmountsByVmSize::new(&hosts, |largest_vm| hosts.additional(largest_vm)),
            hosts,
        }
    }

    /// Whether a check proves sufficient capacity.
    fn proves(&self, check: ReserveCheck, failures: u32) -> Result<(), Unproved> {
        if failures == 0 {
            return Ok(());
        }
        if !check.is_full() {
            return if self.run_simple(check, failures).proved {
                Ok(())
            } else {
                Err(Unproved::NoExample)
            };
        }
        if !are_full_checks_enabled(self.view.hosts.len() as u64, failures) {
            return Err(Unproved::NoExample);
        }
        for failed in self.view.failure_sets(failures) {
            let failed: Vec<usize> = failed.iter().map(|host| host.position()).collect();
            if !self.run_full(check, &failed).proved {
                return Err(Unproved::FailingHosts(failed));
            }
        }
        if failures as usize > self.view.hosts.len() { Err(Unproved::NoExample) } else { Ok(()) }
    }

    fn run_simple(&self, check: ReserveCheck, failures: u32) -> CheckResult {
        let hosts = &self.hosts;
        let size = hosts.largest_vm();
        if check.counts_slots() {
            let available = sum_without_largest(&hosts.slots(size), failures);
            CheckResult::slots(size, total(&hosts.used_slots), available)
        } else {
            let available = sum_without_largest(&hosts.additional(size), failures);
            CheckResult::memory(size, largest_sum(&hosts.ha_memory, failures) - size, available)
        }
    }

    fn run_full(&self, check: ReserveCheck, failed: &[usize]) -> CheckResult {
        let sum_on_failed =
            |amounts: &[i64]| failed.iter().map(|index| amounts[*index]).sum::<i64>();
        if check.counts_slots() {
            let (size, available) = self.slots.after_failure(failed);
            match sum_on_failed(&self.hosts.used_slots) {
                // No VM is orphaned, so the slot size is irrelevant.
                0 => CheckResult::slots(size, 0, 0),
                _ => CheckResult::slots(size, total(&self.hosts.used_slots), available),
            }
        } else {
            let (size, available) = self.additional.after_failure(failed);
            CheckResult::memory(size, sum_on_failed(&self.hosts.ha_memory) - size, available)
        }
    }

    fn hosts_table(&self) -> ValueTable {
        let memory = |amount| Value::Amount(Dimension::Memory, amount);
        let hosts = &self.hosts;
        ValueTable {
            caption: "Hosts",
            heads: &[
                "Hosts",
                "Available",
                "Used slots",
                "Memory of highly available VMs",
                "Largest VM",
            ],
            rows: self.view.host_rows(|index| {
                vec![
                    memory(hosts.available[index]),
                    Value::Count(hosts.used_slots[index] as u64),
                    memory(hosts.ha_memory[index]),
                    memory(hosts.largest[index]),
                ]
            }),
        }
    }

    fn checks_table(&self, failures: u32) -> ValueTable {
        let order = [
            ReserveCheck::SlotSimple,
            ReserveCheck::SlotFull,
            ReserveCheck::ProofSimple,
            ReserveCheck::ProofFull,
        ];
        ValueTable {
            caption: "Checks (one must pass for every failure)",
            heads: &["Check", "Failed hosts", "Largest VM", "Needed", "Available", "Passes"],
            rows: order.iter().flat_map(|check| self.rows(*check, failures)).collect(),
        }
    }

    fn rows(&self, check: ReserveCheck, failures: u32) -> Vec<Vec<Value>> {
        let name = Value::Text(check.name());
        let row = |hosts: Value, result: CheckResult| {
            let amount = |amount| {
                if check.counts_slots() {
                    Value::Count(amount as u64)
                } else {
                    Value::Amount(Dimension::Memory, amount)
                }
            };
            vec![
                name.clone(),
                hosts,
                Value::Amount(Dimension::Memory, result.largest_vm),
                amount(result.needed.max(0)),
                amount(result.available),
                Value::Holds(result.proved),
            ]
        };
        if failures == 0 {
            return Vec::new();
        }
        if !check.is_full() {
            return vec![row(Value::Text("worst case"), self.run_simple(check, failures))];
        }
        if !are_full_checks_enabled(self.view.hosts.len() as u64, failures) {
            return vec![vec![name, Value::Text("skipped (too many host sets)")]];
        }
        let sets = self.view.failure_sets(failures);
        let row_for_set = |failed: &[usize]| {
            row(Value::Hosts(self.view.hosts_at(failed)), self.run_full(check, failed))
        };
        if sets.total() <= MAX_ROWS {
            let positions = sets.map(|set| set.iter().map(|host| host.position()).collect());
            return positions.map(|failed: Vec<usize>| row_for_set(&failed)).collect();
        }
        match self.proves(check, failures) {
            Err(Unproved::FailingHosts(failed)) => vec![row_for_set(&failed)],
            Err(Unproved::NoExample) => Vec::new(),
            Ok(()) => vec![vec![
                name,
                Value::Text("every set"),
                Value::Text(""),
                Value::Text(""),
                Value::Text(""),
                Value::Holds(true),
            ]],
        }
    }
}

/// Whether SCVMM runs the full checks for these numbers of hosts and failures.
pub fn are_full_checks_enabled(hosts: u64, failures: u32) -> bool {
    let cases = (0..failures).try_fold(1u64, |cases, _| cases.checked_mul(hosts));
    cases.is_some_and(|cases| cases < MAX_CASES)
}
