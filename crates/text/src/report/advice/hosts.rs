//! Describes the hosts to buy.
//!
//! The search for each host class gives two proved bounds. `below` is the largest number of new
//! hosts known to be too few, and `above` the smallest known to be enough.
//!
//! A bound's `tried` is the trial with that many new hosts, and `now` the trial without any. A
//! *class* is a size of host to buy. Its `like` is the template host, and `most` the search limit.

use headroom_analysis::advice::hosts::ClassPurchase;
use headroom_analysis::advice::{Bracket, BracketEnd, Mix, Purchases, SmallestHost, Trial};
use headroom_analysis::analysis::Analysis;
use headroom_analysis::capacity::memory_sizes::{next_usual_size, nominal};
use headroom_model::base::words::{are, counted, list};
use headroom_model::model::{HostGroup, Plan};
use headroom_model::settings::Effort;
use headroom_model::units::{Memory, count, excerpt};
use headroom_solver::cluster::{Cluster, Dimension};
use headroom_solver::placement::Answer;
use headroom_solver::survival::quorum::Quorum;
use headroom_solver::survival::{Cause, Health};

use super::super::FailureModel;
use super::super::blocks::{Block, Row, Table, TextSection};
use super::super::caveats::with_caveat;
use super::super::headroom::{platform_limit, tolerance_condition};
use super::super::quorum::{assumed_witness_note, primary_remedy};
use super::outcome::{describe, regression_warning};
use super::row_with_reason;
use crate::report::advice::method_note;
use crate::report::reason::refutation_reason;

/// Describes the hosts that a plan needs. `None` if it has a host in service, or no host class.
pub fn needed(plan: &Plan, effort: Effort) -> Option<TextSection> {
    describe_needed(&Analysis::new(plan, effort))
}

/// Describes the hosts that a plan needs if it has VMs but no host in service.
pub fn describe_needed(analysis: &Analysis) -> Option<TextSection> {
    let needed = analysis.advice().hosts_needed();
    (!needed.is_empty()).then(|| hosts(FailureModel::from_plan(analysis.plan()), needed))
}

/// Describes the hosts to buy, with one entry of `purchases` per number of failures.
pub fn hosts(failure_model: FailureModel, purchases: &[Purchases]) -> TextSection {
    let sentences: Vec<String> =
        purchases.iter().map(|purchase| describe_purchase(failure_model, purchase)).collect();
    let with_classes = purchases.iter().filter(|purchase| !purchase.classes.is_empty());
    let mut blocks: Vec<Block> =
        with_classes.clone().map(|purchase| Block::Table(table(failure_model, purchase))).collect();
    let alternatives = purchases.iter().flat_map(|purchase| alternatives(failure_model, purchase));
    blocks.extend(alternatives.map(Block::Note));
    if let Some(purchase) = with_classes.clone().find(|purchase| purchase.other_classes > 0) {
        let others = counted(purchase.other_classes as u64, "class", "classes");
        blocks.push(Block::Note(format!(
            "Only the largest host classes are shown ({others} omitted)."
        )));
    }
    if let Some(first) = with_classes.clone().next() {
        blocks.push(method_note(assumptions(&first.now.cluster)));
    }
    TextSection { headline: sentences.join(" "), blocks }
}

/// The method note, with the assumptions about new hosts and CPU.
fn assumptions(cluster: &Cluster) -> String {
    let model = FailureModel::from_cluster(cluster);
    let failure_mode = if model.has_domain_failures() {
        format!("fails with its {}", model.noun(1))
    } else {
        "fails independently".to_owned()
    };
    let cpu_note = if cluster.dimensions.contains(&Dimension::Vcpus) {
        ""
    } else {
        " CPU is not considered, because the plan has no vCPU-to-core limit."
    };
    format!(
        "Both “Enough” and “Too few” are proved. VMs that are restricted to certain hosts do not run on \
         new hosts, and each new host {failure_mode}.{cpu_note}"
    )
}

/// Names the cheapest mix of host classes.
fn describe_cheapest(failure_model: FailureModel, failures: u32, mix: &Mix) -> String {
    let hosts = mix
        .hosts
        .iter()
        .map(|(template, count)| format!("{} of {}", counted_hosts(*count), host_size(template)));
    format!(
        "The cheapest purchase found that keeps all VMs running {} is {}, at a total price of {}. {}",
        tolerance_condition(failure_model, failures),
        list(hosts, 2),
        count(mix.price),
        if mix.is_cheapest {
            "No cheaper mix of one or two priced host classes is enough."
        } else {
            "A cheaper purchase might be enough."
        }
    )
}

