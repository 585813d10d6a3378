// Loads a part of the page's module when a question first needs it. A part has no state of its own: it is code that
// joins the running instance, with its memory. `src/bin/page.rs` says where the module is cut.

// The files of each part, which the build inserts. Code that several parts need has a file of its own.
const FILES = '@parts@';

// Milliseconds after which a part is given up. The next question asks for it again.
const PATIENCE = 90_000;

let running;

/** Names the exports of the instance that parts join. */
export function joinTo(exports) {
  running = exports;
}

async function compile(address) {
  const response = await fetch(new URL(address, import.meta.url), { signal: AbortSignal.timeout(PATIENCE) });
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

export const __wasm_split_load_ui = loader(...FILES.ui);
export const __wasm_split_load_usual = loader(...FILES.usual);
export const __wasm_split_load_views = loader(...FILES.views);

/** Downloads the code for the first answers while the user types, and then the other views. */
export async function prefetch() {
  await Promise.allSettled(FILES.usual.map(async (file) => globalThis.download(await fetch(new URL(file, import.meta.url)))));
  await Promise.allSettled(FILES.ui.map(join));
}
