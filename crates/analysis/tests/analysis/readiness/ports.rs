//! Readiness checks that follow from the host network ports and their roles.
//!
//! `docs/reference/readiness.md` lists the checks by code.

use headroom_analysis::readiness::State;
use headroom_analysis::readiness::State::{Met, Missing, NotTold};
use headroom_model::model::{
    HostState, Plan, PlatformId, PortRole, Service, SharedDisk, StorageKind, Transport,
};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::ports::{GuestPorts, read};
use headroom_model::units::BitRate;

use super::{state, three_hosts};
use test_support::simple::simple_plan;
use test_support::wording;

/// Three hosts with the given ports, written like `migration: 2 x 10 Gbit/s; guests: 2`.
pub fn with_ports(ports: &str) -> Plan {
    let mut plan = three_hosts();
    plan.network.ports = read(ports).unwrap();
    plan
}

#[track_caller]
fn assert_port_check(code: &str, ports: &str, expected: State) {
    assert_eq!(state(&with_ports(ports), code), Some(expected), "{code}: {ports}");
}

#[test]
fn each_role_needs_two_ports() {
    // Only the administrator knows whether the ports connect to different switches.
    assert_port_check("P1", "2 x 25 Gbit/s switch-embedded", NotTold);
    assert_port_check("P1", "1 x 25 Gbit/s", Missing);
    // No port has the migration role.
    assert_port_check("P1", "management, heartbeat, guests: 2 x 10 Gbit/s", Missing);
    // Heartbeats fail over between networks by themselves. Without a NIC team, each VM depends on a
    // single port.
    let other_ports = "management, migration: 2";
    assert_port_check(
        "P1",
        &format!("{other_ports}; heartbeat: 1; heartbeat: 1; guests: 2 lbfo"),
        NotTold,
    );
    assert_port_check("P1", &format!("{other_ports}; heartbeat: 2; guests: 2 none"), Missing);
    assert_port_check("P1", &format!("{other_ports}; heartbeat: 1; guests: 2"), Missing);
}

/// Storage Spaces Direct does not support MPIO, but a guest that attaches an iSCSI LUN still needs
/// it.
#[test]
fn external_storage_needs_two_paths() {
    let mut plan = three_hosts();
    assert_eq!(state(&plan, "P3"), Some(NotTold));
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    assert_eq!(state(&plan, "P3"), None);
    plan.services.push(Service { shared_disk: Some(SharedDisk::Iscsi), ..Service::default() });
    assert_eq!(state(&plan, "P3"), Some(NotTold));
}

#[test]
fn heavy_traffic_must_be_separated() {
    assert_port_check("P2", "", NotTold);
    assert_port_check("P2", "2 x 25 Gbit/s", NotTold);
    assert_port_check("P2", "management, heartbeat: 2; migration: 2; guests: 2", Met);
    assert_port_check("P2", "management, heartbeat: 2; migration, guests: 2", NotTold);
}

#[test]
fn migration_speed_comes_from_migration_ports() {
    assert_port_check("P4", "migration: 2 x 0.1 Gbit/s", Missing);
    assert_port_check("P4", "migration: 2 x 1 Gbit/s", Met);
    assert_port_check("P4", "migration: 2", NotTold);
    let speed = |ports: &str| EffectiveNetwork::from_plan(&with_ports(ports)).link_speed.value;
    assert_eq!(speed("migration: 2 x 40 Gbit/s"), BitRate::from_gigabits(40));
    assert_eq!(speed("guests: 2 x 40 Gbit/s"), speed(""));
}

#[test]
fn hyperconverged_hosts_need_two_fast_ports() {
    let state_with = |hosts: usize, ports: &str, change: fn(&mut Plan)| {
        let mut plan = simple_plan(&vec![64; hosts], &[(8, 0)]);
        plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
        plan.network.ports = read(ports).unwrap();
        change(&mut plan);
        state(&plan, "P5")
    };
    let state_for = |hosts, ports| state_with(hosts, ports, |_| {});
    assert_eq!(state_for(3, "storage: 2 x 10 Gbit/s"), Some(Met));
    assert_eq!(state_for(3, "storage: 1 x 25 Gbit/s"), Some(Missing));
    assert_eq!(state_for(3, "storage: 2"), Some(NotTold));
    assert_eq!(state_for(4, "storage: 2 x 10 Gbit/s rdma"), Some(Missing));
    assert_eq!(state_for(4, "storage: 2 x 25 Gbit/s rdma"), Some(Met));
    assert_eq!(state_for(4, "storage: 2 x 25 Gbit/s"), Some(NotTold));
    // A host in maintenance still counts as a storage node.
    let in_maintenance = |plan: &mut Plan| plan.hosts[3].state = HostState::Maintenance;
    assert_eq!(state_with(4, "storage: 2 x 10 Gbit/s rdma", in_maintenance), Some(Missing));
    let with_link_speed = |plan: &mut Plan| {
        plan.network.link_speed = Some(BitRate::from_gigabits(25));
        plan.network.transport = Some(Transport::Tcp);
    };
    assert_eq!(state_with(3, "", with_link_speed), Some(NotTold));
    assert_eq!(
        state_with(4, "", |plan| {
            plan.network.link_speed = Some(BitRate::from_gigabits(25));
            plan.network.transport = Some(Transport::Tcp);
            plan.network.links = Some(2);
        }),
        Some(Missing)
    );
}

