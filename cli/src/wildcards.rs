//! Expands `*` and `?` in the paths of input files, which Windows shells leave to the program.
//!
//! Other arguments are never expanded. PowerShell removes the quotes of `--exclude 'test-*'`, so the
//! command line does not show which patterns are meant for files.

use std::path::{Path, PathBuf};

use glob::{MatchOptions, glob_with};

/// The names of hidden files, and of the lock file that Excel keeps beside an open workbook.
const HIDDEN_PREFIXES: [&str; 2] = [".", "~$"];

/// Replaces each pattern with its files, in the order of their names. A path stays as it is if it
/// exists or matches nothing.
pub fn expand(paths: &[PathBuf]) -> Vec<PathBuf> {
    let mut expanded = Vec::new();
    for path in paths {
        match matching_files(path) {
            Some(files) if !files.is_empty() => expanded.extend(files),
            _ => expanded.push(path.clone()),
        }
    }
    expanded
}

/// Whether a path has wildcards, and is not the name of a file.
pub fn is_pattern(path: &Path) -> bool {
    path.to_string_lossy().contains(['*', '?']) && !path.exists()
}

/// `None` if the path is no pattern, or if a directory cannot be listed, so that no file is left out silently.
fn matching_files(path: &Path) -> Option<Vec<PathBuf>> {
    if !is_pattern(path) {
        return None;
    }
    // Brackets are ordinary characters, as in cmd.exe.
    let pattern = path.to_str()?.replace('[', "[[]");
    let options = MatchOptions { case_sensitive: !cfg!(windows), ..MatchOptions::new() };
    let mut files: Vec<PathBuf> =
        glob_with(&pattern, options).ok()?.collect::<Result<_, _>>().ok()?;
    files.retain(|file| !file.is_dir() && (is_hidden(path) || !is_hidden(file)));
    Some(files)
}

fn is_hidden(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    HIDDEN_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}
