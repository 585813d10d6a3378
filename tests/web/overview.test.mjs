// The verdict's board, the live first screen and the progress while the app loads.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, launchBrowser, OPTIMIZED_ONLY, openPage, openView, sample, servePage, settled, verdictOf, viewOf } from './harness.mjs';
import { plain } from './js-plans.mjs';

const DESKTOP = { viewport: { width: 1440, height: 900 } };
const host = (page, name, pressed) => page.getByRole('button', { name: `Fail ${name}`, exact: true, pressed });
const failedHosts = (page) => page.locator('[data-fail][aria-pressed=true]').allTextContents();
const savedPlans = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('.plan.')));

async function open(page, name, plan) {
  const buffer = Buffer.from(JSON.stringify({ ...plan, version: 3, name }));
  await page.locator('.menu input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  await page.locator('.menu > summary').getByText(name, { exact: true }).waitFor();
  await page.locator('.answer-card:not(.pending)').first().waitFor();
  await settled(page);
}

/** Holds the matching files back until the result is called. */
async function hold(context, pattern) {
  let release;
  const released = new Promise((done) => { release = done; });
  await context.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

test('the example reacts, links to its own views, and is saved only by an edit', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '' });
  await page.evaluate(() => {
    const { animate } = Element.prototype;
    globalThis.durations = [];
    Element.prototype.animate = function (frames, options) {
      globalThis.durations.push(options.duration);
      return animate.call(this, frames, options);
    };
  });
  await host(page, 'host01', false).press('Enter');
  await page.waitForFunction(() => globalThis.durations.length > 0);
  assert.deepEqual(await failedHosts(page), ['host01']);
  assert.ok(Math.max(...(await page.evaluate(() => globalThis.durations.splice(0)))) < 500);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await host(page, 'host02', false).click();
  await page.getByText('Beyond the target').waitFor();
  await settled(page);
  assert.deepEqual(await page.evaluate(() => globalThis.durations), []);

  const headroom = await page.locator('[aria-label=Headroom] .hero').textContent();
  await page.getByRole('link', { name: 'Add VMs' }).click();
  await viewOf(page, 'add').waitFor();
  await page.reload();
  await page.locator('#headroom .hero').getByText(new RegExp(`^${Number.parseInt(headroom, 10)} more`)).waitFor();
  await page.goBack();
  await page.getByText('This is an example.').waitFor();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('dialog').getByText(/^\d+ characters/).first().waitFor();
  await page.getByRole('button', { name: 'Close' }).click();
  assert.deepEqual(await savedPlans(page), []);

  await page.getByRole('button', { name: 'Delete VM size 1' }).click();
  await page.locator('.top').getByText('4 hosts · 18 VMs').waitFor();
  assert.equal(await page.getByLabel('VM size 1: Memory').inputValue(), '16');
  await page.waitForFunction(() => globalThis.storedPlan());
  assert.doesNotMatch(page.url(), /#example/);

  await host(page, 'host04').click();
  for (const view of ['down', 'report']) {
    await openView(page, view);
    await settled(page);
    assert.doesNotMatch(await page.locator('main').textContent(), /vm-\d+g-/, view);
  }
  await page.getByRole('link', { name: /^Placement/ }).click();
  await page.getByLabel('Find a VM').waitFor();
  await settled(page);
  assert.deepEqual(await failedHosts(page), []);
  assert.deepEqual(problems, []);
});

