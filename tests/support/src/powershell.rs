//! Runs generated scripts through PowerShell, where it is installed.

use std::process::Command;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// Runs a script with these environment variables. Returns its output, or `None` if PowerShell is
/// not installed.
#[track_caller]
pub fn run(script: &str, variables: &[(&str, &str)]) -> Option<String> {
    if !crate::require_tool("pwsh") {
        return None;
    }
    let utf16_bytes = script.encode_utf16().flat_map(u16::to_le_bytes);
    let output = Command::new("pwsh")
        .args(["-NoProfile", "-NonInteractive", "-OutputFormat", "Text"])
        .arg("-EncodedCommand")
        .arg(STANDARD.encode(utf16_bytes.collect::<Vec<u8>>()))
        .env("POWERSHELL_TELEMETRY_OPTOUT", "1")
        .envs(variables.iter().copied())
        .output()
        .unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(errors.trim().is_empty(), "{errors}\n{script}");
    Some(String::from_utf8(output.stdout).unwrap())
}
