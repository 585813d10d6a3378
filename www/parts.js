// Loads a part of the page's module when a question first needs it. A part has no state of its own: it is code that
// joins the running instance, with its memory. `src/bin/page.rs` says where the module is cut.
const SHARED = new URL('./headroom_shared.wasm', import.meta.url);
const USUAL = new URL('./headroom_usual.wasm', import.meta.url);
const VIEWS = new URL('./headroom_views.wasm', import.meta.url);

// Milliseconds after which a part is given up. The next question asks for it again.
const PATIENCE = 30_000;

let running;

/** Names the exports of the instance that parts join. */
export function joinTo(exports) {
  running = exports;
}

async function compile(address) {
  const response = await fetch(address, { signal: AbortSignal.timeout(PATIENCE) });
  return WebAssembly.compile(await response.arrayBuffer());
}

const joining = new Map();

/** Joins a file once: a second time would overwrite what its code has stored meanwhile. */
function join(address) {
  if (!joining.has(address)) {
    const joined = compile(address).then((module) => WebAssembly.instantiate(module, { __wasm_split: running }));
    joining.set(address, joined);
    joined.catch(() => joining.delete(address));
  }
  return joining.get(address);
}

/** What the module calls for a part that consists of these files; it is called back with whether they are there. */
const loader = (...files) => async (callback, data) => {
  const areThere = await Promise.all(files.map(join)).then(() => true, () => false);
  running.__indirect_function_table.get(callback)(data, areThere);
};

export const __wasm_split_load_usual = loader(SHARED, USUAL);
export const __wasm_split_load_views = loader(SHARED, VIEWS);