/// Each Gbit/s serves four VMs, and the three hosts run ten VMs each.
#[test]
fn faster_ports_serve_more_vms() {
    let _wording = wording::snapshot!();
    let state_with = |change: fn(&mut Plan)| {
        let mut plan = simple_plan(&[64; 3], &[(1, 0)]);
        plan.vms[0].count = 30;
        plan.vms[0].current_hosts.clear();
        change(&mut plan);
        let problems = headroom_solver::validate::check(&plan).problems;
        let has_warning = problems.iter().any(|problem| problem.code.0 == 2006);
        (state(&plan, "P6"), has_warning)
    };
    let two_slow = state_with(|plan| plan.network.ports = read("guests: 2 x 1 Gbit/s").unwrap());
    assert_eq!(two_slow, (Some(Missing), true));
    let two_fast = state_with(|plan| plan.network.ports = read("guests: 2 x 25 Gbit/s").unwrap());
    assert_eq!(two_fast, (Some(Met), false));
    let at_link_speed = state_with(|plan| {
        plan.network.vm_ports = Some(2);
        plan.network.link_speed = Some(BitRate::from_gigabits(25));
    });
    assert_eq!(at_link_speed, (Some(Met), false));
    // The busiest host counts. It has 14 VMs, although the mean is ten.
    let uneven = state_with(|plan| {
        plan.network.ports = read("guests: 3 x 1 Gbit/s").unwrap();
        let hosts = (0..30).map(|index| format!("h{}", (index % 3) * usize::from(index < 24)));
        plan.vms[0].current_hosts = hosts.collect();
    });
    assert_eq!(uneven.0, Some(Missing));
    let unknown_speed = state_with(|plan| plan.network.vm_ports = Some(2));
    assert_eq!(unknown_speed, (Some(NotTold), true));
    let guest_ports = GuestPorts::from_plan(&with_ports("guests: 3 x 2.5 Gbit/s")).unwrap();
    assert_eq!(guest_ports.vms, 30);
    wording::check(&guest_ports.capacity_text(), &["30", "7.5 Gbit/s"]);
    // Port speeds add up. With a third port of unknown speed, all three count at the slowest speed.
    let mut mixed_speeds = with_ports("guests: 1 x 1 Gbit/s; guests: 1 x 10 Gbit/s");
    assert_eq!(GuestPorts::from_plan(&mixed_speeds).unwrap().vms, 44);
    mixed_speeds.network.vm_ports = Some(3);
    assert_eq!(GuestPorts::from_plan(&mixed_speeds).unwrap().vms, 12);
}

#[test]
fn teaming_mode_must_be_supported() {
    let state_on = |platform, ports: &str| {
        let mut plan = with_ports(ports);
        plan.platform = platform;
        state(&plan, "P10")
    };
    let (v2012_r2, v2008_r2, v2022) =
        (PlatformId::HyperV2012R2, PlatformId::HyperV2008R2, PlatformId::HyperV2022);
    assert_eq!(state_on(v2012_r2, "guests: 2 lbfo"), Some(Met));
    assert_eq!(state_on(v2022, "guests: 2 lbfo"), Some(Missing));
    assert_eq!(state_on(v2022, "management: 2 lbfo"), Some(Met));
    assert_eq!(state_on(v2022, "migration: 2 lbfo rdma"), Some(Missing));
    assert_eq!(state_on(v2012_r2, "guests: 2 lbfo sr-iov"), Some(Missing));
    assert_eq!(state_on(v2008_r2, "guests: 2 lbfo"), Some(Missing));
    assert_eq!(state_on(v2012_r2, "2 switch-embedded"), Some(Missing));
    assert_eq!(state_on(v2022, "8 switch-embedded"), Some(Met));
    assert_eq!(state_on(v2022, "9 switch-embedded"), Some(Missing));
    assert_eq!(state_on(v2022, "guests: 2"), Some(NotTold));
    assert_eq!(state_on(PlatformId::Proxmox, "guests: 2 bond"), None);
}

#[test]
fn sr_iov_guests_need_two_ports() {
    assert_port_check("P9", "guests: 1 sr-iov", Missing);
    assert_port_check("P9", "guests: 2 sr-iov", NotTold);
    assert_port_check("P9", "guests: 1", NotTold);
}

#[test]
fn asynchronous_replication_needs_no_storage_network() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0)]);
    plan.storage.kind = Some(StorageKind::Replicated);
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    assert_eq!(state(&plan, "P5"), None);
    plan.network.ports = read("2 x 1 Gbit/s").unwrap();
    plan.network.ports[0].roles =
        vec![PortRole::Management, PortRole::Heartbeat, PortRole::Migration, PortRole::Guests];
    assert_eq!(state(&plan, "P1"), Some(NotTold));
    // An additional synchronous pool does need a storage network.
    plan.pools.push(headroom_model::model::Pool {
        name: "mirrored".to_owned(),
        kind: Some(StorageKind::StorageSpacesDirect),
        ..Default::default()
    });
    assert_eq!(state(&plan, "P1"), Some(Missing));
    assert_eq!(state(&plan, "P5"), Some(Missing));
}
