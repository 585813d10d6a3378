// The journey "Four Proxmox hosts, Ceph, three VM sizes", and the rest of "Check my cluster".
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { accessibilityProblems, journey, launchBrowser, openPage, repository, servePage, verdictOf } from './harness.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const field = (page, name) => page.getByLabel(name, { exact: true });
const storageTypes = (page) => field(page, 'Storage').locator('option').allInnerTexts();

/** The error that describes a field. */
async function errorOf(page, name) {
  const input = field(page, name).and(page.locator('[aria-invalid=true]'));
  return page.locator(`#${(await input.getAttribute('aria-describedby')).split(' ').pop()}`).innerText();
}

/** Fills in the form for four 256 GiB Proxmox VE hosts with 720 GiB of VMs. */
async function describeCluster(page, user, chooseStorage) {
  await user.select(field(page, 'Platform'), { label: 'Proxmox VE' });
  await user.fill(field(page, 'Host size 1: Count'), '4');
  await chooseStorage();
  await user.fill(field(page, 'VM size 1: Count'), '20');
  await user.fill(field(page, 'VM size 2: Count'), '24');
  await user.fill(field(page, 'VM size 3: Count'), '4');
}

test('four Proxmox hosts with Ceph and three VM sizes get their verdict in seven steps', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  const capacity = page.locator('.load-figures dd').first().getByText('short');

  const user = journey();
  await describeCluster(page, user, async () => {
    await user.select(field(page, 'Storage'), { label: 'Ceph' });
    assert.equal(await field(page, 'Drives per host').inputValue(), '');
    assert.equal(await field(page, 'Drive size').inputValue(), '');
    await user.fill(field(page, 'Drives per host'), '6');
  });
  await verdictOf(page).getByText('Not safe').waitFor();
  assert.equal(user.steps, 7);
  // Six OSDs of 8 GiB, and 2 GiB for Proxmox VE.
  await page.locator('.quick-reserve').getByText('50 GiB').waitFor();
  await capacity.waitFor();
  assert.match(await page.locator('header.top').innerText(), /Proxmox VE · Ceph · 4 hosts · 48 VMs/);

  // The same hosts have the capacity without Ceph, so its memory decided the verdict.
  await field(page, 'Storage').focus();
  await field(page, 'Storage').selectOption({ label: 'SAN or NAS' });
  await capacity.waitFor({ state: 'detached' });

  await page.locator('header.top').getByRole('button', { name: 'Undo' }).click();
  await capacity.waitFor();
  assert.match(await page.locator('header.top').innerText(), /Ceph/);
  assert.deepEqual(problems, []);
});

test('a cluster manager stays selected after a reload, and KVM with Pacemaker replaces it', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await field(page, 'Platform').selectOption({ label: 'KubeVirt' });
  await page.waitForFunction(() => globalThis.storedPlan()?.includes('"manager":"kubevirt"'));
  await page.reload();
  await page.getByText(/3 control-plane nodes \(/).first().waitFor();
  assert.equal(await field(page, 'Platform').inputValue(), 'kubevirt');
  await field(page, 'Platform').selectOption({ label: 'KVM with CloudStack' });
  await page.waitForFunction(() => globalThis.storedPlan()?.includes('"manager":"cloudstack"'));
  await page.reload();
  await page.getByText(/without a quorum of hosts/).first().waitFor();
  assert.equal(await field(page, 'Platform').inputValue(), 'cloudstack');
  await field(page, 'Platform').selectOption('kvm-pacemaker');
  await page.locator('header.top').getByText('KVM with Pacemaker').waitFor();
  assert.deepEqual(problems, []);
});

test('the form takes pasted sizes, refuses unclear ones, and imports an inventory', async (t) => {
  const context = await launchBrowser(t, { permissions: ['clipboard-read', 'clipboard-write'] });
  const { page, problems } = await openPage(context, await servePage(t), { hash: '' });
  const paste = async (text) => {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await field(page, 'VM size 1: Count').press('Control+v');
  };
  await paste('Count\tMemory\tvCPUs\n30\t8\t2\n5\t32 GiB\t8\n');
  await field(page, 'Host size 1: Cores').fill('2x24');
  await page.locator('header.top').getByText('4 hosts · 37 VMs').waitFor();
  await page.waitForFunction(() => globalThis.storedPlan()?.includes('"cores":48'));
  await paste('erp\t12\t4\n');
  await page.getByText('The meaning of the pasted columns is unclear.').waitFor();
  await paste('VM,Memory (GiB),vCPUs\nerp,12,4\n');
  await page.getByRole('dialog').getByText(/The plan will have 4 hosts .* and 1 VM/).waitFor();
  assert.deepEqual(problems, []);
});

