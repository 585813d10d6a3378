// Starts the app with the module that `load.js` has compiled, once for the page and for its workers.
import init, { answer, startPage } from './headroom.js';
import { joinTo, prefetch } from './parts.js';

async function compile(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${response.status} for ${address.pathname}`);
  globalThis.download(response.clone());
  // Some hosts do not know the type of such files.
  return response.headers.get('content-type')?.startsWith('application/wasm')
    ? WebAssembly.compileStreaming(response)
    : WebAssembly.compile(await response.arrayBuffer());
}

// Further downloads must not compete with the first paint.
const painted = new Promise((resolve) => new PerformanceObserver(resolve).observe({ type: 'paint', buffered: true }));

let prefetched;
try {
  const module = (await globalThis.compiled) ?? (await compile(new URL('./headroom_bg.wasm', import.meta.url)));
  // Chromium refuses to instantiate more than 8 MB synchronously on this thread, and a development build is larger.
  joinTo(await init({ module_or_path: module }));
  prefetched = painted.then(prefetch);
  // What somebody does meanwhile does not wait for both steps.
  await new Promise((go) => setTimeout(go));
  const scripts = [new URL('./worker.js', import.meta.url), new URL('./inventory.js', import.meta.url)];
  startPage(module, (isForFiles) => new Worker(scripts[Number(isForFiles)], { type: 'module' }), answer);
} catch (problem) {
  globalThis.failed?.(problem);
  throw problem;
}

// The page works without a connection after the first visit. A new version is offered, never forced on anybody.
const keep = async () => {
  const registration = await navigator.serviceWorker.register('./service-worker.js');
  const offer = () => {
    if (registration.waiting && navigator.serviceWorker.controller) dispatchEvent(new Event('new-version'));
  };
  addEventListener('take-version', () => {
    navigator.serviceWorker.addEventListener('controllerchange', () => location.reload());
    registration.waiting?.postMessage('take over');
  });
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', offer);
  });
  offer();
};
// Browsers refuse this in private windows and without TLS: then the page needs its connection.
if ('serviceWorker' in navigator && !('singleFile' in document.documentElement.dataset)) setTimeout(() => prefetched.then(keep).catch(() => {}), 3_000);
