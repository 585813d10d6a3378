//! The `rules` check: the placement rules are known, and the hard ones can be kept.

use headroom_model::base::Interner;
use headroom_model::base::words::list;
use headroom_model::model::{CheckKind, FailureUnit, Plan, PlatformId};
use headroom_model::settings::Effort;
use headroom_model::settings::choices::Choice;
use headroom_model::units::excerpt;
use headroom_solver::cluster::{Clash, Cluster, VmIndex};
use headroom_solver::survival::{FailingSet, Level, Verdict};

use super::check::was_read;
use super::words::{self, failed_clause, max_vcpus, vm_name};
use super::{Check, CheckState};
use crate::assess::blocking_rules::{BlockingRules, VmRule};
use crate::assess::{Assessment, Basis, soft_affinity};

pub(super) fn check(assessment: &Assessment, levels: &[Level]) -> Check {
    assessment
        .findings
        .labels
        .check
        .iter()
        .cloned()
        .fold(check_rules(assessment, levels), Check::worst_of)
}

fn check_rules(assessment: &Assessment, levels: &[Level]) -> Check {
    let cluster = &assessment.cluster;
    let result = |state, finding: &str| Check::new(CheckKind::Rules, state, finding);
    if assessment.basis != Basis::Planned && cluster.breaks_rules() {
        return result(CheckState::Fail, &describe_violation(cluster));
    }
    if let Some(finding) = describe_blocking_rules(assessment, levels) {
        return result(CheckState::Fail, &finding);
    }
    let has_rules = !cluster.exclusion_groups.is_empty()
        || !cluster.soft_affinity.is_empty()
        || cluster.units.iter().any(|unit| unit.vms.len() > 1)
        || cluster.vms.iter().any(|vm| vm.claim.allowed.is_some());
    if let Some(SoftRule { finding, .. }) = broken_soft_rule(assessment, levels) {
        if assessment.findings.may_enforce_affinity && assessment.findings.soft_affinity.is_some() {
            return result(CheckState::Unconfirmed, &finding).and("vSphere HA ignores VM affinity rules in version 6, which is not verified for later versions.");
        }
        result(CheckState::Pass, &finding)
    } else if has_rules {
        result(CheckState::Pass, "No placement rule is violated.")
    } else if was_read(&assessment.findings.notes, CheckKind::Rules) {
        result(CheckState::Pass, "The inventory has no placement rules.")
    } else {
        result(CheckState::Assumed, "The plan specifies no placement rules.")
    }
}

/// Whether the rules were imported from a vSphere that is newer than the source for treating affinity as soft
/// (vSphere Availability 6.7, "vSphere HA and DRS Affinity Rules").
pub(super) fn may_enforce_affinity(plan: &Plan) -> bool {
    matches!(plan.platform, PlatformId::Vsphere7 | PlatformId::Vsphere8 | PlatformId::Vsphere9)
        && was_read(plan.import_notes.iter(), CheckKind::Rules)
}

/// A soft rule that is broken now, or after a failure within the target.
pub(super) struct SoftRule {
    /// The clause that follows the tolerated failures in the headline.
    pub(super) clause: String,
    pub(super) finding: String,
}

impl Assessment {
    /// Whether a soft rule is broken in the tested placement, or after a failure within the target.
    pub fn breaks_soft_rule(&self) -> bool {
        broken_soft_rule(self, &self.levels).is_some()
    }

    /// Whether a soft rule is broken before any failure.
    pub fn breaks_soft_rule_now(&self) -> bool {
        describe_soft_violation(self).is_some()
    }
}

/// Runs [`soft_affinity::broken_by_failure`] for the tested placement. It needs a search, so the
/// result is stored in the findings.
pub(super) fn affinity_broken_by_failure(
    plan: &Plan,
    assessment: &Assessment,
    effort: Effort,
) -> Option<Vec<String>> {
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    soft_affinity::broken_by_failure(plan, cluster, placement, assessment.target(), effort)
}

