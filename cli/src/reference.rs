//! Generates `docs/cli.md` from the argument definitions and checks that the page is current.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use clap::{Arg, CommandFactory};

const INTRODUCTION: &str = "\
# CLI reference

<!-- Generated from the argument definitions: HEADROOM_BLESS=1 cargo test -p headroom-cli reference -->

Results go to standard output, and [errors and warnings](problems.md) to standard error. Terminal output is
colored unless `NO_COLOR` is set. Every command accepts `--help`, and `headroom --version` prints the version.
For pipelines and monitoring, see [Automation](automation.md).

## Exit codes

| Code | Meaning |
|---|---|
| 0 | The command produced a result. Without `--require`, this includes clusters that are not safe |
| 1 | `assess --require K` only: surviving K failures is not proved, or the [inventory is incomplete](import.md#incomplete-inventories) |
| 2 | No result: invalid arguments, unreadable input, a plan with errors, or nothing to export |

With several clusters, the highest code applies. `serve` exits with 2 unless the CLI was built with
`cargo xtask cli`, which embeds the web app.
";

fn page() -> String {
    let mut text = INTRODUCTION.to_owned();
    let mut program = crate::Command::command().disable_help_subcommand(true);
    program.build();
    for command in program.get_subcommands_mut() {
        let usage = command.render_usage().to_string();
        let _ = write!(
            text,
            "\n## `{}`\n\n{}.\n\n```text\n{}\n```\n\n| Argument | Description |\n|---|---|\n",
            command.get_name(),
            command.get_about().expect("a command has a summary"),
            usage.trim_start_matches("Usage: "),
        );
        let arguments = command.get_arguments();
        for argument in arguments.filter(|one| one.get_id() != "help" && !one.is_hide_set()) {
            let _ = writeln!(text, "| `{argument}` | {} |", description(argument));
        }
    }
    text
}

/// The help of an argument, followed by its possible values and its default.
fn description(argument: &Arg) -> String {
    let help = argument.get_help().expect("an argument has help");
    let mut sentences = vec![help.to_string()];
    if argument.get_action().takes_values() {
        let values = argument.get_possible_values();
        let values: Vec<String> = values
            .iter()
            .map(|value| format!("`{}`", value.get_name()))
            .collect();
        if !values.is_empty() {
            sentences.push(format!("Values: {}", values.join(", ")));
        }
        let defaults = argument.get_default_values().iter();
        let defaults = defaults.filter(|value| !value.is_empty());
        sentences.extend(defaults.map(|value| format!("Default: `{}`", value.display())));
    }
    sentences.join(". ")
}

#[test]
fn the_page_matches_the_arguments() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/cli.md");
    let expected = page();
    if std::env::var_os("HEADROOM_BLESS").is_some() {
        fs::write(&path, &expected).unwrap();
    }
    assert!(
        fs::read_to_string(&path).unwrap() == expected,
        "docs/cli.md is out of date; regenerate it with HEADROOM_BLESS=1"
    );
}
