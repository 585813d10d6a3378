//! Am I safe? One sentence, then the next worse truth.
//!
use serde::{Deserialize, Serialize};

use super::Loss;
use super::failure::given_back;
use super::ground::{self, Limit, at_target, limit, remedy, third_place, with_caveat};
use super::left_out;
use super::levels::{
    self, Chip, before_any_failure, broken_already, chip, down, fails, sentence, tolerated,
    worst_set,
};
use super::quorum::{self, number};
use super::reason::{blame, reason, refutation};
use super::storage::{assumed_rebuild, data_survive, lack};
use super::words::{vm_name, without_a_host};
use crate::assess::variants::{Count, Variant};
use crate::assess::{Answers, Basis};
use crate::base::Status;
use crate::base::words::{capitalised, list};
use crate::cluster::{HostIndex, VmIndex};
use crate::placement::Answer;
use crate::survival::{Cause, Footing, Level, Verdict};
use crate::units::count;

/// The verdict in sentences.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictText {
    /// Whether what is asked for holds.
    pub status: Status,
    /// The answer: "Survives any 1 of 12 hosts."
    pub headline: String,
    /// The headline without its reference to the planned placement, if it has one.
    pub short_headline: Option<String>,
    /// The next worse truth.
    pub detail: String,
    /// Why, if something certainly fails: the certificate of the worst set.
    pub why: Option<String>,
    /// What was decided: what fails, in which order, and what may move.
    pub label: String,
    /// What else is known: a better placement, or that there is none.
    pub next: Option<String>,
    /// What is survived if demand is counted otherwise: within a target, or with memory that is
    /// given back; and without a witness that is only assumed. And what the answer is not about.
    pub besides: Vec<String>,
    /// A chip for each number of failures.
    pub chips: Vec<Chip>,
}

/// The verdict on the tested placement, by the levels known so far.
pub fn verdict(answers: &Answers, levels: &[Level]) -> VerdictText {
    let tolerated = tolerated(levels);
    let worse = levels
        .iter()
        .find(|level| level.verdict != Verdict::Survives);
    let status = status(answers, tolerated, worse);
    let by_votes = first_by_votes(answers, levels, tolerated);
    let [full, short] = [Phrasing::Full, Phrasing::Short]
        .map(|phrasing| headline(answers, tolerated, worse, phrasing));
    VerdictText {
        status,
        short_headline: (short != full).then_some(short),
        headline: full,
        detail: match by_votes {
            Some(level) => sentence(answers, level),
            None => detail(answers, tolerated, worse),
        },
        why: worse
            .filter(|_| by_votes.is_none())
            .and_then(|level| why(answers, level)),
        label: Loss::of(&answers.cluster).label(),
        next: next(answers, status, tolerated),
        besides: {
            let variants = answers.variants.iter().map(|one| beside(answers, *one));
            let quorum = &answers.ground.quorum;
            let assumed = quorum::assumed(quorum, &[], answers.cluster.failures);
            variants
                .chain(assumed.or_else(|| quorum::lost_witness(&answers.cluster)))
                .chain(assumed_rebuild(answers))
                .chain(left_out::besides(answers, tolerated))
                .collect()
        },
        chips: levels.iter().map(|level| chip(answers, level)).collect(),
    }
}

/// "Within 80 % of the memory of each host: survives any 1 of 12 hosts."
pub fn beside(answers: &Answers, variant: Variant) -> String {
    let of = Loss::of(&answers.cluster).counted(answers.cluster.failure_units.len() as u64);
    let count_of = match variant.count {
        Count::Within(target) => format!("Within {target} of the memory of each host"),
        Count::GivingBack => {
            "If each restarted VM gives back what it needs only to start before the next one starts"
                .to_owned()
        }
    };
    let survived = match (variant.tolerated, variant.is_refuted) {
        (None, true) => ground::why_nothing(&answers.cluster).to_owned(),
        (None, false) => "it is not proved that all VMs have room".to_owned(),
        (Some(0), true) => format!("not every one of {of} can be lost"),
        (Some(0), false) => format!("it is not proved that any 1 of {of} can be lost"),
        (Some(most), _) => format!("survives any {} of {of}", count(most.into())),
    };
    format!("{count_of}: {survived}.")
}

