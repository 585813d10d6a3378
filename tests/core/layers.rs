//! Checks the layering inside each crate: modules use only lower ones, and no files form a cycle.
//! The manifests must keep the order of the crates, and `text` and `output` import no search.
//!
//! The dependency graph comes from a text scan of `use` declarations and qualified paths. Cycles
//! are its strongly connected components, found by mutual reachability.

#![cfg(not(target_family = "wasm"))] // Reads the repository.

use std::collections::{BTreeMap, BTreeSet};

use crate::tidy::{CORE, PROGRAMS, expect_none, files};

/// The top-level modules of the layered crates. Each may use itself and those before it.
const LAYERS: [(&str, &[&str]); 8] = [
    (
        "crates/model/src",
        &[
            "sorting",
            "units",
            "model",
            "base",
            "settings",
            "edit",
            "form",
            "update",
            "presentation",
        ],
    ),
    (
        "crates/solver/src",
        &["bisect", "cluster", "audit", "packing", "survival", "placement", "validate"],
    ),
    (
        "crates/migration/src",
        &[
            "threshold",
            "tunables",
            "goodput",
            "dirtying",
            "precopy",
            "disks",
            "quick",
            "detection",
            "vm",
            "unplanned",
            "times",
            "mobility",
            "stop_rules",
            "ranges",
            "impact",
            "basis",
            "narrowing",
            "convergence",
            "transport",
            "speedup",
            "sweep",
            "explain",
            "calibration",
            "estimate",
        ],
    ),
    ("crates/assess/src", &["migration", "scheduler", "assess"]),
    (
        "crates/analysis/src",
        &[
            "capacity",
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
            "fingerprint",
            "cluster",
            "facts",
            "devices",
            "problems",
            "host_evidence",
            "decode",
            "headers",
            "values",
            "formats",
            "layout",
            "readings",
            "review",
            "options",
            "inventory",
            "cells",
            "clusters",
            "transforms",
            "vendors",
            "input",
            "read",
            "checks",
            "pipeline",
            "assemble",
            "join",
            "open",
            "preview",
            "column_filter",
        ],
    ),
    (
        "www/src",
        &[
            "shared", "percent", "example", "routes", "report", "requests", "state", "versions",
            "tabs", "library", "browser", "kit", "page", "dialogs", "plan", "views", "app",
        ],
    ),
];

/// The internal crates, each with those that it may depend on.
const CRATES: [(&str, &[&str]); 10] = [
    ("model", &[]),
    ("solver", &["model"]),
    ("migration", &["model"]),
    ("assess", &["model", "solver", "migration"]),
    ("analysis", &["model", "solver", "migration", "assess"]),
    ("text", &["model", "solver", "migration", "assess", "analysis"]),
    ("document", &["model"]),
    ("import", &["model", "document"]),
    ("workbook", &["model", "document", "import"]),
    (
        "output",
        &["model", "solver", "migration", "assess", "analysis", "text", "document", "import"],
    ),
];

/// Searches that take no step budget, so that their source does not mark them as searches.
const SEARCHES_WITHOUT_BUDGET: [&str; 7] = [
    "even_spread",
    "first_refuted",
    "plan_moves",
    "proof::derivation",
    "proof::refutation",
    "audit::placement",
    "packing::budget",
];

/// The entry points of `analysis`, and the budget that they take.
const ENTRY_POINTS: [&str; 9] = [
    "Analysis::new",
    "Analysis::owning",
    "Analysis::for_plan",
    "sizing::size",
    "sizing::size_onto",
    "what_if::what_if",
    "check_fix",
    "check_proposal",
    "Effort",
];

/// The modules of `output` that get a plan or a request, and pass it to one of [`ENTRY_POINTS`].
const REQUEST_READERS: [&str; 8] = [
    "export",
    "export::change",
    "import",
    "report",
    "report::fleet",
    "report::options",
    "sizing",
    "sizing::onto",
];

/// The path of a module below the crate: `["format", "link"]`.
type Module = Vec<String>;

/// The modules that each module uses.
type Graph = BTreeMap<Module, BTreeSet<Module>>;

