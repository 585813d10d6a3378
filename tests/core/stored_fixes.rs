//! The plan that is stored after a fix has its work and its acceptances, and leaves each unknown open.

use headroom::analyze;
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_assess::assess::checks::CheckState;
use headroom_document::document;
use headroom_model::model::{
    CheckKind, FailureUnit, HostGroup, ImportNote, Plan, PlatformId, StorageKind, VmGroup,
};
use headroom_model::units::Memory;
use headroom_output::export::for_fix;
use headroom_text::report::brief::{AdviceName, Brief};
use test_support::clusters::{doubtful_plan, reassess, seeds};

/// The checks that the unknowns of an action settle.
fn assumed_checks(action: &Action) -> Vec<CheckKind> {
    let check = |fix: &Fix| match fix {
        Fix::SupplyInput(check) | Fix::Inspect { check, .. } => Some(*check),
        Fix::MeasureCpu => Some(CheckKind::Cpu),
        _ => None,
    };
    action.fixes().filter_map(check).collect()
}

fn last_line(plan: &Plan) -> String {
    let reopened = document::decode(&document::encode(plan)).unwrap();
    Brief::new(analyze(&reopened).overview().unwrap(), AdviceName::Section).assumptions.text()
}

#[test]
fn a_check_that_only_an_unknown_settled_stays_unconfirmed() {
    let (mut open, mut refused) = (0, 0);
    for seed in seeds(&[0, 1, 2, 3, 4, 5], 100) {
        let plan = doubtful_plan(seed);
        let analysis = analyze(&plan);
        for action in &analysis.next_actions(&mut |_| {}).unwrap().actions {
            let Some(file) = for_fix(&plan, action, "plan", analysis.effort()) else {
                assert_eq!(assumed_checks(action).len(), action.parts.len(), "seed {seed}");
                refused += 1;
                continue;
            };
            let stored = document::decode(&file.text).unwrap();
            assert_eq!(stored.policy.vcpu_target, plan.policy.vcpu_target, "seed {seed}");
            assert_eq!(stored.import_notes, plan.import_notes, "seed {seed}");
            if !action.has_unknowns() {
                assert_eq!(file.text, document::encode(&action.then.plan), "seed {seed}");
            }
            for check in assumed_checks(action) {
                assert_eq!(reassess(&stored).state(check), CheckState::Unconfirmed, "seed {seed}");
                open += 1;
            }
        }
    }
    println!("{open} checks stay open, and {refused} fixes have no plan");
    assert!(open > 0 && refused > 0);
}

#[test]
fn a_plan_from_all_changes_names_what_they_assume() {
    let mut named = 0;
    for seed in 0..12 {
        let plan = doubtful_plan(seed);
        let analysis = analyze(&plan);
        for action in analysis.next_actions(&mut |_| {}).unwrap().actions.iter().take(1) {
            let line = last_line(&analysis.what_if(&action.changes(), &[]).unwrap().plan);
            for check in assumed_checks(action) {
                let phrase = match check {
                    CheckKind::Cpu => "enough CPU",
                    CheckKind::Inventory => "a complete inventory",
                    CheckKind::Rules => "no further placement rules",
                    _ => "no problem",
                };
                assert!(line.contains(phrase) && !last_line(&plan).contains(phrase), "{line}");
                named += 1;
            }
        }
    }
    assert!(named >= 8, "{named}");
}

#[test]
fn a_plan_from_all_changes_names_the_storage_that_they_assume() {
    let mut cluster = Plan::empty("", PlatformId::HyperV2022);
    for site in ["a", "b", "c"] {
        let hosts = HostGroup::new(site, Memory::from_gib(256), 32);
        cluster.hosts.push(HostGroup { count: 2, site: Some(site.into()), ..hosts });
    }
    cluster.vms.push(VmGroup { count: 6, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
    let (mut stretched, mut mirrored) = (cluster.clone(), cluster);
    stretched.policy.failure_unit = Some(FailureUnit::Site);
    mirrored.hosts.iter_mut().for_each(|host| host.site = None);
    mirrored.storage.kind = Some(StorageKind::StorageSpacesDirect);
    mirrored.policy.tolerate = Some(2);
    mirrored.import_notes.push(ImportNote::read(CheckKind::Inventory));

    for (plan, phrase) in [(stretched, "the loss of a site"), (mirrored, "default data protection")]
    {
        let analysis = analyze(&plan);
        let action = &analysis.next_actions(&mut |_| {}).unwrap().actions[0];
        assert!(action.stored_plan(&plan).is_none(), "{phrase}");
        let changed = analysis.what_if(&action.changes(), &[]).unwrap().plan;
        assert!(reassess(&changed).status.recovers(), "{phrase}");
        assert!(last_line(&changed).contains(phrase), "{}", last_line(&changed));
    }
}
