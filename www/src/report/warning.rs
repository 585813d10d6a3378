//! A warning of an import, and the text in which the browser and fleet files store it.

use headroom_model::base::problem::Problem;
use headroom_model::model::ImportNote;

/// The fields of a stored warning.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Warning<'a> {
    pub code: Option<u32>,
    pub cause: &'a str,
    /// Empty if an earlier release stored it as a part of the cause.
    pub action: &'a str,
}

impl<'a> Warning<'a> {
    /// The stored form: the code, a colon, the cause, and the action on a line of its own.
    pub fn encode(problem: &Problem) -> String {
        format!("{}: {}\n{}", problem.code, problem.cause, problem.action)
    }

    /// Reads the stored form. Any other text is a cause without a code.
    pub fn decode(stored: &'a str) -> Warning<'a> {
        let coded = stored
            .split_once(": ")
            .and_then(|(code, rest)| Some((code.strip_prefix('E')?.parse().ok()?, rest)));
        let (code, rest) = coded.map_or((None, stored), |(code, rest)| (Some(code), rest));
        let (cause, action) = rest.rsplit_once('\n').unwrap_or((rest, ""));
        Warning { code, cause, action }
    }

    /// Whether the import made this note from the same problem.
    pub fn is_source_of(self, note: &ImportNote) -> bool {
        self.code.is_some() && (self.code, Some(self.cause)) == (note.code, note.text.as_deref())
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::base::code;
    use headroom_model::base::problem::Place;
    use headroom_model::model::{CheckKind, NoteResult};

    use super::*;

    #[test]
    fn a_warning_keeps_its_fields_and_finds_only_its_own_note() {
        let cause = "1 VM is on a local disk: “a\nb”.";
        let problem = Problem::warning(code::LOCAL_STORAGE, Place::Plan, cause.into(), "Move it.");
        let stored = Warning::encode(&problem);
        let (warning, code) = (Warning::decode(&stored), Some(code::LOCAL_STORAGE.into()));
        assert_eq!(warning, Warning { code, cause, action: "Move it." });

        let note = |text| ImportNote::new(CheckKind::Storage, NoteResult::Failed, text);
        assert!(warning.is_source_of(&ImportNote { code, ..note(cause) }));
        assert!(!warning.is_source_of(&ImportNote { code, ..note("1 VM") }));
        assert!(!warning.is_source_of(&note(cause)));
    }

    #[test]
    fn a_text_of_an_earlier_release_stays_whole() {
        let warning = Warning::decode("E3433: Local. Move it.");
        assert_eq!(warning, Warning { code: Some(3433), cause: "Local. Move it.", action: "" });
        assert_eq!(Warning::decode("Example: none").cause, "Example: none");
    }
}
