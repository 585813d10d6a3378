// The journeys "Hand a client a report" and "Does patching fit in four hours?", and printed views.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, hideNames, journey, launchBrowser, openPage, openView, partOf, servePage, settled, verdictOf } from './harness.mjs';
import { inOneLine, pdfPages } from './paper.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const hostsOfOptions = (page) => page.locator('.sizing-option .sizing-hosts').allTextContents();
const upload = (page, name, text) => page.locator('.menu input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

/** Four clusters of three 128 GiB hosts, with VMs of 16 GiB. North cannot lose a host. */
function fleet() {
  const clusters = Object.entries({ North: 18, South: 9, West: 6, Lab: 3 });
  const hosts = clusters.flatMap(([name]) => [0, 1, 2].map((host) => `${name},${name}-h${host},128,32`));
  const vms = clusters.flatMap(([name, length]) => Array.from({ length }, (_, at) => `${name},${name}-vm${at},16,2,${name}-h${at % 3}`));
  return ['Cluster,Host,Memory (GiB),Cores', ...hosts, '', 'Cluster,VM,Memory (GiB),vCPUs,Host', ...vms].join('\n');
}

async function assertUsable(page) {
  for (const [width, colorScheme] of [[390, 'dark'], [1280, 'light']]) {
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme });
    assert.deepEqual(await accessibilityProblems(page), []);
    assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= width);
  }
}

/** Prints the view, checks that every page has the subject and the date, and returns the text. */
async function print(page, subject) {
  const pages = await pdfPages(page);
  const date = await page.locator('.print-header p').getAttribute('data-date');
  assert.match(date, /\d{4}/);
  for (const one of pages) assert.ok(inOneLine([one]).includes(`${subject} ${date}`), one.text);
  return inOneLine(pages);
}

