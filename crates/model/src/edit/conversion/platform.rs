//! Drops the settings and findings that belong to the former platform.

use crate::base::{Interner, code};
use crate::model::{
    AccessLimits, CheckKind, ClusterManager, FailoverPolicy, HostGroup, ImportNote,
    MigrationNetwork, Operations, Plan, Platform, PlatformId, Power, VmGroup, Witness,
};

/// The paths of the extra settings that also apply on another platform.
const PORTABLE_EXTRAS: &[&str] =
    &[crate::model::extras::READ_AS, crate::model::extras::SIZING_OPTIONS];

/// Converts a plan that already has its new platform. The storage and the reserves follow later.
pub(super) fn convert(plan: &mut Plan, is_imported: bool) {
    plan.edit_extras().retain_settings(|path| PORTABLE_EXTRAS.contains(&path));
    plan.edit_extras().set_software_ages([]);
    let facts = plan.platform_facts();
    let Plan {
        hosts,
        vms,
        policy,
        network,
        operations,
        costs,
        pacemaker,
        import_notes: _,
        name: _,
        platform: _,
        platform_version: _,
        storage: _,
        pools: _,
        services: _,
        rules: _,
        probe: _,
        second_probe: _,
        growth_per_month: _,
        readiness: _,
        inventory_date: _,
        edited_hosts: _,
        edited_vms: _,
        host_labels: _,
    } = plan;
    hosts.iter_mut().for_each(convert_host);
    let mut released = Interner::default();
    for vm in vms.iter_mut() {
        // Only these limits have a finding.
        let has_finding = vm.is_bound_by_access() || !vm.limited_by.images.is_empty();
        if release(vm) && has_finding {
            released.insert(vm.name.clone());
        }
        convert_vm(vm);
    }
    convert_policy(policy, facts, is_imported);
    convert_network(network);
    convert_operations(operations);
    (costs.core_year, *pacemaker) = (None, None);
    let vms = std::mem::take(vms);
    plan.edit_findings(|notes| notes.retain(|note| still_applies(note, &vms, &released)));
    plan.vms = vms;
}

fn convert_host(host: &mut HostGroup) {
    let HostGroup {
        votes,
        failover_only,
        name: _,
        count: _,
        memory: _,
        cores: _,
        threads: _,
        clock: _,
        reserve: _,
        fault_domain: _,
        site: _,
        state: _,
        drives: _,
        drive_size: _,
        price: _,
        gpu_parts: _,
        processor: _,
        ceph_monitor: _,
        labels: _,
    } = host;
    (*votes, *failover_only) = (None, false);
}

/// Frees a VM that only port groups and ISO images limit, because the new platform has its own.
/// Returns whether it did.
fn release(vm: &mut VmGroup) -> bool {
    let AccessLimits {
        networks,
        images,
        datastores,
        devices,
        processor_compatibility: _,
        avoided_hosts: _,
        local_snapshot: _,
        needs_certificates: _,
        connected_devices: _,
        manual_shutdown: _,
        bind_mount: _,
    } = &vm.limited_by;
    let is_released =
        datastores.is_empty() && devices.is_empty() && !(networks.is_empty() && images.is_empty());
    if is_released {
        vm.remove_access_limits();
    }
    is_released
}

fn convert_vm(vm: &mut VmGroup) {
    let VmGroup {
        ids,
        owner_priorities,
        failback,
        migration_timeout_seconds,
        limited_by,
        name: _,
        count: _,
        memory: _,
        memory_in_use: _,
        vcpus: _,
        cpu_reservation: _,
        memory_reservation: _,
        highly_available: _,
        power: _,
        priority: _,
        current_hosts: _,
        possible_owners: _,
        preferred_owners: _,
        anti_affinity: _,
        anti_affinity_by: _,
        affinity: _,
        affinity_by: _,
        host_bound: _,
        restarts_to_move: _,
        workload: _,
        disk: _,
        disk_used: _,
        disks: _,
        copies_on: _,
        local_disks: _,
        disk_write_rate: _,
        gpu_parts: _,
        contact: _,
        rules: _,
        storage_hosts: _,
        cpu_load: _,
        labels: _,
    } = vm;
    ids.clear();
    owner_priorities.clear();
    (*failback, *migration_timeout_seconds) = (None, None);
    let AccessLimits { datastores, devices, avoided_hosts, .. } = std::mem::take(limited_by);
    *limited_by = AccessLimits { datastores, devices, avoided_hosts, ..AccessLimits::default() };
}

