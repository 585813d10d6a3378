// The journey "Count 1 TiB hosts for Azure Local and Proxmox", and the address of the sizing calculator.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, journey, launchBrowser, loadCore, openPage, partOf, servePage, settled, verdictOf } from './harness.mjs';
import { inOneLine, pdfPages } from './paper.mjs';
import { rvtools } from './workbook.mjs';

const plan = {
  format: 'headroom-plan',
  version: 1,
  name: 'Frankfurt',
  platform: 'vsphere-8',
  hosts: [{ name: 'esx01', count: 8, memoryMib: 512 * 1024, cores: 48 }],
  vms: [
    { name: 'web01', count: 60, memoryMib: 16 * 1024, vcpus: 2 },
    { name: 'payroll01', count: 60, memoryMib: 32 * 1024, vcpus: 4 },
  ],
};

const button = (page, name) => page.getByRole('button', { name, exact: true });
const field = (page, name) => page.getByLabel(name, { exact: true });
const stored = (page) => page.evaluate(() => storedPlan());

/** The host count of each platform, once all are calculated. */
async function totals(page) {
  await page.locator('.sizing-line .state').getByText(/^For /).waitFor({ timeout: 60_000 });
  const read = (cards) => cards.map((card) => [card.querySelector('h2').textContent, Number.parseInt(card.querySelector('.hero').textContent, 10)]);
  return Object.fromEntries(await page.locator('.sizing-total').evaluateAll(read));
}

/** The host counts of the core's own sizing. */
function expected(core, options) {
  return Object.fromEntries(core.size(plan, options).results.map(({ platform, hosts }) => [platform.name, hosts]));
}

/** Clicks “Copy link”, and returns the fragment of the link. */
async function copyLink(page, opener = 'Get a link') {
  await page.evaluate(() => {
    globalThis.copied = undefined;
    navigator.clipboard.writeText = async (text) => {
      globalThis.copied = text;
    };
  });
  if (await button(page, opener).count()) {
    await button(page, opener).click();
    await page.getByLabel('Hide names').check();
    await button(page, 'Copy the link').click();
  } else {
    await button(page, 'Copy link').click();
  }
  return new URL(await (await page.waitForFunction(() => globalThis.copied)).jsonValue()).hash;
}

test('1 TiB hosts are counted for Azure Local and Proxmox VE in four steps, and a link gives the same counts', async (t) => {
  const [served, core] = [await servePage(t), await loadCore()];
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: '' });
  const file = { name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) };
  await page.locator('input[type=file]').first().setInputFiles(file);
  await verdictOf(page).waitFor();
  await page.waitForFunction(() => storedPlan()?.includes('Frankfurt'));
  const before = await stored(page);

  const user = journey();
  await user.click(page.getByRole('link', { name: /^Sizing/ }));
  await user.click(button(page, '1 TiB'));
  await user.click(page.getByRole('checkbox', { name: 'Azure Local' }));
  await user.click(page.getByRole('checkbox', { name: 'Proxmox VE' }));
  assert.equal(user.steps, 4);

  const options = { hosts: [{ memoryMib: 1024 * 1024, cores: 48 }], platforms: ['vsphere-8', 'azure-local', 'proxmox-ve'] };
  const counts = await totals(page);
  assert.deepEqual(counts, expected(core, options));
  // 2,880 GiB need four hosts at 90%, and one more may fail.
  assert.equal(counts['Proxmox VE'], 5);
  assert.match(await page.locator('.sizing-total', { hasText: 'Proxmox VE' }).innerText(), /Set by memory/);
  for (const platform of ['Azure Local', 'Proxmox VE']) {
    const { y, height } = await page.locator('.sizing-total', { hasText: platform }).boundingBox();
    assert.ok(y >= 0 && y + height <= page.viewportSize().height, `${platform} is on the screen`);
  }

  await field(page, 'Yearly growth').fill('20');
  await button(page, '2 hosts').click();
  const grown = await totals(page);
  assert.deepEqual(grown, expected(core, { ...options, tolerate: 2, growthPercent: 20, years: 3 }));
  assert.equal(await stored(page), before);
  assert.match(await page.locator('header.top').innerText(), /VMware vSphere 8 · 8 hosts · 120 VMs/);

  const recipient = await openPage(await launchBrowser(t), served, { hash: await copyLink(page) });
  assert.deepEqual(await totals(recipient.page), grown);
  await field(recipient.page, 'Memory per host').fill('24');
  await settled(recipient.page);
  const refusal = await partOf(recipient.page, 'Why is there no result?').innerText();
  assert.match(refusal, /too small for \d+ VMs/);
  assert.doesNotMatch(refusal, /payroll/);

  // A minimum size lets more hosts fail than the target, and the opened plan agrees.
  await page.keyboard.press('Escape');
  await page.getByText('CPU and margins', { exact: true }).click();
  await field(page, 'Minimum hosts').fill('10');
  await page.getByText('You need 10 hosts').waitFor();
  await totals(page);
  const comparison = page.getByRole('region', { name: 'Comparison' });
  const promised = await comparison.getByRole('cell', { name: /hosts can fail/ }).first().innerText();
  assert.doesNotMatch(promised, /^Any 2 /);
  await page.getByRole('button', { name: /^Open as a plan/ }).first().click();
  await verdictOf(page).getByText(promised).waitFor();
  assert.deepEqual([...problems, ...recipient.problems], []);
});