fn status(answers: &Answers, tolerated: Option<u32>, worse: Option<&Level>) -> Status {
    let wanted = answers.cluster.failures;
    if stops(answers, tolerated) {
        return Status::Broken;
    }
    if depends_on_place(answers, tolerated) {
        return Status::Unknown;
    }
    match tolerated {
        Some(most) if most >= wanted => {
            let headroom = &answers.headroom;
            let full = most == wanted && headroom.base_fits && headroom.at_most == 0;
            if full || lacks_disk_space(answers).is_some() || bends(answers).is_some() {
                Status::Tight
            } else {
                Status::Ok
            }
        }
        _ if is_refuted(answers, tolerated) => Status::Broken,
        _ => match worse.map(|level| level.verdict) {
            Some(Verdict::Fails) => Status::Broken,
            _ => Status::Unknown,
        },
    }
}

/// What has no room on the storage: the disks of the VMs, or copies of them that are written anew.
fn lacks_disk_space(answers: &Answers) -> Option<&'static str> {
    let data = answers.ground.data.as_ref()?;
    if !data.holds(0) {
        Some("the disks of the VMs hold more than their storage should: see Storage.")
    } else if !data.holds(answers.cluster.failures) {
        Some("lost copies of the disks would find no room: see Storage.")
    } else {
        None
    }
}

/// Which wish of the plan the answer disregards: VMs that are to be kept apart run together, now or after
/// a restart.
fn bends(answers: &Answers) -> Option<&'static str> {
    let wanted = answers.cluster.failures;
    let mut levels = answers.levels.iter();
    if answers.basis != Basis::Planned && answers.cluster.has_met() {
        return Some("VMs that are to be kept apart run together now: see the warnings.");
    }
    levels
        .any(|level| level.failures <= wanted && level.breaks_soft_exclusion)
        .then_some("after a failure VMs that are to be kept apart may run together.")
}

/// The status by what was found out at first.
pub(super) fn status_at_first(answers: &Answers) -> Status {
    let mut levels = answers.levels.iter();
    let worse = levels.find(|level| level.verdict != Verdict::Survives);
    status(answers, tolerated(&answers.levels), worse)
}

/// Whether no placement survives what is asked for, so that the tested one does not either.
fn is_refuted(answers: &Answers, tolerated: Option<u32>) -> bool {
    tolerated < Some(answers.cluster.failures) && answers.refuted().is_some()
}

/// Whether quorum is what certainly fails: memory survives more, or may do so.
fn stops(answers: &Answers, tolerated: Option<u32>) -> bool {
    at_target(answers) == Footing::Lost && tolerated.is_some()
}

/// Whether safety depends on where the witness stands, and on nothing else, as far as is known.
fn depends_on_place(answers: &Answers, tolerated: Option<u32>) -> bool {
    at_target(answers) == Footing::IfElsewhere
        && tolerated.is_some_and(|most| most >= answers.cluster.failures)
}

/// What the headline says where the planned placement is tested.
pub const WITH_PLANNED: &str = " with the planned placement";

/// The variants of a headline.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phrasing {
    Full,
    /// Omits the reference to the planned placement.
    Short,
    /// Gives the number of survived failures as a lower bound.
    AtLeast,
}

impl Phrasing {
    fn survives(self, failures: &str) -> String {
        match self {
            Phrasing::Full | Phrasing::Short => format!("Survives {failures}"),
            Phrasing::AtLeast => format!("Survives at least {failures}"),
        }
    }
}

