//! Checks that an edit and a proposed change give the same plan in either order.

use headroom_model::edit::move_member;
use headroom_model::model::{ImportNote, Priority};
use headroom_model::units::Memory;
use test_support::proposal::{cluster, enlarged};

use super::*;

fn changed(plan: &Plan, change: impl Fn(&mut Plan)) -> Plan {
    let mut plan = plan.clone();
    change(&mut plan);
    plan
}

/// A typed cluster, and the same with a host for each VM.
fn typed_placement() -> (Plan, Plan) {
    let mut plan = empty_plan();
    for (name, gib) in [("host01", 128), ("host03", 192)] {
        plan.hosts.push(HostGroup { count: 2, ..HostGroup::new(name, Memory::from_gib(gib), 16) });
    }
    plan.vms.push(VmGroup { count: 3, ..VmGroup::new("vm-8g-01", Memory::from_gib(8), 2) });
    let hosts = ["host01", "host03", "host04"].map(str::to_owned);
    let placed = changed(&plan, |plan| move_to(&mut plan.vms[0], &hosts));
    (plan, placed)
}

#[test]
fn independent_edits_and_changes_commute() {
    let changes: [fn(&mut Plan); 6] = [
        |plan| move_member(&mut plan.vms[0], 2, &plan.hosts[1].name),
        |plan| plan.vms[0].priority = Priority::High,
        |plan| plan.hosts[1].memory = Memory::from_gib(3072),
        |plan| plan.hosts.push(HostGroup::new("spare", Memory::from_gib(64), 8)),
        |plan| plan.policy.ha_enabled = Some(true),
        |plan| plan.import_notes.push(ImportNote::default()),
    ];
    let edits: [fn(&mut Plan); 9] = [
        |plan| plan.network.links = Some(2),
        |plan| plan.policy.tolerate = Some(2),
        |plan| plan.platform = PlatformId::XcpNg,
        |plan| plan.hosts[1].cores = 48,
        |plan| drop(plan.hosts.remove(2)),
        |plan| plan.vms[0].vcpus = 6,
        |plan| plan.vms[0].name = "shop1".to_owned(),
        |plan| plan.vms.push(VmGroup::new("app3", Memory::from_gib(2), 1)),
        |plan| {
            let names = [(plan.hosts[1].name.clone(), "renamed".to_owned())];
            references::rename_hosts(plan, &names.into_iter().collect());
        },
    ];
    let before = cluster();
    for change in changes {
        for edit in edits {
            let (after, edited) = (changed(&before, change), changed(&before, edit));
            assert_eq!(rebase(&before, &after, &edited), Ok(changed(&edited, change)));
        }
    }
}

#[test]
fn a_placement_follows_the_rows_of_the_form() {
    let (before, after) = typed_placement();
    let edited = changed(&before, |plan| {
        (plan.hosts[0].count, plan.hosts[1].name) = (3, "host04".to_owned());
        plan.vms[0] = VmGroup { count: 4, ..VmGroup::new("vm-12g-01", Memory::from_gib(12), 2) };
    });
    let hosts = ["host01", "host04", "host05", ""].map(str::to_owned);
    let expected = changed(&edited, |plan| move_to(&mut plan.vms[0], &hosts));
    assert_eq!(rebase(&before, &after, &edited), Ok(expected));
}

#[test]
fn a_move_needs_its_host_and_its_vm() {
    let (before, after) = typed_placement();
    let smaller = changed(&before, |plan| plan.hosts[1].count = 1);
    assert_eq!(rebase(&before, &after, &smaller), Err(RebaseError::MissingHost("host04".into())));

    let after = Plan { hosts: cluster().hosts, ..enlarged() };
    let other_vm = VmGroup { count: 4, ..VmGroup::new("mail1", Memory::from_gib(4), 1) };
    let replaced = Plan { vms: vec![other_vm], ..cluster() };
    assert_eq!(rebase(&cluster(), &after, &replaced), Err(RebaseError::NoEffect));
}

#[test]
fn a_later_edit_of_the_same_field_wins() {
    let after = changed(&enlarged(), |plan| plan.network.links = Some(2));
    let edit = |plan: &mut Plan| plan.network.links = Some(4);
    let edited = changed(&cluster(), edit);
    assert_eq!(rebase(&cluster(), &after, &edited), Ok(changed(&after, edit)));
}

#[test]
fn a_move_never_passes_to_a_namesake() {
    let vms = [4, 8].map(|gib| VmGroup::new("twin", Memory::from_gib(gib), 1)).into();
    let before = Plan { vms, ..cluster() };
    let after = changed(&before, |plan| move_member(&mut plan.vms[0], 0, &plan.hosts[1].name));
    let edited = changed(&before, |plan| drop(plan.vms.remove(0)));
    assert_eq!(rebase(&before, &after, &edited), Err(RebaseError::Incompatible));
}
