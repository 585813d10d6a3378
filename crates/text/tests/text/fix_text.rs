//! A fix is a title and steps in a safe order, and a headline names its cause.

use headroom::analyze;
use headroom_analysis::what_if::Change;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::code;
use headroom_model::model::{
    AccessKind, CheckKind, ImportNote, NoteResult, Plan, PlatformId, PlatformVersion,
};
use headroom_text::report::advice::{FixText, condition};
use headroom_text::report::brief::{AdviceName, Brief};
use headroom_text::report::what_if::instructions::remedy_instructions;
use test_support::simple::simple_plan;

/// Two vSphere hosts of 128 GiB with VMs of 8 GiB. Each rule separates two of the first VMs.
fn with_pairs(vms: usize, rules: &[&str]) -> Plan {
    let vms = Vec::from_iter((0..vms).map(|vm| (8, vm % 2)));
    let mut plan = Plan { platform: PlatformId::Vsphere8, ..simple_plan(&[128; 2], &vms) };
    plan.policy.anti_affinity_is_hard = Some(true);
    for (pair, rule) in plan.vms.chunks_mut(2).zip(rules) {
        pair.iter_mut().for_each(|vm| vm.anti_affinity = Some((*rule).to_owned()));
    }
    plan
}

fn brief(plan: &Plan) -> Brief {
    Brief::new(analyze(plan).overview().unwrap(), AdviceName::Option)
}

fn first_fix(plan: &Plan) -> FixText {
    FixText::new(&analyze(plan).next_actions(&mut |_| {}).unwrap().actions[0])
}

fn second_headroom(plan: &Plan) -> u32 {
    analyze(plan).overview().unwrap().second_plan().unwrap().overview().headroom().unwrap().vms
}

#[test]
fn a_vm_that_stays_down_is_a_condition_and_keeps_ha() {
    let text = first_fix(&with_pairs(6, &["dc"]));
    assert_eq!(text.steps, []);
    assert_eq!(
        text.paragraph(),
        "Accept that v0 or v1 stays down until its host returns. Leave HA on."
    );
}

#[test]
fn rules_get_their_answers_however_few_other_vms_run() {
    for vms in [4, 5, 10] {
        let plan = with_pairs(vms, &["dc", "sql"]);
        assert_eq!(analyze(&plan).overview().unwrap().status(), SummaryStatus::NotSafe);
        assert!(brief(&plan).headline.text().starts_with("The rules “dc” and “sql” each separate"));
        // One VM of each pair stays down.
        assert_eq!(second_headroom(&plan) as usize, 128 / 8 - (vms - 2), "{vms} VMs");
    }
}

#[test]
fn a_pair_does_not_excuse_other_vms_without_ha() {
    let mut plan = with_pairs(3, &["dc"]);
    plan.vms.iter_mut().for_each(|vm| vm.highly_available = false);
    assert_eq!(analyze(&plan).overview().unwrap().status(), SummaryStatus::NotSafe);
}

#[test]
fn a_pair_keeps_its_local_disks_if_shared_ones_gain_nothing() {
    for local_vms in [2, 3] {
        let mut plan = with_pairs(6, &["firewall"]);
        for vm in &mut plan.vms[..local_vms] {
            vm.limit_access(AccessKind::Datastore, "local", vm.current_hosts.clone());
            vm.bind_by_access();
        }
        plan.import_notes.push(ImportNote {
            code: Some(code::LOCAL_STORAGE.into()),
            vms: plan.vms[..local_vms].iter().map(|vm| vm.name.clone()).collect(),
            ..ImportNote::new(CheckKind::Storage, NoteResult::Failed, "Local disks.")
        });
        let text = first_fix(&plan);
        assert_eq!(text.steps.len(), local_vms - 2, "{text:?}");
        assert!(text.steps.iter().all(|step| step.instruction.contains("disks of v2 from")));
        assert_eq!(second_headroom(&plan), 128 / 8 - 5);
    }
}

#[test]
fn the_headline_names_the_rule_although_the_fix_has_steps() {
    let mut plan = with_pairs(6, &["dc"]);
    plan.vms[2].host_bound = true;
    plan.vms[2].storage_hosts = vec!["h0".to_owned()];
    let brief = brief(&plan);
    assert!(
        brief.headline.text().ends_with("because of the anti-affinity rule “dc”."),
        "{brief:?}"
    );
    assert!(brief.concerns.iter().all(|(_, text)| !text.contains("“dc”")), "{brief:?}");
}

