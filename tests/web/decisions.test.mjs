// From an export of several datacenters to a shopping list.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, chooseFromMenu, launchBrowser, openPage, openView, servePage, settled } from './harness.mjs';
import { inOneLine, pdfPages } from './paper.mjs';
import { calculated } from './sizing.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const upload = (page, name, text) => page.locator('.menu input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
const listed = (page) => page.locator('.shopping-list tbody tr').evaluateAll((rows) => rows.map((row) => [...row.cells].slice(0, 3).map((cell) => cell.textContent).join(' | ')));

/** Clusters of three 128 GiB hosts, each in its own datacenter, with these numbers of 16 GiB VMs. */
function estate(counts) {
  const clusters = Object.entries(counts);
  const hosts = clusters.flatMap(([name]) => [0, 1, 2].map((host) => `DC ${name},${name},${name}-h${host},128,32`));
  const vms = clusters.flatMap(([name, length]) => Array.from({ length }, (_, at) => `DC ${name},${name},${name}-vm${at},16,2,${name}-h${at % 3}`));
  return ['Datacenter,Cluster,Host,Memory (GiB),Cores', ...hosts, '', 'Datacenter,Cluster,VM,Memory (GiB),vCPUs,Host', ...vms].join('\n');
}

async function openEstate(t) {
  const opened = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await upload(opened.page, 'april.csv', estate({ North: 18, South: 17, West: 6 }));
  await opened.page.getByRole('heading', { name: '2 of 3 clusters are not safe' }).waitFor();
  return opened;
}

test('decisions, notes and prices reach the paper and the CSV, and survive a reload and an update', async (t) => {
  const { page, problems } = await openEstate(t);
  await button(page, 'Client report').click();
  const host = 'Buy 1 host of 128 GiB and 32 cores';
  await page.getByLabel('Decision for North').selectOption(host);
  await page.getByLabel('Decision for South').selectOption('No change');
  await page.getByLabel('Note for North').fill('=Order <b>by</b> May');
  await page.getByLabel(/^Unit price: Host/).fill('$16,500.50');
  await page.locator('.shopping-list tfoot').getByText('16,500.50').waitFor();
  assert.deepEqual(await listed(page), ['North | Host with 128 GiB and 32 cores | 1']);
  assert.deepEqual(await accessibilityProblems(page), []);

  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Export the shopping list as CSV').click()]);
  assert.equal(await readFile(await file.path(), 'utf8'), '\ufeffCluster,Item,Quantity,Unit price,Price\r\nNorth,Host with 128 GiB and 32 cores,1,16500.50,16500.50\r\nTotal,,,,16500.50\r\nNote,"Nothing is bought for South, where the risk remains.",,,\r\n');
  const printed = inOneLine(await pdfPages(page));
  for (const part of [/Buy 1 new host\. Total: 16,500\.50\. Nothing is bought for South/, /Note: =Order <b>by<\/b> May/, /Host with 128 GiB and 32 cores 1 16,500\.50 16,500\.50 Total 16,500\.50/]) assert.match(printed, part);

  await page.reload();
  await appStarted(page);
  await page.locator('.shopping-list tfoot').getByText('16,500.50').waitFor();

  const update = async (name, counts, warning) => {
    await upload(page, name, estate(counts));
    if (warning) await page.locator('.update-status').getByText(warning).waitFor();
    await page.getByRole('button', { name: /^Update \d/ }).click();
    await button(page, 'Client report').click();
    await page.locator('.client-report').getByText(name).first().waitFor();
  };
  await update('may.csv', { North: 19, South: 17, West: 6 });
  assert.equal(await page.getByLabel('Decision for North').inputValue(), host);
  await update('june.csv', { North: 26, South: 17, West: 6 }, `The decision “${host}” for North no longer applies`);
  await page.locator('.client-report td').getByText(`The earlier choice “${host}” no longer applies.`).waitFor();
  assert.match(await page.locator('.shopping-list').innerText(), /^There is nothing to buy\. The decision for North no longer applies/);
  assert.equal(await page.getByLabel('Note for North').inputValue(), '=Order <b>by</b> May');
  assert.deepEqual(problems, []);
});

test('clusters in different datacenters stay separate, and a merge is listed once', async (t) => {
  const { page, problems } = await openEstate(t);
  await button(page, 'Size a replacement').click();
  await page.locator('#sizing-platforms-1').selectOption('proxmox-ve');
  await page.locator('#sizing-memory-1').fill('512');
  await page.getByText('You need 9 hosts').waitFor();
  assert.equal(await page.locator('#sizing-grouping-1').inputValue(), 'separate');
  assert.match(await page.locator('.sizing-separate table').innerText(), /North\s+DC North\s+18\s+3 × 512 GiB.*Total\s+–\s+41\s+9 hosts/s);

  await page.locator('#sizing-grouping-1').selectOption('merged');
  await page.locator('.sizing-status').getByText('Unconfirmed').waitFor();
  await calculated(page);
  assert.match(await page.locator('.sizing-reason').innerText(), /DC North, DC South and DC West/);
  await button(page, 'Client report').click();
  await page.getByLabel('Decision for West').selectOption('Proxmox VE on 512 GiB, 32 cores, merged');
  await settled(page);
  await page.locator('.shopping-list').getByText('Buy 3 new hosts.').waitFor();
  assert.deepEqual(await listed(page), ['North, South and West | Host with 512 GiB and 32 cores | 3']);

  await page.getByLabel('Decision for North').selectOption('No change');
  await page.getByLabel('Decision for South').selectOption('');
  await page.locator('.shopping-list').getByRole('rowheader', { name: 'South', exact: true }).waitFor();
  assert.deepEqual((await listed(page)).map((row) => row.split(' | ')[0]), ['South', 'West']);
  assert.deepEqual(problems, []);
});

