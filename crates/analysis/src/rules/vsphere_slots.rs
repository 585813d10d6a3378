//! The vSphere HA slot policy. Every VM needs a slot on the remaining hosts.
//!
//! A slot consists of the largest CPU reservation (at least 32 MHz) and the largest memory
//! reservation with overhead. Both can be capped, and a VM above the cap needs several slots. A
//! host has min(⌊CPU / slot CPU⌋, ⌊memory / slot memory⌋) slots. The current failover capacity is
//! the largest k for which enough slots remain without the k hosts that have the most.
//!
//! Source: vSphere Availability 6.0.1 pages 23 to 26, 6.5, 6.7.

use crate::cluster::sizing::vm_overhead;
use crate::cluster::{Dimension, VmIndex};
use crate::rules::rule_view::{kib, largest_positions, slot_count, sum_without_largest, total};
use crate::rules::{Guarantee, Rule, RuleAnswer, RuleView, VSPHERE, Value, ValueTable};

/// Slot policy.
pub static RULE: Rule = Rule {
    key: "vsphere-slots",
    name: "vSphere HA slots",
    platforms: VSPHERE,
    assumptions: &[
        "VMs count with their reservations, which are at least 32 MHz and the memory overhead.",
        "VMs reserve everything that they need. With lower reservations, the slot policy is too optimistic.",
        "Each slot is as large as the largest reservation.",
        "VMs without HA need no slot, but their reservations reduce their host's capacity.",
        "If the slot size is capped, the slots that a large VM needs are free on a single host.",
    ],
    guarantee: Guarantee::NeverYesWrongly,
    source: "VMware vSphere Availability 6.0.1, pages 23 to 26",
    needs_placement: true,
    answer,
};

/// The slot size (MHz and KiB) and the slot counts.
struct Slots {
    cpu: i64,
    memory: i64,
    /// How many slots each host has.
    per_host: Vec<i64>,
    /// How many slots the VMs of each host need.
    used: Vec<i64>,
    /// How many slots the largest VM needs.
    max_per_vm: i64,
}

fn answer(view: &RuleView) -> RuleAnswer {
    let slots = Slots::new(view);
    let needed = total(&slots.used);
    let remaining = |failures| sum_without_largest(&slots.per_host, failures);
    let passes = |failures| remaining(failures) >= needed;
    let failed = largest_positions(&slots.per_host, view.failures);
    RuleAnswer {
        loss: view.hosts_at(&failed),
        figures: vec![
            slots.size_table(),
            slots.hosts_table(view),
            slots.totals_table(&failed),
        ],
        ..RuleAnswer::with_max_failures(passes(view.failures), view, passes)
    }
}

impl Slots {
    fn new(view: &RuleView) -> Slots {
        let options = &view.options;
        let cpu_reservations = view.by_group(|vm| {
            let reserved = vm.cpu_reservation.max(options.least_cpu);
            reserved.mhz().min(u32::MAX.into()) as i64
        });
        let memory_reservations = view.by_group(|vm| {
            let reserved = vm.memory_reservation.max(options.least_memory);
            kib(reserved.plus(vm_overhead(view.plan, &view.policy, vm)))
        });
        let protected_vms = || {
            view.running
                .iter()
                .flatten()
                .filter(|vm| view.restarts(**vm))
        };
        let largest_of = |amounts: &[i64]| {
            protected_vms()
                .map(|vm| view.vm_amount(amounts, *vm))
                .max()
                .unwrap_or(0)
        };
        let cap = |amount: i64, cap: Option<i64>| cap.map_or(amount, |cap| amount.min(cap.max(1)));
        let cpu_cap = options
            .slot_cpu_cap
            .map(|cap| cap.mhz().min(u32::MAX.into()) as i64);
        let cpu = cap(largest_of(&cpu_reservations), cpu_cap);
        let memory = cap(
            largest_of(&memory_reservations),
            options.slot_memory_cap.map(kib),
        );
        let slots_of = |vm: VmIndex| {
            let slots_needed = |need: i64, slot: i64| {
                if slot > 0 {
                    (need + slot - 1) / slot
                } else {
                    0
                }
            };
            let by_cpu = slots_needed(view.vm_amount(&cpu_reservations, vm), cpu);
            by_cpu
                .max(slots_needed(
                    view.vm_amount(&memory_reservations, vm),
                    memory,
                ))
                .max(1)
        };
        let protected_slots = |vm: VmIndex| if view.restarts(vm) { slots_of(vm) } else { 0 };
        let unprotected_reservations = |amounts: &[i64]| {
            view.sum_per_host(|vm| {
                if view.restarts(vm) {
                    0
                } else {
                    view.vm_amount(amounts, vm)
                }
            })
        };
        let remaining_capacities = |dimension, reserved: Vec<i64>| -> Vec<i64> {
            let capacity = match dimension {
                Dimension::Memory => view.reservable_memory(),
                _ => view.capacities(dimension),
            };
            capacity
                .into_iter()
                .zip(reserved)
                .map(|(host_capacity, reserved)| host_capacity - reserved)
                .collect()
        };
        let by_cpu = remaining_capacities(
            Dimension::Megahertz,
            unprotected_reservations(&cpu_reservations),
        );
        let by_memory = remaining_capacities(
            Dimension::Memory,
            unprotected_reservations(&memory_reservations),
        );
        let per_host = by_cpu.iter().zip(&by_memory);
        Slots {
            per_host: per_host
                .map(|(mhz, kib)| slot_count(*mhz, cpu).min(slot_count(*kib, memory)))
                .collect(),
            used: view.sum_per_host(protected_slots),
            max_per_vm: protected_vms().map(|vm| slots_of(*vm)).max().unwrap_or(0),
            cpu,
            memory,
        }
    }

    fn size_table(&self) -> ValueTable {
        ValueTable {
            caption: "Slot",
            heads: &["CPU", "Memory", "Slots of the largest VM"],
            rows: vec![vec![
                Value::Amount(Dimension::Megahertz, self.cpu),
                Value::Amount(Dimension::Memory, self.memory),
                Value::Count(self.max_per_vm.max(0) as u64),
            ]],
        }
    }

    fn hosts_table(&self, view: &RuleView) -> ValueTable {
        let count = |amount: i64| Value::Count(amount.max(0) as u64);
        let values = |index: usize| vec![count(self.per_host[index]), count(self.used[index])];
        ValueTable {
            caption: "Slots per host",
            heads: &["Hosts", "Slots", "Used"],
            rows: view.host_rows(values),
        }
    }

    /// The slots that remain without these hosts. The policy counts scattered slots even if a VM needs several on
    /// one host.
    fn totals_table(&self, failed: &[usize]) -> ValueTable {
        let survivors = (0..self.per_host.len()).filter(|index| !failed.contains(index));
        let slots = survivors
            .clone()
            .map(|index| self.per_host[index])
            .fold(0, i64::saturating_add);
        let used = total(&self.used);
        let max_free_on_one_host = survivors
            .map(|index| self.per_host[index] - self.used[index])
            .max()
            .unwrap_or(0);
        ValueTable {
            caption: "Slots after the failures",
            heads: &[
                "Slots left",
                "Needed",
                "Available",
                "Most available on one host",
            ],
            rows: vec![vec![
                Value::Count(slots.max(0) as u64),
                Value::Count(used.max(0) as u64),
                Value::Count((slots - used).max(0) as u64),
                Value::Count(max_free_on_one_host.max(0) as u64),
            ]],
        }
    }
}
