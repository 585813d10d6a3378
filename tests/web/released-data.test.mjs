// Addresses, links and browser storage of earlier releases open the same view and the same plans.
import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { chooseFromMenu, launchBrowser, loadCore, MERGED, openPage, ROUTES, repository, servePage, verdictOf, viewOf } from './harness.mjs';

const RELEASED = ['plan', 'hosts', 'failures', 'placement', 'migration', 'maintenance', 'outage', 'storage', 'growth',
  'readiness', 'rules', 'compare', 'clusters', 'short', 'report', 'present', 'overview', 'size', 'checks', 'calculator',
  'calibrate', 'moves', 'affinity', 'plan/vms', 'plan/storage', 'plan/network', 'plan/policy', 'plan/notes', 'preview',
  'start', 'new', 'preview/what-if', 'down', 'add', 'clusters/report'];

const sample = (name) => readFile(join(repository, 'tests/links/web-app', name), 'utf8');

async function download(page, click) {
  const [file] = await Promise.all([page.waitForEvent('download'), click()]);
  return JSON.parse(await readFile(await file.path(), 'utf8'));
}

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
  assert.deepEqual([...new Set(names.map((name) => name[1]))].sort(), ['1', '2', '3', '4', '5', '6', '7', '8', '9', 'A', 'B']);
  for (const name of names) {
    const link = (await readFile(join(folder, name), 'utf8')).trim();
    const { page, problems } = await openPage(context, served, { hash: `#${link}` });
    await viewOf(page, 'overview').waitFor();
    await verdictOf(page).waitFor();
    const saved = await download(page, () => chooseFromMenu(page, 'Save as a file'));
    assert.deepEqual(saved, core.decodeLink(link), name);
    assert.deepEqual(problems, [], name);
    await page.close();
  }
});

test('browser storage 2 and fleet link 1 open whole', async (t) => {
  const [storage, fleet] = [JSON.parse(await sample('storage-2.json')), JSON.parse(await sample('fleet.json'))];
  const served = await servePage(t);
  const assertFleet = async ({ page, problems }, expected) => {
    assert.deepEqual(await download(page, () => page.getByRole('button', { name: 'Save all clusters' }).click()), expected);
    assert.deepEqual(problems, []);
  };
  const linked = await openPage(await launchBrowser(t), served, { hash: `#${(await sample('fleet-link-1.txt')).trim()}` });
  // A link contains neither the file name nor the text of import warnings.
  await assertFleet(linked, { ...fleet, source: 'a link', clusters: [{}, { edited: true }] });

  const context = await launchBrowser(t);
  await context.addInitScript((entries) => location.protocol === 'http:' && Object.assign(localStorage, entries), storage);
  const { page, problems } = await openPage(context, served, { hash: '' });
  const [id] = storage['headroom.last.v2'].split(' ');
  await page.locator('.menu > summary').getByText('Büro').waitFor();
  assert.deepEqual(await download(page, () => chooseFromMenu(page, 'Save as a file')), JSON.parse(storage[`headroom.plan.v2.${id}`]));

  await chooseFromMenu(page, 'Plans in this browser…');
  await page.getByText('2 earlier versions').click();
  const newestFirst = Object.keys(storage).filter((key) => key.startsWith(`headroom.version.v2.${id}.`)).reverse();
  for (const [index, key] of newestFirst.entries()) {
    const save = page.locator('.earlier').getByRole('button', { name: 'Save: Büro' }).nth(index);
    assert.deepEqual(await download(page, () => save.click()), JSON.parse(storage[key]));
  }
  await page.getByRole('button', { name: 'Open: Clusters from “North.csv”' }).click();
  await assertFleet({ page, problems }, fleet);
});

test('browser storage 3 and a typed address with dragged VMs open whole, and only the proposal needs storage 4', async (t) => {
  const storage = JSON.parse(await sample('storage-3.json'));
  const plans = Object.keys(storage).filter((key) => key.startsWith('headroom.plan.'));
  const [typed, last] = plans.map((key) => JSON.parse(storage[key]));
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  await context.addInitScript((entries) => location.protocol === 'http:' && Object.assign(localStorage, entries), storage);
  const { page, problems } = await openPage(context, served, { hash: '' });
  const openPlan = () => download(page, () => chooseFromMenu(page, 'Save as a file'));
  assert.deepEqual(await openPlan(), last);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByText('Hosts and VMs are numbered').waitFor();
  await page.keyboard.press('Escape');
  assert.deepEqual(await page.evaluate(() => ({ ...localStorage })), storage);

  await page.goto(`${served.url}#${(await sample('typed-address.txt')).trim()}`);
  await page.locator('#board-bar-1[aria-label="host02: 5 × 12 GiB"]').waitFor();
  assert.deepEqual(await openPlan(), typed);
  await page.waitForFunction((key) => key in localStorage, plans[0].replace('plan.v2', 'proposal.v4'));
  for (const key of plans) assert.equal(await page.evaluate((key) => localStorage[key], key), storage[key]);
  assert.deepEqual(problems, []);
});

test('browser storage 4 opens with its dragged VMs', async (t) => {
  const storage = JSON.parse(await sample('storage-4.json'));
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  await context.addInitScript((entries) => location.protocol === 'http:' && Object.assign(localStorage, entries), storage);
  const { page, problems } = await openPage(context, served, { hash: '#/placement' });
  await page.locator('#board-bar-1[aria-label="host02: 5 × 12 GiB"]').waitFor();
  assert.deepEqual(await page.evaluate(() => ({ ...localStorage })), storage);
  assert.deepEqual(problems, []);
});

test('browser storage 5 opens whole, with the decisions of its client report', async (t) => {
  const storage = JSON.parse(await sample('storage-5.json'));
  const [planId, fleetId] = storage['headroom.last.v2'].split(' ');
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  await context.addInitScript((entries) => location.protocol === 'http:' && Object.assign(localStorage, entries), storage);
  const { page, problems } = await openPage(context, served, { hash: '' });
  assert.deepEqual(await download(page, () => chooseFromMenu(page, 'Save as a file')), JSON.parse(storage[`headroom.plan.v2.${planId}`]));

  await page.getByRole('link', { name: 'All clusters' }).first().click();
  const report = JSON.parse(storage[`headroom.report.v2.${fleetId}`]);
  const saved = await download(page, () => page.getByRole('button', { name: 'Save all clusters' }).click());
  // The choices and the notes move into the plans.
  const stored = JSON.parse(storage[`headroom.fleet.v2.${fleetId}`]);
  const decided = (text) => {
    const { version, ...plan } = JSON.parse(text);
    const [title, note] = ['choice', 'note'].map((kind) => Object.fromEntries(report)[`${kind}:${plan.name}`]);
    return JSON.parse(JSON.stringify({ ...(title || note ? { decision: { title, note } } : {}), ...plan }));
  };
  const withoutVersion = (text) => Object.fromEntries(Object.entries(JSON.parse(text)).filter(([key]) => key !== 'version'));
  assert.deepEqual(
    { ...saved, plans: saved.plans.map(withoutVersion) },
    { ...stored, plans: stored.plans.map(decided), report: report.filter(([key]) => !/^(choice|note):/.test(key)) },
  );
  await page.getByRole('button', { name: 'Client report', exact: true }).click();
  await page.locator('.shopping-list tfoot').getByText('9,500').waitFor();
  await page.locator('.client-report td').getByText(/^Decision: Buy 1 host of 128 GiB and 16 cores\..*Note: Order by May/).waitFor();
  assert.deepEqual(problems, []);
});
