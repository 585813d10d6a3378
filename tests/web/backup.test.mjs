// Saved plans outlast the browser, and a backup brings them to another profile. Puppeteer drives both browsers.
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { dist, OPTIMIZED_ONLY, repository, servePage } from './harness.mjs';
import { BROWSERS, launch } from './puppeteer.mjs';
import { install } from './walk/in-page.mjs';

const profiles = await mkdtemp(join(tmpdir(), 'headroom-profiles-'));
after(() => rm(profiles, { recursive: true, force: true, maxRetries: 5 }));

const FLEET = [
  ['hosts.csv', 'Host,Memory (GiB),Cores,Hypervisor,Cluster\ne1,64,16,Hyper-V 2022,East\ne2,64,16,Hyper-V 2022,East\nw1,96,16,Hyper-V 2022,West\nw2,96,16,Hyper-V 2022,West\n'],
  ['vms.csv', 'VM,Memory (GiB),vCPUs,Host,Cluster\nerp,8,2,e1,East\nwiki,4,2,w2,West\n'],
];

/** Starts the app in a profile, and returns the ways to use it. */
async function start(t, name, userDataDir, address) {
  const browser = await launch(t, name, { userDataDir });
  const page = await browser.newPage();
  await page.evaluateOnNewDocument(install);
  await page.goto(address);
  const call = (name, ...values) => page.evaluate((name, values) => globalThis.walk[name](...values), name, values);
  const click = async (selector, pattern = '') => assert.ok(await call('click', selector, pattern, 0), `${selector} ${pattern}`);
  const menu = async (item) => {
    await call('closeDialogs');
    await click('.menu > summary');
    await click('.menu button', `^${item}`);
  };
  const type = async (selector, text) => {
    assert.ok(await call('focus', selector, 0), selector);
    await page.keyboard.type(text);
    await call('idle');
  };
  const list = async () => {
    await menu('Plans in this browser');
    const rows = await page.$$eval('.saved-list > li', (items) => items.map((item) => [...item.querySelectorAll('.saved-row > p')]
      .map((row) => [...row.querySelectorAll('b, small')].map((part) => part.textContent).join(' | '))));
    // The open plan comes first.
    return rows.sort();
  };
  /** The single file asks before it saves anything. */
  const allowSaving = () => address.startsWith('file:') && click('button', '^Save in this browser');
  await call('idle');
  return { page, call, click, menu, type, list, allowSaving, exit: browser.close };
}

/** Makes two typed plans and a fleet. One plan and one cluster have a version. */
async function work({ call, click, menu, type, allowSaving }) {
  const saveVersion = async () => {
    await menu('Plans in this browser');
    await click('dialog button', '^Save this version');
  };
  await type('#host-size-1-count', '5');
  await allowSaving();
  await saveVersion();
  await call('closeDialogs');
  await type('#size-1-count', '31');
  await menu('Check another cluster');
  await type('#host-size-1-count', '7');
  await menu('Rename or delete');
  await click('dialog button', '^Rename: My cluster 2');
  await type('dialog input', 'Berlin\n');
  await call('closeDialogs');
  await call('openFiles', FLEET);
  await call('click', 'dialog button', '^Import$', 0);
  await click('.fleet-name', 'West');
  await saveVersion();
  await menu('Berlin');
}

const PLACES = [
  ['the site', {}, async (t) => (await servePage(t)).url],
  ['headroom.html', OPTIMIZED_ONLY, () => pathToFileURL(join(dist, 'headroom.html')).href],
];

for (const name of BROWSERS) {
  for (const [place, options, addressOf] of PLACES) {
    test(`in ${name}, the plans of ${place} outlast an exit, and their backup gives the same list elsewhere`, options, async (t) => {
      const address = await addressOf(t);
      const [own, other] = [await mkdtemp(join(profiles, 'own-')), await mkdtemp(join(profiles, 'other-'))];
      const first = await start(t, name, own, address);
      await work(first);
      const list = await first.list();
      const names = list.map((rows) => rows.map((row) => row.split(' | ')[0]));
      assert.deepEqual(names, [['Berlin'], ['Clusters from the files', 'West'], ['My cluster', 'My cluster']]);
      assert.match(list[2].join('\n'), /5 hosts .*, 49 VMs .*\n.*5 hosts .*, 38 VMs .*Saved by you, .*\d/);
      await first.call('catchDownload');
      await first.click('dialog button', '^Save all plans');
      const backup = await first.page.evaluate(() => globalThis.walk.saved);
      const { plans, versions } = await first.call('state');
      await first.exit();

      const again = await start(t, name, own, address);
      assert.equal(await again.page.title(), 'Berlin – Headroom');
      assert.deepEqual(await again.list(), list);
      await again.exit();

      const fresh = await start(t, name, other, address);
      // The app does not look busy while the browser reads the file.
      const restore = async (notice) => {
        await fresh.call('openFiles', [['all-plans.headroom.json', backup]]);
        await fresh.page.waitForFunction((text) => document.querySelector('.toasts').textContent.includes(text), {}, notice);
      };
      if (address.startsWith('file:')) {
        await restore('Save in this browser');
        assert.deepEqual((await fresh.call('state')).plans, {});
        await fresh.allowSaving();
      }
      await restore('Added');
      assert.match(await fresh.page.$eval('.toasts', (toasts) => toasts.textContent), /Added 2 plans, 1 fleet and 2 earlier versions/);
      assert.deepEqual(await fresh.list(), list);
      const restored = await fresh.call('state');
      assert.deepEqual([restored.plans, Object.values(restored.versions).sort()], [plans, Object.values(versions).sort()]);
    });
  }
}

for (const name of BROWSERS) {
  test(`in ${name}, the storage, a backup and a fleet file of 0.9.0 open with their decisions and prices`, async (t) => {
    const storage = JSON.parse(await readFile(join(repository, 'tests/links/web-app/storage-5.json'), 'utf8'));
    const id = storage['headroom.last.v2'].split(' ')[1];
    const fleet = JSON.stringify({ ...JSON.parse(storage[`headroom.fleet.v2.${id}`]), report: JSON.parse(storage[`headroom.report.v2.${id}`]) });
    const backup = JSON.stringify({ format: 'headroom-plans', version: 1, plans: [fleet], saved: [{ id, time: 1 }] });
    const { url } = await servePage(t);
    for (const file of [undefined, backup, fleet]) {
      const { page, call, click, menu, exit } = await start(t, name, await mkdtemp(join(profiles, 'released-')), url);
      if (file) await call('openFiles', [['saved.headroom.json', file]]);
      else await page.evaluate((entries) => { Object.assign(localStorage, entries); }, storage);
      await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.includes('.fleet.')));
      await menu('Clusters from');
      await click('main button', 'Client report$');
      // The second visit finds the decisions in the plans.
      for (const visit of [1, 2]) {
        await page.waitForSelector('.shopping-list tfoot');
        await call('idle');
        assert.match(await page.$eval('.client-report', (report) => report.textContent), /Decision: Buy 1 host of 128 GiB and 16 cores\..*Note: Order by May.*Total: 9,500/, `visit ${visit}`);
        await page.reload();
      }
      await exit();
    }
  });
}
