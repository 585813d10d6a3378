//! Checks the layering inside each crate: modules use only lower ones, and no files form a cycle.
//! Cargo enforces the order of the crates.

#![cfg(not(target_family = "wasm"))] // It reads the sources; once is enough.

use std::collections::{BTreeMap, BTreeSet};

use crate::tidy::{CORE, PROGRAMS, expect_none, files};

/// The top-level modules of the layered crates. Each may use itself and those before it.
const LAYERS: [(&str, &[&str]); 7] = [
    (
        "crates/model/src",
        &["units", "model", "base", "settings", "presentation"],
    ),
    (
        "crates/solver/src",
        &[
            "cluster",
            "audit",
            "packing",
            "survival",
            "placement",
            "validate",
        ],
    ),
    ("crates/assess/src", &["migration", "scheduler", "assess"]),
    (
        "crates/analysis/src",
        &[
            "proof",
            "outage",
            "rules",
            "readiness",
            "advice",
            "sizing",
            "what_if",
            "analysis",
        ],
    ),
    ("crates/text/src", &["chart", "report"]),
    (
        "crates/import/src",
        &[
            "progress",
            "report",
            "facts",
            "problems",
            "options",
            "host_evidence",
            "inventory",
            "decode",
            "headers",
            "layout",
            "cells",
            "clusters",
            "transforms",
            "vendors",
            "checks",
            "assemble",
            "pipeline",
            "preview",
        ],
    ),
    (
        "www/src",
        &[
            "kit", "report", "state", "ask", "versions", "tabs", "library", "browser", "page",
            "dialogs", "plan", "views", "app",
        ],
    ),
];

/// The existing uses of a higher layer, one per line.
const KNOWN_UPWARD_USES: &str = include_str!("upward_uses.txt");

/// The uses that close the existing cycles: the crate, the user and the used module. Do not add to
/// this list.
const KNOWN_CYCLES: [(&str, &str, &str); 6] = [
    (
        "crates/model/src",
        "model::platform::details",
        "model::platform::table",
    ),
    (
        "crates/model/src",
        "model::platform::failover",
        "model::platform::table",
    ),
    (
        "crates/model/src",
        "model::platform::sizes",
        "model::platform::table",
    ),
    ("crates/import/src", "vendors::kubevirt", "cells::records"),
    (
        "crates/import/src",
        "vendors::nutanix_collector",
        "decode::source",
    ),
    ("www/src", "report", "ask::desk"),
];

/// The path of a module below the crate: `["format", "link"]`.
type Module = Vec<String>;

/// The modules that each module uses.
type Graph = BTreeMap<Module, BTreeSet<Module>>;

/// What one file says of others.
#[derive(Default)]
struct File {
    /// Paths that it uses, from the crate's root.
    used: Vec<Module>,
    /// Names that it hands on, each with the path that it stands for.
    handed_on: BTreeMap<String, Module>,
}

/// The code of a file, without comments and tests.
fn code_of(text: &str) -> String {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or("");
    let lines = code
        .lines()
        .map(|line| line.split("//").next().unwrap_or(""));
    lines.collect::<Vec<_>>().join(" ")
}

/// Every path of a tree such as `super::{a::b, c}`.
fn paths_of(tree: &str) -> Vec<String> {
    let Some((stem, inner)) = tree.split_once('{') else {
        return vec![tree.trim().to_owned()];
    };
    let inner = &inner[..inner.rfind('}').unwrap_or(inner.len())];
    let mut depth = 0;
    let parts = inner.split(|c| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        c == ',' && depth == 0
    });
    let parts = parts.filter(|part| !part.trim().is_empty());
    let within = parts.flat_map(|part| paths_of(part.trim()));
    within
        .map(|path| format!("{}{path}", stem.trim()))
        .collect()
}

/// Resolves a path that is written in `module`. A path into another crate resolves to an unknown
/// item of `module`, and so adds no dependency.
fn from_root(module: &[String], path: &str) -> Module {
    let mut base = module.to_vec();
    for word in path.split("::").map(str::trim) {
        match word {
            "crate" => base.clear(),
            "self" => {}
            "super" => drop(base.pop()),
            name => base.push(name.to_owned()),
        }
    }
    base
}

