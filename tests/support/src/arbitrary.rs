//! Arbitrary plans for property tests.
//!
//! The values include unrealistic ones, because plan files and links must preserve any plan. They
//! cover every field and variant except `pacemaker`, `platform_version` and `host_labels`. Amounts
//! stay below 2^40 of their smallest unit, and disk space below 2^50 bytes.

use std::time::Duration;

use headroom_model::model::extras::{
    AUTO_BALANCE, CONTROL_PLANE_NODES, CONTROL_PLANE_NODES_ELSEWHERE, INSECURE_MIGRATION,
    MEMORY_REQUEST,
};
use headroom_model::model::{
    AccessLimits, AfterFailure, Assumable, CheckKind, ClusterManager, Costs, Disk,
    DynamicMemoryCount, FailoverPolicy, FailureOrder, FailureUnit, HostGroup, HostState,
    ImportNote, MemoryBasis, MigrationMethod, MigrationNetwork, NoteResult, Operations,
    PlacementRule, Plan, PlatformId, Pool, PortRole, Ports, Power, Priority, ProbeVm, Protection,
    QuorumRule, Readiness, Resiliency, RuleKind, Scheduler, SearchBudget, Service, SharedDisk,
    SharedStorage, Shed, StorageKind, Takeover, Team, Transport, VmGroup, VmMemory, VmOverhead,
    Witness, WitnessPlace, Workload, WorkloadProfile, WritePattern,
};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::smb::{
    SMB_DIRECT, SMB_LIMIT, SMB_LINK_SPEED, SMB_LINKS, TCP_LINK_SPEED,
};
use headroom_model::units::{BitRate, ByteRate, CpuRatio, DiskSpace, Megahertz, Memory, Percent};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

/// Any plan with a few hosts and VMs.
pub fn plans() -> impl Strategy<Value = Plan> {
    let (flag, rate) = (|| option::of(any::<bool>()), || option::weighted(0.3, 0u64..1 << 40));
    let smb = (option::weighted(0.3, 0u64..9), rate(), rate(), option::of(0u64..2), rate());
    let extras = (flag(), flag(), any::<u8>(), smb);
    (plans_without_extras(), option::of(extras)).prop_map(|(mut plan, extras)| {
        let Some((insecure, balances, assumed, smb)) = extras else { return plan };
        let reserve = plan.hosts.first().and_then(|host| host.reserve);
        let mut extras = plan.edit_extras();
        extras.set_number(INSECURE_MIGRATION, insecure.map(u64::from));
        extras.set_number(AUTO_BALANCE, balances.map(u64::from));
        extras.set_number(CONTROL_PLANE_NODES, smb.0);
        extras.set_number(CONTROL_PLANE_NODES_ELSEWHERE, smb.3.filter(|_| assumed < 64));
        extras.set_number(MEMORY_REQUEST, smb.0.map(|tenths| 1_000 * (tenths + 1)));
        let paths = [SMB_LINKS, SMB_LINK_SPEED, TCP_LINK_SPEED, SMB_DIRECT, SMB_LIMIT];
        for (path, number) in paths.into_iter().zip(<[Option<u64>; 5]>::from(smb)) {
            extras.set_number(path, number);
        }
        for (bit, field) in Assumable::ALL.into_iter().enumerate() {
            match (field, reserve) {
                _ if assumed >> bit & 1 == 0 => {}
                (Assumable::HostReserve, Some(reserve)) => extras.assume_reserve(reserve),
                _ => extras.assume(field),
            }
        }
        plan
    })
}

