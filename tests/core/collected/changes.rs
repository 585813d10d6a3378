//! A what-if gives the same status as collecting the changed cluster.

use headroom_analysis::what_if::{Change, WhatIf, what_if};
use headroom_model::settings::Effort;
use test_support::clusters::{reassess, seeds};
use test_support::oracle::Random;

use super::site::{Collector, Host, Site};

pub const COLLECTORS: [Collector; 7] = [
    Collector::HyperV,
    Collector::PowerCli,
    Collector::Govc,
    Collector::Proxmox,
    Collector::Xapi,
    Collector::Pacemaker,
    Collector::KubeVirt,
];

pub fn random_site(random: &mut Random) -> Site {
    let hosts = 3 + random.below(3);
    let mut site = Site::new(hosts, hosts + random.below(2 * hosts));
    site.is_hyperconverged = random.chance(30);
    if !site.is_hyperconverged && random.chance(30) {
        site.max_disks = site.vms.len() as u64 + random.below(3);
    }
    for host in &mut site.hosts {
        host.has_rare = host.name == "h1" || random.chance(50);
    }
    for vm in &mut site.vms {
        vm.gib = [4, 8, 16, 32, 40][random.below(5) as usize];
    }
    match random.below(5) {
        0 => site.vms[0].datastore = "rare",
        1 => site.vms[0].network = "rare",
        2 => site.vms[0].has_local_image = true,
        _ => {}
    }
    site
}

/// Makes a change to the cluster, except for the hosts of its VMs.
fn change(site: &mut Site, random: &mut Random) -> Change {
    let position = random.below(site.hosts.len() as u64) as usize;
    let host = site.hosts[position].name.clone();
    match random.below(7) {
        0 => Change::RemoveVm { vm: site.vms.remove(0).name },
        1 => {
            site.vms[1].gib = 48;
            Change::ResizeVm { vm: site.vms[1].name.clone(), memory_mib: 48 << 10, vcpus: 2 }
        }
        2 => {
            site.add_vm("new-vm1", 16, "");
            Change::AddVms { count: 1, memory_mib: 16 << 10, vcpus: 2, gpus: None }
        }
        3 => {
            site.hosts[position].gib = 192;
            Change::ResizeHost { host, memory_mib: 192 << 10, cores: 32 }
        }
        4 => {
            let has_rare = site.hosts.iter().all(|host| host.has_rare);
            site.hosts.push(Host {
                name: "new-host".into(),
                gib: 128,
                has_rare,
                ..Host::default()
            });
            Change::AddHosts { count: 1, memory_mib: 128 << 10, cores: 32, gpus: None }
        }
        5 => {
            site.hosts[position].is_drained = true;
            Change::Drain { host }
        }
        _ => {
            site.hosts.remove(position);
            Change::Retire { host }
        }
    }
}

fn follow_steps(site: &mut Site, result: &WhatIf) {
    for vm in &mut site.vms {
        let moved = result.plan.vms.iter().find(|moved| moved.name == vm.name).unwrap();
        // A move starts with ejecting the image.
        vm.has_local_image &= vm.host == moved.current_hosts[0];
        vm.host.clone_from(&moved.current_hosts[0]);
    }
}

#[test]
fn a_what_if_has_the_status_of_the_collected_result() {
    let mut faults = Vec::new();
    for collector in COLLECTORS {
        let mut compared = 0;
        for seed in seeds(&[], 60) {
            let random = &mut Random::new(seed);
            let mut site = random_site(random);
            let (plan, changes) = (site.collect(collector), [change(&mut site, random)]);
            let result = what_if(&plan, &changes, Effort::thorough(&plan)).unwrap();
            if !result.is_possible() || !result.shut_down.is_empty() {
                continue;
            }
            follow_steps(&mut site, &result);
            let (predicted, collected) =
                (result.after.summary(), reassess(&site.collect(collector)));
            compared += 1;
            if predicted.status != collected.status {
                faults.push(format!(
                    "{collector:?}, seed {seed}, {changes:?}: {} {}",
                    predicted.headline, collected.headline
                ));
            }
        }
        let minimum = if test_support::oracle::is_full() { 30 } else { 4 };
        assert!(compared >= minimum, "{collector:?}: {compared}");
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
