// The three answers follow the cluster form, and travel in a link. Puppeteer drives both browsers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { chooseFromMenu, launchBrowser, openPage, openView, servePage, settled, verdictOf } from './harness.mjs';
import { plain } from './js-plans.mjs';
import { BROWSERS, launch } from './puppeteer.mjs';

const FIELDS = {
  'host-size-1-count': '2',
  'host-size-2-count': '2',
  'host-size-2-memory': '320',
  'size-1-count': '20',
  'size-2-count': '12',
  'size-3-count': '2',
  'size-3-memory': '48',
  'migration-link': '25',
};

/** Waits for a text, and returns all text of the element. Puppeteer's own waiting needs `eval`, which the page forbids. */
async function read(page, selector, pattern) {
  let text = '';
  for (let attempt = 0; attempt < 600 && !pattern.test(text); attempt += 1) {
    await setTimeout(100);
    // biome-ignore lint/performance/useDomNodeTextContent: Only visible text counts as an answer.
    text = await page.evaluate((selector) => document.querySelector(selector)?.innerText ?? '', selector);
  }
  assert.match(text, pattern);
  return text;
}

async function openFreshProfile(t, name, url) {
  const page = await (await launch(t, name)).newPage();
  await page.goto(url);
  await read(page, '[data-started] h1', /Check my cluster/);
  return page;
}

async function readAnswers(page) {
  await read(page, '.verdict', /^Safe: Any 2 of 4 hosts can fail/);
  await page.evaluate(() => document.querySelector('.answer-foot details').setAttribute('open', ''));
  await read(page, '.memory-sum', /^The VMs need \d+\sGiB with overhead\. If the largest host fails.*2 hosts fail.*free\s+3 hosts fail\s+Not tolerated/s);
  await read(page, '.headroom-line', /^You can add \d+ VMs of 4 GiB/);
  await read(page, '[aria-label=Migration]', /\d+\sms\sdown\s+\d+\ss\sin total.*live migration of a 48\sGiB VM.*sends 92% of the VM's memory/s);
  await read(page, '[aria-label=Placement]', /Any host\s+with room.*can run on any host that has room for them/s);
  await read(page, '.migration-line', /quick migration/);
  await read(page, '.verdict-picture .board', /host01.*host04.*48/s);
  return read(page, '.three-answers', /^(?!.*Calculating)./s);
}

for (const name of BROWSERS) {
  test(`in ${name}, a typed cluster gets all three answers in one view, and so does its link`, async (t) => {
    const served = await servePage(t);
    const page = await openFreshProfile(t, name, served.url);
    await page.select('#quick-platform', 'hyper-v-2025');
    await page.click('#host-size-add');
    await read(page, '.vm-sizes:has(#host-size-2-count:focus)', /Count/);
    for (const [id, text] of Object.entries(FIELDS)) {
      await page.focus(`#${id}`);
      await page.evaluate(() => document.activeElement.select());
      await page.keyboard.type(text, { delay: 30 });
    }
    await read(page, '.top', /4 hosts · 34 VMs/);
    const answers = await readAnswers(page);

    await page.click('.top .actions button:last-child');
    await read(page, 'dialog', /\d+ characters/);
    await page.evaluate(() => {
      navigator.clipboard.writeText = async (text) => {
        globalThis.copied = text;
      };
    });
    await page.click('dialog button.primary');
    await read(page, 'dialog', /Copied/);
    const shared = await openFreshProfile(t, name, await page.evaluate(() => globalThis.copied));
    assert.equal(await readAnswers(shared), answers);
    if (name !== 'Chromium') return;
    assert.equal(await readAnswers(await openFreshProfile(t, name, page.url())), answers, 'the address opens it too');
  });
}

test('a phone shows the answers of a saved cluster first, and Migration starts from the same VM and link', async (t) => {
  const context = await launchBrowser(t, { viewport: { width: 390, height: 844 } });
  const { page, problems } = await openPage(context, await servePage(t), { hash: '#/new&platform=proxmox-ve&hosts=4&link=25&rows=9:8:2,1:96:8' });
  await page.waitForFunction(() => globalThis.storedPlan());
  await page.reload();
  await page.locator('[aria-label=Placement]').waitFor();
  const top = async (selector) => (await page.locator(selector).boundingBox()).y;
  assert.ok((await top('[aria-label=Placement]')) < (await top('.quick-form')));

  await page.getByLabel('Must survive the failure of').scrollIntoViewIfNeeded();
  const status = await page.locator('.top-status').boundingBox();
  assert.ok(status.y >= 0 && status.y < 56, 'the status stays in view');

  const figure = await page.locator('[aria-label=Migration]').textContent();
  const times = /^Migration(.*?) down (.*?) in total/.exec(figure.replaceAll('\u00a0', ' ')).slice(1);
  await openView(page, 'migration');
  await settled(page);
  assert.match(await page.locator('.migration-subject').innerText(), /^96 GiB VM.*25 GbE/);
  const card = await page.locator('.time-card').first().textContent();
  assert.deepEqual(times.map((time) => card.includes(time)), [true, true], card);

  await chooseFromMenu(page, 'Check another cluster…');
  await page.getByRole('button', { name: 'start an empty plan' }).click();
  await verdictOf(page).getByText('The plan is empty.').waitFor();
  await chooseFromMenu(page, /^My cluster \d+ hosts/);
  await verdictOf(page).getByText('of 4 hosts').waitFor();
  assert.deepEqual(problems, []);
});

test('the cards change together, and outdated ones are marked and keep their place', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await verdictOf(page).getByText('of 4 hosts').waitFor();
  await page.evaluate(() => {
    globalThis.states = new Set();
    const record = () => {
      const cards = [...document.querySelectorAll('.three-answers > .card')];
      const current = (selector) => [...document.querySelectorAll(selector)].find((element) => !element.closest('.pending, .stale'));
      const counts = [
        /of (\d+) hosts/.exec(current('.verdict')?.textContent)?.[1],
        current('.verdict-picture')?.querySelectorAll('[data-fail]').length,
        current('.verdict-card') && document.querySelector('#host-size-1-count').getAttribute('data-typed'),
      ];
      globalThis.states.add(`${cards.length} cards, ${new Set(counts.filter(Boolean).map(Number)).size <= 1 ? 'one plan' : counts}`);
      requestAnimationFrame(record);
    };
    // A keystroke counts from the first frame after its render.
    const mark = (input) => requestAnimationFrame(() => (globalThis.yields.size ? mark(input) : input.setAttribute('data-typed', input.value)));
    addEventListener('input', ({ target }) => mark(target));
    addEventListener('input', ({ target }) => target.removeAttribute('data-typed'));
    record();
  });
  for (const hosts of ['6', '5', '4']) {
    await page.getByLabel('Host size 1: Count').fill(hosts);
    await verdictOf(page).getByText(`of ${hosts} hosts`).waitFor();
    await settled(page);
  }
  assert.deepEqual(await page.evaluate(() => [...globalThis.states]), ['4 cards, one plan']);
  assert.deepEqual(problems, []);
});

