//! Direct fixes for checks that no change of capacity, quorum or redundancy can make pass.
//!
//! Each function edits a draft as if the administrator had made the fix, and returns a `Fix` that
//! describes it. Later fixes see the earlier edits, but `current` is not assessed again. For
//! example, `share_disks` follows `enable_ha`, because it changes only protected (highly available)
//! VMs.

use std::collections::BTreeSet;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::cpu::{
    MAX_VCPUS_PER_CORE, UNLIMITED_VCPUS_PER_CORE, uses_default_ratio, vcpus_and_cores,
    vcpus_by_load,
};
use headroom_assess::assess::checks::{Check, fencing, support};
use headroom_assess::assess::checks::{
    CheckState, Summary, decisive_guess, impossible_overcommit, tiering,
};
use headroom_assess::scheduler::Evidence;
use headroom_model::base::code;
use headroom_model::base::sorting::inserted;
use headroom_model::edit::rooms::survives_one_room;
use headroom_model::model::Scheduler;
use headroom_model::model::{
    Assumable, CheckKind, FailureUnit, HostState, ImportNote, NoteResult, Plan, Power, Priority,
    StorageKind, WitnessPlace, member_name,
};
use headroom_model::units::CpuRatio;
use headroom_solver::cluster::Location;
use headroom_solver::cluster::PlanRules;
use headroom_solver::cluster::{Cluster, HostIndex, VmIndex};
use headroom_solver::survival::Health;
use headroom_solver::survival::storage::Pool;

use super::super::recommendation::Change;
use super::PlanEvaluation;
use super::control_plane::enlarge_control_plane;
use super::disks::add_disk_space;
use super::draft::Draft;
use super::fix::{Fix, Role};
use super::part::Part;
use super::restrictions::release_bound_vms;
use super::search::Goal;
use super::tied_vms::{expects_restart, may_need_device};

/// Whether VMs or hosts may be missing. Neither missing vCPU counts nor a format without host
/// states suggest that.
pub(crate) fn may_lack_inventory(plan: &Plan, summary: &Summary) -> bool {
    let mut doubts = plan
        .import_notes
        .iter()
        .filter(|note| note.check == CheckKind::Inventory && note.result != NoteResult::Read);
    let lacks_only_details =
        doubts.clone().count() > 0 && doubts.all(|note| subject(note) != CheckKind::Inventory);
    !summary.state(CheckKind::Inventory).is_acceptable() && !lacks_only_details
}

/// Returns the hosts that protected VMs need, and enables HA.
pub(super) fn restore_ha(draft: &mut Draft, current: &PlanEvaluation) {
    draft.edit(|plan| restore_hosts(plan, &current.assessment.cluster));
    if current.summary.state(CheckKind::Ha) == CheckState::Fail {
        enable_ha(draft);
    }
}

/// Adds the direct fixes for what keeps protected VMs from restarting.
pub(super) fn remove_obstacles(draft: &mut Draft, current: &PlanEvaluation, goal: Goal) {
    draft.edit_vms(|plan| release_bound_vms(plan, goal));
    if goal == Goal::All {
        draft.edit(add_disk_space);
    }
    if current.summary.state(CheckKind::Storage) == CheckState::Fail {
        draft.edit(repair_storage);
    }
    draft.edit(|plan| {
        let [up, down] = fencing::unfenced(plan, &current.assessment.cluster)?;
        let policy = &mut plan.policy;
        (policy.fencing_min_healthy, policy.fencing_max_unhealthy) = (Some(up), Some(down));
        Some(Fix::LowerMinHealthy(up))
    });
    if draft.plan().specifies_monitors() {
        draft.parts.extend(add_monitors(
            draft.plan(),
            &current.assessment,
            current.assessment.target(),
        ));
    }
    draft.edit(|plan| enlarge_control_plane(plan, &current.assessment));
    if current.summary.state(CheckKind::Ha) == CheckState::Fail {
        draft.edit(|plan| share_disks(plan, goal));
    }
    // A finding about a device can only be corrected by removing the device.
    let plan = draft.plan();
    let keeps_device = goal == Goal::Free
        && plan.vms.iter().any(|vm| may_need_device(vm) && expects_restart(plan, vm));
    let enables_ha = draft.fixes().any(|fix| *fix == Fix::EnableHa);
    resolve_notes(draft, &|note| match subject(note) {
        _ if note.result != NoteResult::Failed || note.limits_to_dram() => None,
        _ if keeps_device && note.is_about_local_storage() => None,
        CheckKind::Ha if enables_ha => Some(Fix::EnableHa),
        kind => Some(Fix::CorrectFinding(kind)),
    });
}

