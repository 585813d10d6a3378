//! Writes the ordinary plans of the benchmark to a folder: `ordinary FOLDER SEED`.

use std::error::Error;
use std::path::Path;

use headroom_document::document;
use test_support::ordinary::benchmark_plans;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [folder, seed] = &arguments[..] else {
        return Err("usage: ordinary FOLDER SEED".into());
    };
    std::fs::create_dir_all(folder)?;
    for (name, plan) in benchmark_plans(seed.parse()?) {
        std::fs::write(Path::new(folder).join(name + ".json"), document::encode(&plan))?;
    }
    Ok(())
}
