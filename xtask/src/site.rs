//! Gives site files content-hashed names, so that browsers can cache them indefinitely. A few files
//! must keep fixed names.
//!
//! Files are processed depth-first, each after the files that it references.
//!
//! 1. All files are in one flat folder. `styles.css` is served as `styles-<hash>.css`, but
//!    [`FIXED_NAMES`] are not renamed.
//! 2. In a text file, another file's name in quotes or parentheses is a reference, with or without
//!    `./`. Examples are `href="./styles.css"`, `import './headroom.js'` and `url(x.svg)`. Each
//!    reference is replaced by the hashed name.
//! 3. In `service-worker.js`, `['@files@']` becomes the list of all other files, and `@version@`
//!    their combined hash.
//! 4. References are relative, so the site works under any path. Reference cycles are errors, as is
//!    a reference such as `./x.js` to a missing file.
//!
//! Invariant: a file's hash covers every hashed file that it references, directly or indirectly.

use std::collections::BTreeMap;

use sha2::{Digest, Sha256};

use crate::failure::{Failure, TaskResult};
use crate::inline;

/// Files that need a stable URL. They are not hashed, so browsers revalidate them on each use.
const FIXED_NAMES: [&str; 2] = ["index.html", SERVICE_WORKER];

const SERVICE_WORKER: &str = "service-worker.js";

/// The supported file types, as `(extension, media type, may contain references)`.
const FILE_TYPES: [(&str, &str, bool); 11] = [
    ("html", "text/html; charset=utf-8", true),
    ("js", "text/javascript; charset=utf-8", true),
    ("css", "text/css; charset=utf-8", true),
    ("svg", "image/svg+xml", true),
    ("webmanifest", "application/manifest+json", true),
    ("json", "application/json", true),
    ("txt", "text/plain; charset=utf-8", false),
    ("wasm", "application/wasm", false),
    ("png", "image/png", false),
    ("ico", "image/x-icon", false),
    ("woff2", "font/woff2", false),
];

/// Files by name, with their content.
pub type Files = BTreeMap<String, Vec<u8>>;

/// The media type of a file, or `None` if its type is not supported.
pub fn media_type(name: &str) -> Option<&'static str> {
    file_type(name).map(|(_, media_type, _)| media_type)
}

/// Whether the name contains the content's hash, so that browsers may cache the file indefinitely.
pub fn is_immutable(name: &str, content: &[u8]) -> bool {
    name.contains(&format!("-{}.", hash(content)))
}

/// The first 12 hexadecimal digits of SHA-256.
pub fn hash(content: &[u8]) -> String {
    short_hex(&Sha256::digest(content))
}

fn short_hex(digest: &[u8]) -> String {
    digest.iter().take(6).map(|byte| format!("{byte:02x}")).collect()
}

/// Hashes the file names and rewrites the references to them.
pub fn assemble(sources: Files) -> TaskResult<Files> {
    let mut assembly = Assembly { sources, ..Assembly::default() };
    let names: Vec<String> = assembly.sources.keys().cloned().collect();
    for name in names.iter().filter(|name| *name != SERVICE_WORKER) {
        assembly.add_file(name)?;
    }
    assembly.add_service_worker();
    Ok(assembly.site)
}

#[derive(Default)]
struct Assembly {
    sources: Files,
    /// The files being processed, outermost first. Used to detect cycles.
    stack: Vec<String>,
    /// Source name to served name.
    names: BTreeMap<String, String>,
    site: Files,
}

impl Assembly {
    /// Adds a file to the site after all files that it references. Returns its served name.
    fn add_file(&mut self, name: &str) -> TaskResult<String> {
        if let Some(served) = self.names.get(name) {
            return Ok(served.clone());
        }
        if self.stack.iter().any(|outer| outer == name) {
            let cycle = self.stack.join(", ");
            return Err(Failure::new(format!(
                "the files {cycle} refer to each other in a circle: break it."
            )));
        }
        self.stack.push(name.to_owned());
        let mut content = self.sources.get(name).cloned().unwrap_or_default();
        if file_type(name).is_some_and(|(_, _, has_references)| has_references)
            && let Ok(text) = std::str::from_utf8(&content)
        {
            content = inline::insert_csp_hashes(&self.replace_references(name, text)?).into_bytes();
        }
        self.stack.pop();
        let served = served_name(name, &content);
        self.names.insert(name.to_owned(), served.clone());
        self.site.insert(served.clone(), content);
        Ok(served)
    }

    /// Rewrites the references in the `text` of file `name`, and adds their targets to the site.
    fn replace_references(&mut self, name: &str, text: &str) -> TaskResult<String> {
        let mut replaced = String::with_capacity(text.len() + 256);
        let mut rest = text;
        while let Some(start) = rest.find(['"', '\'', '`', '(']) {
            let (before, after) = rest.split_at(start + 1);
            replaced.push_str(before);
            let end = after.find(['"', '\'', '`', ')', '\n']).unwrap_or(0);
            let candidate = &after[..end];
            let target = candidate.strip_prefix("./").unwrap_or(candidate);
            rest = after;
            if FIXED_NAMES.contains(&target) || target == name || is_object_key(&after[end..]) {
                continue;
            }
            if self.sources.contains_key(target) {
                let served = self.add_file(target)?;
                replaced.push_str("./");
                replaced.push_str(&served);
                rest = &after[end..];
            } else if candidate.starts_with("./") && file_type(target).is_some() {
                return Err(Failure::new(format!(
                    "{name} refers to `{candidate}`, which is not a file of www/."
                )));
            }
        }
        replaced.push_str(rest);
        Ok(replaced)
    }

