// The headroom and its inputs, the forecast, and advice on demand.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { accessibilityProblems, launchBrowser, openDetails, openPage, partOf, servePage, settled } from './harness.mjs';

const openGrowth = async (t) => openPage(await launchBrowser(t), await servePage(t), { hash: '#/growth' });

test('headroom leads with the verified figure, and advice is calculated on demand', async (t) => {
  const { page, problems } = await openGrowth(t);
  await openDetails(page.locator('.best-headroom'));
  const figure = async (selector) => Number.parseInt(await page.locator(`#headroom ${selector}`).innerText(), 10);
  const [byCapacity, withRestart] = [await figure('.best-headroom > p:first-of-type'), await figure('.hero')];
  assert.ok(withRestart > 0 && withRestart <= byCapacity, `${withRestart} of ${byCapacity}`);

  await page.evaluate(() => { location.hash = '/short&appendix=frontier'; });
  await page.getByLabel('Second size: memory').fill('5');
  await page.getByLabel('Second size: memory').blur();
  const mix = partOf(page, 'Appendix: Two VM sizes');
  await mix.getByText(/of 5 GiB/).first().waitFor();
  await mix.getByRole('application', { name: /\(vertical\) and of/ }).waitFor();
  assert.ok((await mix.getByRole('row').count()) > 4);
  await settled(page);
  // One worker for quick requests, and a pool of four for each module.
  assert.ok(page.workers().length <= 9, `${page.workers().length} workers`);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});

test('the VM sizes and the growth rate can be entered and reset, and invalid text is kept', async (t) => {
  const { page, problems } = await openGrowth(t);
  const form = page.locator('.growth-inputs');
  for (const title of ['Count another VM size', 'When will it be full?']) await page.getByText(title).click();
  const enter = async (label, text) => {
    await form.getByLabel(label).fill(text);
    await form.getByLabel(label).blur();
  };
  const value = (label) => form.getByLabel(label).inputValue();
  await enter('VM size: memory', '16');
  await page.getByText(/You can add \d+ VMs of 16 GiB/).waitFor();
  assert.equal(await partOf(page, 'Capacity forecast').count(), 0);
  await enter('VM size: vCPUs', 'lots');
  await enter('Monthly growth', '2,5');
  await page.getByText(/At 2.5% growth a month and in the best case, capacity lasts \d+ months?/).waitFor();
  assert.match(await form.getByRole('alert').innerText(), /“lots” is not a whole number/);
  assert.equal(await value('VM size: vCPUs'), 'lots');
  assert.equal(await value('Monthly growth'), '2.5%');
  await settled(page);
  assert.deepEqual(await accessibilityProblems(page), []);

  await enter('Monthly growth', '4');
  await page.getByText(/At 4% growth a month/).waitFor();
  assert.equal(await page.getByText(/At 2.5% growth a month/).count(), 0);

  await form.getByRole('button', { name: 'Reset to no forecast' }).click();
  await form.getByRole('button', { name: 'Reset to the most frequent size' }).click();
  await page.getByText(/You can add \d+ VMs of 8 GiB/).waitFor();
  assert.equal(await value('VM size: vCPUs'), '2');
  assert.equal(await form.getByText('Default').count(), 2);
  assert.deepEqual(problems, []);
});
