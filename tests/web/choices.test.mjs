// The choices on the verdict of a cluster that lacks memory.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openPage, openView, servePage, settled } from './harness.mjs';
import { plain } from './js-plans.mjs';
import { inOneLine, pdfPages } from './paper.mjs';

/** Three hosts of 256 GiB with 36 VMs of 16 GiB. */
const shortPlan = () => plain([256, 256, 256], Array.from({ length: 36 }, (_, vm) => [16, vm % 3]));

/** Runs in the page. Records the verdict and what follows its choices, for as long as those are awaited. */
function watchVerdict() {
  new MutationObserver(() => {
    if (!document.querySelector('.choice-box .state')) return;
    const top = (selector) => document.querySelector(selector).getBoundingClientRect().top + scrollY;
    globalThis.awaited = { verdict: document.querySelector('.verdict').textContent, tops: [top('.answer-foot'), top('.answer-card')] };
  }).observe(document, { childList: true, subtree: true });
}

for (const width of [1440, 390]) {
  test(`at ${width} pixels the choices follow the verdict and move nothing`, async (t) => {
    const context = await launchBrowser(t, { viewport: { width, height: 900 } });
    await context.addInitScript(watchVerdict);
    const { page, problems } = await openPage(context, await servePage(t), { hash: '' });
    const file = { name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(shortPlan())) };
    await page.locator('input[type=file]').first().setInputFiles(file);
    const rows = page.locator('.choice-box tbody tr');
    await rows.first().waitFor();
    await settled(page);

    const awaited = await page.evaluate(() => globalThis.awaited);
    const top = (selector) => page.locator(selector).first().evaluate((part) => part.getBoundingClientRect().top + scrollY);
    assert.match(awaited.verdict, /^Not safe/);
    assert.deepEqual([await top('.answer-foot'), await top('.answer-card')], awaited.tops);
    assert.ok(await page.locator('.choice-box').evaluate((box) => box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth), 'they need no scrolling');
    assert.deepEqual(await rows.locator('td:first-of-type').allTextContents(), ['192 GiB', '1 host', '384 GiB']);
    assert.equal(await page.locator('#fixes > details').getAttribute('open'), null);
    assert.deepEqual(await accessibilityProblems(page), []);

    await openView(page, 'short');
    await settled(page);
    const pages = await pdfPages(page);
    assert.equal(pages.length, 1);
    assert.match(inOneLine(pages), /Choose one of these fixes.*Add 64 GiB of memory to each host.*Buy 1 host of 256 GiB/);

    await openView(page, 'overview');
    await page.getByRole('button', { name: /^Preview: Buy 1 host of 256 GiB/ }).click();
    await page.getByRole('region', { name: 'After this change', exact: true }).locator('.pill').getByText('Safe').waitFor();
    assert.deepEqual(problems, []);
  });
}
