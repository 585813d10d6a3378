//! Checks for required tools. Each `require_…` function returns quickly if its tool is present, and
//! installs it where that is safe (rustup, Debian or Ubuntu packages as root, npm below
//! `tests/web`). Otherwise it reports what to install.

use std::path::{Path, PathBuf};

use crate::failure::{Failure, TaskResult};
use crate::process::{self, program};

/// The oldest supported Node.js. Debian 12 ships it, and Playwright supports it up to 1.61.
const MIN_NODE_MAJOR: u32 = 18;

/// On Windows, npm is a batch file, which is found only by its full name.
const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// Adds a target of the Rust compiler if it is missing.
pub fn require_target(target: &str) -> TaskResult {
    let sysroot =
        process::output(program("rustc").args(["--print", "sysroot"])).unwrap_or_default();
    if Path::new(&sysroot).join("lib/rustlib").join(target).join("lib").is_dir() {
        return Ok(());
    }
    process::run(program("rustup").args(["target", "add", target])).map_err(|failure| {
        Failure::new(format!(
            "the Rust target {target} is missing and could not be added: {failure} Install it \
             with rustup, or with your distribution's package of the Rust standard library for \
             it."
        ))
    })
}

/// Makes sure that Linux has the C compiler of a release target, which builds the allocator.
pub fn require_c_compiler(target: &str) -> TaskResult {
    let (compiler, package) = match target {
        _ if !cfg!(target_os = "linux") => return Ok(()),
        "x86_64-pc-windows-gnu" => ("x86_64-w64-mingw32-gcc", "gcc-mingw-w64-x86-64-win32"),
        _ if target.ends_with("-musl") => ("musl-gcc", "musl-tools"),
        _ => return Ok(()),
    };
    if find_program(&[compiler], &[]).is_some() {
        return Ok(());
    }
    install(&[package])
}

/// Adds a component of the Rust toolchain if its cargo command is missing.
pub fn require_component(component: &str, command: &str) -> TaskResult {
    if process::output(process::cargo().args([command, "--version"])).is_some() {
        return Ok(());
    }
    process::run(program("rustup").args(["component", "add", component])).map_err(|failure| {
        Failure::new(format!(
            "`cargo {command}` is missing and could not be added: {failure} Install {component}."
        ))
    })
}

/// Makes sure that a recent Node.js is on the PATH, and npm where it is needed.
pub fn require_node(with_npm: bool) -> TaskResult {
    let mut missing = Vec::new();
    if node_version().is_none() {
        missing.push("nodejs");
    }
    if with_npm && process::output(program(NPM).arg("--version")).is_none() {
        missing.push("npm");
    }
    install(&missing)?;
    match node_version() {
        Some(major) if major >= MIN_NODE_MAJOR => Ok(()),
        version => Err(Failure::new(format!(
            "Node.js {MIN_NODE_MAJOR} or newer is needed, found {}: install it from https://nodejs.org/ or with your \
             system's packages, and put `node` on the PATH.",
            version.map_or("none".to_owned(), |major| format!("version {major}"))
        ))),
    }
}

/// The path in `CHROMIUM`, or else that of Chromium or Chrome. Installs Chromium if neither is
/// found.
pub fn require_chromium() -> TaskResult<PathBuf> {
    if let Some(path) = std::env::var_os("CHROMIUM") {
        return Ok(path.into());
    }
    if let Some(path) = find_chromium() {
        return Ok(path);
    }
    install(&["chromium"])?;
    find_chromium().ok_or_else(|| {
        Failure::new(
            "no Chromium was found. Install Chromium or Chrome, or set `CHROMIUM` to its path.",
        )
    })
}

/// The path in `FIREFOX`, or else that of Firefox. Installs it if necessary.
pub fn require_firefox() -> TaskResult<PathBuf> {
    if let Some(path) = std::env::var_os("FIREFOX") {
        return Ok(path.into());
    }
    if let Some(path) = find_firefox() {
        return Ok(path);
    }
    // Debian packages only the ESR version, and Ubuntu only the regular one.
    install(&["firefox-esr"]).or_else(|_| install(&["firefox"]))?;
    find_firefox().ok_or_else(|| {
        Failure::new("no Firefox was found. Install it, or set `FIREFOX` to its path.")
    })
}

