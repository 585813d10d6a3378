// The views "Add VMs" and "Host down or drained", and the overview that leads to them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, copyCommands, hideNames, journey, launchBrowser, openAdvice, openPage, openView, partOf, servePage, settled, verdictOf } from './harness.mjs';
import { plain } from './js-plans.mjs';

const PHONE = { width: 390, height: 844 };
const DESKTOP = { width: 1440, height: 900 };
/** v0 can restart only if the two small VMs share a host. */
const misplaced = () => plain([64, 64, 64], [[48, 0], [24, 1], [24, 2]]);

const button = (page, name) => page.getByRole('button', { name, exact: true });
const link = (page, name) => page.getByRole('link', { name, exact: true });
const answer = (page, text) => page.locator('#answer').getByRole('heading', { name: text }).waitFor();
const steps = (page) => page.getByRole('list', { name: 'Steps' }).locator('b').allInnerTexts();
const hostsOfNewVms = (page) => page.locator('.instructions dl > div').evaluateAll((lines) => lines.map((line) => [line.firstChild.textContent, line.lastChild.textContent.split(', ')]));

async function copy(page, name) {
  await page.evaluate(() => {
    globalThis.copied = new Promise((resolve) => {
      navigator.clipboard.writeText = async (text) => resolve(text);
    });
  });
  await button(page, name).click();
  return page.evaluate(() => globalThis.copied);
}

/** The fragment of the default link, which has no names. */
async function share(page) {
  await button(page, 'Get a link').click();
  await hideNames(page);
  const { hash } = new URL(await copy(page, 'Copy the link'));
  await button(page, 'Close').click();
  return hash;
}

async function assertAccessible(page) {
  for (const [viewport, colorScheme] of [[PHONE, 'dark'], [DESKTOP, 'light']]) {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    assert.deepEqual(await accessibilityProblems(page), []);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), viewport.width);
  }
}

/** Runs in the page. After `holdResults()`, the final result of a search that has sent a partial one waits for `releaseResults()`. */
function controlWorkers() {
  let held = null;
  globalThis.holdResults = () => {
    held = [];
  };
  globalThis.releaseResults = () => {
    for (const deliver of held) deliver();
    held = null;
  };
  const { set } = Object.getOwnPropertyDescriptor(Worker.prototype, 'onmessage');
  Object.defineProperty(Worker.prototype, 'onmessage', {
    set(receive) {
      let searching;
      const filter = (event) => {
        // The loader sends the compiled module, which is no result.
        if (!Array.isArray(event.data)) return receive(event);
        const [request, isFinal] = event.data;
        if (!isFinal) searching = request;
        if (held && isFinal && request === searching) held.push(() => this.onmessage && receive(event));
        else receive(event);
      };
      set.call(this, receive && filter);
    },
  });
}