/// Describes the first hard rule that the current placement violates.
fn describe_violation(cluster: &Cluster) -> String {
    let clashes = cluster.clashes(|vm| vm.home);
    if let Some(clash) = clashes.iter().find(|clash| cluster.is_hard(clash.group)) {
        return describe_clash(cluster, clash);
    }
    if let Some(split) = cluster.apart.first() {
        let vms = split.units.iter().flat_map(|unit| &cluster.unit(*unit).vms);
        let vms = vm_names(cluster, vms);
        return format!("{vms} run on different hosts, which violates a hard affinity rule.");
    }
    let misplaced = cluster.unit_indices().find_map(|unit| {
        let host = cluster.unit(unit).home?;
        (!cluster.is_allowed(&cluster.kind_of(unit).running, host)).then_some((unit, host))
    });
    match misplaced {
        Some((unit, host)) if max_vcpus(cluster, unit) > cluster.host(host).most_vcpus => format!(
            "{} has more vCPUs than the {} logical processors of {}.",
            excerpt(&cluster.unit_name(unit)),
            cluster.host(host).most_vcpus,
            excerpt(&cluster.host_label(host))
        ),
        Some((unit, host)) => format!(
            "{} runs on {}, which is not one of its allowed hosts.",
            excerpt(&cluster.unit_name(unit)),
            excerpt(&cluster.host_label(host))
        ),
        None => "The current placement violates a hard rule.".to_owned(),
    }
}

/// Describes the soft rules that are broken in the tested placement.
fn describe_soft_violation(assessment: &Assessment) -> Option<SoftRule> {
    const MAX_DESCRIBED: usize = 3;
    const MAX_IN_HEADLINE: usize = 3;
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let (mut names, mut sentences) = (Interner::default(), Vec::new());
    let mut add = |name: &str, describe: &dyn Fn() -> String| {
        if names.insert(format!("“{}”", excerpt(name))) && sentences.len() < MAX_DESCRIBED {
            sentences.push(describe());
        }
    };
    for clash in cluster
        .clashes(|vm| placement.host_of(vm.unit?))
        .iter()
        .filter(|clash| !cluster.is_hard(clash.group))
    {
        add(&cluster.exclusion_groups[clash.group as usize].name, &|| {
            describe_clash(cluster, clash)
        });
    }
    for rule in cluster.soft_affinity.iter().filter(|rule| !rule.is_satisfied(cluster, placement)) {
        add(&rule.name, &|| {
            format!(
                "{} do not share {}, which breaks the soft affinity rule “{}”.",
                vm_names(cluster, &rule.vms),
                rule.by.word().phrase,
                excerpt(&rule.name)
            )
        });
    }
    let names = Vec::from_iter((&names).into_iter().cloned());
    if names.len() > MAX_DESCRIBED {
        sentences.push(format!(
            "The placement also breaks {}.",
            list(names[MAX_DESCRIBED..].to_vec(), usize::MAX)
        ));
    }
    let clause = match names.len() {
        0 => return None,
        1 => format!("the soft rule {} is broken", names[0]),
        2..=MAX_IN_HEADLINE => {
            format!("the soft rules {} are broken", list(names, MAX_IN_HEADLINE))
        }
        count => format!("{count} soft rules are broken"),
    };
    Some(SoftRule { clause, finding: sentences.join(" ") })
}

/// The soft rule that is broken in the tested placement, or else after a failure.
pub(super) fn broken_soft_rule(assessment: &Assessment, levels: &[Level]) -> Option<SoftRule> {
    if let Some(broken) = describe_soft_violation(assessment) {
        return Some(broken);
    }
    let cluster = &assessment.cluster;
    let breaks = |level: &Level| level.failures <= cluster.failures && level.breaks_soft_exclusion;
    let (rule, crowded) = if levels.iter().any(breaks) {
        ("a soft anti-affinity rule".to_owned(), crowded_vms(cluster))
    } else {
        let survives = assessment.capacity_in(levels).0 == Verdict::Survives;
        match assessment.findings.soft_affinity.as_ref().filter(|_| survives)?.first() {
            Some(rule) => (format!("the soft affinity rule “{}”", excerpt(rule)), None),
            None => ("a soft rule".to_owned(), None),
        }
    };
    Some(SoftRule {
        clause: crowded.unwrap_or_else(|| format!("restarts may break {rule}")),
        finding: format!("Restarts after a failure may break {rule}."),
    })
}

