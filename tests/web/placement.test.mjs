// The Placement section: current and proposed placements, moves and their scripts.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';

import { launchBrowser, openPage, openView, partOf, servePage, settled, verdictOf } from './harness.mjs';
import { plain } from './js-plans.mjs';

const button = (scope, name) => scope.getByRole('button', { name, exact: true });

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
}

async function copyCommands(page) {
  await page.evaluate(() => {
    globalThis.copied = undefined;
    navigator.clipboard.writeText = async (text) => { globalThis.copied = text; };
  });
  await button(page, 'Copy commands').click();
  return (await page.waitForFunction(() => globalThis.copied)).jsonValue();
}

test('a plan without a current placement can export, adopt and undo the proposed one', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/placement' });
  const csv = await download(page, button(page, 'Download as CSV'));
  assert.equal(csv.name, 'example-120-virtual-servers-on-12-hosts-placement.csv');
  const lines = csv.text.trimEnd().split('\r\n');
  assert.equal(lines[0], '\ufeffVM,Host now,Host planned,Restarts on,Status now,Status planned');
  assert.equal(lines.length, 121);

  const vms = partOf(page, 'Host of each VM');
  await vms.getByRole('searchbox').fill('web07');
  await vms.getByText('1–1 of 1 found').waitFor();

  await button(page, 'Adopt this placement').click();
  await page.getByRole('heading', { name: 'No VM needs to move' }).waitFor();
  await partOf(page, 'Current placement').getByText('Any 1 of 12 hosts can fail.').waitFor();
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await partOf(page, 'Current placement').getByText('Not specified').waitFor();
  assert.deepEqual(problems, []);
});

test('an unsafe placement leads with the moves of the first fix, which are previewed and not applied', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  // v0 can restart only if the two small VMs share a host.
  const plan = plain([64, 64, 64], [[48, 0], [24, 1], [24, 2]]);
  const buffer = Buffer.from(JSON.stringify(plan));
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  await verdictOf(page).getByText('Not safe').waitFor();
  await settled(page);
  assert.equal(await page.locator('#fixes h3').first().innerText(), 'Move 1 VM');
  const [, vm, host] = /(v[12])\s+h[12] → (h[12])/.exec(await page.locator('#fixes').innerText());
  const title = `Move ${vm} to ${host}`;
  const fixScript = await copyCommands(page);

  await openView(page, 'growth');
  await page.locator('#headroom').getByText('Fix this first.').waitFor();
  assert.match(await page.locator('#headroom .hero').innerText(), /^None/);

  await openView(page, 'placement');
  await page.getByRole('heading', { name: title }).waitFor();
  const status = (card) => partOf(page, card).locator('.placement-status .inline').textContent();
  assert.equal(await status('Current placement'), 'TodayNot safe');
  assert.match(await status('Proposed placement'), /^After this change(Safe|Tight)$/);
  const first = partOf(page, 'Host of each VM').locator('tbody tr').first();
  assert.match(await first.innerText(), new RegExp(`^${vm}\\s+h[12]\\s+${host}`));

  const steps = page.getByRole('table', { name: 'Moves, in order' }).locator('tbody tr');
  assert.match(await steps.innerText(), new RegExp(`^1\\s+${vm}\\s+h[12]\\s+${host}\\s+\\d.*\\s+range `));
  assert.match(fixScript, new RegExp(`'${vm}'.*'${host}'`));
  assert.equal(await copyCommands(page), fixScript);

  await button(page, 'Preview this change').click();
  await page.locator('#view.is-preview').waitFor();
  await openView(page, 'placement');
  await page.getByRole('heading', { name: title }).waitFor();
  assert.equal(await status('Current placement'), 'TodayNot safe');
  assert.deepEqual(problems, []);
});

test('an even load is optional, and states its status', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/placement' });
  const buffer = Buffer.from(JSON.stringify(plain([64, 64, 64], [[8, 0], [8, 0], [8, 0], [8, 0], [8, 1]])));
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  await page.locator('.top .summary').getByText('5 VMs').waitFor();
  await openView(page, 'placement');
  await page.getByRole('heading', { name: 'No VM needs to move' }).waitFor();
  await button(page, 'Even load').click();
  const script = await download(page, button(page, 'Save its script'));
  assert.match(script.text, /Status before: Safe.*Status after: Safe/s);
  assert.deepEqual(problems, []);
});
