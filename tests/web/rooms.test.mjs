// Two rooms and GPUs, in the form and in the sizing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, hideNames, launchBrowser, openPage, servePage, settled, verdictOf } from './harness.mjs';
import { columns } from './sizing.mjs';

test('typed rooms and GPUs are drawn and counted, and survive a reload', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  assert.equal(await page.locator('#size-1-gpus').count(), 0);
  await page.locator('#quick-platform').selectOption('hyper-v-2025');
  await page.locator('#host-size-1-count').fill('6');
  await page.getByLabel('Must survive the failure of').selectOption('room');
  await page.getByRole('button', { name: 'Add GPUs' }).click();
  await page.locator('#size-1-gpus').fill('1');
  await page.locator('#host-size-1-gpus').fill('6');
  // Three hosts have 18 GPUs for the 20 small VMs.
  await page.locator('.verdict-card').getByText(/because too few GPUs are free/).first().waitFor();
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

test('two rooms are finished in the form, and a link without names keeps them', async (t) => {
  const [browser, served] = [await launchBrowser(t), await servePage(t)];
  const { page, problems } = await openPage(browser, served, { hash: '' });
  await page.locator('#quick-platform').selectOption('vsphere-8');
  await page.locator('#host-size-1-count').fill('6');
  await page.getByLabel('Must survive the failure of').selectOption('room');
  await page.locator('#quick-storage').selectOption({ label: 'SAN or NAS, mirrored between the rooms' });
  await verdictOf(page).getByText('Unconfirmed').waitFor();
  await page.getByLabel('Witness or tie-breaker').selectOption({ label: 'In Room A' });
  await verdictOf(page).getByText('Not safe').waitFor();
  await page.getByLabel('Witness or tie-breaker').selectOption({ label: 'In a third location' });
  await verdictOf(page).getByText('Safe', { exact: true }).waitFor();
  await settled(page);
  assert.deepEqual(await accessibilityProblems(page), []);

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await hideNames(page);
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => { globalThis.copied = text; };
  });
  await page.getByRole('button', { name: 'Copy the link' }).click();
  const link = await (await page.waitForFunction(() => globalThis.copied)).jsonValue();
  const received = (await openPage(await launchBrowser(t), served, { hash: new URL(link).hash })).page;
  const values = ['#host-size-1-count', '#quick-target', '#quick-storage', '#quick-witness'].map((id) => received.locator(id).inputValue());
  assert.deepEqual(await Promise.all(values), ['6', 'room', 'external-mirrored', 'elsewhere']);
  assert.deepEqual(problems, []);
});

test('growth adds the GPUs of the new VMs', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await page.locator('#quick-platform').selectOption('vsphere-8');
  await page.getByRole('button', { name: 'Add GPUs' }).click();
  await page.locator('#host-size-1-count').fill('4');
  await page.locator('#host-size-1-gpus').fill('8');
  await page.locator('#size-1-gpus').fill('1');
  await verdictOf(page).getByText('Safe', { exact: true }).waitFor();
  await page.getByRole('link', { name: /^Sizing/ }).click();
  await page.locator('#sizing-growth').fill('26');
  // In three years, 20 VMs with a GPU become 41. Six hosts have enough GPUs, and one more may fail.
  await page.locator('.sizing-hosts').getByText(/^7 × /).waitFor({ state: 'attached' });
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
