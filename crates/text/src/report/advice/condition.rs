//! Words the condition of a second plan.

use crate::advice::fixes::{Assumption, Binding, Condition, Tie};
use crate::base::words::{alternatives, are, capitalized, list, verb, vms};
use crate::settings::choices::Choice;
use crate::units::excerpt;

/// The most VMs that a sentence names.
const MAX_NAMES: usize = 3;

/// The condition as a clause, such as `if dc1 or dc2 may stay down with its host`.
pub fn clause(condition: &Condition) -> String {
    let mut clauses = Vec::from_iter(condition.gives_up().then(|| tied_clause(condition)));
    clauses.extend(condition.assumptions().iter().copied().map(assumed_clause));
    format!("if {}", list(clauses, usize::MAX))
}

/// The title of the column with the answers under the condition. Unless the condition is a single
/// assumption, the title refers to a sentence with its [`cause`] or [`clause`].
pub fn column_title(condition: &Condition) -> String {
    match (condition.gives_up(), condition.assumptions()) {
        (true, []) => "If that is acceptable".to_owned(),
        (false, [_]) => capitalized(&clause(condition)),
        _ => "Under these conditions".to_owned(),
    }
}

/// The sentence that explains why VMs stay down. `None` if the condition has only assumptions.
pub fn cause(condition: &Condition) -> Option<String> {
    Some(match condition.ties() {
        [] => return None,
        [(Tie::AntiAffinity(rule), members)] => {
            let (rule, number) = (excerpt(rule), members.len());
            let effect = if number == condition.hosts() {
                format!(" on {number} hosts, so one stays down when its host fails")
            } else {
                ", and the failures can leave no host for one of them".to_owned()
            };
            format!("The rule “{rule}” keeps {} apart{effect}.", vms(number as u64))
        }
        [(Tie::Host(binding), _)] => bound_sentence(&labels(condition), *binding),
        _ => bound_sentence(&labels(condition), Binding::Other),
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
    let label = |name: &str| excerpt(if name.trim().is_empty() { "Unnamed VM" } else { name });
    condition.tied_vms().into_iter().map(label).collect()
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
        Assumption::SiteStorage => "the storage survives the loss of any site".to_owned(),
    }
}
