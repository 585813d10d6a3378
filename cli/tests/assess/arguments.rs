//! Which arguments does the command take, and what does it say about others?

use crate::support::ask;
use test_support::wording;

#[test]
fn what_cannot_be_read_is_refused_with_a_reason() {
    let _wording = wording::snapshot!();
    let refused = |arguments: &[&str], input: &str, values: &[&str]| {
        let answer = ask(arguments, input);
        assert_eq!(
            (answer.status, answer.output.as_str()),
            (2, ""),
            "{arguments:?}"
        );
        wording::check(&answer.errors, values);
    };
    refused(&[], "", &[]);
    refused(&["-"], "", &["E3007"]);
    refused(&["-"], "{\"format\": \"headroom-plan\"}", &["E3002"]);
    refused(&["-", "other"], "", &["other"]);
    refused(&["no/such/file.json"], "", &["no/such/file.json"]);
    refused(&["--wrong", "-"], "", &["--wrong"]);
    refused(
        &["--failures", "many", "-"],
        "",
        &["--failures <K>", "many"],
    );
    refused(&["--failures"], "", &["--failures <K>"]);
}

#[test]
fn help_names_every_option_and_the_exit_statuses() {
    let help = ask(&["--help"], "");
    assert_eq!(help.status, 0);
    for option in [
        "--json",
        "--failures",
        "--require",
        "--restarts",
        "--moves",
        "--help",
        "Exit status",
    ] {
        assert!(help.output.contains(option), "{option}");
    }
}