fn read(module: &[String], text: &str) -> File {
    let code = code_of(text);
    let mut file = File::default();
    let mut rest = code.as_str();
    let mut body = String::new();
    while let Some(start) = rest.find("use ") {
        let is_handed_on = rest[..start].trim_end().ends_with(['b', ')']);
        let Some(length) = rest[start..].find(';') else {
            break;
        };
        for path in paths_of(&rest[start + 4..start + length]) {
            let (path, name) = match path.split_once(" as ") {
                Some((path, name)) => (path, Some(name.trim().to_owned())),
                None => (path.as_str(), None),
            };
            let found = from_root(module, path);
            if is_handed_on {
                let name = name.or_else(|| found.last().cloned()).unwrap_or_default();
                file.handed_on.insert(name, found);
            } else {
                file.used.push(found);
            }
        }
        // A re-export is not a use.
        body += &rest[..if is_handed_on { start } else { start + length }];
        rest = &rest[start + length..];
    }
    body += rest;
    let body = body.replace("::<", "<");
    let words = body.split(|c: char| !(c.is_alphanumeric() || c == '_' || c == ':'));
    // The stem of `a::{b, c}` is not a use of `a`.
    let paths = words.filter(|word| word.contains("::") && !word.ends_with(':'));
    file.used.extend(paths.map(|path| from_root(module, path)));
    file
}

/// The files of a crate by their modules, without those for tests alone.
fn house(sources: &str) -> BTreeMap<Module, File> {
    let mut texts = files(&[sources], &[".rs"]);
    let mut for_tests = BTreeSet::new();
    for (path, text) in &texts {
        for part in text.split("#[cfg(test)]\nmod ").skip(1) {
            let name = part.split([';', ' ']).next().unwrap_or("");
            let folder = path.trim_end_matches("/mod.rs").trim_end_matches(".rs");
            for_tests.insert(format!("{folder}/{name}.rs"));
        }
    }
    texts.retain(|(path, _)| !for_tests.contains(path));
    let modules = texts.iter().filter_map(|(path, text)| {
        let path = path.strip_prefix(sources)?.trim_start_matches('/');
        let path = path.trim_end_matches(".rs");
        if ["lib", "main"].contains(&path) || path.starts_with("bin/") {
            return None;
        }
        let path = path.trim_end_matches("/mod");
        let module: Module = path.split('/').map(str::to_owned).collect();
        let file = read(&module, text);
        Some((module, file))
    });
    modules.collect()
}

/// The file in which a path ends, through whatever hands it on.
fn home_of(house: &BTreeMap<Module, File>, mut path: Module) -> Option<Module> {
    // A name is handed on a few times at most.
    for _ in 0..8 {
        let length = (1..=path.len())
            .rev()
            .find(|length| house.contains_key(&path[..*length]))?;
        let (module, rest) = path.split_at(length);
        match rest
            .first()
            .and_then(|name| house[module].handed_on.get(name))
        {
            Some(further) => path = [further, &rest[1..]].concat(),
            None => return Some(module.to_vec()),
        }
    }
    None
}

/// Which files each file uses, including its parent and its children.
fn graph(house: &BTreeMap<Module, File>) -> Graph {
    let uses = house.iter().map(|(module, file)| {
        let homes = file
            .used
            .iter()
            .filter_map(|path| home_of(house, path.clone()));
        (
            module.clone(),
            homes.filter(|other| other != module).collect(),
        )
    });
    uses.collect()
}

fn module(path: &str) -> Module {
    path.split("::").map(str::to_owned).collect()
}

fn reachable<'g>(graph: &'g Graph, start: &Module) -> BTreeSet<&'g Module> {
    let mut found = BTreeSet::new();
    let mut pending = Vec::from_iter(&graph[start]);
    while let Some(next) = pending.pop() {
        if found.insert(next) {
            pending.extend(&graph[next]);
        }
    }
    found
}

