//! Compares verdicts, predicted hosts and fixes with `crm_simulate`. Each cluster starts as a CIB, and goes through
//! the collector, the importer and a share link. `HEADROOM_CIB_SEEDS=0..600` selects the clusters.

mod generate;
mod real;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use generate::{Generated, generate, location, utilization};
use headroom::advice::next::{Action, Fix, Step};
use headroom::assess::{Answers, assess};
use headroom::format::link;
use headroom::report::advice::action_sentences;
use headroom::scheduler::RestartState;
use headroom::settings::choices::Choice;
use headroom::{Effort, Plan};
use real::Real;
use test_support::inventories::opened;

#[derive(Default)]
struct Results {
    seed: u64,
    counts: BTreeMap<&'static str, usize>,
    faults: Vec<String>,
}

impl Results {
    fn count(&mut self, name: &'static str, is_so: bool) {
        *self.counts.entry(name).or_default() += usize::from(is_so);
    }

    fn require(&mut self, is_so: bool, fault: &str) {
        self.faults
            .extend((!is_so).then(|| format!("seed {}: {fault}", self.seed)));
    }
}

/// Whether all VMs run within the memory of their nodes.
fn is_healthy(real: &Real, vms: &BTreeMap<String, u64>, nodes: &BTreeMap<String, u64>) -> bool {
    let used = |node| -> u64 {
        real.hosts
            .iter()
            .filter(|(_, host)| *host == node)
            .map(|(vm, _)| vms[vm])
            .sum()
    };
    real.hosts.len() == vms.len() && nodes.iter().all(|(node, mib)| used(node) <= *mib)
}

/// Fails each node, and returns whether the cluster always recovers. `inspect` sees the first transition.
fn recovers(
    real: &Real,
    vms: &BTreeMap<String, u64>,
    nodes: &BTreeMap<String, u64>,
    mut inspect: impl FnMut(&str, &Real),
) -> bool {
    let failures = nodes.keys().filter(|node| {
        let mut after = real.clone();
        after.transition(&["--node-fail", node]);
        inspect(node, &after);
        !(is_healthy(&after, vms, nodes) && {
            after.settle();
            is_healthy(&after, vms, nodes)
        })
    });
    failures.count() == 0
}

fn compare_hosts(
    answers: &Answers,
    node: &str,
    before: &Real,
    after: &Real,
    results: &mut Results,
) {
    let cluster = &answers.cluster;
    let failed = cluster
        .host_indices()
        .find(|host| cluster.host_name(*host) == node)
        .unwrap();
    let prediction = answers
        .simulator
        .predict(cluster, &answers.placement, &[failed]);
    let mut predicted = before.hosts.clone();
    for (vm, host) in prediction.restarts.iter().chain(&prediction.displaced) {
        predicted.remove(&cluster.vm_name(*vm));
        predicted.extend(host.map(|host| (cluster.vm_name(*vm), cluster.host_name(host))));
    }
    for (vm, home) in &before.hosts {
        if predicted.get(vm) != Some(home) || after.hosts.get(vm) != Some(home) {
            results.count("hosts", true);
            results.count("hosts right", predicted.get(vm) == after.hosts.get(vm));
        }
    }
    let rebooted: BTreeSet<String> = prediction
        .rebooted
        .iter()
        .map(|(vm, _)| cluster.vm_name(*vm))
        .collect();
    let really = after
        .interrupted
        .iter()
        .filter(|vm| before.hosts[*vm] != node && after.hosts.contains_key(*vm));
    let is_same = predicted == after.hosts && really.clone().eq(&rebooted);
    results.count("failures", true);
    results.count("failures with the right hosts and reboots", is_same);
    if !is_same && prediction.is_exact {
        predicted.retain(|vm, host| after.hosts.get(vm) != Some(host));
        println!(
            "seed {}, {node}: wrong {predicted:?}, stranded {}, reboots {rebooted:?} for {:?}",
            results.seed,
            prediction.stranded.len(),
            Vec::from_iter(really)
        );
    }
}

