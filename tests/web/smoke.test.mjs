// Does the built page start, quietly, and keep to itself?
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { dist, isOptimized, launchBrowser, openField, openPage, openView, OPTIMIZED_ONLY, servePage, settled, viewOf } from './harness.mjs';

test('the page starts below any path without an error and without a request elsewhere', async (t) => {
  const served = await servePage(t, { below: '/some/where/' });
  const { page, problems } = await openPage(await launchBrowser(t), served);
  assert.match(await page.title(), /Headroom/);
  assert.notEqual((await page.locator('h1').first().innerText()).trim(), '');
  await page.waitForLoadState('networkidle');
  assert.deepEqual(problems, []);
  assert.ok(served.requests.every((path) => path.startsWith('/some/where/')), served.requests.join(' '));
});

test('the content-security policy allows nothing but the files of the page', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t));
  const policy = await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute('content');
  const hashOf = async (selector) => `'sha256-${createHash('sha256').update(await page.locator(selector).textContent()).digest('base64')}'`;
  assert.deepEqual(policy.split(';').map((rule) => rule.trim()).sort(), [
    "base-uri 'none'",
    "connect-src 'self'",
    "default-src 'none'",
    "form-action 'none'",
    "img-src 'self' data: blob:",
    "manifest-src 'self'",
    `script-src 'self' 'wasm-unsafe-eval' ${await hashOf('script:not([src])')}`,
    `style-src 'self' ${await hashOf('style')}`,
    "worker-src 'self'",
  ]);
  const refused = await page.evaluate(() => fetch('https://example.org/').then(() => false, () => true));
  assert.ok(refused, 'a request to another site must be refused');
});

test('nothing is written inline but the first script and the style, and nothing is referred to by an absolute address', async () => {
  const html = await readFile(join(dist, 'index.html'), 'utf8');
  assert.deepEqual(html.match(/<style|\sstyle=|\son\w+=|<script(?![^>]*\ssrc=)/gi), ['<script', '<style']);
  for (const [, address] of html.matchAll(/\s(?:src|href)="([^"]*)"/g)) {
    assert.match(address, /^(\.\/[\w.-]+|#\/\w*|#[\w-]+|#example&amp;\/[\w/]*)$/);
  }
});

test('a browser that cannot start the app says so', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t, { expectsErrors: true });
  await context.route('**/*.wasm', (route) => route.abort());
  const page = await context.newPage();
  await page.goto(served.url);
  await page.getByRole('alert').getByText(/could not be (started|loaded).*try again/s).waitFor();
  // The prerendered start page is there all the same.
  if (isOptimized) await page.getByText('Check my cluster').first().waitFor();
});

test('a script that is missing is asked for once more', async (t) => {
  const served = await servePage(t);
  served.refused = /^main-/;
  const page = await (await launchBrowser(t)).newPage();
  await page.goto(served.url);
  await page.getByRole('alert').getByText(/could not be loaded \(main-/).waitFor();
  served.refused = null;
  await page.locator('html[data-started]').waitFor();
});

test('opened from a file, the page says what to do', async (t) => {
  const page = await (await launchBrowser(t)).newPage();
  await page.goto(pathToFileURL(join(dist, 'index.html')).href);
  await page.waitForTimeout(1_000);
  assert.match(await page.getByRole('alert').first().innerText(), /needs a web server.*open headroom\.html/s);
});

test('a part of the module that does not arrive is told of where it is missed, and asked for again', OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  served.refused = /^headroom_(views|usual)/;
  const { page } = await openPage(await launchBrowser(t), served);
  const failure = 'This could not be loaded or calculated.';
  await page.locator('.view-error').getByText(failure).waitFor();
  await openView(page, 'maintenance');
  await page.locator('.view-error').getByText(failure).waitFor();
  // Plans are saved without these parts.
  await (await openField(page, 'plan-name')).fill('Without parts');
  await page.waitForFunction(() => storedPlan()?.includes('Without parts'));
  await page.locator('.view-error').waitFor();
  served.refused = null;
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('.top-status:not(.stale, .pending)').waitFor();
  await openView(page, 'maintenance');
  await page.getByRole('application', { name: /^Maintenance timeline/ }).waitFor({ timeout: 30_000 });
});

test('the start page is painted before any module has arrived, and nothing moves when the app takes over', OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t, { viewport: { width: 1440, height: 900 } });
  let release;
  const released = new Promise((done) => { release = done; });
  await context.route('**/*.wasm', async (route) => {
    await released;
    await route.continue();
  });
  const page = await context.newPage();
  await page.addInitScript(() => {
    globalThis.shifts = [];
    new PerformanceObserver((list) => { for (const { value, sources } of list.getEntries()) shifts.push([value, sources.map(({ node }) => node?.outerHTML?.slice(0, 99))]); })
      .observe({ type: 'layout-shift', buffered: true });
  });
  await page.goto(served.url);
  const task = page.locator('main').getByText('Check my cluster').first();
  await task.waitFor();
  const before = await task.boundingBox();
  release();
  await page.waitForFunction(() => document.documentElement.dataset.started !== undefined);
  assert.deepEqual(await task.boundingBox(), before);
  await page.waitForTimeout(500);
  assert.deepEqual(await page.evaluate(() => shifts), []);
});

test('after the first visit the page opens without a connection, and a new version is offered', OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t, { serviceWorkers: 'allow' });
  const { page } = await openPage(context, served);
  await page.waitForFunction(() => navigator.serviceWorker.ready.then(({ active }) => active?.state === 'activated'), null, { timeout: 20_000 });
  await page.reload();
  await context.setOffline(true);
  await page.reload();
  await page.waitForFunction(() => document.documentElement.dataset.started !== undefined);
  await (await openField(page, 'plan-name')).fill('Without a connection');
  await page.waitForFunction(() => storedPlan()?.includes('Without a connection'));
  await openView(page, 'maintenance');
  await page.getByRole('application', { name: /^Maintenance timeline/ }).waitFor({ timeout: 30_000 });
  await page.evaluate(() => dispatchEvent(new Event('new-version')));
  await page.getByText('A new version of Headroom is available.').waitFor();
});

test('the top bar stops showing the earlier status while a calculation is slow', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/plan' });
  await settled(page);
  const cover = () => page.locator('.top-status').evaluate((status) => getComputedStyle(status, '::before').content);
  assert.equal(await cover(), 'none');
  await page.evaluate(() => { Worker.prototype.postMessage = () => {}; });
  await page.getByLabel('Plan name').fill('Branch office');
  await page.waitForFunction(() => {
    const status = document.querySelector('.top-status.pending');
    return status && getComputedStyle(status, '::before').visibility === 'visible';
  });
  assert.equal(await cover(), '"Calculating…"');
});
