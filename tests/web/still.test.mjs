// Does everything stay where it is: while the page loads, while somebody types?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appStarted, isFull, launchBrowser, openField, openPage, sample, servePage, settled } from './harness.mjs';

/** A browser that notes what moves: also right after a key or a click, which browsers forgive. */
async function watching(t, width) {
  const context = await launchBrowser(t, { viewport: { width, height: 900 } });
  await context.addInitScript(() => {
    globalThis.moved = [];
    new PerformanceObserver((list) => {
      for (const { value, sources } of list.getEntries()) {
        const what = sources.map(({ node }) => (node?.outerHTML ?? node?.parentElement?.outerHTML ?? '').slice(0, 80));
        globalThis.moved.push({ value, what });
      }
    }).observe({ type: 'layout-shift', buffered: true });
  });
  return context;
}

/** What has moved since it was last asked, when all answers are there. */
async function moved(page) {
  await page.waitForTimeout(500);
  await page.locator('[aria-label=Verdict].pending').waitFor({ state: 'detached' });
  await settled(page);
  await page.waitForTimeout(200);
  return page.evaluate(() => globalThis.moved.splice(0));
}

for (const width of [1440, 390]) {
  test(`at ${width} pixels nothing moves while a view is loaded`, async (t) => {
    const [served, context] = [await servePage(t), await watching(t, width)];
    const page = await context.newPage();
    const found = {};
    const others = ['', 'new', 'calculator', 'size', 'checks', 'plan', 'plan/vms', 'down', 'down&failed=1', 'hosts&failed=10,11', 'maintenance', 'plan/storage', 'add', 'short'];
    const aliases = ['moves', 'hosts', 'failures', 'outage', 'storage', 'growth', 'readiness', 'rules'];
    const views = ['overview', 'migration', 'placement', ...sample(others), ...(isFull ? aliases : [])];
    for (const view of views) {
      await page.goto('about:blank');
      await page.goto(`${served.url}#/${view}`);
      await appStarted(page);
      const shifts = await moved(page);
      if (shifts.length > 0) found[view] = shifts;
    }
    assert.equal(JSON.stringify(found, null, 1), '{}');
  });

  test(`at ${width} pixels nothing moves while somebody types`, async (t) => {
    const { page, problems } = await openPage(await watching(t, width), await servePage(t));
    const found = {};
    const still = async (what, where, work) => {
      await where.scrollIntoViewIfNeeded();
      await where.focus();
      await moved(page);
      await work();
      const shifts = await moved(page);
      if (shifts.length > 0) found[what] = shifts;
    };
    const typed = (what, input, text) => still(what, input, async () => {
      await input.press('Control+a');
      await page.keyboard.type(text, { delay: 60 });
    });
    await typed('the name', await openField(page, 'plan-name'), 'Mine');
    await typed('the number of failures', await openField(page, 'setting-policy-tolerate'), '2');
    await typed('a size of hosts', await openField(page, 'host-0-hosts---memoryMib'), '128');
    assert.equal(JSON.stringify(found, null, 1), '{}');
    assert.deepEqual(problems, []);
  });
}
