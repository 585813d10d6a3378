// Every view and both reports have the status, the counts and the fix of the overview.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openDetails, openPage, openView, partOf, ROUTES, servePage, settled, viewOf } from './harness.mjs';
import { inOneLine, pdfPages } from './paper.mjs';
import { sixClusters } from './sample-plans.mjs';

/** The status of each cluster, and the hosts that can fail now and in its second plan. */
const EXPECTED = {
  Roomy: ['Safe', ['1']],
  Typed: ['Unconfirmed', ['0', '1']],
  Unprotected: ['Not safe', ['0', '2']],
  Tied: ['Not safe', ['0', '1']],
  Overloaded: ['Not safe', ['0']],
  Incomplete: ['Unconfirmed', ['0']],
};

const tidy = (text) => text.replace(/\s+/g, ' ').trim();
const texts = async (scope, selector) => (await scope.locator(selector).allTextContents()).map(tidy);
const text = async (scope, selector) => tidy(await scope.locator(selector).first().textContent());
const planButtons = (page) => page.getByRole('group', { name: 'Plan to show' }).getByRole('button');
const assertIncludes = (whole, part) => assert.ok(whole.includes(part), `“${part}” is missing from “${whole}”`);

/** The statements of the three cards, without their controls and the references to the advice, which reports omit. */
async function cards(scope) {
  const parts = await texts(scope, '.verdict-card h2, .second-plan, .failure-loads > :first-child, .hero, .figure-line, .picture-head > p, .verdict-picture .board');
  const lines = await texts(scope, '.headroom-line, .larger-headroom > b');
  return [...parts.map((part) => part.replace(/ See the advice for [^.]+\./g, '')), ...lines];
}

/** The overview's answers. `failures` and `vms` have a second figure if there is a second plan. */
async function readOverview(page) {
  const [headline, table] = [await text(page, '.verdict'), await texts(page, '.second-plan tbody td')];
  const [headroom] = await texts(page, '.headroom-line');
  const step = (await texts(page, '.next-step-line :is(p, li)')).join(' ');
  const leads = headline.endsWith('as proposed.');
  const single = (figure = '0') => (leads ? ['0', figure] : [figure]);
  const advice = await page.locator('#fixes .is-best h3').evaluateAll((titles) => titles.map(({ title, textContent }) => title || textContent));
  return {
    status: await text(page, '.verdict .word'),
    failures: table.length > 0 ? table.slice(0, 2) : single(/Any (\d+) of/.exec(headline)?.[1]),
    vms: table.length > 0 ? table.slice(2) : single(/can add (\d+)/.exec(headroom)?.[1]),
    memory: (await page.locator('.failure-loads svg').first().getAttribute('aria-label')).replace(' full', ''),
    fix: /^Condition:? Accept that (.+?) stays down/.exec(step)?.[1] ?? /^(?:Free fix|Fix|Condition):? (?!Run the VMs as)([^.]+)/.exec(step)?.[1] ?? advice[0] ?? 'Nothing needs fixing',
    advice,
    leads,
    cards: await cards(page),
  };
}

/** Runs `check` for each plan that the view offers, with its position. */
async function forEachPlan(page, overview, check) {
  const buttons = await planButtons(page).all();
  if (overview.failures.length === 1) {
    assert.equal(buttons.length, 0);
    return check(0);
  }
  assert.equal(await buttons[Number(overview.leads)].getAttribute('aria-pressed'), 'true');
  for (const [position, button] of buttons.entries()) {
    await button.click();
    await button.and(page.locator('[aria-pressed=true]')).waitFor();
    await check(position);
  }
}

