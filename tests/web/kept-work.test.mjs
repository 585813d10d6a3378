// Commands, undo and navigation keep what the user has entered.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { chooseFromMenu, launchBrowser, openPage, openView, servePage } from './harness.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
const upload = (page, files) => page.locator('.menu input[type=file]').setInputFiles(files);
const stored = (page, text) => page.waitForFunction((part) => storedPlan()?.includes(part), text);
const plan = (name, count) => JSON.stringify({
  format: 'headroom-plan', version: 1, name, platform: 'hyper-v-2022',
  hosts: [{ name: 'n1', count: 4, memoryMib: 131_072, cores: 16 }],
  vms: [{ name: 'web1', count, memoryMib: 8192, vcpus: 2 }, { name: 'db', memoryMib: 32_768, vcpus: 4, currentHosts: ['n1'] }],
});

async function start(t, content) {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  const { page } = await openPage(context, served, { hash: '' });
  if (content) {
    await upload(page, file('plan.json', content));
    await stored(page, 'web1');
  }
  return { page, context, served };
}

async function download(page, control) {
  const [saved] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return JSON.parse(await readFile(await saved.path(), 'utf8'));
}

test('the list of plans follows another tab, and its commands use what is stored', async (t) => {
  const { page, context, served } = await start(t, plan('Mill', 20));
  const [id] = /id=[^&]+/.exec(page.url());
  await chooseFromMenu(page, 'Check another cluster…');
  await page.locator('#host-size-1-count').fill('6');
  await chooseFromMenu(page, 'Plans in this browser…');
  const { page: other } = await openPage(context, served, { hash: `#${id}&/plan/vms` });
  await other.locator('input[id$="---count"]').first().fill('95');
  await page.getByRole('button', { name: /^Rename: Mill, .* 96 VMs/ }).click();
  await page.locator('form:not([hidden]) input[aria-label="New name"]').fill('Forge');
  await page.keyboard.press('Enter');
  const saved = await download(page, page.getByRole('button', { name: /^Save: Forge/ }).first());
  assert.deepEqual([saved.name, saved.vms[0].count], ['Forge', 95]);

  await chooseFromMenu(other, 'Rename or delete…');
  await other.getByRole('button', { name: /^Delete: Forge/ }).first().click();
  await button(other, 'Delete permanently').click();
  await other.waitForFunction(() => document.activeElement.textContent === 'Close');
  await page.getByRole('dialog').getByText('Forge').waitFor({ state: 'detached' });
});

test('a fix for a whole row keeps the form, and the focus stays in the page', async (t) => {
  const { page } = await start(t);
  for (const [id, text] of [['host-size-1-count', '3'], ['size-1-count', '30'], ['size-2-count', '14'], ['size-2-memory', '32']]) await page.locator(`#${id}`).fill(text);
  await button(page, 'Delete VM size 3').click();
  await page.locator('tr, li', { hasText: 'raise the restart priority of 14 VMs' }).getByRole('button', { name: /^Preview/ }).first().click();
  await button(page, 'Mark as done').click();
  await stored(page, '"priority":"high"');
  assert.deepEqual(await page.locator('.quick-form input[id^=size-][id$=-count]').evaluateAll((inputs) => inputs.map((input) => input.value)), ['30', '14']);
  assert.equal(await page.evaluate(() => document.activeElement.id), 'answers');
});

test('undo stops at the start of the open plan', async (t) => {
  const { page } = await start(t);
  await page.locator('#host-size-1-count').fill('6');
  await stored(page, '"count":6');
  await chooseFromMenu(page, 'Check another cluster…');
  await page.locator('#size-1-count').fill('21');
  await stored(page, '"count":21');
  for (let press = 0; press < 3; press += 1) await page.keyboard.press('Control+z');
  await stored(page, '"count":20');
  assert.equal(await page.locator('.menu > summary').innerText(), 'My cluster 2');
  assert.ok(await page.evaluate(() => Object.entries(localStorage).some(([key, text]) => key.includes('.plan.') && text.includes('"count":6'))));
});

test('sorting changes only the view, and Back closes the import dialog', async (t) => {
  const { page } = await start(t, plan('Mill', 3));
  await openView(page, 'plan/vms');
  const names = () => page.locator('.groups input[id$="---name"]').evaluateAll((inputs) => inputs.map((input) => input.value));
  await page.getByTitle('Sort by name').click();
  assert.deepEqual(await names(), ['db', 'web1']);
  await page.getByTitle('Sort by name').click();
  assert.deepEqual(await names(), ['web1', 'db']);
  assert.ok(await page.locator('header.top').getByRole('button', { name: 'Undo' }).isDisabled());

  await upload(page, file('hosts.csv', 'Host,Memory (GiB),Cores\nx1,64,8\nx2,64,8\n'));
  await page.getByRole('dialog').waitFor();
  await page.goBack();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
});

test('an incident keeps its event and its corrections while other views are open', async (t) => {
  const { page } = await start(t, plan('Mill', 3));
  for (const inputs of ['action=drain', 'on=4:3']) {
    await page.evaluate((text) => { location.hash = `${location.hash.split('&')[0]}&/down&failed=1&${text}`; }, inputs);
    await page.locator('#answer').waitFor();
    await openView(page, 'checks');
    await openView(page, 'down');
    await page.waitForFunction((text) => decodeURIComponent(location.hash).includes(text), inputs);
  }
});

test('two backups are both restored, and a file is recommended while the browser may delete them', async (t) => {
  const { page } = await start(t);
  await page.addInitScript(() => { navigator.storage.persist = async () => { globalThis.asked = true; return false; }; });
  const backup = (name) => file(`${name}.json`, JSON.stringify({ format: 'headroom-plans', version: 1, plans: [plan(name, 2)] }));
  await upload(page, [backup('Mill'), backup('Forge')]);
  await page.getByText('Added 2 plans to this browser.').waitFor();
  await page.reload();
  await page.waitForFunction(() => globalThis.asked);
  await chooseFromMenu(page, 'Back up your plans as a file…');
  await page.getByRole('dialog').getByText('This browser may delete them by itself').waitFor();
});

test('a backup has the previewed fix of a plan from a link', async (t) => {
  const { page } = await start(t);
  await page.locator('#host-size-1-count').fill('2');
  await page.waitForFunction(() => /^#\w.*&id=/.test(location.hash));
  const { page: recipient } = await openPage(await launchBrowser(t), await servePage(t), { hash: new URL(page.url()).hash });
  await recipient.getByRole('button', { name: /^Preview/ }).first().click();
  await chooseFromMenu(recipient, 'Plans in this browser…');
  const backup = await download(recipient, button(recipient, 'Save all plans as one file'));
  assert.deepEqual(backup.proposals.map(([id]) => id), [backup.saved[0].id]);
});
