//! The names of clusters, hosts and VMs do not decide how a known format is read.

use std::collections::BTreeMap;

use headroom::analyze;
use headroom_import::{Opened, Options, formats_markdown};
use headroom_output::import::open_each;
use proptest::prelude::RngExt as _;
use proptest::test_runner::{RngAlgorithm, TestRng};
use test_support::inventories::sources;
use test_support::oracle::{is_full, rotating};
use test_support::samples::{collected, inventories, platforms};

/// Marks the start and the end of a name in a template.
const MARK: char = '\u{1}';

/// The reader's canonical header words, and all their spellings.
fn header_words() -> [Vec<&'static str>; 2] {
    let source = include_str!("../../src/headers/vocabulary.rs");
    let entries = source.split_once("WORDS: &str = \"").unwrap().1.split_once('"').unwrap().0;
    let (canonical, spellings): (Vec<_>, Vec<_>) =
        entries.split(';').filter_map(|entry| entry.split_once(':')).unzip();
    [canonical, spellings].map(|lists| {
        let words = lists.into_iter().flat_map(str::split_whitespace);
        words
            .filter(|word| word.len() > 1 && word.bytes().all(|c| c.is_ascii_lowercase()))
            .collect()
    })
}

/// A table of six rows for a line of the reference of formats, and what its rows are.
fn table(line: &str) -> (&'static str, String) {
    let [_, _, required, read, unit, _] = Vec::from_iter(line.split('|').map(str::trim))[..] else {
        panic!("{line}")
    };
    let key = |text: &str, position: usize| text.split('`').nth(position).unwrap().to_owned();
    let read = Vec::from_iter(read.split("; ").filter_map(|column| column.split_once(" (")));
    let has = |meanings: &[&str]| read.iter().any(|(meaning, _)| meanings.contains(meaning));
    let kind = match () {
        () if has(&["ha enabled", "witness"]) => "cluster",
        () if has(&["vcpus", "power", "current host"]) => "vm",
        () if has(&["memory", "node state", "host state", "fault domain"]) => "host",
        () => "vm",
    };
    let mut columns: Vec<(String, String)> = Vec::new();
    let mut add = |header: String, meaning: &str| {
        if columns.iter().all(|(other, _)| *other != header) {
            columns.push((header, meaning.to_owned()));
        }
    };
    if let Some((_, filter)) = required.split_once("only rows") {
        add(key(filter, 1), &format!("={}", key(filter, 3)));
    }
    for header in required.split("; ").filter(|part| part.starts_with('`')).map(|part| key(part, 1))
    {
        let column = read.iter().find(|(_, keys)| keys.contains(&format!("`{header}`")));
        add(header, column.map_or("", |(meaning, _)| meaning));
    }
    read.iter().for_each(|(meaning, keys)| add(key(keys, 1), meaning));
    let name = |kind: &str, row: usize| {
        format!("{MARK}{kind}{}{MARK}", if kind == "cluster" { row % 2 } else { row })
    };
    let shift = [("bytes", 30), ("KiB", 20), ("MiB", 10)].into_iter().find(|pair| pair.0 == unit);
    let gib: u64 = if kind == "host" { 64 } else { 16 };
    let mut text = Vec::from_iter(columns.iter().map(|(header, _)| header.as_str())).join(",");
    for row in 0..if kind == "cluster" { 2 } else { 6 } {
        let cells = columns.iter().map(|(_, meaning)| match meaning.as_str() {
            "name" => name(kind, row),
            "current host" | "rule hosts" => name("host", row),
            "cluster" => name("cluster", row),
            "members" => name("vm", row),
            "memory" | "assigned" | "startup" => {
                (gib << shift.map_or(0, |pair| pair.1)).to_string()
            }
            "cores" | "threads" => "16".to_owned(),
            "cpu percent" => "1600".to_owned(),
            "vcpus" | "sockets" | "cores per socket" => "2".to_owned(),
            "power" | "power cli" | "power scvmm" => "running".to_owned(),
            "host state" | "node state" | "connection state" => "up".to_owned(),
            other => other.strip_prefix('=').unwrap_or_default().to_owned(),
        });
        text += &format!("\n{}", Vec::from_iter(cells).join(","));
    }
    (if has(&["memory", "assigned", "startup"]) { kind } else { "" }, text)
}

/// Each table format, with the hosts or the VMs of RVTools if it has none.
fn table_templates() -> Vec<Vec<String>> {
    let reference = formats_markdown();
    let lines = Vec::from_iter(reference.lines().filter(|line| line.contains('`')));
    let others = ["| RVTools vHost |", "| RVTools vInfo |"]
        .map(|start| table(lines.iter().find(|line| line.starts_with(start)).unwrap()));
    let files = |(kind, text)| {
        let others = others.iter().filter(|(other, _)| *other != kind);
        others.map(|(_, text)| text.clone()).chain([text]).collect()
    };
    lines.iter().map(|line| files(table(line))).collect()
}

