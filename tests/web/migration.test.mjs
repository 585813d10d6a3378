// The tabs of the Migration section that describe a cluster.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openPage, openView, partOf, servePage, settled } from './harness.mjs';

const LIBVIRT_LOG = `Job type: Completed
Operation: Outgoing migration
Time elapsed: 9100 ms
Data processed: 3.702 GiB
Memory processed: 3.700 GiB
Memory total: 4.016 GiB
Memory bandwidth: 421.000 MiB/s
Total downtime: 92 ms
Setup time: 8 ms`;
const HYPER_V_LOG = `"5/18/2026 09:00:00 AM","The Virtual Machine Management service initiated the live migration of virtual machine 'dc1' to destination host 'hv02' (VMID 7A)."
"5/18/2026 09:00:20 AM","The Virtual Machine Management service successfully completed the live migration of virtual machine 'dc1' with a blackout time of 0.8 seconds (VMID 7A)."`;

test('the calculator states its basis and takes the input that it asks for', async (t) => {
  const hash = '#/calculator&platform=xenserver-9&memory=64&link=25&workload=general';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  const evidence = page.locator('.migration-evidence');
  await evidence.getByText('a few published measurements').waitFor();
  await evidence.getByText('Read the network throughput').waitFor();
  assert.equal(await page.getByLabel('Platform', { exact: true }).inputValue(), 'xenserver-9');
  await page.locator('.migration-assumptions').getByRole('button').first().click();
  await page.getByLabel('Network throughput').fill('600');
  await evidence.getByText('your own throughput').waitFor();
  assert.doesNotMatch(await evidence.innerText(), /Read the network throughput/);
  assert.deepEqual(problems, []);
});

test('the calculator leads with the effect, and takes the memory in use and the transport', async (t) => {
  const hash = '#/calculator&platform=hyper-v-2022&memory=64&link=1&workload=database-write';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  const effect = page.locator('.migration-effect');
  await effect.getByText('Connections may drop').waitFor();
  await effect.getByText("This assumes that the platform sends 92% of the VM's memory.").waitFor();
  assert.match(await page.locator('.downtime-causes').innerText(), /shortens the copy, but hardly the pause.*500 ms.*Quick migration stops the VM first/s);
  for (const edit of [() => page.getByLabel('Memory in use').fill('20'), () => page.getByLabel('SMB Direct').check()]) {
    const before = await effect.textContent();
    await edit();
    await effect.filter({ hasNotText: before }).waitFor();
  }
  await effect.getByText('The VM uses 31% of its memory.').waitFor();
  assert.deepEqual(problems, []);
});

test('the migration times of a cluster', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/migration' });
  const slowest = partOf(page, 'Times per VM');
  const longestTotal = () => slowest.getByRole('row').nth(1).getByRole('cell').nth(3).innerText();

  await t.test('state the number of links, and follow it', async () => {
    await slowest.getByText('over 2 links of 10 GbE').waitFor();
    const withTwo = await longestTotal();
    await page.locator('#estimate-link').fill('1 × 1');
    await page.getByRole('button', { name: 'Use for the cluster' }).click();
    await slowest.getByText('over 1 link of 1 GbE').waitFor();
    assert.notEqual(await longestTotal(), withTwo);
    assert.ok((await partOf(page, 'Times per VM').getByRole('row').count()) > 3);
  });

  await t.test('can be tried on another platform, which changes no plan', async () => {
    const platform = page.getByLabel('Platform', { exact: true });
    const [own, plan] = [await platform.inputValue(), await page.evaluate(() => storedPlan())];
    await platform.selectOption('vsphere-8');
    await page.getByText('vSphere 8 has no quick migration.').waitFor();
    await page.getByText('The cluster keeps its own platform.').waitFor();
    await platform.selectOption(own);
    await page.locator('.time-card').getByRole('heading', { name: 'Quick migration' }).waitFor();
    assert.equal(await page.evaluate(() => storedPlan()), plan);
  });

  await t.test('give the patch window with its timeline and schedule', async () => {
    await openView(page, 'maintenance');
    const duration = page.locator('#window-fit');
    await duration.getByText('Patching 12 hosts').waitFor();
    const before = await duration.innerText();
    assert.match(before, /\d(\.\d)? h\..*Likely range/s);
    await page.getByRole('application', { name: /^Maintenance timeline/ }).waitFor();
    await page.getByText('Schedule, drains and calculation').click();
    await page.getByText('Schedule (h:mm:ss from the start)').click();
    await page.getByRole('rowheader', { name: 'hv12' }).waitFor();
    assert.doesNotMatch(await page.locator('#view').innerText(), /min \d\d s/);
    await page.getByLabel('Host patch time in minutes').fill('60');
    await settled(page);
    await page.getByText('60 min to patch').waitFor();
    assert.notEqual(await duration.innerText(), before);
  });

  await t.test('are calibrated from a log, which can be undone', async () => {
    await openView(page, 'migration');
    const assumed = await longestTotal();
    await page.getByRole('button', { name: 'Calibrate from logs' }).click();
    const log = page.getByLabel('Paste a migration log');
    const read = page.getByRole('button', { name: 'Read the log' });
    await log.fill('not a log');
    await read.click();
    await page.getByRole('alert').getByText('No completed live migration was found').waitFor();
    assert.equal(await log.inputValue(), 'not a log');
    await log.fill(LIBVIRT_LOG);
    await read.click();
    await settled(page);
    assert.equal(await page.getByRole('button', { name: 'Apply these values' }).count(), 0, 'the log is from another platform');
    await log.fill(HYPER_V_LOG);
    await read.click();
    await page.getByRole('button', { name: 'Apply these values' }).click();
    await page.getByRole('link', { name: 'See the new times' }).click();
    await slowest.waitFor();
    await settled(page);
    assert.notEqual(await longestTotal(), assumed);
    await page.getByRole('button', { name: 'Undo', exact: true }).click();
    await slowest.getByRole('cell', { name: assumed.replace(/\s+/g, ' ') }).first().waitFor();
  });
  assert.deepEqual(problems, []);
});

test('the transport that the overview recommends can be chosen for the cluster', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const buffer = Buffer.from(JSON.stringify({
    format: 'headroom-plan', version: 1, platform: 'proxmox-ve',
    hosts: [{ name: 'pve1', count: 3, memoryMib: 262144, cores: 32 }],
    vms: [{ name: 'db', memoryMib: 65536, vcpus: 4, currentHosts: ['pve1'] }],
  }));
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  const card = page.locator('[aria-label=Migration]');
  const [, seconds] = /would take (\d+)/.exec(await page.locator('.migration-line', { hasText: 'insecure mode' }).textContent());
  await openView(page, 'migration');
  await page.getByLabel('Insecure (unencrypted)').click();
  await page.locator('.migration-effect').getByText(`takes about ${seconds} s`).waitFor();
  assert.equal(await page.getByRole('combobox', { name: 'Transport' }).count(), 0);
  // The button shows only while the plan differs from the trial.
  await page.getByRole('button', { name: 'Use for the cluster' }).click();
  await openView(page, 'overview');
  await card.getByText(`${seconds} s in total`).waitFor();
  await page.getByRole('link', { name: 'Migration is unencrypted' }).click();
  await page.waitForFunction(() => document.activeElement.id.includes('insecure'));
  assert.deepEqual(problems, []);
});
