//! Words the condition of a second plan.

use headroom_analysis::advice::fixes::{Assumption, Binding, Condition, Tie};
use headroom_model::base::words::{alternatives, are, capitalized, list, verb, vms};
use headroom_model::settings::choices::Choice;
use headroom_model::units::excerpt;

/// The most VMs that a sentence names.
const MAX_NAMES: usize = 3;

/// The condition as a clause, such as `if dc1 or dc2 may stay down with its host`.
pub fn clause(condition: &Condition) -> String {
    let mut clauses = Vec::from_iter(condition.gives_up().then(|| tied_clause(condition)));
    clauses.extend(unknown_clauses(condition, assumed_clause));
    format!("if {}", list(clauses, usize::MAX))
}

/// What must be confirmed, such as `the disks fit`. `None` if VMs only stay down.
pub(super) fn unknowns(condition: &Condition) -> Option<String> {
    let word = |assumption| match assumption {
        Assumption::EnoughCpu => "the CPU can carry the peak load after a failure".to_owned(),
        other => assumed_clause(other),
    };
    Some(list(unknown_clauses(condition, word), usize::MAX)).filter(|clause| !clause.is_empty())
}

fn unknown_clauses(
    condition: &Condition,
    word: fn(Assumption) -> String,
) -> impl Iterator<Item = String> {
    let version = condition.version().map(|release| format!("the cluster has {release} or later"));
    condition.assumptions().iter().copied().map(word).chain(version)
}

/// The sentence on the VMs that do not restart, without a period.
pub(super) fn staying_down(condition: &Condition) -> String {
    match &labels(condition)[..] {
        [name] => format!("If its host fails, {name} stays down"),
        names => format!("If their hosts fail, {} stay down", list(names, MAX_NAMES)),
    }
}

/// The title of the column with the answers under the condition. Unless the condition is a single
/// assumption, the title refers to a sentence with its [`cause`] or [`clause`].
pub(crate) fn column_title(condition: &Condition) -> String {
    match (condition.gives_up(), condition.assumptions()) {
        (false, []) => capitalized(&clause(condition)),
        _ if condition.version().is_some() => "Under these conditions".to_owned(),
        (true, []) => "If that is acceptable".to_owned(),
        (false, [_]) => capitalized(&clause(condition)),
        _ => "Under these conditions".to_owned(),
    }
}

/// The sentence that explains why VMs stay down. `None` if the condition has only assumptions.
pub fn cause(condition: &Condition) -> Option<String> {
    let (mut rules, mut bound, mut bindings) = (Vec::new(), Vec::new(), Vec::new());
    for (tie, members) in condition.ties() {
        match tie {
            Tie::AntiAffinity(rule) => rules.push((format!("“{}”", excerpt(rule)), members.len())),
            Tie::Host(binding) => {
                bound.extend(members.iter().map(|name| label(name)));
                bindings.push(*binding);
            }
        }
    }
    let mut sentences = Vec::from_iter(rule_sentence(&rules, condition.hosts()));
    match bindings[..] {
        [] => {}
        [binding] => sentences.push(bound_sentence(&bound, binding)),
        _ => sentences.push(bound_sentence(&bound, Binding::Other)),
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// `rules` has the quoted name of each rule, and its number of VMs.
fn rule_sentence(rules: &[(String, usize)], hosts: usize) -> Option<String> {
    let fills_hosts = rules.iter().all(|(_, members)| *members == hosts);
    let names = list(rules.iter().map(|(name, _)| name), MAX_NAMES);
    Some(match rules {
        [] => return None,
        [_] if fills_hosts => format!(
            "The rule {names} keeps {} apart on {hosts} hosts, so one stays down when its host fails.",
            vms(hosts as u64)
        ),
        [(_, members)] => format!(
            "The rule {names} keeps {} apart, and the failures can leave no host for one of them.",
            vms(*members as u64)
        ),
        _ if fills_hosts => format!(
            "The rules {names} each separate {} on {hosts} hosts, so one of each stays down when \
             its host fails.",
            vms(hosts as u64)
        ),
        _ => format!(
            "The rules {names} keep their VMs apart, and the failures can leave no host for some."
        ),
    })
}

fn bound_sentence(names: &[String], binding: Binding) -> String {
    let number = names.len() as u64;
    let (hosts, pronoun) = if number == 1 { ("its host", "it") } else { ("their hosts", "them") };
    let means = match binding {
        Binding::Device => " by a device",
        Binding::Disk => " by a disk",
        Binding::Rule => " by a rule",
        Binding::Other => "",
    };
    format!(
        "{} {} tied to {hosts}{means}, and {} down with {pronoun}.",
        list(names, MAX_NAMES),
        are(number),
        verb(number, "stay")
    )
}

fn tied_clause(condition: &Condition) -> String {
    let names = labels(condition);
    if names.len() <= MAX_NAMES {
        format!("{} may stay down with its host", alternatives(&names))
    } else {
        format!("{} may stay down with their hosts", list(names, MAX_NAMES))
    }
}

fn labels(condition: &Condition) -> Vec<String> {
    condition.tied_vms().into_iter().map(label).collect()
}

fn label(name: &str) -> String {
    excerpt(if name.trim().is_empty() { "Unnamed VM" } else { name })
}

fn assumed_clause(assumption: Assumption) -> String {
    match assumption {
        Assumption::NoFurtherRules => "there are no further placement rules".to_owned(),
        Assumption::EnoughCpu => "the CPU suffices".to_owned(),
        Assumption::EnoughDram => "the active memory fits in DRAM".to_owned(),
        Assumption::NoOtherObstacle => "nothing else blocks a restart".to_owned(),
        Assumption::Protection(protection) => {
            format!("the data is stored with {}", protection.word().phrase)
        }
        Assumption::DisksFit => "the disks fit".to_owned(),
        Assumption::Mirror => "the storage is mirrored between the rooms".to_owned(),
        Assumption::ThirdPlace => "the witness is in a third location".to_owned(),
        Assumption::Support => "the platform supports it".to_owned(),
        Assumption::SiteStorage => "the storage survives the loss of any site".to_owned(),
    }
}
