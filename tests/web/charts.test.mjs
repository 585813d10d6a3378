// Is every chart read with keys, with a pointer and with a finger? And can a plan be shown to a room full of people?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openPage, openView, servePage } from './harness.mjs';
import { includeAppendices } from './paper.mjs';

test('a chart is read with the keyboard, a pointer and a finger, and nothing moves', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t, { hasTouch: true }), await servePage(t));
  await openView(page, 'maintenance');
  const chart = page.getByRole('application', { name: /^Maintenance timeline/ });
  const figure = page.getByRole('figure').filter({ has: chart });
  const said = figure.locator('.readout');
  await said.getByText('Point at the chart').waitFor({ timeout: 30_000 });
  // Where it stands in its view, however far that is scrolled.
  const place = () => figure.evaluate((one) => [one.offsetLeft, one.offsetTop, one.offsetWidth, one.offsetHeight]);
  const before = await place();
  await chart.focus();
  for (const [key, expect] of [
    ['ArrowRight', /^Tolerance: No host may fail, 0:00:00 to /],
    ['ArrowDown', /^hv0\d: /],
    ['End', /^hv\d\d: .*, \d:\d\d:\d\d to \d:\d\d:\d\d$/],
    ['Home', /^Tolerance: No host may fail/],
  ]) {
    await page.keyboard.press(key);
    assert.match(await said.innerText(), expect, key);
    assert.equal(await chart.locator('.read').count(), 1, key);
  }
  await page.keyboard.press('Tab');
  assert.equal(await chart.evaluate((element) => element.contains(document.activeElement)), false);
  const patched = (name) => chart.locator('.lane').filter({ hasText: name }).locator('rect.work');
  await patched('hv02').hover();
  assert.match(await said.innerText(), /^hv02: patching, /);
  assert.equal(await chart.locator('.chart-tip:visible').getAttribute('data-text'), await said.innerText());
  await patched('hv05').tap();
  assert.match(await said.innerText(), /^hv05: patching, /);
  assert.deepEqual(await place(), before);
  assert.deepEqual(problems, []);
});

test('every chart has something to read, and says it in one place', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'report');
  await includeAppendices(page);
  await page.waitForFunction(() => [...document.querySelectorAll('.state')].every((state) => !state.textContent), null, { timeout: 60_000 });
  const charts = page.getByRole('application').filter({ has: page.locator('[data-row]') });
  const count = await charts.count();
  const names = await charts.evaluateAll((all) => all.map((chart) => chart.ariaLabel));
  for (const title of ['Single and double', 'Recovery by priority', 'Yearly downtime', 'Maintenance timeline']) {
    assert.ok(names.some((name) => name.startsWith(title)), title);
  }
  for (let at = 0; at < count; at += 1) {
    const chart = charts.nth(at);
    const name = await chart.getAttribute('aria-label');
    assert.ok(name.trim().length > 20, 'it has a sentence');
    await chart.focus();
    await page.keyboard.press('ArrowRight');
    const said = await page.getByRole('figure').filter({ has: page.locator('.read') }).locator('.readout').last().innerText();
    assert.doesNotMatch(said, /^Point at/, name);
  }
  assert.deepEqual(problems, []);
});