test('the board starts with the headline, fits a screen with the figures or the fixes, and has every host', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t, DESKTOP), await servePage(t));
  // The box of the choices reserves space for three, and what stays blank may be off the screen.
  const endOfFixes = async () => {
    const reasons = await page.getByText('Reasons and calculation').first().boundingBox();
    if (!(await page.locator('.choice-box').count())) return reasons.y;
    await page.locator('.choice-box [role=status]').waitFor({ state: 'detached' });
    const choices = await page.locator('.choice-box > div').boundingBox();
    return Math.min(reasons.y, choices.y + choices.height);
  };
  // A cluster that fails has its fixes on the screen in place of the three cards.
  const assertInView = async (name) => {
    const passes = /^(Safe|Tight)/.test(await page.locator('.verdict .word').first().textContent());
    const cards = await page.getByRole('region', { name: 'Placement' }).boundingBox();
    const end = passes ? cards.y + cards.height : await endOfFixes();
    assert.ok(end <= 900, `${name} ends at ${end}`);
  };
  const misplaced = plain(Array(6).fill(64), [[48, 0], ...[1, 2, 3, 4, 5].map((at) => [24, at])]);
  await open(page, 'Misplaced', misplaced);
  await assertInView('Misplaced');
  assert.deepEqual(await failedHosts(page), ['h0']);
  assert.match(await page.locator('.is-unplaced').innerText(), /v0.*8 GiB short on h/s);
  assert.equal((await page.locator('main').innerText()).match(/Move v\d/g).length, 1, 'the fix appears once');
  await page.getByRole('button', { name: 'After the fix' }).click();
  await page.getByText('If h0 fails: Its only VM restarts.').waitFor();

  await open(page, 'Unprotected', { ...misplaced, policy: { haEnabled: false } });
  await assertInView('Unprotected');
  await page.getByRole('button', { name: 'Now', pressed: true }).waitFor();
  assert.equal(await page.locator('.is-failed, .is-moved').count(), 0);

  for (const platform of sample(['hyper-v-2022', 'vsphere-8', 'proxmox-ve', 'kvm-pacemaker'])) {
    for (const large of [32, 160, 230]) {
      const vms = [[60, 8], [4, large]].map(([count, gib]) => ({ name: `vm-${gib}g-01`, count, memoryMib: gib * 1024, vcpus: 2 }));
      await open(page, `${platform} ${large}`, { format: 'headroom-plan', platform, hosts: [{ name: 'host01', count: 6, memoryMib: 262_144, cores: 32 }], vms });
      await assertInView(`${platform} ${large}`);
    }
  }

  await open(page, 'Large', plain(Array(64).fill(64), Array.from({ length: 64 }, (_, at) => [16, at])));
  assert.equal(await page.locator('[data-fail]:visible').count(), 64);
  await host(page, 'h63', false).press('Space');
  await host(page, 'h63', true).and(page.locator(':focus')).waitFor();
  assert.ok((await page.locator('#fixes').boundingBox()).height < 60, '“Nothing needs fixing” is one line');
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});

test('the steps for a typed cluster describe its VMs by size', async (t) => {
  const hash = '#/new&platform=hyper-v-2022&hosts=3&memory=256&rows=32:8:2,1:160:8';
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash });
  await page.waitForFunction(() => globalThis.storedPlan());
  await host(page, 'host01', false).click();
  await openView(page, 'down');
  await page.getByText('1 VM of 160 GiB is down.').waitFor();
  assert.doesNotMatch(await page.locator('main').textContent(), /vm-\d+g-/);
});

test('a host that is selected before the app starts stays selected', OPTIMIZED_ONLY, async (t) => {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  const release = await hold(context, '**/headroom_bg-*.wasm');
  const page = await context.newPage();
  await page.goto(served.url, { waitUntil: 'commit' });
  await host(page, 'host01', false).click();
  await page.getByText('as soon as Headroom has loaded').waitFor();
  release();
  await appStarted(page);
  await host(page, 'host01', true).waitFor();
  assert.deepEqual([await failedHosts(page), await savedPlans(page)], [['host01'], []]);
});

test('a link shows the share of the code that has arrived', async (t) => {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  const [sendCode, startWorkers] = [await hold(context, '**/*.wasm'), await hold(context, '**/worker-*.js')];
  const page = await context.newPage();
  await page.goto(`${served.url}#example`, { waitUntil: 'commit' });
  const bar = await page.getByRole('progressbar').elementHandle();
  assert.equal(await bar.getAttribute('value'), '0');
  sendCode();
  await page.waitForFunction((bar) => bar.getAttribute('value') === bar.getAttribute('max'), bar);
  startWorkers();
  await verdictOf(page).getByText('Any 1 of 4 hosts').waitFor();
});