/** What each view states apart from the status in the top bar. */
const VIEWS = {
  async add(page, overview) {
    if (overview.vms.length > 1) assertIncludes(await text(page, '.plan-choice'), overview.fix);
    await forEachPlan(page, overview, async (plan) => {
      await page.locator('#headroom .hero').getByText(new RegExp(`^${overview.vms[plan]} more`)).waitFor();
      const last = overview.vms.at(-1);
      assert.match(await text(page, '#headroom'), new RegExp(`${last} more|You can add ${last} VM`));
      await settled(page);
      const answer = await text(page, '#answer h2');
      assert.equal(/^Yes(?!.*\b(if|but|after)\b)/.test(answer), overview.vms[plan] !== '0', answer);
    });
  },
  async checks(page, overview) {
    const sentence = await text(page, '.evidence-count');
    assert.equal(/^[^.]*?(\d+) host/.exec(sentence)?.[1] ?? '0', overview.failures[0], sentence);
    await openView(page, 'rules');
    const platforms = partOf(page, 'Other platforms');
    await openDetails(platforms);
    const row = platforms.locator('tr', { has: page.getByRole('rowheader', { name: /\(current\)$/ }) });
    await row.waitFor();
    const [status, failures, vms] = await texts(row, 'td');
    assert.deepEqual([status, failures], [overview.status, overview.failures.join(' → ')]);
    assert.equal(vms.replace('–', '0').split(' × ')[0], overview.vms.join(' → '));
  },
  async maintenance(page, overview) {
    if (overview.vms.length > 1) assertIncludes(await text(page, '.plan-choice'), overview.fix);
    await forEachPlan(page, overview, async (plan) => {
      await page.locator('#night[aria-busy=false] #window-fit').waitFor();
      // With one host being patched, a cluster that can lose two can still lose one.
      const claim = page.locator('.window-timeline .callout').getByText('Any other host can fail');
      await claim.waitFor({ state: overview.failures[plan] === '2' ? 'visible' : 'detached' });
    });
  },
  async placement(page, overview) {
    assertIncludes(await text(page, '.placement-status'), overview.status);
  },
  async short(page, overview) {
    assert.deepEqual(await cards(page), overview.cards);
    const pages = await pdfPages(page);
    assert.equal(pages.length, 1);
    for (const part of [overview.status, overview.fix, ...overview.advice, 'Assumptions']) assertIncludes(inOneLine(pages), part);
  },
};

async function assertRow(row, overview) {
  const [status, failures, vms, memory, step] = await texts(row, 'td');
  assert.deepEqual([status, failures], [overview.status, overview.failures.join(' → ')]);
  assert.equal(vms.replace('–', '0').split(' × ')[0], overview.vms.join(' → '));
  assertIncludes(memory, overview.memory);
  assertIncludes(step, overview.fix);
}

test('every view and both reports match the overview', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await page.locator('.menu input[type=file]').setInputFiles(sixClusters());
  await viewOf(page, 'clusters').waitFor();
  const overviews = {};
  const row = (name) => page.locator('tbody tr:not(.decisions *, .shopping-list *)').filter({ has: page.getByText(name, { exact: true }) });

  for (const [name, expected] of Object.entries(EXPECTED)) {
    await t.test(name, async () => {
      await openView(page, 'clusters');
      await row(name).locator('.fleet-name').click();
      await page.locator('.answer-card:not(.pending)').first().waitFor();
      await page.locator('#fixes:not(.is-searching)').waitFor();
      await settled(page);
      const overview = await readOverview(page);
      overviews[name] = overview;
      assert.deepEqual([overview.status, overview.failures], expected);
      assert.doesNotMatch(overview.cards[0], /list:|check is unconfirmed/);
      if (name === 'Typed') await assertOnePlacement(page);
      await forEachPlan(page, overview, () => settled(page));

      for (const key of Object.keys(ROUTES).filter((route) => !['overview', 'clusters', 'new'].includes(route))) {
        await openView(page, key);
        assert.equal(await text(page, '.top-status .pill'), overview.status, key);
        if (!VIEWS[key]) continue;
        await settled(page);
        await VIEWS[key](page, overview);
        if (name === 'Tied' && key === 'add') assert.deepEqual(await accessibilityProblems(page), []);
      }
    });
  }

  await openView(page, 'clusters');
  await settled(page);
  for (const [name, overview] of Object.entries(overviews)) await assertRow(row(name), overview);
  await page.getByRole('button', { name: 'Client report' }).click();
  await page.locator('.client-report').waitFor();
  await settled(page);
  for (const [name, overview] of Object.entries(overviews)) {
    await assertRow(row(name), overview);
    const part = page.locator('.cluster-page').filter({ has: page.getByRole('heading', { name, exact: true }) });
    assert.deepEqual([await cards(part), await texts(part, '.next-step h3')], [overview.cards, overview.advice]);
    assert.doesNotMatch(await part.textContent(), /See the advice/);
  }
  assert.deepEqual(problems, []);
});

/** A failure starts from the placement that the board has drawn. */
async function assertOnePlacement(page) {
  await settled(page);
  const board = page.locator('#worst-failure');
  const own = () => board.locator('.board-row:not(.is-unplaced) .board-bar').evaluateAll((bars) => bars.map((bar) => bar.querySelectorAll('.vm:not(.is-moved) title')).map((titles) => [...titles].map((title) => title.textContent)));
  const before = await own();
  await board.getByRole('button', { name: /^Fail /, pressed: false }).first().click();
  await settled(page);
  assert.deepEqual(await own(), before);
  await board.getByRole('button', { name: 'Restore all hosts' }).click();
  await board.locator('.is-failed').waitFor({ state: 'detached' });
}
