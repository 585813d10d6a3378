// The journeys "Four large hosts or six small ones?" and "Count 1 TiB hosts", and the address of the sizing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildCli, headroom } from './cli.mjs';
import { accessibilityProblems, hideNames, journey, launchBrowser, loadCore, openPage, openView, partOf, servePage, settled, verdictOf } from './harness.mjs';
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

const option = (page, number) => page.getByRole('group', { name: `Option ${number}` });
const calculated = (page) => page.locator('.sizing-line .state').getByText(/^For /).waitFor({ timeout: 60_000 });

/** The cells of each column by their labels, once all are calculated. */
async function columns(page) {
  await calculated(page);
  const read = (tables) => tables.flatMap((table) => [...table.rows[0].cells].slice(1).map((header) => ({
    name: header.querySelector('.sizing-name').firstChild.textContent,
    platform: header.querySelector('[id^=sizing-platforms]')?.selectedOptions[0].text,
    ...Object.fromEntries([...table.tBodies[0].rows].map(({ cells }) => [cells[0].textContent, cells[header.cellIndex].textContent.trim()])),
  })));
  return page.locator('.sizing-options table').evaluateAll(read);
}

/** The host count of each option, by its platform. */
async function totals(page) {
  const options = (await columns(page)).filter(({ platform }) => platform);
  return Object.fromEntries(options.map(({ platform, Hosts }) => [platform, Number.parseInt(Hosts, 10)]));
}

/** The host counts of the core's own sizing. */
function expected(core, options) {
  return Object.fromEntries(core.size(plan, options).results.map(({ platform, hosts }) => [platform.name, hosts]));
}

/** Copies the link of the options or, without names, of the plan that has them. Returns its fragment. */
async function copyLink(page) {
  await page.evaluate(() => {
    globalThis.copied = undefined;
    navigator.clipboard.writeText = async (text) => {
      globalThis.copied = text;
    };
  });
  if (await button(page, 'Copy link').count()) {
    await button(page, 'Copy link').click();
  } else {
    await button(page, 'Share').click();
    await hideNames(page);
    await button(page, 'Copy the link').click();
  }
  return new URL(await (await page.waitForFunction(() => globalThis.copied)).jsonValue()).hash;
}

/** Asserts that each cell of a column has the figure that the CLI gives for its plan. */
function assertAssessed(column, plan) {
  const text = headroom(['assess', '-'], plan).replace(/\s+/g, ' ');
  const [, status, failures, hosts] = /(Safe|Tight): Any (\d+) of (\d+) hosts/.exec(text);
  const [, percent, remaining] = /(\d+)% full.*? ([\d,]+) GiB remain/.exec(text);
  const [, more, size] = /(\d+) more VMs of (\d+ GiB)/.exec(text);
  const [, migration] = /moves in (.+?), and/.exec(text);
  const [{ memoryMib, cores }] = JSON.parse(plan).hosts;
  assert.equal(column.Hosts, `${hosts} × ${memoryMib / 1024} GiB, ${cores} cores`);
  assert.equal(column['Hosts that can fail'], `${status}: ${failures} of ${hosts}`);
  assert.ok(column.Memory.startsWith(`${percent}% of ${remaining} GiB`), column.Memory);
  assert.match(column.Headroom, new RegExp(`^${more}\\D+${size}`));
  assert.equal(column['Slowest migration'], migration);
  const schedule = headroom(['assess', '-', '--schedule'], plan).replace(/\s+/g, ' ');
  assert.ok(schedule.includes(column['Patching all hosts']), `${column['Patching all hosts']}: ${schedule}`);
  assert.equal(column['Licensed cores'], String(hosts * cores));
}

