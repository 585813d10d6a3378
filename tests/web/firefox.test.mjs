// Does the page do in Firefox what is done differently there: workers, files, links, and no connection?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OPTIMIZED_ONLY, servePage } from './harness.mjs';
import { launch } from './puppeteer.mjs';

/** Waits until this holds on the page. Puppeteer's own way needs `eval`, which the page forbids. */
async function until(page, holds, ...values) {
  for (let left = 600; left > 0; left -= 1) {
    if (await page.evaluate(holds, ...values)) return;
    await new Promise((next) => { setTimeout(next, 100); });
  }
  assert.fail(`not within a minute: ${holds} ${values}`);
}

const started = (page) => until(page, () => document.documentElement.dataset.started !== undefined);

/** Opens the page and waits until the app lives. */
async function open(browser, address) {
  const page = await browser.newPage();
  await page.goto(address);
  await started(page);
  return { page };
}

const says = (page, selector, text) =>
  until(
    page,
    (selector, text) => [...document.querySelectorAll(selector)].some((part) => part.textContent.includes(text)),
    selector,
    text,
  );

const press = (page, within, words) =>
  page.evaluate((within, words) => {
    const buttons = [...document.querySelectorAll(`${within} button`)];
    buttons.find((button) => button.textContent === words).click();
  }, within, words);

test('in Firefox a list is imported by a worker, and a link opens what it holds', async (t) => {
  const served = await servePage(t);
  const browser = await launch(t, 'Firefox');
  const { page } = await open(browser, served.url);
  await page.evaluate(() => {
    const files = new DataTransfer();
    files.items.add(new File(['Host,Memory (GB),Cores\nn1,64,16\nn2,64,16\n'], 'hosts.csv'));
    files.items.add(new File(['VM,Memory (GB),vCPUs,Host\na,8,2,n1\nb,8,2,n2\n'], 'vms.csv'));
    const input = document.querySelector('.menu input[type=file]');
    input.files = files.files;
    input.dispatchEvent(new Event('change', { bubbles: true }));
  });
  await says(page, 'dialog', 'The plan will have 2 hosts with 128 GiB of memory, and 2 VMs');
  await press(page, 'dialog', 'Import');
  await says(page, '.verdict', 'Any 1 of 2 hosts can fail');

  await press(page, '.top', 'Share');
  await says(page, 'dialog', 'characters');
  await page.evaluate(() => { navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; });
  await until(page, () => ![...document.querySelectorAll('dialog button')].some((button) => button.disabled));
  await press(page, 'dialog', 'Copy the link');
  await says(page, 'dialog output', 'Copied.');
  const link = await page.evaluate(() => globalThis.copied);
  const other = await open(browser, link);
  await says(other.page, '.verdict', 'Any 1 of 2 hosts can fail');
  await says(other.page, '.notices', 'Shared plan.');
});

test('in Firefox the page computes if no worker can be loaded', async (t) => {
  const served = await servePage(t);
  const browser = await launch(t, 'Firefox', { expectedError: /^Loading Worker from .* was blocked/ });
  served.refused = /^worker-/;
  const alone = await open(browser, `${served.url}#/overview`);
  await says(alone.page, '.verdict', 'Any 1 of 12 hosts can fail');
  await says(alone.page, '#fixes', 'After this change');
});

test('in Firefox the app opens offline after the first visit', OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  const browser = await launch(t, 'Firefox');
  const { page } = await open(browser, `${served.url}#/overview`);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  await page.reload();
  await served.close();
  await page.reload();
  await started(page);
  await says(page, '.verdict', 'Any 1 of 12 hosts can fail');
  await page.evaluate(() => { location.hash = '/maintenance'; });
  await says(page, '#view', 'Patching 12 hosts');
});
