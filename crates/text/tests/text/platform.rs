//! Generates `docs/reference/platforms.md` from the platform tables and checks that the page is current.

use headroom_model::model::platform::Fact;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use headroom_model::model::{Platform, PlatformId, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::storage_memory::assumed;
use headroom_solver::validate::storage_host_limit;
use headroom_text::report::platform::{FactText, facts, product_facts};

const INTRODUCTION: &str = "# Platform limits and defaults

<!-- Generated from the platform tables: HEADROOM_BLESS=1 cargo test -p headroom-text platform -->

You can override any default that has a field in the [plan file](plan-file.md). A question mark flags a value that was
recalled or assumed and not verified in its source. Hyper-V versions are those of Windows Server.
Some platforms have [further versions](plan-file.md#platform-versions), such as XenServer 9.
";

const STORAGE_LIMITS: &str = "
## Hosts in a cluster, by storage type

The lower of the platform's and the storage's limit applies.

| Storage | Value | Source |
|---|---|---|
";

const STORAGE_MEMORY: &str = "
## Memory of storage services

This memory is added to the default host reserve. Once the plan specifies the drives, Ceph uses 8 GiB for each OSD.
Once it specifies the cache, Storage Spaces Direct uses 4 GiB for each TB. The reserve of Azure Local already includes
Storage Spaces Direct without a cache. A reserve that you enter replaces all of these values.

| Storage | Value | Source |
|---|---|---|
";

/// Name prefixes of platforms with several versions, and their short forms.
const FAMILIES: [(&str, &str); 2] =
    [("Hyper-V, Windows Server ", "Hyper-V"), ("VMware vSphere ", "vSphere")];

fn products() -> impl Iterator<Item = &'static Platform> {
    PlatformId::compared().map(PlatformId::facts)
}

/// A platform's family and, if it has several, its version.
fn short_name(platform: &Platform) -> (&'static str, Option<&'static str>) {
    let name = platform.name;
    FAMILIES
        .iter()
        .find_map(|(prefix, family)| Some((*family, Some(name.strip_prefix(prefix)?))))
        .unwrap_or((name, None))
}

/// Lists platforms, with consecutive versions as a range.
fn names(platforms: &[&Platform]) -> String {
    let all: Vec<&Platform> = products().collect();
    if platforms == all {
        return "All".to_owned();
    }
    let runs = all.chunk_by(|previous, next| {
        short_name(previous).0 == short_name(next).0
            && platforms.contains(previous) == platforms.contains(next)
    });
    let runs = runs.filter(|run| platforms.contains(&run[0]));
    let names: Vec<String> = runs
        .map(|run| match (short_name(run[0]), &run[1..]) {
            ((name, None), _) => name.to_owned(),
            ((family, Some(only)), []) => format!("{family} {only}"),
            ((family, Some(first)), [.., last]) => {
                format!("{family} {first}–{}", short_name(last).1.unwrap())
            }
        })
        .collect();
    names.join(", ")
}

/// Groups the platforms that have the same value from the same source.
fn group_by_fact(fact_index: usize) -> Vec<(Vec<&'static Platform>, FactText)> {
    let mut rows: Vec<(Vec<&'static Platform>, FactText)> = Vec::new();
    for product in products() {
        let fact = product_facts(product).swap_remove(fact_index);
        match rows.iter_mut().find(|(_, existing)| *existing == fact) {
            Some((platforms, _)) => platforms.push(product),
            None => rows.push((vec![product], fact)),
        }
    }
    rows
}

fn row(name: &str, value: &str, verified: bool, source: &str) -> String {
    let mark = if verified { "" } else { " ?" };
    format!("| {name} | {value}{mark} | {source} |\n")
}

fn storage_limits() -> String {
    let mut text = STORAGE_LIMITS.to_owned();
    for kind in StorageKind::ALL {
        if let Some(limit) = storage_host_limit(*kind) {
            let value = limit.value.unwrap().to_string();
            text += &row(kind.word().label, &value, limit.verified, limit.source);
        }
    }
    text
}

fn storage_memory() -> String {
    let mut text = STORAGE_MEMORY.to_owned();
    for kind in StorageKind::ALL {
        if let Some(fact) = assumed(*kind) {
            text += &row(kind.word().label, &fact.value.to_string(), fact.verified, fact.source);
        }
    }
    text
}

/// A table of one fact that the verdict checks. Platforms without that fact are left out.
fn support_table(heading: &str, fact: impl Fn(&Platform) -> Option<Fact<String>>) -> String {
    let mut groups: Vec<(Vec<&Platform>, Fact<String>)> = Vec::new();
    for (platform, fact) in PlatformId::all().filter_map(|id| Some((id.facts(), fact(id.facts())?)))
    {
        match groups.iter_mut().find(|(_, other)| *other == fact) {
            Some((platforms, _)) => platforms.push(platform),
            None => groups.push((vec![platform], fact)),
        }
    }
    let rows = groups
        .iter()
        .map(|(platforms, fact)| row(&names(platforms), &fact.value, fact.verified, fact.source));
    format!(
        "\n## {heading}\n\n| Platforms | Value | Source |\n|---|---|---|\n{}",
        String::from_iter(rows)
    )
}

fn support() -> String {
    let yes_or_no =
        |fact: Fact<bool>| Some(fact.with(if fact.value { "yes" } else { "no" }.to_owned()));
    let rooms = |platform: &Platform, kind| {
        let support =
            Some(platform.id.room_support(kind)).filter(|_| platform.has_storage(kind))?;
        let limit = support
            .hosts_per_room
            .map(|fact| fact.with(format!("{} hosts in each room", fact.value)));
        limit.or(support.obstacle.map(|fact| fact.with("not possible".to_owned())))
    };
    let mut text = support_table("HA restart of a VM with a GPU", |platform| {
        yes_or_no(platform.id.gpu_support().restart)
    });
    text += &support_table("Live migration with a GPU", |platform| {
        yes_or_no(platform.id.gpu_support().live_migration)
    });
    for kind in StorageKind::ALL.iter().copied() {
        if PlatformId::all().any(|id| rooms(id.facts(), kind).is_some()) {
            text += &support_table(&format!("Two rooms with {}", kind.word().phrase), |platform| {
                rooms(platform, kind)
            });
        }
    }
    text + &support_table("Fencing of a lost room", |platform| {
        let fact = platform.id.room_fencing();
        let built_in = if fact.verified { "built in" } else { "unknown" };
        Some(fact.with(fact.value.unwrap_or(built_in).to_owned()))
    })
}

fn render_page() -> String {
    let mut text = INTRODUCTION.to_owned();
    for (index, fact) in facts(PlatformId::HyperV2008).iter().enumerate() {
        let heading = fact.subject;
        let _ = write!(text, "\n## {heading}\n\n| Platforms | Value | Source |\n|---|---|---|\n");
        for (platforms, fact) in group_by_fact(index) {
            text += &row(&names(&platforms), &fact.value, fact.verified, fact.source);
        }
        // The first subject is the platform's own host limit.
        if index == 0 {
            text += &storage_limits();
        }
        if heading == "Host reserve" {
            text += "\nThe model lists [the measured ranges](model.md#default-reserves).\n";
            text += &storage_memory();
        }
    }
    text + &support()
}

#[test]
fn a_version_range_ends_at_a_gap() {
    use PlatformId::{HyperV2008, HyperV2008R2, HyperV2016, Proxmox};
    assert_eq!(
        names(&[HyperV2008, HyperV2008R2, HyperV2016, Proxmox].map(PlatformId::facts)),
        "Hyper-V 2008–2008 R2, Hyper-V 2016, Proxmox VE"
    );
}

#[test]
fn platform_docs_are_up_to_date() {
    let path = Path::new(test_support::ROOT).join("docs/reference/platforms.md");
    let generated = render_page();
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        fs::write(&path, &generated).unwrap();
    }
    let committed = fs::read_to_string(&path).unwrap_or_default();
    assert!(
        committed == generated,
        "docs/reference/platforms.md is out of date; regenerate it with HEADROOM_BLESS=1"
    );
}