#[test]
fn the_headline_names_a_vm_that_fits_on_no_host() {
    let plan = simple_plan(&[256; 4], &[(8, 0), (260, 0), (8, 1), (8, 2)]);
    assert_eq!(brief(&plan).headline.text(), "v1 (260 GiB) fits on no host.");
    assert!(brief(&plan).next_step.unwrap().text.contains("whether v1 can be smaller"));
}

#[test]
fn a_witness_comes_before_ha_and_the_balancer_stops_before_the_moves() {
    let mut plan = Plan { platform: PlatformId::Proxmox, ..with_pairs(4, &[]) };
    plan.policy.ha_enabled = Some(false);
    assert_eq!(first_fix(&plan).title, "Add a witness and enable HA");

    let mut plan = simple_plan(&[64; 3], &[(44, 0), (24, 1), (24, 2)]);
    plan.policy.auto_balance = Some(true);
    let lines = first_fix(&plan).lines();
    assert!(lines[0].starts_with("Step 1: Turn off VM load balancing"), "{lines:?}");
    assert!(lines[1].starts_with("Step 2: Move v"), "{lines:?}");
}

#[test]
fn a_rule_keeps_drs_from_undoing_the_moves() {
    let vms = [(40, 0), (40, 0), (8, 1)];
    let mut plan = Plan { platform: PlatformId::Vsphere8, ..simple_plan(&[64; 4], &vms) };
    plan.policy.after_failure = Some(headroom_model::model::AfterFailure::Rearrange);
    plan.policy.ha_enabled = Some(false);
    let lines = first_fix(&plan).lines();
    assert!(lines[0].starts_with("Step 1: Enable HA"), "{lines:?}");
    assert!(lines[1].starts_with("Step 2: Add a “should run on” VM-Host rule"), "{lines:?}");
    assert!(lines[2].starts_with("Step 3: Move v"), "{lines:?}");
}

#[test]
fn a_mode_that_needs_a_version_names_it() {
    let vms = [(32, 2), (16, 0), (48, 1), (32, 0), (8, 2), (16, 2), (48, 0)];
    let mut plan = Plan { platform: PlatformId::Proxmox, ..simple_plan(&[126; 3], &vms) };
    for vm in [1, 5, 6] {
        plan.vms[vm].highly_available = false;
    }
    let conditions_of_dynamic = |plan: &Plan| {
        let analysis = analyze(plan);
        let actions = analysis.next_actions(&mut |_| {}).unwrap().actions.iter();
        let dynamic = actions.filter(|action| FixText::new(action).paragraph().contains("dynamic"));
        Vec::from_iter(dynamic.map(|action| action.condition().as_ref().map(condition::clause)))
    };
    let clause = "if the cluster has pve-ha-manager 5.2.0 or later".to_owned();
    assert_eq!(conditions_of_dynamic(&plan), [Some(clause)]);
    for version in ["proxmox-ve-8", "proxmox-ve-9.2"] {
        plan.platform_version = PlatformVersion::from_key(version);
        assert_eq!(conditions_of_dynamic(&plan), []);
    }
}

#[test]
fn the_setting_that_protects_new_vms_comes_before_them() {
    let remedy = |hosts: &[u64], vms: &[(u64, usize)], count| {
        let plan = Plan { platform: PlatformId::Proxmox, ..simple_plan(hosts, vms) };
        let change = Change::AddVms { count, memory_mib: 8192, vcpus: 1, gpus: None };
        let result = analyze(&plan).what_if(&[change], &[]).unwrap();
        remedy_instructions(&result)
            .map(|steps| Vec::from_iter(steps.iter().map(|step| step.text())))
    };
    let vms = [(16, 0), (8, 1), (48, 2), (8, 0), (48, 1), (48, 2)];
    let [before, after] = remedy(&[192, 128, 128], &vms, 8);
    assert!(before[0].starts_with("Set the HA scheduler mode to static") && after.is_empty());

    // Restart preferences need the VMs that they are for.
    let [before, after] = remedy(&[128; 3], &[(64, 0), (8, 1), (8, 1), (8, 2), (8, 2)], 16);
    assert!(before.is_empty() && after[0].starts_with("Set a preferred failover host"));
    assert!(!after[0].contains("headroom export"));
}
