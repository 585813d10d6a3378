//! The script of every possible change and every fix passes against the state that was collected.
//!
//! The clusters are generated in the cluster managers' own formats, with home nodes and failback.

use headroom_analysis::what_if::{Change, WhatIf, what_if};
use headroom_import::detect_and_open_text;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_output::export::{for_fix, what_if_script};
use serde_json::{Value, json};
use test_support::advice::next_actions;
use test_support::clusters::seeds;
use test_support::oracle::Random;

use super::lab::Lab;

const HOSTS: [&str; 3] = ["h1", "h2", "h3"];
const HOST_GIB: u64 = 64;

struct Guest {
    id: u64,
    gib: u64,
    host: &'static str,
}

/// VMs of very different sizes that fill each host by up to two thirds.
fn guests(random: &mut Random) -> Vec<Guest> {
    let mut guests = Vec::new();
    for host in HOSTS {
        let mut free = 32 + random.below(12);
        for _ in 0..=random.below(3) {
            let gib = [2, 4, 8, 16, 24, 32][random.below(6) as usize];
            if gib <= free {
                free -= gib;
                guests.push(Guest { id: 101 + guests.len() as u64, gib, host });
            }
        }
    }
    guests
}

fn evaluate(plan: &Plan, change: Change) -> WhatIf {
    what_if(plan, &[change], Effort::THOROUGH).unwrap()
}

fn assert_dry_runs(lab: &Lab, plan: &Plan, seed: u64) {
    let changes = [
        Change::Drain { host: "h1".into() },
        Change::Retire { host: "h2".into() },
        Change::MoveVm { vm: "v101".into(), host: "h3".into() },
        Change::AddVms { count: 1, memory_mib: 36 << 10, vcpus: 1, gpus: None },
    ];
    let mut scripts = Vec::from_iter(
        changes.into_iter().filter_map(|change| what_if_script(&evaluate(plan, change))),
    );
    for fix in next_actions(plan, Effort::QUICK).iter().flat_map(|fixes| &fixes.actions) {
        if fix.then.plan.host_count() == plan.host_count() {
            scripts.extend(for_fix(plan, fix, "moves", Effort::QUICK).map(|file| file.text));
        }
    }
    for script in scripts {
        let run = lab.run(&script, "--dry-run");
        assert!(
            run.succeeded && run.log.is_empty(),
            "seed {seed}: {}\n{}",
            run.output,
            steps(&script)
        );
    }
}

fn steps(script: &str) -> &str {
    script.split("# The rest").next().unwrap()
}

/// Sets up the stand-ins, and returns the collector's output for the same state.
fn proxmox_cluster(lab: &Lab, random: &mut Random) -> String {
    let node = |host| json!({ "id": format!("node/{host}"), "type": "node", "node": host, "status": "online", "maxcpu": 32, "maxmem": HOST_GIB << 30 });
    let (mut resources, mut services, mut rules) =
        (HOSTS.map(node).to_vec(), Vec::new(), Vec::new());
    let mut devices = String::new();
    for Guest { id, gib, host } in guests(random) {
        let (name, sid) = (format!("v{id}"), format!("vm:{id}"));
        lab.set_vm(&id.to_string(), &name, &format!("{host} running qemu"));
        resources.push(json!({ "id": format!("qemu/{id}"), "type": "qemu", "vmid": id, "name": name, "node": host, "status": "running", "hastate": "started", "maxcpu": 2, "maxmem": gib << 30 }));
        services.push(
            json!({ "sid": sid, "state": "started", "failback": u8::from(random.chance(80)) }),
        );
        devices += &format!("{sid}\n");
        let nodes = HOSTS.map(|other| {
            format!("{other}:{}", if other == host { 3 } else { 1 + random.below(3) })
        });
        if random.chance(80) {
            rules.push(json!({ "rule": format!("home-{id}"), "type": "node-affinity", "resources": sid, "nodes": nodes.join(","), "strict": random.below(2) }));
        }
    }
    lab.write("services", &json!(services).to_string());
    lab.write("rules", &Vec::from_iter(rules.iter().map(Value::to_string)).join("\n"));
    let [resources, services, rules] = [resources, services, rules].map(Value::from);
    format!(
        "#headroom-inventory 1 proxmox-ve\n#section revision\n2\n#section resources\n{resources}\n\
         #section ha-resources\n{services}\n#section ha-rules\n{rules}\n#section ha-groups\n#section scheduler\n\
         #section ha-status\n[]\n#section versions\n#section corosync\n#section replication\n[]\n#section qdevice\n{{}}\n#section devices\n{devices}#end\n"
    )
}

