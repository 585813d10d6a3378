//! Updates the name, the platform, the storage and the other settings of the whole cluster.

use super::fields::Fields;
use super::stated::Stated;
use crate::edit::conversion;
use crate::model::{
    Assumable, CheckKind, ImportNote, Plan, PlatformId, SharedStorage, StorageKind, Transport,
};
use crate::settings::smb;
use crate::units::Percent;

pub(super) fn update(plan: &mut Plan, input: &Plan, stated: &Stated) {
    if stated.has_field("name") || stated.has_name && !plan.has_own_name() {
        match &mut plan.imported_name {
            // The user's own name stays.
            Some(imported) if !plan.name.trim().is_empty() => imported.clone_from(&input.name),
            _ => plan.name.clone_from(&input.name),
        }
        plan.imported_name.take_if(|imported| *imported == plan.name);
    }
    update_platform(plan, input, stated);
    clear_outdated(plan, input, stated);
    let mut excluded = Vec::from_iter(update_transport(plan, input));
    // Storage on the hosts can appear to them as external.
    if input.storage.kind == Some(StorageKind::External)
        && plan.storage.kind.is_some_and(StorageKind::is_on_hosts)
    {
        excluded.push("storage.kind");
    }
    update_pools(plan, input, stated);
    update_readings(plan, input);
    excluded.extend(["policy.requiredLabels", "policy.ignoredLabels"]);
    for (names, is_required) in
        [(&input.policy.required_labels, true), (&input.policy.ignored_labels, false)]
    {
        names.iter().for_each(|name| plan.answer_label(name, is_required));
    }
    if stated.is_collected {
        plan.software_ages.clone_from(&input.software_ages);
    }
    Fields::new(stated, &excluded).copy(input, plan);
}

/// Adds the meanings that the input has given to columns and sheets. The others stay for later inputs.
fn update_readings(plan: &mut Plan, input: &Plan) {
    let name = |reading: &String| reading.rsplit_once('=').map(|(name, _)| name.to_lowercase());
    for reading in &input.read_as {
        match plan.read_as.iter_mut().find(|old| name(old) == name(reading)) {
            Some(old) => old.clone_from(reading),
            None => plan.read_as.push(reading.clone()),
        }
    }
}

/// Clears what belongs to a transport that the input replaces. Returns a field that the plan keeps.
fn update_transport(plan: &mut Plan, input: &Plan) -> Option<&'static str> {
    // A ratio of 1:1 stands for Hyper-V's plain TCP. The input states it again if that remains.
    if input.platform.is_windows() && input.network.transport.is_some() {
        plan.network.compression_ratio.take_if(|ratio| *ratio == Percent::HUNDRED);
    }
    // Earlier releases stored the SMB limit as a share.
    if smb::known_limit(input).is_some() && input.network.transport != Some(Transport::Tcp) {
        plan.network.share = None;
    }
    match (plan.network.transport, input.network.transport?) {
        // A measured connection limit stays as long as the migration type does.
        _ if input.platform == PlatformId::Proxmox => {
            plan.set_insecure_migration(input.has_insecure_migration());
            Some("network.streamLimitGigabitsPerSecond")
        }
        // Only an inventory with the adapters shows whether SMB uses RDMA.
        (Some(Transport::Rdma), Transport::Smb) if input.network.links.is_none() => {
            Some("network.transport")
        }
        (Some(Transport::Smb | Transport::Rdma), Transport::Tcp) => {
            // Neither the SMB limit nor the number of SMB adapters applies to other transports.
            plan.network.share = None;
            plan.network.links.take_if(|_| input.network.smb_direct.is_some());
            None
        }
        _ => None,
    }
}