    /// Adds the service worker. This must come last, because it lists every other file.
    fn add_service_worker(&mut self) {
        let Some(source) = self.sources.get(SERVICE_WORKER) else {
            return;
        };
        let mut hasher = Sha256::new();
        for (name, content) in &self.site {
            hasher.update(name);
            hasher.update(content);
        }
        let version = short_hex(&hasher.finalize());
        let files: Vec<String> = self.site.keys().map(|name| format!("'./{name}'")).collect();
        let text = String::from_utf8_lossy(source)
            .replace("['@files@']", &format!("[{}]", files.join(", ")))
            .replace("@version@", &version);
        self.site.insert(SERVICE_WORKER.to_owned(), text.into_bytes());
    }
}

/// Whether a quoted string is an object key, given the text from its closing quote onward.
/// wasm-bindgen writes `"./headroom_bg.js": imports`, which names an import namespace and not a
/// file.
fn is_object_key(following: &str) -> bool {
    following.chars().nth(1) == Some(':')
}

fn served_name(name: &str, content: &[u8]) -> String {
    match name.rsplit_once('.') {
        Some((stem, extension)) if !FIXED_NAMES.contains(&name) => {
            format!("{stem}-{}.{extension}", hash(content))
        }
        _ => name.to_owned(),
    }
}

fn file_type(name: &str) -> Option<(&'static str, &'static str, bool)> {
    let (_, extension) = name.rsplit_once('.')?;
    FILE_TYPES.into_iter().find(|(supported, _, _)| *supported == extension)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn files(contents: &[(&str, &str)]) -> Files {
        contents.iter().map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec())).collect()
    }

    fn text(site: &Files, name: &str) -> String {
        String::from_utf8(site[name].clone()).unwrap()
    }

    fn check_rejected(sources: &[(&str, &str)], expected: &str) {
        let failure = assemble(files(sources)).unwrap_err().to_string();
        assert!(failure.contains(expected), "{failure}");
    }

    #[test]
    fn rewrites_references_to_hashed_names() {
        let site = assemble(files(&[
            ("index.html", "<script type=\"module\" src=\"./main.js\"></script>"),
            (
                "main.js",
                "import init from './headroom.js'; new URL('./worker.js', import.meta.url)",
            ),
            ("worker.js", "import init from \"./headroom.js\""),
            (
                "headroom.js",
                "({\"./headroom_bg.js\": 1}); new URL('headroom_bg.wasm', import.meta.url)",
            ),
            ("headroom_bg.wasm", "\0asm"),
            ("styles.css", "a { background: url(dot.svg) }"),
            ("dot.svg", "<svg/>"),
        ]))
        .unwrap();
        let wasm = format!("headroom_bg-{}.wasm", hash(b"\0asm"));
        let script = format!("({{\"./headroom_bg.js\": 1}}); new URL('./{wasm}', import.meta.url)");
        let script_name = format!("headroom-{}.js", hash(script.as_bytes()));
        assert_eq!(text(&site, &script_name), script);
        let main = site.keys().find(|name| name.starts_with("main-")).unwrap();
        assert!(text(&site, main).contains(&format!("from './{script_name}'")));
        assert!(text(&site, "index.html").contains(&format!("src=\"./{main}\"")));
        let styles = site.keys().find(|name| name.starts_with("styles-")).unwrap();
        assert!(text(&site, styles).contains(&format!("url(./dot-{}.svg)", hash(b"<svg/>"))));
    }

    #[test]
    fn changed_dependency_renames_all_dependents() {
        let sources = |wasm| {
            files(&[
                ("main.js", "import './headroom.js'"),
                ("headroom.js", "'x.wasm'"),
                ("x.wasm", wasm),
            ])
        };
        let (first, second) = (assemble(sources("1")).unwrap(), assemble(sources("2")).unwrap());
        assert!(
            first.keys().all(|name| !second.contains_key(name)),
            "{:?} {:?}",
            first.keys(),
            second.keys()
        );
        assert!(first.iter().all(|(name, content)| is_immutable(name, content)));
    }

    #[test]
    fn leaves_other_text_unchanged() {
        let prose = "it's main.js (see 'main.js ') and './index.html' `./other` \"./main.txt.\"";
        let site = assemble(files(&[("index.html", prose), ("main.js", "'./main.js'")])).unwrap();
        assert_eq!(text(&site, "index.html"), prose);
        assert!(!is_immutable("index.html", prose.as_bytes()));
    }

    #[test]
    fn service_worker_lists_all_other_files() {
        let worker = "const files = ['@files@'], version = '@version@'; './index.html'";
        let site =
            assemble(files(&[("service-worker.js", worker), ("a.css", "a{}"), ("index.html", "")]))
                .unwrap();
        let expected =
            format!("const files = ['./a-{}.css', './index.html'], version = '", hash(b"a{}"));
        assert!(text(&site, "service-worker.js").starts_with(&expected));
    }

    #[test]
    fn rejects_missing_files_and_cycles() {
        check_rejected(&[("main.js", "import './gone.js'")], "main.js refers to `./gone.js`");
        check_rejected(
            &[("a.js", "'./b.js'"), ("b.js", "'./a.js'")],
            "the files a.js, b.js refer to each other",
        );
    }
}
