// What next? What has to be bought and how long it lasts, answered when it is asked for.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openPage, openView, servePage, viewOf } from './harness.mjs';

test('each view has an address, and Back leads from view to view without undoing anything', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page, problems } = await openPage(context, served);
  const hash = () => page.evaluate(() => location.hash);
  await openView(page, 'outage');
  await viewOf(page, 'outage').getByText(/take a VM down for/).first().waitFor({ timeout: 30_000 });
  assert.equal(await hash(), '#/outage');
  await openView(page, 'growth');
  await page.getByLabel('Plan name').fill('Renamed');
  await page.goBack();
  await viewOf(page, 'outage').waitFor();
  await page.goBack();
  await viewOf(page, 'overview').waitFor();
  assert.equal(await hash(), '');
  assert.equal(await page.getByLabel('Plan name').inputValue(), 'Renamed');
  // Whoever opens the address sees the same.
  const other = (await openPage(context, served, { hash: '#/outage&failed=10,11' })).page;
  await viewOf(other, 'outage').getByText(/In the worst host failure/).first().waitFor({ timeout: 30_000 });
  await other.getByText(/Simulated: .*hv10 \+ hv11/).waitFor();
  // Letters lead to views as well.
  await page.locator('main').focus();
  await page.keyboard.press('g');
  await page.keyboard.press('m');
  await viewOf(page, 'migration').waitFor();
  assert.deepEqual(problems, []);
});

test('who goes back twice at once comes as far on a slow machine', async (t) => {
  const context = await launchBrowser(t);
  // A page that draws for long pauses before it writes its address, and is told late that somebody has
  // changed it: here both take longer.
  await context.addInitScript(() => {
    const later = globalThis.setTimeout;
    globalThis.setTimeout = (work, pause, ...others) => later(work, Math.max(pause ?? 0, 500), ...others);
    addEventListener('hashchange', (event) => {
      if (!event.isTrusted) return;
      event.stopImmediatePropagation();
      later(() => dispatchEvent(new Event('hashchange')), 900);
    });
  });
  const { page, problems } = await openPage(context, await servePage(t));
  const machine = await context.newCDPSession(page);
  await openView(page, 'outage');
  await page.waitForFunction(() => location.hash === '#/outage');
  await openView(page, 'growth');
  await page.waitForFunction(() => location.hash === '#/growth');
  await machine.send('Emulation.setCPUThrottlingRate', { rate: 8 });
  await page.goBack();
  await viewOf(page, 'outage').waitFor();
  await page.goBack();
  await viewOf(page, 'overview').waitFor();
  assert.equal(await page.evaluate(() => location.hash), '');
  assert.deepEqual(problems, []);
});

test('hosts that are failed are said in the verdict, which keeps its height', async (t) => {
  const context = await launchBrowser(t, { viewport: { width: 1440, height: 900 } });
  const { page, problems } = await openPage(context, await servePage(t));
  const verdict = page.getByRole('region', { name: 'Verdict' });
  const before = await verdict.boundingBox();
  await openView(page, 'hosts');
  await page.getByRole('button', { name: /^hv10/ }).click();
  await page.getByRole('button', { name: /^hv11/ }).click();
  await verdict.getByText(/Simulated: 7 of \d+ VMs from hv10 \+ hv11 cannot restart/).waitFor();
  assert.equal(await page.evaluate(() => location.hash), '#/hosts&failed=10,11');
  assert.deepEqual(await verdict.boundingBox(), before);
  assert.deepEqual(await accessibilityProblems(page), []);
  // Whoever gets the link sees the same.
  await page.evaluate(() => { navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; });
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByLabel('The whole plan, with names').check();
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await page.getByText('Copied.').waitFor();
  assert.match(await page.evaluate(() => globalThis.copied), /#.+&\/hosts&failed=10,11$/);
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await verdict.getByRole('button', { name: 'Restore' }).click();
  assert.equal(await verdict.getByText('Simulated').count(), 0);
  assert.equal(await page.evaluate(() => location.hash), '#/hosts');
  assert.deepEqual(problems, []);
});

test('the matrix reads the loss of each two hosts, by mouse and by keyboard', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'failures');
  const matrix = page.getByRole('application', { name: /^Single and double host failures/ });
  await matrix.focus();
  for (let at = 0; at < 9; at += 1) await page.keyboard.press('ArrowDown');
  for (let at = 0; at < 10; at += 1) await page.keyboard.press('ArrowRight');
  await page.getByText(/^hv10 \+ hv11: 7 VMs \(.*\) cannot restart/).first().waitFor();
  await page.keyboard.press('Enter');
  await page.getByText(/Simulated: .*hv10 \+ hv11/).waitFor();
  await page.getByRole('button', { name: 'hv10 + hv12' }).click();
  await page.getByText(/Simulated: .*hv10 \+ hv12/).waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});
