//! Updates that lack a host, from an input that guesses the reserves.

use headroom_model::model::{HostGroup, Plan, PlatformId};
use headroom_model::units::Memory;
use headroom_model::update::{Guess, Stated, update};

fn export(hosts: &[&str]) -> (Plan, Stated) {
    let (mut plan, mut stated) = (Plan::empty("", PlatformId::Proxmox), Stated::default());
    stated.has_hosts = true;
    for name in hosts {
        plan.hosts.push(HostGroup::new(name, Memory::from_gib(256), 32));
        let (host, amount) = (name.to_string(), Memory::from_gib(18));
        stated.guess(&mut plan, Guess::Reserve { host, amount, read: Memory::ZERO });
    }
    (plan, stated)
}

#[test]
fn a_guess_does_not_restore_a_larger_entered_reserve() {
    let (mut plan, _) = export(&["a", "b", "c"]);
    let (input, stated) = export(&["a", "b"]);
    assert_eq!(update(&plan, &input, &stated).suspect_removal(), None);
    plan.hosts[2].reserve = Some(Memory::from_gib(48));
    assert!(update(&plan, &input, &stated).suspect_removal().unwrap().contains("48 GiB"));
}
