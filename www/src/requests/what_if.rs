//! Worker requests that run the core's what-if for new VMs, and for hosts that leave the cluster.

use headroom::base::problem::Problem;
use headroom::cluster::VmIndex;
use headroom::model::{Plan, fresh_name, member_index, member_name};
use headroom::settings::Effort;
use headroom::units::excerpt;
use headroom::what_if::{Change, WhatIf, what_if};
use headroom::{Analysis, SummaryStatus};
use headroom_analysis::advice::recommendation::Recommendation;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::what_if::addition::Addition;
use crate::report::what_if::departure::{Departure, DepartureKind};
use crate::report::what_if::locations::{VmLocation, predict_locations};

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

/// Checks whether these VMs can be added. If that needs a fix, each fix found produces a partial
/// response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddVms(pub Vec<NewVms>);

impl WorkerRequest for AddVms {
    type Response = Result<Addition, String>;

    fn handle(
        self,
        cache: &mut WorkerCache,
        emit: &mut dyn FnMut(Self::Response),
    ) -> Self::Response {
        let current = cache.plan();
        let effort = Effort::thorough(&current);
        let change = |row: &NewVms| Change::AddVms {
            count: row.count,
            memory_mib: row.memory_mib,
            vcpus: row.vcpus,
        };
        let changes: Vec<Change> = self.0.iter().map(change).collect();
        let mut result = what_if(&current, &changes, effort).map_err(message)?;
        if self.0.iter().any(|row| !row.name.is_empty()) {
            // A scheduler may order VMs by name, so the named plan gets its own assessment.
            let named =
                Recommendation::new(&self.name_new_groups(result.plan)?, Vec::new(), effort)
                    .map_err(message)?;
            (result.plan, result.after) = (named.plan, named.answers);
        }
        if result.is_possible() && result.after.summary().status > SummaryStatus::Unconfirmed {
            return Ok(Addition::new(&current, &result, None));
        }
        let analysis = Analysis::new(&result.plan, effort);
        let fixes = analysis
            .next_actions(&mut |so_far| emit(Ok(Addition::new(&current, &result, Some(so_far)))));
        Ok(Addition::new(&current, &result, fixes))
    }
}

impl AddVms {
    /// Names the new groups, which are the last ones of the plan.
    fn name_new_groups(&self, mut plan: Plan) -> Result<Plan, String> {
        let added = plan
            .vms
            .split_off(plan.vms.len().saturating_sub(self.0.len()));
        for (mut group, row) in added.into_iter().zip(&self.0) {
            let existing = plan.vms.iter().map(|vm| (vm.name.as_str(), vm.count));
            group.name = match row.name.as_str() {
                "" => fresh_name(existing.clone(), "new-vm1", row.count),
                name => name.to_owned(),
            };
            let mut names =
                (0..row.count).map(|member| member_name(&group.name, row.count, member));
            let is_taken = |name: &String| {
                existing
                    .clone()
                    .any(|(other, count)| member_index(other, count, name).is_some())
            };
            if let Some(name) = names.find(is_taken) {
                return Err(format!(
                    "Another VM is named “{}”. Enter a different name.",
                    excerpt(&name)
                ));
            }
            plan.vms.push(group);
        }
        Ok(plan)
    }
}

/// Requests the steps to take when hosts fail, or are drained or retired. Hosts and VMs are
/// numbered from 1.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoveHosts {
    pub event: DepartureKind,
    pub hosts: Vec<u32>,
    /// `(VM, actual host)` for each VM that is not on its predicted host. The host is `None` if the
    /// VM is down.
    pub corrections: Vec<(u32, Option<u32>)>,
}

impl WorkerRequest for RemoveHosts {
    type Response = Result<Departure, String>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let plan = cache.plan();
        let effort = Effort::thorough(&plan);
        let names: Vec<String> = self
            .hosts
            .iter()
            .map(|host| host_name(&plan, *host))
            .collect::<Result<_, _>>()?;
        let change = |host: String| match self.event {
            DepartureKind::Fail => Change::Fail { host },
            DepartureKind::Drain => Change::Drain { host },
            DepartureKind::Retire => Change::Retire { host },
        };
        let changes: Vec<Change> = names.iter().cloned().map(change).collect();
        let mut result = what_if(&plan, &changes, effort).map_err(message)?;
        let mut locations = match self.event {
            DepartureKind::Fail => predict_locations(&plan, &result, &self.hosts),
            DepartureKind::Drain | DepartureKind::Retire => Vec::new(),
        };
        if result.is_placement_known() && self.apply_corrections(&mut locations) {
            // Run the what-if again from the locations that the user has reported.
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
    fn apply_corrections(&self, locations: &mut [VmLocation]) -> bool {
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
        locations: &[VmLocation],
        plan: &Plan,
        result: &WhatIf,
    ) -> Result<Vec<Change>, String> {
        let cluster = &result.before.cluster;
        let names: Vec<String> = (0..cluster.vms.len() as u32)
            .map(|vm| cluster.vm_name(VmIndex(vm)))
            .collect();
        let change = |location: &VmLocation| {
            let count_same_name = |end: usize| {
                names
                    .iter()
                    .take(end)
                    .filter(|name| **name == location.name)
                    .count()
            };
            // VMs with the same name are addressed as `name#1`, `name#2` and so on.
            let vm = match count_same_name(usize::MAX) {
                1 => location.name.clone(),
                _ => format!(
                    "{}#{}",
                    location.name,
                    count_same_name(location.vm as usize)
                ),
            };
            let original = &cluster.vms[VmIndex(location.vm - 1)];
            let original_host = original
                .home
                .or(original.leaves)
                .or(original.off)
                .map(|host| host.0 + 1);
            let failed_host = original_host
                .filter(|host| self.hosts.contains(host))
                .or(self.hosts.first().copied());
            let host = host_name(plan, location.host.or(failed_host).unwrap_or_default())?;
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
