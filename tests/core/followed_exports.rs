//! Follows every exported script, the placement CSV and each fix, and assesses the result from scratch.

use std::collections::BTreeMap;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::what_if::{Change, what_if};
use headroom_assess::assess::checks::{CheckState, Summary};
use headroom_model::model::{Plan, VmGroup};
use headroom_model::settings::Effort;
use headroom_output::export::{for_fix, from_analysis, what_if_script};
use test_support::clusters::{reassess, seeds, varied_plan};

const FAILED_SEEDS: [u64; 2] = [220, 243];

fn vm<'a>(plan: &'a mut Plan, name: &str) -> &'a mut VmGroup {
    plan.vms.iter_mut().find(|vm| vm.name == name).unwrap()
}

/// The VM and the two hosts of each step, in a shell or in PowerShell.
fn steps(script: &str) -> Vec<[&str; 3]> {
    let is_step = |line: &&str| {
        ["  move '", "  prefer '", "  @{ "].iter().any(|start| line.starts_with(start))
    };
    let is_name =
        |word: &&str| word.strip_prefix("vm").is_some_and(|number| number.parse::<u32>().is_ok());
    let steps = script.lines().filter(is_step).filter_map(|line| {
        let mut words = line.split('\'').skip(1).step_by(2);
        Some([words.find(is_name)?, words.next()?, words.next()?])
    });
    steps.collect()
}

fn follow_moves(plan: &mut Plan, script: &str) {
    for [name, from, to] in steps(script) {
        assert_eq!(vm(plan, name).current_hosts, [from]);
        vm(plan, name).current_hosts = vec![to.to_owned()];
    }
}

fn follow_preferences(plan: &mut Plan, script: &str) {
    for [name, from, to] in steps(script) {
        vm(plan, name).preferred_owners = vec![from.to_owned(), to.to_owned()];
    }
}

/// Returns the status that the CSV states for its placement.
fn follow_csv(plan: &mut Plan, csv: &str) -> String {
    let rows: Vec<Vec<&str>> = csv.lines().skip(1).map(|line| line.split(',').collect()).collect();
    for row in &rows {
        assert_eq!(vm(plan, row[0]).current_hosts.concat(), row[1]);
        vm(plan, row[0]).current_hosts = vec![row[2].to_owned()];
    }
    rows[0][5].to_owned()
}

fn stated(script: &str, when: &str) -> String {
    let (_, rest) = script.split_once(&format!("Status {when}: ")).unwrap();
    rest.split('.').next().unwrap().to_lowercase().replace(' ', "-")
}

#[derive(Default)]
struct Log {
    changes: BTreeMap<&'static str, u32>,
    faults: Vec<String>,
}

struct Case<'a> {
    seed: u64,
    plan: &'a Plan,
    before: Summary,
    log: &'a mut Log,
}

impl Case<'_> {
    /// Checks that a followed export has the stated status, and that advice makes no check worse.
    fn check(&mut self, kind: &'static str, followed: &Plan, stated: &str) {
        *self.log.changes.entry(kind).or_default() += u32::from(followed != self.plan);
        let after = reassess(followed);
        let severity = |state: CheckState| (state == CheckState::Fail, !state.is_acceptable());
        let is_worse = after
            .checks
            .iter()
            .any(|check| severity(check.state) > severity(self.before.state(check.kind)));
        if after.status.key() != stated || is_worse && kind != "what-if" {
            self.log.faults.push(format!(
                "seed {}, {kind}: stated {stated}, got {}. {}",
                self.seed, after.label, after.headline
            ));
        }
    }

    fn follow_exports(&mut self, analysis: &Analysis) {
        let export = |kind| from_analysis(analysis, kind).map(|file| file.text);
        let mut proposed = self.plan.clone();
        if let Some(csv) = export("placement") {
            let status = follow_csv(&mut proposed, &csv);
            self.check("placement", &proposed, &status);
        }
        // Without current hosts, the scripts refer to the placement CSV.
        let is_placed = !self.plan.vms[0].current_hosts.is_empty();
        let start = if is_placed { self.plan } else { &proposed };
        for kind in ["moves", "fewest-moves"] {
            let (script, mut followed) = (export(kind).unwrap(), start.clone());
            assert_eq!(stated(&script, "before"), self.before.status.key());
            follow_moves(&mut followed, &script);
            self.check(kind, &followed, &stated(&script, "after"));
        }
        if let Some(script) = export("restart-preferences") {
            let mut followed = if steps(&script).is_empty() { self.plan } else { start }.clone();
            follow_preferences(&mut followed, &script);
            self.check("restart-preferences", &followed, &stated(&script, "after"));
        }
    }

    /// Takes a fix's settings and hardware from its plan, and its hosts and preferences only from its exports.
    fn follow_fixes(&mut self, analysis: &Analysis) {
        for fix in &analysis.next_actions(&mut |_| {}).unwrap().actions {
            let export =
                |kind| for_fix(self.plan, fix, kind, analysis.effort()).map(|file| file.text);
            let (mut followed, status) = (fix.then.plan.clone(), fix.then.summary.status.key());
            for (vm, original) in followed.vms.iter_mut().zip(&self.plan.vms) {
                vm.current_hosts.clone_from(&original.current_hosts);
                vm.preferred_owners.clear();
            }
            if let Some(script) = export("moves") {
                assert_eq!(stated(&script, "after"), status, "seed {}", self.seed);
                follow_moves(&mut followed, &script);
            } else if followed.vms[0].current_hosts.is_empty()
                && !fix.then.plan.vms[0].current_hosts.is_empty()
            {
                assert_eq!(follow_csv(&mut followed, &export("placement").unwrap()), status);
            }
            if fix.then.plan.vms.iter().any(|vm| !vm.preferred_owners.is_empty()) {
                follow_preferences(&mut followed, &export("restart-preferences").unwrap());
            }
            self.check("fix", &followed, status);
        }
    }

    fn follow_retirement(&mut self) {
        let result =
            what_if(self.plan, &[Change::Retire { host: "h1".to_owned() }], Effort::THOROUGH);
        if let Some(script) = result.ok().as_ref().and_then(what_if_script) {
            let mut followed = self.plan.clone();
            follow_moves(&mut followed, &script);
            followed.hosts.remove(1);
            self.check("what-if", &followed, &stated(&script, "after"));
        }
    }
}

#[test]
fn every_export_leads_to_its_stated_status_and_does_no_harm() {
    let mut log = Log::default();
    for seed in seeds(&FAILED_SEEDS, 40) {
        let plan = varied_plan(seed);
        let analysis = Analysis::new(&plan, Effort::THOROUGH);
        let mut case = Case { seed, plan: &plan, before: reassess(&plan), log: &mut log };
        case.follow_exports(&analysis);
        case.follow_fixes(&analysis);
        case.follow_retirement();
    }
    println!("Exports that changed a plan: {:?}", log.changes);
    assert!(log.faults.is_empty(), "{}", log.faults.join("\n"));
    // A small sample may lack a rare kind of change.
    if test_support::oracle::is_full() {
        assert_eq!(log.changes.values().filter(|count| **count > 0).count(), 6);
    }
}