fn plans_without_extras() -> impl Strategy<Value = Plan> {
    (
        names(),
        platforms(),
        vec(host_groups(), 0..5).boxed(),
        vec(vm_groups(), 0..8).boxed(),
        policies().boxed(),
        networks().boxed(),
        (storages().boxed(), vec(pools(), 0..3), vec(services(), 0..3), operations().boxed()),
        (option::of(probes()), option::of(probes())),
        (option::of(percents()), readiness(), costs()),
        (vec(rules(), 0..3), vec(import_notes(), 0..3)),
    )
        .prop_map(
            |(
                name,
                platform,
                hosts,
                vms,
                policy,
                network,
                (storage, pools, services, operations),
                probes,
                (growth, readiness, costs),
                (rules, import_notes),
            )| Plan {
                name,
                platform,
                hosts,
                vms,
                policy,
                network,
                storage,
                pools,
                services,
                operations,
                probe: probes.0,
                second_probe: probes.1,
                growth_per_month: growth,
                readiness,
                costs,
                rules,
                import_notes,
                pacemaker: None,
                platform_version: None,
                inventory_date: None,
                edited_hosts: Vec::new(),
                edited_vms: Vec::new(),
                host_labels: Default::default(),
            },
        )
}

prop_compose! {
    fn rules()(
        name in names(),
        kind in select(RuleKind::ALL),
        hard in option::of(any::<bool>()),
        by in failure_units(),
    ) -> PlacementRule {
        PlacementRule { name, kind, hard, by }
    }
}

prop_compose! {
    fn import_notes()(
        check in select(CheckKind::ALL),
        result in select(NoteResult::ALL),
        code in optional_u32(),
        text in option::of(names()),
        (vms, hosts, rules) in (vec(names(), 0..2), vec(names(), 0..2), vec(names(), 0..2)),
    ) -> ImportNote {
        ImportNote { check, result, code, text, vms, hosts, rules }
    }
}

fn costs() -> impl Strategy<Value = Costs> {
    let amounts = || option::of(any::<u32>());
    (
        option::of("[A-Z]{0,3}"),
        (amounts(), amounts(), amounts(), amounts(), amounts()),
        (amounts(), amounts(), amounts(), amounts()),
    )
        .prop_map(|(currency, first, others)| Costs {
            currency,
            outage_hour: first.0,
            years_of_use: first.1,
            processors: first.2,
            core_year: first.3,
            standard: first.4,
            datacenter: others.0,
            windows_vms: others.1,
            host_watts: others.2,
            megawatt_hour: others.3,
        })
}

/// Answers to the readiness checks, including invalid codes.
pub fn readiness() -> impl Strategy<Value = Readiness> {
    let codes = || vec(select(vec!["H1", "P3", "L5", "X9"]).prop_map(str::to_owned), 0..3);
    (codes(), codes(), vec(".{0,6}:? ?.{0,9}", 0..2))
        .prop_map(|(met, missing, accepted)| Readiness { met, missing, accepted })
}

/// Typical names, printable Unicode and arbitrary strings.
pub fn names() -> impl Strategy<Value = String> {
    prop_oneof!["[a-z]{1,8}[0-9]{0,3}", "\\PC{0,12}", any::<String>()]
}

pub fn platforms() -> impl Strategy<Value = PlatformId> {
    select(PlatformId::all().collect::<Vec<_>>())
}

pub fn memories() -> impl Strategy<Value = Memory> {
    prop_oneof![
        (0u64..4096).prop_map(Memory::from_gib),
        (0u64..1 << 24).prop_map(Memory::from_mib),
        (0u64..1 << 40).prop_map(Memory::from_kib),
    ]
}

fn megahertz() -> impl Strategy<Value = Megahertz> {
    (0u64..1_000_000).prop_map(Megahertz::new)
}

fn percents() -> impl Strategy<Value = Percent> {
    (0u64..1_000_000).prop_map(Percent::from_hundredths)
}

fn disk_space() -> impl Strategy<Value = DiskSpace> {
    (0u64..1 << 50).prop_map(DiskSpace::from_bytes)
}

fn byte_rates() -> impl Strategy<Value = ByteRate> {
    (0u64..1 << 40).prop_map(ByteRate::from_bytes_per_second)
}

