//! Warns of the restarts that a migration, or a change to its settings, can cause.

use std::collections::BTreeSet;

use headroom_analysis::analysis::Analysis;
use headroom_assess::migration::timeout;
use headroom_migration::VmTimes;
use headroom_model::base::sorting::inserted;
use headroom_model::base::words::list;
use headroom_model::model::Plan;

use crate::report::words::{named, vm_name};

/// Warns if changing a VM's migration settings restarts the VM.
pub(crate) fn settings_warning(plan: &Plan) -> Option<&'static str> {
    timeout::restarts_vm(plan).then_some(
        "Pacemaker restarts a VM when you change its migration_downtime or migrate_options \
         parameter.",
    )
}

/// Names the VMs whose migration may time out in the rolling update, if there are any.
pub fn update_warning(analysis: &Analysis) -> Option<String> {
    let (plan, assessment) = (analysis.plan(), analysis.overview()?.assessment());
    let may_time_out = timeout::step_check(plan, &assessment.cluster, &assessment.migration);
    let steps = analysis.rolling_update()?.schedule.steps.iter();
    let vms: BTreeSet<_> = inserted(steps.filter(|step| may_time_out(step)).map(|step| step.vm));
    (!vms.is_empty()).then(|| {
        format!(
            "Live migration may time out for {}. {} Before you drain a host, raise the timeout, \
             migrate one VM at a time, or shut down VMs that do not converge.",
            list(vms.iter().map(|vm| vm_name(&assessment.cluster, *vm)), 4),
            timeout::consequence(plan)
        )
    })
}

/// Warns that moving VMs can restart those that may exceed their timeout.
pub(crate) fn moves_warning(plan: &Plan, times: &[VmTimes]) -> Option<String> {
    let overruns = timeout::overruns(plan, times);
    let names = overruns.iter().map(|overrun| named(&plan.vms[overrun.group].name));
    (!overruns.is_empty()).then(|| {
        let (names, consequence) = (list(names, 4), timeout::consequence(plan));
        format!("Live migration may time out for {names}. {consequence}")
    })
}
