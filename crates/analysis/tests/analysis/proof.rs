//! VeriPB, an independent checker, accepts the infeasibility proofs and rejects them for feasible
//! cases.
//!
//! A *formula* states the placement problem as pseudo-Boolean inequalities in OPB format. A *proof*
//! derives a contradiction from them. See `docs/reference/export.md`.
//!
//! In a formula, `+1 x1 +1 x2 >= 2 ;` demands two VMs of one kind, and `*` starts a comment. The
//! minimum counts at the end of the random tests ensure that enough cases reach each assertion.

#![cfg(not(target_family = "wasm"))] // The checkers are programs, which WASI cannot start.

mod placements;

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::proof::{Formula, derivation, refutation};
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::export::{explain_missing, exported};
use headroom_solver::cluster::HostIndex;
use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::prices::BoundReason;
use headroom_solver::placement::{Answer, Refutation};

use test_support::full::assess_fully;
use test_support::oracle::{Case, Random, sample};
use test_support::{published, require_tool};

/// VeriPB's answer to whether a proof refutes a formula. A failure contains what it printed.
#[derive(Debug, PartialEq)]
enum Verdict {
    Accepted,
    Rejected(String),
    /// It crashed, or concluded something else.
    Missing(String),
}

/// A temporary directory for a checker's input files, removed on drop.
struct TempDir(PathBuf);

impl TempDir {
    fn new(name: &str) -> TempDir {
        let path =
            std::env::temp_dir().join(format!("headroom-proof-{name}-{}", std::process::id()));
        fs::create_dir_all(&path).unwrap();
        TempDir(path)
    }