fn headline(
    answers: &Answers,
    tolerated: Option<u32>,
    worse: Option<&Level>,
    phrasing: Phrasing,
) -> String {
    let loss = Loss::of(&answers.cluster);
    let hosts = answers.cluster.failure_units.len() as u64;
    let wanted = answers.cluster.failures;
    let of = loss.counted(hosts);
    let end = match answers.basis {
        Basis::Planned if tolerated.is_some() && phrasing != Phrasing::Short => {
            format!("{WITH_PLANNED}.")
        }
        _ => ".".to_owned(),
    };
    if let Some(headline) = limited_by_votes(answers, tolerated, phrasing) {
        return headline;
    }
    if tolerated.is_some() && !answers.cluster.must_restart_any() {
        return format!("No VM has to restart, whichever {} fail.", loss.noun(2));
    }
    let is_open = worse.is_some_and(|level| level.verdict == Verdict::Undecided);
    if is_open && is_refuted(answers, tolerated) {
        return format!("No: {}.", levels::refuted(answers));
    }
    match (tolerated, worse) {
        // Where only this number of failures is asked about.
        (None, Some(level)) if level.failures > 0 && before_any_failure(level).is_none() => {
            sentence(answers, level)
        }
        (None, Some(level)) if level.verdict == Verdict::Fails => {
            format!("Over capacity before any {} fails.", loss.noun(1))
        }
        (None, _) => "Undecided: not every VM has found a host.".to_owned(),
        (Some(_), Some(level))
            if level.verdict == Verdict::Undecided && stops(answers, tolerated) =>
        {
            match answers.ground.after(answers.cluster.failures).cause() {
                Some(Cause::Data) => {
                    let data = answers.ground.data.as_ref().map(data_survive);
                    format!("{} of {of}.", capitalised(&data.unwrap_or_default()))
                }
                _ => format!(
                    "Quorum survives {} of {of}.",
                    number(answers.ground.quorum.survived())
                ),
            }
        }
        (Some(0), Some(level)) if level.verdict == Verdict::Fails => {
            let stops = stopping(answers);
            if level.sets == 1 {
                format!("The only {} cannot be lost{end}", loss.noun(1))
            } else if level.failed.max(stops) == level.sets {
                format!("None of {of} can be lost{end}")
            } else if stops > 0 {
                format!("Not every one of {of} can be lost{end}")
            } else {
                let lost = count(level.failed);
                format!("{lost} of {of} cannot be lost{end}")
            }
        }
        (Some(0), Some(_)) => format!("Undecided whether any 1 of {of} can be lost{end}"),
        (Some(0), None) => format!("Every VM has its place{end}"),
        (Some(most), _) if most < wanted => format!(
            "{}, but not any {}{end}",
            phrasing.survives(&loss.any(most, hosts)),
            count((most + 1).into()),
        ),
        (Some(most), _) => format!("{}{end}", phrasing.survives(&loss.any(most, hosts))),
    }
}

/// How many single losses take the votes or the data along.
fn stopping(answers: &Answers) -> u64 {
    let units = answers.cluster.failure_units.iter();
    let stops =
        |hosts: &[HostIndex]| answers.ground.may_fail(&[], hosts).footing() == Footing::Lost;
    units.filter(|unit| stops(&unit.hosts)).count() as u64
}

/// The first number of failures that there is room for, but not votes, where that is what the
/// headline says.
fn first_by_votes<'a>(
    answers: &Answers,
    levels: &'a [Level],
    tolerated: Option<u32>,
) -> Option<&'a Level> {
    let first = levels
        .iter()
        .find(|level| answers.verdict(level) != Verdict::Survives);
    first.filter(|level| {
        limit(answers, tolerated) != Limit::Nothing && level.verdict == Verdict::Survives
    })
}

