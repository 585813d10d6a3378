// Checks the table of all clusters: its rows, edits to a cluster, comparisons and exports.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { accessibilityProblems, FULL_ONLY, launchBrowser, openField, openPage, servePage, settled, verdictOf, viewOf } from './harness.mjs';
import { rvtools } from './workbook.mjs';

const HOSTS = 'Cluster,Host,Memory (GiB),Cores\nNorth,n1,64,16\nNorth,n2,64,16\nSouth,s1,64,16\nSouth,s2,64,16\n';
const VMS = '\nCluster,VM,Memory (GiB),vCPUs,Host\nNorth,mail,40,2,n1\nSouth,web,40,2,s1\n';
const GROWN = 'South,files,40,2,s2\n';

const file = (name, content) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) });
const open = (page, name, content) => page.locator('.menu input[type=file]').setInputFiles(file(name, content));
const dialog = (page) => page.getByRole('dialog', { name: 'Import this inventory?' });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const headline = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor({ timeout: 60_000 });
const allClusters = (page) => page.locator('.side').getByRole('link', { name: 'All clusters' }).click();

/** The name and the status of each row. */
const rows = (page) =>
  page.locator('#clusters tbody tr').evaluateAll((all) => all.map((row) => [...row.querySelectorAll('.fleet-name, .fleet-status')].map((cell) => cell.textContent).join(': ')));

async function download(page, name) {
  const started = page.waitForEvent('download');
  await button(page, name).click();
  return readFile(await (await started).path(), 'utf8');
}

test('the table is filtered, searched, sorted, compared with an earlier export and saved', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/clusters' });
  assert.deepEqual(await viewOf(page, 'clusters').getByRole('button').allInnerTexts(), ['Choose files…']);
  await open(page, 'now.csv', HOSTS + VMS + GROWN);
  await headline(page, '1 of 2 clusters is not safe');
  assert.deepEqual(await rows(page), ['South: Not safe', 'North: Tight']);
  await button(page, 'Cluster').click();
  assert.deepEqual(await rows(page), ['North: Tight', 'South: Not safe']);
  await button(page, 'Not safe 1').click();
  assert.deepEqual(await rows(page), ['South: Not safe']);
  await page.getByRole('searchbox').fill('MAIL');
  assert.deepEqual(await rows(page), []);
  await button(page, 'All 2').click();
  assert.deepEqual(await rows(page), ['North: Tight']);
  await page.getByText('Contains mail').waitFor();
  await page.getByRole('searchbox').fill('');

  const earlier = page.getByLabel('Compare with earlier export');
  await earlier.setInputFiles(file('broken.xlsx', 'PK\x03\x04'));
  await page.locator('.fleet-changes').getByText(/The workbook cannot be read/).waitFor();
  await earlier.setInputFiles(file('before.csv', HOSTS + VMS));
  await page.getByText('South is no longer N+1: VM files (40 GiB) is new.').waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  await page.setViewportSize({ width: 390, height: 844 });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await page.setViewportSize({ width: 1440, height: 900 });
  assert.equal(await page.locator('.fleet-frame').evaluate((frame) => frame.scrollWidth - frame.clientWidth), 0);
  assert.match(await download(page, 'Export CSV'), /^South,0,.*South is no longer N\+1.*,not-safe,fail,/m);
  assert.match(await download(page, 'Export Markdown'), /VM files \(40 GiB\) is new/);
  const saved = await download(page, 'Save all clusters');
  await button(page, 'Compare South').click();
  await viewOf(page, 'compare').locator('.update-changes').getByText('files').waitFor();

  await open(page, 'clusters.headroom.json', saved);
  await button(page, 'Open as separate clusters').click();
  await page.getByText('4 hosts and 3 VMs from “clusters.headroom.json”').waitFor();
  await headline(page, '1 of 2 clusters is not safe');
  assert.deepEqual(problems, []);
});

