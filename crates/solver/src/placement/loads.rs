//! A mutable packing for local search.
//!
//! Greedy heuristics only add units, but local search also removes them.
//!
//! Invariant: each host's free capacity is its initial one, less the demand of its contents.

use crate::cluster::{Claim, FreeCapacity, HostIndex, KindIndex};
use crate::packing::{Assignment, Batch, Need, Packing};

/// The units and the free capacity of every host.
#[derive(Debug, Clone)]
pub struct HostLoads<'a> {
    free: FreeCapacity<'a>,
    need: Need,
    /// The units on each host, as one batch per kind.
    contents: Vec<Vec<Batch>>,
}

impl<'a> HostLoads<'a> {
    /// Applies `packing` to a copy of `free`.
    pub fn new(free: &FreeCapacity<'a>, packing: &Packing, need: Need) -> HostLoads<'a> {
        let mut loads = HostLoads {
            contents: vec![Vec::new(); free.cluster().hosts.len()],
            free: free.clone(),
            need,
        };
        for assignment in &packing.puts {
            loads.add(assignment.kind, assignment.host, assignment.count);
        }
        loads
    }

    /// The remaining free capacity.
    pub fn free(&self) -> &FreeCapacity<'a> {
        &self.free
    }

    /// The claim of one unit of `kind`.
    pub(super) fn claim(&self, kind: KindIndex) -> &'a Claim {
        self.need.claim(self.free.cluster().kind(kind))
    }

    /// The units on `host`, as one batch per kind.
    pub(super) fn batches_on(&self, host: HostIndex) -> &[Batch] {
        &self.contents[host]
    }

    /// The number of units of `kind` on `host`.
    pub fn count(&self, kind: KindIndex, host: HostIndex) -> u32 {
        let batch = self.batches_on(host).iter().find(|batch| batch.kind == kind);
        batch.map_or(0, |batch| batch.count)
    }

    /// The number of additional units of `kind` that `host` accepts, up to `max_count`.
    pub(super) fn fit_count(&self, kind: KindIndex, host: HostIndex, max_count: u32) -> u32 {
        self.free.fit_count(self.claim(kind), host, max_count)
    }

    /// Adds units to a host, without checking capacity or rules.
    pub(super) fn add(&mut self, kind: KindIndex, host: HostIndex, count: u32) {
        if count == 0 {
            return;
        }
        self.free.put(self.claim(kind), host, count);
        let contents = &mut self.contents[host];
        match contents.iter_mut().find(|batch| batch.kind == kind) {
            Some(batch) => batch.count += count,
            None => contents.push(Batch { kind, count }),
        }
    }

    /// Removes `count` units, which must be on `host`.
    pub(super) fn remove(&mut self, kind: KindIndex, host: HostIndex, count: u32) {
        if count == 0 {
            return;
        }
        self.free.take_back(self.claim(kind), host, count);
        let contents = &mut self.contents[host];
        if let Some(batch) = contents.iter_mut().find(|batch| batch.kind == kind) {
            batch.count = batch.count.saturating_sub(count);
        }
        contents.retain(|batch| batch.count > 0);
    }

    /// Places up to `count` units by first fit, and returns the number left unplaced.
    pub(super) fn add_first_fit(&mut self, kind: KindIndex, count: u32) -> u32 {
        let mut remaining = count;
        let hosts: Vec<HostIndex> = self.free.open_hosts().collect();
        for host in hosts {
            let count = self.fit_count(kind, host, remaining);
            self.add(kind, host, count);
            remaining -= count;
        }
        remaining
    }

    /// The contents of all hosts as assignments.
    pub(super) fn assignments(&self) -> Vec<Assignment> {
        let hosts = self.contents.iter().zip(0..);
        hosts
            .flat_map(|(batches, host)| {
                batches.iter().map(move |batch| Assignment {
                    kind: batch.kind,
                    host: HostIndex(host),
                    count: batch.count,
                })
            })
            .collect()
    }
}
