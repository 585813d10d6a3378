// What happens to the plan of somebody who uses the page?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, chooseFromMenu, hideNames, launchBrowser, openAdvice, openField, openPage, openPlan, openView, partOf, servePage, settled, verdictOf, viewOf } from './harness.mjs';

const HOSTS = { hash: '#/plan' };
const name = (page) => page.getByLabel('Plan name');
const firstMemory = (page) => page.getByRole('group', { name: 'Host hv01' }).getByLabel('Memory', { exact: true });
const waitForValue = async (input, value) =>
  input.page().waitForFunction(([element, text]) => element.value === text, [await input.elementHandle(), value]);
const saved = (page) => page.evaluate(() => storedPlan());

/** Waits until the plan that is kept in this browser holds a text. */
const keeps = (page, text) =>
  page.waitForFunction((text) => storedPlan()?.includes(text), text);

/** Holds workers back until the result is called. */
async function holdWorkers(context) {
  let release;
  const released = new Promise((done) => { release = done; });
  await context.route('**/worker-*.js', async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

/** A link to a plan that is called so. */
async function linkTo(page, called) {
  await name(page).fill(called);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => { globalThis.copied = text; };
  });
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await page.getByText(/^Copied\./).waitFor();
  await page.getByRole('button', { name: 'Close' }).click();
  return new URL(await page.evaluate(() => globalThis.copied)).hash;
}

test('the first visit offers the form and an example, and keeps nothing until a plan is changed', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await page.locator('output.verdict').getByText(/Any 1 of 4 hosts can fail/).waitFor();
  await page.getByText('This is an example.').waitFor();
  const last = await page.getByRole('region', { name: 'Placement' }).boundingBox();
  assert.ok(last.y + last.height <= 900, 'all three answers are in view');
  await page.waitForTimeout(600);
  assert.equal(await saved(page), null);
  assert.deepEqual(problems, []);
});

test('a plan is kept in this browser and resumed', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const first = await openPage(context, served, HOSTS);
  await name(first.page).fill('Dublin');
  await keeps(first.page, 'Dublin');
  await first.page.close();
  const { page } = await openPage(context, served, HOSTS);
  assert.equal(await name(page).inputValue(), 'Dublin');
  assert.match(await page.title(), /Dublin/);
  await page.getByRole('button', { name: 'Start over' }).click();
  await page.getByText('This is an example.').waitFor();
  await page.locator('#view.is-new').waitFor();
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await page.locator('.menu > summary').getByText('Dublin').waitFor();
});

test('while a saved plan is read, neither the example nor an empty form is shown', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const first = await openPage(context, served, HOSTS);
  await name(first.page).fill('Dublin');
  await keeps(first.page, 'Dublin');
  await first.page.close();
  const release = await holdWorkers(context);
  const page = await context.newPage();
  await page.goto(served.url + HOSTS.hash);
  await page.getByText('Opening your plan').waitFor();
  assert.equal(await page.locator('main, input').filter({ visible: true }).count(), 0);
  release();
  await name(page).waitFor();
  assert.equal(await name(page).inputValue(), 'Dublin');
});

test('closing the tab saves a change that is still waiting', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  // A clock that is installed later cannot cancel the timers that the app has already started.
  await context.clock.install({ time: 0 });
  const { page } = await openPage(context, served, HOSTS);
  await name(page).click();
  // On a slow machine, the change would be saved before the page closes.
  await page.clock.pauseAt(Date.now());
  await page.keyboard.type('Dublin ');
  const closed = page.waitForEvent('close');
  await page.close({ runBeforeUnload: true });
  await closed;
  await context.clock.resume();
  await keeps((await openPage(context, served, { hash: '' })).page, 'Dublin');
});

test('without workers everything works on the page itself', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  await context.route('**/worker-*.js', (route) => route.abort());
  const { page } = await openPage(context, served, HOSTS);
  await openPlan(page);
  await firstMemory(page).fill('48');
  await verdictOf(page).filter({ hasText: /Not safe/ }).waitFor();
  await keeps(page, '49152');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('dialog').getByText(/^\d+ characters/).first().waitFor();
});

test('where the script of workers never arrives, a plan that is opened is answered and kept', async (t) => {
  const context = await launchBrowser(t);
  await context.route('**/worker-*.js', () => {});
  const { page } = await openPage(context, await servePage(t));
  // Files are read by a worker with another script, which works.
  const hosts = [{ name: 'node1', count: 3, memoryMib: 131_072, cores: 16 }];
  const vms = [{ name: 'vm1', count: 6, memoryMib: 16_384, vcpus: 4 }];
  const plan = { format: 'headroom-plan', version: 1, name: 'From a file', platform: 'proxmox-ve', hosts, vms };
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
  await verdictOf(page).filter({ hasText: /of 3 hosts/ }).waitFor({ timeout: 60_000 });
  await keeps(page, 'From a file');
});

