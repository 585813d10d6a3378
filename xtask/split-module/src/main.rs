//! Splits a WebAssembly module that was linked with relocations. `cargo xtask dist` runs it.

use std::error::Error;
use std::path::PathBuf;

use clap::Parser;
use wasm_split_cli_support::{Options, transform};

#[derive(Parser)]
struct Arguments {
    module: PathBuf,
    /// The folder for the lazy parts
    folder: PathBuf,
    main_part: PathBuf,
    /// The script that the main part imports to load the others
    loader: String,
    /// The JSON file for the paths of the lazy parts, and the parts that each split point needs
    index: PathBuf,
}

fn main() -> Result<(), Box<dyn Error>> {
    let arguments = Arguments::parse();
    let input = std::fs::read(&arguments.module)?;
    let mut options = Options::new(&input);
    options.output_dir = &arguments.folder;
    options.main_out_path = &arguments.main_part;
    options.link_name = &arguments.loader;
    let output = transform(options)?;
    let index = serde_json::to_vec(&(output.split_modules, output.prefetch_map))?;
    Ok(std::fs::write(&arguments.index, index)?)
}
