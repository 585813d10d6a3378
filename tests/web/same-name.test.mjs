// Checks that no plan is lost because another has the same name.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseFromMenu, launchBrowser, openPage, openView, servePage, settled } from './harness.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const upload = (page, name, text) =>
  page.locator('.menu input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(text) });

/** Waits until the saved plan contains this name. */
const saved = (page, name) => page.waitForFunction((text) => localStorage.getItem('headroom.plan.v1')?.includes(text), `"${name}"`);

const versions = (page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('headroom.version.')).sort().map((key) => JSON.parse(localStorage[key])));

async function openPlanFile(page, name, vm) {
  const hosts = [{ name: 'node1', count: 3, memoryMib: 65536, cores: 16 }];
  const vms = [{ name: vm, memoryMib: 4096, vcpus: 2 }];
  await upload(page, 'plan.json', JSON.stringify({ format: 'headroom-plan', version: 1, name, platform: 'proxmox-ve', hosts, vms }));
  await saved(page, vm);
}

/** Imports a fleet of these clusters, and opens each in turn. */
async function viewClusters(page, names) {
  const hosts = names.flatMap((name) => [`${name},${name}-a,64,16`, `${name},${name}-b,64,16`]);
  const vms = names.map((name) => `${name},${name}-vm,8,2,${name}-a`);
  await upload(page, 'fleet.csv', ['Cluster,Host,Memory (GiB),Cores', ...hosts, '', 'Cluster,VM,Memory (GiB),vCPUs,Host', ...vms].join('\n'));
  for (const name of names) {
    await button(page, name).waitFor();
    await settled(page);
    await button(page, name).click();
    await saved(page, name);
    await openView(page, 'clusters');
  }
}

test('clusters from the form get unique names, and viewing a fleet adds no versions', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  const names = ['My cluster', 'My cluster 2'];
  for (const name of names) {
    await openView(page, 'new');
    await page.getByLabel('Platform', { exact: true }).selectOption({ label: 'Proxmox VE' });
    for (const [label, value] of [['Hosts', '3'], ['Memory per host', '256'], ['VM size 1: Count', '5']]) {
      await page.getByLabel(label, { exact: true }).fill(value);
    }
    await button(page, 'Check this cluster').click();
    await saved(page, name);
  }
  await viewClusters(page, ['North', 'South', 'West']);
  assert.deepEqual((await versions(page)).map((plan) => plan.name), names);
  assert.deepEqual(problems, []);
});

test('the first of 23 plans with one name can still be opened', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t));
  for (let number = 1; number <= 23; number += 1) await openPlanFile(page, 'Production', `app${number}`);
  await chooseFromMenu(page, 'Plans in this browser…');
  await page.getByText('22 more with this name').click();
  await page.getByRole('button', { name: /^Open: Production, / }).last().click();
  await saved(page, 'app1');
});

test('a plan from another tab does not replace the cluster with its name', async (t) => {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  const { page } = await openPage(context, served);
  await viewClusters(page, ['North', 'South']);
  const other = (await openPage(context, served)).page;
  const reopenSouth = async () => {
    await button(page, 'South').waitFor();
    await settled(page);
    await button(page, 'South').click();
    await saved(page, 'South-vm');
    await openView(page, 'clusters');
  };

  await openView(page, 'plan');
  await openPlanFile(other, 'South', 'while-open');
  await page.locator('header.top').getByText(/Proxmox VE/).waitFor();
  await openView(page, 'clusters');
  await reopenSouth();

  await page.waitForFunction(() => /^open /m.test(sessionStorage.getItem('headroom.cluster-facts.v1')));
  const address = page.url();
  await page.goto('about:blank');
  await openPlanFile(other, 'South', 'while-away');
  await page.goto(address);
  await reopenSouth();
});
