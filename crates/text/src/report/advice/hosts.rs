//! Describes the hosts to buy.

use super::super::Loss;
use super::super::blocks::{Block, Row, Table, TextSection};
use super::super::ground::with_caveat;
use super::super::headroom::{condition, platform_limit};
use super::super::quorum::assumed;
use super::explained;
use super::outcome::{describe, not_by_itself};
use crate::advice::hosts::ClassPurchase;
use crate::advice::{At, Enclosed, Mix, Purchases, SmallestHost, Tried};
use crate::analysis::Analysis;
use crate::base::words::{are, counted, list};
use crate::cluster::{Cluster, Dimension};
use crate::model::{HostGroup, Plan};
use crate::placement::Answer;
use crate::report::advice::method_note;
use crate::report::reason::limit;
use crate::settings::Effort;
use crate::survival::quorum::Quorum;
use crate::survival::{Cause, Health};
use crate::units::{Memory, count, shown};

/// Describes the hosts that a plan needs. `None` if it has a host in service, or no host class.
pub fn needed(plan: &Plan, effort: Effort) -> Option<TextSection> {
    describe_needed(&Analysis::new(plan, effort))
}

/// Describes the hosts that a plan needs if it has VMs but no host in service.
pub fn describe_needed(analysis: &Analysis) -> Option<TextSection> {
    let needed = analysis.hosts_needed();
    (!needed.is_empty()).then(|| hosts(Loss::of_plan(analysis.plan()), needed))
}

/// What must be bought, for each number of failures.
pub fn hosts(loss: Loss, all: &[Purchases]) -> TextSection {
    let sentences: Vec<String> = all.iter().map(|bought| sentence(loss, bought)).collect();
    let shown = all.iter().filter(|bought| !bought.classes.is_empty());
    let mut blocks: Vec<Block> = shown
        .clone()
        .map(|bought| Block::Table(table(loss, bought)))
        .collect();
    let alternatives = all.iter().flat_map(|bought| alternatives(loss, bought));
    blocks.extend(alternatives.map(Block::Note));
    if let Some(bought) = shown.clone().find(|bought| bought.other_classes > 0) {
        let others = counted(bought.other_classes as u64, "class", "classes");
        blocks.push(Block::Note(format!(
            "Only the largest host classes are shown ({others} omitted)."
        )));
    }
    if let Some(first) = shown.clone().next() {
        blocks.push(method_note(note(&first.now.cluster)));
    }
    TextSection {
        headline: sentences.join(" "),
        blocks,
    }
}

fn note(cluster: &Cluster) -> String {
    let fails = match Loss::of(cluster).noun(1) {
        "host" => "fails independently".to_owned(),
        place => format!("fails with its {place}"),
    };
    let uncounted = if cluster.dimensions.contains(&Dimension::Vcpus) {
        ""
    } else {
        " CPU is not considered, because the plan has no vCPU-to-core limit."
    };
    format!(
        "Both “Enough” and “Too few” are proved. VMs that are restricted to certain hosts do not run on \
         new hosts, and each new host {fails}.{uncounted}"
    )
}

/// Names the cheapest mix of host classes.
fn cheapest(loss: Loss, failures: u32, mix: &Mix) -> String {
    let hosts = mix
        .hosts
        .iter()
        .map(|(like, count)| format!("{} of {}", hosts_of(*count), size(like)));
    format!(
        "The cheapest purchase found that keeps all VMs running {} is {}, at a total price of {}. {}",
        condition(loss, failures),
        list(hosts, 2),
        count(mix.price),
        if mix.is_cheapest {
            "No cheaper purchase is enough."
        } else {
            "A cheaper purchase might be enough."
        }
    )
}

/// A size of host: `256 GiB and 32 cores`.
pub(super) fn size(host: &HostGroup) -> String {
    let cores = counted(host.cores.into(), "core", "cores");
    let (memory, gpus) = (nominal(host.memory), gpus(host));
    format!("{memory} and {cores}{gpus}{}{}", drives(host), kept(host))
}

/// The next common server memory size: a power of two, or one and a half times that.
fn common_size(memory: Memory) -> Memory {
    let sizes = (0..24).flat_map(|power| [2 << power, 3 << power]);
    let mut sizes = sizes.map(Memory::from_gib);
    sizes.find(|size| *size >= memory).unwrap_or(memory)
}

/// The size to order for a host. Platforms report a few percent less memory than is installed.
pub fn nominal(memory: Memory) -> Memory {
    let common = common_size(memory);
    if memory.kib() >= common.kib() / 100 * 96 {
        common
    } else {
        Memory::from_kib(memory.kib().next_multiple_of(Memory::from_gib(1).kib()))
    }
}

/// The host's data drives, if specified. Classes may differ only in these.
fn drives(host: &HostGroup) -> String {
    let each = host.drive_size;
    match (host.drives, each) {
        (None, None) => String::new(),
        (Some(0), _) => " (no data drives)".to_owned(),
        (number, each) => {
            let number = number.map_or("drives".to_owned(), |drives| {
                counted(drives.into(), "drive", "drives")
            });
            let each = each.map_or(String::new(), |each| format!(" of {each}"));
            format!(" ({number}{each})")
        }
    }
}