test('four large hosts stand beside six small ones after two clicks, and stay with the plan', async (t) => {
  buildCli();
  const [served, context] = [await servePage(t), await launchBrowser(t)];
  const { page, problems } = await openPage(context, served, { hash: '#/new&platform=hyper-v-2025&hosts=5&memory=384&cores=32&rows=60:16:2,4:64:8' });
  await verdictOf(page).getByText('of 5 hosts').waitFor();
  const type = async (number, ...values) => {
    for (const [at, id] of ['count', 'memory', 'cores'].entries()) await page.locator(`#sizing-${id}-${number}`).fill(values[at]);
  };
  await page.getByRole('link', { name: /^Sizing/ }).click();
  await type(1, '4', '768', '48');
  await button(page, 'Add an option').click();
  await type(2, '6', '384', '32');
  await page.getByText('6 × 384 GiB, 32 cores').waitFor();
  const shown = await columns(page);
  assert.deepEqual(shown.map(({ name }) => name), ['Today', 'Option 1', 'Option 2']);
  assert.deepEqual(await accessibilityProblems(page), []);

  await page.waitForFunction(() => /memory=384;cores=32[^"]*count=6/.test(storedPlan()));
  const today = await stored(page);
  const table = headroom(['size', '-', '--onto', '4,768GiB,48', '--onto', '6,384GiB,32'], today).replace(/\s+/g, ' ');
  for (const label of ['Hosts that can fail', 'Headroom', 'Slowest migration', 'Patching all hosts', 'Licensed cores']) {
    assert.ok(table.includes([label, ...shown.map((column) => column[label])].join(' ')), `${label}: ${table}`);
  }
  assertAssessed(shown[0], today);
  await page.close();
  const { page: returned } = await openPage(context, served, { hash: '' });
  await returned.getByRole('link', { name: /^Sizing/ }).click();
  assert.deepEqual(await columns(returned), shown);

  const { page: recipient } = await openPage(await launchBrowser(t), served, { hash: await copyLink(returned) });
  assert.deepEqual(await columns(recipient), shown);
  await openView(recipient, 'short');
  await partOf(recipient, 'Replacement options').getByText('6 × 384 GiB, 32 cores').first().waitFor();
  const printed = inOneLine(await pdfPages(recipient));
  assert.ok(printed.includes(['Headroom', ...shown.map((column) => column.Headroom)].join(' ')), printed);

  await returned.keyboard.press('Escape');
  for (const column of shown.slice(1)) {
    await button(returned, `Open as a plan: ${column.name}`).click();
    const count = Number.parseInt(column.Hosts, 10);
    await returned.waitForFunction((count) => JSON.parse(storedPlan())?.hosts[0].count === count, count);
    assertAssessed(column, await stored(returned));
    await returned.goBack();
    await calculated(returned);
  }
  assert.deepEqual(problems, []);
});

test('1 TiB hosts are counted for Azure Local and Proxmox VE in five steps, and a link gives the same counts', async (t) => {
  const [served, core] = [await servePage(t), await loadCore()];
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: '' });
  const file = { name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) };
  await page.locator('input[type=file]').first().setInputFiles(file);
  await verdictOf(page).waitFor();
  await page.waitForFunction(() => storedPlan()?.includes('Frankfurt'));
  const before = await stored(page);

  const user = journey();
  await user.click(page.getByRole('link', { name: /^Sizing/ }));
  await user.fill(page.locator('#sizing-memory-1'), '1 TiB');
  await user.select(field(option(page, 1), 'Platform'), 'azure-local');
  await user.click(button(page, 'Add an option'));
  await user.select(field(option(page, 2), 'Platform'), 'proxmox-ve');
  assert.equal(user.steps, 5);

  const options = { hosts: [{ memoryMib: 1024 * 1024, cores: 48 }], platforms: ['azure-local', 'proxmox-ve'] };
  const counts = await totals(page);
  assert.deepEqual(counts, expected(core, options));
  // 2,880 GiB need four hosts at 90%, and one more may fail.
  assert.equal(counts['Proxmox VE'], 5);
  assert.match((await columns(page)).at(-1).Hosts, /Set by memory/);
  const { y, height } = await page.getByRole('row', { name: /^Hosts that can fail/ }).boundingBox();
  assert.ok(y >= 0 && y + height <= page.viewportSize().height, 'the results are on the screen');

  await field(page, 'Yearly growth').fill('20');
  await button(page, '2 hosts').click();
  const grown = await totals(page);
  assert.deepEqual(grown, expected(core, { ...options, tolerate: 2, growthPercent: 20, years: 3 }));
  const { hosts, vms } = JSON.parse(before);
  assert.deepEqual(JSON.parse(await stored(page)).hosts, hosts);
  assert.deepEqual(JSON.parse(await stored(page)).vms, vms);
  assert.match(await page.locator('header.top').innerText(), /VMware vSphere 8 · 8 hosts · 120 VMs/);

  const recipient = await openPage(await launchBrowser(t), served, { hash: await copyLink(page) });
  assert.deepEqual(await totals(recipient.page), grown);
  await recipient.page.locator('#sizing-memory-2').fill('24');
  await settled(recipient.page);
  const refusal = await partOf(recipient.page, 'Why is there no result?').innerText();
  assert.match(refusal, /too small for \d+ VMs/);
  assert.doesNotMatch(refusal, /payroll/);

  // A minimum size lets more hosts fail than the target, and the opened plan agrees.
  await page.keyboard.press('Escape');
  await page.getByText('CPU and margins', { exact: true }).click();
  await field(page, 'Minimum hosts').fill('10');
  await page.getByText('You need 10 hosts').waitFor();
  const [promised] = /\d+ of 10/.exec((await columns(page)).at(-1)['Hosts that can fail']);
  assert.doesNotMatch(promised, /^2 /);
  await button(page, 'Open as a plan: Option 2').click();
  await verdictOf(page).getByText(`Any ${promised} hosts can fail`).waitFor();
  assert.deepEqual([...problems, ...recipient.problems], []);
});

