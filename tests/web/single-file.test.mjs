// The single file works from disk like the hosted site, without a request. Puppeteer drives Chromium and Firefox.
import assert from 'node:assert/strict';
import { copyFile, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { extractText } from 'unpdf';
import { appStarted, dist, launchBrowser, openPage, OPTIMIZED_ONLY, repository, servePage } from './harness.mjs';
import { BROWSERS, launch } from './puppeteer.mjs';
import { hasWebKit, launchWebKit } from './webkit.mjs';
import { rvtools } from './workbook.mjs';

/** Copies the file alone into a new folder, and returns its address. */
async function copyToDisk(t) {
  const folder = await mkdtemp(join(tmpdir(), 'Données de test '));
  t.after(() => rm(folder, { recursive: true }));
  await copyFile(join(dist, 'headroom.html'), join(folder, 'headroom.html'));
  return pathToFileURL(join(folder, 'headroom.html')).href;
}

/** Waits until an element matches and nothing is being calculated, and returns its text. */
async function read(page, selector, pattern) {
  let text = '';
  for (let attempt = 0; attempt < 600 && !pattern.test(text); attempt += 1) {
    await setTimeout(100);
    text = await page.evaluate((selector) => {
      const isBusy = document.querySelector('.pending') || document.body.textContent.includes('Calculating');
      return isBusy || !('started' in document.documentElement.dataset) ? '' : document.querySelector(selector)?.textContent ?? '';
    }, selector);
  }
  assert.match(text, pattern);
  return text;
}

const press = (page, selector, start) =>
  page.evaluate((selector, start) => [...document.querySelectorAll(selector)].find((button) => button.textContent.startsWith(start)).click(), selector, start);

async function type(page, selector, text) {
  await page.evaluate((selector) => document.querySelector(selector).focus(), selector);
  await page.evaluate(() => document.activeElement.select());
  await page.keyboard.type(text);
}

function paste(page, text) {
  return page.evaluate((text) => {
    const event = new ClipboardEvent('paste', { bubbles: true, clipboardData: new DataTransfer() });
    Object.defineProperty(event, 'clipboardData', { value: { getData: () => text, files: null } });
    document.body.dispatchEvent(event);
  }, text);
}

async function copyLink(page) {
  await setTimeout(500);
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => { globalThis.copied = text; };
  });
  await press(page, 'dialog button', 'Copy the link');
  await read(page, 'dialog output', /Copied/);
  return page.evaluate(() => globalThis.copied);
}

/** Types a cluster, imports a workbook, reloads, prints and exports. Returns what each step shows, and a link. */
async function useApp(page, address) {
  await page.goto(address);
  await read(page, '.verdict', /of 4 hosts/);
  await type(page, '#host-size-1-count', '6');
  const typed = await read(page, '.three-answers', /of 6 hosts/);
  if (address.startsWith('file:')) {
    // Other local pages may share the storage, so it stays empty until the user agrees.
    await read(page, '.notices', /Your work is not saved yet/);
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), []);
    await press(page, '.notices button', 'Save in this browser');
  }
  await press(page, '.top button', 'Share');
  await read(page, 'dialog', /\d+ characters/);
  const link = await copyLink(page);
  await press(page, 'dialog button', 'Close');

  await page.evaluate((bytes) => {
    const files = new DataTransfer();
    files.items.add(new File([new Uint8Array(bytes)], 'export.xlsx'));
    const input = document.querySelector('.menu input[type=file]');
    input.files = files.files;
    input.dispatchEvent(new Event('change', { bubbles: true }));
  }, [...rvtools(120)]);
  await read(page, 'dialog', /The plan will have 3 hosts/);
  await press(page, 'dialog button', 'Import');
  const imported = await read(page, '.three-answers', /esx00/);
  await setTimeout(800);
  await page.reload();
  assert.equal(await read(page, '.three-answers', /esx00/), imported);

  await press(page, '.top a', 'Report');
  await read(page, '.one-pager', /Migration link/);
  const { text: printed } = await extractText(new Uint8Array(await page.pdf({ format: 'A4' })), { mergePages: true });
  assert.match(printed, /Failover capacity report/);

  await page.evaluate(() => {
    const create = URL.createObjectURL;
    globalThis.saved = new Promise((resolve) => {
      URL.createObjectURL = (blob) => {
        resolve(blob.text());
        return create(blob);
      };
    });
    addEventListener('click', (event) => event.target.download && event.preventDefault(), true);
  });
  await press(page, 'main button', 'Export files');
  await read(page, 'dialog', /CSV/);
  await page.click('dialog button[aria-label^="Save: Proposed placement"]');
  const csv = await page.evaluate(() => globalThis.saved);
  assert.match(csv, /VM,Host now/);
  await press(page, 'dialog button', 'Close');
  return { shown: { typed, imported, csv }, link };
}

