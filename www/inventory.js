// A thread of the page that reads inventories, with a module of its own. A question is [number, bytes, plan, files];
// it is answered as in `worker.js`.
import init, { addFile, answer } from './headroom_inventory.js';

// A file longer than this is refused, and need not be read whole.
const MOST_BYTES = 33 << 20;

const ready = init().then(() => postMessage([0, true]));

addEventListener('message', async ({ data: [number, question, plan, files] }) => {
  await ready;
  for (const file of files ?? []) {
    if (typeof file === 'string') addFile('', new TextEncoder().encode(file).subarray(0, MOST_BYTES));
    // The single file's loader has read the content already.
    else addFile(file.name, new Uint8Array(file.content ?? (await file.slice(0, MOST_BYTES).arrayBuffer())));
  }
  const tell = (part) => postMessage([number, false, part]);
  postMessage([number, true, answer(question, plan, tell)]);
});
// What fails must reach the page as an error.
addEventListener('unhandledrejection', ({ reason }) => { throw reason; });
