// The journeys "Four large hosts or six small ones?" and "Count 1 TiB hosts", and the address of the sizing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildCli, headroom } from './cli.mjs';
import { accessibilityProblems, chooseFromMenu, hideNames, isFull, journey, launchBrowser, openPage, openView, partOf, servePage, settled, verdictOf } from './harness.mjs';
import { inOneLine, pdfPages } from './paper.mjs';
import { calculated, choose, columns, toggleDetails, toggleSettings } from './sizing.mjs';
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

/** The host count of each option, by its platform. */
async function totals(page) {
  const options = (await columns(page)).filter(({ platform }) => platform);
  return Object.fromEntries(options.map(({ platform, Hosts }) => [platform, Number.parseInt(Hosts, 10)]));
}

/** The results of the CLI's sizing for a plan file. The options are separated by spaces. */
const sized = (text, options) => JSON.parse(headroom(['size', '-', '--format=json', ...options.split(' ')], text)).results;

/** Its host counts for the plan, by platform. */
function expected(options) {
  return Object.fromEntries(sized(JSON.stringify(plan), options).map(({ platform, hosts }) => [platform.name, hosts]));
}

/** Copies the link of the plan without names. Returns its fragment. */
async function copyLink(page) {
  await page.evaluate(() => {
    globalThis.copied = undefined;
    navigator.clipboard.writeText = async (text) => {
      globalThis.copied = text;
    };
  });
  await button(page, 'Share').click();
  await hideNames(page);
  await button(page, 'Copy the link').click();
  return new URL(await (await page.waitForFunction(() => globalThis.copied)).jsonValue()).hash;
}

/** Asserts that each cell of a column has the figure that the CLI gives for its plan. */
function assertAssessed(column, plan) {
  const text = headroom(['assess', '-'], plan).replace(/\s+/g, ' ');
  const [, status, failures, hosts] = /(Safe|Tight): Any (\d+) of (\d+) hosts/.exec(text);
  const { memory, headroom: more } = JSON.parse(headroom(['assess', '-', '--format', 'overview'], plan)).now;
  const [, migration] = /which takes about (.+?) (?:if|because) /.exec(text);
  const [{ memoryMib, cores }] = JSON.parse(plan).hosts;
  assert.equal(column.Hosts, `${hosts} × ${memoryMib / 1024} GiB, ${cores} cores`);
  assert.equal(column['Hosts that can fail'], `${status}: ${failures} of ${hosts}`);
  const [percent, remaining] = column.Memory.replaceAll(',', '').match(/\d+/g).map(Number);
  assert.deepEqual([percent, remaining], [memory.fullPercent, Math.round(memory.remainingMib / 1024)]);
  assert.match(column.Headroom, new RegExp(`^(at least )?${more.vms}\\D+${more.memoryMib / 1024} GiB`));
  assert.equal(column['Slowest migration'].split(' down, ')[1], `${migration} in total`);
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
  await page.getByText('6 × 384 GiB, 32 cores').waitFor({ state: 'attached' });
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
  buildCli();
  const served = await servePage(t);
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

  const options = '--host 1TiB,48 --platform azure-local --platform proxmox-ve';
  const counts = await totals(page);
  assert.deepEqual(counts, expected(options));
  // 2,880 GiB need four hosts at 90%, and one more may fail.
  assert.equal(counts['Proxmox VE'], 5);
  assert.equal(await page.locator('#sizing-count-2').getAttribute('placeholder'), '5 (auto)');
  assert.match((await columns(page)).at(-1).Reason, /It takes 5 hosts to keep 102\sGiB \(10%\) of each host's memory free\. Without margins, 4 would do\./);
  const { y, height } = await page.getByRole('row', { name: /^Hosts that can fail/ }).boundingBox();
  assert.ok(y >= 0 && y + height <= page.viewportSize().height, 'the results are on the screen');

  await field(page, 'Yearly growth').fill('20');
  await choose(page, 'failures', '2');
  const grown = await totals(page);
  assert.deepEqual(grown, expected(`${options} --tolerate 2 --growth 20 --years 3`));
  const { hosts, vms } = JSON.parse(before);
  assert.deepEqual(JSON.parse(await stored(page)).hosts, hosts);
  assert.deepEqual(JSON.parse(await stored(page)).vms, vms);
  assert.match(await page.locator('header.top').innerText(), /VMware vSphere 8 · 8 hosts · 120 VMs/);

  const recipient = await openPage(await launchBrowser(t), served, { hash: await copyLink(page) });
  assert.deepEqual(await totals(recipient.page), grown);
  await recipient.page.locator('#sizing-memory-2').fill('24');
  await settled(recipient.page);
  const refusal = await recipient.page.getByRole('cell', { name: /^No result/ }).innerText();
  assert.match(refusal, /too small for \d+ VMs/);
  assert.doesNotMatch(refusal, /payroll/);

  // A minimum size lets more hosts fail than the target, and the opened plan agrees.
  await page.keyboard.press('Escape');
  await toggleSettings(page);
  await field(page, 'Minimum hosts').fill('10');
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
  await choose(page, 'storage', 'hyperconverged');
  assert.deepEqual(await totals(page), { 'Proxmox VE': 5 });
  await toggleDetails(page);
  await page.getByText('How the hosts of Option 1 were counted').click();
  assert.match(await page.getByRole('table', { name: /^Hosts that each resource needs/ }).innerText(), /Memory\s+5\s.*CPU by ratio\s+3\s.*Data protection\s+3\s.*Quorum\s+3\s/s);

  await button(page, 'Add an option').click();
  await field(option(page, 2), 'Platform').selectOption('kvm-pacemaker');
  const counts = await totals(page);
  await page.reload();
  assert.deepEqual(await totals(page), counts);
  assert.deepEqual(problems, []);
});

