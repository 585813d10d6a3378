// Is every text that was ever stored in this browser still to be had, whatever else happens?
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, launchBrowser, loadCore, openField, openPage, openView, sample, servePage, verdictOf, viewOf } from './harness.mjs';

const PLAN = 'headroom.plan.v1';
const HOSTS = { hash: '#/plan' };
const name = (page) => page.getByLabel('Plan name');
const document = (called) => ({
  format: 'headroom-plan', version: 1, name: called, platform: 'proxmox-ve',
  hosts: [{ name: 'node1', count: 3, memoryMib: 131072, cores: 16 }],
  vms: [{ name: 'vm1', count: 6, memoryMib: 16384, vcpus: 4 }],
});
const good = JSON.stringify(document('Stored'));

/** Everything that may stand in the storage. */
const STORED = {
  nothing: null,
  'a good plan': good,
  'an unreadable text': 'Dear diary, {"today',
  'a plan of a newer version': JSON.stringify({ ...document('Stored'), version: 99 }),
  'half a plan': good.slice(0, good.length / 2),
};

/** What workers do: how often their script cannot be loaded, or for as long as the page opens. */
const WORKERS = { fine: 0, 'failing once': 1, 'failing while the page opens': Infinity, 'never answering': Infinity };

const texts = (page) => page.evaluate(() => Object.entries({ ...localStorage }));
const stored = (page) => page.evaluate(() => storedPlan());

/** A page of this origin that is not the planner, so that the storage can be filled before it opens. */
async function blank(context, served) {
  const page = await context.newPage();
  await page.route('**/nothing-here', (route) => route.fulfill({ contentType: 'text/html', body: '<title>nothing</title>' }));
  await page.goto(`${served.origin}/nothing-here`);
  return page;
}

async function putInto(page, text) {
  await page.evaluate(([key, text]) => {
    localStorage.clear();
    if (text !== null) localStorage.setItem(key, text);
  }, [PLAN, text]);
}

/** The fragment of a link to a plan that is called so. */
const linkTo = async (called) => `#${(await loadCore()).encodeLink(document(called))}&/plan`;

/** Opens a plan that is saved as a file, and waits until it is there. */
async function openFile(page, called) {
  const buffer = Buffer.from(JSON.stringify(document(called)));
  await page.locator('.menu input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  await page.waitForFunction((called) => globalThis.document.title.startsWith(called), called);
}

/** Changes the plan until it is kept: in the storage, or in the address. */
async function edit(page) {
  await openField(page, 'plan-name');
  const before = [await stored(page), await page.evaluate(() => location.hash)];
  for (let turn = 0; turn < 5; turn += 1) {
    await name(page).fill(`Edited ${turn}`);
    const isKept = page.waitForFunction(([text, hash]) => {
      const now = storedPlan();
      return (now !== text && now?.includes('Edited')) || (location.hash !== hash && /^#\d/.test(location.hash));
    }, before, { timeout: 3_000 });
    if (await isKept.then(() => true, () => false)) return;
  }
  assert.fail('the plan was never kept');
}

// The sample of a default run has every pair of stored text, opened input and worker fault.
test('whatever is in the storage is still to be had after a change, whatever was opened', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const hash = await linkTo('Theirs');
  const opened = { nothing: '', 'a good link': hash, 'a damaged link': hash.slice(0, 30), 'a file': '' };
  let failures = 0;
  let isSilent = false;
  await context.route('**/worker-*.js', (route) => {
    if (isSilent) return undefined;
    failures -= 1;
    return failures < 0 ? route.continue() : route.abort();
  });
  const rotated = (items, offset) => items.map((_, index) => items[(index + offset) % items.length]);
  for (const [row, [what, text]] of Object.entries(STORED).entries()) {
    for (const [column, [link, fragment]] of Object.entries(opened).entries()) {
      for (const [worker, times] of sample(rotated(Object.entries(WORKERS), row + column))) {
        const about = `${what}, ${link} opened, worker ${worker}`;
        failures = 0;
        const page = await blank(context, served);
        await putInto(page, text);
        failures = times;
        isSilent = worker === 'never answering';
        // The page waits for ten seconds before it gives up a worker.
        if (isSilent) {
          await page.addInitScript(() => {
            const later = globalThis.setTimeout;
            globalThis.setTimeout = (work, pause, ...others) => later(work, pause === 10_000 ? 300 : pause, ...others);
          });
        }
        await page.goto(served.url + fragment);
        await appStarted(page);
        assert.equal(await stored(page), text, `${about}: opening changes nothing`);
        if (link === 'a file') await openFile(page, 'Theirs');
        failures = Math.min(failures, 1);
        await edit(page);
        const copy = page.getByRole('button', { name: 'Save a copy' });
        if (await copy.count()) {
          await copy.click();
          await page.waitForFunction(() => storedPlan()?.includes('Edited'));
        }
        assert.match(await stored(page), /Edited/, about);
        const all = await texts(page);
        assert.ok(text === null || all.some(([, kept]) => kept === text), `${about}: lost among ${JSON.stringify(all)}`);
        await page.close();
      }
    }
  }
});

test('a text that could not be read is told of beside a link, saved as a file, and deleted', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const hash = await linkTo('Theirs');
  const text = STORED['half a plan'];
  const page = await blank(context, served);
  await putInto(page, text);
  await page.goto(served.url + hash);
  await appStarted(page);
  await page.getByText('The plan saved in this browser cannot be read.').waitFor();
  await page.getByText(/Your own plan could not be read and is unchanged/).waitFor();
  assert.equal(await page.getByRole('button', { name: 'Back to my plan' }).count(), 0);
  await page.getByRole('button', { name: 'Save a copy' }).click();
  await page.waitForFunction(() => storedPlan()?.includes('Theirs'));
  await page.locator('.notices').getByRole('button', { name: 'Saved plans' }).click();
  const dialog = page.getByRole('dialog', { name: 'Plans in this browser' });
  const row = dialog.getByRole('listitem').filter({ hasText: /Stored.*Could not be read/ });
  await row.waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    row.getByRole('button', { name: /^Save: / }).click(),
  ]);
  assert.equal(await readFile(await download.path(), 'utf8'), text);
  await row.getByRole('button', { name: /^Delete:/ }).click();
  await row.getByRole('button', { name: 'Delete permanently' }).click();
  await dialog.getByText('Deleted.').waitFor();
  assert.equal(await row.count(), 0);
  assert.ok(!(await texts(page)).some(([, kept]) => kept === text));
});

