// The journey "Fix, share and print", and the life of a preview.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { getDocumentProxy } from 'unpdf';
import { accessibilityProblems, appStarted, copyCommands, journey, launchBrowser, openAdvice, openPage, openView, servePage, settled, verdictOf } from './harness.mjs';
import { plain } from './js-plans.mjs';

const region = (page, name) => page.getByRole('region', { name, exact: true });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const previewOfFirstChoice = (page) => page.locator('.choice-box').getByRole('button').first();
const statusOf = (page, side) => region(page, side).locator('.pill').innerText();
const stored = (page) => page.evaluate(() => storedPlan());
const copied = (page) => page.evaluate(() => globalThis.copied);

/** Opens a plan file on a first visit, and records what the page copies and prints. */
async function openCluster(t, served, plan) {
  const opened = await openPage(await launchBrowser(t), served, { hash: '' });
  const file = { name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) };
  await opened.page.locator('input[type=file]').first().setInputFiles(file);
  await verdictOf(opened.page).getByText('Not safe').waitFor();
  await opened.page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => {
      globalThis.copied = text;
    };
    globalThis.print = () => {
      globalThis.isPrinted = true;
    };
  });
  return opened;
}

/** The text of the report, which must have one page on A4 and on Letter paper. */
async function onePage(page) {
  await settled(page);
  let text = '';
  for (const format of ['A4', 'Letter']) {
    const pdf = await getDocumentProxy(new Uint8Array(await page.pdf({ format })));
    assert.equal(pdf.numPages, 1, format);
    const { items } = await (await pdf.getPage(1)).getTextContent();
    text = items.map(({ str, hasEOL }) => str + (hasEOL ? ' ' : '')).join('');
  }
  return text.replace(/\s+/g, ' ');
}

test('an unsafe cluster is fixed, printed and shared in five steps', async (t) => {
  const served = await servePage(t);
  // The hosts report slightly less than 2 TiB, and no two of the VMs fit on one.
  const plan = plain([2047, 2047, 2047], [[1200, 0], [1200, 1], [1200, 2]]);
  plan.vms[0].name = 'payroll';
  const { page, problems } = await openCluster(t, served, plan);
  await settled(page);

  await page.getByText('Buy 1 host of').first().waitFor({ state: 'attached' });

  const user = journey();
  await user.click(previewOfFirstChoice(page));
  await user.click(page.getByRole('link', { name: 'Report', exact: true }));
  await region(page, 'After this change').locator('.pill').waitFor();
  await user.click(button(page, 'Print or save as PDF'));
  await page.waitForFunction(() => globalThis.isPrinted);
  const report = await onePage(page);
  await user.click(button(page, 'Share'));
  await user.click(button(page, 'Copy the link'));
  await page.getByText(/^Copied\./).waitFor();
  assert.equal(user.steps, 5);

  const after = await statusOf(page, 'After this change');
  assert.match(after, /^(Safe|Tight)$/);
  for (const part of [/Today Not safe/, new RegExp(`After this change ${after}`), /Add 384 GiB to each of 3 hosts Proposed, not done yet/, /for 2,431 GiB in total/, /Assumptions/]) {
    assert.match(report, part);
  }

  const { hash } = new URL(await copied(page));
  const recipient = await openPage(await launchBrowser(t), served, { hash });
  await recipient.page.getByRole('heading', { name: 'Add 384 GiB to each of 3 hosts' }).waitFor();
  assert.match(await verdictOf(recipient.page).innerText(), /^Not safe/);
  assert.deepEqual([await statusOf(recipient.page, 'Today'), await statusOf(recipient.page, 'After this change')], ['Not safe', after]);
  assert.match(await recipient.page.locator('body').innerText(), /payroll/);

  // A link that lost the end of its proposal still opens today's plan.
  const truncated = await openPage(recipient.page.context(), served, { hash: hash.replace(/.{4}&\/short$/, '') });
  await truncated.page.getByText(/proposed change in the link is incomplete/).waitFor();
  assert.match(await verdictOf(truncated.page).innerText(), /^Not safe/);

  // Pasting the link opens the plan with its proposal.
  const pasted = await openPage(recipient.page.context(), served);
  await pasted.page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, served.url + hash);
  await pasted.page.getByRole('heading', { name: 'Add 384 GiB to each of 3 hosts' }).waitFor();
  assert.deepEqual([await statusOf(pasted.page, 'Today'), await statusOf(pasted.page, 'After this change')], ['Not safe', after]);

  // The proposal of a refused link is not read for the plan that stays open.
  const refused = await openPage(recipient.page.context(), served);
  await refused.page.evaluate((to) => {
    location.hash = to;
  }, hash.replace(/.{8}&proposal=/, '&proposal='));
  await refused.page.getByRole('button', { name: 'Dismiss this message' }).waitFor();
  await settled(refused.page);
  assert.match(await verdictOf(refused.page).innerText(), /^Safe/);
  assert.doesNotMatch(await refused.page.locator('body').innerText(), /proposed change/i);
  assert.equal(await region(refused.page, 'After this change').count(), 0);
  assert.deepEqual([...problems, ...recipient.problems], []);
});