test('a worker that never finishes starting is replaced', async (t) => {
  const context = await launchBrowser(t);
  let starts = 0;
  let isStalling = true;
  // Only the first worker starts. The requests for the others' script are never answered.
  await context.route('**/worker-*.js', async (route) => {
    starts += 1;
    if (starts === 1 || !isStalling) await route.continue();
  });
  const { page } = await openPage(context, await servePage(t));
  await openView(page, 'outage');
  await viewOf(page, 'outage').getByText('Calculating…').first().waitFor();
  await page.waitForTimeout(1_000);
  assert.ok(starts > 1, 'no start has stalled');
  isStalling = false;
  await settled(page);
  assert.equal(await page.getByText('This could not be loaded or calculated.').count(), 0);
});

test('losses that are too many for the page are counted in the background', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const hosts = page.getByRole('group', { name: 'Host hv10' }).getByLabel('Count', { exact: true });
  await openPlan(page);
  await hosts.fill('28');
  await openView(page, 'failures');
  await page.getByRole('cell', { name: /^Any ([3-9]|\d\d) of 37 hosts/ }).first().waitFor();
  // Another plan: the worker begins anew.
  await openPlan(page);
  await hosts.fill('24');
  await openView(page, 'failures');
  await page.getByRole('cell', { name: /^Any ([3-9]|\d\d) of 33 hosts/ }).first().waitFor();
  assert.deepEqual(problems, []);
});

test('a large plan keeps its three answers when an edit with errors is undone', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), HOSTS);
  const hosts = page.getByRole('group', { name: 'Host hv10' });
  await hosts.getByLabel('Count', { exact: true }).fill('28');
  await openView(page, 'overview');
  await verdictOf(page).getByText(/of 37 hosts/).first().waitFor();
  await settled(page);
  await openPlan(page);
  await hosts.getByLabel('Name', { exact: true }).fill('hv01');
  await openView(page, 'overview');
  await page.locator('.verdict-card.stale').waitFor();
  await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: 'Undo' }).click();
  await page.locator('.verdict-card:not(.stale, .pending)').waitFor();
  await settled(page);
  assert.equal(await page.locator('.answer-progress').innerText(), '');
  assert.deepEqual(problems, []);
});

test('a link without names  says the same', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page } = await openPage(context, served, HOSTS);
  await name(page).fill('Secret plan');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => { globalThis.copied = text; };
  });
  await hideNames(page);
  await page.getByRole('dialog').getByText(/^\d+ characters/).first().waitFor();
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await page.getByText(/^Copied\./).waitFor();
  const { hash } = new URL(await page.evaluate(() => globalThis.copied));
  // The part after “#”, of the page's twelve groups.
  assert.ok(hash.length < 350, `${hash.length} characters`);
  const opened = (await openPage(context, served, { hash })).page;
  const text = await opened.locator('body').textContent();
  assert.match(text, /Any 1 of 12 hosts can fail/);
  assert.doesNotMatch(text, /Secret plan|hv01|web01/);
});

test('a link is shown beside the plan of the user, never in its place', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page } = await openPage(context, served, HOSTS);
  const hash = await linkTo(page, 'theirs');
  await name(page).fill('mine');
  await page.waitForTimeout(600);
  const own = page.url();
  await page.evaluate((to) => { location.hash = to; }, hash);
  await page.getByRole('button', { name: 'Back to my plan' }).waitFor();
  assert.equal(await name(page).inputValue(), 'theirs');
  await name(page).fill('theirs, changed');
  await page.waitForTimeout(600);
  await page.waitForFunction((before) => location.hash !== before, hash);
  assert.match(await saved(page), /mine/);
  await page.getByRole('button', { name: 'Back to my plan' }).click();
  assert.equal(await name(page).inputValue(), 'mine');
  await page.waitForURL(own);
});

test('a damaged link says so and changes nothing', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page } = await openPage(context, served, HOSTS);
  const hash = await linkTo(page, 'theirs');
  await page.waitForTimeout(600);
  const damaged = await openPage(context, served, { hash: hash.slice(0, 60) });
  assert.equal(await (await openField(damaged.page, 'plan-name')).inputValue(), 'theirs');
  assert.match(await damaged.page.locator('.notices').innerText(), /incomplete/);
});