test('totals, drives and prices give a ranked count with its overheads', async (t) => {
  const hash = '#/size&platforms=proxmox-ve-9.2,nutanix-ahv';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  await choose(page, 'source', 'totals');
  await toggleSettings(page);
  const typed = { 'Total memory': '1600', 'Total vCPUs': '120', 'Total disk space': '54', 'Price per host, option 1': '1000', 'Price per host, option 2': '1000' };
  for (const [label, text] of Object.entries(typed)) await field(page, label).fill(text);
  for (const number of [1, 2]) {
    await option(page, number).locator('summary').click();
    await field(option(page, number), 'Drives per host').fill('6');
    await field(option(page, number), 'Drive size').fill('3.84');
  }
  assert.deepEqual(Object.values(await totals(page)), [10, 7]);
  assert.deepEqual((await columns(page)).map(({ Cost }) => Cost.replace(' + licenses', '')), ['10,000', '7,000 Cheapest']);

  await field(page, 'Data protection').selectOption('three-copies');
  assert.deepEqual(Object.values(await totals(page)), [10, 9]);
  await toggleDetails(page);
  await page.getByText('How the hosts of Option 2 were counted').click();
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
  const upload = (input, name, buffer) => input.setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  const box = (name) => page.getByRole('checkbox', { name });
  const subject = (text) => page.locator('td:not(.is-pending)').getByText(text).last().waitFor();
  const cells = async (label) => (await columns(page)).filter(({ platform }) => platform).map((column) => column[label]);
  const select = (number, label, key) => field(option(page, number), label).selectOption(key);
  // Two clusters, of four hosts and of one. The first has about 1,100 GiB of VMs on hosts of 512 GiB.
  await upload(page.locator('input[type=file]').first(), 'rvtools.xlsx', rvtools(200, 4));
  await button(page, 'Size a replacement').click();
  await select(1, 'Hosts', 'same');
  // The choice of hosts leaves the selected VMs alone.
  await subject(/^Merged into one cluster of 5 hosts/);
  await box(/^Cluster 2/).uncheck();
  await select(1, 'Platform', 'proxmox-ve');
  await button(page, 'Add an option').click();
  await select(2, 'Platform', 'hyper-v-2025');
  assert.deepEqual(await cells('VMs'), [undefined, undefined], 'equal VMs have no row');
  assert.deepEqual(await cells('Hosts that can fail'), ['Safe: 1 of 4', 'Safe: 1 of 4']);
  assert.equal(await page.locator('.sizing-line .big').innerText(), "Today's cluster is large enough");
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
  await upload(page.locator('.sizing-file input'), 'quote.csv', Buffer.from('Host,Memory (GiB),Cores\noffer1,1024,96\noffer2,1024,96\noffer3,768,96'));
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
  await page.locator('.hero').filter({ hasText: new RegExp(`^${Number.parseInt(quoted[0], 10)}\\D`) }).first().waitFor();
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
  buildCli();
  const counts = async () => (await columns(page)).map(({ Hosts }) => Number.parseInt(Hosts, 10));
  const expected = report.map((_, at) => sized(plans[at % 2], `--host 512GiB,48 --tolerate ${(at % 3) + 1} --growth ${at * 5 + 5} --years 1`)[0].hosts);
  assert.deepEqual(await counts(), expected);
  assert.equal(await button(page, 'Add an option').isDisabled(), true);

  await option(page, 2).getByRole('button', { name: 'Show its own VMs and margins' }).click();
  assert.equal(await field(page, 'Yearly growth').inputValue(), '10');
  await choose(page, 'failures', '3');
  assert.deepEqual(await counts(), expected.with(1, expected[1] + 1));
  assert.deepEqual(problems, []);
});

