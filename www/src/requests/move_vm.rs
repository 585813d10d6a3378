//! Worker requests that preview moving or pinning a VM.
//!
//! The UI draws the memory of each host as a bar with one segment per unit. A unit is one VM, or
//! several that must be placed together.

use headroom::assess::Answers;
use headroom::cluster::{HostIndex, Placement, UnitIndex};
use headroom::model::Plan;
use headroom::report::{VerdictText, verdict};
use headroom::units::{Memory, exact_memory};
use headroom_analysis::advice::manual_move::{plan_after_move, toggle_pin};
use headroom_analysis::analysis::plan_results::PlanResults;
use headroom_analysis::capacity::load::Loads;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::load::{scale_end, units_by_host};

/// Previews moving a VM, along with the rest of its unit.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct MoveVm {
    /// The number of the source host, from 1.
    pub from: u32,
    /// The VM on the source host.
    pub vm: VmSelector,
    /// The number of the target host, which may equal `from`.
    pub to: u32,
    /// Whether to pin it to that host, or to unpin it if it is pinned there.
    pub toggle_pin: bool,
    /// Whether to use the proposed placement instead of the current one.
    pub is_planned: bool,
}

/// Selects a VM on a host.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum VmSelector {
    /// By its index in the host's bar.
    Index(usize),
    /// By a position in the host's bar, as a fraction of the width.
    BarPosition(f64),
}

/// The result of a move.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct MovePreview {
    /// The index of the VM's unit in the bar of the source host.
    pub index: usize,
    /// The number of units on the source host.
    pub unit_count: usize,
    /// The name of the VM.
    pub name: String,
    /// The action, as a sentence.
    pub description: String,
    /// The status after the move.
    pub effect: String,
    /// The plan after the move.
    pub plan: Plan,
}

/// Lists the VMs in a host's bar.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct ListHostVms {
    /// The number of the host, from 1.
    pub host: u32,
    /// Whether to use the proposed placement instead of the current one.
    pub is_planned: bool,
}

/// A VM in the bar of its host, or several that must stay together.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct BarSegment {
    /// The name, and the memory that it takes.
    pub label: String,
    /// The right edge, as a fraction of the bar's width.
    pub end: f64,
}

impl WorkerRequest for ListHostVms {
    type Response = Vec<BarSegment>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let proposal = cache.proposal(self.is_planned);
        let (_, results) = cache.results();
        let Some(answers) = &results.assessment.answers else {
            return Vec::new();
        };
        let Some(host) = host_by_number(answers, self.host) else {
            return Vec::new();
        };
        let placement = proposal.as_ref().unwrap_or(answers.assumed_placement());
        let scale = scale_end(&Loads::without_failure(&answers.cluster, placement));
        let mut end = 0;
        let units = units_on(answers, placement, host).into_iter();
        let segments = units.map(|(unit, memory)| {
            end += memory;
            let name = answers.cluster.unit_name(unit);
            BarSegment {
                label: format!("{name}, {}", exact_memory(Memory::from_kib(memory as u64))),
                end: end as f64 / scale as f64,
            }
        });
        segments.collect()
    }
}

/// Converts a 1-based host number to an index, or returns `None` if there is no such host.
fn host_by_number(answers: &Answers, number: u32) -> Option<HostIndex> {
    let host = HostIndex(number.checked_sub(1)?);
    (host.position() < answers.cluster.hosts.len()).then_some(host)
}

impl WorkerRequest for MoveVm {
    type Response = Option<MovePreview>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let proposal = cache.proposal(self.is_planned);
        let (plan, results) = cache.results();
        let answers = results.assessment.answers.as_ref()?;
        let cluster = &answers.cluster;
        let [from, to] = [self.from, self.to].map(|number| host_by_number(answers, number));
        let (from, to) = (from?, to?);
        let placement = proposal.as_ref().unwrap_or(answers.assumed_placement());
        let units = units_on(answers, placement, from);
        let index = match self.vm {
            VmSelector::Index(index) => index.min(units.len().checked_sub(1)?),
            VmSelector::BarPosition(fraction) => {
                let scale = scale_end(&Loads::without_failure(cluster, placement));
                unit_at(&units, (fraction.max(0.0) * scale as f64) as i64)?
            }
        };
        let (unit, _) = *units.get(index)?;
        let mut changed = plan_after_move(plan, answers, placement, unit, to);
        let is_pinned = self.toggle_pin && toggle_pin(&mut changed, answers, unit, to);
        let (name, target) = (cluster.unit_name(unit), cluster.host_label(to));
        let description = match (self.toggle_pin, is_pinned) {
            (true, true) => format!("Pinned {name} to {target}."),
            (true, false) => format!("Unpinned {name}."),
            _ => format!("Moved {name} to {target}."),
        };
        Some(MovePreview {
            index,
            unit_count: units.len(),
            name,
            description,
            effect: describe_effect(&verdict(answers, &results.levels), &changed),
            plan: changed,
        })
    }
}

/// The units of a host with their memory in KiB, in the order of its bar.
fn units_on(answers: &Answers, placement: &Placement, host: HostIndex) -> Vec<(UnitIndex, i64)> {
    units_by_host(&answers.cluster, placement).swap_remove(host.position())
}

/// The position of the unit that a bar shows at this offset in KiB.
fn unit_at(units: &[(UnitIndex, i64)], offset: i64) -> Option<usize> {
    let mut end = 0;
    units.iter().position(|(_, memory)| {
        end += memory;
        offset < end
    })
}

