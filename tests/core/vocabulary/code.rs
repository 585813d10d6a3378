//! Keeps nonstandard words out of the identifiers, comments and file names of all Rust code.
//!
//! Public fields, variants and JSON types of a release cannot be renamed, so code may refer to them.
//! It may not declare a variable, a function or a module with such a name. A comment puts the name
//! in backticks.
//!
//! `NONSTANDARD` applies everywhere, and `VAGUE` only to identifiers and file names. String
//! literals are not checked here. A term has one or two words, and each inflection needs its own
//! entry.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use super::tokens::{Kind, tokens};
use crate::tidy::{expect_none, files};

/// Words to avoid, and what to write instead.
type Terms = [(&'static [&'static str], &'static str)];

const NONSTANDARD: &Terms = &[
    (&["room", "rooms", "roomy"], "capacity"),
    (&["lot", "lots"], "batch"),
    (&["situation", "situations"], "state"),
    (&["loss", "losses", "die", "dies"], "failure"),
    (&["say", "says", "said", "saying"], "specify, or contain"),
    (&["tell", "tells", "told", "telling"], "specify, or report"),
    (&["hear", "hears", "heard"], "receive"),
    (&["remark", "remarks"], "note"),
    (&["band", "bands"], "range"),
    (&["night", "nights"], "rolling update"),
    (&["ground"], "quorum and storage"),
    (&["standing", "footing"], "health"),
    (&["stand still", "stands still"], "stop"),
    (&["keep apart", "kept apart"], "anti-affinity"),
    (&["unsure"], "uncertain"),
    (&["beside", "besides"], "in addition to"),
    (&["in force"], "effective"),
    (&["alike"], "identical"),
    (&["picture", "pictures"], "chart"),
    (&["desk"], "cache"),
    (&["doubt", "doubts", "doubtful"], "warning"),
    (&["outlook", "outlooks"], "evaluation"),
    (&["mend", "mends", "mended", "mending"], "fix"),
    (&["enclosed", "enclosure"], "bounded"),
    (&["patience"], "budget"),
    (&["homeless", "strays"], "unplaced"),
    (&["taste", "tastes"], "strategy"),
    (&["fate", "fates"], "outcome"),
    (&["refuge"], "fallback"),
    (&["played"], "simulated"),
    (&["anew"], "again"),
    (&["wish", "wishes"], "preference"),
    (&["today"], "current"),
    (&["unkept"], "unsaved"),
    (&["whoever", "somebody", "nobody"], "the actor's name"),
    (&["telephone", "telephones"], "phone"),
    (
        &["behaviour", "colour", "flavour", "licence"],
        "US spelling",
    ),
    (
        &["neighbour", "offence", "offences", "recognised"],
        "US spelling",
    ),
];

/// Words that are ordinary in a sentence, but vague in a name.
const VAGUE: &Terms = &[
    (&["puts"], "assignments"),
    (&["unlike"], "heterogeneous"),
    (&["stands"], "location"),
    (&["apart"], "anti-affinity"),
    (&["away"], "down"),
    (&["ask", "asks", "asked"], "request"),
    (&["lack", "lacking"], "shortfall"),
    (&["at once"], "simultaneous"),
    (&["figure", "figures"], "value"),
    (&["enclose"], "bisect"),
];

/// Ordinary uses of the words above.
const ORDINARY: [&str; 9] = [
    "data loss",
    "packet loss",
    "power loss",
    "quorum loss",
    "storage loss",
    "server room",
    "server rooms",
    "key figure",
    "key figures",
];

/// The released constants, fields and variants, and the names in plan files and JSON reports.
static RELEASED: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    let schemas = [
        "docs/schema/plan-v3.schema.json",
        "docs/schema/report-v1.schema.json",
    ];
    let mut names = BTreeSet::new();
    for (_, schema) in files(&schemas, &[".json"]) {
        let tokens = tokens(&schema);
        let keys = tokens.windows(2).filter(|pair| pair[1].text == ":");
        names.extend(keys.map(|pair| words(pair[0].text)));
    }
    for (_, code) in files(&["tests/released"], &["types.rs"]) {
        // Types and modules are not exempt, because they can have an alias.
        for window in tokens(&code).windows(3) {
            let [before, name, after] = [0, 1, 2].map(|index| window[index].text);
            let is_constant = name == name.to_uppercase();
            // A field or variant follows `{` or `,`. A name before `<` is a generic type.
            if is_constant || (["{", ","].contains(&before) && after != "<") {
                names.insert(words(name));
            }
        }
    }
    names
});

/// Splits a name or a sentence into lowercase words, with a space before and after each.
fn words(text: &str) -> String {
    let (mut words, mut previous) = (String::from(" "), ' ');
    for character in text.chars().chain([' ']) {
        let ends_word =
            !character.is_alphabetic() || (character.is_uppercase() && previous.is_lowercase());
        if ends_word && !words.ends_with(' ') {
            words.push(' ');
        }
        if character.is_alphabetic() {
            words.extend(character.to_lowercase());
        }
        previous = character;
    }
    words
}

