//! Runs `hspace` and `hcheck`, and parses their output.

use std::io::Write;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// The vCPU count of each instance that `hspace` adds.
pub const VCPUS: u32 = 4;

/// A program of Ganeti's htools.
#[derive(Debug, Clone, Copy)]
pub enum Tool {
    /// Counts instances that can be added.
    Hspace,
    /// Counts nodes whose failure leaves an instance down.
    Hcheck,
}

impl Tool {
    fn program(self) -> &'static str {
        match self {
            Tool::Hspace => "hspace",
            Tool::Hcheck => "hcheck",
        }
    }
}

/// Whether the program is on the PATH.
pub fn is_installed(tool: Tool) -> bool {
    let mut command = Command::new(tool.program());
    command.arg("--version").stdout(Stdio::null());
    command.status().is_ok_and(|status| status.success())
}

/// The arguments and standard input that describe a cluster to `hspace`.
pub struct Request {
    arguments: [String; 2],
    text: String,
}

impl Request {
    /// Identical nodes without instances, and with ample disk space and spindles.
    pub fn simulated(nodes: usize, mib: u64) -> Request {
        Request {
            arguments: ["--simulate".to_owned(), format!("p,{nodes},1000t,{mib}m,128,100000")],
            text: String::new(),
        }
    }

    /// A cluster in Ganeti's text format.
    pub fn from_text(text: &str) -> Request {
        Request {
            arguments: ["--text-data".to_owned(), "/dev/stdin".to_owned()],
            text: text.to_owned(),
        }
    }
}

/// Returns how many instances of `mib` can be added, and the run time of `hspace`.
pub fn hspace(request: &Request, mib: u64) -> Option<(u64, Duration)> {
    let mut command = Command::new(Tool::Hspace.program());
    command.args(&request.arguments);
    command.args(["--disk-template", "ext", "--machine-readable=yes"]);
    command.arg(format!("--standard-alloc=1024,{mib},{VCPUS}"));
    // Tiered allocation cannot be disabled, but a size below the policy minimum ends it
    // immediately.
    command.arg("--tiered-alloc=1,1,1");
    let (output, time) = run(&mut command, &request.text)?;
    Some((parse_value(&output, "HTS_ALLOC_INSTANCES")?, time))
}

/// How many nodes cannot fail without leaving an instance down, and how long hcheck took.
pub fn hcheck(text: &str) -> Option<(u64, Duration)> {
    let mut command = Command::new(Tool::Hcheck.program());
    command.args(["--text-data", "/dev/stdin"]);
    // Run only the check, without simulating a rebalance.
    command.args(["--no-simulation", "--machine-readable=yes"]);
    let (output, time) = run(&mut command, text)?;
    Some((parse_value(&output, "HCHECK_INIT_CLUSTER_GN1_FAIL")?, time))
}

/// Runs a command with `text` as its input. Returns its output and run time.
fn run(command: &mut Command, text: &str) -> Option<(String, Duration)> {
    let start = Instant::now();
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().ok()?;
    child.stdin.take()?.write_all(text.as_bytes()).ok()?;
    let output = child.wait_with_output().ok()?;
    let time = start.elapsed();
    Some((String::from_utf8(output.stdout).ok()?, time))
}

/// The number after `key=` on a line of its own.
fn parse_value(output: &str, key: &str) -> Option<u64> {
    let mut lines = output.lines();
    lines.find_map(|line| line.strip_prefix(key)?.strip_prefix('=')?.trim().parse().ok())
}

#[cfg(test)]
mod tests {
    use super::parse_value;

    #[test]
    fn matches_the_whole_key() {
        let output = "HTS_ALLOC_INSTANCES_MORE=7\nHTS_ALLOC_INSTANCES=441\nHTS_OK=1\n";
        assert_eq!(parse_value(output, "HTS_ALLOC_INSTANCES"), Some(441));
        assert_eq!(parse_value(output, "HTS_NONE"), None);
    }
}