/// Formats a host size, such as `256 GiB and 32 cores`.
pub(super) fn host_size(host: &HostGroup) -> String {
    let cores = counted(host.cores.into(), "core", "cores");
    let (memory, gpus) = (nominal(host.memory), gpus_suffix(host));
    format!("{memory} and {cores}{gpus}{}{}", drives_suffix(host), reserve_suffix(host))
}

/// The host's data drives, if specified. Classes may differ only in these.
fn drives_suffix(host: &HostGroup) -> String {
    let drive_size = host.drive_size;
    match (host.drives, drive_size) {
        (None, None) => String::new(),
        (Some(0), _) => " (no data drives)".to_owned(),
        (number, drive_size) => {
            let number = number
                .map_or("drives".to_owned(), |drives| counted(drives.into(), "drive", "drives"));
            let drive_size =
                drive_size.map_or(String::new(), |drive_size| format!(" of {drive_size}"));
            format!(" ({number}{drive_size})")
        }
    }
}

/// The host's GPU partitions, which VMs with a GPU need in order to restart there.
fn gpus_suffix(host: &HostGroup) -> String {
    match host.gpu_parts.unwrap_or_default() {
        0 => String::new(),
        partitions => {
            format!(" with {}", counted(partitions.into(), "GPU partition", "GPU partitions"))
        }
    }
}

/// The host reserve, if specified. Classes may differ only in this.
fn reserve_suffix(host: &HostGroup) -> String {
    let reserve = host.reserve.filter(|reserve| *reserve > Memory::ZERO);
    reserve.map_or(String::new(), |reserve| format!(" ({reserve} host reserve)"))
}

fn counted_hosts(number: u32) -> String {
    counted(number.into(), "host", "hosts")
}

/// States that the existing hosts suffice, how many to buy, or why no purchase was found.
fn describe_purchase(failure_model: FailureModel, purchase: &Purchases) -> String {
    let condition = tolerance_condition(failure_model, purchase.failures);
    if purchase.needs_no_purchase() {
        let sentence = format!("All VMs fit on the existing hosts {condition}.");
        return with_caveat(sentence, &purchase.now.cluster, purchase.failures);
    }
    let subject = shortfall_subject(&purchase.now);
    if let Some((class, bound)) = purchase.advised() {
        let number = bound.number;
        let locations = match new_host_locations(&bound.tried).as_str() {
            "" => String::new(),
            locations => format!(" ({locations})"),
        };
        let sentence = format!(
            "{} of {}{locations} {} enough for {subject} to fit {condition}.",
            if purchase.has_no_host {
                counted(number.into(), "host", "hosts")
            } else {
                counted(number.into(), "more host", "more hosts")
            },
            host_size(&class.like),
            are(number.into()),
        ) + &consolidation_ratio(purchase, bound)
            + minimality_caveat(&class.hosts, number);
        let sentence = witness_first(failure_model, purchase)
            + &with_caveat(sentence, &bound.tried.cluster, purchase.failures);
        let witness_assumption = assumed_witness_note(
            &Quorum::from_cluster(&bound.tried.cluster),
            &[],
            purchase.failures,
        );

        return [sentence]
            .into_iter()
            .chain(
                purchase
                    .outcome
                    .as_ref()
                    .map(|(after, moves_vms)| describe(&after.summary, *moves_vms)),
            )
            .chain(purchase.broken_check.as_ref().map(regression_warning))
            .chain(witness_assumption)
            .collect::<Vec<_>>()
            .join(" ");
    }
    let is_never_enough =
        |class: &ClassPurchase| max_insufficient(&class.hosts) == Some(class.most);
    match purchase.classes.first() {
        Some(first) if purchase.classes.iter().all(is_never_enough) => format!(
            "No number of additional hosts of these sizes{}{} is enough for {subject} to fit {condition}. {}",
            existing_locations_clause(failure_model),
            platform_limit_clause(purchase),
            why_too_few(first.hosts.below.as_ref())
        ),
        _ => format!(
            "The search could not decide how many more hosts are needed for {subject} to fit {condition}."
        ),
    }
}

/// The lead of a purchase that a witness makes needless. Empty for any other.
fn witness_first(failure_model: FailureModel, purchase: &Purchases) -> String {
    if !purchase.witness_suffices() {
        return String::new();
    }
    let quorum = Quorum::from_cluster(&purchase.now.cluster);
    format!(
        "The existing hosts lack only quorum. {} Without that, ",
        primary_remedy(&quorum, failure_model, purchase.failures)
    )
}

