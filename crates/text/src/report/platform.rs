//! Platform facts as text, and the differences between two platforms.
//!
//! A *fact* is a limit or default with its source. Platforms are compared by position and by
//! formatted value, so each must list the same subjects in the same order. A fact that a platform
//! does not have therefore gets a placeholder, such as "unknown" or "none".

mod timers;

use headroom_model::model::platform::{
    Fact, HostReserve, OverheadFormula, RunningVcpus, SavedState, StopRule,
};
use headroom_model::model::{Platform, PlatformId, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{Memory, count, duration};

/// A platform limit or default, formatted for display.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FactText {
    /// The label, such as "Hosts per cluster".
    pub subject: &'static str,
    /// The value.
    pub value: String,
    /// The source of the value.
    pub source: &'static str,
    /// Whether the value was verified in that source.
    pub verified: bool,
}

/// Every fact about a platform, in a fixed order of subjects.
pub fn facts(platform: PlatformId) -> Vec<FactText> {
    product_facts(platform.facts())
}

/// Like [`facts`], also for a product without an ID of its own.
pub fn product_facts(platform: &Platform) -> Vec<FactText> {
    let mut texts = limits(platform);
    texts.extend(memory(platform));
    texts.extend(failover(platform));
    texts.extend(migration(platform));
    texts.extend(timers::timers(platform.failover));
    texts
}

/// The changes from one platform to another, such as “Hosts per cluster: 64 instead of 16.”
pub fn product_differences(from: &Platform, to: &Platform) -> Vec<String> {
    differing_facts(from, to)
        .into_iter()
        .map(|(before, after)| {
            let caveat = if before.verified && after.verified { "" } else { " (not verified)" };
            format!("{}: {} instead of {}{caveat}.", after.subject, after.value, before.value)
        })
        .collect()
}

/// The facts whose values differ, as `(from, to)` pairs.
pub(super) fn differing_facts(from: &Platform, to: &Platform) -> Vec<(FactText, FactText)> {
    let pairs = product_facts(from).into_iter().zip(product_facts(to));
    pairs.filter(|(before, after)| before.value != after.value).collect()
}

fn fact_text<T: Copy>(
    subject: &'static str,
    fact: Fact<T>,
    show: impl Fn(T) -> String,
) -> FactText {
    FactText { subject, value: show(fact.value), source: fact.source, verified: fact.verified }
}

fn limits(facts: &Platform) -> Vec<FactText> {
    let sizes = facts.sizes;
    let number = |limit: Option<u32>| limit.map_or_else(unknown, |limit| count(limit.into()));
    let amount = |limit: Option<Memory>| limit.map_or_else(unknown, |limit| limit.to_string());
    vec![
        fact_text("Hosts per cluster", facts.hosts_per_cluster, number),
        fact_text("VMs per host", facts.vms_per_host, number),
        fact_text("VMs per cluster", facts.vms_per_cluster, number),
        fact_text("Logical processors per host", sizes.logical_processors, number),
        fact_text("Memory per host", sizes.host_memory, amount),
        fact_text("Running vCPUs per host", sizes.running_vcpus, running_vcpu_limit),
        fact_text("vCPUs per VM", sizes.vcpus_per_vm, number),
        fact_text(
            "VM with more vCPUs than its host has threads",
            facts.vcpus_need_processors,
            |needs_threads| if needs_threads { "does not start" } else { "starts" }.to_owned(),
        ),
        fact_text("Memory per VM", sizes.memory_per_vm, amount),
        fact_text("Drive letters", facts.drive_letters, |letters| {
            letters.map_or_else(|| "none".to_owned(), |letters| count(letters.into()))
        }),
    ]
}

fn running_vcpu_limit(limit: Option<RunningVcpus>) -> String {
    match limit {
        None => unknown(),
        Some(RunningVcpus { most: per_host, each_processor: None }) => count(per_host.into()),
        Some(RunningVcpus { most: per_host, each_processor: Some(per_processor) }) => format!(
            "{}, and {} per logical processor",
            count(per_host.into()),
            count(per_processor.into())
        ),
    }
}

fn memory(facts: &Platform) -> Vec<FactText> {
    vec![
        fact_text("Host reserve", facts.host_reserve, |formula| {
            match (facts.max_host_reserve, facts.small_host_reserves().last()) {
                (Some(max), _) => format!("{}, at most {max}", reserve(formula)),
                (_, Some((gib, _))) => format!("{}, less below {gib} GiB", reserve(formula)),
                _ => reserve(formula),
            }
        }),
        fact_text("Default storage", implied_storage(facts), |kind| {
            kind.map_or("not specified", |kind| kind.word().label).to_owned()
        }),
        fact_text("Overhead per VM", facts.vm_overhead, overhead),
        fact_text("Memory kept free per host", facts.least_free, |min_free| min_free.to_string()),
    ]
}

/// The storage type that the platform implies, or a placeholder fact with the value `None`.
fn implied_storage(facts: &Platform) -> Fact<Option<StorageKind>> {
    let unspecified = Fact::verified(None, "the platform supports several kinds of storage");
    let implied = facts.implied_storage;
    implied.map_or(unspecified, |kind| kind.with(Some(kind.value)))
}