test('everyday tasks', async (t) => {
  const [context, served] = [await launchBrowser(t, { viewport: DESKTOP }), await servePage(t)];
  await context.addInitScript(controlWorkers);
  const { page, problems } = await openPage(context, served);
  const open = async (name, plan) => {
    await openView(page, 'overview');
    const buffer = Buffer.from(JSON.stringify({ ...plan, name }));
    await page.locator('.menu input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
    await page.locator('.menu > summary').getByText(name).waitFor();
    await page.locator('.verdict-card.pending').waitFor({ state: 'detached' });
  };
  const receive = async (hash, read) => {
    const recipient = await openPage(context, served, { hash });
    await recipient.page.locator('#answer').waitFor();
    const result = await read(recipient.page);
    assert.deepEqual(recipient.problems, []);
    await recipient.page.close();
    return result;
  };

  await t.test('five VMs of two sizes get their hosts in at most eight steps', async () => {
    await open('Shop', plain([128, 128, 128], [[32, 0], [24, 1], [16, 2]]));
    const user = journey();
    await user.click(link(page, 'Failover Can I lose a host?'));
    await user.click(link(page, 'Add VMs'));
    await user.fill(page.getByLabel('Row 1: Count'), '2');
    await user.fill(page.getByLabel('Row 1: Memory'), '12');
    await user.click(button(page, 'Add a row'));
    await user.fill(page.getByLabel('Row 2: Count'), '3');
    await user.fill(page.getByLabel('Row 2: Memory'), '4');
    await page.getByText(/^5 VMs, 36 GiB/).waitFor();
    await settled(page);
    assert.equal(user.steps, 7);
    await answer(page, 'Yes, you can add 5 VMs');
    const hosts = await hostsOfNewVms(page);
    assert.deepEqual(hosts.flatMap(([, vms]) => vms).sort(), [1, 2, 3, 4, 5].map((number) => `new-vm${number}`));
    for (const [host] of hosts) assert.match(host, /^h[012]$/);
    await assertAccessible(page);

    await page.getByLabel('Row 1: Name').fill('payroll');
    await page.locator('#answer').getByText('payroll2').waitFor();
    const hash = await share(page);
    assert.doesNotMatch(hash, /payroll/);
    assert.deepEqual((await receive(hash, hostsOfNewVms)).map(([, vms]) => vms), hosts.map(([, vms]) => vms));

    await button(page, 'Add to the inventory').click();
    await page.locator('.top .summary').getByText('8 VMs').waitFor();
    await openView(page, 'add');
    assert.equal(await page.getByLabel('Row 1: Name').inputValue(), '');
  });

  await t.test('pasted rows are checked, and VMs that break N+1 get a “No” with a fix', async () => {
    await open('Full', plain([64, 64, 64], [[32, 0], [32, 1], [32, 2]]));
    await openView(page, 'add');
    await page.getByLabel('Row 1: Name').evaluate((input) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', 'a&b,<c>\t1\t16 GiB\t2\r\nweb\tlots\t16\t2\r\n');
      input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    });
    await page.getByRole('alert').getByText(/^Enter a whole number from 1/).waitFor();
    assert.equal(await page.getByLabel('Row 1: Name').inputValue(), 'a&b,<c>');
    assert.equal(await page.getByLabel('Row 2: Count').inputValue(), 'lots');
    assert.equal(await page.locator('#answer').count(), 0);
    await page.getByLabel('Row 2: Count').fill('2');
    await answer(page, 'No, not safely');
    await settled(page);
    assert.deepEqual(await steps(page), []);
    await page.getByRole('button', { name: /^Preview: Buy 1 host of 64 GiB/ }).click();
    await page.getByRole('heading', { name: /^Add one 64 GiB host, add 3 VMs/ }).waitFor();
    assert.match(await page.getByRole('region', { name: 'After this change' }).locator('.pill').innerText(), /^(Safe|Tight)$/);
    await button(page, 'Discard').click();
  });

  await t.test('a failed host gets its recovery steps in three steps', async () => {
    await open('Outage', misplaced());
    const user = journey();
    await user.click(link(page, 'Failover Can I lose a host?'));
    await user.click(link(page, 'Host down or drained'));
    await user.click(button(page, 'h0'));
    await answer(page, 'v0 is down. Make 1 move, then start it.');
    assert.equal(user.steps, 3);
    const [move, ...rest] = await steps(page);
    const [, vm, from, to] = /^Migrate live: (v[12]) from (h[12]) to (h[12])$/.exec(move);
    assert.deepEqual(rest, [`Start v0 on ${from}`]);
    assert.equal(await partOf(page, 'If another host fails').locator('.pill').innerText(), 'Not safe');
    await assertAccessible(page);
    assert.ok((await copyCommands(page)).includes(`Name = '${vm}'; From = '${from}'; To = '${to}'`));
    assert.match(await copy(page, 'Copy as text for a ticket'), /\n2\. Start v0 on h\d\. First make sure that h0 is powered off or fenced/);
    assert.match((await receive(await share(page), steps)).join('\n'), /^Migrate live: \S+ from (\S+) to \S+\nStart \S+ on \1$/);
  });

  await t.test('a prediction can be corrected, and a host can be drained or retired', async () => {
    await open('Maintenance', plain([64, 64, 64, 64], [[16, 0], [8, 1], [24, 2], [24, 3]]));
    await page.evaluate(() => {
      location.hash = location.hash.replace(/\/overview.*/, '/down&failed=1');
    });
    await answer(page, 'HA restarts every VM.');
    const [down, arrival] = [page.locator('.board-row.is-down .board-bar'), page.locator('.board-row:not(.is-down) [data-block]')];
    await arrival.dragTo(down);
    await answer(page, 'v0 is down. Start it.');
    await down.press('ArrowLeft');
    await page.keyboard.press('ArrowUp');
    await answer(page, 'No VM is down.');
    await page.locator('.board-row', { hasText: 'h3' }).getByText('+ v0').waitFor();
    for (const [action, text, risk, last] of [
      ['Drain it', 'drain', 'With h0 drained or rebooting', 'Afterward, return h0 to service'],
      ['Retire it', 'retire', 'Without h0', 'Then remove h0 from the cluster'],
    ]) {
      await button(page, action).click();
      await answer(page, `Yes, you can ${text} h0.`);
      assert.deepEqual(await steps(page), ['Put h0 into maintenance', last]);
      await page.evaluate(() => { navigator.clipboard.writeText = async (command) => { globalThis.command = command; }; });
      await page.locator('.command button').first().click();
      await button(page, 'Copied').waitFor();
      assert.equal(await page.evaluate(() => globalThis.command), await page.locator('.command code').first().innerText());
      await partOf(page, risk).waitFor();
    }
    assert.match(await receive(await share(page), (other) => other.locator('#answer h2').innerText()), /^Yes, you can retire/);
    for (const host of ['h1', 'h2']) await button(page, host).click();
    await answer(page, 'No, you cannot retire h0, h1 and h2.');
    assert.deepEqual(await steps(page), []);
    for (const host of ['h0', 'h1', 'h2']) await button(page, host).click();
  });

  await t.test('the overview of a cluster with an offline host leads to the recovery', async () => {
    const plan = { ...plain([64, 64, 64], [[48, 0], [20, 1], [24, 2], [8, 0]]), version: 2 };
    plan.hosts[0].state = 'offline';
    await open('Offline', plan);
    await page.locator('#worst-failure .is-down').getByText('4 GiB short on h1').waitFor();
    await link(page, 'Get the recovery steps').click();
    await answer(page, '2 VMs are down.');
    assert.equal((await steps(page)).filter((step) => /^Start v[03] /.test(step)).length, 2);
  });

  await t.test('the first fix appears while the search goes on, also after an earlier search', async () => {
    await openView(page, 'overview');
    await settled(page);
    await page.evaluate(() => globalThis.holdResults());
    await open('Searching', misplaced());
    const fixes = page.locator('#fixes');
    await openAdvice(page);
    await fixes.getByText('Calculating more options…').waitFor();
    assert.deepEqual(await fixes.locator('h3').allInnerTexts(), ['Move v1 from h1 to h2']);
    assert.ok(await button(fixes, 'Show commands').isEnabled());
    await page.evaluate(() => globalThis.releaseResults());
    await settled(page);
    await fixes.getByRole('heading', { name: 'Buy 2 hosts of 64 GiB' }).waitFor();
  });

  await t.test('the verdict says each thing once, and on a phone the fix follows the answers', async () => {
    await open('Short', misplaced());
    await settled(page);
    const card = page.locator('.verdict-card');
    const sentences = (await card.innerText()).split(/(?<=\.)\s+|\n/).filter((text) => text.endsWith('.'));
    assert.deepEqual(sentences, [...new Set(sentences)]);
    assert.equal(await card.locator('.choices tbody tr').count(), 3);
    await page.setViewportSize(PHONE);
    const [verdict, fixes] = [await page.locator('.check').boundingBox(), await page.locator('#fixes').boundingBox()];
    assert.equal(Math.round(fixes.y - verdict.y - verdict.height), 16);
    await page.setViewportSize(DESKTOP);
    await page.getByRole('link', { name: 'All checks', exact: true }).click();
    await page.locator('.all-checks').waitFor();
    assert.equal(await page.locator('[data-check]:visible').count(), 8);
  });

  await t.test('text that is being typed outlasts other updates of the page', async () => {
    for (const [view, label] of [['overview', 'More hosts like h2'], ['add', 'Row 1: Count']]) {
      await open(`Typing in ${view}`, misplaced());
      await openView(page, view);
      if (view === 'overview') {
        await openAdvice(page);
        await page.getByText('What if I add hosts or VMs?').click();
      }
      const field = page.getByLabel(label, { exact: true });
      await field.selectText();
      await page.keyboard.type('12');
      // A message appears without moving the focus, and the whole page is rendered again.
      await page.evaluate(() => dispatchEvent(new Event('new-version')));
      const message = page.getByText('A new version of Headroom is available.');
      await message.waitFor();
      await settled(page);
      assert.equal(await field.and(page.locator(':focus')).inputValue(), '12');
      await field.fill('0');
      while (await message.count()) await button(page, 'Dismiss this message').first().click();
    }
    assert.match(await verdictOf(page).innerText(), /^Not safe/);
  });

  assert.deepEqual(problems, []);
});