const TYPED = '#/new&platform=vsphere-8&hosts=4&memory=384&cores=32&rows=60:8:2,12:32:8';
const follow = (page, name) => page.getByRole('navigation').getByRole('link', { name }).click();
const terms = (page) => page.locator('.sizing-line .state, .sizing-terms').allTextContents();

test('after seeded edits, the table equals that of its link, the printed report and the CLI', async (t) => {
  buildCli();
  const [served, clean] = [await servePage(t), await launchBrowser(t)];
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: TYPED });
  let state = Number(BigInt(process.env.PROPTEST_RNG_SEED ?? 0) % 1000003n) + 1;
  const pick = (...values) => {
    state = (state * 48271) % 2147483647;
    return values[state % values.length];
  };
  const options = () => page.locator('.sizing-option').count();
  const ofOption = async (name) => page.locator(`#sizing-${name}-${pick(1, await options())}`);
  const onOverview = async (edit) => {
    await follow(page, 'Overview');
    await edit();
    await follow(page, 'Sizing');
  };
  const edits = [
    () => onOverview(() => page.locator('#quick-target').selectOption(pick('1', '2'))),
    () => onOverview(() => page.locator('#size-1-count').fill(pick('20', '45', '70'))),
    () => choose(page, 'failures', pick('1', '2')),
    () => field(page, 'Yearly growth').fill(pick('0', '5', '15')),
    async () => (await ofOption('count')).fill(pick('', '3', '5')),
    async () => (await ofOption('memory')).fill(pick('384', '768', '1024')),
    async () => (await ofOption('platforms')).selectOption(pick('vsphere-8', 'proxmox-ve', 'hyper-v-2025', 'kubevirt')),
    async () => button(page, (await options()) < 3 ? 'Add an option' : 'Remove Option 1').click(),
    async () => {
      const before = await columns(page);
      await field(page, 'Years').fill('7');
      await button(page, 'Undo').click();
      assert.deepEqual(await columns(page), before);
    },
    async () => {
      const before = await columns(page);
      await page.reload();
      assert.deepEqual(await columns(page), before);
    },
  ];
  await verdictOf(page).getByText('of 4 hosts').waitFor();
  await follow(page, 'Sizing');
  await button(page, 'Add an option').click();
  // Each round makes every kind of edit once, in a seeded order.
  for (let round = 0; round < (isFull ? 3 : 1); round += 1) {
    for (const left = new Set(edits); left.size; ) {
      const edit = pick(...left);
      left.delete(edit);
      await edit();
      const shown = [await columns(page), await terms(page)];
      assert.match(shown[1][0], /^For \d+ VMs /);
      // Columns with different targets have a row for them.
      assert.match(shown[0][1].Target ?? shown[1].join(' '), /(^|Target: )\d host failure/);
      const { page: recipient } = await openPage(clean, served, { hash: await copyLink(page) });
      // The link hides the names, so host01 becomes host1.
      const renumbered = (table) => JSON.parse(JSON.stringify(table).replaceAll(/\bhost0+(?=\d)/g, 'host'));
      assert.deepEqual(renumbered([await columns(recipient), await terms(recipient)]), renumbered(shown), String(edit));
      await recipient.evaluate(() => localStorage.clear());
      await recipient.close();
      await page.keyboard.press('Escape');
    }
  }

  // The CLI has one target for all columns.
  const target = (await columns(page))[0].Target?.[0] ?? (await page.locator('#sizing-failures').inputValue());
  await choose(page, 'failures', target);
  const [[today, ...shown], [workload]] = [await columns(page), await terms(page)];
  const labels = ['Hosts that can fail', 'Memory', 'CPU', 'Headroom', 'Slowest migration', 'Licensed cores'];
  const growth = await field(page, 'Yearly growth').inputValue();
  const link = await copyLink(page);
  await page.keyboard.press('Escape');
  for (const [at, column] of shown.entries()) {
    const hosts = /^(\d+) × (.+?), (\d+) cores/.exec(column.Hosts).slice(1).map((part) => part.replace(/[ ,]/g, '')).join();
    const platform = await page.locator(`#sizing-platforms-${at + 1}`).inputValue();
    const grown = growth === '0' ? [] : ['--growth', growth, '--years', '3'];
    const text = headroom(['size', '-', '--onto', hosts, '--onto', hosts, '--platform', platform, '--tolerate', target, ...grown], link);
    assert.ok(text.replace(/\s+/g, ' ').includes(workload), text);
    for (const label of labels) assert.deepEqual(terminalRow(text, label), [today[label], column[label]], text);
  }
  await openView(page, 'short');
  const report = partOf(page, 'Replacement options');
  await report.getByText(workload).waitFor();
  await settled(page);
  assert.ok(inOneLine(await pdfPages(page)).includes(workload));
  await page.emulateMedia({ media: 'print' });
  for (const label of ['Hosts', ...labels]) {
    const cells = report.locator(`td[data-label="${label}"]:visible`);
    assert.deepEqual(await (label === 'Hosts that can fail' ? cells.locator('.sizing-status') : cells).allTextContents(), [today, ...shown].map((column) => column[label]));
  }
  assert.deepEqual(problems, []);
});