test('Undo reverses one change of the options', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  const file = { name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) };
  await page.locator('input[type=file]').first().setInputFiles(file);
  await page.waitForFunction(() => storedPlan()?.includes('Frankfurt'));
  await page.getByRole('link', { name: /^Sizing/ }).click();
  const memories = () => page.locator('input[id^=sizing-memory-]').evaluateAll((inputs) => inputs.map((input) => input.value));
  await page.locator('#sizing-memory-1').fill('384');
  await button(page, 'Add an option').click();
  await page.locator('#sizing-memory-2').fill('768');
  await button(page, 'Remove Option 2').click();
  for (const expected of [['384', '768'], ['384', '384'], ['384']]) {
    await button(page, 'Undo').click();
    await settled(page);
    assert.deepEqual(await memories(), expected);
  }
  assert.deepEqual(problems, []);
});

test('typed VMs need no cluster, and a bad value in the address is explained beside its input', async (t) => {
  const hash = '#/size&rows=80:8:2&memory=lots&platforms=proxmox-ve,hyper-w';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  const errors = await option(page, 2).getByRole('alert').allInnerTexts();
  assert.equal(errors.length, 2);
  assert.match(errors[0], /“lots” is not a number/);
  assert.match(errors[1], /unknown platform “hyper-w”/);
  assert.deepEqual(await accessibilityProblems(page), []);

  // Three 256 GiB hosts have the capacity for 640 GiB, but not with Ceph on them.
  await button(page, 'Remove Option 2').click();
  await page.locator('#sizing-memory-1').fill('256');
  assert.deepEqual(await totals(page), { 'Proxmox VE': 4 });
  await button(page, 'Hyperconverged').click();
  assert.deepEqual(await totals(page), { 'Proxmox VE': 5 });
  assert.match(await page.locator('.sizing-minimums').innerText(), /Memory\s+5\s+hosts\s+CPU by ratio\s+3\s+hosts\s+Data protection\s+3\s+hosts\s+Quorum\s+3\s+hosts/);

  await button(page, 'Add an option').click();
  await field(option(page, 2), 'Platform').selectOption('kvm-pacemaker');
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
  const typed = { 'Total vCPUs': '120', 'Total disk space': '54', 'Drives per host': '6', 'Drive size': '3.84', 'Price per host, option 1': '1000', 'Price per host, option 2': '1000' };
  for (const [label, text] of Object.entries(typed)) await field(page, label).fill(text);
  assert.deepEqual(Object.values(await totals(page)), [10, 7]);
  assert.deepEqual((await columns(page)).map(({ Cost }) => Cost.replace(' + licenses', '')), ['10,000', '7,000 Cheapest']);

  await page.getByText('Storage details', { exact: true }).click();
  await field(page, 'Data protection').selectOption('three-copies');
  assert.deepEqual(Object.values(await totals(page)), [10, 9]);
  await page.getByText('Calculation, overheads and settings').last().click();
  assert.match(await page.getByRole('table', { name: 'Where the capacity goes' }).innerText(), /Data protection.*108 TB/);
  assert.deepEqual(await accessibilityProblems(page), []);

  await page.reload();
  assert.deepEqual(Object.values(await totals(page)), [10, 9]);
  assert.equal(await field(page, 'Data protection').inputValue(), 'three-copies');
  assert.deepEqual(problems, []);
});