fn convert_policy(policy: &mut FailoverPolicy, facts: &Platform, is_imported: bool) {
    let FailoverPolicy {
        after_failure,
        quorum,
        scheduler,
        two_node,
        manager,
        reserved_cores,
        witness,
        ha_enabled,
        memory_overcommit,
        memory_basis,
        vm_overhead,
        processor_compatibility,
        tolerate: _,
        vcpus_per_core: _,
        memory_reserve: _,
        dynamic_memory: _,
        count_stopped: _,
        anti_affinity_is_hard: _,
        vms_per_host: _,
        failure_order: _,
        failure_unit: _,
        shed: _,
        search_budget: _,
        witness_place: _,
        target: _,
        cpu_load: _,
        cpu_load_vcpus: _,
        cpu_load_is_peak: _,
        cpu_load_vm_sum: _,
        cpu_target: _,
        vcpu_target: _,
        required_labels: _,
        ignored_labels: _,
    } = policy;
    (*after_failure, *scheduler) = (None, None);
    manager.take_if(|manager| {
        facts.id != PlatformId::KvmPacemaker || *manager == ClusterManager::Pacemaker
    });
    (*quorum, *two_node, *reserved_cores) = (None, None, None);
    witness.take_if(|witness| *witness != Witness::None && !facts.witnesses.contains(witness));
    ha_enabled.take_if(|is_enabled| !*is_enabled);
    if !facts.id.overcommits_memory() {
        (*memory_overcommit, *memory_basis) = (None, None);
    }
    if is_imported {
        (*vm_overhead, *processor_compatibility) = (None, None);
    }
}

/// Keeps the links, and drops the settings and measurements of the migration itself.
fn convert_network(network: &mut MigrationNetwork) {
    let MigrationNetwork {
        concurrent,
        transport,
        streams,
        stream_limit,
        bandwidth_cap,
        compression_ratio,
        compression_speed,
        delta_ratio,
        method,
        downtime_limit,
        slows_guest,
        setup,
        resume,
        shortest_pause,
        typical_pause,
        longest_pause,
        empty_page,
        link_speed: _,
        links: _,
        mtu: _,
        share: _,
        vm_ports: _,
        vlan: _,
        changeover: _,
        guest_tick: _,
        site_round_trip: _,
        site_speed: _,
        ports: _,
    } = network;
    (*concurrent, *transport, *streams, *stream_limit) = (None, None, None, None);
    (*compression_ratio, *compression_speed, *delta_ratio) = (None, None, None);
    (*method, *bandwidth_cap, *downtime_limit, *slows_guest) = (None, None, None, None);
    (*setup, *resume, *empty_page) = (None, None, None);
    (*shortest_pause, *typical_pause, *longest_pause) = (None, None, None);
}

fn convert_operations(operations: &mut Operations) {
    let Operations {
        starts_at_once,
        resiliency,
        resiliency_seconds,
        detection_seconds,
        heartbeat_seconds,
        patches_per_year: _,
        patch_minutes: _,
        hosts_at_once: _,
        host_mtbf_hours: _,
        repair_hours: _,
        boot_storage_share: _,
        boot_read: _,
        storage_read: _,
        cross_subnet: _,
        application_seconds: _,
        guest_patches_per_year: _,
        guest_patch_minutes: _,
        guest_mtbf_hours: _,
        load_balancer_seconds: _,
        window_minutes: _,
    } = operations;
    (*starts_at_once, *resiliency, *resiliency_seconds) = (None, None, None);
    (*detection_seconds, *heartbeat_seconds) = (None, None);
}

/// Whether a finding concerns the hardware, the VMs or their rules, and not the former platform.
fn still_applies(note: &ImportNote, vms: &[VmGroup], released: &Interner<String>) -> bool {
    const PLATFORM_CODES: [u16; 5] = [
        code::HA_IS_OFF,
        code::RESTART_DISABLED,
        code::HOST_MONITORING_OFF,
        code::LOCAL_SNAPSHOT,
        code::OLDER_SOFTWARE,
    ];
    let is_released = !note.vms.is_empty() && note.vms.iter().all(|vm| released.contains(vm));
    match note.check {
        _ if note.code == Some(code::AWAITS_RESTART.into()) => true,
        _ if PLATFORM_CODES.iter().any(|code| note.code == Some((*code).into())) => false,
        CheckKind::Restart | CheckKind::Quorum => false,
        // Without its finding, a VM that HA does not protect would go unnoticed.
        CheckKind::Ha => vms.iter().any(|vm| {
            vm.power == Power::Running
                && !vm.highly_available
                && (note.vms.is_empty() || note.vms.contains(&vm.name))
        }),
        CheckKind::Storage => !(is_released && note.is_about_local_storage()),
        CheckKind::Rules => !is_released,
        CheckKind::Capacity | CheckKind::Cpu | CheckKind::Inventory => true,
    }
}
