//! Empty. Cargo applies the features of build dependencies only to a package with a build script.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
}