test('the CPU peak and one link field edit the plan, and imported names stay out of the address', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const plan = { ...plain([256, 256, 256], [[96, 0], [8, 1]]), version: 4, policy: { vmOverheadMib: 0, cpuLoadMhz: 20_000 } };
  for (const host of plan.hosts) host.clockMhz = 2000;
  const buffer = Buffer.from(JSON.stringify(plan));
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  const [peak, snapshot] = [page.getByLabel('CPU peak'), page.getByText('The CPU load is one reading, not a peak. The cluster keeps N+1 up to 3.2 times that load.')];
  await snapshot.waitFor();
  await peak.pressSequentially('6\n');
  await page.getByRole('alert').getByText('below the measured load of 20 GHz').waitFor();
  await peak.pressSequentially('5\n');
  await verdictOf(page).getByText('Unconfirmed').waitFor();
  assert.equal(await peak.inputValue(), '65');
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await snapshot.waitFor();
  assert.equal(await peak.inputValue(), '');

  const field = page.getByRole('textbox', { name: 'Migration link' });
  await page.getByPlaceholder('10 (assumed)', { exact: true }).fill('2.5');
  await page.getByText('Reasons and calculation').click();
  await page.getByText(/At 10\sGbit\/s, it would take/).waitFor();

  await openView(page, 'migration');
  assert.equal(await field.inputValue(), '2.5');
  await field.fill('2x25G');
  await page.getByText('This is a trial.').waitFor();
  await page.getByText('over 1 link of 2.5 GbE').waitFor();
  await page.getByRole('button', { name: 'Use for the cluster' }).click();
  await page.getByText('over 2 links of 25 GbE').waitFor();
  await settled(page);
  const [, total] = / down (.*?) in total/.exec(await page.locator('.time-card').first().textContent());
  assert.ok((await page.locator('#vm-times tbody tr').first().textContent()).includes(total), total);
  await field.blur();
  await field.fill('fast');
  await page.getByRole('alert').getByText('is not a number').waitFor();
  await openView(page, 'maintenance');
  await page.getByText('Schedule, drains and calculation').click();
  await page.getByText('Slowest migration', { exact: true }).click();
  await page.getByText(`moves in about ${total} on its own`).waitFor();
  await page.waitForFunction(() => globalThis.storedPlan()?.includes('"links":2'));
  assert.match(page.url(), /#id=\w+&\/maintenance$/);
  assert.deepEqual(problems, []);
});
