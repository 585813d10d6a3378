// The navigation and Help on a first visit, and the address of a plan that this browser lacks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, chooseFromMenu, isOptimized, launchBrowser, openPage, openView, servePage, settled, verdictOf, viewOf } from './harness.mjs';

const DESKTOP = { viewport: { width: 1440, height: 900 } };
const sections = (page) => page.getByRole('navigation', { name: 'Sections' }).getByRole('link');
const section = (page, name) => sections(page).filter({ hasText: new RegExp(`^${name}`) });
const layout = (page) => sections(page).evaluateAll((links) => links.map((link) => [link.textContent, link.offsetTop]));
const upload = (page, text) =>
  page.locator('.menu input[type=file]').setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });

test('every section works on the example, saves nothing, and keeps its place after an edit', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t, DESKTOP), await servePage(t), { hash: '' });
  const first = await layout(page);
  assert.equal(first.length, 6);
  for (const [name, view] of [['Sizing', 'size'], ['Failover', 'down'], ['Migration', 'migration'], ['Placement', 'placement'], ['Inventory', 'plan'], ['Sizing', 'size']]) {
    await section(page, name).click();
    await viewOf(page, view).waitFor();
    await settled(page);
    assert.deepEqual(await layout(page), first, name);
    if (name !== 'Sizing') await page.locator('.top').getByText('4 hosts · 38 VMs').waitFor();
  }
  await section(page, 'Overview').click();
  await page.getByText('This is an example.').waitFor();
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), []);

  await page.getByLabel('VM size 1: vCPUs').press('Tab');
  await page.locator(':focus').press('Enter');
  await page.locator('.top').getByText('4 hosts · 18 VMs').waitFor();
  assert.deepEqual(await layout(page), first);
  assert.deepEqual(problems, []);
});

test('an import after a look at the example has none of its hosts or VMs', async (t) => {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  for (const [list, size] of [['VM,Memory (GiB),vCPUs\nerp,12,4\n', /1 VM/], ['Host,Memory (GiB),Cores\nn1,96,8\nn2,96,8\n', /2 hosts/]]) {
    const { page } = await openPage(context, served, { hash: '' });
    await section(page, 'Inventory').click();
    await viewOf(page, 'plan').waitFor();
    await upload(page, list);
    await page.getByRole('dialog').getByText(size).first().waitFor();
    assert.doesNotMatch(await page.getByRole('dialog').innerText(), /4 hosts|3[89] VMs/);
  }
});

test('before a cluster of a fleet is opened, the sections lead to the first one', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  const hosts = ['North', 'South'].flatMap((name) => [1, 2, 3].map((number) => `${name}${number},64,16,${name}`));
  const lists = ['Host,Memory (GiB),Cores,Cluster', ...hosts, '', 'VM,Memory (GiB),vCPUs,Host', 'erp,8,2,North1', 'web,8,2,South1'];
  await upload(page, lists.join('\n'));
  await viewOf(page, 'clusters').waitFor();
  await section(page, 'Placement').click();
  await viewOf(page, 'placement').waitFor();
  await page.locator('.menu > summary').getByText('North').waitFor();
});

test('the address of a plan that this browser lacks shows only a notice', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#id=0123456789&/overview' });
  await page.getByRole('heading', { name: 'is not available in this browser' }).waitFor();
  assert.doesNotMatch(await page.locator('main, .top').allInnerTexts().then(String), /Safe|example/i);
  assert.deepEqual(await accessibilityProblems(page), []);
  await page.getByRole('link', { name: 'Check my cluster' }).click();
  await verdictOf(page).getByText('of 4 hosts').waitFor();
  assert.deepEqual(problems, []);
});