prop_compose! {
    pub fn host_groups()(
        name in names(),
        count in any::<u32>(),
        memory in memories(),
        cores in any::<u32>(),
        threads in option::of(any::<u32>()),
        clock in megahertz(),
        reserve in option::of(memories()),
        (fault_domain, site) in (option::of(names()), option::of(names())),
        state in select(vec![HostState::InService, HostState::Maintenance, HostState::Offline]),
        (drives, price) in (option::of(any::<u32>()), option::of(any::<u32>())),
        drive_size in option::of(disk_space()),
        (gpu_parts, processor, votes, ceph_monitor, failover_only, labels) in
            (optional_u32(), option::of(names()), optional_u32(), any::<Option<bool>>(), any::<bool>(), labels()),
    ) -> HostGroup {
        HostGroup { name, count, memory, cores, threads, clock, reserve, fault_domain, site, state,
            drives, drive_size, price, gpu_parts, processor, votes, ceph_monitor, failover_only, labels }
    }
}

fn vm_memories() -> impl Strategy<Value = VmMemory> {
    let dynamic = (memories(), memories(), memories(), option::of(memories())).prop_map(
        |(startup, minimum, maximum, assigned)| VmMemory::Dynamic {
            startup,
            minimum,
            maximum,
            assigned,
        },
    );
    prop_oneof![memories().prop_map(VmMemory::Static), dynamic]
}

fn workloads() -> impl Strategy<Value = Workload> {
    let profiles = select(vec![
        WorkloadProfile::Idle,
        WorkloadProfile::General,
        WorkloadProfile::FileServer,
        WorkloadProfile::DatabaseRead,
        WorkloadProfile::DatabaseWrite,
        WorkloadProfile::Cache,
    ]);
    (
        profiles,
        option::of(byte_rates()),
        option::of(memories()),
        option::of(any::<u32>()),
        option::of(select(vec![
            WritePattern::Sequential,
            WritePattern::Random,
            WritePattern::Skewed,
        ])),
    )
        .prop_map(|(profile, dirty_rate, working_set, boot_seconds, pattern)| Workload {
            profile,
            dirty_rate,
            working_set,
            pattern,
            boot_seconds,
        })
}

fn priorities() -> impl Strategy<Value = Priority> {
    select(vec![Priority::High, Priority::Medium, Priority::Low, Priority::NoAutoStart])
}

prop_compose! {
    pub fn vm_groups()(
        (name, count, memory, memory_in_use, vcpus) in
            (names(), any::<u32>(), vm_memories(), option::of(memories()), any::<u32>()),
        (cpu_reservation, memory_reservation, cpu_load) in (megahertz(), memories(), option::of(megahertz())),
        (highly_available, host_bound, restarts_to_move, migration_timeout_seconds) in
            any::<(bool, bool, bool, Option<u32>)>(),
        power in select(vec![Power::Running, Power::Stopped]),
        priority in priorities(),
        current_hosts in vec(names(), 0..3),
        (possible_owners, storage_hosts, limited_by, owner_priorities, failback) in
            (vec(names(), 0..3), vec(names(), 0..2), access_limits(), vec("[0-9]", 0..3), any::<Option<bool>>()),
        (preferred_owners, labels) in (vec(names(), 0..3), labels()),
        (anti_affinity, anti_affinity_by) in (option::of(names()), failure_units()),
        (affinity, affinity_by) in (option::of(names()), failure_units()),
        (workload, gpu_parts, contact) in (workloads(), any::<u32>(), option::of(names())),
        (disk, disk_used, local_disks, disk_write_rate) in
            (option::of(disk_space()), option::of(disk_space()), any::<bool>(), option::of(byte_rates())),
        (disks, copies_on, rules, ids) in
            (vec(disks(), 0..3), vec(names(), 0..3), vec(names(), 0..3), vec(names(), 0..3)),
    ) -> VmGroup {
        VmGroup {
            name, count, memory, memory_in_use, vcpus, cpu_reservation, memory_reservation,
            highly_available, power, priority, current_hosts, possible_owners,
            preferred_owners, anti_affinity, anti_affinity_by, affinity, affinity_by, host_bound, restarts_to_move,
            migration_timeout_seconds, storage_hosts, cpu_load, limited_by, owner_priorities, failback,
            workload, disk, disk_used, disks, copies_on, gpu_parts, contact, rules, ids,
            local_disks, disk_write_rate, labels,
        }
    }
}

