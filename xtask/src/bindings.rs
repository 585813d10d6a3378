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

use crate::failure::{Failure, Outcome};
use crate::parts;
use crate::process;
use crate::site::Files;
use crate::tools;

/// The target of everything that runs in a browser.
pub const WASM: &str = "wasm32-unknown-unknown";

/// A WebAssembly module and the ES module that loads it.
pub struct Bindings {
    pub wasm: Vec<u8>,
    pub javascript: Vec<u8>,
    pub typescript: Vec<u8>,
    /// The parts of the module that are loaded later, if it has any.
    pub later: Files,
}

impl Bindings {
    /// Writes the module and its types to a folder, under this name.
    pub fn write(&self, folder: &Path, name: &str) -> Outcome {
        std::fs::create_dir_all(folder).map_err(Failure::at(folder))?;
        let files = [
            (format!("{name}.js"), &self.javascript),
            (format!("{name}.d.ts"), &self.typescript),
            (format!("{name}_bg.wasm"), &self.wasm),
        ];
        for (file, content) in files {
            let path = folder.join(file);
            std::fs::write(&path, content).map_err(Failure::at(&path))?;
        }
        Ok(())
    }
}

/// What of a package becomes a module.
#[derive(Debug, Clone, Copy)]
pub enum Part {
    /// Its library, with these features.
    Library(&'static [&'static str]),
    /// A program of it, which is a module by its exports.
    Program(&'static str),
    /// A program that says where it is cut into [`parts`].
    ProgramInParts(&'static str),
}

/// What a module is optimized for.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Aim {
    /// Build time and run-time checks, for tests.
    Debug,
    /// Download size, for a library that may run in any JavaScript engine.
    Library,
    /// Download size, in the web app.
    Size,
    /// Speed, in the web app.
    Speed,
}