/// Maps each word or pair of words to its replacement.
type Dictionary = BTreeMap<&'static str, &'static str>;

static FOR_COMMENTS: LazyLock<Dictionary> = LazyLock::new(|| dictionary(NONSTANDARD));
static FOR_NAMES: LazyLock<Dictionary> =
    LazyLock::new(|| dictionary(&[NONSTANDARD, VAGUE].concat()));

fn dictionary(terms: &Terms) -> Dictionary {
    terms
        .iter()
        .flat_map(|(forms, better)| forms.iter().map(|form| (*form, *better)))
        .collect()
}

/// The first term of the dictionary in a text, with its replacement.
fn hint(text: &str, dictionary: &Dictionary) -> Option<String> {
    let mut previous = "";
    words(text).split_whitespace().find_map(|word| {
        let pair = format!("{previous} {word}");
        previous = word;
        let (term, better) = dictionary
            .get_key_value(word)
            .or_else(|| dictionary.get_key_value(pair.as_str()))?;
        (!ORDINARY.contains(&pair.as_str())).then(|| format!("“{term}” (use “{better}”)"))
    })
}

/// Whether a file declares the aliases for released names.
fn has_aliases(path: &str) -> bool {
    path.starts_with("src/compat/")
        || path.starts_with("src/facade/")
        || path.ends_with("/compat.rs")
}

/// The nonstandard words of a file. Each identifier is reported once.
fn violations(path: &str, code: &str) -> Vec<String> {
    let mut violations = Vec::new();
    if !has_aliases(path) {
        violations.extend(hint(path, &FOR_NAMES).map(|hint| format!("{path}: {hint}")));
    }
    let mut checked = BTreeSet::new();
    // `in_hidden_use` is set from `#[doc(hidden)]` to the next semicolon, where `as` declares an
    // alias for a released name.
    let (mut previous, mut in_hidden_use) = ("", false);
    let tokens = tokens(code);
    for (index, token) in tokens.iter().enumerate() {
        let next = tokens.get(index + 1).map_or("", |next| next.text);
        let is_alias = has_aliases(path) || (in_hidden_use && previous == "as");
        // Matches `let x`, `fn x`, `mod x`, `mut x =`, `for x in` and `|x|`, but not `let
        // Some(..)`.
        let is_declaration = ["let", "fn", "mod"].contains(&previous)
            && token.text.starts_with(char::is_lowercase)
            || matches!((previous, next), ("mut", "=") | ("for", "in") | ("|", "|"));
        let hint = match token.kind {
            Kind::Comment => {
                // Every second piece is quoted, and so exempt. A placeholder keeps the words around
                // it from forming a pair.
                let prose: Vec<&str> = token.text.split(['`', '"', '“', '”']).step_by(2).collect();
                let prose = prose.join(" x ");
                // Paths are code, as in a doc test.
                let words: Vec<&str> = prose
                    .split(' ')
                    .filter(|word| !word.contains("::"))
                    .collect();
                hint(&words.join(" "), &FOR_COMMENTS)
            }
            Kind::Identifier if is_alias || !checked.insert((token.text, is_declaration)) => None,
            Kind::Identifier if (previous, token.text) == ("fn", "of") => {
                Some("“of” (use “new” or “from_*”)".to_owned())
            }
            Kind::Identifier => hint(token.text, &FOR_NAMES)
                .filter(|_| is_declaration || !RELEASED.contains(&words(token.text))),
            Kind::String | Kind::Punctuation => None,
        };
        violations.extend(hint.map(|hint| format!("{path}:{}: {hint}", token.line)));
        in_hidden_use = token.text == "hidden" || (in_hidden_use && token.text != ";");
        previous = token.text;
    }
    violations
}

#[test]
fn identifiers_comments_and_file_names_use_standard_terms() {
    let mut sources = files(&["."], &[".rs"]);
    // These programs were written against earlier releases.
    sources.retain(|(path, _)| !path.starts_with("tests/released/v"));
    assert!(sources.len() > 1_000, "only {} files", sources.len());
    let found: Vec<String> = sources
        .iter()
        .flat_map(|(path, code)| violations(path, code))
        .collect();
    expect_none("Code has the terms of CONTRIBUTING.md", &found);
}

#[test]
fn only_released_names_and_ordinary_uses_are_exempt() {
    for code in [
        "let patience = 1;",
        "let mut lots = 1;",
        "fn host_room() {}",
        "fn of() {}",
        "struct PolicyInForce;",
        "use a::Batch as Lot;",
        "f(|room| 1)",
        "/// The plan says so.",
    ] {
        assert_eq!(violations("a.rs", code).len(), 1, "{code}");
    }
    assert_eq!(violations("src/rooms.rs", "").len(), 1);
    for code in [
        "let assignments = packing.puts;",
        "f(StorageKind::NotTold, \"told\")",
        "#[doc(hidden)] pub use a::Batch as Lot;",
        "let headroom = slots; // Data loss, see `room`.",
    ] {
        assert_eq!(violations("a.rs", code), [""; 0], "{code}");
    }
}
