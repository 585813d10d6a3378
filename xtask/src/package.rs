//! Checks that the CLI can be packaged, and installed from its packages outside the checkout.

use std::path::Path;

use crate::bindings;
use crate::failure::{Failure, TaskResult};
use crate::process::{self, cargo, program};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The CLI and the workspace crates that it depends on.
const PACKAGES: [&str; 12] = [
    "headroom-model",
    "headroom-document",
    "headroom-import",
    "headroom-solver",
    "headroom-migration",
    "headroom-assess",
    "headroom-analysis",
    "headroom-text",
    "headroom-output",
    "headroom-workbook",
    "headroom",
    "headroom-cli",
];

/// Packages the crates.
pub fn create() -> TaskResult {
    let mut package = cargo();
    package.args(["package", "--quiet", "--no-verify", "--allow-dirty"]);
    process::run(package.args(PACKAGES.iter().flat_map(|name| ["--package", name])))
}

/// Installs the CLI from the archives of [`create`], and has it assess an example.
pub fn install() -> TaskResult {
    let folder = std::env::temp_dir().join(format!("headroom-packages-{}", std::process::id()));
    std::fs::create_dir_all(&folder).map_err(Failure::for_path(&folder))?;
    let outcome = install_and_run(&folder);
    std::fs::remove_dir_all(&folder).map_err(Failure::for_path(&folder))?;
    outcome
}

fn install_and_run(folder: &Path) -> TaskResult {
    let mut install = cargo();
    install.current_dir(folder);
    install.args(["install", "--quiet", "--debug", "--root", "."]);
    install.args(["--path", &format!("headroom-cli-{VERSION}")]);
    install.args(["--config", "profile.dev.debug=false"]);
    for name in PACKAGES {
        let archive = bindings::target_folder().join(format!("package/{name}-{VERSION}.crate"));
        process::run(program("tar").current_dir(folder).arg("-xzf").arg(archive))?;
        if name != "headroom-cli" {
            // The unpacked archive stands in for the published crate.
            let patch = format!("patch.crates-io.{name}.path='{name}-{VERSION}'");
            install.args(["--config", &patch]);
        }
    }
    process::run(&mut install)?;
    let example = crate::root().join("examples/plans/120-servers-on-12-hosts.json");
    let mut headroom = program(folder.join("bin/headroom"));
    headroom.current_dir(folder);
    process::run(headroom.args(["assess", "--require", "1"]).arg(example))
}
