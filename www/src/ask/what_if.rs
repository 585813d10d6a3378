//! Worker requests that run the core's what-if for new VMs, and for hosts that leave the cluster.

use headroom::base::problem::Problem;
use headroom::cluster::VmIndex;
use headroom::model::{Plan, fresh_name, member_called, member_name};
use headroom::settings::Effort;
use headroom::units::shown;
use headroom::what_if::{Change, WhatIf, what_if};
use headroom::{Analysis, SummaryStatus};
use headroom_analysis::advice::recommendation::Recommendation;
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::report::what_if::addition::Addition;
use crate::report::what_if::departure::{Departure, Event};
use crate::report::what_if::locations::{Location, predicted};

fn message(problem: Problem) -> String {
    format!("{} {}", problem.cause, problem.action)
}

/// New VMs of one size.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewVms {
    /// The name of the group. If it is empty, the VMs are numbered.
    pub name: String,
    pub count: u32,
    pub memory_mib: u32,
    pub vcpus: u32,
}

/// Whether these VMs can be added. If they need a fix, each one that is found gives a partial result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddVms(pub Vec<NewVms>);

impl Ask for AddVms {
    type Answer = Result<Addition, String>;

    fn answer(self, cache: &mut WorkerCache, tell: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let today = cache.plan();
        let effort = Effort::thorough(&today);
        let change = |row: &NewVms| Change::AddVms {
            count: row.count,
            memory_mib: row.memory_mib,
            vcpus: row.vcpus,
        };
        let changes: Vec<Change> = self.0.iter().map(change).collect();
        let mut result = what_if(&today, &changes, effort).map_err(message)?;
        if self.0.iter().any(|row| !row.name.is_empty()) {
            // A scheduler may order VMs by name, so the named plan gets its own assessment.
            let named = Recommendation::new(&self.named(result.plan)?, Vec::new(), effort)
                .map_err(message)?;
            (result.plan, result.after) = (named.plan, named.answers);
        }
        if result.is_possible() && result.after.summary().status > SummaryStatus::Unconfirmed {
            return Ok(Addition::new(&today, &result, None));
        }
        let analysis = Analysis::new(&result.plan, effort);
        let next = analysis
            .next_actions(&mut |so_far| tell(Ok(Addition::new(&today, &result, Some(so_far)))));
        Ok(Addition::new(&today, &result, next))
    }
}

impl AddVms {
    /// Names the new groups, which are the last ones of the plan.
    fn named(&self, mut plan: Plan) -> Result<Plan, String> {
        let added = plan
            .vms
            .split_off(plan.vms.len().saturating_sub(self.0.len()));
        for (mut group, row) in added.into_iter().zip(&self.0) {
            let taken = plan.vms.iter().map(|vm| (vm.name.as_str(), vm.count));
            group.name = match row.name.as_str() {
                "" => fresh_name(taken.clone(), "new-vm1", row.count),
                name => name.to_owned(),
            };
            let mut names =
                (0..row.count).map(|member| member_name(&group.name, row.count, member));
            let is_taken = |name: &String| {
                taken
                    .clone()
                    .any(|(other, count)| member_called(other, count, name).is_some())
            };
            if let Some(name) = names.find(is_taken) {
                return Err(format!(
                    "Another VM is named “{}”. Enter a different name.",
                    shown(&name)
                ));
            }
            plan.vms.push(group);
        }
        Ok(plan)
    }
}

/// What to do when some hosts fail, or to drain or retire them. Hosts and VMs are numbered from 1.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoveHosts {
    pub event: Event,
    pub hosts: Vec<u32>,
    /// The VMs that are not where they are predicted to be, each with its host. `None`: it is down.
    pub corrections: Vec<(u32, Option<u32>)>,
}

impl Ask for RemoveHosts {
    type Answer = Result<Departure, String>;

    fn answer(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let plan = cache.plan();
        let effort = Effort::thorough(&plan);
        let names: Vec<String> = self
            .hosts
            .iter()
            .map(|host| host_name(&plan, *host))
            .collect::<Result<_, _>>()?;
        let change = |host: String| match self.event {
            Event::Fail => Change::Fail { host },
            Event::Drain => Change::Drain { host },
            Event::Retire => Change::Retire { host },
        };
        let changes: Vec<Change> = names.iter().cloned().map(change).collect();
        let mut result = what_if(&plan, &changes, effort).map_err(message)?;
        let mut locations = match self.event {
            Event::Fail => predicted(&plan, &result, &self.hosts),
            Event::Drain | Event::Retire => Vec::new(),
        };
        if result.is_placement_known() && self.correct(&mut locations) {
            let moves = self.moves_to(&locations, &plan, &result)?;
            let actual =
                Recommendation::new(&plan, [moves, changes.clone()].concat(), Effort::BRIEF)
                    .map_err(message)?;
            result = what_if(&actual.plan, &changes, effort).map_err(message)?;
        }
        let labels: Vec<String> = names
            .iter()
            .map(|name| plan.host_label(name).to_owned())
            .collect();
        Ok(Departure::new(
            &result, self.event, &labels, locations, effort,
        ))
    }
}

impl RemoveHosts {
    /// Applies the corrections, and returns whether they change anything.
    fn correct(&self, locations: &mut [Location]) -> bool {
        let mut is_changed = false;
        for location in locations {
            if let Some((_, host)) = self.corrections.iter().find(|(vm, _)| *vm == location.vm) {
                let host = host.filter(|host| !self.hosts.contains(host));
                is_changed |= std::mem::replace(&mut location.host, host) != host;
            }
        }
        is_changed
    }

    /// The changes that put VMs in these locations. A VM that is down belongs to a failed host.
    fn moves_to(
        &self,
        locations: &[Location],
        plan: &Plan,
        result: &WhatIf,
    ) -> Result<Vec<Change>, String> {
        let cluster = &result.before.cluster;
        let names: Vec<String> = (0..cluster.vms.len() as u32)
            .map(|vm| cluster.vm_name(VmIndex(vm)))
            .collect();
        let change = |location: &Location| {
            let namesakes = |end: usize| {
                names
                    .iter()
                    .take(end)
                    .filter(|name| **name == location.name)
                    .count()
            };
            let vm = match namesakes(usize::MAX) {
                1 => location.name.clone(),
                _ => format!("{}#{}", location.name, namesakes(location.vm as usize)),
            };
            let before = &cluster.vms[VmIndex(location.vm - 1)];
            let own = before
                .home
                .or(before.leaves)
                .or(before.off)
                .map(|host| host.0 + 1);
            let failed = own
                .filter(|host| self.hosts.contains(host))
                .or(self.hosts.first().copied());
            let host = host_name(plan, location.host.or(failed).unwrap_or_default())?;
            Ok(Change::MoveVm { vm, host })
        };
        locations.iter().map(change).collect()
    }
}

fn host_name(plan: &Plan, number: u32) -> Result<String, String> {
    let name = number
        .checked_sub(1)
        .and_then(|index| plan.host_name(index));
    name.ok_or_else(|| format!("The address refers to host {number}, which this cluster does not have. Select the hosts again."))
}

#[cfg(test)]
mod tests;