/// Names the VMs of a soft anti-affinity rule that outnumber the places that the target leaves.
fn crowded_vms(cluster: &Cluster) -> Option<String> {
    let places = cluster.failure_units.len().saturating_sub(cluster.failures as usize);
    // If all protected VMs ran on one host, each clash would have all members of its rule.
    let host = cluster.hosts_in_service().next();
    let clash = cluster.clashes(|vm| host.filter(|_| vm.restarts)).into_iter().find(|clash| {
        cluster.exclusion_groups[clash.group as usize].by == cluster.failure_unit
            && !cluster.is_hard(clash.group)
            && clash.vms.len() > places
    })?;
    let some = if places > 1 { "some of " } else { "" };
    let (names, place) = (vm_names(cluster, &clash.vms), cluster.failure_unit.word().phrase);
    Some(format!("{some}{names} then share {place}"))
}

/// Describes VMs of an anti-affinity group that share a host, fault domain or site.
fn describe_clash(cluster: &Cluster, clash: &Clash) -> String {
    let group = &cluster.exclusion_groups[clash.group as usize];
    let location = match group.by {
        FailureUnit::Host => format!("run on {}", excerpt(&cluster.host_label(clash.place))),
        by => format!("share {}", by.word().phrase),
    };
    let effect = if cluster.is_hard(clash.group) { "violates the hard" } else { "breaks the soft" };
    format!(
        "{} {location}, which {effect} anti-affinity rule “{}”.",
        vm_names(cluster, &clash.vms),
        excerpt(&group.name)
    )
}

fn vm_names<'a>(cluster: &Cluster, vms: impl IntoIterator<Item = &'a VmIndex>) -> String {
    let names = vms.into_iter().map(|vm| excerpt(&vm_name(cluster, *vm)));
    list(names, 3)
}

/// Names the hard rules without which a failure within the target would be survived.
fn describe_blocking_rules(assessment: &Assessment, levels: &[Level]) -> Option<String> {
    let (Verdict::Fails, Some(level)) = assessment.capacity_in(levels) else {
        return None;
    };
    let worst = level.worst.as_ref();
    if let Some(finding) = worst.and_then(|worst| describe_blocked_restart(assessment, worst)) {
        return Some(finding);
    }
    let (failed, blocking) = match &assessment.findings.conflict {
        Some((failed, blocking)) => (failed, blocking),
        None => (&worst?.hosts, &assessment.blame_for_loss),
    };
    let failed = failed_clause(&assessment.cluster, failed);
    Some(format!("If {failed}, a restart is blocked by {}.", rule_names(blocking)?))
}

/// Names the VMs that stay down in the `worst` failure, if only rules keep them down. The capacity
/// check has the same finding.
pub(super) fn describe_blocked_restart(
    assessment: &Assessment,
    worst: &FailingSet,
) -> Option<String> {
    let cluster = &assessment.cluster;
    let has_no_host = worst.shortage.is_none() && !worst.left_over.is_empty();
    if !has_no_host || worst.hosts.is_empty() || assessment.findings.conflict.is_some() {
        return None;
    }
    Some(format!(
        "If {}, {} cannot restart because of {}.",
        failed_clause(cluster, &worst.hosts),
        words::vm_names(cluster, &words::vms_of(cluster, &worst.left_over)),
        rule_names(&assessment.blame_for_loss)?
    ))
}

fn rule_names(blocking: &BlockingRules) -> Option<String> {
    let (mut separating, mut others) = (Vec::new(), Vec::new());
    for rule in &blocking.rules {
        match rule {
            VmRule::AntiAffinity(name) => separating.push(format!("“{}”", excerpt(name))),
            VmRule::Affinity(name) => others.push(format!("the affinity rule “{}”", excerpt(name))),
            VmRule::PossibleOwners(_) => others.push("a list of possible owners".to_owned()),
            VmRule::HostBound | VmRule::CopiesOn | VmRule::VmsPerHost => {}
        }
    }
    others.dedup();
    if !separating.is_empty() {
        let noun = if separating.len() == 1 { "rule" } else { "rules" };
        others.insert(0, format!("the anti-affinity {noun} {}", list(separating, 3)));
    }
    (!others.is_empty()).then(|| list(others, 3))
}
