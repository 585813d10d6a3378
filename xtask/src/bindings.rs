//! Builds a crate as WebAssembly with JavaScript bindings: `cargo rustc`, then the `wasm-bindgen`
//! library.
//!
//! The library's version must match the linked `wasm-bindgen`, so the lock file is checked before
//! each build. `wasm-opt` is not used, because after link-time optimization it saves 10% of the raw
//! file but only 0.2% of the transfer.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use wasm_bindgen_cli_support::Bindgen;

use crate::failure::{Failure, TaskResult};
use crate::process;
use crate::site::Files;
use crate::split;
use crate::tools;

/// The target of everything that runs in a browser.
pub const WASM: &str = "wasm32-unknown-unknown";

/// A WebAssembly module and the ES module that loads it.
pub struct Bindings {
    pub wasm: Vec<u8>,
    pub javascript: Vec<u8>,
    pub typescript: Vec<u8>,
    /// The parts that load on demand. Empty unless the module is split.
    pub lazy_parts: Files,
}

impl Bindings {
    /// Writes the module and its types to a folder, under this name.
    pub fn write(&self, folder: &Path, name: &str) -> TaskResult {
        std::fs::create_dir_all(folder).map_err(Failure::for_path(folder))?;
        let files = [
            (format!("{name}.js"), &self.javascript),
            (format!("{name}.d.ts"), &self.typescript),
            (format!("{name}_bg.wasm"), &self.wasm),
        ];
        for (file, content) in files {
            let path = folder.join(file);
            std::fs::write(&path, content).map_err(Failure::for_path(&path))?;
        }
        Ok(())
    }
}

/// The Cargo target to compile to WebAssembly.
#[derive(Debug, Clone, Copy)]
pub enum CargoTarget {
    /// The package's library, with these features.
    Library(&'static [&'static str]),
    /// The binary with this name, which is used through its exports.
    Binary(&'static str),
    /// The binary with this name, which [`split`] divides at its marked functions.
    SplitBinary(&'static str),
}

/// The property that a build optimizes for.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum BuildGoal {
    /// Build time and run-time checks, for tests.
    Debug,
    /// Download size, for a library that may run in any JavaScript engine.
    Library,
    /// Download size, in the web app.
    Size,
    /// Speed, in the web app.
    Speed,
}

impl BuildGoal {
    /// The profile in `Cargo.toml`.
    fn profile(self) -> &'static str {
        match self {
            BuildGoal::Debug => "dev",
            BuildGoal::Library => "module",
            BuildGoal::Size | BuildGoal::Speed => "web",
        }
    }

    /// The directory in which Cargo puts the profile's output.
    fn directory(self) -> &'static str {
        match self.profile() {
            "dev" => "debug",
            profile => profile,
        }
    }
}

/// The build configuration of a WebAssembly module.
#[derive(Debug, Clone, Copy)]
pub struct Module {
    pub package: &'static str,
    pub target: CargoTarget,
    /// The stem of the output files, `<name>.js` and `<name>_bg.wasm`.
    pub name: &'static str,
    pub goal: BuildGoal,
}

impl Module {
    /// Compiles the module and generates its bindings.
    pub fn build(&self) -> TaskResult<Bindings> {
        process::run(&mut self.compile_command()?)?;
        let file = match self.target {
            CargoTarget::Library(_) => self.package.replace('-', "_"),
            CargoTarget::Binary(binary) | CargoTarget::SplitBinary(binary) => binary.to_owned(),
        };
        let artifact = target_folder().join(WASM).join(self.goal.directory());
        let artifact = artifact.join(file + ".wasm");
        let folder = target_folder().join("bindings").join(self.name);
        let (main_part, lazy_parts) = match self.target {
            CargoTarget::SplitBinary(_) => {
                split::split_module(&artifact, &folder, self.name, &target_folder())?
            }
            CargoTarget::Library(_) | CargoTarget::Binary(_) => (artifact, Files::new()),
        };
        bind(&main_part, lazy_parts, &folder, self.name)
    }

    /// The Cargo command that compiles the module.
    pub fn compile_command(&self) -> TaskResult<Command> {
        require_toolchain()?;
        let mut cargo = process::cargo();
        cargo.args(["rustc", "--profile", self.goal.profile()]);
        cargo.args(["--package", self.package, "--target", WASM]);
        match self.target {
            CargoTarget::Library(features) => {
                // If Cargo.toml declared the `cdylib`, all feature sets of the core would share one
                // file name, and each module would invalidate the previous module's build.
                cargo.args(["--lib", "--crate-type", "cdylib"]);
                if !features.is_empty() {
                    cargo.args(["--features", &features.join(",")]);
                }
            }
            CargoTarget::Binary(binary) => {
                cargo.args(["--bin", binary, "--"]);
            }
            CargoTarget::SplitBinary(binary) => {
                cargo.args(["--bin", binary, "--", "-Clink-arg=--emit-relocs"]);
            }
        }
        if self.goal == BuildGoal::Speed {
            // The binary's optimization level also applies to link-time optimization.
            cargo.arg("-Copt-level=s");
        }
        if self.goal != BuildGoal::Debug {
            cargo.env("CARGO_ENCODED_RUSTFLAGS", rustflags(self.goal));
        }
        Ok(cargo)
    }
}

