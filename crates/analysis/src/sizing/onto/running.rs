//! Adds VMs to a cluster that keeps running.
//!
//! Invariant: its VMs stay where they are, and only the request changes its settings.

use headroom_assess::scheduler::Simulator;
use headroom_assess::scheduler::search::Search;
use headroom_model::base::problem::Problem;
use headroom_model::edit::conversion::{has_known_product, move_to_platform};
use headroom_model::edit::names::vm_labels;
use headroom_model::edit::remove_vm;
use headroom_model::model::{Plan, Power, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Megahertz;

use super::disks::Reach;
use super::inputs::Inputs;
use super::{Fit, options, validated};
use crate::advice::change::placed;
use crate::advice::protection::change_protection;
use crate::sizing::caveats::vm_changes;
use crate::sizing::exclude::{is_excluded, is_platform_vm};
use crate::sizing::growth::grow;
use crate::sizing::request::Request;
use crate::sizing::reserve::needs_reinstall;
use crate::sizing::workload::{Workload, add_vms};

/// The target on the platform with this key. `None` if that, or the requested storage, needs a new
/// installation.
pub(super) fn on_platform(inputs: &Inputs, request: &Request, key: &str) -> Option<Plan> {
    let [owner] = inputs.owners[..] else { return None };
    let mut plan = owner.clone();
    if options::names_platform(request) {
        move_to_platform(&mut plan, key);
        if plan.platform == owner.platform && !plan.is_kubevirt() {
            plan.platform_version = plan.platform_version.or(owner.platform_version);
        }
    }
    let keeps_platform = if has_known_product(owner) {
        !needs_reinstall(owner, &plan)
    } else {
        // For a cluster that receives VMs, the request only names the unknown platform.
        inputs.has_arrivals || !options::names_platform(request)
    };
    (owner.vm_count() > 0 && keeps_platform && keeps_storage(owner, request)).then_some(plan)
}

fn keeps_storage(plan: &Plan, request: &Request) -> bool {
    let present = plan.storage_kind();
    let wants_drives = request.is_hyperconverged
        || request.protection.is_some()
        || request.given_hosts.drives.is_some();
    match request.storage {
        Some(kind) => kind == present || !kind.is_on_hosts() && !present.is_on_hosts(),
        None => present.is_on_hosts() || !wants_drives,
    }
}

/// Adds the VMs of the other sources to the target, which is the workload's first source.
pub(super) fn add_workload(
    mut plan: Plan,
    workload: &Workload,
    request: &Request,
) -> Result<Fit, Problem> {
    let is_placed = validated(&plan)?.units.iter().all(|unit| unit.home.is_some());
    let load = total_cpu_load(&plan, workload, request);
    let reach = Reach::new(&plan, &workload.other_sources);
    remove_excluded(&mut plan, request)?;
    let (own_groups, hosts) = (plan.vms.len(), plan.hosts.clone());
    for source in &workload.other_sources {
        let number = unused_number(&plan);
        add_vms(&mut plan, source, number, &hosts);
    }
    grow(&mut plan, request)?;
    if let Some(load) = load {
        plan.set_cpu_load(load, workload.plan.policy.cpu_load_is_peak == Some(true));
    }
    plan.import_notes.extend(workload.gaps.iter().cloned());
    plan.deduplicate_notes();
    if let Some(protection) = request.protection {
        change_protection(&mut plan, protection);
    }
    options::apply(&mut plan, request);
    let about_disks = reach.apply(&mut plan);
    let cluster = validated(&plan)?;
    if is_placed && plan.vms.len() > own_groups {
        // If no hosts pass, the new VMs get none, and the checks explain what is missing.
        let simulator = Simulator::new(&plan, &cluster);
        let effort = Effort::thorough(&plan).to_decide(&plan);
        if let Some(found) = Search::new(&simulator, &cluster, effort).complete() {
            plan = placed(&plan, &cluster, &found.placement);
        }
    }
    let (treatments, about_vms) = vm_changes(&workload.other_sources, &hosts);
    Ok(Fit {
        adds_vms: plan.vms.len() > own_groups,
        plan,
        demand: workload.demand,
        keeps_running: true,
        conversion: None,
        raw_per_host: None,
        space_purchase: None,
        buys_storage: false,
        treatments,
        notes: [workload.selection.clone(), about_disks, about_vms].concat(),
    })
}

/// The load of the workload, and of the platform's own VMs, which it omits.
fn total_cpu_load(target: &Plan, workload: &Workload, request: &Request) -> Option<Megahertz> {
    // A peak that was kept whole includes them already.
    let has_vm_loads = workload.first_source.policy.cpu_load_vm_sum.is_some();
    if request.cpu_peak.is_some() || target.cpu_peak().is_some() && !has_vm_loads {
        return workload.plan.running_cpu_load();
    }
    let omitted = target.vms.iter().filter(|vm| vm.power == Power::Running && is_platform_vm(vm));
    let omitted = target.cpu_load_of_vms(omitted).map_or(0, Megahertz::mhz);
    Some(Megahertz::new(workload.plan.running_cpu_load()?.mhz().saturating_add(omitted)))
}

fn remove_excluded(plan: &mut Plan, request: &Request) -> Result<(), Problem> {
    let names = Vec::from_iter(plan.vms.iter().flat_map(VmGroup::member_names));
    // The labels of equal names count from the first, so the last is removed first.
    for (name, label) in names.iter().zip(vm_labels(plan)).rev() {
        if is_excluded(&request.exclude, name) {
            remove_vm(plan, &label)?;
        }
    }
    Ok(())
}

/// A number for a source that no rule or VM of the plan has from an earlier merge.
fn unused_number(plan: &Plan) -> Option<u32> {
    let rules = plan.rule_names();
    (2..u32::MAX).find(|number| {
        let (suffix, prefix) = (format!(" ({number})"), format!("{number}/"));
        !rules.iter().any(|rule| rule.ends_with(&suffix))
            && !plan.vms.iter().any(|vm| vm.name.starts_with(&prefix))
    })
}
