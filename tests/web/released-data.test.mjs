// Addresses and links of earlier releases open the same view and the same plan.
import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { chooseFromMenu, launchBrowser, loadCore, MERGED, openPage, ROUTES, repository, servePage, verdictOf, viewOf } from './harness.mjs';

const RELEASED = ['plan', 'hosts', 'failures', 'placement', 'migration', 'maintenance', 'outage', 'storage', 'growth',
  'readiness', 'rules', 'compare', 'clusters', 'short', 'report', 'present', 'overview', 'size', 'checks', 'calculator',
  'calibrate', 'moves', 'affinity', 'plan/vms', 'plan/storage', 'plan/network', 'plan/policy', 'plan/notes', 'preview',
  'start', 'new', 'preview/what-if'];

test('every released address opens its view, under its section and tab', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#failed=10' });
  await viewOf(page, 'overview').waitFor();
  for (const key of [...RELEASED, 'present/3']) {
    await page.evaluate((view) => { location.hash = `/${view}`; }, key);
    const [first] = key.split('/');
    const route = key in ROUTES ? key : (MERGED[first] ?? first);
    await viewOf(page, route).waitFor();
    if (ROUTES[route].length === 0) continue;
    const current = await page.locator('nav [aria-current=page]').allInnerTexts();
    assert.deepEqual(current.map((text) => text.split('\n')[0]), ROUTES[route]);
  }
  assert.deepEqual(problems, []);
});

test('a link of every version opens on the overview and saves as its whole plan', async (t) => {
  const folder = join(repository, 'tests/links');
  const [core, served, context] = [await loadCore(), await servePage(t), await launchBrowser(t)];
  const names = (await readdir(folder)).filter((name) => name.endsWith('.txt'));
  assert.deepEqual([...new Set(names.map((name) => name[1]))].sort(), ['1', '2', '3', '4', '5']);
  for (const name of names) {
    const link = (await readFile(join(folder, name), 'utf8')).trim();
    const { page, problems } = await openPage(context, served, { hash: `#${link}` });
    await viewOf(page, 'overview').waitFor();
    await verdictOf(page).waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), chooseFromMenu(page, 'Save as a file')]);
    const saved = JSON.parse(await readFile(await download.path(), 'utf8'));
    assert.deepEqual(saved, core.decodeLink(link), name);
    assert.deepEqual(problems, [], name);
    await page.close();
  }
});
