// Is the page at hand for everybody: enlarged, on a telephone, without a mouse? And does it stay where it is, leave
// nothing behind, and take back whatever was done?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseFromMenu, FULL_ONLY, launchBrowser, openField, openPage, openPlan, openView, servePage, settled, verdictOf, viewOf } from './harness.mjs';

const saved = (page) => page.evaluate(() => storedPlan());
const press = async (page, ...keys) => { for (const key of keys) await page.keyboard.press(key); };

test('at 200% the focused element is in view', async (t) => {
  // What is left of a window of 1440 × 900.
  const options = { viewport: { width: 720, height: 450 }, deviceScaleFactor: 2 };
  const { page, problems } = await openPage(await launchBrowser(t, options), await servePage(t));
  await openPlan(page);
  await page.locator('main').focus();
  for (let stop = 0; stop < 40; stop += 1) {
    await page.keyboard.press('Tab');
    const hidden = await page.evaluate(() => {
      const focused = document.activeElement;
      if (!focused.closest('main')) return null;
      const { top, bottom } = focused.getBoundingClientRect();
      const above = document.querySelector('.top').getBoundingClientRect().bottom;
      const below = document.querySelector('.side').getBoundingClientRect().top;
      return bottom > above && top < below ? null : `${focused.outerHTML.slice(0, 120)}: ${top} to ${bottom}`;
    });
    assert.equal(hidden, null, `stop ${stop}`);
  }
  assert.deepEqual(problems, []);
});

test('every dialog fits a telephone, without scrolling sideways', async (t) => {
  const context = await launchBrowser(t, { viewport: { width: 390, height: 844 } });
  const { page, problems } = await openPage(context, await servePage(t));
  const button = (words) => () => page.getByRole('button', { name: words, exact: true }).first().click();
  const inventory = { name: 'vms.csv', mimeType: 'text/csv', buffer: Buffer.from(`VM,Memory (GiB),vCPUs,Host\n${'long-name-'.repeat(9)},8,2,h1\n`) };
  const dialogs = {
    Share: button('Share'),
    Export: () => chooseFromMenu(page, 'Export…'),
    'Examples…': () => chooseFromMenu(page, 'Examples…'),
    'Plans in this browser…': () => chooseFromMenu(page, 'Plans in this browser…'),
    'More migration settings…': async () => {
      await openView(page, 'migration');
      await button('More migration settings…')();
    },
    'How is this calculated?': async () => {
      await openView(page, 'checks');
      await page.getByRole('button', { name: /^How is this calculated/ }).first().click();
      await page.locator('dialog').getByRole('columnheader', { name: 'Source' }).first().waitFor();
    },
    'an import': async () => {
      await page.locator('.menu input[type=file]').setInputFiles(inventory);
      await page.getByRole('dialog').locator('button.primary').waitFor();
    },
  };
  for (const [what, open] of Object.entries(dialogs)) {
    await open();
    const dialog = page.getByRole('dialog');
    await dialog.waitFor();
    await page.waitForTimeout(300);
    const wide = await dialog.evaluate((dialog) => {
      const scrolls = (element) => element.scrollWidth > element.clientWidth + 1
        && ['auto', 'scroll'].includes(getComputedStyle(element).overflowX) && !element.matches('textarea');
      const { left, right } = dialog.getBoundingClientRect();
      return [
        ...[dialog, ...dialog.querySelectorAll('*')].filter(scrolls).map((element) => element.outerHTML.slice(0, 120)),
        ...(left < 0 || right > innerWidth ? [`${left} to ${right}`] : []),
      ];
    });
    assert.deepEqual(wide, [], what);
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
  }
  assert.deepEqual(problems, []);
});

