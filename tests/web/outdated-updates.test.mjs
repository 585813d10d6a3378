// What an update shows before it is applied, the date of an inventory, and the contacts in a link.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, loadCore, openPage, servePage } from './harness.mjs';

const HOSTS = [1, 2, 3];
const numbers = (count) => Array.from({ length: count }, (_, index) => index);
const plan = {
  format: 'headroom-plan', version: 10, name: 'Mill', platform: 'vsphere-8', inventoryDate: '2024-12-03T09:30:00',
  hosts: HOSTS.map((host) => ({ name: `esx${host}`, memoryMib: 524288, cores: 32 })),
  vms: numbers(20).map((vm) => ({ name: `app${vm}`, memoryMib: 4096, vcpus: 2, currentHosts: [`esx${(vm % 3) + 1}`] })),
  importNotes: [{ check: 'inventory', result: 'read' }],
};
plan.vms[0].contact = 'finance@example.org';
plan.vms[19].priority = 'high';

/** The CSV files of RVTools, each with its name. */
const exported = (vmCount, date, clusters = ['Mill']) => Object.entries({
  vInfo: ['VM,Powerstate,Template,CPUs,Memory,Cluster,Host,Cluster rule(s),VI SDK Server', ...clusters.flatMap((cluster, index) =>
    numbers(vmCount).map((vm) => `app${100 * index + vm},poweredOn,False,2,4096,${cluster},esx${10 * index + (vm % 3) + 1},,vc1`))],
  vHost: ['Host,Cluster,# CPU,Cores per CPU,# Cores,# Memory,VI SDK Server', ...clusters.flatMap((cluster, index) =>
    HOSTS.map((host) => `esx${10 * index + host},${cluster},2,16,32,524288,vc1`))],
  vMetaData: ['RVTools major version,RVTools version,xlsx creation datetime,Server', `4.7,4.7.1.4,${date},vc1`],
}).map(([sheet, lines]) => [`RVTools_tab${sheet}.csv`, `${lines.join('\n')}\n`]);

const button = (page, name) => page.getByRole('button', { name, exact: true });
const pick = (page, files) => page.locator('.menu input[type=file]')
  .setInputFiles(files.map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })));

async function start(t, files = [['plan.json', JSON.stringify(plan)]]) {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await pick(page, files);
  return { page, problems };
}

/** Offers an update of the open plan, and returns whether its button is the recommended one. */
async function offer(page, files) {
  await page.getByText('The inventory is from 2024-12-03.').waitFor();
  await pick(page, files);
  const [update, confirm] = [button(page, 'Update Mill'), button(page.getByRole('dialog'), 'Import')];
  await update.or(confirm).waitFor();
  if (await confirm.isVisible()) await confirm.click();
  return update.evaluate((element) => element.classList.contains('primary'));
}

test('an older or much shorter export is questioned, with the settings that it would remove', async (t) => {
  const { page, problems } = await start(t);
  assert.equal(await offer(page, exported(20, '2024/06/01 08:00:00')), false);
  await page.getByText(/Is this the latest export\?.*2024-06-01.*2024-12-03/).waitFor();
  await button(page, 'Cancel').click();
  assert.equal(await offer(page, exported(15, '2025/01/02 08:00:00')), false);
  await page.getByText(/Is the export complete\?.*5 of the plan's 20 VMs/).waitFor();
  await page.locator('.update-status').getByText(/app19 \(.*High/).waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  await button(page, 'Cancel').click();
  assert.equal(await offer(page, exported(20, '2025/01/02 08:00:00')), true);
  await button(page, 'Update Mill').click();
  await page.getByText('The inventory is from 2025-01-02.').waitFor();
  assert.deepEqual(problems, []);
});

test('an update names a typed size before it replaces it', async (t) => {
  const { page } = await start(t);
  await page.getByText('The inventory is from 2024-12-03.').waitFor();
  await page.locator('.side nav').getByRole('link', { name: /^Inventory/ }).click();
  await page.locator('.tabs').getByRole('link', { name: 'VMs', exact: true }).click();
  await page.getByRole('group', { name: 'VM app1', exact: true }).getByLabel('Memory', { exact: true }).fill('20');
  await page.waitForFunction(() => globalThis.storedPlan()?.includes('"editedVms":["app1"]'));
  await page.getByRole('link', { name: 'Overview' }).first().click();
  await offer(page, exported(20, '2024/12/03 09:30:00'));
  await page.locator('.update-status').getByText(/app1 \(Memory: 20 GiB → 4 GiB\)/).waitFor();
});

test('a fleet names the cluster that an export lacks, and its report has the date', async (t) => {
  const { page } = await start(t, exported(6, '2024/05/01 08:00:00', ['North', 'South', 'West']));
  await button(page, 'Client report').waitFor();
  await pick(page, exported(6, '2024/05/08 08:00:00', ['North', 'South']));
  await page.getByText('The export lacks West.').waitFor();
  await button(page, 'Update 2 clusters').click();
  await button(page, 'Client report').click();
  await page.locator('.letterhead').getByText('inventory of 2024-05-01 to 2024-05-08').waitFor();
  await page.getByText(/The inventory is \d+ days old/).waitFor();
});

test('a link has contacts only on request, and a returned one removes none', async (t) => {
  const [{ page }, core] = [await start(t), await loadCore()];
  await page.getByText('The inventory is from 2024-12-03.').waitFor();
  await page.evaluate(() => { navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; });
  await button(page, 'Share').click();
  const linked = [];
  for (const withContacts of [false, true]) {
    await page.getByLabel('Include contacts and notes').setChecked(withContacts);
    await button(page, 'Copy the link').click();
    await page.getByText(/^Copied\./).waitFor();
    linked.push(core.decodeLink(await page.evaluate(() => globalThis.copied)));
  }
  assert.deepEqual(linked.map(({ vms }) => vms[0].contact), [undefined, plan.vms[0].contact]);
  assert.deepEqual([undefined, { withContacts: true }].map((options) => core.decodeLink(core.encodeLink(plan, options))), linked);
  assert.equal(core.decodeLink(core.encodeLink(plan, { hideNames: true })).vms[0].name, 'vm01');
  await button(page.getByRole('dialog'), 'Close').click();

  linked[0].vms[2].memoryMib = 6144;
  await pick(page, [['returned.json', JSON.stringify(linked[0])]]);
  await button(page, 'Update Mill').click();
  await page.waitForFunction(() => globalThis.storedPlan()?.includes('6144'));
  assert.match(await page.evaluate(() => globalThis.storedPlan()), /finance@example\.org/);
});