test('the client report names the growth of clusters that stay separate', async (t) => {
  const { page, problems } = await openEstate(t);
  await button(page, 'Size a replacement').click();
  await page.locator('#sizing-memory-1').fill('512');
  await page.getByLabel('Yearly growth').fill('10');
  await page.locator('.sizing-separate table').getByText('VMs with growth').waitFor();
  await calculated(page);
  await button(page, 'Client report').click();
  await page.getByText(/The options are for the VMs after \d+ years of 10% growth/).waitFor();
  await page.getByText(/in 3 separate clusters, after \d+ years of 10% growth/).first().waitFor();
  assert.deepEqual(problems, []);
});

test('an option that needs a third host orders no quorum device, and replaces the advice for today', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  // Two hosts of 16 cores cannot carry a peak of 60 GHz after a failure.
  const plan = (name, count) => ({ format: 'headroom-plan', version: 10, name, datacenter: name, platform: 'vsphere-8', policy: { haEnabled: false, cpuLoadMhz: 60_000 }, hosts: [{ name: `${name}1`, count: 2, memoryMib: 131_072, cores: 16, clockMhz: 2500 }], vms: [{ name: `${name}vm1`, count, memoryMib: 16_384, vcpus: 4 }] });
  const file = (name, count) => ({ name: `${name}.json`, mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan(name, count))) });
  await page.locator('.menu input[type=file]').setInputFiles([file('East', 9), file('West', 10)]);
  await button(page, 'Size a replacement').click();
  await page.locator('#sizing-onto-1').selectOption('same');
  await page.locator('#sizing-platforms-1').selectOption('proxmox-ve');
  await button(page, 'Client report').click();
  await button(page, 'Choose Option 1 for its 2 clusters').click();
  await page.locator('.cluster-page .decision').getByText(/on 3 × 128 GiB, 16 cores\. That includes this change: Buy 1 host of 128 GiB.*Result: Safe/).first().waitFor();
  assert.deepEqual((await listed(page)).sort(), ['East', 'West'].map((name) => `${name} | Host with 128 GiB and 16 cores | 1`));
  const report = await page.locator('.client-report').innerText();
  assert.match(report, /What to do now\s+(East and West|West and East): Enable HA/);
  assert.match(report, /2 of 2 clusters are Safe or Tight, 2 of them with a fix/);
  assert.match(report, /Licensed cores\s+96\b/);
  assert.doesNotMatch(report, /Possible fixes|Choose one of these fixes|How to fix it/);
  assert.deepEqual(problems, []);
});

test('the first page names a busy CPU and every step, and an unconfirmed CPU has its reason', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  // A failure leaves 16 cores with 40 GHz.
  const file = (name, vcpus, policy, importNotes) => {
    const hosts = [{ name: `${name}1`, count: 2, memoryMib: 131_072, cores: 16, clockMhz: 2500 }];
    const plan = { format: 'headroom-plan', version: 10, name, platform: 'vsphere-8', policy, importNotes, hosts, vms: [{ name: 'vm1', count: 10, memoryMib: 16_384, vcpus }] };
    return { name: `${name}.json`, mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) };
  };
  const monitoring = [{ check: 'ha', result: 'failed', code: 3445, text: 'Host monitoring is off.' }];
  await page.locator('.menu input[type=file]').setInputFiles([file('Busy', 4, { cpuLoadMhz: 38_000, haEnabled: false }, monitoring), file('Wide', 16, { cpuLoadMhz: 8000 })]);
  await button(page, 'Client report').click();
  await page.locator('.cluster-page').first().waitFor();
  const [first, ...others] = await pdfPages(page);
  for (const part of [/Busy Not safe .* \d+% 95% .*enable HA.* enable host monitoring/, /Wide Not safe .* \d+% 20% /, /CPUs of Busy \(95%\) very busy/, /Busy: Enable HA for the cluster\..*Busy: Enable host monitoring\./]) {
    assert.match(inOneLine([first]), part);
  }
  for (const part of [/Tight, CPU at 95%/, /ratio is 10:1 if 1 host fails\. Above 8:1, measure the peak load/, /Safe if confirmed.*over 8 vCPUs per core/]) {
    assert.match(inOneLine([first, ...others]), part);
  }
  assert.deepEqual(problems, []);
});