test('the summary says that vSphere restarts a VM that does not fit', async (t) => {
  const plan = { ...plain([64, 64, 64], [[40, 0], [40, 1], [40, 2]]), platform: 'vsphere-8' };
  const { page, problems } = await openCluster(t, await servePage(t), plan);
  await openView(page, 'short');
  assert.match(await onePage(page), /HA restarts v0, but memory is overcommitted by 16 GiB\./);
  assert.deepEqual(problems, []);
});

test('a preview survives a reload, follows undo, and changes the plan only when it is marked as done', async (t) => {
  // With both small VMs on one host, any host could fail.
  const { page, problems } = await openCluster(t, await servePage(t), plain([64, 64, 64], [[48, 0], [24, 1], [24, 2]]));
  await settled(page);
  await openAdvice(page);
  const [, vm, from, to] = /(v\d)\s+(h\d) → (h\d)/.exec(await page.locator('#fixes').innerText());
  assert.ok((await copyCommands(page)).includes(`Name = '${vm}'; From = '${from}'; To = '${to}'`));

  await page.waitForFunction(() => storedPlan());
  const today = await stored(page);
  await previewOfFirstChoice(page).click();
  await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.includes('.proposal.')));
  await page.reload();
  await appStarted(page);
  await page.getByRole('heading', { name: 'Move 1 VM' }).waitFor();
  await settled(page);
  assert.deepEqual([await statusOf(page, 'Today'), await statusOf(page, 'After this change')], ['Not safe', 'Tight']);
  assert.match(await page.locator('.failure-picture').innerText(), /h0 fails/);
  assert.deepEqual(await accessibilityProblems(page), []);

  // Going back changes the view and keeps the proposal.
  const banner = region(page, 'Proposed change');
  await page.goBack();
  await banner.getByText('Move 1 VM').waitFor();
  assert.doesNotMatch(page.url(), /proposal=/, 'imported names stay out of the history');
  assert.match(await verdictOf(page).innerText(), /^Not safe/);
  assert.equal(await stored(page), today);

  await button(page, '2 hosts').click();
  await banner.getByText('Not safe').waitFor();
  await banner.getByText('Move 1 VM').waitFor();
  await page.keyboard.press('Control+z');
  await banner.getByRole('link', { name: 'Open preview' }).click();

  await button(page, 'Mark as done').click();
  await verdictOf(page).getByText('Tight', { exact: true }).waitFor();
  await page.getByRole('heading', { name: 'Nothing needs fixing' }).waitFor();
  assert.equal(await banner.count(), 0);
  assert.deepEqual(problems, []);
});

test('the summary of 64 hosts with long names and several findings has one page', async (t) => {
  const hosts = Array.from({ length: 64 }, () => 256);
  const plan = plain(hosts, hosts.flatMap((_, host) => (host < 40 ? [[host < 8 ? 200 : 100, host % 32]] : [[100, host - 8], [40, host - 8]])));
  const long = (name) => `${name}-frankfurt-production-datacenter-hall-2`;
  Object.assign(plan, { version: 3, name: 'Production cluster of the Frankfurt data center, hall 2, managed by the platform team' });
  plan.policy.haEnabled = false;
  plan.importNotes = ['rules', 'inventory'].map((check) => ({ check, result: 'unread' }));
  for (const one of [...plan.hosts, ...plan.vms]) one.name = long(one.name);
  for (const one of plan.vms) one.currentHosts = one.currentHosts.map(long);
  const { page, problems } = await openCluster(t, await servePage(t), plan);
  await settled(page);
  await button(page, /^Preview (the|this) fix$/).click();
  await openView(page, 'short');
  await region(page, 'After this change').locator('.pill').waitFor();
  assert.match(await onePage(page), /Change settings, move \d+ VMs.*Today Not safe.*After this change Unconfirmed/);
  assert.deepEqual(problems, []);
});