test('two tabs of one plan put their changes together, and what both have changed is kept and said', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const first = (await openPage(context, served, HOSTS)).page;
  await name(first).fill('Together');
  await name(first).blur();
  await first.waitForFunction(() => storedPlan()?.includes('Together'));
  const second = (await openPage(context, served, HOSTS)).page;
  const host = (page) => page.getByRole('group', { name: 'Host hv01' });
  const shows = (page, selector, value) =>
    page.waitForFunction(([selector, value]) => document.querySelector(selector)?.value === value, [selector, value]);
  // One after the other: the tab that only looks on follows.
  await name(first).fill('Renamed');
  await shows(second, '#plan-name', 'Renamed');
  // Both at once, different fields: neither is lost.
  await Promise.all([
    host(first).getByLabel('Memory', { exact: true }).fill('128 GiB'),
    host(second).getByLabel('Cores', { exact: true }).fill('48'),
  ]);
  for (const page of [first, second]) {
    await shows(page, '#host-0-hosts---memoryMib', '128 GiB');
    await shows(page, '#host-0-hosts---cores', '48');
  }
  // Both at once, the same field.
  await Promise.all([name(first).fill('Mine'), name(second).fill('Yours')]);
  await first.waitForFunction(() => /"name":"(Mine|Yours)"/.test(storedPlan()));
  await first.waitForTimeout(1_000);
  const all = (await texts(first)).map(([, text]) => text);
  for (const called of ['Mine', 'Yours']) assert.ok(all.some((text) => text.includes(`"name":"${called}"`)), called);
  assert.equal(await name(first).inputValue(), await name(second).inputValue());
  // Each tab says it: the one whose value stays, and the other one.
  for (const page of [first, second]) await page.getByText(/Another tab has changed (the same|a) field/).waitFor();
  // Undo is for what was done here: the cores came from the other tab, and stay.
  await first.locator('.notices').getByRole('button', { name: 'Dismiss' }).first().click();
  for (let step = 0; step < 4; step += 1) await first.getByRole('button', { name: 'Undo' }).click();
  await shows(first, '#host-0-hosts---memoryMib', '96 GiB');
  await shows(first, '#host-0-hosts---cores', '48');
});

