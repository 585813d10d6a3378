//! Checks that the links, anchors, images and file paths in the manual exist.

use std::collections::BTreeSet;

use crate::{markdown, read, repository};

/// The pages of the manual outside `docs/`.
const OTHER_PAGES: [&str; 4] = ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "src/js/README.md"];
/// Directories that a fresh checkout lacks, or whose content is not the project's.
const UNTRACKED: [&str; 5] = [".git", "target", "dist", "node_modules", "__pycache__"];
/// Extensions that mark a word with a slash as a source file, whichever directory it starts with.
const SOURCE_EXTENSIONS: [&str; 4] = [".rs", ".mjs", ".py", ".md"];

#[test]
fn links_and_anchors_exist() {
    let (entries, links) = (entries(), relative_links());
    assert!(!links.is_empty(), "the manual has no links");
    let broken = links.iter().filter(|link| {
        let has_anchor = |anchor: &String| markdown::anchors(&read(&link.path)).contains(anchor);
        let anchor = link.anchor.as_ref().filter(|_| link.path.ends_with(".md"));
        !entries.contains(&link.path) || !anchor.is_none_or(has_anchor)
    });
    assert_none("broken links", broken.map(|link| link.source.clone()));
}

#[test]
fn every_screenshot_is_shown() {
    let linked: BTreeSet<String> = relative_links().into_iter().map(|link| link.path).collect();
    let unused = entries()
        .into_iter()
        .filter(|path| path.starts_with("docs/views/") && !linked.contains(path));
    assert_none("unused screenshots", unused);
}

#[test]
fn file_paths_exist() {
    let entries = entries();
    let (mut missing, mut checked) = (Vec::new(), 0);
    for page in pages(&entries) {
        for (line, code) in markdown::code(&read(page)) {
            for path in paths(&code) {
                match exists(path, &entries) {
                    Some(true) => checked += 1,
                    Some(false) => missing.push(format!("{page}:{line}: {path}")),
                    None => {}
                }
            }
        }
    }
    assert_none("missing files", missing.into_iter());
    assert!(checked > 0, "the manual names no files");
}

#[test]
fn only_repository_paths_are_checked() {
    let entries = ["cli", "cli/src", "cli/src/main.rs"].map(str::to_owned).into();
    let check = |code| -> Vec<_> { paths(code).map(|path| exists(path, &entries)).collect() };
    assert_eq!(check("cli/src/main.rs:12 cli/src/*.rs src/main.rs"), [Some(true); 3]);
    assert_eq!(check("cli/gone/<name>.rs gone/main.rs"), [Some(false); 2]);
    assert_eq!(check("MB/s target/doc/a.md /cluster/ha"), [None; 3]);
}

#[track_caller]
pub fn assert_none(description: &str, errors: impl Iterator<Item = String>) {
    let errors: Vec<String> = errors.collect();
    assert!(errors.is_empty(), "{description}:\n{}", errors.join("\n"));
}

/// A link to a file or directory of the repository.
struct Link {
    /// The page, the line and the target as written.
    source: String,
    /// The target's path from the root.
    path: String,
    anchor: Option<String>,
}

fn relative_links() -> Vec<Link> {
    let mut links = Vec::new();
    for page in pages(&entries()) {
        for (line, target) in markdown::link_targets(&read(page)) {
            // A colon marks a URL scheme.
            if !target.contains(':') {
                let mut parts = target.splitn(2, '#');
                links.push(Link {
                    source: format!("{page}:{line}: {target}"),
                    path: resolve(page, parts.next().unwrap()),
                    anchor: parts.next().map(str::to_owned),
                });
            }
        }
    }
    links
}

/// The path from the root of a target that is relative to a page.
fn resolve(page: &str, target: &str) -> String {
    let mut parts: Vec<&str> = page.split('/').collect();
    if !target.is_empty() {
        parts.pop();
    }
    for part in target.split('/').filter(|part| !["", "."].contains(part)) {
        if part != ".." || parts.pop().is_none() {
            parts.push(part);
        }
    }
    parts.join("/")
}

/// The words of a piece of code that contain a slash. A pattern such as `tests/web/*.mjs` yields
/// the directory before its placeholder.
fn paths(code: &str) -> impl Iterator<Item = &str> {
    let words = code.split(|c: char| c.is_whitespace() || "\"'`“”()[],;:=#".contains(c));
    words.filter(|word| word.contains('/')).filter_map(|word| {
        let end = match word.find(['*', '<', '{', '$', '…']) {
            Some(placeholder) => word[..placeholder].rfind('/')?,
            None => word.len(),
        };
        Some(word[..end].trim_end_matches(['/', '.']))
    })
}

/// Whether a path exists. One that starts with a top-level directory must be complete; any other
/// source file may be named by the end of its path. `None` if it is not a repository path.
fn exists(path: &str, entries: &BTreeSet<String>) -> Option<bool> {
    let first = path.split('/').next()?;
    if entries.contains(first) {
        return Some(entries.contains(path));
    }
    let is_source = SOURCE_EXTENSIONS.iter().any(|extension| path.ends_with(extension));
    let is_outside = ["", ".", ".."].contains(&first) || UNTRACKED.contains(&first);
    let suffix = format!("/{path}");
    (is_source && !is_outside).then(|| entries.iter().any(|entry| entry.ends_with(&suffix)))
}

/// The paths of all pages of the manual.
pub fn pages(entries: &BTreeSet<String>) -> impl Iterator<Item = &str> {
    let paths = entries.iter().map(String::as_str);
    paths.filter(|path| path.starts_with("docs/") && path.ends_with(".md")).chain(OTHER_PAGES)
}

/// Every file and directory of the repository, by its path from the root.
pub fn entries() -> BTreeSet<String> {
    let (mut entries, mut pending) = (BTreeSet::new(), vec![String::new()]);
    while let Some(directory) = pending.pop() {
        for entry in std::fs::read_dir(repository().join(&directory)).unwrap() {
            let entry = entry.unwrap();
            let name = entry.file_name().to_string_lossy().into_owned();
            if UNTRACKED.contains(&name.as_str()) {
                continue;
            }
            if entry.file_type().unwrap().is_dir() {
                pending.push(format!("{directory}{name}/"));
            }
            entries.insert(format!("{directory}{name}"));
        }
    }
    entries
}
