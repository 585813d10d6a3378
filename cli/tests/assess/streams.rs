//! Failed writes, colors and control characters on standard output and standard error.

use headroom_document::document;
use headroom_output::text::is_unprintable;

use crate::support::{cli_command, json, plan, run, run_command, write_file};

/// A name that would clear the screen, reverse the text and start a line of its own.
const HOSTILE_NAME: &str = "a\u{1b}[2J\u{9b}\u{202e}\u{200f}\u{7f}\nforged";

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs /dev/full")]
fn a_failed_write_is_an_error() {
    let path = write_file("full-device.json", &document::encode(&plan()));
    for arguments in [&["export", "plan", &path][..], &["assess", &path], &["--help"]] {
        let mut command = cli_command(arguments);
        command.stdout(std::fs::File::options().write(true).open("/dev/full").unwrap());
        let output = run_command(command, "");
        assert_eq!(output.status, 2, "{arguments:?}");
        assert!(output.stderr.contains("could not be written"), "{}", output.stderr);
    }
}

#[test]
fn a_closed_pipe_is_quiet() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut command = cli_command(&["estimate", "--memory", "8GiB"]);
    command.stdout(writer);
    let output = run_command(command, "");
    assert_eq!((output.status, output.stderr.as_str()), (0, ""));
}

#[test]
fn colors_follow_the_environment() {
    let is_colored = |variables: &[&str]| {
        let mut command = cli_command(&["assess", "-"]);
        command.envs(variables.iter().map(|name| (name, "1")));
        run_command(command, &document::encode(&plan())).stdout.contains('\u{1b}')
    };
    assert!(!is_colored(&[]));
    assert!(is_colored(&["CLICOLOR_FORCE"]));
    assert!(!is_colored(&["CLICOLOR_FORCE", "NO_COLOR"]));
}

#[test]
fn control_characters_in_names_and_arguments_are_sanitized() {
    let inventory = format!(
        "Cluster,Host,Memory (GiB),Cores\n\"{HOSTILE_NAME}\",h1,64,8\n\"{HOSTILE_NAME}\",h2,64,8\nB,h3,64,8\n\n\
         Cluster,VM,Memory (GiB),vCPUs,Host\n\"{HOSTILE_NAME}\",\"{HOSTILE_NAME}\",8,2,h1\n"
    );
    let check = |arguments: &[&str], keeps_line_ends: bool| {
        let output = run_command(cli_command(arguments), &inventory);
        let text = (output.stdout + &output.stderr).replace("\r\n", "\n");
        let is_raw = |character| character != '\n' && is_unprintable(character);
        assert!(!text.is_empty() && !text.contains(is_raw), "{arguments:?}: {text:?}");
        assert!(keeps_line_ends || !text.contains("\nforged"), "{arguments:?}: {text:?}");
    };
    for format in ["text", "json", "junit", "prometheus", "markdown"] {
        check(&["assess", "--require", "2", "--format", format, "-"], false);
    }
    check(&["assess", "--restarts", "-"], false);
    check(&["assess", "--cluster", HOSTILE_NAME, "-"], false);
    check(&["assess", "--format", HOSTILE_NAME, "-"], false);
    check(&["assess", &format!("--{HOSTILE_NAME}")], false);
    check(&["assess", HOSTILE_NAME], false);
    check(&[HOSTILE_NAME], false);
    check(&["link", "-"], false);
    check(&["fleet", "-"], false);
    check(&["fleet", "--format", "csv", "-"], true);
    check(&["estimate", "--memory", "8GiB", "--platform", HOSTILE_NAME], false);
}

#[test]
fn json_keeps_names_unchanged() {
    let mut plan = plan();
    plan.name = HOSTILE_NAME.to_owned();
    let output = run("export", &["plan", "-"], &document::encode(&plan));
    assert!(!output.stdout.contains(['\u{9b}', '\u{202e}', '\u{7f}']));
    assert_eq!(json(&output)["name"], HOSTILE_NAME);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs the script program of util-linux")]
fn a_terminal_shows_progress_until_the_first_output() {
    // The input is a named pipe, which ends when the terminal has shown the progress.
    let script = r#"mkfifo input
        script --quiet --flush --command '"$HEADROOM" serve input' screen >/dev/null &
        for _ in $(seq 600); do grep -qs 'Reading the input' screen && break; sleep 0.1; done
        timeout 60 tee input; wait; cat screen"#;
    let directory = tempfile::TempDir::new().unwrap();
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", script]).current_dir(&directory);
    shell.env("HEADROOM", env!("CARGO_BIN_EXE_headroom")).env("TERM", "xterm");
    let screen = String::from_utf8(shell.output().unwrap().stdout).unwrap();
    let (erased, kept) = screen.rsplit_once("\u{1b}[2K").unwrap();
    assert!(erased.contains("Reading the input"), "{screen:?}");
    assert!(kept.contains("E3007") && !kept.contains("Reading the input"), "{screen:?}");
}