test('a tab on its first visit stays on the start page, and leaves the plan of another tab alone', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const start = (await openPage(context, served, { hash: '' })).page;
  const editor = (await openPage(context, served, HOSTS)).page;
  await name(editor).fill('Edited elsewhere');
  await start.waitForFunction(() => storedPlan()?.includes('Edited elsewhere'));
  await viewOf(start, 'start').waitFor();
  await start.locator('header.top').getByText('Example', { exact: true }).waitFor();
  assert.equal(JSON.parse(await stored(start)).name, 'Edited elsewhere');
});

test('every plan has its place by its name, with what it was earlier', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), HOSTS);
  const menu = async (item) => {
    await page.locator('.menu > summary').click();
    await page.getByRole('button', { name: item }).click();
  };
  const called = async (text) => {
    await name(page).fill(text);
    await page.waitForFunction((text) => storedPlan()?.includes(`"${text}"`), text);
  };
  await called('Berlin');
  await menu('Copy to a new plan');
  await page.waitForFunction(() => storedPlan()?.includes('Berlin (copy)'));
  await called('Dublin');
  await menu('Plans in this browser…');
  const dialog = page.getByRole('dialog', { name: 'Plans in this browser' });
  assert.match(await dialog.getByRole('listitem').first().innerText(), /Dublin\s+Open now/);
  assert.deepEqual(await accessibilityProblems(page), []);
  await dialog.getByRole('button', { name: /^Open: Berlin, / }).click();
  await page.waitForFunction(() => document.title === 'Berlin – Headroom');
  await page.waitForFunction(() => storedPlan()?.includes('"Berlin"'));
  await menu('Plans in this browser…');
  await dialog.getByRole('button', { name: /^Open: Dublin, / }).waitFor();
  assert.deepEqual(problems, []);
});

test('a storage that takes no more is told of, nothing is lost, and closing asks', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const page = await blank(context, served);
  const text = 'not a plan'.repeat(200_000);
  await putInto(page, text);
  await page.goto(served.url + HOSTS.hash);
  await appStarted(page);
  // The rest of the room is taken.
  await page.evaluate(() => {
    let filler = 'x'.repeat(1 << 20);
    for (let at = 0; filler; at += 1) {
      try {
        localStorage.setItem(`filler-${at}`, filler);
      } catch {
        filler = filler.slice(filler.length / 2 + 1);
      }
    }
  });
  await name(page).click();
  await page.keyboard.type('Dublin');
  await page.getByText('Your work could not be saved in this browser.').waitFor();
  assert.ok((await texts(page)).some(([, kept]) => kept === text));
  assert.equal(await stored(page), null);
  const asked = page.waitForEvent('dialog');
  const closing = page.close({ runBeforeUnload: true });
  const question = await asked;
  assert.equal(question.type(), 'beforeunload');
  await question.dismiss();
  await closing;
  await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('filler')).forEach((key) => localStorage.removeItem(key)));
  await page.keyboard.type('!');
  await page.waitForFunction(() => storedPlan()?.includes('Dublin'));
  assert.ok((await texts(page)).some(([, kept]) => kept === text));
});

test('what is changed while an inventory is read stays changed', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page } = await openPage(context, served, HOSTS);
  let release;
  const released = new Promise((done) => { release = done; });
  await context.route('**/inventory-*.js', async (route) => {
    await released;
    await route.continue();
  });
  const buffer = Buffer.from('VM,Memory (GiB),vCPUs\na,1,1\nb,2,1\n');
  await page.locator('input[type=file]').setInputFiles({ name: 'vms.csv', mimeType: 'text/csv', buffer });
  await page.getByRole('progressbar', { name: 'Reading' }).waitFor();
  const memory = page.getByRole('group', { name: 'Host hv01' }).getByLabel('Memory', { exact: true });
  await memory.fill('200 GiB');
  await memory.blur();
  release();
  const dialog = page.getByRole('dialog', { name: 'Import this inventory?' });
  await dialog.getByText(/12 hosts with 2,?280 GiB of memory, and 2 VMs/).waitFor();
  // Undo is for what is seen, not for what is below the dialog.
  await page.keyboard.press('Control+z');
  await dialog.getByRole('button', { name: 'Import' }).click();
  await page.getByText('Updated the plan from “vms.csv”.').waitFor();
  await openView(page, 'plan');
  assert.equal(await memory.inputValue(), '200 GiB');
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click();
  assert.equal(await memory.inputValue(), '200 GiB');
});

