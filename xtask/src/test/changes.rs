//! Decides from the Git history which slow checks a change needs.
//!
//! The base is `HEADROOM_BASE`, or else the last release, which passed the full run. If Git cannot
//! compare with the base, as in a shallow clone or a source archive, everything counts as changed.

use std::path::PathBuf;

use crate::process::{self, program};

/// The files that the development server depends on, beyond what the optimized site tests.
const DEVELOPMENT_FILES: [&str; 9] = [
    "xtask",
    ":!xtask/*drill*",
    "www/*.js",
    "www/index.html",
    "www/src/bin",
    "tests/web/serve.test.mjs",
    "*Cargo.toml",
    "Cargo.lock",
    ".cargo",
];

/// The manifests of the published crates, and the check of their packages.
const PACKAGING_FILES: [&str; 6] = [
    "Cargo.toml",
    "crates/*/Cargo.toml",
    "cli/Cargo.toml",
    "workbook/Cargo.toml",
    "*build.rs",
    "xtask/src/package.rs",
];

const PACKAGED_SOURCES: [&str; 4] = ["src", "crates/*/src/*", "cli/src", "workbook/src"];

/// The differences between a base commit and the working tree.
pub struct Changes {
    repository: PathBuf,
    base: Option<String>,
}

impl Changes {
    /// The changes in this repository.
    pub fn new() -> Changes {
        let mut changes = Changes { repository: crate::root(), base: None };
        let env_base = std::env::var("HEADROOM_BASE").ok();
        changes.base = env_base.filter(|base| !base.is_empty()).or_else(|| changes.last_release());
        changes
    }

    /// Whether `cargo xtask serve` may behave differently.
    pub fn affect_development_build(&self) -> bool {
        self.touch(&DEVELOPMENT_FILES)
    }

    /// Whether a package may lack a file or a dependency.
    pub fn affect_packages(&self) -> bool {
        // Only a source that names another file can refer to one outside its package.
        let pattern = r"include(_str|_bytes)?!|#\[path";
        let grep = ["grep", "--untracked", "-lE", pattern];
        let Some(files_with_includes) = self.git(&grep, &PACKAGED_SOURCES) else {
            return true;
        };
        self.touch(&files_with_includes.lines().chain(PACKAGING_FILES).collect::<Vec<_>>())
    }

    /// The newest of the commits that the modules of `tests/released` are named after.
    fn last_release(&self) -> Option<String> {
        let entries = std::fs::read_dir(self.repository.join("tests/released")).ok()?;
        let names: Vec<_> = entries.flatten().map(|entry| entry.file_name()).collect();
        let commits = names.iter().filter_map(|name| name.to_str()?.strip_prefix('v'));
        let mut arguments = vec!["rev-list", "--topo-order", "--max-count=1"];
        arguments.extend(commits);
        self.git(&arguments, &[])
    }

    /// Whether any of these paths has changed since the base, or Git cannot determine it.
    fn touch(&self, paths: &[&str]) -> bool {
        let Some(base) = &self.base else { return true };
        let modified = ["diff", "--name-only", base];
        let untracked = ["ls-files", "--others", "--exclude-standard"];
        [modified, untracked]
            .iter()
            .any(|arguments| self.git(arguments, paths).is_none_or(|files| !files.is_empty()))
    }

    fn git(&self, arguments: &[&str], paths: &[&str]) -> Option<String> {
        let mut git = program("git");
        // A Git hook sets these variables, which would override the directory.
        git.env_remove("GIT_DIR").env_remove("GIT_INDEX_FILE");
        git.current_dir(&self.repository);
        process::output(git.args(arguments).arg("--").args(paths))
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn checks_are_skipped_only_if_git_shows_no_relevant_change() {
        let name = format!("headroom-changes-{}", std::process::id());
        let repository = std::env::temp_dir().join(name);
        let since = |base: Option<&str>| Changes {
            repository: repository.clone(),
            base: base.map(str::to_owned),
        };
        let affected = |base: Option<&str>| {
            let changes = since(base);
            [changes.affect_development_build(), changes.affect_packages()]
        };
        let write = |path: &str, text: &str| {
            let path = repository.join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        };
        let git = |line: &str| {
            let arguments: Vec<&str> = line.split(' ').collect();
            since(None).git(&arguments, &[]).unwrap()
        };
        let commit = || {
            git("add --all");
            git("-c user.name=test -c user.email=test@example.org commit --no-gpg-sign -nm test");
            git("rev-list --max-count=1 HEAD")
        };

        write("src/lib.rs", "include_str!(\"a\");");
        assert_eq!(affected(Some("HEAD")), [true, true], "no repository");
        git("init");
        let first = commit();
        write("crates/model/src/lib.rs", "");
        write("xtask/src/drill/mod.rs", "");
        assert_eq!(affected(Some(&first)), [false, false]);
        assert_eq!(affected(Some("0123456789")), [true, true], "shallow clone");
        assert_eq!(affected(None), [true, true]);

        write("www/main.js", "");
        assert_eq!(affected(Some(&first)), [true, false], "untracked");
        let second = commit();
        write("crates/model/src/lib.rs", "include_str!(\"../../a\");");
        commit();
        assert_eq!(affected(Some(&first)), [true, true]);
        assert_eq!(affected(Some(&second)), [false, true]);

        for release in [&first, &second] {
            write(&format!("tests/released/v{}/mod.rs", &release[..8]), "");
        }
        assert_eq!(since(None).last_release(), Some(second));
        fs::remove_dir_all(&repository).unwrap();
    }
}