/// The headline where votes survive less than memory does.
fn limited_by_votes(
    answers: &Answers,
    tolerated: Option<u32>,
    phrasing: Phrasing,
) -> Option<String> {
    let any = |most| {
        let all = answers.cluster.failure_units.len() as u64;
        Loss::of(&answers.cluster).any(most, all)
    };
    let room = if answers.cluster.must_restart_any() {
        format!("Memory survives {}, ", any(tolerated?))
    } else {
        "No VM has to restart; ".to_owned()
    };
    match limit(answers, tolerated) {
        Limit::Nothing => None,
        Limit::Fewer(Cause::Data, None) => {
            let lack = lack(answers.ground.data.as_ref(), false);
            Some(format!("{}: VMs stand still.", capitalised(&lack)))
        }
        Limit::Fewer(Cause::Data, Some(_)) => Some(format!(
            "{room}{}.",
            answers.ground.data.as_ref().map(data_survive)?,
        )),
        Limit::Fewer(Cause::Votes, None) => {
            let votes = quorum::short(&answers.ground.quorum, &[], 0)?;
            Some(format!("The cluster has no majority: {votes}."))
        }
        Limit::Fewer(Cause::Votes, quorum) => {
            Some(format!("{room}quorum survives {}.", number(quorum),))
        }
        Limit::OnlyIfElsewhere(most) => {
            let standing = answers.ground.after(most);
            Some(format!(
                "{} only if {}.",
                phrasing.survives(&any(most)),
                third_place(&answers.ground, standing, most)
            ))
        }
    }
}

fn detail(answers: &Answers, tolerated: Option<u32>, worse: Option<&Level>) -> String {
    let truth = match (worse, tolerated) {
        (None, Some(most)) if u64::from(most) < answers.cluster.failure_units.len() as u64 => {
            format!(
                "The loss of {} is not counted yet.",
                Loss::of(&answers.cluster).failures(most + 1)
            )
        }
        (None, _) if !answers.cluster.must_restart_any() => {
            "What fails with its host stays down until that is repaired.".to_owned()
        }
        (None, _) => "Every loss is survived.".to_owned(),
        (Some(level), None) => match &level.worst {
            Some(worst) if !worst.hosts.is_empty() => {
                format!("Worst: {}.", worst_set(answers, worst))
            }
            Some(worst) => broken_already(answers, worst),
            None => sentence(answers, level),
        },
        (Some(level), Some(_)) => match (&level.worst, level.verdict) {
            // The headline has counted them.
            (Some(worst), Verdict::Fails) if level.failures == 1 => {
                let worst = worst_set(answers, worst);
                format!("Worst: {worst}.{}", beside_room(answers, level))
            }
            (Some(worst), Verdict::Fails) => {
                format!(
                    "{}; worst: {}.{}",
                    fails(answers, level),
                    worst_set(answers, worst),
                    beside_room(answers, level)
                )
            }
            (Some(worst), _) => format!(
                "{} Worst so far: {}.",
                sentence(answers, level),
                worst_set(answers, worst)
            ),
            (None, _) => sentence(answers, level),
        },
    };
    let disks = left_out::disks_in_places(answers, tolerated);
    let first = disks.into_iter().chain(makes_room(answers, tolerated));
    let truth = first.chain([truth]).collect::<Vec<_>>().join(" ");
    match answers.basis {
        Basis::Completed(number) => format!(
            "{truth} {} {} placed by Headroom.",
            without_a_host(&answers.cluster, number),
            if number == 1 { "was" } else { "were" },
        ),
        _ => truth,
    }
}

/// What more room does not mend, where what is asked for fails for want of it.
fn beside_room(answers: &Answers, level: &Level) -> String {
    let is_asked = level.failures <= answers.cluster.failures;
    let besides = ground::beside_room(&answers.ground, level.failures).filter(|_| is_asked);
    besides.map_or(String::new(), |besides| format!(" Besides, {besides}."))
}