/// Installs the WebAssembly target, and checks that the wasm-bindgen crates have matching versions.
pub fn require_toolchain() -> TaskResult {
    let lock = std::fs::read_to_string(crate::root().join("Cargo.lock"));
    check_bindgen_versions(&lock.unwrap_or_default())?;
    tools::require_target(WASM)
}

/// Cargo's target directory.
pub fn target_folder() -> PathBuf {
    let folder = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
    crate::root().join(folder)
}

/// Runs wasm-bindgen with `folder` as its output directory, and returns the generated files.
pub fn bind(module: &Path, lazy_parts: Files, folder: &Path, name: &str) -> TaskResult<Bindings> {
    let to_failure =
        |error| Failure::new(format!("wasm-bindgen failed on {}: {error:#}.", module.display()));
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name(name).typescript(true);
    bindgen.remove_name_section(true).remove_producers_section(true);
    // The lazy parts import the main part's exports.
    bindgen.keep_lld_exports(!lazy_parts.is_empty());
    // Let `init()` find the WebAssembly file next to the JavaScript, as the wasm-bindgen CLI does.
    bindgen.omit_default_module_path(false);
    let bindgen = bindgen.web(true).map_err(to_failure)?;
    bindgen.generate(folder).map_err(to_failure)?;
    let read = |file: String| {
        let path = folder.join(file);
        std::fs::read(&path).map_err(Failure::for_path(&path))
    };
    let bindings = Bindings {
        wasm: read(format!("{name}_bg.wasm"))?,
        javascript: read(format!("{name}.js"))?,
        typescript: read(format!("{name}.d.ts"))?,
        lazy_parts,
    };
    if String::from_utf8_lossy(&bindings.javascript).contains("./snippets/") {
        return Err(Failure::new(
            "a dependency has its own JavaScript files, which the site does not include. Use `web-sys` instead.",
        ));
    }
    Ok(bindings)
}

/// The value of `CARGO_ENCODED_RUSTFLAGS`. It strips local path prefixes from panic messages, so
/// that builds are reproducible across machines.
fn rustflags(goal: BuildGoal) -> OsString {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).unwrap_or_default();
    let registries = std::fs::read_dir(home.join("registry/src")).into_iter().flatten().flatten();
    let mut folders: Vec<PathBuf> = registries.map(|entry| entry.path()).collect();
    folders.sort();
    folders.push(crate::root());
    let mut flags = OsString::from(match goal {
        BuildGoal::Debug | BuildGoal::Library => "",
        // The web app already requires CSS `light-dark()`, and every browser with that supports
        // SIMD.
        BuildGoal::Size | BuildGoal::Speed => "-Ctarget-feature=+simd128",
    });
    for folder in folders {
        if !flags.is_empty() {
            flags.push("\u{1f}");
        }
        flags.push("--remap-path-prefix=");
        flags.push(folder);
        flags.push("=");
    }
    flags
}

/// Fails unless the lock file has the same version of `wasm-bindgen` and
/// `wasm-bindgen-cli-support`.
fn check_bindgen_versions(lock: &str) -> TaskResult {
    let linked = locked_version(lock, "wasm-bindgen");
    let tool = locked_version(lock, "wasm-bindgen-cli-support");
    if linked.is_some() && linked == tool {
        return Ok(());
    }
    let label = |version: Option<&str>| version.unwrap_or("missing").to_owned();
    Err(Failure::new(format!(
        "Cargo.lock has wasm-bindgen {} but wasm-bindgen-cli-support {}. Set both to the same version in Cargo.toml, \
         www/Cargo.toml and xtask/Cargo.toml, and run `cargo update wasm-bindgen wasm-bindgen-cli-support`.",
        label(linked),
        label(tool)
    )))
}

fn locked_version<'lock>(lock: &'lock str, package: &str) -> Option<&'lock str> {
    let name = format!("name = \"{package}\"");
    let mut entry = lock.lines().skip_while(|line| *line != name);
    entry.nth(1)?.strip_prefix("version = \"")?.strip_suffix('"')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lock(linked: &str, tool: &str) -> String {
        format!(
            "version = 4\n\n[[package]]\nname = \"wasm-bindgen\"\nversion = \"{linked}\"\n\n\
             [[package]]\nname = \"wasm-bindgen-cli-support\"\nversion = \"{tool}\"\n"
        )
    }

    #[test]
    fn repository_lock_file_has_matching_versions() {
        check_bindgen_versions(include_str!("../../Cargo.lock")).unwrap();
    }

    #[test]
    fn rejects_mismatched_versions() {
        check_bindgen_versions(&lock("0.2.130", "0.2.130")).unwrap();
        check_bindgen_versions(&lock("0.2.130", "0.2.130").replace('\n', "\r\n")).unwrap();
        let failure = check_bindgen_versions(&lock("0.2.131", "0.2.130")).unwrap_err().to_string();
        assert!(
            failure.contains("wasm-bindgen 0.2.131 but wasm-bindgen-cli-support 0.2.130"),
            "{failure}"
        );
        assert!(check_bindgen_versions("").is_err());
    }
}
