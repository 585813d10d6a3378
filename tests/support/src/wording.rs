//! Separates the values in a message from its wording.
//!
//! A test asserts only the values that a message must contain, such as names and numbers. The
//! messages themselves go into one snapshot per test, under `tests/wording` of its
//! package. To accept new wording, run the tests with `INSTA_UPDATE=always` and review the diff.
//!
//! A test that uses this module starts with `let _wording = wording::snapshot!();`. The snapshot is
//! compared when the test ends, after all other assertions. Under WASI only the values are checked.

use std::cell::RefCell;

use headroom_model::base::problem::Problem;
use headroom_output::export::markdown;
use headroom_text::report::blocks::TextSection;
use headroom_text::report::summary::Section;

thread_local! {
    /// The messages that the running test has recorded.
    static RECORDED: RefCell<Option<Vec<String>>> = const { RefCell::new(None) };
}

/// Starts the wording snapshot of the calling test.
#[doc(hidden)]
#[macro_export]
macro_rules! wording_snapshot {
    () => {
        $crate::wording::Snapshot::new(
            env!("CARGO_MANIFEST_DIR"),
            std::any::type_name_of_val(&|| ()),
        )
    };
}
pub use wording_snapshot as snapshot;

/// Compares the recorded messages with their snapshot file when dropped.
#[must_use]
#[cfg_attr(target_family = "wasm", allow(dead_code))]
pub struct Snapshot {
    directory: String,
    name: String,
}

impl Snapshot {
    /// `closure` is the type name of a closure in the test: `program::module::test::{{closure}}`.
    pub fn new(package: &str, closure: &str) -> Snapshot {
        RECORDED.set(Some(Vec::new()));
        let path: Vec<&str> = closure.split("::").collect();
        Snapshot {
            directory: format!("{package}/tests/wording/{}", path[0]),
            name: path[1..path.len() - 1].join("."),
        }
    }

    #[cfg(not(target_family = "wasm"))]
    fn compare(&self, recorded: &str) {
        insta::with_settings!({
            snapshot_path => &self.directory,
            prepend_module_to_snapshot => false,
            omit_expression => true,
        }, {
            insta::assert_snapshot!(self.name.as_str(), recorded);
        });
    }
}

impl Drop for Snapshot {
    fn drop(&mut self) {
        let recorded = RECORDED.take().unwrap_or_default();
        if !std::thread::panicking() {
            assert!(!recorded.is_empty(), "the test recorded no message");
            #[cfg(not(target_family = "wasm"))]
            self.compare(&recorded.join("\n---\n"));
        }
    }
}

/// Adds `text` to the snapshot.
#[track_caller]
pub fn record(text: &str) {
    let is_started = RECORDED.with_borrow_mut(|messages| {
        messages.as_mut().map(|messages| messages.push(text.to_owned()))
    });
    is_started.expect("the test must start with `wording::snapshot!()`");
}

/// Adds the headline and the blocks of an answer to the snapshot, as Markdown.
#[track_caller]
pub fn record_advice(text: &TextSection) {
    let (title, blocks) = ("Answer", text.blocks.clone());
    record(&markdown(&text.headline, &[Section { title, blocks }]));
}

/// Whether `text` contains each value, other than as part of a longer word or number.
pub fn mentions(text: &str, values: &[&str]) -> bool {
    let joins = |left: &str, right: &str| {
        left.ends_with(char::is_alphanumeric) && right.starts_with(char::is_alphanumeric)
    };
    values.iter().all(|value| {
        let mut occurrences = text.match_indices(value);
        occurrences.any(|(start, _)| {
            !joins(&text[..start], value) && !joins(value, &text[start + value.len()..])
        })
    })
}

/// Asserts that `text` mentions the values, and records it.
#[track_caller]
pub fn check(text: &str, values: &[&str]) {
    assert!(mentions(text, values), "{values:?} not in: {text}");
    record(text);
}

/// Asserts that a line of `text` mentions the values, and records each line that does.
#[track_caller]
pub fn check_line(text: &str, values: &[&str]) {
    let lines: Vec<&str> = text.lines().filter(|line| mentions(line, values)).collect();
    assert!(!lines.is_empty(), "{values:?} in no line of: {text}");
    record(&lines.join("\n"));
}

/// Asserts that the cause of a problem with this code mentions the values, and records each that does.
#[track_caller]
pub fn check_problem(problems: &[Problem], code: u16, values: &[&str]) {
    let matching: Vec<String> = problems
        .iter()
        .filter(|problem| problem.code.0 == code && mentions(&problem.cause, values))
        .map(|problem| format!("{}: {}", problem.code, problem.cause))
        .collect();
    assert!(!matching.is_empty(), "no E{code} with {values:?}: {problems:#?}");
    record(&matching.join("\n"));
}