test('three clusters are sized together and reported in eight steps', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await upload(page, 'sites.csv', fleet());
  await page.getByRole('heading', { name: '1 of 4 clusters is not safe' }).waitFor();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Export Markdown').click()]);
  const markdown = await readFile(await file.path(), 'utf8');
  for (const part of [/\| North \| Not safe \|.* 1\d\d% \| Add /, /Checks of North:\n\n.*\n.*\n\| Capacity \| Fail /, /After this change/]) assert.match(markdown, part);

  const user = journey();
  await user.click(button(page, 'Size a replacement'));
  await user.click(page.getByRole('checkbox', { name: /^Lab/ }));
  await user.click(button(page, 'Add an option'));
  await user.select(page.locator('#sizing-platforms-2'), 'proxmox-ve');
  await page.getByText('For 33 VMs with 528 GiB and 66 vCPUs').waitFor();
  // 528 GiB need five of today's hosts, and one more may fail.
  assert.deepEqual(await hostsOfOptions(page), ['6 × 128 GiB, 32 cores', '6 × 128 GiB, 32 cores']);
  await assertUsable(page);
  await user.click(page.getByRole('link', { name: /^All clusters/ }).first());
  await user.click(button(page, 'Client report'));
  await user.fill(page.getByLabel('Title'), '<b>Review</b> & plan');
  await user.fill(page.getByLabel('Author'), 'Operations');
  assert.equal(user.steps, 8);

  await settled(page);
  await assertUsable(page);
  const text = await print(page, '<b>Review</b> & plan');
  for (const part of [
    /Prepared by Operations .* 1 of 4 clusters is not safe/,
    /Lab Safe/,
    /does not name the platform/,
    /What to buy Buy [\d,]+ GiB of memory for existing hosts\./,
    /Shopping list .* North Memory upgrade of \d+ GiB for one host 3/,
    /Option 2: 6 hosts for North, South and West/,
    /Not safe: .* The VMs need .* GiB short/,
    /Advice Recommended: Add \d+ GiB of memory to each host\. Result: Safe\. Possible fixes .* Add \d+ GiB of memory to each host .* Safe .* Buy 1 host .* Steps of fix 1/,
    /Option 1 .* Option 2 Proxmox.* Hosts 6 × 128 GiB/,
  ]) assert.match(text, part);
  assert.equal(text.split('storage performance are not sized').length, 2, 'an assumption appears once');
  assert.doesNotMatch(text, /Appendix|Calculating|Remove/);

  await button(page, 'Remove Option 1').click();
  await page.getByText(/^Option 1: 6 hosts for North, South and West, merged \(Proxmox/).waitFor();
  await button(page, 'Edit the replacement options').click();
  await button(page, 'Select all').click();
  await button(page, 'Select none').click();
  await page.getByRole('alert').getByText('Select at least one cluster.').waitFor();
  await page.getByRole('checkbox', { name: /^North/ }).check();
  await page.goBack();
  await page.getByText(/^Option 1: 4 hosts for North \(/).waitFor();
  await page.reload();
  await appStarted(page);
  await page.getByText(/^Option 1: 4 hosts for North \(Proxmox/).waitFor();
  assert.equal(await page.getByLabel('Author').inputValue(), 'Operations');

  await button(page, 'Edit the replacement options').click();
  await page.getByRole('button', { name: /^Open as a plan/ }).first().click();
  await verdictOf(page).getByText(/Any 1 of 4 hosts can fail/).waitFor();
  assert.match(await page.locator('header.top').innerText(), /North on Proxmox VE.*4 hosts · 18 VMs/s);
  assert.deepEqual(problems, []);
});

test('an open cluster', async (t) => {
  const served = await servePage(t);
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: '' });
  const vms = Array.from({ length: 80 }, (_, at) => ({ name: `app-${at}-x`, memoryMib: 8192, vcpus: 2 }));
  const hosts = [{ name: 'hv1', count: 8, memoryMib: 262_144, cores: 32 }];
  await upload(page, 'plan.json', JSON.stringify({ format: 'headroom-plan', version: 1, name: 'Depot', platform: 'hyper-v-2022', hosts, vms }));
  await verdictOf(page).getByText('of 8 hosts').waitFor();

  await t.test('has its four-hour window checked in three steps', async () => {
    const user = journey();
    await user.click(page.getByRole('link', { name: /^Migration How long/ }));
    await user.click(page.getByRole('link', { name: 'Patch window', exact: true }));
    await user.click(button(page, '4 h'));
    assert.equal(user.steps, 3);
    // Eight patches of 30 minutes leave no time for the migrations.
    const lead = page.locator('#view h2').first();
    await lead.getByText(/^Does not fit in 4 h\. It takes about 4\.\d h\.$/).waitFor();
    await page.getByText('Use 2 windows.').waitFor();
    await assertUsable(page);
    assert.match(await print(page, 'Depot'), /Host patch time in minutes/);
    const faster = page.getByRole('button', { name: /^Patch \d hosts per wave/ });
    const [, promised] = (await faster.innerText()).split(': ');
    await faster.click();
    await lead.getByText(`Fits in 4 h. It takes about ${promised}.`).waitFor();
  });

  await t.test('is printed with its inputs, column headers and every VM', async () => {
    await openView(page, 'plan/vms');
    const inventory = await print(page, 'Depot');
    assert.match(inventory, /Name Count Memory vCPUs Runs on/);
    assert.deepEqual(vms.filter(({ name }) => !inventory.includes(name)), []);
    await openView(page, 'calculator');
    assert.match(await print(page, 'Depot'), /This assumes a 10\sGbit\/s link/);
    await openView(page, 'size');
    const sizing = await print(page, 'Depot');
    for (const part of [/For 80 VMs with 640 GiB/, /Must survive.* 1 host failure/, /Storage.* As today/]) assert.match(sizing, part);
  });

  await t.test('has its sizing in its own report', async () => {
    await page.locator('#sizing-cores-1').fill('48');
    await openView(page, 'short');
    await partOf(page, 'Replacement options').getByText('5 × 256 GiB, 48 cores').waitFor();
  });

  await t.test('is shared without the names of excluded VMs', async () => {
    await openView(page, 'size');
    await page.getByText('Margins, disks and licenses').click();
    await page.getByLabel('Exclude VMs by name').fill('app-7-x');
    await page.getByText('For 79 VMs').waitFor();
    await page.evaluate(() => { navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; });
    await button(page, 'Share').click();
    await hideNames(page);
    await button(page, 'Copy the link').click();
    const { hash } = new URL(await (await page.waitForFunction(() => globalThis.copied)).jsonValue());
    const { page: recipient } = await openPage(await launchBrowser(t), served, { hash });
    await recipient.getByText('For 79 VMs').waitFor();
    assert.match(await recipient.getByLabel('Exclude VMs by name').inputValue(), /^vm\d+$/);
  });
  assert.deepEqual(problems, []);
});
