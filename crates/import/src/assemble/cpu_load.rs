//! Stores the hosts' measured CPU load in the plan.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{CheckKind, HostState, NoteResult, Plan};

use crate::assemble::selection::Selection;
use crate::cells::cpu_load::total_load;
use crate::facts::Origin;
use crate::problems::Problems;
use crate::report::list_names;

/// Sets the plan's total CPU load, and warns about hosts without a measurement.
///
/// The plan must already have its VMs.
pub(super) fn apply(plan: &mut Plan, selection: &Selection<'_>, problems: &mut Problems) {
    let hosts = selection.hosts.iter().map(|(row, _)| row);
    let Some((load, is_peak)) =
        total_load(hosts.clone().filter_map(|row| Some((&row.host, row.cpu_load?))))
    else {
        return;
    };
    plan.set_cpu_load(load, is_peak);
    let unmeasured =
        hosts.filter(|row| row.cpu_load.is_none() && row.host.state == HostState::InService);
    let names: Vec<&str> = unmeasured.map(|row| &*row.host.name).collect();
    if !names.is_empty() {
        let cause = format!(
            "The CPU load of these hosts is missing or unreadable, so the total may be too low: {}.",
            list_names(&names)
        );
        let problem = Problem::warning(
            code::LOST_MEANING,
            Place::Text,
            cause,
            "Fill in the cells and import again.",
        );
        problems.push_for(
            Origin::default(),
            problem,
            Some((CheckKind::Cpu, NoteResult::NotExported)),
        );
    }
}
