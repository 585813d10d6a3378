//! Invalid arguments, the help, `explain` and shell completions.

use crate::support::{run, run_assess};
use test_support::wording;

#[test]
fn rejects_invalid_input_with_a_reason() {
    let _wording = wording::snapshot!();
    let assert_rejected = |arguments: &[&str], input: &str, values: &[&str]| {
        let output = run_assess(arguments, input);
        assert_eq!((output.status, output.stdout.as_str()), (2, ""), "{arguments:?}");
        wording::check(&output.stderr, values);
    };
    assert_rejected(&[], "", &[]);
    assert_rejected(&["-"], "", &["E3007"]);
    assert_rejected(&["-"], "{\"format\": \"headroom-plan\"}", &["E3002"]);
    assert_rejected(&["-", "other"], "", &["other"]);
    assert_rejected(&["no/such/file.json"], "", &["no/such/file.json"]);
    assert_rejected(&["--wrong", "-"], "", &["--wrong"]);
    assert_rejected(&["--failures", "many", "-"], "", &["--failures <K>", "many"]);
    assert_rejected(&["--failures"], "", &["--failures <K>"]);
}

#[test]
fn help_names_every_option_and_the_exit_statuses() {
    let help = run_assess(&["--help"], "");
    assert_eq!(help.status, 0);
    for option in
        ["--json", "--failures", "--require", "--restarts", "--moves", "--help", "Exit status"]
    {
        assert!(help.stdout.contains(option), "{option}");
    }
}

#[test]
fn completions_include_subcommands_and_options() {
    for shell in ["bash", "zsh", "fish", "powershell"] {
        let output = run("completions", &[shell], "");
        assert_eq!((output.status, output.stderr.as_str()), (0, ""));
        assert!(
            output.stdout.contains("assess") && output.stdout.contains("hide-names"),
            "{shell}"
        );
    }
    assert_eq!(run("completions", &["abacus"], "").status, 2);
}

#[test]
fn a_problem_code_is_explained() {
    let entry = headroom::base::catalog::find("E1001").unwrap();
    let output = run("explain", &["e1001"], "");
    let text = output.stdout.replace("\n  ", " ");
    assert!(
        text.starts_with("E1001 ") && text.contains(entry.cause) && text.contains(entry.fix),
        "{text}"
    );
    let unknown = run("explain", &["E9999"], "");
    assert_eq!((unknown.status, unknown.stdout.as_str()), (2, ""));
    assert!(unknown.stderr.contains("E9999"), "{}", unknown.stderr);
}