/// The cheapest mix, and other purchases that are enough.
fn alternatives(failure_model: FailureModel, purchase: &Purchases) -> Vec<String> {
    let mix = purchase.cheapest.iter();
    let mut sentences: Vec<String> =
        mix.map(|mix| describe_cheapest(failure_model, purchase.failures, mix)).collect();
    if purchase.advised().is_some() {
        sentences.extend(purchase.in_new_places.iter().filter_map(describe_new_locations));
    }
    sentences
}

/// States how many hosts are enough in new fault domains or sites.
fn describe_new_locations(class: &ClassPurchase) -> Option<String> {
    let bound = class.hosts.above.as_ref()?;
    let number = bound.number.into();
    let locations = new_host_locations(&bound.tried);
    Some(format!("In new locations, {} {} enough ({locations}).", count(number), are(number)))
}

/// The consolidation ratio for a plan without hosts: ` That is 12 VMs on 2 hosts.`
fn consolidation_ratio(purchase: &Purchases, bound: &BracketEnd) -> String {
    let vms = bound.tried.cluster.vms.len() as u64;
    if purchase.has_no_host && vms > 1 {
        format!(" That is {} on {}.", counted(vms, "VM", "VMs"), counted_hosts(bound.number))
    } else {
        String::new()
    }
}

/// Names the platform's limit on hosts, if it ended the search.
fn platform_limit_clause(purchase: &Purchases) -> String {
    purchase.supported.map_or(String::new(), |max_hosts| {
        format!(", up to the platform's limit of {},", count(max_hosts.into()))
    })
}

/// Limits a statement to the existing fault domains or sites, if those fail as a unit.
fn existing_locations_clause(failure_model: FailureModel) -> String {
    if failure_model.has_domain_failures() {
        format!(" in the existing {}", failure_model.noun(2))
    } else {
        String::new()
    }
}

/// Names the demand that needs more hosts, either the VMs or only their disks.
fn shortfall_subject(current: &Trial) -> &'static str {
    if current.lacks_only_disk_space() { "the disks of all VMs" } else { "all VMs" }
}

/// Lists the fault domains of the new hosts, or their sites if hosts fail independently.
fn new_host_locations(trial: &Trial) -> String {
    match trial.domains.as_slice() {
        [] => list_locations(&trial.sites),
        domains => list_locations(domains),
    }
}

/// Formats (location, host count) pairs as `1 in A and 2 in B`. Empty if no location gets a host.
pub(super) fn list_locations(domains: &[(String, u32)]) -> String {
    let nonempty = domains.iter().filter(|(_, number)| *number > 0);
    let phrases =
        nonempty.map(|(name, number)| format!("{} in {}", count((*number).into()), excerpt(name)));
    list(phrases, 16)
}

/// Explains why the hosts at `bound` are not enough. Empty if there is no bound.
pub(super) fn why_too_few(bound: Option<&BracketEnd>) -> String {
    let Some(trial) = bound.map(|bound| &bound.tried) else {
        return String::new();
    };
    // Report the first obstacle: host capacity, a platform limit, storage or quorum, disk space.
    if matches!(trial.answer, Answer::Impossible(_)) {
        return match list_locations(&trial.domains).as_str() {
            "" => refutation_text(bound),
            locations => {
                format!("Suppose that hosts are added ({locations}). {}", refutation_text(bound))
            }
        };
    }
    if let Some(limit) = trial.cluster.exceeded_limit() {
        return platform_limit(&trial.cluster, limit);
    }
    let health = trial.health();
    let obstacle = match health.cause() {
        Some(Cause::Data) if health.overall() == Health::Lost => "storage would become unavailable",
        Some(Cause::Votes) if health.overall() == Health::Lost => "the cluster would lose quorum",
        _ if trial.disks_fit_without_failures() => {
            "the storage has no space to rebuild lost copies"
        }
        _ => "the disks do not fit",
    };
    match trial.answer {
        Answer::Placed(_) => format!("Host capacity is sufficient, but {obstacle}."),
        _ => format!("Host capacity may be sufficient, but {obstacle}."),
    }
}

/// The largest number of additional hosts that is proved insufficient.
fn max_insufficient(bracket: &Bracket) -> Option<u32> {
    bracket.below.as_ref().map(|bound| bound.number)
}