fn update_platform(plan: &mut Plan, input: &Plan, stated: &Stated) {
    let guess = input.import_notes.iter().find(|note| note.is_platform_guess());
    // Only a collector shows that KVM runs under Pacemaker.
    let platform =
        if stated.is_collected { input.platform } else { input.platform.meant_for(plan.platform) };
    // The input names the manager of a KVM cluster. KubeVirt shares too few settings with the others.
    let names_manager =
        plan.platform.meant_for(platform) == platform && platform != PlatformId::KubeVirt;
    if stated.has_product && !names_manager && !plan.platform.is_same_product(platform) {
        let before = plan.clone();
        plan.set_platform_key(input.platform_key());
        plan.import_notes.extend(guess.cloned());
        // Only the input can show which storage the cluster has now.
        if plan.unsupported_storage().is_some() {
            plan.storage = SharedStorage { kind: None, protection: None, ..plan.storage.clone() };
        }
        conversion::convert(&before, plan);
    } else if guess.is_none()
        && (plan.platform != platform
            || plan.is_assumed(Assumable::Platform)
            || plan.import_notes.iter().any(ImportNote::is_platform_guess))
    {
        plan.set_platform(platform);
    }
    if plan.platform == input.platform {
        plan.platform_version = input.platform_version.or(plan.platform_version);
    }
}

/// Clears the fields that belong to a value that the input replaces.
fn clear_outdated(plan: &mut Plan, input: &Plan, stated: &Stated) {
    // Earlier releases assumed that KubeVirt needs no quorum.
    if input.is_kubevirt() && stated.has_hosts && plan.is_assumed(Assumable::Quorum) {
        plan.policy.quorum = None;
    }
    let policy = &mut plan.policy;
    if input.policy.cpu_load.is_some() {
        (policy.cpu_load_vcpus, policy.cpu_load_vm_sum, policy.cpu_load_is_peak) =
            (None, None, None);
    }
    if stated.is_collected && input.policy.witness.is_some() {
        policy.two_node = None;
    }
    if stated.checks.contains(&CheckKind::Ha) {
        policy.ha_enabled.take_if(|is_enabled| !*is_enabled);
    }
    if input.storage.space.is_some() {
        plan.storage.space_hosts = None;
    }
}

/// Keeps the CPU peak of the earlier plan. A snapshot can only raise it.
pub(super) fn keep_peak(plan: &mut Plan, before: &Plan, input: &Plan) {
    let is_peak = |plan: &Plan| plan.policy.cpu_load_is_peak == Some(true);
    if !is_peak(before) || is_peak(input) {
        return;
    }
    let Some(snapshot) = input.policy.cpu_load.or_else(|| input.running_cpu_load()) else { return };
    if before.cpu_load_of(plan.running_vcpus()) < Some(snapshot) {
        return plan.set_cpu_load(snapshot, true);
    }
    let mut peak = before.clone();
    peak.pin_cpu_load();
    let policy = &mut plan.policy;
    (policy.cpu_load, policy.cpu_load_vcpus) = (peak.policy.cpu_load, peak.policy.cpu_load_vcpus);
    // The new loads of the VMs only divide the peak among them.
    (policy.cpu_load_is_peak, policy.cpu_load_vm_sum) = (Some(true), None);
    plan.pin_cpu_load();
}

fn update_pools(plan: &mut Plan, input: &Plan, stated: &Stated) {
    if let Some((old, new)) = plan.storage.name.as_ref().zip(input.storage.name.as_ref()) {
        for disk in
            plan.vms.iter_mut().flat_map(|vm| &mut vm.disks).filter(|disk| disk.pool == *old)
        {
            disk.pool.clone_from(new);
        }
    }
    plan.pools.retain(|pool| Some(&pool.name) != input.storage.name.as_ref());
    let fields = Fields::new(stated, &[]);
    for pool in &input.pools {
        match plan.pools.iter_mut().find(|old| old.name == pool.name) {
            Some(old) => fields.copy(pool, old),
            None => plan.pools.push(pool.clone()),
        }
    }
}

/// Removes the unused pools that a collector would have listed if they still existed.
pub(super) fn remove_outdated_pools(plan: &mut Plan, input: &Plan, stated: &Stated) {
    if stated.is_collected && input.storage.protection.is_some() {
        plan.pools.retain(|pool| {
            let is_used =
                plan.vms.iter().flat_map(|vm| &vm.disks).any(|disk| disk.pool == pool.name);
            is_used
                || pool.kind.or(input.storage.kind) != input.storage.kind
                || input.pool_index(&pool.name).is_some()
        });
    }
}