/// The direct fixes for the unconfirmed checks. With `accepts_ratio`, the CPU limit is set to the
/// present ratio.
pub(super) fn for_unconfirmed<'a>(
    plan: &'a Plan,
    current: &PlanEvaluation,
    accepts_ratio: bool,
) -> Draft<'a> {
    let is_unconfirmed = |kind| current.summary.state(kind) == CheckState::Unconfirmed;
    let (mut draft, assessment) = (Draft::new(plan), &current.assessment);
    if is_unconfirmed(CheckKind::Storage) {
        confirm_storage(&mut draft, current);
    }
    draft.edit(|plan| assume_third_place(plan, assessment));
    draft.edit(|plan| {
        let is_open = |finding: &Check| finding.state == CheckState::Unconfirmed;
        support::findings(plan).iter().any(is_open).then_some(())?;
        plan.policy.support_confirmed = Some(true);
        Some(Fix::ConfirmSupport)
    });
    if is_unconfirmed(CheckKind::Restart) && impossible_overcommit(plan).is_some() {
        draft.edit(|plan| plan.policy.memory_overcommit.take().map(|_| Fix::RemoveOvercommit));
    }
    if is_unconfirmed(CheckKind::Quorum)
        && plan.policy.two_node == Some(true)
        && !plan.is_kubevirt()
    {
        draft.edit(|plan| {
            plan.policy.two_node = Some(false);
            plan.policy.witness = Some(assessment.ground.quorum.recommended_witness());
            Some(Fix::ReplaceTwoNode)
        });
    }
    if is_unconfirmed(CheckKind::Ha) && plan.vms.iter().all(|vm| vm.is_bound()) {
        draft.edit(protect_bound_vms);
        draft.edit(|plan| share_disks(plan, Goal::All));
    }
    if is_unconfirmed(CheckKind::Restart) {
        draft.edit(|plan| harden_rules(plan, assessment));
    }
    if tiering::check(plan, &assessment.cluster).is_some() {
        resolve_notes(&mut draft, &|note| {
            note.limits_to_dram().then_some(Fix::ConfirmActiveMemory)
        });
    }
    if !assessment.deciding_labels().is_empty() {
        draft.edit(|plan| {
            // Another label could decide once the first is ignored.
            let names = Vec::from_iter(plan.open_labels().into_iter().map(str::to_owned));
            plan.policy.ignored_labels.extend(names);
            Some(Fix::ConfirmLabels(assessment.deciding_labels().to_vec()))
        });
    }
    resolve_notes(&mut draft, &inspection);
    resolve_notes(&mut draft, &|note| {
        (is_unread(note) && !note.limits_to_dram()).then(|| Fix::SupplyInput(subject(note)))
    });
    draft.edit(|plan| limit_cpu(plan, current, accepts_ratio));
    draft
}

fn confirm_storage(draft: &mut Draft, current: &PlanEvaluation) {
    let assessment = &current.assessment;
    draft.edit(|plan| await_rebuild(plan, current));
    draft.parts.extend(add_monitors(draft.plan(), assessment, assessment.target()));
    draft.edit(|plan| {
        let volumes = std::mem::take(&mut plan.storage.degraded_volumes);
        (!volumes.is_empty()).then_some(Fix::RepairVolumes(volumes))
    });
    draft.assume(Assumable::Protection, |plan| {
        plan.storage.protection = Some(decisive_guess(plan, assessment)?);
        plan.storage.protection.map(Fix::ConfirmProtection)
    });
    // `ground.data` is the storage model, which is absent if no storage type is specified.
    let (has_rooms, model) = (survives_one_room(draft.plan()), assessment.ground.data.as_ref());
    let assume_mirror = |plan: &mut Plan| {
        (plan.storage.kind, plan.storage.mirrored) = (Some(StorageKind::External), Some(true));
        Some(Fix::ConfirmMirror)
    };
    let is_unplaced = |pool: &Pool| pool.is_external() && pool.storage.place == Location::NotTold;
    match model {
        None if has_rooms => draft.assume(Assumable::StorageKind, assume_mirror),
        None if assessment.cluster.failure_unit == FailureUnit::Site => {
            draft.assume(Assumable::StorageKind, |plan| {
                plan.storage.kind = Some(StorageKind::External);
                plan.storage.place = Some(WitnessPlace::Elsewhere);
                Some(Fix::ConfirmSiteStorage)
            });
        }
        Some(model) if has_rooms && model.pools.first().is_some_and(is_unplaced) => {
            draft.edit(|plan| plan.storage.mirrored.is_none().then(|| assume_mirror(plan))?);
        }
        _ => {}
    }
}

