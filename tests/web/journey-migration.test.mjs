// The migration calculator: its acceptance journey, its address and invalid input.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, journey, launchBrowser, openPage, openView, partOf, servePage, settled } from './harness.mjs';

/** The total time and the downtime in a row of the chart. */
async function timesOf(page, name) {
  await settled(page);
  const row = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name, exact: true }) });
  return (await row.getByRole('cell').allInnerTexts()).slice(1);
}

async function result(page) {
  await partOf(page, 'Would a faster link help?').waitFor();
  await settled(page);
  return page.locator('.time-cards, .time-chart').allInnerTexts();
}

const stored = (page) => page.evaluate(() => storedPlan());

test('a 64 GiB SQL VM at 10 and 25 GbE, and by quick migration', async (t) => {
  const context = await launchBrowser(t, { permissions: ['clipboard-read', 'clipboard-write'] });
  const served = await servePage(t);
  const { page, problems } = await openPage(context, served, { hash: '' });
  const memory = page.getByLabel('VM memory');

  await t.test('takes three steps from a first visit, and changes no cluster', async () => {
    const before = await stored(page);
    const user = journey();
    await user.click(page.getByRole('link', { name: /^Migration/ }));
    await user.fill(memory, '64');
    await user.click(page.getByLabel('Database, write-heavy'));
    assert.equal(user.steps, 3);
    // The times of `headroom estimate --platform hyper-v-2022 --memory 64GiB --workload database-write`.
    assert.deepEqual(await timesOf(page, 'Live, 10 GbE'), ['76 s', '700 ms']);
    assert.deepEqual(await timesOf(page, 'Live, 25 GbE'), ['58 s', '700 ms']);
    assert.deepEqual(await timesOf(page, 'Quick migration'), ['2.3 min', '2.3 min']);
    const chart = await page.getByRole('table', { name: 'Total time and downtime' }).boundingBox();
    assert.ok(chart.y + chart.height <= page.viewportSize().height, 'the whole chart is on the screen');
    assert.match(await page.locator('.facts').innerText(), /Number of links\s+1\s/);
    assert.equal(await stored(page), before);
  });

  await t.test('explains each method', async () => {
    await page.getByRole('button', { name: 'How is this calculated? Migration times' }).click();
    await page.getByRole('dialog').getByRole('heading', { level: 3 }).nth(2).waitFor();
    await page.keyboard.press('Escape');
  });

  await t.test('gives the same result to a recipient on another platform', async () => {
    await page.goto('about:blank');
    await page.goto(`${served.url}#/calculator&memory=64&workload=database-write`);
    await page.getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('Number of links').fill('2');
    await page.getByLabel('Storage throughput').pressSequentially('2 GB/s');
    assert.deepEqual(await timesOf(page, 'Quick migration'), ['69 s', '69 s']);
    const sent = await result(page);
    await page.getByRole('button', { name: 'Copy link' }).click();
    await page.getByText('Link copied.').waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    assert.equal(link, page.url());

    await openView(page, 'plan');
    await page.locator('#platform').selectOption('proxmox-ve');
    await page.waitForFunction(() => storedPlan()?.includes('proxmox-ve'));
    const cluster = await stored(page);
    await openView(page, 'calculator');
    await partOf(page, 'Suspend and resume').getByText('Proxmox VE has no quick migration.').waitFor();
    assert.match(page.url(), /\/calculator$/, "the inputs come from the cluster");
    await page.goto('about:blank');
    await page.goto(link);
    assert.deepEqual(await result(page), sent);
    assert.equal(await stored(page), cluster);
  });

  await t.test('gives no time for a migration that does not converge', async () => {
    await page.goto(`${served.url}#/calculator&platform=kvm-pacemaker&memory=64&link=1&workload=cache&disk=500`);
    await partOf(page, 'Live migration').getByText('Does not converge').waitFor();
    assert.deepEqual(await timesOf(page, 'Live, 1 GbE'), ['Never ends', '–']);
    await partOf(page, 'Host failure').getByText('Stays down').waitFor();
  });

  await t.test('reports invalid values of an address at their inputs', async () => {
    await page.goto(`${served.url}#/calculator&platform=esx&memory=lots&boot=soon`);
    await page.getByText('The platform “esx” is unknown.').waitFor();
    await page.getByText('“lots” is not a number').waitFor();
    assert.equal(await memory.inputValue(), 'lots');
    assert.equal(await page.getByLabel('Time to boot').getAttribute('aria-invalid'), 'true');
    assert.equal(await page.locator('.time-card').count(), 0);
    assert.deepEqual(await accessibilityProblems(page), []);
    await page.getByLabel('Platform').selectOption('hyper-v-2008');
    await memory.fill('8');
    await page.getByLabel('Time to boot').fill('');
    await partOf(page, 'Live migration').getByText('Not available').waitFor();
  });
  assert.deepEqual(problems, []);
});
