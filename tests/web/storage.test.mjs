// Checks that plans and fleets keep their identity through tabs, Back, reloads, sharing and failing storage.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { accessibilityProblems, appStarted, chooseFromMenu, hideNames, isFull, launchBrowser, openField, openPage, openView, servePage, viewOf } from './harness.mjs';

const MEMORY = 'vm-0-vms---memoryMib';
const button = (page, name) => page.getByRole('button', { name, exact: true });
const field = (page, label) => page.getByLabel(label, { exact: true });
const warning = (page) => page.getByRole('region', { name: 'About this address' });
const allClusters = (page) => page.locator('.side').getByRole('link', { name: 'All clusters' }).click();
const shows = (page, name) => page.locator('.menu > summary').getByText(name, { exact: true }).waitFor();
const saved = (page, text) => page.waitForFunction((text) => storedPlan()?.includes(text), text);
const hashOf = (page) => page.evaluate(() => location.hash);
const keys = (page, kind) => page.evaluate((kind) => Object.keys(localStorage).filter((key) => key.startsWith(`headroom.${kind}.`)), kind);
const upload = (page, name, text) => page.locator('.menu input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(text) });

function planFile(name, memoryMib = 4096) {
  const hosts = [{ name: 'node1', count: 3, memoryMib: 65536, cores: 16 }];
  return JSON.stringify({ format: 'headroom-plan', version: 1, name, platform: 'proxmox-ve', hosts, vms: [{ name: 'app', memoryMib, vcpus: 2 }] });
}

function uploadFleet(page, names) {
  const hosts = names.flatMap((name) => [`${name},${name}-a,64,16`, `${name},${name}-b,64,16`]);
  const vms = names.map((name) => `${name},${name}-vm,8,2,${name}-a`);
  return upload(page, `${names[0]}.csv`, ['Cluster,Host,Memory (GiB),Cores', ...hosts, '', 'Cluster,VM,Memory (GiB),vCPUs,Host', ...vms].join('\n'));
}

/** Waits until the table has exactly these clusters, and has stopped sorting them. */
async function lists(page, names) {
  const matches = (expected) => String([...document.querySelectorAll('.fleet-name')].map((cell) => cell.textContent).sort()) === expected;
  await page.waitForFunction(matches, String([...names].sort()));
  await page.getByRole('progressbar', { name: 'Clusters assessed' }).waitFor({ state: 'hidden' });
}

async function importFleet(page, names = ['North', 'South']) {
  await uploadFleet(page, names);
  await lists(page, names);
  await page.waitForFunction(() => localStorage.getItem(`headroom.fleet.v2.${/fleet=(\w+)/.exec(location.hash)?.[1]}`));
}

async function openCluster(page, name) {
  await button(page, name).click();
  await shows(page, name);
  await page.waitForURL(/#id=\w+-\d+&\/overview$/);
}

async function openSaved(page, name) {
  await chooseFromMenu(page, 'Plans in this browser…');
  await page.getByRole('button', { name: `Open: ${name}, ` }).last().click();
}

async function submitForm(page, hosts) {
  await chooseFromMenu(page, 'Check another cluster…');
  await field(page, 'Platform').selectOption('proxmox-ve');
  await field(page, 'Host size 1: Count').fill(hosts);
  await field(page, 'VM size 1: Count').fill('7');
  await saved(page, `"count":${hosts},`);
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFile(await file.path(), 'utf8');
}

const memoryOf = async (page) => (await openField(page, MEMORY)).inputValue();

async function assertAccessible(page) {
  for (const [colorScheme, width] of Object.entries({ dark: 390, light: 1280 })) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.setViewportSize({ width, height: 900 });
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    assert.deepEqual(await accessibilityProblems(page), []);
  }
}

/** Scripts that make the storage fail. */
const failures = {
  blocked: () => {
    const get = () => {
      throw new DOMException('Access is denied.', 'SecurityError');
    };
    Object.defineProperties(window, { localStorage: { get }, sessionStorage: { get } });
  },
  full: () => {
    for (let size = 1 << 23; size > 0; size >>= 1) {
      try {
        localStorage.setItem(`filler-${size}`, 'x'.repeat(size));
      } catch {
        // Half as much may still fit.
      }
    }
  },
};

test('saved work', async (t) => {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  // A page of the same origin that reaches the storage without running the app.
  const outside = await context.newPage();
  await outside.route('**/outside', (route) => route.fulfill({ contentType: 'text/html', body: '<title>Outside</title>' }));
  await outside.goto(`${served.origin}/outside`);
  const opened = [];
  const open = async (hash = '', ...initScript) => {
    const tab = await context.newPage();
    if (initScript.length > 0) await tab.addInitScript(...initScript);
    opened.push(await openPage({ newPage: () => tab, on: tab.on.bind(tab) }, served, { hash }));
    return tab;
  };
  /** Closes all tabs and empties the storage, as in another browser. */
  const reset = async () => {
    const problems = opened.flatMap((tab) => tab.problems).filter((problem) => !problem.endsWith('ERR_ABORTED'));
    for (const { page } of opened.splice(0)) await page.close();
    await outside.evaluate(() => localStorage.clear());
    assert.deepEqual(problems, []);
  };
  t.afterEach(reset);

  await t.test('a second cluster gets its own name even before the form is redrawn', async () => {
    const page = await open();
    await submitForm(page, '3');
    await field(page, 'Host size 1: Count').evaluate((input) => {
      [...document.querySelectorAll('.menu button')].find((item) => item.textContent === 'Check another cluster…').click();
      input.value = '5';
      input.dispatchEvent(new InputEvent('input', { bubbles: true }));
    });
    await shows(page, 'My cluster 2');
  });

  await t.test('two clusters from the form survive viewing others, which adds no versions', async () => {
    const page = await open();
    await submitForm(page, '4');
    await submitForm(page, '5');
    await shows(page, 'My cluster 2');
    const names = Array.from({ length: isFull ? 20 : 3 }, (_, at) => `Shop${at}`);
    await importFleet(page, names);
    for (const name of names) {
      await openCluster(page, name);
      await allClusters(page);
    }
    assert.deepEqual([(await keys(page, 'plan')).length, await keys(page, 'version')], [2, []]);
    await page.reload();
    await appStarted(page);
    await openSaved(page, 'My cluster');
    await page.locator('header.top').getByText('· 4 hosts ·').waitFor();
  });

  await t.test('a second import asks whether to add or replace, and only the user deletes a fleet', async () => {
    const page = await open();
    await importFleet(page);
    await uploadFleet(page, ['Up', 'Down']);
    await button(page, 'Cancel').waitFor();
    await assertAccessible(page);
    await button(page, 'Cancel').click();
    const other = await open();
    await uploadFleet(page, ['East', 'North']);
    await page.getByText('These clusters are added: East.').waitFor();
    await page.locator('#view').getByRole('button', { name: /^Update / }).click();
    const all = ['North', 'South', 'East'];
    for (const tab of [page, other]) await lists(tab, all);
    await uploadFleet(page, ['Up', 'Down']);
    await button(page, 'Replace').click();
    await lists(page, ['Up', 'Down']);
    await openSaved(page, 'Clusters from “North.csv”, “East.csv”');
    await lists(page, all);
    await chooseFromMenu(page, 'Plans in this browser…');
    await page.getByRole('button', { name: /^Delete: .*Up\.csv/ }).click();
    await assertAccessible(page);
    assert.equal((await keys(page, 'fleet')).length, 2);
    await page.getByRole('button', { name: /^Delete permanently/ }).click();
    assert.equal((await keys(page, 'fleet')).length, 1);
  });

  await t.test('a new tab has the fleet, and tabs share only the edits of a plan with the same ID', async () => {
    const first = await open();
    await importFleet(first);
    const second = await open();
    await openCluster(first, 'North');
    await (await openField(first, MEMORY)).fill('9');
    await lists(second, ['North', 'South']);
    await button(second, 'Edited: North').waitFor();
    await upload(second, 'namesake.json', planFile('North'));
    await saved(second, 'node1');
    await allClusters(second);
    await openCluster(second, 'South');
    await (await openField(second, MEMORY)).fill('10');
    await first.waitForFunction(() => Object.values(localStorage).some((text) => text.includes('"memoryMib":10240')));
    await shows(first, 'North');
    assert.equal(await first.locator('.toasts').innerText(), '');
    await first.reload();
    await appStarted(first);
    assert.equal(await memoryOf(first), '9 GiB');
    await second.goto(first.url());
    await shows(second, 'North');
    await (await openField(second, 'plan-name')).fill('Renamed');
    await shows(first, 'Renamed');
  });

  await t.test('Back and Forward return to the cluster that was shown', async () => {
    const page = await open();
    await importFleet(page);
    await openCluster(page, 'South');
    await allClusters(page);
    await openCluster(page, 'North');
    await page.goBack();
    await page.goBack();
    await shows(page, 'South');
    await page.reload();
    await shows(page, 'South');
    await page.goForward();
    await page.goForward();
    await shows(page, 'North');
    assert.equal(await warning(page).count(), 0);
  });

  await t.test('the form keeps its values after Back, and the calculators remember their last inputs', async () => {
    const page = await open();
    await submitForm(page, '5');
    await openView(page, 'checks');
    await page.goBack();
    const values = ['Platform', 'Host size 1: Count', 'VM size 1: Count'].map((label) => field(page, label).inputValue());
    assert.deepEqual(await Promise.all(values), ['proxmox-ve', '5', '7']);

    const follow = (name) => page.getByRole('navigation').getByRole('link', { name }).click();
    const memory = page.getByRole('textbox', { name: /memory/i }).first();
    await openView(page, 'migration');
    await memory.fill('48');
    await openView(page, 'size');
    await memory.fill('640');
    await follow('Failover');
    await follow('Sizing');
    await viewOf(page, 'size').waitFor();
    assert.equal(await memory.inputValue(), '640');
    await page.reload();
    await follow('Migration');
    await viewOf(page, 'migration').waitFor();
    assert.equal(await memory.inputValue(), '48');
  });

  await t.test("a copied address never presents another plan as the sender's", async () => {
    const sender = await open();
    await importFleet(sender);
    const addresses = [await hashOf(sender), await sender.getByRole('link', { name: /^Sizing/ }).getAttribute('href')];
    await openCluster(sender, 'North');
    addresses.push(await hashOf(sender));
    await reset();

    const page = await open('#/size&vms=cluster');
    await warning(page).getByText('This is an example. The address contains no cluster. Ask the sender to use Share.').waitFor();
    await assertAccessible(page);
    await submitForm(page, '4');
    await importFleet(page);
    assert.equal(await warning(page).count(), 0);
    await warning(await open('#/maintenance')).getByText('This is your own plan.').waitFor();
    await warning(await open('#/clusters')).getByText('These are your own clusters.').waitFor();
    for (const hash of addresses) {
      await page.goto(served.url + hash);
      for (const tab of [page, await open(hash)]) {
        await warning(tab).getByText('is not available in this browser').waitFor();
        assert.equal(await tab.locator('.verdict, .quick-form').count(), 0);
        assert.equal(await hashOf(tab), hash);
      }
      await page.goBack();
      await lists(page, ['North', 'South']);
    }
  });

  await t.test('an address opens its own plan, and offers the newer one without overwriting it', async () => {
    const hasHosts = (tab, count) => tab.locator('header.top').getByText(`· ${count} hosts ·`).waitFor();
    const offer = (tab) => button(tab, 'Open the saved plan');
    const setHosts = async (tab, count) => {
      const before = await hashOf(tab);
      await field(tab, 'Host size 1: Count').fill(count);
      await tab.waitForURL(({ hash }) => hash !== before && /^#\d.*&id=/.test(hash));
      return hashOf(tab);
    };
    const author = await open();
    const [five, seven] = [await setHosts(author, '5'), await setHosts(author, '7')];
    const page = await open(five);
    await hasHosts(page, 5);
    await assertAccessible(page);
    await setHosts(page, '6');
    await offer(page).click();
    await hasHosts(page, 7);
    await saved(page, '"count":7,');
    await page.goBack();
    await hasHosts(page, 6);
    await button(page, 'Save a copy').click();
    await saved(page, '"count":6,');

    await author.goto(served.url + five);
    await offer(author).waitFor();
    await hasHosts(author, 5);
    await author.goto(served.url + seven);
    await hasHosts(author, 7);
    assert.deepEqual([await button(author, 'Save a copy').count(), (await keys(author, 'plan')).length], [0, 2]);
  });

  await t.test('each cluster keeps its dragged VMs, through other tabs and a full storage, until it is deleted', async () => {
    const isMoved = (tab) => tab.locator('#board-bar-1 .vm').waitFor();
    const savedCount = (count) => outside.waitForFunction((count) => Object.keys(localStorage).filter((key) => key.includes('.proposal.')).length === count, count, { polling: 50 });
    const openBoard = async (tab, name) => {
      await allClusters(tab);
      await button(tab, name).click();
      await shows(tab, name);
      await openView(tab, 'placement');
    };
    const drag = (tab) => tab.locator('#board-bar-0 .vm').dragTo(tab.locator('#board-bar-1'));
    const first = await open();
    await importFleet(first);
    await openBoard(first, 'North');
    await drag(first);
    await savedCount(1);
    await openBoard(first, 'South');
    await outside.evaluate(failures.full);
    await drag(first);
    await first.getByText('Use Share to keep it in a link.').waitFor();
    await outside.evaluate(() => localStorage.removeItem(`filler-${1 << 22}`));
    await (await openField(first, MEMORY)).fill('9');
    await savedCount(2);

    const second = await open();
    await openView(second, 'placement');
    await isMoved(second);
    await button(second, 'Discard my changes').click();
    await savedCount(1);
    await first.getByRole('region', { name: 'Proposed change' }).waitFor({ state: 'detached' });
    for (const tab of [first, second]) {
      await openBoard(tab, 'North');
      await isMoved(tab);
    }
    await chooseFromMenu(second, 'Plans in this browser…');
    await second.getByRole('button', { name: /^Delete: .*North\.csv/ }).click();
    await second.getByRole('button', { name: /^Delete permanently/ }).click();
    await savedCount(0);
  });

  await t.test('a fleet reaches another browser as a link or a file, with its edits', async () => {
    const sender = await open();
    await importFleet(sender);
    await openCluster(sender, 'South');
    await (await openField(sender, MEMORY)).fill('11');
    await allClusters(sender);
    await button(sender, 'Client report').click();
    await field(sender, 'Title').fill('Q3 & Süd');
    await allClusters(sender);
    await button(sender, 'Share').click();
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const copy = async (choice) => {
      await hideNames(sender, choice === 'without names');
      await button(sender, 'Copy the link').click();
      await sender.getByText(/^Copied\./).waitFor();
      return new URL(await sender.evaluate(() => navigator.clipboard.readText())).hash;
    };
    const [hidden, named] = [await copy('without names'), await copy('with names')];
    const file = await download(sender, 'Save as a file');
    await assertAccessible(sender);
    for (const hash of [named, '']) {
      await reset();
      const page = await open(hash);
      if (!hash) await upload(page, 'clusters.headroom.json', file);
      await lists(page, ['North', 'South']);
      await openCluster(page, 'South');
      assert.equal(await memoryOf(page), '11 GiB');
      await allClusters(page);
      await button(page, 'Client report').click();
      assert.equal(await field(page, 'Title').inputValue(), 'Q3 & Süd');
    }
    const page = await open(hidden);
    await lists(page, ['Cluster 1', 'Cluster 2']);
    await page.goto(served.url + named.slice(0, named.lastIndexOf('.')));
    await page.getByText('The link to the clusters is incomplete').waitFor();
  });

  for (const [state, script] of Object.entries(failures)) {
    await t.test(`${state} storage is reported, and the download restores the work`, async () => {
      const page = await open('', script);
      await upload(page, 'plan.json', planFile('Lab'));
      await page.getByText('Browser storage is full or blocked.').waitFor();
      assert.deepEqual(JSON.parse(await download(page, 'Download')), JSON.parse(planFile('Lab')));
      await button(page, 'Dismiss this message').click();
      await uploadFleet(page, ['North', 'South']);
      const backup = await download(page, 'Download');
      await reset();
      const other = await open();
      await upload(other, 'plans.headroom.json', backup);
      await other.getByText('Added 1 plan and 1 fleet to this browser.').waitFor();
      await openSaved(other, 'Clusters from “North.csv”');
      await lists(other, ['North', 'South']);
    });
  }

  // The Rust tests stop the migration at every write.
  for (const [release, facts, writes] of [
    [2, null, 3],
    [3, 'open 1\nedited 1', 0],
  ]) {
    await t.test(`the storage of release ${release} opens whole, during and after an interrupted migration`, async () => {
      const local = {
        'headroom.plan.v1': planFile('South', 12288),
        'headroom.version.v1.1700000000000.replaced.a-1': planFile('Büro'),
        'headroom.version.v1.1700000000001.kept.a-2': planFile('Lab'),
      };
      const fleet = JSON.stringify({ format: 'headroom-fleet', version: 1, plans: [planFile('North'), planFile('South')] });
      const session = { 'headroom.clusters.v1': `“old.csv”\n${fleet}`, ...(facts && { 'headroom.cluster-facts.v1': facts }) };
      const seed = ({ local, session, writes }) => {
        if (sessionStorage.isSeeded) return;
        Object.assign(localStorage, local);
        Object.assign(sessionStorage, session, { isSeeded: true });
        for (const method of ['setItem', 'removeItem']) {
          const write = Storage.prototype[method];
          Storage.prototype[method] = function (...values) {
            if (writes-- <= 0) throw new Error('Interrupted');
            write.apply(this, values);
          };
        }
      };
      const page = await open('', seed, { local, session, writes });
      page.on('dialog', (question) => question.accept());
      const assertWhole = async (tab) => {
        await appStarted(tab);
        assert.equal(await memoryOf(tab), '12 GiB');
        await allClusters(tab);
        await lists(tab, ['North', 'South']);
      };
      await assertWhole(page);
      await page.reload();
      await assertWhole(page);
      assert.equal(await page.evaluate(() => localStorage.getItem('headroom.plan.v1')), null);
      await assertWhole(await open());
      for (const name of ['Büro', 'Lab']) {
        await openSaved(page, name);
        await shows(page, name);
      }
    });
  }
});