/** The cells of Today and the first option in a row of the CLI's table, which may be wrapped. */
function terminalRow(text, label) {
  const header = /^ +Today.*/m.exec(text)[0];
  const starts = ['Today', 'Option 1', 'Option 2'].map((name) => header.indexOf(name));
  const lines = new RegExp(`^${label}  .*(\\n .*)*`, 'm').exec(text)[0].split('\n');
  return [0, 1].map((at) => lines.map((line) => line.slice(starts[at], starts[at + 1])).join(' ').replace(/\s+/g, ' ').trim());
}

test('each choice in a list is an undo step of its own', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: TYPED });
  await verdictOf(page).getByText('of 4 hosts').waitFor();
  await follow(page, 'Sizing');
  const platform = page.locator('#sizing-platforms-1');
  await platform.selectOption('proxmox-ve');
  await platform.selectOption('kubevirt');
  await field(page, 'Years').fill('7');
  for (const expected of ['kubevirt', 'proxmox-ve', 'vsphere-8']) {
    await button(page, 'Undo').click();
    assert.deepEqual([await platform.inputValue(), await field(page, 'Years').inputValue()], [expected, '3']);
  }
  assert.deepEqual(problems, []);
});

test('a saved copy of the target follows the plan, and an option with its own keeps it', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  const sizingOptions = [1, 3].map((failures) => `vms=cluster;onto=typed;platforms=vsphere-8;memory=1024;cores=64;failures=${failures};storage=default;growth=0;years=3;count=4`);
  const buffer = Buffer.from(JSON.stringify({ ...plan, version: 7, sizingOptions }));
  await page.locator('input[type=file]').first().setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  await verdictOf(page).getByText('of 8 hosts').waitFor();
  await page.locator('#quick-target').selectOption('2');
  await follow(page, 'Sizing');
  const shown = await columns(page);
  assert.deepEqual(shown.map(({ Target }) => Target), ['2 host failures', '2 host failures', '3 host failures']);
  assert.equal(shown[1]['Hosts that can fail'], 'Not safe: 1 of 4');
  assert.deepEqual(problems, []);
});

test("VM sizes and totals start from the cluster's VMs, and only an entry is saved", async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: TYPED });
  await verdictOf(page).getByText('of 4 hosts').waitFor();
  await follow(page, 'Sizing');
  await page.locator('#sizing-count-1').fill('3');
  await choose(page, 'source', 'totals');
  assert.equal(await field(page, 'Total memory').inputValue(), '864');
  await choose(page, 'source', 'rows');
  await openView(page, 'short');
  await page.getByText('For 72 VMs with 864 GiB and 216 vCPUs (My cluster)').waitFor();
  await follow(page, 'Sizing');
  await choose(page, 'source', 'rows');
  await page.locator('#size-1-count').selectText();
  await page.keyboard.type('100');
  await openView(page, 'short');
  await page.getByText('For 112 VMs with 1,184 GiB and 296 vCPUs (the entered VMs)').waitFor();
  assert.deepEqual(problems, []);
});

