// Are the rows of a plan moved in as in a spreadsheet, however many there are?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openPage, openView, servePage, settled } from './harness.mjs';
import { plain } from './js-plans.mjs';

const focused = (page) => page.evaluate(() => document.activeElement.id || document.activeElement.getAttribute('aria-label'));

test('a list that flies shows the rows that are there, and they can be edited when it rests', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const vms = Array.from({ length: 2_000 }, (_, at) => ({ name: `vm-${at}-x`, memoryMib: 1024, vcpus: 1 }));
  const plan = { format: 'headroom-plan', version: 1, name: 'Long', platform: 'proxmox-ve', hosts: [{ name: 'host1', count: 8, memoryMib: 524_288, cores: 96 }], vms };
  await page.locator('input[type=file]').setInputFiles({ name: 'long.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
  await page.waitForFunction(() => document.title.startsWith('Long'));
  await openView(page, 'plan/vms');
  const list = page.locator('.rows.is-long');
  const hasFlown = await list.evaluate(async (rows) => {
    let flown = false;
    for (let step = 1; step <= 30; step += 1) {
      rows.scrollTop = step * 1_600;
      await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
      flown ||= rows.classList.contains('flies');
    }
    return flown;
  });
  assert.ok(hasFlown);
  const input = page.locator('#vm-1500-vms---name');
  assert.equal(await input.inputValue(), 'vm-1500-x');
  const [row, around] = [await input.boundingBox(), await list.boundingBox()];
  assert.ok(Math.abs(row.y - around.y) < 32, `${row.y - around.y} pixels from the top`);
  assert.deepEqual(problems, []);
});

test('a scroll step between two renders is not lost', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t));
  const buffer = Buffer.from(JSON.stringify(plain([768, 768], Array(500).fill([1, 0]))));
  await page.locator('input[type=file]').setInputFiles({ name: 'long.json', mimeType: 'application/json', buffer });
  await page.waitForFunction(() => document.title.startsWith('Plain'));
  await openView(page, 'plan/vms');
  await settled(page);
  await page.locator('.rows.is-long').evaluate((rows) => {
    // Yew yields after every step, and for longer than the 80 ms after which scrolling counts as stopped.
    let now = Date.now();
    Date.now = () => (now += 20);
    const later = globalThis.setTimeout;
    globalThis.setTimeout = (work, pause) => {
      if (pause === 80 && rows.classList.contains('flies')) rows.scrollTop = rows.scrollHeight;
      return later(work, pause || 200);
    };
    rows.scrollTop = rows.scrollHeight / 2;
  });
  await page.getByRole('group', { name: 'VM v499' }).waitFor();
});

test('all rows are one stop of the Tab key, and keys lead from cell to cell', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'plan/vms');
  const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key); };
  const vm = (row, column) => `vm-${row}-vms---${column}`;
  // A slow render yields to the browser, so a cell can get its text after the key has been handled.
  const showsMemory = (row, text) =>
    page.waitForFunction(([id, text]) => document.getElementById(id).value === text, [vm(row, 'memoryMib'), text]);
  await page.locator(`#${vm(0, 'name')}`).focus();
  await press('ArrowDown', 'ArrowDown');
  assert.equal(await focused(page), vm(2, 'name'));
  await press('ArrowRight', 'ArrowRight');
  assert.equal(await focused(page), vm(2, 'memoryMib'));
  await page.keyboard.type('7');
  await press('Tab');
  assert.equal(await focused(page), vm(2, 'vcpus'), 'after typing the next cell follows');
  await showsMemory(2, '7 GiB');
  await press('ArrowLeft', 'ArrowDown', 'Control+d', 'Enter');
  await showsMemory(3, '7 GiB');
  assert.equal(await focused(page), vm(4, 'memoryMib'));
  await page.keyboard.type('99');
  await press('Escape');
  await showsMemory(4, '12 GiB');
  await press('Tab');
  assert.equal(await focused(page), null, 'the way out of the rows');
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Add a VM');
  await press('Shift+Tab');
  assert.equal(await focused(page), vm(4, 'memoryMib'), 'and back to the same cell');

  // An unfolded row stays with its VM.
  await page.getByRole('button', { name: 'More about web01' }).click();
  await page.getByRole('button', { name: 'Remove web01' }).click();
  await page.locator('#vm-1-vms---name:focus').waitFor();
  assert.equal(await page.locator('.row-more').count(), 0);
  assert.equal(await page.locator('#vm-1-vms---name').inputValue(), 'app01');
  assert.deepEqual(problems, []);
});

test('8,000 VMs are scrolled through, found and led to, with few elements', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const plan = plain(Array(64).fill(768), Array.from({ length: 8_000 }, (_, at) => [2 + (at % 4), at % 64]));
  plan.vms[7_500].possibleOwners = ['nobody'];
  const buffer = Buffer.from(JSON.stringify(plan));
  await page.locator('input[type=file]').setInputFiles({ name: 'large.json', mimeType: 'application/json', buffer });
  await page.waitForFunction(() => document.title.startsWith('Plain'));
  await openView(page, 'plan/vms');
  await settled(page);
  const rows = page.locator('.rows').last();
  assert.ok(await page.locator('.row').count() <= 200);
  await rows.evaluate((list) => { list.scrollTop = list.scrollHeight / 2; });
  await page.getByRole('group', { name: 'VM v4000' }).waitFor();
  await rows.evaluate((list) => { list.scrollTop = list.scrollHeight; });
  await page.getByRole('group', { name: 'VM v7999' }).waitFor();
  assert.ok(await page.locator('.row').count() <= 200);
  await page.keyboard.press('/');
  await page.keyboard.type('v123');
  await page.getByText('11 of 8,000').waitFor();
  // A problem leads to its input, behind a row that is not drawn.
  await openView(page, 'overview');
  await page.locator('#problems summary').click();
  await page.locator('#problems').getByRole('button', { name: 'Go to field' }).first().click();
  await page.locator('#vm-7500-vms---possibleOwners:focus').waitFor();
  assert.deepEqual(problems, []);
});
