//! Generates `docs/reference/cli.md` from the argument definitions and checks that the page is current.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use clap::{Arg, CommandFactory};

const INTRODUCTION: &str = "\
# CLI reference

<!-- Generated from the argument definitions: HEADROOM_BLESS=1 cargo test -p headroom-cli reference -->

Results go to standard output, and [errors and warnings](problems.md) to standard error. Every command
accepts `--help`, and `headroom --version` prints the version. For pipelines and monitoring, see
[Automation](../automation.md).

## Output

- `assess` prints a one-screen overview. An option such as `--advice` prints its own section instead, and
  `--details` adds long tables in full, sources and derivations.
- Text wraps to the terminal, or to 120 columns if it is piped. Links are not wrapped. The wording and the
  layout may change between releases, so scripts should use `--json` or the exit code.
- On a terminal, output is colored unless `NO_COLOR` is set, and work that takes over a second shows progress.
- Control characters and direction marks in names are escaped in JSON, and replaced with U+FFFD in text and
  messages. Other formats keep tabs and line ends, and replace the rest.

The chart in the overview shows the failure that the capacity check names. If that check passes, it shows the
failure of the largest hosts, fault domains or sites. The load is that after the restarts that the scheduler simulation predicts.

## Exit codes

| Code | Meaning |
|---|---|
| 0 | The command produced a result. Without `--require`, this includes clusters that are not safe |
| 1 | `assess` or `what-if` with `--require K`: a check fails, a search is undecided, or the [inventory is incomplete](import.md#incomplete-inventories). With `--strict`, any unconfirmed check |
| 2 | No result: invalid arguments, unreadable input, a plan with errors, nothing to export, or a failed write |

With several clusters, the highest code applies. A pipe that closes early does not change the code.
`serve` exits with 2 unless the CLI was built with `cargo xtask cli`, which embeds the web app.
";

fn render_reference() -> String {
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
        for argument in
            arguments.filter(|argument| argument.get_id() != "help" && !argument.is_hide_set())
        {
            let _ = writeln!(text, "| `{argument}` | {} |", description(argument));
        }
        let _ = write!(text, "\n```sh\n{}```\n", examples(command));
    }
    text
}

/// The example commands in the help of a subcommand.
fn examples(command: &clap::Command) -> String {
    let help = command.get_after_help().expect("a command has examples").to_string();
    let lines = help.lines().map(str::trim);
    let examples = lines.filter(|line| line.starts_with("headroom "));
    examples.map(|line| format!("{line}\n")).collect()
}

/// The help of an argument, followed by its possible values and its default.
fn description(argument: &Arg) -> String {
    let help = argument.get_help().expect("an argument has help");
    let mut sentences = vec![help.to_string()];
    if argument.get_action().takes_values() {
        let values = argument.get_possible_values();
        let values: Vec<String> =
            values.iter().map(|value| format!("`{}`", value.get_name())).collect();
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
fn cli_reference_is_up_to_date() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/reference/cli.md");
    let expected = render_reference();
    if std::env::var_os("HEADROOM_BLESS").is_some() {
        fs::write(&path, &expected).unwrap();
    }
    assert!(
        fs::read_to_string(&path).unwrap() == expected,
        "docs/reference/cli.md is out of date; regenerate it with HEADROOM_BLESS=1"
    );
}