#[test]
fn proxmox_scripts_pass_with_home_nodes_and_failback() {
    for seed in seeds(&[], 12) {
        let lab = Lab::new();
        let inventory = proxmox_cluster(&lab, &mut Random::new(seed));
        assert_dry_runs(&lab, &detect_and_open_text(&inventory, None).unwrap().plan, seed);
    }
}

fn pairs(element: &str, id: &str, values: &[(&str, &str)]) -> String {
    let pairs = values.iter().map(|(name, value)| {
        format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#)
    });
    format!(r#"<{element} id="{id}">{}</{element}>"#, String::from_iter(pairs))
}

/// A running cluster. Pacemaker itself starts the VMs, under constraints that are then removed.
fn pacemaker_cluster(
    guests: &[Guest],
    strategy: &str,
    stickiness: &str,
    constraints: &str,
) -> Option<Lab> {
    pacemaker_cluster_of(&HOSTS, guests, strategy, stickiness, constraints)
}

fn pacemaker_cluster_of(
    hosts: &[&str],
    guests: &[Guest],
    strategy: &str,
    stickiness: &str,
    constraints: &str,
) -> Option<Lab> {
    let size = |id: String, gib: u64, cpus| {
        pairs("utilization", &id, &[("hv_memory", &(gib << 10).to_string()), ("cpu", cpus)])
    };
    let nodes = hosts
        .iter()
        .map(|host| {
            format!(
                r#"<node id="{host}" uname="{host}">{}</node>"#,
                size(format!("u{host}"), HOST_GIB, "32")
            )
        })
        .collect::<Vec<_>>()
        .concat();
    let fence_hosts = pairs("instance_attributes", "f", &[("pcmk_host_list", &hosts.join(" "))]);
    let mut resources = format!(
        r#"<primitive id="fence" class="stonith" type="fence_ipmilan">{fence_hosts}</primitive>"#
    );
    let mut constraints = constraints.to_owned();
    for Guest { id, gib, host } in guests {
        let details = size(format!("u{id}"), *gib, "1")
            + &pairs("meta_attributes", &format!("m{id}"), &[("allow-migrate", "true")]);
        resources += &format!(
            r#"<primitive id="v{id}" class="ocf" provider="heartbeat" type="VirtualDomain">{details}</primitive>"#
        );
        constraints += &format!(
            r#"<rsc_location id="start{id}" rsc="v{id}" node="{host}" score="INFINITY"/>"#
        );
    }
    let options = pairs("cluster_property_set", "o", &[("placement-strategy", strategy)]);
    let defaults = pairs("meta_attributes", "d", &[("resource-stickiness", stickiness)]);
    let timeouts = pairs("meta_attributes", "t", &[("timeout", "600s")]);
    let lab = Lab::with_pacemaker(|_| {
        format!(
            r#"<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1"><configuration>
            <crm_config>{options}</crm_config><nodes>{nodes}</nodes><resources>{resources}</resources><constraints>{constraints}</constraints>
            <rsc_defaults>{defaults}</rsc_defaults><op_defaults>{timeouts}</op_defaults></configuration><status/></cib>"#
        )
    })?;
    let online = hosts.join(" -u ");
    let setup = format!(
        r#"crm_simulate -x cib.xml -S -X -u {online} &&
        cibadmin --delete-all --force --xpath "//rsc_location[starts-with(@id,'start')]" && crm_resource --wait"#
    );
    let run = lab.run(&setup, "");
    assert!(run.succeeded, "{run:#?}");
    Some(lab)
}

fn collect(lab: &Lab) -> Plan {
    detect_and_open_text(&lab.read("cib.xml"), None).unwrap().plan
}

#[test]
fn pacemaker_scripts_pass_and_drain_to_the_predicted_nodes() {
    let mut drained = 0;
    for seed in seeds(&[0], 6) {
        let random = &mut Random::new(seed);
        let (guests, mut constraints) = (guests(random), String::new());
        for Guest { id, host, .. } in &guests {
            let score = ["0", "50", "200", "INFINITY"][random.below(4) as usize];
            constraints += &format!(
                r#"<rsc_location id="home{id}" rsc="v{id}" node="{host}" score="{score}"/>"#
            );
        }
        let strategy = ["default", "default", "balanced", "utilization"][random.below(4) as usize];
        let stickiness = if random.chance(15) { "INFINITY" } else { "100" };
        let Some(lab) = pacemaker_cluster(&guests, strategy, stickiness, &constraints) else {
            return;
        };
        let plan = collect(&lab);
        assert_dry_runs(&lab, &plan, seed);

        let drain = evaluate(&plan, Change::Drain { host: "h1".into() });
        let Some(script) =
            what_if_script(&drain).filter(|script| !steps(script).contains("manual"))
        else {
            continue;
        };
        let hosts =
            |plan: &Plan| Vec::from_iter(plan.vms.iter().map(|vm| vm.current_hosts.clone()));
        let run = lab.run(&script, "");
        assert!(run.succeeded, "seed {seed}: {run:#?}");
        assert_eq!(hosts(&collect(&lab)), hosts(&drain.plan), "seed {seed}");
        let single_count =
            drain.steps.as_ref().map_or(0, |steps| steps.single_and_automatic().0.len());
        assert!(run.output.matches(": moving").count() <= single_count, "seed {seed}: {run:#?}");
        let undo = lab.run(&script, "--undo");
        assert!(
            undo.succeeded && !lab.read("cib.xml").contains("headroom-"),
            "seed {seed}: {undo:#?}"
        );
        drained += 1;
    }
    assert!(drained > 0);
}

fn listed(sizes: [(u64, &'static str); 3]) -> Vec<Guest> {
    (101..).zip(sizes).map(|(id, (gib, host))| Guest { id, gib, host }).collect()
}

#[test]
fn recovery_starts_a_waiting_vm_from_either_inventory() {
    for is_collected_before in [true, false] {
        let Some(lab) =
            pacemaker_cluster(&listed([(24, "h2"), (24, "h3"), (48, "h1")]), "balanced", "100", "")
        else {
            return;
        };
        let before = collect(&lab);
        assert!(lab.run("crm_simulate -x cib.xml -S -X --node-fail h1", "").succeeded);
        let plan = if is_collected_before { before } else { collect(&lab) };
        let result = evaluate(&plan, Change::Fail { host: "h1".into() });
        assert_eq!(result.down(), ["v103"]);
        let run = lab.run(&what_if_script(&result).unwrap(), "");
        assert!(
            run.succeeded && run.log.iter().any(|action| action.starts_with("Start v103")),
            "{run:#?}"
        );
    }
}

#[test]
fn recovery_moves_a_vm_off_its_preferred_node_for_good() {
    for score in ["200", "INFINITY"] {
        let guests = listed([(24, "h2"), (24, "h3"), (48, "h1")]);
        let homes = guests.iter().map(|Guest { id, host, .. }| {
            format!(r#"<rsc_location id="home{id}" rsc="v{id}" node="{host}" score="{score}"/>"#)
        });
        let Some(lab) = pacemaker_cluster(&guests, "balanced", "100", &String::from_iter(homes))
        else {
            return;
        };
        assert!(lab.run("crm_simulate -x cib.xml -S -X --node-fail h1", "").succeeded);
        let result = evaluate(&collect(&lab), Change::Fail { host: "h1".into() });
        assert!(result.is_possible() && result.down() == ["v103"], "{score}");
        let run = lab.run(&what_if_script(&result).unwrap(), "");
        let mut verbs =
            Vec::from_iter(run.log.iter().filter_map(|action| action.split(' ').next()));
        verbs.sort_unstable();
        assert!(run.succeeded && verbs == ["Migrate", "Start"], "{score}: {run:#?}");
        lab.run("crm_resource --wait", "").assert_done(&[]);
    }
}

#[test]
fn the_answer_and_its_script_agree_on_a_timeout_that_standby_would_exceed() {
    let guests = Vec::from_iter((101..107).map(|id| Guest { id, gib: 8, host: "h1" }));
    let mut single_counts = Vec::new();
    for timeout in ["60s", "600s"] {
        let Some(lab) = pacemaker_cluster(&guests, "default", "100", "") else {
            return;
        };
        lab.write("cib.xml", &lab.read("cib.xml").replace("600s", timeout));
        let drain = evaluate(&collect(&lab), Change::Drain { host: "h1".into() });
        let single_count = drain.steps.as_ref().unwrap().single_and_automatic().0.len();
        let script = what_if_script(&drain).unwrap();
        let run = lab.run(&script, "");
        assert!(
            run.succeeded && run.output.matches(": moving").count() == single_count,
            "{run:#?}"
        );
        let undo = lab.run(&script, "--undo");
        assert!(undo.succeeded && !lab.read("cib.xml").contains("headroom-"), "{undo:#?}");
        single_counts.push(single_count);
    }
    assert!(single_counts[0] > 0 && single_counts[1] == 0, "{single_counts:?}");
}

#[test]
fn a_failure_names_the_reboots_on_healthy_hosts() {
    let order = r#"<rsc_order id="order" first="v101" then="v102"/>"#;
    let Some(lab) =
        pacemaker_cluster(&listed([(4, "h1"), (4, "h2"), (4, "h3")]), "default", "100", order)
    else {
        return;
    };
    let plan = collect(&lab);
    let rebooted =
        |change| headroom_output::what_if::serializable(&evaluate(&plan, change)).rebooted;
    assert_eq!(rebooted(Change::Fail { host: "h1".into() }), ["v102"]);
    assert_eq!(rebooted(Change::Drain { host: "h1".into() }), [""; 0]);
}

#[test]
fn a_script_announces_the_reboots_that_follow_a_restart() {
    let order = r#"<rsc_order id="order" first="v101" then="v102"/>"#;
    for change in [Change::Drain { host: "h1".into() }, Change::Retire { host: "h1".into() }] {
        let Some(lab) =
            pacemaker_cluster(&listed([(4, "h1"), (4, "h2"), (4, "h3")]), "default", "100", order)
        else {
            return;
        };
        assert!(lab.run("crm_resource --resource v101 --meta --set-parameter allow-migrate --parameter-value false", "").succeeded);
        let script = what_if_script(&evaluate(&collect(&lab), change)).unwrap();
        lab.run(&script, "").assert_stopped("restart v101 and v102", 0);
        let run = lab.run(&script, "--confirm 1");
        assert!(run.succeeded, "{run:#?}");
    }
}

#[test]
fn a_wave_of_two_nodes_drains_to_the_nodes_that_pacemaker_chooses() {
    let nodes = ["h1", "h2", "h3", "h4", "h5", "h6", "h7"];
    let guests = Vec::from_iter((0..14).map(|index| Guest {
        id: 101 + index,
        gib: 1 + index * 5 % 7,
        host: nodes[index as usize * index as usize % 11 % 7],
    }));
    for strategy in ["default", "balanced"] {
        let Some(lab) = pacemaker_cluster_of(&nodes, &guests, strategy, "100", "") else {
            return;
        };
        let mut plan = collect(&lab);
        plan.operations.hosts_at_once = Some(2);
        let analysis = headroom_analysis::analysis::Analysis::new(&plan, Effort::THOROUGH);
        let (cluster, wave) = (
            &analysis.overview().unwrap().assessment().cluster,
            &analysis.rolling_update().unwrap().waves[0],
        );
        assert!(wave.hosts.len() == 2 && !wave.drain.needs_planned_targets);
        let standby = wave.hosts.iter().map(|host| {
            format!("crm_attribute -t nodes -N {} -n standby -v on && ", cluster.host_name(*host))
        });
        let run = lab.run(&(String::from_iter(standby) + "crm_resource --wait"), "");
        assert!(run.succeeded, "{run:#?}");
        let predicted = headroom_analysis::advice::change::placed(&plan, cluster, &wave.placement);
        for (actual, predicted) in collect(&lab).vms.iter().zip(&predicted.vms) {
            assert_eq!(
                actual.current_hosts, predicted.current_hosts,
                "{strategy}: {}",
                actual.name
            );
        }
    }
}