prop_compose! {
    pub fn policies()(
        tolerate in option::of(any::<u32>()),
        [vcpus_per_core, vcpu_target] in
            proptest::array::uniform2(option::of((0u64..1_000_000).prop_map(CpuRatio::from_thousandths))),
        memory_reserve in option::of(percents()),
        memory_overcommit in option::of(percents()),
        dynamic_memory in option::of(select(vec![
            DynamicMemoryCount::Assigned,
            DynamicMemoryCount::Startup,
            DynamicMemoryCount::Maximum,
        ])),
        vm_overhead in option::of(prop_oneof![
            Just(VmOverhead::Formula),
            memories().prop_map(VmOverhead::Fixed),
        ]),
        (count_stopped, required_labels, ignored_labels) in
            (option::of(any::<bool>()), vec("site|net|fpga", 0..2), vec("site|net|fpga", 0..2)),
        anti_affinity_is_hard in option::of(any::<bool>()),
        (vms_per_host, reserved_cores, cpu_target, cpu_load_vm_sum) in
            (option::of(any::<u32>()), optional_u32(), option::of(percents()), option::of(megahertz())),
        (failure_order, after_failure, failure_unit) in
            (option::of(failure_orders()), option::of(after_failures()), option::of(failure_units())),
        (shed, search_budget) in (option::of(sheds()), option::of(search_budgets())),
        (target, processor_compatibility, ha_enabled, two_node) in
            (option::of(percents()), any::<Option<bool>>(), any::<Option<bool>>(), any::<Option<bool>>()),
        (scheduler, memory_basis, manager, cpu_load, cpu_load_vcpus, cpu_load_is_peak) in (
            option::of(select(Scheduler::ALL)), option::of(select(MemoryBasis::ALL)),
            option::of(select(ClusterManager::ALL)), option::of(megahertz()), optional_u32(), any::<Option<bool>>(),
        ),
        (quorum, witness, witness_place) in
            (option::of(quorum_rules()), option::of(witnesses()), option::of(witness_places())),
    ) -> FailoverPolicy {
        FailoverPolicy {
            tolerate, vcpus_per_core, memory_reserve, memory_overcommit, dynamic_memory,
            vm_overhead, count_stopped, anti_affinity_is_hard, vms_per_host, failure_order,
            after_failure, failure_unit, shed, search_budget, quorum, witness,
            witness_place, target, processor_compatibility, ha_enabled, scheduler, memory_basis, two_node,
            manager, cpu_load, cpu_load_vcpus, cpu_load_is_peak, cpu_load_vm_sum, cpu_target, reserved_cores,
            vcpu_target, required_labels, ignored_labels,
        }
    }
}

fn failure_orders() -> impl Strategy<Value = FailureOrder> {
    select(vec![FailureOrder::AtOnce, FailureOrder::OneAfterAnother])
}

fn after_failures() -> impl Strategy<Value = AfterFailure> {
    select(vec![AfterFailure::RestartOnly, AfterFailure::Rearrange])
}

fn failure_units() -> impl Strategy<Value = FailureUnit> {
    select(vec![FailureUnit::Host, FailureUnit::FaultDomain, FailureUnit::Site])
}

fn sheds() -> impl Strategy<Value = Shed> {
    select(vec![Shed::Nothing, Shed::Low, Shed::LowAndMedium])
}

fn search_budgets() -> impl Strategy<Value = SearchBudget> {
    select(vec![SearchBudget::Short, SearchBudget::Usual, SearchBudget::Long])
}

fn quorum_rules() -> impl Strategy<Value = QuorumRule> {
    select(vec![
        QuorumRule::NotNeeded,
        QuorumRule::Majority,
        QuorumRule::Dynamic,
        QuorumRule::DynamicWithPool,
        QuorumRule::DiskOnly,
    ])
}

fn witnesses() -> impl Strategy<Value = Witness> {
    select(vec![
        Witness::None,
        Witness::Disk,
        Witness::FileShare,
        Witness::Cloud,
        Witness::QuorumDevice,
    ])
}

fn witness_places() -> impl Strategy<Value = WitnessPlace> {
    prop_oneof![Just(WitnessPlace::Elsewhere), names().prop_map(WitnessPlace::FaultDomain),]
}