/// Puts a witness or a tie-breaker without a location into a third one, if the result depends on that.
fn assume_third_place(plan: &mut Plan, assessment: &Assessment) -> Option<Fix> {
    let health = assessment.ground.after(assessment.target());
    let has_tie_breaker = plan.storage.mirrored == Some(true) && survives_one_room(plan);
    let has_data_witness = assessment.cluster.storage.iter().any(|pool| pool.witness.is_some());
    let decides = health.votes == Health::IfElsewhere
        || has_tie_breaker
        || has_data_witness && health.data == Health::IfElsewhere;
    (decides && plan.policy.witness_place.is_none()).then(|| {
        plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
        Fix::ConfirmThirdPlace
    })
}

/// Lifts the default vCPU-to-core ratio if the cluster exceeds it. A measured load still applies,
/// and so does a ratio that the plan specifies.
pub(super) fn assume_enough_cpu(plan: &mut Plan, cluster: &Cluster) -> Option<Fix> {
    let (vcpus, cores) = vcpus_and_cores(plan, cluster);
    if !uses_default_ratio(plan) || vcpus <= cores * MAX_VCPUS_PER_CORE {
        return None;
    }
    plan.policy.vcpu_target = Some(CpuRatio::new(UNLIMITED_VCPUS_PER_CORE));
    Some(Fix::MeasureCpu)
}

/// Sets a limit of vCPUs per core, if the measured load requires one or the CPU check lacks one.
fn limit_cpu(plan: &mut Plan, current: &PlanEvaluation, accepts_ratio: bool) -> Option<Fix> {
    let (vcpus, cores) = vcpus_and_cores(plan, &current.assessment.cluster);
    let max_by_load = vcpus_by_load(plan, &current.assessment.cluster);
    let policy = &mut plan.policy;
    if let Some(max_vcpus) = max_by_load.filter(|max_vcpus| vcpus > *max_vcpus && cores > 0) {
        // This limit expresses the measured load, so that the search for more capacity can meet it.
        // It is rounded down to hundredths, and is at least 0.01.
        let limit = CpuRatio::from_thousandths((max_vcpus * 100 / cores).max(1) * 10);
        if policy.vcpus_per_core.is_some_and(|existing| existing <= limit) {
            return None;
        }
        policy.vcpus_per_core = Some(limit);
        return Some(Fix::LimitCpuByLoad(limit));
    }
    if current.summary.state(CheckKind::Cpu) != CheckState::Unconfirmed
        || policy.vcpus_per_core.is_some()
    {
        return None;
    }
    if accepts_ratio {
        // One more than the average leaves space for VMs that do not divide evenly.
        let ratio = CpuRatio::new(vcpus.div_ceil(cores.max(1)) + 1);
        // Replace the target only if the plan has one.
        policy.vcpu_target = policy.vcpu_target.and(Some(ratio));
        policy.vcpus_per_core = Some(ratio);
        return Some(Fix::AcceptCpuRatio(ratio));
    }
    let limit = policy.vcpu_target.unwrap_or(CpuRatio::new(MAX_VCPUS_PER_CORE));
    policy.vcpus_per_core = Some(limit);
    Some(Fix::LimitCpu(limit))
}

/// Adds Ceph monitors until a majority survives `target` failures. They go to separate failure units.
pub(super) fn add_monitors(plan: &Plan, assessment: &Assessment, target: u32) -> Option<Part> {
    let cluster = &assessment.cluster;
    let has_ceph = plan.storage_kinds().any(|kind| kind == StorageKind::Ceph);
    let is_needed = if plan.specifies_monitors() {
        assessment.ground.data.as_ref()?.lacks_monitors(&[], target)
    } else {
        has_ceph && target > 1
    };
    let needed = 2 * target as usize + 1;
    if !is_needed || cluster.failure_units.len() < needed {
        return None;
    }
    let group = |host: &HostIndex| &plan.hosts[cluster.host(*host).group];
    let has_monitor = |host: &HostIndex| group(host).ceph_monitor == Some(true);
    let missing = needed.saturating_sub(cluster.hosts_in_service().filter(has_monitor).count());
    let units = cluster.failure_units.iter().filter(|unit| !unit.hosts.iter().any(has_monitor));
    let added = Vec::from_iter(units.filter_map(|unit| unit.hosts.first().copied()).take(missing));
    let mut changes = Vec::new();
    for host in &added {
        let set = |name: String, value: &str| Change::Set {
            key: format!("hosts[{name}].cephMonitor"),
            value: value.to_owned(),
        };
        // The first host of a group can have the group's name. Naming the second splits the group.
        let name = cluster.host_name(*host);
        if group(host).count > 1 && group(host).name == name {
            changes.push(set(cluster.host_name(HostIndex(host.0 + 1)), ""));
        }
        changes.push(set(name, "yes"));
    }
    let names = Vec::from_iter(added.iter().map(|host| cluster.host_label(*host)));
    (!names.is_empty()).then(|| Part::new(Fix::AddMonitors(names), changes))
}