test('the first edit without a cluster makes a plan, which is undone, kept and shared, and stays beside a typed cluster', async (t) => {
  const [served, context] = [await servePage(t), await launchBrowser(t)];
  const { page, problems } = await openPage(context, served, { hash: '#/size' });
  await choose(page, 'source', 'totals');
  await choose(page, 'source', 'rows');
  await calculated(page);
  assert.equal(await stored(page), null);
  for (const [id, text] of [['size-1-count', '125'], ['sizing-hostprice-1', '9000']]) {
    await page.locator(`#${id}`).selectText();
    for (const key of text) {
      await page.locator(':focus').press(key);
      await calculated(page);
    }
    assert.equal(await page.locator(`#${id}`).inputValue(), text);
  }
  const shown = await columns(page);
  await button(page, 'Remove Option 2').click();
  await button(page, 'Undo').click();
  assert.deepEqual(await columns(page), shown);
  const { page: recipient } = await openPage(await launchBrowser(t), served, { hash: await copyLink(page) });
  assert.deepEqual(await columns(recipient), shown);
  await openView(recipient, 'short');
  await partOf(recipient, 'Replacement options').getByText('For 165 VMs').waitFor();

  await page.waitForFunction(() => /hostprice=9000/.test(storedPlan()) && JSON.parse(storedPlan()).sizingOptions.length === 3);
  await page.close();
  const { page: returned } = await openPage(context, served, { hash: '' });
  assert.deepEqual(await columns(returned), shown);
  await follow(returned, 'Overview');
  await returned.locator('#host-size-1-count').fill('9');
  await returned.locator('#size-1-count').fill('25');
  await follow(returned, 'Sizing');
  assert.deepEqual((await columns(returned)).map(({ name }) => name), ['Today', 'Option 1']);
  await chooseFromMenu(returned, /^My sizing/);
  await returned.getByText('Example VMs remain.').waitFor();
  await follow(returned, 'Sizing');
  await returned.getByText(/^For 165 VMs/).waitFor();
  assert.deepEqual(await columns(returned), shown);
  assert.deepEqual(problems, []);
});

test('each column keeps its own license price, and its cost names the years', async (t) => {
  const hash = '#/new&platform=proxmox-ve&hostrows=3:256:32&rows=20:8:2';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  await follow(page, 'Sizing');
  await button(page, 'Add an option').click();
  await toggleSettings(page);
  for (const [column, price] of [['today', '10'], ['option 1', '20'], ['option 2', '30']]) await field(page, `Yearly price per core, ${column}`).fill(price);
  await field(page, 'Years of licenses').fill('5');
  await calculated(page);
  await page.reload();
  const prices = (await columns(page)).map((column) => Number.parseInt(column.Cost.replace(',', ''), 10) / column['Licensed cores']);
  assert.deepEqual(prices, [50, 100, 150]);
  assert.equal(await page.getByRole('cell', { name: 'with 5 years of licenses' }).count(), 3);
  assert.deepEqual(problems, []);
});

test('the example VMs stay out of a saved sizing', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/size' });
  await choose(page, 'failures', '2');
  await page.waitForFunction(() => storedPlan());
  await page.reload();
  await page.getByText(/^For 100 VMs/).waitFor();
  assert.deepEqual(JSON.parse(await stored(page)).vms ?? [], []);
  assert.deepEqual(problems, []);
});

test('closing a link with edited options asks first, until a copy is saved', async (t) => {
  buildCli();
  const { hash } = new URL(headroom(['link', '-'], JSON.stringify(plan)).trim(), 'http://localhost');
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  const asks = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await follow(page, 'Sizing');
  assert.equal(await asks(), false);
  await field(page, 'Price per host, option 1').fill('9000');
  await page.waitForFunction((old) => !location.hash.startsWith(old), hash);
  assert.equal(await asks(), true);
  await page.evaluate(() => { location.hash = '#example&/overview'; });
  await button(page, 'Save a copy').waitFor({ state: 'detached' });
  assert.equal(await asks(), true, 'another plan is open');
  await page.goBack();
  await button(page, 'Save a copy').click();
  await page.waitForFunction(() => /hostprice=9000/.test(storedPlan()));
  assert.equal(await asks(), false);
});

test('the printed report of a sizing without a cluster starts its table on the first page', async (t) => {
  const hash = '#/size&rows=80:8:2&memory=512&platforms=hyper-v-2025,vsphere-8,proxmox-ve';
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  await field(page, 'Yearly growth').fill('10');
  await choose(page, 'storage', 'hyperconverged');
  await choose(page, 'failures', '2');
  await calculated(page);
  await openView(page, 'short');
  await page.locator('.report-options .sizing-reason').first().waitFor();
  // Longer reasons can make a table that fits on a page, but not below the heading.
  for (const height of ['0', '8rem', '16rem', '24rem', '32rem', '40rem']) {
    await page.locator('.report-options .sizing-table').first().locator('tr').last().evaluate((row, height) => { row.style.height = height; }, height);
    assert.match(inOneLine((await pdfPages(page)).slice(0, 1)), /Replacement options.*Hosts that can fail/, height);
  }
  assert.deepEqual(problems, []);
});