/// Runs `npm ci` in `tests/web`, unless the installed packages are at least as new as the lock
/// file.
pub fn require_npm_packages() -> TaskResult {
    let folder = crate::root().join("tests/web");
    let modified =
        |file: &str| std::fs::metadata(folder.join(file)).and_then(|file| file.modified());
    let installed = modified("node_modules/.package-lock.json");
    if installed.is_ok_and(|installed_at| {
        modified("package-lock.json").is_ok_and(|locked_at| locked_at <= installed_at)
    }) {
        return Ok(());
    }
    process::run(program(NPM).current_dir(folder).args(["ci", "--no-audit", "--no-fund"]))
}

/// The major version of the Node.js on the PATH.
pub fn node_version() -> Option<u32> {
    let version = process::output(program("node").arg("--version"))?;
    version.trim_start_matches('v').split('.').next()?.parse().ok()
}

fn find_chromium() -> Option<PathBuf> {
    const NAMES: [&str; 4] =
        ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];
    let mut fallbacks = ["Google Chrome", "Chromium"]
        .map(|name| format!("/Applications/{name}.app/Contents/MacOS/{name}"))
        .to_vec();
    fallbacks.extend(in_program_files("Google/Chrome/Application/chrome.exe"));
    find_program(&NAMES, &fallbacks)
}

fn find_firefox() -> Option<PathBuf> {
    let mut fallbacks = vec!["/Applications/Firefox.app/Contents/MacOS/firefox".to_owned()];
    fallbacks.extend(in_program_files("Mozilla Firefox/firefox.exe"));
    find_program(&["firefox-esr", "firefox"], &fallbacks)
}

/// The path of an installed program on Windows.
fn in_program_files(path: &str) -> Option<String> {
    Some(format!("{}/{path}", std::env::var("ProgramFiles").ok()?))
}

/// The first of `names` on the PATH, or else the first of the `fallbacks` that exists.
fn find_program(names: &[&str], fallbacks: &[String]) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut folders: Vec<PathBuf> = std::env::split_paths(&path).collect();
    folders.push("/usr/bin".into());
    let on_path = names.iter().flat_map(|name| folders.iter().map(move |folder| folder.join(name)));
    on_path.chain(fallbacks.iter().map(PathBuf::from)).find(|candidate| candidate.is_file())
}

/// Ensures that QEMU, `nasm` and `tc` are on the PATH.
pub fn require_qemu() -> TaskResult {
    let missing: Vec<&str> = [
        ("qemu-system-x86_64", "--version", "qemu-system-x86"),
        ("nasm", "-v", "nasm"),
        ("tc", "-V", "iproute2"),
    ]
    .into_iter()
    .filter(|(name, version_flag, _)| process::output(program(name).arg(version_flag)).is_none())
    .map(|(_, _, package)| package)
    .collect();
    install(&missing)
}

/// Installs packages with apt. Fails unless it runs as root on Debian or Ubuntu.
fn install(packages: &[&str]) -> TaskResult {
    if packages.is_empty() {
        return Ok(());
    }
    let as_root = process::output(program("id").arg("-u")).is_some_and(|user| user == "0");
    if !as_root || !Path::new("/etc/debian_version").exists() {
        let names = packages.join(", ");
        return Err(Failure::new(format!(
            "{names} not found: install with your system's packages, and try again."
        )));
    }
    let apt = || {
        let mut apt = program("apt-get");
        apt.env("DEBIAN_FRONTEND", "noninteractive");
        apt
    };
    // If the update fails, the cached package lists may still work.
    process::run(apt().args(["update", "--quiet"])).ok();
    process::run(
        apt().args(["install", "--quiet", "--yes", "--no-install-recommends"]).args(packages),
    )
}