/// Who may have to stay down so that as much is survived.
fn makes_room(answers: &Answers, tolerated: Option<u32>) -> Option<String> {
    let cluster = &answers.cluster;
    let may = (0..).map(VmIndex).zip(&cluster.vms);
    let may = may.filter(|(_, vm)| vm.sheddable && vm.unit.is_some());
    let names: Vec<String> = may.map(|(index, _)| vm_name(cluster, index)).collect();
    let is_needed = tolerated > Some(0) && cluster.must_restart_any() && !names.is_empty();
    is_needed.then(|| {
        format!(
            "For that {} may stay down or be shut down, as the policy permits.",
            list(&names, 4)
        )
    })
}

fn why(answers: &Answers, level: &Level) -> Option<String> {
    let worst = level.worst.as_ref()?;
    let certificate = worst.reason.as_ref()?;
    let of_one_host = worst
        .left_over
        .first()
        .is_some_and(|unit| worst.hosts.is_empty() && answers.placement.host_of(*unit).is_some());
    if of_one_host {
        return None;
    }
    let down = down(answers, worst);
    let why = reason(&answers.cluster, certificate, &worst.hosts, &down);
    let first = answers
        .levels
        .iter()
        .find(|level| level.verdict == Verdict::Fails)
        .is_some_and(|first| first.worst.as_ref() == Some(worst));
    // Without votes or data no rule decides.
    let has_ground = answers.ground.after(level.failures).footing() == Footing::Kept;
    let blamed = blame(&answers.blame_for_loss, "this loss would be survived");
    let blamed = blamed.filter(|_| first && has_ground);
    let given_back = given_back(&answers.cluster, &answers.placement, &worst.hosts);
    let sentences = [Some(why), blamed, given_back.map(str::to_owned)];
    Some(
        sentences
            .into_iter()
            .flatten()
            .collect::<Vec<String>>()
            .join(" "),
    )
}

fn next(answers: &Answers, status: Status, tolerated: Option<u32>) -> Option<String> {
    if matches!(status, Status::Ok) {
        return None;
    }
    let cluster = &answers.cluster;
    let wanted = cluster.failures;
    let has_room = tolerated.is_some_and(|most| most >= wanted);
    if has_room && matches!(status, Status::Broken | Status::Unknown) {
        return Some(remedy(answers));
    }
    if status == Status::Tight {
        let why = bends(answers).or_else(|| lacks_disk_space(answers));
        let why = why.unwrap_or("not one more VM fits: see Headroom.");
        return Some(format!("Tight, because {why}"));
    }
    let goal = match wanted {
        0 => "holds all VMs".to_owned(),
        more => format!("survives any {}", count(more.into())),
    };
    match &answers.planned {
        Answer::Placed(_) if answers.basis == Basis::Planned => None,
        Answer::Placed(_) => {
            let better = format!("A better placement {goal}: see Placement.");
            Some(with_caveat(better, cluster, wanted))
        }
        Answer::Impossible(why) => {
            let why = refutation(cluster, why, wanted);
            let yes = format!("some placement {goal}");
            let has_ground = answers.ground.after(wanted).footing() == Footing::Kept;
            let blamed = blame(&answers.blame_for_placement, &yes);
            Some(match blamed.filter(|_| has_ground) {
                Some(blamed) => format!("{why} {blamed}"),
                None => why,
            })
        }
        Answer::Undecided => Some(format!("Whether some placement {goal} is undecided.")),
    }
}

/// The headline of a verdict that was found with less search than others: more failures may be survived than it says.
pub(super) fn verdict_so_far(answers: &Answers) -> String {
    let next = answers.tolerated().map_or(0, |most| most + 1);
    // What depends on a place is not found by more search.
    let has_ground = answers.ground.after(next).footing() == Footing::Kept;
    let phrasing = match answers.verdict_on(next) {
        Verdict::Undecided if has_ground => Phrasing::AtLeast,
        _ => Phrasing::Full,
    };
    let mut levels = answers.levels.iter();
    let worse = levels.find(|level| level.verdict != Verdict::Survives);
    headline(answers, tolerated(&answers.levels), worse, phrasing)
}
