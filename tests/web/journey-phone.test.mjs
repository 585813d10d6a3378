// The journey on a phone in dark mode, offline and with two tabs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, isOptimized, launchBrowser, openField, openPage, servePage, settled, verdictOf } from './harness.mjs';
import { importUnsafeCluster } from './sample-plans.mjs';

const SECTIONS = ['Overview', 'Failover', 'Migration', 'Placement', 'Inventory'];
const VIEWPORT = { width: 390, height: 844 };

/** Asserts that an element is within the window, and that no ancestor hides a part of it. */
async function assertWhollyVisible(locator) {
  const ratio = await locator.evaluate((element) => new Promise((done) => {
    new IntersectionObserver(([entry]) => done(entry.intersectionRatio)).observe(element);
  }));
  assert.ok(ratio > 0.99, `${await locator.innerText()}: ${ratio} is visible`);
}

test('on a dark phone without a connection, all sections open and two tabs show the same whole verdict', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t, { viewport: VIEWPORT, colorScheme: 'dark', hasTouch: true, serviceWorkers: 'allow' });
  const { page } = await openPage(context, served, { hash: '' });
  // Only the optimized site has an offline cache.
  if (isOptimized) {
    await page.waitForFunction(() => navigator.serviceWorker.ready.then(({ active }) => active?.state === 'activated'));
    await page.reload();
    await context.setOffline(true);
    await page.reload();
    await appStarted(page);
  }

  await importUnsafeCluster(page);
  await settled(page);
  assert.match(await verdictOf(page).innerText(), /^Not safe: If esx-01 fails, HA restarts sql-prod-01, but memory is overcommitted by \d+ GiB\.$/);
  await assertWhollyVisible(verdictOf(page));
  for (const name of SECTIONS) {
    const entry = page.getByRole('navigation', { name: 'Sections' }).getByRole('link', { name, exact: true });
    await assertWhollyVisible(entry);
    await entry.tap();
    await entry.and(page.locator('[aria-current=page]')).waitFor();
    await settled(page);
    await assertWhollyVisible(verdictOf(page).getByText('Not safe', { exact: true }));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), VIEWPORT.width, name);
    assert.deepEqual(await accessibilityProblems(page), [], name);
  }

  await page.waitForFunction(() => storedPlan()?.includes('sql-prod-01'));
  const { page: other } = await openPage(context, served, { hash: '' });
  await verdictOf(other).getByText('Not safe').waitFor();
  await (await openField(page, 'host-4-hosts---memoryMib')).fill('768');
  for (const tab of [page, other]) await verdictOf(tab).getByText('Safe', { exact: true }).waitFor();
});
