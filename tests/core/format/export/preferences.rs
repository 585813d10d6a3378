//! Runs the scripts that install restart preferences, with the real Pacemaker tools and with mocks
//! of the other platforms' tools.

use std::collections::BTreeMap;

use headroom_analysis::analysis::Analysis;
use headroom_assess::scheduler::RestartState;
use headroom_import::detect_and_open_text;
use headroom_model::model::{HostGroup, Plan, PlatformId, Scheduler, VmGroup, VmOverhead};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::export::{explain_missing, exported};
use serde_json::json;
use test_support::pacemaker::{Mix, cib, crm_simulate, random_plan};
use test_support::wording;

use super::lab::{Lab, export_text};
use super::powershell::{Cases, Expect::Prints, Expect::Stopped, done};

const EXPORT_KIND: &str = "restart-preferences";

/// If `h2` fails, `db` fits only on `h1`, where a simple scheduler first puts `app`.
fn order_sensitive_plan(platform: PlatformId, scheduler: Scheduler) -> Plan {
    let mut plan = Plan::empty("Small first", platform);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.scheduler = Some(scheduler);
    for name in ["h1", "h2", "h3"] {
        let mut host = HostGroup::new(name, Memory::from_gib(64), 16);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
    }
    for (name, gib, host) in
        [("web", 8, "h1"), ("app", 16, "h2"), ("db", 48, "h2"), ("mail", 24, "h3")]
    {
        let mut vm = VmGroup::new(name, Memory::from_gib(gib), 2);
        vm.current_hosts = vec![host.to_owned()];
        plan.vms.push(vm);
    }
    plan
}

/// Gives each VM the id of its resource in [`cib`].
fn with_resource_ids(mut plan: Plan) -> Plan {
    for vm in &mut plan.vms {
        vm.ids = vec![vm.name.clone()];
    }
    plan
}

fn import(inventory: &str) -> Plan {
    detect_and_open_text(inventory, None).unwrap().plan
}

fn restart_check(plan: &Plan) -> RestartState {
    let assessment = test_support::full::assess_fully(plan, Effort::INTERACTIVE).assessment;
    assessment.unwrap().restart.state
}

/// Whether `crm_simulate` runs every VM and overcommits no host after each single failure.
fn recovers(plan: &Plan, cib: &str) -> bool {
    plan.hosts.iter().all(|failed| {
        let hosts = crm_simulate(cib, &[&failed.name]).unwrap();
        let mut used: BTreeMap<Option<&str>, u64> = BTreeMap::new();
        for vm in &plan.vms {
            *used.entry(hosts[&vm.name].as_deref()).or_default() += vm.memory.assigned().kib();
        }
        used.into_iter().all(|(name, kib)| {
            let host = plan.hosts.iter().find(|host| Some(host.name.as_str()) == name);
            host.is_some_and(|host| host.name != failed.name && kib <= host.memory.kib())
        })
    })
}