    fn run_veripb(&self, formula: &str, proof: &str) -> Verdict {
        let paths = ["no.opb", "no.pbp"].map(|name| self.0.join(name));
        fs::write(&paths[0], formula).unwrap();
        fs::write(&paths[1], proof).unwrap();
        // A backtrace for each rejection would take longer than the check.
        let output =
            Command::new("veripb").args(paths).env("RUST_BACKTRACE", "0").output().unwrap();
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        match output.status.code() {
            Some(0) if text.contains("s VERIFIED UNSATISFIABLE") => Verdict::Accepted,
            Some(1) => Verdict::Rejected(text),
            _ => Verdict::Missing(text),
        }
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// Whether the refutation uses dual prices, with a bound for some host class that was found by
/// search.
fn uses_search(refutation: &Refutation) -> bool {
    let Reason::Prices(proof) = &refutation.reason else {
        return false;
    };
    let mut classes = proof.classes.iter();
    classes.any(|class| class.ground == BoundReason::Search)
}

/// An infeasibility proof that VeriPB accepted.
struct VerifiedProof {
    formula: String,
    proof: String,
    refutation: Refutation,
}

/// Exports the plan's infeasibility proof and asserts that VeriPB accepts it. Returns `None` if the
/// plan is not refuted, or only by exhaustive search, which has no exportable proof.
fn verified_proof(plan: &Plan, name: &str, dir: &TempDir) -> Option<VerifiedProof> {
    let assessment = assess_fully(plan, Effort::THOROUGH).assessment?;
    let Answer::Impossible(refutation) = assessment.best_placement.planned.clone() else {
        return None;
    };
    let cluster = assessment.cluster.with_merged_affinity();
    let formula = Formula::new(&cluster, &refutation.failed);
    let text = formula.text();
    let Some(proof) = derivation(&formula, &refutation.reason) else {
        let is_search = matches!(
            refutation.reason,
            Reason::Exhausted { .. } | Reason::NoPlacement { .. } | Reason::NoRestart { .. }
        );
        assert!(is_search, "{name}: no proof of {:?}", refutation.reason);
        let message = explain_missing(&Analysis::new(plan, Effort::THOROUGH), "proof");
        assert!(message.contains("trying every placement"), "{name}: {message}");
        return None;
    };
    let checked = dir.run_veripb(&text, &proof);
    assert_eq!(checked, Verdict::Accepted, "{name}: {refutation:?}\n{text}\n{proof}");
    Some(VerifiedProof { formula: text, proof, refutation })
}

/// Relaxes the formula to demand a single VM, of a random kind that fits on some host. Returns
/// `None` if there is no such kind.
fn with_one_vm(formula: &str, random: &mut Random) -> Option<String> {
    // The demand of a kind that fits on no host has no terms, so its line starts with `>=`.
    let demand_lines: Vec<usize> = (formula.lines().enumerate())
        .filter(|(_, line)| line.starts_with('+'))
        .map(|(index, _)| index)
        .collect();
    let chosen = *demand_lines.get(random.below(demand_lines.len().max(1) as u64) as usize)?;
    let lines = formula.lines().enumerate().map(|(index, line)| {
        let count = u32::from(index == chosen);
        match line
            .split_once(" >= ")
            .filter(|_| demand_lines.contains(&index) || line.starts_with(">="))
        {
            Some((sum, _)) => format!("{sum} >= {count} ;\n"),
            None if line.starts_with(">= ") => ">= 0 ;\n".to_owned(),
            None => format!("{line}\n"),
        }
    });
    Some(lines.collect())
}

/// The formula for the same plan with hosts 64 times as large. Returns `None` if that does not make
/// the plan feasible.
fn with_larger_hosts(plan: &Plan, failed: &[HostIndex]) -> Option<String> {
    let mut larger = plan.clone();
    for host in &mut larger.hosts {
        host.memory = Memory::from_kib(host.memory.kib() * 64);
        host.cores *= 64;
    }
    let assessment = assess_fully(&larger, Effort::QUICK).assessment?;
    let is_placed = matches!(assessment.best_placement.planned, Answer::Placed(_));
    is_placed.then(|| Formula::new(&assessment.cluster.with_merged_affinity(), failed).text())
}

/// Corrupts the proof by changing its divisors. Returns `None` if it has no division.
fn with_other_divisors(proof: &str) -> Option<String> {
    let tokens: Vec<&str> = proof.split(' ').collect();
    let changed = tokens.iter().enumerate().map(|(index, token)| {
        let next = tokens.get(index + 1).map(|next| next.trim_end_matches(";\n"));
        // Proof steps are in postfix notation, so a divisor precedes its operator.
        let divides = next.is_some_and(|next| matches!(next.split(';').next(), Some("d" | "m")));
        match token.parse::<i128>() {
            Ok(divisor) if divides => (divisor * 3 + 1).to_string(),
            _ => (*token).to_owned(),
        }
    });
    let changed = changed.collect::<Vec<String>>().join(" ");
    (changed != proof).then_some(changed)
}

#[test]
fn veripb_accepts_valid_proofs_and_rejects_invalid_ones() {
    if !require_tool("veripb") {
        return;
    }
    let dir = TempDir::new("random");
    let (mut proved, mut rejected_one_vm, mut rejected_larger_hosts, mut rejected_divisors) =
        (0, 0, 0, 0);
    let seeds = sample(3_000);
    let total = seeds.len() as u32;
    for seed in seeds {
        let mut random = Random::new(seed ^ 0x9c0f);
        let plan = Case::with_all_fields(&mut random, false).plan();
        let Some(verified) = verified_proof(&plan, &format!("seed {seed}"), &dir) else {
            continue;
        };
        proved += 1;
        if let Some(feasible_formula) = with_larger_hosts(&plan, &verified.refutation.failed) {
            let verdict = dir.run_veripb(&feasible_formula, &verified.proof);
            assert!(
                matches!(verdict, Verdict::Rejected(_)),
                "seed {seed}: {verdict:?}\n{feasible_formula}\n{}",
                verified.proof
            );
            rejected_larger_hosts += 1;
        }
        if let Some(corrupted_proof) = with_other_divisors(&verified.proof) {
            // Some proofs remain valid with other divisors. A larger divisor can also empty an
            // inequality, and VeriPB panics if it then has to multiply that by 2^63 or more.
            let verdict = dir.run_veripb(&verified.formula, &corrupted_proof);
            rejected_divisors += u32::from(matches!(verdict, Verdict::Rejected(_)));
        }
        // A VM that is too large for every host is infeasible even on its own.
        // The proof labels the steps that exclude such a VM with `@u`.
        if verified.proof.contains("@u") {
            continue;
        }
        for _ in 0..4 {
            let Some(feasible_formula) = with_one_vm(&verified.formula, &mut random) else {
                break;
            };
            let verdict = dir.run_veripb(&feasible_formula, &verified.proof);
            assert!(
                matches!(verdict, Verdict::Rejected(_)),
                "seed {seed}: {verdict:?}\n{feasible_formula}\n{}",
                verified.proof
            );
            rejected_one_vm += 1;
        }
    }
    println!(
        "{proved} proofs accepted; rejected: {rejected_one_vm}, {rejected_larger_hosts}, {rejected_divisors}"
    );
    assert!(proved > total / 10 && rejected_one_vm > total / 3);
    assert!(rejected_larger_hosts > total / 30 && rejected_divisors > total / 300);
}

/// Parses each inequality into its (coefficient, variable index) terms and the lower bound of their
/// sum.
fn inequalities(formula: &str) -> Vec<(Vec<(i128, usize)>, i128)> {
    let lines = formula.lines().filter(|line| !line.starts_with('*'));
    let parse_line = |line: &str| {
        let (sum, lower_bound) = line.trim_end_matches(" ;").split_once(">= ").unwrap();
        let tokens: Vec<&str> = sum.split_whitespace().collect();
        let terms = tokens.chunks(2).map(|term| {
            // Variables are named `x1`, `x2` and so on.
            let variable: usize = term[1][1..].parse().unwrap();
            (term[0].parse().unwrap(), variable - 1)
        });
        (terms.collect(), lower_bound.parse().unwrap())
    };
    lines.map(parse_line).collect()
}

/// Decides satisfiability by brute force. Returns `None` if there are too many variables.
fn is_satisfiable(formula: &str) -> Option<bool> {
    let rows = inequalities(formula);
    let terms = rows.iter().flat_map(|(terms, _)| terms);
    let variables = terms.map(|(_, variable)| variable + 1).max().unwrap_or(0);
    let satisfies = |bits: u32, (terms, lower_bound): &(Vec<(i128, usize)>, i128)| {
        let chosen = terms.iter().filter(|(_, variable)| bits >> variable & 1 == 1);
        chosen.map(|(coefficient, _)| coefficient).sum::<i128>() >= *lower_bound
    };
    let is_solution = |bits: u32| rows.iter().all(|row| satisfies(bits, row));
    (variables <= 14).then(|| (0..1 << variables).any(is_solution))
}

/// If some placement survives every failure, the formula for each failure must be satisfiable.
#[test]
fn formula_of_a_feasible_plan_is_satisfiable() {
    let mut checked = 0;
    let seeds = sample(3_000);
    let total = seeds.len() as u32;
    for seed in seeds {
        let mut random = Random::new(seed ^ 0x0b5);
        let plan = Case::with_all_fields(&mut random, false).plan();
        let Some(assessment) = assess_fully(&plan, Effort::THOROUGH).assessment else {
            continue;
        };
        if !matches!(assessment.best_placement.planned, Answer::Placed(_)) {
            continue;
        }
        let cluster = assessment.cluster.with_merged_affinity();
        let units = cluster.failure_units.iter().map(|unit| unit.hosts.clone());
        // Each failure unit alone, and then no failure.
        let failures = units.filter(|_| cluster.failures > 0).chain([Vec::new()]);
        for failed in failures {
            let text = Formula::new(&cluster, &failed).text();
            let satisfiable = is_satisfiable(&text);
            assert_ne!(satisfiable, Some(false), "seed {seed}: {failed:?}\n{text}");
            checked += u32::from(satisfiable.is_some());
        }
    }
    println!("{checked} satisfiable formulas");
    assert!(checked > total / 10);
}

/// A few nearly full hosts with few VM sizes. Refuting these requires trying every way to fill a
/// host.
#[test]
fn veripb_accepts_proofs_that_enumerate_host_packings() {
    if !require_tool("veripb") {
        return;
    }
    let dir = TempDir::new("fillings");
    let (mut proved, mut searched) = (0, 0);
    let seeds = sample(400);
    let total = seeds.len() as u32;
    for seed in seeds {
        let mut random = Random::new(seed ^ 0xf111);
        let hosts = 3 + random.below(4);
        let host = HostGroup {
            count: hosts as u32,
            reserve: Some(Memory::ZERO),
            ..HostGroup::new("h", Memory::from_gib(100), 64)
        };
        // The VMs need exactly the memory that remains after one host fails.
        let mut remaining_gib = (hosts - 1) * 100;
        let mut vms = Vec::new();
        while remaining_gib > 0 {
            let size = (15 + random.below(40)).min(remaining_gib);
            let count = (1 + random.below(3)).min(remaining_gib / size);
            remaining_gib -= size * count;
            vms.push(VmGroup {
                count: count as u32,
                ..VmGroup::new(&format!("vm{}-", vms.len()), Memory::from_gib(size), 1)
            });
        }
        let plan = Plan { hosts: vec![host], vms, ..Plan::empty("Full", PlatformId::KvmPacemaker) };
        if let Some(verified) = verified_proof(&plan, &format!("seed {seed}"), &dir) {
            proved += 1;
            searched += u32::from(uses_search(&verified.refutation));
        }
    }
    println!("{proved} proofs accepted, {searched} of them with searches");
    assert!(searched > total / 40);
}

#[test]
fn veripb_accepts_proofs_for_published_cases() {
    if !require_tool("veripb") {
        return;
    }
    let dir = TempDir::new("published");
    let (mut proved, mut searched) = (0, 0);
    let cases = published::cases();
    for (name, case) in &cases {
        if let Some(verified) = verified_proof(&published::plan(case), name, &dir) {
            proved += 1;
            searched += u32::from(uses_search(&verified.refutation));
        }
    }
    println!("{proved} proofs of {} cases accepted, {searched} of them with searches", cases.len());
    assert!(proved > 3);
}

/// A failure leaves two hosts for three VMs that each need more than half a host.
#[test]
fn small_proof_matches_the_documentation() {
    let host = HostGroup {
        count: 3,
        reserve: Some(Memory::ZERO),
        ..HostGroup::new("h", Memory::from_gib(10), 16)
    };
    let vm = VmGroup { count: 3, ..VmGroup::new("vm", Memory::from_gib(6), 1) };
    let plan =
        Plan { hosts: vec![host], vms: vec![vm], ..Plan::empty("Small", PlatformId::KvmPacemaker) };
    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    let infeasibility = refutation(assessment.capacity_only()).unwrap();
    assert!(matches!(infeasibility.reason, Reason::Prices(_)), "{infeasibility:?}");
    let export = |kind| exported(&plan, kind, Effort::THOROUGH).unwrap();
    let (formula, proof) = (export("formula"), export("proof"));
    assert_eq!((formula.name.as_str(), proof.name.as_str()), ("small-no.opb", "small-no.pbp"));
    let documented = include_str!("../../../../docs/reference/export.md");
    assert!(documented.contains(&formula.text), "{}", formula.text);
    if require_tool("veripb") {
        assert_eq!(TempDir::new("small").run_veripb(&formula.text, &proof.text), Verdict::Accepted);
    }
}