test('a billion of anything does not stop the page, nor does adding to it', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), HOSTS);
  for (const [view, row, add, added] of [
    ['plan/vms', 'VM dc1', 'Add a VM', ['VM dc1000000001']],
    ['plan', 'Host hv01', 'Add a host', ['Host hv1000000001', 'Host hv1000000002']],
  ]) {
    await openView(page, view);
    await page.getByRole('group', { name: row }).getByLabel('Count', { exact: true }).fill('1000000000');
    await page.getByRole('button', { name: add }).click();
    await page.getByRole('button', { name: `More about ${row.split(' ')[1]}` }).click();
    await page.getByRole('group', { name: row }).getByRole('button', { name: 'Duplicate' }).click();
    for (const name of added) assert.equal(await page.getByRole('group', { name }).count(), 1);
  }
  const elements = await page.locator('main *').count();
  assert.ok(elements < 2_000, `${elements} elements`);
  assert.deepEqual(problems, []);
});

test('quantities say what they were read as, and are questioned where they may be another', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), HOSTS);
  const told = async (input) => page.locator(`#${(await input.getAttribute('aria-describedby')).split(' ')[0]}`).innerText();
  const memory = page.getByRole('group', { name: 'Host hv01' }).getByLabel('Memory', { exact: true });
  await memory.fill('131072');
  assert.match(await told(memory), /131,072 GiB.*128 GiB, enter 131072 MiB/);
  assert.equal(await memory.getAttribute('aria-invalid'), null);
  await memory.fill('1024 1024');
  assert.match(await told(memory), /more than one number/);
  await memory.fill('1.024 GiB');
  await memory.blur();
  assert.equal(await memory.inputValue(), '1024 GiB', 'no host has 1 GiB');
  await memory.fill('1 024 GiB');
  await memory.blur();
  assert.equal(await memory.inputValue(), '1024 GiB');
  const speed = await openField(page, 'setting-network-linkGigabitsPerSecond');
  await speed.fill('1 GB');
  assert.match(await told(speed), /Gbit\/s or GB\/s/);
  for (const [text, expect] of [['1 GB/s', '8 Gbit/s'], ['10GbE', '10 Gbit/s'], ['100 MB/s', '800 Mbit/s'], ['100 Mb/s', '100 Mbit/s']]) {
    await speed.fill(text);
    await speed.blur();
    assert.equal(await speed.inputValue(), expect);
  }
  assert.deepEqual(problems, []);
});

test('all plans are saved as one file, deleted after a question, and opened again', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page, problems } = await openPage(context, served, HOSTS);
  await page.evaluate(() => { navigator.storage.persist = async () => { globalThis.asked = (globalThis.asked ?? 0) + 1; return true; }; });
  await name(page).fill('First');
  await page.waitForFunction(() => storedPlan()?.includes('First'));
  await name(page).fill('First of all');
  await page.waitForFunction(() => storedPlan()?.includes('First of all'));
  assert.equal(await page.evaluate(() => globalThis.asked), 1, 'the browser is asked once to keep what is stored');

  const open = async () => {
    await page.locator('.menu > summary').click();
    await page.getByRole('button', { name: 'Plans in this browser…' }).click();
  };
  const dialog = page.getByRole('dialog', { name: 'Plans in this browser' });
  await open();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    dialog.getByRole('button', { name: 'Save all plans as one file' }).click(),
  ]);
  const file = await download.path();
  await dialog.getByRole('button', { name: 'Delete all plans…' }).click();
  assert.match(await stored(page), /First of all/, 'a question comes first');
  await dialog.getByRole('group', { name: 'including the open plan' }).getByRole('button', { name: 'Delete all permanently' }).click();
  await page.getByText('Deleted all plans from this browser.').waitFor();
  assert.equal(await stored(page), null);
  await page.locator('#view.is-new').waitFor();

  await page.locator('.menu input[type=file]').setInputFiles(file);
  await page.getByText(/Added \d+ plans? to this browser/).waitFor();
  await open();
  await dialog.getByRole('button', { name: /^Open: First of all/ }).click();
  await page.waitForFunction(() => document.title.startsWith('First of all'));
  assert.deepEqual(problems, []);
});