fn is_unread(note: &ImportNote) -> bool {
    matches!(note.result, NoteResult::Unread | NoteResult::NotExported)
}

/// The check whose input a note is about.
fn subject(note: &ImportNote) -> CheckKind {
    match note.check {
        _ if note.is_about_vcpus() => CheckKind::Cpu,
        // Such a format lists every host, but not which of them are up.
        CheckKind::Inventory if note.is_gap() => CheckKind::Quorum,
        check => check,
    }
}

/// The fix for a note that a new import would repeat.
fn inspection(note: &ImportNote) -> Option<Fix> {
    if note.is_about_new_storage() {
        Some(Fix::ConfirmDiskSpace)
    } else if note.code == Some(code::UNKNOWN_REACH.into()) {
        Some(Fix::ConfirmDatastores)
    } else if note.needs_inspection() && is_unread(note) {
        Some(Fix::Inspect { check: note.check, finding: note.full_text_or("") })
    } else {
        None
    }
}

/// Enables HA for the cluster. Also protects the VMs, but only if no running VM is protected.
pub(super) fn enable_ha(draft: &mut Draft) {
    draft.edit(|plan| {
        *plan.policy.ha_enabled.as_mut().filter(|is_on| !**is_on)? = true;
        Some(Fix::EnableHa)
    });
    for (code, fix) in [
        (code::HOST_MONITORING_OFF, Fix::EnableHostMonitoring),
        (code::RESTART_DISABLED, Fix::ProtectVms),
    ] {
        let open = (Some(code.into()), NoteResult::Failed);
        resolve_notes(draft, &|note| ((note.code, note.result) == open).then(|| fix.clone()));
    }
    draft.edit(|plan| {
        let mut running = plan.vms.iter().filter(|vm| vm.count > 0 && vm.power == Power::Running);
        if !running.clone().any(|vm| vm.could_restart()) || running.any(|vm| vm.restarts()) {
            return None;
        }
        for vm in plan.vms.iter_mut().filter(|vm| vm.could_restart()) {
            (vm.highly_available, vm.priority) = (true, vm.priority.min(Priority::Low));
        }
        Some(Fix::ProtectVms)
    });
}

/// Removes the host binding of highly available VMs that cannot restart elsewhere. The nodes of a
/// service are bound by design, and stay so.
fn share_disks(plan: &mut Plan, goal: Goal) -> Option<Fix> {
    let mut names = Vec::new();
    for group in 0..plan.vms.len() {
        let vm = &plan.vms[group];
        if expects_restart(plan, vm)
            && !vm.restarts()
            && (goal == Goal::All || !may_need_device(vm))
        {
            let vm = &mut plan.vms[group];
            // Disks stay local only if they have replicas (`copies_on`).
            (vm.host_bound, vm.local_disks) = (false, vm.local_disks && !vm.copies_on.is_empty());
            names.extend(vm.member_names());
        }
    }
    (!names.is_empty()).then_some(Fix::ShareDisks(names))
}

/// For each protected VM that is down, returns a host group that may run it to service.
fn restore_hosts(plan: &mut Plan, cluster: &Cluster) -> Option<Fix> {
    let (mut groups, mut vms) = (BTreeSet::new(), Vec::new());
    for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        // A VM is not down if it takes part in the placement (`unit`), or still runs on a host in
        // maintenance (`leaves`).
        if !vm.restarts || vm.is_stopped || vm.unit.is_some() || vm.leaves.is_some() {
            continue;
        }
        let group = &plan.vms[vm.group];
        let permitted = group
            .possible_owners
            .iter()
            .chain(&group.copies_on)
            .chain(&group.storage_hosts)
            .map(String::as_str);
        let mut names = group.current_host(vm.member).into_iter().chain(permitted);
        let unavailable_group = |name: &str| {
            let mut hosts = plan.hosts.iter();
            hosts.position(|host| host.state != HostState::InService && host.member(name).is_some())
        };
        if let Some(host) = names.find_map(unavailable_group) {
            groups.insert(host);
            vms.push(cluster.vm_name(index));
        }
    }
    for group in &groups {
        plan.hosts[*group].state = HostState::InService;
    }
    let hosts = cluster.host_indices().filter(|host| groups.contains(&cluster.host(*host).group));
    let hosts = hosts.map(|host| cluster.host_name(host)).collect();
    (!vms.is_empty()).then_some(Fix::RestoreHosts { hosts, vms })
}

