// Fetches and compiles the module beside the page, which is painted meanwhile. Nothing arrives if that fails: the page
// tries it itself then, and says why. Before that, it posts the number of bytes in each chunk.
const response = fetch(new URL('./headroom_bg.wasm', import.meta.url));
const counter = new WritableStream({ write: ({ length }) => postMessage(length) });
const counted = response.then((original) => original.clone().body.pipeTo(counter));
const [module] = await Promise.all([WebAssembly.compileStreaming(response), counted]).catch(() => [null]);
postMessage(module);
close();
