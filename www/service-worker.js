// Keeps the page in the browser, so that it opens without a connection. The build puts the names of all files here, and
// a version that changes with any of them.
const VERSION = 'headroom-@version@';
const FILES = ['@files@'];

addEventListener('install', (event) => {
  event.waitUntil(caches.open(VERSION).then((cache) => cache.addAll(FILES)));
});

// Another version is used when the page has asked for it, or was closed everywhere.
addEventListener('message', ({ data }) => {
  if (data === 'take over') skipWaiting();
});

addEventListener('activate', (event) => {
  const discard = async () => {
    const names = await caches.keys();
    await Promise.all(names.filter((name) => name.startsWith('headroom-') && name !== VERSION).map((name) => caches.delete(name)));
    await clients.claim();
  };
  event.waitUntil(discard());
});

addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  const isRequested = (file) => new URL(file, location.href).pathname === pathname;
  const name = isRequested('./') ? './index.html' : FILES.find(isRequested);
  // Everything else in this folder, such as the single file or another page, comes from the server.
  if (request.method !== 'GET' || origin !== location.origin || !name) return;
  const answer = async () => {
    const cache = await caches.open(VERSION);
    return (await cache.match(name)) ?? fetch(request);
  };
  event.respondWith(answer());
});
