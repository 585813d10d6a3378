// Runs before anything is drawn: colours, whether the example that comes with the page is to be seen, and what is said
// when a part of the page does not arrive.
{
  const root = document.documentElement;
  // From now on this script says what is to be said; without it the document does.
  root.dataset.scripted = '';
  const kept = (key) => {
    try {
      return localStorage.getItem(key);
    } catch {
      return null; // A browser that keeps nothing has nothing to say.
    }
  };
  const theme = kept('headroom.theme');
  if (theme) root.dataset.theme = theme;
  // Whoever has a plan, opens a link or another view does not see the example first.
  if ((kept('headroom.last.v2') ?? kept('headroom.plan.v1')) !== null || location.hash.length > 1) root.dataset.opening = '';

  // The bar counts the bytes of the code for a first answer, as they are after decompression.
  let downloaded = 0;
  const advance = (bytes) => {
    downloaded += bytes;
    document.querySelector('#opening progress')?.setAttribute('value', downloaded);
  };
  globalThis.download = ({ body }) => body.pipeTo(new WritableStream({ write: ({ length }) => advance(length) })).catch(() => {});

  // A worker compiles the module beside the first paint; nothing where that fails. From a distant server its script
  // would cost a round trip before the module even sets out: then that is asked for at once, and `main.js` compiles it.
  const [{ requestStart, responseEnd } = {}] = performance.getEntriesByType('navigation');
  const isSingleFile = 'singleFile' in root.dataset;
  if (isSingleFile) {
    globalThis.compiled = null;
  } else if ((responseEnd || performance.now()) - requestStart > 150) {
    const link = Object.assign(document.createElement('link'), { rel: 'preload', as: 'fetch', crossOrigin: '', fetchPriority: 'low' });
    document.head.append(Object.assign(link, { href: './headroom_bg.wasm' }));
  } else {
    globalThis.compiled = new Promise((resolve) => {
      try {
        const loader = new Worker('./load.js', { type: 'module' });
        loader.onmessage = ({ data }) => (typeof data === 'number' ? advance(data) : resolve(data));
        loader.onerror = () => resolve(null);
      } catch {
        resolve(null);
      }
    });
  }

  // How long a slow connection may take before something is said, in milliseconds.
  const PATIENCE = 20_000;
  const say = (cause, action) => {
    const notice = document.getElementById('not-started');
    if (!notice || root.dataset.started !== undefined) return;
    notice.querySelector('p').textContent = `${cause} ${action}`;
    notice.dataset.said = '';
    notice.querySelector('button').hidden = false;
  };
  // After a deployment an old document asks for files that are gone, and a new one helps. Once a minute at most.
  const retry = () => {
    if (root.dataset.started !== undefined || Date.now() - (history.state?.retried ?? 0) < 60_000) return;
    history.replaceState({ retried: Date.now() }, '');
    location.reload();
  };
  const fail = (cause) => {
    if (isSingleFile) return say(cause, 'Use a current version of Edge, Chrome or Firefox.');
    if (location.protocol === 'file:') return;
    say(cause, 'Please try again. Your plan is still saved in this browser.');
    setTimeout(retry, 3_000);
  };
  globalThis.failed = (problem) => fail(`Headroom could not be started (${problem}).`);
  addEventListener('error', ({ target }) => {
    const address = target.src ?? target.href;
    if (address) fail(`A part of Headroom could not be loaded (${address.split('/').pop()}).`);
  }, true);
  // The app may have taken the place of the button before anything here comes to it.
  addEventListener('click', ({ target }) => {
    if (target.id === 'start-again') location.reload();
  });
  addEventListener('DOMContentLoaded', () => {
    if (location.protocol === 'file:' && !isSingleFile) {
      say('This page needs a web server.', 'Without one, open headroom.html, which has the whole app in one file.');
    }
  });
  setTimeout(say, PATIENCE, 'Headroom is still loading.', 'Wait a little longer, or try again.');
}
