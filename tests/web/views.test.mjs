// Is every view accessible, in its place, and small enough? And does the page stand whatever is done to it?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, FULL_ONLY, launchBrowser, openPage, openView, ROUTES, servePage, settled, verdictOf, viewOf } from './harness.mjs';
import { includeAppendices } from './paper.mjs';
import { importUnsafeCluster } from './sample-plans.mjs';

/** The statuses on the screen, except those that are labeled as belonging to another plan or placement. */
const statuses = (page) => page.evaluate(() => {
  const isOther = (element) => {
    // A table lists changes or platforms, and names the row of today's plan.
    const row = element.closest('tr');
    if (row) return !/\(current\)|^No change|^Current|^Today/.test(row.cells[0].innerText);
    return /^(After|Status after|This placement)\s/.test(element.parentElement.innerText) || /^(After|Status after|This placement)\s/.test(element.parentElement.parentElement.innerText);
  };
  const shown = [...document.querySelectorAll('.pill, .status, .word, td')].filter((element) => element.checkVisibility() && !isOther(element));
  const words = shown.map((element) => element.innerText.trim()).filter((text) => /^(Safe|Tight|Not safe)$/.test(text));
  return [...new Set(words)];
});

/** A window of 1440 × 900 pixels at a zoom of 200%. */
const ENLARGED = { width: 720, height: 450 };

for (const [what, options, status, prepare] of [
  ['an unsafe import, wide and light', { viewport: { width: 1440, height: 900 } }, 'Not safe', importUnsafeCluster],
  ['the example with two failed hosts, narrow and dark', { viewport: { width: 390, height: 844 }, colorScheme: 'dark' }, 'Safe', async (page) => {
    await page.evaluate(() => { location.hash = '#/hosts&failed=10,11'; });
    await page.getByText('Where are the VMs now?').first().waitFor();
  }],
]) {
  test(`every view is accessible, fits the window and shows one status: ${what}`, async (t) => {
    const { page, problems } = await openPage(await launchBrowser(t, options), await servePage(t));
    await prepare(page);
    const found = [];
    for (const key of [...Object.keys(ROUTES), 'calibrate', 'report']) {
      const expect = (holds, problem) => holds || found.push(`${key}: ${problem}`);
      await openView(page, key);
      if (key === 'report') await includeAppendices(page);
      await settled(page);
      const filled = await page.locator('.primary:visible').allInnerTexts();
      expect(filled.length <= 1, `filled buttons: ${filled}`);
      // The appendices repeat the other views.
      if (key !== 'report') await page.evaluate(() => document.querySelectorAll('main details').forEach((part) => { part.open = true; }));
      await page.waitForTimeout(100);
      await settled(page);
      for (const problem of await accessibilityProblems(page)) expect(false, problem);
      const shown = await statuses(page);
      // The form of a new cluster shows the answers for its example.
      expect(shown.every((word) => word === (key === 'new' ? 'Safe' : status)), `statuses: ${shown}`);
      const scrolling = await page.evaluate(() => [document.documentElement, ...document.querySelectorAll('main, main *')]
        .filter((element) => element.scrollWidth > element.clientWidth + 1 && !element.matches('textarea, :has(> table)'))
        .filter((element) => element === document.documentElement || ['auto', 'scroll'].includes(getComputedStyle(element).overflowX))
        .map((element) => element.cloneNode().outerHTML));
      expect(scrolling.length === 0, `scrolls sideways: ${scrolling}`);
      const height = await page.evaluate(() => document.documentElement.scrollHeight);
      expect(options.viewport.width < 1024 || height <= options.viewport.height, `${height} pixels high`);
      const countRows = () => page.locator('main :is(tr, .row, .lane, .board-row)').count();
      const rows = await countRows();
      expect(key === 'report' || rows <= 600, `${rows} rows`);
      if (options.colorScheme === 'dark' && key in ROUTES) {
        await page.setViewportSize(ENLARGED);
        await settled(page);
        const width = await page.evaluate(() => document.documentElement.scrollWidth);
        expect(width <= ENLARGED.width, `${width} pixels wide at 200%`);
        expect(await countRows() <= 600, 'more than 600 rows at 200%');
        await page.setViewportSize(options.viewport);
      }
    }
    assert.deepEqual([...found, ...problems], []);
  });
}

test('a plan of 64 hosts and 8,000 VMs is edited with few rows and few changes at a time', FULL_ONLY, async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const vms = Array.from({ length: 8_000 }, (_, at) => ({ name: `vm${at}`, memoryMib: [2048, 4096, 8192, 16384][at % 4], vcpus: 2 }));
  const plan = { format: 'headroom-plan', version: 1, name: 'Large', platform: 'proxmox-ve', hosts: [{ name: 'host1', count: 64, memoryMib: 1_572_864, cores: 96 }], vms };
  await page.locator('.menu input[type=file]').setInputFiles({ name: 'large.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
  await verdictOf(page).getByText(/of 64 hosts/).first().waitFor();
  const beyond = () => page.evaluate(() => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    return { sideways: scrollWidth - clientWidth, down: scrollHeight - clientHeight };
  });
  await page.setViewportSize({ width: 390, height: 844 });
  await settled(page);
  assert.equal((await beyond()).sideways, 0);
  await page.setViewportSize({ width: 1440, height: 900 });
  for (const view of ['plan', 'hosts', 'placement', 'migration', 'plan/vms']) {
    await openView(page, view);
    await settled(page);
    const rows = await page.locator('main :is(tr, .row, .lane)').count();
    assert.ok(rows <= 600, `${view}: ${rows} rows`);
    assert.deepEqual(await beyond(), { sideways: 0, down: 0 }, view);
  }
  const { times, changes } = await page.evaluate(async () => {
    let changes = 0;
    const observer = new MutationObserver((records) => { changes += records.length; });
    observer.observe(document.querySelector('main'), { subtree: true, childList: true, attributes: true, characterData: true });
    const input = document.querySelector('#vm-0-vms---memoryMib');
    const set = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set;
    const times = [];
    for (let at = 0; at < 40; at += 1) {
      set.call(input, `${4 + (at % 9)} GiB`);
      const begin = performance.now();
      input.dispatchEvent(new InputEvent('input', { bubbles: true }));
      await new Promise((next) => { requestAnimationFrame(() => setTimeout(next)); });
      times.push(performance.now() - begin);
    }
    return { times: times.sort((one, other) => one - other), changes };
  });
  t.diagnostic(`keystroke to paint: median ${times[20].toFixed(1)} ms, 95 % within ${times[37].toFixed(1)} ms`);
  // A keystroke redraws its own row and the totals, and no other row.
  t.diagnostic(`${changes} changes to the document`);
  assert.ok(changes <= 40 * 20, `${changes} changes to the document`);
  assert.deepEqual(problems, []);
});