/// A sentence to append if fewer hosts than `enough` are not ruled out.
fn minimality_caveat(bracket: &Bracket, enough: u32) -> &'static str {
    if bracket.first_possible() < enough { " Fewer might be enough." } else { "" }
}

/// Limits a proof of too few hosts to the locations that were tried, unless it also applies to
/// hosts that fail independently.
fn tried_locations_clause(failure_model: FailureModel, bound: &BracketEnd) -> String {
    let cluster = &bound.tried.cluster;
    // New hosts come last. A failure unit without a name is a host that fails independently.
    let new_host = cluster.host_indices().last();
    let mut independent_units = cluster.failure_units.iter().filter(|unit| unit.name.is_none());
    if independent_units.any(|unit| new_host.is_some_and(|new_host| unit.hosts.contains(&new_host)))
    {
        String::new()
    } else {
        format!(" in these {}", failure_model.noun(2))
    }
}

/// Describes the proof that the VMs do not fit at `bound`. Empty if there is none.
pub(super) fn refutation_text(bound: Option<&BracketEnd>) -> String {
    match bound.map(|bound| (&bound.tried.cluster, &bound.tried.answer)) {
        Some((cluster, Answer::Impossible(refutation))) => refutation_reason(cluster, refutation),
        _ => String::new(),
    }
}

fn table(failure_model: FailureModel, purchase: &Purchases) -> Table {
    let classes = purchase.classes.iter().chain(&purchase.in_new_places);
    let mut rows: Vec<Row> = Vec::new();
    // Classes can differ in details that the table omits, such as the clock.
    for row in classes.map(|class| class_row(failure_model, class)) {
        if rows.iter().all(|earlier| earlier.cells != row.cells) {
            rows.push(row);
        }
    }
    let smallest = purchase.smallest.as_ref();
    rows.extend(smallest.map(|host| smallest_row(failure_model, host)));
    Table::new(
        format!(
            "Hosts needed for {} to fit {}",
            shortfall_subject(&purchase.now),
            tolerance_condition(failure_model, purchase.failures)
        ),
        [
            if purchase.has_no_host { "Host size" } else { "Size of additional hosts" },
            "Enough",
            "Too few",
        ],
        rows,
    )
}

fn class_row(failure_model: FailureModel, class: &ClassPurchase) -> Row {
    let (insufficient, sufficient) = (class.hosts.below.as_ref(), class.hosts.above.as_ref());
    let cells = vec![
        host_size(&class.like),
        sufficient.map_or("none found".to_owned(), |bound| {
            match new_host_locations(&bound.tried).as_str() {
                "" => counted_hosts(bound.number),
                locations => format!("{} ({locations})", counted_hosts(bound.number)),
            }
        }),
        match insufficient {
            Some(bound) if bound.number == 0 => counted_hosts(0),
            Some(bound) if bound.number == class.most => {
                format!("any number{}", tried_locations_clause(failure_model, bound))
            }
            Some(bound) => format!(
                "{}{}",
                counted_hosts(bound.number),
                tried_locations_clause(failure_model, bound)
            ),
            None => "not proved".to_owned(),
        },
    ];
    row_with_reason(cells, "Why fewer are not enough", why_too_few(insufficient))
}

/// The row for the smallest single host that is enough. Its bounds count memory steps, not hosts.
/// Only the sufficient size is rounded up to a common size.
fn smallest_row(failure_model: FailureModel, host: &SmallestHost) -> Row {
    let (insufficient, sufficient) = (host.steps.below.as_ref(), host.steps.above.as_ref());
    let memory = |bound: &BracketEnd| SmallestHost::memory(bound.number).to_string();
    let cores = counted(host.like.cores.into(), "core", "cores");
    let to_buy =
        |bound: &BracketEnd| next_usual_size(SmallestHost::memory(bound.number)).to_string();
    let cells = vec![
        format!("Single host with {cores}{}", reserve_suffix(&host.like)),
        sufficient.map_or("none found".to_owned(), |bound| {
            match new_host_locations(&bound.tried).as_str() {
                "" => to_buy(bound),
                locations => format!("{} ({locations})", to_buy(bound)),
            }
        }),
        match insufficient {
            Some(bound) if host.is_impossible() => {
                format!("any memory{}", tried_locations_clause(failure_model, bound))
            }
            Some(bound) => {
                format!("{}{}", memory(bound), tried_locations_clause(failure_model, bound))
            }
            None if host.steps.is_exact() => "–".to_owned(),
            None => "not proved".to_owned(),
        },
    ];
    row_with_reason(cells, "Why less is not enough", why_too_few(insufficient))
}