/// Describes the status after a change.
fn describe_effect(before: &VerdictText, changed: &Plan) -> String {
    let results = PlanResults::interactive(changed);
    let Some(answers) = &results.assessment.answers else {
        let problem = results.assessment.problems.first();
        return problem.map_or_else(String::new, |problem| problem.cause.clone());
    };
    let after = verdict(answers, &results.levels);
    let label = &after.summary.label;
    match (
        before.summary.status == after.summary.status,
        after.summary.status.recovers(),
    ) {
        (true, _) => format!("Still {}: {}", label.to_lowercase(), after.headline),
        (false, true) => format!("{label} after this change: {}", after.headline),
        (false, false) => format!(
            "{label} after this change: {} {}",
            after.headline, after.detail
        ),
    }
}

#[cfg(test)]
mod tests {
    use test_support::wording;

    use super::{ListHostVms, MovePreview, MoveVm, VmSelector};
    use crate::example;
    use crate::requests::assess::PlannedHosts;
    use crate::requests::run_sync;
    use crate::state::Edit;
    use headroom::model::Plan;

    fn preview_move(plan: &Plan, request: MoveVm) -> MovePreview {
        run_sync(request, plan).expect("a VM")
    }

    const MOVE_FIRST_VM: MoveVm = MoveVm {
        from: 1,
        vm: VmSelector::Index(0),
        to: 2,
        toggle_pin: false,
        is_planned: false,
    };

    #[test]
    fn moving_a_vm_leaves_all_others_in_place() {
        let _wording = wording::snapshot!();
        let mut placed = example::plan();
        let hosts = run_sync(PlannedHosts, &placed).expect("a placement");
        assert_eq!(Edit::SetPlacement(hosts).apply(&mut placed), Ok(()));
        for plan in [example::plan(), placed.clone()] {
            let preview = preview_move(&plan, MOVE_FIRST_VM);
            wording::record(&preview.effect);
            let vm_hosts = |plan: &Plan| -> Vec<Option<String>> {
                let vms = plan.vms.iter();
                let hosts = vms.flat_map(|vm| {
                    (0..vm.count).map(|index| vm.current_host(index).map(str::to_owned))
                });
                hosts.collect()
            };
            let (before, after) = (vm_hosts(&placed), vm_hosts(&preview.plan));
            let differences = before.iter().zip(&after).filter(|(a, b)| a != b);
            let differences: Vec<_> = differences.collect();
            assert_eq!(differences.len(), 1, "{differences:?}");
            assert_eq!(preview.plan.vm_count(), plan.vm_count());
        }
    }

    #[test]
    fn group_member_keeps_its_name_when_pinned_and_unpinned() {
        let _wording = wording::snapshot!();
        let plan = example::plan();
        let pinned = preview_move(
            &plan,
            MoveVm {
                toggle_pin: true,
                ..MOVE_FIRST_VM
            },
        );
        let groups = pinned.plan.vms.iter();
        let pinned_groups: Vec<_> = groups.filter(|vm| !vm.possible_owners.is_empty()).collect();
        assert_eq!(pinned_groups.len(), 1);
        assert_eq!(
            (pinned_groups[0].count, &pinned_groups[0].name),
            (1, &pinned.name)
        );
        assert_eq!(pinned.plan.vm_count(), plan.vm_count());
        // The effect reports that the pinned VM cannot restart elsewhere.
        wording::record(&pinned.effect);
        // The VM's index on host 2 is unknown, so try each one.
        let previews = (0..pinned.unit_count + 1).map(|index| {
            let request = MoveVm {
                from: 2,
                vm: VmSelector::Index(index),
                to: 2,
                toggle_pin: true,
                is_planned: false,
            };
            preview_move(&pinned.plan, request)
        });
        let unpinned = previews
            .into_iter()
            .find(|preview| preview.name == pinned.name)
            .expect("the VM");
        assert!(
            unpinned
                .plan
                .vms
                .iter()
                .all(|vm| vm.possible_owners.is_empty())
        );
    }

    #[test]
    fn host_bar_has_one_segment_per_vm() {
        let plan = example::plan();
        let segments_on = |host| {
            let is_planned = false;
            run_sync(ListHostVms { host, is_planned }, &plan)
        };
        let (segments, unit_count) = (
            segments_on(1),
            preview_move(&plan, MOVE_FIRST_VM).unit_count,
        );
        assert_eq!(segments.len(), unit_count);
        let ends: Vec<f64> = segments.iter().map(|vm| vm.end).collect();
        assert!(ends.is_sorted() && ends.iter().all(|end| (0.0..=1.0).contains(end)));
        assert!(segments[0].label.ends_with(" GiB"), "{}", segments[0].label);
        assert!(segments_on(0).is_empty() && segments_on(10_000).is_empty());
    }

    #[test]
    fn bar_position_selects_the_vm_drawn_there() {
        let plan = example::plan();
        let preview_at = |fraction| {
            run_sync(
                MoveVm {
                    vm: VmSelector::BarPosition(fraction),
                    ..MOVE_FIRST_VM
                },
                &plan,
            )
        };
        assert_eq!(preview_at(0.0).map(|preview| preview.index), Some(0));
        let indices: Vec<_> = (0..100)
            .map(|percent| preview_at(f64::from(percent) / 100.0).map(|preview| preview.index))
            .collect();
        let hits: Vec<_> = indices.iter().flatten().collect();
        assert!(hits.is_sorted() && hits.len() < 100, "{indices:?}");
    }
}
