//! Collects the problems of an import, each with the cluster and the list that it concerns.

use crate::base::problem::{Place, Problem};
use crate::base::words::counted;
use crate::facts::{Origin, Scope};
use crate::model::{CheckKind, NoteResult};
use crate::report::listed;
use headroom_document::{code, limits};

/// The most problems that are kept for all clusters together. Further ones are only counted.
const MAX_KEPT: usize = 25 * limits::PROBLEMS;

/// One of the two lists of a plan, which can be imported separately.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Half {
    Hosts,
    Vms,
}

/// A problem and what it concerns.
#[derive(Debug, Clone)]
pub(crate) struct Reported {
    pub(crate) problem: Problem,
    /// The note that the plan gets for it.
    pub(crate) note: Option<(CheckKind, NoteResult)>,
    pub(crate) half: Option<Half>,
    /// The host or VM of its row; empty if it is not about one row.
    subject: String,
    origin: Origin,
    scope: Scope,
}

/// The problems of an import.
#[derive(Debug, Clone, Default)]
pub(crate) struct Problems {
    kept: Vec<Reported>,
    dropped: usize,
    /// The problem for which there is no plan, whatever else could be read.
    refusal: Option<Problem>,
}

/// The check that a problem leaves unconfirmed.
pub(crate) fn unconfirmed_check(code: u16) -> Option<CheckKind> {
    match code {
        code::LOCAL_STORAGE => Some(CheckKind::Storage),
        code::RULE_NOT_TAKEN => Some(CheckKind::Rules),
        code::UNREADABLE_CELL
        | code::EMPTY_CELL
        | code::DOUBTFUL_HOST
        | code::INCOMPLETE
        | code::SEVERAL_IN_NAME
        | code::UNCLEAR_CLUSTERS => Some(CheckKind::Inventory),
        _ => None,
    }
}

impl Problems {
    pub(crate) fn warn(&mut self, code: u16, place: Place, cause: String, action: &str) {
        self.push(Problem::warning(code, place, cause, action));
    }

    /// A warning about the input as a whole.
    pub(crate) fn warn_input(&mut self, code: u16, cause: String, action: &str) {
        self.warn(code, Place::Text, cause, action);
    }

    /// A warning that lists names, unless there are none: "2 hosts are offline: a, b." `are` is its
    /// beginning for one and for several.
    pub(crate) fn warn_names(
        &mut self,
        code: u16,
        names: &[&str],
        are: (&str, &str),
        what: &str,
        action: &str,
    ) {
        if !names.is_empty() {
            let number = counted(names.len() as u64, are.0, are.1);
            let cause = format!("{number} {what}: {}.", listed(names));
            self.warn_input(code, cause, action);
        }
    }

    /// A problem of every cluster, with the usual note for its code.
    pub(crate) fn push(&mut self, problem: Problem) {
        self.push_for(Origin::default(), problem, None);
    }

    /// A problem of powered-off VMs, which affects the check only if the plan counts them.
    pub(crate) fn push_about_stopped(&mut self, problem: Problem, check: CheckKind) {
        let cause = problem.cause + " This concerns only powered-off VMs.";
        let problem = Problem::warning(code::STOPPED_VMS, problem.place, cause, &problem.action);
        self.push_for(Origin::default(), problem, Some((check, NoteResult::Read)));
    }

    /// A problem of one cluster. `note` replaces the usual note for its code.
    pub(crate) fn push_for(
        &mut self,
        mut origin: Origin,
        problem: Problem,
        note: Option<(CheckKind, NoteResult)>,
    ) {
        let usual = unconfirmed_check(problem.code.0).map(|check| (check, NoteResult::Unread));
        let note = note.or(usual);
        if let Some(beyond) = self.kept.get(MAX_KEPT..) {
            // The first problem of each kind past the limit stands for the rest, in every cluster.
            let is_same = |one: &Reported| one.problem.code == problem.code && one.note == note;
            if beyond.iter().any(is_same) {
                self.dropped += 1;
                return;
            }
            origin = Origin::default();
        }
        self.kept.push(Reported {
            problem,
            note,
            half: None,
            subject: String::new(),
            origin,
            scope: Scope::All,
        });
    }

    /// A position for the `attribute` methods, which apply to all problems reported after it.
    pub(crate) fn mark(&self) -> usize {
        self.kept.len()
    }

    fn since(&mut self, mark: usize) -> impl Iterator<Item = &mut Reported> {
        self.kept.iter_mut().take(MAX_KEPT).skip(mark)
    }

    /// Attributes problems to one row, by its name and origin.
    pub(crate) fn attribute_to_row(&mut self, mark: usize, row: impl Fn() -> (String, Origin)) {
        for reported in self.since(mark) {
            (reported.subject, reported.origin) = row();
        }
    }

    /// Attributes problems to the list of hosts or of VMs.
    pub(crate) fn attribute_to_half(&mut self, mark: usize, half: Half) {
        for reported in self.since(mark) {
            reported.half = Some(half);
        }
    }

