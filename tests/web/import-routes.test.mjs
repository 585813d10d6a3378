// A file has one reading in the web app and the CLI. `parity.test.mjs` compares the JavaScript module.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { buildCli, inventorySamples } from './cli.mjs';
import { isFull, launchBrowser, sample, servePage } from './harness.mjs';
import { compare, confirm, drop, links, paste, restart } from './import-routes.mjs';

let samples;
before(() => {
  buildCli();
  samples = inventorySamples();
});

const start = async (t) => [await (await launchBrowser(t)).newPage(), await servePage(t)];

test('tables with states, notes and types are saved as the CLI reads them', async (t) => {
  const [page, served] = await start(t);
  for (const text of samples.described) {
    for (const route of [drop, paste]) assert.equal(await compare(page, served, route, [text]), 1);
  }
  assert.ok(!(await page.evaluate(() => localStorage.getItem('headroom.columns.v1'))));
});

test('the samples of every importer are saved as the CLI reads them', async (t) => {
  const [page, served] = await start(t);
  const half = Number((BigInt(process.env.PROPTEST_RNG_SEED ?? 0) / 4n) % 2n);
  const sets = sample(samples.sets).filter((_, index) => isFull || index % 2 === half);
  let plans = 0;
  for (const [index, files] of sets.entries()) {
    const routes = files.length > 1 ? [drop] : [drop, paste].filter((_, turn) => isFull || turn === index % 2);
    for (const route of routes) plans += await compare(page, served, route, files);
  }
  assert.ok(plans > sets.length / 2, `${plans} plans`);
});

test('one changed column leaves the others alone, also in an update', async (t) => {
  const [page, served] = await start(t);
  const [text] = samples.described;
  const withRacks = (table) => table.replace('Wing', 'Rack');
  await restart(page, served);
  await drop(page, [text]);
  const dialog = page.getByRole('dialog');
  for (const name of ['Options', 'Mapping']) await dialog.locator('summary', { hasText: name }).first().click();
  await dialog.getByLabel(/^Wing/).selectOption('Fault domain');
  const saved = await confirm(page);
  assert.deepEqual(links(saved), links([withRacks(text)]));
  assert.match(await page.evaluate(() => localStorage.getItem('headroom.columns.v1')), /^column-\w+-4=fault-domain&$/);

  const later = text.replace('Connected,A', 'Maintenance,C').replace('web,15', 'web,17');
  await drop(page, [later]);
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByRole('button', { name: /^Update / }).click();
  const updated = await page.waitForFunction(() => globalThis.storedPlan().includes('"maintenance"') && globalThis.storedPlan());
  assert.deepEqual(links([await updated.jsonValue()]), links([...saved, withRacks(later)]));
});