test('dialogs that are cancelled leave nothing behind, and the focus where it was', async (t) => {
  const context = await launchBrowser(t);
  const { page, problems } = await openPage(context, await servePage(t));
  await settled(page);
  const browser = await context.newCDPSession(page);
  await browser.send('Performance.enable');
  const counted = async () => {
    await browser.send('HeapProfiler.collectGarbage');
    const { metrics } = await browser.send('Performance.getMetrics');
    const of = (wanted) => metrics.find(({ name }) => name === wanted).value;
    const elements = await page.evaluate(() => document.querySelectorAll('*').length);
    return { elements, nodes: of('Nodes'), listeners: of('JSEventListeners') };
  };
  const cancel = async (words) => {
    const isInMenu = words !== 'Share';
    const opener = isInMenu ? page.locator('.menu > summary') : page.getByRole('button', { name: words, exact: true });
    await (isInMenu ? chooseFromMenu(page, words) : opener.click());
    await page.getByRole('dialog').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    assert.ok(await opener.evaluate((button) => button === document.activeElement), words);
  };
  const all = async () => { for (const words of ['Share', 'Export…', 'Help']) await cancel(words); };
  await all();
  const before = await counted();
  for (let time = 0; time < 20; time += 1) await all();
  const after = await counted();
  t.diagnostic(JSON.stringify({ before, after }));
  assert.equal(after.elements, before.elements);
  // Each of these dialogs has more than 20 nodes: one that stayed would be 1,000 by now.
  assert.ok(after.nodes - before.nodes < 400, `${before.nodes} nodes became ${after.nodes}`);
  assert.ok(after.listeners - before.listeners < 20, `${before.listeners} listeners became ${after.listeners}`);
  assert.deepEqual(problems, []);
});

test('without a mouse one gets to everything in a few steps', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  /** Presses Tab until the focus is on such an element; how often that was. */
  const tabTo = async (selector, most) => {
    for (let steps = 1; steps <= most; steps += 1) {
      await page.keyboard.press('Tab');
      if (await page.evaluate((selector) => document.activeElement.matches(selector), selector)) return steps;
    }
    return assert.fail(`${selector} is more than ${most} steps away`);
  };
  await page.locator('#worst-failure .board-row').first().waitFor();
  assert.equal(await tabTo('.skip', 1), 1);
  await press(page, 'Enter');
  assert.equal(await page.evaluate(() => document.activeElement.id), 'answers');
  await press(page, 'g', 'h');
  await viewOf(page, 'hosts').waitFor();
  t.diagnostic(`${await tabTo('[aria-label="Hosts that are down"] button', 8)} steps to the hosts`);
  await press(page, 'Tab', 'Enter');
  await page.getByRole('button', { name: 'hv02', exact: true, pressed: true }).waitFor();
  await press(page, 'Enter');
  await page.getByText('The cluster recovers in every case').waitFor();
  await press(page, 'g', 'p');
  await viewOf(page, 'plan').waitFor();
  await page.locator('main').focus();
  t.diagnostic(`${await tabTo('.rows input', 12)} steps to the rows`);
  await press(page, 'ArrowRight', 'ArrowRight');
  await page.keyboard.type('64');
  await press(page, 'Enter');
  await page.waitForFunction(() => document.querySelector('#host-0-hosts---memoryMib').value === '64 GiB');
  await press(page, 'Control+z');
  await page.waitForFunction(() => document.querySelector('#host-0-hosts---memoryMib').value === '96 GiB');
  // Past the rows, where a letter is no text.
  await tabTo('main button:not(.rows *)', 4);
  await press(page, '?');
  const keys = page.getByRole('dialog', { name: 'Help' });
  await keys.waitFor();
  await press(page, 'Escape');
  await keys.waitFor({ state: 'detached' });
  assert.equal(await page.evaluate(() => document.activeElement.innerText), 'Add a host', 'the focus is where it was');
  assert.deepEqual(problems, []);
});

test('tabs, pairs and rows are one stop of the Tab key each', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const stops = (group) => page.locator(group).evaluateAll((groups) => groups.map((group) =>
    [...group.querySelectorAll('a, button, input, select, [tabindex]')]
      .filter((element) => element.tabIndex >= 0 && !element.disabled && element.checkVisibility()).length));
  for (const [view, group] of [
    ['hosts', '.tabs'],
    ['plan', '.row-heads'],
    ['plan/vms', '.rows'],
  ]) {
    await openView(page, view);
    await settled(page);
    const found = await stops(group);
    assert.ok(found.length > 0 && found.every((number) => number === 1), `${group}: ${found}`);
  }
  await openView(page, 'failures');
  await page.locator('#pairs [role=application]').first().waitFor();
  assert.deepEqual(await stops('#pairs figure'), [1]);
  await page.locator('.tabs [aria-current]').focus();
  await press(page, 'ArrowRight', 'Enter');
  await viewOf(page, 'add').waitFor();
  assert.deepEqual(problems, []);
});

