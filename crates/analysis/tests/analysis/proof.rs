//! VeriPB, an independent checker, accepts the infeasibility proofs and rejects them for feasible cases.

#![cfg(not(target_family = "wasm"))] // The checker reads files as only a whole machine has them.

mod yes;

use std::fs;
use std::path::PathBuf;

use headroom::assess::assess;
use headroom::cluster::HostIndex;
use headroom::format::export::{exported, why_none};
use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom::packing::bounds::Reason;
use headroom::packing::prices::Ground;
use headroom::placement::{Answer, Refutation};
use headroom::proof::{Formula, derivation, refutation};
use headroom::settings::Effort;
use headroom::units::Memory;

use test_support::oracle::{Case, Random, sample};
use test_support::published;

/// A folder for two files, gone when the test ends.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Folder {
        let path =
            std::env::temp_dir().join(format!("headroom-proof-{name}-{}", std::process::id()));
        fs::create_dir_all(&path).unwrap();
        Folder(path)
    }

    /// Whether VeriPB finds that the proof refutes the formula.
    fn accepts(&self, formula: &str, proof: &str) -> Result<(), String> {
        let args = veripb::args::Args {
            formula: self.0.join("no.opb"),
            derivation: self.0.join("no.pbp"),
            print_verification_result: false,
            ..Default::default()
        };
        fs::write(&args.formula, formula).unwrap();
        fs::write(&args.derivation, proof).unwrap();
        veripb::run_checker(args).map_err(|error| error.to_string())
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

fn is_searched(refutation: &Refutation) -> bool {
    let Reason::Prices(proof) = &refutation.reason else {
        return false;
    };
    let mut classes = proof.classes.iter();
    classes.any(|class| class.ground == Ground::Search)
}

/// A “no” that VeriPB has accepted.
struct Accepted {
    formula: String,
    proof: String,
    why: Refutation,
}

/// The “no” about a plan, if there is one that sums, counts or prices show.
fn accepted(plan: &Plan, name: &str, folder: &Folder) -> Option<Accepted> {
    let answers = assess(plan, Effort::THOROUGH).answers?;
    let Answer::Impossible(why) = answers.planned else {
        return None;
    };
    let together = answers.cluster.together();
    let formula = Formula::of(&together, &why.failed);
    let text = formula.text();
    let Some(proof) = derivation(&formula, &why.reason) else {
        let is_search = matches!(
            why.reason,
            Reason::Exhausted { .. } | Reason::NoPlacement { .. } | Reason::NoRestart { .. }
        );
        assert!(is_search, "{name}: no proof of {:?}", why.reason);
        let said = why_none(plan, "proof", Effort::THOROUGH);
        assert!(said.contains("trying every placement"), "{name}: {said}");
        return None;
    };
    let checked = folder.accepts(&text, &proof);
    assert_eq!(checked, Ok(()), "{name}: {why:?}\n{text}\n{proof}");
    Some(Accepted {
        formula: text,
        proof,
        why,
    })
}

/// The same question with a single VM, of a kind that has room somewhere.
fn with_one_vm(formula: &str, random: &mut Random) -> Option<String> {
    let wanted: Vec<usize> = (formula.lines().enumerate())
        .filter(|(_, line)| line.starts_with('+'))
        .map(|(at, _)| at)
        .collect();
    let chosen = *wanted.get(random.below(wanted.len().max(1) as u64) as usize)?;
    let lines = formula.lines().enumerate().map(|(at, line)| {
        let count = u32::from(at == chosen);
        match line
            .split_once(" >= ")
            .filter(|_| wanted.contains(&at) || line.starts_with(">="))
        {
            Some((sum, _)) => format!("{sum} >= {count} ;\n"),
            None if line.starts_with(">= ") => ">= 0 ;\n".to_owned(),
            None => format!("{line}\n"),
        }
    });
    Some(lines.collect())
}

/// The same question with hosts of which some placement survives the losses; `None`: more room is not enough.
fn with_larger_hosts(plan: &Plan, failed: &[HostIndex]) -> Option<String> {
    let mut larger = plan.clone();
    for host in &mut larger.hosts {
        host.memory = Memory::from_kib(host.memory.kib() * 64);
        host.cores *= 64;
    }
    let answers = assess(&larger, Effort::QUICK).answers?;
    let is_placed = matches!(answers.planned, Answer::Placed(_));
    is_placed.then(|| Formula::of(&answers.cluster.together(), failed).text())
}

/// The same proof with other divisors; `None`: it divides by nothing.
fn with_other_divisors(proof: &str) -> Option<String> {
    let words: Vec<&str> = proof.split(' ').collect();
    let changed = words.iter().enumerate().map(|(at, word)| {
        let next = words.get(at + 1).map(|next| next.trim_end_matches(";\n"));
        let divides = next.is_some_and(|next| matches!(next.split(';').next(), Some("d" | "m")));
        match word.parse::<i128>() {
            Ok(divisor) if divides => (divisor * 3 + 1).to_string(),
            _ => (*word).to_owned(),
        }
    });
    let changed = changed.collect::<Vec<String>>().join(" ");
    (changed != proof).then_some(changed)
}

#[test]
fn others_accept_what_is_refuted_and_reject_what_is_not() {
    let folder = Folder::new("random");
    let (mut proved, mut rejected, mut by_room, mut by_divisor) = (0, 0, 0, 0);
    let seeds = sample(3_000);
    let total = seeds.len() as u32;
    for seed in seeds {
        let mut random = Random::new(seed ^ 0x9c0f);
        let plan = Case::with_all_fields(&mut random, false).plan();
        let Some(no) = accepted(&plan, &format!("seed {seed}"), &folder) else {
            continue;
        };
        proved += 1;
        if let Some(easy) = with_larger_hosts(&plan, &no.why.failed) {
            let verdict = folder.accepts(&easy, &no.proof);
            assert!(verdict.is_err(), "seed {seed}\n{easy}\n{}", no.proof);
            by_room += 1;
        }
        if let Some(wrong) = with_other_divisors(&no.proof) {
            // Some proofs hold with several divisors.
            by_divisor += u32::from(folder.accepts(&no.formula, &wrong).is_err());
        }
        // A VM that is too large for every host has no room alone either.
        if no.proof.contains("@u") {
            continue;
        }
        for _ in 0..4 {
            let Some(easy) = with_one_vm(&no.formula, &mut random) else {
                break;
            };
            let verdict = folder.accepts(&easy, &no.proof);
            assert!(verdict.is_err(), "seed {seed}\n{easy}\n{}", no.proof);
            rejected += 1;
        }
    }
    println!("{proved} proofs accepted; rejected: {rejected}, {by_room}, {by_divisor}");
    assert!(proved > total / 10 && rejected > total / 3);
    assert!(by_room > total / 30 && by_divisor > total / 300);
}

/// Each inequality of a formula: factors with their variables, and the least sum.
fn inequalities(formula: &str) -> Vec<(Vec<(i128, usize)>, i128)> {
    let lines = formula.lines().filter(|line| !line.starts_with('*'));
    let read = |line: &str| {
        let (sum, least) = line.trim_end_matches(" ;").split_once(">= ").unwrap();
        let words: Vec<&str> = sum.split_whitespace().collect();
        let terms = words.chunks(2).map(|term| {
            let number: usize = term[1][1..].parse().unwrap();
            (term[0].parse().unwrap(), number - 1)
        });
        (terms.collect(), least.parse().unwrap())
    };
    lines.map(read).collect()
}

/// Whether any choice of variables makes all inequalities hold; `None`: too many to try.
fn has_an_answer(formula: &str) -> Option<bool> {
    let rows = inequalities(formula);
    let terms = rows.iter().flat_map(|(terms, _)| terms);
    let variables = terms.map(|(_, at)| at + 1).max().unwrap_or(0);
    let holds = |choice: u32, (terms, least): &(Vec<(i128, usize)>, i128)| {
        let chosen = terms.iter().filter(|(_, at)| choice >> at & 1 == 1);
        chosen.map(|(factor, _)| factor).sum::<i128>() >= *least
    };
    let is_answer = |choice: u32| rows.iter().all(|row| holds(choice, row));
    (variables <= 14).then(|| (0..1 << variables).any(is_answer))
}

/// What is placed so that any loss is survived makes no question about a loss impossible.
#[test]
fn the_question_is_no_harder_than_the_plan() {
    let mut asked = 0;
    let seeds = sample(3_000);
    let total = seeds.len() as u32;
    for seed in seeds {
        let mut random = Random::new(seed ^ 0x0b5);
        let plan = Case::with_all_fields(&mut random, false).plan();
        let Some(answers) = assess(&plan, Effort::THOROUGH).answers else {
            continue;
        };
        if !matches!(answers.planned, Answer::Placed(_)) {
            continue;
        }
        let together = answers.cluster.together();
        let units = together.failure_units.iter().map(|unit| unit.hosts.clone());
        let losses = units.filter(|_| together.failures > 0).chain([Vec::new()]);
        for failed in losses {
            let text = Formula::of(&together, &failed).text();
            let answer = has_an_answer(&text);
            assert_ne!(answer, Some(false), "seed {seed}: {failed:?}\n{text}");
            asked += u32::from(answer.is_some());
        }
    }
    println!("{asked} questions with an answer");
    assert!(asked > total / 10);
}

/// Few hosts, nearly full of VMs of few sizes: every filling of a host must be tried to refute them.
#[test]
fn others_accept_what_only_fillings_refute() {
    let folder = Folder::new("fillings");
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
        let mut left = (hosts - 1) * 100;
        let mut vms = Vec::new();
        while left > 0 {
            let size = (15 + random.below(40)).min(left);
            let count = (1 + random.below(3)).min(left / size);
            left -= size * count;
            vms.push(VmGroup {
                count: count as u32,
                ..VmGroup::new(&format!("vm{}-", vms.len()), Memory::from_gib(size), 1)
            });
        }
        let plan = Plan {
            hosts: vec![host],
            vms,
            ..Plan::empty("Full", PlatformId::KvmPacemaker)
        };
        if let Some(no) = accepted(&plan, &format!("seed {seed}"), &folder) {
            proved += 1;
            searched += u32::from(is_searched(&no.why));
        }
    }
    println!("{proved} proofs accepted, {searched} of them with searches");
    assert!(searched > total / 40);
}

