//! Runs the commands shown in the README and the guides, and compares their output.
//!
//! In a `console` block, a line that starts with `$ ` is a shell command. The lines below it are
//! its standard output and standard error. The commands of a page run in order, in one scratch
//! directory that links to `examples/`. A last line `…` stands for the rest of the output.
//! `HEADROOM_BLESS=1` rewrites the output shown.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use serde_json::Value;

use crate::markdown::{self, Line};
use crate::{read, repository};

#[test]
fn the_readme_shows_real_output() {
    check_page("README.md");
}

#[test]
fn the_getting_started_guide_shows_real_output() {
    check_page("docs/getting-started.md");
}

#[test]
fn the_tasks_show_real_output() {
    check_page("docs/tasks.md");
}

#[test]
fn the_example_report_is_part_of_a_real_one() {
    let path = "docs/reference/report.md";
    let page = read(path);
    let output = run(first_block(&page, "sh"), &scratch_directory(path));
    let shown = serde_json::from_str(first_block(&page, "json")).unwrap();
    assert_excerpt(&shown, &serde_json::from_str(&output).unwrap());
}

fn first_block<'a>(page: &'a str, language: &str) -> &'a str {
    let (_, rest) = page.split_once(&format!("```{language}\n")).unwrap();
    rest.split_once("```").unwrap().0
}

/// Asserts that two values are equal, except for the fields that `shown` omits.
fn assert_excerpt(shown: &Value, actual: &Value) {
    let Some(fields) = shown.as_object() else {
        assert_eq!(shown, actual);
        return;
    };
    for (name, field) in fields {
        assert_excerpt(field, &actual[name]);
    }
}

fn check_page(path: &str) {
    let shown = read(path);
    let actual = with_actual_output(&shown, &scratch_directory(path));
    if shown == actual {
        return;
    }
    if env::var_os("HEADROOM_BLESS").is_some() {
        fs::write(repository().join(path), actual).unwrap();
        return;
    }
    let pairs = shown.lines().zip(actual.lines());
    let matching_lines = pairs.take_while(|(shown, actual)| shown == actual).count();
    panic!(
        "{path}:{}: the output differs; HEADROOM_BLESS=1 rewrites it\n shown: {}\nactual: {}",
        matching_lines + 1,
        shown.lines().nth(matching_lines).unwrap_or_default(),
        actual.lines().nth(matching_lines).unwrap_or_default(),
    );
}

/// The page with the output of each command replaced by what the command prints now.
fn with_actual_output(page: &str, directory: &Path) -> String {
    let (mut rewritten, mut has_command) = (String::new(), false);
    let lines = markdown::lines(page);
    for (index, (language, line)) in lines.iter().enumerate() {
        let command = line.strip_prefix("$ ");
        let calls_cli = command.unwrap_or(line).trim().starts_with("headroom ");
        match (language.as_deref(), command) {
            (Some("console"), Some(command)) => {
                has_command |= calls_cli;
                assert!(!command.contains(['|', '>']), "`{command}` may fail in PowerShell");
                let output = abridged(&run(command, directory), &lines[index + 1..]);
                rewritten += &format!("{line}\n{output}");
            }
            (Some(_), _) if calls_cli => {
                panic!("`{line}` is not tested: put it in a console block, after `$ `")
            }
            (Some("console"), None) => {}
            _ => rewritten += &format!("{line}\n"),
        }
    }
    assert!(has_command, "the page has no `$ headroom` command");
    rewritten
}

/// Cuts an output where the page does, whose lines after the command are `following`.
fn abridged(output: &str, following: &[Line]) -> String {
    let is_output = |(language, line): &&Line| {
        language.as_deref() == Some("console") && !line.starts_with("$ ")
    };
    match following.iter().take_while(is_output).position(|(_, line)| *line == "…") {
        Some(count) => output.split_inclusive('\n').take(count).chain(["…\n"]).collect(),
        None => output.to_owned(),
    }
}

/// The output of a shell command, without trailing spaces. The command must succeed.
fn run(command: &str, directory: &Path) -> String {
    let bin_directory = Path::new(env!("CARGO_BIN_EXE_headroom")).parent().unwrap();
    let path = format!("{}:{}", bin_directory.display(), env::var("PATH").unwrap());
    let process = Command::new("sh")
        .args(["-c", &format!("exec 2>&1\n{command}")])
        .env("PATH", path)
        .current_dir(directory)
        .output()
        .unwrap();
    let output = String::from_utf8(process.stdout).unwrap();
    assert!(process.status.success(), "`{command}` failed:\n{output}");
    let lines = output.lines().map(|line| line.trim_end().to_owned() + "\n");
    lines.collect()
}

fn scratch_directory(page: &str) -> PathBuf {
    let name = format!("manual-{}", page.replace('/', "-"));
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    if directory.exists() {
        fs::remove_dir_all(&directory).unwrap();
    }
    fs::create_dir_all(&directory).unwrap();
    std::os::unix::fs::symlink(repository().join("examples"), directory.join("examples")).unwrap();
    directory
}
