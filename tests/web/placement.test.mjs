// The Placement section: current and proposed placements, moves and their scripts.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';

import { accessibilityProblems, copyCommands, FULL_ONLY, launchBrowser, openAdvice, openPage, openView, partOf, servePage, settled, verdictOf } from './harness.mjs';
import { plain } from './js-plans.mjs';

const button = (scope, name) => scope.getByRole('button', { name, exact: true });

const statuses = (page) => page.locator('.placement-status');

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
}

test('a plan without a current placement can export, adopt and undo the proposed one', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/placement' });
  const csv = await download(page, button(page, 'Download as CSV'));
  assert.equal(csv.name, 'example-120-virtual-servers-on-12-hosts-placement.csv');
  const lines = csv.text.trimEnd().split('\r\n');
  assert.equal(lines[0], '\ufeffVM,Host now,Host planned,Restarts on,Status now,Status planned,Move');
  assert.equal(lines.length, 121);

  const vms = partOf(page, 'VMs on each host');
  await vms.getByText('All VMs by name').click();
  await vms.getByRole('searchbox').fill('web07');
  await vms.getByText('1–1 of 1 found').waitFor();

  await button(page, 'Use this placement').click();
  await page.getByRole('heading', { name: 'No VM needs to move' }).waitFor();
  await statuses(page).getByText('Today Safe').waitFor();
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await statuses(page).getByText('Even spread Safe').waitFor();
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
  assert.match(await page.locator('.choice-box tbody th').first().innerText(), /^1\. Move \S+\sfrom \S+\sto \S+/);
  await openAdvice(page);
  const [, vm, host] = /(v[12])\s+h[12] → (h[12])/.exec(await page.locator('#fixes').innerText());
  const title = `Move ${vm} to ${host}`;
  const fixScript = await copyCommands(page);

  await openView(page, 'growth');
  await page.locator('#headroom').getByText('After the fix:').waitFor();
  assert.match(await page.locator('#headroom .hero').innerText(), /^0 more/);

  await openView(page, 'placement');
  await page.getByRole('heading', { name: title }).waitFor();
  assert.match(await statuses(page).textContent(), /^Today Not safeThis placement (Safe|Tight)$/);
  await page.getByText('All VMs by name').click();
  const first = partOf(page, 'VMs on each host').locator('tbody tr').first();
  assert.match(await first.innerText(), new RegExp(`^${vm}\\s+h[12]\\s+${host}`));

  const steps = page.getByRole('table', { name: 'Moves, in order' }).locator('tbody tr');
  assert.match(await steps.innerText(), new RegExp(`^1\\s+${vm}\\s+h[12]\\s+${host}\\s+\\d.*\\s+range `));
  assert.match(fixScript, new RegExp(`'${vm}'.*'${host}'`));
  assert.equal(await copyCommands(page), fixScript);

  await button(page, 'Preview this change').click();
  await page.locator('#view.is-preview').waitFor();
  await openView(page, 'placement');
  await page.getByRole('heading', { name: title }).waitFor();
  assert.match(await statuses(page).textContent(), /^Today Not safeThis placement (Safe|Tight)$/);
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

async function openBoard(t, plan) {
  const opened = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/placement' });
  await opened.page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
  await opened.page.locator('.top .summary', { hasText: `${plan.hosts.length} hosts` }).waitFor();
  await settled(opened.page);
  return opened;
}

test('VMs move by count, by dragging and by keyboard, and the status follows', async (t) => {
  const vms = [{ name: 'db', memoryMib: 48 * 1024, vcpus: 1 }, { name: 'web1', count: 2, memoryMib: 24 * 1024, vcpus: 1 }];
  const { page, problems } = await openBoard(t, { ...plain([64, 64, 64], []), vms });
  const count = (host, size) => page.getByLabel(`${host}: VMs of ${size} GiB`);
  const status = (text) => statuses(page).getByText(new RegExp(`^This placement (${text})$`)).waitFor();
  const bar = (host) => page.locator(`#board-bar-${host}`);

  await button(page, 'Today').click();
  await count('h0', 48).fill('1');
  await count('h1', 24).fill('2');
  await status('Safe|Tight');
  await count('h1', 24).fill('1');
  await page.getByText('1 VM has no host yet.').waitFor();
  assert.equal(await button(page, "Save as today's placement").count(), 0);
  await count('h2', 24).fill('1');
  await status('Not safe');

  const [track, block] = [await bar(0).locator('.track').boundingBox(), await bar(0).locator('.vm').boundingBox()];
  assert.ok(Math.abs(block.width / track.width - 0.75) < 0.01, 'db takes 48 of 64 GiB');
  await bar(2).locator('.vm').hover();
  await page.mouse.down();
  const target = await bar(1).boundingBox();
  await page.mouse.move(target.x + 300, target.y + 10, { steps: 12 });
  await page.mouse.up();
  await status('Safe|Tight');
  assert.equal(await count('h1', 24).inputValue(), '2');

  await bar(1).press('ArrowLeft');
  await page.keyboard.press('ArrowDown');
  await status('Not safe');
  await bar(2).and(page.locator(':focus')).waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.doesNotMatch(await verdictOf(page).innerText(), /Not safe/);
  await button(page, "Save as today's placement").click();
  await verdictOf(page).getByText('Not safe').waitFor();
  assert.deepEqual(problems, []);
});

test('dragged VMs survive edits, another view, a new visit and a link, and undo reverts only them', async (t) => {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  const { page, problems } = await openPage(context, served, { hash: '#/new&platform=vsphere-8&hostrows=3:256:32&rows=6:16:2' });
  await page.getByLabel('VM size 1: Count').fill('9');
  await page.locator('.top').getByText('9 VMs').waitFor();
  await openView(page, 'placement');
  const has = (tab, number) => tab.locator(`.board-bar[aria-label="host02: ${number} × 16 GiB"]`).waitFor();
  for (const number of [4, 5]) {
    await page.locator('#board-bar-0 .vm').first().dragTo(page.locator('#board-bar-1'));
    await has(page, number);
    await statuses(page).getByText('This placement').waitFor();
  }
  await page.getByRole('button', { name: 'Undo' }).click();
  await has(page, 4);
  await page.getByRole('button', { name: 'Redo' }).click();
  await openView(page, 'checks');
  await openView(page, 'placement');
  await has(page, 5);
  await page.locator('.top').getByText('9 VMs').waitFor();

  await openView(page, 'overview');
  await page.getByLabel('Migration link', { exact: true }).fill('25');
  await page.getByLabel('Host size 1: Count').fill('2');
  await page.getByText('On hold, because it needs host03.').waitFor();
  await page.getByLabel('Host size 1: Count').fill('4');
  await page.waitForFunction(() => storedPlan().includes('"count":4,'));
  await openView(page, 'placement');
  await has(page, 5);

  await page.waitForTimeout(600);
  await has((await openPage(await launchBrowser(t), served, { hash: new URL(page.url()).hash })).page, 5);
  await page.goto(served.url);
  await verdictOf(page).waitFor();
  await openView(page, 'placement');
  await has(page, 5);
  await button(page, "Save as today's placement").click();
  await openView(page, 'overview');
  await page.getByText('Your VMs keep their hosts').waitFor();
  await page.getByRole('img', { name: /^host02: (failed with )?5 VMs/ }).waitFor();
  assert.deepEqual(problems, []);
});

test('one of 8,000 VMs on 64 hosts is found and moved, and the move is previewed', FULL_ONLY, async (t) => {
  const vms = Array.from({ length: 8_000 }, (_, index) => [2 + (index % 5), index % 64]);
  const { page, problems } = await openBoard(t, plain(Array(64).fill(768), vms));
  assert.equal(await page.locator('.board [data-row]').count(), 64);
  await page.getByLabel('Find a VM').fill('v641');
  const start = Date.now();
  await page.getByLabel('Its host').selectOption({ label: 'h60' });
  await page.getByText('1 VM on another host than today').waitFor();
  const drawn = Date.now() - start;
  await button(page, 'Preview this change').waitFor();
  t.diagnostic(`drawn after ${drawn} ms, status after ${Date.now() - start} ms`);
  await button(page, 'Preview this change').click();
  await page.locator('#view.is-preview').getByText('h1 → h60').first().waitFor();

  await openView(page, 'down');
  const failing = Date.now();
  await button(page, 'Fail h1').click();
  await page.getByText('125 VMs restarted here.').waitFor({ timeout: 120_000 });
  t.diagnostic(`failure drawn after ${Date.now() - failing} ms`);
  assert.ok((await page.locator('.board .vm').count()) < 1_000, 'equal VMs are grouped');
  assert.deepEqual(problems, []);
});

test('a VM that moves to its replica leaves a copy behind, and stays safe', async (t) => {
  const plan = { ...plain([64, 64, 64], [[12, 0]]), version: 4, platform: 'proxmox-ve', storage: { kind: 'replicated' } };
  Object.assign(plan.vms[0], { localDisks: true, copiesOn: ['h1'], possibleOwners: ['h0', 'h1'] });
  const { page, problems } = await openBoard(t, plan);
  await page.locator('#board-bar-0').press('ArrowLeft');
  await page.keyboard.press('ArrowDown');
  await page.locator('#board-bar-1 .vm').waitFor();
  await button(page, 'Preview this change').click();
  await page.getByRole('region', { name: 'After this change', exact: true }).getByText('Any 1 of 3 hosts can fail').waitFor();
  assert.deepEqual(problems, []);
});
