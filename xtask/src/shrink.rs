//! Shortens what a browser downloads of a module's import names. No instruction changes.

use std::collections::BTreeMap;

use wasmparser::{Parser, Payload};

use crate::bindings::Bindings;
use crate::failure::{Failure, TaskResult};

/// Replaces the hash that wasm-bindgen appends to each import with a number of the same length,
/// which compresses better.
pub fn shrink(bindings: &mut Bindings) -> TaskResult {
    const HASH_LENGTH: usize = 16;
    let names = import_names(&bindings.wasm)
        .map_err(|error| Failure::new(format!("the module cannot be read: {error}.")))?;
    let mut counts = BTreeMap::new();
    for name in &names {
        let Some((stem, hash)) = name.rsplit_once('_') else { continue };
        if !stem.starts_with("__wbg_") || hash.len() != HASH_LENGTH {
            continue;
        }
        let count = counts.entry(stem).and_modify(|count| *count += 1).or_insert(0);
        let numbered = format!("{stem}_{count:0HASH_LENGTH$}");
        for file in [&mut bindings.wasm, &mut bindings.javascript] {
            for start in Vec::from_iter(memchr::memmem::find_iter(file, name)) {
                file[start..start + name.len()].copy_from_slice(numbered.as_bytes());
            }
        }
    }
    Ok(())
}

fn import_names(wasm: &[u8]) -> wasmparser::Result<Vec<String>> {
    for payload in Parser::new(0).parse_all(wasm) {
        if let Payload::ImportSection(section) = payload? {
            return section.into_imports().map(|import| Ok(import?.name.to_owned())).collect();
        }
    }
    Ok(Vec::new())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A module that imports these functions, with a script that names them.
    fn importing(names: [&str; 3]) -> Bindings {
        let mut module = walrus::Module::default();
        let signature = module.types.add(&[], &[]);
        for name in names {
            module.add_import_func("script", name, signature);
        }
        Bindings {
            wasm: module.emit_wasm(),
            javascript: names.join(" ").into(),
            typescript: Vec::new(),
            lazy_parts: BTreeMap::new(),
        }
    }

    #[test]
    fn module_and_script_get_the_same_distinct_names() {
        let mut bindings =
            importing(["__wbg_new_9f3c01a7d2e45b68", "__wbg_new_51be7c90a3f2d846", "load"]);
        shrink(&mut bindings).unwrap();
        let expected = ["__wbg_new_0000000000000000", "__wbg_new_0000000000000001", "load"];
        assert_eq!(import_names(&bindings.wasm).unwrap(), expected);
        assert_eq!(bindings.javascript, expected.join(" ").as_bytes());
    }
}
