// A thread of the page: it gets the module that the page has compiled, and answers questions about plans with it.
// A question is [number, bytes, plan]; the answer is [number, true, bytes]. While it is worked out there may be
// [number, false, what is known so far].
import { answer, initSync } from './headroom.js';
import { joinTo } from './parts.js';

addEventListener('message', async ({ data }) => {
  if (data instanceof WebAssembly.Module) {
    joinTo(initSync({ module: data }));
    postMessage([0, true]);
    return;
  }
  const [number, question, plan] = data;
  const tell = (part) => postMessage([number, false, part]);
  postMessage([number, true, await answer(question, plan, tell)]);
});
// What fails must reach the page as an error.
addEventListener('unhandledrejection', ({ reason }) => { throw reason; });