test('an immediate reload keeps the last edit, and no prefix of invalid text', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await field(page, 'Host size 1: Count').fill('5');
  await page.waitForFunction(() => globalThis.storedPlan());
  await field(page, 'VM size 1: Count').fill('9');
  await field(page, 'Host size 1: Memory').selectText();
  await page.keyboard.type('393216');
  await page.reload();
  await page.locator('header.top').getByText('5 hosts · 27 VMs').waitFor();
  assert.equal(await field(page, 'Host size 1: Memory').inputValue(), '256');
});

test('a reload keeps the last edit if the address changes after the reload has begun', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await field(page, 'Host size 1: Count').fill('5');
  await page.waitForURL(/#[^&]{20,}&id=/);
  const bookmark = page.url();
  await field(page, 'VM size 1: Count').evaluate((input) => {
    addEventListener('beforeunload', () => history.replaceState(history.state, '', location.hash.replace(/[^#&]+&/, '')));
    input.value = '9';
    input.dispatchEvent(new InputEvent('input', { bubbles: true }));
  });
  await page.reload();
  assert.match(await page.locator('header.top').getByText('5 hosts').innerText(), /27 VMs/);

  // Only a reload does so. The same address as a bookmark opens the plan in its link, and keeps it.
  await page.goto('about:blank');
  await page.goto(bookmark);
  await page.locator('header.top').getByText('5 hosts · 38 VMs').waitFor();
  await page.reload();
  assert.match(await page.locator('header.top').getByText('5 hosts').innerText(), /38 VMs/);
});

test('an edit that is not drawn yet is saved when the page closes', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await field(page, 'Host size 1: Count').fill('5');
  await page.waitForFunction(() => globalThis.storedPlan());
  const stored = await field(page, 'Host size 1: Memory').evaluate((input) => {
    input.value = '384';
    input.dispatchEvent(new InputEvent('input', { bubbles: true }));
    dispatchEvent(new Event('pagehide'));
    return globalThis.storedPlan();
  });
  assert.match(stored, /393216/);
});

test('the form offers the storage of its platform, marks bad input, and provides the collection scripts', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/new&link=10' });
  await field(page, 'VM size 1: Count').fill('3');
  assert.equal(await errorOf(page, 'Platform'), 'Select a platform.');

  await field(page, 'Platform').selectOption('vsphere-8');
  await field(page, 'Storage').waitFor();
  assert.deepEqual(await storageTypes(page), ['Shared storage (assumed)', 'SAN or NAS', 'vSAN OSA', 'vSAN ESA', 'Nutanix']);
  assert.equal(await field(page, 'Drives per host').count(), 0);
  await field(page, 'Platform').selectOption('azure-local');
  await field(page, 'Drives per host').waitFor();
  assert.deepEqual(await storageTypes(page), ['Storage Spaces Direct']);

  await field(page, 'Drives per host').fill('0');
  await field(page, 'Host size 1: Count').fill('four');
  await button(page, 'Add a VM size').click();
  await field(page, 'VM size 4: Count').fill('5');
  await field(page, 'Host size 1: Memory').fill('262144');
  assert.equal(await errorOf(page, 'Host size 1: Count'), 'Enter a whole number from 1 to 1,000.');
  assert.match(await errorOf(page, 'Drives per host'), /from 1 to/);
  assert.match(await errorOf(page, 'Host size 1: Memory'), /If you mean 256 GiB/);
  assert.equal(await field(page, 'VM size 4: Count').inputValue(), '5');
  assert.deepEqual(await accessibilityProblems(page), []);

  await page.evaluate(() => { location.hash = '/new'; });
  await page.getByText('How to get an export').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save proxmox-ve.sh').click()]);
  assert.equal(download.suggestedFilename(), 'proxmox-ve.sh');
  assert.deepEqual(await readFile(await download.path()), await readFile(join(repository, 'docs/collect/proxmox-ve.sh')));
  assert.deepEqual(problems, []);
});