fn labels() -> impl Strategy<Value = Vec<String>> {
    vec("net=[ab]|fpga:[0-2]", 0..2)
}

fn optional_u32() -> impl Strategy<Value = Option<u32>> {
    option::of(any::<u32>())
}

prop_compose! {
    pub fn networks()(
        link_speed in option::of((0u64..1 << 40).prop_map(BitRate::from_bits_per_second)),
        links in option::of(any::<u32>()),
        mtu in option::of(any::<u32>()),
        share in option::of(percents()),
        (concurrent, streams) in (optional_u32(), optional_u32()),
        (vm_ports, limit) in (optional_u32(), optional_u32()),
        (vlan, slows_guest) in (option::of(any::<bool>()), option::of(any::<bool>())),
        transport in option::of(select(Transport::ALL)),
        method in option::of(select(MigrationMethod::ALL)),
        (setup, resume) in (optional_u32(), optional_u32()),
        (changeover, guest_tick, empty_page, pauses) in
            (optional_u32(), optional_u32(), optional_u32(), vec(optional_u32(), 3)),
        stream_limit in option::of((0u64..1 << 40).prop_map(BitRate::from_bits_per_second)),
        (bandwidth_cap, compression_speed) in (option::of(byte_rates()), option::of(byte_rates())),
        (compression_ratio, delta_ratio) in (option::of(percents()), option::of(percents())),
        (round_trip, site_speed, ports) in
            (optional_u32(), option::of((0u64..1 << 40).prop_map(BitRate::from_bits_per_second)), vec(ports(), 0..3)),
    ) -> MigrationNetwork {
        MigrationNetwork {
            link_speed, links, mtu, share, concurrent, vm_ports, vlan, transport, streams, stream_limit,
            bandwidth_cap, compression_ratio, compression_speed, delta_ratio, method,
            downtime_limit: limit.map(|limit| Duration::from_millis(limit.into())),
            slows_guest,
            setup: setup.map(|setup| Duration::from_millis(setup.into())),
            resume: resume.map(|resume| Duration::from_millis(resume.into())),
            changeover: changeover.map(|time| Duration::from_millis(time.into())),
            shortest_pause: pauses[0].map(|time| Duration::from_millis(time.into())),
            typical_pause: pauses[1].map(|time| Duration::from_millis(time.into())),
            longest_pause: pauses[2].map(|time| Duration::from_millis(time.into())),
            guest_tick: guest_tick.map(|tick| Duration::from_millis(tick.into())),
            empty_page,
            site_round_trip: round_trip.map(|time| Duration::from_millis(time.into())),
            site_speed,
            ports,
        }
    }
}

prop_compose! {
    fn ports()(
        roles in vec(select(PortRole::ALL), 0..3),
        count in any::<u32>(),
        speed in option::of((0u64..1 << 40).prop_map(BitRate::from_bits_per_second)),
        team in option::of(select(Team::ALL)),
        (has_rdma, has_sr_iov) in any::<(bool, bool)>(),
    ) -> Ports {
        Ports { roles, count, speed, team, has_rdma, has_sr_iov }
    }
}

prop_compose! {
    fn disks()(
        pool in names(),
        size in disk_space(),
        used in option::of(disk_space()),
    ) -> Disk {
        Disk { pool, size, used }
    }
}

prop_compose! {
    pub fn services()(
        name in names(),
        vms in vec(names(), 0..3),
        (needed, elsewhere, replica_seconds, outage_hour) in
            (option::of(any::<u32>()), option::of(any::<u32>()), option::of(any::<u32>()), option::of(any::<u32>())),
        changed_gigabytes in option::of(any::<u32>()),
        takeover in option::of(select(Takeover::ALL)),
        shared_disk in option::of(select(SharedDisk::ALL)),
        (physical, is_monitored, has_witness) in (optional_u32(), option::of(any::<bool>()), option::of(any::<bool>())),
        (keeps_data, knows_clusters) in (option::of(any::<bool>()), option::of(any::<bool>())),
    ) -> Service {
        Service {
            name, vms, needed, takeover, elsewhere, shared_disk, is_monitored, replica_seconds, outage_hour,
            changed_gigabytes, physical, has_witness, keeps_data, knows_clusters,
        }
    }
}

