//! A plan and a proposed change to it.

use headroom_analysis::advice::change::with_hosts;
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::units::Memory;

/// Three hosts of almost 2 TiB, with four VMs on the first.
pub fn cluster() -> Plan {
    let mut plan = Plan::empty("Secret", PlatformId::Proxmox);
    for name in ["pve1.example.org", "pve2.example.org", "pve3.example.org"] {
        let host = HostGroup::new(name, Memory::from_gib(2047), 64);
        plan.hosts.push(host);
    }
    plan.vms.push(VmGroup {
        count: 4,
        current_hosts: vec!["pve1.example.org".to_owned()],
        ..VmGroup::new("app1", Memory::from_gib(64), 4)
    });
    plan
}

/// The same cluster with a fourth host, to which the last two VMs move.
pub fn enlarged() -> Plan {
    let current = cluster();
    let mut plan = with_hosts(&current, &current.hosts[0], 1);
    let hosts = ["pve1.example.org", "pve1.example.org", "new-host", "new-host"];
    plan.vms[0].current_hosts = hosts.map(str::to_owned).to_vec();
    plan
}
