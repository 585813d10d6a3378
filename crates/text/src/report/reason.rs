//! Turns a certificate, which is a proof that the VMs do not fit, into sentences.
//!
//! Only amounts that the certificate proves are quoted.

use headroom_assess::assess::blocking_rules::{BlockingRules, VmRule};
use headroom_assess::assess::checks::words::{failed_clause, shortfall};
use headroom_model::base::words::{capitalized, counted, list, verb};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{Memory, count};
use headroom_solver::cluster::{
    Cluster, Dimension, HostIndex, HostSet, KindIndex, UnitIndex, VmIndex,
};
use headroom_solver::packing::Need;
use headroom_solver::packing::bounds::{Reason, Shortage};
use headroom_solver::packing::prices::PriceProof;
use headroom_solver::placement::Refutation;

use super::FailureModel;
use super::failure_model::noun;
use super::stranded::explain_stranded;
use crate::report::words::{amount, exact_memory, kind_name, unit_of_kind, unit_verb, vm_name};

/// Why the VMs of the failed hosts cannot restart, or why VMs cannot be placed if no host failed. VMs are named from
/// those that are down ([`units_down`](super::words::units_down)).
pub fn reason(
    cluster: &Cluster,
    reason: &Reason,
    failed: &[HostIndex],
    down: &[UnitIndex],
) -> String {
    let subject = match failed {
        [] => "the VMs to place",
        _ => "the VMs to restart",
    };
    let need = match failed {
        [] => Need::Running,
        _ => Need::Restart,
    };
    describe_certificate(cluster, reason, (failed, down), subject, need)
}

/// The reason why no placement survives a failure, without the conclusion.
pub(super) fn refutation_reason(cluster: &Cluster, refutation: &Refutation) -> String {
    let failed = &refutation.failed;
    let need = refutation.need();
    describe_certificate(cluster, &refutation.reason, (failed, &[]), "the VMs", need)
}

/// Describes a certificate. `subject` names the VMs that it covers, and `need` selects their
/// running or restart demand.
fn describe_certificate(
    cluster: &Cluster,
    reason: &Reason,
    (failed, down): (&[HostIndex], &[UnitIndex]),
    subject: &str,
    need: Need,
) -> String {
    match reason {
        Reason::FitsNowhere { kind, shortage } => {
            let name = kind_name(cluster, *kind, down);
            if let Some(sentence) = vcpu_limit_sentence(cluster, *kind, failed, down) {
                return sentence;
            }
            fits_nowhere(cluster, &name, (*kind, need), *shortage, (failed, down))
        }
        Reason::Sum { dimension, needed, room: available, hosts } => {
            let set = hosts.map(|set| &cluster.allowed_sets[set]);
            let restricted_subject = restrict_subject(cluster, subject, set);
            let sentence = total_shortage_sentence(
                *dimension,
                *needed,
                *available,
                &restricted_subject,
                set.is_some(),
            );
            with_failure_prefix(cluster, failed, &sentence)
        }
        Reason::Exclusion { group, members, hosts } => {
            let group = &cluster.exclusion_groups[*group as usize];
            let sentence = format!(
                "the group “{}” has {} that must not share {}, but only {} can run one.",
                group.name,
                counted((*members).into(), "member", "members"),
                group.by.word().phrase,
                counted((*hosts).into(), noun(group.by, 1), noun(group.by, 2)),
            );
            with_failure_prefix(cluster, failed, &sentence)
        }
        Reason::NoPlacement { steps } => format!(
            "An exhaustive search ({}) shows that every placement leaves a VM down \
             after some failure.",
            counted(*steps, "step", "steps")
        ),
        Reason::NoRestart { steps } => format!(
            "An exhaustive search ({}) shows that a later failure can leave a VM \
             down, wherever the first VMs restart.",
            counted(*steps, "step", "steps")
        ),
        Reason::Exhausted { steps } => {
            let step_count = counted(*steps, "step", "steps");
            let sentence =
                format!("no arrangement fits all VMs (exhaustive search, {step_count}).");
            with_failure_prefix(cluster, failed, &sentence)
        }
        Reason::Prices(proof) => {
            let sentence =
                explain_stranded(cluster, proof, need).unwrap_or_else(|| points_conclusion(proof));
            with_failure_prefix(cluster, failed, &sentence)
        }
    }
}

