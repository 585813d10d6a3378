//! Selects the VM groups to which the settings form applies.

use headroom_model::base::words::{counted, vms};
use headroom_model::model::{Plan, VmGroup, WorkloadProfile};
use headroom_model::settings::choices::Choice;
use headroom_model::units::excerpt;

/// A selection of VM groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// All VM groups of the plan.
    All,
    /// The VMs of a workload.
    Profile(WorkloadProfile),
    /// One group, by its position.
    Group(usize),
}

/// The maximum number of individual groups in the selector. The name filter reaches the others.
pub(super) const MAX_LISTED_GROUPS: usize = 100;

impl Scope {
    /// Parses an option's value. Returns `None` if it selects no group of the plan.
    pub(super) fn from_key(plan: &Plan, key: &str) -> Option<Scope> {
        let scope = match key {
            "all" => Scope::All,
            key => match WorkloadProfile::of_key(key) {
                Some(profile) => Scope::Profile(profile),
                None => Scope::Group(key.parse().ok()?),
            },
        };
        (!scope.groups(plan).is_empty()).then_some(scope)
    }

    /// The value of this scope's option in the selector.
    pub(super) fn key(self) -> String {
        match self {
            Scope::All => "all".to_owned(),
            Scope::Profile(profile) => profile.word().key.to_owned(),
            Scope::Group(index) => index.to_string(),
        }
    }

    /// The indices of the selected groups, in ascending order.
    pub(super) fn groups(self, plan: &Plan) -> Vec<usize> {
        let is_selected = |(index, group): &(usize, &VmGroup)| match self {
            Scope::All => true,
            Scope::Profile(profile) => group.workload.profile == profile,
            Scope::Group(selected) => *index == selected,
        };
        let groups = plan.vms.iter().enumerate().filter(is_selected);
        groups.map(|(index, _)| index).collect()
    }

    /// The label of this scope's option, including the number of VMs.
    fn label(self, plan: &Plan) -> Option<String> {
        let groups = self.groups(plan);
        let members = groups.iter().filter_map(|index| plan.vms.get(*index));
        let vm_count = members.fold(0u64, |sum, group| sum.saturating_add(group.count.into()));
        let group_count = counted(groups.len() as u64, "group", "groups");
        match self {
            Scope::All => Some(format!("All {group_count}: {}", vms(vm_count))),
            Scope::Profile(profile) => {
                let name = profile.word().label;
                Some(format!("Workload “{name}”, {group_count}: {}", vms(vm_count)))
            }
            Scope::Group(index) => {
                let group = plan.vms.get(index)?;
                let memory = group.memory.assigned();
                let name = excerpt(&group.name);
                Some(format!("{name}: {} of {memory}", vms(group.count.into())))
            }
        }
    }

    fn option(self, plan: &Plan) -> Option<(String, String)> {
        Some((self.key(), self.label(plan)?))
    }
}

/// Returns the selector's `(value, label)` options, and the number of matching groups that were
/// omitted.
///
/// The options are all VMs, each workload with several groups, and each group whose name contains
/// `filter`. The `current` group is listed even if it does not match.
pub(super) fn options(plan: &Plan, current: Scope, filter: &str) -> (Vec<(String, String)>, usize) {
    let mut options = Vec::new();
    if plan.vms.len() > 1 {
        options.extend(Scope::All.option(plan));
        for profile in WorkloadProfile::ALL {
            let scope = Scope::Profile(*profile);
            if scope == current || scope.groups(plan).len() > 1 {
                options.extend(scope.option(plan));
            }
        }
    }
    let filter = filter.trim().to_lowercase();
    let matches_filter =
        |(_, group): &(usize, &VmGroup)| group.name.to_lowercase().contains(&filter);
    let matching = plan.vms.iter().enumerate().filter(matches_filter);
    let mut groups: Vec<usize> = matching.map(|(index, _)| index).collect();
    let omitted = groups.len().saturating_sub(MAX_LISTED_GROUPS);
    groups.truncate(MAX_LISTED_GROUPS);
    if let Scope::Group(index) = current
        && !groups.contains(&index)
    {
        groups.insert(0, index);
    }
    options.extend(groups.iter().filter_map(|index| Scope::Group(*index).option(plan)));
    (options, omitted)
}