fn reserve(reserve: HostReserve) -> String {
    match reserve {
        HostReserve::None => unknown(),
        HostReserve::Fixed(amount) => amount.to_string(),
        HostReserve::BasePlusEachGib { base, each_gib } => {
            format!("{base} plus {each_gib} per GiB installed")
        }
        HostReserve::ShareAtLeast { percent, least } => {
            format!("{percent}% of installed memory, at least {least}")
        }
    }
}

fn overhead(formula: OverheadFormula) -> String {
    match formula {
        OverheadFormula::None => unknown(),
        OverheadFormula::KubeVirt => "293 MiB, 8 MiB per vCPU and 2 MiB per GiB".to_owned(),
        OverheadFormula::FirstGibAndEachFurther { first, further } => {
            format!("{first} for the first GiB, {further} per additional GiB")
        }
        OverheadFormula::Vsphere65Table => "vSphere 6.5 overhead table".to_owned(),
        OverheadFormula::XapiHvm => "shadow pages and video memory, as in xapi".to_owned(),
    }
}

fn failover(facts: &Platform) -> Vec<FactText> {
    let details = facts.details;
    vec![
        fact_text("Failure detection time", facts.failover.detection(), duration),
        fact_text("Quorum", facts.quorum, |rule| rule.word().phrase.to_owned()),
        fact_text(
            "Votes of hosts in maintenance",
            facts.only_hosts_in_service_vote,
            |only_in_service| if only_in_service { "do not count" } else { "count" }.to_owned(),
        ),
        fact_text("Default witness", facts.witness, |witness| witness.word().phrase.to_owned()),
        fact_text("Anti-affinity rules", facts.anti_affinity_is_hard, |is_hard| {
            if is_hard { "hard" } else { "soft" }.to_owned()
        }),
        fact_text("Restart priorities", details.restart_priorities, str::to_owned),
        fact_text("VMs counted by admission control", details.counted_vms, str::to_owned),
    ]
}

fn migration(facts: &Platform) -> Vec<FactText> {
    let details = facts.details;
    // Move the `Option` into the fact, so that a platform without a cap also has this subject.
    let cap = facts.bandwidth_cap.map(|cap| cap.with(Some(cap.value)));
    let cap = cap.unwrap_or(Fact::unverified(None, "no default limit found"));
    vec![
        fact_text("Migration methods", details.migration_methods, str::to_owned),
        fact_text("Live migration", facts.live_migration, |is_supported| {
            if is_supported { "yes" } else { "no" }.to_owned()
        }),
        fact_text("Live migration switchover", facts.stop_rule, stop_rule),
        fact_text("Concurrent migrations per host", facts.concurrent_migrations, |number| {
            count(number.into())
        }),
        fact_text("Bandwidth share for migrations", facts.migration_share, |share| {
            share.to_string()
        }),
        fact_text("Bandwidth cap per migration", cap, |cap| {
            cap.map_or_else(|| "none".to_owned(), |cap| cap.to_string())
        }),
        fact_text("Saved state", facts.saved_state, |saved| {
            match saved {
                _ if facts.is_kubevirt() => "none",
                SavedState::Assigned => "all assigned memory",
                SavedState::InUse => "memory in use",
            }
            .to_owned()
        }),
    ]
}

/// Describes when a live migration stops copying and switches over to the destination.
fn stop_rule(rule: StopRule) -> String {
    let conditions = [
        rule.remaining_fits.map(|time| format!("when the remainder takes {}", duration(time))),
        rule.remaining_pages
            .map(|pages| format!("when at most {} pages remain", count(pages.into()))),
        rule.rounds.map(|rounds| format!("after {} rounds", count(rounds.into()))),
        rule.sent_times_memory.map(|times| format!("after sending the memory {times} times")),
    ];
    let present: Vec<String> = conditions.into_iter().flatten().collect();
    let throttling = if rule.slows_guest { " (busy guests are throttled)" } else { "" };
    format!("{}{throttling}", present.join(", or "))
}

fn unknown() -> String {
    "unknown".to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_platforms_have_the_same_unique_subjects() {
        let subjects = |id| -> Vec<&str> { facts(id).iter().map(|fact| fact.subject).collect() };
        let mut first = subjects(PlatformId::HyperV2008);
        assert!(PlatformId::all().all(|id| subjects(id) == first));
        let subject_count = first.len();
        first.sort_unstable();
        first.dedup();
        assert_eq!(first.len(), subject_count);
    }

    #[test]
    fn lists_changed_limits_between_windows_versions() {
        let changed =
            product_differences(PlatformId::HyperV2008R2.facts(), PlatformId::HyperV2012.facts());
        assert!(changed.contains(&"Hosts per cluster: 64 instead of 16.".to_owned()));
        assert!(changed.contains(&"vCPUs per VM: 64 instead of 4.".to_owned()));
        assert!(changed.iter().any(|text| text.starts_with("Quorum: dynamic")));
        assert!(!changed.iter().any(|text| text.starts_with("Overhead")));
    }

    #[test]
    fn a_platform_does_not_differ_from_itself() {
        for id in PlatformId::all() {
            assert_eq!(product_differences(id.facts(), id.facts()), [""; 0]);
        }
    }
}