/// The strongly connected components that contain a cycle, each sorted.
fn components(graph: &Graph) -> BTreeSet<Vec<Module>> {
    let reach: BTreeMap<_, _> = graph
        .keys()
        .map(|from| (from, reachable(graph, from)))
        .collect();
    let components = reach.iter().map(|(from, reached)| {
        let members = reached
            .iter()
            .copied()
            .filter(|to| reach[to].contains(from));
        members.cloned().collect::<Vec<_>>()
    });
    components.filter(|members| !members.is_empty()).collect()
}

/// The forbidden cycles. A module may use descendants that use its own items, so a cycle is allowed
/// if it passes through a module that contains all its other members.
fn cycles(mut graph: Graph) -> Vec<String> {
    loop {
        let components = components(&graph);
        let is_nested =
            |members: &&Vec<Module>| members.iter().all(|one| one.starts_with(&members[0]));
        let nested: Vec<_> = components.iter().filter(is_nested).collect();
        if nested.is_empty() {
            let names = |members: &Vec<Module>| {
                Vec::from_iter(members.iter().map(|one| one.join("::"))).join(", ")
            };
            return components.iter().map(names).collect();
        }
        for members in nested {
            graph.insert(members[0].clone(), BTreeSet::new());
        }
    }
}

#[test]
fn each_module_uses_only_lower_layers() {
    let mut known: BTreeSet<&str> = KNOWN_UPWARD_USES
        .lines()
        .filter(|line| !line.starts_with('#'))
        .collect();
    let mut offences = Vec::new();
    for (sources, layers) in LAYERS {
        let house = house(sources);
        assert!(house.len() > 20, "only {} files in {sources}", house.len());
        let place = |module: &Module| layers.iter().position(|layer| *layer == module[0]);
        for (module, used) in graph(&house) {
            let (own, name) = (place(&module), module.join("::"));
            assert!(own.is_some(), "{name} is in no layer");
            for other in used.iter().filter(|other| place(other) > own) {
                offences.push(format!("{sources}: {name} uses {}", other.join("::")));
            }
        }
    }
    offences.retain(|offence| !known.remove(offence.as_str()));
    expect_none("A module uses only the layers before it", &offences);
    assert!(known.is_empty(), "Remove from upward_uses.txt: {known:#?}");
}

#[test]
fn files_form_no_cycles() {
    let mut offences = Vec::new();
    for sources in CORE.into_iter().chain(PROGRAMS) {
        let whole = graph(&house(sources));
        assert!(!whole.is_empty(), "no file in {sources}");
        let mut rest = whole.clone();
        for known @ (_, from, to) in KNOWN_CYCLES.iter().filter(|known| known.0 == sources) {
            let (from, to) = (module(from), module(to));
            let exists = rest.get_mut(&from).is_some_and(|used| used.remove(&to));
            assert!(
                exists && reachable(&whole, &to).contains(&from),
                "Remove from KNOWN_CYCLES: {known:?}"
            );
        }
        offences.extend(
            cycles(rest)
                .iter()
                .map(|cycle| format!("{sources}: {cycle}")),
        );
    }
    expect_none("These modules use each other", &offences);
}

#[test]
fn cycles_through_parents_and_children_are_found() {
    let found = |texts: [&str; 4]| {
        let files = ["a", "a::x", "a::y", "b"]
            .map(module)
            .into_iter()
            .zip(texts);
        cycles(graph(
            &files
                .map(|(name, text)| (name.clone(), read(&name, text)))
                .collect(),
        ))
    };
    assert_eq!(
        found(["x::f()", "use crate::b::B;", "", "use crate::a::A;"]),
        ["a, a::x, b"]
    );
    assert_eq!(
        found([
            "crate::b::f::<u8>()",
            "use super::A;",
            "",
            "use crate::a::x::{X, Y};"
        ]),
        ["a, a::x, b"]
    );
    assert_eq!(
        found(["use x::X;", "use super::{A, y::Y};", "super::x::f()", ""]),
        ["a::x, a::y"]
    );
    assert!(found(["use x::X;", "use super::A;", "", "use crate::a::A;"]).is_empty());
}