    /// Attributes problems to the cluster that a file stands for.
    pub(crate) fn attribute_to_file(&mut self, mark: usize, cluster: &str) {
        for reported in self.since(mark) {
            cluster.clone_into(&mut reported.origin.file);
        }
    }

    /// Sets the scope of each problem. One whose cluster is unknown concerns all of them.
    pub(crate) fn resolve(&mut self, mut clusters: impl FnMut(&Origin) -> Vec<u32>) {
        for reported in &mut self.kept {
            let found = clusters(&reported.origin);
            if !found.is_empty() {
                reported.scope = Scope::Clusters(found);
            }
        }
    }

    /// The problems of some clusters, and those of all.
    pub(crate) fn of_clusters(&self, clusters: &[u32]) -> Problems {
        let kept = self.kept.iter();
        let kept = kept.filter(|one| one.scope.includes_any(clusters));
        Problems {
            kept: kept.cloned().collect(),
            dropped: self.dropped,
            refusal: None,
        }
    }

    /// Removes the problems of all clusters that were reported before a mark.
    pub(crate) fn remove_common(&mut self, mark: usize) {
        let mut index = 0;
        self.kept.retain(|one| {
            index += 1;
            index > mark || one.scope != Scope::All
        });
        self.dropped = 0;
    }

    pub(crate) fn has(&self, code: u16) -> bool {
        self.kept.iter().any(|one| one.problem.code.0 == code)
    }

    /// Withdraws problems that were reported before it was known what a list is about.
    pub(crate) fn take_back(&mut self, codes: &[u16]) {
        self.kept.retain(|one| !codes.contains(&one.problem.code.0));
    }

    /// Withdraws the problems with a code that concern one half.
    pub(crate) fn take_back_from(&mut self, half: Half, code: u16) {
        self.kept
            .retain(|one| one.problem.code.0 != code || one.half != Some(half));
    }

    /// Records a problem for which there is no plan at all. Only the first one is kept.
    pub(crate) fn refuse(&mut self, problem: Problem) {
        self.refusal.get_or_insert(problem);
    }

    pub(crate) fn refusal(&self) -> Option<&Problem> {
        self.refusal.as_ref()
    }

    /// The problems without repeats. Rows with the same problem are reported together, by name.
    pub(crate) fn grouped(&self) -> Vec<Reported> {
        let mut keys = crate::base::Interner::default();
        let mut groups: Vec<Vec<&Reported>> = Vec::new();
        for one in &self.kept {
            let (place, finding) = one.split().unwrap_or(("", &one.problem.cause));
            let list = place.trim_end_matches(|c: char| c.is_ascii_digit());
            let (index, is_new) = keys.insert_full((one.problem.code, one.half, list, finding));
            if is_new {
                groups.push(Vec::new());
            }
            if let Some(group) = groups.get_mut(index) {
                group.push(one);
            }
        }
        groups.iter().filter_map(|group| merged(group)).collect()
    }

    /// The problems to show. Those past the limit are counted in one line.
    pub(crate) fn into_list(self) -> Vec<Problem> {
        let (mut shown, mut more) = (Vec::new(), self.dropped);
        for Reported { problem, .. } in self.grouped() {
            let affects_check = crate::leaves_rows_out;
            if shown.len() < limits::PROBLEMS
                || affects_check(&problem) && !shown.iter().any(affects_check)
            {
                shown.push(problem);
            } else {
                more += 1;
            }
        }
        if more > 0 {
            shown.push(Problem::warning(
                code::MORE_PROBLEMS,
                Place::Text,
                format!("There are {more} more problems of this kind."),
                "Fix those listed, then import again to see the others.",
            ));
        }
        shown
    }
}

impl Reported {
    /// The place and the finding of a problem with one row: "vInfo, row 5" and the rest.
    fn split(&self) -> Option<(&str, &str)> {
        let Place::Row(line) = self.problem.place else {
            return None;
        };
        let end = format!("ow {line}: ");
        let at = self.problem.cause.find(&end)? + end.len();
        let (place, finding) = self.problem.cause.split_at(at);
        (!self.subject.is_empty()).then(|| (place.trim_end_matches(": "), finding))
    }
}

/// One problem for several that are alike: "vInfo, row 5 (web1) and 2 more rows (web2, db): …".
fn merged(group: &[&Reported]) -> Option<Reported> {
    let (&first, others) = group.split_first()?;
    let mut merged = first.clone();
    if let Some((place, finding)) = first.split() {
        let names: Vec<&str> = others.iter().map(|one| one.subject.as_str()).collect();
        let more = match names.len() as u64 {
            0 => String::new(),
            number => {
                let rows = counted(number, "more row", "more rows");
                format!(" and {rows} ({})", listed(&names))
            }
        };
        let name = listed(&[&first.subject]);
        merged.problem.cause = format!("{place} ({name}){more}: {finding}");
    }
    Some(merged)
}