/// The host's GPU partitions, which VMs with a GPU need in order to restart there.
fn gpus(host: &HostGroup) -> String {
    match host.gpu_parts.unwrap_or_default() {
        0 => String::new(),
        parts => format!(
            " with {}",
            counted(parts.into(), "GPU partition", "GPU partitions")
        ),
    }
}

/// The host reserve, if specified. Classes may differ only in this.
fn kept(host: &HostGroup) -> String {
    let kept = host.reserve.filter(|reserve| *reserve > Memory::ZERO);
    kept.map_or(String::new(), |kept| format!(" ({kept} host reserve)"))
}

fn hosts_of(number: u32) -> String {
    counted(number.into(), "host", "hosts")
}

fn sentence(loss: Loss, bought: &Purchases) -> String {
    let condition = condition(loss, bought.failures);
    if bought.holds_now() {
        let sentence = format!("All VMs fit on the existing hosts {condition}.");
        return with_caveat(sentence, &bought.now.cluster, bought.failures);
    }
    let what = what_does_not_fit(&bought.now);
    if let Some((class, at)) = bought.advised() {
        let number = at.number;
        let places = match stand_in(&at.tried).as_str() {
            "" => String::new(),
            places => format!(" ({places})"),
        };
        let sentence = format!(
            "{} of {}{places} {} enough for {what} to fit {condition}.",
            if bought.has_no_host {
                counted(number.into(), "host", "hosts")
            } else {
                counted(number.into(), "more host", "more hosts")
            },
            size(&class.like),
            are(number.into()),
        ) + &ratio(bought, at)
            + fewer(&class.hosts, number);
        let sentence = with_caveat(sentence, &at.tried.cluster, bought.failures);
        let assumed = assumed(&Quorum::of(&at.tried.cluster), &[], bought.failures);

        return [sentence]
            .into_iter()
            .chain(bought.outcome.as_ref().map(describe))
            .chain(bought.broken_check.as_ref().map(not_by_itself))
            .chain(assumed)
            .collect::<Vec<_>>()
            .join(" ");
    }
    let is_hopeless = |class: &ClassPurchase| too_few(&class.hosts) == Some(class.most);
    match bought.classes.first() {
        Some(first) if bought.classes.iter().all(is_hopeless) => format!(
            "No number of additional hosts of these sizes{}{} is enough for {what} to fit {condition}. {}",
            within(loss),
            supported(bought),
            why_too_few(first.hosts.below.as_ref())
        ),
        _ => format!(
            "The search could not decide how many more hosts are needed for {what} to fit {condition}."
        ),
    }
}

/// The cheapest mix, and other purchases that are enough.
fn alternatives(loss: Loss, bought: &Purchases) -> Vec<String> {
    let mix = bought.cheapest.iter();
    let mut all: Vec<String> = mix
        .map(|mix| cheapest(loss, bought.failures, mix))
        .collect();
    if bought.advised().is_some() {
        all.extend(bought.in_new_places.iter().filter_map(elsewhere));
    }
    all
}

/// States how many hosts are enough in new fault domains or sites.
fn elsewhere(class: &ClassPurchase) -> Option<String> {
    let at = class.hosts.above.as_ref()?;
    let number = at.number.into();
    let places = stand_in(&at.tried);
    Some(format!(
        "In new locations, {} {} enough ({places}).",
        count(number),
        are(number)
    ))
}

/// The consolidation ratio for a plan without hosts: ` That is 12 VMs on 2 hosts.`
fn ratio(bought: &Purchases, at: &At) -> String {
    let vms = at.tried.cluster.vms.len() as u64;
    if bought.has_no_host && vms > 1 {
        format!(
            " That is {} on {}.",
            counted(vms, "VM", "VMs"),
            hosts_of(at.number)
        )
    } else {
        String::new()
    }
}

/// Names the platform's limit on hosts, if it ended the search.
fn supported(bought: &Purchases) -> String {
    bought.supported.map_or(String::new(), |most| {
        format!(", up to the platform's limit of {},", count(most.into()))
    })
}

/// Limits a statement to the existing fault domains or sites, if those fail as a unit.
fn within(loss: Loss) -> String {
    match loss.noun(2) {
        "hosts" => String::new(),
        places => format!(" in the existing {places}"),
    }
}

/// What further hosts are for.
fn what_does_not_fit(now: &Tried) -> &'static str {
    if now.lacks_only_disk_space() {
        "the disks of all VMs"
    } else {
        "all VMs"
    }
}

/// For which fault domains further hosts are, or in which sites they stand where each fails by itself.
fn stand_in(tried: &Tried) -> String {
    match tried.domains.as_slice() {
        [] => places(&tried.sites),
        domains => places(domains),
    }
}

/// For which fault domains hosts are: `1 for A and 2 for B`; empty: each fails by itself.
pub(super) fn places(domains: &[(String, u32)]) -> String {
    let some = domains.iter().filter(|(_, number)| *number > 0);
    let each = some.map(|(name, number)| format!("{} in {}", count((*number).into()), shown(name)));
    list(each, 16)
}

