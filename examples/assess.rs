//! Assesses a plan file, link or inventory with the library, and prints text or JSON.
//!
//! ```text
//! cargo run --release --example assess -- plan.json
//! ```
//!
//! `headroom assess` takes the same options and more.

use std::fs::File;
use std::io::{self, Read, Write};
use std::process::ExitCode;

use headroom::format::report::{self, Options};
use headroom::format::{limits, text};
use headroom::{Analysis, Plan};

const HELP: &str = "\
Usage: cargo run --release --example assess -- [OPTIONS] FILE

FILE is a plan file, a link, Ganeti text or CSV. \"-\" reads standard input.

Options:
  --json          Print the JSON report
  --failures K    Check only the failure of any K hosts
  --require K     Exit with status 1 unless the cluster is Safe or Tight for K failures
  --advice        Add purchase and growth advice
  --rules         Compare each vendor's admission rule with the proved result
  --restarts      List where VMs restart after each host failure
  --moves         List the moves that make the cluster safe
  --schedule      Schedule the drain of each host and a rolling update
  --outage        Show the outage after a host failure
  --year          Add up the downtime of a year
  --help          Print this help

The exit status is 2 if the input cannot be read or has errors.
";

#[derive(Default)]
struct Request<'a> {
    file: Option<&'a str>,
    json: bool,
    require: Option<u32>,
    options: Options,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args_os()
        .skip(1)
        .map(|argument| argument.to_string_lossy().into_owned())
        .collect();
    let (mut output, mut errors) = (io::stdout(), io::stderr());
    ExitCode::from(run(&arguments, &mut io::stdin(), &mut output, &mut errors))
}

/// Runs the program and returns its exit status.
pub fn run(
    arguments: &[impl AsRef<str>],
    input: &mut dyn Read,
    output: &mut dyn Write,
    errors: &mut dyn Write,
) -> u8 {
    let mut messages = String::new();
    let result = execute(arguments, input, &mut messages).and_then(|(text, status)| {
        match output.write_all(text.as_bytes()) {
            // A reader such as `head` may close the pipe early.
            Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
                Err(format!("Cannot write the output: {error}."))
            }
            _ => Ok(status),
        }
    });
    let status = result.unwrap_or_else(|message| {
        messages += &format!("{}\n", message.trim_end());
        2
    });
    let _ = errors.write_all(messages.as_bytes());
    status
}

/// Returns the output and the exit status, and adds problems to `messages`.
fn execute(
    arguments: &[impl AsRef<str>],
    input: &mut dyn Read,
    messages: &mut String,
) -> Result<(String, u8), String> {
    let arguments: Vec<&str> = arguments.iter().map(AsRef::as_ref).collect();
    if arguments.contains(&"--help") || arguments.contains(&"-h") {
        return Ok((HELP.to_owned(), 0));
    }
    let Request { file, json, require, options } = parse(&arguments)?;
    let file = file.ok_or("Name a file, or \"-\" for standard input. See --help.")?;
    let content = read(file, input).map_err(|error| format!("Cannot read {file}: {error}."))?;
    let opened = headroom::read_plan(content).map_err(|problem| text::problem(&problem))?;

    let (plan, mut assessment) = report::assessment(&opened.plan, &options);
    assessment.problems.splice(0..0, opened.problems);
    assessment.problems.sort_by_key(|problem| std::cmp::Reverse(problem.severity));
    messages.extend(assessment.problems.iter().map(text::problem));

    let status = match require {
        _ if assessment.answers.is_none() => 2,
        Some(failures) if !survives(&opened.plan, failures) => {
            *messages += &format!("required: not met for k = {failures}.\n");
            1
        }
        _ => 0,
    };
    let analysis = Analysis::from_assessment(&plan, &assessment, options.effort.steps(&plan));
    let output = if json {
        report::to_json(&report::from_analysis(&analysis, &options))
    } else {
        text::from_analysis(&analysis, &options, true)
    };
    Ok((output, status))
}

/// Whether the cluster is Safe or Tight with `failures` as its target.
fn survives(plan: &Plan, failures: u32) -> bool {
    let mut plan = plan.clone();
    plan.policy.tolerate = Some(failures);
    headroom::analyze(&plan).overview().is_some_and(|overview| overview.status().recovers())
}

fn parse<'a>(arguments: &[&'a str]) -> Result<Request<'a>, String> {
    let mut request = Request::default();
    let mut arguments = arguments.iter().copied();
    while let Some(argument) = arguments.next() {
        let mut number = || {
            let number = arguments.next().and_then(|text| text.parse().ok());
            number.ok_or(format!("{argument} needs a number of hosts, such as {argument} 1."))
        };
        match argument {
            "--json" => request.json = true,
            "--require" => request.require = Some(number()?),
            "--failures" => request.options.failures = Some(number()?),
            "--advice" => request.options.advice = true,
            "--rules" => request.options.rules = true,
            "--restarts" => request.options.restart_plans = true,
            "--moves" => request.options.moves = true,
            "--schedule" => request.options.schedule = true,
            "--outage" => request.options.outage = true,
            "--year" => request.options.year = true,
            option if option.starts_with("--") => {
                return Err(format!("Unknown option {option}. See --help."));
            }
            _ if request.file.is_some() => return Err("Name only one file.".to_owned()),
            file => request.file = Some(file),
        }
    }
    Ok(request)
}

/// Reads one byte beyond the importer's limit, so that it reports an oversized file.
fn read(file: &str, input: &mut dyn Read) -> io::Result<Vec<u8>> {
    let limit = limits::IMPORT_BYTES as u64 + 1;
    let mut bytes = Vec::new();
    match file {
        "-" => input.take(limit).read_to_end(&mut bytes)?,
        file => File::open(file)?.take(limit).read_to_end(&mut bytes)?,
    };
    Ok(bytes)
}