impl Aim {
    /// The profile in `Cargo.toml`.
    fn profile(self) -> &'static str {
        match self {
            Aim::Debug => "dev",
            Aim::Library => "module",
            Aim::Size | Aim::Speed => "web",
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

/// A part of a package, for the browser.
#[derive(Debug, Clone, Copy)]
pub struct Module {
    pub package: &'static str,
    pub part: Part,
    /// It becomes `<name>.js` and `<name>_bg.wasm`.
    pub name: &'static str,
    pub aim: Aim,
}

impl Module {
    /// Compiles and binds it.
    pub fn build(&self) -> Outcome<Bindings> {
        process::run(&mut self.compilation()?)?;
        let file = match self.part {
            Part::Library(_) => self.package.replace('-', "_"),
            Part::Program(program) | Part::ProgramInParts(program) => program.to_owned(),
        };
        let built = target_folder().join(WASM).join(self.aim.directory());
        let built = built.join(file + ".wasm");
        let folder = target_folder().join("bindings").join(self.name);
        let (first, later) = match self.part {
            Part::ProgramInParts(_) => parts::cut(&built, &folder, self.name)?,
            Part::Library(_) | Part::Program(_) => (built, Files::new()),
        };
        bind(&first, later, &folder, self.name)
    }

    /// The command that compiles it.
    pub fn compilation(&self) -> Outcome<Command> {
        require_toolchain()?;
        let mut cargo = process::cargo();
        cargo.args(["rustc", "--profile", self.aim.profile()]);
        cargo.args(["--package", self.package, "--target", WASM]);
        match self.part {
            Part::Library(features) => {
                // Said here and not in Cargo.toml: as a `cdylib` the core would have one file name for all sets of features,
                // and each module would throw away what was compiled for the one before.
                cargo.args(["--lib", "--crate-type", "cdylib"]);
                if !features.is_empty() {
                    cargo.args(["--features", &features.join(",")]);
                }
            }
            Part::Program(program) => {
                cargo.args(["--bin", program, "--"]);
            }
            Part::ProgramInParts(program) => {
                cargo.args(["--bin", program, "--", "-Clink-arg=--emit-relocs"]);
            }
        }
        if self.aim == Aim::Speed {
            // The level of the program is the level of the link-time optimization.
            cargo.arg("-Copt-level=s");
        }
        if self.aim != Aim::Debug {
            cargo.env("CARGO_ENCODED_RUSTFLAGS", rustflags(self.aim));
        }
        Ok(cargo)
    }
}

/// Installs the WebAssembly target, and checks that both halves of wasm-bindgen have one version.
pub fn require_toolchain() -> Outcome {
    let lock = std::fs::read_to_string(crate::root().join("Cargo.lock"));
    same_version(&lock.unwrap_or_default())?;
    tools::require_target(WASM)
}

/// Where Cargo puts what it builds.
pub fn target_folder() -> PathBuf {
    let chosen = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
    crate::root().join(chosen)
}

/// Writes the module and its JavaScript to `folder`, as the command-line tool would, and reads them.
pub fn bind(module: &Path, later: Files, folder: &Path, name: &str) -> Outcome<Bindings> {
    let not_bound = |problem| {
        Failure::new(format!(
            "wasm-bindgen failed on {}: {problem:#}.",
            module.display()
        ))
    };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name(name).typescript(true);
    bindgen
        .remove_name_section(true)
        .remove_producers_section(true);
    // Later parts use what the first one exports.
    bindgen.keep_lld_exports(!later.is_empty());
    // So that `init()` finds the WebAssembly file beside the JavaScript, as the command-line tool has it.
    bindgen.omit_default_module_path(false);
    let bindgen = bindgen.web(true).map_err(not_bound)?;
    bindgen.generate(folder).map_err(not_bound)?;
    let read = |file: String| {
        let path = folder.join(file);
        std::fs::read(&path).map_err(Failure::at(&path))
    };
    let bindings = Bindings {
        wasm: read(format!("{name}_bg.wasm"))?,
        javascript: read(format!("{name}.js"))?,
        typescript: read(format!("{name}.d.ts"))?,
        later,
    };
    if String::from_utf8_lossy(&bindings.javascript).contains("./snippets/") {
        return Err(Failure::new(
            "a dependency has its own JavaScript files, which the site does not include. Use `web-sys` instead.",
        ));
    }
    Ok(bindings)
}

/// Compiler flags: panic messages name crates, not the folders of the machine that built them,
/// so that the same sources give the same bytes everywhere.
fn rustflags(aim: Aim) -> OsString {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home
        .or_else(|| Some(std::env::home_dir()?.join(".cargo")))
        .unwrap_or_default();
    let registries = std::fs::read_dir(home.join("registry/src"))
        .into_iter()
        .flatten()
        .flatten();
    let mut folders: Vec<PathBuf> = registries.map(|entry| entry.path()).collect();
    folders.sort();
    folders.push(crate::root());
    let mut flags = OsString::from(match aim {
        Aim::Debug | Aim::Library => "",
        // Every browser that has the page's colours, `light-dark()`, has these instructions.
        Aim::Size | Aim::Speed => "-Ctarget-feature=+simd128",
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

/// Refuses to build when the lock file holds two different versions of the two halves of wasm-bindgen.
fn same_version(lock: &str) -> Outcome {
    let linked = locked_version(lock, "wasm-bindgen");
    let tool = locked_version(lock, "wasm-bindgen-cli-support");
    if linked.is_some() && linked == tool {
        return Ok(());
    }
    let word = |version: Option<&str>| version.unwrap_or("missing").to_owned();
    Err(Failure::new(format!(
        "Cargo.lock has wasm-bindgen {} but wasm-bindgen-cli-support {}. Set both to the same version in Cargo.toml, \
         www/Cargo.toml, benches/Cargo.toml and xtask/Cargo.toml, and run `cargo update wasm-bindgen wasm-bindgen-cli-support`.",
        word(linked),
        word(tool)
    )))
}

fn locked_version<'lock>(lock: &'lock str, package: &str) -> Option<&'lock str> {
    let entry = lock
        .split("[[package]]")
        .find(|entry| entry.contains(&format!("\nname = \"{package}\"\n")))?;
    entry.split("\nversion = \"").nth(1)?.split('"').next()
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
    fn the_lock_file_of_this_repository_agrees() {
        same_version(include_str!("../../Cargo.lock")).unwrap();
    }

    #[test]
    fn versions_that_differ_are_refused_with_the_remedy() {
        same_version(&lock("0.2.130", "0.2.130")).unwrap();
        let failure = same_version(&lock("0.2.131", "0.2.130"))
            .unwrap_err()
            .to_string();
        assert!(
            failure.contains("wasm-bindgen 0.2.131 but wasm-bindgen-cli-support 0.2.130"),
            "{failure}"
        );
        assert!(same_version("").is_err());
    }
}