/// The refutations of cases that others published.
#[test]
fn others_accept_what_is_refuted_of_published_cases() {
    let folder = Folder::new("published");
    let (mut proved, mut searched) = (0, 0);
    let cases = published::cases();
    for (name, case) in &cases {
        if let Some(no) = accepted(&published::plan(case), name, &folder) {
            proved += 1;
            searched += u32::from(is_searched(&no.why));
        }
    }
    println!(
        "{proved} proofs of {} cases accepted, {searched} of them with searches",
        cases.len()
    );
    assert!(proved > 3);
}

/// Two hosts for three VMs that each need more than half of one.
#[test]
fn a_small_no_reads_like_this() {
    let host = HostGroup {
        count: 3,
        reserve: Some(Memory::ZERO),
        ..HostGroup::new("h", Memory::from_gib(10), 16)
    };
    let vm = VmGroup {
        count: 3,
        ..VmGroup::new("vm", Memory::from_gib(6), 1)
    };
    let plan = Plan {
        hosts: vec![host],
        vms: vec![vm],
        ..Plan::empty("Small", PlatformId::KvmPacemaker)
    };
    let answers = assess(&plan, Effort::THOROUGH).answers.unwrap();
    let why = refutation(&answers).unwrap();
    assert!(matches!(why.reason, Reason::Prices(_)), "{why:?}");
    let file = |kind| exported(&plan, kind, Effort::THOROUGH).unwrap();
    let (formula, proof) = (file("formula"), file("proof"));
    assert_eq!(
        (formula.name.as_str(), proof.name.as_str()),
        ("small-no.opb", "small-no.pbp")
    );
    let documented = include_str!("../../../../docs/proof.md");
    assert!(documented.contains(&formula.text), "{}", formula.text);
    assert_eq!(
        Folder::new("small").accepts(&formula.text, &proof.text),
        Ok(())
    );
}
