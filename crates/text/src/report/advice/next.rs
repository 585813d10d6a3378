//! What is to be done next, in sentences: a line for each action, with what it gives.

use super::super::Loss;
use super::super::blocks::{AdviceText, Block, Cell, Details, Row, Table};
use super::super::headroom::condition;
use super::super::moves::{has_copies, moves as describe_moves};
use super::super::quorum::{beside, witness};
use super::super::reason::rule;
use super::super::storage::{ADD_WITNESS, keep_apart};
use super::super::verdict;
use super::super::verdict::verdict_so_far;
use super::super::words::{unit_name, vms_of};
use super::hosts::{places, size};
use crate::advice::Next;
use crate::advice::change::sites_of_new;
use crate::advice::moves::{Advice, Move, MoveMethod, Moves};
use crate::advice::next::{Action, Bought, Lack, Mend, Moved, Outlook, Step};
use crate::base::sorting::sort_by;
use crate::base::words::{counted, list, vms};
use crate::cluster::{Cluster, UnitIndex};
use crate::model::{Plan, member_name};
use crate::settings::PolicyInForce;
use crate::settings::choices::Choice;
use crate::units::{DiskSpace, shown};
use crate::validate::pool_called;

/// Moves that are told in the sentence itself.
const FEW: usize = 2;

/// The advised actions in sentences and tables.
pub fn next(next: &Next) -> AdviceText {
    listed(next, true)
}

/// What was found so far, without the plans in which it is done; `None`: it mends nothing yet.
pub(super) fn next_so_far(next: &Next) -> Option<AdviceText> {
    let best = next.actions.first()?;
    let is_told = next.now.is_settled() || best.then.mends(&next.now);
    is_told.then(|| listed(next, false))
}

fn listed(next: &Next, is_all: bool) -> AdviceText {
    let now = verdict(&next.now.answers, &next.now.answers.levels);
    let best = next.actions.first();
    let headline = match best {
        Some(best) if best.then.mends(&next.now) => told(best),
        Some(best) => {
            let is_more = best.then.answers.tolerated() > next.now.answers.tolerated();
            let is_later = matches!(
                best.steps.first(),
                Some(
                    Step::BuyLater { .. }
                        | Step::Enlarge { month: Some(_), .. }
                        | Step::AddDrives { month: Some(_), .. }
                )
            );
            let what = match () {
                () if is_later => "",
                () if is_more => "For one more: ",
                () => "Besides: ",
            };
            format!(
                "{} {what}{}",
                without_mending(&next.now, &now.headline),
                told(best)
            )
        }
        None => without_mending(&next.now, &now.headline),
    };
    if best.is_none() {
        let is_mended = next.now.is_settled();
        let why = now.why.into_iter().chain(now.next);
        // Why one more failure is not survived does not say what is missing.
        let is_survived = next.now.survives(next.now.answers.cluster.failures);
        return AdviceText::new(headline, why.filter(|_| !is_mended && !is_survived));
    }
    let as_it_is = row("As it is".to_owned(), &next.now);
    let actions = next.actions.iter().map(|action| Row {
        details: order(action).filter(|_| is_all),
        changed: is_all.then(|| Box::new(action.plan.clone())),
        ..row(steps(action), &action.then)
    });
    let table = Table::new(
        "What helps, each line by itself; the best comes first",
        [
            "What to do",
            "Then",
            "What is survived then",
            "Still missing",
        ],
        [as_it_is].into_iter().chain(actions),
    );
    let note = "Each verdict is that of the plan in which the line is done. What lets more of the \
                failures to tolerate be survived comes first, then what takes less.";
    AdviceText {
        headline,
        blocks: vec![Block::Table(table), Block::Note(note.to_owned())],
    }
}

/// How the plan stands where nothing was found that brings it nearer to what it asks for.
fn without_mending(now: &Outlook, verdict: &str) -> String {
    if now.is_settled() {
        let cluster = &now.answers.cluster;
        let why = match cluster.failures {
            0 => "every VM has its place".to_owned(),
            some => format!(
                "any loss of {} is survived",
                Loss::of(cluster).failures(some)
            ),
        };
        return match now.limits.first() {
            None => format!("Nothing has to be done: {why}."),
            Some(limit) => format!(
                "Nothing has to be done for failures: {why}. But there is more to do: {} {}",
                limit.cause, limit.action
            ),
        };
    }
    let remedies = now.lacks.iter().filter_map(|lack| match lack {
        Lack::Danger { remedy, .. } => Some(format!(" {remedy}")),
        _ => None,
    });
    format!(
        "{verdict} No change of the plan was found that mends what is missing: {}.{}",
        missing(now),
        remedies.collect::<String>()
    )
}