/// The samples, which also have JSON, Ganeti's format and the collectors' output.
fn sample_templates() -> Vec<Vec<String>> {
    let mut samples = Vec::from_iter(collected::COLLECTED.map(|text| vec![text]));
    let known = inventories::INVENTORIES.iter().filter(|(name, _)| !["CSV", "TSV"].contains(name));
    samples.extend(known.flat_map(|(_, files)| files.iter().map(|text| vec![*text])));
    samples.extend(
        platforms::PLATFORMS.iter().flat_map(|(_, sets)| sets.iter().map(|set| set.to_vec())),
    );
    let template = |files: Vec<&str>| {
        let mut names = Vec::new();
        for Opened { plan, .. } in import(&files) {
            names.extend(plan.hosts.into_iter().map(|host| host.name));
            names.extend(plan.vms.into_iter().map(|vm| vm.name).chain([plan.name]));
        }
        let is_border = |c: char| !c.is_alphanumeric() && !"-_".contains(c);
        let mark = |part: &str| {
            let (word, border) = part.split_at(part.trim_end_matches(is_border).len());
            match names.iter().find(|name| name.eq_ignore_ascii_case(word)) {
                Some(name) => format!("{MARK}{name}{MARK}{border}"),
                None => part.to_owned(),
            }
        };
        files.iter().map(|text| text.split_inclusive(is_border).map(mark).collect()).collect()
    };
    samples.into_iter().map(template).collect()
}

fn import(files: &[impl AsRef<str>]) -> Vec<Opened> {
    let files = Vec::from_iter(files.iter().map(|text| ("", text.as_ref())));
    let imported = sources(&files).and_then(|sources| open_each(&sources, &Options::default()));
    imported
        .into_iter()
        .flat_map(|imported| imported.clusters)
        .flat_map(|entry| entry.opened)
        .collect()
}

/// The counts, sizes, status and headroom of each cluster.
fn figures(clusters: &[Opened]) -> Vec<String> {
    let mut lines = Vec::from_iter(clusters.iter().map(|Opened { plan, .. }| {
        let mut hosts =
            Vec::from_iter(plan.hosts.iter().map(|host| (host.count, host.memory, host.cores)));
        let mut vms =
            Vec::from_iter(plan.vms.iter().map(|vm| (vm.count, vm.memory.assigned(), vm.vcpus)));
        hosts.sort();
        vms.sort();
        let analysis = analyze(plan);
        let assessment = analysis
            .overview()
            .map(|overview| (overview.status(), overview.headroom().map(|headroom| headroom.vms)));
        let doubts = Vec::from_iter(plan.import_notes.iter().map(|note| note.code));
        format!("{assessment:?} {doubts:?} {hosts:?} {vms:?}")
    }));
    lines.sort();
    lines
}

#[test]
fn header_words_as_names_change_no_answer() {
    let (words, mut faults, mut assessed) = (header_words(), Vec::new(), 0);
    for (number, template) in (0..).zip([table_templates(), sample_templates()].concat()) {
        for seed in if is_full() { 0..24 } else { rotating(1) }.chain([21]) {
            let mut rng = TestRng::from_seed(
                RngAlgorithm::ChaCha,
                &(seed << 16 | number).to_le_bytes().repeat(4),
            );
            let mut names: BTreeMap<&str, &str> = BTreeMap::new();
            for old in template.iter().flat_map(|text| text.split(MARK).skip(1).step_by(2)) {
                while !names.contains_key(old) {
                    let list = match rng.random_range(0..3) {
                        0 => &["core", "memory", "name", "vm", "host", "cpu", "count", "total"][..],
                        index => &words[index - 1],
                    };
                    let word = list[rng.random_range(0..list.len())];
                    if names.values().all(|used| *used != word) {
                        names.insert(old, word);
                    }
                }
            }
            // A prefix takes the meaning from the names, and keeps their order for ties.
            let [plain, renamed] = ["qq", ""].map(|prefix| {
                Vec::from_iter(template.iter().map(|text| {
                    String::from_iter(text.split(MARK).enumerate().map(|(index, part)| {
                        if index % 2 == 1 {
                            format!("{prefix}{}", names[part])
                        } else {
                            part.to_owned()
                        }
                    }))
                }))
            });
            let (expected, found) = (figures(&import(&plain)), figures(&import(&renamed)));
            assessed += expected.iter().filter(|line| line.starts_with("Some")).count();
            if found != expected {
                faults.push(format!(
                    "seed {seed}\n{}\n{expected:#?}\n{found:#?}",
                    renamed.join("\n\n")
                ));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n=====\n"));
    assert!(assessed > 100, "{assessed}");
}
