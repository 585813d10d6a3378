// The offline cache answers only for the app's own files. The worker's source runs on a site of two files.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { launchBrowser, repository } from './harness.mjs';

test('other pages in the folder of the site come from the server', async (t) => {
  const source = await readFile(join(repository, 'www/service-worker.js'), 'utf8');
  let edition = 'cached';
  const server = createServer(({ url }, response) => {
    const isWorker = url.endsWith('service-worker.js');
    response.writeHead(200, { 'Content-Type': isWorker ? 'text/javascript' : 'text/html', 'Cache-Control': 'no-store' });
    response.end(isWorker ? source.replace("'@files@'", "'./index.html', './icon.svg'") : `${edition} ${url}`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  const page = await (await launchBrowser(t, { serviceWorkers: 'allow' })).newPage();
  const visit = async (path) => {
    await page.goto(`http://127.0.0.1:${server.address().port}/tools/${path}`);
    return page.locator('body').innerText();
  };
  await visit('');
  await page.evaluate(() => navigator.serviceWorker.register('./service-worker.js'));
  await page.waitForFunction(() => navigator.serviceWorker.controller);

  edition = 'fresh';
  for (const path of ['', 'index.html', '?from=mail#/checks']) assert.equal(await visit(path), 'cached /tools/index.html');
  assert.equal(await visit('icon.svg'), 'cached /tools/icon.svg');
  for (const path of ['notes.html', 'headroom.html', 'help/', 'help/index.html']) assert.equal(await visit(path), `fresh /tools/${path}`);
});