test('typed VMs need no cluster, and a bad value in the address is explained beside its input', async (t) => {
  const hash = '#/size&rows=80:8:2&memory=lots&platforms=proxmox-ve,hyper-w';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  const inputs = page.getByRole('region', { name: 'Inputs' });
  const errors = await inputs.getByRole('alert').allInnerTexts();
  assert.equal(errors.length, 2);
  assert.match(errors[0], /“lots” is not a number/);
  assert.match(errors[1], /unknown platform “hyper-w”/);
  assert.equal(await button(page, 'Copy link').isDisabled(), true);
  assert.deepEqual(await accessibilityProblems(page), []);

  // Three 256 GiB hosts have the capacity for 640 GiB, but not with Ceph on them.
  await button(page, '256').click();
  assert.deepEqual(await totals(page), { 'Proxmox VE': 4 });
  await button(page, 'Hyperconverged').click();
  assert.deepEqual(await totals(page), { 'Proxmox VE': 5 });
  assert.match(await page.locator('.sizing-minimums').innerText(), /Memory\s+5\s+hosts\s+CPU by ratio\s+3\s+hosts\s+Data protection\s+3\s+hosts\s+Quorum\s+3\s+hosts/);

  await field(page, 'Add another platform').selectOption('kvm-pacemaker');
  assert.equal(await page.getByRole('checkbox', { name: 'KVM with Pacemaker' }).isChecked(), true);
  assert.equal(await field(page, 'Add another platform').inputValue(), '');
  const counts = await totals(page);
  assert.equal(await copyLink(page), new URL(page.url()).hash);
  await page.reload();
  assert.deepEqual(await totals(page), counts);
  assert.equal(await stored(page), null);
  assert.deepEqual(problems, []);
});

test('totals, drives and prices give a ranked count with its overheads', async (t) => {
  const hash = '#/size&platforms=proxmox-ve-9.2,nutanix-ahv';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  await button(page, 'Totals').click();
  await page.getByText('Prices', { exact: true }).click();
  const typed = { 'Total vCPUs': '120', 'Total disk space': '54', 'Drives per host': '6', 'Drive size': '3.84', 'Price per host': '1000' };
  for (const [label, text] of Object.entries(typed)) await field(page, label).fill(text);
  assert.deepEqual(Object.values(await totals(page)), [7, 10]);
  assert.match(await page.locator('.sizing-total').first().innerText(), /Nutanix.*Cheapest.*Safe · Bare minimum 5 · Cost 7,000/s);

  await page.getByText('Storage details', { exact: true }).click();
  await field(page, 'Data protection').selectOption('three-copies');
  assert.deepEqual(Object.values(await totals(page)), [9, 10]);
  await page.getByText('Calculation, overheads and settings').first().click();
  assert.match(await page.getByRole('table', { name: 'Where the capacity goes' }).innerText(), /Data protection.*108 TB/);
  assert.deepEqual(await accessibilityProblems(page), []);

  await page.reload();
  assert.deepEqual(Object.values(await totals(page)), [9, 10]);
  assert.equal(await field(page, 'Data protection').inputValue(), 'three-copies');
  assert.deepEqual(problems, []);
});

