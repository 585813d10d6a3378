// Updates from exports and returned links, and the figures that the recipient of a link sees.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, chooseFromMenu, hideNames, launchBrowser, loadCore, openPage, rendered, sample, servePage, settled, verdictOf } from './harness.mjs';

const vm = (name, gib, host, more) => ({ name, memoryMib: gib * 1024, vcpus: 2, currentHosts: [host], ...more });
const depot = {
  format: 'headroom-plan', version: 2, name: 'Depot', platform: 'hyper-v-2025',
  policy: { antiAffinityIsHard: true }, network: { linkGigabitsPerSecond: 25 },
  hosts: [{ name: 'hall1', count: 4, memoryMib: 256 * 1024, cores: 16 }],
  vms: [vm('dnsa', 4, 'hall1', { antiAffinity: 'dns' }), vm('dnsb', 4, 'hall2', { antiAffinity: 'dns' }),
    vm('ledger', 96, 'hall3', { priority: 'high' }), vm('triala', 100, 'hall4'), vm('trialb', 100, 'hall1')],
};
const HOSTS = 'Host,Memory GiB,Cores\nhall1,256,16\nhall2,256,16\nhall3,256,16\nhall4,256,16\n';
const VMS = 'VM,Memory GiB,vCPUs,Host\ndnsa,4,2,hall1\ndnsb,4,2,hall1\nledger,96,2,hall3\ntriala,100,2,hall4\n';
const FLEET = 'Host,Memory GiB,Cores,Cluster\na1,64,8,East\na2,64,8,East\nb1,64,8,West\nb2,64,8,West\n\nVM,Memory GiB,vCPUs,Host\nmail,8,2,a1\nshop,8,2,b1\n';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const pick = (page, name, text) => page.locator('.menu input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
const paste = (target, text) => target.evaluate((element, pasted) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', pasted);
  element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
}, text);

async function storedWith(page, text) {
  const handle = await page.waitForFunction((part) => globalThis.storedPlan()?.includes(part) && globalThis.storedPlan(), text);
  return JSON.parse(await handle.jsonValue());
}

async function start(t, plan) {
  const served = await servePage(t);
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: '' });
  if (plan) {
    await pick(page, 'plan.json', JSON.stringify(plan));
    await storedWith(page, plan.name);
  }
  return { page, problems, served };
}

async function importTable(page, text) {
  await pick(page, 'may.csv', text);
  await button(page.getByRole('dialog'), 'Import').click();
}

async function share(page, hidesNames) {
  await page.evaluate(() => { navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; });
  await button(page, 'Share').click();
  await hideNames(page, hidesNames);
  await button(page, 'Copy the link').click();
  await page.getByText(/^Copied\./).waitFor();
  await button(page.getByRole('dialog'), 'Close').click();
  return new URL(await page.evaluate(() => globalThis.copied)).hash;
}

test('a new export keeps the settings, removes deleted VMs and leaves a version', async (t) => {
  const { page, problems } = await start(t, depot);
  await importTable(page, `${HOSTS}\n${VMS}`);
  await page.getByRole('heading', { name: /^Not safe: dnsa and dnsb/ }).waitFor();
  await page.getByRole('heading', { name: 'Your 5 settings are kept' }).waitFor();
  assert.match(await page.locator('.update-changes').innerText(), /2 VMs changed\s+Moved\s+dnsb\s+hall2 → hall1\s+Removed\s+trialb/);
  assert.deepEqual(await accessibilityProblems(page), []);
  await button(page, 'Update Depot').click();
  await verdictOf(page).getByText('Not safe').waitFor();
  const { vms, network } = await storedWith(page, 'importNotes');
  assert.deepEqual([vms.length, vms[2].priority, network], [4, 'high', depot.network]);
  assert.ok(await page.evaluate(() => Object.values(localStorage).some((text) => text.includes('trialb'))));
  assert.deepEqual((await loadCore()).openText([depot, HOSTS, VMS]).plan.vms, vms);

  // A list of the open plan's VMs needs no import dialog.
  await button(page.locator('header.top'), 'Undo').click();
  await storedWith(page, '"name":"trialb"');
  await pick(page, 'may.csv', VMS);
  await button(page, 'Update Depot').click();
  await verdictOf(page).getByText('Not safe').waitFor();
  assert.deepEqual(problems, []);
});

test('another cluster inherits nothing, and a saved plan is still recognized', async (t) => {
  const { page } = await start(t, depot);
  await importTable(page, 'Host,Memory GiB,Cores\ns1,64,8\ns2,64,8\n\nVM,Memory GiB,vCPUs,Host\ntill,4,2,s1\n');
  const { platform, network, policy } = await storedWith(page, 'till');
  assert.deepEqual([platform, network, policy], ['hyper-v-2022', undefined, undefined]);
  await page.reload();
  await button(page, 'Share').waitFor();
  await importTable(page, VMS);
  await button(page, 'Update Depot').click();
  await verdictOf(page).getByText('Not safe').waitFor();
});

test('one edit in a returned link is one change, with and without names', async (t) => {
  const [{ page }, core] = [await start(t, depot), await loadCore()];
  for (const [hidesNames, gib] of [[false, 64], [true, 48]]) {
    const edited = core.decodeLink(await share(page, hidesNames));
    edited.vms[2].memoryMib = gib * 1024;
    await paste(page.locator('body'), `Is https://example.org/#${core.encodeLink(edited)}&/plan/vms better?`);
    await button(page, 'Update my plan…').click();
    assert.match(await page.locator('.update-changes li').innerText(), /^Resized\s+ledger/);
    await button(page, 'Update Depot').click();
    assert.equal((await storedWith(page, String(gib * 1024))).vms[0].antiAffinity, 'dns');
  }
  await page.reload();
  await button(page, 'Share').click();
  await page.getByText('Hosts and VMs are numbered').waitFor();
});