test('Help opens without a connection, and fits on two screens', async (t) => {
  const context = await launchBrowser(t, { ...DESKTOP, serviceWorkers: 'allow' });
  const { page } = await openPage(context, await servePage(t), { hash: '' });
  // Only the optimized site has an offline cache.
  if (isOptimized) {
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    await context.setOffline(true);
    await page.reload();
    await appStarted(page);
  }
  await page.getByRole('button', { name: /^Help Version \d/ }).click();
  const help = page.getByRole('dialog', { name: 'Help' });
  assert.match(await help.innerText(), /Headroom \d+\.\d+.*Safe.*Tight.*Unconfirmed.*Not safe.*Quorum.*NUMA.*Ctrl\+Z/s);
  assert.ok(await help.evaluate((dialog) => dialog.scrollHeight <= 2 * dialog.clientHeight));
  assert.deepEqual(await accessibilityProblems(page), []);
  await help.getByRole('button', { name: 'Close' }).click();

  await page.setViewportSize({ width: 390, height: 844 });
  await chooseFromMenu(page, 'Help');
  assert.ok(await help.evaluate((dialog) => dialog.scrollWidth <= dialog.clientWidth));
});

test('the Back button closes a dialog together with its view', async (t) => {
  const { page } = await openPage(await launchBrowser(t, DESKTOP), await servePage(t), { hash: '' });
  await page.getByRole('navigation', { name: 'Sections' }).getByRole('link', { name: /^Migration/ }).click();
  await page.getByRole('heading', { level: 1, name: 'How long is a VM down when it moves?' }).waitFor();
  await page.getByRole('button', { name: /^Help Version \d/ }).click();
  const help = page.getByRole('dialog', { name: 'Help' });
  await help.waitFor();
  await page.goBack();
  await help.waitFor({ state: 'detached' });
});

const savedNames = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('headroom.plan.')).map((key) => JSON.parse(localStorage[key]).name));

test('a typed cluster takes over the history entry of its form, so Back cannot split it', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t, DESKTOP), await servePage(t), { hash: '' });
  const entries = () => page.evaluate(() => history.length);
  const [count, before] = [page.getByLabel('Host size 1: Count'), await entries()];
  await count.fill('');
  await count.fill('6');
  await page.waitForURL(/id=/);
  assert.equal(await entries(), before);

  await openView(page, 'migration');
  await page.goBack();
  await page.getByLabel('VM size 1: Count').fill('23');
  await page.waitForFunction(() => /"count":6,.*"count":23,/.test(storedPlan()));
  assert.deepEqual(await savedNames(page), ['My cluster']);

  await chooseFromMenu(page, 'Check another cluster…');
  await count.fill('3');
  await page.waitForFunction(() => /"count":3,/.test(storedPlan()));
  await page.goBack();
  await page.locator('header.top').getByText('6 hosts · 41 VMs').waitFor();
  assert.equal(await count.inputValue(), '6');
  assert.deepEqual(problems, []);
});

test('an example is saved only once one of its values changes', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t, DESKTOP), await servePage(t), { hash: '' });
  for (const name of ['Add GPUs', 'Add a VM size']) await page.getByRole('button', { name }).click();
  await page.reload();
  await page.getByLabel('VM size 1: GPUs').waitFor();
  await page.getByText('This is an example.').waitFor();
  await verdictOf(page).getByText(/^Safe/).waitFor();

  const name = 'Three nodes with Ceph';
  await chooseFromMenu(page, 'Examples…');
  await page.getByRole('button', { name }).click();
  await page.waitForURL(/#example-three-nodes-with-ceph&/);
  for (const view of ['down', 'placement', 'size', 'short', 'overview']) {
    await openView(page, view);
    await settled(page);
  }
  await page.reload();
  await page.locator('.menu > summary').getByText(name).waitFor();
  await settled(page);
  assert.deepEqual(await savedNames(page), []);

  await page.getByLabel('Host size 1: Count').fill('4');
  await page.waitForFunction(() => /"count":4,/.test(storedPlan()));
  assert.deepEqual(await savedNames(page), [name]);
  assert.doesNotMatch(page.url(), /#example/);
  assert.deepEqual(problems, []);
});