test('an RVTools export gives a printed comparison of two platforms on the same hosts', async (t) => {
  const [served, core] = [await servePage(t), await loadCore()];
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: '' });
  const choose = (input, name, buffer) => input.setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  const box = (name) => page.getByRole('checkbox', { name });
  const subject = (text) => page.locator('.sizing-line .state').getByText(text).waitFor();
  const cells = (name) => page.locator('.sizing-table').getByRole('row', { name }).getByRole('cell').allInnerTexts();
  // Two clusters, of four hosts and of one. The first has about 1,100 GiB of VMs on hosts of 512 GiB.
  await choose(page.locator('input[type=file]').first(), 'rvtools.xlsx', rvtools(200, 4));
  await button(page, 'Size a replacement').click();
  await button(page, 'The same').click();
  await subject(/^Cluster 1 on its 4 hosts/);
  await box(/^Cluster 2/).check();
  await subject(/^Merged into one cluster of 5 hosts/);
  await box(/^Cluster 2/).uncheck();
  await box('VMware vSphere 8').uncheck();
  await box('Proxmox VE').check();
  await box('Hyper-V, Windows Server 2025').check();
  await subject(/^Cluster 1 on its 4 hosts/);
  assert.equal(await page.locator('.sizing-line .big').innerText(), 'Safe on both platforms');
  assert.deepEqual(await cells(/^Hosts that can fail/), ['1', '1']);
  const headroom = await cells(/^Headroom/);
  assert.match(page.url(), /&onto=same&/);
  assert.deepEqual(await accessibilityProblems(page), []);

  await button(page, 'Add to report').click();
  await page.getByText(/^Option 2: Cluster 1 on its 4 hosts/).waitFor();
  const printed = inOneLine(await pdfPages(page));
  assert.match(printed, /Option 1 Safe Proxmox VE Option 2 Safe Hyper-V/);
  assert.ok(printed.includes(`Hosts that can fail 1 1 Headroom ${headroom.join(' ')}`), printed);
  assert.equal(printed.split('convert one host at a time').length, 2, 'a shared sentence appears once');

  await button(page, 'Add a replacement option').click();
  await button(page, 'Of a cluster').click();
  await subject(/Cluster 2/);
  assert.match(page.url(), /&onto=2&/);

  await button(page, 'From a file').click();
  await choose(page.locator('.sizing-file input'), 'quote.csv', Buffer.from('Host,Memory (GiB),Cores\noffer1,1024,96\noffer2,1024,96\noffer3,768,96'));
  await subject('Cluster 1 on 3 given hosts');
  const quoted = await cells(/^Headroom/);
  const link = await copyLink(page, 'Share');
  const hidden = core.decodeLink(decodeURIComponent(link.match(/hostfile=([^&]+)/)[1]));
  assert.doesNotMatch(JSON.stringify(hidden), /offer/);
  await page.reload();
  await subject('Cluster 1 on 3 given hosts');
  assert.deepEqual(await cells(/^Headroom/), quoted);
  await page.getByRole('button', { name: 'Open as a plan: Proxmox VE' }).click();
  await verdictOf(page).getByText(/Any 1 of 3 hosts can fail/).waitFor();
  await page.getByText(`${Number.parseInt(quoted[0], 10)} more VMs`).first().waitFor();
  assert.deepEqual(problems, []);
});