/// The conclusion of a proof by points. [`point_table`](super::point_table) has the points.
fn points_conclusion(proof: &PriceProof) -> String {
    let max_points = proof.kinds.iter().map(|kind| kind.points).max().unwrap_or(1);
    // Each unplaced VM accounts for at most `max_points` of the excess.
    let excess_points = proof.needed - proof.possible;
    let min_unplaced = (excess_points + max_points.max(1) - 1) / max_points.max(1);

    let one_vm_per_host = proof.classes.iter().all(|class| class.most <= 1)
        && proof.kinds.iter().all(|kind| kind.points <= 1);
    if one_vm_per_host {
        return format!(
            "{} too large to share a host, and only {}.",
            counted(proof.needed.try_into().unwrap_or(u64::MAX), "VM is", "VMs are"),
            counted(proof.possible.try_into().unwrap_or(u64::MAX), "host remains", "hosts remain"),
        );
    }
    format!(
        "at least {} cannot fit in any arrangement, because the free capacity is \
         too fragmented.",
        counted(min_unplaced.try_into().unwrap_or(u64::MAX), "VM", "VMs"),
    )
}

/// Formats points with thousands separators.
pub(super) fn format_points(points: i128) -> String {
    headroom_model::units::count(points.try_into().unwrap_or(u64::MAX))
}

/// The subject of a refutation's sentence. It mentions the rules if the current placement violates
/// them, because that placement may survive more failures than any valid one.
pub(super) fn no_placement(cluster: &Cluster) -> &'static str {
    if cluster.violates_start_conditions() {
        "No placement that follows all rules"
    } else {
        "No placement"
    }
}

/// Why no placement survives `tolerate` failures.
pub fn refutation(cluster: &Cluster, refutation: &Refutation, tolerate: u32) -> String {
    if let (Reason::NoPlacement { steps }, 0) = (&refutation.reason, tolerate) {
        let step_count = counted(*steps, "step", "steps");
        return format!("No placement fits all VMs (exhaustive search, {step_count}).");
    }
    let explanation = refutation_reason(cluster, refutation);
    let placement = no_placement(cluster);
    if refutation.is_without_failure() {
        format!("{placement} fits all VMs, even without a failure. {explanation}")
    } else {
        let failures = FailureModel::from_cluster(cluster).events(tolerate);
        format!("{placement} tolerates {failures}. {explanation}")
    }
}

/// Names the rules that cause a negative result. `result_without` is a clause that states the
/// result without them. `None` if no rule is to blame.
pub(super) fn blame(blame: &BlockingRules, result_without: &str) -> Option<String> {
    let names: Vec<String> = blame.rules.iter().map(rule).collect();
    let rule_names = match (names.as_slice(), blame.together) {
        ([], _) => return None,
        ([name], _) => name.clone(),
        (_, true) => list(&names, 6),
        (_, false) => format!("any one of {}", list(&names, 6)),
    };
    Some(format!("Without {rule_names}, {result_without}."))
}

/// The name of a rule: `the anti-affinity rule “dc”`.
pub(super) fn rule(rule: &VmRule) -> String {
    match rule {
        VmRule::AntiAffinity(name) => format!("the anti-affinity rule “{name}”"),
        VmRule::Affinity(name) => format!("the affinity rule “{name}”"),
        VmRule::PossibleOwners(hosts) => {
            format!("the restriction to hosts {}", list(hosts, 4))
        }
        VmRule::HostBound => "host-bound VMs".to_owned(),
        VmRule::CopiesOn => "the restriction to replica hosts".to_owned(),
        VmRule::VmsPerHost => "the limit of VMs per host".to_owned(),
    }
}