/// Records that no drive and no Ceph monitor is down any more.
fn repair_storage(plan: &mut Plan) -> Option<Fix> {
    let mut names = Vec::new();
    for host in plan.hosts.iter_mut().filter(|host| host.drives_down || host.ceph_monitor_down) {
        (host.drives_down, host.ceph_monitor_down) = (false, false);
        names.extend((0..host.count).map(|member| member_name(&host.name, host.count, member)));
    }
    (!names.is_empty()).then_some(Fix::RepairStorage(names))
}

/// Records that the absent hosts store no data any more.
fn await_rebuild(plan: &mut Plan, current: &PlanEvaluation) -> Option<Fix> {
    let cluster = &current.assessment.cluster;
    let pools = current.assessment.ground.data.as_ref()?.pools.iter();
    let absent: BTreeSet<_> = inserted(pools.flat_map(|pool| pool.rebuilt_hosts()));
    for host in &absent {
        plan.hosts[cluster.host(*host).group].drives = Some(0);
    }
    let names = absent.iter().map(|host| cluster.host_name(*host));
    (!absent.is_empty()).then(|| Fix::AwaitRebuild(names.collect()))
}

/// Marks each open import note that has a fix as read. For an unknown, the mark is an assumption.
fn resolve_notes(draft: &mut Draft, fix_for: &dyn Fn(&ImportNote) -> Option<Fix>) {
    let fix_for = |note: &ImportNote| fix_for(note).filter(|_| note.result != NoteResult::Read);
    let next = |plan: &Plan| {
        let fixes =
            plan.import_notes.iter().filter_map(|note| Some((subject(note), fix_for(note)?)));
        fixes.min_by_key(|(kind, _)| *kind)
    };
    while let Some((_, fix)) = next(draft.plan()) {
        let code = (fix.role() == Role::Unknown).then_some(code::ASSUMED_HARMLESS.into());
        draft.edit(|plan| {
            for note in
                plan.import_notes.iter_mut().filter(|note| fix_for(note).as_ref() == Some(&fix))
            {
                *note = ImportNote { code, ..ImportNote::read(note.check) };
            }
            Some(fix)
        });
    }
}

/// Turns on HA for all running VMs if none has it. They also need [`share_disks`].
fn protect_bound_vms(plan: &mut Plan) -> Option<Fix> {
    let mut running: Vec<_> =
        plan.vms.iter_mut().filter(|vm| vm.count > 0 && vm.power == Power::Running).collect();
    if running.is_empty()
        || running.iter().any(|vm| vm.highly_available && vm.priority != Priority::NoAutoStart)
    {
        return None;
    }
    for vm in &mut running {
        vm.highly_available = true;
        vm.priority = vm.priority.min(Priority::Low);
    }
    Some(Fix::ProtectVms)
}

/// Makes soft rules mandatory if only their unknown scores keep Pacemaker's restarts from being confirmed.
fn harden_rules(plan: &mut Plan, assessment: &Assessment) -> Option<Fix> {
    if !plan.schedulers().contains(&Scheduler::PacemakerDefault)
        || assessment.restart.evidence != Evidence::NotModeled
        || plan.pacemaker_configuration().is_some()
    {
        return None;
    }

    let rules = PlanRules::from_plan(plan);
    let soft: Vec<_> =
        rules.all.iter().filter(|rule| !rule.is_hard && !rule.groups.is_empty()).collect();
    let names: Vec<String> = soft.iter().map(|rule| rule.name.to_owned()).collect();
    if soft.iter().any(|rule| rule.declared.is_none()) {
        plan.policy.anti_affinity_is_hard = Some(true);
    }
    for rule in plan.rules.iter_mut().filter(|rule| names.contains(&rule.name)) {
        rule.hard = Some(true);
    }
    (!names.is_empty()).then_some(Fix::HardenRules(names))
}