test('a text that is no value stays beside its input, and the last answers stay', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t));
  await openPlan(page);
  const memory = firstMemory(page);
  await memory.fill('lots');
  assert.equal(await memory.getAttribute('aria-invalid'), 'true');
  const described = await memory.getAttribute('aria-describedby');
  assert.match(await page.locator(`#${described.split(' ')[0]}`).innerText(), /“lots” is not a number/);
  assert.match(await verdictOf(page).textContent(), /Any 1 of 12 hosts can fail/);
  await memory.fill('0,125 TiB');
  await memory.blur();
  await waitForValue(memory, '128 GiB');
  assert.equal(await memory.getAttribute('aria-invalid'), null);

  // Undo and redo work by keys, in an input of the plan too.
  await memory.fill('64');
  await memory.blur();
  await waitForValue(memory, '64 GiB');
  await page.keyboard.press('Control+z');
  await waitForValue(memory, '128 GiB');
  await page.keyboard.press('Control+Shift+z');
  await waitForValue(memory, '64 GiB');
  await memory.fill('32');
  await page.keyboard.press('Control+z');
  await waitForValue(memory, '64 GiB');
  assert.ok(await memory.evaluate((input) => input === document.activeElement));
});

test('a default is marked until a value is entered, and comes back with a reset', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'plan/policy');
  const tolerate = page.getByRole('textbox', { name: 'Failures to tolerate' });
  const policy = page.locator('.field', { has: tolerate });
  assert.match(await policy.innerText(), /default/);
  await tolerate.fill('2');
  await tolerate.blur();
  assert.doesNotMatch(await policy.innerText(), /default/);
  await policy.getByRole('button', { name: /Reset/ }).click();
  await waitForValue(tolerate, '1');

  // A choice has its explanation beside it, and is kept.
  const unit = page.getByRole('combobox', { name: 'Failure unit' });
  assert.match(await page.locator(`#${await unit.getAttribute('aria-describedby')}`).innerText(), /rack/);
  await unit.selectOption({ label: 'One fault domain' });
  await partOf(page, 'Failover').getByRole('button', { name: 'More settings' }).click();
  await page.getByRole('combobox', { name: 'Failure order' }).selectOption({ label: 'One after another' });
  await page.getByRole('combobox', { name: 'After a failure', exact: true }).selectOption({ label: 'Also move running VMs' });
  await page.getByRole('combobox', { name: 'May stay down' }).selectOption({ label: 'Low priority' });
  await page.getByRole('combobox', { name: 'Search budget' }).selectOption({ label: 'Short' });
  const bound = await openField(page, 'vm-5-vms---hostBound');
  await bound.selectOption({ label: 'Yes' });
  await keeps(page, '"hostBound":true');
  const chosen = '"failureOrder":"one-after-another","afterFailure":"rearrange","failureUnit":"fault-domain","shed":"low","searchBudget":"short"';
  assert.ok((await saved(page)).includes(chosen), await saved(page));
  await openView(page, 'plan/policy');
  assert.equal(await page.getByRole('combobox', { name: 'Search budget' }).inputValue(), 'short', 'a field with a value is not folded');
  await unit.selectOption({ label: 'Use the default' });
  await page.waitForFunction(() => !storedPlan().includes('failureUnit'));
  assert.equal(await unit.locator('option:checked').textContent(), 'One host (default)');
  assert.deepEqual(problems, []);
});

test('a file is opened in one step that can be undone', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), HOSTS);
  const document = { format: 'headroom-plan', version: 1, name: 'From a file', platform: 'proxmox-ve', hosts: [], vms: [] };
  const file = { name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(document)) };
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByText('Opened “plan.json”').waitFor();
  assert.equal(await name(page).inputValue(), 'From a file');
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click();
  assert.match(await name(page).inputValue(), /Example/);
  await page.locator('input[type=file]').setInputFiles({ ...file, buffer: Buffer.from('{"format": "headroom-plan"') });
  await page.getByText('cannot be read').waitFor();
  assert.match(await name(page).inputValue(), /Example/);
  assert.deepEqual(problems, []);
});

