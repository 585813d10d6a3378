//! Rearranges the web app's WebAssembly so that it compresses about 2% better. No instruction changes.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

use crate::bindings::Bindings;
use crate::failure::{Failure, TaskResult};

/// Shrinks a module with all its parts.
pub fn shrink(bindings: &mut Bindings) -> TaskResult {
    let to_failure = |error| Failure::new(format!("the module cannot be rearranged: {error}."));
    number_imports(bindings).map_err(to_failure)?;
    let parts = bindings.lazy_parts.iter_mut().filter(|(name, _)| name.ends_with(".wasm"));
    for wasm in parts.map(|(_, wasm)| wasm).chain([&mut bindings.wasm]) {
        *wasm = with_similar_functions_together(wasm).map_err(to_failure)?;
    }
    Ok(())
}

/// The names of the imported functions, and the code of the others.
fn functions(wasm: &[u8]) -> Result<(Vec<&str>, Vec<&[u8]>), Error> {
    let (mut imported, mut bodies) = (Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    let import = import?;
                    imported.extend(matches!(import.ty, TypeRef::Func(_)).then_some(import.name));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    Ok((imported, bodies))
}

/// Replaces the hash that wasm-bindgen appends to each import with a number of the same length.
fn number_imports(bindings: &mut Bindings) -> Result<(), Error> {
    const HASH_LENGTH: usize = 16;
    let names = Vec::from_iter(functions(&bindings.wasm)?.0.into_iter().map(str::to_owned));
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

fn with_similar_functions_together(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    let (imported, bodies) = functions(wasm)?;
    let order = similar_order(&bodies);
    let mut new_indices = Vec::from_iter(0..(imported.len() + bodies.len()) as u32);
    for (position, old) in order.iter().enumerate() {
        new_indices[imported.len() + old] = (imported.len() + position) as u32;
    }
    let mut module = Module::new();
    Reordering { order, new_indices }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

/// Follows each function with the one that shares most rare byte sequences, or else with the next in byte order.
fn similar_order(bodies: &[&[u8]]) -> Vec<usize> {
    /// A sequence that more functions have is cheap anywhere.
    const MAX_USERS: usize = 60;
    let mut uses: Vec<(u64, usize)> = Vec::new();
    for (function, body) in bodies.iter().enumerate() {
        uses.extend(body.array_windows().map(|bytes| (u64::from_le_bytes(*bytes), function)));
    }
    uses.sort_unstable();
    uses.dedup();
    let mut shared = vec![Vec::new(); bodies.len()];
    for users in uses.chunk_by(|a, b| a.0 == b.0) {
        if (2..MAX_USERS).contains(&users.len()) {
            users.iter().for_each(|(_, function)| shared[*function].push(users));
        }
    }
    let mut waiting = BTreeSet::from_iter(bodies.iter().copied().zip(0..));
    let (mut order, mut is_placed) = (Vec::new(), vec![false; bodies.len()]);
    let mut next = waiting.first().map(|(_, function)| *function);
    while let Some(function) = next {
        waiting.remove(&(bodies[function], function));
        order.push(function);
        is_placed[function] = true;
        let others = shared[function].iter().copied().flatten().map(|(_, other)| *other);
        let mut others = Vec::from_iter(others.filter(|other| !is_placed[*other]));
        others.sort_unstable();
        let most_similar = others.chunk_by(|a, b| a == b).min_by_key(|run| Reverse(run.len()));
        next = most_similar.map(|run| run[0]).or(waiting.first().map(|(_, other)| *other));
    }
    order
}

/// Writes the functions of a module in another order.
struct Reordering {
    /// The old position of each function that is not imported.
    order: Vec<usize>,
    new_indices: Vec<u32>,
}

impl Reencode for Reordering {
    type Error = Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.new_indices[index as usize])
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types: Vec<u32> = section.into_iter().collect::<Result<_, _>>()?;
        for old in &self.order {
            functions.function(types[*old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies: Vec<_> = section.into_iter().collect::<Result<_, _>>()?;
        for old in self.order.clone() {
            self.parse_function_body(code, bodies[old].clone())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similar_functions_become_neighbors() {
        let bodies: [&[u8]; 4] =
            [b"a: drop a vector", b"b: hash a text", b"c: drop a vector", b"d"];
        assert_eq!(similar_order(&bodies), [0, 2, 1, 3]);
    }
}
