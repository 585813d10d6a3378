// Drives WebKitGTK through its WebDriver server. Playwright and Puppeteer cannot use a system's WebKit.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { installed } from './harness.mjs';

/** Whether Debian's `webkit2gtk-driver` and `xvfb` are installed. */
export const hasWebKit = ['WebKitWebDriver', 'xvfb-run'].every((name) => installed([name]));

// WebDriver reports no errors of a page, so the next script after one throws it.
const WATCH_ERRORS = `for (const type of ['error', 'unhandledrejection']) {
  addEventListener(type, (event) => { document.documentElement.dataset.error = event.message ?? event.reason; });
}`;
const THROW_ERROR = 'if (document.documentElement.dataset.error) throw new Error(document.documentElement.dataset.error);';

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** Opens a window under Xvfb, which closes with the test `t`. */
export async function launchWebKit(t) {
  const port = await freePort();
  const folder = await mkdtemp(join(tmpdir(), 'headroom-webkit-'));
  const options = { detached: true, stdio: 'ignore', env: { ...process.env, TMPDIR: folder } };
  const driver = spawn('xvfb-run', ['--auto-servernum', 'WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`], options);
  await once(driver, 'spawn');
  // The process group includes Xvfb and the browser.
  t.after(() => process.kill(-driver.pid));
  t.after(() => rm(folder, { recursive: true, maxRetries: 5 }));
  const request = async (path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, body && { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  for (let attempt = 0; attempt < 300 && !(await request('status').catch(() => false)); attempt += 1) await setTimeout(100);

  const { sessionId, capabilities } = await request('session', { capabilities: {} });
  t.diagnostic(`WebKitGTK ${capabilities.browserVersion}`);
  const command = (path, body) => request(`session/${sessionId}/${path}`, body);
  const chooseFile = async (selector, path) => {
    const [element] = Object.values(await command('element', { using: 'css selector', value: selector }));
    await command(`element/${element}/value`, { text: path });
  };
  const keystroke = (value) => ['keyDown', 'keyUp'].map((type) => ({ type, value }));
  return {
    goto: async (url) => {
      await command('url', { url });
      await command('execute/sync', { script: WATCH_ERRORS, args: [] });
    },
    evaluate: (script, ...args) => command('execute/sync', { script: `${THROW_ERROR} return (${script})(...arguments);`, args }),
    keyboard: { type: (text) => command('actions', { actions: [{ type: 'key', id: 'keyboard', actions: [...text].flatMap(keystroke) }] }) },
    chooseFile,
  };
}
