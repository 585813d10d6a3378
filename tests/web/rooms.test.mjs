// Two rooms and GPUs, in the form and in the sizing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, launchBrowser, openPage, servePage, settled, verdictOf } from './harness.mjs';
import { columns } from './sizing.mjs';

test('typed rooms and GPUs are drawn and counted, and survive a reload', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  assert.equal(await page.locator('#size-1-gpus').count(), 0);
  await page.locator('#host-size-1-count').fill('6');
  await page.getByLabel('Must survive the failure of').selectOption('room');
  await page.getByRole('button', { name: 'Add GPUs' }).click();
  await page.locator('#size-1-gpus').fill('1');
  await page.locator('#host-size-1-gpus').fill('6');
  // Three hosts have 18 GPUs for the 20 small VMs.
  await page.locator('.verdict-card').getByText(/because of a lack of GPUs/).first().waitFor();
  assert.match(await verdictOf(page).innerText(), /^Not safe/);
  assert.deepEqual(await page.locator('.verdict-picture .board-site').allTextContents(), ['Room A', 'Room B']);
  await settled(page);
  assert.deepEqual(await accessibilityProblems(page), []);

  await page.waitForFunction(() => Object.values(localStorage).some((text) => /"gpuParts":\s*6/.test(text)));
  await page.reload();
  await appStarted(page);
  await page.locator('#host-size-1-gpus').waitFor();
  const values = ['#host-size-1-count', '#host-size-1-gpus', '#size-1-gpus', '#quick-target'].map((id) => page.locator(id).inputValue());
  assert.deepEqual(await Promise.all(values), ['6', '6', '1', 'room']);
  await page.getByLabel('Must survive the failure of').selectOption('1');
  await verdictOf(page).getByText(/of 6 hosts can fail/).waitFor();
  assert.equal(await page.locator('.board-site').count(), 0);
  assert.deepEqual(problems, []);
});

test('each option has its own name and drives, and says what two rooms need', async (t) => {
  const hash = '#/size&rows=140:16:3&memory=512&cores=32&platforms=proxmox-ve,vsphere-8&totaldisk=20';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  await page.locator('#sizing-failures').selectOption('room');
  await page.locator('.sizing-option summary').first().click();
  await page.locator('#sizing-name-1').fill('Quote A');
  await page.locator('#sizing-drives-1').fill('4');
  await page.locator('#sizing-drivesize-1').fill('7.68');
  await page.locator('td:not(.is-pending)').getByText(/Ceph tie-breaker/).first().waitFor();
  const [ceph, san] = await columns(page);
  assert.deepEqual([ceph.name, san.name], ['Quote A', 'Option 2']);
  assert.match(ceph['Hosts that can fail'], /^Safe with a quorum device and a Ceph tie-breaker: 1 of 2 rooms/);
  assert.match(san['Hosts that can fail'], /^Safe with mirrored storage/);
  assert.match(san.Hosts, /^12 × 512 GiB, 32 cores \(6 hosts in each room\)/);
  assert.ok(await page.locator('.sizing-option .sizing-hosts').first().isVisible());
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});