#[test]
fn pacemaker_preferences_can_be_installed_twice_and_undone() {
    let _wording = wording::snapshot!();
    let plan = with_resource_ids(order_sensitive_plan(
        PlatformId::KvmPacemaker,
        Scheduler::PacemakerBalanced,
    ));
    let text = export_text(&plan, EXPORT_KIND);
    wording::record(text.split("# The rest").next().unwrap());
    // The lowest stickiness must suffice. The administrator has a constraint, and a stale one remains.
    let before = cib(&plan).replace(r#"value="100""#, r#"value="1""#).replace(
        "<constraints>",
        r#"<constraints><rsc_location id="own" rsc="mail" node="h3" score="5"/>
<rsc_location id="headroom-restart-web" rsc="web" node="h3" score="1"/>"#,
    );
    let Some(lab) = Lab::with_pacemaker(|_| before.clone()) else {
        return;
    };
    assert!(!recovers(&plan, &before));
    lab.run(&text, "--dry-run").assert_done(&[]);
    assert_eq!(lab.read("cib.xml"), before);
    lab.run(&text, "").assert_done(&[]);
    lab.run(&text, "").assert_done(&[]);
    let after = lab.read("cib.xml");
    assert_eq!(after.matches("headroom-restart-").count(), 1, "{after}");
    assert!(recovers(&plan, &after));
    assert_eq!(crm_simulate(&after, &[]), crm_simulate(&before, &[]));

    // A new import confirms the fix. Its script adds no preference, and keeps the installed one.
    let reimported = import(&after);
    assert_eq!(restart_check(&import(&before)), RestartState::Fail);
    assert_eq!(restart_check(&reimported), RestartState::Pass);
    let second_script = export_text(&reimported, EXPORT_KIND);
    assert!(!second_script.contains("\n  prefer '"));
    lab.run(&second_script, "").assert_done(&[]);
    assert_eq!(lab.read("cib.xml").matches("headroom-restart-").count(), 1);

    lab.run(&text, "--undo").assert_done(&[]);
    let undone = lab.read("cib.xml");
    assert!(undone.contains(r#"id="own""#) && !undone.contains("headroom-"));

    let without_stickiness = cib(&plan).replace(r#"value="100""#, r#"value="0""#);
    lab.write("cib.xml", &without_stickiness);
    lab.run(&text, "").assert_stopped("resource-stickiness", 0);
    assert_eq!(lab.read("cib.xml"), without_stickiness);
}

#[test]
fn preferences_cover_every_strategy_if_the_plan_specifies_none() {
    let balanced = with_resource_ids(order_sensitive_plan(
        PlatformId::KvmPacemaker,
        Scheduler::PacemakerBalanced,
    ));
    let mut unknown = balanced.clone();
    unknown.policy.scheduler = None;
    let Some(lab) = Lab::with_pacemaker(|_| cib(&balanced)) else {
        return;
    };
    lab.run(&export_text(&unknown, EXPORT_KIND), "").assert_done(&[]);
    for strategy in ["default", "balanced"] {
        assert!(recovers(&balanced, &lab.read("cib.xml").replace("balanced", strategy)));
    }
}

/// The results of `crm_simulate` for a sample of clusters.
#[derive(Debug, Default)]
struct Tally {
    clusters: u32,
    with_preferences: u32,
    preferences: usize,
    /// Clusters that recover from every single failure after the script ran.
    recovered: u32,
    /// The seeds of clusters that do not recover although their script has no warning.
    unwarned: Vec<u64>,
}

/// Runs the scripts of random clusters whose capacity check passes, with each strategy in turn.
fn run_random_clusters(clusters: u32, mix: Mix) -> Option<Tally> {
    use Scheduler::*;
    let strategies = [PacemakerDefault, PacemakerBalanced, PacemakerUtilization, PacemakerMinimal];
    let (lab, mut tally) = (Lab::with_pacemaker(|_| String::new())?, Tally::default());
    for seed in 0.. {
        if tally.clusters == clusters {
            break;
        }
        let mut plan = with_resource_ids(random_plan(seed, mix));
        plan.policy.scheduler = Some(strategies[tally.clusters as usize % 4]);
        let assessment = test_support::full::assess_fully(&plan, Effort::INTERACTIVE).assessment;
        if assessment.and_then(|assessment| assessment.tolerated()).unwrap_or(0) == 0 {
            continue;
        }
        let text = export_text(&plan, EXPORT_KIND);
        lab.write("cib.xml", &cib(&plan));
        let outcome = lab.run(&text, "");
        let count = text.matches("\n  prefer '").count();
        tally.clusters += 1;
        tally.with_preferences += u32::from(count > 0);
        tally.preferences += count;
        if outcome.succeeded && recovers(&plan, &lab.read("cib.xml")) {
            tally.recovered += 1;
        } else if !text.contains("\n# Warning: ") {
            println!("seed {seed}: {}", outcome.output);
            tally.unwarned.push(seed);
        }
    }
    Some(tally)
}

/// `HEADROOM_PREFERENCE_CASES` sets the number of clusters, and adds a third as many with rules.
#[test]
fn pacemaker_recovers_random_clusters_with_the_preferences() {
    let cases = std::env::var("HEADROOM_PREFERENCE_CASES").ok();
    let cases: Option<u32> = cases.map(|text| text.parse().unwrap());
    let Some(baseline) = run_random_clusters(cases.unwrap_or(2), Mix::default()) else {
        return;
    };
    println!("without priorities or colocations: {baseline:?}");
    assert!(
        baseline.with_preferences > 0 && baseline.recovered == baseline.clusters,
        "{baseline:?}"
    );
    for (priorities, anti_affinity) in [(true, false), (false, true)] {
        let mix = Mix { priorities, anti_affinity, affinity: anti_affinity, ..Mix::default() };
        let tally = run_random_clusters(cases.unwrap_or(0) / 6, mix).unwrap();
        println!("{mix:?}: {tally:?}");
        assert!(tally.unwarned.is_empty(), "{tally:?}");
    }
}

#[test]
fn proxmox_rules_are_added_once_and_only_headrooms_are_removed() {
    let plan = order_sensitive_plan(PlatformId::Proxmox, Scheduler::ProxmoxStatic);
    let (lab, text) = (Lab::new(), export_text(&plan, EXPORT_KIND));
    let rule = |name: &str, vm: &str| {
        format!(
            "{}\n",
            json!({ "rule": name, "type": "node-affinity", "resources": vm, "nodes": "h1" })
        )
    };
    lab.write("rules", &rule("own", "vm:102,vm:103"));
    lab.run(&text, "").assert_stopped("HA rule own", 0);
    let admin_rule = rule("own", "vm:104");
    lab.write("rules", &admin_rule);
    lab.run(&text, "FAULT=ignore").assert_stopped("not as expected", 1);
    lab.write("rules", &(admin_rule.clone() + &rule("headroom-restart-vm-101", "vm:101")));
    lab.run(&text, "").assert_done(&[
        "ha-manager rules remove headroom-restart-vm-101",
        "ha-manager rules add node-affinity headroom-restart-vm-102 --resources vm:102 --nodes \
         h2:2,h3:1",
    ]);
    lab.run(&text, "").assert_done(&[]);
    lab.run(&text, "--undo").assert_done(&["ha-manager rules remove headroom-restart-vm-102"]);
    assert_eq!(lab.read("rules"), admin_rule);
    let conflicting = rule("headroom-restart-vm-102", "vm:102")
        .replace('}', r#","errors":{"resources":"in use"}}"#);
    lab.write("rules", &(conflicting + &rule("own", "vm:102")));
    lab.run(&text, "--undo").assert_stopped("conflicts", 0);
    lab.write("hosts", "h1 up\nh2 down\nh3 up\n");
    lab.run(&text, "").assert_stopped("would move the guest", 0);
    lab.set_vm("102", "app", "h1 running qemu");
    lab.run(&text, "").assert_stopped("is running on h1", 0);
}

#[test]
fn proxmox_8_gets_groups() {
    let plan = order_sensitive_plan(PlatformId::Proxmox, Scheduler::ProxmoxStatic);
    let (lab, text) = (Lab::new(), export_text(&plan, EXPORT_KIND));
    lab.write("groups", r#"[{"group":"g","nodes":"h2,h1"}]"#);
    lab.run(&text, "").assert_stopped("HA rule g", 0);
    lab.write("groups", "[]");
    lab.run(&text, "").assert_done(&[
        "ha-manager groupadd headroom-restart-vm-102 --nodes h2:2,h3:1",
        "ha-manager set vm:102 --group headroom-restart-vm-102",
    ]);
    lab.run(&text, "").assert_done(&[]);
    lab.run(&text, "--undo").assert_done(&[
        "ha-manager set vm:102 --delete group",
        "ha-manager groupremove headroom-restart-vm-102",
    ]);
}

#[test]
fn a_replicated_guest_gets_a_strict_rule_that_later_scripts_keep() {
    let mut plan = order_sensitive_plan(PlatformId::Proxmox, Scheduler::ProxmoxStatic);
    plan.vms[1].copies_on = vec!["h3".into()];
    let text = export_text(&plan, EXPORT_KIND);
    plan.vms[1].possible_owners = vec!["h2".into(), "h3".into()];
    let lab = Lab::new();
    lab.run(&text, "").assert_done(&["ha-manager rules add node-affinity headroom-restart-vm-102 --resources vm:102 --nodes h2,h3 --strict 1"]);
    lab.run(&text, "").assert_done(&[]);
    lab.run(&export_text(&plan, EXPORT_KIND), "").assert_done(&[]);
    lab.write("groups", "[]");
    lab.run(&text, "").assert_done(&[
        "ha-manager groupadd headroom-restart-vm-102 --nodes h2,h3 --restricted 1",
        "ha-manager set vm:102 --group headroom-restart-vm-102",
    ]);
}

#[test]
fn a_new_proxmox_inventory_confirms_the_fix() {
    let plan = order_sensitive_plan(PlatformId::Proxmox, Scheduler::ProxmoxStatic);
    let nodes = plan.hosts.iter().map(|host| {
        json!({ "id": format!("node/{}", host.name), "type": "node", "node": host.name, "status": "online",
                "maxmem": 66_u64 << 30, "maxcpu": 16 })
    });
    let guests = plan.vms.iter().zip(101..).map(|(vm, id)| {
        json!({ "id": format!("qemu/{id}"), "type": "qemu", "vmid": id, "name": vm.name, "status": "running",
                "node": vm.current_hosts[0], "maxmem": vm.memory.assigned().kib() << 10, "maxcpu": 2,
                "hastate": "started" })
    });
    let (lab, resources) = (Lab::new(), json!(nodes.chain(guests).collect::<Vec<_>>()));
    let managed: Vec<_> = (101..105).map(|id| json!({ "sid": format!("vm:{id}") })).collect();
    let managed = json!(managed);
    let collect = || {
        let rules = lab.read("rules").trim().replace('\n', ",");
        import(&format!(
            "#headroom-inventory 1 proxmox-ve\n#section resources\n{resources}\n#section ha-rules\n[{rules}]\n\
             #section ha-resources\n{managed}\n#section ha-status\n[]\n#section ha-groups\n\
             #section replication\n[]\n#section scheduler\n{{\"ha\":\"static\"}}\n#end\n"
        ))
    };
    assert_eq!(restart_check(&collect()), RestartState::Fail);
    assert!(lab.run(&export_text(&collect(), EXPORT_KIND), "").succeeded);
    assert_eq!(restart_check(&collect()), RestartState::Pass);
    lab.run(&export_text(&collect(), EXPORT_KIND), "").assert_done(&[]);
}

/// Adds the Hyper-V cases to the PowerShell process that all tests share.
pub fn add_hyper_v_cases(cases: &mut Cases) {
    let text =
        export_text(&order_sensitive_plan(PlatformId::HyperV2022, Scheduler::Any), EXPORT_KIND);
    let (dry_run, undo) = (json!({ "DryRun": true }), json!({ "Undo": true }));
    cases.add_cluster()["Vms"][1]["Failback"] = json!(1);
    cases.run_with(&text, "", dry_run.clone(), Prints("app: allows failback"));
    cases.add_cluster()["Vms"][0]["Owners"] = json!(["h1"]);
    cases.run_with(&text, "", dry_run, done(&[]));
    cases.run(&text, "ignore", Stopped("were not set", 1));
    cases.run(&text, "", done(&["Owners 102 h2,h3", "Owners 103 h2,h1"]));
    cases.run(&text, "", done(&[]));
    cases.run_with(&text, "", undo.clone(), done(&["Owners 102", "Owners 103"]));
    cases.run_with(&text, "", undo.clone(), done(&[]));
    cases.add_cluster()["Vms"][1]["Owners"] = json!(["h1"]);
    cases.run(&text, "", Stopped("already has", 0));
    // The administrator has changed the owners since the script set them.
    let vm = &mut cases.add_cluster()["Vms"][1];
    (vm["Owners"], vm["Marker"]) = (json!(["h1"]), json!("h2,h3"));
    cases.run_with(&text, "", undo, done(&[]));
}

#[test]
fn explains_that_platform_has_no_preferences() {
    let _wording = wording::snapshot!();
    let mut kubevirt = order_sensitive_plan(PlatformId::KvmPacemaker, Scheduler::Any);
    kubevirt.platform = PlatformId::KubeVirt;
    for plan in [kubevirt, order_sensitive_plan(PlatformId::Vsphere8, Scheduler::Any)] {
        assert_eq!(exported(&plan, EXPORT_KIND, Effort::QUICK), None);
        wording::record(&explain_missing(&Analysis::new(&plan, Effort::QUICK), EXPORT_KIND));
    }
}
