// Drains, patch nights, the death of a host and a year: told and drawn when they are asked for.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openPage, openView, partOf, servePage } from './harness.mjs';

test('a night, a dead host and a year are told with a picture and its figures', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  for (const [view, title, headline, picture] of [
    ['Outage', 'Host failure', /In the worst host failure, that of \w+, \d+ VMs recover within /, 'Recovery by priority if'],
    ['Outage', 'Yearly downtime', /With live migration, host patches and failures take a VM down for .* availability/, 'Yearly downtime per VM'],
  ]) {
    await openView(page, view);
    await partOf(page, title).getByText(headline).first().waitFor({ timeout: 30_000 });
    await partOf(page, title).getByText(picture).first().waitFor();
    assert.ok((await partOf(page, title).getByRole('row').count()) > 3, title);
  }
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});

test('the pictures of operations fit on narrow screens and in the dark', async (t) => {
  const context = await launchBrowser(t, { viewport: { width: 360, height: 780 }, colorScheme: 'dark' });
  const { page, problems } = await openPage(context, await servePage(t));
  await openView(page, 'outage');
  await page.getByText(/In the worst host failure/).first().waitFor({ timeout: 30_000 });
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(width <= 360, `${width} pixels wide`);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});