test('a plan from a link can be updated from a file', async (t) => {
  const [{ page }, core] = [await start(t), await loadCore()];
  await paste(page.locator('body'), `https://example.org/#${core.encodeLink(depot)}`);
  await page.locator('.menu > summary', { hasText: 'Depot' }).waitFor();
  await chooseFromMenu(page, 'Update from a file…');
  await page.getByText('Update your plan', { exact: true }).waitFor();
  await importTable(page, `${HOSTS}\n${VMS}`);
  await button(page, 'Update Depot').click();
  await page.waitForFunction(() => globalThis.storedPlan()?.includes('trialb') === false);
  assert.deepEqual((await storedWith(page, 'Depot')).vms[1].currentHosts, ['hall1']);
});

test('a table that is pasted into the import dialog joins the import', async (t) => {
  const { page } = await start(t);
  for (const [first, second] of [[VMS, HOSTS], [HOSTS, VMS]]) {
    await paste(page.locator('body'), first);
    const input = page.locator('dialog.import input').first();
    await input.waitFor({ state: 'attached' });
    await rendered(page);
    await paste(input, second);
    await page.locator('dialog.import').getByText(/4 hosts.* 4 VMs/).first().waitFor();
    await button(page, 'Cancel').click();
  }
});

test('each cluster of a fleet is updated', async (t) => {
  const { page } = await start(t);
  await pick(page, 'april.csv', FLEET);
  await button(page, 'Client report').waitFor();
  await pick(page, 'may.csv', FLEET.replace('shop,8', 'shop,16'));
  await button(page.locator('.update-clusters'), 'West').click();
  await page.getByText('Memory: 8 GiB → 16 GiB').waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  await button(page, 'Update 2 clusters').click();
  await page.waitForFunction(() => Object.values(localStorage).some((text) => text.includes('16384') && text.includes('may.csv')));
  await button(page, 'Client report').click();
  await page.reload();
  const report = await page.locator('.client-report').innerText();
  assert.match(report, /from “may\.csv”/);
  assert.doesNotMatch(report, /april|was edited/);
});

test('an updated plan joins the fleet, and a merged cluster leaves it', async (t) => {
  const { page, problems } = await start(t);
  await importTable(page, FLEET.replace(/b\d,.*\n|shop.*\n/g, ''));
  await storedWith(page, 'mail');
  await pick(page, 'may.csv', `${FLEET.replace('\n\n', '\nc1,64,8,North\nc2,64,8,North\n\n').replace('mail,8', 'mail,63')}till,8,2,c1\n`);
  await button(page, 'Update East').click();
  await page.getByText(/1 of 3 clusters/).first().waitFor();
  await pick(page, 'june.csv', `${FLEET.replace('\n\n', '\nc1,64,8,West\nc2,64,8,West\n\n')}till,8,2,c1\n`);
  const rows = page.locator('.update-clusters li');
  await rows.getByText(/The status changed from Not safe to Safe/).waitFor();
  assert.match(await rows.first().innerText(), /^North\s+The cluster has ceased to exist/);
  await button(page, 'Update 3 clusters').click();
  await page.getByText('Both clusters are safe').first().waitFor();
  assert.deepEqual(problems, []);
});

/** The numbers of the open view once they no longer change, without those in names. */
async function numbers(page) {
  for (let previous; ;) {
    await settled(page);
    await page.waitForTimeout(300);
    const text = await page.locator('#view').innerText();
    if (text === previous && !text.includes('Calculating')) return text.replace(/Cluster \d|\b[a-z]+\d[\d-]*/g, '').match(/\d+(\.\d+)?/g)?.sort();
    previous = text;
  }
}

async function assertSameNumbers(t, { page, served }, views) {
  const recipient = await launchBrowser(t);
  const [address] = new URL(page.url()).hash.split('&/');
  for (const view of views) {
    await page.evaluate((hash) => { location.hash = hash; }, `${address}&/${view}`);
    if (view.endsWith('years=2')) {
      await numbers(page);
      await button(page, 'Add an option').click();
      await page.getByRole('group', { name: 'Option 2' }).waitFor();
    }
    const expected = await numbers(page);
    for (const hidesNames of [false, true]) {
      const hash = await share(page, hidesNames);
      const received = (await openPage(recipient, served, { hash })).page;
      assert.deepEqual(await numbers(received), expected, `${view}, ${hidesNames}`);
      if (hidesNames) assert.doesNotMatch(hash + (await received.locator('#view').innerText()), /trial|ledger|hall\d|shop/);
      await received.evaluate(() => localStorage.clear());
      await received.close();
    }
  }
}

test('the recipient of a plan sees the same numbers in every view', async (t) => {
  const sizing = 'size&vms=cluster&platforms=proxmox-ve&memory=128&exclude=trial*';
  const others = ['hosts&failed=1', 'down&failed=1&action=drain', 'add&rows=1:8:2&names=trialc', 'checks',
    'maintenance', 'affinity', 'plan', 'plan/vms', 'plan/storage', 'plan/network', 'plan/policy', sizing, `${sizing}&years=2`];
  await assertSameNumbers(t, await start(t, depot), ['overview', 'migration', 'placement', ...sample(others)]);
});

test('the recipient of a fleet sees the same numbers in every view', async (t) => {
  const sender = await start(t);
  await pick(sender.page, 'april.csv', FLEET);
  await button(sender.page, 'Client report').waitFor();
  const sizing = 'size&vms=fleet&platforms=proxmox-ve&exclude=sho*';
  await assertSameNumbers(t, sender, ['clusters', sizing, `${sizing}&years=2`]);
});