test('whatever was changed is taken back to the same plan, and done again', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  /** Calls the plan so, and waits until that is kept; what is kept then. */
  const call = async (text) => {
    const name = await openField(page, 'plan-name');
    await name.fill(text);
    await name.blur();
    await page.waitForFunction((text) => storedPlan()?.includes(`"${text}"`), text);
    return saved(page);
  };
  const kept = (text) =>
    page.waitForFunction((text) => storedPlan() === text, text, { timeout: 10_000 });
  const first = await call('The first step');
  await openPlan(page);
  const seed = Number(process.env.SEED ?? 4_711);
  const done = await page.evaluate(async (seed) => {
    let state = seed;
    const random = (below) => {
      state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fff_ffff;
      return Math.floor((state / 0x8000_0000) * below);
    };
    const one = (list) => list[random(list.length)];
    const texts = ['', '1', '2', '3', '17', '64', '4 GiB', '0,5 TiB', 'lots', '-1', '25 %', 'Größe <b>&'];
    const set = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set;
    const drawn = () => new Promise((next) => { requestAnimationFrame(() => setTimeout(next)); });
    const done = [];
    for (let at = 0; at < 120; at += 1) {
      // Everything that changes the plan in place; buttons with “…” open a dialog.
      const controls = [...document.querySelectorAll('main :is(.tabs a, .field input, .field select, .row-heads button, .reset, .add, .row-more button, .unfold)')]
        .filter((control) => !control.disabled && control.checkVisibility() && !control.textContent.endsWith('…'));
      const control = one(controls);
      if (control.matches('select')) {
        control.selectedIndex = random(control.options.length);
        control.dispatchEvent(new Event('change', { bubbles: true }));
      } else if (control.matches('input[type=text]')) {
        control.focus();
        set.call(control, one(texts));
        control.dispatchEvent(new InputEvent('input', { bubbles: true }));
        control.blur();
      } else {
        control.click();
      }
      done.push(control.id || control.getAttribute('aria-label') || control.textContent);
      await drawn();
    }
    return done;
  }, seed);
  await settled(page);
  const last = await call('The last step');
  /** Presses a button at the top as long as it does something. */
  const through = (label) => page.evaluate(async (label) => {
    const button = document.querySelector(`.actions button[aria-label=${label}]`);
    let steps = 0;
    for (; !button.disabled && steps < 1_000; steps += 1) {
      button.click();
      await new Promise((next) => { requestAnimationFrame(() => setTimeout(next)); });
    }
    return steps;
  }, label);
  const steps = await through('Undo');
  t.diagnostic(`${done.length} actions were ${steps} steps`);
  assert.ok(steps > 20 && steps < 200, `${steps} steps`);
  assert.match(await (await openField(page, 'plan-name')).inputValue(), /^Example/);
  await page.getByRole('button', { name: 'Redo', exact: true }).click();
  await kept(first).catch(async () => assert.equal(await saved(page), first, done.join(', ')));
  await through('Redo');
  await kept(last).catch(async () => assert.equal(await saved(page), last, done.join(', ')));
  assert.deepEqual(problems, []);
});

test('an answer that no worker gives is told of, and there as soon as one does', async (t) => {
  const context = await launchBrowser(t);
  const { page } = await openPage(context, await servePage(t));
  await openView(page, 'outage');
  await settled(page);
  // Workers have worked until now: their script is gone, as after a new version was put in its place.
  const scripts = /\/(worker|inventory)-[^/]*\.js$/;
  await context.route(scripts, (route) => route.abort());
  for (const worker of page.workers()) {
    await worker.evaluate(() => { setTimeout(() => { throw new Error('This worker is broken.'); }); });
  }
  const failure = 'This could not be loaded or calculated.';
  for (const view of ['overview', 'down', 'add', 'size', 'migration', 'placement', 'short', 'maintenance']) {
    await openView(page, view);
    await viewOf(page, view).getByText(failure).first().waitFor();
  }
  await context.unroute(scripts);
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.getByRole('application', { name: /^Maintenance timeline/ }).waitFor({ timeout: 30_000 });
  assert.equal(await page.getByText(failure).count(), 0);
});

test('pairs of very many hosts are not looked at one by one, and that is said', FULL_ONLY, async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openPlan(page);
  await page.locator('#host-1-hosts---count').fill('900');
  // On a slow, busy machine, an answer for this many hosts takes about as long as the default timeout.
  const timeout = 120_000;
  await verdictOf(page).getByText(/of 909 hosts/).first().waitFor({ timeout });
  await openView(page, 'failures');
  await viewOf(page, 'failures').getByText(/too many pairs of hosts/).waitFor({ timeout });
  assert.deepEqual(problems, []);
});