/// An action with what it gives: `Add a disk as witness. Then: Survives any 1 of 2 hosts.`
fn told(action: &Action) -> String {
    let then = verdict_so_far(&action.then.answers);
    let rest = if action.then.is_settled() {
        ""
    } else {
        " More is missing."
    };
    format!("{} Then: {then}{rest}", steps(action))
}

fn row(name: String, outlook: &Outlook) -> Row {
    let text = verdict(&outlook.answers, &outlook.answers.levels);
    Row::from(vec![
        Cell::from(name),
        Cell::toned(text.status.word(), text.status),
        verdict_so_far(&outlook.answers).into(),
        missing(outlook).into(),
    ])
}

/// What the plan lacks, as a sentence says it.
fn missing(outlook: &Outlook) -> String {
    let cluster = &outlook.answers.cluster;
    let is_survived = outlook.survives(cluster.failures);
    let failures = (!is_survived).then(|| match cluster.failures {
        0 => "room for every VM".to_owned(),
        some => format!(
            "safety from any loss of {}",
            Loss::of(cluster).failures(some)
        ),
    });
    let data = outlook.answers.ground.data.as_ref();
    let has_room = data.is_some_and(|data| data.holds(0));
    let lacks = outlook.lacks.iter().map(|lack| match lack {
        Lack::Rules => "places that the rules of all VMs permit".to_owned(),
        Lack::DiskSpace if has_room => "room to write lost copies of the disks anew".to_owned(),
        Lack::DiskSpace => "room for the disks of all VMs".to_owned(),
        Lack::Night => "patches of no more hosts at once than is safe".to_owned(),
        Lack::Danger { code, title, .. } => format!("check {code}, “{title}”"),
    });
    let all: Vec<String> = failures.into_iter().chain(lacks).collect();
    match all.as_slice() {
        [] => "nothing".to_owned(),
        all => all.join("; "),
    }
}

/// What is done, a sentence for each step.
fn steps(action: &Action) -> String {
    let steps = action.steps.iter().map(|one| step(action, one));
    steps.collect::<Vec<_>>().join(" ")
}

fn step(action: &Action, step: &Step) -> String {
    let (plan, places) = (&action.plan, action.then.answers.ground.quorum.places());
    match step {
        Step::Witness { kind, is_elsewhere } => {
            format!("Add {}.", witness(*kind, is_elsewhere.then_some(places)))
        }
        Step::ThirdPlace => format!(
            "Put the witness in {}, or enter that it stands in one.",
            beside(places)
        ),
        Step::Return(groups) => {
            let groups = groups.iter().filter_map(|at| plan.hosts.get(*at));
            let names = groups.map(|group| match group.count {
                1 => shown(&group.name),
                more => format!(
                    "{} from {} on",
                    counted(more.into(), "host", "hosts"),
                    shown(&member_name(&group.name, more, 0))
                ),
            });
            format!("Take {} back into service.", list(names, 3))
        }
        Step::Move(moved) => moves(moved),
        Step::StorageElsewhere(pools) => {
            let names = list(pools.iter().map(|at| pool_called(plan, *at)), 3);
            let stands = match pools.len() {
                1 => "it stands",
                _ => "they stand",
            };
            let place = beside(places);
            format!("Put {names} in {place}, or enter that {stands} in one.")
        }
        Step::DataWitnessElsewhere => ADD_WITNESS.to_owned(),
        Step::KeepCopiesApart(unit) => keep_apart(*unit),
        Step::Protect(protection) => format!("Keep the data as {}.", protection.word().phrase),
        Step::Settle { remedy, .. } => (*remedy).to_owned(),
        Step::Mend(mend) => mended(plan, mend),
        Step::BuyLater { month, bought } => format!(
            "As VMs become more, not all have room in month {month} {}: buy {}{} before.",
            condition(Loss::of_plan(plan), PolicyInForce::of(plan).tolerate.value),
            list(bought.iter().map(hosts), 2),
            in_sites(plan, bought)
        ),
        Step::Buy(all) => format!(
            "Buy {}{}.",
            list(all.iter().map(hosts), 2),
            in_sites(plan, all)
        ),
        Step::Enlarge { month, pools } => {
            let named =
                |(at, size): &(usize, DiskSpace)| format!("{} to {size}", pool_called(plan, *at));
            let pools = list(pools.iter().map(named), 3);
            match month {
                None => format!("Enlarge {pools}."),
                Some(month) => format!(
                    "As VMs become more, their disks have no room in month {month}: enlarge {pools} before."
                ),
            }
        }
        Step::AddDrives { month, pools } => {
            let named = |(at, more): &(usize, u32)| {
                let drives = counted((*more).into(), "drive", "drives");
                if plan.pools.is_empty() {
                    format!("{drives} to each host that holds data")
                } else {
                    format!(
                        "{drives} for {} to each host that holds it",
                        pool_called(plan, *at)
                    )
                }
            };
            let drives = list(pools.iter().map(named), 3);
            match month {
                None => format!("Add {drives}."),
                Some(month) => format!(
                    "As VMs become more, their disks have no room in month {month}: add {drives} before."
                ),
            }
        }
        Step::Lift(lifted) => format!("Do without {}.", rule(lifted)),
    }
}

