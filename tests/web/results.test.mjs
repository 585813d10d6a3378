// What does the page answer, and does it answer what is done to it?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openPage, openView, servePage, settled } from './harness.mjs';

const verdict = (page) => page.locator('.verdict').first();

/** A cluster in Ganeti's text format: the loss of the second node leaves a VM down. */
const GANETI = [
  'group|uuid|preferred||',
  '',
  ...['one', 'two', 'three', 'four'].map((name) => `${name}|4096|0|1096|200|200|4|N|uuid|4`),
  '',
  ...['a', 'b', 'c'].map((name) => `one-${name}|1000|0|1|running|Y|one||ext||1`),
  'large|3000|0|3|running|Y|two||ext||3',
  ...['a', 'b', 'c'].map((name) => `three-${name}|1000|0|1|running|Y|three||ext||1`),
  ...['a', 'b', 'c'].map((name) => `four-${name}|1000|0|1|running|Y|four||ext||1`),
  '',
  '',
  '|128,1,1024,1,1,1|128,1,1024,1,1,1;32768,8,1048576,16,8,12|ext|4.0|32.0',
  '',
].join('\n');

const paste = (page, text) =>
  page.evaluate((text) => {
    const data = new DataTransfer();
    data.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
  }, text);

test('the example says whether it is safe, and what is the next worse truth', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await page.getByText('Any 1 of 12 hosts can fail').first().waitFor();
  assert.match(await verdict(page).innerText(), /Safe/);
  await page.getByRole('link', { name: 'All checks', exact: true }).click();
  await page.locator('.evidence').getByText(/For 2, the status is Not safe\. If hv10 and hv11 fail/).first().waitFor();
  assert.deepEqual(problems, []);
});

test('each headline number opens to its derivation', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const derivation = page.locator('dialog.derivation');
  let number = 0;
  const open = async (button) => {
    await button.click();
    await derivation.getByRole('columnheader', { name: 'Source' }).first().waitFor();
    if (number === 0) assert.deepEqual(await accessibilityProblems(page), []);
    number += 1;
    await derivation.getByRole('button', { name: 'Close' }).click();
    await derivation.waitFor({ state: 'detached' });
  };
  for (const view of ['checks', 'growth', 'migration']) {
    await openView(page, view);
    await settled(page);
    await page.getByRole('button', { name: /^How is this calculated/ }).first().waitFor();
    for (const button of await page.getByRole('button', { name: /^How is this calculated/ }).all()) await open(button);
  }
  assert.ok(number >= 10, `${number} derivations`);
  assert.deepEqual(problems, []);
});

test('a pasted cluster is answered, and a pasted list updates its VMs', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await paste(page, GANETI);
  await page.getByRole('dialog').getByRole('button', { name: 'Import' }).click();
  await verdict(page).getByText(/If \S+ fails, .* cannot restart/).waitFor();
  await settled(page);
  await page.locator('#worst-failure .is-down').getByText(/^2 GiB short on /).waitFor();
  await paste(page, 'Name;Memory (GB);vCPU;Host\nsql;1,5;2;one\nweb;1;1;two\nbad;lots;1;two\n');
  await page.getByRole('dialog').getByRole('listitem').getByText(/“lots” is not a number/).waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Import' }).click();
  await page.getByRole('button', { name: /^Update / }).last().click();
  // The skipped row could be any VM, so none is removed.
  await page.waitForFunction(() => ['"large"', '"sql"'].every((name) => storedPlan()?.includes(name)));
  await verdict(page).getByText('Not safe').first().waitFor();
  assert.deepEqual(problems, []);
});

test('what is pasted and is no plan is named, and changes nothing', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await paste(page, 'Dear colleagues, please find attached');
  await page.getByText(/looks like/).first().waitFor();
  await page.getByText('Any 1 of 12 hosts can fail').first().waitFor();
  assert.deepEqual(problems, []);
});

test('the page prints: verdict, reasons and tables without inputs', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t));
  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.getByRole('button', { name: 'Share' }).isVisible(), false);
  await page.getByText('Any 1 of 12 hosts can fail').first().waitFor();
  const pdf = await page.pdf({ format: 'A4' });
  assert.ok(pdf.length > 10_000 && pdf.subarray(0, 5).toString() === '%PDF-');
});