/// The paths that a source file refers to.
#[derive(Default)]
struct FileImports {
    /// Paths that it uses, from the crate's root.
    used: Vec<Module>,
    /// Maps each re-exported name to its original path.
    reexports: BTreeMap<String, Module>,
}

/// The code of a file, without comments and tests.
fn production_code(text: &str) -> String {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or("");
    let lines = code.lines().map(|line| line.split("//").next().unwrap_or(""));
    lines.collect::<Vec<_>>().join(" ")
}

/// Expands a `use` tree, such as `super::{a::b, c}`, into its paths.
fn expand_use_tree(tree: &str) -> Vec<String> {
    let Some((prefix, inner)) = tree.split_once('{') else {
        return vec![tree.trim().to_owned()];
    };
    let inner = &inner[..inner.rfind('}').unwrap_or(inner.len())];
    let mut depth = 0;
    let parts = inner.split(|c| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        c == ',' && depth == 0
    });
    let parts = parts.filter(|part| !part.trim().is_empty());
    let suffixes = parts.flat_map(|part| expand_use_tree(part.trim()));
    suffixes.map(|path| format!("{}{path}", prefix.trim())).collect()
}

/// Resolves a path that is written in `module`. A path into another crate resolves to an unknown
/// item of `module`, and so adds no dependency.
fn absolute_path(module: &[String], path: &str) -> Module {
    let mut base = module.to_vec();
    for segment in path.split("::").map(str::trim) {
        match segment {
            "crate" => base.clear(),
            "self" => {}
            "super" => drop(base.pop()),
            name => base.push(name.to_owned()),
        }
    }
    base
}

/// Finds the `use` declarations and qualified paths in the source text of `module`.
fn scan_imports(module: &[String], text: &str) -> FileImports {
    let code = production_code(text);
    let mut file = FileImports::default();
    let mut rest = code.as_str();
    // The code without its re-exports, which is then searched for qualified paths.
    let mut body = String::new();
    while let Some(start) = rest.find("use ") {
        // A re-export follows `pub` or `pub(...)`.
        let is_reexport = rest[..start].trim_end().ends_with(['b', ')']);
        let Some(length) = rest[start..].find(';') else {
            break;
        };
        for path in expand_use_tree(&rest[start + "use ".len()..start + length]) {
            let (path, name) = match path.split_once(" as ") {
                Some((path, name)) => (path, Some(name.trim().to_owned())),
                None => (path.as_str(), None),
            };
            let resolved = absolute_path(module, path);
            if is_reexport {
                let name = name.or_else(|| resolved.last().cloned()).unwrap_or_default();
                file.reexports.insert(name, resolved);
            } else {
                file.used.push(resolved);
            }
        }
        // A re-export is not a use.
        body += &rest[..if is_reexport { start } else { start + length }];
        rest = &rest[start + length..];
    }
    body += rest;
    // Without this, `a::f::<T>` would end in a colon and be dropped below.
    let body = body.replace("::<", "<");
    let words = body.split(|c: char| !(c.is_alphanumeric() || c == '_' || c == ':'));
    // The prefix of `a::{b, c}` is not a use of `a`.
    let paths = words.filter(|word| word.contains("::") && !word.ends_with(':'));
    file.used.extend(paths.map(|path| absolute_path(module, path)));
    file
}

/// Scans each module in the directory `sources`, except crate roots and test-only modules.
fn scan_crate(sources: &str) -> BTreeMap<Module, FileImports> {
    let mut texts = files(&[sources], &[".rs"]);
    let mut test_files = BTreeSet::new();
    for (path, text) in &texts {
        for part in text.split("#[cfg(test)]\nmod ").skip(1) {
            let name = part.split([';', ' ']).next().unwrap_or("");
            let folder = path.trim_end_matches("/mod.rs").trim_end_matches(".rs");
            test_files.insert(format!("{folder}/{name}.rs"));
        }
    }
    texts.retain(|(path, _)| !test_files.contains(path));
    let modules = texts.iter().filter_map(|(path, text)| {
        let path = path.strip_prefix(sources)?.trim_start_matches('/');
        let path = path.trim_end_matches(".rs");
        if ["lib", "main"].contains(&path) || path.starts_with("bin/") {
            return None;
        }
        let path = path.trim_end_matches("/mod");
        let module: Module = path.split('/').map(str::to_owned).collect();
        let file = scan_imports(&module, text);
        Some((module, file))
    });
    modules.collect()
}