/// Why so few are not enough.
pub(super) fn why_too_few(at: Option<&At>) -> String {
    let Some(tried) = at.map(|at| &at.tried) else {
        return String::new();
    };
    if matches!(tried.answer, Answer::Impossible(_)) {
        return match places(&tried.domains).as_str() {
            "" => why(at),
            places => format!("Suppose that hosts are added ({places}). {}", why(at)),
        };
    }
    if let Some(limit) = tried.cluster.exceeded_limit() {
        return platform_limit(&tried.cluster, limit);
    }
    let standing = tried.standing();
    let lacking = match standing.cause() {
        Some(Cause::Data) if standing.footing() == Health::Lost => {
            "storage would become unavailable"
        }
        Some(Cause::Votes) if standing.footing() == Health::Lost => "the cluster would lose quorum",
        _ if tried.has_room_for_disks() => "the storage has no space to rebuild lost copies",
        _ => "the disks do not fit",
    };
    match tried.answer {
        Answer::Placed(_) => format!("Host capacity is sufficient, but {lacking}."),
        _ => format!("Host capacity may be sufficient, but {lacking}."),
    }
}

fn too_few(hosts: &Enclosed) -> Option<u32> {
    hosts.below.as_ref().map(|at| at.number)
}

/// A sentence to append if fewer hosts than `enough` are not ruled out.
fn fewer(hosts: &Enclosed, enough: u32) -> &'static str {
    if hosts.first_possible() < enough {
        " Fewer might be enough."
    } else {
        ""
    }
}

/// Limits a proof of too few hosts to the locations that were tried, unless it also applies to
/// hosts that fail independently.
fn in_these(loss: Loss, at: &At) -> String {
    let cluster = &at.tried.cluster;
    let new = cluster.host_indices().last();
    let mut alone = cluster
        .failure_units
        .iter()
        .filter(|unit| unit.name.is_none());
    if alone.any(|unit| new.is_some_and(|new| unit.hosts.contains(&new))) {
        String::new()
    } else {
        format!(" in these {}", loss.noun(2))
    }
}

/// The reason why a bound is infeasible.
pub(super) fn why(at: Option<&At>) -> String {
    match at.map(|at| (&at.tried.cluster, &at.tried.answer)) {
        Some((cluster, Answer::Impossible(refutation))) => limit(cluster, refutation),
        _ => String::new(),
    }
}

fn table(loss: Loss, bought: &Purchases) -> Table {
    let classes = bought.classes.iter().chain(&bought.in_new_places);
    let mut rows: Vec<Row> = classes.map(|class| class_row(loss, class)).collect();
    let smallest = bought.smallest.as_ref();
    rows.extend(smallest.map(|host| smallest_row(loss, host)));
    Table::new(
        format!(
            "Hosts needed for {} to fit {}",
            what_does_not_fit(&bought.now),
            condition(loss, bought.failures)
        ),
        [
            if bought.has_no_host {
                "Host size"
            } else {
                "Size of additional hosts"
            },
            "Enough",
            "Too few",
        ],
        rows,
    )
}

fn class_row(loss: Loss, class: &ClassPurchase) -> Row {
    let (below, above) = (class.hosts.below.as_ref(), class.hosts.above.as_ref());
    let cells = vec![
        size(&class.like),
        above.map_or("none found".to_owned(), |at| {
            match stand_in(&at.tried).as_str() {
                "" => hosts_of(at.number),
                places => format!("{} ({places})", hosts_of(at.number)),
            }
        }),
        match below {
            Some(at) if at.number == 0 => hosts_of(0),
            Some(at) if at.number == class.most => format!("any number{}", in_these(loss, at)),
            Some(at) => format!("{}{}", hosts_of(at.number), in_these(loss, at)),
            None => "not proved".to_owned(),
        },
    ];
    explained(cells, "Why fewer are not enough", why_too_few(below))
}

fn smallest_row(loss: Loss, host: &SmallestHost) -> Row {
    let (below, above) = (host.steps.below.as_ref(), host.steps.above.as_ref());
    let memory = |at: &At| SmallestHost::memory(at.number).to_string();
    let cores = counted(host.like.cores.into(), "core", "cores");
    let to_buy = |at: &At| common_size(SmallestHost::memory(at.number)).to_string();
    let cells = vec![
        format!("Single host with {cores}{}", kept(&host.like)),
        above.map_or("none found".to_owned(), |at| {
            match stand_in(&at.tried).as_str() {
                "" => to_buy(at),
                places => format!("{} ({places})", to_buy(at)),
            }
        }),
        match below {
            Some(at) if host.is_impossible() => format!("any memory{}", in_these(loss, at)),
            Some(at) => format!("{}{}", memory(at), in_these(loss, at)),
            None if host.steps.is_exact() => "–".to_owned(),
            None => "not proved".to_owned(),
        },
    ];
    explained(cells, "Why less is not enough", why_too_few(below))
}
