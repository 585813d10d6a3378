//! Differential test of verdicts, predicted hosts and fixes against `crm_simulate`. Each cluster
//! starts as a CIB (Pacemaker's XML configuration), and goes through the collector, the importer
//! and a share link. `HEADROOM_CIB_SEEDS=0..600` selects the clusters.
//!
//! A *false pass* is a verdict that promises recovery where Pacemaker does not recover. A single
//! one fails the test, whereas wrong hosts and overly cautious verdicts only have to be rare. A
//! *transition* is one run of Pacemaker's scheduler.
//!
//! `pacemaker.hosts` maps each running VM to its node, so its length is the number of running VMs.
//! `vms` and `nodes` map names to memory in MiB. `action.then` is the assessment after a fix.

mod generate;
mod simulator;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use generate::{GeneratedCib, generate, location, utilization};
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_assess::assess::Assessment;
use headroom_assess::scheduler::RestartState;
use headroom_document::link;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::settings::choices::Choice;
use headroom_text::report::advice::action_sentences;
use simulator::SimulatedCluster;
use test_support::full::assess_fully;
use test_support::inventories::open_with_form;

/// Statistics and errors across all clusters.
#[derive(Default)]
struct Results {
    /// The seed of the cluster being checked.
    seed: u64,
    counts: BTreeMap<&'static str, usize>,
    errors: Vec<String>,
}

impl Results {
    fn count(&mut self, name: &'static str, condition: bool) {
        *self.counts.entry(name).or_default() += usize::from(condition);
    }

    fn require(&mut self, condition: bool, message: &str) {
        self.errors.extend((!condition).then(|| format!("seed {}: {message}", self.seed)));
    }
}

/// Whether all VMs run within the memory of their nodes.
fn is_healthy(
    pacemaker: &SimulatedCluster,
    vms: &BTreeMap<String, u64>,
    nodes: &BTreeMap<String, u64>,
) -> bool {
    let used = |node| -> u64 {
        pacemaker.hosts.iter().filter(|(_, host)| *host == node).map(|(vm, _)| vms[vm]).sum()
    };
    pacemaker.hosts.len() == vms.len() && nodes.iter().all(|(node, mib)| used(node) <= *mib)
}

/// Fails each node, and returns whether the cluster always recovers. `inspect` sees the first transition.
fn recovers(
    pacemaker: &SimulatedCluster,
    vms: &BTreeMap<String, u64>,
    nodes: &BTreeMap<String, u64>,
    mut inspect: impl FnMut(&str, &SimulatedCluster),
) -> bool {
    let failures = nodes.keys().filter(|node| {
        let mut after = pacemaker.clone();
        after.transition(&["--node-fail", node]);
        inspect(node, &after);
        // The cluster must be healthy both after the first transition and once it has settled.
        !(is_healthy(&after, vms, nodes) && {
            after.settle();
            is_healthy(&after, vms, nodes)
        })
    });
    // Counting visits every node, so `inspect` sees them all.
    failures.count() == 0
}

/// Compares the predicted hosts and reboots after the failure of `node` with Pacemaker's, and
/// counts the matches.
fn compare_hosts(
    assessment: &Assessment,
    node: &str,
    before: &SimulatedCluster,
    after: &SimulatedCluster,
    results: &mut Results,
) {
    let cluster = &assessment.cluster;
    let failed = cluster.host_indices().find(|host| cluster.host_name(*host) == node).unwrap();
    let prediction = assessment.simulator.predict(cluster, &assessment.placement, &[failed]);
    let mut predicted = before.hosts.clone();
    for (vm, host) in prediction.restarts.iter().chain(&prediction.displaced) {
        predicted.remove(&cluster.vm_name(*vm));
        predicted.extend(host.map(|host| (cluster.vm_name(*vm), cluster.host_name(host))));
    }
    // Score only the VMs that leave their host in the prediction or in Pacemaker.
    for (vm, original_host) in &before.hosts {
        if predicted.get(vm) != Some(original_host) || after.hosts.get(vm) != Some(original_host) {
            results.count("hosts", true);
            results.count("hosts right", predicted.get(vm) == after.hosts.get(vm));
        }
    }
    let rebooted: BTreeSet<String> =
        prediction.rebooted.iter().map(|(vm, _)| cluster.vm_name(*vm)).collect();
    let actual_reboots = after
        .interrupted
        .iter()
        .filter(|vm| before.hosts[*vm] != node && after.hosts.contains_key(*vm));
    let is_same = predicted == after.hosts && actual_reboots.clone().eq(&rebooted);
    results.count("failures", true);
    results.count("failures with the right hosts and reboots", is_same);
    if !is_same && prediction.is_exact {
        predicted.retain(|vm, host| after.hosts.get(vm) != Some(host));
        println!(
            "seed {}, {node}: wrong {predicted:?}, stranded {}, reboots {rebooted:?} for {:?}",
            results.seed,
            prediction.stranded.len(),
            Vec::from_iter(actual_reboots)
        );
    }
}