/// A field of the plan that gets another value.
fn mended(plan: &Plan, mend: &Mend) -> String {
    let services = |all: &[usize]| {
        let services = all.iter().filter_map(|at| plan.services.get(*at));
        list(services.map(|service| shown(&service.name)), 3)
    };
    match mend {
        Mend::HostsVote => "Have the hosts vote, instead of one disk alone.".to_owned(),
        Mend::LinkSpeed(speed) => format!(
            "Connect the hosts with {speed} for their disks, or enter that they have such a network."
        ),
        Mend::SharedDisk(disk, of) => {
            format!(
                "Have the nodes of {} share {}.",
                services(of),
                disk.word().phrase
            )
        }
        Mend::KeepApart(of) => format!(
            "Keep the VMs of {}{} apart by a rule: none does so now.",
            if of.len() > 1 { "each of " } else { "" },
            services(of)
        ),
        Mend::PatchSafely => {
            "Patch no more hosts at once than is proved to be safe: leave their number open."
                .to_owned()
        }
    }
}

/// In which sites hosts stand that fail by themselves, where there are several: VMs may have to share one.
fn in_sites(plan: &Plan, all: &[Bought]) -> String {
    let is_told = all.iter().any(|bought| !bought.domains.is_empty());
    let sites = sites_of_new(plan);
    if is_told || sites.is_empty() {
        String::new()
    } else {
        format!(", {}", places(&sites))
    }
}

/// `1 host of 256 GiB and 32 cores: 1 for A`.
fn hosts(bought: &Bought) -> String {
    let hosts = format!(
        "{} of {}",
        counted(bought.hosts(), "host", "hosts"),
        size(&bought.like)
    );
    match places(&bought.domains).as_str() {
        "" => hosts,
        places => format!("{hosts}: {places}"),
    }
}

fn moves(moved: &Moved) -> String {
    let Some(moves) = &moved.moves else {
        return "Let the VMs run where the planned placement has them: see Placement.".to_owned();
    };
    let moved_in = &moved.cluster;
    let all: Vec<&Move> = moves.steps.iter().chain(&moves.stuck).collect();
    if all.len() <= FEW {
        let (started, moved): (Vec<&Move>, Vec<&Move>) = all
            .iter()
            .partition(|one| one.time.way == MoveMethod::Start);
        let host = |host| moved_in.host_name(host);
        let name = |one: &Move| unit_name(moved_in, one.unit);
        let moved = moved.iter().map(|one| {
            let (from, to) = (host(one.from), host(one.to));
            if has_copies(moved_in, one.unit) {
                format!("{} from {from} to {to}, and its copy to {from}", name(one))
            } else {
                format!("{} from {from} to {to}", name(one))
            }
        });
        let started = started
            .iter()
            .map(|one| format!("{} on {}", name(one), host(one.to)));
        let sentences = [("Move", list(moved, FEW)), ("Start", list(started, FEW))];
        let sentences = sentences.iter().filter(|(_, what)| !what.is_empty());
        let sentences = sentences.map(|(order, what)| format!("{order} {what}."));
        return sentences.collect::<Vec<String>>().join(" ");
    }
    let mut units: Vec<UnitIndex> = all.iter().map(|one| one.unit).collect();
    sort_by(&mut units, Ord::cmp);
    units.dedup();
    format!("Move {}.", vms(vms_of(&moved.cluster, &units, true)))
}

/// The moves of an action in their order, where its sentence does not tell them.
fn order(action: &Action) -> Option<Details> {
    let moved = action.steps.iter().find_map(|step| match step {
        Step::Move(moved) => Some(moved),
        _ => None,
    })?;
    let moves = moved.moves.as_ref()?;
    (moves.steps.len() + moves.stuck.len() > FEW).then(|| details(&moved.cluster, moves))
}

/// Moves in their order.
pub(super) fn details(cluster: &Cluster, moves: &Moves) -> Details {
    let text = describe_moves(cluster, &Advice::Moves(moves.clone()));
    let notes = text.times.iter().chain(&text.notes).cloned();
    Details {
        summary: "Which VMs, and in which order".to_owned(),
        blocks: text
            .table()
            .into_iter()
            .chain(notes.map(Block::Note))
            .collect(),
    }
}