for (const name of BROWSERS) {
  test(`in ${name}, the file gives the answers of the hosted site, and makes no request`, OPTIMIZED_ONLY, async (t) => {
    const browser = await launch(t, name);
    const [served, address] = [await servePage(t), await copyToDisk(t)];
    const hosted = await useApp(await browser.newPage(), served.url);

    const [page, problems] = [await browser.newPage(), []];
    page.on('request', (request) => /^(blob|data):/.test(request.url()) || request.url().startsWith(address) || problems.push(request.url()));
    page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
    const local = await useApp(page, address);
    assert.deepEqual(local.shown, hosted.shown);
    assert.equal(local.link, new URL(hosted.link).hash);

    await paste(page, local.link);
    assert.equal(await read(page, '.three-answers', /of 6 hosts/), local.shown.typed);

    await press(page, '.top button', 'Share');
    await read(page, 'dialog', /their own copy/);
    await type(page, '#hosted-address', served.url);
    assert.ok((await copyLink(page)).startsWith(`${served.url}#`));
    assert.deepEqual(problems, []);
  });
}

const lacksWebKit = !hasWebKit && !(process.env.CI === 'true' && process.platform === 'linux');
const WEBKIT_ONLY = { skip: OPTIMIZED_ONLY.skip || (lacksWebKit && 'needs webkit2gtk-driver and xvfb') };

test('in WebKit, the file calculates an edit, imports a workbook and opens a link', WEBKIT_ONLY, async (t) => {
  const [page, address] = [await launchWebKit(t), await copyToDisk(t)];
  await page.goto(address);
  await read(page, '.verdict', /of 4 hosts/);
  await type(page, '#host-size-1-count', '6');
  await read(page, '.top', /6 hosts/);
  const typed = await read(page, '.three-answers', /of 6 hosts/);
  await press(page, '.top button', 'Share');
  await read(page, 'dialog', /\d+ characters/);
  const link = await copyLink(page);
  await press(page, 'dialog button', 'Close');

  const workbook = fileURLToPath(new URL('export.xlsx', address));
  await writeFile(workbook, rvtools(120));
  await page.chooseFile('.menu input[type=file]', workbook);
  await read(page, 'dialog', /The plan will have 3 hosts/);
  await press(page, 'dialog button', 'Import');
  await read(page, '.three-answers', /esx00/);

  await paste(page, 'Host,Memory GiB,Cores\nsüd1,64,8\nsüd2,64,8\n\nVM,Memory GiB,vCPUs,Host\ntill,4,2,süd1\n');
  await read(page, 'dialog', /The plan will have 2 hosts/);

  await page.goto('about:blank');
  await page.goto(address + link);
  await read(page, '.notices', /Shared plan/);
  assert.equal(await read(page, '.three-answers', /of 6 hosts/), typed);
});

test('workers compute, and without storage the app offers to save the plan', OPTIMIZED_ONLY, async (t) => {
  const page = await (await launchBrowser(t)).newPage();
  await page.addInitScript(() => Object.defineProperty(globalThis, 'localStorage', { get: () => { throw new DOMException('denied', 'SecurityError'); } }));
  await page.goto(await copyToDisk(t));
  await appStarted(page);
  await page.getByLabel('Host size 1: Count').fill('5');
  await page.getByText('This browser keeps no storage for local files.').waitFor();
  await page.getByText('of 5 hosts').first().waitFor();
  assert.ok(page.workers().length > 0);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download', exact: true }).click()]);
  assert.equal(JSON.parse(await readFile(await download.path(), 'utf8')).hosts[0].count, 5);
  assert.ok(await page.evaluate(() => fetch('data:,').then(() => false, () => true)), 'the policy forbids connections');
});

test('the permission in browser storage 5 lets the file save without asking again', OPTIMIZED_ONLY, async (t) => {
  const storage = JSON.parse(await readFile(join(repository, 'tests/links/web-app/storage-5.json'), 'utf8'));
  const page = await (await launchBrowser(t)).newPage();
  const entries = Object.entries(storage).filter(([key]) => key.endsWith('.v5'));
  await page.addInitScript((entries) => Object.assign(localStorage, entries), Object.fromEntries(entries));
  await page.goto(await copyToDisk(t));
  await appStarted(page);
  await page.getByLabel('Host size 1: Count').fill('5');
  await page.waitForFunction(() => storedPlan()?.includes('"count":5'));
});

test('the hosted site offers the file, and keeps it out of its offline cache', OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  const { page } = await openPage(await launchBrowser(t, { serviceWorkers: 'allow' }), served);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.ok(!served.requests.some((path) => path.endsWith('headroom.html')));
  await page.locator('.menu > summary').click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download Headroom as one file' }).click()]);
  const { size } = await stat(await download.path());
  t.diagnostic(`${size} bytes`);
  assert.equal(size, (await stat(join(dist, 'headroom.html'))).size);
});
