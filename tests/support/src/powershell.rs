//! Runs generated scripts through PowerShell, where it is installed.

use std::process::Command;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// What PowerShell prints when it runs a text with these variables, or `None` if it is not installed.
#[track_caller]
pub fn run(text: &str, variables: &[(&str, &str)]) -> Option<String> {
    if !crate::require_tool("pwsh") {
        return None;
    }
    let units = text.encode_utf16().flat_map(u16::to_le_bytes);
    let ended = Command::new("pwsh")
        .args(["-NoProfile", "-NonInteractive", "-OutputFormat", "Text"])
        .arg("-EncodedCommand")
        .arg(STANDARD.encode(units.collect::<Vec<u8>>()))
        .env("POWERSHELL_TELEMETRY_OPTOUT", "1")
        .envs(variables.iter().copied())
        .output()
        .unwrap();
    let errors = String::from_utf8_lossy(&ended.stderr);
    assert!(errors.trim().is_empty(), "{errors}\n{text}");
    Some(String::from_utf8(ended.stdout).unwrap())
}