/// The module that defines the item at `path`, following re-exports. `None` if it is not found.
fn defining_module(modules: &BTreeMap<Module, FileImports>, mut path: Module) -> Option<Module> {
    // Chains of re-exports are short, and the limit prevents an endless loop.
    for _ in 0..8 {
        // The longest prefix of the path that is a module.
        let length =
            (1..=path.len()).rev().find(|length| modules.contains_key(&path[..*length]))?;
        let (module, rest) = path.split_at(length);
        match rest.first().and_then(|name| modules[module].reexports.get(name)) {
            Some(target) => path = [target, &rest[1..]].concat(),
            None => return Some(module.to_vec()),
        }
    }
    None
}

/// Which files each file uses, including its parent and its children.
fn dependency_graph(modules: &BTreeMap<Module, FileImports>) -> Graph {
    let uses = modules.iter().map(|(module, file)| {
        let dependencies =
            file.used.iter().filter_map(|path| defining_module(modules, path.clone()));
        (module.clone(), dependencies.filter(|other| other != module).collect())
    });
    uses.collect()
}

fn module(path: &str) -> Module {
    path.split("::").map(str::to_owned).collect()
}

fn reachable<'g>(graph: &'g Graph, start: &Module) -> BTreeSet<&'g Module> {
    let mut visited = BTreeSet::new();
    let mut pending = Vec::from_iter(&graph[start]);
    while let Some(next) = pending.pop() {
        if visited.insert(next) {
            pending.extend(&graph[next]);
        }
    }
    visited
}

/// The strongly connected components that contain a cycle, each sorted.
fn components(graph: &Graph) -> BTreeSet<Vec<Module>> {
    let reach: BTreeMap<_, _> = graph.keys().map(|from| (from, reachable(graph, from))).collect();
    let components = reach.iter().map(|(from, reached)| {
        let members = reached.iter().copied().filter(|to| reach[to].contains(from));
        members.cloned().collect::<Vec<_>>()
    });
    components.filter(|members| !members.is_empty()).collect()
}

/// The forbidden cycles. A module may use descendants that use its own items, so a cycle is allowed
/// if it passes through a module that contains all its other members.
fn cycles(mut graph: Graph) -> Vec<String> {
    loop {
        let components = components(&graph);
        // Members are sorted, so an ancestor of all the others comes first.
        let is_nested =
            |members: &&Vec<Module>| members.iter().all(|member| member.starts_with(&members[0]));
        let nested: Vec<_> = components.iter().filter(is_nested).collect();
        if nested.is_empty() {
            let names = |members: &Vec<Module>| {
                Vec::from_iter(members.iter().map(|member| member.join("::"))).join(", ")
            };
            return components.iter().map(names).collect();
        }
        // Remove the ancestor's dependencies, and search again for cycles that bypass it.
        for members in nested {
            graph.insert(members[0].clone(), BTreeSet::new());
        }
    }
}

#[test]
fn each_module_uses_only_lower_layers() {
    let mut violations = Vec::new();
    for (sources, layers) in LAYERS {
        let modules = scan_crate(sources);
        assert!(modules.len() > 20, "only {} files in {sources}", modules.len());
        let layer_index = |module: &Module| layers.iter().position(|layer| *layer == module[0]);
        for (module, used) in dependency_graph(&modules) {
            let (own_layer, name) = (layer_index(&module), module.join("::"));
            assert!(own_layer.is_some(), "{name} is in no layer");
            for other in used.iter().filter(|other| layer_index(other) > own_layer) {
                violations.push(format!("{sources}: {name} uses {}", other.join("::")));
            }
        }
    }
    expect_none("A module uses only the layers before it", &violations);
}

#[test]
fn each_crate_depends_only_on_lower_crates() {
    let manifests = files(&["crates"], &["Cargo.toml"]);
    assert_eq!(manifests.len(), CRATES.len());
    let mut violations = Vec::new();
    for (name, lower) in CRATES {
        let (path, text) = files(&[&format!("crates/{name}/Cargo.toml")], &[".toml"]).remove(0);
        let lines = text.lines().take_while(|line| !line.contains("dev-dependencies"));
        let used =
            lines.filter_map(|line| line.strip_prefix("headroom-")?.split(['.', ' ']).next());
        violations.extend(
            used.filter(|used| !lower.contains(used)).map(|used| format!("{path}: {used}")),
        );
    }
    expect_none("A crate depends only on those below it", &violations);
}

