//! Checks that the examples in the help and the manual mean the same in PowerShell as in sh.
//!
//! PowerShell passes arguments in its `Legacy` mode here, which is that of Windows PowerShell 5.1.

use std::collections::BTreeSet;
use std::process::Command;

use crate::references::{assert_none, entries, pages};
use crate::{markdown, read};

/// Examples with these words are for Unix only: completions name their shell, and the node exporter
/// does not run on Windows.
const UNIX_ONLY: [&str; 2] = ["completions", "--format prometheus"];

#[test]
fn no_example_redirects_the_output() {
    let redirecting = examples().into_iter().filter(|example| example.contains(['>', '<', '|']));
    assert_none("Windows PowerShell would change the encoding; use --output", redirecting);
}

#[test]
fn powershell_passes_the_same_arguments_as_sh() {
    let mut script = String::new();
    for example in examples().iter().filter(|example| !example.contains(['>', '<', '|'])) {
        script += &format!("printf '[%s]' {example}\nprintf '\\n'\n");
    }
    let legacy = format!("$PSNativeCommandArgumentPassing = 'Legacy'\n{script}");
    let Some(actual) = test_support::powershell::run(&legacy, &[]) else { return };
    let expected = output("sh", &["-c", &script]);
    assert!(expected.contains("[--drives][6,3.84TB]"), "{expected}");
    assert_eq!(actual.lines().count(), expected.lines().count());
    let changed = expected.lines().zip(actual.lines()).filter(|(sh, powershell)| sh != powershell);
    let changes = changed.map(|(sh, powershell)| format!("{sh} becomes {powershell}"));
    assert_none("these arguments need quotes", changes);
}

/// The arguments of every example.
fn examples() -> BTreeSet<String> {
    let mut examples = BTreeSet::new();
    for line in all_help().lines() {
        examples.extend(line.strip_prefix("  headroom ").map(str::to_owned));
        let words = line.split(' ').map(|word| word.trim_matches([',', ';', '.', '(', ')']));
        examples.extend(words.filter(|word| is_list_of_sizes(word)).map(str::to_owned));
    }
    for page in pages(&entries()).filter(|page| *page != "CHANGELOG.md") {
        for (_, code) in markdown::code(&read(page)) {
            let command = code.trim_start_matches([' ', '$', '-']).strip_prefix("headroom ");
            let option = (code.starts_with("--") && is_list_of_sizes(&code)).then_some(&*code);
            examples.extend(command.or(option).map(str::to_owned));
        }
    }
    examples.retain(|example| !UNIX_ONLY.iter().any(|words| example.contains(words)));
    examples
}

fn is_list_of_sizes(text: &str) -> bool {
    text.contains(',') && text.contains('B') && text.contains(char::is_numeric)
}

/// The help of the CLI and of each subcommand.
fn all_help() -> String {
    let cli = env!("CARGO_BIN_EXE_headroom");
    let overview = output(cli, &["--help"]);
    let rows = overview.lines().skip_while(|line| *line != "Commands:").skip(1);
    let mut help = overview.clone();
    for command in rows.map_while(|row| row.split_whitespace().next()) {
        help += &output(cli, &["help", command]);
    }
    help
}

fn output(program: &str, arguments: &[&str]) -> String {
    let output = Command::new(program).args(arguments).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}
