//! Groups repeated findings, so that the list of problems stays short.

use headroom_model::base::Interner;
use headroom_model::base::problem::{Code, Place, Problem, Severity};
use headroom_model::base::words::{counted, list};
use headroom_model::units::count;

/// The maximum number of items that a warning names. The rest are only counted.
const MAX_NAMED: usize = 3;
/// The maximum number of errors listed per code. Each marks an input that must be corrected.
const MAX_ERRORS: usize = 8;

/// The VMs, hosts or other items that one warning is about.
#[derive(Default)]
pub(super) struct Repeats {
    first_place: Option<Place>,
    named: Vec<String>,
    unnamed: u64,
}

impl Repeats {
    /// Adds an item. `describe` gives its name and values, and runs only for the first few.
    pub(super) fn add(&mut self, place: Place, describe: impl FnOnce() -> String) {
        self.first_place.get_or_insert(place);
        if self.named.len() < MAX_NAMED {
            self.named.push(describe());
        } else {
            self.unnamed += 1;
        }
    }

    /// Adds one problem, made from the first item's place and the list of items, unless there are none.
    pub(super) fn report(
        mut self,
        problems: &mut Vec<Problem>,
        make_problem: impl FnOnce(Place, String) -> Problem,
    ) {
        if self.unnamed > 0 {
            self.named.push(format!("{} more", count(self.unnamed)));
        }
        let items = list(self.named, usize::MAX);
        problems.extend(self.first_place.map(|place| make_problem(place, items)));
    }
}

/// Merges the warnings that share a code, a field and an action, and limits the errors of each code.
pub(super) fn condense(problems: Vec<Problem>) -> Vec<Problem> {
    let mut keys: Interner<(Code, &'static str, String)> = Interner::default();
    let mut groups: Vec<Vec<Problem>> = Vec::new();
    for problem in problems {
        let key = match problem.severity {
            Severity::Error => (problem.code, "", String::new()),
            Severity::Warning => (problem.code, field(&problem.place), problem.action.clone()),
        };
        let (index, is_new) = keys.insert_full(key);
        if is_new {
            groups.push(Vec::new());
        }
        groups[index].push(problem);
    }
    groups.into_iter().flat_map(shorten).collect()
}

/// Truncates a group of similar problems and reports how many were omitted. Warnings are also
/// joined into one.
fn shorten(mut group: Vec<Problem>) -> Vec<Problem> {
    let is_error = group.iter().any(|problem| problem.severity == Severity::Error);
    let max_listed = if is_error { MAX_ERRORS } else { MAX_NAMED };
    let omitted = group.len().saturating_sub(max_listed) as u64;
    group.truncate(max_listed);
    if !is_error {
        group.dedup_by(|later, first| {
            first.cause = format!("{} {}", first.cause, later.cause);
            true
        });
    }
    if let Some(last) = group.last_mut().filter(|_| omitted > 0) {
        let more = counted(omitted, "more entry has", "more entries have");
        last.cause = format!("{} {more} the same problem.", last.cause);
    }
    group
}

fn field(place: &Place) -> &'static str {
    match place {
        Place::Field(path)
        | Place::Host(_, path)
        | Place::Vm(_, path)
        | Place::Pool(_, path)
        | Place::Service(_, path) => path,
        Place::Plan | Place::Row(_) | Place::Text => "",
    }
}