test('an RVTools export gives a printed comparison of two platforms on the same hosts', async (t) => {
  const served = await servePage(t);
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: '' });
  const choose = (input, name, buffer) => input.setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  const box = (name) => page.getByRole('checkbox', { name });
  const subject = (text) => page.locator('td:not(.is-pending)').getByText(text).last().waitFor();
  const cells = async (label) => (await columns(page)).filter(({ platform }) => platform).map((column) => column[label]);
  const select = (number, label, key) => field(option(page, number), label).selectOption(key);
  // Two clusters, of four hosts and of one. The first has about 1,100 GiB of VMs on hosts of 512 GiB.
  await choose(page.locator('input[type=file]').first(), 'rvtools.xlsx', rvtools(200, 4));
  await button(page, 'Size a replacement').click();
  await select(1, 'Hosts', 'same');
  await subject(/^Cluster 1 on its 4 hosts/);
  await box(/^Cluster 2/).check();
  await subject(/^Merged into one cluster of 5 hosts/);
  await box(/^Cluster 2/).uncheck();
  await select(1, 'Platform', 'proxmox-ve');
  await button(page, 'Add an option').click();
  await select(2, 'Platform', 'hyper-v-2025');
  await subject(/^Cluster 1 on its 4 hosts/);
  assert.deepEqual(await cells('Hosts that can fail'), ['Safe: 1 of 4', 'Safe: 1 of 4']);
  assert.equal(await page.locator('.sizing-line .big').innerText(), 'Safe with both options');
  const more = await cells('Headroom');
  assert.deepEqual(await accessibilityProblems(page), []);

  await openView(page, 'clusters');
  await button(page, 'Client report').click();
  await page.getByText(/^Option 2: Cluster 1 on its 4 hosts/).waitFor();
  const printed = inOneLine(await pdfPages(page));
  assert.match(printed, /Option 1 Proxmox VE Option 2 Hyper-V/);
  assert.ok(printed.includes(`Headroom ${more.join(' ')}`), printed);
  assert.equal(printed.split('convert one host at a time').length, 2, 'a shared sentence appears once');

  await button(page, 'Edit the replacement options').click();
  await button(page, 'Remove Option 2').click();
  await select(1, 'Hosts', '2');
  await subject(/Cluster 2/);

  await select(1, 'Hosts', 'file');
  await choose(page.locator('.sizing-file input'), 'quote.csv', Buffer.from('Host,Memory (GiB),Cores\noffer1,1024,96\noffer2,1024,96\noffer3,768,96'));
  await subject('Cluster 1 on 3 given hosts');
  const quoted = await cells('Headroom');
  const { page: recipient } = await openPage(await launchBrowser(t), served, { hash: await copyLink(page) });
  await subject('Cluster 1 on 3 given hosts');
  assert.equal((await columns(recipient)).at(-1).Headroom, quoted[0]);
  assert.doesNotMatch(await recipient.locator('#view').textContent(), /offer/);
  await page.reload();
  assert.deepEqual(await cells('Headroom'), quoted);
  await button(page, 'Open as a plan: Option 1').click();
  await verdictOf(page).getByText(/Any 1 of 3 hosts can fail/).waitFor();
  await page.getByText(`${Number.parseInt(quoted[0], 10)} more VMs`).first().waitFor();
  assert.deepEqual(problems, []);
});

test('all saved options of a fleet open, each with its own clusters, growth and margins', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  const plans = ['East', 'West'].map((name, at) => JSON.stringify({ ...plan, name, vms: plan.vms.slice(at, at + 1) }));
  const inputs = (at) => `vms=fleet;clusters=${(at % 2) + 1};memory=512;cores=48;platforms=vsphere-8;failures=${(at % 3) + 1};storage=default;growth=${at * 5 + 5};years=1`;
  const report = Array.from({ length: 8 }, (_, at) => ['option', inputs(at)]);
  const buffer = Buffer.from(JSON.stringify({ format: 'headroom-fleet', version: 1, plans, report }));
  await page.locator('.menu input[type=file]').setInputFiles({ name: 'fleet.json', mimeType: 'application/json', buffer });
  await button(page, 'Size a replacement').click();
  const core = await loadCore();
  const sized = (at) => core.size(JSON.parse(plans[at % 2]), { hosts: [{ memoryMib: 512 * 1024, cores: 48 }], tolerate: (at % 3) + 1, growthPercent: at * 5 + 5, years: 1 });
  const counts = async () => (await columns(page)).map(({ Hosts }) => Number.parseInt(Hosts, 10));
  const expected = report.map((_, at) => sized(at).results[0].hosts);
  assert.deepEqual(await counts(), expected);
  assert.equal(await button(page, 'Add an option').isDisabled(), true);

  await option(page, 2).getByRole('button', { name: 'Show its own VMs and margins' }).click();
  assert.equal(await field(page, 'Yearly growth').inputValue(), '10');
  await button(page, '3 hosts').click();
  assert.deepEqual(await counts(), expected.with(1, expected[1] + 1));
  assert.deepEqual(problems, []);
});