/** Numbers that are the same in each run (mulberry32). */
function numbers(seed) {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Which actions are tried; `SEED=…` tries others. */
const seed = Number(process.env.SEED ?? 20_261);

test('after 2,000 random actions, the verdict is that of the saved plan in another browser', FULL_ONLY, async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page, problems } = await openPage(context, served);
  const visited = await page.evaluate(async ([source, seed]) => {
    globalThis.print = () => {};
    const random = (0, eval)(`(${source})`)(seed);
    const one = (list) => list[Math.floor(random() * list.length)];
    const texts = ['', '0', '1', '3', '17', '128', '4 GiB', '1,5 TiB', 'lots', '-1', '999999', '25 %', 'hv10', 'Größe <b>&', '10GbE'];
    const set = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set;
    const drawn = () => new Promise((next) => { requestAnimationFrame(() => setTimeout(next)); });
    // What a person can reach: the dialog on top, or the page where none is open.
    const reachable = () => {
      const open = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
      return [...open.querySelectorAll('button, input, select, summary, a[href^="#"]')]
        .filter((control) => !control.disabled && control.type !== 'file' && control.checkVisibility());
    };
    const visited = new Set();
    for (let at = 0; at < 2_000; at += 1) {
      let controls = reachable();
      // Several clicks fall into one frame, faster than anybody's: a dialog may have been closed while another one
      // was about to open in it. Both are gone as soon as the page has drawn.
      for (let frames = 0; !controls.length && frames < 60; frames += 1) {
        await drawn();
        controls = reachable();
      }
      const control = one(controls);
      if (!control) throw new Error(`a blank page after ${at} actions: ${document.body.innerHTML.slice(0, 500)}`);
      if (control.matches('select')) {
        control.selectedIndex = Math.floor(random() * control.options.length);
        control.dispatchEvent(new Event('change', { bubbles: true }));
      } else if (control.matches('input:not([type=radio], [type=checkbox])')) {
        // A number field reports text that is not a number as empty.
        const text = one(texts);
        set.call(control, control.matches('[type=number], [type=range]') && Number.isNaN(Number(text)) ? '' : text);
        control.dispatchEvent(new InputEvent('input', { bubbles: true }));
        control.dispatchEvent(new Event('change', { bubbles: true }));
      } else {
        control.click();
      }
      visited.add(/[#&]\/([\w/]+)/.exec(location.hash)?.[1]);
      if (at % 8 === 0) await drawn();
    }
    return visited.size;
  }, [numbers.toString(), seed]);
  assert.ok(visited >= 10, `only ${visited} views were reached`);
  // The last actions may still open a dialog, or one above another: Escape leaves each.
  await settled(page);
  for (let open = 4; open > 0 && await page.locator('dialog[open]').count(); open -= 1) {
    await page.keyboard.press('Escape');
    await page.waitForTimeout(200);
  }
  if (await page.locator('.menu[open]').count()) await page.locator('.menu > summary').click();
  await openView(page, 'overview');
  await page.waitForTimeout(2_000);
  assert.deepEqual(problems.filter((problem) => !/ERR_ABORTED|File chooser dialog/.test(problem)), []);
  // Invalid text in a field is no part of the plan, and keeps the verdict outdated until it is undone.
  const undo = page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: 'Undo' });
  for (let steps = 0; steps < 2_000 && await page.locator('.verdict-card.stale').count() > 0; steps += 1) {
    await undo.click();
    await settled(page);
  }
  await openView(page, 'overview');
  // The actions depend on timing, so only the plan can reproduce an answer that takes too long.
  await settled(page).catch(async () => assert.fail(`No answer for ${await page.evaluate(() => storedPlan())}`));
  // An address cannot stand in for the file. One without an ID opens the plan that was saved last.
  // An export that the actions started may still arrive.
  const isPlanFile = (file) => file.suggestedFilename().endsWith('.json');
  await page.locator('.menu > summary').click();
  const save = page.locator('.menu').getByRole('button', { name: 'Save as a file', exact: true });
  // The download may take longer than the click, so that its timeout cannot hide a blocked click.
  const [download] = await Promise.all([page.waitForEvent('download', { predicate: isPlanFile, timeout: 60_000 }), save.click()]);
  const fresh = (await openPage(await launchBrowser(t), served, { hash: '' })).page;
  await fresh.locator('.menu input[type=file]').setInputFiles(await download.path());
  await viewOf(fresh, 'overview').waitFor();
  await settled(fresh);
  assert.equal(await verdictOf(fresh).innerText(), await verdictOf(page).innerText());
});