#[test]
fn no_root_imports_another_crates_modules() {
    let mut roots = files(&["crates"], &["lib.rs"]);
    let is_alias = |line: &str| line.trim_start_matches("pub ").starts_with("use headroom_");
    roots.retain(|(path, text)| !path.contains("workbook") && text.lines().any(is_alias));
    let paths = Vec::from_iter(roots.into_iter().map(|(path, _)| path));
    expect_none("An import names the crate that it comes from", &paths);
}

/// The graph omits crate roots, so an item of `lib.rs` could hide a use of a higher layer.
#[test]
fn importer_uses_no_items_of_its_crate_root() {
    let modules = scan_crate("crates/import/src");
    let mut violations = Vec::new();
    for (module, file) in &modules {
        for path in file.used.iter().chain(file.reexports.values()) {
            if !modules.contains_key(&path[..1]) {
                violations.push(format!("{} uses {}", module.join("::"), path.join("::")));
            }
        }
    }
    expect_none("Import an item from its own module", &violations);
}

/// The plan of an action has stand-ins for its unknowns.
#[test]
fn no_front_end_reads_the_trial_plan_of_a_fix() {
    const READS: [&str; 3] = ["action.then.plan", "fix.then.plan", "fix().plan"];
    let mut sources = files(&["src", "crates/output/src", "cli/src", "www/src"], &[".rs"]);
    sources.retain(|(path, text)| {
        let is_test = path.contains("tests") || path.ends_with("one_answer.rs");
        !is_test && READS.iter().any(|read| production_code(text).contains(read))
    });
    // Text may read the trial plan to word a fix, but hands out no copy of it.
    let mut texts = files(&["crates/text/src"], &[".rs"]);
    let copies = READS.map(|read| format!("{read}.clone()"));
    texts.retain(|(_, text)| copies.iter().any(|copy| production_code(text).contains(copy)));
    let paths = Vec::from_iter(sources.into_iter().chain(texts).map(|(path, _)| path));
    expect_none("Use Action::stored_plan instead of Action::plan", &paths);
}

/// The paths into other crates of the workspace that a source file uses or re-exports.
fn foreign_paths(text: &str) -> BTreeSet<String> {
    let file = scan_imports(&[], text);
    let paths = Vec::from_iter(file.used.into_iter().chain(file.reexports.into_values()));
    let is_foreign =
        |path: &&Module| path.first().is_some_and(|name| name.starts_with("headroom_"));
    let mut found = BTreeSet::new();
    for import in paths.iter().filter(is_foreign) {
        found.insert(import.join("::"));
        // After `use a::b`, the path `b::c` stands for `a::b::c`.
        let below = paths.iter().filter(|path| path.first() == import.last());
        found.extend(below.map(|path| [import, &path[1..]].concat().join("::")));
    }
    found
}

/// The public functions and constants of the deciding crates that take, choose or spend a step budget.
fn budgeted_searches() -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let sources = ["crates/solver/src", "crates/assess/src", "crates/analysis/src"];
    for (_, text) in files(&sources, &[".rs"]) {
        for (start, end) in [("\npub fn ", "\n}"), ("\npub const ", ";")] {
            for item in text.split(start).skip(1).filter_map(|rest| rest.split(end).next()) {
                let code = production_code(item);
                if ["Effort", "_EFFORT", "budget::"].iter().any(|word| code.contains(word)) {
                    names.extend(item.split(['(', '<', ':']).next().map(str::to_owned));
                }
            }
        }
    }
    names
}