/// Makes the changes of an action, and returns the nodes. `None`: they are not all changes to the CIB.
fn apply(
    action: &Action,
    plan: &Plan,
    generated: &Generated,
    real: &mut Real,
) -> Option<BTreeMap<String, u64>> {
    let (mut nodes, cluster) = (generated.nodes.clone(), &action.then.answers.cluster);
    for step in &action.steps {
        match step {
            Step::Witness { .. } => {}
            Step::Buy(_) => {
                for host in cluster.host_indices() {
                    let (name, group) = (
                        cluster.host_name(host),
                        &action.plan.hosts[cluster.host(host).group],
                    );
                    if nodes
                        .insert(name.clone(), group.memory.kib() >> 10)
                        .is_none()
                    {
                        let id = nodes.len();
                        let capacity = utilization(
                            &format!("n{id}"),
                            generated.attributes,
                            nodes[&name],
                            group.cores.into(),
                        );
                        real.create(
                            "nodes",
                            &format!(r#"<node id="{id}" uname="{name}">{capacity}</node>"#),
                        );
                        real.create("status", &format!(r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#));
                    }
                }
                real.settle();
            }
            Step::Move(moved) => {
                let [fixed, lowered] =
                    ["INFINITY", "100000"].map(|value| format!(r#"stickiness" value="{value}""#));
                if action_sentences(action)
                    .concat()
                    .contains("Lower resource-stickiness")
                {
                    real.xml = real.xml.replace(&fixed, &lowered);
                }
                for one in &moved.moves.as_ref()?.steps {
                    let vm = moved.cluster.vm_name(moved.cluster.unit(one.unit).vms[0]);
                    real.create(
                        "constraints",
                        &location(
                            "temporary",
                            &vm,
                            &moved.cluster.host_name(one.to),
                            "INFINITY",
                        ),
                    );
                    real.settle();
                    real.remove_temporary_constraints();
                }
                real.xml = real.xml.replace(&lowered, &fixed);
            }
            _ => return None,
        }
    }
    for fix in &action.fixes {
        match fix {
            Fix::SetScheduler(mode) => {
                let strategy = mode.word().key.strip_prefix("pacemaker-").unwrap();
                real.run(
                    "crm_attribute",
                    &["--name", "placement-strategy", "--update", strategy],
                );
            }
            Fix::InstallPreferences(_) => {
                for (old, new) in plan.vms.iter().zip(&action.plan.vms) {
                    if old.preferred_owners != new.preferred_owners {
                        real.create(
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
        real.settle();
    }
    Some(nodes)
}

fn compare(directory: &Path, results: &mut Results) {
    let generated = generate(results.seed);
    let mut real = Real::start(directory, &generated.xml);
    std::fs::write(directory.join("collected.xml"), &real.xml).unwrap();
    let collected = real.collect(generated.nodes.len());
    let tables = generated
        .tables
        .iter()
        .map(|table| ("sizes.csv", table.as_str()));
    let imported = opened(
        &Vec::from_iter([("link.txt", collected.as_str())].into_iter().chain(tables)),
        "",
    )
    .plan;
    let plan = link::decode(&link::encode(&imported)).unwrap();
    assert_eq!(plan, imported);
    results.count("clusters", true);
    let Some(answers) = assess(&plan, Effort::THOROUGH).answers else {
        results.count("clusters refused for contradicting rules", true);
        return results.require(
            real.hosts.len() < generated.vms.len(),
            "a working cluster is refused",
        );
    };
    let summary = answers.summary();
    let anonymous = assess(&link::anonymized(&plan), Effort::THOROUGH)
        .answers
        .unwrap();
    results.require(
        anonymous.restart == answers.restart,
        "names change the restart check",
    );
    if real.hosts.len() < generated.vms.len() || generated.has_fencing_gap {
        results.count("clusters with a stopped VM or a fencing gap", true);
        return results.require(!summary.status.recovers(), "false pass of a broken cluster");
    }
    let restarts = recovers(&real, &generated.vms, &generated.nodes, |node, after| {
        compare_hosts(&answers, node, &real, after, results)
    });
    results.require(restarts || !summary.status.recovers(), "false pass");
    let is_sound = is_healthy(&real, &generated.vms, &generated.nodes);
    results.require(
        restarts || !is_sound || answers.restart.state != RestartState::Pass,
        "false pass of the restart check",
    );
    results.count("recovering", restarts);
    results.count("recovering and Safe or Tight", summary.status.recovers());
    if summary.status.recovers() {
        return;
    } else if restarts {
        println!(
            "seed {} recovers: {}",
            results.seed,
            summary.concerns().next().unwrap().reason()
        );
    }
    for action in headroom::advice::next(&plan, Effort::THOROUGH)
        .unwrap()
        .actions
    {
        let (mut fixed, text) = (real.clone(), action_sentences(&action).join(" "));
        let Some(nodes) = apply(&action, &plan, &generated, &mut fixed) else {
            results.count("fixes not applied", true);
            continue;
        };
        results.count("fixes applied", true);
        let is_harmless = fixed.hosts.len() == generated.vms.len()
            && (fixed.interrupted.is_empty() || text.contains("This interrupts"));
        results.require(
            is_harmless,
            &format!("{:?} stop after: {text}", fixed.interrupted),
        );
        let is_stated =
            fixed.migrated.is_empty() || text.contains("Move ") || text.contains("migrates");
        results.require(
            is_stated,
            &format!("{:?} migrate after: {text}", fixed.migrated),
        );
        let is_kept = !action.then.summary.status.recovers()
            || recovers(&fixed, &generated.vms, &nodes, |_, _| {});
        results.require(is_kept, &format!("false pass after: {text}"));
    }
}

#[test]
fn no_pass_is_false_and_no_fix_stops_a_vm() {
    if !test_support::require_tool("crm_simulate") {
        return;
    }
    let seeds = std::env::var("HEADROOM_CIB_SEEDS").unwrap_or_else(|_| "0..20".to_owned());
    let (first, end) = seeds.split_once("..").unwrap();
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("cib-{first}"));
    std::fs::create_dir_all(&directory).unwrap();
    let mut results = Results::default();
    for seed in first.parse().unwrap()..end.parse().unwrap() {
        results.seed = seed;
        compare(&directory, &mut results);
    }
    println!("{:#?}", results.counts);
    assert!(results.faults.is_empty(), "{}", results.faults.join("\n"));
    let count = |name: &str| results.counts[name];
    assert!(count("fixes applied") > 0);
    assert!(count("hosts right") * 100 >= count("hosts") * 95);
    assert!(count("recovering and Safe or Tight") * 100 >= count("recovering") * 80);
}
