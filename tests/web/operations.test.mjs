// The outage after a host failure, and the yearly downtime by method.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openPage, partOf, servePage, settled } from './harness.mjs';

test('the outage view has estimates, charts and the figures behind them', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/outage' });
  await settled(page);
  for (const [title, lane, sentence] of [
    ['Outage time', /High\s.*7\.3 min/s, /In the worst host failure, that of hv01, \d+ VMs recover within /],
    ['Yearly downtime', /Live migration\s.*65 min/s, /host patches and failures take a VM down for .* availability/],
  ]) {
    const card = partOf(page, title);
    assert.match(await card.getByRole('application').innerText(), lane);
    await card.getByText(sentence).waitFor();
    assert.ok((await card.getByRole('row').count()) > 3, title);
  }
  assert.deepEqual(problems, []);
});

test('a tab under Migration compares a host cluster with a guest cluster, and follows its inputs', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/migration' });
  await page.getByRole('link', { name: 'Host cluster or guest cluster?' }).click();
  const answer = page.locator('#methods');
  await answer.getByText(/about 65 min a year in a host cluster with live migration, compared with .* in a guest cluster/).waitFor();
  const methods = ['No cluster', 'Host cluster with quick migration', 'Host cluster with live migration', 'Guest cluster'];
  assert.deepEqual(await answer.getByRole('rowheader').allInnerTexts(), methods);
  // Twelve patches of two minutes replace twelve of five.
  await page.locator('#setting-operations-guestPatchMinutes').fill('2');
  await answer.getByText('about 29 min a year').waitFor();
  await page.getByText('Details and calculation').click();
  await page.getByRole('columnheader', { name: 'Guest crashes' }).waitFor();
  assert.deepEqual(problems, []);
});