/// The sentence for a VM with more vCPUs than any remaining host has logical processors.
fn vcpu_limit_sentence(
    cluster: &Cluster,
    kind: KindIndex,
    failed: &[HostIndex],
    down: &[UnitIndex],
) -> Option<String> {
    let survivors = cluster.hosts_in_service().filter(|host| !failed.contains(host));
    let max_vcpus = survivors.map(|host| cluster.host(host).most_vcpus).max()?;
    let vcpus = |vm: &VmIndex| cluster.vms[*vm].claim.demand[Dimension::Vcpus];
    let unit = cluster.unit(unit_of_kind(cluster, kind, down)?);
    let vm = unit.vms.iter().copied().max_by_key(vcpus)?;
    // Demand is in thousandths of a vCPU.
    let exceeds_limit = vcpus(&vm) > i64::from(max_vcpus) * 1000;
    exceeds_limit.then(|| {
        let sentence = format!(
            "no host has more than {} logical processors, but {} has {}.",
            count(max_vcpus.into()),
            vm_name(cluster, vm),
            Dimension::Vcpus.show(vcpus(&vm))
        );
        with_failure_prefix(cluster, failed, &sentence)
    })
}

/// Explains why a single unit fits on no host. `shortage` is the closest fit, or `None` if no host
/// may run the unit.
fn fits_nowhere(
    cluster: &Cluster,
    name: &str,
    (kind, need): (KindIndex, Need),
    shortage: Option<Shortage>,
    (failed, down): (&[HostIndex], &[UnitIndex]),
) -> String {
    let Some(shortage) = shortage else {
        return match failed {
            [] => format!("No host in service may run {name}."),
            failed => {
                format!("If {}, no remaining host may run {name}.", failed_clause(cluster, failed))
            }
        };
    };
    let dimension = shortage.dimension;
    let claim = need.claim(cluster.kind(kind));
    let problem = if cluster.is_allowed(claim, shortage.host) {
        "no permitted host has that much free"
    } else {
        "no host has that much free, even ignoring placement rules"
    };
    let closest_fit = format!(
        "{problem}. The closest fit, {}, is {} short.",
        cluster.host_label(shortage.host),
        shortfall(dimension, shortage.missing),
    );
    let unit = unit_of_kind(cluster, kind, down);
    let is_split_group = || cluster.apart.iter().any(|group| group.kind == kind);
    let need_verb = match unit {
        Some(unit) => unit_verb(cluster, unit, "need"),
        None => verb(1 + u64::from(is_split_group()), "need"),
    };
    let name = if unit.is_some() || is_split_group() { name.to_owned() } else { capitalized(name) };
    format!(
        "{name} {need_verb} {}. {}",
        amount(dimension, claim.demand[dimension]),
        with_failure_prefix(cluster, failed, &closest_fit)
    )
}

/// Narrows `subject` to the VMs that may run only on the hosts in `set`, if there is one.
fn restrict_subject(cluster: &Cluster, subject: &str, set: Option<&HostSet>) -> String {
    let Some(set) = set else {
        return subject.to_owned();
    };
    let names = set.iter().map(|host| cluster.host_label(host));
    format!("{subject} that may run only on {}", list(names, 4))
}

/// States that the total demand exceeds the total capacity. `is_restricted` means that the totals
/// cover only some hosts.
fn total_shortage_sentence(
    dimension: Dimension,
    needed: i64,
    available: i64,
    subject: &str,
    is_restricted: bool,
) -> String {
    // Use exact amounts if rounding would make both look equal.
    let needs_exact =
        dimension == Dimension::Memory && dimension.show(needed) == dimension.show(available);
    let show = |amount: i64| match (needs_exact, dimension) {
        (true, _) => exact_memory(Memory::from_kib(amount.max(0) as u64)),
        (false, Dimension::Vms) => self::amount(dimension, amount),
        (false, _) => dimension.show(amount),
    };
    let missing = needed.saturating_sub(available);

    let demand =
        if needs_exact { format!("{} of memory", show(needed)) } else { amount(dimension, needed) };
    format!(
        "{subject} need {demand}, with {} available{} ({} short).",
        show(available),
        if is_restricted { " there" } else { "" },
        match dimension {
            Dimension::Memory => headroom_assess::assess::checks::words::memory_rounded_up(missing),
            _ => show(missing),
        },
    )
}

/// Prefixes the sentence with the failure, if there is one.
fn with_failure_prefix(cluster: &Cluster, failed: &[HostIndex], sentence: &str) -> String {
    if failed.is_empty() {
        return capitalized(sentence);
    }
    format!("If {}, {sentence}", failed_clause(cluster, failed))
}