test('the form and its dialogs are accessible, wide and narrow, light and dark', async (t) => {
  const served = await servePage(t);
  for (const options of [
    { colorScheme: 'light' },
    { colorScheme: 'dark', viewport: { width: 390, height: 844 } },
  ]) {
    const { page } = await openPage(await launchBrowser(t, options), served);
    await openPlan(page);
    await openField(page, 'host-0-hosts---clockMhz');
    await firstMemory(page).fill('lots');
    await page.getByRole('searchbox', { name: 'Search settings' }).fill('witness');
    assert.deepEqual(await accessibilityProblems(page), []);
    await openField(page, 'vm-1-vms---gpuParts');
    assert.deepEqual(await accessibilityProblems(page), []);
    for (const open of [() => page.getByRole('button', { name: 'Share', exact: true }).click(), () => chooseFromMenu(page, 'Export…')]) {
      await open();
      assert.deepEqual(await accessibilityProblems(page), []);
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    }
    await page.locator('main').focus();
    await page.keyboard.press('?');
    assert.deepEqual(await accessibilityProblems(page), [], 'keys');
  }
});

test('a range from a spreadsheet goes into the table, which can be sorted and changed as a whole', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'plan/vms');
  const vms = partOf(page, '120 VMs');
  const paste = (text) => page.getByRole('group', { name: 'VM dc1' }).getByLabel('Name').evaluate((input, text) => {
    const data = new DataTransfer();
    data.setData('text/plain', text);
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
  }, text);
  await paste('zeta\t1\t64\t8\nalpha\t2\t8\t2\n');
  await page.getByRole('group', { name: 'VM alpha' }).waitFor();
  const names = () => page.locator('.groups').last().locator('.row').evaluateAll((rows) => rows.map((row) => row.querySelector('input').value));
  assert.deepEqual((await names()).slice(0, 2), ['zeta', 'alpha']);
  await page.locator('.groups').last().getByRole('button', { name: 'Name', exact: true }).click();
  assert.equal((await names())[0], 'alpha');
  await page.getByText('Change all 7').click();
  const what = page.locator('.groups').last().getByLabel('Field to change');
  assert.equal(await what.inputValue(), 'Memory');
  await what.selectOption('vCPUs');
  await page.locator('.groups').last().getByLabel('New value').fill('3');
  await page.locator('.groups').last().getByRole('button', { name: 'Change', exact: true }).click();
  await keeps(page, '"vcpus":3');
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await page.getByRole('group', { name: 'VM zeta' }).waitFor({ state: 'detached' });
  // The order belongs to the view, and the plan has kept its own.
  await openView(page, 'plan');
  await openView(page, 'plan/vms');
  assert.deepEqual((await names()).slice(0, 2), ['dc1', 'web01']);
  assert.equal(await vms.count(), 1);
  // With titles it is read as an inventory is, and stands below.
  await paste('Name\tOS\tRAM (GB)\tvCPU\nerp\tWindows\t96\t12\nproxy\tLinux\t2\t1\n');
  const erp = page.getByRole('group', { name: 'VM erp' });
  await erp.waitFor();
  assert.equal(await erp.getByLabel('Memory', { exact: true }).inputValue(), '96 GiB');
  assert.deepEqual((await names()).slice(0, 4), ['dc1', 'erp', 'proxy', 'web01']);
  // Hosts belong to the hosts, wherever they are pasted.
  await paste('Host\tRAM (GB)\tCores\nnew1\t256\t16\n');
  await page.locator('.top').getByText('13 hosts ·').waitFor();
  assert.deepEqual((await names()).slice(0, 4), ['dc1', 'erp', 'proxy', 'web01']);
  await openPlan(page);
  await page.getByRole('group', { name: 'Host new1' }).waitFor();
  assert.deepEqual(problems, []);
});

test('what-if controls open a preview and leave the plan unchanged', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const side = (name) => page.getByRole('region', { name, exact: true });
  await openAdvice(page);
  await page.getByText('What if I add hosts or VMs?').click();
  await page.getByRole('button', { name: 'More: More hosts like hv10' }).click();
  await side('After this change').getByText('Any 2 of 13 hosts can fail').waitFor();
  await side('Today').getByText('Any 1 of 12 hosts can fail').waitFor();
  const hosts = page.getByLabel('More hosts like hv10', { exact: true });
  await hosts.fill('lots');
  await hosts.blur();
  await page.getByRole('alert').getByText('Enter a whole number from 0 to 100.').waitFor();
  await hosts.fill('3');
  await hosts.blur();
  await side('After this change').getByText(/[3-5] of 15 hosts can fail/).waitFor();
  await page.getByRole('heading', { name: 'Add 3 hosts of 160 GiB' }).waitFor();
  await page.getByRole('button', { name: 'Discard' }).click();
  await page.locator('#view.is-overview output.verdict').getByText('Any 1 of 12 hosts can fail').waitFor();
  assert.equal(await side('Proposed change').count(), 0);
  assert.equal(await saved(page), null);
  assert.deepEqual(problems, []);
});
