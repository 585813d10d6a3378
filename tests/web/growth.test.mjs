// The headroom and its inputs, the forecast, and advice on demand.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { accessibilityProblems, launchBrowser, openPage, partOf, servePage, settled } from './harness.mjs';

const openGrowth = async (t) => openPage(await launchBrowser(t), await servePage(t), { hash: '#/growth' });

test('headroom leads with the verified figure, and advice is calculated on demand', async (t) => {
  const { page, problems } = await openGrowth(t);
  const figure = Number.parseInt(await page.locator('#headroom .hero').innerText(), 10);
  assert.ok(figure > 0, `${figure}`);
  await page.locator('#headroom').getByText(`You can add ${figure} VMs`).first().waitFor();

  // A stored address of an appendix that is gone opens the report with the others.
  await page.evaluate(() => { location.hash = '/short&appendix=frontier&appendix=worth'; });
  await partOf(page, 'Appendix: Value of a spare host').getByRole('row').first().waitFor();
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
  await page.getByText(/At 2.5% growth a month, capacity lasts \d+ months?/).waitFor();
  assert.match(await form.getByRole('alert').innerText(), /“lots” is not a whole number/);
  assert.equal(await value('VM size: vCPUs'), 'lots');
  assert.equal(await value('Monthly growth'), '2.5%');
  await settled(page);
  assert.deepEqual(await accessibilityProblems(page), []);

  await enter('Monthly growth', '4');
  await page.getByText(/At 4% growth a month/).waitFor();
  assert.equal(await page.getByText(/At 2.5% growth a month/).count(), 0);

  await form.getByRole('button', { name: 'Reset to no forecast' }).click();
  await form.getByRole('button', { name: 'Reset to the median size' }).click();
  await page.getByText(/You can add \d+ VMs of 8 GiB/).waitFor();
  assert.equal(await value('VM size: vCPUs'), '2');
  assert.equal(await form.getByText('Default').count(), 2);
  assert.deepEqual(problems, []);
});