/// The searches that a source file imports. A request reader may import the entry points.
fn imported_searches(text: &str, searches: &BTreeSet<String>, is_reader: bool) -> Vec<String> {
    let paths = foreign_paths(text);
    let ends_with =
        |path: &str, name: &str| path.strip_suffix(name).is_some_and(|rest| rest.ends_with("::"));
    let is_search = |path: &&String| {
        if ENTRY_POINTS.iter().any(|name| ends_with(path, name)) {
            return !is_reader;
        }
        let Some((parent, name)) = path.rsplit_once("::") else {
            return false;
        };
        let crates = ["headroom_solver", "headroom_assess", "headroom_analysis"];
        // A method or a module can have the name of a search.
        let is_budgeted = searches.contains(name)
            && crates.iter().any(|name| parent.starts_with(name))
            && !parent.contains(char::is_uppercase)
            && !paths.iter().any(|other| other.starts_with(&format!("{path}::")));
        is_budgeted || SEARCHES_WITHOUT_BUDGET.iter().any(|name| ends_with(path, name))
    };
    let mut found = Vec::from_iter(paths.iter().filter(is_search).cloned());
    // Methods that search take an effort, which an analysis would give without any import.
    found
        .extend(production_code(text).contains(".effort()").then(|| "Analysis::effort".to_owned()));
    found
}

/// `analysis` decides, `text` words, and `output` lays out.
#[test]
fn text_and_output_start_no_search() {
    let searches = budgeted_searches();
    let mut violations = Vec::new();
    for (path, text) in files(&["crates/text/src", "crates/output/src"], &[".rs"]) {
        let name = path.trim_start_matches("crates/output/src/").trim_end_matches(".rs");
        let is_reader =
            REQUEST_READERS.contains(&&*name.trim_end_matches("/mod").replace('/', "::"));
        let found = imported_searches(&text, &searches, is_reader);
        violations.extend(found.iter().map(|search| format!("{path}: {search}")));
    }
    expect_none("Move the search to analysis, and ask an Analysis for its result", &violations);
}

#[test]
fn searches_are_found_however_they_are_imported() {
    let searches = budgeted_searches();
    let count = |text: &str, is_reader: bool| imported_searches(text, &searches, is_reader).len();
    for search in [
        "use headroom_assess::assess::{Assessment, assess};",
        "use headroom_solver::survival::{self, Verdict}; survival::failing_set(a, b, c)",
        "pub use headroom_analysis::analysis::chosen_failure::restart_hosts;",
        "use headroom_analysis::advice::transition::plan_moves as order;",
        "headroom_analysis::proof::derivation(a, b)",
        "failures.evaluator(analysis.effort())",
    ] {
        assert_eq!([count(search, false), count(search, true)], [1, 1], "{search}");
    }
    let entry_point = "use headroom_analysis::analysis::Analysis; Analysis::for_plan(plan)";
    assert_eq!([count(entry_point, false), count(entry_point, true)], [1, 0]);
    assert_eq!(count("use headroom_analysis::analysis::Analysis; analysis.year()", false), 0);
}

#[test]
fn files_form_no_cycles() {
    let mut violations = Vec::new();
    for sources in CORE.into_iter().chain(PROGRAMS) {
        let graph = dependency_graph(&scan_crate(sources));
        assert!(!graph.is_empty(), "no file in {sources}");
        violations.extend(cycles(graph).iter().map(|cycle| format!("{sources}: {cycle}")));
    }
    expect_none("These modules use each other", &violations);
}

#[test]
fn cycles_through_parents_and_children_are_found() {
    // `texts` has the source of the modules `a`, `a::x`, `a::y` and `b`.
    let find_cycles = |texts: [&str; 4]| {
        let files = ["a", "a::x", "a::y", "b"].map(module).into_iter().zip(texts);
        cycles(dependency_graph(
            &files.map(|(name, text)| (name.clone(), scan_imports(&name, text))).collect(),
        ))
    };
    assert_eq!(find_cycles(["x::f()", "use crate::b::B;", "", "use crate::a::A;"]), ["a, a::x, b"]);
    assert_eq!(
        find_cycles(["crate::b::f::<u8>()", "use super::A;", "", "use crate::a::x::{X, Y};"]),
        ["a, a::x, b"]
    );
    assert_eq!(
        find_cycles(["use x::X;", "use super::{A, y::Y};", "super::x::f()", ""]),
        ["a::x, a::y"]
    );
    assert!(find_cycles(["use x::X;", "use super::A;", "", "use crate::a::A;"]).is_empty());
}