test('a single cluster gets a client report, which outlasts a reload', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await page.locator('#host-size-1-count').fill('2');
  await page.locator('header.top').getByText('Not safe').waitFor();
  await page.locator('header.top').getByText('Report', { exact: true }).click();
  await button(page, 'Add a decision and a shopping list').click();
  await page.getByLabel(/^Unit price/).first().fill('1200');
  const total = await page.locator('.shopping-list tfoot td').innerText();
  assert.match(total, /^(1,200|2,400)$/);
  await page.waitForFunction(() => Object.values(localStorage).some((text) => text.includes('price')));
  await page.reload();
  await page.locator('.shopping-list tfoot').getByText(total).waitFor();
  assert.deepEqual(problems, []);
});

test('a merge is sized for the clusters that chose it', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await upload(page, 'april.csv', estate({ North: 22, South: 22, West: 22 }).replaceAll(/DC \w+/g, 'DC'));
  await button(page, 'Size a replacement').click();
  await page.locator('#sizing-memory-1').fill('256');
  await calculated(page);
  await button(page, 'Client report').click();
  await button(page, 'Choose Option 1 for its 3 clusters').click();
  const hosts = async (names) => {
    const row = page.locator('.shopping-list tbody tr', { has: page.getByRole('rowheader', { name: names, exact: true }) });
    return Number(await row.locator('td').nth(1).innerText());
  };
  const all = await hosts('North, South and West');
  await page.getByLabel('Decision for South').selectOption('No change');
  // 1,056 and 704 GiB of VMs fill at least five and three hosts, and one more may fail.
  const two = await hosts('North and West');
  assert.ok(all >= 6 && two >= 4 && two < all, `${all} and ${two}`);
});

test('the decision of a single cluster is in its plan, and outlasts an edit, its undo, a rename and an update', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await upload(page, 'april.csv', estate({ North: 18 }));
  await button(page, 'Import').click();
  const openReport = async () => {
    await page.locator('header.top').getByText('Report', { exact: true }).click();
    await button(page, 'Add a decision and a shopping list').click();
  };
  await openView(page, 'plan/vms');
  await page.locator('input[id$="---memoryMib"]').first().fill('18');
  await openReport();
  await page.getByLabel('Decision for North').selectOption('Buy 1 host of 128 GiB and 32 cores');
  await page.getByLabel('Note for North').pressSequentially('In May');
  await page.getByLabel(/^Unit price/).fill('9000');
  await page.locator('header.top').getByRole('button', { name: 'Undo' }).click();
  await chooseFromMenu(page, 'Rename or delete…');
  await page.getByRole('button', { name: /^Rename: North/ }).click();
  await page.getByLabel('New name').fill('Harbor');
  await button(page, 'Rename').click();
  await page.waitForFunction(() => document.activeElement.ariaLabel?.startsWith('Rename: Harbor'));
  await page.keyboard.press('Escape');
  await upload(page, 'may.csv', estate({ North: 19 }));
  await button(page, 'Import').click();
  await button(page, 'Update Harbor').click();
  await openReport();
  await page.locator('.shopping-list tfoot').getByText('9,000').waitFor();
  assert.deepEqual(await listed(page), ['Harbor | Host with 128 GiB and 32 cores | 1']);
  assert.equal(await page.getByLabel('Note for Harbor').inputValue(), 'In May');
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('.fleet.'))), []);
  assert.deepEqual(problems, []);
});

test('the update of a fleet names the entries of each cluster, keeps a new name, and can be undone', async (t) => {
  const { page, problems } = await openEstate(t);
  await page.locator('.fleet-name', { hasText: 'West' }).click();
  await openView(page, 'plan');
  await page.locator('input[id$="---memoryMib"]').first().fill('384');
  await page.getByLabel('Plan name').fill('Coast');
  await upload(page, 'may.csv', estate({ North: 8, South: 17, West: 6, East: 3 }).replace('North-vm7,16', 'North-vm7,20'));
  await page.locator('.update-status').getByText(/^Coast: .*West-h0/).waitFor();
  assert.doesNotMatch(await page.locator('main').innerText(), /same cluster/);
  assert.match(await page.locator('.update-clusters').innerText(), /North.*Is the export complete\?/s);
  await button(page, 'Update 3 clusters').click();
  await page.getByRole('heading', { name: '1 of 4 clusters is not safe' }).waitFor();
  assert.deepEqual((await page.locator('.fleet-name').allInnerTexts()).sort(), ['Coast', 'East', 'North', 'South']);
  await page.locator('.toasts').getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('heading', { name: '2 of 3 clusters are not safe' }).waitFor();
  await page.waitForFunction(() => !Object.values(localStorage).some((text) => text.includes('may.csv')));
  await page.reload();
  await page.getByRole('heading', { name: '2 of 3 clusters are not safe' }).waitFor();
  await page.locator('.fleet-name', { hasText: 'Coast' }).click();
  await openView(page, 'plan');
  assert.equal(await page.locator('input[id$="---memoryMib"]').first().inputValue(), '384 GiB');
  assert.deepEqual(problems, []);
});
