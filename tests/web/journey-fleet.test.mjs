// Journey: find the clusters at risk in an export.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { journey, launchBrowser, openPage, servePage, settled, viewOf } from './harness.mjs';
import { workbook } from './workbook.mjs';

const host = (name, cluster) => [name, cluster, 16, 32, 262_144, 'VMware ESXi 8.0.2 build-22380479'];
const vm = (name, gib, cluster, on, rule = '') => [name, 'poweredOn', 'False', 4, gib * 1024, cluster, on, rule && 'vmHost', rule];

/** An RVTools export with one cluster for each kind of finding. It does not list the hosts of a VM-to-host rule. */
const EXPORT = workbook({
  vInfo: [
    ['VM', 'Powerstate', 'Template', 'CPUs', 'Memory', 'Cluster', 'Host', 'Cluster rule(s)', 'Cluster rule name(s)'],
    vm('erp-1', 160, 'Full', 'full-1'),
    vm('erp-2', 160, 'Full', 'full-2'),
    vm('oracle', 32, 'No HA', 'noha-1'),
    vm('dc-1', 8, 'Rules', 'rules-1', 'licensed-hosts'),
    vm('dc-2', 8, 'Rules', 'rules-2', 'licensed-hosts'),
    vm('build', 16, 'Good', 'good-1'),
    vm('kiosk', 8, 'Branch', 'branch-1'),
  ],
  vHost: [
    ['Host', 'Cluster', 'Cores per CPU', '# Cores', '# Memory', 'ESX Version'],
    ...Object.entries({ full: 'Full', noha: 'No HA', rules: 'Rules', good: 'Good' }).flatMap(([name, cluster]) => [host(`${name}-1`, cluster), host(`${name}-2`, cluster)]),
    host('branch-1', 'Branch'),
  ],
  vCluster: [
    ['Name', 'NumHosts', 'HA enabled', 'Failover Level'],
    ['Full', 2, 'True', 1],
    ['No HA', 2, 'False', 1],
    ['Rules', 2, 'True', 1],
    ['Good', 2, 'True', 1],
    ['Branch', 1, 'False', 1],
  ],
});

test('an export shows the clusters at risk, each with a next step, within 2 steps', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  const user = journey();
  await user.upload(page.locator('.menu input[type=file]'), { name: 'rvtools.xlsx', mimeType: 'application/octet-stream', buffer: EXPORT });
  await page.getByRole('heading', { level: 1, name: '2 of 4 clusters are not safe' }).waitFor();
  await settled(page);
  assert.equal(user.steps, 1);

  const row = (name) => page.locator('#clusters tbody tr').filter({ has: page.getByRole('button', { name, exact: true }) });
  const expected = [
    ['Full', 'Not safe', '0', /^Add 256 GiB of memory to each host/],
    ['No HA', 'Not safe', '0 → 1', /^Enable HA/],
    ['Rules', 'Unconfirmed', '0 → 1', /^Import /],
    ['Good', 'Safe', '1', /^Nothing needs fixing/],
    ['Branch', 'Standalone', '–', /^Add a host, or accept/],
  ];
  assert.deepEqual(await page.locator('.fleet-name').allInnerTexts(), expected.map(([name]) => name));
  for (const [name, status, failures, step] of expected) {
    assert.equal(await row(name).locator('.fleet-status').innerText(), status);
    assert.equal(await row(name).locator('.fleet-figure').first().innerText(), failures);
    assert.match(await row(name).locator('.fleet-step').innerText(), step);
  }

  await page.getByRole('button', { name: 'Review the import notes' }).click();
  await page.getByRole('dialog').getByText(/2 VMs are in DRS rules/).waitFor();
  await page.getByRole('button', { name: 'All notes of Rules' }).click();
  await viewOf(page, 'plan/notes').getByText(/2 VMs are in DRS rules/).first().waitFor();
  assert.deepEqual(problems, []);
});
