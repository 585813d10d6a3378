//! Writes the files of a release: the CLI for each target, the web app, the npm package and their
//! checksums.
//!
//! Files from earlier runs stay, so that the targets can be built one at a time.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use sha2::{Digest, Sha256};

use crate::failure::{Failure, TaskResult};
use crate::process::{self, program};
use crate::site::Files;
use crate::{archive, bindings, cli, dist, npm, single_file, tools};

/// The Git tag of this version.
const TAG: &str = concat!("v", env!("CARGO_PKG_VERSION"));
/// The Cargo profile of the released CLI.
const PROFILE: &str = "release-lto";
const CHECKSUMS: &str = "SHA256SUMS";
const LICENSES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// Options of `cargo xtask release`.
#[derive(Debug, Default, PartialEq, clap::Args)]
pub struct Options {
    /// A Rust target, such as x86_64-pc-windows-gnu; repeat it for several [default: this system]
    #[arg(long, value_name = "TRIPLE", value_parser = Target::parse)]
    target: Vec<Target>,
    /// Leave out the files that are the same for all systems: the web app and the npm package
    #[arg(long)]
    cli_only: bool,
}

/// A Rust target whose programs need no library that its system may lack.
#[derive(Debug, Clone, PartialEq)]
pub struct Target {
    triple: String,
    /// The processor and the system, as the name of the archive has them.
    name: String,
}

impl Target {
    /// Reads a target triple.
    pub fn parse(triple: &str) -> Result<Target, String> {
        let (processor, rest) = triple.split_once('-').unwrap_or_default();
        let system = match rest {
            "unknown-linux-musl" => "linux",
            "pc-windows-gnu" | "pc-windows-msvc" => "windows",
            "apple-darwin" => "macos",
            _ => {
                return Err(format!(
                    "{triple} is no release target. Use one such as x86_64-unknown-linux-musl, \
                     x86_64-pc-windows-gnu or aarch64-apple-darwin."
                ));
            }
        };
        Ok(Target { triple: triple.to_owned(), name: format!("{processor}-{system}") })
    }

    /// This system. On Linux it uses musl, because a program needs the glibc that it was built with.
    fn host() -> TaskResult<Target> {
        let triple = process::output(program("rustc").args(["--print", "host-tuple"]))
            .ok_or_else(|| Failure::new("rustc could not be started. Put it on the PATH."))?;
        Target::parse(&triple.replace("linux-gnu", "linux-musl")).map_err(Failure::new)
    }

    fn require_tools(&self) -> TaskResult {
        tools::require_target(&self.triple)?;
        tools::require_c_compiler(&self.triple)
    }

    /// Packs the built CLI with the licenses.
    fn write_archive(&self) -> TaskResult {
        let is_windows = self.triple.contains("-windows-");
        let program = if is_windows { "headroom.exe" } else { "headroom" };
        let built = bindings::target_folder().join(&self.triple).join(PROFILE).join(program);
        let mut files = licenses()?;
        files.insert(program.to_owned(), read(&built)?);
        let stem = format!("headroom-{TAG}-{}", self.name);
        if is_windows {
            write(&format!("{stem}.zip"), archive::zip(&files))
        } else {
            write(&format!("{stem}.tar.gz"), archive::tar_gz(&files, Some(program)))
        }
    }
}

/// The folder of this version's files.
pub fn folder() -> PathBuf {
    bindings::target_folder().join("assets").join(TAG)
}

/// Builds and writes the files that the options select.
pub fn run(options: &Options) -> TaskResult {
    let mut targets = options.target.clone();
    if targets.is_empty() {
        targets.push(Target::host()?);
    }
    // A missing tool is reported before the long build of the web app.
    targets.iter().try_for_each(Target::require_tools)?;
    dist::run()?;
    write_programs(&targets)?;
    if !options.cli_only {
        npm::run()?;
        write_web_files()?;
    }
    write_checksums()
}

/// Builds and packs the CLI for each target, with the site in `dist/`.
pub fn write_programs(targets: &[Target]) -> TaskResult {
    let mut build = cli::build_command(PROFILE);
    for target in targets {
        target.require_tools()?;
        build.args(["--target", &target.triple]);
    }
    // Either variable would replace the linker settings in `.cargo/config.toml`.
    build.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
    process::run(build.arg("--locked"))?;
    targets.iter().try_for_each(Target::write_archive)
}

/// Packs the site and the npm package, which must be built.
pub fn write_web_files() -> TaskResult {
    write(single_file::NAME, Ok(read(&dist::folder().join(single_file::NAME))?))?;
    let mut site = read_folder(&dist::folder(), "")?;
    site.extend(licenses()?);
    write(&format!("headroom-{TAG}-site.tar.gz"), archive::tar_gz(&site, None))?;
    // The name and the layout are those of `npm pack`.
    let package = read_folder(&npm::folder(), "package/")?;
    write(concat!("headroom-", env!("CARGO_PKG_VERSION"), ".tgz"), archive::tar_gz(&package, None))
}

/// Writes and prints the checksums of all files in the [`folder`].
pub fn write_checksums() -> TaskResult {
    let text = checksums(&read_folder(&folder(), "")?);
    print!("\nThe release files are in {}:\n{text}", folder().display());
    write(CHECKSUMS, Ok(text.into_bytes()))
}

/// The list that `sha256sum --check` reads.
fn checksums(files: &Files) -> String {
    let mut text = String::new();
    for (name, content) in files.iter().filter(|(name, _)| *name != CHECKSUMS) {
        text.extend(Sha256::digest(content).iter().map(|byte| format!("{byte:02x}")));
        text += &format!("  {name}\n");
    }
    text
}

fn licenses() -> TaskResult<Files> {
    LICENSES
        .into_iter()
        .map(|name| Ok((name.to_owned(), read(&crate::root().join(name))?)))
        .collect()
}

/// The files of a folder that has no subfolders, with `prefix` before each name.
fn read_folder(folder: &Path, prefix: &str) -> TaskResult<Files> {
    let mut files = Files::new();
    for entry in fs::read_dir(folder).map_err(Failure::for_path(folder))? {
        let entry = entry.map_err(Failure::for_path(folder))?;
        files.insert(format!("{prefix}{}", entry.file_name().display()), read(&entry.path())?);
    }
    Ok(files)
}

fn read(path: &Path) -> TaskResult<Vec<u8>> {
    fs::read(path).map_err(Failure::for_path(path))
}

/// Writes a release file, or reports why its content could not be made.
fn write(name: &str, content: io::Result<Vec<u8>>) -> TaskResult {
    let path = folder().join(name);
    let written = fs::create_dir_all(folder()).and_then(|()| fs::write(&path, content?));
    written.map_err(Failure::for_path(&path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_target_that_needs_glibc_is_refused() {
        let name = |triple| Target::parse(triple).map(|target| target.name);
        assert_eq!(name("x86_64-unknown-linux-musl").unwrap(), "x86_64-linux");
        assert_eq!(name("x86_64-pc-windows-gnu").unwrap(), "x86_64-windows");
        assert_eq!(name("aarch64-apple-darwin").unwrap(), "aarch64-macos");
        assert!(name("x86_64-unknown-linux-gnu").is_err() && name("linux").is_err());
        assert!(Target::host().is_ok());
    }

    #[test]
    fn checksums_leave_out_their_own_file() {
        let files = [("a.zip".into(), "abc".into()), (CHECKSUMS.into(), Vec::new())].into();
        assert_eq!(
            checksums(&files),
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a.zip\n"
        );
    }
}