/// Applies a recommended action to the CIB, and returns each node's memory in MiB afterward.
/// Returns `None` if the action has a change that cannot be made in the CIB.
fn apply_action(
    action: &Action,
    plan: &Plan,
    generated: &GeneratedCib,
    pacemaker: &mut SimulatedCluster,
) -> Option<BTreeMap<String, u64>> {
    let (mut nodes, cluster) = (generated.nodes.clone(), &action.then.assessment.cluster);
    for fix in action.fixes().filter(|fix| fix.changes_layout()) {
        match fix {
            Fix::Witness { .. } => {}
            Fix::Buy(_) => {
                for host in cluster.host_indices() {
                    let (name, group) = (
                        cluster.host_name(host),
                        &action.then.plan.hosts[cluster.host(host).group],
                    );
                    let memory_mib = group.memory.kib() >> 10;
                    let is_new_node = nodes.insert(name.clone(), memory_mib).is_none();
                    if is_new_node {
                        let id = nodes.len();
                        let capacity = utilization(
                            &format!("n{id}"),
                            generated.attributes,
                            nodes[&name],
                            group.cores.into(),
                        );
                        pacemaker.append_xml(
                            "nodes",
                            &format!(r#"<node id="{id}" uname="{name}">{capacity}</node>"#),
                        );
                        pacemaker.append_xml("status", &format!(r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#));
                    }
                }
                pacemaker.settle();
            }
            Fix::Move(moved) => {
                // A temporary constraint forces each move. Infinite stickiness is lowered for the
                // moves only if the advice includes that step, so its absence is tested too.
                let [infinite, lowered] =
                    ["INFINITY", "100000"].map(|value| format!(r#"stickiness" value="{value}""#));
                if action_sentences(action).concat().contains("Lower resource-stickiness") {
                    pacemaker.xml = pacemaker.xml.replace(&infinite, &lowered);
                }
                for migration in &moved.moves.as_ref()?.steps {
                    let vm = moved.cluster.vm_name(moved.cluster.unit(migration.unit).vms[0]);
                    pacemaker.append_xml(
                        "constraints",
                        &location(
                            "temporary",
                            &vm,
                            &moved.cluster.host_name(migration.to),
                            "INFINITY",
                        ),
                    );
                    pacemaker.settle();
                    pacemaker.remove_temporary_constraints();
                }
                pacemaker.xml = pacemaker.xml.replace(&lowered, &infinite);
            }
            _ => return None,
        }
    }
    for fix in action.fixes().filter(|fix| !fix.changes_layout()) {
        match fix {
            Fix::SetScheduler(mode) => {
                let strategy = mode.word().key.strip_prefix("pacemaker-").unwrap();
                pacemaker
                    .run("crm_attribute", &["--name", "placement-strategy", "--update", strategy]);
            }
            Fix::InstallPreferences(_) => {
                for (old, new) in plan.vms.iter().zip(&action.then.plan.vms) {
                    if old.preferred_owners != new.preferred_owners {
                        pacemaker.append_xml(
                            "constraints",
                            &location(
                                &format!("restart-{}", new.name),
                                &new.name,
                                &new.preferred_owners[1],
                                "1",
                            ),
                        );
                    }
                }
            }
            _ => return None,
        }
        pacemaker.settle();
    }
    Some(nodes)
}

/// Generates and imports the cluster for `results.seed`, and checks its verdict and each
/// recommended fix against Pacemaker.
fn check_cluster(directory: &Path, results: &mut Results) {
    let generated = generate(results.seed);
    let mut pacemaker = SimulatedCluster::start(directory, &generated.xml);
    std::fs::write(directory.join("collected.xml"), &pacemaker.xml).unwrap();
    let collected = pacemaker.collect(generated.nodes.len());
    let tables = generated.tables.iter().map(|table| ("sizes.csv", table.as_str()));
    let imported = open_with_form(
        &Vec::from_iter([("link.txt", collected.as_str())].into_iter().chain(tables)),
        "",
    )
    .plan;
    let plan = link::decode(&link::encode(&imported)).unwrap();
    assert_eq!(plan, imported);
    results.count("clusters", true);
    let Some(assessment) = assess_fully(&plan, Effort::THOROUGH).assessment else {
        results.count("clusters refused for contradicting rules", true);
        return results
            .require(pacemaker.hosts.len() < generated.vms.len(), "a working cluster is refused");
    };
    let summary = assessment.summary();
    let anonymous = assess_fully(&link::anonymized(&plan), Effort::THOROUGH).assessment.unwrap();
    results.require(anonymous.restart == assessment.restart, "names change the restart check");
    if pacemaker.hosts.len() < generated.vms.len() || generated.has_fencing_gap {
        results.count("clusters with a stopped VM or a fencing gap", true);
        return results.require(!summary.status.recovers(), "false pass of a broken cluster");
    }
    let does_recover = recovers(&pacemaker, &generated.vms, &generated.nodes, |node, after| {
        compare_hosts(&assessment, node, &pacemaker, after, results)
    });
    results.require(does_recover || !summary.status.recovers(), "false pass");
    let starts_healthy = is_healthy(&pacemaker, &generated.vms, &generated.nodes);
    results.require(
        does_recover || !starts_healthy || assessment.restart.state != RestartState::Pass,
        "false pass of the restart check",
    );
    results.count("recovering", does_recover);
    results.count("recovering and Safe or Tight", summary.status.recovers());
    if summary.status.recovers() {
        return;
    } else if does_recover {
        println!("seed {} recovers: {}", results.seed, summary.concerns().next().unwrap().reason());
    }
    for action in test_support::advice::next_actions(&plan, Effort::THOROUGH).unwrap().actions {
        let (mut fixed, text) = (pacemaker.clone(), action_sentences(&action).join(" "));
        let Some(nodes) = apply_action(&action, &plan, &generated, &mut fixed) else {
            results.count("fixes not applied", true);
            continue;
        };
        results.count("fixes applied", true);
        let is_harmless = fixed.hosts.len() == generated.vms.len()
            && (fixed.interrupted.is_empty() || text.contains("This interrupts"));
        results.require(is_harmless, &format!("{:?} stop after: {text}", fixed.interrupted));
        let mentions_migrations =
            fixed.migrated.is_empty() || text.contains("Move ") || text.contains("migrates");
        results
            .require(mentions_migrations, &format!("{:?} migrate after: {text}", fixed.migrated));
        let promise_holds = !action.then.summary.status.recovers()
            || recovers(&fixed, &generated.vms, &nodes, |_, _| {});
        results.require(promise_holds, &format!("false pass after: {text}"));
    }
}

#[test]
fn verdicts_and_fixes_agree_with_crm_simulate() {
    if !test_support::require_tool("crm_simulate") {
        return;
    }
    let range = std::env::var("HEADROOM_CIB_SEEDS").ok();
    let (first, end) = range.as_deref().unwrap_or("0..20").split_once("..").unwrap();
    let all = first.parse().unwrap()..end.parse().unwrap();
    let is_sample = range.is_none() && !test_support::oracle::is_full();
    let seeds: Vec<u64> =
        if is_sample { test_support::oracle::quarter(all).collect() } else { all.collect() };
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("cib-{first}"));
    std::fs::create_dir_all(&directory).unwrap();
    let mut results = Results::default();
    for seed in seeds {
        results.seed = seed;
        check_cluster(&directory, &mut results);
    }
    println!("{:#?}", results.counts);
    assert!(results.errors.is_empty(), "{}", results.errors.join("\n"));
    // The rates mean nothing for five clusters.
    if is_sample {
        return;
    }
    let count = |name: &str| results.counts[name];
    assert!(count("fixes applied") > 0);
    // At least 95% of the predicted hosts match, and at least 80% of the recovering clusters pass.
    assert!(count("hosts right") * 100 >= count("hosts") * 95);
    assert!(count("recovering and Safe or Tight") * 100 >= count("recovering") * 80);
}