prop_compose! {
    pub fn pools()(
        storage in storages(),
        name in names(),
        hosts in vec(names(), 0..3),
    ) -> Pool {
        Pool { name, hosts, ..storage.first_pool() }
    }
}

prop_compose! {
    pub fn storages()(
        name in option::of(names()),
        (write, read, written) in
            (option::of(byte_rates()), option::of(byte_rates()), option::of(byte_rates())),
        (drive_letter_per_vm, replication_seconds, data_reduction, count_provisioned) in
            (option::of(any::<bool>()), option::of(any::<u32>()), option::of(percents()), any::<Option<bool>>()),
        kind in option::of(select(StorageKind::ALL)),
        protection in option::of(select(Protection::ALL)),
        drives in option::of(any::<u32>()),
        (drive_size, raw, cache, usable) in (
            option::of(disk_space()),
            option::of(disk_space()),
            option::of(disk_space()),
            option::of(disk_space()),
        ),
        fill in option::of(percents()),
        replica_scope in option::of(failure_units()),
        place in option::of(witness_places()),
        (space, space_hosts, degraded_volumes) in (option::of(disk_space()), optional_u32(), vec(names(), 0..2)),
    ) -> SharedStorage {
        SharedStorage {
            name, write, read, drive_letter_per_vm, kind, protection, drives, drive_size, raw, cache,
            usable, fill, apart: replica_scope, place, written, replication_seconds, data_reduction, count_provisioned,
            space, space_hosts, degraded_volumes,
        }
    }
}

prop_compose! {
    pub fn operations()(
        (patches_per_year, patch_minutes, parallel_hosts) in
            (option::of(any::<u32>()), option::of(any::<u32>()), option::of(any::<u32>())),
        (host_mtbf_hours, repair_hours, parallel_starts) in
            (option::of(any::<u32>()), option::of(any::<u32>()), option::of(any::<u32>())),
        (boot_storage_share, boot_read, storage_read) in
            (option::of(percents()), option::of(memories()), option::of(byte_rates())),
        cross_subnet in option::of(any::<bool>()),
        application_seconds in option::of(any::<u32>()),
        (resiliency, resiliency_seconds) in (option::of(select(Resiliency::ALL)), optional_u32()),
        (guest_patches_per_year, guest_patch_minutes, guest_mtbf_hours, load_balancer_seconds) in
            (optional_u32(), optional_u32(), optional_u32(), optional_u32()),
        (detection_seconds, window_minutes, heartbeat_seconds) in (optional_u32(), optional_u32(), optional_u32()),
    ) -> Operations {
        Operations {
            patches_per_year, patch_minutes, hosts_at_once: parallel_hosts, host_mtbf_hours, repair_hours,
            starts_at_once: parallel_starts, boot_storage_share, boot_read, storage_read, cross_subnet,
            application_seconds, resiliency, resiliency_seconds, guest_patches_per_year,
            guest_patch_minutes, guest_mtbf_hours, load_balancer_seconds, detection_seconds, window_minutes, heartbeat_seconds,
        }
    }
}

pub fn probes() -> impl Strategy<Value = ProbeVm> {
    (memories(), 0u32..4096).prop_map(|(memory, vcpus)| ProbeVm { memory, vcpus })
}

fn access_limits() -> impl Strategy<Value = AccessLimits> {
    let rare_name = || proptest::option::weighted(0.1, names());
    let flags = proptest::array::uniform5(proptest::bool::weighted(0.1));
    (proptest::array::uniform4(vec(names(), 0..2)), flags, rare_name(), rare_name()).prop_map(
        |(lists, flags, avoided, connected)| {
            let mut limits = AccessLimits::default();
            limits.avoided_hosts.extend(avoided);
            limits.connected_devices.extend(connected);
            [
                limits.processor_compatibility,
                limits.local_snapshot,
                limits.needs_certificates,
                limits.manual_shutdown,
                limits.bind_mount,
            ] = flags;
            [limits.networks, limits.datastores, limits.images, limits.devices] = lists;
            limits
        },
    )
}