test('a row follows the edits of its cluster, through switches and a reload', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await (await openField(page, 'plan-name')).fill('My plan');
  await open(page, 'now.csv', HOSTS + VMS + GROWN);
  await button(page, 'South').click();
  await viewOf(page, 'overview').waitFor();
  await verdictOf(page).getByText('Not safe').waitFor();
  await (await openField(page, 'vm-0-vms---memoryMib')).fill('4 GiB');
  await (await openField(page, 'vm-1-vms---memoryMib')).fill('4 GiB');
  await verdictOf(page).getByText('Safe', { exact: true }).waitFor();
  await allClusters(page);
  await button(page, 'North').click();
  await verdictOf(page).getByText('Tight').waitFor();
  await allClusters(page);
  await headline(page, '1 of 2 clusters is tight');
  assert.deepEqual(await rows(page), ['North: Tight', 'South: Safe']);
  await button(page, 'Edited: South').click();
  await viewOf(page, 'compare').getByText('Memory: 40 GiB → 4 GiB').waitFor();
  await page.waitForFunction(() => Object.values(localStorage).some((text) => text.includes('"My plan"')));

  // The last edit is only in the saved plan, and the reload starts in another view.
  await (await openField(page, 'vm-0-vms---memoryMib')).fill('63 GiB');
  await page.waitForFunction(() => storedPlan()?.includes('64512'));
  await page.reload();
  await allClusters(page);
  await headline(page, '1 of 2 clusters is not safe');
  assert.deepEqual(await rows(page), ['South: Not safe', 'North: Tight']);
  await button(page, 'South').click();
  assert.equal(await (await openField(page, 'vm-0-vms---memoryMib')).inputValue(), '63 GiB');
  assert.deepEqual(problems, []);
});

test('an export without host sizes asks for them once, and its options can be revised', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await open(page, 'vms.csv', `${VMS}North,dns,4,2,n2\n${GROWN}`);
  await dialog(page).getByText('The export has 2 clusters with 4 hosts and 4 VMs.').waitFor();
  await dialog(page).getByLabel(/^Memory per host/).fill('64 GiB');
  await dialog(page).getByLabel(/^Number of cores per host/).fill('16');
  await button(dialog(page), 'Import').click();
  await headline(page, '1 of 2 clusters is not safe');
  await button(page, 'Import options').click();
  assert.equal(await dialog(page).getByLabel(/^Memory per host/).inputValue(), '64 GiB');
  await dialog(page).getByLabel(/^Memory per host/).fill('256 GiB');
  await button(dialog(page), 'Import').click();
  await headline(page, 'Both clusters are safe');
  assert.deepEqual(problems, []);
});

test('20,000 VMs in 40 clusters get a row and a next step each', FULL_ONLY, async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await open(page, 'all.xlsx', rvtools(20_000, 12.5));
  await page.getByRole('progressbar', { name: 'Clusters assessed' }).waitFor({ timeout: 60_000 });
  assert.equal(await page.locator('#clusters tbody tr').count(), 40);
  await page.getByRole('searchbox').fill('server-19999');
  await page.getByText('Contains server-19999.example.org').waitFor();
  await page.getByRole('searchbox').fill('');
  await settled(page);
  assert.equal(await page.locator('.fleet-step').count(), 40);
  await page.reload();
  await page.locator('#clusters tbody tr').nth(39).waitFor();
  assert.deepEqual(problems, []);
});

test('an inventory link with one cluster opens a preview, and one with several opens the table', async (t) => {
  const served = await servePage(t);
  const { page, problems } = await openPage(await launchBrowser(t), served);
  const link = (text) => `${served.url}#i1${gzipSync(text).toString('base64url')}`;
  const one = link((HOSTS + VMS).replace(/^South.*\n/gm, ''));
  for (const load of [() => page.goto(one), () => page.reload()]) {
    await load();
    await dialog(page).getByText(/The plan will have 2 hosts/).waitFor();
  }
  await button(dialog(page), 'Import').click();
  await verdictOf(page).getByText(/Any 1 of 2 hosts can fail/).waitFor();
  await page.waitForFunction(() => !location.hash.includes('i1'));
  await page.goto(link(HOSTS + VMS));
  await button(page, 'Open as separate clusters').click();
  await headline(page, 'Both clusters are tight');
  assert.deepEqual(problems, []);
});
